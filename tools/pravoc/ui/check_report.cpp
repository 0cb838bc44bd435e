#include "tools/pravoc/ui/check_report.h"

#include <utility>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "ir/schema/builtin_schemas.h"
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
      "Checked {} in {:.{}f} ms: {}, {}.\n", what, milliseconds, milliseconds < 100 ? 1 : 0,
      errors > 0 ? terminal.paint(Style::Error, plural(errors, "error")) : terminal.paint(Style::Add, "no errors"),
      warnings == 0 ? "no warnings" : plural(warnings, "warning"));
  if (result.unknown_providers.empty()) return out;
  std::string names;
  for (const std::string& address : result.unknown_providers)
    names += fmt::format("{}{}", names.empty() ? "" : ", ", provider_shorthand(address));
  return out + fmt::format("Resource arguments were not checked for {}: no schema is available. Run `pravoc init`.\n",
                           printable(names));
}

}  // namespace

void CheckReport::add_proof(const driver::CheckedRoot& root) {
  if (!root.compilation->proof) return;
  auto secrets = nlohmann::ordered_json::array();
  if (json_) add_secrets(*root.compilation, secrets);
  std::string rendered = json_ ? dump_check_json(secrets) : proof_text(*root.compilation, out_);
  const std::lock_guard lock(mutex_);
  proofs_[root.directory] = std::move(rendered);
}

void CheckReport::write_text(const driver::CheckResult& result, Listing listing,
                             std::chrono::duration<double> elapsed) const {
  for (const driver::Finding& finding : result.findings)
    err_.write(listing == Listing::Compact ? render_line(finding) : render_text(err_, finding) + "\n");
  for (const driver::RootSummary& root : result.roots)
    if (const auto proof = proofs_.find(root.directory); proof != proofs_.end()) out_.write(proof->second);
  out_.write(check_summary(result, elapsed.count() * 1000, out_));
}

void CheckReport::write_json(const driver::CheckResult& result) const {
  using Json = nlohmann::ordered_json;
  const size_t errors = result.count(Severity::Error);
  Json out{{"format_version", "1.0"},
           {"valid", errors == 0},
           {"error_count", errors},
           {"warning_count", result.count(Severity::Warning)},
           {"diagnostics", Json::array()}};
  for (const driver::Finding& finding : result.findings) out["diagnostics"].push_back(finding_to_json(finding));
  for (const driver::RootSummary& root : result.roots) {
    const auto proof = proofs_.find(root.directory);
    if (proof == proofs_.end()) continue;
    if (!out.contains("secrets")) out["secrets"] = Json::array();
    for (Json& secret : Json::parse(proof->second)) out["secrets"].push_back(std::move(secret));
  }
  if (!result.unknown_providers.empty()) out["unknown_providers"] = result.unknown_providers;
  out_.write(dump_check_json(out) + "\n");
}

}  // namespace pravo::cli
