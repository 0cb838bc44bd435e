// The files for an evaluation after the walk. A pipe cannot be read twice.
#pragma once

#include "runtime/interp/world_host.h"

namespace pravo::runtime {

class RegularFilesHost : public WorldHost {
 public:
  using WorldHost::WorldHost;
  Result<bool> read_file(std::string_view path, TakePart take) override {
    if (const Result<FileKind> kind = file_kind(path); kind.ok() && *kind == FileKind::Other)
      return fail(EvalErrorKind::Limit, "it is not a regular file");
    return WorldHost::read_file(path, take);
  }
};

}  // namespace pravo::runtime
