// The declarations and references of one module, by syntax alone.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "frontend/terraform/index/names.h"

namespace pravo::tfindex {

struct Declaration {
  const Document* document = nullptr;
  const Item* item = nullptr;
  Span name;
};

class Module {
 public:
  // Override files come last.
  void set_files(std::vector<std::shared_ptr<const Document>> documents);

  // The declaration, followed by those that override it; or null.
  const std::vector<Declaration>* find(Declared kind, const std::string& name) const;
  // The first of them, or null.
  const Item* declaration(Declared kind, const std::string& name) const;
  std::vector<std::string> names(Declared kind, const std::string& prefix = "") const;
  // An argument of a declaration after overrides. `item` is null if there is none.
  Declaration argument(Declared kind, const std::string& name, std::string_view wanted) const;
  std::optional<Word> literal(Declared kind, const std::string& name, std::string_view wanted) const;
  // Those of all addresses are collected on the first call.
  const std::vector<Reference>& references(const std::string& address) const;

  std::vector<std::shared_ptr<const Document>> files;
  std::map<std::pair<Declared, std::string>, std::vector<Declaration>> declarations;
  std::map<std::string, std::string, std::less<>> provider_addresses;    // by local name
  std::map<std::string, std::string, std::less<>> provider_constraints;  // likewise

 private:
  mutable std::map<std::string, std::vector<Reference>> references_;
};

}  // namespace pravo::tfindex
