#include "passes/analysis/secret_marker.h"

#include <algorithm>

#include <llvm/ADT/StringExtras.h>

#include "ir/functions/functions.h"
#include "ir/program/language_traits.h"
#include "ir/program/walk.h"
#include "ir/value/with_elements.h"

namespace pravo::passes {

Value SecretMarker::operator()(const ModuleBody& body, InstId id, ValueRefs operands, const Value& value) {
  const Inst& inst = body.inst(id);
  const auto name = [&] { return program_->text(NameId(inst.payload)); };
  if (inst.kind == OpKind::Variable && traits_of(*program_).takes_tags)
    return mark_input(value, std::max(suspicion_of(name()), suspicion_of(variable_of(body, id)->environment_name)));
  if (inst.kind == OpKind::Variable || inst.kind == OpKind::Local) return mark_input(value, suspicion_of(name()));
  if (inst.kind == OpKind::Attr || inst.kind == OpKind::Output) return mark_selected(name(), value);
  if (inst.kind == OpKind::Index && operands[1]->kind() == ValueKind::String)
    return mark_selected(operands[1]->as_string(), value);
  if (inst.kind == OpKind::Each || inst.kind == OpKind::Object || inst.kind == OpKind::ObjectKeyed)
    return mark(value, Suspicion::None, false);
  if (inst.kind == OpKind::MarkRemove)
    value.walk([&](std::span<const PathStep>, const Value& part) {
      if (part.kind() == ValueKind::String && !any(part.marks())) released.emplace(part.as_string());
      return !any(part.marks());
    });
  if (inst.kind != OpKind::Call || operands.empty() || operands[0]->kind() != ValueKind::String) return value;
  const std::optional<FunctionId> function = find_function(name());
  if (function == FunctionId::File || function == FunctionId::Filebase64)
    return mark_file(operands[0]->as_string(), value);
  if (function == FunctionId::Jsondecode || function == FunctionId::Yamldecode) {
    // On any other way, the text may have got a declared mark.
    const Inst& source = body.inst(body.operand(id, 0));
    const bool is_file =
        source.kind == OpKind::Call && find_function(program_->text(NameId(source.payload))) == FunctionId::File;
    return is_file ? mark_decoded(*operands[0], value) : mark_input(value, Suspicion::None);
  }
  return function == FunctionId::Templatefile ? mark(value, Suspicion::None, false) : value;
}

Value SecretMarker::mark(const Value& value, Suspicion suspicion, bool is_input) {
  constexpr size_t kLongText = 256;
  constexpr size_t kMostRemembered = 50'000;
  if (!value.is_compound() && (value.kind() != ValueKind::String || value.as_string().size() < kLongText))
    return mark_scalar(value, suspicion, is_input);
  const std::tuple key(value.bits(), suspicion, is_input);
  const bool is_released = !value.is_compound() && released.contains(value.as_string());
  if (const auto known = marked_.find(key); known != marked_.end() && !is_released) return known->second.second;
  Value out = value;
  if (value.is_compound()) {
    std::vector<Value> parts;
    parts.reserve(value.length());
    for (size_t i = 0; i < value.length(); ++i)
      parts.push_back(mark(value.element(i), suspicion_of_element(value, i, suspicion), is_input));
    if (!std::ranges::equal(parts, value.elements(), {}, &Value::bits, &Value::bits))
      out = with_elements(value, std::move(parts));
  } else {
    out = mark_scalar(value, suspicion, is_input);
  }
  if (marked_.size() >= kMostRemembered) marked_.clear();
  marked_.try_emplace(key, value, out);
  return out;
}

Value SecretMarker::mark_scalar(const Value& value, Suspicion suspicion, bool is_input) const {
  // The mark of an unknown value hides the one that it replaces.
  if (value.is_unknown()) return suspicion >= Suspicion::Token ? value.with_marks(MarkSet::Sensitive) : value;
  const std::string_view text = value.kind() == ValueKind::String ? value.as_string() : "";
  if (!text.empty() && released.contains(text)) return value;
  bool is_whole = is_named_secret(value, suspicion);
  if (!is_whole && (text.empty() || any(value.marks()))) return value;
  if (!is_whole && secret_parts(text).empty()) {
    is_whole = is_input && suspicion != Suspicion::Setting && has_random_word(text);
    if (!is_whole) return value;
  }
  on_secret(value, is_whole);
  return value.with_marks(MarkSet::Sensitive);
}

Value SecretMarker::mark_selected(std::string_view name, const Value& value) {
  const Suspicion suspicion = suspicion_of(name);
  return suspicion > Suspicion::None || value.is_scalar() ? mark(value, suspicion, false) : value;
}

Value SecretMarker::mark_file(std::string_view path, const Value& value) {
  if (value.kind() != ValueKind::String) return value;
  FileText& file = files_[value.as_string().data()];
  file.text = value.as_str();
  file.is_declared |= any(value.marks());
  file.of_path = std::max(file.of_path, suspicion_of_path(path));
  return mark_input(value, suspicion_of_file(value.as_string(), file.of_path));
}

// The structure of a file tells better than its text which parts are secret.
Value SecretMarker::mark_decoded(const Value& text, const Value& value) {
  const auto file = files_.find(text.as_string().data());
  if (file == files_.end() || file->second.is_declared || !value.is_compound())
    return mark_input(value, Suspicion::None);
  return mark_input(value.without_deep_marks(MarkSet::Sensitive), file->second.of_path);
}

}  // namespace pravo::passes
