// The `backend` block of the root module. The arguments of the local backend are known here, those of others are not.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "frontend/terraform/load/config.h"
#include "ir/base/names.h"
#include "ir/diagnostics/diagnostics.h"
#include "ir/diagnostics/source.h"

namespace pravo::load {

// Where the local backend keeps states; the defaults are those of no backend block at all.
struct LocalBackend {
  std::string path = "terraform.tfstate";             // of the default workspace
  std::string workspace_dir = "terraform.tfstate.d";  // of all others: DIR/WORKSPACE/terraform.tfstate
  bool operator==(const LocalBackend&) const = default;
};

// Arguments that `init -backend-config` gives, which win over those of the block.
struct BackendArguments {
  bool given = false;
  std::optional<std::string> path;
  std::optional<std::string> workspace_dir;
};

// Reports arguments without a value, and those that the local backend does not have. The result means something only
// where the backend is `local` or there is none.
LocalBackend read_backend(const Configuration& configuration, const SourceManager& sources, const Names& names,
                          Diagnostics& diags, const BackendArguments& given = {});

// Each text is `NAME=VALUE` or names a file of such arguments; of two with one name the later one holds. Those of other
// backends than the local one are not looked at.
BackendArguments read_backend_arguments(const std::vector<std::string>& texts, const Configuration& configuration,
                                        SourceManager& sources, Names& names, Diagnostics& diags);

}  // namespace pravo::load
