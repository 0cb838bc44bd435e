#include "tools/driver/check/merge_variants.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "ir/diagnostics/cue_eval.h"

namespace pravo::driver {

namespace {

std::string variant_text(const TagVariant& variant) {
  return variant.assumptions.empty() ? "no further tag" : fmt::format("{}", fmt::join(variant.assumptions, " and "));
}

bool may_need_constant(const Diagnostic& d) { return d.kind.has(diag::kNeedsConstant); }

bool is_unchecked_part(const Diagnostic& d) { return d.kind == diag::SpecNotChecked.kind; }

bool has_compatible_values(const TagVariant& a, const TagVariant& b) {
  return std::ranges::all_of(a.values, [&](const auto& value) {
    const auto other = b.values.find(value.first);
    return other == b.values.end() || other->second == value.second;
  });
}

class VariantMerger {
 public:
  VariantMerger(CheckedRoot& root, bool prove)
      : root_(root), variants_(root.variants.all), compilations_(root.compilations()), prove_(prove) {
    const SourceManager& sources = root.compilation->sources;
    for (uint32_t i = 0; i < sources.size(); ++i) file_ids_.emplace(sources.name(FileId(i)), FileId(i));
    for (size_t i = 0; i < variants_.size(); ++i) outcomes_.push_back(outcome_of(i));
  }

  void run() {
    for (size_t i = 0; i < variants_.size(); ++i) {
      adopt_sources(*compilations_[i]);
      if (!is_unintended(i)) add_variant(i);
    }
    Compilation& own = *root_.compilation;
    own.diags = merged_diagnostics();
    if (root_.variants.truncated) {
      own.diags
          .emit(root_.variants.first_tag, diag::SpecNotChecked, "a part of the combinations of tags",
                fmt::format("there are more than {}", kMaxTagVariants))
          .help("set some tags with `-t`, and run `check` for each of their values");
      root_.unchecked.insert(fmt::format("the combinations of tags after the first {}", kMaxTagVariants));
    }
    own.diags.sort(own.sources);
    if (!proof_) return;
    proof_->gaps.assign(gaps_.begin(), gaps_.end());
    std::stable_partition(proof_->secrets.begin(), proof_->secrets.end(),
                          [](const auto& secret) { return secret.mark == MarkSet::Ephemeral; });
    own.proof = std::move(proof_);
  }

 private:
  enum class Outcome : uint8_t { Lowered, NeedsConstant, Incomplete, Refused };  // best first
  struct Merged {
    Diagnostic diagnostic;
    std::set<size_t> variants;
  };

  Outcome outcome_of(size_t i) const {
    const Compilation& c = *compilations_[i];
    if (!c.program) return Outcome::Refused;
    if (c.early_errors.empty())
      return std::ranges::any_of(c.diags.all(), is_unchecked_part) ? Outcome::Incomplete : Outcome::Lowered;
    return variants_[i].has_unknown && std::ranges::all_of(c.early_errors, may_need_constant) ? Outcome::NeedsConstant
                                                                                              : Outcome::Refused;
  }

  // Files with `@if(dev)` and `@if(live)` are not meant to be used together, nor to be both left out. Such a variant
  // fails although each of its conditions does better in another one.
  bool has_unintended_conditions(size_t i) const {
    const TagVariant& variant = variants_[i];
    // A file may contradict a given tag.
    if (root_.variants.has_given_tags)
      return std::ranges::any_of(variant.conditions, [](const auto& condition) { return condition.second; });
    return !variant.conditions.empty() && std::ranges::all_of(variant.conditions, [&](const auto& condition) {
      for (size_t other = 0; other < variants_.size(); ++other)
        if (outcomes_[other] < outcomes_[i] && has_compatible_values(variant, variants_[other]) &&
            std::ranges::count(variants_[other].conditions, condition) > 0)
          return true;
      return false;
    });
  }

  // No plan accepts such a variant, so it cannot leak.
  bool is_unintended(size_t i) const {
    const auto needs_tag = [](const Diagnostic& d) {
      return (is_unchecked_part(d) || d.kind == diag::CueIncomplete.kind) && !d.subject.empty();
    };
    if (variants_[i].lacks_value && std::ranges::any_of(compilations_[i]->diags.all(), needs_tag)) return true;
    return outcomes_[i] == Outcome::Refused && has_unintended_conditions(i);
  }

  void adopt_sources(const Compilation& from) {
    files_.clear();
    for (uint32_t i = 0; i < from.sources.size(); ++i) {
      const FileId file(i);
      SourceManager& sources = root_.compilation->sources;
      const auto [known, is_new] = file_ids_.try_emplace(std::string(from.sources.name(file)));
      // A file may be saved between two variants, and a range is valid only in its own text.
      if (&from != root_.compilation.get() && (is_new || sources.text(known->second) != from.sources.text(file)))
        known->second = sources.add(known->first, std::string(from.sources.text(file)), from.sources.secret(file));
      files_.push_back(known->second);
    }
  }

  void relocate(SourceRange& range) const {
    if (range.valid()) range.file = files_[range.file.index];
  }

  void add_variant(size_t i) {
    const Compilation& c = *compilations_[i];
    const TagVariant& variant = variants_[i];
    if (outcomes_[i] != Outcome::Lowered)
      root_.unchecked.insert(fmt::format("{}{}",
                                         outcomes_[i] == Outcome::Refused ? kPartsWithErrors : "incomplete values",
                                         variant.assumptions.empty() ? "" : ", with " + variant_text(variant)));
    if (c.proof) add_proof(*c.proof);
    // What remains of its program may have findings that no value of the tag has.
    if (outcomes_[i] == Outcome::NeedsConstant) {
      // The default has been checked, so only a proof needs more.
      if (prove_ || !variant.has_unknown_for_default) report_needed_constant(c.early_errors.front(), i);
      for (const Diagnostic& d : c.diags.all())
        if (!d.trace.empty()) add_diagnostic(d, i);
      return;
    }
    ++checked_;
    // Only the schemas would show that a plan refuses it, so it still stands in the way of a proof.
    const bool is_expected = !prove_ && has_unintended_conditions(i);
    for (const Diagnostic& d : c.diags.all())
      if (!is_expected || !is_unchecked_part(d)) add_diagnostic(d, i);
  }

  void report_needed_constant(const Diagnostic& error, size_t i) {
    Diagnostics warning;
    warning.emit(error.range, diag::SpecNotChecked, "a part of the specification", error.message)
        .help(R"(set the tag with `-t NAME=VALUE`, or list its values, as in `"dev" | "live" @tag(NAME)`)");
    add_diagnostic(warning.all().front(), i);
  }

  void add_diagnostic(Diagnostic d, size_t variant) {
    relocate(d.range);
    for (DiagnosticNote& note : d.notes) relocate(note.range);
    for (TraceStep& step : d.trace) relocate(step.range);
    for (FixEdit& fix : d.fixes) relocate(fix.range);
    const auto [at, is_new] = positions_.try_emplace(
        {d.kind, d.severity, d.range.file.index, d.range.begin, d.range.end, d.message, d.address}, merged_.size());
    if (is_new) merged_.push_back({std::move(d), {}});
    merged_[at->second].variants.insert(variant);
  }

  Diagnostics merged_diagnostics() {
    Diagnostics out;
    for (auto& [d, found_in] : merged_) {
      const bool in_all = found_in.size() >= checked_;
      if (!in_all && d.kind.has(diag::kUnused)) continue;
      const TagVariant& first = variants_[*found_in.begin()];
      if (!in_all || (first.has_unknown && is_unchecked_part(d)))
        d.notes.push_back({{}, fmt::format("found with {}", variant_text(first))});
      out.add(std::move(d));
    }
    return out;
  }

  void add_proof(passes::Proof proof) {
    passes::Proof& all = proof_ ? *proof_ : proof_.emplace();
    all.complete &= proof.complete;
    gaps_.insert(proof.gaps.begin(), proof.gaps.end());
    for (passes::Secret& secret : proof.secrets) {
      relocate(secret.range);
      const auto [at, is_new] = secrets_.try_emplace({secret.name, secret.mark}, all.secrets.size());
      if (is_new) all.secrets.push_back({secret.name, secret.mark, secret.range, false, {}});
      passes::Secret& known = all.secrets[at->second];
      known.leaks |= secret.leaks;
      for (passes::SecretPlace& place : secret.places) {
        relocate(place.range);
        const auto is_same = [&](const passes::SecretPlace& other) {
          return other.range == place.range && other.kind == place.kind && other.name == place.name &&
                 other.trusted == place.trusted;
        };
        if (is_new || std::ranges::none_of(known.places, is_same)) known.places.push_back(std::move(place));
      }
    }
  }

  CheckedRoot& root_;
  const std::vector<TagVariant>& variants_;
  const std::vector<Compilation*> compilations_;
  const bool prove_;
  std::vector<Outcome> outcomes_;
  std::map<std::string, FileId> file_ids_;  // in the root's compilation
  std::vector<FileId> files_;               // the same, by the id in the current variant
  size_t checked_ = 0;
  std::vector<Merged> merged_;
  std::map<std::tuple<DiagnosticKind, Severity, uint32_t, uint32_t, uint32_t, std::string, std::string>, size_t>
      positions_;
  std::optional<passes::Proof> proof_;
  std::map<std::pair<std::string, MarkSet>, size_t> secrets_;
  std::set<passes::ProofGap> gaps_;
};

}  // namespace

void merge_variants(CheckedRoot& root, bool prove) { VariantMerger(root, prove).run(); }

}  // namespace pravo::driver
