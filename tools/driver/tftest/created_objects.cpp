#include "tools/driver/tftest/created_objects.h"

#include <algorithm>

#include "ir/diagnostics/preflight.h"
#include "ir/diagnostics/testing.h"
#include "runtime/mocks/object_origin.h"
#include "runtime/plan/object_name.h"
#include "runtime/plan/object_parts.h"
#include "runtime/plan/secret_flow.h"
#include "tools/driver/tftest/doubles.h"

namespace pravo::driver {

void CreatedObjects::add(const runtime::State& state) {
  const std::lock_guard lock(mutex_);
  state.for_each([&](const runtime::StateResource& resource) {
    for (const runtime::StateInstance& instance : resource.instances)
      if (resource.address.mode == ResourceMode::Managed && instance.current && instance.current->value &&
          !is_double(*instance.current)) {
        if (const std::string_view id = runtime::id_of(*instance.current->value); !id.empty())
          ids_.emplace(resource.address.type, id);
        if (const std::string_view name = runtime::conventional_name(*instance.current->value); !name.empty())
          names_.emplace(resource.address.type, name);
      }
  });
}

bool CreatedObjects::allows_imports(const runtime::Plan& plan, provider::Registry& providers, Diagnostics& diags) {
  const std::lock_guard lock(mutex_);
  bool out = true;
  for (const runtime::InstanceChange& change : plan.changes) {
    if (!change.is_import() || runtime::object_origin(change.planned_private) == runtime::ObjectOrigin::Mocked ||
        ids_.contains({change.address.resource.type, std::string(runtime::id_of(change.before))}))
      continue;
    const std::optional<ProviderConfigAddress> config = ProviderConfigAddress::parse(change.provider);
    if (const provider::Provider* provider = config ? providers.unconfigured(config->provider) : nullptr;
        provider != nullptr && !provider->has_objects())
      continue;
    const std::string address = change.address.to_string();
    diags.emit({}, diag::TestImportsObject, address).address(address);
    out = false;
  }
  return out;
}

// The suite has made an object of that name, or the parent: a new database has the schema `public`.
bool CreatedObjects::is_own(const runtime::InstanceChange& create) const {
  const std::string name(runtime::conventional_name(create.after));
  if (names_.contains({create.address.resource.type, name})) return true;
  return std::ranges::any_of(create.after.elements(), [&](const Value& argument) {
    const std::string text = runtime::scalar_text(argument);
    return std::ranges::any_of(ids_, [&](const auto& own) {
      return own.second == text && (text != name || own.first == create.address.resource.type);
    });
  });
}

void CreatedObjects::guard_unknown_names(runtime::Plan& plan) {
  const std::lock_guard lock(mutex_);
  for (const runtime::InstanceChange& change : plan.changes)
    if (change.action == runtime::Action::Create && runtime::conventional_name(change.after).empty() && !is_own(change))
      plan.review.guarded_creates.insert(change.address.to_string());
  std::erase_if(plan.preflight.checks, [&](const runtime::PreflightResult& result) {
    return !plan.review.guarded_creates.contains(result.address);
  });
}

void CreatedObjects::judge_creates(const runtime::Plan& plan, Diagnostics& found) {
  const std::lock_guard lock(mutex_);
  found.revise([&](Diagnostic& d) {
    if (d.kind != diag::AlreadyExists.kind)
      return d.kind != diag::ProbablyTaken.kind && d.kind != diag::DuplicateIdentity.kind &&
             d.kind != diag::PreflightNotChecked.kind && d.kind != diag::InvalidPreflightRule.kind;
    const auto create = std::ranges::find_if(plan.changes, [&](const runtime::InstanceChange& change) {
      return change.action == runtime::Action::Create && change.address.to_string() == d.address;
    });
    // An error has stopped its create already.
    if (d.severity != Severity::Error && (create == plan.changes.end() || is_own(*create))) return false;
    d.severity = Severity::Error;
    d.notes = {{{}, "the test has not created it; this run could take it over, and the clean-up would destroy it"}};
    d.help = "give the test another name or another server, mock the object, or give the run `command = plan`";
    return true;
  });
}

}  // namespace pravo::driver
