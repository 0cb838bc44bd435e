#include "runtime/preflight/subject.h"

#include <span>

#include <fmt/format.h>

#include "ir/value/convert.h"
#include "runtime/interp/standalone.h"
#include "runtime/plan/rules.h"
#include "runtime/support/digest.h"

namespace pravo::preflight {

namespace {

void collect_targets(const Value& value, std::span<const std::string> rest, MarkSet marks, Path& path,
                     std::vector<TargetValue>& out) {
  marks = marks | value.marks();
  const ValueKind kind = value.kind();
  if (value.is_null() || (kind == ValueKind::String && value.as_string().empty())) return;
  if (kind == ValueKind::List || kind == ValueKind::Set || kind == ValueKind::Tuple) {
    // The order of a set is not that of the source, so the path ends at a set.
    Path outer = path;
    const size_t first = out.size();
    for (size_t i = 0; i < value.length(); ++i) {
      path.push_back(PathStep::at(i));
      collect_targets(value.element(i), rest, marks, path, out);
      path.pop_back();
    }
    for (size_t i = first; kind == ValueKind::Set && i < out.size(); ++i) out[i].path = outer;
  } else if (rest.empty() || value.is_unknown()) {
    out.push_back({path, value.with_marks(marks)});
  } else if (const Value* part = value.is_compound() ? value.find(rest.front()) : nullptr) {
    path.push_back(PathStep::attribute(Str(rest.front())));
    collect_targets(*part, rest.subspan(1), marks, path, out);
    path.pop_back();
  }
}

}  // namespace

std::vector<std::pair<Str, Value>> unset_arguments(const PreflightRule& rule) {
  std::vector<std::pair<Str, Value>> out;
  for (const RuleExpression* expression :
       {&rule.when, &rule.import_id, &rule.arguments, &rule.key, &rule.contents, &rule.scope}) {
    if (!*expression) continue;
    const ModuleBody& body = expression->program->body(ModuleId(0));
    for (uint32_t i = 0; i < body.insts.size(); ++i)
      if (const Inst& inst = body.inst(InstId(i)); inst.kind == OpKind::Attr)
        out.emplace_back(Str(expression->program->text(NameId(inst.payload))), Value());
  }
  return out;
}

Value Subject::location() const {
  const Value* value = rules->location == nullptr ? nullptr : planned.find(rules->location->argument);
  return value == nullptr ? Value() : value->with_marks(planned.marks());
}

Subject subject_of(const TypeRules& rules, const runtime::InstanceChange& change, const Value& config) {
  const SchemaBlock& block = rules.schema->block;
  const Value written = runtime::without_write_only(block, config);
  std::vector<Value> values;
  values.reserve(change.after.length());
  for (size_t i = 0; i < change.after.length(); ++i) {
    const Value& planned = change.after.element(i);
    const Value* configured = written.is_compound() ? written.find(change.after.key(i).view()) : nullptr;
    values.push_back(planned.is_wholly_known() || configured == nullptr ? planned
                                                                        : configured->with_marks(config.marks()));
  }
  Subject subject{&rules, with_schema_marks(block, Value::object(change.after.keys(), std::move(values)))};
  subject.planned = subject.planned.with_marks(change.after.marks());
  subject.prior = change.before;
  if (change.action != runtime::Action::Create) subject.action = is_replace(change.action) ? "replace" : "update";
  const Value* location =
      rules.location != nullptr && config.is_compound() ? config.find(rules.location->argument) : nullptr;
  subject.own_location = location != nullptr && !location->is_null();
  return subject;
}

Subject destroyed_subject(const TypeRules& rules, const runtime::InstanceChange& change) {
  const Value object = with_schema_marks(rules.schema->block, change.before);
  Subject subject{&rules, object, object};
  subject.own_location = !subject.location().is_null();
  return subject;
}

Subject configured_subject(const TypeRules& rules, const PreflightRule& rule, const Value& config) {
  std::vector<std::pair<Str, Value>> arguments = unset_arguments(rule);
  for (size_t i = 0; i < config.length(); ++i) {
    const SchemaAttribute* attribute =
        rules.schema == nullptr ? nullptr : rules.schema->block.attribute(config.key(i).view());
    const MarkSet marks = attribute != nullptr && attribute->sensitive ? MarkSet::Sensitive : MarkSet::None;
    arguments.emplace_back(config.key(i), config.element(i).with_marks(marks));
  }
  return {&rules, Value::object(std::move(arguments)).with_marks(config.marks())};
}

std::optional<Value> with_origins(const Value& planned, const runtime::ValuePlace& config) {
  std::vector<Value> arguments(planned.elements().begin(), planned.elements().end());
  bool has_any = false;
  for (size_t i = 0; i < arguments.size(); ++i) {
    if (!arguments[i].is_unknown()) continue;
    const runtime::ValuePlace origin = find_origin(config.attribute(planned.key(i).view()));
    if (origin.inst().kind != OpKind::Resource && origin.inst().kind != OpKind::Data) continue;
    std::string text = fmt::format("{} {} {}", origin.module->path->text(), origin.id.index, origin.row);
    for (const InstanceKey& key : origin.selected) text += key.to_string();
    // Only letters and digits pass every rule's normalization unchanged.
    arguments[i] = Value::string(runtime::sha256_hex(text));
    has_any = true;
  }
  return has_any ? std::optional(Value::object(planned.keys(), std::move(arguments)).with_marks(planned.marks()))
                 : std::nullopt;
}

std::vector<TargetValue> target_values(const Value& object, const RuleTarget& target) {
  std::vector<TargetValue> out;
  Path path;
  collect_targets(object, target.path, MarkSet::None, path, out);
  return out;
}

std::optional<std::string> key_of(const PreflightRule& rule, const Value& object, const Value& value) {
  const Subject subject{nullptr, object};
  const Result<Value> key = convert(rule.key ? Scope(subject, value).string(rule.key) : value, Type::string());
  if (!key.ok() || key->kind() != ValueKind::String) return std::nullopt;
  return std::string(key->as_string());
}

Value Scope::fail(const RuleExpression& expression, std::string why) {
  if (!failed()) {
    failed_at_ = &expression;
    failure_ = std::move(why);
  }
  return {};
}

Value Scope::evaluate(const RuleExpression& expression, const Value& variables) {
  RefusingHost host;
  Result<Value> result = runtime::evaluate_standalone(*expression.program, variables, host);
  return result.ok() ? std::move(*result) : fail(expression, result.error().message);
}

Value Scope::evaluate(const RuleExpression& expression) {
  thread_local const KeySet kNames(
      {Str("action"), Str("found"), Str("new"), Str("old"), Str("provider"), Str("self"), Str("value")});
  return evaluate(expression, Value::object(kNames, {Value::string(subject_.action), found_, subject_.planned,
                                                     subject_.prior, subject_.provider, subject_.planned, value_}));
}

Value Scope::typed(const RuleExpression& expression, const Type& type) {
  const Value value = evaluate(expression);
  if (value.is_null()) return fail(expression, "the result is null");
  Result<Value> converted = convert(value, type);
  return converted.ok() ? std::move(*converted) : fail(expression, converted.error().text());
}

std::vector<std::string> Scope::strings(const RuleExpression& expression) {
  const Value list = typed(expression, Type::list(Type::string()));
  has_given_marks_ |= any(list.deep_marks());
  std::vector<std::string> out;
  if (!list.is_compound()) return out;
  for (const Value& element : list.elements())
    if (element.kind() == ValueKind::String) out.emplace_back(element.as_string());
  return out;
}

Value Scope::arguments(const BoundRule& rule, const RuleExpression& expression) {
  Value given = evaluate(expression);
  if (given.is_unknown()) return given;
  if (!given.is_keyed()) return fail(expression, "an object is required");
  if (rule.data == nullptr) return given;
  if (subject_.own_location && is_configurable(rule.data->block, subject_.rules->location->argument)) {
    std::vector<std::pair<Str, Value>> entries{{Str(subject_.rules->location->argument), subject_.location()}};
    for (size_t i = 0; i < given.length(); ++i) entries.emplace_back(given.key(i), given.element(i));
    given = Value::object(std::move(entries)).with_marks(given.marks());
  }
  provider::Messages messages;
  Value config = runtime::coerce_config(rule.data->block, given, messages);
  if (messages.empty()) return config;
  // A key may have been computed from a marked value.
  const std::string place = any(given.deep_marks()) ? "" : path_to_string(messages[0].attribute);
  return fail(expression, fmt::format("`{}{}`: {}", rule->data, place, messages[0].summary));
}

Value Scope::located(const Value& id) {
  if (!subject_.own_location || !subject_.rules->location->import_id || id.is_null()) return id;
  const RuleExpression& format = subject_.rules->location->import_id;
  Value text = evaluate(format, Value::object({{Str("id"), id}, {Str("location"), subject_.location()}}));
  if (text.is_null() || text.is_unknown() || text.kind() == ValueKind::String) return text;
  return fail(format, "a string is required");
}

}  // namespace pravo::preflight
