// Expressions typed by a user against the configuration, variables and state of a directory: what `eval` and
// `console` share.
#pragma once

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "frontend/terraform/lower/expression_scope.h"
#include "runtime/expressions.h"
#include "tools/driver/compile/compile.h"
#include "tools/driver/compile/template_compiler.h"
#include "tools/pravoc/console/completion.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

// Plans with these values of the root variables. Null after errors that leave no plan, which it has reported.
using Planner = std::function<std::unique_ptr<runtime::Plan>(std::map<std::string, runtime::RootVariable>)>;

struct ExpressionOptions {
  std::vector<frontend::VarArgument> variables;
  std::string state_path;
  // Above 0, what is evaluated has no answer any more, and ends soon; may be null.
  const std::atomic<int>* stop = nullptr;
  ModulePath scope;  // the module instance whose names expressions see
  Planner planner;   // empty: expressions see the current state
};

// What an expression is about: its value, or with `type(...)`, which only a prompt has, the type of its value.
struct Answer {
  Value value;
  bool of_type = false;
  // The value's type was made from marked values: `{ (var.token) = 1 }`.
  bool secret_type = false;

  // As `terraform console` prints it.
  std::string text() const;
  // The type as JSON; `dynamic` where it is secret.
  std::string type_json() const;
};

class ExpressionSession {
 public:
  // Reads the current directory. Errors in its configuration, which are in `problems`, fail the expressions that need
  // what is wrong, and no others. Null after those that leave nothing to be sure of, such as errors of syntax.
  static std::unique_ptr<ExpressionSession> open(const ExpressionOptions& options, Diagnostics& problems,
                                                 std::unique_ptr<driver::Compilation>& compilation);

  // Nothing: the faults were added to `diags`, places in them are of `sources()`; or it was stopped, and there are
  // none.
  std::optional<Answer> evaluate(std::string text, Diagnostics& diags);

  // What is known of what a reference names, without a report of what is wrong with it.
  std::optional<Outline> outline(std::string_view reference);

  driver::Compilation& compilation() { return *compilation_; }
  const SourceManager& sources() const { return compilation_->sources; }
  lower::ExpressionScope& scope() { return *scope_; }
  const Program& program() const { return scope_->program(); }
  ModuleId module() const { return module_; }
  // The root variables' values, workspace and so on, for a program of this configuration.
  runtime::RunContext context(const Program& program);
  const runtime::State& state() const { return state_; }

  // An expression's text, read.
  struct Parsed {
    hcl::SyntaxTree tree;
    hcl::NodeId root;  // the argument of `type(...)`
    bool of_type = false;
  };
  std::optional<Parsed> parse(std::string text, Diagnostics& diags);
  // What an instruction gave.
  static Answer answer(const Program& program, InstId inst, Value value, bool of_type, ModuleId module = ModuleId(0));

 private:
  explicit ExpressionSession(std::unique_ptr<driver::Compilation> compilation) : compilation_(std::move(compilation)) {}
  bool prepare(const ExpressionOptions& options, Diagnostics& problems);
  std::optional<Value> evaluate(const Parsed& parsed, InstId& inst, Diagnostics& diags);
  bool is_stopped() const { return stop_ != nullptr && stop_->load() > 0; }
  bool read_scope_state(const ExpressionOptions& options, Diagnostics& problems);
  // False: the scope does not exist, which was reported.
  bool start(Diagnostics& diags);
  // Before a provider is started. False, after errors: it is not the one that the configuration asks for.
  bool accept_providers(Diagnostics& diags);

  std::unique_ptr<driver::Compilation> compilation_;
  std::optional<lower::ExpressionScope> scope_;
  ModulePath path_;
  ModuleId module_{0};
  std::string workspace_;
  runtime::State state_;
  std::unique_ptr<runtime::Plan> plan_;
  driver::TemplateCompiler templates_;
  const std::atomic<int>* stop_ = nullptr;
  Diagnostics refused_;  // what was reported of the configuration
  std::optional<runtime::RunContext> context_;
  std::optional<provider::Registry> providers_;
  bool has_accepted_providers_ = false;
  std::optional<runtime::Expressions> expressions_;
};

// The name that an expression's text has in diagnostics.
inline constexpr std::string_view kConsoleInput = "<console-input>";

}  // namespace pravo::cli
