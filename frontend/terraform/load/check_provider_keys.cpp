// References to providers with `for_each`.
#include <algorithm>
#include <cctype>
#include <string>

#include <fmt/format.h>

#include "frontend/terraform/load/checks.h"
#include "frontend/terraform/load/static_expr.h"
#include "ir/diagnostics/load.h"

namespace pravo::load {

namespace {

class ProviderKeyCheck {
 public:
  ProviderKeyCheck(const Module& module, const SourceManager& sources, const Names& names, Diagnostics& diags)
      : module_(module), sources_(sources), names_(names), diags_(diags) {
    for (const ProviderConfig& provider : module.providers)
      if (provider.for_each) repeated_.push_back(&provider);
  }

  void check() {
    for (const Resource& resource : module_.resources)
      if (resource.provider)
        check(*resource.provider, resource.mode == ResourceMode::Managed ? resource.for_each : Expr());
    for (const Import& import : module_.imports)
      if (import.provider) check(*import.provider, {});
    for (const ModuleCall& call : module_.calls)
      for (const auto& [inner, outer] : call.providers) check(outer, call.for_each);
  }

 private:
  // `for_each` is that of the referring block, if it has objects to destroy.
  void check(const ProviderRef& ref, Expr for_each) {
    if (!ref.alias.valid() || (repeated_.empty() && !ref.key)) return;
    const auto block = std::ranges::find_if(repeated_, [&](const ProviderConfig* provider) {
      return provider->local_name.id == ref.local_name.id && provider->alias.id == ref.alias.id;
    });
    const std::string name = fmt::format("{}.{}", names_.text(ref.local_name.id), names_.text(ref.alias.id));
    if (block == repeated_.end()) {
      if (ref.key) diags_.emit(ref.key.range(), diag::UnexpectedProviderKey, name);
    } else if (!ref.key) {
      diags_.emit(ref.range, diag::MissingProviderKey, name).note((*block)->for_each.range(), "`for_each` is set here");
    } else if (for_each && is_same_variable_expression(for_each, (*block)->for_each)) {
      diags_.emit(for_each.range(), diag::SameForEachAsProvider, name)
          .note((*block)->for_each.range(), "the provider's `for_each` is here");
    }
  }

  // Two equal constants can be edited one after the other.
  bool is_same_variable_expression(Expr a, Expr b) const {
    bool has_reference = false;
    each_reference(sources_, a, [&](const Reference&) { has_reference = true; });
    return has_reference && without_spaces(a) == without_spaces(b);
  }

  std::string without_spaces(Expr expr) const {
    std::string text(sources_.text(expr.range()));
    std::erase_if(text, [](unsigned char c) { return std::isspace(c) != 0; });
    return text;
  }

  const Module& module_;
  const SourceManager& sources_;
  const Names& names_;
  Diagnostics& diags_;
  std::vector<const ProviderConfig*> repeated_;
};

}  // namespace

void check_provider_keys(const Configuration& configuration, const SourceManager& sources, const Names& names,
                         Diagnostics& diags) {
  for (const Module& module : configuration.modules) ProviderKeyCheck(module, sources, names, diags).check();
}

}  // namespace pravo::load
