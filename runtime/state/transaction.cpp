#include "runtime/state/transaction.h"

#include <algorithm>
#include <ranges>

#include "runtime/support/json_fields.h"
#include "runtime/support/json_members.h"

namespace pravo::runtime {

std::string format_transaction(const Transaction& transaction, TransactionParts parts) {
  JsonMembers members;
  if (parts != TransactionParts::Details) {
    members.text("id", transaction.id);
    members.text("operation", transaction.operation);
    members.text("status", transaction.status);
    members.text("who", transaction.who);
    members.text("begun", transaction.begun);
    members.count("serial", transaction.serial);
    members.optional_text("summary", transaction.summary);
  }
  if (parts != TransactionParts::Summary) {
    members.optional_text("commit", transaction.revision.commit);
    members.flag("dirty", transaction.revision.is_dirty);
    members.flag("untracked", transaction.revision.has_untracked);
    members.optional_text("job", transaction.job);
    JsonMembers changes;
    for (const auto& [address, action] : transaction.changes) changes.text(address, action);
    if (!changes.empty()) members.raw("changes", changes.object());
    if (transaction.omitted > 0) members.count("omitted", transaction.omitted);
  }
  return members.empty() ? "" : members.object();
}

void read_transaction(JsonReader& reader, Transaction& transaction, void (*on_unknown)(JsonReader&)) {
  const TextField texts[] = {{"id", transaction.id},         {"operation", transaction.operation},
                             {"status", transaction.status}, {"who", transaction.who},
                             {"begun", transaction.begun},   {"summary", transaction.summary},
                             {"job", transaction.job},       {"commit", transaction.revision.commit}};
  read_members(reader, [&](std::string_view key) {
    if (const TextField* field = std::ranges::find(texts, key, &TextField::name); field != std::end(texts))
      field->value = read_text(reader);
    else if (key == "serial" || key == "omitted")
      (key == "serial" ? transaction.serial : transaction.omitted) = read_count(reader);
    else if (key == "dirty" || key == "untracked")
      (key == "dirty" ? transaction.revision.is_dirty : transaction.revision.has_untracked) = read_flag(reader);
    else if (key == "changes")
      read_members(reader, [&](std::string_view address) {
        std::string& action = transaction.changes[std::string(address)];
        action = read_text(reader);
      });
    else if (on_unknown != nullptr)
      on_unknown(reader);
    else
      reader.skip_value();
  });
}

std::string format_log(const std::vector<Transaction>& log) {
  return json_list(log, [](const Transaction& one) { return format_transaction(one, TransactionParts::Both); });
}

std::vector<Transaction> parse_log(std::string_view text) {
  std::vector<Transaction> log;
  JsonReader reader(text);
  if (!read_elements(reader, [&] { read_transaction(reader, log.emplace_back()); })) log.clear();
  return log;
}

void limit_log(std::vector<Transaction>& log, size_t most) {
  constexpr size_t kRoomForAll = 64 << 10;
  constexpr size_t kRoomForOne = 16 << 10;
  constexpr size_t kAroundAddress = 16;
  if (log.size() > most) log.erase(log.begin(), log.end() - static_cast<ptrdiff_t>(most));
  size_t room = kRoomForAll;
  for (Transaction& one : std::views::reverse(log)) {
    const size_t own_room = std::min(room, kRoomForOne);
    size_t used = 0;
    one.omitted += std::erase_if(one.changes, [&](const auto& change) {
      const size_t size = change.first.size() + kAroundAddress;
      if (used + size > own_room) return true;
      used += size;
      return false;
    });
    room -= used;
  }
}

}  // namespace pravo::runtime
