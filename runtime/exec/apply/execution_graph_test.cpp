#include "runtime/exec/apply/execution_graph.h"

#include <random>

#include <doctest/doctest.h>

#include "runtime/testing/walk_fixture.h"

namespace pravo::runtime {

namespace {

constexpr std::string_view kTwoResources = R"(
module @root {
  %none = object {}
  %p = provider "t" (%none) {address = "test/test/t"}
  %a = resource "t.a" using %p (%none)
  %b = resource "t.b" using %p (%none) after(%a)
})";

struct Planned : testing::WalkFixture {
  Planned() : WalkFixture(kTwoResources) {}

  // In the order of addresses. `recorded` are the dependencies in the state.
  void add(const std::string& address, Action action, std::vector<Str> recorded = {}) {
    InstanceChange& change = plan.changes.emplace_back();
    change.address = InstanceAddress::parse(address).value_or(InstanceAddress());
    change.action = action;
    change.provider = R"(provider["test/test/t"])";
    if (action == Action::Create) return;
    StateResource& stored = plan.prior.get(change.address.resource, change.provider);
    stored.get(change.address.key).current.emplace().dependencies =
        std::make_shared<const std::vector<Str>>(std::move(recorded));
  }
  void build() {
    RecordedDependencies dependencies(order->graph, &plan);
    graph = build_execution_graph(plan, *order, dependencies);
  }

  template <class Operation>
  static StageId stage_of(const std::vector<Operation>& operations, std::string_view address) {
    const auto found =
        std::ranges::find_if(operations, [&](const Operation& o) { return o.change->address.to_string() == address; });
    REQUIRE(found != operations.end());
    return found->stage;
  }
  StageId change(std::string_view address) const { return stage_of(graph.changes, address); }
  StageId destroy(std::string_view address) const { return stage_of(graph.destroys, address); }
  bool precedes(StageId first, StageId second) const {
    std::vector<bool> seen(graph.stages.size());
    for (std::vector<StageId> todo = graph.stages[first].next; !todo.empty();) {
      const StageId stage = todo.back();
      todo.pop_back();
      if (seen[stage]) continue;
      seen[stage] = true;
      todo.insert(todo.end(), graph.stages[stage].next.begin(), graph.stages[stage].next.end());
    }
    return seen[second];
  }

  Plan plan;
  ExecutionGraph graph;
};

}  // namespace

TEST_CASE("a plan that destroys nothing needs no stages") {
  Planned t;
  t.add("t.a", Action::Update);
  t.add("t.b", Action::Create);
  t.build();
  CHECK(t.graph.changes.size() == 2);
  CHECK(t.graph.stages.empty());
}

TEST_CASE("a dependent is destroyed before its dependency is replaced") {
  Planned t;
  t.add("t.a", Action::DeleteThenCreate);
  t.add("t.b", Action::DeleteThenCreate, {Str("t.a")});
  t.build();
  CHECK(t.precedes(t.destroy("t.b"), t.destroy("t.a")));
  CHECK(t.graph.changes[0].waits_for_replaced());
  CHECK(t.graph.destroys.at(t.graph.changes[0].replaced).stage == t.destroy("t.a"));
}

TEST_CASE("with create_before_destroy the old object outlives the update of its dependents") {
  Planned t;
  t.add("t.a", Action::CreateThenDelete);
  t.add("t.b", Action::Update, {Str("t.a")});
  t.build();
  CHECK(t.precedes(t.change("t.b"), t.destroy("t.a")));
  CHECK(t.graph.changes[0].followers.size() == 1);
}

TEST_CASE("an imported object is ordered by its configuration") {
  for (const Action action : {Action::Update, Action::DeleteThenCreate}) {
    Planned t;
    t.add("t.a", Action::CreateThenDelete);
    t.add("t.b", action);
    t.plan.changes.back().import.id = "found";
    t.build();
    CHECK(t.precedes(t.change("t.b"), t.destroy("t.a")));
  }
}

TEST_CASE("instances share a stage, and order passes through objects that stay") {
  Planned t;
  t.add("t.x", Action::Delete);
  t.add("t.y", Action::NoOp, {Str("t.x")});
  t.add("t.z[0]", Action::Delete, {Str("t.y")});
  t.add("t.z[1]", Action::Delete, {Str("t.y")});
  t.build();
  CHECK(t.graph.stages[t.destroy("t.z[0]")].operations == 2);
  CHECK(t.precedes(t.destroy("t.z[1]"), t.destroy("t.x")));
}

TEST_CASE("recorded dependencies that contradict each other give no cycle and lose no destroy") {
  constexpr uint32_t kResources = 6;
  for (uint32_t seed = 0; seed < 200; ++seed) {
    CAPTURE(seed);
    std::mt19937 random(seed);
    Planned t;
    for (uint32_t r = 0; r < kResources; ++r) {
      std::vector<Str> recorded;
      for (uint32_t other = 0; other < kResources; ++other)
        if (random() % 3 == 0) recorded.emplace_back("t.r" + std::to_string(other));
      t.add("t.r" + std::to_string(r), Action::Delete, recorded);
    }
    t.build();
    CHECK(t.graph.destroys.size() == kResources);
    for (StageId stage = 0; stage < t.graph.stages.size(); ++stage) CHECK_FALSE(t.precedes(stage, stage));
  }
}

}  // namespace pravo::runtime
