#include "tools/driver/check/self_contained.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include <llvm/ADT/DenseSet.h>
#include <llvm/ADT/StringRef.h>

#include "ir/diagnostics/load.h"

namespace pravo::driver {

namespace {

class ForeignNames {
 public:
  explicit ForeignNames(const Compilation& compilation) : sources_(compilation.sources) {
    const load::Module& module = compilation.terraform().root();
    const auto text = [&](const load::Name& name) { return compilation.names.text(name.id); };
    for (const load::Variable& variable : module.variables) declared_.insert({"var", text(variable.name)});
    for (const load::Local& local : module.locals) declared_.insert({"local", text(local.name)});
    for (const load::ModuleCall& call : module.calls) declared_.insert({"module", text(call.name)});
    for (const load::Resource& resource : module.resources)
      declared_.insert({text(resource.type), text(resource.name)});
  }

  bool occur_in(const hcl::SyntaxTree& tree) {
    tree_ = &tree;
    roots_.clear();
    iterators_.clear();
    visit(tree.root);
    return std::any_of(roots_.begin(), roots_.end(), [&](llvm::StringRef root) { return !iterators_.contains(root); });
  }

 private:
  std::string_view child_text(hcl::NodeId node, uint32_t i) const {
    return sources_.text(tree_->range(tree_->child(node, i)));
  }

  void visit(hcl::NodeId node) {
    const hcl::NodeKind kind = tree_->kind(node);
    if (kind == hcl::NodeKind::GetAttr) {
      add_reference(node);
    } else if (kind == hcl::NodeKind::Block || kind == hcl::NodeKind::Attribute) {
      const std::string_view name = child_text(node, 0);
      // These hold addresses and paths.
      if (name == "ignore_changes" || (kind == hcl::NodeKind::Block && (name == "moved" || name == "removed"))) return;
      if (name == "dynamic" || name == "iterator") iterators_.insert(llvm::StringRef(child_text(node, 1)).trim('"'));
    } else if (kind == hcl::NodeKind::ForTuple || kind == hcl::NodeKind::ForObject ||
               kind == hcl::NodeKind::TemplateFor) {
      iterators_.insert(child_text(node, tree_->has(node, hcl::kHasKey) ? 1 : 0));
    }
    for (uint32_t i = 0; i < tree_->child_count(node); ++i) visit(tree_->child(node, i));
  }

  void add_reference(hcl::NodeId node) {
    const hcl::NodeId base = tree_->child(node, 0);
    std::string_view root;
    if (tree_->kind(base) == hcl::NodeKind::Variable) {
      root = child_text(node, 0);
      // Resource types have an underscore, and the other names that the language defines have none.
      if (root != "var" && root != "local" && root != "module" && root.find('_') == std::string_view::npos) return;
    } else if (tree_->kind(base) == hcl::NodeKind::GetAttr &&
               (child_text(base, 0) == "data" || child_text(base, 0) == "ephemeral")) {
      root = child_text(base, 1);
    } else {
      return;
    }
    if (!declared_.contains({root, child_text(node, 1)})) roots_.insert(root);
  }

  const SourceManager& sources_;
  const hcl::SyntaxTree* tree_ = nullptr;
  llvm::DenseSet<std::pair<llvm::StringRef, llvm::StringRef>> declared_;
  llvm::DenseSet<llvm::StringRef> roots_;  // of references to what is not declared
  llvm::DenseSet<llvm::StringRef> iterators_;
};

}  // namespace

bool is_self_contained(const Compilation& compilation) {
  for (const Diagnostic& d : compilation.diags.all())
    if (d.kind == diag::ProviderNotConfigured.kind || d.kind == diag::ProviderMismatch.kind) return false;
  const load::Configuration& configuration = compilation.terraform();
  const std::vector<FileId>& files = configuration.root().files;
  ForeignNames names(compilation);
  // The root module is read first.
  for (size_t i = 0; i < files.size(); ++i)
    if (const hcl::SyntaxTree& tree = configuration.trees[i]; tree.root && names.occur_in(tree)) return false;
  return true;
}

}  // namespace pravo::driver
