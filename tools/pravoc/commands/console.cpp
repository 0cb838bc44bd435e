// `pravoc console`: expressions at a prompt, with the directory's configuration, variables and state in scope. Where
// standard input is no terminal it does what Terraform's console does there.
#include <unistd.h>
#include <algorithm>
#include <cerrno>
#include <iostream>
#include <utility>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "ir/base/trim.h"
#include "ir/diagnostics/commands.h"
#include "tools/pravoc/console/answers.h"
#include "tools/pravoc/console/completion.h"
#include "tools/pravoc/console/input.h"
#include "tools/pravoc/console/line_editor.h"
#include "tools/pravoc/console/planned.h"
#include "tools/pravoc/options/arguments.h"
#include "tools/pravoc/report/report.h"
#include "tools/pravoc/terminal/input_lines.h"

namespace pravo::cli {

namespace {

constexpr std::string_view kHelp =
    "Type an expression to evaluate it against the configuration and the state. It can use\n"
    "    var.name, local.name, module.name.output, resource addresses and functions.\n"
    "type(EXPRESSION) shows the type of a value. Tab completes names. An unclosed bracket or\n"
    "heredoc continues on the next line.\n"
    "\n"
    "Ctrl-C cancels the current evaluation or output.\n"
    "To exit, type `exit`, press Ctrl-D, or press Ctrl-C twice on an empty line.";

// What a word that the editor tells apart may become: of `module.net["prod"].na` that is only `.na`.
std::vector<std::string> complete_word(ExpressionSession& expressions, std::string_view line, std::string_view word) {
  const std::string whole = fmt::format("{}{}", line, word);
  const std::string_view reference = reference_at_end(whole);
  auto outline_of = [&](std::string_view base) { return expressions.outline(base); };
  std::vector<std::string> found = complete(expressions.program(), reference, outline_of, expressions.module());
  for (std::string& name : found) {
    if (word.size() < reference.size())
      name.erase(0, reference.size() - word.size());
    else
      name.insert(0, word.substr(0, word.size() - reference.size()));
  }
  return found;
}

// Terraform shows only the last answer, and OpenTofu each one. The first fault ends it all.
void run_piped(ExpressionSession& expressions, Session& session) {
  const bool shows_each = expressions.compilation().dialect.is_opentofu();
  std::string last;
  for (std::string line;;) {
    InputEnd end = read_expression(std::cin, line);
    if (end == InputEnd::TooLong)
      return report_error(session, diag::UnusableInput.kind, too_long_message(line.find('\n') == std::string::npos));
    if (end == InputEnd::End) break;
    std::string_view input = trim(line);
    if (input == "exit") return;
    last.clear();
    if (input.empty()) continue;
    if (input == "help") {
      last = kHelp;
    } else {
      Diagnostics diags;
      std::optional<Answer> answer = expressions.evaluate(std::string(input), diags);
      report_text(session, expressions.compilation(), diags);
      if (!answer) {
        session.exit_code = kError;
        return;
      }
      last = shown(session, *answer);
    }
    if (shows_each) session.out().write_verbatim(last + "\n");
  }
  if (!shows_each) session.out().write_verbatim(last + "\n");
}

// Text that may be long, up to an interrupt.
void show(std::string_view text) {
  constexpr size_t kPart = 4096;
  while (!text.empty() && !Interrupts::any()) {
    ssize_t written = ::write(STDOUT_FILENO, text.data(), std::min(text.size(), kPart));
    if (written > 0)
      text.remove_prefix(static_cast<size_t>(written));
    else if (errno != EINTR)
      return;
  }
}

void run_interactive(ExpressionSession& expressions, Session& session) {
  InputHistory history;
  Interrupts interrupts;
  LineEditor editor(
      interrupts, [&](std::string_view line, std::string_view word) { return complete_word(expressions, line, word); });
  for (const std::string& input : history.read()) editor.remember(input);
  std::string pending;
  bool leaving = false;
  while (true) {
    LineEditor::Line line = editor.read(pending.empty() ? "> " : ": ");
    if (line.kind == LineEditor::Line::Kind::End) {
      session.out().write("\n");
      return;
    }
    if (line.kind == LineEditor::Line::Kind::Interrupted) {
      // The first one may be late for an answer that ended by itself.
      const bool empty = pending.empty() && line.text.empty();
      if (empty && std::exchange(leaving, true)) return;
      if (empty) session.out().write("To exit, press Ctrl-C again, press Ctrl-D or type `exit`.\n");
      pending.clear();
      continue;
    }
    leaving = false;
    std::string input = pending.empty() ? line.text : pending + "\n" + line.text;
    pending.clear();
    std::string_view word = trim(input);
    if (word.empty()) continue;
    if (word == "exit") return;
    if (word == "help") {
      session.out().write(std::string(kHelp) + "\n");
      continue;
    }
    if (wants_more(input)) {
      pending = std::move(input);
      continue;
    }
    editor.remember(input);
    Diagnostics diags;
    std::optional<Answer> answer = expressions.evaluate(input, diags);
    if (!Interrupts::any()) report_text(session, expressions.compilation(), diags);
    if (answer) show(shown(session, *answer) + "\n");
    // Behind the terminal's own `^C`.
    if (Interrupts::any()) session.out().write("\n");
    if (!answer) continue;
    if (!any(answer->value.deep_marks())) history.append(input);
  }
}

void run_console(ExpressionOptions options, Session& session) {
  if (::isatty(STDIN_FILENO) != 1) {
    if (auto expressions = open_session(options, false, session)) run_piped(*expressions, session);
    return;
  }
  options.stop = &Interrupts::count();
  if (auto expressions = open_session(options, false, session)) run_interactive(*expressions, session);
}

}  // namespace

void add_console_command(CLI::App& app, Session& session) {
  auto* command = app.add_subcommand("console", "Evaluate expressions interactively");
  auto options = std::make_shared<ExpressionOptions>();
  command->add_option("--state", options->state_path, "Read this state file")->type_name("FILE");
  auto variables = std::make_shared<VariableOptions>(*command);
  auto plan = std::make_shared<bool>(false);
  command->add_flag("--plan", *plan, "Create a plan, and evaluate against its result instead of the current state");
  const auto set_scope = [options](const std::string& text) {
    std::optional<ModulePath> path = ModulePath::parse(text);
    if (!path) throw CLI::ValidationError("-scope needs the address of a module instance, such as `module.network`");
    options->scope = std::move(*path);
  };
  command
      ->add_option_function<std::string>("--scope", set_scope,
                                         "Evaluate in this module instance instead of the root module")
      ->type_name("ADDRESS");
  command->add_flag("--lock")->description(
      "Accepted for compatibility: the console only reads the state, without a lock");
  command->add_option("--lock-timeout")->description("Accepted for compatibility")->type_name("DURATION");
  command->callback([options, variables, plan, &session] {
    options->variables = variables->values();
    if (*plan) options->planner = console_planner(*options, session);
    run_console(*options, session);
  });
}

}  // namespace pravo::cli
