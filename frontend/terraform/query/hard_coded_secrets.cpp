#include "frontend/terraform/query/hard_coded_secrets.h"

#include <algorithm>
#include <array>
#include <string_view>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>
#include <llvm/ADT/StringRef.h>

#include "frontend/hcl/parse.h"
#include "ir/base/secret_literals.h"
#include "ir/base/secret_names.h"
#include "ir/diagnostics/passes.h"

namespace pravo::query {

namespace {

using hcl::NodeId;
using hcl::NodeKind;
using llvm::StringRef;

bool is_token_character(char c) { return llvm::isAlnum(c) || c == '_' || c == '-' || c == '/' || c == '+' || c == '.'; }

// A text that stands for a secret, or says where it is.
bool is_placeholder(StringRef text) {
  constexpr auto kParts = std::to_array<std::string_view>(
      {"***",     "...",    "://",    "change", "default",     "disabled", "dummy",   "example", "fake",
       "initial", "manual", "mock",   "notset", "placeholder", "redacted", "replace", "sample",  "secretsmanager",
       "tbd",     "todo",   "unused", "xxx",    "your",        "{{",       "${",      "$("});
  constexpr auto kWholes = std::to_array<std::string_view>(
      {"auto", "empty", "enabled", "false", "none", "null", "optional", "required", "string", "test", "true", "unset"});
  constexpr auto kStarts = std::to_array<std::string_view>(
      {"%", "./", "../", "<", "@", "[", "arn:", "not-", "not_", "projects/", "ssm:", "vault:", "{", "~"});
  constexpr auto kEnds = std::to_array<std::string_view>({".json", ".key", ".pem", ".txt", ".yaml", ".yml"});
  constexpr size_t kShortest = 4;
  const std::string lower = text.lower();
  // `db-password` is the name of one.
  const bool is_name =
      llvm::all_of(text, [](char c) { return !llvm::isDigit(c) && is_token_character(c); }) &&
      (lower.find("pass") != std::string::npos || lower.find("secret") != std::string::npos || names_credential(text));
  // Variables of a shell and paths seldom mix cases and digits.
  const bool is_mixed = llvm::any_of(text, llvm::isDigit) && lower != text && text.upper() != text;
  const bool is_reference = (std::string_view(text).starts_with('$') && (!is_mixed || text.count('$') > 1)) ||
                            (std::string_view(text).starts_with('/') && (!is_mixed || text.count('/') > 1));
  return text.size() < kShortest || is_name || is_reference || text.find_first_of(" \t\n") != StringRef::npos ||
         llvm::is_contained(kWholes, lower) ||
         llvm::any_of(kParts, [&](std::string_view part) { return lower.find(part) != std::string::npos; }) ||
         llvm::any_of(kStarts, [&](std::string_view start) { return lower.starts_with(start); }) ||
         llvm::any_of(kEnds, [&](std::string_view end) { return lower.ends_with(end); });
}

// People choose passwords. Other credentials are random, which tells them from the names of keys.
bool is_credential(NameMeaning meaning, StringRef text) {
  constexpr size_t kShortestToken = 12;
  if (meaning < NameMeaning::Password || is_placeholder(text)) return false;
  return meaning == NameMeaning::Password || (text.size() >= kShortestToken && looks_secret("", text));
}

struct TokenFormat {
  std::string_view prefix;
  size_t least_rest;
  std::string_view what;
};
constexpr auto kTokenFormats = std::to_array<TokenFormat>({
    {"AGE-SECRET-KEY-1", 50, "an age key"},
    {"AccountKey=", 60, "an Azure storage key"},
    {"dop_v1_", 60, "a DigitalOcean token"},
    {"gho_", 36, "a GitHub token"},
    {"ghp_", 36, "a GitHub token"},
    {"github_pat_", 60, "a GitHub token"},
    {"glpat-", 20, "a GitLab token"},
    {"hooks.slack.com/services/", 40, "a Slack webhook"},
    {"hvs.", 24, "a Vault token"},
    {"sk_live_", 20, "a Stripe key"},
    {"xoxb-", 30, "a Slack token"},
    {"xoxp-", 30, "a Slack token"},
});

class HardCodedFinder {
 public:
  HardCodedFinder(const SourceManager& sources, const hcl::SyntaxTree& tree, SourceRange within)
      : sources_(sources), tree_(tree), within_(within) {}

  std::vector<HardCodedSecret> run() {
    if (tree_.root) walk(tree_.root, {});
    return std::move(found_);
  }

 private:
  // What a literal at this place would be the value of.
  struct Place {
    std::string_view name;
    std::string_view variable;  // the label of the block around it
    std::string_view type;      // of the resource
    std::string_view label;
    bool is_secret = false;  // within the content of a secret store's entry, or a sensitive variable
  };

  std::string_view word(NodeId node) const {
    if (tree_.kind(node) == NodeKind::Template && tree_.child_count(node) == 1) node = tree_.child(node, 0);
    const NodeKind kind = tree_.kind(node);
    return kind == NodeKind::Name || kind == NodeKind::StringPart ? sources_.text(tree_.range(node))
                                                                  : std::string_view();
  }

  // Environment variables and Helm values are pairs of `name` and `value`.
  std::string_view name_beside_value(NodeId items) const {
    for (uint32_t i = 0; i < tree_.child_count(items); ++i) {
      const NodeId item = tree_.child(items, i);
      if (tree_.kind(item) == NodeKind::Block || tree_.child_count(item) != 2) continue;
      if (const std::string_view key = word(tree_.child(item, 0)); key == "name" || key == "key")
        return word(tree_.child(item, 1));
    }
    return {};
  }

  bool is_declared_sensitive(NodeId body) const {
    for (uint32_t i = 0; i < tree_.child_count(body); ++i)
      if (const NodeId item = tree_.child(body, i);
          tree_.kind(item) == NodeKind::Attribute && word(tree_.child(item, 0)) == "sensitive")
        return sources_.text(tree_.range(tree_.child(item, 1))) == "true";
    return false;
  }

  void walk_item(NodeId parent, NodeId item, Place place) {
    const uint32_t count = tree_.child_count(item);
    const std::string_view key = word(tree_.child(item, 0));
    if (key == "description" || key == "error_message" || key == "validation" || key == "mock_outputs" || key == "//")
      return;
    if (tree_.kind(item) == NodeKind::Block) {
      Place inner;
      if (key == "variable" && count == 3) inner.variable = word(tree_.child(item, 1));
      if (key == "resource" && count == 4) inner = {{}, {}, word(tree_.child(item, 1)), word(tree_.child(item, 2))};
      return walk(tree_.child(item, count - 1), inner);
    }
    std::string_view name = key;
    if (key == "default") name = place.variable.empty() ? place.name : place.variable;
    if (key == "value") name = name_beside_value(parent);
    if (is_secret_content(place.type, key) && !names_credential(name)) name = place.label;
    const bool is_secret = place.is_secret ||
                           (is_secret_content(place.type, key) &&
                            (place.type != "aws_ssm_parameter" ||
                             sources_.text(tree_.range(parent)).find("SecureString") != std::string_view::npos)) ||
                           (key == "default" && !place.variable.empty() && is_declared_sensitive(parent));
    walk(tree_.child(item, 1), {name, {}, {}, {}, is_secret});
  }

  void walk(NodeId node, const Place& place) {
    const NodeKind kind = tree_.kind(node);
    if (kind == NodeKind::Template) return check_template(node, place);
    // The other operands of a condition or a function are compared with, or select, a value.
    const bool passes = kind == NodeKind::Paren || kind == NodeKind::Body || kind == NodeKind::Object ||
                        (kind == NodeKind::Call &&
                         (word(tree_.child(node, 0)) == "sensitive" || word(tree_.child(node, 0)) == "base64encode"));
    for (uint32_t i = 0; i < tree_.child_count(node); ++i) {
      const NodeId child = tree_.child(node, i);
      if (tree_.child_count(child) == 0) continue;
      const SourceRange range = tree_.range(child);
      if (range.begin >= within_.end) break;
      if (range.end <= within_.begin) continue;
      const NodeKind inner = tree_.kind(child);
      if (inner == NodeKind::Attribute || inner == NodeKind::ObjectItem || inner == NodeKind::Block)
        walk_item(node, child, place);
      else
        walk(child, passes || (kind == NodeKind::Conditional && i > 0) ? place : Place());
    }
  }

  void check_template(NodeId node, const Place& place) {
    const std::string_view name = place.name;
    for (uint32_t i = 0; i < tree_.child_count(node); ++i) {
      const NodeId part = tree_.child(node, i);
      if (tree_.kind(part) != NodeKind::StringPart) {
        walk(part, {});
        continue;
      }
      const StringRef text = sources_.text(tree_.range(part));
      const bool is_last = i + 1 == tree_.child_count(node);
      if (i == 0 && is_last && may_name_credential(name) && is_credential(meaning_of_name(name), text))
        add(text, fmt::format("the secret in `{}`", name));
      else if (i == 0 && is_last && place.is_secret && !names_setting(name) && is_credential(NameMeaning::Token, text))
        add(text, "a secret");
      else if (constexpr size_t kShortestText = 12; text.size() >= kShortestText)
        check_text(text, is_last);
    }
  }

  // Spares most names the search for words.
  static bool may_name_credential(StringRef name) {
    constexpr auto kParts =
        std::to_array<std::string_view>({"pass", "pw", "key", "secret", "token", "cred", "psk", "string"});
    const std::string lower = name.lower();
    return llvm::any_of(kParts, [&](std::string_view part) { return lower.find(part) != std::string::npos; });
  }

  // A script, a URL or a document. What reaches the end of a part goes on in an interpolation.
  void check_text(StringRef text, bool is_last) {
    constexpr size_t kShortestKey = 64;
    if (const size_t begin = text.find("PRIVATE KEY-----"); begin != StringRef::npos) {
      const StringRef body =
          text.drop_front(begin).drop_until([](char c) { return c == '-'; }).ltrim('-').split("-----").first;
      if (static_cast<size_t>(llvm::count_if(body, llvm::isAlnum)) >= kShortestKey && text.contains("-----END"))
        return add(body, "a private key");
    }
    constexpr size_t kShortestFormat = 24;
    for (const TokenFormat& format : kTokenFormats) {
      const size_t begin = text.size() < kShortestFormat ? StringRef::npos : text.find(format.prefix);
      if (begin == StringRef::npos) continue;
      const StringRef rest = text.drop_front(begin + format.prefix.size()).take_while(is_token_character);
      if (rest.size() >= format.least_rest && !is_placeholder(rest) && looks_secret("", rest))
        return add(rest, std::string(format.what));
    }
    for (size_t at = text.find_first_of(":="); at != StringRef::npos; at = text.find_first_of(":=", at + 1)) {
      if (std::string_view(text.drop_front(at)).starts_with("://"))
        check_login(text.drop_front(at + 3));
      else
        check_assignment(text.take_front(at), text.drop_front(at + 1), is_last);
    }
  }

  void check_login(StringRef url) {
    const StringRef authority = url.take_until([](char c) { return c == '/' || c == '"' || llvm::isSpace(c); });
    const StringRef password = authority.rsplit('@').first.split(':').second;
    if (authority.contains('@') && !is_placeholder(password)) add(password, "the password of a URL");
  }

  void check_assignment(StringRef before, StringRef after, bool is_last) {
    before = before.rtrim(" \"'\\");
    size_t begin = before.size();
    while (begin > 0 && (llvm::isAlnum(before[begin - 1]) || before[begin - 1] == '_')) --begin;
    const StringRef name = before.drop_front(begin);
    // After a colon or a slash it is a part of an ARN, an action or a path.
    if (!may_name_credential(name) || (begin > 0 && (before[begin - 1] == ':' || before[begin - 1] == '/'))) return;
    after = after.ltrim(" \"'\\");
    const StringRef value =
        after.take_until([](char c) { return llvm::isSpace(c) || StringRef("\"'\\;,&").contains(c); });
    // Scripts also assign expressions, so a plain word is not enough here.
    if ((value.size() < after.size() || is_last) && llvm::any_of(value, llvm::isDigit) &&
        llvm::any_of(value, llvm::isAlpha) && value.find_first_of("([$") == StringRef::npos &&
        is_credential(meaning_of_name(name), value))
      add(value, fmt::format("the secret in `{}`", name.str()));
  }

  void add(StringRef text, std::string what) {
    const auto begin = static_cast<uint32_t>(text.data() - sources_.text(tree_.file).data());
    found_.push_back({{tree_.file, begin, begin + static_cast<uint32_t>(text.size())}, std::move(what)});
  }

  const SourceManager& sources_;
  const hcl::SyntaxTree& tree_;
  SourceRange within_;
  std::vector<HardCodedSecret> found_;
};

}  // namespace

std::vector<HardCodedSecret> find_hard_coded_secrets(const SourceManager& sources, const hcl::SyntaxTree& tree,
                                                     SourceRange within) {
  return HardCodedFinder(sources, tree, within).run();
}

void report_hard_coded_secrets(const SourceManager& sources, const hcl::SyntaxTree& tree, Diagnostics& diags) {
  for (const HardCodedSecret& secret : find_hard_coded_secrets(sources, tree, {tree.file, 0, UINT32_MAX}))
    diags.emit(secret.range, diag::HardCodedSecret, secret.what);
}

}  // namespace pravo::query
