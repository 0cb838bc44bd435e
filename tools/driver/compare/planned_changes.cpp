#include "tools/driver/compare/planned_changes.h"

#include <algorithm>
#include <span>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "ir/program/address.h"
#include "ir/value/json_codec.h"

namespace pravo::compare {

namespace {

// Null if it is absent.
Value member(const Value& object, std::string_view name) {
  const Value* found = object.kind() == ValueKind::Object ? object.find(name) : nullptr;
  return found != nullptr ? *found : Value();
}

std::span<const Value> items(const Value& list) {
  return list.kind() == ValueKind::Tuple ? list.elements() : std::span<const Value>();
}

Value item(const Value& list, size_t index) { return index < items(list).size() ? list.element(index) : Value(); }

std::string text_of(const Value& value) {
  if (value.kind() == ValueKind::Number) return format_value(value);
  return value.kind() == ValueKind::String ? std::string(value.as_string()) : "";
}

bool is_true(const Value& value) { return value.kind() == ValueKind::Bool && value.as_bool(); }

// The format has three parallel trees. An unknown attribute is absent from the first.
Value with_shapes(const Value& plain, const Value& unknown, const Value& sensitive) {
  if (is_true(sensitive)) return with_shapes(plain, unknown, {}).with_marks(MarkSet::Sensitive);
  if (is_true(unknown)) return Value::unknown();
  if (!plain.is_compound() || (!unknown.is_compound() && !sensitive.is_compound())) return plain;
  if (plain.kind() == ValueKind::Tuple) {
    std::vector<Value> elements(plain.length());
    for (size_t i = 0; i < elements.size(); ++i)
      elements[i] = with_shapes(plain.element(i), item(unknown, i), item(sensitive, i));
    return Value::tuple(std::move(elements));
  }
  std::vector<std::pair<Str, Value>> entries;
  const auto add = [&](const Str& key) {
    const std::string_view name = key.view();
    entries.emplace_back(key, with_shapes(member(plain, name), member(unknown, name), member(sensitive, name)));
  };
  for (size_t i = 0; i < plain.length(); ++i) add(plain.key(i));
  if (unknown.kind() == ValueKind::Object)
    for (size_t i = 0; i < unknown.length(); ++i)
      if (is_true(unknown.element(i))) add(unknown.key(i));
  return Value::object(std::move(entries));
}

PlannedChange read_change(const Value& json) {
  PlannedChange change;
  change.actions.clear();
  const Value actions = member(json, "actions");
  for (const Value& action : items(actions)) change.actions += (change.actions.empty() ? "" : ", ") + text_of(action);
  change.imports = !member(json, "importing").is_null();
  change.before = with_shapes(member(json, "before"), {}, member(json, "before_sensitive"));
  change.after = with_shapes(member(json, "after"), member(json, "after_unknown"), member(json, "after_sensitive"));
  return change;
}

ChangesByAddress read_objects(const Value& list) {
  ChangesByAddress out;
  for (const Value& json : items(list)) {
    PlannedChange change = read_change(member(json, "change"));
    change.reason = text_of(member(json, "action_reason"));
    change.type = text_of(member(json, "type"));
    const Value hidden = member(json, "hidden_differences");
    for (const Value& one : items(hidden)) change.hidden_arguments.push_back(text_of(member(one, "argument")));
    change.previous_address = object_name(text_of(member(json, "previous_address")), {});
    out.emplace(object_name(text_of(member(json, "address")), text_of(member(json, "deposed"))), std::move(change));
  }
  return out;
}

ChangesByAddress read_invocations(const Value& list) {
  ChangesByAddress out;
  for (const Value& json : items(list)) {
    std::string name = text_of(member(json, "address"));
    if (const Value trigger = member(json, "lifecycle_action_trigger"); !trigger.is_null())
      name += fmt::format(" ({} {} {}.{})", text_of(member(trigger, "triggering_resource_address")),
                          text_of(member(trigger, "action_trigger_event")),
                          text_of(member(trigger, "action_trigger_block_index")),
                          text_of(member(trigger, "actions_list_index")));
    PlannedChange& change = out[name];
    change.actions = "invoke";
    change.after =
        with_shapes(member(json, "config_values"), member(json, "config_unknown"), member(json, "config_sensitive"));
  }
  return out;
}

void read_prior_state(const Value& module, PlannedChanges& out) {
  const Value resources = member(module, "resources");
  for (const Value& resource : items(resources)) {
    const Value values = member(resource, "values");
    const std::string name =
        object_name(text_of(member(resource, "address")), text_of(member(resource, "deposed_key")));
    out.reads.emplace(name, values);
    out.has_stored_objects |=
        text_of(member(resource, "mode")) == "managed" && !(out.objects.contains(name) && out.objects.at(name).imports);
    if (text_of(member(resource, "type")) == "terraform_remote_state")
      out.remote_outputs.push_back(member(values, "outputs").with_marks(MarkSet::Sensitive));
  }
  const Value children = member(module, "child_modules");
  for (const Value& child : items(children)) read_prior_state(child, out);
}

}  // namespace

bool have_same_reads(const PlannedChanges& a, const PlannedChanges& b) {
  return std::ranges::equal(a.reads, b.reads, [](const auto& x, const auto& y) {
    return x.first == y.first && x.second.equals_raw(y.second);
  });
}

std::map<std::string, size_t> count_actions(const PlannedChanges& plan) {
  std::map<std::string, size_t> out;
  for (const ChangesByAddress* changes : {&plan.objects, &plan.invocations})
    for (const auto& [address, change] : *changes) {
      if (change.actions != kNoOp) ++out[change.actions.find(',') == std::string::npos ? change.actions : "replace"];
      if (change.imports) ++out["import"];
      if (!change.previous_address.empty()) ++out["move"];
    }
  if (plan.objects.empty() && !plan.drift.empty()) out["refresh"] = plan.drift.size();
  return out;
}

std::string object_name(std::string_view address, std::string_view deposed_key) {
  // The programs escape different characters in keys.
  const std::optional<InstanceAddress> parsed = InstanceAddress::parse(address);
  const std::string name = parsed ? parsed->to_string() : std::string(address);
  return deposed_key.empty() ? name : fmt::format("{} (deposed {})", name, deposed_key);
}

std::vector<std::string> read_missing_confirmations(std::string_view json) {
  std::vector<std::string> out;
  const Result<Value> plan = decode_json(json);
  const Value findings = plan.ok() ? member(*plan, "safeguards") : Value();
  for (const Value& finding : items(findings)) {
    const Value addresses =
        text_of(member(finding, "severity")) == "error" ? member(finding, "allow_destroy") : Value();
    for (const Value& address : items(addresses)) out.push_back(text_of(address));
  }
  return out;
}

std::optional<PlannedChanges> read_planned_changes(std::string_view json) {
  const Result<Value> plan = decode_json(json);
  if (!plan.ok() || member(*plan, "planned_values").is_null() || is_true(member(*plan, "errored"))) return std::nullopt;
  // Format 0.1 does not say which values are sensitive.
  const std::string format = text_of(member(*plan, "format_version"));
  if (!format.starts_with("1.") && format != "0.2") return std::nullopt;
  PlannedChanges out;
  out.objects = read_objects(member(*plan, "resource_changes"));
  out.drift = read_objects(member(*plan, "resource_drift"));
  out.invocations = read_invocations(member(*plan, "action_invocations"));
  out.has_stored_objects = !out.drift.empty();  // the prior state lacks those that have vanished
  read_prior_state(member(member(member(*plan, "prior_state"), "values"), "root_module"), out);
  out.timestamp = text_of(member(*plan, "timestamp"));
  if (const Value outputs = member(*plan, "output_changes"); outputs.kind() == ValueKind::Object)
    for (size_t i = 0; i < outputs.length(); ++i)
      out.outputs.emplace(fmt::format("output.{}", outputs.key(i).view()), read_change(outputs.element(i)));
  return out;
}

}  // namespace pravo::compare
