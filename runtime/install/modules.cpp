#include "runtime/install/modules.h"

#include <algorithm>
#include <filesystem>
#include <mutex>
#include <optional>

#include <fmt/format.h>
#include <fnmatch.h>
#include <nlohmann/json.hpp>

#include "ir/base/path.h"
#include "ir/base/text_encoding.h"
#include "ir/base/url_text.h"
#include "ir/base/version.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/install.h"
#include "runtime/install/module_fetch.h"
#include "runtime/install/shared_downloads.h"
#include "runtime/install/staging.h"
#include "runtime/support/parallel.h"
#include "runtime/support/process.h"

namespace pravo::install {

namespace {

namespace fs = std::filesystem;
using Event = InstallEvent::Kind;
constexpr size_t kMostVersionsNamed = 6;

// A request on its way.
struct Job {
  const ModuleRequest* request = nullptr;
  std::string version;
  std::vector<Version> candidates;  // where none of them will do
  std::string fault;
  ModuleSource remote;  // where to fetch it from
  bool wants_credentials = false;
  std::string directory;  // of the module within the package
  std::vector<std::string> replaced_links;

  bool open() const { return fault.empty() && candidates.empty(); }
};

// The module registry protocol.
class ModuleRegistry {
 public:
  explicit ModuleRegistry(Services& services) : services_(services) {}

  std::expected<std::vector<Version>, std::string> versions(const ModuleSource& module) {
    const auto reply = get(module, "versions");
    if (!reply) return std::unexpected(reply.error());
    const HttpAnswer& answer = *reply;
    std::vector<Version> found;
    const auto json = nlohmann::json::parse(answer.body, nullptr, false);
    const nlohmann::json modules = json.is_object() ? json.value("modules", nlohmann::json::array()) : nullptr;
    if (!modules.is_array() || modules.empty() || !modules[0].is_object())
      return std::unexpected(fmt::format("the registry `{}` did not return a valid version list{}", module.host,
                                         encoding_note(without_byte_order_mark(answer.body))));
    const nlohmann::json versions = modules[0].value("versions", nlohmann::json::array());
    for (const auto& entry : versions)
      if (entry.is_object() && entry.contains("version") && entry["version"].is_string())
        if (auto version = parse_version(entry["version"].get<std::string>())) found.push_back(std::move(*version));
    std::sort(found.begin(), found.end(),
              [](const Version& a, const Version& b) { return compare_versions(a, b) > 0; });
    if (found.empty())
      return std::unexpected(fmt::format("the registry `{}` has no versions of this module", module.host));
    return found;
  }

  // Where a version is to be fetched from.
  std::expected<std::string, std::string> location(const ModuleSource& module, const std::string& version,
                                                   bool& wants_credentials) {
    const auto reply = get(module, version + "/download");
    if (!reply) return std::unexpected(reply.error());
    const HttpAnswer& answer = *reply;
    std::string location;
    if (auto header = answer.headers.find("x-terraform-get"); header != answer.headers.end()) location = header->second;
    const auto json = nlohmann::json::parse(answer.body, nullptr, false);
    if (location.empty() && json.is_object() && json.contains("location") && json["location"].is_string())
      location = json["location"].get<std::string>();
    wants_credentials = json.contains("use_registry_credentials") && json["use_registry_credentials"] == true;
    if (location.empty())
      return std::unexpected(fmt::format("the registry `{}` returned no download location", module.host));
    const bool relative = location.starts_with("/") || location.starts_with("./") || location.starts_with("../");
    return relative ? resolve_url(answer.url, location) : location;
  }

 private:
  std::expected<HttpAnswer, std::string> get(const ModuleSource& module, const std::string& path) {
    const auto base = services_.find(module.host, "modules.v1");
    if (!base) return std::unexpected(base.error());
    HttpRequest request;
    request.url = fmt::format("{}{}/{}", *base, module.path, path);
    services_.authorize(request, module.host);
    request.only_https = request.url.starts_with("https:");
    HttpAnswer answer = services_.http().get(request);
    if (answer.ok()) return answer;
    return std::unexpected(answer.fault.empty() && answer.status == 404
                               ? fmt::format("not found in the registry `{}`", module.host)
                               : fmt::format("the registry `{}`: {}", module.host, answer.why()));
  }

  Services& services_;
};

class ModuleInstaller {
 public:
  ModuleInstaller(const ModuleOptions& options, Services& services, InstallObserver& observer)
      : options_(options), services_(services), observer_(observer), registry_(services) {}

  void install(std::vector<Job>& jobs, ModuleManifest& manifest) {
    for_each_group(
        jobs, [](const Job& job) { return job.request->source.package(); }, &ModuleInstaller::choose_versions);
    for_each_group(
        jobs, [](const Job& job) { return job.request->source.package() + " " + job.version; },
        &ModuleInstaller::locate);
    for_each_group(
        jobs, [](const Job& job) { return job.remote.package(); }, &ModuleInstaller::fetch);
    prompts_ = Prompts::Now;
    for (const std::vector<Job*>& group : need_terminal_) fetch(group);
    for (const Job& job : jobs)
      if (job.open()) record(job, manifest);
  }

 private:
  void tell(Event kind, const Job& job, std::string detail, uint64_t received = 0, uint64_t total = 0) {
    observer_.on_event({kind, job.request->key, job.version, std::move(detail), received, total});
  }

  // Runs a step once for the open jobs that have the same key, so that they share its requests.
  void for_each_group(std::vector<Job>& jobs, std::string (*key)(const Job&),
                      void (ModuleInstaller::*step)(const std::vector<Job*>&)) {
    std::map<std::string, std::vector<Job*>> by_key;
    for (Job& job : jobs)
      if (job.open()) by_key[key(job)].push_back(&job);
    std::vector<std::vector<Job*>> groups;
    for (auto& [name, group] : by_key) groups.push_back(std::move(group));
    run_parallel(groups.size(), options_.parallelism, [&](size_t i) { (this->*step)(groups[i]); });
  }

  void choose_versions(const std::vector<Job*>& group) {
    const ModuleSource& source = group[0]->request->source;
    if (!source.is_registry()) return;
    const auto listed = registry_.versions(source);
    const std::vector<Version> versions = listed.value_or({});
    for (Job* job : group) {
      job->fault = listed.error_or("");
      auto constraints = parse_version_constraints(job->request->version);
      if (job->request->version.empty() || !constraints) constraints.emplace();
      auto best =
          std::ranges::find_if(versions, [&](const Version& version) { return is_acceptable(version, *constraints); });
      if (best == versions.end())
        job->candidates = versions;
      else
        job->version = best->to_string();
    }
  }

  void locate(const std::vector<Job*>& group) {
    const ModuleSource& source = group[0]->request->source;
    bool wants_credentials = false;
    const auto location =
        source.is_registry() ? registry_.location(source, group[0]->version, wants_credentials) : std::string();
    const ModuleSource remote = source.is_registry() ? parse_remote_source(location.value_or("")) : source;
    for (Job* job : group) {
      job->fault = location.error_or("");
      job->remote = remote;
      job->wants_credentials = wants_credentials;
      job->directory = join(source.is_registry() ? remote.directory : "", job->request->source.directory);
    }
  }

  // A leading slash in a subdirectory means the top of the package.
  static std::string join(const std::string& directory, const std::string& below) {
    return append_path(directory.empty() ? "." : directory, below);
  }
  static std::string shown_source(const Job& job) { return without_url_secrets(job.request->source.package()); }
  std::string place(const Job& job) const { return options_.directory + "/" + job.request->key; }

  void fetch(const std::vector<Job*>& group) {
    Job& first = *group[0];
    Staging staging(options_.directory);
    auto fail_all = [&](const std::string& why) {
      for (Job* job : group) job->fault = why;
    };
    if (options_.stop != nullptr && *options_.stop != 0) return fail_all("interrupted");
    if (!staging.fault().empty()) return fail_all(staging.fault());
    const ModuleFetch result = copy_or_fetch(group, staging.path("0"));
    if (!result.fault.empty() && first.wants_credentials)
      return fail_all(result.fault + "; the registry sets `use_registry_credentials`, which is not supported");
    if (!result.fault.empty()) return fail_all(result.fault);
    if (result.needs_terminal) {
      const std::lock_guard lock(mutex_);
      return need_terminal_.push_back(group);
    }
    first.replaced_links = result.replaced_links;
    for (size_t i = 1; i < group.size(); ++i)
      if (const std::error_code error = copy(staging.path("0"), staging.path(std::to_string(i))))
        return fail_all("cannot copy its package: " + error.message());
    for (size_t i = 0; i < group.size(); ++i) {
      Job& job = *group[i];
      job.directory = join("./" + result.directory, job.directory);
      job.fault = find_directory(staging.path(std::to_string(i)), job.directory);
      if (job.fault.empty()) job.fault = staging.publish(std::to_string(i), place(job));
      if (job.fault.empty()) tell(Event::ModuleInstalled, job, join(place(job), job.directory));
    }
    if (std::error_code ignored; options_.shared != nullptr && first.open())
      options_.shared->modules.add(first.remote.package(), {fs::absolute(place(first), ignored), result.directory});
  }

  ModuleFetch copy_or_fetch(const std::vector<Job*>& group, const std::string& target) {
    const Job& first = *group[0];
    const std::string package = first.remote.package();
    // Anything but a URL may be relative to its root.
    const bool is_shared = options_.shared != nullptr && package.find("://") != std::string::npos;
    if (const auto earlier = is_shared ? options_.shared->modules.find(package) : std::nullopt) {
      ModuleFetch out;
      out.directory = earlier->directory;
      if (const std::error_code error = copy(earlier->place, target))
        out.fault = "cannot copy its package: " + error.message();
      return out;
    }
    for (const Job* job : group) tell(Event::ModuleFetching, *job, shown_source(*job));
    return fetch_module(first.remote, target, prompts_, services_.http(), options_.stop,
                        [&](uint64_t received, uint64_t total) {
                          tell(Event::ModuleFetching, first, shown_source(first), received, total);
                        });
  }

  // A package for another call, without what its version control keeps beside it.
  static std::error_code copy(const fs::path& from, const fs::path& to) {
    std::error_code error;
    if (fs::is_symlink(from, error)) {
      fs::copy_symlink(from, to, error);
      return error;
    }
    fs::create_directories(to, error);
    for (fs::directory_iterator at(from, error), end; !error && at != end; at.increment(error)) {
      const std::string name = at->path().filename().string();
      if (name == ".git" || name == ".hg") continue;
      fs::copy(at->path(), to / name, fs::copy_options::recursive | fs::copy_options::copy_symlinks, error);
      if (error) break;
    }
    return error;
  }

  // Whether the package has the module's directory. A name with `*` stands for the only one that fits.
  static std::string find_directory(const std::string& package, std::string& directory) {
    std::error_code error;
    if (fs::is_directory(fs::path(package) / directory, error)) return "";
    const fs::path pattern = directory.find_first_of("*[") == std::string::npos ? "" : std::exchange(directory, {});
    for (const fs::path& name : pattern) {
      std::vector<std::string> found;
      for (fs::directory_iterator at(fs::path(package) / directory, error), end; !error && at != end;
           at.increment(error))
        if (at->is_directory() && ::fnmatch(name.c_str(), at->path().filename().c_str(), FNM_PERIOD) == 0)
          found.push_back(at->path().filename().string());
      if (found.size() != 1)
        return fmt::format("`{}` must match exactly one directory in the package, but matches {}", name.string(),
                           found.size());
      directory = join(directory, found[0]);
    }
    return fs::is_directory(fs::path(package) / directory, error)
               ? ""
               : fmt::format("its package has no directory `{}`", directory);
  }

  void record(const Job& job, ModuleManifest& manifest) const {
    const std::string& key = job.request->key;
    // What the module called before is another matter now.
    std::erase_if(manifest, [&](const auto& entry) { return entry.first.starts_with(key + "."); });
    manifest[key] = {job.request->source.to_string(), job.version, join(place(job), job.directory)};
  }

  const ModuleOptions& options_;
  Services& services_;
  InstallObserver& observer_;
  ModuleRegistry registry_;
  Prompts prompts_ = has_foreground_terminal() ? Prompts::Later : Prompts::Never;
  std::vector<std::vector<Job*>> need_terminal_;  // fetched one at a time, so that prompts do not mix
  std::mutex mutex_;
};

void report(const Job& job, Diagnostics& diags) {
  const ModuleRequest& request = *job.request;
  for (const std::string& link : job.replaced_links)
    diags.emit(request.place, diag::ModuleLinkReplaced, request.name, link);
  if (!job.fault.empty()) {
    diags.emit(request.place, diag::ModuleNotFetched, request.name, without_url_secrets(request.source.to_string()),
               job.fault);
  } else if (!job.candidates.empty()) {
    std::string list;
    for (size_t i = 0; i < std::min(job.candidates.size(), kMostVersionsNamed); ++i)
      list += fmt::format("{}{}", i == 0 ? "" : ", ", job.candidates[i].to_string());
    if (job.candidates.size() > kMostVersionsNamed)
      list += fmt::format(" and {} older", job.candidates.size() - kMostVersionsNamed);
    diags.emit(request.place, diag::NoAcceptableModuleVersion, request.name, request.version)
        .help(fmt::format("available versions: {}", list));
  }
}

}  // namespace

std::string module_manifest_text(const ModuleManifest& manifest) {
  using Json = nlohmann::ordered_json;
  Json list = Json::array();
  for (const auto& [key, entry] : manifest) {
    Json row{{"Key", key}, {"Source", entry.source}};
    if (!entry.version.empty()) row["Version"] = entry.version;
    row["Dir"] = entry.directory;
    list.push_back(std::move(row));
  }
  return go_json(Json{{"Modules", std::move(list)}}.dump(-1, ' ', false, Json::error_handler_t::replace));
}

std::string go_json(const std::string& text) {
  std::string out;
  for (char c : text) out += c == '&' ? "\\u0026" : c == '<' ? "\\u003c" : c == '>' ? "\\u003e" : std::string(1, c);
  return out;
}

bool is_installed(const ModuleManifest& manifest, const ModuleRequest& request) {
  auto entry = manifest.find(request.key);
  std::error_code ignored;
  return entry != manifest.end() && entry->second.why_outdated(request.source, request.version).empty() &&
         fs::is_directory(entry->second.directory, ignored);
}

void install_modules(const std::vector<ModuleRequest>& requests, const ModuleOptions& options, Services& services,
                     InstallObserver& observer, ModuleManifest& manifest, Diagnostics& diags) {
  std::vector<Job> jobs(requests.size());
  for (size_t i = 0; i < requests.size(); ++i) jobs[i].request = &requests[i];
  ModuleInstaller(options, services, observer).install(jobs, manifest);
  if (options.stop != nullptr && *options.stop != 0) return;
  for (const Job& job : jobs) report(job, diags);
}

}  // namespace pravo::install
