#include "runtime/plan/preflight_results.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "ir/value/json_shapes.h"

namespace pravo::runtime {

namespace {

constexpr std::array<std::string_view, 5> kPreflightStatusNames = {"passed", "warned", "failed", "waiting",
                                                                   "not_checked"};

}  // namespace

std::string_view preflight_status_text(PreflightStatus status) {
  return kPreflightStatusNames[static_cast<size_t>(status)];
}

std::optional<PreflightStatus> find_preflight_status(std::string_view text) {
  const auto found = std::ranges::find(kPreflightStatusNames, text);
  if (found == kPreflightStatusNames.end()) return std::nullopt;
  return static_cast<PreflightStatus>(found - kPreflightStatusNames.begin());
}

size_t PreflightResults::count(PreflightStatus status) const {
  return static_cast<size_t>(std::ranges::count(checks, status, &PreflightResult::status));
}

size_t PreflightResults::checked() const {
  return checks.size() - count(PreflightStatus::Waiting) - count(PreflightStatus::NotChecked);
}

size_t PreflightResults::uncovered_creates() const {
  size_t sum = 0;
  for (const auto& [type, creates] : uncovered) sum += creates;
  return sum;
}

std::string PreflightResults::summary() const {
  std::string text = fmt::format("{} checked", checked());
  std::string findings;
  if (const size_t n = count(PreflightStatus::Failed)) findings = fmt::format("{} failed", n);
  if (const size_t n = count(PreflightStatus::Warned))
    findings += fmt::format("{}{} with a warning", findings.empty() ? "" : ", ", n);
  if (!findings.empty()) text += fmt::format(" ({})", findings);
  if (const size_t n = count(PreflightStatus::Waiting))
    text += fmt::format(", {} {} for apply", n, n == 1 ? "waits" : "wait");
  if (const size_t n = count(PreflightStatus::NotChecked)) text += fmt::format(", {} not checked", n);
  if (const size_t n = uncovered_creates())
    text += fmt::format(", {} {} no rule", n, n == 1 ? "create has" : "creates have");
  return text;
}

std::string PreflightResults::json() const {
  std::string out;
  JsonWriter w(out);
  w.open('{');
  w.member("mode", kPreflightModeNames[static_cast<size_t>(mode)]);
  for (const auto& [name, number] : {std::pair{"checked", checked()},
                                     {"waiting", count(PreflightStatus::Waiting)},
                                     {"not_checked", count(PreflightStatus::NotChecked)},
                                     {"uncovered", uncovered_creates()}}) {
    w.key(name);
    w.number(number);
  }
  w.key("uncovered_types");
  w.open('{');
  for (const auto& [type, creates] : uncovered) {
    w.key(type);
    w.number(creates);
  }
  w.close('}');
  w.key("results");
  w.open('[');
  for (const PreflightResult& result : checks) {
    w.open('{');
    w.member("address", result.address);
    w.member("rule", result.rule);
    w.member("status", preflight_status_text(result.status));
    w.member("message", result.message);
    w.close('}');
  }
  w.close(']');
  w.close('}');
  return out;
}

}  // namespace pravo::runtime
