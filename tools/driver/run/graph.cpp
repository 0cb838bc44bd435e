#include "tools/driver/run/graph.h"

#include <algorithm>
#include <utility>

#include "ir/diagnostics/runtime.h"
#include "runtime/exec/providers/provider_schemas.h"
#include "runtime/plan/plan_file.h"
#include "runtime/plugins.h"
#include "tools/driver/compile/settings_backend.h"
#include "tools/driver/compile/specification_help.h"
#include "tools/driver/compile/workspaces.h"
#include "tools/driver/install/chosen_providers.h"
#include "tools/driver/run/planned_variables.h"

namespace pravo::driver {

namespace {

using GraphKind = GraphRequest::Kind;

bool report_for_graph(const StateHost& host, const Compilation& compilation, Diagnostics diags) {
  if (compilation.is_specification()) use_specification_help(diags);
  host.show(compilation.sources, diags);
  return !diags.has_errors();
}

std::optional<runtime::Plan> plan_for_graph(const GraphRequest& options, const StateHost& host,
                                            Compilation& compilation, const runtime::RunContext& context,
                                            provider::Registry& providers, Diagnostics& diags) {
  // The compilation has the variables that the encryption settings may use.
  std::optional<runtime::State> state;
  if (options.state_path.empty())
    state = read_current_state(compilation, {}, diags);
  else if (std::optional<ReadState> read = read_state(host, options.state_path))
    state = std::move(read->state);
  PlanRequest request;
  request.destroy = options.kind == GraphKind::Destroy;
  request.refresh_only = options.kind == GraphKind::RefreshOnlyPlan;
  request.refresh = false;  // drift does not change the order
  std::optional<runtime::PlanOptions> how = plan_options(request, *context.program.addresses, diags);
  if (!state || !how) return std::nullopt;
  how->policy.stops_losses = false;
  runtime::PlanResult result = runtime::make_plan(context, providers, *how, std::move(*state), diags);
  return result.plan && result.ok ? std::optional(std::move(*result.plan)) : std::nullopt;
}

std::optional<runtime::OperationGraph> planned_graph(const GraphRequest& options, const StateHost& host,
                                                     Compilation& compilation, provider::Registry& providers,
                                                     TemplateCompiler& templates, std::optional<runtime::Plan> plan,
                                                     Diagnostics& diags) {
  const std::optional<std::string> workspace =
      selected_workspace(workspace_tag(compilation, diags), compilation.tags, compilation.environment, diags);
  if (!workspace) return std::nullopt;
  runtime::RunContext context = make_context(compilation, *workspace, {});
  context.compiler = &templates;
  if (options.plan_file.empty()) {
    plan = plan_for_graph(options, host, compilation, context, providers, diags);
  } else if (plan) {
    if (plan->source_digest != context.source_digest) diags.emit({}, diag::PlanOfOtherSources);
    use_planned_variables(*plan, compilation, context);
  }
  if (!plan || diags.has_errors()) return std::nullopt;
  return options.kind == GraphKind::Destroy || options.kind == GraphKind::Apply
             ? runtime::applying_graph(context, providers, *plan)
             : runtime::planning_graph(context, providers, *plan);
}

}  // namespace

std::optional<runtime::OperationGraph> make_graph(const GraphRequest& options, const StateHost& host) {
  const bool has_plan = options.kind != GraphKind::Configuration;
  TemplateCompiler templates;
  std::optional<Encryption> encryption;
  Diagnostics diags;
  std::optional<runtime::Plan> saved;
  if (!options.plan_file.empty()) {
    encryption = find_encryption(host);
    if (!encryption) return std::nullopt;
    saved = runtime::read_plan(host.environment.resolve(options.plan_file), diags, encryption->plan.get());
  }
  CompileOptions compile_options;
  compile_options.environment = host.environment;
  compile_options.tags = saved && options.tags.empty() ? saved->tags : options.tags;
  if (saved && !std::ranges::is_permutation(compile_options.tags, saved->tags))
    diags.emit({}, diag::PlanOfOtherSources).help("omit `-t`; a saved plan has the tags that it was made with");
  compile_options.variables = host.variables;
  if (saved) compile_options.saved_plan = &*saved;
  compile_options.read_variables = has_plan && options.plan_file.empty();
  compile_options.run_passes = has_plan;
  compile_options.lenient = true;
  const std::unique_ptr<Compilation> compilation = load_sources(compile_options);
  provider::Registry providers = start_providers(
      *compilation,
      {.compiler = &templates, .remote_cipher = [&] { return encryption ? encryption->remote_states : nullptr; }});
  if (host.add_providers) host.add_providers(providers);
  // What is planned is read as `plan` reads it. Without schemas, a specification cannot tell which attributes the
  // provider fills in.
  const std::unique_ptr<SchemaSource> schemas =
      has_plan ? runtime::live_schemas(providers) : runtime::kept_schemas(".", compilation->environment);
  if (has_plan || compilation->traits().needs_schemas) compile_options.schemas = schemas.get();
  if (has_plan)
    compile_options.examine = [&](Compilation& loaded) { check_chosen_providers(loaded, providers, host.notice); };
  compile_loaded(*compilation, compile_options);
  if (!report_for_graph(host, *compilation, std::exchange(compilation->diags, {})) || !compilation->program)
    return std::nullopt;
  if (!has_plan)
    return runtime::configuration_graph(*passes::compute_order(*compilation->program, &compilation->refactorings));
  Diagnostics ignored;  // reading the state reports the same
  if (!encryption) encryption = load_encryption(*compilation, ignored);
  auto graph = planned_graph(options, host, *compilation, providers, templates, std::move(saved), diags);
  compilation->diags.append(std::move(diags));
  return report_for_graph(host, *compilation, std::move(compilation->diags)) ? std::move(graph) : std::nullopt;
}

}  // namespace pravo::driver
