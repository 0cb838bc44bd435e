#include "tools/driver/repository/generate_blocks.h"

#include <algorithm>
#include <optional>
#include <utility>

#include <llvm/ADT/StringExtras.h>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/hcl/parse.h"
#include "ir/base/trim.h"
#include "tools/driver/repository/pattern.h"

namespace pravo::repository {

namespace {

std::string text_or_hole(const Shape& shape) {
  return shape.exact() != nullptr ? *shape.exact() : std::string{kAnyText};
}

// A Shape cuts long texts and reads no file, so the expressions that assemble a file are followed here.
class ContentsWriter {
 public:
  std::string write(const TerragruntSyntax& file, hcl::NodeId node) {
    append(file, node);
    return std::move(text_);
  }

 private:
  // Locals may refer to themselves, or double a text with each step.
  static constexpr unsigned kMostNesting = 50;
  static constexpr unsigned kMostParts = 10'000;
  static constexpr size_t kMostBytes = size_t{1} << 20;

  void append(const TerragruntSyntax& file, hcl::NodeId node) {
    if (depth_ == kMostNesting || ++parts_ > kMostParts || text_.size() > kMostBytes) {
      text_ += kAnyText;
      return;
    }
    ++depth_;
    if (!append_parts(file, node) && !append_local(file, node) && !append_file(file, node))
      text_ += text_or_hole(file.shapes.of(node));
    --depth_;
  }

  bool append_parts(const TerragruntSyntax& file, hcl::NodeId node) {
    const hcl::NodeKind kind = file.tree.kind(node);
    if (kind == hcl::NodeKind::Paren || kind == hcl::NodeKind::Interpolation) {
      append(file, file.shapes.last_child(node));
      return true;
    }
    if (kind != hcl::NodeKind::Template) return false;
    for (const hcl::TemplatePart& part : hcl::template_parts(file.sources, file.tree, node)) {
      if (part.node)
        append(file, part.node);
      else
        text_ += part.text;
    }
    return true;
  }

  bool append_local(const TerragruntSyntax& file, hcl::NodeId node) {
    if (file.tree.kind(node) != hcl::NodeKind::GetAttr || file.shapes.name_of(node) != "local") return false;
    const auto local = file.locals.find(file.sources.text(file.tree.range(file.shapes.last_child(node))));
    if (local == file.locals.end() || file.tree.kind(local->second) != hcl::NodeKind::Attribute) return false;
    append(file, file.shapes.last_child(local->second));
    return true;
  }

  bool append_file(const TerragruntSyntax& file, hcl::NodeId node) {
    if (file.tree.kind(node) != hcl::NodeKind::Call) return false;
    const uint32_t arguments = file.tree.child_count(node) - 1;
    const bool is_template = file.shapes.name_of(node) == "templatefile" && arguments == 2;
    if (!is_template && (file.shapes.name_of(node) != "file" || arguments != 1)) return false;
    std::optional<std::string> text = read(file, file.shapes.of(file.tree.child(node, 1)));
    if (!text) return false;
    if (is_template) return append_template(file, std::move(*text), file.shapes.of(file.tree.child(node, 2)));
    text_ += *text;
    return true;
  }

  static std::optional<std::string> read(const TerragruntSyntax& file, const Shape& name) {
    if (name.exact() == nullptr) return std::nullopt;
    for (const std::string& directory : file.directories) {
      const std::string path = load::join_path(directory, *name.exact());
      if (load::file_kind(path) != load::FileKind::Regular) continue;
      load::FileText read = load::read_file(path);
      if (read.error.empty() && read.text.size() <= kMostBytes) return std::move(read.text);
    }
    return std::nullopt;
  }

  bool append_template(const TerragruntSyntax& caller, std::string text, const Shape& variables) {
    SourceManager sources;
    Diagnostics diags;
    const hcl::SyntaxTree tree = hcl::parse_template(sources, sources.add("template", std::move(text), true), diags);
    if (diags.has_errors() || !tree.root) return false;
    SyntaxShapes shapes(sources, tree, caller.directories.front());
    shapes.lookup = [&](std::string_view name, std::string_view attribute) {
      const Shape value = variables.at(std::string(name));
      return attribute.empty() ? value : value.at(std::string(attribute));
    };
    const std::map<std::string_view, hcl::NodeId> no_locals;
    append({sources, tree, shapes, no_locals, caller.directories}, tree.root);
    return true;
  }

  std::string text_;
  unsigned depth_ = 0;
  unsigned parts_ = 0;
};

std::string contents_of_block(const TerragruntSyntax& file, hcl::NodeId body) {
  for (uint32_t i = 0; i < file.tree.child_count(body); ++i) {
    const hcl::NodeId item = file.tree.child(body, i);
    if (file.tree.kind(item) == hcl::NodeKind::Attribute && file.shapes.name_of(item) == "contents")
      return ContentsWriter().write(file, file.shapes.last_child(item));
  }
  return {};
}

// Whether a hole in this line may stand for a declaration, a label or an alias, and not only for a value.
bool may_hide_declaration(std::string_view line) {
  line = trim(line);
  if (is_exact(line) || line.starts_with('#') || line.starts_with("//")) return false;
  const std::string_view name = trim(line.substr(0, line.find('=')));
  return !is_exact(name) || name.ends_with("alias");
}

// A hole in a value becomes an invalid reference, which is lowered to an unknown value.
void append_without_holes(std::string_view line, std::string& out) {
  bool quoted = false;
  bool started = false;
  for (size_t i = 0; i < line.size(); ++i) {
    if (is_hole(line[i])) {
      if (started) out += quoted ? "${unknown}" : "unknown";
      continue;
    }
    if (line[i] == '"' && (i == 0 || line[i - 1] != '\\')) quoted = !quoted;
    started |= !llvm::isSpace(line[i]);
    out += line[i];
  }
}

}  // namespace

ApproximateText approximate_text(const GeneratedFile& file) {
  ApproximateText out;
  for (std::string_view rest = file.text; !rest.empty();) {
    const std::string_view line = rest.substr(0, std::min(rest.find('\n'), rest.size() - 1) + 1);
    rest.remove_prefix(line.size());
    out.may_hide_declarations |= may_hide_declaration(line);
    append_without_holes(line, out.text);
  }
  return out;
}

void read_generate_blocks(const TerragruntSyntax& file, std::map<std::string, GeneratedFile>& by_label) {
  const hcl::SyntaxTree& tree = file.tree;
  for (uint32_t i = 0; i < tree.child_count(tree.root); ++i) {
    const hcl::NodeId item = tree.child(tree.root, i);
    if (file.shapes.name_of(item) != "generate") continue;
    const auto add = [&](const std::string& label, const Shape& arguments, std::string text) {
      by_label.erase(label);
      if (text_or_hole(arguments.at("disable")) == "true") return;
      by_label[label] = {text_or_hole(arguments.at("path")),
                         std::move(text),
                         text_or_hole(arguments.at("if_exists")) == "skip",
                         std::string(file.sources.name(tree.file)),
                         tree.range(item).begin,
                         tree.range(tree.child(item, tree.child_count(item) - 2)).end};
    };
    const Shape value = file.shapes.of(item);
    if (tree.kind(item) == hcl::NodeKind::Block) {
      if (std::string label; hcl::literal_text(file.sources, tree, tree.child(item, 1), &label))
        add(label, value, contents_of_block(file, file.shapes.last_child(item)));
      continue;
    }
    // As an attribute, it maps labels to objects.
    for (const auto& [label, arguments] : value.fields()) add(label, arguments, text_or_hole(arguments.at("contents")));
    if (value.is_unknown() || value.rest().is_compound() || value.rest().is_unknown())
      add({kAnyText}, Shape::unknown(), {kAnyText});
  }
}

}  // namespace pravo::repository
