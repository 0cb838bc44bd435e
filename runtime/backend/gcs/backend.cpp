#include "runtime/backend/gcs/backend.h"

#include <algorithm>
#include <filesystem>

#include <llvm/ADT/StringExtras.h>

#include "ir/base/encoding.h"
#include "ir/base/trim.h"
#include "ir/base/url_text.h"
#include "runtime/backend/gcs/state_object.h"
#include "runtime/backend/kinds/state_names.h"

namespace pravo::remote::gcs {

namespace {

class BucketBackend final : public Backend {
 public:
  BucketBackend(std::shared_ptr<Bucket> bucket, std::string prefix, Keys keys)
      : bucket_(std::move(bucket)), prefix_(std::move(prefix)), keys_(std::move(keys)) {}

  std::expected<std::vector<std::string>, Failure> workspaces() override {
    std::expected<std::vector<std::string>, Failure> names = bucket_->list(prefix_);
    if (!names) return names;
    const size_t around = prefix_.size() + kStateSuffix.size();
    std::erase_if(*names, [&](const auto& name) { return name.size() <= around || !name.ends_with(kStateSuffix); });
    for (std::string& name : *names) name = name.substr(prefix_.size(), name.size() - around);
    return names;
  }

  std::unique_ptr<Client> open(const std::string& workspace) override {
    return open_state_object(*bucket_, prefix_ + workspace, keys_);
  }

 private:
  const std::shared_ptr<Bucket> bucket_;
  const std::string prefix_;
  const Keys keys_;
};

Failure invalid(const std::string& argument, std::string_view why) {
  return {Failure::Kind::Permanent, '`' + argument + "` " + std::string(why), argument};
}

std::expected<BucketAddress, Failure> address_of(std::string bucket, std::string_view endpoint) {
  const UrlParts url = split_url(endpoint);
  if ((url.scheme != "https" && url.scheme != "http") || url.rest.empty() ||
      endpoint.find_first_of("@?# ") != std::string_view::npos)
    return std::unexpected(invalid("storage_custom_endpoint", "must be a URL such as `https://HOST/storage/v1/`"));
  std::string_view path = url.path;
  const std::string_view origin = endpoint.substr(0, endpoint.size() - path.size());
  // It is the base of relative URLs, so its last segment, as in `/storage/v1/b`, does not count.
  if (!path.ends_with("/v1")) path = path.substr(0, path.rfind('/'));
  return BucketAddress{std::string(origin), path.empty() ? "/storage/v1" : std::string(path), std::move(bucket)};
}

std::expected<Keys, Failure> keys_of(const Settings& settings) {
  Keys keys{"", settings.text("kms_encryption_key", {"GOOGLE_KMS_ENCRYPTION_KEY"})};
  const std::string given = settings.text("encryption_key", {"GOOGLE_ENCRYPTION_KEY"});
  if (given.empty()) return keys;
  if (!keys.kms.empty())
    return std::unexpected(invalid("encryption_key", "and `kms_encryption_key` cannot both be set"));
  const std::expected<std::string, Failure> file =
      oauth::read_credential_file(settings.environment(), given, "`encryption_key`");
  if (const std::optional<Str> key = decode_base64(trim(file.value_or(given)))) keys.supplied = key->view();
  if (keys.supplied.size() != 32)
    return std::unexpected(invalid("encryption_key", "must be 32 bytes in base64, or a file with them"));
  return keys;
}

google::CredentialOptions credential_options(const Settings& settings, const std::string& scope) {
  google::CredentialOptions options{settings.environment(), scope};
  options.access_token = settings.text("access_token", {"GOOGLE_OAUTH_ACCESS_TOKEN"});
  options.credentials = settings.text("credentials", {"GOOGLE_BACKEND_CREDENTIALS", "GOOGLE_CREDENTIALS"});
  options.impersonate = settings.text("impersonate_service_account", {"GOOGLE_BACKEND_IMPERSONATE_SERVICE_ACCOUNT",
                                                                      "GOOGLE_IMPERSONATE_SERVICE_ACCOUNT"});
  options.delegates = settings.texts("impersonate_service_account_delegates");
  std::string universe =
      settings.text("universe_domain", {"GOOGLE_BACKEND_UNIVERSE_DOMAIN", "GOOGLE_CLOUD_UNIVERSE_DOMAIN"});
  if (!universe.empty()) options.universe = std::move(universe);
  return options;
}

}  // namespace

std::expected<std::shared_ptr<Bucket>, Failure> open_bucket(const Settings& settings, const std::string& scope) {
  const std::string bucket = settings.text("bucket");
  if (bucket.empty()) return std::unexpected(invalid("bucket", "is required"));
  if (!std::ranges::all_of(bucket, [](char c) { return llvm::isAlnum(c) || c == '-' || c == '_' || c == '.'; }))
    return std::unexpected(invalid("bucket", "must be the name of a bucket, without `gs://` or a path"));
  google::CredentialOptions options = credential_options(settings, scope);
  if (!std::ranges::all_of(options.universe, [](char c) { return llvm::isAlnum(c) || c == '-' || c == '.'; }))
    return std::unexpected(invalid("universe_domain", "must be a domain name"));

  std::string endpoint = settings.text("storage_custom_endpoint",
                                       {"GOOGLE_BACKEND_STORAGE_CUSTOM_ENDPOINT", "GOOGLE_STORAGE_CUSTOM_ENDPOINT"});
  // Google's libraries honour this variable, so Terraform would use the emulator.
  const std::string emulator = settings.environment().get("STORAGE_EMULATOR_HOST");
  if (endpoint.empty() && !emulator.empty())
    endpoint = split_url(emulator).scheme.empty() ? "http://" + emulator : emulator;
  std::expected<BucketAddress, Failure> address =
      address_of(bucket, endpoint.empty() ? "https://storage." + options.universe : endpoint);
  if (!address) return std::unexpected(address.error());

  return std::make_shared<Bucket>(
      std::move(*address), emulator.empty() ? std::make_unique<google::Credentials>(std::move(options)) : nullptr,
      settings.environment());
}

std::expected<std::shared_ptr<Backend>, Failure> configure(const Settings& settings) {
  std::expected<std::shared_ptr<Bucket>, Failure> bucket =
      open_bucket(settings, "https://www.googleapis.com/auth/devstorage.read_write");
  if (!bucket) return std::unexpected(bucket.error());
  std::expected<Keys, Failure> keys = keys_of(settings);
  if (!keys) return std::unexpected(keys.error());
  return std::shared_ptr<Backend>(
      std::make_shared<BucketBackend>(std::move(*bucket), normal_prefix(settings.text("prefix")), std::move(*keys)));
}

}  // namespace pravo::remote::gcs
