// Code that is not lowered with a module may use its declarations: a block of a newer language version, a file that
// Terragrunt generates, or another module to which Terragrunt adds a file of this one.
#pragma once

#include <map>
#include <string>

#include "tools/driver/compile/compile.h"

namespace pravo::driver {

class UnseenUses {
 public:
  explicit UnseenUses(const Compilation& c);

  // Whether it reports an unused declaration that such code may refer to.
  bool may_use(const Diagnostic& d) const;

 private:
  std::string directory_of(FileId file) const;

  const Compilation& c_;
  std::map<std::string, std::string> skipped_;  // the text of the newer blocks, by directory
};

}  // namespace pravo::driver
