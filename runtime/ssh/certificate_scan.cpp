#include "runtime/ssh/certificate_scan.h"

#include <openssl/ec.h>
#include <openssl/evp.h>
#include <sys/socket.h>

#include <array>
#include <cerrno>
#include <memory>
#include <span>

#include <llvm/ADT/StringExtras.h>

#include "ir/base/check.h"
#include "ir/base/free_with.h"
#include "ir/functions/private_key.h"
#include "runtime/ssh/known_hosts.h"

namespace pravo::ssh {

namespace {

// RFC 4253, and RFC 4419 for the exchange of a group. In each method, the last reply starts with the host key.
constexpr char kKexInit = 20;
constexpr char kExchangeInit = 30;
constexpr char kExchangeReply = 31;
constexpr char kGroupRequest = 34;
constexpr char kGroupExchangeInit = 32;
constexpr char kGroupExchangeReply = 33;
constexpr uint32_t kGroupBits[] = {2048, 2048, 8192};  // the least, the preferred and the most
constexpr size_t kCookieSize = 16;
constexpr int kOtherNameLists = 8;  // ciphers, MACs, compression and languages, for each direction
constexpr size_t kPacketAlignment = 8;
constexpr size_t kMinPadding = 4;
constexpr size_t kMaxScanBytes = size_t{256} * 1024;

struct ExchangeMethod {
  std::string_view name;
  const char* curve;  // if the client's share must be a point on it
  bool exchanges_group = false;
};

constexpr ExchangeMethod kExchangeMethods[] = {
    {"curve25519-sha256", nullptr},
    {"curve25519-sha256@libssh.org", nullptr},
    {"ecdh-sha2-nistp256", "P-256"},
    {"ecdh-sha2-nistp384", "P-384"},
    {"ecdh-sha2-nistp521", "P-521"},
    {"diffie-hellman-group14-sha256", nullptr},
    {"diffie-hellman-group16-sha512", nullptr},
    {"diffie-hellman-group18-sha512", nullptr},
    {"diffie-hellman-group-exchange-sha256", nullptr, true},
};

// It need not be secret, since no session follows. 32 bytes are a valid share of Curve25519 and of any group.
std::string client_share(const ExchangeMethod& method) {
  std::string out(32, '\x55');
  if (method.curve == nullptr) return out;
  const std::unique_ptr<EVP_PKEY, FreeWith<EVP_PKEY_free>> key(EVP_EC_gen(method.curve));
  PRAVOC_CHECK(key != nullptr);
  unsigned char* point = nullptr;
  const size_t size = EVP_PKEY_get1_encoded_public_key(key.get(), &point);
  out.assign(reinterpret_cast<const char*>(point), size);
  OPENSSL_free(point);
  return out;
}

bool is_offered(std::string_view names, std::string_view name) {
  return llvm::is_contained(llvm::split(names, ','), llvm::StringRef(name));
}

// Empty if the server has no certificate.
std::string certificate_algorithm(std::string_view offered, std::string_view preferred_type) {
  std::vector<std::string_view> types{preferred_type};
  llvm::append_range(types, std::span(kHostKeyTypes));
  for (const std::string_view type : types)
    for (const std::string_view algorithm : signature_algorithms(type))
      if (std::string name = std::string(algorithm).append(kCertificateSuffix); is_offered(offered, name)) return name;
  return {};
}

void append_packet(StrBuilder& out, std::string_view payload) {
  size_t padding = kMinPadding;
  while ((sizeof(uint32_t) + 1 + payload.size() + padding) % kPacketAlignment != 0) ++padding;
  functions::append_ssh_number(out, static_cast<uint32_t>(1 + payload.size() + padding));
  out += static_cast<char>(padding);
  out += payload;
  out.append(padding, '\0');
}

struct CertificateRequest {
  std::string packets;
  char reply_type;
};

// The answer to the server's KEXINIT. Empty if no certificate can be had.
std::optional<CertificateRequest> certificate_request(std::string_view offer, std::string_view key_type) {
  functions::SshReader lists(offer);
  lists.take(kCookieSize);
  const std::string_view methods = lists.field();
  const auto* method =
      llvm::find_if(kExchangeMethods, [&](const ExchangeMethod& one) { return is_offered(methods, one.name); });
  const std::string algorithm = certificate_algorithm(lists.field(), key_type);
  if (method == std::end(kExchangeMethods) || algorithm.empty()) return std::nullopt;

  StrBuilder choice;
  choice += kKexInit;
  choice.append(kCookieSize, '\0');
  functions::append_ssh_field(choice, method->name);
  functions::append_ssh_field(choice, algorithm);
  for (int i = 0; i < kOtherNameLists; ++i) functions::append_ssh_field(choice, lists.field());
  choice.append(1 + sizeof(uint32_t), '\0');  // no guessed packet follows; a reserved number
  StrBuilder out;
  append_packet(out, choice.view());
  if (method->exchanges_group) {
    StrBuilder group;
    group += kGroupRequest;
    for (const uint32_t bits : kGroupBits) functions::append_ssh_number(group, bits);
    append_packet(out, group.view());
  }
  StrBuilder share;
  share += method->exchanges_group ? kGroupExchangeInit : kExchangeInit;
  functions::append_ssh_field(share, client_share(*method));
  append_packet(out, share.view());
  return CertificateRequest{std::string(out.view()), method->exchanges_group ? kGroupExchangeReply : kExchangeReply};
}

// The first message of that type in all that the server has sent. Empty until it has arrived.
std::optional<std::string_view> find_message(llvm::StringRef received, char type) {
  // Other lines may precede the server's version.
  while (!received.empty() && received.substr(0, 4) != "SSH-") received = received.split('\n').second;
  for (functions::SshReader packets(received.split('\n').second); !packets.rest().empty();) {
    const std::string_view packet = packets.field();  // the size of the padding, the type, the message, the padding
    if (packet.size() >= 2 && packet[1] == type) return packet.substr(2);
  }
  return std::nullopt;
}

class CertificateScan {
 public:
  CertificateScan(Session& session, const std::function<Status()>& check) : session_(session), check_(check) {}

  // Sends `request`, and waits for a message of `type`. `out` is empty if the server ends the connection instead.
  Status ask(std::string_view request, char type, std::optional<std::string_view>& out) {
    const auto is_done = [&] {
      const ssize_t sent = ::send(session_.socket(), request.data(), request.size(), MSG_NOSIGNAL);
      if (sent > 0) request.remove_prefix(static_cast<size_t>(sent));
      const bool is_open = receive();
      out = find_message(received_, type);
      return out || !is_open;
    };
    return session_.wait_until(is_done, check_);
  }

 private:
  bool receive() {
    std::array<char, 16384> buffer{};
    const ssize_t size = ::recv(session_.socket(), buffer.data(), buffer.size(), 0);
    if (size < 0) return errno == EAGAIN || errno == EINTR;
    received_.append(buffer.data(), static_cast<size_t>(size));
    return size > 0 && received_.size() < kMaxScanBytes;
  }

  Session& session_;
  const std::function<Status()>& check_;
  std::string received_;
};

}  // namespace

Status scan_certificate(Session& session, std::string_view key_type, const std::function<Status()>& check,
                        std::optional<Certificate>& out) {
  out.reset();
  CertificateScan scan(session, check);
  std::optional<std::string_view> message;
  if (Status failure = scan.ask("SSH-2.0-pravoc_keyscan\r\n", kKexInit, message)) return failure;
  if (!message) return Failure{Failure::Kind::Network, "the connection was lost while asking for a host certificate"};
  const std::optional<CertificateRequest> request = certificate_request(*message, key_type);
  if (!request) return {};
  if (Status failure = scan.ask(request->packets, request->reply_type, message)) return failure;
  if (message) out = parse_certificate(functions::SshReader(*message).field());
  return {};
}

}  // namespace pravo::ssh
