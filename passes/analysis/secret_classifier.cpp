#include "passes/analysis/secret_classifier.h"

#include <algorithm>
#include <array>

#include <llvm/ADT/STLExtras.h>
#include <llvm/ADT/StringExtras.h>
#include <re2/re2.h>

#include "ir/base/secret_literals.h"
#include "ir/base/secret_shapes.h"

namespace pravo::passes {

namespace {

bool matches_whole(std::string_view text, const RE2& pattern) {
  return RE2::FullMatch({text.data(), text.size()}, pattern);
}

// The value of a switch, as in `http_tokens = "optional"`, the place where a secret is kept, a server's URL without
// a path, or a placeholder such as Vault's `{{password}}`.
bool is_setting_text(std::string_view text) {
  static const RE2 kPattern(
      R"((?i)|true|false|yes|no|on|off|null|none|auto|optional|required|enabled|disabled|\*|\{\{[\w .]+\}\}|https?://[a-z0-9.-]+(:\d+)?/?|)"
      R"((arn:aws|/subscriptions/|projects/|(vpc|subnet|sg|ami|i|vol|eni|rtb|igw|nat|snap)-[0-9a-f]{8})\S*)");
  return matches_whole(text, kPattern);
}

bool is_named_text(std::string_view text, Suspicion suspicion) {
  // Such a key is often that of an object in a bucket.
  static const RE2 kFile(R"(.*\.(zip|jar|gz|json|tfstate))");
  if (suspicion == Suspicion::IfRandom && (!looks_secret("", text) || matches_whole(text, kFile))) return false;
  return suspicion >= Suspicion::IfRandom && !is_setting_text(text);
}

Suspicion suspicion_of_word(std::string_view name) {
  static const RE2 kSecrets(
      R"((?i)secret|(.*[_.-])?(secrets|tokens|(api|access|secret|private)_?keys|jwt|pat|key_?base|salt|pepper))");
  static const RE2 kDigest(R"((?i).*(sha\d*|md5|etag|checksum|digest|uuid|value_?from))");
  // A login or a URL may well hold a credential.
  static const RE2 kOpen(R"((?i).*(login|ur[il]s?))");
  const NameMeaning meaning = meaning_of_name(name);
  if (meaning == NameMeaning::Password || name == "pin" || name.ends_with("_pin")) return Suspicion::Password;
  static const RE2 kCount(R"((?i)(.*[_.-])?(max|min|num)[_.-].*s)");
  if (meaning == NameMeaning::Token || (matches_whole(name, kSecrets) && !matches_whole(name, kCount)))
    return Suspicion::Token;
  if ((meaning == NameMeaning::Setting && !matches_whole(name, kOpen)) || matches_whole(name, kDigest))
    return Suspicion::Setting;
  return is_masked_name(name) ? Suspicion::IfRandom : Suspicion::None;
}

// The value of `NAME=value` or `"name": "value"`, given the text after the separator.
llvm::StringRef assigned_text(llvm::StringRef rest) {
  rest = rest.ltrim(" \t");
  const char quote = !rest.empty() && (rest.front() == '"' || rest.front() == '\'') ? rest.front() : '\n';
  if (quote != '\n') rest = rest.drop_front();
  size_t end = 0;
  while (end < rest.size() && rest[end] != quote && rest[end] != '\n') end += rest[end] == '\\' ? 2 : 1;
  return rest.take_front(end).rtrim(" \t\r,");
}

// The lines of YAML that belong to a key in this column.
llvm::StringRef indented_block(llvm::StringRef lines, size_t column) {
  size_t end = 0;
  for (const llvm::StringRef line : llvm::split(lines, "\n")) {
    if (line.find_first_not_of(" -") <= column) break;
    end += line.size() + 1;
  }
  return lines.take_front(end).trim();
}

void add_assigned_secrets(llvm::StringRef text, std::vector<std::string_view>& out) {
  static const RE2 kExpression(R"((?s)(\$[({]|[\[{|>(]).*|\$[A-Za-z_]+(\s.*)?)");
  Suspicion of_entry = Suspicion::None;
  for (size_t at = text.find_first_of(":="); at != llvm::StringRef::npos; at = text.find_first_of(":=", at + 1)) {
    const llvm::StringRef before = text.take_front(at).rtrim(" \"'");
    size_t begin = before.size();
    while (begin > 0 && (llvm::isAlnum(before[begin - 1]) || before[begin - 1] == '_' || before[begin - 1] == '-'))
      --begin;
    const llvm::StringRef name = before.drop_front(begin);
    const llvm::StringRef rest = text.drop_front(at + 1);
    // Without a space or a quote, a colon is a part of an ARN, an action or an image.
    if (text[at] == ':' && rest.take_front().find_first_of(" \"\r\n") != 0) continue;
    if (begin > 0 && (before[begin - 1] == ':' || before[begin - 1] == '/')) continue;
    const Suspicion suspicion = name == "value" ? of_entry : suspicion_of(name);
    of_entry = name == "name" ? suspicion_of(assigned_text(rest)) : Suspicion::None;
    if (suspicion < Suspicion::IfRandom) continue;
    llvm::StringRef value = assigned_text(rest);
    const bool is_in_query = begin > 0 && (before[begin - 1] == '?' || before[begin - 1] == '&') &&
                             before.substr(before.find_last_of(" \n") + 1).contains("://");
    if (is_in_query) value = value.split('&').first;
    // In a command, the next option ends it, unless it is quoted.
    if (name.take_front(2) == "--" && value.data() == rest.data()) value = value.split(" -").first;
    const bool opens_block =
        value.empty() ? suspicion == Suspicion::Password : value.find_first_not_of("|>+-") == llvm::StringRef::npos;
    if (opens_block && text[at] == ':')
      value = indented_block(rest.split('\n').second, begin - (before.rfind('\n') + 1));
    if (is_named_text(value, suspicion) && !matches_whole(value, kExpression)) out.emplace_back(value);
  }
}

}  // namespace

Suspicion suspicion_of(std::string_view name, Suspicion outer) {
  // By hash, because a key may be a secret, which must not stay in memory.
  thread_local std::array<std::pair<size_t, Suspicion>, 256> known{};
  const size_t hash = std::hash<std::string_view>()(name);
  auto& [key, own] = known[hash % known.size()];
  if (std::exchange(key, hash) != hash) own = suspicion_of_word(name);
  // `credentials.username` is a setting, but `passwords.owner` is a password.
  if (own == Suspicion::Setting && outer != Suspicion::Password)
    return outer == Suspicion::Token ? Suspicion::IfRandom : own;
  return std::max(own, outer);
}

Suspicion suspicion_of_element(const Value& compound, size_t index, Suspicion outer) {
  if (!compound.is_keyed()) {
    // As in `["--password", "..."]`.
    const bool follows_text = index > 0 && compound.element(index - 1).kind() == ValueKind::String;
    const std::string_view option = follows_text ? compound.element(index - 1).as_string() : "";
    return option.starts_with("--") && option.find('=') == std::string_view::npos && names_credential(option)
               ? std::max(outer, Suspicion::Token)
               : outer;
  }
  const llvm::StringRef key = compound.key(index).view();
  if (key.equals_insensitive("value"))
    for (const std::string_view label : {"name", "Name", "key", "Key"})
      if (const Value* name = compound.find(label); name != nullptr && name->kind() == ValueKind::String)
        return std::max(outer, suspicion_of(name->as_string()));
  // Beside a version, it is mostly the name of an entry in a secret store.
  if (key == "secret" && compound.find("version") != nullptr) return std::max(outer, Suspicion::IfRandom);
  return suspicion_of(key, outer);
}

Suspicion suspicion_of_attribute(std::string_view type, std::string_view label, std::string_view attribute) {
  constexpr auto kResults = std::to_array<std::string_view>({"b64_std", "b64_url", "dec", "hex", "id", "result"});
  const bool is_generated = type.starts_with("random_") && llvm::is_contained(kResults, attribute);
  return is_generated && suspicion_of(label) >= Suspicion::Token ? Suspicion::Token : suspicion_of(attribute);
}

Suspicion suspicion_of_path(std::string_view path) {
  // The file and its directory.
  const size_t slash = path.rfind('/');
  if (slash != std::string_view::npos) path.remove_prefix(path.substr(0, slash).rfind('/') + 1);
  llvm::SmallVector<llvm::StringRef> words;
  llvm::SplitString(path, words, "/.");
  const auto is_secret = [](llvm::StringRef word) { return suspicion_of(word) >= Suspicion::Token || word == "key"; };
  return llvm::any_of(words, is_secret) ? Suspicion::Token : Suspicion::None;
}

Suspicion suspicion_of_file(std::string_view text, Suspicion of_path) {
  constexpr size_t kLongestWord = 200;
  text = llvm::StringRef(text).trim();
  const bool is_one_word = text.size() <= kLongestWord && text.find_first_of(" \t\r\n\"") == std::string_view::npos;
  if (is_one_word && !is_identifier_text(text)) return Suspicion::Token;
  static const RE2 kTableHeader(R"([\w"-]+(,[\w"-]+)+\r?)");
  if (const std::string_view header = text.substr(0, text.find('\n')); matches_whole(header, kTableHeader))
    for (const llvm::StringRef column : llvm::split(header, ","))
      if (suspicion_of(column.trim("\"\r")) >= Suspicion::Token) return std::max(of_path, Suspicion::Token);
  return of_path;
}

bool names_script(std::string_view argument) {
  return argument.starts_with("user_data") || argument == "custom_data" || argument.ends_with("startup_script");
}

bool is_named_secret(const Value& value, Suspicion suspicion) {
  constexpr size_t kShortestPin = 4;
  if (value.kind() == ValueKind::Number)
    return suspicion == Suspicion::Password && value.as_number().to_string().size() >= kShortestPin;
  return value.kind() == ValueKind::String && is_named_text(value.as_string(), suspicion);
}

bool has_random_word(std::string_view text) {
  constexpr size_t kShortest = 12;
  constexpr size_t kShortestInOneCase = 20;
  constexpr size_t kHexKey = 32;
  // Longer texts are documents, certificates and public keys.
  constexpr size_t kLongest = 200;
  if (text.size() < kShortest || text.size() > kLongest || text.starts_with("ssh-")) return false;
  for (llvm::StringRef rest = text; !rest.empty(); rest = rest.drop_until(llvm::isAlnum)) {
    const llvm::StringRef word = rest.take_while(llvm::isAlnum);
    rest = rest.drop_front(word.size());
    if (word.size() < kShortest || word.upper() == word || !looks_secret("", word)) continue;
    // `AmazonEC2ContainerRegistryReadOnly` is made of words.
    static const RE2 kWords(R"(.*[A-Z][a-z]{3,}.*[A-Z][a-z]{3,}.*)");
    const bool is_random = llvm::all_of(word, llvm::isHexDigit) ? word.size() == text.size() && word.size() == kHexKey
                           : word.lower() == word               ? word.size() >= kShortestInOneCase
                                                                : !matches_whole(word, kWords);
    if (is_random) return !is_identifier_text(text);
  }
  return false;
}

bool has_chosen_password(std::string_view text) {
  // Both cases and then digits or a symbol, or a symbol that names do not have.
  static const RE2 kPattern(R"(.*[A-Z][a-z]{2,}.*(\d\d|[a-z]\d)|.*\w[!#%&^].*)");
  llvm::SmallVector<llvm::StringRef> words;
  llvm::SplitString(text, words, " \t\r\"',:;=/?@(){}[]");
  return llvm::any_of(words,
                      [](llvm::StringRef word) { return matches_whole(word, kPattern) && !is_identifier_text(word); });
}

std::vector<std::string_view> secret_parts(std::string_view text) {
  std::vector<std::string_view> out;
  for (const ShapedSecret& secret : find_shaped_secrets(text, true)) out.push_back(secret.text);
  // A report prefers to miss a secret, and takes `PASSWORD=change-me` for a placeholder.
  add_assigned_secrets(text, out);
  static const RE2 kLogin(R"(://[^\s:/@"]*:([^\s/"$(][^\s/"]*)@)");
  static const RE2 kElement(R"((?i)<[\w.-]*(?:password|secret|token|apikey)>([^<$(][^<]*)</)");
  static const RE2 kOption(
      R"((?:--[\w-]*(?:password|secret|token|api-key) +["']?|(?: -u|--user) ["']?[\w.@-]+:)([^\s"'$(\\-][^\s"']{5,}))");
  static const RE2 kHeader(R"(\b(?:Bearer|Basic) ([\w.~+/=-]{16,}))");
  static const RE2 kStatement(R"((?i)(?:password|identified by) '([^'$(][^']*)')");
  for (const auto& [pattern, needed] :
       {std::pair(&kLogin, '@'), {&kElement, '<'}, {&kOption, ' '}, {&kHeader, ' '}, {&kStatement, ' '}})
    if (text.find(needed) != std::string_view::npos)
      for (re2::StringPiece rest(text.data(), text.size()), found; RE2::FindAndConsume(&rest, *pattern, &found);)
        out.emplace_back(found.data(), found.size());
  std::erase_if(out, [](std::string_view part) { return part.starts_with("{{") && is_setting_text(part); });
  std::ranges::sort(out, {}, [](std::string_view part) { return part.data(); });
  return out;
}

bool is_identifier_text(std::string_view text) {
  constexpr size_t kShortestSecret = 6;
  // Host names, addresses, versions and instance types; IPv6 ranges; regions; IAM actions.
  static const RE2 kPattern(
      R"([a-z0-9-]+(\.[a-z0-9-]+)+([/:]\d+)?|[0-9a-f:]+/\d+|[a-z]{2}-[a-z]+-\d[a-z]?|[a-z0-9-]+:([A-Z][a-z]+)*\*?)");
  return text.size() < kShortestSecret || is_setting_text(text) || matches_whole(text, kPattern);
}

}  // namespace pravo::passes
