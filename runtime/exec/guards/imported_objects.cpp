#include "runtime/exec/guards/imported_objects.h"

#include <algorithm>

#include "ir/diagnostics/guards.h"
#include "ir/program/language_traits.h"
#include "runtime/backend/unconfirmed.h"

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

}  // namespace

void object_for_imports(const FinishedPlan& with, std::span<Verdict> verdicts) {
  // `$import` stands in its resource, so a rename without `$from` takes it along, also where no remote object is lost.
  const bool is_specification = traits_of(with.plan.addresses()).path_addresses;
  preflight::ObjectIdentifier identifier = with.identifier();
  for (const InstanceChange& import : with.plan.changes) {
    if (!is_declared_import(with, import)) continue;
    const ObjectKeys keys = identifier.before(import);
    for (Verdict& verdict : verdicts) {
      const ObjectKeys& old = verdict.keys;
      const auto object = [&](Objection::Kind kind, bool is_proved) {
        verdict.objections.push_back({kind, is_proved, with.range_of(import), import.address.to_string(), &import});
      };
      if (verdict.destroy == &import) {
        if (!preflight::is_trigger_type(old.type) && import.reason != ActionReason::ReplaceByRequest)
          object(Objection::Kind::ReplacedImport, true);
      } else if (is_specification && verdict.destroy->action == Action::Delete && !old.id.empty() &&
                 keys.provider == old.provider && keys.type == old.type && import.import.id == old.id) {
        object(Objection::Kind::Import, true);
      } else if (const Sameness same = sameness(verdict.keys, keys); old.is_remote && same >= Sameness::Possible) {
        object(Objection::Kind::Import, same == Sameness::Certain);
      }
    }
  }
}

void add_renamed_imports(const FinishedPlan& with, std::vector<Hazard>& out) {
  preflight::ObjectIdentifier identifier = with.identifier();
  for (const InstanceChange& change : with.plan.changes) {
    if (change.action != Action::Update || !is_declared_import(with, change)) continue;
    const std::string address = change.address.to_string();
    const ObjectKeys keys = identifier.before(change);
    if (!keys.is_remote || !have_other_names(keys, identifier.after(change))) continue;
    Diagnostics found;
    found.emit(with.range_of(change), diag::ImportRenames, address).address(address);
    out.push_back({.finding = found.all().front(), .address = address});
  }
}

}  // namespace pravo::runtime
