// The arguments of a backend whose schema is not known here, as values.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "frontend/terraform/load/config.h"
#include "ir/diagnostics/diagnostics.h"
#include "ir/value/value.h"

namespace pravo::load {

struct BackendArgument {
  std::string name;
  Value value;
  SourceRange range;  // of the name; invalid on the command line
};

struct BackendBlock {
  std::string type;
  SourceRange header;
  std::vector<BackendArgument> arguments;  // of two with one name, the later one holds

  // The arguments as an object.
  Value object() const;
  // Of an argument, or else of the header.
  SourceRange range_of(std::string_view name) const;
};

// Appends the arguments of a body. No diagnostic quotes a value.
void add_backend_arguments(BackendBlock& block, const Body& body, const SourceManager& sources, const Names& names,
                           Diagnostics& diags);
// The same of a `backend` block, whose arguments may be computed.
void add_backend_arguments(BackendBlock& block, const Backend& backend, const SourceManager& sources,
                           const Names& names, Diagnostics& diags);

// Whether a `-backend-config` names a file. No NAME has a slash, so `/env=prod/a.hcl` is a file.
inline bool is_backend_file(std::string_view given) { return given.find('/') <= given.find('='); }

// Appends one `-backend-config`: `NAME=VALUE`, or a file of arguments. VALUE is text unless `is_compound(NAME)`.
void add_backend_config(BackendBlock& block, const std::string& given,
                        llvm::function_ref<bool(std::string_view)> is_compound, SourceManager& sources, Names& names,
                        Diagnostics& diags);

}  // namespace pravo::load
