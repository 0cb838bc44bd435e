#include "tools/driver/repository/terragrunt_dependencies.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

#include "frontend/hcl/parse.h"
#include "frontend/terraform/load/files.h"
#include "tools/driver/repository/pattern.h"
#include "tools/driver/repository/syntax_shapes.h"

namespace pravo::repository {

namespace {

class DependencyReader {
 public:
  DependencyReader(const std::string& directory, const TerragruntUnit& unit, SourceManager& sources)
      : directory_(directory), unit_(unit), sources_(sources) {}

  UnitOutputs run() {
    read_file(load::join_path(directory_, "terragrunt.hcl"));
    for (const std::string& file : unit_.includes) read_file(file);
    for (auto& [name, found] : by_name_) {
      if (!found.dependency.range.valid()) continue;
      found.dependency.name = name;
      for (OutputReference& reference : found.dependency.references)
        reference.optional |= may_have_key(found.mocks, reference.output);
      out_.dependencies.push_back(std::move(found.dependency));
    }
    return std::move(out_);
  }

 private:
  struct Found {
    UnitDependency dependency;
    Shape mocks;
    bool has_path = false;
  };

  void read_file(const std::string& path) {
    Diagnostics diags;
    tree_ = hcl::parse_native(sources_, sources_.add(path, load::read_file(path).text, true), diags);
    if (diags.has_errors() || !tree_.root) return;
    for (uint32_t i = 0; i < tree_.child_count(tree_.root); ++i) read_item(tree_.child(tree_.root, i));
    add_references(tree_.root, false);
  }

  void read_item(hcl::NodeId item) {
    SyntaxShapes shapes(sources_, tree_, directory_);
    const std::string_view type = shapes.name_of(item);
    const bool has_label = tree_.kind(item) == hcl::NodeKind::Block && tree_.child_count(item) == 3;
    if (type == "generate") {
      const Shape value = shapes.of(item);
      for (const std::string& text : (has_label ? value : value.elements()).at("contents").texts())
        out_.generates_outputs |= text.find("output") != std::string::npos || text.starts_with(kAnyText);
    }
    std::string label;
    if (type != "dependency" || !has_label || !hcl::literal_text(sources_, tree_, tree_.child(item, 1), &label)) return;
    const Shape block = shapes.of(item);
    Found& found = by_name_[label];
    found.mocks |= block.at("mock_outputs");
    // The unit's own file comes first, and overrides the others.
    if (!found.dependency.range.valid()) found.dependency.range = tree_.range(tree_.child(item, 0));
    if (block.fields().contains("config_path") && !std::exchange(found.has_path, true))
      found.dependency.directory = directory_of(block.at("config_path"));
  }

  // The unit's reader knows Terragrunt's functions and locals, but not which block has which path.
  std::string directory_of(const Shape& config_path) const {
    std::set<std::string> matches;
    for (const std::string& path : config_path.texts()) {
      std::string pattern = without_links(absolute_pattern(directory_, path));
      if (pattern.ends_with(".hcl") && pattern.find('/') != std::string::npos) pattern = parent_of(pattern);
      for (const std::string& known : unit_.dependencies)
        if (is_exact(pattern) ? pattern == known : overlap(pattern, known)) matches.insert(known);
    }
    return matches.size() == 1 && is_exact(*matches.begin()) ? *matches.begin() : "";
  }

  // The name that `base.name` or `base["name"]` selects.
  std::optional<std::string> selected_name(hcl::NodeId node) const {
    const hcl::NodeKind kind = tree_.kind(node);
    if (kind == hcl::NodeKind::GetAttr) return std::string(sources_.text(tree_.range(tree_.child(node, 1))));
    return kind == hcl::NodeKind::Index ? quoted_text(tree_.child(node, 1)) : std::nullopt;
  }

  std::optional<std::string> quoted_text(hcl::NodeId node) const {
    const std::optional<std::string_view> text = hcl::plain_string(sources_, tree_, node);
    return text ? std::optional(std::string(*text)) : std::nullopt;
  }

  void add_reference(hcl::NodeId node, hcl::NodeId outputs, const std::optional<std::string>& output, bool optional) {
    if (!output || selected_name(outputs) != "outputs") return;
    const hcl::NodeId block = tree_.child(outputs, 0);
    const std::optional<std::string> label = selected_name(block);
    if (label && sources_.text(tree_.range(tree_.child(block, 0))) == "dependency")
      by_name_[*label].dependency.references.push_back({*output, tree_.range(node), optional});
  }

  void add_references(hcl::NodeId node, bool guarded) {
    const hcl::NodeKind kind = tree_.kind(node);
    const uint32_t count = tree_.child_count(node);
    if (kind == hcl::NodeKind::GetAttr || kind == hcl::NodeKind::Index)
      add_reference(node, tree_.child(node, 0), selected_name(node), guarded);
    const std::string_view function =
        kind == hcl::NodeKind::Call ? sources_.text(tree_.range(tree_.child(node, 0))) : "";
    if (function == "lookup" && count > 2)
      add_reference(node, tree_.child(node, 1), quoted_text(tree_.child(node, 2)), guarded || count > 3);
    const bool guards = function == "try" || function == "can" || kind == hcl::NodeKind::Conditional;
    for (uint32_t i = 0; i < count; ++i) add_references(tree_.child(node, i), guarded || (guards && i > 0));
  }

  const std::string& directory_;
  const TerragruntUnit& unit_;
  SourceManager& sources_;
  hcl::SyntaxTree tree_;  // of the file that is being read
  std::map<std::string, Found> by_name_;
  UnitOutputs out_;
};

}  // namespace

UnitOutputs read_unit_outputs(const std::string& directory, const TerragruntUnit& unit, SourceManager& sources) {
  return DependencyReader(directory, unit, sources).run();
}

}  // namespace pravo::repository
