// Provisioners in an apply: those of a new object run before anyone else gets it, those of an object that goes before
// its provider is asked.
#pragma once

#include <mutex>
#include <unordered_map>

#include "runtime/backend/state_recorder.h"
#include "runtime/exec/walk/walk.h"
#include "runtime/provisioners/destroy_scope.h"
#include "runtime/provisioners/provisioner.h"

namespace pravo::runtime {

class Provisioners {
 public:
  struct Collaborators {
    const RunContext& context;
    const Plan& plan;
    Diagnostics& diags;
    Walk& walk;
    TrackingHost& host;
    Scheduler& scheduler;
    Reporter& reporter;
    WithheldUses& withheld;
    StateRecorder& state;
  };
  using Done = std::function<void(bool good)>;
  explicit Provisioners(const Collaborators& with);

  static bool runs_on_create(const ResourceInfo& info) {
    return !std::ranges::all_of(info.provisioners, &ProvisionerInfo::on_destroy);
  }
  void run_created(TaskId task, const Value& self, const Done& done);
  // For a current object. False: it has none, and `done` is not called.
  bool run_destroyed(TaskId task, const InstanceChange& change, const Done& done);
  // For a task that has waited. False: that was not for a provisioner.
  bool resume(TaskId task);
  void tell_output();

 private:
  // The provisioners of one object, which run one after the other.
  struct Provisioning {
    InstanceAddress address;
    const ModuleBody* body = nullptr;
    std::vector<const ProvisionerInfo*> todo;
    std::function<Step<Value>(InstId)> evaluate;
    Done done;
    size_t next = 0;
  };
  struct OutputLine {
    InstanceAddress address;
    std::string provisioner;
    std::string text;
  };
  class OutputQueue;

  bool follows_create(const InstanceAddress& address) const;
  void provision(TaskId task);

  const Collaborators with_;
  ProvisionerWorld world_;
  std::unordered_map<TaskId, Provisioning> running_;
  std::unique_ptr<DestroyScope> destroy_scope_;  // made when first needed
  std::mutex output_mutex_;
  std::vector<OutputLine> output_;  // not yet told to the observer
};

}  // namespace pravo::runtime
