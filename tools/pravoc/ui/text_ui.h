// What plan, apply and destroy tell people: the plan with its differences, progress, what came of it.
//
// On a terminal the last lines say what runs, since when, and how much is done; what is worth keeping scrolls above
// them. Elsewhere there are lines alone, and one every ten seconds for each operation that takes long.
#pragma once

#include <set>
#include <string_view>

#include "tools/pravoc/process/interrupts.h"
#include "tools/pravoc/terminal/live_area.h"
#include "tools/pravoc/terminal/session.h"
#include "tools/pravoc/ui/graph_line.h"
#include "tools/pravoc/ui/run_ui.h"
#include "tools/pravoc/ui/running.h"

namespace pravo::cli {

class TextUi : public RunUi {
 public:
  explicit TextUi(Session& session) : session_(session), live_(session.out()) {}

  void started(const Event& event) override;
  void completed(const Event& event) override;
  void errored(const Event& event) override;
  void deferred(const InstanceAddress& address) override;
  void ephemeral_progress(const InstanceAddress& address, std::string_view line) override;
  void provisioning(const ProvisionerEvent& event) override;
  void provisioner_said(const ProvisionerEvent& event) override;
  void provisioned(const ProvisionerEvent& event, bool good) override;
  void action_started(const runtime::ActionInvocation& invocation) override;
  void action_progress(const runtime::ActionInvocation& invocation, std::string_view message) override;
  void action_completed(const runtime::ActionInvocation& invocation) override;
  void action_errored(const runtime::ActionInvocation& invocation, std::string_view error) override;
  void preflight_started(size_t requests) override;
  void tick() override;

  void report(const driver::Compilation& compilation, const Diagnostics& diags) override;
  void make_room() override { end(); }
  void warning(std::string_view text) override;
  void round_started(unsigned round) override;
  void planning(const runtime::State& prior) override;
  void planned(const runtime::Plan& plan) override;
  void partly_planned(const runtime::Plan& plan) override;
  void policy_satisfied(std::string_view name) override;
  void saved(std::string_view plan_file) override;
  void approved(const runtime::Plan& plan) override;
  void applying(const runtime::Plan& plan) override { approved(plan); }
  void applied(const runtime::ApplyResult& result, bool destroy) override;

 private:
  // One line, or several; above the live ones.
  void say(std::string_view text);
  void write_refreshed();
  std::string without_keys(std::string_view text) const;
  std::string id_suffix(const Event& event) const;
  void redraw(bool now);
  void begin(std::string_view what, size_t total);
  // The live lines go, so that others can write.
  void end();

  Session& session_;
  LiveArea live_;
  std::string_view phase_;  // "Planning", "Applying"; empty: nothing runs
  size_t actions_running_ = 0;
  size_t total_ = 0;  // operations that are known to come
  size_t done_ = 0;
  size_t failed_ = 0;
  bool is_applying_ = false;
  size_t preflight_requests_ = 0;  // above 0, they are all that runs
  std::chrono::steady_clock::time_point begun_;
  std::chrono::steady_clock::time_point drawn_;
  std::string refreshed_;                 // lines that are not written yet, where there are no live ones
  std::set<InstanceAddress> secret_ids_;  // these objects got a secret without a mark, and may repeat it
  std::vector<std::string> secret_keys_;  // of instances
  bool has_reported_ = false;
  RunningOperations running_;
  GraphLine graph_;
  InterruptNews interrupts_;
};

}  // namespace pravo::cli
