#include "runtime/exec/plan/plan_walk.h"

#include <algorithm>
#include <unordered_set>

#include "ir/diagnostics/lower.h"
#include "ir/diagnostics/runtime.h"
#include "ir/program/language_traits.h"
#include "runtime/builtin/terraform/other_states.h"
#include "runtime/exec/plan/causes/causes.h"
#include "runtime/exec/plan/lists.h"
#include "runtime/exec/plan/moves/move_sources.h"
#include "runtime/exec/plan/objects/deferred_destroys.h"
#include "runtime/exec/plan/outputs.h"
#include "runtime/exec/plan/read_planner.h"
#include "runtime/exec/plan/rebuilt_files.h"
#include "runtime/exec/plan/rereads.h"
#include "runtime/exec/plan/resource_planner.h"
#include "runtime/exec/plan/secrets/secret_trace.h"
#include "runtime/exec/plan/secrets/shared_secrets.h"
#include "runtime/exec/plan/secrets/trace_needs.h"
#include "runtime/exec/plan/stale/stale_write_only.h"
#include "runtime/exec/plan/target_checks.h"
#include "runtime/exec/providers/destroy_providers.h"
#include "runtime/exec/providers/server_variables.h"

namespace pravo::runtime {

namespace {

class PlanWalk : public Walk {
 public:
  PlanWalk(const RunContext& context, provider::Registry& providers, const PlanOptions& options, Plan& plan,
           Diagnostics& diags, RoundReads& reads)
      : Walk(context, providers, diags, plan, WalkKind::Plan), options_(options), round_reads_(reads), builder_(plan) {
    needs_no_secrets_ = order_.policy == EphemeralPolicy::Lazy || only_looks_;
    if (options.incremental != nullptr && options.incremental->scouts) ephemerals_.keep_closed();
  }

  bool make() {
    if (!metas_.valid()) return true;
    if (PathChanges* paths = moves_.paths()) paths->settle_paths(moves_.record());
    std::visit([this](const auto& kind) { plan(kind); }, options_.kind);
    trace();
    return !is_interrupted();
  }
  FoundObstacles take_obstacles() { return std::move(found_obstacles_); }

 private:
  bool compares_value_of(NodeIndex ephemeral) override {
    return !only_looks_ && parts_.plan.mode == PlanMode::Normal && digests_.needs_value_of(ephemeral);
  }
  void plan(const ChangesPlan&);
  // The components leave out the changes.
  void plan(const RefreshPlan&) { plan(ChangesPlan()); }
  void plan(const DestroyPlan&);
  void plan(const ImportPlan& request);
  void plan(const InvokePlan&);
  void plan(const QueryPlan&);

  // --- their phases, in order
  bool settle_addresses();
  void prepare();
  void plan_declared();
  void plan_orphans();
  void finish();
  void trace();
  bool is_interrupted() const { return is_void_ || context_.stopping(); }
  bool goes_on() const { return !diags_.has_errors() && !is_interrupted(); }

  // --- Walk
  void found_domain(const std::string& address, Domain& domain) override;
  void found_unknown_domain(ModuleInstance& module, InstId expand, const Diagnostic& error) override {
    obstacles_.add_expansion(module, expand, error);
  }
  bool configuring(ConfigIndex index, const EvaluatedProvider& evaluated) override;
  Step<> run_instance(TaskId id) override;
  void found_module_output(const ModuleInstance& module, const OutputInfo& info, const Value& value) override;
  Step<> run_output(TaskId task) override { return plan_output(parts_, task); }
  Step<bool> opens_at_apply(TaskId task) override { return reads_.opens_at_apply(task); }
  bool follows_round() const override { return options_.follows_round; }
  bool follows_change(TaskId task) override {
    return plan_.mode == PlanMode::Normal && pending_.is_affected(node(task));
  }
  void completed(NodeIndex resource) override { pending_.completed(resource); }
  void found_surplus(ModuleInstance& module, uint32_t resource, Surplus& objects) override {
    orphans_.refresh_surplus(module, resource, objects);
  }

  const PlanOptions& options_;
  RoundReads& round_reads_;
  PlanBuilder builder_;
  const Plan& plan_ = builder_.plan();
  UpstreamReads upstream_;
  const PlanParts parts_{
      context_,     options_,   builder_, *this,      selection_,   providers_,
      interpreter_, scheduler_, tasks_,   instances_, completion_,  reporter_,
      metas_,       diags_,     quirks_,  upstream_,  round_reads_, traits_of(context_.program).path_addresses};
  const preflight::WalkParts check_parts_{context_,      plan_,  parts_.registry, scheduler_,
                                          dependencies_, metas_, diags_,          reporter_};

  // Each component uses only those above it, except through a callback.
  preflight::PlanPhase preflight_{check_parts_, providers_, options_};
  std::unique_ptr<ActionPlanner> actions_ = ActionPlanner::make(action_walk(), builder_);
  PreDestroy pre_destroy_;
  Coverage coverage_{parts_};
  Moves moves_{parts_};
  PendingChanges pending_{order_, plan_.prior, instances_, [this](const PendingChanges::Orphan& orphan) {
                            return orphans_.is_to_be_destroyed(*orphan.resource, *orphan.instance);
                          }};
  Obstacles obstacles_{parts_, pending_};
  Imports imports_{parts_, obstacles_};
  ObjectProviders owners_{parts_, coverage_, moves_};
  PriorSource source_{parts_, moves_, imports_, obstacles_};
  PriorUpdates updates_{parts_, coverage_, moves_, owners_, dependencies_, pre_destroy_};
  DestroyRules destroys_{parts_, coverage_, moves_, actions_.get()};
  const RecordParts records_{coverage_, moves_, owners_, source_, updates_, destroys_, pre_destroy_, obstacles_};
  Orphans orphans_{parts_, records_};
  ReadPlanner reads_{parts_, records_, orphans_, pending_};
  WriteOnlyDigests digests_{{context_, builder_.plan(), *this, interpreter_, instances_, providers_.registry()}};
  ResourcePlanner resources_{parts_, records_, orphans_, places_, digests_, {pending_, preflight_, actions_.get()}};

  std::vector<ConfigIndex> recorded_providers_;  // held until the orphans are known, so that none starts twice
  FoundObstacles found_obstacles_;
  std::map<std::string, bool> sets_server_;
  bool is_void_ = false;  // as IncrementalRound::again
};

// --- the kinds of plan

void PlanWalk::plan(const ChangesPlan&) {
  if (!settle_addresses()) return;
  plan_declared();
  finish();
}

void PlanWalk::plan(const DestroyPlan&) {
  if (!settle_addresses()) return;
  check_named_instances(parts_, moves_.record());
  if (diags_.has_errors()) return;
  // The clean-up of a test must get past the failures that the test has provoked.
  if (updates_.object_count() > 0 && context_.test == nullptr) {
    pre_destroy_ = evaluate_before_destroy(context_, parts_.registry, moves_.statements(), moves_.record(), options_,
                                           builder_, diags_);
    shared_providers_ = pre_destroy_.providers;
  }
  prepare();
  instances_.add_module(interpreter_.root());
  if (goes_on() && selection_.active()) selection_.follow_state(plan_.prior);
  finish();
}

void PlanWalk::plan(const ImportPlan& request) {
  // A deposed object may be the one to import, and the next apply would destroy it.
  if (const StateInstance* there = plan_.prior.find(request.address); there != nullptr && !there->empty()) {
    diags_.emit({}, diag::AlreadyManaged, request.address.to_string());
    return;
  }
  if (const NodeIndex n = coverage_.declared_for(request.address.resource); n != kNoNode && !parts_.has_paths)
    selection_.narrow_to_import(order_, n);
  plan_declared();
  finish();
}

// It changes no object, so it cannot mistake a moved one for an orphan.
void PlanWalk::plan(const InvokePlan&) {
  if (!moves_.apply() || diags_.has_errors()) return;
  select_providers_of_orphans(plan_);
  plan_declared();
  finish();
}

// The plan is only the means of evaluating the lists, and stays unfinished.
void PlanWalk::plan(const QueryPlan&) {
  if (!moves_.apply()) return;
  prepare();
  run();
  if (Adoptions* adoptions = source_.adoptions()) adoptions->report_refusals();
  end();
}

// --- phases

// Moves the records, and checks `-target` and `-exclude` against them.
bool PlanWalk::settle_addresses() {
  if (!moves_.apply()) return false;
  // A target may be a resource whose block is being generated. The next plan checks it.
  if (!options_.generate_config && !check_named_blocks(parts_, moves_.record())) return false;
  if (plan_.is_limited()) diags_.emit({}, diag::PartialPlan);
  if (!moves_.are_all_selected() || !moves_.can_defer()) return false;
  select_providers_of_orphans(plan_);
  return !diags_.has_errors();
}

void PlanWalk::prepare() {
  conditions_.declare_all();
  source_.expect_adoptions(check_parts_);
  builder_.reserve(std::max(updates_.object_count(), graph_.size()));
  std::unordered_set<std::string_view> names;
  plan_.prior.for_each([&](const StateResource& resource) { names.insert(resource.provider); });
  for (const std::string_view name : names) recorded_providers_.push_back(configs_.find(name));
  for (const ConfigIndex config : recorded_providers_) providers_.hold({config, false});
}

void PlanWalk::plan_declared() {
  prepare();
  source_.start_early_reads();
  run();
  if (Adoptions* adoptions = source_.adoptions()) adoptions->report_refusals();
  if (!goes_on()) return;
  if (parts_.rules.checks_targets) check_named_instances(parts_, moves_.record());
  check_move_sources(moves_.statements(), interpreter_, graph_, instances_, diags_);
  owners_.check_left_behind();
  imports_.finish();
}

void PlanWalk::plan_orphans() {
  // After a failure, a declared instance may not have claimed its record.
  const bool are_known = goes_on();
  if (are_known) orphans_.plan_all();
  if (source_.reuses_no_ops() && !is_interrupted()) {
    scheduler_.run();
    source_.incremental()->read_remaining_inputs();
    scheduler_.run();
    is_void_ = options_.incremental->again;
  }
  if (!are_known) return;
  for (const ConfigIndex config : recorded_providers_) providers_.release({config, false});
  scheduler_.run();
}

void PlanWalk::finish() {
  plan_orphans();
  PreflightResults preflight = preflight_.finish(goes_on());
  end();
  if (actions_) actions_->finish();
  if (coverage_.includes_removed_outputs()) plan_removed_outputs(parts_);

  Plan& plan = builder_.finish();
  plan.preflight = std::move(preflight);
  std::erase_if(plan.server_variables, [&](const auto& entry) { return sets_server_[entry.first]; });
  if (Adoptions* adoptions = source_.adoptions()) adoptions->finish(plan);
  if (!options_.known_drift.empty()) plan.drift = options_.known_drift;
  if (!is_interrupted()) explain_changes(parts_, plan);
  if (goes_on()) plan_rereads(parts_, plan);
  if (goes_on() && resources_.sends_write_only()) trace_ephemeral_inputs(parts_, plan);
  if (goes_on()) report_stale_write_only(parts_, resources_.write_only_facts());
  if (resources_.sends_write_only()) plan.review.input_files = digests_.input_files();
  if (!is_interrupted() && !parts_.is_destroy()) found_obstacles_ = obstacles_.finish();
  if (!is_interrupted()) list_deferred_destroys(parts_, coverage_, destroys_, plan.deferrals);
  moves_.note_deferred(plan.deferrals);
  // A destroy is about to forget what its data sources have read.
  if (parts_.is_destroy()) trace();
  updates_.finish();
  if (PathChanges* paths = moves_.paths()) paths->finish(diags_);
  if (Incremental* incremental = source_.incremental(); incremental != nullptr && !is_interrupted())
    incremental->finish(plan);
  plan.checks = conditions_.take_results();
  if (host_.has_reads()) plan.files = host_.read_by(calls_behind_changes(plan, modules_, graph_, parts_.registry));
  if (host_.has_reads() && goes_on()) refuse_rebuilt_files(parts_, plan, host_);
  if (options_.traces_secrets) plan.all_files = host_.all_reads();
  if (goes_on()) coverage_.verify(updates_.object_count());
}

void PlanWalk::trace() {
  if (!is_void_ && !plan_.secret_flow && needs_trace(parts_)) builder_.set_secret_flow(trace_secrets(parts_));
}

// --- Walk

void PlanWalk::found_domain(const std::string& address, Domain& domain) {
  builder_.add_expansion(address, {domain.rows, domain.keys});
  const NodeIndex n = parts_.has_paths ? graph_.find(address) : kNoNode;
  if (n == kNoNode || !graph_.has_pattern(n)) return;
  graph_.set_keys(n, domain.keys.all());
  dependencies_.keys_changed();
  if (!on_demand_) moves_.paths()->settle_instances(n, moves_.record());
}

bool PlanWalk::configuring(ConfigIndex index, const EvaluatedProvider& evaluated) {
  if (Incremental* incremental = source_.incremental()) {
    incremental->add_provider(index, *evaluated.schema, evaluated.value);
    if (!incremental->admits_provider(evaluated.written, evaluated.value)) return false;
  }
  if (!evaluated.value.is_wholly_known()) obstacles_.add_unknown_provider(index, evaluated.written);
  const ProviderConfig& config = configs_[index];
  const bool has_inputs = order_.inputs_of(index) != kNoNode;
  const auto* import = std::get_if<ImportPlan>(&options_.kind);
  const NodeIndex imported = import != nullptr ? coverage_.declared_for(import->address.resource) : kNoNode;
  // No apply would make these known, unlike a value that only reads the clock.
  const bool is_final =
      on_demand_ ? missed_object_ : imported != kNoNode && config_of(imported) == configs_.block_of(index);
  if (has_inputs && is_final && !requires_known(index, evaluated)) return false;
  preflight_.provider_configured(config.name, evaluated.value);
  note_server_arguments(config.address, evaluated.value, sets_server_);
  if (!has_inputs) builder_.add_server_arguments(server_arguments(config.name, evaluated.value));
  if (const auto server =
          options_.upstream == nullptr && options_.listing == nullptr ? std::nullopt : hash_of_server(evaluated.value))
    builder_.set_server(config.recorded + config.key.to_string(), *server);
  if (!has_inputs) return true;
  const std::optional<Value> prior = prior_provider_config(config, *evaluated.schema, plan_.prior);
  if (prior && has_same_endpoint(*evaluated.schema, *prior, evaluated.value)) builder_.add_same_endpoint(config.name);
  return true;
}

Step<> PlanWalk::run_instance(TaskId id) {
  const ResourceInfo& info = info_of(id);
  if (context_.stopping()) return Halt::Failed;
  // There will be no plan, and the instances within the limit would take minutes.
  if (interpreter_.has_too_many_instances() && diags_.has_errors()) return Halt::Failed;
  PRAVO_AWAIT(await_dependencies(id));
  if (info.mode == ResourceMode::Action) return actions_->run_instance(id);
  const Schema* type = schema(info);
  if (type == nullptr) {
    diags_.emit(info.range, diag::UnknownResourceType, info.provider_address, mode_words(info.mode),
                context_.program.text(info.type));
    return Halt::Failed;
  }
  if (info.mode == ResourceMode::Data) return reads_.plan_data(id, info, *type);
  if (info.mode == ResourceMode::List) return run_list(parts_, id, info, *type);
  PRAVOC_CHECK(info.mode == ResourceMode::Managed);
  return resources_.plan(id, info, *type);
}

void PlanWalk::found_module_output(const ModuleInstance& module, const OutputInfo& info, const Value& value) {
  if (!value.is_null()) builder_.add_module_output(module.path->text(), context_.program.text(info.name));
  if (!graph_.is_invariant(module.static_module, info.inst) && value.is_wholly_known() &&
      !any((value.deep_marks() | module.body().inst(info.inst).marks) & MarkSet::Ephemeral))
    builder_.promise_output(module.path->text(), info.inst, value);
}

}  // namespace

bool walk_plan(const RunContext& context, provider::Registry& providers, const PlanOptions& options, Plan& plan,
               Diagnostics& diags, FoundObstacles& obstacles, RoundReads& reads) {
  PlanWalk walk(context, providers, options, plan, diags, reads);
  const bool is_finished = walk.make();
  obstacles = walk.take_obstacles();
  return is_finished;
}

}  // namespace pravo::runtime
