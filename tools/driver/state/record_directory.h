// Where `init` records the backend of an environment. The last `init` that covers an environment decides: one with
// `-environment` covers that one, and a plain one all, if they are workspaces of one backend.
#pragma once

#include <string>

#include "tools/driver/compile/compile.h"

namespace pravo::driver {

std::string record_directory(const Environment& process);
// Before `init`: separates or joins the records, so that it works on the only one of the environments that it covers.
// Records that differ are joined only with `reconfigure`; otherwise that is an error.
void prepare_records(Compilation& compilation, bool reconfigure);
// For advice: the `-environment` of an `init` that renews the record. Empty if all environments share it.
std::string environment_to_initialize(const Environment& process);
// With links that make it a TF_DATA_DIR for Terraform, and the path of its root. The write of the record reports a
// failure.
void make_record_directory(const Environment& process);

// Whether the record was made in another declared root, which still exists. It is then about the state of that one.
bool has_copied_record(const Environment& process);

}  // namespace pravo::driver
