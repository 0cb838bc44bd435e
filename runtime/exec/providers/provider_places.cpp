#include "runtime/exec/providers/provider_places.h"

#include <algorithm>
#include <array>
#include <memory>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <llvm/ADT/Hashing.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/secret_names.h"
#include "runtime/exec/core/intents.h"
#include "runtime/exec/providers/accounts.h"
#include "runtime/exec/providers/provider_variables.h"

namespace pravo::runtime {

namespace {

bool ends_with_any(std::string_view name, std::initializer_list<std::string_view> ends) {
  return std::ranges::any_of(ends, [&](std::string_view end) { return name.ends_with(end); });
}

bool names_login(std::string_view argument) {
  return names_provider_credential(argument) || argument.ends_with("_key");
}

// These differ between two jobs that reach the same objects.
bool varies_between_runs(std::string_view argument) {
  return names_login(argument) || ends_with_any(argument, {"tags", "labels", "session_name"});
}

// `name` is in capitals.
bool names_place(llvm::StringRef name) {
  constexpr std::array kWords = {
      "ACCOUNT", "ADDR", "CONFIG_PATH", "CTX",    "DATABASE", "DATACENTER",   "ENDPOINT", "HOST", "NAMESPACE", "ORG",
      "OWNER",   "PORT", "PROJECT",     "REGION", "SERVER",   "SUBSCRIPTION", "TENANT",   "URL",  "ZONE"};
  return std::ranges::any_of(kWords, [&](const char* word) { return name.contains(word); });
}

// Any text may be an address, unless its name says otherwise. A number or a flag is a limit or a switch, unless it is
// named like `port` or `org_id`.
bool can_select_server(std::string_view name, const Type& type) {
  if (type == Type::number() || type == Type::boolean())
    return names_place(llvm::StringRef(name).upper()) || ends_with_any(name, {"id", "db"});
  return !varies_between_runs(name) && !name.starts_with("ca_") &&
         !ends_with_any(name, {"timeout", "interval", "ttl", "retry_mode", "user_agent", "token_name", "_account_ids",
                               "ca_certificate"});
}

ProviderDoubt doubt_of(const Value& config) {
  ProviderDoubt doubt = ProviderDoubt::None;
  config.walk([&](std::span<const PathStep> path, const Value& part) {
    const std::string_view name = path.empty() ? "" : path.back().name.view();
    if (names_login(name) && !name.starts_with("ca_") && !part.is_wholly_known())
      doubt = std::max(doubt, ProviderDoubt::Account);
    if (!name.empty() && !can_select_server(name, part.type())) return false;
    if (part.is_unknown()) doubt = ProviderDoubt::Server;
    return true;
  });
  return doubt;
}

// A URL may have a password before its host, or a token in its query.
std::string_view without_url_secrets(std::string_view text) {
  text.remove_prefix(text.rfind('@') + 1);
  return text.substr(0, text.find('?'));
}

// Empty if a setting that may select the server is unknown or secret.
std::string locating_settings(const SchemaBlock& schema, const Value& config) {
  std::string out = "settings";
  bool is_known = true;
  with_schema_marks(schema, config).walk([&](std::span<const PathStep> path, const Value& part) {
    const std::string_view name = path.empty() ? "" : path.back().name.view();
    if (part.is_null() || varies_between_runs(name)) return false;
    is_known = is_known && part.is_known() && !any(part.marks()) && meaning_of_name(name) < NameMeaning::Password;
    if (is_known && part.is_scalar()) out += fmt::format("\n{}={}", name, without_url_secrets(format_value(part)));
    return is_known;
  });
  return is_known ? out : "";
}

// `provider` is its address.
std::string locating_variables(std::string_view provider, const Environment& environment) {
  std::set<std::string> found;
  for (const std::string_view entry : environment.entries()) {
    const llvm::StringRef name = variable_name(entry);
    if (has_provider_prefix(name, provider) && !varies_between_runs(name.lower()) && names_place(name))
      found.insert(fmt::format("\n{}{}", name.str(), without_url_secrets(entry.substr(name.size()))));
  }
  return fmt::format("{}", fmt::join(found, ""));
}

}  // namespace

std::optional<size_t> hash_of_server(const Value& config) {
  llvm::hash_code hash(0);
  bool is_known = true;
  config.without_deep_marks().walk([&](std::span<const PathStep> path, const Value& part) {
    const std::string_view name = path.empty() ? "" : path.back().name.view();
    if (part.is_null() || name.ends_with("tags") || name.ends_with("labels")) return false;
    is_known = is_known && part.is_known();
    if (part.is_scalar()) hash = llvm::hash_combine(hash, llvm::StringRef(name), part.hash());
    return true;
  });
  return is_known ? std::optional<size_t>(hash) : std::nullopt;
}

void ProviderPlaces::configured(ConfigIndex index, const SchemaBlock& schema, const Value& config) {
  if (const auto [entry, added] = entries_.try_emplace(index); added) {
    entry->second.doubt = doubt_of(config);
    entry->second.settings = locating_settings(schema, config);
    entry->second.has_account = context_.test == nullptr && config.is_wholly_known() &&
                                tells_account(context_.order->configs[index].address, config);
  }
}

ProviderDoubt ProviderPlaces::doubt_about(ConfigIndex index) const {
  const auto entry = entries_.find(index);
  return entry == entries_.end() ? ProviderDoubt::None : entry->second.doubt;
}

const ProviderPlace* ProviderPlaces::await(TaskId task, ConfigIndex index, provider::Provider& provider) {
  Entry& entry = entries_[index];
  if (entry.place.endpoint.empty() && !entry.settings.empty())
    entry.place.endpoint = intent_digest(
        entry.settings + locating_variables(context_.order->configs[index].address, context_.environment));
  if (std::exchange(entry.has_account, false)) {
    entry.asking = scheduler_.new_event();
    const auto account = std::make_shared<std::string>();
    scheduler_.offload([&provider, account] { *account = current_account(provider); },
                       [this, &entry, account] {
                         if (account->empty()) {
                           // All accounts share the endpoint.
                           entry.settings.clear();
                           entry.place = {};
                         } else {
                           entry.place.account = intent_digest(*account);
                         }
                         scheduler_.signal(std::exchange(entry.asking, kNoEvent));
                       });
  }
  if (entry.asking == kNoEvent) return &entry.place;
  scheduler_.wait(task, {&entry.asking, 1});
  return nullptr;
}

}  // namespace pravo::runtime
