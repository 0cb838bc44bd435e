// The members of objects, such as the rules of a security group, and the blocks that declare them. `check`, `plan` and
// `drift` share this model (docs/decisions/members.md).
#pragma once

#include <deque>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "ir/diagnostics/diagnostics.h"
#include "runtime/plan/plan.h"
#include "runtime/preflight/subject.h"

namespace pravo::preflight {

// A word of a name that contains this stands for an unknown value, and may equal any other word.
inline constexpr std::string_view kOpenWord = "\1";

struct Member {
  std::string attribute;
  std::string name;       // words with spaces between them; it may be a secret
  std::string account{};  // of its object; empty if that is not known
  const PreflightRule* rule = nullptr;
  bool is_marked = false;
  bool is_named = true;  // false: the rule has failed for an element, so this may be any member

  // For StoredDrift.
  std::string digest() const;
};

// Without its schema.
Value value_of_record(const runtime::InstanceObject& object);
// An object on which the rule's expressions work, although it lacks attributes or has unknown parts.
Value with_open_words(const PreflightRule& rule, const Value& object);

std::vector<Member> members_of(const BoundRule& rule, const Value& object);
std::vector<Member> members_of(const TypeRules& rules, PreflightRule::Kind kind, const Value& object);
// The members of `found` that `recorded` lacks, or that an apply has stored as drift.
std::vector<Member> gained_members(const TypeRules& rules, PreflightRule::Kind kind, const Value& recorded,
                                   const Value& found, const runtime::StoredDrift& stored);
// Those that certainly are not among `kept`.
std::vector<Member> without_members(std::vector<Member> members, std::span<const Member> kept);

std::vector<std::string_view> words_of(std::string_view name);
// A name, and each of its beginnings that ends before a space. A block that declares one of them declares the member.
std::vector<std::string_view> covering_names(std::string_view name);
// The rules by which an object declares members.
std::vector<const BoundRule*> declaring_rules(const TypeRules& rules);

// For a message: "`a`, `b` and 3 more".
std::string listed_members(std::span<const Member> members);
// `remover` takes away a member of `keeper`.
Diagnostic rivalry(SourceRange range, const std::string& remover, const std::string& keeper);

// The members that the objects of a plan declare, before and after it.
class DeclaredMembers {
 public:
  using RulesOf = llvm::function_ref<const TypeRules&(const runtime::InstanceChange&)>;
  DeclaredMembers(const runtime::Plan& plan, RulesOf rules_of);

  // Another object of the same provider configuration that has the member and keeps it; null if there is none.
  const runtime::InstanceChange* keeper(const Member& member, const runtime::InstanceChange& remover) const;
  // Whether another object has it before or after the plan.
  bool is_declared(const Member& member, const runtime::InstanceChange& remover) const;

 private:
  struct Declarer {
    const runtime::InstanceChange* change;
    bool is_kept;
    bool is_inline;
  };
  void add(const runtime::InstanceChange& change, const TypeRules& rules);
  std::vector<Declarer> declarers(const Member& member, const runtime::InstanceChange& remover) const;

  std::multimap<std::string, Declarer, std::less<>> by_name_;
  std::deque<runtime::InstanceChange> left_out_;  // the objects that a partial plan does not look at
};

}  // namespace pravo::preflight
