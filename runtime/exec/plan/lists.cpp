#include "runtime/exec/plan/lists.h"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>

#include "ir/diagnostics/runtime.h"
#include "ir/value/json_codec.h"
#include "runtime/exec/plan/query.h"
#include "runtime/show/generated_config.h"

namespace pravo::runtime {

namespace {

constexpr int64_t kDefaultListLimit = 100;

// The provider calls of one instance, which may run on another thread.
struct ListCall {
  std::string type;
  Value config;  // without marks
  bool include_resource = false;
  bool generates = false;
  int64_t limit = 0;

  provider::Messages messages{};
  std::vector<provider::ListResult> results{};
  std::vector<Value> configs{};  // for each result, if the provider generates configuration itself

  bool add(provider::Messages more) {
    std::ranges::move(more, std::back_inserter(messages));
    return !provider::has_errors(messages);
  }

  void run(provider::Provider& provider, const RunContext& context) {
    if (!add(provider.validate_list({type, config, Value::boolean(include_resource), Value::number(limit)}))) return;
    const auto receive = [&](provider::ListResult result) {
      if (limit > 0) results.push_back(std::move(result));
      return std::ssize(results) < limit && !context.stopping();
    };
    if (!add(provider.list_resource({type, config, include_resource || generates, limit}, receive))) return;
    for (const provider::ListResult& result : results) {
      if (result.identity.is_null()) return fail("an object without an identity");
      if (!generates || context.stopping()) continue;
      if (result.resource.is_null())
        return fail("an object without its attributes, so no configuration can be generated");
      if (!provider.capabilities().generate_resource_config) continue;
      provider::GenerateConfigResponse generated = provider.generate_resource_config(type, result.resource);
      if (!add(std::move(generated.messages))) return;
      configs.push_back(std::move(generated.config));
    }
  }

  void fail(std::string_view what) {
    messages.push_back({Severity::Error, fmt::format("the provider has listed {}", what), "", {}});
  }
};

// `list.TYPE.NAME` in expressions.
Value list_value(const Value& config, const std::vector<FoundObject>& found) {
  std::vector<Value> data;
  data.reserve(found.size());
  for (const FoundObject& object : found)
    data.push_back(Value::object({{Str("display_name"), Value::string(object.display_name)},
                                  {Str("identity"), object.identity},
                                  {Str("state"), object.resource}}));
  return Value::object({{Str("config"), config}, {Str("data"), Value::tuple(std::move(data))}});
}

ResourceAddress generated_address(const ListCall& call, const std::string& prefix, size_t position) {
  return {root_module_path(), ResourceMode::Managed, call.type, fmt::format("{}_{}", prefix, position)};
}

// Names depend on positions, so one more result shifts them. A plan would then replace each recorded object with its
// neighbour. Returns the first address that the state has for another object, or nothing.
std::optional<ResourceAddress> find_taken_address(const ListCall& call, const std::string& prefix, const State& state) {
  for (size_t i = 0; call.generates && i < call.results.size(); ++i) {
    ResourceAddress address = generated_address(call, prefix, i);
    const StateResource* recorded = state.find(address);
    const Value& identity = call.results[i].identity;
    const auto is_other = [&](const StateInstance& instance) {
      if (!instance.current) return false;
      const Result<Value> known = decode_known_attributes(instance.current->identity_json, identity.type());
      return !known.ok() || !known->equals_raw(identity);
    };
    if (recorded != nullptr && std::ranges::any_of(recorded->instances, is_other)) return address;
  }
  return std::nullopt;
}

// `provider` and `prefix` are for generated blocks: the argument, and the start of their names.
std::vector<FoundObject> found_objects(const ListCall& call, const ProviderSchema& schemas, const std::string& provider,
                                       const std::string& prefix) {
  const SchemaBlock& block = schemas.resources.find(call.type)->block;
  const Schema* identity = schemas.identities.find(call.type);
  std::vector<FoundObject> found;
  for (size_t i = 0; i < call.results.size(); ++i) {
    const provider::ListResult& result = call.results[i];
    FoundObject& object = found.emplace_back();
    object.display_name = result.display_name;
    object.identity = result.identity;
    object.identity_version = identity == nullptr ? 0 : identity->version;
    if (call.include_resource && !result.resource.is_null())
      object.resource = with_schema_marks(block, result.resource);
    if (!call.generates) continue;
    const ResourceAddress address = generated_address(call, prefix, i);
    const bool by_provider = i < call.configs.size() && !call.configs[i].is_null();
    object.config =
        generate_resource_block(address, block, by_provider ? call.configs[i] : result.resource, provider, by_provider);
    object.import_config = generate_import_block(address, result.identity, provider);
  }
  return found;
}

Step<Value> list_argument(const PlanParts& with, TaskId id, InstId use, std::string_view name, const Value& otherwise) {
  if (!use.valid()) return otherwise;
  const Task task = with.tasks[id];
  const ModuleBody& body = task.module->body();
  const Evaluated result = with.interpreter.evaluate(*task.module, body.operand(use, 0), task.row);
  PRAVO_AWAIT(with.walk.settle(id, result));
  const bool number = otherwise.kind() == ValueKind::Number;
  const Result<Value> given = convert(result.value.without_deep_marks(), otherwise.type());
  std::string_view fault;
  if (!given.ok() || given->is_null())
    fault = number ? "a number is required" : "a bool is required";
  else if (given->is_unknown())
    fault = "it depends on values that are known only after apply";
  else if (number && given->as_number().to_int64().value_or(-1) < 0)
    fault = "a non-negative whole number is required";
  if (fault.empty()) return *given;
  const std::string where = with.walk.address(*task.module, task.item, task.row).to_string();
  with.diags.emit(body.use_range(use, 0), diag::InvalidListArgument, name, where, fault).address(where);
  return Halt::Failed;
}

}  // namespace

PlanOptions query_options(const Program& program, QueryListener& listener) {
  PlanOptions options;
  options.refresh = false;
  options.kind = QueryPlan{&listener};
  for (const ResourceInfo& info : program.body(ModuleId(0)).resources) {
    if (info.mode != ResourceMode::List) continue;
    TargetAddress& target = options.targets.emplace_back();
    target.mode = info.mode;
    target.type = program.text(info.type);
    target.name = program.text(info.name);
  }
  return options;
}

Step<> run_list(const PlanParts& with, TaskId id, const ResourceInfo& info, const Schema& type) {
  QueryListener* listener = std::get<QueryPlan>(with.options.kind).listener;
  const Task task = with.tasks[id];
  const InstanceAddress where = with.walk.address(*task.module, task.item, task.row);
  const Value config = PRAVO_AWAIT(with.walk.evaluate_config(id, type));
  const Value include_resource =
      PRAVO_AWAIT(list_argument(with, id, info.include_resource, "`include_resource`", Value::boolean(false)));
  const Value limit = PRAVO_AWAIT(list_argument(with, id, info.limit, "`limit`", Value::number(kDefaultListLimit)));
  if (!config.is_wholly_known()) {
    with.diags
        .emit(info.range, diag::InvalidListArgument, "`config`", where.to_string(),
              "it depends on values that are known only after apply")
        .address(where.to_string());
    return Halt::Failed;
  }
  provider::Provider* provider =
      PRAVO_AWAIT(with.walk.provider_for(id, {with.walk.config_of(with.walk.node(id)), false}));
  const ModuleBody& body = task.module->body();
  const InstId written = body.operand(info.inst, 0);
  listener->list_started(where,
                         body.inst(written).operand_count == 0 ? Value() : with_private_marks(type.block, config));
  auto list =
      std::make_shared<ListCall>(ListCall{where.resource.type, config.without_deep_marks(), include_resource.as_bool(),
                                          listener->wants_config(), *limit.as_number().to_int64()});
  with.walk.call(
      *provider, traced(where, "list", [&with, provider, list] { list->run(*provider, with.context); }),
      [&with, listener, id, task, where, config, list, &info] {
        const ProviderSchema& schemas = *with.registry.schema(info.provider_address);
        if (schemas.resources.find(list->type) == nullptr) list->fail("a type that is no resource type of its own");
        if (with.walk.report(id, list->messages, config) || with.context.stopping())
          return with.walk.fail_row(*task.module, task.item, task.row);
        std::string argument(with.context.program.text(info.provider_local_name));
        if (info.provider_alias.valid()) argument += fmt::format(".{}", with.context.program.text(info.provider_alias));
        argument += with.provider_of(id).key.to_string();
        const std::string prefix = where.resource.name + (info.expand.valid() ? fmt::format("_{}", task.row) : "");
        if (const std::optional<ResourceAddress> taken = find_taken_address(*list, prefix, with.plan.prior)) {
          with.diags.emit(info.range, diag::GeneratedAddressTaken, taken->to_string()).address(where.to_string());
          return with.walk.fail_row(*task.module, task.item, task.row);
        }
        std::vector<FoundObject> found = found_objects(*list, schemas, argument, prefix);
        Value value = list_value(config, found);
        listener->list_completed(where, std::move(found));
        with.walk.finish_row(*task.module, task.item, task.row, std::move(value), false);
      });
  return {};
}

}  // namespace pravo::runtime
