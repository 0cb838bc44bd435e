#include "ir/value/convert.h"
#include "runtime/builtin/terraform/provider.h"
#include "runtime/state/state.h"

namespace pravo::builtin {

namespace {

const Value& part(const Value& object, std::string_view name) {
  const Value* found = object.find(name);
  PRAVOC_CHECK(found != nullptr);
  return *found;
}

// The object with some attributes set anew.
Value with_parts(const Value& object, std::initializer_list<std::pair<std::string_view, Value>> parts) {
  std::vector<Value> values(object.elements().begin(), object.elements().end());
  for (const auto& [name, value] : parts) {
    size_t at = object.keys().find(name);
    PRAVOC_CHECK(at != KeySet::npos);
    values[at] = value;
  }
  return Value::object(object.keys(), std::move(values));
}

Value unknown_id() {
  Refinements refinements;
  refinements.not_null = true;
  return Value::unknown(Type::string(), refinements);
}

// The output has the input's type, and is known only when there is no input.
Value planned_output(const Value& input) { return input.is_null() ? input : Value::unknown(input.type()); }

// The `store` block of an object; null if it has none, or the schema has none.
const Value* store_of(const Value& object) {
  const Value* store = object.kind() == ValueKind::Object ? object.find("store") : nullptr;
  return store != nullptr && store->kind() == ValueKind::Object ? store : nullptr;
}

bool is_true(const Value& flag) { return flag.kind() == ValueKind::Bool && flag.as_bool(); }

Value stored_value(const Value* store) {
  if (store == nullptr) return Value::null(Type::dynamic());
  const Value& hidden = part(*store, "sensitive_output");
  return hidden.is_null() ? part(*store, "output") : hidden;
}

// `-var version=1` gives a string where the default is a number.
bool is_same_version(const Value& a, const Value& b) {
  const Result<Value> first = convert(a, Type::string());
  const Result<Value> second = convert(b, Type::string());
  return first.ok() && second.ok() ? first->equals_raw(*second) : a.equals_raw(b);
}

// Whether the apply replaces the stored value with the input. A null input does so only with a new version: it may be
// an ephemeral variable that this run was not given, or an argument that `ignore_changes` hides.
bool takes_input(const Value& config, const Value* old) {
  const Value& input = part(config, "input");
  const Value& version = part(config, "version");
  const Value kept = stored_value(old);
  if (input.is_null() ? kept.is_null() : input.is_wholly_known() && input.equals_raw(kept)) return false;
  if (old == nullptr || !version.is_wholly_known()) return true;
  const Value& before = part(*old, "version");
  return version.is_null() ? !before.is_null() || !input.is_null() : !is_same_version(version, before);
}

// The private data of a plan that keeps the stored value. Its apply may have another ephemeral input.
constexpr std::string_view kKeepsValue = "keeps-value";

// The input may be ephemeral, so a plan never holds it.
Value planned_value(const Value& config, const Value* old, bool takes) {
  const Value& input = part(config, "input");
  const Value kept = stored_value(old);
  if (takes && !kept.is_null() && !(input.is_wholly_known() && part(config, "version").is_wholly_known()))
    return Value::unknown();  // the apply may yet keep the old value, which may be of another type
  if (takes) return planned_output(input);
  // A plan that nobody has approved must not show what was sensitive so far.
  const bool reveals =
      old != nullptr && !part(*old, "sensitive_output").is_null() && !is_true(part(config, "sensitive"));
  return reveals ? Value::unknown(kept.type()) : kept;
}

Value planned_store(const Value& config, const Value& value) {
  const Value none = Value::null(Type::dynamic());
  const Value& sensitive = part(config, "sensitive");
  const auto output = [&](bool hidden) {
    if (value.is_null()) return none;
    return sensitive.is_unknown() ? Value::unknown() : is_true(sensitive) == hidden ? value : none;
  };
  return with_parts(config, {{"input", none}, {"output", output(false)}, {"sensitive_output", output(true)}});
}

// Everything but the `store` block.
provider::PlanResponse plan_attributes(const provider::PlanRequest& request) {
  provider::PlanResponse response;
  response.planned_private = request.prior_private;
  response.planned = request.proposed;
  if (request.proposed.is_null()) return response;
  const Value& input = part(request.proposed, "input");
  if (request.prior.is_null()) {
    response.planned = with_parts(request.proposed, {{"id", unknown_id()}, {"output", planned_output(input)}});
    return response;
  }
  if (!part(request.prior, "triggers_replace").equals_raw(part(request.proposed, "triggers_replace"))) {
    response.requires_replace.push_back({PathStep::attribute(Str("triggers_replace"))});
    response.planned = with_parts(request.proposed, {{"id", unknown_id()}, {"output", planned_output(input)}});
    return response;
  }
  // As in Terraform, an input that goes is not known to leave no output before it is applied.
  if (!part(request.prior, "input").equals_raw(input))
    response.planned = with_parts(request.proposed, {{"output", Value::unknown(input.type())}});
  return response;
}

}  // namespace

provider::PlanResponse plan_data(const provider::PlanRequest& request) {
  provider::PlanResponse response = plan_attributes(request);
  const Value* config = store_of(request.config);
  if (config == nullptr || request.proposed.is_null()) return response;
  const Value* old = store_of(request.prior);
  const bool takes = takes_input(*config, old) && (old == nullptr || request.planned_private != kKeepsValue);
  response.planned =
      with_parts(response.planned, {{"store", planned_store(*config, planned_value(*config, old, takes))}});
  response.planned_private = takes ? "" : kKeepsValue;
  if (part(*config, "input").is_null() && (old == nullptr || (takes && part(*config, "version").is_wholly_known())))
    response.messages.push_back({Severity::Warning,
                                 "`store` gets no value, because its `input` is null",
                                 "a replacement or a new `version` discards the value that is stored now",
                                 {PathStep::attribute(Str("store"))}});
  const Value& replace = part(*config, "replace");
  if (!request.prior.is_null() && (replace.is_unknown() || is_true(replace)) && takes)
    for (const char* name : {"output", "sensitive_output"})
      response.requires_replace.push_back({PathStep::attribute(Str("store")), PathStep::attribute(Str(name))});
  return response;
}

provider::ApplyResponse apply_data(const provider::ApplyRequest& request) {
  provider::ApplyResponse response;
  response.private_data = request.planned_private;
  if (request.planned.is_null()) {
    response.state = request.planned;
    return response;
  }
  const Value& id = part(request.planned, "id");
  const Value& input = part(request.planned, "input");
  const Value& output = part(request.planned, "output");
  response.state = with_parts(request.planned, {{"id", id.is_unknown() ? Value::string(runtime::new_uuid()) : id},
                                                {"output", output.is_unknown() ? input : output}});
  if (const Value* store = store_of(request.planned)) {
    const Value value = request.planned_private == kKeepsValue ? stored_value(store_of(request.prior))
                                                               : part(part(request.config, "store"), "input");
    const auto applied = [&](std::string_view name) {
      return part(*store, name).is_unknown() ? value : part(*store, name);
    };
    response.private_data.clear();
    response.state = with_parts(*response.state,
                                {{"store", with_parts(*store, {{"output", applied("output")},
                                                               {"sensitive_output", applied("sensitive_output")}})}});
  }
  return response;
}

}  // namespace pravo::builtin
