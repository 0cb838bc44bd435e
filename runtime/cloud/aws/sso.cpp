#include "runtime/cloud/aws/sso.h"

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>
#include <llvm/Support/SHA1.h>

#include "ir/value/json_codec.h"
#include "runtime/cloud/aws/replies.h"
#include "runtime/cloud/aws/sigv4.h"
#include "runtime/support/file_io.h"
#include "runtime/support/json_fields.h"
#include "runtime/support/json_view.h"
#include "runtime/support/utc.h"

namespace pravo::remote::aws {

namespace {

// The object `json` with some members replaced. The AWS CLI needs the others.
std::string with_members(std::string_view json, const Fields& changed) {
  std::string out;
  const auto begin_member = [&](std::string_view name) {
    out += out.empty() ? '{' : ',';
    append_json_string(out, name, false);
    out += ':';
  };
  JsonReader reader(json);
  runtime::read_members(reader, [&](std::string_view name) {
    const std::string_view value = runtime::read_raw(reader, json);
    if (changed.contains(std::string(name))) return;
    begin_member(name);
    out += value;
  });
  for (const auto& [name, value] : changed) {
    begin_member(name);
    append_json_string(out, value, false);
  }
  return out + "}";
}

std::expected<std::string, Failure> refresh_sso_token(Transport& transport, const std::string& region,
                                                      const std::string& path, std::string_view cached) {
  const std::string refresh_token = JsonView(cached)["refreshToken"].text();
  const std::string client_secret = JsonView(cached)["clientSecret"].text();
  if (refresh_token.empty() || client_secret.empty()) return std::unexpected(permanent("the SSO session has expired"));
  transport.conceal(refresh_token);
  transport.conceal(client_secret);
  const std::string body = runtime::format_text_fields({{"clientId", JsonView(cached)["clientId"].text()},
                                                        {"clientSecret", client_secret},
                                                        {"grantType", "refresh_token"},
                                                        {"refreshToken", refresh_token}});
  const Request request{.service = Service::SsoOidc,
                        .method = "POST",
                        .path = "/token",
                        .headers = {{"content-type", "application/json"}},
                        .body = body};
  const std::expected<std::string, Failure> answer = transport.fetch(request, region, nullptr, "refresh the SSO token");
  if (!answer) return std::unexpected(answer.error());
  std::string token = JsonView(*answer)["accessToken"].text();
  if (token.empty()) return std::unexpected(permanent("cannot refresh the SSO token: the answer has no token"));
  const auto lifetime = std::chrono::seconds(JsonView(*answer)["expiresIn"].number().value_or(0));
  Fields changed{{"accessToken", token},
                 {"expiresAt", runtime::format_utc(std::chrono::system_clock::now() + lifetime)}};
  if (std::string next = JsonView(*answer)["refreshToken"].text(); !next.empty())
    changed["refreshToken"] = std::move(next);
  // The token serves this run even if the cache is read-only.
  std::ignore = runtime::write_file_atomic(path, with_members(cached, changed));
  return token;
}

std::expected<std::string, Failure> sso_token(Transport& transport, const std::string& region,
                                              const std::string& cache_key, const Environment& environment) {
  constexpr int64_t kRefreshMargin = 300;
  const std::string name = llvm::toHex(llvm::SHA1::hash(llvm::arrayRefFromStringRef(cache_key)), true);
  const std::string path = expand_path(fmt::format("~/.aws/sso/cache/{}.json", name), environment);
  const auto file = runtime::read_file_or_empty(path);
  if (!file) return std::unexpected(permanent(file.error().what));
  const std::string& cached = *file;
  std::string token = JsonView(cached)["accessToken"].text();
  if (token.empty()) return std::unexpected(permanent("there is no cached SSO token"));
  transport.conceal(token);
  const int64_t left = parse_time(JsonView(cached)["expiresAt"].text()).value_or(0) - seconds_now();
  if (left > kRefreshMargin) return token;
  std::expected<std::string, Failure> fresh = refresh_sso_token(transport, region, path, cached);
  if (!fresh && left > 0) return token;
  return fresh;
}

}  // namespace

std::expected<Credentials, Failure> sso_credentials(Transport& transport, const Profiles& profiles,
                                                    const Section& profile, const std::string& profile_name,
                                                    const Environment& environment) {
  const std::string session_name = profile.get("sso_session");
  const Section* session = session_name.empty() ? &profile : profiles.find("sso-session", session_name);
  if (session == nullptr)
    return std::unexpected(
        permanent(fmt::format("the `sso_session` of the AWS profile `{}` is not defined", profile_name)));
  const std::string region = session->get("sso_region");
  const std::string start_url = session->get("sso_start_url");
  const Fields query{{"account_id", profile.get("sso_account_id")}, {"role_name", profile.get("sso_role_name")}};
  if (!is_word(region, "-") || start_url.empty() || query.at("account_id").empty() || query.at("role_name").empty())
    return std::unexpected(permanent(
        fmt::format("the AWS profile `{}` needs `sso_start_url`, `sso_region`, `sso_account_id` and `sso_role_name`",
                    profile_name)));
  const auto with_advice = [&](Failure failure) {
    if (failure.kind != Failure::Kind::Transient)
      failure.what += fmt::format("; run `aws sso login --profile {}`", profile_name);
    return failure;
  };
  const std::expected<std::string, Failure> token =
      sso_token(transport, region, session_name.empty() ? start_url : session_name, environment);
  if (!token) return std::unexpected(with_advice(token.error()));
  transport.conceal(*token);
  const Request request{.service = Service::Sso,
                        .method = "GET",
                        .path = "/federation/credentials",
                        .query = query,
                        .headers = {{"x-amz-sso_bearer_token", *token}}};
  const std::expected<std::string, Failure> answer =
      transport.fetch(request, region, nullptr, "get the credentials of the SSO role");
  if (!answer) return std::unexpected(with_advice(answer.error()));
  const JsonView role = JsonView(*answer)["roleCredentials"];
  Credentials keys{role["accessKeyId"].text(), role["secretAccessKey"].text(), role["sessionToken"].text()};
  if (const int64_t milliseconds = role["expiration"].number().value_or(0); milliseconds > 0)
    keys.expires = milliseconds / 1000;
  return checked_credentials(std::move(keys), "", "the SSO portal");
}

}  // namespace pravo::remote::aws
