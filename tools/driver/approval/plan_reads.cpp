#include "tools/driver/approval/plan_reads.h"

#include <algorithm>
#include <utility>

#include "passes/analysis/sources.h"
#include "runtime/diff/diff.h"
#include "runtime/exec/apply/built_files.h"
#include "runtime/exec/core/declared_block.h"
#include "runtime/exec/guards/read_objects.h"
#include "runtime/show/published_plan.h"
#include "runtime/support/json_members.h"
#include "tools/driver/approval/value_outline.h"
#include "tools/driver/repository/state_reads.h"

namespace pravo::driver {

namespace {

// By the static module and instruction of a data source, attributes and keys in them. An empty one stands for all.
using DataParts = std::map<std::pair<uint32_t, uint32_t>, std::set<std::pair<std::string_view, std::string_view>>>;

bool is_shown_in_full(const Value& value, const Value& shown) {
  return value.is_wholly_known() && !any(value.deep_marks()) && value.equals_raw(shown);
}

// The arguments and outputs that change and that no diff shows in full, and the provisioners that run.
void add_unseen_results(const runtime::Order& order, const runtime::Plan& plan, passes::Slice& slice) {
  const runtime::PublishedPlan published(plan, runtime::View::Review);
  for (const runtime::InstanceChange& change : plan.changes) {
    if (change.action == runtime::Action::NoOp || change.action == runtime::Action::Read || !change.after.is_compound())
      continue;
    const auto node = runtime::declared_block(order.graph, change.address.resource);
    if (node == passes::kNoNode) continue;
    const uint32_t module = order.graph[node].module;
    const ResourceInfo& info = order.graph.info(node);
    const Value shown = published.shown(change).after;
    for (size_t i = 0; i < change.after.length(); ++i)
      if (!is_shown_in_full(change.after.element(i), shown.element(i)))
        slice.add({module, order.modules.body(module).operand(info.inst, 0), {change.after.key(i).view()}});
    for (const std::string_view name : change.write_only)
      slice.add({module, order.modules.body(module).operand(info.inst, 0), {name.substr(0, name.find('.'))}});
    for (const ProvisionerInfo& provisioner : info.provisioners)
      if (change.action != runtime::Action::Update && !provisioner.on_destroy) slice.add({module, provisioner.config});
  }
  for (const runtime::OutputChange& change : plan.outputs)
    for (const OutputInfo& output : order.modules.body(0).outputs)
      if (change.action != runtime::Action::NoOp && order.modules.program().text(output.name) == change.name &&
          (change.sensitive || !is_shown_in_full(change.after, published.shown(change).after)))
        slice.add({0, output.inst});
}

struct SliceSources {
  DataParts data;
  std::set<std::string> variables;
  std::set<std::pair<uint32_t, uint32_t>> calls;
};

SliceSources sources_of_slice(const runtime::Order& order, passes::Slice& slice) {
  SliceSources out;
  slice.run([&](const passes::ValuePart& part) {
    const ModuleBody& body = order.modules.body(part.module);
    const Inst& inst = body.inst(part.id);
    if (inst.kind == OpKind::Variable && part.module == 0)
      out.variables.emplace(order.modules.program().text(NameId(inst.payload)));
    if (inst.kind == OpKind::Call) out.calls.emplace(part.module, part.id.index);
    if (inst.kind != OpKind::Data) return inst.kind != OpKind::Resource && inst.kind != OpKind::Ephemeral;
    const bool has_key = part.path.size() > 1 && !part.path.back().empty();
    out.data[{part.module, part.id.index}].emplace(part.attribute(), has_key ? part.path[part.path.size() - 2] : "");
    // Only the apply may read it, as it does a policy document with an unknown id.
    slice.add({part.module, body.operand(part.id, 0)});
    return false;
  });
  return out;
}

// Also behind the objects without a change, such as a key policy that names the caller.
DataParts data_behind_results(const runtime::Order& order, const runtime::Plan& plan) {
  passes::Slice slice(order.modules, passes::Slice::Reach::Decisions);
  add_unseen_results(order, plan, slice);
  for (const runtime::InstanceChange& change : plan.changes) {
    const auto node = runtime::declared_block(order.graph, change.address.resource);
    if (node == passes::kNoNode || change.address.resource.mode == ResourceMode::Data) continue;
    const uint32_t module = order.graph[node].module;
    slice.add({module, order.modules.body(module).operand(order.graph.info(node).inst, 0)});
    slice.add({module, order.graph.info(node).expand});
  }
  for (const OutputInfo& output : order.modules.body(0).outputs) slice.add({0, output.inst});
  return sources_of_slice(order, slice).data;
}

std::string name_of_part(std::string_view attribute, std::string_view key) {
  return fmt::format("{}[{}]", attribute, runtime::json_text(key));
}

// Of another state only the scalar outputs count: a preview has null for those that an earlier root is yet to compute.
void add_unseen(DataRead& read, std::string_view attribute, std::string_view key, bool is_state) {
  const Value value = member_of(read.result, attribute);
  if (!is_state && (key.empty() || !value.is_keyed())) read.unseen[std::string(attribute)] = value;
  if (!value.is_keyed() || (!is_state && key.empty())) return;
  for (const Str& name : value.keys().all())
    if (const Value member = member_of(value, name.view());
        (key.empty() || key == name.view()) && (!is_state || member.is_scalar()))
      read.unseen[name_of_part(attribute, name.view())] = member;
}

std::vector<DataRead> data_reads_of(const runtime::Order& order, const runtime::Plan& plan, DataParts unseen,
                                    const std::map<std::string, std::string>& built) {
  DataParts used = data_behind_results(order, plan);
  std::vector<DataRead> out;
  runtime::for_each_read(plan, [&](const runtime::InstanceChange& change) {
    const auto node = runtime::declared_block(order.graph, change.address.resource);
    if (node == passes::kNoNode || change.action == runtime::Action::Read || !change.after.is_compound()) return;
    const bool is_state = repository::is_state_reader(change.address.resource.type);
    DataRead& read = out.emplace_back(
        DataRead{change.address, change.after, !is_state && !built.contains(change.address.to_string())});
    const std::pair<uint32_t, uint32_t> block{order.graph[node].module, order.graph.info(node).inst.index};
    const ModuleBody& body = order.modules.body(block.first);
    if (const InstId config = body.operand(InstId(block.second), 0); body.inst(config).kind == OpKind::Object)
      for (uint32_t i = 0; i < body.inst(config).operand_count; ++i)
        read.arguments.emplace(order.modules.program().text(body.fields(config)[i]));
    for (const Str& name : change.after.keys().all()) {
      for (const auto& [attribute, key] : used[block])
        if (attribute.empty() || attribute == name.view()) read.used.emplace(name.view());
      for (const auto& [attribute, key] : unseen[block])
        if (attribute.empty() || attribute == name.view()) add_unseen(read, name.view(), key, is_state);
    }
  });
  return out;
}

}  // namespace

PlanReads reads_of(const Run& run, const runtime::Plan& plan, const EarlierChanges& earlier) {
  const runtime::Order& order = *run.context().order;
  passes::Slice slice(order.modules, passes::Slice::Reach::Decisions);
  add_unseen_results(order, plan, slice);
  SliceSources unseen = sources_of_slice(order, slice);
  // What a provider reads for its login is meant to be current.
  for (uint32_t module = 0; module < order.modules.size(); ++module)
    for (const ProviderInfo& provider : order.modules.body(module).providers) slice.add({module, provider.inst});
  unseen.variables.merge(sources_of_slice(order, slice).variables);
  const std::map<std::string, std::string> built = runtime::used_built_files(run.context(), plan);
  PlanReads out{data_reads_of(order, plan, std::move(unseen.data), built),
                provisioner_files(run.context().environment, plan, earlier), plan.server_arguments,
                std::move(unseen.variables)};
  for (const auto& [source, digest] : built) out.files[source] = {digest, true};
  std::set<std::string_view> behind_changes;
  for (const runtime::PlannedFile& file : plan.files) behind_changes.insert(file.path);
  for (const runtime::PlannedFile& file : plan.all_files) {
    const bool is_unseen = std::ranges::any_of(file.sites, [&](auto site) { return unseen.calls.contains(site); });
    if (file.kind == runtime::PlannedFile::Kind::Contents && (is_unseen || behind_changes.contains(file.path)))
      out.files[file.path] = {file.digest, file.is_template && !file.sensitive, is_unseen, false, file.sensitive};
  }
  return out;
}

std::map<std::string, Value> parts_of_result(const Value& result) {
  std::map<std::string, Value> out;
  for (const Str& attribute : result.keys().all()) {
    const Value value = out[std::string(attribute.view())] = member_of(result, attribute.view());
    for (size_t i = 0; value.is_keyed() && i < value.length(); ++i)
      out[name_of_part(attribute.view(), value.key(i).view())] = member_of(value, value.key(i).view());
  }
  return out;
}

}  // namespace pravo::driver
