#include "ir/base/bucket_address.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

namespace pravo {

std::string spell_out_bucket_source(std::string_view source) {
  std::string_view getter;
  for (const std::string_view name : {"s3::", "gcs::"})
    if (source.starts_with(name)) getter = name;
  source.remove_prefix(getter.size());
  const std::string_view host = source.substr(0, source.find_first_of("/?"));
  const std::string_view path = source.substr(host.size());
  // A scheme, another getter or an address of ssh.
  if (host.find_first_of(":@") != std::string_view::npos)
    return getter.empty() ? "" : fmt::format("{}{}", getter, source);
  if (host.ends_with(".amazonaws.com")) {
    const size_t service = std::max(host.rfind(".s3.") + 1, host.rfind(".s3-") + 1);
    if (service == 0) return fmt::format("s3::https://{}", source);
    return fmt::format("s3::https://{}/{}{}", host.substr(service), host.substr(0, service - 1), path);
  }
  if (host.ends_with(".googleapis.com") && path.starts_with("/storage/"))
    return fmt::format("gcs::https://www.googleapis.com{}", path);
  return getter.empty() ? "" : fmt::format("{}https://{}", getter, source);
}

std::string without_bucket_keys(std::string_view source) {
  std::string out(source.substr(0, source.find('?')));
  source.remove_prefix(out.size());
  for (char separator = '?'; !source.empty();) {
    source.remove_prefix(1);
    const std::string_view parameter = source.substr(0, source.find('&'));
    if (!parameter.starts_with("aws_") || parameter.starts_with("aws_profile="))
      out.append(1, std::exchange(separator, '&')).append(parameter);
    source.remove_prefix(parameter.size());
  }
  return out;
}

}  // namespace pravo
