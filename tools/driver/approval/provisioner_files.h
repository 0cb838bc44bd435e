// The files that the provisioners of a plan run, upload or read.
#pragma once

#include "tools/driver/approval/plan_reads.h"

namespace pravo::driver {

// By their paths from the root. It leaves out those that do not exist, and those that a resource writes.
std::map<std::string, FileRead> provisioner_files(const Run& run, const runtime::Plan& plan,
                                                  const EarlierChanges& earlier);

}  // namespace pravo::driver
