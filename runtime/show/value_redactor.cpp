#include "runtime/show/value_redactor.h"

#include <algorithm>
#include <array>
#include <cctype>

#include <fmt/format.h>
#include <llvm/ADT/STLExtras.h>
#include <llvm/ADT/StringExtras.h>

#include "ir/base/trim.h"
#include "ir/value/json_codec.h"
#include "ir/value/with_elements.h"
#include "passes/analysis/secret_uses.h"
#include "runtime/diff/diff.h"
#include "runtime/plan/object_parts.h"
#include "runtime/redact/secret_filter.h"
#include "runtime/show/text_parts.h"

namespace pravo::runtime {

namespace {

void add_flattened(const Value& value, std::vector<const Value*>& out) {
  if (!value.is_compound() || value.is_keyed()) return out.push_back(&value);
  for (const Value& element : value.elements()) add_flattened(element, out);
}

Type type_of_element(const Type& type, const Value& value, size_t index) {
  if (type.kind() == TypeKind::Object) {
    const size_t attribute = value.is_keyed() ? type.find(value.key(index).view()) : Type::npos;
    return attribute == Type::npos ? Type() : type.elements()[attribute];
  }
  return type.is_collection() ? type.element() : Type();
}

// The keys of a marked value count as secrets, but the names that a schema gives are public. A set of blocks is marked
// as a whole for one sensitive attribute, and other blocks have attributes with the same names.
Value without_schema_names(const Value& value, const Type& type) {
  if (!value.is_compound() || type.is_dynamic()) return value;
  std::vector<Value> parts(value.length());
  for (size_t i = 0; i < value.length(); ++i)
    parts[i] = without_schema_names(value.element(i), type_of_element(type, value, i));
  const bool has_own_keys = value.is_keyed() && type.kind() != TypeKind::Object;
  return (has_own_keys ? Value::object(value.keys(), std::move(parts)) : Value::tuple(std::move(parts)))
      .with_marks(value.marks());
}

bool is_wholly_withheld(const Value* given) { return scalar_text(*given) == kWithheldText; }
bool is_secret_argument(const Value* given) { return any(given->marks()); }

// With the rest of a template in view, its digest lets anyone try passwords.
bool is_digest_attribute(llvm::StringRef name, const Value& value) {
  constexpr size_t kSha1 = 40;
  const std::string text = scalar_text(value);
  return name.contains("md5") || name.contains("sha1") || name.contains("sha256") || name.contains("sha512") ||
         (name == "id" && text.size() >= kSha1 && llvm::all_of(text, llvm::isHexDigit));
}

// Such an argument takes any text, so a secret in it may have no name or shape that tells.
bool takes_any_text(std::string_view attribute) {
  return passes::names_script(attribute) || attribute.starts_with("content") || attribute.starts_with("triggers") ||
         llvm::is_contained(std::array<std::string_view, 5>{"data", "input", "keepers", "output", "value"}, attribute);
}

// Anything but a single word or an id.
bool is_free_text(std::string_view text) {
  constexpr size_t kLongestWord = 40;
  return (text.size() > kLongestWord || text.find_first_of(" \t\n=:") != std::string_view::npos) &&
         !passes::is_identifier_text(text);
}

// What the configuration says of a value that only the apply will know.
Value outlines_of(std::span<const Value* const> given) {
  std::vector<Value> parts(given.size());
  for (size_t i = 0; i < given.size(); ++i) parts[i] = given[i]->without_deep_marks(MarkSet::Sensitive);
  return parts.size() == 1 ? parts.front() : Value::tuple(std::move(parts));
}

Value as_recorded(const Value& shown) {
  if (any(shown.marks())) return Value::string(kWithheldText);
  return shown.is_compound() ? with_loose_parts(shown, as_recorded) : shown.is_known() ? shown : Value();
}

}  // namespace

ValueRedactor::ValueRedactor(const PlanSecrets& secrets, Change change)
    : secrets_(secrets),
      change_(std::move(change)),
      has_secrets_(any(change_.config.deep_marks() | change_.record.deep_marks())) {
  add_unmarked_texts(change_.config, configured_);
  for (const Str& text : change_.received) own_.add(Value::string(text));
  change_.before = with_open_documents(change_.before, true);
  change_.after = with_open_documents(change_.after, change_.is_drift);
  if (!change_.is_drift && !change_.before.is_null()) add_unmarked_texts(change_.after, kept_);
  const Type type = change_.schema == nullptr ? Type() : change_.schema->block.type;
  for (const Value* side : {&change_.before, &change_.after})
    for (size_t i = 0; any(side->deep_marks()) && side->is_keyed() && i < side->length(); ++i)
      if (any(side->element(i).deep_marks()) && !passes::is_plain_parameter(change_.type, *side, side->key(i))) {
        const Value secret = without_schema_names(side->element(i), type_of_element(type, *side, i));
        for (const Str& text : secret_texts({&secret, 1}))
          if (!opened_.contains(text.view())) own_.add(Value::string(text));
      }
}

// The configuration or the record says where the secrets are in them, as it does for guessed ones.
Value ValueRedactor::with_open_documents(const Value& side, bool is_old) {
  if (!has_secrets_ || !any(side.deep_marks()) || (is_old && change_.record.is_null())) return side;
  return side.transform([&](std::span<const PathStep> path, const Value& part) {
    if (!any(part.marks()) || path.empty() || (part.kind() != ValueKind::String && !part.is_unknown())) return part;
    Place place = at_attribute(path[0].name, is_old);
    for (const PathStep& step : path.subspan(1))
      if (step.kind != PathStep::Kind::Index) place = at_key(place, step.name);
    if (place.was_public || std::ranges::all_of(place.given, is_wholly_withheld)) return part;
    // The elements of a list share their place, so nothing tells which of them is a secret as a whole.
    if (path.back().kind == PathStep::Kind::Index && std::ranges::any_of(place.given, is_wholly_withheld)) return part;
    opened_.insert(scalar_text(part));
    return part.without_marks(MarkSet::Sensitive);
  });
}

std::pair<Value, Value> ValueRedactor::redact() {
  const Value before = object(change_.before, true);
  const Value after = object(change_.after, change_.is_drift);
  if (opened_.empty()) return {before, after};
  // A diff would call a document that only one side can open "no longer sensitive".
  return {with_sensitive_of(before, after), with_sensitive_of(after, before)};
}

std::vector<std::pair<Str, Value>> ValueRedactor::record() {
  std::vector<std::pair<Str, Value>> out;
  if (change_.after.kind() != ValueKind::Object || (numbers_.empty() && !has_secrets_ && own_.empty())) return out;
  is_recording_ = true;
  const Value shown = object(change_.after, false);
  for (size_t i = 0; i < shown.length(); ++i)
    if (shown.element(i).bits() != change_.after.element(i).bits())
      out.emplace_back(shown.key(i), as_recorded(shown.element(i)));
  return out;
}

ValueRedactor::Place ValueRedactor::at_key(const Place& outer, std::string_view key) const {
  Place inner{{}, outer.suspicion, outer.is_old, outer.is_doubted, outer.in_document, outer.was_public};
  for (const Value* given : outer.given)
    if (const Value* member = given->is_keyed() ? given->find(key) : is_secret_argument(given) ? given : nullptr)
      add_flattened(*member, inner.given);
  // A secret may have had this key before a rename.
  inner.is_doubted |= change_.record.is_null() && !outer.given.empty() && inner.given.empty();
  if (std::ranges::none_of(inner.given, [](const Value* one) { return any(one->deep_marks()); })) inner.given.clear();
  return inner;
}

ValueRedactor::Place ValueRedactor::at_attribute(std::string_view name, bool is_old) const {
  const auto in = [&](const Value& source, bool was_public) {
    Place whole{.is_old = is_old, .was_public = was_public};
    if (any(source.deep_marks())) add_flattened(source, whole.given);
    return at_key(whole, name);
  };
  if (!is_old || change_.record.is_null()) return in(change_.config, false);
  // What a secret replaces was probably one too, which nobody had named yet.
  Place recorded = in(change_.record, false);
  if (secrets_.flow.foreign.empty()) return recorded.given.empty() ? in(change_.config, true) : recorded;
  // An apply under Terragrunt does not know the secrets of other roots.
  for (const Value* given : in(change_.config, false).given) recorded.given.push_back(given);
  return recorded;
}

Value ValueRedactor::object(const Value& value, bool is_old) {
  if (value.kind() != ValueKind::Object) return value;
  std::vector<Value> attributes(value.length());
  // The secret arguments come first, since the other attributes may repeat them.
  for (const bool is_secret : {true, false})
    for (size_t i = 0; i < value.length(); ++i)
      if (Place place = at_attribute(value.key(i), is_old); place.given.empty() != is_secret)
        attributes[i] = attribute(value, i, std::move(place));
  return std::ranges::equal(attributes, value.elements(), {}, &Value::bits, &Value::bits)
             ? value
             : with_elements(value, std::move(attributes));
}

Value ValueRedactor::attribute(const Value& object, size_t index, Place place) {
  const std::string_view name = object.key(index).view();
  place.suspicion = name == "value" ? passes::suspicion_of_element(object, index, passes::Suspicion::None)
                                    : passes::suspicion_of_attribute(change_.type, change_.label, name);
  if ((has_secrets_ || !own_.empty()) && is_digest_attribute(name, object.element(index)) &&
      !configured_.contains(scalar_text(object.element(index))))
    place.suspicion = passes::Suspicion::Token;
  const SchemaAttribute* schema = change_.schema == nullptr ? nullptr : change_.schema->block.attribute(name);
  is_vouched_ = place.is_old && change_.is_unchanged && schema != nullptr && !schema->computed;
  const Value* argument = change_.config.is_keyed() ? change_.config.find(name) : nullptr;
  const bool has_no_source = change_.config.is_null() || (argument != nullptr && !argument->is_wholly_known());
  const bool is_blind_destroy =
      change_.record.is_null() && change_.after.is_null() && !change_.type.empty() && has_no_source;
  place.is_doubted = is_blind_destroy ? takes_any_text(name) : change_.is_foreign && passes::names_script(name);
  const Value* planned = change_.after.is_keyed() ? change_.after.find(name) : nullptr;
  place.is_doubted |=
      change_.record.is_null() && planned != nullptr && planned->is_null() && !secrets_.flow.secrets.empty();
  beside_.clear();
  for (const Value* given : place.given) add_unmarked_texts(*given, beside_);
  if (argument != nullptr && place.is_old && !place.given.empty()) add_unmarked_texts(*argument, beside_);
  return part(object.element(index), place);
}

bool ValueRedactor::has_secret_keys(const Value& value, const Place& place) const {
  const bool may_be_secret = std::ranges::any_of(place.given, is_secret_argument);
  return value.is_keyed() && std::ranges::any_of(value.keys().all(), [&](const Str& key) {
           return !is_public(key, place) && (may_be_secret || is_copy(key));
         });
}

Value ValueRedactor::part(const Value& value, const Place& place) {
  if (any(value.marks())) return value;
  if (value.is_unknown() && is_recording_ && !place.given.empty()) return outlines_of(place.given);
  if (!value.is_compound()) {
    const Value shown = scalar(value, place);
    const bool is_opened = value.is_known() && !place.given.empty() && opened_.contains(scalar_text(value));
    const bool hides_nothing = scalar_text(shown).find("(withheld") == std::string::npos;
    return is_opened && hides_nothing ? value.with_marks(MarkSet::Sensitive) : shown;
  }
  if (has_secret_keys(value, place)) return withhold(value, place);
  std::vector<Value> parts(value.length());
  for (size_t i = 0; i < value.length(); ++i) {
    Place inner = value.is_keyed() ? at_key(place, value.key(i)) : place;
    inner.suspicion = passes::suspicion_of_element(value, i, place.suspicion);
    parts[i] = part(value.element(i), inner);
  }
  if (std::ranges::equal(parts, value.elements(), {}, &Value::bits, &Value::bits)) return value;
  // A set would take the mark of one element as a whole.
  return is_recording_ && !value.is_keyed() ? Value::tuple(std::move(parts))
         : is_recording_                    ? Value::object(value.keys(), std::move(parts))
                                            : with_elements(value, std::move(parts));
}

bool ValueRedactor::is_public(std::string_view text, const Place& place) const {
  return place.given.empty() ? configured_.contains(text)
                             : beside_.contains(text) && std::ranges::count(change_.received, text, &Str::view) == 0;
}

// The record must not depend on the other objects of the plan.
bool ValueRedactor::holds_secret(std::string_view text) const {
  return own_.find(text) != nullptr || (!is_recording_ && !is_vouched_ && secrets_.holds_declared(text));
}

bool ValueRedactor::is_copy(std::string_view text) const {
  if (outlines_.contains(text) || holds_secret(text)) return true;
  const bool is_unrecorded = change_.record.is_null() && !change_.before.is_null();
  return is_unrecorded && (secrets_.flow.secrets.contains(text) || secrets_.copies.find(text) != nullptr);
}

Value ValueRedactor::scalar(const Value& value, Place place) {
  const std::string text = scalar_text(value);
  if (trim(text).empty() || text == trim(kDecodedLine) || secrets_.flow.released.contains(text)) return value;
  if (passes::is_named_secret(value, place.suspicion)) return withhold(value, place);
  if (std::optional<Value> script = decoded(value, place)) return *script;
  const bool is_given = is_public(text, place);
  if (place.given.empty()) place.is_old &= !is_given && !kept_.contains(text);
  if (place.is_old && !is_given && change_.is_foreign && is_free_text(text)) return withhold(value, place);
  if (const auto known = outlines_.find(text); known != outlines_.end() && !is_given)
    return withhold(value, place, std::string(known->second));
  if (std::optional<Value> parts = document(text, place)) {
    if (parts->as_string() != text) return *parts;
    // A secret may span several parts.
    return is_given || !holds_secret(text) ? value : withhold(value, place);
  }
  if (!is_given) return place.given.empty() ? outside_secret_places(value, place) : in_secret_place(value, place);
  const std::string by_shape = without_secret_parts(text);
  return by_shape == text ? value : withhold(value, place, by_shape);
}

// Nothing unless it is an encoded script, or encodes a secret.
std::optional<Value> ValueRedactor::decoded(const Value& value, const Place& place) {
  const std::string text = value.kind() == ValueKind::String ? decoded_text(value.as_string()) : "";
  // A line of a certificate may decode to a line break among other control characters.
  const auto is_control = [](unsigned char c) { return c < ' ' && std::isspace(c) == 0; };
  if (text.find('\n') == std::string::npos || std::ranges::any_of(text, is_control)) {
    if (text.empty() || passes::secret_parts(text).empty()) return std::nullopt;
    return withhold(value, place);
  }
  const Value script = Value::string(std::string(kDecodedLine) + text);
  if (is_public(value.as_string(), place)) add_unmarked_texts(script, place.given.empty() ? configured_ : beside_);
  const Value shown = scalar(script, place);
  return is_recording_ && shown.equals_raw(script) ? value : shown;
}

// The longest outline that fits says what may be shown.
Value ValueRedactor::in_secret_place(const Value& value, const Place& place) {
  const std::string text = scalar_text(value);
  std::string_view outline = kWithheldText;
  for (const Value* given : place.given)
    if (given->kind() == ValueKind::String && given->as_string().size() > outline.size() &&
        parts_in_outline(text, given->as_string()))
      outline = given->as_string();
  if (place.was_public && outline == kWithheldText && !std::ranges::all_of(place.given, is_wholly_withheld))
    return outside_secret_places(value, place);
  return withhold(value, place, outline);
}

// A text that the configuration does not give: an old one, or one that a provider has computed.
Value ValueRedactor::outside_secret_places(const Value& value, const Place& place) {
  const std::string text = scalar_text(value);
  if (is_copy(text) || !passes::secret_parts(text).empty()) return withhold(value, place);
  if (!place.is_old || value.kind() != ValueKind::String || passes::is_identifier_text(trim(text))) return value;
  const bool may_be_secret = place.suspicion != passes::Suspicion::Setting || change_.is_foreign;
  // Somebody may have entered it by hand since the last apply.
  if ((may_be_secret && passes::has_random_word(text)) || numbers_.contains(text)) return withhold(value, place);
  if (!place.is_doubted && !(change_.record.is_null() && may_be_secret && passes::has_chosen_password(text)))
    return value;
  ++in_doubt_;
  return withhold(value, place);
}

// JSON and text of several lines, part by part. Nothing if the text has no parts that could be shown.
std::optional<Value> ValueRedactor::document(const std::string& text, Place place) {
  if ((!place.given.empty() && std::ranges::all_of(place.given, is_wholly_withheld)) ||
      (place.is_old && place.is_doubted))
    return std::nullopt;
  if (const Value json = json_document(text); json.is_compound()) {
    place.in_document = true;
    const Value shown = part(json, place);
    if (shown.bits() == json.bits()) return Value::string(text);
    const Result<std::string> encoded = encode_json(shown);
    return Value::string(encoded.ok() && shown.is_compound() ? *encoded : placeholder(text, place));
  }
  // A secret of several lines may be recognized only as a whole.
  if (text.find('\n') == std::string::npos ||
      (!is_public(text, place) && secrets_.flow.secrets.contains(text) && !secrets_.flow.outlines.contains(text)))
    return std::nullopt;
  const std::vector<std::string_view> shapes = passes::secret_parts(text);
  std::string out;
  for (const llvm::StringRef line : llvm::split(text, "\n")) {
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

std::string ValueRedactor::placeholder(std::string_view secret, const Place& place) {
  if (!place.given.empty()) own_.add(Value::string(secret));
  if (is_recording_) return std::string(kWithheldText);
  const size_t number = numbers_.try_emplace(std::string(secret), numbers_.size() + 1).first->second;
  if (!place.given.empty() && (!place.is_old || !change_.record.is_null())) proved_.emplace(secret);
  return fmt::format("(withheld {})", number);
}

Value ValueRedactor::withhold(const Value& value, const Place& place, std::string_view outline) {
  const std::string text = value.is_compound() ? std::to_string(value.hash()) : scalar_text(value);
  if (!place.given.empty())
    value.walk([&](std::span<const PathStep>, const Value& part) {
      outlines_.try_emplace(scalar_text(part), outline);
      for (size_t i = 0; part.is_keyed() && i < part.length(); ++i)
        outlines_.try_emplace(std::string(part.key(i).view()), kWithheldText);
      return true;
    });
  const std::vector<std::string_view> parts =
      parts_in_outline(text, outline).value_or(std::vector<std::string_view>{text});
  std::string shown;
  size_t done = 0;
  for (const std::string_view secret : parts) {
    const auto start = static_cast<size_t>(secret.data() - text.data());
    shown.append(text, done, start - done).append(placeholder(secret, place));
    done = start + secret.size();
  }
  shown.append(text, done);
  // Its neighbours in a collection must keep its type.
  if (value.kind() != ValueKind::String && !place.in_document) return value.with_marks(MarkSet::Sensitive);
  if (text.ends_with('\n') && !shown.ends_with('\n') && !is_recording_) shown += '\n';
  return Value::string(shown);
}

}  // namespace pravo::runtime
