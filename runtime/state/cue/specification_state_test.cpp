#include "runtime/state/cue/specification_state.h"

#include <set>

#include <doctest/doctest.h>

#include "runtime/state/cue/cue_data.h"
#include "runtime/state/cue_file_names.h"
#include "runtime/testing/random_specification_state.h"

namespace pravo::runtime {
namespace {

std::string specification_document(const State& state) {
  testing::NoStateSchemas schemas;
  return whole_text([&](TextSink sink) { write_specification_state(state, schemas, sink); });
}

// "ID: MESSAGE" of the error; empty if there is none.
std::string refusal_of_document(std::string_view document) {
  Diagnostics diags;
  if (read_specification_state(document, "state", diags)) return {};
  return fmt::format("{}: {}", diagnostic_id(diags.all().at(0).kind), diags.all().at(0).message);
}

std::string small_document() {
  State state;
  state.addresses = &cue_addresses();
  ResourceAddress address = path_address("cert");
  address.type = "tls_cert";
  state.get(address, R"(provider["example.test/a/tls"].$tls)").get({}).current.emplace().attributes_json =
      R"({"key":null,"key_version":1,"subject":[{"name":"hunter2"}],"uses":["a","b"]})";
  state.outputs["private"] = {Value::string("x").with_marks(MarkSet::Sensitive), true};
  return specification_document(state);
}

std::string edited_document(std::string_view before, std::string_view after) {
  std::string document = small_document();
  return document.replace(document.find(before), before.size(), after);
}

TEST_CASE("specification state: a round trip loses nothing") {
  constexpr unsigned kSeeds = 300;
  for (unsigned seed = 0; seed < kSeeds; ++seed) {
    CAPTURE(seed);
    State state = testing::RandomSpecificationState(seed).make(seed % 8);
    state.transactions = {{"id", "apply", "done", "a@b", "2026-01-01T00:00:00Z", seed, "1 added"}};
    const std::string document = specification_document(state);
    Diagnostics diags;
    const std::optional<State> read = read_specification_state(document, "state", diags);
    REQUIRE_MESSAGE(read.has_value(), refusal_of_document(document));
    CHECK(testing::state_as_v4(read.value()) == testing::state_as_v4(state));
    CHECK(read.value().transactions == state.transactions);
    CHECK(specification_document(read.value()) == document);
  }
}

TEST_CASE("specification state: attributes are indented with tabs and aligned") {
  CHECK(small_document().ends_with(
      "attributes: \"cert\": {\n\tkey:         null\n\tkey_version: 1\n\tsubject: [{\n\t\tname: \"hunter2\"\n\t}]\n"
      "\tuses: [\"a\", \"b\"]\n}\n"));
  CHECK(small_document().find("\"private\": {\n    \"$sensitive\": \"x\"\n  }") != std::string::npos);
}

TEST_CASE("specification state: a document that is cut off anywhere is refused") {
  const std::string document = small_document();
  for (size_t length = 1; length + 1 < document.size(); ++length) {
    CAPTURE(length);
    CHECK(refusal_of_document(document.substr(0, length)).starts_with("state-damaged"));
  }
}

TEST_CASE("specification state: an error has a position and quotes no value") {
  const std::string prefix = "state-damaged: `state/resources/cert.cue` is not a valid state file: ";
  CHECK(refusal_of_document(edited_document("\"hunter2\"", "hunter2")) ==
        prefix + "line 12, column 9: expected a string, a number, a boolean, null, a list or a struct");
  CHECK(refusal_of_document(edited_document("schema_version", "schema_edition")).starts_with(prefix + "line 6,"));
  CHECK(refusal_of_document(edited_document("\"managed\"", "\"ephemeral\"")).starts_with(prefix + "line 2,"));
}

TEST_CASE("specification state: a newer format is refused") {
  CHECK(refusal_of_document(edited_document("format:  1", "format: 2\nfuture: true")).starts_with("state-version"));
}

TEST_CASE("specification state: deep nesting needs no stack") {
  constexpr size_t kDepth = 2000;
  const std::string json = "{\"a\":" + std::string(kDepth, '[') + std::string(kDepth, ']') + "}";
  std::string text;
  append_cue_file(text, json);
  CHECK(cue_file_to_json(text).value() == json);
}

TEST_CASE("specification state: file names are safe and distinct") {
  CHECK(record_file_name("site.token") == "resources/site.token.cue");
  const std::string long_name(1000, 'x');
  const std::vector<std::string> addresses = {
      "web", "Web",    "WEB",    "pool[0]",  "pool.\"0\"", "a.\"../../b\"", "a.\"/\"",
      "con", "x_test", "\"_x\"", "\xc3\xa9", "\xc3\x89",   long_name + "a", long_name + "b"};
  std::set<std::string> names;
  for (const std::string& address : addresses) {
    const std::string name = record_file_name(address);
    CAPTURE(name);
    CHECK(is_state_file_name(name));
    CHECK(name.size() <= 128);
    CHECK(names.insert(name).second);
  }
  CHECK_FALSE(is_state_file_name("resources/../../main.cue"));
}

}  // namespace
}  // namespace pravo::runtime
