#include "tools/driver/editor/analysis/value_flow.h"

#include <algorithm>
#include <string>
#include <vector>

#include <fmt/format.h>

namespace pravo::driver::incremental {

namespace {

// Whether `member` names an attribute of one instance.
bool selects_member(const Use& use, const Item& declaration) {
  return !use.member.empty() && use.indexed == declaration.repeated;
}

// In its own module, with each call as one node, as the first stage of report_cycles() sees it.
bool reaches_itself(Symbol& start) {
  if (start.users.empty()) return false;
  ModuleSymbols& module = *start.module;
  SymbolSet seen;
  std::vector<Symbol*> pending{&start};
  const auto follow = [&](Symbol* next) {
    if (next != nullptr && seen.insert(next).second) pending.push_back(next);
  };
  bool implicit = false;
  while (!pending.empty() && !seen.contains(&start)) {
    const Symbol& symbol = *pending.back();
    pending.pop_back();
    for (const Item* declaration : symbol.declarations)
      for (const Item* item = declaration; item <= declaration + declaration->part_count; ++item)
        for (const Use& use : item->uses)
          if (!use.address && (symbol.kind != ItemKind::Variable || use.target != &symbol)) follow(use.target);
    // A resource also depends on its provider and its imports.
    if (implicit ||
        (symbol.kind != ItemKind::Resource && symbol.kind != ItemKind::Data && symbol.kind != ItemKind::Call))
      continue;
    implicit = true;
    follow(module.find(std::string(kSettingsKey)));
    follow(module.find(std::string(kRefactoringKey)));
  }
  return seen.contains(&start);
}

}  // namespace

bool reads_value(const Use& use, const Symbol& target) {
  // `ephemeral-output-plain` searches all that an output depends on.
  if (target.module->ephemeral_outputs > 0) return true;
  if (target.kind == ItemKind::Call) return !use.ordering;
  if (target.kind != ItemKind::Resource) return true;
  if (use.ordering || use.address) return false;
  if (target.origin) return true;
  return std::ranges::any_of(target.declarations, [&](const Item* item) {
    if (!selects_member(use, *item)) return true;
    return echoes_types(target) ? use.member != "id" : std::ranges::count(item->members, use.member) > 0;
  });
}

bool echoes_types(const Symbol& symbol) { return symbol.key.starts_with("resource.terraform_data."); }

Symbol* selected_output(const Use& use, const Symbol& call) {
  if (call.callee == nullptr || !selects_member(use, *call.declarations.front())) return nullptr;
  return call.callee->find("output." + use.member);
}

Symbol& call_of_argument(const Symbol& argument) {
  const std::string_view key = argument.key.substr(0, argument.key.rfind('.'));
  return argument.module->at(fmt::format("module{}", key.substr(key.find('.'))));
}

Symbol* variable_of_argument(const Symbol& argument) {
  ModuleSymbols* callee = call_of_argument(argument).callee;
  return callee == nullptr ? nullptr : callee->find(fmt::format("var.{}", argument.name()));
}

void for_each_argument(const Symbol& variable, llvm::function_ref<void(Symbol&)> visit) {
  for (const Symbol* call : variable.module->callers) {
    const std::string_view name = call->key.substr(call->key.find('.') + 1);
    if (Symbol* argument = call->module->find(fmt::format("argument.{}.{}", name, variable.name()))) visit(*argument);
  }
}

void for_each_source(const Symbol& symbol, llvm::function_ref<void(Symbol&)> visit) {
  if (symbol.kind == ItemKind::Variable) for_each_argument(symbol, visit);
  if (symbol.kind == ItemKind::Argument) visit(call_of_argument(symbol));
  for (const Item* item : symbol.declarations) {
    for (const Use& use : item->uses) {
      Symbol* target = symbol.module->find(use.key);
      // The keys of a resource's instances are a part of its value.
      if (target == nullptr || (!reads_value(use, *target) && !target->declarations.front()->repeated)) continue;
      visit(*target);
      if (target->callee == nullptr) continue;
      if (Symbol* output = selected_output(use, *target))
        visit(*output);
      else
        for (Symbol* any : target->callee->all("output.")) visit(*any);
    }
  }
}

void for_each_reader(const Symbol& symbol, llvm::function_ref<void(const SymbolUser&)> visit) {
  for (const SymbolUser& user : symbol.users)
    if (reads_value(*user.use, symbol)) visit(user);
  static const Use kPassed = [] {
    Use use;
    use.direct = true;
    return use;
  }();
  if (symbol.kind == ItemKind::Argument)
    if (Symbol* variable = variable_of_argument(symbol)) visit({variable, nullptr, &kPassed});
  // Through `each`.
  if (symbol.kind == ItemKind::Call)
    for (const Item* item : symbol.declarations)
      for (uint32_t i = 1; i <= item->part_count; ++i) visit({&symbol.module->at(item[i].key), item + i, &kPassed});
  if (symbol.kind != ItemKind::Output) return;
  for (const Symbol* call : symbol.module->callers) {
    for (const SymbolUser& user : call->users) {
      const Symbol* output = selected_output(*user.use, *call);
      if (reads_value(*user.use, *call) && (output == nullptr || output == &symbol)) visit(user);
    }
  }
}

SymbolSet secret_flow(const SymbolGraph& graph) {
  SymbolSet flow(graph.origins.begin(), graph.origins.end());
  std::vector<Symbol*> pending(graph.origins.begin(), graph.origins.end());
  const auto follow = [&](const SymbolUser& user) {
    if (flow.insert(user.symbol).second) pending.push_back(user.symbol);
  };
  while (!pending.empty()) {
    const Symbol& symbol = *pending.back();
    pending.pop_back();
    for_each_reader(symbol, follow);
  }
  return flow;
}

SymbolSet provider_inputs(SymbolGraph& graph) {
  SymbolSet inputs;
  std::vector<Symbol*> pending;
  for (ModuleSymbols& module : graph.modules())
    if (Symbol* settings = module.find(std::string(kSettingsKey))) pending.push_back(settings);
  while (!pending.empty()) {
    const Symbol& symbol = *pending.back();
    pending.pop_back();
    for_each_source(symbol, [&](Symbol& source) {
      if (inputs.insert(&source).second) pending.push_back(&source);
    });
  }
  return inputs;
}

bool may_be_in_cycle(Symbol& symbol) {
  Symbol* start = symbol.kind == ItemKind::Argument ? &call_of_argument(symbol) : &symbol;
  SymbolSet seen{start};
  for (std::vector<Symbol*> pending{start}; !pending.empty();) {
    Symbol& next = *pending.back();
    pending.pop_back();
    if (reaches_itself(next)) return true;
    for (Symbol* call : next.module->callers)
      if (seen.insert(call).second) pending.push_back(call);
  }
  return false;
}

}  // namespace pravo::driver::incremental
