// The parts of the source that the errors of loading make unreliable. The editor shows values that do not need them.
#pragma once

#include <optional>
#include <vector>

#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// Of a diagnostic of loading. The loader drops what it cannot read, which may be a value, an output or a `sensitive`.
bool loses_code(const Diagnostic& d);

// The argument around each error; for a variable or an output its whole block, which may have lost a `sensitive`.
// Nothing if an error has no such bound, as in a JSON file or an override file.
std::optional<std::vector<SourceRange>> find_unfinished_code(const SourceManager& sources,
                                                             const std::vector<Diagnostic>& errors);

bool is_within_any(SourceRange range, const std::vector<SourceRange>& ranges);

// Makes unknown each input that the errors of its variable files may have changed. False if that is all of them.
bool forget_unfinished_inputs(const Compilation& compilation, const Diagnostics& found, frontend::Inputs& inputs);

}  // namespace pravo::driver
