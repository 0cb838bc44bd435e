#include "tools/driver/compile/preflight.h"

#include <atomic>
#include <filesystem>
#include <ranges>
#include <utility>

#include <re2/re2.h>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/settings/lifecycle_settings.h"
#include "frontend/settings/preflight_settings.h"
#include "ir/base/path.h"
#include "ir/diagnostics/load.h"
#include "runtime/preflight/constant_duplicates.h"
#include "runtime/preflight/validate_rules.h"
#include "tools/driver/compile/root_description.h"
#include "tools/driver/compile/settings_backend.h"

namespace pravo::driver {

namespace {

std::string settings_path(const Compilation& c, const std::string& directory) {
  return c.environment.resolve(load::join_path(directory, settings::kSettingsFileName));
}

// A dangling link counts, so that it is reported.
bool has_settings_file(const std::string& path) {
  std::error_code ignored;
  return load::file_kind(path) != load::FileKind::Missing || std::filesystem::is_symlink(path, ignored);
}

// All built-in rules, for a process that checks many roots. Null for the first, for which decoding only the rules of
// its resource types is faster.
std::shared_ptr<const PreflightSettings> shared_catalogues() {
  static std::atomic<bool> first{true};
  if (first.exchange(false)) return nullptr;
  static Names names;
  static const auto kCatalogues = std::make_shared<const PreflightSettings>(settings::load_catalogues(names));
  return kCatalogues;
}

std::optional<FileId> add_settings_file(Compilation& c, const std::string& directory) {
  const std::string path = settings_path(c, directory);
  if (!has_settings_file(path)) return std::nullopt;
  load::FileText file = load::read_file(path);
  if (file.error.empty()) return c.sources.add(std::string(settings::kSettingsFileName), std::move(file.text));
  c.diags.emit({}, diag::FileUnreadable, c.prefix + std::string(settings::kSettingsFileName), file.error);
  return std::nullopt;
}

std::set<std::string_view> managed_types(const Program& program) {
  std::set<std::string_view> types;
  for (const auto& body : program.bodies)
    for (const ResourceInfo& info : body->resources)
      if (info.mode == ResourceMode::Managed) types.insert(program.text(info.type));
  return types;
}

PreflightSettings load_rules(Compilation& compilation, const std::string& directory, settings::CataloguePart part,
                             std::set<std::string_view> types) {
  const Program& program = *compilation.program;
  types.merge(managed_types(program));
  const size_t errors = compilation.diags.error_count();
  const std::optional<FileId> file = add_settings_file(compilation, directory);
  PreflightSettings loaded =
      settings::load_preflight_settings(compilation.sources, file, types, part, compilation.names, compilation.diags);
  if (file) refuse_settings_backend(compilation, *file, compilation.diags);
  if (file && compilation.diags.error_count() == errors)
    preflight::validate_rules(loaded, program, *compilation.schemas, compilation.diags);
  return loaded;
}

}  // namespace

PreflightSettings load_preflight(Compilation& compilation, const std::string& directory) {
  return load_rules(compilation, directory, settings::CataloguePart::Static, {});
}

PreflightSettings load_preflight_for_run(Compilation& compilation, const std::string& directory) {
  return load_rules(compilation, directory, settings::CataloguePart::All, {});
}

PreflightSettings load_name_rules(Compilation& compilation, const Program& program) {
  Diagnostics earlier = std::exchange(compilation.diags, {});
  const auto load = [&](std::optional<FileId> file) {
    return settings::load_preflight_settings(compilation.sources, file, managed_types(program),
                                             settings::CataloguePart::All, compilation.names, compilation.diags);
  };
  PreflightSettings out = load(add_settings_file(compilation, "."));
  if (compilation.diags.has_errors()) out = load(std::nullopt);
  compilation.diags = std::move(earlier);
  std::erase_if(out.rules, [](const PreflightRule& rule) { return rule.kind != PreflightRule::Kind::MustNotExist; });
  if (out.mode != PreflightMode::Off) out.mode = PreflightMode::Warn;
  return out;
}

void add_rules_for_state(Compilation& compilation, const std::string& directory, const runtime::State& state,
                         PreflightSettings& loaded) {
  const std::set<std::string_view> declared = managed_types(*compilation.program);
  std::set<std::string_view> others;
  state.for_each([&](const runtime::StateResource& resource) {
    if (resource.address.mode == ResourceMode::Managed && !declared.contains(resource.address.type))
      others.insert(resource.address.type);
  });
  if (others.empty()) return;
  // The first load has reported on `pravoc.hcl`.
  Diagnostics earlier = std::exchange(compilation.diags, {});
  PreflightSettings all = load_rules(compilation, directory, settings::CataloguePart::All, std::move(others));
  all.mode = loaded.mode;
  all.timeout = loaded.timeout;
  if (!std::exchange(compilation.diags, std::move(earlier)).has_errors()) loaded = std::move(all);
}

void load_lifecycle_settings(Compilation& compilation, const std::string& directory) {
  const auto load_one = [&](const std::string& path, const std::string& name, bool is_inherited) {
    load::FileText file = load::read_file(path);
    // An error in a file with other settings must not stop the commands that do not use them.
    if (!file.text.contains("lifecycle")) return;
    static const RE2 kLifecycleBlock(R"((^|[\r\n]|\xBF|\*/)[ \t]*lifecycle\b)", RE2::Latin1);
    if (!RE2::PartialMatch(file.text, kLifecycleBlock)) return;
    settings::apply_lifecycle_settings(frontend::terraform_blocks(*compilation.configuration), compilation.sources,
                                       compilation.sources.add(name, std::move(file.text)), is_inherited,
                                       compilation.names, compilation.diags);
  };
  const std::string root = load::real_path(compilation.environment.resolve(directory)).value_or("");
  if (compilation.is_terraform())
    for (const std::string& path : inherited_entries(root, settings::kSettingsFileName) | std::views::reverse)
      load_one(path, relative_path(root, path), true);
  load_one(settings_path(compilation, directory), std::string(settings::kSettingsFileName), false);
}

settings::PlanSettings load_plan_settings(Compilation& compilation, const std::string& directory) {
  load::FileText file = load::read_file(settings_path(compilation, directory));
  // With pre-flight checks off, an error in their rules must not stop a plan.
  static const RE2 kPlanBlock(R"(\bplan\s*\{|incremental|max_age|parallelism)");
  if (!RE2::PartialMatch(file.text, kPlanBlock)) return {};
  const FileId id = compilation.sources.add(std::string(settings::kSettingsFileName), std::move(file.text));
  return settings::read_plan_settings(compilation.sources, id, compilation.names, compilation.diags);
}

std::shared_ptr<const PreflightSettings> check_preflight(Compilation& compilation, const std::string& directory) {
  if (!compilation.program) return nullptr;
  auto rules = has_settings_file(settings_path(compilation, directory)) ? nullptr : shared_catalogues();
  if (rules == nullptr) rules = std::make_shared<const PreflightSettings>(load_preflight(compilation, directory));
  if (!compilation.diags.has_errors())
    preflight::report_constant_duplicates(*rules, *compilation.program, compilation.refactorings, *compilation.schemas,
                                          compilation.diags);
  return rules;
}

}  // namespace pravo::driver
