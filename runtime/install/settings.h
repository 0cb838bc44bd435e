// The CLI configuration: where providers come from, where packages are kept, who a registry's user is. Files and
// environment variables are Terraform's.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ir/base/dialect.h"
#include "ir/base/environment.h"
#include "ir/diagnostics/diagnostics.h"
#include "ir/diagnostics/source.h"
#include "runtime/install/lock/package.h"

namespace pravo::install {

// `host/namespace/type`, where `*` stands for any.
struct AddressPattern {
  ProviderAddress address;
  bool matches(const ProviderAddress& other) const;
};

// One way to get providers.
struct InstallMethod {
  enum class Kind : uint8_t { FilesystemMirror, NetworkMirror, Direct, OciMirror } kind = Kind::Direct;
  std::string place;                    // a directory or a URL
  std::vector<AddressPattern> include;  // empty: all
  std::vector<AddressPattern> exclude;  // wins over `include`
  std::optional<unsigned> download_retries{};

  bool serves(const ProviderAddress& address) const;
};

struct Settings {
  // In the order of preference. Nothing: the mirrors that are there by convention, then registries.
  std::optional<std::vector<InstallMethod>> methods;
  // Directories that hold a provider's program that is being worked on, by address; no version is looked at.
  std::map<ProviderAddress, std::string> dev_overrides;
  std::string plugin_cache;           // empty: none
  bool cache_may_break_lock = false;  // packages of the cache need no checksum in the lock file
  // URLs of services by host and name ("modules.v1"), where a host's own answer is not asked for.
  std::map<std::string, std::map<std::string, std::string>> services;
  std::map<std::string, std::string> tokens;  // by host
  std::string credentials_helper;             // `terraform-credentials-NAME`; empty: none
  std::vector<std::string> credentials_helper_arguments;
  Environment environment;  // that they were read in
  Dialect dialect = Dialect::NotChosen;

  // The token for a host, or empty: TF_TOKEN_..., then the files.
  std::string token(const std::string& host) const;
};

// Reads TF_CLI_CONFIG_FILE or `~/.terraformrc`, and `~/.terraform.d/*.tfrc`. OpenTofu's dialect prefers
// `~/.tofurc`, and falls back to the XDG directories. Faults are reported. The files may hold
// tokens: no diagnostic quotes them.
Settings read_settings(SourceManager& sources, Diagnostics& diags, const Environment& environment,
                       Dialect dialect = Dialect::NotChosen);

// What `methods` is where no file says it: mirrors in conventional places below the working directory, the home
// directory and the XDG data directories; a provider that is in one of them is never asked of a registry.
std::vector<InstallMethod> implied_methods(const Environment& environment, Dialect dialect = Dialect::NotChosen);

}  // namespace pravo::install
