#include "passes/leaks/indexed_arguments.h"

#include <optional>

#include "ir/schema/index_names.h"

namespace pravo::passes {

IndexedArgument find_indexed_argument(const Program& program, const ResourceInfo& info, std::string_view path,
                                      SchemaSource* schemas) {
  auto* releases = dynamic_cast<UninstalledSchemas*>(schemas);
  const std::optional<IndexedNames> index = IndexedNames::of(info.provider_address);
  if (releases == nullptr || !index || info.mode != ResourceMode::Managed) return IndexedArgument::Other;
  std::optional<IndexedBody> body = index->type(IndexedKind::Resource, program.text(info.type));
  for (size_t dot = path.find('.'); body && dot != std::string_view::npos; dot = path.find('.')) {
    const std::optional<IndexedMember> block = body->find(path.substr(0, dot));
    body = block && block->may_be_block() ? std::optional(body->inside(*block)) : std::nullopt;
    path.remove_prefix(dot + 1);
  }
  if (!body) return IndexedArgument::Other;
  if (const std::optional<IndexedMember> member = body->find(path))
    return member->is_write_only() ? IndexedArgument::WriteOnly : IndexedArgument::Other;
  return has_later_names(releases->index_fit(info.provider_address, *index)) ? IndexedArgument::Other
                                                                             : IndexedArgument::Missing;
}

}  // namespace pravo::passes
