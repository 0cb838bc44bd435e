#include "tools/pravoc/commands/show_configuration.h"

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include "frontend/terraform/query/configuration_json.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/runtime.h"
#include "tools/driver/compile/follow_ups.h"
#include "tools/driver/install/chosen_providers.h"
#include "tools/driver/install/requirements.h"
#include "tools/pravoc/commands/state_session.h"
#include "tools/pravoc/report/report.h"

namespace pravo::cli {

namespace {

std::unique_ptr<driver::Compilation> load_to_describe(driver::CompileOptions options) {
  options.read_variables = false;
  options.run_lowering = false;
  std::unique_ptr<driver::Compilation> compilation = driver::compile(options);
  if (compilation->is_specification())
    compilation->diags.emit({}, diag::NotForSpecification, "this option", "use `pravoc cue export`");
  return compilation;
}

// True: there were errors, and they were reported.
bool refuse_to_describe(const driver::Compilation& compilation, Session& session) {
  if (!compilation.diags.has_errors()) return false;
  report_text(session, compilation);
  session.exit_code = kError;
  return true;
}

// The loader follows calls, but what is wrong with the modules behind them does not matter here.
void keep_own_diagnostics(driver::Compilation& compilation) {
  if (!compilation.is_terraform() || compilation.terraform().modules.empty()) return;
  const std::vector<load::ModuleCall>& calls = compilation.terraform().root().calls;
  auto is_of_callee = [&](const Diagnostic& d) {
    if (!d.range.valid()) return false;
    return compilation.sources.name(d.range.file).find('/') != std::string_view::npos ||
           std::ranges::any_of(calls, [&](const load::ModuleCall& call) {
             return !call.source_broken && d.range == call.source_range;
           });
  };
  Diagnostics own;
  for (const Diagnostic& diagnostic : compilation.diags.all())
    if (!is_of_callee(diagnostic)) own.add(diagnostic);
  compilation.diags = std::move(own);
}

}  // namespace

void show_configuration(Session& session) {
  driver::CompileOptions options;
  options.variables = session.variables;
  const std::unique_ptr<driver::Compilation> c = load_to_describe(std::move(options));
  driver::require_installed_modules(c->diags);
  if (refuse_to_describe(*c, session)) return;
  const InterruptWatch interrupts;
  ProviderSchemas known(&interrupts.count());
  if (session.add_providers) session.add_providers(known.providers);
  driver::check_chosen_providers(*c, known.providers, print_note);
  if (refuse_to_describe(*c, session)) return;
  const runtime::ProviderAddresses addresses = driver::used_providers(*c, nullptr);
  runtime::load_schemas(addresses, known.providers);
  // Without its schema, a resource would seem to have no arguments.
  for (const std::string& address : addresses)
    if (provider::Provider* provider = known.providers.unconfigured(address))
      for (const provider::Message& message : provider->load_schemas())
        if (message.severity == Severity::Error)
          c->diags.emit({}, diag::ProviderError, message.summary, message.detail);
  if (refuse_to_describe(*c, session)) return;
  const query::Loaded loaded{c->terraform(), c->sources, c->names,
                             [&](std::string_view address) { return known.providers.schema(address); }};
  session.out().write(query::configuration_json(loaded, query::JsonSubject::Configuration) + "\n");
}

void show_module(const std::string& directory, Session& session) {
  driver::CompileOptions options;
  options.directory = directory;
  options.variables = session.variables;
  options.sources = driver::CompileOptions::Sources::Optional;
  const std::unique_ptr<driver::Compilation> c = load_to_describe(std::move(options));
  keep_own_diagnostics(*c);
  if (refuse_to_describe(*c, session)) return;
  const query::Loaded loaded{c->terraform(), c->sources, c->names,
                             [](std::string_view) -> const ProviderSchema* { return nullptr; }};
  session.out().write(query::configuration_json(loaded, query::JsonSubject::Module) + "\n");
}

}  // namespace pravo::cli
