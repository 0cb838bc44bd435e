// How a walk gets its providers: which configuration a task needs, and evaluating it.
#include <algorithm>

#include <fmt/format.h>

#include "ir/diagnostics/load.h"
#include "ir/diagnostics/runtime.h"
#include "ir/schema/builtin_schemas.h"
#include "runtime/exec/core/provider_words.h"
#include "runtime/exec/core/test_hooks.h"
#include "runtime/exec/walk/walk.h"
#include "runtime/mocks/test_doubles.h"
#include "runtime/plan/object_parts.h"

namespace pravo::runtime {

Step<provider::Provider*> Walk::provider_for(TaskId task, ProviderUse use) {
  if (use.config == kNoConfig) {
    if (const Task& t = tasks_[task]; t.kind == TaskKind::Instance) {
      const ResourceInfo& info = t.module->body().resources[t.item];
      std::string name(context_.program.text(info.provider_local_name));
      if (info.provider_alias.valid()) name += fmt::format(".{}", context_.program.text(info.provider_alias));
      diags_.emit(info.range, diag::ProviderNotConfigured, name);
    }
    return Halt::Failed;
  }
  if (tasks_[task].module != nullptr && configs_[use.config].needs_key())
    use.config = PRAVO_AWAIT(choose_provider_instance(task));
  if (context_.doubles != nullptr)
    if (provider::Provider* mock = context_.doubles->mock(configs_[use.config])) return mock;
  if (providers_.request(use) == ProviderLifetimes::Status::Ready)
    PRAVO_AWAIT(ephemerals_.replace_stale_provider(task, use));
  const ProviderLifetimes::Status status = providers_.request(use);
  if (status == ProviderLifetimes::Status::Failed) return Halt::Failed;
  // Whoever comes first evaluates the configuration, and waits for what that needs.
  const Step<> configured = status == ProviderLifetimes::Status::New ? configure_provider(task, use) : Step<>();
  if (configured.failed()) providers_.fail(use);
  PRAVO_AWAIT(configured);
  provider::Provider* provider = PRAVO_AWAIT(providers_.await(task, use));
  ephemerals_.begin_provider_use(task, use);
  return provider;
}

provider::Provider* Walk::with_double(provider::Provider* provider, ConfigIndex used, const InstanceAddress& where,
                                      const InstanceObject* recorded, const Schema& type, Value& config, bool cleanup) {
  if (context_.doubles == nullptr) return provider;
  const TestedObject object{where, configs_[used], recorded, cleanup};
  provider = &context_.doubles->provider_for(object, *provider, with_private_marks(type.block, config));
  config = context_.doubles->with_marks(object, type.block, config);
  return provider;
}

bool Walk::is_overridden(const ModuleInstance& module) const {
  return context_.doubles != nullptr && context_.doubles->module_outputs(*module.path) != nullptr;
}

// Configurations of what the configuration says; what the state alone needs is the walks' own.
void Walk::hold_providers() {
  for (uint32_t m = 0; m < modules_.size(); ++m)
    for (uint32_t r = 0; r < modules_.body(m).resources.size(); ++r)
      if (NodeIndex n = graph_.resource(m, r); !graph_.is_ephemeral(n) && selection_.includes(n))
        providers_.hold({configs_.of_resource(m, r), false});
  ephemerals_.lifetimes().hold_for_users(selection_);
}

void Walk::select_providers_of_orphans(const Plan& plan) {
  if (!selection_.has_targets()) return;
  std::vector<NodeIndex> needed;
  std::set<std::string> modules;
  plan.prior.for_each([&](const StateResource& resource) {
    const auto is_target = [&](const StateInstance& one) { return selection_.names({resource.address, one.key}); };
    if (resource.address.mode != ResourceMode::Managed || std::ranges::none_of(resource.instances, is_target)) return;
    needed.push_back(order_.inputs_of(config_of_recorded(resource.address, resource.provider)));
    modules.insert(passes::without_keys(resource.address.module->text()));
  });
  for (uint32_t m = 1; m < modules_.size(); ++m)
    if (modules.contains(modules_[m].address)) needed.push_back(graph_.scope_of(m));
  // The refresh may have removed the object for whose sake the plan has these.
  for (const InstanceChange& change : plan.changes)
    if (change.action != Action::Delete && change.action != Action::Forget)
      needed.push_back(graph_.find(change.address.resource.static_text()));
  selection_.add(std::move(needed));
}

ConfigIndex Walk::config_of_recorded(const ResourceAddress& address, std::string_view recorded) {
  NodeIndex n = graph_.find(address.static_text());
  if (n != kNoNode) return config_of(n);
  return configs_.find(recorded);
}

ModuleInstance* Walk::only_instance(Interpreter& interpreter, uint32_t module, Evaluated& result) const {
  std::vector<uint32_t> calls;
  for (uint32_t m = module; modules_[m].parent != UINT32_MAX; m = modules_[m].parent) calls.push_back(modules_[m].call);
  ModuleInstance* at = &interpreter.root();
  result.state = Slot::State::Ready;
  for (size_t i = calls.size(); i-- > 0;) {
    result = interpreter.expand_call(*at, calls[i]);
    if (!result.ready() || at->children[calls[i]].empty()) return nullptr;
    at = at->children[calls[i]][0];
  }
  return at;
}

Interpreter& Walk::interpreter_of_state() {
  if (!of_state_) {
    InterpreterOptions options = interpreter_options(context_, applying_);
    options.validations = nullptr;
    options.on_expanded = [this](ModuleInstance& parent, uint32_t call) {
      for (ModuleInstance* module : parent.children[call])
        module->static_module = modules_[parent.static_module].children[call];
    };
    of_state_ =
        std::make_unique<Interpreter>(context_.program, ephemerals_.recorded_effects(), host_, std::move(options));
  }
  return *of_state_;
}

std::optional<Value> Walk::prior_provider_config(const ProviderConfig& config, const SchemaBlock& schema,
                                                 const State& state) {
  StateEffects effects(context_.program, providers_.registry(), state);
  Interpreter interpreter(context_.program, effects, host_, interpreter_options(context_, applying_));
  Evaluated result;
  ModuleInstance* module = only_instance(interpreter, config.module, result);
  if (module == nullptr) return std::nullopt;
  const Domain* instances = interpreter.expand(*module, config.expand, result);
  const uint32_t row = instances == nullptr ? kNoIndex : instances->find(config.key);
  if (row == kNoIndex) return std::nullopt;
  result = interpreter.evaluate(*module, module->body().operand(config.inst, 0), row);
  if (!result.ready()) return std::nullopt;
  provider::Messages messages;
  Value coerced = coerce_config(schema, result.value, messages);
  return provider::has_errors(messages) ? std::nullopt : std::optional(std::move(coerced));
}

Step<Walk::EvaluatedProvider> Walk::evaluate_provider(TaskId task, ProviderUse use) {
  const ProviderConfig& config = configs_[use.config];
  const ProviderSchema* schema = providers_.registry().schema(config.address);
  if (schema == nullptr) {
    diags_.emit({}, diag::ProviderMissing, config.address);
    return Halt::Failed;
  }
  const ModuleBody& body = modules_.body(config.module);
  InstId written = config.inst.valid() ? body.operand(config.inst, 0) : InstId();
  SourceRange place = config.inst.valid() ? body.range(config.inst) : SourceRange();
  const uint32_t row = PRAVO_AWAIT(find_provider_row(task, use));
  if (row == kNoIndex) {
    diags_.emit(place, diag::NoProviderInstance, config.name);
    return Halt::Failed;
  }
  Value value = empty_block(schema->provider);
  EvaluatedProvider out;
  out.written.inst = written;
  if (const TestHooks::Provider* passed = context_.test == nullptr ? nullptr : context_.test->provider(config.name)) {
    if (!passed->config) {
      diags_.emit(passed->range, diag::ProviderNotConfigured, config.name)
          .help("declare it in the test file, or pass one with the `providers` argument of the run");
      return Halt::Failed;
    }
    out.written.inst = written = InstId();
    place = passed->range;
    value = *passed->config;
    out.idle = passed->idle.get();
  }
  // The built-in provider takes whatever is written, as it always did.
  if (written.valid() && config.address != kBuiltinProvider) {
    Interpreter& interpreter = use.recorded ? interpreter_of_state() : interpreter_;
    Evaluated result;
    ModuleInstance* module = only_instance(interpreter, config.module, result);
    if (module != nullptr) result = interpreter.evaluate(*module, written, row);
    PRAVO_AWAIT(settle(task, result, interpreter));
    if (module != nullptr) value = std::move(result.value);
    out.written = {module, written, row};
    provider::Messages messages;
    Value coerced = coerce_config(schema->provider, value, messages);
    for (provider::Message& message : messages)
      if (message.severity == Severity::Error && message.detail.empty())
        message.detail = fmt::format("check the `provider` block of `{}`", config.address);
    if (reporter_.report(messages, body, written, place, config.name, {&value, 1}) ||
        withheld_.refuse(value, place, interpreter, out.written))
      return Halt::Failed;
    value = std::move(coerced);
  }
  if (shared_providers_ && order_.inputs_of(use.config) == kNoNode) out.idle = &(*shared_providers_)[use.config];
  out.schema = &schema->provider;
  out.value = std::move(value);
  out.place = place;
  return out;
}

bool Walk::requires_known(ConfigIndex config, const EvaluatedProvider& evaluated) {
  if (evaluated.value.is_wholly_known()) return true;
  std::string arguments;
  for (size_t i = 0; evaluated.value.is_compound() && i < evaluated.value.length(); ++i)
    if (!evaluated.value.element(i).is_wholly_known())
      arguments += fmt::format("{}`{}`", arguments.empty() ? "" : ", ", evaluated.value.key(i).view());
  diags_.emit(evaluated.place, diag::ProviderConfigUnknown, configs_[config].name, arguments);
  return false;
}

// Evaluates a configuration and starts its provider.
Step<> Walk::configure_provider(TaskId task, ProviderUse use) {
  const EvaluatedProvider evaluated = PRAVO_AWAIT(evaluate_provider(task, use));
  Interpreter& interpreter = use.recorded ? interpreter_of_state() : interpreter_;
  PRAVO_AWAIT(
      ephemerals_.start_provider(task, use, ephemerals_.sources_of(interpreter, evaluated.written, use.recorded)));
  if (!evaluated.value.is_wholly_known()) unknown_providers_.insert(use.index());
  if (!configuring(use.config, evaluated)) return Halt::Failed;
  if (!use.recorded) places_.configured(use.config, *evaluated.schema, evaluated.value);
  reporter_.add_provider_secrets(configs_[use.config].address, *evaluated.schema, evaluated.value);
  const auto report = [this, use, written = evaluated.written.inst,
                       place = evaluated.place](const provider::Messages& messages) {
    const ProviderConfig& c = configs_[use.config];
    return reporter_.report(messages, modules_.body(c.module), written, place, c.name, {}, false, {},
                            [&] { return provider_notes(use, {}); });
  };
  // The age of an idle instance is not known.
  providers_.start(use, evaluated.value.without_deep_marks(), report,
                   ephemerals_.limits_age() ? nullptr : evaluated.idle);
  return {};
}

}  // namespace pravo::runtime
