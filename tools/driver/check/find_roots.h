// Expands the directory arguments of `check`.
#pragma once

#include "tools/driver/repository/directories.h"

namespace pravo::driver {

// find_source_directories() without the shared_file_directories(), unless an argument names one.
repository::RootCandidates find_roots(const std::vector<std::string>& arguments);

}  // namespace pravo::driver
