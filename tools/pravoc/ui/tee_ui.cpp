#include "tools/pravoc/ui/tee_ui.h"

#include <array>
#include <chrono>
#include <string_view>
#include <utility>
#include <vector>

namespace pravo::cli {

namespace {

using driver::FileReport;
using driver::RunReport;

class TeeRunUi : public RunUi {
 public:
  TeeRunUi(std::unique_ptr<RunUi> text, std::unique_ptr<RunUi> json) : uis_{std::move(text), std::move(json)} {}

  bool wants_recorded_ids() const override { return uis_[0]->wants_recorded_ids() || uis_[1]->wants_recorded_ids(); }
  void started(const Event& event) override {
    for (const std::unique_ptr<RunUi>& ui : uis_) {
      Event shown = event;
      if (event.operation == Operation::Refresh && !ui->wants_recorded_ids()) shown.id = {};
      informed(*ui).started(shown);
    }
  }
  void completed(const Event& event) override { both(&RunUi::completed, event); }
  void errored(const Event& event) override { both(&RunUi::errored, event); }
  void deferred(const InstanceAddress& address) override { both(&RunUi::deferred, address); }
  void ephemeral_progress(const InstanceAddress& address, std::string_view line) override {
    both(&RunUi::ephemeral_progress, address, line);
  }
  void provisioning(const ProvisionerEvent& event) override { both(&RunUi::provisioning, event); }
  void provisioner_said(const ProvisionerEvent& event) override { both(&RunUi::provisioner_said, event); }
  void provisioned(const ProvisionerEvent& event, bool good) override { both(&RunUi::provisioned, event, good); }
  void action_started(const runtime::ActionInvocation& action) override { both(&RunUi::action_started, action); }
  void action_progress(const runtime::ActionInvocation& action, std::string_view message) override {
    both(&RunUi::action_progress, action, message);
  }
  void action_completed(const runtime::ActionInvocation& action) override { both(&RunUi::action_completed, action); }
  void action_errored(const runtime::ActionInvocation& action, std::string_view error) override {
    both(&RunUi::action_errored, action, error);
  }
  void preflight_started(size_t requests) override { both(&RunUi::preflight_started, requests); }
  void tick() override { both(&RunUi::tick); }
  void report(const driver::Compilation& compilation, const Diagnostics& diags) override {
    both(&RunUi::report, compilation, diags);
  }
  void make_room() override { both(&RunUi::make_room); }
  void warning(std::string_view text) override { both(&RunUi::warning, text); }
  void round_started(unsigned round) override { both(&RunUi::round_started, round); }
  void planning(const runtime::State& prior) override { both(&RunUi::planning, prior); }
  void planned(const runtime::Plan& plan) override { both(&RunUi::planned, plan); }
  void partly_planned(const runtime::Plan& plan) override { both(&RunUi::partly_planned, plan); }
  void policy_satisfied(std::string_view name) override { both(&RunUi::policy_satisfied, name); }
  void saved(std::string_view plan_file) override { both(&RunUi::saved, plan_file); }
  void approved(const runtime::Plan& plan) override { both(&RunUi::approved, plan); }
  void applying(const runtime::Plan& plan) override { both(&RunUi::applying, plan); }
  void refreshing() override { both(&RunUi::refreshing); }
  void applied(const runtime::ApplyResult& result, bool destroy) override { both(&RunUi::applied, result, destroy); }

 private:
  RunUi& informed(RunUi& ui) const {
    ui.schemas = schemas;
    ui.specification = specification;
    ui.transaction = transaction;
    ui.dialect = dialect;
    return ui;
  }

  template <class Method, class... Arguments>
  void both(Method method, const Arguments&... arguments) {
    for (const std::unique_ptr<RunUi>& ui : uis_) (informed(*ui).*method)(arguments...);
  }

  std::array<std::unique_ptr<RunUi>, 2> uis_;
};

class TeeTestUi : public TestUi {
 public:
  TeeTestUi(std::unique_ptr<TestUi> text, std::unique_ptr<TestUi> json) : uis_{std::move(text), std::move(json)} {}

  void file_started(const FileReport& file) override { both(&TestUi::file_started, file); }
  void run_started(const FileReport& file, const RunReport& run) override { both(&TestUi::run_started, file, run); }
  void run_finished(const FileReport& file, const RunReport& run, const driver::RunProducts& products) override {
    both(&TestUi::run_finished, file, run, products);
  }
  void teardown_started(const FileReport& file) override { both(&TestUi::teardown_started, file); }
  void cleanup_started(const FileReport& file, const RunReport& run) override {
    both(&TestUi::cleanup_started, file, run);
  }
  void cleanup_finished(const driver::CleanupReport& cleanup) override { both(&TestUi::cleanup_finished, cleanup); }
  void file_finished(const FileReport& file) override { both(&TestUi::file_finished, file); }
  void still_running(const FileReport& file, const RunReport& run, bool cleanup,
                     std::chrono::steady_clock::duration elapsed) override {
    both(&TestUi::still_running, file, run, cleanup, elapsed);
  }
  void interrupted(int count) override { both(&TestUi::interrupted, count); }
  void report(const Diagnostics& diags) override { both(&TestUi::report, diags); }
  void found(const std::vector<FileReport>& files) override { both(&TestUi::found, files); }
  void concluded(const std::vector<FileReport>& files, driver::TestStatus status) override {
    both(&TestUi::concluded, files, status);
  }
  void entered(const std::string& directory) override { both(&TestUi::entered, directory); }
  void note(std::string_view text) override { both(&TestUi::note, text); }

 private:
  template <class Method, class... Arguments>
  void both(Method method, const Arguments&... arguments) {
    for (const std::unique_ptr<TestUi>& ui : uis_) (*ui.*method)(arguments...);
  }

  std::array<std::unique_ptr<TestUi>, 2> uis_;
};

}  // namespace

std::unique_ptr<RunUi> make_tee_ui(std::unique_ptr<RunUi> text, std::unique_ptr<RunUi> json) {
  return std::make_unique<TeeRunUi>(std::move(text), std::move(json));
}

std::unique_ptr<TestUi> make_tee_ui(std::unique_ptr<TestUi> text, std::unique_ptr<TestUi> json) {
  return std::make_unique<TeeTestUi>(std::move(text), std::move(json));
}

}  // namespace pravo::cli
