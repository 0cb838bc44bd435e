#include "frontend/terraform/lower/text_constants.h"

#include <llvm/Support/xxhash.h>

namespace pravo::lower {

uint32_t TextConstants::find_or_add(std::vector<Value>& constants, std::string_view text) {
  slots_.reserve_next(count_, 64);
  const auto hash = static_cast<uint32_t>(llvm::xxHash64(llvm::StringRef(text.data(), text.size())));
  // Text that is not in normal form is unlike its own constant, and gets another one each time.
  HashSlots::Slot& slot = slots_[slots_.probe(hash, [&](uint32_t at) { return constants[at].as_string() == text; })];
  if (slot.index_plus_one != 0) return slot.index_plus_one - 1;
  auto index = static_cast<uint32_t>(constants.size());
  constants.push_back(Value::string(text));
  slot = {index + 1, hash};
  ++count_;
  return index;
}

}  // namespace pravo::lower
