#include "runtime/provider/schema_store.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>

#include <fmt/format.h>
#include <llvm/Support/xxhash.h>

#include "ir/base/check.h"

namespace pravo::provider {

namespace {

// The file: Header, the key, `count` entries sorted by kind and name, then names and messages. Numbers are the
// machine's own, since the file never leaves it. Another layout, or another kind of schema, needs another magic.
constexpr char kMagic[8] = {'p', 'r', 'a', 'v', 'o', 's', 'c', '4'};

struct Header {
  char magic[8];
  uint32_t key_size;
  uint32_t count;
  uint8_t protocol;
  uint8_t plan_destroy;
  uint8_t move_resource_state : 1;
  uint8_t generate_resource_config : 1;
  uint8_t schema_optional;
  uint32_t total;     // bytes of the file
  uint64_t checksum;  // of all behind the header; of a file only
};

struct Entry {
  uint32_t kind;
  uint32_t name;  // offsets from the beginning of the file
  uint32_t name_size;
  uint32_t message;
  uint32_t message_size;
};

// Reads without asking for an alignment.
template <class T>
T read_at(std::string_view bytes, size_t offset) {
  T out;
  std::memcpy(&out, bytes.data() + offset, sizeof(T));
  return out;
}

size_t entries_at(const Header& header) { return sizeof(Header) + header.key_size; }

uint64_t checksum_of(std::string_view bytes) { return llvm::xxHash64(llvm::StringRef(bytes.substr(sizeof(Header)))); }

bool within(std::string_view bytes, uint32_t offset, uint32_t size) {
  return offset <= bytes.size() && size <= bytes.size() - offset;
}

Entry entry_at(std::string_view bytes, uint32_t index) {
  return read_at<Entry>(bytes, entries_at(read_at<Header>(bytes, 0)) + size_t{index} * sizeof(Entry));
}

std::string to_bytes(const SchemaFacts& facts, std::vector<SchemaPart> parts, std::string_view key) {
  std::sort(parts.begin(), parts.end(), [](const SchemaPart& a, const SchemaPart& b) {
    return a.kind != b.kind ? a.kind < b.kind : a.name < b.name;
  });
  Header header{};
  std::memcpy(header.magic, kMagic, sizeof(kMagic));
  header.key_size = static_cast<uint32_t>(key.size());
  header.count = static_cast<uint32_t>(parts.size());
  header.protocol = static_cast<uint8_t>(facts.protocol);
  header.plan_destroy = facts.capabilities.plan_destroy;
  header.move_resource_state = facts.capabilities.move_resource_state;
  header.generate_resource_config = facts.capabilities.generate_resource_config;
  header.schema_optional = facts.schema_optional;
  size_t total = entries_at(header) + parts.size() * sizeof(Entry);
  std::vector<Entry> entries;
  for (const SchemaPart& part : parts) {
    Entry entry{};
    entry.kind = static_cast<uint32_t>(part.kind);
    entry.name = static_cast<uint32_t>(total);
    entry.name_size = static_cast<uint32_t>(part.name.size());
    total += part.name.size();
    entry.message = static_cast<uint32_t>(total);
    entry.message_size = static_cast<uint32_t>(part.message.size());
    total += part.message.size();
    entries.push_back(entry);
  }
  PRAVOC_CHECK(total < UINT32_MAX);  // larger than any message that was accepted
  header.total = static_cast<uint32_t>(total);
  std::string out;
  out.reserve(total);
  out.append(reinterpret_cast<const char*>(&header), sizeof(header)).append(key);
  out.append(reinterpret_cast<const char*>(entries.data()), entries.size() * sizeof(Entry));
  for (const SchemaPart& part : parts) out.append(part.name).append(part.message);
  return out;
}

}  // namespace

bool replace_file(const std::string& path, std::string_view contents) {
  std::string temporary = path + ".XXXXXX";
  int file = ::mkostemp(temporary.data(), O_CLOEXEC);  // mode 0600
  if (file < 0) return false;
  size_t done = 0;
  while (done < contents.size()) {
    ssize_t size = ::write(file, contents.data() + done, contents.size() - done);
    if (size < 0 && errno == EINTR) continue;
    if (size <= 0) break;
    done += static_cast<size_t>(size);
  }
  bool good = ::close(file) == 0 && done == contents.size() && std::rename(temporary.c_str(), path.c_str()) == 0;
  if (!good) ::unlink(temporary.c_str());
  return good;
}

SchemaStore::~SchemaStore() {
  if (mapped_ != nullptr) ::munmap(mapped_, mapped_size_);
}

bool SchemaStore::open(std::string_view bytes, std::string_view key) {
  if (bytes.size() < sizeof(Header)) return false;
  auto header = read_at<Header>(bytes, 0);
  if (std::memcmp(header.magic, kMagic, sizeof(kMagic)) != 0 || header.total != bytes.size() ||
      !within(bytes, sizeof(Header), header.key_size) || bytes.substr(sizeof(Header), header.key_size) != key ||
      (bytes.size() - entries_at(header)) / sizeof(Entry) < header.count)
    return false;
  bytes_ = bytes;
  count_ = header.count;
  facts_.protocol = header.protocol;
  facts_.capabilities.plan_destroy = header.plan_destroy != 0;
  facts_.capabilities.move_resource_state = header.move_resource_state != 0;
  facts_.capabilities.generate_resource_config = header.generate_resource_config != 0;
  facts_.schema_optional = header.schema_optional != 0;
  return true;
}

std::shared_ptr<const SchemaStore> SchemaStore::make(const SchemaFacts& facts, std::vector<SchemaPart> parts) {
  std::shared_ptr<SchemaStore> out(new SchemaStore());
  out->owned_ = to_bytes(facts, std::move(parts), "");
  PRAVOC_CHECK(out->open(out->owned_, ""));
  return out;
}

std::shared_ptr<const SchemaStore> SchemaStore::read(const std::string& path, std::string_view key) {
  int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
  if (file < 0) return nullptr;
  struct stat info {};
  std::shared_ptr<SchemaStore> out(new SchemaStore());
  // Only what this user wrote is believed.
  if (::fstat(file, &info) == 0 && S_ISREG(info.st_mode) && info.st_uid == ::geteuid() && info.st_size > 0) {
    out->mapped_size_ = static_cast<size_t>(info.st_size);
    void* mapped = ::mmap(nullptr, out->mapped_size_, PROT_READ, MAP_PRIVATE, file, 0);
    if (mapped != MAP_FAILED) out->mapped_ = mapped;
  }
  ::close(file);
  if (out->mapped_ == nullptr || !out->open({static_cast<const char*>(out->mapped_), out->mapped_size_}, key))
    return nullptr;
  // It is written without waiting for the disk, so a power failure may leave holes in it.
  return read_at<Header>(out->bytes_, 0).checksum == checksum_of(out->bytes_) ? out : nullptr;
}

bool SchemaStore::write(const std::string& path, std::string_view key) const {
  // The same bytes with the key in front: every offset moves by its length.
  auto header = read_at<Header>(bytes_, 0);
  auto moved = static_cast<uint32_t>(key.size()) - header.key_size;
  std::string out(bytes_.substr(0, sizeof(Header)));
  header.key_size += moved;
  header.total += moved;
  out.append(key);
  for (uint32_t i = 0; i < count_; ++i) {
    Entry entry = entry_at(bytes_, i);
    entry.name += moved;
    entry.message += moved;
    out.append(reinterpret_cast<const char*>(&entry), sizeof(entry));
  }
  out.append(bytes_.substr(entries_at(read_at<Header>(bytes_, 0)) + size_t{count_} * sizeof(Entry)));
  header.checksum = checksum_of(out);
  std::memcpy(out.data(), &header, sizeof(header));
  return replace_file(path, out);
}

std::optional<std::string_view> SchemaStore::find(SchemaKind kind, std::string_view name) const {
  uint32_t begin = 0;
  uint32_t end = count_;
  while (begin < end) {
    uint32_t middle = begin + (end - begin) / 2;
    Entry entry = entry_at(bytes_, middle);
    if (!within(bytes_, entry.name, entry.name_size) || !within(bytes_, entry.message, entry.message_size))
      return std::nullopt;
    std::string_view here = bytes_.substr(entry.name, entry.name_size);
    if (entry.kind == static_cast<uint32_t>(kind) && here == name)
      return bytes_.substr(entry.message, entry.message_size);
    bool before = entry.kind != static_cast<uint32_t>(kind) ? entry.kind < static_cast<uint32_t>(kind) : here < name;
    if (before)
      begin = middle + 1;
    else
      end = middle;
  }
  return std::nullopt;
}

std::vector<std::string> SchemaStore::names(SchemaKind kind) const {
  std::vector<std::string> out;
  for (uint32_t i = 0; i < count_; ++i) {
    Entry entry = entry_at(bytes_, i);
    if (entry.kind == static_cast<uint32_t>(kind) && within(bytes_, entry.name, entry.name_size))
      out.emplace_back(bytes_.substr(entry.name, entry.name_size));
  }
  return out;
}

}  // namespace pravo::provider
