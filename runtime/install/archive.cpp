#include "runtime/install/archive.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <map>
#include <memory>

#include <archive.h>
#include <archive_entry.h>
#include <fmt/format.h>

#include "ir/base/unicode.h"
#include "runtime/install/zip_names.h"
#include "runtime/net/late_library.h"
#include "runtime/support/file_io.h"
#include "runtime/support/utf8_locale.h"

namespace pravo::install {

namespace {

#define PRAVO_ARCHIVE_FUNCTIONS(F)            \
  F(archive_read_new)                         \
  F(archive_read_free)                        \
  F(archive_read_support_filter_all)          \
  F(archive_read_support_format_tar)          \
  F(archive_read_support_format_zip_seekable) \
  F(archive_read_open_filename)               \
  F(archive_read_next_header)                 \
  F(archive_read_data_block)                  \
  F(archive_error_string)                     \
  F(archive_entry_pathname)                   \
  F(archive_entry_pathname_utf8)              \
  F(archive_entry_filetype)                   \
  F(archive_entry_perm)                       \
  F(archive_entry_symlink)                    \
  F(archive_entry_hardlink)

struct Library {
#define F(name) decltype(&::name) name = nullptr;
  PRAVO_ARCHIVE_FUNCTIONS(F)
#undef F
  std::string fault;

  Library() {
    LateLibrary library("libarchive.so.13");
#define F(name) library.find(name, #name);
    PRAVO_ARCHIVE_FUNCTIONS(F)
#undef F
    fault = library.fault();
  }
};

const Library& library() {
  static const Library loaded;
  return loaded;
}

// Visits the parts of a path between slashes.
template <class F>
bool each_part(std::string_view path, F visit) {
  while (!path.empty()) {
    const size_t slash = path.find('/');
    const std::string_view part = path.substr(0, slash);
    if (!part.empty() && part != "." && !visit(part)) return false;
    path.remove_prefix(slash == std::string_view::npos ? path.size() : slash + 1);
  }
  return true;
}

// Whether a link at `name` (relative to the archive's top) stays inside of it.
bool stays_inside(const std::string& name, std::string_view target) {
  if (target.starts_with('/')) return false;
  int depth = -1;
  each_part(name, [&](std::string_view) { return ++depth, true; });
  return each_part(target, [&](std::string_view part) { return (depth += part == ".." ? -1 : 1) >= 0; });
}

class Unpacker {
 public:
  Unpacker(const std::string& directory, archive* from, const std::atomic<int>* stop,
           std::vector<std::string>* replaced_links)
      : directory_(directory), from_(from), stop_(stop), replaced_links_(replaced_links) {}

  // The names of a zip, which are to be written as they are, however libarchive spells them.
  void keep_spelling(const std::vector<std::string>& names) {
    is_zip_ = true;
    for (const std::string& name : names)
      if (!is_ascii(name)) spellings_.emplace(normalize_nfc(name), name);
  }

  std::string unpack_all() {
    archive_entry* entry = nullptr;
    while (true) {
      const int result = library().archive_read_next_header(from_, &entry);
      if (result == ARCHIVE_EOF) return count_ == 0 ? "it is empty" : "";
      if (result < ARCHIVE_WARN) return archive_fault();
      if (std::string fault = unpack_entry(entry); !fault.empty()) return fault;
      ++count_;
    }
  }

 private:
  std::string archive_fault() const {
    const char* text = library().archive_error_string(from_);
    return fmt::format("it is corrupt or not an archive ({})", text == nullptr ? "no reason given" : text);
  }
  static std::string system_fault(const std::string& name) {
    return fmt::format("cannot write `{}`: {}", name, runtime::error_text(errno));
  }

  std::string unpack_entry(archive_entry* entry) {
    const char* given = library().archive_entry_pathname(entry);
    if (given == nullptr) given = library().archive_entry_pathname_utf8(entry);
    if (given == nullptr) return "it contains a file whose name is missing or not valid UTF-8";
    std::string name = given;
    if (const auto [first, last] = spellings_.equal_range(normalize_nfc(name)); first != last)
      name = spellings_.extract(first).mapped();
    const bool inside = !name.starts_with('/') && each_part(name, [](std::string_view part) { return part != ".."; });
    if (!inside) return fmt::format("it contains `{}`, which is outside the target directory", name);
    std::string path;
    if (std::string fault = make_parents(name, path); !fault.empty()) return fault;
    if (path == directory_) return "";
    if (const char* target = library().archive_entry_hardlink(entry)) return link_file(name, path, target);
    switch (library().archive_entry_filetype(entry)) {
      case AE_IFDIR:
        return ::mkdir(path.c_str(), 0777) == 0 || errno == EEXIST ? "" : system_fault(name);
      case AE_IFLNK: {
        const char* target = library().archive_entry_symlink(entry);
        if (replaced_links_ != nullptr || target == nullptr || !stays_inside(name, target))
          return replace_link(name, path, target);
        ::unlink(path.c_str());
        return ::symlink(target, path.c_str()) == 0 ? "" : system_fault(name);
      }
      case AE_IFREG:
        return write_file(name, path, library().archive_entry_perm(entry));
      default:
        return "";  // devices and pipes have no place in packages
    }
  }

  // With the bytes that the archive stores for it, as in Terraform, so that `fileset` and file hashes agree.
  std::string replace_link(const std::string& name, const std::string& path, const char* target) {
    if (replaced_links_ == nullptr || target == nullptr)
      return fmt::format("its link `{}` points outside the target directory", name);
    replaced_links_->push_back(name);
    const runtime::FileHandle file = create_file(path, 0644);
    return file.valid() && runtime::write_all(file.get(), is_zip_ ? target : "") ? "" : system_fault(name);
  }

  static runtime::FileHandle create_file(const std::string& path, mode_t mode) {
    ::unlink(path.c_str());
    return runtime::FileHandle(::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, mode));
  }

  // The directories above a file. None of them may be a link: it could have come from the archive.
  std::string make_parents(const std::string& name, std::string& path) {
    path = directory_;
    std::string fault;
    each_part(name, [&](std::string_view part) {
      if (path != directory_) {
        struct stat info {};
        if (::mkdir(path.c_str(), 0777) != 0 && errno != EEXIST) fault = system_fault(name);
        if (::lstat(path.c_str(), &info) == 0 && !S_ISDIR(info.st_mode))
          fault = fmt::format("it contains `{}`, whose parent is not a directory", name);
      }
      path += '/';
      path += part;
      return fault.empty();
    });
    return fault;
  }

  std::string link_file(const std::string& name, const std::string& path, const std::string& target) {
    if (target.starts_with('/') || !each_part(target, [](std::string_view part) { return part != ".."; }))
      return fmt::format("its link `{}` points outside the target directory", name);
    const std::string from = fmt::format("{}/{}", directory_, target);
    struct stat info {};
    if (::lstat(from.c_str(), &info) != 0 || !S_ISREG(info.st_mode))
      return fmt::format("its link `{}` does not point to a file in the archive", name);
    return ::link(from.c_str(), path.c_str()) == 0 ? "" : system_fault(name);
  }

  std::string write_file(const std::string& name, const std::string& path, mode_t mode) {
    // Archives that know no modes say 0.
    if ((mode & 0700) == 0) mode |= 0644;
    const runtime::FileHandle file = create_file(path, mode & 0777);
    if (!file.valid()) return system_fault(name);
    while (true) {
      const void* data = nullptr;
      size_t size = 0;
      la_int64_t offset = 0;
      if (stop_ != nullptr && *stop_ != 0) return "interrupted";
      const int result = library().archive_read_data_block(from_, &data, &size, &offset);
      if (result == ARCHIVE_EOF) return "";
      if (result < ARCHIVE_WARN) return archive_fault();
      if (::lseek(file.get(), offset, SEEK_SET) < 0 ||
          !runtime::write_all(file.get(), {static_cast<const char*>(data), size}))
        return system_fault(name);
    }
  }

  const std::string& directory_;
  archive* from_;
  const std::atomic<int>* stop_;
  std::vector<std::string>* replaced_links_;
  bool is_zip_ = false;
  std::multimap<std::string, std::string> spellings_;  // by normal form
  size_t count_ = 0;
};

}  // namespace

std::string unpack(const std::string& path, const std::string& directory, const std::atomic<int>* stop,
                   std::vector<std::string>* replaced_links) {
  const Library& l = library();
  if (!l.fault.empty()) return fmt::format("cannot load libarchive: {}", l.fault);
  // libarchive converts the names of a zip to the locale's character set, and drops those that do not fit.
  // Names in a tar archive come through unchanged only in the C locale.
  const std::optional<std::vector<std::string>> zip_names = read_zip_names(path);
  std::optional<runtime::Utf8Locale> locale;
  if (zip_names) locale.emplace();
  std::unique_ptr<archive, decltype(l.archive_read_free)> from(l.archive_read_new(), l.archive_read_free);
  l.archive_read_support_filter_all(from.get());
  l.archive_read_support_format_tar(from.get());
  // Not the reader for streams: it takes what is left of a zip whose end is missing.
  l.archive_read_support_format_zip_seekable(from.get());
  if (l.archive_read_open_filename(from.get(), path.c_str(), 1 << 20) != ARCHIVE_OK) {
    const char* text = l.archive_error_string(from.get());
    return fmt::format("it is not in a supported archive format ({})", text == nullptr ? "no reason given" : text);
  }
  Unpacker unpacker(directory, from.get(), stop, replaced_links);
  if (zip_names) unpacker.keep_spelling(*zip_names);
  return unpacker.unpack_all();
}

}  // namespace pravo::install
