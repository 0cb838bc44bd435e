#include <algorithm>

#include "runtime/state/cue/check_names.h"
#include "runtime/state/cue/cue_data.h"
#include "runtime/state/cue/file_bundle.h"
#include "runtime/state/cue/records.h"
#include "runtime/state/cue/specification_state.h"
#include "runtime/state/cue_file_names.h"
#include "runtime/support/json_fields.h"
#include "runtime/support/json_members.h"

namespace pravo::runtime {

namespace {

std::string checked_object_json(const CheckObject& object) {
  JsonMembers members;
  members.text("address", object.address);
  members.text("status", check_status_text(object.status));
  if (!object.messages.empty()) members.raw("messages", json_list(object.messages, json_text));
  return members.object();
}

std::string check_record_json(const CheckRecord& record) {
  JsonMembers members;
  members.text("kind", kCheckKindNames.at(static_cast<size_t>(record.kind)));
  members.text("address", record.address);
  members.text("status", check_status_text(record.status));
  members.raw("objects", json_list(record.objects, checked_object_json));
  return members.object();
}

std::string recorded_tag_json(const RecordedTag& tag) {
  JsonMembers members;
  members.text("name", tag.name);
  members.optional_text("value", tag.value);
  members.optional_text("check", tag.check);
  return members.object();
}

// outputs.json is plain JSON for other programs, so the types of the outputs are kept here.
std::string meta_json(const State& state, size_t record_count) {
  JsonMembers outputs;
  for (const auto& [name, output] : state.outputs) {
    JsonMembers members;
    members.flag("sensitive", output.sensitive);
    members.raw("type", output.value.type().to_json());
    outputs.raw(name, members.object());
  }
  JsonMembers meta;
  meta.count("format", kSpecificationStateVersion);
  meta.text("lineage", state.lineage);
  meta.count("serial", state.serial);
  meta.count("records", record_count);
  if (!state.unconfirmed.empty()) meta.text("unconfirmed", state.unconfirmed);
  if (state.tags) meta.raw("tags", json_list(*state.tags, recorded_tag_json));
  meta.raw("outputs", outputs.object());
  if (!state.checks.empty()) meta.raw("checks", json_list(state.checks, check_record_json));
  return meta.object();
}

std::string output_values_json(const State& state) {
  JsonMembers outputs;
  for (const auto& [name, output] : state.outputs) {
    std::string json = encode_typed_json(output.value, output.value.type());
    if (output.sensitive) {
      JsonMembers wrapper;
      wrapper.raw(kSensitiveWrapper, json);
      json = wrapper.object();
    }
    outputs.raw(name, json);
  }
  return outputs.object();
}

}  // namespace

void write_specification_state(const State& state, StateSchemas& schemas, TextSink sink) {
  std::vector<const StateResource*> resources = state.address_order();
  std::erase_if(resources, [](const StateResource* resource) {
    return std::ranges::all_of(resource->instances, &StateInstance::empty);
  });
  std::string out;
  begin_bundled_file(out, kMetaFile);
  append_cue_file(out, meta_json(state, resources.size()));
  HiddenRecords hidden{{kAppliesKey, format_apply_records(state.applies)}};
  for (const auto& [name, output] : state.outputs) hidden[name] = output.hidden;
  append_hidden_comment(out, hidden);
  begin_bundled_file(out, kOutputsFile);
  append_indented(out, output_values_json(state), 0);
  out += '\n';
  begin_bundled_file(out, kTransactionsFile);
  JsonMembers log;
  log.raw("transactions", json_list(state.transactions, [](const Transaction& one) {
            return format_transaction(one, TransactionParts::Summary);
          }));
  append_cue_file(out, log.object());
  // Older releases refuse an unknown field, but skip a comment.
  HiddenRecords details;
  for (const Transaction& one : state.transactions)
    details[one.id] = format_transaction(one, TransactionParts::Details);
  append_hidden_comment(out, details);
  for (const StateResource* resource : resources) {
    begin_bundled_file(out, record_file_name(resource->address.name));
    append_record(out, *resource, schemas.find(*resource));
    drain_if_full(out, sink);
  }
  sink(out);
}

}  // namespace pravo::runtime
