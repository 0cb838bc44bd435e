#include "runtime/exec/plan/unapplied_arguments.h"

#include <algorithm>

#include <llvm/ADT/DenseSet.h>
#include <llvm/ADT/STLExtras.h>
#include <llvm/ADT/SmallVector.h>

#include "ir/program/walk.h"
#include "ir/value/convert.h"

namespace pravo::runtime {

namespace {

struct ArgumentRead {
  uint32_t resource = 0;
  std::optional<InstanceKey> key;  // nothing: any instance
  Path path;
  InstId configured;  // the value at `path`
};

// The part of a literal; invalid if `whole` is none.
InstId literal_part(const Program& program, const ModuleBody& body, InstId whole, const PathStep& step) {
  const Inst& inst = body.inst(whole);
  if (step.kind == PathStep::Kind::Index)
    return inst.kind == OpKind::Tuple && step.index < inst.operand_count
               ? body.operand(whole, static_cast<uint32_t>(step.index))
               : InstId();
  for (uint32_t i = 0; inst.kind == OpKind::Object && i < inst.operand_count; ++i)
    if (program.text(body.fields(whole)[i]) == step.name.view()) return body.operand(whole, i);
  return {};
}

// `read` is an operand of `after`: constant steps from an instance, possibly in `try`.
std::optional<ArgumentRead> argument_read(const Program& program, const ModuleBody& body, InstId read) {
  ArgumentRead out;
  Path reversed;
  for (; body.inst(read).kind != OpKind::Resource; read = body.operand(read, 0)) {
    const Inst& inst = body.inst(read);
    if (inst.kind == OpKind::Attr) {
      reversed.push_back(PathStep::attribute(Str(program.text(NameId(inst.payload)))));
    } else if (inst.kind == OpKind::Index) {
      const std::optional<int64_t> index = body.constant(body.operand(read, 1)).as_number().to_int64();
      reversed.push_back(PathStep::at(static_cast<uint64_t>(index.value_or(0))));
    } else if (inst.kind == OpKind::At) {
      const InstId key = body.operand(read, 1);
      if (body.inst(key).kind == OpKind::Const)
        if (const Result<Value> text = convert(body.constant(key), Type::string()); text.ok())
          out.key = InstanceKey::named(text->as_string());
    } else if (inst.kind != OpKind::Call) {
      return std::nullopt;
    }
  }
  out.resource = body.inst(read).payload;
  if (is_enabled_switch(body, body.resources[out.resource].expand)) out.key.reset();
  out.configured = body.operand(read, 0);
  for (const PathStep& step : llvm::reverse(reversed)) {
    const InstId part = literal_part(program, body, out.configured, step);
    if (!part.valid()) break;
    out.configured = part;
    out.path.push_back(step);
  }
  return out.path.empty() ? std::nullopt : std::optional(std::move(out));
}

// Includes those that reach the output through a data source.
std::vector<ArgumentRead> arguments_read_by(const Program& program, const ModuleBody& body, InstId output) {
  std::vector<ArgumentRead> reads;
  llvm::DenseSet<uint32_t> seen;
  for (llvm::SmallVector<InstId> open{output}; !open.empty();) {
    const InstId id = open.pop_back_val();
    const Inst& inst = body.inst(id);
    if (inst.kind == OpKind::Resource || inst.kind == OpKind::Provider || !seen.insert(id.index).second) continue;
    for_each_dependency(body, id, [&](InstId used, DependencyKind kind) {
      if (kind != DependencyKind::After) open.push_back(used);
    });
    if (inst.kind != OpKind::Cue || program.text(NameId(inst.payload)) != "after") continue;
    for (uint32_t i = 1; i < inst.operand_count; ++i)
      if (std::optional<ArgumentRead> read = argument_read(program, body, body.operand(id, i)))
        reads.push_back(std::move(*read));
  }
  return reads;
}

// A provider fills in the attributes that are not set, and orders sets.
bool has_configured_value(const Value& actual, const Value& configured) {
  if (actual.is_unknown() || configured.is_unknown()) return false;
  if (configured.is_null() || (actual.is_null() && configured.is_compound() && configured.length() == 0)) return true;
  if (!actual.is_compound() || !configured.is_compound()) {
    const Result<Value> converted = convert(configured, actual.type());
    return converted.ok() && converted->equals_raw(actual);
  }
  if (actual.kind() != ValueKind::Object && actual.length() != configured.length()) return false;
  const bool is_keyed = configured.is_keyed();
  for (size_t i = 0; i < configured.length(); ++i) {
    const auto matches = [&](const Value& part) { return has_configured_value(part, configured.element(i)); };
    const PathStep step = is_keyed ? PathStep::key(configured.key(i)) : PathStep::at(i);
    const Value* part = follow_path(actual, {&step, 1});
    if (part != nullptr ? !matches(*part)
                        : actual.kind() != ValueKind::Set || std::ranges::none_of(actual.elements(), matches))
      return false;
  }
  return true;
}

}  // namespace

Step<bool> reads_unapplied_argument(const PlanParts& with, TaskId task, InstId output) {
  if (!with.has_paths || !(with.is_refresh() || with.selection.active())) return false;
  ModuleInstance& module = with.interpreter.root();
  PRAVO_AWAIT(with.walk.await_node(task, with.graph.of_value(module.static_module, output)));
  for (const ArgumentRead& read : arguments_read_by(with.context.program, module.body(), output)) {
    const std::vector<Row>& rows = with.instances.group(module, read.resource).rows;
    const size_t first = read.key && !rows.empty() ? domain_of(module, read.resource).find(*read.key) : 0;
    const size_t end = read.key ? std::min(first + 1, rows.size()) : rows.size();
    for (auto row = static_cast<uint32_t>(first); row < end; ++row) {
      if (!with.is_refresh() &&
          with.selection.includes(with.walk.node(module, read.resource), with.walk.address(module, read.resource, row)))
        continue;
      const bool has_rows = module.body().inst(read.configured).domain.valid();
      const Evaluated configured = with.interpreter.evaluate(module, read.configured, has_rows ? row : 0);
      PRAVO_AWAIT(with.walk.settle(task, configured));
      const Value* actual = follow_path(rows[row].value, read.path);
      if (actual == nullptr ||
          !has_configured_value(actual->without_deep_marks(), configured.value.without_deep_marks()))
        return true;
    }
  }
  return false;
}

}  // namespace pravo::runtime
