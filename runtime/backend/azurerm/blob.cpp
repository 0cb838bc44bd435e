#include "runtime/backend/azurerm/blob.h"

#include <fmt/format.h>

#include "ir/base/encoding.h"
#include "runtime/net/xml.h"
#include "runtime/support/digest.h"
#include "runtime/support/visible.h"

namespace pravo::remote::azurerm {

namespace {

std::string error_code(const WebResponse& response) { return response.header("x-ms-error-code"); }

// Any other 404 may be about the container, or come from a proxy.
bool is_absent(const WebResponse& response) { return response.status == 404 && error_code(response) == "BlobNotFound"; }

// Names the service's error code.
Failure service_failure(const WebResponse& response, std::string_view verb, std::string_view name) {
  const std::string code = error_code(response);
  const auto failure = [&](Failure::Kind kind, std::string_view why) {
    return Failure{kind, fmt::format("cannot {} `{}`: {}", verb, name, why)};
  };
  if (code == "ContainerNotFound") return failure(Failure::Kind::Permanent, "the container does not exist");
  // Azurite has no code for it.
  if (code == "Md5Mismatch" || response.body.find("contentMD5 doesn't match") != std::string::npos)
    return failure(Failure::Kind::Transient, "the data was damaged on its way");
  if (code == "LeaseIdMissing") return failure(Failure::Kind::Conflict, "another run holds its lock");
  if (code == "SnapshotsPresent") return failure(Failure::Kind::Permanent, "it has snapshots; delete them first");
  Failure out = response.failure(fmt::format("{} `{}`", verb, name), oauth::plain_code(code));
  // A 409 has other causes too, such as an immutability policy.
  if (response.status == 409 && !code.starts_with("Lease") && code != "BlobAlreadyExists")
    out.kind = Failure::Kind::Permanent;
  if (is_absent(response)) out.kind = Failure::Kind::Conflict;
  return out;
}

azure::BlobRequest upload(const std::string& path, std::string_view data, azure::BlobFields metadata) {
  azure::BlobRequest request{"PUT", path, {}, std::move(metadata), data};
  request.headers["x-ms-blob-type"] = "BlockBlob";
  request.headers["content-type"] = "application/json";
  request.headers["content-md5"] = to_base64(runtime::md5(data));
  return request;
}

}  // namespace

std::expected<std::vector<std::string>, Failure> list_blobs(azure::StorageAccount& account,
                                                            const std::string& container, const std::string& prefix) {
  const std::string name = runtime::visible_line(fmt::format("azurerm://{}/{}", account.name(), container));
  std::vector<std::string> names;
  azure::BlobRequest request{"GET", '/' + container, {{"restype", "container"}, {"comp", "list"}, {"prefix", prefix}}};
  while (true) {
    const std::expected<WebResponse, Failure> reply = account.send(request);
    if (!reply) return std::unexpected(reply.error());
    if (reply->status != 200) return std::unexpected(service_failure(*reply, "list", name));
    const std::expected<XmlElement, Failure> page = parse_xml(reply->body);
    if (!page) return std::unexpected(page.error());
    const XmlElement* blobs = page->child("Blobs");
    const std::string next = page->text_of("NextMarker");
    if (blobs == nullptr || (!next.empty() && next == request.query["marker"]))
      return std::unexpected(
          Failure{Failure::Kind::Transient, fmt::format("cannot list `{}`: the reply is malformed", name)});
    for (const XmlElement& blob : blobs->children) {
      const XmlElement* properties = blob.child("Properties");
      if (blob.text_of("Name").starts_with(prefix) &&
          (properties == nullptr || properties->text_of("Content-Length") != "0"))
        names.push_back(blob.text_of("Name"));
    }
    if (next.empty()) return names;
    request.query["marker"] = next;
  }
}

Blob::Blob(azure::StorageAccount& account, std::string path)
    : account_(account), path_(std::move(path)), name_(runtime::visible_line("azurerm://" + account.name() + path_)) {}

std::expected<BlobStatus, Failure> Blob::fetch(const std::string& method, const std::string& lease) const {
  azure::BlobRequest request{method, path_};
  if (!lease.empty()) request.headers["x-ms-lease-id"] = lease;
  std::expected<WebResponse, Failure> reply = account_.send(std::move(request));
  if (!reply) return std::unexpected(reply.error());
  WebResponse& response = *reply;
  if (is_absent(response)) return BlobStatus();
  if (response.status != 200) return std::unexpected(service_failure(response, "read", name_));
  const std::string digest = response.header("content-md5");
  if (method == "GET" && !digest.empty() && digest != to_base64(runtime::md5(response.body)))
    return std::unexpected(Failure{Failure::Kind::Transient,
                                   fmt::format("cannot read `{}`: the data does not match its checksum", name_)});
  BlobStatus out{
      response.header("etag"), response.header("x-ms-lease-status") == "locked", {}, std::move(response.body)};
  if (out.etag.empty())
    return std::unexpected(
        Failure{Failure::Kind::Transient, fmt::format("cannot read `{}`: the reply has no ETag", name_)});
  for (const auto& header : response.headers)
    if (header.first.starts_with("x-ms-meta-")) out.metadata.insert(header);
  return out;
}

std::expected<std::string, Failure> Blob::change(azure::BlobRequest request, const Conditions& conditions,
                                                 std::string_view verb) const {
  if (!conditions.etag.empty()) request.headers["if-match"] = conditions.etag;
  if (!conditions.lease.empty()) request.headers["x-ms-lease-id"] = conditions.lease;
  const bool deletes = request.method == "DELETE";
  const std::expected<WebResponse, Failure> reply = account_.send(std::move(request));
  if (!reply) return std::unexpected(reply.error());
  if (reply->ok() || (deletes && is_absent(*reply))) return reply->header("etag");
  return std::unexpected(service_failure(*reply, verb, name_));
}

std::expected<std::string, Failure> Blob::write(std::string_view data, azure::BlobFields metadata,
                                                const Conditions& conditions) const {
  azure::BlobRequest request = upload(path_, data, std::move(metadata));
  if (conditions.etag.empty()) request.headers["if-none-match"] = "*";
  std::expected<std::string, Failure> etag = change(std::move(request), conditions, "write");
  if (!etag || !etag->empty()) return etag;
  return std::unexpected(
      Failure{Failure::Kind::Transient, fmt::format("cannot write `{}`: the reply has no ETag", name_)});
}

std::expected<std::string, Failure> Blob::set_metadata(azure::BlobFields metadata, const Conditions& conditions) const {
  return change({"PUT", path_, {{"comp", "metadata"}}, std::move(metadata)}, conditions, "change the metadata of");
}

Status Blob::overwrite(std::string_view data) const { return status_of(change(upload(path_, data, {}), {}, "write")); }

Status Blob::snapshot(const Conditions& conditions) const {
  return status_of(change({"PUT", path_, {{"comp", "snapshot"}}}, conditions, "take a snapshot of"));
}

Status Blob::remove(const std::string& lease) const {
  return status_of(change({"DELETE", path_}, {"", lease}, "delete"));
}

Status Blob::acquire(const std::string& lease, const std::string& etag) const {
  azure::BlobFields headers = {
      {"x-ms-lease-action", "acquire"}, {"x-ms-lease-duration", "-1"}, {"x-ms-proposed-lease-id", lease}};
  return status_of(change({"PUT", path_, {{"comp", "lease"}}, std::move(headers)}, {etag}, "lease"));
}

Status Blob::release(const std::string& lease) const {
  return status_of(
      change({"PUT", path_, {{"comp", "lease"}}, {{"x-ms-lease-action", "release"}}}, {"", lease}, "release"));
}

}  // namespace pravo::remote::azurerm
