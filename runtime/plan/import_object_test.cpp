#include <doctest/doctest.h>

#include "runtime/plan/operations.h"
#include "runtime/testing/fake_provider.h"

namespace pravo::runtime {

TEST_CASE("only the import command accepts related objects, and warns that it leaves them out") {
  pravo::testing::FakeBehaviour behaviour;
  behaviour.schema.resources.add("group", pravo::testing::schema({pravo::testing::attribute("id:c")}));
  behaviour.on_import = [](const provider::ImportRequest& /*request*/) {
    provider::ImportResponse response;
    for (const char* type : {"rule", "group"}) {
      response.objects.emplace_back().type = type;
      response.objects.back().state = Value::object({{Str("id"), Value::string(type)}});
    }
    return response;
  };
  pravo::testing::FakeLog log;
  const auto fake = pravo::testing::make_fake_provider(behaviour, log);
  const Schema& type = *behaviour.schema.resources.find("group");
  ImportKey key;
  key.id = "group";
  CHECK(import_object(*fake, "group", type, key, Value()).failed);
  const ImportOutput output = import_object(*fake, "group", type, key, Value(), true);
  REQUIRE_FALSE(output.failed);
  CHECK(output.object.value->find("id")->as_string() == "group");
  REQUIRE(output.messages.size() == 1);
  CHECK(output.messages[0].severity == Severity::Warning);
}

}  // namespace pravo::runtime
