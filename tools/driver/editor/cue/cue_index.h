// Every name in a specification, with its value and the symbol that it denotes. Fields that are unified with each
// other, such as one of a definition and those of its instances, are one symbol.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include <llvm/ADT/DenseMap.h>
#include <llvm/ADT/EquivalenceClasses.h>

#include "tools/driver/editor/cue/cue_model.h"

namespace pravo::driver::editor {

struct CueName {
  enum class Role : uint8_t {
    Field,      // a label
    Local,      // declares a `let`, an alias or the variable of a loop
    Import,     // the import declaration
    Reference,  // an identifier in an expression
    Selector,   // `.name` or `["name"]`
  };
  Role role = Role::Reference;
  SourceRange range;  // without quotes
  uint64_t key = 0;   // see CueIndex::same_symbol()
  const cue::Node* node = nullptr;
  cue::Vertex* value = nullptr;      // may be null
  cue::Vertex* container = nullptr;  // of a field, a selector, or a reference that is embedded in a struct; may be null
  cue::Env* env = nullptr;
  cue::Vertex* place = nullptr;  // that a reference is unified into; may be null

  bool declares() const { return role < Role::Reference; }
};

class CueIndex {
 public:
  // Within CueModel::evaluate(). With `around`, only the declarations that enclose that location are visited.
  explicit CueIndex(CueModel& model, std::optional<SourceRange> around = std::nullopt);

  const std::vector<CueName>& names() const { return names_; }
  // Null if there is none.
  const CueName* at(FileId file, uint32_t offset) const;
  bool same_symbol(const CueName& a, const CueName& b) const { return symbols_.isEquivalent(a.key, b.key); }
  // The labels of the fields that give the vertex a value or a constraint, also computed ones.
  std::vector<SourceRange> declarations_of(const cue::Vertex& vertex) const;

 private:
  friend class CueIndexer;

  std::vector<CueName> names_;
  llvm::EquivalenceClasses<uint64_t> symbols_;
  llvm::DenseMap<const cue::Node*, const cue::syntax::Field*> field_of_value_;
};

}  // namespace pravo::driver::editor
