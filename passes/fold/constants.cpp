#include "passes/fold/constants.h"

#include <algorithm>
#include <array>

#include "ir/base/check.h"
#include "ir/eval/withheld.h"
#include "ir/ops/convert_op.h"
#include "ir/ops/plain_ops.h"
#include "ir/program/walk.h"
#include "ir/value/convert.h"
#include "ir/value/limits.h"
#include "passes/analysis/module_index.h"
#include "passes/analysis/secret_marker.h"

namespace pravo::passes {

namespace {

constexpr size_t kMaxWeight = 1024;
constexpr size_t kMaxString = 1024;
constexpr uint64_t kMaxBytes = 64 * kMaxWeight + kMaxString * kMaxWeight;
// Of instructions that wait for each other; what is deeper is not looked at.
constexpr uint32_t kMaxDepth = 200;

// A number above this may be the size of what is made.
constexpr int64_t kMaxSizeArgument = 1000;

bool has_any_of(const Value& text, std::string_view characters) {
  return text.kind() != ValueKind::String || text.as_string().find_first_of(characters) != std::string_view::npos;
}

// Whether it converts its arguments or their elements to a common type.
bool unifies_types(const FunctionInfo& info) {
  return info.id == FunctionId::Coalesce || info.id == FunctionId::Setproduct || info.id == FunctionId::Convert ||
         (info.result.is_collection() && info.result.has_dynamic());
}

// The result of unification with a type that is not known here. Only a string is certain to stay as it is.
Value unified_with_open_type(const Value& value) {
  return value.has_type(TypeKind::String) ? value : Value::unknown().with_marks(value.deep_marks());
}

bool has_few_small_parts(const Value& value, size_t& parts) {
  if (++parts > kMaxWeight) return false;
  if (value.kind() == ValueKind::String) return value.as_string().size() <= kMaxString;
  return !value.is_compound() ||
         std::ranges::all_of(value.elements(), [&](const Value& v) { return has_few_small_parts(v, parts); });
}

}  // namespace

bool has_open_type(const Value& value) {
  if (!value.type().has_dynamic()) return false;
  bool open = false;
  value.walk([&](std::span<const PathStep>, const Value& part) {
    open = open || (part.is_unknown() && part.type().has_dynamic());
    return !open;
  });
  return open;
}

bool is_small(const Value& value) {
  if (value.kind() == ValueKind::Number || value.kind() == ValueKind::Bool) return true;
  if (value.kind() == ValueKind::String) return value.as_string().size() <= kMaxString;
  // Also counts the types of what is empty, null or unknown.
  if (size_of(value) > kMaxBytes) return false;
  size_t parts = 0;
  return has_few_small_parts(value, parts);
}

bool may_amplify(FunctionId function, std::span<const Value> arguments) {
  switch (function) {
    case FunctionId::Format:
    case FunctionId::Formatlist:
      // Only a width makes text grow, and that is a number.
      return !arguments.empty() && has_any_of(arguments[0], "0123456789*");
    case FunctionId::Indent: {
      if (arguments.empty() || arguments[0].kind() != ValueKind::Number) return true;
      std::optional<int64_t> spaces = arguments[0].as_number().to_int64();
      return !spaces || *spaces > kMaxSizeArgument;
    }
    case FunctionId::Setproduct: {
      uint64_t count = 1;
      for (const Value& set : arguments) {
        if (!set.is_compound()) return true;
        count *= std::max<uint64_t>(set.length(), 1);
        if (count > kMaxWeight) return true;
      }
      return false;
    }
    case FunctionId::Yamldecode:
      return arguments.empty() || has_any_of(arguments[0], "*");  // an alias repeats what its anchor stands for
    case FunctionId::Templatestring:
      return true;
    default:
      return false;
  }
}

// What this pass cannot look at is unknown to it, and no fault of the expression.
ModuleConstants::Outcome ModuleConstants::settle(InstId id, Result<Value> result) const {
  if (result.ok()) {
    if (is_small(*result)) return {std::move(*result), nullptr, id};
    return {Value::unknown().with_marks(result->deep_marks()), nullptr, id};
  }
  bool refused = result.error().kind == EvalErrorKind::Refused ||
                 (result.error().kind == EvalErrorKind::Host && files_ == nullptr);
  if (refused) return {Value::unknown(), nullptr, id};
  if (std::ranges::any_of(loops_, [](const Loop& loop) { return any(loop.over->marks); }))
    result = withheld(body_.inst(id).kind, result.error());
  return {Value::unknown(), std::shared_ptr<const EvalError>(result.take_error()), id};
}

const ModuleConstants::Outcome& ModuleConstants::evaluate(InstId id) {
  const Outcome* known = outcomes_.find(id);
  return known != nullptr ? *known : evaluate_again(id);
}

const ModuleConstants::Outcome& ModuleConstants::evaluate_again(InstId id) {
  // Unknown is also what a value that waits for itself finds.
  Outcome& entry = outcomes_.assign(id, Outcome{Value::unknown(), nullptr, id});
  if (body_.inst(id).domain.valid()) over_domains_.push_back(id);
  if (depth_ >= kMaxDepth || budget_.steps == 0) return entry;
  --budget_.steps;
  ++depth_;
  Outcome outcome = compute(id);
  if (marker_ != nullptr && !outcome.failed() && outcome.value.is_known()) {
    std::vector<const Value*> operands;
    if (const OpKind kind = body_.inst(id).kind; kind == OpKind::Index || kind == OpKind::Call)
      for (const uint32_t operand : body_.operand_indexes(id)) operands.push_back(&evaluate(InstId(operand)).value);
    outcome.value = (*marker_)(body_, id, operands, outcome.value);
  }
  --depth_;
  entry = std::move(outcome);
  return entry;
}

// What is over a domain has a value for each key, and one value only where its key is bound. The elements of a loop
// are over the domain of its source, so binding one of them is enough for what is computed from it alone.
bool ModuleConstants::has_value(const Inst& inst) const {
  return !inst.domain.valid() || std::any_of(loops_.begin(), loops_.end(), [&](const Loop& loop) {
    return loop.owner == inst.domain || body_.inst(loop.owner).domain == inst.domain;
  });
}

void ModuleConstants::forget_domains() {
  for (InstId id : over_domains_) outcomes_.erase(id);
  over_domains_.clear();
}

void ModuleConstants::bind(InstId owner, const Iteration& over, size_t index) {
  loops_.push_back({owner, &over, index});
  if (is_expand(body_.inst(owner).kind))
    forget_domains();
  else
    run_region(RegionId(body_.inst(owner).payload));
}

void ModuleConstants::release() {
  if (is_expand(body_.inst(loops_.back().owner).kind)) forget_domains();
  loops_.pop_back();
}

ModuleConstants::Outcome ModuleConstants::compute(InstId id) {
  const Inst& inst = body_.inst(id);
  switch (inst.kind) {
    case OpKind::Const:
      return settle(id, body_.constant(id));
    case OpKind::Variable:
      return settle(id, variable(id));
    case OpKind::Local:
    case OpKind::ModuleArg:
      return !has_value(inst) ? Outcome{} : evaluate(body_.operand(id, 0));
    case OpKind::Call: {
      auto function = find_function(program_.text(NameId(inst.payload)));
      if (!function || !has_value(inst)) return {};
      return function_info(*function).lazy ? lazy(id) : compute_operands(id);
    }
    case OpKind::Binary:
      return !has_value(inst) ? Outcome{} : binary_of(id);
    case PRAVO_OPS_IN(Plain):
    case OpKind::Index:
    case OpKind::Attr:
    case OpKind::Convert:
    case OpKind::Object:
    case OpKind::ObjectKeyed:
    case OpKind::Tuple:
    case PRAVO_OPS_IN(Marks):
      return !has_value(inst) ? Outcome{} : compute_operands(id);
    case OpKind::Key:
    case OpKind::Each:
      return element(id);
    case OpKind::Cond:
      return !has_value(inst) ? Outcome{} : cond(id);
    case OpKind::ForList:
    case OpKind::ForObject:
      return !has_value(inst) ? Outcome{} : loop(id);
    case OpKind::Splat:
      return !has_value(inst) ? Outcome{} : splat(id);
    case OpKind::Meta:
      return settle(id, meta(inst));
    case OpKind::Env:
    case OpKind::Unknown:
    case OpKind::Blocks:
    case OpKind::Yield:
    case OpKind::ExpandCount:
    case OpKind::ExpandForEach:
    case OpKind::At:
    case OpKind::Collect:
    case OpKind::ModuleInstance:
    case OpKind::ModuleOut:
    case PRAVO_OPS_IN(Effect):
    case PRAVO_OPS_IN(Sink):
      return {};
  }
  PRAVOC_UNREACHABLE();
}

Value ModuleConstants::meta(const Inst& inst) const {
  const std::string_view name = files_ == nullptr ? "" : program_.text(NameId(inst.payload));
  if (name == "path.module") return Value::string(body_.directory);
  return name == "path.root" ? Value::string(program_.body(ModuleId(0)).directory) : Value::unknown();
}

// A variable is what the call gives it, or its default. A value that does not fit is reported elsewhere.
Value ModuleConstants::variable(InstId id) {
  const Inst& inst = body_.inst(id);
  const VariableInfo& info = *variable_of(body_, id);
  Value unknown = Value::unknown(info.type.type.without_optional()).with_marks(inst.marks);
  if (parent_ == nullptr) {
    if (given_ == nullptr || !given_->contains(info.name)) return unknown;
    return given_->at(info.name);
  }
  const bool has_default = (inst.flags & kHasDefault) != 0;
  std::optional<Value> given;
  if (InstId argument = find_argument(*call_, info.name); argument.valid()) {
    const Outcome& outcome = parent_->evaluate(argument);
    if (outcome.failed()) return unknown;
    given = outcome.value;
    if (given->is_null() && (inst.flags & kNotNullable) != 0) given.reset();
  }
  if (!given && !has_default) return unknown;
  if (!given) {
    const Outcome& fallback = evaluate(body_.operand(id, 0));
    if (fallback.failed()) return unknown;
    given = fallback.value;
  }
  const Type& declared = info.type.type;
  if (declared.has_dynamic() && !declared.is_dynamic() && has_open_type(*given)) return unknown;
  Result<Value> converted = convert_with_defaults(*given, info.type);
  return converted.ok() ? converted->with_marks(inst.marks) : unknown;
}

// An operand of `&&` or `||` that fails does not count if the other one decides, or may: `x == null || x.size > 0`.
ModuleConstants::Outcome ModuleConstants::binary_of(InstId id) {
  const auto op = static_cast<BinaryOp>(body_.inst(id).payload);
  if (op != BinaryOp::And && op != BinaryOp::Or) return compute_operands(id);
  const Outcome left = evaluate(body_.operand(id, 0));
  const Outcome right = evaluate(body_.operand(id, 1));
  if (left.failed() == right.failed()) return compute_operands(id);
  const Value& other = left.failed() ? right.value : left.value;
  Result<Value> result = binary(op, other, Value::unknown());
  if (!result.ok() || (result->is_unknown() && !other.is_unknown())) return compute_operands(id);
  return settle(id, std::move(result));
}

ModuleConstants::Outcome ModuleConstants::compute_operands(InstId id) {
  std::vector<Value> operands;
  operands.reserve(body_.inst(id).operand_count);
  for (uint32_t operand : body_.operand_indexes(id)) {
    const Outcome& outcome = evaluate(InstId(operand));
    if (outcome.failed()) return outcome;
    operands.push_back(outcome.value);
  }
  Result<Value> result = apply(id, std::move(operands));
  const OpKind kind = body_.inst(id).kind;
  const bool of_type = !result.ok() && result.error().kind == EvalErrorKind::Type;
  if (of_type && (kind == OpKind::Call || kind == OpKind::Convert)) {
    for (uint32_t operand : body_.operand_indexes(id))
      if (has_open_type(evaluate(InstId(operand)).value)) return {};
  }
  return settle(id, std::move(result));
}

Result<Value> ModuleConstants::apply(InstId id, std::vector<Value> operands) {
  const Inst& inst = body_.inst(id);
  switch (inst.kind) {
    case OpKind::Call:
      return call_with(inst, std::move(operands));
    case OpKind::Binary:
      return binary(static_cast<BinaryOp>(inst.payload), operands[0], operands[1]);
    case PRAVO_OPS_IN(Plain):
      return evaluate_plain_op(program_, inst, operands);
    case OpKind::Index:
      return index(operands[0], operands[1]);
    case OpKind::Attr:
      return attribute(operands[0], program_.text(NameId(inst.payload)));
    case OpKind::Convert:
      return evaluate_convert_op(program_, inst, operands[0], operands.size() > 1 ? &operands[1] : nullptr);
    case OpKind::Tuple:
      return make_tuple(std::move(operands));
    case OpKind::Object: {
      std::vector<std::pair<Str, Value>> entries;
      entries.reserve(operands.size());
      std::span<const NameId> names = body_.fields(id);
      for (size_t n = 0; n < operands.size(); ++n)
        entries.emplace_back(Str(program_.text(names[n])), std::move(operands[n]));
      return within_limits(Value::object(std::move(entries)));
    }
    case OpKind::ObjectKeyed: {
      std::vector<std::pair<Value, Value>> entries;
      for (size_t n = 0; n + 1 < operands.size(); n += 2)
        entries.emplace_back(std::move(operands[n]), std::move(operands[n + 1]));
      return make_object(std::move(entries));
    }
    case OpKind::MarkAdd:
      return operands[0].with_marks(inst.marks);
    case OpKind::MarkRemove:
      return operands[0].without_marks(inst.marks);
    case PRAVO_OPS_IN(Data):
    case OpKind::Local:
    case OpKind::Splat:
    case OpKind::Blocks:
    case PRAVO_OPS_IN(Region):
    case PRAVO_OPS_IN(Repeat):
    case PRAVO_OPS_IN(Module):
    case PRAVO_OPS_IN(Effect):
    case PRAVO_OPS_IN(Sink):
      break;
  }
  PRAVOC_UNREACHABLE();
}

// With `list...` the elements of the last operand take its place.
Result<Value> ModuleConstants::call_with(const Inst& inst, std::vector<Value> operands) {
  const FunctionId function = *find_function(program_.text(NameId(inst.payload)));
  if ((inst.flags & kExpandLast) != 0 && !operands.empty()) {
    Value last = std::move(operands.back());
    operands.pop_back();
    if (last.is_null() || !last.is_compound()) return Value::unknown();
    for (const Value& element : last.elements()) operands.push_back(element.with_marks(last.marks()));
  }
  const Purity purity = function_info(function).purity;
  const bool reads = files_ != nullptr && (purity == Purity::Files || purity == Purity::Template);
  if ((purity != Purity::Pure && !reads) || may_amplify(function, operands)) return Value::unknown();
  PRAVO_TRY(result, call_function(function, operands, files_ != nullptr ? *files_ : host_));
  const bool open = unifies_types(function_info(function)) && std::ranges::any_of(operands, has_open_type);
  return open ? unified_with_open_type(result) : result;
}

ModuleConstants::Outcome ModuleConstants::lazy(InstId id) {
  auto argument = [&](size_t i) -> Result<Value> {
    const Outcome& outcome = evaluate(body_.operand(id, static_cast<uint32_t>(i)));
    if (outcome.failed()) return *outcome.error;
    return outcome.value;
  };
  if ((body_.inst(id).flags & kExpandLast) != 0) return {};
  FunctionId function = *find_function(program_.text(NameId(body_.inst(id).payload)));
  // The lowering or the interpreter reports a wrong number of arguments.
  if (function == FunctionId::Can && body_.inst(id).operand_count != 1) return {};
  if (function == FunctionId::Can) return settle(id, evaluate_can([&] { return argument(0); }));
  return settle(id, evaluate_try(body_.inst(id).operand_count, argument));
}

ModuleConstants::Outcome ModuleConstants::element(InstId id) {
  InstId owner = body_.operand(id, 0);
  for (size_t i = loops_.size(); i-- > 0;) {
    const Loop& loop = loops_[i];
    if (loop.owner != owner) continue;
    bool key = body_.inst(id).kind == OpKind::Key;
    return settle(id, key ? loop.over->key(loop.index) : loop.over->value(loop.index));
  }
  return {};
}

// Regions nest as deep as the source nests them; what is outside a region is asked for by name.
void ModuleConstants::run_region(RegionId region) {
  for (InstId id : region_insts(body_, region))
    if (body_.inst(id).kind != OpKind::Yield) evaluate_again(id);
}

// Both arms are computed, since the result's type and marks depend on both.
ModuleConstants::Outcome ModuleConstants::cond(InstId id) {
  const Outcome condition = evaluate(body_.operand(id, 0));
  if (condition.failed()) return condition;
  Result<Choice> choice = choose(condition.value);
  if (!choice.ok()) return settle(id, choice.take_error());
  Outcome arms[2];
  for (uint32_t i = 0; i < 2; ++i) {
    RegionId region = regions_of(body_, id)[i];
    run_region(region);
    arms[i] = evaluate(body_.operand(body_.region(region).yield, 0));
    Choice::Arm other = i == 0 ? Choice::Arm::False : Choice::Arm::True;
    if (!arms[i].failed()) continue;
    // Where it is not known which arm is taken, a failure is not certain.
    if (choice->arm == Choice::Arm::Unknown) return {};
    if (choice->arm != other) return arms[i];
    // The type of what failed must fit all the same; of a call nothing is known.
    if (body_.inst(body_.operand(body_.region(region).yield, 0)).kind != OpKind::Call) return {};
    arms[i].value = Value::unknown();
  }
  Result<Value> result = conditional(*choice, arms[0].value, arms[1].value);
  if (has_open_type(arms[0].value) || has_open_type(arms[1].value)) {
    if (!result.ok()) return {};
    if (!arms[0].failed() && !arms[1].failed()) result = unified_with_open_type(*result);
  }
  return settle(id, std::move(result));
}

ModuleConstants::Outcome ModuleConstants::loop(InstId id) {
  const Outcome source = evaluate(body_.operand(id, 0));
  if (source.failed()) return source;
  Result<Iteration> over = iterate(source.value);
  if (!over.ok()) return settle(id, over.take_error());
  // Elements of a set that are not known may turn out to be equal, and then there are fewer.
  if (source.value.has_type(TypeKind::Set) && over->size() > 1 && !source.value.is_wholly_known()) return {};
  const Inst& inst = body_.inst(id);
  RegionId region(inst.payload);
  InstId yield = body_.region(region).yield;
  const bool object = inst.kind == OpKind::ForObject;
  const uint32_t results = object ? 2 : 1;  // yielded before the condition
  const bool has_condition = body_.inst(yield).operand_count > results;

  ForList list(*over);
  ForObject map(*over, (inst.flags & kGrouped) != 0);
  loops_.push_back({id, &*over, 0});
  std::optional<Outcome> failure;
  for (size_t i = 0; i < over->size() && !failure; ++i) {
    loops_.back().index = i;
    run_region(region);
    if (has_condition) {
      const Outcome condition = evaluate(body_.operand(yield, results));
      if (condition.failed()) {
        failure = condition;
        break;
      }
      Result<bool> accepted = object ? map.accept(condition.value) : list.accept(condition.value);
      if (!accepted.ok()) {
        failure = settle(yield, accepted.take_error());
        break;
      }
      if (!*accepted) continue;
    }
    const Outcome first = evaluate(body_.operand(yield, 0));
    // Without a key the value is not looked at.
    const bool looked_at = object && !first.failed() && ForObject::is_key(first.value);
    const Outcome second = looked_at ? evaluate(body_.operand(yield, 1)) : Outcome{};
    if (first.failed() || second.failed()) {
      failure = first.failed() ? first : second;
    } else {
      Result<bool> added = object ? map.add(first.value, second.value) : list.add(first.value);
      if (!added.ok()) failure = settle(yield, added.take_error());
    }
  }
  loops_.pop_back();
  if (failure) return *failure;
  return settle(id, object ? map.finish() : std::move(list).finish());
}

ModuleConstants::Outcome ModuleConstants::splat(InstId id) {
  const Outcome source = evaluate(body_.operand(id, 0));
  if (source.failed()) return source;
  Result<Iteration> over = iterate_splat(source.value);
  if (!over.ok()) return settle(id, over.take_error());
  RegionId region(body_.inst(id).payload);
  InstId yielded = body_.operand(body_.region(region).yield, 0);
  std::vector<Value> results;
  std::optional<Outcome> failure;
  loops_.push_back({id, &*over, 0});
  for (size_t i = 0; i < over->size() && !failure; ++i) {
    loops_.back().index = i;
    run_region(region);
    const Outcome& outcome = evaluate(yielded);
    if (outcome.failed())
      failure = outcome;
    else
      results.push_back(outcome.value);
  }
  loops_.pop_back();
  if (failure) return *failure;
  return settle(id, splat_result(*over, std::move(results)));
}

}  // namespace pravo::passes
