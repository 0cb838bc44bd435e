// What Terragrunt adds to a module before it runs it (docs/reference/checking.md, "Terragrunt").
#pragma once

#include <functional>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "frontend/terraform/load/added_files.h"
#include "tools/driver/compile/compile.h"

namespace pravo::repository {
struct GeneratedFile;
}  // namespace pravo::repository

namespace pravo::driver {

// The steps of one check, in their order. They do nothing for a module that Terragrunt does not run.
class TerragruntFiles {
 public:
  // If the loaded module needs generated files, it is replaced by the result of `load`, which then has them.
  // A fix always needs them, since they may use what it changes, or pin a release.
  void add_to(std::unique_ptr<Compilation>& compilation, const std::function<std::unique_ptr<Compilation>()>& load,
              bool for_fixes);
  // Before the passes, which give no advice after an error. A generated text is only approximate, so its errors are
  // dropped; and a name that a text of unknown contents may declare becomes a warning.
  void excuse_errors(Compilation& compilation) const;
  // Nothing points into a generated file afterwards, and what such a file uses is not called unused.
  void settle_findings(Compilation& compilation) const;
  void drop_fixes(Compilation& compilation) const;

 private:
  // The header of a `generate` block. The path is empty for a file that is copied.
  struct Origin {
    std::string path;
    uint32_t begin = 0;
    uint32_t end = 0;
  };

  void add_unit(const std::string& directory);
  void add_file(const repository::GeneratedFile& file);
  // Null for a range in any other file.
  const Origin* origin_of(SourceRange range) const;
  bool mentions(const std::string& address) const;

  load::AddedFiles added_;
  std::vector<Origin> origins_;  // of each added file
  std::set<std::string> seen_texts_;
  std::vector<std::string> units_;
  bool incomplete_ = false;  // Terragrunt may add declarations that these files do not show
};

}  // namespace pravo::driver
