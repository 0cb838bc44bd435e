#include "runtime/exec/plan/objects/destroy_rules.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/diagnostics/actions.h"
#include "ir/diagnostics/runtime.h"
#include "ir/program/cue_addresses.h"
#include "ir/program/language_traits.h"
#include "ir/value/convert.h"
#include "runtime/exec/plan/staging/stages.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

std::string why_it_goes(const InstanceChange& change, bool destroy) {
  switch (change.reason) {
    case ActionReason::ReplaceBecauseTainted:
      return "it is tainted, so it would be replaced; run `pravoc untaint` to keep it";
    case ActionReason::ReplaceByRequest:
      return "`-replace` requests its replacement";
    case ActionReason::ReplaceByTriggers:
      return "`replace_triggered_by` triggers its replacement";
    case ActionReason::DeleteBecauseCountIndex:
      return fmt::format("index {} is out of range for `count`", change.address.key.to_string());
    case ActionReason::DeleteBecauseEnabledFalse:
      return "`enabled` is false";
    case ActionReason::DeleteBecauseEachKey:
      return fmt::format("key {} is not in `for_each`", change.address.key.to_string());
    case ActionReason::DeleteBecauseWrongRepetition:
      return "`count` or `for_each` was added or removed";
    case ActionReason::None:
    case ActionReason::ReplaceBecauseCannotUpdate:
    case ActionReason::DeleteBecauseNoResourceConfig:
    case ActionReason::DeleteBecauseNoModule:
    case ActionReason::DeleteBecauseNoMoveTarget:
    case ActionReason::ReadBecauseConfigUnknown:
    case ActionReason::ReadBecauseDependencyPending:
    case ActionReason::ReadBecauseCheckNested:
      break;
  }
  if (destroy) return "a destroy plan includes every object; use `-exclude` to keep this one";
  std::string paths;
  for (const Path& path : change.replace_paths) {
    std::string text = path_to_string(path);
    paths += fmt::format("{}`{}`", paths.empty() ? "" : ", ", text.starts_with('.') ? text.substr(1) : text);
  }
  return paths.empty() ? "" : fmt::format("it would be replaced because {} cannot be updated in-place", paths);
}

bool has_destroy_events(const ResourceInfo& info) {
  return std::ranges::any_of(info.action_triggers,
                             [](const ActionTriggerInfo& one) { return one.before_destroy || one.after_destroy; });
}

// `-allow-destroy` never overrides the setting of an instance that is still declared.
bool is_undeclared(const InstanceChange& change, const PlanParts& with) {
  return change.action == Action::Delete && superseded_path(change.address.resource.name).empty() &&
         (!with.is_destroy() || with.graph.find_or_match(change.address.resource.static_text(), "") == kNoNode);
}

// A deposed object has been replaced already, and a test destroys all that it has created.
bool can_be_protected(const InstanceChange& change, const PlanParts& with) {
  return change.deposed.empty() && (with.context.test == nullptr || !with.is_destroy()) &&
         !(with.options.policy.confirms(change.address) && is_undeclared(change, with));
}

// Why the value cannot decide; empty if it can.
std::string_view protection_fault(const Value& value) {
  if (any(value.deep_marks())) return "is sensitive or ephemeral";
  if (value.is_unknown()) return "is known only after apply";
  if (value.is_null()) return "is null";
  return convert(value, Type::boolean()).ok() ? "" : "is not a bool";
}

std::string retirement_help(const InstanceAddress& address) {
  const std::string_view path = superseded_path(address.resource.name);
  return fmt::format("{}; to destroy it, repeat the command with `-allow-destroy={}`", how_to_keep_undeclared(address),
                     shell_word(path.empty() ? address.to_string() : std::string(path)));
}

}  // namespace

void DestroyRules::report_protected(const ResourceInfo& info, const InstanceChange& change) {
  const std::string address = change.address.to_string();
  auto message = with_.diags.emit(info.range, diag::PreventDestroy, address);
  message.address(address);
  std::string why = why_it_goes(change, with_.plan.mode == PlanMode::Destroy);
  if (!why.empty()) message.note({}, std::move(why));
  if (info.lifecycle_range && info.lifecycle_range->file != info.range.file)
    message.note(*info.lifecycle_range, "its `lifecycle` is set here");
  message.help(
      is_undeclared(change, with_)
          ? retirement_help(change.address)
          : fmt::format("revert the change that causes it, or remove `prevent_destroy` and pass `-allow-destroy={}`",
                        shell_word(address)));
  if (with_.options.allows_deferral && is_forced_by_unknowns(change))
    message.help(
        "an unknown value forces this, and may turn out the same; keep `prevent_destroy`, and first apply the "
        "source of that value with `-target`");
}

// Of two blocks with one address the first
// counts; beyond that, what one of them keeps is kept.
bool DestroyRules::is_kept(const ResourceAddress& address) {
  auto keeps = [&](const std::string& text) {
    const RemovedBlock* block = with_.walk.removed_block(text);
    return block != nullptr && block->keep;
  };
  if (keeps(address.static_text())) return true;
  for (ModulePath path = *address.module; !path.is_root(); path = path.parent())
    if (keeps(path.static_text())) return true;
  return false;
}

// The record outlives the block, so only a `removed` block or an apply without `destroy = false` lifts it.
bool DestroyRules::skips_destroy(const ResourceAddress& address, const InstanceObject& object) {
  if (const NodeIndex n = coverage_.declared_for(address); n != kNoNode && with_.graph.info(n).skip_destroy)
    return true;
  if (!object.skip_destroy) return false;
  const RemovedBlock* removed = with_.walk.removed_block(address.static_text());
  for (ModulePath path = *address.module; removed == nullptr && !path.is_root(); path = path.parent())
    removed = with_.walk.removed_block(path.static_text());
  return removed == nullptr || removed->keep;
}

void DestroyRules::check_dropped_element(const InstanceChange& change) {
  if (moves_.groups() == nullptr || with_.context.refactorings == nullptr || !can_be_protected(change, with_)) return;
  const std::string& address = change.address.resource.name;
  const std::string path(superseded_path(address).empty() ? std::string_view(address) : superseded_path(address));
  const GroupProtection* group = moves_.groups()->protection_of(path, change.address.resource.type,
                                                                with_.context.refactorings->modules[0].protections);
  if (group == nullptr) return check_recorded_protection(change);
  auto report = with_.diags.emit(group->range, diag::PreventDestroy, address);
  report.address(address).note({}, "it is no longer declared, but its group or loop still has this setting");
  if (is_undeclared(change, with_)) report.help(retirement_help(change.address));
}

void DestroyRules::check_recorded_protection(const InstanceChange& change) {
  const SourceRange setting = with_.context.refactorings->modules[0].switchable_protection;
  const InstanceObject* record = setting.valid() ? prior_object(with_.plan, change) : nullptr;
  if (record == nullptr || !record->prevent_destroy) return;
  const std::string address = change.address.to_string();
  with_.diags.emit({}, diag::PreventDestroy, address)
      .address(address)
      .note({}, "it is no longer declared, but it was protected at the last apply")
      .note(setting, "this setting is conditional or in a template, so data or a tag may have switched the object off")
      .help("check the tags and the data; " + retirement_help(change.address));
}

void DestroyRules::check_destroy(const InstanceChange& change, NodeIndex declared) {
  if (declared == kNoNode || with_.graph.info(declared).mode != ResourceMode::Managed)
    return check_dropped_element(change);
  const ResourceInfo& info = with_.graph.info(declared);
  const bool protectable = can_be_protected(change, with_);
  if (info.prevent_destroy && protectable) return report_protected(info, change);
  if (!(info.prevent_destroy_if.valid() && protectable) && !has_destroy_events(info)) return;
  // These providers stay until the walk ends: the blocks of the actions may be done before their invocations are
  // planned.
  if (has_destroy_events(info))
    for (const NodeIndex action : with_.graph.triggered_actions(declared))
      with_.providers.hold({with_.walk.config_of(action), false});
  // Nothing waits for this task, so the expression may refer to anything without a dependency cycle.
  with_.tasks.spawn([this, change](TaskId task) { return run_destroy_check(task, change); });
}

Step<ModuleInstance*> DestroyRules::find_module(TaskId task, const ModulePath& path) {
  ModuleInstance* module = &with_.interpreter.root();
  for (const ModulePath::Step& step : path.steps()) {
    const std::vector<ModuleCallInfo>& calls = module->body().calls;
    const auto call = std::ranges::find_if(
        calls, [&](const ModuleCallInfo& one) { return with_.context.program.text(one.name) == step.name; });
    if (call == calls.end()) return nullptr;
    const auto index = static_cast<uint32_t>(call - calls.begin());
    Evaluated expanded = with_.interpreter.expand_call(*module, index);
    PRAVO_AWAIT(with_.walk.settle(task, expanded));
    const Domain* domain = call->expand.valid() ? with_.interpreter.expand(*module, call->expand, expanded) : nullptr;
    const uint32_t row = domain != nullptr ? domain->find(step.key) : step.key.is_none() ? 0 : kNoIndex;
    if (row >= module->children[index].size()) return nullptr;
    module = module->children[index][row];
  }
  return module;
}

Step<> DestroyRules::run_destroy_check(TaskId task, const InstanceChange& change) {
  const std::string address = change.address.to_string();
  const NodeIndex declared = coverage_.declared_for(change.address.resource);
  const ResourceInfo& info = with_.graph.info(declared);
  ModuleInstance* module = PRAVO_AWAIT(find_module(task, *change.address.resource.module));
  const auto refuse = [&](std::string_view argument, std::string_view fault) {
    auto report = with_.diags.emit(info.range, diag::DestroyUndecided, address, argument, fault);
    report.address(address);
    if (module == nullptr)
      report.help("run `pravoc destroy -target` for that module instance while it is still configured");
    return Halt::Failed;
  };
  const bool is_guarded = info.prevent_destroy_if.valid() && can_be_protected(change, with_);
  if (module == nullptr)
    return refuse(is_guarded ? "prevent_destroy" : "action_trigger",
                  "cannot be evaluated, because its module instance is gone");
  if (is_guarded) {
    const Evaluated result = with_.interpreter.evaluate(*module, module->body().operand(info.prevent_destroy_if, 0));
    PRAVO_AWAIT(with_.walk.settle(task, result));
    if (const std::string_view fault = protection_fault(result.value); !fault.empty())
      return refuse("prevent_destroy", fault);
    if (convert(result.value, Type::boolean())->as_bool()) {
      report_protected(info, change);
      return Halt::Failed;
    }
  }
  if (has_destroy_events(info)) actions_->destroyed(*module, with_.graph[declared].resource, change);
  return {};
}

std::string how_to_keep_undeclared(const InstanceAddress& address) {
  return fmt::format("to keep the object, declare it again or {}", traits_of(address.resource).words.move_advice);
}

}  // namespace pravo::runtime
