// A policy: one CUE file that must hold of a plan document (docs/reference/policies.md).
#pragma once

#include <memory>
#include <span>
#include <string>

#include "ir/base/environment.h"
#include "ir/diagnostics/diagnostics.h"
#include "ir/schema/schema.h"
#include "ir/value/value.h"

namespace pravo::cue {

struct Packages;

class Policy {
 public:
  // Reads and parses the file. After an error, it must not judge.
  Policy(std::string path, const Environment& environment, SourceManager& sources, Diagnostics& diags);

  const std::string& name() const { return path_; }
  // Whether the file of `other` is among those that this policy imports.
  bool imports(const Policy& other) const;

  // Reports what would silently check nothing. False for a `library`, which other policies import, if it has no rule.
  bool check_rules(bool library, std::span<const ProviderSchema* const> schemas, Diagnostics& diags) const;

  // Reports an error for each part of the document that the policy refuses. No message depends on a marked value.
  void judge(const Value& document, Diagnostics& diags);

 private:
  std::string path_;
  SourceManager* sources_;
  std::shared_ptr<Packages> packages_;
  bool loaded_ = false;
};

}  // namespace pravo::cue
