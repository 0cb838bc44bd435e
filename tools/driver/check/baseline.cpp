#include "tools/driver/check/baseline.h"

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <map>
#include <optional>
#include <string_view>
#include <system_error>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "frontend/files/files.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/suppressible.h"
#include "runtime/support/file_io.h"
#include "runtime/support/visible.h"
#include "tools/driver/check/fingerprint.h"
#include "tools/driver/check/linked_states.h"
#include "tools/driver/compile/compile.h"
#include "tools/driver/repository/directories.h"

namespace pravo::driver {

namespace {

bool is_in_tree(const std::string& directory, const std::string& top) {
  return (directory + "/").starts_with(top == "/" ? top : top + "/");
}

// A failure is identified by the caller's argument, the place that fails, and each environment in which it does.
std::vector<FindingIdentity> circumstances_of(const Finding& finding) {
  FindingIdentity place = finding.identity;
  if (const FindingArgument& argument = finding.arguments.front(); !argument.location.path.empty())
    place = {argument.identity.directory, fmt::format("{} > {}", argument.identity.anchor, place.anchor)};
  std::set<std::string> environments;
  for (const FindingRoot& root : finding.roots) environments.insert(root.environments.begin(), root.environments.end());
  if (environments.empty()) return {place};
  std::vector<FindingIdentity> out;
  out.reserve(environments.size());
  for (const std::string& name : environments)
    out.push_back({place.directory, fmt::format("{} ({})", place.anchor, name)});
  return out;
}

// An error of the command, such as a wrong argument, is no finding about the code.
bool may_be_recorded(const Finding& finding) {
  if (is_suppressible(finding.kind, finding.severity)) return true;
  return !finding.kind.has(diag::kEphemeralLeak) && !finding.identity.directory.empty() &&
         finding.kind != diag::NoConfiguration.kind && finding.kind != diag::DirectoryUnreadable.kind;
}

bool may_hide_findings(const Finding& finding) {
  return finding.severity == Severity::Error && finding.kind.row().severity == Severity::Error &&
         !is_suppressible(finding.kind.row());
}

size_t total_count(const BaselineCounts& counts) {
  size_t total = 0;
  for (const auto& entry : counts) total += entry.second;
  return total;
}

}  // namespace

Baseline::Baseline(std::string path, const std::vector<std::string>& arguments)
    : path_(std::move(path)), base_(real_directory(runtime::directory_of(path_))) {
  // Through a symbolic link, entries stay relative to the file itself.
  if (std::error_code ignored; std::filesystem::is_regular_file(path_, ignored))
    base_ = runtime::directory_of(real_directory(path_));
  for (const std::string& argument : arguments)
    if (const auto top = repository::pattern_directory(argument)) trees_.push_back(real_directory(*top));
}

std::string Baseline::read(bool may_be_missing) {
  const auto text = runtime::read_file(path_);
  if (!text && !text.error().is_missing())
    return fmt::format("cannot read the baseline `{}`: {}", path_, runtime::error_text(text.error().code));
  if (may_be_missing && (!text || text->empty())) return {};
  if (!text) return fmt::format("the baseline `{}` does not exist; create it with `-update-baseline`", path_);
  std::expected<BaselineCounts, std::string> counts = parse_baseline(*text);
  if (!counts) return fmt::format("`{}` is not a valid baseline: {}", path_, counts.error());
  counts_ = std::move(*counts);
  return {};
}

std::string Baseline::write() const {
  const auto written = runtime::write_file_atomic(path_, print_baseline(counts_), {.new_mode = 0644});
  return written ? ""
                 : fmt::format("cannot write the baseline `{}`: {}", path_, runtime::error_text(written.error().code));
}

// A module outside the root may have other callers, which find other things in it.
void Baseline::add_checked(const Compilation& compilation) {
  std::set<std::string> names = {"."};
  for (uint32_t file = 0; file < compilation.sources.size(); ++file)
    names.insert(runtime::directory_of(std::string(compilation.sources.name(FileId(file)))));
  const std::string root = real_directory(compilation.prefix);
  for (const std::string& name : names) {
    std::string directory = real_directory(load::join_path(root, name));
    if (!is_in_tree(directory, root)) continue;
    const std::lock_guard lock(mutex_);
    checked_.insert(std::move(directory));
  }
}

// JSON cannot hold invalid UTF-8, so names are compared in their printable form.
BaselineKey Baseline::key_of(const Finding& finding, const FindingIdentity& place) const {
  return {printable(std::filesystem::path(place.directory).lexically_relative(base_).native()),
          std::string(diagnostic_id(finding.kind)), printable(place.anchor)};
}

std::vector<Baseline::Occurrence> Baseline::occurrences(const std::vector<Finding>& findings) const {
  std::vector<Occurrence> out;
  std::map<std::tuple<BaselineKey, uint32_t, std::string>, size_t> by_place;
  for (const Finding& finding : findings) {
    if (!may_be_recorded(finding)) continue;
    BaselineKey key = key_of(finding, finding.identity);
    if (finding.arguments.empty()) {
      out.push_back({std::move(key), {&finding}});
    } else if (counts_.contains(key)) {
      // Up to 0.5.0, a failure was recorded only by its place, once for all callers and environments.
      const auto [at, is_new] = by_place.try_emplace({key, finding.location.begin.byte, finding.message}, out.size());
      if (is_new) out.push_back({std::move(key), {}});
      out[at->second].findings.push_back(&finding);
    } else {
      for (const FindingIdentity& circumstance : circumstances_of(finding))
        out.push_back({key_of(finding, circumstance), {&finding}});
    }
  }
  return out;
}

BaselineCounts Baseline::count(const std::vector<Finding>& findings) const {
  BaselineCounts counts;
  for (const Occurrence& occurrence : occurrences(findings)) ++counts[occurrence.key];
  return counts;
}

bool Baseline::is_checked(const BaselineKey& key) const {
  const std::string path = load::join_path(base_, key.directory);
  // Only `DIR/...` finds these, and only with the root that writes the state.
  const bool is_link = is_about_other_state(key.id);
  if (is_link && unlinked_.contains(path)) return false;
  std::error_code error;
  return (!is_link && checked_.contains(path)) ||
         std::ranges::any_of(trees_, [&](const auto& top) { return is_in_tree(path, top); }) ||
         (!std::filesystem::exists(path, error) && !error);
}

BaselineCounts Baseline::without_fixed(const std::vector<Finding>& findings) const {
  // What a recorded error hides was hidden when it was recorded, too.
  std::vector<Finding> errors;
  std::ranges::copy_if(findings, std::back_inserter(errors), may_hide_findings);
  suppress(errors);
  if (!errors.empty()) return counts_;
  BaselineCounts found = count(findings);
  BaselineCounts kept;
  for (const auto& [key, recorded] : counts_) {
    const size_t present = found[key];
    const size_t left = present < recorded && is_checked(key) ? present : recorded;
    if (left > 0) kept.emplace(key, left);
  }
  return kept;
}

void Baseline::update(const std::vector<Finding>& findings) {
  counts_ = without_fixed(findings);
  for (const auto& [key, present] : count(findings)) counts_[key] = std::max(counts_[key], present);
}

size_t Baseline::stale(const std::vector<Finding>& findings) const {
  return size() - total_count(without_fixed(findings));
}

size_t Baseline::suppress(std::vector<Finding>& findings) const {
  BaselineCounts left = counts_;
  std::map<const Finding*, bool> is_accepted;
  for (const Occurrence& occurrence : occurrences(findings)) {
    const auto entry = left.find(occurrence.key);
    const bool is_recorded = entry != left.end() && entry->second > 0;
    if (is_recorded) --entry->second;
    for (const Finding* finding : occurrence.findings)
      is_accepted.try_emplace(finding, true).first->second &= is_recorded;
  }
  std::vector<Finding> kept;
  for (Finding& finding : findings)
    if (!is_accepted[&finding]) kept.push_back(std::move(finding));
  const size_t count = findings.size() - kept.size();
  findings = std::move(kept);
  return count;
}

size_t Baseline::size() const { return total_count(counts_); }

}  // namespace pravo::driver
