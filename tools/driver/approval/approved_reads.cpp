#include "tools/driver/approval/approved_reads.h"

#include <algorithm>
#include <utility>

#include <llvm/ADT/StringRef.h>

#include "ir/base/trim.h"
#include "ir/value/convert.h"
#include "ir/value/json_codec.h"
#include "runtime/plan/value_text.h"
#include "runtime/show/diff.h"
#include "runtime/support/digest.h"
#include "runtime/support/visible.h"
#include "tools/driver/approval/checksums.h"
#include "tools/driver/approval/value_outline.h"

namespace pravo::driver {

namespace {

runtime::TextSet scalar_texts_of(const Value& value) {
  runtime::TextSet out;
  value.walk([&](std::span<const PathStep>, const Value& part) {
    if (part.is_scalar())
      out.insert(part.kind() == ValueKind::Bool ? fmt::to_string(part.as_bool()) : runtime::scalar_text(part));
    return true;
  });
  return out;
}

std::string full_name(const InstanceAddress& address, std::string_view part) {
  return fmt::format("{}.{}", address.to_string(), part);
}

// A credential that is issued for each read cannot be compared, and the apply is better off with a new one.
bool is_issued_anew(const Value& result) {
  return std::ranges::any_of(result.keys().all(), [&](const Str& name) {
    return (name.view() == "lease_id" || name.view().starts_with("expir")) &&
           !runtime::scalar_text(member_of(result, name.view())).empty();
  });
}

// Such an attribute tells of the read, and not of the secret.
bool describes_request(llvm::StringRef attribute) {
  return attribute == "id" || attribute.contains("lease") || attribute.contains("time") ||
         attribute.contains("request");
}

std::string text_of_review(const Review& review) {
  std::string out;
  for (const ReviewChange& change : review.changes) {
    out += change.address + '\n';
    for (const ReviewLine& line : change.diff) out += line.text + '\n';
  }
  return out;
}

// An object in `approved` has only some of the members.
Value with_approved_parts(const Value& present, const Value& approved) {
  if (any(present.marks())) return present;
  if (approved.kind() != ValueKind::Object || !present.is_keyed())
    return any(present.deep_marks()) || approved.kind() == ValueKind::Object ? present : approved;
  std::vector<std::pair<Str, Value>> members;
  for (size_t i = 0; i < present.length(); ++i) members.emplace_back(present.key(i), present.element(i));
  for (size_t i = 0; i < approved.length(); ++i)
    members.emplace_back(approved.key(i),
                         with_approved_parts(member_of(present, approved.key(i).view()), approved.element(i)));
  const Result<Value> joined = convert(Value::object(std::move(members)), present.type());
  return joined.ok() ? *joined : present;
}

// Null if the state has no result of this type.
Value recorded_result(const RecordedReads& recorded, const InstanceAddress& address, const Value& present) {
  const auto found = recorded.find(address.to_string());
  if (found == recorded.end()) return {};
  if (found->second.value) return found->second.value->without_deep_marks();
  const Result<Value> decoded = decode_known_attributes(found->second.attributes_json, present.type());
  return decoded.ok() ? *decoded : Value();
}

std::string subject_of(const DataRead& read, std::string_view part) {
  return fmt::format("{}.{}", read.address.resource.static_text(), part.substr(0, part.find('[')));
}

// An approved version must not stand beside a later secret.
void add_replays_beside_secret(const DataRead& read, const Value& present, const runtime::TextSet& secrets,
                               ChangedReads& out) {
  std::vector<std::pair<Str, Value>> used;
  for (const auto& [part, value] : read.unseen)
    if (has_secret_part(value, secrets)) used.emplace_back(Str(part), value);
  if (used.empty()) return;
  const Value used_secrets = Value::object(std::move(used));
  const auto replayed = parts_of_result(read.result);
  for (const auto& [part, value] : parts_of_result(present))
    if (const auto found = replayed.find(part);
        found == replayed.end() || !found->second.without_deep_marks().equals_raw(value.without_deep_marks()))
      out[full_name(read.address, part)] = {subject_of(read, part), value, used_secrets};
}

}  // namespace

RecordedReads recorded_reads_of(const runtime::State& state) {
  RecordedReads out;
  for (const runtime::StateResource* resource : state.address_order())
    for (const runtime::StateInstance& instance : resource->instances)
      if (resource->address.mode == ResourceMode::Data && instance.current)
        out.emplace(InstanceAddress{resource->address, instance.key}.to_string(), *instance.current);
  return out;
}

std::string key_of_state(const runtime::State& state) {
  // The lineage alone would not do, since journals and earlier change sets have it.
  std::string text;
  for (const runtime::StateResource* resource : state.address_order())
    for (const runtime::StateInstance& instance : resource->instances) {
      if (!instance.current) continue;
      text += instance.current->attributes_json;
      if (instance.current->value) runtime::append_value(text, *instance.current->value);
    }
  return text.empty() || state.lineage.empty() ? "" : runtime::sha256_hex(state.lineage + text);
}

ReadApproval::ReadApproval(Run& run, const runtime::Plan& plan,
                           const std::vector<const runtime::InstanceChange*>& earlier, std::string salt,
                           std::string state_key)
    : reads_(data_reads_of(run, plan)),
      files_(file_reads_of(run, plan)),
      secrets_(secrets_of_plan(run, plan)),
      salt_(std::move(salt)),
      state_key_(std::move(state_key)) {
  for (const runtime::InstanceChange* change : earlier) {
    const runtime::TextSet kept = scalar_texts_of(change->after);
    for (const std::string& text : scalar_texts_of(change->before))
      if (!kept.contains(text)) outdated_.insert(text);
  }
}

Value ReadApproval::shown_parts(const Value& value, const std::string& review) const {
  if (any(value.marks())) return {};
  if (!value.is_keyed()) {
    const runtime::TextSet texts = scalar_texts_of(value);
    const auto is_shown = [&](const std::string& text) {
      return !text.empty() && !outdated_.contains(text) && review.find(trim(text)) != std::string::npos;
    };
    return !texts.empty() && !has_secret_part(value, secrets_) && std::ranges::all_of(texts, is_shown) ? value
                                                                                                       : Value();
  }
  std::vector<std::pair<Str, Value>> members;
  for (size_t i = 0; i < value.length(); ++i)
    if (Value part = shown_parts(value.element(i), review); !part.is_null() && !secrets_.contains(value.key(i).view()))
      members.emplace_back(value.key(i), std::move(part));
  return members.empty() ? Value() : Value::object(std::move(members));
}

void ReadApproval::add_checksums(const DataRead& read, ApprovedReads& out, std::set<std::string>& unfixed) const {
  const bool is_issued = is_issued_anew(read.result);
  bool has_secret = false;
  for (const auto& [part, value] : read.unseen) {
    const bool is_secret = has_secret_part(value, secrets_);
    has_secret |= is_secret;
    if (is_issued || (is_secret && state_key_.empty())) continue;
    const std::string salt = is_secret ? salt_ + state_key_ : salt_;
    // Each member of a map too, since one that differs at each read would hide a change of the others.
    for (const auto& [name, one] : parts_of_result(Value::object({{Str(part), value}})))
      (is_secret ? out.hidden : out.plain)[runtime::sha256_hex(salt + full_name(read.address, name))] =
          input_checksum(is_secret ? one.without_deep_marks() : one, salt);
  }
  if (is_issued ? !read.unseen.empty() : has_secret && state_key_.empty())
    unfixed.insert(runtime::visible_line(read.address.resource.static_text()));
  for (size_t i = 0; has_secret && !is_issued && read.is_replayable && i < read.result.length(); ++i)
    if (const std::string_view name = read.result.key(i).view();
        !describes_request(name) && !read.arguments.contains(std::string(name)) &&
        !has_secret_part(member_of(read.result, name), secrets_))
      out.signs[runtime::sha256_hex(salt_ + full_name(read.address, name))] =
          input_checksum(read.result.element(i), salt_);
}

// No review shows the value of an object that stays as it is, such as the caller's identity in a key policy.
void ReadApproval::add_recorded(const DataRead& read, const Value& recorded, ApprovedReads& out) const {
  const auto is_outdated = [&](const std::string& text) { return !text.empty() && outdated_.contains(text); };
  for (const std::string& name : read.declared)
    if (const Value value = member_of(read.result, name); !recorded.is_null() && !has_secret_part(value, secrets_) &&
                                                          value.equals_raw(member_of(recorded, name)) &&
                                                          std::ranges::none_of(scalar_texts_of(value), is_outdated))
      out.recorded.push_back(runtime::sha256_hex(salt_ + full_name(read.address, name)));
}

ApprovedReads ReadApproval::approve(Review& review, const RecordedReads& recorded) const {
  ApprovedReads out;
  for (const auto& [name, digest] : files_)
    out.plain[runtime::sha256_hex(salt_ + name)] = input_checksum(Value::string(digest), salt_);
  const std::string text = text_of_review(review);
  std::set<std::string> unfixed;
  for (const DataRead& read : reads_) {
    add_checksums(read, out, unfixed);
    if (!read.is_replayable || (is_issued_anew(read.result) && !read.unseen.empty())) continue;
    add_recorded(read, recorded_result(recorded, read.address, read.result), out);
    std::vector<std::pair<Str, Value>> used;
    for (const std::string& name : read.used) used.emplace_back(Str(name), member_of(read.result, name));
    if (Value shown = shown_parts(Value::object(std::move(used)), text); !shown.is_null())
      out.replayed[runtime::sha256_hex(salt_ + read.address.to_string())] = std::move(shown);
  }
  std::ranges::sort(out.recorded);
  for (const std::string& block : unfixed)
    review.warnings.push_back({"The apply reads this secret again, and may not notice a new value:", block});
  return out;
}

Value replay_read(const ApprovedReads& approved, const RecordedReads& recorded, const std::string& salt,
                  const InstanceAddress& address, const Value& present) {
  Value out = present;
  if (const Value earlier = recorded_result(recorded, address, present); !earlier.is_null() && !any(present.marks())) {
    std::vector<std::pair<Str, Value>> members;
    for (size_t i = 0; i < present.length(); ++i) {
      const std::string_view name = present.key(i).view();
      const std::string key = runtime::sha256_hex(salt + full_name(address, name));
      const bool is_kept = !any(present.element(i).deep_marks()) && std::ranges::binary_search(approved.recorded, key);
      members.emplace_back(present.key(i), is_kept ? member_of(earlier, name) : present.element(i));
    }
    out = Value::object(std::move(members));
  }
  const auto found = approved.replayed.find(runtime::sha256_hex(salt + address.to_string()));
  return found == approved.replayed.end() ? out : with_approved_parts(out, found->second);
}

ChangedReads find_changed_reads(const Run& run, const runtime::Plan& plan,
                                const std::map<std::string, Value>& overruled, const ApprovedReads& approved,
                                const std::string& salt, const std::string& state_key) {
  const auto differs = [&](const std::map<std::string, std::string>& checksums, const std::string& name,
                           const Value& value, const std::string& key) {
    const auto planned = checksums.find(runtime::sha256_hex(salt + key + name));
    return planned != checksums.end() && planned->second != input_checksum(value, salt + key);
  };
  ChangedReads out;
  for (const auto& [name, digest] : file_reads_of(run, plan))
    if (differs(approved.plain, name, Value::string(digest), "")) out[name] = {name, {}};
  const bool has_key = !state_key.empty() && !approved.hidden.empty();
  const runtime::TextSet secrets = overruled.empty() ? runtime::TextSet() : secrets_of_plan(run, plan);
  for (const DataRead& read : data_reads_of(run, plan)) {
    if (const auto found = overruled.find(read.address.to_string()); found != overruled.end())
      add_replays_beside_secret(read, found->second, secrets, out);
    for (const auto& [part, value] : parts_of_result(read.result))
      if (const std::string name = full_name(read.address, part);
          differs(approved.plain, name, value, "") ||
          (has_key ? differs(approved.hidden, name, value.without_deep_marks(), state_key)
                   : differs(approved.signs, name, value, "")))
        out[name] = {subject_of(read, part), value};
  }
  return out;
}

}  // namespace pravo::driver
