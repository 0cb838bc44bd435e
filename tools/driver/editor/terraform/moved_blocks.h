// The edits of `moved` blocks for the rename of a resource or a module call (docs/decisions/rename-and-moves.md).
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "tools/driver/editor/terraform/occurrences.h"

namespace pravo::driver::editor::terraform {

class MovedBlocks {
 public:
  MovedBlocks(const Project& project, Symbol old_symbol, Symbol new_symbol)
      : project_(project), old_(std::move(old_symbol)), new_(std::move(new_symbol)) {}

  // Takes the names in `moved` blocks, in source order; false for any other.
  bool record(const Occurrence& occurrence);
  // Adds the edits, or returns why no edits can keep every object.
  std::string rewrite(const Declaration& declaration, std::vector<TextEdit>& edits) const;

 private:
  struct Step {
    Symbol symbol;
    Span span;
  };
  using Address = std::vector<Step>;
  struct Move {
    const Item* block;
    Address from;
    Address to;
  };

  static bool names(const Address& address, const Symbol& symbol);
  bool is_undone(const Move& move) const;
  const Move* find_round_trip() const;
  void rename_in(const Move& move, const Address& address, const Symbol& from, const Symbol& to,
                 std::vector<TextEdit>& edits) const;

  const Project& project_;
  Symbol old_;
  Symbol new_;
  std::vector<Move> moves_;
};

// The last word of a symbol's name: what a rename replaces.
std::string own_name(const Symbol& symbol);

}  // namespace pravo::driver::editor::terraform
