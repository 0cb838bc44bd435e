#include "tools/driver/check/terragrunt_files.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <utility>

#include <llvm/ADT/StringExtras.h>

#include "frontend/terraform/load/file_names.h"
#include "frontend/terraform/load/file_system.h"
#include "frontend/terraform/load/files.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/lower.h"
#include "ir/diagnostics/passes.h"
#include "tools/driver/check/self_contained.h"
#include "tools/driver/compile/work_tree.h"
#include "tools/driver/repository/module_units.h"
#include "tools/driver/repository/pattern.h"
#include "tools/driver/repository/terragrunt_unit.h"

namespace pravo::driver {

void TerragruntFiles::add_to(std::unique_ptr<Compilation>& compilation,
                             const std::function<std::unique_ptr<Compilation>()>& load, bool for_fixes) {
  added_.directory = compilation->terraform().root().canonical;
  const std::string& directory = added_.directory;
  const std::string top = work_tree_top(directory);
  const bool is_unit = load::file_kind(load::join_path(directory, "terragrunt.hcl")) == load::FileKind::Regular;
  if (!is_unit && top.empty()) return;
  if (is_unit) add_unit(directory);
  // Such a module gets no new error from an approximate text, and costs no search of the repository.
  if (!for_fixes && is_self_contained(*compilation)) {
    incomplete_ = false;
    return;
  }
  if (!is_unit)
    for (const std::string& unit : repository::units_of_module(directory, top)) add_unit(unit);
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
  if (directory == added_.directory) {
    incomplete_ |= unit.has_source && !unit.modules.contains(directory);
    return;
  }
  for (const std::string& name : load::list_directory(directory).primary)
    if (const std::string path = load::join_path(directory, name); load::file_kind(path) == load::FileKind::Regular)
      add_file({name, load::read_file(path).text, false, {}});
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
  origins_.push_back({file.origin, file.begin, file.end});
}

const TerragruntFiles::Origin* TerragruntFiles::origin_of(SourceRange range) const {
  for (size_t i = 0; range.valid() && i < origins_.size(); ++i)
    if (added_.files[i].id == range.file) return &origins_[i];
  return nullptr;
}

bool TerragruntFiles::mentions(const std::string& address) const {
  for (const load::AddedFiles::File& file : added_.files) {
    const std::string& text = file.text;
    for (size_t at = text.find(address); at != std::string::npos; at = text.find(address, at + 1))
      if (const char next = text[at + address.size()]; !llvm::isAlnum(next) && next != '_' && next != '-') return true;
  }
  return false;
}

void TerragruntFiles::excuse_errors(Compilation& compilation) const {
  if (added_.files.empty() && !incomplete_) return;
  const std::vector<FileId>& own_files = compilation.terraform().root().files;
  Diagnostics kept;
  for (Diagnostic d : compilation.diags.all()) {
    const bool is_error = d.severity == Severity::Error;
    if (is_error && origin_of(d.range) != nullptr) continue;
    if (incomplete_ && std::ranges::count(own_files, d.range.file) > 0) {
      if (is_error && d.kind.has(diag::kUndeclared)) {
        auto report = kept.emit(d.range, diag::PossiblyGenerated, d.message);
        // It may name what was meant.
        if (!d.help.empty()) report.note({}, "if it does not: " + d.help);
        continue;
      }
      // Provider blocks are what Terragrunt usually generates, so even a warning would mostly be false.
      if (d.kind == diag::ProviderNotConfigured.kind) continue;
    }
    kept.add(std::move(d));
  }
  compilation.diags = std::move(kept);
}

void TerragruntFiles::settle_findings(Compilation& compilation) const {
  if (added_.files.empty()) return;
  std::map<std::string, FileId> files;
  const auto relocate = [&](SourceRange& range) {
    const Origin* origin = origin_of(range);
    if (origin == nullptr) return;
    range = {};
    if (origin->path.empty()) return;
    const auto [file, is_new] = files.try_emplace(origin->path);
    if (is_new)
      file->second = compilation.sources.add(std::filesystem::path(origin->path).lexically_relative(added_.directory),
                                             load::read_file(origin->path).text);
    // The file may have changed.
    if (origin->end <= compilation.sources.text(file->second).size())
      range = {file->second, origin->begin, origin->end};
  };
  Diagnostics kept;
  for (Diagnostic d : compilation.diags.all()) {
    if (d.kind.has(diag::kUnused) && !d.subject.empty() && mentions(d.subject)) continue;
    if (origin_of(d.range) != nullptr) {
      // The rest is about code that all units share, such as a variable that this one does not use.
      if (d.severity == Severity::Error || !d.kind.has(diag::kSecrets)) continue;
      relocate(d.range);
      if (!d.range.valid()) continue;
      d.notes.push_back({{}, "it is in the file that this block generates"});
    }
    for (DiagnosticNote& note : d.notes) relocate(note.range);
    for (TraceStep& step : d.trace) relocate(step.range);
    kept.add(std::move(d));
  }
  compilation.diags = std::move(kept);
  compilation.diags.sort(compilation.sources);
}

void TerragruntFiles::drop_fixes(Compilation& compilation) const {
  if (added_.files.empty() && !incomplete_) return;
  Diagnostics kept;
  for (Diagnostic d : compilation.diags.all()) {
    const bool edits_generated =
        std::ranges::any_of(d.fixes, [&](const FixEdit& fix) { return origin_of(fix.range) != nullptr; });
    if (edits_generated || (incomplete_ && d.kind == diag::UnusedLocal.kind)) {
      d.fixes.clear();
      d.fix_obstacle =
          edits_generated ? "it would edit a file that Terragrunt generates" : "a file that Terragrunt adds may use it";
    }
    kept.add(std::move(d));
  }
  compilation.diags = std::move(kept);
}

}  // namespace pravo::driver
