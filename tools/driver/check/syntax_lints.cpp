#include "tools/driver/check/syntax_lints.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>

#include "frontend/files/files.h"
#include "frontend/terraform/load/address.h"
#include "ir/base/module_source.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/mistakes.h"
#include "tools/driver/check/lint_settings.h"
#include "tools/driver/repository/pattern.h"

namespace pravo::driver {

namespace {

// The first `terraform` block, else the first block of `main.tf` or of the first file.
SourceRange place_for_settings(const Compilation& c, const load::Module& module) {
  SourceRange place;
  for (const hcl::SyntaxTree& tree : c.terraform().trees) {
    if (!tree.root || std::ranges::count(module.files, tree.file) == 0) continue;
    for (uint32_t i = 0; i < tree.child_count(tree.root); ++i) {
      const hcl::NodeId item = tree.child(tree.root, i);
      if (tree.child_count(item) == 0) continue;
      const SourceRange name = tree.range(tree.child(item, 0));
      if (llvm::StringRef(c.sources.text(name)).trim('"') == "terraform") return name;
      if (!place.valid() || (i == 0 && repository::last_name(c.sources.name(tree.file)) == "main.tf")) place = name;
    }
  }
  return place;
}

void require_language_version(Compilation& c, const load::Module& module) {
  if (!module.required_versions.empty()) return;
  if (const SourceRange place = place_for_settings(c, module); place.valid())
    c.diags.emit(place, diag::MissingRequiredVersion);
}

// Each local name with its first use.
std::map<std::string_view, SourceRange> used_provider_names(const Compilation& c, const load::Module& module) {
  std::map<std::string_view, SourceRange> uses;
  for (const load::ProviderConfig& provider : module.providers)
    uses.try_emplace(c.names.text(provider.local_name.id), provider.header);
  for (const load::Resource& resource : module.resources) {
    const std::string_view type = c.names.text(resource.type.id);
    uses.try_emplace(
        resource.provider ? c.names.text(resource.provider->local_name.id) : type.substr(0, type.find('_')),
        resource.header);
  }
  for (const load::ModuleCall& call : module.calls)
    for (const auto& [inner, outer] : call.providers) uses.try_emplace(c.names.text(outer.local_name.id), call.header);
  for (const load::RequiredProvider& required : module.required_providers) {
    const std::string_view name = c.names.text(required.local_name.id);
    const std::string function = fmt::format("provider::{}::", name);
    const auto calls_it = [&](FileId file) { return c.sources.text(file).find(function) != std::string_view::npos; };
    if (!uses.contains(name) && std::ranges::any_of(module.files, calls_it)) uses.emplace(name, required.range);
  }
  return uses;
}

void require_provider_versions(Compilation& c, const load::Module& module) {
  for (const auto& [name, use] : used_provider_names(c, module)) {
    if (module.provider_address(name, c.names) == load::kBuiltinTerraform) continue;
    const auto required = std::ranges::find(module.required_providers, name, [&](const load::RequiredProvider& entry) {
      return c.names.text(entry.local_name.id);
    });
    if (required == module.required_providers.end()) {
      c.diags.emit(use, diag::IncompleteProviderRequirement, name, "entry");
      continue;
    }
    // RequiredProvider::source also holds an address that is only implied.
    const bool has_source = c.sources.text(required->range).find("source") != std::string_view::npos;
    const bool has_version = !required->version_constraints.empty() || required->computed_version;
    if (has_source && has_version) continue;
    const char* const missing = has_version ? "`source`" : "`version`";
    c.diags.emit(required->range, diag::IncompleteProviderRequirement, name,
                 has_source || has_version ? missing : "`source` and no `version`");
  }
}

void require_module_versions(Compilation& c, const load::Module& module) {
  for (const load::ModuleCall& call : module.calls)
    if (!call.version_range.valid() && parse_module_source(call.source).is_registry())
      c.diags.emit(call.header, diag::MissingModuleVersion, c.names.text(call.name.id));
}

// The messages do not quote a source, which may hold a password.
void require_pinned_sources(Compilation& c, const load::Module& module) {
  constexpr std::string_view kDefaultBranches[] = {"main", "master", "default", "develop"};
  for (const load::ModuleCall& call : module.calls) {
    const ModuleSource source = parse_module_source(call.source);
    if (source.getter != "git" && source.getter != "hg") continue;
    const std::string revision = source.parameter(source.parameter("ref").empty() ? "rev" : "ref");
    if (!revision.empty() && std::ranges::count(kDefaultBranches, revision) == 0) continue;
    c.diags.emit(call.source_range, diag::UnpinnedModuleSource, c.names.text(call.name.id),
                 revision.empty() ? "names no revision" : fmt::format("follows the branch `{}`", revision),
                 source.getter == "hg" ? "rev" : "ref");
  }
}

void require_variable_types(Compilation& c, const load::Module& module) {
  for (const load::Variable& variable : module.variables)
    if (!variable.type_expr) c.diags.emit(variable.header, diag::UntypedVariable, c.names.text(variable.name.id));
}

void report_empty_object_types(Compilation& c, const load::Module& module) {
  for (const load::Variable& variable : module.variables)
    if (const Type& type = variable.type.type;
        variable.type_expr && type.kind() == TypeKind::Object && type.elements().empty())
      c.diags.emit(variable.type_expr.range(), diag::EmptyObjectType, c.names.text(variable.name.id));
}

void report_unused_providers(Compilation& c, const load::Module& module) {
  // What has an error may have been dropped with its uses.
  if (module.providers.empty() || c.diags.has_errors()) return;
  std::set<std::pair<NameId, NameId>> used;
  const auto use = [&](const std::optional<load::ProviderRef>& provider) {
    if (provider) used.emplace(provider->local_name.id, provider->alias.id);
  };
  for (const load::Resource& resource : module.resources) use(resource.provider);
  for (const load::Import& import : module.imports) use(import.provider);
  for (const load::ModuleCall& call : module.calls)
    for (const auto& [inner, outer] : call.providers) use(outer);
  for (const load::ProviderConfig& provider : module.providers) {
    if (!provider.alias.id.valid() || used.contains({provider.local_name.id, provider.alias.id})) continue;
    const std::string name =
        fmt::format("{}.{}", c.names.text(provider.local_name.id), c.names.text(provider.alias.id));
    c.diags.emit(provider.header, diag::UnusedProvider, name).subject(name);
  }
}

struct SyntaxLint {
  DiagnosticKind kind;
  std::string_view tflint_rule;  // of a convention; empty: the lint always applies
  void (*check)(Compilation&, const load::Module&);
};

constexpr SyntaxLint kSyntaxLints[] = {
    {diag::EmptyObjectType.kind, "", report_empty_object_types},
    {diag::UnusedProvider.kind, "", report_unused_providers},
    {diag::MissingRequiredVersion.kind, "terraform_required_version", require_language_version},
    {diag::IncompleteProviderRequirement.kind, "terraform_required_providers", require_provider_versions},
    {diag::MissingModuleVersion.kind, "terraform_module_version", require_module_versions},
    {diag::UnpinnedModuleSource.kind, "terraform_module_pinned_source", require_pinned_sources},
    {diag::UntypedVariable.kind, "terraform_typed_variables", require_variable_types},
};

}  // namespace

void run_syntax_lints(Compilation& compilation) {
  const load::Configuration& configuration = compilation.terraform();
  const std::string& root = configuration.root().canonical;
  const std::string installed = load::join_path(root, compilation.environment.get("TF_DATA_DIR", ".terraform"));
  // apply_suppressions() reports the errors of the settings.
  SourceManager sources;
  Names names;
  Diagnostics reported_later;
  LintSettings settings(root, sources, names, reported_later);
  for (const load::Module& module : configuration.modules) {
    if (module.files.empty() || repository::is_within(module.canonical, installed) ||
        repository::is_within(load::join_path(root, module.directory), installed))
      continue;
    for (const SyntaxLint& lint : kSyntaxLints)
      if (lint.tflint_rule.empty() || settings.is_enabled(module.canonical, diagnostic_id(lint.kind), lint.tflint_rule))
        lint.check(compilation, module);
  }
}

}  // namespace pravo::driver
