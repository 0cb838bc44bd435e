#include "runtime/exec/guards/recompressed_values.h"

#include <algorithm>
#include <set>
#include <string>
#include <string_view>

#include <llvm/ADT/StringExtras.h>
#include <llvm/ADT/StringRef.h>

#include "ir/diagnostics/guards.h"
#include "ir/functions/functions.h"
#include "runtime/support/digest.h"

namespace pravo::runtime {

namespace {

constexpr std::string_view kGzipInBase64 = "H4sI";  // the first three bytes of every stream

void add_gzip_texts(const Value& value, std::set<std::string>& out) {
  if (value.is_compound()) {
    for (const Value& element : value.elements()) add_gzip_texts(element, out);
  } else if (value.kind() == ValueKind::String && value.as_string().find(kGzipInBase64) != std::string_view::npos) {
    out.emplace(value.as_string());
  }
}

// A stream may be a part of the text, as a file in a cloud-init document is.
std::string with_digests_for_streams(llvm::StringRef text) {
  RefusingHost host;
  std::string out;
  for (size_t at = text.find(kGzipInBase64); at != llvm::StringRef::npos; at = text.find(kGzipInBase64)) {
    const std::string_view stream =
        text.substr(at).take_while([](char c) { return llvm::isAlnum(c) || c == '+' || c == '/' || c == '='; });
    const Value argument = Value::string(stream);
    const Result<Value> content = call_function(FunctionId::Base64gunzip, {&argument, 1}, host);
    out += text.take_front(at);
    out += content.ok() ? sha256_hex(content->as_string()) : std::string(stream);
    text = text.substr(at + stream.size());
  }
  return out + text.str();
}

bool has_recompressed_text(const Value& before, const Value& after) {
  std::set<std::string> stored;
  add_gzip_texts(before, stored);
  if (stored.empty()) return false;
  std::set<std::string> planned;
  add_gzip_texts(after, planned);
  std::set<std::string> contents;
  for (const std::string& text : stored)
    if (planned.erase(text) == 0) contents.insert(with_digests_for_streams(text));
  return std::ranges::any_of(
      planned, [&](const std::string& text) { return contents.contains(with_digests_for_streams(text)); });
}

}  // namespace

void report_recompressed_values(const FinishedPlan& with, Diagnostics& diags) {
  for (const InstanceChange& change : with.plan.changes) {
    if (change.action != Action::Update && !is_replace(change.action)) continue;
    if (change.before.kind() != ValueKind::Object || change.after.kind() != ValueKind::Object) continue;
    for (size_t i = 0; i < change.before.length(); ++i) {
      const Value* after = change.after.find(change.before.key(i));
      if (after == nullptr || !has_recompressed_text(change.before.element(i), *after)) continue;
      const std::string address = change.address.to_string();
      diags
          .emit(with.range_of(change), diag::SameGzipContent, is_replace(change.action) ? "replaces" : "updates",
                address, change.before.key(i).view())
          .address(address);
    }
  }
}

}  // namespace pravo::runtime
