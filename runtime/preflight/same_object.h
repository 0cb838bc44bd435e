// Whether two objects of a plan are one remote object (docs/decisions/same-object.md).
#pragma once

#include <string>

#include "runtime/plan/change.h"
#include "runtime/preflight/rule_book.h"
#include "runtime/provider/provider.h"

namespace pravo::preflight {

// Its objects only order or start other work, so nothing is lost with one.
bool is_trigger_type(std::string_view type);

// What identifies an object. Each text is empty if it is unknown, and none may be shown.
struct ObjectKeys {
  std::string source;    // of its provider
  std::string provider;  // the instance of that
  std::string type;
  bool is_remote = false;
  const SchemaBlock* schema = nullptr;
  Value value;  // without marks
  Value identity;
  std::string id;
  std::string claim;  // by the catalogue: no other object of its provider instance and location has it
  std::string location;
  std::string name;  // the argument behind that, or the conventional name; others may have it too

  // A password, a key or a suffix: it exists only in the state, and a create gives another one.
  bool is_generated() const { return !is_remote && !is_trigger_type(type); }
};

enum class Sameness : uint8_t { Different, Unknown, Possible, Certain };

Sameness sameness(const ObjectKeys& a, const ObjectKeys& b);
// Whether `b` declares all that deleting `a` would take away.
bool is_second_address(const ObjectKeys& a, const ObjectKeys& b);
// Whether both have a name, and not the same one.
bool have_other_names(const ObjectKeys& a, const ObjectKeys& b);

// `kubernetes_secret_v1` manages what `kubernetes_secret` does.
std::string_view without_first_version(std::string_view type);
// Of a name_text(), as journals have it.
ObjectKeys keys_of_name(const std::string& text);

class ObjectIdentifier {
 public:
  // Without settings, names are only conventional.
  ObjectIdentifier(const PreflightSettings* settings, provider::Registry& providers);

  ObjectKeys before(const runtime::InstanceChange& change) { return of(change, change.before, change.before_identity); }
  ObjectKeys after(const runtime::InstanceChange& change) { return of(change, change.after, {}); }
  // Of another object with the type and provider of `change`.
  ObjectKeys of(const runtime::InstanceChange& change, const Value& object, const Value& identity);

 private:
  RuleBook book_;
  provider::Registry& providers_;
};

// A `time_sleep` needs its place in the order, as a remote object does, but exists only in the state.
bool only_takes_time(std::string_view provider);

}  // namespace pravo::preflight
