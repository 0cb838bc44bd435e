#include "frontend/terraform/lower/index_mismatches.h"

#include <algorithm>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "frontend/terraform/load/schema.h"
#include "frontend/terraform/lower/scope.h"
#include "ir/base/slips.h"
#include "ir/schema/value_slips.h"
#include "ir/value/convert.h"

namespace pravo::lower {

namespace {

using MismatchSubject = IndexMismatch::Subject;

std::optional<IndexedKind> indexed_kind(load::ResourceMode mode) {
  switch (mode) {
    case load::ResourceMode::Managed:
      return IndexedKind::Resource;
    case load::ResourceMode::Data:
      return IndexedKind::Data;
    case load::ResourceMode::Ephemeral:
      return IndexedKind::Ephemeral;
    case load::ResourceMode::Action:
    case load::ResourceMode::List:
      return std::nullopt;
  }
  PRAVOC_UNREACHABLE();
}

const load::BodySchema& language_of(IndexedKind kind) {
  if (kind == IndexedKind::Data) return load::schema::kData;
  return kind == IndexedKind::Ephemeral ? load::schema::kEphemeral : load::schema::kResource;
}

// Other slips of a short name, such as `id` or `arn`, would make too many names alike.
bool may_be_meant(std::string_view written, std::string_view name) {
  return is_slip(written, name, true) ||
         (name.size() <= 3 && written != name && std::ranges::is_permutation(written, name));
}

// From the header to the end of its last argument.
SourceRange extent_of(const load::Block& block) {
  SourceRange range = block.header;
  range.end = std::max(range.end, block.body.range.end);
  for (const load::Attribute& attribute : block.body.attributes) range.end = std::max(range.end, attribute.range.end);
  for (const load::Block& inner : block.body.blocks) range.end = std::max(range.end, extent_of(inner).end);
  return range;
}

class IndexComparison {
 public:
  // The block whose body is compared.
  struct Place {
    std::string_view kind;
    NameId name;
    const load::BodySchema* language = nullptr;  // null in a nested block
    bool has_required = true;                    // false for a provider, which also reads the environment
  };

  explicit IndexComparison(Shared& shared) : shared_(shared) {}

  std::vector<IndexMismatch> take() { return std::move(found_); }

  void compare_body(const Place& place, const load::Body& body, const IndexedBody& known) {
    std::vector<std::string_view> present;
    bool has_unknown = false;
    for (const load::Attribute& attribute : body.attributes) {
      const std::optional<IndexedMember> member = known.find(present.emplace_back(text(attribute.name.id)));
      has_unknown |= !member;
      if (!member) add_unknown(place, body, known, attribute.name, nullptr);
      if (member && member->is_block() && !body.json)
        add_misuse(attribute.name.range, fmt::format("takes `{}` as a block, without `=`", member->name));
    }
    for (const load::Block& block : body.blocks) {
      const bool dynamic = block.type.id == shared_.known.dynamic;
      if (dynamic && block.labels.size() != 1) continue;
      const load::Name& type = dynamic ? block.labels.front() : block.type;
      const std::optional<IndexedMember> member = known.find(present.emplace_back(text(type.id)));
      has_unknown |= !member;
      if (!member) add_unknown(place, body, known, type, &block);
      // A list of objects of any other type may be written as blocks too.
      if (member && (member->plain_type() || member->has('a')))
        add_misuse(type.range, fmt::format("takes `{}` as an argument, with `=`", member->name));
      if (!member || !member->may_be_block()) continue;
      const auto is_same = [&](const load::Block& other) { return other.type.id == type.id; };
      if (!dynamic && member->has('1') && &*std::ranges::find_if(body.blocks, is_same) != &block)
        add_misuse(block.header, fmt::format("allows one block `{}` in {}", member->name, shown(place)));
      const Place inner{"block", type.id, nullptr, place.has_required && member->is_block()};
      if (!dynamic) compare_body(inner, block.body, known.inside(*member));
      for (const load::Block& content : block.body.blocks)
        if (dynamic && content.type.id == shared_.known.content)
          compare_body(inner, content.body, known.inside(*member));
    }
    // An unknown name probably stands in the place of the one that is missing.
    if (body.is_omitted() || !place.has_required || has_unknown) return;
    for (const IndexedMember& member : known.members())
      if (member.has('r') && std::ranges::count(present, member.name) == 0)
        add_misuse(body.range, fmt::format("requires the {} `{}` in {}", member.is_block() ? "block" : "argument",
                                           member.name, shown(place)));
  }

  void compare_values(const ModuleBody& body, InstId config, const IndexedBody& known) {
    if (body.inst(config).kind != OpKind::Object) return;
    for (uint32_t i = 0; i < body.inst(config).operand_count; ++i) {
      const std::optional<IndexedMember> member = known.find(text(body.fields(config)[i]));
      const InstId value = body.operand(config, i);
      if (member && body.inst(value).kind != OpKind::Blocks)
        compare_value(body, value, body.use_range(config, i), *member);
      else if (member && member->may_be_block())
        for (const uint32_t block : body.operand_indexes(value))
          compare_values(body, InstId(block), known.inside(*member));
    }
  }

  void compare_read(const Place& place, const ModuleBody& body, InstId read, const IndexedBody& known) {
    const std::string_view name = text(NameId(body.inst(read).payload));
    if (known.find(name)) return;
    IndexMismatch& mismatch =
        found_.emplace_back(IndexMismatch{MismatchSubject::Attribute, body.range(read),
                                          fmt::format("has no attribute `{}` in {}", name, shown(place)), name});
    for (const IndexedMember& member : known.members())
      if (mismatch.meant.empty() && may_be_meant(name, member.name)) mismatch.meant = member.name;
  }

 private:
  std::string_view text(NameId id) const { return shared_.names.text(id); }
  std::string shown(const Place& place) const { return fmt::format("{} `{}`", place.kind, text(place.name)); }

  void add_misuse(SourceRange range, std::string what) {
    found_.push_back({MismatchSubject::Use, range, std::move(what)});
  }

  // For the last mismatch, such as "True" or "ture".
  void guess_boolean(std::string_view written) {
    found_.back().name = written;
    for (const std::string_view word : {"true", "false"})
      if (is_respelling(written, word) || is_slip_of_value(written, word)) found_.back().meant = word;
  }

  void compare_value(const ModuleBody& body, InstId id, SourceRange range, const IndexedMember& member) {
    const Inst& inst = body.inst(id);
    const Value value = inst.kind == OpKind::Const
                            ? body.constant(id)
                            : Value::unknown(inst.type.valid() ? shared_.program.type(inst.type) : Type());
    if (value.is_null()) {
      if (member.has('r')) add_misuse(range, fmt::format("requires a value for `{}`", member.name));
    } else if (member.is_read_only()) {
      add_misuse(range, fmt::format("computes `{}`, which cannot be set", member.name));
    } else if (const std::optional<Type> type = member.plain_type(); type && !convert(value, *type).ok()) {
      add_misuse(range, fmt::format("needs the type `{}` for `{}`", type->to_string(), member.name));
      if (*type == Type::boolean() && value.kind() == ValueKind::String) guess_boolean(body.constant(id).as_string());
    }
  }

  std::string_view meant_member(const Place& place, const load::Body& body, const IndexedBody& known,
                                std::string_view name, bool is_block) {
    // Beside the argument that it resembles, a name is meant to be another one.
    const auto is_meant = [&](std::string_view other) {
      return may_be_meant(name, other) && body.find(shared_.names.find(other)) == nullptr;
    };
    for (const IndexedMember& member : known.members()) {
      const bool fits = is_block ? member.may_be_block() : body.json || !member.is_block();
      if (fits && !member.is_read_only() && is_meant(member.name)) return member.name;
    }
    const auto meant_row = [&](const auto& rows) {
      for (const auto& row : rows)
        if (row.presence == load::Presence::Optional && is_meant(row.name)) return row.name;
      return std::string_view();
    };
    if (place.language == nullptr) return {};
    return is_block ? meant_row(place.language->blocks) : meant_row(place.language->arguments);
  }

  // `block` is null for an argument.
  void add_unknown(const Place& place, const load::Body& body, const IndexedBody& known, const load::Name& written,
                   const load::Block* block) {
    const std::string_view name = text(written.id);
    found_.push_back({MismatchSubject::Argument, written.range,
                      fmt::format("has no {} `{}` in {}", block != nullptr ? "block" : "argument", name, shown(place)),
                      name, std::string(meant_member(place, body, known, name, block != nullptr)),
                      block != nullptr ? extent_of(*block) : SourceRange()});
  }

  Shared& shared_;
  std::vector<IndexMismatch> found_;
};

}  // namespace

bool IndexMismatch::covers(const IndexMismatch& other) const {
  if (subject == Subject::Type) return true;
  if (range == other.range) return subject != Subject::Use || text == other.text;
  return extent.valid() && extent.file == other.range.file && extent.begin <= other.range.begin &&
         other.range.end <= extent.end;
}

std::vector<IndexMismatch> compare_provider(Shared& shared, const load::ProviderConfig& provider,
                                            const IndexedNames& index) {
  IndexComparison comparison(shared);
  comparison.compare_body({"provider", provider.local_name.id, &load::schema::kProvider, false}, provider.config,
                          index.configuration());
  return comparison.take();
}

std::vector<IndexMismatch> compare_resource(Shared& shared, const ComparedResource& block, const IndexedNames& index) {
  const load::Resource& resource = block.resource;
  const std::optional<IndexedKind> kind = indexed_kind(resource.mode);
  if (!kind) return {};
  const std::string_view type = shared.names.text(resource.type.id);
  const IndexComparison::Place place{mode_text(resource.mode), resource.type.id, &language_of(*kind)};
  const std::optional<IndexedBody> known = index.type(*kind, type);
  if (!known)
    return {
        {MismatchSubject::Type, resource.type.range, fmt::format("has no {} of type `{}`", place.kind, type), type}};
  IndexComparison comparison(shared);
  comparison.compare_body(place, resource.config, *known);
  comparison.compare_values(block.body, block.body.operand(block.info.inst, 0), *known);
  for (const InstId read : block.reads.attributes) comparison.compare_read(place, block.body, read, *known);
  return comparison.take();
}

std::string meant_type(std::string_view type, load::ResourceMode mode, const IndexedNames& index) {
  // Providers often add the data source of a resource later.
  for (const IndexedKind other : {IndexedKind::Data, IndexedKind::Ephemeral, IndexedKind::Resource})
    if (index.type(other, type)) return {};
  std::string name = fmt::format("{}_", index.provider_name());
  const size_t prefix = name.size();
  for (const std::string_view known : index.short_types(indexed_kind(mode).value_or(IndexedKind::Resource)))
    if (may_be_meant(type, name.erase(prefix).append(known))) return name;
  return {};
}

}  // namespace pravo::lower
