// Which parts of an object are secrets. A provider may normalize an argument, and repeat it in any other attribute.
#pragma once

#include "runtime/exec/plan/secrets/secret_recorder.h"

namespace pravo::runtime {

// Whether this attribute of a data source has the content of a file or a page, which this root may have written.
bool names_read_content(std::string_view attribute);

// `config` has the marks of the second evaluation.
Value mark_provider_result(SecretRecorder& recorder, const Program& program, const ResourceInfo& info,
                           const Value& object, const Value& config);

}  // namespace pravo::runtime
