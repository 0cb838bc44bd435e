#include "tools/pravoc/options/display_flags.h"

#include <cstdint>
#include <optional>
#include <string>

#include <CLI/CLI.hpp>

#include "tools/pravoc/options/arguments.h"

#include "tools/pravoc/options/help_groups.h"
#include "tools/pravoc/options/optional_flag.h"

namespace pravo::cli {

namespace {

void add_diagnostic_flags(CLI::App& command, Display& display, const std::string& group) {
  command
      .add_flag("--compact-warnings", display.compact_warnings,
                "Show each warning on one line, unless there are errors")
      ->group(group);
  auto add_choice = [&](const std::string& name, std::optional<bool>& choice, const std::string& help) {
    add_optional_flag(command, name, choice, help)->group(group);
  };
  add_choice("--consolidate-warnings", display.consolidate_warnings,
             "Show one warning for all similar ones; with `=false`, show one for every instance");
  add_choice("--consolidate-errors", display.consolidate_errors,
             "Show one error for all similar ones; with `=false`, show one for every instance");
}

void add_concise_flag(CLI::App& command, Display& display, const std::string& group) {
  command.add_flag("--concise", display.concise, "Omit progress messages")->group(group);
}

void add_summary_flag(CLI::App& command, Display& display) {
  auto choose = [&command, &display] {
    for (const std::string name : {"-json", "-html", "-markdown", "-show-sensitive"}) {
      const CLI::Option* other = command.get_option_no_throw("-" + name);
      if (other != nullptr && other->count() > 0 && other->as<bool>())
        throw CLI::ValidationError("-summary and " + name + " are mutually exclusive");
    }
    display.summary = true;
  };
  command.add_flag_callback("--summary", choose, "Print one line for each change of the plan, without values")
      ->group(kMainOptions);
}

}  // namespace

void add_display_flags(CLI::App& app, Display& display) {
  add_diagnostic_flags(app, display, kHiddenOptions);
  add_concise_flag(app, display, kHiddenOptions);
  for (CLI::App* command : app.get_subcommands([](CLI::App*) { return true; })) {
    const std::string& name = command->get_name();
    const bool runs = is_run_command(name) || name == "import";
    if (runs || name == "init" || name == "validate" || name == "console")
      add_diagnostic_flags(*command, display, kOutputOptions);
    if (name == "plan" || name == "show") add_summary_flag(*command, display);
    if (runs) add_concise_flag(*command, display, kOutputOptions);
  }
}

void add_show_sensitive_flag(CLI::App& command, Display& display) {
  command
      .add_flag("--show-sensitive", display.show_sensitive,
                "Show sensitive values in the text output; ephemeral values are never shown")
      ->group(kOutputOptions);
}

}  // namespace pravo::cli
