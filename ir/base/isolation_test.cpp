#include "ir/base/isolation.h"

#include <stdexcept>
#include <string>

#include <doctest/doctest.h>

#include "ir/base/check.h"

namespace pravo {

namespace {

using Outcome = IsolatedResult::Kind;

[[gnu::noinline]] size_t recurse_until_zero(size_t depth) {
  volatile size_t frame[64] = {depth};
  return frame[0] == 0 ? 0 : recurse_until_zero(depth + 1) + frame[1];
}

TEST_CASE("isolated work survives its internal errors") {
  enable_crash_recovery();
  // Twice, since the first recovery must leave the handlers in place.
  for (int round = 0; round < 2; ++round) {
    const IsolatedResult failed = run_isolated([&] { PRAVOC_CHECK(round < 0); });
    CHECK(failed.kind == Outcome::Failed);
    CHECK(failed.failure.starts_with("round < 0 ("));
    CHECK(run_isolated([] { recurse_until_zero(1); }).kind == Outcome::Failed);
    CHECK(run_isolated([] { run_on_stack(1 << 20, [] { recurse_until_zero(1); }); }).kind == Outcome::Failed);
    CHECK(run_isolated([] {}).kind == Outcome::Done);
  }
}

TEST_CASE("the text of an exception is not reported, since it may quote a secret") {
  const IsolatedResult result = run_isolated([] { throw std::out_of_range("hunter2"); });
  CHECK(result.kind == Outcome::Failed);
  CHECK(result.failure == "uncaught std::out_of_range");
}

TEST_CASE("cancellation unwinds nested work") {
  CancelFlag cancel = false;
  int steps = 0;
  const auto work = [&] {
    for (; steps < 10; ++steps) {
      cancel = steps == 3;
      cancellation_point();
    }
  };
  Outcome inner = Outcome::Done;
  run_isolated([&] { inner = run_isolated([&] { run_on_stack(1 << 20, work); }).kind; }, &cancel);
  CHECK(inner == Outcome::Cancelled);
  CHECK(steps == 3);
  CHECK(!is_isolated());
}

}  // namespace

}  // namespace pravo
