#include "tools/pravoc/formats/preview_output.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "runtime/show/losses.h"
#include "runtime/support/json_members.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/root_description.h"

namespace pravo::cli {

namespace {

using driver::RootPreview;

std::string preview_summary(const driver::Preview& preview) {
  runtime::PlanCounts total;
  size_t deferred = 0;
  size_t moves = 0;
  std::map<RootPreview::Status, size_t> roots;
  for (const RootPreview& root : preview.roots) {
    ++roots[root.status];
    total.import += root.counts.import;
    total.forget += root.counts.forget;
    total.add += root.counts.add;
    total.change += root.counts.change;
    total.destroy += root.counts.destroy;
    moves += static_cast<size_t>(std::ranges::count_if(root.review.changes, &driver::ReviewChange::moved));
    deferred += root.review.count(runtime::RowKind::Defer);
  }
  std::vector<std::string> parts;
  parts.reserve(roots.size());
  for (const auto& [status, count] : roots)
    parts.push_back(
        fmt::format("{} {}", count, status == RootPreview::Status::Changes ? "with changes" : status_text(status)));
  if (parts.empty()) return "No root is selected.";
  std::string others;
  for (const auto& [name, count] :
       {std::pair<std::string_view, size_t>{"Moves", moves}, {"Imports", total.import}, {"To forget", total.forget}})
    if (count > 0) others += fmt::format(" {}: {}.", name, count);
  return fmt::format("Roots: {}. In total: {} to add, {} to change, {} to destroy, {} deferred.{}",
                     fmt::join(parts, ", "), total.add, total.change, total.destroy, deferred, others);
}

std::string root_label(const RootPreview& root) {
  if (!root.environment.empty())
    return runtime::visible_line(driver::with_environment(root.directory, root.environment));
  const std::string& workspace = root.review.workspace;
  return runtime::visible_line(root.directory) +
         (workspace.empty() || workspace == "default" ? "" : " (workspace " + workspace + ")");
}

std::string root_headline(const RootPreview& root) {
  switch (root.status) {
    case RootPreview::Status::Unchanged:
      return "No changes.";
    case RootPreview::Status::Changes:
      return root.review.summary;
    case RootPreview::Status::Unresolved:
      return "May change, because a link is not resolved.";
    case RootPreview::Status::Deferred:
      return "Deferred until the roots that it reads are applied.";
    case RootPreview::Status::Blocked:
      return "Not planned, because it needs the outputs of another root.";
    case RootPreview::Status::Failed:
      break;
  }
  return root.review.summary == runtime::kPlanRefused ? root.review.summary : "Planning failed.";
}

std::string preview_change_json(const driver::ReviewChange& change) {
  return fmt::format(R"({{"address":{},"action":"{}","reasons":{}{}{}}})", runtime::json_text(change.address),
                     runtime::row_kind_text(change.kind), runtime::json_list(change.reasons, runtime::json_text),
                     change.holds_data ? R"(,"holds_data":true)" : "", change.is_harmless ? R"(,"harmless":true)" : "");
}

std::string preview_root_json(const RootPreview& root) {
  const auto texts = [](const std::vector<std::string>& list) { return runtime::json_list(list, runtime::json_text); };
  return fmt::format(
      R"({{"directory":{},{}"status":"{}","reads":{},"unresolved":{},"errors":{},"warnings":{},"changes":{}}})",
      runtime::json_text(root.directory),
      root.environment.empty() ? "" : fmt::format(R"("environment":{},)", runtime::json_text(root.environment)),
      status_text(root.status), texts(root.reads), texts(root.unresolved), texts(root.errors),
      runtime::json_list(
          root.review.warnings,
          [](const driver::ReviewWarning& one) { return runtime::json_text(one.sentence + ' ' + one.detail); }),
      runtime::json_list(root.review.changes, preview_change_json));
}

}  // namespace

std::string change_lines(const driver::ReviewChange& change, bool with_diff) {
  std::string out = fmt::format("  {:<7} {}{}{}\n", runtime::row_kind_text(change.kind), change.address,
                                change.attributes.empty() ? "" : ": ", change.attributes);
  for (const std::string& reason : change.reasons) out += fmt::format("          # {}\n", reason);
  for (size_t i = 0; with_diff && i < change.diff.size(); ++i) out += fmt::format("  {}\n", change.diff[i].text);
  return out;
}

std::string preview_text(const driver::Preview& preview, bool with_diffs) {
  std::string out;
  for (const RootPreview& root : preview.roots) {
    out += fmt::format("{}: {}\n", root_label(root), root_headline(root));
    for (const std::string& error : root.errors) out += fmt::format("  error: {}\n", error);
    for (const std::string& link : root.unresolved)
      out += fmt::format("  unresolved: {}\n", runtime::visible_line(link));
    for (const driver::ReviewChange& change : root.review.changes) out += change_lines(change, with_diffs);
    if (!root.review.moves.empty()) out += '\n' + root.review.moves;
  }
  if (!preview.id.empty() && std::ranges::any_of(preview.roots, [](const RootPreview& root) {
        return root.review.count(runtime::RowKind::Defer) > 0 || root.status == RootPreview::Status::Deferred;
      }))
    out += "\nThe apply may stop at a root with deferred blocks. Plan again after it, to approve those.\n";
  if (!preview.id.empty()) {
    const driver::Review all = joined_review(preview);
    for (const driver::ReviewWarning& warning : all.warnings)
      out += fmt::format("\n{} {}\n", warning.sentence, warning.detail);
    if (const std::string note = all.withheld_note(); with_diffs && !note.empty()) out += fmt::format("\n{}\n", note);
  }
  return out + (out.empty() ? "" : "\n") + preview_summary(preview) + '\n';
}

std::string preview_destroys(const driver::Preview& preview, bool color) {
  std::vector<std::string> losses;
  std::vector<std::string> others;
  for (const RootPreview& root : preview.roots)
    for (const driver::ReviewChange& change : root.review.changes)
      if (change.destroys())
        (change.holds_data ? losses : others).push_back(fmt::format("{}: {}", root_label(root), change.address));
  return runtime::destroy_reminder(losses, others, color);
}

std::string preview_json(const driver::Preview& preview) {
  const bool errored = !preview.has_all_plans();
  return fmt::format(R"({{"format_version":"1.0","errored":{},"roots":{},"deleted":{},"abandoned":{}}})", errored,
                     runtime::json_list(preview.roots, preview_root_json),
                     runtime::json_list(preview.listing.deleted, runtime::json_text),
                     runtime::json_list(preview.listing.abandoned, runtime::json_text)) +
         '\n';
}

driver::Review joined_review(const driver::Preview& preview) {
  driver::Review all;
  all.summary = preview_summary(preview);
  all.footer = preview.id.empty() ? "This is a preview. Each root is planned again before it is applied.\n"
               : preview.has_all_plans()
                   ? "Each root is planned again, and applied only if it stays within these changes.\n"
                   : "This change set cannot be applied.\n";
  all.missing_sources = "A change set has no graph and no paths of secrets; a saved plan of one root has both";
  for (const std::string& label : preview.listing.abandoned)
    all.warnings.push_back(
        {"A state is no longer used. Unless it was migrated or destroyed, its objects are left behind:",
         runtime::visible_line(label)});
  for (const affected::OmittedRoot& root : preview.listing.omitted)
    if (root.kind == affected::OmittedRoot::Kind::Unit)
      all.warnings.push_back({"Only Terragrunt can apply this unit:", runtime::visible_line(root.directory)});
  for (const std::string& directory : preview.listing.deleted)
    all.warnings.push_back({"A root was deleted, and no plan destroys its objects:", runtime::visible_line(directory)});
  for (const RootPreview& root : preview.roots) {
    const std::string prefix = root_label(root) + ": ";
    all.failed |= !root.has_plan();
    for (const driver::ReviewWarning& error : root.review.errors)
      all.errors.push_back({root_headline(root), prefix + error.detail, error.help});
    if (!root.has_plan() && root.review.errors.empty())
      all.errors.push_back({root_headline(root), prefix + (root.errors.empty() ? "" : root.errors.front())});
    for (const std::string& link : root.unresolved)
      all.warnings.push_back({"A link is not resolved, so more may change:", prefix + runtime::visible_line(link)});
  }
  for (const RootPreview& root : preview.roots) {
    const std::string prefix = root_label(root) + ": ";
    const driver::Review& review = root.review;
    all.created = std::max(all.created, review.created);
    all.unchanged += review.unchanged;
    all.withheld_secrets += review.withheld_secrets;
    all.withheld_old_values += review.withheld_old_values;
    all.guesses.insert(review.guesses.begin(), review.guesses.end());
    for (const driver::ReviewStoredSecret& secret : review.stored)
      all.stored.emplace_back(secret).address.insert(0, prefix);
    for (const driver::ReviewWarning& warning : review.warnings)
      all.warnings.push_back(
          {warning.sentence, warning.detail.empty() ? root_label(root) : prefix + warning.detail, warning.help});
    for (const driver::ReviewChange& change : review.changes)
      all.changes.emplace_back(change).address.insert(0, prefix);
    if (!review.preflight.empty()) all.preflight.mode = review.preflight.mode;
    for (const auto& [type, creates] : review.preflight.uncovered) all.preflight.uncovered[type] += creates;
    for (const runtime::PreflightResult& result : review.preflight.checks)
      all.preflight.checks.emplace_back(result).address.insert(0, prefix);
  }
  std::stable_partition(all.warnings.begin(), all.warnings.end(),
                        [](const auto& one) { return one.sentence == runtime::kDestroysData; });
  std::ranges::stable_sort(all.changes, {}, &driver::ReviewChange::kind);
  return all;
}

}  // namespace pravo::cli
