// `prevent_destroy` in the revision of `-since`. An apply by Terraform erases its record from the state.
#pragma once

#include <mutex>
#include <optional>
#include <set>
#include <string>

#include "tools/driver/compile/documents.h"
#include "tools/driver/run/run.h"

namespace pravo::driver {

// One for a preview; any thread may use it.
class BaseRevision {
 public:
  explicit BaseRevision(std::string commit) : commit_(std::move(commit)) {}

  bool exists() const { return !commit_.empty(); }
  // The former texts of the changed source files in the repository of the roots; null if the clone lacks some.
  const DocumentTexts* texts(const std::string& root);

 private:
  std::string commit_;
  std::once_flag is_read_;
  std::optional<DocumentTexts> texts_;
};

// Compiles the former sources of one root when it is first asked.
class BaseProtection {
 public:
  BaseProtection(BaseRevision& revision, Run& run) : revision_(revision), run_(run) {}

  bool operator()(const ResourceAddress& resource);

 private:
  // False if some block may be missing.
  bool find_blocks();

  BaseRevision& revision_;
  Run& run_;
  bool is_searched_ = false;
  std::set<std::string> blocks_;  // the addresses of the protected ones
};

}  // namespace pravo::driver
