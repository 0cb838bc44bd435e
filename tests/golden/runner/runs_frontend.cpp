// The front end on the files of a test.
#include "frontend/terraform/load/config.h"
#include "frontend/terraform/lower/lower.h"
#include "tests/golden/runner/run_functions.h"

namespace pravo::testing {

namespace {

// What has to live as long as the program.
struct Loaded {
  load::Configuration configuration;
  Refactorings refactorings;
};

}  // namespace

Program* lowered_program(RunContext& c) {
  if (c.program) return &*c.program;
  if (c.directory().empty()) return nullptr;
  load::LoadOptions options;
  options.directory = c.directory();
  options.threads = 1;
  auto loaded = std::make_shared<Loaded>();
  loaded->configuration = load::load_configuration(options, c.sources, c.names, c.diags);
  c.keep_alive = loaded;
  if (loaded->configuration.modules.empty()) return nullptr;
  lower::LowerOptions lower_options;
  lower_options.schemas = c.schemas;
  lower_options.refactorings = &loaded->refactorings;
  c.program.emplace(lower::lower(loaded->configuration, c.sources, c.names, c.diags, lower_options));
  return &*c.program;
}

const load::Configuration* loaded_configuration(RunContext& c) {
  auto* loaded = static_cast<const Loaded*>(c.keep_alive.get());
  return loaded == nullptr ? nullptr : &loaded->configuration;
}

const Refactorings* lowered_refactorings(RunContext& c) {
  auto* loaded = static_cast<const Loaded*>(c.keep_alive.get());
  return loaded == nullptr ? nullptr : &loaded->refactorings;
}

// Files -> configuration -> IR, with the diagnostics of all three.
void run_lower(RunContext& c) { static_cast<void>(lowered_program(c)); }

}  // namespace pravo::testing
