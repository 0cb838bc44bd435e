#include "tools/driver/check/build_outputs.h"

#include <fnmatch.h>

#include <algorithm>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>
#include <llvm/ADT/StringRef.h>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/terraform/load/directory_files.h"
#include "frontend/terraform/load/file_names.h"
#include "ir/base/path.h"
#include "ir/base/slips.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/mistakes.h"
#include "ir/program/own_code.h"
#include "passes/fold/written_paths.h"
#include "tools/driver/compile/work_tree.h"
#include "tools/driver/repository/shape_functions.h"

namespace pravo::driver {

namespace {

// The names and patterns of configuration files that Git would ignore in this real directory, and that it lacks.
// An override file declares nothing.
std::vector<std::string> absent_generated_files(const std::string& directory) {
  std::vector<std::string> out;
  const std::string top = work_tree_top(directory);
  if (top.empty()) return out;
  const std::vector<std::string> present = load::list_directory(directory).primary;
  IgnoredPaths ignored;
  if (directory != top && ignored.contains(directory, true)) return out;
  for (std::string above = directory;; above = path_dirname(above)) {
    const std::string file = join_path(above, ".gitignore");
    const std::string text = load::file_kind(file) == load::FileKind::Regular ? load::read_file(file).text : "";
    for (const llvm::StringRef line : llvm::split(text, '\n')) {
      const std::string pattern(path_basename(line.rtrim()));
      if (!load::is_configuration_name(pattern) || pattern.contains("override")) continue;
      std::string example = pattern;
      std::ranges::replace(example, '*', 'x');
      const auto matches = [&](const std::string& name) { return ::fnmatch(pattern.c_str(), name.c_str(), 0) == 0; };
      if (std::ranges::none_of(present, matches) && ignored.contains(join_path(directory, example), false))
        out.push_back(pattern);
    }
    if (above.size() <= top.size()) return out;
  }
}

// Many repositories ignore a generated backend or provider block in every directory, which must excuse nothing else.
bool may_declare(const std::string& file, const Diagnostic& d) {
  if (file.contains("backend") || file.contains("version")) return false;
  return d.kind == diag::ProviderNotConfigured.kind || !file.contains("provider");
}

bool is_slip_of_declared_name(const Diagnostic& d, const SourceManager& sources) {
  return d.fixes.size() == 1 && is_slip(sources.text(d.fixes.front().range), d.fixes.front().replacement, false);
}

}  // namespace

std::set<std::string> find_generated_declarations(Compilation& c) {
  std::map<std::string, std::vector<std::string>> absent;  // by directory
  std::set<std::string> incomplete;
  Diagnostics found;
  for (const Diagnostic& d : c.diags.all()) {
    if (!d.kind.has(diag::kUndeclared) && d.kind != diag::ProviderNotConfigured.kind) continue;
    if (!d.range.valid() || !c.diags.is_error(d) || is_slip_of_declared_name(d, c.sources)) continue;
    const std::string directory = path_dirname(c.sources.name(d.range.file));
    const auto [files, is_new] = absent.try_emplace(directory);
    if (is_new) files->second = absent_generated_files(load::join_path(c.terraform().root().canonical, directory));
    const auto file =
        std::ranges::find_if(files->second, [&](const std::string& name) { return may_declare(name, d); });
    if (file == files->second.end()) continue;
    c.circumstances.refuted.insert(diagnostic_key(d));
    incomplete.insert(directory);
    found.emit(d.range, diag::BuildOutputMissing, "this name", load::join_path(directory, *file));
  }
  c.diags.append(std::move(found));
  return incomplete;
}

void note_unbuilt_files(Compilation& c) {
  if (!c.program) return;
  IgnoredPaths ignored;
  Diagnostics found;
  for (const auto& body : c.program->bodies) {
    if (!is_own_code(*body)) continue;
    body->insts.each([&](InstId id, const Inst& inst) {
      if (inst.kind != OpKind::Call || inst.operand_count == 0) return;
      const std::string_view function = c.program->text(NameId(inst.payload));
      if (!repository::reads_files(function) || function == "fileexists" || function == "fileset") return;
      const std::optional<std::string> written = passes::written_path(*c.program, *body, body->operand(id, 0));
      if (!written || written->starts_with('~')) return;
      const std::string path = load::join_path(c.terraform().root().canonical, *written);
      if (load::file_kind(path) == load::FileKind::Missing && ignored.contains(path, false))
        found.emit(body->range(id), diag::BuildOutputMissing, "this file", clean_path(*written));
    });
  }
  // Unlike a module or a declaration, a file holds no code that would go unchecked.
  found.set_severity(Severity::Note);
  c.diags.append(std::move(found));
}

void merge_build_outputs(Compilation& c, const std::set<std::string>& incomplete) {
  constexpr size_t kMostNamed = 4;
  std::optional<Diagnostic> merged;
  size_t others = 0;
  c.diags.revise([&](const Diagnostic& d) {
    if (d.kind.has(diag::kUnused) && d.range.valid() && !incomplete.empty())
      return !incomplete.contains(path_dirname(c.sources.name(d.range.file)));
    if (d.kind != diag::BuildOutputMissing.kind) return true;
    if (!merged)
      merged = d;
    else if (++others <= kMostNamed)
      merged->notes.push_back({d.range, d.message});
    return false;
  });
  if (!merged) return;
  if (others > kMostNamed) merged->notes.push_back({{}, fmt::format("and {} more", others - kMostNamed)});
  c.diags.add(std::move(*merged));
}

}  // namespace pravo::driver
