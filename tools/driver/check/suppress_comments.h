// Finds the comments of an HCL or CUE file with the lexer, and the code that each is attached to.
#pragma once

#include <string_view>
#include <vector>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "ir/diagnostics/source.h"

namespace pravo::driver {

struct SourceComment {
  SourceRange range;
  std::string_view body;  // without the delimiters
  // The line of code that the comment follows, or else the next one, with all that opens or closes on that line.
  // Invalid if the enclosing block or the file ends first.
  SourceRange subject;
};

// Those whose body is `wanted`, in source order. A name that ends in `.cue` selects CUE.
std::vector<SourceComment> find_comments(const SourceManager& sources, FileId file,
                                         llvm::function_ref<bool(std::string_view)> wanted);

}  // namespace pravo::driver
