#include "runtime/validate/validate_sinks.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/diagnostics/runtime.h"
#include "ir/program/import_use.h"
#include "ir/program/walk.h"
#include "ir/schema/builtin_schemas.h"
#include "ir/value/convert.h"
#include "runtime/exec/core/provider_words.h"
#include "runtime/plan/object_parts.h"

namespace pravo::runtime {

namespace {

class SinkCheck {
 public:
  SinkCheck(const Program& program, const ModuleBody& body, SinkEvaluator evaluate, Diagnostics& diags)
      : program_(program), body_(body), evaluate_(evaluate), diags_(diags) {}

  void run() {
    for (InstId id : top_insts(body_)) {
      const OpKind kind = body_.inst(id).kind;
      if (kind == OpKind::Output) output(id);
      if (kind == OpKind::ModuleArg) argument(id);
      if (is_expand(kind)) expansion(id);
      if (kind == OpKind::Condition) condition(id);
      if (kind == OpKind::Use) use(id);
    }
  }

 private:
  // An unknown value stands for one that failed.
  Value operand(InstId id, uint32_t n = 0) { return evaluate_(body_.operand(id, n)).value_or(Value::unknown()); }

  void require_type(InstId id, uint32_t n, const Value& value, const Type& type, std::string_view what) {
    if (!convert(value.without_deep_marks(), type).ok())
      diags_.emit(body_.use_range(id, n), diag::EvaluationFailed,
                  fmt::format("{} must be a {}", what, type.friendly_name()));
  }

  void refuse_ephemeral(InstId id, const Value& value, std::string_view place) {
    if (any(value.deep_marks() & MarkSet::Ephemeral))
      diags_.emit(body_.use_range(id, 0), diag::EphemeralNotAllowed, place);
  }

  void output(InstId id) {
    const Inst& inst = body_.inst(id);
    const Value value = operand(id);
    if (!any(inst.marks & MarkSet::Ephemeral))
      refuse_ephemeral(id, value, "an output that is not declared `ephemeral`");
    if (body_.root && any(value.deep_marks() & MarkSet::Sensitive) && !any(inst.marks & MarkSet::Sensitive))
      diags_.emit(body_.use_range(id, 0), diag::SensitiveOutputValue, program_.text(NameId(inst.payload)));
  }

  void argument(InstId id) {
    const ModuleCallInfo& call = *call_of(body_, body_.operand(id, 1));
    if (!call.target.valid()) return;
    const ModuleBody& target = program_.body(call.target);
    const auto variable = std::ranges::find(target.variables, NameId(body_.inst(id).payload), &VariableInfo::name);
    if (variable == target.variables.end()) return;
    const Result<Value> converted = convert_with_defaults(operand(id), variable->type);
    if (!converted.ok())
      diags_.emit(body_.use_range(id, 0), diag::InvalidVariableValue, program_.text(variable->name),
                  "it does not match the type");
    else if (!any(target.inst(variable->inst).marks & MarkSet::Ephemeral))
      refuse_ephemeral(id, *converted, "a variable that is not declared `ephemeral`");
  }

  void expansion(InstId id) {
    const Value value = operand(id);
    const SourceRange range = body_.use_range(id, 0);
    if (is_enabled_switch(body_, id)) {
      require_type(id, 0, value, Type::boolean(), "`enabled`");
      if (any(value.deep_marks())) diags_.emit(range, diag::InvalidEnabled, "it is sensitive or ephemeral");
    } else if (body_.inst(id).kind == OpKind::ExpandCount) {
      require_type(id, 0, value, Type::number(), "`count`");
      refuse_ephemeral(id, value, "`count`");
    } else if (const std::string_view fault = for_each_fault(value, repeats_import(id)); !fault.empty()) {
      diags_.emit(range, diag::InvalidForEach, fault);
    }
  }

  bool repeats_import(InstId expand) const {
    return !body_.imports.empty() && std::ranges::count(body_.resources, expand, &ResourceInfo::expand) == 0 &&
           std::ranges::count(body_.calls, expand, &ModuleCallInfo::expand) == 0 &&
           std::ranges::count(body_.providers, expand, &ProviderInfo::expand) == 0;
  }

  static std::string_view for_each_fault(const Value& value, bool import) {
    if (any(value.marks()) && !import) return "it is sensitive or ephemeral";
    if (value.is_null()) return "it is null";
    const TypeKind kind = value.type().kind();
    if (kind == TypeKind::Dynamic || kind == TypeKind::Map || kind == TypeKind::Object) return {};
    if (import && (kind == TypeKind::List || kind == TypeKind::Tuple)) return {};
    if (kind != TypeKind::Set) return "a map, an object or a set of strings is required";
    if (import || !value.is_wholly_known()) return {};
    const bool strings =
        std::ranges::all_of(value.elements(), [](const Value& key) { return key.kind() == ValueKind::String; });
    return strings ? std::string_view() : "a set must contain only strings";
  }

  void condition(InstId id) {
    const Inst& inst = body_.inst(id);
    if (static_cast<ConditionKind>(inst.flags) == ConditionKind::Assert) return;
    const Value condition = operand(id, 0);
    const Value message = operand(id, 1);
    // The conditions of a resource are evaluated, but their results are not used.
    const InstId guarded(inst.payload);
    if (guarded.valid() && resource_of(body_, guarded) != nullptr) return;
    if (condition.is_known()) require_type(id, 0, condition, Type::boolean(), "a condition");
    require_type(id, 1, message, Type::string(), "an error message");
  }

  void use(InstId id) {
    switch (static_cast<UseKind>(body_.inst(id).flags)) {
      case UseKind::ImportId: {
        const Value key = operand(id);
        if (!imports_by_identity(program_, body_.inst(id))) require_type(id, 0, key, Type::string(), "an import id");
        return;
      }
      case UseKind::ProviderKey: {
        const Value key = operand(id);
        require_type(id, 0, key, Type::string(), "a provider instance key");
        if (any(key.deep_marks()))
          diags_.emit(body_.use_range(id, 0), diag::InvalidProviderKey, "it is sensitive or ephemeral");
        return;
      }
      case UseKind::ActionTrigger: {
        const Value value = operand(id);
        refuse_ephemeral(id, value, "an `action_trigger`");
        return require_type(id, 0, value, Type::string(), "a key or a condition of an `action_trigger`");
      }
      case UseKind::PreventDestroy:
        refuse_ephemeral(id, operand(id), "`prevent_destroy`");
        return require_type(id, 0, operand(id), Type::boolean(), "`prevent_destroy`");
      case UseKind::ListArgument:
        return require_type(id, 0, operand(id), Type::string(), "`limit` or `include_resource`");
      case UseKind::ReplaceTrigger:
        return refuse_ephemeral(id, operand(id), "`replace_triggered_by`");
      // Checked with the block or the expansion that they belong to.
      case UseKind::Provisioner:
      case UseKind::Connection:
      case UseKind::ImportForEach:
      case UseKind::BlockExpand:
      case UseKind::DependsOn:
        return;
    }
    PRAVOC_UNREACHABLE();
  }

  const Program& program_;
  const ModuleBody& body_;
  SinkEvaluator evaluate_;
  Diagnostics& diags_;
};

}  // namespace

void check_sinks(const Program& program, const ModuleBody& body, SinkEvaluator evaluate, Diagnostics& diags) {
  SinkCheck(program, body, evaluate, diags).run();
}

void check_provisioners(const Program& program, const ModuleBody& body, ProvisionerFilter filter,
                        SinkEvaluator evaluate, Diagnostics& diags) {
  const auto check = [&](InstId id, const SchemaBlock* schema) {
    if (id.valid() && schema != nullptr)
      check_argument_types(program, body, body.inst(id).kind == OpKind::Use ? body.operand(id, 0) : id, *schema,
                           evaluate, diags);
  };
  for (const ResourceInfo& info : body.resources)
    for (const ProvisionerInfo& provisioner : info.provisioners) {
      if (filter && !filter(provisioner)) continue;
      check(provisioner.config, find_provisioner_schema(program.text(provisioner.type)));
      check(provisioner.connection, &connection_schema());
    }
}

void check_argument_types(const Program& program, const ModuleBody& body, InstId config, const SchemaBlock& schema,
                          SinkEvaluator evaluate, Diagnostics& diags) {
  if (body.inst(config).kind != OpKind::Object) return;
  for (uint32_t i = 0; i < body.inst(config).operand_count; ++i) {
    const std::string_view name = program.text(body.fields(config)[i]);
    const InstId given = body.operand(config, i);
    if (body.inst(given).kind == OpKind::Blocks) {
      if (const SchemaNestedBlock* nested = schema.block_or_form(name))
        for (uint32_t block : body.operand_indexes(given))
          check_argument_types(program, body, InstId(block), nested->block, evaluate, diags);
      continue;
    }
    const SchemaAttribute* attribute = schema.attribute(name);
    if (attribute == nullptr) continue;
    if (const std::optional<Value> value = evaluate(given);
        value && !convert(value->without_deep_marks(), constraint_type(*attribute)).ok())
      diags.emit(body.use_range(config, i), diag::EvaluationFailed,
                 fmt::format("`{}` does not match its type, {}", name, attribute->type.friendly_name()));
  }
}

void check_stored_arguments(const Program& program, const ModuleBody& body, const ResourceInfo& info,
                            const SchemaBlock& schema, const Value& config, Diagnostics& diags) {
  if (info.mode == ResourceMode::Ephemeral || info.mode == ResourceMode::List) return;
  if (!any(config.deep_marks() & MarkSet::Ephemeral)) return;
  for (const PathMarks& marked : config.unmark_with_paths().second)
    if (any(marked.marks & MarkSet::Ephemeral) && !is_all_write_only(schema, config, marked.path))
      diags.emit(range_of(program, body, body.operand(info.inst, 0), marked.path, info.range),
                 diag::EphemeralNotAllowed, "an argument that is stored");
}

}  // namespace pravo::runtime
