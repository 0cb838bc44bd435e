#include "tools/pravoc/options/run_flags.h"

#include <filesystem>

#include "ir/base/duration.h"
#include "runtime/support/visible.h"
#include "tools/pravoc/options/deprecation_flag.h"
#include "tools/pravoc/options/help.h"
#include "tools/pravoc/options/optional_flag.h"

namespace pravo::cli {

namespace {

// `why` accepts them too, since scripts pass one set of options to all commands.
void add_preflight_flags(CLI::App& command, RunOptions& options, bool hidden) {
  auto set_mode = [&options](const std::string& text) {
    options.preflight = find_preflight_mode(text);
    if (!options.preflight) throw CLI::ValidationError("-preflight must be off, warn or error");
  };
  auto set_timeout = [&options](const std::string& text) {
    options.preflight_timeout = parse_timeout(text);
    if (!options.preflight_timeout || options.preflight_timeout->count() == 0)
      throw CLI::ValidationError("-preflight-timeout must be a positive duration, such as 30s or 2m");
  };
  for (CLI::Option* option :
       {command
            .add_option_function<std::string>(
                "--preflight", set_mode,
                "Severity of a failed pre-flight check (default: error), or `off` to skip the checks")
            ->type_name("MODE:{error,warn,off}"),
        command
            .add_option_function<std::string>("--preflight-timeout", set_timeout,
                                              "Total time for the requests of pre-flight checks (default: 1m)")
            ->type_name("DURATION")})
    if (hidden) option->group("");
}

std::chrono::milliseconds duration_argument(const std::string& text) {
  const std::optional<std::chrono::milliseconds> duration = parse_timeout(text);
  if (!duration)
    throw CLI::ValidationError("`" + printable(text) + "` is not a valid duration; use a value such as 30s or 2m");
  return *duration;
}

void add_recover_flags(CLI::App& command, RunOptions& options) {
  command.add_option("--adopt", options.adopt, "Keep the object of this create in the state; may be repeated")
      ->type_name("ADDRESS[=ID]")
      ->allow_extra_args(false);
  command
      .add_option("--replace", options.replace, "Let the next apply replace the object of this create; may be repeated")
      ->type_name("ADDRESS[=ID]")
      ->allow_extra_args(false);
  command
      .add_option("--dismiss", options.dismiss,
                  "Forget the creates of this instance, resource or module; may be repeated")
      ->type_name("ADDRESS")
      ->allow_extra_args(false);
  command.add_flag("--json", options.json, "Print the result as JSON; disables prompts");
}

void refuse_contradictions_of_preview(const RunOptions& options) {
  const auto refuse = [](const std::string& why) { throw CLI::ValidationError(why); };
  if (options.roots.empty()) {
    if (!options.since.empty() || options.markdown) refuse("-since and -markdown need roots, such as `./...`");
    if (!options.only.empty()) refuse("-only needs roots, such as `./...`; a change set cannot be narrowed");
    return;
  }
  if (options.roots.size() == 1 && !options.roots[0].ends_with("..."))
    refuse("`" + printable(options.roots[0]) +
           "` is no pattern; use -chdir=DIR for one root, or `DIR/...` for a preview");
  refuse_options_of_one_root(options);
}

}  // namespace

void refuse_options_of_one_root(const RunOptions& options) {
  const auto refuse = [](const std::string& why) { throw CLI::ValidationError(why); };
  if (!options.generate_moves.empty() || !options.allowed_destroys.empty())
    refuse("-allow-destroy and -generate-moves-out are for one root; plan it with -chdir=DIR");
  if (options.timings || !options.timings_out.empty()) refuse("-timings measures one root; plan it with -chdir=DIR");
  if (options.json && options.markdown) refuse("-json and -markdown are mutually exclusive; use -json-into");
  if (options.destroy || options.refresh_only || options.incremental.value_or(false) || !options.replace.empty() ||
      !options.targets.empty() || !options.excludes.empty() || !options.target_files.empty() ||
      !options.exclude_files.empty() || !options.invoke.empty() || !options.generate_config.empty() ||
      !options.state_path.empty())
    refuse(
        "a plan of several roots takes none of -destroy, -refresh-only, -incremental, -replace, -target, -exclude, "
        "-invoke, -generate-config-out and -state");
}

void add_parallelism_flag(CLI::App& command, RunOptions& options) {
  const auto set = [&options](const std::string& text) {
    options.widens_reads = text == "auto";
    if (text != "auto") CLI::detail::lexical_cast(text, options.parallelism);
  };
  const CLI::Validator number_or_auto(
      [](std::string& text) {
        const std::string problem = text == "auto" ? "" : CLI::Range(0U, 10000U)(text);
        return problem.empty() ? problem : problem + " or auto";
      },
      "");
  command
      .add_option_function<std::string>(
          "--parallelism", set, "Maximum number of concurrent operations; `auto` lets the reads of a plan exceed 10")
      ->check(number_or_auto)
      ->type_name("N")
      ->default_str("10");
}

void add_run_flags(CLI::App& command, RunCommand kind, RunOptions& options) {
  const bool destroy = kind == RunCommand::Destroy;
  const bool refresh = kind == RunCommand::Refresh;
  command.add_option("--state", options.state_path, "Read this state file instead of terraform.tfstate")
      ->type_name("FILE");
  add_lock_flags(command, options);
  add_switch(command, "--input", options.input, "Disable interactive prompts");
  auto add_output_flags = [&] {
    command
        .add_option("--state-out", options.state_out_path, "Write the new state to this file instead of the original")
        ->type_name("FILE");
    command.add_option("--backup", options.backup_path, "Write the state backup to this file; `-` disables the backup")
        ->type_name("FILE");
  };
  add_deprecation_flag(command, options.deprecations);
  add_parallelism_flag(command, options);
  if (kind == RunCommand::Recover) return add_recover_flags(command, options);
  if (kind == RunCommand::Query) {
    command.add_flag("--json", options.json, "Print the results as JSON, one object per line; disables prompts");
    command
        .add_option("--generate-config-out", options.generate_config,
                    "Write a `resource` and an `import` block for each result to this new file")
        ->type_name("FILE");
    return;
  }
  if (kind == RunCommand::Import) {
    command.add_option("ADDRESS", options.import_address, "Address of the resource instance to import into")
        ->required();
    command.add_option("ID", options.import_id, "Provider-specific id of the remote object")->required();
    command.add_option("--config", options.directory, "Configuration directory (default: the current directory)")
        ->type_name("DIR");
    command.add_flag("--ignore-remote-version", options.ignore_remote_version)->group("");
    return add_output_flags();
  }
  command.add_flag("--timings", options.timings,
                   "Print the slowest objects, the critical path and each provider's time");
  command.add_option("--timings-out", options.timings_out, "Write a trace for Perfetto to this file")
      ->type_name("FILE");
  // What is destroyed takes along what needs it, and what is made what it needs.
  command
      .add_option(
          "--target", options.targets,
          destroy ? "Destroy only this address and its dependents; may be repeated"
                  : "Include only this address and its dependencies (with -destroy, its dependents); may be repeated")
      ->type_name("ADDRESS")
      ->allow_extra_args(false);
  command
      .add_option("--exclude", options.excludes,
                  destroy
                      ? "Exclude this address and its dependencies; may be repeated"
                      : "Exclude this address and its dependents (with -destroy, its dependencies); may be repeated")
      ->type_name("ADDRESS")
      ->allow_extra_args(false);
  command.add_option("--target-file", options.target_files, "Read -target addresses from this file, one per line")
      ->type_name("FILE")
      ->allow_extra_args(false);
  command.add_option("--exclude-file", options.exclude_files, "Read -exclude addresses from this file, one per line")
      ->type_name("FILE")
      ->allow_extra_args(false);

  if (kind != RunCommand::Why)
    command
        .add_option("--policy", options.policies,
                    "Require the plan to satisfy this CUE policy, or those in this directory; may be repeated")
        ->type_name("PATH")
        ->allow_extra_args(false);

  command.add_flag("--eager-ephemeral", options.eager_ephemeral,
                   "Open every ephemeral resource as early as possible and close it after all dependents of its users "
                   "have finished, as Terraform does");
  command.add_flag("--lazy-ephemeral", options.lazy_ephemeral,
                   "During plan, do not open ephemeral resources used only by write-only attributes; their values are "
                   "unknown until apply");

  command.add_flag("--json", options.json,
                   kind == RunCommand::Why ? "Print the result as JSON; disables prompts"
                                           : "Print progress as JSON, one object per line; disables prompts");

  if (kind != RunCommand::Why)
    command.add_flag("--allow-deferral", options.allow_deferral,
                     "Leave to a later round what cannot be planned until other changes are applied");

  if (refresh) {
    // Scripts pass the options of their plan. As in Terraform, the command refreshes anyway.
    command.add_flag("--refresh")->group("");
    return add_output_flags();
  }
  add_switch(command, "--refresh", options.refresh, "Do not refresh the state before planning");
  command.add_flag("--minimal-refresh", options.minimal_refresh,
                   "Refresh only the objects whose configuration differs from the state");
  add_optional_flag(command, "--incremental", options.incremental,
                    "Skip objects that are unchanged since the last plan; their drift is not detected")
      ->group(destroy ? "" : command.option_defaults()->get_group());
  add_preflight_flags(command, options, kind == RunCommand::Why);
  if (kind != RunCommand::Why)
    add_optional_flag(command, "--strict", options.strict,
                      "Make the warnings of safeguards and of pre-flight checks errors");
  command
      .add_option(
          "--allow-destroy", options.allowed_destroys,
          "Confirm the destroy of this object, although it was protected or a safeguard objects; may be repeated")
      ->type_name("ADDRESS")
      ->allow_extra_args(false);

  // `destroy` knows what would make it another command, to refuse it by name.
  auto unless_destroy = [&](CLI::Option* option) {
    if (destroy) option->group("");
  };
  unless_destroy(
      command.add_flag("--refresh-only", options.refresh_only, "Only update the state to match remote objects"));
  unless_destroy(command.add_option("--replace", options.replace, "Replace this resource instance; may be repeated")
                     ->type_name("ADDRESS")
                     ->allow_extra_args(false));
  unless_destroy(command.add_option("--invoke", options.invoke, "Invoke this action, and change no resource")
                     ->type_name("ADDRESS")
                     ->allow_extra_args(false));
  unless_destroy(command.add_flag("--destroy", options.destroy,
                                  kind != RunCommand::Apply ? "Plan to destroy all managed objects in the state"
                                                            : "Destroy all managed objects in the state"));
  if (kind == RunCommand::Why) {
    command.add_option("ADDRESS", options.why, "Resource, instance, module or output (`output.NAME`) to explain")
        ->required();
    return;
  }
  if (kind == RunCommand::Plan) {
    command.add_option("--out", options.out, "Save the plan to this file; with DIR/..., a change set")
        ->type_name("FILE");
    command
        .add_option("--generate-config-out", options.generate_config,
                    "Generate configuration for undeclared `import` targets in this new file")
        ->type_name("FILE");
    command
        .add_option("--generate-moves-out", options.generate_moves,
                    "Write the moves that the plan proposes to this new file")
        ->type_name("FILE");
    command.add_flag("--detailed-exitcode", options.detailed_exitcode,
                     "Exit with 0 if there are no changes, 1 on error, and 2 if there are changes");
    // A plan writes no state, but scripts pass it the options of their apply.
    add_output_flags();
    for (const char* name : {"--state-out", "--backup"}) command.get_option(name)->group("");
    return;
  }
  if (!destroy) {
    const auto set_plan = [&options](const std::string& text) {
      (text == "..." || text.ends_with("/...") ? options.roots.emplace_back() : options.plan_file) = text;
    };
    command.add_option_function<std::string>("PLAN", set_plan,
                                             "Plan or change set saved by `pravoc plan -out`, or DIR/... for every "
                                             "root in and below DIR (default: create a new plan)");
    add_root_selection(command, options.since, options.only);
    command.add_flag("--detailed-exitcode", options.detailed_exitcode,
                     "Exit with 2 if the saved plan leaves deferred changes");
  }
  command.add_flag("--auto-approve", options.auto_approve, "Skip the confirmation prompt");
  command
      .add_option_function<std::string>(
          "--ephemeral-max-age",
          [&options](const std::string& text) { options.ephemeral_max_age = duration_argument(text); },
          "Between operations, reopen the ephemeral resources that only configure providers once they are this old "
          "(default: 0s, never)")
      ->type_name("DURATION");
  command.add_flag("--suppress-forget-errors", options.suppress_forget_errors,
                   "In OpenTofu's dialect, let a destroy succeed although it only forgets some objects");
  add_output_flags();
}

void add_root_selection(CLI::App& command, std::string& since, std::vector<std::string>& only) {
  command.add_option("--since", since, "With DIR/..., only the roots that the changes since this commit reach")
      ->type_name("GIT_REF")
      ->check([is_init = command.get_name() == "init"](const std::string& text) {
        return text.empty() && !is_init ? "it needs a Git reference" : "";
      });
  command.add_option("--only", only, "With DIR/..., only this root, whether or not -since reaches it; may be repeated")
      ->type_name("DIR")
      ->allow_extra_args(false);
}

void add_preview_flags(CLI::App& command, RunOptions& options) {
  // Other words stay unexpected arguments, which are not quoted: one may be the value of a misspelt -var.
  const auto names_roots = [](const std::string& text) {
    std::error_code ignored;
    return text == "..." || text.ends_with("/...") || std::filesystem::is_directory(text, ignored) ? ""
                                                                                                   : "no directory";
  };
  command.validate_positionals();
  command
      .add_option("DIR", options.roots, "Preview several roots together; DIR/... selects every root in and below DIR")
      ->check(names_roots);
  add_root_selection(command, options.since, options.only);
  command.add_flag("--markdown", options.markdown, "With DIR/..., print a pull request comment");
}

bool is_run_command(std::string_view name) {
  return name == "plan" || name == "apply" || name == "destroy" || name == "refresh" || name == "query";
}

void refuse_contradictions(RunCommand kind, const RunOptions& options) {
  auto refuse = [](const char* why) { throw CLI::ValidationError(std::string(why)); };
  const bool replaces = !options.replace.empty();
  refuse_contradictions_of_preview(options);
  if (options.allow_deferral &&
      (options.incremental.value_or(false) || !options.generate_config.empty() || !options.invoke.empty()))
    refuse("-allow-deferral cannot be used with -incremental, -generate-config-out or -invoke");
  // The next round would read the earlier state, and create its objects again.
  if (options.allow_deferral && kind == RunCommand::Apply && options.plan_file.empty() &&
      !options.state_out_path.empty())
    refuse("-allow-deferral cannot be used with -state-out");
  if (kind == RunCommand::Destroy) {
    if (options.destroy) refuse("`destroy` does not accept -destroy, which is implied");
    if (options.refresh_only)
      refuse("`destroy` does not accept -refresh-only; use `pravoc apply -refresh-only` to update only the state");
    if (replaces) refuse("`destroy` does not accept -replace");
  }
  if (options.destroy && options.refresh_only) refuse("-destroy and -refresh-only are mutually exclusive");
  if (!options.generate_config.empty() && (options.destroy || options.refresh_only))
    refuse("-generate-config-out cannot be used with -destroy or -refresh-only, which do not import resources");
  if (!options.generate_moves.empty() && (!options.out.empty() || options.destroy || options.refresh_only))
    refuse("-generate-moves-out cannot be used with -out, -destroy or -refresh-only; plan again with the moves");
  const bool approval = kind == RunCommand::Apply || kind == RunCommand::Destroy;
  if (options.json && approval && !options.auto_approve && options.plan_file.empty())
    refuse("-json disables prompts; use -auto-approve or apply a saved plan");
  if (!options.targets.empty() && !options.excludes.empty()) refuse("-target and -exclude are mutually exclusive");
  if (options.refresh_only && !options.refresh) refuse("-refresh-only and -refresh=false are mutually exclusive");
  if (options.minimal_refresh && (!options.refresh || options.refresh_only || !options.invoke.empty()))
    refuse("-minimal-refresh cannot be used with -refresh=false, -refresh-only or -invoke");
  if (options.incremental.value_or(false) &&
      (!options.refresh || options.refresh_only || options.minimal_refresh || !options.invoke.empty()))
    refuse("-incremental cannot be used with -refresh=false, -refresh-only, -minimal-refresh or -invoke");
  if (options.destroy && replaces) refuse("-destroy and -replace are mutually exclusive");
  if (options.refresh_only && replaces) refuse("-refresh-only and -replace are mutually exclusive");
  if (options.invoke.size() > 1) refuse("-invoke takes one action");
  if (!options.invoke.empty() &&
      (kind == RunCommand::Destroy || options.destroy || replaces || !options.targets.empty() ||
       !options.excludes.empty() || !options.target_files.empty() || !options.exclude_files.empty() ||
       !options.generate_config.empty()))
    refuse("-invoke cannot be used with -destroy, -replace, -target, -exclude or -generate-config-out");
  if (options.eager_ephemeral && options.lazy_ephemeral)
    refuse("-eager-ephemeral and -lazy-ephemeral are mutually exclusive");
  if (options.eager_ephemeral && options.ephemeral_max_age)
    refuse("-eager-ephemeral and -ephemeral-max-age are mutually exclusive");
}

void add_lock_flags(CLI::App& command, driver::StateOptions& options) {
  add_switch(command, "--lock", options.lock, "Do not lock the state");
  command.add_flag("!--no-lock", options.lock)->group("");  // an older spelling
  auto set_timeout = [&options](const std::string& text) { options.lock_timeout = duration_argument(text); };
  command
      .add_option_function<std::string>("--lock-timeout", set_timeout,
                                        "How long to wait for the state lock, such as 30s or 2m")
      ->type_name("DURATION")
      ->default_str("0s");
}

}  // namespace pravo::cli
