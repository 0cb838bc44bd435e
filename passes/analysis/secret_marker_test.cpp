#include "passes/analysis/secret_marker.h"

#include <doctest/doctest.h>

namespace pravo::passes {

TEST_CASE("secret marker: a value that many instances share is searched once") {
  Names names;
  const Program program(names);
  SecretMarker marker(program);
  int found = 0;
  marker.on_secret = [&](const Value& /*value*/, bool /*is_whole*/) { ++found; };
  const Value shared = Value::object({{Str("password"), Value::string("swordfish")}, {Str("disk"), Value::number(20)}});
  for (int instance = 0; instance < 3; ++instance) {
    const Value marked = marker.mark_input(shared, Suspicion::None);
    CHECK(any(marked.find("password")->marks()));
    CHECK(!any(marked.find("disk")->marks()));
  }
  CHECK(found == 1);
}

}  // namespace pravo::passes
