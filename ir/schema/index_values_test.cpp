#include "ir/schema/index_values.h"

#include <doctest/doctest.h>

namespace pravo {

namespace {

ValueRule aws_value_rule(std::string_view type, std::string_view path) {
  const IndexedNames aws = IndexedNames::of("registry.terraform.io/hashicorp/aws").value();
  return IndexedValues::of(aws, IndexedKind::Resource, type).value().find(path).value();
}

bool rejects_text(const ValueRule& rule, std::string_view text) {
  return judge_value(rule, Value::string(text)) == ValueVerdict::Rejected;
}

}  // namespace

TEST_CASE("the index has the members of nested arguments and of elements") {
  const ValueRule tokens = aws_value_rule("aws_instance", "metadata_options.http_tokens");
  CHECK(describe_rule(tokens, 8) == "`optional` or `required`");
  CHECK(judge_value(tokens, Value::string("required")) == ValueVerdict::Accepted);
  for (const char* text : {"Required", "require", ""}) CHECK(rejects_text(tokens, text));
  CHECK(judge_value(tokens, Value::null()) == ValueVerdict::CannotTell);
  CHECK(judge_value(tokens, Value::unknown()) == ValueVerdict::CannotTell);
  CHECK(aws_value_rule("aws_lambda_function", "architectures").is_for_elements);
  CHECK(describe_rule(aws_value_rule("aws_instance", "root_block_device.volume_type"), 2) ==
        "`gp2`, `gp3` or one of 5 others");
}

TEST_CASE("each copy of a recursive block has its rules") {
  for (const char* path : {"rule.statement.byte_match_statement.positional_constraint",
                           "rule.statement.and_statement.statement.byte_match_statement.positional_constraint"}) {
    const ValueRule position = aws_value_rule("aws_wafv2_web_acl", path);
    CHECK(judge_value(position, Value::string("EXACTLY")) == ValueVerdict::Accepted);
    CHECK(rejects_text(position, "EXATCLY"));
  }
}

TEST_CASE("a rule allows for letter case, the empty string and other forms") {
  ValueRule rule{.members = {"5", "Disk", "true"}, .ignores_case = true, .accepts_empty = true};
  for (const char* text : {"DISK", "", "Di\u017Fk"}) CHECK(!rejects_text(rule, text));
  CHECK(judge_value(rule, Value::number(5)) == ValueVerdict::Accepted);
  CHECK(judge_value(rule, Value::boolean(true)) == ValueVerdict::Accepted);
  CHECK(rejects_text(rule, "disc"));
  rule.is_open = true;
  CHECK(!rejects_text(rule, "disc"));
}

TEST_CASE("a number is judged by the ranges") {
  const ValueRule hops = aws_value_rule("aws_instance", "metadata_options.http_put_response_hop_limit");
  CHECK(describe_rule(hops, 8) == "from 1 to 64");
  for (const char* text : {"1", "64", "64.5", "1e30", "many"}) CHECK(!rejects_text(hops, text));
  for (const char* text : {"0", "65", "65.5"}) CHECK(rejects_text(hops, text));
  CHECK(judge_value(hops, Value::number(-1)) == ValueVerdict::Rejected);
}

TEST_CASE("a text is rejected only if it cannot have the form") {
  const ValueRule arn = aws_value_rule("aws_lambda_function", "role");
  CHECK(!rejects_text(arn, "arn:aws:iam::123456789012:role/a"));
  for (const char* text : {"deployer", "arn:aws:iam:role/a"}) CHECK(rejects_text(arn, text));
  const ValueRule cidr{.form = TextForm::Cidr};
  for (const char* text : {"0.0.0.0/0", "10.0.0.1/32", "::/0", "::ffff:10.0.0.0/104"}) CHECK(!rejects_text(cidr, text));
  for (const char* text : {"10.0.0.0", "10.0.0.0/33", "10.0.256.0/24", "10.0.0/8"}) CHECK(rejects_text(cidr, text));
  const ValueRule json{.form = TextForm::Json};
  for (const char* text : {" {\"a\": 1e999, \"a\": \"\\ud800\"}\n", "null", "[]"}) CHECK(!rejects_text(json, text));
  for (const char* text : {"{\"a\": 1,}", "a: b", "{} {}"}) CHECK(rejects_text(json, text));
}

}  // namespace pravo
