// What plan, apply and destroy say to programs: Terraform's machine-readable UI (version 1.3), one JSON object a line.
// Each line has `@level`, `@message` (for people), `@module`, `@timestamp` and `type`; a diagnostic has pravoc's
// `code`, `notes`, `trace` and `fixes` in addition. Values of sensitive outputs are never in it.
#pragma once

#include <string>
#include <string_view>

#include <nlohmann/json.hpp>

#include "tools/pravoc/process/interrupts.h"
#include "tools/pravoc/terminal/session.h"
#include "tools/pravoc/ui/run_ui.h"
#include "tools/pravoc/ui/running.h"

namespace pravo::cli {

class JsonUi : public RunUi {
 public:
  // Writes the first line: which programs and formats these are.
  explicit JsonUi(Session& session);

  bool wants_recorded_ids() const override { return true; }
  void started(const Event& event) override;
  void completed(const Event& event) override;
  void errored(const Event& event) override;
  void ephemeral_progress(const InstanceAddress& address, std::string_view line) override;
  void provisioning(const ProvisionerEvent& event) override;
  void provisioner_said(const ProvisionerEvent& event) override;
  void provisioned(const ProvisionerEvent& event, bool good) override;
  void action_started(const runtime::ActionInvocation& invocation) override;
  void action_progress(const runtime::ActionInvocation& invocation, std::string_view message) override;
  void action_completed(const runtime::ActionInvocation& invocation) override;
  void action_errored(const runtime::ActionInvocation& invocation, std::string_view error) override;
  void tick() override;

  void report(const driver::Compilation& compilation, const Diagnostics& diags) override;
  void error(DiagnosticKind kind, std::string_view text);
  void usage_error(std::string_view text);
  void warning(std::string_view text) override;
  void round_started(unsigned round) override;
  void planned(const runtime::Plan& plan) override;
  void partly_planned(const runtime::Plan& plan) override;
  void saved(std::string_view) override {}
  void applying(const runtime::Plan& plan) override { changes(plan); }
  void refreshing() override { summaries_ = false; }
  void applied(const runtime::ApplyResult& result, bool destroy) override;
  // What has no form of its own.
  void log(std::string_view text);
  // A line whose details stand under the name of its type.
  void event(std::string_view type, const std::string& message, nlohmann::ordered_json details);
  // A step of `init`.
  void init_output(std::string_view code, std::string_view text);
  using Json = nlohmann::ordered_json;
  // One line, with the members of `payload`.
  void write(std::string_view level, const std::string& message, std::string_view type, Json payload);

 private:
  void provisioner(const ProvisionerEvent& event, std::string_view type, std::string_view what);
  // `fields` are added to the hook.
  void action(const runtime::ActionInvocation& invocation, std::string_view type, std::string_view what, Json fields);
  void say(Severity severity, std::string_view text);
  void changes(const runtime::Plan& plan);
  void write_outputs(Json outputs);

  Session& session_;
  RunningOperations running_;
  InterruptNews interrupts_;
  bool summaries_ = true;  // a refresh says how outputs are, and nothing of what it changes
};

}  // namespace pravo::cli
