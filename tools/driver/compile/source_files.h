// The files that a configuration's functions name, for `check`: what is beside the sources can be known before anything
// runs. Clock, random numbers and what is no ordinary small file are refused, so that a check neither hangs on a pipe
// nor reads an archive only to hash it.
#pragma once

#include "runtime/interp/world_host.h"
#include "tools/driver/compile/template_compiler.h"

namespace pravo::driver {

class SourceFiles : public runtime::WorldHost {
 public:
  // `directory`: of the root module.
  SourceFiles(const std::string& directory, const Environment& environment, Dialect dialect);

  // What only the checkout of a run has is then unknown: a build product, and a file that git-crypt has encrypted.
  void allow_partial_checkout() { is_partial_checkout_ = true; }

  Result<bool> read_file(std::string_view path, TakePart take) override;
  Result<Moment> plan_timestamp() override;

 private:
  std::string directory_;
  TemplateCompiler compiler_;
  bool is_partial_checkout_ = false;
};

}  // namespace pravo::driver
