#include "tools/driver/preview/preview.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <map>
#include <thread>

#include <fmt/format.h>
#include <llvm/ADT/STLExtras.h>

#include "ir/diagnostics/runtime.h"
#include "ir/diagnostics/staging.h"
#include "runtime/support/visible.h"
#include "tools/driver/preview/root_queue.h"
#include "tools/driver/run/plan_review.h"

namespace pravo::driver {

namespace {

using PreviewStatus = RootPreview::Status;

Environment environment_in(const Environment& outer, const std::string& directory) {
  const std::vector<const char*> entries = outer.entries();
  return {{entries.begin(), entries.end()}, outer.resolve(directory)};
}

// Empty if it cannot be told. The plan of the root reports why.
std::string name_of_written_state(const Environment& environment, const RunRequest& request) {
  Diagnostics ignored;
  const std::unique_ptr<Compilation> compilation = load_for_state(environment, ignored, request.variables);
  const std::optional<StatePlace> place = compilation ? find_backend(*compilation, ignored, true) : std::nullopt;
  if (!place) return {};
  compilation->tags = request.tags;
  const auto backend = open_state(*place, likely_workspace(*compilation), {}, StateAccess::Read, ignored);
  if (!backend) return {};
  std::error_code error;
  const std::string& name = backend->store->read_name();
  return place->remote ? name : std::filesystem::weakly_canonical(name, error).string();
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

// One attempt to plan a root.
class RootAttempt : public RunListener, public runtime::UpstreamRoots {
 public:
  RootAttempt(size_t index, RootQueue& queue, const PreviewHost& host, std::mutex& host_mutex, RootPreview& out)
      : index_(index), queue_(queue), host_(host), host_mutex_(host_mutex), out_(out) {}

  void run(const RunRequest& request) {
    std::optional<RootQueue::Result> result = plan(request);
    if (is_early_) return queue_.put_back(index_);
    add_review_findings(out_.review, findings_);
    for (const runtime::PlanFinding& finding : findings_)
      if (finding.severity == Severity::Error) out_.errors.push_back(runtime::visible_line(finding.text()));
    if (!result) out_.status = is_blocked_ ? PreviewStatus::Blocked : PreviewStatus::Failed;
    queue_.finish(index_, std::move(result));
  }

 private:
  std::optional<RootQueue::Result> plan(const RunRequest& request) {
    const Host& shared = host_;
    RunHost host(*this, shared);
    host.environment = environment_in(host_.environment, out_.directory);
    host.notice = [this](std::string_view text) {
      const std::lock_guard lock(host_mutex_);
      host_.notice(fmt::format("{}: {}", runtime::visible_line(out_.directory), text));
    };
    host.before_decrypting = host_.before_reading_secrets;
    host.around_compile = [this](const Compilation& c, llvm::function_ref<bool()> compile) {
      if (c.configuration->readable() && c.configuration->has_ephemeral_values()) host_.before_reading_secrets();
      return compile();
    };
    const RunSettings& settings = request;
    const std::unique_ptr<Run> run =
        open_run(settings, host, {.operation = RunOperation::Plan, .shows_progress = false});
    std::optional<runtime::PlanOptions> options =
        run ? plan_options(request, run->addresses(), run->diags) : std::nullopt;
    if (!options) return std::nullopt;
    options->allows_deferral = options->withholds_reads = options->traces_secrets = true;
    options->upstream = this;
    std::optional<runtime::State> stored = run->read_state();
    if (!stored) return std::nullopt;
    runtime::PlanResult planned = run->plan(*options, std::move(*stored));
    plan_ = std::move(planned.plan);
    if (!plan_) return std::nullopt;
    runtime::Plan& plan = *plan_;
    if (!planned.ok || !run->satisfies_policies(plan)) {
      // What a policy or `prevent_destroy` refuses is among these.
      plan.errored = true;
      if (!is_early_) out_.review = review_plan(plan, run->schemas());
      return std::nullopt;
    }
    for (const std::string& name : run->policy_names())
      host.notice(fmt::format("Policy {} is satisfied{}.", runtime::visible_line(name),
                              plan.deferrals.empty() ? "" : " by what is not deferred"));
    RootQueue::Result result{
        {out_.directory, run->compilation().is_specification(), outputs_after(plan), plan.secret_flow->secrets},
        plan.prior.lineage,
        out_.unresolved.empty()};
    out_.status = plan.applyable() || !plan.deferrals.empty() ? PreviewStatus::Changes
                  : result.is_certain                         ? PreviewStatus::Unchanged
                                                              : PreviewStatus::Unresolved;
    out_.counts = runtime::count_changes(plan);
    out_.review = review_plan(plan, run->schemas());
    for (const std::string& name : plan.deferrals.outputs) {
      ReviewChange& row = out_.review.changes.emplace_back();
      row.kind = runtime::RowKind::Output;
      row.address = runtime::visible_line(run->addresses().named(NameKind::Output, name));
      row.reasons = {"it is deferred, and may change"};
    }
    return run->close() ? std::optional(std::move(result)) : std::nullopt;
  }

  Answer find(const runtime::StateIdentity& state, const std::string& reader) override {
    using Kind = RootQueue::Link::Kind;
    const RootQueue::Link link = queue_.resolve(index_, state);
    const auto note = [](std::vector<std::string>& list, const std::string& text) {
      if (std::ranges::count(list, text) == 0) list.insert(std::ranges::lower_bound(list, text), text);
    };
    switch (link.kind) {
      case Kind::Stored:
        if (link.writer != out_.directory) note(out_.reads, link.writer);
        return {};
      case Kind::NoWriter:
        note(out_.unresolved,
             fmt::format(
                 "`{}` reads a state that no single selected root writes; if it is of a root here, select that one too",
                 reader));
        return {};
      case Kind::Cycle:
        note(out_.unresolved, fmt::format("`{}` reads `{}`, which depends on this root", reader, link.writer));
        return {};
      case Kind::Pending:
      case Kind::Failed:
        (link.kind == Kind::Pending ? is_early_ : is_blocked_) = true;
        return {nullptr, link.writer};
      case Kind::Planned:
        break;
    }
    note(out_.reads, link.writer);
    for (const auto& [name, output] : link.result->planned.outputs)
      has_unknown_inputs_ |= !output.value.is_wholly_known();
    if (!link.result->is_certain)
      note(out_.unresolved, fmt::format("`{}` reads `{}`, which has an unresolved link", reader, link.writer));
    return {&link.result->planned};
  }

  void report(const Compilation& compilation, const Diagnostics& reported) override {
    if (is_early_) return;
    const Diagnostics published = published_diagnostics(compilation, reported, plan_.get());
    Diagnostics diags;
    for (const Diagnostic& d : published.all()) {
      auto added = diags.add(d);
      if (const std::string_view advice = advice_to_reader(d, has_unknown_inputs_); !advice.empty())
        added.help(std::string(advice));
    }
    add_findings(compilation, diags, findings_);
    const std::lock_guard lock(host_mutex_);
    host_.report(out_.directory, compilation, diags);
  }

  const size_t index_;
  RootQueue& queue_;
  const PreviewHost& host_;
  std::mutex& host_mutex_;
  RootPreview& out_;
  bool is_early_ = false;  // it reads a root that is still to be planned
  bool is_blocked_ = false;
  bool has_unknown_inputs_ = false;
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
      if (earlier.contains(root.directory)) continue;
      RootQueue::Root queued{root.directory, "", listing == &selected};
      if (root.kind != "terragrunt")
        queued.state = name_of_written_state(environment_in(environment, root.directory), request);
      for (const std::string& dependency : root.after)
        if (const auto found = earlier.find(dependency); found != earlier.end()) queued.after.insert(found->second);
      earlier.emplace(root.directory, out.size());
      out.push_back(std::move(queued));
    }
  }
  return out;
}

}  // namespace

std::string_view status_text(RootPreview::Status status) {
  constexpr std::array<std::string_view, 5> kNames = {"unchanged", "changes", "unresolved", "blocked", "failed"};
  return kNames[static_cast<size_t>(status)];
}

Preview preview_roots(const std::vector<std::string>& arguments, const std::string& since, const RunRequest& request,
                      const PreviewHost& host) {
  const affected::AffectedRoots all = affected::list_roots(arguments);
  Preview out{since.empty() ? all : affected::find_affected(since, arguments), {}};
  if (!out.listing.error.empty()) return out;
  out.roots.resize(out.listing.roots.size());
  RootQueue queue(queued_roots(out.listing, all, request, host.environment));
  const std::shared_ptr<void> signal_watch = host.signals.watch();
  PreviewHost of_roots = host;
  of_roots.signals.watch = Signals().watch;
  std::mutex host_mutex;
  const auto work = [&] {
    while (const std::optional<size_t> index = queue.take()) {
      RootPreview& root = out.roots[*index] = {};
      root.directory = out.listing.roots[*index].directory;
      if (out.listing.roots[*index].kind == "terragrunt")
        root.errors.emplace_back("it is a Terragrunt unit, which only Terragrunt can plan");
      else if (host.signals.stop != nullptr && *host.signals.stop > 0)
        root.errors.emplace_back("the command was interrupted");
      if (root.errors.empty())
        RootAttempt(*index, queue, of_roots, host_mutex, root).run(request);
      else
        queue.finish(*index, std::nullopt);
    }
  };
  // Roots mostly wait for APIs, but each has providers of its own, which may take hundreds of megabytes.
  constexpr unsigned kFewestWorkers = 4;
  constexpr unsigned kMostWorkers = 8;
  std::vector<std::thread> workers(std::clamp(std::thread::hardware_concurrency(), kFewestWorkers, kMostWorkers));
  for (std::thread& worker : workers) worker = std::thread(work);
  for (std::thread& worker : workers) worker.join();
  return out;
}

}  // namespace pravo::driver
