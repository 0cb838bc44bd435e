#include "tools/driver/check/unit_findings.h"

#include <algorithm>

#include <fmt/format.h>

#include "frontend/files/files.h"
#include "frontend/terraform/load/directory_files.h"
#include "ir/base/path.h"
#include "ir/base/slips.h"
#include "ir/diagnostics/mistakes.h"
#include "tools/driver/check/suppress.h"
#include "tools/driver/repository/discovery.h"
#include "tools/driver/repository/module_units.h"
#include "tools/driver/repository/pattern.h"

namespace pravo::driver {

namespace {

// The file holds the values of variables, so it is not quoted.
SourceRange range_in(Compilation& c, const std::string& start, const repository::UnitPlace& place) {
  if (place.file.empty()) return {};
  const std::string name = relative_path(start, place.file);
  uint32_t index = 0;
  while (index < c.sources.size() && c.sources.name(FileId(index)) != name) ++index;
  const FileId file =
      index < c.sources.size() ? FileId(index) : c.sources.add(name, load::read_file(place.file).text, true);
  return place.end > c.sources.text(file).size() ? SourceRange() : SourceRange{file, place.begin, place.end};
}

bool has_file_that_mentions(const std::string& directory, const std::string& name) {
  return std::ranges::any_of(load::list_directory(directory).primary, [&](const std::string& file) {
    return load::read_file(load::join_path(directory, file)).text.contains(name);
  });
}

// In a file that Terragrunt adds to the module.
bool may_be_declared(const std::string& directory, const repository::TerragruntUnit& unit, const std::string& name) {
  const auto mentions = [&](const std::string& text) { return text.find(name) != std::string::npos; };
  return std::ranges::any_of(unit.generated,
                             [&](const auto& one) {
                               return mentions(one.second.text) ||
                                      repository::approximate_text(one.second).may_hide_declarations;
                             }) ||
         has_file_that_mentions(directory, name);
}

// An empty mock is a way to make a dependency optional.
bool has_mock_text(const repository::Shape& mock) {
  return (mock.exact() != nullptr && !mock.exact()->empty()) ||
         std::ranges::any_of(mock.fields(), [](const auto& field) { return has_mock_text(field.second); });
}

// Whoever names the commands, or skips the outputs, has decided where the mocks apply.
void report_applied_mocks(Compilation& c, const std::string& directory, const repository::TerragruntUnit& unit) {
  if (unit.opaque || unit.unreadable) return;
  for (const auto& [label, block] : unit.blocks) {
    if (block.names_mock_commands || block.may_be_disabled) continue;
    const auto reached = std::ranges::find_if(unit.reads, [&](const repository::OutputRead& read) {
      if (read.label != label || read.input.empty() || read.path.empty() || read.is_optional) return false;
      repository::Shape mock = block.mocks;
      for (const std::string& key : read.path) mock = mock.at(key);
      if (!has_mock_text(mock)) return false;
      const std::string module = repository::module_of_unit(directory);
      return module.empty() || has_file_that_mentions(module, read.input);
    });
    if (reached != unit.reads.end())
      c.diags.emit(range_in(c, directory, block.place), diag::MockReachesApply, reached->path.front(), reached->input);
  }
}

}  // namespace

void report_undeclared_inputs(Compilation& c, const RootEnvironment& environment,
                              const repository::TerragruntUnit& unit, const frontend::Inputs& others,
                              Diagnostics& diags) {
  const load::Module& module = c.terraform().root();
  // The unit may be pinned to another version of this module.
  if (repository::module_of_unit(environment.unit) != module.canonical) return;
  const auto name_of = [&](const load::Variable& variable) { return c.names.text(variable.name.id); };
  for (const auto& entry : unit.inputs) {
    const std::string& written = entry.first;
    if (!entry.second.is_own || std::ranges::count(module.variables, written, name_of) > 0 ||
        may_be_declared(environment.unit, unit, written))
      continue;
    const auto meant = std::ranges::find_if(module.variables, [&](const load::Variable& variable) {
      return is_misspelling(written, name_of(variable)) && !others.contains(variable.name.id) &&
             !unit.inputs.contains(name_of(variable));
    });
    const SourceRange range = range_in(c, module.canonical, entry.second.place);
    if (meant == module.variables.end())
      diags.emit(range, diag::UndeclaredInput, written);
    else
      diags.emit(range, diag::MisspeltInput, name_of(*meant),
                 fmt::format("the input `{}` of `{}`", written, environment.name), name_of(*meant));
  }
}

void keep_findings_of_units(Compilation& c) {
  if (!c.configuration->readable() || !c.is_terraform()) return void(c.diags = Diagnostics());
  const std::vector<RootEnvironment> units = repository::discover_units(c);
  Diagnostics kept;
  for (const Diagnostic& d : c.diags.all()) {
    if (d.kind == diag::UndeclaredInput.kind ||
        (d.kind == diag::MisspeltInput.kind && c.sources.secret(d.range.file))) {
      kept.add(d);
      continue;
    }
    for (const RootEnvironment& one : units) {
      if (std::ranges::count(d.environments, one.name) == 0) continue;
      const auto unit = repository::terragrunt_unit(one.unit);
      const auto input = std::ranges::find_if(unit->inputs, [&](const auto& entry) {
        return d.address == "var." + entry.first || d.message.find("`var." + entry.first + '`') != std::string::npos;
      });
      Diagnostic moved = d;
      moved.environments = {one.name};
      moved.fixes.clear();
      moved.notes.push_back({d.range, "in the module"});
      moved.range = range_in(c, c.terraform().root().canonical,
                             input == unit->inputs.end() ? unit->source_place : input->second.place);
      kept.add(std::move(moved));
    }
  }
  c.diags = std::move(kept);
}

std::unique_ptr<CheckedRoot> check_dependencies(const std::string& unit, const Environment& environment) {
  auto root = std::make_unique<CheckedRoot>();
  root->directory = unit;
  root->compilation = std::make_unique<Compilation>();
  Compilation& c = *root->compilation;
  c.prefix = unit + "/";
  c.environment = environment;
  const auto read = repository::terragrunt_unit(unit);
  for (const auto& [target, place] : read->required)
    if (!repository::is_terragrunt_directory(target) && target.find("/.terragrunt-stack/") == std::string::npos)
      c.diags.emit(range_in(c, unit, place), diag::MissingUnit, relative_path(unit, target));
  report_applied_mocks(c, unit, *read);
  if (c.diags.empty()) return nullptr;
  root->suppressed = apply_suppressions(c, unit);
  // The checks of the roots report invalid settings.
  c.diags.revise(
      [](const Diagnostic& d) { return d.kind == diag::MissingUnit.kind || d.kind == diag::MockReachesApply.kind; });
  return root;
}

}  // namespace pravo::driver
