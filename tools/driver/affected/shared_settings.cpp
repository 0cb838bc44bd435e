#include "tools/driver/affected/shared_settings.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <string_view>
#include <system_error>
#include <utility>

#include <llvm/ADT/StringRef.h>
#include <nlohmann/json.hpp>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/hcl/parse.h"
#include "frontend/terraform/load/file_names.h"
#include "runtime/backend/kinds/kinds.h"
#include "tools/driver/repository/pattern.h"
#include "tools/driver/repository/terragrunt_unit.h"

namespace pravo::affected {

namespace {

using SettingNames = std::set<std::string>;

bool is_variable_file(std::string_view path) { return load::without_json_suffix(path).ends_with(".tfvars"); }
bool is_backend_file(std::string_view path) { return load::without_json_suffix(path).ends_with(".tfbackend"); }

bool has_settings_suffix(std::string_view path) {
  constexpr std::string_view kEnds[] = {".cfg", ".conf", ".config", ".hcl", ".json", ".tfbackend", ".tfvars"};
  return std::ranges::any_of(kEnds, [&](std::string_view end) { return path.ends_with(end); });
}

// Keeps the parser away from the sources of other languages.
bool may_be_assignments(llvm::StringRef text) {
  for (text = text.ltrim(); !text.empty(); text = text.ltrim()) {
    if (text.consume_front("/*"))
      text = text.split("*/").second;
    else if (text.consume_front("#") || text.consume_front("//"))
      text = text.split('\n').second;
    else
      return text.substr(text.find_first_of(" \t\n=")).ltrim().consume_front("=");
  }
  return true;
}

// None if the text is not a file of settings.
SettingNames assigned_names(const std::string& path, const std::string& text) {
  SettingNames out;
  if (path.ends_with(".json")) {
    const nlohmann::json document = nlohmann::json::parse(text, nullptr, false);
    if (document.is_object())
      for (const auto& member : document.items()) out.insert(member.key());
    return out;
  }
  SourceManager sources;
  Diagnostics diags;
  const hcl::SyntaxTree tree = hcl::parse_native(sources, sources.add(path, text, true), diags);
  if (diags.has_errors() || !tree.root) return out;
  for (uint32_t i = 0; i < tree.child_count(tree.root); ++i) {
    const hcl::NodeId item = tree.child(tree.root, i);
    const std::string_view name = sources.text(tree.range(tree.child(item, 0)));
    if (tree.kind(item) == hcl::NodeKind::Attribute || name == "workspaces") out.emplace(name);
  }
  return out;
}

std::map<std::string, SettingNames> changed_assignments(const Repository& repository) {
  constexpr uintmax_t kMostBytes = 1 << 20;
  std::map<std::string, SettingNames> out;
  std::vector<std::string> edited;
  for (const auto& [path, change] : repository.changes) {
    const std::string_view name = repository::last_name(path);
    if (load::is_configuration_name(name) || repository::is_terragrunt_name(name) || name == "pravoc.hcl" ||
        name == ".terraform.lock.hcl")
      continue;
    std::string text;
    const bool exists = load::file_kind(path) == load::FileKind::Regular;
    if (std::error_code ignored; exists) {
      if (!is_variable_file(path) && std::filesystem::file_size(path, ignored) > kMostBytes) continue;
      text = load::read_file(path).text;
    }
    if (!has_settings_suffix(path) && !(exists && may_be_assignments(text))) continue;
    out.emplace(path, assigned_names(path, text));
    if (!change.old_blob.empty()) edited.push_back(path);
  }
  if (edited.empty()) return out;
  for (const auto& [path, text] : read_old_texts(repository, edited)) out[path].merge(assigned_names(path, text));
  return out;
}

size_t count_common(const SettingNames& names, const SettingNames& others) {
  return static_cast<size_t>(
      std::ranges::count_if(names, [&](const std::string& name) { return others.contains(name); }));
}

// Most of the names, since the change may be what adds or removes an invalid one.
bool fits_backend(const SharedSettings& file, const std::string& type) {
  if (file.names.empty()) return false;
  SettingNames known{"path", "workspace_dir"};
  if (type != "local") {
    const remote::BackendKind* kind = remote::find_backend_kind(type);
    if (kind == nullptr) return !file.path.ends_with(".json");
    known.clear();
    for (const remote::Setting& setting : kind->settings) known.emplace(setting.name);
  }
  return 2 * count_common(file.names, known) >= file.names.size();
}

}  // namespace

bool SharedSettings::may_reach(const Survey& root) const {
  // Terragrunt's own files name the command line, and so does an environment.
  if (root.kind == "terragrunt" || root.environment) return false;
  if (!owner.empty() && !repository::is_within(root.directory, owner))
    return count_common(undeclared, root.variables) > 0;
  const auto fits = [&](const repository::StateName& state) { return fits_backend(*this, state.backend); };
  if (root.has_backend && (is_backend_file(path) || std::ranges::any_of(root.written.possible, fits))) return true;
  if (is_variable_file(path) && owner.empty()) return !root.variables.empty();
  return may_set_variables && count_common(names, root.variables) > 0;
}

std::vector<SharedSettings> find_shared_settings(const Repository& repository, ChangeIndex& index,
                                                 const std::vector<const Survey*>& roots) {
  std::map<std::string, const Survey*> owners;
  SettingNames declared;
  for (const Survey* root : roots) {
    if (!root->does_nothing) owners.emplace(root->directory, root);
    declared.insert(root->variables.begin(), root->variables.end());
  }
  std::vector<SharedSettings> out;
  for (auto& [path, names] : changed_assignments(repository)) {
    if (names.empty() && !is_variable_file(path) && !is_backend_file(path)) continue;
    const std::string directory = index.owner_of(path);
    if (!directory.empty() && !index.belongs_to(path, directory)) continue;
    SharedSettings& file = out.emplace_back();
    file.path = path;
    file.names = std::move(names);
    // Any JSON object has the syntax, and many have a `name`.
    file.may_set_variables = !is_backend_file(path) && (is_variable_file(path) || !path.ends_with(".json") ||
                                                        2 * count_common(file.names, declared) >= file.names.size());
    const auto owner = owners.find(directory);
    if (owner == owners.end()) continue;
    file.owner = directory;
    if (!is_variable_file(path) || owner->second->kind != "terraform") continue;
    for (const std::string& name : file.names)
      if (!owner->second->variables.contains(name)) file.undeclared.insert(name);
  }
  return out;
}

}  // namespace pravo::affected
