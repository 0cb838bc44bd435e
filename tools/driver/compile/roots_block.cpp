#include "tools/driver/compile/roots_block.h"

#include <algorithm>
#include <array>
#include <map>

#include <fmt/format.h>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/terraform/lower/standalone.h"
#include "ir/diagnostics/lower.h"
#include "ir/diagnostics/repository.h"
#include "ir/functions/glob.h"
#include "ir/value/json_codec.h"
#include "runtime/interp/standalone.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/source_files.h"
#include "tools/driver/compile/workspaces.h"

namespace pravo::driver {

namespace {

bool is_environment_pattern(const std::string& name) { return name.find('*') != std::string::npos; }

std::string sample_name(std::string pattern, char digit) {
  std::ranges::replace(pattern, '*', digit);
  return pattern;
}

// Evaluates a `roots` block for one root. An invalid argument is reported, and counts as absent.
struct RootsEvaluator {
  void add_environments(std::vector<RootEnvironment>& out) {
    const std::vector<std::string> listed = texts("environments");
    if (listed.empty() && evaluate("environments").is_null()) {
      RootEnvironment unnamed = settings_of("");
      if (!unnamed.workspace.empty()) refuse("workspace", "needs `environments`, so that a run names what it changes");
      if (unnamed.sets_backend() || !unnamed.variable_arguments(".").empty() || !unnamed.tags.empty() || unnamed.reads)
        add(std::move(unnamed), out);
      return;
    }
    if (listed.empty())
      refuse("environments", fmt::format("is empty for `{}`; make it null, or add the root to `exclude`",
                                         relative_path(top, directory)));
    for (const std::string& name : listed) {
      if (!is_workspace_name(sample_name(name, '1')))
        return refuse("environments", fmt::format("cannot have the name `{}`", printable(name)));
      add(is_environment_pattern(name) ? RootEnvironment{.name = name, .header = block.header} : settings_of(name),
          out);
    }
  }

  void add(RootEnvironment added, std::vector<RootEnvironment>& out) const {
    for (const RootEnvironment& other : out)
      if (other.name == added.name || other.name.empty() || added.name.empty())
        diags.emit(block.header, diag::InvalidRootsSetting, "the blocks of one pattern must name each environment once")
            .note(other.header, "first declared here");
    out.push_back(std::move(added));
  }

  RootEnvironment settings_of(const std::string& name) {
    environment = name;
    for (const std::string& path : texts("reads"))
      if (path.find_first_of("*?[{") == std::string::npos &&
          load::file_kind(load::join_path(directory, path)) != load::FileKind::Directory)
        refuse("reads", fmt::format("names `{}`, which is no directory as seen from `{}`", printable(path),
                                    relative_path(top, directory)));
    return {name,
            texts("var_files"),
            texts("backend_files"),
            assignments("backend"),
            assignments("tags"),
            assignments("variables"),
            text("workspace"),
            block.header,
            block.arguments.value("reads") ? std::optional(texts("reads")) : std::nullopt};
  }

  std::string text(std::string_view argument) {
    const Value value = evaluate(argument);
    if (value.kind() == ValueKind::String && !value.as_string().empty()) return std::string(value.as_string());
    if (!value.is_null()) refuse(argument, "must be a string that is not empty");
    return {};
  }

  std::vector<std::string> texts(std::string_view argument) {
    const Value list = evaluate(argument);
    std::vector<std::string> out;
    for (size_t i = 0; list.is_compound() && i < list.length(); ++i)
      if (list.element(i).kind() == ValueKind::String) out.emplace_back(list.element(i).as_string());
    if (!list.is_null() && (!list.is_compound() || has_keys(list) || out.size() < list.length()))
      refuse(argument, "must be a list of strings");
    return out;
  }

  std::vector<std::string> assignments(std::string_view argument) {
    const Value object = evaluate(argument);
    std::vector<std::string> out;
    if (!object.is_null() && !has_keys(object)) refuse(argument, "must be an object");
    for (size_t i = 0; has_keys(object) && i < object.length(); ++i) {
      const Value& value = object.element(i);
      const Result<std::string> json = encode_json(value);
      if (!json.ok()) refuse(argument, "has an invalid value");
      if (json.ok() && !value.is_null())
        out.push_back(
            fmt::format("{}={}", object.key(i).view(), value.kind() == ValueKind::String ? value.as_string() : *json));
    }
    return out;
  }

  Value evaluate(std::string_view argument) {
    const load::Expr written = block.arguments.value(argument);
    if (!written || diags.has_errors()) return {};
    std::vector<std::pair<Str, Value>> scope{{Str("root"), Value::string(relative_path(top, directory))},
                                             {Str("top"), Value::string(relative_path(directory, top))},
                                             {Str("environment"), Value::string(environment)}};
    if (environment.empty()) scope.pop_back();
    const std::array<std::string, 3> variables{"environment", "root", "top"};
    Diagnostics found;
    const Program program =
        lower::lower_standalone(written, std::span(variables).last(scope.size()), sources, names, found);
    for (const Diagnostic& d : found.all()) {
      if (d.kind == diag::UndeclaredTemplateVariable.kind)
        refuse(argument, "can use only `root`, `top` and, once the block has named its environments, `environment`");
      else if (d.severity == Severity::Error)
        diags.add(d);
    }
    if (diags.has_errors()) return {};
    SourceFiles files(directory, {}, Dialect::Terraform);
    const Result<Value> value = runtime::evaluate_standalone(program, Value::object(std::move(scope)), files);
    if (value.ok() && value->is_wholly_known() && !any(value->deep_marks())) return *value;
    refuse(argument, value.ok()
                         ? "must be known and not sensitive"
                         : fmt::format("fails for `{}`: {}", relative_path(top, directory), value.error().text()));
    return {};
  }

  void refuse(std::string_view argument, std::string_view why) const {
    const load::Expr written = block.arguments.value(argument);
    if (!diags.has_errors())
      diags.emit(written ? written.range() : block.header, diag::InvalidRootsSetting,
                 fmt::format("`{}` {}", argument, why));
  }

  static bool has_keys(const Value& value) { return value.is_keyed(); }

  const settings::RootsBlock& block;
  const std::string& top;  // the directory of the file
  const std::string& directory;
  const SourceManager& sources;
  Names& names;
  Diagnostics& diags;
  std::string environment{};
};

}  // namespace

std::string matching_pattern(const RootDescription& root, const std::string& name) {
  if (root.patterns.empty() || !is_workspace_name(name) ||
      std::ranges::count(root.environments, name, &RootEnvironment::name) > 0)
    return {};
  for (const std::string& pattern : root.patterns) {
    // `pr-$NUMBER` with an unset variable must not give all pull requests one state.
    std::string glob;
    for (const char c : pattern) glob += c == '*' ? "?*" : std::string(1, c);
    if (functions::glob_match(glob, name) == functions::GlobMatch::Yes) return pattern;
  }
  return {};
}

void evaluate_roots_blocks(const std::vector<const settings::RootsBlock*>& blocks, const std::string& directory,
                           const std::string& option, const SourceManager& sources, Names& names, Diagnostics& diags,
                           RootDescription& out) {
  const auto evaluator = [&](const settings::RootsBlock& block, Diagnostics& reported) {
    return RootsEvaluator{block, out.top, directory, sources, names, reported};
  };
  for (const settings::RootsBlock* block : blocks)
    if (!diags.has_errors()) evaluator(*block, diags).add_environments(out.environments);
  std::map<std::string, const settings::RootsBlock*> by_pattern;
  for (const RootEnvironment& one : out.environments) {
    if (!is_environment_pattern(one.name)) continue;
    out.patterns.push_back(one.name);
    by_pattern[one.name] = *std::ranges::find(blocks, one.header, &settings::RootsBlock::header);
  }
  std::erase_if(out.environments, [](const RootEnvironment& one) { return is_environment_pattern(one.name); });
  const auto add_match = [&](const std::string& name, Diagnostics& reported, std::vector<RootEnvironment>& list) {
    const std::string pattern = matching_pattern(out, name);
    if (pattern.empty()) return;
    RootEnvironment match = evaluator(*by_pattern.at(pattern), reported).settings_of(name);
    match.pattern = pattern;
    if (!reported.has_errors()) list.push_back(std::move(match));
  };
  for (const std::string& pattern : out.patterns) {
    for (const char digit : {'1', '2'}) {
      Diagnostics ignored;  // the block may look the name up in a table
      add_match(sample_name(pattern, digit), ignored, out.samples);
    }
  }
  add_match(option, diags, out.environments);
}

}  // namespace pravo::driver
