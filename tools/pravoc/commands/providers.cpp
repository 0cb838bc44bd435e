// `pravoc providers`: which providers the modules need. `providers lock` records checksums for other platforms,
// `providers mirror` fills a directory to install from.
#include <algorithm>
#include <filesystem>
#include <map>
#include <set>
#include <span>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "frontend/terraform/load/address.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/install.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/install/hash.h"
#include "runtime/install/mirror.h"
#include "runtime/install/staging.h"
#include "runtime/support/file_io.h"
#include "tools/driver/compile/workspaces.h"
#include "tools/driver/install/module_install.h"
#include "tools/driver/install/provider_install.h"
#include "tools/driver/install/requirements.h"
#include "tools/driver/state/state_place.h"
#include "tools/pravoc/commands/install_commands.h"
#include "tools/pravoc/commands/visit_roots.h"
#include "tools/pravoc/options/arguments.h"
#include "tools/pravoc/options/directory_arguments.h"
#include "tools/pravoc/options/help.h"
#include "tools/pravoc/process/interrupts.h"
#include "tools/pravoc/terminal/session.h"
#include "tools/pravoc/ui/install_ui.h"

namespace pravo::cli {

namespace {

// Without a directory of tests, none is loaded.
std::unique_ptr<driver::Compilation> load_only(const std::string& test_directory, const Session& session) {
  driver::CompileOptions options;
  options.variables = session.variables;
  options.tests = !test_directory.empty();
  options.test_directory = test_directory;
  options.read_variables = false;
  options.run_lowering = false;
  return driver::compile(options);
}

// --- providers

// A module's providers with their constraints, and the modules that it calls, as a tree of lines.
class RequirementTree {
 public:
  explicit RequirementTree(const driver::Compilation& compilation) : c_(compilation) {}

  std::string text() {
    out_ = "\nProviders required by configuration:\n.\n";
    if (c_.is_terraform())
      add(c_.terraform(), c_.terraform().root(), "", "", c_.terraform().tests);
    else
      add_imported();
    return std::move(out_);
  }

 private:
  void add_imported() {
    std::map<std::string, std::string> providers;
    for (const frontend::ProviderRequirement& required : c_.configuration->providers(false)) {
      std::string& all = providers[required.address];
      all += (all.empty() || required.constraints.empty() ? "" : ", ") + required.constraints;
    }
    size_t left = providers.size();
    for (const auto& [address, all] : providers)
      line("", --left == 0, fmt::format("provider[{}]{}{}", address, all.empty() ? "" : " ", all));
  }

  // A test file has a line for each run with a module of its own.
  void add_test(const load::TestFile& file, bool last) {
    std::string name = "test." + file.name.substr(0, file.name.rfind('.', file.name.rfind('.') - 1));
    std::replace(name.begin(), name.end(), '/', '.');
    line("", last, name);
    const std::string indent = last ? "    " : "│   ";
    const auto has_module = [](const load::TestRun& run) { return run.module != UINT32_MAX; };
    auto left = std::ranges::count_if(file.runs, has_module);
    for (const load::TestRun& run : file.runs) {
      if (!has_module(run)) continue;
      line(indent, --left == 0, fmt::format("run.{}", c_.names.text(run.name.id)));
      const load::Configuration& loaded = *c_.terraform().test_modules[run.module];
      if (!loaded.modules.empty()) add(loaded, loaded.root(), "", indent + (left == 0 ? "    " : "│   "));
    }
  }

  void add(const load::Configuration& configuration, const load::Module& module, const std::string& path,
           const std::string& indent, std::span<const load::TestFile> tests = {}) {
    // Of this module alone: what it calls has lines of its own.
    std::map<std::string, std::vector<std::string>> providers;
    for (const load::RequiredProvider& required : module.required_providers) {
      auto& constraints = providers[required.source];
      constraints.insert(constraints.end(), required.version_constraints.begin(), required.version_constraints.end());
    }
    for (const load::ProviderConfig& provider : module.providers) {
      auto& constraints = providers[module.provider_address(c_.names.text(provider.local_name.id), c_.names)];
      if (!provider.version.empty()) constraints.push_back(provider.version);
    }
    for (const load::Resource& resource : module.resources) {
      std::string_view type = c_.names.text(resource.type.id);
      std::string_view name =
          resource.provider ? c_.names.text(resource.provider->local_name.id) : type.substr(0, type.find('_'));
      providers[module.provider_address(name, c_.names)];
    }
    std::vector<const load::ModuleCall*> calls;
    for (const load::ModuleCall& call : module.calls) calls.push_back(&call);
    std::sort(calls.begin(), calls.end(),
              [&](const auto* a, const auto* b) { return c_.names.text(a->name.id) < c_.names.text(b->name.id); });
    size_t left = providers.size() + tests.size() + calls.size();
    for (const auto& [address, constraints] : providers) {
      std::string all;
      for (const std::string& part : constraints) all += (all.empty() ? "" : ", ") + part;
      auto parsed = parse_version_constraints(all);
      line(indent, --left == 0,
           fmt::format("provider[{}]{}{}", address, all.empty() ? "" : " ",
                       all.empty() || !parsed ? all : constraints_text(*parsed)));
    }
    for (const load::TestFile& file : tests) add_test(file, --left == 0);
    for (const load::ModuleCall* call : calls) {
      const std::string name = fmt::format("{}module.{}", path, c_.names.text(call->name.id));
      const bool last = --left == 0;
      line(indent, last, name + (call->target == UINT32_MAX ? " (not installed)" : ""));
      if (call->target != UINT32_MAX)
        add(configuration, configuration.modules[call->target], name + ".", indent + (last ? "    " : "│   "));
    }
  }

  void line(const std::string& indent, bool last, const std::string& text) {
    out_ += fmt::format("{}{}{}\n", indent, last ? "└── " : "├── ", printable(text));
  }

  const driver::Compilation& c_;
  std::string out_;
};

void run_providers(const std::string& test_directory, Session& session) {
  auto compilation = load_only(test_directory, session);
  InstallUi ui(session, InstallWording::Text);
  if (compilation->diags.has_errors()) {
    session.exit_code = kError;
    return ui.report(*compilation);
  }
  session.out().write(RequirementTree(*compilation).text());
  Diagnostics& diags = compilation->diags;
  if (auto state = driver::read_current_state(*compilation, {}, diags); state && state->has_resources()) {
    std::set<std::string> providers;
    for (const runtime::StateResource* resource : state->file_order())
      if (auto config = ProviderConfigAddress::parse(resource->provider)) providers.insert(config->provider);
    session.out().write("\nProviders required by state:\n\n");
    for (const std::string& provider : providers) session.out().write(fmt::format("    provider[{}]\n", provider));
  }
  session.out().write("\n");
  if (diags.has_errors()) session.exit_code = kError;
  ui.report(*compilation);
}

// --- providers lock, providers mirror

struct PackageOptions {
  std::vector<std::string> roots;
  std::vector<std::string> platforms;
  std::string filesystem_mirror;
  std::string network_mirror;
  std::vector<std::string> providers;  // empty: all that the configuration needs
  std::string directory;               // of the mirror to write
  std::string test_directory;
  bool use_plugin_cache = false;
  bool use_lock_file = true;
};

// What both commands start with: the configuration, what it needs, and the lock file.
class PackageWork {
 public:
  PackageWork(const PackageOptions& options, Session& session)
      : session_(session),
        ui_(session, InstallWording::Download),
        install_(Environment(), ui_, interrupts_.count()),
        options_(options) {}

  bool start() {
    session_.exit_code = kError;
    if (!install_.ready()) return false;
    if (options_.platforms.empty()) options_.platforms.push_back(install::current_platform());
    for (const std::string& platform : options_.platforms)
      if (std::count(platform.begin(), platform.end(), '_') != 1 || platform.find('/') != std::string::npos) {
        ui_.usage_error(
            fmt::format("`{}` is not a valid platform; use OS_ARCH, such as `linux_amd64`", printable(platform)));
        return false;
      }
    compilation_ = load_only(options_.test_directory, session_);
    ui_.set_dialect(compilation_->dialect.dialect);
    if (compilation_->diags.has_errors()) return finish();
    requirements_ = driver::provider_requirements(*compilation_, nullptr, install_.settings(), compilation_->diags);
    if (!options_.providers.empty() && !select()) return false;
    if (options_.use_lock_file) lock_ = install::read_lock_file(".", compilation_->sources, compilation_->diags);
    if (compilation_->diags.has_errors()) return finish();
    // Checksums are worth recording when they come from where a provider is published, not from a copy.
    install::InstallMethod method;
    if (!options_.filesystem_mirror.empty())
      method = {install::InstallMethod::Kind::FilesystemMirror, options_.filesystem_mirror, {}, {}};
    if (!options_.network_mirror.empty())
      method = {install::InstallMethod::Kind::NetworkMirror, options_.network_mirror, {}, {}};
    source_ = install::make_source({method}, install_.services());
    return true;
  }

  void lock() {
    install::LockFile merged = lock_;
    merged.writer = compilation_->dialect.dialect;
    for (const std::string& platform : options_.platforms) {
      install::Staging staging(std::filesystem::temp_directory_path().string());
      if (!staging.fault().empty()) return ui_.error(diag::OutputNotWritten.kind, staging.fault());
      install::InstallOptions install_options;
      install_options.directory = staging.path("providers");
      install_options.platform = platform;
      install_options.stop = &interrupts_.count();
      // The versions are chosen; their checksums are what is to be found out.
      install::LockFile chosen = merged;
      if (options_.use_plugin_cache) {
        install_options.cache = install_.settings().plugin_cache;
        install_options.cache_may_break_lock = install_.settings().cache_may_break_lock;
      }
      for (auto& [address, provider] : chosen.providers)
        if (!is_cached(install_options, address, provider)) provider.hashes.clear();
      install::InstallResult result = install::install_providers(requirements_, chosen, install_options, *source_,
                                                                 install_.http(), ui_, compilation_->diags);
      if (!result.ok) return static_cast<void>(finish());
      for (auto& [address, provider] : result.lock.providers) {
        provider.add_hashes(merged.providers[address].hashes);
        merged.providers[address] = std::move(provider);
      }
    }
    if (merged.providers != lock_.providers) {
      const auto written =
          runtime::write_file_atomic(std::string(install::kLockFileName), merged.text(), {.new_mode = 0644});
      if (!written)
        compilation_->diags.emit({}, diag::LockFileNotWritten, written.error().what);
      else
        ui_.say("Added checksums to the lock file. Review the changes in .terraform.lock.hcl.");
    } else {
      ui_.say("The lock file already contains these checksums.");
    }
    finish();
  }

  void mirror() {
    for (const install::ProviderRequirement& requirement : requirements_) {
      std::optional<Version> version = choose(requirement);
      if (!version) continue;
      std::string fault = install::add_to_mirror(options_.directory, requirement.address, *version, options_.platforms,
                                                 *source_, install_.http(), ui_, &interrupts_.count());
      if (interrupts_.count() != 0) break;
      if (!fault.empty())
        compilation_->diags.emit({}, diag::ProviderNotInstalled, requirement.address.short_text(), version->to_string(),
                                 fault);
    }
    finish();
  }

 private:
  // Whether the plugin cache has a package that the lock file knows, which then needs no download.
  static bool is_cached(const install::InstallOptions& options, const install::ProviderAddress& address,
                        const install::ProviderLock& lock) {
    if (options.cache.empty()) return false;
    const std::string package =
        install::package_directory(options.cache, address, lock.version.to_string(), options.platform);
    const auto hash = install::package_hash(package, options.stop);
    return hash && install::has_hash(lock.hashes, *hash);
  }

  // Reports; always false.
  bool finish() {
    if (interrupts_.count() != 0)
      ui_.error(diag::Interrupted.kind, "interrupted");
    else if (!compilation_->diags.has_errors())
      session_.exit_code = kOk;
    ui_.report(*compilation_);
    return false;
  }

  // Only the providers that were named.
  bool select() {
    std::vector<install::ProviderRequirement> chosen;
    for (const std::string& text : options_.providers) {
      const std::string address = load::parse_provider_source(text, compilation_->dialect.dialect).address;
      auto at = std::find_if(requirements_.begin(), requirements_.end(),
                             [&](const auto& requirement) { return requirement.address.to_string() == address; });
      if (at == requirements_.end() && !options_.roots.empty()) continue;
      if (at == requirements_.end()) {
        ui_.error(diag::UnknownName.kind,
                  fmt::format("the configuration does not require provider `{}`", printable(text)));
        return false;
      }
      chosen.push_back(*at);
    }
    requirements_ = std::move(chosen);
    return true;
  }

  // That of the lock file, else the newest.
  std::optional<Version> choose(const install::ProviderRequirement& requirement) {
    if (auto locked = lock_.providers.find(requirement.address); locked != lock_.providers.end())
      return locked->second.version;
    const std::string name = requirement.address.short_text();
    auto versions = source_->versions(requirement.address);
    if (!versions) {
      compilation_->diags.emit({}, diag::ProviderNotFound, name, versions.error().text);
      return std::nullopt;
    }
    std::erase_if(*versions, [&](const Version& version) { return !accepts(requirement, version); });
    auto newest = std::max_element(versions->begin(), versions->end(),
                                   [](const Version& a, const Version& b) { return compare_versions(a, b) < 0; });
    if (newest != versions->end()) return *newest;
    compilation_->diags.emit({}, diag::NoAcceptableVersion, name, constraints_text(requirement.constraints));
    return std::nullopt;
  }

  Session& session_;
  InterruptWatch interrupts_;
  InstallUi ui_;
  driver::InstallSession install_;
  PackageOptions options_;
  std::unique_ptr<driver::Compilation> compilation_;
  std::vector<install::ProviderRequirement> requirements_;
  install::LockFile lock_;
  std::unique_ptr<install::ProviderSource> source_;
};

void add_platforms(CLI::App& command, PackageOptions& options) {
  command.add_option("--platform", options.platforms, "Target platform, such as `linux_amd64`; may be repeated")
      ->type_name("OS_ARCH")
      ->allow_extra_args(false);
}

void add_test_directory(CLI::App& command, std::string& directory) {
  directory = "tests";
  command.add_option("--test-directory", directory, "Additional directory to search for test files (default: tests)")
      ->type_name("DIR");
}

void add_lock_options(CLI::App& command, PackageOptions& options) {
  add_root_patterns(command, options.roots);
  add_test_directory(command, options.test_directory);
  command.add_flag("--enable-plugin-cache", options.use_plugin_cache,
                   "Use and fill the plugin cache, instead of downloading every package");
  add_platforms(command, options);
  command
      .add_option("--fs-mirror", options.filesystem_mirror,
                  "Use this filesystem mirror instead of the origin registries")
      ->type_name("DIR");
  command
      .add_option("--net-mirror", options.network_mirror, "Use this network mirror instead of the origin registries")
      ->type_name("URL");
  command.add_option("PROVIDER", options.providers,
                     "Providers to lock, such as hashicorp/aws (default: all required providers)");
}

}  // namespace

void add_providers_commands(CLI::App& app, Session& session) {
  auto* command = app.add_subcommand("providers", "Show the providers required by the configuration and the state");
  auto test_directory = std::make_shared<std::string>();
  add_test_directory(*command, *test_directory);
  command->callback([command, test_directory, &session] {
    if (command->get_subcommands().empty()) run_providers(*test_directory, session);
  });

  // Options take time, and most runs are of other commands.
  auto* lock =
      command->add_subcommand("lock", "Add provider checksums for other platforms to the dependency lock file");
  auto lock_options = std::make_shared<PackageOptions>();
  lock->preparse_callback([lock_options, lock](size_t) { add_lock_options(*lock, *lock_options); });
  lock->callback([lock_options, &session] {
    if (!lock_options->roots.empty() && !lock_options->filesystem_mirror.empty())
      lock_options->filesystem_mirror = std::filesystem::absolute(lock_options->filesystem_mirror);
    run_in_roots({"providers lock", lock_options->roots, false, false}, session, [&](Session& own) {
      PackageWork work(*lock_options, own);
      if (work.start()) work.lock();
    });
  });

  add_schema_command(*command, session);

  auto* mirror = command->add_subcommand("mirror", "Download all required providers into a filesystem mirror");
  auto mirror_options = std::make_shared<PackageOptions>();
  mirror->preparse_callback([mirror_options, mirror](size_t) {
    add_platforms(*mirror, *mirror_options);
    add_switch(*mirror, "--lock-file", mirror_options->use_lock_file,
               "Ignore the lock file, and mirror the newest allowed versions");
    mirror->add_option("DIRECTORY", mirror_options->directory, "Directory of the mirror")->required();
  });
  mirror->callback([mirror_options, &session] {
    PackageWork work(*mirror_options, session);
    if (work.start()) work.mirror();
  });
}

}  // namespace pravo::cli
