#include "runtime/backend/remote/side_store.h"

#include <algorithm>
#include <atomic>

#include <llvm/ADT/StringExtras.h>

#include "runtime/support/parallel.h"

namespace pravo::remote {

Outcome<std::vector<std::string>> side_names(Outcome<std::vector<std::string>> keys, std::string_view prefix) {
  for (std::string& key : keys.value) key.erase(0, prefix.size());
  std::erase_if(keys.value, [](const std::string& name) {
    return name.empty() || !std::ranges::all_of(name, [](char c) { return llvm::isAlnum(c) || c == '-'; });
  });
  return keys;
}

Status remove_each(std::span<const std::string> names, llvm::function_ref<Status(const std::string&)> remove_one) {
  constexpr size_t kAtOnce = 16;
  if (names.empty()) return std::nullopt;
  Status first_failure;
  std::atomic<bool> has_failed = false;
  install::run_parallel(names.size() - 1, kAtOnce, [&](size_t i) {
    if (has_failed) return;
    if (Status failure = remove_one(names[i]); failure && !has_failed.exchange(true))
      first_failure = std::move(failure);
  });
  return has_failed ? first_failure : remove_one(names.back());
}

}  // namespace pravo::remote
