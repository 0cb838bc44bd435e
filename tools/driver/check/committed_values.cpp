#include "tools/driver/check/committed_values.h"

#include <algorithm>
#include <filesystem>
#include <system_error>
#include <vector>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/hcl/parse.h"
#include "frontend/terraform/load/file_names.h"
#include "frontend/terraform/load/repeated_keys.h"
#include "frontend/terraform/query/hard_coded_secrets.h"
#include "ir/diagnostics/mistakes.h"
#include "ir/diagnostics/passes.h"
#include "tools/driver/check/suppress.h"
#include "tools/driver/compile/compile.h"
#include "tools/driver/compile/work_tree.h"

namespace pravo::driver {

namespace {

void add_variable_files(const std::string& root, const std::string& inner, std::vector<std::string>& names) {
  std::error_code ignored;
  const std::vector<load::DirectoryEntry> entries = load::directory_entries(load::join_path(root, inner), ignored);
  const auto is_module_file = [](const load::DirectoryEntry& entry) { return load::is_configuration_name(entry.name); };
  if (inner != "." && std::ranges::any_of(entries, is_module_file)) return;
  for (const load::DirectoryEntry& entry : entries) {
    if (entry.kind == load::FileKind::Directory && inner == "." && !entry.name.starts_with('.'))
      add_variable_files(root, entry.name, names);
    else if (entry.kind == load::FileKind::Regular &&
             (entry.name.ends_with(".tfvars") || entry.name.ends_with(".tfvars.json")))
      names.push_back(load::join_path(inner, entry.name));
  }
}

void report_in_file(SourceManager& sources, FileId file, Diagnostics& diags) {
  Diagnostics syntax_errors;
  const hcl::SyntaxTree tree = hcl::parse_file(sources, file, syntax_errors, hcl::JsonStrings::Literal);
  query::report_hard_coded_secrets(sources, tree, diags);
  if (sources.name(file).ends_with(".hcl")) load::report_repeated_keys(sources, tree, diags);
}

void report_unless_ignored(Compilation& compilation, const std::string& directory, const std::string& name) {
  const std::string path = load::join_path(directory, name);
  // Most have none, and stay out of the compilation.
  SourceManager apart;
  Diagnostics found;
  const FileId file = apart.add(name, load::read_file(path).text);
  report_in_file(apart, file, found);
  if (found.empty() || is_ignored_by_git(load::real_path(path).value_or(path))) return;
  const FileId kept = compilation.sources.add(name, std::string(apart.text(file)), /*secret=*/true);
  for (Diagnostic diagnostic : found.all()) {
    diagnostic.range.file = kept;
    compilation.diags.add(std::move(diagnostic));
  }
}

}  // namespace

std::vector<std::string> variable_files_of(const std::string& directory) {
  std::vector<std::string> names;
  add_variable_files(directory, ".", names);
  std::ranges::sort(names);
  return names;
}

void report_committed_values(Compilation& compilation, const std::string& directory) {
  for (const std::string& name : variable_files_of(directory)) report_unless_ignored(compilation, directory, name);
}

std::vector<std::string> find_terragrunt_files(const std::vector<std::string>& hcl_files) {
  std::vector<std::string> out;
  bool has_unit = false;
  for (const std::string& file : hcl_files) {
    const std::string name = std::filesystem::path(file).filename();
    has_unit |= name == load::kUnitFile;
    // Other kinds have two extensions, as tests and lock files do.
    if (std::ranges::count(name, '.') == 1 && load::file_kind(file) == load::FileKind::Regular) out.push_back(file);
  }
  if (!has_unit) out.clear();
  return out;
}

std::unique_ptr<CheckedRoot> check_terragrunt_file(const std::string& file, const Environment& environment) {
  const std::filesystem::path path = load::real_path(file).value_or(file);
  auto root = std::make_unique<CheckedRoot>();
  root->directory = path.parent_path();
  root->compilation = std::make_unique<Compilation>();
  Compilation& compilation = *root->compilation;
  compilation.prefix = root->directory + "/";
  compilation.environment = environment;
  report_unless_ignored(compilation, root->directory, path.filename());
  if (compilation.diags.empty()) return nullptr;
  root->suppressed = apply_suppressions(compilation, root->directory);
  // The checks of the roots report invalid settings.
  compilation.diags.revise(
      [](const Diagnostic& d) { return d.kind == diag::HardCodedSecret.kind || d.kind == diag::RepeatedKey.kind; });
  return root;
}

}  // namespace pravo::driver
