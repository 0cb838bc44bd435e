// The provider network mirror protocol: JSON documents below one URL.
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "ir/base/text_encoding.h"
#include "runtime/install/sources.h"

namespace pravo::install {

namespace {

using Json = nlohmann::json;

class NetworkMirror : public ProviderSource {
 public:
  NetworkMirror(std::string url, Services& services) : url_(std::move(url)), services_(services) {
    if (!url_.ends_with('/')) url_ += '/';
  }

  std::expected<std::vector<Version>, SourceFault> versions(const ProviderAddress& address) override {
    std::string from;
    const std::expected<Json, SourceFault> answer = get(fmt::format("{}/index.json", address.to_string()), from);
    if (!answer) return std::unexpected(answer.error());
    const Json& json = *answer;
    std::vector<Version> found;
    if (json.contains("versions") && json["versions"].is_object())
      for (const auto& [text, ignored] : json["versions"].items())
        if (auto version = parse_version(text)) found.push_back(std::move(*version));
    return found;
  }

  std::expected<PackageOffer, SourceFault> package(const ProviderAddress& address, const Version& version,
                                                   const std::string& platform) override {
    std::string from;
    const std::expected<Json, SourceFault> answer =
        get(fmt::format("{}/{}.json", address.to_string(), version.to_string()), from);
    if (!answer) return std::unexpected(answer.error());
    const Json& json = *answer;
    const Json archives = json.value("archives", Json::object());
    if (!archives.is_object() || !archives.contains(platform)) {
      std::string others;
      if (archives.is_object())
        for (const auto& [name, ignored] : archives.items()) others += (others.empty() ? "" : ", ") + name;
      return std::unexpected(
          SourceFault{SourceFault::Kind::Platform,
                      fmt::format("platforms available in the mirror {}: {}", url_, others.empty() ? "none" : others)});
    }
    const Json& archive = archives[platform];
    if (!archive.is_object() || !archive.contains("url") || !archive["url"].is_string())
      return std::unexpected(
          SourceFault{SourceFault::Kind::Failed, fmt::format("the mirror {} returned no download URL", url_)});
    PackageOffer offer;
    offer.kind = PackageOffer::Kind::ArchiveUrl;
    offer.place = resolve_url(from, archive["url"].get<std::string>());
    if (archive.contains("hashes") && archive["hashes"].is_array())
      for (const Json& hash : archive["hashes"])
        if (hash.is_string()) offer.hashes.push_back(hash.get<std::string>());
    offer.all_hashes = offer.hashes;
    return offer;
  }

 private:
  std::expected<Json, SourceFault> get(const std::string& path, std::string& from) {
    HttpRequest request;
    request.url = url_ + path;
    services_.authorize(request, url_host(url_));
    const HttpAnswer answer = services_.http().get(request);
    from = answer.url;
    if (!answer.ok()) {
      const bool absent = answer.fault.empty() && answer.status == 404;
      return std::unexpected(SourceFault{absent ? SourceFault::Kind::Unknown : SourceFault::Kind::Failed,
                                         absent ? fmt::format("not found in the mirror {}", url_)
                                                : fmt::format("the mirror {}: {}", url_, answer.why())});
    }
    Json json = Json::parse(answer.body, nullptr, false);
    if (json.is_object()) return json;
    return std::unexpected(
        SourceFault{SourceFault::Kind::Failed, fmt::format("the mirror {} did not return valid JSON{}", url_,
                                                           encoding_note(without_byte_order_mark(answer.body)))});
  }

  std::string url_;
  Services& services_;
};

}  // namespace

std::unique_ptr<ProviderSource> make_network_mirror(std::string url, Services& services) {
  return std::make_unique<NetworkMirror>(std::move(url), services);
}

}  // namespace pravo::install
