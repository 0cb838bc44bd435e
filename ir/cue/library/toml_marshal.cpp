// toml.Marshal: the text of `cue`, byte for byte, since checksums depend on it. toml++ has another layout.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "ir/cue/library/format_packages.h"
#include "ir/cue/library/toml.h"
#include "ir/value/limits.h"

namespace pravo::cue {

namespace {

class TomlWriter {
 public:
  std::string out;
  bool has_null = false;  // in a list, where it cannot be left out

  void document(const Data& value) {
    if (value.is(kStruct))
      table(value, "");
    else if (is_table(value))
      tables(value, "");
    else
      inline_value(value);
  }

 private:
  using Field = Data::Fields::value_type;

  static bool is_table(const Data& value) {
    const auto is_struct = [](const Data& element) { return element.is(kStruct); };
    return is_struct(value) ||
           (value.is(kList) && !value.elements().empty() && std::ranges::all_of(value.elements(), is_struct));
  }

  static std::vector<const Field*> sorted_fields(const Data& value) {
    std::vector<const Field*> fields;
    for (const Field& field : value.fields())
      if (!field.second.is(kNull)) fields.push_back(&field);
    std::ranges::sort(fields, {}, &Field::first);
    return fields;
  }

  static bool is_control(char c) { return c == 0x7F || (c >= 0 && c < ' ' && c != '\t'); }

  static std::string string_text(std::string_view text) {
    if (std::ranges::none_of(text, [](char c) { return c == '\'' || is_control(c); })) return fmt::format("'{}'", text);
    constexpr std::string_view kEscaped = "\\\"\b\f\n\r\t";
    constexpr std::string_view kLetters = "\\\"bfnrt";
    std::string quoted = "\"";
    for (const char c : text)
      if (const size_t at = kEscaped.find(c); at != std::string_view::npos)
        quoted.append({'\\', kLetters[at]});
      else if (is_control(c))
        quoted += fmt::format("\\u{:04X}", static_cast<int>(c));
      else
        quoted += c;
    return quoted + '"';
  }

  static std::string key_text(const std::string& key) {
    constexpr std::string_view kBare = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_";
    return !key.empty() && key.find_first_not_of(kBare) == std::string::npos ? key : string_text(key);
  }

  // A number that does not fit in 64 bits with either sign becomes a string.
  static std::string number_text(const Data& value) {
    const Decimal& number = value.number();
    if (value.is(kInt))
      return number.absolute().to_int64() ? number.integer_text() : string_text(number.integer_text());
    const double real = number.to_double();
    if (number.sign() == 0) return "0.0";
    if (!std::isfinite(real) || real == 0) {
      std::string text = number.reduced().to_string();
      std::ranges::replace(text, 'E', 'e');
      return string_text(text);
    }
    if (real == std::trunc(real)) return fmt::format("{:.1f}", real);
    return fmt::format("{:.{}f}", real, -Decimal::from_double(real)->reduced().exponent());
  }

  void inline_value(const Data& value) {
    if (value.is(kStruct)) {
      std::vector<const Field*> fields = sorted_fields(value);
      out += '{';
      for (const Field* field : fields) {
        out.append(field == fields[0] ? "" : ", ").append(key_text(field->first)).append(" = ");
        inline_value(field->second);
      }
      out += '}';
    } else if (value.is(kList)) {
      out += '[';
      for (const Data& element : value.elements()) {
        if (&element != value.elements().data()) out += ", ";
        inline_value(element);
      }
      out += ']';
    } else if (value.is(kBytes)) {
      const std::vector<unsigned char> bytes(value.text().begin(), value.text().end());
      out += fmt::format("[{}]", fmt::join(bytes, ", "));
    } else if (value.is(kNull)) {
      has_null = true;
    } else {
      out += value.is(kString)   ? string_text(value.text())
             : value.is(kNumber) ? number_text(value)
                                 : fmt::format("{}", value.as_bool());
    }
  }

  void table(const Data& value, const std::string& path) {
    const std::vector<const Field*> fields = sorted_fields(value);
    const size_t start = out.size();
    for (const Field* field : fields) {
      if (is_table(field->second)) continue;
      out.append(key_text(field->first)).append(" = ");
      inline_value(field->second);
      out += '\n';
    }
    for (const Field* field : fields) {
      if (!is_table(field->second) || out.size() > kMaxText) continue;
      if (out.size() > start) out += '\n';
      const std::string inner = path + (path.empty() ? "" : ".") + key_text(field->first);
      if (field->second.is(kList)) {
        tables(field->second, inner);
      } else {
        out += fmt::format("[{}]\n", inner);
        table(field->second, inner);
      }
    }
  }

  void tables(const Data& list, const std::string& path) {
    for (const Data& element : list.elements()) {
      // Each header repeats the path, so the text can be much larger than the value.
      if (out.size() > kMaxText) return;
      out += fmt::format("{}[[{}]]\n", &element == list.elements().data() ? "" : "\n", path);
      table(element, path);
    }
  }
};

}  // namespace

Result<Data> marshal_toml(Arguments arguments) {
  if (auto error = over_encoding_limits(arguments[0])) return error;
  TomlWriter writer;
  writer.document(arguments[0]);
  if (writer.has_null) return bad_argument(0, "TOML has no `null`");
  if (writer.out.size() > kMaxText) return too_large_text();
  return Data::string(std::move(writer.out));
}

LibraryPackage make_toml_package() {
  LibraryPackage package;
  package.functions = {
      {"Marshal", {kAnyKind}, kString, marshal_toml},
      {"Unmarshal", {kText}, kStruct, unmarshal_toml},
  };
  return package;
}

}  // namespace pravo::cue
