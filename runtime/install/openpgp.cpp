#include "runtime/install/openpgp.h"

#include <algorithm>
#include <cstdio>
#include <memory>
#include <mutex>
#include <vector>

#include <rnp/rnp.h>
#include <rnp/rnp_err.h>

#include "runtime/install/openpgp_packets.h"
#include "runtime/net/late_library.h"

namespace pravo::install::openpgp {

namespace {

#define PRAVO_RNP_FUNCTIONS(F)          \
  F(rnp_buffer_destroy)                 \
  F(rnp_dearmor)                        \
  F(rnp_ffi_create)                     \
  F(rnp_ffi_destroy)                    \
  F(rnp_input_destroy)                  \
  F(rnp_input_from_memory)              \
  F(rnp_key_allows_usage)               \
  F(rnp_key_get_fprint)                 \
  F(rnp_key_get_primary_fprint)         \
  F(rnp_key_get_signature_at)           \
  F(rnp_key_get_signature_count)        \
  F(rnp_key_handle_destroy)             \
  F(rnp_key_is_expired)                 \
  F(rnp_key_is_revoked)                 \
  F(rnp_key_is_sub)                     \
  F(rnp_load_keys)                      \
  F(rnp_locate_key)                     \
  F(rnp_op_verify_destroy)              \
  F(rnp_op_verify_detached_create)      \
  F(rnp_op_verify_execute)              \
  F(rnp_op_verify_get_signature_at)     \
  F(rnp_op_verify_get_signature_count)  \
  F(rnp_op_verify_signature_get_handle) \
  F(rnp_op_verify_signature_get_key)    \
  F(rnp_op_verify_signature_get_status) \
  F(rnp_output_destroy)                 \
  F(rnp_output_memory_get_buf)          \
  F(rnp_output_to_memory)               \
  F(rnp_remove_security_rule)           \
  F(rnp_signature_get_hash_alg)         \
  F(rnp_signature_get_type)             \
  F(rnp_signature_handle_destroy)       \
  F(rnp_signature_is_valid)

struct Rnp {
#define F(name) decltype(&::name) name = nullptr;
  PRAVO_RNP_FUNCTIONS(F)
#undef F
  std::string fault;

  Rnp() {
    LateLibrary library("librnp.so.0");
#define F(name) library.find(name, #name);
    PRAVO_RNP_FUNCTIONS(F)
#undef F
    fault = library.fault();
  }
};

const Rnp& rnp() {
  static const Rnp loaded;
  return loaded;
}

// --- handles. librnp answers a null handle with an error, so a failure carries through to the verdict.

template <class T>
using Handle = std::unique_ptr<T, rnp_result_t (*)(T*)>;
using Key = Handle<rnp_key_handle_st>;
using Signature = Handle<rnp_signature_handle_st>;

Handle<rnp_input_st> input_of(std::string_view bytes) {
  rnp_input_t input = nullptr;
  rnp().rnp_input_from_memory(&input, reinterpret_cast<const uint8_t*>(bytes.data()), bytes.size(), false);
  return {input, rnp().rnp_input_destroy};
}

template <class T>
std::string text_from(rnp_result_t (*get)(T*, char**), const Handle<T>& handle) {
  char* text = nullptr;
  if (get(handle.get(), &text) != RNP_SUCCESS || text == nullptr) return {};
  std::string out = text;
  rnp().rnp_buffer_destroy(text);
  return out;
}

bool holds(rnp_result_t (*ask)(rnp_key_handle_t, bool*), const Key& key) {
  bool result = false;
  return ask(key.get(), &result) == RNP_SUCCESS && result;
}

// Debian's librnp always logs to C's standard error, also about signatures that are valid, and has no switch for that.
class MutedLog {
 public:
  MutedLog() : lock_(mutex()) {
    static std::FILE* const kNowhere = std::fopen("/dev/null", "we");
    saved_ = stderr;
    if (kNowhere != nullptr) stderr = kNowhere;
  }
  ~MutedLog() { stderr = saved_; }
  MutedLog(const MutedLog&) = delete;
  MutedLog& operator=(const MutedLog&) = delete;

 private:
  static std::mutex& mutex() {
    static std::mutex one;
    return one;
  }

  std::lock_guard<std::mutex> lock_;
  std::FILE* saved_ = nullptr;
};

// --- verification

// One check of signatures against keys.
class Check {
 public:
  Check(std::string_view document, std::string_view signatures, std::string_view keys)
      : document_(input_of(document)), signatures_(input_of(signatures)) {
    rnp_ffi_t ffi = nullptr;
    rnp().rnp_ffi_create(&ffi, "GPG", "GPG");
    ffi_.reset(ffi);
    // Terraform and OpenTofu accept SHA-1, which the keys of many older providers use.
    rnp().rnp_remove_security_rule(ffi, RNP_FEATURE_HASH_ALG, "SHA1", 0, RNP_SECURITY_REMOVE_ALL, 0, nullptr);
    has_keys_ = rnp().rnp_load_keys(ffi, "GPG", input_of(keys).get(), RNP_LOAD_SAVE_PUBLIC_KEYS) == RNP_SUCCESS;
    rnp_op_verify_t operation = nullptr;
    rnp().rnp_op_verify_detached_create(&operation, ffi, document_.get(), signatures_.get());
    operation_.reset(operation);
    // Its result covers all signatures, and each has its own status.
    if (has_keys_ && operation != nullptr) rnp().rnp_op_verify_execute(operation);
  }

  bool has_keys() const { return has_keys_; }
  size_t count() const {
    size_t count = 0;
    rnp().rnp_op_verify_get_signature_count(operation_.get(), &count);
    return count;
  }
  rnp_result_t status(size_t index) const { return rnp().rnp_op_verify_signature_get_status(at(index)); }

  // Null if it is none of the keys.
  Key issuer(size_t index) const {
    rnp_key_handle_t key = nullptr;
    rnp().rnp_op_verify_signature_get_key(at(index), &key);
    return {key, rnp().rnp_key_handle_destroy};
  }

  Key find(const std::string& fingerprint) const {
    rnp_key_handle_t key = nullptr;
    rnp().rnp_locate_key(ffi_.get(), "fingerprint", fingerprint.c_str(), &key);
    return {key, rnp().rnp_key_handle_destroy};
  }

  bool signs_document(size_t index) const {
    rnp_signature_handle_t handle = nullptr;
    rnp().rnp_op_verify_signature_get_handle(at(index), &handle);
    const Signature signature(handle, rnp().rnp_signature_handle_destroy);
    const std::string type = text_from(rnp().rnp_signature_get_type, signature);
    return (type == "binary" || type == "text") && text_from(rnp().rnp_signature_get_hash_alg, signature) != "MD5";
  }

 private:
  rnp_op_verify_signature_t at(size_t index) const {
    rnp_op_verify_signature_t signature = nullptr;
    rnp().rnp_op_verify_get_signature_at(operation_.get(), index, &signature);
    return signature;
  }

  Handle<rnp_ffi_st> ffi_{nullptr, rnp().rnp_ffi_destroy};
  Handle<rnp_input_st> document_;
  Handle<rnp_input_st> signatures_;
  Handle<rnp_op_verify_st> operation_{nullptr, rnp().rnp_op_verify_destroy};
  bool has_keys_ = false;
};

// Anybody can append a subkey to a public key. It counts only if the primary key has signed it.
bool is_bound(const Key& subkey) {
  size_t count = 0;
  rnp().rnp_key_get_signature_count(subkey.get(), &count);
  for (size_t i = 0; i < count; ++i) {
    rnp_signature_handle_t handle = nullptr;
    rnp().rnp_key_get_signature_at(subkey.get(), i, &handle);
    const Signature signature(handle, rnp().rnp_signature_handle_destroy);
    if (text_from(rnp().rnp_signature_get_type, signature) == "subkey binding" &&
        rnp().rnp_signature_is_valid(handle, 0) == RNP_SUCCESS)
      return true;
  }
  return false;
}

bool may_sign(const Key& key) {
  bool allowed = false;
  return rnp().rnp_key_allows_usage(key.get(), "sign", &allowed) == RNP_SUCCESS && allowed &&
         (!holds(rnp().rnp_key_is_sub, key) || is_bound(key));
}

}  // namespace

std::string library_fault() { return rnp().fault; }

std::optional<std::string> dearmor(std::string_view text) {
  const MutedLog muted;
  rnp_output_t made = nullptr;
  rnp().rnp_output_to_memory(&made, 0);
  const Handle<rnp_output_st> output(made, rnp().rnp_output_destroy);
  uint8_t* bytes = nullptr;
  size_t size = 0;
  if (rnp().rnp_dearmor(input_of(text).get(), made) != RNP_SUCCESS ||
      rnp().rnp_output_memory_get_buf(made, &bytes, &size, false) != RNP_SUCCESS)
    return std::nullopt;
  return std::string(reinterpret_cast<const char*>(bytes), size);
}

Verdict verify(std::string_view document, std::string_view signatures, std::string_view keys) {
  using Kind = Verdict::Kind;
  // Other packets would make it a signed message, which brings its own document.
  const std::optional<std::vector<Packet>> packets = split_packets(signatures);
  if (!packets || packets->empty() ||
      std::ranges::any_of(*packets, [](const Packet& packet) { return packet.tag != kSignatureTag; }))
    return {Kind::MalformedSignature};
  const MutedLog muted;
  const Check check(document, signatures, keys);
  if (!check.has_keys()) return {Kind::MalformedKey};
  if (check.count() == 0) return {Kind::MalformedSignature};
  for (size_t i = 0; i < check.count(); ++i) {
    const Key issuer = check.issuer(i);
    if (!issuer || !may_sign(issuer) || !check.signs_document(i)) continue;
    const std::string own = text_from(rnp().rnp_key_get_fprint, issuer);
    Verdict verdict{Kind::Invalid,
                    holds(rnp().rnp_key_is_sub, issuer) ? text_from(rnp().rnp_key_get_primary_fprint, issuer) : own};
    const Key primary = check.find(verdict.fingerprint);
    if (!primary) continue;
    if (holds(rnp().rnp_key_is_revoked, issuer) || holds(rnp().rnp_key_is_revoked, primary))
      return {Kind::Revoked, verdict.fingerprint};
    verdict.key_expired = holds(rnp().rnp_key_is_expired, issuer) || holds(rnp().rnp_key_is_expired, primary);
    rnp_result_t status = check.status(i);
    // An author who extends a key often leaves the old copy in the registry. librnp rejects what was signed after that
    // copy's expiry, and the peers do not.
    if (status == RNP_ERROR_SIGNATURE_INVALID && verdict.key_expired) {
      const Check again(document, signatures, without_expiry(keys));
      if (i < again.count() && text_from(rnp().rnp_key_get_fprint, again.issuer(i)) == own) status = again.status(i);
    }
    verdict.signature_expired = status == RNP_ERROR_SIGNATURE_EXPIRED;
    if (status == RNP_SUCCESS || verdict.signature_expired) verdict.kind = Kind::Valid;
    return verdict;
  }
  return {Kind::UnknownIssuer};
}

}  // namespace pravo::install::openpgp
