// Installs the modules that a configuration calls and that are no part of it.
#pragma once

#include <atomic>
#include <set>
#include <string>
#include <vector>

#include "ir/base/module_manifest.h"
#include "ir/diagnostics/diagnostics.h"
#include "runtime/install/observer.h"
#include "runtime/install/services.h"

namespace pravo::install {

// Byte for byte as Terraform writes it.
std::string module_manifest_text(const ModuleManifest& manifest);

// JSON text as Go's encoder writes it: what would mean something to a browser is escaped.
std::string go_json(const std::string& text);

struct ModuleRequest {
  std::string key;      // path of calls
  std::string name;     // of the call
  ModuleSource source;  // not a local one
  std::string version;  // constraints, as written
  SourceRange place;    // of `source`
};

struct SharedDownloads;

struct ModuleOptions {
  std::string directory = ".terraform/modules";
  const std::atomic<int>* stop = nullptr;
  unsigned parallelism = 8;
  SharedDownloads* shared = nullptr;
};

// Whether a module lies where the manifest says, from the source and in a version that the call asks for.
bool is_installed(const ModuleManifest& manifest, const ModuleRequest& request);

// Fetches modules into DIRECTORY/KEY, whatever is there, and adds them to the manifest. Those that fail are reported.
void install_modules(const std::vector<ModuleRequest>& requests, const ModuleOptions& options, Services& services,
                     InstallObserver& observer, ModuleManifest& manifest, Diagnostics& diags);

}  // namespace pravo::install
