#include "runtime/builtin/tls/subjects.h"

#include <arpa/inet.h>

#include <algorithm>

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/unicode.h"
#include "runtime/builtin/common/bytes.h"
#include "runtime/builtin/tls/tls.h"
#include "runtime/net/url.h"

namespace pravo::builtin {

namespace {

using namespace sdk;

// In the order in which Go writes them into a certificate. `text`: how it calls them in a name's text.
struct NamePart {
  const char* argument;
  int nid;
  const char* text;
  const char* description;
};
constexpr NamePart kNameParts[] = {
    {"country", NID_countryName, "C", "Country"},
    {"province", NID_stateOrProvinceName, "ST", "State or province"},
    {"locality", NID_localityName, "L", "City"},
    {"street_address", NID_streetAddress, "STREET", "Street address lines"},
    {"postal_code", NID_postalCode, "POSTALCODE", "Postal code"},
    {"organization", NID_organizationName, "O", "Organization"},
    {"organizational_unit", NID_organizationalUnitName, "OU", "Organizational unit"},
    {"common_name", NID_commonName, "CN", "Common name"},
    {"serial_number", NID_serialNumber, "SERIALNUMBER", "Serial number of the subject"},
    {"email_address", NID_pkcs9_emailAddress, "", "Email address"},
};

// Go keeps one value of these parts, the last, and omits it if it is empty.
bool is_single(const NamePart& part) { return part.nid == NID_commonName || part.nid == NID_serialNumber; }

bool is_printable(std::string_view text) {
  return std::all_of(text.begin(), text.end(), [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           std::string_view(" '()+,-./:=?").find(c) != std::string_view::npos;
  });
}

// Several values of one part, as the lines of an address are, belong together.
void add_name(X509_NAME* name, const NamePart& part, const std::string& text) {
  const int type = part.nid == NID_pkcs9_emailAddress ? V_ASN1_IA5STRING
                   : is_printable(text)               ? V_ASN1_PRINTABLESTRING
                                                      : V_ASN1_UTF8STRING;
  const int together = X509_NAME_get_index_by_NID(name, part.nid, -1) >= 0 ? -1 : 0;
  PRAVOC_CHECK(X509_NAME_add_entry_by_NID(name, part.nid, type, reinterpret_cast<const unsigned char*>(text.data()),
                                          static_cast<int>(text.size()), -1, together) == 1);
}

void add_other(GENERAL_NAMES* names, int type, ASN1_STRING* value) {
  GENERAL_NAME* name = GENERAL_NAME_new();
  PRAVOC_CHECK(name != nullptr && value != nullptr);
  GENERAL_NAME_set0_value(name, type, value);
  PRAVOC_CHECK(sk_GENERAL_NAME_push(names, name) > 0);
}

ASN1_STRING* ascii(const std::string& text) {
  ASN1_STRING* out = ASN1_IA5STRING_new();
  PRAVOC_CHECK(out != nullptr && ASN1_STRING_set(out, text.data(), static_cast<int>(text.size())) == 1);
  return out;
}

// Null for an invalid address. An IPv4 address has four bytes however it is written, or verifiers do not match it.
ASN1_OCTET_STRING* address_bytes(const std::string& text) {
  in6_addr address{};
  const unsigned char* bytes = address.s6_addr;
  int size = 4;
  if (::inet_pton(AF_INET, text.c_str(), &address) != 1) {
    if (::inet_pton(AF_INET6, text.c_str(), &address) != 1) return nullptr;
    if (IN6_IS_ADDR_V4MAPPED(&address))
      bytes += 12;
    else
      size = 16;
  }
  ASN1_OCTET_STRING* out = ASN1_OCTET_STRING_new();
  PRAVOC_CHECK(out != nullptr && ASN1_OCTET_STRING_set(out, bytes, size) == 1);
  return out;
}

// With the scheme in lower case, and percent-encoding for what an IA5String cannot hold.
std::string normalized_uri(const std::string& uri) {
  const size_t colon = uri.find(':');
  const size_t scheme = colon != std::string::npos && colon < uri.find_first_of("/?#") ? colon : 0;
  return install::escape_url(llvm::StringRef(uri).take_front(scheme).lower() + uri.substr(scheme));
}

std::string escaped(std::string_view text) {
  std::string out;
  for (size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    const bool edge = (i == 0 && (c == '#' || c == ' ')) || (i + 1 == text.size() && c == ' ');
    if (edge || std::string_view(",+\"\\<>;").find(c) != std::string_view::npos) out += '\\';
    out += c;
  }
  return out;
}

std::string entry_text(const X509_NAME_ENTRY* entry) {
  unsigned char* bytes = nullptr;
  const int size = ASN1_STRING_to_UTF8(&bytes, X509_NAME_ENTRY_get_data(entry));
  if (size < 0) return "";
  std::string out(reinterpret_cast<const char*>(bytes), static_cast<size_t>(size));
  OPENSSL_free(bytes);
  return out;
}

}  // namespace

void add_subject_arguments(Body& body) {
  const Type texts = Type::list(Type::string());
  body.attributes.push_back(optional("dns_names", texts, "Host names").replaces());
  body.attributes.push_back(optional("ip_addresses", texts, "IP addresses").replaces());
  body.attributes.push_back(optional("uris", texts, "URIs").replaces());
  Block subject;
  subject.name = "subject";
  subject.description = "The subject name of the certificate.";
  subject.max_items = 1;
  subject.replaces = true;
  for (const NamePart& part : kNameParts)
    subject.attributes.push_back(
        optional(part.argument, part.nid == NID_streetAddress ? texts : Type::string(), part.description));
  body.blocks.push_back(std::move(subject));
}

std::optional<Subject> read_subject(Call& call, const Object& wish) {
  Subject out{NameOwner(X509_NAME_new()), NamesOwner(sk_GENERAL_NAME_new_null())};
  PRAVOC_CHECK(out.name && out.others);
  for (const Object& subject : wish.objects("subject"))
    for (const NamePart& part : kNameParts) {
      if (part.nid == NID_streetAddress)
        for (const std::string& line : subject.texts(part.argument)) add_name(out.name.get(), part, line);
      else if (subject.has(part.argument) && !(is_single(part) && subject.text(part.argument).empty()))
        add_name(out.name.get(), part, subject.text(part.argument));
    }
  for (const std::string& host : wish.texts("dns_names")) {
    if (!is_ascii(host)) {
      call.error(at("dns_names"), fmt::format("`{}` is not ASCII; write it in Punycode (`xn--...`)", host));
      return std::nullopt;
    }
    add_other(out.others.get(), GEN_DNS, ascii(host));
  }
  for (const std::string& address : wish.texts("ip_addresses")) {
    ASN1_OCTET_STRING* bytes = address_bytes(address);
    if (bytes == nullptr) {
      call.error(at("ip_addresses"), fmt::format("`{}` is not a valid IP address", address));
      return std::nullopt;
    }
    add_other(out.others.get(), GEN_IPADD, bytes);
  }
  for (const std::string& uri : wish.texts("uris")) add_other(out.others.get(), GEN_URI, ascii(normalized_uri(uri)));
  return out;
}

std::string name_text(const X509_NAME* name) {
  std::vector<std::string> parts;  // in the order of the text: the last of kNameParts first
  std::string unknown;
  for (const NamePart& part : kNameParts) {
    std::string text;
    for (int i = 0; i < X509_NAME_entry_count(name); ++i) {
      const X509_NAME_ENTRY* entry = X509_NAME_get_entry(name, i);
      if (OBJ_obj2nid(X509_NAME_ENTRY_get_object(entry)) != part.nid || *part.text == '\0') continue;
      if (is_single(part)) text.clear();
      if (is_single(part) && entry_text(entry).empty()) continue;
      text += fmt::format("{}{}={}", text.empty() ? "" : "+", part.text, escaped(entry_text(entry)));
    }
    if (!text.empty()) parts.insert(parts.begin(), std::move(text));
  }
  // What has no name of its own comes as its number and its encoding.
  for (int i = X509_NAME_entry_count(name) - 1; i >= 0; --i) {
    const X509_NAME_ENTRY* entry = X509_NAME_get_entry(name, i);
    const ASN1_OBJECT* object = X509_NAME_ENTRY_get_object(entry);
    const int nid = OBJ_obj2nid(object);
    if (std::any_of(std::begin(kNameParts), std::end(kNameParts),
                    [&](const NamePart& part) { return part.nid == nid && *part.text != '\0'; }))
      continue;
    char number[80];
    OBJ_obj2txt(number, sizeof number, object, 1);
    const std::string text = entry_text(entry);
    ASN1_TYPE value{};
    value.type = is_printable(text) ? V_ASN1_PRINTABLESTRING : V_ASN1_UTF8STRING;
    value.value.asn1_string = ASN1_STRING_type_new(value.type);
    PRAVOC_CHECK(ASN1_STRING_set(value.value.asn1_string, text.data(), static_cast<int>(text.size())) == 1);
    parts.push_back(fmt::format("{}=#{}", number, to_hex(der_of<ASN1_TYPE>(&value, i2d_ASN1_TYPE))));
    ASN1_STRING_free(value.value.asn1_string);
  }
  std::string out;
  for (const std::string& part : parts) out += (out.empty() ? "" : ",") + part;
  return out;
}

}  // namespace pravo::builtin
