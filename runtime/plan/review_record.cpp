#include "runtime/plan/review_record.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/value/json_codec.h"
#include "runtime/plan/stored_hazards.h"
#include "runtime/support/json_fields.h"

namespace pravo::runtime {

namespace {

template <class Items, class Append>
void append_review_list(std::string& out, std::string_view name, const Items& items, const Append& append) {
  out += fmt::format(R"(,"{}":[)", name);
  for (const auto& item : items) {
    if (out.back() != '[') out += ',';
    append(item);
  }
  out += ']';
}

void append_texts_if_any(std::string& out, std::string_view name, const std::vector<std::string>& texts) {
  if (!texts.empty())
    append_review_list(out, name, texts, [&](const std::string& text) { append_json_string(out, text, false); });
}

std::map<std::string, std::string> read_review_texts(JsonReader& reader) {
  std::map<std::string, std::string> out;
  read_members(reader, [&](std::string_view key) { out[std::string(key)] = read_text(reader); });
  return out;
}

void read_redacted_values(JsonReader& reader, KnownShapes& shapes, Redactions& out) {
  std::string of;
  std::pair<Value, Value> values;
  read_members(reader, [&](std::string_view key) {
    if (key == "of")
      of = read_text(reader);
    else if (key == "before" || key == "after")
      (key == "before" ? values.first : values.second) = read_value(reader, shapes);
    else
      reader.skip_value();
  });
  out.values.emplace(std::move(of), std::move(values));
}

}  // namespace

std::string PlanFinding::text() const {
  return fmt::format("{}{}{} [{}]", place, place.empty() ? "" : ": ", message, id);
}

bool ReviewRecord::is_refused() const {
  return std::ranges::count(hazards, Hazard::Decision::Refuse, &Hazard::decision) > 0;
}

std::set<std::string_view> ReviewRecord::lost_objects() const {
  std::set<std::string_view> out;
  for (const Hazard& hazard : hazards)
    if (hazard.is_loss()) out.insert(hazard.address);
  return out;
}

std::string ReviewRecord::hidden_of_object(const std::string& address) const {
  if (!hidden) return {};
  const auto found = hidden->find(address);
  return found == hidden->end() ? std::string(kNothingHidden) : found->second;
}

std::string ReviewRecord::hidden_of_output(const std::string& name) const { return hidden_of_object("output " + name); }

std::string either_record(const std::string& a, const std::string& b) {
  if (b == kNothingHidden || a.find(b) != std::string::npos) return a;
  return a.empty() || a == kNothingHidden ? b : fmt::format("[{},{}]", a, b);
}

void append_review_record(std::string& out, const ReviewRecord& record) {
  const Redactions& redactions = record.redactions;
  out += fmt::format(R"({{"secrets":{},"old_values":{},"root":)", redactions.secrets, redactions.old_values);
  append_json_string(out, record.root, false);
  if (record.is_strict) out += R"(,"strict":true)";
  append_review_list(out, "findings", record.findings, [&](const PlanFinding& one) {
    out += format_text_fields({{"id", one.id},
                               {"message", one.message},
                               {"severity", one.severity == Severity::Error ? "error" : "warning"},
                               {"place", one.place},
                               {"address", one.address},
                               {"help", one.help}});
  });
  append_review_list(out, "values", redactions.values, [&](const auto& entry) {
    append_json_string(out += R"({"of":)", entry.first, false);
    append_value(out += R"(,"before":)", entry.second.first);
    append_value(out += R"(,"after":)", entry.second.second);
    out += '}';
  });
  append_review_list(out, "texts", redactions.texts, [&](const auto& entry) {
    out += format_text_fields({{"of", entry.first}, {"shown", entry.second}});
  });
  append_texts_if_any(out, "unmarked_secrets", record.unmarked_secrets);
  append_texts_if_any(out, "secret_provisioners", record.secret_provisioners);
  if (record.hidden)
    append_review_list(out, "hidden", *record.hidden, [&](const auto& entry) {
      out += format_text_fields({{"of", entry.first}, {"record", entry.second}});
    });
  append_texts_if_any(out, "guesses", redactions.guesses);
  if (!record.renames.empty())
    append_review_list(out, "renames", record.renames, [&](const auto& entry) {
      out += format_text_fields({{"from", entry.first},
                                 {"to", entry.second},
                                 {"evidence", record.proved_renames.contains(entry.first) ? "proof" : "resemblance"}});
    });
  append_review_list(out, "hazards", record.hazards, [&](const Hazard& hazard) { out += format_hazard(hazard); });
  append_texts_if_any(out, "guarded_creates", {record.guarded_creates.begin(), record.guarded_creates.end()});
  if (record.defaulted)
    append_review_list(out, "defaulted", *record.defaulted,
                       [&](const std::string& name) { append_json_string(out, name, false); });
  if (!record.input_files.empty())
    append_review_list(out, "input_files", record.input_files, [&](const auto& entry) {
      out += format_text_fields({{"variable", entry.first}, {"file", entry.second}});
    });
  append_texts_if_any(out, "allowed_destroys", {record.allowed_destroys.begin(), record.allowed_destroys.end()});
  append_review_list(out, "keys", redactions.keys,
                     [&](const std::string& key) { append_json_string(out, key, false); });
  out += '}';
}

ReviewRecord read_review_record(JsonReader& reader, KnownShapes& shapes) {
  ReviewRecord record;
  Redactions& redactions = record.redactions;
  redactions.is_present = true;
  bool has_hazards = false;
  read_members(reader, [&](std::string_view key) {
    if (key == "root") {
      record.root = read_text(reader);
    } else if (key == "secrets" || key == "old_values") {
      (key == "secrets" ? redactions.secrets : redactions.old_values) = read_count(reader);
    } else if (key == "findings") {
      read_elements(reader, [&] {
        auto one = read_review_texts(reader);
        record.findings.push_back({one["id"], one["message"],
                                   one["severity"] == "error" ? Severity::Error : Severity::Warning, one["place"],
                                   one["address"], one["help"]});
      });
    } else if (key == "values") {
      read_elements(reader, [&] { read_redacted_values(reader, shapes, redactions); });
    } else if (key == "texts") {
      read_elements(reader, [&] {
        auto one = read_review_texts(reader);
        redactions.texts.emplace(one["of"], one["shown"]);
      });
    } else if (key == "hidden") {
      std::map<std::string, std::string>& hidden = record.hidden.emplace();
      read_elements(reader, [&] {
        auto one = read_review_texts(reader);
        hidden.emplace(one["of"], one["record"]);
      });
    } else if (key == "secret_provisioners") {
      read_elements(reader, [&] { record.secret_provisioners.push_back(read_text(reader)); });
    } else if (key == "unmarked_secrets") {
      read_elements(reader, [&] { record.unmarked_secrets.push_back(read_text(reader)); });
    } else if (key == "guesses") {
      read_elements(reader, [&] { redactions.guesses.push_back(read_text(reader)); });
    } else if (key == "renames") {
      read_elements(reader, [&] {
        auto one = read_review_texts(reader);
        record.renames.emplace(one["from"], one["to"]);
        if (one["evidence"] == "proof") record.proved_renames.insert(one["from"]);
      });
    } else if (key == "hazards") {
      has_hazards = true;
      read_elements(reader, [&] { record.hazards.push_back(read_hazard(reader)); });
    } else if (key == "guarded_creates") {
      read_elements(reader, [&] { record.guarded_creates.insert(read_text(reader)); });
    } else if (key == "defaulted") {
      std::set<std::string>& names = record.defaulted.emplace();
      read_elements(reader, [&] { names.insert(read_text(reader)); });
    } else if (key == "input_files") {
      read_elements(reader, [&] {
        auto one = read_review_texts(reader);
        record.input_files.emplace(one["variable"], one["file"]);
      });
    } else if (key == "allowed_destroys") {
      read_elements(reader, [&] { record.allowed_destroys.insert(read_text(reader)); });
    } else if (key == "strict") {
      record.is_strict = read_flag(reader);
    } else if (key == "keys") {
      read_elements(reader, [&] { redactions.keys.push_back(read_text(reader)); });
    } else if (!read_earlier_hazards(key, reader, record.hazards)) {
      reader.skip_value();
    }
  });
  if (!has_hazards) add_hazards_of_findings(record);
  return record;
}

}  // namespace pravo::runtime
