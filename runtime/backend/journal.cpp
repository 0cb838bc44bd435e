#include "runtime/backend/journal.h"

#include <cerrno>
#include <charconv>
#include <chrono>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>
#include <zlib.h>

#include "ir/value/json_codec.h"
#include "runtime/support/json_fields.h"

namespace pravo::runtime {

namespace {

uint32_t checksum(std::string_view text) {
  return static_cast<uint32_t>(::crc32(0, reinterpret_cast<const Bytef*>(text.data()), static_cast<uInt>(text.size())));
}

std::string as_line(std::string_view text) { return fmt::format("{:08x} {} {}\n", checksum(text), text.size(), text); }

class Fields {
 public:
  Fields& text(std::string_view name, std::string_view value) {
    key(name);
    append_json_string(out_, value, true);
    return *this;
  }
  Fields& number(std::string_view name, uint64_t value) {
    key(name);
    out_ += fmt::format_int(value).c_str();
    return *this;
  }
  Fields& json(std::string_view name, std::string_view value) {
    key(name);
    out_ += value;
    return *this;
  }
  std::string line() { return as_line(out_ + '}'); }

 private:
  void key(std::string_view name) {
    out_ += out_.empty() ? '{' : ',';
    append_json_string(out_, name, true);
    out_ += ':';
  }
  std::string out_;
};

FileError failure(std::string_view verb, const std::string& path, int code) {
  return {code, fmt::format("cannot {} `{}`: {}", verb, path, error_text(code))};
}

// The text of the line at `offset`, which moves behind it. Nothing: there is no whole line.
std::optional<std::string_view> next_line(std::string_view text, size_t& offset) {
  std::string_view rest = text.substr(offset);
  uint32_t expected = 0;
  size_t length = 0;
  if (rest.size() < 10 || rest[8] != ' ') return std::nullopt;
  auto [end, error] = std::from_chars(rest.data(), rest.data() + 8, expected, 16);
  if (error != std::errc() || end != rest.data() + 8) return std::nullopt;
  auto [stop, fault] = std::from_chars(rest.data() + 9, rest.data() + rest.size(), length);
  if (fault != std::errc() || stop == rest.data() + rest.size() || *stop != ' ') return std::nullopt;
  size_t begin = static_cast<size_t>(stop - rest.data()) + 1;
  if (rest.size() - begin < 1 || rest.size() - begin - 1 < length || rest[begin + length] != '\n') return std::nullopt;
  std::string_view line = rest.substr(begin, length);
  if (checksum(line) != expected) return std::nullopt;
  offset += begin + length + 1;
  return line;
}

// Whether a whole line stands somewhere behind `offset`.
bool has_line_after(std::string_view text, size_t offset) {
  for (size_t at = text.find('\n', offset); at != std::string_view::npos; at = text.find('\n', at)) {
    size_t begin = ++at;
    if (next_line(text, begin)) return true;
  }
  return false;
}

bool parse_header(std::string_view line, JournalHeader& header, uint64_t& version) {
  JsonReader reader(line);
  return read_members(reader, [&](std::string_view key) {
    if (key == "journal")
      version = read_count(reader);
    else if (key == "lineage")
      header.lineage = read_text(reader);
    else if (key == "serial")
      header.serial = read_count(reader);
    else if (key == "digest")
      header.digest = read_text(reader);
    else if (key == "who")
      header.who = read_text(reader);
    else if (key == "begun")
      header.begun = read_text(reader);
    else
      reader.skip_value();
  });
}

bool parse_record(std::string_view line, JournalRecord& record) {
  JsonReader reader(line);
  bool known = false;
  auto kind = [&](JournalRecord::Kind k) {
    record.kind = k;
    known = true;
  };
  bool read = read_members(reader, [&](std::string_view key) {
    if (key == "intent") {
      kind(JournalRecord::Kind::Intent);
      record.address = read_text(reader);
    } else if (key == "result") {
      kind(JournalRecord::Kind::Result);
      record.address = read_text(reader);
    } else if (key == "state") {
      kind(JournalRecord::Kind::Checkpoint);
      record.digest = read_text(reader);
    } else if (key == "serial") {
      record.serial = read_count(reader);
    } else if (key == "stored") {
      record.stored = read_count(reader) != 0;
    } else if (key == "deposed") {
      record.deposed = read_text(reader);
    } else if (key == "action") {
      std::optional<Action> action = find_action(read_text(reader));
      if (!action) reader.fail("unknown action");
      record.action = action.value_or(Action::NoOp);
    } else if (key == "time") {
      record.time = read_text(reader);
    } else if (key == "name") {
      record.name.text = read_text(reader);
    } else if (key == "name_check") {
      record.name.set_kind(read_text(reader));
    } else if (key == "facts") {
      record.name.facts = CreateFacts::parse(read_text(reader));
    } else if (key == "resource") {
      record.resource = read_raw(reader, line);
    } else {
      reader.skip_value();
    }
  });
  return read && known;
}

}  // namespace

std::string format_journal_header(const JournalHeader& header) {
  return Fields()
      .number("journal", kJournalVersion)
      .text("lineage", header.lineage)
      .number("serial", header.serial)
      .text("digest", header.digest)
      .text("who", header.who)
      .text("begun", header.begun)
      .line();
}

std::string format_journal_record(const JournalRecord& record) {
  Fields fields;
  auto object = [&](std::string_view name) {
    fields.text(name, record.address).text("action", action_text(record.action));
    if (!record.deposed.empty()) fields.text("deposed", record.deposed);
  };
  switch (record.kind) {
    case JournalRecord::Kind::Intent:
      object("intent");
      if (record.name != PlannedName())
        fields.text("name", record.name.text)
            .text("name_check", record.name.kind_word())
            .text("facts", record.name.facts.text());
      return fields.text("time", record.time).line();
    case JournalRecord::Kind::Result:
      object("result");
      if (!record.resource.empty()) fields.json("resource", record.resource);
      return fields.line();
    case JournalRecord::Kind::Checkpoint:
      fields.text("state", record.digest).number("serial", record.serial);
      if (record.stored) fields.number("stored", 1);
      return fields.line();
  }
  PRAVOC_UNREACHABLE();
}

std::expected<JournalContents, std::string> parse_journal(std::string_view text) {
  JournalContents out;
  size_t offset = 0;
  std::optional<std::string_view> line = next_line(text, offset);
  if (!line) {
    if (!has_line_after(text, 0)) return out;
    return std::unexpected("its first line is corrupt");
  }
  uint64_t version = 0;
  bool good = parse_header(*line, out.header, version);
  if (version > kJournalVersion)
    return std::unexpected(
        fmt::format("it has format version {}, but pravoc supports version {}", version, kJournalVersion));
  if (!good || version == 0 || out.header.lineage.empty())
    return std::unexpected("it does not start with a journal header");
  out.length = offset;
  while ((line = next_line(text, offset))) {
    JournalRecord record;
    if (!parse_record(*line, record))
      return std::unexpected(fmt::format("the record at byte {} is invalid", out.length));
    out.records.push_back(std::move(record));
    out.length = offset;
  }
  // What was cut off can only be the end.
  if (has_line_after(text, offset))
    return std::unexpected(fmt::format("the record at byte {} does not match its checksum", offset));
  return out;
}

Journal::Journal(std::string path, LockableFile file, uint64_t size)
    : path_(std::move(path)), file_(std::move(file)), size_(size), written_(size), synced_(size) {
  syncer_ = std::thread([this] { sync_loop(); });
}

Journal::~Journal() {
  {
    std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  changed_.notify_all();
  syncer_.join();
}

std::expected<std::unique_ptr<Journal>, FileError> Journal::create(const std::string& path, const JournalHeader& header,
                                                                   mode_t mode) {
  LockableFile file(::open(path.c_str(), O_RDWR | O_CREAT | O_EXCL | O_APPEND | O_CLOEXEC, 0600));
  if (!file.valid()) return std::unexpected(failure("create", path, errno));
  std::string text = format_journal_header(header);
  if (::fchmod(file.get(), mode) != 0 || !file.try_lock(LockMode::Exclusive) || !write_all(file.get(), text)) {
    FileError error = failure("write", path, errno);
    ::unlink(path.c_str());
    return std::unexpected(std::move(error));
  }
  return std::unique_ptr<Journal>(new Journal(path, std::move(file), text.size()));
}

std::expected<std::unique_ptr<Journal>, FileError> Journal::reopen(const std::string& path, size_t length) {
  LockableFile file(::open(path.c_str(), O_RDWR | O_APPEND | O_CLOEXEC));
  if (!file.valid()) return std::unexpected(failure("open", path, errno));
  if (!file.try_lock(LockMode::Exclusive)) return std::unexpected(failure("lock", path, EAGAIN));
  if (::ftruncate(file.get(), static_cast<off_t>(length)) != 0) return std::unexpected(failure("write", path, errno));
  return std::unique_ptr<Journal>(new Journal(path, std::move(file), length));
}

std::expected<void, FileError> Journal::append(const JournalRecord& record) {
  std::string line = format_journal_record(record);
  // Half a record must not stand before the next one.
  auto cut = [&] { return ::ftruncate(file_.get(), static_cast<off_t>(size_)) == 0; };
  if ((torn_ && !cut()) || !write_all(file_.get(), line)) {
    FileError error = failure("write", path_, errno);
    torn_ = !cut();
    return std::unexpected(std::move(error));
  }
  torn_ = false;
  size_ += line.size();
  bool idle = false;
  {
    std::lock_guard lock(mutex_);
    idle = written_ == synced_;
    written_ = size_;
    if (mirror_ != nullptr) {
      unsent_ += line;
      needs_mirror_ |= record.kind != JournalRecord::Kind::Checkpoint || mirror_->has_begun();
    }
  }
  // It looks for itself whether more has come while it was at work; waking it up for each record would cost more than
  // the record.
  if (idle) changed_.notify_all();
  return {};
}

void Journal::set_mirror(std::unique_ptr<JournalMirror> mirror) {
  std::lock_guard lock(mutex_);
  mirror_ = std::move(mirror);
}

void Journal::complete_mirror() {
  if (mirror_ != nullptr && mirror_->has_begun()) wait_durable(size_);
}

std::string Journal::sync_failure() {
  std::lock_guard lock(mutex_);
  return failure_;
}

bool Journal::wait_durable(uint64_t position) {
  std::unique_lock lock(mutex_);
  if (position > wanted_) {
    wanted_ = position;
    changed_.notify_all();
  }
  changed_.wait(lock, [&] { return failed_ || synced_ >= position; });
  return synced_ >= position;
}

// Whoever waits is served at once; what nobody waits for, a few times a second.
void Journal::sync_loop() {
  constexpr auto kPause = std::chrono::milliseconds(100);
  std::unique_lock lock(mutex_);
  bool named = false;  // the directory on the disk has the file
  auto waited_for = [this] { return stopping_ || (wanted_ > synced_ && !failed_); };
  while (true) {
    changed_.wait(lock, [&] { return waited_for() || (written_ > synced_ && !failed_); });
    if (!waited_for()) changed_.wait_for(lock, kPause, waited_for);
    if (removed_ || (stopping_ && (failed_ || written_ == synced_))) return;
    uint64_t target = written_;
    int fd = file_.get();
    // Checkpoints alone are held back, not dropped: the mirror must stay a prefix of the file.
    const std::string records = needs_mirror_ ? std::exchange(unsent_, {}) : std::string();
    syncing_ = true;
    lock.unlock();
    std::expected<void, FileError> stored;
    if (::fdatasync(fd) != 0 || (!std::exchange(named, true) && !sync_directory(directory_of(path_))))
      stored = std::unexpected(FileError{EIO, fmt::format("cannot flush `{}` to disk", path_)});
    else if (!records.empty())
      stored = mirror_->upload(records, target);
    lock.lock();
    syncing_ = false;
    if (stored) {
      synced_ = target;
    } else {
      failure_ = std::move(stored.error().what);
      failed_ = true;
    }
    changed_.notify_all();
  }
}

void Journal::remove() {
  // Nothing of it is needed any more, so nothing is worth a last fsync.
  std::unique_lock lock(mutex_);
  removed_ = true;
  if (mirror_ != nullptr) changed_.wait(lock, [this] { return !syncing_; });
  lock.unlock();
  if (mirror_ != nullptr) mirror_->remove();
  ::unlink(path_.c_str());
}

std::expected<std::optional<std::string>, FileError> read_dead_journal(const std::string& path, bool& alive) {
  alive = false;
  LockableFile file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (!file.valid()) {
    if (errno != ENOENT && errno != ENOTDIR) return std::unexpected(failure("read", path, errno));
    return std::nullopt;
  }
  if (!file.try_lock(LockMode::Shared)) {
    alive = true;
    return std::nullopt;
  }
  std::expected<std::string, FileError> text = read_file(path);
  if (text) return std::move(*text);
  if (text.error().is_missing()) return std::nullopt;
  return std::unexpected(std::move(text.error()));
}

}  // namespace pravo::runtime
