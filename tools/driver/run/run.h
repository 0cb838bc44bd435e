// One plan or apply, from a directory to a state. It prints nothing and handles no signal, and it takes variables and
// the working directory from its Environment, so a process may do several runs, also concurrently.
#pragma once

#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "frontend/settings/plan_settings.h"
#include "runtime/run.h"
#include "tools/driver/compile/template_compiler.h"
#include "tools/driver/install/builtin_providers.h"
#include "tools/driver/run/policies.h"
#include "tools/driver/run/predictions.h"
#include "tools/driver/run/run_host.h"
#include "tools/driver/run/saved_plan.h"
#include "tools/driver/run/tofu_guard.h"
#include "tools/driver/state/encryption.h"
#include "tools/driver/state/recorded_tags.h"
#include "tools/driver/state/state_place.h"
#include "tools/driver/state/write_only_key.h"

namespace pravo::driver {

// What the user chooses.
struct RunSettings : StateOptions {
  std::string directory = ".";  // of the configuration
  std::vector<frontend::VarArgument> variables;
  std::vector<std::string> tags;      // of -t
  std::vector<std::string> policies;  // of -policy
  unsigned parallelism = 10;
  std::optional<runtime::ReadSlots> read_slots;  // of `-parallelism`; without that, `pravoc.hcl` decides
  bool eager_ephemeral = false;
  bool lazy_ephemeral = false;
  bool shows_sensitive = false;
  DeprecationScope deprecations = DeprecationScope::All;
  // These take precedence over `pravoc.hcl`, and over the mode of a saved plan. With Off its errors are ignored.
  std::optional<PreflightMode> preflight;
  std::optional<std::chrono::milliseconds> preflight_timeout;
  std::optional<bool> incremental;
  std::optional<bool> strict;
  std::optional<bool> protect_data;
  std::string deployment;  // as in RunContext
  std::optional<std::chrono::milliseconds> ephemeral_max_age;
};

using InputsByName = std::map<std::string, runtime::RootVariable>;

enum class RunOperation : uint8_t { Plan, Query, Apply, Refresh, Import, Recover };

// What a workflow opens a run for.
struct RunPurpose {
  RunOperation operation = RunOperation::Apply;
  bool needs_files = true;               // without a configuration, a plan destroys everything
  bool tolerates_invalid_rules = false;  // the run then goes on without pre-flight rules
  bool generates_config = false;
  bool shows_progress = true;
  const InputsByName* inputs = nullptr;  // read earlier; a variable file may be a pipe
  const SavedPlan* saved = nullptr;      // the run opens only if this plan fits it
  runtime::Plan* failure = nullptr;      // takes the errors, for the case that the run ends without a plan
};

// The runtime's view of a compilation, which must outlive it.
runtime::RunContext make_context(const Compilation& compilation, const std::string& workspace,
                                 const RunSettings& settings);

// A compiled configuration with its providers and its locked state. A call that fails leaves the reason in `diags`.
class Run {
 public:
  Run(const Run&) = delete;
  Run& operator=(const Run&) = delete;
  ~Run() { close(); }

  // Plans from the current state.
  runtime::PlanResult plan(runtime::PlanOptions options);
  // The two halves of plan(). Unconfirmed objects are reported by the second, which may settle them.
  std::optional<runtime::State> read_state(std::optional<runtime::Recovery> recovery = std::nullopt);
  runtime::PlanResult plan(runtime::PlanOptions options, runtime::State prior);
  // Whether every policy accepts a plan. One that is refused must not be applied.
  bool satisfies_policies(const runtime::Plan& plan);
  // Sends the progress of later operations there.
  void observe(runtime::Observer& observer) { context_->observer = &observer; }
  runtime::ApplyResult apply(const runtime::Plan& plan);

  // Hands `diags` to the listener. False if there was an error among them.
  bool report();
  // Reports, and releases the lock. False if the run has reported any error.
  bool close();

  // Differs between backends, keys and workspaces, but not between checkouts.
  std::string state_digest() const;
  // Whether a read has found the changes of a killed apply.
  bool is_recovered() const { return is_recovered_; }
  std::span<const runtime::ImportCandidate> unconfirmed() const { return unconfirmed_; }
  const std::vector<std::string>& tags() const { return settings_.tags; }
  bool has_unconfirmed() const { return !unconfirmed_.empty(); }
  // Whether the last read has warned of other tags than those of the last apply.
  bool has_other_tags() const { return !tags_.changed.empty(); }
  std::vector<std::string> policy_names() const { return policies_.names(); }
  const std::set<std::string>& policy_digests() const { return policies_.digests(); }
  // Nothing if the host supplies the backend.
  const std::optional<StatePlace>& place() const { return place_; }
  const RunHost& host() const { return host_; }
  const Compilation& compilation() const { return *compilation_; }
  CompileOptions compile_options() const;
  provider::Registry& providers() { return *providers_; }
  // Null: saved plans are not encrypted.
  const runtime::Cipher* plan_cipher() const { return encryption_.plan.get(); }
  const Encryption& encryption() const { return encryption_; }
  const AddressSyntax& addresses() const { return *context_->program.addresses; }
  const runtime::RunContext& context() const { return *context_; }
  // For DeploymentRecord::key.
  void keep_deployment_key(std::string key) { deployment_key_ = std::move(key); }
  // In place of those of the root. They must outlive the plans.
  void use_rules(const PreflightSettings& rules) { context_->preflight = &rules; }
  runtime::RegistrySchemas& schemas() { return *schemas_; }
  runtime::StateManager& state() { return *state_; }

  Diagnostics diags;

 private:
  friend std::unique_ptr<Run> open_run(RunSettings settings, const RunHost& host, const RunPurpose& purpose);
  Run(RunSettings settings, RunHost host, const RunPurpose& purpose, std::unique_ptr<provider::RunLog> log);

  bool open();
  bool compile();
  bool open_state();
  bool lock();
  void keep_errors(const Diagnostics& reported);
  void record_local_backend();
  void report_cache_error(const std::string& error) const;
  void hide_secrets_of(const runtime::Plan& plan);
  bool complete_policy(runtime::PlanOptions& options);
  // Checks that the plan fits this configuration, state and policies, and takes its variables.
  bool accept_saved_plan(const SavedPlan& saved);
  bool writes_state() const {
    return purpose_.operation != RunOperation::Plan && purpose_.operation != RunOperation::Query;
  }
  std::string root_directory() const { return host_.environment.resolve(settings_.directory); }
  bool select_workspace();
  bool check_tags(const runtime::State& state);
  void warn_of_default_workspace();
  void annotate_for_specification(runtime::Plan& plan);
  std::string backend_digest() const;
  std::string local_state_of(const std::string& workspace) const;
  runtime::ApplyRecords records_for(const runtime::Plan& plan) const;
  runtime::PlanResult make_plan(runtime::PlanOptions options, runtime::State prior);
  // False if applying the plan would skip a part of the configuration that pravoc does not implement.
  bool is_safe(const runtime::Plan& plan);
  bool accepts_deferred_blocks(const runtime::Plan& plan);
  void load_rules_if_valid();

  // In the order in which they depend on each other.
  const RunSettings settings_;
  const RunHost host_;
  const RunPurpose purpose_;
  std::shared_ptr<void> signal_watch_;
  std::unique_ptr<provider::RunLog> log_;
  TemplateCompiler templates_;
  Encryption encryption_;
  bool state_has_stores_ = false;
  std::optional<provider::Registry> providers_;
  std::unique_ptr<SchemaSource> provider_schemas_;
  std::unique_ptr<Compilation> compilation_;
  std::string workspace_tag_;  // empty: no tag selects the workspace
  std::string workspace_;
  std::string environment_;  // its name
  std::optional<StatePlace> place_;
  TagComparison tags_;  // of the last read_state()
  TofuGuard tofu_;
  Policies policies_;
  std::string deployment_key_;
  PreflightSettings preflight_;
  settings::PlanSettings plan_settings_;
  runtime::Recovery recovery_ = runtime::Recovery::None;  // of the last read_state()
  bool is_recovered_ = false;                             // the state was read with the journal of a killed apply
  std::optional<Predictions> predictions_;
  std::shared_ptr<const passes::SecretSources> secret_sources_;
  WriteOnlyKey write_only_key_;
  std::optional<runtime::RunContext> context_;
  std::optional<runtime::RegistrySchemas> schemas_;
  std::optional<runtime::StateManager> state_;
  std::vector<runtime::ImportCandidate> unconfirmed_;
  std::set<std::tuple<uint32_t, std::string, std::string>> provider_warnings_;  // offset, address and text
  bool has_told_of_logins_ = false;
  bool has_failed_ = false;
  bool is_closed_ = false;
};

// Null after the listener was told why.
std::unique_ptr<Run> open_run(RunSettings settings, const RunHost& host, const RunPurpose& purpose = {});

}  // namespace pravo::driver
