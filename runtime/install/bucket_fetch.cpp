#include "runtime/install/bucket_fetch.h"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include <fmt/format.h>

#include "runtime/backend/gcs/backend.h"
#include "runtime/backend/gcs/bucket.h"
#include "runtime/backend/s3/bucket.h"
#include "runtime/install/bucket_source.h"
#include "runtime/net/retry.h"
#include "runtime/support/file_io.h"
#include "runtime/support/parallel.h"
#include "runtime/support/visible.h"

namespace pravo::install {

namespace {

// Each function makes one attempt, and any thread may call it.
struct BucketReader {
  std::function<std::expected<std::vector<std::string>, remote::Failure>(const std::string& prefix)> list;
  std::function<std::expected<std::string, remote::Failure>(const std::string& key, const std::string& version)> read;
};

std::expected<BucketReader, remote::Failure> open_s3_reader(const ModuleSource& module, const BucketSource& source) {
  const auto text = [](const std::string& given) { return given.empty() ? Value() : Value::string(given); };
  const Value settings = Value::object({{Str("access_key"), text(module.parameter("aws_access_key_id"))},
                                        {Str("profile"), text(module.parameter("aws_profile"))},
                                        {Str("region"), text(source.region)},
                                        {Str("secret_key"), text(module.parameter("aws_access_key_secret"))},
                                        {Str("skip_region_validation"), Value::boolean(true)},
                                        {Str("token"), text(module.parameter("aws_access_token"))}});
  const auto session = remote::aws::open_store_session({settings, Environment()}, source.store);
  if (!session) return std::unexpected(session.error());
  const auto bucket = std::make_shared<remote::s3::Bucket>(*session, remote::s3::BucketOptions{source.bucket});
  return BucketReader{
      [bucket](const std::string& prefix) { return bucket->list(prefix); },
      [bucket](const std::string& key, const std::string& version) { return bucket->download(key, version); }};
}

std::expected<BucketReader, remote::Failure> open_gcs_reader(const BucketSource& source) {
  const auto opened =
      remote::gcs::open_bucket({Value::object({{Str("bucket"), Value::string(source.bucket)}}), Environment()},
                               "https://www.googleapis.com/auth/devstorage.read_only");
  if (!opened) return std::unexpected(opened.error());
  const std::shared_ptr<remote::gcs::Bucket>& bucket = *opened;
  return BucketReader{
      [bucket](const std::string& prefix) { return bucket->list_below(prefix, ""); },
      [bucket](const std::string& key, const std::string& version) { return bucket->download(key, version); }};
}

// Object names are arbitrary text. No link is ever created here, so only `..` can lead out.
bool is_safe_object_name(const std::string& name) {
  return ("/" + name + "/").find("/../") == std::string::npos && name.find('\0') == std::string::npos;
}

class BucketDownload {
 public:
  BucketDownload(const ModuleSource& module, const std::atomic<int>* stop)
      : source_(parse_bucket_source(module)), fault_(source_.fault), stop_(stop) {
    if (!fault_.empty()) return;
    std::expected<BucketReader, remote::Failure> reader =
        module.getter == "s3" ? open_s3_reader(module, source_) : open_gcs_reader(source_);
    if (reader)
      reader_ = std::move(*reader);
    else
      fault_ = reader.error().what;
  }

  std::string object(const std::string& file) const {
    return fault_.empty() ? write(source_.key, source_.version, file) : fault_;
  }

  std::string prefix(const std::string& directory) const {
    if (!fault_.empty()) return fault_;
    if (!source_.version.empty()) return "a version or a generation applies only to an archive, not to a directory";
    // With the slash, `network` does not include `network-old/`.
    const std::string prefix = source_.key.empty() || source_.key.ends_with('/') ? source_.key : source_.key + "/";
    auto keys = retried([&] { return reader_.list(prefix); });
    if (!keys) return keys.error().what;
    // Consoles create an empty object for each folder.
    std::erase_if(*keys, [&](const std::string& key) { return key.ends_with('/') || !key.starts_with(prefix); });
    if (keys->empty())
      return fmt::format("the bucket has no objects below `{}`; for an archive of another name, add `?archive=zip`",
                         runtime::visible_line(prefix));
    for (const std::string& key : *keys)
      if (!is_safe_object_name(key.substr(prefix.size())))
        return fmt::format("the object `{}` would be outside the module's directory", runtime::visible_line(key));
    std::vector<std::string> faults(keys->size());
    std::atomic<bool> failed = false;
    run_parallel(faults.size(), kConcurrentObjects, [&](size_t i) {
      if (!failed) faults[i] = write((*keys)[i], "", directory + "/" + (*keys)[i].substr(prefix.size()));
      if (!faults[i].empty()) failed = true;
    });
    std::erase(faults, "");
    return faults.empty() ? "" : faults.front();
  }

 private:
  static constexpr unsigned kConcurrentObjects = 8;

  template <class Request>
  auto retried(Request request) const -> decltype(request()) {
    return remote::with_retries({.attempts = 3}, [&]() -> decltype(request()) {
      if (stop_ != nullptr && *stop_ != 0)
        return std::unexpected(remote::Failure{remote::Failure::Kind::Permanent, "interrupted"});
      return request();
    });
  }

  std::string write(const std::string& key, const std::string& version, const std::string& file) const {
    const std::expected<std::string, remote::Failure> data = retried([&] { return reader_.read(key, version); });
    if (!data) return data.error().what;
    std::error_code ignored;  // the write reports it
    std::filesystem::create_directories(std::filesystem::path(file).parent_path(), ignored);
    runtime::WriteOptions options;
    options.new_mode = 0644;
    options.durable = false;
    return runtime::visible_line(runtime::write_file_atomic(file, *data, options).error_or({}).what);
  }

  const BucketSource source_;
  std::string fault_;
  const std::atomic<int>* stop_;
  BucketReader reader_;
};

}  // namespace

std::string download_bucket_object(const ModuleSource& module, const std::string& file, const std::atomic<int>* stop) {
  return BucketDownload(module, stop).object(file);
}

std::string download_bucket_prefix(const ModuleSource& module, const std::string& directory,
                                   const std::atomic<int>* stop) {
  return BucketDownload(module, stop).prefix(directory);
}

}  // namespace pravo::install
