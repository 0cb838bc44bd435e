#include "runtime/exec/apply/upstream_check.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <llvm/ADT/STLExtras.h>

#include "ir/diagnostics/staging.h"
#include "ir/program/assertions.h"
#include "ir/value/json_codec.h"
#include "runtime/builtin/terraform/other_states.h"
#include "runtime/exec/core/declared_block.h"
#include "runtime/exec/core/selected_outputs.h"
#include "runtime/exec/walk/walk.h"
#include "runtime/plan/state_credentials.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

// Types are left out, since a record need not keep them as the read gave them.
std::string output_as_json(const Value& outputs, std::string_view name) {
  const Value* value = outputs.find(name);
  return value == nullptr ? "" : encode_typed_json(*value, value->type());
}

std::vector<std::string> changed_outputs(const Value& before, const Value& now, const SelectedOutputs& selected) {
  std::set<std::string> names;
  for (const Value* outputs : {&before, &now})
    for (size_t i = 0; i < outputs->length(); ++i)
      if (const std::string_view name = outputs->key(i).view();
          selected.may_include(name) && output_as_json(before, name) != output_as_json(now, name))
        names.emplace(name);
  return {names.begin(), names.end()};
}

// Evaluates the arguments of data sources with the values of the prior state, for the credentials that no plan stores.
class PriorArguments : private Walk {
 public:
  PriorArguments(const RunContext& context, provider::Registry& providers, const Plan& plan, Diagnostics& diags)
      : Walk(context, providers, diags, plan, WalkKind::Apply),
        effects_(context.program, providers, plan.prior),
        of_prior_(context.program, effects_, host_, interpreter_options(context, true)) {}

  // Nothing unless they are known.
  std::optional<Value> of(const InstanceAddress& where, NodeIndex block) {
    const ResourceInfo& info = graph_.info(block);
    for (ModuleInstance* module : instances_of(graph_[block].module)) {
      Evaluated result;
      const Domain* rows = module->path->text() == where.resource.module->text()
                               ? of_prior_.expand(*module, info.expand, result)
                               : nullptr;
      const uint32_t resource = module->body().inst(info.inst).payload;
      for (uint32_t row = 0; rows != nullptr && row < rows->rows; ++row) {
        if (instance_address(of_prior_, *module, resource, row) != where) continue;
        result = of_prior_.evaluate(*module, module->body().operand(info.inst, 0), row);
        if (result.ready() && result.value.is_wholly_known()) return result.value.without_deep_marks();
      }
    }
    return std::nullopt;
  }

 private:
  std::vector<ModuleInstance*> instances_of(uint32_t module) {
    if (module == 0) return {&of_prior_.root()};
    std::vector<ModuleInstance*> out;
    const uint32_t call = modules_[module].call;
    for (ModuleInstance* parent : instances_of(modules_[module].parent))
      if (of_prior_.expand_call(*parent, call).ready()) llvm::append_range(out, parent->children[call]);
    return out;
  }

  StateEffects effects_;
  Interpreter of_prior_;
};

class UpstreamCheck {
 public:
  UpstreamCheck(const RunContext& context, provider::Registry& providers, const Plan& plan, Diagnostics& diags)
      : context_(context), order_(*context.order), providers_(providers), plan_(plan), diags_(diags) {
    for (const InstanceChange& change : plan.changes) {
      if (change.action == Action::Read) read_by_apply_.insert(change.address);
      if (change.action == Action::Read || (change.action == Action::NoOp && !change.is_import())) continue;
      changing_.insert(declared_block(order_.graph, change.address.resource));
      // An orphan has no block that would depend on its provider.
      if (const ConfigIndex config = order_.configs.find(change.provider); config != kNoConfig)
        changing_.insert(order_.inputs_of(config));
    }
    // A partial plan may not have read what an assertion needs.
    if (!changing_.empty() && !plan.partial())
      for (const InstId assertion : assertions_of(context.program))
        changing_.insert(order_.graph.of_value(0, assertion));
    changing_.erase(kNoNode);
  }

  void check(const StateResource& resource) {
    const NodeIndex block =
        resource.address.mode == ResourceMode::Data ? declared_block(order_.graph, resource.address) : kNoNode;
    if (block == kNoNode) return;
    const ResourceInfo& info = order_.graph.info(block);
    const auto depends = [&](NodeIndex changed) { return order_.graph.depends_on(changed, block); };
    if (!builtin::reads_other_state(info.provider_address, resource.address.type) ||
        std::ranges::none_of(changing_, depends))
      return;
    const SelectedOutputs selected = selected_outputs(order_, resource.address);
    for (const StateInstance& instance : resource.instances)
      if (const InstanceAddress where{resource.address, instance.key};
          instance.current && !read_by_apply_.contains(where))
        compare(where, *instance.current, block, selected);
  }

  void finish() {
    // The apply may write a state before it reads it.
    if (states_ != nullptr) states_->expire();
  }

 private:
  // Nothing if it fails. The reason is not told, since it may quote a sensitive setting.
  std::optional<Value> read_again(builtin::StateReadingProvider& reader, const InstanceAddress& where, NodeIndex block,
                                  const Value& planned) {
    provider::ConfigRequest request;
    request.type = where.resource.type;
    request.config = planned;
    if (builtin::lacks_credentials(planned)) {
      if (!arguments_) arguments_.emplace(context_, providers_, plan_, repeated_by_apply_);
      // With the credentials of the environment in their place, the read might reach another server.
      const std::optional<Value> arguments = arguments_->of(where, block);
      if (!arguments) return std::nullopt;
      request.config = builtin::with_credentials_of(planned, *arguments).without_deep_marks();
    }
    states_ = &reader.states();
    provider::StateResponse response = reader.read_data(request);
    return provider::has_errors(response.messages) ? std::nullopt : std::optional(std::move(response.state));
  }

  void compare(const InstanceAddress& where, const InstanceObject& record, NodeIndex block,
               const SelectedOutputs& selected) {
    const ResourceInfo& info = order_.graph.info(block);
    auto* reader = dynamic_cast<builtin::StateReadingProvider*>(providers_.unconfigured(info.provider_address));
    if (reader == nullptr) return;
    const Result<Value> decoded = decode_object(record, reader->schema().data_sources.find(where.resource.type)->block);
    const Value planned = decoded.ok() ? decoded->without_deep_marks() : Value();
    const std::optional<Value> now = decoded.ok() ? read_again(*reader, where, block, planned) : std::nullopt;
    if (!now) {
      diags_.emit(info.range, diag::UpstreamNotChecked, where.to_string());
      return;
    }
    const std::vector<std::string> changed = changed_outputs(*planned.find("outputs"), *now->find("outputs"), selected);
    if (!changed.empty())
      diags_.emit(info.range, diag::UpstreamChanged, where.to_string(), printable(choices({}, changed)));
  }

  const RunContext& context_;
  Order& order_;
  provider::Registry& providers_;
  const Plan& plan_;
  Diagnostics& diags_;
  std::set<NodeIndex> changing_;  // what decides the changes of objects
  std::set<InstanceAddress> read_by_apply_;
  Diagnostics repeated_by_apply_;
  std::optional<PriorArguments> arguments_;
  builtin::OtherStates* states_ = nullptr;
};

}  // namespace

void check_upstream_outputs(const RunContext& context, provider::Registry& providers, const Plan& plan,
                            Diagnostics& diags) {
  if (plan.mode != PlanMode::Normal) return;
  UpstreamCheck upstream(context, providers, plan, diags);
  for (const StateResource* resource : plan.prior.address_order()) upstream.check(*resource);
  upstream.finish();
}

}  // namespace pravo::runtime
