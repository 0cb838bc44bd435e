#include "runtime/redact/known_secrets.h"

#include <nlohmann/json.hpp>

#include "ir/base/encoding.h"
#include "runtime/support/json_fields.h"

namespace pravo::runtime {

namespace {

void add_texts_of_notes(std::string_view notes, int depth, std::vector<Str>& out) {
  constexpr int kDeepest = 8;
  if (depth > kDeepest || notes.size() < kUncertain.whole) return;
  auto json = nlohmann::json::parse(notes, nullptr, false);
  if (json.is_object() || json.is_array()) {
    for (const auto& part : json)
      add_texts_of_notes(part.is_string() ? part.get<std::string>() : part.dump(), depth + 1, out);
    return;
  }
  if (json.is_boolean() || json.is_null()) return;
  if (json.is_string()) return add_texts_of_notes(json.get<std::string>(), depth + 1, out);
  out.emplace_back(notes).wipe_on_free();
  if (!json.is_discarded()) return;
  if (std::optional<Str> decoded = decode_base64(notes)) add_texts_of_notes(*decoded, depth + 1, out);
}

}  // namespace

std::vector<Str> texts_of_notes(std::string_view notes) {
  std::vector<Str> out;
  add_texts_of_notes(notes, 0, out);
  return out;
}

void KnownSecrets::add(const Value& value) {
  if (any(value.deep_marks()))
    (any(value.deep_marks() & MarkSet::Ephemeral) ? ephemeral_ : sensitive_).push_back(value);
}

void KnownSecrets::cut_up(std::vector<Value>& values) {
  const std::vector<Str> texts = secret_texts(values);
  coarse_.add(texts);
  fine_.add(texts);
  values.clear();
}

const SecretFilter& KnownSecrets::coarse() {
  cut_up(sensitive_);
  cut_up(ephemeral_);
  return coarse_;
}

void KnownSecrets::hide_thoroughly(std::string& text) { coarse().hide(text, SecretFilter::kShown, {}, &fine_); }

}  // namespace pravo::runtime
