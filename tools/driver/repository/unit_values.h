// Computes the constant expressions of one Terragrunt file. Whatever needs a run is unknown.
#pragma once

#include <functional>
#include <map>
#include <string_view>

#include "tools/driver/repository/generate_blocks.h"

namespace pravo::repository {

class UnitValues {
 public:
  // `read_config` gives the result of `read_terragrunt_config` for a path.
  UnitValues(const TerragruntSyntax& file, Value includes, std::function<Value(const std::string&)> read_config)
      : file_(file), includes_(std::move(includes)), read_config_(std::move(read_config)) {}

  Value of(hcl::NodeId node);
  Value all_locals();

 private:
  Value local(std::string_view name);
  Value of_selection(hcl::NodeId node);
  Value of_template(hcl::NodeId node);
  Value of_object(hcl::NodeId node);
  Value of_call(hcl::NodeId node);
  std::vector<Value> children(hcl::NodeId node, uint32_t first);

  const TerragruntSyntax& file_;
  const hcl::SyntaxTree& tree_ = file_.tree;
  Value includes_;
  std::function<Value(const std::string&)> read_config_;
  std::map<std::string_view, Value> locals_;
  unsigned depth_ = 0;
};

// The key that `base.key`, `base["key"]` or `base[0]` selects; nothing for any other node.
std::optional<std::string> selected_key(const SourceManager& sources, const hcl::SyntaxTree& tree, hcl::NodeId node);
// The member or element with such a key; null if there is none.
const Value* part_with_key(const Value& value, const std::string& key);

}  // namespace pravo::repository
