// `pravoc eval`: one expression, or one a line, with the directory's configuration, variables and state in scope.
#include <iostream>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/runtime.h"
#include "tools/pravoc/console/answers.h"
#include "tools/pravoc/console/through_ir.h"
#include "tools/pravoc/options/arguments.h"
#include "tools/pravoc/report/report.h"
#include "tools/pravoc/terminal/input_lines.h"

namespace pravo::cli {

namespace {

struct EvalOptions {
  ExpressionOptions scope;
  std::optional<std::string> expression;
  bool lines = false;
  bool null = false;
  bool through_ir = false;
  bool json = false;
};

char line_end(const EvalOptions& options) { return options.null ? '\0' : '\n'; }

// Each line is answered before the next is read, so a program may hold a dialogue.
void run_lines(const EvalOptions& options, ExpressionSession& expressions, Session& session) {
  size_t number = 0;
  for (std::string line;;) {
    InputEnd end = read_line(std::cin, line, line_end(options));
    if (end == InputEnd::TooLong) return report_error(session, diag::UnusableInput.kind, too_long_message(true));
    if (end == InputEnd::End) return;
    ++number;
    Diagnostics diags;
    std::optional<Answer> answer = expressions.evaluate(std::move(line), diags);
    if (options.json)
      session.out().write(answer_json(expressions.compilation(), answer, diags));
    else
      session.out().write_verbatim((answer ? escape_line(shown(session, *answer)) : "ERROR") + "\n");
    if (!options.json) report_line(session, expressions.sources(), number, diags);
  }
}

void run_through_ir(const EvalOptions& options, ExpressionSession& expressions, Session& session) {
  std::vector<std::string> lines;
  size_t total = 0;
  for (std::string line;;) {
    InputEnd end = read_line(std::cin, line, line_end(options));
    total += line.size() + 1;
    if (end == InputEnd::TooLong || total > kMaxInput)
      return report_error(session, diag::UnusableInput.kind, too_long_message(end != InputEnd::None));
    if (end == InputEnd::End) break;
    lines.push_back(std::move(line));
  }
  ThroughIr result = evaluate_through_ir(expressions, lines);
  std::string out;
  for (size_t i = 0; i < lines.size(); ++i) {
    out += (result.answers[i] ? escape_line(shown(session, *result.answers[i])) : "ERROR") + "\n";
    report_line(session, expressions.sources(), i + 1, result.diags[i]);
  }
  session.out().write_verbatim(out);
  for (const std::string& fault : result.faults) report_error(session, diag::InternalError.kind, fault);
}

void run_one(const EvalOptions& options, Session& session) {
  std::string text;
  if (options.expression)
    text = *options.expression;
  else if (read_all(std::cin, text) == InputEnd::TooLong)
    return report_error(session, diag::UnusableInput.kind, too_long_message(false));
  // The line break that ends a file is no part of the expression.
  while (text.ends_with('\n') || text.ends_with('\r')) text.pop_back();
  std::optional<Answer> answer;
  if (options.json) {
    std::unique_ptr<ExpressionSession> expressions = open_session(options.scope, true, session);
    if (!expressions) return;
    Diagnostics diags;
    answer = expressions->evaluate(std::move(text), diags);
    session.out().write(answer_json(expressions->compilation(), answer, diags));
  } else {
    answer = answer_one(options.scope, std::move(text), session);
    if (answer) session.out().write_verbatim(shown(session, *answer) + "\n");
  }
  if (!answer) session.exit_code = kError;
}

void run_eval(const EvalOptions& options, Session& session) {
  if (options.lines && options.expression)
    throw CLI::ValidationError(
        "-lines reads expressions from standard input and does not accept an expression argument");
  if (options.null && !options.lines) throw CLI::ValidationError("-null requires -lines");
  if (options.through_ir && (!options.lines || options.json))
    throw CLI::ValidationError("-through-ir requires -lines and cannot be used with -json");
  if (!options.lines) return run_one(options, session);
  std::unique_ptr<ExpressionSession> expressions = open_session(options.scope, options.json, session);
  if (!expressions) return;
  if (options.through_ir) return run_through_ir(options, *expressions, session);
  run_lines(options, *expressions, session);
}

}  // namespace

void add_eval_command(CLI::App& app, Session& session) {
  auto* command = app.add_subcommand("eval", "Evaluate an expression against the configuration and the state");
  auto options = std::make_shared<EvalOptions>();
  command->add_option("EXPR", options->expression, "Expression to evaluate (default: read from standard input)");
  command->add_flag("--lines", options->lines,
                    "Read one expression per line and print one line for each: ERROR, or the value with \\ escaped as "
                    "\\\\ and line breaks and tabs as \\n, \\r and \\t");
  command->add_flag("--null", options->null,
                    "With -lines, separate input expressions with NUL bytes so that they can span lines");
  command->add_flag("--through-ir", options->through_ir,
                    "With -lines, print the expressions as IR, parse it back and evaluate the result");
  command->add_flag("--json", options->json,
                    "Print the result as JSON; reveals sensitive values, but never ephemeral values");
  command->add_option("--state", options->scope.state_path, "Read this state file")->type_name("FILE");
  auto variables = std::make_shared<VariableOptions>(*command);
  command->callback([options, variables, &session] {
    options->scope.variables = variables->values();
    run_eval(*options, session);
  });
}

}  // namespace pravo::cli
