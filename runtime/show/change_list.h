// A plan as one row for each change, for the formats that list changes. The strings hold no marked value, no key of a
// marked map and no control character.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "runtime/show/published_plan.h"

namespace pravo::runtime {

// In the order of presentation.
enum class RowKind : uint8_t {
  Destroy,
  Replace,
  Forget,
  Update,
  Create,
  Import,
  Move,
  Read,
  Defer,
  Invoke,
  Output,
  Drift
};
std::string_view row_kind_text(RowKind kind);

struct ChangeRow {
  RowKind kind = RowKind::Update;
  std::string address;
  std::string block;   // the address without instance keys; empty for an output
  std::string module;  // likewise; empty for the root
  std::string type;    // of the resource, if the address does not contain it
  bool imported = false;
  bool moved = false;
  bool holds_data = false;   // of a destroy or a replacement
  bool is_harmless = false;  // of one in a change set: nothing but a trigger goes, and nothing runs for that
  bool is_gone = false;      // of drift: the object was deleted
  std::string attributes;    // "ami (forces replacement), tags"; empty unless an object is updated or replaced
  std::vector<std::string> reasons;

  bool destroys() const { return kind == RowKind::Destroy || kind == RowKind::Replace; }
};

struct ListedChange {
  ChangeRow row;
  std::variant<const InstanceChange*, const ActionInvocation*, const OutputChange*, const DeferredChange*> source;
};

// Only full reasons give the paths and the cause of a replacement, which rarely fit in a line.
enum class ReasonDetail : uint8_t { Brief, Full };

// Sorted by kind, then address, but what destroys data comes first. `drift` is the part of the plan's drift to list.
// The result points into both.
std::vector<ListedChange> list_changes(const PublishedPlan& published, std::span<const InstanceChange> drift,
                                       ReasonDetail detail);

}  // namespace pravo::runtime
