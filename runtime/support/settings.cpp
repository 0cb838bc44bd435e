#include "runtime/support/settings.h"

#include <algorithm>

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>

#include "ir/diagnostics/diagnostics.h"
#include "ir/value/convert.h"
#include "runtime/support/visible.h"

namespace pravo::remote {

namespace {

std::string unknown_setting(std::string_view name, const std::vector<std::string_view>& known) {
  const std::string_view meant = closest_name(name, known);
  return fmt::format("there is no argument `{}`{}", runtime::visible_line(name),
                     meant.empty() ? "" : fmt::format("; did you mean `{}`?", meant));
}

// convert() would drop a misspelled attribute of an object, and refuse one that is left out.
std::expected<Value, Failure> conform_setting(const Value& given, const Type& type) {
  if (type.kind() == TypeKind::Object && given.is_keyed()) {
    std::vector<Setting> members;
    members.reserve(type.keys().size());
    for (size_t i = 0; i < type.keys().size(); ++i) members.push_back({type.keys()[i], type.elements()[i]});
    return conform_settings(members, given);
  }
  // The error of a marked value quotes nothing of it.
  Result<Value> converted = convert(given.with_marks(MarkSet::Sensitive), type);
  if (converted.ok()) return converted->without_deep_marks();
  return std::unexpected(Failure{Failure::Kind::Permanent, converted.error().message});
}

}  // namespace

std::expected<Value, Failure> conform_settings(std::span<const Setting> settings, const Value& given) {
  if (!given.is_null() && !given.is_keyed())
    return std::unexpected(Failure{Failure::Kind::Permanent, "an object is required"});
  std::vector<std::string_view> names(settings.size());
  std::ranges::transform(settings, names.begin(), &Setting::name);
  for (size_t i = 0; !given.is_null() && i < given.length(); ++i)
    if (const std::string_view name = given.key(i).view();
        std::ranges::count(names, name) == 0 && !given.element(i).is_null())
      return std::unexpected(Failure{Failure::Kind::Permanent, unknown_setting(name, names), std::string(name)});
  std::vector<std::pair<Str, Value>> entries;
  entries.reserve(settings.size());
  for (const Setting& setting : settings) {
    const Value* value = given.is_null() ? nullptr : given.find(setting.name);
    std::expected<Value, Failure> converted = conform_setting(value == nullptr ? Value() : *value, setting.type);
    if (!converted)
      return std::unexpected(Failure{Failure::Kind::Permanent,
                                     fmt::format("`{}`: {}", setting.name, converted.error().what),
                                     std::string(setting.name)});
    entries.emplace_back(Str(setting.name), std::move(*converted));
  }
  return Value::object(std::move(entries));
}

Value Settings::get(std::string_view name) const {
  const Value* found = object_.is_keyed() ? object_.find(name) : nullptr;
  return found == nullptr ? Value() : *found;
}

std::string Settings::text(std::string_view name, Variables variables) const {
  if (const Value value = get(name); value.kind() == ValueKind::String && !value.as_string().empty())
    return std::string(value.as_string());
  for (const std::string_view variable : variables)
    if (std::string found = environment_.get(variable); !found.empty()) return found;
  return {};
}

bool Settings::flag(std::string_view name, Variables variables, bool otherwise) const {
  if (const Value value = get(name); value.kind() == ValueKind::Bool) return value.as_bool();
  const std::string written = text(name, variables);
  return written.empty() ? otherwise : written == "1" || llvm::StringRef(written).equals_insensitive("true");
}

std::optional<int64_t> Settings::number(std::string_view name, Variables variables) const {
  if (const Value value = get(name); value.kind() == ValueKind::Number) return value.as_number().to_int64();
  int64_t parsed = 0;
  const bool malformed = llvm::StringRef(text(name, variables)).getAsInteger(10, parsed);
  return malformed ? std::nullopt : std::optional(parsed);
}

std::vector<std::string> Settings::texts(std::string_view name) const {
  std::vector<std::string> out;
  const Value value = get(name);
  for (size_t i = 0; value.is_compound() && i < value.length(); ++i)
    if (value.element(i).kind() == ValueKind::String) out.emplace_back(value.element(i).as_string());
  return out;
}

std::map<std::string, std::string> Settings::text_map(std::string_view name) const {
  std::map<std::string, std::string> out;
  const Value value = get(name);
  for (size_t i = 0; value.is_keyed() && i < value.length(); ++i)
    if (value.element(i).kind() == ValueKind::String) out.emplace(value.key(i).view(), value.element(i).as_string());
  return out;
}

std::string Settings::identity(Variables prefixes) const {
  std::string out;
  for (size_t i = 0; object_.is_keyed() && i < object_.length(); ++i)
    if (const std::string_view name = object_.key(i).view();
        has(name) && std::ranges::any_of(prefixes, [&](std::string_view prefix) { return name.starts_with(prefix); }))
      out += fmt::format("{}={},{}\n", name, text(name), flag(name));
  return out;
}

}  // namespace pravo::remote
