#include "runtime/plan/unknown_provider.h"
#include "runtime/plan/equivalence.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace pravo::runtime {

namespace {

// Whether a part that the plan of the record changes was found changed already, so that a provider would not send it.
bool hides_change(const Value& recorded, const Value& found, const Value& planned) {
  const auto same = [](const Value& a, const Value& b) { return equivalent(a, b, Unset::Empty); };
  if (planned.is_unknown() || same(recorded, planned) || same(recorded, found)) return false;
  const auto has_same_keys = [&](const Value& one) {
    return one.kind() == ValueKind::Object && std::ranges::equal(one.keys().all(), recorded.keys().all());
  };
  // Providers send only the new and the removed elements of a collection.
  if (recorded.kind() != ValueKind::Object || !has_same_keys(found) || !has_same_keys(planned))
    return recorded.is_compound() || found.is_compound() || same(found, planned);
  for (size_t i = 0; i < recorded.length(); ++i)
    if (hides_change(recorded.element(i), found.element(i), planned.element(i))) return true;
  return false;
}

}  // namespace

PlanOutput plan_with_unknown_provider(provider::Provider& provider, PlanInput input) {
  const ProviderDoubt doubt = std::exchange(input.doubt, ProviderDoubt::None);
  PlanOutput as_read = plan_object(provider, input);
  const RefreshOutput& read = as_read.refreshed;
  if (as_read.failed || read.current.equals_raw(read.recorded)) return as_read;
  if (!read.current.is_null() && (input.only_reads || input.config.is_null())) return as_read;
  input.refreshed.reset();
  input.only_reads_changes = input.refresh.refresh = false;
  PlanOutput of_record = plan_object(provider, input);
  of_record.refresh_ignored = read.current.is_null() || (is_replace(as_read.action) && !is_replace(of_record.action));
  if (of_record.refresh_ignored) return of_record;
  if (of_record.failed || !input.import.empty()) return as_read;
  const bool hides =
      of_record.action != Action::NoOp && !is_replace(as_read.action) &&
      (as_read.action != of_record.action || hides_change(read.recorded, read.current, of_record.planned));
  // Other objects must not get the ids of another server.
  if (!hides && doubt != ProviderDoubt::Server) return as_read;
  of_record.of_answer = std::make_shared<PlanOutput>(std::move(as_read));
  return of_record;
}

}  // namespace pravo::runtime
