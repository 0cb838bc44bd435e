// tls_certificate: what a certificate says, from text or from a server.
#include <openssl/pem.h>
#include <string.h>

#include <algorithm>

#include <fmt/format.h>

#include "ir/base/unicode.h"
#include "runtime/builtin/common/bytes.h"
#include "runtime/builtin/tls/subjects.h"
#include "runtime/builtin/tls/tls.h"
#include "runtime/net/http.h"

namespace pravo::builtin {

namespace {

using namespace sdk;

Type certificate_type() {
  const Type text = Type::string();
  return Type::object({{"cert_pem", text},
                       {"is_ca", Type::boolean()},
                       {"issuer", text},
                       {"max_path_length", Type::number()},
                       {"not_after", text},
                       {"not_before", text},
                       {"public_key_algorithm", text},
                       {"serial_number", text},
                       {"sha1_fingerprint", text},
                       {"signature_algorithm", text},
                       {"subject", text},
                       {"version", Type::number()}});
}

// As Go calls them: "SHA256-RSA", "ECDSA-SHA384", and "0" for what it does not know.
std::string signature_text(X509* certificate) {
  constexpr std::pair<int, const char*> kSignatures[] = {{NID_md5WithRSAEncryption, "MD5-RSA"},
                                                         {NID_sha1WithRSAEncryption, "SHA1-RSA"},
                                                         {NID_sha1WithRSA, "SHA1-RSA"},
                                                         {NID_sha256WithRSAEncryption, "SHA256-RSA"},
                                                         {NID_sha384WithRSAEncryption, "SHA384-RSA"},
                                                         {NID_sha512WithRSAEncryption, "SHA512-RSA"},
                                                         {NID_dsaWithSHA1, "DSA-SHA1"},
                                                         {NID_dsa_with_SHA256, "DSA-SHA256"},
                                                         {NID_ecdsa_with_SHA1, "ECDSA-SHA1"},
                                                         {NID_ecdsa_with_SHA256, "ECDSA-SHA256"},
                                                         {NID_ecdsa_with_SHA384, "ECDSA-SHA384"},
                                                         {NID_ecdsa_with_SHA512, "ECDSA-SHA512"},
                                                         {NID_ED25519, "Ed25519"}};
  const int nid = X509_get_signature_nid(certificate);
  for (const auto& [known, text] : kSignatures)
    if (known == nid) return text;
  // For RSA-PSS the flag says that the digest is SHA-2, and that the mask and the salt length match it.
  int digest_nid = NID_undef;
  uint32_t flags = 0;
  if (nid == NID_rsassaPss && X509_get_signature_info(certificate, &digest_nid, nullptr, nullptr, &flags) == 1 &&
      (flags & X509_SIG_INFO_TLS) != 0)
    return fmt::format("{}-RSAPSS", OBJ_nid2sn(digest_nid));
  return "0";
}

std::string public_key_text(const X509* certificate) {
  EVP_PKEY* key = X509_get0_pubkey(certificate);
  switch (key == nullptr ? NID_undef : EVP_PKEY_get_base_id(key)) {
    case EVP_PKEY_RSA:
      return "RSA";
    case EVP_PKEY_EC:
      return "ECDSA";
    case EVP_PKEY_ED25519:
      return "Ed25519";
    case EVP_PKEY_DSA:
      return "DSA";
    default:
      return "0";
  }
}

std::string time_text(const ASN1_TIME* time) {
  std::tm parts{};
  return ASN1_TIME_to_tm(time, &parts) == 1 ? utc_text(::timegm(&parts)) : "";
}

std::string serial_text(X509* certificate) {
  NumberOwner number(ASN1_INTEGER_to_BN(X509_get_serialNumber(certificate), nullptr));
  char* digits = BN_bn2dec(number.get());
  std::string out = digits;
  OPENSSL_free(digits);
  return out;
}

Value describe(X509* certificate, const std::string& der) {
  const std::unique_ptr<BASIC_CONSTRAINTS, FreeWith<BASIC_CONSTRAINTS_free>> constraints(
      static_cast<BASIC_CONSTRAINTS*>(X509_get_ext_d2i(certificate, NID_basic_constraints, nullptr, nullptr)));
  const bool is_authority = constraints && constraints->ca != 0;
  const long path = !constraints ? 0 : constraints->pathlen == nullptr ? -1 : ASN1_INTEGER_get(constraints->pathlen);
  auto text = [](const std::string& value) { return Value::string(value); };
  return Value::object({{Str("cert_pem"), certificate_pem(certificate)},
                        {Str("is_ca"), Value::boolean(is_authority)},
                        {Str("issuer"), text(name_text(X509_get_issuer_name(certificate)))},
                        {Str("max_path_length"), Value::number(path)},
                        {Str("not_after"), text(time_text(X509_get0_notAfter(certificate)))},
                        {Str("not_before"), text(time_text(X509_get0_notBefore(certificate)))},
                        {Str("public_key_algorithm"), text(public_key_text(certificate))},
                        {Str("serial_number"), text(serial_text(certificate))},
                        {Str("sha1_fingerprint"), text(to_hex(digest("SHA1", der)))},
                        {Str("signature_algorithm"), text(signature_text(certificate))},
                        {Str("subject"), text(name_text(X509_get_subject_name(certificate)))},
                        {Str("version"), Value::number(X509_get_version(certificate) + 1)}});
}

// The id that hashicorp/tls gives: the SHA-1 of the descriptions as Go prints a list of structures.
std::string chain_id(const std::vector<Value>& certificates) {
  constexpr const char* kOrder[] = {"signature_algorithm",
                                    "public_key_algorithm",
                                    "serial_number",
                                    "is_ca",
                                    "max_path_length",
                                    "version",
                                    "issuer",
                                    "subject",
                                    "not_before",
                                    "not_after",
                                    "sha1_fingerprint",
                                    "cert_pem"};
  StrBuilder text;
  text += '[';
  for (const Value& certificate : certificates) {
    text += text.size() == 1 ? "{" : " {";
    for (const char* name : kOrder) {
      if (name != kOrder[0]) text += ' ';
      const Value& field = *certificate.find(name);
      if (field.kind() == ValueKind::String)
        append_go_quoted(text, field.as_string());
      else if (field.kind() == ValueKind::Bool)
        text += field.as_bool() ? "true" : "false";
      else
        text += std::to_string(field.as_number().to_int64().value_or(0));
    }
    text += '}';
  }
  text += ']';
  return to_hex(digest("SHA1", text.view()));
}

// The chain that a server shows, its own certificate first. Empty after an error.
std::vector<std::string> ask_server(Call& call, const Object& config, const TlsProxy& proxy) {
  std::string url = config.text("url");
  install::HttpRequest request;
  request.certificates_only = true;
  request.verify = config.flag("verify_chain", true);
  if (url.starts_with("tls://")) {
    url.replace(0, 3, "https");
    request.proxy = "";
  } else {
    request.proxy = proxy.url;
    request.proxy_login = proxy.login.view();
  }
  request.url = url;
  install::HttpAnswer answer = install::make_http(call.stop(), call.environment())->get(request);
  ::explicit_bzero(request.proxy_login.data(), request.proxy_login.size());
  if (answer.certificates.empty())
    call.error(at("url"), fmt::format("cannot retrieve a certificate: {}",
                                      answer.fault.empty() ? "the server did not present one" : answer.fault));
  return answer.certificates;
}

void check_arguments(Call& call, const Object& config) {
  require_one_of(call, config, {"content", "url"});
  refuse_together(call, config, {"content", "verify_chain"});
  if (!config.has("url")) return;
  const std::string url = config.text("url");
  if (!url.starts_with("https://") && !url.starts_with("tls://"))
    call.error(at("url"), "`url` must start with `https://` or `tls://`");
  else if (url.starts_with("tls://") && url.find(':', 6) == std::string::npos)
    call.error(at("url"), "a `tls://` address needs a port, as in `tls://example.com:993`");
}

}  // namespace

DataSource tls_certificate(std::shared_ptr<const TlsProxy> proxy) {
  DataSource source;
  source.type = "tls_certificate";
  source.body.description = "Reads the details of a server's certificates or of a PEM-encoded certificate.";
  source.body.attributes = {
      optional("url", Type::string(),
               "The server's URL: `https://...`, or `tls://HOST:PORT`, which does not use a proxy"),
      optional("content", Type::string(), "A PEM-encoded certificate to read instead of contacting a server"),
      optional("verify_chain", Type::boolean(), "Whether to verify the server's certificate chain; defaults to true"),
      computed("certificates", Type::list(certificate_type()),
               "The certificate chain, with the server's certificate last"),
      computed("id", Type::string(), "A SHA-1 of `certificates`"),
  };
  source.example = "data \"tls_certificate\" \"issuer\" {\n  url = \"https://example.com\"\n}";
  source.validate = check_arguments;
  source.read = [proxy](Call& call, const Object& config, Object& state) {
    std::vector<std::string> texts = {config.text("content")};
    if (config.has("url")) texts = ask_server(call, config, *proxy);
    std::vector<Value> certificates;
    for (const std::string& text : texts) {
      X509Owner certificate(PEM_read_bio_X509(readable(text).get(), nullptr, nullptr, nullptr));
      if (!certificate) return call.error(at("content"), "`content` is not a PEM-encoded certificate");
      const std::string der = der_of<X509>(certificate.get(), i2d_X509);
      certificates.insert(certificates.begin(), describe(certificate.get(), der));
    }
    state.set("id", Value::string(chain_id(certificates)));
    state.set("verify_chain", Value::boolean(config.flag("verify_chain", true)));
    state.set("certificates", Value::list(certificate_type(), std::move(certificates)));
  };
  return source;
}

}  // namespace pravo::builtin
