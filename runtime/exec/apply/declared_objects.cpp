#include "runtime/exec/apply/declared_objects.h"

#include <algorithm>
#include <utility>

#include "runtime/plan/object_parts.h"
#include "runtime/plan/secret_flow.h"

namespace pravo::runtime {

using preflight::ObjectKeys;
using preflight::Sameness;

namespace {

// A replacement changes something. A document is what an object holds, and does not say where it lies.
ObjectKeys without_documents(ObjectKeys keys) {
  std::vector<Value> parts(keys.value.elements().begin(), keys.value.elements().end());
  for (Value& part : parts)
    if (const std::string text = scalar_text(part); text.starts_with('{') || text.find('\n') != std::string::npos)
      part = Value::null(part.type());
  keys.value = Value::object(keys.value.keys(), std::move(parts));
  return keys;
}

}  // namespace

void DeclaredObjects::add_kept() {
  if (std::exchange(has_kept_, true)) return;
  for (const InstanceChange& change : plan_.changes)
    if (change.address.resource.mode == ResourceMode::Managed && !change.is_import() &&
        (change.action == Action::NoOp || change.action == Action::Update)) {
      objects_.emplace(&change, change.before);
      by_id_.emplace(id_of(change.before), &change);
    }
}

const InstanceChange* DeclaredObjects::find(
    const InstanceChange& change, const Value& object,
    llvm::function_ref<bool(const InstanceChange&, const ObjectKeys&, const ObjectKeys&)> matches) {
  // Some types give all their objects one id.
  constexpr size_t kMostCompared = 200;
  add_kept();
  const std::string id(id_of(object));
  auto at = id.empty() ? by_id_.end() : by_id_.find(id);
  if (at == by_id_.end()) return nullptr;
  const ObjectKeys keys = identifier_.of(change, object, {});
  for (size_t tried = 0; keys.is_remote && at != by_id_.end() && at->first == id && tried < kMostCompared;
       ++at, ++tried)
    if (const InstanceChange& other = *at->second; matches(other, keys, identifier_.of(other, objects_.at(&other), {})))
      return &other;
  return nullptr;
}

const InstanceChange* DeclaredObjects::second_address_of(const InstanceChange& destroy) {
  return find(destroy, destroy.before, [&](const InstanceChange& other, const ObjectKeys& own, const ObjectKeys& kept) {
    return other.address != destroy.address && is_second_address(own, kept);
  });
}

Sameness DeclaredObjects::compare_with_replacement(const InstanceChange& destroy) {
  Sameness out = Sameness::Different;
  find(destroy, destroy.before, [&](const InstanceChange& other, const ObjectKeys& own, const ObjectKeys& kept) {
    if (other.address != destroy.address) return false;
    const ObjectKeys old = without_documents(own);
    out = is_second_address(old, kept) ? Sameness::Certain : std::min(sameness(old, kept), Sameness::Possible);
    return true;
  });
  return out;
}

const InstanceChange* DeclaredObjects::add(const InstanceChange& change, const Value& object) {
  const InstanceChange* twin =
      find(change, object, [&](const InstanceChange& other, const ObjectKeys& own, const ObjectKeys& kept) {
        return other.address != change.address && change.action != Action::Update && own.type == kept.type &&
               (is_second_address(own, kept) || is_second_address(kept, own));
      });
  objects_[&change] = object;
  if (change.action != Action::Update || id_of(object) != id_of(change.before)) by_id_.emplace(id_of(object), &change);
  return twin;
}

}  // namespace pravo::runtime
