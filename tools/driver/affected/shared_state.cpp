#include "tools/driver/affected/shared_state.h"

#include "tools/driver/affected/affected.h"
#include "tools/driver/compile/selected_environment.h"

namespace pravo::affected {

std::string find_shared_state(const Environment& environment) {
  const std::string directory = environment.resolve(".");
  const driver::RootDescription own = *driver::description_of(directory);
  const driver::RootEnvironment* selected =
      driver::find_environment(own, environment.get(driver::kEnvironmentVariable));
  if (selected == nullptr || own.top.empty()) return {};
  for (const AffectedRoot& root : find_affected({{directory}, {}, selected->name}).roots)
    if (!root.shared_state.empty()) return root.shared_state;
  return {};
}

}  // namespace pravo::affected
