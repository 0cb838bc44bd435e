#include "tools/driver/check/check_run.h"

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <iterator>
#include <mutex>
#include <string_view>
#include <thread>
#include <unordered_map>
#include <utility>

#include "frontend/files/disk_cache.h"
#include "frontend/files/files.h"
#include "frontend/terraform/load/syntax_cache.h"
#include "ir/base/path.h"
#include "ir/diagnostics/cue_load.h"
#include "tools/driver/check/committed_values.h"
#include "tools/driver/check/finding_builder.h"
#include "tools/driver/check/linked_states.h"
#include "tools/driver/check/state_summary.h"
#include "tools/driver/check/suppress.h"
#include "tools/driver/check/unique_findings.h"
#include "tools/driver/check/unit_findings.h"
#include "tools/driver/repository/environment_files.h"
#include "tools/driver/repository/module_units.h"
#include "tools/driver/repository/real_paths.h"
#include "tools/driver/repository/roles.h"
#include "tools/driver/repository/used_directories.h"

namespace pravo::driver {

namespace {

// Enough for the modules that neighbouring roots share.
constexpr size_t kSyntaxCacheBytes = size_t{6} << 20;

// A directory that is a root unless another one uses it.
struct RootCandidate {
  enum class State : uint8_t { Waiting, Checked, Skipped };

  State state = State::Waiting;
  std::vector<size_t> likely_callees;
  size_t waiting_callers = 0;  // that have this among their likely callees
  size_t users = 0;            // checked candidates that it is a part of
  bool is_named = false;
  bool is_also_called = false;  // it is a root, although another one calls it
  // What remains once the compilation is released.
  std::vector<size_t> used;
  std::vector<size_t> called_roots;
  RootSummary summary;
  std::vector<Finding> findings;
  std::vector<std::string> own_files;       // of its root module and its variables
  std::vector<std::string> variable_files;  // the real paths of those that it was evaluated with
  std::vector<std::string> units;           // likewise
  StateSummary links;
};

// Unlike load::parallel_for(), for tasks that are each worth a thread.
void for_each_concurrently(size_t count, const std::function<void(size_t)>& task) {
  std::atomic<size_t> next{0};
  const auto work = [&] {
    for (size_t i = next++; i < count; i = next++) task(i);
  };
  std::vector<std::thread> threads;
  for (size_t i = 1; i < std::min<size_t>(count, std::thread::hardware_concurrency()); ++i) threads.emplace_back(work);
  work();
  for (std::thread& thread : threads) thread.join();
}

bool has_reads(const std::vector<RootCandidate*>& roots) {
  return std::ranges::any_of(roots, [](const RootCandidate* root) { return !root->links.reads.empty(); });
}

std::pair<std::string_view, uint32_t> place_of_finding(const Finding& finding) {
  return {finding.location.path, finding.location.begin.byte};
}

// Samples, settings of a backend and the values of tests are not.
bool is_meant_for_root(const std::string& path) {
  const std::string folder(path_basename(path_dirname(path)));
  return !repository::is_sample_file(path) && folder != "tests" &&
         !repository::has_name_of_backend_file(join_path(folder, path_basename(path)));
}

bool is_stack_file(const std::string& path) {
  return path.ends_with(".tfcomponent.hcl") || path.ends_with(".tfdeploy.hcl") || path.ends_with(".tfstack.hcl") ||
         path_basename(path) == "terragrunt.stack.hcl";
}

class CheckRun {
 public:
  explicit CheckRun(const CheckRequest& request) : request_(request), paths_(request.roots.arguments) {}

  CheckResult run() {
    add_candidates();
    if (request_.roots.from_pattern && candidates_.size() > 1) guess_calls();
    // Callers come first, so that a directory that is called is not compiled as a root, too.
    for (std::vector<size_t> wave = next_wave(); !wave.empty(); wave = next_wave()) {
      for_each_concurrently(wave.size(), [&](size_t i) { check(candidates_[wave[i]], wave.size() == 1); });
      for (const size_t i : wave) finish(i, RootCandidate::State::Checked);
      for (const size_t i : wave) {
        for (const size_t used : candidates_[i].used) {
          ++candidates_[used].users;
          if (candidates_[used].state == RootCandidate::State::Waiting) finish(used, RootCandidate::State::Skipped);
        }
        for (const size_t called : std::exchange(candidates_[i].called_roots, {}))
          note_called_root(candidates_[called]);
      }
    }
    return collect();
  }

 private:
  // Each directory once, and by its own name if a link to it is a candidate, too.
  void add_candidates() {
    for (const std::string& directory : request_.roots.directories) {
      const load::DiskCache::Resolved resolved = disk_.resolve(directory);
      size_t index = candidates_.size();
      if (!resolved.real.empty()) index = by_real_path_.try_emplace(resolved.real, index).first->second;
      if (index == candidates_.size())
        candidates_.emplace_back().summary.directory = directory;
      else if (std::string& known = candidates_[index].summary.directory; disk_.resolve(known).is_link)
        known = directory;
      candidates_[index].is_named |= request_.roots.named.contains(directory);
    }
  }

  void guess_calls() {
    for_each_concurrently(candidates_.size(), [&](size_t i) {
      const load::ScopedDiskCache disk(&disk_);
      const std::string& directory = candidates_[i].summary.directory;
      for (const std::string& source : guess_local_sources(directory)) {
        const auto callee = by_real_path_.find(disk_.resolve(load::join_path(directory, source)).real);
        if (callee != by_real_path_.end() && callee->second != i)
          candidates_[i].likely_callees.push_back(callee->second);
      }
    });
    for (const RootCandidate& candidate : candidates_)
      for (const size_t callee : candidate.likely_callees) ++candidates_[callee].waiting_callers;
  }

  std::vector<size_t> next_wave() const {
    std::vector<size_t> ready;
    std::vector<size_t> blocked;
    for (size_t i = 0; i < candidates_.size(); ++i)
      if (candidates_[i].state == RootCandidate::State::Waiting)
        (candidates_[i].waiting_callers == 0 ? ready : blocked).push_back(i);
    // The calls form a cycle.
    if (ready.empty() && !blocked.empty()) ready.push_back(blocked.front());
    return ready;
  }

  void finish(size_t index, RootCandidate::State state) {
    candidates_[index].state = state;
    for (const size_t callee : candidates_[index].likely_callees) --candidates_[callee].waiting_callers;
  }

  void note_called_root(RootCandidate& root) {
    // The guess has missed this call.
    if (!std::exchange(root.is_also_called, true) && root.state == RootCandidate::State::Checked) check(root, true);
  }

  void check(RootCandidate& candidate, bool alone) {
    RootOptions options = request_.root;
    options.is_also_called = candidate.is_also_called;
    candidate.used.clear();
    candidate.called_roots.clear();
    options.directory = candidate.summary.directory;
    // With several roots, they are the parallelism.
    if (!alone) options.threads = 1;
    const load::ScopedDiskCache disk(&disk_);
    const load::ScopedSyntaxCache cache(candidates_.size() > 1 ? &syntax_ : nullptr);
    const std::unique_ptr<CheckedRoot> root = load_root(options);
    if (links_states()) candidate.links = summarise_loaded_root(*root);
    check_loaded_root(*root, options);
    for (const Compilation* variant : root->compilations()) {
      if (links_states()) add_state_reads(*variant, root->guesses, candidate.links);
      summarise(*variant, candidate);
    }
    candidate.summary.unknown_providers = providers_without_schema(*root);
    candidate.summary.lacks_modules = root->compilation->circumstances.uninstalled_modules.has_value();
    candidate.summary.test_helpers = test_helper_directories(*root->compilation);
    candidate.units = root->units;
    candidate.summary.library = root->library;
    candidate.summary.is_evaluated = !root->is_stopped_by_errors;
    for (const std::string& name : root->variable_files)
      candidate.variable_files.push_back(disk_.resolve(load::join_path(root->directory, name)).real);
    candidate.findings = findings_of(*root);
    if (candidates_.size() > 1) candidate.own_files = own_files_of(*root->compilation);
    if (request_.filter) request_.filter(*root, candidate.findings);
    if (request_.visit) request_.visit(*root);
  }

  void add_uses(const Compilation& compilation, RootCandidate& user) const {
    const std::vector<std::string> directories = used_directories(compilation);
    for (size_t i = 0; i < directories.size(); ++i) {
      const auto used = by_real_path_.find(directories[i]);
      if (used == by_real_path_.end()) continue;
      repository::RoleFacts facts =
          compilation.is_terraform() ? repository::facts_of_module(compilation.terraform().modules[i + 1], used->first)
                                     : repository::facts_of_specification(used->first);
      facts.is_named = candidates_[used->second].is_named;
      facts.is_called = true;
      if (!repository::stands_alone(repository::role_of(facts)))
        user.used.push_back(used->second);
      else if (&candidates_[used->second] != &user)
        user.called_roots.push_back(used->second);
    }
  }

  void summarise(const Compilation& compilation, RootCandidate& candidate) const {
    if (request_.roots.from_pattern) add_uses(compilation, candidate);
    RootSummary& summary = candidate.summary;
    summary.tags.insert(compilation.tags.begin(), compilation.tags.end());
    const frontend::Configuration& configuration = *compilation.configuration;
    if (!configuration.readable() || (compilation.diags.has_errors() && !configuration.has_files())) return;
    summary.read = true;
    if (compilation.is_terraform())
      summary.has_own_state =
          repository::facts_of_module(compilation.terraform().root(), summary.directory).has_own_state;
    summary.modules = configuration.module_count();
    summary.resources = std::max(summary.resources, configuration.resource_count());
  }

  // None after an error, since the root then gives no advice.
  std::vector<std::string> own_files_of(const Compilation& c) {
    std::vector<std::string> out;
    for (uint32_t i = 0; i < c.sources.size() && !c.diags.has_errors(); ++i) {
      const std::string_view name = c.sources.name(FileId(i));
      if (!c.sources.secret(FileId(i)) && name.find('/') != std::string_view::npos) continue;
      const std::string real = disk_.resolve(load::join_path(c.prefix.empty() ? "." : c.prefix, name)).real;
      if (!real.empty()) out.push_back(paths_.of(real));
    }
    return out;
  }

  std::vector<Finding> findings_of(const CheckedRoot& root) {
    const Compilation& compilation = *root.compilation;
    const std::string real_root = disk_.resolve(root.directory).real;
    const std::string directory = real_root.empty() ? clean_path(root.directory) : paths_.of(real_root);
    const auto path_of = [&](std::string_view name) {
      return load::join_path(compilation.prefix.empty() ? "." : compilation.prefix, name);
    };
    FindingBuilder builder(compilation, [&](std::string_view name) {
      const std::string real = disk_.resolve(path_of(name)).real;
      return real.empty() ? path_of(name) : paths_.of(real);
    });
    std::vector<Finding> out;
    out.reserve(compilation.diags.all().size());
    for (const Diagnostic& diagnostic : compilation.diags.all()) {
      const std::string path = diagnostic.range.valid() ? path_of(compilation.sources.name(diagnostic.range.file)) : "";
      const bool linked = disk_.resolve(path).is_link;
      // The syntax of a file is known only by the name of the link, so add_missing_excerpts() could not mask it.
      const bool deferred = request_.excerpts == Excerpts::FirstLine && is_bulk_warning(diagnostic.kind) && !linked;
      Finding& finding = out.emplace_back(builder.make(diagnostic, deferred ? Excerpts::None : request_.excerpts));
      add_roots(finding.roots, {{directory, diagnostic.environments}});
      if (linked) note_linked_file(finding, path);
    }
    return out;
  }

  bool links_states() const { return request_.link_states && request_.roots.from_pattern; }

  // Adds the findings about other states to the roots, and returns those of Terragrunt's units.
  std::vector<Finding> link(const std::vector<RootCandidate*>& roots, CheckResult& result) {
    const std::vector<std::string> units = find_linked_units(request_.roots, has_reads(roots));
    std::vector<StateSummary> summaries(roots.size() + units.size());
    for (size_t i = 0; i < roots.size(); ++i) summaries[i] = std::move(roots[i]->links);
    for_each_concurrently(units.size(), [&](size_t i) {
      const load::ScopedDiskCache disk(&disk_);
      summaries[roots.size() + i] = summarise_unit(units[i]);
    });
    LinkedStates states(std::move(summaries));
    result.unlinked = states.unlinked_directories();
    for_each_concurrently(states.configurations().size(), [&](size_t i) {
      const load::ScopedDiskCache disk(&disk_);
      const load::ScopedSyntaxCache cache(&syntax_);
      states.read_outputs(i, request_.root);
    });
    states.follow_exports();

    std::vector<Finding> of_units;
    std::set<std::string> suppressed;
    for (size_t i = 0; i < roots.size() + units.size(); ++i) {
      std::unique_ptr<CheckedRoot> reader = states.check_reader(i, request_.root.environment);
      if (reader == nullptr) continue;
      for (std::string& key : std::exchange(reader->suppressed, {})) suppressed.insert(std::move(key));
      std::vector<Finding> found = findings_of(*reader);
      if (request_.filter) request_.filter(*reader, found);
      std::vector<Finding>& all = i < roots.size() ? roots[i]->findings : of_units;
      std::ranges::move(found, std::back_inserter(all));
      if (i < roots.size()) std::ranges::stable_sort(all, {}, place_of_finding);
    }
    result.suppressed = suppressed.size();
    return of_units;
  }

  void check_terragrunt_files(std::vector<Finding>& out) {
    for (const std::string& file : find_terragrunt_files(request_.roots.hcl_files))
      if (const auto checked = check_terragrunt_file(file, request_.root.environment)) add_findings(*checked, out);
  }

  // A unit's module may be remote, lie outside of the arguments, or be a part of another root.
  void check_units(const std::vector<RootCandidate*>& roots, std::vector<Finding>& out, CheckResult& result) {
    const std::vector<std::string> units = repository::runnable_units(request_.roots);
    std::set<std::pair<std::string, std::string>> done;  // modules and units
    for (const RootCandidate* root : roots)
      for (const std::string& unit : root->units) done.emplace(disk_.resolve(root->summary.directory).real, unit);
    std::map<std::string, std::vector<std::string>> by_module;
    for (const std::string& unit : units) {
      if (const std::string module = repository::module_of_unit(unit);
          !module.empty() && !done.contains({module, unit}))
        by_module[module].push_back(unit);
      if (const auto checked = check_dependencies(unit, request_.root.environment)) add_findings(*checked, out);
    }
    const std::vector<std::pair<std::string, std::vector<std::string>>> modules(by_module.begin(), by_module.end());
    std::mutex mutex;
    std::vector<std::vector<Finding>> found(modules.size());
    for_each_concurrently(modules.size(), [&](size_t i) {
      RootOptions options = request_.root;
      std::tie(options.directory, options.units) = modules[i];
      options.threads = 1;
      options.tests = options.prove = options.ask_providers = false;
      options.fixes = FixDetail::None;
      options.tags.clear();
      options.variables.clear();
      const load::ScopedDiskCache disk(&disk_);
      const std::unique_ptr<CheckedRoot> root = check_root(options);
      add_findings(*root, found[i]);
      const std::lock_guard lock(mutex);
      for (const std::string& unit : root->units) done.emplace(options.directory, unit);
    });
    for (std::vector<Finding>& some : found) std::ranges::move(some, std::back_inserter(out));
    result.units = units.size();
    result.hidden_units = repository::find_hidden_units(request_.roots);
    for (const std::string& unit : units) {
      const std::string module = repository::module_of_unit(unit);
      if (!done.contains({module, unit})) result.unchecked_units.push_back(paths_.of(unit));
      if (module.empty() && repository::fetched_source(unit)) ++result.unfetched_units;
    }
  }

  void add_findings(const CheckedRoot& root, std::vector<Finding>& out) {
    std::vector<Finding> found = findings_of(root);
    if (request_.filter) request_.filter(root, found);
    std::ranges::move(found, std::back_inserter(out));
  }

  std::vector<std::string> unused_variable_files(const std::vector<RootCandidate*>& roots) {
    std::vector<std::string> found = request_.roots.variable_files;
    std::set<std::string> used;
    for (const RootCandidate* root : roots) {
      used.insert(root->variable_files.begin(), root->variable_files.end());
      if (root->is_named || !request_.roots.from_pattern)
        for (const std::string& name : variable_files_of(root->summary.directory))
          found.push_back(load::join_path(root->summary.directory, name));
    }
    std::vector<std::string> out;
    for (const std::string& path : found)
      if (const std::string real = disk_.resolve(path).real;
          !real.empty() && used.insert(real).second && is_meant_for_root(paths_.of(real)))
        out.push_back(paths_.of(real));
    drop_excluded(out, {});
    std::ranges::sort(out);
    return out;
  }

  CheckResult collect() {
    std::vector<RootCandidate*> roots;
    for (RootCandidate& candidate : candidates_) {
      if (candidate.state != RootCandidate::State::Checked) continue;
      // The guess missed a call or an import. Of directories that use each other, the last one remains.
      if (candidate.users == 0)
        roots.push_back(&candidate);
      else
        for (const size_t used : candidate.used) --candidates_[used].users;
    }
    CheckResult result;
    std::vector<Finding> of_units = links_states() ? link(roots, result) : std::vector<Finding>();
    if (links_states()) check_terragrunt_files(of_units);
    if (links_states() && request_.root.only_environment.empty()) check_units(roots, of_units, result);
    // With one environment, the files of the others are left out on purpose.
    if (request_.root.only_environment.empty()) result.unused_variable_files = unused_variable_files(roots);
    for (const std::string& path : request_.roots.hcl_files)
      if (is_stack_file(path)) result.unchecked_stacks.push_back(clean_path(path));
    drop_excluded(result.unchecked_stacks, {});
    std::ranges::sort(result.unchecked_stacks);
    UniqueFindings findings;
    for (RootCandidate* root : roots) {
      for (Finding& finding : std::exchange(root->findings, {}))
        findings.add(std::move(finding), root->summary.directory);
      for (const std::string& path : root->own_files) findings.add_reader(path, root->summary.directory);
      for (const auto& [address, release] : root->summary.unknown_providers)
        result.unknown_providers[address].insert(release);
      result.roots.push_back(std::move(root->summary));
    }
    for (Finding& finding : of_units) findings.add(std::move(finding), "");
    result.findings = findings.take();
    return result;
  }

  const CheckRequest& request_;
  const ReportedPaths paths_;
  load::DiskCache disk_;
  load::SyntaxCache syntax_{kSyntaxCacheBytes};
  std::vector<RootCandidate> candidates_;
  std::unordered_map<std::string, size_t> by_real_path_;
};

}  // namespace

size_t CheckResult::count(Severity severity) const {
  return static_cast<size_t>(std::ranges::count(findings, severity, &Finding::severity));
}

CheckResult check_roots(const CheckRequest& request) { return CheckRun(request).run(); }

void report_unused_tags(const RootOptions& options, CheckResult& result) {
  if (!options.shares_tags) return;
  for (const std::string& tag : options.tags)
    if (std::ranges::none_of(result.roots, [&](const RootSummary& root) { return root.tags.contains(tag); }))
      result.findings.emplace_back(diag::CueTag.kind).message =
          fmt::format("tag `{}` is not used in any root", tag.substr(0, tag.find('=')));
}

}  // namespace pravo::driver
