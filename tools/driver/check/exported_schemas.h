// Schemas of providers that `terraform init` or `tofu init` has installed. That program prints them once, and the
// user's cache keeps them under each provider's entry of the lock file (docs/decisions/exported-schemas.md).
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "ir/base/environment.h"
#include "ir/schema/schema.h"

namespace pravo::driver {

// Those in the cache. It starts no program.
std::unique_ptr<SchemaSource> exported_schemas(std::string directory, Environment environment);

// The addresses of the root's providers that are both locked and installed.
std::vector<std::string> exportable_providers(const std::string& directory, const Environment& environment);

// Their entries of the lock file. While this text stays the same, export_schemas() has nothing new to do.
std::string installed_entries(const std::string& directory, const Environment& environment);

// Why exportable_providers() lacks this one.
std::string why_not_exportable(const std::string& directory, const Environment& environment, std::string_view address);

struct SchemaExport {
  bool has_news = false;
  std::string fault;  // of the first provider that has failed; empty if none has
};

// Fills the cache for those providers. This runs executables of the checkout, so the user must have asked for it.
SchemaExport export_schemas(const std::string& directory, const Environment& environment);

}  // namespace pravo::driver
