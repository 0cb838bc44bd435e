#include "tools/driver/fix/masked_diff.h"

#include <algorithm>
#include <array>
#include <set>
#include <string_view>
#include <vector>

#include "frontend/hcl/parse.h"
#include "ir/base/secret_literals.h"
#include "runtime/support/visible.h"
#include "tools/driver/fix/line_diff.h"

namespace pravo::driver {

namespace {

// Shorter texts also occur by chance.
constexpr size_t kShortestRepeatedSecret = 6;

bool names_secret_value(std::string_view name) {
  // Test files give values to variables, and any of those may be sensitive.
  return looks_secret(name, "") || name == "variables" || name.find("password") != std::string_view::npos ||
         name == "secret_string" || name == "secret_data";
}

// A diff shows lines that no diagnostic is about, so the names of arguments and variables count everywhere.
void add_likely_secrets(const SourceManager& sources, const hcl::SyntaxTree& tree, hcl::NodeId node, bool secret,
                        std::vector<SourceRange>& out) {
  const hcl::NodeKind kind = tree.kind(node);
  const uint32_t count = tree.child_count(node);
  if (kind == hcl::NodeKind::StringPart && (secret || looks_secret("", sources.text(tree.range(node)))))
    out.push_back(tree.range(node));
  if (kind != hcl::NodeKind::Block && kind != hcl::NodeKind::Attribute && kind != hcl::NodeKind::ObjectItem) {
    for (uint32_t i = 0; i < count; ++i) add_likely_secrets(sources, tree, tree.child(node, i), secret, out);
    return;
  }
  std::string name;
  hcl::literal_text(sources, tree, tree.child(node, 0), &name);
  if (name == "variable" && count == 3) hcl::literal_text(sources, tree, tree.child(node, 1), &name);
  add_likely_secrets(sources, tree, tree.child(node, count - 1), secret || names_secret_value(name), out);
}

std::vector<SourceRange> secrets_to_mask(const SourceManager& sources, FileId file) {
  std::vector<SourceRange> secrets = secret_literals(sources, file);
  Diagnostics ignored;
  const hcl::SyntaxTree tree = sources.name(file).ends_with(".json") ? hcl::parse_json(sources, file, ignored)
                                                                     : hcl::parse_native(sources, file, ignored);
  add_likely_secrets(sources, tree, tree.root, false, secrets);
  return secrets;
}

// Keeps the line endings.
std::string with_masks(std::string_view text, const std::vector<bool>& hidden) {
  std::string out;
  for (size_t i = 0; i < text.size(); ++i) {
    if (!hidden[i] || text[i] == '\n')
      out += text[i];
    else if (i == 0 || !hidden[i - 1] || text[i - 1] == '\n')
      out += "...";
  }
  return out;
}

}  // namespace

std::string masked_diff(const FixedFile& file) {
  SourceManager sources;
  const std::array sides = {sources.add(file.path, file.before), sources.add(file.path, file.after)};
  std::array hidden = {std::vector<bool>(file.before.size()), std::vector<bool>(file.after.size())};
  // A literal may be known as a secret on one side only, as when its argument becomes write-only.
  std::array<std::set<std::string_view>, 2> known;
  for (size_t side = 0; side < 2; ++side) {
    for (const SourceRange secret : secrets_to_mask(sources, sides[side])) {
      std::fill(hidden[side].begin() + secret.begin, hidden[side].begin() + secret.end, true);
      if (secret.end - secret.begin >= kShortestRepeatedSecret) known[side].insert(sources.text(secret));
    }
  }
  for (size_t side = 0; side < 2; ++side) {
    const std::string_view text = sources.text(sides[side]);
    for (const std::string_view secret : known[1 - side]) {
      if (known[side].contains(secret)) continue;
      for (size_t at = text.find(secret); at != std::string_view::npos; at = text.find(secret, at + 1))
        std::fill_n(hidden[side].begin() + static_cast<ptrdiff_t>(at), secret.size(), true);
    }
  }
  const std::string before = with_masks(file.before, hidden[0]);
  const std::string after = with_masks(file.after, hidden[1]);
  return unified_diff(printable(file.path), {file.before, before}, {file.after, after});
}

}  // namespace pravo::driver
