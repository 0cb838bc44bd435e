#include "runtime/cloud/aws/chain.h"

#include <algorithm>

#include <fmt/format.h>

#include "runtime/cloud/aws/metadata.h"
#include "runtime/cloud/aws/replies.h"
#include "runtime/cloud/aws/sso.h"
#include "runtime/support/json_view.h"
#include "runtime/support/process.h"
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

Outcome<Credentials> keys_of(const Section& profile, const std::string& name) {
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
  if (Status failure = configured_role(settings).failure) return failure;
  if (Status failure = instance_url(settings, {}).failure) return failure;
  return settings.has(kWebIdentity) ? web_identity_role(settings).failure : std::nullopt;
}

Outcome<Credentials> CredentialChain::fetch() {
  Outcome<Credentials> found = before_role();
  if (const Role role = configured_role(settings_).value; !found.failure && role.is_set())
    found = sts_.assume(role, found.value);
  if (!found.failure) found.failure = check_account(found.value);
  return found;
}

Outcome<Credentials> CredentialChain::before_role() {
  const Environment& environment = settings_.environment();
  const bool has_web_identity = settings_.has(kWebIdentity);
  if (!settings_.text("access_key").empty())
    return Credentials{settings_.text("access_key"), settings_.text("secret_key"), settings_.text("token")};
  // A profile in the block takes precedence over the environment.
  if (has_web_identity || settings_.text("profile").empty()) {
    if (Outcome<Credentials> keys = of_environment(); !has_web_identity && !keys.failure) return keys;
    const Outcome<Role> role = web_identity_role(settings_);
    if (role.failure) return *role.failure;
    if (role.value.is_set()) return sts_.assume_with_web_identity(role.value, environment);
  }
  const Outcome<Profiles> profiles = Profiles::load(settings_);
  if (profiles.failure) return *profiles.failure;
  const std::string name = selected_profile(settings_);
  if (name.empty() && profiles.value.find("profile", "default") == nullptr) return of_machine({});
  return of_profile(profiles.value, name.empty() ? "default" : name, {});
}

Outcome<Credentials> CredentialChain::of_environment() const {
  const Environment& environment = settings_.environment();
  return checked_credentials({environment.get("AWS_ACCESS_KEY_ID", environment.get("AWS_ACCESS_KEY")),
                              environment.get("AWS_SECRET_ACCESS_KEY", environment.get("AWS_SECRET_KEY")),
                              environment.get("AWS_SESSION_TOKEN")},
                             "", "the environment");
}

// `path` has the profiles whose `source_profile` has led here.
Outcome<Credentials> CredentialChain::of_profile(const Profiles& profiles, const std::string& name,
                                                 std::vector<std::string> path) {
  const Section* profile = profiles.find("profile", name);
  if (profile == nullptr) return permanent(profile_label(name) + " is not defined");
  // A source gives its keys rather than its role, so a profile can be its own source.
  if (!path.empty() && has_keys(*profile)) return keys_of(*profile, name);
  const bool is_cycle = std::ranges::count(path, name) > 0;
  path.push_back(name);
  if (is_cycle)
    return permanent(runtime::visible_line(
        fmt::format("the `source_profile` settings of AWS profiles form a cycle: {}", fmt::join(path, " -> "))));
  const Role role = profile_role(*profile);
  if (!role.is_set()) return of_profile_source(profiles, *profile, path);
  if (!profile->get("mfa_serial").empty())
    return permanent(fmt::format(
        "{} has `mfa_serial`, but pravoc cannot ask for a code; use `aws configure export-credentials` to get keys",
        profile_label(name)));
  if (!profile->get("source_profile").empty() && !profile->get("credential_source").empty())
    return permanent(profile_label(name) + " has both `source_profile` and `credential_source`");
  if (!role.token_file.empty()) return sts_.assume_with_web_identity(role, settings_.environment());
  Outcome<Credentials> source = of_profile_source(profiles, *profile, path);
  return source.failure ? source : sts_.assume(role, source.value);
}

Outcome<Credentials> CredentialChain::of_profile_source(const Profiles& profiles, const Section& profile,
                                                        const std::vector<std::string>& path) {
  const std::string& name = path.back();
  if (const std::string source = profile.get("source_profile"); !source.empty())
    return of_profile(profiles, source, path);
  if (has_keys(profile)) return keys_of(profile, name);
  if (!profile.get("credential_source").empty()) return of_named_source(profile, name);
  if (!profile.get("sso_session").empty() || !profile.get("sso_start_url").empty())
    return sso_credentials(sts_.transport, profiles, profile, runtime::visible_line(name), settings_.environment());
  if (const std::string command = profile.get("credential_process"); !command.empty()) return of_process(command, name);
  if (!profile.get("login_session").empty())
    return permanent(
        fmt::format("{} has `login_session`, which is not supported; use `aws configure "
                    "export-credentials` as the `credential_process` of another profile",
                    profile_label(name)));
  if (path.size() > 1) return permanent(profile_label(name) + " is a `source_profile`, but has no credentials");
  return of_machine(profile);
}

Outcome<Credentials> CredentialChain::of_named_source(const Section& profile, const std::string& name) {
  const std::string source = profile.get("credential_source");
  if (source == "Environment") return of_environment();
  if (source == "Ec2InstanceMetadata") return of_instance(profile);
  if (source != "EcsContainer")
    return permanent(
        fmt::format("the `credential_source` of {} must be `Environment`, `Ec2InstanceMetadata` or `EcsContainer`",
                    profile_label(name)));
  const Outcome<std::string> url = container_url(settings_.environment());
  if (url.failure) return *url.failure;
  if (url.value.empty()) return permanent(profile_label(name) + " needs a container's credentials, but there are none");
  return container_credentials(url.value, settings_.environment());
}

// Neither the command nor what it prints is quoted, since both may hold secrets.
Outcome<Credentials> CredentialChain::of_process(const std::string& command, const std::string& profile_name) const {
  const std::string label = "the `credential_process` of " + profile_label(profile_name);
  install::ProcessOptions options;
  options.environment = settings_.environment();
  options.directory = settings_.environment().absolute_directory();
  options.may_prompt = true;
  const install::ProcessResult result = install::run_process({"/bin/sh", "-c", command}, options);
  if (!result.fault.empty()) return permanent(fmt::format("cannot run {}: {}", label, result.fault));
  if (!result.ok())
    return permanent(fmt::format("{} failed with exit code {}; run it to see why", label, result.exit_code));
  if (JsonView(result.output)["Version"].text() != "1")
    return permanent(label + " did not print a JSON object with `Version` 1");
  return parse_credentials(result.output, "SessionToken", label);
}

Outcome<Credentials> CredentialChain::of_machine(const Section& profile) {
  const Outcome<std::string> url = container_url(settings_.environment());
  if (url.failure) return *url.failure;
  return url.value.empty() ? of_instance(profile) : container_credentials(url.value, settings_.environment());
}

Outcome<Credentials> CredentialChain::of_instance(const Section& profile) {
  const Outcome<std::string> url = instance_url(settings_, profile);
  if (url.failure) return *url.failure;
  if (url.value.empty()) return permanent(std::string(kNoCredentials));
  Outcome<Credentials> found = instance_credentials(url.value, settings_.environment());
  // On a machine that is no instance, retries would only delay this error.
  if (found.failure && !is_instance_) return permanent(fmt::format("{} ({})", kNoCredentials, found.failure->what));
  is_instance_ = true;
  return found;
}

Status CredentialChain::check_account(const Credentials& credentials) const {
  const std::vector<std::string> allowed = settings_.texts("allowed_account_ids");
  const std::vector<std::string> forbidden = settings_.texts("forbidden_account_ids");
  if (allowed.empty() && forbidden.empty()) return std::nullopt;
  const Outcome<std::string> account = sts_.account_of(credentials);
  if (account.failure) return account.failure;
  if (std::ranges::count(forbidden, account.value) > 0)
    return permanent(fmt::format("the AWS account {} is in `forbidden_account_ids`", account.value),
                     "forbidden_account_ids");
  if (!allowed.empty() && std::ranges::count(allowed, account.value) == 0)
    return permanent(fmt::format("the AWS account {} is not in `allowed_account_ids`", account.value),
                     "allowed_account_ids");
  return std::nullopt;
}

}  // namespace pravo::remote::aws
