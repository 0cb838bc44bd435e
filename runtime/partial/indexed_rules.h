// For `check`: judges the arguments of resources by the allowed values in the schema index.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <tuple>
#include <vector>

#include "ir/schema/index_verdict.h"
#include "runtime/interp/evaluated_instance.h"
#include "runtime/partial/written_place.h"

namespace pravo::runtime {

// The pointers are valid as long as the IndexedRules.
struct RejectedValue {
  const IndexMatch* match;
  const IndexedArgument* argument;
  const ValueRule* rule;
  ValueRejection rejection;
  Value value;  // with the marks of all that holds it
  const ResourceInfo* resource = nullptr;
  SourceRange use{};
  WrittenPlace written{};
  std::string address{};  // of the instance; empty for a literal
};

class IndexedRules {
 public:
  IndexedRules(const Program& program, UninstalledSchemas& releases) : program_(program), releases_(releases) {}

  // Those that stand in the blocks of the user's own code. They need no evaluation.
  std::vector<RejectedValue> literals();
  void add(const EvaluatedInstance& instance);
  // The other values, of the instances that were added since the last call.
  std::vector<RejectedValue> take_findings();

 private:
  // A type, a nested block or an argument that has a rule, or holds one.
  struct Node {
    const IndexMatch* match;
    IndexedArgument argument;
    std::optional<IndexedValues> inside{};
    std::optional<ValueRule> rule{};
    std::map<std::string, std::unique_ptr<Node>, std::less<>> children{};  // null for a name without rules

    Node* child(std::string_view name);
    bool holds(const IndexedArgument& other) const;
  };
  // An operand in a block whose structure is not written out any further.
  struct Site {
    InstId user;
    uint32_t operand;
    Node* node;
    bool is_optional;  // it is in a `dynamic` block, which may have no element
  };

  Node* root_of(const ResourceInfo& info);
  void add_sites(const ModuleBody& body, const Site& site, std::vector<Site>& out) const;
  static void judge(Node& node, const Value& value, MarkSet marks, std::vector<RejectedValue>& out);
  void add_literals(const ModuleBody& body, const ResourceInfo& info, std::vector<RejectedValue>& out);
  bool locate(const EvaluatedInstance& instance, std::span<const Site> sites, RejectedValue& found) const;

  const Program& program_;
  UninstalledSchemas& releases_;
  std::map<std::tuple<std::string_view, ResourceMode, NameId>, std::unique_ptr<Node>> roots_;
  std::vector<RejectedValue> findings_;
  std::map<std::tuple<const ResourceInfo*, const ValueRule*, bool>, size_t> searches_;  // slips apart
};

}  // namespace pravo::runtime
