// Progress events of a plan or an apply.
#pragma once

#include <chrono>
#include <cstdint>
#include <string_view>

#include "ir/program/address.h"
#include "runtime/plan/action_invocation.h"

namespace pravo::runtime {

// What happens, in the order in which it happens. All calls come on the thread that called plan() or apply().
class Observer {
 public:
  // What is done to an object.
  enum class Operation : uint8_t { Refresh, Import, Read, Create, Update, Delete, Open, Renew, Close };
  struct Event {
    const InstanceAddress& address;
    std::string_view deposed;
    Operation operation;
    std::string_view id;  // the object's `id` attribute, empty where there is none (or it is sensitive)
    std::chrono::steady_clock::duration elapsed{};
  };
  // What a provisioner of an object does.
  struct ProvisionerEvent {
    const InstanceAddress& address;
    std::string_view provisioner;  // "local-exec"
    std::string_view text;         // of a line that it put out
  };
  virtual ~Observer() = default;
  // Whether the start of a refresh should name the object's id, for which the recorded object has to be read once more.
  virtual bool wants_recorded_ids() const { return false; }
  virtual void started(const Event&) {}
  virtual void completed(const Event&) {}
  virtual void errored(const Event&) {}
  // An ephemeral resource is not opened by a plan, since its configuration is not known yet.
  virtual void deferred(const InstanceAddress&) {}
  // An ephemeral resource waits for its server, or has met a fault that does not fail it. The line is redacted.
  virtual void ephemeral_progress(const InstanceAddress&, std::string_view /*line*/) {}
  // Between the start and the end of an object's operation. Lines come as they are: from a command, so with whatever is
  // in them.
  virtual void provisioning(const ProvisionerEvent&) {}
  virtual void provisioner_said(const ProvisionerEvent&) {}
  virtual void provisioned(const ProvisionerEvent&, bool /*good*/) {}
  // An action is invoked. Its messages, and the summary of its error, are redacted.
  virtual void action_started(const ActionInvocation&) {}
  virtual void action_progress(const ActionInvocation&, std::string_view /*message*/) {}
  virtual void action_completed(const ActionInvocation&) {}
  virtual void action_errored(const ActionInvocation&, std::string_view /*error*/) {}
  // The pre-flight checks of a plan begin to make this many requests.
  virtual void preflight_started(size_t /*requests*/) {}
  // Now and then while operations are under way: the moment to show what runs and since when.
  virtual void tick() {}
};

// "refresh", "import", "read", "create", "update", "delete", "open", "renew", "close".
std::string_view operation_text(Observer::Operation operation);

}  // namespace pravo::runtime
