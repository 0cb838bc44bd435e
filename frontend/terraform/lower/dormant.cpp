// Which evaluation errors are left to the run, because the code may not be evaluated or the static type may not be the
// real one. See docs/internals/lowering.md, "Errors in code that may not run".
#include "frontend/terraform/lower/body.h"
#include "ir/program/deferred_error.h"

#include <llvm/ADT/DenseSet.h>

namespace pravo::lower {

namespace {

// Whether a value is computed from an instruction that `wanted` accepts. Beyond a bound the answer is yes.
template <class Predicate>
bool is_computed_from(const ModuleBody& body, InstId value, Predicate wanted) {
  constexpr size_t kMaxVisited = 1000;
  llvm::SmallDenseSet<uint32_t, 32> seen;
  llvm::SmallVector<InstId, 16> todo{value};
  while (!todo.empty()) {
    const InstId id = todo.pop_back_val();
    if (!seen.insert(id.index).second) continue;
    const Inst& inst = body.inst(id);
    if (wanted(inst.kind) || seen.size() > kMaxVisited) return true;
    const OpInfo& op = op_info(inst.kind);
    // A result has the type of its schema, whatever its configuration is made of.
    if (op.effect == OpEffect::Effect || inst.kind == OpKind::Key || inst.kind == OpKind::Each) continue;
    for (uint32_t operand : body.operand_indexes(id)) todo.push_back(InstId(operand));
    for (int r = 0; r < op.regions; ++r)
      todo.push_back(body.region(RegionId(inst.payload + static_cast<uint32_t>(r))).yield);
  }
  return false;
}

}  // namespace

bool BodyLowering::left_to_run() const {
  if (!shared_.runs_next) return false;
  if (guarded_ > 0 || latent_ > 0) return true;
  if (shared_.for_any_input) {
    const bool assertion = context_ != nullptr && context_->check != kNone && context_->resource == kNone;
    return assertion || tree_ == nullptr;
  }
  // A provisioner is evaluated after its object was changed, which is too late to find out.
  if (in_provisioner_) return false;
  const bool repeated =
      context_ != nullptr && (context_->each.valid() || context_->count.valid() || may_be_disabled(*context_));
  return repeated || in_provider_ || !shared_.has_instance[module_index_];
}

bool BodyLowering::left_to_run(Ref operand) const {
  if (!shared_.runs_next) return false;
  // Unknown values hide many type errors, so only evaluation can tell which remain.
  if (shared_.for_any_input) return true;
  // A conditional whose other arm fails has the type of the arm that is taken alone; an output may be one.
  return left_to_run() || is_computed_from(body_, operand.id, [](OpKind kind) {
           return kind == OpKind::Cond || kind == OpKind::ModuleOut || kind == OpKind::Each;
         });
}

bool BodyLowering::reads_instance(Ref value) const {
  return is_computed_from(body_, value.id, [](OpKind kind) { return kind == OpKind::At || kind == OpKind::Collect; });
}

bool BodyLowering::is_provider_used(const load::ProviderConfig& provider) const {
  const NameId alias = provider.alias.id;
  auto is_it = [&](const load::ProviderRef& ref) {
    return ref.local_name.id == provider.local_name.id && ref.alias.id == alias;
  };
  for (const ResourceInfo& resource : body_.resources)
    if (resource.provider_local_name == provider.local_name.id && resource.provider_alias == alias) return true;
  for (const load::Import& import : module_.imports)
    if (!alias.valid() || (import.provider && is_it(*import.provider))) return true;
  for (const load::ModuleCall& call : module_.calls)
    for (const auto& [inner, outer] : call.providers)
      if (is_it(outer)) return true;
  return !alias.valid() && may_be_inherited(module_.provider_address(text(provider.local_name.id), shared_.names));
}

Ref BodyLowering::failed_expression(SourceRange range, std::span<const Ref> operands) {
  if (!std::exchange(deferred_, false)) return unknown(range);
  Refs all{text_constant(deferred_errors_.all().back().message, range)};
  all.append(operands.begin(), operands.end());
  return {add(OpKind::Call, types_.any, all, range, name(kDeferredError).index), range};
}

}  // namespace pravo::lower
