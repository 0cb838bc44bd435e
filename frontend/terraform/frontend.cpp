#include "frontend/terraform/frontend.h"

#include <algorithm>
#include <set>
#include <unordered_set>

#include <fmt/format.h>

#include "frontend/hcl/parse.h"
#include "frontend/terraform/load/repeated_keys.h"
#include "frontend/terraform/load/store_block.h"
#include "frontend/terraform/load/variables.h"
#include "frontend/terraform/lower/encryption_uses.h"
#include "frontend/terraform/lower/lower.h"
#include "frontend/terraform/query/find_secrets.h"
#include "frontend/terraform/query/hard_coded_secrets.h"
#include "ir/base/large_pages.h"
#include "ir/base/trim.h"

namespace pravo::frontend {

namespace {

// Each module once, those of tests, too.
template <class F>
void for_each_module(const load::Configuration& configuration, F visit) {
  std::unordered_set<std::string_view> seen;
  auto visit_all = [&](const load::Configuration& part) {
    for (const load::Module& module : part.modules)
      if (seen.insert(module.canonical).second) visit(module);
  };
  visit_all(configuration);
  for (const auto& tested : configuration.test_modules) visit_all(*tested);
}

// Whether an entry of the environment gives a value to a variable.
bool sets_variable(std::string_view entry, std::string_view variable) {
  const std::string assignment = fmt::format("{}=", variable);
  if (!entry.starts_with("TF_CLI_ARGS")) return entry.starts_with("TF_VAR_" + assignment);
  return std::ranges::any_of(std::string_view(" \t\n=\"'"),
                             [&](char before) { return entry.find(before + assignment) != std::string_view::npos; });
}

void add_providers(const load::Module& module, const Names& names, std::vector<ProviderRequirement>& out) {
  for (const load::RequiredProvider& required : module.required_providers) {
    std::string constraints;
    for (const std::string& part : required.version_constraints)
      constraints += (constraints.empty() ? "" : ", ") + part;
    out.push_back({required.source, std::move(constraints), required.range});
  }
  for (const load::ProviderConfig& provider : module.providers)
    if (!provider.version.empty())
      out.push_back({module.provider_address(names.text(provider.local_name.id), names), provider.version,
                     provider.version_range});
  // A provider that is used without being required is in the default namespace. Its first use is enough.
  std::unordered_set<std::string_view> seen;
  auto use = [&](std::string_view name, SourceRange range) {
    if (seen.insert(name).second) out.push_back({module.provider_address(name, names), "", range});
  };
  for (const load::ProviderConfig& provider : module.providers)
    use(names.text(provider.local_name.id), provider.header);
  for (const load::Resource& resource : module.resources) {
    std::string_view type = names.text(resource.type.id);
    use(resource.provider ? names.text(resource.provider->local_name.id) : type.substr(0, type.find('_')),
        resource.header);
  }
  // An import may be the only use, until its resource is generated.
  std::set<std::pair<NameId, NameId>> declared;
  for (const load::Resource& resource : module.resources)
    if (!module.imports.empty() && resource.mode == load::ResourceMode::Managed)
      declared.emplace(resource.type.id, resource.name.id);
  for (const load::Import& import : module.imports)
    if (import.type.valid() && !declared.contains({import.type, import.name}))
      use(names.text(import.provider_name), import.header);
  for (const load::ModuleCall& call : module.calls)
    for (const auto& [inner, outer] : call.providers) use(names.text(outer.local_name.id), outer.range);
}

load::LoadOptions resolve_directories(const LoadOptions& options) {
  load::LoadOptions out;
  out.environment = options.environment;
  out.directory = options.environment.resolve(options.directory);
  out.init_directory = options.environment.resolve(options.init_directory);
  out.data_directory = options.environment.get("TF_DATA_DIR", out.data_directory);
  out.threads = options.threads;
  out.tests = options.tests;
  out.queries = options.queries;
  out.dialect = options.dialect;
  out.statics = options.statics;
  out.test_directory = options.test_directory;
  return out;
}

class TerraformConfiguration : public Configuration {
 public:
  TerraformConfiguration(const LoadOptions& options, SourceManager& sources, Names& names, Diagnostics& diags)
      : options_(resolve_directories(options)),
        sources_(sources),
        names_(names),
        blocks_(load::load_configuration(options_, sources, names, diags)) {}

  load::Configuration& blocks() { return blocks_; }

  bool readable() const override { return !blocks_.modules.empty(); }
  bool has_files() const override { return !blocks_.root().files.empty(); }

  std::vector<FileId> files() const override {
    std::vector<FileId> out;
    for (const load::Module& module : blocks_.modules) out.insert(out.end(), module.files.begin(), module.files.end());
    return out;
  }

  size_t module_count() const override {
    size_t count = 0;
    for_each_module(blocks_, [&](const load::Module&) { ++count; });
    return count;
  }

  size_t resource_count() const override {
    size_t count = 0;
    for_each_module(blocks_, [&](const load::Module& module) { count += module.resources.size(); });
    return count;
  }

  std::vector<ProviderRequirement> providers(bool with_tests) const override {
    std::vector<ProviderRequirement> out;
    auto add = [&](const load::Module& module) { add_providers(module, names_, out); };
    if (with_tests)
      for_each_module(blocks_, add);
    else
      std::for_each(blocks_.modules.begin(), blocks_.modules.end(), add);
    return out;
  }

  std::vector<ProviderMeta> provider_metas() const override {
    std::vector<ProviderMeta> out;
    for (uint32_t m = 0; m < blocks_.modules.size(); ++m) {
      const load::Module& module = blocks_.modules[m];
      for (const load::ProviderMeta& meta : module.provider_metas)
        out.push_back(
            {ModuleId(m), module.provider_address(names_.text(meta.provider.id), names_), meta.value, meta.header});
    }
    return out;
  }

  bool has_ephemeral_values() const override {
    return std::ranges::any_of(blocks_.modules, [](const load::Module& module) {
      return std::ranges::any_of(module.variables, &load::Variable::ephemeral) ||
             std::ranges::count(module.resources, load::ResourceMode::Ephemeral, &load::Resource::mode) > 0;
    });
  }

  bool has_store_blocks() const override {
    const auto has_one = [&](const auto& modules) {
      return std::ranges::any_of(modules, [&](const load::Module& module) {
        return std::ranges::any_of(module.resources,
                                   [&](const load::Resource& r) { return load::has_store_block(r, names_); });
      });
    };
    return has_one(blocks_.modules) ||
           std::ranges::any_of(blocks_.test_modules, [&](const auto& helper) { return has_one(helper->modules); });
  }

  std::vector<std::string> ephemeral_environment() const override {
    std::vector<std::string> out;
    for (const char* entry : options_.environment.entries()) {
      auto is_set = [&](const load::Variable& variable) {
        return variable.ephemeral && sets_variable(entry, names_.text(variable.name.id));
      };
      const auto sets_one = [&](const std::vector<load::Variable>& variables) {
        return std::ranges::any_of(variables, is_set);
      };
      if (sets_one(blocks_.root().variables) ||
          std::ranges::any_of(blocks_.tests, sets_one, &load::TestFile::declared) ||
          std::ranges::any_of(blocks_.test_modules,
                              [&](const auto& helper) { return sets_one(helper->root().variables); }))
        out.emplace_back(variable_name(entry));
    }
    return out;
  }

  Program lower(const LowerOptions& options, Diagnostics& diags) override {
    Program program = lower::lower(blocks_, sources_, names_, diags, options);
    lower::add_encryption_uses(blocks_.root(), options_.environment, sources_, names_, program, diags);
    if (!options.runs_next) lint_own_files(diags);
    return program;
  }

  bool has_test_modules() const override { return !blocks_.test_modules.empty(); }

  void lower_tests(const LowerOptions& options, Diagnostics& diags,
                   const std::function<void(const Program&)>& visit) override {
    for (const auto& tested : blocks_.test_modules)
      if (std::ranges::count(blocks_.modules, tested->root().canonical, &load::Module::canonical) == 0)
        visit(lower::lower(*tested, sources_, names_, diags, options));
  }

  Inputs read_inputs(const std::vector<VarArgument>& arguments, const InputAsker& ask, Diagnostics& diags) override {
    load::VariableAsker asker;
    if (ask)
      asker = [&](const load::Variable& variable, std::string_view name) {
        return ask({terraform_addresses().named(NameKind::Variable, name), variable.description,
                    variable.sensitive || variable.ephemeral});
      };
    return load::load_variable_values(blocks_, options_, arguments, sources_, names_, diags, asker);
  }

  std::string enclosing_block(SourceRange range) const override {
    const auto known = std::ranges::find(blocks_.trees, range.file, &hcl::SyntaxTree::file);
    if (!range.valid() || known == blocks_.trees.end() || known->json) return "";
    const hcl::SyntaxTree& tree = syntax_of(*known);
    for (uint32_t i = 0; i < tree.child_count(tree.root); ++i) {
      const hcl::NodeId item = tree.child(tree.root, i);
      const SourceRange whole = tree.range(item);
      if (whole.end < range.begin) continue;
      if (whole.begin > range.begin || tree.kind(item) != hcl::NodeKind::Block) return "";
      const hcl::NodeId body = tree.child(item, tree.child_count(item) - 1);
      const std::string_view header = sources_.text(SourceRange{tree.file, whole.begin, tree.range(body).begin});
      return std::string(trim(header.substr(0, header.find('{')), " \t"));
    }
    return "";
  }

  // Syntax is a quarter of all memory. The file with the backend stays, because its arguments are read later.
  void release_syntax() override {
    // Returning thousands of small blocks to the system costs more than it is worth.
    constexpr size_t kLarge = 1U << 20;
    if (has_test_modules()) return;
    const std::optional<load::Backend>& backend = blocks_.root().backend;
    for (hcl::SyntaxTree& tree : blocks_.trees) {
      if (backend && tree.file == backend->header.file) continue;
      if (tree.words.size() >= kLarge) return_freed_memory();
      tree.root = {};
      // Assigning an empty vector would keep the memory.
      std::destroy_at(&tree.words);
      std::construct_at(&tree.words);
    }
  }

  void release_declarations() override {
    for (load::Module& module : blocks_.modules) {
      module.resources = decltype(module.resources)();
      module.locals = decltype(module.locals)();
      module.calls = decltype(module.calls)();
    }
  }

 private:
  void lint_own_files(Diagnostics& diags) const {
    std::unordered_set<uint32_t> own;
    for (const load::Module& module : blocks_.modules)
      if (&module == &blocks_.root() || module.directory.find(".terraform/modules/") == std::string::npos)
        for (const FileId file : module.files) own.insert(file.index);
    for (const hcl::SyntaxTree& tree : blocks_.trees) {
      if (!own.contains(tree.file.index)) continue;
      query::report_hard_coded_secrets(sources_, tree, diags);
      load::report_repeated_keys(sources_, tree, diags);
    }
  }

  // A released tree is parsed again: few files have a diagnostic.
  const hcl::SyntaxTree& syntax_of(const hcl::SyntaxTree& tree) const {
    if (tree.root.valid()) return tree;
    auto [at, added] = parsed_again_.try_emplace(tree.file);
    Diagnostics reported_before;
    if (added) at->second = hcl::parse_native(sources_, tree.file, reported_before);
    return at->second;
  }

  const load::LoadOptions options_;
  SourceManager& sources_;
  Names& names_;
  load::Configuration blocks_;
  mutable std::map<FileId, hcl::SyntaxTree> parsed_again_;
};

class TerraformFrontend : public Frontend {
 public:
  const AddressSyntax& addresses() const override { return terraform_addresses(); }
  std::unique_ptr<Configuration> load(const LoadOptions& options, SourceManager& sources, Names& names,
                                      Diagnostics& diags) const override {
    return std::make_unique<TerraformConfiguration>(options, sources, names, diags);
  }
  std::vector<SourceRange> secret_literals(const SourceManager& sources, FileId file) const override {
    return query::find_secrets(sources, file);
  }
};

}  // namespace

const Frontend& terraform_frontend() {
  static const TerraformFrontend kFrontend;
  return kFrontend;
}

load::Configuration* terraform_blocks(Configuration& configuration) {
  auto* terraform = dynamic_cast<TerraformConfiguration*>(&configuration);
  return terraform == nullptr ? nullptr : &terraform->blocks();
}

}  // namespace pravo::frontend
