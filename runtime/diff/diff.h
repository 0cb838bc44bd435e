// The difference of two values as people read it. What is sensitive is never shown, only that it changed.
//
// Both values must have gone through hide_alike(): then what one side hides, the other does not tell.
#pragma once

#include <functional>
#include <iterator>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "ir/schema/schema.h"
#include "ir/value/value.h"
#include "runtime/diff/text_tree.h"

namespace pravo::runtime {

inline bool is_sequence(const Value& v) { return v.kind() == ValueKind::List || v.kind() == ValueKind::Tuple; }

// A named part: an attribute of an object or an element of a map. Null pointers: it is not there.
struct NamedChange {
  std::string name;
  const Value* before = nullptr;
  const Value* after = nullptr;
  bool block = false;  // nested blocks that are written as a value, as CUE has them
};

struct DiffOptions {
  // Whether a place forces a replacement; paths are below the value that the diff starts from.
  std::function<bool(const Path&)> forces_replacement;
  // Strings that take more columns are shown only where they change.
  size_t width = 100;
  bool in_full = false;  // unchanged parts are shown too
};

// These attributes say which object this is, so they are always shown, with all their elements.
inline constexpr std::string_view kTellApart[] = {"id", "name", "tags"};

class Diff {
 public:
  Diff(TextTree& out, DiffOptions options) : out_(out), options_(std::move(options)), in_full_(options_.in_full) {}

  struct Style {
    bool skip_null = false;       // what is null wherever it is there is left out altogether
    bool hide_unchanged = false;  // unchanged parts are hidden and counted, but for those of `always`
    std::span<const std::string_view> always;
    std::string_view noun = "attribute";
  };
  // The named parts, aligned. `whole`: what happens to all of them; None: each says what happens to it.
  void members(const std::vector<NamedChange>& parts, unsigned level, Mark whole, const Style& style);
  // The content of a block: its attributes, then its nested blocks. Null pointers and nulls: it is not there. Without a
  // schema everything is an attribute.
  void block(const SchemaBlock* schema, const Value* before, const Value* after, unsigned level, Mark whole,
             const Style& style);

  // What stands between a name and its value. `padding` aligns the values of several names.
  void assign(size_t padding);
  // One value, after its name: what it is (mark: what happens to all of it), or from what to what.
  void value(const Value& value, unsigned level, Mark mark);
  void change(const Value& before, const Value& after, unsigned level);

 private:
  void scalar(const Value& value);
  void text(const Value& value, unsigned level);
  bool json(const Value& before, const Value* after, unsigned level, Mark mark);
  void object_change(const Value& before, const Value& after, unsigned level);
  void end_of_line();
  bool is_multiline(const Value& value) const;

  // --- collection_diff.cpp
  void sequence_change(const Value& before, const Value& after, unsigned level);
  void set_change(const Value& before, const Value& after, unsigned level);

  // --- text_diff.cpp
  void text_change(std::string_view before, std::string_view after, unsigned level);
  void encoded_change(std::string_view before, std::string_view after, unsigned level);
  bool line_change(std::string_view before, std::string_view after, unsigned level);
  void open_text();
  void close_text(std::string_view text, unsigned level);

  // --- block_diff.cpp
  // How many of them are hidden, since they stay as they are.
  size_t nested_blocks(const SchemaNestedBlock& nested, const Value* before, const Value* after, unsigned level,
                       Mark whole, const Style& style);

  using Names = std::vector<std::string_view>;
  // The change of an element of a list that has others beside it.
  void element_change(const Value& before, const Value& after, const Names& apart, unsigned level);

  TextTree& out_;
  DiffOptions options_;
  Path path_;
  Names element_names_{std::begin(kTellApart), std::end(kTellApart)};  // what the next object shows in any case
  bool replaces_ = false;  // the place at hand forces a replacement, and that was not said yet
  bool in_block_ = false;  // objects at hand are nested blocks, whose nulls are left out
  bool in_full_;           // nothing at or below this place is hidden for being unchanged
};

// Whether two values are the same for a reader: known, equal and equally sensitive.
bool same_value(const Value& before, const Value& after);
// How much two elements have in common, in hundredths: whether one is a version of the other.
unsigned likeness(const Value& before, const Value& after);

// What became of an element of a list, tuple or set. Null pointers: it went, or came.
struct ElementChange {
  const Value* before;
  const Value* after;
  size_t index;  // in the new sequence, of what went in the old one
  bool same;
};
// In order, with what went before what came in its place.
std::vector<ElementChange> sequence_elements(std::span<const Value> before, std::span<const Value> after);
// What went or changed, what came, what stayed. An element that only has null now where it was empty, or the other way
// round, counts as one that stayed, unless nothing else changes: providers cannot always tell the two.
std::vector<ElementChange> set_elements(std::span<const Value> before, std::span<const Value> after);

// The names of attributes that tell these objects apart: those of kTellApart, and what is not the same in all of them.
// They live as long as the elements.
std::vector<std::string_view> telling_names(std::span<const Value> elements);

// Values of which neither shows what the other hides. What is hidden only for that reason has the ephemeral mark, which
// nothing else here can have: so it still differs from what stays sensitive.
std::pair<Value, Value> hide_alike(const Value& before, const Value& after);

// "# (3 unchanged attributes hidden)"
std::string hidden_count(size_t count, std::string_view noun);

}  // namespace pravo::runtime
