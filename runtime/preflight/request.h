// The provider calls of one pre-flight check. They change nothing and may run on any thread.
#pragma once

#include <array>
#include <chrono>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/preflight/claim.h"
#include "runtime/provider/provider.h"

namespace pravo::preflight {

// Reads the data source if `arguments` is not null; else imports and reads a resource. Values carry no marks.
struct Request {
  std::string type;
  const Schema* schema = nullptr;
  Value id{};
  Value identity{};
  Value arguments{};
  Value provider_meta{};
  std::string late_errors{};  // a read that fails with one of these has found the object
  std::string missing{};      // as in the rule
  // The same request for names that nobody has: the name with each of kDecoyMarks. Made only if this one finds
  // something.
  std::vector<Request> decoys{};
  Value listing{};        // arguments of a second read of the data source, which lists the names that nest; null: none
  std::string taken{};    // as in the rule
  bool is_probe = false;  // no rule asks for it
  Value object{};         // to read in place of an import; null: none

  // The same for equal requests.
  std::string key() const;
};

Request look_up_request(const BoundRule& rule, const Value& arguments);

// Lower-case letters, which nearly every kind of name allows.
inline constexpr std::array<std::string_view, 2> kDecoyMarks = {"pravoqzx", "pravoqzy"};

struct Answer {
  enum class Kind : uint8_t {
    Absent,
    Found,
    AnyName,      // a decoy reads the same
    OtherObject,  // what was read has another name
    Error,
    Denied,
    Throttled,
    Unreachable,
    TimedOut,
    OutOfTime,
    OverBudget,
    Interrupted
  };
  Kind kind = Kind::Absent;
  // What was read, with the schema's marks if it is of a data source. It may hold unmarked secrets. Empty after a late
  // error.
  Value found{};
  std::string error{};  // the provider's text, which must be redacted before it is shown
  Value listed{};       // by Request::listing; null if that failed

  // Whether the answer is an error with a text that a regular expression finds. An empty one finds nothing.
  bool matches(const std::string& pattern) const;
  // Also if it is an error that means "not found" to a rule with this `missing`.
  bool is_absent(const std::string& missing) const;
  // Why there is no verdict: "permission was denied".
  std::string_view reason() const;
};

Answer perform(provider::Provider& provider, const Request& request, std::chrono::milliseconds timeout);

}  // namespace pravo::preflight
