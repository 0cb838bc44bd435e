#include "tools/driver/fix/fix_scope.h"

#include <algorithm>
#include <climits>
#include <filesystem>

#include "tools/driver/compile/documents.h"
#include "tools/driver/compile/work_tree.h"
#include "tools/driver/repository/module_units.h"
#include "tools/driver/repository/real_paths.h"

namespace pravo::driver {

namespace {

void add_link_targets(const std::filesystem::path& directory, int depth, std::set<std::string>& targets) {
  std::error_code error;
  for (std::filesystem::directory_iterator at(directory, error), end; !error && at != end; at.increment(error)) {
    std::error_code ignored;
    const std::string name = at->path().filename();
    if (name.starts_with('.')) continue;
    if (!at->is_symlink(ignored)) {
      if (depth > 0 && at->is_directory(ignored)) add_link_targets(at->path(), depth - 1, targets);
    } else if (name.ends_with(".tf") || name.ends_with(".tofu")) {
      targets.insert(resolve_links(at->path()));
    }
  }
}

}  // namespace

FixScope::FixScope(const std::vector<std::string>& directories, const std::string& data_directory) {
  for (const std::string& directory : directories)
    if (std::string real = resolve_links(directory); !real.empty()) directories_.push_back(std::move(real));
  for (const std::string& directory : directories_) {
    const std::string repository = work_tree_top(directory);
    tops_.insert(repository.empty() ? directory : repository);
  }
  if (data_directory.empty()) return;
  // A relative one is below each root.
  data_directory_ = (std::filesystem::path("/") / resolved_path(data_directory) / "").string();
  if (!data_directory.starts_with('/') && !data_directory.starts_with(".."))
    data_directory_ = (std::filesystem::path("/") / data_directory / "").lexically_normal().string();
}

std::string FixScope::obstacle(const std::string& file) const {
  if (file.find("/.terraform/") != std::string::npos ||
      (data_directory_.size() > 1 && file.find(data_directory_ + "modules/") != std::string::npos))
    return "it is in an installed module";
  if (std::error_code ignored; !std::filesystem::exists(file, ignored)) return "it would change a generated file";
  const bool inside = std::any_of(directories_.begin(), directories_.end(),
                                  [&](const std::string& directory) { return is_at_or_below(file, directory); });
  return inside
             ? ""
             : "it would change a file outside of the directories that were named; name its directory too, or `./...`";
}

bool FixScope::is_linked(const std::string& file) {
  if (!link_targets_) {
    link_targets_.emplace();
    for (const std::string& top : tops_) {
      add_link_targets(top, INT_MAX, *link_targets_);
      if (work_tree_top(top).empty()) add_link_targets(parent_directory(top), 1, *link_targets_);
    }
  }
  return link_targets_->contains(file);
}

bool FixScope::is_copied(const std::string& file) const {
  return std::ranges::any_of(tops_, [&](const std::string& top) {
    return is_at_or_below(file, top) && repository::is_read_by_unit(file, top);
  });
}

}  // namespace pravo::driver
