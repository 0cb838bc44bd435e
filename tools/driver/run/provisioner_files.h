// The files that the provisioners of a plan run, upload or read.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "ir/base/environment.h"
#include "runtime/plan/plan.h"

namespace pravo::driver {

struct FileRead {
  std::string digest;
  bool is_code = false;   // a script, a template or an archive, which needs no key for its checksum
  bool is_unseen = true;  // no diff shows what is made of it
  bool is_named = false;  // by a provisioner
  bool has_secret_path = false;
};

using EarlierChanges = std::vector<const runtime::InstanceChange*>;

// By their paths from the root. It leaves out those that do not exist, and those that a resource writes.
std::map<std::string, FileRead> provisioner_files(const Environment& environment, const runtime::Plan& plan,
                                                  const EarlierChanges& earlier);

// Makes the apply of a saved plan refuse a script that was edited since.
void record_scripts(const Environment& environment, runtime::Plan& plan);

}  // namespace pravo::driver
