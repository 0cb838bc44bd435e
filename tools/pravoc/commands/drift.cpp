#include "tools/pravoc/commands/drift.h"

#include <algorithm>

#include <CLI/CLI.hpp>

#include "ir/diagnostics/commands.h"
#include "tools/pravoc/commands/affected.h"
#include "tools/pravoc/commands/preview.h"
#include "tools/pravoc/formats/affected_output.h"
#include "tools/pravoc/formats/drift_output.h"
#include "tools/pravoc/options/arguments.h"
#include "tools/pravoc/report/report.h"
#include "tools/pravoc/run_options/run_flags.h"

namespace pravo::cli {

namespace {

struct DriftOptions : RunOptions {
  bool all = false;
};

void run_drift(const DriftOptions& options, Session& session) {
  affected::AffectedRoots listing = driver::find_runnable_roots(root_query(options.roots, ""));
  listing.cycles.clear();
  session.err().write(affected_warnings(listing, false));
  if (listing.error.empty() && listing.roots.empty()) listing.error = "no root is selected";
  if (!listing.error.empty()) return report_error(session, diag::AffectedFailed.kind, listing.error);
  const driver::RunSettings& settings = options;
  const std::vector<driver::RootDrift> roots =
      driver::find_drift(listing.roots, settings, options.excludes, preview_host(session));
  session.out().write_verbatim((options.json       ? drift_json
                                : options.markdown ? drift_markdown
                                                   : drift_text)(roots, options.all));
  if (session.json_into) session.json_into->out().write_verbatim(drift_json(roots, options.all));
  if (std::ranges::any_of(roots, [](const driver::RootDrift& root) { return !root.drift.empty(); }))
    session.exit_code = kChanges;
  if (std::ranges::any_of(roots, [](const driver::RootDrift& root) { return !root.errors.empty(); }))
    session.exit_code = kError;
}

}  // namespace

void add_drift_command(CLI::App& app, Session& session) {
  auto* command =
      app.add_subcommand("drift", "Report the objects that were changed or deleted outside of their configuration");
  command->footer("Exit codes: 0 no drift, 2 drift, 1 a root was not read completely. No state is locked or written.");
  auto options = std::make_shared<DriftOptions>();
  command->add_option("DIR", options->roots,
                      "Initialized roots (default: .); DIR/... selects every root in and below DIR");
  const VariableOptions variables(*command);
  add_tag_option(*command, options->tags);
  add_parallelism_flag(*command, *options);
  command
      ->add_option("--exclude", options->excludes,
                   "Count the changes of this module, resource or attribute as no drift; may be repeated")
      ->type_name("ADDRESS[.ATTRIBUTE]")
      ->allow_extra_args(false);
  command->add_flag("--all", options->all, "Also show the changes that the configuration does not depend on");
  command->add_flag("--json", options->json, "Print the result as JSON, without values");
  command->add_flag("--markdown", options->markdown, "Print the result for an issue or a job summary");
  command->callback([options, variables, &session] {
    if (options->json && options->markdown)
      throw CLI::ValidationError("-json and -markdown are mutually exclusive; use -json-into");
    if (options->roots.empty()) options->roots = {"."};
    options->variables = variables.values();
    run_drift(*options, session);
  });
}

}  // namespace pravo::cli
