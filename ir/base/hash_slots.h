// An open-addressing hash table of indexes. The keys stay in the caller's own array, so a slot has eight bytes.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

namespace pravo {

class HashSlots {
 public:
  struct Slot {
    uint32_t index_plus_one = 0;  // 0: free
    uint32_t hash = 0;            // tells most keys apart without reading them
  };

  bool empty() const { return slots_.empty(); }
  Slot& operator[](size_t at) { return slots_[at]; }
  const Slot& operator[](size_t at) const { return slots_[at]; }

  // The position of the slot whose index satisfies `is_key`, or else of the free slot for that key. Not when empty().
  template <class F>
  size_t probe(uint32_t hash, F is_key) const {
    const size_t mask = slots_.size() - 1;
    for (size_t at = hash & mask;; at = (at + 1) & mask) {
      const Slot& slot = slots_[at];
      if (slot.index_plus_one == 0 || (slot.hash == hash && is_key(slot.index_plus_one - 1))) return at;
    }
  }

  // Makes room for one more key beside `count`, so that at most two thirds of the slots are taken.
  void reserve_next(size_t count, size_t initial_slots) {
    if ((count + 1) * 3 > slots_.size() * 2) rehash(std::max(slots_.size() * 2, initial_slots));
  }

 private:
  void rehash(size_t size) {
    const std::vector<Slot> old = std::exchange(slots_, std::vector<Slot>(size));
    for (const Slot& slot : old)
      if (slot.index_plus_one != 0) slots_[probe(slot.hash, [](uint32_t) { return false; })] = slot;
  }

  std::vector<Slot> slots_;  // a power of two
};

}  // namespace pravo
