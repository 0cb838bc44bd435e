#include "ir/schema/schema_index.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <map>
#include <mutex>
#include <optional>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "ir/schema/index_text.h"

namespace pravo {

namespace {

#define PRAVO_INDEXED_PROVIDER(name, version, text) {name, version, {text, sizeof(text) - 1}},
constexpr IndexedProvider kIndexedProviders[] = {
#include "ir/schema/index/aws.def"
#include "ir/schema/index/azurerm.def"
#include "ir/schema/index/google.def"
#include "ir/schema/index/kubernetes.def"
#include "ir/schema/index/random.def"
#include "ir/schema/index/tls.def"
#include "ir/schema/index/vault.def"
};
#undef PRAVO_INDEXED_PROVIDER

SchemaAttribute indexed_attribute(std::string_view entry) {
  SchemaAttribute attribute;
  attribute.name = take_index_field(entry, ':');
  auto has = [&](char flag) { return entry.find(flag) != std::string_view::npos; };
  attribute.type = has('t') ? Type::string() : has('n') ? Type::number() : Type::dynamic();
  attribute.optional = true;
  attribute.computed = has('c');
  attribute.sensitive = has('s');
  attribute.write_only = has('w');
  return attribute;
}

SchemaBlock indexed_block(const std::vector<std::string_view>& entries) {
  SchemaBlock block;
  std::map<std::string_view, std::vector<std::string_view>> nested;  // by first step
  for (std::string_view entry : entries) {
    const std::string_view step = take_index_field(entry, '.');
    if (entry.empty())
      block.attributes.push_back(indexed_attribute(step));
    else
      nested[step].push_back(entry);
  }
  for (const auto& [step, inner] : nested) {
    const std::string name(step.substr(0, step.size() - 3));
    const NestingMode nesting = indexed_nesting(step[step.size() - 2]);
    if (step.ends_with(']')) {
      block.blocks.push_back({name, indexed_block(inner), nesting, 0, 0, {}});
      continue;
    }
    SchemaAttribute attribute = indexed_attribute(name);
    set_nested(attribute, {indexed_block(inner), nesting});
    block.attributes.push_back(std::move(attribute));
  }
  block.finish();
  return block;
}

SchemaTable indexed_table(const IndexedProvider& provider, char kind) {
  std::vector<std::string> names;
  std::vector<std::pair<std::string_view, std::string_view>> types;  // sorted: the name without prefix, its entries
  const std::string prefix = fmt::format("{}_", provider.name);
  for (std::string_view rest = provider.text; !rest.empty();) {
    std::string_view line = take_index_field(rest, '\n');
    if (!take_index_field(line, ' ').starts_with(kind)) continue;
    const std::string_view type = take_index_field(line, ' ');
    types.emplace_back(type, line);
    names.push_back(prefix + std::string(type));
  }
  auto read = [prefix, types = std::move(types)](std::string_view name) -> std::optional<Schema> {
    if (!name.starts_with(prefix)) return std::nullopt;
    name.remove_prefix(prefix.size());
    const auto found = std::lower_bound(types.begin(), types.end(), std::pair(name, std::string_view()));
    if (found == types.end() || found->first != name) return std::nullopt;
    std::vector<std::string_view> entries;
    for (std::string_view rest = found->second; !rest.empty();) entries.push_back(take_index_field(rest, ' '));
    return Schema{0, indexed_block(entries)};
  };
  return {std::move(names), std::move(read)};
}

}  // namespace

const ProviderSchema* find_indexed_provider(std::string_view address) {
  const IndexedProvider* provider = find_index_row(kIndexedProviders, address);
  if (provider == nullptr) return nullptr;
  struct Parsed {
    std::once_flag once;
    ProviderSchema schema;
  };
  static std::array<Parsed, std::size(kIndexedProviders)> all;
  Parsed& parsed = all[static_cast<size_t>(provider - kIndexedProviders)];
  std::call_once(parsed.once, [&] {
    parsed.schema.configurable = false;
    parsed.schema.provider.finish();
    parsed.schema.resources = indexed_table(*provider, 'r');
    parsed.schema.data_sources = indexed_table(*provider, 'd');
    parsed.schema.ephemeral_resources = indexed_table(*provider, 'e');
  });
  return &parsed.schema;
}

std::string indexed_release(std::string_view address) {
  const IndexedProvider* provider = find_index_row(kIndexedProviders, address);
  return provider == nullptr ? "" : fmt::format("hashicorp/{} {}", provider->name, provider->version);
}

const ProviderSchema* IndexedSchemas::find(std::string_view address) {
  const auto [at, fresh] = found_.try_emplace(address, nullptr);
  if (fresh && first_ != nullptr) at->second = first_->find(address);
  if (fresh && at->second == nullptr) at->second = find_indexed_provider(address);
  return at->second;
}

std::string IndexedSchemas::release(std::string_view address) const {
  return first_ != nullptr && first_->find(address) != nullptr ? "" : indexed_release(address);
}

}  // namespace pravo
