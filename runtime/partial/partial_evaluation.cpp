#include "runtime/partial/partial_evaluation.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include <llvm/ADT/STLExtras.h>

#include "ir/base/isolation.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/mistakes.h"
#include "ir/diagnostics/passes.h"
#include "ir/diagnostics/quirks.h"
#include "ir/diagnostics/runtime.h"
#include "ir/program/walk.h"
#include "passes/analysis/resource_schemas.h"
#include "passes/analysis/slice.h"
#include "runtime/exec/conditions/conditions.h"
#include "runtime/exec/core/instance_table.h"
#include "runtime/exec/core/provider_words.h"
#include "runtime/interp/value_origin.h"
#include "runtime/partial/misspelt_values.h"
#include "runtime/partial/table_lookups.h"
#include "runtime/plan/import_address.h"
#include "runtime/plan/object_parts.h"
#include "runtime/plan/rules.h"
#include "runtime/support/diagnose.h"

namespace pravo::runtime {

class PartialEvaluation::Pass final : private ValidationSink {
 public:
  Pass(PartialEvaluation& shared, InterpreterOptions options, const Visitor& visit)
      : shared_(shared),
        program_(shared.root_.modules.program()),
        visit_(visit),
        for_any_input_(options.for_any_input),
        partial_(shared.root_, completed(std::move(options))) {}

  Outcome over_instances() {
    if (!shared_.refactorings_.modules.empty())
      for (const ImportTarget& import : shared_.refactorings_.modules.front().imports) add_import_targets(import);
    // Evaluation adds modules, each after its caller.
    for (uint32_t m = 0; m < interpreter_.module_count() && has_budget(); ++m) visit_module(interpreter_.module(m));
    for (uint32_t m = 0; m < interpreter_.module_count(); ++m) visit_providers(interpreter_.module(m));
    for (Diagnostic& failure : failing_table_lookups(interpreter_)) add(std::move(failure));
    return finish();
  }

  Outcome over_remaining_blocks() {
    std::vector<ModulePathRef> paths;
    std::set<uint32_t> bodies;
    for (uint32_t m = 0; m < shared_.root_.modules.size() && has_budget(); ++m) {
      const passes::StaticModule& module = shared_.root_.modules[m];
      const auto name = [&] {
        return program_.text(shared_.root_.modules.body(module.parent).calls[module.call].name);
      };
      paths.push_back(m == 0 ? program_.addresses->root()
                             : std::make_shared<const ModulePath>(paths[module.parent]->child(name(), {})));
      const ModuleBody& body = program_.body(module.body);
      if (!bodies.insert(module.body.index).second || !is_own_code(body)) continue;
      for (Diagnostic& failure : indexes_of_single_resources(program_, body)) add(std::move(failure));
      if (has_remaining_blocks(body)) visit_module(interpreter_.detached_module(module.body, paths.back()));
    }
    return finish();
  }

 private:
  using Place = std::tuple<uint32_t, uint32_t, uint32_t>;
  static Place place_of(SourceRange range) { return {range.file.index, range.begin, range.end}; }

  InterpreterOptions completed(InterpreterOptions options) {
    options.validations = this;
    if (!for_any_input_) options.quirks = &quirks_;
    options.call_file_function = std::bind_front(&Pass::call_with_file, this);
    return options;
  }

  Result<Value> call_with_file(const ModuleInstance& module, InstId call, FunctionId function,
                               std::span<const Value> arguments, MarkSet /*of_loops*/) {
    Result<Value> result = call_function(function, arguments, shared_.root_.files);
    if (!result.ok() && result.error().kind == EvalErrorKind::Missing && result.error().argument == 0)
      missing_files_.insert(place_of(module.body().use_range(call, 0)));
    return result;
  }

  bool has_budget() const { return partial_.has_budget(); }

  Outcome finish() {
    outcome_.complete = partial_.is_complete();
    return std::move(outcome_);
  }

  bool has_remaining_blocks(const ModuleBody& body) const {
    const auto remains = [&](const auto& block) { return !shared_.instantiated_.contains(&block); };
    return remains(body) || std::ranges::any_of(body.resources, remains) || std::ranges::any_of(body.calls, remains);
  }

  uint32_t rows_of(ModuleInstance& module, const void* block, InstId expand) {
    cancellation_point();
    if (!has_budget() || (for_any_input_ && shared_.instantiated_.contains(block))) return 0;
    if (for_any_input_ && expand.valid())
      holds(module, interpreter_.evaluate(module, module.body().operand(expand, 0)));
    Evaluated result;
    const Domain* domain = interpreter_.expand(module, expand, result);
    if (!holds(module, result) || domain == nullptr || domain->rows == 0) return 0;
    shared_.instantiated_.insert(block);
    return domain->rows;
  }

  // A failure is reported for the first value that needs it, so shared values come before their users.
  void visit_module(ModuleInstance& module) {
    const ModuleBody& body = module.body();
    const bool has_values = rows_of(module, &body, {}) > 0;
    for (uint32_t c = 0; c < body.calls.size(); ++c) visit_call(module, c);
    if (has_values)
      for (const InstId id : top_insts(body))
        if (const Inst& inst = body.inst(id);
            (inst.kind == OpKind::Variable || inst.kind == OpKind::Local) && !inst.domain.valid())
          holds(module, interpreter_.attempt(module, id));
    for (uint32_t r = 0; r < body.resources.size(); ++r) visit_resource(module, r);
    if (!has_values) return;
    for (const OutputInfo& output : body.outputs) visit_output(module, output);
    for (const InstId id : top_insts(body))
      if (const Inst& inst = body.inst(id);
          inst.kind == OpKind::Condition && static_cast<ConditionKind>(inst.flags) == ConditionKind::Assert)
        holds(module, interpreter_.evaluate(module, body.operand(id, 0)));
    for (const ImportInfo& import : body.imports)
      if (import.id.valid()) visit_import_id(module, import);
  }

  void visit_output(ModuleInstance& module, const OutputInfo& output) {
    const ModuleBody& body = module.body();
    const auto address = [&] { return address_of(program_, NameKind::Output, output.name); };
    if (!meets(module, 0, output.preconditions, address, {})) return;
    const Evaluated result = interpreter_.evaluate(module, output.inst);
    if (holds(module, result) && body.root && !any(body.inst(output.inst).marks) &&
        any(result.value.deep_marks() & MarkSet::Sensitive) && result.value.is_wholly_known())
      add(make_diagnostic(body.use_range(output.inst, 0), "", diag::SensitiveOutputValue, program_.text(output.name)));
  }

  // A plan evaluates only the providers that an instance uses.
  void visit_providers(ModuleInstance& module) {
    const ModuleBody& body = module.body();
    for (const ProviderInfo& provider : body.providers) {
      if (!used_providers_.contains({module.static_module, provider.inst.index})) continue;
      const uint32_t rows = rows_of(module, &provider, provider.expand);
      for (uint32_t row = 0; row < rows; ++row)
        if (const Evaluated config = interpreter_.evaluate(module, body.operand(provider.inst, 0), row);
            holds(module, config) && visit_)
          visit_({&body, nullptr, {}, config.value, passes::kNoConfig, &provider});
    }
  }

  void visit_import_id(ModuleInstance& module, const ImportInfo& import) {
    const uint32_t rows = rows_of(module, &import, module.body().inst(import.id).domain);
    for (uint32_t row = 0; row < rows; ++row) {
      const Evaluated id = interpreter_.evaluate(module, module.body().operand(import.id, 0), row);
      if (holds(module, id) &&
          (id.value.is_null() || (id.value.kind() == ValueKind::String && id.value.as_string().empty())))
        add(make_diagnostic(module.body().use_range(import.id, 0), "", diag::EvaluationFailed,
                            "the import id is null or empty"));
    }
  }

  void visit_call(ModuleInstance& module, uint32_t index) {
    const ModuleCallInfo& call = module.body().calls[index];
    const uint32_t rows = rows_of(module, &call, call.expand);
    for (uint32_t row = 0; row < rows && has_budget(); ++row)
      for (const auto& [name, argument] : call.args) {
        const Evaluated value = interpreter_.evaluate(module, argument, row);
        if (value.ready()) look_for_misspelling(module, call, argument, row, value.value);
        if (!value.failed()) continue;
        const std::string address =
            module.path->child(program_.text(call.name), key_of(module, call.expand, row)).text();
        report(module, value.fault, address, module.body().use_range(argument, 0));
      }
    if (rows > 0 && !for_any_input_) interpreter_.expand_call(module, index);
  }

  void look_for_misspelling(ModuleInstance& module, const ModuleCallInfo& call, InstId argument, uint32_t row,
                            const Value& value) {
    if (for_any_input_ || !value.is_compound() || !call.target.valid() || !is_own_code(module.body())) return;
    const auto& variables = program_.body(call.target).variables;
    const auto variable =
        std::ranges::find(variables, NameId(module.body().inst(argument).payload), &VariableInfo::name);
    if (variable == variables.end() || !variable->type.type.has_optional() ||
        !shared_.root_.files.spend(steps_to_read(value)))
      return;
    const std::string_view meant = misspelt_optional_attribute(program_, value, variable->type.type);
    if (meant.empty()) return;
    const std::string address = module.path->child(program_.text(call.name), key_of(module, call.expand, row)).text();
    outcome_.mistakes
        .add(make_diagnostic(module.body().use_range(argument, 0), address, diag::MisspeltAttribute,
                             program_.text(variable->name), meant, "an attribute of this value"))
        .subject(std::string(meant));
  }

  InstanceKey key_of(ModuleInstance& module, InstId expand, uint32_t row) {
    return for_any_input_ ? InstanceKey::none() : interpreter_.key_of(module, expand, row);
  }

  void visit_resource(ModuleInstance& module, uint32_t index) {
    const ModuleBody& body = module.body();
    const ResourceInfo& info = body.resources[index];
    // A plan need not evaluate these.
    if (info.mode == ResourceMode::Action || info.mode == ResourceMode::List) return;
    const uint32_t rows = rows_of(module, &info, info.expand);
    if (rows == 0 && imports_.empty()) return;
    EvaluatedInstance instance{&body, &info, {}, {}, rows == 0 ? passes::kNoConfig : provider_of(module, index)};
    instance.address.resource = {module.path, info.mode, std::string(program_.text(info.type)),
                                 std::string(program_.text(info.name))};
    visit_imports(module, info, instance.address.resource);
    const auto address = [&] { return instance.address.to_string(); };
    ValuePlace place{&interpreter_, &module, body.operand(info.inst, 0)};
    instance.place = &place;
    const SchemaBlock* schema = passes::find_schema(program_, info, shared_.schemas_);
    for (uint32_t row = 0; row < rows && has_budget(); ++row) {
      if (!for_any_input_ && info.expand.valid()) instance.address = instance_address(interpreter_, module, index, row);
      if (!info.conditions.empty() && !meets(module, row, info.conditions, address, address())) continue;
      Evaluated config = interpreter_.evaluate(module, body.operand(info.inst, 0), row);
      if (config.failed()) report(module, config.fault, address());
      for (const InstId trigger : info.replace_triggered_by) visit_trigger(module, trigger, row, address());
      instance.config = std::move(config.value);
      place.row = row;
      if (config.ready() && has_budget() && (schema == nullptr || fits(module, *schema, instance)) && visit_)
        visit_(instance);
    }
  }

  // Only the instance must exist: a trigger does not evaluate its attributes.
  void visit_trigger(ModuleInstance& module, InstId id, uint32_t row, const std::string& instance) {
    const ModuleBody& body = module.body();
    id = body.operand(id, 0);
    while (body.inst(id).kind == OpKind::Attr || body.inst(id).kind == OpKind::Index) id = body.operand(id, 0);
    if (body.inst(id).kind != OpKind::At) return;
    if (const Evaluated value = interpreter_.evaluate(module, id, row); value.failed())
      report(module, value.fault, instance);
  }

  void add_import_targets(const ImportTarget& import) {
    ModuleInstance& root = interpreter_.root();
    const uint32_t rows = rows_of(root, &import, import.expand);
    for (uint32_t row = 0; row < rows; ++row) {
      std::vector<InstanceKey> keys;
      for (const InstId id : import.keys) {
        const Evaluated value = interpreter_.evaluate(root, id, row);
        if (const auto key = holds(root, value) ? import_key(value.value) : std::nullopt) keys.push_back(*key);
      }
      if (keys.size() < import.keys.size()) continue;
      if (const auto target = InstanceAddress::parse(import_address(import.to, keys)))
        imports_.emplace(target->resource, std::pair(*target, import.range));
    }
  }

  void visit_imports(ModuleInstance& module, const ResourceInfo& info, const ResourceAddress& resource) {
    for (const auto& [target, range] : llvm::make_second_range(llvm::make_range(imports_.equal_range(resource)))) {
      Evaluated ignored;
      const Domain* domain = interpreter_.expand(module, info.expand, ignored);
      if (info.expand.valid() && !is_enabled_switch(module.body(), info.expand) && domain != nullptr && !domain->open &&
          domain->find(target.key) == kNoIndex)
        add(make_diagnostic(range, "", diag::ImportTargetMissing, target.to_string()));
    }
  }

  passes::ConfigIndex provider_of(const ModuleInstance& module, uint32_t resource) {
    const passes::ProviderConfigs& configs = shared_.configs_;
    const passes::ConfigIndex index =
        for_any_input_ ? passes::kNoConfig : configs.of_resource(module.static_module, resource);
    if (index == passes::kNoConfig) return index;
    used_providers_.emplace(configs[index].module, configs[index].inst.index);
    return configs[index].needs_key() ? passes::kNoConfig : index;
  }

  bool fits(const ModuleInstance& module, const SchemaBlock& schema, const EvaluatedInstance& instance) {
    if (!shared_.root_.files.spend(steps_to_read(instance.config))) return false;
    provider::Messages messages;
    const Value coerced = coerce_config(schema, instance.config, messages);
    if (!provider::has_errors(messages)) {
      const ResourceInfo& info = *instance.info;
      if (const auto part = ignored_by_accident({}, coerced, info.ignore_changes); !part.empty())
        quirks_.report(info.lifecycle_range.value_or(info.range), instance.address.resource.static_text(),
                       Quirk::IgnoredParent, path_to_string(part).substr(1));
      return true;
    }
    const Value secrets[] = {instance.config, with_private_marks(schema, coerced)};
    const std::string address = instance.address.to_string();
    Diagnostics found;
    report_messages(
        {program_, module.body(), module.body().operand(instance.info->inst, 0), instance.info->range, address},
        messages, [&](std::string& text) { SecretFilter(secret_texts(secrets)).hide(text); }, false, found);
    for (const Diagnostic& d : found.all())
      if (d.severity == Severity::Error) add(d);
    return false;
  }

  // `owner` names the block in messages.
  bool meets(ModuleInstance& module, uint32_t row, std::span<const InstId> conditions,
             llvm::function_ref<std::string()> owner, const std::string& instance) {
    const ModuleBody& body = module.body();
    return std::ranges::all_of(conditions, [&](InstId condition) {
      const Evaluated value = interpreter_.evaluate(module, body.operand(condition, 0), row);
      if (value.failed()) {
        report(module, value.fault, instance);
        return false;
      }
      // A block that must never have an instance may have a constant condition.
      if (for_any_input_ || value.value.is_unknown()) return true;
      const Evaluated message = interpreter_.evaluate(module, body.operand(condition, 1), row);
      const ConditionVerdict verdict = judge_condition(value, &message);
      if (verdict.status == CheckStatus::Pass) return true;
      const SourceRange range = body.use_range(condition, 0);
      const std::string address = instance.empty() ? module.path->text() : instance;
      const auto kind = static_cast<ConditionKind>(body.inst(condition).flags);
      add(verdict.invalid.empty() ? make_diagnostic(range, address, diag::ConditionFailed, condition_kind_text(kind),
                                                    owner(), verdict.message)
                                  : make_diagnostic(range, address, diag::ConditionInvalid, owner(), verdict.invalid));
      return false;
    });
  }

  std::optional<Diagnostic> validated(ModuleInstance& module, uint32_t variable, InstId condition,
                                      const Evaluated& value, const Evaluated* message) override {
    const ConditionVerdict verdict = judge_condition(value, message);
    if (verdict.status != CheckStatus::Fail && verdict.invalid.empty()) return std::nullopt;
    const NameId name = module.body().variables[variable].name;
    const std::string owner = address_of(program_, NameKind::Variable, name);
    const SourceRange rule = module.body().use_range(condition, 0);
    Diagnostic refused =
        verdict.invalid.empty()
            ? make_diagnostic(rule, module.path->text(), diag::ValidationFailed, owner, verdict.message)
            : make_diagnostic(rule, module.path->text(), diag::ConditionInvalid, owner, verdict.invalid);
    if (module.parent == nullptr) return refused;
    const ModuleBody& caller = module.parent->body();
    const InstId argument = module.parent->layout->argument(caller.calls[module.call], name);
    refused.range = argument.valid() ? caller.use_range(argument, 0) : caller.calls[module.call].range;
    refused.notes.push_back({rule, "the validation rule is declared here"});
    return refused;
  }

  bool holds(const ModuleInstance& module, const Evaluated& value) {
    if (value.failed()) report(module, value.fault, {});
    return value.ready();
  }

  // Failures that only name `module` are attributed to `instance`, unless they are outside a valid `within`.
  void report(const ModuleInstance& module, FaultIndex fault, const std::string& instance, SourceRange within = {}) {
    Diagnostics found;
    interpreter_.report(fault, found);
    for (Diagnostic d : found.all()) {
      const bool inside = !within.valid() ||
                          (d.range.file == within.file && d.range.begin >= within.begin && d.range.end <= within.end);
      if (!instance.empty() && inside && d.address == module.path->text()) d.address = instance;
      add(std::move(d));
    }
  }

  // Once the budget is used up, everything fails.
  void add(Diagnostic failure) {
    if (missing_files_.contains(place_of(failure.range))) failure.kind = diag::MissingFile.kind;
    if (has_budget() && reported_.insert(place_of(failure.range)).second) outcome_.failures.add(std::move(failure));
  }

  PartialEvaluation& shared_;
  const Program& program_;
  const Visitor& visit_;
  const bool for_any_input_;
  Outcome outcome_;
  QuirkReporter quirks_{outcome_.quirks};
  PartialInterpreter partial_;
  Interpreter& interpreter_ = partial_.get();
  std::set<std::pair<uint32_t, uint32_t>> used_providers_;  // static module and instruction
  std::multimap<ResourceAddress, std::pair<InstanceAddress, SourceRange>> imports_;
  std::set<Place> missing_files_;
  std::set<Place> reported_;
};

PartialEvaluation::Outcome PartialEvaluation::with_values(std::vector<RootInput> inputs, std::string workspace,
                                                          const Visitor& visit) {
  InterpreterOptions options;
  options.inputs = std::move(inputs);
  options.workspace = std::move(workspace);
  return Pass(*this, std::move(options), visit).over_instances();
}

PartialEvaluation::Outcome PartialEvaluation::remaining_blocks(const Visitor& visit) {
  InterpreterOptions options;
  options.for_any_input = true;
  options.workspace.clear();
  return Pass(*this, std::move(options), visit).over_remaining_blocks();
}

}  // namespace pravo::runtime
