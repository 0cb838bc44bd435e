// The walk back through loops and instances. Where the text tells elements apart (passes/marks/mark_elements.h), it
// goes on with the elements that can have brought the mark, and with nothing of the others.
#include <algorithm>

#include <fmt/format.h>

#include "ir/program/walk.h"
#include "passes/trace/cue_steps.h"
#include "passes/trace/mark_walk.h"

namespace pravo::passes {

uint32_t MarkWalk::bound_around(InstId id, uint32_t from) const {
  auto is_around = [&](InstId owner) {
    if (is_expand(body().inst(owner).kind)) return body().inst(id).domain == owner;
    const Region& region = body().region(RegionId(body().inst(owner).payload));
    return !(id < region.begin) && id < region.end;
  };
  while (from != kNoRow && !is_around(bounds_[from].owner)) from = bounds_[from].outer;
  return from;
}

const std::vector<uint32_t>* MarkWalk::instances_around(ModuleId module, InstId id) {
  const ModuleBody& body = program_.body(module);
  const InstId expand = body.inst(id).domain;
  if (!expand.valid() || !is_expand(body.inst(expand).kind)) return nullptr;
  auto [at, fresh] = instance_rows_.try_emplace({module, expand});
  if (fresh)
    if (auto parts = explainer_.elements(module).instances(expand))
      for (LoopPart& part : *parts) at->second.push_back(add_bound(expand, std::move(part), {}, kNoRow));
  return at->second.empty() ? nullptr : &at->second;
}

uint32_t MarkWalk::add_bound(InstId owner, LoopPart part, std::vector<FieldKey> others, uint32_t outer) {
  auto raw = [](const std::optional<FieldKey>& key) { return key ? key->raw() : kNoRow; };
  const auto index = static_cast<uint32_t>(part.index);
  auto [at, fresh] = bound_rows_.try_emplace({owner.index, raw(part.source), raw(part.result), index, outer},
                                             static_cast<uint32_t>(bounds_.size()));
  if (fresh) bounds_.push_back({owner, std::move(part), std::move(others), outer});
  return at->second;
}

// A for or a splat: its region yields values, or keys and values, and a filter.
void MarkWalk::loop(InstId id, const Demand& demand) {
  const Inst& inst = body().inst(id);
  InstId yield = body().region(RegionId(inst.payload)).yield;
  bool keyed = inst.kind == OpKind::ForObject;
  uint32_t value = keyed ? 1 : 0;
  std::string_view word = inst.kind == OpKind::Splat ? "splat" : "for";
  if (demand.wants_own()) {
    follow(body().operand(id, 0), Demand::own(),
           is_cue_arm(program_, body(), id)
               ? Via()
               : text(fmt::format("iterated over by `{}`", word), body().use_range(id, 0)));
    if (keyed) follow(body().operand(yield, 0), Demand::anywhere(), here("as a key of the `for` expression"));
    if (body().inst(yield).operand_count > value + 1)
      follow_choice(body().operand(yield, value + 1), here("in the `if` clause of the `for` expression"));
  }
  if (!demand.path.empty() || demand.deep) loop_values(id, demand);
}

void MarkWalk::loop_values(InstId id, const Demand& demand) {
  const Inst& inst = body().inst(id);
  InstId yield = body().region(RegionId(inst.payload)).yield;
  const uint32_t value = inst.kind == OpKind::ForObject ? 1 : 0;
  const InstId yielded = body().operand(yield, value);
  Demand element = demand.path.empty() ? Demand::anywhere() : demand.of_child();
  if ((inst.flags & kGrouped) != 0) element = element.path.empty() ? Demand::anywhere() : element.of_child();
  Via via = inst.kind == OpKind::Splat || is_cue_arm(program_, body(), id)
                ? Via{}
                : text("in the result of the `for` expression", body().use_range(yield, value));

  const InstId source = body().operand(id, 0);
  MarkTreeId tree = explainer_.concrete(current_.context, facts_.at(current_.module, source));
  const TypeId type = body().inst(source).type;
  const TypeKind kind = type.valid() ? program_.type(type).kind() : TypeKind::Dynamic;
  const bool sequence = kind == TypeKind::List || kind == TypeKind::Set || kind == TypeKind::Tuple;
  std::optional<LoopParts> all = with_elements(
      [&](ElementConstants& elements) { return elements.parts(id, facts_.trees[tree].fields, sequence); });
  if (!all) {
    follow(yielded, std::move(element), std::move(via));
    return;
  }
  std::vector<FieldKey> named;
  for (const LoopPart& part : all->parts)
    if (part.source) named.push_back(*part.source);
  for (LoopPart& part : all->parts) {
    bool elsewhere = !demand.path.empty() && demand.path[0] && part.result && *part.result != *demand.path[0];
    if (part.dropped || elsewhere) continue;
    uint32_t bound = add_bound(id, std::move(part), named, current_.bound);
    follow_in(current_.context, current_.module, yielded, element, via, bound_around(yielded, bound));
  }
}

// One instance of a block that is repeated, or all of them.
void MarkWalk::instances(InstId id, const Demand& demand) {
  const InstId target = body().operand(id, 0);
  const InstId expand = body().inst(target).domain;
  auto follow_part = [&](LoopPart part, Demand of_instance) {
    uint32_t bound = add_bound(expand, std::move(part), {}, kNoRow);
    follow_in(current_.context, current_.module, target, std::move(of_instance), {}, bound);
  };
  if (body().inst(id).kind == OpKind::At) {
    const InstId key = body().operand(id, 1);
    std::optional<LoopPart> part;
    if (expand.valid())
      part = with_elements([&](ElementConstants& elements) { return elements.instance(expand, key); });
    if (part)
      follow_part(std::move(*part), demand);
    else
      follow(target, demand, {});
    if (demand.wants_own()) follow_choice(key, here("selected by the key"));
    return;
  }
  if (demand.path.empty() && !demand.deep) return;
  Demand of_instance = demand.path.empty() ? Demand::anywhere() : demand.of_child();
  std::optional<std::vector<LoopPart>> parts;
  if (expand.valid()) parts = with_elements([&](ElementConstants& elements) { return elements.instances(expand); });
  if (!parts) {
    follow(target, std::move(of_instance), {});
    return;
  }
  for (LoopPart& part : *parts)
    if (demand.path.empty() || !demand.path[0] || part.result == demand.path[0])
      follow_part(std::move(part), of_instance);
}

// each: an element of what a loop or an expansion iterates over.
void MarkWalk::bound(InstId id, const Demand& demand) {
  InstId owner = body().operand(id, 0);
  const Inst& inst = body().inst(owner);
  if (inst.operand_count == 0) return;
  const InstId source = body().operand(owner, 0);
  Via via;
  if (inst.kind == OpKind::ExpandForEach) via = text("as `each.value`", body().use_range(owner, 0));
  uint32_t row = current_.bound;
  while (row != kNoRow && bounds_[row].owner != owner) row = bounds_[row].outer;
  if (row != kNoRow && bounds_[row].part.source) {
    follow(source, demand.of_raw_parent(bounds_[row].part.source), via);
    return;
  }
  if (row != kNoRow && !bounds_[row].others.empty()) {
    // Any child but those that are looked at on their own.
    MarkTreeId tree = explainer_.concrete(current_.context, facts_.at(current_.module, source));
    const MarkFields fields = facts_.trees[tree].fields;
    const std::vector<FieldKey>& others = bounds_[row].others;
    for (const auto& [key, child] : fields)
      if (std::find(others.begin(), others.end(), key) == others.end()) follow(source, demand.of_raw_parent(key), via);
    if (facts_.trees.is_clean(facts_.trees[tree].each)) return;
  }
  // What is no list is a splat's one element.
  if (!follow(source, demand.of_raw_parent(std::nullopt), via) && inst.kind == OpKind::Splat)
    follow(source, demand.without_own(), via);
}

}  // namespace pravo::passes
