#include "tools/driver/drift/drift.h"

#include <atomic>
#include <set>

#include <fmt/format.h>

#include "runtime/support/visible.h"
#include "tools/driver/run/plan_request.h"
#include "tools/driver/run/plan_review.h"

namespace pravo::driver {

namespace {

class DriftReader : public RunListener {
 public:
  DriftReader(RootRuns& runs, RootDrift& out) : runs_(runs), out_(out) {}

  // False after an error.
  bool read(const RunSettings& settings) {
    const std::unique_ptr<Run> run = runs_.open(out_.root, settings, *this);
    std::optional<runtime::PlanOptions> options = run ? plan_options({}, run->addresses(), run->diags) : std::nullopt;
    std::optional<runtime::State> state = options ? read_intended_state(*run) : std::nullopt;
    if (!options || !state) return false;
    if (!run->state().found()) {
      out_.errors.emplace_back(
          "it has no state; apply it, correct its backend, or leave it out with `environments` or `exclude`");
      return false;
    }
    options->allows_deferral = options->traces_secrets = true;
    runtime::PlanResult result = run->plan(*options, std::move(*state));
    plan_ = std::move(result.plan);
    if (!plan_) return false;
    static_cast<ClassifiedDrift&>(out_) = classify_drift(*plan_, *run->context().order, run->schemas());
    if (const size_t unread = count_objects(); unread > 0 && result.ok)
      out_.errors.push_back(
          fmt::format("{} of its objects wait for an unapplied change, and were not compared", unread));
    return run->close() && result.ok;
  }

 private:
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
    // Warnings are about the plan, which nobody sees.
    Diagnostics errors;
    for (const Diagnostic& d : reported.all())
      if (d.severity == Severity::Error) errors.add(d);
    errors = published_diagnostics(compilation, errors, plan_.get());
    std::vector<runtime::PlanFinding> findings;
    add_findings(compilation, errors, findings);
    for (const runtime::PlanFinding& finding : findings) out_.errors.push_back(runtime::visible_line(finding.text()));
    runs_.report(out_.root, compilation, errors);
  }

  RootRuns& runs_;
  RootDrift& out_;
  std::unique_ptr<runtime::Plan> plan_;
};

}  // namespace

std::vector<RootDrift> find_drift(const std::vector<affected::AffectedRoot>& roots, RunSettings settings,
                                  const PreviewHost& host) {
  settings.lock = false;
  settings.incremental = settings.strict = false;
  settings.preflight = PreflightMode::Off;
  std::vector<RootDrift> out(roots.size());
  RootRuns runs(host);
  std::atomic<size_t> next = 0;
  RootRuns::on_workers([&] {
    for (size_t i = next++; i < roots.size(); i = next++) {
      out[i].root = roots[i];
      if (std::string obstacle = runs.obstacle(roots[i]); !obstacle.empty())
        out[i].errors.push_back(std::move(obstacle));
      else if (!DriftReader(runs, out[i]).read(settings) && out[i].errors.empty())
        out[i].errors.emplace_back("the read did not finish");
    }
  });
  return out;
}

}  // namespace pravo::driver
