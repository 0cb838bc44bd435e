// The proof of an identity outside Google, which workload identity federation exchanges for a token.
#pragma once

#include <expected>
#include <string>

#include "runtime/net/web.h"
#include "runtime/support/json_view.h"

namespace pravo::remote::google {

inline Failure unusable(std::string_view why) {
  return {Failure::Kind::Permanent, "cannot use the Google credentials: " + std::string(why)};
}

// Of an `external_account`: from a file, a URL, a program or AWS. `direct` is for a metadata service.
std::expected<std::string, Failure> subject_token(const JsonView& account, const Environment& environment, Web& web,
                                                  Web& direct);

}  // namespace pravo::remote::google
