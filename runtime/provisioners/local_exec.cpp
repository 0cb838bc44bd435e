// `local-exec`: a command on this machine.

#include <fmt/format.h>

#include "ir/value/quoted.h"
#include "runtime/provisioners/command.h"

namespace pravo::runtime {

namespace {

std::vector<std::string> variables_of(const Value* added) {
  std::vector<std::string> out;
  for (size_t i = 0; added != nullptr && i < added->length(); ++i)
    if (!added->element(i).is_null())
      out.push_back(fmt::format("{}={}", added->key(i).view(), added->element(i).as_string()));
  return out;
}

}  // namespace

ProvisionerResult run_local_exec(const ProvisionerCall& call, const ProvisionerWorld& world,
                                 ProvisionerOutput& output) {
  Command command;
  if (const Value* interpreter = given(call.config, "interpreter"); interpreter != nullptr && interpreter->length() > 0)
    for (const Value& word : interpreter->elements()) {
      if (!word.is_null()) command.arguments.emplace_back(word.as_string());
    }
  else
    command.arguments = {"/bin/sh", "-c"};
  command.arguments.push_back(text_or(call.config, "command", ""));
  if (command.arguments.back().empty()) return {false, "`command` is empty", ""};
  command.directory = text_or(call.config, "working_dir", "");
  command.variables = variables_of(given(call.config, "environment"));
  for (const std::vector<std::string>& texts : {command.arguments, command.variables})
    for (const std::string& text : texts)
      if (text.find('\0') != std::string::npos) return {false, "a command must not contain a NUL character", ""};
  if (!call.holds_secrets && !flag_or(call.config, "quiet", false)) {
    std::string words;
    for (const std::string& argument : command.arguments) {
      words += words.empty() ? "" : " ";
      append_quoted(words, argument);
    }
    output.line("Executing: [" + words + "]");
  }
  return run_command(command, world, output);
}

}  // namespace pravo::runtime
