// Tells which errors of a plan's walk go away once the planned changes are applied. To the walk they are errors like
// any other (docs/decisions/staged-apply.md).
#pragma once

#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "runtime/exec/plan/parts/pending_changes.h"
#include "runtime/exec/plan/parts/plan_parts.h"
#include "runtime/exec/plan/staging/obstacle.h"

namespace pravo::runtime {

class Obstacles {
 public:
  Obstacles(const PlanParts& parts, const PendingChanges& pending) : with_(parts), pending_(pending) {}

  void add_expansion(ModuleInstance& module, InstId expand, const Diagnostic& error);
  // It reports the error too.
  void add_import(const ModuleInstance& module, const ImportTarget& target, ValueRef unknown, const Diagnostic& error);
  // The provider has asked to defer an instance, with the errors from index `first` on.
  void add_deferred_instance(TaskId task, size_t first);
  void add_unknown_provider(ConfigIndex config, ValueRef written);

  // A provider with unknown arguments may fall back to another server, which has none of the objects.
  bool withholds_reads(ConfigIndex config) const;
  // Fails the task of an instance if that holds for its provider.
  Step<> require_readable(TaskId task);
  // The same question before the provider is started.
  Step<bool> would_withhold_reads(TaskId task);

  // Once the changes are sorted.
  FoundObstacles finish();

 private:
  using ErrorKey = std::tuple<DiagnosticKind, uint32_t, uint32_t, std::string>;  // file, offset and address
  struct Entry {
    Obstacle obstacle;
    ValueRef unknown{};
    std::vector<ErrorKey> errors{};
  };

  static ErrorKey key_of(const Diagnostic& d) { return {d.kind, d.range.file.index, d.range.begin, d.address}; }
  NodeIndex target_of(const ModuleInstance& module, const ImportTarget& target) const;
  Obstacle& add_for_provider(ConfigIndex config, const Diagnostic& error);
  void add_provider_error(const Diagnostic& error);
  void add_users_of(ConfigIndex config, const Diagnostic& error);
  bool awaits_change(const Obstacle& obstacle) const;
  std::vector<std::string> path_to(ValueRef unknown) const;
  std::set<NodeIndex> find_volatile_blocks() const;

  const PlanParts& with_;
  const PendingChanges& pending_;
  std::vector<Entry> entries_;
  std::map<ConfigIndex, ValueRef> unknown_providers_;
};

}  // namespace pravo::runtime
