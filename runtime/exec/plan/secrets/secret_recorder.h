// Watches an evaluation with marks on likely secrets, and records which texts are secret and what may be shown of them.
#pragma once

#include "ir/eval/eval_host.h"
#include "passes/analysis/secret_marker.h"
#include "runtime/interp/interpreter.h"
#include "runtime/plan/secret_flow.h"
#include "runtime/redact/secret_copies.h"

namespace pravo::runtime {

// No ephemeral value may get into a flow.
void hide_ephemeral_inputs(const Program& program, InterpreterOptions& options);

class SecretRecorder {
 public:
  SecretRecorder(const Program& program, const passes::SecretSources* sources, EvalHost& host, SecretFlow& flow);
  SecretRecorder(const SecretRecorder&) = delete;

  // A ValueMarker.
  Value mark(const ModuleBody& body, InstId id, ValueRefs operands, const Value& value);
  Value mark_input(const Value& value, passes::Suspicion suspicion) {
    return has_guesses() ? marker_.mark_input(value, suspicion) : value;
  }
  bool has_guesses() const { return flow_.has_guesses; }
  const auto& guesses() const { return marker_.guesses; }
  // With marks on SecretSources::constants, which evaluation does not pass to mark().
  Value mark_constants(const Value& value) const;
  // Another root has declared it, so `nonsensitive` does not release it here.
  Value mark_foreign(const Value& value);
  // Nor does it release a copy of the marked parts of this value.
  void add_declared(const Value& value);
  bool has_declared() const { return !foreign_.empty(); }
  // One that the text holds; null if there is none.
  const std::string* declared_in(std::string_view text) const { return foreign_.find(text); }
  // The secrets in a recorded value, without the templates around them, the longest first.
  std::vector<Str> secrets_in(const Value& value) const;
  // A provider has made the text from these secrets. The rest of it may be shown if it spells out all of them.
  void add_repetition(const std::string& text, std::span<const Str> secrets);
  // Whether the configuration has put a text together from public parts and secrets, and nobody calls all of it secret.
  bool is_composed(const Value& text) const { return composed_.contains(scalar_text(masked(text, true))); }
  // The marked parts of the value are secrets as a whole.
  void seal(const Value& value, bool is_marked = false);
  // In the form of SecretFlow::configs.
  Value as_config(const Value& value);
  // Adds the texts of its marked parts to the secrets.
  void record(const Value& value, bool is_marked = false);
  void finish() { flow_.released = std::move(marker_.released); }

 private:
  Value mark_result(const ModuleBody& body, InstId id, ValueRefs operands, const Value& value);
  bool is_public(std::string_view text) const { return neighbours_.contains(text) && !flow_.secrets.contains(text); }
  void add_outline(const std::string& text, const std::string& outline);
  void add_neighbours(const Value& value, bool is_released);
  Value masked(const Value& value, bool is_marked = false) const;
  bool hides_only_composed(const Value& value, bool is_marked = false) const;
  Value with_outline(const Inst& inst, ValueRefs operands, const Value& unknown);
  std::optional<std::string> outline_of(const Inst& inst, ValueRefs operands);

  const Program& program_;
  EvalHost& host_;
  SecretFlow& flow_;
  passes::SecretMarker marker_;
  TextSet constants_;
  TextSet sources_;     // secrets as a whole, which get no outline
  TextSet composed_;    // outlines
  TextSet sealed_;      // likewise
  TextSet neighbours_;  // marked only because a function has put them into one collection with a secret
  // The outlines of unknown strings, by the address of their refinements, which the value keeps alive.
  std::map<const Refinements*, std::pair<Value, std::string>> unknown_outlines_;
  SecretCopies foreign_;
  bool needs_declared_ = false;                              // only `nonsensitive` and data sources do
  std::map<std::pair<uint64_t, uint64_t>, Value> recorded_;  // by Value::bits()
};

}  // namespace pravo::runtime
