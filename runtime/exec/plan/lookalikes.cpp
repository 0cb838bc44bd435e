#include "runtime/exec/plan/lookalikes.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "runtime/exec/core/object_parts.h"
#include "runtime/plan/rules.h"

namespace pravo::runtime {

namespace {

// A configuration of `block` that has only the named arguments, taken from the create.
std::optional<Value> search_config(const SchemaBlock& block, const Value& create,
                                   std::initializer_list<std::string_view> names) {
  std::vector<std::pair<Str, Value>> arguments;
  for (const std::string_view name : names) {
    const Value* given = create.find(name);
    if (given == nullptr || block.attribute(name) == nullptr) continue;
    if (!given->is_wholly_known()) return std::nullopt;
    arguments.emplace_back(Str(name), *given);
  }
  provider::Messages messages;
  Value config = coerce_config(block, Value::object(std::move(arguments)), messages);
  return provider::has_errors(messages) ? std::nullopt : std::optional(std::move(config));
}

// Only primitive arguments are compared: a create may have been interrupted before it set tags or nested blocks.
bool is_alike(const Value& config, const Value& object) {
  for (size_t i = 0; i < config.length() && object.is_compound(); ++i) {
    const Value& wanted = config.element(i);
    const Value* found = object.find(config.key(i).view());
    if (wanted.kind() == ValueKind::String && found != nullptr && !found->is_null() && !found->equals_raw(wanted))
      return false;
  }
  return true;
}

Lookalikes by_list(provider::Provider& provider, const Value& config, const PlanInput& create,
                   const ObjectsById& in_state) {
  constexpr int64_t kLimit = 1000;
  Lookalikes out{.none_exists = true};
  int64_t count = 0;
  const provider::Messages messages =
      provider.list_resource({create.type, config, true, kLimit}, [&](const provider::ListResult& result) {
        const std::string id(id_of(result.resource));
        if (id.empty() || !in_state.has(std::string(create.type), id)) {
          out.none_exists = false;
          if (is_alike(create.config, result.resource)) out.ids.push_back(id.empty() ? result.display_name : id);
        }
        return ++count < kLimit;
      });
  out.none_exists = out.none_exists && messages.empty() && count < kLimit;
  return out;
}

// Such a data source proves no absence: `aws_instances` leaves out those that are still starting.
Lookalikes by_data_source(provider::Provider& provider, const DataInput& input, const std::string& type,
                          const ObjectsById& in_state) {
  Lookalikes out;
  const DataOutput answer = read_data(provider, input);
  const Value* ids = answer.failed ? nullptr : answer.state.find("ids");
  if (ids == nullptr || !ids->is_compound()) return out;
  for (const Value& id : ids->elements())
    if (id.kind() == ValueKind::String && !in_state.has(type, std::string(id.as_string())))
      out.ids.emplace_back(id.as_string());
  return out;
}

}  // namespace

Lookalikes find_lookalikes(provider::Provider& provider, const ProviderSchema& schemas, const PlanInput& create,
                           const ObjectsById& in_state) {
  const std::string type(create.type);
  if (const Schema* list = schemas.list_resources.find(type))
    if (const std::optional<Value> config = search_config(list->block, create.config, {"region"}))
      return by_list(provider, *config, create, in_state);
  const std::string plural = type + 's';
  const Schema* source = schemas.data_sources.find(plural);
  const SchemaAttribute* ids = source == nullptr ? nullptr : source->block.attribute("ids");
  if (ids == nullptr || ids->sensitive) return {};
  const std::optional<Value> config = search_config(source->block, create.config, {"region", "tags"});
  if (!config) return {};
  return by_data_source(provider, {plural, source, *config, create.refresh.provider_meta}, type, in_state);
}

}  // namespace pravo::runtime
