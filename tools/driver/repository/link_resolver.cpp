#include "tools/driver/repository/link_resolver.h"

#include <algorithm>
#include <optional>

#include <fmt/format.h>
#include <re2/re2.h>

#include "tools/driver/repository/pattern.h"

namespace pravo::repository {

namespace {

// Whether both name the same, apart from the workspace.
bool is_spelt_out(const std::string& read, const std::string& written) {
  return read.find(kAnyText) == std::string::npos && written.find(kAnyText) == std::string::npos &&
         (read == written || (is_exact(read) && overlap(read, written)));
}

// The container, such as a bucket, often comes from a variable or from `-backend-config`. The key is then enough,
// unless it is one that everybody uses.
bool is_evidently_written(const StateName& read, const StateName& written) {
  static const RE2 kCommonKey("(default|state|terraform|tfstate|[./])*");
  return is_spelt_out(read.key, written.key) && compare_states(read, written) != Sameness::Different &&
         (is_spelt_out(read.container, written.container) || !RE2::FullMatch(read.key, kCommonKey));
}

bool any_pair(const StateNames& read, const StateNames& written, bool (*holds)(const StateName&, const StateName&)) {
  return std::ranges::any_of(read, [&](const StateName& a) {
    return std::ranges::any_of(written, [&](const StateName& b) { return holds(a, b); });
  });
}

std::optional<Evidence> evidence_of(const StateAddress& reader, const StateAddress& writer) {
  const bool knows_workspaces = !reader.stored.empty() && !writer.stored.empty();
  const StateNames& read = knows_workspaces ? reader.stored : reader.possible;
  const StateNames& written = knows_workspaces ? writer.stored : writer.possible;
  if (!any_pair(read, written,
                [](const StateName& a, const StateName& b) { return compare_states(a, b) != Sameness::Different; }))
    return std::nullopt;
  const auto has_one = [&](std::string StateName::*part) {
    return std::ranges::count(read, (*read.begin()).*part, part) == std::ssize(read);
  };
  if (!has_one(&StateName::key)) return Evidence::Possible;
  if (has_one(&StateName::container) && any_pair(read, written, are_namesakes)) return Evidence::Certain;
  return any_pair(read, written, is_evidently_written) || any_pair(read, writer.guesses, is_evidently_written)
             ? Evidence::Likely
             : Evidence::Possible;
}

}  // namespace

void StateWriters::add(StateAddress written) {
  by_key_[written.usual.container + written.usual.key].push_back(written_.size());
  written_.push_back(std::move(written));
}

std::vector<size_t> StateWriters::namesakes_of(const StateName& state) const {
  const auto found = by_key_.find(state.container + state.key);
  if (found == by_key_.end() || !is_exact(found->first)) return {};
  std::vector<size_t> out = found->second;
  std::erase_if(out, [&](size_t writer) { return !are_namesakes(state, written_[writer].usual); });
  return out;
}

std::vector<size_t> StateWriters::writers_of(const StateName& state) const {
  std::vector<size_t> out = namesakes_of(state);
  std::erase_if(out, [&](size_t writer) { return compare_states(state, written_[writer].usual) != Sameness::Same; });
  return out;
}

std::vector<StateLink> StateWriters::resolve(const StateAddress& read) const {
  std::vector<StateLink> out;
  for (const size_t writer : writers_of(read.usual)) out.push_back({writer, Evidence::Certain});
  if (!out.empty()) return out;
  for (size_t i = 0; i < written_.size(); ++i)
    if (const std::optional<Evidence> evidence = evidence_of(read, written_[i])) out.push_back({i, *evidence});
  // Two roots do not share a state, so one whose backend is partial has another.
  if (std::ranges::count(out, Evidence::Certain, &StateLink::evidence) > 0)
    std::erase_if(out, [](const StateLink& link) { return link.evidence != Evidence::Certain; });
  return out;
}

std::optional<size_t> only_writer(const std::vector<StateLink>& links, const std::vector<size_t>& owners) {
  std::set<size_t> found;
  for (const StateLink& link : links)
    if (link.evidence != Evidence::Possible) found.insert(owners[link.writer]);
  return found.size() == 1 ? std::optional(*found.begin()) : std::nullopt;
}

std::string shared_state_text(const std::string& a, const std::string& b) {
  return fmt::format("`{}` and `{}` have the same state, so each would destroy the objects of the other", a, b);
}

}  // namespace pravo::repository
