#include "tools/driver/editor/analysis/root_index.h"

#include <algorithm>
#include <filesystem>
#include <system_error>
#include <utility>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/hcl/parse.h"
#include "frontend/settings/preflight_settings.h"
#include "frontend/terraform/index/owner.h"
#include "frontend/terraform/load/file_names.h"
#include "frontend/terraform/load/module_reader.h"
#include "ir/base/module_source.h"
#include "tools/driver/check/check_root.h"
#include "tools/driver/check/suppress.h"
#include "tools/driver/compile/language.h"
#include "tools/driver/repository/used_directories.h"

namespace pravo::driver {

namespace {

// Whether the walk of a folder reaches the path.
bool is_walked(std::string_view path, std::string_view folder) {
  if (!is_at_or_below(path, folder)) return false;
  repository::SearchFilter filter{std::string(folder)};
  for (std::string above(path); above.size() > folder.size(); above = path_dirname(above))
    if (!filter.enters(above)) return false;
  return true;
}

// Equal for two texts of a file if they call the same modules and have the same `terraform` blocks, which may hold a
// backend. It runs on each keystroke, so it builds no index.
std::string call_signature(const std::string& text) {
  const bool may_have_backend = text.find("backend") != std::string::npos || text.find("cloud") != std::string::npos;
  if (!may_have_backend && text.find("module") == std::string::npos) return {};
  SourceManager sources;
  Diagnostics ignored;
  const hcl::SyntaxTree tree = hcl::parse_native(sources, sources.add("", text), ignored);
  const auto name = [&](hcl::NodeId item) { return sources.text(tree.range(tree.child(item, 0))); };
  std::string signature;
  for (uint32_t i = 0; i < tree.child_count(tree.root); ++i) {
    const hcl::NodeId block = tree.child(tree.root, i);
    if (tree.kind(block) != hcl::NodeKind::Block) continue;
    if (may_have_backend && name(block) == "terraform") signature += sources.text(tree.range(block));
    if (name(block) != "module") continue;
    const hcl::NodeId body = tree.child(block, tree.child_count(block) - 1);
    signature += sources.text(SourceRange{tree.file, tree.range(block).begin, tree.range(body).begin});
    for (uint32_t j = 0; j < tree.child_count(body); ++j)
      if (const hcl::NodeId item = tree.child(body, j); name(item) == "source" || name(item) == "version")
        signature += sources.text(tree.range(item));
  }
  return signature;
}

}  // namespace

bool is_source_file_name(std::string_view path) {
  static constexpr std::string_view kEndings[] = {".tfvars", ".tfvars.json", ".tfmock.hcl", ".cue"};
  if (load::is_configuration_name(path) || load::is_test_name(path)) return true;
  return std::ranges::any_of(kEndings, [&](std::string_view ending) { return path.ends_with(ending); });
}

void RootIndex::set_folders(std::set<std::string> folders) {
  to_walk_ = folders_ = std::move(folders);
  found_.clear();
  current_ = false;
}

void RootIndex::set_extra_directories(std::set<std::string> directories) {
  if (directories != extra_) current_ = false;
  extra_ = std::move(directories);
}

void RootIndex::edited(const std::string& path, SharedText text) { edits_[path] = std::move(text); }

void RootIndex::changed(const std::string& path) {
  current_ = false;
  call_signatures_.erase(path);
  const std::string parent = parent_directory(path);
  const bool cue = path.ends_with(".cue") || !is_source_file_name(path);
  std::erase_if(scanned_, [&](const auto& entry) {
    const Directory& directory = entry.second;
    if (entry.first == parent || is_at_or_below(entry.first, path) || directory.reads.contains(path)) return true;
    // An import of an import can turn a package into a specification.
    return cue && directory.has_cue && (!directory.configuration || directory.reads.contains(parent));
  });
  for (const std::string& folder : folders_) {
    if (!is_walked(parent, folder) && path != folder) continue;
    if (is_source_file_name(path))
      found_.insert(parent);
    else if (is_walked(path, folder))
      to_walk_.insert(path);
  }
}

void RootIndex::apply_edit(const std::string& path, const std::string& text) {
  if (path.ends_with(".cue") || path.ends_with(".tf.json") || path.ends_with(".tofu.json")) return changed(path);
  if (path.ends_with("/" + std::string(settings::kSettingsFileName))) current_ = false;
  if (!load::is_configuration_name(path)) return;
  std::string signature = call_signature(text);
  if (const auto known = call_signatures_.find(path); known != call_signatures_.end() && known->second == signature)
    return;
  changed(path);
  call_signatures_[path] = std::move(signature);
}

void RootIndex::update() {
  while (!edits_.empty()) {
    const auto edit = edits_.extract(edits_.begin());
    apply_edit(edit.key(), *edit.mapped());
  }
  if (current_) return;
  while (!to_walk_.empty()) {
    in_progress_ = *to_walk_.begin();
    repository::SearchFilter filter(in_progress_);
    walk(in_progress_, filter);
    to_walk_.erase(to_walk_.begin());
  }
  link();
  current_ = true;
}

void RootIndex::skip_failed() {
  to_walk_.erase(in_progress_);
  scanned_[in_progress_] = {};
  scanned_[in_progress_].configuration = true;
}

// Unlike find_source_directories(), this keeps the CUE packages that an edit may turn into specifications.
void RootIndex::walk(const std::string& directory, repository::SearchFilter& filter) {
  std::error_code ignored;
  for (const load::DirectoryEntry& entry : load::directory_entries(directory, ignored)) {
    if (repository::is_tool_name(entry.name)) continue;
    if (is_source_file_name(entry.name)) found_.insert(directory);
    if (entry.kind == load::FileKind::Regular) continue;
    const std::string path = load::join_path(directory, entry.name);
    if (load::file_kind(path) != load::FileKind::Directory || !filter.enters(path)) continue;
    if (!std::filesystem::is_symlink(path, ignored))
      walk(path, filter);
    else if (has_sources(path))
      found_.insert(resolved_path(path));
  }
}

void RootIndex::read_calls(const std::string& directory, Directory& out) {
  SourceManager sources;
  Names names;
  Diagnostics ignored;
  load::Configuration configuration;
  load::Module& module = configuration.modules.emplace_back();
  module.directory = std::string(".");
  load::read_module(directory, false, 1, configuration, module, sources, names, ignored);
  out.facts = repository::facts_of_module(module, directory);
  for (const load::ModuleCall& call : module.calls) {
    if (call.source_broken || call.source.empty()) continue;
    const ModuleSource source = parse_module_source(call.source);
    if (source.is_local()) out.uses.insert(resolved_path(load::join_path(directory, source.path)));
  }
}

const RootIndex::Directory& RootIndex::scan(const std::string& directory) {
  if (const auto known = scanned_.find(directory); known != scanned_.end()) return known->second;
  in_progress_ = directory;
  Directory out;
  std::error_code ignored;
  for (const load::DirectoryEntry& entry : load::directory_entries(directory, ignored)) {
    if (entry.kind == load::FileKind::Directory || repository::is_tool_name(entry.name) ||
        !is_source_file_name(entry.name))
      continue;
    out.has_cue |= entry.name.ends_with(".cue");
    const std::string& path = out.files.emplace_back(load::join_path(directory, entry.name));
    if (entry.kind == load::FileKind::Other) out.reads.insert(resolved_path(path));
  }
  out.configuration = has_sources(directory);
  if (out.configuration && out.has_cue && is_specification_directory(directory)) {
    out.facts = repository::facts_of_specification(directory);
    RootOptions options;
    options.directory = directory;
    const std::unique_ptr<CheckedRoot> root = load_root(options);
    const Compilation& compilation = *root->compilation;
    for (std::string& used : used_directories(compilation)) out.uses.insert(std::move(used));
    for (uint32_t i = 0; i < compilation.sources.size(); ++i)
      out.reads.insert(
          resolved_path(parent_directory(load::join_path(directory, compilation.sources.name(FileId(i))))));
  } else if (out.configuration) {
    read_calls(directory, out);
  }
  return scanned_[directory] = std::move(out);
}

void RootIndex::link() {
  std::vector<std::string> included(found_.begin(), found_.end());
  included.insert(included.end(), extra_.begin(), extra_.end());
  drop_excluded(included, {});
  candidates_ = {included.begin(), included.end()};
  std::erase_if(included, [&](const std::string& path) { return scan(path).reads.empty(); });
  const std::set<std::string> shared = repository::shared_file_directories(included);
  for (const std::string& path : shared) candidates_.erase(path);
  used_.clear();
  readers_.clear();
  std::set<std::string> reached = candidates_;
  std::vector<std::string> pending(reached.begin(), reached.end());
  while (!pending.empty()) {
    const std::string path = std::move(pending.back());
    pending.pop_back();
    const Directory& directory = scan(path);
    for (const std::string& read : directory.reads) readers_[read].insert(path);
    for (const std::string& used : directory.uses) {
      if (used == path) continue;
      used_.insert(used);
      readers_[used].insert(path);
      if (reached.insert(used).second) pending.push_back(used);
    }
  }
  // An excluded directory is no caller, but its open documents are checked.
  for (const std::string& path : extra_) scan(*reached.insert(path).first);
  reached.insert(shared.begin(), shared.end());
  std::erase_if(scanned_, [&](const auto& entry) { return !reached.contains(entry.first); });
}

bool RootIndex::has_configuration(const std::string& directory) const {
  const auto known = scanned_.find(directory);
  return known != scanned_.end() && known->second.configuration;
}

bool RootIndex::is_root(const std::string& directory) const {
  if (!candidates_.contains(directory) || !has_configuration(directory)) return false;
  repository::RoleFacts facts = scanned_.at(directory).facts;
  facts.is_called = used_.contains(directory);
  return repository::stands_alone(repository::role_of(facts));
}

std::vector<std::string> RootIndex::roots_of(const std::string& file) const {
  // What `init` has installed belongs to the root that it was installed for.
  const std::string own = parent_directory(file);
  if (const auto root = tfindex::installing_root(file); root && has_configuration(*root)) return {*root};
  std::set<std::string> reached{file, own};
  std::vector<std::string> pending{file, own};
  while (!pending.empty()) {
    const auto readers = readers_.find(pending.back());
    pending.pop_back();
    if (readers == readers_.end()) continue;
    for (const std::string& reader : readers->second)
      if (reached.insert(reader).second) pending.push_back(reader);
  }
  std::vector<std::string> out;
  for (const std::string& directory : reached)
    if (is_root(directory)) out.push_back(directory);
  // Modules that call each other have no root.
  if (out.empty() && has_configuration(own)) out.push_back(own);
  return out;
}

std::vector<std::string> RootIndex::roots() const {
  std::vector<std::string> out;
  for (const std::string& directory : candidates_)
    if (is_root(directory)) out.push_back(directory);
  return out;
}

std::vector<std::string> RootIndex::source_files() const {
  std::vector<std::string> out;
  for (const auto& [path, directory] : scanned_) out.insert(out.end(), directory.files.begin(), directory.files.end());
  return out;
}

}  // namespace pravo::driver
