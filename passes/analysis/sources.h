// The backward slice of parts of values, across modules and by attribute.
#pragma once

#include <map>
#include <set>
#include <string_view>
#include <vector>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "passes/analysis/static_modules.h"

namespace pravo::passes {

struct ValuePart {
  uint32_t module;  // of StaticModules
  InstId id;
  std::vector<std::string_view> path{};  // the first key last; an empty one stands for all
  // Where the path ends, the slice takes all of a value. This says what its reader takes of the objects in it: `id` in
  // `flatten(x)[0].id`, or kOnlyKeys. It is a hint, and empty if there is none.
  std::string_view selected{};

  static constexpr std::string_view kOnlyKeys = "(keys)";

  ValuePart at(InstId other) const { return {module, other, path, selected}; }
  ValuePart under(std::string_view key) const;
  ValuePart in_element() const;
  ValuePart whole() const;
  // The attribute that is read of an object; empty if it may be any.
  std::string_view attribute() const { return path.empty() || path.back().empty() ? whole().selected : path.back(); }
};

class Slice {
 public:
  enum class Reach : uint8_t {
    Contents,   // what a value is made of
    Decisions,  // also the conditions, keys and lengths that select it
  };

  Slice(const StaticModules& modules, Reach reach) : modules_(modules), reach_(reach) {}

  // An invalid instruction is ignored. `visit` may call this too.
  void add(ValuePart part);
  // Calls `visit` once for each added part, and for each part that it is computed from. Of `{a = x, b = y}.a`, it
  // visits `x` and not `y`. It does not go past a part for which `visit` returns false.
  void run(llvm::function_ref<bool(const ValuePart&)> visit);

 private:
  void add_sources(const ValuePart& part, const ModuleBody& body);
  void add_operands(const ValuePart& part, uint32_t first = 0);
  void add_deciding(const ValuePart& part, uint32_t operand, std::string_view selected = {});
  void add_yielded(const ValuePart& part, const ModuleBody& body);
  void add_indexed(const ValuePart& part, const ModuleBody& body);
  void add_fields(const ValuePart& part, const ModuleBody& body);
  void add_arguments(const ValuePart& part, const ModuleBody& body);
  void add_given(const ValuePart& part, NameId variable);
  void add_returned(const ValuePart& part, uint32_t call, NameId name);

  const StaticModules& modules_;
  Reach reach_;
  std::map<std::pair<uint32_t, InstId>, std::set<std::pair<std::vector<std::string_view>, std::string_view>>> seen_;
  std::vector<ValuePart> pending_;
};

}  // namespace pravo::passes
