// What a first plan knows of the object of a resource: its configured arguments. All else is unknown.
#pragma once

#include <unordered_map>
#include <vector>

#include "ir/program/object_reads.h"
#include "ir/schema/schema.h"

namespace pravo::runtime {

class ConfiguredObjects {
 public:
  // `schemas` may be null.
  ConfiguredObjects(const Program& program, SchemaSource* schemas) : program_(program), schemas_(schemas) {}

  // For values that are only shown: a data source has its arguments too, and the index completes a whole object.
  void widen_for_display() { for_display_ = true; }

  // Whether anything may read an argument that of() knows.
  bool has_readers(const ModuleBody& body, uint32_t resource) { return !shape(body, resource).arguments.empty(); }
  // Only if it has readers. Without a schema, the object has just the attributes that its module reads.
  Value of(const ModuleBody& body, uint32_t resource, const Value& config);

 private:
  struct Shape {
    Value unknown;                  // an object of unknown attributes
    std::vector<size_t> arguments;  // those of them that the configuration decides
  };

  const Shape& shape(const ModuleBody& body, uint32_t resource);
  Shape find_shape(const ModuleBody& body, const ResourceInfo& info, const ObjectReads& reads) const;

  const Program& program_;
  SchemaSource* schemas_;
  bool for_display_ = false;
  std::unordered_map<const ModuleBody*, std::vector<Shape>> shapes_;
};

}  // namespace pravo::runtime
