#include "runtime/redact/secret_filter.h"

#include <algorithm>
#include <bit>
#include <cstring>
#include <utility>

#include "ir/base/check.h"
#include "runtime/redact/readings.h"

namespace pravo::runtime {

namespace {

// The first and the last piece of a secret are in the table once more, with these bits.
constexpr uint64_t kFirstPiece = uint64_t{1} << 62;
constexpr uint64_t kLastPiece = uint64_t{1} << 63;

// A piece as a number that is not 0: its bytes below their count.
uint64_t packed(std::string_view piece) {
  uint64_t out = piece.size();
  for (char c : piece) out = out << 8 | static_cast<unsigned char>(c);
  return out;
}

void overwrite(std::vector<uint64_t>& table) {
  if (!table.empty()) explicit_bzero(table.data(), table.size() * sizeof table[0]);
}

}  // namespace

std::vector<Str> secret_texts(std::span<const Value> values, bool with_keys) {
  std::vector<Str> out;
  for (const Value& value : values) {
    if (!any(value.deep_marks())) continue;
    std::vector<std::pair<const Value*, bool>> todo{{&value, false}};
    while (!todo.empty()) {
      auto [part, marked] = todo.back();
      todo.pop_back();
      marked |= any(part->marks());
      if (!marked && !any(part->deep_marks())) continue;
      if (part->kind() == ValueKind::String && marked && part->as_string().size() >= kShortestSecret)
        out.push_back(part->as_str());
      if (part->kind() == ValueKind::Number && marked) {
        Str text(part->as_number().to_string());
        text.wipe_on_free();
        if (text.size() >= kShortestSecret) out.push_back(std::move(text));
      }
      if (!part->is_compound()) continue;
      for (const Value& element : part->elements()) todo.emplace_back(&element, marked);
      if (with_keys && marked && part->is_keyed())
        for (const Str& key : part->keys().all())
          if (key.size() >= kShortestSecret && !is_common_word(key)) out.push_back(key);
    }
  }
  return out;
}

SecretFilter::SecretFilter(std::span<const Str> secrets) : SecretFilter(kOwnCall) { add(secrets); }

SecretFilter::~SecretFilter() { overwrite(table_); }

void SecretFilter::add(std::span<const Str> secrets) {
  PRAVOC_CHECK(sizes_.whole > 0 && sizes_.piece <= 7);
  for (const Str& secret : secrets) {
    const std::string_view text = secret;
    if (text.size() < sizes_.whole) continue;
    const size_t length = std::min(sizes_.piece, text.size());
    lengths_ |= 1U << length;
    for (size_t at = 0; at + length <= text.size(); ++at) insert(packed(text.substr(at, length)));
    insert(packed(text.substr(0, length)) | kFirstPiece);
    insert(packed(text.substr(text.size() - length)) | kLastPiece);
  }
}

void SecretFilter::insert(uint64_t piece) {
  if (count_ * 2 >= table_.size()) grow();
  if (std::exchange(table_[slot_of(piece)], piece) == 0) ++count_;
}

size_t SecretFilter::slot_of(uint64_t piece) const {
  size_t at = (piece * 0x9E3779B97F4A7C15 >> 20) & (table_.size() - 1);
  while (table_[at] != 0 && table_[at] != piece) at = (at + 1) & (table_.size() - 1);
  return at;
}

void SecretFilter::grow() {
  auto old = std::exchange(table_, std::vector<uint64_t>(std::max<size_t>(64, table_.size() * 2), 0));
  count_ = 0;
  for (uint64_t piece : old)
    if (piece != 0) insert(piece);
  overwrite(old);
}

void SecretFilter::hide(std::string& text, std::string_view shown, std::span<const Str> readable,
                        const SecretFilter* other) const {
  Flags hidden(text.size(), false);
  find(text, readable, hidden);
  if (other != nullptr) other->find(text, readable, hidden);
  std::string out;
  for (size_t i = 0; i < text.size(); ++i)
    if (!hidden[i] || i == 0 || !hidden[i - 1]) out += hidden[i] ? shown : std::string_view(text).substr(i, 1);
  text = std::move(out);
}

std::vector<SecretMatch> SecretFilter::matches(std::string_view text) const {
  std::vector<SecretMatch> out;
  bool has_first = false;
  for (size_t at = 0; at < text.size(); ++at)
    for (uint32_t lengths = lengths_; lengths != 0; lengths &= lengths - 1) {
      const auto length = static_cast<size_t>(std::countr_zero(lengths));
      const uint64_t piece = packed(text.substr(at, length));
      if (at + length > text.size() || !has(piece)) continue;
      if (out.empty() || out.back().end < at) {
        out.push_back({at, at});
        has_first = false;
      }
      has_first = has_first || has(piece | kFirstPiece);
      out.back().end = std::max(out.back().end, at + length);
      out.back().may_be_whole |= has_first && has(piece | kLastPiece);
    }
  return out;
}

// A match is shown or hidden as a whole, so a quoted secret has no gaps where it contains a public word.
void SecretFilter::find(std::string_view text, std::span<const Str> readable, Flags& hidden) const {
  if (empty() || text.empty()) return;
  for_each_reading(text, static_cast<size_t>(std::countr_zero(lengths_)), [&](const Reading& reading) {
    const auto in_text = [&](SecretMatch match) {
      return SecretMatch{reading.from[match.begin].begin, reading.from[match.end - 1].end, match.may_be_whole};
    };
    for (const SecretMatch match : matches(reading.text)) {
      if (is_in_ordinary_words(reading.text, match) || is_in_readable_text(text, in_text(match), readable)) continue;
      const SecretMatch place = with_whole_words(text, in_text(match));
      std::fill_n(hidden.begin() + static_cast<ptrdiff_t>(place.begin), place.end - place.begin, true);
    }
  });
}

}  // namespace pravo::runtime
