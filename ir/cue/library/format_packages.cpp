#include "ir/cue/library/format_packages.h"

#include <algorithm>

#include "ir/base/unicode.h"
#include "ir/value/limits.h"

namespace pravo::cue {

namespace {

constexpr PackageMaker kFormatPackages[] = {
    {"crypto/hmac", make_hmac_package},
    {"crypto/md5", make_md5_package},
    {"crypto/sha1", make_sha1_package},
    {"crypto/sha256", make_sha256_package},
    {"crypto/sha512", make_sha512_package},
    {"encoding/base64", make_base64_package},
    {"encoding/csv", make_csv_package},
    {"encoding/hex", make_hex_package},
    {"encoding/json", make_json_package},
    {"encoding/toml", make_toml_package},
    {"encoding/yaml", make_yaml_package},
    {"net", make_net_package},
    {"text/template", make_template_package},
    {"time", make_time_package},
    {"uuid", make_uuid_package},
};

// Estimates the length of the encoded value, and stops at the limit.
class EncodedSize {
 public:
  explicit EncodedSize(unsigned indent) : indent_(indent) {}

  std::unique_ptr<EvalError> add(const Data& value, unsigned depth) {
    if (depth > kMaxDepth) return too_deep();
    if (++elements_ > kMaxElements) return too_many_elements();
    add_text(value.is(kText) ? std::string_view(value.text()) : "", depth);
    if (value.is(kNumber)) size_ += value.number().digit_count();
    if (size_ > kMaxText) return too_large_text();
    if (value.is(kList))
      for (const Data& element : value.elements())
        if (auto error = add(element, depth + 1)) return error;
    if (value.is(kStruct)) {
      for (const auto& [name, field] : value.fields()) {
        add_text(name, depth);
        if (auto error = add(field, depth + 1)) return error;
      }
    }
    return nullptr;
  }

 private:
  void add_text(std::string_view text, unsigned depth) {
    size_ += text.size() + 1;
    if (indent_ > 0) size_ += uint64_t{indent_} * depth * (1 + std::count(text.begin(), text.end(), '\n'));
  }

  unsigned indent_;
  uint64_t size_ = 0;
  uint64_t elements_ = 0;
};

}  // namespace

std::span<const PackageMaker> format_packages() { return kFormatPackages; }

Data repaired_string(std::string_view bytes) {
  if (is_valid_utf8(bytes)) return Data::string(std::string(bytes));
  std::string text;
  bool in_run = false;
  for (size_t at = 0; at < bytes.size();) {
    const auto [c, length] = decode_utf8(bytes, at);
    const bool malformed = c == 0xFFFD && length == 1;
    if (!malformed)
      text += bytes.substr(at, length);
    else if (!in_run)
      text += "\uFFFD";
    in_run = malformed;
    at += length;
  }
  return Data::string(std::move(text));
}

std::unique_ptr<EvalError> over_encoding_limits(const Data& value, unsigned indent) {
  return EncodedSize(indent).add(value, 0);
}

}  // namespace pravo::cue
