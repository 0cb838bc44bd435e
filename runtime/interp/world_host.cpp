#include "runtime/interp/world_host.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <filesystem>

#include <fcntl.h>
#include <fmt/format.h>
#include <pwd.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <unistd.h>

#include "ir/base/path.h"
#include "ir/base/working_directory.h"
#include "ir/value/limits.h"
#include "runtime/interp/source_compiler.h"
#include "runtime/interp/standalone.h"
#include "runtime/support/file_io.h"

namespace pravo::runtime {

namespace {

constexpr unsigned kMaxTemplateDepth = 100;
// Each template also recurses as deep as its expressions nest, so the number of levels alone does not bound the stack.
constexpr uintptr_t kMaxTemplateStack = uintptr_t{2} << 20;
constexpr size_t kMaxTemplates = 1000;
constexpr size_t kMaxKeptTemplate = size_t{64} << 10;
constexpr uint64_t kStepsPerTemplate = 200;  // what rendering costs beside its text

// The bytes of stack in use since the call that was told that it is the outermost.
uintptr_t template_stack_use(bool is_outermost) {
  thread_local uintptr_t outermost = 0;
  const auto here = reinterpret_cast<uintptr_t>(__builtin_frame_address(0));
  if (is_outermost) outermost = here;
  return std::max(outermost, here) - std::min(outermost, here);
}

EvalHost::FileKind kind_of_entry(const std::filesystem::directory_entry& entry) {
  std::error_code broken;
  if (entry.is_directory(broken)) return EvalHost::FileKind::Directory;
  if (broken) return EvalHost::FileKind::None;
  return entry.is_regular_file(broken) ? EvalHost::FileKind::Regular : EvalHost::FileKind::Other;
}

}  // namespace

std::string WorldHost::resolve(std::string_view path) const {
  if (path.starts_with('/') || options_.directory.empty() || options_.directory == ".") return std::string(path);
  return fmt::format("{}/{}", options_.directory, path);
}

Result<bool> WorldHost::read_file(std::string_view path, TakePart take) {
  auto failed = [] {
    if (errno == ENOENT) return fail(EvalErrorKind::Missing, "no such file");
    return fail(EvalErrorKind::Host, error_text(errno));
  };
  FileHandle fd(::open(resolve(path).c_str(), O_RDONLY | O_CLOEXEC));
  struct stat info {};
  if (!fd.valid() || ::fstat(fd.get(), &info) != 0) return failed();
  if (S_ISDIR(info.st_mode)) return fail(EvalErrorKind::Host, "it is a directory");
  std::vector<char> buffer(size_t{1} << 16);
  uint64_t total = 0;
  while (true) {
    ssize_t n = ::read(fd.get(), buffer.data(), buffer.size());
    if (n < 0 && errno == EINTR) continue;
    if (n < 0) return failed();
    if (n == 0) return true;
    total += static_cast<uint64_t>(n);
    if (!take({buffer.data(), static_cast<size_t>(n)})) return true;
    if (!S_ISREG(info.st_mode) && total > kMaxStream)
      return fail(EvalErrorKind::Host,
                  fmt::format("it is not a regular file and is larger than {} MiB", kMaxStream >> 20));
  }
}

Result<EvalHost::FileKind> WorldHost::file_kind(std::string_view path) {
  struct stat info {};
  if (::stat(resolve(path).c_str(), &info) != 0) {
    if (errno == ENOENT) return FileKind::None;
    return fail(errno == ENOTDIR ? EvalErrorKind::Missing : EvalErrorKind::Host, error_text(errno));
  }
  if (S_ISREG(info.st_mode)) return FileKind::Regular;
  return S_ISDIR(info.st_mode) ? FileKind::Directory : FileKind::Other;
}

Result<std::vector<EvalHost::DirectoryEntry>> WorldHost::list_directory(std::string_view path) {
  std::vector<DirectoryEntry> out;
  if (path.find('\0') != std::string_view::npos) return out;
  std::error_code error;
  for (std::filesystem::directory_iterator at(resolve(path), error), end; !error && at != end; at.increment(error)) {
    std::error_code ignored;
    out.push_back({at->path().filename(), kind_of_entry(*at), at->is_symlink(ignored)});
  }
  // Any other failure must not look like an empty directory, whose plan would destroy the objects of its files.
  if (const int code = error.value(); code != 0 && code != ENOENT && code != ENOTDIR && code != ELOOP)
    return fail(EvalErrorKind::Host, error_text(code));
  return out;
}

Result<std::string> WorldHost::working_directory() {
  const Environment& environment = options_.environment;
  std::string directory = logical_directory(environment);
  if (directory.empty()) return fail(EvalErrorKind::Host, "cannot determine the working directory");
  if (clean_path(options_.directory) == environment.resolve(".")) return directory;
  return join_path(environment.absolute_directory(), options_.directory);
}

Result<std::string> WorldHost::home_directory() {
  if (std::string home = options_.environment.get("HOME"); !home.empty()) return home;
  const passwd* user = ::getpwuid(::geteuid());
  if (user == nullptr || user->pw_dir == nullptr)
    return fail(EvalErrorKind::Host, "cannot determine the home directory");
  return std::string(user->pw_dir);
}

Result<Moment> WorldHost::now() {
  auto since = std::chrono::system_clock::now().time_since_epoch();
  auto nanoseconds = std::chrono::duration_cast<std::chrono::nanoseconds>(since).count();
  return Moment{nanoseconds / 1'000'000'000, static_cast<uint32_t>(nanoseconds % 1'000'000'000)};
}

Result<bool> WorldHost::random(std::span<uint8_t> bytes) {
  while (!bytes.empty()) {
    ssize_t n = ::getrandom(bytes.data(), bytes.size(), 0);
    if (n < 0 && errno != EINTR) return fail(EvalErrorKind::Host, error_text(errno));
    if (n > 0) bytes = bytes.subspan(static_cast<size_t>(n));
  }
  return true;
}

Result<Value> WorldHost::render_template(std::string_view text, std::string_view name, const Value& variables) {
  if (options_.compiler == nullptr) return fail(EvalErrorKind::Refused, "templates cannot be read here");
  if (template_depth_ > 0 && options_.dialect != Dialect::OpenTofu)
    return fail(EvalErrorKind::Value, "a template cannot call a template function, except in OpenTofu's dialect");
  if (template_stack_use(template_depth_ == 0) > kMaxTemplateStack || template_depth_ == kMaxTemplateDepth)
    return fail(EvalErrorKind::Limit, "templates are nested too deeply");
  if (!variables.is_keyed())
    return fail(EvalErrorKind::Type, "the variables of a template must be an object or a map", 1);
  if (!spend(kStepsPerTemplate + text.size())) return too_many_steps();
  std::vector<std::string> names;
  for (const Str& key : variables.keys().all()) names.emplace_back(key.view());
  std::string key;
  for (const std::string& variable : names) key += fmt::format("{}:{}", variable.size(), variable);
  key += '\n';
  key += text;
  std::shared_ptr<const Program> program;
  if (auto found = templates_.find(key); found != templates_.end()) {
    program = found->second;
  } else {
    PRAVO_TRY(compiled, options_.compiler->compile_template(text, name, names, options_.dialect));
    program = std::move(compiled);
    if (templates_.size() >= kMaxTemplates) templates_.clear();
    if (text.size() <= kMaxKeptTemplate) templates_.emplace(std::move(key), program);
  }

  ++template_depth_;
  Result<Value> result = evaluate_standalone(*program, variables, *this, options_.stop);
  --template_depth_;
  // Only the outermost template is named, or a recursion would repeat its name at every level.
  if (result.ok() || template_depth_ > 0) return result;
  return fail(EvalErrorKind::Value, fmt::format("in the template {}: {}", name, result.error().message));
}

}  // namespace pravo::runtime
