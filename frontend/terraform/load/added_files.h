// Files that another program writes into a module before it is run, and that are not on the disk yet.
#pragma once

#include <string>
#include <vector>

#include "frontend/files/thread_scope.h"
#include "ir/diagnostics/source.h"

namespace pravo::load {

// Their blocks join the module. They are not among Module::files, which are those that can be opened and edited.
struct AddedFiles {
  struct File {
    std::string name;
    std::string text;
    FileId id = {};  // set by the loader
  };
  std::string directory;  // the real path of the module
  std::vector<File> files;
};

using ScopedAddedFiles = ThreadScope<AddedFiles>;

}  // namespace pravo::load
