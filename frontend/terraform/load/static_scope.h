// Evaluates expressions while a configuration is loaded, from variables, local values and functions.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "frontend/inputs.h"
#include "frontend/terraform/load/config.h"

namespace pravo::load {

// Whether an expression has references or calls, so that evaluate_constant() cannot evaluate it.
bool is_computed(const SourceManager& sources, Expr expr);

// Why a value is unknown. Of several, the one with the greatest kind is reported.
struct StaticGap {
  enum class Kind : uint8_t { None, Dynamic, Failed, NoValue } kind = Kind::None;
  SourceRange range = {};
  std::string text = {};  // the name of the variable without a value, or else the reason
};

// Whatever is not available is an unknown value, so an expression may use the known parts of a local value.
struct StaticValue {
  Value value = Value::unknown();
  StaticGap gap = {};
};

// What all scopes of one configuration share.
struct StaticContext {
  Configuration& configuration;
  const LoadOptions& options;
  SourceManager& sources;
  Names& names;
  Diagnostics& diags;
  bool is_test_module = false;                     // its variables are not those that `-var` must name
  std::optional<frontend::Inputs> inputs = {};     // read when the first one is needed
  std::optional<Diagnostic> fault_of_inputs = {};  // the first error in them
  unsigned depth = 0;
};

// One module, as reached along one path of calls.
class StaticScope {
 public:
  explicit StaticScope(StaticContext& context) : context_(context), module_(context.configuration.root()) {}
  StaticScope(StaticScope& caller, const ModuleCall& call, const Module& module)
      : context_(caller.context_), module_(module), caller_(&caller), call_(&call) {}

  StaticValue evaluate(Expr expr);
  // The known and unmarked value of an argument, or nothing after a diagnostic that calls it `subject`.
  std::optional<Value> require(Expr expr, std::string_view subject, Diagnostics& diags);
  // Whether any expression so far has needed it.
  bool has_read_workspace() const { return has_read_workspace_; }

 private:
  StaticValue resolve(std::string_view root, const std::string& name, SourceRange use);
  StaticValue variable(const std::string& name, SourceRange use);
  // The first validation that is known to fail. A source must not be fetched for a value that is refused later.
  std::optional<StaticValue> failed_validation(const std::string& name);
  StaticValue root_variable(const Variable& declared, SourceRange use);
  StaticValue default_of(const Variable& declared) const;
  StaticValue local(const std::string& name, SourceRange use);

  StaticContext& context_;
  const Module& module_;
  StaticScope* caller_ = nullptr;
  const ModuleCall* call_ = nullptr;
  std::map<std::string, StaticValue> variables_;
  std::map<std::string, StaticValue> locals_;
  bool has_read_workspace_ = false;
};

}  // namespace pravo::load
