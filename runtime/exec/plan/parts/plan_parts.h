// What the components of a plan's walk share with it.
#pragma once

#include "runtime/exec/core/upstream_roots.h"
#include "runtime/exec/plan/parts/round_reads.h"
#include "runtime/exec/walk/walk.h"
#include "runtime/plan/make_change.h"
#include "runtime/plan/object_parts.h"
#include "runtime/plan/plan_builder.h"

namespace pravo::runtime {

// The data sources that have got the planned outputs of another root.
struct UpstreamReads {
  std::map<InstanceAddress, const PlannedRoot*> roots;
  bool has_changes = false;
};

struct PlanParts {
  const RunContext& context;
  const PlanOptions& options;
  PlanBuilder& builder;
  Walk& walk;
  const Selection& selection;
  ProviderLifetimes& providers;
  Interpreter& interpreter;
  Scheduler& scheduler;
  TaskTable& tasks;
  InstanceTable& instances;
  Completion& completion;
  Reporter& reporter;
  ProviderMetas& metas;
  Diagnostics& diags;
  QuirkReporter& quirks;
  UpstreamReads& upstream;
  RoundReads& reads;
  const bool has_paths;  // an address is a path, as in a specification, and tells neither type nor key

  const PlanRules& rules = rules_of(options.kind);
  const Plan& plan = builder.plan();
  provider::Registry& registry = providers.registry();
  Order& order = *context.order;
  const DependencyGraph& graph = order.graph;
  const StaticModules& modules = order.modules;
  ProviderConfigs& configs = order.configs;

  // Null if no other walk can follow.
  SharedRead* shared_read(const InstanceAddress& where) const {
    return options.allows_deferral ? &reads[where] : nullptr;
  }
  bool is_destroy() const { return plan.mode == PlanMode::Destroy; }
  bool is_refresh() const { return plan.mode == PlanMode::RefreshOnly; }
  const ProviderConfig& provider_of(TaskId task) const { return configs[walk.provider_of(task)]; }
};

// A value that a provider has read or upgraded from a record, with the marks of both.
inline Value with_marks_of_record(const SchemaBlock& schema, const InstanceObject* record, const Value& value) {
  if (value.is_null()) return value;
  if (record == nullptr) return with_schema_marks(schema, value);
  return with_schema_marks(
      schema, record->value ? with_sensitive_of(value, *record->value) : with_recorded_marks(value, *record));
}

}  // namespace pravo::runtime
