// `pravoc lsp`.
#include <CLI/CLI.hpp>

#include "tools/driver/compile/remembered.h"
#include "tools/pravoc/lsp/transport.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

void add_lsp_command(CLI::App& app, Session& /*session*/) {
  auto* command = app.add_subcommand("lsp", "Run the language server for an editor, on standard input and output");
  command->add_flag("--stdio")->description("Ignored; accepted because editors pass it");
  command->callback([] {
    driver::is_repository_fixed = false;
    lsp::serve_stdio();
  });
}

}  // namespace pravo::cli
