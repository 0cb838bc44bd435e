#include "tools/driver/affected/unit_overlay.h"

#include <algorithm>
#include <memory>
#include <utility>

#include <llvm/Support/Regex.h>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/hcl/parse.h"
#include "frontend/terraform/load/file_names.h"
#include "tools/driver/repository/pattern.h"

namespace pravo::affected {

namespace {

bool has_valid_syntax(const std::string& path, const std::string& text) {
  SourceManager sources;
  Diagnostics diags;
  hcl::parse_file(sources, sources.add(path, text, true), diags);
  return !diags.has_errors();
}

// Most templates with loops and conditions only write providers, and must not tie their units to every module.
bool may_generate_call(const repository::TerragruntUnit& unit, const repository::GeneratedFile& file) {
  const llvm::Regex call(R"(module[[:blank:]]*\\?"|module[[:blank:]]+[^[:space:]=]+[[:blank:]]*\{)");
  const bool is_unknown = file.text.find('{') == std::string::npos;
  const auto may_supply_call = [&](const std::string& path) {
    if (!repository::is_exact(path)) return is_unknown;
    if (load::file_kind(path) != load::FileKind::Regular) return false;
    const std::string text = load::read_file(path).text;
    return call.match(text) ||
           (is_unknown && (text.find("run_cmd") != std::string::npos || file.path.ends_with(".json")));
  };
  return may_supply_call(file.origin) || std::ranges::any_of(unit.files, may_supply_call);
}

}  // namespace

UnitOverlay unit_overlay(const repository::TerragruntUnit& unit, const std::string& directory,
                         const std::string& module, const Repository& repository) {
  UnitOverlay out;
  const std::string start = directory + '/';
  for (auto at = repository.files.lower_bound(start);
       module != directory && at != repository.files.end() && at->starts_with(start); ++at) {
    const std::string below = at->substr(directory.size());
    if (load::is_configuration_name(below) && below.find("/.") == std::string::npos &&
        load::file_kind(*at) == load::FileKind::Regular)
      out.files[driver::resolved_path(module + below)] = std::make_shared<const std::string>(load::read_file(*at).text);
  }
  for (const auto& [label, file] : unit.generated) {
    const bool has_any_suffix = !file.path.empty() && repository::is_hole(file.path.back());
    const std::string name = file.path + (has_any_suffix ? ".tf" : "");
    if (!load::is_configuration_name(name)) continue;
    const std::string path = driver::resolved_path(
        load::join_path(module, repository::is_exact(name) ? name : label + std::string(repository::last_name(name))));
    if (file.yields && (out.files.contains(path) || load::file_kind(path) != load::FileKind::Missing)) continue;
    auto [text, may_hide_declarations] = repository::approximate_text(file);
    const bool is_valid = has_valid_syntax(path, text);
    if (is_valid) out.files[path] = std::make_shared<const std::string>(std::move(text));
    out.may_hide_calls |= (may_hide_declarations || !is_valid) && may_generate_call(unit, file);
  }
  return out;
}

}  // namespace pravo::affected
