// The only writer of a plan while its walk runs. Tasks finish in any order, so the lists are unsorted until finish().
#pragma once

#include <string>
#include <utility>

#include "runtime/plan/plan.h"

namespace pravo::runtime {

class PlanBuilder {
 public:
  explicit PlanBuilder(Plan& plan) : plan_(plan) {}

  const Plan& plan() const { return plan_; }
  // The walk points into it, so no record may be removed while that runs.
  State& prior() { return plan_.prior; }
  // The prior state has got something that the stored one lacks.
  void set_ahead() { plan_.is_ahead = true; }
  void move_unconfirmed(std::map<std::string, std::string> moves) { plan_.unconfirmed_moves = std::move(moves); }

  void reserve(size_t changes) { plan_.changes.reserve(changes); }
  void add_change(InstanceChange change) { plan_.changes.push_back(std::move(change)); }
  // The object of an unread no-op has been read after all.
  void confirm_no_op(size_t index, const Value& value, const Value& identity);
  void keep_deposed(size_t index) { plan_.changes[index].keeps_deposed = true; }
  void add_drift(InstanceChange drift) { plan_.drift.push_back(std::move(drift)); }
  void add_output(OutputChange change) { plan_.outputs.push_back(std::move(change)); }
  void add_invocation(ActionInvocation invocation) { plan_.invocations.push_back(std::move(invocation)); }
  void set_server(const std::string& provider, size_t hash) { plan_.servers[provider] = hash; }
  void add_generated(GeneratedConfig config) { plan_.generated.push_back(std::move(config)); }

  void set_secret_flow(std::shared_ptr<SecretFlow> flow) { plan_.secret_flow = std::move(flow); }

  // --- what the apply may rely on
  void add_expansion(const std::string& address, PlannedExpansion keys) { plan_.expansions[address] = std::move(keys); }
  void add_server_arguments(std::map<std::string, std::string> more) { plan_.server_arguments.merge(more); }
  void add_partly_sent(const std::string& variable, std::string digest) {
    plan_.partly_sent[variable] = std::move(digest);
  }
  void add_same_endpoint(const std::string& provider) { plan_.same_endpoints.push_back(provider); }
  void add_module_output(const std::string& module, std::string_view name) {
    plan_.module_outputs[module].emplace(name);
  }
  void promise_output(const std::string& module, InstId output, const Value& value) {
    plan_.promised_outputs[{module, output}] = value;
  }

  // Sorts the plan, and hands it to the passes that follow the walk.
  Plan& finish();

 private:
  Plan& plan_;
};

}  // namespace pravo::runtime
