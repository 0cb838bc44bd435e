#include "runtime/backend/s3/backend.h"

#include <fmt/format.h>

#include "ir/base/encoding.h"
#include "ir/base/trim.h"
#include "runtime/backend/kinds/state_names.h"
#include "runtime/backend/s3/client.h"
#include "runtime/cloud/aws/replies.h"
#include "runtime/support/digest.h"

namespace pravo::remote::s3 {

namespace {

class BucketBackend final : public Backend {
 public:
  BucketBackend(std::shared_ptr<aws::Session> session, BucketOptions bucket, ClientOptions options)
      : session_(std::move(session)), bucket_(session_, std::move(bucket)), options_(std::move(options)) {}

  std::expected<std::vector<std::string>, Failure> workspaces() override {
    std::expected<std::vector<std::string>, Failure> names = bucket_.list(options_.layout.listing_prefix());
    // A role for one key of a shared bucket may not list the default prefix, and so has no other workspaces. Reading
    // its state tells that apart from invalid credentials.
    if (!names && names.error().kind == Failure::Kind::Denied && options_.layout.listing_prefix() == "env:/" &&
        bucket_.get(options_.layout.object_of("default")))
      return std::vector<std::string>();
    if (!names) return names;
    for (std::string& name : *names) name = options_.layout.workspace_of(name);
    std::erase(*names, "");
    return names;
  }

  std::unique_ptr<Client> open(const std::string& workspace) override {
    return open_client(*session_, bucket_, options_, workspace);
  }

  RetryPolicy retry_policy() const override { return session_->retry_policy(); }

 private:
  const std::shared_ptr<aws::Session> session_;
  Bucket bucket_;
  const ClientOptions options_;
};

Status add_encryption(const Settings& settings, BucketOptions& bucket) {
  constexpr size_t kCustomerKeyBytes = 32;
  const std::string kms_key = settings.text("kms_key_id");
  const std::string customer_key = settings.text("sse_customer_key", {"AWS_SSE_CUSTOMER_KEY"});
  if (!kms_key.empty() && !customer_key.empty())
    return aws::permanent("`kms_key_id` cannot be combined with `sse_customer_key` or AWS_SSE_CUSTOMER_KEY",
                          "kms_key_id");
  const Str key_bytes = decode_base64(customer_key).value_or(Str());
  if (!customer_key.empty() && key_bytes.view().size() != kCustomerKeyBytes)
    return aws::permanent("`sse_customer_key` must be 32 bytes in base64", "sse_customer_key");
  // Without `encrypt`, Terraform uses neither key, and could not read an object that was written with one.
  if (!settings.flag("encrypt")) return std::nullopt;
  if (customer_key.empty()) {
    bucket.write_headers["x-amz-server-side-encryption"] = kms_key.empty() ? "AES256" : "aws:kms";
    if (!kms_key.empty()) bucket.write_headers["x-amz-server-side-encryption-aws-kms-key-id"] = kms_key;
    return std::nullopt;
  }
  bucket.read_headers = {{"x-amz-server-side-encryption-customer-algorithm", "AES256"},
                         {"x-amz-server-side-encryption-customer-key", to_base64(key_bytes.view())},
                         {"x-amz-server-side-encryption-customer-key-md5", to_base64(runtime::md5(key_bytes.view()))}};
  bucket.write_headers.insert(bucket.read_headers.begin(), bucket.read_headers.end());
  return std::nullopt;
}

std::expected<BucketOptions, Failure> bucket_options(const Settings& settings) {
  BucketOptions bucket{settings.text("bucket")};
  if (bucket.name.empty()) return std::unexpected(aws::permanent("`bucket` is required", "bucket"));
  if (bucket.name.starts_with("arn:") || bucket.name.ends_with("--x-s3"))
    return std::unexpected(aws::permanent("`bucket` cannot be an ARN or a directory bucket", "bucket"));
  if (!aws::is_word(bucket.name, "-._:"))
    return std::unexpected(aws::permanent("`bucket` is not the name of a bucket", "bucket"));
  bucket.checksums = !settings.flag("skip_s3_checksum");
  if (const std::string acl = settings.text("acl"); !acl.empty()) bucket.write_headers["x-amz-acl"] = acl;
  if (Status failure = add_encryption(settings, bucket)) return std::unexpected(*failure);
  return bucket;
}

aws::Fields object_headers(const aws::Fields& tags) {
  aws::Fields headers{{"content-type", "application/json"}};
  if (!tags.empty()) headers["x-amz-tagging"] = aws::encode_query(tags);
  return headers;
}

std::expected<Layout, Failure> configured_layout(const Settings& settings) {
  Layout layout{settings.text("key"),
                settings.has("workspace_key_prefix") ? settings.text("workspace_key_prefix") : kUsualPrefix};
  if (layout.key.empty()) return std::unexpected(aws::permanent("`key` is required", "key"));
  for (const char* name : {"key", "workspace_key_prefix"})
    if (const std::string path = settings.text(name); path.starts_with('/') || path.ends_with('/'))
      return std::unexpected(aws::permanent(fmt::format("`{}` must not start or end with `/`", name), name));
  return layout;
}

}  // namespace

std::expected<std::shared_ptr<Backend>, Failure> configure(const Settings& settings) {
  std::expected<BucketOptions, Failure> bucket = bucket_options(settings);
  if (!bucket) return std::unexpected(bucket.error());
  std::expected<Layout, Failure> layout = configured_layout(settings);
  if (!layout) return std::unexpected(layout.error());
  std::expected<std::shared_ptr<aws::Session>, Failure> session = aws::open_session(settings);
  if (!session) return std::unexpected(session.error());
  ClientOptions options{std::move(*layout), settings.text("dynamodb_table"), settings.flag("use_lockfile"),
                        object_headers(settings.text_map("state_tags")),
                        object_headers(settings.text_map("lock_tags"))};
  return std::shared_ptr<Backend>(
      std::make_shared<BucketBackend>(std::move(*session), std::move(*bucket), std::move(options)));
}

}  // namespace pravo::remote::s3
