// The settings of the `cloud` block and the `remote` backend.
#pragma once

#include "runtime/backend/remote/client.h"

namespace pravo::remote {

const BackendKind& cloud_backend();
const BackendKind& remote_backend();

}  // namespace pravo::remote
