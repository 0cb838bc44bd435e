// What locals are made of is given up when nobody needs it any more, and computed again for who asks all the same.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <random>

#include "frontend/terraform/lower/testing.h"
#include "runtime/interp/interpreter.h"

using namespace pravo;
using namespace pravo::runtime;

namespace {

class NoEffects : public EffectSource {
 public:
  EffectResult instance(ModuleInstance&, uint32_t, uint32_t) override { return {}; }
  EffectResult all_instances(ModuleInstance&, uint32_t) override { return {}; }
  Result<Value> call_provider_function(std::string_view, std::span<const Value>) override {
    return fail(EvalErrorKind::Refused, "there are no providers");
  }
};

class Evaluation {
 public:
  explicit Evaluation(std::string_view text) : lowered_(text), interpreter_(lowered_.program, effects_, host_, {}) {}

  std::string faults() const { return lowered_.broken + lowered_.faults(); }
  InstId local(std::string_view name) const {
    const ModuleBody& body = lowered_.program.body(ModuleId(0));
    for (uint32_t i = 0; i < body.insts.size(); ++i)
      if (body.inst(InstId(i)).kind == OpKind::Local &&
          lowered_.program.text(NameId(body.inst(InstId(i)).payload)) == name)
        return InstId(i);
    return {};
  }
  int64_t number(std::string_view name) {
    const Evaluated found = interpreter_.evaluate(interpreter_.root(), local(name));
    return found.ready() ? found.value.as_number().to_int64().value_or(-1) : -1;
  }
  bool works(std::string_view name) { return interpreter_.attempt(interpreter_.root(), local(name)).ready(); }
  bool is_held(std::string_view name) { return interpreter_.computed(interpreter_.root(), local(name)) != nullptr; }

 private:
  lower::testing::Lowered lowered_;
  NoEffects effects_;
  RefusingHost host_;
  Interpreter interpreter_;
};

}  // namespace

TEST_CASE("a value goes with its last use") {
  Evaluation e(R"(
locals {
  list   = [for i in range(5) : i * 2]
  length = length(local.list)
  twice  = local.length * 2
  shown  = 7
  last   = local.shown + local.twice
}
output "shown" {
  value = local.shown
}
)");
  REQUIRE(e.faults() == "");
  CHECK(e.number("length") == 5);
  CHECK(!e.is_held("list"));
  CHECK(e.is_held("length"));
  CHECK(e.number("last") == 17);
  CHECK(!e.is_held("length"));
  CHECK(!e.is_held("twice"));
  CHECK(e.works("length"));
  CHECK(!e.is_held("length"));
  // An output asks for it, too.
  CHECK(e.is_held("shown"));
  CHECK(e.number("twice") == 10);
  CHECK(e.is_held("twice"));
  CHECK(e.is_held("length"));
}

TEST_CASE("values are the same whatever is asked for first, and how often") {
  std::mt19937 random(20);
  auto below = [&](size_t n) { return std::uniform_int_distribution<size_t>(0, n - 1)(random); };
  for (int run = 0; run < 60; ++run) {
    const size_t count = 3 + below(12);
    std::string text = "locals {\n";
    std::vector<int64_t> expected;
    for (size_t i = 0; i < count; ++i) {
      std::string value = fmt::format("{}", i);
      auto sum = static_cast<int64_t>(i);
      for (size_t uses = below(4); i > 0 && uses > 0; --uses) {
        const size_t other = below(i);
        sum += expected[other];
        // In a region and outside of one.
        value += below(2) == 0 ? fmt::format(" + local.x{}", other)
                               : fmt::format(" + [for n in [0, 1] : local.x{} + n][0]", other);
      }
      expected.push_back(sum % 1000);
      text += fmt::format("  x{} = ({}) % 1000\n", i, value);
    }
    Evaluation e(text + "}\n");
    REQUIRE(e.faults() == "");
    for (size_t asked = 0; asked < 3 * count; ++asked) {
      const size_t i = below(count);
      CAPTURE(text);
      CAPTURE(i);
      REQUIRE(e.number(fmt::format("x{}", i)) == expected[i]);
    }
  }
}
