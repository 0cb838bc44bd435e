// Gives each file one path, through whichever module calls and symbolic links it was reached.
#pragma once

#include <string>
#include <utility>
#include <vector>

namespace pravo::driver {

// The absolute path without symbolic links, `.` and `..`; empty if there is no such file.
std::string resolve_links(const std::string& path);

class ReportedPaths {
 public:
  // A file in or below one of the `arguments` is named through that argument. Another one is named relative to the
  // working directory, unless all arguments are absolute.
  explicit ReportedPaths(const std::vector<std::string>& arguments);

  // `real` is a result of resolve_links().
  std::string of(const std::string& real) const;

 private:
  std::vector<std::pair<std::string, std::string>> anchors_;  // the real path with a final `/`, the reported one
  std::string working_directory_;                             // empty: paths are absolute
};

}  // namespace pravo::driver
