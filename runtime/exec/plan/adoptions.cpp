#include "runtime/exec/plan/adoptions.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "ir/diagnostics/runtime.h"
#include "runtime/exec/core/object_parts.h"
#include "runtime/exec/plan/lookalikes.h"
#include "runtime/preflight/proof.h"

namespace pravo::runtime {

namespace {

const InstanceObject& recorded_object_of(const ImportCandidate& candidate) {
  return *candidate.recorded->instances.front().current;
}

// A generated secret may exist nowhere else, and its block may only be missing from this checkout.
bool has_only_copy_of_secret(const ImportCandidate& candidate, const Plan& plan) {
  if (!candidate.recorded || recorded_object_of(candidate).sensitive.empty()) return false;
  const auto address = plan.addresses().parse_instance(plan.address_of_unconfirmed(candidate.object.address));
  return address && plan.prior.find(*address) == nullptr;
}

bool has_steps_after_create(const ResourceInfo& info) {
  return !info.action_triggers.empty() ||
         std::ranges::any_of(info.provisioners, [](const ProvisionerInfo& one) { return !one.on_destroy; });
}

void warn_of_failed_import(const provider::Messages& errors, provider::Messages& out) {
  provider::Message& warning = out.emplace_back();
  warning.severity = Severity::Warning;
  warning.summary = "the object that an interrupted run created exists, but cannot be imported";
  warning.own_summary = true;
  const auto first = std::ranges::find(errors, Severity::Error, &provider::Message::severity);
  if (first != errors.end()) warning.detail = first->summary + (first->detail.empty() ? "" : ": " + first->detail);
}

}  // namespace

Adoptions::Adoptions(const preflight::WalkParts& walk, Reporter& reporter,
                     const std::vector<ImportCandidate>& candidates)
    : walk_(walk), reporter_(reporter), in_state_(walk.plan.prior) {
  if (walk.context.preflight != nullptr && walk.context.preflight->mode != PreflightMode::Off)
    book_.emplace(*walk.context.preflight);
  for (const ImportCandidate& candidate : candidates) {
    const std::string& address = walk.plan.address_of_unconfirmed(candidate.object.address);
    if (!candidate.object.name.text.empty()) by_name_[candidate.object.name.text].push_back(&candidate);
    // A complete plan is the only chance of one that has no remote object.
    if (candidate.object.state_only && has_only_copy_of_secret(candidate, walk.plan))
      with_secrets_.push_back(&candidate);
    else if (candidate.object.state_only && walk.plan.mode != PlanMode::RefreshOnly && !walk.plan.partial())
      settle({&candidate});
    if (candidate.object.name.kind == PlannedName::Kind::None && !candidate.recorded)
      unnamed_[address].push_back(&candidate);
    if (!candidate.recorded) continue;
    const ObjectsById::Match match = in_state_.find(candidate.recorded->address.type, recorded_object_of(candidate));
    if (match == ObjectsById::Match::SameObject)
      settle({&candidate});
    else if (match == ObjectsById::Match::None || candidate.object.state_only)
      by_address_[address] = &candidate;
  }
  settle_names_in_state();
}

const preflight::TypeRules* Adoptions::rules_of(const std::string& provider, const std::string& type) {
  const ProviderSchema* schema = book_ ? walk_.registry.schema(provider) : nullptr;
  const preflight::TypeRules* rules = schema == nullptr ? nullptr : &book_->of(schema, type);
  return rules != nullptr && rules->unique() != nullptr ? rules : nullptr;
}

// Somebody has imported such an object, at whatever address, or created it again.
void Adoptions::settle_names_in_state() {
  if (by_name_.empty()) return;
  walk_.plan.prior.for_each([&](const StateResource& resource) {
    const std::optional<ProviderConfigAddress> config = ProviderConfigAddress::parse(resource.provider);
    if (!config || resource.address.mode != ResourceMode::Managed) return;
    const preflight::TypeRules* rules = rules_of(config->provider, resource.address.type);
    for (const StateInstance& instance : resource.instances) {
      if (rules == nullptr || !instance.current) continue;
      const Result<Value> value = decode_object(*instance.current, rules->schema->block);
      const std::optional<preflight::Claim> claim =
          value.ok() ? preflight::claim_of_existing(*rules, *value) : std::nullopt;
      if (!claim) continue;
      const std::string provider = resource.provider + instance.current->provider_key.to_string();
      if (const auto found = by_name_.extract(preflight::name_text(*claim, {rules, *value}, provider)))
        settle(found.mapped());
    }
  });
}

void Adoptions::offer(const Instance& instance) {
  const bool is_create = walk_.plan.mode == PlanMode::Normal && !instance.output->failed &&
                         instance.output->action == Action::Create && instance.input->refresh.recorded == nullptr &&
                         instance.input->import.empty();
  if (!is_create || !(offer_record(instance) || offer_name(instance) || offer_search(instance))) instance.done();
}

// The provider has answered, so the object is known, and only has to be read again.
bool Adoptions::offer_record(const Instance& instance) {
  const auto found = by_address_.find(instance.address.to_string());
  if (found == by_address_.end()) return false;
  const ImportCandidate* candidate = found->second;
  const InstanceObject& object = recorded_object_of(*candidate);
  if (candidate->recorded->address.type != instance.input->type ||
      candidate->recorded->provider + object.provider_key.to_string() != instance.provider_name)
    return false;
  PlanInput input = *instance.input;
  input.refresh.recorded = &object;
  input.refresh.refresh = true;
  plan_again(instance, std::move(input), [this, instance, candidate, &object](PlanOutput& output) {
    // A create would duplicate what could not be read.
    if (output.failed) {
      *instance.output = std::move(output);
      return;
    }
    if (output.refreshed.current.is_null()) return settle({candidate});
    output.import.id = candidate->object.id.empty() ? "(from the journal)" : candidate->object.id;
    if (adopt(instance, output, {candidate})) records_[instance.address.to_string()] = &object;
  });
  return true;
}

// The answer was lost. If the name was free before the create and is taken now, the create has succeeded.
bool Adoptions::offer_name(const Instance& instance) {
  const std::string type(instance.input->type);
  const preflight::TypeRules* rules = by_name_.empty() ? nullptr : rules_of(instance.info->provider_address, type);
  if (rules == nullptr || !instance.output->planned.is_compound()) return false;
  InstanceChange create;
  create.action = Action::Create;
  create.after = with_sensitive_of(instance.output->planned, instance.config);
  const preflight::Subject subject = preflight::subject_of(*rules, create, instance.config);
  const std::optional<preflight::Claim> claim = preflight::known_claim(subject);
  if (!claim) return false;
  const auto found = by_name_.extract(preflight::name_text(*claim, subject, instance.provider_name));
  if (!found) return false;
  const preflight::BoundRule& rule = *rules->unique();
  preflight::Request request = preflight::claim_request(rule, subject, *claim);
  request.provider_meta = instance.input->refresh.provider_meta;
  const auto answer = std::make_shared<preflight::Answer>();
  const auto look_up = [provider = instance.provider, request, answer,
                        timeout = walk_.context.preflight->request_timeout] {
    *answer = preflight::perform(*provider, request, timeout);
  };
  call(*instance.provider, look_up,
       [this, instance, &rule, subject, claim = *claim, answer, candidates = found.mapped()] {
         *answer = preflight::proof_of(rule, subject, claim, *answer).answer;
         if (answer->kind == preflight::Answer::Kind::Absent) settle(candidates);
         const bool was_free = std::ranges::any_of(
             candidates, [](const ImportCandidate* one) { return one->object.name.kind == PlannedName::Kind::Absent; });
         // Otherwise the pre-flight check of the create reports the name.
         if (answer->kind != preflight::Answer::Kind::Found || !was_free) return instance.done();
         import_by_name(instance, claim.identity, preflight::import_id_of(rule, subject, claim, answer->found),
                        candidates);
       });
  return true;
}

// An object that only looks like the lost one may be somebody else's, so it is named but not imported.
bool Adoptions::offer_search(const Instance& instance) {
  const auto found = unnamed_.find(instance.address.to_string());
  const ProviderSchema* schemas = walk_.registry.schema(instance.info->provider_address);
  if (found == unnamed_.end() || schemas == nullptr) return false;
  const auto result = std::make_shared<Lookalikes>();
  call(
      *instance.provider,
      [this, instance, schemas, result] {
        *result = find_lookalikes(*instance.provider, *schemas, *instance.input, in_state_);
      },
      [this, instance, found, result] {
        if (result->none_exists) settle(found->second);
        for (std::string& id : result->ids) reporter_.redact(id, instance.config);
        lookalikes_[found->first] = std::move(result->ids);
        instance.done();
      });
  return true;
}

void Adoptions::import_by_name(const Instance& instance, const Value& identity, const Value& id,
                               const Candidates& candidates) {
  PlanInput input = *instance.input;
  input.import.identity = identity;
  if (identity.is_null() && id.kind() == ValueKind::String && !any(id.marks())) input.import.id = id.as_string();
  if (input.import.empty()) return instance.done();
  plan_again(instance, std::move(input), [this, instance, candidates](PlanOutput& output) {
    if (output.failed) return warn_of_failed_import(output.messages, instance.output->messages);
    if (in_state_.has(std::string(instance.input->type), std::string(id_of(output.refreshed.current)))) return;
    if (adopt(instance, output, candidates))
      adopted_[instance.address.to_string()] = has_steps_after_create(*instance.info);
  });
}

void Adoptions::plan_again(const Instance& instance, PlanInput input, Step then) {
  const auto output = std::make_shared<PlanOutput>();
  call(
      *instance.provider,
      [provider = instance.provider, input = std::move(input), output] { *output = plan_object(*provider, input); },
      [output, then = std::move(then), done = instance.done] {
        then(*output);
        done();
      });
}

bool Adoptions::adopt(const Instance& instance, PlanOutput& output, const Candidates& candidates) {
  // Somebody may have come to rely on the object, so only the user can have it replaced.
  if (is_replace(output.action) && output.reason != ActionReason::ReplaceByRequest) return false;
  reporter_.started(instance.address, {}, Observer::Operation::Import, output.import.id);
  *instance.output = std::move(output);
  adopted_[instance.address.to_string()] = false;
  settle(candidates);
  return true;
}

void Adoptions::settle(const Candidates& candidates) {
  for (const ImportCandidate* candidate : candidates) settled_.insert(candidate->object.key());
}

void Adoptions::call(provider::Provider& provider, std::function<void()> work, std::function<void()> finish) {
  if (!provider.immediate()) return walk_.scheduler.offload(std::move(work), std::move(finish));
  work();
  finish();
}

const InstanceObject* Adoptions::record_at(const InstanceAddress& address) const {
  const auto found = records_.find(address.to_string());
  return found == records_.end() ? nullptr : found->second;
}

void Adoptions::finish(Plan& plan) {
  for (const ImportCandidate* candidate : with_secrets_)
    if (!settled_.contains(candidate->object.key()))
      walk_.diags.emit({}, diag::PossiblyCreated, candidate->object.address, "")
          .address(candidate->object.address)
          .help(
              "its record has a secret that may exist nowhere else; declare the resource again to import it, or pass "
              "its address to `pravoc state dismiss`");
  plan.settled = std::move(settled_);
  plan.lookalikes = std::move(lookalikes_);
  if (adopted_.empty()) return;
  auto report = walk_.diags.emit({}, diag::CreateRecovered, adopted_.size(), adopted_.size() == 1 ? "" : "s");
  for (const auto& [address, missed_steps] : adopted_)
    report.note({},
                fmt::format("`{}`{}", address,
                            missed_steps ? ": its provisioners and actions have not run; `-replace` runs them" : ""));
}

}  // namespace pravo::runtime
