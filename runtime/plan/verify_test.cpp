#include "runtime/plan/verify.h"

#include <doctest/doctest.h>

namespace pravo::runtime {
namespace {

// `t.a[0]` stays, and `t.a[1]` is an orphan.
struct ValidPlan {
  ValidPlan() {
    for (const char* text : {"t.a[0]", "t.a[1]"}) {
      const InstanceAddress address = *InstanceAddress::parse(text);
      plan.prior.get(address.resource, "p").get(address.key).current.emplace();
      plan.changes.emplace_back().address = address;
    }
    plan.changes[1].action = Action::Delete;
    facts.is_configured = [](const InstanceAddress& address) { return address.key == InstanceKey::at(0); };
  }

  std::vector<StateInstance>& instances() { return plan.prior.find(plan.changes[0].address.resource)->instances; }

  bool is_refused(std::string_view reason) const {
    Diagnostics diags;
    return !verify_plan(plan, facts, diags) && diags.all().front().message.find(reason) != std::string::npos;
  }

  Plan plan;
  PlanFacts facts;
};

TEST_CASE_FIXTURE(ValidPlan, "verify_plan refuses each broken invariant") {
  REQUIRE_FALSE(is_refused(""));
  SUBCASE("two changes") {
    plan.changes.push_back(plan.changes[1]);
    CHECK(is_refused("`t.a[1]` has more than one change"));
  }
  SUBCASE("no change") {
    plan.changes.pop_back();
    CHECK(is_refused("`t.a[1]` is in the state but not accounted for"));
    plan.targets.push_back(*TargetAddress::parse("t.a[0]"));
    facts.is_selected = facts.is_configured;
    CHECK_FALSE(is_refused(""));
    plan.changes.clear();
    CHECK(is_refused("`t.a[0]` is in the state but not accounted for"));
  }
  SUBCASE("a deposed object without a change") {
    instances()[0].deposed.try_emplace("00000001");
    CHECK(is_refused("not accounted for"));
  }
  SUBCASE("a configured orphan") {
    plan.changes[0].action = Action::Delete;
    CHECK(is_refused("still configured"));
    plan.mode = PlanMode::Destroy;
    CHECK_FALSE(is_refused(""));
  }
  SUBCASE("a create over an object") {
    plan.changes[0].action = Action::Create;
    CHECK(is_refused("although it exists"));
  }
  SUBCASE("a lost object") {
    instances().pop_back();
    CHECK(is_refused("no prior object"));
    facts.object_count = 2;
    CHECK(is_refused("1 objects instead of 2"));
  }
  SUBCASE("a damaged key") {
    instances()[1].key = InstanceKey::at(0);
    CHECK(is_refused("duplicated or out of order"));
  }
}

}  // namespace
}  // namespace pravo::runtime
