#include "runtime/validate/validate.h"

#include <condition_variable>
#include <mutex>
#include <set>
#include <thread>

#include <fmt/format.h>

#include "ir/diagnostics/runtime.h"
#include "ir/program/walk.h"
#include "ir/value/convert.h"
#include "passes/analysis/resource_schemas.h"
#include "runtime/exec/core/order.h"
#include "runtime/exec/core/provider_functions.h"
#include "runtime/exec/core/provider_words.h"
#include "runtime/exec/providers/provider_schemas.h"
#include "runtime/exec/walk/walk.h"
#include "runtime/interp/interpreter.h"
#include "runtime/mocks/test_doubles.h"
#include "runtime/plan/object_parts.h"
#include "runtime/plan/rules.h"
#include "runtime/support/diagnose.h"
#include "runtime/validate/validate_sinks.h"

namespace pravo::runtime {

namespace {

// Nothing is known of what providers will answer.
class NothingYet : public EffectSource {
 public:
  NothingYet(const Program& program, provider::Registry& providers, bool unchecked)
      : program_(program), providers_(providers), unchecked_(unchecked) {}

  EffectResult instance(ModuleInstance& module, uint32_t resource, uint32_t) override {
    const ResourceInfo& info = module.body().resources[resource];
    const TypeId type = module.body().inst(info.inst).type;
    const bool typed = unchecked_ && type.valid() && info.mode != ResourceMode::Ephemeral;
    return {EffectResult::State::Ready, typed ? Value::unknown(program_.type(type)) : untyped(info), 0};
  }
  EffectResult all_instances(ModuleInstance&, uint32_t) override { return {EffectResult::State::Ready, {}, 0}; }
  std::optional<Value> collection(ModuleInstance& module, uint32_t resource) override {
    return untyped(module.body().resources[resource]);
  }
  Result<Value> call_provider_function(std::string_view name, std::span<const Value> arguments) override {
    if (offline_) return Value::unknown();
    return runtime::call_provider_function(providers_, name, arguments);
  }

  void skip_provider_functions() { offline_ = true; }

 private:
  Value untyped(const ResourceInfo& info) const {
    return Value::unknown().with_marks(unchecked_ && info.mode == ResourceMode::Ephemeral ? MarkSet::Ephemeral
                                                                                          : MarkSet::None);
  }

  const Program& program_;
  provider::Registry& providers_;
  const bool unchecked_;  // no pass has checked the types and marks of results
  bool offline_ = false;
};

// A question to a provider, and what it says.
struct Question {
  provider::Provider* provider = nullptr;
  std::optional<ResourceMode> mode;  // none: about its own configuration
  std::string_view type;
  ConfigIndex used = kNoConfig;  // of a resource
  Value config;                  // without marks
  const ModuleBody* body = nullptr;
  InstId written;
  SourceRange place;
  std::string address;
  std::vector<Str> secrets;
  provider::Messages answer;

  void ask() {
    if (!mode) {
      answer = provider->validate_provider(config);
      return;
    }
    const provider::ConfigRequest request{type, config};
    switch (*mode) {
      case ResourceMode::Managed:
        answer = provider->validate_resource(request);
        return;
      case ResourceMode::Data:
        answer = provider->validate_data(request);
        return;
      case ResourceMode::Ephemeral:
        answer = provider->validate_ephemeral(request);
        return;
      case ResourceMode::List:
        answer =
            provider->validate_list({type, config, Value::unknown(Type::boolean()), Value::unknown(Type::number())});
        return;
      case ResourceMode::Action:
        answer = provider->validate_action(request);
        return;
    }
    PRAVOC_UNREACHABLE();
  }
};

bool has_provisioners(const ModuleBody& body) {
  return std::ranges::any_of(body.resources, [](const ResourceInfo& info) { return !info.provisioners.empty(); });
}

class Validation {
 public:
  Validation(const RunContext& context, provider::Registry& providers, EvalHost& files, Diagnostics& diags,
             bool unchecked, FailureSearch search = {})
      : search_(search),
        context_(context),
        program_(context.program),
        providers_(providers),
        diags_(diags),
        unchecked_(unchecked),
        modules_(context.program),
        configs_(modules_),
        effects_(program_, providers, unchecked),
        interpreter_(program_, effects_, files, options()) {
    for (const Diagnostic& d : diags.all())
      if (d.severity == Severity::Error && d.range.valid()) told_.insert({d.range.file.index, d.range.begin});
    auto note = [&](SourceRange header) { headers_.insert({header.file.index, header.begin}); };
    for (const auto& body : program_.bodies) {
      for (const VariableInfo& info : body->variables) note(info.range);
      for (const OutputInfo& info : body->outputs) note(info.range);
      for (const ResourceInfo& info : body->resources) note(info.range);
      for (const ModuleCallInfo& info : body->calls) note(info.range);
      for (const CheckInfo& info : body->checks) note(info.range);
      for (const ProviderInfo& info : body->providers) note(body->range(info.inst));
    }
  }

  bool run() {
    std::set<uint32_t> bodies;
    std::set<ConfigIndex> used;
    for (uint32_t m = 0; m < modules_.size(); ++m) {
      for (uint32_t r = 0; r < modules_.body(m).resources.size(); ++r) used.insert(configs_.of_resource(m, r));
      // However often a module is called, what is written in it is the same.
      if (bodies.insert(modules_[m].body.index).second) look_at(m);
    }
    used.erase(kNoConfig);
    // A test may replace any of them. Those that remain are validated when they are configured.
    if (context_.test != nullptr) used.clear();
    for (ConfigIndex config : used) add_provider(configs_[config]);
    return ask_and_report();
  }

  bool run(std::span<const EvaluatedInstance> instances) {
    for (const EvaluatedInstance& one : instances) {
      if (const ProviderInfo* block = one.provider_block) {
        add_provider(block->address, fmt::format("provider[\"{}\"]", block->address), *one.body, block->inst,
                     [&] { return one.config; });
        continue;
      }
      const ResourceInfo& info = *one.info;
      provider::Provider* provider = this->provider(info.provider_address, info.range);
      const Schema* schema = provider == nullptr ? nullptr : resource_schema(providers_, program_, info);
      if (schema == nullptr) continue;
      Question question;
      question.mode = info.mode;
      question.type = program_.text(info.type);
      question.address = one.address.to_string();
      add_question(std::move(question), *provider, schema->block, one.config, *one.body,
                   one.body->operand(info.inst, 0), info.range);
    }
    return ask_and_report();
  }

  void run_offline(SchemaSource* schemas) {
    effects_.skip_provider_functions();
    run_without_providers(schemas);
  }

  void run_without_providers(SchemaSource* schemas = nullptr) {
    std::set<uint32_t> bodies;
    for (uint32_t m = 0; m < modules_.size(); ++m) {
      const ModuleBody& body = modules_.body(m);
      if (!bodies.insert(modules_[m].body.index).second || (search_.only_provisioners && !has_provisioners(body)))
        continue;
      ModuleInstance& instance = instance_of(m);
      check_provisioners_of(instance);
      if (search_.only_provisioners) continue;
      evaluate_values(instance);
      if (unchecked_) check_with(check_sinks, instance);
      for (const ResourceInfo& info : body.resources) {
        const std::optional<Value> config = value(instance, body.operand(info.inst, 0));
        const SchemaBlock* schema = unchecked_ ? passes::find_schema(program_, info, schemas) : nullptr;
        if (config && schema != nullptr) check_arguments(instance, info, *schema, *config);
      }
    }
  }

 private:
  bool ask_and_report() {
    const bool finished = ask_all();
    for (const Question& question : questions_)
      if (!question.answer.empty())
        report_messages(
            {program_, *question.body, question.written, question.place, question.address}, question.answer,
            [&](std::string& text) { SecretFilter(question.secrets).hide(text); }, false, diags_);
    return finished;
  }

  InterpreterOptions options() const {
    InterpreterOptions out = interpreter_options(context_, /*applying=*/false);
    out.for_any_input = true;
    out.oracle = nullptr;
    return out;
  }

  // A value, or nothing where it cannot be computed, which is said unless something is wrong there anyway.
  std::optional<Value> value(ModuleInstance& module, InstId inst) {
    Evaluated result;
    if (interpreter_.expand(module, module.body().inst(inst).domain, result) != nullptr)
      result = interpreter_.evaluate(module, inst);
    if (result.ready()) return std::move(result.value);
    Diagnostics found;
    if (result.failed()) interpreter_.report(result.fault, found);
    for (const Diagnostic& d : found.all()) add(d);
    return std::nullopt;
  }

  void add(const Diagnostic& d) {
    if (!d.range.valid() || told_.insert({d.range.file.index, d.range.begin}).second) diags_.add(d);
  }

  ModuleInstance& instance_of(uint32_t module) {
    return interpreter_.detached_module(modules_[module].body, std::make_shared<const ModulePath>(module_path(module)));
  }

  // `count = condition ? 0 : "wrong workspace"` is a common guard.
  void check_count(ModuleInstance& instance, InstId expand) {
    const std::optional<Value> count = value(instance, instance.body().operand(expand, 0));
    if (count && count->kind() == ValueKind::String && !convert(count->without_marks(), Type::number()).ok())
      add(make_diagnostic(instance.body().use_range(expand, 0), "", diag::EvaluationFailed,
                          "`count` must be a number"));
  }

  void evaluate_values(ModuleInstance& instance) {
    const ModuleBody& body = instance.body();
    for (InstId id : top_insts(body)) {
      const OpKind kind = body.inst(id).kind;
      if (kind == OpKind::Local) value(instance, id);
      if (kind == OpKind::ExpandCount && !is_enabled_switch(body, id)) check_count(instance, id);
      if (kind == OpKind::Output || kind == OpKind::ModuleArg || kind == OpKind::ExpandCount ||
          kind == OpKind::ExpandForEach)
        value(instance, body.operand(id, 0));
    }
  }

  void check_provisioners_of(ModuleInstance& instance) {
    const auto check = [&](const Program& program, const ModuleBody& body, SinkEvaluator evaluate, Diagnostics& found) {
      check_provisioners(program, body, search_.provisioners, evaluate, found);
    };
    check_with(check, instance);
  }

  void check_with(llvm::function_ref<decltype(check_sinks)> check, ModuleInstance& instance) {
    Diagnostics found;
    check(
        program_, instance.body(), [&](InstId id) { return value(instance, id); }, found);
    for (const Diagnostic& d : found.all()) add(d);
  }

  void look_at(uint32_t module) {
    ModuleInstance& instance = instance_of(module);
    evaluate_values(instance);
    if (unchecked_) check_with(check_sinks, instance);
    check_provisioners_of(instance);
    for (const ResourceInfo& info : instance.body().resources) add_resource(module, instance, info);
  }

  ModulePath module_path(uint32_t module) const {
    if (modules_[module].parent == kNoIndex) return *program_.addresses->root();
    const StaticModule& m = modules_[module];
    const ModuleCallInfo& call = modules_.body(m.parent).calls[m.call];
    return module_path(m.parent).child(program_.text(call.name), InstanceKey::none());
  }

  provider::Provider* provider(const std::string& address, SourceRange place) {
    provider::Provider* found = providers_.unconfigured(address);
    const bool first = asked_.insert(address).second;
    if (found == nullptr) {
      if (first) diags_.emit(place, diag::ProviderMissing, address);
      return nullptr;
    }
    const provider::Messages& messages = found->load_schemas();
    for (const provider::Message& message : messages)
      if (first && message.severity == Severity::Error)
        diags_.emit(place, diag::ProviderError, message.summary, message.detail);
    return provider::has_errors(messages) ? nullptr : found;
  }

  void check_arguments(ModuleInstance& instance, const ResourceInfo& info, const SchemaBlock& schema,
                       const Value& config) {
    const ModuleBody& body = instance.body();
    Diagnostics found;
    check_argument_types(
        program_, body, body.operand(info.inst, 0), schema, [&](InstId id) { return value(instance, id); }, found);
    check_stored_arguments(program_, body, info, schema, config, found);
    for (const Diagnostic& d : found.all()) add(d);
  }

  void add_resource(uint32_t module, ModuleInstance& instance, const ResourceInfo& info) {
    const ModuleBody& body = instance.body();
    const InstId written = body.operand(info.inst, 0);
    std::optional<Value> config = value(instance, written);
    provider::Provider* provider = this->provider(info.provider_address, info.range);
    if (provider == nullptr || !config) return;
    const ProviderSchema& schemas = provider->schema();
    const SchemaTable& table = info.mode == ResourceMode::Managed  ? schemas.resources
                               : info.mode == ResourceMode::Data   ? schemas.data_sources
                               : info.mode == ResourceMode::Action ? schemas.actions
                               : info.mode == ResourceMode::List   ? schemas.list_resources
                                                                   : schemas.ephemeral_resources;
    const std::string_view type = program_.text(info.type);
    const Schema* schema = table.find(type);
    if (schema == nullptr) return;  // said when names were resolved
    if (unchecked_) check_arguments(instance, info, schema->block, *config);
    Question question;
    question.mode = info.mode;
    question.used = configs_.of_resource(module, static_cast<uint32_t>(&info - body.resources.data()));
    question.type = type;
    question.address = in_scope(modules_[module].address, resource_address(program_, info));
    add_question(std::move(question), *provider, schema->block, *config, body, written, info.range);
  }

  void add_provider(const ProviderConfig& config) {
    if (!config.inst.valid()) return;
    const ModuleBody& body = modules_.body(config.module);
    add_provider(config.address, config.name, body, config.inst,
                 [&] { return value(instance_of(config.module), body.operand(config.inst, 0)); });
  }

  void add_provider(const std::string& address, const std::string& name, const ModuleBody& body, InstId inst,
                    llvm::function_ref<std::optional<Value>()> evaluate) {
    const InstId written = body.operand(inst, 0);
    // One that says nothing has nothing to be refused.
    if (body.inst(written).operand_count == 0) return;
    provider::Provider* provider = this->provider(address, body.range(inst));
    if (provider == nullptr || !provider->schema().configurable) return;
    const std::optional<Value> value = evaluate();
    if (!value) return;
    Question question;
    question.address = name;
    add_question(std::move(question), *provider, provider->schema().provider, *value, body, written, body.range(inst));
  }

  void add_question(Question question, provider::Provider& provider, const SchemaBlock& schema, const Value& config,
                    const ModuleBody& body, InstId written, SourceRange header) {
    provider::Messages faults;
    Value coerced = coerce_config(schema, config, faults);
    std::erase_if(faults, [](const provider::Message& m) { return m.severity != Severity::Error; });
    // Of a block with faults a provider would say the same again.
    if (has_faults(header)) return;
    question.body = &body;
    question.written = written;
    question.place = body.range(written);
    const Value told[] = {config, with_private_marks(schema, coerced)};
    question.secrets = secret_texts(told);
    if (!faults.empty()) {
      Diagnostics found;
      report_messages(
          {program_, body, written, question.place, question.address}, faults,
          [&](std::string& text) { SecretFilter(question.secrets).hide(text); }, false, found);
      for (const Diagnostic& d : found.all()) add(d);
      return;
    }
    question.provider = &provider;
    if (context_.doubles != nullptr && question.mode && question.used != kNoConfig)
      question.provider = context_.doubles->validator(configs_[question.used], *question.mode, told[1]);
    PRAVOC_CHECK(question.provider != nullptr);
    question.config = coerced.without_deep_marks();
    questions_.push_back(std::move(question));
  }

  // Whether something is wrong between the header of a block and that of the next.
  bool has_faults(SourceRange header) const {
    if (!header.valid()) return false;
    const Place begin{header.file.index, header.begin};
    auto fault = told_.lower_bound(begin);
    auto next = headers_.upper_bound(begin);
    return fault != told_.end() && fault->first == begin.first && (next == headers_.end() || *fault < *next);
  }

  bool stopped() const { return context_.stop != nullptr && context_.stop->load() > 0; }

  // Providers answer several questions at a time. One that is interrupted is asked to stop.
  bool ask_all() {
    std::mutex mutex;
    std::condition_variable ended;
    size_t next = 0;
    size_t working = std::min<size_t>(std::max(1U, context_.parallelism), questions_.size());
    auto work = [&] {
      std::unique_lock lock(mutex);
      while (next < questions_.size() && !stopped()) {
        Question& question = questions_[next++];
        lock.unlock();
        question.ask();
        lock.lock();
      }
      --working;
      ended.notify_one();
    };
    std::vector<std::thread> threads;
    for (size_t i = working; i > 0; --i) threads.emplace_back(work);
    {
      std::unique_lock lock(mutex);
      bool told = false;
      while (!ended.wait_for(lock, std::chrono::milliseconds(50), [&] { return working == 0; })) {
        if (told || !stopped()) continue;
        told = true;
        for (const Question& question : questions_) question.provider->stop();
      }
    }
    for (std::thread& thread : threads) thread.join();
    return !stopped();
  }

  const FailureSearch search_;
  const RunContext& context_;
  const Program& program_;
  provider::Registry& providers_;
  Diagnostics& diags_;
  const bool unchecked_;
  StaticModules modules_;
  ProviderConfigs configs_;
  NothingYet effects_;
  Interpreter interpreter_;
  using Place = std::pair<uint32_t, uint32_t>;  // file, offset
  std::set<Place> told_;                        // of errors
  std::set<Place> headers_;                     // of blocks
  std::set<std::string> asked_;                 // providers
  std::vector<Question> questions_;
};

}  // namespace

bool validate(const RunContext& context, provider::Registry& providers, EvalHost& files, Diagnostics& diags) {
  load_schemas(provider_addresses(context.program), providers);
  return Validation(context, providers, files, diags, /*unchecked=*/false).run();
}

void validate_unchecked_offline(const Program& program, SchemaSource* schemas, Diagnostics& diags) {
  RunContext context(program);
  context.workspace.clear();
  provider::Registry no_providers;
  RefusingHost no_files;
  Validation(context, no_providers, no_files, diags, /*unchecked=*/true).run_offline(schemas);
}

bool validate_instances(const RunContext& context, provider::Registry& providers,
                        std::span<const EvaluatedInstance> instances, Diagnostics& diags) {
  RefusingHost no_files;
  return Validation(context, providers, no_files, diags, /*unchecked=*/false).run(instances);
}

Diagnostics find_certain_failures(const RunContext& context, provider::Registry& providers, EvalHost& files,
                                  const FailureSearch& search) {
  Diagnostics found;
  if (!search.only_provisioners ||
      std::ranges::any_of(context.program.bodies, [](const auto& body) { return has_provisioners(*body); }))
    Validation(context, providers, files, found, /*unchecked=*/false, search).run_without_providers();
  return found;
}

bool validate_unchecked(const RunContext& context, provider::Registry& providers, EvalHost& files, Diagnostics& diags) {
  load_schemas(provider_addresses(context.program), providers);
  return Validation(context, providers, files, diags, /*unchecked=*/true).run();
}

}  // namespace pravo::runtime
