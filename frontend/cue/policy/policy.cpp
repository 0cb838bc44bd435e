#include "frontend/cue/policy/policy.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "frontend/cue/policy/idle_rules.h"
#include "frontend/cue/policy/schema_names.h"
#include "frontend/cue/policy/violations.h"
#include "ir/base/sizes.h"
#include "ir/diagnostics/commands.h"
#include "ir/program/cue_addresses.h"

namespace pravo::cue {

namespace {

// Where a violation is, as far as that can be told without a marked value.
struct ViolatedPlace {
  std::string resource;          // empty: the place is in none
  std::string field;             // inside the resource, or else the document
  const Value* value = nullptr;  // null: the document has none there
};

const Value* document_part(const Value& value, const PathStep& step) {
  if (step.kind != PathStep::Kind::Index)
    return value.kind() == ValueKind::Object ? value.find(step.name.view()) : nullptr;
  return value.kind() == ValueKind::Tuple && step.index < value.length() ? &value.element(to_size(step.index))
                                                                         : nullptr;
}

// The address of an entry that describes a resource; else empty.
std::string_view resource_of_entry(const Value& entry) {
  if (entry.kind() != ValueKind::Object || any(entry.marks()) || entry.find("mode") == nullptr) return {};
  const Value* address = entry.find("address");
  const bool usable = address != nullptr && address->kind() == ValueKind::String && !any(address->marks());
  return usable ? address->as_string() : std::string_view();
}

// A label that the document lacks comes from the policy, and is named only if `is_public`.
ViolatedPlace locate_violation(const Value& document, const Path& path, bool is_public) {
  ViolatedPlace place{{}, {}, &document};
  for (const PathStep& step : path) {
    if (place.value == nullptr || any(place.value->marks())) break;
    place.value = document_part(*place.value, step);
    if (place.value == nullptr && !is_public) break;
    if (step.kind == PathStep::Kind::Index)
      append_cue_index(place.field, step.index);
    else
      append_cue_label(place.field, step.name.view());
    if (place.value == nullptr || !place.resource.empty()) continue;
    place.resource = resource_of_entry(*place.value);
    if (!place.resource.empty()) place.field.clear();
  }
  return place;
}

std::string describe_refused(const Value& value) {
  constexpr size_t kLongestQuoted = 200;
  if (any(value.marks())) return "has a sensitive value that is not allowed";
  std::string text;
  if (!any(value.deep_marks())) append_document(text, value, MarkedValues::Hidden);
  return text.empty() || text.size() > kLongestQuoted ? "has a value that is not allowed" : "is " + text;
}

// `shown` is the same violation as an evaluation without the marked values found it; null if that found none.
std::string describe_violation(Violation::Kind kind, const ViolatedPlace& place, const Violation* shown) {
  const std::string subject = place.field.empty() ? "it" : fmt::format("`{}`", place.field);
  if (kind == Violation::Kind::Explicit && shown != nullptr)
    return place.field.empty() ? shown->detail : fmt::format("{}: {}", subject, shown->detail);
  if (place.value == nullptr)
    return subject + (shown != nullptr ? " is not in the plan document" : " lacks a field that the policy requires");
  if (place.value->is_unknown()) return subject + " is not known until apply";
  if (kind == Violation::Kind::Undecided) return subject + " cannot be checked";
  return place.field.empty() ? "it does not satisfy the policy"
                             : fmt::format("{} {}", subject, describe_refused(*place.value));
}

void report_violation(const std::string& policy, const Value& document, const Violation& violation,
                      const Violation* shown, Diagnostics& diags) {
  const std::string detail = shown == nullptr ? "" : shown->detail;
  if (violation.kind == Violation::Kind::Undecided && violation.path.empty()) {
    diags.emit(violation.range, diag::PolicyFailed, policy, detail.empty() ? "an expression has no value" : detail);
    return;
  }
  const ViolatedPlace place = locate_violation(document, violation.path, shown != nullptr);
  auto refusal = diags.emit(violation.range, diag::PolicyRefused, policy,
                            place.resource.empty() ? "the plan" : fmt::format("`{}`", place.resource),
                            describe_violation(violation.kind, place, shown));
  refusal.address(place.resource);
  if (!detail.empty() && violation.kind != Violation::Kind::Explicit) refusal.note({}, detail);
}

}  // namespace

Policy::Policy(std::string path, const Environment& environment, SourceManager& sources, Diagnostics& diags)
    : path_(std::move(path)), sources_(&sources) {
  PackageRequest request;
  request.environment = environment;
  request.files = {path_};
  const size_t errors = diags.error_count();
  packages_ = load_packages(request, sources, diags);
  loaded_ = diags.error_count() == errors;
}

bool Policy::imports(const Policy& other) const {
  if (!loaded_ || !other.loaded_ || other.packages_->root().files.empty()) return false;
  const std::string_view name = sources_->name(other.packages_->root().files.front().id);
  return std::any_of(packages_->all.begin() + 1, packages_->all.end(), [&](const Package& package) {
    return std::ranges::any_of(package.files, [&](const File& file) { return sources_->name(file.id) == name; });
  });
}

bool Policy::check_rules(bool library, std::span<const ProviderSchema* const> schemas, Diagnostics& diags) const {
  if (!loaded_) return true;
  report_idle_rules(*packages_, path_, library, *sources_, diags);
  const PolicyMentions mentions = find_mentions(*packages_);
  for (const SourceRange range : mentions.strings_as_actions)
    diags.emit(range, diag::PolicyIneffective, path_, "compares the list `actions` with a string")
        .help(R"(write `list.Contains(change.actions, "delete")`, or `actions: [...!="delete"]`)");
  check_schema_names(mentions, schemas, path_, diags);
  return !library || has_rules(*packages_);
}

void Policy::judge(const Value& document, Diagnostics& diags) {
  const std::optional<std::vector<Violation>> found =
      find_violations(*packages_, *sources_, document, MarkedValues::Visible);
  if (!found) {
    diags.emit({}, diag::PolicyFailed, path_, "it exceeds a limit on memory, time or depth");
    return;
  }
  if (found->empty()) return;
  // A message or a label may be computed from a marked value, so the words come from an evaluation without them.
  const std::vector<Violation> safe =
      any(document.deep_marks())
          ? find_violations(*packages_, *sources_, document, MarkedValues::Hidden).value_or(std::vector<Violation>())
          : *found;
  for (const Violation& violation : *found) {
    const auto shown = std::ranges::find_if(safe, [&](const Violation& other) {
      return other.kind == violation.kind && other.range == violation.range && other.path == violation.path;
    });
    report_violation(path_, document, violation, shown == safe.end() ? nullptr : &*shown, diags);
  }
}

}  // namespace pravo::cue
