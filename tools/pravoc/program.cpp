// The commands of the whole program.
#include "tools/pravoc/program.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <optional>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <CLI/CLI.hpp>

#include "ir/base/large_pages.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/diagnostics.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/exec/core/run_context.h"
#include "runtime/plugins.h"
#include "runtime/provider/own_providers.h"
#include "runtime/provider/plugin/reattach.h"
#include "tools/driver/compile/installed_providers.h"
#include "tools/driver/install/start_providers.h"
#include "tools/pravoc/commands/affected.h"
#include "tools/pravoc/commands/compare.h"
#include "tools/pravoc/commands/discover.h"
#include "tools/pravoc/commands/drift.h"
#include "tools/pravoc/commands/install_commands.h"
#include "tools/pravoc/commands/schema.h"
#include "tools/pravoc/commands/unit_child.h"
#include "tools/pravoc/options/arguments.h"
#include "tools/pravoc/options/environment_option.h"
#include "tools/pravoc/process/bundle.h"
#include "tools/pravoc/process/core_log.h"
#include "tools/pravoc/process/interrupts.h"
#include "tools/pravoc/report/report.h"
#include "tools/pravoc/run_options/json_into.h"
#include "tools/pravoc/run_options/run_flags.h"
#include "tools/pravoc/static/command_line.h"
#include "tools/pravoc/terminal/out_of_memory.h"
#include "tools/pravoc/terminal/session.h"
#include "tools/pravoc/ui/json_ui.h"

namespace pravo::cli {

namespace {

constexpr std::string_view kIntroduction =
    "pravoc checks, plans and applies Terraform configurations and CUE specifications.\n"
    "\n"
    "`pravoc check` proves where ephemeral and sensitive values can flow, without providers, network access or "
    "credentials. `pravoc plan` shows the changes to your infrastructure, and `pravoc apply` performs them.";

// Whether -json is given, as far as one can tell of arguments that were refused.
bool asks_for_json(const std::vector<std::string>& arguments) {
  const auto end = std::find(arguments.begin(), arguments.end(), "--");
  return std::any_of(arguments.begin(), end,
                     [](const auto& text) { return text == "--json" || text == "--json=true"; });
}

// Who starts a provider in a debugger wants that one, and none that would be started in its place. Empty: all is well.
std::string fault_of_reattach() {
  const char* running = std::getenv("TF_REATTACH_PROVIDERS");
  return running != nullptr && *running != '\0' ? provider::parse_reattach(running).error_or("") : "";
}

// The same for who wants providers of this program. Empty: all is well.
std::string fault_of_own_providers() {
  const std::string unknown = builtin::unknown_own_provider(Environment());
  if (unknown.empty()) return {};
  std::vector<std::string_view> names{"all"};
  for (const builtin::OwnProvider& own : builtin::own_providers()) names.push_back(own.name);
  const std::string_view near = closest_name(unknown, names);
  return fmt::format("`{}` in PRAVO_OWN_PROVIDERS is not a built-in provider; {}", unknown,
                     near.empty() ? fmt::format("valid values are {}", fmt::join(names, ", "))
                                  : fmt::format("did you mean `{}`?", near));
}

// With a key that can be guessed, a digest in the state would give a weak secret away.
std::string fault_of_write_only_key() {
  constexpr size_t kShortest = 32;
  const size_t length = Environment().get(runtime::kWriteOnlyKeyVariable).size();
  if (length == 0 || length >= kShortest) return {};
  return fmt::format("{} must have at least {} characters; `openssl rand -hex 32` makes such a key",
                     runtime::kWriteOnlyKeyVariable, kShortest);
}

// Commands that are declared together.
struct CommandGroup {
  std::array<std::string_view, 2> names;
  void (*add)(CLI::App&, Session&);
};

// In the order of the help.
constexpr auto kCommandGroups = std::to_array<CommandGroup>({
    {{"check"}, add_check_command},
    {{"affected"}, add_affected_command},
    {{"discover"}, add_discover_command},
    {{"drift"}, add_drift_command},
    {{"audit"}, add_audit_command},
    {{"init"}, add_init_command},
    {{"get"}, add_get_command},
    {{"validate"}, add_validate_command},
    {{"test"}, add_test_command},
    {{"fmt"}, add_fmt_command},
    {{"providers"}, add_providers_commands},
    {{"modules"}, add_modules_command},
    {{}, [](CLI::App& app, Session& session) { add_run_commands(app, session); }},
    {{"compare"}, add_compare_command},
    {{"show", "output"}, add_show_commands},
    {{"graph"}, add_graph_command},
    {{"state"}, add_state_commands},
    {{"taint", "untaint"}, add_taint_commands},
    {{"workspace"}, add_workspace_commands},
    {{"force-unlock"}, add_unlock_command},
    {{"console"}, add_console_command},
    {{"eval"}, add_eval_command},
    {{"cue"}, add_cue_commands},
    {{"schema"}, add_type_schema_command},
    {{"functions", "metadata"}, add_functions_command},
    {{"ir"}, add_ir_command},
    {{"explain"}, add_explain_command},
    {{"lsp"}, add_lsp_command},
    {{"version"}, add_version_command},
});

class AllCommands : public CommandSet {
 public:
  std::string_view introduction() const override { return kIntroduction; }

  void add_commands(CLI::App& app, Session& session, std::string_view first) override {
    // Declaring the options of all commands takes as long as a small plan.
    const auto* const named = std::ranges::find_if(kCommandGroups, [&](const CommandGroup& group) {
      return !first.empty() && std::ranges::contains(group.names, first);
    });
    if (is_run_command(first)) {
      add_run_commands(app, session, first);
    } else if (named != kCommandGroups.end()) {
      named->add(app, session);
    } else {
      for (const CommandGroup& group : kCommandGroups) group.add(app, session);
      app.add_subcommand("help", "Show help for a command, for example `pravoc help plan`");
    }
    constexpr std::array kTagged{"output", "show", "state", "taint", "untaint", "force-unlock"};
    for (CLI::App* command : app.get_subcommands({}))
      if (std::ranges::contains(kTagged, command->get_name())) add_workspace_tag_option(*command, session.tags);
  }

  void add_last_options(CLI::App& app, Session& session) override { json_into_.emplace(app, session); }

  std::string fault_of_environment() const override {
    std::string fault = fault_of_reattach();
    if (fault.empty()) fault = fault_of_own_providers();
    return fault.empty() ? fault_of_write_only_key() : fault;
  }

  bool start(const std::vector<std::string>& arguments, Session& session) override {
    if (hand_over_output(arguments, session)) return false;
    open_core_log();
    return true;
  }

  // Who reads what a run does reads there that it does nothing.
  bool report_usage_error(const std::string& command, const std::vector<std::string>& arguments,
                          const std::string& message, Session& session) override {
    if (!is_run_command(command) || !asks_for_json(arguments)) return false;
    JsonUi(session).usage_error(message);
    return true;
  }

  void finish(Session& session) override {
    if (!json_into_->finish())
      report_error(session, diag::OutputNotWritten.kind, "the file of -json-into could not be written completely");
  }

 private:
  std::optional<JsonInto> json_into_;
};

}  // namespace

int run_program(Session& session, int argc, char** argv) {
  exit_when_out_of_memory(abandon_run);
  use_large_pages();
  adapt_to_bundle();
  driver::installed_providers = {runtime::kept_schemas,
                                 [](driver::Compilation& compilation) { return driver::start_providers(compilation); }};
  AllCommands commands;
  return run_command_line(commands, session, argc, argv);
}

}  // namespace pravo::cli
