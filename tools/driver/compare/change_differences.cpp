#include "tools/driver/compare/change_differences.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "runtime/redact/secret_filter.h"
#include "runtime/support/json_view.h"

namespace pravo::compare {

namespace {

constexpr std::string_view kUnknownText = "(known after apply)";

std::string describe_actions(const PlannedChange& change) {
  std::string text = change.imports ? "import, " + change.actions : change.actions;
  return change.previous_address.empty() ? text : fmt::format("move from {}, {}", change.previous_address, text);
}

// A long text is cut to the part around `position`.
std::string quote_excerpt(std::string_view text, size_t position) {
  constexpr size_t kContext = 60;
  const auto character_start = [&](size_t at) {
    while (at < text.size() && (static_cast<unsigned char>(text[at]) & 0xC0) == 0x80) ++at;
    return std::min(at, text.size());
  };
  const size_t begin = text.size() <= 2 * kContext ? 0 : character_start(position - std::min(position, kContext));
  const size_t end = character_start(begin + 2 * kContext);
  return fmt::format("{}{}{}", begin > 0 ? "..." : "", remote::json_string(text.substr(begin, end - begin)),
                     end < text.size() ? "..." : "");
}

class ChangeComparer {
 public:
  ChangeComparer(const PlannedChanges& peer, const PlannedChanges& ours) : peer_(peer), ours_(ours) {}

  std::vector<Difference> run() {
    compare_changes(peer_.objects, ours_.objects, Kind::Action, Kind::Value);
    // A refresh-only plan consists of its drift. In other plans, the changes show what was read.
    if (peer_.objects.empty() && ours_.objects.empty())
      compare_changes(peer_.drift, ours_.drift, Kind::Action, Kind::Value);
    compare_changes(peer_.invocations, ours_.invocations, Kind::Action, Kind::Value);
    compare_changes(peer_.outputs, ours_.outputs, Kind::Output, Kind::Output);
    return std::move(found_);
  }

 private:
  using Kind = Difference::Kind;

  void compare_changes(const ChangesByAddress& peer, const ChangesByAddress& ours, Kind of_actions, Kind of_values) {
    std::set<std::string> addresses;
    for (const ChangesByAddress* changes : {&peer, &ours})
      for (const auto& entry : *changes) addresses.insert(entry.first);
    const PlannedChange unplanned;
    value_kind_ = of_values;
    for (const std::string& address : addresses) {
      address_ = address;
      const PlannedChange& a = peer.contains(address) ? peer.at(address) : unplanned;
      const PlannedChange& b = ours.contains(address) ? ours.at(address) : unplanned;
      const bool same_actions = describe_actions(a) == describe_actions(b);
      if (!same_actions) add(of_actions, describe_actions(a), describe_actions(b));
      if (&a == &unplanned || &b == &unplanned) continue;
      // If only one side replaces the object, all that is computed differs as a consequence.
      skips_unknown_ = !same_actions;
      if (same_actions || (!a.after.is_null() && !b.after.is_null())) compare_values(&a.after, &b.after);
      if (same_actions && of_values == Kind::Value && a.actions.find("delete") != std::string::npos)
        compare_deleted(a.before, b.before);
    }
  }

  // Equal actions on two different states would destroy different objects.
  void compare_deleted(const Value& peer, const Value& ours) {
    if (peer.kind() != ValueKind::Object || ours.kind() != ValueKind::Object) return;
    const Value* a = peer.find("id");
    const Value* b = ours.find("id");
    if (a == nullptr || b == nullptr || is_equal(*a, *b)) return;
    const bool hidden = any(peer.marks() | ours.marks() | a->marks() | b->marks());
    add(Kind::Action, "delete the id " + describe(a, b, hidden), "delete the id " + describe(b, a, hidden));
  }

  // A null pointer is an absent key or element.
  void compare_values(const Value* peer, const Value* ours) {
    const auto is_marked = [](const Value* value) { return value != nullptr && any(value->marks()); };
    const bool hidden = is_marked(peer) || is_marked(ours);
    if (peer != nullptr && ours != nullptr) {
      if (peer->equals_raw(*ours) || (skips_unknown_ && (peer->is_unknown() || ours->is_unknown()))) return;
      // The keys and the length of a marked collection are secret too.
      if (!hidden && peer->is_compound() && peer->kind() == ours->kind()) return compare_parts(*peer, *ours);
      if (is_equal(*peer, *ours)) {
        if (is_marked(peer) && !is_marked(ours) && !ours->is_null())
          add(Kind::Sensitivity, "sensitive", "not sensitive");
        return;
      }
    }
    add(value_kind_, describe(peer, ours, hidden), describe(ours, peer, hidden));
  }

  void compare_parts(const Value& peer, const Value& ours) {
    const auto descend = [&](PathStep step, const Value* a, const Value* b) {
      path_.push_back(std::move(step));
      compare_values(a, b);
      path_.pop_back();
    };
    if (peer.kind() == ValueKind::Tuple) {
      for (size_t i = 0; i < std::max(peer.length(), ours.length()); ++i)
        descend(PathStep::at(i), i < peer.length() ? &peer.element(i) : nullptr,
                i < ours.length() ? &ours.element(i) : nullptr);
      return;
    }
    for (size_t i = 0; i < peer.length(); ++i)
      descend(PathStep::attribute(peer.key(i)), &peer.element(i), ours.find(peer.key(i).view()));
    for (size_t i = 0; i < ours.length(); ++i)
      if (peer.find(ours.key(i).view()) == nullptr)
        descend(PathStep::attribute(ours.key(i)), nullptr, &ours.element(i));
  }

  // Apart from marks, and from the result of `plantimestamp()`.
  bool is_equal(const Value& peer, const Value& ours) const {
    if (peer.without_deep_marks().equals_raw(ours.without_deep_marks())) return true;
    if (peer.kind() != ValueKind::String || ours.kind() != ValueKind::String || peer_.timestamp.empty()) return false;
    std::string text(peer.as_string());
    for (size_t at = 0; (at = text.find(peer_.timestamp, at)) != std::string::npos; at += ours_.timestamp.size())
      text.replace(at, peer_.timestamp.size(), ours_.timestamp);
    return text == ours.as_string();
  }

  std::string describe(const Value* value, const Value* other, bool hidden) {
    if (value == nullptr) return "(absent)";
    if (value->is_unknown()) return std::string(kUnknownText);
    if (hidden) return std::string(runtime::SecretFilter::kShown);
    if (value->is_null()) return "null";
    if (value->is_compound())
      return fmt::format("({} of {})", value->kind() == ValueKind::Tuple ? "a list" : "an object", value->length());
    if (value->kind() != ValueKind::String) return redact(format_value(*value));
    const std::string text = redact(std::string(value->as_string()));
    const bool has_text = other != nullptr && other->kind() == ValueKind::String;
    const std::string other_text = has_text ? redact(std::string(other->as_string())) : "";
    return quote_excerpt(text, std::ranges::mismatch(text, other_text).in1 - text.begin());
  }

  // A program may have lost the mark of a value that is marked elsewhere.
  std::string redact(std::string text) {
    if (!secrets_) {
      std::vector<Value> values = peer_.remote_outputs;
      values.insert(values.end(), ours_.remote_outputs.begin(), ours_.remote_outputs.end());
      for (const PlannedChanges* plan : {&peer_, &ours_})
        for (const ChangesByAddress* changes : {&plan->objects, &plan->drift, &plan->outputs, &plan->invocations})
          for (const auto& entry : *changes) values.insert(values.end(), {entry.second.before, entry.second.after});
      secrets_.emplace(runtime::secret_texts(values));
    }
    secrets_->hide(text);
    return text;
  }

  void add(Kind kind, std::string peer, std::string ours) {
    // The first step in an object is a name of its schema.
    const size_t named = value_kind_ == Kind::Value && !path_.empty() ? 1 : 0;
    const std::span<const PathStep> steps(path_);
    found_.push_back({kind, address_, path_to_string(steps.first(named)) + redact(path_to_string(steps.subspan(named))),
                      std::move(peer), std::move(ours)});
  }

  const PlannedChanges& peer_;
  const PlannedChanges& ours_;
  std::optional<runtime::SecretFilter> secrets_;
  std::vector<Difference> found_;
  // Of the change that is being compared.
  std::string address_;
  Path path_;
  Kind value_kind_ = Kind::Value;
  bool skips_unknown_ = false;
};

}  // namespace

std::vector<Difference> change_differences(const PlannedChanges& peer, const PlannedChanges& ours) {
  return ChangeComparer(peer, ours).run();
}

SteadyDifferences steady_differences(const PlannedChanges& earlier, const PlannedChanges& peer,
                                     const PlannedChanges& later) {
  SteadyDifferences out{change_differences(peer, later), {}};
  if (have_same_reads(earlier, later)) return out;
  const auto place = [](const Difference& d) { return std::pair(d.address + d.path, d.kind); };
  const auto places = [&](const PlannedChanges& a, const PlannedChanges& b) {
    std::set<std::pair<std::string, Difference::Kind>> all;
    for (const Difference& d : change_differences(a, b)) all.insert(place(d));
    return all;
  };
  const auto moved = places(earlier, later);
  const auto differed = places(peer, earlier);
  // Time explains a third value, but not an action or an unknown that neither of pravoc's plans has.
  std::erase_if(out.differences, [&](const Difference& d) {
    const bool is_value = d.kind != Difference::Kind::Action && d.peer != kUnknownText;
    return moved.contains(place(d)) && (is_value || !differed.contains(place(d)));
  });
  for (const auto& entry : moved)
    if (out.unsteady.empty() || out.unsteady.back() != entry.first) out.unsteady.push_back(entry.first);
  return out;
}

}  // namespace pravo::compare
