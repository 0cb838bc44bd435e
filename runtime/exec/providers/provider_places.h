// Where each provider instance sends its requests. Finding or missing an object says nothing about a create that was
// sent elsewhere (docs/decisions/recovery-imports.md).
#pragma once

#include <map>
#include <string>

#include "runtime/exec/core/run_context.h"
#include "runtime/exec/core/scheduler.h"
#include "runtime/plan/operations.h"
#include "runtime/plan/planned_name.h"

namespace pravo::runtime {

// Within one process, configurations of a provider with equal hashes reach the same objects. Credentials count, since
// they may select the account, so the hash must not be stored. Nothing if a setting is unknown.
std::optional<size_t> hash_of_server(const Value& config);

class ProviderPlaces {
 public:
  ProviderPlaces(const RunContext& context, Scheduler& scheduler) : context_(context), scheduler_(scheduler) {}

  void configured(ConfigIndex index, const SchemaBlock& schema, const Value& config);
  ProviderDoubt doubt_about(ConfigIndex index) const;
  // Null: the task runs again when the provider has named its account.
  const ProviderPlace* await(TaskId task, ConfigIndex index, provider::Provider& provider);

 private:
  struct Entry {
    std::string settings;  // empty: not known
    bool has_account = false;
    ProviderDoubt doubt = ProviderDoubt::None;
    EventId asking = kNoEvent;
    ProviderPlace place;
  };

  const RunContext& context_;
  Scheduler& scheduler_;
  std::map<ConfigIndex, Entry> entries_;
};

}  // namespace pravo::runtime
