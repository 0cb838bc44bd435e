#include "runtime/exec/plan/secrets/secret_recorder.h"

#include <algorithm>

#include <llvm/ADT/StringExtras.h>

#include "ir/functions/functions.h"
#include "ir/ops/plain_ops.h"
#include "passes/analysis/secret_sources.h"
#include "runtime/diff/diff.h"
#include "runtime/redact/secret_filter.h"
#include "runtime/show/text_parts.h"

namespace pravo::runtime {

namespace {

bool is_template(const Inst& inst) {
  return inst.kind == OpKind::Template || inst.kind == OpKind::TemplateJoin || inst.kind == OpKind::Cue;
}

Value with_unknowns_withheld(const Value& value) {
  if (value.is_wholly_known()) return value;
  return value.is_unknown() ? Value::string(kWithheldText) : with_loose_parts(value, with_unknowns_withheld);
}

}  // namespace

void hide_ephemeral_inputs(const Program& program, InterpreterOptions& options) {
  const ModuleBody& root = program.body(ModuleId(0));
  for (RootInput& input : options.inputs)
    for (const VariableInfo& variable : root.variables)
      if (variable.name == input.name && !input.value.is_null() &&
          contains(root.inst(variable.inst).marks, MarkSet::Ephemeral))
        input.value = Value::unknown(variable.type.type.without_optional());
}

SecretRecorder::SecretRecorder(const Program& program, const passes::SecretSources* sources, EvalHost& host,
                               SecretFlow& flow)
    : program_(program), host_(host), flow_(flow), marker_(program, sources) {
  marker_.on_secret = [this](const Value& value, bool is_whole) {
    const std::string text = scalar_text(value);
    if (is_whole) {
      sources_.insert(text);
      flow_.outlines.erase(text);
    } else {
      for (const std::string_view part : passes::secret_parts(text)) flow_.secrets.emplace(part);
      add_outline(text, without_secret_parts(text));
    }
    if (!text.empty()) flow_.secrets.insert(text);
  };
  for (const auto& body : program.bodies)
    body->insts.each([&](InstId, const Inst& inst) {
      needs_declared_ |= inst.kind == OpKind::MarkRemove || inst.kind == OpKind::Data;
    });
  if (sources == nullptr || !has_guesses()) return;
  if (!sources->constant_names.empty()) marker_.guesses[{}] = sources->constant_names;
  for (const auto& [text, outline] : sources->constants) {
    constants_.insert(text);
    add_outline(text, outline);
    flow_.secrets.insert(text);
  }
}

Value SecretRecorder::mark_constants(const Value& value) const {
  if (constants_.empty()) return value;
  const auto is_secret = [&](std::string_view text) { return constants_.contains(text); };
  return value.transform([&](std::span<const PathStep>, const Value& part) {
    const bool has_secret =
        part.is_keyed() ? std::ranges::any_of(part.keys().all(), is_secret) : is_secret(scalar_text(part));
    return has_secret ? part.with_marks(MarkSet::Sensitive) : part;
  });
}

Value SecretRecorder::mark(const ModuleBody& body, InstId id, ValueRefs operands, const Value& value) {
  const OpKind kind = body.inst(id).kind;
  if (constants_.empty() || (kind != OpKind::Cue && kind != OpKind::ProviderCall) || value.is_compound())
    return mark_result(body, id, operands, value);
  std::vector<Value> marked;
  std::vector<const Value*> references;
  marked.reserve(operands.size());
  MarkSet added = MarkSet::None;
  for (const Value* operand : operands) {
    references.push_back(&marked.emplace_back(mark_constants(*operand)));
    if (marked.back().deep_marks() != operand->deep_marks()) added = MarkSet::Sensitive;
  }
  return mark_result(body, id, references, value.with_marks(added));
}

Value SecretRecorder::mark_result(const ModuleBody& body, InstId id, ValueRefs operands, const Value& value) {
  const Inst& inst = body.inst(id);
  // Else all that `var.password == null` selects would be withheld.
  if (value.kind() == ValueKind::Bool) return value.without_marks(MarkSet::Sensitive);
  const bool is_passed_on = inst.kind == OpKind::Output && &body != &program_.body(ModuleId(0));
  if (any(inst.marks) && (inst.kind == OpKind::MarkAdd || inst.kind == OpKind::Variable || is_passed_on))
    seal(value, true);
  if (inst.kind == OpKind::MarkRemove) {
    add_neighbours(value, true);
    bool is_foreign = false;
    value.walk([&](std::span<const PathStep>, const Value& part) {
      is_foreign = is_foreign || foreign_.find(scalar_text(part)) != nullptr;
      return !is_foreign;
    });
    if (is_foreign) return *operands[0];
  }
  if (any(value.marks()) && value.is_compound() && (inst.kind == OpKind::Call || inst.kind == OpKind::Convert))
    for (const Value* operand : operands) add_neighbours(*operand, false);
  if (any(value.marks()) && value.kind() == ValueKind::String)
    if (const auto outline = outline_of(inst, operands)) add_outline(scalar_text(value), *outline);
  if (value.is_unknown() && any(value.marks()) && (inst.kind == OpKind::Call || is_template(inst)))
    return with_outline(inst, operands, value);
  if (inst.kind == OpKind::Variable && any(inst.marks)) add_declared(value.with_marks(MarkSet::Sensitive));
  Value marked = has_guesses() ? marker_(body, id, operands, value) : value;
  const bool is_plain_variable = inst.kind == OpKind::Variable && !any(inst.marks);
  // Its type may be a set.
  if (is_plain_variable && any(marked.deep_marks()) && !recorded_.contains(marked.bits()))
    add_neighbours(marked, false);
  record(marked, inst.kind == OpKind::Variable && any(inst.marks));
  return marked;
}

// Without the keys, since `nonsensitive(keys(...))` is how a sensitive map gives the names of instances.
void SecretRecorder::add_declared(const Value& value) {
  for (const Str& text : secret_texts({&value, needs_declared_ ? 1U : 0U}, /*with_keys=*/false))
    foreign_.add(Value::string(text), std::string(text.view()));
}

Value SecretRecorder::mark_foreign(const Value& value) {
  record(value, true);
  Value marked = value.with_marks(MarkSet::Sensitive);
  for (const Str& text : secret_texts({&marked, 1}))
    foreign_.add(Value::string(text), *flow_.foreign.emplace(text.view()).first);
  return marked;
}

std::vector<Str> SecretRecorder::secrets_in(const Value& value) const {
  std::vector<Str> out;
  for (const Str& text : secret_texts({&value, 1})) {
    if (is_public(text)) continue;
    const auto outline = flow_.outlines.find(text.view());
    const auto parts = outline == flow_.outlines.end() ? std::nullopt : parts_in_outline(text, outline->second);
    for (const std::string_view part : parts.value_or(std::vector{text.view()})) out.emplace_back(part);
  }
  std::ranges::stable_sort(out, std::greater(), &Str::size);
  return out;
}

void SecretRecorder::add_repetition(const std::string& text, std::span<const Str> secrets) {
  if (flow_.secrets.contains(text)) return;
  std::string outline = text;
  for (const Str& secret : secrets) {
    // The gaps would give away a short one that is also part of a public word.
    if (secret.size() < kVerbatim.inside || text.find(secret.view()) == std::string::npos) return;
    outline = with_replaced(outline, secret, scalar_text(masked(Value::string(secret), true)));
  }
  if (outline != text && !SecretCopies(kVerbatim, secrets).is_in(outline)) add_outline(text, outline);
}

void SecretRecorder::record(const Value& value, bool is_marked) {
  if (!is_marked && !any(value.deep_marks())) return;
  if (!value.is_compound()) {
    if (const std::string text = scalar_text(value); !text.empty() && !is_public(text)) flow_.secrets.insert(text);
  } else if (is_marked || recorded_.try_emplace(value.bits(), value).second) {
    for (const Value& element : value.elements()) record(element, is_marked || any(value.marks()));
  }
}

void SecretRecorder::add_outline(const std::string& text, const std::string& outline) {
  if (outline == text) neighbours_.insert(text);
  if (sources_.contains(text) || outline.find(kWithheldText) == std::string::npos || outline == kWithheldText) return;
  flow_.outlines.try_emplace(text, outline);
  llvm::SmallVector<llvm::StringRef> lines;
  llvm::SmallVector<llvm::StringRef> outlined;
  llvm::StringRef(text).split(lines, '\n');
  llvm::StringRef(outline).split(outlined, '\n');
  for (size_t i = 0; lines.size() > 1 && lines.size() == outlined.size() && i < lines.size(); ++i)
    if (lines[i] != outlined[i]) add_outline(lines[i].str(), outlined[i].str());
}

void SecretRecorder::add_neighbours(const Value& value, bool is_released) {
  if (any(value.marks())) return;
  for (size_t i = 0; value.is_compound() && i < value.length(); ++i) {
    if (value.is_keyed()) neighbours_.emplace(value.key(i).view());
    add_neighbours(value.element(i), is_released);
  }
  const std::string text = scalar_text(value);
  if (text.empty() || foreign_.find(text) != nullptr) return;
  neighbours_.insert(text);
  if (is_released) flow_.secrets.erase(text);
}

Value SecretRecorder::masked(const Value& value, bool is_marked) const {
  is_marked |= any(value.marks());
  if (!is_marked && !any(value.deep_marks())) return value;
  const auto is_public_key = [&](const Str& key) { return is_public(key) || program_.names->find(key).valid(); };
  if (value.is_compound() &&
      (!is_marked || !value.is_keyed() || std::ranges::all_of(value.keys().all(), is_public_key)))
    return with_loose_parts(value, [&](const Value& part) { return masked(part, is_marked); });
  if (value.is_unknown())
    if (const auto known = unknown_outlines_.find(&value.refinements()); known != unknown_outlines_.end())
      return Value::string(known->second.second);
  const std::string text = scalar_text(value);
  if (value.kind() == ValueKind::Bool || is_public(text)) return value.without_marks();
  const auto outline = flow_.outlines.find(text);
  return Value::string(outline != flow_.outlines.end() ? std::string_view(outline->second) : kWithheldText);
}

void SecretRecorder::seal(const Value& value, bool is_marked) {
  is_marked |= any(value.marks());
  if (composed_.empty() || (!is_marked && !any(value.deep_marks()))) return;
  for (size_t i = 0; value.is_compound() && i < value.length(); ++i) seal(value.element(i), is_marked);
  if (!value.is_compound()) sealed_.insert(composed_.extract(scalar_text(masked(value, true))));
}

// Other outlines come from the shape or the origin of a text, and would show a part of a declared secret.
bool SecretRecorder::hides_only_composed(const Value& value, bool is_marked) const {
  is_marked |= any(value.marks());
  if (!is_marked && !any(value.deep_marks())) return true;
  if (value.is_compound())
    return std::ranges::all_of(value.elements(), [&](const Value& one) { return hides_only_composed(one, is_marked); });
  return is_public(scalar_text(value)) || scalar_text(masked(value, true)) == kWithheldText || is_composed(value);
}

// The apply will complete the text, and the record needs to know which parts of it are public.
Value SecretRecorder::with_outline(const Inst& inst, ValueRefs operands, const Value& unknown) {
  const bool is_text = unknown.type().kind() == TypeKind::String ||
                       (inst.kind == OpKind::Call && program_.text(NameId(inst.payload)).starts_with("template"));
  const std::optional<std::string> outline = is_text ? outline_of(inst, operands) : std::nullopt;
  if (!outline || outline->find(kWithheldText) == std::string::npos) return unknown;
  Refinements refinements;
  refinements.not_null = true;
  Value out = Value::unknown(Type::string(), refinements).with_marks(unknown.marks());
  unknown_outlines_.try_emplace(&out.refinements(), out, *outline);
  return out;
}

// It is computed without any secret, so it cannot disclose one.
std::optional<std::string> SecretRecorder::outline_of(const Inst& inst, ValueRefs operands) {
  const auto function = inst.kind == OpKind::Call ? find_function(program_.text(NameId(inst.payload))) : std::nullopt;
  const auto noted = [&](std::string outline) {
    if (outline != kWithheldText && !sealed_.contains(outline) &&
        std::ranges::all_of(operands, [&](const Value* one) { return hides_only_composed(*one); }))
      composed_.insert(outline);
    return outline;
  };
  if (function == FunctionId::Base64encode || function == FunctionId::Base64gzip)
    if (const std::string script = scalar_text(masked(*operands[0])); script.find('\n') != std::string::npos)
      return noted(std::string(kDecodedLine) + script);
  const ResultContent content = function ? function_info(*function).content : ResultContent::Other;
  if (!is_template(inst) && content != ResultContent::Kept && content != ResultContent::Edited) return std::nullopt;
  std::vector<Value> arguments(operands.size());
  for (size_t i = 0; i < operands.size(); ++i) arguments[i] = with_unknowns_withheld(masked(*operands[i]));
  const Result<Value> result =
      function ? call_function(*function, arguments, host_) : evaluate_plain_op(program_, inst, arguments);
  if (!result.ok() || result->kind() != ValueKind::String || any(result->marks())) return std::nullopt;
  return noted(without_secret_parts(result->as_string()));
}

Value SecretRecorder::as_config(const Value& value) {
  record(value);
  return any(value.deep_marks()) ? parts_of_outline(masked(value)) : value;
}

}  // namespace pravo::runtime
