#include "tools/driver/check/find_roots.h"

#include <algorithm>

#include "tools/driver/check/suppress.h"
#include "tools/driver/repository/real_paths.h"

namespace pravo::driver {

repository::RootCandidates find_roots(const std::vector<std::string>& arguments) {
  repository::RootCandidates out = repository::find_source_directories(arguments);
  if (out.linking.empty()) return out;
  // A file that only excluded directories link to would not be checked at all.
  drop_excluded(out.linking, arguments);
  const std::set<std::string> shared = repository::shared_file_directories(out.linking);
  std::erase_if(out.directories, [&](const std::string& directory) {
    return shared.contains(resolve_links(directory)) && std::ranges::count(arguments, directory) == 0;
  });
  return out;
}

}  // namespace pravo::driver
