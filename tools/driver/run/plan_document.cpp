#include "tools/driver/run/plan_document.h"

#include <algorithm>
#include <initializer_list>
#include <memory>
#include <string_view>
#include <utility>
#include <vector>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "ir/value/json_codec.h"
#include "ir/value/with_elements.h"
#include "runtime/show/show.h"
#include "tools/driver/run/plan_sources.h"

namespace pravo::driver {

namespace {

using Edit = llvm::function_ref<Value(const Value&)>;

bool is_json_object(const Value& value) { return value.kind() == ValueKind::Object; }
bool is_json_true(const Value& value) { return value.kind() == ValueKind::Bool && value.as_bool(); }

// Null if there is none.
Value json_member(const Value& object, std::string_view name) {
  const Value* found = is_json_object(object) ? object.find(name) : nullptr;
  return found == nullptr ? Value() : *found;
}

Value with_member(const Value& object, std::string_view name, Value member) {
  std::vector<std::pair<Str, Value>> entries;
  for (size_t i = 0; i < object.length(); ++i) entries.emplace_back(object.key(i), object.element(i));
  entries.emplace_back(Str(name), std::move(member));
  return Value::object(std::move(entries)).with_marks(object.marks());
}

Value edit_member(const Value& object, std::string_view name, Edit edit) {
  const Value* found = object.find(name);
  return found == nullptr ? object : with_member(object, name, edit(*found));
}

Value edit_elements(const Value& compound, Edit edit) {
  std::vector<Value> edited;
  for (const Value& element : compound.elements()) edited.push_back(edit(element));
  return with_elements(compound, std::move(edited));
}

// The document is closed: a member that no list here names is sensitive, so a new one cannot leak. `names` are those
// that hold no value of the configuration, or that the caller marks itself.
Value mark_unlisted(const Value& object, std::initializer_list<std::string_view> names) {
  std::vector<Value> members;
  for (size_t i = 0; i < object.length(); ++i)
    members.push_back(object.element(i).with_marks(
        std::ranges::count(names, object.key(i).view()) > 0 ? MarkSet::None : MarkSet::Sensitive));
  return with_elements(object, std::move(members));
}

// What a shape says of element `i` of a compound value.
Value shape_at(const Value& shape, const Value& value, size_t i) {
  if (is_json_object(value)) return json_member(shape, value.key(i).view());
  return shape.kind() == ValueKind::Tuple && i < shape.length() ? shape.element(i) : Value();
}

bool has_true(const Value& shape) {
  return shape.is_compound() ? std::ranges::any_of(shape.elements(), has_true) : is_json_true(shape);
}

Value mark_by_shape(const Value& value, const Value& shape) {
  if (any(value.marks()) || !has_true(shape)) return value;
  if (shape.kind() != value.kind() || !value.is_compound()) return value.with_marks(MarkSet::Sensitive);
  std::vector<Value> marked;
  for (size_t i = 0; i < value.length(); ++i)
    marked.push_back(mark_by_shape(value.element(i), shape_at(shape, value, i)));
  return with_elements(value, std::move(marked));
}

Value with_unknowns(const Value& value, const Value& shape) {
  if (is_json_true(shape)) return Value::unknown();
  if (!value.is_compound() || !has_true(shape)) return value;
  if (is_json_object(value)) {
    // The JSON leaves unknown members out.
    std::vector<std::pair<Str, Value>> entries;
    for (size_t i = 0; i < value.length(); ++i) entries.emplace_back(value.key(i), value.element(i));
    for (size_t i = 0; i < shape.length(); ++i)
      entries.emplace_back(shape.key(i), with_unknowns(json_member(value, shape.key(i).view()), shape.element(i)));
    return Value::object(std::move(entries));
  }
  std::vector<Value> filled;
  for (size_t i = 0; i < value.length(); ++i)
    filled.push_back(with_unknowns(value.element(i), shape_at(shape, value, i)));
  return Value::tuple(std::move(filled));
}

// What is sensitive on one side is marked on both, since it is often the same value.
Value annotate_change(const Value& change) {
  auto mark = [&](const Value& side) {
    return mark_by_shape(mark_by_shape(side, json_member(change, "before_sensitive")),
                         json_member(change, "after_sensitive"));
  };
  const Value after = with_unknowns(json_member(change, "after"), json_member(change, "after_unknown"));
  // Identities, generated configuration and the keys in paths may repeat sensitive attributes.
  const bool has_secret =
      has_true(json_member(change, "before_sensitive")) || has_true(json_member(change, "after_sensitive"));
  const Value marked = with_member(edit_member(change, "before", mark), "after", mark(after));
  if (has_secret) return mark_unlisted(marked, {"actions", "before", "after", "before_sensitive", "after_sensitive"});
  return mark_unlisted(marked, {"actions", "before", "after", "before_sensitive", "after_sensitive", "after_unknown",
                                "replace_paths", "importing", "before_identity", "after_identity"});
}

Value annotate_resource_changes(const Value& changes) {
  return edit_elements(changes, [](const Value& entry) {
    return mark_unlisted(edit_member(entry, "change", annotate_change),
                         {"address", "previous_address", "module_address", "mode", "type", "name", "index",
                          "provider_name", "deposed", "change", "action_reason"});
  });
}

Value annotate_invocation(const Value& entry) {
  const Value marked = edit_member(entry, "config_values", [&](const Value& config) {
    return mark_by_shape(config, json_member(entry, "config_sensitive"));
  });
  return mark_unlisted(marked, {"address", "type", "name", "provider_name", "config_values", "config_sensitive",
                                "config_unknown", "lifecycle_action_trigger", "invoke_action_trigger"});
}

// For entries that hold a value and, beside it, its sensitive shape.
Value mark_entries(const Value& entries, std::string_view value, std::string_view shape) {
  return edit_elements(entries, [&](const Value& entry) {
    return edit_member(entry, value, [&](const Value& v) { return mark_by_shape(v, json_member(entry, shape)); });
  });
}

Value annotate_module(const Value& module) {
  const auto close = [](const Value& resource) {
    return mark_unlisted(resource,
                         {"address", "mode", "type", "name", "index", "provider_name", "schema_version", "values",
                          "sensitive_values", "depends_on", "tainted", "deposed_key", "identity_schema_version"});
  };
  const Value marked = edit_member(module, "resources", [&](const Value& all) {
    return edit_elements(mark_entries(all, "values", "sensitive_values"), close);
  });
  return edit_member(marked, "child_modules", [](const Value& all) { return edit_elements(all, annotate_module); });
}

Value annotate_values(const Value& values) {
  return edit_member(edit_member(values, "root_module", annotate_module), "outputs",
                     [](const Value& all) { return mark_entries(all, "value", "sensitive"); });
}

// Nothing says which constants of the source are secrets.
Value mark_constants(const Value& configuration) {
  return configuration.transform([](std::span<const PathStep> path, const Value& value) {
    const std::string_view name = path.empty() ? std::string_view() : path.back().name.view();
    return name == "constant_value" || name == "default" ? value.with_marks(MarkSet::Sensitive) : value;
  });
}

Value mark_variables(Value variables, const runtime::Plan& plan) {
  auto mark = [](const Value& entry) {
    return edit_member(entry, "value", [](const Value& value) { return value.with_marks(MarkSet::Sensitive); });
  };
  for (const runtime::PlanVariable& variable : plan.variables)
    if (any(variable.value.deep_marks())) variables = edit_member(variables, variable.name, mark);
  return variables;
}

}  // namespace

Result<Value> plan_document(const runtime::Plan& plan, runtime::RegistrySchemas& schemas) {
  runtime::PlanSources sources;
  if (const std::unique_ptr<Compilation> compilation = sources_of(plan))
    sources = {configuration_json(*compilation, schemas.registry()),
               relevant_attributes(plan, *compilation, schemas.registry())};
  Result<Value> decoded = decode_json(runtime::plan_json(plan, schemas, sources));
  if (!decoded.ok()) return decoded;
  Value document = std::move(*decoded);
  for (const std::string_view name :
       {"resource_changes", "resource_drift", "relevant_attributes", "checks", "changed_tags"})
    if (document.find(name) == nullptr) document = with_member(document, name, Value::empty_tuple());
  for (const std::string_view name : {"output_changes", "variables"})
    if (document.find(name) == nullptr) document = with_member(document, name, Value::empty_object());

  document = edit_member(document, "resource_changes", annotate_resource_changes);
  document = edit_member(document, "resource_drift", annotate_resource_changes);
  document =
      edit_member(document, "output_changes", [](const Value& all) { return edit_elements(all, annotate_change); });
  document = edit_member(document, "planned_values", annotate_values);
  document = edit_member(document, "prior_state",
                         [](const Value& state) { return edit_member(state, "values", annotate_values); });
  document = edit_member(document, "configuration", mark_constants);
  document = edit_member(document, "action_invocations",
                         [](const Value& all) { return edit_elements(all, annotate_invocation); });
  document = edit_member(document, "variables", [&](const Value& all) { return mark_variables(all, plan); });
  return mark_unlisted(
      document, {"format_version", "terraform_version", "timestamp", "applyable", "complete", "errored", "checks",
                 "preflight", "relevant_attributes", "resource_changes", "resource_drift", "output_changes",
                 "planned_values", "prior_state", "configuration", "action_invocations", "variables", "changed_tags"});
}

}  // namespace pravo::driver
