#include "runtime/plan/secret_flow.h"

#include <algorithm>

#include <llvm/ADT/StringExtras.h>

#include "ir/base/trim.h"
#include "ir/value/json_codec.h"
#include "passes/analysis/secret_classifier.h"
#include "runtime/plan/review_record.h"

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

Value with_loose_parts(const Value& compound, llvm::function_ref<Value(const Value&)> part_of) {
  std::vector<Value> parts(compound.length());
  std::ranges::transform(compound.elements(), parts.begin(), part_of);
  return compound.is_keyed() ? Value::object(compound.keys(), std::move(parts)) : Value::tuple(std::move(parts));
}

Value parts_of_outline(const Value& outline) {
  if (outline.is_compound()) return with_loose_parts(outline, parts_of_outline);
  const std::string text = scalar_text(outline);
  if (text.find(kWithheldText) == std::string::npos) return outline;
  if (const Value document = json_document(text); document.is_compound()) {
    Value parts = parts_of_outline(document);
    // Without a mark, the secret is in a key.
    if (any(parts.deep_marks())) return parts;
  }
  if (text.find('\n') == std::string::npos) return outline.with_marks(MarkSet::Sensitive);
  std::vector<Value> lines;
  for (const llvm::StringRef line : llvm::split(text, "\n")) lines.push_back(parts_of_outline(Value::string(line)));
  return Value::tuple(std::move(lines));
}

Value parse_record(std::string_view stored) { return parts_of_outline(json_document(stored)); }

Value with_recorded_secrets(const Value& value, std::string_view stored) {
  const Value record = parse_record(stored);
  if (!any(record.deep_marks())) return value;
  TextSet shown{""};
  add_unmarked_texts(record, shown);
  return value.transform([&](std::span<const PathStep>, const Value& part) {
    return shown.contains(scalar_text(part)) ? part : part.with_marks(MarkSet::Sensitive);
  });
}

void add_unmarked_texts(const Value& value, TextSet& out) {
  if (any(value.marks()) || value.is_null()) return;
  for (size_t i = 0; value.is_compound() && i < value.length(); ++i) {
    if (value.is_keyed()) out.emplace(value.key(i).view());
    add_unmarked_texts(value.element(i), out);
  }
  const std::string text = scalar_text(value);
  if (text.empty() || !out.insert(text).second) return;
  add_unmarked_texts(json_document(text), out);
  if (text.find('\n') != std::string::npos)
    for (const llvm::StringRef line : llvm::split(text, "\n")) out.emplace(line);
}

bool hides_something(std::string_view stored) { return stored.size() > kNothingHidden.size(); }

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
