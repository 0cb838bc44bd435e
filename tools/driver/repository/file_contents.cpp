#include "tools/driver/repository/file_contents.h"

#include <llvm/ADT/StringExtras.h>
#include <re2/re2.h>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"

namespace pravo::repository {

namespace {

// git-crypt, Ansible Vault, age, PGP, and SOPS for any format but JSON.
bool is_wholly_encrypted(llvm::StringRef text) {
  return text.contains('\0') || text.find("$ANSIBLE_VAULT") == 0 || text.find("-----BEGIN") == 0 ||
         text.contains(R"("data": "ENC[)");
}

// Within quotes, `{{ name }}`, `#{path}` and `$NAME` are often meant for the deployed service.
bool has_placeholder_line(const std::string& text) {
  static const RE2 kPlaceholder(
      R"re((?m)^[ \t{]*"?[\w-]+"?[ \t]*[=:][ \t]*)re"
      R"re((__|#\{|\{\{|\$|<\w|"(__\w+__"|[^"\n]*#\{([A-Z][\w.-]*\}|[\w.-]+\}#)|([^"\n]*[^$"\n])?\$\{\w+\})))re",
      RE2::Latin1);
  return RE2::PartialMatch(text, kPlaceholder);
}

}  // namespace

FileContents scan_file_contents(const std::string& path) {
  if (load::file_kind(path) != load::FileKind::Regular) return {};
  const load::FileText file = load::read_file(path);
  if (!file.error.empty() || is_wholly_encrypted(file.text)) return {{}, false, true};
  FileContents out{{}, file.text.find("ENC[") == std::string::npos && !has_placeholder_line(file.text)};
  if (llvm::StringRef(file.text).ltrim().find('{') == 0) {
    static const RE2 kKey(R"re("([\w-]+)"\s*:)re");
    std::string name;
    for (re2::StringPiece rest(file.text); RE2::FindAndConsume(&rest, kKey, &name);) out.assigned.insert(name);
    return out;
  }
  // The first assignment tells the indentation of the top level.
  size_t top_level = std::string::npos;
  for (const llvm::StringRef line : llvm::split(file.text, '\n')) {
    const llvm::StringRef text = line.ltrim();
    const llvm::StringRef name = text.take_while([](char c) { return llvm::isAlnum(c) || c == '_' || c == '-'; });
    if (line.size() - text.size() > top_level || name.empty() || text.substr(name.size()).ltrim().find('=') != 0)
      continue;
    top_level = line.size() - text.size();
    out.assigned.insert(name.str());
  }
  return out;
}

}  // namespace pravo::repository
