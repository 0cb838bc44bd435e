#include "frontend/cue/syntax/resolve.h"

#include <doctest/doctest.h>

#include "frontend/cue/syntax/parse.h"
#include "frontend/cue/syntax/testing.h"

namespace pravo::cue::resolve_test {
namespace {

void list_references(const Node& node, std::string& out) {
  constexpr auto kBindings = std::to_array({"unresolved", "field", "dynamic", "let", "label", "pattern", "value", "key",
                                            "element", "import", "predeclared"});
  if (const auto* reference = node.get_if<syntax::Reference>()) {
    out += fmt::format("{}{}={}", out.empty() ? "" : " ", reference->name,
                       kBindings.at(static_cast<size_t>(reference->binding)));
    if (reference->scope != nullptr) out += fmt::format("@{}", reference->scope->range.begin);
  }
  for_each_child(node, [&](Node& child) { list_references(child, out); });
}

// Each reference with its binding and the offset of its scope, or the errors.
std::string resolved(const std::string& text, const std::string& other = "") {
  SourceManager sources;
  SyntaxArena arena;
  Diagnostics diags;
  std::deque<File> files;
  files.push_back(parse_file(sources, sources.add("a.cue", text), "p", arena, diags).value());
  files.push_back(parse_file(sources, sources.add("b.cue", other), "p", arena, diags).value());
  resolve_package(files, sources, arena, diags);
  if (!diags.empty()) return testing::diagnostics_text(diags, sources);
  std::string out;
  list_references(*files.front().body, out);
  return out;
}

void refused(const std::string& text, std::string_view part) {
  const std::string result = resolved(text);
  CHECK_MESSAGE(result.find(part) != std::string::npos, result.substr(0, 200), " lacks ", std::string(part));
}

TEST_CASE("cue names: bindings") {
  CHECK(resolved("a: {a: 1, b: a}, c: a") == "a=field@3 a=field@0");
  CHECK(resolved("X=\"a\": 1, Y=(X): L, let L = Y") == "X=field@0 L=let@0 Y=dynamic@0");
  CHECK(resolved("a: F=[N=_]: V={b: [F, N, V]}") == "_=predeclared F=pattern@3 N=label@3 V=value@12");
  CHECK(resolved("for k, v in [] let w = v {a: [k, w]}") == "v=element@0 k=key@0 w=let@15");
  CHECK(resolved("int: __int, a: int") == "int=predeclared int=field@0");
  CHECK(resolved("import (\"a.b/c@v1\", d \"e\", \"f.g/h:i\")\nx: [c, d, i]") == "c=import d=import i=import");
  CHECK(resolved("let a = 1, b: {let a = a + 1, c: a}") == "a=let@0 a=let@14");
}

TEST_CASE("cue names: only top-level fields of files with a package clause are shared") {
  CHECK(resolved("package p\na: len", "package p\nlen: 1") == "len=field@0");
  CHECK(resolved("a: b", "b: 1").ends_with("[cue-undeclared]"));
  CHECK(resolved("package p\na: L", "package p\nlet L = 1\nb: L").starts_with("a.cue:2:4: reference `L` not found"));
}

TEST_CASE("cue names: a missing import is named") {
  refused("$random: random.#Provider", "add `import \"pravo.dev/providers/hashicorp/random\"`");
  refused("$time: time.#Provider & {}", "add `import \"pravo.dev/providers/hashicorp/time\"`");
  refused("$random: {}, a: random.#Resource", "did you mean `$random`?");
  refused("import \"pravo.dev/providers/hashicorp/random\"\n$r: randm.#Provider, $s: random.#Provider",
          "did you mean `random`?");
  CHECK(resolved("package p\n$pg: pg.#Provider", "package p\nimport pg \"pravo.dev/providers/a/postgresql\"\nb: pg")
            .find("add `import pg \"pravo.dev/providers/a/postgresql\"`") != std::string::npos);
}

TEST_CASE("cue names: errors") {
  refused("bucket: 1, a: bukcet", "a.cue:1:15: reference `bukcet` not found [cue-undeclared] did you mean `bucket`?");
  refused("a: json.Marshal(1)", "add `import \"encoding/json\"`");
  refused("\"a\": 1, b: a", "[cue-undeclared]");
  refused("let a = {b: a}, c: a", "a `let` cannot refer to itself");
  for (const char* text : {"let a = 1", "X=a: 1", "a: X={}", "X=[_]: 1", "import \"list\""})
    refused(text, "[cue-unused]");
  for (const char* text : {"X=a: 1, X=b: X", "a: 1, b: {let a = 2, c: a}", "import \"list\"\nlist: 1"})
    refused(text, "[cue-redeclared]");
  refused("a: [X=1]", "an alias is only allowed");
  refused("a: {[b]: 1, b: \"c\"}", "a pattern cannot refer to `b`");
  refused("a: int + 1", "`+` requires a concrete value");
  refused("let a = {x: b}, let b = a", "closes a cycle");
  refused("X=(X): 1", "closes a cycle");
}

TEST_CASE("cue names: long chains need no stack") {
  std::string text = "a: L0\nlet L20000 = 1\n";
  for (int i = 0; i < 20000; ++i) text += fmt::format("let L{} = L{}\n", i, i + 1);
  CHECK(resolved(text).starts_with("L0=let@0"));
}

}  // namespace
}  // namespace pravo::cue::resolve_test
