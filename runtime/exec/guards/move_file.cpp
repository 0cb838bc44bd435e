#include "runtime/exec/guards/move_file.h"

#include <ranges>

#include <fmt/ranges.h>

#include "ir/program/language_traits.h"
#include "ir/value/quoted.h"
#include "runtime/diff/notation.h"
#include "runtime/preflight/findings.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

std::string forgetting_block(std::string_view resource) {
  return fmt::format("removed {{\n  from = {}\n\n  lifecycle {{\n    destroy = false\n  }}\n}}\n\n", resource);
}

}  // namespace

void MoveFile::add_import(const RootMove& move) {
  imports_[move.second.object->object].push_back(move);
  if (!move.second.root->environment.empty()) environments_.insert(move.second.root->environment);
}

void MoveFile::add_removal(const RootObject& old) {
  removals_.insert(old.object);
  if (!old.is_undeclared) partial_.insert(old.object.resource.static_text());
}

void MoveFile::add_destroy(const RootObject& old) { partial_.insert(old.object.resource.static_text()); }

void MoveFile::add_waiting(const EnvironmentSelector& selector, const std::set<std::string>& values,
                           bool is_complement) {
  if (values.empty() && !is_complement) return;
  conditions_.insert(fmt::format("{}contains([{}], {})", is_complement ? "" : "!",
                                 fmt::join(values | std::views::transform(hcl_string), ", "), selector.expression));
}

std::string MoveFile::text() const {
  std::string out = waiting_source() + removals_source();
  if (!environments_.empty())
    out += visible_line(fmt::format("# These imports are for {}.", fmt::join(environments_, ", "))) + '\n';
  for (const auto& [address, moves] : imports_) out += import_source(address, moves) + "\n\n";
  return out;
}

// Without imports the new root would create the objects again, and the old one would forget their ids. A precondition
// stops the plan of either root alone, also in Terraform. A state stores no output that is null.
std::string MoveFile::waiting_source() const {
  constexpr std::string_view kMessage =
      "Objects move between two roots, and this environment has no imports for them. If all environments that had the "
      "objects have moved, delete this file in both roots. Otherwise let this one pass the condition in both, plan "
      "both "
      "with pravoc, and add the ids that it proposes to the imports.";
  std::string checks;
  for (const std::string& condition : conditions_)
    checks += fmt::format("\n  precondition {{\n    condition     = {}\n    error_message = \"{}\"\n  }}\n", condition,
                          kMessage);
  return checks.empty() ? "" : "output \"move_is_prepared\" {\n  value = null\n" + checks + "}\n\n";
}

std::string MoveFile::removals_source() const {
  std::set<std::string> whole;
  std::string instances;
  for (size_t count = 0; const InstanceAddress& address : removals_) {
    if (!partial_.contains(address.resource.static_text())) {
      whole.insert(forgetting_block(address.resource.static_text()));
      continue;
    }
    // A `removed` block takes neither one instance, nor a block that is still declared.
    const std::string spare = fmt::format("{}_moved_{}", address.resource.local_text(), ++count);
    instances += notation_of(traits_of(address.resource).values).move(escape_controls(address.to_string()), spare) +
                 "\n\n" + forgetting_block(spare);
  }
  return fmt::format("{}{}", fmt::join(whole, ""), instances);
}

// An id is that of one environment, so the others must pass over it. Terraform allows one block for an address.
std::string MoveFile::import_source(const InstanceAddress& address, const std::vector<RootMove>& moves) const {
  const RootObject& first = *moves.front().first.object;
  if (moves.front().second.root->selector.is_alone && conditions_.empty())
    return preflight::import_block(address, first.import_id, first.import_identity);
  std::string ids;
  for (const auto& [old, create] : moves)
    ids += fmt::format("    {} == {} ? [{}] :\n", create.root->selector.expression,
                       hcl_string(create.root->selector.value),
                       preflight::import_key_text(old.object->import_id, old.object->import_identity));
  return fmt::format("import {{\n  for_each = (\n{}    []\n  )\n\n  {} = {}\n  {} = each.value\n}}", ids,
                     first.import_identity.is_null() ? "to" : "to      ", escape_controls(address.to_string()),
                     first.import_identity.is_null() ? "id" : "identity");
}

}  // namespace pravo::runtime
