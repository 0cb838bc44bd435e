// The static half of pravoc as a program: the commands that need no provider, state or network. The npm package and
// the VS Code extension carry it as WebAssembly. Its native build proves that it links alone.
#include <algorithm>
#include <array>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "tools/pravoc/static/command_line.h"
#include "tools/pravoc/terminal/out_of_memory.h"

namespace pravo::cli {

namespace {

// tests/e2e/wasm/run_commands.py compares these with the commands of the whole program.
constexpr auto kOtherCommands = std::to_array<std::string_view>(
    {"affected", "apply",        "audit",     "compare",  "console", "cue",      "destroy", "discover", "drift",
     "eval",     "force-unlock", "functions", "get",      "graph",   "import",   "init",    "metadata", "modules",
     "output",   "plan",         "providers", "query",    "recover", "refresh",  "schema",  "show",     "state",
     "taint",    "test",         "untaint",   "validate", "why",     "workspace"});

class StaticCommands : public CommandSet {
 public:
  std::string_view introduction() const override {
    return "pravoc checks Terraform configurations and CUE specifications.\n"
           "\n"
           "`pravoc check` proves where ephemeral and sensitive values can flow, without providers, network access or "
           "credentials. `plan`, `apply` and the other commands need pravoc for Linux, or its container image.";
  }

  void add_commands(CLI::App& app, Session& session, std::string_view /*first*/) override {
    add_check_command(app, session);
    add_fmt_command(app, session);
    add_ir_command(app, session);
    add_explain_command(app, session);
    add_lsp_command(app, session);
    add_version_command(app, session);
    app.add_subcommand("help", "Show help for a command, for example `pravoc help check`");
  }

  std::string why_left_out(const std::vector<std::string>& arguments) const override {
    const auto word = std::ranges::find_if(arguments, [](const std::string& a) { return !a.starts_with('-'); });
    if (word == arguments.end() || std::ranges::count(kOtherCommands, *word) == 0) return {};
    const bool installs = *word == "init" || *word == "get";
    return fmt::format("`{}` needs pravoc for Linux, or its container image; {}", *word,
                       installs ? "here, run `terraform init` or `tofu init`, and then `pravoc check -load-schemas`"
                                : "this package has `check`, `fmt`, `explain`, `ir` and `lsp`");
  }
};

}  // namespace

}  // namespace pravo::cli

int main(int argc, char** argv) {
  pravo::cli::exit_when_out_of_memory();
  pravo::cli::Session session;
  pravo::cli::StaticCommands commands;
  return pravo::cli::run_command_line(commands, session, argc, argv);
}
