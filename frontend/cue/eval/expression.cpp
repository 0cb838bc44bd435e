#include "frontend/cue/eval/expression.h"

#include <fmt/format.h>

#include "frontend/cue/eval/builtins.h"
#include "frontend/cue/eval/closedness.h"
#include "frontend/cue/eval/conditions.h"
#include "frontend/cue/eval/constraints.h"
#include "frontend/cue/eval/disjunction.h"
#include "frontend/cue/eval/export.h"
#include "frontend/cue/eval/fields.h"
#include "frontend/cue/eval/pending.h"
#include "frontend/cue/eval/projection.h"
#include "frontend/cue/eval/references.h"
#include "frontend/cue/eval/schedule.h"
#include "frontend/cue/eval/validate.h"
#include "ir/cue/compound.h"

namespace pravo::cue {

namespace {

bool is_bound(const syntax::Unary& unary) {
  return unary.op != Operator::Add && unary.op != Operator::Subtract && unary.op != Operator::Not;
}

Operand invalid(Context& cx, const Vertex& at, SourceRange range, std::string message,
                const Vertex* operand = nullptr) {
  Fault* fault = cx.fault(Fault::Kind::Invalid, at, range, std::move(message));
  fault->help = suggest_attribute(cx, operand);
  return Operand::of(fault);
}

// An error outranks an incomplete value, since nothing can repair it.
const Fault* worse(const Fault* first, const Fault* second) {
  return first == nullptr || (first->is_incomplete() && second != nullptr && !second->is_incomplete()) ? second : first;
}

Operand compute_unary(Context& cx, const Conjunct& conjunct, Vertex& at) {
  const auto& node = conjunct.expression->as<syntax::Unary>();
  Operand operand = evaluate_deeply(cx, conjunct.with(node.operand), at);
  if (operand.fault != nullptr) return operand;
  if (is_bound(node)) return make_bound(cx, node.op, as_term(cx, operand, node.range), node.range, at);
  if (operand.term == nullptr)
    return from_result(cx, apply_unary(node.op, operand.data), operator_text(node.op), node.range, at);
  const Kinds kinds = operand.kinds() & (node.op == Operator::Not ? kBool : kNumber);
  if (kinds == 0)
    return invalid(cx, at, node.range,
                   fmt::format("`{}` cannot be applied to `{}`", operator_text(node.op), kinds_text(operand.kinds())));
  return Operand::of(TermBuilder(cx, node.range).operation(operator_text(node.op), kinds, {operand.term}));
}

bool names_unset_block(const Term& term) {
  if (term.form == Term::Form::After) return names_unset_block(*term.operands[0]);
  if (term.form == Term::Form::Bind) return names_unset_block(*term.operands[2]);
  return term.form == Term::Form::Result && is_unset_block(*term.vertex);
}

// `x != _|_`
Operand has_value(Context& cx, const Conjunct& conjunct, Vertex& at) {
  if (conjunct.expression->kind == NodeKind::Bottom) return Operand::of(Data::boolean(false));
  Operand operand = evaluate(cx, conjunct, at);
  // Neither says whether there is a value.
  if (operand.fault != nullptr &&
      (operand.fault->kind == Fault::Kind::Unsupported || operand.fault->kind == Fault::Kind::Cycle))
    return operand;
  // The test tells whether the author has set a block, though the provider's value can be read.
  if (operand.term != nullptr && names_unset_block(*operand.term)) return Operand::of(Data::boolean(false));
  // An argument is set even if its changes are ignored.
  if (operand.term != nullptr && operand.term->form == Term::Form::Result && !operand.term->vertex->is_result)
    return Operand::of(Data::boolean(true));
  if (operand.term != nullptr) return Operand::of(TermBuilder(cx, conjunct.expression->range).defined(operand.term));
  if (operand.vertex == nullptr) return Operand::of(Data::boolean(operand.fault == nullptr));
  if (is_within(at, *operand.vertex)) return Operand::of(Data::boolean(true));
  if (const Fault* fault = first_error(cx, *operand.vertex))
    return fault->kind == Fault::Kind::Unsupported ? Operand::of(fault) : Operand::of(Data::boolean(false));
  // A check of a pending field can still fail.
  if (is_reference(*conjunct.expression) ||
      !(contains_pending(cx, *operand.vertex) || has_hidden_assertion(cx, *operand.vertex)))
    return Operand::of(Data::boolean(true));
  Operand whole = tested_term(cx, *operand.vertex, at);
  return whole.fault != nullptr ? whole : Operand::of(TermBuilder(cx, conjunct.expression->range).defined(whole.term));
}

Operand compare_with_bottom(Context& cx, const Conjunct& conjunct, Vertex& at) {
  const auto& node = conjunct.expression->as<syntax::Binary>();
  Operand defined = has_value(cx, conjunct.with(node.left->kind == NodeKind::Bottom ? node.right : node.left), at);
  if (defined.fault != nullptr || node.op == Operator::NotEqual) return defined;
  if (defined.term == nullptr) return Operand::of(Data::boolean(!defined.data.as_bool()));
  return Operand::of(TermBuilder(cx, node.range).operation("!", kBool, {defined.term}));
}

Operand compute_binary(Context& cx, const Conjunct& conjunct, Vertex& at) {
  const auto& node = conjunct.expression->as<syntax::Binary>();
  const bool equality = node.op == Operator::Equal || node.op == Operator::NotEqual;
  if (equality && (node.left->kind == NodeKind::Bottom || node.right->kind == NodeKind::Bottom))
    return compare_with_bottom(cx, conjunct, at);
  Operand left = evaluate(cx, conjunct.with(node.left), at);
  if (left.fault != nullptr && !left.fault->is_incomplete()) return left;
  Operand right = evaluate(cx, conjunct.with(node.right), at);
  if (const Fault* fault = worse(left.fault, right.fault)) return Operand::of(fault);
  const Kinds result = binary_result_kinds(node.op, left.kinds(), right.kinds());
  if (result == 0)
    return invalid(cx, at, node.range,
                   fmt::format("`{}` cannot be applied to `{}` and `{}`", operator_text(node.op),
                               kinds_text(left.kinds()), kinds_text(right.kinds())),
                   left.vertex != nullptr ? left.vertex : right.vertex);
  // A struct differs from null whatever its fields are.
  if (equality && (left.vertex != nullptr || right.vertex != nullptr) && (left.kinds() & right.kinds()) == 0)
    return Operand::of(Data::boolean(node.op == Operator::NotEqual));
  left = flatten(cx, std::move(left), at);
  right = flatten(cx, std::move(right), at);
  if (const Fault* fault = worse(left.fault, right.fault)) return Operand::of(fault);
  if (left.term == nullptr && right.term == nullptr)
    return from_result(cx, apply_binary(node.op, left.data, right.data), operator_text(node.op), node.range, at);
  return Operand::of(
      TermBuilder(cx, node.range)
          .operation(operator_text(node.op), result, {as_term(cx, left, node.range), as_term(cx, right, node.range)}));
}

Operand compute_interpolation(Context& cx, const Conjunct& conjunct, Vertex& at) {
  const auto& node = conjunct.expression->as<syntax::Interpolation>();
  llvm::SmallVector<Operand, 4> parts;
  const Fault* fault = nullptr;
  for (const Node* part : node.parts) {
    const Operand& value = parts.emplace_back(evaluate(cx, conjunct.with(part), at));
    if (value.fault == nullptr && (value.kinds() & (kText | kNumber | kBool)) == 0)
      return invalid(cx, at, part->range,
                     fmt::format("cannot interpolate a value of type `{}`", kinds_text(value.kinds())), value.vertex);
    fault = worse(fault, value.fault);
  }
  if (fault != nullptr) return Operand::of(fault);
  if (llvm::any_of(parts, [](const Operand& part) { return part.term != nullptr; })) {
    std::vector<const Term*> terms;
    for (const Operand& part : parts) terms.push_back(as_term(cx, part, node.range));
    const std::string_view name = node.result == kString ? "interpolate" : "interpolate.bytes";
    return Operand::of(TermBuilder(cx, node.range).operation(name, node.result, terms));
  }
  llvm::SmallVector<Data, 4> values;
  for (Operand& part : parts) values.push_back(std::move(part.data));
  return from_result(cx, interpolate(node.result, {values.data(), values.size()}), "\\()", node.range, at);
}

Operand compute_slice(Context& cx, const Conjunct& conjunct, Vertex& at) {
  const auto& node = conjunct.expression->as<syntax::Slice>();
  Operand operands[3];
  const Node* expressions[3] = {node.base, node.low, node.high};
  for (size_t i = 0; i < 3; ++i) {
    if (expressions[i] == nullptr) continue;
    operands[i] = evaluate(cx, conjunct.with(expressions[i]), at);
    if (operands[i].fault != nullptr) return operands[i];
    if ((operands[i].kinds() & (i == 0 ? kList | kBytes : kInt)) == 0)
      return invalid(cx, at, expressions[i]->range,
                     fmt::format(i == 0 ? fmt::runtime("cannot slice a value of type `{}`")
                                        : fmt::runtime("an index must be an integer, not `{}`"),
                                 kinds_text(operands[i].kinds())));
  }
  if (llvm::any_of(operands, [](const Operand& operand) { return operand.term != nullptr; })) {
    Operand base = flatten(cx, operands[0], at);
    if (base.fault != nullptr) return base;
    return Operand::of(TermBuilder(cx, node.range)
                           .operation("slice", base.kinds() & (kList | kBytes),
                                      {as_term(cx, base, node.range), as_term(cx, operands[1], node.range),
                                       as_term(cx, operands[2], node.range)}));
  }
  if (operands[0].vertex != nullptr) {
    Data::List elements;
    for (Vertex* element : members_of(cx, *operands[0].vertex)) elements.push_back(Data::opaque(element));
    operands[0].data = Data::list(std::move(elements));
  }
  return from_result(cx, slice(operands[0].data, operands[1].data, operands[2].data), "[:]", node.range, at);
}

}  // namespace

Operand compute(Context& cx, const Conjunct& conjunct, Vertex& at) {
  cx.check_limits(conjunct.expression->range);
  switch (conjunct.expression->kind) {
    case NodeKind::Unary:
      return compute_unary(cx, conjunct, at);
    case NodeKind::Binary:
      return compute_binary(cx, conjunct, at);
    case NodeKind::Interpolation:
      return compute_interpolation(cx, conjunct, at);
    case NodeKind::Slice:
      return compute_slice(cx, conjunct, at);
    default:
      return call_function(cx, conjunct, at);
  }
}

Operand evaluate(Context& cx, const Conjunct& conjunct, Vertex& at) {
  const Node& node = *conjunct.expression;
  if (const auto* literal = node.get_if<syntax::Literal>()) return Operand::of(literal->value);
  const auto* unary = node.get_if<syntax::Unary>();
  if (node.kind == NodeKind::Binary || node.kind == NodeKind::Interpolation || (unary != nullptr && !is_bound(*unary)))
    return compute(cx, conjunct, at);
  const Located located = resolve(cx, conjunct, at);
  return located.fault != nullptr ? Operand::of(located.fault) : value_of(cx, *located.vertex, node.range, at);
}

Operand value_of(Context& cx, Vertex& target, SourceRange range, Vertex& at) {
  Vertex* vertex = &view_from(target, at);
  expand(cx, *vertex);
  cx.reads = cx.join(cx.reads, vertex->reads);
  if (vertex->fault != nullptr) return Operand::of(vertex->fault);
  if (vertex->is_unknown) return Operand::of(cx.unknown_fault(at, range));
  if (vertex->state == Vertex::State::Running) {
    if (vertex->scalar == nullptr && !(vertex->rare().open.empty() && (vertex->is_struct || vertex->is_list))) {
      await(cx, *vertex);
      return Operand::of(cx.fault(Fault::Kind::Cycle, at, range, "the value depends on itself"));
    }
  } else if (const Fault* fault = fault_of(*vertex)) {
    // A value that only waits to be compared with the result of a cycle is known already.
    if (vertex->scalar == nullptr || !vertex->provisional) {
      await(cx, *vertex);
      return Operand::of(fault);
    }
  } else if (vertex->solved) {
    const Located chosen = default_of(cx, *vertex, range, at);
    if (chosen.fault != nullptr) return Operand::of(chosen.fault);
    vertex = chosen.vertex;
    cx.reads = cx.join(cx.reads, vertex->reads);
  }
  if (is_pending(*vertex)) {
    Operand pending = referenced_term(cx, *vertex, at);
    return pending.fault != nullptr ? pending : Operand::of(TermBuilder(cx, range).use(pending.term));
  }
  note_read(cx, target, at);
  if (vertex->scalar != nullptr) return Operand::of(*vertex->scalar);
  if (vertex->is_struct || vertex->is_list) return {.vertex = vertex};
  await(cx, *vertex);
  Fault* fault = cx.fault(Fault::Kind::Incomplete, at, range,
                          fmt::format("a value of type `{}` is not concrete", kinds_text(vertex->kinds)));
  fault->ranges.push_back(position_of(*vertex));
  return Operand::of(fault);
}

Operand flatten(Context& cx, Operand operand, Vertex& at) {
  if (operand.vertex == nullptr) return operand;
  const bool is_term = contains_pending(cx, *operand.vertex) || has_hidden_assertion(cx, *operand.vertex);
  return is_term ? referenced_term(cx, *operand.vertex, at) : data_of(cx, *operand.vertex);
}

Operand evaluate_deeply(Context& cx, const Conjunct& conjunct, Vertex& at) {
  return flatten(cx, evaluate(cx, conjunct, at), at);
}

const Term* as_term(Context& cx, const Operand& operand, SourceRange range) {
  return operand.term != nullptr ? operand.term : TermBuilder(cx, range).constant(operand.data);
}

Operand from_result(Context& cx, Result<Data> result, std::string_view operation, SourceRange range, const Vertex& at) {
  if (result.ok()) return Operand::of(std::move(result).value());
  const bool quote = cx.quote_values && cx.reads == nullptr;
  return invalid(cx, at, range, quote ? result.error().message : fmt::format("`{}` failed", operation));
}

}  // namespace pravo::cue
