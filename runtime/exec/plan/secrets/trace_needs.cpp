#include "runtime/exec/plan/secrets/trace_needs.h"

#include <algorithm>

#include "passes/analysis/secret_sources.h"
#include "runtime/exec/plan/secrets/remote_secrets.h"

namespace pravo::runtime {

namespace {

class LostMarkSearch {
 public:
  explicit LostMarkSearch(const PlanParts& parts) : with_(parts) {}

  bool run() {
    for (uint32_t m = 0; m < with_.interpreter.module_count(); ++m) {
      const ModuleInstance& module = with_.interpreter.module(m);
      for (uint32_t r = 0; with_.instances.has_module(m) && r < module.body().resources.size(); ++r)
        for (const Row& row : with_.instances.group(module, r).rows)
          if (row.value.kind() == ValueKind::Object && loses_mark(module.body(), module.body().resources[r], row))
            return true;
    }
    return has_marks_ && has_reads_;
  }

 private:
  bool loses_mark(const ModuleBody& body, const ResourceInfo& info, const Row& row) {
    if (info.mode == ResourceMode::Ephemeral) return false;
    const bool is_data = info.mode == ResourceMode::Data;
    if (is_data && with_.walk.reads_other_state(info)) return may_read_declared_output(with_, row.value);
    has_reads_ |= is_data;
    if (!any(row.value.deep_marks())) return false;
    has_marks_ = true;
    if (!is_read(body, info)) return row.changed && repeats_own_secret(row.value);
    return is_data || repeats_own_secret(row.value);
  }

  bool is_read(const ModuleBody& body, const ResourceInfo& info) {
    std::vector<bool>& used = used_[&body];
    if (used.empty()) {
      used.resize(body.insts.size());
      for (uint32_t i = 0; i < body.insts.size(); ++i)
        for (const uint32_t operand : body.operand_indexes(InstId(i))) used[operand] = true;
    }
    return used[info.inst.index];
  }

  const PlanParts& with_;
  std::map<const ModuleBody*, std::vector<bool>> used_;  // by instruction
  bool has_marks_ = false;
  bool has_reads_ = false;
};

}  // namespace

bool has_secret_source(const PlanParts& parts) {
  const RunContext& context = parts.context;
  if (!context.secret_sources || passes::may_have_secrets(context.program, *context.secret_sources)) return true;
  passes::SecretMarker marker(context.program, context.secret_sources.get());
  const ModuleBody& root = context.program.body(ModuleId(0));
  for (const RootVariable& input : context.variables)
    if (const auto declared = std::ranges::find(root.variables, input.name, &VariableInfo::name);
        declared != root.variables.end() && any(marker(root, declared->inst, {}, input.value).deep_marks()))
      return true;
  return std::ranges::any_of(parts.plan.changes,
                             [](const InstanceChange& change) { return any(change.after.deep_marks()); });
}

bool may_lose_marks(const PlanParts& parts) { return LostMarkSearch(parts).run(); }

}  // namespace pravo::runtime
