#include "runtime/plan/secret_flow.h"

#include <algorithm>

#include "ir/base/trim.h"
#include "ir/value/json_codec.h"
#include "passes/analysis/secret_classifier.h"

namespace pravo::runtime {

std::string scalar_text(const Value& value) {
  if (value.kind() == ValueKind::Number) return value.as_number().to_string();
  return std::string(value.kind() == ValueKind::String ? value.as_string() : "");
}

Value json_document(std::string_view text) {
  if (!trim(text).starts_with('{') && !trim(text).starts_with('[')) return {};
  Result<Value> document = decode_json(text);
  return document.ok() ? *std::move(document) : Value();
}

std::string without_secret_parts(std::string_view text) {
  std::string out;
  size_t done = 0;
  for (const std::string_view part : passes::secret_parts(text)) {
    const auto begin = static_cast<size_t>(part.data() - text.data());
    if (begin >= done) out.append(text.substr(done, begin - done)).append(kWithheldText);
    done = std::max(done, begin + part.size());
  }
  return out.append(text.substr(done));
}

}  // namespace pravo::runtime
