#include "tools/driver/approval/approved_reads.h"

#include <algorithm>
#include <utility>

#include "ir/base/encoding.h"
#include "ir/value/convert.h"
#include "runtime/encryption/aes_gcm.h"
#include "runtime/exec/core/tracking_host.h"
#include "runtime/plan/value_text.h"
#include "runtime/support/digest.h"
#include "tools/driver/approval/value_outline.h"

namespace pravo::driver {

namespace {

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

std::string sealing_key(const ChecksumKey& key) { return runtime::sha256("reads " + key.text()); }

std::string seal_replayed(const ReplayedReads& replayed, const std::string& key) {
  std::vector<std::pair<Str, Value>> members;
  for (const auto& [name, value] : replayed) members.emplace_back(Str(name), value);
  std::string text;
  runtime::append_value(text, Value::object(std::move(members)));
  const Result<std::string> sealed = encryption::aes_gcm_seal(key, "", text);
  PRAVOC_CHECK(sealed.ok());
  return to_base64(*sealed);
}

std::string subject_of(const DataRead& read, std::string_view part) {
  return fmt::format("{}.{}", read.address.resource.static_text(), part.substr(0, part.find('[')));
}

// An approved version must not stand beside a later secret.
void add_replays_beside_secret(const DataRead& read, const Value& present, const Disclosure& disclosure,
                               ChangedReads& out) {
  std::vector<std::pair<Str, Value>> used;
  for (const auto& [part, value] : read.unseen)
    if (disclosure.has_secret(value)) used.emplace_back(Str(part), value);
  if (used.empty()) return;
  const Value used_secrets = Value::object(std::move(used));
  const auto replayed = parts_of_result(read.result);
  for (const auto& [part, value] : parts_of_result(present))
    if (const auto found = replayed.find(part);
        found == replayed.end() || !found->second.without_deep_marks().equals_raw(value.without_deep_marks()))
      out[full_name(read.address, part)] = {subject_of(read, part), value, used_secrets};
}

std::string label_of(const std::string& path, const FileRead& file) {
  return file.has_secret_path ? "a file with a sensitive path" : path;
}

// `outdated` is what the earlier roots take from their objects, such as the id of one that is replaced. Null if no part
// can be replayed.
Value replayable_parts(const Value& value, bool is_sealed, const Disclosure& disclosure,
                       const runtime::TextSet& outdated) {
  if (any(value.marks())) return {};
  const runtime::TextSet texts = scalar_texts_of(value);
  // A lookup may put a host into a URL. A part that is not replayed is compared, so a coincidence changes nothing
  // unseen.
  const auto may_be_stored = [&](const std::string& text) {
    constexpr size_t kShortestPart = 6;
    if (text.empty()) return is_sealed;
    return std::ranges::none_of(outdated, [&](const std::string& old) {
      return old.size() < kShortestPart ? text == old : text.find(old) != std::string::npos;
    });
  };
  if ((is_sealed ? !disclosure.has_secret(value) : !value.is_keyed() && !texts.empty() && disclosure.shows(value)) &&
      std::ranges::all_of(texts, may_be_stored))
    return value;
  std::vector<std::pair<Str, Value>> members;
  for (size_t i = 0; value.is_keyed() && i < value.length(); ++i)
    if (Value part = replayable_parts(value.element(i), is_sealed, disclosure, outdated);
        !part.is_null() && !disclosure.has_secret(Value::string(value.key(i))))
      members.emplace_back(value.key(i), std::move(part));
  return members.empty() ? Value() : Value::object(std::move(members));
}

// False if a part gets none.
bool add_checksums(const DataRead& read, const ChecksumKey& key, const Disclosure& disclosure, ApprovedReads& out) {
  const auto add = [&](const std::string& name, const Value& value) {
    std::string fixed = disclosure.fix(name, value, key);
    if (fixed.empty()) return false;
    out.checksums[key.checksum(full_name(read.address, name))] = std::move(fixed);
    return true;
  };
  bool is_fixed = true;
  for (const auto& [part, value] : read.unseen)
    // Each member of a map too, since a token among them would hide a change of the others.
    for (const auto& [name, one] : parts_of_result(Value::object({{Str(part), value}}))) is_fixed &= add(name, one);
  // The version of a secret may tell instead.
  for (const char* name : {"version", "version_id"})
    if (!is_fixed && !read.arguments.contains(name) && !member_of(read.result, name).is_null())
      add(name, member_of(read.result, name));
  return is_fixed;
}

}  // namespace

ApprovedReads approve_reads(const PlanReads& reads, const EarlierChanges& earlier, const ChecksumKey& key,
                            const Disclosure& disclosure, std::set<std::string>& unfixed) {
  ApprovedReads out;
  const bool has_key = !key.key.empty();
  for (const auto& [name, file] : reads.files)
    if (has_key || file.is_code)
      out.checksums[key.checksum(name)] = key.checksum(file.digest);
    else if (file.is_unseen)
      unfixed.insert(label_of(name, file));
  for (const auto& [name, text] : reads.servers)
    if (std::string fixed = disclosure.fix("server", Value::string(text), key); !fixed.empty())
      out.checksums[key.checksum(name)] = std::move(fixed);
  runtime::TextSet outdated;
  for (const runtime::InstanceChange* change : earlier)
    std::ranges::set_difference(scalar_texts_of(change->before), scalar_texts_of(change->after),
                                std::inserter(outdated, outdated.end()));
  ReplayedReads replayed;
  for (const DataRead& read : reads.data) {
    const bool is_credential = is_issued_anew(read.result) && !read.unseen.empty();
    if (is_credential || !add_checksums(read, key, disclosure, out))
      unfixed.insert(read.address.resource.static_text());
    std::vector<std::pair<Str, Value>> used;
    for (const std::string& name : read.used) used.emplace_back(Str(name), member_of(read.result, name));
    if (is_credential || !read.is_replayable || used.empty()) continue;
    if (Value parts = replayable_parts(Value::object(std::move(used)), has_key, disclosure, outdated); !parts.is_null())
      replayed[key.checksum(read.address.to_string())] = std::move(parts);
  }
  if (!has_key)
    out.shown = std::move(replayed);
  else if (!replayed.empty())
    out.sealed = seal_replayed(replayed, sealing_key(key));
  return out;
}

std::optional<ReplayedReads> open_replayed(const ApprovedReads& approved, const ChecksumKey& key) {
  if (approved.sealed.empty()) return approved.shown;
  const Result<std::string> text =
      encryption::aes_gcm_open(sealing_key(key), "", decode_base64(approved.sealed).value_or(Str()).view());
  if (!text.ok()) return std::nullopt;
  JsonReader reader(*text);
  runtime::KnownShapes shapes;
  const Value all = runtime::read_value(reader, shapes);
  if (reader.failed() || !all.is_keyed()) return std::nullopt;
  ReplayedReads out;
  for (size_t i = 0; i < all.length(); ++i) out.emplace(all.key(i).view(), all.element(i));
  return out;
}

Value replay_read(const ReplayedReads& replayed, const ChecksumKey& key, const InstanceAddress& address,
                  const Value& present) {
  const auto found = replayed.find(key.checksum(address.to_string()));
  return found == replayed.end() ? present : with_approved_parts(present, found->second);
}

ChangedReads find_changed_reads(const Run& run, const runtime::Plan& plan,
                                const std::map<std::string, Value>& overruled, const ApprovedReads& approved,
                                const ChecksumKey& key, bool is_resumed) {
  const auto differs = [&](const std::string& name, const Value& now) {
    const auto found = approved.checksums.find(key.checksum(name));
    return found != approved.checksums.end() && !key.matches(found->second, now);
  };
  ChangedReads out;
  const PlanReads reads = reads_of(run, plan);
  for (const auto& [name, file] : reads.files) {
    const bool may_be_built = (file.is_named && !file.is_code) || !differs(name, Value::string(runtime::kNoFile));
    if (differs(name, Value::string(file.digest)) && !(is_resumed && may_be_built)) out[name] = {label_of(name, file)};
  }
  for (const auto& [name, text] : reads.servers)
    if (differs(name, Value::string(text))) out[name] = {name};
  const Disclosure disclosure(plan);
  for (const DataRead& read : reads.data) {
    if (const auto found = overruled.find(read.address.to_string()); found != overruled.end())
      add_replays_beside_secret(read, found->second, disclosure, out);
    for (const auto& [part, value] : parts_of_result(read.result)) {
      const std::string name = full_name(read.address, part);
      // Only a secret may be new at each read: any other text may hold a release's tag beside a time stamp.
      if (differs(name, value)) out[name] = {subject_of(read, part), disclosure.has_secret(value) ? value : Value()};
    }
  }
  return out;
}

}  // namespace pravo::driver
