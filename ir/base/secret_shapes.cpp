#include "ir/base/secret_shapes.h"

#include <array>

#include <fmt/format.h>
#include <llvm/ADT/STLExtras.h>
#include <llvm/ADT/StringExtras.h>

#include "ir/base/secret_literals.h"

namespace pravo {

namespace {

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
      {"#{", "%", "./", "../", "<", "@", "[", "arn:", "not-", "not_", "projects/", "ssm:", "vault:", "{", "~"});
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
  // `Exchange2024` does not ask for a change.
  const auto has_part = [&](std::string_view part) {
    const size_t at = lower.find(part);
    return at != std::string::npos &&
           !(is_mixed && at > 0 && llvm::isAlpha(text[at - 1]) && llvm::isAlpha(part[0]) && text[at] == part[0]);
  };
  return text.size() < kShortest || is_name || is_reference || text.find_first_of(" \t\n") != StringRef::npos ||
         llvm::is_contained(kWholes, lower) || llvm::any_of(kParts, has_part) ||
         llvm::any_of(kStarts, [&](std::string_view start) { return lower.starts_with(start); }) ||
         llvm::any_of(kEnds, [&](std::string_view end) { return lower.ends_with(end); });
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

struct ShapeFinder {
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
        is_credential_text(meaning_of_name(name), value))
      add(value, fmt::format("the secret in `{}`", name.str()));
  }

  void add(StringRef text, std::string what) { found.push_back({text, std::move(what)}); }

  std::vector<ShapedSecret> found;
};

}  // namespace

std::vector<ShapedSecret> find_shaped_secrets(std::string_view text, bool is_complete) {
  ShapeFinder finder;
  finder.check_text(text, is_complete);
  return std::move(finder.found);
}

bool may_name_credential(StringRef name) {
  constexpr auto kParts =
      std::to_array<std::string_view>({"pass", "pw", "key", "secret", "token", "cred", "psk", "string"});
  const std::string lower = name.lower();
  return llvm::any_of(kParts, [&](std::string_view part) { return lower.find(part) != std::string::npos; });
}

// People choose passwords. Other credentials are random, which tells them from the names of keys.
bool is_credential_text(NameMeaning meaning, StringRef text) {
  constexpr size_t kShortestToken = 12;
  if (meaning < NameMeaning::Password || is_placeholder(text)) return false;
  return meaning == NameMeaning::Password || (text.size() >= kShortestToken && looks_secret("", text));
}

}  // namespace pravo
