#include "ir/schema/index_values.h"

#include <limits>

#include "ir/schema/index_text.h"

namespace pravo {

namespace {

#define PRAVO_INDEXED_VALUES(name, version, text) {name, version, {text, sizeof(text) - 1}},
// tools/scripts/value_table.py describes the text.
constexpr IndexedProvider kIndexedValues[] = {
// clang-format off
#include "ir/schema/index/aws_6_values.def"
#include "ir/schema/index/aws_5_values.def"
#include "ir/schema/index/aws_4_values.def"
#include "ir/schema/index/azuread_3_values.def"
#include "ir/schema/index/azuread_2_values.def"
#include "ir/schema/index/azurerm_4_values.def"
#include "ir/schema/index/azurerm_3_values.def"
#include "ir/schema/index/cloudflare_2_values.def"
#include "ir/schema/index/github_5_values.def"
#include "ir/schema/index/google_7_values.def"
#include "ir/schema/index/google_6_values.def"
#include "ir/schema/index/google_5_values.def"
#include "ir/schema/index/helm_3_values.def"
#include "ir/schema/index/helm_2_values.def"
#include "ir/schema/index/kubernetes_3_values.def"
#include "ir/schema/index/kubernetes_2_values.def"
#include "ir/schema/index/postgresql_1_values.def"
#include "ir/schema/index/random_3_values.def"
#include "ir/schema/index/tls_4_values.def"
#include "ir/schema/index/vault_5_values.def"
    // clang-format on
};
#undef PRAVO_INDEXED_VALUES

NumberRange read_number_range(std::string_view text) {
  constexpr double kInfinity = std::numeric_limits<double>::infinity();
  const std::optional<Number> least = Number::parse(take_index_field(text, ':'));
  const std::optional<Number> most = Number::parse(text);
  return {least ? least->to_double() : -kInfinity, most ? most->to_double() : kInfinity};
}

ValueRule read_value_rule(std::string_view line, std::string_view version) {
  const std::string_view flags = take_index_field(line, '\t');
  ValueRule rule{.form = flags.contains('A')   ? TextForm::Arn
                         : flags.contains('C') ? TextForm::Cidr
                         : flags.contains('J') ? TextForm::Json
                                               : TextForm::None,
                 .ignores_case = flags.contains('i'),
                 .accepts_empty = flags.contains('e'),
                 .is_open = flags.contains('o'),
                 .is_for_elements = flags.contains('l'),
                 .version = version};
  while (!line.empty()) {
    const std::string_view item = take_index_field(line, '\t');
    if (flags.contains('n'))
      rule.ranges.push_back(read_number_range(item));
    else
      rule.members.push_back(item);
  }
  return rule;
}

}  // namespace

std::optional<IndexedValues> IndexedValues::of(const IndexedNames& release, IndexedKind kind, std::string_view type) {
  if (take_index_field(type, '_') != release.provider_name()) return std::nullopt;
  for (const IndexedProvider& table : kIndexedValues) {
    if (table.name != release.provider_name() || table.version != release.version()) continue;
    if (const auto line = find_index_line(table.text, std::string{static_cast<char>(kind), ':'}.append(type)))
      return IndexedValues(table, *line);
  }
  return std::nullopt;
}

std::optional<std::string_view> IndexedValues::line_of(std::string_view name, char sign) const {
  for (std::string_view rest = line_.substr(1); !rest.empty();) {
    std::string_view key = take_index_field(rest, ' ');
    if (take_index_field(key, ':') == name && key.starts_with(sign)) return find_index_line(table_->text, key);
  }
  return std::nullopt;
}

std::optional<ValueRule> IndexedValues::find(std::string_view path) const {
  if (path.contains('.')) {
    const std::optional<IndexedValues> nested = inside(take_index_field(path, '.'));
    return nested ? nested->find(path) : std::nullopt;
  }
  const std::optional<std::string_view> line = line_of(path, '=');
  return line ? std::optional(read_value_rule(*line, table_->version)) : std::nullopt;
}

std::optional<IndexedValues> IndexedValues::inside(std::string_view name) const {
  const std::optional<std::string_view> line = line_of(name, '#');
  return line ? std::optional(IndexedValues(*table_, *line)) : std::nullopt;
}

}  // namespace pravo
