#include "runtime/exec/plan/recovery/lookalikes.h"

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>

#include "runtime/plan/object_parts.h"
#include "runtime/plan/rules.h"

namespace pravo::runtime {

namespace {

// A configuration of `block` that has only the required and the named arguments, taken from the create.
std::optional<Value> search_config(const SchemaBlock& block, const Value& create,
                                   std::initializer_list<std::string_view> names) {
  std::vector<std::pair<Str, Value>> arguments;
  for (const SchemaAttribute& attribute : block.attributes) {
    const std::string_view name = attribute.name;
    const Value* given = create.find(name);
    if (given == nullptr || (!attribute.required && std::ranges::count(names, name) == 0)) continue;
    if (!given->is_wholly_known()) return std::nullopt;
    arguments.emplace_back(Str(name), *given);
  }
  provider::Messages messages;
  Value config = coerce_config(block, Value::object(std::move(arguments)), messages);
  return provider::has_errors(messages) ? std::nullopt : std::optional(std::move(config));
}

size_t count_mismatches(const Value& config, const Value& object) {
  size_t count = 0;
  for (size_t i = 0; i < config.length() && object.is_compound(); ++i) {
    const Value& wanted = config.element(i);
    const Value* found = object.find(config.key(i).view());
    if (wanted.kind() == ValueKind::String && found != nullptr && !found->is_null() && !found->equals_raw(wanted))
      ++count;
  }
  return count;
}

// Each candidate costs an import. A few with mismatches stay, since an API may respell a value.
Lookalikes keep_closest(Lookalikes all) {
  constexpr size_t kFewest = 3;
  constexpr size_t kMost = 20;
  std::ranges::sort(all.closest, {}, [](const Lookalike& one) { return std::tie(one.mismatches, one.id); });
  const auto equal = static_cast<size_t>(std::ranges::count(all.closest, 0U, &Lookalike::mismatches));
  const size_t kept = std::min(all.closest.size(), std::clamp(equal, kFewest, kMost));
  all.omitted = all.closest.size() - kept;
  all.closest.resize(kept);
  return all;
}

Lookalikes by_list(provider::Provider& provider, const Value& config, const PlanInput& create,
                   const ObjectsById& in_state) {
  constexpr int64_t kLimit = 1000;
  Lookalikes out;
  int64_t count = 0;
  bool all_have_keys = true;
  const provider::Messages messages =
      provider.list_resource({create.type, config, true, kLimit}, [&](const provider::ListResult& result) {
        const std::string id(id_of(result.resource));
        const ImportKey key{result.identity.is_null() ? id : "", result.identity};
        if (!key.empty() && (id.empty() || !in_state.has(std::string(create.type), id)))
          out.closest.push_back({key, id.empty() ? key.text() : id, count_mismatches(create.config, result.resource)});
        all_have_keys = all_have_keys && !key.empty();
        return ++count < kLimit;
      });
  out.is_complete = all_have_keys && messages.empty() && count < kLimit;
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
      out.closest.push_back({{std::string(id.as_string())}, std::string(id.as_string())});
  return out;
}

}  // namespace

Lookalikes find_lookalikes(provider::Provider& provider, const ProviderSchema& schemas, const PlanInput& create,
                           const ObjectsById& in_state) {
  const std::string type(create.type);
  if (const Schema* list = schemas.list_resources.find(type))
    if (const std::optional<Value> config =
            search_config(list->block, create.config, {"region", "zone", "location", "project", "namespace"}))
      return keep_closest(by_list(provider, *config, create, in_state));
  const std::string plural = type + 's';
  const Schema* source = schemas.data_sources.find(plural);
  const SchemaAttribute* ids = source == nullptr ? nullptr : source->block.attribute("ids");
  if (ids == nullptr || ids->sensitive) return {};
  const std::optional<Value> config = search_config(source->block, create.config, {"region", "tags"});
  if (!config) return {};
  return keep_closest(
      by_data_source(provider, {plural, source, *config, create.refresh.provider_meta}, type, in_state));
}

}  // namespace pravo::runtime
