#include "runtime/preflight/same_object.h"

#include <algorithm>

#include <llvm/ADT/StringRef.h>

#include "runtime/plan/equivalence.h"
#include "runtime/plan/object_name.h"
#include "runtime/preflight/claim.h"

namespace pravo::preflight {

namespace {

const PreflightSettings& or_no_rules(const PreflightSettings* settings) {
  static const PreflightSettings kNone;
  return settings != nullptr ? *settings : kNone;
}

std::string_view text_in(const Value& value) {
  return value.kind() == ValueKind::String ? value.as_string() : std::string_view();
}

std::string_view text_at(const Value& object, std::string_view name) {
  const Value* text = object.is_compound() ? object.find(name) : nullptr;
  return text != nullptr ? text_in(*text) : std::string_view();
}

bool agree(std::string_view a, std::string_view b) { return !a.empty() && a == b; }
bool disagree(std::string_view a, std::string_view b) { return !a.empty() && !b.empty() && a != b; }

bool is_block_list(const Value& value) {
  return value.is_compound() && !value.is_keyed() && value.length() > 0 && value.element(0).kind() == ValueKind::Object;
}

// Whether `differs` holds for an attribute of both objects. Nested blocks count too: all `consul_keys` have one id, and
// name their keys in blocks.
bool any_attribute(const Value& a, const Value& b, bool (*differs)(const Value&, const Value&)) {
  const auto is_alike = [&](const Value& one, const Value& other) { return !any_attribute(one, other, differs); };
  for (size_t i = 0; a.is_keyed() && b.is_keyed() && i < a.length(); ++i) {
    const Value& one = a.element(i);
    const Value* other = b.find(a.key(i).view());
    if (other == nullptr) continue;
    if (is_block_list(one) && is_block_list(*other) ? !std::ranges::equal(one.elements(), other->elements(), is_alike)
                                                    : differs(one, *other))
      return true;
  }
  return false;
}

// An import leaves out what the API does not return, so an empty attribute says nothing.
bool is_differing_text(const Value& one, const Value& other) { return disagree(text_in(one), text_in(other)); }

bool is_lone_block(const Value& one, const Value& other) { return is_block_list(one) != is_block_list(other); }

bool is_further_setting(const Value& own, const Value& other) {
  return !own.is_compound() && !runtime::is_unset(own) && !runtime::equivalent(own, other);
}

// Of a set, a list or a map.
bool has_further_member(const Value& own, const Value& other) {
  for (size_t i = 0; own.is_compound() && i < own.length(); ++i) {
    const auto is_same = [&](const Value& one) { return runtime::equivalent(own.element(i), one); };
    if (own.is_keyed() ? !other.is_keyed() || other.find(own.key(i).view()) == nullptr
                       : !other.is_compound() || std::ranges::none_of(other.elements(), is_same))
      return true;
  }
  return false;
}

}  // namespace

bool only_takes_time(std::string_view provider) { return provider.ends_with("/hashicorp/time"); }

std::string_view without_first_version(std::string_view type) {
  if (type.ends_with("_v1")) type.remove_suffix(3);
  return type;
}

ObjectKeys keys_of_name(const std::string& text) {
  const auto [located, provider] = llvm::StringRef(text).rsplit(" of ");
  const auto [claim, location] = located.rsplit(" in \"");
  ObjectKeys out;
  out.provider = provider;
  out.claim = comparable_name(claim.str());
  out.location = location;
  return out;
}

ObjectIdentifier::ObjectIdentifier(const PreflightSettings* settings, provider::Registry& providers)
    : book_(or_no_rules(settings)), providers_(providers) {}

ObjectKeys ObjectIdentifier::of(const runtime::InstanceChange& change, const Value& object, const Value& identity) {
  ObjectKeys out;
  if (const auto config = ProviderConfigAddress::parse(change.provider)) out.source = config->provider;
  out.provider = change.provider + change.provider_key.to_string();
  out.type = change.address.resource.type;
  out.value = object.without_deep_marks();
  out.identity = identity.without_deep_marks();
  out.id = text_at(out.value, "id");
  out.name = runtime::conventional_name(object);
  provider::Provider* provider = providers_.unconfigured(out.source);
  if (provider == nullptr) return out;
  out.is_remote = provider->has_objects() && !only_takes_time(out.source);
  const TypeRules& rules = book_.of(&provider->schema(), out.type);
  if (rules.schema != nullptr) out.schema = &rules.schema->block;
  if (rules.unique() == nullptr || !object.is_compound()) return out;
  if (const std::vector<TargetValue> names = target_values(object, *rules.unique()->target);
      names.size() == 1 && names[0].value.kind() == ValueKind::String && !any(names[0].value.marks()))
    out.name = names[0].value.as_string();
  if (std::optional<Claim> claim = claim_of_existing(rules, out.value)) {
    out.claim = std::move(claim->key);
    out.location = std::move(claim->location);
  }
  return out;
}

bool is_trigger_type(std::string_view type) {
  return type == "terraform_data" || type == "null_resource" || type == "time_sleep";
}

// Two resources may each manage their own members of one group, under the id of that group. A member that only `a` has
// would stay for ever if its delete were left out.
bool is_second_address(const ObjectKeys& a, const ObjectKeys& b) {
  if (!a.is_remote || a.location != b.location || sameness(a, b) != Sameness::Certain) return false;
  if (!a.claim.empty() || !text_at(a.value, "arn").empty() || !text_at(a.value, "self_link").empty()) return true;
  // All grants on a BigQuery dataset have its id. One names a user, the next a group, and the third a view.
  return !any_attribute(a.value, b.value, has_further_member) && !any_attribute(a.value, b.value, is_lone_block) &&
         !(any_attribute(a.value, b.value, is_further_setting) && any_attribute(b.value, a.value, is_further_setting));
}

bool have_other_names(const ObjectKeys& a, const ObjectKeys& b) {
  return !agree(a.claim, b.claim) && (disagree(a.claim, b.claim) || disagree(a.name, b.name));
}

Sameness sameness(const ObjectKeys& a, const ObjectKeys& b) {
  if (a.source != b.source || disagree(a.location, b.location)) return Sameness::Different;
  const bool is_beside = a.provider == b.provider;
  // A bucket shares its id with its policy, and a secret has the same one under two types.
  if (without_first_version(a.type) != without_first_version(b.type) && !agree(a.claim, b.claim))
    return is_beside && agree(a.id, b.id) ? Sameness::Possible : Sameness::Unknown;
  // An import keeps the user's spelling of a path.
  if (is_beside && a.id != b.id && agree(llvm::StringRef(a.id).trim('/'), llvm::StringRef(b.id).trim('/')))
    return agree(text_at(a.value, "accessor"), text_at(b.value, "accessor")) ? Sameness::Certain : Sameness::Possible;
  const bool have_identities = a.type == b.type && !a.identity.is_null() && !b.identity.is_null();
  if ((have_identities && !a.identity.equals_raw(b.identity)) || (a.type == b.type && disagree(a.id, b.id)))
    return Sameness::Different;
  // These hold across provider configurations.
  for (const std::string_view global : {"arn", "self_link"})
    if (const auto one = text_at(a.value, global), other = text_at(b.value, global); !one.empty() && !other.empty())
      return one == other ? Sameness::Certain : Sameness::Different;
  if (a.type == b.type && disagree(a.claim, b.claim)) return Sameness::Different;
  if (is_beside && agree(a.claim, b.claim)) return Sameness::Certain;
  if (have_other_names(a, b) && a.type == b.type) return Sameness::Different;
  if (!agree(a.id, b.id) && !(is_beside && have_identities)) return Sameness::Unknown;
  // An id or an identity may be unique only within a parent, and some types give all objects the same one.
  if (any_attribute(a.value, b.value, is_differing_text)) return is_beside ? Sameness::Possible : Sameness::Different;
  return is_beside ? Sameness::Certain : Sameness::Possible;
}

}  // namespace pravo::preflight
