#include "tools/driver/deploy/deployment.h"

#include <array>
#include <atomic>
#include <filesystem>
#include <map>

#include "ir/diagnostics/repository.h"
#include "ir/program/cue_addresses.h"
#include "runtime/support/visible.h"
#include "tools/driver/preview/root_queue.h"
#include "tools/driver/run/plan_review.h"
#include "tools/driver/run/unconfirmed_creates.h"

namespace pravo::driver {

namespace {

using DeployStatus = RootDeployment::Status;

EarlierAttempt attempt_in(const runtime::State& state, const std::string& id) {
  EarlierAttempt out{state.applies.deployment.id == id};
  state.for_each([&](const runtime::StateResource& resource) {
    for (const runtime::StateInstance& instance : resource.instances)
      if (instance.current && instance.current->deployment == id && !instance.current->tainted)
        out.finished.insert(InstanceAddress{resource.address, instance.key}.to_string());
  });
  return out;
}

class RootDeployer : public RunListener {
 public:
  RootDeployer(const RootPreview& approved, RunRequest request, RootRuns& runs, RootDeployment& out)
      : approved_(approved), request_(std::move(request)), runs_(runs), out_(out) {
    if (approved.basis.is_strict) request_.strict = true;
    // `pravoc.hcl` has had its say in the plan.
    request_.protect_data = request_.protect_data.value_or(false);
    std::ranges::copy(approved.basis.allowed_destroys, std::back_inserter(request_.allowed_destroys));
  }

  // Without a lock or a provider's request. Waiting if nothing stands in the way.
  DeployStatus check() {
    if (approved_.is_skipped()) return DeployStatus::Waiting;
    request_.lock = false;
    if (std::error_code ignored; !std::filesystem::is_directory(out_.root.directory, ignored)) {
      out_.errors.emplace_back("there is no such directory; run `apply` in the directory in which `plan` was run");
      return DeployStatus::Failed;
    }
    const std::unique_ptr<Run> run = runs_.open(out_.root, request_, *this);
    if (!run) return DeployStatus::Failed;
    if (!approved_.basis.inputs.empty()) {
      const Diagnostics before = run->diags;
      const std::optional<runtime::State> state = run->read_state(runtime::Recovery::InMemory);
      if (!state) return DeployStatus::Failed;
      run->diags = before;
      take_key(*state);
    }
    return check_basis(*run, approved_.basis, key_) ? DeployStatus::Waiting : DeployStatus::Refused;
  }

  DeployStatus deploy(RunListener& progress) {
    if (approved_.is_skipped()) return request_.destroy ? DeployStatus::Unchanged : DeployStatus::Incomplete;
    const std::unique_ptr<Run> run = runs_.open(out_.root, request_, *this, RunOperation::Apply);
    if (!run) return DeployStatus::Failed;
    const DeployStatus status = plan_and_apply(*run, progress);
    return run->close() || status == DeployStatus::Refused ? status : DeployStatus::Failed;
  }

 private:
  void take_key(const runtime::State& state) {
    key_.key = state.applies.deployment.id == key_.salt ? state.applies.deployment.key : key_of_state(state);
    if (key_.key.empty()) key_.key = approved_.basis.unsaved_key;
  }

  DeployStatus plan_and_apply(Run& run, RunListener& progress) {
    const std::string& id = request_.deployment;
    std::optional<runtime::State> state = run.read_state(runtime::Recovery::InMemory);
    if (!state) return DeployStatus::Failed;
    if (state->applies.deployment == runtime::DeploymentRecord{id, true}) return DeployStatus::AlreadyApplied;
    take_key(*state);
    if (!check_basis(run, approved_.basis, key_)) return DeployStatus::Refused;
    const EarlierAttempt attempt = attempt_in(*state, id);
    const PlanBasis& planned = approved_.basis;
    run.keep_deployment_key(key_.key);
    std::optional<ReplayedReads> replayed = open_replayed(approved_.basis.reads, key_);
    const bool is_current =
        replayed && planned.key_check == key_.checksum("") &&
        (attempt.exists || (state->serial == planned.serial && run.is_recovered() == planned.is_recovered));
    // What an earlier root has changed must arrive, or else need a new approval.
    if (replayed && approved_.lookups.empty()) replayed_ = std::move(*replayed);
    // Writing the changes of a journal raises the serial, so that comes after the comparison.
    if (is_current && !run.state().pending_journal().empty()) {
      run.diags = Diagnostics();
      state = run.read_state();
    }
    if (!state || !plan_and_compare_reads(run, *state, progress))
      return needs_approval_ ? DeployStatus::Incomplete : DeployStatus::Failed;
    const bool has_changes =
        !find_unapproved({*plan_, runtime::View::Review}, run.schemas(), {}, Outliner(id), {}).empty();
    if (!is_current && !has_changes && plan_->deferrals.empty()) return DeployStatus::Unchanged;
    if (!is_current) {
      run.diags.emit({}, diag::ChangeSetOutdated,
                     "its state has changed since the plan, so this could undo a later deployment");
      return DeployStatus::Refused;
    }
    if (const std::optional<DeployStatus> stopped = compare_with_approval(run, attempt)) return *stopped;
    refuse_new_findings(run);
    if (!approved_.lookups.empty() && !changed_reads_.empty() && !run.diags.has_errors())
      return DeployStatus::Incomplete;
    for (const std::string& subject : changed_reads_)
      run.diags
          .emit({}, diag::ChangeSetOutdated,
                fmt::format("`{}` has other contents than in the plan", printable(subject)))
          .help("plan again; if it differs in every plan, apply this root alone with a saved plan");
    if (run.diags.has_errors()) return DeployStatus::Refused;
    for (const std::string& block : replayed_blocks_)
      run.host().notice(
          fmt::format("`{}` now has another result; the approved one is used, and the next plan may have changes",
                      printable(block)));
    refuse_second_creates(run.unconfirmed(), *plan_, run.diags);
    if (!run.satisfies_policies(*plan_) || !run.report()) return DeployStatus::Failed;
    run.observe(progress);
    progress.approved(*plan_);
    const runtime::ApplyResult result = run.apply(*plan_);
    out_.counts = {result.imported, result.added, result.changed, result.destroyed, result.forgotten, result.invoked};
    if (!result.ok || result.interrupted) return DeployStatus::Failed;
    return result.is_incomplete ? DeployStatus::Incomplete
           : has_changes        ? DeployStatus::Applied
                                : DeployStatus::Unchanged;
  }

  // A secret that differs at each read, such as a new token, has not changed since the plan. A second plan tells.
  bool plan_and_compare_reads(Run& run, const runtime::State& state, RunListener& progress) {
    const auto compare = [&] {
      return find_changed_reads(run, *plan_, overruled_, approved_.basis.reads, key_,
                                attempt_in(state, request_.deployment).exists);
    };
    const Diagnostics before = run.diags;
    if (!plan_again(run, state.clone(), progress)) return false;
    const ChangedReads first = compare();
    if (first.empty()) return true;
    run.diags = before;
    if (!plan_again(run, state.clone(), progress)) return false;
    for (const auto& [name, read] : compare()) {
      const auto earlier = first.find(name);
      if (earlier == first.end() || !read.differs_at_each_read(earlier->second))
        changed_reads_.insert(read.subject);
      else if (read.secrets.is_null())
        run.host().notice(fmt::format("`{}` differs at each read; the present value is used", printable(read.subject)));
    }
    return true;
  }

  bool plan_again(Run& run, runtime::State state, RunListener& progress) {
    std::optional<runtime::PlanOptions> options = options_among_roots(request_, run.addresses(), run.diags);
    if (!options) return false;
    options->timestamp = approved_.basis.timestamp;
    overruled_.clear();
    options->replay = [&](const InstanceAddress& address, const Value& present) {
      Value approved = replay_read(replayed_, key_, address, present);
      if (approved.equals_raw(present)) return approved;
      overruled_[address.to_string()] = present;
      replayed_blocks_.insert(address.resource.static_text());
      return approved;
    };
    progress.planning(state);
    runtime::PlanResult result = run.plan(*options, std::move(state));
    plan_ = std::move(result.plan);
    // The safeguards have not seen what the new results of its data sources destroy.
    if (!result.ok && plan_ && plan_->review.is_refused() && !approved_.lookups.empty()) {
      run.diags = Diagnostics();
      needs_approval_ = true;
    }
    return result.ok;
  }

  // Nothing if the plan may be applied.
  std::optional<DeployStatus> compare_with_approval(Run& run, const EarlierAttempt& attempt) {
    const runtime::PublishedPlan published(*plan_, runtime::View::Review);
    const std::vector<UnapprovedChange> found =
        find_unapproved(published, run.schemas(), approved_.approved, Outliner(key_.text()), attempt);
    if (found.empty()) return std::nullopt;
    std::set<std::string> subjects;
    for (const UnapprovedChange& change : found) subjects.insert(runtime::visible_line(change.subject));
    for (ReviewChange& row : review_plan(published, run.schemas()).changes)
      if (row.kind != runtime::RowKind::Drift && subjects.contains(row.address))
        out_.unapproved.push_back(std::move(row));
    if (!approved_.lookups.empty() ||
        (out_.unapproved.size() == found.size() &&
         std::ranges::all_of(out_.unapproved, std::bind_front(&RootDeployer::was_deferred, this))))
      return DeployStatus::Incomplete;
    for (const auto& [subject, difference] : found)
      run.diags.emit({}, diag::ChangeNotApproved, printable(subject), difference);
    return DeployStatus::Refused;
  }

  // As when somebody has taken a name, and the approved create would overwrite that object.
  void refuse_new_findings(Run& run) const {
    for (const runtime::PreflightResult& now : plan_->preflight.checks) {
      const auto had_passed = [&](const runtime::PreflightResult& then) {
        return then.status == runtime::PreflightStatus::Passed && then.address == now.address && then.rule == now.rule;
      };
      if (now.status == runtime::PreflightStatus::Warned && !now.is_probe &&
          std::ranges::any_of(approved_.review.preflight.checks, had_passed))
        run.diags.emit({}, diag::ChangeNotApproved, printable(now.address),
                       "has a pre-flight finding that nobody has reviewed");
    }
  }

  bool was_deferred(const ReviewChange& row) const {
    return std::ranges::any_of(approved_.review.changes, [&](const ReviewChange& one) {
      return one.kind == runtime::RowKind::Defer &&
             (row.kind == runtime::RowKind::Output || one.address == row.block || one.address == row.address ||
              (is_cue_pattern(one.address) && match_cue_pattern(one.address, row.address)));
    });
  }

  // The preview has shown the warnings of the configuration.
  void compiled(const Compilation& compilation) override {
    if (compilation.diags.has_errors()) report(compilation, compilation.diags);
  }

  void report(const Compilation& compilation, const Diagnostics& reported) override {
    const Diagnostics published = published_diagnostics(compilation, reported, plan_.get());
    add_error_lines(compilation, published, out_.errors);
    runs_.report(out_.root, compilation, published);
  }

  const RootPreview& approved_;
  RunRequest request_;
  RootRuns& runs_;
  RootDeployment& out_;
  ChecksumKey key_{request_.deployment, ""};
  std::unique_ptr<runtime::Plan> plan_;
  ReplayedReads replayed_;
  std::map<std::string, Value> overruled_;  // as for find_changed_reads()
  std::set<std::string> replayed_blocks_;
  std::set<std::string> changed_reads_;
  bool needs_approval_ = false;
};

// Returns for each root the ones that must succeed before it.
std::vector<std::set<size_t>> order_roots(const std::vector<RootPreview>& roots, bool is_reversed, RootQueue& queue) {
  std::map<std::string, size_t> by_label;
  for (size_t i = 0; i < roots.size(); ++i) by_label[roots[i].label()] = i;
  std::vector<std::set<size_t>> out(roots.size());
  // What the plans have read takes precedence over what the sources suggest.
  for (const auto labels : {&RootPreview::reads, &RootPreview::earlier})
    for (size_t i = 0; i < roots.size(); ++i)
      for (const std::string& label : roots[i].*labels)
        if (const auto found = by_label.find(label); found != by_label.end()) {
          const auto [later, earlier] = is_reversed ? std::pair(found->second, i) : std::pair(i, found->second);
          if (queue.add_order(later, earlier)) out[later].insert(earlier);
        }
  // The environments of one directory would overwrite each other's generated files.
  for (size_t i = 0; i < roots.size(); ++i)
    for (size_t other = 0; other < i; ++other)
      if (roots[other].directory == roots[i].directory) queue.add_order(i, other);
  return out;
}

// A root that was not ordered after one whose objects it finds may have read them too early.
void note_early_readers(const std::vector<std::set<size_t>>& needs, std::vector<RootDeployment>& roots) {
  std::map<std::string, size_t> applied;
  for (size_t i = 0; i < roots.size(); ++i)
    if (roots[i].status == DeployStatus::Applied || roots[i].status == DeployStatus::AlreadyApplied)
      applied[roots[i].root.label()] = i;
  for (size_t i = 0; i < roots.size(); ++i)
    for (const std::string& label : roots[i].lookups)
      if (roots[i].is_done() && applied.contains(label) && !needs[i].contains(applied[label]))
        roots[i].status = DeployStatus::Incomplete;
}

}  // namespace

std::string_view status_text(RootDeployment::Status status) {
  constexpr std::array<std::string_view, 7> kNames = {"applied", "unchanged", "already-applied", "incomplete",
                                                      "refused", "failed",    "waiting"};
  return kNames[static_cast<size_t>(status)];
}

std::vector<RootDeployment> deploy(const Preview& change_set, const RunRequest& options, const PreviewHost& host,
                                   const MakeRootListener& make_listener) {
  const std::vector<RootPreview>& roots = change_set.roots;
  RunRequest request = options;
  request.deployment = change_set.id;
  request.destroy = change_set.destroy;
  request.refresh = change_set.refresh;
  request.minimal_refresh = change_set.minimal_refresh;
  if (!request.preflight) request.preflight = find_preflight_mode(change_set.preflight);
  std::vector<RootDeployment> out(roots.size());
  RootRuns runs(host);
  host.progress(0, roots.size());
  // The wrong checkout or a forgotten variable must not leave half a deployment.
  std::atomic<size_t> next = 0;
  RootRuns::on_workers([&] {
    for (size_t i = next++; i < roots.size(); i = next++) {
      out[i].root.directory = roots[i].directory;
      out[i].root.environment = roots[i].environment;
      out[i].lookups = roots[i].lookups;
      out[i].status = RootDeployer(roots[i], request, runs, out[i]).check();
    }
  });
  if (std::ranges::any_of(out, [](const RootDeployment& root) { return root.status != DeployStatus::Waiting; }))
    return out;
  RootQueue queue(std::vector<RootQueue::Root>(roots.size()));
  const std::vector<std::set<size_t>> needs = order_roots(roots, change_set.destroy, queue);
  RootRuns::on_workers([&] {
    while (const std::optional<size_t> index = queue.take()) {
      RootDeployment& root = out[*index];
      for (const size_t other : needs[*index])
        if (!out[other].is_done()) root.waits_for.push_back(roots[other].label());
      if (std::string obstacle = runs.obstacle(root.root); !obstacle.empty())
        root.errors.push_back(std::move(obstacle));
      else if (root.waits_for.empty())
        root.status = RootDeployer(roots[*index], request, runs, root).deploy(*make_listener(root.root));
      queue.finish(*index, std::nullopt);
      host.progress(queue.count_done(), roots.size());
    }
  });
  note_early_readers(needs, out);
  return out;
}

}  // namespace pravo::driver
