// The instances of a repeated module often get one and the same large argument. Converting it to the variable's type
// for each of them would take quadratic time and memory.
#pragma once

#include <map>
#include <utility>

#include "ir/program/program.h"
#include "ir/value/convert.h"

namespace pravo::runtime {

class ConversionMemo {
 public:
  // convert_with_defaults(), which is skipped if the call last passed this very value. `call` is null in the root.
  Result<Value> convert(const ModuleCallInfo* call, const VariableInfo& variable, const Value& given) {
    // An ephemeral value must not outlive its uses.
    if (call == nullptr || !given.is_compound() || variable.type.type.is_dynamic() ||
        any(given.deep_marks() & MarkSet::Ephemeral))
      return convert_with_defaults(given, variable.type);
    Entry& last = entries_[{call, &variable}];
    if (last.given.bits() == given.bits()) return last.converted;
    Result<Value> converted = convert_with_defaults(given, variable.type);
    if (converted.ok()) last = {given, *converted};
    return converted;
  }

 private:
  struct Entry {
    Value given;  // held, so that no other value gets its address
    Value converted;
  };
  std::map<std::pair<const ModuleCallInfo*, const VariableInfo*>, Entry> entries_;
};

}  // namespace pravo::runtime
