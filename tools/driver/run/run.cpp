#include "tools/driver/run/run.h"

#include <filesystem>
#include <map>
#include <utility>

#include "ir/base/duration.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/encryption.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/lower.h"
#include "ir/diagnostics/repository.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/exec/providers/provider_schemas.h"
#include "runtime/plan/plan_file.h"
#include "runtime/show/publication.h"
#include "runtime/support/digest.h"
#include "runtime/support/log.h"
#include "runtime/support/visible.h"
#include "runtime/unevaluated_code.h"
#include "runtime/validate/validate.h"
#include "tools/driver/compile/follow_ups.h"
#include "tools/driver/compile/preflight.h"
#include "tools/driver/compile/required_provider.h"
#include "tools/driver/compile/settings_backend.h"
#include "tools/driver/compile/source_files.h"
#include "tools/driver/compile/specification_help.h"
#include "tools/driver/compile/workspaces.h"
#include "tools/driver/install/chosen_providers.h"
#include "tools/driver/install/start_providers.h"
#include "tools/driver/repository/environment_guard.h"
#include "tools/driver/run/incremental_plan.h"
#include "tools/driver/run/plan_request.h"
#include "tools/driver/run/plan_review.h"
#include "tools/driver/run/plan_sources.h"
#include "tools/driver/run/provider_log.h"
#include "tools/driver/run/revision.h"
#include "tools/driver/run/specification_relevance.h"
#include "tools/driver/run/unconfirmed_creates.h"
#include "tools/driver/secrets/find_sources.h"
#include "tools/driver/state/backend_record.h"
#include "tools/driver/state/hosted_workspaces.h"
#include "tools/driver/state/missing_workspace.h"
#include "tools/driver/state/shared_state.h"

namespace pravo::driver {

namespace {

void drop_missing_resource_arguments(Compilation& c) {
  Diagnostics kept;
  for (const Diagnostic& d : c.diags.all())
    if ((d.kind != diag::MissingArgument.kind && d.kind != diag::BlockCount.kind) ||
        !c.enclosing_block(d.range).starts_with("resource"))
      kept.add(d);
  c.diags = std::move(kept);
}

// `import -config` names a root module, but its relative paths still start at the working directory.
std::string directory_of_paths(const Compilation& compilation, const RunSettings& settings) {
  return compilation.is_specification() ? settings.directory : ".";
}

// Terraform shows these words to whoever waits for the lock.
std::string_view lock_operation(RunOperation operation) {
  switch (operation) {
    case RunOperation::Plan:
    case RunOperation::Query:
      return "OperationTypePlan";
    case RunOperation::Apply:
      return "OperationTypeApply";
    case RunOperation::Refresh:
      return "OperationTypeRefresh";
    case RunOperation::Import:
      return "OperationTypeImport";
    case RunOperation::Recover:
      return "recover";
  }
  return {};
}

}  // namespace

runtime::RunContext make_context(const Compilation& compilation, const std::string& workspace,
                                 const RunSettings& settings) {
  runtime::RunContext context(*compilation.program);
  const auto policy = settings.eager_ephemeral  ? passes::EphemeralPolicy::Eager
                      : settings.lazy_ephemeral ? passes::EphemeralPolicy::Lazy
                                                : passes::EphemeralPolicy::Needed;
  context.order = passes::compute_order(*compilation.program, &compilation.refactorings, policy);
  context.refactorings = &compilation.refactorings;
  for (const auto& [name, input] : compilation.inputs) {
    // A specification reads its environment on every run, so a saved plan must agree with all of it.
    const bool insisted = compilation.traits().takes_tags || input.origin == frontend::VariableOrigin::VarOption ||
                          input.origin == frontend::VariableOrigin::VarFile;
    context.variables.push_back({name, input.value, input.given, insisted});
  }
  if (compilation.facts)
    for (const NameId name : compilation.facts->marks.hidden_outputs)
      context.hidden_outputs.emplace_back(compilation.program->text(name));
  for (frontend::ProviderMeta& meta : compilation.configuration->provider_metas())
    context.provider_metas.push_back({meta.module, std::move(meta.provider), std::move(meta.value), meta.header});
  context.locate = [&sources = compilation.sources](SourceRange range) {
    return std::string(sources.name(range.file)) + ':' + std::to_string(sources.position(range.file, range.begin).line);
  };
  if (compilation.is_terraform())
    context.required_provider = required_provider_lookup(compilation.terraform(), compilation.names);
  context.environment = compilation.environment;
  context.directory = directory_of_paths(compilation, settings);
  context.workspace = workspace;
  context.source_digest = source_digest(compilation);
  context.parallelism = settings.parallelism == 0 ? RunSettings().parallelism : settings.parallelism;
  return context;
}

CompileOptions Run::compile_options() const {
  CompileOptions options;
  options.language = host_.language;
  options.environment = host_.environment;
  options.directory = settings_.directory;
  // Modules are installed beside the providers, even if `import` takes the configuration from elsewhere.
  options.init_directory = ".";
  options.variables = settings_.variables;
  options.tags = settings_.tags;
  options.ask = host_.ask;
  options.deprecations = settings_.deprecations;
  options.queries = purpose_.operation == RunOperation::Query;
  if (purpose_.saved != nullptr) options.saved_plan = &purpose_.saved->plan;
  options.planning = true;
  options.keep_syntax = false;
  return options;
}

Run::Run(RunSettings settings, RunHost host, const RunPurpose& purpose, std::unique_ptr<provider::RunLog> log)
    : settings_(std::move(settings)),
      host_(std::move(host)),
      purpose_(purpose),
      log_(std::move(log)),
      compilation_(load_sources(compile_options())) {
  providers_.emplace(start_providers(*compilation_, {.directory = directory_of_paths(*compilation_, settings_),
                                                     .compiler = &templates_,
                                                     .stop = host_.signals.stop,
                                                     .log = log_.get(),
                                                     .remote_cipher = [this] { return encryption_.remote_states; },
                                                     .stores = [this] { return state_has_stores_; }}));
  if (host_.add_providers) host_.add_providers(*providers_);
  provider_schemas_ = runtime::live_schemas(*providers_);
}

std::unique_ptr<Run> open_run(RunSettings settings, const RunHost& host, const RunPurpose& purpose) {
  Diagnostics of_log;
  std::unique_ptr<provider::RunLog> log = open_provider_log(host.environment, host.log_provider, of_log);
  if (!of_log.all().empty()) host.listener.report(Compilation(), of_log);
  // A saved plan has all other values.
  if (purpose.saved == nullptr || !purpose.saved->plan.ephemeral_given.empty())
    add_environment_inputs(host.environment, settings.variables, settings.tags);
  std::unique_ptr<Run> run(new Run(std::move(settings), host, purpose, std::move(log)));
  return run->open() ? std::move(run) : nullptr;
}

bool Run::open() {
  Compilation& c = *compilation_;
  host_.listener.dialect = c.dialect.dialect;
  if (c.is_specification() && purpose_.generates_config)
    c.diags.emit({}, diag::NotForSpecification, "`-generate-config-out`",
                 "declare the resource, and give it `$import`");
  const bool is_valid = host_.around_compile(c, [this] { return compile(); });
  host_.listener.compiled(c);
  keep_errors(c.diags);
  if (!is_valid) return false;
  if (purpose_.needs_files && !c.configuration->has_files()) {
    diags
        .emit({}, diag::NothingToRun,
              "no configuration files found; change to the configuration directory or use -chdir (`pravoc destroy` "
              "does not need a configuration)")
        .help("`DIR/...` selects the roots and Terragrunt units in and below DIR, as in `./...`");
    return false;
  }
  write_log(runtime::LogLevel::Info, "the configuration is valid; opening the state");
  if (!open_state()) return false;
  host_.listener.schemas = &schemas();
  if (c.is_specification()) host_.listener.specification = &context().program;
  return lock() && (purpose_.saved == nullptr || accept_saved_plan(*purpose_.saved));
}

bool Run::report() {
  if (predictions_)
    for (const std::string& name : predictions_->take_faults())
      diags.emit({}, diag::InternalError, fmt::format("the marks of {} were not predicted", name));
  const bool is_good = !diags.has_errors();
  has_failed_ |= !is_good;
  // An apply plans each change and opens each ephemeral resource again, which repeats these.
  Diagnostics fresh;
  for (const Diagnostic& d : diags.all())
    if (d.kind == diag::LoginStaysValid.kind
            ? !std::exchange(has_told_of_logins_, true)
            : d.kind != diag::ProviderWarning.kind ||
                  provider_warnings_.emplace(d.range.begin, d.address, d.message + "\n" + d.help).second)
      fresh.add(d);
  diags = Diagnostics();
  if (compilation_->is_specification()) use_specification_help(fresh);
  host_.listener.report(*compilation_, fresh);
  keep_errors(fresh);
  return is_good;
}

void Run::keep_errors(const Diagnostics& reported) {
  if (purpose_.failure == nullptr || !reported.has_errors()) return;
  purpose_.failure->environment = environment_;
  if (!workspace_.empty()) purpose_.failure->workspace = workspace_;
  add_findings(*compilation_, published_diagnostics(*compilation_, reported, nullptr),
               purpose_.failure->review.findings);
}

bool Run::close() {
  if (!std::exchange(is_closed_, true)) {
    report();
    if (state_ && !state_->unlock(diags)) report();
  }
  return !has_failed_;
}

bool Run::select_workspace() {
  Compilation& c = *compilation_;
  const size_t errors = c.diags.error_count();
  if (!check_environment(c, settings_.variables, c.diags)) return false;
  environment_ = selected_environment(c.environment).value_or(RootEnvironment()).name;
  if (!environment_.empty() && !settings_.state_path.empty())
    c.diags
        .emit({}, diag::EnvironmentConflict,
              fmt::format("environment `{}` selects the state, so `-state` cannot be used", environment_))
        .help("omit the option");
  workspace_tag_ = workspace_tag(c, c.diags);
  workspace_ = selected_workspace(workspace_tag_, settings_.tags, c.environment, c.diags).value_or("");
  if (!workspace_tag_.empty() && !settings_.state_path.empty())
    c.diags
        .emit({}, diag::WorkspaceTag,
              fmt::format("the tag `{}` selects the workspace, so `-state` cannot be used", printable(workspace_tag_)))
        .help("omit the option");
  return c.diags.error_count() == errors;
}

bool Run::compile() {
  if (!select_workspace()) return false;
  // The sources of a saved plan have been through the passes, and other sources are refused.
  const bool for_saved_plan = purpose_.saved != nullptr;
  CompileOptions options = compile_options();
  options.schemas = provider_schemas_.get();
  options.read_variables = purpose_.inputs == nullptr;
  options.revise_inputs = host_.revise_inputs;
  options.examine = [this](Compilation& loaded) { check_chosen_providers(loaded, *providers_, host_.notice); };
  options.run_passes = !for_saved_plan || !writes_state() || any(host_.judged_marks);
  Compilation& c = *compilation_;
  compile_loaded(c, options, [&] {
    if (purpose_.operation == RunOperation::Import) drop_missing_resource_arguments(c);
  });
  drop_missing_configuration(c.diags);
  if (c.is_terraform() && c.configuration->readable()) tofu_.check_configuration(c);
  if (for_saved_plan && c.is_terraform() && !c.diags.has_errors()) refuse_changed_unit_inputs(purpose_.saved->plan, c);
  if (c.diags.has_errors() || !c.program) return false;
  policies_.load(settings_.policies, c);
  if (settings_.preflight != PreflightMode::Off && !purpose_.tolerates_invalid_rules)
    preflight_ = load_preflight_for_run(c, settings_.directory);
  else
    load_rules_if_valid();
  preflight_.mode = settings_.preflight.value_or(preflight_.mode);
  preflight_.timeout = settings_.preflight_timeout.value_or(preflight_.timeout);
  if (!c.diags.has_errors()) plan_settings_ = load_plan_settings(c, settings_.directory);
  if (c.diags.has_errors()) return false;
  const auto description = description_of(c.environment.resolve("."));
  if (!plan_settings_.strict) plan_settings_.strict = description->inherited_strict;
  if (!plan_settings_.protect_data) plan_settings_.protect_data = description->inherited_protect_data;
  std::ranges::copy(description->inherited_data_types, std::back_inserter(plan_settings_.data_types));
  std::optional<Encryption> encryption = load_encryption(c, c.diags);
  if (!encryption) return false;
  encryption_ = std::move(*encryption);
  if (encryption_.is_unused) c.diags.emit({}, diag::NotEncrypted);
  c.configuration->release_declarations();
  return true;
}

bool Run::open_state() {
  Compilation& c = *compilation_;
  std::optional<runtime::StateBackend> backend;
  if (host_.backend) {
    backend = host_.backend();
    if (backend->cipher == nullptr) backend->cipher = encryption_.state;
  } else if (place_ = find_backend(c, diags, purpose_.saved != nullptr && purpose_.saved->plan.backend_is_complete);
             place_) {
    place_->cipher = encryption_.state;
    place_->stop = host_.signals.stop;
    place_->notice = host_.notice;
    // A local backend needs no `init`, and another root may have changed since.
    if (writes_state() && !has_state_of_its_own(*place_, workspace_, diags)) return false;
    if (const auto access = access_of_run(*place_, workspace_, c, writes_state(), settings_.lock, diags))
      backend = driver::open_state(*place_, workspace_, settings_, *access, diags);
    // Other backends are listed only if the read finds no state.
    if (backend && lock_creates_workspace(*place_) && workspace_tag_.empty() && settings_.state_path.empty() &&
        !accepts_workspace(*place_, workspace_, diags))
      return false;
  }
  if (!backend) return false;
  state_.emplace(std::move(*backend));
  if (writes_state() && !host_.backend) state_->set_revision(find_revision(root_directory(), host_.environment));
  schemas_.emplace(*providers_);

  runtime::RunContext& context = context_.emplace(make_context(c, workspace_, settings_));
  if (purpose_.inputs != nullptr)
    for (const auto& [name, input] : *purpose_.inputs)
      context.variables.emplace_back(input).name = c.names.intern(name);
  context.read_slots = settings_.read_slots.value_or(plan_settings_.widens_reads ? runtime::ReadSlots::Adaptive
                                                                                 : runtime::ReadSlots::PerService);
  if (const auto age = settings_.ephemeral_max_age ? settings_.ephemeral_max_age : plan_settings_.ephemeral_max_age;
      age && age->count() > 0 && !settings_.eager_ephemeral)
    context.ephemeral_max_age = age;
  if (const std::string text = host_.environment.get("PRAVO_SETTLE_TIME"); !text.empty()) {
    const std::optional<std::chrono::milliseconds> time = parse_timeout(text);
    if (!time) {
      diags.emit({}, diag::InvalidEnvironment, "PRAVO_SETTLE_TIME must be a duration such as `30s`");
      return false;
    }
    context.settle_time = *time;
  }
  context.deployment = settings_.deployment;
  context.log = log_.get();
  context.likely_secrets = [this] { return likely_secrets(*compilation_); };
  context.secret_sources = [this]() -> const passes::SecretSources& {
    if (!secret_sources_)
      secret_sources_ = std::make_shared<const passes::SecretSources>(
          find_secret_sources(*compilation_, host_.environment.resolve("."), provider_schemas_.get()));
    return *secret_sources_;
  };
  context.shows_sensitive = settings_.shows_sensitive;
  context.other_secrets = encryption_.secrets;
  context.write_only_key = [this] { return write_only_key_.get(encryption_.state.get()); };
  host_.signals.connect(context);
  if (purpose_.shows_progress) context.observer = &host_.listener;
  context.compiler = &templates_;
  context.preflight = &preflight_;
  if (any(host_.judged_marks) && c.facts)
    context.oracle = &predictions_.emplace(*c.program, c.facts->marks, host_.judged_marks);
  return true;
}

bool Run::lock() {
  signal_watch_ = host_.signals.watch();
  return !settings_.lock ||
         state_->lock(lock_operation(purpose_.operation), settings_.lock_timeout, diags, host_.signals.stop);
}

// The record lets a later run notice a changed backend. Failing to write it is no reason to change nothing.
void Run::record_local_backend() {
  if (!settings_.state_path.empty() || host_.backend || state_->is_remote() || !compilation_->is_terraform()) return;
  Diagnostics problems;
  record_backend(*compilation_, false, problems);
  problems.set_severity(Severity::Warning);
  diags.append(std::move(problems));
}

void Run::report_cache_error(const std::string& error) const {
  if (!error.empty()) host_.notice("the cache of no-ops was not saved: " + error);
}

// Lineages do not tell two states apart if both are new, or one is a copy of the other.
std::string Run::backend_digest() const { return state_->is_remote() ? runtime::sha256_hex(state_->read_path()) : ""; }

// As the backend spells it, since a plan may be applied in another checkout.
std::string Run::local_state_of(const std::string& workspace) const {
  if (!place_ || place_->remote) return "";
  return std::filesystem::path(workspace_state_path(place_->local, workspace)).lexically_normal();
}

std::string Run::state_digest() const {
  return runtime::sha256_hex(fmt::format("{}\n{}\n{}", workspace_, backend_digest(), local_state_of(workspace_)));
}

runtime::PlanResult Run::make_plan(runtime::PlanOptions options, runtime::State prior) {
  const bool is_incremental = finds_no_ops(options) && settings_.incremental.value_or(plan_settings_.incremental);
  if (is_incremental) options.reading = runtime::ReadScope::Incremental;
  // Once there is a cache, all plans keep it up to date, so that the drift that they find is not hidden again.
  std::optional<runtime::NoOpCache> cache = open_no_op_cache(context_->environment, prior, plan_settings_.max_age,
                                                             is_incremental || plan_settings_.incremental);
  // The operations of a killed apply may still be in progress, so no read is remembered.
  if (cache && is_recovered_) report_cache_error(cache->suspend());
  if (!cache || is_recovered_) return runtime::make_plan(*context_, *providers_, options, std::move(prior), diags);
  const uint64_t serial = prior.serial;
  const auto read_again = [this] {
    Diagnostics repeated;
    unconfirmed_.clear();
    std::optional<runtime::State> state = state_->read(repeated, recovery_, &unconfirmed_);
    if (!state) diags.append(std::move(repeated));
    return state;
  };
  runtime::PlanResult result =
      plan_with_cache(*context_, *providers_, options, std::move(prior), *cache, read_again, diags);
  report_cache_error(cache->save(serial));
  return result;
}

void Run::annotate_for_specification(runtime::Plan& plan) {
  plan.tags = settings_.tags;
  plan.changed_tags = tags_.changed;
  if (has_other_tags()) {
    Diagnostics told;
    told.emit({}, diag::TagsChanged, tags_.description);
    plan.review.findings.push_back({std::string(diagnostic_id(diag::TagsChanged.kind)), told.all().front().message});
  }
  if (!plan.drift.empty()) plan.relevant = specification_relevance(context_->program, plan);
}

// The command's options take precedence over `pravoc.hcl`. False after an error.
bool Run::complete_policy(runtime::PlanOptions& options) {
  runtime::DestroyPolicy& policy = options.policy;
  policy.data_types = plan_settings_.data_types;
  // `recover` and `why` help to resolve the findings.
  if (options.survey != nullptr || !options.explained_output.empty() || options.generate_config) {
    policy.stops_losses = false;
  } else {
    policy.is_strict = settings_.strict.value_or(plan_settings_.strict.value_or(false));
    policy.protects_data = settings_.protect_data.value_or(plan_settings_.protect_data.value_or(false));
  }
  return parse_selection(plan_settings_.allowed_destroys, addresses(), policy.allowed, diags);
}

runtime::PlanResult Run::plan(runtime::PlanOptions options) {
  std::optional<runtime::State> prior = read_state();
  return prior ? plan(std::move(options), std::move(*prior)) : runtime::PlanResult();
}

runtime::PlanResult Run::plan(runtime::PlanOptions options, runtime::State prior) {
  if (compilation_->is_terraform()) tofu_.check_state(prior);
  if (const std::optional<std::string> notice = tofu_.notice(); notice && !options.generate_config)
    host_.notice(*notice);
  SourceFiles files(context_->directory, context_->environment, context_->program.dialect);
  runtime::UnevaluatedCode unevaluated(*context_, *providers_, files);
  if (compilation_->is_terraform() && rules_of(options.kind).validates && !unevaluated.passes_guards(options, diags))
    return {};
  if (!complete_policy(options)) return {};
  options.dropped_tag = tags_.dropped;
  options.edits = edits_since_last_apply(prior, *compilation_, root_directory());
  if (has_unconfirmed()) options.unconfirmed = &unconfirmed_;
  add_rules_for_state(*compilation_, settings_.directory, prior, preflight_);
  runtime::PlanResult result = make_plan(options, std::move(prior));
  if (result.plan) {
    if (compilation_->is_specification())
      annotate_for_specification(*result.plan);
    else
      record_relevant_drift(*result.plan, host_.environment, *providers_);
    result.plan->environment = environment_;
    result.plan->review.root = name_of_root(host_.environment);
    if (place_ && settings_.state_path.empty()) judge_shared_state(*place_, workspace_, *result.plan, diags);
    if (host_.judge_destroy && options.is<runtime::DestroyPlan>() && place_ && settings_.state_path.empty())
      host_.judge_destroy(host_.environment, *result.plan, diags);
    add_redactions(*result.plan, options, *providers_);
    hide_secrets_of(*result.plan);
    result.plan->backend_digest = backend_digest();
    result.plan->local_state = local_state_of(workspace_);
    result.plan->backend_is_complete = place_ && place_->is_complete;
    if (place_ && options.is<runtime::ChangesPlan>() && count_changes(*result.plan).destroy > 0)
      warn_of_unused_hosted_variables(*place_, workspace_, *compilation_, diags);
    if (options.survey == nullptr) warn_of_unconfirmed(unconfirmed_, *result.plan, *state_, diags);
  }
  if (result.plan && result.ok && options.is<runtime::ImportPlan>()) result.ok = is_safe(*result.plan);
  if (!result.plan || !rules_of(options.kind).validates || options.generate_config) return result;
  // Without a configuration, a refresh must not take the outputs for removed.
  if (mode_of(options.kind) == runtime::PlanMode::RefreshOnly && !compilation_->configuration->has_files())
    result.plan->outputs.clear();
  if (result.ok &&
      !(accepts_deferred_blocks(*result.plan) && unevaluated.accepts(*result.plan, diags) && is_safe(*result.plan))) {
    result.ok = false;
    result.plan->errored = true;
  }
  return result;
}

void Run::hide_secrets_of(const runtime::Plan& plan) {
  if (!settings_.shows_sensitive) runtime::hide_unmarked_secrets(plan, diags);
}

bool Run::satisfies_policies(const runtime::Plan& plan) {
  if (policies_.accept(plan, host_.environment, *schemas_, diags)) return true;
  hide_secrets_of(plan);
  return false;
}

// Terraform validates all blocks before it plans any.
bool Run::accepts_deferred_blocks(const runtime::Plan& plan) {
  if (plan.deferrals.empty() || !compilation_->is_terraform()) return true;
  SourceFiles files(context_->directory, context_->environment, context_->program.dialect);
  return runtime::validate(*context_, *providers_, files, diags) && !diags.has_errors();
}

bool Run::is_safe(const runtime::Plan& plan) {
  tofu_.check_plan(plan, writes_state(), diags);
  return !diags.has_errors();
}

std::optional<runtime::State> Run::read_state(std::optional<runtime::Recovery> recovery) {
  unconfirmed_.clear();
  recovery_ = recovery.value_or(writes_state() ? runtime::Recovery::Written : runtime::Recovery::InMemory);
  std::optional<runtime::State> state = state_->read(diags, recovery_, &unconfirmed_);
  for (const Diagnostic& one : diags.all()) is_recovered_ |= one.kind == diag::StateRecovered.kind;
  if (state && !state_->found() && place_ && !lock_creates_workspace(*place_) && workspace_tag_.empty() &&
      !accepts_workspace(*place_, workspace_, diags))
    return std::nullopt;
  if (state && !state_->found() && place_ && settings_.state_path.empty() &&
      !accepts_missing_state(*compilation_, *place_, workspace_, diags))
    return std::nullopt;
  if (state) write_only_key_.take_stored(state->applies.write_only_key);
  if (state && runtime::has_store_attributes(*state)) state_has_stores_ = true;
  if (state && compilation_->traits().takes_tags && !check_tags(*state)) return std::nullopt;
  return state;
}

bool Run::check_tags(const runtime::State& state) {
  // Somebody has pushed, copied or linked the state of another environment.
  if (!workspace_tag_.empty() && records_other_value(state, workspace_tag_, workspace_)) {
    diags
        .emit({}, diag::WorkspaceTag,
              fmt::format("the state of workspace `{}` was applied with another value of the tag `{}`", workspace_,
                          printable(workspace_tag_)))
        .help("it may belong to another environment; see `pravoc explain workspace-tag`");
    return false;
  }
  if (!workspace_tag_.empty() && workspace_ != "default" && state.empty()) warn_of_default_workspace();
  tags_ = compare_tags(*compilation_, workspace_tag_, state);
  if (has_other_tags()) diags.emit({}, diag::TagsChanged, tags_.description);
  return true;
}

// Adding `workspace_tag` leaves the earlier state behind, and the plan would create its objects again.
void Run::warn_of_default_workspace() {
  Diagnostics ignored;
  std::optional<runtime::StateBackend> backend =
      place_ ? driver::open_state(*place_, "default", {}, StateAccess::Read, ignored) : std::nullopt;
  const auto state = backend ? runtime::StateManager(std::move(*backend)).read(ignored) : std::nullopt;
  if (state && state->has_resources()) diags.emit({}, diag::DefaultWorkspaceInUse, workspace_);
}

// The pre-flight rules name objects for recovery and for the order of an apply, also in a run without checks.
void Run::load_rules_if_valid() {
  Diagnostics earlier = std::exchange(compilation_->diags, {});
  PreflightSettings loaded = load_preflight_for_run(*compilation_, settings_.directory);
  if (!std::exchange(compilation_->diags, std::move(earlier)).has_errors()) preflight_ = std::move(loaded);
}

}  // namespace pravo::driver
