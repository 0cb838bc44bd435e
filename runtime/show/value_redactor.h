// The two sides of one change as they may be published (docs/reference/secrets.md#what-is-published).
#pragma once

#include <functional>
#include <map>
#include <vector>

#include "ir/schema/schema.h"
#include "passes/analysis/secret_classifier.h"
#include "runtime/plan/secret_flow.h"
#include "runtime/redact/secret_copies.h"

namespace pravo::runtime {

// What the changes of a plan share.
struct PlanSecrets {
  const SecretFlow& flow;
  SecretCopies copies;  // of its secrets; sought only in an object that has no record
  // Whether a text holds a sensitive value of the plan or the state. A server can return one in another object.
  std::function<bool(std::string_view)> holds_declared = [](std::string_view) { return false; };
};

class ValueRedactor {
 public:
  struct Change {
    Value before;  // objects of attributes, or null
    Value after;
    Value config;             // as in SecretFlow::configs; null if there is none
    Value record{};           // the same for `before`, from record(); null if there is none
    std::string_view type{};  // empty unless it is a resource
    std::string_view label{};
    bool is_drift = false;    // both sides are old
    bool is_foreign = false;  // `before` may be an object of another state, so only single words of it are shown
    // `before` is as it was recorded. The record then vouches for all that the provider does not compute.
    bool is_unchanged = false;
    const Schema* schema = nullptr;
    std::span<const Str> received{};  // as in SecretFlow
  };

  ValueRedactor(const PlanSecrets& secrets, Change change);

  // Each withheld string is `(withheld N)`, with one number for equal strings, so that a diff still tells what changes.
  std::pair<Value, Value> redact();
  // The attributes of `after` that have a hidden part, with kWithheldText in its place. It follows any redact().
  std::vector<std::pair<Str, Value>> record();

  size_t withheld() const { return numbers_.size(); }
  size_t withheld_in_doubt() const { return in_doubt_; }
  // What redact() has withheld because the configuration or the record calls it a secret.
  const TextSet& secrets() const { return proved_; }

 private:
  struct Place {
    // The parts of the configuration or the record that may have given the value: providers reorder lists, so all of
    // their elements. Empty if none has a secret.
    std::vector<const Value*> given{};
    passes::Suspicion suspicion = passes::Suspicion::None;
    bool is_old = false;
    bool is_doubted = false;  // only without a record
    bool in_document = false;
    bool was_public = false;  // by the record, but the configuration now has a secret here
  };

  Value with_open_documents(const Value& side, bool is_old);
  Place at_key(const Place& outer, std::string_view key) const;
  Place at_attribute(std::string_view name, bool is_old) const;
  Value object(const Value& value, bool is_old);
  Value attribute(const Value& object, size_t index, Place place);
  Value part(const Value& value, const Place& place);
  Value scalar(const Value& value, Place place);
  std::optional<Value> decoded(const Value& value, const Place& place);
  Value in_secret_place(const Value& value, const Place& place);
  Value outside_secret_places(const Value& value, const Place& place);
  std::optional<Value> document(const std::string& text, Place place);
  bool has_secret_keys(const Value& value, const Place& place) const;
  bool is_public(std::string_view text, const Place& place) const;
  bool holds_secret(std::string_view text) const;
  bool is_copy(std::string_view text) const;
  Value withhold(const Value& value, const Place& place, std::string_view outline = kWithheldText);
  std::string placeholder(std::string_view secret, const Place& place);

  const PlanSecrets& secrets_;
  Change change_;
  bool has_secrets_;
  bool is_recording_ = false;
  bool is_vouched_ = false;       // for the current attribute
  TextSet configured_;            // the texts that the configuration gives without a mark
  TextSet beside_;                // those of the current attribute, and those of its record
  TextSet opened_;                // documents that are marked only because of a secret inside
  TextSet kept_;                  // the texts of the new side
  SecretCopies own_{kOwnObject};  // the secrets that this object has got
  TextSet proved_;
  std::map<std::string, std::string, std::less<>> outlines_;  // of the texts that were withheld in a secret place
  std::map<std::string, size_t> numbers_;
  size_t in_doubt_ = 0;
};

}  // namespace pravo::runtime
