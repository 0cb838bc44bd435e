#include "runtime/backend/gcs/bucket.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/encoding.h"
#include "runtime/support/digest.h"
#include "runtime/support/json_fields.h"
#include "runtime/support/visible.h"

namespace pravo::remote::gcs {

namespace {

// Big-endian, as the API has it.
std::string crc32c(std::string_view data) {
  static constexpr std::array<uint32_t, 256> kTable = [] {
    std::array<uint32_t, 256> table{};
    for (uint32_t byte = 0; byte < table.size(); ++byte) {
      table[byte] = byte;
      for (int bit = 0; bit < 8; ++bit) table[byte] = (table[byte] >> 1) ^ ((table[byte] & 1) != 0 ? 0x82f63b78 : 0);
    }
    return table;
  }();
  uint32_t crc = UINT32_MAX;
  for (const char c : data) crc = kTable[(crc ^ static_cast<unsigned char>(c)) & 0xff] ^ (crc >> 8);
  crc = ~crc;
  return {static_cast<char>(crc >> 24), static_cast<char>(crc >> 16), static_cast<char>(crc >> 8),
          static_cast<char>(crc)};
}

bool matches_checksum(const WebResponse& response) {
  // The server has decompressed such an object, and the checksums are those of the stored bytes.
  if (response.header("x-goog-stored-content-encoding") == "gzip") return true;
  const std::string hashes = response.header("x-goog-hash");
  const auto has = [&](const std::string& part) { return hashes.find(part) != std::string::npos; };
  if (has("crc32c=")) return has("crc32c=" + to_base64(crc32c(response.body)));
  return !has("md5=") || has("md5=" + to_base64(runtime::md5(response.body)));
}

oauth::Fields key_headers(const Keys& keys) {
  if (keys.supplied.empty()) return {};
  return {{"x-goog-encryption-algorithm", "AES256"},
          {"x-goog-encryption-key", to_base64(keys.supplied)},
          {"x-goog-encryption-key-sha256", to_base64(runtime::sha256(keys.supplied))}};
}

}  // namespace

std::string Bucket::describe(std::string_view object) const {
  return runtime::visible_line(fmt::format("gs://{}/{}", address_.name, object));
}

std::string Bucket::objects_url() const {
  return fmt::format("{}{}/b/{}/o", address_.origin, address_.api, escape_component(address_.name));
}

std::expected<WebResponse, Failure> Bucket::send(WebRequest request) {
  return credentials_ ? credentials_->send(web_, std::move(request)) : web_.send(request);
}

Failure Bucket::failure(const WebResponse& response, std::string_view verb, std::string_view object) const {
  std::string detail = oauth::plain_code(JsonView(response.body)["error"]["errors"].first()["reason"].text());
  // The error of a download may be plain text.
  const llvm::StringRef body(response.body);
  const bool rejected = response.status == 400;
  const bool damaged = rejected && body.contains("match calculated");
  if (response.status == 404) detail = "the bucket does not exist";
  if (rejected && (body.contains("EncryptionKey") || body.contains_insensitive("encryption key")))
    detail = "`encryption_key` is not the key of this object";
  if (damaged) detail = "the data was damaged on its way";
  Failure out = response.failure(fmt::format("{} `{}`", verb, describe(object)), detail);
  // Only 412 says that a condition does not hold.
  if (damaged || response.status == 409) out.kind = Failure::Kind::Transient;
  return out;
}

std::expected<std::vector<std::string>, Failure> Bucket::list(const std::string& prefix) {
  return list_below(prefix, "/");
}

std::expected<std::vector<std::string>, Failure> Bucket::list_below(const std::string& prefix,
                                                                    const std::string& delimiter) {
  std::vector<std::string> names;
  std::string page;
  do {
    oauth::Fields query = {{"prefix", prefix}};
    if (!delimiter.empty()) query.emplace_back("delimiter", delimiter);
    if (!page.empty()) query.emplace_back("pageToken", page);
    const std::expected<WebResponse, Failure> reply = send({"GET", oauth::with_query(objects_url(), query)});
    if (!reply) return std::unexpected(reply.error());
    if (reply->status != 200) return std::unexpected(failure(*reply, "list", prefix));
    const JsonView listing(reply->body);
    const std::string next = listing["nextPageToken"].text();
    if (listing["kind"].text() != "storage#objects" || (!next.empty() && next == page))
      return std::unexpected(
          Failure{Failure::Kind::Transient, fmt::format("cannot list `{}`: the reply is malformed", describe(prefix))});
    for (const JsonView& item : listing["items"].elements()) names.push_back(item["name"].text());
    page = next;
  } while (!page.empty());
  return names;
}

std::expected<Stored, Failure> Bucket::read(const std::string& object, const Keys& keys) {
  const auto unreliable = [&](std::string_view why) {
    return Failure{Failure::Kind::Transient, fmt::format("cannot read `{}`: {}", describe(object), why)};
  };
  // Twice, since others may create the object between the two requests.
  for (int attempt = 0; attempt < 2; ++attempt) {
    std::expected<WebResponse, Failure> reply =
        send({"GET", fmt::format("{}/{}?alt=media", objects_url(), escape_component(object)), key_headers(keys)});
    if (!reply) return std::unexpected(reply.error());
    if (reply->status == 404) {
      // A missing bucket and a wrong endpoint give the same status.
      const std::expected<std::vector<std::string>, Failure> names = list(object);
      if (!names) return std::unexpected(names.error());
      if (std::ranges::count(*names, object) == 0) return Stored{};
      continue;
    }
    if (reply->status != 200) return std::unexpected(failure(*reply, "read", object));
    std::string generation = reply->header("x-goog-generation");
    if (generation.empty()) return std::unexpected(unreliable("the reply names no generation"));
    if (!matches_checksum(*reply)) return std::unexpected(unreliable("the data does not match its checksum"));
    return Stored{std::move(reply->body), std::move(generation)};
  }
  return std::unexpected(unreliable("it is listed, but not found"));
}

std::expected<std::string, Failure> Bucket::download(const std::string& object, const std::string& generation) {
  oauth::Fields query = {{"alt", "media"}};
  if (!generation.empty()) query.emplace_back("generation", generation);
  std::expected<WebResponse, Failure> reply =
      send({"GET", oauth::with_query(objects_url() + '/' + escape_component(object), query)});
  if (!reply) return std::unexpected(reply.error());
  if (reply->status == 404)
    return std::unexpected(
        Failure{Failure::Kind::Permanent, fmt::format("`{}` does not exist{}", describe(object),
                                                      generation.empty() ? "" : " in generation " + generation)});
  if (reply->status != 200) return std::unexpected(failure(*reply, "read", object));
  if (matches_checksum(*reply)) return std::move(reply->body);
  return std::unexpected(
      Failure{Failure::Kind::Transient,
              fmt::format("cannot read `{}`: the data does not match its checksum", describe(object))});
}

std::expected<std::string, Failure> Bucket::write(const std::string& object, std::string_view data,
                                                  const std::optional<std::string>& generation, const Keys& keys) {
  const std::string digest = runtime::md5(data);
  std::string boundary = to_hex(digest);
  while (data.find(boundary) != std::string_view::npos) boundary = to_hex(runtime::md5(boundary));
  const std::string description = runtime::format_text_fields({{"name", object},
                                                               {"contentType", "application/json"},
                                                               {"md5Hash", to_base64(digest)},
                                                               {"crc32c", to_base64(crc32c(data))}});
  const std::string body = fmt::format(
      "--{0}\r\nContent-Type: application/json\r\n\r\n{1}\r\n"
      "--{0}\r\nContent-Type: application/json\r\n\r\n{2}\r\n--{0}--\r\n",
      boundary, description, data);
  oauth::Fields query = {{"uploadType", "multipart"}, {"name", object}};
  if (generation) query.emplace_back("ifGenerationMatch", generation->empty() ? "0" : *generation);
  if (!keys.kms.empty()) query.emplace_back("kmsKeyName", keys.kms);
  const std::string url = fmt::format("{}/upload/storage/v1/b/{}/o", address_.origin, escape_component(address_.name));
  WebRequest request{"POST", oauth::with_query(url, query), key_headers(keys), body};
  request.headers.emplace_back("Content-Type", "multipart/related; boundary=" + boundary);
  const std::expected<WebResponse, Failure> reply = send(std::move(request));
  if (!reply) return std::unexpected(reply.error());
  if (!reply->ok()) return std::unexpected(failure(*reply, "write", object));
  std::string written = JsonView(reply->body)["generation"].text();
  if (!written.empty()) return written;
  return std::unexpected(Failure{Failure::Kind::Transient,
                                 fmt::format("cannot write `{}`: the reply names no generation", describe(object))});
}

Status Bucket::remove(const std::string& object, const std::string& generation) {
  oauth::Fields query;
  if (!generation.empty()) query.emplace_back("ifGenerationMatch", generation);
  const std::expected<WebResponse, Failure> reply =
      send({"DELETE", oauth::with_query(objects_url() + '/' + escape_component(object), query)});
  if (!reply || reply->ok() || reply->status == 404) return status_of(reply);
  return failure(*reply, "delete", object);
}

}  // namespace pravo::remote::gcs
