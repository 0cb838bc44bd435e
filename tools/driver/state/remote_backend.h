// From a `backend` block and the record of `init` to a configured remote backend. Nothing here makes a request.
#pragma once

#include <optional>
#include <string>

#include "frontend/terraform/load/backend_block.h"
#include "runtime/backend/kinds/kinds.h"
#include "tools/driver/state/remote_record.h"
#include "tools/driver/state/state_place.h"

namespace pravo::driver {

// Whether Compilation::terraform() has a root module.
bool has_terraform_blocks(const Compilation& compilation);

// The block of the root module, or of a specification's `pravoc.hcl`. Nothing if there is none or it is for the local
// backend, and after an error.
std::optional<load::BackendBlock> find_remote_block(Compilation& compilation, Diagnostics& diags);

// Null, after an error, for a backend that pravoc does not have.
const remote::BackendKind* find_kind(const std::string& type, SourceRange range, Diagnostics& diags);
// All settings of the backend, null where unset. Nothing after an error.
std::optional<Value> conform_block(const remote::BackendKind& kind, const load::BackendBlock& block,
                                   Diagnostics& diags);
// `block` only gives errors their place. Nothing after an error.
std::optional<StatePlace> remote_place(const Compilation& compilation, const std::string& type, const Value& settings,
                                       const load::BackendBlock& block, Diagnostics& diags);

// The recorded backend, if the configuration still asks for it. There must be a block or a record. Nothing after an
// error.
std::optional<StatePlace> settled_remote_place(const Compilation& compilation,
                                               const std::optional<load::BackendBlock>& block,
                                               const std::optional<RemoteRecord>& record, Diagnostics& diags);

// For messages: where the state of a workspace is, without a credential.
std::string place_name(const StatePlace& place, const std::string& workspace = "default");

}  // namespace pravo::driver
