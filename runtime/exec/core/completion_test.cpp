#include "runtime/exec/core/completion.h"

#include <doctest/doctest.h>

#include "runtime/testing/walk_fixture.h"

namespace pravo::runtime {

namespace {

// a <- b <- c; `alone` and the module have no dependency.
constexpr std::string_view kChain = R"(
module @root {
  %none = object {}
  %p = provider "t" (%none) {address = "test/test/t"}
  %a = resource "t.a" using %p (%none)
  %b = resource "t.b" using %p (%none) after(%a)
  %c = resource "t.c" using %p (%none) after(%b)
  %alone = resource "t.alone" using %p (%none)
  %e = ephemeral "t.e" using %p (%none)
  %m = module.instance "m" @child
}
module @child {
  %none = object {}
  %p = provider "t" (%none) {address = "test/test/t"}
  %inner = resource "t.inner" using %p (%none)
})";
constexpr uint32_t kChild = 1;
using Addresses = std::vector<std::string>;

struct Tracked : testing::WalkFixture {
  // As a walk begins: one piece of work on each root resource, and the call is not expanded yet.
  Tracked()
      : WalkFixture(kChain),
        completion(*order, scheduler, [this](NodeIndex n) { completed.push_back(order->graph.address(n)); }) {
    for (const char* address : {"t.a", "t.b", "t.c", "t.alone"}) completion.add_work(node(address), 1);
    completion.begin_call(kChild);
    completion.finish_root();
  }
  void finish(std::string_view address) { completion.finish_work(node(address)); }

  Addresses completed;
  Completion completion;
};

}  // namespace

TEST_CASE("a resource is complete when all its work is finished") {
  Tracked t;
  t.completion.add_work(t.node("t.a"), 2);
  t.finish("t.a");
  t.finish("t.a");
  CHECK(t.completed.empty());
  t.finish("t.a");
  CHECK(t.completed == Addresses{"t.a"});
  CHECK(t.completion.is_complete(kNoNode));
  CHECK(t.completion.is_complete(t.node("ephemeral.t.e")));
}

TEST_CASE("a resource is complete only after its dependencies") {
  Tracked t;
  t.finish("t.c");
  t.finish("t.b");
  CHECK(t.completed.empty());
  t.finish("t.a");
  CHECK(t.completed == Addresses{"t.a", "t.b", "t.c"});
}

TEST_CASE("a resource stays open while its module may get more instances") {
  Tracked t;
  t.completion.add_work(t.node("module.m.t.inner"), 1);
  t.finish("module.m.t.inner");
  CHECK(t.completed.empty());
  t.completion.finish_call(kChild);
  CHECK(t.completed == Addresses{"module.m.t.inner"});
}

TEST_CASE("a task that awaits a node runs again when it is complete") {
  Tracked t;
  std::vector<bool> answers;
  t.on_task = [&](TaskId task) { answers.push_back(t.completion.await(task, t.node("t.a"))); };
  t.scheduler.add_task(0);
  t.scheduler.run();
  CHECK(answers == std::vector{false});
  t.finish("t.a");
  t.scheduler.run();
  CHECK(answers == std::vector{false, true});
  t.finish("t.b");
  CHECK(t.scheduler.signaled(t.completion.event(t.node("t.b"))));
}

TEST_CASE("a failure blocks all dependents and nothing else") {
  Tracked t;
  t.completion.fail(t.node("t.a"));
  CHECK(t.completion.has_failed(t.node("t.a")));
  CHECK_FALSE(t.completion.has_failed_dependency(t.node("t.a")));
  CHECK(t.completion.has_failed_dependency(t.node("t.c")));
  CHECK_FALSE(t.completion.has_failed(t.node("module.m.t.inner")));
  CHECK(t.completion.has_other_failed_dependency(t.node("t.c"), kNoNode));
  CHECK_FALSE(t.completion.has_other_failed_dependency(t.node("t.c"), t.node("t.a")));
  t.completion.fail_module(kChild);
  CHECK(t.completion.has_failed(t.node("module.m.t.inner")));
  CHECK_FALSE(t.completion.has_failed(t.node("t.alone")));
}

TEST_CASE("readers of a resource wait for its last instance, or its first failure") {
  Tracked t;
  const uint32_t a = t.resource("t.a");
  const uint32_t b = t.resource("t.b");
  REQUIRE(t.table.open(t.root(), a, 2));
  CHECK_FALSE(t.table.open(t.root(), a, 5));
  const EffectResult all = t.table.all_rows(t.root(), a);
  REQUIRE(all.state == EffectResult::State::Pending);
  t.table.finish(t.root(), a, 1, Value::string("one"), false);
  CHECK(t.instance(t.root(), a, 1).value.as_string() == "one");
  CHECK_FALSE(t.scheduler.signaled(all.waits_for));
  t.table.finish(t.root(), a, 0, Value::string("zero"), true);
  CHECK(t.scheduler.signaled(all.waits_for));
  CHECK(t.table.group(t.root(), a).changed);

  t.table.open(t.root(), b, 2);
  const EventId failed = t.table.all_rows(t.root(), b).waits_for;
  t.table.fail(t.root(), b, 0);
  CHECK(t.scheduler.signaled(failed));
  CHECK(t.table.all_rows(t.root(), b).state == EffectResult::State::Failed);
}

}  // namespace pravo::runtime
