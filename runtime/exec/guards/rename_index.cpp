#include "runtime/exec/guards/rename_index.h"

#include <algorithm>
#include <utility>

#include "runtime/plan/equivalence.h"
#include "runtime/plan/secret_flow.h"

namespace pravo::runtime::renaming {

namespace {

Feature lacks_argument(std::string_view name) { return llvm::hash_combine('u', llvm::StringRef(name)); }

// Positions are left out, since a set may be in another order. What is unset equals null.
void add_scalars(llvm::hash_code path, const Value& value, std::vector<Feature>& out) {
  if (const std::string text = scalar_text(value); !text.empty() && !is_unset(value, Unset::Zero))
    out.push_back(llvm::hash_combine(path, text));
  for (size_t i = 0; value.is_compound() && i < value.length(); ++i)
    add_scalars(value.is_keyed() ? llvm::hash_combine(path, llvm::StringRef(value.key(i).view())) : path,
                value.element(i), out);
}

// A provider may store a document in another form.
void add_argument(std::string_view name, const Value& value, std::vector<Feature>& out) {
  const Value document = json_document(scalar_text(value));
  add_scalars(llvm::hash_value(llvm::StringRef(name)), document.is_compound() ? document : value, out);
}

std::vector<Feature> features_of(const End& object) {
  std::vector<Feature> out{has_place(object.place), has_key_kinds(object.key_kinds), is_end(object)};
  const Value& value = object.keys.value;
  for (size_t i = 0; value.is_keyed() && i < value.length(); ++i) {
    add_argument(value.key(i), value.element(i), out);
    if (is_tags(value.key(i)) && is_unset(value.element(i))) out.push_back(lacks_argument(value.key(i)));
  }
  return out;
}

}  // namespace

bool fits_argument(std::string_view name, const Value& stored, const Value& planned) {
  if (fits_plan(stored, planned)) return true;
  if (is_tags(name)) return is_unset(stored) || is_unset(planned);
  const Value document = json_document(scalar_text(stored));
  return document.is_compound() &&
         (planned.is_null() ? is_unset(document) : equivalent(document, json_document(scalar_text(planned))));
}

End::End(const InstanceChange& of, preflight::ObjectKeys with_keys) : change(&of), keys(std::move(with_keys)) {
  const auto add = [this](const InstanceKey& key) {
    if (key.is_none()) return;
    place += key.to_string();
    key_kinds += static_cast<char>(key.kind);
  };
  for (const ModulePath::Step& step : resource().module->steps()) add(step.key);
  add(of.address.key);
}

Clauses clauses_of_arguments(const End& create, llvm::function_ref<bool(std::string_view, const Value&)> compared) {
  Clauses out;
  const Value& value = create.keys.value;
  for (size_t i = 0; value.is_keyed() && i < value.length(); ++i) {
    const std::string_view name = value.key(i);
    std::vector<Feature> scalars;
    if (compared(name, value.element(i))) add_argument(name, value.element(i), scalars);
    for (const Feature scalar : scalars)
      out.push_back(is_tags(name) ? Clause{scalar, lacks_argument(name)} : Clause{scalar});
  }
  return out;
}

CandidateIndex::CandidateIndex(std::vector<End*> objects, size_t creates) : all_(std::move(objects)) {
  if (all_.size() < 2 || creates < 2) return;
  for (End* object : all_) {
    if (object->features.empty()) object->features = features_of(*object);
    for (const Feature feature : object->features) by_feature_[feature].push_back(object);
  }
}

void CandidateIndex::visit(llvm::function_ref<Clauses()> clauses, llvm::function_ref<Next(End&)> visitor) {
  std::vector<std::vector<End*>*> shortest{&all_};
  size_t fewest = all_.size();
  for (const Clause& clause : by_feature_.empty() ? Clauses() : clauses()) {
    std::vector<std::vector<End*>*> lists;
    size_t count = 0;
    for (const Feature feature : clause)
      if (const auto found = by_feature_.find(feature); found != by_feature_.end())
        count += lists.emplace_back(&found->second)->size();
    if (count >= fewest) continue;
    fewest = count;
    shortest = std::move(lists);
  }
  for (std::vector<End*>* list : shortest)
    for (size_t i = 0; i < list->size();) {
      const Next next = visitor(*(*list)[i]);
      if (next == Next::Stop) return;
      if (next == Next::Keep) {
        ++i;
      } else {
        (*list)[i] = list->back();
        list->pop_back();
      }
    }
}

}  // namespace pravo::runtime::renaming
