#include "runtime/exec/preflight/phases.h"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>

#include "ir/diagnostics/preflight.h"
#include "runtime/exec/core/data_types.h"
#include "runtime/exec/core/upstream_roots.h"
#include "runtime/exec/preflight/provider_settings.h"
#include "runtime/mocks/object_origin.h"
#include "runtime/preflight/policy_documents.h"

namespace pravo::preflight {

namespace {

using runtime::PreflightResult;
using runtime::PreflightStatus;

bool is_turned_on(const runtime::RunContext& context) {
  return context.preflight != nullptr && context.preflight->mode != PreflightMode::Off;
}

bool makes_object(runtime::Action action) { return action == runtime::Action::Create || is_replace(action); }

// One warning for each reason.
void report_unchecked(auto row, const std::vector<PreflightResult>& results, const Checker& checker,
                      Diagnostics& diags) {
  std::map<std::string_view, std::set<std::string_view>> by_reason;
  for (const PreflightResult& result : results)
    if (result.status == PreflightStatus::NotChecked) by_reason[result.message].insert(result.address);
  for (const auto& [reason, addresses] : by_reason) {
    const size_t others = addresses.size() - 1;
    auto warning = diags.emit({}, row,
                              others == 0 ? fmt::format("`{}` was", *addresses.begin())
                                          : fmt::format("`{}` and {} other resource{} were", *addresses.begin(), others,
                                                        others == 1 ? "" : "s"),
                              reason);
    if (const auto said = checker.provider_errors().find(reason); said != checker.provider_errors().end())
      warning.note({}, "the provider says: " + said->second);
  }
}

// Answers come in any order, which must not show in the output.
void take_verdicts(Inspection& inspection, std::vector<PreflightResult>& results, Diagnostics& diags) {
  std::ranges::sort(inspection.results, {}, &PreflightResult::rule);
  std::ranges::copy(inspection.results, std::back_inserter(results));
  std::ranges::sort(inspection.findings, {}, [](const Diagnostic& d) { return std::tie(d.range.begin, d.message); });
  for (Diagnostic& d : inspection.findings) diags.add(std::move(d));
}

}  // namespace

PlanPhase::PlanPhase(const WalkParts& walk, runtime::ProviderLifetimes& providers, const runtime::PlanOptions& options)
    : walk_(walk), providers_(providers), upstream_(options.upstream), listing_(options.listing) {
  if (mode_of(options.kind) != runtime::PlanMode::RefreshOnly && !options.generate_config && is_turned_on(walk.context))
    checker_.emplace(walk, false, options.refresh);
}

void PlanPhase::provider_configured(const std::string& name, const Value& config) {
  if (!config.is_wholly_known()) unknown_providers_.insert(name);
  if (!checker_) return;
  provider_configs_[name] = config;
  if (overwrites_on_purpose(config)) overwriting_providers_.insert(name);
  // The walk keeps the providers of the state until it has found the destroys, so this holds them little longer.
  const passes::ConfigIndex index = walk_.context.order->configs.find(name);
  if (config.is_wholly_known() && has_rules_for_old(walk_.context.order->configs.block_of(index)) &&
      held_.insert(index).second)
    providers_.hold({index, false});
}

void PlanPhase::add(const runtime::InstanceChange& change, passes::NodeIndex node, const Value& config,
                    const runtime::ValuePlace& place) {
  if (walk_.plan.mode == runtime::PlanMode::Destroy || listing_ != nullptr) return;
  if (!checker_ || change.action == runtime::Action::NoOp || !change.after.is_compound()) return;
  if (runtime::object_origin(change.planned_private) == runtime::ObjectOrigin::Mocked) return;
  passes::Order& order = *walk_.context.order;
  const ResourceInfo& info = order.graph.info(node);
  const passes::ConfigIndex index = order.configs.instance(order.config_of(node), change.provider_key);
  // The provider of a test's mock is not running.
  const bool makes_remote_object = makes_object(change.action) && walk_.context.doubles == nullptr &&
                                   providers_.running({index, false}).has_objects() &&
                                   !runtime::is_safe_to_create_twice(info.provider_address);
  if (makes_remote_object) remote_providers_.insert(change.provider);
  const TypeRules& rules = checker_->rules_of(info);
  if (change.action == runtime::Action::Create && !rules.member_rules.empty() && walk_.plan.policy.stops_losses) {
    if (!rivals_)
      rivals_.emplace(rules_without_schemas_.emplace(*walk_.context.preflight), walk_.context.program,
                      RivalBlocks::Owners::Overwriting);
    rivals_->add({.info = &info, .address = change.address, .config = config, .provider = index, .place = &place});
  }
  const bool known = !unknown_providers_.contains(order.configs[index].name);
  // The applies of a test reuse the providers of its plans.
  const bool is_probed = makes_remote_object && known && !rules.probes.empty() && walk_.context.test == nullptr;
  if (rules.rules.empty() && !is_probed) return;
  if (known && held_.insert(index).second) providers_.hold({index, false});
  Subject subject = subject_of(rules, change, config);
  add_policy_documents(subject, place);
  if (const BoundRule* naming = rules.naming(); naming != nullptr && !(*naming)->settings.empty())
    subject.provider = settings_for(*naming->rule, change, index);
  std::optional<Value> by_origin = rules.unique() != nullptr ? with_origins(subject.planned, place) : std::nullopt;
  Inspection& added = inspections_[change.address] = {nullptr,
                                                      node,
                                                      std::move(subject),
                                                      known ? &providers_.running({index, false}) : nullptr,
                                                      index,
                                                      std::move(by_origin)};
  added.overwrites = overwriting_providers_.contains(order.configs[index].name);
  if (is_probed) probed_.push_back(&added);
}

Value PlanPhase::settings_for(const PreflightRule& rule, const runtime::InstanceChange& change,
                              passes::ConfigIndex config) {
  const auto [found, is_new] = settings_.try_emplace({config, rule.settings});
  if (is_new)
    found->second =
        provider_settings(rule.settings, change, provider_configs_[walk_.context.order->configs[config].name],
                          walk_.context.environment, walk_.plan.prior);
  return found->second;
}

bool PlanPhase::has_rules_for_old(passes::ConfigIndex config) {
  if (with_rules_for_old_) return with_rules_for_old_->contains(config);
  std::set<passes::ConfigIndex>& configs = with_rules_for_old_.emplace();
  std::set<std::string_view> types;
  for (const PreflightRule& rule : walk_.context.preflight->rules)
    if (listing_ != nullptr ? rule.lists_members() : rule.checks_destroy())
      for (const RuleTarget& target : rule.targets) types.insert(target.type);
  walk_.plan.prior.for_each([&](const runtime::StateResource& resource) {
    if (types.contains(resource.address.type)) configs.insert(walk_.context.order->configs.find(resource.provider));
  });
  return configs.contains(config);
}

void PlanPhase::add_old_objects() {
  if (!with_rules_for_old_ || with_rules_for_old_->empty()) return;
  passes::Order& order = *walk_.context.order;
  for (const runtime::InstanceChange& change : walk_.plan.changes) {
    if ((listing_ == nullptr && !is_destroy(change.action)) || !change.before.is_compound()) continue;
    const TypeRules& rules = checker_->rules_of(change);
    if ((listing_ != nullptr ? rules.listing_rules : rules.destroy_rules).empty()) continue;
    const passes::ConfigIndex config = order.configs.instance(order.configs.find(change.provider), change.provider_key);
    old_objects_.push_back({&change, order.graph.find(change.address.resource.static_text()),
                            destroyed_subject(rules, change),
                            held_.contains(config) ? &providers_.running({config, false}) : nullptr, config});
  }
  std::ranges::sort(old_objects_, {},
                    [](const Inspection& one) { return std::tie(one.change->address, one.change->deposed); });
}

void PlanPhase::check_all(runtime::PreflightResults& out) {
  if (checker_ && upstream_ != nullptr) checker_->set_earlier_changes(upstream_->earlier_changes());
  for (const runtime::InstanceChange& change : walk_.plan.changes)
    if (const auto found = inspections_.find(change.address); found != inspections_.end() && change.deposed.empty())
      found->second.change = &change;
  for (auto& [address, inspection] : inspections_)
    for (const BoundRule& rule : inspection.subject.rules->rules) checker_->check(inspection, rule);
  for (Inspection& inspection : old_objects_) {
    if (listing_ != nullptr)
      for (const BoundRule& rule : inspection.subject.rules->listing_rules)
        checker_->list_members(inspection, rule, *listing_);
    else
      for (const BoundRule& rule : inspection.subject.rules->destroy_rules) checker_->check(inspection, rule);
  }
  RequestQueue& requests = checker_->requests();
  if (requests.size() > 0 && walk_.context.observer != nullptr)
    walk_.context.observer->preflight_started(requests.size());
  requests.start();
  walk_.scheduler.run();
  // Afterwards, so that a provider which a probe hangs or crashes has answered the rules.
  for (Inspection* inspection : probed_)
    if (inspection->change != nullptr) checker_->probe_name(*inspection);
  requests.start();
  walk_.scheduler.run();
  for (auto& [address, inspection] : inspections_) take_verdicts(inspection, out.checks, walk_.diags);
  for (Inspection& inspection : old_objects_) take_verdicts(inspection, out.checks, walk_.diags);
  if (walk_.context.stopping()) return;
  if (listing_ != nullptr)
    report_unchecked(diag::MembersNotListed, out.checks, *checker_, walk_.diags);
  else
    report_unchecked(diag::PreflightNotChecked, out.checks, *checker_, walk_.diags);
}

void PlanPhase::count_uncovered(runtime::PreflightResults& out) const {
  for (const runtime::InstanceChange& change : walk_.plan.changes) {
    if (!makes_object(change.action) || !remote_providers_.contains(change.provider)) continue;
    const auto found = inspections_.find(change.address);
    if (found == inspections_.end() || found->second.results.empty()) ++out.uncovered[change.address.resource.type];
  }
}

runtime::PreflightResults PlanPhase::finish(bool complete) {
  runtime::PreflightResults out;
  if (!checker_) return out;
  out.mode = walk_.context.preflight->mode;
  if (complete) add_old_objects();
  if (complete && (!inspections_.empty() || !old_objects_.empty())) check_all(out);
  if (complete) count_uncovered(out);
  if (complete && rivals_)
    for (Diagnostic& d : rivals_->take_findings()) {
      if (out.mode != PreflightMode::Error) d.severity = Severity::Warning;
      walk_.diags.add(std::move(d));
    }
  if (held_.empty()) return out;
  for (const passes::ConfigIndex index : held_) providers_.release({index, false});
  walk_.scheduler.run();
  return out;
}

ApplyPhase::ApplyPhase(const WalkParts& walk) : walk_(walk) {
  if (!is_turned_on(walk.context)) return;
  for (const PreflightResult& result : walk.plan.preflight.checks) {
    if (result.status == PreflightStatus::Waiting) waiting_[result.address].rules.insert(result.rule);
    if (result.status == PreflightStatus::Passed) passed_.emplace(result.address, result.rule);
  }
  // The rules also name the object of a repair, for its recovery.
  const auto may_be_repaired = [](const runtime::InstanceChange& change) { return !change.reread.empty(); };
  if (!walk.plan.preflight.checks.empty() || std::ranges::any_of(walk.plan.changes, may_be_repaired))
    checker_.emplace(walk, true, false);
}

runtime::Step<> ApplyPhase::admits(runtime::TaskId task, const runtime::InstanceChange& change, passes::NodeIndex node,
                                   const Value& config, provider::Provider& provider) {
  const auto found = waiting_.empty() ? waiting_.end() : waiting_.find(change.address.to_string());
  if (found == waiting_.end()) return {};
  std::optional<Inspection>& inspection = found->second.inspection;
  if (!inspection) {
    passes::Order& order = *walk_.context.order;
    const TypeRules& rules = checker_->rules_of(order.graph.info(node));
    inspection = Inspection{&change, node, subject_of(rules, change, config), &provider,
                            order.configs.instance(order.config_of(node), change.provider_key)};
    std::set<std::string> gone = found->second.rules;
    for (const BoundRule& rule : rules.rules)
      if (found->second.rules.contains(rule->name)) {
        gone.erase(rule->name);
        checker_->check(*inspection, rule);
      }
    for (const std::string& rule : gone)
      results_.push_back({found->first, rule, PreflightStatus::NotChecked, "a rule was removed after the plan"});
    if (inspection->open_requests > 0) {
      const runtime::EventId answered = walk_.scheduler.new_event();
      inspection->on_answered = [this, answered] { walk_.scheduler.signal(answered); };
      walk_.scheduler.wait(task, {&answered, 1});
      checker_->requests().start();
      return runtime::Halt::Waiting;
    }
  }
  const bool failed = std::ranges::count(inspection->results, PreflightStatus::Failed, &PreflightResult::status) > 0;
  for (const PreflightResult& result : inspection->results)
    if (result.status == PreflightStatus::Passed) passed_.emplace(result.address, result.rule);
  take_verdicts(*inspection, results_, walk_.diags);
  waiting_.erase(found);
  return runtime::fail_unless(!failed);
}

runtime::PlannedName ApplyPhase::name_of(const runtime::InstanceChange& change, passes::NodeIndex node,
                                         const Value& config) {
  using Kind = runtime::PlannedName::Kind;
  const ResourceInfo& info = walk_.context.order->graph.info(node);
  if (runtime::is_safe_to_create_twice(info.provider_address)) return {};
  const TypeRules* rules = checker_ && change.after.is_compound() ? &checker_->rules_of(info) : nullptr;
  if (rules == nullptr || rules->naming() == nullptr) return {Kind::None};
  const Subject subject = subject_of(*rules, change, config);
  const std::optional<Claim> claim = known_claim(subject);
  std::string text = claim ? name_text(*claim, subject, change.provider + change.provider_key.to_string()) : "";
  if (text.empty()) return {Kind::None};
  const bool was_free = passed_.contains({change.address.to_string(), rules->naming()->rule->name});
  return {was_free ? Kind::Absent : Kind::Unchecked, std::move(text)};
}

void ApplyPhase::finish() {
  if (checker_ && !walk_.context.stopping())
    report_unchecked(diag::PreflightNotChecked, results_, *checker_, walk_.diags);
}

}  // namespace pravo::preflight
