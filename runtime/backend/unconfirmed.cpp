#include "runtime/backend/unconfirmed.h"

#include <algorithm>
#include <cerrno>

#include <re2/re2.h>
#include <unistd.h>

#include "ir/program/target.h"
#include "runtime/support/json_fields.h"

namespace pravo::runtime {

namespace {

std::string format_line(const UnconfirmedObject& object) {
  return format_text_fields({{"address", object.address},
                             {"begun", object.begun},
                             {"who", object.who},
                             {"lineage", object.lineage},
                             {"id", object.id},
                             {"name", object.name.text},
                             {"name_check", object.name.kind_word()},
                             {"facts", object.name.facts.text()},
                             {"record", object.record},
                             {"state_only", object.state_only ? "yes" : ""}}) +
         "\n";
}

bool parse_line(std::string_view line, UnconfirmedObject& object) {
  JsonReader reader(line);
  std::string name_check;
  std::string facts;
  std::string state_only;
  const bool read = read_text_fields(reader, {{"address", object.address},
                                              {"begun", object.begun},
                                              {"who", object.who},
                                              {"lineage", object.lineage},
                                              {"id", object.id},
                                              {"name", object.name.text},
                                              {"name_check", name_check},
                                              {"facts", facts},
                                              {"record", object.record},
                                              {"state_only", state_only}});
  object.name.set_kind(name_check);
  object.name.facts = CreateFacts::parse(facts);
  object.state_only = !state_only.empty();
  return read && !object.address.empty();
}

}  // namespace

std::string UnconfirmedObject::description() const {
  if (!id.empty()) return "the provider identifies it as " + id;
  // The stored name has the whole configuration of a data source, and must stay equal to that of earlier releases.
  static const RE2 kUnset(R"("\w+":(null|\[\]),|,?"\w+":(null|\[\]))");
  std::string text = name.text;
  RE2::GlobalReplace(&text, kUnset, "");
  RE2::Replace(&text, R"( \{\})", "");
  return text.empty() ? text : "it was planned as " + text;
}

bool is_within(const std::string& address, const std::string& scope, const AddressSyntax& syntax) {
  const std::optional<InstanceAddress> instance = syntax.parse_instance(address);
  const std::optional<TargetAddress> target = TargetAddress::parse(scope, syntax);
  return address == scope || (instance && target && target->contains(*instance));
}

std::vector<UnconfirmedObject> parse_unconfirmed(std::string_view text) {
  std::vector<UnconfirmedObject> out;
  while (!text.empty()) {
    std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    UnconfirmedObject object;
    if (parse_line(line, object)) out.push_back(std::move(object));
  }
  return out;
}

std::string format_unconfirmed(const std::vector<UnconfirmedObject>& objects) {
  std::string text;
  for (const UnconfirmedObject& object : objects) text += format_line(object);
  return text;
}

std::expected<std::vector<UnconfirmedObject>, FileError> read_unconfirmed(const std::string& path) {
  const std::expected<std::string, FileError> text = read_file_or_empty(path);
  // A place that cannot be is no place where anything was kept.
  if (!text && text.error().code == ENOTDIR) return {};
  return text.transform(parse_unconfirmed);
}

std::expected<void, FileError> write_unconfirmed(const std::string& path, const std::vector<UnconfirmedObject>& objects,
                                                 mode_t new_mode) {
  if (objects.empty() && (::unlink(path.c_str()) == 0 || errno == ENOENT)) return {};
  WriteOptions options;
  options.new_mode = new_mode;
  return write_file_atomic(path, format_unconfirmed(objects), options);
}

}  // namespace pravo::runtime
