// What all files and runs of one `pravoc test` share.
#pragma once

#include <atomic>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "frontend/terraform/load/test_inputs.h"
#include "tools/driver/tftest/created_objects.h"
#include "tools/driver/tftest/test_suite.h"
#include "tools/driver/tftest/tested_module.h"

namespace pravo::driver {

// Members are in the order in which they depend on each other. Other threads read only what no longer changes once the
// first run has started.
struct SuiteContext {
  SuiteContext(TestSettings test_settings, TestHost test_host)
      : settings(std::move(test_settings)), host(std::move(test_host)) {}

  const TestSettings settings;
  const TestHost host;
  std::atomic<int> stop{0};  // what operations obey: a clean-up does not see the first interrupt
  TemplateCompiler templates;
  Encryption encryption;
  std::unique_ptr<Compilation> compilation;
  std::optional<provider::Registry> providers;  // for the runner's thread; each worker has its own
  std::unique_ptr<SchemaSource> schemas;
  std::optional<runtime::ConfigValidator> validator;
  runtime::ProviderAddresses provider_addresses;  // of all modules
  std::optional<load::TestInputs> inputs;
  std::vector<const load::TestFile*> files;  // those that are selected
  std::map<const load::Configuration*, std::unique_ptr<TestedModule>> modules;
  std::string workspace;
  mutable CreatedObjects created;
  // The state of the root that is tested. It is read when a run first creates a real object.
  mutable std::once_flag reads_root_state;
  mutable std::optional<runtime::State> root_state;

  int interrupts() const { return host.signals.stop == nullptr ? 0 : host.signals.stop->load(); }
  std::string_view text(const load::Name& name) const { return compilation->names.text(name.id); }
};

}  // namespace pravo::driver
