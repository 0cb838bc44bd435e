#include "runtime/plan/stored_hazards.h"

#include <algorithm>
#include <array>

#include "ir/diagnostics/guards.h"
#include "runtime/support/json_fields.h"
#include "runtime/support/json_members.h"

namespace pravo::runtime {

namespace {

constexpr std::array<std::string_view, 7> kSignNames = {"asked",     "side-effect", "resemblance",  "doubt",
                                                        "objection", "protection",  "contradiction"};
constexpr std::array<std::string_view, 4> kStakeNames = {"none", "expiring", "secret", "data"};
constexpr std::array<std::string_view, 4> kDecisionNames = {"named", "confirmed", "warn", "refuse"};

template <class Enum>
void read_hazard_name(JsonReader& reader, std::span<const std::string_view> names, Enum& out) {
  const auto found = std::ranges::find(names, read_text(reader));
  if (found == names.end())
    reader.fail("it has an unknown kind of hazard");
  else
    out = static_cast<Enum>(found - names.begin());
}

}  // namespace

std::string format_hazard(const Hazard& hazard) {
  JsonMembers out;
  out.optional_text("id", diagnostic_id(hazard.finding.kind));
  out.optional_text("sign", kSignNames[static_cast<size_t>(hazard.sign)]);
  out.optional_text("stake", kStakeNames[static_cast<size_t>(hazard.stake)]);
  out.optional_text("decision", kDecisionNames[static_cast<size_t>(hazard.decision)]);
  out.optional_text("object", hazard.address);
  out.optional_text("cause", hazard.cause);
  out.flag("joined", hazard.is_joined);
  out.optional_text("address", hazard.finding.address);
  if (!hazard.is_reported()) return out.object();
  out.optional_text("message", hazard.finding.message);
  out.optional_text("help", hazard.finding.help);
  out.raw("confirmations", json_list(hazard.confirmations, json_text));
  return out.object();
}

Hazard read_hazard(JsonReader& reader) {
  Hazard out{Diagnostic(diag::DataDestroyed.kind, {})};
  read_members(reader, [&](std::string_view key) {
    if (key == "id") {
      if (const DiagnosticRow* row = find_diagnostic(read_text(reader))) out.finding.kind = DiagnosticKind(row);
    } else if (key == "sign") {
      read_hazard_name(reader, kSignNames, out.sign);
    } else if (key == "stake") {
      read_hazard_name(reader, kStakeNames, out.stake);
    } else if (key == "decision") {
      read_hazard_name(reader, kDecisionNames, out.decision);
    } else if (key == "object" || key == "cause") {
      (key == "object" ? out.address : out.cause) = read_text(reader);
    } else if (key == "joined") {
      out.is_joined = read_flag(reader);
    } else if (key == "address") {
      out.finding.address = read_text(reader);
    } else if (key == "message" || key == "help") {
      (key == "message" ? out.finding.message : out.finding.help) = read_text(reader);
    } else if (key == "confirmations") {
      read_elements(reader, [&] { out.confirmations.push_back(read_text(reader)); });
    } else {
      reader.skip_value();
    }
  });
  out.finding.severity = out.decision == Hazard::Decision::Refuse ? Severity::Error : Severity::Warning;
  return out;
}

bool read_earlier_hazards(std::string_view key, JsonReader& reader, std::vector<Hazard>& out) {
  if (key == "protected_destroys")
    read_elements(reader, [&] {
      Hazard& hazard = out.emplace_back(Hazard{Diagnostic(diag::ProtectedDestroy.kind, {}), Hazard::Sign::Protection});
      hazard.finding.address = hazard.address = read_text(reader);
    });
  else if (key == "data_destroys")
    read_elements(reader, [&] {
      Hazard& hazard =
          out.emplace_back(Hazard{Diagnostic(diag::DataDestroyed.kind, {}), Hazard::Sign::Asked, Stake::Data});
      read_text_fields(reader, {{"address", hazard.address}, {"cause", hazard.cause}});
    });
  else
    return false;
  return true;
}

void add_hazards_of_findings(ReviewRecord& record) {
  for (const PlanFinding& finding : record.findings)
    for (const DiagnosticKind kind :
         {diag::ProtectedDestroy.kind, diag::ImportDestroyed.kind, diag::MoveUnmatched.kind, diag::MoveMissing.kind,
          diag::MoveReplaced.kind, diag::DestroyStillUsed.kind, diag::ModuleKeyChanged.kind, diag::DataDestroyed.kind,
          diag::ReplacedByDeferredRead.kind}) {
      if (finding.id != diagnostic_id(kind)) continue;
      Hazard& hazard = record.hazards.emplace_back(Hazard{Diagnostic(kind, {})});
      hazard.finding.severity = finding.severity;
      hazard.finding.message = finding.message;
      hazard.finding.help = finding.help;
      hazard.finding.address = hazard.address = finding.address;
      hazard.decision = finding.severity == Severity::Error ? Hazard::Decision::Refuse : Hazard::Decision::Warn;
    }
}

}  // namespace pravo::runtime
