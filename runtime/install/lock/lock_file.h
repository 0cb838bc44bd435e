// `.terraform.lock.hcl`: the version of each provider, and the checksums that its packages may have.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "ir/base/dialect.h"
#include "ir/base/version.h"
#include "ir/diagnostics/diagnostics.h"
#include "ir/diagnostics/source.h"
#include "runtime/install/lock/package.h"

namespace pravo::install {

inline constexpr std::string_view kLockFileName = ".terraform.lock.hcl";

struct ProviderLock {
  Version version;
  std::string constraints;          // as constraints_text() writes them; may be empty
  std::vector<std::string> hashes;  // "h1:..." and "zh:...", sorted, each once
  SourceRange range;                // of its version in the file

  void add_hashes(const std::vector<std::string>& more);
  bool operator==(const ProviderLock& other) const;  // wherever it was read
};

struct LockFile {
  std::map<ProviderAddress, ProviderLock> providers;
  Dialect writer = Dialect::NotChosen;  // the program that its first line names

  // The text of the file, byte for byte as `writer` writes it.
  std::string text() const;
};

// The program that the first line of a lock file names.
Dialect lock_file_writer(std::string_view text);

// Reads the text of a lock file. Faults are reported.
LockFile parse_lock_file(const SourceManager& sources, FileId file, Diagnostics& diags);

// The lock file of a directory; none is an empty one. What cannot be read is reported.
LockFile read_lock_file(const std::string& directory, SourceManager& sources, Diagnostics& diags);

}  // namespace pravo::install
