#include "tools/driver/check/value_sets.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/settings/check_settings.h"
#include "frontend/settings/preflight_settings.h"
#include "ir/base/path.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/evaluation.h"
#include "ir/diagnostics/finding_class.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/repository.h"
#include "ir/program/target.h"
#include "runtime/support/visible.h"
#include "tools/driver/check/environment_inputs.h"
#include "tools/driver/compile/root_description.h"
#include "tools/driver/repository/discovery.h"
#include "tools/driver/repository/environment_guard.h"

namespace pravo::driver {

namespace {

using settings::EnvironmentSetting;

// Each costs one evaluation of the root.
constexpr size_t kMaxGuesses = 32;

Diagnostics::Builder note_not_evaluated(Compilation& c, const std::string& what) {
  const load::Module& root = c.terraform().root();
  return c.diags.emit(root.variables.empty() ? SourceRange{root.files.front(), 0, 0} : root.variables.front().header,
                      diag::ValuesNotEvaluated, what);
}

// Reports the variable files in a root that look like those of a further environment.
void note_undeclared_files(Compilation& c, const RootDescription& declared) {
  const load::Module& root = c.terraform().root();
  std::set<std::string> files;
  for (const RootEnvironment& found : repository::discover_files(c).environments)
    for (const std::string& path : found.var_files)
      if (!path.starts_with("..")) files.insert(path);
  for (const auto* list : {&declared.environments, &declared.samples})
    for (const RootEnvironment& one : *list)
      for (const std::string& path : one.var_files)
        files.erase(relative_path(root.canonical, load::join_path(root.canonical, path)));
  if (!files.empty() && !root.variables.empty())
    note_not_evaluated(c, choices({}, {files.begin(), files.end()}))
        .help("no environment of `pravoc.hcl` has these files");
}

std::vector<EnvironmentSetting> listed_environments(Compilation& c) {
  Diagnostics reported_later;  // by LintSettings
  for (uint32_t i = 0; i < c.sources.size(); ++i)
    if (c.sources.name(FileId(i)) == settings::kSettingsFileName)
      return settings::read_check_settings(c.sources, FileId(i), c.names, reported_later, reported_later).environments;
  return {};
}

RootDescription checked_description(Compilation& c, const RootOptions& options) {
  const std::string directory = c.environment.resolve(options.directory);
  const auto& [listed, diags] = described_root(c, options.directory);
  // A name that matches a pattern is described only on request.
  const bool may_match = !options.only_environment.empty() && !listed.patterns.empty();
  RootDescription root =
      may_match ? describe_root(directory, c.sources, c.names, c.diags, options.only_environment) : listed;
  if (!may_match) c.diags.append(Diagnostics(diags));
  if (root.environments.empty() && root.samples.empty()) return root;
  const repository::RootStates states(repository::backend_of(c, load::real_path(directory).value_or("/")), root, "");
  for (const RootEnvironment& one : root.environments) {
    for (const std::string& path : one.backend_files)
      if (one.is_selected_by(options.only_environment) &&
          load::file_kind(load::join_path(directory, path)) == load::FileKind::Missing)
        c.diags.emit(one.header, diag::FileUnreadable, load::join_path(options.directory, path),
                     "no such file or directory");
    if (!c.diags.has_errors()) check_declaration(c, root, states, one);
  }
  for (const RootEnvironment& one : root.samples)
    if (!c.diags.has_errors()) check_declaration(c, root, states, one);
  if (!root.environments.empty() && c.is_terraform()) note_undeclared_files(c, root);
  return root;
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

Value unknown_input(const ModuleBody& root, const VariableInfo& variable) {
  return Value::unknown(variable.type.type.without_optional()).with_marks(root.inst(variable.inst).marks);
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
      values.emplace(variable.name, unknown_input(root, variable));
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

ValueSet unread_set(const RootEnvironment& environment) {
  return {.description = describe_environment(environment), .is_known = false, .environment = environment};
}

// A root that declares no environments is checked as usual.
bool is_selected_environment(const RootEnvironment& environment, const RootOptions& options) {
  return environment.is_guessed || environment.is_selected_by(options.only_environment);
}

void add_in_environment(Compilation& c, const ValueSet& set, Diagnostics found) {
  found.revise([&](Diagnostic& d) {
    if (!set.name().empty()) d.environments = {set.name()};
    return true;
  });
  c.diags.append(std::move(found));
}

// An environment that is not selected only shows which values the others lack, so its faults are not reported.
ValueSet read_set(Compilation& c, const RootOptions& options, const RootEnvironment& environment,
                  std::span<const SourceRange> ranges = {}) {
  ValueSet set = unread_set(environment);
  Diagnostics faults;
  std::optional<EnvironmentInputs> inputs = read_environment_inputs(c, options, environment, ranges, faults);
  if (is_selected_environment(environment, options)) add_in_environment(c, set, std::move(faults));
  if (!inputs) return set;
  set.inputs = std::move(inputs->values);
  set.values = values_or_unknowns(c, set.inputs, environment.is_guessed && lacks_plain_value(c, set.inputs));
  set.workspace = environment.is_guessed ? environment.workspace : environment.fixed_workspace();
  set.complete = !environment.is_guessed;
  set.is_chosen = set.is_known = true;
  set.has_errors = inputs->has_errors;
  return set;
}

ValueSet read_listed_set(Compilation& c, const RootOptions& options, const EnvironmentSetting& listed) {
  RootEnvironment environment{
      .name = listed.name, .workspace = listed.workspace, .header = listed.header, .initial_workspace = ""};
  std::vector<SourceRange> ranges;
  for (const auto& [path, range] : listed.var_files) {
    environment.var_files.push_back(path);
    ranges.push_back(range);
  }
  return read_set(c, options, environment, ranges);
}

void add_discovered_sets(Compilation& c, const RootOptions& options, repository::Discovery found,
                         std::vector<ValueSet>& sets) {
  constexpr const char* kDeclare = "declare the environments in `pravoc.hcl`; `pravoc discover` prints a draft";
  const bool has_variables = !c.terraform().root().variables.empty();
  const auto is_unreadable = [&](const std::string& path) { return found.unreadable.contains(path); };
  for (const RootEnvironment& one : found.environments) {
    if (one.workspace.empty() && (one.var_files.empty() || !has_variables)) continue;
    const bool is_surplus = sets.size() >= kMaxGuesses;
    if (is_surplus && one.workspace.empty()) found.unassigned.push_back(one.var_files.back());
    if (is_surplus && !one.workspace.empty()) found.doubtful_workspaces.insert(one.workspace);
    sets.push_back(is_surplus || std::ranges::any_of(one.var_files, is_unreadable) ? unread_set(one)
                                                                                   : read_set(c, options, one));
  }
  // A hover must not suggest that its list is complete.
  if (found.has_unnamed_workspaces || !found.doubtful_workspaces.empty())
    sets.push_back(unread_set({.name = "other workspaces", .is_guessed = true}));
  if (!found.unassigned.empty() && has_variables) note_not_evaluated(c, choices({}, found.unassigned)).help(kDeclare);
  if (!found.unreadable.empty() && has_variables)
    note_not_evaluated(c, choices({}, {found.unreadable.begin(), found.unreadable.end()}))
        .help("the text is encrypted or has placeholders; pass the finished file with `-var-file`");
  if (const std::set<std::string>& names = found.doubtful_workspaces; !names.empty())
    note_not_evaluated(c, "the possible workspace " + choices({}, {names.begin(), names.end()}))
        .help(fmt::format(
            "another table lacks this key, or no variable file has this name; if the workspace exists, {}", kDeclare));
}

// A pipeline may fill in an empty default that no file sets, such as that of an image tag.
void mark_placeholders(const Compilation& c, std::vector<ValueSet>& guesses) {
  const ModuleBody& root = c.program->body(ModuleId(0));
  for (const VariableInfo& variable : root.variables) {
    const Value* fallback = declared_default(root, variable);
    if (fallback != nullptr && is_empty_default(*fallback) &&
        std::ranges::none_of(guesses, [&](const ValueSet& set) { return set.inputs.contains(variable.name); }))
      for (ValueSet& set : guesses) set.placeholders.emplace(variable.name, unknown_input(root, variable));
  }
}

void add_unit_sets(Compilation& c, const RootOptions& options, std::vector<ValueSet>& sets) {
  const auto is_known = [](const auto& input) { return input.second.value.is_known(); };
  for (const RootEnvironment& unit : repository::discover_units(c)) {
    ValueSet& set = sets.emplace_back(read_set(c, options, unit));
    set.is_known = std::ranges::any_of(set.inputs, is_known);
  }
}

// Nobody runs a root without its environments if they supply a required value, or all replace an empty default.
bool needs_environment(const Compilation& c, const std::vector<ValueSet>& sets) {
  const ModuleBody& root = c.program->body(ModuleId(0));
  return std::ranges::any_of(root.variables, [&](const VariableInfo& variable) {
    const auto supplies = [&](const ValueSet& set) {
      return set.is_known ? set.inputs.contains(variable.name) : !set.environment->var_files.empty();
    };
    if (c.inputs.contains(variable.name) || any(root.inst(variable.inst).marks)) return false;
    const Value* fallback = declared_default(root, variable);
    const auto keeps_default = [&](const ValueSet& set) { return set.is_known && !supplies(set); };
    return std::ranges::any_of(sets, supplies) &&
           (fallback == nullptr || (is_empty_default(*fallback) && std::ranges::none_of(sets, keeps_default)));
  });
}

// The values of a run that selects no environment.
ValueSet plain_set(const Compilation& c, bool has_file, bool library, const std::set<std::string>& open_variables) {
  const std::string workspace = c.environment.get("TF_WORKSPACE");
  const bool others_follow = !has_file && (library || lacks_plain_value(c, c.inputs) || !c.unit_directories.empty());
  // Callers would replace its empty defaults.
  const bool may_be_module = c.circumstances.may_be_module && c.inputs.empty();
  std::string description = c.tags.empty() ? describe_inputs(c) : fmt::format("`-t {}`", fmt::join(c.tags, " -t "));
  if (!workspace.empty()) description += fmt::format(" in workspace `{}`", workspace);
  ValueSet set{std::move(description),
               values_or_unknowns(c, c.inputs, others_follow || (may_be_module && !has_file)),
               workspace,
               !others_follow,
               has_file,
               c.inputs};
  const ModuleBody& root = c.program->body(ModuleId(0));
  for (const VariableInfo& variable : root.variables)
    if (others_follow && open_variables.contains(std::string(c.names.text(variable.name))))
      set.values.emplace(variable.name, unknown_input(root, variable));
  return set;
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

// Nothing then shows that this root is deployed to the environment.
bool has_only_shared_files(const Compilation& c, const ValueSet& set) {
  return set.is_guessed() && std::ranges::all_of(set.environment->var_files, [&](const std::string& path) {
           return repository::is_shared_file(c.terraform().root().canonical, path);
         });
}

// A required variable that no environment sets comes from elsewhere.
void report_lacking_values(Compilation& c, const RootOptions& options, std::vector<ValueSet>& sets) {
  std::set<std::string> elsewhere;
  const ModuleBody& root = c.program->body(ModuleId(0));
  // Whatever supplies such a variable may supply others too.
  const bool has_other_source = std::ranges::any_of(root.variables, [&](const VariableInfo& variable) {
    return needs_value_from_file(root, variable) &&
           std::ranges::none_of(sets, [&](const ValueSet& set) { return set.inputs.contains(variable.name); });
  });
  for (const VariableInfo& variable : root.variables) {
    const auto setter = std::ranges::find_if(sets, [&](const ValueSet& set) {
      const auto given = set.inputs.find(variable.name);
      return given != set.inputs.end() && given->second.value.is_known() && set.environment->unit.empty();
    });
    if (setter == sets.end() || !needs_value_from_file(root, variable)) continue;
    for (ValueSet& set : sets) {
      if (!set.is_known || set.has_errors || set.inputs.contains(variable.name) || !set.environment->unit.empty() ||
          !is_selected_environment(*set.environment, options))
        continue;
      if (has_only_shared_files(c, set)) {
        elsewhere.insert(set.name());
        set.is_known = false;
        continue;
      }
      Diagnostics lack;
      auto warning = lack.emit(variable.range, diag::EnvironmentLacksValue, set.name(),
                               address_of(*c.program, NameKind::Variable, variable.name), setter->name());
      if (set.is_guessed())
        warning.note({}, "the environment is guessed from " + set.description);
      else
        warning.note(set.environment->header, "the environment is declared here");
      if (has_other_source) warning.doubt(Doubt::Harmless);
      add_in_environment(c, set, std::move(lack));
    }
  }
  if (!elsewhere.empty())
    note_not_evaluated(c, "the shared files of " + choices({}, {elsewhere.begin(), elsewhere.end()}))
        .help(
            "they lack a required variable; if this root is deployed there, declare its environments in `pravoc.hcl`");
}

}  // namespace

std::string ValueSet::name() const {
  if (!environment) return "";
  return environment->name.empty() && is_guessed() ? environment->var_files.back() : environment->name;
}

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
  std::vector<ValueSet> sets;
  if (!c.is_specification())
    for (const RootEnvironment& one : declared.environments) sets.push_back(read_set(c, options, one));
  for (const EnvironmentSetting& one : environments) sets.push_back(read_listed_set(c, options, one));
  const bool has_file = std::ranges::any_of(options.variables, &frontend::VarArgument::is_file);
  const bool is_declared = !sets.empty();
  repository::Discovery found;
  if (!is_declared && !has_file && c.is_terraform() && !c.diags.has_errors()) {
    found = repository::discover_environments(c);
    add_discovered_sets(c, options, found, sets);
    mark_placeholders(c, sets);
    add_unit_sets(c, options, sets);
  }
  report_lacking_values(c, options, sets);
  std::erase_if(sets, [&](const ValueSet& set) { return !is_selected_environment(*set.environment, options); });
  if (has_file) report_values_of_other_files(c, options);
  if (has_file || (!is_declared && !needs_environment(c, sets)))
    sets.insert(sets.begin(), plain_set(c, has_file, library, found.open_variables));
  return sets;
}

}  // namespace pravo::driver
