#include "tools/driver/repository/ignored_roots.h"

#include <algorithm>
#include <deque>
#include <filesystem>
#include <optional>
#include <set>

#include "frontend/terraform/load/config.h"
#include "frontend/terraform/load/file_names.h"
#include "ir/base/path.h"
#include "tools/driver/compile/compile.h"
#include "tools/driver/compile/root_description.h"
#include "tools/driver/compile/settings_backend.h"
#include "tools/driver/repository/real_paths.h"

namespace pravo::repository {

namespace {

// Steps are directory entries. Each tree has a limit, so that a virtual environment does not use up all of them.
constexpr int kStepsInAll = 20'000;
constexpr int kStepsForTree = 1'000;
constexpr int kStepsForLoading = 50;
constexpr size_t kMostIgnoredRoots = 10;

class IgnoredRootSearch {
 public:
  explicit IgnoredRootSearch(const RootCandidates& found) : found_(found) {}

  std::optional<std::string> nearest_root(const std::string& top) {
    const int end = std::min(steps_ + kStepsForTree, kStepsInAll);
    for (std::deque<std::string> queue{top}; !queue.empty() && steps_ < end; queue.pop_front()) {
      const std::string directory = queue.front();
      std::error_code error;
      if (std::filesystem::is_symlink(directory, error) || driver::is_work_tree_top(directory)) continue;
      bool may_have_sources = false;
      const auto queued = std::ssize(queue);
      for (std::filesystem::directory_iterator at(directory, error), last; !error && at != last && ++steps_ < end;
           at.increment(error)) {
        const std::string name = at->path().filename();
        if (is_tool_name(name)) continue;
        may_have_sources |= load::is_configuration_name(name) || name.ends_with(".cue");
        if (std::error_code ignored; at->is_directory(ignored)) queue.push_back(join_path(directory, name));
      }
      std::sort(queue.begin() + queued, queue.end());
      if (may_have_sources && is_omitted_root(directory)) return clean_path(directory);
    }
    return std::nullopt;
  }

 private:
  bool is_omitted_root(const std::string& directory) {
    if (selected_.empty())
      for (const std::string& selected : found_.directories) selected_.insert(driver::resolve_links(selected));
    if (selected_.contains(driver::resolve_links(directory)) || !driver::has_sources(directory) ||
        driver::description_of(directory)->is_excluded)
      return false;
    steps_ += kStepsForLoading;
    for (const char* state : {"terraform.tfstate", "terraform.tfstate.d", "pravo.state"})
      if (std::error_code ignored; std::filesystem::exists(join_path(directory, state), ignored)) return true;
    if (driver::is_specification_directory(directory)) return driver::has_settings_backend(directory);
    driver::CompileOptions options;
    options.directory = directory;
    options.sources = driver::CompileOptions::Sources::Optional;
    const auto compilation = driver::load_sources(options);
    return compilation->configuration->readable() && compilation->is_terraform() &&
           compilation->terraform().root().backend;
  }

  const RootCandidates& found_;
  std::set<std::string> selected_;  // real paths, once they are needed
  int steps_ = 0;
};

}  // namespace

std::vector<std::string> find_ignored_roots(const RootCandidates& found) {
  IgnoredRootSearch search(found);
  std::set<std::string> out;
  for (const std::string& top : std::set(found.ignored.begin(), found.ignored.end())) {
    if (std::optional<std::string> root = search.nearest_root(top)) out.insert(std::move(*root));
    if (out.size() == kMostIgnoredRoots) break;
  }
  return {out.begin(), out.end()};
}

}  // namespace pravo::repository
