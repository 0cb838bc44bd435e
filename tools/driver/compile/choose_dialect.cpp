#include "tools/driver/compile/choose_dialect.h"

#include <algorithm>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/settings/dialect_setting.h"
#include "frontend/settings/preflight_settings.h"
#include "frontend/terraform/load/context.h"
#include "frontend/terraform/load/directory_files.h"
#include "frontend/terraform/load/version.h"
#include "ir/diagnostics/dialect.h"
#include "runtime/install/lock/lock_file.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/root_description.h"

namespace pravo::driver {

namespace {

// Empty for a file that is missing or cannot be read, which its own reader reports.
std::string regular_file_text(const std::string& directory, std::string_view name) {
  const std::string path = load::join_path(directory, name);
  return load::file_kind(path) == load::FileKind::Regular ? load::read_file(path).text : std::string();
}

bool names_opentofu_registry(const std::string& directory) {
  return std::ranges::any_of(load::list_directory(directory).primary, [&](const std::string& name) {
    return regular_file_text(directory, name).find("\"registry.opentofu.org/") != std::string::npos;
  });
}

bool has_only_tofu_files(const std::string& directory) {
  // Listing thousands of files takes a while.
  if (load::file_kind(load::join_path(directory, "main.tf")) == load::FileKind::Regular) return false;
  const load::DirectoryFiles files = load::list_directory(directory);
  return files.empty() && !files.tofu.empty();
}

// The text is searched, not parsed: a lock file with a merge conflict still says whose it is.
DialectChoice choice_of_lock_file(const std::string& directory) {
  const std::string text = regular_file_text(directory, install::kLockFileName);
  auto locks = [&](Dialect dialect) {
    return text.find(fmt::format("provider \"{}/", default_registry(dialect))) != std::string::npos;
  };
  const bool terraform = locks(Dialect::Terraform);
  const bool opentofu = locks(Dialect::OpenTofu);
  const Dialect writer = install::lock_file_writer(text);
  DialectChoice choice;
  // Either program locks providers of the other's registry if a `source` spells out the host.
  if (writer == Dialect::OpenTofu) {
    choice.dialect = writer;
    if (terraform) choice.doubt = "the lock file has providers of Terraform's registry";
  } else if (opentofu && (terraform || (writer == Dialect::Terraform && names_opentofu_registry(directory)))) {
    choice.doubt = terraform ? "the lock file has providers of both registries"
                             : "Terraform wrote the lock file, but it has providers of OpenTofu's registry";
  } else {
    choice.dialect = opentofu ? Dialect::OpenTofu : terraform ? Dialect::Terraform : writer;
  }
  if (choice.dialect != Dialect::NotChosen)
    choice.reason = fmt::format("the lock file is {}'s", dialect_title(choice.dialect));
  return choice;
}

DialectChoice infer_dialect(const std::string& directory, const Environment& environment) {
  DialectChoice choice = choice_of_lock_file(directory);
  // A wrapper chooses the name for all directories, and the lock file is about this one.
  if (const std::optional<Dialect> link = parse_dialect(environment.get(kLinkVariable))) {
    std::string called = fmt::format("pravoc was called as `{}`", link == Dialect::OpenTofu ? "tofu" : "terraform");
    if (choice.dialect == Dialect::NotChosen) {
      choice.dialect = *link;
      choice.reason = std::move(called);
    } else if (choice.dialect != *link) {
      choice.doubt = std::move(called);
    }
  }
  return choice;
}

// The environment variable takes precedence over the root's settings file, and that over the file which describes the
// root.
std::optional<settings::TextSetting> find_setting(std::string_view variable, std::string_view argument,
                                                  const std::string& directory, const Environment& environment,
                                                  SourceManager& sources, Names& names, Diagnostics& diags) {
  if (std::string text = environment.get(variable); !text.empty()) return settings::TextSetting{std::move(text), {}};
  std::string text = regular_file_text(environment.resolve(directory), settings::kSettingsFileName);
  if (text.find(argument) != std::string::npos) {
    const FileId file = sources.add(std::string(settings::kSettingsFileName), std::move(text));
    if (auto own = settings::read_text_setting(argument, sources, file, names, diags)) return own;
  }
  // Whoever needs the environments reports their errors.
  const FileId shared = describing_file(environment.resolve(directory), sources, names);
  if (!shared.valid() || diags.has_errors()) return std::nullopt;
  return settings::read_text_setting(argument, sources, shared, names, diags);
}

std::string quote_setting(const settings::TextSetting& setting, std::string_view variable) {
  return setting.range.valid() ? load::quoted(setting.text)
                               : fmt::format("`{}` in {}", printable(setting.text), variable);
}

}  // namespace

std::string accepted_version(const std::string& directory, const Environment& environment, SourceManager& sources,
                             Names& names, Diagnostics& diags) {
  const auto setting =
      find_setting(kAcceptVersionVariable, "accept_version", directory, environment, sources, names, diags);
  if (!setting) return {};
  const std::optional<Version> version = parse_version(setting->text);
  if (version && load::can_accept_release(*version)) return version->to_string();
  diags.emit(setting->range, diag::InvalidAcceptVersion, quote_setting(*setting, kAcceptVersionVariable));
  return {};
}

DialectChoice choose_dialect(const std::string& directory, const Environment& environment, SourceManager& sources,
                             Names& names, Diagnostics& diags) {
  if (const auto setting = find_setting(kDialectVariable, "dialect", directory, environment, sources, names, diags)) {
    const std::string reason = setting->range.valid() ? fmt::format("set in `{}`", settings::kSettingsFileName)
                                                      : fmt::format("set by `-dialect` or {}", kDialectVariable);
    if (const std::optional<Dialect> named = parse_dialect(setting->text)) return {*named, true, reason, {}};
    diags.emit(setting->range, diag::InvalidDialect, quote_setting(*setting, kDialectVariable));
  }
  const std::string path = environment.resolve(directory);
  DialectChoice choice = infer_dialect(path, environment);
  if (choice.dialect != Dialect::NotChosen) return choice;
  const bool only_tofu = has_only_tofu_files(path);
  if (only_tofu) choice.dialect = Dialect::OpenTofu;
  choice.reason = only_tofu ? "the directory has only `.tofu` files" : "the default";
  return choice;
}

Dialect directory_dialect(const std::string& directory, const Environment& environment) {
  SourceManager sources;
  Names names;
  Diagnostics ignored;
  return choose_dialect(directory, environment, sources, names, ignored).dialect;
}

std::string dialect_notice(const DialectChoice& choice) {
  std::string text = fmt::format("dialect: {} ({})", dialect_title(choice.dialect), choice.reason);
  if (choice.doubt.empty()) return text;
  return fmt::format("{}, but {}; choose one with `-dialect`, {} or `dialect` in `{}`", text, choice.doubt,
                     kDialectVariable, settings::kSettingsFileName);
}

}  // namespace pravo::driver
