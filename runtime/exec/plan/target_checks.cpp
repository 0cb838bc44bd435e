#include "runtime/exec/plan/target_checks.h"

#include <algorithm>

#include <llvm/ADT/SmallVector.h>
#include <llvm/ADT/StringRef.h>

#include "ir/diagnostics/runtime.h"
#include "ir/program/cue_addresses.h"
#include "ir/program/walk.h"

namespace pravo::runtime {

namespace {

// To find the closest address means to compare all, so only the first reports list any.
constexpr size_t kMaxListings = 10;

// What the state and the configuration have in the scope of some addresses.
struct Candidates {
  std::vector<InstanceAddress> instances;
  bool complete = true;
  bool by_path = false;     // the address is the path of instances of a specification's resource with a pattern
  std::vector<bool> keyed;  // by module step: one of the instances has a key there

  void add(const InstanceAddress& instance) {
    instances.push_back(instance);
    const std::vector<ModulePath::Step>& steps = instance.resource.module->steps();
    keyed.resize(std::max(keyed.size(), steps.size()));
    for (size_t i = 0; i < steps.size(); ++i)
      if (!steps[i].key.is_none()) keyed[i] = true;
  }
};

// The addresses of the instances, cut to the depth of `option`, for a note.
std::string available(const TargetAddress& option, std::span<const InstanceAddress> instances) {
  std::vector<std::string> there;
  for (const InstanceAddress& instance : instances) {
    const std::vector<ModulePath::Step>& steps = instance.resource.module->steps();
    const auto depth = static_cast<std::ptrdiff_t>(option.module->steps().size());
    there.push_back(option.whole_module ? ModulePath({steps.begin(), steps.begin() + depth}).text()
                                        : instance.to_string());
  }
  return "available addresses: " + choices(option.to_string(), std::move(there));
}

// The address with `[*]` for each key that it omits of a module which is repeated, or whose instances have keys
// (`seen_keys`, by step). Nothing if it omits none.
std::optional<TargetAddress> with_missing_wildcards(const PlanParts& with, const TargetAddress& option,
                                                    const std::vector<bool>& seen_keys) {
  TargetAddress all = option;
  uint32_t module = 0;
  for (size_t i = 0; i < option.module->steps().size(); ++i) {
    const ModulePath::Step& step = option.module->steps()[i];
    bool keyed = i < seen_keys.size() && seen_keys[i];
    const uint32_t caller = std::exchange(module, UINT32_MAX);
    for (size_t c = 0; caller != UINT32_MAX && c < with.modules.body(caller).calls.size(); ++c) {
      const ModuleCallInfo& call = with.modules.body(caller).calls[c];
      if (with.context.program.text(call.name) != step.name) continue;
      keyed |= key_kind(with.modules.body(caller), call.expand) != InstanceKey::Kind::None;
      module = with.modules[caller].children[c];
    }
    if (keyed && step.key.is_none() && !option.is_wildcard(i)) all.wildcards.push_back(i);
  }
  if (all.wildcards.size() == option.wildcards.size()) return std::nullopt;
  return all;
}

// The address among `there`, or the start of one, that differs from `written` only by a slip in one name.
std::string meant_address(llvm::StringRef written, const std::vector<std::string>& there) {
  llvm::SmallVector<llvm::StringRef> names;
  written.split(names, '.');
  for (size_t slip = names.size(); slip-- > 0;) {
    const llvm::StringRef before(written.begin(), names[slip].begin() - written.begin());
    const llvm::StringRef after = written.drop_front(before.size() + names[slip].size());
    std::vector<std::string_view> others;
    for (llvm::StringRef rest : there) {
      if (!rest.consume_front(before)) continue;
      const llvm::StringRef name = rest.take_front(rest.find('.'));
      rest = rest.drop_front(name.size());
      if (rest.consume_front(after) && (rest.empty() || rest.front() == '.') && name != names[slip])
        others.emplace_back(name);
    }
    if (const std::string_view meant = closest_name(names[slip], others); !meant.empty())
      return fmt::format("{}{}{}", before.str(), meant, after.str());
  }
  return {};
}

// A note for an address that names no block of the configuration and nothing in the state.
std::string existing_blocks(const PlanParts& with, const TargetAddress& option) {
  std::vector<std::string> there;
  for (NodeIndex n = 0; n < with.graph.size() && with.graph[n].is_resource(); ++n)
    there.push_back(with.graph.address(n));
  with.plan.prior.for_each([&](const StateResource& resource) { there.push_back(resource.address.static_text()); });
  const std::string written = option.to_string();
  // These addresses have no keys, so the suggestion for an instance would select too much.
  if (const std::string meant = option.has_keys() ? "" : meant_address(written, there); !meant.empty())
    return fmt::format("did you mean `{}`?", meant);
  return there.empty() ? "" : "available resources: " + choices(written, std::move(there));
}

// A plan with a move has to name the old address as well.
void find_old_addresses(const PlanParts& with, const MoveRecord& moved, std::vector<bool>& found) {
  for (const auto& [now, before] : moved.previous)
    with.selection.named().for_each_containing(*with.context.program.addresses->parse_instance(before),
                                               [&](size_t index) { found[index] = true; });
}

// A module may have no resources.
bool is_declared_module(const PlanParts& with, const TargetAddress& option) {
  for (uint32_t m = 0; option.whole_module && m < with.modules.size(); ++m)
    if (with.modules[m].address == option.module->static_text()) return true;
  return false;
}

// A target that `may_be_right` only gets a warning, and so does one that an earlier round may have destroyed.
void report_unnamed(const PlanParts& with, const TargetAddress& option, std::string note, bool may_be_right = false) {
  Diagnostics found;
  const bool is_target = with.selection.has_targets();
  auto report = is_target ? found.emit({}, diag::TargetUnmatched, option.to_string())
                          : found.emit({}, diag::ExcludeUnmatched, option.to_string());
  if (!note.empty()) report.note({}, std::move(note));
  if (is_target && (may_be_right || with.options.follows_round)) found.set_severity(Severity::Warning);
  with.diags.append(std::move(found));
}

}  // namespace

bool check_named_blocks(const PlanParts& with, const MoveRecord& moved) {
  if (!with.selection.active()) return true;
  const size_t errors = with.diags.error_count();
  std::vector<bool> known = with.selection.known(with.plan.prior);
  find_old_addresses(with, moved, known);
  size_t reports = 0;
  for (size_t i = 0; i < known.size(); ++i) {
    const TargetAddress& option = with.selection.named().addresses()[i];
    if (!known[i] && !is_declared_module(with, option))
      report_unnamed(with, option, reports++ < kMaxListings ? existing_blocks(with, option) : "");
  }
  return with.diags.error_count() == errors;
}

void check_named_instances(const PlanParts& with, const MoveRecord& moved) {
  if (!with.selection.active()) return;
  const TargetSet& named = with.selection.named();
  std::unordered_map<const TargetSet::Scope*, Candidates> candidates;
  std::vector<bool> found(named.addresses().size());
  auto add = [&](const TargetSet::Scopes& scopes, const InstanceAddress& instance) {
    for (const TargetSet::Scope* scope : scopes) candidates[scope].add(instance);
    named.for_each_containing(instance, [&](size_t index) { found[index] = true; });
  };
  with.plan.prior.for_each([&](const StateResource& resource) {
    const TargetSet::Scopes scopes = named.touching(resource.address.static_text());
    if (scopes.empty()) return;
    for (const StateInstance& instance : resource.instances) add(scopes, {resource.address, instance.key});
  });
  find_old_addresses(with, moved, found);
  std::vector<std::vector<ModuleInstance*>> instances_of(with.modules.size());
  for (uint32_t m = 0; !with.is_destroy() && m < with.instances.module_count(); ++m)
    if (with.instances.has_module(m))
      instances_of[with.interpreter.module(m).static_module].push_back(&with.interpreter.module(m));
  for (NodeIndex n = 0; n < with.graph.size() && with.graph[n].is_resource(); ++n) {
    const TargetSet::Scopes scopes = named.touching(with.graph.address(n));
    if (scopes.empty()) continue;
    // Left out as a whole, for another reason: nobody asked for its instances.
    for (const TargetSet::Scope* scope : scopes) {
      candidates[scope].complete &= with.is_destroy() || with.selection.includes(n);
      candidates[scope].by_path |=
          !with.is_destroy() && with.graph.has_pattern(n) &&
          selects_in_cue_pattern(named.addresses()[scope->members.front()].name, with.graph.address(n));
    }
    for (ModuleInstance* module : instances_of[with.graph[n].module])
      for (uint32_t row = 0; row < with.instances.group(*module, with.graph[n].resource).rows.size(); ++row)
        add(scopes, with.walk.address(*module, with.graph[n].resource, row));
  }
  std::vector<const Candidates*> candidates_of(found.size());
  for (const auto& [scope, of_scope] : candidates)
    for (const size_t member : scope->members) candidates_of[member] = &of_scope;
  size_t reports = 0;
  for (size_t i = 0; i < found.size(); ++i) {
    const TargetAddress& option = named.addresses()[i];
    const Candidates* there = candidates_of[i];
    if (found[i] || there == nullptr) continue;
    const std::span<const InstanceAddress> listed(there->instances.data(),
                                                  reports < kMaxListings ? there->instances.size() : 0);
    if (const std::optional<TargetAddress> all = with_missing_wildcards(with, option, there->keyed)) {
      auto report = with.diags.emit({}, diag::ModuleKeyRequired, with.selection.has_targets() ? "-target" : "-exclude",
                                    option.to_string(), all->to_string());
      if (!listed.empty()) report.note({}, available(option, listed));
      ++reports;
      continue;
    }
    // Where there is no instance at all, an exclude leaves nothing to chance. An import reports its own target.
    if (!(option.has_keys() || there->by_path) || !there->complete ||
        (there->instances.empty() && !with.selection.has_targets()) ||
        std::holds_alternative<ImportPlan>(with.options.kind))
      continue;
    // A destroy knows only the keys of the state, so the instance may be declared and already gone.
    report_unnamed(with, option, listed.empty() ? "" : available(option, listed),
                   /*may_be_right=*/with.is_destroy() || there->instances.empty());
    ++reports;
  }
}

bool lacks_instance(const PlanParts& with, TaskId id, const Value& config, bool possibly) {
  if (with.plan.mode != PlanMode::Normal || !with.selection.has_targets() || !with.instances.has_absent() ||
      config.is_wholly_known())
    return false;
  const Task task = with.tasks[id];
  std::string missing;
  ValueTracer tracer(with.interpreter);
  tracer.trace(config_of_instance(*task.module, task.item, task.row), {}, [&](const ValueTracer::Step& step) {
    const ValueRef source = step.value;
    if (!missing.empty() || resource_of(source.module->body(), source.inst) == nullptr ||
        !with.instances.is_absent(*source.module, source.instruction().payload, source.row))
      return;
    for (uint32_t at = step.user; !possibly && at != ValueTracer::kNoUser; at = tracer.step(at).user) {
      const ValueRef user = tracer.step(at).value;
      const OpKind kind = user.instruction().kind;
      // A `try` has taken its fallback.
      if (const auto result = tracer.peek(user); kind == OpKind::Call && result && result->is_wholly_known()) return;
      if (kind == OpKind::Collect ||
          (kind == OpKind::At && !tracer.peek({user.module, user.module->body().operand(user.inst, 1), user.row})))
        return;
    }
    missing = with.walk.address(*source.module, source.instruction().payload, source.row).to_string();
  });
  if (missing.empty()) return false;
  const std::string name = with.walk.address(*task.module, task.item, task.row).to_string();
  with.diags.emit(task.module->body().resources[task.item].range, diag::TargetLacksInstance, name, missing)
      .address(name);
  return true;
}

}  // namespace pravo::runtime
