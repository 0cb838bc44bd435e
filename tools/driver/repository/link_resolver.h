// Which root writes the state that another one reads, for `check`, `affected` and the preview.
#pragma once

#include <cstdint>
#include <vector>

#include "tools/driver/repository/state_links.h"

namespace pravo::repository {

enum class Evidence : uint8_t {
  Possible,  // nothing rules it out
  Likely,    // the name of the state matches but its place is not known, or a discovered backend file matches
  Certain,
};

struct StateLink {
  size_t writer = 0;  // an index of `written`
  Evidence evidence = Evidence::Possible;
};

// Either certain links, or all that are not ruled out. In the second case, the writer may also be elsewhere.
std::vector<StateLink> resolve_link(const StateAddress& read, const std::vector<StateAddress>& written);

// Whether two writers are spelt alike.
bool is_same_address(const StateAddress& a, const StateAddress& b);
// Whether two writers certainly have one state. It cannot tell where a name is unique only on its server.
bool is_same_state(const StateAddress& a, const StateAddress& b);

// The message for two such roots.
std::string shared_state_text(const std::string& a, const std::string& b);

}  // namespace pravo::repository
