#include "frontend/terraform/query/relevant_attributes.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <unordered_map>
#include <unordered_set>

#include <fmt/format.h>

#include "frontend/terraform/load/static_expr.h"
#include "frontend/terraform/lower/scope.h"
#include "ir/program/address.h"

namespace pravo::query {

namespace {

using load::Reference;
using load::ReferenceStep;
using Steps = std::span<const ReferenceStep>;

// What a module declares, by name.
struct Declared {
  explicit Declared(const load::Module& m) : module(m), names(m) {
    for (const load::Output& output : m.outputs) outputs.emplace(output.name.id.index, &output);
  }
  const load::Module& module;
  lower::Declarations names;
  std::unordered_map<uint32_t, const load::Output*> outputs;
};

// A module instance, as far as references name it: without a key where they mean all instances of a call.
struct ModuleScope {
  const Declared& declared;
  const ModuleScope* parent;
  const load::ModuleCall* call;
  ModulePath path;
};

InstanceKey key_of(const ReferenceStep& step) {
  uint64_t number = 0;
  if (step.kind == ReferenceStep::Kind::NumberKey) {
    std::from_chars(step.text.data(), step.text.data() + step.text.size(), number);
    return InstanceKey::at(number);
  }
  return InstanceKey::named(step.text);
}

bool is_key(const ReferenceStep& step) {
  return step.kind == ReferenceStep::Kind::NumberKey || step.kind == ReferenceStep::Kind::StringKey;
}

Path path_of(Steps steps) {
  Path path;
  for (const ReferenceStep& step : steps) {
    if (step.kind == ReferenceStep::Kind::NumberKey)
      path.push_back(PathStep::at(key_of(step).number));
    else if (step.kind == ReferenceStep::Kind::StringKey)
      path.push_back(PathStep::key(Str(step.text)));
    else
      path.push_back(PathStep::attribute(Str(step.text)));
  }
  return path;
}

class References {
 public:
  explicit References(const Loaded& loaded)
      : configuration_(loaded.configuration), sources_(loaded.sources), names_(loaded.names), schema_(loaded.schema) {
    scopes_.emplace("", ModuleScope{declared(0), nullptr, nullptr, {}});
  }

  const Schema* resource_schema(std::string_view provider, ResourceMode mode, std::string_view type) const {
    const ProviderSchema* found = schema_(provider);
    return found == nullptr ? nullptr
                            : (mode == ResourceMode::Data ? found->data_sources : found->resources).find(type);
  }

  void changed_resource(const ResourceAddress& address) {
    const ModuleScope* scope = scope_at(*address.module);
    if (scope == nullptr) return;
    const auto mode = address.mode == ResourceMode::Data ? load::ResourceMode::Data : load::ResourceMode::Managed;
    if (const load::Resource* resource = find_resource(*scope, mode, address.type, address.name))
      follow_resource(*scope, *resource, {});
  }
  void changed_output(const ModulePath& module, std::string_view name) {
    if (const ModuleScope* scope = scope_at(module)) follow_output(*scope, name);
  }

  std::vector<RelevantAttribute> take() {
    while (!todo_.empty()) {
      Pending next = std::move(todo_.back());
      todo_.pop_back();
      follow(next);
    }
    std::vector<RelevantAttribute> out;
    for (auto& [name, attribute] : found_) out.push_back(std::move(attribute));
    return out;
  }

 private:
  struct Pending {
    const ModuleScope* scope;
    const load::Resource* resource;  // whose `each` and `count` it may name; null: nobody's
    std::string root;
    std::vector<ReferenceStep> steps;
  };

  const ModuleScope* scope_at(const ModulePath& path) {
    const ModuleScope* scope = &scopes_.at("");
    for (const ModulePath::Step& step : path.steps()) {
      if (scope == nullptr) return nullptr;
      scope = called(*scope, step.name, step.key);
    }
    return scope;
  }

  const Declared& declared(uint32_t module) {
    return declared_.try_emplace(module, configuration_.modules[module]).first->second;
  }

  // The instance of a module that a call makes; null where the configuration has none.
  const ModuleScope* called(const ModuleScope& scope, std::string_view name, const InstanceKey& key) {
    ModulePath path = scope.path.child(name, key);
    if (auto known = scopes_.find(path.text()); known != scopes_.end()) return &known->second;
    std::optional<uint32_t> index = scope.declared.names.call(names_.intern(name));
    if (!index) return nullptr;
    const load::ModuleCall& call = scope.declared.module.calls[*index];
    if (call.status != load::ModuleStatus::Loaded) return nullptr;
    std::string text = path.text();
    return &scopes_.emplace(std::move(text), ModuleScope{declared(call.target), &scope, &call, std::move(path)})
                .first->second;
  }

  const load::Resource* find_resource(const ModuleScope& scope, load::ResourceMode mode, std::string_view type,
                                      std::string_view name) {
    auto index = scope.declared.names.resource(mode, names_.intern(type), names_.intern(name));
    return index ? &scope.declared.module.resources[*index] : nullptr;
  }

  // --- what an expression refers to

  void add(load::Expr expr, const ModuleScope& scope, const load::Resource* resource,
           const std::vector<std::string_view>& iterators = {}) {
    if (!expr) return;
    load::each_reference(sources_, expr, [&](const Reference& reference) {
      if (std::find(iterators.begin(), iterators.end(), reference.root) != iterators.end()) return;
      add(reference, scope, resource);
    });
  }

  void add(const Reference& reference, const ModuleScope& scope, const load::Resource* resource) {
    const bool repetition = reference.root == "each" || reference.root == "count";
    if (repetition && resource == nullptr) return;
    std::string key =
        fmt::format("{}\n{}\n{}", scope.path.text(), static_cast<const void*>(repetition ? resource : nullptr),
                    sources_.text(reference.range));
    if (!seen_.insert(std::move(key)).second) return;
    todo_.push_back({&scope,
                     repetition ? resource : nullptr,
                     std::string(reference.root),
                     {reference.steps.begin(), reference.steps.end()}});
  }

  // All that a body refers to, as far as the schema knows it.
  void add_body(const load::Body& body, const SchemaBlock& schema, const ModuleScope& scope,
                const load::Resource& resource, std::vector<std::string_view>& iterators) {
    for (const load::Attribute& attribute : body.attributes) {
      std::string_view name = names_.text(attribute.name.id);
      if (schema.attribute(name) != nullptr || schema.block(name) != nullptr)
        add(attribute.value, scope, &resource, iterators);
    }
    for (const load::Block& block : body.blocks) {
      std::string_view name = names_.text(block.type.id);
      if (name == "dynamic" && !block.labels.empty()) {
        add_dynamic(block, schema, scope, resource, iterators);
      } else if (const SchemaNestedBlock* nested = schema.block(name)) {
        add_body(block.body, nested->block, scope, resource, iterators);
      } else if (schema.attribute(name) != nullptr) {
        // A list of objects that is written as blocks.
        for (const load::Attribute& attribute : block.body.attributes)
          add(attribute.value, scope, &resource, iterators);
      }
    }
  }

  void add_dynamic(const load::Block& block, const SchemaBlock& schema, const ModuleScope& scope,
                   const load::Resource& resource, std::vector<std::string_view>& iterators) {
    std::string_view type = names_.text(block.labels.front().id);
    const SchemaNestedBlock* nested = schema.block(type);
    if (nested == nullptr) return;
    std::string_view iterator = type;
    for (const load::Attribute& attribute : block.body.attributes) {
      if (names_.text(attribute.name.id) == "iterator")
        iterator = load::as_keyword(sources_, attribute.value).value_or(type);
      else
        add(attribute.value, scope, &resource, iterators);
    }
    iterators.push_back(iterator);
    for (const load::Block& content : block.body.blocks)
      add_body(content.body, nested->block, scope, resource, iterators);
    iterators.pop_back();
  }

  // --- what a reference leads to

  void follow(const Pending& at) {
    const ModuleScope& scope = *at.scope;
    Steps steps(at.steps);
    if (at.root == "each" || at.root == "count") {
      add(at.resource->count ? at.resource->count : at.resource->for_each, scope, nullptr);
    } else if (at.root == "var") {
      if (steps.empty() || scope.call == nullptr) return;
      for (const load::Attribute& argument : scope.call->arguments.attributes)
        if (names_.text(argument.name.id) == steps[0].text) add(argument.value, *scope.parent, nullptr);
    } else if (at.root == "local") {
      if (steps.empty()) return;
      if (auto local = scope.declared.names.local(names_.intern(steps[0].text)))
        add(scope.declared.module.locals[*local].value, scope, nullptr);
    } else if (at.root == "module") {
      follow_module(scope, steps);
    } else if (at.root != "path" && at.root != "terraform" && at.root != "tofu" && at.root != "self") {
      follow_object(scope, at.root, steps);
    }
  }

  void follow_module(const ModuleScope& scope, Steps steps) {
    if (steps.empty()) return;
    const bool keyed = steps.size() > 1 && is_key(steps[1]);
    const ModuleScope* module = called(scope, steps[0].text, keyed ? key_of(steps[1]) : InstanceKey::none());
    if (module == nullptr) return;
    steps = steps.subspan(keyed ? 2 : 1);
    if (!steps.empty()) return follow_output(*module, steps[0].text);
    for (const load::Output& output : module->declared.module.outputs) add(output.value, *module, nullptr);
  }

  void follow_output(const ModuleScope& scope, std::string_view name) {
    auto output = scope.declared.outputs.find(names_.intern(name).index);
    if (output != scope.declared.outputs.end()) add(output->second->value, scope, nullptr);
  }

  void follow_object(const ModuleScope& scope, std::string_view root, Steps steps) {
    load::ResourceMode mode = load::ResourceMode::Managed;
    std::string type(root);
    if (root == "data" || root == "ephemeral" || root == "resource") {
      if (steps.empty()) return;
      if (root == "data") mode = load::ResourceMode::Data;
      if (root == "ephemeral") mode = load::ResourceMode::Ephemeral;
      type = steps[0].text;
      steps = steps.subspan(1);
    }
    if (steps.empty()) return;
    const std::string& name = steps[0].text;
    steps = steps.subspan(1);
    std::string address = scope.path.is_root() ? std::string() : scope.path.text() + ".";
    if (mode == load::ResourceMode::Data) address += "data.";
    if (mode == load::ResourceMode::Ephemeral) address += "ephemeral.";
    address += fmt::format("{}.{}", type, name);
    if (!steps.empty() && is_key(steps[0])) {
      address += key_of(steps[0]).to_string();
      steps = steps.subspan(1);
    }
    std::string key = address;
    for (const ReferenceStep& step : steps) key += fmt::format("\n{}{}", is_key(step) ? "[" : ".", step.text);
    found_.try_emplace(std::move(key), RelevantAttribute{std::move(address), path_of(steps)});
    if (const load::Resource* resource = find_resource(scope, mode, type, name))
      follow_resource(scope, *resource, steps);
  }

  // What a part of a resource is configured with: one argument, or everything where the steps lead to no argument.
  // Terraform does not tell repeated blocks apart, and takes no step into them.
  void follow_resource(const ModuleScope& scope, const load::Resource& resource, Steps steps) {
    std::string_view type = names_.text(resource.type.id);
    std::string_view local_name =
        resource.provider ? names_.text(resource.provider->local_name.id) : type.substr(0, type.find('_'));
    const ResourceMode mode = resource.mode == load::ResourceMode::Data ? ResourceMode::Data : ResourceMode::Managed;
    const Schema* schema =
        resource.mode == load::ResourceMode::Ephemeral
            ? nullptr
            : resource_schema(scope.declared.module.provider_address(local_name, names_), mode, type);
    if (schema == nullptr) return;
    const load::Body* body = &resource.config;
    const SchemaBlock* block = &schema->block;
    for (const ReferenceStep& step : steps) {
      if (block->attribute(step.text) != nullptr) {
        for (const load::Attribute& argument : body->attributes)
          if (names_.text(argument.name.id) == step.text) add(argument.value, scope, &resource);
        return;
      }
      const SchemaNestedBlock* nested = block->block(step.text);
      if (nested == nullptr) return;
      if (nested->nesting != NestingMode::Single && nested->nesting != NestingMode::Group) continue;
      auto written = std::find_if(body->blocks.begin(), body->blocks.end(),
                                  [&](const load::Block& b) { return names_.text(b.type.id) == step.text; });
      if (written == body->blocks.end()) return;
      body = &written->body;
      block = &nested->block;
    }
    std::vector<std::string_view> iterators;
    add_body(*body, *block, scope, resource, iterators);
  }

  const load::Configuration& configuration_;
  const SourceManager& sources_;
  Names& names_;
  const decltype(Loaded::schema)& schema_;
  std::unordered_map<uint32_t, Declared> declared_;      // by module
  std::unordered_map<std::string, ModuleScope> scopes_;  // by address; they stay where they are
  std::unordered_set<std::string> seen_;
  std::vector<Pending> todo_;
  std::map<std::string, RelevantAttribute> found_;  // by address and steps
};

}  // namespace

std::vector<RelevantAttribute> relevant_attributes(const Loaded& loaded, const Changed& changed) {
  References references(loaded);
  for (const ResourceAddress& resource : changed.resources) references.changed_resource(resource);
  for (const auto& [module, name] : changed.outputs) references.changed_output(module, name);
  return references.take();
}

}  // namespace pravo::query
