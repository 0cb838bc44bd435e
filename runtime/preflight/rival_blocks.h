// A block that owns all members of an object, and another that adds one. Each apply undoes one of them.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "runtime/interp/evaluated_instance.h"
#include "runtime/preflight/members.h"

namespace pravo::preflight {

class RivalBlocks {
 public:
  // `check` asks for all. A plan asks for those whose create already removes the other members.
  enum class Owners : uint8_t { All, Overwriting };
  RivalBlocks(RuleBook& book, const Program& program, Owners which);

  // Whether any block of the program may own members.
  bool has_owners() const { return has_owners_; }
  void add(const runtime::EvaluatedInstance& instance);
  // Among the instances that were added since the last call.
  std::vector<Diagnostic> take_findings();

 private:
  struct Block {
    std::string address;
    SourceRange range;
    passes::ConfigIndex provider;
    std::vector<Member> members;
  };
  // The first words of the members that an owner claims, each with its position.
  using Claim = std::vector<std::pair<size_t, std::string>>;

  bool counts_as_owner(const BoundRule& rule) const;
  std::string_view id_argument(const runtime::ValuePlace& resource);
  Value word_for_origin(runtime::ValuePlace origin);
  Value with_words_for_origins(const runtime::EvaluatedInstance& instance);
  void add_owner(const BoundRule& rule, const Value& object, Block block);
  const Block* rival_of(const Block& adder, const Member& member) const;

  RuleBook& book_;
  const Program& program_;
  const Owners which_;
  bool has_owners_ = false;
  std::map<const BoundRule*, bool> gives_id_;  // whether the argument of a `must_not_exist` rule is the id
  std::vector<Block> adders_;
  std::map<std::vector<size_t>, std::multimap<Claim, Block>> owners_;  // by the positions of their claims
};

}  // namespace pravo::preflight
