#include "frontend/terraform/index/module.h"

#include "frontend/terraform/load/address.h"

namespace pravo::tfindex {

namespace {

void add_requirement(Module& module, const Item& entry) {
  const Document& document = *entry.document;
  module.provider_addresses.try_emplace(entry.name.text, load::implied_provider_address(entry.name.text));
  module.declarations[{Declared::Provider, entry.name.text}].push_back({&document, &entry, entry.name.span});
  if (entry.is_block()) return;
  for (const auto& [name, value] : document.pairs(entry.value)) {
    const std::string key = document.spelling(name).text;
    if (auto source = document.word(value); source && key == "source")
      module.provider_addresses[entry.name.text] = load::parse_provider_source(source->text).address;
    if (auto version = document.word(value); version && key == "version")
      module.provider_constraints[entry.name.text] = version->text;
    for (uint32_t n = 0; key == "configuration_aliases" && n < document.tree.child_count(value); ++n) {
      const Word alias = document.spelling(document.tree.child(value, n));
      module.declarations[{Declared::Provider, alias.text}].push_back({&document, &entry, alias.span});
    }
  }
}

void add_declarations(Module& module, const Item& item) {
  if (const auto key = declared_by(item); key.first != Declared::None) {
    const auto alias = key.first == Declared::Provider ? item.literal("alias") : std::nullopt;
    const Span name = alias ? alias->span : item.is_block() ? item.labels.back().span : item.name.span;
    module.declarations[key].push_back({item.document, &item, name});
  }
  for (const Item& inner : item.items) {
    if ((item.is_block("locals") && !inner.is_block()) || (item.is_block("check") && inner.is_block("data")))
      add_declarations(module, inner);
    if (item.is_block("terraform") && inner.is_block("required_providers"))
      for (const Item& entry : inner.items) add_requirement(module, entry);
  }
}

}  // namespace

void Module::set_files(std::vector<std::shared_ptr<const Document>> documents) {
  if (documents == files) return;
  *this = Module();
  for (const auto& file : documents)
    for (const Item& item : file->items) add_declarations(*this, item);
  files = std::move(documents);
}

const std::vector<Declaration>* Module::find(Declared kind, const std::string& name) const {
  const auto at = declarations.find({kind, name});
  return at == declarations.end() ? nullptr : &at->second;
}

std::vector<std::string> Module::names(Declared kind, const std::string& prefix) const {
  std::vector<std::string> result;
  for (auto at = declarations.lower_bound({kind, prefix});
       at != declarations.end() && at->first.first == kind && at->first.second.starts_with(prefix); ++at)
    result.push_back(at->first.second.substr(prefix.size()));
  return result;
}

Declaration Module::argument(Declared kind, const std::string& name, std::string_view wanted) const {
  Declaration result;
  if (const auto* found = find(kind, name))
    for (const Declaration& declaration : *found)
      if (const Item* item = declaration.item->argument(wanted)) result = {declaration.document, item, item->name.span};
  return result;
}

const Item* Module::declaration(Declared kind, const std::string& name) const {
  const auto* found = find(kind, name);
  return found == nullptr ? nullptr : found->front().item;
}

std::optional<Word> Module::literal(Declared kind, const std::string& name, std::string_view wanted) const {
  const Item* found = argument(kind, name, wanted).item;
  return found == nullptr ? std::nullopt : found->parent->literal(wanted);
}

const std::vector<Reference>& Module::references(const std::string& address) const {
  const auto add = [&](Reference& reference) {
    std::vector<Reference>& same = references_[reference.address()];
    same.push_back(std::move(reference));
  };
  if (references_.empty())
    for (const auto& file : files)
      for (const Item& item : file->items) each_reference(item, add);
  return references_[address];
}

}  // namespace pravo::tfindex
