#include "tools/driver/check/tag_variants.h"

#include <algorithm>
#include <deque>
#include <utility>

#include "frontend/cue/frontend.h"
#include "frontend/cue/spec/tag_values.h"
#include "ir/base/isolation.h"
#include "ir/diagnostics/cue_load.h"
#include "tools/driver/compile/secret_text.h"

namespace pravo::driver {

namespace {

using cue::TagValue;

// The first decisions of a variant. Each later one takes its first alternative.
struct TagChoices {
  std::map<std::string, bool> conditions;
  std::vector<size_t> values;
};

std::string assumption_text(std::string_view name, const TagValue& value, size_t index, const SourceManager& sources) {
  if (value.kind == TagValue::Kind::Unset) return fmt::format("`{}` unset", name);
  if (value.kind == TagValue::Kind::Unknown) return fmt::format("an unknown `{}`", name);
  if (!is_public_spelling(sources, value.spelling)) return fmt::format("value {} of `{}`", index + 1, name);
  const cue::Data& data = value.constant;
  if (data.is(cue::kBool)) return fmt::format("`-t {}={}`", name, data.as_bool());
  return fmt::format("`-t {}={}`", name, data.is(cue::kString) ? data.text() : data.number().to_string());
}

// A breadth-first search, since a file with `@if` may declare more tags, and one tag may decide the values of another.
class VariantLoader {
 public:
  VariantLoader(const CompileOptions& options, bool shares_tags) : options_(options), shares_tags_(shares_tags) {}

  TagVariants run(std::unique_ptr<Compilation> loaded) {
    add(std::move(loaded), {});
    out_.has_given_tags = !out_.all[0].compilation->tags.empty();
    while (!waiting_.empty() && out_.all.size() < kMaxTagVariants) {
      cancellation_point();
      TagChoices choices = std::move(waiting_.front());
      waiting_.pop_front();
      std::vector<std::string> tags = options_.tags;
      for (const auto& [name, is_set] : choices.conditions)
        if (is_set) tags.push_back(name);
      add(load(std::move(tags)), std::move(choices));
    }
    out_.truncated = !waiting_.empty();
    return std::move(out_);
  }

 private:
  std::unique_ptr<Compilation> load(std::vector<std::string> tags) const {
    CompileOptions options = options_;
    options.tags = std::move(tags);
    return load_sources(options);
  }

  std::unique_ptr<Compilation> without_unused_tags(std::unique_ptr<Compilation> loaded) const {
    std::vector<std::string> tags = loaded->tags;
    for (const Diagnostic& d : loaded->diags.all())
      if (d.kind == diag::CueTag.kind)
        std::erase_if(tags, [&](std::string_view tag) { return tag.substr(0, tag.find('=')) == d.subject; });
    return tags == loaded->tags ? std::move(loaded) : load(std::move(tags));
  }

  void add(std::unique_ptr<Compilation> loaded, TagChoices choices) {
    TagVariant& variant = out_.all.emplace_back();
    variant.compilation = shares_tags_ ? without_unused_tags(std::move(loaded)) : std::move(loaded);
    cue::Packages* packages = frontend::specification_packages(*variant.compilation->configuration);
    if (packages == nullptr) return;
    for (const cue::Identifier& tag : packages->unset_tags.conditions) {
      note_tag(tag.range);
      const auto [choice, is_new] = choices.conditions.try_emplace(std::string(tag.text), true);
      if (!is_new) continue;
      postpone(choices);
      choice->second = false;
    }
    variant.conditions = choices.conditions;
    for (const auto& [name, is_set] : choices.conditions)
      if (is_set) variant.assumptions.push_back(fmt::format("`-t {}`", name));
    if (!variant.compilation->diags.has_errors()) choose_values(*packages, choices, variant);
  }

  void choose_values(cue::Packages& packages, TagChoices& choices, TagVariant& variant) {
    const SourceManager& sources = variant.compilation->sources;
    const bool tests_for_values =
        std::ranges::any_of(packages.sources, [&](FileId file) { return cue::mentions(sources.text(file), "_|_"); });
    std::vector<cue::UnsetTag>& tags = packages.unset_tags.values;
    // The default of a later tag must not narrow the values of an earlier one.
    for (cue::UnsetTag& tag : tags) cue::assume_tag(packages, tag, {TagValue::Kind::Unknown});
    for (size_t i = 0; i < tags.size(); ++i) {
      note_tag(tags[i].range);
      cue::assume_tag(packages, tags[i], {});
      std::vector<TagValue> values = cue::possible_values(packages, tags[i]);
      const bool has_default = values.front().kind == TagValue::Kind::Unset;
      if (!has_default && tests_for_values) values.emplace_back();
      const size_t index = choose(choices, i, values.size());
      const TagValue::Kind kind = values[index].kind;
      cue::assume_tag(packages, tags[i], values[index]);
      const std::string text = assumption_text(tags[i].name, values[index], index, sources);
      if (values.size() > 1) variant.values[std::string(tags[i].name)] = text;
      if (kind != TagValue::Kind::Unset) variant.assumptions.push_back(text);
      variant.has_unknown |= kind == TagValue::Kind::Unknown;
      variant.has_unknown_for_default |= kind == TagValue::Kind::Unknown && has_default;
      variant.lacks_value |= kind == TagValue::Kind::Unset && !has_default;
    }
  }

  size_t choose(TagChoices& choices, size_t position, size_t count) {
    // A file may have changed since the choice was made.
    if (position < choices.values.size()) return std::min(choices.values[position], count - 1);
    for (choices.values.push_back(1); choices.values.back() < count; ++choices.values.back()) postpone(choices);
    return choices.values.back() = 0;
  }

  void postpone(const TagChoices& choices) {
    if (waiting_.size() <= kMaxTagVariants) waiting_.push_back(choices);
  }

  void note_tag(SourceRange range) {
    if (!out_.first_tag.valid()) out_.first_tag = range;
  }

  const CompileOptions& options_;
  const bool shares_tags_;
  std::deque<TagChoices> waiting_;
  TagVariants out_;
};

}  // namespace

TagVariants load_tag_variants(std::unique_ptr<Compilation> loaded, const CompileOptions& options, bool shares_tags) {
  return VariantLoader(options, shares_tags).run(std::move(loaded));
}

}  // namespace pravo::driver
