#include "tools/driver/editor/terraform/variable_files.h"

#include <algorithm>

#include "tools/driver/compile/documents.h"
#include "tools/driver/editor/analysis/workspace.h"

namespace pravo::driver::editor::terraform {

namespace {

bool configures_provider(const Module& module) {
  return std::ranges::any_of(module.files, [](const auto& file) {
    return std::ranges::any_of(file->items, [](const Item& item) { return item.is_block("provider"); });
  });
}

std::string_view path_below(const Module& owner, const Document& file) {
  return std::string_view(file.path).substr(std::min(owner.directory.size(), file.path.size()));
}

}  // namespace

const Item* assignment(const Document& file, std::string_view name) {
  const auto at = std::ranges::find_if(file.items, [&](const Item& item) { return item.name.text == name; });
  return at == file.items.end() ? nullptr : &*at;
}

VariableFiles::VariableFiles(Project& project) : project_(project) {
  for (const Module* module : project.all_modules()) {
    if (module->is_installed()) continue;
    for (const std::string& path : module->other_files) {
      if (file_kind(path) != FileKind::Variables) continue;
      const Document& file = project.document(path);
      all_.push_back(&file);
      by_owner_[&project.owner(file)].push_back(&file);
    }
  }
  const auto is_checked_alone = [&](const Module& module) {
    return std::ranges::contains(project.workspace().roots_of(module.files.front()->path),
                                 resolved_path(module.directory), resolved_path);
  };
  // A module that an example calls may also be applied on its own, and a rename must not lose its values.
  for (const Module* module : project.all_modules())
    if (!module->is_installed() && !module->files.empty() &&
        (by_owner_.contains(module) || configures_provider(*module) || is_checked_alone(*module)))
      roots_.push_back(module);
}

bool VariableFiles::is_root(const Module& module) const { return std::ranges::contains(roots_, &module); }

bool VariableFiles::is_loaded_automatically(const Document& file) const {
  if (!tfindex::is_automatic_variable_file(file.path)) return false;
  const Module& owner = project_.owner(file);
  const std::string directory = parent_directory(file.path);
  return !owner.files.empty() && (directory == owner.directory || directory == owner.directory + "/tests");
}

bool VariableFiles::may_borrow(const Module& root, const Document& file, std::string_view name) const {
  if (is_loaded_automatically(file)) return false;
  const auto own = by_owner_.find(&root);
  if (own == by_owner_.end()) return true;
  const Module& owner = project_.owner(file);
  // A file above a root often holds common values, to which the root's own files add.
  const bool is_above = is_at_or_below(root.directory, owner.directory);
  return std::ranges::none_of(own->second, [&](const Document* other) {
    return !is_loaded_automatically(*other) &&
           (path_below(root, *other) == path_below(owner, file) || (!is_above && assignment(*other, name) != nullptr));
  });
}

}  // namespace pravo::driver::editor::terraform
