#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <llvm/ADT/STLFunctionalExtras.h>

#include "ir/base/text_encoding.h"
#include "ir/diagnostics/runtime.h"
#include "ir/program/cue_addresses.h"
#include "ir/value/json_codec.h"
#include "runtime/state/cue/check_names.h"
#include "runtime/state/cue/cue_data.h"
#include "runtime/state/cue/file_bundle.h"
#include "runtime/state/cue/records.h"
#include "runtime/state/cue/specification_state.h"
#include "runtime/state/cue_file_names.h"
#include "runtime/support/json_fields.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

// Without the offset, which is one in the converted text.
std::string reason_of_failure(const JsonReader& reader) {
  return reader.error().substr(0, reader.error().rfind(" at byte "));
}

CheckStatus read_check_status(JsonReader& reader) {
  const std::string text = read_text(reader);
  for (const CheckStatus status : {CheckStatus::Unknown, CheckStatus::Pass, CheckStatus::Fail, CheckStatus::Error})
    if (check_status_text(status) == text) return status;
  reader.fail("unknown status of a check");
  return CheckStatus::Unknown;
}

void read_checked_object(JsonReader& reader, CheckObject& object) {
  read_members(reader, [&](std::string_view key) {
    if (key == "address")
      object.address = read_text(reader);
    else if (key == "status")
      object.status = read_check_status(reader);
    else if (key == "messages")
      read_elements(reader, [&] { object.messages.push_back(read_text(reader)); });
    else
      refuse_unknown_field(reader);
  });
}

void read_check_record(JsonReader& reader, CheckRecord& record) {
  read_members(reader, [&](std::string_view key) {
    if (key == "kind") {
      const auto* found = std::ranges::find(kCheckKindNames, read_text(reader));
      if (found == kCheckKindNames.end()) reader.fail("unknown kind of check");
      record.kind = static_cast<CheckKind>(found - kCheckKindNames.begin());
    } else if (key == "address") {
      record.address = read_text(reader);
    } else if (key == "status") {
      record.status = read_check_status(reader);
    } else if (key == "objects") {
      read_elements(reader, [&] { read_checked_object(reader, record.objects.emplace_back()); });
    } else {
      refuse_unknown_field(reader);
    }
  });
}

void read_recorded_tag(JsonReader& reader, RecordedTag& tag) {
  read_members(reader, [&](std::string_view key) {
    if (key == "name")
      tag.name = read_text(reader);
    else if (key == "value")
      tag.value = read_text(reader);
    else if (key == "check")
      tag.check = read_text(reader);
    else
      refuse_unknown_field(reader);
  });
}

class SpecificationStateReader {
 public:
  SpecificationStateReader(std::string_view name, Diagnostics& diags) : name_(name), diags_(diags) {
    state_.addresses = &cue_addresses();
  }

  std::optional<State> read(std::string_view document) {
    if (document.empty() || read_files(document)) return std::move(state_);
    return std::nullopt;
  }

 private:
  struct OutputForm {
    Type type;
    bool sensitive = false;
  };

  bool refuse(std::string_view file, std::string_view why) {
    diags_
        .emit({}, diag::StateDamaged, file.empty() ? std::string(name_) : fmt::format("{}/{}", name_, printable(file)),
              why)
        .help("the state may have been truncated or edited; use an intact copy, such as `pravo.state.backup`");
    return false;
  }

  bool read_files(std::string_view document) {
    const std::optional<std::vector<BundledFile>> files = split_bundle(document);
    if (!files || files->empty() || files->front().name != kMetaFile) {
      if (document.starts_with('{')) {
        diags_.emit({}, diag::StateDamaged, name_, "it is JSON, and may be the state of a Terraform configuration")
            .help("a specification needs a state of its own; check the path or the settings of the backend");
        return false;
      }
      return refuse({}, "the state of a specification starts with `-- meta.cue --`" +
                            encoding_note(without_byte_order_mark(document)));
    }
    if (!read_cue_file(files->front(), [&](JsonReader& reader) { read_meta(reader); })) return false;
    if (!has_format_ || !has_serial_ || !record_count_)
      return refuse(kMetaFile, "it lacks `format`, `serial` or `records`");
    for (const std::string_view required : {kOutputsFile, kTransactionsFile})
      if (std::ranges::count(*files, required, &BundledFile::name) != 1)
        return refuse(required, "it is missing or repeated");
    if (!std::all_of(files->begin() + 1, files->end(),
                     [&](const BundledFile& file) { return read_file_of_state(file); }))
      return false;
    HiddenRecords hidden = read_hidden_comment(files->front().text);
    for (auto& [name, output] : state_.outputs) output.hidden = hidden[name];
    state_.applies = parse_apply_records(hidden[kAppliesKey]);
    return state_.resource_count() == *record_count_ ||
           refuse({}, fmt::format("it has {} records, but `{}` says {}", state_.resource_count(), kMetaFile,
                                  *record_count_));
  }

  bool read_file_of_state(const BundledFile& file) {
    if (file.name == kOutputsFile) return read_output_values(without_byte_order_mark(file.text));
    if (file.name == kTransactionsFile)
      return read_cue_file(file, [&](JsonReader& reader) { read_log(reader, read_hidden_comment(file.text)); });
    if (!file.name.starts_with(kRecordFolder)) return refuse(file.name, "no such file is part of the state format");
    return read_cue_file(file,
                         [&](JsonReader& reader) { read_record(reader, read_hidden_comment(file.text), state_); });
  }

  bool read_cue_file(const BundledFile& file, llvm::function_ref<void(JsonReader&)> read_json) {
    const std::expected<std::string, std::string> json = cue_file_to_json(file.text);
    if (!json) return refuse(file.name, json.error());
    JsonReader reader(*json);
    read_json(reader);
    if (format_ != kSpecificationStateVersion) {
      diags_.emit({}, diag::StateVersion, name_, format_, kSpecificationStateVersion);
      return false;
    }
    return !reader.failed() || refuse(file.name, fmt::format("{}: {}", cue_position_of(file.text, reader.offset() - 1),
                                                             reason_of_failure(reader)));
  }

  void read_meta(JsonReader& reader) {
    read_members(reader, [&](std::string_view key) {
      if (key == "format") {
        const uint64_t format = read_count(reader);
        has_format_ = !reader.failed();
        if (has_format_) format_ = format;
      } else if (key == "lineage") {
        state_.lineage = read_text(reader);
      } else if (key == "serial") {
        state_.serial = read_count(reader);
        has_serial_ = true;
      } else if (key == "records") {
        record_count_ = read_count(reader);
      } else if (key == "unconfirmed") {
        state_.unconfirmed = read_text(reader);
      } else if (key == "tags") {
        std::vector<RecordedTag>& tags = state_.tags.emplace();
        read_elements(reader, [&] { read_recorded_tag(reader, tags.emplace_back()); });
      } else if (key == "outputs") {
        read_members(reader, [&](std::string_view name) { read_output_form(reader, forms_[std::string(name)]); });
      } else if (key == "checks") {
        read_elements(reader, [&] { read_check_record(reader, state_.checks.emplace_back()); });
      } else {
        refuse_unknown_field(reader);
      }
    });
  }

  static void read_output_form(JsonReader& reader, OutputForm& form) {
    read_members(reader, [&](std::string_view key) {
      if (key == "sensitive")
        form.sensitive = read_flag(reader);
      else if (key != "type")
        refuse_unknown_field(reader);
      else if (Result<Type> type = Type::from_json(read_raw(reader, reader.text())); type.ok())
        form.type = std::move(*type);
      else
        reader.fail("the type of an output is malformed");
    });
  }

  void read_log(JsonReader& reader, HiddenRecords details) {
    read_members(reader, [&](std::string_view key) {
      if (key != "transactions") return refuse_unknown_field(reader);
      read_elements(reader, [&] {
        Transaction& one = state_.transactions.emplace_back();
        read_transaction(reader, one, refuse_unknown_field);
        JsonReader of_details(details[one.id]);
        read_transaction(of_details, one);
      });
    });
  }

  bool read_output_values(std::string_view text) {
    if (!is_plain_utf8(text)) return refuse(kOutputsFile, std::string(kNotPlainUtf8));
    JsonReader reader(text);
    read_members(reader, [&](std::string_view name) { read_output_value(reader, std::string(name)); });
    if (reader.peek() != JsonReader::Token::End) reader.fail("unexpected text after the end of the document");
    if (state_.outputs.size() != forms_.size()) reader.fail("it lacks an output that `meta.cue` lists");
    const auto line = std::ranges::count(text.substr(0, reader.offset()), '\n') + 1;
    return !reader.failed() || refuse(kOutputsFile, fmt::format("line {}: {}", line, reason_of_failure(reader)));
  }

  void read_output_value(JsonReader& reader, const std::string& name) {
    const auto form = forms_.find(name);
    std::string_view json;
    if (form == forms_.end())
      reader.fail("`meta.cue` does not list this output");
    else if (!form->second.sensitive)
      json = read_raw(reader, reader.text());
    else
      read_members(reader, [&](std::string_view key) {
        if (key != kSensitiveWrapper) refuse_unknown_field(reader);
        json = read_raw(reader, reader.text());
      });
    if (reader.failed()) return;
    Result<Value> value = decode_typed_json(json, form->second.type);
    if (!value.ok()) {
      reader.fail("the value of the output does not match its type");
      return;
    }
    const bool sensitive = form->second.sensitive;
    state_.outputs[name] = {sensitive ? value->with_marks(MarkSet::Sensitive) : *value, sensitive};
  }

  std::string_view name_;
  Diagnostics& diags_;
  State state_;
  uint64_t format_ = kSpecificationStateVersion;
  bool has_format_ = false;
  bool has_serial_ = false;
  std::optional<uint64_t> record_count_;
  std::map<std::string, OutputForm> forms_;
};

}  // namespace

std::optional<State> read_specification_state(std::string_view document, std::string_view name, Diagnostics& diags) {
  return SpecificationStateReader(name, diags).read(document);
}

}  // namespace pravo::runtime
