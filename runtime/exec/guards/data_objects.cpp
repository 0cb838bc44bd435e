#include "runtime/exec/guards/data_objects.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "ir/diagnostics/guards.h"
#include "runtime/exec/core/data_types.h"
#include "runtime/show/change_text.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

// It holds no value.
std::string cause_of_destroy(const InstanceChange& change) {
  std::set<std::string_view> forcing;
  for (const Path& path : change.replace_paths)
    if (!path.empty() && change.reason == ActionReason::ReplaceBecauseCannotUpdate) forcing.insert(path[0].name.view());
  std::string out = forcing.empty()
                        ? reason_sentence(change)
                        : fmt::format("because `{}` cannot be updated in place", fmt::join(forcing, "`, `"));
  if (!change.cause.empty()) out += (out.empty() ? "" : "; ") + change.cause;
  return out;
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

}  // namespace

void record_destroys(Plan& plan, const PlanOptions& options) {
  for (const InstanceChange& change : plan.changes) {
    if (!is_destroy(change.action)) continue;
    if (options.allows_destroy(change.address)) plan.review.allowed_destroys.insert(change.address.to_string());
    if (plan.mode != PlanMode::Normal || !holds_data(change.address.resource.type, options)) continue;
    std::string& cause = plan.review.data_destroys[change.address.to_string()] = cause_of_destroy(change);
    if (const InstanceChange* create =
            change.reason == ActionReason::DeleteBecauseEachKey ? only_create_beside(plan, change) : nullptr)
      cause += fmt::format("; if `{}` is this object under a new name, a move keeps it", create->address.to_string());
  }
}

void refuse_data_destroys(const FinishedPlan& with, Diagnostics& diags) {
  if (!with.options.protects_data || with.context.test != nullptr) return;
  for (const InstanceChange& change : with.plan.changes) {
    if (!is_destroy(change.action) || with.options.allows_destroy(change.address) ||
        !holds_data(change.address.resource.type, with.options))
      continue;
    const std::string address = change.address.to_string();
    const std::string cause = cause_of_destroy(change);
    const std::string path(superseded_path(change.address.resource.name));
    diags
        .emit(with.range_of(change), diag::DataDestroyed, is_replace(change.action) ? "replaces" : "destroys", address,
              cause.empty() ? "" : " (" + printable(cause) + ")")
        .address(address)
        .help(fmt::format("`protect_data` is on; to lose its contents, pass `-allow-destroy={}`, or list it in "
                          "`allow_destroy` in `pravoc.hcl`",
                          shell_word(path.empty() ? address : path)));
  }
}

// The list may be for many roots, so a type counts only if this root uses its provider.
void report_unknown_data_types(const FinishedPlan& with, Diagnostics& diags) {
  for (const std::string& type : with.options.data_types) {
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
