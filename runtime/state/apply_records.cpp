#include "runtime/state/apply_records.h"

#include "runtime/support/json_fields.h"
#include "runtime/support/json_members.h"

namespace pravo::runtime {

namespace {

void read_stored_drift(JsonReader& reader, StoredDrift& out) {
  read_members(reader, [&](std::string_view key) {
    std::set<std::string>& texts = key == "members" ? out.members : out.attributes;
    read_elements(reader, [&] { texts.insert(read_text(reader)); });
  });
}

}  // namespace

std::string format_apply_records(const ApplyRecords& records) {
  JsonMembers objects;
  for (const auto& [address, drift] : records.drift) {
    JsonMembers members;
    members.raw("attributes", json_list(drift.attributes, json_text));
    members.raw("members", json_list(drift.members, json_text));
    if (drift != StoredDrift()) objects.raw(address, members.object());
  }
  JsonMembers out;
  out.optional_text("deployment", records.deployment.id);
  out.flag("finished", records.deployment.is_finished);
  out.optional_text("key", records.deployment.key);
  if (!objects.empty()) out.raw("drift", objects.object());
  if (!records.defaulted.empty()) out.raw("defaulted", json_list(records.defaulted, json_text));
  out.optional_text("write_only_key", records.write_only_key);
  return out.empty() ? "" : out.object();
}

ApplyRecords parse_apply_records(std::string_view text) {
  ApplyRecords out;
  JsonReader reader(text);
  read_members(reader, [&](std::string_view key) {
    if (key == "deployment")
      out.deployment.id = read_text(reader);
    else if (key == "finished")
      out.deployment.is_finished = read_flag(reader);
    else if (key == "key")
      out.deployment.key = read_text(reader);
    else if (key == "write_only_key")
      out.write_only_key = read_text(reader);
    else if (key == "defaulted")
      read_elements(reader, [&] { out.defaulted.insert(read_text(reader)); });
    else if (key == "drift")
      read_members(reader,
                   [&](std::string_view address) { read_stored_drift(reader, out.drift[std::string(address)]); });
    else
      reader.skip_value();
  });
  return reader.failed() ? ApplyRecords() : out;
}

}  // namespace pravo::runtime
