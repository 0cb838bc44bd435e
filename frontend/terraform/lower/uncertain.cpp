// Which errors a run may not have, while `terraform validate` does not find them. That command evaluates every block
// once, but knows the type of no `each.value`, module output or instance. See docs/decisions/certain-errors.md.
#include <algorithm>
#include <utility>
#include <vector>

#include "frontend/terraform/lower/body.h"
#include "ir/program/walk.h"

namespace pravo::lower {

namespace {

// Locals may form a cycle that is not reported yet.
constexpr unsigned kMostUncertaintySteps = 1000;

InstId behind_locals(const ModuleBody& body, InstId id) {
  for (unsigned step = 0; step < kMostUncertaintySteps; ++step) {
    const Inst& inst = body.inst(id);
    if ((inst.kind != OpKind::Local && inst.kind != OpKind::Convert) || inst.operand_count == 0) break;
    id = body.operand(id, 0);
  }
  return id;
}

// Whether the type of the result depends on those of the operands.
bool forwards_types(OpKind kind) {
  return kind != OpKind::Variable && kind != OpKind::Template && kind != OpKind::TemplateJoin &&
         kind != OpKind::Binary && kind != OpKind::Unary && kind != OpKind::Key && kind != OpKind::Cond &&
         op_info(kind).effect != OpEffect::Effect;
}

}  // namespace

bool BodyLowering::is_always(Ref condition, bool value) const {
  const InstId id = behind_locals(body_, condition.id);
  return body_.inst(id).kind == OpKind::Const && body_.constant(id).kind() == ValueKind::Bool &&
         body_.constant(id).as_bool() == value;
}

bool BodyLowering::has_rows(InstId id) const {
  if (body_.inst(id).kind == OpKind::Collect) id = body_.inst(body_.operand(id, 0)).domain;
  if (!id.valid() || !is_expand(body_.inst(id).kind) || body_.inst(id).operand_count == 0) return false;
  const InstId over = behind_locals(body_, body_.operand(id, 0));
  if (body_.inst(over).kind != OpKind::Const) return has_elements(over);
  const Value& count = body_.constant(over);
  return count.kind() == ValueKind::Number && count.as_number().to_int64() > 0;
}

bool BodyLowering::may_have_no_instance() const {
  if (in_provider_ || !shared_.has_instance[module_index_]) return true;
  if (context_ == nullptr) return false;
  const InstId expand = context_->each.valid() ? context_->each : context_->count;
  return expand.valid() ? !has_rows(expand) : may_be_disabled(*context_);
}

bool BodyLowering::is_uncertain_operand(InstId id) const {
  struct Origin {
    const ModuleBody* body;
    InstId id;
    bool in_arm;
  };
  const bool optional = may_have_no_instance();
  std::vector<Origin> stack{{&body_, id, false}};
  for (unsigned step = 0; !stack.empty() && step < kMostUncertaintySteps; ++step) {
    const auto [body, at, in_arm] = stack.back();
    stack.pop_back();
    const Inst& inst = body->inst(at);
    // If the instance is missing, the conditional has the type of its other arm.
    if (inst.kind == OpKind::At && in_arm) return true;
    if (optional && (inst.kind == OpKind::At || inst.kind == OpKind::Collect || inst.kind == OpKind::ExpandForEach ||
                     inst.kind == OpKind::ForList || inst.kind == OpKind::ForObject))
      return true;
    if (inst.kind == OpKind::ModuleOut) {
      const ModuleId target = call_of(*body, body->operand(at, 0))->target;
      if (!target.valid()) continue;
      const ModuleBody& called = shared_.program.body(target);
      const auto& declared = shared_.configuration.modules[target.index].outputs;
      const NameId name(inst.payload);
      if (std::ranges::any_of(declared, [&](const load::Output& one) { return one.name.id == name && one.type_expr; }))
        continue;
      if (optional) return true;
      if (const auto output = std::ranges::find(called.outputs, name, &OutputInfo::name);
          output != called.outputs.end())
        stack.push_back({&called, output->inst, in_arm});
    } else if (inst.kind == OpKind::Cond) {
      for (uint32_t arm = 0; arm < 2; ++arm)
        stack.push_back({body, body->region(RegionId(inst.payload + arm)).yield, true});
    } else if (forwards_types(inst.kind)) {
      for (const uint32_t operand : body->operand_indexes(at)) stack.push_back({body, InstId(operand), in_arm});
    }
  }
  return false;
}

}  // namespace pravo::lower
