// The files that a configuration reads through functions, or names in arguments.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "ir/diagnostics/source.h"
#include "tools/driver/affected/input.h"
#include "tools/driver/affected/repository.h"
#include "tools/driver/repository/program_shapes.h"

namespace pravo::affected {

// `FILE:LINE` in a compilation of `directory`.
std::string place_in(const Repository& repository, const std::string& directory, const SourceManager& sources,
                     SourceRange range);

void add_program_reads(repository::ProgramShapes& shapes, const SourceManager& sources, const Repository& repository,
                       std::set<Input>& out);

// An argument for which no schema tells whether it is a path.
struct Argument {
  std::string_view owner;  // the type of its resource or provisioner, or `module`
  std::string_view name;
  std::vector<std::string> starts;  // where a relative path may start
  std::string how;                  // as in Input
};
void add_named_paths(const repository::Shape& value, const Argument& argument, const Repository& repository,
                     std::set<Input>& out);

}  // namespace pravo::affected
