// Elements of loops and instances of blocks that are looked at one by one: what is known of one element of the source
// is known of one element of the result. The region of a loop, or what is over an expansion, is computed anew for each.
#include <algorithm>
#include <map>

#include "ir/program/walk.h"
#include "passes/marks/mark_transfer.h"

namespace pravo::passes {

bool BodyMarks::spend(size_t insts) {
  if (insts > work_left_) return false;
  work_left_ -= insts;
  return true;
}

std::optional<FieldKey> BodyMarks::chosen(MarkTreeId value, InstId key) {
  if (body_.inst(key).kind == OpKind::Const) return constant_key(*program_.names, body_.constant(key));
  const MarkNode& node = trees_[value];
  bool told_apart = !node.fields.empty() || !node.symbols.empty();
  return told_apart ? elements_.key(key) : std::nullopt;
}

MarkTreeId BodyMarks::elementwise(InstId loop, MarkTreeId joined) {
  if (trees_.is_clean(joined)) return joined;
  const InstId from = body_.operand(loop, 0);
  const MarkTreeId source = operand_tree(loop, 0);
  std::optional<LoopParts> all = elements_.parts(loop, trees_[source].fields, is_sequence(from));
  if (!all) return joined;
  const Region& region = body_.region(RegionId(body_.inst(loop).payload));
  if (!spend((all->parts.size() + 1) * (region.end.index - region.begin.index))) return joined;

  MarkTreeId others = trees_.below(source);
  for (const LoopPart& part : all->parts)
    if (part.source) others = trees_.without_child(others, *part.source);
  const bool object = body_.inst(loop).kind == OpKind::ForObject;
  const uint32_t value = object ? 1 : 0;
  const bool filtered = body_.inst(region.yield).operand_count > value + 1;
  auto compute_anew = [&] {
    for (uint32_t i = region.begin.index; i < region.end.index; ++i) states_[i] = State::New;
    compute(region.yield);
  };

  MarkTreeId own = trees_.own(source);
  std::map<FieldKey, MarkTreeId> fields;
  MarkTreeId rest = trees_.clean();
  for (const LoopPart& part : all->parts) {
    bindings_[loop] = part.source ? trees_.raw_child(source, *part.source) : trees_.raw_any_child(others);
    elements_.bind(loop, part);
    compute_anew();
    elements_.release(part);
    // An element that is left out was looked at all the same.
    if (filtered) own = trees_.join(own, trees_.deep(operand_tree(region.yield, value + 1)));
    MarkTreeId tree = trees_.clean();
    if (!part.dropped) {
      if (object) own = trees_.join(own, trees_.deep(operand_tree(region.yield, 0)));
      tree = operand_tree(region.yield, value);
      if ((body_.inst(loop).flags & kGrouped) != 0) tree = trees_.with_each(tree);
    }
    if (!part.result)
      rest = trees_.join(rest, tree);
    else if (auto [at, fresh] = fields.emplace(*part.result, tree); !fresh)
      at->second = trees_.join(at->second, tree);
  }
  bindings_.erase(loop);
  // The table keeps what holds for every element.
  compute_anew();
  if (!all->distinct)
    for (auto& [key, tree] : fields) tree = trees_.join(tree, rest);
  return trees_.join(own, trees_.make(MarkSet::None, MarkFields(fields.begin(), fields.end()), rest));
}

const std::vector<InstId>& BodyMarks::over_domain(InstId expand) {
  if (domains_.empty())
    for (uint32_t i = 0; i < body_.insts.size(); ++i)
      if (InstId domain = body_.inst(InstId(i)).domain; domain.valid() && included_[i])
        domains_[domain].push_back(InstId(i));
  return domains_[expand];
}

void BodyMarks::bind_instance(InstId expand, const LoopPart& part) {
  MarkTreeId element = trees_.clean();
  if (body_.inst(expand).kind == OpKind::ExpandForEach) {
    MarkTreeId source = operand_tree(expand, 0);
    element = part.source ? trees_.raw_child(source, *part.source) : trees_.raw_any_child(source);
  }
  bindings_[expand] = element;
  elements_.bind(expand, part);
}

void BodyMarks::release_instance(InstId expand, const LoopPart& part) {
  elements_.release(part);
  bindings_.erase(expand);
}

void BodyMarks::join_instances(InstId expand) {
  const std::vector<InstId>& insts = over_domain(expand);
  auto is_marked = [&](InstId id) { return !trees_.is_clean(tree(id)); };
  if (std::none_of(insts.begin(), insts.end(), is_marked)) return;
  std::optional<std::vector<LoopPart>> parts = elements_.instances(expand);
  // One that has no instances today is looked at as if it had some.
  if (!parts || parts->empty() || !spend(parts->size() * insts.size())) return;
  std::vector<MarkTreeId> all(insts.size(), trees_.clean());
  for (const LoopPart& part : *parts) {
    for (InstId id : insts) states_[id.index] = State::New;
    bind_instance(expand, part);
    for (size_t i = 0; i < insts.size(); ++i) {
      compute(insts[i]);
      all[i] = trees_.join(all[i], tree(insts[i]));
    }
    release_instance(expand, part);
  }
  for (size_t i = 0; i < insts.size(); ++i) table_[insts[i].index] = all[i];
}

std::optional<MarkTreeId> BodyMarks::instance(InstId target, const LoopPart& part) {
  // One instance may read another one of the same key, and so on.
  constexpr size_t kMaxNesting = 16;
  const InstId expand = body_.inst(target).domain;
  const uint64_t key = uint64_t{target.index} << 32 | part.result->raw();
  if (auto known = instances_.find(key); known != instances_.end()) return known->second;
  if (bindings_.size() >= kMaxNesting || bindings_.contains(expand)) return std::nullopt;
  const std::vector<InstId>& insts = over_domain(expand);
  // On a cycle, which lowering has reported, somebody waits for one of them.
  auto waits = [&](InstId id) { return states_[id.index] == State::Open; };
  if (std::any_of(insts.begin(), insts.end(), waits) || !spend(insts.size())) return std::nullopt;

  std::vector<std::pair<State, MarkTreeId>> before;
  for (InstId id : insts) {
    before.emplace_back(states_[id.index], table_[id.index]);
    states_[id.index] = State::New;
  }
  bind_instance(expand, part);
  compute(target);
  release_instance(expand, part);
  MarkTreeId result = tree(target);
  for (size_t i = 0; i < insts.size(); ++i) std::tie(states_[insts[i].index], table_[insts[i].index]) = before[i];
  instances_.emplace(key, result);
  return result;
}

MarkTreeId BodyMarks::one_instance(InstId target, InstId key) {
  MarkTreeId any = tree(target);
  if (trees_.is_clean(any) || !body_.inst(target).domain.valid()) return any;
  std::optional<LoopPart> part = elements_.instance(body_.inst(target).domain, key);
  return part ? instance(target, *part).value_or(any) : any;
}

MarkTreeId BodyMarks::all_instances(InstId target) {
  MarkTreeId any = tree(target);
  if (trees_.is_clean(any) || !body_.inst(target).domain.valid()) return trees_.with_each(any);
  std::optional<std::vector<LoopPart>> parts = elements_.instances(body_.inst(target).domain);
  if (!parts) return trees_.with_each(any);
  MarkFields fields;
  for (const LoopPart& part : *parts) fields.emplace_back(*part.result, instance(target, part).value_or(any));
  return trees_.make(MarkSet::None, std::move(fields), trees_.clean());
}

}  // namespace pravo::passes
