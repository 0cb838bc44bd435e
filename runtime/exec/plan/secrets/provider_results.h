// Which parts of an object are secrets. A provider may normalize an argument, and repeat it in any other attribute.
#pragma once

#include "runtime/exec/plan/secrets/secret_recorder.h"

namespace pravo::runtime {

// `config` has the marks of the second evaluation.
Value mark_provider_result(SecretRecorder& recorder, const Program& program, const ResourceInfo& info,
                           const Value& object, const Value& config);

}  // namespace pravo::runtime
