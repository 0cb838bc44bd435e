#include "runtime/exec/plan/secrets/shared_secrets.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <llvm/ADT/STLExtras.h>

#include "ir/diagnostics/runtime.h"
#include "ir/program/walk.h"
#include "passes/analysis/config_walk.h"
#include "passes/analysis/write_only.h"
#include "runtime/exec/core/instance_table.h"
#include "runtime/exec/core/value_tracer.h"
#include "runtime/exec/plan/secrets/write_only_arguments.h"

namespace pravo::runtime {

namespace {

constexpr size_t kMostRecipientNotes = 20;

// An ephemeral resource whose value goes into an argument that is write-only, or has such attributes.
struct WriteOnlyInput {
  NodeIndex source;
  EphemeralOrigin origin;
  const SchemaBlock* resource;
  std::string argument;  // "block.name"
  std::string version;   // its name; empty if there is none

  bool is_sent_by(const InstanceChange& change) const {
    if (change.action != Action::Update) return sends(change, {});
    return std::ranges::any_of(write_only_arguments(*resource, change.after), [&](const WriteOnlyArgument& one) {
      std::string names;
      for (const PathStep& step : one.path)
        if (step.kind == PathStep::Kind::Attribute) names += fmt::format("{}.", step.name.view());
      return names.starts_with(argument + '.') && sends(change, one);
    });
  }
};

std::vector<WriteOnlyInput> write_only_inputs(NodeIndex resource, Order& order, provider::Registry& providers) {
  const Program& program = order.modules.program();
  const uint32_t module = order.graph[resource].module;
  const ModuleBody& body = order.modules.body(module);
  const ResourceInfo& info = order.graph.info(resource);
  const Schema* schema = resource_schema(providers, program, info);
  std::vector<WriteOnlyInput> out;
  if (schema == nullptr || !schema->block.any_write_only) return out;
  const auto visit = [&](InstId object, uint32_t field, const SchemaBlock* block, const std::string& path) {
    const SchemaAttribute* attribute =
        block == nullptr ? nullptr : block->attribute(program.text(body.fields(object)[field]));
    if (attribute == nullptr ||
        !(attribute->write_only || (attribute->nested != nullptr && attribute->nested->block.any_write_only)))
      return;
    const SchemaAttribute* version = passes::version_argument(*block, attribute->name);
    for (const NodeIndex source : order.uses.of_value(module, body.operand(object, field))) {
      const ResourceInfo& opened = order.graph.info(source);
      out.push_back({source, ephemeral_origin(providers.schema(opened.provider_address), program.text(opened.type)),
                     &schema->block, path + attribute->name, version == nullptr ? "" : path + version->name});
    }
  };
  passes::for_each_argument(
      program, body, body.operand(info.inst, 0), &schema->block, [](InstId /*value*/) { return true; }, visit);
  return out;
}

// A provider may record the new version although its update has failed, and then no later plan shows a change.
bool was_applied(const InstanceChange& change, const State& state, const Diagnostics& diags) {
  const std::string address = change.address.to_string();
  const auto is_its_error = [&](const Diagnostic& d) { return d.severity == Severity::Error && d.address == address; };
  const StateInstance* instance = state.find(change.address);
  if (instance == nullptr || !instance->current || std::ranges::any_of(diags.all(), is_its_error)) return false;
  const std::optional<Value>& value = instance->current->value;
  return value && !value->without_deep_marks().equals_raw(change.before.without_deep_marks());
}

std::vector<std::string> keys_along(const InstanceAddress& address) {
  std::vector<std::string> keys;
  for (const ModulePath::Step& step : address.resource.module->steps())
    if (!step.key.is_none()) keys.push_back(step.key.to_string());
  if (!address.key.is_none()) keys.push_back(address.key.to_string());
  return keys;
}

// The instances that get their value from one ephemeral resource.
class Recipients {
 public:
  Recipients(const Order& order, NodeIndex source, EphemeralOrigin origin)
      : order_(order), source_(source), origin_(origin) {
    const auto is_repeated = [&](uint32_t module, InstId expand) {
      return key_kind(order.modules.body(module), expand) != InstanceKey::Kind::None;
    };
    levels_ = is_repeated(order.graph[source].module, order.graph.info(source).expand) ? 1 : 0;
    for (uint32_t m = order.graph[source].module; order.modules[m].parent != UINT32_MAX; m = order.modules[m].parent) {
      const uint32_t caller = order.modules[m].parent;
      if (is_repeated(caller, order.modules.body(caller).calls[order.modules[m].call].expand)) ++levels_;
    }
  }

  // A repeated source is taken to give each instance the secret with its own keys, as `ephemeral.x[each.key]` does.
  void add(const InstanceAddress& address, const std::string& version, bool rewritten) {
    std::vector<std::string> keys = keys_along(address);
    const bool has_keys = keys.size() >= levels_;
    keys.resize(levels_);
    Group& group = has_keys ? groups_[keys] : unkeyed_;
    std::vector<Recipient>& list = rewritten ? group.rewritten : group.kept;
    if (list.empty() || list.back().address != address) list.push_back({address, version});
  }

  void report(const Plan& plan, bool may_refuse, Diagnostics& diags) {
    // It does not matter which instance a recipient without keys reads, if it differs from a recipient of each.
    const auto all_have = [&](auto list) {
      return !groups_.empty() &&
             std::ranges::none_of(groups_, [&](const auto& one) { return (one.second.*list).empty(); });
    };
    if (all_have(&Group::kept)) llvm::append_range(groups_.begin()->second.rewritten, unkeyed_.rewritten);
    if (all_have(&Group::rewritten)) llvm::append_range(groups_.begin()->second.kept, unkeyed_.kept);
    for (const auto& [keys, group] : groups_) {
      if (group.rewritten.empty() || group.kept.empty()) continue;
      const auto [pair, is_pair] = partners_in(group);
      const auto& [rewritten, kept] = pair;
      const std::string keeper = kept->address.to_string();
      Diagnostics found;
      auto report = found.emit(order_.graph.info(source_).range, diag::SecretDiverges, order_.graph.address(source_),
                               origin_ == EphemeralOrigin::Generated ? "generates" : "may generate",
                               rewritten->address.to_string(), keeper,
                               kept->version.empty() ? fmt::format("replace `{}`, or raise its version,", keeper)
                                                     : fmt::format("raise `{}` of `{}`", kept->version, keeper));
      report.address(rewritten->address.to_string());
      if (origin_ == EphemeralOrigin::Unknown)
        report.note({}, "this is harmless if it returns the same value in every run");
      if (plan.is_limited())
        report.note({}, "each run generates another value, so `-target` and `-exclude` must leave out no recipient");
      for (size_t i = 0; i < std::min(group.kept.size(), kMostRecipientNotes); ++i)
        if (&group.kept[i] != kept)
          report.note({}, fmt::format("`{}` keeps the old value too", group.kept[i].address.to_string()));
      if (group.kept.size() > kMostRecipientNotes)
        report.note({}, fmt::format("and {} more", group.kept.size() - kMostRecipientNotes));
      found.set_severity(severity_of_unsent(plan, may_refuse && is_pair && origin_ == EphemeralOrigin::Generated));
      diags.append(std::move(found));
    }
  }

 private:
  struct Recipient {
    InstanceAddress address;
    std::string version;
  };
  struct Group {
    std::vector<Recipient> rewritten;
    std::vector<Recipient> kept;
  };

  // A rewritten recipient and a kept one, and whether they belong together. Instances with other keys do not: a new
  // user and its entry in a store may both get a new password, while the other users keep theirs.
  static std::pair<std::pair<const Recipient*, const Recipient*>, bool> partners_in(const Group& group) {
    std::multimap<std::vector<std::string>, const Recipient*> kept;
    for (const Recipient& one : group.kept) kept.emplace(keys_along(one.address), &one);
    for (const Recipient& one : group.rewritten) {
      std::vector<std::string> keys = keys_along(one.address);
      // Its partner has the same keys, more of them or fewer.
      const auto after = kept.lower_bound(keys);
      if (after != kept.end() && std::ranges::mismatch(keys, after->first).in1 == keys.end())
        return {{&one, after->second}, true};
      while (!keys.empty()) {
        keys.pop_back();
        if (const auto found = kept.find(keys); found != kept.end()) return {{&one, found->second}, true};
      }
    }
    return {{&group.rewritten.front(), &group.kept.front()}, false};
  }

  const Order& order_;
  NodeIndex source_;
  EphemeralOrigin origin_;
  size_t levels_ = 0;  // of repetition
  std::map<std::vector<std::string>, Group> groups_;
  Group unkeyed_;
};

void report_diverging_secrets(const Plan& plan, Order& order, provider::Registry& providers, Diagnostics& diags,
                              const State* applied, bool may_refuse) {
  if (plan.mode != PlanMode::Normal || !order.uses.any()) return;
  std::map<NodeIndex, Recipients> by_source;
  std::map<NodeIndex, std::vector<WriteOnlyInput>> inputs;
  const auto add = [&](const InstanceAddress& address, const InstanceChange* change) {
    const NodeIndex n =
        address.resource.mode == ResourceMode::Managed ? order.graph.find(address.resource.static_text()) : kNoNode;
    if (n == kNoNode) return;
    if (!inputs.contains(n)) inputs[n] = write_only_inputs(n, order, providers);
    for (const WriteOnlyInput& input : inputs[n]) {
      const auto traced = plan.ephemeral_inputs.find(address);
      if (input.origin == EphemeralOrigin::Stored ||
          (traced != plan.ephemeral_inputs.end() && !traced->second.contains(input.source)))
        continue;
      const bool rewritten = change != nullptr && input.is_sent_by(*change) &&
                             (applied == nullptr || was_applied(*change, *applied, diags));
      by_source.try_emplace(input.source, order, input.source, input.origin)
          .first->second.add(address, input.version, rewritten);
    }
  };
  std::set<InstanceAddress> planned;
  for (const InstanceChange& change : plan.changes) {
    if (!change.deposed.empty()) continue;
    planned.insert(change.address);
    if (change.action != Action::Delete && change.action != Action::Forget) add(change.address, &change);
  }
  // What `-target` leaves out keeps its value too.
  for (const StateResource* resource : plan.prior.address_order())
    for (const StateInstance& instance : resource->instances)
      if (const InstanceAddress address{resource->address, instance.key};
          instance.current && !planned.contains(address))
        add(address, nullptr);
  for (auto& [source, recipients] : by_source) recipients.report(plan, may_refuse, diags);
}

}  // namespace

std::set<NodeIndex> generators_of(NodeIndex resource, Order& order, provider::Registry& providers,
                                  const InstanceChange* change) {
  std::set<NodeIndex> out;
  for (const WriteOnlyInput& input : write_only_inputs(resource, order, providers))
    if (input.origin == EphemeralOrigin::Generated && (change == nullptr || input.is_sent_by(*change)))
      out.insert(input.source);
  return out;
}

void trace_ephemeral_inputs(const PlanParts& parts, Plan& plan) {
  if (!parts.order.uses.any()) return;
  for (const InstanceChange& change : plan.changes) {
    const ValueRef at = find_in_walk(parts.interpreter, parts.graph, change.address).instance;
    const ResourceInfo* info = at.module == nullptr ? nullptr : resource_of(at.module->body(), at.inst);
    const Schema* schema = info == nullptr ? nullptr : parts.walk.schema(*info);
    if (schema == nullptr || !schema->block.any_write_only) continue;
    std::set<uint32_t>& sources = plan.ephemeral_inputs[change.address];
    ValueTracer(parts.interpreter)
        .trace(config_of_instance(*at.module, at.instruction().payload, at.row), {},
               [&](const ValueTracer::Step& step) {
                 if (const Inst& inst = step.value.instruction(); inst.kind == OpKind::Ephemeral)
                   sources.insert(parts.graph.resource(step.value.module->static_module, inst.payload));
               });
  }
}

void refuse_diverging_secrets(const Plan& plan, Order& order, provider::Registry& providers, Diagnostics& diags) {
  report_diverging_secrets(plan, order, providers, diags, nullptr, true);
}

void warn_of_diverging_secrets(const Plan& plan, Order& order, provider::Registry& providers, Diagnostics& diags,
                               const State* applied) {
  report_diverging_secrets(plan, order, providers, diags, applied, false);
}

}  // namespace pravo::runtime
