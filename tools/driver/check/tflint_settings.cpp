#include "tools/driver/check/tflint_settings.h"

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/hcl/parse.h"
#include "tools/driver/repository/syntax_shapes.h"

namespace pravo::driver {

bool TflintSettings::enables(std::string_view rule) const {
  if (!has_ruleset) return false;
  const auto found = rules.find(rule);
  return found != rules.end() ? found->second : has_preset || !disabled_by_default;
}

std::optional<TflintSettings> read_tflint_settings(const std::string& directory) {
  const std::string path = load::join_path(directory, ".tflint.hcl");
  if (load::file_kind(path) != load::FileKind::Regular) return std::nullopt;
  SourceManager sources;
  Diagnostics diags;
  const hcl::SyntaxTree tree = hcl::parse_native(sources, sources.add(path, load::read_file(path).text), diags);
  if (diags.has_errors() || !tree.root) return std::nullopt;
  repository::SyntaxShapes shapes(sources, tree, directory);
  TflintSettings out;
  for (uint32_t i = 0; i < tree.child_count(tree.root); ++i) {
    const hcl::NodeId block = tree.child(tree.root, i);
    if (tree.kind(block) != hcl::NodeKind::Block) continue;
    const repository::Shape body = shapes.of(block);
    const auto is_true = [&](const std::string& argument) { return body.at(argument).texts().contains("true"); };
    std::string label;
    if (tree.child_count(block) > 2) hcl::literal_text(sources, tree, tree.child(block, 1), &label);
    const std::string_view type = shapes.name_of(block);
    if (type == "config") out.disabled_by_default = is_true("disabled_by_default");
    if (type == "rule") out.rules[label] = is_true("enabled");
    if (type == "plugin" && label == "terraform") {
      out.has_ruleset = is_true("enabled");
      out.has_preset = body.fields().contains("preset");
    }
  }
  return out;
}

}  // namespace pravo::driver
