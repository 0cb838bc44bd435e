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
#include "runtime/redact/secret_filter.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/secret_text.h"
#include "tools/driver/preview/root_queue.h"
#include "tools/driver/preview/upstream_secrets.h"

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

std::vector<Str> secrets_in_outputs(const runtime::Plan& plan) {
  std::vector<Value> values;
  for (const runtime::OutputChange& change : plan.outputs)
    if (change.sensitive) values.push_back(change.after.with_marks(MarkSet::Sensitive));
  return runtime::secret_texts(values);
}

bool records_other_state(const runtime::State& state) {
  return std::ranges::any_of(state.address_order(), [](const runtime::StateResource* resource) {
    return resource->address.type == "terraform_remote_state";
  });
}

// For errors that the root may not have when it is planned alone.
std::string_view advice_to_reader(const Diagnostic& d, bool has_unknown_inputs) {
  const bool is_about_mark = d.message.find("sensitive") != std::string::npos;
  if (d.kind == diag::InvalidForEach.kind && is_about_mark)
    return "a preview keeps the outputs of other roots sensitive. If the keys are no secret, use `nonsensitive(SET)`, "
           "or use `nonsensitive(toset(keys(MAP)))` and replace every `each.value` with `MAP[each.key]`";
  if (d.kind == diag::ImportIdInvalid.kind && is_about_mark)
    return "a preview keeps the outputs of other roots sensitive. If the id is no secret, use `nonsensitive(ID)`";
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
    options->allows_deferral = options->withholds_reads = true;
    options->upstream = this;
    std::optional<runtime::State> stored = run->read_state();
    if (!stored) return std::nullopt;
    reads_other_state_ = records_other_state(*stored);
    const runtime::PlanResult planned = run->plan(*options, std::move(*stored));
    if (!planned.ok || !run->satisfies_policies(*planned.plan)) return std::nullopt;
    for (const std::string& name : run->policy_names())
      host.notice(fmt::format("Policy {} is satisfied{}.", runtime::visible_line(name),
                              planned.plan->deferrals.empty() ? "" : " by what is not deferred"));
    runtime::Plan& plan = *planned.plan;
    RootQueue::Result result{{out_.directory, run->compilation().is_specification(), outputs_after(plan)},
                             plan.prior.lineage,
                             out_.unresolved.empty(),
                             secrets_in_outputs(plan)};
    llvm::append_range(result.secrets, upstream_secrets_);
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
    // Nothing proves that its state has no unmarked copy of a former, or indirectly read, sensitive output.
    if (reads_other_state_)
      for (ReviewChange& change : out_.review.changes) change.diff.clear();
    redact_upstream_secrets(out_.review, upstream_secrets_);
    return run->close() ? std::optional(std::move(result)) : std::nullopt;
  }

  Answer find(const runtime::StateIdentity& state, const std::string& reader) override {
    using Kind = RootQueue::Link::Kind;
    const RootQueue::Link link = queue_.resolve(index_, state);
    reads_other_state_ = true;
    llvm::append_range(upstream_secrets_, runtime::secret_texts(state.sensitive_outputs));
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
    llvm::append_range(upstream_secrets_, link.result->secrets);
    for (const auto& [name, output] : link.result->planned.outputs)
      has_unknown_inputs_ |= !output.value.is_wholly_known();
    if (!link.result->is_certain)
      note(out_.unresolved, fmt::format("`{}` reads `{}`, which has an unresolved link", reader, link.writer));
    return {&link.result->planned};
  }

  void report(const Compilation& compilation, const Diagnostics& reported) override {
    if (is_early_) return;
    const Diagnostics redacted = redact_upstream_secrets(reported, upstream_secrets_);
    SecretText secrets(compilation.sources);
    Diagnostics diags;
    for (const Diagnostic& d : redacted.all()) {
      const std::string advice(reads_other_state_ ? advice_to_reader(d, has_unknown_inputs_) : "");
      auto added = diags.add(d);
      if (!advice.empty()) added.help(advice);
      if (d.severity == Severity::Error)
        out_.errors.push_back(runtime::visible_line(fmt::format(
            "{}{}{} [{}]", secrets.shown(d).message, advice.empty() ? "" : "; ", advice, diagnostic_id(d.kind))));
    }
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
  bool reads_other_state_ = false;  // now, or at its last apply
  bool has_unknown_inputs_ = false;
  std::vector<Str> upstream_secrets_;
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
