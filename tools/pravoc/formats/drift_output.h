// The result of `pravoc drift`. With `all`, the changes that are no drift are listed too.
#pragma once

#include <span>
#include <string>

#include "tools/driver/drift/drift.h"

namespace pravo::cli {

std::string drift_text(std::span<const driver::RootDrift> roots, bool all);
std::string drift_json(std::span<const driver::RootDrift> roots, bool all);
std::string drift_markdown(std::span<const driver::RootDrift> roots, bool all);

}  // namespace pravo::cli
