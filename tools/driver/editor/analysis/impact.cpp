#include "tools/driver/editor/analysis/impact.h"

#include <utility>
#include <vector>

namespace pravo::driver::incremental {

namespace {

class ImpactSearch {
 public:
  ImpactSearch(SymbolGraph& graph, size_t limit) : graph_(graph), limit_(limit) {}

  std::optional<Impact> run(const Changes& changes) {
    out_.secret_flow = secret_flow(graph_);
    out_.provider_inputs = provider_inputs(graph_);
    out_.usage = changes.usage;
    for (const ModuleFile* file : changes.files) check_file(*file);
    for (Symbol* symbol : changes.redeclared) redeclare(*symbol);
    for (Symbol* symbol : changes.rewritten) rewrite(*symbol);
    for (Symbol* symbol : changes.recheck) check(*symbol);
    if (changes.values)
      for (Symbol* variable : graph_.modules().front().all("var.")) revalue(*variable);
    while (!pending_.empty() && possible_ && out_.checked.size() <= limit_) {
      const auto [step, symbol] = pending_.back();
      pending_.pop_back();
      (this->*step)(*symbol);
    }
    if (!possible_ || out_.checked.size() > limit_) return std::nullopt;
    return std::move(out_);
  }

 private:
  using Step = void (ImpactSearch::*)(Symbol&);

  void check(Symbol& symbol) {
    if (out_.checked.insert(&symbol).second) pending_.emplace_back(&ImpactSearch::check_related, &symbol);
  }

  void check_file(const ModuleFile& file) {
    if (!out_.files.insert(&file).second) return;
    for (const Item& item : file.outline->items) check(file.module->at(item.key));
  }

  void rewrite(Symbol& symbol) {
    check(symbol);
    if (rewritten_.insert(&symbol).second) pending_.emplace_back(&ImpactSearch::visit_readers, &symbol);
  }

  void redeclare(Symbol& symbol) {
    rewrite(symbol);
    if (redeclared_.insert(&symbol).second) pending_.emplace_back(&ImpactSearch::visit_users, &symbol);
  }

  // The values of variable files reach validations, preconditions and the arguments of calls, but no resource.
  void revalue(Symbol& symbol) {
    if (symbol.kind == ItemKind::Resource || symbol.kind == ItemKind::Data) return;
    check(symbol);
    if (revalued_.insert(&symbol).second) pending_.emplace_back(&ImpactSearch::pass_value, &symbol);
  }

  void pass_value(Symbol& symbol) {
    check_callers(symbol);
    for_each_reader(symbol, [&](const SymbolUser& user) { revalue(*user.symbol); });
  }

  // What a variable refuses is reported at its argument, or at the call if there is none.
  void check_callers(Symbol& symbol) {
    if (symbol.kind == ItemKind::Argument) check(call_of_argument(symbol));
    if (symbol.kind != ItemKind::Variable) return;
    for_each_argument(symbol, [&](Symbol& argument) { check(argument); });
    for (Symbol* call : symbol.module->callers) check(*call);
  }

  void affect(const SymbolUser& user) {
    // `provider-from-resource` follows the `depends_on` of a data source.
    if (user.use->ordering && user.symbol->kind != ItemKind::Data && user.symbol->module->ephemeral_outputs == 0)
      return check(*user.symbol);
    if (user.use->in_header) return redeclare(*user.symbol);
    rewrite(*user.symbol);
  }

  void visit_users(Symbol& symbol) {
    for (const SymbolUser& user : symbol.users) affect(user);
    if (symbol.kind != ItemKind::Output) return;
    for (const Symbol* call : symbol.module->callers)
      for (const SymbolUser& user : call->users) affect(user);
  }

  void visit_readers(Symbol& symbol) {
    // The instances of a whole module may have changed.
    if (symbol.kind == ItemKind::Call) possible_ = false;
    check_callers(symbol);
    // An unknown argument suggests the closest variable.
    if (symbol.kind == ItemKind::Variable && redeclared_.contains(&symbol))
      for (Symbol* call : symbol.module->callers)
        for (const Item* item : call->declarations)
          for (uint32_t i = 1; i <= item->part_count; ++i) check(call->module->at(item[i].key));
    const bool opaque = out_.is_opaque(symbol);
    if (opaque && !echoes_types(symbol)) return;
    for_each_reader(symbol, [&](const SymbolUser& user) {
      const bool stops = opaque && !user.use->direct && !user.use->in_header && out_.is_opaque(*user.symbol);
      if (stops)
        check(*user.symbol);
      else
        affect(user);
    });
  }

  // Some findings are about a group of symbols, which is checked as a whole.
  void check_related(Symbol& symbol) {
    if (symbol.kind == ItemKind::Refactoring) possible_ = false;
    // A comment that tries to ignore an error is reported itself.
    for (const Item* item : symbol.declarations)
      if (item->file->has_directives) check_file(*graph_.file(item->file->path));
    if (in_secret_flow(symbol)) check_secret_flow(symbol);
    // `data-through-ephemeral-provider` is reported at the first data source of a provider, and lists the others.
    if ((symbol.kind == ItemKind::Data || symbol.kind == ItemKind::Settings) && graph_.has_ephemeral_variables() &&
        !std::exchange(data_checked_, true))
      for (ModuleSymbols& module : graph_.modules())
        for (Symbol* data : module.all("data.")) check(*data);
    // Modules that are not installed are one finding.
    if (symbol.kind != ItemKind::Call || graph_.uninstalled_calls.empty()) return;
    for (Symbol* call : graph_.uninstalled_calls) check(*call);
    for (Symbol* caller : symbol.module->callers) check(*caller);
  }

  bool in_secret_flow(Symbol& symbol) const { return symbol.secret_flow || out_.secret_flow.contains(&symbol); }

  void check_secret_flow(Symbol& symbol) {
    for_each_source(symbol, [&](Symbol& source) {
      if (in_secret_flow(source)) check(source);
    });
    for_each_reader(symbol, [&](const SymbolUser& user) { check(*user.symbol); });
  }

  SymbolGraph& graph_;
  const size_t limit_;
  Impact out_;
  SymbolSet rewritten_;
  SymbolSet redeclared_;
  SymbolSet revalued_;
  std::vector<std::pair<Step, Symbol*>> pending_;
  bool data_checked_ = false;
  bool possible_ = true;
};

}  // namespace

bool Impact::is_opaque(Symbol& symbol) const {
  return symbol.kind == ItemKind::Resource && !symbol.marked && !symbol.secret_flow && !secret_flow.contains(&symbol) &&
         !provider_inputs.contains(&symbol) && symbol.module->ephemeral_outputs == 0;
}

std::optional<Impact> find_impact(SymbolGraph& graph, const Changes& changes, size_t limit) {
  return ImpactSearch(graph, limit).run(changes);
}

}  // namespace pravo::driver::incremental
