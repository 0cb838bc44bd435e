#include "runtime/exec/core/withheld_uses.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/diagnostics/runtime.h"
#include "runtime/redact/echo_guard.h"
#include "runtime/redact/secret_copies.h"

namespace pravo::runtime {

namespace {

bool reads_withheld(const Value& value, std::span<const std::optional<std::string>> keys) {
  if (keys.empty() || !value.is_compound()) return has_withheld(value);
  const bool has_keys = value.is_keyed();
  for (size_t i = 0; i < value.length(); ++i) {
    const std::string key = has_keys ? std::string(value.key(i).view()) : std::to_string(i);
    if (keys[0].value_or(key) == key && reads_withheld(value.element(i), keys.subspan(1))) return true;
  }
  return false;
}

bool has_encoded_placeholder(const Value& value) {
  if (value.is_compound()) return std::ranges::any_of(value.elements(), has_encoded_placeholder);
  const Str placeholder(kWithheld);
  return value.kind() == ValueKind::String && SecretCopies(kVerbatim, {&placeholder, 1}).is_in(value.as_string());
}

}  // namespace

void WithheldUses::add_object(const Value& object) { has_any_ = has_any_ || has_withheld(object); }

bool WithheldUses::refuse(const Value& config, SourceRange range) const {
  const bool found = has_withheld(config) || (has_any_ && has_encoded_placeholder(config));
  if (found) report(range, "an attribute");
  return found;
}

bool WithheldUses::refuse(const Value& config, SourceRange range, Interpreter& interpreter, ValueRef written) const {
  if (!has_any_ || written.module == nullptr) return refuse(config, range);
  std::string attribute;
  ValueTracer tracer(interpreter);
  tracer.trace(written, {}, [&](const ValueTracer::Step& step) {
    // A trace through a function asks for the whole object, which does not prove that this attribute is used.
    if (op_info(step.value.instruction().kind).payload != PayloadKind::Resource || step.part.attribute().empty())
      return;
    const std::optional<Value> object = tracer.peek(step.value);
    if (!object || !reads_withheld(*object, step.part.keys)) return;
    const ResourceInfo& info = step.value.module->layout->resource(step.value.inst);
    attribute = fmt::format("`{}` of `{}`", step.part.attribute(), interpreter.program().text(info.type));
  });
  if (attribute.empty()) return refuse(config, range);
  report(range, attribute);
  return true;
}

void WithheldUses::report(SourceRange range, const std::string& attribute) const {
  diags_.emit(range, diag::EphemeralNotAllowed, attribute + ", which is withheld from the state but used here")
      .help("build the value from the ephemeral value itself, and pass it to a write-only argument");
}

}  // namespace pravo::runtime
