#include "runtime/backend/s3/table.h"

#include <fmt/format.h>

#include "ir/value/json_codec.h"
#include "runtime/cloud/aws/replies.h"
#include "runtime/support/json_fields.h"
#include "runtime/support/json_view.h"
#include "runtime/support/visible.h"

namespace pravo::remote::s3 {

namespace {

std::string string_attribute(std::string_view text) { return runtime::format_text_fields({{"S", text}}); }

}  // namespace

std::string Item::name() const {
  return runtime::visible_line(fmt::format("the item `{}` of the DynamoDB table `{}`", id_, table_));
}

std::string Item::key() const { return fmt::format(R"("Key":{{"LockID":{}}})", string_attribute(id_)); }

std::string Item::item(std::string_view text) const {
  return fmt::format(R"("Item":{{"LockID":{},"{}":{}}})", string_attribute(id_), attribute_, string_attribute(text));
}

// Holds if the attribute `absent` does not exist, or if the item has one of `texts`.
std::string Item::condition(std::string_view absent, std::span<const std::string> texts) const {
  std::string expression = fmt::format("attribute_not_exists({})", absent);
  std::string values;
  for (size_t i = 0; i < texts.size(); ++i) {
    expression += fmt::format(" OR {} = :v{}", attribute_, i);
    values += fmt::format(R"({}":v{}":{})", i == 0 ? "" : ",", i, string_attribute(texts[i]));
  }
  return fmt::format(R"(,"ConditionExpression":"{}"{})", expression,
                     texts.empty() ? "" : fmt::format(R"(,"ExpressionAttributeValues":{{{}}})", values));
}

std::expected<std::string, Failure> Item::call(std::string_view operation, std::string_view members) const {
  std::string body = R"({"TableName":)";
  append_json_string(body, table_, false);
  body += fmt::format(",{}}}", members);
  std::expected<std::string, Failure> answer =
      session_.call(aws::Service::DynamoDb, fmt::format("DynamoDB_20120810.{}", operation), body);
  if (!answer && answer.error().what.find("ResourceNotFoundException") != std::string::npos)
    return std::unexpected(aws::permanent(fmt::format("the DynamoDB table `{}` does not exist in the region `{}`",
                                                      runtime::visible_line(table_), session_.region()),
                                          "dynamodb_table"));
  return answer;
}

std::expected<std::optional<std::string>, Failure> Item::get() const {
  const std::expected<std::string, Failure> answer = call("GetItem", key() + R"(,"ConsistentRead":true)");
  if (!answer) return std::unexpected(answer.error());
  const JsonView found = JsonView(*answer)["Item"];
  if (!found["LockID"].exists()) return std::optional<std::string>();
  return std::optional(found[attribute_]["S"].text());
}

Status Item::put(std::string_view text) const { return status_of(call("PutItem", item(text))); }

Status Item::put_over(std::string_view text, std::span<const std::string> replaceable) const {
  return status_of(call("PutItem", item(text) + condition("LockID", replaceable)));
}

Status Item::remove() const { return status_of(call("DeleteItem", key())); }

Status Item::remove_if(const std::string& text) const {
  // get() gives an empty text for an item without the attribute.
  Status failure = status_of(call("DeleteItem", key() + condition(text.empty() ? attribute_ : "LockID", {&text, 1})));
  if (failure && failure->kind == Failure::Kind::Conflict) failure.reset();
  return failure;
}

}  // namespace pravo::remote::s3
