#include "runtime/cloud/google/subject_token.h"

#include <future>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>

#include "runtime/cloud/aws/metadata.h"
#include "runtime/cloud/aws/sigv4.h"
#include "runtime/cloud/oauth/token.h"
#include "runtime/net/url.h"
#include "runtime/support/json_fields.h"
#include "runtime/support/process.h"

namespace pravo::remote::google {

namespace {

// Empty if it has expired.
std::string token_of_program(const JsonView& output) {
  if (output["success"].raw() != "true" || output["expiration_time"].number().value_or(INT64_MAX) <= oauth::now())
    return "";
  return output[output["token_type"].text().ends_with("saml2") ? "saml_response" : "id_token"].text();
}

std::expected<std::string, Failure> from_program(const JsonView& account, const Environment& environment) {
  if (environment.get("GOOGLE_EXTERNAL_ACCOUNT_ALLOW_EXECUTABLES") != "1")
    return std::unexpected(
        unusable("they run a program; to allow that, set GOOGLE_EXTERNAL_ACCOUNT_ALLOW_EXECUTABLES=1"));
  const JsonView program = account["credential_source"]["executable"];
  install::ProcessOptions options;
  const auto set = [&](std::string_view name, std::string_view value) {
    if (!value.empty()) options.variables.push_back(fmt::format("GOOGLE_EXTERNAL_ACCOUNT_{}={}", name, value));
  };
  const std::string file = program["output_file"].text();
  const std::string earlier =
      file.empty() ? "" : oauth::read_credential_file(environment, file, "`output_file`").value_or("");
  if (std::string token = token_of_program(JsonView(earlier)); !token.empty()) return token;
  set("OUTPUT_FILE", file);
  set("AUDIENCE", account["audience"].text());
  set("TOKEN_TYPE", account["subject_token_type"].text());
  set("INTERACTIVE", "0");
  set("IMPERSONATED_EMAIL",
      llvm::StringRef(account["service_account_impersonation_url"].text()).rsplit('/').second.split(':').first);
  const std::string command = program["command"].text();
  llvm::SmallVector<llvm::StringRef> words;
  llvm::SplitString(command, words);
  if (words.empty()) return std::unexpected(unusable("`executable.command` is missing"));
  std::atomic<int> stop = 0;
  options.environment = environment;
  options.directory = environment.absolute_directory();
  options.stop = &stop;
  auto running = std::async(std::launch::async, [&] {
    return install::run_process(std::vector<std::string>(words.begin(), words.end()), options);
  });
  const std::chrono::milliseconds timeout(
      std::clamp<int64_t>(program["timeout_millis"].number().value_or(30'000), 5'000, 120'000));
  if (running.wait_for(timeout) == std::future_status::timeout) stop = 1;
  const install::ProcessResult result = running.get();
  if (std::string token = token_of_program(JsonView(result.output)); result.ok() && !token.empty()) return token;
  if (stop > 0) return std::unexpected(unusable("their program timed out"));
  return std::unexpected(
      unusable(result.fault.empty() ? "their program gave no valid token; run it to see why" : result.fault));
}

std::expected<std::string, Failure> aws_region(const JsonView& source, const Environment& environment, Web& direct) {
  if (std::string region = environment.get("AWS_REGION", environment.get("AWS_DEFAULT_REGION")); !region.empty())
    return region;
  constexpr std::string_view kAction = "find the AWS region of the external account";
  WebRequest request{"GET", source["region_url"].text()};
  if (const std::string url = source["imdsv2_session_token_url"].text(); !url.empty()) {
    std::expected<std::string, Failure> token =
        oauth::ask(direct, {"PUT", url, {{"x-aws-ec2-metadata-token-ttl-seconds", "60"}}}, kAction);
    if (!token) return token;
    request.headers.emplace_back("x-aws-ec2-metadata-token", *token);
  }
  std::expected<std::string, Failure> zone = oauth::ask(direct, request, kAction);
  if (zone && !zone->empty()) zone->pop_back();
  return zone;
}

// A signed request for GetCallerIdentity, which Google then sends.
std::expected<std::string, Failure> from_aws(const JsonView& account, const Environment& environment, Web& direct) {
  const JsonView source = account["credential_source"];
  if (source["environment_id"].text() != "aws1") return std::unexpected(unusable("`environment_id` must be `aws1`"));
  std::expected<std::string, Failure> region = aws_region(source, environment, direct);
  if (!region) return region;
  std::expected<aws::Credentials, Failure> keys =
      aws::checked_credentials({environment.get("AWS_ACCESS_KEY_ID"), environment.get("AWS_SECRET_ACCESS_KEY"),
                                environment.get("AWS_SESSION_TOKEN")},
                               "", "the environment");
  if (bool has_answered = false; !keys && source["url"].exists())
    keys = aws::instance_credentials(llvm::StringRef(source["url"].text()).split("/latest/").first.str(), environment,
                                     has_answered);
  if (!keys) return std::unexpected(keys.error());
  constexpr std::string_view kRegion = "{region}";
  std::string url = source["regional_cred_verification_url"].text();
  if (const size_t at = url.find(kRegion); at != std::string::npos) url.replace(at, kRegion.size(), *region);
  aws::Fields headers{{"host", install::url_host(url)}, {"x-goog-cloud-target-resource", account["audience"].text()}};
  aws::sign({"sts", *region, "POST", "/", llvm::StringRef(url).split('?').second, "", oauth::now()}, *keys, headers);
  std::string list;
  for (const auto& [name, value] : headers)
    list += (list.empty() ? "" : ",") +
            runtime::format_text_fields({{"key", name == "authorization" ? "Authorization" : name}, {"value", value}});
  return escape_component(fmt::format(R"({{"url":{},"method":"POST","headers":[{}]}})", json_string(url), list));
}

}  // namespace

std::expected<std::string, Failure> subject_token(const JsonView& account, const Environment& environment, Web& web,
                                                  Web& direct) {
  const JsonView source = account["credential_source"];
  if (source["environment_id"].exists()) return from_aws(account, environment, direct);
  if (source["executable"].exists()) return from_program(account, environment);
  if (source["certificate"].exists())
    return std::unexpected(unusable("`credential_source.certificate` is not supported"));
  std::expected<std::string, Failure> text =
      std::unexpected(unusable("`credential_source` has neither `file` nor `url`"));
  if (const std::string path = source["file"].text(); !path.empty()) {
    text = oauth::read_credential_file(environment, path, "`credential_source.file`");
  } else if (const std::string url = source["url"].text(); !url.empty()) {
    WebRequest request{"GET", url};
    for (const std::string& name : source["headers"].names())
      request.headers.emplace_back(name, source["headers"][name].text());
    text = oauth::ask(web, request, "get the token of the external account");
  }
  if (!text) return text;
  if (const JsonView format = source["format"]; format["type"].text() == "json")
    *text = JsonView(*text)[format["subject_token_field_name"].text()].text();
  *text = llvm::StringRef(*text).trim().str();
  return text->empty() ? std::unexpected(unusable("`credential_source` gives no token")) : text;
}

}  // namespace pravo::remote::google
