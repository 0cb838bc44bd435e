// The DynamoDB table of locks and digests. An item has the key `LockID` and one text.
#pragma once

#include <expected>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "runtime/cloud/aws/session.h"

namespace pravo::remote::s3 {

// Each method makes one attempt, and any thread may call it.
class Item {
 public:
  // `attribute` names the text: `Info` or `Digest`.
  Item(aws::Session& session, std::string table, std::string id, std::string_view attribute)
      : session_(session), table_(std::move(table)), id_(std::move(id)), attribute_(attribute) {}

  // For messages.
  std::string name() const;

  // A consistent read. Nothing if there is no such item.
  std::expected<std::optional<std::string>, Failure> get() const;
  Status put(std::string_view text) const;
  // A Conflict if the item exists with a text that is not one of `replaceable`.
  Status put_over(std::string_view text, std::span<const std::string> replaceable) const;
  Status remove() const;
  // Leaves an item with another text; that is no failure.
  Status remove_if(const std::string& text) const;

 private:
  std::string key() const;
  std::string item(std::string_view text) const;
  std::string condition(std::string_view absent, std::span<const std::string> texts) const;
  std::expected<std::string, Failure> call(std::string_view operation, std::string_view members) const;

  aws::Session& session_;
  const std::string table_;
  const std::string id_;
  const std::string attribute_;
};

}  // namespace pravo::remote::s3
