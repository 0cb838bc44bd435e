// Which values of a body are whole objects of its resources, and which attributes are read of them.
#pragma once

#include <vector>

#include "ir/program/program.h"

namespace pravo {

struct HeldObjects {
  const ResourceInfo* resource = nullptr;  // null: the value is something else
  bool is_collection = false;              // all instances, and not one
};
// It follows instance keys, splats and loops, but no named value.
HeldObjects held_objects(const ModuleBody& body, InstId id);

struct ObjectReads {
  std::vector<InstId> attributes;  // `attr` instructions
  bool escapes = false;            // an object is also used as a whole
};
// By resource.
std::vector<ObjectReads> find_object_reads(const Program& program, const ModuleBody& body);

}  // namespace pravo
