#include "runtime/partial/value_probe.h"

#include <algorithm>

#include "ir/base/isolation.h"
#include "ir/program/walk.h"
#include "runtime/exec/core/instance_table.h"

namespace pravo::runtime {

namespace {

// The instructions whose regions enclose `id`, outermost first.
std::vector<InstId> enclosing_owners(const ModuleBody& body, InstId id) {
  std::vector<InstId> out;
  for (const Region& region : body.regions)
    if (region.begin.index <= id.index && id.index < region.end.index) out.push_back(region.owner);
  std::ranges::sort(out, {}, &InstId::index);
  return out;
}

std::string address_of_row(Interpreter& interpreter, ModuleInstance& module, InstId expand, uint32_t row) {
  const BodyLayout::Repeated block = expand.valid() ? module.layout->repeated(expand) : BodyLayout::Repeated();
  if (block.resource != kNoIndex) return instance_address(interpreter, module, block.resource, row).to_string();
  if (block.call == kNoIndex) return module.path->text();
  return module.path
      ->child(interpreter.program().text(module.body().calls[block.call].name), interpreter.key_of(module, expand, row))
      .text();
}

}  // namespace

ValueProbe::ValueProbe(PartialRoot& root, std::vector<RootInput> inputs, std::string workspace)
    : root_(root), partial_(root, options(std::move(inputs), std::move(workspace))) {}

InterpreterOptions ValueProbe::options(std::vector<RootInput> inputs, std::string workspace) {
  InterpreterOptions out;
  out.inputs = std::move(inputs);
  out.workspace = std::move(workspace);
  out.oracle = this;
  return out;
}

ValueProbe::Readings ValueProbe::read(ModuleId body, InstId id, InstId block, size_t limit) {
  body_ = body;
  id_ = id;
  block_ = block;
  limit_ = limit;
  std::vector<bool> leads_there(root_.modules.size());
  for (uint32_t m = 0; m < root_.modules.size(); ++m)
    for (uint32_t at = m; root_.modules[m].body == body && at != kNoIndex; at = root_.modules[at].parent)
      leads_there[at] = true;
  visit_module(interpreter_.root(), leads_there);
  return std::exchange(out_, {});
}

void ValueProbe::visit_module(ModuleInstance& module, const std::vector<bool>& leads_there) {
  const passes::StaticModule& place = root_.modules[module.static_module];
  if (place.body == body_) return read_rows(module);
  for (uint32_t call = 0; call < place.children.size(); ++call) {
    if (place.children[call] == kNoIndex || !leads_there[place.children[call]] ||
        rows_of(module, module.body().calls[call].expand) == 0)
      continue;
    interpreter_.expand_call(module, call);
    for (ModuleInstance* child : module.children[call])
      if (has_room()) visit_module(*child, leads_there);
  }
}

// An expansion that fails or is unknown has a reading of its own.
uint32_t ValueProbe::rows_of(ModuleInstance& module, InstId expand) {
  Evaluated ignored;
  const Domain* domain = interpreter_.expand(module, expand, ignored);
  if (domain != nullptr && !domain->open) return domain->rows;
  add(module, expand, 0, interpreter_.address_of_expand(module, expand),
      domain == nullptr ? std::nullopt : std::optional(Value::unknown()));
  return 0;
}

void ValueProbe::read_rows(ModuleInstance& module) {
  const ModuleBody& body = module.body();
  if (is_expand(body.inst(id_).kind)) {
    const size_t before = out_.all.size();
    const uint32_t rows = rows_of(module, id_);
    if (out_.all.size() > before || !has_room()) return;
    // A plan refuses a marked `for_each`, so that mark is a guess about its keys.
    const MarkSet marks = body.inst(id_).kind == OpKind::ExpandCount
                              ? interpreter_.evaluate(module, body.operand(id_, 0)).value.marks()
                              : MarkSet::None;
    return out_.all.push_back({module.path->text(), Value::number(int64_t{rows}).with_marks(marks), {}});
  }
  const bool is_inner = module.layout->in_region(id_) && body.inst(id_).kind != OpKind::Const;
  const InstId top = is_inner ? enclosing_owners(body, id_).front() : id_;
  const InstId expand = body.inst(top).domain;
  // What is the same in all instances has no domain, but a plan evaluates it only if there is one.
  if (Evaluated ignored;
      !expand.valid() && body.inst(top).kind != OpKind::Variable && body.inst(top).kind != OpKind::Local) {
    const Domain* instances = interpreter_.expand(module, block_, ignored);
    const bool may_have_value = instances != nullptr && instances->open && interpreter_.evaluate(module, top).ready();
    if (!may_have_value && rows_of(module, block_) == 0) return;
  }
  for (uint32_t row = 0, rows = rows_of(module, expand); row < rows && has_room(); ++row) {
    const Evaluated result = interpreter_.evaluate(module, top, row);
    const std::string instance = address_of_row(interpreter_, module, expand, row);
    if (is_inner)
      read_in_region(module, top, row, instance);
    else
      add(module, id_, row, instance, result.ready() ? std::optional(result.value) : std::nullopt);
  }
}

void ValueProbe::read_in_region(ModuleInstance& module, InstId owner, uint32_t row, const std::string& instance) {
  const ModuleBody& body = module.body();
  // The first evaluation may have run the same region for other instances.
  observed_.clear();
  interpreter_.forget_uses(module, owner, row);
  const Evaluated whole = interpreter_.evaluate(module, owner, row);
  std::vector<Value> values = std::exchange(observed_, {});
  if (values.size() > limit_) out_.is_complete = false;
  MarkSet marks = MarkSet::None;
  for (const InstId loop : enclosing_owners(body, id_)) {
    if (body.inst(loop).kind == OpKind::Cond) continue;
    // A secret may decide which elements get here.
    marks = whole.value.marks();
    // A filter is first tried with an unknown element.
    if (const auto filter = module.layout->order(regions_of(body, loop)[0]).condition;
        !filter.empty() && std::ranges::any_of(filter, [&](InstId one) {
          return one.index <= id_.index && id_.index < next_inst(body, one).index;
        }))
      std::erase_if(values, [](const Value& value) { return !value.is_wholly_known(); });
  }
  if (values.empty() && whole.failed()) add(module, owner, row, instance, std::nullopt);
  if (values.empty() && whole.value.is_unknown()) add(module, owner, row, instance, whole.value);
  for (const Value& value : values) add(module, id_, row, instance, value.with_marks(marks));
}

bool ValueProbe::has_room() {
  cancellation_point();
  const bool has = out_.all.size() < limit_ && partial_.has_budget();
  out_.is_complete = out_.is_complete && has;
  return has;
}

void ValueProbe::add(ModuleInstance& module, InstId id, uint32_t row, std::string instance,
                     std::optional<Value> value) {
  if (!has_room()) return;
  ValueSources sources = find_value_sources(interpreter_, module, id, row);
  if (!value || value->is_wholly_known()) sources.awaited.clear();
  out_.all.push_back({std::move(instance), std::move(value), std::move(sources)});
}

bool ValueProbe::covers(ModuleId body, InstId id, const Value& value) {
  if (id == id_ && body == body_ && observed_.size() <= limit_) observed_.push_back(value);
  return true;
}

}  // namespace pravo::runtime
