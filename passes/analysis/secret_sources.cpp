#include "passes/analysis/secret_sources.h"

#include "ir/functions/functions.h"
#include "passes/analysis/secret_marker.h"

namespace pravo::passes {

namespace {

bool may_bring_secret(const Program& program, const ModuleBody& body, InstId id, SecretMarker& marker) {
  const Inst& inst = body.inst(id);
  const auto is_suspect = [&](NameId name) { return suspicion_of(program.text(name)) > Suspicion::None; };
  if (inst.kind == OpKind::Const) {
    // A text may also be a key, or the name in `{ name = "DB_PASSWORD", value = var.x }`.
    const Value& value = body.constant(id);
    return any(marker.mark_input(value, Suspicion::None).deep_marks()) ||
           (value.kind() == ValueKind::String && suspicion_of(value.as_string()) > Suspicion::None);
  }
  if (inst.kind == OpKind::Call) {
    const std::optional<FunctionId> function = find_function(program.text(NameId(inst.payload)));
    return !function || function_info(*function).purity == Purity::Files ||
           function_info(*function).content == ResultContent::Parsed;
  }
  if (inst.kind == OpKind::Resource) {
    const ResourceInfo& info = body.resources[inst.payload];
    return suspicion_of_attribute(program.text(info.type), program.text(info.name), "result") > Suspicion::None;
  }
  for (uint32_t i = 0; inst.kind == OpKind::Object && i < inst.operand_count; ++i) {
    // `key = each.key` repeats a part of an address.
    const bool is_key = body.inst(body.operand(id, i)).kind == OpKind::Key;
    if (suspicion_of(program.text(body.fields(id)[i])) > (is_key ? Suspicion::IfRandom : Suspicion::None)) return true;
  }
  if (inst.kind == OpKind::Variable || inst.kind == OpKind::Local || inst.kind == OpKind::Output ||
      inst.kind == OpKind::Attr)
    return is_suspect(NameId(inst.payload));
  return inst.kind == OpKind::Data || inst.kind == OpKind::ProviderCall;
}

}  // namespace

bool may_have_secrets(const Program& program, const SecretSources& sources) {
  if (!sources.uses.empty() || !sources.constants.empty() || !sources.names.secret.empty()) return true;
  SecretMarker marker(program);
  for (const auto& body : program.bodies)
    for (uint32_t i = 0; i < body->insts.size(); ++i)
      if (may_bring_secret(program, *body, InstId(i), marker)) return true;
  return false;
}

}  // namespace pravo::passes
