// Checks many roots concurrently. Each compilation is released as soon as its findings are copied, so memory follows
// the largest root.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "tools/driver/check/check_root.h"
#include "tools/driver/check/find_roots.h"
#include "tools/driver/check/finding.h"

namespace pravo::driver {

// The hooks may be empty. Those that take a root run on several threads at once, while its sources are available.
struct CheckRequest {
  repository::RootCandidates roots;  // remove a directory from them to skip its work
  RootOptions root;                  // for every root; `directory` is replaced
  Excerpts excerpts = Excerpts::None;
  // With `DIR/...`, also checks what roots read of each other's states. `filter` then sees a reader a second time, as a
  // compilation that has nothing but those diagnostics and their sources.
  bool link_states = false;
  // May change and remove findings. On entry, findings[i] is made of `root.compilation->diags.all()[i]`.
  std::function<void(const CheckedRoot& root, std::vector<Finding>& findings)> filter;
  // May also see a directory that turns out to be no root; CheckResult::roots decides.
  std::function<void(const CheckedRoot& root)> visit;
};

struct RootSummary {
  std::string directory;
  bool read = false;     // false: the directory is missing or has no source file
  bool library = false;  // checked as a module
  bool has_own_state = false;
  bool is_evaluated = true;    // false: errors have kept `check` from trying its values
  bool lacks_modules = false;  // a remote one is not installed
  size_t modules = 0;
  size_t resources = 0;                                  // of the variant that has the most
  std::set<std::string> tags;                            // that it was loaded with
  std::map<std::string, std::string> unknown_providers;  // see providers_without_schema()
  std::vector<std::string> test_helpers;                 // see test_helper_directories()
};

struct CheckResult {
  std::vector<RootSummary> roots;
  std::vector<Finding> findings;  // each once; by root, then by location
  // By the address of a provider without a schema, the indexed releases that stood for it. An empty one: none did.
  std::map<std::string, std::set<std::string>> unknown_providers;
  std::vector<std::string> unused_variable_files;  // that no root was evaluated with
  std::vector<std::string> unchecked_stacks;       // the files of Terraform's and Terragrunt's stacks
  size_t units = 0;                                // of Terragrunt
  std::vector<std::string> unchecked_units;        // those whose module was not evaluated
  std::vector<std::string> hidden_units;           // that the search has left out; not among `units`
  size_t unfetched_units = 0;                      // of those, for lack of their remote source
  size_t suppressed = 0;           // by comments, settings and a baseline; the caller adds those of the roots
  std::set<std::string> unlinked;  // real directories with reads of a state that no checked root writes
  std::set<FindingClass> gates;    // that apply to any root; see set_gates()

  size_t count(Severity severity) const;
};

CheckResult check_roots(const CheckRequest& request);

// With RootOptions::shares_tags, adds an error for each tag that none of the roots declares.
void report_unused_tags(const RootOptions& options, CheckResult& result);

}  // namespace pravo::driver
