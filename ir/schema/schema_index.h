// The schema index: what is known of popular providers without `init`. It has the names of all their types, and of
// each type only what concerns secrets: sensitive attributes, write-only arguments with their stored counterparts and
// version arguments, and the top-level names of the types that have an ephemeral counterpart.
//
// It is partial and describes one release, so it must never decide an error.
#pragma once

#include <string>
#include <string_view>

#include <llvm/ADT/StringMap.h>

#include "ir/schema/schema.h"

namespace pravo {

// The partial schema of the provider with this address (host/namespace/type), or null. It is parsed on first use, on
// any thread, and stays valid. `resources.names()` and the like list the types.
const ProviderSchema* find_indexed_provider(std::string_view address);

// The release that the index describes, as "hashicorp/aws 6.46.0"; empty if the provider is not in it.
std::string indexed_release(std::string_view address);

// The schemas of `first` (may be null), and the index for the providers that it does not know.
class IndexedSchemas : public SchemaSource {
 public:
  explicit IndexedSchemas(SchemaSource* first) : first_(first) {}
  const ProviderSchema* find(std::string_view address) override;
  // indexed_release() if the index answers for this provider, else empty.
  std::string release(std::string_view address) const;

 private:
  SchemaSource* first_;
  llvm::StringMap<const ProviderSchema*> found_;  // the passes ask for each block
};

}  // namespace pravo
