#include "tools/pravoc/commands/schema.h"

#include <map>
#include <utility>

#include <fmt/format.h>
#include <llvm/ADT/STLExtras.h>
#include <llvm/ADT/SmallVector.h>
#include <llvm/ADT/StringRef.h>
#include <CLI/CLI.hpp>

#include "frontend/cue/gen/packages.h"
#include "frontend/terraform/load/address.h"
#include "ir/base/path.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/runtime.h"
#include "ir/schema/builtin_schemas.h"
#include "runtime/plugins.h"
#include "tools/driver/check/schemas.h"
#include "tools/driver/compile/assumed_schemas.h"
#include "tools/driver/install/builtin_providers.h"
#include "tools/driver/install/requirements.h"
#include "tools/pravoc/commands/state_session.h"
#include "tools/pravoc/formats/schema_text.h"
#include "tools/pravoc/report/report.h"

namespace pravo::cli {

namespace {

struct TypeFamily {
  std::string_view keyword;
  std::string_view definition;         // in CUE; empty if a specification has none
  SchemaTable ProviderSchema::*types;  // null for the provider's own configuration
  std::optional<IndexedKind> indexed{};
};

// A name without a keyword means the first that has it.
constexpr TypeFamily kTypeFamilies[] = {
    {"resource", "#Resource", &ProviderSchema::resources, IndexedKind::Resource},
    {"data", "#Data", &ProviderSchema::data_sources, IndexedKind::Data},
    {"ephemeral", "#Ephemeral", &ProviderSchema::ephemeral_resources, IndexedKind::Ephemeral},
    {"action", "", &ProviderSchema::actions},
    {"provider", "#Provider", nullptr}};

class SchemaCommand {
 public:
  SchemaCommand(const std::string& argument, Session& session) : argument_(argument), session_(session) {
    llvm::StringRef(argument).split(steps_, '.');
    for (const TypeFamily& family : kTypeFamilies)
      if (steps_.size() > 1 && (steps_[0].str() == family.keyword || steps_[0].str() == family.definition))
        family_ = &family;
    if (family_ != nullptr) steps_.erase(steps_.begin());
    type_ = steps_[0].str();
  }

  void run() {
    // Errors in the configuration are no obstacle: they are often the reason for the question.
    driver::CompileOptions options;
    options.sources = driver::CompileOptions::Sources::Optional;
    const auto compilation = driver::load_sources(options);
    is_cue_ = compilation->is_specification();
    const InterruptWatch interrupts;
    provider::Registry providers = driver::start_providers(*compilation, {.stop = &interrupts.count()});
    if (compilation->configuration->readable()) {
      // The released provider that `init` installs may have other arguments.
      driver::announce_builtin_providers(*compilation, providers, print_note);
      if (is_cue_) find_provider_fields(*compilation);
    }
    if (session_.add_providers) session_.add_providers(providers);
    for (const std::string& address : candidates(*compilation)) {
      provider::Provider* provider = providers.unconfigured(address);
      const std::optional<IndexMatch> match = indexed_release(*compilation, address);
      release_ = match ? std::optional(match->names) : std::nullopt;
      if (provider == nullptr) {
        if (release_ && print_from(address, release_->schema()))
          return print_note(
              fmt::format("this is {} from the index; run `pravoc init` to see your release, with its "
                          "descriptions",
                          release_->title()));
        unavailable_.emplace_back(load::short_provider_address(address));
        continue;
      }
      for (const provider::Message& message : provider->load_schemas())
        if (message.severity == Severity::Error)
          return report_error(session_, diag::ProviderError.kind, message.summary);
      if (print_from(address, provider->schema())) return;
    }
    report_unknown_type();
  }

 private:
  static std::optional<IndexMatch> indexed_release(const driver::Compilation& c, const std::string& address) {
    if (!c.configuration->readable()) return match_index(address, {driver::locked_version(c, ".", address), {}});
    const std::unique_ptr<SchemaSource> installed = driver::root_schemas(".", c.environment);
    const std::unique_ptr<UninstalledSchemas> releases = driver::with_builtin_schemas(*installed, c, ".");
    const IndexMatch* match = releases->index_match(address);
    return match != nullptr ? std::optional(*match) : std::nullopt;
  }

  void find_provider_fields(driver::Compilation& c) {
    for (const std::string& address : driver::used_providers(c, nullptr)) provider_fields_[address];
    const Program program = c.configuration->lower({}, c.diags);
    for (const auto& body : program.bodies)
      for (const ProviderInfo& provider : body->providers)
        if (provider.alias.valid()) provider_fields_[provider.address].emplace_back(c.names.text(provider.alias));
  }

  // The provider that the type is named after comes first.
  std::vector<std::string> candidates(const driver::Compilation& c) const {
    runtime::ProviderAddresses all;
    if (c.configuration->readable()) all = driver::used_providers(c, nullptr);
    for (const provider::PluginOptions& plugin : runtime::find_plugins(".", c.environment, c.dialect.dialect).found)
      all.insert(plugin.address);
    all.erase(std::string(kPravoProvider));
    const std::string name = type_.substr(0, type_.find('_'));
    std::vector<std::string> out;
    for (const std::string& address : all)
      out.insert(path_basename(address) == name ? out.begin() : out.end(), address);
    if (out.empty() || path_basename(out.front()) != name)
      out.push_back(load::implied_provider_address(name, c.dialect.dialect));
    return out;
  }

  // False if the provider lacks the type.
  bool print_from(const std::string& address, const ProviderSchema& schema) {
    const std::string name(path_basename(address));
    bool is_found = false;
    for (const TypeFamily& family : kTypeFamilies) {
      if ((family_ != nullptr && family_ != &family) || (is_cue_ && family.definition.empty())) continue;
      const SchemaBlock* block = family.types == nullptr && name == type_ ? &schema.provider : nullptr;
      if (family.types != nullptr) {
        if (const Schema* found = (schema.*family.types).find(type_)) block = &found->block;
        llvm::append_range(known_types_, (schema.*family.types).names());
      }
      if (block == nullptr) continue;
      if (!std::exchange(is_found, true))
        print(family, address, *block);
      else if (steps_.size() == 1)
        print_note(fmt::format("see also `pravoc schema {}.{}`", family.keyword, type_));
    }
    return is_found;
  }

  // The identifier of the provider's package in CUE.
  static std::string package_of(const std::string& address) {
    return cue::gen::package_name_of(path_basename(address));
  }

  std::string header(const TypeFamily& family, const std::string& address) const {
    if (steps_.size() > 1) return steps_.back().str() + (is_cue_ ? ":" : "");
    if (!is_cue_)
      return fmt::format(R"({} "{}"{})", family.keyword, type_, family.types == nullptr ? "" : R"( "NAME")");
    if (family.types == nullptr) return fmt::format("${0}: {0}.#Provider &", package_of(address));
    return fmt::format("NAME: {}.{}.{} &", provider_field(address), family.definition, type_);
  }

  // A placeholder if the user must choose, or if errors hide the declarations.
  std::string provider_field(const std::string& address) const {
    const auto found = provider_fields_.find(address);
    if (found == provider_fields_.end()) return '$' + package_of(address);
    return found->second.size() == 1 ? found->second[0] : "PROVIDER";
  }

  void print_declarations(const TypeFamily& family, const std::string& address) {
    const std::string package = package_of(address);
    // A second declaration would have no settings, and could create the object on another server.
    if (family.types != nullptr && provider_fields_.contains(address)) {
      if (provider_fields_[address].size() != 1)
        session_.out().write(fmt::format(
            "// Replace PROVIDER with your provider, such as `${0}` after `${0}: {0}.#Provider`.\n", package));
      return;
    }
    session_.out().write(fmt::format("import \"pravo.dev/providers/{}{}\"\n\n", load::short_provider_address(address),
                                     package == path_basename(address) ? "" : ':' + package));
    if (family.types != nullptr) session_.out().write(fmt::format("${0}: {0}.#Provider\n\n", package));
  }

  void print(const TypeFamily& family, const std::string& address, const SchemaBlock& whole) {
    if (is_cue_ && steps_.size() == 1) print_declarations(family, address);
    const SchemaBlock* block = &whole;
    std::optional<IndexedValues> values;
    if (release_ && family.indexed) values = IndexedValues::of(*release_, *family.indexed, type_);
    for (size_t i = 1; i < steps_.size(); ++i) {
      if (values) values = values->inside(steps_[i]);
      block = nested_schema(*block, steps_[i]);
      if (block == nullptr)
        return report_error(
            session_, diag::UnusableInput.kind,
            fmt::format("`{}` has no nested block `{}`", printable(steps_[i - 1]), printable(steps_[i])));
    }
    session_.out().write(schema_text(header(family, address), *block, values, argument_,
                                     is_cue_ ? SchemaSyntax::Cue : SchemaSyntax::Terraform));
  }

  void report_unknown_type() {
    std::string message = fmt::format("no provider of this directory has the type `{}`", printable(argument_));
    if (const std::string_view meant = closest_name(type_, known_types_); !meant.empty())
      message += fmt::format("; did you mean `{}`?", meant);
    if (!unavailable_.empty())
      message += fmt::format(
          "{} `{}` is not installed: {} the provider, and run `pravoc init`, or select a root with -chdir=DIR",
          message.ends_with('?') ? "" : ".", printable(unavailable_.front()), is_cue_ ? "import" : "require");
    report_error(session_, diag::UnusableInput.kind, message);
  }

  const std::string& argument_;
  Session& session_;
  const TypeFamily* family_ = nullptr;        // null: any
  llvm::SmallVector<llvm::StringRef> steps_;  // the type, then its nested blocks
  std::string type_;
  bool is_cue_ = false;
  std::optional<IndexedNames> release_;                              // of the provider that is being searched
  std::map<std::string, std::vector<std::string>> provider_fields_;  // for each provider that a specification imports
  std::vector<std::string_view> known_types_;
  std::vector<std::string> unavailable_;
};

}  // namespace

void add_type_schema_command(CLI::App& app, Session& session) {
  auto* command = app.add_subcommand("schema", "Show the arguments of a resource type, in the directory's language");
  auto type = std::make_shared<std::string>();
  command
      ->add_option("TYPE", *type,
                   "Such as aws_instance, data.aws_ami, ephemeral.random_password or provider.aws; append .BLOCK for "
                   "one nested block")
      ->required();
  command->callback([type, &session] { SchemaCommand(*type, session).run(); });
}

}  // namespace pravo::cli
