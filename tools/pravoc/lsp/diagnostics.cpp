#include "tools/pravoc/lsp/diagnostics.h"

#include <utility>

#include <fmt/format.h>

#include "tools/pravoc/lsp/explanations.h"

namespace pravo::lsp {

namespace {

int severity_number(Severity severity) {
  if (severity == Severity::Error) return 1;
  return severity == Severity::Warning ? 2 : 3;
}

}  // namespace

Json diagnostic_json(Locator& locator, const std::string& path, const driver::Finding& finding) {
  const editor::Location own{path, span_of(finding.location)};
  Json related = Json::array();
  const auto relate = [&](const driver::FindingLocation& at, const std::string& message) {
    related.push_back({{"location", locator.location(at.path.empty() ? own : editor::Location{at.path, span_of(at)})},
                       {"message", message}});
  };
  // Editors sort related information by location, so each step has its number.
  for (size_t i = 0; i < finding.trace.size(); ++i)
    relate(finding.trace[i].location, fmt::format("{}. {}", i + 1, finding.trace[i].message));
  for (const driver::FindingRemark& note : finding.notes) relate(note.location, note.message);

  const std::string_view id = finding.kind.row().id;
  Json out{{"range", locator.range(path, own.span)},
           {"severity", severity_number(finding.severity)},
           {"code", id},
           {"source", "pravoc"},
           {"message", finding.help.empty() ? finding.message : finding.message + "\nhelp: " + finding.help}};
  if (locator.client().links_diagnostics)
    if (const std::optional<std::string>& uri = explanation_uri(id)) out["codeDescription"] = {{"href", *uri}};
  if (!related.empty()) out["relatedInformation"] = std::move(related);
  Json roots = Json::array();
  for (const driver::FindingRoot& root : finding.roots)
    roots.push_back({{"directory", root.directory}, {"environments", root.environments}});
  out["data"] = {{"class", class_name(finding.category)}, {"roots", std::move(roots)}};
  constexpr int kUnnecessary = 1;
  if (id.starts_with("unused-")) out["tags"] = Json::array({kUnnecessary});
  return out;
}

}  // namespace pravo::lsp
