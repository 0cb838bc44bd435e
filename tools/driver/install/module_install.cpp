#include "tools/driver/install/module_install.h"
#include "tools/driver/compile/selected_environment.h"
#include "tools/driver/compile/workspaces.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <functional>

#include <fmt/format.h>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/terraform/load/file_names.h"
#include "frontend/terraform/load/manifest.h"
#include "ir/base/module_source.h"
#include "ir/base/path.h"
#include "ir/base/url_text.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/install.h"
#include "ir/diagnostics/load.h"
#include "runtime/install/module_fetch.h"
#include "runtime/install/staging.h"
#include "runtime/support/file_io.h"
#include "runtime/support/visible.h"

namespace pravo::driver {

namespace {

namespace fs = std::filesystem;

// Takes the errors out that do not stand in the way; says whether there were any. That modules are missing is no news
// to who is about to `fetch` them.
bool drop_other_errors(Compilation& compilation, bool fetch) {
  Diagnostics kept;
  bool dropped = false;
  for (const Diagnostic& diagnostic : compilation.diags.all()) {
    if (fetch && diagnostic.kind == diag::ModuleNotInstalled.kind) continue;
    const bool drop = diagnostic.severity == Severity::Error && diagnostic.kind.has(diag::kAfterInit);
    if (!drop) kept.add(diagnostic);
    dropped |= drop;
  }
  compilation.diags = std::move(kept);
  return dropped;
}

// Only `test` needs its files, which may be written for a later release.
void tolerate_test_files(Compilation& compilation) {
  compilation.diags.set_severity(Severity::Warning, [&](const Diagnostic& diagnostic) {
    if (diagnostic.severity != Severity::Error || !diagnostic.range.valid()) return false;
    const std::string_view file = compilation.sources.name(diagnostic.range.file);
    return load::is_test_name(file) || file.ends_with(".tfmock.hcl") || file.ends_with(".tfmock.json");
  });
}

// Walks all paths of calls: what has to be fetched, and what the manifest has to say of the directories in between.
class CallWalk {
 public:
  CallWalk(Compilation& compilation, ModuleManifest& manifest, const std::set<std::string>& fresh, bool upgrade)
      : c_(compilation), manifest_(manifest), fresh_(fresh), upgrade_(upgrade) {}

  void walk() {
    if (c_.terraform().modules.empty()) return;
    enter(c_.terraform(), c_.terraform().root(), "", ".");
    for (const load::TestFile& file : c_.terraform().tests)
      for (const load::TestRun& run : file.runs) {
        if (run.source.empty()) continue;
        const load::Configuration* loaded =
            run.module == UINT32_MAX ? nullptr : c_.terraform().test_modules[run.module].get();
        Call call{load::run_module_key(file, run, c_.names), std::string(c_.names.text(run.name.id)), run.source,
                  run.version, run.source_range};
        visit(call, ".", loaded, loaded == nullptr ? nullptr : &loaded->root());
      }
  }

  const std::vector<install::ModuleRequest>& missing() const { return missing_; }
  // Directories of the configuration that the manifest did not have: path of calls, and where.
  const std::vector<std::pair<std::string, std::string>>& found() const { return found_; }

 private:
  struct Call {
    std::string key;
    std::string name;
    const std::string& source;
    const std::string& version;
    SourceRange place;
  };

  void enter(const load::Configuration& configuration, const load::Module& module, const std::string& key,
             const std::string& directory) {
    for (const load::ModuleCall& call : module.calls) {
      if (call.source_broken || call.source.empty()) continue;
      std::string name(c_.names.text(call.name.id));
      std::string path = key.empty() ? name : key + "." + name;
      visit({std::move(path), std::move(name), call.source, call.version, call.source_range}, directory, &configuration,
            call.target == UINT32_MAX ? nullptr : &configuration.modules[call.target]);
    }
  }

  void record_local(const std::string& key, InstalledModule fresh) {
    InstalledModule& entry = manifest_[key];
    if (entry.source == fresh.source && entry.directory == fresh.directory) return;
    // What another module called from here is not called any more.
    std::erase_if(manifest_, [&](const auto& row) { return row.first.starts_with(key + "."); });
    found_.emplace_back(key, fresh.directory);
    manifest_[key] = std::move(fresh);
  }

  void report_unsupported(const Call& call) {
    auto report = c_.diags.emit(call.place, diag::CannotFetchModule, call.name, without_url_secrets(call.source));
    if (call.source.starts_with("oci://")) report.help("run `tofu init` once; Terraform has no OCI modules either");
    if (call.source.starts_with("gs://")) report.help("write `gcs::https://www.googleapis.com/storage/v1/BUCKET/PATH`");
  }

  void visit(const Call& call, const std::string& directory, const load::Configuration* configuration,
             const load::Module* target) {
    const ModuleSource source = parse_module_source(call.source, c_.dialect.dialect);
    std::string where;
    std::string identity;
    if (source.is_local()) {
      where = load::follow_links(fs::current_path(), join_path(directory, source.path));
      record_local(call.key, {source.to_string(), "", where});
    } else {
      install::ModuleRequest request{call.key, call.name, source, call.version, call.place};
      // A module may call another version of itself.
      identity = source.to_string() + " " + call.version;
      if (!fresh_.contains(call.key) && (upgrade_ || !install::is_installed(manifest_, request))) {
        if (above_.contains(identity))
          c_.diags.emit(call.place, diag::ModuleCycle, call.name);
        else if (!source.is_registry() && !install::can_fetch(source))
          report_unsupported(call);
        else
          missing_.push_back(std::move(request));
        return;
      }
      where = manifest_[call.key].directory;
    }
    if (target == nullptr) return;
    const bool first = !identity.empty() && above_.insert(identity).second;
    enter(*configuration, *target, call.key, where);
    if (first) above_.erase(identity);
  }

  Compilation& c_;
  ModuleManifest& manifest_;
  const std::set<std::string>& fresh_;
  bool upgrade_;
  std::vector<install::ModuleRequest> missing_;
  std::vector<std::pair<std::string, std::string>> found_;
  std::set<std::string> above_;  // what was fetched on the way to where the walk is
};

// A local `source` may lead into the download of another call, which is still missing or about to be replaced. Such a
// directory is read only when nothing else is left to fetch.
class HeldDirectories {
 public:
  explicit HeldDirectories(const std::string& downloads)
      : downloads_(load::join_path(fs::current_path().native(), downloads) + '/') {}

  bool holds_back(const std::string& caller, const std::string& directory) {
    if (!directory.starts_with(downloads_) || released_.contains(directory)) return false;
    // A download that is read is current, and so are its own directories.
    if (caller.starts_with(downloads_) && exists(directory)) return false;
    held_.insert(directory);
    return true;
  }

  // Those that exist go first, because their calls may download the others. False: none was held.
  bool release() {
    const bool some_exist = std::ranges::any_of(held_, exists);
    for (const std::string& directory : held_)
      if (!some_exist || exists(directory)) released_.insert(directory);
    return !std::exchange(held_, {}).empty();
  }

 private:
  static bool exists(const std::string& path) { return load::file_kind(path) == load::FileKind::Directory; }

  std::string downloads_;
  std::set<std::string> held_;
  std::set<std::string> released_;
};

class ModuleLoader {
 public:
  ModuleLoader(const ModuleInstallOptions& options, install::Services& services, InstallReporter& ui)
      : options_(options), services_(services), ui_(ui), directory_(data_directory(options.environment) + "/modules") {}

  std::unique_ptr<Compilation> load(bool& other_faults) {
    CompileOptions compile_options;
    compile_options.environment = options_.environment;
    compile_options.read_variables = false;
    compile_options.run_lowering = false;
    compile_options.tests = true;
    compile_options.test_directory = options_.test_directory;
    compile_options.tags = options_.tags;
    compile_options.variables = options_.variables;
    add_environment_inputs(options_.environment, compile_options.variables, compile_options.tags);
    compile_options.ask = options_.ask;
    compile_options.sources = CompileOptions::Sources::Installing;
    HeldDirectories held(directory_);
    if (options_.fetch) compile_options.holds_back = std::bind_front(&HeldDirectories::holds_back, &held);
    if (options_.fetch && options_.upgrade) compile_options.upgraded = &fresh_;
    manifest_ = read_manifest();
    while (true) {
      auto compilation = compile(compile_options);
      other_faults = drop_other_errors(*compilation, options_.fetch);
      tolerate_test_files(*compilation);
      if (!options_.fetch || compilation->diags.has_errors() || !compilation->is_terraform()) return compilation;
      CallWalk walk(*compilation, manifest_, fresh_, options_.upgrade);
      walk.walk();
      tolerate_test_files(*compilation);
      if (compilation->diags.has_errors()) return compilation;
      if (!walk.missing().empty() && !lock_.valid()) {
        auto lock = install::lock_directory(directory_, ui_, options_.stop);
        if (!lock) {
          compilation->diags.emit({}, diag::ManifestNotWritten, directory_, lock.error());
          return compilation;
        }
        lock_ = std::move(*lock);
        // Whoever held the lock may have fetched what was missing.
        manifest_ = read_manifest();
        continue;
      }
      for (const auto& [key, where] : walk.found())
        ui_.say(fmt::format("- {} in {}", printable(key), printable(where)));
      if (!walk.missing().empty()) fetch(walk.missing(), compilation->diags);
      if (!write_manifest(manifest_, compilation->diags) || compilation->diags.has_errors() || stopped() ||
          (walk.missing().empty() && !held.release()))
        return compilation;
      report_download_warnings(*compilation);
    }
  }

 private:
  // The next compilation repeats all other warnings.
  void report_download_warnings(Compilation& compilation) {
    const Diagnostics all = std::exchange(compilation.diags, Diagnostics());
    for (const Diagnostic& diagnostic : all.all())
      if (diagnostic.kind == diag::ModuleLinkReplaced.kind) compilation.diags.add(diagnostic);
    ui_.report(compilation);
  }

  bool stopped() const { return options_.stop != nullptr && *options_.stop != 0; }
  std::string manifest_path() const { return directory_ + "/modules.json"; }

  ModuleManifest read_manifest() {
    written_ = runtime::read_file(manifest_path()).value_or("");
    return parse_module_manifest(written_).value_or(ModuleManifest());
  }

  void fetch(const std::vector<install::ModuleRequest>& missing, Diagnostics& diags) {
    // If this process is killed, no entry may describe a directory that has been replaced.
    ModuleManifest unaffected = manifest_;
    for (const install::ModuleRequest& request : missing) unaffected.erase(request.key);
    if (unaffected.size() < manifest_.size() && !write_manifest(std::move(unaffected), diags)) return;
    install::ModuleOptions options;
    options.directory = directory_;
    options.stop = options_.stop;
    options.shared = options_.shared;
    install::install_modules(missing, options, services_, ui_, manifest_, diags);
    for (const install::ModuleRequest& request : missing) fresh_.insert(request.key);
  }

  bool write_manifest(ModuleManifest manifest, Diagnostics& diags) {
    // Only the root: there are no modules.
    if (manifest_.empty()) return true;
    manifest.try_emplace("", InstalledModule{"", "", "."});
    std::string text = install::module_manifest_text(manifest);
    if (text == written_) return true;
    std::error_code made;
    fs::create_directories(directory_, made);
    const std::string fault =
        made ? made.message() : runtime::write_file_atomic(manifest_path(), text, {.new_mode = 0644}).error_or({}).what;
    if (!fault.empty()) diags.emit({}, diag::ManifestNotWritten, directory_, fault);
    written_ = std::move(text);
    return fault.empty();
  }

  const ModuleInstallOptions& options_;
  install::Services& services_;
  InstallReporter& ui_;
  std::string directory_;
  runtime::FileHandle lock_;
  ModuleManifest manifest_;
  std::string written_;          // the manifest's text on disk
  std::set<std::string> fresh_;  // what was fetched, or tried, in this run
};

}  // namespace

std::unique_ptr<Compilation> load_and_fetch_modules(const ModuleInstallOptions& options, install::Services& services,
                                                    InstallReporter& ui, bool& other_faults) {
  return ModuleLoader(options, services, ui).load(other_faults);
}

}  // namespace pravo::driver
