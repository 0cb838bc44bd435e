#include "tools/pravoc/ui/check_report.h"

#include <algorithm>
#include <set>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "ir/diagnostics/index.h"
#include "ir/diagnostics/passes.h"
#include "ir/schema/builtin_schemas.h"
#include "tools/driver/check/finding_builder.h"
#include "tools/pravoc/ui/proof.h"
#include "tools/pravoc/ui/render_json.h"
#include "tools/pravoc/ui/render_text.h"

namespace pravo::cli {

namespace {

std::string plural(size_t count, std::string_view noun) {
  return fmt::format("{} {}{}", count, noun, count == 1 ? "" : "s");
}

// Source text may be invalid UTF-8, which JSON cannot carry.
std::string dump_check_json(const nlohmann::ordered_json& json) {
  return json.dump(2, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
}

using FindingsByKind = std::map<DiagnosticKind, std::vector<const driver::Finding*>>;

// The kinds of minor findings that are too many to list, or about which nothing can be done in the source.
FindingsByKind frequent_findings(const std::vector<driver::Finding>& findings) {
  constexpr size_t kMostListed = 10;
  FindingsByKind out;
  for (const driver::Finding& finding : findings)
    if (finding.category >= FindingClass::Advice) out[finding.kind].push_back(&finding);
  std::erase_if(out, [](const FindingsByKind::value_type& kind) {
    return kind.second.size() <= kMostListed && !driver::lacks_remedy(*kind.second.front());
  });
  return out;
}

std::string frequent_findings_text(const FindingsByKind& frequent, const Terminal& terminal) {
  if (frequent.empty()) return {};
  std::vector<const std::vector<const driver::Finding*>*> kinds;
  size_t id_width = 0;
  for (const auto& [kind, findings] : frequent) {
    kinds.push_back(&findings);
    id_width = std::max(id_width, diagnostic_id(kind).size());
  }
  std::stable_sort(kinds.begin(), kinds.end(), [](const auto* a, const auto* b) { return a->size() > b->size(); });
  std::string out = terminal.paint(Style::Bold, "Counted, not listed above (`-all` lists them):") + "\n";
  for (const auto* findings : kinds) {
    std::set<std::string_view> files;
    for (const driver::Finding* finding : *findings) files.insert(finding->location.path);
    const driver::Finding& first = *findings->front();
    out += fmt::format("{:>7}  {:<{}}", findings->size(), diagnostic_id(first.kind), id_width);
    if (!first.location.path.empty())
      out += fmt::format("  in {}, first at {}", plural(files.size(), "file"), place_text(first.location));
    out += '\n';
  }
  return out + "\n";
}

// One missing declaration is an error at each of its uses. Each leak has a path of its own.
void merge_repeated_errors(std::vector<driver::Finding>& findings) {
  constexpr size_t kMostRepeated = 3;
  std::map<std::pair<DiagnosticKind, std::string>, std::vector<size_t>> groups;
  for (size_t i = 0; i < findings.size(); ++i)
    if (findings[i].severity == Severity::Error && findings[i].trace.empty() && !findings[i].location.path.empty())
      groups[{findings[i].kind, findings[i].message}].push_back(i);
  std::vector<bool> dropped(findings.size());
  for (const auto& [key, group] : groups) {
    if (group.size() <= kMostRepeated) continue;
    std::vector<std::string> places;
    for (const size_t i : std::span(group).subspan(1)) {
      places.push_back(place_text(findings[i].location));
      dropped[i] = true;
    }
    findings[group.front()].notes.push_back(
        {{}, fmt::format("the same error occurs {} more times: {}", places.size(), fmt::join(places, ", "))});
  }
  std::vector<driver::Finding> kept;
  for (size_t i = 0; i < findings.size(); ++i)
    if (!dropped[i]) kept.push_back(std::move(findings[i]));
  findings = std::move(kept);
}

// A repository may store hundreds of secrets, all with the same advice. Beyond the first few, each gets one line.
std::string take_further_secrets(std::vector<driver::Finding*>& order, const Terminal& terminal) {
  constexpr size_t kAlwaysInFull = 5;
  size_t count = 0;
  std::string lines;
  std::erase_if(order, [&](const driver::Finding* finding) {
    if (finding->kind != diag::SecretInState.kind || finding->severity == Severity::Error || ++count <= kAlwaysInFull)
      return false;
    lines += fmt::format("  {}: {}\n", place_text(finding->location), printable(finding->message));
    return true;
  });
  if (lines.empty()) return {};
  const std::string heading =
      fmt::format("{} more of [{}] (`-all` shows their traces and advice):", count - kAlwaysInFull,
                  diagnostic_id(diag::SecretInState.kind));
  return terminal.paint(Style::Bold, heading) + '\n' + lines + '\n';
}

std::string findings_text(const std::vector<driver::Finding>& findings, Listing listing, const Terminal& terminal) {
  const FindingsByKind frequent = listing == Listing::Summarised ? frequent_findings(findings) : FindingsByKind();
  std::vector<driver::Finding> listed;
  for (const driver::Finding& finding : findings)
    if (finding.category < FindingClass::Advice || !frequent.contains(finding.kind)) listed.push_back(finding);
  if (listing == Listing::Summarised) merge_repeated_errors(listed);
  std::vector<driver::Finding*> order;
  order.reserve(listed.size());
  for (driver::Finding& finding : listed) order.push_back(&finding);
  std::ranges::stable_sort(order, {}, [](const driver::Finding* finding) { return driver::report_order(*finding); });
  const std::string secrets = listing == Listing::Summarised ? take_further_secrets(order, terminal) : "";
  driver::add_missing_excerpts(order);
  std::string out;
  for (const driver::Finding* finding : order) out += render_text(terminal, *finding) + "\n";
  return out + secrets + frequent_findings_text(frequent, terminal);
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
  if (listing == Listing::Summarised && names.size() > kMostNamed) {
    rest = fmt::format(" and {} more", names.size() - kMostNamed);
    names.resize(kMostNamed);
  }
  return fmt::format("Treated as {}: {}{}\n", what, printable(fmt::format("{}", fmt::join(names, ", "))), rest);
}

std::string check_summary(const driver::CheckResult& result, double milliseconds, const Terminal& terminal) {
  size_t configurations = 0;
  size_t modules = 0;
  size_t resources = 0;
  for (const driver::RootSummary& root : result.roots) {
    configurations += root.read ? 1 : 0;
    modules += root.modules;
    resources += root.resources;
  }
  if (configurations == 0) return {};
  const size_t errors = result.count(Severity::Error);
  const size_t warnings = result.count(Severity::Warning);
  std::string what = fmt::format("{}, {}", plural(modules, "module"), plural(resources, "resource"));
  if (configurations > 1) what = fmt::format("{}, {}", plural(configurations, "configuration"), what);
  std::string out = fmt::format(
      "Checked {} in {:.{}f} ms: {}, {}{}.\n", what, milliseconds, milliseconds < 100 ? 1 : 0,
      errors > 0 ? terminal.paint(Style::Error, plural(errors, "error")) : terminal.paint(Style::Add, "no errors"),
      warnings == 0 ? "no warnings" : plural(warnings, "warning"),
      result.suppressed == 0 ? "" : fmt::format(", {} suppressed", result.suppressed));
  if (result.unknown_providers.empty()) return out;
  std::string names;
  for (const std::string& address : result.unknown_providers)
    names += fmt::format("{}{}", names.empty() ? "" : ", ", provider_shorthand(address));
  const auto is_from_index = [](const driver::Finding& one) {
    return one.kind == diag::SchemaMismatch.kind || one.kind == diag::MisspeltArgument.kind;
  };
  if (std::ranges::any_of(result.findings, is_from_index))
    return out +
           fmt::format("Resource arguments were not fully checked for {}. Run `pravoc init`.\n", printable(names));
  return out +
         fmt::format("Resource arguments were not checked for {}: no schema is available. Run `pravoc init`.\n{}",
                     printable(names),
                     std::ranges::count(result.findings, diag::SecretStaysInState.kind, &driver::Finding::kind) > 0
                         ? "With the schemas, `check` may also find write-only arguments for the stored secrets.\n"
                         : "");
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
  std::string text;
  if (listing == Listing::Compact)
    for (const driver::Finding& finding : result.findings) text += render_line(finding);
  else
    text = findings_text(result.findings, listing, err_);
  err_.write(text);
  for (const driver::RootSummary& root : result.roots)
    if (const auto proof = proofs_.find(root.directory); proof != proofs_.end()) out_.write(proof->second);
  out_.write(check_summary(result, elapsed.count() * 1000, out_) + libraries_text(result, listing));
}

void CheckReport::write_summary_as_log(const driver::CheckResult& result, std::chrono::duration<double> elapsed) const {
  err_.write(check_summary(result, elapsed.count() * 1000, err_) + libraries_text(result, Listing::Summarised));
}

void CheckReport::write_json(const driver::CheckResult& result) const {
  using Json = nlohmann::ordered_json;
  const size_t errors = result.count(Severity::Error);
  Json out{{"format_version", "1.0"},
           {"valid", errors == 0},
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
  if (!result.unknown_providers.empty()) out["unknown_providers"] = result.unknown_providers;
  if (const auto libraries = library_directories(result); !libraries.empty()) out["libraries"] = libraries;
  out_.write(dump_check_json(out) + "\n");
}

}  // namespace pravo::cli
