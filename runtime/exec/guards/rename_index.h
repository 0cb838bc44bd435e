// Narrows the objects that a create is compared with in the search for renames, so that the search is about linear.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include <llvm/ADT/Hashing.h>
#include <llvm/ADT/STLFunctionalExtras.h>
#include <llvm/ADT/SmallVector.h>

#include "runtime/exec/guards/finished_plan.h"

namespace pravo::runtime::renaming {

// The hash of something that an object has. A collision only costs a comparison.
using Feature = size_t;
// Each object that can match has one of these.
using Clause = llvm::SmallVector<Feature, 2>;
using Clauses = std::vector<Clause>;

// An object before the plan, or the result of a create.
struct End {
  End(const InstanceChange& of, preflight::ObjectKeys with_keys);

  const InstanceChange* change;
  preflight::ObjectKeys keys;
  std::string place;          // the keys of its module instances, and its own
  std::string key_kinds;      // a byte for each of them
  NodeIndex block = kNoNode;  // of a create
  bool is_paired = false;
  std::vector<Feature> features;  // once an index has needed them

  const ResourceAddress& resource() const { return change->address.resource; }
};

inline Feature has_place(std::string_view place) { return llvm::hash_combine('p', llvm::StringRef(place)); }
inline Feature has_key_kinds(std::string_view kinds) { return llvm::hash_combine('k', llvm::StringRef(kinds)); }
inline Feature is_end(const End& end) { return llvm::hash_value(&end); }

// A rename often comes with the first of these.
inline bool is_tags(std::string_view argument) { return argument.starts_with("tags") || argument.ends_with("labels"); }
// A provider may store a document in another form, and a rename often comes with the first tags.
bool fits_argument(std::string_view name, const Value& stored, const Value& planned);
// A clause for each text or number in the arguments of a create that are `compared`.
Clauses clauses_of_arguments(const End& create, llvm::function_ref<bool(std::string_view, const Value&)> compared);

class CandidateIndex {
 public:
  enum class Next : uint8_t { Keep, Drop, Stop };  // no later visit needs an object that is dropped

  CandidateIndex(std::vector<End*> objects, size_t creates);

  // Visits the objects of the clause that has the fewest, some perhaps twice. `clauses` is called only if that pays.
  void visit(llvm::function_ref<Clauses()> clauses, llvm::function_ref<Next(End&)> visitor);

 private:
  std::vector<End*> all_;
  std::unordered_map<Feature, std::vector<End*>> by_feature_;
};

}  // namespace pravo::runtime::renaming
