#include "runtime/exec/guards/imported_objects.h"

#include <map>

#include <fmt/format.h>

#include "ir/diagnostics/runtime.h"
#include "ir/program/language_traits.h"
#include "runtime/plan/object_parts.h"

namespace pravo::runtime {

// `$import` stands in its resource, so a rename without `$from` takes it along. The apply would then destroy the object
// that it has just imported.
void refuse_destroyed_imports(const FinishedPlan& with, Diagnostics& diags) {
  if (!traits_of(with.plan.addresses()).path_addresses) return;
  using Key = std::tuple<std::string_view, std::string_view, std::string_view>;
  const auto key_of_object = [](const InstanceChange& change) {
    return Key(change.provider, change.address.resource.type, id_of(change.before));
  };
  std::map<Key, const InstanceChange*> imported;
  for (const InstanceChange& change : with.plan.changes)
    if (change.is_import() && !id_of(change.before).empty()) imported.emplace(key_of_object(change), &change);
  for (const InstanceChange& change : with.plan.changes) {
    const auto found = change.action == Action::Delete ? imported.find(key_of_object(change)) : imported.end();
    // Some types give all objects one id.
    if (found == imported.end() ||
        (found->second->import.id != id_of(change.before) && !found->second->before.equals_raw(change.before)))
      continue;
    const std::string address = found->second->address.to_string();
    diags
        .emit(with.graph.info(with.graph.find(address)).range, diag::ImportIdInvalid, address,
              fmt::format("names the object that this plan destroys at `{}`", change.address.to_string()))
        .address(address)
        .help("to keep the object, add `$from` with that address");
  }
}

}  // namespace pravo::runtime
