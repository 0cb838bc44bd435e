// Blocks as a configuration writes them: attributes, then nested blocks.
#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "ir/program/address.h"
#include "ir/value/quoted.h"
#include "runtime/diff/diff.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

bool is_there(const Value* v) { return v != nullptr && !(v->is_null() && !any(v->marks())); }

const Value* part(const Value* object, std::string_view name) {
  return is_there(object) && object->is_compound() && !any(object->marks()) ? object->find(name) : nullptr;
}

// A list, set or map without blocks counts as absent, like an attribute that is null.
const Value* blocks_part(const Value* object, std::string_view name) {
  const Value* blocks = part(object, name);
  const bool none = blocks != nullptr && blocks->is_compound() && blocks->kind() != ValueKind::Object &&
                    blocks->length() == 0 && !any(blocks->marks());
  return none ? nullptr : blocks;
}

// A nested block, or several of one type.
struct BlockChange {
  std::string label;  // of a map: its key, in quotes
  PathStep step;      // from the value of all of them to this one
  bool has_step = false;
  const Value* before = nullptr;
  const Value* after = nullptr;
  bool same = false;
};

std::vector<BlockChange> blocks_of(const SchemaNestedBlock& nested, const Value* before, const Value* after) {
  std::vector<BlockChange> out;
  auto elements = [](const Value* v) { return v == nullptr ? std::span<const Value>() : v->elements(); };
  switch (nested.nesting) {
    case NestingMode::Single:
    case NestingMode::Group:
      out.push_back(
          {"", {}, false, before, after, before != nullptr && after != nullptr && same_value(*before, *after)});
      break;
    case NestingMode::List:
      for (const ElementChange& e : sequence_elements(elements(before), elements(after)))
        out.push_back({"", PathStep::at(e.index), true, e.before, e.after, e.same});
      break;
    case NestingMode::Set:
      for (const ElementChange& e : set_elements(elements(before), elements(after)))
        out.push_back({"", {}, false, e.before, e.after, e.same});
      break;
    case NestingMode::Map: {
      std::vector<Str> keys;
      for (const Value* side : {before, after})
        for (size_t i = 0; side != nullptr && i < side->length(); ++i) keys.push_back(side->key(i));
      std::sort(keys.begin(), keys.end(), [](const Str& x, const Str& y) { return x.view() < y.view(); });
      keys.erase(std::unique(keys.begin(), keys.end()), keys.end());
      for (const Str& key : keys) {
        const Value* b = before == nullptr ? nullptr : before->find(key.view());
        const Value* a = after == nullptr ? nullptr : after->find(key.view());
        std::string label;
        append_quoted(label, key.view());
        out.push_back(
            {visible(label) + " ", PathStep::key(key), true, b, a, b != nullptr && a != nullptr && same_value(*b, *a)});
      }
      break;
    }
  }
  return out;
}

// Their number is no secret: Terraform lists each of them.
std::string hidden_block_counts(const Value* before, const Value* after) {
  if (before == nullptr || after == nullptr || !before->is_compound() || !after->is_compound()) return {};
  size_t removed = 0;
  size_t added = 0;
  for (const ElementChange& change : set_elements(before->elements(), after->elements())) {
    removed += !change.same && change.before != nullptr ? 1 : 0;
    added += !change.same && change.after != nullptr ? 1 : 0;
  }
  if (removed + added == 0) return {};
  return fmt::format("# (blocks: {} removed, {} added, {} unchanged)", removed, added, after->length() - added);
}

}  // namespace

void Diff::block(const SchemaBlock* schema, const Value* before, const Value* after, unsigned level, Mark whole,
                 const Style& style) {
  std::vector<NamedChange> parts;
  if (schema != nullptr) {
    for (const SchemaAttribute& attribute : schema->attributes)
      parts.push_back({attribute.name, part(before, attribute.name), part(after, attribute.name)});
    if (!out_.notation().has_blocks)
      for (const SchemaNestedBlock& nested : schema->blocks)
        parts.push_back({nested.name, blocks_part(before, nested.name), blocks_part(after, nested.name), true});
    std::sort(parts.begin(), parts.end(), [](const NamedChange& x, const NamedChange& y) { return x.name < y.name; });
  } else {
    const Value* shape = is_there(after) ? after : before;
    for (size_t i = 0; is_there(shape) && shape->is_compound() && i < shape->length(); ++i) {
      std::string name(shape->key(i).view());
      parts.push_back({name, part(before, name), part(after, name)});
    }
  }
  // Providers that use the legacy SDK store an empty string for each unset argument.
  if (whole == Mark::Delete || options_.forces_replacement)
    std::erase_if(parts, [](const NamedChange& one) {
      return is_there(one.before) && one.before->equals_raw(Value::string("")) && !is_there(one.after);
    });
  members(parts, level, whole, style);
  if (schema == nullptr || !out_.notation().has_blocks) return;
  size_t hidden = 0;
  for (const SchemaNestedBlock& nested : schema->blocks)
    hidden += nested_blocks(nested, part(before, nested.name), part(after, nested.name), level, whole, style);
  if (hidden == 0) return;
  out_.blank_line();
  out_.remark(level, hidden_count(hidden, "block"));
}

size_t Diff::nested_blocks(const SchemaNestedBlock& nested, const Value* before, const Value* after, unsigned level,
                           Mark whole, const Style& style) {
  const bool each = whole == Mark::None && style.hide_unchanged;
  if (!is_there(before)) before = nullptr;
  if (!is_there(after)) after = nullptr;
  if (before == nullptr && after == nullptr) return 0;
  path_.push_back(PathStep::attribute(Str(nested.name)));
  auto closed = [](const Value* v) { return v != nullptr && (any(v->marks()) || v->is_unknown()); };
  if (closed(before) || closed(after)) {
    // Nobody can look inside, so they are told of like an attribute.
    path_.pop_back();
    if (each && !in_full_ && before != nullptr && after != nullptr && same_value(*before, *after)) return 1;
    out_.blank_line();
    Style plain = style;
    plain.hide_unchanged = each;
    members({{nested.name, before, after}}, level, whole, plain);
    if (each && nested.nesting != NestingMode::Single && nested.nesting != NestingMode::Group)
      if (const std::string counts = hidden_block_counts(before, after); !counts.empty()) out_.remark(level, counts);
    return 0;
  }
  const bool all_replace = options_.forces_replacement && options_.forces_replacement(path_);
  size_t hidden = 0;
  bool first = true;
  Style inner = style;
  const Names apart =
      nested.nesting == NestingMode::List && after != nullptr ? telling_names(after->elements()) : Names();
  if (!apart.empty() && !style.always.empty()) inner.always = apart;
  // A block of a set is identified only by its whole content.
  const bool in_full = std::exchange(in_full_, in_full_ || nested.nesting == NestingMode::Set);
  for (const BlockChange& change : blocks_of(nested, before, after)) {
    if (each && change.same && !in_full) {
      ++hidden;
      continue;
    }
    Mark mark = !each || change.same       ? whole
                : change.before == nullptr ? Mark::Create
                : change.after == nullptr  ? Mark::Delete
                                           : Mark::Update;
    if (first) out_.blank_line();
    first = false;
    out_.line(level, mark);
    out_.text(written_key(nested.name) + " " + change.label + "{");
    if (change.has_step) path_.push_back(change.step);
    replaces_ = all_replace || (options_.forces_replacement && options_.forces_replacement(path_));
    end_of_line();
    block(&nested.block, each && change.same ? change.after : change.before, change.after, level + 1,
          mark == Mark::Update ? Mark::None : mark, inner);
    if (change.has_step) path_.pop_back();
    out_.plain_line(level, "}");
  }
  in_full_ = in_full;
  path_.pop_back();
  return hidden;
}

}  // namespace pravo::runtime
