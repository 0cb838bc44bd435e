#include "passes/analysis/sources.h"

#include <doctest/doctest.h>

#include "ir/testing/text.h"

namespace pravo::passes {

namespace {

// The variables behind `%r`: its contents, a slash, and all that decides it.
std::string sliced_variables(const std::string& lines) {
  const testing::Parsed parsed(testing::in_root(R"(
    %x = variable "x" : any
    %y = variable "y" : any
    %z = variable "z" : any
    %o = object {a = %x, b = %y} : any
    %l = tuple (%o) : any
  )" + lines + "\n%r = attr %v .a : any"));
  REQUIRE_MESSAGE(parsed.ok, parsed.messages());
  const StaticModules modules(parsed.program);
  const auto variables = [&](Slice::Reach reach) {
    std::set<char> names;
    Slice slice(modules, reach);
    slice.add({0, parsed.find("%r")});
    slice.run([&](const ValuePart& part) {
      if (const Inst& inst = modules.body(0).inst(part.id); inst.kind == OpKind::Variable)
        names.insert(parsed.program.text(NameId(inst.payload)).front());
      return true;
    });
    return std::string(names.begin(), names.end());
  };
  return variables(Slice::Reach::Contents) + '/' + variables(Slice::Reach::Decisions);
}

}  // namespace

TEST_CASE("slice: an attribute stays apart from its neighbours") {
  CHECK(sliced_variables("%v = call merge(%o, %o) : any") == "x/x");
  CHECK(sliced_variables("%v = call merge(%l...) : any") == "x/x");
  CHECK(sliced_variables("%v = call one(%l) : any") == "x/x");
}

TEST_CASE("slice: keys and conditions only decide") {
  CHECK(sliced_variables("%v = index %l[%z] : any") == "x/xz");
  CHECK(sliced_variables("%v = object.keyed (%z, %x) : any") == "x/xz");
  CHECK(sliced_variables("%v = cond %z {\nyield %o\n} else {\nyield %o\n} : any") == "x/xz");
  CHECK(sliced_variables("%v = for.object %l {\n%k = key %v : any\nyield %k, %x, %z\n} : any") == "x/xyz");
  CHECK(sliced_variables("%v = call try(%o) : any") == "x/xy");
}

TEST_CASE("slice: a function that mixes its arguments takes all of them") {
  CHECK(sliced_variables("%v = call transpose(%o) : any") == "xy/xy");
}

}  // namespace pravo::passes
