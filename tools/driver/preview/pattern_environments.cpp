#include "tools/driver/preview/pattern_environments.h"

#include <algorithm>

#include <llvm/ADT/StringRef.h>

#include "tools/driver/compile/selected_environment.h"
#include "tools/driver/state/state_place.h"

namespace pravo::driver {

std::optional<std::vector<std::string>> workspaces_of(const Environment& root) {
  Diagnostics ignored;
  const std::unique_ptr<Compilation> compilation = load_for_state(root, ignored);
  const std::optional<StatePlace> place = compilation ? find_backend(*compilation, ignored, true) : std::nullopt;
  return place ? list_workspaces(*place, ignored) : std::nullopt;
}

std::optional<std::vector<std::string>> environments_like(const RootEnvironment& sample, const std::string& directory,
                                                          const Environment& process) {
  const auto has_other_backend = [&](const RootEnvironment& other) {
    return other.pattern == sample.pattern &&
           (other.backend_files != sample.backend_files || other.backend_values != sample.backend_values);
  };
  if (!sample.workspace.contains(sample.name) ||
      std::ranges::any_of(description_of(directory)->samples, has_other_backend))
    return std::nullopt;
  const std::optional<std::vector<std::string>> workspaces = workspaces_of(in_root(process, directory, sample.name));
  if (!workspaces) return std::nullopt;
  // The workspace may be `app-${environment}`.
  const auto [start, end] = llvm::StringRef(sample.workspace).split(sample.name);
  std::vector<std::string> out;
  for (const std::string& workspace : *workspaces) {
    llvm::StringRef rest = workspace;
    if (!rest.consume_front(start) || !rest.consume_back(end)) continue;
    const std::string name = rest.str();
    const std::shared_ptr<const RootDescription> root = description_of(directory, name);
    if (const RootEnvironment* found = find_environment(*root, name);
        found != nullptr && found->pattern == sample.pattern && found->workspace == workspace)
      out.push_back(name);
  }
  return out;
}

}  // namespace pravo::driver
