#include "runtime/backend/remote/side_store.h"

#include <algorithm>
#include <atomic>

#include <llvm/ADT/StringExtras.h>

#include "runtime/support/parallel.h"

namespace pravo::remote {

std::expected<std::vector<std::string>, Failure> side_names(std::expected<std::vector<std::string>, Failure> keys,
                                                            std::string_view prefix) {
  if (!keys) return keys;
  for (std::string& key : *keys) key.erase(0, prefix.size());
  std::erase_if(*keys, [](const std::string& name) {
    return name.empty() || !std::ranges::all_of(name, [](char c) { return llvm::isAlnum(c) || c == '-'; });
  });
  return keys;
}

Status remove_with_retries(SideStore& store, const RetryPolicy& retries, std::span<const std::string> names) {
  constexpr size_t kAtOnce = 16;
  if (names.empty()) return std::nullopt;
  const auto remove = [&](std::span<const std::string> some) {
    return with_retries(retries, [&] { return store.remove(some); });
  };
  if (!store.removes_singly()) return remove(names);
  Status first_failure;
  std::atomic<bool> has_failed = false;
  install::run_parallel(names.size() - 1, kAtOnce, [&](size_t i) {
    if (has_failed) return;
    if (Status failure = remove(names.subspan(i, 1)); failure && !has_failed.exchange(true))
      first_failure = std::move(failure);
  });
  return has_failed ? first_failure : remove(names.last(1));
}

}  // namespace pravo::remote
