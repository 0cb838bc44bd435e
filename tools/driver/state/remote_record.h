// What `init` records of a remote backend, in Terraform's format: all settings, and a checksum of the block alone.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "runtime/backend/kinds/kinds.h"
#include "runtime/backend/remote/client.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

struct RemoteRecord {
  std::string type;
  Value config;  // an object, with `-backend-config` merged in
  int64_t hash = -1;
};

// `.terraform/terraform.tfstate`. A specification has a file of its own beside it.
std::string backend_record_path(const Compilation& compilation);

// Nothing if no backend or the local one is recorded.
std::optional<RemoteRecord> read_remote_record(const Compilation& compilation);

// False after an error, if the record is another user's.
bool check_record_access(const Compilation& compilation, Diagnostics& diags);

// `settings` and `block` have been through conform_settings().
RemoteRecord make_remote_record(const remote::BackendKind& kind, const Value& settings, const Value& block);
// Whether some program has made the record from this block.
bool is_record_of(const RemoteRecord& record, const remote::BackendKind& kind, const Value& block);

// False after a diagnostic.
bool write_remote_record(const Compilation& compilation, const RemoteRecord& record, Diagnostics& diags);
// Whether the `init` that wrote it had `-backend-config`.
bool has_settings_beyond_block(const RemoteRecord& record);

}  // namespace pravo::driver
