#include "runtime/show/change_list.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "ir/base/check.h"
#include "ir/program/cue_addresses.h"
#include "ir/program/language_traits.h"
#include "runtime/diff/diff.h"
#include "runtime/plan/equivalence.h"
#include "runtime/plan/rules.h"
#include "runtime/redact/secret_filter.h"
#include "runtime/show/change_remarks.h"
#include "runtime/show/change_text.h"
#include "runtime/show/invocations.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

RowKind row_kind(const InstanceChange& change) {
  switch (change.action) {
    case Action::NoOp:
      return change.is_import() ? RowKind::Import : RowKind::Move;
    case Action::Create:
    case Action::ForgetThenCreate:
      return RowKind::Create;
    case Action::Read:
      return RowKind::Read;
    case Action::Update:
      return RowKind::Update;
    case Action::DeleteThenCreate:
    case Action::CreateThenDelete:
      return RowKind::Replace;
    case Action::Delete:
      return RowKind::Destroy;
    case Action::Forget:
      return RowKind::Forget;
  }
  PRAVOC_UNREACHABLE();
}

// The keys inside a sensitive value are part of the secret.
std::string public_path(const InstanceChange& change, std::span<const PathStep> path) {
  size_t length = std::min<size_t>(1, path.size());
  for (; length < path.size(); ++length) {
    const Value* before = follow_path(change.before, path.first(length));
    const Value* after = follow_path(change.after, path.first(length));
    if ((before != nullptr && any(before->marks())) || (after != nullptr && any(after->marks()))) break;
  }
  std::string text = path_to_string(path.first(length));
  return text.starts_with('.') ? text.substr(1) : text;
}

std::string replacement_reason(const InstanceChange& change) {
  std::vector<std::string> paths;
  for (const Path& path : change.replace_paths) {
    std::string text = public_path(change, path);
    if (!text.empty() && std::ranges::find(paths, text) == paths.end()) paths.push_back(std::move(text));
  }
  if (paths.empty()) return "the provider cannot update it in place";
  return fmt::format("because {} cannot be updated in place", fmt::join(paths, ", "));
}

// The id of a `random_password` is the password.
bool is_secret_id(const InstanceChange& change) {
  return std::ranges::count(secret_texts({&change.before, 1}), change.import.id, &Str::view) > 0;
}

std::vector<std::string> change_reasons(const PublishedPlan& plan, const InstanceChange& change, ReasonDetail detail) {
  std::vector<std::string> reasons;
  std::string reason = reason_sentence(change);
  if (change.action == Action::Forget) reason = "removed from the state, but not destroyed";
  if (reason.empty() && change.action == Action::Delete)
    reason = plan.whole().mode == PlanMode::Destroy ? "as requested with -destroy" : "it is no longer configured";
  const bool forced = is_replace(change.action) && (reason.empty() || !change.replace_paths.empty());
  if (!reason.empty()) reasons.push_back(std::move(reason));
  if (detail == ReasonDetail::Full && forced) reasons.push_back(replacement_reason(plan.shown(change)));
  if (detail == ReasonDetail::Full && !change.cause.empty()) reasons.push_back("cause: " + change.cause);
  if (change.action == Action::CreateThenDelete) reasons.emplace_back("the replacement is created first");
  if (change.keeps_deposed) reasons.emplace_back(kKeepsDeposed);
  if (change.action == Action::ForgetThenCreate)
    reasons.emplace_back("the old object is removed from the state, but not destroyed");
  if (change.is_import())
    reasons.push_back(
        fmt::format("imported {} {}", change.import.id.empty() ? "by identity" : "from",
                    is_secret_id(change) ? std::string(SecretFilter::kShown) : plan.message(change.import.text())));
  if (destroys_imported(change)) reasons.emplace_back(kDestroysImported);
  if (change.has_moved() && change.reason != ActionReason::DeleteBecauseNoMoveTarget)
    reasons.push_back(fmt::format("moved from {}", change.previous_address));
  if (only_marks_change(change)) reasons.emplace_back("only sensitivity changes");
  for (std::string& text : reasons) text = visible_line(text);
  return reasons;
}

// Names only the top level, whose names come from the schema. Keys further down can be secret.
std::string changed_attribute_names(const InstanceChange& change) {
  if (change.action != Action::Update && !is_replace(change.action)) return {};
  if (!change.before.is_keyed() || !change.after.is_keyed()) return {};
  // A write-only argument can force a replacement although it is null on both sides.
  std::set<std::string_view> forcing;
  for (const Path& path : change.replace_paths)
    if (!path.empty()) forcing.insert(path.front().name.view());
  std::vector<std::string> names;
  names.reserve(forcing.size());
  for (const std::string_view name : forcing) names.push_back(written_key(name) + " (forces replacement)");
  size_t unknown = 0;
  for (size_t i = 0; i < change.after.length(); ++i) {
    const std::string_view name = change.after.key(i).view();
    const Value* before = change.before.find(name);
    const Value& after = change.after.element(i);
    const bool same = before == nullptr || before->is_null() ? after.is_null() : same_value(*before, after);
    if (same || forcing.contains(name)) continue;
    // The old SDK reads a zero value for each argument that is not set.
    if (is_replace(change.action) && before != nullptr && !before->is_null() && !after.has_type(TypeKind::Dynamic) &&
        before->deep_marks() == after.deep_marks() && equivalent(*before, after))
      continue;
    // A replacement makes every computed attribute unknown, and some types have dozens.
    if (after.is_unknown() && is_replace(change.action))
      ++unknown;
    else
      names.push_back(written_key(name));
  }
  for (const std::string& name : change.write_only)
    if (!forcing.contains(name)) names.push_back(visible_line(name) + " (write-only)");
  if (unknown > 0) names.push_back(fmt::format("{} known after apply", unknown));
  return fmt::format("{}", fmt::join(names, ", "));
}

ChangeRow row_at(RowKind kind, const InstanceAddress& address) {
  ChangeRow row;
  row.kind = kind;
  row.address = visible_line(address.to_string());
  row.block = visible_line(address.resource.static_text());
  row.module = visible_line(address.resource.module->static_text());
  return row;
}

ChangeRow instance_row(const PublishedPlan& plan, const InstanceChange& change, ReasonDetail detail) {
  ChangeRow row = row_at(row_kind(change), change.address);
  if (!change.deposed.empty()) row.address += fmt::format(" (deposed object {})", visible_line(change.deposed));
  if (traits_of(plan.whole().addresses()).path_addresses) row.type = visible_line(change.address.resource.type);
  row.imported = change.is_import();
  row.moved = change.has_moved();
  row.attributes = changed_attribute_names(change);
  row.reasons = change_reasons(plan, change, detail);
  return row;
}

ChangeRow drift_row(const PublishedPlan& plan, const InstanceChange& change) {
  ChangeRow row = instance_row(plan, change, ReasonDetail::Brief);
  if (change.action == Action::NoOp) return row;
  row.kind = RowKind::Drift;
  row.is_gone = change.action == Action::Delete;
  // Other plans have their moves among the changes.
  row.moved = row.moved && plan.whole().mode == PlanMode::RefreshOnly;
  row.reasons = {
      fmt::format("{} outside of this configuration", change.action == Action::Delete ? "deleted" : "changed")};
  if (row.moved) row.reasons.push_back(visible_line("moved from " + change.previous_address));
  return row;
}

}  // namespace

std::string_view row_kind_text(RowKind kind) {
  constexpr std::array<std::string_view, 12> kNames = {"destroy", "replace", "forget", "update", "create", "import",
                                                       "move",    "read",    "defer",  "invoke", "output", "drift"};
  return kNames[static_cast<size_t>(kind)];
}

std::vector<ListedChange> list_changes(const PublishedPlan& published, std::span<const InstanceChange> drift,
                                       ReasonDetail detail) {
  const Plan& plan = published.whole();
  std::vector<ListedChange> list;
  for (const InstanceChange& change : drift) list.push_back({drift_row(published, change), &change});
  const ChangeRemarks remarks(published);
  const std::set<std::string_view> lost = plan.review.lost_objects();
  for (const InstanceChange& change : plan.changes) {
    if (!change.is_news()) continue;
    ChangeRow row = instance_row(published, change, detail);
    std::ranges::move(remarks.of(change), std::back_inserter(row.reasons));
    row.holds_data = row.destroys() && lost.contains(change.address.to_string());
    if (row.holds_data) row.reasons.insert(row.reasons.begin(), "it holds data or keys");
    list.push_back({std::move(row), &change});
  }
  for (const DeferredChange& change : plan.deferrals.changes) {
    ChangeRow row;
    row.kind = RowKind::Defer;
    row.address = row.block = visible_line(change.address);
    row.module = visible_line(change.module);
    if (traits_of(plan.addresses()).path_addresses) row.type = visible_line(change.type);
    row.reasons = {visible_line(change.why)};
    for (size_t i = 0; detail == ReasonDetail::Full && i < change.notes.size(); ++i)
      row.reasons.push_back(visible_line(change.notes[i]));
    list.push_back({std::move(row), &change});
  }
  for (const ActionInvocation& invocation : plan.invocations) {
    ChangeRow row = row_at(RowKind::Invoke, invocation.address);
    row.reasons = {visible_line(invocation_reason(invocation))};
    list.push_back({std::move(row), &invocation});
  }
  for (const OutputChange& change : plan.outputs) {
    if (change.action == Action::NoOp) continue;
    ChangeRow row;
    row.kind = RowKind::Output;
    row.address = visible_line(plan.addresses().named(NameKind::Output, change.name));
    list.push_back({std::move(row), &change});
  }
  std::stable_sort(list.begin(), list.end(), [](const auto& a, const auto& b) {
    return std::pair(!a.row.holds_data, a.row.kind) < std::pair(!b.row.holds_data, b.row.kind);
  });
  return list;
}

}  // namespace pravo::runtime
