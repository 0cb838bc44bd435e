// The configuration files that Terragrunt copies and generates into the module that it runs.
#pragma once

#include <string>

#include "tools/driver/affected/repository.h"
#include "tools/driver/compile/documents.h"
#include "tools/driver/repository/terragrunt_unit.h"

namespace pravo::affected {

struct UnitOverlay {
  driver::DocumentTexts files;
  bool may_hide_calls = false;  // a generated file may call a module that `files` do not show
};

// Of the unit in `directory`. `module` is its source, or `directory` itself.
UnitOverlay unit_overlay(const repository::TerragruntUnit& unit, const std::string& directory,
                         const std::string& module, const Repository& repository);

}  // namespace pravo::affected
