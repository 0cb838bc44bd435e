#include "ir/schema/index_verdict.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

#include "ir/diagnostics/diagnostics.h"
#include "ir/schema/value_slips.h"

namespace pravo {

namespace {

std::optional<IndexedMember> member_in_release(const IndexedNames& release, const IndexedArgument& argument) {
  const std::string_view path = argument.path;
  const size_t name = path.rfind('.') + 1;
  const std::optional<IndexedBody> type = release.type(argument.kind, argument.type);
  const std::optional<IndexedBody> block = type ? type->block_at(path.substr(0, name)) : std::nullopt;
  return block ? block->find(path.substr(name)) : std::nullopt;
}

ValueVerdict verdict_of_release(const IndexedNames& release, const IndexedArgument& argument, const Value& value) {
  const std::optional<IndexedValues> values = IndexedValues::of(release, argument.kind, argument.type);
  if (const std::optional<ValueRule> rule = values ? values->find(argument.path) : std::nullopt)
    return judge_value(*rule, value);
  return member_in_release(release, argument) ? ValueVerdict::CannotTell : ValueVerdict::Rejected;
}

void find_meant_member(const IndexMatch& match, const ValueRule& rule, std::string_view text, ValueRejection& out) {
  std::vector<std::string_view> meant;
  for (const std::string_view member : rule.members)
    if (is_respelling(text, member)) meant.push_back(member);
  // Older major versions ignored the letter case of many arguments.
  out.is_slip = !meant.empty() && !match.is_earlier;
  if (meant.empty()) {
    for (const std::string_view member : rule.members)
      if (is_slip_of_value(text, member)) meant.push_back(member);
    out.is_slip = !meant.empty();
  }
  if (meant.size() <= 1) out.meant = meant.empty() ? closest_name(text, rule.members) : meant.front();
}

}  // namespace

std::string doubt_about(const IndexMatch& match, std::span<const IndexMatch::Other* const> accepting) {
  if (!accepting.empty()) return fmt::format("release {} accepts this", accepting.front()->names.version());
  if (match.is_earlier) return "earlier releases are not known";
  const auto next = std::ranges::find(match.others.rbegin(), match.others.rend(), true, &IndexMatch::Other::is_later);
  if (next == match.others.rend()) return "later releases are not known";
  return fmt::format("the releases between it and {} are not known", next->names.version());
}

std::optional<ValueRejection> find_rejection(const IndexMatch& match, const IndexedArgument& argument,
                                             const ValueRule& rule, const Value& value) {
  if (judge_value(rule, value) != ValueVerdict::Rejected) return std::nullopt;
  const std::optional<IndexedMember> member = member_in_release(match.names, argument);
  ValueRejection out{.is_proved = match.is_proof,
                     .is_secret = member && (member->holds_secret() || member->is_write_only())};
  if (value.kind() == ValueKind::String) find_meant_member(match, rule, value.as_string(), out);
  std::vector<const IndexMatch::Other*> accepting;
  for (const IndexMatch::Other& other : match.others) {
    if (!other.may_apply && !other.is_later) continue;
    const ValueVerdict verdict = verdict_of_release(other.names, argument, value);
    if (verdict == ValueVerdict::Rejected) continue;
    // The rule may be newer than the root's release.
    out.is_proved = out.is_proved && !other.may_apply;
    out.is_slip = out.is_slip && verdict != ValueVerdict::Accepted;
    accepting.push_back(&other);
  }
  // The root's release lies between the two, and may well be like the later one.
  if (!match.is_distant && std::ranges::none_of(accepting, &IndexMatch::Other::is_later))
    out.doubt = doubt_about(match, accepting);
  if (!out.is_proved && !out.is_slip && out.doubt.empty()) return std::nullopt;
  return out;
}

}  // namespace pravo
