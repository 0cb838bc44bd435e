// A map from the instructions of one module body, for values that few or many of them may have.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "ir/program/program.h"

namespace pravo::passes {

// The instructions of an expression are neighbours, so a page serves many lookups where a hash map allocates for each.
// References stay valid until their entry is erased.
template <class T>
class InstTable {
 public:
  T* find(InstId id) {
    std::optional<T>* entry = entry_of(id);
    return entry != nullptr && *entry ? &**entry : nullptr;
  }

  T& assign(InstId id, T value) {
    const size_t page = id.index / kPageSize;
    if (page >= pages_.size()) pages_.resize(page + 1);
    if (pages_[page] == nullptr) pages_[page] = std::make_unique_for_overwrite<Page>();
    return *((*pages_[page])[id.index % kPageSize] = std::move(value));
  }

  void erase(InstId id) {
    if (std::optional<T>* entry = entry_of(id)) entry->reset();
  }

 private:
  static constexpr uint32_t kPageSize = 32;
  using Page = std::array<std::optional<T>, kPageSize>;

  std::optional<T>* entry_of(InstId id) {
    const size_t page = id.index / kPageSize;
    return page < pages_.size() && pages_[page] != nullptr ? &(*pages_[page])[id.index % kPageSize] : nullptr;
  }

  std::vector<std::unique_ptr<Page>> pages_;
};

}  // namespace pravo::passes
