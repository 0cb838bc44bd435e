// The two sides of one change as they may be published (docs/guide/security.md#what-is-published).
#pragma once

#include <map>
#include <vector>

#include "passes/analysis/secret_classifier.h"
#include "runtime/plan/secret_flow.h"
#include "runtime/redact/secret_copies.h"

namespace pravo::runtime {

// What the changes of a plan share.
struct PlanSecrets {
  const SecretFlow& flow;
  SecretCopies declared;
  SecretCopies likely{};  // grows by the earlier values of secret arguments
};

class ValueRedactor {
 public:
  struct Change {
    Value before;  // objects of attributes, or null
    Value after;
    Value config;  // as in SecretFlow::configs; null if there is none
    std::string_view type{};
    std::string_view label{};
    bool is_doubted = false;  // old values may come from a secret of another state
    bool is_drift = false;    // both sides are old
    bool is_foreign = false;  // `before` may be an object of another state, so only single words of it are shown
  };

  ValueRedactor(PlanSecrets& secrets, Change change);

  // Each withheld string is `(withheld N)`, with one number for equal strings, so that a diff still tells what changes.
  // A second call also withholds the copies of what the first calls of all changes have found.
  std::pair<Value, Value> redact();
  size_t withheld() const { return numbers_.size(); }
  size_t withheld_in_doubt() const { return in_doubt_; }

 private:
  struct Place {
    // The parts of the configuration that may have given the value: providers reorder lists, so all of their elements.
    // Empty if none has a secret.
    std::vector<const Value*> given{};
    passes::Suspicion suspicion = passes::Suspicion::None;
    bool is_old = false;
    bool is_doubted = false;
    bool in_document = false;
  };

  static Place at_key(const Place& outer, std::string_view key);
  Value object(const Value& value, bool is_old);
  Value part(const Value& value, const Place& place);
  Value scalar(const Value& value, Place place);
  Value in_secret_place(const Value& value, const Place& place);
  std::optional<Value> around_unrotated(const std::string& text, const Place& place);
  Value untraced(const Value& value, const Place& place);
  std::optional<Value> document(const std::string& text, Place place);
  bool is_copy(const std::string& text) const;
  Value withhold(const Value& value, const Place& place, std::string outline = std::string(kWithheldText));

  PlanSecrets& secrets_;
  Change change_;
  TextSet public_;                      // the texts that the configuration gives without a mark
  TextSet kept_;                        // the texts of the new side
  std::vector<std::string> unrotated_;  // of the attribute that is being redacted
  std::map<std::string, size_t> numbers_;
  size_t in_doubt_ = 0;
};

}  // namespace pravo::runtime
