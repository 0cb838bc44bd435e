// Chooses the indexed release that stands for the one which a root will get (docs/decisions/schema-index.md).
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "ir/base/version.h"
#include "ir/schema/index_names.h"

namespace pravo {

// What a root says of the release of a provider.
struct ReleaseChoice {
  std::optional<Version> locked;
  std::vector<VersionConstraint> constraints;
};

struct IndexMatch {
  struct Other {
    IndexedNames names;
    bool is_later = false;
    bool may_apply = false;  // the root may get it, or a release that still has its names
  };

  IndexedNames names;  // of the same major version, or else of the nearest one
  uint64_t major = 0;  // that the root gets
  // The root gets this release or an earlier one of its major version, which has no further names.
  bool is_proof = false;
  bool is_earlier = false;  // the root gets an earlier major version
  // The root's release has so many other names that only a slip says anything.
  bool is_distant = false;
  std::vector<Other> others{};
};

// Nothing if the index lacks the provider, if its releases are more than one major version behind, or if the
// constraints contradict each other.
std::optional<IndexMatch> match_index(std::string_view address, const ReleaseChoice& choice);

// A schema source for a root whose providers may not be installed yet.
class UninstalledSchemas : public SchemaSource {
 public:
  // As match_index(). The result stays valid as long as the source.
  virtual const IndexMatch* index_match(std::string_view address) = 0;
};

}  // namespace pravo
