#include "runtime/backend/consul/side_keys.h"

#include <algorithm>

#include <fmt/format.h>

#include "runtime/backend/consul/client.h"
#include "runtime/support/visible.h"

namespace pravo::remote::consul {

std::unique_ptr<Client> SideKeys::open(const std::string& name) {
  return make_client(api_, {.path = prefix_ + name, .name = runtime::visible_line(prefix_ + name), .lock = false});
}

std::expected<std::optional<std::string>, Failure> SideKeys::get(const std::string& name) {
  std::expected<Stored, Failure> stored = open(name)->get();
  if (!stored) return std::unexpected(stored.error());
  return std::move(stored->data);
}

Status SideKeys::put(const std::string& name, std::string_view data) {
  const std::unique_ptr<Client> key = open(name);
  // Nearly every name is new, so the key is read only if it exists.
  Status failure = status_of(key->put(data, {}));
  if (!failure || failure->kind != Failure::Kind::Conflict) return failure;
  const std::expected<Stored, Failure> present = key->get();
  return !present ? status_of(present) : status_of(key->put(data, *present));
}

Status SideKeys::remove(std::span<const std::string> names) {
  constexpr size_t kNamesAtOnce = 32;  // a transaction has at most 64 operations
  for (size_t start = 0; start < names.size(); start += kNamesAtOnce) {
    std::vector<Operation> operations;
    for (const std::string& name : names.subspan(start, std::min(kNamesAtOnce, names.size() - start))) {
      operations.push_back({"delete", prefix_ + name});
      operations.push_back({"delete-tree", prefix_ + name + '/'});
    }
    if (Status failure =
            status_of(api_.transact(operations, fmt::format("delete in `{}`", runtime::visible_line(prefix_)))))
      return failure;
  }
  return std::nullopt;
}

}  // namespace pravo::remote::consul
