// The variables and runs that the expressions of a test file refer to.
#pragma once

#include <map>
#include <string>

#include "frontend/terraform/load/test_file.h"

namespace pravo::driver {

// Each name with its first use.
struct TestReferences {
  std::map<std::string, SourceRange> variables;
  std::map<std::string, SourceRange> runs;

  void add(const SourceManager& sources, load::Expr expr);
  void add(const SourceManager& sources, const load::Body& body);
  void add(const SourceManager& sources, const std::vector<load::CheckRule>& assertions);
  void add(const SourceManager& sources, const load::TestProvider& provider);
};

}  // namespace pravo::driver
