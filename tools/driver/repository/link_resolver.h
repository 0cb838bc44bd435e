// Which root writes a state, for the guards, `check` and `affected`.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "tools/driver/repository/state_address.h"

namespace pravo::repository {

enum class Evidence : uint8_t {
  Possible,  // nothing rules it out
  Likely,    // the key matches but its container is not known, or a discovered backend file matches
  Certain,
};

struct StateLink {
  size_t writer = 0;
  Evidence evidence = Evidence::Possible;
};

// Writers are numbered in the order in which they are added.
class StateWriters {
 public:
  void add(StateAddress written);
  const StateAddress& operator[](size_t writer) const { return written_[writer]; }

  // Those whose usual state is this one, or has its container and key on any server.
  std::vector<size_t> namesakes_of(const StateName& state) const;
  // Those whose usual state is this one.
  std::vector<size_t> writers_of(const StateName& state) const;
  // Either certain links, or all that are not ruled out. In the second case, the writer may also be elsewhere.
  std::vector<StateLink> resolve(const StateAddress& read) const;

 private:
  std::vector<StateAddress> written_;
  std::map<std::string, std::vector<size_t>> by_key_;
};

// The owner for which there is evidence, if there is none for any other. `owners` has one entry for each writer.
std::optional<size_t> only_writer(const std::vector<StateLink>& links, const std::vector<size_t>& owners);

// The message for two roots with one state.
std::string shared_state_text(const std::string& a, const std::string& b);

}  // namespace pravo::repository
