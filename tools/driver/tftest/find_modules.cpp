#include "tools/driver/tftest/find_modules.h"

#include <algorithm>
#include <set>

#include "ir/base/path.h"
#include "tools/driver/compile/root_description.h"
#include "tools/driver/repository/directories.h"
#include "tools/driver/repository/real_paths.h"

namespace pravo::driver {

TestedModules find_tested_modules(const std::vector<std::string>& arguments, const std::string& test_directory) {
  repository::RootCandidates found = repository::find_source_directories(arguments);
  if (!found.error.empty()) return {{}, {}, found.error};
  TestedModules out;
  std::set<std::string> seen;
  // A module precedes its test directory and takes the files there, so those run only once.
  for (const std::string& written : found.directories) {
    const std::string directory = clean_path(written);
    const size_t places =
        found.with_tests.erase(directory) + found.with_tests.erase(clean_path(join_path(directory, test_directory)));
    const bool is_selected =
        std::ranges::count(arguments, written) > 0 || (places > 0 && !description_of(directory)->is_excluded);
    if (is_selected && seen.insert(resolve_links(directory)).second) out.directories.push_back(directory);
  }
  out.strays.assign(found.with_tests.begin(), found.with_tests.end());
  if (out.directories.empty()) out.error = "no selected module has test files";
  return out;
}

}  // namespace pravo::driver
