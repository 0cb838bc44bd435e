// A module that runs use as their root. It is lowered and checked once, together with the assertions of all those runs.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "frontend/terraform/lower/expression_scope.h"
#include "ir/program/preflight_rules.h"
#include "runtime/exec/core/test_hooks.h"
#include "tools/driver/tftest/doubles.h"

namespace pravo::driver {

struct SuiteContext;

struct LoweredAssertion {
  const load::CheckRule* rule = nullptr;
  InstId condition;
  InstId message;
  std::map<std::string, InstId> references;  // in the condition, by their text
};

struct LoweredRun {
  std::vector<PassedTestProvider> providers;
  std::vector<LoweredAssertion> assertions;
  Diagnostics provider_errors;
  Diagnostics assertion_errors;
};

class TestedModule {
 public:
  // That of a run, whose `module` block must have been loaded.
  static TestedModule& of(SuiteContext& suite, const load::TestRun& run);
  TestedModule(SuiteContext& suite, load::Configuration& blocks);

  const load::Configuration& blocks() const { return blocks_; }
  const Program& program() const { return scope_->program(); }
  const LoweredRun& run(const load::TestRun& run) const { return runs_.at(&run); }
  // Its errors every time, its warnings only the first time.
  void report(Diagnostics& diags);
  // Sets what depends only on the module.
  void describe(runtime::RunContext& context) const;
  // The aliased provider configurations that have no block in the module, each without a value.
  const std::map<std::string, runtime::TestHooks::Provider>& expected_providers() const { return expected_providers_; }
  // Null if no run applies it.
  const PreflightSettings* name_rules() const { return name_rules_ ? &*name_rules_ : nullptr; }
  bool has_provisioners() const { return has_provisioners_; }

 private:
  void pass_providers(const load::TestFile& file, const load::TestRun& run);
  // False if the module has no such provider.
  bool pass_provider(const load::TestProvider& block, const load::Name& name, const load::Name& alias, LoweredRun& out);
  void check();
  void lower_assertions(const load::TestRun& run);

  SuiteContext& suite_;
  load::Configuration& blocks_;
  std::set<std::string> used_providers_;
  std::map<std::string, runtime::TestHooks::Provider> expected_providers_;
  Refactorings refactorings_;
  Diagnostics diags_;
  std::optional<lower::ExpressionScope> scope_;
  std::vector<std::string> hidden_outputs_;
  std::map<const load::TestRun*, LoweredRun> runs_;
  std::optional<PreflightSettings> name_rules_;
  bool has_provisioners_ = false;
};

// False if a `provider` or `mock_provider` block of the file could replace nothing in any module of the suite.
bool check_provider_names(const SuiteContext& suite, const load::TestFile& file, Diagnostics& diags);

}  // namespace pravo::driver
