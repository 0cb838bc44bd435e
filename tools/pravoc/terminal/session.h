// What every command gets: where to write, how, and the exit code to leave.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "frontend/inputs.h"
#include "ir/value/marks.h"
#include "tools/pravoc/terminal/terminal.h"

// CLI11 takes seconds to compile, so only the sources that declare options include it.
namespace CLI {
class App;
}

namespace pravo::provider {
class Registry;
}

namespace pravo::cli {

// Exit codes (docs/reference/commands.md).
inline constexpr int kOk = 0;
inline constexpr int kError = 1;
inline constexpr int kChanges = 2;

// How much of a command's text output is shown.
struct Display {
  bool compact_warnings = false;
  // True: one diagnostic stands for all similar ones. False: each is listed. Unset: a run joins those at one location.
  std::optional<bool> consolidate_warnings;
  std::optional<bool> consolidate_errors;
  bool concise = false;  // no progress lines
  bool summary = false;  // of a plan: one line for each change
  bool show_sensitive = false;
  std::string chdir;    // the value of -chdir
  std::string entered;  // the DIR of a command that has changed to it, which its advice must name
  std::string left;     // the absolute path of the directory from which it has changed
};

// The start of a command that runs in the same directory as this one, and with the same `path.cwd`. For example,
// `pravoc -chdir=app` or `cd app && pravoc`.
std::string pravoc_in_same_directory(const Display& display);

struct Session {
  Session() = default;
  // One that writes to files, which must outlive it.
  Session(std::FILE* out, std::FILE* err)
      : no_color(true), out_(std::make_unique<Terminal>(out, true)), err_(std::make_unique<Terminal>(err, true)) {}

  // With -json-into: where the command prints what -json would, beside its text.
  std::unique_ptr<Session> json_into;
  bool no_color = false;
  Display display;
  int exit_code = kOk;
  // -var and -var-file of a command that needs values only for module sources, the backend and encryption.
  std::vector<frontend::VarArgument> variables;
  std::vector<std::string> tags;  // -t of a command that needs them only to select a workspace
  // Providers beside those that are built in: for programs of tests.
  std::function<void(provider::Registry&)> add_providers;
  // Plans and applies fail where a value has one of these marks and `check` would not have known (predictions.h).
#ifdef NDEBUG
  MarkSet judged_marks = MarkSet::None;
#else
  MarkSet judged_marks = MarkSet::Ephemeral;
#endif

  Terminal& out() {
    if (!out_) out_ = std::make_unique<Terminal>(stdout, no_color);
    return *out_;
  }
  Terminal& err() {
    if (!err_) err_ = std::make_unique<Terminal>(stderr, no_color);
    return *err_;
  }

 private:
  std::unique_ptr<Terminal> out_;
  std::unique_ptr<Terminal> err_;
};

// Each registers one command, whose callback does the work and sets session.exit_code.
void add_audit_command(CLI::App& app, Session& session);
void add_check_command(CLI::App& app, Session& session);
void add_console_command(CLI::App& app, Session& session);
void add_cue_commands(CLI::App& app, Session& session);  // cue export, eval, vet
void add_eval_command(CLI::App& app, Session& session);
void add_explain_command(CLI::App& app, Session& session);
void add_fmt_command(CLI::App& app, Session& session);
void add_functions_command(CLI::App& app, Session& session);
void add_graph_command(CLI::App& app, Session& session);
void add_init_command(CLI::App& app, Session& session);
void add_ir_command(CLI::App& app, Session& session);
void add_lsp_command(CLI::App& app, Session& session);
void add_modules_command(CLI::App& app, Session& session);
// plan, apply, destroy, refresh, import; or `only` one of them
void add_run_commands(CLI::App& app, Session& session, std::string_view only = {});
void add_show_commands(CLI::App& app, Session& session);   // show, output
void add_state_commands(CLI::App& app, Session& session);  // state list, show, pull, push, rm, mv, replace-provider
void add_taint_commands(CLI::App& app, Session& session);  // taint, untaint
void add_test_command(CLI::App& app, Session& session);
void add_unlock_command(CLI::App& app, Session& session);  // force-unlock
void add_validate_command(CLI::App& app, Session& session);
void add_version_command(CLI::App& app, Session& session);
void add_workspace_commands(CLI::App& app, Session& session);  // workspace list, show, new, select, delete

}  // namespace pravo::cli
