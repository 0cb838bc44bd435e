#include "tools/driver/run/policies.h"

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <set>
#include <string_view>
#include <system_error>

#include <llvm/ADT/StringRef.h>

#include "frontend/cue/policy/marker.h"
#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "ir/base/path.h"
#include "ir/diagnostics/commands.h"
#include "ir/schema/builtin_schemas.h"
#include "runtime/exec/plan/staging/endangered_objects.h"
#include "runtime/support/digest.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/root_description.h"
#include "tools/driver/run/plan_document.h"

namespace pravo::driver {

namespace {

constexpr std::string_view kPolicyDirectory = "policy";

// Sorted, with the directory in front. Like `cue`, it skips names that start with a dot or an underscore.
std::vector<std::string> entries_in(const std::string& directory, const Environment& environment,
                                    std::error_code& error) {
  std::vector<std::string> files;
  for (std::filesystem::directory_iterator it(environment.resolve(directory), error), end; !error && it != end;
       it.increment(error))
    if (const std::string name = it->path().filename(); name[0] != '.' && name[0] != '_')
      files.push_back(load::join_path(directory, name));
  std::ranges::sort(files);
  return files;
}

cue::PolicyMarker marker_of_file(const std::string& path, const Compilation& c) {
  const std::string file = c.environment.resolve(path);
  std::error_code ignored;
  return std::filesystem::is_regular_file(file, ignored) ? cue::find_policy_marker(load::read_file(file).text)
                                                         : cue::PolicyMarker::Absent;
}

// Reports those that are policies under a name such as `a.CUE`, or `a.cue.txt` as some editors save it.
std::vector<std::string> cue_files_in(const std::string& directory, Compilation& c, std::error_code& error) {
  std::vector<std::string> files;
  for (std::string& path : entries_in(directory, c.environment, error)) {
    const std::string lower = llvm::StringRef(path).rtrim().lower();
    if (path.ends_with(".cue"))
      files.push_back(std::move(path));
    else if ((lower.ends_with(".cue") || lower.ends_with(".cue.txt")) &&
             marker_of_file(path, c) != cue::PolicyMarker::Absent)
      c.diags.emit({}, diag::PolicyUnreadable, printable(path), "its name does not end with `.cue`")
          .help("rename the file");
    else if (!lower.ends_with(".md") && !lower.ends_with('~') && marker_of_file(path, c) == cue::PolicyMarker::Present)
      c.diags.emit({}, diag::PolicySkipped, printable(path), "its name does not end with `.cue`")
          .help("rename the file, or start its name with `_` to turn it off");
  }
  return files;
}

// Beside a specification every file is one, unless the specification imports it. Elsewhere the directory may belong to
// another tool, so each policy has to say that it is one.
bool is_implied_policy(const std::string& path, bool needs_marker, Compilation& c) {
  if (!needs_marker &&
      std::ranges::none_of(c.configuration->files(), [&](FileId id) { return c.sources.name(id) == path; }))
    return true;
  const load::FileText file = load::read_file(c.environment.resolve(path));
  const cue::PolicyMarker marker = cue::find_policy_marker(file.text);
  if (!file.error.empty())
    c.diags.emit({}, diag::PolicyUnreadable, printable(path), file.error);
  else if (needs_marker && llvm::StringRef(file.text).trim().empty())
    c.diags.emit({}, diag::PolicyUnreadable, printable(path), "it is empty").help("restore or remove the file");
  else if (marker == cue::PolicyMarker::Misspelt)
    c.diags.emit({}, diag::PolicyUnreadable, printable(path), "its attribute is misspelt")
        .help("write it exactly as `@pravo(policy)`");
  else if (marker == cue::PolicyMarker::Forgotten && needs_marker)
    c.diags.emit({}, diag::PolicySkipped, printable(path), "it lacks the attribute `@pravo(policy)`")
        .help("add the attribute, or move a file of another tool out of `policy`");
  return marker == cue::PolicyMarker::Present;
}

// Such a directory may be meant for -policy, so this is no error.
void warn_of_misnamed_directories(Compilation& c) {
  std::error_code ignored;
  for (const std::string& entry : entries_in(".", c.environment, ignored)) {
    const std::string name = std::filesystem::path(entry).filename();
    if (closest_name(llvm::StringRef(name).lower(), {kPolicyDirectory, "policies"}).empty() ||
        std::filesystem::equivalent(c.environment.resolve(name), c.environment.resolve(kPolicyDirectory), ignored))
      continue;
    for (const std::string& path : entries_in(name, c.environment, ignored))
      if (path.ends_with(".cue") && marker_of_file(path, c) != cue::PolicyMarker::Absent)
        c.diags.emit({}, diag::PolicySkipped, printable(path), "its directory is not `policy`")
            .help("rename the directory, or name it with `-policy`");
  }
}

// These too may be meant for -policy.
void warn_of_nested_policies(const std::string& directory, Compilation& c) {
  std::error_code ignored;
  for (const std::string& inner : entries_in(directory, c.environment, ignored)) {
    if (std::filesystem::is_symlink(c.environment.resolve(inner), ignored)) continue;
    for (const std::string& path : entries_in(inner, c.environment, ignored))
      if (path.ends_with(".cue") && marker_of_file(path, c) == cue::PolicyMarker::Present)
        c.diags.emit({}, diag::PolicySkipped, printable(path), "the directories in `policy` are not searched")
            .help("move the file up, or name it with `-policy`");
    warn_of_nested_policies(inner, c);
  }
}

// The root's own, and then those above it.
std::vector<std::string> policy_directories(const Compilation& c) {
  const std::string root = load::real_path(c.environment.resolve(".")).value_or("");
  std::vector<std::string> out{std::string(kPolicyDirectory)};
  for (const std::string& directory : inherited_entries(root, "policy")) out.push_back(relative_path(root, directory));
  return out;
}

std::vector<std::string> files_of_policy_directory(const std::string& directory, Compilation& c) {
  std::error_code error;
  std::vector<std::string> files = cue_files_in(directory, c, error);
  const bool dangling = error == std::errc::no_such_file_or_directory &&
                        std::filesystem::is_symlink(c.environment.resolve(directory), error);
  if (dangling) error = std::make_error_code(std::errc::no_such_file_or_directory);
  if (dangling || (error && error != std::errc::no_such_file_or_directory && error != std::errc::not_a_directory))
    c.diags.emit({}, diag::PolicyUnreadable, directory, load::system_error(error.value()));
  return files;
}

std::vector<std::string> named_policies(const std::string& path, Compilation& c) {
  std::error_code error;
  const std::filesystem::file_status status = std::filesystem::status(c.environment.resolve(path), error);
  if (!error && !std::filesystem::is_directory(status)) return {path};
  std::vector<std::string> files;
  if (!error) files = cue_files_in(path, c, error);
  if (error || files.empty())
    c.diags.emit({}, diag::PolicyUnreadable, printable(path),
                 error ? load::system_error(error.value()) : "the directory has no .cue files");
  return files;
}

std::vector<const ProviderSchema*> schemas_in_use(const Compilation& c) {
  std::set<std::string> addresses;
  for (const frontend::ProviderRequirement& provider : c.configuration->providers(false))
    addresses.insert(provider.address);
  std::vector<const ProviderSchema*> schemas{&storing_builtin_provider()};
  for (const std::string& address : addresses)
    if (const ProviderSchema* schema = c.schemas->find(address)) schemas.push_back(schema);
  return schemas;
}

}  // namespace

void Policies::load(const std::vector<std::string>& named, Compilation& compilation) {
  const auto normal = [&](const std::string& path) {
    return load::real_path(compilation.environment.resolve(path)).value_or(path);
  };
  std::vector<std::string> required;
  for (const std::string& path : named)
    std::ranges::move(named_policies(path, compilation), std::back_inserter(required));
  if (named.empty()) warn_of_misnamed_directories(compilation);
  std::vector<std::string> paths;
  for (const std::string& directory : policy_directories(compilation)) {
    if (named.empty()) warn_of_nested_policies(directory, compilation);
    const bool needs_marker = !compilation.is_specification() || directory != kPolicyDirectory;
    for (std::string& path : files_of_policy_directory(directory, compilation))
      if (std::ranges::count(required, normal(path), normal) > 0 || is_implied_policy(path, needs_marker, compilation))
        paths.push_back(std::move(path));
  }
  paths.insert(paths.end(), required.begin(), required.end());
  std::set<std::string> seen;
  std::vector<cue::Policy> loaded;
  const auto first_file = static_cast<uint32_t>(compilation.sources.size());
  for (const std::string& path : paths)
    if (seen.insert(normal(path)).second)
      loaded.emplace_back(path, compilation.environment, compilation.sources, compilation.diags);
  if (loaded.empty()) return;
  for (uint32_t file = first_file; file < compilation.sources.size(); ++file)
    digests_.insert(runtime::sha256_hex(compilation.sources.text(FileId(file))));
  const std::vector<const ProviderSchema*> schemas = schemas_in_use(compilation);
  for (const cue::Policy& policy : loaded) {
    const bool library = std::ranges::any_of(loaded, [&](const cue::Policy& other) { return other.imports(policy); });
    if (policy.check_rules(library, schemas, compilation.diags)) policies_.push_back(policy);
  }
}

bool Policies::accept(const runtime::Plan& plan, const Environment& environment, runtime::RegistrySchemas& schemas,
                      Diagnostics& diags) {
  if (policies_.empty()) return true;
  const runtime::PlanSources sources = document_sources(plan, environment, schemas.registry());
  if (!judge(plan_document(plan, sources, schemas, {}), diags)) return false;
  const std::vector<runtime::InstanceChange> endangered = runtime::endangered_objects(plan, schemas);
  Diagnostics refusals;
  if (endangered.empty() || judge(plan_document(plan, sources, schemas, endangered), refusals)) return true;
  for (const Diagnostic& d : refusals.all())
    diags.add(d).note({},
                      "a deferred object counts as replaced, with its recorded values, if this round destroys its "
                      "dependency or leaves its replacement to a later round");
  return false;
}

bool Policies::judge(const Result<Value>& document, Diagnostics& diags) {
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
