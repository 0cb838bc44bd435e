// Whether a read shows the object that a resource claims. A provider may answer with an empty object for any name, or
// with another object.
#pragma once

#include "runtime/preflight/request.h"

namespace pravo::preflight {

// The request that looks for a claimed object. Unless a test or the rule's `exists` says what a free name reads as, it
// has decoys.
Request claim_request(const BoundRule& rule, const Subject& subject, const Claim& claim);

// The same for a name that nobody has. Nothing if the name is no text, or does not decide what is read.
std::optional<Request> decoy_request(const BoundRule& rule, const Subject& subject, const Claim& claim,
                                     std::string_view mark);

struct Proof {
  Answer answer;                      // `Found` only if it shows the claimed object, and `Absent` for all that means so
  std::string failure{};              // of the rule's `exists`
  std::vector<std::string> nested{};  // the existing names that enclose the claimed one, or lie within it
};

Proof proof_of(const BoundRule& rule, const Subject& subject, const Claim& claim, Answer answer);

}  // namespace pravo::preflight
