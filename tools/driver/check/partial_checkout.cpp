#include "tools/driver/check/partial_checkout.h"

#include <algorithm>
#include <string>
#include <utility>

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/terraform/index/owner.h"
#include "frontend/terraform/load/directory_files.h"
#include "ir/base/module_source.h"
#include "ir/diagnostics/finding_class.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/mistakes.h"
#include "tools/driver/compile/work_tree.h"

namespace pravo::driver {

namespace {

// The call whose package holds `path` and is not downloaded yet; else empty.
std::string absent_package(const std::string& path, const load::Module& root) {
  const std::string installed = tfindex::data_directory_of(root.canonical) + "/modules/";
  if (!path.starts_with(installed)) return {};
  const std::string name = llvm::StringRef(path).drop_front(installed.size()).split('/').first.str();
  const bool awaits_init =
      std::ranges::count(root.calls, load::ModuleStatus::NotInstalled, &load::ModuleCall::status) > 0;
  return awaits_init && load::file_kind(installed + name) == load::FileKind::Missing ? name : "";
}

// A directory that is there, and cannot be loaded for another reason, is not.
bool is_left_to_build(const std::string& path, IgnoredPaths& ignored) {
  return (load::file_kind(path) == load::FileKind::Missing || load::list_directory(path).primary.empty()) &&
         !work_tree_top(path).empty() && ignored.contains(path, true);
}

// What loading has said because the called directory is missing or empty.
bool is_about_absent_module(const Diagnostic& d, const load::ModuleCall& call) {
  if (d.kind == diag::ModuleDirectoryMissing.kind) return d.range == call.source_range;
  const auto is_in = [&](SourceRange range) {
    return range.valid() && range.file == d.range.file && range.begin <= d.range.begin && d.range.begin < range.end;
  };
  if (d.kind == diag::UnknownModuleArgument.kind)
    return std::ranges::any_of(call.arguments.attributes, is_in, &load::Attribute::range);
  return (d.kind == diag::ProviderNotExpected.kind || d.kind == diag::ProviderMismatch.kind) &&
         is_in(call.providers_range);
}

}  // namespace

void find_absent_modules(Compilation& compilation) {
  auto& modules = compilation.terraform().modules;
  IgnoredPaths ignored;
  for (load::Module& module : modules) {
    for (load::ModuleCall& call : module.calls) {
      const bool is_empty = call.status == load::ModuleStatus::Loaded && modules[call.target].files.empty();
      if (call.status != load::ModuleStatus::Broken && !is_empty) continue;
      const ModuleSource source = parse_module_source(call.source);
      if (!source.is_local()) continue;
      const std::string path = load::join_path(module.canonical, source.path);
      const std::string package = absent_package(path, compilation.terraform().root());
      const std::string submodule = absent_submodule(path, work_tree_top(module.canonical));
      const bool is_built = package.empty() && submodule.empty();
      // Only `init` fills its own directory.
      if (is_built && (path.contains("/.terraform/") || !is_left_to_build(path, ignored))) continue;
      call.status = load::ModuleStatus::NotInstalled;
      call.target = UINT32_MAX;
      for (const Diagnostic& d : compilation.diags.all())
        if (is_about_absent_module(d, call)) compilation.circumstances.refuted.insert(diagnostic_key(d));
      if (is_built) {
        compilation.diags.emit(call.source_range, diag::BuildOutputMissing,
                               fmt::format("module `{}`", compilation.names.text(call.name.id)),
                               load::join_path(module.directory, source.path));
        continue;
      }
      Diagnostics absent;
      absent
          .emit(call.source_range, diag::ModuleDirectoryMissing, load::join_path(module.directory, source.path),
                package.empty() ? fmt::format("the Git submodule `{}` is not checked out", submodule)
                                : fmt::format("module `{}` is not installed", package))
          .help(fmt::format("run `{}`; until then the module is not checked and its outputs are unknown",
                            package.empty() ? "git submodule update --init" : "pravoc init"));
      absent.set_severity(Severity::Warning);
      compilation.diags.add(absent.all().front()).doubt(Doubt::Checkout);
    }
  }
}

}  // namespace pravo::driver
