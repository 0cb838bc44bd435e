// The one callback from the runtime into a front end.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <string_view>

#include "ir/program/program.h"

namespace pravo::runtime {

// What needs the front end: parsing text at run time.
class SourceCompiler {
 public:
  virtual ~SourceCompiler() = default;
  // A template (a file's contents) as a program whose root body has a variable for each of `variables` and one
  // output, `result`.
  virtual Result<std::shared_ptr<const Program>> compile_template(std::string_view text, std::string_view name,
                                                                  std::span<const std::string> variables,
                                                                  Dialect dialect) = 0;
  // The object that a variable file's text holds.
  virtual Result<Value> parse_variables(std::string_view text) = 0;
};

}  // namespace pravo::runtime
