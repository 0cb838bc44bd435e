#include "runtime/show/value_redactor.h"

#include <algorithm>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>

#include "ir/base/encoding.h"
#include "ir/base/trim.h"
#include "ir/base/unicode.h"
#include "ir/value/json_codec.h"
#include "ir/value/with_elements.h"
#include "runtime/show/diff.h"
#include "runtime/show/old_texts.h"

namespace pravo::runtime {

namespace {

// With the keys, the lines and the parts of JSON documents.
void add_unmarked_texts(const Value& value, TextSet& out) {
  if (any(value.marks()) || value.is_null()) return;
  for (size_t i = 0; value.is_compound() && i < value.length(); ++i) {
    if (is_keyed(value)) out.emplace(value.key(i).view());
    add_unmarked_texts(value.element(i), out);
  }
  const std::string text = scalar_text(value);
  if (text.empty() || !out.insert(text).second) return;
  add_unmarked_texts(json_document(text), out);
  if (text.find('\n') != std::string::npos)
    for (const llvm::StringRef line : llvm::split(text, "\n")) out.emplace(line);
}

void add_flattened(const Value& value, std::vector<const Value*>& out) {
  if (!value.is_compound() || is_keyed(value)) return out.push_back(&value);
  for (const Value& element : value.elements()) add_flattened(element, out);
}

bool is_secret_argument(const Value* given) { return any(given->marks()); }
bool is_keyed_argument(const Value* given) { return is_keyed(*given); }

// With the rest of a template in view, its digest lets anyone try passwords.
bool is_digest_attribute(llvm::StringRef name, const Value& value) {
  constexpr size_t kSha1 = 40;
  const std::string text = scalar_text(value);
  return name.contains("md5") || name.contains("sha1") || name.contains("sha256") || name.contains("sha512") ||
         (name == "id" && text.size() >= kSha1 && llvm::all_of(text, llvm::isHexDigit));
}

}  // namespace

ValueRedactor::ValueRedactor(PlanSecrets& secrets, Change change) : secrets_(secrets), change_(std::move(change)) {
  add_unmarked_texts(change_.config, public_);
  if (!change_.is_drift && !change_.before.is_null()) add_unmarked_texts(change_.after, kept_);
}

std::pair<Value, Value> ValueRedactor::redact() {
  Value before = object(change_.before, true);
  return {std::move(before), object(change_.after, change_.is_drift)};
}

ValueRedactor::Place ValueRedactor::at_key(const Place& outer, std::string_view key) {
  Place inner{{}, outer.suspicion, outer.is_old, outer.is_doubted, outer.in_document};
  for (const Value* given : outer.given)
    if (const Value* member = is_keyed(*given) ? given->find(key) : is_secret_argument(given) ? given : nullptr)
      add_flattened(*member, inner.given);
  // A secret may have had this key before a rename.
  inner.is_doubted |= !outer.given.empty() && inner.given.empty();
  if (std::ranges::none_of(inner.given, [](const Value* one) { return any(one->deep_marks()); })) inner.given.clear();
  return inner;
}

Value ValueRedactor::object(const Value& value, bool is_old) {
  if (value.kind() != ValueKind::Object) return value;
  const Place whole{.given = {&change_.config}, .is_old = is_old};
  std::vector<Value> attributes;
  attributes.reserve(value.length());
  for (size_t i = 0; i < value.length(); ++i) {
    const std::string_view name = value.key(i).view();
    const Value* planned = is_keyed(change_.after) ? change_.after.find(name) : nullptr;
    const bool is_removed = change_.config.is_null() || (planned != nullptr && planned->is_null());
    Place place = at_key(whole, name);
    place.suspicion = name == "value" ? passes::suspicion_of_element(value, i, passes::Suspicion::None)
                                      : passes::suspicion_of_attribute(change_.type, change_.label, name);
    if (any(change_.config.deep_marks()) && is_digest_attribute(name, value.element(i)))
      place.suspicion = passes::Suspicion::Token;
    place.is_doubted = name != "id" && (change_.is_doubted || (is_removed && secrets_.flow.has_secret_inputs));
    const Value* earlier = is_keyed(change_.before) ? change_.before.find(name) : nullptr;
    unrotated_.clear();
    if (!place.given.empty() && !place.is_doubted && !change_.is_drift && earlier != nullptr && planned != nullptr)
      unrotated_ = unrotated_secrets(*earlier, *planned, secrets_.flow, public_);
    attributes.push_back(part(value.element(i), place));
  }
  return with_elements(value, std::move(attributes));
}

Value ValueRedactor::part(const Value& value, const Place& place) {
  if (any(value.marks())) return value;
  if (!value.is_compound()) return scalar(value, place);
  if (is_keyed(value) && value.length() > 0 &&
      ((!place.given.empty() && std::ranges::none_of(place.given, is_keyed_argument)) ||
       std::ranges::any_of(value.keys().all(), [&](const Str& key) { return is_copy(std::string(key.view())); })))
    return withhold(value, place);
  std::vector<Value> parts;
  parts.reserve(value.length());
  for (size_t i = 0; i < value.length(); ++i) {
    Place inner = is_keyed(value) ? at_key(place, value.key(i)) : place;
    inner.suspicion = passes::suspicion_of_element(value, i, place.suspicion);
    parts.push_back(part(value.element(i), inner));
  }
  return std::ranges::equal(parts, value.elements(), {}, &Value::bits, &Value::bits)
             ? value
             : with_elements(value, std::move(parts));
}

bool ValueRedactor::is_copy(const std::string& text) const {
  return secrets_.declared.find(text) != nullptr || (!public_.contains(text) && secrets_.likely.find(text) != nullptr);
}

Value ValueRedactor::scalar(const Value& value, Place place) {
  const std::string text = scalar_text(value);
  if (trim(text).empty()) return value;
  if (secrets_.declared.find(text) != nullptr) return withhold(value, place);
  if (secrets_.flow.released.contains(text)) return value;
  if (passes::is_named_secret(value, place.suspicion)) return withhold(value, place);
  if (const std::string decoded = decoded_text(text);
      !decoded.empty() && ((!place.given.empty() && !public_.contains(text)) || !passes::secret_parts(decoded).empty()))
    return decoded.find('\n') == std::string::npos || value.kind() != ValueKind::String
               ? withhold(value, place)
               : scalar(Value::string(std::string(kDecodedLine) + decoded), place);
  const bool is_public = public_.contains(text) && (place.given.empty() || !secrets_.flow.secrets.contains(text));
  place.is_old &= !is_public && !kept_.contains(text);
  if (place.is_old && change_.is_foreign && is_free_text(text)) return withhold(value, place);
  if (std::optional<Value> parts = document(text, place))
    // A secret may span several parts.
    if (parts->as_string() != text || !is_copy(text)) return *parts;
  const std::string by_shape = without_secret_parts(text);
  if (is_public) return by_shape == text ? value : withhold(value, place, by_shape);
  if (!place.given.empty() || numbers_.contains(text) || is_copy(text)) return in_secret_place(value, place);
  if (by_shape != text) return withhold(value, place);
  return place.is_old && value.kind() == ValueKind::String ? untraced(value, place) : value;
}

// A value where the configuration has a secret, or a copy of one.
Value ValueRedactor::in_secret_place(const Value& value, const Place& place) {
  const std::string text = scalar_text(value);
  if (!unrotated_.empty() && value.kind() == ValueKind::String)
    if (std::optional<Value> shown = around_unrotated(text, place)) return *shown;
  if (place.is_old && !place.given.empty()) {
    if (std::ranges::all_of(place.given, is_secret_argument))
      secrets_.likely.add(value);
    else if (is_edit_of_any(text, public_) && passes::secret_parts(text).empty() && !is_copy(text))
      return value;
  }
  const auto outline = secrets_.flow.outlines.find(text);
  return outline == secrets_.flow.outlines.end() ? withhold(value, place) : withhold(value, place, outline->second);
}

// The text with the number of each unchanged secret in its place, unless the rest is in doubt.
std::optional<Value> ValueRedactor::around_unrotated(const std::string& text, const Place& place) {
  const auto replaced = [&](llvm::function_ref<std::string(const std::string&)> shown) {
    std::string out = text;
    for (const std::string& secret : unrotated_) {
      llvm::SmallVector<llvm::StringRef> pieces;
      llvm::StringRef(out).split(pieces, secret);
      if (pieces.size() > 1) out = llvm::join(pieces, shown(secret));
    }
    return out;
  };
  const std::string rest = replaced([](const std::string&) { return std::string(kWithheldText); });
  const auto outline = secrets_.flow.outlines.find(text);
  const bool is_part_of_secret =
      std::ranges::any_of(unrotated_, [&](llvm::StringRef secret) { return secret.contains(text); });
  const bool is_public = outline != secrets_.flow.outlines.end()
                             ? outline->second == rest
                             : place.is_old && !is_part_of_secret && !secrets_.flow.secrets.contains(text) &&
                                   !is_copy(rest) && without_secret_parts(rest) == rest &&
                                   loses_only_plain_words(rest, kept_, true);
  if (!is_public) return std::nullopt;
  return Value::string(
      replaced([&](const std::string& secret) { return scalar_text(withhold(Value::string(secret), place)); }));
}

// An old string of which the configuration tells nothing.
Value ValueRedactor::untraced(const Value& value, const Place& place) {
  const std::string_view text = value.as_string();
  if (passes::is_identifier_text(trim(text)) || is_edit_of_any(text, public_)) return value;
  const bool may_be_secret = place.suspicion != passes::Suspicion::Setting || change_.is_foreign;
  if (may_be_secret && passes::has_random_word(text)) return withhold(value, place);
  if (!place.is_doubted && (!may_be_secret || loses_only_plain_words(text, kept_, secrets_.flow.has_secret_inputs)))
    return value;
  ++in_doubt_;
  return withhold(value, place);
}

// JSON and text of several lines, part by part. Nothing if the text has no parts that could be shown.
std::optional<Value> ValueRedactor::document(const std::string& text, Place place) {
  if (const Value json = json_document(text); json.is_compound()) {
    if (!place.given.empty() && std::ranges::none_of(place.given, is_keyed_argument)) return std::nullopt;
    place.in_document = true;
    const Value shown = part(json, place);
    if (shown.bits() == json.bits()) return Value::string(text);
    const Result<std::string> encoded = encode_json(shown);
    return encoded.ok() && shown.is_compound() ? std::optional(Value::string(*encoded)) : std::nullopt;
  }
  if (text.find('\n') == std::string::npos) return std::nullopt;
  llvm::SmallVector<llvm::StringRef> lines;
  llvm::StringRef(text).split(lines, '\n');
  const auto is_given = [&](llvm::StringRef line) {
    return !line.trim().empty() &&
           (public_.contains(std::string_view(line)) || secrets_.flow.outlines.contains(std::string_view(line)));
  };
  if ((!place.given.empty() || numbers_.contains(text) || is_copy(text)) && std::ranges::none_of(lines, is_given))
    return std::nullopt;
  const std::vector<std::string_view> shapes = passes::secret_parts(text);
  std::string out;
  for (const llvm::StringRef line : lines) {
    // Only the lines around it show that a line belongs to a private key.
    const bool is_inside = !line.trim().empty() && std::ranges::any_of(shapes, [&](llvm::StringRef shape) {
      return shape.begin() < line.end() && line.begin() < shape.end();
    }) && passes::secret_parts(line).empty();
    const Value one = Value::string(line);
    out.append((is_inside ? withhold(one, place) : scalar(one, place)).as_string()) += '\n';
  }
  out.pop_back();
  return Value::string(out);
}

Value ValueRedactor::withhold(const Value& value, const Place& place, std::string outline) {
  const std::string identity = value.is_compound() ? fmt::format("\n{}", value.hash()) : scalar_text(value);
  const size_t number = numbers_.try_emplace(identity, numbers_.size() + 1).first->second;
  // Its neighbours in a collection must keep its type.
  if (value.kind() != ValueKind::String && !place.in_document) return value.with_marks(MarkSet::Sensitive);
  if (identity.ends_with('\n') && !outline.ends_with('\n')) outline += '\n';
  return Value::string(
      outline.replace(outline.find(kWithheldText), kWithheldText.size(), fmt::format("(withheld {})", number)));
}

}  // namespace pravo::runtime
