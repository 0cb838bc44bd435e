#include "runtime/show/audit.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include <fmt/format.h>

#include "passes/analysis/secret_uses.h"
#include "passes/analysis/write_only.h"
#include "runtime/builtin/terraform/sensitive_outputs.h"
#include "runtime/plan/rules.h"
#include "runtime/show/json_parts.h"
#include "runtime/state/registry_schemas.h"

namespace pravo::runtime {

std::string_view reason_text(RecordedSecret::Reason reason) {
  switch (reason) {
    case RecordedSecret::Reason::Schema:
      return "schema";
    case RecordedSecret::Reason::Configuration:
      return "configuration";
    case RecordedSecret::Reason::Copy:
      return "copy";
    case RecordedSecret::Reason::Store:
      return "store";
    case RecordedSecret::Reason::OtherState:
      return "other_state";
  }
  PRAVOC_UNREACHABLE();
}

namespace {

// Whether there is something in it that somebody could want to keep secret.
bool holds_something(const Value& value) {
  if (!value.is_known() || value.is_null()) return false;
  if (value.kind() == ValueKind::String) return !value.as_string().empty();
  return !value.is_compound() || value.length() > 0;
}

struct FoundCopy {
  std::string place;
  std::string secret;  // the address and place of the secret that it repeats
  bool is_in_set = false;
  auto operator<=>(const FoundCopy&) const = default;
};

// A set is sorted, so the index of a copy would tell how the secret compares with its neighbours. All elements
// therefore have the place `[*]`. `element` is the place of `value` if it is such an element.
std::set<FoundCopy> copies_in(const Value& value, const SecretCopies& copies, const std::string& element = "") {
  std::set<FoundCopy> out;
  value.walk([&](std::span<const PathStep> path, const Value& part) {
    if (part.kind() == ValueKind::String)
      if (const std::string* secret = copies.find(part.as_string()))
        out.insert({element + path_to_string(path), *secret, !element.empty()});
    if (part.kind() != ValueKind::Set) return true;
    const std::string place = element + path_to_string(path) + "[*]";
    for (const Value& each : part.elements()) out.merge(copies_in(each, copies, place));
    return false;
  });
  return out;
}

// The outermost sensitive parts that hold something.
template <class F>
void for_each_secret(const Value& value, const F& visit) {
  if (!any(value.deep_marks() & MarkSet::Sensitive)) return;
  value.walk([&](std::span<const PathStep> path, const Value& part) {
    if (!any(part.marks() & MarkSet::Sensitive)) return any(part.deep_marks() & MarkSet::Sensitive);
    if (holds_something(part)) visit(path, part);
    return false;
  });
}

class Auditor {
 public:
  explicit Auditor(provider::Registry& providers) : providers_(providers), schemas_(providers) {}

  void object(const InstanceAddress& address, std::string_view deposed, const std::string& provider,
              const Value& value) {
    if (value.is_null()) return;
    RecordedSecret found;
    found.address = address.to_string();
    if (!deposed.empty()) found.address += fmt::format(" (deposed {})", deposed);
    found.resource = address.resource.to_string();
    const Schema* schema = schemas_.schema(provider, address.resource, value);
    const SchemaBlock* block = schema == nullptr ? nullptr : &schema->block;
    if (address.resource.type == "terraform_data") add_stored(found, value);
    std::vector<PathMarks> by_schema;
    if (block != nullptr) by_schema = sensitive_paths(*block, value);
    for_each_secret(value, [&](std::span<const PathStep> path, const Value& secret) {
      found.place = path_to_string(path);
      bool told = std::any_of(by_schema.begin(), by_schema.end(),
                              [&](const PathMarks& m) { return std::ranges::equal(m.path, path); });
      found.reason = told ? RecordedSecret::Reason::Schema : RecordedSecret::Reason::Configuration;
      found.write_only = block == nullptr ? "" : write_only_twin(*block, path);
      found.ephemeral =
          ephemeral_twin(provider, passes::ephemeral_replacement(address.resource.mode, address.resource.type));
      const bool is_plain =
          path.size() == 1 && passes::is_plain_parameter(address.resource.type, value, path.front().name);
      add(found, is_plain ? Value() : secret);
    });
    all_.push_back({found.address, found.resource, value});
  }

  void other(std::string address, const Value& value, bool sensitive) {
    for_each_secret(sensitive ? value.with_marks(MarkSet::Sensitive) : value,
                    [&](std::span<const PathStep> path, const Value& secret) {
                      RecordedSecret found;
                      found.address = address;
                      found.place = path_to_string(path);
                      found.reason = RecordedSecret::Reason::Configuration;
                      add(found, secret);
                    });
    all_.push_back({std::move(address), "", value});
  }

  void foreign(const InstanceAddress& reader, const std::string& output, const Value& value) {
    RecordedSecret found;
    found.address = reader.to_string();
    found.resource = reader.resource.to_string();
    found.place = path_to_string(Path{PathStep::attribute(Str("outputs")), PathStep::attribute(Str(output))});
    found.reason = RecordedSecret::Reason::OtherState;
    if (holds_something(value)) add(found, value);
  }

  // The values so far are planned. Those that follow are in the prior state.
  void end_planned_values() {
    for (Recorded& recorded : all_) recorded.is_planned = true;
  }

  std::vector<RecordedSecret> finish() {
    find_copies();
    std::stable_sort(found_.begin(), found_.end(), [](const auto& a, const auto& b) {
      return std::tie(a.address, a.place) < std::tie(b.address, b.place);
    });
    return std::move(found_);
  }

  SecretCopies copies;

 private:
  struct Recorded {
    std::string address;
    std::string resource;
    Value value;
    bool is_planned = false;
  };

  // One plan can hold the same object twice: as it is, and as it will be.
  void add(const RecordedSecret& secret, const Value& value) {
    std::string where = secret.address + secret.place;
    copies.add(value, where);
    if (marked_.insert(where).second) found_.push_back(secret);
  }

  void add_stored(RecordedSecret found, const Value& object) {
    const Path path{PathStep::attribute(Str("store")), PathStep::attribute(Str("output"))};
    const Value* output = follow_path(object, path);
    if (output == nullptr || !holds_something(*output)) return;
    found.place = path_to_string(path);
    found.reason = RecordedSecret::Reason::Store;
    add(found, *output);
  }

  // `password_wo` for `.password`, where the block has it.
  static std::string write_only_twin(const SchemaBlock& block, std::span<const PathStep> path) {
    const SchemaBlock* inside = &block;
    for (const PathStep& step : path) {
      if (step.kind != PathStep::Kind::Attribute) continue;
      if (const SchemaNestedBlock* nested = inside->block(step.name.view())) {
        inside = &nested->block;
        continue;
      }
      const SchemaAttribute* twin = passes::write_only_counterpart(*inside, step.name.view());
      return twin != nullptr ? twin->name : "";
    }
    return "";
  }

  std::string ephemeral_twin(const std::string& provider, std::string_view type) {
    std::optional<ProviderConfigAddress> address = ProviderConfigAddress::parse(provider);
    const ProviderSchema* schema = providers_.schema(address ? address->provider : provider);
    return schema != nullptr && schema->ephemeral_resources.find(type) != nullptr ? std::string(type) : "";
  }

  // Secrets that also stand where nothing marks them: in a connection string, in user data, encoded or not.
  void find_copies() {
    if (copies.empty()) return;
    std::map<std::pair<std::string, FoundCopy>, size_t> reported;  // the index in `found_`, by address and copy
    for (const Recorded& recorded : all_) {
      for (const FoundCopy& found : copies_in(recorded.value, copies)) {
        if (is_marked(recorded.address, found.place)) continue;
        // Only a place in a set can hold further secrets.
        if (!found.is_in_set) marked_.insert(recorded.address + found.place);
        const auto [at, is_first] = reported.try_emplace({recorded.address, found}, found_.size());
        RecordedSecret& copy = is_first ? found_.emplace_back() : found_[at->second];
        copy.address = recorded.address;
        copy.resource = recorded.resource;
        copy.place = found.place;
        copy.reason = RecordedSecret::Reason::Copy;
        copy.copy_of = found.secret;
        // The prior state comes last, and clears this if it has the same copy.
        copy.is_added_to_set = found.is_in_set && recorded.is_planned;
      }
    }
  }

  // Whether the place, or one that it is in, was reported.
  bool is_marked(const std::string& address, std::string_view place) const {
    while (true) {
      if (marked_.contains(address + std::string(place))) return true;
      if (place.empty()) return false;
      place = place.substr(0, std::max(place.find_last_of(".["), size_t{0}));
    }
  }

  provider::Registry& providers_;
  RegistrySchemas schemas_;
  std::vector<RecordedSecret> found_;
  std::set<std::string> marked_;  // address and place of each
  std::vector<Recorded> all_;
};

void add_state(Auditor& auditor, const State& state, provider::Registry& providers) {
  RegistrySchemas schemas(providers);
  for (const StateResource* resource : state.address_order()) {
    const Schema* schema = schemas.schema(*resource);
    for (const StateInstance& instance : resource->instances) {
      InstanceAddress address{resource->address, instance.key};
      for (const auto& [name, value] : builtin::sensitive_outputs_in(*resource, instance))
        auditor.foreign(address, name, value);
      if (instance.current) auditor.object(address, "", resource->provider, object_value(*instance.current, schema));
      for (const auto& [deposed, object] : instance.deposed)
        auditor.object(address, deposed, resource->provider, object_value(object, schema));
    }
  }
  for (const auto& [name, output] : state.outputs)
    auditor.other(fmt::format("output.{}", name), output.value, output.sensitive);
}

void add_plan(Auditor& auditor, const Plan& plan, provider::Registry& providers) {
  for (const PlanVariable& variable : plan.variables)
    auditor.other(fmt::format("var.{}", variable.name), variable.value, false);
  for (const InstanceChange& change : plan.changes)
    auditor.object(change.address, change.deposed, change.provider, change.after);
  for (const ActionInvocation& invocation : plan.invocations)
    auditor.object(invocation.address, "", invocation.provider, invocation.config);
  for (const OutputChange& change : plan.outputs)
    auditor.other(fmt::format("output.{}", change.name), change.after, change.sensitive);
  auditor.end_planned_values();
  add_state(auditor, plan.prior, providers);
}

}  // namespace

std::vector<RecordedSecret> audit_state(const State& state, provider::Registry& providers) {
  Auditor auditor(providers);
  add_state(auditor, state, providers);
  return auditor.finish();
}

std::vector<RecordedSecret> audit_plan(const Plan& plan, provider::Registry& providers) {
  Auditor auditor(providers);
  add_plan(auditor, plan, providers);
  return auditor.finish();
}

SecretCopies declared_secrets(const State& state, provider::Registry& providers) {
  Auditor auditor(providers);
  add_state(auditor, state, providers);
  return std::move(auditor.copies);
}

SecretCopies declared_secrets(const Plan& plan, provider::Registry& providers) {
  Auditor auditor(providers);
  add_plan(auditor, plan, providers);
  for (const InstanceChange& change : plan.drift)
    for_each_secret(change.before, [&](std::span<const PathStep>, const Value& secret) { auditor.copies.add(secret); });
  return std::move(auditor.copies);
}

}  // namespace pravo::runtime
