// Conversions, substitution at a call and printing of mark trees.
#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <llvm/ADT/DenseSet.h>

#include "ir/base/check.h"
#include "passes/marks/mark_tree.h"

namespace pravo::passes {

namespace {

// The type of a child, dynamic where it is not known.
Type child_type(const Type& type, FieldKey key, const Names& names) {
  switch (type.kind()) {
    case TypeKind::List:
    case TypeKind::Set:
    case TypeKind::Map:
      return type.element();
    case TypeKind::Tuple:
      if (key.is_index() && key.index() < type.elements().size()) return type.elements()[key.index()];
      return Type();
    case TypeKind::Object: {
      size_t i = key.is_index() ? type.find(std::to_string(key.index())) : type.find(names.text(key.name()));
      return i == Type::npos ? Type() : type.elements()[i];
    }
    case TypeKind::Dynamic:
    case TypeKind::Bool:
    case TypeKind::Number:
    case TypeKind::String:
      return Type();
  }
  PRAVOC_UNREACHABLE();
}

Type element_type(const Type& type) { return type.is_collection() ? type.element() : Type(); }

}  // namespace

MarkTreeId MarkTrees::convert(MarkTreeId id, const Type& from, const Type& to) {
  if (is_clean(id) || to.is_dynamic() || from == to) return id;
  if (to.kind() != TypeKind::Set) return convert_children(id, from, to);
  MarkTreeId children = convert_children(id, from, Type::list(to.element()));
  return deep(children);
}

MarkTreeId MarkTrees::convert_children(MarkTreeId id, const Type& from, const Type& to) {
  const MarkNode& node = nodes_[id];
  std::vector<SymbolId> symbols;
  for (SymbolId s : node.symbols) symbols.push_back(symbols_.convert(s, to));
  MarkFields fields;
  MarkTreeId each = clean();
  switch (to.kind()) {
    case TypeKind::Dynamic:
      PRAVOC_UNREACHABLE();
    case TypeKind::Bool:
    case TypeKind::Number:
    case TypeKind::String:
      break;
    case TypeKind::Set:
    case TypeKind::List:
    case TypeKind::Map:
      for (const auto& [key, child] : node.fields)
        fields.emplace_back(key, convert(child, child_type(from, key, *names_), to.element()));
      each = convert(node.each, element_type(from), to.element());
      break;
    case TypeKind::Tuple:
      for (uint32_t i = 0; i < to.elements().size(); ++i) {
        MarkTreeId child = stored_child(id, index_key(i));
        if (is_clean(child)) continue;
        fields.emplace_back(index_key(i), convert(child, child_type(from, index_key(i), *names_), to.elements()[i]));
      }
      break;
    case TypeKind::Object: {
      if (is_clean(node.each)) {
        for (const auto& [key, child] : node.fields) {
          size_t i = key.is_index() ? to.find(std::to_string(key.index())) : to.find(names_->text(key.name()));
          if (i == Type::npos) continue;
          fields.emplace_back(key, convert(child, child_type(from, key, *names_), to.elements()[i]));
        }
        break;
      }
      for (size_t i = 0; i < to.keys().size(); ++i) {
        FieldKey key = field_key(*names_, names_->intern(to.keys()[i]));
        fields.emplace_back(key, convert(stored_child(id, key), child_type(from, key, *names_), to.elements()[i]));
      }
      break;
    }
  }
  return make(node.whole, std::move(fields), each, std::move(symbols));
}

MarkTreeId MarkTrees::Substitution::operator()(MarkTreeId tree) {
  const MarkNode& node = trees_[tree];
  if (!node.symbolic) return tree;
  if (auto it = trees_done_.find(tree.index); it != trees_done_.end()) return it->second;
  MarkFields fields = node.fields;
  for (auto& [key, child] : fields) child = (*this)(child);
  MarkTreeId each = (*this)(node.each);
  MarkTreeId result = trees_.make(node.whole, std::move(fields), each);
  for (SymbolId s : node.symbols) result = trees_.join(result, symbol(s));
  trees_done_.emplace(tree.index, result);
  return result;
}

MarkTreeId MarkTrees::Substitution::symbol(SymbolId id) {
  if (auto it = symbols_done_.find(id.index); it != symbols_done_.end()) return it->second;
  Symbol symbol = trees_.symbols()[id];
  // A chain is at most MarkSymbols::kMaxDepth long and some, so this does not run deep.
  MarkTreeId parent = symbol.parent.valid() ? this->symbol(symbol.parent) : trees_.clean();
  MarkTreeId result = trees_.clean();
  switch (symbol.step) {
    case SymbolStep::Input:
      if (symbol.payload < inputs_.size()) result = inputs_[symbol.payload];
      break;
    case SymbolStep::AllInputs:
      for (MarkTreeId input : inputs_) result = trees_.join(result, trees_.deep(input));
      break;
    case SymbolStep::Child:
      result = trees_.child(parent, FieldKey::from_raw(symbol.payload));
      break;
    case SymbolStep::Any:
      result = trees_.any_child(parent);
      break;
    case SymbolStep::Except:
      result = trees_.without_child(parent, FieldKey::from_raw(symbol.payload));
      break;
    case SymbolStep::Below:
      result = trees_.below(parent);
      break;
    case SymbolStep::Own:
      result = trees_.own(parent);
      break;
    case SymbolStep::Deep:
      result = trees_.deep(parent);
      break;
    case SymbolStep::Convert:
      result = trees_.convert(parent, Type(), Type(trees_.symbols().type(symbol.payload)));
      break;
  }
  symbols_done_.emplace(id.index, result);
  return result;
}

namespace {

bool is_identifier(std::string_view text) {
  if (text.empty()) return false;
  for (size_t i = 0; i < text.size(); ++i) {
    char c = text[i];
    bool letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
    bool later = (c >= '0' && c <= '9') || c == '-';
    if (!letter && (i == 0 || !later)) return false;
  }
  return true;
}

std::string_view mark_text(MarkSet marks) {
  switch (marks) {
    case MarkSet::None:
      return "";
    case MarkSet::Ephemeral:
      return "eph";
    case MarkSet::Sensitive:
      return "sens";
    case MarkSet::Both:
      return "eph|sens";
  }
  PRAVOC_UNREACHABLE();
}

// Trees share their parts, and many values share a tree. Written out, one tree of a real module takes megabytes, so
// the text of a tree and the work for it are bounded.
constexpr size_t kLongestTreeText = 400;
constexpr size_t kMostInputsNamed = 4;
constexpr size_t kMostInputSteps = 400;

// Lists the marks of a tree by path.
class MarkPaths {
 public:
  // Without `symbol_text`, symbols are left out.
  MarkPaths(const MarkTrees& trees, const Names& names, std::function<std::string(SymbolId)> symbol_text)
      : trees_(trees), names_(names), symbol_text_(std::move(symbol_text)) {}

  // Nothing if it is too long.
  std::optional<std::string> text(MarkTreeId tree) && {
    return add(tree, "", false) ? std::optional(std::move(out_)) : std::nullopt;
  }

 private:
  bool is_clean(MarkTreeId tree) const {
    return symbol_text_ ? trees_.is_clean(tree) : !trees_.has(tree, MarkSet::Both);
  }

  bool add_part(const std::string& path, std::string_view marks) {
    out_ += fmt::format("{}{}{}{}", out_.empty() ? "" : ", ", path, path.empty() ? "" : ": ", marks);
    return out_.size() <= kLongestTreeText;
  }

  bool add_own(const MarkNode& node, const std::string& path) {
    std::vector<std::string> words;
    size_t length = 0;
    for (size_t i = 0; symbol_text_ && i < node.symbols.size(); ++i) {
      length += words.emplace_back(symbol_text_(node.symbols[i])).size();
      if (length > kLongestTreeText) return false;
    }
    std::ranges::sort(words);
    if (any(node.whole)) words.emplace(words.begin(), mark_text(node.whole));
    return words.empty() || add_part(path, fmt::to_string(fmt::join(words, "|")));
  }

  // A clean field is worth a word where the others are not.
  bool add(MarkTreeId tree, const std::string& path, bool is_exception) {
    if (is_clean(tree)) return !is_exception || add_part(path, "clean");
    const MarkNode& node = trees_[tree];
    if (node.fields.size() > kLongestTreeText || !add_own(node, path)) return false;
    MarkFields fields = node.fields;
    std::ranges::sort(fields, {}, [this](const auto& field) {
      const FieldKey key = field.first;
      return key.is_index() ? std::pair(key.index(), std::string_view())
                            : std::pair(UINT32_MAX, names_.text(key.name()));
    });
    for (const auto& [key, child] : fields)
      if (!add(child, path + key_text(key, names_), !is_clean(node.each))) return false;
    return add(node.each, path + "[*]", false);
  }

  const MarkTrees& trees_;
  const Names& names_;
  const std::function<std::string(SymbolId)> symbol_text_;
  std::string out_;
};

// The first inputs that the symbols of a tree stand for, followed by `...` if there may be others.
std::vector<std::string> some_inputs(const MarkTrees& trees, MarkTreeId root,
                                     const std::function<std::string(uint32_t)>& input) {
  std::set<uint32_t> rows;
  llvm::DenseSet<uint32_t> seen;
  size_t steps = 0;
  const auto visit = [&](const auto& self, MarkTreeId tree) -> bool {
    if (++steps > kMostInputSteps) return false;
    const MarkNode& node = trees[tree];
    if (!node.symbolic || !seen.insert(tree.index).second) return true;
    for (const SymbolId symbol : node.symbols) {
      const uint32_t row = trees.symbols().input_of(symbol);
      if (++steps > kMostInputSteps || (rows.size() == kMostInputsNamed && !rows.contains(row))) return false;
      rows.insert(row);
    }
    return std::ranges::all_of(node.fields, [&](const auto& field) { return self(self, field.second); }) &&
           self(self, node.each);
  };
  const bool is_complete = visit(visit, root);
  std::vector<std::string> out;
  out.reserve(rows.size() + 1);
  for (const uint32_t row : rows) out.push_back(row == UINT32_MAX ? "inputs" : input(row));
  if (!is_complete) out.emplace_back("...");
  return out;
}

}  // namespace

std::string key_text(FieldKey key, const Names& names) {
  if (key.is_index()) return fmt::format("[{}]", key.index());
  std::string_view name = names.text(key.name());
  return is_identifier(name) ? fmt::format(".{}", name) : fmt::format("[\"{}\"]", name);
}

std::string MarkTrees::print_symbol(SymbolId id, const std::function<std::string(uint32_t)>& input) const {
  const Symbol& symbol = symbols_[id];
  std::string parent = symbol.parent.valid() ? print_symbol(symbol.parent, input) : std::string();
  switch (symbol.step) {
    case SymbolStep::Input:
      return input(symbol.payload);
    case SymbolStep::AllInputs:
      return "inputs";
    case SymbolStep::Child:
      return parent + key_text(FieldKey::from_raw(symbol.payload), *names_);
    case SymbolStep::Any:
      return parent + "[*]";
    case SymbolStep::Except:
      return fmt::format("except({}, {})", parent, key_text(FieldKey::from_raw(symbol.payload), *names_));
    case SymbolStep::Below:
      return fmt::format("below({})", parent);
    case SymbolStep::Own:
      return fmt::format("own({})", parent);
    case SymbolStep::Deep:
      return fmt::format("deep({})", parent);
    case SymbolStep::Convert:
      return fmt::format("as({}, {})", parent, symbols_.type(symbol.payload).friendly_name());
  }
  PRAVOC_UNREACHABLE();
}

std::string MarkTrees::print(MarkTreeId id, const std::function<std::string(uint32_t)>& input) const {
  const auto symbol_text = [&](SymbolId symbol) { return print_symbol(symbol, input); };
  if (std::optional<std::string> exact = MarkPaths(*this, *names_, symbol_text).text(id)) return std::move(*exact);
  const std::optional<std::string> paths = MarkPaths(*this, *names_, nullptr).text(id);
  std::vector<std::string> unplaced = some_inputs(*this, id, input);
  if (!paths) unplaced.emplace(unplaced.begin(), mark_text(nodes_[id].deep));
  return fmt::format("{}{}somewhere: {}", paths.value_or(""), paths && !paths->empty() ? ", " : "",
                     fmt::join(unplaced, "|"));
}

}  // namespace pravo::passes
