#include "tools/driver/editor/value_table.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <llvm/ADT/STLExtras.h>
#include <llvm/ADT/StringExtras.h>

#include "ir/value/limits.h"
#include "runtime/diff/diff.h"
#include "tools/driver/compile/markdown_text.h"

namespace pravo::driver::editor {

namespace {

using Texts = std::vector<std::string>;

void add_text(Texts& list, const std::string& text) {
  if (!text.empty() && !llvm::is_contained(list, text)) list.push_back(text);
}

std::string some_spans(const Texts& names, size_t most = 4) {
  Texts spans;
  for (size_t i = 0; i < std::min(names.size(), most); ++i) spans.push_back(code_span(names[i]));
  return llvm::join(spans, ", ") + (names.size() > most ? fmt::format(" and {} more", names.size() - most) : "");
}

// All secrets become equal, so that merging tells nothing about them.
Value without_secrets(const Value& value) {
  if (any(value.marks())) return Value::boolean(false).with_marks(MarkSet::Sensitive);
  if (value.is_unknown()) return Value::unknown();
  if (!value.is_compound()) return value.is_null() ? Value::null() : value;
  std::vector<Value> parts;
  parts.reserve(value.length());
  for (const Value& element : value.elements()) parts.push_back(without_secrets(element));
  return value.is_keyed() ? Value::object(value.keys(), std::move(parts)) : Value::tuple(std::move(parts));
}

std::string shortened_value(const Value& value, ValueSyntax syntax) {
  constexpr size_t kMostLines = 24;
  constexpr size_t kMostBytes = 2000;
  runtime::TextTree tree(0, false, syntax);
  runtime::Diff(tree, {.forces_replacement = {}, .in_full = true}).value(value, 0, runtime::Mark::None);
  std::string text = std::move(tree).take();
  text.pop_back();
  size_t end = 0;
  for (size_t line = 0; line < kMostLines && end != std::string::npos; ++line) end = text.find('\n', end + 1);
  end = std::min(end, kMostBytes);
  if (end >= text.size()) return text;
  while ((static_cast<unsigned char>(text[end]) & 0xC0U) == 0x80U) --end;
  return text.substr(0, end) + "\n... (shortened)";
}

// The rows with one value.
struct ValueGroup {
  Value value;
  std::string absence;
  std::vector<std::pair<std::string, Texts>> instances{};  // by environment
  Texts awaited{};
  Texts origins{};
};

std::vector<ValueGroup> equal_values(const ValueTable& table) {
  constexpr uint64_t kLargest = 1U << 20U;
  std::vector<ValueGroup> groups;
  for (const ValueRow& row : table.rows) {
    ValueGroup own = !any(row.value.marks()) && size_of(row.value) > kLargest
                         ? ValueGroup{{}, "too large to show"}
                         : ValueGroup{without_secrets(row.value), row.absence};
    auto group = std::ranges::find_if(
        groups, [&](const ValueGroup& one) { return one.absence == own.absence && one.value.equals_raw(own.value); });
    if (group == groups.end()) group = groups.insert(group, std::move(own));
    if (group->instances.empty() || group->instances.back().first != row.environment)
      group->instances.emplace_back(row.environment, Texts());
    add_text(group->instances.back().second, row.instance);
    if (!row.value.is_wholly_known())
      for (const std::string& name : row.awaited) add_text(group->awaited, name);
    for (const std::string& place : row.origins) add_text(group->origins, place);
  }
  return groups;
}

// "**dev**, **prod** in `module.a`"
std::string group_label(const ValueGroup& group) {
  std::string out;
  constexpr ptrdiff_t kMostNamed = 12;
  for (auto at = group.instances.begin(); at != group.instances.end(); ++at) {
    if (at - group.instances.begin() == kMostNamed) return out + fmt::format("and {} more", group.instances.end() - at);
    if (!at->first.empty()) out += fmt::format("**{}**", plain_text(at->first));
    const bool is_last = at + 1 == group.instances.end();
    const bool shares_instances = !is_last && at[1].second == at->second;
    if (!shares_instances && !at->second.empty()) out += (at->first.empty() ? "" : " in ") + some_spans(at->second);
    if (!is_last) out += shares_instances ? ", " : "; ";
  }
  return out.empty() ? "Value" : out;
}

std::string group_markdown(const ValueGroup& group, ValueSyntax syntax) {
  Texts remarks;
  std::string block;
  if (!group.absence.empty())
    remarks.push_back(group.absence);
  else if (any(group.value.marks()))
    remarks.emplace_back("withheld, since it may be a secret");
  else if (group.value.is_unknown())
    remarks.emplace_back("unknown");
  else if (const std::string text = shortened_value(group.value, syntax); text.find('\n') == std::string::npos)
    remarks.push_back(code_span(text));
  else
    block = "\n" + code_block(text, syntax == ValueSyntax::Cue ? "cue" : "terraform");
  if (!group.awaited.empty()) remarks.push_back("waits for " + some_spans(group.awaited));
  if (!group.origins.empty()) remarks.push_back("from " + some_spans(group.origins));
  return fmt::format("{}: {}{}", group_label(group), llvm::join(remarks, ", "), block);
}

// The instances of a module may differ.
std::string count_text(std::span<const ValueRow> rows) {
  std::set<int64_t> counts;
  for (const ValueRow& row : rows) {
    if (row.value.kind() != ValueKind::Number || any(row.value.marks())) return "?";
    counts.insert(row.value.as_number().to_int64().value_or(0));
  }
  return counts.size() == 1 ? std::to_string(*counts.begin())
                            : fmt::format("{} to {}", *counts.begin(), *counts.rbegin());
}

}  // namespace

std::string values_markdown(const ValueTable& table, ValueSyntax syntax) {
  constexpr size_t kMostGroups = 12;
  const std::vector<ValueGroup> groups = equal_values(table);
  // The instances of one environment must not displace the others, so they take turns.
  std::map<std::string, size_t> turns;
  std::set<std::pair<size_t, size_t>> order;
  for (size_t i = 0; i < groups.size(); ++i) order.emplace(turns[groups[i].instances.front().first]++, i);
  std::set<size_t> shown;
  for (auto at = order.begin(); at != order.end() && shown.size() < kMostGroups; ++at) shown.insert(at->second);
  Texts paragraphs;
  for (const size_t i : shown) paragraphs.push_back(group_markdown(groups[i], syntax));
  if (!table.is_complete || shown.size() < groups.size())
    paragraphs.emplace_back("Further instances or environments are not shown.");
  if (!table.linked_roots.empty())
    paragraphs.push_back(fmt::format("Outputs are computed from the code of {}; the state may be older.",
                                     some_spans({table.linked_roots.begin(), table.linked_roots.end()})));
  if (table.is_guessed)
    paragraphs.emplace_back("The environments are guessed, so a run may differ. Declare them in `pravoc.hcl`.");
  return llvm::join(paragraphs, "\n\n");
}

std::string counts_label(const ValueTable& table) {
  constexpr size_t kMostNamed = 4;
  Texts labels;
  Texts counts;
  std::vector<bool> is_repeated;
  for (auto first = table.rows.begin(), last = first; first != table.rows.end(); first = last) {
    last = std::find_if(first, table.rows.end(),
                        [&](const ValueRow& row) { return row.environment != first->environment; });
    const std::string count = count_text({first, last});
    is_repeated.push_back(llvm::is_contained(counts, count));
    add_text(counts, count);
    labels.push_back(first->environment.empty() ? count : fmt::format("{} {}", first->environment, count));
  }
  if (counts.empty() || counts == Texts{"?"}) return "";
  if (counts.size() == 1 && table.is_complete && (labels == counts || labels.size() > kMostNamed))
    return counts[0] + (counts[0] == "1" ? " instance" : " instances");
  const bool is_cut = labels.size() > kMostNamed || !table.is_complete;
  // An environment that differs from the others is the one to name.
  for (size_t i = labels.size(); i-- > 0 && labels.size() > kMostNamed;)
    if (is_repeated[i]) labels.erase(labels.begin() + static_cast<ptrdiff_t>(i));
  labels.resize(std::min(labels.size(), kMostNamed));
  return llvm::join(labels, ", ") + (is_cut ? ", ..." : "");
}

}  // namespace pravo::driver::editor
