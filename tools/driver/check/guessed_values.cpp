#include "tools/driver/check/guessed_values.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "frontend/terraform/load/file_names.h"
#include "frontend/terraform/load/file_system.h"
#include "frontend/terraform/load/files.h"
#include "ir/base/path.h"
#include "ir/diagnostics/evaluation.h"
#include "ir/diagnostics/repository.h"
#include "ir/program/target.h"
#include "ir/value/convert.h"
#include "tools/driver/compile/work_tree.h"
#include "tools/driver/repository/discovery.h"
#include "tools/driver/repository/module_units.h"
#include "tools/driver/repository/unit_inputs.h"

namespace pravo::driver {

namespace {

// Each costs one evaluation of the root.
constexpr size_t kMostGuesses = 12;

class ValueGuesser {
 public:
  ValueGuesser(Compilation& c, const RootOptions& options) : c_(c), options_(options), root_(c.terraform().root()) {}

  std::vector<GuessedValues> run() {
    if (root_.variables.empty()) return {};
    repository::Discovery found = repository::discover_environments(c_);
    for (const RootEnvironment& environment : found.environments)
      if (!environment.var_files.empty() && !add_files(environment))
        found.unassigned.push_back(environment.var_files.back());
    if (!found.unassigned.empty())
      note(choices({}, found.unassigned))
          .help("declare its environments in `pravoc.hcl`; `pravoc discover` prints a draft");
    add_units();
    for (const std::string& name : seen_)
      if (std::ranges::count(out_, name, &GuessedValues::name) == 0) out_.push_back({"", {}, name, false});
    return std::move(out_);
  }

 private:
  Diagnostics::Builder note(const std::string& what) {
    return c_.diags.emit(root_.variables.front().header, diag::ValuesNotEvaluated, what);
  }

  bool add_files(const RootEnvironment& environment) {
    seen_.push_back(environment.name.empty() ? environment.var_files.back() : environment.name);
    std::vector<frontend::VarArgument> arguments = environment.variable_arguments(options_.directory);
    const auto is_regular = [&](const frontend::VarArgument& file) {
      return load::file_kind(c_.environment.resolve(file.text)) == load::FileKind::Regular;
    };
    if (out_.size() == kMostGuesses || !std::ranges::all_of(arguments, is_regular)) return false;
    arguments.insert(arguments.end(), options_.variables.begin(), options_.variables.end());
    Diagnostics found;
    frontend::Inputs inputs = c_.configuration->read_inputs(arguments, nullptr, found);
    const std::string description = fmt::format("`{}`", fmt::join(environment.var_files, "` and `"));
    if (!found.has_errors()) out_.push_back({description, std::move(inputs), seen_.back()});
    const auto error = std::ranges::find(found.all(), Severity::Error, &Diagnostic::severity);
    if (error == found.all().end()) return true;
    if (error->kind.has(diag::kUnreadFile)) return false;
    c_.diags.emit(error->range, diag::PlanWouldFail, error->message, "with " + description);
    return true;
  }

  void add_units() {
    const std::string top = work_tree_top(root_.canonical);
    std::vector<std::string> units;
    if (load::file_kind(root_.canonical + "/terragrunt.hcl") == load::FileKind::Regular)
      units = {root_.canonical};
    else if (!top.empty() && (!root_.backend || root_.backend->config.attributes.empty()))
      units = repository::units_of_module(root_.canonical, top);
    std::vector<std::string> partial;
    for (const std::string& unit : units) {
      const std::string name = seen_.emplace_back(relative_path(top.empty() ? unit : top, unit));
      if (out_.size() == kMostGuesses || !add_unit(unit, name)) partial.push_back(name);
    }
    if (!partial.empty())
      note("all inputs of " + choices({}, partial))
          .help(fmt::format("only the constants in the own `inputs` of at most {} units are known", kMostGuesses));
  }

  // Terragrunt copies them beside the module, where they override its inputs.
  std::vector<frontend::VarArgument> copied_variable_files(const std::string& unit) const {
    std::vector<frontend::VarArgument> out;
    if (unit == root_.canonical) return out;
    std::vector<std::string> names = load::list_directory(unit).tfvars;
    names.insert(names.begin(), {"terraform.tfvars", "terraform.tfvars.json"});
    for (const std::string& name : names)
      if (const std::string path = load::join_path(unit, name); load::file_kind(path) == load::FileKind::Regular)
        out.push_back({true, path});
    return out;
  }

  // False if an input that the unit may give stays unknown.
  bool add_unit(const std::string& directory, const std::string& name) {
    const repository::UnitInputs unit = repository::read_unit_inputs(directory);
    std::vector<frontend::VarArgument> arguments = copied_variable_files(directory);
    bool has_constant = !arguments.empty();
    arguments.insert(arguments.end(), options_.variables.begin(), options_.variables.end());
    Diagnostics found;
    GuessedValues guess{fmt::format("the inputs of `{}`", name),
                        has_constant ? c_.configuration->read_inputs(arguments, nullptr, found) : c_.inputs, name};
    if (found.has_errors()) return false;
    bool is_whole = true;
    for (const load::Variable& variable : root_.variables) {
      const auto given = unit.values.find(c_.names.text(variable.name.id));
      if (guess.inputs.contains(variable.name.id) || (given == unit.values.end() && !unit.has_others)) continue;
      const Value value =
          converted(given == unit.values.end() ? Value::unknown() : given->second, variable, guess.description);
      is_whole &= value.is_known();
      has_constant |= value.is_known();
      guess.inputs[variable.name.id].origin = frontend::VariableOrigin::VarFile;
      guess.inputs[variable.name.id].value = value.with_marks(variable.sensitive ? MarkSet::Sensitive : MarkSet::None);
    }
    if (has_constant) out_.push_back(std::move(guess));
    return is_whole;
  }

  // An input arrives as the text of TF_VAR_*, which is parsed only for a type that is not primitive.
  Value converted(const Value& value, const load::Variable& variable, const std::string& description) {
    const Type type = variable.type.type;
    if (!variable.type_expr && value.is_scalar()) return *convert(value, Type::string());
    const bool is_text = !variable.type_expr || type.is_primitive();
    const bool is_kept =
        value.kind() == ValueKind::String ? is_text : !is_text || (!value.is_compound() && type.is_primitive());
    if (value.is_known() && is_kept) {
      if (const Result<Value> result = convert_with_defaults(value, variable.type); result.ok()) return *result;
      c_.diags.emit(variable.header, diag::PlanWouldFail, "the value does not have the type of this variable",
                    "with " + description);
    }
    return Value::unknown(type.without_optional());
  }

  Compilation& c_;
  const RootOptions& options_;
  const load::Module& root_;
  std::vector<std::string> seen_;  // the names of all environments and units
  std::vector<GuessedValues> out_;
};

}  // namespace

std::vector<GuessedValues> guess_values(Compilation& compilation, const RootOptions& options) {
  return ValueGuesser(compilation, options).run();
}

void note_undeclared_files(Compilation& c, const RootDescription& declared) {
  const load::Module& root = c.terraform().root();
  std::set<std::string> files;
  for (const RootEnvironment& found : repository::discover_environments(c).environments)
    for (const std::string& path : found.var_files)
      if (!path.starts_with("..")) files.insert(path);
  for (const auto* list : {&declared.environments, &declared.samples})
    for (const RootEnvironment& one : *list)
      for (const std::string& path : one.var_files)
        files.erase(relative_path(root.canonical, load::join_path(root.canonical, path)));
  if (!files.empty() && !root.variables.empty())
    c.diags.emit(root.variables.front().header, diag::ValuesNotEvaluated, choices({}, {files.begin(), files.end()}))
        .help("no environment of `pravoc.hcl` has these files");
}

}  // namespace pravo::driver
