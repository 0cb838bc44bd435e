// A write-only argument whose version is not written. A plan that would send it fails.
#include <algorithm>

#include "ir/diagnostics/passes.h"
#include "ir/program/walk.h"
#include "ir/schema/schema_index.h"
#include "passes/analysis/config_walk.h"
#include "passes/analysis/resource_schemas.h"
#include "passes/analysis/slice.h"
#include "passes/analysis/write_only.h"
#include "passes/lint/advise_parts.h"

namespace pravo::passes {

void advise_write_only(const Program& program, SchemaSource* installed, Diagnostics& diags) {
  IndexedSchemas schemas(installed);
  for (const auto& body : program.bodies)
    for (const ResourceInfo& info : body->resources) {
      if (info.mode != ResourceMode::Managed || !is_own_code(*body)) continue;
      const InstId config = body->operand(info.inst, 0);
      const auto for_each = [&](const SchemaBlock* schema, const auto& visit) {
        for_each_argument(
            program, *body, config, schema, [](InstId) { return true; }, visit);
      };
      // Most roots have none, and need no schema from the index.
      bool has_one = false;
      for_each(nullptr, [&](InstId object, uint32_t field, const SchemaBlock*, const std::string&) {
        has_one |= is_write_only_name(program.text(body->fields(object)[field]));
      });
      if (!has_one) continue;
      for_each(find_schema(program, info, &schemas), [&](InstId object, uint32_t field, const SchemaBlock* block,
                                                         const std::string& path) {
        const std::string name(program.text(body->fields(object)[field]));
        const InstId value = body->operand(object, field);
        const SchemaAttribute* version =
            block != nullptr && is_write_only(block, name) ? version_argument(*block, name) : nullptr;
        if (version == nullptr || (body->inst(value).kind == OpKind::Const && body->constant(value).is_null()) ||
            std::ranges::any_of(body->fields(object),
                                [&](NameId other) { return program.text(other) == version->name; }))
          return;
        diags.emit(body->use_range(object, field), diag::WriteOnlyVersionMissing, path + name, version->name)
            .address(resource_address(program, info));
      });
    }
}

}  // namespace pravo::passes
