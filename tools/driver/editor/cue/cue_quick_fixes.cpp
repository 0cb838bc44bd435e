#include "tools/driver/editor/cue/cue_quick_fixes.h"

#include <fmt/format.h>
#include <llvm/ADT/STLExtras.h>

#include "frontend/cue/eval/fields.h"
#include "frontend/cue/gen/schema_writer.h"
#include "tools/driver/editor/cue/cue_objects.h"
#include "tools/driver/editor/missing_arguments.h"
#include "tools/driver/secrets/cue_values.h"

namespace pravo::driver::editor {

std::optional<QuickFix> cue_missing_arguments_fix(CueModel& model, const CueIndex& index, SourceRange at) {
  cue::Context& cx = model.context();
  for (const CueName& name : llvm::reverse(index.names())) {
    if (name.role != CueName::Role::Field || name.range.file != at.file || at.begin < name.node->range.begin ||
        name.node->range.end < at.end)
      continue;
    cue::Vertex& object = cue_view(cx, *name.value);
    const SchemaBlock* schema = object.is_object ? cue_schema(model, object).block : nullptr;
    const cue::Node* literal = last_struct_literal(*name.node->as<cue::syntax::Field>().value);
    if (schema == nullptr || literal == nullptr || !model.sources().text(literal->range).starts_with('{')) continue;
    std::vector<std::string> lines;
    for (const SchemaAttribute& attribute : schema->attributes)
      if (const cue::Vertex* given = cue::find_arc(object, cx.syntax.regular(attribute.name));
          attribute.required && (given == nullptr || index.declarations_of(*given).empty()))
        lines.push_back(fmt::format("{}: {}", attribute.name, cue::gen::type_text(attribute.type)));
    if (lines.empty()) break;
    const uint32_t inside = literal->range.begin + 1;
    return QuickFix{missing_arguments_title(lines.size(), lines[0].substr(0, lines[0].find(':'))),
                    {{model.location({at.file, inside, inside}),
                      lines_after_brace(model.sources().text(at.file), inside, lines, "\t")}}};
  }
  return std::nullopt;
}

}  // namespace pravo::driver::editor
