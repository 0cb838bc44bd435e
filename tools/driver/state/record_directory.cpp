#include "tools/driver/state/record_directory.h"

#include <filesystem>
#include <fstream>
#include <set>

#include <fmt/format.h>

#include "frontend/files/files.h"
#include "ir/diagnostics/install.h"
#include "ir/diagnostics/repository.h"
#include "tools/driver/compile/selected_environment.h"
#include "tools/driver/compile/workspaces.h"

namespace pravo::driver {

namespace {

// Beside a record: the path of its root from the `pravoc.hcl` that declares it.
constexpr std::string_view kOwnerFile = "pravoc-root";

std::string own_record_directory(const Environment& process) {
  return fmt::format("{}/environments/{}", data_directory(process), selected_name(process));
}

bool has_owner(const std::filesystem::path& directory) {
  std::error_code ignored;
  return std::filesystem::exists(directory / kOwnerFile, ignored);
}

bool has_common_backend(const Environment& process) {
  return description_of(process.resolve("."), selected_name(process))->common_backend.has_value();
}

std::vector<std::filesystem::path> separate_record_directories(const Environment& process) {
  std::vector<std::filesystem::path> out;
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator(data_directory(process) + "/environments", ignored))
    if (has_owner(entry.path())) out.push_back(entry.path());
  return out;
}

// Without a source, the record is removed. False after an error.
bool replace_record(Compilation& c, const std::filesystem::path& target, const std::filesystem::path& source = {}) {
  std::error_code error;
  std::filesystem::create_directories(target, error);
  for (const std::string_view name : {c.traits().backend_record, kOwnerFile}) {
    if (!error) std::filesystem::remove(target / name, error);
    if (!error && !source.empty() && std::filesystem::exists(source / name, error))
      std::filesystem::copy_file(source / name, target / name, error);
  }
  if (error) c.diags.emit({}, diag::BackendNotRecorded, error.message());
  return !error;
}

void join_records(Compilation& c, bool reconfigure) {
  const std::filesystem::path shared = data_directory(c.environment);
  const std::vector<std::filesystem::path> separate = separate_record_directories(c.environment);
  if (separate.empty()) return;
  std::set<std::string> texts;
  for (const std::filesystem::path& one : separate) texts.insert(load::read_file(one / c.traits().backend_record).text);
  if (has_owner(shared)) texts.insert(load::read_file(shared / c.traits().backend_record).text);
  if (texts.size() > 1 && !reconfigure) {
    c.diags.emit({}, diag::EnvironmentNotSelected, "the environments were initialized with different backend settings")
        .help(
            "pass `-environment=NAME` to initialize one, or `-reconfigure` to give them all these settings without "
            "copying any state");
    return;
  }
  if (!replace_record(c, shared, texts.size() == 1 ? separate.front() : std::filesystem::path())) return;
  for (const std::filesystem::path& one : separate) replace_record(c, one);
}

}  // namespace

std::string record_directory(const Environment& process) {
  std::string shared = data_directory(process);
  if (selected_environment(process).value_or(RootEnvironment()).name.empty()) return shared;
  std::string own = own_record_directory(process);
  if (!has_common_backend(process) || has_owner(own)) return own;
  // A record from before the declaration may have the options of another environment.
  return !has_environment_option(process) || has_owner(shared) ? shared : own;
}

void prepare_records(Compilation& compilation, bool reconfigure) {
  const Environment& process = compilation.environment;
  if (!has_common_backend(process)) return;
  if (!has_environment_option(process)) return join_records(compilation, reconfigure);
  if (record_directory(process) == data_directory(process))
    replace_record(compilation, own_record_directory(process), data_directory(process));
}

std::string environment_to_initialize(const Environment& process) {
  const bool is_shared =
      record_directory(process) == data_directory(process) && separate_record_directories(process).empty();
  return is_shared ? "" : selected_name(process);
}

void make_record_directory(const Environment& process) {
  const std::filesystem::path directory = record_directory(process);
  std::error_code ignored;
  std::filesystem::create_directories(directory, ignored);
  if (const auto root = description_of(process.resolve(".")); !root->environments.empty() || root->has_names())
    std::ofstream(directory / kOwnerFile)
        << std::filesystem::relative(process.resolve("."), root->top, ignored).string();
  if (directory == data_directory(process)) return;
  for (const char* name : {"modules", "providers"})
    std::filesystem::create_directory_symlink(std::filesystem::path("../..") / name, directory / name, ignored);
}

bool has_copied_record(const Environment& process) {
  std::string name;
  if (!std::getline(std::ifstream(std::filesystem::path(record_directory(process)) / kOwnerFile), name)) return false;
  const std::filesystem::path owner = std::filesystem::path(description_of(process.resolve("."))->top) / name;
  std::error_code ignored;
  return has_sources(owner) && !std::filesystem::equivalent(owner, process.resolve("."), ignored);
}

}  // namespace pravo::driver
