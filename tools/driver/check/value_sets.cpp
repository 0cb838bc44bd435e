#include "tools/driver/check/value_sets.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "frontend/settings/check_settings.h"
#include "frontend/settings/preflight_settings.h"
#include "frontend/terraform/load/files.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/evaluation.h"
#include "ir/diagnostics/load.h"
#include "runtime/support/visible.h"
#include "tools/driver/check/guessed_values.h"
#include "tools/driver/check/partial_checkout.h"
#include "tools/driver/compile/root_description.h"
#include "tools/driver/state/environment_guard.h"

namespace pravo::driver {

namespace {

using settings::EnvironmentSetting;
using EnvironmentInputs = std::pair<const EnvironmentSetting*, frontend::Inputs>;

std::vector<EnvironmentSetting> listed_environments(Compilation& c) {
  Diagnostics reported_later;  // by LintSettings
  for (uint32_t i = 0; i < c.sources.size(); ++i)
    if (c.sources.name(FileId(i)) == settings::kSettingsFileName)
      return settings::read_check_settings(c.sources, FileId(i), c.names, reported_later, reported_later).environments;
  return {};
}

RootDescription checked_description(Compilation& c, const RootOptions& options) {
  const std::string directory = c.environment.resolve(options.directory);
  const auto& [root, diags] = described_root(c, options.directory);
  for (const Diagnostic& d : diags.all()) c.diags.add(d);
  if (root.environments.empty() && root.samples.empty()) return root;
  const repository::RootStates states(repository::backend_of(c, load::real_path(directory).value_or("/")), root, "");
  for (const RootEnvironment& one : root.environments) {
    for (const std::string& path : one.backend_files)
      if (load::file_kind(load::join_path(directory, path)) == load::FileKind::Missing)
        c.diags.emit(one.header, diag::FileUnreadable, load::join_path(options.directory, path),
                     "no such file or directory");
    if (!c.diags.has_errors()) check_declaration(c, root, states, one);
  }
  for (const RootEnvironment& one : root.samples)
    if (!c.diags.has_errors()) check_declaration(c, root, states, one);
  if (!root.environments.empty() && c.is_terraform()) note_undeclared_files(c, root);
  return root;
}

// Those of `roots` blocks come first.
void add_declared_environments(const RootDescription& root, std::vector<EnvironmentSetting>& all) {
  std::vector<EnvironmentSetting> declared;
  for (const RootEnvironment& one : root.environments) {
    declared.push_back({one.name, {}, one.fixed_workspace(), one.header, one.variables});
    for (const std::string& path : one.var_files) declared.back().var_files.emplace_back(path, one.header);
  }
  all.insert(all.begin(), declared.begin(), declared.end());
}

// A secret comes from the environment, and does not suggest that another file follows.
bool lacks_plain_value(const Compilation& c, const frontend::Inputs& inputs) {
  const ModuleBody& root = c.program->body(ModuleId(0));
  return std::ranges::any_of(root.variables, [&](const VariableInfo& variable) {
    return declared_default(root, variable) == nullptr && !any(root.inst(variable.inst).marks) &&
           !inputs.contains(variable.name);
  });
}

bool is_empty_default(const Value& value) {
  return value.is_null() || (value.kind() == ValueKind::String && value.as_string().empty()) ||
         (value.is_compound() && std::ranges::all_of(value.elements(), is_empty_default));
}

// If `others_follow`, a run gets further values from elsewhere, and an empty default only holds the place of one.
std::map<NameId, Value> values_or_unknowns(const Compilation& c, const frontend::Inputs& inputs, bool others_follow) {
  const ModuleBody& root = c.program->body(ModuleId(0));
  std::map<NameId, Value> values;
  for (const VariableInfo& variable : root.variables) {
    const MarkSet marks = root.inst(variable.inst).marks;
    const auto given = inputs.find(variable.name);
    const Value* fallback = declared_default(root, variable);
    // A check hands no ephemeral value to a provider.
    const bool withheld = any(marks & MarkSet::Ephemeral) || c.is_specification();
    if (!withheld && given != inputs.end())
      values.emplace(variable.name, given->second.value);
    else if (withheld || fallback == nullptr || ((others_follow || any(marks)) && is_empty_default(*fallback)))
      values.emplace(variable.name, Value::unknown(variable.type.type.without_optional()).with_marks(marks));
  }
  return values;
}

std::string describe_inputs(const Compilation& c) {
  std::set<std::string> origins;
  for (const auto& [name, input] : c.inputs)
    origins.insert(input.origin == frontend::VariableOrigin::Environment ? "`TF_VAR_*`"
                   : input.origin == frontend::VariableOrigin::VarOption || !input.range.valid()
                       ? "`-var`"
                       : fmt::format("`{}`", c.sources.name(input.range.file)));
  if (origins.empty()) return c.is_specification() ? "the known values" : "the default values";
  return fmt::format("{}", fmt::join(origins, " and "));
}

std::optional<frontend::Inputs> read_environment_inputs(Compilation& c, const RootOptions& options,
                                                        const EnvironmentSetting& environment) {
  Diagnostics found;
  std::vector<frontend::VarArgument> arguments;
  for (const auto& [path, range] : environment.var_files) {
    const std::string argument = load::join_path(options.directory, path);
    load::FileText file = load::read_file(c.environment.resolve(argument));
    if (file.error.empty())
      *arguments.emplace_back(frontend::VarArgument{true, argument}).piped = std::move(file.text);
    else
      found.emit(range, diag::FileUnreadable, range == environment.header ? argument : path, file.error);
  }
  for (const std::string& assignment : environment.variables) arguments.push_back({false, assignment});
  std::ranges::remove_copy_if(options.variables, std::back_inserter(arguments), &frontend::VarArgument::is_file);
  frontend::Inputs inputs = c.configuration->read_inputs(arguments, nullptr, found);
  const bool usable = !found.has_errors();
  relax_encrypted_files(found);
  for (Diagnostic d : found.all()) {
    if (d.kind == diag::UndeclaredVarOption.kind &&
        std::ranges::count(environment.variables, d.subject, variable_name) > 0) {
      d.range = environment.header;
      d.message = fmt::format("this block sets variable `{}`, which the root `{}` does not declare", d.subject,
                              load::join_path(".", options.directory));
      if (d.help.empty()) d.help = "declare the variable, or give this root a block without it";
    }
    c.diags.add(std::move(d));
  }
  return usable ? std::optional(std::move(inputs)) : std::nullopt;
}

// A secret may come from elsewhere.
bool needs_value_from_file(const ModuleBody& root, const VariableInfo& variable) {
  const Inst& inst = root.inst(variable.inst);
  return (inst.flags & kHasDefault) == 0 && !any(inst.marks);
}

// Sorted, and with the directory of `path` in front.
std::set<std::string> variable_files_beside(const std::string& path, const RootOptions& options) {
  const std::filesystem::path directory = std::filesystem::path(path).parent_path();
  std::set<std::string> files;
  std::error_code error;
  for (std::filesystem::directory_iterator it(options.environment.resolve((directory / ".").string()), error), end;
       !error && it != end; it.increment(error))
    if (const std::string name = it->path().filename();
        (name.ends_with(".tfvars") || name.ends_with(".tfvars.json")) && it->is_regular_file(error))
      files.insert(directory / name);
  return files;
}

// The files beside those of `-var-file` stand for the other environments.
void report_values_of_other_files(Compilation& c, const RootOptions& options) {
  const ModuleBody& root = c.program->body(ModuleId(0));
  std::vector<const VariableInfo*> lacking;
  for (const VariableInfo& variable : root.variables)
    if (needs_value_from_file(root, variable) && !c.inputs.contains(variable.name)) lacking.push_back(&variable);
  for (const frontend::VarArgument& given : options.variables) {
    if (!given.is_file) continue;
    for (const std::string& path : variable_files_beside(given.text, options)) {
      if (lacking.empty()) return;
      Diagnostics ignored;
      const frontend::Inputs other = c.configuration->read_inputs({{true, path}}, nullptr, ignored);
      std::erase_if(lacking, [&](const VariableInfo* variable) {
        if (!other.contains(variable->name)) return false;
        c.diags
            .emit(variable->range, diag::EnvironmentLacksValue, printable(given.text),
                  address_of(*c.program, NameKind::Variable, variable->name), printable(path))
            .help("set it in a file of `-var-file`, or give the variable a default");
        return true;
      });
    }
  }
}

// A required variable that no environment sets comes from elsewhere.
void report_lacking_values(Compilation& c, const std::vector<EnvironmentInputs>& all) {
  const ModuleBody& root = c.program->body(ModuleId(0));
  for (const VariableInfo& variable : root.variables) {
    const auto sets = [&](const EnvironmentInputs& one) { return one.second.contains(variable.name); };
    const auto setter = std::ranges::find_if(all, sets);
    if (setter == all.end() || !needs_value_from_file(root, variable)) continue;
    for (const EnvironmentInputs& one : all)
      if (!sets(one))
        c.diags
            .emit(variable.range, diag::EnvironmentLacksValue, one.first->name,
                  address_of(*c.program, NameKind::Variable, variable.name), setter->first->name)
            .note(one.first->header, "the environment is declared here");
  }
}

}  // namespace

std::vector<runtime::RootInput> root_inputs(const ValueSet& set) {
  std::vector<runtime::RootInput> inputs;
  inputs.reserve(set.values.size());
  for (const auto& [name, value] : set.values) inputs.push_back({name, value});
  return inputs;
}

const Value* declared_default(const ModuleBody& root, const VariableInfo& variable) {
  if ((root.inst(variable.inst).flags & kHasDefault) == 0) return nullptr;
  const InstId given = root.operand(variable.inst, 0);
  return root.inst(given).kind == OpKind::Const ? &root.constant(given) : nullptr;
}

bool has_only_environments(Compilation& c, const RootOptions& options) {
  if (std::ranges::any_of(options.variables, &frontend::VarArgument::is_file)) return false;
  const RootDescription& root = described_root(c, options.directory).root;
  return !root.environments.empty() || !root.optional_environments.empty();
}

std::vector<ValueSet> read_value_sets(Compilation& c, const RootOptions& options, bool library) {
  std::vector<EnvironmentSetting> environments = listed_environments(c);
  if (c.is_specification())
    for (const EnvironmentSetting& environment : std::exchange(environments, {}))
      c.diags.emit(environment.header, diag::NotForSpecification, "an `environment` block",
                   "remove it; `check` tries each value of a tag that lists its values");
  // A wide pattern does not make a library a root.
  const RootDescription declared = library ? RootDescription() : checked_description(c, options);
  if (!c.is_specification()) add_declared_environments(declared, environments);
  const std::string workspace = c.environment.get("TF_WORKSPACE");
  const bool has_file = std::ranges::any_of(options.variables, &frontend::VarArgument::is_file);
  std::vector<ValueSet> sets;
  if (environments.empty() || has_file) {
    const bool others_follow = !has_file && (library || lacks_plain_value(c, c.inputs) || !c.unit_directories.empty());
    std::string description = c.tags.empty() ? describe_inputs(c) : fmt::format("`-t {}`", fmt::join(c.tags, " -t "));
    if (!workspace.empty()) description += fmt::format(" in workspace `{}`", workspace);
    sets.push_back({std::move(description), values_or_unknowns(c, c.inputs, others_follow), workspace, !others_follow,
                    has_file, "", c.inputs});
    if (has_file) report_values_of_other_files(c, options);
  }
  if (environments.empty() && !has_file && c.is_terraform() && !c.diags.has_errors())
    for (GuessedValues& guess : guess_values(c, options))
      sets.push_back({std::move(guess.description),
                      values_or_unknowns(c, guess.inputs, lacks_plain_value(c, guess.inputs)), "", false, false,
                      guess.name, guess.inputs, guess.is_known});
  std::vector<EnvironmentInputs> all;
  for (const EnvironmentSetting& environment : environments) {
    std::optional<frontend::Inputs> inputs = read_environment_inputs(c, options, environment);
    if (!inputs) {
      sets.push_back({.description = {}, .values = {}, .workspace = {}, .name = environment.name, .is_known = false});
      continue;
    }
    sets.push_back(
        {environment.name.empty() ? "the files of `pravoc.hcl`" : fmt::format("environment `{}`", environment.name),
         values_or_unknowns(c, *inputs, false), environment.workspace, true, true, environment.name, *inputs});
    all.emplace_back(&environment, std::move(*inputs));
  }
  report_lacking_values(c, all);
  return sets;
}

}  // namespace pravo::driver
