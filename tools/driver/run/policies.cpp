#include "tools/driver/run/policies.h"

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <set>
#include <string_view>
#include <system_error>

#include "frontend/cue/load/package.h"
#include "frontend/terraform/load/files.h"
#include "ir/diagnostics/commands.h"
#include "runtime/support/visible.h"
#include "tools/driver/run/plan_document.h"

namespace pravo::driver {

namespace {

constexpr std::string_view kPolicyDirectory = "policy";

// Sorted, with the directory in front. Like `cue`, it skips names that start with a dot or an underscore.
std::vector<std::string> cue_files_in(const std::string& directory, const Environment& environment,
                                      std::error_code& error) {
  std::vector<std::string> files;
  for (std::filesystem::directory_iterator it(environment.resolve(directory), error), end; !error && it != end;
       it.increment(error))
    if (const std::string name = it->path().filename(); name.ends_with(".cue") && name[0] != '.' && name[0] != '_')
      files.push_back(load::join_path(directory, name));
  std::ranges::sort(files);
  return files;
}

// Beside a Terraform configuration the directory may belong to another tool, so each policy has to say that it is
// one. Beside a specification every file is one, unless the specification imports it.
bool is_implied_policy(const std::string& path, Compilation& c) {
  const load::FileText file = load::read_file(c.environment.resolve(path));
  // Not parsed: a broken policy must refuse, and another tool's file must not be judged at all.
  std::string compact = file.text;
  std::erase_if(compact, [](char byte) { return byte == ' ' || byte == '\t' || byte == '\0'; });  // NUL: in UTF-16
  if (cue::mentions(compact, "@pravo(policy")) return true;
  if (c.is_specification())
    return std::ranges::none_of(c.configuration->files(), [&](FileId id) { return c.sources.name(id) == path; });
  if (!file.error.empty()) c.diags.emit({}, diag::PolicySkipped, printable(path), file.error);
  return false;
}

std::vector<std::string> implied_policies(Compilation& c) {
  const std::string directory(kPolicyDirectory);
  std::error_code error;
  std::vector<std::string> files = cue_files_in(directory, c.environment, error);
  const bool dangling = error == std::errc::no_such_file_or_directory &&
                        std::filesystem::is_symlink(c.environment.resolve(directory), error);
  if (dangling) error = std::make_error_code(std::errc::no_such_file_or_directory);
  if (dangling || (error && error != std::errc::no_such_file_or_directory && error != std::errc::not_a_directory)) {
    if (c.is_specification())
      c.diags.emit({}, diag::PolicyUnreadable, directory, load::system_error(error.value()));
    else
      c.diags.emit({}, diag::PolicySkipped, directory, load::system_error(error.value()));
  }
  std::erase_if(files, [&](const std::string& path) { return !is_implied_policy(path, c); });
  return files;
}

std::vector<std::string> named_policies(const std::string& path, Compilation& c) {
  std::error_code error;
  const std::filesystem::file_status status = std::filesystem::status(c.environment.resolve(path), error);
  if (!error && !std::filesystem::is_directory(status)) return {path};
  std::vector<std::string> files;
  if (!error) files = cue_files_in(path, c.environment, error);
  if (error || files.empty())
    c.diags.emit({}, diag::PolicyUnreadable, printable(path),
                 error ? load::system_error(error.value()) : "the directory has no .cue files");
  return files;
}

}  // namespace

void Policies::load(const std::vector<std::string>& named, Compilation& compilation) {
  std::vector<std::string> paths = implied_policies(compilation);
  for (const std::string& path : named) std::ranges::move(named_policies(path, compilation), std::back_inserter(paths));
  std::set<std::filesystem::path> seen;
  for (const std::string& path : paths)
    if (seen.insert(std::filesystem::path(path).lexically_normal()).second)
      policies_.emplace_back(path, compilation.environment, compilation.sources, compilation.diags);
}

bool Policies::accept(const runtime::Plan& plan, runtime::RegistrySchemas& schemas, Diagnostics& diags) {
  if (policies_.empty()) return true;
  const Result<Value> document = plan_document(plan, schemas);
  const size_t errors = diags.error_count();
  for (cue::Policy& policy : policies_) {
    if (document.ok())
      policy.judge(*document, diags);
    else
      diags.emit({}, diag::PolicyFailed, printable(policy.name()), "the plan document is too large or too deep");
  }
  return diags.error_count() == errors;
}

std::vector<std::string> Policies::names() const {
  std::vector<std::string> names;
  names.reserve(policies_.size());
  for (const cue::Policy& policy : policies_) names.push_back(policy.name());
  return names;
}

}  // namespace pravo::driver
