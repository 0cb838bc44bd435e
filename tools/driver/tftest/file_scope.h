// Evaluates what a test file says outside of assertions: variables, provider configurations and the values of mocks.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "runtime/exec/providers/idle_providers.h"
#include "tools/driver/tftest/suite_context.h"
#include "tools/driver/tftest/test_references.h"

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
  // The running instances of a `provider` block. Null if they must not be shared.
  std::shared_ptr<runtime::IdleProviders> idle_instances(const load::TestProvider& provider,
                                                         const std::string& address);
  std::optional<Value> evaluate(load::Expr expr, Diagnostics& diags);
  // The same, and it must be known.
  std::optional<Value> evaluate_variable(const load::Attribute& variable, Diagnostics& diags);
  // Adds the values of `var.NAME` and `run.NAME` under these names. False after an error.
  bool resolve(const TestReferences& references, std::vector<runtime::RootVariable>& out, Diagnostics& diags);
  // Evaluates the variables and providers that no run has needed, for their errors.
  void evaluate_unused();

  // What no output may show: the values of variables that the file or a module declares sensitive or ephemeral, and
  // what the file computes from them. As in Terraform, runs get these values without the marks that they have here.
  const std::vector<Value>& secrets() const { return secrets_; }
  // A run gives a value to a variable that is not ephemeral, and so may store it: by an expression, or if that is
  // invalid by the variable's name. Notes the parts that come from an ephemeral variable.
  void note_stored(const std::string& name, load::Expr expr, const Value& value);
  // What no state on disk may hold.
  std::vector<Str> stored_ephemeral_texts() const;

 private:
  struct FileVariable {
    const load::Attribute* assigned = nullptr;
    const load::Variable* declared = nullptr;
    bool evaluated = false;
    std::optional<Value> value;
  };

  std::optional<Value> declared_value(const load::Variable& variable);
  // The value of `var.NAME` with the marks that it would have in a module. Nothing if it has them already.
  std::optional<Value> as_secret(const std::string& name, const Value& value) const;
  // `secret` becomes the result with such marks, if an input has any.
  std::optional<Value> run_program(InstId inst, const TestReferences& references, std::optional<Value>& secret,
                                   Diagnostics& diags);
  std::optional<Value> run_with(InstId inst, std::vector<runtime::RootVariable> inputs, Diagnostics& diags);
  bool is_ephemeral(const std::string& name) const;
  bool is_available(const TestReferences& references);

  SuiteContext& suite_;
  const load::TestFile& file_;
  const SourceManager& sources_;
  Diagnostics diags_;
  load::Configuration empty_;
  std::optional<lower::ExpressionScope> scope_;
  std::map<std::string, FileVariable> variables_;
  std::map<const load::TestProvider*, std::optional<Value>> providers_;
  std::map<std::pair<const load::TestProvider*, std::string>, std::shared_ptr<runtime::IdleProviders>> idle_;
  std::map<std::pair<const hcl::SyntaxTree*, uint32_t>, Value> values_;
  std::map<std::string, Value> outputs_;
  std::set<std::string> secret_names_;
  std::map<std::pair<const hcl::SyntaxTree*, uint32_t>, Value> secret_values_;  // marked forms of values_
  std::vector<Value> secrets_;
  std::set<std::string> ephemeral_names_;
  std::set<std::pair<const hcl::SyntaxTree*, uint32_t>> ephemeral_expressions_;  // those that read one
  std::vector<Value> stored_ephemeral_;
};

// Takes the text of FileScope::secrets() out of what is reported.
Diagnostics without_secrets(const Diagnostics& diags, const std::vector<Value>& secrets);
void hide_secrets(CleanupReport& report, const std::vector<Value>& secrets);

// The default of a variable, converted and marked as declared.
Value default_value(const load::Variable& variable);

}  // namespace pravo::driver
