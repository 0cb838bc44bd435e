#include "passes/fold/fold.h"

#include <algorithm>
#include <optional>
#include <set>
#include <vector>

#include <fmt/format.h>

#include "ir/diagnostics/passes.h"
#include "ir/eval/operators.h"
#include "ir/functions/failure_cause.h"
#include "ir/functions/functions.h"
#include "ir/program/walk.h"
#include "ir/value/convert.h"
#include "ir/value/quoted.h"
#include "passes/fold/constants.h"
#include "passes/fold/redacted_errors.h"

namespace pravo::passes {

namespace {

class Folder {
 public:
  Folder(const Program& program, ModuleId module, const std::set<std::pair<uint32_t, uint32_t>>& known,
         Diagnostics& diags, EvalHost* files, uint64_t loop_steps, bool runs_next)
      : program_(program),
        body_(program.body(module)),
        reported_(known),
        diags_(diags),
        progress_(body_.insts.size(), Progress::New),
        files_(files),
        runs_next_(runs_next),
        budget_{loop_steps},
        loops_(program, module, budget_),
        values_(program, module, unlimited_) {
    values_.read_files(files);
  }

  void run(SecretMarker* marker) {
    loops_.mark_secrets(marker);
    values_.mark_secrets(marker);
    for (InstId id : top_insts(body_))
      if (!body_.inst(id).domain.valid()) start(id);
  }

 private:
  // Values that are computed whatever happens.
  void start(InstId id) {
    const Inst& inst = body_.inst(id);
    switch (inst.kind) {
      case OpKind::Local:
      case OpKind::Output:
      case OpKind::ModuleArg:
        fold(inst.kind == OpKind::Local ? id : body_.operand(id, 0));
        return;
      case OpKind::ExpandCount:
      case OpKind::ExpandForEach:
        check_repetition(id);
        return;
      case OpKind::Resource:
      case OpKind::Action:
        config(body_.operand(id, 0));
        return;
      case OpKind::Data:
        if (!body_.resources[inst.payload].in_check) config(body_.operand(id, 0));
        return;
      case OpKind::Condition:
        if (static_cast<ConditionKind>(inst.flags) != ConditionKind::Assert) fold(body_.operand(id, 0));
        return;
      // Opened, configured or evaluated only if something needs them.
      case OpKind::Ephemeral:
      case OpKind::Provider:
      case OpKind::Use:
      case OpKind::Check:
      case PRAVO_OPS_IN(Data):
      case OpKind::Call:
      case OpKind::Binary:
      case PRAVO_OPS_IN(Plain):
      case OpKind::Index:
      case OpKind::Attr:
      case OpKind::Splat:
      case OpKind::Convert:
      case PRAVO_OPS_IN(Structure):
      case PRAVO_OPS_IN(Region):
      case OpKind::Key:
      case OpKind::Each:
      case OpKind::At:
      case OpKind::Collect:
      case OpKind::ModuleInstance:
      case OpKind::ModuleOut:
      case OpKind::ProviderCall:
      case PRAVO_OPS_IN(Marks):
        return;
    }
  }

  void config(InstId id) {
    if (body_.inst(id).kind != OpKind::Object) return;
    for (uint32_t operand : body_.operand_indexes(id)) fold(InstId(operand));
  }

  // Operands first, without recursion. Only values of locals are kept for others: any other value has one user.
  void fold(InstId root) { value_of(root); }

  // `count` and `for_each` take only some values.
  void check_repetition(InstId expand) {
    InstId operand = body_.operand(expand, 0);
    std::optional<Value> value = value_of(operand);
    const auto repeats = [&](const ImportInfo& import) {
      return import.for_each.valid() && body_.inst(import.for_each).kind == OpKind::Use &&
             body_.use_range(import.for_each, 0) == body_.use_range(expand, 0);
    };
    if (!value || (value->is_null() && std::ranges::any_of(body_.imports, repeats))) return;
    const bool count = body_.inst(expand).kind == OpKind::ExpandCount;
    const bool enabled = is_enabled_switch(body_, expand);
    std::string_view wrong = enabled ? wrong_enabled(*value) : count ? wrong_count(*value) : wrong_keys(*value);
    SourceRange range = body_.use_range(expand, 0);
    if (wrong.empty() || reported_.contains({range.file.index, range.begin})) return;
    diags_.emit(range, diag::CertainFailure,
                fmt::format("invalid `{}`: {}",
                            enabled ? "enabled"
                            : count ? "count"
                                    : "for_each",
                            wrong));
  }

  static std::string_view wrong_enabled(const Value& value) {
    if (value.is_null()) return "it is null";
    return convert(value.without_marks(), Type::boolean()).ok() ? std::string_view() : "a bool is required";
  }

  static std::string_view wrong_count(const Value& value) {
    if (value.is_null()) return "it is null";
    Result<Value> number = convert(value.without_marks(), Type::number());
    if (number.ok() && number->is_unknown()) return {};
    std::optional<int64_t> rows = number.ok() ? number->as_number().to_int64() : std::nullopt;
    return rows && *rows >= 0 ? std::string_view() : "a non-negative whole number is required";
  }

  static std::string_view wrong_keys(const Value& value) {
    if (value.is_null()) return "it is null";
    if (value.kind() != ValueKind::Set) return {};  // what else it must not be, its type says
    for (const Value& element : value.elements())
      if (element.is_null()) return "the set has a null element";
    return {};
  }

  // Computes what `root` certainly needs and that was not looked at before, depth first. Only the values of locals are
  // kept: anything else is asked for by the expression that it is part of.
  std::optional<Value> value_of(InstId root) {
    stack_.push_back(root);
    while (!stack_.empty()) {
      InstId id = stack_.back();
      Progress& progress = progress_[id.index];
      if (progress != Progress::New) {
        stack_.pop_back();
        if (progress == Progress::Open) finish(id);
        continue;
      }
      progress = Progress::Open;
      const uint32_t certain = certain_operands(id);
      for (uint32_t operand : body_.operand_indexes(id).first(certain)) {
        const Inst& inst = body_.inst(InstId(operand));
        if (inst.kind != OpKind::Const && progress_[operand] == Progress::New && !inst.domain.valid())
          stack_.push_back(InstId(operand));
      }
    }
    std::optional<Value> result;
    if (const Value* value = known(root)) result = *value;
    for (InstId id : made_) {
      progress_[id.index] = Progress::Done;
      values_.forget(id);
    }
    made_.clear();
    return result;
  }

  void finish(InstId id) {
    progress_[id.index] = evaluate(id) ? Progress::Known : Progress::Done;
    if (body_.inst(id).kind != OpKind::Local) made_.push_back(id);
  }

  // How many of the first operands are evaluated whenever the instruction is.
  uint32_t certain_operands(InstId id) {
    const Inst& inst = body_.inst(id);
    switch (inst.kind) {
      case OpKind::Call: {
        auto function = find_function(program_.text(NameId(inst.payload)));
        return function && function_info(*function).lazy ? 0 : inst.operand_count;
      }
      case OpKind::ModuleArg:
      case OpKind::Local:
      case OpKind::Output:
      case OpKind::Cond:
      case OpKind::Splat:
      case OpKind::ForList:
      case OpKind::ForObject:
        return 1;
      case OpKind::Binary: {
        const auto op = static_cast<BinaryOp>(inst.payload);
        if (op != BinaryOp::And && op != BinaryOp::Or) return inst.operand_count;
        return hides_errors(op, body_.operand(id, 1)) ? 0 : 1;
      }
      case PRAVO_OPS_IN(Plain):
      case OpKind::Index:
      case OpKind::Attr:
      case OpKind::Convert:
      case PRAVO_OPS_IN(Structure):
      case OpKind::ProviderCall:
      case PRAVO_OPS_IN(Marks):
        return inst.operand_count;
      case PRAVO_OPS_IN(Data):
      case OpKind::Yield:
      case PRAVO_OPS_IN(Repeat):
      case OpKind::ModuleInstance:
      case OpKind::ModuleOut:
      case OpKind::Provider:
      case OpKind::Resource:
      case OpKind::Data:
      case OpKind::Ephemeral:
      case OpKind::Action:
      case OpKind::Check:
      case OpKind::Condition:
      case OpKind::Use:
        return 0;
    }
    PRAVOC_UNREACHABLE();
  }

  // Whether the second operand of `&&` or `||` decides, so that an error in the first does not count. One that is not
  // known here is left to a run; without a run the error is reported, as by `terraform validate`.
  bool hides_errors(BinaryOp op, InstId second) {
    const ModuleConstants::Outcome& outcome = loops_.evaluate(second);
    if (outcome.failed()) return false;
    if (outcome.value.is_unknown()) return runs_next_;
    const Result<Value> result = binary(op, Value::unknown(), outcome.value);
    return result.ok() && result->is_known();
  }

  // The value of an operand that is known here, or null.
  const Value* known(InstId id) {
    if (body_.inst(id).kind == OpKind::Const) return is_small(body_.constant(id)) ? &body_.constant(id) : nullptr;
    return progress_[id.index] == Progress::Known ? &values_.evaluate(id).value : nullptr;
  }

  // Whether all operands are known, and so is the result. A failure is reported.
  bool evaluate(InstId id) {
    const Inst& inst = body_.inst(id);
    if (inst.kind == OpKind::ForList || inst.kind == OpKind::ForObject || inst.kind == OpKind::Splat) return loop(id);
    if (inst.kind == OpKind::At) check_instance(id);
    if (inst.kind == OpKind::At || inst.kind == OpKind::Attr) check_disabled(id);
    if (inst.kind == OpKind::Index) check_index(id);
    if (inst.kind == OpKind::Cond) check_choice(id);
    if (!foldable(id)) return false;
    for (uint32_t operand : body_.operand_indexes(id)) {
      if (known(InstId(operand)) != nullptr) continue;
      if (is_template(inst)) render(id);
      return false;
    }
    const ModuleConstants::Outcome& outcome = values_.evaluate(id);
    for (uint32_t operand : body_.operand_indexes(id))
      if (body_.inst(InstId(operand)).kind == OpKind::Const) values_.forget(InstId(operand));
    if (outcome.failed()) fail(id, *outcome.error);
    return outcome.value.is_known();
  }

  // What a loop gives is known where what it goes over is.
  bool loop(InstId id) {
    const ModuleConstants::Outcome outcome = loops_.evaluate(id);
    // What fails outside of it is reported there.
    const Region& region = body_.region(RegionId(body_.inst(id).payload));
    if (outcome.failed() && (outcome.at == id || (!(outcome.at < region.begin) && outcome.at < region.end)))
      fail(outcome.at, *outcome.error);
    values_.assume(id, outcome.value);
    return outcome.value.is_wholly_known();
  }

  void check_choice(InstId id) {
    if (const Value* condition = known(body_.operand(id, 0)))
      if (const Result<Choice> choice = choose(*condition); !choice.ok()) fail(id, choice.error());
  }

  // `a[0]` where `a` certainly has no instance of this key.
  void check_instance(InstId id) {
    const InstId target = body_.operand(id, 0);
    const InstId expand = body_.inst(target).domain;
    if (!expand.valid() || body_.inst(expand).operand_count == 0 || is_enabled_switch(body_, expand)) return;
    const ModuleConstants::Outcome all = loops_.evaluate(body_.operand(expand, 0));
    const ModuleConstants::Outcome key = loops_.evaluate(body_.operand(id, 1));
    if (all.failed() || key.failed() || all.value.is_null() || !all.value.is_known()) return;
    const bool count = body_.inst(expand).kind == OpKind::ExpandCount;
    Result<Value> wanted = convert(key.value.without_marks(), count ? Type::number() : Type::string());
    if (!wanted.ok() || wanted->is_null() || !wanted->is_known()) return;
    std::string why = count ? missing_of_count(all.value, *wanted) : missing_of_keys(all.value, *wanted);
    SourceRange range = body_.range(id);
    if (why.empty() || reported_.contains({range.file.index, range.begin})) return;
    const bool module = body_.inst(target).kind == OpKind::ModuleOut || body_.inst(target).kind == OpKind::Object;
    std::string shown;
    if (any(key.value.marks()))
      shown = "...";
    else if (count)
      shown = wanted->as_number().to_string();
    else
      append_quoted(shown, wanted->as_string());
    diags_.emit(range, diag::MissingInstance, module ? "module call" : "resource", shown)
        .note(body_.use_range(expand, 0), why);
  }

  // An attribute of a resource, or an output of a module, that is certainly disabled.
  void check_disabled(InstId id) {
    const bool attribute = body_.inst(id).kind == OpKind::Attr;
    const InstId at = attribute ? body_.operand(id, 0) : id;
    if (body_.inst(at).kind != OpKind::At) return;
    const Inst& target = body_.inst(body_.operand(at, 0));
    const bool output = target.kind == OpKind::ModuleOut;
    if (attribute == output || !is_enabled_switch(body_, target.domain)) return;
    const ModuleConstants::Outcome enabled = loops_.evaluate(body_.operand(target.domain, 0));
    if (enabled.failed() || enabled.value.kind() != ValueKind::Bool || enabled.value.as_bool()) return;
    diags_
        .emit(body_.range(id), diag::DisabledInstance,
              resource_of(body_, body_.operand(at, 0)) ? "resource" : "module call")
        .note(body_.use_range(target.domain, 0), "`enabled` is false here");
  }

  // Why there is no such instance; empty where there is one, or where that is not certain.
  static std::string missing_of_count(const Value& all, const Value& key) {
    Result<Value> number = convert(all.without_marks(), Type::number());
    if (!number.ok() || !number->is_known()) return {};
    std::optional<int64_t> rows = number->as_number().to_int64();
    std::optional<int64_t> row = key.as_number().to_int64();
    // What `count` must not be is reported there.
    if (!rows || *rows < 0 || (row && *row >= 0 && *row < *rows)) return {};
    return fmt::format("`count` is {} here", *rows);
  }
  static std::string missing_of_keys(const Value& all, const Value& key) {
    if (all.is_keyed()) return all.find(key.as_string()) != nullptr ? std::string() : "`for_each` has no such key";
    if (all.kind() != ValueKind::Set || !all.is_wholly_known()) return {};
    for (const Value& element : all.elements())
      if (element.kind() != ValueKind::String || element.as_string() == key.as_string()) return {};
    return "`for_each` has no such key";
  }

  // A known index that no element of `[a, b]` has, whatever the elements are, and one that no list can have.
  void check_index(InstId id) {
    InstId base = body_.operand(id, 0);
    const Value* key = known(body_.operand(id, 1));
    if (known(base) != nullptr || key == nullptr) return;
    const Inst& inst = body_.inst(base);
    Result<Value> any = Value::unknown();
    if (inst.kind == OpKind::Tuple)
      any = make_tuple(std::vector<Value>(inst.operand_count, Value::unknown()));
    else if (inst.type.valid() && program_.type(inst.type).kind() == TypeKind::List)
      any = Value::unknown(program_.type(inst.type));
    if (!any.ok()) return;
    Result<Value> result = index(*any, *key);
    if (!result.ok()) fail(id, result.error());
  }

  // An error here also stops destroys and targeted plans, which pass with one behind a conditional or `%{for}`.
  bool foldable(InstId id) {
    const Inst& inst = body_.inst(id);
    if (inst.kind == OpKind::Meta) return inst.operand_count == 0;
    if (inst.kind == OpKind::Cond || inst.kind == OpKind::TemplateJoin || inst.kind == OpKind::ModuleArg) return false;
    if (inst.kind == OpKind::Call && (inst.flags & kExpandLast) != 0) return false;
    // `[]`, `{}` and `max()` need nothing to be known.
    if (inst.operand_count == 0)
      return inst.kind == OpKind::Tuple || inst.kind == OpKind::Object || inst.kind == OpKind::Call;
    return certain_operands(id) > 0;
  }

  bool is_template(const Inst& inst) const {
    if (files_ == nullptr || inst.kind != OpKind::Call || inst.operand_count != 2) return false;
    const std::optional<FunctionId> function = find_function(program_.text(NameId(inst.payload)));
    return function && function_info(*function).purity == Purity::Template;
  }

  // A template whose variables are named here, although their values are not known: what is wrong whatever they are.
  void render(InstId id) {
    const Value* text = known(body_.operand(id, 0));
    InstId variables = body_.operand(id, 1);
    const Inst& inst = body_.inst(variables);
    if (text == nullptr || inst.kind != OpKind::Object) return;
    std::vector<std::pair<Str, Value>> entries;
    for (uint32_t n = 0; n < inst.operand_count; ++n) {
      const Value* value = known(body_.operand(variables, n));
      entries.emplace_back(Str(program_.text(body_.fields(variables)[n])),
                           value != nullptr ? *value : Value::unknown());
    }
    Value arguments[] = {*text, Value::object(std::move(entries))};
    Result<Value> result =
        call_function(*find_function(program_.text(NameId(body_.inst(id).payload))), arguments, *files_);
    if (!result.ok()) fail(id, result.error());
  }

  void fail(InstId id, const EvalError& error) {
    if (error.kind == EvalErrorKind::Refused || (error.kind == EvalErrorKind::Host && files_ == nullptr)) return;
    SourceRange range = body_.range(id);
    if (reported_.contains({range.file.index, range.begin})) return;
    bool at_operand = error.argument >= 0 && static_cast<uint32_t>(error.argument) < body_.inst(id).operand_count &&
                      body_.inst(id).kind != OpKind::ObjectKeyed;
    if (at_operand) range = body_.use_range(id, static_cast<uint32_t>(error.argument));
    if (reported_.contains({range.file.index, range.begin})) return;
    if (names_missing_file(id, error))
      diags_.emit(range, diag::MissingFile, error.text());
    else
      diags_.emit(range, diag::CertainFailure, error.text()).cause(failure_cause(program_, body_.inst(id), error));
  }

  // Nothing else that a function looks for by its first argument is missing once that argument is known.
  bool names_missing_file(InstId id, const EvalError& error) const {
    const Inst& inst = body_.inst(id);
    if (error.kind != EvalErrorKind::Missing || error.argument != 0 || inst.kind != OpKind::Call) return false;
    return function_info(*find_function(program_.text(NameId(inst.payload)))).purity != Purity::Pure;
  }

  // Open: it waits for its operands. Known: `values_` has its value.
  enum class Progress : uint8_t { New, Open, Done, Known };

  const Program& program_;
  const ModuleBody& body_;
  const std::set<std::pair<uint32_t, uint32_t>>& reported_;  // file and begin of errors
  Diagnostics& diags_;
  std::vector<Progress> progress_;  // by InstId
  std::vector<InstId> made_;        // the parts of the expression that is being looked at
  std::vector<InstId> stack_;
  EvalHost* files_;
  bool runs_next_;
  ConstantBudget budget_;
  ModuleConstants loops_;  // and what else is not computed step by step
  ConstantBudget unlimited_{UINT64_MAX};
  ModuleConstants values_;  // is asked only for instructions with known operands
};

// Bodies that certainly have an instance: the root, and what a body that has one calls without expansion.
std::vector<bool> certain_bodies(const Program& program, const ModuleIndex& modules) {
  std::vector<bool> certain(program.bodies.size());
  for (size_t i = modules.bottom_up.size(); i-- > 0;) {
    ModuleId module = modules.bottom_up[i];
    const ModuleBody& body = program.body(module);
    if (body.root) certain[module.index] = true;
    if (!certain[module.index]) continue;
    for (const ModuleCallInfo& call : body.calls)
      if (call.target.valid() && !call.expand.valid()) certain[call.target.index] = true;
  }
  return certain;
}

}  // namespace

void report_certain_failures(const Program& program, const ModuleIndex& modules, Diagnostics& diags, EvalHost* files,
                             uint64_t loop_steps, bool runs_next) {
  std::set<std::pair<uint32_t, uint32_t>> known;
  for (const Diagnostic& d : diags.all())
    if (d.severity == Severity::Error && d.range.valid()) known.insert({d.range.file.index, d.range.begin});
  std::vector<bool> certain = certain_bodies(program, modules);
  for (uint32_t m = 0; m < program.bodies.size(); ++m)
    if (certain[m])
      report_redacted(program, diags, [&](Diagnostics& found, SecretMarker* marker) {
        Folder(program, ModuleId(m), known, found, files, loop_steps, runs_next).run(marker);
      });
}

}  // namespace pravo::passes
