#include "runtime/exec/guards/preflight_hazards.h"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "ir/diagnostics/preflight.h"
#include "runtime/exec/core/data_types.h"
#include "runtime/plan/object_name.h"
#include "runtime/plan/object_parts.h"
#include "runtime/plan/secret_flow.h"
#include "runtime/preflight/findings.h"

namespace pravo::runtime {

namespace {

// As when the `policy` of a bucket becomes an `aws_s3_bucket_policy`: the create is named after an object that this
// root keeps, and writes the document which that object has already.
bool takes_over_own_setting(const Plan& plan, const InstanceChange& create) {
  const std::string_view name = own_name(create.after);
  return std::ranges::any_of(plan.changes, [&](const InstanceChange& owner) {
    const std::string prefix = owner.address.resource.type + '_';
    if (name.empty() || !create.address.resource.type.starts_with(prefix) || owner.provider != create.provider ||
        is_destroy(owner.action) || id_of(owner.before) != name)
      return false;
    const std::string setting = create.address.resource.type.substr(prefix.size());
    const Value* held = owner.before.find(setting);
    const Value* given = create.after.find(setting);
    const Value document = held == nullptr ? Value() : json_document(scalar_text(*held));
    return given != nullptr && !document.is_null() && document.equals_raw(json_document(scalar_text(*given)));
  });
}

// The object that such a create finds is one of this root's own.
std::set<std::string> renamed_creates(std::span<const NameHandover> handovers, const Plan& plan) {
  std::set<std::string> out;
  for (const NameHandover& handover : handovers)
    for (const size_t taker : handover.takers)
      if (!handover.is_name_unknown) out.insert(plan.changes[taker].address.to_string());
  for (const auto& [from, to] : plan.review.renames) out.insert(to);
  return out;
}

}  // namespace

void judge_preflight_warnings(std::span<const NameHandover> handovers, const PreflightSettings* rules, Plan& plan,
                              Diagnostics& diags) {
  if (plan.preflight.mode != PreflightMode::Error) return;
  const std::set<std::string> renamed = renamed_creates(handovers, plan);
  std::map<std::pair<std::string, std::string>, const Diagnostic*> takeovers;  // by address and rule
  for (const Diagnostic& d : diags.all())
    if (preflight::takes_over(d)) takeovers.emplace(std::pair(d.address, d.subject), &d);
  std::map<std::pair<std::string, std::string>, std::optional<Diagnostic>> failed;  // likewise, with another wording
  for (PreflightResult& result : plan.preflight.checks) {
    const bool waits = result.status == PreflightStatus::Waiting;
    if ((result.status != PreflightStatus::Warned && !waits) || result.is_probe) continue;
    Hazard hazard{.finding = Diagnostic(diag::AlreadyExists.kind, {}),
                  .object = plan.addresses().parse_instance(result.address)};
    const auto change = hazard.object
                            ? std::ranges::lower_bound(plan.changes, *hazard.object, {}, &InstanceChange::address)
                            : plan.changes.end();
    const bool owns = std::ranges::any_of(rules->rules, [&](const PreflightRule& rule) {
      return rule.kind == PreflightRule::Kind::Owns && rule.name == result.rule;
    });
    const bool is_create =
        change != plan.changes.end() && change->address == hazard.object && (owns || change->action == Action::Create);
    const auto takeover = is_create ? takeovers.find({result.address, result.rule}) : takeovers.end();
    const Stake stake = owns ? Stake::Data
                        : is_create && !renamed.contains(result.address)
                            ? stake_of_overwrite(change->address.resource.type, plan.policy)
                            : Stake::None;
    if (waits) {
      hazard.stake = stake;
      if (is_lasting(stake) && decide(hazard, plan.policy) == Hazard::Decision::Refuse)
        plan.review.guarded_creates.insert(result.address);
      continue;
    }
    if (takeover != takeovers.end()) {
      if (!owns && takes_over_own_setting(plan, *change)) continue;
      hazard = hazard_of(change->address, stake, *takeover->second, "");
    }
    if (decide(hazard, plan.policy) != Hazard::Decision::Refuse) continue;
    result.status = PreflightStatus::Failed;
    std::optional<Diagnostic>& reworded = failed[{result.address, result.rule}];
    if (takeover == takeovers.end()) continue;
    // The help ends with an `import` block, so the confirmation goes into a note.
    hazard.finding.notes.push_back({{}, preflight::overwrite_note(result.address)});
    reworded = judge_hazards({&hazard, 1}, plan.policy).all().front();
    // The texts of a pre-flight check may quote a likely secret, and only the findings of a plan are redacted.
    hazard.finding.message = fmt::format("the create of `{}` would take over an existing object", result.address);
    hazard.finding.help.clear();
    plan.review.hazards.push_back(std::move(hazard));
  }
  if (failed.empty()) return;
  diags.revise([&](Diagnostic& d) {
    if (const auto found = failed.find({d.address, d.subject}); found != failed.end()) {
      if (found->second && found->second->kind == d.kind) d = *found->second;
      d.severity = Severity::Error;
    }
    return true;
  });
}

}  // namespace pravo::runtime
