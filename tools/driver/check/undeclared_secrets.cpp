#include "tools/driver/check/undeclared_secrets.h"

#include <llvm/ADT/STLExtras.h>
#include <llvm/ADT/SmallVector.h>
#include <llvm/ADT/StringExtras.h>

#include "ir/base/secret_literals.h"
#include "tools/driver/check/migration_reads.h"

namespace pravo::driver {

namespace {

llvm::SmallVector<llvm::StringRef> words_between(llvm::StringRef text, llvm::StringRef separators) {
  llvm::SmallVector<llvm::StringRef> words;
  llvm::SplitString(text, words, separators);
  return words;
}

bool mentions_secret(llvm::StringRef text) {
  return llvm::any_of(words_between(text, " \t\r\n\"',{}[]<>:=/.;"),
                      [](llvm::StringRef word) { return may_name_secret(word); });
}

bool is_random_or_login_url(llvm::StringRef text) {
  return looks_secret("", text) || text.split("://").second.contains('@');
}

void add_secret_strings(const Value& value, bool is_secret, std::vector<Str>& out) {
  if (value.kind() == ValueKind::String && (is_secret || is_random_or_login_url(value.as_string())))
    out.push_back(value.as_str());
  if (!value.is_compound()) return;
  const bool has_keys = value.has_type(TypeKind::Object) || value.has_type(TypeKind::Map);
  for (size_t i = 0; i < value.length(); ++i)
    add_secret_strings(value.element(i), is_secret || (has_keys && may_name_secret(value.keys()[i])), out);
}

}  // namespace

void add_secrets_of_value(std::string_view name, const Value& value, std::vector<Str>& out) {
  add_secret_strings(value, may_name_secret(name), out);
}

void add_secrets_of_file(std::string_view path, std::string_view text, std::vector<Str>& out) {
  const auto words = words_between(text, " \t\r\n\"',{}[]");
  const bool hides_all = words.size() == 1 || mentions_secret(path) || mentions_secret(text);
  for (const llvm::StringRef word : words) {
    const bool is_key =
        word.back() == ':' || text.substr(static_cast<size_t>(word.end() - text.data())).starts_with("\":");
    if (is_key || !(hides_all || is_random_or_login_url(word))) continue;
    out.emplace_back(std::string_view(word));
  }
  if (!hides_all) return;
  // A passphrase may consist of short words.
  for (const llvm::StringRef line : words_between(text, "\r\n"))
    if (const size_t at = line.find_first_of("=:");
        at != llvm::StringRef::npos && !line.contains('{') && line.ltrim().front() != '#')
      out.emplace_back(std::string_view(line.drop_front(at + 1).trim(" \t\"',")));
}

}  // namespace pravo::driver
