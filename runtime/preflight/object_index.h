// The objects that a pre-flight rule compares a value with: what it names, what uses it, and its siblings.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "runtime/preflight/address_range.h"
#include "runtime/preflight/subject.h"

namespace pravo::preflight {

// Each index is built when it is first needed. The changes must stay as they are meanwhile.
class ObjectIndex {
 public:
  using Change = runtime::InstanceChange;
  using Changes = std::vector<const Change*>;

  // An object that has a key, at one of a rule's `related` targets, before or after its change.
  struct Holder {
    const Change* change = nullptr;
    std::optional<std::string> key;  // nothing: it is known only after apply
    bool before = false;
    bool after = false;

    bool keeps() const { return before && after && !is_destroy(change->action); }
  };
  using Holders = std::vector<Holder>;

  explicit ObjectIndex(const std::vector<Change>& changes) : changes_(changes) {}
  ObjectIndex(const ObjectIndex&) = delete;
  ObjectIndex& operator=(const ObjectIndex&) = delete;
  virtual ~ObjectIndex() = default;

  // Those with this key, in the order of their addresses. If the rule's keys nest, also those with a prefix of it.
  Holders holders(const PreflightRule& rule, std::string_view key);
  const Holders& unknown_holders(const PreflightRule& rule) { return index(rule).unknown; }
  // Those whose parent_of() is `parent`.
  const Holders& members(const PreflightRule& rule, const std::string& parent) { return index(rule).by_parent[parent]; }
  // The id of the parent of `object`, which is a side of `change`; or the parent's address if the plan creates it.
  // Empty if that cannot be told.
  std::string parent_of(const PreflightRule& rule, const Change& change, const Value& object);
  // Whether one of the rule's objects has this id.
  bool has_id(const PreflightRule& rule, const std::string& id) { return index(rule).ids.contains(id); }

  // For `must_not_conflict`: the siblings of `change` whose keys equal or overlap that of its `value`, itself included.
  // Nothing if the key or the parent is not known.
  std::optional<Holders> conflicts(const PreflightRule& rule, const TypeRules& rules, const Change& change,
                                   const Value& value);
  // For `must_be_within`: whether one of the ranges of `parent` may contain this one.
  bool may_contain(const PreflightRule& rule, const std::string& parent, const AddressRange& range);

 protected:
  const Changes& of_type(const std::string& type);

 private:
  struct Index {
    std::map<std::string, Holders, std::less<>> by_key;
    Holders unknown;
    std::unordered_map<std::string, Holders> by_parent;
    std::unordered_set<std::string> ids;
  };

  Index& index(const PreflightRule& rule);
  void add(const PreflightRule& rule, const RuleTarget& target, const Change& change, Index& out);
  // The object of this type that an unknown id in `child` belongs to; null if that cannot be told.
  virtual const Change* new_parent(const std::string& /*type*/, const Change& /*child*/) { return nullptr; }

  const std::vector<Change>& changes_;
  std::unordered_map<std::string, Changes> by_type_;
  std::unordered_map<const PreflightRule*, Index> indexes_;
};

// Whether two changes have the same provider instance and location, so that equal names mean one object.
bool is_same_place(const TypeRules& rules, const runtime::InstanceChange& one, const runtime::InstanceChange& other);

}  // namespace pravo::preflight
