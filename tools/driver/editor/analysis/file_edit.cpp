#include "tools/driver/editor/analysis/file_edit.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "tools/driver/check/finding_builder.h"

namespace pravo::driver::incremental {

namespace {

bool may_be_unused(const Symbol& symbol) {
  return symbol.kind == ItemKind::Variable || symbol.kind == ItemKind::Local || symbol.kind == ItemKind::Data;
}

// Only a new dependency can close a cycle. Which output of a call is read matters, too.
bool has_new_dependency(const Item& before, const Item& after) {
  return std::ranges::any_of(after.uses, [&](const Use& use) {
    return use.target->declared() && std::ranges::none_of(before.uses, [&](const Use& old) {
             return old.key == use.key &&
                    (use.target->kind != ItemKind::Call || (old.member == use.member && old.indexed == use.indexed));
           });
  });
}

class FileEdit {
 public:
  FileEdit(SymbolGraph& graph, ModuleFile& file, const Outline& after, Changes& changes)
      : graph_(graph),
        file_(file),
        module_(*file.module),
        before_(*file.outline),
        after_(after),
        difference_(before_.text(), after.text()),
        changes_(changes) {}

  EditOutcome run(std::unique_ptr<Outline> outline, FindingsByFile& findings, std::set<std::string>& touched) {
    out_.needs_full_check = after_.incomplete;
    match_items();
    for (const auto& [key, versions] : changed_) note_old_flows(module_.at(std::string(key)), versions);
    move_findings(
        findings, before_.path, after_.sources, [&](const FindingLocation& at) { return moved(at); },
        [&](const Finding& dropped) { recheck_owner(dropped); }, touched);
    if (is_indivisible(before_) || is_indivisible(after_)) recheck_file();
    const std::unique_ptr<Outline> old = graph_.replace(file_, std::move(outline));
    for (const auto& [key, versions] : changed_) note_change(module_.at(std::string(key)), versions);
    return out_;
  }

 private:
  // The changed declarations of one key.
  struct Versions {
    std::vector<const Item*> before;
    std::vector<const Item*> after;
  };

  static bool is_indivisible(const Outline& outline) { return outline.has_syntax_errors || outline.has_directives; }

  void match_items() {
    std::set<const Item*> kept;
    for (const Item& item : before_.items) {
      const std::optional<uint32_t> begin = difference_.moved(item.range.begin);
      const Item* now = begin ? after_.item_at(*begin) : nullptr;
      if (now != nullptr && now->range.begin == *begin && now->hash == item.hash && now->key == item.key) {
        kept.insert(now);
        continue;
      }
      changed_[item.key].before.push_back(&item);
      outdated_.insert(&item);
    }
    for (const Item& item : after_.items)
      if (!kept.contains(&item)) changed_[item.key].after.push_back(&item);
  }

  // Values that the old text passed on, and of which the new graph has no trace.
  void note_old_flows(Symbol& symbol, const Versions& versions) {
    if (symbol.secret_flow)
      for_each_source(symbol, [&](Symbol& source) {
        if (source.secret_flow) changes_.recheck.insert(&source);
      });
    if (symbol.kind != ItemKind::Resource || versions.before.size() != 1 || versions.after.size() != 1 ||
        versions.before[0]->members == versions.after[0]->members)
      return;
    for (const SymbolUser& user : symbol.users)
      if (std::ranges::count(versions.before[0]->members, user.use->member) > 0)
        (user.use->in_header ? changes_.redeclared : changes_.rewritten).insert(user.symbol);
  }

  void note_change(Symbol& symbol, const Versions& versions) {
    changes_.edited.insert(&symbol);
    const bool in_place = versions.before.size() == 1 && versions.after.size() == 1 && symbol.declarations.size() == 1;
    const bool same_interface = in_place && versions.before[0]->interface_hash == versions.after[0]->interface_hash;
    const bool described = symbol.kind == ItemKind::Variable || symbol.kind == ItemKind::Output;
    if (symbol.kind == ItemKind::Settings || symbol.kind == ItemKind::Refactoring || symbol.kind == ItemKind::Call) {
      out_.needs_full_check = true;
    } else if (symbol.kind == ItemKind::Other || (described && same_interface)) {
      changes_.recheck.insert(&symbol);
    } else if (same_interface || (described && in_place)) {
      changes_.rewritten.insert(&symbol);
    } else {
      changes_.redeclared.insert(&symbol);
      out_.declarations_changed = true;
      if (graph_.is_addressed(symbol.name())) out_.needs_full_check = true;
    }

    if (may_be_unused(symbol)) changes_.usage.insert(&symbol);
    for (const auto* items : {&versions.before, &versions.after})
      for (const Item* item : *items)
        for (const Use& use : item->uses)
          if (Symbol* used = module_.find(use.key); used != nullptr && may_be_unused(*used))
            changes_.usage.insert(used);

    const bool rewired = !same_interface || has_new_dependency(*versions.before[0], *versions.after[0]);
    if (rewired && !versions.after.empty() && !out_.needs_full_check && may_be_in_cycle(symbol))
      out_.needs_full_check = true;
  }

  void recheck(Symbol& symbol) {
    changes_.recheck.insert(&symbol);
    if (may_be_unused(symbol)) changes_.usage.insert(&symbol);
  }

  void recheck_file() {
    changes_.files.insert(&file_);
    for (const Outline* outline : {&before_, &after_})
      for (const Item& item : outline->items) recheck(module_.at(item.key));
  }

  // Nothing if the range was in a changed item.
  std::optional<SourceRange> moved(const FindingLocation& location) const {
    if (outdated_.contains(before_.item_at(location.begin.byte))) return std::nullopt;
    return difference_.moved(after_.id, location.begin.byte, location.end.byte);
  }

  // The slice has to make a finding anew.
  void recheck_owner(const Finding& finding) {
    if (waits_for_full_check(finding.kind)) return;
    const ModuleFile* file = graph_.file(finding.location.path);
    if (file == nullptr) {
      // In a variable file, or else in one that no slice has.
      changes_.values = true;
      out_.needs_full_check |= finding.location.path.find(".tfvars") == std::string::npos;
    } else if (Symbol* owner = SymbolGraph::symbol_at(*file, finding.location.begin.byte)) {
      recheck(*owner);
    } else {
      changes_.files.insert(file);
    }
  }

  SymbolGraph& graph_;
  ModuleFile& file_;
  ModuleSymbols& module_;
  const Outline& before_;
  const Outline& after_;
  const TextDifference difference_;
  Changes& changes_;
  std::map<std::string_view, Versions> changed_;
  std::set<const Item*> outdated_;
  EditOutcome out_;
};

}  // namespace

EditOutcome apply_edit(SymbolGraph& graph, ModuleFile& file, std::unique_ptr<Outline> outline, Changes& changes,
                       FindingsByFile& findings, std::set<std::string>& touched) {
  FileEdit edit(graph, file, *outline, changes);
  return edit.run(std::move(outline), findings, touched);
}

}  // namespace pravo::driver::incremental
