#include "tools/driver/compile/root_description.h"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>
#include <re2/re2.h>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/settings/check_settings.h"
#include "frontend/settings/plan_settings.h"
#include "frontend/settings/preflight_settings.h"
#include "frontend/settings/repository_settings.h"
#include "frontend/terraform/load/backend_block.h"
#include "frontend/terraform/load/file_names.h"
#include "ir/base/path.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/repository.h"
#include "ir/functions/glob.h"
#include "tools/driver/compile/backend_scan.h"
#include "tools/driver/compile/language.h"
#include "tools/driver/compile/remembered.h"
#include "tools/driver/compile/roots_block.h"
#include "tools/driver/compile/work_tree.h"
#include "tools/driver/compile/workspaces.h"

namespace pravo::driver {

namespace {

// Anyone can put a file into `/tmp`, and it must not select a state. A volume with a clone may have the same mode.
bool is_shared_directory(const std::string& directory) {
  std::error_code ignored;
  return (std::filesystem::status(directory, ignored).permissions() & std::filesystem::perms::sticky_bit) !=
             std::filesystem::perms::none &&
         !is_work_tree_top(directory);
}

// Those whose settings reach a root: its own directory, and then the ones above it within its work tree.
std::vector<std::string> enclosing_directories(const std::string& directory) {
  std::vector<std::string> out;
  for (std::filesystem::path top = directory; top.has_relative_path() && !is_shared_directory(top);
       top = top.parent_path()) {
    out.push_back(top);
    if (is_work_tree_top(top)) break;
  }
  return out;
}

FileId add_source_once(SourceManager& sources, std::string_view name, std::string_view text) {
  for (uint32_t i = 0; i < sources.size(); ++i)
    if (sources.name(FileId(i)) == name && sources.text(FileId(i)) == text) return FileId(i);
  return sources.add(std::string(name), std::string(text));
}

std::optional<RootEnvironment> find_common_backend(const RootDescription& root) {
  std::optional<RootEnvironment> out;
  bool has_workspaces = false;
  for (const auto* list : {&root.environments, &root.samples}) {
    for (const RootEnvironment& one : *list) {
      if (!out)
        out = {.name = "",
               .backend_files = one.backend_files,
               .backend_values = one.backend_values,
               .header = one.header,
               .is_only_backend = true};
      if (one.backend_files != out->backend_files || one.backend_values != out->backend_values) return std::nullopt;
      has_workspaces |= !one.workspace.empty();
    }
  }
  return has_workspaces ? out : std::nullopt;
}

struct RootDescriber {
  void read_files() {
    for (const std::string& top : enclosing_directories(directory)) read_file_in(top);
  }

  void read_file_in(const std::string& top) {
    // A file with other settings stops no run below it. A zero byte is a sign of UTF-16.
    static const RE2 kDescribes(
        R"((^|[\r\n]|\xBF|\*/)[ \t]*(roots?[ \t"]|external_states|secret_name|public_name)|\x00)", RE2::Latin1);
    const std::string path = load::join_path(top, settings::kSettingsFileName);
    if (load::file_kind(path) != load::FileKind::Regular) return;
    const load::FileText read = load::read_file(path);
    if (!read.error.empty()) diags.emit({}, diag::FileUnreadable, relative_path(directory, path), read.error);
    const bool describes = RE2::PartialMatch(read.text, kDescribes);
    const bool may_list = top == directory && read.text.find("environment") != std::string::npos;
    const bool may_exclude = read.text.find("exclude") != std::string::npos;
    static const RE2 kIsInherited(R"(\b(strict|protect_data|data_types)\s*=)", RE2::Latin1);
    const bool may_pass_on = top != directory && RE2::PartialMatch(read.text, kIsInherited) && !has_sources(top);
    if (!describes && !may_list && !may_exclude && !may_pass_on) return;
    const FileId file = add_source_once(sources, relative_path(directory, path), read.text);
    if (may_pass_on) {
      const size_t errors = diags.error_count();
      const settings::PlanSettings plan = settings::read_plan_settings(sources, file, names, diags);
      if (!out.inherited_strict) out.inherited_strict = plan.strict;
      if (!out.inherited_protect_data) out.inherited_protect_data = plan.protect_data;
      std::ranges::copy(plan.data_types, std::back_inserter(out.inherited_data_types));
      if (diags.error_count() > errors) return;
    }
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
    out.secret_names.secret.insert(declared.secret_names.begin(), declared.secret_names.end());
    for (const std::string& name : declared.public_names)
      if (!out.secret_names.secret.contains(name)) out.secret_names.plain.insert(name);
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
        load::file_kind(load::join_path(directory, load::kUnitFile)) != load::FileKind::Missing)
      return false;
    for (const settings::RootsBlock& block : blocks)
      is_named |= top != directory && (block.pattern + '/').starts_with(path + '/');
    const auto matches = [&](const settings::RootsBlock& block) {
      return path == "." ? block.pattern == "." || block.pattern == "**"
                         : functions::glob_match(block.pattern, path) == functions::GlobMatch::Yes;
    };
    const auto last = std::find_if(blocks.rbegin(), blocks.rend(), matches);
    if (last == blocks.rend()) return false;
    std::vector<const settings::RootsBlock*> chosen;
    for (const settings::RootsBlock& block : blocks) {
      if (block.arguments.value("environments") && !last->arguments.value("environments") && matches(block))
        diags
            .emit(last->header, diag::InvalidRootsSetting,
                  fmt::format("this block would take the environments of `{}` away", path))
            .note(block.header, "it replaces this one")
            .help("repeat the settings that the root needs, or write `environments = null`");
      if (block.pattern == last->pattern) chosen.push_back(&block);
    }
    out.top = top;
    if (evaluates) evaluate_roots_blocks(chosen, directory, option, sources, names, diags, out);
    return true;
  }

  std::string directory;
  SourceManager& sources;
  Names& names;
  bool evaluates = true;
  std::string option{};
  bool is_named = false;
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

RootDescription describe_root(const std::string& directory, SourceManager& sources, Names& names, Diagnostics& diags,
                              const std::string& option) {
  RootDescriber describer{load::real_path(directory).value_or(""), sources, names, /*evaluates=*/true, option};
  describer.read_files();
  if (describer.diags.has_errors()) {
    describer.out.environments.clear();
    describer.out.patterns.clear();
    describer.out.samples.clear();
  }
  std::string initial;
  for (RootEnvironment& one : describer.out.environments) {
    if (one.name.empty() || !one.workspace.empty()) continue;
    if (initial.empty()) initial = initial_workspace(describer.directory);
    one.initial_workspace = initial;
  }
  describer.out.common_backend = find_common_backend(describer.out);
  describer.out.has_diagnostics = !describer.diags.empty();
  diags.append(std::move(describer.diags));
  return std::move(describer.out);
}

SourceRange RootDescription::range_in(SourceManager& target, SourceRange range) const {
  if (sources != nullptr && range.valid())
    range.file = add_source_once(target, sources->name(range.file), sources->text(range.file));
  return range;
}

std::shared_ptr<const RootDescription> description_of(const std::string& directory, const std::string& option) {
  static Remembered<RootDescription> descriptions;
  const std::string real = load::real_path(directory).value_or("");
  const auto described_for = [&](const std::string& name) {
    return descriptions.get(name + real, [&] {
      const auto sources = std::make_shared<SourceManager>();
      Names names;
      Diagnostics ignored;
      RootDescription out = describe_root(real, *sources, names, ignored, name);
      out.sources = sources;
      return out;
    });
  };
  const std::shared_ptr<const RootDescription> listed = described_for("");
  return matching_pattern(*listed, option).empty() ? listed : described_for(option);
}

FileId describing_file(const std::string& directory, SourceManager& sources, Names& names) {
  RootDescriber describer{load::real_path(directory).value_or(""), sources, names, /*evaluates=*/false};
  describer.read_files();
  return describer.out.file;
}

bool is_named_in_settings(const std::string& directory) {
  SourceManager sources;
  Names names;
  RootDescriber describer{directory, sources, names, /*evaluates=*/false};
  describer.read_files();
  return describer.is_named;
}

std::vector<std::string> inherited_entries(const std::string& directory, std::string_view name) {
  // Terragrunt copies a unit, with its own entries, into a cache that may be a clone.
  const std::string root = directory.substr(0, directory.find("/.terragrunt-cache/"));
  std::vector<std::string> out;
  for (const std::string& top : enclosing_directories(root))
    if (std::string path = load::join_path(top, name);
        top != root && load::file_kind(path) != load::FileKind::Missing && !has_sources(top))
      out.push_back(std::move(path));
  return out;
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
