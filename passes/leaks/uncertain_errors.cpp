#include "passes/leaks/uncertain_errors.h"

#include <set>
#include <utility>
#include <vector>

#include "ir/diagnostics/lower.h"
#include "ir/program/walk.h"
#include "passes/leaks/always_sensitive.h"

namespace pravo::passes {

namespace {

// By file and end: the error of an attribute covers only the last step of its instruction.
using DoubtedPlaces = std::set<std::pair<FileId, uint32_t>>;

std::pair<FileId, uint32_t> doubted_place(SourceRange range) { return {range.file, range.end}; }

void drop_proved_exposures(const ModuleBody& body, ModuleId module, AlwaysSensitive& always, DoubtedPlaces& places) {
  for (const InstId id : top_insts(body)) {
    const Inst& inst = body.inst(id);
    // A run accepts a `dynamic` block over a sensitive collection.
    const bool is_use = inst.kind == OpKind::Use && static_cast<UseKind>(inst.flags) != UseKind::BlockExpand;
    if (!is_use && inst.kind != OpKind::Output && !is_expand(inst.kind)) continue;
    const auto place = places.find(doubted_place(body.use_range(id, 0)));
    const bool is_import_id = is_use && static_cast<UseKind>(inst.flags) == UseKind::ImportId;
    if (place != places.end() && (!is_import_id || always.has_instance(module, inst.domain)) &&
        always.proves(module, body.operand(id, 0), inst.kind == OpKind::Output || is_import_id))
      places.erase(place);
  }
}

// Walks over what every run evaluates, and so enters no region.
void drop_evaluated_attributes(const ModuleBody& body, ModuleId module, AlwaysSensitive& always,
                               DoubtedPlaces& places) {
  std::vector<InstId> stack;
  for (const InstId id : top_insts(body)) {
    const OpKind kind = body.inst(id).kind;
    if ((kind == OpKind::Local || kind == OpKind::Output || kind == OpKind::ModuleArg || kind == OpKind::Resource ||
         kind == OpKind::Data || kind == OpKind::Use || is_expand(kind)) &&
        always.has_instance(module, body.inst(id).domain))
      stack.push_back(body.operand(id, 0));
  }
  std::vector<bool> seen(body.insts.size());
  while (!stack.empty()) {
    const InstId id = stack.back();
    stack.pop_back();
    const Inst& inst = body.inst(id);
    if (seen[id.index] || resource_of(body, id) != nullptr) continue;
    seen[id.index] = true;
    if (inst.kind == OpKind::Attr) places.erase(doubted_place(body.range(id)));
    const bool is_logical = inst.kind == OpKind::Binary && (static_cast<BinaryOp>(inst.payload) == BinaryOp::And ||
                                                            static_cast<BinaryOp>(inst.payload) == BinaryOp::Or);
    if (!is_logical)
      for (const uint32_t operand : body.operand_indexes(id)) stack.emplace_back(operand);
  }
}

}  // namespace

std::vector<Diagnostic> uncertain_errors(const Program& program, SchemaSource* schemas, std::vector<Diagnostic> errors,
                                         const std::map<NameId, Value>* inputs) {
  // The passes report the other kinds only for code that every run evaluates.
  std::erase_if(errors, [](const Diagnostic& d) {
    return !d.kind.has(diag::kSensitiveLeak) && d.kind != diag::NoAttributes.kind &&
           d.kind != diag::NoSuchAttribute.kind;
  });
  if (errors.empty()) return {};
  std::set<FileId> files;
  for (const auto& body : program.bodies)
    for (const InstId id : top_insts(*body)) files.insert(body->range(id).file);
  DoubtedPlaces exposures;
  DoubtedPlaces attributes;
  const auto places_of = [&](const Diagnostic& d) -> DoubtedPlaces& {
    return d.kind.has(diag::kSensitiveLeak) ? exposures : attributes;
  };
  for (const Diagnostic& d : errors)
    if (d.range.valid() && files.contains(d.range.file)) places_of(d).insert(doubted_place(d.range));

  const ModuleIndex modules = index_modules(program);
  AlwaysSensitive always(program, modules, schemas, inputs);
  for (const ModuleId module : modules.bottom_up) {
    if (!exposures.empty()) drop_proved_exposures(program.body(module), module, always, exposures);
    if (!attributes.empty()) drop_evaluated_attributes(program.body(module), module, always, attributes);
  }
  std::erase_if(errors, [&](const Diagnostic& d) { return !places_of(d).contains(doubted_place(d.range)); });
  return errors;
}

}  // namespace pravo::passes
