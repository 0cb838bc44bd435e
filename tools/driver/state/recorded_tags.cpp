#include "tools/driver/state/recorded_tags.h"

#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "frontend/cue/frontend.h"
#include "runtime/support/digest.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/secret_text.h"

namespace pravo::driver {

namespace {

using runtime::RecordedTag;

// Enough to notice all but one change in 65,536, and too few to confirm a guess at a secret.
constexpr size_t kTagCheckDigits = 4;

std::string tag_check(std::string_view salt, std::string_view value) {
  runtime::Sha256 hash;
  hash.add(salt);
  hash.add(value);
  return fmt::format("{}:{}", salt, hash.finish_hex().substr(0, kTagCheckDigits));
}

std::string_view salt_of(const RecordedTag& tag) { return std::string_view(tag.check).substr(0, tag.check.find(':')); }
bool takes_value(const RecordedTag& tag) { return !tag.value.empty() || !tag.check.empty(); }

bool has_tag_value(const RecordedTag& tag, std::string_view value) {
  return tag.check.empty() ? tag.value == value : tag.check == tag_check(salt_of(tag), value);
}

// A value may be shown if an excerpt of the source may show it.
// A tag in the state and in this run.
struct TagVersions {
  const RecordedTag* before = nullptr;
  const cue::GivenTag* given = nullptr;
  bool is_public = false;
};

RecordedTag new_tag_record(const TagVersions& tag) {
  const auto& [name, value, spelling] = *tag.given;
  if (!value) return {name, {}, {}};
  if (tag.is_public && !value->empty()) return {name, *value, {}};
  // With a new salt, each version of the state would tell more about the same value.
  const bool has_salt = tag.before != nullptr && !tag.before->check.empty();
  return {name, {}, tag_check(has_salt ? std::string(salt_of(*tag.before)) : runtime::new_uuid().substr(0, 8), *value)};
}

std::string describe_tag_change(std::string_view name, const RecordedTag* before, const RecordedTag* now) {
  const auto setting = [](const RecordedTag* tag, std::string_view hidden) {
    if (tag == nullptr) return std::string("not set");
    return tag->value.empty() ? std::string(hidden) : fmt::format("`{}`", printable(tag->value));
  };
  if (before != nullptr && now != nullptr && before->value.empty() && now->value.empty())
    return fmt::format("`{}` has another value", printable(name));
  return fmt::format("`{}` was {} and is now {}", printable(name),
                     setting(before, now == nullptr ? "set" : "another value"),
                     setting(now, before == nullptr ? "set" : "another value"));
}

}  // namespace

TagComparison compare_tags(const Compilation& compilation, std::string_view workspace_tag,
                           const runtime::State& state) {
  TagComparison out;
  out.stored = state.tags;
  out.has_precedent = state.tags && !state.empty();
  const std::optional<std::vector<cue::GivenTag>> given = frontend::specification_tags(*compilation.configuration);

  // `-t a` and `-t a=1` are two tags.
  std::map<std::pair<std::string_view, bool>, TagVersions> tags;
  if (state.tags)
    for (const RecordedTag& tag : *state.tags) tags[{tag.name, takes_value(tag)}].before = &tag;
  if (given) {
    out.given.emplace();
    for (const cue::GivenTag& tag : *given) {
      TagVersions& versions = tags[{tag.name, tag.value.has_value()}];
      if (versions.given == nullptr) versions.given = &tag;
      if (versions.given->value == tag.value)
        versions.is_public |= tag.name == workspace_tag || is_public_spelling(compilation.sources, tag.spelling);
    }
  }
  for (const auto& [key, tag] : tags) {
    const RecordedTag* now = tag.given == nullptr ? nullptr : &out.given->emplace_back(new_tag_record(tag));
    const bool same =
        now != nullptr && tag.before != nullptr && has_tag_value(*tag.before, tag.given->value.value_or(""));
    if (same || !out.has_precedent) continue;
    if (now == nullptr && given) out.dropped = key.first;
    if (out.changed.empty() || out.changed.back() != key.first) out.changed.emplace_back(key.first);
    out.description.append(out.description.empty() ? "" : "; ").append(describe_tag_change(key.first, tag.before, now));
  }
  return out;
}

bool records_other_value(const runtime::State& state, std::string_view name, std::string_view value) {
  return state.tags && !state.empty() && std::ranges::any_of(*state.tags, [&](const RecordedTag& tag) {
           return tag.name == name && takes_value(tag) && !has_tag_value(tag, value);
         });
}

}  // namespace pravo::driver
