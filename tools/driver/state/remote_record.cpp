#include "tools/driver/state/remote_record.h"

#include <algorithm>
#include <cerrno>
#include <filesystem>

#include <fmt/format.h>
#include <llvm/Support/Unicode.h>
#include <sys/stat.h>
#include <zlib.h>

#include "ir/base/text_encoding.h"
#include "ir/base/url_text.h"
#include "ir/diagnostics/install.h"
#include "ir/diagnostics/runtime.h"
#include "ir/value/json_codec.h"
#include "runtime/backend/kinds/kinds.h"
#include "runtime/state/state.h"
#include "runtime/support/file_io.h"
#include "tools/driver/compile/selected_environment.h"
#include "tools/driver/compile/workspaces.h"
#include "tools/driver/state/record_directory.h"

namespace pravo::driver {

namespace {

Value record_member(const Value& object, std::string_view name) {
  const Value* found = object.kind() == ValueKind::Object ? object.find(name) : nullptr;
  return found == nullptr ? Value() : *found;
}

// As Go's `%q` writes valid UTF-8.
void append_go_quoted(std::string& out, std::string_view text) {
  constexpr std::string_view kEscaped = "\a\b\f\n\r\t\v\"\\";
  constexpr std::string_view kLetters = "abfnrtv\"\\";
  out += '"';
  while (!text.empty()) {
    const auto first = static_cast<unsigned char>(text[0]);
    const std::string_view bytes = text.substr(0, first < 0x80 ? 1 : first < 0xE0 ? 2 : first < 0xF0 ? 3 : 4);
    text.remove_prefix(bytes.size());
    int point = bytes.size() == 1 ? first : first & (0x7F >> bytes.size());
    for (const char next : bytes.substr(1)) point = point << 6 | (next & 0x3F);
    const bool other_space = point == 0xA0 || point == 0xAD || point == 0x1680 ||
                             (point >= 0x2000 && point <= 0x200A) || point == 0x202F || point == 0x205F ||
                             point == 0x3000;
    if (const size_t escape = kEscaped.find(bytes[0]); escape != std::string_view::npos)
      out.append(1, '\\').append(1, kLetters[escape]);
    else if (point < 0x20 || point == 0x7F)
      out += fmt::format("\\x{:02x}", point);
    else if (point < 0x80 || (!other_space && llvm::sys::unicode::isPrintable(point)))
      out += bytes;
    else
      out += point < 0x10000 ? fmt::format("\\u{:04x}", point) : fmt::format("\\U{:08x}", point);
  }
  out += '"';
}

// Programs differ in the arguments that they know. An object is written with the attributes of `listed`, where that is
// an object too. False if it sets one that is not listed.
bool append_checksum_text(std::string& out, const Value& value, const Value& listed) {
  bool complete = true;
  if (value.is_null()) {
    out += '~';
  } else if (value.kind() == ValueKind::Bool) {
    out += value.as_bool() ? 'T' : 'F';
  } else if (value.kind() == ValueKind::Number) {
    out += fmt::format("{:.10g}", value.as_number().to_double());
  } else if (value.kind() == ValueKind::String) {
    append_go_quoted(out, value.as_string());
  } else if (value.kind() == ValueKind::Object) {
    const Value& names = listed.kind() == ValueKind::Object ? listed : value;
    out += '<';
    for (size_t i = 0; i < names.length(); ++i) {
      complete &= append_checksum_text(out, record_member(value, names.key(i).view()), names.element(i));
      out += ';';
    }
    out += '>';
    for (size_t i = 0; i < value.length(); ++i)
      complete &= value.element(i).is_null() || names.find(value.key(i).view()) != nullptr;
  } else {
    const bool map = value.kind() == ValueKind::Map;
    const std::string_view brackets = map ? "{}" : value.kind() == ValueKind::Tuple ? "<>" : "[]";
    out += brackets[0];
    for (size_t i = 0; i < value.length(); ++i) {
      if (map) append_go_quoted(out, value.key(i).view());
      if (map) out += ':';
      append_checksum_text(out, value.element(i), Value());
      out += ';';
    }
    out += brackets[1];
  }
  return complete;
}

std::optional<int64_t> block_checksum(std::string_view type, const Value& block, const Value& listed) {
  std::string text = fmt::format("<\"{}\";", type);
  if (!append_checksum_text(text, block, listed)) return std::nullopt;
  text += ";>";
  return static_cast<int64_t>(::crc32(0, reinterpret_cast<const Bytef*>(text.data()), static_cast<uInt>(text.size())));
}

// A program refuses a record that names a setting which it does not know, even as null.
Value without_unset(const Value& settings) {
  std::vector<std::pair<Str, Value>> entries;
  for (size_t i = 0; i < settings.length(); ++i)
    if (!settings.element(i).is_null()) entries.emplace_back(settings.key(i), settings.element(i));
  return Value::object(std::move(entries));
}

Value with_record_member(const Value& object, std::string_view name, const Value& member) {
  std::vector<std::pair<Str, Value>> entries;
  entries.reserve(object.length());
  for (size_t i = 0; i < object.length(); ++i)
    entries.emplace_back(object.key(i), object.key(i).view() == name ? member : object.element(i));
  return Value::object(std::move(entries));
}

// In Terraform the `tags` of a `cloud` block have no fixed type, so its record has them as `value` and `type`.
Value with_typed_tags(const Value& config, bool is_typed) {
  const Value workspaces = record_member(config, "workspaces");
  Value tags = record_member(workspaces, "tags");
  if (tags.is_null()) return config;
  if (is_typed)
    tags = *decode_json(encode_typed_json(tags, Type::dynamic()));
  else if (record_member(tags, "value").is_compound())
    tags = record_member(tags, "value");
  return with_record_member(config, "workspaces", with_record_member(workspaces, "tags", tags));
}

bool may_hold_credentials(const RemoteRecord& record) {
  return std::ranges::any_of(remote::find_backend_kind(record.type)->settings, [&](const remote::Setting& setting) {
    const Value value = record_member(record.config, setting.name);
    const std::string text(value.kind() == ValueKind::String ? value.as_string() : "");
    if (text.starts_with("https://") || text.starts_with("http://")) return without_url_secrets(text) != text;
    return setting.secret && !value.is_null();
  });
}

}  // namespace

std::string backend_record_path(const Compilation& compilation) {
  return record_directory(compilation.environment) + "/" + std::string(compilation.traits().backend_record);
}

std::optional<RemoteRecord> read_remote_record(const Compilation& compilation) {
  const auto text = runtime::read_file(backend_record_path(compilation));
  if (!text) return std::nullopt;
  const Result<Value> file = decode_json(without_byte_order_mark(*text));
  const Value backend = file.ok() ? record_member(*file, "backend") : Value();
  const Value type = record_member(backend, "type");
  if (type.kind() != ValueKind::String || type.as_string() == "local") return std::nullopt;
  const Value hash = record_member(backend, "hash");
  return RemoteRecord{std::string(type.as_string()), with_typed_tags(record_member(backend, "config"), false),
                      hash.kind() == ValueKind::Number ? hash.as_number().to_int64().value_or(-1) : -1};
}

bool check_record_access(const Compilation& compilation, Diagnostics& diags) {
  const runtime::FileError error = runtime::read_file(backend_record_path(compilation)).error_or({});
  if (error.code != EACCES) return true;
  diags.emit({}, diag::StateUnreadable, error.what)
      .help(
          "`init` makes this file private if the backend's settings hold credentials; give it to this user with "
          "`chown`, or pass the credentials in environment variables and repeat `init` with `-reconfigure` and the "
          "other settings");
  return false;
}

RemoteRecord make_remote_record(const remote::BackendKind& kind, const Value& settings, const Value& block) {
  std::vector<std::pair<Str, Value>> entries;
  for (const remote::Setting& setting : kind.settings)
    if (Value value = record_member(settings, setting.name);
        !setting.only_opentofu || !value.is_null() || !record_member(block, setting.name).is_null())
      entries.emplace_back(Str(setting.name), std::move(value));
  RemoteRecord record{std::string(kind.name), Value::object(std::move(entries))};
  record.hash = block_checksum(kind.name, block, record.config).value_or(0);
  // With `-backend-config`, only the checksum ties the record to the block, and verifying it takes all the names.
  if (settings.equals_raw(block)) record.config = without_unset(record.config);
  return record;
}

bool has_settings_beyond_block(const RemoteRecord& record) {
  return record.config.kind() == ValueKind::Object && std::ranges::any_of(record.config.elements(), &Value::is_null) &&
         block_checksum(record.type, record.config, record.config) != record.hash;
}

bool is_record_of(const RemoteRecord& record, const remote::BackendKind& kind, const Value& block) {
  if (record.type != kind.name) return false;
  if (block_checksum(kind.name, block, record.config) == record.hash) return true;
  if (make_remote_record(kind, block, block).hash == record.hash) return true;
  const std::expected<Value, remote::Failure> recorded = remote::conform_settings(kind.settings, record.config);
  return recorded && recorded->equals_raw(block);
}

bool write_remote_record(const Compilation& compilation, const RemoteRecord& record, Diagnostics& diags) {
  const Result<std::string> config = encode_json(with_typed_tags(record.config, !compilation.dialect.is_opentofu()));
  PRAVOC_CHECK(config.ok());
  const std::string text = fmt::format(
      "{{\n  \"version\": 3,\n  \"terraform_version\": \"{}\",\n  \"backend\": {{\n    \"type\": \"{}\",\n    "
      "\"config\": {},\n    \"hash\": {}\n  }}\n}}\n",
      runtime::kTerraformVersion, record.type, *config, record.hash);
  const std::string path = backend_record_path(compilation);
  make_record_directory(compilation.environment);
  // It may hold credentials, and a file that is replaced keeps its mode.
  ::chmod(path.c_str(), 0600);
  if (const auto written = runtime::write_file_atomic(path, text); !written) {
    diags.emit({}, diag::BackendNotRecorded, written.error().what);
    return false;
  }
  // In an image, one user runs `init` and another the plan.
  if (!may_hold_credentials(record)) ::chmod(path.c_str(), 0644);
  return true;
}

}  // namespace pravo::driver
