// Passes on provider messages, provider logs and progress events, with every known secret redacted.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "runtime/exec/core/run_context.h"
#include "runtime/exec/core/state_effects.h"
#include "runtime/redact/echo_guard.h"
#include "runtime/redact/known_secrets.h"
#include "runtime/redact/secret_copies.h"

namespace pravo::runtime {

// "resource", "data source" or "ephemeral resource", for messages.
std::string_view mode_words(ResourceMode mode);

class Reporter {
 public:
  // The secrets start with the marked root variables; those of the prior state are added when they are needed.
  Reporter(const RunContext& context, const StateEffects& prior, Diagnostics& diags);

  KnownSecrets& secrets() { return secrets_; }
  // The marked parts of a provider's configuration, which any of its messages may quote.
  void add_provider_secrets(const std::string& provider, const SchemaBlock& schema, const Value& config);
  // Its marked parts are secrets that the run has without marks, such as the outputs of another state.
  void add_unmarked(const Value& marked);
  EchoGuard guard_for(const std::string& provider, const Value& config);

  // Reports a provider's messages, also redacting what is marked in `secrets`. `what` goes in front of errors. Returns
  // whether there were errors. The first of `secrets` is what the call was about; its unmarked texts stay readable.
  bool report(const provider::Messages& messages, const ModuleBody& body, InstId config, SourceRange fallback,
              const std::string& address, std::span<const Value> secrets, bool as_warnings = false,
              std::string_view what = {}, llvm::function_ref<std::vector<DiagnosticNote>()> error_notes = nullptr);
  // Redacts other text of a provider like its messages.
  void redact(std::string& text, const Value& secrets);
  // The provisioner that runs next for an object. The words of its configuration stay readable in its output.
  void add_provisioner(const InstanceAddress& address, const Value& config);
  void redact_output(const InstanceAddress& address, std::string& line);
  // A log line may hold a secret before the response that marks it has arrived, so this is for the end of the walk.
  void flush_provider_logs();

  // The `id` of a recorded object if the observer wants it; empty if there is none or it is sensitive.
  std::string recorded_id(const InstanceObject& object, const SchemaBlock& block) const;
  void started(const InstanceAddress& address, std::string_view deposed, Observer::Operation operation,
               std::string_view id) const;
  void ended(const InstanceAddress& address, std::string_view deposed, Observer::Operation operation,
             std::string_view id, std::chrono::steady_clock::time_point since, bool good) const;

 private:
  std::vector<Str> readable_in_call(const Value& config, std::span<const Str> hidden) const;
  void hide_all_secrets(std::string& text);

  const RunContext& context_;
  const StateEffects& prior_;
  Diagnostics& diags_;
  KnownSecrets secrets_;
  std::vector<Str> provider_secrets_;
  std::vector<Str> provider_texts_;
  SecretCopies unmarked_{kRepeated};
  mutable std::optional<SecretCopies> likely_;                 // among the inputs
  std::map<std::string, std::vector<Str>> provisioner_texts_;  // by address
  std::map<std::string, std::vector<Str>> credentials_;        // by provider: what none of its results may hold
  std::map<std::string, std::vector<Str>> published_;          // by provider: the public texts of its configurations
  bool knows_state_secrets_ = false;
};

}  // namespace pravo::runtime
