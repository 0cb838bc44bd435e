#include "passes/leaks/indexed_arguments.h"

#include <optional>

#include "ir/schema/index_match.h"

namespace pravo::passes {

IndexedArgument find_indexed_argument(const Program& program, const ResourceInfo& info, std::string_view path,
                                      SchemaSource* schemas) {
  auto* releases = dynamic_cast<UninstalledSchemas*>(schemas);
  const IndexMatch* match = releases == nullptr ? nullptr : releases->index_match(info.provider_address);
  if (match == nullptr || info.mode != ResourceMode::Managed) return IndexedArgument::Other;
  const size_t name = path.rfind('.') + 1;
  const auto body_in = [&](const IndexedNames& names) {
    const std::optional<IndexedBody> type = names.type(IndexedKind::Resource, program.text(info.type));
    return type ? type->block_at(path.substr(0, name)) : std::nullopt;
  };
  // The index only prevents an error here, so the newest release counts too.
  for (const IndexedNames& names : {match->names, match->others.empty() ? match->names : match->others.front().names})
    if (const std::optional<IndexedBody> body = body_in(names))
      if (const std::optional<IndexedMember> member = body->find(path.substr(name)); member && member->is_write_only())
        return IndexedArgument::WriteOnly;
  const std::optional<IndexedBody> body = body_in(match->names);
  return body && !body->find(path.substr(name)) && !match->is_distant ? IndexedArgument::Missing
                                                                      : IndexedArgument::Other;
}

}  // namespace pravo::passes
