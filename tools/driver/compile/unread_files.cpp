#include "tools/driver/compile/unread_files.h"

#include <set>
#include <utility>

#include "frontend/cue/frontend.h"
#include "frontend/cue/load/package.h"
#include "frontend/files/file_system.h"
#include "frontend/terraform/load/file_names.h"
#include "ir/diagnostics/cue_eval.h"
#include "ir/diagnostics/cue_load.h"

namespace pravo::driver {

void report_variable_files(const std::string& directory, Diagnostics& diags) {
  std::set<std::string> names;
  std::error_code reported_by_loading;
  for (const load::DirectoryEntry& entry : load::directory_entries(directory, reported_by_loading))
    if (const std::string_view name = load::without_json_suffix(entry.name);
        name == "terraform.tfvars" || name.ends_with(".auto.tfvars"))
      names.insert(entry.name);
  for (const std::string& name : names)
    diags.emit({}, diag::SpecNoEffect, name, "a specification reads no variable files")
        .help("write the values in a `.cue` file, or set a field that has `@tag(NAME)` with `-t NAME=VALUE`");
}

void note_excluded_files(Compilation& compilation) {
  const cue::Packages* packages = frontend::specification_packages(*compilation.configuration);
  if (packages == nullptr || !compilation.diags.has_errors()) return;
  std::vector<cue::Identifier> tags = packages->unset_tags.conditions;
  compilation.diags.revise([&](Diagnostic& d) {
    if (d.kind == diag::CueUndeclared.kind || d.kind.has(diag::kIncomplete))
      for (const cue::Identifier& tag : std::exchange(tags, {}))
        d.notes.push_back({tag.range, fmt::format("the tag `{0}` is not set; `-t {0}` selects other files", tag.text)});
    return true;
  });
}

}  // namespace pravo::driver
