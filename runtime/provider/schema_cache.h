// What is kept about installed programs from run to run: their schemas, and checksums of their packages.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <string_view>

#include "ir/base/environment.h"
#include "runtime/provider/schema_store.h"

namespace pravo::provider {

// The directory for the user's caches of this program: $PRAVO_CACHE_DIR, $XDG_CACHE_HOME/pravo or ~/.cache/pravo. Empty
// where there is no home, or where PRAVO_CACHE_DIR is set to nothing.
std::string cache_directory(const Environment& environment);

// Kinds of facts.
inline constexpr std::string_view kSchemas = "schemas";
inline constexpr std::string_view kPackageHash = "packages";
inline constexpr std::string_view kDeferredSchemas = "deferred";

// One fact of one kind about an executable, as long as that, and files beside it that the fact is about, too, stay what
// they are.
class FileCache {
 public:
  // `directory` and `executable` may be empty: then nothing is found, and nothing kept.
  FileCache(const std::string& directory, std::string_view kind, const std::string& executable,
            std::span<const std::string> beside = {});

  std::shared_ptr<const SchemaStore> read_schemas() const;
  void write_schemas(const SchemaStore& store) const;
  std::string read_text() const;  // empty: nothing is known
  // Not of files that changed a moment ago: they may do so once more without their times telling.
  void write_text(std::string_view text) const;
  // A fact that is only present or absent, and that does not depend on the contents of the files.
  bool has_flag() const { return !read_text().empty(); }
  void set_flag(bool present) const;

 private:
  bool make_directory() const;

  std::string directory_;
  std::string path_;
  std::string key_;
  bool is_settled_ = true;
};

}  // namespace pravo::provider
