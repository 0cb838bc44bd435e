// The arguments of one block of a settings file, as constants or as compiled expressions.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "frontend/settings/settings_schema.h"
#include "ir/program/preflight_rules.h"

namespace pravo::settings {

// An argument that is absent or invalid gives an empty result; an invalid one is reported.
class BlockReader {
 public:
  // `subject` names the block in messages: "rule `x`".
  BlockReader(load::FileContext& context, const load::RawBlock& block, const load::BodySchema& schema,
              std::string subject)
      : context_(context),
        content_(read_settings_body(context, block.body, schema)),
        subject_(std::move(subject)),
        is_plan_(block.row->name == "plan" || block.row->name == "drift") {}

  bool has(std::string_view name) const { return content_.find(name) != nullptr; }
  SourceRange range(std::string_view name) const { return content_.value(name).range(); }
  void refuse(SourceRange range, std::string_view why);
  size_t error_count() const { return context_.diags.error_count(); }

  std::optional<std::string> text(std::string_view name);
  bool flag(std::string_view name, bool otherwise);
  std::vector<std::pair<std::string, SourceRange>> texts(std::string_view name);
  std::optional<std::chrono::milliseconds> duration(std::string_view name);
  std::string pattern(std::string_view name);
  RuleExpression expression(std::string_view name, const std::vector<std::string>& variables);
  bool mentions(std::string_view name, std::string_view variable) const;
  // The nested block of this type, of which there may be one.
  std::optional<BlockReader> block(std::string_view type, const load::BodySchema& schema);

 private:
  load::FileContext& context_;
  load::Content content_;
  std::string subject_;
  bool is_plan_;
};

}  // namespace pravo::settings
