#include "tools/driver/compile/excerpt_masks.h"

#include <algorithm>
#include <string>

#include <llvm/ADT/StringExtras.h>

#include "frontend/hcl/parse.h"
#include "ir/base/secret_literals.h"
#include "ir/base/secret_names.h"
#include "passes/analysis/secret_classifier.h"

namespace pravo::driver {

namespace {

// A file can be one long line.
constexpr size_t kLongestUrl = 4096;
// Stands for each byte of an interpolation in a URL, of HCL or CUE.
constexpr char kInterpolated = '\0';

bool is_suspect_name(std::string_view name) {
  return passes::suspicion_of(name) > passes::Suspicion::None || is_masked_name(name);
}

void add_trimmed(const SourceManager& sources, FileId file, llvm::StringRef part, std::vector<SourceRange>& out) {
  part = part.trim();
  const auto begin = static_cast<uint32_t>(part.data() - sources.text(file).data());
  if (!part.empty()) out.push_back({file, begin, begin + static_cast<uint32_t>(part.size())});
}

struct LiteralMasker {
  void walk(hcl::NodeId node, bool is_suspect) {
    if (tree.kind(node) == hcl::NodeKind::StringPart) {
      const std::string_view text = sources.text(tree.range(node));
      if (is_suspect || looks_secret("", text)) return out.push_back(tree.range(node));
      for (const std::string_view part : passes::secret_parts(text)) add_trimmed(sources, tree.file, part, out);
    }
    for (uint32_t i = first_child_within(node); i < tree.child_count(node); ++i) {
      const hcl::NodeId child = tree.child(node, i);
      if (tree.range(child).begin >= within.end) break;
      if (is_item(child))
        walk_item(node, child, is_suspect);
      else
        walk(child, is_suspect);
    }
  }

  void walk_item(hcl::NodeId parent, hcl::NodeId item, bool is_suspect) {
    const uint32_t count = tree.child_count(item);
    const std::string name = word(item, count == 3 && word(item, 0) == "variable" ? 1 : 0);
    if (count > 2 && name != "dynamic") type = count == 4 ? word(item, 1) : "";
    // Test files give values to variables, and any of those may be sensitive.
    is_suspect = is_suspect || is_suspect_name(name) || name == "variables" || is_secret_content(type, name) ||
                 passes::names_script(name) || (name == "value" && has_suspect_label(parent));
    walk(tree.child(item, count - 1), is_suspect);
  }

  // Environment variables and Helm values are pairs of `name` and `value`.
  bool has_suspect_label(hcl::NodeId items) const {
    for (uint32_t i = 0; i < tree.child_count(items); ++i)
      if (const hcl::NodeId item = tree.child(items, i);
          is_item(item) && (word(item, 0) == "name" || word(item, 0) == "key"))
        return is_suspect_name(word(item, 1));
    return false;
  }

  bool is_item(hcl::NodeId node) const {
    const hcl::NodeKind kind = tree.kind(node);
    return kind == hcl::NodeKind::Block || kind == hcl::NodeKind::Attribute || kind == hcl::NodeKind::ObjectItem;
  }

  std::string word(hcl::NodeId item, uint32_t index) const {
    std::string text;
    hcl::literal_text(sources, tree, tree.child(item, index), &text);
    return text;
  }

  uint32_t first_child_within(hcl::NodeId node) const {
    uint32_t low = 0;
    for (uint32_t high = tree.child_count(node); low < high;) {
      const uint32_t middle = (low + high) / 2;
      if (tree.range(tree.child(node, middle)).end <= within.begin)
        low = middle + 1;
      else
        high = middle;
    }
    return low;
  }

  const SourceManager& sources;
  const hcl::SyntaxTree& tree;
  SourceRange within;
  std::vector<SourceRange>& out;
  std::string type{};  // of the resource that is walked
};

// The rest of a URL at the start of the text.
std::string url_without_interpolations(std::string_view text) {
  std::string url;
  int depth = 0;
  for (size_t at = 0; at < std::min(text.size(), kLongestUrl) && text[at] != '\n'; ++at) {
    const std::string_view next = text.substr(at, 2);
    if (depth > 0 || next == "${" || next == "\\(") {
      if (depth == 0) {
        url += kInterpolated;
        ++at;
      }
      if (text[at] == '{' || text[at] == '(') ++depth;
      if (text[at] == '}' || text[at] == ')') --depth;
      url += kInterpolated;
    } else if (text[at] == ' ' || text[at] == '\t' || text[at] == '\r' || (text[at] == '"' && !url.ends_with('\\'))) {
      break;
    } else {
      url += text[at];
    }
  }
  return url;
}

// The offset of the `@` that ends the login; npos if there is none.
size_t end_of_login(std::string_view url) {
  const std::string_view authority = url.substr(0, url.find('/'));
  if (const size_t at = authority.rfind('@'); at != std::string_view::npos) return at;
  // What follows a colon is a port, or the start of a password with an unescaped `/`.
  const size_t colon = authority.find(':');
  if (colon == std::string_view::npos || url.starts_with('[')) return std::string_view::npos;
  const bool is_port = std::ranges::all_of(authority.substr(colon + 1),
                                           [](char c) { return c == kInterpolated || (c >= '0' && c <= '9'); });
  return is_port ? std::string_view::npos : url.rfind('@');
}

// `url` starts after the `://` at `start`.
void add_credentials_of_url(std::string_view url, SourceRange start, std::vector<SourceRange>& out) {
  auto add = [&](size_t begin, size_t end) {
    for (begin = url.find_first_not_of(kInterpolated, begin); begin < end;) {
      const size_t stop = std::min(url.find(kInterpolated, begin), end);
      out.push_back({start.file, start.end + static_cast<uint32_t>(begin), start.end + static_cast<uint32_t>(stop)});
      begin = url.find_first_not_of(kInterpolated, stop);
    }
  };
  if (const size_t at = end_of_login(url); at != std::string_view::npos) {
    // Without a password, the user may be a token.
    const std::string_view login = url.substr(0, at);
    if (login != "git") add(login.find(':') + 1, at);
  }
  for (size_t at = url.find_first_of("?&;"); at != std::string_view::npos;) {
    const size_t begin = at + 1;
    at = url.find_first_of("?&;", begin);
    const size_t end = std::min(at, url.size());
    const size_t equals = url.find('=', begin);
    if (equals >= end) continue;
    const std::string_view name = url.substr(begin, equals - begin);
    if (is_suspect_name(name)) add(equals + 1, end);
  }
}

// The offset of the closing quote of a string that has begun, or of the end of its line.
size_t closing_quote(std::string_view text, size_t at) {
  while (at < text.size() && text[at] != '"' && text[at] != '\n') at += text[at] == '\\' ? 2 : 1;
  return std::min(at, text.size());
}

// Drops the text up to the first secret's name that gets a value. In prose, any word may follow that of a password.
bool skip_to_secret(llvm::StringRef& text, bool is_prose) {
  const auto is_name = [](char c) { return llvm::isAlnum(c) || c == '_' || c == '-'; };
  while (!text.empty()) {
    text = text.drop_until(is_name);
    const llvm::StringRef name = text.take_while(is_name);
    text = text.drop_front(name.size()).ltrim("\"'` \t");
    const bool has_value =
        text.consume_front("=") || text.consume_front(":") || text.consume_front("is ") || text.consume_front("was ");
    if (has_value ? is_suspect_name(name) : is_prose && meaning_of_name(name) == NameMeaning::Password) return true;
  }
  return false;
}

}  // namespace

void add_literal_masks(const SourceManager& sources, const hcl::SyntaxTree& tree, SourceRange within,
                       std::vector<SourceRange>& out) {
  if (tree.root) LiteralMasker{sources, tree, within, out}.walk(tree.root, false);
}

void add_url_masks(const SourceManager& sources, SourceRange within, std::vector<SourceRange>& out) {
  const std::string_view text = sources.text(within.file);
  const size_t earliest = within.begin - std::min<size_t>(within.begin, kLongestUrl);
  const size_t line = earliest + (text.substr(earliest, within.begin - earliest).rfind('\n') + 1);
  const std::string_view searched = text.substr(0, within.end);
  // The source of a module in S3 needs no scheme.
  for (const std::string_view mark : {"://", ".amazonaws.com/"})
    for (size_t at = searched.find(mark, line); at != std::string_view::npos; at = searched.find(mark, at + 3)) {
      const SourceRange start{within.file, static_cast<uint32_t>(at), static_cast<uint32_t>(at + 3)};
      add_credentials_of_url(url_without_interpolations(text.substr(start.end)), start, out);
    }
}

std::vector<SourceRange> comment_lines(const SourceManager& sources, FileId file) {
  const std::string_view text = sources.text(file);
  const bool is_cue = sources.name(file).ends_with(".cue");
  std::vector<SourceRange> out;
  for (size_t at = text.find_first_of("\"#/"); at < text.size(); at = text.find_first_of("\"#/", at + 1)) {
    const std::string_view mark = text.substr(at, text[at] == '/' ? 2 : 1);
    // As in `/tmp/*` and `https://` in a heredoc.
    const bool is_in_path = at > 0 && (llvm::isAlpha(text[at - 1]) || text[at - 1] == ':');
    if (mark == "\"") {
      at = closing_quote(text, at + 1);
    } else if (mark == "#" ? !is_cue : !is_in_path && (mark == "//" || (mark == "/*" && !is_cue))) {
      const size_t begin = at + mark.size();
      at = std::min(text.find(mark == "/*" ? "*/" : "\n", begin), text.size());
      for (const llvm::StringRef line : llvm::split(text.substr(begin, at - begin), "\n"))
        add_trimmed(sources, file, line, out);
    }
  }
  return out;
}

void add_comment_masks(const SourceManager& sources, SourceRange comment, std::vector<SourceRange>& out) {
  constexpr size_t kLongestCode = 512;  // a file can be one long line
  const auto add = [&](llvm::StringRef part) { add_trimmed(sources, comment.file, part, out); };
  llvm::StringRef text = sources.text(comment);
  // Diagnostics point at the ids of a directive.
  if (text.consume_front("pravoc:ignore")) text = text.ltrim().drop_until(llvm::isSpace);
  llvm::StringRef code = llvm::StringRef(sources.text(comment.file)).take_front(comment.begin).take_back(kLongestCode);
  code = code.substr(code.rfind('\n') + 1);
  if (skip_to_secret(code, false)) return add(text);
  if (llvm::StringRef rest = text; skip_to_secret(rest, true)) {
    add(rest);
    text = text.drop_back(rest.size());
  }
  for (size_t open = text.find('"'); open < text.size();) {
    const size_t close = closing_quote(text, open + 1);
    add(text.slice(open + 1, close));
    open = text.find('"', close + 1);
  }
  for (const llvm::StringRef word : llvm::split(text, " "))
    if (looks_secret("", word)) add(word);
}

}  // namespace pravo::driver
