#include "frontend/cue/load/module.h"

#include <algorithm>
#include <system_error>

#include "frontend/cue/syntax/parse.h"
#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "ir/diagnostics/cue_load.h"
#include "ir/diagnostics/load.h"

namespace pravo::cue {

namespace {

bool directory_exists(const std::filesystem::path& path) {
  return load::file_kind(path.string()) == load::FileKind::Directory;
}

bool is_package_file_name(std::string_view name) {
  return name.ends_with(".cue") && !name.starts_with('.') && !name.starts_with('_') && !name.ends_with("_test.cue") &&
         !name.ends_with("_tool.cue");
}

}  // namespace

bool is_library_path(std::string_view path) {
  return path.substr(0, path.find('/')).find('.') == std::string_view::npos;
}

bool is_pravo_path(std::string_view path) { return path.substr(0, path.find_first_of("/@")) == "pravo.dev"; }

std::string_view import_path_fault(std::string_view path) {
  if (const size_t at = path.find('@'); at != std::string_view::npos) {
    const std::string_view version = path.substr(at + 1);
    if (version.size() < 2 || version[0] != 'v' || version.find_first_not_of("0123456789", 1) != std::string_view::npos)
      return "only a major version such as `v1` can follow `@`";
    path = path.substr(0, at);
  }
  if (path.starts_with('/') || path.starts_with('.'))
    return "an import path starts with the path of a module, not with a directory";
  for (const char c : path)
    if (static_cast<unsigned char>(c) <= ' ' ||
        std::string_view("!\"#$%&'()*,:;<=>?[\\]^`{|}").find(c) != std::string_view::npos)
      return "the path has a character that is not allowed";
  const std::string enclosed = fmt::format("/{}/", path);
  for (const std::string_view element : {"//", "/./", "/../"})
    if (enclosed.find(element) != std::string::npos) return "an element of the path is empty, `.` or `..`";
  return {};
}

std::filesystem::path absolute_path(const Environment& environment, std::string_view path) {
  const auto result = (std::filesystem::path(environment.absolute_directory()) / path).lexically_normal();
  return result.has_filename() ? result : result.parent_path();
}

Module::Module(Path directory, SourceManager& sources, Diagnostics& diags)
    : directory_(std::move(directory)), sources_(sources), diags_(diags) {
  for (Path candidate = directory_;; candidate = candidate.parent_path()) {
    if (directory_exists(candidate / "cue.mod")) {
      root_ = candidate;
      read_manifest();
      return;
    }
    if (!candidate.has_relative_path()) return;
  }
}

void Module::read_manifest() {
  const Path manifest = root_ / "cue.mod/module.cue";
  if (load::file_kind(manifest.string()) == load::FileKind::Missing) return;
  const std::optional<FileId> id = read(manifest);
  SyntaxArena arena;
  const std::optional<File> file = id ? parse_file(sources_, *id, {}, arena, diags_) : std::nullopt;
  if (!file) return;
  for (const Node* declaration : file->body->declarations) {
    const auto* field = declaration->get_if<syntax::Field>();
    if (field == nullptr || field->label != arena.regular("module")) continue;
    const auto* literal = field->value->get_if<syntax::Literal>();
    std::string_view fault = "it must be a string literal";
    if (literal != nullptr && literal->value.is(kString)) {
      const std::string& text = literal->value.text();
      fault = text.empty() ? std::string_view() : import_path_fault(text);
      path_ = text.substr(0, text.find('@'));
      if (path_.size() < text.size()) major_version_ = text.substr(path_.size() + 1);
    }
    if (!fault.empty())
      diags_.emit(field->value->range, diag::CuePackage, fmt::format("invalid module path: {}", fault));
  }
}

std::optional<FileId> Module::read(const Path& file) {
  std::string name = file.lexically_relative(directory_).string();
  load::FileText content = load::read_file(file.string());
  if (!content.error.empty()) {
    diags_.emit({}, diag::FileUnreadable, name, content.error);
    return std::nullopt;
  }
  files_read_.push_back(sources_.add(std::move(name), std::move(content.text)));
  return files_read_.back();
}

const std::vector<File>& Module::headers(const Path& directory) {
  const auto [entry, is_new] = headers_.try_emplace(directory);
  if (!is_new) return entry->second;
  std::vector<Path> paths;
  std::error_code error;
  for (const load::DirectoryEntry& listed : load::directory_entries(directory.string(), error)) {
    if (!is_package_file_name(listed.name)) continue;
    Path path = directory / listed.name;
    // Reading a pipe could wait forever. A dangling link is reported when it is read.
    const load::FileKind kind = listed.kind == load::FileKind::Other ? load::file_kind(path.string()) : listed.kind;
    if (kind == load::FileKind::Regular || kind == load::FileKind::Missing) paths.push_back(std::move(path));
  }
  if (error) diags_.emit({}, diag::DirectoryUnreadable, directory.string(), load::system_error(error.value()));
  std::sort(paths.begin(), paths.end());
  for (const Path& path : paths)
    if (const std::optional<FileId> id = read(path))
      if (std::optional<File> header = parse_header(sources_, *id, diags_)) entry->second.push_back(std::move(*header));
  return entry->second;
}

std::string Module::import_path(const Path& directory) const {
  if (path_.empty() || directory == root_) return path_;
  return fmt::format("{}/{}", path_, directory.lexically_relative(root_).string());
}

std::optional<Module::Path> Module::own_directory(std::string_view import_path) const {
  const size_t at = import_path.find('@');
  if (at != std::string_view::npos && import_path.substr(at + 1) != major_version_) return std::nullopt;
  import_path = import_path.substr(0, at);
  if (path_.empty() || !import_path.starts_with(path_)) return std::nullopt;
  if (import_path == path_) return root_;
  if (import_path[path_.size()] != '/') return std::nullopt;
  Path directory = root_ / import_path.substr(path_.size() + 1);
  return directory_exists(directory) ? std::optional(std::move(directory)) : std::nullopt;
}

std::vector<Module::Path> Module::vendored_directories(std::string_view import_path) const {
  std::vector<Path> directories;
  if (!exists()) return directories;
  for (const char* tree : {"cue.mod/gen", "cue.mod/pkg", "cue.mod/usr"}) {
    Path directory = root_ / tree / import_path.substr(0, import_path.find('@'));
    if (directory_exists(directory)) directories.push_back(std::move(directory));
  }
  return directories;
}

std::vector<Module::Path> Module::with_ancestors(const Path& directory) const {
  std::vector<Path> directories{directory};
  while (exists() && directories.back() != root_ && directories.back().has_relative_path())
    directories.push_back(directories.back().parent_path());
  std::reverse(directories.begin(), directories.end());
  return directories;
}

}  // namespace pravo::cue
