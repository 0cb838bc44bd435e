#include "runtime/backend/unconfirmed.h"

#include <algorithm>
#include <cerrno>

#include <unistd.h>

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
                             {"record", object.record},
                             {"state_only", object.state_only ? "yes" : ""}}) +
         "\n";
}

bool parse_line(std::string_view line, UnconfirmedObject& object) {
  JsonReader reader(line);
  std::string name_check;
  std::string state_only;
  const bool read = read_text_fields(reader, {{"address", object.address},
                                              {"begun", object.begun},
                                              {"who", object.who},
                                              {"lineage", object.lineage},
                                              {"id", object.id},
                                              {"name", object.name.text},
                                              {"name_check", name_check},
                                              {"record", object.record},
                                              {"state_only", state_only}});
  object.name.set_kind(name_check);
  object.state_only = !state_only.empty();
  return read && !object.address.empty();
}

}  // namespace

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

std::vector<UnconfirmedObject> read_unconfirmed(const std::string& path, FileError& error) {
  const std::optional<std::string> text = read_file(path, error);
  // A place that cannot be is no place where anything was kept.
  if (error.code == ENOTDIR) error = {};
  return parse_unconfirmed(text.value_or(""));
}

bool write_unconfirmed(const std::string& path, const std::vector<UnconfirmedObject>& objects, mode_t new_mode,
                       FileError& error) {
  if (objects.empty() && (::unlink(path.c_str()) == 0 || errno == ENOENT)) return true;
  WriteOptions options;
  options.new_mode = new_mode;
  return write_file_atomic(path, format_unconfirmed(objects), options, error);
}

}  // namespace pravo::runtime
