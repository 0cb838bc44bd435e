#include "passes/unknowns/planned_operations.h"

#include <algorithm>

#include "ir/eval/eval_host.h"
#include "ir/eval/operators.h"
#include "passes/fold/constants.h"

namespace pravo::passes {

namespace {

bool is_planned_unknown(const Planned& value) { return value.is(PlannedKind::Unknown); }

// One that is unknown itself, else one that holds an unknown value.
Planned unknown_among(PlannedValues& values, std::span<const Planned> operands) {
  if (const auto whole = std::ranges::find_if(operands, is_planned_unknown); whole != operands.end()) return *whole;
  for (const Planned& operand : operands)
    if (operand.unknowns() == Unknowns::Certain) return values.find_unknown(operand);
  return {};
}

// Conversions between lists and tuples, or numbers and strings, are not all followed, and they decide `==`.
bool may_differ_in_type_only(const Value& a, const Value& b) {
  if (a.is_null() || b.is_null() || a.is_unknown() || b.is_unknown() || a.type() == b.type()) return false;
  return a.is_compound() == b.is_compound() && (!a.is_compound() || a.length() == b.length());
}

bool is_unrefined(Planned value) {
  return is_planned_unknown(value) && value.is_exact() && value.node->value.refinements().empty();
}

class PlannedCall {
 public:
  PlannedCall(PlannedValues& values, FunctionId function, std::span<const Planned> arguments)
      : values_(values), info_(function_info(function)), arguments_(arguments) {}

  Planned run() {
    if (arguments_.empty() || arguments_.size() < info_.min_arguments()) return PlannedValues::failing();
    if (info_.lazy) return attempt();
    if (info_.purity != Purity::Pure) return PlannedValues::failing();
    const bool exact = std::ranges::all_of(arguments_, &Planned::is_exact);
    const Planned cause = unknown_among(values_, arguments_);
    if (exact && cause.node == nullptr) return evaluate(cause);
    // What only moves elements is followed part by part, so that each keeps its own path.
    if (const Planned moved = rearranged(); moved.node != nullptr && (!exact || moved.unknowns() != Unknowns::NoneSeen))
      return moved;
    return exact ? evaluate(cause) : with_open_arguments(cause);
  }

 private:
  Planned evaluate(Planned cause) {
    std::vector<Value> given;
    for (const Planned& argument : arguments_) {
      given.push_back(values_.value_of(argument));
      values_.spend(given.back().is_compound() ? given.back().length() : 0);
    }
    if (may_amplify(info_.id, given)) return PlannedValues::failing();
    RefusingHost host;
    return values_.result(call_function(info_.id, given, host), cause);
  }

  // `try` and `can` give up on a value with any unknown part, since that may yet fail.
  Planned attempt() {
    const Planned first = arguments_[0];
    if (first.may_fail) return {};
    if (first.unknowns() == Unknowns::Certain)
      return values_.unknown(Value::unknown(info_.result), values_.find_unknown(first));
    if (info_.id == FunctionId::Try) return first;
    return first.constant() != nullptr ? values_.constant(Value::boolean(true)) : Planned();
  }

  Planned with_open_arguments(Planned cause) {
    for (size_t i = 0; i < arguments_.size(); ++i) {
      const Parameter* parameter = info_.parameter(i);
      if (!is_planned_unknown(arguments_[i]) || parameter == nullptr || parameter->allow_unknown) continue;
      if (info_.result.has_dynamic()) return values_.vague(arguments_[i]);
      return values_.unknown(Value::unknown(info_.result).refine_not_null(), arguments_[i]);
    }
    switch (info_.id) {
      case FunctionId::Compact:
      case FunctionId::Distinct:
      case FunctionId::Join:
        return values_.unknown(Value::unknown(info_.result).refine_not_null(), cause);
      case FunctionId::Format:
      case FunctionId::Jsonencode:
      case FunctionId::Yamlencode:
        return values_.vague(cause);
      case FunctionId::Coalesce:
      case FunctionId::Tobool:
      case FunctionId::Tonumber:
      case FunctionId::Tostring:
        return values_.vague(arguments_[0]);
      default:
        return {};
    }
  }

  Planned rearranged() {
    const Planned first = arguments_[0];
    if (first.is(PlannedKind::Open) && arguments_.size() == 1) return {};
    if (std::ranges::any_of(arguments_.first(info_.id == FunctionId::Lookup ? 2 : arguments_.size()),
                            is_planned_unknown))
      return {};
    switch (info_.id) {
      case FunctionId::Length:
        return length();
      case FunctionId::Keys:
      case FunctionId::Values:
        return keys_or_values();
      case FunctionId::Lookup:
        return lookup();
      case FunctionId::Element:
        return element();
      case FunctionId::One:
        return first.is(PlannedKind::Sequence) && first.node->coverage == Coverage::Whole &&
                       first.node->parts.size() == 1
                   ? values_.select(first, values_.constant(Value::number(int64_t{0})))
                   : Planned();
      case FunctionId::Tolist:
        return values_.converted(first, Type::list(Type()));
      case FunctionId::Toset:
        return values_.converted(first, Type::set(Type()));
      case FunctionId::Tomap:
        return values_.converted(first, Type::map(Type()));
      case FunctionId::Concat:
      case FunctionId::Flatten:
      case FunctionId::Setunion:
        return joined();
      case FunctionId::Merge:
        return merged();
      case FunctionId::Zipmap:
        return values_.vague(values_.find_unknown(first, Unknowns::UnlessEmpty));
      default:
        return {};
    }
  }

  Planned length() {
    const Planned collection = arguments_[0];
    if (!collection.is(PlannedKind::Sequence) && !collection.is(PlannedKind::Mapping)) return {};
    const PlannedNode& node = *collection.node;
    if (node.is_set && node.parts.size() > 1) return values_.vague(values_.find_unknown(collection));
    if (node.coverage != Coverage::Whole) return {};
    return values_.constant(Value::number(static_cast<int64_t>(node.parts.size())));
  }

  Planned keys_or_values() {
    const std::optional<PlannedElements> all = values_.elements(arguments_[0]);
    if (!all || !all->keyed) return {};
    std::vector<Planned> parts;
    for (const auto& [key, value] : all->entries) parts.push_back(info_.id == FunctionId::Keys ? key : value);
    return values_.sequence(std::move(parts), all->coverage);
  }

  Planned lookup() {
    const Planned map = arguments_[0];
    const Planned found = values_.select(map, arguments_[1]);
    if (!found.may_fail) return found;
    const bool absent =
        map.is(PlannedKind::Mapping) && map.node->coverage == Coverage::Whole && arguments_[1].constant() != nullptr;
    return absent && arguments_.size() == 3 ? arguments_[2] : Planned();
  }

  Planned element() {
    const Planned list = arguments_[0];
    if (!list.is(PlannedKind::Sequence) || list.node->is_set || list.node->parts.empty()) return {};
    const int64_t position = planned_integer(arguments_[1]).value_or(-1);
    if (position < 0) return values_.select(list, Planned());
    const auto size = static_cast<int64_t>(list.node->parts.size());
    return values_.select(list, values_.constant(Value::number(position % size)));
  }

  Planned joined() {
    for (const Planned& argument : arguments_) splice(argument, Coverage::Whole);
    if (unknown_list_.node != nullptr) return values_.vague(unknown_list_);
    if (!sure_.empty() && std::ranges::max(sure_, {}, &Planned::unknowns).unknowns() == Unknowns::Certain)
      perhaps_.clear();
    sure_.insert(sure_.end(), perhaps_.begin(), perhaps_.end());
    const Coverage coverage = !perhaps_.empty() ? Coverage::Perhaps : whole_ ? Coverage::Whole : Coverage::Some;
    return values_.sequence(std::move(sure_), coverage, info_.id == FunctionId::Setunion);
  }

  void splice(Planned list, Coverage around) {
    const std::optional<PlannedElements> all = values_.elements(list);
    whole_ &= all && !all->keyed && all->coverage == Coverage::Whole;
    if (!all || all->keyed || list.is(PlannedKind::Open)) return;
    const Coverage coverage = std::max(around, all->coverage);
    for (const auto& [key, part] : all->entries) {
      if (info_.id == FunctionId::Flatten) {
        if (may_be_sequence(part)) {
          splice(part, coverage);
          continue;
        }
        if (is_planned_unknown(part)) {
          const Type type = part.node->value.type();
          whole_ &= !type.is_dynamic();
          if (coverage < Coverage::Perhaps && (type.kind() == TypeKind::List || type.kind() == TypeKind::Set))
            unknown_list_ = part;
        }
      }
      (coverage < Coverage::Perhaps ? sure_ : perhaps_).push_back(part);
    }
  }

  static bool may_be_sequence(Planned value) {
    const Value* known = value.constant();
    if (known == nullptr) return value.is(PlannedKind::Sequence) || value.is(PlannedKind::Open);
    return known->kind() == ValueKind::List || known->kind() == ValueKind::Set || known->kind() == ValueKind::Tuple;
  }

  Planned merged() {
    std::map<std::string, Planned> fields;
    Coverage coverage = Coverage::Whole;
    for (const Planned& argument : arguments_) {
      if (argument.constant() != nullptr && argument.constant()->is_null()) continue;
      const std::optional<PlannedElements> all = values_.elements(argument);
      if (!all || all->coverage != Coverage::Whole) {
        // It may replace any value, but removes no key.
        for (auto& [key, field] : fields) field = {};
        coverage = Coverage::Some;
      }
      if (!all || !all->keyed || all->coverage > Coverage::Some) continue;
      for (const auto& [key, field] : all->entries)
        if (const std::optional<std::string> name = planned_key(key)) fields[*name] = field;
    }
    return values_.mapping(fields, coverage);
  }

  PlannedValues& values_;
  const FunctionInfo& info_;
  std::span<const Planned> arguments_;
  // Of joined().
  std::vector<Planned> sure_;
  std::vector<Planned> perhaps_;
  Planned unknown_list_;
  bool whole_ = true;
};

}  // namespace

Planned planned_binary(PlannedValues& values, BinaryOp op, Planned left, Planned right) {
  const Planned operands[] = {left, right};
  const Planned cause = unknown_among(values, operands);
  const bool equality = op == BinaryOp::Equal || op == BinaryOp::NotEqual;
  if (left.is_exact() && right.is_exact()) {
    const Value a = values.value_of(left);
    const Value b = values.value_of(right);
    return equality && may_differ_in_type_only(a, b) ? Planned() : values.result(binary(op, a, b), cause);
  }
  const Planned other = is_planned_unknown(left) ? right : left;
  const Value unknown_bool = Value::unknown(Type::boolean()).refine_not_null();
  if (op == BinaryOp::And || op == BinaryOp::Or) {
    const bool deciding = op == BinaryOp::Or;
    if (planned_bool(left) == deciding || planned_bool(right) == deciding)
      return values.constant(Value::boolean(deciding));
    return other.is(PlannedKind::Open) ? Planned() : values.unknown(unknown_bool, cause);
  }
  if (equality) {
    const bool undecided = other.is(PlannedKind::Open) && (is_unrefined(left) || is_unrefined(right));
    return undecided ? values.unknown(unknown_bool, cause) : Planned();
  }
  return op == BinaryOp::Add || op == BinaryOp::Subtract ? values.vague(cause) : Planned();
}

Planned planned_template(PlannedValues& values, std::span<const Planned> parts) {
  std::vector<Value> start{Value::string("")};
  for (const Planned& part : parts) {
    if (!part.is_exact()) return values.vague(unknown_among(values, parts));
    start.push_back(values.value_of(part));
    // What follows adds nothing to the known prefix.
    if (is_planned_unknown(part)) return values.result(join_template(start), part);
  }
  return values.result(join_template(start), {});
}

Planned planned_choice(PlannedValues& values, Planned condition, Planned when_true, Planned when_false) {
  if (when_true.is_exact() && when_false.is_exact()) {
    const Choice undecided{Choice::Arm::Unknown, MarkSet::None};
    return values.result(conditional(undecided, values.value_of(when_true), values.value_of(when_false)), condition);
  }
  // Two lists of one length give a list of that length.
  const auto length = [&](Planned arm) {
    const std::optional<PlannedElements> all = values.elements(arm);
    return all && all->coverage == Coverage::Whole ? std::optional(all->entries.size()) : std::nullopt;
  };
  return length(when_true) && length(when_true) == length(when_false) ? Planned() : values.vague(condition);
}

Planned planned_call(PlannedValues& values, FunctionId function, std::span<const Planned> arguments) {
  return PlannedCall(values, function, arguments).run();
}

}  // namespace pravo::passes
