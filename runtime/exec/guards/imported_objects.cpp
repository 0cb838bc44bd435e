#include "runtime/exec/guards/imported_objects.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/diagnostics/guards.h"
#include "ir/diagnostics/runtime.h"
#include "ir/program/language_traits.h"
#include "runtime/backend/unconfirmed.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

using preflight::ObjectKeys;
using preflight::Sameness;

// Recovery imports what this configuration has created, and has rules of its own.
bool is_declared_import(const FinishedPlan& with, const InstanceChange& change) {
  const auto is_it = [&](const ImportCandidate& one) {
    return with.plan.address_of_unconfirmed(one.object.address) == change.address.to_string();
  };
  return change.is_import() && with.options.survey == nullptr &&
         (with.options.unconfirmed == nullptr || std::ranges::none_of(*with.options.unconfirmed, is_it));
}

std::string how_to_keep(const InstanceChange& import, const InstanceChange& destroy) {
  if (destroy.action != Action::Delete || !destroy.deposed.empty()) return "manage the object at one address only";
  const bool is_specification = traits_of(import.address.resource).path_addresses;
  if (import.address.resource.type == destroy.address.resource.type)
    return is_specification ? "to keep the object, add `$from` with that address"
                            : "to keep the object, use a `moved` block from that address";
  return is_specification ? fmt::format("to keep the object, first run `pravoc state rm {}`",
                                        shell_word(destroy.address.to_string()))
                          : "to keep the object, forget that address with a `removed` block that has `destroy = false`";
}

void report_destroyed(const FinishedPlan& with, const InstanceChange& import, const InstanceChange& destroy,
                      Sameness same, Diagnostics& diags) {
  const std::string address = import.address.to_string();
  const std::string old = destroy.address.to_string();
  if (same == Sameness::Certain) {
    diags
        .emit(with.range_of(import), diag::ImportIdInvalid, address,
              fmt::format("names the object that this plan destroys at `{}`", old))
        .address(address)
        .help(how_to_keep(import, destroy));
  } else if (same == Sameness::Possible) {
    diags
        .emit(with.range_of(import), diag::ImportDestroyed, address,
              fmt::format("destroys `{}`, which has the same id", old))
        .address(address)
        .help(fmt::format("{}; if they are two objects, pass `-allow-destroy={}`", how_to_keep(import, destroy),
                          shell_word(old)));
  }
}

}  // namespace

void refuse_destroyed_imports(const FinishedPlan& with, Diagnostics& diags) {
  // `$import` stands in its resource, so a rename without `$from` takes it along, also where no remote object is lost.
  const bool is_specification = traits_of(with.plan.addresses()).path_addresses;
  preflight::ObjectIdentifier identifier = with.identifier();
  std::vector<std::pair<const InstanceChange*, ObjectKeys>> imports;
  for (const InstanceChange& change : with.plan.changes)
    if (is_declared_import(with, change)) imports.emplace_back(&change, identifier.before(change));
  for (const InstanceChange& destroy : with.plan.changes) {
    if (imports.empty() || !is_destroy(destroy.action) || with.options.allows_destroy(destroy.address)) continue;
    const ObjectKeys old = identifier.before(destroy);
    for (const auto& [import, keys] : imports) {
      const bool is_taken_along = is_specification && destroy.action == Action::Delete && !old.id.empty() &&
                                  keys.provider == old.provider && keys.type == old.type && import->import.id == old.id;
      if (import != &destroy && (old.is_remote || is_taken_along))
        report_destroyed(with, *import, destroy, is_taken_along ? Sameness::Certain : sameness(keys, old), diags);
    }
  }
}

void report_changed_imports(const FinishedPlan& with, Diagnostics& diags) {
  preflight::ObjectIdentifier identifier = with.identifier();
  for (const InstanceChange& change : with.plan.changes) {
    if (change.action == Action::NoOp || !is_declared_import(with, change)) continue;
    const ObjectKeys found = identifier.before(change);
    if (!found.is_remote) continue;
    const std::string address = change.address.to_string();
    if (change.action == Action::Update && have_other_names(found, identifier.after(change)))
      diags.emit(with.range_of(change), diag::ImportRenames, address).address(address);
    if (is_destroy(change.action) && change.reason != ActionReason::ReplaceByRequest &&
        !with.options.allows_destroy(change.address))
      diags.emit(with.range_of(change), diag::ImportDestroyed, address, "destroys it to replace it")
          .address(address)
          .help(fmt::format("check the id, and match or ignore the arguments that force the replacement; to accept it, "
                            "pass `-allow-destroy={}`",
                            shell_word(address)));
  }
}

}  // namespace pravo::runtime
