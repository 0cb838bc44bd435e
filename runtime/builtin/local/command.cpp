// local_command: what a program of this machine says.
#include <fmt/format.h>

#include "runtime/builtin/local/local.h"
#include "runtime/support/process.h"

namespace pravo::builtin {

namespace {

using namespace sdk;

std::vector<Attribute> program_attributes() {
  const Type text = Type::string();
  return {
      required("command", text, "The program to run: a path, or a name to look up in `PATH`"),
      optional("arguments", Type::list(text), "The program's arguments; null elements are omitted"),
      optional("stdin", text, "The data passed to the program's standard input"),
      optional("working_directory", text, "The working directory; defaults to the current directory"),
  };
}

std::vector<Attribute> command_attributes() {
  const Type text = Type::string();
  std::vector<Attribute> attributes = program_attributes();
  attributes.insert(attributes.end(),
                    {
                        optional("allow_non_zero_exit_code", Type::boolean(), "Whether to accept a non-zero exit code"),
                        computed("exit_code", Type::number(), "The program's exit code"),
                        computed("stdout", text, "The program's standard output; null if empty"),
                        computed("stderr", text, "The program's standard error; null if empty"),
                    });
  return attributes;
}

void wipe(std::string& text) { ::explicit_bzero(text.data(), text.size()); }

std::string last_lines(std::string_view text) {
  constexpr size_t kMost = 2000;
  while (text.ends_with('\n')) text.remove_suffix(1);
  return std::string(text.size() > kMost ? text.substr(text.size() - kMost) : text);
}

// `secret`: there is no telling what is in the program's words, so no message repeats them.
install::ProcessResult run_program(Call& call, const Object& config, std::vector<std::string> variables, bool may_fail,
                                   bool secret) {
  std::vector<std::string> command{config.text("command")};
  for (std::string& argument : config.texts("arguments")) command.push_back(std::move(argument));
  if (command[0].empty()) {
    call.error(at("command"), "`command` is empty");
    return {};
  }
  const Str input = config.secret("stdin");
  install::ProcessOptions options;
  options.environment = call.environment();
  options.variables = std::move(variables);
  options.input = input;
  options.directory = config.text("working_directory");
  options.all_errors = true;
  options.stop = call.stop();
  install::ProcessResult ran = install::run_process(command, options);
  if (!ran.fault.empty())
    call.error(at("command"), ran.fault);
  else if (ran.exit_code != 0 && !may_fail)
    call.error(at("command"), fmt::format("`{}` failed with exit code {}", command[0], ran.exit_code),
               secret ? "its output may contain secrets and is not shown; run the command manually to see it"
                      : last_lines(ran.errors));
  return ran;
}

void run_command(Call& call, const Object& config, Object& result, bool secret) {
  install::ProcessResult ran = run_program(call, config, {}, config.flag("allow_non_zero_exit_code"), secret);
  if (!call.failed()) {
    result.set("exit_code", Value::number(ran.exit_code));
    if (!ran.output.empty()) result.set("stdout", Value::string(ran.output));
    if (!ran.errors.empty()) result.set("stderr", Value::string(ran.errors));
  }
  wipe(ran.output);
  wipe(ran.errors);
}

void invoke_command(Invocation& invocation) {
  std::vector<std::string> variables;
  const Value& environment = invocation.config["environment"];
  for (size_t i = 0; environment.is_compound() && i < environment.length(); ++i)
    if (!environment.element(i).is_null())
      variables.push_back(fmt::format("{}={}", environment.key(i).view(), environment.element(i).as_string()));
  install::ProcessResult ran = run_program(invocation, invocation.config, std::move(variables), false, false);
  if (!invocation.failed() && !ran.output.empty()) invocation.progress(ran.output);
  wipe(ran.output);
  wipe(ran.errors);
}

}  // namespace

DataSource local_command_data_source() {
  DataSource source;
  source.type = "local_command";
  source.body.description =
      "Runs a program during every plan and stores its output in the state. For secrets, use the ephemeral resource.";
  source.body.attributes = command_attributes();
  source.example =
      "data \"local_command\" \"commit\" {\n  command   = \"git\"\n  arguments = [\"rev-parse\", \"HEAD\"]\n}";
  source.read = [](Call& call, const Object& config, Object& state) { run_command(call, config, state, false); };
  return source;
}

Ephemeral local_command_ephemeral() {
  Ephemeral ephemeral;
  ephemeral.type = "local_command";
  ephemeral.body.description = "Runs a program during every plan and apply. Its output is never stored.";
  ephemeral.body.attributes = command_attributes();
  ephemeral.example =
      "ephemeral \"local_command\" \"password\" {\n  command   = \"pass\"\n  arguments = [\"show\", "
      "\"database\"]\n}\n\n"
      "provider \"postgresql\" {\n  password = trimspace(ephemeral.local_command.password.stdout)\n}";
  ephemeral.open = [](Opening& opening) { run_command(opening, opening.config, opening.result, true); };
  return ephemeral;
}

ActionType local_command_action() {
  ActionType action;
  action.type = "local_command";
  action.body.description = "Runs a program when the action is invoked, and shows its output.";
  action.body.attributes = program_attributes();
  action.body.attributes.push_back(
      optional("environment", Type::map(Type::string()), "Variables to add to the program's environment"));
  action.example =
      "action \"local_command\" \"reload\" {\n  config {\n    command   = \"systemctl\"\n"
      "    arguments = [\"reload\", \"nginx\"]\n  }\n}";
  action.invoke = invoke_command;
  return action;
}

}  // namespace pravo::builtin
