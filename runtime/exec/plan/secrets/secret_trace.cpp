#include "runtime/exec/plan/secrets/secret_trace.h"

#include <algorithm>
#include <deque>
#include <tuple>

#include <fmt/format.h>
#include <llvm/ADT/STLExtras.h>

#include "ir/program/walk.h"
#include "ir/value/with_elements.h"
#include "passes/analysis/secret_sources.h"
#include "passes/analysis/sources.h"
#include "runtime/diff/diff.h"
#include "runtime/exec/core/declared_block.h"
#include "runtime/exec/core/state_effects.h"
#include "runtime/exec/core/value_tracer.h"
#include "runtime/exec/plan/parts/regular_files_host.h"
#include "runtime/exec/plan/secrets/provider_results.h"
#include "runtime/exec/plan/secrets/provisioner_texts.h"
#include "runtime/exec/plan/secrets/remote_secrets.h"
#include "runtime/plan/rules.h"
#include "runtime/redact/secret_filter.h"

namespace pravo::runtime {

namespace {

class SecretTrace final : private EffectSource {
 public:
  SecretTrace(const PlanParts& parts, SecretFlow& flow) : with_(parts), flow_(flow) {}

  void run() {
    for (const Value& secret : with_.options.foreign_secrets) recorder_.mark_foreign(secret);
    // Evaluation adds modules, each after its caller.
    for (uint32_t m = 0; m < interpreter_.module_count(); ++m) visit(interpreter_.module(m));
    for (const InstanceChange& change : with_.plan.changes)
      if (change.is_news() || !flow_.secrets.empty() || !flow_.failures.empty())
        add_config(change.address, change.after, !change.after.is_null());
    for (const InstanceChange& change : with_.plan.drift) add_config(change.address, change.after, false);
    for (const ActionInvocation& invocation : with_.plan.invocations)
      add_config(invocation.address, invocation.config, true, has_public_caller(invocation));
    for (const OutputInfo& output : interpreter_.root().body().outputs)
      keep_config(address_of(program_, NameKind::Output, output.name),
                  Value::object({{Str(program_.text(output.name)), evaluate(interpreter_.root(), output.inst)}}));
    for (const InstanceChange& change : with_.plan.changes)
      if (change.action != Action::NoOp && change.action != Action::Update) add_provisioners(change);
    recorder_.finish();
    name_guesses();
  }

 private:
  struct Instance {
    ModuleInstance* module;
    uint32_t resource;
    uint32_t row;
    bool is_started = false;
    std::optional<Value> config{};
  };

  InterpreterOptions options() {
    InterpreterOptions out = interpreter_options(with_.context, false);
    out.oracle = nullptr;
    hide_ephemeral_inputs(program_, out);
    for (RootInput& input : out.inputs) input.value = remote_.mark_input(program_.text(input.name), input.value);
    out.mark_value = std::bind_front(&SecretRecorder::mark, &recorder_);
    return out;
  }

  // Any message of the plan may quote one of these values.
  void visit(ModuleInstance& module) {
    const ModuleBody& body = module.body();
    for (uint32_t call = 0; call < body.calls.size(); ++call)
      settle([&] { return interpreter_.expand_call(module, call); });
    for (const InstId id : top_insts(body)) {
      const Inst& inst = body.inst(id);
      const ResourceInfo* block = resource_of(body, id);
      const bool is_named = inst.kind == OpKind::Variable || inst.kind == OpKind::Local || inst.kind == OpKind::Output;
      const bool is_argument = inst.kind == OpKind::Provider || inst.kind == OpKind::Condition ||
                               (inst.kind == OpKind::Use && !with_.diags.empty());
      if (block == nullptr && !is_named && !is_argument) continue;
      for (uint32_t row = 0, rows = rows_of(module, inst.domain); row < rows; ++row) {
        if (is_named) evaluate(module, id, row);
        if (is_argument) evaluate(module, body.operand(id, 0), row);
        if (inst.kind == OpKind::Condition && !with_.diags.empty()) evaluate(module, body.operand(id, 1), row);
        if (block != nullptr && block->inst == id) resolve(instance_id(module, inst.payload, row));
        if (block != nullptr && with_.walk.reads_other_state(*block)) evaluate(module, id, row);
      }
    }
    for (const ImportInfo& import : body.imports)
      for (uint32_t row = 0; import.id.valid() && row < rows_of(module, body.inst(import.id).domain); ++row)
        evaluate(module, body.operand(import.id, 0), row);
    for (const DomainState& state : module.domains)
      for (uint32_t row = 0; any(state.domain.marks) && row < state.domain.rows; ++row)
        if (const Value key = state.domain.key_value(row); any(recorder_.as_config(key).deep_marks()))
          flow_.keys.insert(scalar_text(key));
  }

  uint32_t rows_of(ModuleInstance& module, InstId expand) {
    const Domain* domain = nullptr;
    settle([&] {
      Evaluated result;
      domain = interpreter_.expand(module, expand, result);
      return result;
    });
    return domain == nullptr ? 0 : domain->rows;
  }

  Value evaluate(ModuleInstance& module, InstId id, uint32_t row = 0) {
    return settle([&] { return interpreter_.evaluate(module, id, row); });
  }

  Value settle(llvm::function_ref<Evaluated()> attempt) {
    Evaluated result = attempt();
    for (; result.pending() && !interpreter_.waiting().empty(); result = attempt())
      for (const uint32_t id : std::vector(interpreter_.waiting())) resolve(id);
    return value_of(result);
  }

  // What has failed counts as a secret.
  Value value_of(const Evaluated& result) {
    if (result.failed()) interpreter_.report(result.fault, flow_.failures);
    recorder_.record(result.value);
    if (!result.ready()) return Value::unknown().with_marks(MarkSet::Sensitive);
    return remote_.mark_copies(recorder_.mark_constants(result.value));
  }

  uint32_t instance_id(ModuleInstance& module, uint32_t resource, uint32_t row) {
    const auto [entry, is_new] = ids_.try_emplace({module.index, resource, row}, instances_.size());
    if (is_new) instances_.push_back({&module, resource, row});
    return entry->second;
  }

  // Evaluates the configuration of an instance, after those of the instances that it reads.
  void resolve(uint32_t first) {
    for (std::vector<uint32_t> stack{first}; !stack.empty();) {
      Instance& instance = instances_[stack.back()];
      if (instance.config) {
        stack.pop_back();
        continue;
      }
      instance.is_started = true;
      const ValueRef config = config_of_instance(*instance.module, instance.resource, instance.row);
      const Evaluated result = interpreter_.evaluate(*config.module, config.inst, config.row);
      if (result.pending() && !interpreter_.waiting().empty())
        llvm::append_range(stack, interpreter_.waiting());
      else
        instance.config = value_of(result);
      const ResourceInfo& info = instance.module->body().resources[instance.resource];
      if (const Schema* schema = resource_schema(with_.registry, program_, info); schema != nullptr && instance.config)
        seal(schema->block, *instance.config);
    }
  }

  // A document stays hidden as a whole if the provider calls its argument sensitive.
  void seal(const SchemaBlock& block, const Value& config) {
    for (size_t i = 0; config.is_compound() && any(config.deep_marks()) && i < config.length(); ++i) {
      const std::string_view name = config.is_keyed() ? config.key(i).view() : "";
      const SchemaAttribute* attribute = block.attribute(name);
      if (attribute == nullptr)
        seal(block.block(name) != nullptr ? block.block(name)->block : block, config.element(i));
      else if (attribute->sensitive)
        recorder_.seal(config.element(i), true);
      else if (attribute->nested != nullptr)
        seal(attribute->nested->block, config.element(i));
    }
  }

  // `caller` is unknown here, so all that is computed from it counts as secret if the object has a secret.
  bool has_public_caller(const ActionInvocation& invocation) const {
    if (!invocation.trigger || flow_.received.contains(invocation.trigger->resource.to_string())) return false;
    const StateInstance* prior = with_.plan.prior.find(invocation.trigger->resource);
    return with_.graph.info(declared_block(with_.graph, invocation.address.resource)).caller.valid() &&
           (prior == nullptr || !prior->current || !hides_something(prior->current->hidden));
  }

  // An argument as it bears on the `planned` attribute, which may be null.
  Value argument_to_publish(const Value& argument, const Value* planned, bool has_public_caller) const {
    if (planned == nullptr || planned->is_null() || (argument.is_wholly_known() && !any(planned->deep_marks())))
      return argument;
    // The marks of the plan and the state hide a whole secret more narrowly than the record could.
    const std::vector<Str> declared = secret_texts({planned, 1});
    const auto is_declared = [&](const Str& text) { return llvm::is_contained(declared, text); };
    const bool has_only_declared = !declared.empty() && std::ranges::all_of(secret_texts({&argument, 1}), is_declared);
    return argument.transform([&](std::span<const PathStep> path, const Value& part) {
      Value secret = Value::unknown(part.type()).with_marks(MarkSet::Sensitive);
      // Only the walk has had the value, so nothing is known of its sources.
      if (part.is_unknown() && planned->is_wholly_known()) {
        const Value* given = has_public_caller && !any(part.marks()) ? follow_path(*planned, path) : nullptr;
        return given == nullptr ? secret : *given;
      }
      if (!any(part.marks()) || recorder_.is_composed(part)) return part;
      if (has_only_declared && part.is_known()) return Value::null(part.type());
      const Value* in_plan = follow_path(*planned, path);
      return any(in_plan == nullptr ? planned->deep_marks() : in_plan->marks()) ? secret : part;
    });
  }

  void add_config(const InstanceAddress& address, const Value& planned, bool is_configured,
                  bool has_public_caller = false) {
    const AddressInWalk found = find_in_walk(interpreter_, with_.graph, address);
    Value config = Value::unknown().with_marks(MarkSet::Sensitive);
    if (const ValueRef at = found.instance; at.module != nullptr) {
      config = instances_[instance_id(*at.module, at.instruction().payload, at.row)].config.value_or(config);
    } else if (!is_configured) {
      // A key that has left a secret collection may be an earlier secret.
      if (!found.expansions.empty() &&
          any(domain_in(*found.expansions.back().module, found.expansions.back().inst).marks))
        flow_.keys.emplace(found.last_key(address).text.view());
      return;
    }
    if (config.kind() == ValueKind::Object && planned.is_keyed()) {
      std::vector<Value> arguments(config.length());
      for (size_t i = 0; i < config.length(); ++i)
        arguments[i] = argument_to_publish(config.element(i), planned.find(config.key(i)), has_public_caller);
      config = with_elements(config, std::move(arguments));
    }
    keep_config(address.to_string(), config);
  }

  void keep_config(const std::string& address, const Value& config) {
    if (flow_.configs.try_emplace(address, recorder_.as_config(config)).second && any(config.deep_marks()))
      flow_.received.emplace(address, recorder_.secrets_in(config));
  }

  void add_provisioners(const InstanceChange& change) {
    const NodeIndex block = declared_block(with_.graph, change.address.resource);
    if (block == kNoNode || with_.graph.info(block).provisioners.empty()) return;
    const AddressInWalk found = find_in_walk(interpreter_, with_.graph, change.address);
    const bool is_declared = found.instance.module != nullptr;
    ModuleInstance* module =
        is_declared || found.expansions.empty() ? found.instance.module : found.expansions.back().module;
    if (module == nullptr || module->static_module != with_.graph[block].module) return;
    const auto value_at = [&](InstId id) {
      // An instance that has gone has no row, and its provisioners read nothing but itself and constants.
      if (module->body().inst(id).domain.valid())
        return is_declared ? evaluate(*module, id, found.instance.row) : Value::unknown();
      return evaluate(*module, id);
    };
    for (const ProvisionerInfo& provisioner : with_.graph.info(block).provisioners) {
      if (provisioner.on_destroy ? !is_destroy(change.action) : change.after.is_null()) continue;
      // A command may transform a secret in ways that no filter knows.
      if (const Value config = value_at(provisioner.config); config.is_known() && any(config.deep_marks()))
        flow_.provisioners.insert(fmt::format("{} {}", change.address.to_string(), provisioner.config.index));
      add_provisioner_texts(program_, module->body(), provisioner.config, value_at, flow_.provisioner_texts);
    }
  }

  // Only those that reach a change have hidden something.
  void name_guesses() {
    const auto& guesses = recorder_.guesses();
    if (guesses.empty()) return;
    passes::Slice slice(with_.modules, passes::Slice::Reach::Decisions);
    for (const InstanceChange& change : with_.plan.changes)
      if (const NodeIndex n = change.is_news() ? declared_block(with_.graph, change.address.resource) : kNoNode;
          n != kNoNode)
        slice.add({with_.graph[n].module, with_.graph.info(n).inst});
    for (const OutputInfo& output : with_.modules.body(0).outputs)
      if (const auto change = std::ranges::find(with_.plan.outputs, program_.text(output.name), &OutputChange::name);
          change != with_.plan.outputs.end() && change->action != Action::NoOp && !change->sensitive)
        slice.add({0, output.inst});
    const auto add_names = [&](const passes::SecretMarker::Site& site) {
      if (const auto found = guesses.find(site); found != guesses.end())
        flow_.guesses.insert(found->second.begin(), found->second.end());
    };
    add_names({});
    slice.run([&](const passes::ValuePart& part) {
      const ModuleBody& body = with_.modules.body(part.module);
      add_names({&body, part.id});
      if (const ResourceInfo* block = resource_of(body, part.id)) {
        if (part.path.empty() || passes::suspicion_of(part.path.back()) != passes::Suspicion::Setting)
          slice.add({part.module, body.operand(part.id, 0)});
        slice.add({part.module, block->expand});
      }
      return true;
    });
  }

  // --- the objects of the walk

  static const Domain& domain_in(const ModuleInstance& module, InstId expand) {
    return module.domains[module.layout->domain_of_expand(expand)].domain;
  }

  static uint32_t walked_row(const ModuleInstance& own, const ModuleInstance& walked, InstId expand, uint32_t row) {
    if (!expand.valid() || domain_in(own, expand).kind != Domain::Kind::ForEach) return row;
    return domain_in(walked, expand).find(InstanceKey::named(domain_in(own, expand).keys.str(row)));
  }

  // Null if the walk has not come there.
  ModuleInstance* walked_module(const ModuleInstance& module) const {
    if (module.parent == nullptr) return &with_.interpreter.root();
    const ModuleInstance* parent = walked_module(*module.parent);
    if (parent == nullptr) return nullptr;
    const uint32_t row = walked_row(*module.parent, *parent, parent->body().calls[module.call].expand, module.row);
    return row < parent->children[module.call].size() ? parent->children[module.call][row] : nullptr;
  }

  // Null if the walk has none.
  Value walked_object(const ModuleInstance& module, uint32_t resource, uint32_t row) const {
    ModuleInstance* walked = walked_module(module);
    if (walked == nullptr || !with_.instances.has_module(walked->index)) return {};
    const std::vector<Row>& rows = with_.instances.group(*walked, resource).rows;
    row = walked_row(module, *walked, module.body().resources[resource].expand, row);
    return row < rows.size() ? rows[row].value : Value();
  }

  EffectResult instance(ModuleInstance& module, uint32_t resource, uint32_t row) override {
    const ResourceInfo& info = module.body().resources[resource];
    const Value object = info.mode == ResourceMode::Ephemeral ? Value()
                         : with_.is_destroy()                 ? recorded_.instance(module, resource, row).value
                                                              : walked_object(module, resource, row);
    if (object.kind() != ValueKind::Object) return {EffectResult::State::Ready, Value::unknown(), 0};
    const uint32_t id = instance_id(module, resource, row);
    if (!instances_[id].is_started) return {EffectResult::State::Pending, {}, id};
    if (!passes::is_plain_parameter(program_.text(info.type), object, "value")) recorder_.add_declared(object);
    return {EffectResult::State::Ready,
            with_.walk.reads_other_state(info)
                ? remote_.mark(instance_address(interpreter_, module, resource, row), object)
                : mark_provider_result(recorder_, program_, info, object, instances_[id].config.value_or(Value())),
            0};
  }

  EffectResult all_instances(ModuleInstance& /*module*/, uint32_t /*resource*/) override {
    return {EffectResult::State::Ready, {}, 0};
  }
  Result<Value> call_provider_function(std::string_view name, std::span<const Value> arguments) override {
    return with_.walk.call_provider_function(name, arguments);
  }

  const PlanParts& with_;
  SecretFlow& flow_;
  const Program& program_ = with_.context.program;
  RegularFilesHost host_{host_options(with_.context, with_.plan, false)};
  StateEffects recorded_{program_, with_.registry, with_.plan.prior};
  SecretRecorder recorder_{program_, with_.context.secret_sources ? &with_.context.secret_sources() : nullptr, host_,
                           flow_};
  RemoteSecrets remote_{with_, recorder_};
  Interpreter interpreter_{program_, *this, host_, options()};
  std::deque<Instance> instances_;
  std::map<std::tuple<uint32_t, uint32_t, uint32_t>, uint32_t> ids_;  // by module, resource and row
};

}  // namespace

std::shared_ptr<SecretFlow> trace_secrets(const PlanParts& parts) {
  auto flow = std::make_shared<SecretFlow>();
  SecretTrace(parts, *flow).run();
  if (flow->keys.empty()) return flow;
  // A reviewer must know which object is destroyed, so no guess hides a key.
  SecretFlow declared;
  declared.has_guesses = false;
  SecretTrace(parts, declared).run();
  flow->keys = std::move(declared.keys);
  return flow;
}

}  // namespace pravo::runtime
