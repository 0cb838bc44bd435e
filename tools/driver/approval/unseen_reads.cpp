#include "tools/driver/approval/unseen_reads.h"

#include <set>
#include <tuple>

#include "passes/analysis/sources.h"
#include "runtime/exec/apply/built_files.h"
#include "runtime/exec/core/declared_block.h"
#include "runtime/exec/guards/read_objects.h"
#include "runtime/show/publication.h"
#include "tools/driver/repository/state_reads.h"

namespace pravo::driver {

namespace {

// The static module and instruction of a data source, and an attribute; empty: all of them.
using DataAttributes = std::set<std::tuple<uint32_t, uint32_t, std::string_view>>;

DataAttributes data_behind_unseen_parts(const runtime::Order& order, const runtime::Plan& plan) {
  passes::Slice slice(order.modules, passes::Slice::Reach::Decisions);
  for (const runtime::InstanceChange& change : plan.changes) {
    if (change.action == runtime::Action::NoOp || change.action == runtime::Action::Read || !change.after.is_compound())
      continue;
    const auto node = runtime::declared_block(order.graph, change.address.resource);
    if (node == passes::kNoNode) continue;
    const uint32_t module = order.graph[node].module;
    const InstId arguments = order.modules.body(module).operand(order.graph.info(node).inst, 0);
    const Value shown = as_published(plan, change, false).after;
    for (size_t i = 0; i < change.after.length(); ++i)
      if (const Value& value = change.after.element(i);
          !value.is_wholly_known() || any(value.deep_marks()) || !value.equals_raw(shown.element(i)))
        slice.add({module, arguments, {change.after.key(i).view()}});
  }
  DataAttributes out;
  slice.run([&](const passes::ValuePart& part) {
    const ModuleBody& body = order.modules.body(part.module);
    const OpKind kind = body.inst(part.id).kind;
    if (kind != OpKind::Data) return kind != OpKind::Resource && kind != OpKind::Ephemeral;
    out.emplace(part.module, part.id.index, part.attribute());
    // Only the apply may read it, as it does a policy document with an unknown id.
    slice.add({part.module, body.operand(part.id, 0)});
    return false;
  });
  return out;
}

}  // namespace

std::map<std::string, PlanRead> reads_of_plan(const Run& run, const runtime::Plan& plan) {
  std::map<std::string, PlanRead> out;
  for (const auto& [address, digest] : runtime::used_built_files(run.context(), plan))
    out[address] = {Value::string(digest), true};
  for (const runtime::PlannedFile& file : plan.files)
    if (file.kind == runtime::PlannedFile::Kind::Contents && !file.sensitive)
      out[file.path] = {Value::string(file.digest), true};
  const runtime::Order& order = *run.context().order;
  const DataAttributes unseen = data_behind_unseen_parts(order, plan);
  runtime::for_each_read(plan, [&](const runtime::InstanceChange& read) {
    const auto node = runtime::declared_block(order.graph, read.address.resource);
    if (node == passes::kNoNode || read.action == runtime::Action::Read ||
        repository::is_state_reader(read.address.resource.type))
      return;
    const auto is_unseen = [&](std::string_view name) {
      return unseen.contains({order.graph[node].module, order.graph.info(node).inst.index, name});
    };
    for (size_t i = 0; read.after.is_compound() && i < read.after.length(); ++i) {
      const std::string_view name = read.after.key(i).view();
      out[fmt::format("{}.{}", read.address.to_string(), name)] = {read.after.element(i),
                                                                   is_unseen(name) || is_unseen("")};
    }
  });
  return out;
}

}  // namespace pravo::driver
