// Collects what the evaluation of a root finds: one finding for each place, with its first instance and all sets of
// values that fail there.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "tools/driver/check/value_sets.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

class ValueFindings {
 public:
  explicit ValueFindings(Compilation& compilation);

  // `values` is null for a failure with any values.
  void add(DiagnosticKind kind, const Diagnostic& failure, const ValueSet* values);
  void add_misspelling(const Diagnostic& mistake, const ValueSet* values);
  // `hidden` takes its place if the value turns out to be a likely secret.
  void add_disallowed(Diagnostic shown, Diagnostic hidden, const ValueSet* values);
  // A disallowed value that needs no evaluation, unless that has found it too. Only after reword().
  void add_literal(Diagnostic d);
  // An uncertain error is certain for the values that fail at its place.
  void confirm(const Diagnostic& failure, const ValueSet* values);
  void confirm(const Diagnostic& uncertain, const Diagnostic& failure, const ValueSet* values);

  // A failure at the place of one of these is an error, as in `validate`.
  void note_rejected(const Diagnostics& failures);

  bool empty() const { return entries_.empty() && confirmed_.empty(); }
  bool has(DiagnosticKind kind) const;
  // By an offline rule.
  bool has_refusal_at(SourceRange range) const;
  // Whether a provider rejects a block with this address, in any module.
  bool has_answer_for(std::string_view resource) const;

  // Takes all texts from `redacted`, the findings of the same evaluation with more marks. What it lacks gets a message
  // without values.
  void reword(ValueFindings redacted);
  void report();

 private:
  struct Entry {
    DiagnosticKind kind;
    Diagnostic failure;
    std::vector<std::string> values{};  // the descriptions of the sets
    std::vector<std::string> environments{};
    bool is_rejected = false;
    bool is_literal = false;
    std::optional<Diagnostic> hidden{};

    void add(const ValueSet* set);
    std::string circumstances() const;
    void withhold();
  };

  bool is_explained(SourceRange range) const;
  bool is_installed(SourceRange range) const;
  void find_cause(Diagnostic& d) const;

  Compilation& c_;
  std::multimap<uint32_t, SourceRange> explained_;  // by file
  std::map<std::tuple<uint32_t, uint32_t, std::string>, Entry> entries_;
  std::set<std::string> misspellings_;  // the attributes that were meant
  std::vector<Diagnostic> uncertain_;
  std::map<DiagnosticKey, Entry> confirmed_;
};

}  // namespace pravo::driver
