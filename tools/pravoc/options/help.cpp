#include "tools/pravoc/options/help.h"

#include <algorithm>
#include <memory>
#include <sstream>
#include <utility>

#include <llvm/ADT/SmallVector.h>
#include <llvm/ADT/StringRef.h>

#include "tools/pravoc/options/arguments.h"
#include "tools/pravoc/options/help_groups.h"
#include "tools/pravoc/terminal/terminal.h"

namespace pravo::cli {

namespace {

struct HelpEntry {
  std::string name;
  std::string text;
};

std::string grouped_help(std::vector<HelpEntry> entries, std::span<const HelpGroup> groups) {
  std::string out;
  for (const HelpGroup& group : groups) {
    std::string text;
    llvm::SmallVector<llvm::StringRef> names;
    llvm::StringRef(group.names).split(names, ' ');
    for (const llvm::StringRef name : names)
      for (HelpEntry& entry : entries)
        if (name.empty() || name == entry.name) text += std::exchange(entry.text, {});
    if (!text.empty()) out += "\n" + std::string(group.title) + ":\n" + text;
  }
  return out;
}

class HelpForm : public CLI::Formatter {
 public:
  std::string make_help(const CLI::App* app, std::string, CLI::AppFormatMode) const override {
    std::string words = app->get_name();
    for (const CLI::App* above = app->get_parent(); above != nullptr; above = above->get_parent())
      words = above->get_name() + " " + words;
    std::vector<HelpEntry> commands;
    for (const CLI::App* command : app->get_subcommands({}))
      if (!command->get_group().empty()) commands.push_back({command->get_name(), make_subcommand(command)});
    return make_description(app) + make_usage(app, words) + make_positionals(app) +
           grouped_help(std::move(commands), command_groups(words)) + options_help(*app) + make_footer(app);
  }
  // `-out=FILE`, `-h, -help`, `NAME`
  std::string make_option_name(const CLI::Option* option, bool positional) const override {
    if (positional) return option->get_name(true, false);
    std::string out;
    for (const std::string& name : option->get_snames()) out += (out.empty() ? "-" : ", -") + name;
    for (const std::string& name : option->get_lnames()) out += (out.empty() ? "-" : ", -") + name;
    return out;
  }
  std::string make_option_opts(const CLI::Option* option) const override {
    if (option->get_positional()) return option->get_expected_max() > 1 ? " ..." : "";
    std::string type = value_name(option);
    return type.empty() ? "" : "=" + type;
  }
  std::string make_option_desc(const CLI::Option* option) const override {
    std::string out = option->get_description();
    if (!option->get_default_str().empty()) out += " (default: " + option->get_default_str() + ")";
    // What a check of CLI11 lets through is written behind the type: `TEXT:{a,b}`.
    std::string type = option->get_type_name();
    if (size_t at = type.find(":{"); at != std::string::npos) {
      out += "; one of ";
      for (char c : type.substr(at + 2)) out += c == ',' ? std::string(", ") : std::string(1, c);
    }
    if (out.ends_with('}')) out.pop_back();
    return wrap_text(out, 0, columns() - column_width_);
  }
  std::string make_subcommand(const CLI::App* command) const override {
    std::ostringstream out;
    CLI::detail::format_help(out, command->get_name(),
                             wrap_text(command->get_description(), 0, columns() - column_width_), column_width_);
    return out.str();
  }
  std::string make_description(const CLI::App* app) const override {
    return wrap_text(CLI::Formatter::make_description(app), 0, columns()) + "\n";
  }

 private:
  std::string options_help(const CLI::App& command) const {
    constexpr size_t kMaxUngrouped = 16;
    const std::vector<const CLI::Option*> options = command.get_options(
        [](const CLI::Option* option) { return option->nonpositional() && !option->get_group().empty(); });
    if (options.size() <= kMaxUngrouped) return make_group("Options", false, options);
    std::string out;
    for (const std::string title : kOptionGroups) {
      std::vector<const CLI::Option*> members = options;
      std::erase_if(members, [&](const CLI::Option* option) {
        const std::string& group = option->get_group();
        return title != (std::ranges::count(kOptionGroups, group) > 0 ? group : kOtherOptions);
      });
      if (!members.empty()) out += make_group(title, false, members);
    }
    return out;
  }

  // Longer lines are hard to read, whatever the terminal has.
  static size_t columns() {
    constexpr size_t kMost = 100;
    const Terminal terminal(stdout, true);
    return terminal.interactive() ? std::min<size_t>(kMost, terminal.width()) : kMost;
  }

  static std::string value_name(const CLI::Option* option) {
    std::string type = option->get_type_name();
    type = type.substr(0, type.find(':'));
    return type == "TEXT" ? "VALUE" : type;
  }
};

}  // namespace

CLI::Option* add_switch(CLI::App& command, const std::string& name, bool& value, const std::string& what_false_does) {
  return command.add_flag(name, value, what_false_does)->type_name("false");
}

void set_help_form(CLI::App& app) {
  auto form = std::make_shared<HelpForm>();
  form->column_width(28);
  app.formatter(form);
}

std::string help_text(const CLI::App& app) { return one_dash_help(app.help()); }

}  // namespace pravo::cli
