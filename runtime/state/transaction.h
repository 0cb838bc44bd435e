// One run that has written a state, for `state log`. It holds no value of the configuration.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "ir/value/json_reader.h"

namespace pravo::runtime {

struct Revision {
  std::string commit;          // of Git; empty: not known
  bool is_dirty = false;       // the configuration had edits that were not committed
  bool has_untracked = false;  // it had files that Git neither tracks nor ignores

  bool operator==(const Revision&) const = default;
};

struct Transaction {
  std::string id;
  std::string operation;  // "apply", "state-rm", "recovery"
  std::string status;     // "running" until the last write of its command, then "done" or "failed"
  std::string who;        // user@host
  std::string begun;      // RFC 3339
  uint64_t serial = 0;    // of the last state that it wrote
  std::string summary;    // may be empty

  // The details, which older releases must be able to skip.
  Revision revision{};
  std::string job{};                             // the address of the CI job
  std::map<std::string, std::string> changes{};  // by address: "create", "replace", "import"
  uint64_t omitted = 0;                          // further changes, for which the log has no room

  bool operator==(const Transaction&) const = default;
};

enum class TransactionParts : uint8_t { Summary, Details, Both };
// A JSON object; empty if it would have no member.
std::string format_transaction(const Transaction& transaction, TransactionParts parts);
// Adds the members of that object. `on_unknown` gets the reader at any other.
void read_transaction(JsonReader& reader, Transaction& transaction, void (*on_unknown)(JsonReader&) = nullptr);

// For the state in Terraform's format. Malformed text counts as no log.
std::string format_log(const std::vector<Transaction>& log);
std::vector<Transaction> parse_log(std::string_view text);

// The log is written with every state, so the oldest transactions go, and before that their addresses.
void limit_log(std::vector<Transaction>& log, size_t most);

}  // namespace pravo::runtime
