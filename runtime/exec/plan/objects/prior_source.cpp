#include "runtime/exec/plan/objects/prior_source.h"

#include "runtime/mocks/object_origin.h"

namespace pravo::runtime {

void PriorSource::expect_adoptions(const preflight::WalkParts& walk) {
  if (with_.options.unconfirmed != nullptr)
    adoptions_.emplace(walk, with_.reporter, *with_.options.unconfirmed, with_.options.survey);
}

void PriorSource::start_early_reads() {
  const bool reads_all = with_.options.refresh && with_.options.reading != ReadScope::Minimal && !reuses_no_ops();
  // A mock or a conversion needs more than the record.
  if (reads_all && with_.context.doubles == nullptr && moves_.record().retyped.empty())
    early_reads_.emplace(with_, obstacles_);
}

Step<std::optional<Incremental::StandIn>> PriorSource::find_no_op(const ManagedInstance& instance) {
  if (instance.record == nullptr || instance.replace != ActionReason::None || !moves_.record().retyped.empty() ||
      instance.resource->provider != with_.walk.config_name(with_.walk.node(instance.task)))
    return {};
  return incremental_->look_up({instance.task, instance.address, instance.type, instance.record, instance.config});
}

void PriorSource::describe(const InstanceAddress& where, const InstanceObject* record, const std::string& provider,
                           PlanInput& input) const {
  RefreshInput& refresh = input.refresh;
  refresh.type = input.type;
  refresh.schema = input.schema;
  refresh.recorded = record;
  refresh.refresh |= with_.context.doubles != nullptr && needs_read(record);
  refresh.provider_meta = with_.metas.find(where.resource, provider);
  if (const SourceType* source = record == nullptr ? nullptr : moves_.source_type(where)) {
    const std::optional<ProviderConfigAddress> config = ProviderConfigAddress::parse(source->provider);
    refresh.source_type = source->type;
    refresh.source_provider = config ? config->provider : source->provider;
  }
}

Step<> PriorSource::locate(const ManagedInstance& instance, PlanInput& input) {
  const TaskId task = instance.task;
  const InstanceObject* record = instance.record;
  if (record == nullptr)
    input.import = PRAVO_AWAIT(imports_.key_of(task, instance.address, instance.info.provider_address));
  input.refreshed = PRAVO_AWAIT(early_read(task, record));
  // Only a read tells whether another provider instance reaches the same object.
  const bool has_earlier_provider = moves_.earlier_provider(instance.address.resource) != kNoConfig;
  const bool must_read =
      has_earlier_provider || (record != nullptr && record->provider_key != with_.provider_of(task).key);
  // What a specification's new provider does not find stays in the state, for the earlier one to destroy.
  if (!has_earlier_provider) input.doubt = with_.walk.doubt_about(with_.walk.provider_of(task));
  input.refresh.refresh = with_.options.refresh || must_read;
  if (!input.import.empty() || (record != nullptr && input.refresh.refresh))
    PRAVO_AWAIT(obstacles_.require_readable(task));
  describe(instance.address, record, instance.info.provider_address, input);
  input.only_reads_changes = with_.options.reading == ReadScope::Minimal && record != nullptr && !must_read &&
                             record->schema_version == instance.type.version && input.refresh.source_type.empty();
  return {};
}

SharedRead* PriorSource::share_read(const InstanceAddress& where, PlanInput& input) const {
  SharedRead* shared = input.refresh.refresh && !input.only_reads_changes ? with_.shared_read(where) : nullptr;
  if (shared != nullptr && !input.refreshed) input.refreshed = *shared;
  return shared;
}

}  // namespace pravo::runtime
