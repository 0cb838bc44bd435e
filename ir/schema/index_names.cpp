#include "ir/schema/index_names.h"

#include <array>
#include <iterator>
#include <mutex>
#include <string>
#include <utility>

#include <fmt/format.h>
#include <llvm/ADT/StringMap.h>

#include "ir/schema/index_text.h"

namespace pravo {

namespace {

#define PRAVO_INDEXED_RELEASE(name, version, namespaces, current_major, ends_major, text) \
  {name, version, {text, sizeof(text) - 1}, namespaces, current_major, ends_major},
// The newest release of a provider comes first.
constexpr IndexedProvider kIndexedNames[] = {
// clang-format off
#include "ir/schema/index/aws_6_names.def"
#include "ir/schema/index/aws_5_names.def"
#include "ir/schema/index/aws_4_names.def"
#include "ir/schema/index/azuread_3_names.def"
#include "ir/schema/index/azuread_2_names.def"
#include "ir/schema/index/azurerm_4_names.def"
#include "ir/schema/index/azurerm_3_names.def"
#include "ir/schema/index/cloudflare_2_names.def"
#include "ir/schema/index/github_5_names.def"
#include "ir/schema/index/google_7_names.def"
#include "ir/schema/index/google_6_names.def"
#include "ir/schema/index/google_5_names.def"
#include "ir/schema/index/helm_3_names.def"
#include "ir/schema/index/helm_2_names.def"
#include "ir/schema/index/kubernetes_3_names.def"
#include "ir/schema/index/kubernetes_2_names.def"
#include "ir/schema/index/postgresql_1_names.def"
#include "ir/schema/index/random_3_names.def"
#include "ir/schema/index/tls_4_names.def"
#include "ir/schema/index/vault_5_names.def"
    // clang-format on
};
#undef PRAVO_INDEXED_RELEASE

std::optional<IndexedBody> body_with_key(const IndexedProvider& provider, std::string_view key) {
  // A search takes twenty reads that are far apart, and a repository asks for the same few types again and again.
  thread_local std::array<llvm::StringMap<std::optional<std::string_view>>, std::size(kIndexedNames)> found;
  const auto [at, fresh] = found[static_cast<size_t>(&provider - kIndexedNames)].try_emplace(key);
  if (fresh) at->second = find_index_line(provider.text, key);
  const std::optional<std::string_view> line = at->second;
  return line ? std::optional(IndexedBody(provider, *line)) : std::nullopt;
}

IndexedBody listed_body(const IndexedProvider& provider, std::string_view key) {
  const std::optional<IndexedBody> body = body_with_key(provider, key);
  PRAVOC_CHECK(body.has_value());
  return *body;
}

IndexedMember take_member(std::string_view& line) {
  std::string_view entry = take_index_field(line, ' ');
  IndexedMember member;
  member.name = take_index_field(entry, ':');
  member.flags = take_index_field(entry, '=');
  member.body = entry;
  return member;
}

std::optional<NestingMode> member_nesting(const IndexedMember& member) {
  const size_t at = member.flags.find_first_of("OGLSM");
  return at == std::string_view::npos ? std::nullopt : std::optional(indexed_nesting(member.flags[at]));
}

Type member_type(const IndexedMember& member, Type element) {
  const std::optional<NestingMode> nesting = member_nesting(member);
  if (nesting == NestingMode::List) return Type::list(std::move(element));
  if (nesting == NestingMode::Set) return Type::set(std::move(element));
  return nesting == NestingMode::Map ? Type::map(std::move(element)) : element;
}

SchemaBlock finished_block(const IndexedBody& body);

SchemaAttribute member_attribute(const IndexedBody& body, const IndexedMember& member) {
  SchemaAttribute attribute;
  attribute.name = member.name;
  attribute.required = member.has('r');
  attribute.optional = !attribute.required && !member.is_read_only();
  attribute.computed = member.has('c') || member.is_read_only();
  attribute.sensitive = member.has('s');
  attribute.write_only = member.is_write_only();
  attribute.deprecated = member.has('d');
  if (member.has('a'))
    set_nested(attribute, {finished_block(body.inside(member)), member_nesting(member).value_or(NestingMode::Single)});
  else if (member.has('f'))
    attribute.type = member_type(member, finished_block(body.inside(member)).type);
  else
    attribute.type = member.plain_type().value_or(Type::dynamic());
  return attribute;
}

// finish() descends into nested blocks, so only the outermost calls it.
SchemaBlock unfinished_block(const IndexedBody& body) {
  SchemaBlock block;
  for (const IndexedMember& member : body.members()) {
    if (!member.is_block()) {
      block.attributes.push_back(member_attribute(body, member));
      continue;
    }
    SchemaNestedBlock& nested = block.blocks.emplace_back();
    nested.name = member.name;
    nested.block = unfinished_block(body.inside(member));
    nested.block.deprecated = member.has('d');
    nested.nesting = member_nesting(member).value_or(NestingMode::List);
    nested.min_items = member.has('r') ? 1 : 0;
    nested.max_items = member.has('1') ? 1 : 0;
  }
  return block;
}

SchemaBlock finished_block(const IndexedBody& body) {
  SchemaBlock block = unfinished_block(body);
  block.finish();
  return block;
}

SchemaTable table_of_names(const IndexedNames& index, IndexedKind kind) {
  std::vector<std::string> names;
  for (const std::string_view type : index.short_types(kind))
    names.push_back(fmt::format("{}_{}", index.provider_name(), type));
  return {std::move(names), [index, kind](std::string_view name) -> std::optional<Schema> {
            const std::optional<IndexedBody> body = index.type(kind, name);
            return body ? std::optional(Schema{0, finished_block(*body)}) : std::nullopt;
          }};
}

}  // namespace

std::optional<Type> IndexedMember::plain_type() const {
  if (!body.empty() || has('x')) return std::nullopt;
  return member_type(*this, has('n') ? Type::number() : has('b') ? Type::boolean() : Type::string());
}

std::optional<IndexedMember> IndexedBody::find(std::string_view name) const {
  for (size_t at = line_.find(' '); at != std::string_view::npos; at = line_.find(' ', at + 1)) {
    std::string_view rest = line_.substr(at + 1);
    if (rest.empty() || !name.starts_with(rest.front()) || !rest.starts_with(name)) continue;
    if (const IndexedMember member = take_member(rest); member.name == name) return member;
  }
  return std::nullopt;
}

std::optional<IndexedBody> IndexedBody::block_at(std::string_view path) const {
  if (path.empty()) return *this;
  const std::optional<IndexedMember> block = find(take_index_field(path, '.'));
  return block && block->may_be_block() ? inside(*block).block_at(path) : std::nullopt;
}

std::vector<IndexedMember> IndexedBody::members() const {
  std::vector<IndexedMember> all;
  for (std::string_view rest = line_.substr(line_.empty() ? 0 : 1); !rest.empty();) all.push_back(take_member(rest));
  return all;
}

IndexedBody IndexedBody::inside(const IndexedMember& member) const { return listed_body(*provider_, member.body); }

std::optional<IndexedNames> IndexedNames::of(std::string_view address) {
  const IndexedProvider* provider = find_index_row(kIndexedNames, address);
  return provider == nullptr ? std::nullopt : std::optional(IndexedNames(*provider));
}

std::vector<IndexedNames> IndexedNames::releases_of(std::string_view address) {
  std::vector<IndexedNames> releases;
  for (const IndexedProvider& provider : kIndexedNames)
    if (provider.has_address(address)) releases.push_back(IndexedNames(provider));
  return releases;
}

std::vector<IndexedNames> IndexedNames::all() {
  std::vector<IndexedNames> providers;
  for (const IndexedProvider& provider : kIndexedNames)
    if (providers.empty() || providers.back().provider_name() != provider.name)
      providers.push_back(IndexedNames(provider));
  return providers;
}

std::string_view IndexedNames::provider_name() const { return provider_->name; }

std::string_view IndexedNames::version() const { return provider_->version; }

std::string IndexedNames::title() const {
  return fmt::format("{}/{} {}", provider_->namespaces.substr(0, provider_->namespaces.find(' ')), provider_->name,
                     provider_->version);
}

uint64_t IndexedNames::current_major() const { return provider_->current_major; }

bool IndexedNames::ends_major() const { return provider_->ends_major; }

IndexedBody IndexedNames::configuration() const { return listed_body(*provider_, "p:"); }

std::optional<IndexedBody> IndexedNames::type(IndexedKind kind, std::string_view name) const {
  if (take_index_field(name, '_') != provider_->name) return std::nullopt;
  return body_with_key(*provider_, std::string{static_cast<char>(kind), ':'}.append(name));
}

std::vector<std::string_view> IndexedNames::short_types(IndexedKind kind) const {
  const std::string prefix{static_cast<char>(kind), ':'};
  std::vector<std::string_view> types;
  for (std::string_view rest = index_lines_from(provider_->text, prefix); rest.starts_with(prefix);)
    types.push_back(first_index_key(take_index_field(rest, '\n')).substr(prefix.size()));
  return types;
}

const ProviderSchema& IndexedNames::schema() const {
  struct Built {
    std::once_flag once;
    ProviderSchema schema;
  };
  static std::array<Built, std::size(kIndexedNames)> all;
  Built& built = all[static_cast<size_t>(provider_ - kIndexedNames)];
  std::call_once(built.once, [&] {
    built.schema.provider = finished_block(configuration());
    built.schema.resources = table_of_names(*this, IndexedKind::Resource);
    built.schema.data_sources = table_of_names(*this, IndexedKind::Data);
    built.schema.ephemeral_resources = table_of_names(*this, IndexedKind::Ephemeral);
  });
  return built.schema;
}

}  // namespace pravo
