// Identities, with keys that stand in for HashiCorp's. tests/e2e/init/run_install_signatures.py has the other rules.
#include "runtime/install/signature.h"

#include <doctest/doctest.h>

#include "runtime/install/hashicorp_keys.h"
#include "runtime/install/openpgp.h"

namespace pravo::install {

namespace {

constexpr std::string_view kAuthorFingerprint = "E37CEE71FA5188A86042333591C41022EDAAE56F";
constexpr std::string_view kAuthorKey = R"(-----BEGIN PGP PUBLIC KEY BLOCK-----

mDMEXgvhABYJKwYBBAHaRw8BAQdApe8Ohi59L8NyHD2aaV6jQrVLRw2q4kpl7Iky
Pb4rAyO0EGtleTFAZXhhbXBsZS5jb22IkAQTFggAOBYhBON87nH6UYioYEIzNZHE
ECLtquVvBQJeC+EAAhsBBQsJCAcCBhUKCQgLAgQWAgMBAh4BAheAAAoJEJHEECLt
quVvEHYBAKjTpDiufHP+BTtAbjqS4TliNrtjpy1ruA+5MjzkNNKJAP9cogiPFXlG
V1pR/rNtwveVuacMjtohf5LgMOnHpNliCbgzBF4L4QAWCSsGAQQB2kcPAQEHQJFe
8Dlx8NeNkJMkgTduHL5CFAPuUTMeaAaifY3odpJBiO8EGBYIACAWIQTjfO5x+lGI
qGBCMzWRxBAi7arlbwUCXgvhAAIbAgCBCRCRxBAi7arlb3YgBBkWCAAdFiEEco6y
Jw61q4FkpU+7TRb5l2i9+UkFAl4L4QAACgkQTRb5l2i9+UmX5AEA2bE4oqy2yaqp
ZvHA27oIRtyLF66apqIBn3C9woriw7wA/3FhpYqv/AhwrRToYYM0vm2A7qbZJ6iR
TTeYYgDGfyII5RYBAP6ZnFPhLUecOkzuBjdAgXW46vogJFPcQlZHT9crhFs6AQDb
cnS7Lo+Kzv2VmMn34WSRkc/A9Gl2ApvhVgXHGP+MCQ==
=9bMb
-----END PGP PUBLIC KEY BLOCK-----
)";
// Of the text `checksums`, by the author's subkey.
constexpr std::string_view kAuthorSignature = R"(-----BEGIN PGP SIGNATURE-----

iHUEABYIAB0WIQRyjrInDrWrgWSlT7tNFvmXaL35SQUCXjS/gAAKCRBNFvmXaL35
SYPOAPsFFoZd5RlkJJ/UNDMWHAu+wCThPU89oC7OfCiXUQF9GQD/TTyoGtVSKxOC
/69KJjD8p/m7I/8yapm7Pr63kfIthg8=
=JARZ
-----END PGP SIGNATURE-----
)";
constexpr std::string_view kVouchingKey = R"(-----BEGIN PGP PUBLIC KEY BLOCK-----

mDMEXgvhABYJKwYBBAHaRw8BAQdARcd8XXFNmUG48zvMaFrACJc5swBe0mXYWp+A
buZf7M20EGtleTJAZXhhbXBsZS5jb22IkAQTFggAOBYhBDcqHsLbqa8CS5uW09hu
49jOJAeLBQJeC+EAAhsDBQsJCAcCBhUKCQgLAgQWAgMBAh4BAheAAAoJENhu49jO
JAeLCQwBAL2/R7Sj/ki89su9q5coGTupbYxWoDGGN2n95dUtfoZxAQDdmrK2oLva
34fUMlL4y2QcNkK7Zw5AC0NMYuVEsfrsBQ==
=Jl48
-----END PGP PUBLIC KEY BLOCK-----
)";
// Of the author's key, by the vouching key.
constexpr std::string_view kTrustSignature = R"(-----BEGIN PGP SIGNATURE-----

iHUEABYIAB0WIQQ3Kh7C26mvAkubltPYbuPYziQHiwUCXjS/gAAKCRDYbuPYziQH
iyI8AQDq7wL9yfDpYIGzfKENgBSsfZua9F9C/FvNAcRh0uLzWwEAv3kV99h+eIuN
/OsnJTbVnvTXYjAY2t18ptgWAkFOWgo=
=aG8J
-----END PGP SIGNATURE-----
)";

std::expected<Signer, std::string> signer_with(TrustAnchors anchors, std::string_view trust_signature) {
  REQUIRE(openpgp::library_fault().empty());
  const SigningKey keys[] = {{std::string(kAuthorKey), std::string(trust_signature)}};
  return verify_checksums("checksums", openpgp::dearmor(kAuthorSignature).value_or(""), keys, {.anchors = anchors});
}

}  // namespace

TEST_CASE("a signer has an identity only by a trusted key") {
  CHECK(signer_with({kAuthorFingerprint, kVouchingKey}, "").value().kind == Signer::Kind::HashiCorp);
  CHECK(signer_with({kHashiCorpFingerprint, kVouchingKey}, kTrustSignature).value().kind == Signer::Kind::Partner);
  CHECK(signer_with({kHashiCorpFingerprint, kVouchingKey}, "").value().kind == Signer::Kind::Author);
  CHECK(signer_with({}, kTrustSignature).value().kind == Signer::Kind::Author);
  CHECK(signer_with({}, "").value().key_id == kAuthorFingerprint.substr(24));
}

TEST_CASE("a trust signature by another key, or of another text, is an error") {
  for (const auto& [partner_key, trust_signature] :
       {std::pair(kHashiCorpPartnerKey, kTrustSignature), std::pair(kAuthorKey, kAuthorSignature)}) {
    CHECK(signer_with({kHashiCorpFingerprint, partner_key}, trust_signature).error_or("").contains("trust signature"));
  }
}

TEST_CASE("the embedded partner key can be loaded") {
  REQUIRE(openpgp::library_fault().empty());
  CHECK(openpgp::verify("text", openpgp::dearmor(kTrustSignature).value_or(""),
                        openpgp::dearmor(kHashiCorpPartnerKey).value_or(""))
            .kind == openpgp::Verdict::Kind::UnknownIssuer);
}

}  // namespace pravo::install
