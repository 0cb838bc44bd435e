// Loads a configuration whose modules may still have to be fetched.
#pragma once

#include <atomic>
#include <memory>
#include <set>
#include <string>

#include "runtime/install/modules.h"
#include "runtime/install/services.h"
#include "runtime/install/shared_downloads.h"
#include "tools/driver/compile/compile.h"
#include "tools/driver/install/install_reporter.h"

namespace pravo::driver {

struct ModuleInstallOptions {
  Environment environment;
  bool fetch = true;     // false: only load what is there
  bool upgrade = false;  // fetch everything again, in the newest versions that are allowed
  std::string test_directory = "tests";
  std::vector<std::string> tags;  // of -t
  std::vector<frontend::VarArgument> variables;
  frontend::InputAsker ask;
  install::SharedDownloads* shared = nullptr;
  const std::atomic<int>* stop = nullptr;
};

// Loads the configuration of the current directory, not lowered, and fetches modules until none is missing; records
// them in the manifest. What is wrong is in the compilation's diagnostics, but for what only `validate` is for:
// `other_faults` says whether there is any.
std::unique_ptr<Compilation> load_and_fetch_modules(const ModuleInstallOptions& options, install::Services& services,
                                                    InstallReporter& ui, bool& other_faults);

}  // namespace pravo::driver
