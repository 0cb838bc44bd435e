#include "runtime/exec/guards/data_objects.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "ir/diagnostics/guards.h"
#include "runtime/exec/guards/side_effects.h"
#include "runtime/show/change_text.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

// "metadata.name", without the keys of a map, which may be secret.
std::string argument_names(const Path& path) {
  std::string out;
  for (const PathStep& step : path) {
    if (step.kind == PathStep::Kind::Key) break;
    if (step.kind == PathStep::Kind::Attribute) out += fmt::format("{}{}", out.empty() ? "" : ".", step.name.view());
  }
  return out;
}

// It holds no value.
std::string cause_of_destroy(const InstanceChange& change) {
  std::set<std::string> forcing;
  for (const Path& path : change.replace_paths)
    if (!path.empty() && change.reason == ActionReason::ReplaceBecauseCannotUpdate)
      forcing.insert(argument_names(path));
  return forcing.empty() ? reason_sentence(change)
                         : fmt::format("because `{}` cannot be updated in place", fmt::join(forcing, "`, `"));
}

// A new key often gives the object a new name too, and then nothing proves that it is the same.
const InstanceChange* only_create_beside(const Plan& plan, const InstanceChange& destroy) {
  const InstanceChange* found = nullptr;
  for (const InstanceChange& other : plan.changes) {
    if (&other == &destroy || other.address.resource != destroy.address.resource) continue;
    if (other.action == Action::Delete || (other.action == Action::Create && found != nullptr)) return nullptr;
    if (other.action == Action::Create) found = &other;
  }
  return found;
}

Hazard loss_of(const FinishedPlan& with, const Verdict& verdict, const std::optional<SideEffect>& effect) {
  const InstanceChange& change = *verdict.destroy;
  std::vector<std::string> causes{cause_of_destroy(change), effect ? effect->cause : ""};
  if (const InstanceChange* create =
          change.reason == ActionReason::DeleteBecauseEachKey ? only_create_beside(with.plan, change) : nullptr)
    causes.push_back(
        fmt::format("if `{}` is this object under a new name, a move keeps it", create->address.to_string()));
  // The diff has the whole trace of a replacement, which may fill several lines.
  if (!is_replace(change.action)) causes.insert(causes.begin() + 1, change.cause);
  std::erase(causes, "");
  std::string cause = fmt::format("{}", fmt::join(causes, "; "));
  const std::string address = change.address.to_string();
  const bool is_secret = verdict.stake == Stake::Secret;
  Diagnostics found;
  found
      .emit(with.range_of(change), diag::DataDestroyed, is_replace(change.action) ? "replaces" : "destroys", address,
            is_secret ? "holds a secret that the configuration cannot bring back" : "holds data or keys",
            cause.empty() ? "" : " (" + printable(cause) + ")")
      .address(address)
      .help(effect ? effect->to_keep : "`protect_data` is on");
  Hazard out = hazard_of(change.address, verdict.stake, found.all().front(),
                         is_secret ? "to give up the secret" : "to lose its contents");
  out.sign = effect ? Hazard::Sign::SideEffect : Hazard::Sign::Asked;
  out.cause = std::move(cause);
  // A forgotten variable may drop thousands of instances.
  if (effect) out.group = change.address.resource.static_text() + effect->to_keep;
  return out;
}

}  // namespace

void add_losses(const FinishedPlan& with, std::span<const Verdict> verdicts, std::vector<Hazard>& out) {
  std::optional<SideEffects> effects;
  for (const Verdict& verdict : verdicts) {
    if (verdict.stake == Stake::None) continue;
    if (!effects) effects.emplace(with);
    // An objection stops the plan too, and says more.
    const bool may_stop = is_lasting(verdict.stake) && verdict.objections.empty();
    out.push_back(loss_of(with, verdict, may_stop ? effects->of(*verdict.destroy) : std::nullopt));
  }
}

void object_for_deferred_reads(const FinishedPlan& with, std::span<Verdict> verdicts) {
  for (Verdict& verdict : verdicts)
    if (const auto origin = with.plan.origins.find(verdict.destroy->address);
        verdict.stake != Stake::None && is_replace(verdict.destroy->action) && origin != with.plan.origins.end() &&
        !origin->second.deferred_read.empty())
      verdict.objections.push_back(
          {Objection::Kind::DeferredRead, true, with.range_of(*verdict.destroy), origin->second.deferred_read});
}

// The list may be for many roots, so a type counts only if this root uses its provider.
void report_unknown_data_types(const FinishedPlan& with, Diagnostics& diags) {
  for (const std::string& entry : with.plan.policy.data_types) {
    const std::string type = entry.substr(entry.starts_with('!') ? 1 : 0);
    const std::string prefix = type.substr(0, type.find('_')) + '_';
    const auto relative = std::ranges::find_if(with.plan.changes, [&](const InstanceChange& change) {
      return change.address.resource.type.starts_with(prefix);
    });
    const auto config =
        relative == with.plan.changes.end() ? std::nullopt : ProviderConfigAddress::parse(relative->provider);
    const ProviderSchema* schema = config ? with.providers.schema(config->provider) : nullptr;
    if (schema == nullptr || schema->resources.find(type) != nullptr) continue;
    const std::string_view meant = closest_name(type, schema->resources.names());
    diags.emit({}, diag::UnknownDataType, printable(type))
        .help(meant.empty() ? "write each type in full" : fmt::format("did you mean `{}`?", meant));
  }
}

}  // namespace pravo::runtime
