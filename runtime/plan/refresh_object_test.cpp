#include <doctest/doctest.h>

#include "runtime/plan/operations.h"
#include "runtime/testing/fake_provider.h"

namespace pravo::runtime {

TEST_CASE("a record is outdated if an upgrade within its schema version corrects it") {
  pravo::testing::FakeBehaviour behaviour;
  behaviour.immediate = false;
  behaviour.schema.resources.add("t", pravo::testing::schema({pravo::testing::attribute("id:c")}));
  REQUIRE(behaviour.script.parse(R"([{"call": "upgrade", "set": {"id": "right"}}])").empty());
  pravo::testing::FakeLog log;
  const auto fake = pravo::testing::make_fake_provider(behaviour, log);
  InstanceObject record;
  RefreshInput input;
  input.type = "t";
  input.schema = behaviour.schema.resources.find("t");
  input.recorded = &record;
  record.attributes_json = R"({"id": "wrong"})";
  CHECK(is_outdated(record, *input.schema, refresh_object(*fake, input)));
  record.attributes_json = R"({"id": "right"})";
  CHECK_FALSE(is_outdated(record, *input.schema, refresh_object(*fake, input)));
}

}  // namespace pravo::runtime
