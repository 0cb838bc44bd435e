#include <unordered_map>

#include "frontend/terraform/load/checks.h"
#include "frontend/terraform/load/target.h"
#include "ir/diagnostics/load.h"

#include <llvm/ADT/DenseMap.h>

namespace pravo::load {

namespace {

class RefactoringCheck {
 public:
  RefactoringCheck(const Configuration& configuration, const SourceManager& sources, const Names& names,
                   Diagnostics& diags)
      : configuration_(configuration), sources_(sources), names_(names), diags_(diags) {}

  void check() {
    for (uint32_t i = 0; i < configuration_.modules.size(); ++i) {
      check_imports(i);
      for (const Moved& moved : configuration_.modules[i].moved) check_moved(i, moved);
      for (const Removed& removed : configuration_.modules[i].removed) check_removed(i, removed);
    }
  }

 private:
  // What an address leads to.
  struct Found {
    enum class State : uint8_t {
      Declared,
      Missing,
      Unknown,  // behind a module that is not there
    } state = State::Missing;
    SourceRange header;
    std::optional<ProviderRef> provider;  // of a resource
    bool repeats = false;                 // the resource or module has count or for_each
    bool inside = false;                  // it lies in a module that has
    bool in_root = false;
  };

  std::optional<Target> target(Expr expr) { return target_of(sources_, expr); }

  const ModuleCall* find_call(uint32_t module, NameId name) {
    auto& index = calls_[module];
    const auto& calls = configuration_.modules[module].calls;
    if (index.empty())
      for (size_t i = 0; i < calls.size(); ++i) index.try_emplace(calls[i].name.id.index, i);
    auto at = index.find(name.index);
    return at == index.end() ? nullptr : &calls[at->second];
  }

  const Resource* find_resource(uint32_t module, ResourceMode mode, NameId type, NameId name) {
    auto& index = resources_[module];
    const auto& resources = configuration_.modules[module].resources;
    auto key = [](ResourceMode m, NameId t, NameId n) {
      return std::pair<uint64_t, uint32_t>{(uint64_t{t.index} << 32) | n.index, static_cast<uint32_t>(m)};
    };
    if (index.empty())
      for (size_t i = 0; i < resources.size(); ++i)
        index.try_emplace(key(resources[i].mode, resources[i].type.id, resources[i].name.id), i);
    auto at = index.find(key(mode, type, name));
    return at == index.end() ? nullptr : &resources[at->second];
  }

  Found find(uint32_t module, const Target& target) {
    Found found;
    found.in_root = target.modules.empty();
    for (const Target::Step& step : target.modules) {
      NameId name = names_.find(step.name);
      const ModuleCall* call = name.valid() ? find_call(module, name) : nullptr;
      if (call == nullptr) return found;
      found.inside |= found.repeats;
      found.header = call->header;
      found.repeats = call->count.valid() || call->for_each.valid();
      if (call->status != ModuleStatus::Loaded) {
        // The call itself is known; only what is inside it is not.
        found.state =
            !target.resource && &step == &target.modules.back() ? Found::State::Declared : Found::State::Unknown;
        return found;
      }
      module = call->target;
    }
    if (!target.resource) {
      found.state = Found::State::Declared;
      return found;
    }
    NameId type = names_.find(target.type);
    NameId name = names_.find(target.name.name);
    if (!type.valid() || !name.valid()) return found;
    const Resource* resource = find_resource(module, target.mode, type, name);
    if (resource == nullptr) return found;
    found.state = Found::State::Declared;
    found.inside |= found.repeats;
    found.header = resource->header;
    found.provider = resource->provider;
    found.repeats = resource->count.valid() || resource->for_each.valid();
    return found;
  }

  // Generated configuration repeats the resource's argument in the `import` block.
  static bool is_same_provider(const std::optional<ProviderRef>& of_resource, const ProviderRef& of_import) {
    return of_resource && of_resource->local_name.id == of_import.local_name.id &&
           of_resource->alias.id == of_import.alias.id;
  }

  void check_imports(uint32_t module) {
    std::unordered_map<std::string, SourceRange> seen;
    for (const Import& import : configuration_.modules[module].imports) {
      auto to = target(import.to);
      if (!to) continue;
      if (!import.for_each) {
        auto [first, fresh] = seen.try_emplace(to->text(), import.header);
        if (!fresh)
          diags_.emit(import.to.range(), diag::DuplicateImport, to->text()).note(first->second, "first imported here");
      }
      Found found = find(module, *to);
      // The configuration of a resource in the root module can be generated; no other one's.
      if (found.state == Found::State::Missing && module != 0)
        diags_.emit(import.to.range(), diag::ImportOutsideRoot, to->text());
      else if (found.state == Found::State::Missing && !found.in_root)
        diags_.emit(import.to.range(), diag::ImportTargetMissing, to->text());
      if (found.state == Found::State::Declared && import.provider &&
          !is_same_provider(found.provider, *import.provider))
        diags_.emit(import.provider_range, diag::ImportProvider).note(found.header, "declared here");
    }
  }

  // What is moved or removed must not be declared any more. `plan` refuses it, `validate` does not. Whether single
  // instances are still there, only their evaluation tells.
  void check_moved(uint32_t module, const Moved& moved) {
    auto from = target(moved.from);
    auto to = target(moved.to);
    if (!from || !to || has_key(*from) || from->text() == to->text()) return;
    Found found = find(module, *from);
    // Without a key, what goes to one instance of several is the only instance of before, and a module is the only one.
    const bool whole = !ends_with_key(*to);
    if (found.state == Found::State::Declared && !found.inside && (whole || !found.repeats))
      diags_.emit(moved.header, diag::MovedStillDeclared, from->text())
          .note(found.header, "declared here")
          .note(moved.to.range(), "it moves to `" + to->text() + "`");
  }

  void check_removed(uint32_t module, const Removed& removed) {
    auto from = target(removed.from);
    if (!from) return;
    Found found = find(module, *from);
    if (found.state == Found::State::Declared)
      diags_.emit(removed.header, diag::RemovedStillDeclared, from->text()).note(found.header, "declared here");
  }

  static bool has_key(const Target& target) {
    for (const Target::Step& step : target.modules)
      if (step.key) return true;
    return target.resource && target.name.key.has_value();
  }

  static bool ends_with_key(const Target& target) {
    return (target.resource ? target.name : target.modules.back()).key.has_value();
  }

  const Configuration& configuration_;
  const SourceManager& sources_;
  const Names& names_;
  Diagnostics& diags_;
  std::unordered_map<uint32_t, llvm::DenseMap<uint32_t, size_t>> calls_;
  std::unordered_map<uint32_t, llvm::DenseMap<std::pair<uint64_t, uint32_t>, size_t>> resources_;
};

}  // namespace

void check_refactoring(const Configuration& configuration, const SourceManager& sources, const Names& names,
                       Diagnostics& diags) {
  RefactoringCheck(configuration, sources, names, diags).check();
}

}  // namespace pravo::load
