#include "tools/driver/preview/preview.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <map>

#include <fmt/format.h>
#include <llvm/ADT/STLExtras.h>

#include "frontend/files/file_system.h"
#include "ir/base/path.h"
#include "ir/diagnostics/encryption.h"
#include "ir/diagnostics/guards.h"
#include "ir/diagnostics/preflight.h"
#include "ir/diagnostics/repository.h"
#include "ir/diagnostics/runtime.h"
#include "ir/diagnostics/staging.h"
#include "runtime/exec/guards/guards.h"
#include "runtime/exec/guards/other_roots.h"
#include "runtime/show/losses.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/selected_environment.h"
#include "tools/driver/preview/base_protection.h"
#include "tools/driver/preview/harmless_destroys.h"
#include "tools/driver/preview/joint_findings.h"
#include "tools/driver/preview/moving_environments.h"
#include "tools/driver/preview/plan_files.h"
#include "tools/driver/preview/root_queue.h"
#include "tools/driver/preview/unit_run.h"
#include "tools/driver/repository/state_reads.h"
#include "tools/driver/run/generate_config.h"
#include "tools/driver/run/plan_review.h"

namespace pravo::driver {

namespace {

using PreviewStatus = RootPreview::Status;

// Empty if it cannot be told. The plan of the root reports why.
std::string name_of_written_state(const Environment& environment, const RunRequest& request) {
  const std::optional<runtime::StateBackend> backend = open_for_reading(environment, request);
  if (!backend) return {};
  std::error_code error;
  const std::string& name = backend->store->read_name();
  return backend->store->is_remote() ? name : std::filesystem::weakly_canonical(name, error).string();
}

std::map<std::string, runtime::PlannedOutput> outputs_after(const runtime::Plan& plan) {
  std::map<std::string, runtime::PlannedOutput> out;
  for (const auto& [name, output] : plan.prior.outputs)
    out[name] = {output.value.without_deep_marks(), output.sensitive};
  for (const runtime::OutputChange& change : plan.outputs)
    out[change.name] = {change.after, change.sensitive, change.action != runtime::Action::NoOp, change.cause};
  for (const std::string& name : plan.deferrals.outputs)
    out[name] = {Value::unknown(), out[name].sensitive, true, "it is deferred"};
  return out;
}

// For errors that the root may not have when it is planned alone.
std::string_view advice_to_reader(const Diagnostic& d, bool has_unknown_inputs) {
  if (has_unknown_inputs && (d.kind == diag::PreventDestroy.kind || d.kind == diag::DeferralRefused.kind))
    return "an output of another root is known only after its apply, and may keep its value. Keep `prevent_destroy`, "
           "review the changes of that root, and plan this one again after they are applied";
  return "";
}

// In place of advice that only fits other roots.
std::string_view advice_to_unit(const Diagnostic& d) {
  if (d.kind == diag::MissingVariable.kind) return "set it in the `inputs` of the unit";
  if (d.kind == diag::RootRenamed.kind)
    return "keep the former `key` in `remote_state`, or run `terragrunt backend migrate OLD NEW` while both "
           "directories exist; if the objects are meant to be new, add this unit and delete that one separately";
  return "";
}

// They are reported only if the branch turns out to be behind, when the plan is gone.
std::vector<runtime::Hazard> published_destroys(const runtime::Plan& plan) {
  std::vector<runtime::Hazard> out =
      runtime::hazards_of_destroys(plan, Diagnostic(diag::BranchBehind.kind, {}), runtime::Hazard::Sign::Objection);
  for (runtime::Hazard& hazard : out)
    for (std::string* text : {&hazard.address, &hazard.confirmations.front()})
      *text = runtime::without_keys(*text, plan.review.redactions.keys);
  return out;
}

bool has_provider_error(const Diagnostics& diags) {
  return std::ranges::any_of(diags.all(), [](const Diagnostic& d) {
    return d.severity == Severity::Error && d.kind == diag::ProviderError.kind;
  });
}

// Such a plan is whole. A root that reads it may be the one whose objects have those names, and are to move here.
bool has_only_taken_names(const Diagnostics& diags) {
  return diags.has_errors() && std::ranges::all_of(diags.all(), [](const Diagnostic& d) {
           return d.severity != Severity::Error || d.kind == diag::AlreadyExists.kind;
         });
}

void add_sorted(std::vector<std::string>& list, const std::string& text) {
  if (std::ranges::count(list, text) == 0) list.insert(std::ranges::lower_bound(list, text), text);
}

// One attempt to plan a root.
class RootAttempt : public RunListener, public runtime::UpstreamRoots {
 public:
  RootAttempt(size_t index, RootQueue& queue, RootRuns& runs, Preview& preview, runtime::RootObjects& objects)
      : index_(index),
        queue_(queue),
        runs_(runs),
        root_(preview.listing.roots[index]),
        id_(preview.id),
        is_destroy_(preview.destroy),
        out_(preview.roots[index]),
        objects_(objects),
        has_left_state_(std::ranges::count(preview.listing.abandoned, root_.label()) > 0) {}

  void run(const RunRequest& request, BaseRevision& base) {
    if (!is_destroy_) follow_lookups();
    std::optional<RootQueue::Result> result;
    if (!is_early_) result = needs_terragrunt(root_) ? plan_unit(request, base) : plan(request, base);
    if (is_early_) return queue_.put_back(index_);
    if (is_deferred_) {
      out_.status = PreviewStatus::Deferred;
      out_.review = {};
      return queue_.finish(index_, RootQueue::Result{.planned = {root_.label(), false, {}},
                                                     .lineage = "",
                                                     .is_certain = false,
                                                     .may_change = true,
                                                     .may_create = true,
                                                     .is_deferred = true});
    }
    add_root_findings(out_, findings_);
    if (!result) out_.status = is_blocked_ ? PreviewStatus::Blocked : PreviewStatus::Failed;
    queue_.finish(index_, std::move(result));
  }

 private:
  void follow_lookups() {
    for (const std::string& label : root_.lookups) {
      if (!std::ranges::contains(root_.earlier, label)) continue;
      const RootQueue::Link link = queue_.resolve_label(index_, label);
      is_early_ |= link.kind == RootQueue::Link::Kind::Pending;
      if (link.result == nullptr || !link.result->may_change) continue;
      add_changing_lookup(out_, label);
      add_earlier(link.result->planned);
      awaits_objects_ |= link.result->may_create;
    }
  }

  void add_earlier(const runtime::PlannedRoot& root) {
    earlier_.insert(&root);
    earlier_.insert(root.earlier.begin(), root.earlier.end());
  }

  // A data source fails for an object that is not there. In a new root an empty result may cause any other error.
  bool fails_for_missing_objects(const Run& run, const runtime::Plan& plan) const {
    const auto is_of_read = [&](const Diagnostic& d) {
      const auto address = d.severity == Severity::Error ? plan.addresses().parse_instance(d.address) : std::nullopt;
      return address && (address->resource.mode == ResourceMode::Data ||
                         (run.compilation().is_specification() && d.kind == diag::ProviderError.kind));
    };
    return awaits_objects_ && !plan.review.is_refused() && !run.context().stopping() &&
           (plan.prior.lineage.empty() || std::ranges::any_of(run.diags.all(), is_of_read));
  }

  std::optional<RootQueue::Result> plan_unit(const RunRequest& request, BaseRevision& base) {
    unit_.emplace(root_, runs_, *this, [this](const std::string& directory) {
      const RootQueue::Link link = queue_.resolve_unit(index_, directory);
      if (is_destroy_ || link.kind != RootQueue::Link::Kind::NoWriter) return follow(link, "a dependency");
      // No apply changes the outputs of a unit that Terragrunt excludes.
      if (!repository::terragrunt_unit(directory)->is_excluded)
        add_sorted(out_.unresolved, fmt::format("it depends on `{}`; select that unit too",
                                                relative_path(Environment().absolute_directory(), directory)));
      return Answer();
    });
    if (unit_->applies_otherwise())
      add_sorted(out_.unresolved, "its apply gets `extra_arguments` that its plan lacks; add \"plan\" to `commands`");
    std::optional<RootQueue::Result> result;
    const bool ok = unit_->run([&] {
      queue_.set_state(index_, name_of_written_state(unit_->environment(), request));
      return (result = plan(request, base)).has_value();
    });
    is_blocked_ |= unit_->is_blocked();
    return ok ? std::move(result) : std::nullopt;
  }

  std::optional<RootQueue::Result> plan(const RunRequest& request, BaseRevision& base) {
    const std::unique_ptr<Run> run = unit_ ? unit_->open(request) : runs_.open(root_, request, *this);
    std::optional<runtime::PlanOptions> options =
        run ? options_among_roots(request, run->addresses(), run->diags) : std::nullopt;
    if (!options || (!request.out.empty() && !accepts_plain_text(*run))) return std::nullopt;
    options->policy.stops_losses = request.generate_moves.empty();
    options->upstream = this;
    if (unit_) unit_->add_secrets(*options);
    if (unit_) inputs = unit_->changing_inputs();
    BaseProtection protection(base, *run);
    if (base.exists()) options->is_protected_in_base = std::ref(protection);
    std::optional<runtime::State> stored = read_intended_state(*run);
    if (!stored) return std::nullopt;
    // What its data sources read may be gone, or never have been there.
    if (is_destroy_ && stored->empty() && !run->has_unconfirmed() && !run->is_recovered()) {
      out_.status = PreviewStatus::Unchanged;
      objects_ = {
          .label = root_.label(), .environment = root_.environment, .awaited_types = awaited_types(*run, *stored)};
      return RootQueue::Result();
    }
    // Nobody can test guesses against a change set that goes to no file.
    const std::string unsaved_key = request.out.empty() ? id_ : "";
    ChecksumKey key{id_, id_.empty() ? "" : key_of_state(*stored)};
    if (key.key.empty()) key.key = unsaved_key;
    runtime::PlanResult planned = run->plan(*options, std::move(*stored));
    plan_ = std::move(planned.plan);
    if (!plan_) return std::nullopt;
    runtime::Plan& plan = *plan_;
    is_deferred_ |= !planned.ok && fails_for_missing_objects(*run, plan);
    if (is_deferred_) return std::nullopt;
    // A plan that has failed, as for a name that is taken, still tells what its root wants.
    if (!is_early_) {
      objects_ =
          runtime::list_root_objects({plan, run->context(), *options, run->providers(), {}, run->diags}, root_.label());
      objects_.directory = root_.directory;
      objects_.destroys = published_destroys(plan);
      objects_.selector = selector_of_environment(*run, plan);
      objects_.is_cut_short = has_provider_error(run->diags);
      if (is_destroy_) objects_.awaited_types = awaited_types(*run, plan.prior);
      for (const runtime::PlannedRoot* other : earlier_) objects_.earlier.push_back(other->name);
      if (!request.generate_moves.empty()) out_.proposed = likely_moves_source(*run, plan);
      if (!request.plans_out.empty() && !write_plan_json(*run, plan, root_, request.plans_out)) return std::nullopt;
    }
    if (!planned.ok || !accepts_new_state(*run, plan) || !run->satisfies_policies(plan)) {
      // What a policy or `prevent_destroy` refuses is among these.
      plan.errored = true;
      if (!is_early_) out_.review = review_plan({plan, runtime::View::Review}, run->schemas());
      if (!plan.review.is_refused() && !has_only_taken_names(run->diags)) return std::nullopt;
      // A refused plan is whole, and the plans of its readers show what else a confirmation would lose.
      out_.counts = runtime::count_changes(plan);
      return result_for_readers(*run, plan);
    }
    for (const std::string& name : run->policy_names())
      run->host().notice(fmt::format("Policy {} is satisfied{}.", runtime::visible_line(name),
                                     plan.deferrals.empty() ? "" : " by what is not deferred"));
    RootQueue::Result result = result_for_readers(*run, plan);
    out_.status = plan.applyable() || !plan.deferrals.empty() ? PreviewStatus::Changes
                  : result.is_certain                         ? PreviewStatus::Unchanged
                                                              : PreviewStatus::Unresolved;
    out_.counts = runtime::count_changes(plan);
    out_.review = review_plan({plan, runtime::View::Review}, run->schemas());
    mark_harmless_destroys(*run, plan, out_.review);
    if (!id_.empty()) {
      out_.basis = basis_of(*run, plan, earlier_changes(), key, out_.review);
      out_.basis.unsaved_key = unsaved_key;
      out_.basis.allowed_destroys = request.allowed_destroys;
      out_.approved = approve_changes({plan, runtime::View::Review}, run->schemas(), Outliner(key.text()));
    }
    for (const std::string& name : plan.deferrals.outputs) {
      ReviewChange& row = out_.review.changes.emplace_back();
      row.kind = runtime::RowKind::Output;
      row.address = runtime::visible_line(run->addresses().named(NameKind::Output, name));
      row.reasons = {"it is deferred, and may change"};
    }
    if (plan.outdated_protections > 0) add_outdated_protections(*run, plan);
    return run->close() ? std::optional(std::move(result)) : std::nullopt;
  }

  RootQueue::Result result_for_readers(const Run& run, const runtime::Plan& plan) const {
    if (is_destroy_) return {};
    RootQueue::Result result{
        {root_.label(), run.compilation().is_specification(), outputs_after(plan), plan.secret_flow->secrets},
        plan.prior.lineage,
        out_.unresolved.empty()};
    result.planned.earlier = earlier_;
    std::ranges::copy_if(plan.changes, std::back_inserter(result.planned.changes), [](const auto& change) {
      return change.action != runtime::Action::NoOp && change.action != runtime::Action::Read;
    });
    const bool is_open = !plan.deferrals.empty() || !out_.lookups.empty();
    result.may_change = is_open || !result.planned.changes.empty();
    // An update may give an object the name that a reader asks for.
    result.may_create =
        is_open || std::ranges::any_of(result.planned.changes,
                                       [](const runtime::InstanceChange& change) { return !change.after.is_null(); });
    return result;
  }

  // Pipelines skip the apply of an unchanged root. A mere preview may belong to a team that applies with Terraform,
  // whose roots would never be unchanged.
  void add_outdated_protections(Run& run, const runtime::Plan& plan) {
    if (id_.empty()) return run.host().notice(outdated_protections_text(plan));
    out_.status = PreviewStatus::Changes;
    out_.review.summary = "Only the record of `prevent_destroy` changes.";
    out_.review.warnings.push_back({"Apply this root too:", outdated_protections_text(plan)});
  }

  // A change set is one file for roots with different keys.
  static bool accepts_plain_text(Run& run) {
    if (run.plan_cipher() == nullptr || !run.encryption().has_plan_block) return true;
    Diagnostic d(diag::NotEncrypted.kind, {});
    d.message = "this root encrypts its saved plans, but a change set cannot be encrypted";
    d.help =
        "it would hold the planned values that are not secret; save a plan of this root alone, or apply `DIR/...` "
        "directly";
    if (run.encryption().enforces_plan) d.severity = Severity::Error;
    run.diags.add(std::move(d));
    return !run.encryption().enforces_plan;
  }

  bool accepts_new_state(Run& run, const runtime::Plan& plan) {
    if (root_.renamed_from.empty() && !has_left_state_) return true;
    out_.keeps_state = !plan.prior.lineage.empty();
    if (out_.keeps_state || runtime::count_changes(plan).add == 0) return true;
    Diagnostics found;
    if (has_left_state_)
      found.emit({}, diag::StateRenamed);
    else
      found.emit({}, diag::RootRenamed, printable(root_.renamed_from));
    runtime::Hazard hazard{found.all().front()};
    run.diags.append(runtime::judge_hazards({&hazard, 1}, plan.policy));
    return hazard.decision != runtime::Hazard::Decision::Refuse;
  }

  std::vector<const runtime::InstanceChange*> earlier_changes() const override {
    std::vector<const runtime::InstanceChange*> out;
    for (const runtime::PlannedRoot* root : earlier_)
      for (const runtime::InstanceChange& change : root->changes) out.push_back(&change);
    return out;
  }

  Answer find(const runtime::StateIdentity& state, const std::string& reader) override {
    const RootQueue::Link link = queue_.resolve(index_, state);
    const bool is_external = link.kind == RootQueue::Link::Kind::NoWriter &&
                             repository::is_external(state.name, description_of(root_.directory)->external_states);
    return is_external ? Answer() : follow(link, fmt::format("`{}`", reader));
  }

  Answer follow(const RootQueue::Link& link, const std::string& reader) {
    using Kind = RootQueue::Link::Kind;
    // A reader is destroyed first, and so gets the stored outputs.
    if (is_destroy_ && link.writer.empty()) return {};
    switch (is_destroy_ ? Kind::Stored : link.kind) {
      case Kind::Stored:
        if (link.writer != root_.label()) add_sorted(out_.reads, link.writer);
        return {};
      case Kind::NoWriter:
        add_sorted(out_.unresolved, fmt::format("{} reads a state that no single selected root writes; "
                                                "check its address and environment, select its root too, or add it to "
                                                "`external_states` in `pravoc.hcl`",
                                                reader));
        return {};
      case Kind::Cycle:
        add_sorted(out_.unresolved, fmt::format("{} reads `{}`, which depends on this root", reader, link.writer));
        return {};
      case Kind::Pending:
      case Kind::Failed:
        (link.kind == Kind::Pending ? is_early_ : is_blocked_) = true;
        return {nullptr, link.writer};
      case Kind::Planned:
        break;
    }
    add_sorted(out_.reads, link.writer);
    if (link.result->is_deferred) {
      is_deferred_ = true;
      add_sorted(out_.unresolved, fmt::format("{} reads `{}`, which is deferred", reader, link.writer));
      return {nullptr, link.writer};
    }
    add_earlier(link.result->planned);
    for (const auto& [name, output] : link.result->planned.outputs)
      has_unknown_inputs_ |= !output.value.is_wholly_known();
    if (!link.result->is_certain)
      add_sorted(out_.unresolved, fmt::format("{} reads `{}`, which has an unresolved link", reader, link.writer));
    return {&link.result->planned};
  }

  void report(const Compilation& compilation, const Diagnostics& reported) override {
    if (is_early_ || is_deferred_) return;
    const Diagnostics published =
        published_diagnostics(compilation, unit_ ? unit_->without_secrets(reported) : reported, plan_.get());
    Diagnostics diags;
    for (const Diagnostic& d : published.all()) {
      auto added = diags.add(d);
      if (const std::string_view advice = advice_to_reader(d, has_unknown_inputs_); !advice.empty())
        added.help(std::string(advice));
      else if (const std::string_view other = advice_to_unit(d); unit_ && !other.empty())
        added.help(std::string(other));
      else if (has_unknown_inputs_ && d.kind == diag::DataDestroyed.kind)
        added.note({},
                   "an output of another root is known only after its apply, and may keep its value; if that "
                   "forces this, apply that root first");
    }
    add_findings(compilation, diags, findings_);
    runs_.report(root_, compilation, diags);
  }

  const size_t index_;
  RootQueue& queue_;
  RootRuns& runs_;
  const affected::AffectedRoot& root_;
  const std::string& id_;
  const bool is_destroy_;
  RootPreview& out_;
  runtime::RootObjects& objects_;
  const bool has_left_state_;  // its environment had another one at the commit of -since
  std::set<const runtime::PlannedRoot*> earlier_;
  bool is_early_ = false;  // it reads a root that is still to be planned
  bool is_blocked_ = false;
  bool awaits_objects_ = false;  // a root that its data sources read may create some
  bool is_deferred_ = false;
  bool has_unknown_inputs_ = false;
  std::optional<UnitRun> unit_;
  std::unique_ptr<runtime::Plan> plan_;
  std::vector<runtime::PlanFinding> findings_;
};

// The selected ones come first, as listed.
std::vector<RootQueue::Root> queued_roots(const affected::AffectedRoots& selected, const affected::AffectedRoots& all,
                                          const RunRequest& request, const Environment& environment) {
  std::vector<RootQueue::Root> out;
  std::map<std::string, size_t> earlier;
  for (const affected::AffectedRoots* listing : {&selected, &all}) {
    for (const affected::AffectedRoot& root : listing->roots) {
      if (earlier.contains(root.label())) continue;
      RootQueue::Root queued{root.label(), "", listing == &selected};
      if (root.kind == "terragrunt")
        queued.unit = load::real_path(environment.resolve(root.directory)).value_or("");
      else
        queued.state = name_of_written_state(in_root(environment, root.directory, root.environment), request);
      for (const std::string& dependency : root.earlier)
        if (const auto found = earlier.find(dependency); found != earlier.end()) queued.expected.insert(found->second);
      earlier.emplace(root.label(), out.size());
      out.push_back(std::move(queued));
    }
  }
  return out;
}

constexpr std::string_view kUnitInChangeSet =
    "a change set cannot hold a Terragrunt unit; apply units with `terragrunt run --all -- apply`";

// A repository may deploy its other roots with pravoc. A unit that a change reaches, or that looks like such a root, is
// an error instead.
void leave_out_units(const affected::RootQuery& query, affected::AffectedRoots& listing) {
  const size_t left_out = std::erase_if(listing.roots, [&](const affected::AffectedRoot& root) {
    const bool is_left_out = root.kind == "terragrunt" && query.since.empty() && !has_sources(root.directory);
    if (is_left_out) listing.omitted.push_back({root.directory, affected::OmittedRoot::Kind::Unit});
    return is_left_out;
  });
  if (left_out > 0 && listing.roots.empty())
    listing.error = fmt::format("no root is left for `{}`: {}", fmt::join(query.arguments, " "), kUnitInChangeSet);
}

// A forgotten option or an empty variable must not destroy production with a preview environment.
void require_environment(Preview& preview) {
  std::set<std::string> names;
  for (const RootPreview& root : preview.roots)
    if (!root.environment.empty() && root.counts.destroy > 0) names.insert(printable(root.environment));
  if (!names.empty())
    preview.listing.error = fmt::format(
        "a destroy takes one environment at a time; pass `-environment` with `{}`. Without it, a destroy "
        "removes the roots that have no environment, once those are empty",
        fmt::join(names, "` or `"));
}

}  // namespace

std::string_view status_text(RootPreview::Status status) {
  constexpr std::array<std::string_view, 6> kNames = {"unchanged", "changes", "unresolved",
                                                      "deferred",  "blocked", "failed"};
  return kNames[static_cast<size_t>(status)];
}

Preview preview_roots(const affected::RootQuery& query, const RunRequest& request, const PreviewHost& host,
                      PreviewUse use) {
  Preview out{find_runnable_roots(query), {}};
  if (use == PreviewUse::ChangeSet) leave_out_units(query, out.listing);
  out.destroy = request.destroy;
  // A root without environments serves the others too.
  if (out.destroy && !query.environment.empty())
    std::erase_if(out.listing.roots, [](const affected::AffectedRoot& root) { return root.environment.empty(); });
  if (!out.listing.error.empty()) return out;
  const affected::AffectedRoots all = query.since.empty() && query.only.empty()
                                          ? out.listing
                                          : affected::find_affected({query.arguments, {}, query.environment});
  out.roots.resize(out.listing.roots.size());
  if (use == PreviewUse::ChangeSet) out.id = runtime::new_uuid();
  out.refresh = request.refresh;
  out.minimal_refresh = request.minimal_refresh;
  if (request.preflight) out.preflight = kPreflightModeNames[static_cast<size_t>(*request.preflight)];
  std::vector<runtime::RootObjects> objects(out.roots.size());
  RootQueue queue(queued_roots(out.listing, all, request, host.environment));
  RootRuns runs(host);
  BaseRevision base(query.since.empty() ? "" : query.since.front());
  host.progress(0, out.roots.size());
  RootRuns::on_workers([&] {
    while (const std::optional<size_t> index = queue.take()) {
      const affected::AffectedRoot& listed = out.listing.roots[*index];
      RootPreview& root = out.roots[*index] = {};
      root.directory = listed.directory;
      root.environment = listed.environment;
      if (use == PreviewUse::ChangeSet) root.earlier = listed.earlier;
      const bool is_refused = use == PreviewUse::ChangeSet && listed.kind == "terragrunt";
      if (std::string obstacle = is_refused ? std::string(kUnitInChangeSet) : runs.obstacle(listed);
          !obstacle.empty()) {
        root.errors.push_back(std::move(obstacle));
        queue.finish(*index, std::nullopt);
      } else {
        RootAttempt(*index, queue, runs, out, objects[*index]).run(request, base);
      }
      host.progress(queue.count_done(), out.roots.size());
    }
  });
  judge_together(query, objects, runs, out);
  if (out.destroy && query.environment.empty() && use == PreviewUse::ChangeSet) require_environment(out);
  return out;
}

}  // namespace pravo::driver
