#include "runtime/exec/plan/quirks.h"

#include <algorithm>

#include "runtime/plan/rules.h"

namespace pravo::runtime {

namespace {

// Whether `id` is taken from the attribute `block` of a resource, through locals, loops and calls such as `one`.
bool is_taken_from(const Program& program, const ModuleBody& body, InstId id, InstId resource, std::string_view block) {
  constexpr unsigned kMostSteps = 32;
  bool passes_block = false;
  for (unsigned step = 0; step < kMostSteps && id.valid() && body.inst(id).operand_count > 0; ++step) {
    if (id == resource) return passes_block;
    passes_block |= body.inst(id).kind == OpKind::Attr && program.text(NameId(body.inst(id).payload)) == block;
    id = body.operand(id, 0);
  }
  return false;
}

}  // namespace

void warn_of_surprising_change(const PlanParts& parts, NodeIndex resource, const InstanceChange& change,
                               const Value& config) {
  const ResourceInfo& info = parts.graph.info(resource);
  if (change.action == Action::DeleteThenCreate && parts.graph.create_before_destroy(resource) &&
      !parts.selection.creates_before_destroy(resource))
    parts.quirks.report(info.range, {}, Quirk::UninheritedOrder, change.address.resource.static_text());
  if (change.action != Action::NoOp && change.action != Action::Update) return;
  if (const auto part = ignored_by_accident(change.before, config, info.ignore_changes); !part.empty())
    parts.quirks.report(info.lifecycle_range.value_or(info.range), change.address.resource.static_text(),
                        Quirk::IgnoredParent, path_to_string(part).substr(1));
}

void warn_of_nulls_in_sets(const PlanParts& parts, const Task& read, const SchemaBlock& schema, const Value& planned) {
  const Program& program = parts.context.program;
  const ModuleBody& body = read.module->body();
  for (const SchemaNestedBlock& nested : schema.blocks) {
    const Value* blocks = planned.is_compound() ? planned.find(nested.name) : nullptr;
    if (blocks == nullptr || blocks->kind() != ValueKind::Set) continue;
    for (const SchemaAttribute& attribute : nested.block.attributes) {
      const auto lacks_it = [&](const Value& block) {
        return block.is_compound() && block.find(attribute.name)->is_null();
      };
      if (!attribute.computed || std::ranges::none_of(blocks->elements(), lacks_it)) continue;
      for (InstId id(0); id.index < body.insts.size(); ++id.index)
        if (body.inst(id).kind == OpKind::Attr && program.text(NameId(body.inst(id).payload)) == attribute.name &&
            is_taken_from(program, body, id, body.resources[read.item].inst, nested.name))
          parts.quirks.report(body.range(id), read.module->path->text(), Quirk::NullInUnreadSet, attribute.name);
    }
  }
}

}  // namespace pravo::runtime
