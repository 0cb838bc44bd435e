#include "tools/driver/compile/source_files.h"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "frontend/hcl/foreign_text.h"
#include "tools/driver/compile/work_tree.h"

namespace pravo::driver {

namespace {

// Templates and documents are far smaller; packages that are only hashed are not.
constexpr uintmax_t kLargest = uintmax_t{1} << 20;

runtime::WorldHost::Options host_options(const std::string& directory, const Environment& environment,
                                         runtime::SourceCompiler& compiler, Dialect dialect) {
  runtime::WorldHost::Options options;
  options.directory = directory;
  options.environment = environment;
  options.compiler = &compiler;
  options.dialect = dialect;
  return options;
}

bool has_git_crypt_header(const std::filesystem::path& file) {
  char start[32];
  std::ifstream stream(file, std::ios::binary);
  stream.read(start, sizeof start);
  return hcl::is_git_crypt({start, static_cast<size_t>(stream.gcount())});
}

// A build product, or a file of a submodule that is not checked out.
bool may_come_later(const std::filesystem::path& file) {
  constexpr std::string_view kArchives[] = {".gz", ".jar", ".tar", ".tgz", ".war", ".whl", ".zip"};
  std::error_code ignored;
  const std::filesystem::path path = std::filesystem::absolute(file, ignored).lexically_normal();
  return std::ranges::count(kArchives, file.extension().native()) > 0 || is_ignored_by_git(path) ||
         !absent_submodule(path, work_tree_top(path.parent_path())).empty();
}

Result<Value> unknown_result(std::string_view /*name*/, std::span<const Value> /*arguments*/) {
  return Value::unknown();
}

}  // namespace

SourceFiles::SourceFiles(const std::string& directory, const Environment& environment, Dialect dialect)
    : WorldHost(host_options(directory, environment, compiler_, dialect)), directory_(environment.resolve(directory)) {
  template_functions = unknown_result;
}

Result<bool> SourceFiles::read_file(std::string_view path, TakePart take) {
  std::error_code error;
  std::filesystem::path file = std::filesystem::path(directory_) / path;
  const bool exists = std::filesystem::exists(file, error);
  if (!exists && is_partial_checkout_ && may_come_later(file))
    return fail(EvalErrorKind::Refused, "the file is not there yet");
  if (exists && !std::filesystem::is_directory(file, error)) {
    if (!std::filesystem::is_regular_file(file, error) || std::filesystem::file_size(file, error) > kLargest || error ||
        (is_partial_checkout_ && has_git_crypt_header(file)))
      return fail(EvalErrorKind::Refused, "the file is not read during static analysis");
  }
  return WorldHost::read_file(path, take);
}

Result<Moment> SourceFiles::plan_timestamp() {
  return fail(EvalErrorKind::Refused, "the plan timestamp is unknown during static analysis");
}

}  // namespace pravo::driver
