#include "tools/driver/drift/drift.h"

#include <atomic>
#include <set>

#include <fmt/format.h>

#include "ir/diagnostics/preflight.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/exec/guards/other_roots.h"
#include "runtime/support/paths.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/selected_environment.h"
#include "tools/driver/compile/work_tree.h"
#include "tools/driver/drift/listed_members.h"
#include "tools/driver/preview/unit_run.h"
#include "tools/driver/run/plan_request.h"
#include "tools/driver/run/plan_review.h"

namespace pravo::driver {

namespace {

class DriftReader : public RunListener {
 public:
  DriftReader(RootRuns& runs, RootDrift& out, runtime::RootObjects& objects)
      : runs_(runs), out_(out), objects_(objects) {}

  // False after an error.
  bool read(const RunSettings& settings, const std::vector<std::string>& exclusions) {
    if (!needs_terragrunt(out_.root)) return read_objects(settings, exclusions);
    return unit_.emplace(out_.root, runs_, *this).run([&] { return read_objects(settings, exclusions); });
  }

 private:
  bool read_objects(const RunSettings& settings, std::vector<std::string> exclusions) {
    const std::unique_ptr<Run> run = unit_ ? unit_->open(settings) : runs_.open(out_.root, settings, *this);
    std::optional<runtime::PlanOptions> options = run ? plan_options({}, run->addresses(), run->diags) : std::nullopt;
    std::optional<runtime::State> state = options ? read_intended_state(*run) : std::nullopt;
    if (!options || !state) return false;
    if (!run->state().found()) {
      out_.errors.emplace_back(
          "it has no state; apply it, correct its backend, or leave it out with `environments` or `exclude`");
      return false;
    }
    options->allows_deferral = options->traces_secrets = true;
    if (unit_) unit_->add_secrets(*options);
    const std::string directory = run->host().environment.resolve(".");
    const MemberRules rules(directory, *state);
    if (std::string error = rules.error(); !error.empty()) out_.errors.push_back(std::move(error));
    out_.managed = rules.managed_in(*state);
    exclusions.insert(exclusions.end(), rules.exclusions().begin(), rules.exclusions().end());
    const bool has_own_files = !run->state().is_remote() && runtime::lies_in(run->state().read_path(), directory);
    const DriftContext context{*state, rules, out_.managed, std::move(exclusions), directory, has_own_files};
    ListedMembers listed(context);
    options->listing = &listed;
    options->policy.stops_losses = false;
    const PreflightSettings& name_rules = *run->context().preflight;
    run->use_rules(rules.settings());
    runtime::PlanResult result = run->plan(*options, state->clone());
    run->use_rules(name_rules);
    plan_ = std::move(result.plan);
    if (!plan_) return false;
    static_cast<ClassifiedDrift&>(out_) = classify_drift(*plan_, *run->context().order, run->schemas(), context);
    std::ranges::move(listed.gained(*plan_), std::back_inserter(out_.gained));
    objects_ = runtime::list_root_objects({*plan_, run->context(), *options, run->providers(), {}, run->diags},
                                          out_.root.label());
    std::erase_if(objects_.objects, [](const auto& one) { return one.use != runtime::RootObject::Use::Keep; });
    if (const size_t unread = count_objects(); unread > 0 && result.ok)
      out_.errors.push_back(
          fmt::format("{} of its objects wait for an unapplied change, and were not compared", unread));
    const bool is_closed = run->close();
    report_doubted(context);
    return is_closed && result.ok;
  }

  // The plan has used the state in place of their answers, so it shows no drift for them.
  void report_doubted(const DriftContext& context) {
    for (const runtime::InstanceChange& change : plan_->drift) doubted_.erase(change.address.to_string());
    std::vector<std::string> names;
    for (const runtime::InstanceChange& change : plan_->changes)
      if (std::string address = change.address.to_string(); doubted_.contains(address) &&
                                                            change.action != runtime::Action::Delete &&
                                                            !is_excluded_from_drift(context, change, ""))
        names.push_back(change.address.resource.static_text());
    if (!names.empty())
      out_.errors.push_back(
          fmt::format("`{}`{} may have drifted, but the configuration of its provider waits for an unapplied change; "
                      "`pravoc plan` shows which",
                      runtime::visible_line(names.front()),
                      names.size() == 1 ? "" : fmt::format(" and {} more", names.size() - 1)));
  }

  // Returns how many were not read.
  size_t count_objects() {
    std::set<InstanceAddress> read;
    for (const auto* changes : {&plan_->changes, &plan_->drift})
      for (const runtime::InstanceChange& change : *changes)
        if (change.address.resource.mode == ResourceMode::Managed && !change.before.is_null())
          read.insert(change.address);
    out_.objects = read.size();
    size_t unread = 0;
    if (plan_->deferrals.empty()) return unread;
    for (const runtime::StateResource* resource : plan_->prior.address_order())
      for (const runtime::StateInstance& instance : resource->instances)
        if (resource->address.mode == ResourceMode::Managed && !read.contains({resource->address, instance.key}))
          ++unread;
    return unread;
  }

  void report(const Compilation& compilation, const Diagnostics& reported) override {
    // Other warnings are about the plan, which nobody sees.
    Diagnostics errors;
    for (const Diagnostic& d : reported.all()) {
      if (d.severity == Severity::Error || d.kind == diag::MembersNotListed.kind) errors.add(d);
      if (d.kind == diag::RefreshIgnored.kind || d.kind == diag::RefreshInDoubt.kind) doubted_.insert(d.address);
    }
    errors = published_diagnostics(compilation, unit_ ? unit_->without_secrets(errors) : errors, plan_.get());
    add_error_lines(compilation, errors, out_.errors);
    runs_.report(out_.root, compilation, errors);
  }

  RootRuns& runs_;
  RootDrift& out_;
  runtime::RootObjects& objects_;
  std::optional<UnitRun> unit_;
  std::unique_ptr<runtime::Plan> plan_;
  std::set<std::string> doubted_;  // the objects that differ from the state, if the right server has answered
};

// The roots of the repository that the command has not selected. A state that cannot be read accounts for nothing.
void add_members_of_other_roots(const std::vector<RootDrift>& selected, const RunSettings& settings,
                                const Environment& process, ManagedMembers& out) {
  const std::string top = work_tree_top(process.absolute_directory());
  std::set<std::string> environments;
  std::set<std::string> labels;
  for (const RootDrift& one : selected) {
    environments.insert(one.root.environment);
    labels.insert(one.root.label());
  }
  for (const affected::AffectedRoot& root :
       affected::find_affected({{(top.empty() ? "." : top) + "/..."}, {}, {}}).roots) {
    const bool is_related =
        root.environment.empty() || environments.contains("") || environments.contains(root.environment);
    if (!is_related || labels.contains(root.label()) || root.kind == "terragrunt") continue;
    std::optional<runtime::StateBackend> backend =
        open_for_reading(in_root(process, root.directory, root.environment), settings);
    Diagnostics ignored;
    if (const auto state = backend ? runtime::StateManager(std::move(*backend)).read(ignored) : std::nullopt)
      out.add(MemberRules(root.directory, *state).managed_in(*state));
  }
}

void judge_gained_members(std::vector<RootDrift>& roots, const RunSettings& settings, const Environment& process) {
  ManagedMembers managed;
  for (const RootDrift& root : roots) managed.add(root.managed);
  const auto is_managed = [&](const GainedMembers& gained) {
    return std::ranges::all_of(gained.members, [&](const Member& member) { return managed.covers(member); });
  };
  if (!std::ranges::all_of(roots, [&](const RootDrift& root) { return std::ranges::all_of(root.gained, is_managed); }))
    add_members_of_other_roots(roots, settings, process, managed);
  for (RootDrift& root : roots)
    for (const GainedMembers& gained : root.gained)
      if (!is_managed(gained))
        add_drift_row(root.drift, gained.row, gained.is_listed);
      else if (!gained.is_listed)
        add_drift_row(root.others, gained.row);
}

}  // namespace

std::vector<RootDrift> find_drift(const std::vector<affected::AffectedRoot>& roots, RunSettings settings,
                                  const std::vector<std::string>& exclusions, const PreviewHost& host) {
  settings.lock = false;
  settings.incremental = settings.strict = settings.protect_data = false;
  settings.preflight = PreflightMode::Off;
  settings.lazy_ephemeral = true;
  std::vector<RootDrift> out(roots.size());
  std::vector<runtime::RootObjects> objects(roots.size());
  RootRuns runs(host);
  std::atomic<size_t> next = 0;
  RootRuns::on_workers([&] {
    for (size_t i = next++; i < roots.size(); i = next++) {
      out[i].root = roots[i];
      if (std::string obstacle = runs.obstacle(roots[i]); !obstacle.empty())
        out[i].errors.push_back(std::move(obstacle));
      else if (!DriftReader(runs, out[i], objects[i]).read(settings, exclusions) && out[i].errors.empty())
        out[i].errors.emplace_back("the read did not finish");
    }
  });
  // Two roots that manage one object are each other's drift.
  std::vector<std::vector<runtime::Hazard>> found = runtime::find_hazards_between(objects);
  for (size_t i = 0; i < roots.size(); ++i)
    runs.report(roots[i], Compilation(), runtime::judge_hazards(found[i], objects[i].policy));
  judge_gained_members(out, settings, host.environment);
  return out;
}

}  // namespace pravo::driver
