#include "frontend/terraform/load/computed_calls.h"

#include <algorithm>
#include <deque>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "frontend/static_inputs.h"
#include "frontend/terraform/load/decode.h"
#include "frontend/terraform/load/version.h"
#include "ir/base/module_source.h"
#include "ir/diagnostics/dialect.h"
#include "ir/diagnostics/load.h"

namespace pravo::load {

namespace {

constexpr unsigned kMaxComputedDepth = 100;
constexpr unsigned kMaxComputedVisits = 50'000;

// A module, and which of its variants.
using VariantId = std::pair<uint32_t, uint32_t>;

// What one call of a variant leads to.
struct CallLink {
  std::string source;
  std::string version;
  bool source_broken = false;
  ModuleStatus status = ModuleStatus::Broken;
  VariantId target;
  bool operator==(const CallLink&) const = default;
};

// The values of an entry of `required_providers`.
struct ProviderLink {
  std::string source;
  std::vector<std::string> version_constraints;
  bool operator==(const ProviderLink&) const = default;
};

struct ModuleVariant {
  std::vector<CallLink> calls;
  std::vector<ProviderLink> providers;
  bool operator==(const ModuleVariant&) const = default;
};

bool is_computed_requirement(const RequiredProvider& required) {
  return required.computed_source || required.computed_version;
}

void set_provider_links(const std::vector<ProviderLink>& links, Module& module) {
  for (size_t i = 0; i < links.size(); ++i) {
    module.required_providers[i].source = links[i].source;
    module.required_providers[i].version_constraints = links[i].version_constraints;
  }
}

CallLink link_of(const ModuleCall& call) {
  return {call.source, call.version, call.source_broken, call.status, {call.target, 0}};
}

bool is_installed_call(const ModuleCall& call) {
  return call.status == ModuleStatus::Loaded && !parse_module_source(call.source).is_local();
}

ModuleCall source_arguments(const ModuleCall& written) {
  ModuleCall call;
  call.name = written.name;
  call.source = written.source;
  call.source_range = written.source_range;
  call.version = written.version;
  call.computed_source = written.computed_source;
  call.computed_version = written.computed_version;
  return call;
}

class ComputedCalls {
 public:
  ComputedCalls(StaticContext& context, CallResolver resolve)
      : context_(context), modules_(context.configuration.modules), resolve_(resolve) {}

  void run(const std::string& root_path) {
    classify_new_modules();
    if (!varies_by_path_[0]) return;
    StaticScope root(context_);
    visit(0, root, root_path, 0);
    if (!used_values_ && !gave_up_ &&
        std::ranges::all_of(variants_, [](const auto& known) { return known.size() < 2; }))
      return;
    context_.configuration.has_static_evaluation = true;
    rebuild_modules();
  }

 private:
  // Only a module at or above a computed or remote call, a computed requirement or a `const` variable is visited once
  // for each path of calls.
  void classify_new_modules() {
    const size_t first = varies_by_path_.size();
    varies_by_path_.resize(modules_.size());
    variants_.resize(modules_.size());
    for (size_t i = first; i < modules_.size(); ++i) {
      has_const_.push_back(std::ranges::any_of(modules_[i].variables, &Variable::is_const));
      varies_by_path_[i] = std::ranges::any_of(modules_[i].required_providers, is_computed_requirement);
    }
    auto varies = [&](const ModuleCall& call) {
      return call.computed_source || call.computed_version || is_installed_call(call) ||
             (call.status == ModuleStatus::Loaded && (varies_by_path_[call.target] || has_const_[call.target]));
    };
    for (bool changed = true; changed;) {
      changed = false;
      for (size_t i = modules_.size(); i-- > first;)
        if (!varies_by_path_[i] && std::ranges::any_of(modules_[i].calls, varies)) changed = varies_by_path_[i] = true;
    }
  }

  // Returns the variant of the module that has the calls of this scope.
  uint32_t visit(uint32_t module, StaticScope& scope, const std::string& path, unsigned depth) {
    ModuleVariant variant;
    for (const RequiredProvider& required : modules_[module].required_providers)
      variant.providers.push_back(link_provider(required, scope, path));
    variant.calls.reserve(modules_[module].calls.size());
    for (const ModuleCall& call : modules_[module].calls) {
      const std::string inner = fmt::format("{}{}{}", path, path.empty() ? "" : ".", context_.names.text(call.name.id));
      CallLink link = call.computed_source || call.computed_version ? compute(module, call, scope, inner)
                                                                    : link_along(module, call, inner);
      if (link.status == ModuleStatus::Loaded) enter(call, link, scope, inner, depth + 1);
      variant.calls.push_back(std::move(link));
    }
    std::vector<ModuleVariant>& known = variants_[module];
    const auto index = static_cast<size_t>(std::ranges::find(known, variant) - known.begin());
    if (index == known.size()) known.push_back(std::move(variant));
    return static_cast<uint32_t>(index);
  }

  void enter(const ModuleCall& call, CallLink& link, StaticScope& caller, const std::string& path, unsigned depth) {
    const uint32_t target = link.target.first;
    if (has_const_[target]) check_const_arguments(call, modules_[target], caller);
    if (!varies_by_path_[target]) return;
    if (!gave_up_ && (depth > kMaxComputedDepth || ++visits_ > kMaxComputedVisits)) {
      gave_up_ = true;
      if (depth > kMaxComputedDepth)
        context_.diags.emit(call.source_range, diag::ModuleCycle, modules_[target].directory);
      else
        context_.diags.emit(call.header, diag::ModuleTreeTooLarge, kMaxComputedVisits,
                            "calls that need values to load");
    }
    if (gave_up_) {
      link.status = ModuleStatus::Broken;
      return;
    }
    StaticScope scope(caller, call, modules_[target]);
    link.target.second = visit(target, scope, path, depth);
  }

  void check_const_arguments(const ModuleCall& call, const Module& target, StaticScope& caller) {
    used_values_ = true;
    for (const Variable& variable : target.variables) {
      const Attribute* argument = variable.is_const ? call.arguments.find(variable.name.id) : nullptr;
      if (argument == nullptr || !is_computed(context_.sources, argument->value)) continue;
      // Lowering reports what fails, and a value that is missing matters only where it is used.
      const StaticGap gap = caller.evaluate(argument->value).gap;
      if (gap.kind != StaticGap::Kind::Dynamic) continue;
      context_.diags
          .emit(argument->value.range(), diag::NotStatic,
                fmt::format("the value of `const` variable `{}`", context_.names.text(variable.name.id)), gap.text)
          .note(variable.const_range, "declared `const` here");
    }
  }

  CallLink compute(uint32_t caller, const ModuleCall& written, StaticScope& scope, const std::string& path) {
    used_values_ = true;
    ModuleCall call = source_arguments(written);
    Diagnostics faults;
    const std::string owner = fmt::format("module `{}`", path);
    if (call.computed_source) call.source = compute_text(call.computed_source, "source", owner, scope, faults);
    if (call.computed_version) call.version = compute_text(call.computed_version, "version", owner, scope, faults);
    if (faults.empty() && !written.source_broken) {
      if (!call.version.empty() && !parse_version_constraints(call.version))
        faults.emit(written.version_range, diag::InvalidVersionConstraint, load::quoted(call.version));
      check_module_source(call.source, !call.version.empty(), call.source_range, faults);
    }
    if (!faults.empty() || written.source_broken) return without_source(faults);
    context_.configuration.computed_sources.push_back(fmt::format("{}={}", path, call.source));
    return resolve_link(caller, std::move(call), path);
  }

  ProviderLink link_provider(const RequiredProvider& required, StaticScope& scope, const std::string& path) {
    ProviderLink link{required.source, required.version_constraints};
    if (!is_computed_requirement(required)) return link;
    used_values_ = true;
    const std::string owner = fmt::format("provider `{}`", context_.names.text(required.local_name.id));
    if (const Expr expr = required.computed_source) {
      Diagnostics faults;
      std::string source = compute_text(expr, "source", owner, scope, faults);
      if (faults.empty())
        source = decode_provider_source(source, context_.options.dialect.dialect, expr.range(), faults);
      if (faults.empty()) link.source = std::move(source);
      report_faults(faults, "the default source is assumed");
      context_.configuration.computed_sources.push_back(fmt::format("{} {}={}", path, owner, link.source));
    }
    if (const Expr expr = required.computed_version) {
      Diagnostics faults;
      std::string version = compute_text(expr, "version", owner, scope, faults);
      link.version_constraints.clear();
      if (!version.empty() && check_provider_version(version, expr.range(), faults))
        link.version_constraints.push_back(std::move(version));
      report_faults(faults, "the constraint is not checked");
    }
    return link;
  }

  // Each installation has its own `path.module`, and may have its own version.
  CallLink link_along(uint32_t caller, const ModuleCall& call, const std::string& path) {
    return is_installed_call(call) ? resolve_link(caller, source_arguments(call), path) : link_of(call);
  }

  CallLink resolve_link(uint32_t caller, ModuleCall call, const std::string& path) {
    resolve_(caller, call, path);
    classify_new_modules();
    return link_of(call);
  }

  // Empty for a null version, and after a fault.
  static std::string compute_text(Expr expr, std::string_view argument, const std::string& owner, StaticScope& scope,
                                  Diagnostics& faults) {
    const std::optional<Value> value = scope.require(expr, fmt::format("the {} of {}", argument, owner), faults);
    if (!value || (value->is_null() && argument == "version")) return {};
    const Result<Value> text = convert(*value, Type::string());
    if (text.ok() && !text->is_null()) return std::string(text->as_string());
    faults.emit(expr.range(), diag::UnsuitableValue, "a string");
    return {};
  }

  // A command that does not need the module treats it as one that is not installed.
  CallLink without_source(const Diagnostics& faults) {
    const bool broken =
        faults.empty() || report_faults(faults, "the module is not checked and its outputs are unknown");
    return {"", "", broken, broken ? ModuleStatus::Broken : ModuleStatus::NotInstalled, {UINT32_MAX, 0}};
  }

  // Returns whether one is an error. A missing value is a warning with its `consequence`, unless the command needs it.
  bool report_faults(const Diagnostics& faults, std::string_view consequence) {
    const bool required = context_.options.statics != nullptr && context_.options.statics->needs_values;
    bool broken = false;
    for (Diagnostic fault : faults.all()) {
      if (fault.kind == diag::StaticValueMissing.kind && !required) {
        fault.severity = Severity::Warning;
        fault.message += fmt::format(", so {}", consequence);
      } else {
        broken = true;
      }
      context_.diags.add(std::move(fault));
    }
    return broken;
  }

  // Breadth first, as they were loaded, so that a module still comes after its first caller.
  void rebuild_modules() {
    std::deque<Module> rebuilt;
    std::vector<VariantId> order{{0, 0}};
    std::map<VariantId, uint32_t> indexes{{order.front(), 0}};
    for (size_t i = 0; i < order.size(); ++i) {
      const VariantId id = order[i];
      const std::vector<ModuleVariant>& variants = variants_[id.first];
      const bool is_shared = variants.size() > 1;
      Module& module =
          is_shared ? rebuilt.emplace_back(modules_[id.first]) : rebuilt.emplace_back(std::move(modules_[id.first]));
      if (!variants.empty()) set_provider_links(variants[id.second].providers, module);
      for (size_t c = 0; c < module.calls.size(); ++c) {
        ModuleCall& call = module.calls[c];
        CallLink link = variants.empty() ? link_of(call) : variants[id.second].calls[c];
        call.source = std::move(link.source);
        call.version = std::move(link.version);
        call.source_broken = link.source_broken;
        call.status = link.status;
        call.target = UINT32_MAX;
        if (link.status != ModuleStatus::Loaded) continue;
        const auto [at, fresh] = indexes.try_emplace(link.target, static_cast<uint32_t>(order.size()));
        if (fresh) order.push_back(link.target);
        call.target = at->second;
      }
    }
    modules_ = std::move(rebuilt);
  }

  StaticContext& context_;
  std::deque<Module>& modules_;
  CallResolver resolve_;
  std::vector<bool> varies_by_path_;  // by module, as are the next two
  std::vector<bool> has_const_;
  std::vector<std::vector<ModuleVariant>> variants_;
  unsigned visits_ = 0;
  bool gave_up_ = false;
  bool used_values_ = false;
};

}  // namespace

std::vector<Expr> Module::computed_selections() const {
  std::vector<Expr> out;
  const auto add = [&](const auto& block) {
    if (block.computed_source) out.push_back(block.computed_source);
    if (block.computed_version) out.push_back(block.computed_version);
  };
  std::ranges::for_each(calls, add);
  std::ranges::for_each(required_providers, add);
  return out;
}

void resolve_computed_calls(StaticContext& context, const std::string& root_path, CallResolver resolve) {
  ComputedCalls(context, resolve).run(root_path);
}

}  // namespace pravo::load
