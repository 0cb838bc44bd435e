// `pravoc affected -since GIT_REF [DIR...]`: the roots that a change reaches, in dependency order.
#include "tools/pravoc/commands/affected.h"

#include <memory>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "ir/diagnostics/commands.h"
#include "tools/driver/affected/affected.h"
#include "tools/driver/compile/selected_environment.h"
#include "tools/pravoc/formats/affected_output.h"
#include "tools/pravoc/report/report.h"

namespace pravo::cli {

namespace {

struct AffectedFlags {
  std::string since;
  std::vector<std::string> directories;
  std::vector<std::string> also_since;
  std::vector<std::string> groups;
  bool all = false;
  bool json = false;
  bool matrix = false;
  bool reasons = false;
};

void run_affected(const AffectedFlags& flags, Session& session) {
  affected::RootQuery query = root_query(flags.directories, flags.since);
  query.since.insert(query.since.end(), flags.also_since.begin(), flags.also_since.end());
  affected::AffectedRoots result = affected::find_affected(query);
  if (!result.error.empty()) return report_error(session, diag::AffectedFailed.kind, result.error);
  if (!flags.groups.empty()) {
    const std::vector<affected::Stage> stages = affected::find_stages(result, flags.groups);
    session.err().write(affected_warnings(result, false));
    if (!result.error.empty()) return report_error(session, diag::AffectedFailed.kind, result.error);
    return session.out().write(affected_groups(stages));
  }
  session.out().write(flags.matrix ? affected_matrix(result)
                      : flags.json ? affected_json(result)
                                   : affected_text(result, flags.reasons));
  session.err().write(affected_warnings(result, flags.json));
}

}  // namespace

affected::RootQuery root_query(std::vector<std::string> arguments, const std::string& since,
                               std::vector<std::string> only) {
  if (arguments.empty()) arguments = {"./..."};
  return {std::move(arguments), since.empty() ? std::vector<std::string>() : std::vector{since},
          Environment().get(driver::kEnvironmentVariable), std::move(only)};
}

void add_affected_command(CLI::App& app, Session& session) {
  auto* command =
      app.add_subcommand("affected", "List the roots that the changes since a Git commit reach, in dependency order");
  auto flags = std::make_shared<AffectedFlags>();
  command->add_option("DIR", flags->directories,
                      "Roots to consider (default: ./...); DIR/... selects every root in and below DIR");
  command
      ->add_option("--since", flags->since,
                   "Compare the working tree with the merge base of this branch, tag or commit and HEAD")
      ->type_name("GIT_REF");
  command
      ->add_option("--also-since", flags->also_since,
                   "Add the changes since a commit that was applied in part; may be repeated")
      ->type_name("GIT_REF")
      ->allow_extra_args(false);
  command->add_flag("--all", flags->all, "List every root, instead of those that -since selects");
  command->add_flag("--reasons", flags->reasons, "Print below each root why it is affected");
  command->add_flag("--json", flags->json, "Print the roots with their reasons and levels, and a matrix for CI");
  command->add_flag("--matrix", flags->matrix, "Print only a matrix for GitHub Actions, with at most 256 jobs");
  command
      ->add_option("--groups", flags->groups,
                   "Print independent groups of roots as JSON, for deploying these environments in turn")
      ->type_name("NAME,...")
      ->delimiter(',')
      ->allow_extra_args(false);
  command->callback([flags, &session] {
    if (flags->all && (!flags->since.empty() || !flags->also_since.empty()))
      throw CLI::ValidationError("-all and -since are mutually exclusive");
    if (flags->since.empty() && !flags->all)
      throw CLI::ValidationError("-since needs a Git reference, such as `-since=origin/main`");
    if (flags->matrix && (flags->json || flags->reasons))
      throw CLI::ValidationError("-matrix cannot be combined with -json or -reasons");
    if (!flags->groups.empty() && (flags->matrix || flags->json || flags->reasons))
      throw CLI::ValidationError("-groups cannot be combined with -json, -matrix or -reasons");
    run_affected(*flags, session);
  });
}

}  // namespace pravo::cli
