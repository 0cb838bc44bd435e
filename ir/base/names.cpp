#include "ir/base/names.h"

#include <cstring>

#include <llvm/Support/Endian.h>

#include "ir/base/check.h"
#include "ir/base/keys.h"
#include "ir/base/unicode.h"

namespace pravo {

namespace {

// Most names are shorter than 16 bytes: two words, which overlap where the text is no multiple of eight.
uint32_t hash_text(std::string_view text) {
  constexpr uint64_t kFactor = 0x9E3779B97F4A7C15;
  using llvm::support::endian::read32le;
  using llvm::support::endian::read64le;
  const char* p = text.data();
  size_t left = text.size();
  uint64_t hash = text.size() * kFactor;
  auto mix = [&](uint64_t value) {
    hash = (hash ^ value) * kFactor;
    hash ^= hash >> 32;
  };
  if (left < 4) {
    uint64_t value = 0;
    for (size_t i = 0; i < left; ++i) value = value << 8 | static_cast<uint8_t>(p[i]);
    mix(value);
  } else if (left < 8) {
    mix(uint64_t{read32le(p)} << 32 | read32le(p + left - 4));
  } else {
    for (; left > 8; p += 8, left -= 8) mix(read64le(p));
    mix(read64le(p + left - 8));
  }
  // Only the high half is used: a product's low bits know nothing of the last characters, which is where names differ.
  return static_cast<uint32_t>((hash * 0xBF58476D1CE4E5B9) >> 32);
}

}  // namespace

// Where the text is, or the free slot where it belongs.
size_t Names::find_slot(std::string_view text, uint32_t hash) const {
  return slots_.probe(hash, [&](uint32_t id) { return same_text(this->text(NameId(id)), text); });
}

// Names become keys, and keys are in normal form C: texts that are equal in that form have equal ids. All that is in
// the table is in that form, so what is found is, too.
NameId Names::intern(std::string_view text) {
  slots_.reserve_next(size_, 1024);
  const uint32_t hash = hash_text(text);
  HashSlots::Slot& slot = slots_[find_slot(text, hash)];
  if (slot.index_plus_one != 0) return NameId(slot.index_plus_one - 1);
  if (!is_surely_normal(text))
    if (Str normal = normalized(text); normal.view() != text) return intern(normal.view());
  char* copy = static_cast<char*>(arena_.Allocate(text.size() + 1, 1));
  if (!text.empty()) std::memcpy(copy, text.data(), text.size());
  copy[text.size()] = '\0';
  const Place place = place_of(size_);
  PRAVOC_CHECK(place.chunk < kChunks);
  auto& chunk = chunks_[place.chunk];
  if (chunk == nullptr)
    chunk = std::make_unique_for_overwrite<std::string_view[]>(size_t{1} << (kFirstBits + place.chunk));
  chunk[place.offset] = std::string_view(copy, text.size());
  slot = {size_ + 1, hash};
  return NameId(size_++);
}

NameId Names::find(std::string_view text) const {
  if (slots_.empty()) return NameId();
  const HashSlots::Slot& slot = slots_[find_slot(text, hash_text(text))];
  if (slot.index_plus_one != 0) return NameId(slot.index_plus_one - 1);
  if (!is_surely_normal(text))
    if (Str normal = normalized(text); normal.view() != text) return find(normal.view());
  return NameId();
}

}  // namespace pravo
