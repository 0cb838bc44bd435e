#include "frontend/terraform/lower/index_check.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "frontend/terraform/load/schema.h"
#include "frontend/terraform/lower/scope.h"
#include "frontend/terraform/lower/suggestions.h"
#include "ir/base/isolation.h"
#include "ir/diagnostics/index.h"
#include "ir/schema/schema_index.h"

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
      for (size_t i = 0; i < module.resources.size(); ++i)
        check_resource(module.resources[i], body.resources[i].provider_address);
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
  };

  std::string_view text(NameId id) const { return shared_.names.text(id); }
  std::string shown(const Place& place) const { return fmt::format("{} `{}`", place.kind, text(place.name)); }
  // It reads the lock file, so it is asked only about a suspect.
  IndexFit fit(const Place& place) { return releases_.index_fit(place.address, place.index); }

  bool is_slip_of(const Place& place, std::string_view written, std::string_view name) {
    return is_slip(written, name, false) || (is_slip(written, name, true) && fit(place) == IndexFit::Close);
  }

  std::optional<IndexedNames> index_for(const std::string& address) {
    return shared_.provider_schema(address) == nullptr ? IndexedNames::of(address) : std::nullopt;
  }

  void check_provider(const load::ProviderConfig& provider, const std::string& address) {
    if (const std::optional<IndexedNames> index = index_for(address))
      check_body({address, *index, "provider", provider.local_name.id, &load::schema::kProvider}, provider.config,
                 index->configuration());
  }

  void check_resource(const load::Resource& resource, const std::string& address) {
    const std::optional<IndexedKind> kind = indexed_kind(resource.mode);
    const std::optional<IndexedNames> index = index_for(address);
    if (!kind || !index) return;
    const std::string_view type = text(resource.type.id);
    const Place place{address, *index, mode_text(resource.mode), resource.type.id, &language_of(*kind)};
    if (const std::optional<IndexedBody> known = index->type(*kind, type)) {
      check_body(place, resource.config, *known);
      return;
    }
    const auto [meant, fresh] = meant_types_.try_emplace(fmt::format("{} {} {}", address, place.kind, type));
    if (fresh) meant->second = meant_type(place, *kind);
    if (meant->second.empty()) return;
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
    for (const load::Attribute& attribute : body.attributes)
      if (!known.find(text(attribute.name.id))) report_unknown(place, body, known, attribute.name, false);
    for (const load::Block& block : body.blocks) {
      const bool dynamic = block.type.id == shared_.known.dynamic;
      if (dynamic && block.labels.size() != 1) continue;
      const load::Name& type = dynamic ? block.labels.front() : block.type;
      const std::optional<IndexedMember> member = known.find(text(type.id));
      if (!member) report_unknown(place, body, known, type, true);
      if (!member || !member->may_be_block()) continue;
      const Place inner{place.address, place.index, "block", type.id};
      if (!dynamic) check_body(inner, block.body, known.inside(*member));
      for (const load::Block& content : block.body.blocks)
        if (dynamic && content.type.id == shared_.known.content) check_body(inner, content.body, known.inside(*member));
    }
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

  void report_unknown(const Place& place, const load::Body& body, const IndexedBody& known, const load::Name& written,
                      bool is_block) {
    const std::string_view name = text(written.id);
    if (const std::string_view meant = meant_member(place, body, known, name, is_block); !meant.empty()) {
      suggest_name(shared_.diags.emit(written.range, diag::MisspeltArgument, indexed_release(place.address),
                                      is_block ? "block" : "argument", name, shown(place)),
                   shared_.sources, written.range, name, meant);
    } else if (!is_block && name.ends_with("_wo") && fit(place) != IndexFit::Later) {
      shared_.diags.emit(written.range, diag::UnknownWriteOnly, indexed_release(place.address), name, shown(place));
    }
  }

  Shared& shared_;
  UninstalledSchemas& releases_;
  std::map<std::string, std::string> meant_types_;  // the search reads all types of a provider
};

}  // namespace

void check_against_index(Shared& shared, UninstalledSchemas& releases) { IndexCheck(shared, releases).run(); }

}  // namespace pravo::lower
