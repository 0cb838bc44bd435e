#include "tools/driver/run/workflows.h"

#include <algorithm>
#include <array>
#include <filesystem>

#include <fmt/format.h>
#include <llvm/ADT/STLExtras.h>

#include "ir/base/path.h"
#include "ir/base/side_by_side.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/repository.h"
#include "ir/diagnostics/runtime.h"
#include "ir/diagnostics/staging.h"
#include "ir/program/language_traits.h"
#include "runtime/exec/apply/upstream_check.h"
#include "runtime/plan/plan_file.h"
#include "runtime/show/losses.h"
#include "runtime/support/digest.h"
#include "runtime/support/file_io.h"
#include "runtime/support/log.h"
#include "runtime/support/paths.h"
#include "runtime/support/utc.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/selected_environment.h"
#include "tools/driver/run/generate_config.h"
#include "tools/driver/run/input_names.h"
#include "tools/driver/run/plan_review.h"
#include "tools/driver/run/provisioner_files.h"
#include "tools/driver/run/rounds.h"
#include "tools/driver/run/unattended_refresh.h"

namespace pravo::driver {

namespace {

bool with_run(const RunRequest& request, const RunHost& host, RunPurpose purpose, llvm::function_ref<bool(Run&)> work) {
  const RunSettings& given = request;
  RunSettings settings = given;
  // These create nothing, so an invalid pre-flight rule must not stop them.
  if (request.refresh_only || request.why || purpose.operation == RunOperation::Query ||
      purpose.operation == RunOperation::Import)
    settings.preflight = PreflightMode::Off;
  purpose.tolerates_invalid_rules = request.destroy;
  purpose.needs_files &= !request.destroy;
  purpose.generates_config = !request.generate_config.empty();
  const std::unique_ptr<Run> run = open_run(std::move(settings), host, purpose);
  return run && work(*run) && run->close();
}

void save_plan(Run& run, const runtime::Plan& plan, const RunRequest& request, Diagnostics& diags) {
  runtime::write_plan(plan, run.schemas(), run.host().environment.resolve(request.out), diags, run.plan_cipher(),
                      request.entered);
}

void record_findings(const Run& run, runtime::Plan& plan) {
  add_findings(run.compilation(), published_diagnostics(run.compilation(), run.diags, &plan), plan.review.findings);
}

// Reviewers get a comment from it. It has no value and no state, so it needs no encryption.
void save_failure(runtime::Plan failure, const RunRequest& request, const RunHost& host) {
  const std::string path = host.environment.resolve(request.out);
  // Without a run, nothing has checked that this path is free for a plan.
  const auto is_taken = [](const std::filesystem::path& part) {
    return has_input_extension(part) || part.extension() == ".json";
  };
  if (std::error_code ignored; failure.review.findings.empty() || std::filesystem::exists(path, ignored) ||
                               request.out == request.state_path ||
                               std::ranges::any_of(std::filesystem::path(request.out), is_taken))
    return;
  failure.errored = failure.review.redactions.is_present = true;
  failure.created = runtime::format_utc(std::chrono::system_clock::now());
  failure.review.root = name_of_root(host.environment);
  provider::Registry none;
  runtime::RegistrySchemas schemas(none);
  Diagnostics unreported;  // the run has failed already
  runtime::write_plan(failure, schemas, path, unreported, nullptr);
}

// False after an error.
bool select_planned_environment(const runtime::Plan& plan, const RunHost& host) {
  if (selected_name(host.environment).empty()) host.select_environment(plan.environment);
  const std::string name = selected_name(host.environment);
  if (name == plan.environment) return true;
  Diagnostics diags;
  diags.emit({}, diag::EnvironmentConflict, fmt::format("the plan was not made for environment `{}`", printable(name)))
      .help(plan.environment.empty() ? "run `pravoc plan` again with this environment"
                                     : fmt::format("it is for `{0}`; if you mean that, pass `-environment={0}`",
                                                   printable(plan.environment)));
  host.listener.report(Compilation(), diags);
  return false;
}

// Null after an error.
std::unique_ptr<runtime::Plan> plan_with_options(Run& run, const RunRequest& request,
                                                 const runtime::PlanOptions& options) {
  RunListener& listener = run.host().listener;
  std::optional<runtime::State> prior = run.read_state();
  if (!prior) return nullptr;
  if (run.has_other_tags()) run.report();
  write_log(runtime::LogLevel::Info, fmt::format("planning from a state with serial {} and {} resources", prior->serial,
                                                 prior->resource_count()));
  listener.planning(*prior);
  runtime::PlanResult result = run.plan(options, std::move(*prior));
  if (result.plan && !result.interrupted && !request.generate_moves.empty() &&
      !write_likely_moves(run, *result.plan, request.generate_moves))
    return nullptr;
  if (result.ok || !result.plan) return std::move(result.plan);
  // A partial plan helps to understand the errors. It is marked as errored, so its file cannot be applied.
  const auto is_change = [](const runtime::InstanceChange& change) { return change.action != runtime::Action::NoOp; };
  if (!result.interrupted && std::ranges::any_of(result.plan->changes, is_change))
    listener.partly_planned(*result.plan);
  if (request.out.empty()) return nullptr;
  record_findings(run, *result.plan);
  save_plan(run, *result.plan, request, run.diags);
  return nullptr;
}

std::unique_ptr<runtime::Plan> plan_as_requested(Run& run, const RunRequest& request) {
  std::optional<runtime::PlanOptions> options = plan_options(request, run.addresses(), run.diags);
  if (options) options->traces_secrets = !request.out.empty();
  // `refresh` stores outputs.
  if (options) options->records_secrets = request.refresh_only;
  // That option is the way out of a refused rename.
  if (options) options->policy.stops_losses = request.generate_moves.empty();
  return options ? plan_with_options(run, request, *options) : nullptr;
}

// A saved plan has no traces, so it is made again from the objects as it has read them.
std::unique_ptr<runtime::Plan> repeat_saved_plan(Run& run, const RunRequest& request, const runtime::Plan& saved) {
  std::optional<runtime::PlanOptions> options = plan_options(request, run.addresses(), run.diags);
  if (!options) return nullptr;
  options->refresh = false;
  options->targets = saved.targets;
  options->excludes = saved.excludes;
  options->allows_deferral = !saved.deferrals.empty();
  options->timestamp = saved.created;
  if (saved.mode == runtime::PlanMode::Destroy) options->kind = runtime::DestroyPlan();
  for (const runtime::InstanceChange& change : saved.changes)
    if (change.reason == runtime::ActionReason::ReplaceByRequest) options->replace.push_back(change.address);
  options->known_drift = saved.drift;
  runtime::PlanResult result = run.plan(*options, saved.prior.clone());
  if (!result.ok) return nullptr;
  for (const runtime::Explanation& one : result.plan->explanations) {
    const auto planned = std::ranges::find_if(saved.changes, [&](const runtime::InstanceChange& change) {
      return change.deposed == one.deposed && change.address.to_string() == one.address;
    });
    if (planned == saved.changes.end() || planned->action == one.action) continue;
    run.diags.emit(
        {}, diag::NothingToExplain, printable(one.address),
        " that can still be traced; a file or a data source has changed since, so run `why` without `-plan`");
    return nullptr;
  }
  return std::move(result.plan);
}

std::unique_ptr<runtime::Plan> plan_round(Run& run, const RunRequest& request, Rounds& rounds) {
  if (rounds.number() > 1) run.host().listener.round_started(rounds.number());
  std::unique_ptr<runtime::Plan> plan = plan_with_options(run, request, rounds.options());
  if (plan && rounds.repeats(*plan) && rounds.stop_withholding_reads(*plan)) {
    run.diags = Diagnostics();
    plan = plan_with_options(run, request, rounds.options());
  }
  if (!plan) return nullptr;
  plan->round = rounds.number();
  if (!rounds.repeats(*plan)) return plan;
  run.host().listener.partly_planned(*plan);
  run.diags.emit({}, diag::DeferralStalled, choices({}, deferred_addresses(*plan)));
  return nullptr;
}

void tell_policies(Run& run) {
  for (const std::string& name : run.policy_names()) run.host().listener.policy_satisfied(name);
}

// False: a policy refuses it, or it could not be saved.
bool show_and_save(Run& run, const RunRequest& request, runtime::Plan& plan) {
  constexpr size_t kChangesWorthAThread = 200;
  const bool accepted = run.satisfies_policies(plan);
  const bool saves = accepted && !request.out.empty();
  if (!request.out.empty()) record_findings(run, plan);
  if (saves) record_scripts(run.host().environment, plan);
  Diagnostics of_saving;
  // A special file may be the stream that the plan is printed to.
  side_by_side(
      saves && plan.changes.size() >= kChangesWorthAThread &&
          !runtime::is_special_file(run.host().environment.resolve(request.out)),
      [&] { run.host().listener.planned(plan); },
      [&] {
        if (saves) save_plan(run, plan, request, of_saving);
      });
  // Reviewers get a comment from it, and no release applies an errored plan.
  plan.errored |= !accepted;
  if (!accepted && !request.out.empty()) save_plan(run, plan, request, of_saving);
  const bool good = accepted && !of_saving.has_errors();
  run.diags.append(std::move(of_saving));
  run.report();
  if (accepted) tell_policies(run);
  if (saves && good) run.host().listener.saved(request.out);
  return good;
}

bool is_source_file(const std::string& path, const Compilation& c) {
  if (std::error_code ignored; !std::filesystem::exists(path, ignored)) return false;
  const std::vector<FileId> files = c.configuration->files();
  return std::ranges::any_of(files, [&](FileId id) {
    return runtime::lies_in(path, c.environment.resolve(c.prefix + std::string(c.sources.name(id))));
  });
}

bool check_plan_path(Run& run, const std::string& out) {
  const std::string path = run.host().environment.resolve(out);
  const bool is_source = is_source_file(path, run.compilation());
  // The state of a specification is a directory, and none of its files may be replaced.
  const bool is_state = runtime::lies_in(path, run.state().read_path());
  // An earlier plan of pravoc has been removed.
  const bool is_other =
      is_existing_input(path) && !runtime::is_plan_of_terraform(runtime::read_file(path).value_or(""));
  if (!is_source && !is_state && !is_other) return true;
  run.diags.emit({}, diag::OutputPathRefused, printable(out),
                 fmt::format("is {} file; specify a different file for -out", is_source  ? "a source"
                                                                              : is_state ? "the state"
                                                                                         : "a configuration or state"));
  return false;
}

bool obtain_approval(Run& run, const RunRequest& request, const runtime::Plan& plan) {
  if (request.auto_approve || !plan.applyable()) return true;
  if (run.host().approve) return run.host().approve(plan);
  run.diags.emit({}, diag::ApprovalRequired, "-input=false disables prompts; use -auto-approve or apply a saved plan");
  return false;
}

runtime::ApplyResult apply_round(Run& run, const RunRequest& request, const runtime::Plan& plan) {
  const std::string earlier = run.state().last_transaction();
  runtime::ApplyResult result = run.apply(plan);
  // Automation takes a successful destroy to mean that nothing is left.
  if (result.ok && plan.mode == runtime::PlanMode::Destroy && result.forgotten > 0 &&
      run.compilation().dialect.is_opentofu() && !request.suppress_forget_errors)
    run.diags.emit({}, diag::DestroyLeftObjects,
                   result.forgotten == 1 ? "an object was" : fmt::format("{} objects were", result.forgotten));
  run.report();
  write_log(runtime::LogLevel::Info,
            fmt::format("applied: {} added, {} changed, {} destroyed", result.added, result.changed, result.destroyed));
  // A transaction that could not be written has no id of its own.
  if (std::string id = run.state().last_transaction(); id != earlier && run.compilation().is_specification())
    run.host().listener.transaction = std::move(id);
  return result;
}

bool apply_and_report(Run& run, const RunRequest& request, const runtime::Plan& plan) {
  const runtime::ApplyResult result = apply_round(run, request, plan);
  warn_of_pending_replacements(deferred_replacements(plan), run.diags);
  run.report();
  run.host().listener.applied(result, request.is_destroy_command);
  return result.ok && !result.interrupted;
}

// The plan was judged when it was made, and `-protect-data` may ask for more.
bool has_unconfirmed_loss(const runtime::Plan& plan) {
  return std::ranges::any_of(plan.review.hazards, [](const runtime::Hazard& hazard) {
    return decide(hazard, {.stops_losses = false, .protects_data = true}) == runtime::Hazard::Decision::Refuse;
  });
}

void repeat_findings(Run& run, const runtime::Plan& plan) {
  RunListener& listener = run.host().listener;
  const runtime::PublishedPlan published(plan, runtime::View::Review);
  const auto shown = [&](const std::string& text) { return printable(published.without_keys(text)); };
  for (const runtime::PreflightResult& result : plan.preflight.checks)
    if (result.status == runtime::PreflightStatus::Warned)
      listener.warning(fmt::format("pre-flight finding of the plan for `{}`: {}", shown(result.address),
                                   shown(published.message(result.message))));
  for (const std::string& address : runtime::protected_destroys(plan))
    listener.warning(fmt::format("this plan destroys `{}`, which had `prevent_destroy`", shown(address)));
  for (const std::string& line : runtime::data_destroy_lines(plan))
    listener.warning("this plan destroys data or keys: " + shown(line));
  Diagnostics diags;
  for (const runtime::Hazard& hazard : plan.review.hazards) {
    if (!hazard.is_reported()) continue;
    Diagnostic warning(hazard.finding.kind, {});
    warning.severity = Severity::Warning;
    warning.message = shown(hazard.finding.message);
    diags.add(std::move(warning)).address(shown(hazard.finding.address));
  }
  if (!diags.empty()) listener.report(run.compilation(), diags);
}

// Without the option, a saved plan is applied as it was approved, as in Terraform.
bool accepts_upstream_outputs(Run& run, const RunRequest& request, const runtime::Plan& plan) {
  Diagnostics found;
  runtime::check_upstream_outputs(run.context(), run.providers(), plan, found);
  for (Diagnostic d : found.all()) {
    if (d.kind == diag::UpstreamChanged.kind && !request.allow_deferral) {
      d.severity = Severity::Warning;
      d.help = "the earlier values are applied, so plan again afterwards; with `-allow-deferral` this is an error";
    }
    run.diags.add(std::move(d));
  }
  return found.all().empty() || run.report();
}

}  // namespace

std::string outdated_protections_text(const runtime::Plan& plan) {
  return fmt::format(
      "the state does not record the current `prevent_destroy` of {} object{}; an apply records it, even without "
      "changes",
      plan.outdated_protections, plan.outdated_protections == 1 ? "" : "s");
}

std::unique_ptr<runtime::Plan> plan_changes(const RunRequest& request, const RunHost& host) {
  // If this plan fails, nobody must mistake an earlier file for it.
  if (!request.out.empty())
    discard_earlier_plan(host.environment.resolve(request.out), host.environment.resolve(request.state_path));
  Generation generation;
  RunPurpose purpose{RunOperation::Plan};
  if (!request.generate_config.empty()) {
    const auto generate = [&](Run& run) {
      return generate_missing_config(run, request, request.generate_config, generation);
    };
    if (!with_run(request, host, {.operation = RunOperation::Plan, .shows_progress = false}, generate)) return nullptr;
    purpose.inputs = &generation.inputs;
  }
  runtime::Plan failure;
  if (!request.out.empty()) purpose.failure = &failure;
  const load::ScopedAddedFiles with_generated(&generation.outside);
  std::unique_ptr<runtime::Plan> plan;
  bool is_path_refused = false;
  const bool is_good = with_run(request, host, purpose, [&](Run& run) {
    is_path_refused = !check_plan_path(run, request.out) ||
                      (!request.generate_moves.empty() && !check_config_is_new(run, request.generate_moves));
    if (!is_path_refused) plan = plan_as_requested(run, request);
    if (!plan) return false;
    plan->generated = std::move(generation.blocks);
    // The root alone must not apply this plan: it would import undeclared objects, which the next plan destroys.
    for (const load::AddedFiles::File& file : generation.outside.files)
      plan->source_digest = runtime::sha256_hex(plan->source_digest + file.text);
    const bool is_shown = show_and_save(run, request, *plan);
    if (plan->outdated_protections > 0) host.notice(outdated_protections_text(*plan));
    return is_shown;
  });
  if (!is_good && !plan && !is_path_refused) save_failure(std::move(failure), request, host);
  return is_good ? std::move(plan) : nullptr;
}

bool explain_change(const RunRequest& request, const RunHost& host) {
  std::optional<SavedPlan> saved;
  RunRequest planned = request;
  if (!request.plan_file.empty()) {
    saved = read_saved_plan(request.plan_file, request.variables, host);
    if (!saved || !select_planned_environment(saved->plan, host)) return false;
    if (traits_of(saved->plan.addresses()).takes_tags) planned.tags = saved->plan.tags;
  }
  return with_run(planned, host, {.operation = RunOperation::Plan, .saved = saved ? &*saved : nullptr}, [&](Run& run) {
    const std::unique_ptr<runtime::Plan> plan =
        saved ? repeat_saved_plan(run, request, saved->plan) : plan_as_requested(run, request);
    if (!plan) return false;
    host.listener.planned(*plan);
    run.report();
    if (!plan->explanations.empty()) return true;
    std::vector<std::string> changing;
    for (const runtime::InstanceChange& change : plan->changes)
      if (change.is_news()) changing.push_back(change.address.to_string());
    const std::string address = request.why.value_or("");
    const std::string others = changing.empty() ? "" : "; it changes " + choices(address, changing);
    run.diags.emit({}, diag::NothingToExplain, printable(address), printable(others));
    return false;
  });
}

bool apply_changes(const RunRequest& request, const RunHost& host) {
  return with_run(request, host, {RunOperation::Apply}, [&](Run& run) {
    std::optional<runtime::PlanOptions> options = plan_options(request, run.addresses(), run.diags);
    if (!options) return false;
    options->records_secrets = !options->is<runtime::DestroyPlan>();
    Rounds rounds(std::move(*options));
    runtime::ApplyResult& total = rounds.total();
    do {
      const std::unique_ptr<runtime::Plan> plan = plan_round(run, request, rounds);
      if (!plan || !show_and_save(run, request, *plan) || !obtain_approval(run, request, *plan)) {
        if (rounds.number() == 1) return false;
        run.report();
        break;
      }
      host.listener.approved(*plan);
      rounds.add(*plan, apply_round(run, request, *plan));
    } while (total.ok && !total.interrupted && total.is_incomplete);
    if (request.allow_deferral) {
      warn_of_pending_replacements(rounds.options().replace, run.diags);
      run.report();
    }
    host.listener.applied(total, request.is_destroy_command);
    return total.ok && !total.interrupted && !total.is_incomplete;
  });
}

ApplyOutcome apply_saved_plan(const RunRequest& request, const RunHost& host) {
  // The plan is read first, since its tags, dialect and variables decide what is loaded.
  const std::optional<SavedPlan> saved = read_saved_plan(request.plan_file, request.variables, host);
  if (!saved) return ApplyOutcome::Failed;
  const runtime::Plan& plan = saved->plan;
  if (!select_planned_environment(plan, host)) return ApplyOutcome::Failed;
  RunRequest planned = request;
  if (traits_of(plan.addresses()).takes_tags) planned.tags = plan.tags;
  const bool is_applied = with_run(planned, host, {.needs_files = false, .saved = &*saved}, [&](Run& run) {
    if (const std::string option = request.strict == true && !plan.review.is_strict
                                       ? "-strict"
                                       : option_not_planned(request, request.tags, plan);
        !option.empty()) {
      run.diags.emit({}, diag::OptionNotPlanned, printable(request.plan_file), printable(option));
      return false;
    }
    if (request.protect_data == true && has_unconfirmed_loss(plan)) {
      run.diags.emit({}, diag::OptionNotPlanned, printable(request.plan_file), "-protect-data");
      return false;
    }
    if (!accepts_upstream_outputs(run, request, plan)) return false;
    if (run.has_other_tags()) run.report();
    repeat_findings(run, plan);
    tell_policies(run);
    host.listener.applying(plan);
    return apply_and_report(run, request, plan);
  });
  if (!is_applied && !plan.review.root.empty() &&
      clean_path(plan.review.root) != clean_path(name_of_root(host.environment)))
    host.notice(fmt::format("the plan was made in the directory `{}`", printable(plan.review.root)));
  if (!is_applied) return ApplyOutcome::Failed;
  return plan.deferrals.empty() ? ApplyOutcome::Complete : ApplyOutcome::Incomplete;
}

bool refresh_state(const RunRequest& request, const RunHost& host) {
  RunRequest refresh = request;
  refresh.refresh_only = true;
  // Nobody approves this plan, so it must not change a remote object.
  refresh.destroy = false;
  refresh.invoke.clear();
  return with_run(refresh, host, {.operation = RunOperation::Refresh, .needs_files = false}, [&](Run& run) {
    host.listener.refreshing();
    const std::unique_ptr<runtime::Plan> plan = plan_as_requested(run, refresh);
    if (!plan || (run.compilation().is_terraform() && !restrict_unattended_refresh(run, *plan)) ||
        !show_and_save(run, refresh, *plan))
      return false;
    if (!run.state().found()) host.listener.warning("no state found; there is nothing to refresh");
    return apply_and_report(run, refresh, *plan);
  });
}

bool import_object(const RunRequest& request, const RunHost& host,
                   llvm::function_ref<void(const InstanceAddress&)> imported) {
  return with_run(request, host, {RunOperation::Import}, [&](Run& run) {
    const auto options = import_options(request.import_address, request.import_id, run.addresses(), run.diags);
    if (!options) return false;
    const runtime::PlanResult result = run.plan(*options);
    if (!result.ok || !run.apply(*result.plan).ok) return false;
    run.report();
    imported(std::get<runtime::ImportPlan>(options->kind).address);
    return true;
  });
}

bool query_objects(const RunRequest& request, const RunHost& host, runtime::QueryListener& results,
                   llvm::function_ref<std::string(Diagnostics&)> conclude) {
  return with_run(request, host, {RunOperation::Query}, [&](Run& run) {
    const std::string& path = request.generate_config;
    if (!path.empty() && !check_config_is_new(run, path)) return false;
    const runtime::PlanOptions query = runtime::query_options(run.context().program, results);
    if (query.targets.empty()) run.diags.emit({}, diag::NothingToQuery);
    const bool is_complete = !query.targets.empty() && run.plan(query).ok;
    const std::string config = conclude(run.diags);
    return run.report() && is_complete && (config.empty() || write_generated_config(run, path, config));
  });
}

}  // namespace pravo::driver
