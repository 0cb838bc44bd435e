#include "ir/program/object_reads.h"

#include "ir/program/walk.h"

namespace pravo {

namespace {

// A splat wraps the map of `for_each` in a list.
bool iterates_instances(const ModuleBody& body, OpKind user, HeldObjects held) {
  if (!held.is_collection) return false;
  if (user == OpKind::Splat) return body.inst(held.resource->expand).kind == OpKind::ExpandCount;
  return user == OpKind::ForList || user == OpKind::ForObject || user == OpKind::ExpandForEach;
}

bool reads_no_attribute(const Program& program, const ModuleBody& body, InstId id, HeldObjects held) {
  const Inst& user = body.inst(id);
  if (user.kind == OpKind::Call) return held.is_collection && program.text(NameId(user.payload)) == "length";
  return user.kind == OpKind::At || user.kind == OpKind::Collect || user.kind == OpKind::Use ||
         iterates_instances(body, user.kind, held);
}

}  // namespace

HeldObjects held_objects(const ModuleBody& body, InstId id) {
  if (const ResourceInfo* resource = resource_of(body, id)) return {resource};
  const OpKind kind = body.inst(id).kind;
  if (kind == OpKind::At || kind == OpKind::Collect)
    return {resource_of(body, body.operand(id, 0)), kind == OpKind::Collect};
  if (kind != OpKind::Each) return {};
  const InstId loop = body.operand(id, 0);
  const InstId source = body.operand(loop, 0);
  const HeldObjects held = body.inst(source).kind == OpKind::Collect ? held_objects(body, source) : HeldObjects();
  return {held.resource != nullptr && iterates_instances(body, body.inst(loop).kind, held) ? held.resource : nullptr};
}

std::vector<ObjectReads> find_object_reads(const Program& program, const ModuleBody& body) {
  std::vector<ObjectReads> out(body.resources.size());
  body.insts.each([&](InstId id, const Inst& user) {
    for (const uint32_t operand : body.operand_indexes(id)) {
      const HeldObjects held = held_objects(body, InstId(operand));
      if (held.resource == nullptr) continue;
      ObjectReads& reads = out[body.inst(held.resource->inst).payload];
      if (user.kind == OpKind::Attr && !held.is_collection)
        reads.attributes.push_back(id);
      else
        reads.escapes |= !reads_no_attribute(program, body, id, held);
    }
  });
  return out;
}

}  // namespace pravo
