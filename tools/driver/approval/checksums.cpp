#include "tools/driver/approval/checksums.h"

#include <algorithm>

#include "ir/base/trim.h"
#include "passes/analysis/secret_classifier.h"
#include "runtime/plan/equivalence.h"
#include "runtime/plan/value_text.h"
#include "runtime/support/digest.h"

namespace pravo::driver {

std::string key_of_state(const runtime::State& state) {
  // The lineage alone would not do, since change sets of version 1 have it.
  std::string text;
  for (const runtime::StateResource* resource : state.address_order())
    for (const runtime::StateInstance& instance : resource->instances) {
      if (!instance.current) continue;
      text += instance.current->attributes_json;
      if (instance.current->value) runtime::append_value(text, *instance.current->value);
    }
  return text.empty() || state.lineage.empty() ? "" : runtime::sha256_hex(state.lineage + text);
}

std::string ChecksumKey::checksum(const Value& value) const {
  std::string all = text();
  runtime::append_value(all, value.without_deep_marks());
  return runtime::sha256_hex(all);
}

bool ChecksumKey::matches(const std::string& fixed, const Value& value) const {
  return fixed == (fixed.starts_with('=') ? '=' + runtime::scalar_text(value) : checksum(value));
}

Disclosure::Disclosure(const runtime::Plan& plan, const Review& review) : secrets_(plan.secret_flow->secrets) {
  for (const ReviewChange& change : review.changes) {
    review_ += change.address + '\n';
    for (const ReviewLine& line : change.diff) review_ += line.text + '\n';
  }
}

bool Disclosure::has_secret(const Value& value) const {
  return any(value.deep_marks()) || std::ranges::any_of(scalar_texts_of(value), [&](const auto& text) {
           return !text.empty() && secrets_.contains(text);
         });
}

bool Disclosure::shows(const Value& value) const {
  return !has_secret(value) && std::ranges::all_of(scalar_texts_of(value), [&](const std::string& text) {
    return review_.find(trim(text)) != std::string::npos;
  });
}

std::string Disclosure::fix(std::string_view name, const Value& value, const ChecksumKey& key) const {
  if (!key.key.empty() || runtime::is_unset(value.without_deep_marks()) || shows(value)) return key.checksum(value);
  const std::string text = runtime::scalar_text(value);
  return !text.empty() && passes::suspicion_of(name) == passes::Suspicion::Setting && !has_secret(value) &&
                 passes::secret_parts(text).empty()
             ? '=' + text
             : "";
}

runtime::TextSet scalar_texts_of(const Value& value) {
  runtime::TextSet out;
  value.walk([&](std::span<const PathStep>, const Value& part) {
    if (part.is_scalar())
      out.insert(part.kind() == ValueKind::Bool ? fmt::to_string(part.as_bool()) : runtime::scalar_text(part));
    return true;
  });
  return out;
}

}  // namespace pravo::driver
