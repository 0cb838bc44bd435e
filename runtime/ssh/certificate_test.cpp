// sshd refuses to load a damaged certificate, so tests/e2e/ssh/run_host_certificates.py cannot present one.
#include "runtime/ssh/certificate.h"

#include <doctest/doctest.h>

#include "ir/base/encoding.h"

namespace pravo::ssh {

namespace {

// From `ssh-keygen -s AUTHORITY -I test -h -n web -V 0x1000:0x2000`, with an Ed25519, an ECDSA and an RSA authority.
constexpr std::string_view kCertificates[] = {
    "AAAAIHNzaC1lZDI1NTE5LWNlcnQtdjAxQG9wZW5zc2guY29tAAAAIEOftOBEgDICKItK3r58YgDbSJ3uUlwmY5RaiGUeypnRAAAAINWqciXgUsD2"
    "Gyhgukcop2ulSlvU1TCeHptUKGuW5McFAAAAAAAAAAAAAAACAAAABHRlc3QAAAAHAAAAA3dlYgAAAAAAABAAAAAAAAAAIAAAAAAAAAAAAAAAAAAA"
    "AAAzAAAAC3NzaC1lZDI1NTE5AAAAIB6eaxbryLpB3cg3j5adS3WXJ1Dm+qJKOETpwMn/txYBAAAAUwAAAAtzc2gtZWQyNTUxOQAAAEACpumyvY4l"
    "OHARfaIqy7zju6SNCmgklPfAF+g/L9ho38lnUn1iyUQpXHTmCQx68/yBn//G5kAeFSIxD/G8K+IK",
    "AAAAIHNzaC1lZDI1NTE5LWNlcnQtdjAxQG9wZW5zc2guY29tAAAAILJio1kV3DCR+lXn4TMZkNJkPlEmYAhdkElzIahCd8wGAAAAINWqciXgUsD2"
    "Gyhgukcop2ulSlvU1TCeHptUKGuW5McFAAAAAAAAAAAAAAACAAAABHRlc3QAAAAHAAAAA3dlYgAAAAAAABAAAAAAAAAAIAAAAAAAAAAAAAAAAAAA"
    "AABoAAAAE2VjZHNhLXNoYTItbmlzdHAyNTYAAAAIbmlzdHAyNTYAAABBBHpAnPF/6ytkz2NOfoHhCB4+yrGTK2KN9Tzc3uxu9I/sa8J6gABfvQCW"
    "6Z0SpCVbjpJj73jlFhqd82JvzIOv3HwAAABlAAAAE2VjZHNhLXNoYTItbmlzdHAyNTYAAABKAAAAIQD0dj0B6nuqBBZEdkVWpejXAtYXFIzTlecA"
    "BHF0jqLRMAAAACEAo9GHZE0felswSHkd9sNcPP6Tq4A4LCFXLI0q6hWLi90=",
    "AAAAIHNzaC1lZDI1NTE5LWNlcnQtdjAxQG9wZW5zc2guY29tAAAAICWGT4F6gYqKurukiHLAQMaKH44By40RmykEI+byxrzIAAAAINWqciXgUsD2"
    "Gyhgukcop2ulSlvU1TCeHptUKGuW5McFAAAAAAAAAAAAAAACAAAABHRlc3QAAAAHAAAAA3dlYgAAAAAAABAAAAAAAAAAIAAAAAAAAAAAAAAAAAAA"
    "AACXAAAAB3NzaC1yc2EAAAADAQABAAAAgQDJN9EWPWs3wyyfmrFkzr+0N0u0hEi/EN5EDmE2MjGURJlFzvROGMQJDuzB5d1+gp1+Tsjz2+UxYVsT"
    "gSmitc1TBeuY9uNjV9Hb4C5GggvDPaq7IoydmDB8R7r+wXqMijrmg2yBovdQ+64f9MysmaikStCnFuTza1RvGprhsxWHFwAAAJQAAAAMcnNhLXNo"
    "YTItNTEyAAAAgCbUllc+vykXZS403tKonbm1aq3afa3OYTqajgfTLXbJVC0GqttkcRHECChFH0Ha584UMUe3HBJuU6hMLFSeELH97qnj4t0gcKKl"
    "WWBbpo0DqFwx8JQCkx/zs4pAMChQMVIt/AyEH0bJcJzTNJUihjdbgVgYgzaWTr+VNw2NqbCP",
};
constexpr uint64_t kValidFrom = 0x1000;
constexpr uint64_t kExpiresAt = 0x2000;

std::string_view fault_of(std::string_view bytes, std::string_view host = "web", uint64_t now = kValidFrom) {
  const std::optional<Certificate> certificate = parse_certificate(bytes);
  return certificate ? certificate_fault(*certificate, host, now) : "malformed";
}

std::string decoded(std::string_view base64) { return std::string(decode_base64(base64).value_or(Str()).view()); }

TEST_CASE("a host certificate holds for its principals, from its first second until before its last") {
  const std::string bytes = decoded(kCertificates[0]);
  CHECK(fault_of(bytes, "WEB", kExpiresAt - 1).empty());
  CHECK(fault_of(bytes, "web.example") == "the host name is not among its principals");
  CHECK(fault_of(bytes, "web", kValidFrom - 1) == "it is not valid yet");
  CHECK(fault_of(bytes, "web", kExpiresAt) == "it has expired");
}

TEST_CASE("a host certificate is invalid if any byte is changed, missing or added") {
  for (const std::string_view base64 : kCertificates) {
    const std::string bytes = decoded(base64);
    CHECK(fault_of(bytes).empty());
    CHECK(fault_of(bytes + '\0') == "malformed");
    for (size_t at = 0; at < bytes.size(); ++at) {
      CAPTURE(at);
      std::string changed = bytes;
      changed[at] = static_cast<char>(changed[at] ^ 1);
      CHECK_FALSE(fault_of(changed).empty());
      CHECK(fault_of(bytes.substr(0, at)) == "malformed");
    }
  }
}

}  // namespace

}  // namespace pravo::ssh
