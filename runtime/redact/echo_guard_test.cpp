#include "runtime/redact/echo_guard.h"
#include "runtime/redact/public_words.h"

#include <doctest/doctest.h>

namespace pravo::runtime {

TEST_CASE("a secret is withheld as a text and as a key, but stays in the id") {
  const Str secret("Zq8xK3vP9mW2tY7r");
  const Value text = Value::string(secret);
  const Value tags = Value::map(Type::string(), {{secret, Value::string("v")}});
  Value object = Value::object({{Str("id"), text}, {Str("note"), text}, {Str("tags"), tags}});
  const EchoGuard guard(Value::object({{Str("password_wo"), text.with_marks(MarkSet::Ephemeral)}}), {});
  CHECK(guard.withhold_from(object, Value()) == std::vector<std::string>{"id", "note", "tags"});
  CHECK(object.find("id")->equals_raw(text));
  CHECK(object.find("note")->as_string() == kWithheld);
  CHECK(object.find("tags")->key(0).view() == kWithheld);

  Value only_key = Value::object({{Str("tags"), tags}});
  CHECK(guard.withhold_from(only_key, Value()) == std::vector<std::string>{"tags"});
}

TEST_CASE("a text that the provider's configuration has unmarked is left alone") {
  const Value text = Value::string("Production");
  const Value config = Value::object({{Str("value_wo"), text.with_marks(MarkSet::Ephemeral)}});
  const Value tags = Value::map(Type::string(), {{Str("Environment"), text}});
  Value object = Value::object({{Str("tags_all"), tags}});
  std::vector<Str> published;
  add_readable_texts(tags, published);
  CHECK(EchoGuard(config, {}, published).withhold_from(object, Value()).empty());
  CHECK(object.find("tags_all")->equals_raw(tags));
  std::vector<Str> none;
  add_readable_texts(tags.with_marks(MarkSet::Sensitive), none);
  CHECK(EchoGuard(config, {}, none).withhold_from(object, Value()) == std::vector<std::string>{"tags_all"});
}

}  // namespace pravo::runtime
