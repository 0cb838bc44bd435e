// The values that the environment, variable files and the command line give to a test suite. Its modules and test files
// may declare one name with different types, so a value is read anew for each declaration.
#pragma once

#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "frontend/terraform/load/variables.h"

namespace pravo::load {

// For a file in the test directory, the variable files of that directory take precedence over all other sources.
class TestInputs {
 public:
  TestInputs(const Configuration& configuration, const LoadOptions& options, const std::vector<VarArgument>& arguments,
             SourceManager& sources, Names& names, Diagnostics& diags);
  ~TestInputs();

  bool has(const TestFile& file, std::string_view name) const;
  // These two need has(), and return nothing after an error. The value is converted and marked as declared; a null
  // that asks for the default stays null.
  std::optional<Value> value(const TestFile& file, const Variable& variable, Diagnostics& diags);
  // Text is read as a constant expression if it is one, and is a string otherwise.
  std::optional<Value> untyped_value(const TestFile& file, std::string_view name, Diagnostics& diags);

 private:
  struct Sources;
  std::unique_ptr<Sources> sources_;
};

}  // namespace pravo::load
