#include "runtime/plan/answer_messages.h"

#include <fmt/format.h>

namespace pravo::runtime {

void provider_fault(provider::Messages& messages, std::string_view when, const std::vector<std::string>& faults,
                    DiagnosticCause cause) {
  for (const std::string& fault : faults) {
    provider::Message message;
    message.summary = fmt::format("the provider returned an invalid result {}", when);
    message.detail = fmt::format("{}; this is a bug in the provider", fault);
    message.cause = cause;
    messages.push_back(std::move(message));
  }
}

void append(provider::Messages& to, provider::Messages from) {
  for (provider::Message& message : from) to.push_back(std::move(message));
}

bool refuse_deferral(provider::Messages& messages, const std::optional<provider::Deferred>& deferred) {
  if (!deferred) return false;
  provider::Message message;
  message.summary = "the provider deferred the change, but deferral is not allowed";
  messages.push_back(std::move(message));
  return true;
}

bool refuse_withheld(provider::Messages& messages, std::string_view argument) {
  if (argument.empty()) return false;
  provider::Message& message = messages.emplace_back();
  message.own_summary = message.own_detail = true;
  message.summary = fmt::format("the update would overwrite `{}`, whose value is withheld from the state", argument);
  message.detail =
      "set the argument and do not ignore its changes, or remove the ephemeral value from the remote object";
  return true;
}

void report_echoes(const std::vector<std::string>& attributes, bool withheld, provider::Messages& messages) {
  for (const std::string& name : attributes) {
    provider::Message& message = messages.emplace_back();
    message.severity = Severity::Warning;
    message.own_summary = message.own_detail = true;
    message.summary = fmt::format("the provider returned an ephemeral value in `{}`", name);
    message.detail = withheld && name != "id"
                         ? "it is withheld: the state gets a placeholder, which no argument may use"
                         : "it is stored in the state; treat it as disclosed";
  }
}

}  // namespace pravo::runtime
