#include "runtime/cloud/aws/sts.h"

#include <fmt/format.h>

#include "ir/base/duration.h"
#include "ir/base/trim.h"
#include "runtime/cloud/aws/replies.h"
#include "runtime/net/xml.h"
#include "runtime/support/visible.h"

namespace pravo::remote::aws {

namespace {

// `prefix` is that of the older arguments, some of which have one.
Fields role_parameters(const Settings& block, const std::string& prefix) {
  Fields out{{"RoleArn", block.text("role_arn")},
             {"RoleSessionName", block.text("session_name")},
             {"ExternalId", block.text("external_id")},
             {"SourceIdentity", block.text("source_identity")},
             {"Policy", std::string(trim(block.text(prefix + "policy")))}};
  std::erase_if(out, [](const auto& field) { return field.second.empty(); });
  size_t count = 0;
  for (const std::string& arn : block.texts(prefix + "policy_arns"))
    out[fmt::format("PolicyArns.member.{}.arn", ++count)] = arn;
  count = 0;
  for (const auto& [key, value] : block.text_map(prefix + "tags")) {
    out[fmt::format("Tags.member.{}.Key", ++count)] = key;
    out[fmt::format("Tags.member.{}.Value", count)] = value;
  }
  count = 0;
  for (const std::string& key : block.texts(prefix + "transitive_tag_keys"))
    out[fmt::format("TransitiveTagKeys.member.{}", ++count)] = key;
  return out;
}

std::expected<Role, Failure> role_of_block(const Settings& settings, const std::string& name) {
  const Settings block = settings.nested(name);
  Role role{role_parameters(block, "")};
  const std::string duration = block.text("duration");
  if (duration.empty()) return role;
  const auto length = parse_timeout(duration);
  if (!length || *length < std::chrono::minutes(15) || *length > std::chrono::hours(12))
    return std::unexpected(permanent(fmt::format("`{}.duration` must be between `15m` and `12h`", name), name));
  role.parameters["DurationSeconds"] = std::to_string(length->count() / 1000);
  return role;
}

// The element `OPERATIONResult` of the answer.
std::expected<XmlElement, Failure> call_sts(const Sts& sts, const std::string& operation, Fields parameters,
                                            const Credentials* credentials, std::string_view action) {
  parameters["Action"] = operation;
  parameters["Version"] = "2011-06-15";
  const std::string form = encode_query(parameters);
  const Request request{.service = Service::Sts,
                        .method = "POST",
                        .headers = {{"content-type", "application/x-www-form-urlencoded"}},
                        .body = form};
  const std::expected<std::string, Failure> body = sts.transport.fetch(request, sts.region, credentials, action);
  if (!body) return std::unexpected(body.error());
  const std::expected<XmlElement, Failure> root = parse_xml(*body);
  if (!root) return std::unexpected(root.error());
  const XmlElement* result = root->child(operation + "Result");
  if (result == nullptr)
    return std::unexpected(permanent(fmt::format("cannot {}: the answer is not one of STS", action)));
  return *result;
}

std::expected<Credentials, Failure> assume_by(const Sts& sts, const std::string& operation, Fields parameters,
                                              const Credentials* source) {
  parameters.emplace("RoleSessionName", fmt::format("pravoc-{}", seconds_now()));
  const std::string action = fmt::format("assume the role `{}`", runtime::visible_line(parameters["RoleArn"]));
  const std::expected<XmlElement, Failure> result = call_sts(sts, operation, std::move(parameters), source, action);
  if (!result) return std::unexpected(result.error());
  const XmlElement* keys = result->child("Credentials");
  if (keys == nullptr)
    return std::unexpected(permanent(fmt::format("cannot {}: the answer has no credentials", action)));
  return checked_credentials(
      {keys->text_of("AccessKeyId"), keys->text_of("SecretAccessKey"), keys->text_of("SessionToken")},
      keys->text_of("Expiration"), "STS");
}

}  // namespace

std::expected<Role, Failure> configured_role(const Settings& settings) {
  Role older{role_parameters(settings, "assume_role_")};
  if (const auto seconds = settings.number("assume_role_duration_seconds"))
    older.parameters["DurationSeconds"] = std::to_string(*seconds);
  if (!settings.has("assume_role")) return older.parameters.contains("RoleArn") ? older : Role();
  if (older.is_set())
    return std::unexpected(
        permanent("`assume_role` cannot be combined with `role_arn` and the other older arguments", "assume_role"));
  std::expected<Role, Failure> role = role_of_block(settings, "assume_role");
  if (role && !role->parameters.contains("RoleArn"))
    return std::unexpected(permanent("`assume_role.role_arn` is required", "assume_role"));
  return role;
}

std::expected<Role, Failure> web_identity_role(const Settings& settings) {
  const std::string name = "assume_role_with_web_identity";
  std::expected<Role, Failure> found = role_of_block(settings, name);
  if (!found) return found;
  Role& role = *found;
  const Settings block = settings.nested(name);
  if (!block.text("web_identity_token").empty() && !block.text("web_identity_token_file").empty())
    return std::unexpected(permanent("`web_identity_token` and `web_identity_token_file` cannot both be set", name));
  role.token_file = block.text("web_identity_token_file", {"AWS_WEB_IDENTITY_TOKEN_FILE"});
  role.token = block.text("web_identity_token");
  if (role.token.empty() && role.token_file.empty() && settings.has(name))
    role.token = settings.environment().get("AWS_WEB_IDENTITY_TOKEN");
  const bool has_token = !role.token.empty() || !role.token_file.empty();
  if (!has_token && !settings.has(name)) return Role();
  if (!has_token)
    return std::unexpected(permanent("`web_identity_token` or `web_identity_token_file` is required", name));
  role.parameters["RoleArn"] = block.text("role_arn", {"AWS_ROLE_ARN"});
  if (const std::string session = block.text("session_name", {"AWS_ROLE_SESSION_NAME"}); !session.empty())
    role.parameters["RoleSessionName"] = session;
  if (role.parameters["RoleArn"].empty())
    return std::unexpected(
        permanent("a web identity needs `role_arn` or AWS_ROLE_ARN", settings.has(name) ? name : ""));
  return found;
}

Role profile_role(const Section& profile) {
  if (profile.get("role_arn").empty()) return {};
  Role role{{{"RoleArn", profile.get("role_arn")},
             {"RoleSessionName", profile.get("role_session_name")},
             {"ExternalId", profile.get("external_id")},
             {"DurationSeconds", profile.get("duration_seconds")}}};
  std::erase_if(role.parameters, [](const auto& field) { return field.second.empty(); });
  role.token_file = profile.get("web_identity_token_file");
  return role;
}

std::expected<Credentials, Failure> Sts::assume(const Role& role, const Credentials& source) const {
  return assume_by(*this, "AssumeRole", role.parameters, &source);
}

std::expected<Credentials, Failure> Sts::assume_with_web_identity(const Role& role,
                                                                  const Environment& environment) const {
  std::expected<std::string, Failure> token = role.token;
  if (role.token.empty()) token = read_named_file(role.token_file, "the file of the web identity token", environment);
  if (!token) return std::unexpected(token.error());
  Fields parameters = role.parameters;
  parameters.erase("ExternalId");
  transport.conceal(parameters["WebIdentityToken"] = trim(*token));
  return assume_by(*this, "AssumeRoleWithWebIdentity", std::move(parameters), nullptr);
}

std::expected<std::string, Failure> Sts::account_of(const Credentials& credentials) const {
  const std::expected<XmlElement, Failure> result =
      call_sts(*this, "GetCallerIdentity", {}, &credentials, "find the AWS account");
  if (!result) return std::unexpected(result.error());
  std::string account = result->text_of("Account");
  if (!is_word(account, "-"))
    return std::unexpected(permanent("cannot find the AWS account: the answer of STS names none"));
  return account;
}

}  // namespace pravo::remote::aws
