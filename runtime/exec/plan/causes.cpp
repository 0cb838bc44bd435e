#include "runtime/exec/plan/causes.h"

#include <algorithm>
#include <map>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include <fmt/format.h>

#include "runtime/exec/plan/value_causes.h"
#include "runtime/show/change_text.h"

namespace pravo::runtime {

namespace {

std::string_view outcome_words(Action action) {
  if (is_replace(action)) return "is replaced";
  if (action == Action::Read) return "is read during apply";
  if (action == Action::Forget) return "is removed from the state";
  return action == Action::Create ? "is created" : action == Action::Delete ? "is destroyed" : "is updated";
}

// Narrows a value to its first difference, so that only the sources of that are considered.
void narrow_to_difference(ChangedValue& changed) {
  while (changed.before.is_compound() && changed.before.kind() == changed.after.kind()) {
    const Value before = changed.before;
    const Value after = changed.after;
    const bool is_keyed = after.kind() == ValueKind::Map || after.kind() == ValueKind::Object;
    if (after.kind() == ValueKind::Set || (!is_keyed && before.length() != after.length())) return;
    size_t i = 0;
    const auto earlier = [&] { return is_keyed ? before.find(after.key(i).view()) : &before.element(i); };
    while (i < after.length() && earlier() != nullptr && !differs_in(*earlier(), after.element(i), {})) ++i;
    if (i == after.length()) return;
    changed.part.keys.emplace_back(is_keyed ? std::string(after.key(i).view()) : std::to_string(i));
    changed.before = earlier() == nullptr ? Value() : *earlier();
    changed.after = after.element(i);
  }
}

class Causes {
 public:
  explicit Causes(const PlanParts& parts) : with_(parts), graph_(parts.context.order->graph) {}

  // The attributes that make an update or a replacement, the most telling first. One empty name for other changes.
  std::vector<std::string> attributes(const InstanceChange& change) {
    std::vector<std::string> out;
    const ValueRef config = config_of(change);
    const auto add = [&](std::string_view name) {
      if (std::ranges::find(out, name) == out.end()) out.emplace_back(name);
    };
    const bool is_forced = change.reason == ActionReason::ReplaceBecauseCannotUpdate;
    for (const Path& path : change.replace_paths)
      if (is_forced && !path.empty()) add(path[0].name.view());
    const bool compares = change.action == Action::Update && change.after.is_compound();
    for (size_t i = 0; compares && i < change.after.length(); ++i)
      if (const std::string name(change.after.key(i).view());
          differs_in(change.before, change.after, name) &&
          (argument(config, name) != kNoIndex || change.after.element(i).is_wholly_known()))
        add(name);
    // Providers list the paths in any order.
    std::ranges::sort(out);
    std::stable_partition(out.begin(), out.end(),
                          [&](const std::string& name) { return argument(config, name) != kNoIndex; });
    if (out.empty()) out.emplace_back();
    return out;
  }

  std::vector<TraceStep> trace(const InstanceChange& change, const std::string& attribute) {
    return whole_path(link(change, attribute));
  }

  std::vector<TraceStep> trace(const OutputChange& change) {
    ModuleInstance& root = with_.interpreter.root();
    const std::string name = fmt::format("`{}`", with_.plan.addresses().named(NameKind::Output, change.name));
    for (const OutputInfo& info : root.body().outputs) {
      if (with_.context.program.text(info.name) != change.name) continue;
      if (!differs_in(change.before, change.after, {}))
        return {{info.range, "only the sensitivity of " + name + " changes"}};
      ChangedValue changed{
          {&root, root.body().operand(info.inst, 0)}, {}, change.before, change.after, name, info.range};
      narrow_to_difference(changed);
      CauseLink found = of_value(changed);
      found.steps.push_back({info.range, "into " + name});
      return whole_path(found);
    }
    return {{{}, name + " is not in the configuration"}};
  }

  std::string line(const InstanceChange& change) {
    const CauseLink& own = link(change, attributes(change).front());
    const TraceStep& origin = origin_of(own).steps.front();
    const std::string place = origin.range.valid() && with_.context.locate ? with_.context.locate(origin.range) : "";
    std::string text = origin.message + (place.empty() ? "" : ", at " + place);
    if (own.upstream == nullptr || upstream_of(own)->is_deferral || own.upstream->action == Action::Create ||
        text.starts_with(fmt::format("`{}` is ", own.upstream->address.to_string())))
      return text;
    return fmt::format("`{}` {}: {}", own.upstream->address.to_string(), outcome_words(own.upstream->action), text);
  }

 private:
  // Nobody reads thousands of causes, and they must not make a plan slow.
  CauseLink of_value(const ChangedValue& changed) {
    constexpr size_t kThorough = 500;
    return find_value_cause(with_, changed, links_.size() < kThorough ? 5000 : 100);
  }

  ValueRef config_of(const InstanceChange& change) {
    const ValueRef instance = find_in_walk(with_.interpreter, graph_, change.address).instance;
    if (instance.module == nullptr) return {};
    return config_of_instance(*instance.module, instance.instruction().payload, instance.row);
  }

  uint32_t argument(ValueRef config, std::string_view name) const {
    if (config.module == nullptr || config.instruction().kind != OpKind::Object) return kNoIndex;
    const std::span<const NameId> fields = config.module->body().fields(config.inst);
    const auto found =
        std::ranges::find_if(fields, [&](NameId one) { return with_.context.program.text(one) == name; });
    return found == fields.end() ? kNoIndex : static_cast<uint32_t>(found - fields.begin());
  }

  const CauseLink& link(const InstanceChange& change, const std::string& attribute) {
    const auto [found, is_new] = links_.try_emplace({&change, attribute});
    if (is_new) found->second = find_link(change, attribute);
    return found->second;
  }

  // Null at an origin.
  const CauseLink* upstream_of(const CauseLink& later) {
    if (later.upstream == nullptr) return nullptr;
    const std::vector<std::string> names = attributes(*later.upstream);
    const bool is_own = std::ranges::find(names, later.upstream_attribute) != names.end();
    return &link(*later.upstream, is_own ? later.upstream_attribute : names.front());
  }

  // The nearest deferral says more than the change that it waits for.
  const CauseLink& origin_of(const CauseLink& start) {
    std::vector<const CauseLink*> path;
    const CauseLink* at = &start;
    while (at->upstream != nullptr && !at->is_deferral && origins_.try_emplace(at, at).second) {
      path.push_back(at);
      at = upstream_of(*at);
    }
    if (const auto known = origins_.find(at); known != origins_.end()) at = known->second;
    for (const CauseLink* one : path) origins_[one] = at;
    return *at;
  }

  std::vector<TraceStep> whole_path(const CauseLink& last) {
    std::vector<TraceStep> out;
    std::unordered_set<const CauseLink*> seen;
    for (const CauseLink* at = &last; at != nullptr && seen.insert(at).second; at = upstream_of(*at))
      out.insert(out.end(), at->steps.rbegin(), at->steps.rend());
    std::ranges::reverse(out);
    return out;
  }

  CauseLink find_link(const InstanceChange& change, const std::string& attribute) {
    const NodeIndex node = graph_.find(change.address.resource.static_text());
    const SourceRange range = node == kNoNode ? SourceRange() : graph_.info(node).range;
    const std::string name = fmt::format("`{}`", change.address.to_string());
    const ValueRef config = config_of(change);
    if (config.module != nullptr && !attribute.empty()) return of_attribute(change, config, attribute, range);
    CauseLink out;
    if (change.action == Action::Create || change.action == Action::Delete) out = of_existence(change, range);
    if (change.reason == ActionReason::ReplaceByTriggers) out = of_triggers(change, config, graph_.info(node));
    if (change.reason == ActionReason::ReadBecauseDependencyPending) out = of_deferral(change, *config.module, node);
    if (change.reason == ActionReason::ReadBecauseConfigUnknown)
      out = of_value({config, {}, Value(), Value::unknown(), name, range});
    std::string why = out.steps.empty() || change.action == Action::Delete ? reason_sentence(change) : "";
    if (only_marks_change(change)) why = "only sensitivity changes";
    if (why.empty() && out.steps.empty() && change.action == Action::Create) why = "it is not in the state";
    if (why.empty() && out.steps.empty() && change.action == Action::Delete) why = "as requested with -destroy";
    if (why.empty() && out.steps.empty()) why = "the provider plans that, although no argument differs";
    out.steps.push_back({range, fmt::format("{}{} {}{}", out.steps.empty() ? "" : "so ", name,
                                            outcome_words(change.action), why.empty() ? "" : " (" + why + ")")});
    return out;
  }

  CauseLink of_attribute(const InstanceChange& change, ValueRef config, const std::string& attribute,
                         SourceRange block) {
    const std::string name = fmt::format("`{}` of `{}`", attribute, change.address.to_string());
    const uint32_t index = argument(config, attribute);
    const SourceRange range = index == kNoIndex ? block : config.module->body().use_range(config.inst, index);
    const std::string_view effect = is_replace(change.action) ? ", which forces replacement" : "";
    const InstanceChange* drift = find_change(with_.plan.drift, change.address);
    if (drift != nullptr && differs_in(drift->before, drift->after, attribute) &&
        !differs_in(drift->before, change.after, attribute))
      return {{{range, fmt::format("{} was changed outside of this configuration", name)},
               {range, fmt::format("the plan restores it{}", effect)}}};
    const Value* before = change.before.find(attribute);
    const Value* after = change.after.is_compound() ? change.after.find(attribute) : nullptr;
    if (before == nullptr || after == nullptr || (index == kNoIndex && config.instruction().kind == OpKind::Object))
      return {
          {{range,
            fmt::format("{} is not set, and the provider plans another value than the object has, perhaps from its own "
                        "configuration",
                        name)}}};
    ChangedValue changed{config, {{attribute}}, *before, *after, name, range};
    narrow_to_difference(changed);
    CauseLink out = of_value(changed);
    out.steps.push_back({range, fmt::format("into attribute {}{}", name, effect)});
    return out;
  }

  // Without steps if no `count` or `for_each` is involved.
  CauseLink of_existence(const InstanceChange& change, SourceRange block) {
    const bool is_create = change.action == Action::Create;
    if (const InstanceChange* drift = find_change(with_.plan.drift, change.address); is_create && drift != nullptr)
      return {{{block, fmt::format("`{}` was deleted outside of this configuration", change.address.to_string())}}};
    const AddressInWalk found = find_in_walk(with_.interpreter, graph_, change.address);
    const bool has_siblings = with_.plan.prior.find(change.address.resource) != nullptr;
    if (found.expansions.empty() || !change.deposed.empty() ||
        change.reason == ActionReason::DeleteBecauseNoResourceConfig || with_.plan.mode == PlanMode::Destroy ||
        (is_create && !has_siblings))
      return {};
    const ValueRef expand = found.expansions.back();
    const bool is_count = expand.instruction().kind == OpKind::ExpandCount;
    const std::string name = is_count ? "`count`" : "`for_each`";
    const SourceRange range = expand.module->body().use_range(expand.inst, 0);
    const Value key = is_create && !is_count ? change.address.key.to_value() : Value();
    CauseLink out = of_value({expand, {}, Value(), key, name, range});
    out.steps.push_back({range, "into " + name});
    return out;
  }

  CauseLink of_triggers(const InstanceChange& change, ValueRef config, const ResourceInfo& info) {
    for (const InstId use : info.replace_triggered_by) {
      const SourceRange range = config.module->body().range(use);
      CauseLink out = of_value({{config.module, use, config.row}, {}, Value(), Value(), "the trigger", range});
      if (out.upstream == nullptr || out.upstream->action == Action::Create) continue;
      out.steps.push_back({range, fmt::format("into `replace_triggered_by` of `{}`", change.address.to_string())});
      return out;
    }
    return {};
  }

  CauseLink of_deferral(const InstanceChange& change, const ModuleInstance& module, NodeIndex node) {
    const InstanceChange* pending = pending_dependency(node);
    if (pending == nullptr) return {};
    const ResourceInfo& info = graph_.info(node);
    const std::string data = change.address.to_string();
    const std::string until =
        fmt::format("until `{}` {}", pending->address.to_string(), outcome_words(pending->action));
    TraceStep step{info.range, info.after.empty() ? fmt::format("a reference defers `{}` {}", data, until)
                                                  : fmt::format("`depends_on` defers `{}` {}", data, until)};
    for (const ModuleInstance* at = &module; info.after.empty() && at->parent != nullptr; at = at->parent)
      if (const ModuleCallInfo& call = at->parent->body().calls[at->call]; !call.after.empty())
        step = {call.range, fmt::format("`depends_on` of `{}` defers `{}` {}", at->path->text(), data, until)};
    return {{std::move(step)}, pending, {}, true};
  }

  // The nearest.
  const InstanceChange* pending_dependency(NodeIndex data) {
    if (changed_nodes_.empty())
      for (const InstanceChange& change : with_.plan.changes)
        if (change.action != Action::NoOp && change.action != Action::Read)
          changed_nodes_.try_emplace(graph_.find(change.address.resource.static_text()), &change);
    std::vector<NodeIndex> queue;
    if (const DependencyGraph::Awaited* awaited = graph_.awaited(data)) {
      queue = awaited->resources;
      queue.insert(queue.end(), awaited->sources.begin(), awaited->sources.end());
    }
    queue.insert(queue.end(), graph_[data].needs.begin(), graph_[data].needs.end());
    std::unordered_set<NodeIndex> seen;
    for (size_t i = 0; i < queue.size(); ++i) {
      const NodeIndex n = queue[i];
      if (!seen.insert(n).second) continue;
      if (const auto found = changed_nodes_.find(n); found != changed_nodes_.end()) return found->second;
      queue.insert(queue.end(), graph_[n].needs.begin(), graph_[n].needs.end());
    }
    // What a module that it waits for no longer configures.
    const auto orphan = changed_nodes_.find(kNoNode);
    return orphan == changed_nodes_.end() ? nullptr : orphan->second;
  }

  const PlanParts& with_;
  const DependencyGraph& graph_;
  std::map<std::pair<const InstanceChange*, std::string>, CauseLink> links_;
  std::unordered_map<const CauseLink*, const CauseLink*> origins_;
  std::unordered_map<NodeIndex, const InstanceChange*> changed_nodes_;
};

}  // namespace

void explain_changes(const PlanParts& parts, const PlanOptions& options) {
  Causes causes(parts);
  Plan& plan = parts.plan;
  for (InstanceChange& change : plan.changes) {
    // For the other reasons, the reason is the cause.
    if (change.reason == ActionReason::ReplaceBecauseCannotUpdate || change.reason == ActionReason::ReplaceByTriggers)
      change.cause = causes.line(change);
    if (!options.explained || !options.explained->contains(change.address)) continue;
    Explanation& explanation = plan.explanations.emplace_back();
    explanation.address = change.address.to_string();
    explanation.deposed = change.deposed;
    explanation.action = change.action;
    explanation.unread = change.unread;
    if (change.action != Action::NoOp)
      for (const std::string& attribute : causes.attributes(change))
        explanation.traces.push_back(causes.trace(change, attribute));
    else if (change.is_news())
      explanation.traces = {
          {{{}, change.is_import() ? "it is imported" : "it moves from `" + change.previous_address + "`"}}};
  }
  for (const StateResource* resource :
       options.explained ? plan.prior.address_order() : std::vector<const StateResource*>())
    for (const StateInstance& instance : resource->instances)
      if (const InstanceAddress address{resource->address, instance.key};
          resource->address.mode == ResourceMode::Data && !options.explained->whole_module &&
          options.explained->contains(address) && find_change(plan.changes, address) == nullptr)
        plan.explanations.push_back({address.to_string()});
  for (const OutputChange& change : plan.outputs) {
    if (plan.addresses().named(NameKind::Output, change.name) != options.explained_output) continue;
    plan.explanations.push_back({options.explained_output, {}, change.action});
    if (change.action != Action::NoOp) plan.explanations.back().traces = {causes.trace(change)};
  }
}

}  // namespace pravo::runtime
