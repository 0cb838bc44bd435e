// Everything so far that providers and commands of a walk were told in confidence, or gave: any of them may come upon
// it later, and quote it.
#pragma once

#include <string_view>
#include <vector>

#include "runtime/redact/secret_filter.h"

namespace pravo::runtime {

// The texts in a provider's notes on a lease (its private data). Those of the common framework are an object of base64,
// each a JSON value; others are bytes of any form.
std::vector<Str> texts_of_notes(std::string_view notes);

class KnownSecrets {
 public:
  // The marked parts of a value. It is looked at when a filter is asked for, which most runs never do.
  void add(const Value& value);
  // Unlike a secret's, the short pieces of notes mean nothing.
  void add_notes(std::string_view notes) { coarse_.add(texts_of_notes(notes)); }
  // Keeps no ephemeral value any longer, only the pieces by which filters know it.
  void release_ephemeral() { cut_up(ephemeral_); }

  // For words that are about something else: only longer pieces are taken out.
  const SecretFilter& coarse();
  // For words that may be about any of them: logs, and what a provider wrote as it broke down.
  void hide_thoroughly(std::string& text);

 private:
  void cut_up(std::vector<Value>& values);

  std::vector<Value> sensitive_;  // that are in no filter yet
  std::vector<Value> ephemeral_;
  SecretFilter coarse_{kOtherCalls};
  SecretFilter fine_{kOwnCall};
};

}  // namespace pravo::runtime
