#include "tools/pravoc/formats/drift_output.h"

#include <algorithm>

#include <fmt/format.h>

#include "runtime/support/json_members.h"
#include "runtime/support/visible.h"

namespace pravo::cli {

namespace {

using driver::RootDrift;

std::string no_drift_reason(const driver::ReviewChange& change) {
  return change.is_gone ? "no drift: it is excluded, or is a local file that a new checkout lacks"
                        : "no drift: the configuration does not depend on it";
}

std::string_view drift_status(const RootDrift& root) {
  return !root.errors.empty() ? "failed" : root.drift.empty() ? "clean" : "drifted";
}

std::string drift_summary(std::span<const RootDrift> roots) {
  const auto count = [&](std::string_view status) { return std::ranges::count(roots, status, drift_status); };
  return fmt::format("Roots: {} with drift, {} clean, {} not read completely.",
                     std::ranges::count_if(roots, [](const RootDrift& root) { return !root.drift.empty(); }),
                     count("clean"), count("failed"));
}

std::string other_changes_note(std::span<const RootDrift> roots, bool all) {
  size_t count = 0;
  for (const RootDrift& root : roots) count += root.others.size();
  return all || count == 0
             ? ""
             : fmt::format("Objects with other changes, which are no drift: {}. `-all` shows them.\n", count);
}

std::string drift_lines(const driver::ReviewChange& change, bool is_drift) {
  std::string out = fmt::format("  {} {}{}{}{}\n", change.is_gone ? "deleted" : "changed", change.address,
                                change.attributes.empty() ? "" : ": ", change.attributes,
                                is_drift ? "" : fmt::format(" ({})", no_drift_reason(change)));
  for (const driver::ReviewLine& line : change.diff) out += fmt::format("  {}\n", line.text);
  return out;
}

std::string drifted_object_json(const driver::ReviewChange& change) {
  runtime::JsonMembers out;
  out.text("address", change.address);
  out.text("change", change.is_gone ? "deleted" : "changed");
  out.raw("attributes", runtime::json_list(change.drifted, runtime::json_text));
  return out.object();
}

}  // namespace

std::string drift_text(std::span<const RootDrift> roots, bool all) {
  std::string out;
  for (const RootDrift& root : roots) {
    out += fmt::format("{}: {}.\n", runtime::visible_line(root.root.label()),
                       root.errors.empty() ? fmt::format("drift in {} of {} objects", root.drift.size(), root.objects)
                                           : "not read completely");
    for (const std::string& error : root.errors) out += fmt::format("  error: {}\n", error);
    for (const driver::ReviewChange& change : root.drift) out += drift_lines(change, true);
    for (size_t i = 0; all && i < root.others.size(); ++i) out += drift_lines(root.others[i], false);
  }
  return fmt::format("{}\n{}\n{}", out, drift_summary(roots), other_changes_note(roots, all));
}

std::string drift_json(std::span<const RootDrift> roots, bool all) {
  const auto root_json = [&](const RootDrift& root) {
    runtime::JsonMembers out;
    out.text("directory", root.root.directory);
    out.optional_text("environment", root.root.environment);
    out.text("status", drift_status(root));
    out.count("objects", root.objects);
    out.raw("errors", runtime::json_list(root.errors, runtime::json_text));
    out.raw("drift", runtime::json_list(root.drift, drifted_object_json));
    out.count("other_count", root.others.size());
    if (all) out.raw("others", runtime::json_list(root.others, drifted_object_json));
    return out.object();
  };
  return fmt::format(R"({{"format_version":"1.0","roots":{}}})", runtime::json_list(roots, root_json)) + '\n';
}

std::string drift_markdown(std::span<const RootDrift> roots, bool all) {
  driver::Review review;
  review.is_about_drift = true;
  review.summary = drift_summary(roots);
  review.footer = other_changes_note(roots, all) +
                  "`pravoc plan` shows what an apply would do, and any value that is withheld here.\n";
  for (const bool is_drift : {true, false})
    for (const RootDrift& root : roots.first(is_drift || all ? roots.size() : 0))
      for (driver::ReviewChange change : is_drift ? root.drift : root.others) {
        change.address.insert(0, runtime::visible_line(root.root.label()) + ": ");
        if (!is_drift) change.reasons = {no_drift_reason(change)};
        review.changes.push_back(std::move(change));
      }
  for (const RootDrift& root : roots)
    for (const std::string& error : root.errors)
      review.errors.push_back(
          {"Not read completely:", fmt::format("{}: {}", runtime::visible_line(root.root.label()), error)});
  return driver::review_markdown(review);
}

}  // namespace pravo::cli
