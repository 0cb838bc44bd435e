#include "runtime/exec/plan/staging/stages.h"

#include <doctest/doctest.h>

#include "runtime/testing/plan_fixture.h"

namespace pravo::runtime {

namespace {

using enum Action;
using Rows = std::vector<testing::ChangeRow>;

// The addresses that wait, and the findings. Without `awaited`, the provider has deferred the block.
std::string stages_of(const Rows& rows, const std::string& deferred, const std::string& awaited) {
  testing::PlanFixture t(rows);
  const DependencyGraph& graph = t.context.order->graph;
  t.plan.deferrals.blocks = {deferred};
  const std::map<std::string, Obstacle> obstacles{
      {deferred,
       {.resource = graph.find(deferred),
        .reason = awaited.empty() ? DeferralReason::AbsentPrerequisite : DeferralReason::InstanceCountUnknown,
        .awaited = graph.find(awaited)}}};
  const Stages stages = assign_stages({*t.context.order, t.providers, t.plan, obstacles, {}, {}});
  std::set<std::string> later;
  for (const Obstacle& one : stages.later)
    later.insert(one.instance ? one.instance->to_string() : graph.address(one.resource));
  return llvm::join(later, " ") + '|' + testing::PlanFixture::summary(stages.findings);
}

}  // namespace

TEST_CASE("a change is applied now, later or not at all") {
  const testing::ChangeRow create{Create, "t.a", "", "id=? name=x"};
  const testing::ChangeRow replace{DeleteThenCreate, "t.a", "id=1 name=x", "id=? name=y"};
  struct Row {
    Rows changes;
    std::string deferred, awaited, stages;
  };
  const std::vector<Row> table = {
      {{create, {Create, "t.c", "", "id=?"}}, "t.b", "t.a", "|"},
      {{create, {Update, "t.c", "id=2 name=c", "id=2 name=c"}}, "t.b", "t.a", "t.c|"},
      {{create, {Delete, "u.old", "id=2"}, {Create, "t.c", "", "id=?"}}, "t.b", "t.a", "t.c u.old|"},
      {{create, {Delete, "t.old", "id=2 name=x"}}, "t.b", "t.a", "t.old|error deferral-refused"},
      {{create, {NoOp, "t.b", "id=2 name=X", "", "unplanned"}}, "t.b", "t.a", "|warning created-before-deferred"},
      {{create, {NoOp, "t.b", "id=2", "", "unplanned"}}, "t.b", "t.a", "|warning created-before-deferred"},
      {{create, {NoOp, "t.b", "id=2 name=y", "", "unplanned"}}, "t.b", "t.a", "|"},
      {{replace, {NoOp, "t.b", "id=2", "", "unplanned needs=t.a"}}, "t.b", "t.a", "|"},
      {{replace, {NoOp, "t.kept", "id=2", "", "unplanned needs=t.a"}}, "t.kept", "t.a", "|error deferral-refused"},
      {{{DeleteThenCreate, "s.key", "id=1", "id=?"}, {NoOp, "t.kept", "id=2", "", "unplanned needs=s.key"}},
       "t.kept",
       "s.key",
       "|"},
      {{replace}, "t.b", "", "|error deferral-refused"},
      {{create, {DeleteThenCreate, "t.c", "id=2 name=c", "id=? name=e"}, {Update, "t.d", "id=3 name=d", "id=3 name=d"}},
       "t.b",
       "",
       "t.c t.d|"},
      {{create, {Delete, "t.c[0]", "id=2 name=c"}, {Create, "t.c[1]", "", "id=? name=e"}}, "t.b", "", "t.c|"}};
  for (size_t row = 0; row < table.size(); ++row) {
    CAPTURE(row);
    CHECK(stages_of(table[row].changes, table[row].deferred, table[row].awaited) == table[row].stages);
  }
}

}  // namespace pravo::runtime
