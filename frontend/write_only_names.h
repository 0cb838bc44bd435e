// A write-only argument that the provider's release lacks is no spelling mistake: to suggest the similar name would put
// the secret into the state.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>

namespace pravo {

// `password` for `password_wo` or `password_wo_version`, if it is among the `known` names and `password_wo` is not.
inline std::string_view stored_counterpart(llvm::StringRef name, const std::vector<std::string_view>& known) {
  const auto is_known = [&] { return std::ranges::count(known, std::string_view(name)) > 0; };
  name.consume_back("_version");
  return !is_known() && name.consume_back("_wo") && is_known() ? name : "";
}

inline std::string missing_write_only_help(std::string_view stored) {
  return fmt::format("this release of the provider has only `{}`, which is not write-only; look for a later release",
                     stored);
}

}  // namespace pravo
