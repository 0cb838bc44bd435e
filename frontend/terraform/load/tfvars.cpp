// Values of root variables. What is in these files, on the command line and in the environment may be secret, so
// no message holds a word of it: neither a value nor the text of its source.
#include "frontend/terraform/load/variables.h"

#include <algorithm>
#include <deque>
#include <filesystem>
#include <unordered_map>
#include <utility>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/hcl/parse.h"
#include "frontend/static_inputs.h"
#include "frontend/terraform/load/checks.h"
#include "frontend/terraform/load/directory_files.h"
#include "frontend/terraform/load/literal.h"
#include "frontend/terraform/load/parse_files.h"
#include "frontend/terraform/load/repeated_keys.h"
#include "frontend/terraform/load/static_expr.h"
#include "frontend/terraform/load/surplus_attributes.h"
#include "frontend/terraform/load/test_inputs.h"
#include "frontend/terraform/load/typeexpr.h"
#include "ir/base/slips.h"
#include "ir/base/unicode.h"
#include "ir/diagnostics/finding_class.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/mistakes.h"
#include "ir/diagnostics/runtime.h"
#include "ir/value/convert.h"

namespace pravo::load {

using hcl::NodeId;
using hcl::NodeKind;

namespace {

constexpr std::string_view kEnvironmentPrefix = "TF_VAR_";

}  // namespace

class ValueReader {
 public:
  ValueReader(const Configuration& configuration, const LoadOptions& options, SourceManager& sources, Names& names,
              Diagnostics& diags)
      : configuration_(configuration), options_(options), sources_(sources), names_(names), diags_(diags) {
    if (configuration.modules.empty()) return;
    for (const Variable& variable : configuration.root().variables) variables_.emplace(variable.name.id, &variable);
  }

  void restrict_to_static() {
    is_static_ = true;
    std::erase_if(variables_, [](const auto& entry) { return entry.second->ephemeral; });
  }

  std::map<NameId, InputValue> read(const std::vector<VarArgument>& arguments, const VariableAsker& ask) {
    gather(arguments);
    report_misspelt_environment();
    if (ask) ask_for_missing(ask);
    // Only what wins in the end is looked at, so a wrong value that another one replaces is no fault.
    for (const auto& [name, given] : given_) evaluate(name, given);
    return std::move(values_);
  }

 private:
  friend class load::TestInputs;

  void gather(const std::vector<VarArgument>& arguments) {
    read_environment();
    const bool is_in_root = configuration_.modules.empty() || configuration_.root().directory == ".";
    read_default_files(".", is_in_root ? configuration_.root_tfvars : list_directory(working_directory()).tfvars);
    for (const VarArgument& argument : arguments) {
      if (argument.is_file)
        read_var_file(argument);
      else
        read_option(argument.text);
    }
  }

  // A value as it was given: an expression in a file, or text.
  struct Given {
    VariableOrigin origin;
    Expr expr;
    SourceRange name_range;
    std::string text;
  };

  const Variable* find(std::string_view name) const {
    NameId id = names_.find(name);
    if (!id.valid()) return nullptr;
    auto at = variables_.find(id);
    return at == variables_.end() ? nullptr : at->second;
  }

  // --- the environment

  void read_environment() {
    for (std::string_view text : options_.environment.entries()) {
      if (!text.starts_with(kEnvironmentPrefix)) continue;
      text.remove_prefix(kEnvironmentPrefix.size());
      size_t equals = text.find('=');
      if (equals == std::string_view::npos) continue;
      std::string name = normalize_nfc(text.substr(0, equals));
      // One that is not declared is for another configuration.
      if (takes_undeclared_ || find(name) != nullptr)
        given_[name] = {VariableOrigin::Environment, {}, {}, std::string(text.substr(equals + 1))};
      else
        unread_environment_.push_back(std::move(name));
    }
  }

  // A saved plan has its own values.
  void report_misspelt_environment() {
    if (is_static_ || unread_environment_.empty() || (options_.statics && !options_.statics->planned.empty())) return;
    for (const auto& [id, variable] : variables_) {
      const std::string_view name = names_.text(id);
      for (const std::string& written : unread_environment_)
        if (is_misspelling(written, name) && !given_.contains(std::string(name)))
          diags_.emit(variable->header, diag::MisspeltInput, name, fmt::format("`{}{}`", kEnvironmentPrefix, written),
                      fmt::format("{}{}", kEnvironmentPrefix, name));
    }
  }

  // --- files

  // It is the root module's, except with `import -config`.
  const std::string& working_directory() const {
    return options_.init_directory.empty() ? options_.directory : options_.init_directory;
  }

  // OpenTofu goes by the contents if the name does not tell, as that of a pipe.
  bool is_json(std::string_view name, std::string_view text) const {
    if (name.ends_with(".json")) return true;
    const size_t first = text.find_first_not_of(" \t\r\n");
    return configuration_.dialect.is_opentofu() && !name.ends_with(".tfvars") && first != std::string_view::npos &&
           text[first] == '{';
  }

  // Of a directory that is relative to the working directory.
  void read_default_files(std::string_view relative, const std::vector<std::string>& automatic) {
    const std::string directory = join_path(working_directory(), relative);
    for (std::string_view name : {"terraform.tfvars", "terraform.tfvars.json"}) {
      std::string path = join_path(directory, name);
      if (file_kind(path) != FileKind::Missing)
        read_file_of_values(read_file(path), join_path(relative, name), VariableOrigin::TerraformTfvars);
    }
    for (const std::string& name : automatic)
      read_file_of_values(read_file(join_path(directory, name)), join_path(relative, name), VariableOrigin::AutoTfvars);
  }

  // An argument starts at the directory of the command, and the names of sources at that of the root.
  std::string name_in_root(const std::string& path) const {
    if (options_.directory == "." || (path.starts_with('/') && !path.starts_with(options_.directory + '/')))
      return path;
    const std::string base = options_.environment.absolute_directory();
    return std::filesystem::path(join_path(base, path)).lexically_relative(join_path(base, options_.directory));
  }

  FileText text_of(const VarArgument& argument) const {
    if (*argument.piped) return {**argument.piped, {}};
    const std::string path = options_.environment.resolve(argument.text);
    FileText file = read_file(path);
    if (file.error.empty() && file_kind(path) != FileKind::Regular) *argument.piped = file.text;
    return file;
  }

  void read_var_file(const VarArgument& argument) {
    FileText file = text_of(argument);
    std::string name = name_in_root(argument.text);
    if (file.error.empty()) return read_file_of_values(std::move(file), std::move(name), VariableOrigin::VarFile);
    // The path is quoted as it was typed.
    diags_.emit({sources_.add(std::move(name), "", true), 0, 0}, diag::FileUnreadable, argument.text, file.error);
  }

  void read_file_of_values(FileText text, std::string shown, VariableOrigin origin) {
    const bool json = is_json(shown, text.text);
    auto added = add_file(std::move(text), std::move(shown), true, sources_, diags_);
    if (!added) return;
    FileId file = *added;
    Diagnostics faults;
    hcl::SyntaxTree& tree = trees_.emplace_back();
    tree = json ? hcl::parse_json(sources_, file, faults, hcl::JsonStrings::Literal)
                : hcl::parse_native(sources_, file, faults);
    append_without_text(diags_, faults, sources_);
    if (!tree.root.valid()) return;
    if (!is_static_ && !faults.has_errors()) report_repeated_keys(sources_, tree, diags_);
    if (json)
      read_json_values(tree, origin);
    else
      read_native_values(tree, origin);
  }

  void read_native_values(const hcl::SyntaxTree& tree, VariableOrigin origin) {
    for (uint32_t i = 0; i < tree.child_count(tree.root); ++i) {
      NodeId child = tree.child(tree.root, i);
      if (tree.kind(child) == NodeKind::Block) {
        diags_.emit(tree.range(tree.child(child, 0)), diag::BlockInValues);
      } else if (tree.kind(child) == NodeKind::Attribute) {
        SourceRange name = tree.range(tree.child(child, 0));
        given_[normalize_nfc(sources_.text(name))] = {origin, {&tree, tree.child(child, 1)}, name, {}};
      }
    }
  }

  void read_json_values(const hcl::SyntaxTree& tree, VariableOrigin origin) {
    if (tree.kind(tree.root) != NodeKind::Object) {
      diags_.emit(tree.range(tree.root), diag::JsonShape, "a variable definitions file", "an object");
      return;
    }
    std::unordered_map<std::string, SourceRange> seen;
    for (uint32_t i = 0; i < tree.child_count(tree.root); ++i) {
      NodeId item = tree.child(tree.root, i);
      if (tree.kind(item) != NodeKind::ObjectItem) continue;
      NodeId key = tree.child(item, 0);
      std::string name = normalize_nfc(hcl::json_string_text(sources_, tree, key));
      if (name == "//") continue;
      auto [first, fresh] = seen.try_emplace(name, tree.range(key));
      if (!fresh)
        diags_.emit(tree.range(key), diag::DuplicateArgument, name).note(first->second, "first set here");
      else
        given_[name] = {origin, {&tree, tree.child(item, 1)}, tree.range(key), {}};
    }
  }

  // --- the command line

  void read_option(const std::string& text) {
    size_t equals = text.find('=');
    auto invalid = [&](std::string_view fact) { diags_.emit({}, diag::InvalidVarOption, fact); };
    if (equals == std::string::npos) return invalid("there is no `=`");
    std::string name = normalize_nfc(text.substr(0, equals));
    if (name.find_first_not_of(' ') == std::string::npos) return invalid("there is no name before the `=`");
    if (name.ends_with(' ') || name.starts_with(' ')) return invalid("the name starts or ends with a space");
    given_[name] = {VariableOrigin::VarOption, {}, {}, text.substr(equals + 1)};
  }

  // --- the user

  void ask_for_missing(const VariableAsker& ask) {
    std::vector<const Variable*> missing;
    for (const auto& [id, variable] : variables_)
      if (!variable->default_value && !given_.contains(std::string(names_.text(id)))) missing.push_back(variable);
    auto name_of = [&](const Variable* variable) { return names_.text(variable->name.id); };
    std::sort(missing.begin(), missing.end(),
              [&](const Variable* a, const Variable* b) { return name_of(a) < name_of(b); });
    for (const Variable* variable : missing)
      if (std::optional<std::string> answer = ask(*variable, name_of(variable)))
        given_[std::string(name_of(variable))] = {VariableOrigin::Answer, {}, {}, std::move(*answer)};
  }

  // --- what a value is

  void evaluate(const std::string& name, const Given& given) {
    const Variable* variable = find(name);
    if (variable == nullptr) return report_undeclared(name, given);
    if (options_.statics == nullptr || !options_.statics->planned.contains(name))
      evaluate(variable, name, given);
    else if (given.origin == VariableOrigin::VarOption || given.origin == VariableOrigin::VarFile)
      evaluate_effective(*variable, name, given);
    else
      evaluate_superseded(*variable, name, given, options_.statics->planned.at(name));
  }

  // For the comparison with a saved plan: a null that asks for the default gives that default.
  void evaluate_effective(const Variable& variable, const std::string& name, const Given& given) {
    evaluate(&variable, name, given);
    const bool means_default = !diags_.has_errors() && !values_.contains(variable.name.id) && variable.default_constant;
    if (means_default) accept(variable, *variable.default_constant, {}, {}, given.origin);
  }

  // A saved plan overrides the environment and the automatic files, so an invalid value there is no error.
  void evaluate_superseded(const Variable& variable, const std::string& name, const Given& given,
                           const Value& planned) {
    Diagnostics earlier = std::exchange(diags_, {});
    evaluate_effective(variable, name, given);
    diags_ = std::move(earlier);
    if (is_static_ || given.origin != VariableOrigin::Environment) return;
    const auto now = values_.find(variable.name.id);
    if (now == values_.end() || !now->second.value.without_deep_marks().equals_raw(planned.without_deep_marks()))
      diags_.emit(variable.header, diag::VariableIgnored, name);
  }

  void evaluate(const Variable* variable, const std::string& name, const Given& given) {
    if (given.expr) {
      auto value = evaluate_constant(sources_, given.expr, diags_, Quote::No);
      if (value) accept(*variable, *value, given.expr, given.expr.range(), given.origin);
      if (value && !is_static_) check_misspelt_attributes(given.expr, *variable, sources_, names_, diags_);
      return;
    }
    // Of a primitive type text is the value, else it is an expression.
    if (takes_plain_text(variable->type_expr, variable->type.type)) {
      accept(*variable, Value::string(given.text), {}, {}, given.origin);
      return;
    }
    std::string place = given.origin == VariableOrigin::Environment ? fmt::format("<{}{}>", kEnvironmentPrefix, name)
                        : given.origin == VariableOrigin::Answer    ? fmt::format("<answer for {}>", name)
                                                                    : fmt::format("<var.{} in -var>", name);
    FileId file = sources_.add(std::move(place), given.text, true);
    Diagnostics faults;
    hcl::SyntaxTree& tree = trees_.emplace_back();
    tree = hcl::parse_expression(sources_, file, faults);
    append_without_text(diags_, faults, sources_);
    if (faults.has_errors() || !tree.root.valid()) return;
    Expr expr{&tree, tree.root};
    auto value = evaluate_constant(sources_, expr, diags_, Quote::No);
    if (value) accept(*variable, *value, expr, {}, given.origin);
  }

  void report_undeclared(std::string_view name, const Given& given) {
    if (is_static_) return;
    std::vector<std::string_view> candidates;
    if (guesses_.afford(variables_.size()))
      for (const auto& [id, variable] : variables_) candidates.push_back(names_.text(id));
    std::sort(candidates.begin(), candidates.end());
    auto closest = closest_name(name, candidates);
    auto built = given.origin == VariableOrigin::VarOption
                     ? diags_.emit({}, diag::UndeclaredVarOption, name).subject(std::string(name))
                     : diags_.emit(given.name_range, diag::UndeclaredVariableValue, name);
    if (!closest.empty()) built.help(fmt::format("did you mean `{}`?", closest));
    // Unless a variable lacks this value, it is left over, or is there for another root.
    if (!is_misspelling(name, closest) || given_.contains(std::string(closest))) built.doubt(Doubt::Harmless);
  }

  void accept(const Variable& variable, const Value& given, Expr expr, SourceRange range, VariableOrigin origin) {
    std::string_view name = names_.text(variable.name.id);
    if (given.is_null() && !variable.nullable) {
      // Null asks for the default.
      if (variable.default_value) return;
      diags_.emit(range, diag::InvalidVariableValue, name, "null is not allowed")
          .note(variable.header, "declared here");
      return;
    }
    auto converted = convert_with_defaults(given, variable.type);
    if (!converted.ok()) {
      for (const PlacedMisfit& part : find_misfits(sources_, expr, given, variable.type.type)) {
        // Text of the command line or the environment is no place that one could look at.
        SourceRange place = range.valid() ? part.place.range() : SourceRange{};
        bool secret = variable.sensitive || variable.ephemeral;
        std::string fact = secret ? part.fault.text_of_secret(variable.type.type) : part.fault.text();
        auto report = diags_.emit(place, diag::InvalidVariableValue, name, origin_text(origin) + fact);
        report.note(variable.header, "declared here");
        if (!part.fault.missing.empty())
          report.help(fmt::format("add it to the object, as in `{{ \"{}\": ... }}`", part.fault.missing.front()));
      }
      return;
    }
    MarkSet marks = MarkSet::None;
    if (variable.sensitive) marks |= MarkSet::Sensitive;
    if (variable.ephemeral) marks |= MarkSet::Ephemeral;
    values_[variable.name.id] = {std::move(converted).value().with_marks(marks), given.with_marks(marks), origin,
                                 range};
  }

  static std::string origin_text(VariableOrigin origin) {
    switch (origin) {
      case VariableOrigin::Environment:
        return "in the environment, ";
      case VariableOrigin::VarOption:
        return "in `-var`, ";
      case VariableOrigin::Answer:
        return "in the value entered, ";
      case VariableOrigin::TerraformTfvars:
      case VariableOrigin::AutoTfvars:
      case VariableOrigin::VarFile:
        return "";
    }
    PRAVOC_UNREACHABLE();
  }

  const Configuration& configuration_;
  const LoadOptions& options_;
  SourceManager& sources_;
  Names& names_;
  Diagnostics& diags_;
  Guesses guesses_;
  bool is_static_ = false;
  bool takes_undeclared_ = false;
  std::map<NameId, const Variable*> variables_;
  std::map<std::string, Given> given_;
  std::vector<std::string> unread_environment_;  // the names after `TF_VAR_` that are no variable
  std::deque<hcl::SyntaxTree> trees_;
  std::map<NameId, InputValue> values_;
};

struct TestInputs::Sources {
  Sources(const Configuration& configuration, LoadOptions load_options, SourceManager& sources, Names& names)
      : options(std::move(load_options)), reader(configuration, options, sources, names, found) {}

  const LoadOptions options;
  Diagnostics found;
  ValueReader reader;
  std::map<std::string, ValueReader::Given> outside;  // for test files that are not in the test directory

  const ValueReader::Given* find(const TestFile& file, std::string_view name) const {
    const bool inside = join_path(".", options.test_directory) == join_path(file.name, "..");
    const auto& given = inside ? reader.given_ : outside;
    const auto at = given.find(std::string(name));
    return at == given.end() ? nullptr : &at->second;
  }
};

TestInputs::TestInputs(const Configuration& configuration, const LoadOptions& options,
                       const std::vector<VarArgument>& arguments, SourceManager& sources, Names& names,
                       Diagnostics& diags)
    : sources_(std::make_unique<Sources>(configuration, options, sources, names)) {
  ValueReader& reader = sources_->reader;
  reader.takes_undeclared_ = true;
  reader.gather(arguments);
  sources_->outside = reader.given_;
  if (const std::string directory = join_path(".", options.test_directory); directory != ".")
    reader.read_default_files(directory, list_directory(join_path(options.directory, directory)).tfvars);
  diags.append(std::exchange(sources_->found, {}));
}

TestInputs::~TestInputs() = default;

bool TestInputs::has(const TestFile& file, std::string_view name) const {
  return sources_->find(file, name) != nullptr;
}

std::optional<Value> TestInputs::value(const TestFile& file, const Variable& variable, Diagnostics& diags) {
  ValueReader& reader = sources_->reader;
  const std::string name(reader.names_.text(variable.name.id));
  reader.values_.clear();
  reader.evaluate(&variable, name, *sources_->find(file, name));
  const bool failed = sources_->found.has_errors();
  diags.append(std::exchange(sources_->found, {}));
  if (failed) return std::nullopt;
  return reader.values_.empty() ? Value() : reader.values_.begin()->second.value;
}

std::optional<Value> TestInputs::untyped_value(const TestFile& file, std::string_view name, Diagnostics& diags) {
  SourceManager& sources = sources_->reader.sources_;
  const ValueReader::Given& given = *sources_->find(file, name);
  if (given.expr) return evaluate_constant(sources, given.expr, diags, Quote::No);
  Diagnostics faults;
  const hcl::SyntaxTree tree =
      hcl::parse_expression(sources, sources.add(fmt::format("<var.{}>", name), given.text, true), faults);
  std::optional<Value> value;
  if (!faults.has_errors() && tree.root.valid())
    value = evaluate_constant(sources, {&tree, tree.root}, faults, Quote::No);
  return value ? *value : Value::string(given.text);
}

std::map<NameId, InputValue> load_variable_values(const Configuration& configuration, const LoadOptions& options,
                                                  const std::vector<VarArgument>& arguments, SourceManager& sources,
                                                  Names& names, Diagnostics& diags, const VariableAsker& ask) {
  return ValueReader(configuration, options, sources, names, diags).read(arguments, ask);
}

std::map<NameId, InputValue> load_static_values(const Configuration& configuration, const LoadOptions& options,
                                                SourceManager& sources, Names& names, Diagnostics& diags,
                                                const VariableAsker& ask) {
  ValueReader reader(configuration, options, sources, names, diags);
  reader.restrict_to_static();
  return reader.read(options.statics->arguments, ask);
}

}  // namespace pravo::load
