#include "tools/pravoc/options/arguments.h"

#include <algorithm>
#include <cctype>
#include <cstdlib>
#include <string_view>
#include <utility>

#include "tools/pravoc/options/help_groups.h"
#include "tools/pravoc/terminal/terminal.h"

namespace pravo::cli {

namespace {

const CLI::App* find_subcommand(const CLI::App& group, const std::string& word) {
  const auto found = group.get_subcommands([&](const CLI::App* command) { return command->check_name(word); });
  return found.empty() ? nullptr : found.front();
}

// The option of `command`, or of a command above it, that `word` names. It has one dash or two, and may have a value.
const CLI::Option* find_option(const CLI::App* command, std::string_view word) {
  word.remove_prefix(word.starts_with("--") ? 2 : 1);
  const std::string name(word.substr(0, word.find('=')));
  for (; command != nullptr; command = command->get_parent())
    if (const CLI::Option* option = command->get_option_no_throw((name.size() == 1 ? "-" : "--") + name)) return option;
  return nullptr;
}

struct ShellWords {
  std::vector<std::string> words;
  bool has_operator = false;  // outside quotes
};

// Nothing if a quote or an escape is left open. Unlike in a shell, a backslash in double quotes escapes any character.
std::optional<ShellWords> split_shell_words(std::string_view text) {
  ShellWords out;
  char quote = 0;
  bool in_word = false;
  for (size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (quote == 0 && std::string_view(" \t\r\n").find(c) != std::string_view::npos) {
      in_word = false;
      continue;
    }
    if (!std::exchange(in_word, true)) out.words.emplace_back();
    if (c == '\\' && quote != '\'') {
      if (++i == text.size()) return std::nullopt;
      out.words.back() += text[i];
    } else if (c == quote) {
      quote = 0;
    } else if (quote == 0 && (c == '\'' || c == '"')) {
      quote = c;
    } else {
      out.has_operator |= quote == 0 && std::string_view(";&|<>").find(c) != std::string_view::npos;
      out.words.back() += c;
    }
  }
  if (quote != 0) return std::nullopt;
  return out;
}

}  // namespace

NamedCommand find_command(const CLI::App& app, const std::vector<std::string>& arguments) {
  NamedCommand out;
  const CLI::App* group = &app;
  for (size_t i = 0; i < arguments.size() && arguments[i] != "--"; ++i) {
    if (arguments[i].starts_with('-')) continue;
    group = find_subcommand(*group, arguments[i]);
    if (group == nullptr) return out;
    out = {i + 1, group, (out.words.empty() ? "" : out.words + " ") + group->get_name()};
  }
  return out;
}

std::optional<std::string> insert_environment_arguments(const CLI::App& app, std::vector<std::string>& arguments) {
  NamedCommand named = find_command(app, arguments);
  if (named.command == nullptr) return std::nullopt;
  std::string suffix = named.words;
  for (char& c : suffix)
    if (c == ' ' || c == '-') c = '_';
  std::vector<std::string> words;
  // As in Terraform, the general one comes later, and so wins.
  for (const std::string& name : {"TF_CLI_ARGS_" + suffix, std::string("TF_CLI_ARGS")}) {
    const char* text = std::getenv(name.c_str());
    if (text == nullptr) continue;
    const std::optional<ShellWords> split = split_shell_words(text);
    if (!split) return name;
    words.insert(words.end(), split->words.begin(), split->words.end());
    if (split->has_operator)
      print_note(name +
                 " has an unquoted `;`, `&`, `|`, `<` or `>`. Terraform drops the text from there on, and "
                 "pravoc uses it; quote or remove it, so that both plan the same");
  }
  arguments.insert(arguments.begin() + static_cast<ptrdiff_t>(named.end), words.begin(), words.end());
  return std::nullopt;
}

std::vector<std::string> normalise_arguments(const std::vector<std::string>& arguments) {
  std::vector<std::string> out;
  bool options_end = false;
  for (std::string_view text : arguments) {
    if (text == "--") options_end = true;
    // CLI11 knows `=` only after a long name.
    if (constexpr std::string_view kTag = "-t="; !options_end && text.starts_with(kTag)) {
      out.insert(out.end(), {"-t", std::string(text.substr(kTag.size()))});
      continue;
    }
    // CLI11 2.4 refuses a long name `--c` beside `-c`.
    const std::string_view name = text.substr(0, text.find('='));
    if (!options_end && (name == "--c" || text.starts_with("-c=")) && std::ranges::count(out, "cue") > 0) {
      out.push_back("--concrete" + std::string(text.substr(name.size())));
      continue;
    }
    bool long_with_one_dash = !options_end && text.size() > 2 && text[0] == '-' && text[1] != '-' &&
                              std::isalpha(static_cast<unsigned char>(text[1])) != 0;
    out.push_back(long_with_one_dash ? "-" + std::string(text) : std::string(text));
  }
  return out;
}

void settle_empty_values(const CLI::App& app, std::vector<std::string>& arguments) {
  const CLI::App* command = find_command(app, arguments).command;
  for (auto at = arguments.begin(); at != arguments.end() && *at != "--"; ++at) {
    if (!at->starts_with("--") || at->find('=') != at->size() - 1) continue;
    at->pop_back();
    const CLI::Option* option = find_option(command, *at);
    if (option == nullptr) continue;
    if (option->get_items_expected_min() == 0)
      throw CLI::ValidationError(*at + "= requires `true` or `false` after the `=`");
    if (option->get_items_expected_max() > 1) throw CLI::ValidationError(*at + "= requires a value after the `=`");
    at = arguments.insert(at + 1, "");
  }
  const auto is_empty_state = [](const std::string& option, const std::string& value) {
    return (option == "--state" || option == "--state-out") && value.empty();
  };
  if (const auto at = std::ranges::adjacent_find(arguments, is_empty_state); at != arguments.end())
    throw CLI::ValidationError(*at + " requires a file; omit the option to use the state of the backend");
}

void let_last_value_win(CLI::App& app) {
  for (CLI::Option* option : app.get_options())
    if (!option->get_positional() && option->get_items_expected_max() == 1) option->take_last();
  for (CLI::App* command : app.get_subcommands([](CLI::App*) { return true; })) let_last_value_win(*command);
}

DirectoryArgument take_directory(std::vector<std::string>& arguments) {
  DirectoryArgument out;
  for (size_t i = 0; i < arguments.size() && arguments[i] != "--";) {
    std::string_view text = arguments[i];
    size_t dashes = text.starts_with("--") ? 2 : 1;
    if (!text.starts_with('-') || !text.substr(dashes).starts_with("chdir")) {
      ++i;
      continue;
    }
    text.remove_prefix(dashes + std::string_view("chdir").size());
    if (!text.empty() && text[0] != '=') {
      ++i;
      continue;
    }
    const bool apart = text.empty();
    std::string path(apart ? (i + 1 < arguments.size() ? std::string_view(arguments[i + 1]) : text) : text.substr(1));
    if (path.empty() || (apart && path.starts_with('-')))
      out.fault = "-chdir requires a directory";
    else if (out.path)
      out.fault = "-chdir can only be specified once";
    if (!out.fault.empty()) return out;
    out.path = std::move(path);
    auto at = arguments.begin() + static_cast<ptrdiff_t>(i);
    arguments.erase(at, at + (apart ? 2 : 1));
  }
  return out;
}

namespace {

// `-(1 - 1)`, `-1`, `-var.x`, `-length(x)`: the name of an option has letters, digits and dashes.
bool is_no_option(std::string_view text) {
  if (text.size() < 2 || text[0] != '-' || text == "--") return false;
  text.remove_prefix(text.starts_with("--") ? 2 : 1);
  std::string_view name = text.substr(0, text.find('='));
  if (name.empty() || std::isalpha(static_cast<unsigned char>(name[0])) == 0) return true;
  return !std::all_of(name.begin(), name.end(),
                      [](char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-'; });
}

// Not `cue eval`.
bool is_eval(const CLI::App& command) {
  return command.get_name() == "eval" && command.get_parent()->get_parent() == nullptr;
}

bool has_dash(std::string_view word) { return word.size() > 1 && word.starts_with('-'); }

bool takes_next_word(const CLI::Option& option, std::string_view word) {
  return option.get_items_expected_min() > 0 && word.find('=') == std::string_view::npos;
}

}  // namespace

size_t required_operands(const CLI::App& command) {
  return command.get_options([](const CLI::Option* o) { return o->get_positional() && o->get_required(); }).size();
}

std::vector<size_t> find_operands(const NamedCommand& named, const std::vector<std::string>& arguments) {
  std::vector<size_t> out;
  bool has_options = true;
  for (size_t i = named.end; i < arguments.size(); ++i)
    if (!has_options || !has_dash(arguments[i]))
      out.push_back(i);
    else if (arguments[i] == "--")
      has_options = false;
    else if (const CLI::Option* option = find_option(named.command, arguments[i]))
      i += takes_next_word(*option, arguments[i]) ? 1 : 0;
  return out;
}

void set_expression_apart(const CLI::App& app, std::vector<std::string>& arguments) {
  const CLI::App* command = &app;
  size_t operands = 0;
  std::optional<ptrdiff_t> literal;  // the first word with a dash that may be an operand
  for (auto at = arguments.begin(); at != arguments.end(); ++at) {
    if (*at == "--") return;
    if (!has_dash(*at)) {
      if (const CLI::App* below = find_subcommand(*command, *at))
        command = below;
      else
        ++operands;
    } else if (const CLI::Option* option = find_option(command, *at)) {
      if (!takes_next_word(*option, *at) || at + 1 == arguments.end()) continue;
      ++at;
      if (!has_dash(*at)) continue;
      *at = option->get_name() + '=' + *at;
      at = arguments.erase(at - 1);
    } else if (!literal && (is_eval(*command) ? is_no_option(*at) : operands > 0)) {
      literal = at - arguments.begin();
    }
  }
  // Options may follow operands here, unlike in Go, so the word is a mistyped option if no operand is missing.
  if (!literal || (!is_eval(*command) && operands >= required_operands(*command))) return;
  std::rotate(arguments.begin() + *literal, arguments.begin() + *literal + 1, arguments.end());
  arguments.insert(arguments.end() - 1, "--");
}

void add_tag_option(CLI::App& command, std::vector<std::string>& tags) {
  command.add_option("-t", tags, "Set a tag of a specification; may be repeated")
      ->type_name("NAME=VALUE")
      ->allow_extra_args(false)
      ->group(kMainOptions);
}

void add_workspace_tag_option(CLI::App& command, std::vector<std::string>& tags) {
  const std::vector<CLI::App*> below = command.get_subcommands({});
  for (CLI::App* subcommand : below) add_workspace_tag_option(*subcommand, tags);
  if (!below.empty()) return;
  add_tag_option(command, tags);
  command.get_option("-t")->description("Select a workspace by the `workspace_tag` of a specification");
}

std::string one_dash_help(std::string help) {
  // An option stands at the start of a line, or after a comma or a bracket; prose keeps its dashes.
  std::string out;
  out.reserve(help.size());
  for (size_t i = 0; i < help.size(); ++i) {
    bool two = help.compare(i, 2, "--") == 0 && i + 2 < help.size() &&
               std::isalpha(static_cast<unsigned char>(help[i + 2])) != 0;
    bool starts = i == 0 || help[i - 1] == ' ' || help[i - 1] == ',' || help[i - 1] == '[' || help[i - 1] == '\n';
    if (two && starts) continue;  // drops the first dash of the two
    out += help[i];
  }
  return out;
}

struct VariableOptions::State {
  CLI::App* command = nullptr;
  CLI::Option* var = nullptr;
  CLI::Option* file = nullptr;
  std::vector<std::string> vars;
  std::vector<std::string> files;
};

VariableOptions::VariableOptions(CLI::App& command) : state_(std::make_shared<State>()) {
  state_->command = &command;
  state_->var = command.add_option("--var", state_->vars, "Set an input variable of the root module; may be repeated")
                    ->type_name("NAME=VALUE")
                    ->allow_extra_args(false)
                    ->group(kMainOptions);
  state_->file =
      command.add_option("--var-file", state_->files, "Read input variable values from this file; may be repeated")
          ->type_name("FILE")
          ->allow_extra_args(false)
          ->group(kMainOptions);
}

std::vector<frontend::VarArgument> VariableOptions::values() const {
  std::vector<frontend::VarArgument> out;
  size_t var = 0;
  size_t file = 0;
  for (const CLI::Option* option : state_->command->parse_order()) {
    if (option == state_->var && var < state_->vars.size()) out.push_back({false, state_->vars[var++]});
    if (option == state_->file && file < state_->files.size()) out.push_back({true, state_->files[file++]});
  }
  return out;
}

bool is_run_command(std::string_view name) {
  return name == "plan" || name == "apply" || name == "destroy" || name == "refresh" || name == "query";
}

}  // namespace pravo::cli
