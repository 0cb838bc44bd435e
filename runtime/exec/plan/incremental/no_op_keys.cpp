#include "runtime/exec/plan/incremental/no_op_keys.h"

#include <algorithm>
#include <array>
#include <cstring>
#include <set>

#include <llvm/ADT/StringRef.h>

#include "ir/base/secret_names.h"
#include "runtime/exec/providers/provider_variables.h"
#include "runtime/plan/object_parts.h"
#include "runtime/plan/rules.h"
#include "runtime/support/digest.h"

namespace pravo::runtime {

namespace {

// An unambiguous encoding of values. Of a marked one it has only whether it is null.
class KeyText {
 public:
  KeyText(std::string_view salt, bool with_types) : text_(salt), with_types_(with_types) { text_.reserve(512); }

  void number(uint64_t value) {
    for (; value >= 0x80; value >>= 7) text_ += static_cast<char>(value | 0x80);
    text_ += static_cast<char>(value);
  }
  void text(std::string_view value) {
    number(value.size());
    text_ += value;
  }
  void value(const Value& value) {
    if (any(value.marks())) {
      text_ += value.is_null() ? 'n' : 'm';
      return;
    }
    text_ += static_cast<char>(value.kind());
    if (value.kind() == ValueKind::Bool) number(value.as_bool() ? 1 : 0);
    if (value.kind() == ValueKind::Number) text(value.as_number().to_string());
    if (value.kind() == ValueKind::String) text(value.as_string());
    if (with_types_ && (value.is_compound() ? value.length() == 0 : !value.is_scalar())) text(value.type().to_json());
    if (!value.is_compound()) return;
    number(value.length());
    // Without dynamic types, the schema has the names of an object's attributes.
    const bool has_keys = value.kind() == ValueKind::Map || (with_types_ && value.kind() == ValueKind::Object);
    for (size_t i = 0; i < value.length(); ++i) {
      if (has_keys) text(value.key(i).view());
      this->value(value.element(i));
    }
  }

  std::string digest() const { return sha256(text_); }
  NoOpKey key() const {
    NoOpKey out;
    std::memcpy(out.data(), digest().data(), sizeof out);
    return out;
  }

 private:
  std::string text_;
  bool with_types_;
};

// A provider sends such an argument only when its version changes, so the value itself decides nothing.
bool has_write_only_version(const Value& object, size_t attribute) {
  const std::string name(object.key(attribute).view());
  return name.ends_with("_wo") && std::ranges::any_of(std::array{"_version", "_revision"}, [&](const char* ending) {
           const Value* version = object.find(name + ending);
           return version != nullptr && !version->is_null();
         });
}

// Whether the configuration is known, and the record has the same values where it is marked.
bool is_known_and_recorded(const Value& config, const Value* recorded) {
  if (!any(config.deep_marks()) || config.is_null()) return config.is_wholly_known();
  if (any(config.marks()))
    return recorded != nullptr && config.without_deep_marks().equals_raw(recorded->without_deep_marks());
  if (recorded != nullptr && !recorded->is_compound()) recorded = nullptr;
  const bool is_keyed = config.is_keyed();
  for (size_t i = 0; i < config.length(); ++i) {
    const Value* part = nullptr;
    if (recorded != nullptr && recorded->kind() == config.kind())
      part = is_keyed ? recorded->find(config.key(i).view()) : i < recorded->length() ? &recorded->element(i) : nullptr;
    const bool is_versioned = config.kind() == ValueKind::Object && any(config.element(i).marks()) &&
                              (part == nullptr || part->is_null()) && has_write_only_version(config, i);
    if (!is_versioned && !is_known_and_recorded(config.element(i), part)) return false;
  }
  return true;
}

// Credentials rotate and decide no plan, so those that are secret or not known yet are left out. False: another
// argument is ephemeral or unknown.
bool add_provider_argument(const Value& value, bool is_credential, KeyText& text, bool& has_sensitive) {
  if (is_credential && (any(value.deep_marks()) || !value.is_wholly_known())) {
    text.text("credential");
    return true;
  }
  if (value.is_unknown() || any(value.marks() & MarkSet::Ephemeral)) return false;
  has_sensitive |= any(value.marks()) && !value.is_null();
  if (!value.is_compound()) {
    text.value(value.without_marks());
    return true;
  }
  text.number(value.length());
  const bool is_keyed = value.is_keyed();
  for (size_t i = 0; i < value.length(); ++i) {
    const std::string_view name = is_keyed ? value.key(i).view() : std::string_view();
    const bool names_one = value.kind() == ValueKind::Object && names_provider_credential(name);
    text.text(name);
    if (!add_provider_argument(value.element(i).with_marks(value.marks()), names_one, text, has_sensitive))
      return false;
  }
  return true;
}

// What comes with temporary credentials differs in each CI job.
bool belongs_to_login(llvm::StringRef variable) {
  constexpr std::array kParts = {"ACCESS_KEY", "CREDENTIAL", "_CREDS", "OIDC", "SESSION", "TOKEN"};
  return names_provider_credential(variable.lower()) || meaning_of_name(variable) == NameMeaning::Password ||
         std::ranges::any_of(kParts, [&](const char* part) { return variable.contains(part); });
}

// Those that have the provider's prefix, or end with the name of an argument.
std::set<std::string_view> provider_variables(const std::string& address, const SchemaBlock& schema,
                                              const Environment& environment) {
  std::set<std::string_view> out;
  for (const std::string_view entry : environment.entries()) {
    const std::string_view name = variable_name(entry);
    bool may_be_read = has_provider_prefix(name, address);
    for (llvm::StringRef rest = name; !rest.empty(); rest = rest.split('_').second)
      may_be_read |= rest.size() < name.size() && schema.attribute(rest.lower()) != nullptr;
    if (may_be_read && !name.starts_with("TF_VAR_") && !belongs_to_login(name)) out.insert(entry);
  }
  return out;
}

}  // namespace

std::optional<std::string> provider_digest(std::string_view salt, const std::string& address,
                                           const provider::Release& release, const SchemaBlock& schema,
                                           const Value& config, const Environment& environment) {
  KeyText text(salt, true);
  text.text(address);
  text.text(release.version);
  text.text(release.build);
  for (const std::string& checksum : release.checksums) text.text(checksum);
  bool has_sensitive = false;
  for (const std::string_view entry : provider_variables(address, schema, environment)) {
    text.text(entry);
    has_sensitive |= !names_setting(variable_name(entry)) || entry.find('@') != std::string_view::npos;
  }
  const Value marked = with_schema_marks(schema, config);
  for (size_t i = 0; marked.is_compound() && i < marked.length(); ++i) {
    const std::string_view name = marked.key(i).view();
    const SchemaAttribute* attribute = schema.attribute(name);
    const bool is_credential = (attribute != nullptr && attribute->sensitive) || names_provider_credential(name);
    if (!add_provider_argument(marked.element(i).with_marks(marked.marks()), is_credential, text, has_sensitive))
      return std::nullopt;
  }
  // The state does not hold these values, so whoever has it and the cache must not be able to test guesses quickly.
  constexpr int kStretching = 200'000;
  std::string digest = text.digest();
  for (int i = 0; has_sensitive && i < kStretching; ++i) digest = sha256(digest);
  return digest;
}

NoOpKey record_digest(std::string_view salt, const SchemaBlock& schema, const InstanceObject& record,
                      const Value& value) {
  KeyText text(salt, schema.type.has_dynamic());
  text.value(value);
  text.number(record.schema_version);
  // A provider may keep a secret there, or its digest.
  if (!schema.any_write_only && !any(value.deep_marks())) {
    text.text(record.private_data);
    text.text(record.identity_json);
  }
  return text.key();
}

std::optional<NoOpKey> no_op_key(const NoOpSubject& subject, const Value& recorded, const NoOpKey& record_digest) {
  const ResourceInfo& info = subject.info;
  Value config = with_private_marks(subject.schema, subject.config);
  if (info.ignore_all_changes || !info.ignore_changes.empty()) {
    const Value prior = recorded.without_deep_marks();
    const Value effective = info.ignore_all_changes
                                ? ignore_all_changes(subject.schema, prior)
                                : ignore_changes(prior, config.without_deep_marks(), info.ignore_changes);
    config = with_ignored_marks(with_sensitive_of(effective, config), recorded, info);
    config = with_private_marks(subject.schema, config);
  }
  if (!is_known_and_recorded(config, &recorded)) return std::nullopt;
  KeyText text(subject.provider, subject.schema.type.has_dynamic());
  text.number(static_cast<uint64_t>(info.mode));
  text.text(subject.type);
  for (const uint64_t word : record_digest) text.number(word);
  // What is marked in the record alone would otherwise enter here.
  const Value hidden = with_sensitive_of(config, recorded);
  if (!is_known_and_recorded(hidden, &recorded)) return std::nullopt;
  text.value(hidden);
  if (any(hidden.deep_marks()))
    for (const PathMarks& marked : config.unmark_with_paths().second) text.text(path_to_string(marked.path));
  text.value(subject.provider_meta);
  text.number(info.ignore_all_changes ? 0 : info.ignore_changes.size() + 1);
  for (const Path& path : info.ignore_changes) text.text(path_to_string(path));
  return text.key();
}

uint64_t differing_attributes(const Value& recorded, const Value& read) {
  uint64_t out = 0;
  for (size_t i = 0; i < recorded.length(); ++i)
    if (!recorded.element(i).equals_raw(read.element(i))) out |= attribute_bit(i);
  return out;
}

}  // namespace pravo::runtime
