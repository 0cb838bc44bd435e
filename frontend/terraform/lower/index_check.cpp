#include "frontend/terraform/lower/index_check.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "frontend/terraform/load/schema.h"
#include "frontend/terraform/lower/scope.h"
#include "frontend/terraform/lower/suggestions.h"
#include "ir/base/isolation.h"
#include "ir/diagnostics/index.h"
#include "ir/program/object_reads.h"
#include "ir/schema/schema_index.h"
#include "ir/value/convert.h"

namespace pravo::lower {

namespace {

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

class IndexCheck {
 public:
  IndexCheck(Shared& shared, UninstalledSchemas& releases) : shared_(shared), releases_(releases) {}

  void run() {
    for (uint32_t m = 0; m < shared_.configuration.modules.size(); ++m) {
      cancellation_point();
      const load::Module& module = shared_.configuration.modules[m];
      const ModuleBody& body = shared_.program.body(ModuleId(m));
      for (size_t i = 0; i < module.providers.size(); ++i)
        check_provider(module.providers[i], body.providers[i].address);
      body_ = &body;
      const std::vector<ObjectReads> reads = find_object_reads(shared_.program, body);
      for (size_t i = 0; i < module.resources.size(); ++i)
        check_resource(module.resources[i], body.resources[i], reads[i]);
    }
  }

 private:
  // The provider of a block, and the block whose body is checked.
  struct Place {
    const std::string& address;
    const IndexedNames& index;
    std::string_view kind;
    NameId name;
    const load::BodySchema* language = nullptr;  // null in a nested block
    bool has_required = true;                    // false for a provider, which also reads the environment
  };

  std::string_view text(NameId id) const { return shared_.names.text(id); }
  std::string shown(const Place& place) const { return fmt::format("{} `{}`", place.kind, text(place.name)); }
  // It reads the lock file, so it is asked only about a suspect.
  IndexFit fit(const Place& place) { return releases_.index_fit(place.address, place.index); }

  bool is_slip_of(const Place& place, std::string_view written, std::string_view name) {
    // A major release may respell a name, as `behavior` to `behaviour`, but hardly by swapping two letters.
    if (is_slip(written, name, false))
      return fit(place) != IndexFit::LaterMajor || std::ranges::is_permutation(written, name);
    return is_slip(written, name, true) && fit(place) != IndexFit::EarlierMajor && !has_later_names(fit(place));
  }

  // A later release may well have a new name.
  void report_absent(const Place& place, SourceRange range, const std::string& what) {
    if (fit(place) == IndexFit::Covered) report_misfit(place, range, "has no " + what);
  }

  void report_misfit(const Place& place, SourceRange range, const std::string& text) {
    if (fit(place) == IndexFit::Covered || fit(place) == IndexFit::Allowed || fit(place) == IndexFit::LaterMinor)
      shared_.diags.emit(range, diag::SchemaMismatch, indexed_release(place.address), text);
  }

  std::optional<IndexedNames> index_for(const std::string& address) {
    return shared_.provider_schema(address) == nullptr ? IndexedNames::of(address) : std::nullopt;
  }

  void check_provider(const load::ProviderConfig& provider, const std::string& address) {
    if (const std::optional<IndexedNames> index = index_for(address))
      check_body({address, *index, "provider", provider.local_name.id, &load::schema::kProvider, false},
                 provider.config, index->configuration());
  }

  void check_resource(const load::Resource& resource, const ResourceInfo& info, const ObjectReads& reads) {
    const std::string& address = info.provider_address;
    const std::optional<IndexedKind> kind = indexed_kind(resource.mode);
    const std::optional<IndexedNames> index = index_for(address);
    if (!kind || !index) return;
    const std::string_view type = text(resource.type.id);
    const Place place{address, *index, mode_text(resource.mode), resource.type.id, &language_of(*kind)};
    if (const std::optional<IndexedBody> known = index->type(*kind, type)) {
      check_body(place, resource.config, *known);
      check_values(place, body_->operand(info.inst, 0), *known);
      for (const InstId read : reads.attributes) check_read(place, read, *known);
      return;
    }
    const auto [meant, fresh] = meant_types_.try_emplace(fmt::format("{} {} {}", address, place.kind, type));
    if (fresh) meant->second = meant_type(place, *kind);
    if (meant->second.empty())
      return report_absent(place, resource.type.range, fmt::format("{} of type `{}`", place.kind, type));
    suggest_name(
        shared_.diags.emit(resource.type.range, diag::MisspeltType, indexed_release(address), place.kind, type),
        shared_.sources, resource.type.range, type, meant->second);
  }

  std::string meant_type(const Place& place, IndexedKind kind) {
    const std::string_view type = text(place.name);
    // Providers often add the data source of a resource later.
    for (const IndexedKind other : {IndexedKind::Data, IndexedKind::Ephemeral, IndexedKind::Resource})
      if (place.index.type(other, type)) return {};
    std::string name = fmt::format("{}_", place.index.provider_name());
    const size_t prefix = name.size();
    for (const std::string_view known : place.index.short_types(kind))
      if (is_slip_of(place, type, name.erase(prefix).append(known))) return name;
    return {};
  }

  void check_body(const Place& place, const load::Body& body, const IndexedBody& known) {
    std::vector<std::string_view> present;  // or meant
    for (const load::Attribute& attribute : body.attributes) {
      const std::optional<IndexedMember> member = known.find(text(attribute.name.id));
      present.push_back(member ? member->name : report_unknown(place, body, known, attribute.name, false));
      if (member && member->is_block() && !body.json)
        report_misfit(place, attribute.name.range, fmt::format("takes `{}` as a block, without `=`", member->name));
    }
    for (const load::Block& block : body.blocks) {
      const bool dynamic = block.type.id == shared_.known.dynamic;
      if (dynamic && block.labels.size() != 1) continue;
      const load::Name& type = dynamic ? block.labels.front() : block.type;
      const std::optional<IndexedMember> member = known.find(text(type.id));
      present.push_back(member ? member->name : report_unknown(place, body, known, type, true));
      // A list of objects of any other type may be written as blocks too.
      if (member && (member->plain_type() || member->has('a')))
        report_misfit(place, type.range, fmt::format("takes `{}` as an argument, with `=`", member->name));
      if (!member || !member->may_be_block()) continue;
      const auto is_same = [&](const load::Block& other) { return other.type.id == type.id; };
      if (!dynamic && member->has('1') && &*std::ranges::find_if(body.blocks, is_same) != &block)
        report_misfit(place, block.header, fmt::format("allows one block `{}` in {}", member->name, shown(place)));
      const Place inner{place.address, place.index, "block",
                        type.id,       nullptr,     place.has_required && member->is_block()};
      if (!dynamic) check_body(inner, block.body, known.inside(*member));
      for (const load::Block& content : block.body.blocks)
        if (dynamic && content.type.id == shared_.known.content) check_body(inner, content.body, known.inside(*member));
    }
    if (!body.is_omitted() && place.has_required) check_required(place, body.range, known, present);
  }

  // `present` has an empty name for each that the index lacks.
  void check_required(const Place& place, SourceRange range, const IndexedBody& known,
                      const std::vector<std::string_view>& present) {
    std::vector<IndexedMember> missing = known.members();
    std::erase_if(missing, [](const IndexedMember& member) { return !member.has('r'); });
    const size_t given = std::erase_if(
        missing, [&](const IndexedMember& member) { return std::ranges::count(present, member.name) > 0; });
    if (missing.empty() || fit(place) == IndexFit::Unstated || fit(place) == IndexFit::Superset) return;
    // In another release, the unknown name may take the place of the required one.
    if (fit(place) != IndexFit::Covered && std::ranges::count(present, std::string_view()) > 0) return;
    // A major release often makes an argument required, but hardly all of a type's.
    if (fit(place) == IndexFit::EarlierMajor && (given > 0 || missing.size() == 1 || place.language == nullptr)) return;
    for (const IndexedMember& member : missing)
      shared_.diags.emit(range, diag::SchemaMismatch, indexed_release(place.address),
                         fmt::format("requires the {} `{}` in {}", member.is_block() ? "block" : "argument",
                                     member.name, shown(place)));
  }

  // The built-in tls has the write-only keys that were added after the indexed release.
  bool is_builtin_argument(const Place& place, std::string_view name) {
    const ProviderSchema* builtin =
        place.language == &load::schema::kResource ? releases_.find(place.address) : nullptr;
    const Schema* type = builtin == nullptr ? nullptr : builtin->resources.find(text(place.name));
    return type != nullptr && std::ranges::any_of(type->block.attributes, [&](const SchemaAttribute& attribute) {
             return attribute.name == name;
           });
  }

  void check_values(const Place& place, InstId config, const IndexedBody& known) {
    if (body_->inst(config).kind != OpKind::Object) return;
    for (uint32_t i = 0; i < body_->inst(config).operand_count; ++i) {
      const std::optional<IndexedMember> member = known.find(text(body_->fields(config)[i]));
      const InstId value = body_->operand(config, i);
      if (member && body_->inst(value).kind != OpKind::Blocks)
        check_value(place, value, body_->use_range(config, i), *member);
      else if (member && member->may_be_block())
        for (const uint32_t block : body_->operand_indexes(value))
          check_values(place, InstId(block), known.inside(*member));
    }
  }

  void check_value(const Place& place, InstId id, SourceRange range, const IndexedMember& member) {
    const Inst& inst = body_->inst(id);
    const Value value = inst.kind == OpKind::Const
                            ? body_->constant(id)
                            : Value::unknown(inst.type.valid() ? shared_.program.type(inst.type) : Type());
    if (value.is_null()) {
      if (member.has('r')) report_misfit(place, range, fmt::format("requires a value for `{}`", member.name));
    } else if (member.is_read_only()) {
      report_misfit(place, range, fmt::format("computes `{}`, which cannot be set", member.name));
    } else if (const std::optional<Type> type = member.plain_type(); type && !convert(value, *type).ok()) {
      report_misfit(place, range, fmt::format("needs the type `{}` for `{}`", type->to_string(), member.name));
    }
  }

  void check_read(const Place& place, InstId read, const IndexedBody& known) {
    const std::string_view name = text(NameId(body_->inst(read).payload));
    if (known.find(name)) return;
    const SourceRange range = body_->range(read);
    const std::string what = fmt::format("attribute `{}` in {}", name, shown(place));
    for (const IndexedMember& member : known.members())
      if (is_slip_of(place, name, member.name))
        return suggest_name(
            shared_.diags.emit(range, diag::SchemaMismatch, indexed_release(place.address), "has no " + what),
            shared_.sources, range, name, member.name);
    report_absent(place, range, what);
  }

  std::string_view meant_member(const Place& place, const load::Body& body, const IndexedBody& known,
                                std::string_view name, bool is_block) {
    // Beside the argument that it resembles, a name is meant to be another one.
    const auto is_meant = [&](std::string_view other) {
      return is_slip_of(place, name, other) && body.find(shared_.names.find(other)) == nullptr;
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

  // Returns the name that was meant, if any.
  std::string_view report_unknown(const Place& place, const load::Body& body, const IndexedBody& known,
                                  const load::Name& written, bool is_block) {
    const std::string_view name = text(written.id);
    if (fit(place) != IndexFit::Covered && is_builtin_argument(place, name)) return {};
    const std::string_view meant = meant_member(place, body, known, name, is_block);
    if (!meant.empty()) {
      suggest_name(shared_.diags.emit(written.range, diag::MisspeltArgument, indexed_release(place.address),
                                      is_block ? "block" : "argument", name, shown(place)),
                   shared_.sources, written.range, name, meant);
    } else if (!is_block && name.ends_with("_wo") && !has_later_names(fit(place))) {
      shared_.diags.emit(written.range, diag::UnknownWriteOnly, indexed_release(place.address), name, shown(place));
    } else {
      report_absent(place, written.range,
                    fmt::format("{} `{}` in {}", is_block ? "block" : "argument", name, shown(place)));
    }
    return meant;
  }

  Shared& shared_;
  UninstalledSchemas& releases_;
  const ModuleBody* body_ = nullptr;
  std::map<std::string, std::string> meant_types_;  // the search reads all types of a provider
};

}  // namespace

void check_against_index(Shared& shared, UninstalledSchemas& releases) { IndexCheck(shared, releases).run(); }

}  // namespace pravo::lower
