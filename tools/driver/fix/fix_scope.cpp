#include "tools/driver/fix/fix_scope.h"

#include <algorithm>
#include <climits>
#include <filesystem>

#include "tools/driver/check/documents.h"
#include "tools/driver/check/real_paths.h"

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

std::string enclosing_repository(std::string directory) {
  std::error_code ignored;
  for (; directory.size() > 1; directory = parent_directory(directory))
    if (std::filesystem::exists(directory + "/.git", ignored)) return directory;
  return {};
}

}  // namespace

FixScope::FixScope(const std::vector<std::string>& directories, const std::string& data_directory) {
  for (const std::string& directory : directories)
    if (std::string real = resolve_links(directory); !real.empty()) directories_.push_back(std::move(real));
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
  return inside ? "" : "it would change a file outside of the directories that were named";
}

bool FixScope::is_linked(const std::string& file) {
  if (!link_targets_) {
    link_targets_.emplace();
    std::set<std::string> searched;
    for (const std::string& directory : directories_) {
      const std::string repository = enclosing_repository(directory);
      const std::string& top = repository.empty() ? directory : repository;
      if (searched.insert(top).second) add_link_targets(top, INT_MAX, *link_targets_);
      if (repository.empty()) add_link_targets(parent_directory(directory), 1, *link_targets_);
    }
  }
  return link_targets_->contains(file);
}

}  // namespace pravo::driver
