#include "tools/driver/compile/root_description.h"

#include <algorithm>
#include <array>
#include <filesystem>

#include <fmt/format.h>
#include <re2/re2.h>

#include "frontend/settings/check_settings.h"
#include "frontend/settings/preflight_settings.h"
#include "frontend/settings/repository_settings.h"
#include "frontend/terraform/load/backend_block.h"
#include "frontend/terraform/load/file_system.h"
#include "frontend/terraform/load/files.h"
#include "frontend/terraform/lower/standalone.h"
#include "ir/base/path.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/lower.h"
#include "ir/diagnostics/repository.h"
#include "ir/functions/glob.h"
#include "ir/value/json_codec.h"
#include "runtime/interp/standalone.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/backend_scan.h"
#include "tools/driver/compile/remembered.h"
#include "tools/driver/compile/source_files.h"
#include "tools/driver/compile/work_tree.h"
#include "tools/driver/compile/workspaces.h"

namespace pravo::driver {

namespace {

// Of one root. `DIR/...` plans each of them.
constexpr size_t kMaxEnvironments = 1000;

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
    if (out.size() + listed.size() > kMaxEnvironments)
      return refuse("environments", fmt::format("gives a root {} names, and the limit is {}",
                                                out.size() + listed.size(), kMaxEnvironments));
    for (const std::string& name : listed) {
      if (!is_workspace_name(name))
        return refuse("environments", fmt::format("cannot have the name `{}`", printable(name)));
      add(settings_of(name), out);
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

  static bool has_keys(const Value& value) {
    return value.kind() == ValueKind::Object || value.kind() == ValueKind::Map;
  }

  const settings::RootsBlock& block;
  const std::string& top;  // the directory of the file
  const std::string& directory;
  const SourceManager& sources;
  Names& names;
  Diagnostics& diags;
  std::string environment{};
};

// Anyone can put a file into `/tmp`, and it must not select a state. A volume with a clone may have the same mode.
bool is_shared_directory(const std::string& directory) {
  std::error_code ignored;
  return (std::filesystem::status(directory, ignored).permissions() & std::filesystem::perms::sticky_bit) !=
             std::filesystem::perms::none &&
         !is_work_tree_top(directory);
}

FileId add_source_once(SourceManager& sources, std::string_view name, std::string_view text) {
  for (uint32_t i = 0; i < sources.size(); ++i)
    if (sources.name(FileId(i)) == name && sources.text(FileId(i)) == text) return FileId(i);
  return sources.add(std::string(name), std::string(text));
}

struct RootDescriber {
  void read_files() {
    for (std::filesystem::path top = directory; top.has_relative_path() && !is_shared_directory(top);
         top = top.parent_path()) {
      read_file_in(top);
      if (is_work_tree_top(top)) break;
    }
  }

  void read_file_in(const std::string& top) {
    // A file with other settings stops no run below it. A zero byte is a sign of UTF-16.
    static const RE2 kDescribes(R"((^|[\r\n]|\xBF|\*/)[ \t]*(roots?[ \t"]|external_states)|\x00)", RE2::Latin1);
    const std::string path = load::join_path(top, settings::kSettingsFileName);
    if (load::file_kind(path) != load::FileKind::Regular) return;
    const load::FileText read = load::read_file(path);
    if (!read.error.empty()) diags.emit({}, diag::FileUnreadable, relative_path(directory, path), read.error);
    const bool describes = RE2::PartialMatch(read.text, kDescribes);
    const bool may_list = top == directory && read.text.find("environment") != std::string::npos;
    const bool may_exclude = read.text.find("exclude") != std::string::npos;
    if (!describes && !may_list && !may_exclude) return;
    const FileId file = add_source_once(sources, relative_path(directory, path), read.text);
    Diagnostics for_check;
    if (evaluates && (may_list || may_exclude)) {
      const settings::CheckSettings check = settings::read_check_settings(sources, file, names, for_check, for_check);
      if (may_list) add_optional(check);
      out.is_unchecked |= check.excludes(top == directory ? "" : relative_path(top, directory));
    }
    const auto declared = settings::read_repository_settings(sources, file, names, describes ? diags : for_check);
    out.is_excluded |= settings::is_below_any(declared.exclude, relative_path(top, directory));
    out.external_states.insert(out.external_states.end(), declared.external_states.begin(),
                               declared.external_states.end());
    if (!out.file.valid() && add_last_match(declared.roots, top)) out.file = file;
  }

  void add_optional(const settings::CheckSettings& check) {
    for (const settings::EnvironmentSetting& listed : check.environments) {
      if (!is_workspace_name(listed.name)) continue;
      out.optional_environments.push_back(
          {.name = listed.name, .workspace = listed.workspace, .header = listed.header});
      for (const auto& [path, range] : listed.var_files) out.optional_environments.back().var_files.push_back(path);
    }
  }

  bool add_last_match(const std::vector<settings::RootsBlock>& blocks, const std::string& top) {
    const std::string path = relative_path(top, directory);
    // Terragrunt passes the settings of its units itself, also in its copies of them.
    if (blocks.empty() || path.find(".terragrunt-cache/") != std::string::npos ||
        load::file_kind(directory + "/terragrunt.hcl") != load::FileKind::Missing)
      return false;
    const auto matches = [&](const settings::RootsBlock& block) {
      return path == "." ? block.pattern == "." || block.pattern == "**"
                         : functions::glob_match(block.pattern, path) == functions::GlobMatch::Yes;
    };
    const auto last = std::find_if(blocks.rbegin(), blocks.rend(), matches);
    if (last == blocks.rend()) return false;
    for (const settings::RootsBlock& block : blocks) {
      if (block.arguments.value("environments") && !last->arguments.value("environments") && matches(block))
        diags
            .emit(last->header, diag::InvalidRootsSetting,
                  fmt::format("this block would take the environments of `{}` away", path))
            .note(block.header, "it replaces this one")
            .help("repeat the settings that the root needs, or write `environments = null`");
      if (evaluates && block.pattern == last->pattern && !diags.has_errors())
        RootsEvaluator{block, top, directory, sources, names, diags}.add_environments(out.environments);
    }
    out.top = top;
    return true;
  }

  std::string directory;
  SourceManager& sources;
  Names& names;
  bool evaluates = true;
  Diagnostics diags{};
  RootDescription out{};
};

}  // namespace

std::string RootEnvironment::fixed_workspace(std::string_view tag) const {
  if (tag.empty()) return workspace.empty() && !name.empty() ? initial_workspace : workspace;
  const auto given = std::ranges::find(tags, tag, variable_name);
  return given == tags.end() ? "" : given->substr(tag.size() + 1);
}

std::vector<std::string> RootEnvironment::backend_arguments(const std::string& directory) const {
  std::vector<std::string> out = backend_files;
  for (std::string& path : out) {
    path = load::join_path(directory, path);
    if (!load::is_backend_file(path)) path.insert(0, "./");
  }
  out.insert(out.end(), backend_values.begin(), backend_values.end());
  return out;
}

std::vector<frontend::VarArgument> RootEnvironment::variable_arguments(const std::string& directory) const {
  std::vector<frontend::VarArgument> out;
  out.reserve(var_files.size() + variables.size());
  for (const std::string& path : var_files) out.push_back({true, load::join_path(directory, path)});
  for (const std::string& assignment : variables) out.push_back({false, assignment});
  return out;
}

RootDescription describe_root(const std::string& directory, SourceManager& sources, Names& names, Diagnostics& diags) {
  RootDescriber describer{load::real_path(directory).value_or(""), sources, names};
  describer.read_files();
  if (describer.diags.has_errors()) describer.out.environments.clear();
  std::string initial;
  for (RootEnvironment& one : describer.out.environments) {
    if (one.name.empty() || !one.workspace.empty()) continue;
    if (initial.empty()) initial = initial_workspace(describer.directory);
    one.initial_workspace = initial;
  }
  describer.out.has_diagnostics = !describer.diags.empty();
  diags.append(std::move(describer.diags));
  return std::move(describer.out);
}

SourceRange RootDescription::range_in(SourceManager& target, SourceRange range) const {
  if (sources != nullptr && range.valid())
    range.file = add_source_once(target, sources->name(range.file), sources->text(range.file));
  return range;
}

std::shared_ptr<const RootDescription> description_of(const std::string& directory) {
  static Remembered<RootDescription> descriptions;
  return descriptions.get(load::real_path(directory).value_or(""), [&] {
    const auto sources = std::make_shared<SourceManager>();
    Names names;
    Diagnostics ignored;
    RootDescription out = describe_root(directory, *sources, names, ignored);
    out.sources = sources;
    return out;
  });
}

FileId describing_file(const std::string& directory, SourceManager& sources, Names& names) {
  RootDescriber describer{load::real_path(directory).value_or(""), sources, names, /*evaluates=*/false};
  describer.read_files();
  return describer.out.file;
}

const DescribedRoot& described_root(Compilation& compilation, const std::string& directory) {
  if (compilation.described == nullptr) {
    auto made = std::make_shared<DescribedRoot>();
    made->root =
        describe_root(compilation.environment.resolve(directory), compilation.sources, compilation.names, made->diags);
    compilation.described = std::move(made);
  }
  return *compilation.described;
}

}  // namespace pravo::driver
