#include "runtime/install/module_checksum.h"

#include <algorithm>
#include <optional>
#include <utility>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>
#include <llvm/ADT/StringRef.h>
#include <re2/re2.h>

#include "ir/base/path.h"
#include "ir/base/text_encoding.h"
#include "runtime/install/hash.h"
#include "runtime/support/file_io.h"

namespace pravo::install {

namespace {

std::string compare_digest(const std::string& archive, llvm::StringRef checksum, const std::atomic<int>* stop) {
  constexpr std::pair<std::string_view, size_t> kDigits[] = {
      {"md5", 32}, {"sha1", 40}, {"sha256", 64}, {"sha512", 128}};
  const std::string named = checksum.contains(':') ? checksum.split(':').first.lower() : "";
  const std::string wanted = checksum.substr(checksum.find(':') + 1).lower();
  const auto* kind = std::ranges::find_if(kDigits, [&](const auto& known) { return known.second == wanted.size(); });
  if (kind == std::end(kDigits) || (!named.empty() && named != kind->first))
    return "`checksum` must be `md5:`, `sha1:`, `sha256:` or `sha512:` followed by the full hexadecimal digest, or "
           "`file:` followed by a URL";
  const auto found = file_digest(archive, std::string(kind->first), stop);
  if (!found) return found.error();
  return *found == wanted ? "" : "the archive's checksum does not match the one in its source address";
}

std::expected<std::string, std::string> read_checksum_list(const ModuleSource& list, Http& http) {
  if (list.getter == "file")
    return runtime::read_file("/" + list.url_path()).transform_error([](const runtime::FileError& error) {
      return error.is_missing() ? "no such file" : error.what;
    });
  if (list.getter != "http") return std::unexpected("its address must be an HTTP or `file` URL");
  HttpRequest request;
  request.url = list.url + list.query;
  request.use_netrc = true;
  request.only_https = url_scheme(request.url) == "https";
  HttpAnswer answer = http.get(request);
  if (!answer.ok()) return std::unexpected(answer.why());
  return std::move(answer.body);
}

// The list has the GNU or BSD format of `sha256sum`, or only a digest. `archive` and `directory`, which holds the list,
// are absolute paths on their servers.
std::string find_digest(llvm::StringRef list, const std::string& archive, const std::string& directory) {
  const RE2 gnu(R"(([[:xdigit:]]{32,})(?:\s+[*?]?(.+))?)");
  const RE2 bsd(R"(\w+ ?\((.+)\) ?= ([[:xdigit:]]+))");
  for (const llvm::StringRef written : llvm::split(list, "\n")) {
    const std::string line = written.trim().str();
    std::string digest;
    std::string name;
    if (!RE2::FullMatch(line, gnu, &digest, &name) && !RE2::FullMatch(line, bsd, &name, &digest)) continue;
    if (name.empty() || name == path_basename(archive) || join_path(directory, name) == archive) return digest;
  }
  return {};
}

}  // namespace

std::string verify_module_checksum(const std::string& archive, const ModuleSource& source, Http& http,
                                   const std::atomic<int>* stop) {
  const std::string parameter = source.parameter("checksum");
  llvm::StringRef checksum(parameter);
  if (checksum.empty()) return "";
  if (!checksum.consume_front("file:")) return compare_digest(archive, checksum, stop);
  const ModuleSource list = parse_remote_source(checksum);
  const auto file = read_checksum_list(list, http);
  if (!file) return "cannot read the checksum file: " + file.error();
  const std::string& text = *file;
  const std::string path = "/" + source.url_path();
  const std::string digest = find_digest(without_byte_order_mark(text), path, path_dirname("/" + list.url_path()));
  if (!digest.empty()) return compare_digest(archive, digest, stop);
  return fmt::format("the checksum file has no entry for `{}`{}", path_basename(path),
                     encoding_note(without_byte_order_mark(text)));
}

}  // namespace pravo::install
