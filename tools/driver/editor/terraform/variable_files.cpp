#include "tools/driver/editor/terraform/variable_files.h"

#include <algorithm>
#include <set>

#include "tools/driver/compile/documents.h"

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

bool has_backend(const Module& module) {
  for (const auto& file : module.files)
    for (const Item& block : file->items)
      for (const Item& item : block.items)
        if (block.is_block("terraform") && (item.is_block("backend") || item.is_block("cloud"))) return true;
  return false;
}

VariableFiles::VariableFiles(Project& project) : project_(project) {
  std::set<const Module*> called;
  for (const Module* module : project.all_modules()) {
    if (module->is_installed()) continue;
    for (const std::string& call : module->names(Declared::Call)) called.insert(project.local_callee(*module, call));
    for (const std::string& path : module->other_files) {
      if (file_kind(path) != FileKind::Variables) continue;
      const Document& file = project.document(path);
      all_.push_back(&file);
      by_owner_[&project.owner(file)].push_back(&file);
    }
  }
  // A module that an example calls may also be applied on its own.
  for (const Module* module : project.all_modules())
    if (!module->is_installed() && !module->files.empty() &&
        (!called.contains(module) || by_owner_.contains(module) || has_backend(*module) ||
         configures_provider(*module)))
      roots_.push_back(module);
}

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
