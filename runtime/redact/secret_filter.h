// Takes secrets out of texts that others wrote: what providers say, what commands put out.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "ir/value/value.h"
#include "runtime/redact/public_words.h"
#include "runtime/redact/thresholds.h"

namespace pravo::runtime {

// Texts of marked strings and numbers in these values. Very short ones would be found everywhere, and say nothing.
// They are the values' own buffers, not copies that nobody overwrites.
std::vector<Str> secret_texts(std::span<const Value> values, bool with_keys = true);

// A secret may be a text around another (a script with a password in it), of which somebody quotes a piece. So pieces
// are hidden like the whole, however they are encoded (runtime/redact/readings.h). Coincidences stay
// (runtime/redact/public_words.h).
class SecretFilter {
 public:
  explicit SecretFilter(FragmentPolicy sizes) : sizes_(sizes) {}
  explicit SecretFilter(std::span<const Str> secrets);
  SecretFilter(const SecretFilter&) = delete;
  SecretFilter& operator=(const SecretFilter&) = delete;
  ~SecretFilter();

  void add(std::span<const Str> secrets);
  bool empty() const { return count_ == 0; }
  static constexpr std::string_view kShown = "(sensitive value)";
  // Puts `shown` in the place of each. `readable` are texts that are known to be public.
  // Those of `other` go at the same time, since one filter could cut up what a later one looks for.
  void hide(std::string& text, std::string_view shown = kShown, std::span<const Str> readable = {},
            const SecretFilter* other = nullptr) const;

 private:
  using Flags = std::vector<bool>;
  void insert(uint64_t piece);
  size_t slot_of(uint64_t piece) const;
  bool has(uint64_t piece) const { return table_[slot_of(piece)] != 0; }
  void grow();
  void find(std::string_view text, std::span<const Str> readable, Flags& hidden) const;
  std::vector<SecretMatch> matches(std::string_view text) const;

  FragmentPolicy sizes_;
  std::vector<uint64_t> table_;  // of pieces, each its bytes and their number, by a hash; 0: nothing
  size_t count_ = 0;
  uint32_t lengths_ = 0;  // of pieces, a bit each
};

}  // namespace pravo::runtime
