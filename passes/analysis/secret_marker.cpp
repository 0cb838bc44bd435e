#include "passes/analysis/secret_marker.h"

#include <algorithm>

#include <llvm/ADT/StringExtras.h>
#include <llvm/Support/SaveAndRestore.h>

#include "ir/base/path.h"
#include "ir/functions/functions.h"
#include "ir/program/language_traits.h"
#include "ir/program/walk.h"
#include "ir/value/with_elements.h"
#include "passes/analysis/secret_sources.h"

namespace pravo::passes {

Value SecretMarker::operator()(const ModuleBody& body, InstId id, ValueRefs operands, const Value& value) {
  site_ = {&body, id};
  Value out = mark_used(body, id, mark_by_kind(body, id, operands, value), /*for_display=*/false);
  site_ = Site();
  return out;
}

Value SecretMarker::mark_for_display(const ModuleBody& body, InstId id, std::string_view name, const Value& value) {
  return mark_used(body, id, mark_named(name, value, suspicion_of(name), true), /*for_display=*/true);
}

Value SecretMarker::mark_used(const ModuleBody& body, InstId id, const Value& value, bool for_display) {
  if (sources_ == nullptr) return value;
  return sources_->uses.mark(body, id, value, for_display, [&](const Value& part) {
    if (any(part.marks())) return part;
    Value out = part.kind() == ValueKind::String ? mark_scalar(part, Suspicion::Password, false)
                                                 : part.with_marks(MarkSet::Sensitive);
    if (const Inst& inst = body.inst(id);
        any(out.marks()) && !any(inst.marks) && (inst.kind == OpKind::Variable || inst.kind == OpKind::Local))
      guesses[site_].emplace(program_->text(NameId(inst.payload)));
    return out;
  });
}

void SecretMarker::release(const Value& value) {
  value.walk([&](std::span<const PathStep>, const Value& part) {
    if (part.kind() == ValueKind::String && !any(part.marks())) released.emplace(part.as_string());
    return !any(part.marks());
  });
}

Value SecretMarker::mark_named(std::string_view name, const Value& value, Suspicion suspicion, bool is_input) {
  if (sources_ != nullptr && sources_->names.plain.contains(name)) {
    release(value);
    return value;
  }
  if (sources_ != nullptr && sources_->names.secret.contains(name)) suspicion = Suspicion::Password;
  Value out = mark(value, suspicion, is_input);
  // A key that the source does not spell out, and that names no credential, may be a secret itself.
  if (out.deep_marks() != value.deep_marks() && value.is_known() && (is_input || suspicion > Suspicion::None) &&
      (!value.is_compound() || suspicion > Suspicion::None) && !is_inside_secret_ &&
      (program_->names->find(name).valid() || suspicion_of(name) >= Suspicion::Token))
    guesses[site_].emplace(name);
  return out;
}

Value SecretMarker::mark_variable(const ModuleBody& body, InstId id, Value value) {
  const NameId name(body.inst(id).payload);
  Suspicion suspicion = suspicion_of(program_->text(name));
  if (traits_of(*program_).takes_tags)
    suspicion = std::max(suspicion, suspicion_of(variable_of(body, id)->environment_name));
  // No setting releases a declared secret.
  if (any(body.inst(id).marks)) return mark_input(value, suspicion);
  value = mark_named(program_->text(name), value, suspicion, true);
  if (sources_ == nullptr || !body.root || !sources_->input_files.contains(name)) return value;
  const std::string& file = sources_->input_files.at(name);
  const std::string_view base = path_basename(file);
  const Suspicion of_file = sources_->names.secret.contains(base) ? Suspicion::Password : suspicion_of_path(file);
  if (of_file == Suspicion::None || sources_->names.plain.contains(base)) return value;
  Value out = mark_input(value, of_file);
  if (any(out.deep_marks())) guesses[site_].emplace(base);
  return out;
}

Value SecretMarker::mark_by_kind(const ModuleBody& body, InstId id, ValueRefs operands, const Value& value) {
  const Inst& inst = body.inst(id);
  const auto name = [&] { return program_->text(NameId(inst.payload)); };
  if (inst.kind == OpKind::Variable) return mark_variable(body, id, value);
  if (inst.kind == OpKind::Local) return mark_named(name(), value, suspicion_of(name()), true);
  if (inst.kind == OpKind::Attr || inst.kind == OpKind::Output) return mark_selected(name(), value);
  if (inst.kind == OpKind::Index && operands[1]->kind() == ValueKind::String)
    return mark_selected(operands[1]->as_string(), value);
  if (inst.kind == OpKind::Each || inst.kind == OpKind::Object || inst.kind == OpKind::ObjectKeyed)
    return mark(value, Suspicion::None, false);
  if (inst.kind == OpKind::MarkRemove) release(value);
  if (inst.kind != OpKind::Call || operands.empty() || operands[0]->kind() != ValueKind::String) return value;
  const std::optional<FunctionId> function = find_function(name());
  if (function == FunctionId::File || function == FunctionId::Filebase64)
    return mark_file(operands[0]->as_string(), value);
  if (function && function_info(*function).content == ResultContent::Parsed) {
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
    const bool has_keys = value.is_keyed();
    const llvm::SaveAndRestore<bool> inside(is_inside_secret_, is_inside_secret_ || any(value.marks()));
    std::vector<Value> parts;
    parts.reserve(value.length());
    for (size_t i = 0; i < value.length(); ++i)
      parts.push_back(mark_named(has_keys ? value.key(i).view() : "", value.element(i),
                                 suspicion_of_element(value, i, suspicion), is_input));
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
  return suspicion > Suspicion::None || value.is_scalar() ? mark_named(name, value, suspicion, false) : value;
}

Value SecretMarker::mark_file(std::string_view path, const Value& value) {
  if (value.kind() != ValueKind::String) return value;
  FileText& file = files_[value.as_string().data()];
  file.text = value.as_str();
  file.is_declared |= any(value.marks());
  const std::string_view base = path_basename(path);
  if (sources_ != nullptr && sources_->names.plain.contains(base)) return mark(value, Suspicion::None, false);
  const bool is_listed = sources_ != nullptr && sources_->names.secret.contains(base);
  file.of_path = std::max(file.of_path, is_listed ? Suspicion::Password : suspicion_of_path(path));
  const Suspicion suspicion = suspicion_of_file(value.as_string(), file.of_path);
  if (suspicion > Suspicion::None && !file.is_declared) guesses[site_].emplace(base);
  return mark_input(value, suspicion);
}

// The structure of a file tells better than its text which parts are secret.
Value SecretMarker::mark_decoded(const Value& text, const Value& value) {
  const auto file = files_.find(text.as_string().data());
  if (file == files_.end() || file->second.is_declared || !value.is_compound())
    return mark_input(value, Suspicion::None);
  return mark_input(value.without_deep_marks(MarkSet::Sensitive), file->second.of_path);
}

}  // namespace pravo::passes
