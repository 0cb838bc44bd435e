// `.terraform/modules/modules.json`: where `init` put the modules that are not part of the configuration.
#pragma once

#include <string>

#include "frontend/terraform/load/test_file.h"
#include "ir/base/module_manifest.h"
#include "ir/base/names.h"

namespace pravo::load {

// The path of calls of a module that a run of a test names: `test.tests.main.setup`.
std::string run_module_key(const TestFile& file, const TestRun& run, const Names& names);

class Manifest {
 public:
  // Reads the manifest of a data directory. No file is no modules; a damaged one too, and `error()` says so.
  explicit Manifest(const std::string& data_directory);

  // The module that is called along this path ("a.b"), or null.
  const InstalledModule* find(const std::string& path) const;
  const std::string& error() const { return error_; }
  const std::string& file() const { return file_; }

 private:
  std::string file_;
  std::string error_;
  ModuleManifest modules_;
};

}  // namespace pravo::load
