#include "tools/driver/run/plan_document.h"

#include <algorithm>
#include <initializer_list>
#include <map>
#include <memory>
#include <string>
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
Value mark_by_change(const Value& side, const Value& change) {
  return mark_by_shape(mark_by_shape(side, json_member(change, "before_sensitive")),
                       json_member(change, "after_sensitive"));
}

Value annotate_change(const Value& change) {
  auto mark = [&](const Value& side) { return mark_by_change(side, change); };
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

// The prior state and the planned values repeat the sides of the changes, and get the same marks.
class ValuesAnnotator {
 public:
  explicit ValuesAnnotator(const Value& document) : outputs_(json_member(document, "output_changes")) {
    for (const Value& entry : document.find("resource_changes")->elements())
      if (entry.find("deposed") == nullptr) resources_.emplace(address_of(entry), json_member(entry, "change"));
  }

  Value operator()(const Value& values) const {
    const Value marked = edit_member(values, "root_module", [&](const Value& root) { return of_module(root); });
    return edit_member(marked, "outputs", [&](const Value& all) { return of_outputs(all); });
  }

 private:
  static std::string address_of(const Value& entry) { return std::string(entry.find("address")->as_string()); }

  Value of_resource(const Value& resource) const {
    const auto change = resources_.find(address_of(resource));
    const Value marked = edit_member(resource, "values", [&](const Value& values) {
      return mark_by_change(mark_by_shape(values, json_member(resource, "sensitive_values")),
                            change == resources_.end() ? Value() : change->second);
    });
    return mark_unlisted(marked,
                         {"address", "mode", "type", "name", "index", "provider_name", "schema_version", "values",
                          "sensitive_values", "depends_on", "tainted", "deposed_key", "identity_schema_version"});
  }

  Value of_module(const Value& module) const {
    const Value marked = edit_member(module, "resources", [&](const Value& all) {
      return edit_elements(all, [&](const Value& resource) { return of_resource(resource); });
    });
    return edit_member(marked, "child_modules", [&](const Value& all) {
      return edit_elements(all, [&](const Value& child) { return of_module(child); });
    });
  }

  // The type of an output has the keys of its value.
  Value of_outputs(const Value& all) const {
    std::vector<Value> marked;
    for (size_t i = 0; i < all.length(); ++i) {
      const Value change = json_member(outputs_, all.key(i).view());
      const bool is_sensitive = has_true(json_member(all.element(i), "sensitive")) ||
                                has_true(json_member(change, "before_sensitive")) ||
                                has_true(json_member(change, "after_sensitive"));
      marked.push_back(is_sensitive ? mark_unlisted(all.element(i), {"sensitive"}) : all.element(i));
    }
    return with_elements(all, std::move(marked));
  }

  Value outputs_;
  std::map<std::string, Value> resources_;
};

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

Result<Value> plan_document(const runtime::Plan& plan, const runtime::PlanSources& sources,
                            runtime::RegistrySchemas& schemas, const std::vector<runtime::InstanceChange>& assumed) {
  Result<Value> decoded = decode_json(runtime::plan_json(plan, schemas, sources, assumed));
  if (!decoded.ok()) return decoded;
  Value document = std::move(*decoded);
  for (const std::string_view name : {"resource_changes", "resource_drift", "relevant_attributes", "checks",
                                      "changed_tags", "deferred_changes", "deferred_replacements"})
    if (document.find(name) == nullptr) document = with_member(document, name, Value::empty_tuple());
  for (const std::string_view name : {"output_changes", "variables"})
    if (document.find(name) == nullptr) document = with_member(document, name, Value::empty_object());

  const ValuesAnnotator annotate_values(document);
  document = edit_member(document, "resource_changes", annotate_resource_changes);
  document = edit_member(document, "resource_drift", annotate_resource_changes);
  document =
      edit_member(document, "output_changes", [](const Value& all) { return edit_elements(all, annotate_change); });
  document = edit_member(document, "planned_values", annotate_values);
  document = edit_member(document, "prior_state",
                         [&](const Value& state) { return edit_member(state, "values", annotate_values); });
  document = edit_member(document, "configuration", mark_constants);
  document = edit_member(document, "action_invocations",
                         [](const Value& all) { return edit_elements(all, annotate_invocation); });
  document = edit_member(document, "variables", [&](const Value& all) { return mark_variables(all, plan); });
  return mark_unlisted(document, {"format_version",
                                  "terraform_version",
                                  "timestamp",
                                  "applyable",
                                  "complete",
                                  "errored",
                                  "checks",
                                  "preflight",
                                  "safeguards",
                                  "relevant_attributes",
                                  "resource_changes",
                                  "resource_drift",
                                  "output_changes",
                                  "planned_values",
                                  "prior_state",
                                  "configuration",
                                  "action_invocations",
                                  "variables",
                                  "changed_tags",
                                  "deferred_changes",
                                  "deferred_replacements"});
}

runtime::PlanSources document_sources(const runtime::Plan& plan, const Environment& environment,
                                      provider::Registry& providers) {
  const std::unique_ptr<Compilation> compilation = sources_of(plan, environment);
  if (!compilation) return {};
  return {configuration_json(*compilation, providers), relevant_attributes(plan, *compilation, providers)};
}

}  // namespace pravo::driver
