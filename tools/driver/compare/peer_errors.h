// The peer does not redact its errors, so their text is never shown.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace pravo::compare {

// What can be said without quoting `errors`: the well-known titles and the locations that they have, with advice.
// `init_advice` replaces the advice to run the peer's `init`, unless it is empty.
std::string describe_peer_errors(std::string_view errors, std::string_view program,
                                 const std::vector<std::string>& arguments, std::string_view init_advice);

}  // namespace pravo::compare
