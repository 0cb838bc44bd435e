#include "runtime/ssh/known_hosts.h"

#include <fnmatch.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/sha.h>
#include <pwd.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>

#include "ir/base/check.h"
#include "ir/base/encoding.h"
#include "ir/base/text_encoding.h"
#include "runtime/ssh/certificate.h"
#include "runtime/support/file_io.h"

namespace pravo::ssh {

namespace {

using llvm::StringRef;
using Words = llvm::SmallVector<StringRef>;

constexpr unsigned kStandardPort = 22;
constexpr std::string_view kHashPrefix = "|1|";

// Calls `visit(number, words)` for each line that is neither blank nor a comment.
template <typename Visit>
void for_each_entry(std::string_view text, Visit visit) {
  StringRef rest = without_byte_order_mark(text);
  for (size_t number = 1; !rest.empty(); ++number) {
    const StringRef line = rest.substr(0, rest.find_first_of("\r\n"));
    rest = rest.substr(line.size());
    if (!rest.consume_front("\r\n")) rest = rest.substr(1);
    Words words;
    llvm::SplitString(line, words);
    if (!words.empty() && words.front().front() != '#') visit(number, llvm::ArrayRef<StringRef>(words));
  }
}

std::optional<PublicKey> decode_public_key(StringRef base64) {
  const std::optional<Str> bytes = decode_base64(base64);
  return bytes ? parse_public_key(bytes->view()) : std::nullopt;
}

bool is_public_key(StringRef word) { return decode_public_key(word).has_value(); }

// `words` start with "TYPE BASE64".
std::optional<PublicKey> read_listed_key(llvm::ArrayRef<StringRef> words, bool takes_certificate) {
  const std::optional<Str> bytes = words.size() < 2 ? std::nullopt : decode_base64(words[1]);
  if (!bytes) return std::nullopt;
  if (const auto certificate = takes_certificate ? parse_certificate(bytes->view()) : std::nullopt)
    return certificate->key;
  std::optional<PublicKey> key = parse_public_key(bytes->view());
  const std::string_view type = words[0] == "rsa-sha2-256" || words[0] == "rsa-sha2-512" ? "ssh-rsa" : words[0];
  return key && key->type() == type ? key : std::nullopt;
}

// "|1|SALT|DIGEST"
struct HashedName {
  static std::optional<HashedName> parse(StringRef text) {
    if (!text.consume_front(kHashPrefix)) return std::nullopt;
    const auto [first, second] = text.split('|');
    const std::optional<Str> salt = decode_base64(first);
    const std::optional<Str> digest = decode_base64(second);
    if (!salt || !digest || salt->view().size() != SHA_DIGEST_LENGTH || digest->view().size() != SHA_DIGEST_LENGTH)
      return std::nullopt;
    return HashedName{*salt, *digest};
  }

  bool matches(StringRef name) const {
    std::array<unsigned char, SHA_DIGEST_LENGTH> out{};
    PRAVOC_CHECK(HMAC(EVP_sha1(), salt.view().data(), SHA_DIGEST_LENGTH, name.bytes_begin(), name.size(), out.data(),
                      nullptr) != nullptr);
    return digest.view() == std::string_view(reinterpret_cast<const char*>(out.data()), out.size());
  }

  Str salt;
  Str digest;
};

// Only `*` and `?` are special.
bool matches_pattern(StringRef pattern, const std::string& name) {
  std::string escaped;
  for (const char c : pattern) {
    if (c == '[' || c == '\\') escaped += '\\';
    escaped += llvm::toLower(c);
  }
  return ::fnmatch(escaped.c_str(), name.c_str(), 0) == 0;
}

// `name` is "host" or "[host]:port", in lower case.
bool lists_name(StringRef hosts, const std::string& name) {
  if (const std::optional<HashedName> hashed = HashedName::parse(hosts)) return hashed->matches(name);
  bool is_listed = false;
  for (StringRef pattern : llvm::split(hosts, ',')) {
    const bool is_negated = pattern.consume_front("!");
    // OpenSSH overlooks "[host]:22", but such a line can only be meant for the standard port.
    const bool needs_port = pattern.substr(0, 1) == "[" && !name.starts_with('[');
    if (!matches_pattern(pattern, needs_port ? fmt::format("[{}]:{}", name, kStandardPort) : name)) continue;
    if (is_negated) return false;
    is_listed = true;
  }
  return is_listed;
}

bool is_hosts_character(char c) { return llvm::isAlnum(c) || StringRef(".-_:%[]*?!,|+/=").contains(c); }

// Whether a damaged line shows the name: after a blank in the list of hosts, in quotes, or appended to a line that had
// no line end.
bool mentions_name(llvm::ArrayRef<StringRef> words, const std::string& name) {
  for (const StringRef& word : words) {
    for (StringRef rest = word; !rest.empty();) {
      const StringRef hosts = rest.take_while(is_hosts_character);
      rest = rest.substr(hosts.size() + 1);
      if (lists_name(hosts.substr(hosts.contains(kHashPrefix) ? hosts.find(kHashPrefix) : 0), name)) return true;
      if (&word != words.begin() && hosts.split(',').first.lower().ends_with(name)) return true;
    }
  }
  return false;
}

// Reads "[MARKER] HOSTS TYPE BASE64 [COMMENT]". False if it may be about `name`, and cannot be read.
bool read_entry(llvm::ArrayRef<StringRef> line, const std::string& name, HostKeys& out) {
  // Windows PowerShell's `>>` appends UTF-16, also to a file in UTF-8.
  if (line.front().contains('\0')) return false;
  const StringRef marker = line.front().front() == '@' ? line.front() : "";
  const llvm::ArrayRef<StringRef> words = line.drop_front(marker.empty() ? 0 : 1);
  if (words.empty()) return !mentions_name(line, name);
  const StringRef hosts = words.front();
  // A damaged hash could be that of any host.
  if (hosts.front() == '|' && !HashedName::parse(hosts)) return false;
  const std::optional<PublicKey> key = read_listed_key(words.drop_front(), !marker.empty());
  if (!lists_name(hosts, name)) {
    const bool is_intact =
        key && llvm::all_of(hosts, is_hosts_character) && llvm::none_of(words.drop_front(3), is_public_key);
    return is_intact || !mentions_name(line, name);
  }
  if (!key) return false;
  if (marker.empty())
    out.keys.push_back(*key);
  else if (marker == "@cert-authority")
    out.authorities.push_back(*key);
  else if (marker == "@revoked")
    out.revoked.push_back(*key);
  else
    return false;
  return true;
}

HostKeys find_name(std::span<const KnownHostsFile> files, const std::string& name) {
  HostKeys out;
  for (const KnownHostsFile& file : files) {
    if (!file.text) {
      if (out.unreadable_at.empty()) out.unreadable_at = file.name;
      continue;
    }
    for_each_entry(*file.text, [&](size_t number, llvm::ArrayRef<StringRef> words) {
      const auto place = [&] { return fmt::format("line {} of {}", number, file.name); };
      if (!read_entry(words, name, out) && out.unreadable_at.empty()) out.unreadable_at = place();
      if (!out.keys.empty() && out.listed_at.empty()) out.listed_at = place();
    });
  }
  return out;
}

std::string home_of_user() {
  if (const char* home = std::getenv("HOME")) return home;
  passwd entry{};
  passwd* found = nullptr;
  std::array<char, 16384> buffer{};
  ::getpwuid_r(::getuid(), &entry, buffer.data(), buffer.size(), &found);
  return found != nullptr ? found->pw_dir : "";
}

}  // namespace

std::vector<KnownHostsFile> read_known_hosts_files() {
  std::vector<KnownHostsFile> out;
  for (const std::string name :
       {"~/.ssh/known_hosts", "~/.ssh/known_hosts2", "/etc/ssh/ssh_known_hosts", "/etc/ssh/ssh_known_hosts2"}) {
    auto text = runtime::read_file(name.starts_with('~') ? home_of_user() + name.substr(1) : name);
    if (text)
      out.push_back({name, std::move(*text)});
    else if (!text.error().is_missing() && text.error().code != ENOTDIR)
      out.push_back({name, std::nullopt});
  }
  return out;
}

HostKeys find_known_host(std::span<const KnownHostsFile> files, std::string_view host, unsigned port) {
  const std::string name = StringRef(host).lower();
  HostKeys out = find_name(files, port == kStandardPort ? name : fmt::format("[{}]:{}", name, port));
  // Lines without a port may be about another server on that machine, so the host stays new in spite of them.
  if (port != kStandardPort) {
    const HostKeys portless = find_name(files, name);
    if (out.keys.empty()) out.keys = portless.keys;
    llvm::append_range(out.authorities, portless.authorities);
    llvm::append_range(out.revoked, portless.revoked);
  }
  std::ranges::stable_sort(out.keys, {},
                           [](const PublicKey& key) { return std::ranges::find(kHostKeyTypes, key.type()); });
  return out;
}

std::optional<HostKeys> parse_host_key_argument(std::string_view text) {
  HostKeys out;
  out.is_fixed = true;
  bool is_valid = true;
  for_each_entry(text, [&](size_t, llvm::ArrayRef<StringRef> words) {
    // "[HOST] TYPE BASE64 [COMMENT]"
    std::optional<PublicKey> key;
    for (const StringRef word : words.take_front(3).drop_front())
      if (!key) key = decode_public_key(word);
    if (key) out.keys.push_back(*key);
    is_valid = is_valid && key && words.front().front() != '@';
  });
  if (!is_valid || out.keys.empty()) return std::nullopt;
  out.authorities = out.keys;
  return out;
}

}  // namespace pravo::ssh
