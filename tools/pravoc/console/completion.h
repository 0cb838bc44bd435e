// What a name that a user began to type at the prompt may become.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ir/program/program.h"
#include "ir/value/value.h"

#include <llvm/ADT/STLFunctionalExtras.h>

namespace pravo::cli {

// What is known of the value of a reference.
struct Outline {
  Type type;                   // as far as the program says
  std::optional<Value> value;  // none: it has none now
};
// Nothing: it means nothing.
using OutlineOf = llvm::function_ref<std::optional<Outline>(std::string_view reference)>;

// The reference that a user has begun to write at the end of a line: `module.net["prod"].na` of `1 +
// module.net["prod"].na`.
std::string_view reference_at_end(std::string_view line);

// Every whole reference that starts with `word`, sorted: functions (with their opening parenthesis), variables, local
// values, resources, modules, and attributes, outputs and keys of what has some. One step at a time: `va` becomes
// `var.`, `var.n` becomes `var.name`. What has numbers or other texts as its keys gets an index instead of the dot:
// `var.list.` becomes `var.list[0]`. Keys that come from a marked value are not shown.
std::vector<std::string> complete(const Program& program, std::string_view word, OutlineOf outline_of,
                                  ModuleId module = ModuleId(0));

}  // namespace pravo::cli
