#include "tools/driver/compile/choose_dialect.h"

#include <algorithm>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "frontend/settings/dialect_setting.h"
#include "frontend/settings/preflight_settings.h"
#include "frontend/terraform/load/file_system.h"
#include "frontend/terraform/load/files.h"
#include "ir/diagnostics/dialect.h"
#include "runtime/install/lock_file.h"
#include "runtime/support/visible.h"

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

}  // namespace

DialectChoice choose_dialect(const std::string& directory, const Environment& environment, SourceManager& sources,
                             Names& names, Diagnostics& diags) {
  if (const std::string keyword = environment.get(kDialectVariable); !keyword.empty()) {
    if (const std::optional<Dialect> named = parse_dialect(keyword))
      return {*named, true, fmt::format("set by `-dialect` or {}", kDialectVariable), {}};
    diags.emit({}, diag::InvalidDialect, fmt::format("`{}` in {}", printable(keyword), kDialectVariable));
  }
  const std::string path = environment.resolve(directory);
  if (std::string text = regular_file_text(path, settings::kSettingsFileName);
      text.find("dialect") != std::string::npos) {
    const FileId file = sources.add(std::string(settings::kSettingsFileName), std::move(text));
    if (const Dialect named = settings::read_dialect_setting(sources, file, names, diags); named != Dialect::NotChosen)
      return {named, true, fmt::format("set in `{}`", settings::kSettingsFileName), {}};
  }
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
