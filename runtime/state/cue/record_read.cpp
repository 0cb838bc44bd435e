#include <memory>
#include <utility>

#include "ir/base/encoding.h"
#include "ir/program/cue_addresses.h"
#include "runtime/state/cue/records.h"
#include "runtime/support/json_fields.h"

namespace pravo::runtime {

namespace {

class RecordReader {
 public:
  explicit RecordReader(JsonReader& reader) : reader_(reader) {}

  void read_into(State& state, HiddenRecords hidden) {
    read_members(reader_, [&](std::string_view section) {
      if (section != "resources" && section != "attributes") return refuse_unknown_field(reader_);
      read_members(reader_, [&](std::string_view address) {
        take_address(address);
        if (section == "attributes") return read_attributes(current_);
        read_members(reader_, [&](std::string_view key) { read_resource_member(key); });
      });
    });
    current_.hidden = hidden[""];
    current_.deployment = hidden[kAppliesKey];
    current_.write_only = hidden[kWriteOnlyKey];
    for (auto& [key, object] : instance_.deposed) object.hidden = hidden[key];
    if (!reader_.failed()) add_to(state);
  }

 private:
  void take_address(std::string_view text) {
    if (address_.name.empty()) {
      const std::optional<InstanceAddress> parsed = cue_addresses().parse_instance(text);
      if (!parsed || parsed->resource.name != text) reader_.fail("the address is not a CUE path as pravoc spells it");
      address_.name = text;
    }
    if (address_.name != text) reader_.fail("the record has more than one address");
  }

  void read_resource_member(std::string_view key) {
    if (key == "mode") {
      mode_ = read_text(reader_);
      if (mode_ != "managed" && mode_ != "data") reader_.fail("the mode is neither `managed` nor `data`");
    } else if (key == "type") {
      address_.type = read_text(reader_);
    } else if (key == "provider") {
      provider_.provider = read_text(reader_);
    } else if (key == "provider_instance") {
      provider_.alias = read_text(reader_);
    } else if (key == "deposed") {
      read_members(reader_, [&](std::string_view name) { read_deposed(name); });
    } else {
      has_current_ = true;
      read_object_member(key, current_);
    }
  }

  void read_deposed(std::string_view name) {
    InstanceObject& object = instance_.deposed[std::string(name)];
    read_members(reader_, [&](std::string_view key) {
      if (key == "attributes")
        read_attributes(object);
      else
        read_object_member(key, object);
    });
    if (name.empty() || object.attributes_json.empty())
      reader_.fail("a deposed object lacks its key or its attributes");
  }

  void read_attributes(InstanceObject& object) {
    if (!object.attributes_json.empty()) reader_.fail("an object is recorded twice");
    if (reader_.peek() != JsonReader::Token::Object) reader_.fail("the attributes are not a struct");
    reader_.copy_value(object.attributes_json);
  }

  void read_object_member(std::string_view key, InstanceObject& object) {
    if (key == "schema_version")
      object.schema_version = read_count(reader_);
    else if (key == "tainted")
      object.tainted = read_flag(reader_);
    else if (key == "create_before_destroy")
      object.create_before_destroy = read_flag(reader_);
    else if (key == "prevent_destroy")
      object.prevent_destroy = read_flag(reader_);
    else if (key == "private")
      object.private_data = read_private_data();
    else if (key == "identity_schema_version")
      object.identity_schema_version = read_count(reader_);
    else if (key == "identity")
      object.identity_json = read_raw(reader_, reader_.text());
    else if (key == "dependencies")
      object.dependencies = read_dependency_list();
    else if (key == "sensitive")
      read_elements(reader_, [&] { object.sensitive.push_back({read_sensitive_path(), MarkSet::Sensitive}); });
    else
      refuse_unknown_field(reader_);
  }

  std::string read_private_data() {
    const std::optional<Str> bytes = decode_base64(read_text(reader_));
    if (!bytes) reader_.fail("`private` is not base64");
    return bytes ? std::string(bytes->view()) : std::string();
  }

  DependencyList read_dependency_list() {
    auto names = std::make_shared<std::vector<Str>>();
    read_elements(reader_, [&] { names->emplace_back(read_text(reader_)); });
    return names->empty() ? nullptr : names;
  }

  Path read_sensitive_path() {
    Path path;
    read_elements(reader_, [&] {
      if (reader_.peek() == JsonReader::Token::Number)
        path.push_back(PathStep::at(read_count(reader_)));
      else if (reader_.peek() == JsonReader::Token::Array)
        read_elements(reader_, [&] { path.push_back(PathStep::key(Str(read_text(reader_)))); });
      else
        path.push_back(PathStep::attribute(Str(read_text(reader_))));
    });
    return path;
  }

  void add_to(State& state) {
    address_.module = cue_addresses().root();
    address_.mode = mode_ == "data" ? ResourceMode::Data : ResourceMode::Managed;
    if (mode_.empty() || address_.type.empty() || provider_.provider.empty())
      reader_.fail("the record lacks its mode, its type or its provider");
    else if (has_current_ == current_.attributes_json.empty() || (!has_current_ && instance_.deposed.empty()))
      reader_.fail("the record lacks the attributes or the schema version of its object");
    else if (state.find(address_) != nullptr)
      reader_.fail("another record has the same address");
    if (reader_.failed()) return;
    if (has_current_) instance_.current = std::move(current_);
    state.get(address_, provider_.to_string()).instances.push_back(std::move(instance_));
  }

  JsonReader& reader_;
  ResourceAddress address_;
  std::string mode_;
  ProviderConfigAddress provider_;
  StateInstance instance_;
  InstanceObject current_;
  bool has_current_ = false;
};

}  // namespace

void read_record(JsonReader& reader, HiddenRecords hidden, State& state) {
  RecordReader(reader).read_into(state, std::move(hidden));
}

}  // namespace pravo::runtime
