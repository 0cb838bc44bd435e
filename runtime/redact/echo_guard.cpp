#include "runtime/redact/echo_guard.h"

#include <algorithm>
#include <iterator>
#include <string_view>

#include "ir/base/secret_names.h"
#include "runtime/redact/secret_copies.h"

namespace pravo::runtime {

namespace {

bool is_ephemeral(const Value& value) { return any(value.marks() & MarkSet::Ephemeral); }

// Regions, account numbers and user names are ephemeral too if they come from a vault, and many attributes hold them.
bool is_distinctive(std::string_view text) {
  constexpr size_t kLong = 16;
  const auto has = [&](char first, char last) {
    return std::ranges::any_of(text, [&](char c) { return c >= first && c <= last; });
  };
  return text.size() >= kLong || (text.size() >= kVerbatim.inside && has('a', 'z') && has('A', 'Z'));
}

void add_ephemeral_texts(const Value& value, std::vector<Str>& out) {
  if (!any(value.deep_marks() & MarkSet::Ephemeral)) return;
  value.walk([&](std::span<const PathStep> /*path*/, const Value& part) {
    if (!is_ephemeral(part)) return true;
    part.walk([&](std::span<const PathStep> /*path*/, const Value& leaf) {
      if (leaf.kind() == ValueKind::String && is_distinctive(leaf.as_string())) out.push_back(leaf.as_str());
      return true;
    });
    return false;
  });
}

// Whether a part that is not ephemeral holds the secret.
bool stores(const Value& value, const Str& secret) {
  const SecretCopies copies(kVerbatim, {&secret, 1});
  const auto holds = [&](const Str& text) { return copies.is_in(text); };
  bool found = false;
  value.walk([&](std::span<const PathStep> /*path*/, const Value& part) {
    if (found || is_ephemeral(part)) return false;
    found = part.kind() == ValueKind::String
                ? holds(part.as_str())
                : part.kind() == ValueKind::Map && std::ranges::any_of(part.keys().all(), holds);
    return true;
  });
  return found;
}

}  // namespace

bool has_withheld(const Value& value) {
  const auto holds = [](const Str& text) { return text.view().find(kWithheld) != std::string_view::npos; };
  if (!value.is_compound()) return value.kind() == ValueKind::String && holds(value.as_str());
  return (value.is_keyed() && std::ranges::any_of(value.keys().all(), holds)) ||
         std::ranges::any_of(value.elements(), has_withheld);
}

std::string withheld_argument(const SchemaBlock& schema, const Value& object) {
  for (size_t i = 0; object.is_compound() && i < object.length(); ++i) {
    if (!has_withheld(object.element(i))) continue;
    const std::string_view name = object.kind() == ValueKind::Object ? object.key(i).view() : "";
    const SchemaBlock* inner = &schema;
    if (const SchemaAttribute* attribute = schema.attribute(name)) {
      if (!attribute->optional && !attribute->required) continue;
      if (attribute->nested == nullptr) return std::string(name);
      inner = &attribute->nested->block;
    } else if (const SchemaNestedBlock* nested = schema.block(name)) {
      inner = &nested->block;
    }
    if (std::string found = withheld_argument(*inner, object.element(i)); !found.empty()) return found;
  }
  return {};
}

std::vector<Str> ephemeral_credentials(const SchemaBlock& schema, const Value& config) {
  std::vector<Str> out;
  if (config.kind() != ValueKind::Object) {
    for (size_t i = 0; config.is_compound() && i < config.length(); ++i)
      std::ranges::move(ephemeral_credentials(schema, config.element(i).with_marks(config.marks())),
                        std::back_inserter(out));
    return out;
  }
  for (size_t i = 0; i < config.length(); ++i) {
    const std::string_view name = config.key(i).view();
    const Value part = config.element(i).with_marks(config.marks());
    const SchemaAttribute* attribute = schema.attribute(name);
    if (const SchemaNestedBlock* nested = schema.block(name))
      std::ranges::move(ephemeral_credentials(nested->block, part), std::back_inserter(out));
    else if (attribute != nullptr && (attribute->sensitive || names_provider_secret(name)))
      add_ephemeral_texts(part, out);
  }
  return out;
}

EchoGuard::EchoGuard(const Value& config, std::span<const Str> credentials, std::span<const Str> published)
    : secrets_(credentials.begin(), credentials.end()) {
  add_ephemeral_texts(config, secrets_);
  std::erase_if(secrets_, [&](const Str& secret) {
    const SecretCopies copies(kVerbatim, {&secret, 1});
    return std::ranges::any_of(published, [&](const Str& text) { return copies.is_in(text); });
  });
  if (!secrets_.empty()) config_ = config;
}

std::vector<std::string> EchoGuard::withhold_from(Value& object, const Value& prior) const {
  std::vector<std::string> names;
  if (object.kind() != ValueKind::Object) return names;
  SecretCopies echoed(kVerbatim);
  for (const Str& secret : secrets_)
    if (stores(object, secret) && !stores(config_, secret) && !stores(prior, secret)) echoed.add(Value::string(secret));
  if (echoed.empty()) return names;
  std::vector<Value> parts;
  for (size_t i = 0; i < object.length(); ++i) {
    bool found = false;
    const Value clean = echoed.withhold(object.element(i), found, kWithheld);
    if (found) names.emplace_back(object.key(i).view());
    parts.push_back(object.key(i).view() == "id" ? object.element(i) : clean);
  }
  object = Value::object(object.keys(), std::move(parts));
  return names;
}

}  // namespace pravo::runtime
