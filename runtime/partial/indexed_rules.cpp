#include "runtime/partial/indexed_rules.h"

#include <utility>

#include "ir/program/own_code.h"
#include "ir/program/walk.h"

namespace pravo::runtime {

IndexedRules::Node* IndexedRules::Node::child(std::string_view name) {
  if (!inside) return nullptr;
  auto known = children.find(name);
  if (known == children.end()) {
    known = children.try_emplace(std::string(name)).first;
    Node node{match, argument, inside->inside(name), inside->find(name)};
    node.argument.path.append(argument.path.empty() ? "" : ".").append(name);
    if (node.inside || node.rule) known->second = std::make_unique<Node>(std::move(node));
  }
  return known->second.get();
}

bool IndexedRules::Node::holds(const IndexedArgument& other) const {
  return argument.path.empty() || (other.path + '.').starts_with(argument.path + '.');
}

IndexedRules::Node* IndexedRules::root_of(const ResourceInfo& info) {
  const auto [known, fresh] = roots_.try_emplace({info.provider_address, info.mode, info.type});
  if (!fresh || info.mode == ResourceMode::Action || info.mode == ResourceMode::List) return known->second.get();
  const IndexMatch* match = releases_.index_match(info.provider_address);
  if (match == nullptr) return nullptr;
  const IndexedKind kind = info.mode == ResourceMode::Managed ? IndexedKind::Resource
                           : info.mode == ResourceMode::Data  ? IndexedKind::Data
                                                              : IndexedKind::Ephemeral;
  const std::string_view type = program_.text(info.type);
  if (const std::optional<IndexedValues> values = IndexedValues::of(match->names, kind, type))
    known->second = std::make_unique<Node>(Node{match, {kind, type, ""}, values});
  return known->second.get();
}

void IndexedRules::add_sites(const ModuleBody& body, const Site& site, std::vector<Site>& out) const {
  const InstId id = body.operand(site.user, site.operand);
  const Inst& inst = body.inst(id);
  Node& node = *site.node;
  const bool has_elements = node.inside || node.rule->is_for_elements;
  if (inst.kind == OpKind::ForList && body.inst(site.user).kind == OpKind::Blocks) {
    const Inst& source = body.inst(body.operand(id, 0));
    const bool is_written_out = source.kind == OpKind::Tuple || source.kind == OpKind::Object;
    if (!is_written_out || source.operand_count > 0)
      add_sites(body, {body.region(regions_of(body, id)[0]).yield, 0, &node, site.is_optional || !is_written_out}, out);
  } else if (inst.kind == OpKind::Convert) {
    add_sites(body, {id, 0, &node, site.is_optional}, out);
  } else if (has_elements && op_info(inst.kind).group == OpGroup::Structure && inst.kind != OpKind::ObjectKeyed) {
    for (uint32_t i = 0; i < inst.operand_count; ++i) {
      Node* inner = inst.kind == OpKind::Object && node.inside ? node.child(program_.text(body.fields(id)[i])) : &node;
      if (inner != nullptr) add_sites(body, {id, i, inner, site.is_optional}, out);
    }
  } else {
    out.push_back(site);
  }
}

void IndexedRules::judge(Node& node, const Value& value, MarkSet marks, std::vector<RejectedValue>& out) {
  marks |= value.marks();
  if (value.is_scalar() && node.rule) {
    if (std::optional<ValueRejection> rejection = find_rejection(*node.match, node.argument, *node.rule, value))
      out.push_back({node.match, &node.argument, &*node.rule, std::move(*rejection), value.with_marks(marks)});
  } else if (value.is_compound() && (node.inside || node.rule->is_for_elements)) {
    for (size_t i = 0; i < value.length(); ++i) {
      const Value& part = value.element(i);
      if (!part.is_scalar() && !part.is_compound()) continue;
      if (Node* inner = value.is_keyed() && node.inside ? node.child(value.key(i).view()) : &node)
        judge(*inner, part, marks, out);
    }
  }
}

void IndexedRules::add_literals(const ModuleBody& body, const ResourceInfo& info, std::vector<RejectedValue>& out) {
  std::vector<Site> sites;
  if (Node* root = root_of(info)) add_sites(body, {info.inst, 0, root, false}, sites);
  for (const Site& site : sites) {
    const InstId id = body.operand(site.user, site.operand);
    if (body.inst(id).kind != OpKind::Const) continue;
    const size_t before = out.size();
    judge(*site.node, body.constant(id), MarkSet::None, out);
    for (RejectedValue& found : std::span(out).subspan(before)) {
      const std::string& path = found.argument->path;
      found.resource = &info;
      found.use = body.use_range(site.user, site.operand);
      found.written = {.range = found.use, .keys = {path.substr(path.rfind('.') + 1)}, .is_literal = true};
      if (!site.is_optional || !found.rejection.is_proved) continue;
      // A module may have such a block for callers with a later release.
      found.rejection.is_proved = false;
      found.rejection.doubt = "this matters only if the `dynamic` block has an element";
    }
  }
}

std::vector<RejectedValue> IndexedRules::literals() {
  std::vector<RejectedValue> out;
  for (const auto& body : program_.bodies)
    if (is_own_code(*body))
      for (const ResourceInfo& info : body->resources) add_literals(*body, info, out);
  return out;
}

// False if literals() has it.
bool IndexedRules::locate(const EvaluatedInstance& instance, std::span<const Site> sites, RejectedValue& found) const {
  const ModuleBody& body = *instance.body;
  for (const Site& site : sites) {
    if (!site.node->holds(*found.argument)) continue;
    ValuePlace place = *instance.place;
    place.id = site.user;
    // What a loop computes is not kept, so each site in a `dynamic` block may be the one.
    const Value value = place.operand(site.operand);
    if (value.is_known() && !keys_to_part(value, found.value)) continue;
    place.id = body.operand(site.user, site.operand);
    if (place.inst().kind == OpKind::Const && !site.is_optional && is_own_code(body)) return false;
    if (!place.inst().domain.valid() && !place.module->layout->in_region(place.id)) place.row = 0;
    WrittenPlace written = find_written_place(place, found.value);
    const bool is_certain = value.is_known() || (written.is_literal && found.value.kind() == ValueKind::String);
    if (!is_certain && found.use.valid()) continue;
    found.use = body.use_range(site.user, site.operand);
    found.written = std::move(written);
    if (is_certain) break;
  }
  return true;
}

void IndexedRules::add(const EvaluatedInstance& instance) {
  Node* root = instance.info == nullptr ? nullptr : root_of(*instance.info);
  if (root == nullptr) return;
  std::vector<RejectedValue> rejected;
  judge(*root, instance.config, MarkSet::None, rejected);
  if (rejected.empty()) return;
  std::vector<Site> sites;
  add_sites(*instance.body, {instance.info->inst, 0, root, false}, sites);
  // Each search may read the whole program, and thousands of instances may share one mistake.
  constexpr size_t kMostSearches = 50;
  for (RejectedValue& found : rejected) {
    size_t& searches = searches_[{instance.info, found.rule, found.rejection.is_slip}];
    if (searches == kMostSearches || !locate(instance, sites, found)) continue;
    ++searches;
    found.resource = instance.info;
    if (!found.use.valid()) found.use = instance.info->range;
    if (!found.written.range.valid()) found.written = {found.use};
    found.address = instance.address.to_string();
    findings_.push_back(std::move(found));
  }
}

std::vector<RejectedValue> IndexedRules::take_findings() {
  searches_.clear();
  return std::exchange(findings_, {});
}

}  // namespace pravo::runtime
