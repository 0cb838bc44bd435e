// `pravoc cue export|eval|vet`: plain CUE, as the `cue` program has it.
#include <CLI/CLI.hpp>

#include "tools/driver/compile/compile.h"
#include "tools/driver/compile/cue_tool.h"
#include "tools/pravoc/report/report.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

namespace {

struct CueOptions {
  driver::CueRequest request;
  std::vector<std::string> inputs;
  std::string format;
};

// A directory, perhaps with `:PACKAGE`, or files.
void choose_cue_inputs(const std::vector<std::string>& inputs, cue::PackageRequest& package) {
  const auto is_file = [](const std::string& input) {
    return input.ends_with(".cue") || input.ends_with(".json") || input.ends_with(".yaml") || input.ends_with(".yml");
  };
  if (std::ranges::all_of(inputs, is_file)) {
    package.files = inputs;
    return;
  }
  if (inputs.size() > 1 || inputs[0].ends_with("..."))
    throw CLI::ValidationError("name either one directory, or files that end in .cue, .json or .yaml");
  const size_t colon = inputs[0].rfind(':');
  if (colon != 0) package.directory = inputs[0].substr(0, colon);
  if (colon != std::string::npos) package.package = inputs[0].substr(colon + 1);
}

void run_cue_command(CueOptions& options, Session& session) {
  using Format = driver::CueRequest::Format;
  if (!options.format.empty())
    options.request.format = options.format == "json"   ? Format::Json
                             : options.format == "yaml" ? Format::Yaml
                                                        : Format::Cue;
  choose_cue_inputs(options.inputs, options.request.package);
  driver::Compilation compilation;
  const std::string& directory = options.request.package.directory;
  if (directory != ".") compilation.prefix = directory.ends_with('/') ? directory : directory + "/";
  const std::optional<std::string> text = driver::run_cue(options.request, compilation.sources, compilation.diags);
  report_text(session, compilation);
  if (text)
    session.out().write_verbatim(*text);
  else
    session.exit_code = kError;
}

void add_cue_action(CLI::App& parent, Session& session, driver::CueRequest::Action action, const std::string& name,
                    const std::string& description) {
  using Action = driver::CueRequest::Action;
  CLI::App* command = parent.add_subcommand(name, description);
  auto options = std::make_shared<CueOptions>();
  driver::CueRequest& request = options->request;
  request.action = action;
  request.concrete = action != Action::Eval;
  if (action == Action::Eval) request.format = driver::CueRequest::Format::Cue;
  command->add_option("INPUT", options->inputs, "Directory of a package (DIR or DIR:PACKAGE), or files (default: .)");
  command
      ->add_option("-e,--expression", request.expressions,
                   "Evaluate this expression instead of the package (repeatable)")
      ->type_name("EXPRESSION")
      ->allow_extra_args(false)
      ->take_all();
  command->add_option("-t,--inject", request.package.tags, "Set a field that has `@tag(NAME)` (repeatable)")
      ->type_name("NAME=VALUE")
      ->allow_extra_args(false)
      ->take_all();
  if (action != Action::Export)
    command->add_flag("-c,--concrete", request.concrete,
                      action == Action::Vet ? "Require concrete values (default: true)" : "Require concrete values");
  if (action != Action::Vet)
    command->add_option("--out", options->format, "Output format: json, yaml or cue")
        ->type_name("FORMAT")
        ->check(CLI::IsMember({"json", "yaml", "cue"}));
  command->callback([options, &session] { run_cue_command(*options, session); });
}

}  // namespace

void add_cue_commands(CLI::App& app, Session& session) {
  using Action = driver::CueRequest::Action;
  CLI::App* command = app.add_subcommand("cue", "Evaluate plain CUE, without providers");
  command->require_subcommand(1);
  add_cue_action(*command, session, Action::Export, "export", "Print the data of a package as JSON or YAML");
  add_cue_action(*command, session, Action::Eval, "eval", "Print the value of a package in CUE syntax");
  add_cue_action(*command, session, Action::Vet, "vet", "Report the errors of a package");
}

}  // namespace pravo::cli
