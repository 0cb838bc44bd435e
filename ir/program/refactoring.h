// What `moved`, `removed` and `import` blocks say. They are about addresses of objects, before and now, and not about
// values, so they stand beside the program.
#pragma once

#include <string>
#include <vector>

#include "ir/base/ids.h"
#include "ir/base/names.h"
#include "ir/diagnostics/source.h"
#include "ir/value/value.h"

namespace pravo {

// Addresses are relative to the module with the block, as text: `module.a["k"].t.n[0]`.
struct MovedBlock {
  std::string from;
  std::string to;
  SourceRange range;  // the block's header
};

struct RemovedBlock {
  std::string from;   // a module or a resource, without instance keys
  bool keep = false;  // only the state forgets it; what exists stays
  SourceRange range;  // the block's header
  // A body with one resource, whose provisioners run before what the block lets go is destroyed; invalid: there are
  // none.
  ModuleId provisioners;
};

// Where an import leads to; its id is in the program (ImportInfo).
struct ImportTarget {
  std::string to;            // instance keys that are computed are `*`
  InstId expand;             // expand.for_each; invalid: a single import
  std::vector<InstId> keys;  // the computed ones, in the order of the address
  // Of what has no configuration yet: that of the `provider` argument, or else of the prefix of the type.
  std::string provider_address;
  std::string provider;  // as written: `aws.west`
  InstId provider_key;   // use provider_key; invalid: none is written
  SourceRange range;     // of the address
};

// The `prevent_destroy` of a group in a specification, for the objects below its path that are no longer declared.
struct GroupProtection {
  std::string path;  // or a pattern; empty: the package
  bool prevent_destroy = false;
  SourceRange range;
  std::string type{};  // if not empty, it covers only an object of this type at the path itself
};

// An `ignore_changes` of a resource that comes from `pravoc.hcl`, for the views that name it.
struct IgnoreSetting {
  uint32_t resource = 0;
  Path path;  // empty: all
  SourceRange range;
};

struct ModuleRefactorings {
  std::vector<MovedBlock> moved;
  std::vector<RemovedBlock> removed;
  std::vector<ImportTarget> imports;  // as its ModuleBody::imports
  std::vector<GroupProtection> protections;
  std::vector<IgnoreSetting> ignore_settings;
  // A `prevent_destroy` that data or tags can take away from an object. Invalid if there is none.
  SourceRange switchable_protection;
};

struct Refactorings {
  std::vector<ModuleRefactorings> modules;  // by ModuleId
};

}  // namespace pravo
