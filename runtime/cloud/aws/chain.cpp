#include "runtime/cloud/aws/chain.h"

#include <algorithm>

#include <fmt/format.h>

#include "runtime/cloud/aws/metadata.h"
#include "runtime/cloud/aws/programs.h"
#include "runtime/cloud/aws/replies.h"
#include "runtime/cloud/aws/sso.h"
#include "runtime/support/visible.h"

namespace pravo::remote::aws {

namespace {

constexpr std::string_view kWebIdentity = "assume_role_with_web_identity";
constexpr std::string_view kNoCredentials =
    "found no AWS credentials in the arguments, the environment, a profile, or the role of a container or an instance";

std::string profile_label(const std::string& name) {
  return fmt::format("the AWS profile `{}`", runtime::visible_line(name));
}

bool has_keys(const Section& profile) { return !profile.get("aws_access_key_id").empty(); }

std::expected<Credentials, Failure> keys_of(const Section& profile, const std::string& name) {
  return checked_credentials(
      {profile.get("aws_access_key_id"), profile.get("aws_secret_access_key"), profile.get("aws_session_token")}, "",
      profile_label(name));
}

}  // namespace

Status CredentialChain::check(const Settings& settings) {
  if (const bool has_id = !settings.text("access_key").empty(); has_id == settings.text("secret_key").empty())
    return permanent("`access_key` and `secret_key` must be set together", has_id ? "access_key" : "secret_key");
  if (!settings.texts("allowed_account_ids").empty() && !settings.texts("forbidden_account_ids").empty())
    return permanent("`allowed_account_ids` and `forbidden_account_ids` cannot both be set", "forbidden_account_ids");
  if (Status failure = status_of(configured_role(settings))) return failure;
  if (Status failure = status_of(instance_url(settings, {}))) return failure;
  return settings.has(kWebIdentity) ? status_of(web_identity_role(settings)) : std::nullopt;
}

std::expected<Credentials, Failure> CredentialChain::fetch() {
  std::expected<Link, Failure> last = before_role();
  if (const Role role = configured_role(settings_).value_or({}); role.is_set()) last = of_role(role, last);
  if (!last) return std::unexpected(last.error());
  log_credentials("AWS", last->label);
  std::expected<Credentials, Failure> found = cached(*last);
  if (Status refusal = found ? check_account(*found) : std::nullopt) return std::unexpected(std::move(*refusal));
  return found;
}

std::expected<Credentials, Failure> CredentialChain::cached(const Link& link) const {
  return KeyCache::shared(settings_.environment(), link.label + link.identity).get(link.fetch);
}

std::expected<CredentialChain::Link, Failure> CredentialChain::fixed(std::string label,
                                                                     const std::expected<Credentials, Failure>& keys) {
  if (!keys) return std::unexpected(keys.error());
  return Link{std::move(label), keys->access_key + ' ' + keys->secret_key + ' ' + keys->token, [keys] { return keys; }};
}

std::expected<CredentialChain::Link, Failure> CredentialChain::of_role(
    const Role& role, const std::expected<Link, Failure>& source) const {
  if (!source) return source;
  const auto assume = [this, role, source = *source] {
    std::expected<Credentials, Failure> keys = cached(source);
    if (!keys) return keys;
    std::expected<Credentials, Failure> assumed = sts_.assume(role, *keys);
    if (assumed || assumed.error().what.find("ExpiredToken") == std::string::npos) return assumed;
    // A program need not say when its keys expire.
    KeyCache::reject_shared(*keys);
    keys = cached(source);
    return !keys ? keys : sts_.assume(role, *keys);
  };
  return Link{fmt::format("{}, then the role {}", source->label, role.parameters.at("RoleArn")),
              source->identity + sts_.transport.url_of(Service::Sts, sts_.region) + encode_query(role.parameters),
              assume};
}

CredentialChain::Link CredentialChain::of_web_identity(const Role& role) const {
  const std::string token = role.token.empty() ? expand_path(role.token_file, settings_.environment()) : role.token;
  return {"a web identity with the role " + role.parameters.at("RoleArn"),
          token + sts_.transport.url_of(Service::Sts, sts_.region) + encode_query(role.parameters),
          [this, role] { return sts_.assume_with_web_identity(role, settings_.environment()); }};
}

std::expected<CredentialChain::Link, Failure> CredentialChain::before_role() {
  const bool has_web_identity = settings_.has(kWebIdentity);
  if (!settings_.text("access_key").empty())
    return fixed("the arguments",
                 Credentials{settings_.text("access_key"), settings_.text("secret_key"), settings_.text("token")});
  // A profile in the block takes precedence over the environment.
  if (has_web_identity || settings_.text("profile").empty()) {
    if (std::expected<Link, Failure> keys = of_environment(); !has_web_identity && keys) return keys;
    const std::expected<Role, Failure> role = web_identity_role(settings_);
    if (!role) return std::unexpected(role.error());
    if (role->is_set()) return of_web_identity(*role);
  }
  const std::expected<Profiles, Failure> profiles = Profiles::load(settings_);
  if (!profiles) return std::unexpected(profiles.error());
  const std::string name = selected_profile(settings_);
  if (name.empty() && profiles->find("profile", "default") == nullptr) return of_machine({});
  return of_profile(*profiles, name.empty() ? "default" : name, {});
}

std::expected<CredentialChain::Link, Failure> CredentialChain::of_environment() const {
  const Environment& environment = settings_.environment();
  return fixed("the environment",
               checked_credentials({environment.get("AWS_ACCESS_KEY_ID", environment.get("AWS_ACCESS_KEY")),
                                    environment.get("AWS_SECRET_ACCESS_KEY", environment.get("AWS_SECRET_KEY")),
                                    environment.get("AWS_SESSION_TOKEN")},
                                   "", "the environment"));
}

// `path` has the profiles whose `source_profile` has led here.
std::expected<CredentialChain::Link, Failure> CredentialChain::of_profile(const Profiles& profiles,
                                                                          const std::string& name,
                                                                          std::vector<std::string> path) {
  const Section* profile = profiles.find("profile", name);
  if (profile == nullptr) return std::unexpected(permanent(profile_label(name) + " is not defined"));
  // A source gives its keys rather than its role, so a profile can be its own source.
  if (!path.empty() && has_keys(*profile)) return fixed(profile_label(name), keys_of(*profile, name));
  const bool is_cycle = std::ranges::count(path, name) > 0;
  path.push_back(name);
  if (is_cycle)
    return std::unexpected(permanent(runtime::visible_line(
        fmt::format("the `source_profile` settings of AWS profiles form a cycle: {}", fmt::join(path, " -> ")))));
  const Role role = profile_role(*profile);
  if (!role.is_set()) return of_profile_source(profiles, *profile, path);
  if (!profile->get("mfa_serial").empty())
    return std::unexpected(permanent(fmt::format(
        "{} has `mfa_serial`, but pravoc cannot ask for a code; use `aws configure export-credentials` to get keys",
        profile_label(name))));
  if (!profile->get("source_profile").empty() && !profile->get("credential_source").empty())
    return std::unexpected(permanent(profile_label(name) + " has both `source_profile` and `credential_source`"));
  if (!role.token_file.empty()) return of_web_identity(role);
  return of_role(role, of_profile_source(profiles, *profile, path));
}

std::expected<CredentialChain::Link, Failure> CredentialChain::of_profile_source(const Profiles& profiles,
                                                                                 const Section& profile,
                                                                                 const std::vector<std::string>& path) {
  const std::string& name = path.back();
  if (const std::string source = profile.get("source_profile"); !source.empty())
    return of_profile(profiles, source, path);
  if (has_keys(profile)) return fixed(profile_label(name), keys_of(profile, name));
  if (!profile.get("credential_source").empty()) return of_named_source(profile, name);
  const Environment& environment = settings_.environment();
  if (!profile.get("sso_session").empty() || !profile.get("sso_start_url").empty())
    return Link{"the SSO session of " + profile_label(name),
                sts_.transport.url_of(Service::Sso, "any") + encode_query(profile.values), [=, this] {
                  return sso_credentials(sts_.transport, profiles, profile, runtime::visible_line(name), environment);
                }};
  if (const std::string command = profile.get("credential_process"); !command.empty()) {
    const std::string label = "the `credential_process` of " + profile_label(name);
    return Link{label, command + (depends_on_directory(command, environment) ? environment.absolute_directory() : ""),
                [=] { return process_credentials(command, label, environment); }};
  }
  if (const std::string session = profile.get("login_session"); !session.empty())
    return Link{"`aws login` for " + profile_label(name), session,
                [=] { return login_credentials(session, name, environment); }};
  if (path.size() > 1)
    return std::unexpected(permanent(profile_label(name) + " is a `source_profile`, but has no credentials"));
  return of_machine(profile);
}

std::expected<CredentialChain::Link, Failure> CredentialChain::of_named_source(const Section& profile,
                                                                               const std::string& name) {
  const std::string source = profile.get("credential_source");
  if (source == "Environment") return of_environment();
  if (source == "Ec2InstanceMetadata") return of_instance(profile);
  if (source != "EcsContainer")
    return std::unexpected(permanent(
        fmt::format("the `credential_source` of {} must be `Environment`, `Ec2InstanceMetadata` or `EcsContainer`",
                    profile_label(name))));
  const std::expected<std::string, Failure> url = container_url(settings_.environment());
  if (!url) return std::unexpected(url.error());
  if (url->empty())
    return std::unexpected(permanent(profile_label(name) + " needs a container's credentials, but there are none"));
  return of_machine(profile);
}

std::expected<CredentialChain::Link, Failure> CredentialChain::of_machine(const Section& profile) {
  const std::expected<std::string, Failure> url = container_url(settings_.environment());
  if (!url) return std::unexpected(url.error());
  if (url->empty()) return of_instance(profile);
  return Link{"the role of the container", *url,
              [this, url] { return container_credentials(*url, settings_.environment()); }};
}

std::expected<CredentialChain::Link, Failure> CredentialChain::of_instance(const Section& profile) {
  const std::expected<std::string, Failure> url = instance_url(settings_, profile);
  if (!url) return std::unexpected(url.error());
  if (url->empty()) return std::unexpected(permanent(std::string(kNoCredentials)));
  const auto ask = [this, url] {
    std::expected<Credentials, Failure> found = instance_credentials(*url, settings_.environment(), is_instance_);
    // On a machine that is no instance, retries would only delay this error.
    if (!found && !(is_instance_ && found.error().kind == Failure::Kind::Transient))
      found.error() = permanent(fmt::format("{} ({})", kNoCredentials, found.error().what));
    return found;
  };
  return Link{"the role of the instance", *url, ask};
}

Status CredentialChain::check_account(const Credentials& credentials) const {
  const std::vector<std::string> allowed = settings_.texts("allowed_account_ids");
  const std::vector<std::string> forbidden = settings_.texts("forbidden_account_ids");
  if (allowed.empty() && forbidden.empty()) return std::nullopt;
  const std::expected<std::string, Failure> account = sts_.account_of(credentials);
  if (!account) return account.error();
  if (std::ranges::count(forbidden, *account) > 0)
    return permanent(fmt::format("the AWS account {} is in `forbidden_account_ids`", *account),
                     "forbidden_account_ids");
  if (!allowed.empty() && std::ranges::count(allowed, *account) == 0)
    return permanent(fmt::format("the AWS account {} is not in `allowed_account_ids`", *account),
                     "allowed_account_ids");
  return std::nullopt;
}

}  // namespace pravo::remote::aws
