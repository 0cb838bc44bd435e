// What the formats for CI systems share: paths from the top of the repository, and a finding as plain text.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "tools/driver/check/finding.h"

namespace pravo::cli {

class RepositoryPaths {
 public:
  // The top is that of the Git repository of the working directory, if `checked` lies in it, or else that of `checked`.
  // Without a repository it is the workspace of the CI job, or the working directory.
  explicit RepositoryPaths(const std::string& checked);

  const std::string& top() const { return top_; }
  // Relative to the top, or absolute for a path outside it.
  const std::string& of(const std::string& path);
  // The file of a finding, or the directory of its root if it has no location.
  const std::string& of(const driver::Finding& finding);

 private:
  std::string top_;
  std::map<std::string, std::string> known_;
};

// The indexes of the findings, the most important first.
std::vector<size_t> rank_findings(const std::vector<driver::Finding>& findings);

// The message, then the trace, the notes and the help on lines of their own. It is valid UTF-8 and has no control
// characters but those line breaks.
std::string finding_details(const driver::Finding& finding, RepositoryPaths& paths);

}  // namespace pravo::cli
