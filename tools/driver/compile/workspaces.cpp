#include "tools/driver/compile/workspaces.h"

#include <algorithm>
#include <cctype>
#include <cstdlib>
#include <filesystem>

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/text_encoding.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/repository.h"
#include "runtime/support/file_io.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/selected_environment.h"

namespace pravo::driver {

namespace {

std::string directory_of_workspace(const load::LocalBackend& backend, std::string_view name) {
  return fmt::format("{}/{}", backend.workspace_dir, name);
}

bool fail(std::string_view what, const std::error_code& error, Diagnostics& diags) {
  if (!error) return true;
  diags.emit({}, diag::WorkspaceNotWritten, what, runtime::error_text(error.value()));
  return false;
}

}  // namespace

std::string data_directory(const Environment& environment) {
  return environment.resolve(environment.get("TF_DATA_DIR", ".terraform"));
}

bool workspace_is_overridden(const Environment& environment) { return !environment.get("TF_WORKSPACE").empty(); }

std::string current_workspace(const Environment& environment) {
  if (const auto selected = selected_environment(environment); selected && !selected->fixed_workspace().empty())
    return selected->fixed_workspace();
  const std::string name = chosen_workspace(environment);
  return name.empty() ? "default" : name;
}

std::string chosen_workspace(const Environment& environment) {
  if (std::string name = environment.get("TF_WORKSPACE"); !name.empty()) return name;
  const auto text = runtime::read_file(data_directory(environment) + "/environment");
  const std::string_view contents = text ? without_byte_order_mark(*text) : "";
  return llvm::StringRef(contents).ltrim().split('\n').first.rtrim().str();
}

std::optional<std::string> selected_workspace(std::string_view tag, const std::vector<std::string>& tags,
                                              const Environment& environment, Diagnostics& diags) {
  if (tag.empty()) return current_workspace(environment);
  const auto refuse = [&](std::string_view fact, std::string help) {
    diags.emit({}, diag::WorkspaceTag, fmt::format("the tag `{}` selects the workspace, but {}", printable(tag), fact))
        .help(std::move(help));
    return std::nullopt;
  };
  const std::string start = fmt::format("{}=", tag);
  std::optional<std::string> name;
  std::vector<std::string> all = selected_environment(environment).value_or(RootEnvironment()).tags;
  all.insert(all.end(), tags.begin(), tags.end());
  for (const std::string& given : all) {
    if (!given.starts_with(start)) continue;
    if (name && start + *name != given) return refuse("it has two values", "pass one of them");
    name = given.substr(start.size());
  }
  if (!name) return refuse("it is not set", fmt::format("pass `-t {}=NAME`", printable(tag)));
  if (!is_workspace_name(*name))
    return refuse("its value is not a valid name", "a name may contain letters, digits and `-_.~$&+=:@`");
  if (const std::string forced = environment.get("TF_WORKSPACE"); !forced.empty() && forced != *name)
    return refuse(fmt::format("TF_WORKSPACE is `{}` and not `{}`", printable(forced), *name), "unset TF_WORKSPACE");
  return name;
}

bool choose_workspace(std::string_view name, const Environment& environment, Diagnostics& diags) {
  if (const auto selected = selected_environment(environment); selected && !selected->fixed_workspace().empty() &&
                                                               has_environment_option(environment) &&
                                                               name != selected->fixed_workspace()) {
    diags
        .emit({}, diag::EnvironmentConflict,
              fmt::format("`pravoc.hcl` selects the workspace `{}`", selected->fixed_workspace()))
        .help("omit `-environment` and PRAVO_ENVIRONMENT, or name an environment with the other workspace");
    return false;
  }
  std::string directory = data_directory(environment);
  std::error_code error;
  std::filesystem::create_directories(directory, error);
  std::string path = directory + "/environment";
  const int code = error ? error.value() : runtime::write_file_atomic(path, name, {.new_mode = 0644}).error_or({}).code;
  if (code == 0) return true;
  diags.emit({}, diag::WorkspaceNotWritten, path, runtime::error_text(code))
      .help(fmt::format("the workspace exists, but is not selected; set TF_WORKSPACE={} instead", name));
  return false;
}

bool is_workspace_name(std::string_view name) {
  constexpr std::string_view kOthers = "-_.~$&+=:@";
  return !name.empty() && name != "." && name != ".." && std::all_of(name.begin(), name.end(), [&](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || kOthers.find(c) != std::string_view::npos;
  });
}

load::LocalBackend specification_backend() { return {"pravo.state", "pravo.state.d"}; }

std::string workspace_state_path(const load::LocalBackend& backend, std::string_view name) {
  if (name == "default") return backend.path;
  return directory_of_workspace(backend, name) +
         (backend == specification_backend() ? "/pravo.state" : "/terraform.tfstate");
}

std::vector<std::string> workspace_names(const load::LocalBackend& backend) {
  std::vector<std::string> names;
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator(backend.workspace_dir, ignored))
    if (std::string name = entry.path().filename(); entry.is_directory(ignored) && name != "default")
      names.push_back(std::move(name));
  std::sort(names.begin(), names.end());
  names.insert(names.begin(), "default");
  return names;
}

bool make_workspace(const load::LocalBackend& backend, std::string_view name, Diagnostics& diags) {
  std::string path = directory_of_workspace(backend, name);
  std::error_code error;
  std::filesystem::create_directories(path, error);
  return fail(path, error, diags);
}

bool remove_workspace(const load::LocalBackend& backend, std::string_view name, Diagnostics& diags) {
  std::string path = directory_of_workspace(backend, name);
  std::error_code error;
  std::filesystem::remove_all(path, error);
  return fail(path, error, diags);
}

}  // namespace pravo::driver
