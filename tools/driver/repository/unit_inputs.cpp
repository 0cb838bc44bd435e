#include "tools/driver/repository/unit_inputs.h"

#include "frontend/hcl/parse.h"
#include "frontend/terraform/load/files.h"
#include "frontend/terraform/load/literal.h"

namespace pravo::repository {

namespace {

bool has_nested_block(const SourceManager& sources, const hcl::SyntaxTree& tree, hcl::NodeId body,
                      std::string_view type) {
  for (uint32_t i = 0; i < tree.child_count(body); ++i)
    if (const hcl::NodeId item = tree.child(body, i);
        tree.kind(item) == hcl::NodeKind::Block &&
        (sources.text(tree.range(tree.child(item, 0))) == type ||
         has_nested_block(sources, tree, tree.child(item, tree.child_count(item) - 1), type)))
      return true;
  return false;
}

}  // namespace

UnitInputs read_unit_inputs(const std::string& directory) {
  const std::string path = directory + "/terragrunt.hcl";
  SourceManager sources;
  Diagnostics ignored;
  const FileId file = sources.add(path, load::read_file(path).text, true);
  const hcl::SyntaxTree tree = hcl::parse_native(sources, file, ignored);
  const bool merges_deeply = sources.text(file).find("\"deep") != std::string_view::npos;
  // Variable files override inputs.
  if (ignored.has_errors() || !tree.root || has_nested_block(sources, tree, tree.root, "extra_arguments"))
    return {{}, true};
  UnitInputs out{{}, has_nested_block(sources, tree, tree.root, "include")};
  for (uint32_t i = 0; i < tree.child_count(tree.root); ++i) {
    const hcl::NodeId item = tree.child(tree.root, i);
    if (tree.kind(item) != hcl::NodeKind::Attribute || sources.text(tree.range(tree.child(item, 0))) != "inputs")
      continue;
    hcl::NodeId object = tree.child(item, 1);
    if (tree.kind(object) == hcl::NodeKind::Call && sources.text(tree.range(tree.child(object, 0))) == "merge") {
      object = tree.child(object, tree.child_count(object) - 1);
      out.has_others = true;
    }
    if (tree.kind(object) != hcl::NodeKind::Object) return {{}, true};
    for (uint32_t n = 0; n < tree.child_count(object); ++n) {
      const hcl::NodeId entry = tree.child(object, n);
      std::string name;
      if (!hcl::literal_text(sources, tree, tree.child(entry, 0), &name)) return {{}, true};
      const Value value = load::evaluate_constant(sources, {&tree, tree.child(entry, 1)}, ignored).value_or(Value());
      out.values[name] = value.is_null() || (value.is_compound() && merges_deeply) ? Value::unknown() : value;
    }
  }
  return out;
}

}  // namespace pravo::repository
