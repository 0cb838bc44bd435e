// What StateManager records of the run that writes the state, for `state log`.
#include <cctype>

#include <fmt/format.h>

#include "runtime/backend/state_manager.h"
#include "runtime/support/utc.h"

namespace pravo::runtime {

void StateManager::set_operation(std::string_view operation) {
  constexpr std::string_view kTerraformPrefix = "OperationType";
  if (operation.starts_with(kTerraformPrefix)) operation.remove_prefix(kTerraformPrefix.size());
  operation_.clear();
  for (const char letter : operation) operation_ += static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
}

void StateManager::begin_transaction() {
  transaction_ = {};
  transaction_.status = "running";
  transaction_.begun = format_utc(std::chrono::system_clock::now());
}

void StateManager::set_outcome(bool failed, std::string summary) {
  transaction_.status = failed ? "failed" : "done";
  transaction_.summary = std::move(summary);
}

std::vector<Transaction> StateManager::log_with_transaction(uint64_t serial) {
  if (transaction_.begun.empty()) transaction_.begun = format_utc(std::chrono::system_clock::now());
  if (transaction_.id.empty()) {
    std::string time = transaction_.begun;
    std::erase_if(time, [](char separator) { return separator == '-' || separator == ':'; });
    transaction_.id = fmt::format("{}-{}", time, new_uuid().substr(0, 8));
  }
  std::vector<Transaction> log = log_;
  if (!log.empty() && log.back().id == transaction_.id) log.pop_back();
  Transaction& entry = log.emplace_back(transaction_);
  if (entry.operation.empty()) entry.operation = operation_;
  if (entry.status.empty()) entry.status = "done";
  entry.who = user_at_host() + (backend_.actor.empty() ? "" : " for " + backend_.actor);
  entry.serial = serial;
  entry.job = backend_.job;
  if (revision_) entry.revision = revision_();
  // A specification has a file for its log.
  limit_log(log, codec().has_transactions() ? 1000 : 100);
  return log;
}

void StateManager::note_change(std::string address, std::string_view action) {
  const auto [entry, is_new] = transaction_.changes.try_emplace(std::move(address), action);
  const auto has = [&](std::string_view one) { return entry->second == one || action == one; };
  if (!is_new && entry->second != "replace") entry->second = has("create") && has("delete") ? "replace" : action;
}

// A command such as `state mv`, or a recovery, does not say what it has changed.
void StateManager::note_edits(const State& state, StateSchemas& schemas) {
  Diagnostics ignored;
  const std::optional<State> before =
      codec().decode(original_ ? std::string_view(*original_) : "", read_path(), ignored);
  if (!before) return;
  const auto texts_of = [&](const State& side) {
    std::map<std::string, std::string> out;
    for (const StateResource* resource : side.address_order())
      for (const StateInstance& instance : resource->instances)
        if (!instance.empty())
          out.emplace(InstanceAddress{resource->address, instance.key}.to_string(),
                      codec().encode_instance(*resource, instance, schemas));
    return out;
  };
  std::map<std::string, std::string> earlier = texts_of(*before);
  for (const auto& [address, text] : texts_of(state))
    if (const auto old = earlier.extract(address); old.empty() || old.mapped() != text)
      note_change(address, old.empty() ? "add" : "edit");
  for (const auto& [address, text] : earlier) note_change(address, "remove");
}

}  // namespace pravo::runtime
