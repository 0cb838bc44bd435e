// A task that is pending with nothing to wait for ends as an internal error. No configuration should cause that, so
// these tests inject it.
#include <stdexcept>

#include <doctest/doctest.h>

#include "runtime/backend/memory/memory_backend.h"
#include "runtime/backend/state_manager.h"
#include "runtime/exec/apply/apply_walk.h"
#include "runtime/run.h"
#include "runtime/testing/walk_fixture.h"

namespace pravo::runtime {

namespace {

constexpr std::string_view kUserAndBystander = R"(
module @root {
  %none = object {}
  %a = resource "terraform_data.a" (%none) {provider_address = "terraform.io/builtin/terraform"}
  %uses = object {input = %a}
  %user = resource "terraform_data.user" (%uses) {provider_address = "terraform.io/builtin/terraform"}
  %other = resource "terraform_data.other" (%none) {provider_address = "terraform.io/builtin/terraform"}
})";

// Tells evaluation to wait for an event that is already over.
class StallingApply : public ApplyWalk {
 public:
  StallingApply(const RunContext& context, provider::Registry& providers, Diagnostics& diags, const Plan& plan,
                StateWriter& writer, ApplyResult& result)
      : ApplyWalk(context, providers, diags, plan, writer, result), past_(scheduler_.new_event()) {
    scheduler_.signal(past_);
  }

  EffectResult instance(ModuleInstance& /*module*/, uint32_t /*resource*/, uint32_t /*row*/) override {
    if (++asked_ > 100) throw std::logic_error("the walk spins");
    return {EffectResult::State::Pending, {}, past_};
  }

 private:
  EventId past_;
  unsigned asked_ = 0;
};

TEST_CASE("an apply with a stalled task reports it, does the rest and writes the state") {
  pravo::testing::Parsed parsed(kUserAndBystander);
  REQUIRE_MESSAGE(parsed.ok, parsed.messages());
  RunContext context(parsed.program);
  context.order = passes::compute_order(parsed.program, nullptr);
  provider::Registry providers = make_registry(context);
  RegistrySchemas schemas(providers);
  const MemoryState memory;
  StateManager manager(memory.open());
  Diagnostics diags;
  const PlanResult planned = make_plan(context, providers, {}, manager.read(diags).value_or(State()), diags);
  REQUIRE(planned.ok);

  ApplyResult result;
  result.state = planned.plan->prior.clone();
  const std::unique_ptr<StateWriter> writer = make_state_writer(manager, schemas, context.environment);
  StallingApply(context, providers, diags, *planned.plan, *writer, result).apply({});

  REQUIRE(diags.all().size() == 1);
  CHECK(diagnostic_id(diags.all()[0].kind) == "internal-error");
  CHECK(diags.all()[0].message == "internal error: `terraform_data.user` is pending, but has nothing to wait for");
  CHECK(diags.all()[0].range.valid());
  const State stored = StateManager(memory.open()).read(diags).value_or(State());
  std::vector<std::string> recorded;
  for (const StateResource* resource : stored.address_order()) recorded.push_back(resource->address.to_string());
  CHECK(recorded == std::vector<std::string>{"terraform_data.a", "terraform_data.other"});
}

TEST_CASE("a task that waits for no event is stalled, and one whose event has just happened runs again") {
  testing::WalkFixture walk(kUserAndBystander);
  std::vector<TaskId> stalled;
  walk.scheduler.on_stall([&](TaskId task) { stalled.push_back(task); });
  const TaskId lost = walk.scheduler.add_task(0);
  const TaskId overtaken = walk.scheduler.add_task(1);
  std::vector<TaskId> ran;
  walk.on_task = [&](TaskId task) {
    ran.push_back(task);
    if (ran.size() > 2) return;
    if (task == lost) return walk.scheduler.wait(task, {});
    const EventId event = walk.scheduler.new_event();
    walk.scheduler.signal(event);
    walk.scheduler.wait(task, {&event, 1});
  };
  walk.scheduler.run();
  CHECK(stalled == std::vector{lost});
  CHECK(ran == std::vector{lost, overtaken, overtaken});
}

}  // namespace

}  // namespace pravo::runtime
