#include "tools/driver/check/terragrunt_files.h"

#include <algorithm>
#include <set>
#include <utility>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/terraform/load/added_files.h"
#include "frontend/terraform/load/directory_files.h"
#include "frontend/terraform/load/file_names.h"
#include "tools/driver/check/self_contained.h"
#include "tools/driver/compile/work_tree.h"
#include "tools/driver/repository/module_units.h"
#include "tools/driver/repository/pattern.h"
#include "tools/driver/repository/terragrunt_unit.h"

namespace pravo::driver {

namespace {

class TerragruntFiles {
 public:
  void add_to(std::unique_ptr<Compilation>& compilation, const std::function<std::unique_ptr<Compilation>()>& load,
              bool for_fixes);
  void record_in(Circumstances& circumstances);

 private:
  void add_unit(const std::string& directory);
  void add_file(const repository::GeneratedFile& file);

  load::AddedFiles added_;
  std::vector<GeneratedSource> origins_;  // of each added file
  std::set<std::string> seen_texts_;
  std::vector<std::string> units_;
  bool incomplete_ = false;  // Terragrunt may add declarations that these files do not show
};

void TerragruntFiles::add_to(std::unique_ptr<Compilation>& compilation,
                             const std::function<std::unique_ptr<Compilation>()>& load, bool for_fixes) {
  added_.directory = compilation->terraform().root().canonical;
  const std::string& directory = added_.directory;
  const std::string top = work_tree_top(directory);
  const std::vector<std::string> given = compilation->given_units;
  const bool is_unit =
      load::file_kind(load::join_path(directory, load::kUnitFile)) == load::FileKind::Regular && given.empty();
  if (!is_unit && top.empty() && given.empty()) return;
  if (is_unit) add_unit(directory);
  // Such a module gets no new error from an approximate text, and costs no search of the repository.
  if (!for_fixes && is_self_contained(*compilation)) {
    incomplete_ = false;
    return;
  }
  if (!is_unit)
    for (const std::string& unit : given.empty() ? repository::units_of_module(directory, top) : given) add_unit(unit);
  if (!added_.files.empty()) {
    const load::ScopedAddedFiles scope(&added_);
    compilation = load();
  }
  compilation->unit_directories = units_;
  if (added_.files.empty() && !incomplete_) return;
  if (!compilation->configuration->readable()) return;
  // As with a computed source, the editor cannot check a part of this module on its own.
  compilation->terraform().has_static_evaluation = true;
}

void TerragruntFiles::add_unit(const std::string& directory) {
  const auto kept = repository::terragrunt_unit(directory);
  const repository::TerragruntUnit& unit = *kept;
  units_.push_back(directory);
  incomplete_ |= unit.unreadable || unit.opaque;
  for (const auto& [label, file] : unit.generated) add_file(file);
  // The unit's own files are copied over its source, so each of the two may use what the other declares.
  const bool is_own = directory == added_.directory;
  incomplete_ |= is_own && unit.has_source && !unit.modules.contains(directory);
  const std::string other = is_own ? repository::module_of_unit(directory) : directory;
  if (other.empty() || other == added_.directory) return;
  for (const std::string& name : load::list_directory(other).primary)
    if (const std::string path = load::join_path(other, name); load::file_kind(path) == load::FileKind::Regular)
      add_file({name, load::read_file(path).text, is_own, {}});
}

void TerragruntFiles::add_file(const repository::GeneratedFile& file) {
  // Each unit of a module may have its own version of a file.
  constexpr size_t kMostFiles = 200;
  if (!repository::is_exact(file.path) && repository::is_hole(file.path.back())) {
    incomplete_ = true;
    return;
  }
  const std::string name = load::join_path(".", file.path);
  if (!load::is_configuration_name(name) || name.find('/') != std::string::npos) return;
  if (file.yields && load::file_kind(load::join_path(added_.directory, name)) != load::FileKind::Missing) return;
  // Most units of a module generate the same files.
  if (!seen_texts_.insert(file.text).second) return;
  auto [text, may_hide_declarations] = repository::approximate_text(file);
  incomplete_ |= may_hide_declarations;
  if (std::ranges::count(added_.files, text, &load::AddedFiles::File::text) > 0) return;
  if (added_.files.size() == kMostFiles) {
    incomplete_ = true;
    return;
  }
  added_.files.push_back({name, std::move(text)});
  origins_.push_back({{}, file.origin, file.begin, file.end});
}

void TerragruntFiles::record_in(Circumstances& circumstances) {
  for (size_t i = 0; i < origins_.size(); ++i) {
    origins_[i].file = added_.files[i].id;
    circumstances.generated_text += added_.files[i].text + '\n';
  }
  circumstances.generated = std::move(origins_);
  circumstances.has_unknown_generated = incomplete_;
}

}  // namespace

void add_terragrunt_files(std::unique_ptr<Compilation>& compilation,
                          const std::function<std::unique_ptr<Compilation>()>& load, bool for_fixes) {
  TerragruntFiles files;
  files.add_to(compilation, load, for_fixes);
  files.record_in(compilation->circumstances);
}

}  // namespace pravo::driver
