#include "tools/driver/tftest/tested_module.h"

#include <algorithm>
#include <span>

#include <fmt/format.h>

#include "frontend/terraform/load/static_expr.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/testing.h"
#include "tools/driver/compile/assumed_schemas.h"
#include "tools/driver/compile/preflight.h"
#include "tools/driver/compile/required_provider.h"
#include "tools/driver/tftest/suite_context.h"

namespace pravo::driver {

namespace {

load::Configuration& configuration_of_run(const SuiteContext& suite, const load::TestRun& run) {
  load::Configuration& main = suite.compilation->terraform();
  return run.module_range.valid() ? *main.test_modules.at(run.module) : main;
}

std::set<std::string> providers_of_modules(const load::Configuration& configuration, const Names& names) {
  std::set<std::string> out;
  for (const load::Module& module : configuration.modules) {
    std::set<std::string_view> local_names;
    for (const load::RequiredProvider& required : module.required_providers) out.insert(required.source);
    for (const load::ProviderConfig& provider : module.providers)
      local_names.insert(names.text(provider.local_name.id));
    for (const load::Resource& resource : module.resources) {
      const std::string_view type = names.text(resource.type.id);
      local_names.insert(resource.provider ? names.text(resource.provider->local_name.id)
                                           : type.substr(0, type.find('_')));
    }
    for (const std::string_view name : local_names) out.insert(module.provider_address(name, names));
  }
  return out;
}

// What the root module means by a local name. If no module uses that provider, what the first one that has the name
// means; else empty.
std::string address_of_test_provider(const load::Configuration& configuration, const std::set<std::string>& used,
                                     NameId name, const Names& names) {
  std::string address = configuration.root().provider_address(names.text(name), names);
  if (used.contains(address)) return address;
  for (const load::Module& module : configuration.modules)
    for (const load::RequiredProvider& required : module.required_providers)
      if (required.local_name.id == name) return required.source;
  return {};
}

bool mentions_alias(const load::Module& module, NameId name, NameId alias) {
  const auto is_it = [&](const auto& provider) { return provider.local_name.id == name && provider.alias.id == alias; };
  const auto is_used_by = [&](const auto& block) { return block.provider && is_it(*block.provider); };
  for (const load::RequiredProvider& required : module.required_providers)
    if (std::ranges::any_of(required.configuration_aliases, is_it)) return true;
  for (const load::ModuleCall& call : module.calls)
    for (const auto& entry : call.providers)
      if (is_it(entry.second)) return true;
  return std::ranges::any_of(module.providers, is_it) || std::ranges::any_of(module.resources, is_used_by) ||
         std::ranges::any_of(module.imports, is_used_by);
}

// The innermost node with exactly this range; invalid if there is none.
load::Expr expression_at(load::Expr within, SourceRange range) {
  const hcl::SyntaxTree& tree = *within.tree;
  load::Expr found;
  for (hcl::NodeId node = within.node; node.valid();) {
    if (tree.range(node) == range && tree.kind(node) != hcl::NodeKind::Name) found = {&tree, node};
    const hcl::NodeId parent = std::exchange(node, hcl::NodeId());
    for (uint32_t i = 0; i < tree.child_count(parent) && !node.valid(); ++i) {
      const SourceRange child = tree.range(tree.child(parent, i));
      if (child.begin <= range.begin && range.end <= child.end) node = tree.child(parent, i);
    }
  }
  return found;
}

bool is_passed_by_name(const load::TestFile& file, NameId name) {
  for (const load::TestRun& run : file.runs)
    for (const auto& entry : run.providers)
      if (entry.second.local_name.id == name && entry.first.local_name.id != name) return true;
  return false;
}

bool is_passed(const load::TestFile& file, const load::ProviderConfig& provider) {
  for (const load::TestRun& run : file.runs)
    for (const auto& entry : run.providers)
      if (entry.second.local_name.id == provider.local_name.id && entry.second.alias.id == provider.alias.id)
        return true;
  return false;
}

// Terraform accepts it, but with a misspelt alias the real provider creates the objects.
void warn_of_unused_mock(const SuiteContext& suite, const load::TestFile& file, const load::TestProvider& provider,
                         std::span<const load::Configuration* const> configurations, Diagnostics& diags) {
  const load::ProviderConfig& config = provider.config;
  const auto mentions = [&](const load::Configuration* configuration) {
    return mentions_alias(configuration->root(), config.local_name.id, config.alias.id);
  };
  if (!provider.mocked || !config.alias.valid() || is_passed(file, config) ||
      std::ranges::any_of(configurations, mentions))
    return;
  diags.emit(config.header, diag::UnusedMockAlias, suite.text(config.local_name), suite.text(config.alias));
}

void report_unexpected_provider(const Compilation& c, const load::ProviderRef& key, Diagnostics& diags) {
  Diagnostics found;
  found.emit(key.range, diag::TestProviderUnexpected, c.sources.text(key.range));
  if (c.dialect.is_opentofu()) found.set_severity(Severity::Warning);
  diags.append(std::move(found));
}

}  // namespace

bool check_provider_names(const SuiteContext& suite, const load::TestFile& file, Diagnostics& diags) {
  if (file.providers.empty()) return true;
  const Compilation& c = *suite.compilation;
  std::vector<const load::Configuration*> configurations{&c.terraform()};
  for (const auto& helper : c.terraform().test_modules) configurations.push_back(helper.get());
  std::set<std::string> used;
  std::vector<std::string_view> candidates;
  for (const load::Configuration* configuration : configurations) {
    used.merge(providers_of_modules(*configuration, c.names));
    for (const load::Module& module : configuration->modules)
      for (const load::RequiredProvider& required : module.required_providers)
        candidates.push_back(suite.text(required.local_name));
  }
  for (const std::string_view address : used) candidates.push_back(address.substr(address.rfind('/') + 1));
  bool good = true;
  for (const load::TestProvider& provider : file.providers) {
    warn_of_unused_mock(suite, file, provider, configurations, diags);
    const load::Name& name = provider.config.local_name;
    const auto uses = [&](const load::Configuration* configuration) {
      return !address_of_test_provider(*configuration, used, name.id, c.names).empty();
    };
    if (suite.text(name) == "terraform" || std::ranges::any_of(configurations, uses) ||
        is_passed_by_name(file, name.id))
      continue;
    const std::string_view meant = closest_name(suite.text(name), candidates);
    // Suites written for OpenTofu may have blocks that nothing needs.
    if (meant.empty() && c.dialect.is_opentofu()) continue;
    auto built = diags.emit(provider.config.header, diag::TestProviderUnknown, suite.text(name));
    if (!meant.empty() && meant != suite.text(name)) built.help(fmt::format("did you mean `{}`?", meant));
    good = false;
  }
  return good;
}

TestedModule& TestedModule::of(SuiteContext& suite, const load::TestRun& run) {
  load::Configuration& blocks = configuration_of_run(suite, run);
  std::unique_ptr<TestedModule>& module = suite.modules[&blocks];
  if (module == nullptr) module = std::make_unique<TestedModule>(suite, blocks);
  return *module;
}

TestedModule::TestedModule(SuiteContext& suite, load::Configuration& blocks)
    : suite_(suite), blocks_(blocks), used_providers_(providers_of_modules(blocks, suite.compilation->names)) {
  std::vector<const load::TestRun*> runs;
  for (const load::TestFile* file : suite.files)
    for (const load::TestRun& run : file->runs)
      if (&configuration_of_run(suite, run) == &blocks) {
        runs.push_back(&run);
        pass_providers(*file, run);
      }
  Compilation& c = *suite.compilation;
  scope_.emplace(blocks, c.sources, c.names, diags_, lower::LowerOptions{suite.schemas.get(), &refactorings_, true});
  refactorings_.modules.resize(program().bodies.size());
  // The passes must not see the assertions, whose names have no declaration.
  check();
  for (const load::TestRun* run : runs) lower_assertions(*run);
  for (const auto& body : program().bodies)
    for (const ResourceInfo& resource : body->resources) has_provisioners_ |= !resource.provisioners.empty();
  if (!std::ranges::all_of(runs, &load::TestRun::plan_only)) name_rules_ = load_name_rules(c, program());
}

void TestedModule::pass_providers(const load::TestFile& file, const load::TestRun& run) {
  LoweredRun& out = runs_[&run];
  if (run.providers.empty())
    for (const load::TestProvider& block : file.providers)
      pass_provider(block, block.config.local_name, block.config.alias, out);
  for (const auto& entry : run.providers) {
    const load::ProviderRef& outer = entry.second;
    const auto block = std::ranges::find_if(file.providers, [&](const load::TestProvider& provider) {
      return provider.config.local_name.id == outer.local_name.id && provider.config.alias.id == outer.alias.id;
    });
    if (block == file.providers.end())
      out.provider_errors.emit(outer.range, diag::ProviderNotConfigured, suite_.compilation->sources.text(outer.range))
          .help("declare it in a `provider` or `mock_provider` block of the test file");
    else if (!pass_provider(*block, entry.first.local_name, entry.first.alias, out))
      report_unexpected_provider(*suite_.compilation, entry.first, out.provider_errors);
  }
}

bool TestedModule::pass_provider(const load::TestProvider& block, const load::Name& name, const load::Name& alias,
                                 LoweredRun& out) {
  load::Module& root = blocks_.root();
  const std::string address = address_of_test_provider(blocks_, used_providers_, name.id, suite_.compilation->names);
  // A run must not wait for the inputs of a provider that it does not use.
  if (address.empty() || (alias.valid() && !mentions_alias(root, name.id, alias.id))) return false;
  const std::string config =
      ProviderConfigAddress{{}, address, std::string(alias.valid() ? suite_.text(alias) : "")}.to_string();
  out.providers.push_back({&block, address, config});
  const auto is_same = [&](const load::ProviderConfig& p) {
    return p.local_name.id == name.id && p.alias.id == alias.id;
  };
  if (!alias.valid() || std::ranges::any_of(root.providers, is_same)) return true;
  // An alias exists only through a block. This one is empty, and each run supplies its value.
  load::ProviderConfig& placeholder = root.providers.emplace_back();
  placeholder.local_name = name;
  placeholder.alias = alias;
  placeholder.header = block.config.header;
  placeholder.config.omit();
  expected_providers_.emplace(config, runtime::TestHooks::Provider());
  return true;
}

void TestedModule::check() {
  Compilation& c = *suite_.compilation;
  const std::unique_ptr<SchemaSource> schemas = with_builtin_schemas(*suite_.schemas, c, ".");
  passes::CheckOptions options;
  options.schemas = schemas.get();
  options.made_blocks = false;
  options.runs_next = true;
  options.deprecations = DeprecationScope::All;
  for (const NameId name : passes::check(program(), c.sources, diags_, options).marks.hidden_outputs)
    hidden_outputs_.emplace_back(program().text(name));
}

void TestedModule::lower_assertions(const load::TestRun& run) {
  const SourceManager& sources = suite_.compilation->sources;
  LoweredRun& out = runs_[&run];
  for (const load::CheckRule& rule : run.asserts) {
    LoweredAssertion& assertion = out.assertions.emplace_back();
    assertion.rule = &rule;
    assertion.condition = scope_->add_assertion(rule.condition, out.assertion_errors);
    assertion.message = scope_->add_assertion(rule.error_message, out.assertion_errors);
    // Inside a loop or an arm, a reference has no value that could be asked for later.
    load::each_reference(sources, rule.condition, [&](const load::Reference& reference) {
      const std::string text(sources.text(reference.range));
      const load::Expr expr = expression_at(rule.condition, reference.range);
      if (!expr || assertion.references.contains(text)) return;
      Diagnostics reported;
      const InstId value = scope_->add_assertion(expr, reported);
      if (!reported.has_errors()) assertion.references.emplace(text, value);
    });
  }
}

void TestedModule::report(Diagnostics& diags) {
  Diagnostics errors;
  for (Diagnostic diagnostic : diags_.all()) {
    if (is_refused_by_plan(diagnostic.kind)) diagnostic.severity = Severity::Error;
    if (diagnostic.severity == Severity::Error) errors.add(diagnostic);
    diags.add(std::move(diagnostic));
  }
  diags_ = std::move(errors);
}

void TestedModule::describe(runtime::RunContext& context) const {
  context.refactorings = &refactorings_;
  context.hidden_outputs = hidden_outputs_;
  context.required_provider = required_provider_lookup(blocks_, suite_.compilation->names);
  for (uint32_t m = 0; m < blocks_.modules.size(); ++m)
    for (const load::ProviderMeta& meta : blocks_.modules[m].provider_metas)
      context.provider_metas.push_back(
          {ModuleId(m), blocks_.modules[m].provider_address(suite_.text(meta.provider), suite_.compilation->names),
           meta.value, meta.header});
}

}  // namespace pravo::driver
