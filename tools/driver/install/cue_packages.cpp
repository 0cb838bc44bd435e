#include "tools/driver/install/cue_packages.h"

#include <filesystem>
#include <system_error>
#include <utility>

#include "frontend/cue/gen/packages.h"
#include "ir/diagnostics/commands.h"
#include "ir/schema/builtin_schemas.h"
#include "runtime/support/file_io.h"
#include "runtime/support/visible.h"
#include "tools/driver/install/requirements.h"

namespace pravo::driver {

namespace {

// A new module inside an existing one would hide that module's packages from the specification.
std::filesystem::path cue_module_root(const std::filesystem::path& directory) {
  std::error_code ignored;
  for (std::filesystem::path at = directory;; at = at.parent_path()) {
    if (std::filesystem::is_directory(at / "cue.mod", ignored)) return at;
    if (at == at.parent_path()) return directory;
  }
}

// True if the file was written.
bool write_if_changed(const std::filesystem::path& path, const std::string& text, Diagnostics& diags) {
  if (runtime::read_file(path) == text) return false;
  std::error_code made;
  std::filesystem::create_directories(path.parent_path(), made);
  const std::string fault =
      made ? made.message() : runtime::write_file_atomic(path, text, {.new_mode = 0644}).error_or({}).what;
  if (!fault.empty()) diags.emit({}, diag::PackageNotWritten, printable(path.string()), fault);
  return fault.empty();
}

}  // namespace

std::vector<std::string> write_cue_packages(const Compilation& compilation, SchemaSource& schemas, Diagnostics& diags) {
  const std::filesystem::path directory = compilation.environment.absolute_directory();
  const std::filesystem::path root = cue_module_root(directory);
  std::vector<std::string> written;
  auto write = [&](const cue::gen::GeneratedFile& file) {
    if (!diags.has_errors() && write_if_changed(root / file.path, file.text, diags))
      written.push_back((root / file.path).lexically_relative(directory));
  };
  const cue::gen::GeneratedFile module = cue::gen::module_file();
  if (std::error_code ignored; !std::filesystem::exists(std::filesystem::symlink_status(root / module.path, ignored)))
    write(module);
  write(cue::gen::pravo_package());
  for (const std::string& address : used_providers(compilation, nullptr))
    if (const ProviderSchema* schema = address == kPravoProvider ? nullptr : schemas.find(address))
      write(cue::gen::provider_package(address, *schema));
  return written;
}

}  // namespace pravo::driver
