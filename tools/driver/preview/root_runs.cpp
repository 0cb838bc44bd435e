#include "tools/driver/preview/root_runs.h"

#include <algorithm>
#include <thread>

#include <fmt/format.h>

#include "ir/diagnostics/repository.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/selected_environment.h"
#include "tools/driver/compile/workspaces.h"
#include "tools/driver/repository/terragrunt_parent.h"
#include "tools/driver/run/plan_review.h"

namespace pravo::driver {

affected::AffectedRoots find_runnable_roots(const affected::RootQuery& query) {
  affected::AffectedRoots out = affected::find_affected(query);
  std::erase_if(out.roots, [&](const affected::AffectedRoot& root) {
    if (root.was_broken) out.omitted.push_back({root.directory, affected::OmittedRoot::Kind::Broken});
    return root.was_broken;
  });
  return out;
}

bool needs_terragrunt(const affected::AffectedRoot& root) {
  return root.kind == "terragrunt" && (root.directory != "." || !repository::is_started_by_terragrunt());
}

void RootRuns::on_workers(const std::function<void()>& work) {
  // Roots mostly wait for APIs, but each has providers of its own, which may take hundreds of megabytes.
  constexpr unsigned kFewestWorkers = 4;
  constexpr unsigned kMostWorkers = 8;
  std::vector<std::thread> workers(std::clamp(std::thread::hardware_concurrency(), kFewestWorkers, kMostWorkers));
  for (std::thread& worker : workers) worker = std::thread(work);
  for (std::thread& worker : workers) worker.join();
}

std::string RootRuns::obstacle(const affected::AffectedRoot& root) const {
  if (!root.shared_state.empty()) return runtime::visible_line(root.shared_state);
  return host_.signals.stop != nullptr && *host_.signals.stop > 0 ? "the command was interrupted" : "";
}

std::unique_ptr<Run> RootRuns::open(const affected::AffectedRoot& root, const RunSettings& settings,
                                    RunListener& listener, RunOperation operation) {
  return open_run(settings, host_for(root, listener), {.operation = operation, .shows_progress = false});
}

void RootRuns::notice(const affected::AffectedRoot& root, std::string_view text) {
  const std::lock_guard lock(mutex_);
  host_.notice(fmt::format("{}: {}", runtime::visible_line(root.label()), text));
}

RunHost RootRuns::host_for(const affected::AffectedRoot& root, RunListener& listener) {
  const Host& shared = host_;
  RunHost host(listener, shared);
  host.signals.watch = Signals().watch;
  host.environment = in_root(host_.environment, root.directory, root.environment);
  host.notice = [this, &root](std::string_view text) { notice(root, text); };
  host.before_decrypting = host_.before_reading_secrets;
  host.around_compile = [this](const Compilation& c, llvm::function_ref<bool()> compile) {
    if (c.configuration->readable() && c.configuration->has_ephemeral_values()) host_.before_reading_secrets();
    return compile();
  };
  return host;
}

void RootRuns::report(const affected::AffectedRoot& root, const Compilation& compilation, const Diagnostics& diags) {
  const std::lock_guard lock(mutex_);
  host_.report(root, compilation, diags);
}

void add_error_lines(const Compilation& compilation, const Diagnostics& published, std::vector<std::string>& out) {
  std::vector<runtime::PlanFinding> findings;
  add_findings(compilation, published, findings);
  for (const runtime::PlanFinding& finding : findings)
    if (finding.severity == Severity::Error) out.push_back(runtime::visible_line(finding.text()));
}

std::optional<runtime::StateBackend> open_for_reading(const Environment& environment, const RunSettings& settings) {
  Diagnostics ignored;
  const std::unique_ptr<Compilation> compilation = load_for_state(environment, ignored, settings.variables);
  const std::optional<StatePlace> place = compilation ? find_backend(*compilation, ignored, true) : std::nullopt;
  if (!place) return std::nullopt;
  compilation->tags = settings.tags;
  return open_state(*place, likely_workspace(*compilation), {}, StateAccess::Read, ignored);
}

std::optional<bool> has_objects(const Environment& environment,
                                const std::function<bool(const ResourceAddress&)>& counts) {
  std::optional<runtime::StateBackend> backend = open_for_reading(environment, {});
  Diagnostics ignored;
  const auto state = backend ? runtime::StateManager(std::move(*backend)).read(ignored) : std::nullopt;
  if (!state) return std::nullopt;
  return std::ranges::any_of(state->address_order(), [&](const runtime::StateResource* resource) {
    return !resource->instances.empty() && counts(resource->address);
  });
}

std::optional<runtime::State> read_intended_state(Run& run) {
  std::optional<runtime::State> state = run.read_state();
  const Environment& process = run.host().environment;
  const std::optional<StatePlace>& place = run.place();
  if (!state || !state->empty() || !place || run.context().workspace != "default" || workspace_is_overridden(process) ||
      !selected_environment(process).value_or(RootEnvironment()).workspace.empty())
    return state;
  Diagnostics ignored;  // credentials for one state may not allow a listing
  std::vector<std::string> others = list_workspaces(*place, ignored).value_or(std::vector<std::string>());
  std::erase(others, "default");
  if (others.empty()) return state;
  run.diags
      .emit({}, diag::EnvironmentNotSelected,
            fmt::format("the workspace `default` is empty, and this root also has {}", printable(choices({}, others))))
      .help("name each `workspace` in a `roots` block of `pravoc.hcl`, or set TF_WORKSPACE");
  return std::nullopt;
}

}  // namespace pravo::driver
