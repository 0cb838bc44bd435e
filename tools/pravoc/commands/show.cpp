// show and output: what a state or a saved plan holds, for people and for programs.
#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "ir/diagnostics/commands.h"
#include "ir/program/cue_addresses.h"
#include "runtime/builtin/terraform/sensitive_outputs.h"
#include "runtime/plan/plan_file.h"
#include "runtime/show/publication.h"
#include "runtime/show/published_state.h"
#include "runtime/show/show.h"
#include "runtime/support/file_io.h"
#include "tools/driver/deploy/change_set_file.h"
#include "tools/driver/review/review.h"
#include "tools/driver/run/plan_sources.h"
#include "tools/pravoc/commands/deploy.h"
#include "tools/pravoc/commands/show_configuration.h"
#include "tools/pravoc/commands/state_session.h"
#include "tools/pravoc/commands/visit_roots.h"
#include "tools/pravoc/formats/preview_output.h"
#include "tools/pravoc/options/directory_arguments.h"
#include "tools/pravoc/options/display_flags.h"
#include "tools/pravoc/report/report.h"
#include "tools/pravoc/run_options/json_into.h"
#include "tools/pravoc/ui/show_plan.h"

namespace pravo::cli {

namespace {

struct ShowOptions {
  std::string path;
  bool json = false;
  bool html = false;
  bool markdown = false;
  bool state = false;
  bool config = false;
  std::optional<std::string> plan;
  std::optional<std::string> module;
};

// What the sources say, for programs that read plans. Empty where they are not those of the plan any more.
runtime::PlanSources text_of_sources(const runtime::Plan& plan, ProviderSchemas& schemas, Session& session) {
  if (is_cue(plan.addresses())) return {};
  if (std::unique_ptr<driver::Compilation> compilation = driver::sources_of(plan, Environment()))
    return {driver::configuration_json(*compilation, schemas.providers),
            driver::relevant_attributes(plan, *compilation, schemas.providers)};
  session.err().write(
      "warning: `configuration` and `relevant_attributes` are omitted because the configuration in this directory "
      "differs from the planned one; run this command with the configuration that the plan was created from\n");
  return {};
}

void show_review(const runtime::Plan& plan, bool is_traced, const ShowOptions& options, ProviderSchemas& schemas,
                 Session& session) {
  const runtime::PublishedPlan published(plan, runtime::View::Review);
  driver::Review review = driver::review_plan(published, schemas.registry);
  if (!is_traced)
    review.warnings.insert(review.warnings.begin(),
                           {"An earlier release made this plan, so undeclared secrets were not traced.", ""});
  if (options.markdown) return session.out().write_verbatim(driver::review_markdown(review));
  driver::add_review_sources(review, published, schemas.providers);
  if (!review.missing_sources.empty()) session.err().write(fmt::format("warning: {}\n", review.missing_sources));
  session.out().write_verbatim(driver::review_html(review));
}

void show_plan_with_warnings(const runtime::Plan& plan, const runtime::RenderOptions& render, Session& session) {
  const std::string_view of_tags = diagnostic_id(diag::TagsChanged.kind);
  const auto text = [](const runtime::PlanFinding& finding) {
    return runtime::visible(fmt::format("{}: {}\n{}", finding.severity == Severity::Error ? "error" : "warning",
                                        finding.text(),
                                        finding.help.empty() ? "" : "  = help: " + finding.help + '\n'));
  };
  for (const runtime::PlanFinding& finding : plan.review.findings)
    if (finding.id == of_tags) session.err().write(text(finding) + "\n");
  show_plan(plan, render, session);
  for (const runtime::PlanFinding& finding : plan.review.findings)
    if (finding.id != of_tags) session.err().write("\n" + text(finding));
  if (plan.review.is_refused())
    session.err().write("\nwarning: this plan is refused; it cannot be applied\n");
  else if (plan.errored)
    session.err().write("\nwarning: this plan is incomplete because planning failed; it cannot be applied\n");
  else if (plan.is_limited() && !plan.is_invoke())
    session.err().write("\nwarning: this plan is incomplete because -target or -exclude limits it\n");
}

void show_change_set(std::string_view text, const ShowOptions& options, Session& session) {
  if (session.display.show_sensitive)
    return report_usage_error(session, "a change set holds no sensitive value to show");
  const std::optional<driver::Preview> change_set = open_change_set(text, options.path, session);
  if (!change_set) return;
  print_json(session, options.json, [&] { return preview_json(*change_set); });
  if (options.html || options.markdown)
    session.out().write_verbatim(
        (options.html ? driver::review_html : driver::review_markdown)(joined_review(*change_set)));
  else if (!options.json)
    session.out().write(preview_text(*change_set, !session.display.summary));
}

void run_show(const ShowOptions& options, Session& session) {
  Diagnostics diags;
  ProviderSchemas schemas;
  runtime::RenderOptions render{session.out().color(), session.out().width(), &schemas.registry};
  render.show_sensitive = session.display.show_sensitive;
  std::optional<runtime::State> state;
  const bool review = options.html || options.markdown;
  const bool needs_plan = review || session.display.summary;
  auto refuse_review = [&] {
    report_usage_error(session, fmt::format("-{} needs a saved plan; create one with `pravoc plan -out=FILE`",
                                            options.html       ? "html"
                                            : options.markdown ? "markdown"
                                                               : "summary"));
  };
  if (options.plan || (!options.path.empty() && !driver::is_state_directory(options.path))) {
    auto file = runtime::read_file(options.path);
    if (!file) return report_error(session, diag::UnusableInput.kind, file.error().what);
    if (driver::looks_like_change_set(*file)) return show_change_set(*file, options, session);
    std::optional<std::string> text = driver::plain_text(state_host(session), std::move(*file), options.path);
    if (!text) return;
    if (options.plan || runtime::looks_like_plan(*text) || runtime::is_plan_of_terraform(*text)) {
      std::optional<runtime::Plan> plan = runtime::parse_plan(*text, options.path, diags);
      report_faults(session, diags);
      if (!plan) return;
      print_json(session, options.json,
                 [&] { return runtime::plan_json(*plan, schemas.registry, text_of_sources(*plan, schemas, session)); });
      if (options.json) return;
      if (review && session.add_providers) session.add_providers(schemas.providers);
      const bool is_traced = plan->review.redactions.is_present;
      if (!is_traced) runtime::find_redactions(*plan, schemas.providers);
      if (review) return show_review(*plan, is_traced, options, schemas, session);
      show_plan_with_warnings(*plan, render, session);
      return;
    }
    if (needs_plan) return refuse_review();
    // Read once: a pipe gives its text but once.
    state = driver::parse_any_state(*text, options.path, diags);
  } else if (needs_plan) {
    return refuse_review();
  } else if (std::optional<driver::ReadState> read = driver::read_state(state_host(session), options.path)) {
    state = std::move(read->state);
    if (!options.json) builtin::look_up_sensitive_outputs(*state, schemas.providers);
  }
  report_faults(session, diags);
  if (!state) return;
  print_json(session, options.json, [&] { return runtime::state_json(*state, schemas.registry); });
  if (options.json) return;
  if (!render.show_sensitive) runtime::withhold_secrets(*state, &schemas.registry);
  session.out().write(runtime::render_state(*state, schemas.registry, render));
}

void check_show_options(const ShowOptions& options, const Display& display) {
  if (options.json + options.html + options.markdown > 1)
    throw CLI::ValidationError("-json, -html and -markdown are mutually exclusive");
  if (options.state + options.config + options.plan.has_value() + options.module.has_value() + !options.path.empty() >
      1)
    throw CLI::ValidationError("-state, -plan, -config, -module and a path are mutually exclusive");
  if (options.plan == "" || options.module == "") throw CLI::ValidationError("-plan and -module require a path");
  if ((options.config || options.module) && !options.json)
    throw CLI::ValidationError("-config and -module require -json");
  if (display.show_sensitive && (options.html || options.markdown))
    throw CLI::ValidationError("-show-sensitive cannot be used with -html or -markdown, which never hold secrets");
}

struct OutputOptions {
  std::vector<std::string> roots;
  std::string name;
  std::string state_path;
  bool json = false;
  bool raw = false;
};

void run_output(const OutputOptions& options, Session& session) {
  std::optional<driver::ReadState> read = driver::read_state(state_host(session), options.state_path);
  if (!read) return;
  const runtime::State* state = &read->state;
  const bool specification = is_cue(*state->addresses);
  if (options.name.empty()) {
    if (options.raw) throw CLI::ValidationError("-raw requires an output name");
    print_json(session, options.json, [&] { return runtime::outputs_json(*state); });
    if (options.json) return;
    std::string text = runtime::render_outputs(*state, session.display.show_sensitive);
    if (text.empty() && !options.roots.empty()) return;
    if (text.empty() && specification)
      session.err().write("warning: the state has no outputs; declare a `pravo.#Output` and run `pravoc apply`\n");
    else if (text.empty())
      session.err().write(
          "warning: the state has no outputs; add `output` blocks to the configuration and run `pravoc apply`\n");
    return session.out().write(text);
  }
  auto found =
      state->outputs.find(specification ? normalize_cue_path(options.name).value_or(options.name) : options.name);
  if (found == state->outputs.end() && !options.roots.empty()) return;
  if (found == state->outputs.end()) {
    std::vector<std::string_view> names;
    for (const auto& [name, output] : state->outputs) names.push_back(name);
    std::string_view near = closest_name(options.name, names);
    return report_error(session, diag::NoSuchOutput.kind,
                        fmt::format("the state has no output `{}`{}", printable(options.name),
                                    near.empty() ? "" : fmt::format("; did you mean `{}`?", near)));
  }
  print_json(session, options.json, [&] { return runtime::output_json(found->second); });
  if (options.json) return;
  if (options.raw) {
    std::optional<std::string> raw = runtime::raw_output(found->second);
    if (!raw)
      return report_error(session, diag::OutputNotRaw.kind,
                          fmt::format("output `{}` is not a string, number or bool; use -json", options.name));
    return session.out().write_verbatim(*raw);
  }
  session.out().write(specification ? runtime::render_cue_output(found->second)
                                    : runtime::render_output(found->second));
}

}  // namespace

void add_show_commands(CLI::App& app, Session& session) {
  {
    auto* command = app.add_subcommand("show", "Show the state or a saved plan");
    auto options = std::make_shared<ShowOptions>();
    command->add_option("PATH", options->path, "Saved plan, change set or state file (default: the current state)");
    command->add_flag("--json", options->json, "Print the result in Terraform's JSON format; reveals sensitive values");
    command->add_flag("--html", options->html, "Print a saved plan as a self-contained page for review");
    command->add_flag("--markdown", options->markdown, "Print a saved plan as a pull request comment");
    command->add_flag("--state", options->state, "Show the current state, as without a path");
    command->add_option("--plan", options->plan, "Show this saved plan")->type_name("FILE");
    command->add_flag("--config", options->config, "With -json, show the configuration with all its modules");
    command
        ->add_option("--module", options->module,
                     "With -json, show the declarations of the module in this directory; needs no `init`")
        ->type_name("DIR");
    add_show_sensitive_flag(*command, session.display);
    command->callback([options, &session] {
      check_show_options(*options, session.display);
      if (options->config) return show_configuration(session);
      if (options->module) return show_module(*options->module, session);
      if (options->plan) options->path = *options->plan;
      if (session.display.entered.empty()) {
        std::vector<std::string> root = driver::root_of_saved_plan(options->path);
        enter_only_directory(root, {&options->path}, session);
      }
      run_show(*options, session);
    });
  }
  auto* command = app.add_subcommand("output", "Show the output values in the state");
  auto options = std::make_shared<OutputOptions>();
  command->add_option("NAME", options->name, "Output to show, even if it is sensitive (default: all outputs)");
  command->add_flag("--json", options->json, "Print the result as JSON; reveals sensitive values");
  command->add_flag("--raw", options->raw, "Print a string, number or bool without quotes or a trailing newline");
  command->add_option("--state", options->state_path, "Read this state file")->type_name("FILE");
  add_show_sensitive_flag(*command, session.display);
  add_root_patterns(*command, options->roots);
  command->callback([options, &session] {
    if (options->json && options->raw) throw CLI::ValidationError("-json and -raw are mutually exclusive");
    if (options->raw && !options->roots.empty())
      throw CLI::ValidationError("-raw prints the output of one root; use -json");
    run_in_roots({"output", options->roots, options->json}, session, [&](Session& own) { run_output(*options, own); });
  });
}

}  // namespace pravo::cli
