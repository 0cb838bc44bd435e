// Compares one block with one release of the schema index. index_check.h decides what its mismatches prove.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "frontend/terraform/lower/shared.h"
#include "ir/program/object_reads.h"
#include "ir/schema/index_names.h"

namespace pravo::lower {

struct IndexMismatch {
  enum class Subject : uint8_t { Type, Argument, Attribute, Use };  // a name that is unknown, or the use of a known one

  Subject subject = Subject::Use;
  SourceRange range;
  std::string text;  // continues the title of the release, as in "has no argument `a` in block `b`"
  std::string_view name{};
  std::string meant{};   // a known name that is one slip or a plural away
  SourceRange extent{};  // of an unknown block, whose body was not compared

  // Whether this release rejects what another one does for `other`.
  bool covers(const IndexMismatch& other) const;
};

std::vector<IndexMismatch> compare_provider(Shared& shared, const load::ProviderConfig& provider,
                                            const IndexedNames& index);

struct ComparedResource {
  const load::Resource& resource;
  const ModuleBody& body;
  const ResourceInfo& info;
  const ObjectReads& reads;
};
// An unknown type gets no `meant`, since that search reads all types of a provider.
std::vector<IndexMismatch> compare_resource(Shared& shared, const ComparedResource& block, const IndexedNames& index);
// Empty if no known type is one slip or a plural away.
std::string meant_type(std::string_view type, load::ResourceMode mode, const IndexedNames& index);

}  // namespace pravo::lower
