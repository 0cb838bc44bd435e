#include "tools/pravoc/report/render_json.h"
#include "tools/pravoc/report/render_text.h"

#include "ir/diagnostics/testing.h"
#include "tools/driver/check/fixes.h"
#include "tools/pravoc/report/terraform_layout.h"
#include "tools/pravoc/terminal/program_name.h"

namespace pravo::cli {

namespace {

using Json = nlohmann::ordered_json;

Json position_to_json(const driver::FindingPosition& at) {
  return Json{{"line", at.line}, {"column", at.column}, {"byte", at.byte}};
}

// The source lines from the range's first to its last, with the offsets of the marked part (in bytes of
// `code`, as Terraform counts them).
Json snippet_to_json(const driver::FindingExcerpt& excerpt, uint32_t start_line) {
  return Json{{"context", excerpt.block.empty() ? Json(nullptr) : Json(excerpt.block)},
              {"code", excerpt.before + excerpt.marked + excerpt.after},
              {"start_line", start_line},
              {"highlight_start_offset", excerpt.before.size()},
              {"highlight_end_offset", excerpt.before.size() + excerpt.marked.size()},
              {"values", Json::array()}};
}

Json location_to_json(const driver::FindingLocation& location) {
  return Json{{"filename", location.path},
              {"start", position_to_json(location.begin)},
              {"end", position_to_json(location.end)}};
}

Json finding_to_json(const driver::Finding& d) {
  Json out{{"severity", severity_word(d.severity)}, {"summary", d.message}, {"detail", d.help}};
  if (!d.address.empty()) out["address"] = d.address;
  if (!d.location.path.empty()) out["range"] = location_to_json(d.location);
  if (d.excerpt) out["snippet"] = snippet_to_json(*d.excerpt, d.location.begin.line);
  if (!d.deprecation_origin.empty()) out["deprecation_origin_description"] = d.deprecation_origin;
  out["code"] = diagnostic_id(d.kind);
  auto place = [&](const driver::FindingLocation& location, Json& entry) {
    if (!location.path.empty()) entry["range"] = location_to_json(location);
  };
  Json notes = Json::array();
  for (const driver::FindingRemark& note : d.notes) {
    Json entry{{"message", note.message}};
    place(note.location, entry);
    notes.push_back(std::move(entry));
  }
  Json trace = Json::array();
  for (const driver::FindingRemark& step : d.trace) {
    Json entry{{"message", step.message}};
    place(step.location, entry);
    trace.push_back(std::move(entry));
  }
  Json fixes = Json::array();
  for (const driver::FindingEdit& fix : d.fixes) {
    Json entry{{"description", fix.description}, {"replacement", fix.replacement}};
    place(fix.location, entry);
    fixes.push_back(std::move(entry));
  }
  out["notes"] = std::move(notes);
  out["trace"] = std::move(trace);
  out["fixes"] = std::move(fixes);
  return out;
}

}  // namespace

Json range_to_json(const JsonContext& context, SourceRange range) {
  return location_to_json(context.findings.locate(range));
}

Json diagnostic_to_json(const JsonContext& context, const Diagnostic& diagnostic) {
  driver::Finding finding = context.findings.make(diagnostic, driver::Excerpts::Lines);
  // The stream of a test run gives its assertions their summary under any name.
  if (stands_in_for() != Dialect::NotChosen && diagnostic.kind != diag::AssertionFailed.kind)
    finding = with_terraform_summary(std::move(finding), diagnostic);
  return finding_to_json(finding);
}

Json check_finding_to_json(const driver::Finding& finding) {
  Json out = finding_to_json(finding);
  out["class"] = class_name(finding.category);
  Json& roots = out["roots"] = Json::array();
  for (const driver::FindingRoot& root : finding.roots)
    roots.push_back({{"directory", root.directory}, {"environments", root.environments}});
  if (finding.fixes.empty()) return out;
  Json edits = Json::array();
  for (const driver::FindingEdit& edit : finding.fixes)
    edits.push_back({{"range", location_to_json(edit.location)}, {"replacement", edit.replacement}});
  out["fix"] = {{"description", driver::fix_description(finding)},
                {"safety", driver::fix_safety_name(finding.kind)},
                {"caveats", driver::fix_caveats(finding)},
                {"edits", std::move(edits)}};
  return out;
}

}  // namespace pravo::cli
