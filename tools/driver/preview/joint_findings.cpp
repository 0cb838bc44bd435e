#include "tools/driver/preview/joint_findings.h"

#include <functional>

#include <fmt/format.h>

#include "ir/diagnostics/guards.h"
#include "ir/diagnostics/repository.h"
#include "runtime/exec/guards/root_moves.h"
#include "runtime/show/losses.h"
#include "runtime/support/visible.h"
#include "tools/driver/preview/deployed_readers.h"
#include "tools/driver/preview/moving_environments.h"

namespace pravo::driver {

namespace {

using Hazards = std::vector<std::vector<runtime::Hazard>>;  // by root

// The state has the objects of commits that the checkout lacks, and a plan takes them for removed.
void add_outdated_roots(const affected::RootQuery& query, const Preview& preview,
                        std::span<const runtime::RootObjects> objects, Hazards& found) {
  if (query.since.empty() || std::ranges::all_of(objects, [](const auto& root) { return root.destroys.empty(); }))
    return;
  const affected::AffectedRoots behind =
      find_runnable_roots({query.arguments, {query.since.front()}, query.environment, {}, true});
  Diagnostics warning;
  warning.emit({}, diag::BranchBehind, printable(query.since.front()));
  for (size_t i = 0; i < preview.roots.size(); ++i)
    if (std::ranges::count(behind.roots, preview.roots[i].label(), &affected::AffectedRoot::label) > 0)
      for (const runtime::Hazard& destroy : objects[i].destroys)
        found[i].emplace_back(destroy).finding = warning.all().front();
}

Hazards hazards_of_destroy(const affected::RootQuery& query, std::span<const runtime::RootObjects> objects,
                           const Preview& preview, const Environment& process) {
  Hazards out = runtime::find_unfinished_moves(objects);
  std::set<std::string> destroyed;
  for (const RootPreview& root : preview.roots) destroyed.insert(root.label());
  if (destroyed.empty()) return out;
  const DeployedReaders readers(preview.roots.front().directory, query.environment, process);
  for (size_t i = 0; i < out.size(); ++i)
    if (preview.roots[i].counts.destroy > 0)
      out[i].append_range(readers.hazards_of(preview.roots[i].label(), destroyed));
  return out;
}

void add_moves(std::span<const runtime::RootObjects> objects, const Environment& process, Preview& preview,
               Hazards& hazards) {
  std::vector<runtime::RootMoves> moves =
      runtime::find_moves_between(objects, std::bind_back(find_waiting_environments, std::cref(process)));
  std::set<std::string> shown;  // directories
  for (size_t i = 0; i < moves.size(); ++i) {
    hazards[i].append_range(moves[i].hazards);
    RootPreview& root = preview.roots[i];
    root.review.moves += moves[i].obstacle;
    if (moves[i].blocks.empty()) continue;
    root.proposed += (root.proposed.empty() ? "" : "\n") + moves[i].blocks.substr(0, moves[i].blocks.size() - 1);
    if (!shown.insert(root.directory).second) continue;
    root.review.moves +=
        "Some objects seem to move between roots. If they are the same, add these blocks, which "
        "`-generate-moves-out=FILE` writes to each root:\n\n" +
        moves[i].blocks;
  }
}

// Where lookups form a cycle, a reader may be planned and applied before the root that it reads.
void add_late_lookups(Preview& preview) {
  for (size_t i = 0; i < preview.roots.size(); ++i)
    for (const std::string& label : preview.listing.roots[i].lookups) {
      RootPreview& root = preview.roots[i];
      const auto other = std::ranges::find(preview.roots, label, &RootPreview::label);
      if (other == preview.roots.end() || other->status != RootPreview::Status::Changes) continue;
      if (!std::ranges::contains(preview.listing.roots[i].earlier, label)) add_changing_lookup(root, label);
      if (root.status == RootPreview::Status::Unchanged && !root.lookups.empty())
        root.status = RootPreview::Status::Unresolved;
    }
}

}  // namespace

void add_root_findings(RootPreview& root, const std::vector<runtime::PlanFinding>& findings) {
  add_review_findings(root.review, findings);
  for (const runtime::PlanFinding& finding : findings)
    if (finding.severity == Severity::Error) root.errors.push_back(runtime::visible_line(finding.text()));
}

void add_changing_lookup(RootPreview& root, const std::string& other) {
  root.lookups.push_back(other);
  root.unresolved.push_back(
      fmt::format("its data sources find objects of `{}`, which has changes that they cannot see yet", other));
}

void judge_together(const affected::RootQuery& query, std::span<const runtime::RootObjects> objects, RootRuns& runs,
                    Preview& preview) {
  const Compilation no_sources;
  Hazards hazards = preview.destroy ? hazards_of_destroy(query, objects, preview, runs.host().environment)
                                    : runtime::find_hazards_between(objects);
  if (!preview.destroy) {
    add_outdated_roots(query, preview, objects, hazards);
    add_moves(objects, runs.host().environment, preview, hazards);
    add_late_lookups(preview);
  }
  for (size_t i = 0; i < hazards.size(); ++i) {
    const Diagnostics found = runtime::judge_hazards(hazards[i], objects[i].policy);
    std::vector<runtime::PlanFinding> findings;
    for (const Diagnostic& d : found.all())
      findings.push_back({std::string(diagnostic_id(d.kind)), d.message, d.severity, "", d.address, d.help});
    RootPreview& root = preview.roots[i];
    add_root_findings(root, findings);
    if (found.has_errors() && root.has_plan()) {
      root.status = RootPreview::Status::Failed;
      root.review.summary = runtime::kPlanRefused;
    }
    runs.report(preview.listing.roots[i], no_sources, found);
    if (preview.roots[i].keeps_state) std::erase(preview.listing.deleted, preview.listing.roots[i].renamed_from);
  }
}

}  // namespace pravo::driver
