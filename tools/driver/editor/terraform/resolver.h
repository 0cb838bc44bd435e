// What a name means where it stands. A Shape is anything that names are looked up in: a value, a scope, `var`, the body
// of a block. Hover, navigation and rename look up one name in it; completion lists all.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "ir/schema/index_values.h"
#include "ir/schema/schema.h"
#include "tools/driver/editor/terraform/facts.h"
#include "tools/driver/editor/terraform/project.h"

namespace pravo::driver::editor::terraform {

struct Binding;

struct Shape {
  enum class Kind : uint8_t {
    Value,          // of `type`; `block` describes it, if a schema does
    Expression,     // a value of the type that the compiler infers for `span` of `document`
    List,           // of `element`
    Map,            // of `element`
    Iterator,       // has `key`, and `value`, which is `element`
    Instance,       // has the outputs of `module`
    RemoteState,    // a Value that has `outputs`; its block has the header `span` in `document`
    Scope,          // has `bindings`, and the first names of references in `module`
    Address,        // as Scope, but a module call has the resources and calls inside it
    Declarations,   // has the names of kind `declared` in `module` that follow `prefix`
    ResourceTypes,  // has the types of kind `declared` that `module` uses
    SchemaTypes,    // has those that its providers offer
    Runs,           // has the `run` blocks of `document`
    Body,           // has what `language` and `block` allow, and the variables of `module`
    TypeKeywords,
    Provisioners,
  };

  Shape() = default;
  explicit Shape(Kind k, const Module* m = nullptr, Declared d = Declared::None) : kind(k), declared(d), module(m) {}
  static Shape value(Type type, const SchemaBlock* block = nullptr);
  static Shape holding(Kind kind, Shape element);

  bool is_collection() const { return kind == Kind::List || kind == Kind::Map; }
  // The part that has the outputs of a module or of another state, or null.
  const Shape* outputs() const;
  std::optional<IndexedValues> values_in(std::string_view name) const {
    return values ? values->inside(name) : std::nullopt;
  }

  Kind kind = Kind::Value;
  Declared declared = Declared::None;
  bool expandable = false;  // a Body that may have `dynamic` blocks
  bool in_address = false;  // Declarations that an Address leads to
  bool inferred = false;    // `type` is the compiler's, not that of a declaration or a schema
  bool secret = false;  // a declaration or a schema marks it, so it hides what is inferred for the value it is given
  const Module* module = nullptr;
  // In tests and variable files: the modules that may declare a variable, if `module` does not.
  const Modules* shared_with = nullptr;
  Type type;
  const SchemaBlock* block = nullptr;
  std::optional<IndexedValues> values;  // that the arguments of `block` allow, or those of the elements
  const load::BodySchema* language = nullptr;
  const Document* document = nullptr;
  Span span;
  std::string prefix;
  std::shared_ptr<const Shape> element;
  std::shared_ptr<const Binding> bindings;
};

struct Binding {
  std::string name;
  Span declared;  // empty for `each`, `self` and others that the language binds
  Shape shape;
  std::shared_ptr<const Binding> outer;
};

struct Member {
  std::string name;
  SymbolKind kind = SymbolKind::Attribute;
  Shape shape;
  Symbol symbol;
  // What documents it.
  const SchemaAttribute* attribute = nullptr;
  const SchemaNestedBlock* nested = nullptr;
  std::optional<ValueRule> rule;
  const load::ArgumentRow* argument_row = nullptr;
  const load::BlockRow* block_row = nullptr;
};

// Without facts it resolves symbols only: no schema is read and nothing is compiled.
class Resolver {
 public:
  explicit Resolver(Project& project, Facts* facts = nullptr) : project_(project), facts_(facts) {}

  Project& project() const { return project_; }
  Facts* facts() const { return facts_; }

  Member member(const Shape& owner, const std::string& name);
  std::vector<std::string> members(const Shape& owner);
  // What an index or a loop yields.
  Shape element(const Shape& collection);
  // An Expression becomes a Value.
  Shape known(const Shape& shape);

  // For the `outputs` of another state: the root that declares them, if it is known. Otherwise null.
  const Module* state_writer(const Shape& outputs);

  const ProviderSchema* provider(const Module* module, const std::string& local_name);
  // One instance of a resource. An empty `provider_name` is the one that the type implies.
  Shape resource(const Module* module, Declared mode, const std::string& type, const std::string& provider_name);

  // Of the expression walk in progress, which follows local values and outputs only while it is shallow.
  uint32_t depth = 0;

 private:
  std::vector<std::string> provider_names(const Module* module);
  Member scope_member(const Shape& scope, const std::string& name);
  Member body_member(const Shape& body, const std::string& name);
  Member value_member(const Shape& value, const std::string& name);
  Member declaration(const Shape& owner, Declared kind, const std::string& name);
  Shape shape_of(const Symbol& symbol, bool address);
  Shape follow(const Module& module, const Declaration& argument);

  Project& project_;
  Facts* facts_;
  std::map<const Item*, Shape> followed_;
};

SymbolKind symbol_kind(Declared kind);

std::string implied_provider(const std::string& type);
// `module` may be null.
std::string provider_address(const Module* module, const std::string& local_name);

}  // namespace pravo::driver::editor::terraform
