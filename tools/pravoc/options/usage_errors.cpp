#include "tools/pravoc/options/usage_errors.h"

#include <algorithm>
#include <string_view>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <llvm/ADT/SmallVector.h>
#include <llvm/ADT/StringRef.h>

#include "ir/diagnostics/diagnostics.h"
#include "tools/pravoc/options/arguments.h"
#include "tools/pravoc/options/left_out.h"
#include "tools/pravoc/terminal/terminal.h"

namespace pravo::cli {

namespace {

std::vector<std::string> command_names(const CLI::App& app) {
  std::vector<std::string> names;
  for (const CLI::App* command : app.get_subcommands([](const CLI::App*) { return true; }))
    names.push_back(command->get_name());
  return names;
}

// The command that an unknown word was probably meant to be.
std::string unknown_command(const CLI::App& app, const std::vector<std::string>& arguments) {
  NamedCommand named = find_command(app, arguments);
  const CLI::App& group = named.command == nullptr ? app : *named.command;
  std::vector<std::string> names = command_names(group);
  if (names.empty()) return "";
  auto word = std::find_if(arguments.begin() + static_cast<ptrdiff_t>(named.end), arguments.end(),
                           [](const std::string& argument) { return !argument.starts_with('-'); });
  std::string before = named.words.empty() ? "" : named.words + " ";
  if (word == arguments.end())
    return before.empty() || group.get_require_subcommand_min() == 0
               ? ""
               : fmt::format("`{}` requires a subcommand", named.words);
  if (std::string message = left_out_message(before + *word); !message.empty()) return message;
  std::vector<std::string_view> views(names.begin(), names.end());
  std::string_view near = closest_name(*word, views);
  std::string unknown = fmt::format("unknown command `{}{}`", before, printable(*word));
  return near.empty() ? unknown : fmt::format("{}; did you mean `{}{}`?", unknown, before, near);
}

// The option of a command, or of one around it, that `typed` was probably meant to be. Both have no dashes.
std::string closest_option(const CLI::App& command, std::string_view typed) {
  std::vector<std::string_view> names;
  for (const CLI::App* in = &command; in != nullptr; in = in->get_parent())
    for (const CLI::Option* option : in->get_options())
      names.insert(names.end(), option->get_lnames().begin(), option->get_lnames().end());
  if (command.get_parent() == nullptr) names.emplace_back("version");
  if (const std::string_view near = closest_name(typed, names); !near.empty()) return std::string(near);
  // An abbreviation, or the first word alone: `-auto`.
  std::erase_if(names, [&](std::string_view name) { return typed.size() < 3 || !name.starts_with(typed); });
  return names.size() == 1 ? std::string(names[0]) : std::string();
}

// Empty if no unknown option resembles a known one.
std::string mistyped_option(const CLI::App& app, const std::vector<std::string>& arguments) {
  const CLI::App* command = find_command(app, arguments).command;
  for (const std::string& argument : app.remaining(true)) {
    if (!argument.starts_with("--") || argument == "--") continue;
    const std::string typed = argument.substr(2, argument.find('=') - 2);
    const std::string near = closest_option(command != nullptr ? *command : app, typed);
    if (!near.empty() && near != typed)
      return fmt::format("unknown option `-{}`; did you mean `-{}`?", printable(typed), near);
  }
  return "";
}

// What nobody expected, without the values that may be behind it: `-vars=password=...`, `-var password = ...`.
std::string unexpected_arguments(const CLI::App& app, const std::vector<std::string>& arguments) {
  const bool sets_variables =
      std::any_of(arguments.begin(), arguments.end(), [](const std::string& a) { return a == "--var"; });
  std::string names;
  for (const std::string& argument : app.remaining(true)) {
    if (!argument.starts_with('-') && sets_variables) continue;
    const size_t begin = argument.starts_with("--") ? 1 : 0;  // one dash is how options are written
    names += (names.empty() ? "`" : ", `") + printable(argument.substr(begin, argument.find('=') - begin)) + "`";
  }
  if (names.empty()) return "unexpected argument after -var; pass -var 'NAME=VALUE' as a single argument";
  const bool several = names.find("`, `") != std::string::npos;
  if (!several && names.starts_with("`-")) return fmt::format("unknown option {}", names);
  const CLI::App* command = find_command(app, arguments).command;
  if (!several && command != nullptr && command->get_validate_positionals())
    return fmt::format("unexpected argument: {} is not a directory", names);
  return fmt::format("unexpected argument{}: {}", several ? "s" : "", names);
}

std::string invalid_value(llvm::StringRef option, llvm::StringRef value, std::string_view advice) {
  return fmt::format("invalid value `{}` for `-{}`; {}", printable(value), option.ltrim('-').str(), advice);
}

std::string choose_from(llvm::StringRef list, std::string_view typed) {
  llvm::SmallVector<llvm::StringRef> parts;
  list.split(parts, ',');
  const std::vector<std::string_view> choices(parts.begin(), parts.end());
  const std::string_view near = closest_name(typed, choices);
  return near.empty() ? fmt::format("expected one of {}", fmt::join(choices, ", "))
                      : fmt::format("did you mean `{}`?", near);
}

// CLI11 reports errors in values only as text. One that is not recognized here is shown as it is.
std::string value_error(llvm::StringRef text) {
  if (text.consume_front("Could not convert: ")) {
    const auto [option, value] = text.split(" = ");
    return invalid_value(option, value, "expected `true` or `false`");
  }
  auto [option, problem] = text.split(": ");
  if (problem.consume_front("1 required ") && problem.consume_back(" missing"))
    return fmt::format("option `-{}` requires a value", option.ltrim('-').str());
  const std::string_view alternative = problem.consume_back(" or auto") ? ", or `auto`" : "";
  if (const auto [value, range] = problem.rsplit(" not in range "); !range.empty()) {
    // CLI11 2.1 writes `0 to 9`, and 2.4 `[0 - 9]`.
    const llvm::StringRef bounds = range.trim("[]");
    return invalid_value(option, value.split(' ').second,
                         fmt::format("expected a whole number from {} to {}{}", bounds.split(' ').first.str(),
                                     bounds.rsplit(' ').second.str(), alternative));
  }
  if (const auto [value, choices] = problem.rsplit(" not in {"); !choices.empty())
    return invalid_value(option, value, choose_from(choices.drop_back(), value));
  return text.str();
}

}  // namespace

std::string usage_error(const CLI::App& app, const std::vector<std::string>& arguments, const CLI::ParseError& error) {
  for (const std::string& argument : app.remaining(true))
    if (argument.starts_with("--"))
      if (std::string message = left_out_message(argument.substr(0, argument.find('='))); !message.empty())
        return message;
  std::string message = unknown_command(app, arguments);
  if (message.empty()) message = mistyped_option(app, arguments);
  if (message.empty())
    message = dynamic_cast<const CLI::ExtrasError*>(&error) != nullptr ? unexpected_arguments(app, arguments)
                                                                       : value_error(error.what());
  return one_dash_help(message);
}

}  // namespace pravo::cli
