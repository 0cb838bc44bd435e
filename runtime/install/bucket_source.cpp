#include "runtime/install/bucket_source.h"

#include <algorithm>
#include <array>
#include <optional>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <llvm/ADT/StringRef.h>

#include "runtime/cloud/aws/replies.h"
#include "runtime/net/http.h"
#include "runtime/net/url.h"

namespace pravo::install {

namespace {

struct AwsHost {
  std::string bucket;  // empty: it is in the path
  std::string region;  // empty: the host names none
};

// `[BUCKET.]s3[-REGION|[.dualstack].REGION].amazonaws.com[.cn]`
std::optional<AwsHost> parse_aws_host(const std::string& host) {
  const std::string dotted = "." + host;
  llvm::StringRef rest(dotted);
  if (!rest.consume_back("amazonaws.com") && !rest.consume_back("amazonaws.com.cn")) return std::nullopt;
  const size_t after_dot = std::max(rest.rfind(".s3.") + 1, rest.rfind(".s3-") + 1);
  if (after_dot == 0 || rest.take_back() != ".") return std::nullopt;
  llvm::StringRef region = rest.drop_front(after_dot + 3).rtrim('.');
  region.consume_front("dualstack.");
  // Such as a VPC endpoint, which is used as it is written.
  if (region.contains('.')) return std::nullopt;
  return AwsHost{rest.take_front(after_dot).trim('.').str(), region.str()};
}

// Ignoring one of these would install another version, or use other credentials, than the author means.
std::string misspelt_parameter(const ModuleSource& module) {
  if (module.url.find("&aws_") != std::string::npos) return "the first parameter must follow `?`, not `&`";
  constexpr std::array<std::string_view, 4> kCredentials{"aws_access_key_id", "aws_access_key_secret",
                                                         "aws_access_token", "aws_profile"};
  for (const auto& [name, value] : module.parameters()) {
    if (name == "versionId") return "the parameter for the version of an object is `version`, not `versionId`";
    if (name.starts_with("aws_") && std::ranges::count(kCredentials, name) == 0)
      return fmt::format("a parameter that starts with `aws_` must be one of `{}`", fmt::join(kCredentials, "`, `"));
  }
  return {};
}

void parse_s3_source(const ModuleSource& module, const std::string& host, BucketSource& out) {
  const std::string path = module.url_path();
  const std::optional<AwsHost> aws = parse_aws_host(host);
  const bool is_in_host = aws && !aws->bucket.empty();
  const auto [first, rest] = llvm::StringRef(path).split('/');
  out.bucket = is_in_host ? aws->bucket : first.str();
  out.key = is_in_host ? path : rest.str();
  if (!aws) out.store = url_scheme(module.url) + "://" + url_host(module.url);
  out.region = aws && !aws->region.empty() ? aws->region : module.parameter("region");
  if (out.region.empty()) out.region = "us-east-1";
  out.version = module.parameter("version");
  if (module.parameter("aws_access_key_id").empty() != module.parameter("aws_access_key_secret").empty())
    out.fault = "`aws_access_key_id` and `aws_access_key_secret` must be given together";
  if (std::string fault = misspelt_parameter(module); !fault.empty()) out.fault = std::move(fault);
}

void parse_gcs_source(const ModuleSource& module, const std::string& host, BucketSource& out) {
  const std::string path = module.url_path();
  llvm::StringRef rest(path);
  if (!host.ends_with(".googleapis.com") || !rest.consume_front("storage/")) {
    out.fault = "a GCS source must have the form `gcs::https://www.googleapis.com/storage/v1/BUCKET/PATH`";
    return;
  }
  const auto [bucket, key] = rest.split('/').second.split('/');
  out.bucket = bucket.str();
  out.key = key.str();
  out.version = llvm::StringRef(module.package()).split('#').second.str();
  if (out.version.find_first_not_of("0123456789") != std::string::npos)
    out.fault = "the generation after `#` must be a number";
}

}  // namespace

BucketSource parse_bucket_source(const ModuleSource& module) {
  BucketSource out;
  const std::string host = comparable_host(url_host(module.url));
  const std::string scheme = url_scheme(module.url);
  if (scheme != "https" && scheme != "http")
    out.fault = "a bucket's source must be an HTTP URL, as in `s3::https://s3.amazonaws.com/BUCKET/PATH`";
  else if (module.getter == "s3")
    parse_s3_source(module, host, out);
  else
    parse_gcs_source(module, host, out);
  if (out.fault.empty() && (!remote::aws::is_word(out.bucket, "-._") || out.bucket.starts_with('.')))
    out.fault = "the source does not name a valid bucket";
  return out;
}

}  // namespace pravo::install
