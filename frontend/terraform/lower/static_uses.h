// Keeps variables and local values from counting as unused where only static evaluation reads them.
#pragma once

#include <set>
#include <string>

#include "frontend/terraform/lower/lower.h"

namespace pravo::lower {

// Adds an instruction that uses these declarations (`var.a`, `local.b`) and that nothing evaluates.
void add_uses(const std::set<std::string>& used, ModuleId module, Program& program);

// Adds such uses for the computed module sources and backend arguments of every module.
void add_static_uses(const load::Configuration& configuration, const SourceManager& sources, Program& program);

}  // namespace pravo::lower
