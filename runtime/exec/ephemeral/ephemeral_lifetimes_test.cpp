#include "runtime/exec/ephemeral/ephemeral_lifetimes.h"

#include <doctest/doctest.h>

#include "runtime/testing/walk_fixture.h"

namespace pravo::runtime {

namespace {

using Addresses = std::vector<std::string>;

struct Lifetimes : testing::WalkFixture, EphemeralLifetimes::Actions {
  explicit Lifetimes(const std::string& lines)
      : WalkFixture(pravo::testing::in_root(
            "%none = object {}\n%p = provider \"t\" (%none) {address = \"test/test/t\"}\n" + lines)) {
    for (NodeIndex n = 0; n < order->graph.size(); ++n)
      if (order->graph[n].is_resource()) expand(order->graph.address(n));
    lifetimes.hold_for_users(Selection(*order, {}, {}));
  }
  void hold_provider(ProviderUse /*use*/) override { ++provider_holds; }
  void release_provider(ProviderUse /*use*/) override { --provider_holds; }
  void close(EphemeralLifetimes::Id id) override {
    lifetimes.closing(id);
    closed.push_back(instance_address(*interpreter, root(), lifetimes[id].resource, lifetimes[id].row).to_string());
    if (closes_at_once) lifetimes.closed(id);
  }

  EphemeralLifetimes::Id begin_opening(std::string_view address, uint32_t row = 0) {
    const EphemeralLifetimes::Id id = lifetimes.add(root(), resource(address), row, false);
    lifetimes.claim(id);
    lifetimes.opening(id);
    return id;
  }
  EphemeralLifetimes::Id end_opening(EphemeralLifetimes::Id id) {
    lifetimes.opened(id, true);
    table.finish(root(), lifetimes[id].resource, lifetimes[id].row, Value::string("secret"), false);
    lifetimes.close_if_unneeded(id);
    return id;
  }
  EphemeralLifetimes::Id open(std::string_view address, uint32_t row = 0) {
    return end_opening(begin_opening(address, row));
  }

  Addresses closed;
  int provider_holds = 0;
  bool closes_at_once = true;
  EphemeralLifetimes lifetimes{*order, table, *this};
};

}  // namespace

TEST_CASE("an ephemeral resource is closed after its last user") {
  Lifetimes t(R"(
    %e = ephemeral "t.e" using %p (%none)
    %c = object {x = %e}
    %a = resource "t.a" using %p (%c)
    %b = resource "t.b" using %p (%c))");
  SUBCASE("open") {
    t.open("ephemeral.t.e");
    t.lifetimes.user_done(t.node("t.a"));
    CHECK(t.closed.empty());
    t.lifetimes.user_done(t.node("t.b"));
  }
  SUBCASE("its users fail while it opens") {
    const auto id = t.begin_opening("ephemeral.t.e");
    t.lifetimes.user_done(t.node("t.a"));
    t.lifetimes.user_done(t.node("t.b"));
    CHECK(t.provider_holds == 1);
    t.end_opening(id);
  }
  CHECK(t.closed == Addresses{"ephemeral.t.e"});
  CHECK(t.provider_holds == 0);
  CHECK(t.lifetimes.take_dead() == std::vector{t.node("ephemeral.t.e")});
}

TEST_CASE("the input of an ephemeral resource stays open until that is closed") {
  Lifetimes t(R"(
    %login = ephemeral "t.login" using %p (%none)
    %with_login = object {x = %login}
    %token = ephemeral "t.token" using %p (%with_login)
    %with_token = object {x = %token}
    %a = resource "t.a" using %p (%with_token))");
  t.closes_at_once = false;
  const auto token = t.begin_opening("ephemeral.t.token");
  t.open("ephemeral.t.login");
  t.end_opening(token);
  t.lifetimes.user_done(t.node("t.a"));
  CHECK(t.closed == Addresses{"ephemeral.t.token"});
  t.lifetimes.closed(token);
  CHECK(t.closed == Addresses{"ephemeral.t.token", "ephemeral.t.login"});
}

TEST_CASE("an ephemeral resource outlives the provider that is configured from it") {
  Lifetimes t(R"(
    %e = ephemeral "t.e" using %p (%none)
    %c = object {x = %e}
    %q = provider "u" (%c) {address = "test/test/u"}
    %a = resource "u.a" using %q (%none))");
  const ProviderUse provider{t.order->config_of(t.node("u.a"))};
  t.lifetimes.provider_held(provider);
  t.open("ephemeral.t.e");
  t.lifetimes.user_done(t.node("u.a"));
  CHECK(t.closed.empty());
  const std::vector<ProviderUse> dependents = t.lifetimes.dependent_providers({t.node("ephemeral.t.e")});
  REQUIRE(dependents.size() == 1);
  CHECK(dependents[0].index() == provider.index());
  t.lifetimes.provider_ended(provider);
  CHECK(t.closed == Addresses{"ephemeral.t.e"});
}

TEST_CASE("an instance that is named by key is closed after the user with that key") {
  Lifetimes t(R"(
    %two = const 2 : number
    %es = expand.count %two
    %e = ephemeral "t.e" over %es using %p (%none) {collect = %all}
    %all = collect %e over %es
    %as = expand.count %two
    %i = key %as : number
    %own = at %e[%i] over %as
    %c = object {x = %own} over %as
    %a = resource "t.a" over %as using %p (%c) {collect = %users}
    %users = collect %a over %as)");
  t.open("ephemeral.t.e", 0);
  t.open("ephemeral.t.e", 1);
  t.table.finish(t.root(), t.resource("t.a"), 1, Value::empty_object(), true);
  t.lifetimes.user_instance_done(t.root(), t.resource("t.a"), 1);
  CHECK(t.closed == Addresses{"ephemeral.t.e[1]"});
}

}  // namespace pravo::runtime
