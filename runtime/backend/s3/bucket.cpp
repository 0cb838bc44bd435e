#include "runtime/backend/s3/bucket.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "ir/base/encoding.h"
#include "ir/base/trim.h"
#include "ir/base/url_text.h"
#include "runtime/cloud/aws/replies.h"
#include "runtime/net/xml.h"
#include "runtime/support/digest.h"
#include "runtime/support/visible.h"

namespace pravo::remote::s3 {

namespace {

bool is_no_such_key(const WebResponse& response) {
  return response.status == 404 && aws::parse_error(response).code == "NoSuchKey";
}

bool is_not_implemented(const std::expected<WebResponse, Failure>& response) {
  return response && !response->ok() &&
         (response->status == 501 || aws::parse_error(*response).code == "NotImplemented");
}

// A proxy that compresses marks an ETag as weak, and no condition matches a weak one.
std::string strong_etag(const WebResponse& response) {
  const std::string etag = response.header("etag");
  return etag.substr(etag.starts_with("W/") ? 2 : 0);
}

bool is_intact(const WebResponse& response) {
  // An empty body means "no state", so it has to be an object, and not a connection that was closed.
  if (response.body.empty() && (response.header("content-length") != "0" || response.header("etag").empty()))
    return false;
  // With a `-` it is the checksum of the checksums of an upload's parts.
  const std::string checksum = response.header("x-amz-checksum-sha256");
  return checksum.empty() || checksum.find('-') != std::string::npos ||
         checksum == to_base64(runtime::sha256(response.body));
}

std::string xml_text(std::string_view text) {
  std::string out;
  for (const char c : text) {
    if (c == '&' || c == '<' || c == '>' || static_cast<unsigned char>(c) < ' ')
      out += fmt::format("&#{};", static_cast<int>(c));
    else
      out += c;
  }
  return out;
}

}  // namespace

std::string Bucket::url(std::string_view key) const {
  return runtime::visible_line(fmt::format("s3://{}/{}", options_.name, key));
}

aws::Request Bucket::request(std::string method, const std::string& key) const {
  return {.method = std::move(method), .bucket = options_.name, .path = "/" + key};
}

Failure Bucket::failure(const WebResponse& response, std::string_view verb, std::string_view key) const {
  const std::string action = fmt::format("{} `{}`", verb, url(key));
  if (aws::parse_error(response).code != "NoSuchBucket") return session_->failure(response, action);
  return aws::permanent(fmt::format("cannot {}: the bucket does not exist (NoSuchBucket)", action), "bucket");
}

std::expected<std::optional<Object>, Failure> Bucket::get(const std::string& key) { return get_version(key, ""); }

std::expected<std::string, Failure> Bucket::download(const std::string& key, const std::string& version) {
  std::expected<std::optional<Object>, Failure> object = get_version(key, version);
  if (!object) return std::unexpected(object.error());
  if (!*object) return std::unexpected(aws::permanent(fmt::format("`{}` does not exist", url(key))));
  return std::move((*object)->data);
}

std::expected<std::optional<Object>, Failure> Bucket::get_version(const std::string& key, const std::string& version) {
  aws::Request read = request("GET", key);
  if (!version.empty()) read.query["versionId"] = version;
  read.headers = options_.read_headers;
  if (options_.checksums) read.headers["x-amz-checksum-mode"] = "ENABLED";
  std::expected<WebResponse, Failure> sent = session_->send(read);
  if (!sent) return std::unexpected(sent.error());
  WebResponse& response = *sent;
  if (is_no_such_key(response)) return std::optional<Object>();
  if (response.status != 200) return std::unexpected(failure(response, "read", key));
  if (!is_intact(response))
    return std::unexpected(
        Failure{Failure::Kind::Transient,
                fmt::format("cannot read `{}`: the body is incomplete or does not match its checksum", url(key))});
  return std::optional(Object{std::move(response.body), strong_etag(response), response.header(kDigestsHeader)});
}

std::expected<std::vector<std::string>, Failure> Bucket::list(const std::string& prefix) {
  aws::Request page = request("GET", "");
  page.query = {{"list-type", "2"}, {"prefix", prefix}, {"encoding-type", "url"}};
  std::vector<std::string> keys;
  std::set<std::string> tokens;
  while (true) {
    const std::expected<WebResponse, Failure> response = session_->send(page);
    if (!response) return std::unexpected(response.error());
    if (!response->ok()) return std::unexpected(failure(*response, "list", prefix));
    const std::expected<XmlElement, Failure> root = parse_xml(response->body);
    if (!root) return std::unexpected(root.error());
    if (!root->name.starts_with("ListBucket"))
      return std::unexpected(
          Failure{Failure::Kind::Transient, fmt::format("cannot list `{}`: the answer is no listing", url(prefix))});
    const bool escaped = root->text_of("EncodingType") == "url";
    for (const XmlElement& entry : root->children) {
      if (entry.name != "Contents") continue;
      std::string key = escaped ? percent_decode(entry.text_of("Key"), UrlPart::Query) : entry.text_of("Key");
      if (key.starts_with(prefix)) keys.push_back(std::move(key));
    }
    if (root->text_of("IsTruncated") != "true") return keys;
    const std::string token = root->text_of("NextContinuationToken");
    if (token.empty() || !tokens.insert(token).second)
      return std::unexpected(
          aws::permanent(fmt::format("cannot list `{}`: the store does not lead to the next page", url(prefix))));
    page.query["continuation-token"] = token;
  }
}

std::expected<WebResponse, Failure> Bucket::send_put(const std::string& key, std::string_view data,
                                                     const aws::Fields& headers) {
  aws::Request write = request("PUT", key);
  write.body = data;
  write.headers = options_.write_headers;
  write.headers.insert(headers.begin(), headers.end());
  const std::string hash = runtime::sha256(data);
  write.headers["x-amz-content-sha256"] = to_hex(hash);
  // A bucket with Object Lock demands one of the two.
  if (options_.checksums) {
    write.headers["x-amz-sdk-checksum-algorithm"] = "SHA256";
    write.headers["x-amz-checksum-sha256"] = to_base64(hash);
  } else {
    write.headers["content-md5"] = to_base64(runtime::md5(data));
  }
  return session_->send(write);
}

std::expected<std::string, Failure> Bucket::etag_of(const std::expected<WebResponse, Failure>& response,
                                                    const std::string& key) const {
  if (!response) return std::unexpected(response.error());
  if (response->ok()) return strong_etag(*response);
  Failure why = failure(*response, "write", key);
  // The answer to If-Match for an object that was deleted.
  if (is_no_such_key(*response)) why.kind = Failure::Kind::Conflict;
  return std::unexpected(why);
}

std::expected<std::string, Failure> Bucket::put(const std::string& key, std::string_view data,
                                                const aws::Fields& headers) {
  return etag_of(send_put(key, data, headers), key);
}

// A versioned bucket of Ceph ignores `If-None-Match`, and would overwrite another run's lock.
Status Bucket::require_absent(const std::string& key) {
  if (session_->is_amazon_s3()) return std::nullopt;
  const std::expected<std::optional<Object>, Failure> now = get(key);
  if (now && *now) return Failure{Failure::Kind::Conflict, fmt::format("`{}` exists", url(key))};
  // A role that may not list is denied what does not exist.
  return !now && now.error().kind == Failure::Kind::Transient ? status_of(now) : std::nullopt;
}

std::expected<WebResponse, Failure> Bucket::put_if(const std::string& key, std::string_view data, aws::Fields headers,
                                                   const std::string& condition, std::string_view value) {
  headers[condition] = value;
  return send_put(key, data, headers);
}

std::expected<std::string, Failure> Bucket::create(const std::string& key, std::string_view data,
                                                   const aws::Fields& headers) {
  if (Status taken = require_absent(key)) return std::unexpected(*taken);
  const std::expected<WebResponse, Failure> response = put_if(key, data, headers, "if-none-match", "*");
  std::expected<std::string, Failure> etag = etag_of(response, key);
  if (!etag && is_not_implemented(response))
    etag.error().what += "; `use_lockfile` needs a store with conditional writes";
  return etag;
}

std::expected<std::string, Failure> Bucket::replace(const std::string& key, std::string_view data,
                                                    const aws::Fields& headers, const std::optional<std::string>& base,
                                                    const std::string& etag) {
  const auto require_base = [&](bool with_etag) -> Status {
    const std::expected<std::optional<Object>, Failure> now = get(key);
    if (!now) return now.error();
    if (*now ? (*now)->data == base && (!with_etag || (*now)->etag == etag) : !base) return std::nullopt;
    return Failure{Failure::Kind::Conflict, fmt::format("`{}` has changed", url(key))};
  };
  if (!base && !lacks_if_none_match_) {
    if (Status taken = require_absent(key)) return std::unexpected(*taken);
    const std::expected<WebResponse, Failure> response = put_if(key, data, headers, "if-none-match", "*");
    if (!is_not_implemented(response)) return etag_of(response, key);
    lacks_if_none_match_ = true;
  }
  if (base && !etag.empty() && !lacks_if_match_) {
    // Some stores want the ETag without its quotes, and a versioned bucket of Ceph refuses both forms.
    for (const std::string_view form : {std::string_view(etag), trim(etag, "\"")}) {
      const std::expected<WebResponse, Failure> response = put_if(key, data, headers, "if-match", form);
      if (is_not_implemented(response)) break;
      if (!response || response->status != 412) return etag_of(response, key);
      if (Status changed = require_base(/*with_etag=*/true)) return std::unexpected(*changed);
    }
    lacks_if_match_ = true;
  }
  if (Status changed = require_base(/*with_etag=*/false)) return std::unexpected(*changed);
  return put(key, data, headers);
}

Status Bucket::replace_atomically(const std::string& key, std::string_view data, const aws::Fields& headers,
                                  const Object& seen) {
  Failure refusal{Failure::Kind::Conflict, fmt::format("cannot replace `{}` on a condition", url(key))};
  if (seen.etag.empty()) return refusal;
  // Two writes of the same text, which a store that obeys conditions refuses.
  for (const auto& [condition, value] : {std::pair{"if-none-match", "*"}, {"if-match", R"("0")"}}) {
    if (session_->is_amazon_s3()) break;
    const std::expected<WebResponse, Failure> probe = put_if(key, seen.data, headers, condition, value);
    if (probe && probe->status == 412) continue;
    const Status failure = is_not_implemented(probe) ? std::nullopt : status_of(etag_of(probe, key));
    return failure && failure->kind == Failure::Kind::Transient ? *failure : refusal;
  }
  for (const std::string_view form : {std::string_view(seen.etag), trim(seen.etag, "\"")}) {
    const std::expected<WebResponse, Failure> response = put_if(key, data, headers, "if-match", form);
    if (!response || response->status != 412) return status_of(etag_of(response, key));
  }
  return refusal;
}

Status Bucket::remove(const std::string& key) {
  const std::expected<WebResponse, Failure> response = session_->send(request("DELETE", key));
  if (!response || response->ok() || is_no_such_key(*response)) return status_of(response);
  return failure(*response, "delete", key);
}

Status Bucket::remove_unchanged(const std::string& key, const Object& seen) {
  if (seen.etag.empty()) return remove(key);
  aws::Request conditional = request("DELETE", key);
  conditional.headers["if-match"] = seen.etag;
  const std::expected<WebResponse, Failure> response = session_->send(conditional);
  if (!response || response->ok() || is_no_such_key(*response)) return status_of(response);
  if (Failure why = failure(*response, "delete", key); why.kind == Failure::Kind::Transient) return why;
  // Either the object has changed, or the store does not understand the condition.
  const std::expected<std::optional<Object>, Failure> now = get(key);
  if (!now || !*now || (*now)->data != seen.data) return status_of(now);
  return remove(key);
}

Status Bucket::remove_batch(std::span<const std::string> keys) {
  if (keys.size() == 1) return remove(keys.front());
  std::string body = "<Delete xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\"><Quiet>true</Quiet>";
  for (const std::string& key : keys) body += fmt::format("<Object><Key>{}</Key></Object>", xml_text(key));
  body += "</Delete>";
  aws::Request batch = request("POST", "");
  batch.query = {{"delete", ""}};
  batch.headers = {{"content-md5", to_base64(runtime::md5(body))}, {"content-type", "application/xml"}};
  batch.body = body;
  const std::expected<WebResponse, Failure> response = session_->send(batch);
  if (!response) return response.error();
  if (response->ok()) {
    const std::expected<XmlElement, Failure> root = parse_xml(response->body);
    if (root && root->name == "DeleteResult") {
      for (const XmlElement& error : root->children) {
        const std::string code = error.text_of("Code");
        if (error.name != "Error" || code == "NoSuchKey") continue;
        return Failure{aws::failure_kind(400, code), fmt::format("cannot delete `{}`: {}", url(error.text_of("Key")),
                                                                 aws::is_word(code, ".") ? code : "unknown error")};
      }
      return std::nullopt;
    }
  } else if (Failure why = failure(*response, "delete", keys.front()); why.kind == Failure::Kind::Transient) {
    return why;
  }
  // Not every store has DeleteObjects.
  for (const std::string& key : keys)
    if (Status why = remove(key)) return why;
  return std::nullopt;
}

Status Bucket::remove_all(std::span<const std::string> keys) {
  constexpr size_t kLargestBatch = 1000;
  for (size_t done = 0; done < keys.size(); done += kLargestBatch)
    if (Status why = remove_batch(keys.subspan(done, std::min(kLargestBatch, keys.size() - done)))) return why;
  return std::nullopt;
}

}  // namespace pravo::remote::s3
