// `pravoc providers schema -json`: what the providers of a configuration say of their resources, as one document.
#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "ir/diagnostics/runtime.h"
#include "runtime/show/show.h"
#include "tools/driver/compile/workspaces.h"
#include "tools/driver/install/chosen_providers.h"
#include "tools/driver/install/requirements.h"
#include "tools/driver/state/state_place.h"
#include "tools/pravoc/commands/install_commands.h"
#include "tools/pravoc/commands/state_session.h"
#include "tools/pravoc/process/interrupts.h"
#include "tools/pravoc/report/report.h"

namespace pravo::cli {

namespace {

void run_schema(Session& session) {
  session.exit_code = kError;
  driver::CompileOptions options;
  options.variables = session.variables;
  options.read_variables = false;
  options.run_lowering = false;
  auto compilation = driver::compile(options);
  Diagnostics& diags = compilation->diags;
  if (diags.has_errors()) return report_text(session, *compilation);
  const std::optional<runtime::State> state = driver::read_current_state(*compilation, {}, diags);

  InterruptWatch interrupts;
  ProviderSchemas known(&interrupts.count());
  driver::check_chosen_providers(*compilation, known.providers, print_note);
  if (diags.has_errors()) return report_text(session, *compilation);
  const runtime::ProviderAddresses addresses = driver::used_providers(*compilation, state ? &*state : nullptr);
  runtime::load_schemas(addresses, known.providers);
  std::vector<runtime::NamedProviderSchema> providers;
  for (const std::string& address : addresses) {
    provider::Provider* provider = known.providers.unconfigured(address);
    if (provider == nullptr) {
      diags.emit({}, diag::ProviderMissing, address);
      continue;
    }
    for (const provider::Message& message : provider->load_schemas())
      if (message.severity == Severity::Error) diags.emit({}, diag::ProviderError, message.summary, message.detail);
    providers.push_back({address, &provider->schema()});
  }
  report_text(session, *compilation);
  if (diags.has_errors()) return;
  session.out().write(runtime::schemas_json(providers) + "\n");
  session.exit_code = kOk;
}

}  // namespace

void add_schema_command(CLI::App& providers, Session& session) {
  auto* command = providers.add_subcommand("schema", "Print the provider schemas as JSON");
  auto json = std::make_shared<bool>(false);
  command->add_flag("--json", *json, "Print the schemas as JSON; required, as in Terraform")->required();
  command->callback([json, &session] { run_schema(session); });
}

}  // namespace pravo::cli
