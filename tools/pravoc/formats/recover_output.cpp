#include "tools/pravoc/formats/recover_output.h"

#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "runtime/support/visible.h"

namespace pravo::cli {

namespace {

constexpr const char* kRecoveryFormat = "1.0";

struct RecoveryWords {
  std::string_view json;
  std::string_view text;
};

RecoveryWords recovery_words(runtime::UnconfirmedCreate::Status status) {
  using Status = runtime::UnconfirmedCreate::Status;
  switch (status) {
    case Status::Open:
      return {"open", "may exist without being in the state"};
    case Status::Adoptable:
      return {"adoptable", "was found, and the next apply imports it"};
    case Status::Unfinished:
      return {"unfinished", "is in the state, but may be unfinished"};
    case Status::Settled:
      return {"settled", "left no object outside the state, and needs no decision"};
  }
  PRAVOC_UNREACHABLE();
}

RecoveryWords recovery_words(driver::RecoveryAction action) {
  switch (action) {
    case driver::RecoveryAction::Adopt:
      return {"adopt", "adopted"};
    case driver::RecoveryAction::Replace:
      return {"replace", "the next apply replaces the object"};
    case driver::RecoveryAction::Dismiss:
      return {"dismiss", "dismissed"};
  }
  PRAVOC_UNREACHABLE();
}

nlohmann::ordered_json candidate_json(const runtime::RecoveryCandidate& candidate) {
  nlohmann::ordered_json out{{"id", candidate.id}, {"differences", nlohmann::ordered_json::array()}};
  for (const runtime::ArgumentDifference& one : candidate.differences)
    out["differences"].push_back({{"argument", one.argument},
                                  {"configured", one.configured},
                                  {"found", one.found},
                                  {"forces_replacement", one.forces_replacement}});
  if (!candidate.object) out["obstacle"] = candidate.obstacle;
  return out;
}

std::string decision_text(const runtime::UnconfirmedCreate& create, const driver::RecoveryDecision& decision) {
  std::string out = fmt::format("{}: {}", create.address, recovery_words(decision.action).text);
  if (decision.candidate != nullptr) out += ' ' + decision.candidate->id;
  if (decision.action == driver::RecoveryAction::Dismiss &&
      create.status == runtime::UnconfirmedCreate::Status::Unfinished)
    out += ", and removed from the state";
  return out;
}

}  // namespace

bool needs_id(const runtime::UnconfirmedCreate& create) {
  return !create.candidates.empty() && !create.candidates.front().is_identified &&
         !create.candidates.front().is_requested;
}

std::string unconfirmed_text(const driver::Recoverer& recoverer, const runtime::UnconfirmedCreate& create,
                             const std::optional<std::string>& options) {
  std::string out;
  const auto line = [&](const std::string& text) { out += runtime::visible_line(text) + '\n'; };
  line(fmt::format("{} {}", create.address, recovery_words(create.status).text));
  line(fmt::format("  create started at {} by {}", create.entry.begun, create.entry.who));
  if (create.candidates.empty() && !create.entry.description().empty()) line("  " + create.entry.description());
  for (const std::string& reason : create.reasons) line("  " + reason);
  size_t number = 0;
  for (const runtime::RecoveryCandidate& candidate : create.candidates) {
    const bool is_equal = candidate.object && candidate.differences.empty();
    line(fmt::format("  candidate {}: {}{}", ++number, candidate.id, is_equal ? " (no differences)" : ""));
    if (!candidate.object) line("    cannot be adopted: " + candidate.obstacle);
    for (const runtime::ArgumentDifference& one : candidate.differences)
      line(fmt::format("    {}: found {}, configured {}{}", one.argument, one.found, one.configured,
                       one.forces_replacement ? " (forces replacement)" : ""));
    if (options && candidate.object && needs_id(create) && !candidate.would_be_replaced)
      line(fmt::format("    if the interrupted run created it: `pravoc recover -adopt={}{}`",
                       runtime::shell_word(create.address + '=' + candidate.id), *options));
  }
  if (create.omitted_candidates > 0) line(fmt::format("  {} more not compared", create.omitted_candidates));
  if (needs_id(create)) line("  any candidate may belong to another workspace or team, even one without differences");
  if (number > 0 && recoverer.is_occupied(create))
    line("  after an adoption, the next apply destroys the object that is at this address now");
  return out + '\n';
}

std::string recovery_summary(const driver::Recoverer& recoverer) {
  std::string out;
  size_t undecided = 0;
  for (const runtime::UnconfirmedCreate& create : recoverer.creates()) {
    if (const auto found = recoverer.decisions().find(&create); found != recoverer.decisions().end())
      out += runtime::visible_line(decision_text(create, found->second)) + '\n';
    else if (create.status != runtime::UnconfirmedCreate::Status::Settled)
      ++undecided;
  }
  if (undecided == 0) return out + "Nothing is left to recover.\n";
  return out + fmt::format(
                   "{} undecided. Pass one of these options for each:\n"
                   "  -adopt=ADDRESS[=ID]    keep the object\n"
                   "  -replace=ADDRESS[=ID]  let the next apply destroy the object and create it again\n"
                   "  -dismiss=ADDRESS       the create made none of these objects\n"
                   "An object without a unique name needs its ID.\n",
                   undecided);
}

std::string recovery_json(const driver::Recoverer& recoverer) {
  using Document = nlohmann::ordered_json;
  Document creates = Document::array();
  for (const runtime::UnconfirmedCreate& create : recoverer.creates()) {
    Document one{{"address", create.address},
                 {"started", create.entry.begun},
                 {"by", create.entry.who},
                 {"status", recovery_words(create.status).json},
                 {"occupied", recoverer.is_occupied(create)},
                 {"reasons", create.reasons},
                 {"candidates", Document::array()},
                 {"omitted_candidates", create.omitted_candidates}};
    for (const runtime::RecoveryCandidate& candidate : create.candidates)
      one["candidates"].push_back(candidate_json(candidate));
    if (const auto found = recoverer.decisions().find(&create); found != recoverer.decisions().end()) {
      one["decision"] = recovery_words(found->second.action).json;
      if (found->second.candidate != nullptr) one["chosen_id"] = found->second.candidate->id;
    }
    creates.push_back(std::move(one));
  }
  const Document document{{"format_version", kRecoveryFormat}, {"creates", std::move(creates)}};
  return document.dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + '\n';
}

std::string failed_recovery_json() {
  return nlohmann::ordered_json{{"format_version", kRecoveryFormat}, {"errored", true}}.dump(2) + '\n';
}

}  // namespace pravo::cli
