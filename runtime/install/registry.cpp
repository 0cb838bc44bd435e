// The provider registry protocol. An archive must match SHA256SUMS, which one of the provider's keys must have signed.
#include <algorithm>
#include <cctype>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>
#include <llvm/Support/Regex.h>
#include <nlohmann/json.hpp>

#include "ir/base/text_encoding.h"
#include "runtime/install/sources.h"

namespace pravo::install {

namespace {

using Json = nlohmann::json;

std::string text_of(const Json& json, const char* name) {
  auto at = json.find(name);
  return at != json.end() && at->is_string() ? at->get<std::string>() : std::string();
}

// The platforms that a version is made for, by the list of versions.
std::string platforms_of(const Json& versions, const std::string& version) {
  std::string out;
  for (const Json& entry : versions) {
    if (!entry.is_object() || text_of(entry, "version") != version || !entry.contains("platforms")) continue;
    for (const Json& platform : entry["platforms"])
      if (platform.is_object())
        out += fmt::format("{}{}_{}", out.empty() ? "" : ", ", text_of(platform, "os"), text_of(platform, "arch"));
  }
  return out;
}

std::vector<SigningKey> signing_keys_of(const Json& package) {
  std::vector<SigningKey> keys;
  const Json all = package.value("signing_keys", Json());
  for (const Json& key : all.is_object() ? all.value("gpg_public_keys", Json()) : Json())
    keys.push_back({text_of(key, "ascii_armor"), text_of(key, "trust_signature")});
  return keys;
}

// OpenTofu's registry lists the checksums of every platform's package. No signature covers them.
void add_unsigned_hashes(const Json& package, std::vector<std::string>& hashes) {
  static const llvm::Regex kHash("^(h1|zh):[A-Za-z0-9+/=]+$");
  for (const Json& platform : package.value("packages", Json()))
    for (const Json& hash : platform.is_object() ? platform.value("hashes", Json()) : Json())
      if (hash.is_string() && kHash.match(hash.get<std::string>())) hashes.push_back(hash.get<std::string>());
}

class RegistrySource : public ProviderSource {
 public:
  explicit RegistrySource(Services& services) : services_(services) {}

  std::expected<std::vector<Version>, SourceFault> versions(const ProviderAddress& address) override {
    std::string from;
    const std::expected<Json, SourceFault> answer = get(address, "versions", from);
    if (!answer) return std::unexpected(answer.error());
    const Json& json = *answer;
    keep_warnings(address, json.value("warnings", Json::array()));
    std::vector<Version> found;
    const Json versions = json.value("versions", Json::array());
    for (const Json& entry : versions)
      if (entry.is_object())
        if (auto version = parse_version(text_of(entry, "version"))) found.push_back(std::move(*version));
    return found;
  }

  std::expected<PackageOffer, SourceFault> package(const ProviderAddress& address, const Version& version,
                                                   const std::string& platform) override {
    const size_t line = platform.find('_');
    const std::string system = platform.substr(0, line);
    const std::string processor = platform.substr(line + 1);
    std::string from;
    const std::string path = fmt::format("{}/download/{}/{}", version.to_string(), system, processor);
    const std::expected<Json, SourceFault> answer = get(address, path, from);
    if (!answer && answer.error().kind == SourceFault::Kind::Unknown)
      return std::unexpected(explain_platform(address, version, fmt::format("{}_{}", system, processor)));
    if (!answer) return std::unexpected(answer.error());
    const Json& json = *answer;
    auto failed = [&](std::string text) {
      return std::unexpected(
          SourceFault{SourceFault::Kind::Failed, fmt::format("the registry `{}` {}", address.host, std::move(text))});
    };
    if (text_of(json, "os") != system || text_of(json, "arch") != processor)
      return failed(fmt::format("returned the package for {}_{}", text_of(json, "os"), text_of(json, "arch")));
    if (!speaks_our_protocol(json))
      return failed(
          "reports that this version supports neither plugin protocol 5 nor 6, so it is too old or too new for pravoc");
    PackageOffer offer;
    offer.kind = PackageOffer::Kind::ArchiveUrl;
    offer.place = resolve_url(from, text_of(json, "download_url"));
    offer.sha256 = llvm::StringRef(text_of(json, "shasum")).lower();
    if (offer.sha256.size() != 64 || offer.place == from) return failed("did not return a package URL and checksum");

    HttpRequest request;
    request.url = resolve_url(from, text_of(json, "shasums_url"));
    request.use_netrc = true;
    request.only_https = false;
    const HttpAnswer sums = services_.http().get(request);
    if (!sums.ok()) return failed(fmt::format("did not return a checksum list: {}", sums.why()));
    const std::string_view list = without_byte_order_mark(sums.body);
    if (!read_sums(list, text_of(json, "filename"), offer))
      return failed("returned a checksum that is not in its checksum list" + encoding_note(list));
    // Without a URL there is no signature, which the policy may allow.
    HttpAnswer signature;
    if (const std::string url = text_of(json, "shasums_signature_url"); !url.empty()) {
      request.url = resolve_url(from, url);
      signature = services_.http().get(request);
      if (!signature.ok()) return failed(fmt::format("did not return the checksums' signature: {}", signature.why()));
    }
    const Settings& settings = services_.settings();
    const SignaturePolicy policy = signature_policy(settings.dialect, address.host, settings.environment);
    if (policy.allow_unsigned) add_unsigned_hashes(json, offer.all_hashes);
    auto signer = verify_checksums(sums.body, signature.body, signing_keys_of(json), policy);
    if (!signer) return std::unexpected(SourceFault{.text = signer.error(), .bad_signature = true});
    offer.signer = std::move(*signer);
    return offer;
  }

  std::vector<std::string> warnings(const ProviderAddress& address) override {
    const std::lock_guard lock(mutex_);
    return warnings_[address];
  }

 private:
  void keep_warnings(const ProviderAddress& address, const Json& list) {
    const std::lock_guard lock(mutex_);
    for (const Json& warning : list)
      if (warning.is_string()) warnings_[address].push_back(warning.get<std::string>());
  }

  static bool speaks_our_protocol(const Json& json) {
    const Json protocols = json.value("protocols", Json::array());
    return protocols.empty() || std::any_of(protocols.begin(), protocols.end(), [](const Json& protocol) {
             if (!protocol.is_string()) return false;
             const std::string text = protocol.get<std::string>();
             return text == "5" || text == "6" || text.starts_with("5.") || text.starts_with("6.");
           });
  }

  // Lines of a checksum, blanks and a file's name.
  static bool read_sums(std::string_view text, std::string_view filename, PackageOffer& offer) {
    bool listed = false;
    while (!text.empty()) {
      const size_t end = std::min(text.find_first_of("\r\n"), text.size());
      const llvm::StringRef line = llvm::StringRef(text.substr(0, end)).trim();
      text.remove_prefix(std::min(end + 1, text.size()));
      const std::string sum = line.take_while(llvm::isHexDigit).lower();
      const llvm::StringRef name = line.drop_front(sum.size());
      if (sum.size() != 64 || name.empty() || !llvm::isSpace(name[0])) continue;
      listed |= name.ltrim(" \t*") == llvm::StringRef(filename) && sum == offer.sha256;
      offer.all_hashes.push_back("zh:" + sum);
    }
    return listed;
  }

  SourceFault explain_platform(const ProviderAddress& address, const Version& version, const std::string& wanted) {
    std::string from;
    const Json json = get(address, "versions", from).value_or(nullptr);
    std::string platforms =
        json.is_null() ? "" : platforms_of(json.value("versions", Json::array()), version.to_string());
    if ((platforms + ",").find(wanted + ",") != std::string::npos)
      return {SourceFault::Kind::Failed,
              fmt::format("the registry lists a package for {}, but does not serve it", wanted)};
    return {SourceFault::Kind::Platform, platforms.empty() ? "the registry has no package for this platform"
                                                           : fmt::format("packages are available for {}", platforms)};
  }

  std::expected<Json, SourceFault> get(const ProviderAddress& address, const std::string& path, std::string& from) {
    const auto base = services_.find(address.host, "providers.v1");
    if (!base) return std::unexpected(SourceFault{SourceFault::Kind::Failed, base.error()});
    HttpRequest request;
    request.url = fmt::format("{}{}/{}/{}", *base, address.space, address.type, path);
    services_.authorize(request, address.host);
    request.only_https = request.url.starts_with("https:");
    const HttpAnswer answer = services_.http().get(request);
    from = answer.url;
    if (!answer.ok()) {
      const bool absent = answer.fault.empty() && answer.status == 404;
      return std::unexpected(SourceFault{absent ? SourceFault::Kind::Unknown : SourceFault::Kind::Failed,
                                         absent ? fmt::format("not found in the registry `{}`", address.host)
                                                : fmt::format("the registry `{}`: {}", address.host, answer.why())});
    }
    Json json = Json::parse(answer.body, nullptr, false);
    if (json.is_object()) return json;
    return std::unexpected(SourceFault{SourceFault::Kind::Failed,
                                       fmt::format("the registry `{}` did not return valid JSON{}", address.host,
                                                   encoding_note(without_byte_order_mark(answer.body)))});
  }

  Services& services_;
  std::mutex mutex_;
  std::map<ProviderAddress, std::vector<std::string>> warnings_;
};

}  // namespace

std::unique_ptr<ProviderSource> make_registry_source(Services& services) {
  return std::make_unique<RegistrySource>(services);
}

}  // namespace pravo::install
