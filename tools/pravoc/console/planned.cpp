#include "tools/pravoc/console/planned.h"

#include <memory>
#include <utility>

#include "tools/driver/run/run.h"
#include "tools/pravoc/process/host.h"
#include "tools/pravoc/process/secrecy.h"
#include "tools/pravoc/ui/text_ui.h"

namespace pravo::cli {

namespace {

class ConsolePlanUi : public TextUi {
 public:
  using TextUi::TextUi;
  // The console has loaded the configuration too, and reports its warnings.
  void compiled(const driver::Compilation& compilation) override {
    if (compilation.diags.has_errors()) TextUi::compiled(compilation);
  }
};

std::unique_ptr<runtime::Plan> plan_for_console(const driver::RunSettings& settings, const driver::InputsByName& inputs,
                                                Session& session) {
  ConsolePlanUi ui(session);
  driver::RunHost host(ui, process_host(session));
  // Providers are running already, so signals are counted from the start.
  host.signals.watch = [watch = host.signals.watch()] { return watch; };
  host.log_provider = [&](std::string_view line) { session.err().write(line); };
  host.around_compile = compile_privately;
  const std::unique_ptr<driver::Run> run = driver::open_run(
      settings, host,
      {.operation = driver::RunOperation::Plan, .needs_files = false, .shows_progress = false, .inputs = &inputs});
  if (!run) return nullptr;
  runtime::PlanOptions options;
  options.policy.stops_losses = false;
  runtime::PlanResult result = run->plan(options);
  if (!result.plan || result.interrupted) return nullptr;
  if (!run->close()) ui.warning("the plan is incomplete, so some results may be unknown or out of date");
  return std::move(result.plan);
}

}  // namespace

Planner console_planner(const ExpressionOptions& options, Session& session) {
  driver::RunSettings settings;
  settings.state_path = options.state_path;
  settings.variables = options.variables;  // for computed module sources and backends
  settings.preflight = PreflightMode::Off;
  return
      [settings, &session](const driver::InputsByName& inputs) { return plan_for_console(settings, inputs, session); };
}

}  // namespace pravo::cli
