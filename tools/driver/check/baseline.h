// The findings that a team has accepted for now, so that `check` reports only new ones.
#pragma once

#include <cstddef>
#include <mutex>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tools/driver/check/baseline_file.h"
#include "tools/driver/check/finding.h"

namespace pravo::driver {

struct Compilation;

// All findings that it is given need their identity (fingerprint.h).
class Baseline {
 public:
  // `arguments` are the directory arguments of `check`.
  Baseline(std::string path, const std::vector<std::string>& arguments);

  // These two return an error message, or an empty string.
  std::string read(bool may_be_missing);
  std::string write() const;

  // Records the directories that were checked completely with this root. Thread safe.
  void add_checked(const Compilation& compilation);
  // Takes CheckResult::unlinked: findings about other states may be missing there, although they are not fixed.
  void set_unlinked(std::set<std::string> directories) { unlinked_ = std::move(directories); }

  // Adds the findings, except leaks of ephemeral values, and removes the entries that stale() counts.
  void update(const std::vector<Finding>& findings);
  // The number of recorded findings that are gone. Only checked and deleted directories count, and nothing does after
  // a new error, which may hide findings.
  size_t stale(const std::vector<Finding>& findings) const;
  // Removes the recorded findings, and returns their number.
  size_t suppress(std::vector<Finding>& findings) const;
  size_t size() const;

 private:
  // What adds one to the count of an entry.
  struct Occurrence {
    BaselineKey key;
    std::vector<const Finding*> findings;
  };

  BaselineKey key_of(const Finding& finding, const FindingIdentity& place) const;
  std::vector<Occurrence> occurrences(const std::vector<Finding>& findings) const;
  BaselineCounts count(const std::vector<Finding>& findings) const;
  BaselineCounts without_fixed(const std::vector<Finding>& findings) const;
  bool is_checked(const BaselineKey& key) const;

  std::string path_;
  std::string base_;                // the real path of the file's directory
  std::vector<std::string> trees_;  // the real paths of `DIR/...` arguments
  BaselineCounts counts_;
  std::mutex mutex_;
  std::set<std::string> checked_;   // real paths
  std::set<std::string> unlinked_;  // the same
};

}  // namespace pravo::driver
