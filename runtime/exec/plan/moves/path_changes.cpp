#include "runtime/exec/plan/moves/path_changes.h"

#include <algorithm>
#include <memory>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "ir/diagnostics/runtime.h"
#include "ir/program/cue_addresses.h"

namespace pravo::runtime {

namespace {

std::string recorded_source(const StateResource& record) {
  return ProviderConfigAddress::parse(record.provider).value_or(ProviderConfigAddress()).provider;
}

std::string what_changed(const Program& program, const StateResource& record, const ResourceInfo& info) {
  if (info.mode == ResourceMode::Data) return "is now a data source";
  if (info.mode == ResourceMode::Ephemeral) return "is now an ephemeral resource";
  if (program.text(info.type) != record.address.type)
    return fmt::format("now has the type `{}`", program.text(info.type));
  return fmt::format("now uses the provider `{}` instead of `{}`", info.provider_address, recorded_source(record));
}

}  // namespace

bool PathChanges::fits(const StateResource& record, NodeIndex node) const {
  const ResourceInfo& info = graph_.info(node);
  return info.mode == record.address.mode && program_.text(info.type) == record.address.type &&
         info.provider_address == recorded_source(record);
}

ConfigIndex PathChanges::configured_instance(NodeIndex node) const {
  return configs_.of_resource(graph_[node].module, graph_[node].resource);
}

std::string PathChanges::reserve_superseded_address(const StateResource& record, std::string why) {
  std::string address;
  for (unsigned ordinal = 1; address.empty() || prior_.find(path_address(address)) != nullptr; ++ordinal)
    address = superseded_address(record.address.name, record.address.type, ordinal);
  previous_[address] = record.address.name;
  reasons_[address] = std::move(why);
  builder_.set_ahead();
  return address;
}

// As in a replacement, the resource that is declared now says which of the two comes first.
void PathChanges::set_destroy_order(const std::string& address, NodeIndex node) {
  for (StateInstance& instance : prior_.find(path_address(address))->instances)
    if (instance.current) instance.current->create_before_destroy = graph_.create_before_destroy(node);
}

void PathChanges::settle_paths(const MoveRecord& moved) {
  PathRenames renames;
  for (const StateResource* record : prior_.address_order()) {
    const std::string path = record->address.name;
    const NodeIndex node = graph_.find(path);
    if (node == kNoNode || fits(*record, node) || moved.retyped.contains(path)) continue;
    if (record->address.mode == ResourceMode::Data) {
      prior_.remove(path_address(path));
      continue;
    }
    const std::string address = reserve_superseded_address(*record, what_changed(program_, *record, graph_.info(node)));
    rename_record(prior_, path, address);
    set_destroy_order(address, node);
    renames.emplace(path, address);
  }
  rename_path_dependencies(prior_, renames, OldDependency::Keep);
  bring_back_fitting();
}

void PathChanges::settle_instances(NodeIndex resource, const MoveRecord& moved) {
  const std::string_view type = program_.text(graph_.info(resource).type);
  const auto is_unsettled = [&](const std::string& path) {
    const StateResource* record = prior_.find(path_address(path));
    return record != nullptr ? !fits(*record, resource)
                             : prior_.find(path_address(superseded_address(path, type, 1))) != nullptr;
  };
  if (std::ranges::any_of(graph_.recorded_names(resource), is_unsettled)) settle_paths(moved);
}

// Whoever reverts the change after a failed apply gets the old object back, and no new one.
void PathChanges::bring_back_fitting() {
  PathRenames renames;
  for (const StateResource* record : prior_.address_order()) {
    const std::string address = record->address.name;
    const std::string path(superseded_path(address));
    const NodeIndex node = path.empty() ? kNoNode : graph_.find(path);
    if (node == kNoNode || !fits(*record, node) || prior_.find(path_address(path)) != nullptr) continue;
    rename_record(prior_, address, path);
    previous_[path] = address;
    renames.emplace(address, path);
    builder_.set_ahead();
  }
  rename_path_dependencies(prior_, renames, OldDependency::Drop);
}

void PathChanges::resolve_moves(std::vector<passes::MoveStatement>& moves) {
  std::multimap<std::string_view, const StateResource*> superseded;
  if (!moves.empty())
    for (const StateResource* record : prior_.address_order())
      if (const std::string_view path = superseded_path(record->address.name); !path.empty())
        superseded.emplace(path, record);
  for (passes::MoveStatement& move : moves) {
    const StateResource* record = prior_.find(path_address(move.from.name));
    const NodeIndex node = graph_.find(move.to.name);
    // An object that was superseded at the old path, but not destroyed yet, can still be moved.
    const auto [first, last] = superseded.equal_range(move.from.name);
    const auto fitting =
        std::find_if(first, last, [&](const auto& entry) { return node != kNoNode && fits(*entry.second, node); });
    if (fitting != last && (record == nullptr || !fits(*record, node))) {
      record = fitting->second;
      move.from.name = record->address.name;
    }
    if (record == nullptr) continue;
    if (record->address.mode == ResourceMode::Data) {
      prior_.remove(path_address(move.from.name));
      continue;
    }
    move.from.type = record->address.type;
    const bool is_managed = node != kNoNode && graph_.info(node).mode == ResourceMode::Managed;
    move.to.type = is_managed ? std::string(program_.text(graph_.info(node).type)) : move.from.type;
  }
}

// An instance that records name already is never a successor: it may point at another account, where the same id
// names another object.
void PathChanges::follow_renamed_instances() {
  std::map<std::string, std::set<ConfigIndex>> successors;  // by the provider of records
  prior_.for_each([&](const StateResource& record) {
    std::set<ConfigIndex>& used = successors[record.provider];
    const NodeIndex node = graph_.find_or_match(record.address.name, record.address.type);
    if (node != kNoNode && fits(record, node)) used.insert(configured_instance(node));
  });
  std::set<ConfigIndex> taken{kNoConfig};
  std::erase_if(successors, [&](const auto& entry) {
    const ConfigIndex recorded = configs_.find(entry.first);
    const bool is_declared = recorded != kNoConfig && configs_[recorded].inst.valid();
    if (is_declared) taken.insert(recorded);
    return is_declared || entry.second.size() != 1;
  });
  prior_.for_each([&](StateResource& record) {
    const auto found = successors.find(record.provider);
    if (found == successors.end() || taken.contains(*found->second.begin())) return;
    const std::string& successor = configs_[*found->second.begin()].recorded;
    if (std::exchange(record.provider, successor) != successor) builder_.set_ahead();
  });
}

ConfigIndex PathChanges::earlier_instance(const ResourceAddress& address) {
  const StateResource* record = prior_.find(address);
  const NodeIndex node = graph_.find(address.name);
  if (record == nullptr || node == kNoNode || record->address.mode != ResourceMode::Managed) return kNoConfig;
  const ConfigIndex configured = configured_instance(node);
  if (configured == kNoConfig || configs_[configured].recorded == record->provider || !fits(*record, node))
    return kNoConfig;
  const ConfigIndex recorded = configs_.find(record->provider);
  return recorded == configured ? kNoConfig : recorded;
}

void PathChanges::supersede_unreachable(const ResourceAddress& address) {
  StateResource& record = *prior_.find(address);
  auto copy = std::make_unique<StateResource>(record);
  for (StateInstance& instance : record.instances) instance.deposed.clear();
  const std::string superseded =
      reserve_superseded_address(record, "now uses a provider instance that does not find it");
  copy->address.name = superseded;
  prior_.put(std::move(copy));
  set_destroy_order(superseded, graph_.find(address.name));
  unreachable_.emplace(address.name, superseded);
}

void PathChanges::finish(Diagnostics& diags) {
  rename_path_dependencies(prior_, unreachable_, OldDependency::Keep);
  for (const auto& [address, why] : reasons_)
    if (prior_.find(path_address(address)) != nullptr)
      diags.emit({}, diag::ObjectSuperseded, superseded_path(address), why, address).address(address);
}

std::string PathChanges::previous_address(const std::string& address) const {
  const auto found = previous_.find(address);
  return found == previous_.end() ? std::string() : found->second;
}

}  // namespace pravo::runtime
