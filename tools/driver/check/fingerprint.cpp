#include "tools/driver/check/fingerprint.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <string_view>
#include <system_error>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "frontend/cue/syntax/lexer.h"
#include "frontend/files/files.h"
#include "frontend/hcl/parse.h"
#include "frontend/terraform/load/file_names.h"
#include "ir/diagnostics/load.h"
#include "runtime/support/digest.h"
#include "tools/driver/compile/compile.h"
#include "tools/driver/repository/real_paths.h"

namespace pravo::driver {

namespace {

using AnchorNames = std::vector<std::string>;

// Invalid if no child of `parent` contains the offset.
hcl::NodeId child_at_offset(const hcl::SyntaxTree& tree, hcl::NodeId parent, uint32_t offset) {
  uint32_t low = 0;
  for (uint32_t high = tree.child_count(parent); low < high;) {
    const uint32_t middle = low + (high - low) / 2;
    if (tree.range(tree.child(parent, middle)).begin <= offset)
      low = middle + 1;
    else
      high = middle;
  }
  if (low == 0 || tree.range(tree.child(parent, low - 1)).end <= offset) return {};
  return tree.child(parent, low - 1);
}

// The types and labels of the enclosing blocks, and the argument. Keys of objects are values, and are left out.
AnchorNames native_anchor(const SourceManager& sources, const hcl::SyntaxTree& tree, uint32_t offset) {
  AnchorNames names;
  for (hcl::NodeId body = tree.root; body.valid() && tree.kind(body) == hcl::NodeKind::Body;) {
    const hcl::NodeId item = child_at_offset(tree, body, offset);
    if (!item.valid() || tree.child_count(item) == 0) break;
    const uint32_t last = tree.child_count(item) - 1;
    for (uint32_t i = 0; i < last; ++i) hcl::literal_text(sources, tree, tree.child(item, i), &names.emplace_back());
    body = tree.child(item, last);
  }
  return names;
}

// The same for JSON, where only the depth tells a name from a key of a value.
AnchorNames json_anchor(const SourceManager& sources, const hcl::SyntaxTree& tree, uint32_t offset) {
  AnchorNames names;
  const auto is_complete = [&] {
    if (names.empty()) return false;
    if (!sources.name(tree.file).ends_with(".tf.json") && !sources.name(tree.file).ends_with(".tofu.json")) return true;
    const bool has_type = names[0] == "resource" || names[0] == "data" || names[0] == "ephemeral";
    return names.size() >= (has_type ? 4U : names[0] == "locals" ? 2U : 3U);
  };
  for (hcl::NodeId node = tree.root; node.valid() && !is_complete();) {
    const hcl::NodeKind kind = tree.kind(node);
    if (kind == hcl::NodeKind::ObjectItem) {
      names.push_back(hcl::json_string_text(sources, tree, tree.child(node, 0)));
      node = tree.child(node, 1);
    } else if (kind == hcl::NodeKind::Object || kind == hcl::NodeKind::Tuple) {
      node = child_at_offset(tree, node, offset);
    } else {
      break;
    }
  }
  return names;
}

// The labels of the enclosing fields. A quoted label may be data, and becomes `*`.
AnchorNames cue_anchor(std::string_view text, const std::vector<cue::Token>& tokens, uint32_t offset) {
  using Kind = cue::TokenKind;
  AnchorNames names;
  std::vector<size_t> outer = {0};  // for each open bracket, how many names lie outside it
  for (size_t i = 0; i + 1 < tokens.size() && tokens[i].begin <= offset; ++i) {
    const Kind kind = tokens[i].kind;
    const bool is_marked = tokens[i + 1].kind == Kind::Question || tokens[i + 1].kind == Kind::Not;
    if (cue::opens_bracket(kind)) {
      outer.push_back(names.size());
    } else if (cue::closes_bracket(kind) && outer.size() > 1) {
      names.resize(outer.back());
      outer.pop_back();
    } else if (cue::is_separator(kind)) {
      names.resize(outer.back());
    } else if (tokens[i + (is_marked ? 2 : 1)].kind == Kind::Colon) {
      names.emplace_back(kind == Kind::Identifier ? tokens[i].text(text) : "*");
    }
  }
  return names;
}

// Parses one file at a time, since diagnostics are sorted by file.
class AnchorFinder {
 public:
  explicit AnchorFinder(const SourceManager& sources) : sources_(sources) {}

  std::string at(SourceRange range) {
    const std::string_view name = sources_.name(range.file);
    const bool is_cue = name.ends_with(".cue");
    const bool is_module_file = is_cue || load::is_configuration_name(name);
    AnchorNames names;
    if (is_module_file || name.ends_with(".hcl") || name.ends_with(".tfvars") || name.ends_with(".json")) {
      if (file_ != range.file) parse(range.file);
      names = is_cue       ? cue_anchor(sources_.text(file_), tokens_, range.begin)
              : tree_.json ? json_anchor(sources_, tree_, range.begin)
                           : native_anchor(sources_, tree_, range.begin);
    }
    // A declaration may move between the files of its module.
    const std::string_view file = name.substr(name.rfind('/') + 1);
    if (names.empty()) return std::string(file);
    const std::string path = fmt::format("{}", fmt::join(names, "."));
    return is_module_file ? path : fmt::format("{}:{}", file, path);
  }

 private:
  void parse(FileId file) {
    Diagnostics reported_before;
    file_ = file;
    if (sources_.name(file).ends_with(".cue"))
      tokens_ = cue::tokenize(sources_, file, cue::Extent::Whole, reported_before);
    else
      tree_ = hcl::parse_file(sources_, file, reported_before, hcl::JsonStrings::Literal);
  }

  const SourceManager& sources_;
  FileId file_;
  hcl::SyntaxTree tree_;
  std::vector<cue::Token> tokens_;
};

}  // namespace

void identify_findings(const Compilation& compilation, std::vector<Finding>& findings) {
  const std::string root = real_directory(compilation.prefix);
  AnchorFinder anchors(compilation.sources);
  std::map<std::string, std::string> directories;
  const auto identify = [&](SourceRange range, const FindingLocation& location) {
    if (!range.valid()) return FindingIdentity{root, {}};
    const auto [directory, added] = directories.try_emplace(location.path);
    if (added) directory->second = real_directory(std::filesystem::path(location.path).parent_path());
    return FindingIdentity{directory->second, anchors.at(range)};
  };
  for (size_t i = 0; i < findings.size(); ++i) {
    Finding& finding = findings[i];
    const Diagnostic& diagnostic = compilation.diags.all()[i];
    finding.identity = identify(diagnostic.range, finding.location);
    // This one stands for all the missing modules of a root, and is shown at the first.
    if (finding.kind == diag::ModuleNotInstalled.kind) finding.identity.anchor.clear();
    for (FindingArgument& argument : finding.arguments)
      argument.identity = identify(diagnostic.argument, argument.location);
  }
}

std::vector<std::string> finding_fingerprints(const std::vector<Finding>& findings, const std::string& base) {
  std::map<std::string, size_t> occurrences;
  std::vector<std::string> out;
  out.reserve(findings.size());
  for (const Finding& finding : findings) {
    const std::string directory = std::filesystem::path(finding.identity.directory).lexically_relative(base);
    const std::string hash =
        runtime::sha256_hex(fmt::format("{}\n{}\n{}", diagnostic_id(finding.kind), directory, finding.identity.anchor))
            .substr(0, 32);
    out.push_back(fmt::format("{}:{}", hash, ++occurrences[hash]));
  }
  return out;
}

std::string real_directory(const std::string& path) {
  std::error_code ignored;
  const std::filesystem::path absolute = std::filesystem::absolute(path.empty() ? "." : path, ignored);
  const std::string real = resolve_links(absolute);
  return real.empty() ? load::join_path("/", absolute.native()) : real;
}

}  // namespace pravo::driver
