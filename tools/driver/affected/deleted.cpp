#include "tools/driver/affected/deleted.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "frontend/cue/load/module.h"
#include "frontend/cue/syntax/parse.h"
#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/hcl/parse.h"
#include "frontend/terraform/load/file_names.h"
#include "tools/driver/affected/change_index.h"
#include "tools/driver/repository/pattern.h"
#include "tools/driver/repository/syntax_shapes.h"
#include "tools/driver/repository/terragrunt_unit.h"

namespace pravo::affected {

namespace {

// What the former texts of the changed files say. A file that called a deleted module has changed too, or is broken.
struct FormerUses {
  std::set<std::string> called;
  std::set<std::string> wrapped;  // as in Survey
  std::set<std::string> with_state;
  std::set<std::string> specifications;
};

void add_former_hcl(const std::string& path, const std::string& text, FormerUses& out) {
  const std::string directory = repository::parent_of(path);
  SourceManager sources;
  Diagnostics diags;
  const hcl::SyntaxTree tree = hcl::parse_native(sources, sources.add(path, text, true), diags);
  if (diags.has_errors() || !tree.root) return;
  const repository::Shape file = repository::SyntaxShapes(sources, tree, directory).of(tree.root);
  const repository::Shape terraform = file.at("terraform").rest();
  if (terraform.fields().contains("backend") || terraform.fields().contains("cloud")) out.with_state.insert(directory);
  for (const std::string& source : file.at("module").rest().at("source").texts())
    out.called.insert(repository::without_links(repository::absolute_pattern(directory, source)));
  for (const std::string& source : terraform.at("source").texts())
    out.wrapped.insert(repository::without_links(repository::absolute_pattern(directory, source)));
}

void add_former_cue(const std::string& path, const std::string& text, FormerUses& out) {
  const std::string directory = repository::parent_of(path);
  SourceManager sources;
  Diagnostics ignored;
  const cue::Module module(directory, sources, ignored);
  const std::optional<cue::File> header = cue::parse_header(sources, sources.add(path, text, true), ignored);
  if (!header) return;
  for (const cue::Import& imported : header->imports) {
    // Through another package, any import but the library's may make it a specification.
    if (!cue::is_library_path(imported.path)) out.specifications.insert(directory);
    if (!module.path().empty() && imported.path.starts_with(module.path() + "/"))
      out.called.insert(module.with_ancestors(directory).front().string() + imported.path.substr(module.path().size()));
  }
}

// The directory that has gained at least half of these deleted files, unchanged; empty unless there is exactly one.
std::string new_directory_of(const std::vector<std::string>& files, const std::map<std::string, std::string>& texts,
                             const Repository& repository) {
  std::map<std::string, size_t> copies;
  for (const auto& [path, change] : repository.changes)
    for (const std::string& old : files)
      if (change.old_blob.empty() && repository::last_name(path) == repository::last_name(old) && texts.contains(old) &&
          load::read_file(path).text == texts.at(old))
        ++copies[repository::parent_of(path)];
  std::erase_if(copies, [&](const auto& entry) { return 2 * entry.second < files.size(); });
  return copies.size() == 1 ? copies.begin()->first : "";
}

}  // namespace

DeletedDirectories find_deleted(const Repository& repository) {
  std::vector<std::string> former_sources;
  std::map<std::string, std::vector<std::string>> gone;  // by directory
  for (const auto& [path, change] : repository.changes) {
    const std::string_view name = repository::last_name(path);
    if (change.old_blob.empty() || name.starts_with('.') || path.find("/cue.mod/") != std::string::npos) continue;
    if (!load::is_configuration_name(name) && !repository::is_terragrunt_name(name) && !name.ends_with(".cue"))
      continue;
    former_sources.push_back(path);
    if (load::file_kind(path) == load::FileKind::Missing) gone[repository::parent_of(path)].push_back(path);
  }
  std::erase_if(gone, [](const auto& entry) { return is_configuration_directory(entry.first); });
  if (gone.empty()) return {};

  const std::map<std::string, std::string> texts = read_old_texts(repository, former_sources);
  FormerUses uses;
  for (const auto& [path, text] : texts) {
    if (path.ends_with(".cue"))
      add_former_cue(path, text, uses);
    else if (!path.ends_with(".json"))
      add_former_hcl(path, text, uses);
  }
  DeletedDirectories out;
  for (const auto& [directory, files] : gone) {
    const auto is_plain_cue = [&](const std::string& path) { return path.ends_with(".cue") && texts.contains(path); };
    if (std::ranges::all_of(files, is_plain_cue) && !uses.specifications.contains(directory)) continue;
    out.all.insert(directory);
    if (!uses.wrapped.contains(directory) && (uses.with_state.contains(directory) || !uses.called.contains(directory)))
      out.roots.insert(directory);
  }
  for (const std::string& directory : out.roots)
    out.renames[new_directory_of(gone[directory], texts, repository)] = directory;
  return out;
}

}  // namespace pravo::affected
