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

bool is_not_implemented(const Outcome<WebResponse>& response) {
  return !response.failure && !response.value.ok() &&
         (response.value.status == 501 || aws::parse_error(response.value).code == "NotImplemented");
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

Outcome<std::optional<Object>> Bucket::get(const std::string& key) { return get_version(key, ""); }

Outcome<std::string> Bucket::download(const std::string& key, const std::string& version) {
  Outcome<std::optional<Object>> object = get_version(key, version);
  if (object.failure) return *object.failure;
  if (!object.value) return aws::permanent(fmt::format("`{}` does not exist", url(key)));
  return std::move(object.value->data);
}

Outcome<std::optional<Object>> Bucket::get_version(const std::string& key, const std::string& version) {
  aws::Request read = request("GET", key);
  if (!version.empty()) read.query["versionId"] = version;
  read.headers = options_.read_headers;
  if (options_.checksums) read.headers["x-amz-checksum-mode"] = "ENABLED";
  Outcome<WebResponse> sent = session_->send(read);
  if (sent.failure) return *sent.failure;
  WebResponse& response = sent.value;
  if (is_no_such_key(response)) return std::optional<Object>();
  if (response.status != 200) return failure(response, "read", key);
  if (!is_intact(response))
    return Failure{Failure::Kind::Transient,
                   fmt::format("cannot read `{}`: the body is incomplete or does not match its checksum", url(key))};
  return std::optional(Object{std::move(response.body), strong_etag(response), response.header(kDigestsHeader)});
}

Outcome<std::vector<std::string>> Bucket::list(const std::string& prefix) {
  aws::Request page = request("GET", "");
  page.query = {{"list-type", "2"}, {"prefix", prefix}, {"encoding-type", "url"}};
  std::vector<std::string> keys;
  std::set<std::string> tokens;
  while (true) {
    const Outcome<WebResponse> response = session_->send(page);
    if (response.failure) return *response.failure;
    if (!response.value.ok()) return failure(response.value, "list", prefix);
    const Outcome<XmlElement> root = parse_xml(response.value.body);
    if (root.failure) return *root.failure;
    if (!root.value.name.starts_with("ListBucket"))
      return Failure{Failure::Kind::Transient, fmt::format("cannot list `{}`: the answer is no listing", url(prefix))};
    const bool escaped = root.value.text_of("EncodingType") == "url";
    for (const XmlElement& entry : root.value.children) {
      if (entry.name != "Contents") continue;
      std::string key = escaped ? percent_decode(entry.text_of("Key"), UrlPart::Query) : entry.text_of("Key");
      if (key.starts_with(prefix)) keys.push_back(std::move(key));
    }
    if (root.value.text_of("IsTruncated") != "true") return keys;
    const std::string token = root.value.text_of("NextContinuationToken");
    if (token.empty() || !tokens.insert(token).second)
      return aws::permanent(fmt::format("cannot list `{}`: the store does not lead to the next page", url(prefix)));
    page.query["continuation-token"] = token;
  }
}

Outcome<WebResponse> Bucket::send_put(const std::string& key, std::string_view data, const aws::Fields& headers) {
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

Outcome<std::string> Bucket::etag_of(const Outcome<WebResponse>& response, const std::string& key) const {
  if (response.failure) return *response.failure;
  if (response.value.ok()) return strong_etag(response.value);
  Failure why = failure(response.value, "write", key);
  // The answer to If-Match for an object that was deleted.
  if (is_no_such_key(response.value)) why.kind = Failure::Kind::Conflict;
  return why;
}

Outcome<std::string> Bucket::put(const std::string& key, std::string_view data, const aws::Fields& headers) {
  return etag_of(send_put(key, data, headers), key);
}

// A versioned bucket of Ceph ignores `If-None-Match`, and would overwrite another run's lock.
Status Bucket::require_absent(const std::string& key) {
  if (session_->is_amazon_s3()) return std::nullopt;
  const Outcome<std::optional<Object>> now = get(key);
  if (now.value) return Failure{Failure::Kind::Conflict, fmt::format("`{}` exists", url(key))};
  // A role that may not list is denied what does not exist.
  return now.failure && now.failure->kind == Failure::Kind::Transient ? now.failure : std::nullopt;
}

Outcome<WebResponse> Bucket::put_if(const std::string& key, std::string_view data, aws::Fields headers,
                                    const std::string& condition, std::string_view value) {
  headers[condition] = value;
  return send_put(key, data, headers);
}

Outcome<std::string> Bucket::create(const std::string& key, std::string_view data, const aws::Fields& headers) {
  if (Status taken = require_absent(key)) return *taken;
  const Outcome<WebResponse> response = put_if(key, data, headers, "if-none-match", "*");
  Outcome<std::string> etag = etag_of(response, key);
  if (etag.failure && is_not_implemented(response))
    etag.failure->what += "; `use_lockfile` needs a store with conditional writes";
  return etag;
}

Outcome<std::string> Bucket::replace(const std::string& key, std::string_view data, const aws::Fields& headers,
                                     const std::optional<std::string>& base, const std::string& etag) {
  const auto require_base = [&](bool with_etag) -> Status {
    const Outcome<std::optional<Object>> now = get(key);
    if (now.failure) return now.failure;
    if (now.value ? now.value->data == base && (!with_etag || now.value->etag == etag) : !base) return std::nullopt;
    return Failure{Failure::Kind::Conflict, fmt::format("`{}` has changed", url(key))};
  };
  if (!base && !lacks_if_none_match_) {
    if (Status taken = require_absent(key)) return *taken;
    const Outcome<WebResponse> response = put_if(key, data, headers, "if-none-match", "*");
    if (!is_not_implemented(response)) return etag_of(response, key);
    lacks_if_none_match_ = true;
  }
  if (base && !etag.empty() && !lacks_if_match_) {
    // Some stores want the ETag without its quotes, and a versioned bucket of Ceph refuses both forms.
    for (const std::string_view form : {std::string_view(etag), trim(etag, "\"")}) {
      const Outcome<WebResponse> response = put_if(key, data, headers, "if-match", form);
      if (is_not_implemented(response)) break;
      if (response.failure || response.value.status != 412) return etag_of(response, key);
      if (Status changed = require_base(/*with_etag=*/true)) return *changed;
    }
    lacks_if_match_ = true;
  }
  if (Status changed = require_base(/*with_etag=*/false)) return *changed;
  return put(key, data, headers);
}

Status Bucket::replace_atomically(const std::string& key, std::string_view data, const aws::Fields& headers,
                                  const Object& seen) {
  Failure refusal{Failure::Kind::Conflict, fmt::format("cannot replace `{}` on a condition", url(key))};
  if (seen.etag.empty()) return refusal;
  // Two writes of the same text, which a store that obeys conditions refuses.
  for (const auto& [condition, value] : {std::pair{"if-none-match", "*"}, {"if-match", R"("0")"}}) {
    if (session_->is_amazon_s3()) break;
    const Outcome<WebResponse> probe = put_if(key, seen.data, headers, condition, value);
    if (!probe.failure && probe.value.status == 412) continue;
    const Status failure = is_not_implemented(probe) ? std::nullopt : etag_of(probe, key).failure;
    return failure && failure->kind == Failure::Kind::Transient ? *failure : refusal;
  }
  for (const std::string_view form : {std::string_view(seen.etag), trim(seen.etag, "\"")}) {
    const Outcome<WebResponse> response = put_if(key, data, headers, "if-match", form);
    if (response.failure || response.value.status != 412) return etag_of(response, key).failure;
  }
  return refusal;
}

Status Bucket::remove(const std::string& key) {
  const Outcome<WebResponse> response = session_->send(request("DELETE", key));
  if (response.failure || response.value.ok() || is_no_such_key(response.value)) return response.failure;
  return failure(response.value, "delete", key);
}

Status Bucket::remove_unchanged(const std::string& key, const Object& seen) {
  if (seen.etag.empty()) return remove(key);
  aws::Request conditional = request("DELETE", key);
  conditional.headers["if-match"] = seen.etag;
  const Outcome<WebResponse> response = session_->send(conditional);
  if (response.failure || response.value.ok() || is_no_such_key(response.value)) return response.failure;
  if (Failure why = failure(response.value, "delete", key); why.kind == Failure::Kind::Transient) return why;
  // Either the object has changed, or the store does not understand the condition.
  const Outcome<std::optional<Object>> now = get(key);
  if (now.failure || !now.value || now.value->data != seen.data) return now.failure;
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
  const Outcome<WebResponse> response = session_->send(batch);
  if (response.failure) return response.failure;
  if (response.value.ok()) {
    const Outcome<XmlElement> root = parse_xml(response.value.body);
    if (!root.failure && root.value.name == "DeleteResult") {
      for (const XmlElement& error : root.value.children) {
        const std::string code = error.text_of("Code");
        if (error.name != "Error" || code == "NoSuchKey") continue;
        return Failure{aws::failure_kind(400, code), fmt::format("cannot delete `{}`: {}", url(error.text_of("Key")),
                                                                 aws::is_word(code, ".") ? code : "unknown error")};
      }
      return std::nullopt;
    }
  } else if (Failure why = failure(response.value, "delete", keys.front()); why.kind == Failure::Kind::Transient) {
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
