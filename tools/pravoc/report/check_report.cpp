#include "tools/pravoc/report/check_report.h"

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "ir/base/path.h"
#include "tools/pravoc/report/check_limits.h"
#include "tools/pravoc/report/proof.h"
#include "tools/pravoc/report/render_json.h"
#include "tools/pravoc/report/render_text.h"

namespace pravo::cli {

namespace {

// Source text may be invalid UTF-8, which JSON cannot carry.
std::string dump_check_json(const nlohmann::ordered_json& json) {
  return json.dump(2, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
}

std::vector<std::string> library_directories(const driver::CheckResult& result) {
  std::vector<std::string> out;
  for (const driver::RootSummary& root : result.roots)
    if (root.library && root.read) out.push_back(root.directory);
  return out;
}

std::string libraries_text(const driver::CheckResult& result, Listing listing) {
  constexpr size_t kMostNamed = 3;
  std::vector<std::string> names = library_directories(result);
  if (names.empty()) return {};
  const char* what = names.size() == 1 ? "a library module, not as a root" : "library modules, not as roots";
  std::string rest;
  if (listing.shortens() && names.size() > kMostNamed) {
    rest = fmt::format(" and {} more", names.size() - kMostNamed);
    names.resize(kMostNamed);
  }
  return fmt::format("Treated as {}: {}{}\n", what, printable(fmt::format("{}", fmt::join(names, ", "))), rest);
}

std::string gate_text(const driver::CheckResult& result, Listing listing, const Terminal& terminal) {
  // The count of errors then says it all.
  if (result.gates.empty() || result.count(Severity::Error) == result.findings.size()) return {};
  const std::string gate = result.gates.size() == 1 ? fmt::format("the gate `{}`", class_name(*result.gates.begin()))
                                                    : "the gate of its root";
  const auto failing = static_cast<size_t>(std::ranges::count_if(result.findings, driver::fails_gate));
  if (failing == 0 && listing.fails_any(result.findings))
    return fmt::format("No finding fails {}, but `-strict` fails for the warnings.\n", gate);
  if (failing == 0) return fmt::format("{} fails {}.\n", terminal.paint(Style::Add, "No finding"), gate);
  return fmt::format("{} {} {}.\n", terminal.paint(Style::Error, counted_noun(failing, "finding")),
                     failing == 1 ? "fails" : "fail", result.gates.size() == 1 ? gate : "the gates of their roots");
}

std::string check_summary(const driver::CheckResult& result, Listing listing, double milliseconds,
                          const Terminal& terminal) {
  size_t configurations = 0;
  size_t modules = 0;
  size_t resources = 0;
  for (const driver::RootSummary& root : result.roots) {
    configurations += root.read ? 1 : 0;
    modules += root.modules;
    resources += root.resources;
  }
  if (configurations == 0 && result.units == 0) return {};
  const size_t errors = result.count(Severity::Error);
  const size_t warnings = result.count(Severity::Warning);
  std::string what = fmt::format("{}, {}", counted_noun(modules, "module"), counted_noun(resources, "resource"));
  if (configurations > 1) what = fmt::format("{}, {}", counted_noun(configurations, "configuration"), what);
  const std::string units = counted_noun(result.units - result.unchecked_units.size(), "Terragrunt unit");
  if (result.units > 0) what = configurations == 0 ? units : fmt::format("{}, {}", what, units);
  std::string out = fmt::format("Checked {} in {:.{}f} ms: {}, {}{}.\n", what, milliseconds, milliseconds < 100 ? 1 : 0,
                                errors > 0 ? terminal.paint(Style::Error, counted_noun(errors, "error"))
                                           : terminal.paint(Style::Add, "no errors"),
                                warnings == 0 ? "no warnings" : counted_noun(warnings, "warning"),
                                result.suppressed == 0 ? "" : fmt::format(", {} suppressed", result.suppressed));
  return out + gate_text(result, listing, terminal) + check_limits_text(result);
}

}  // namespace

void CheckReport::add_proof(const driver::CheckedRoot& root) {
  if (!root.compilation->proof) return;
  std::string rendered = json_ ? dump_check_json(proof_json(root)) : proof_text(root, out_);
  const std::lock_guard lock(mutex_);
  proofs_[root.directory] = std::move(rendered);
}

void CheckReport::write_text(const driver::CheckResult& result, Listing listing,
                             std::chrono::duration<double> elapsed) const {
  err_.write(findings_text(result.findings, listing, err_));
  for (const driver::RootSummary& root : result.roots) {
    const auto proof = proofs_.find(root.directory);
    if (proof == proofs_.end()) continue;
    if (result.roots.size() > 1)
      out_.write(out_.paint(Style::Bold, printable(clean_path(root.directory)) + ':') + '\n');
    out_.write(proof->second);
  }
  out_.write(check_summary(result, listing, elapsed.count() * 1000, out_) + libraries_text(result, listing));
}

void CheckReport::write_summary_as_log(const driver::CheckResult& result, Listing listing,
                                       std::chrono::duration<double> elapsed) const {
  err_.write(check_summary(result, listing, elapsed.count() * 1000, err_) + libraries_text(result, {}));
}

void CheckReport::write_json(const driver::CheckResult& result, Listing listing) const {
  using Json = nlohmann::ordered_json;
  const size_t errors = result.count(Severity::Error);
  Json out{{"format_version", "1.0"},
           {"valid", errors == 0},
           {"passed", !listing.fails_any(result.findings)},
           {"error_count", errors},
           {"warning_count", result.count(Severity::Warning)},
           {"note_count", result.count(Severity::Note)},
           {"diagnostics", Json::array()}};
  for (const driver::Finding& finding : result.findings) out["diagnostics"].push_back(check_finding_to_json(finding));
  for (const driver::RootSummary& root : result.roots) {
    const auto proof = proofs_.find(root.directory);
    if (proof == proofs_.end()) continue;
    Json lists = Json::parse(proof->second);
    for (const char* key : {"secrets", "unseen"}) {
      if (!out.contains(key)) out[key] = Json::array();
      for (Json& item : lists[key]) out[key].push_back(std::move(item));
    }
  }
  if (result.suppressed > 0) out["suppressed_count"] = result.suppressed;
  for (const auto& [address, releases] : result.unknown_providers) {
    out["unknown_providers"].push_back(address);
    for (const std::string& release : releases)
      if (!release.empty()) out["indexed_releases"][address].push_back(release);
  }
  if (!result.unused_variable_files.empty()) out["unused_variable_files"] = result.unused_variable_files;
  for (const auto* units : {&result.unchecked_units, &result.hidden_units})
    for (const std::string& unit : *units) out["unchecked_units"].push_back(unit);
  if (!result.unchecked_stacks.empty()) out["unchecked_stacks"] = result.unchecked_stacks;
  if (const auto libraries = library_directories(result); !libraries.empty()) out["libraries"] = libraries;
  out_.write(dump_check_json(out) + "\n");
}

}  // namespace pravo::cli
