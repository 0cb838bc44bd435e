// Evaluates what a test file says outside of assertions: variables, provider configurations and the values of mocks.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/driver/testing/suite_context.h"
#include "tools/driver/testing/test_references.h"

namespace pravo::driver {

// For the runner's thread. The file must have no cycle. A function that returns nothing has reported why: to diags()
// for a variable or a provider of the file, which are evaluated once, and to its argument otherwise.
class FileScope {
 public:
  FileScope(SuiteContext& suite, const load::TestFile& file);

  const load::TestFile& file() const { return file_; }
  Diagnostics& diags() { return diags_; }
  // Objects, by the name of the run.
  std::map<std::string, Value>& outputs() { return outputs_; }

  // Whether `variables` or a `variable` block of the file has this name.
  bool declares(const std::string& name) const { return variables_.contains(name); }
  // Where the value of such a variable is written.
  SourceRange range_of(const std::string& name) const;
  std::optional<Value> variable(const std::string& name);
  // The configuration, coerced to the provider's schema.
  std::optional<Value> provider_config(const load::TestProvider& provider, const std::string& address);
  std::optional<Value> evaluate(load::Expr expr, Diagnostics& diags);
  // The same, and it must be known.
  std::optional<Value> evaluate_variable(const load::Attribute& variable, Diagnostics& diags);
  // Adds the values of `var.NAME` and `run.NAME` under these names. False after an error.
  bool resolve(const TestReferences& references, std::vector<runtime::RootVariable>& out, Diagnostics& diags);
  // Evaluates the variables and providers that no run has needed, for their errors.
  void evaluate_unused();

  // The values of `variable` blocks with `sensitive = true`. As in Terraform they carry no mark.
  const std::vector<Value>& secrets() const { return secrets_; }

 private:
  struct FileVariable {
    const load::Attribute* assigned = nullptr;
    const load::Variable* declared = nullptr;
    bool evaluated = false;
    std::optional<Value> value;
  };

  std::optional<Value> declared_value(const load::Variable& variable);
  std::optional<Value> run_program(InstId inst, const TestReferences& references, Diagnostics& diags);
  bool is_available(const TestReferences& references);

  SuiteContext& suite_;
  const load::TestFile& file_;
  const SourceManager& sources_;
  Diagnostics diags_;
  load::Configuration empty_;
  std::optional<lower::ExpressionScope> scope_;
  std::map<std::string, FileVariable> variables_;
  std::map<const load::TestProvider*, std::optional<Value>> providers_;
  std::map<std::pair<const hcl::SyntaxTree*, uint32_t>, Value> values_;
  std::map<std::string, Value> outputs_;
  std::vector<Value> secrets_;
};

// The default of a variable, converted and marked as declared.
Value default_value(const SourceManager& sources, const load::Variable& variable);

}  // namespace pravo::driver
