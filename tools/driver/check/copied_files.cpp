#include "tools/driver/check/copied_files.h"

#include <set>
#include <string>

#include "frontend/files/files.h"
#include "tools/driver/compile/work_tree.h"
#include "tools/driver/repository/module_units.h"

namespace pravo::driver {

std::set<FileId> files_copied_by_units(const Compilation& compilation) {
  std::set<FileId> files;
  for (const Diagnostic& d : compilation.diags.all())
    if (d.kind.has(diag::kUnused)) files.insert(d.range.file);
  if (files.empty()) return {};
  const std::string& directory = compilation.terraform().root().canonical;
  const std::string top = work_tree_top(directory);
  if (top.empty()) return {};
  std::erase_if(files, [&](FileId file) {
    return !repository::is_read_by_unit(load::join_path(directory, compilation.sources.name(file)), top);
  });
  return files;
}

}  // namespace pravo::driver
