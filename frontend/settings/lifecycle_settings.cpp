#include "frontend/settings/lifecycle_settings.h"

#include <algorithm>
#include <map>

#include <fnmatch.h>

#include <re2/re2.h>

#include "frontend/settings/settings_schema.h"
#include "frontend/terraform/load/decode.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/preflight.h"

namespace pravo::settings {

namespace {

struct LifecycleSetting {
  std::string pattern;  // without `[*]`
  load::Resource lifecycle;
  bool is_used = false;

  // `*.aws_db_instance.*` is meant for the root's databases too.
  bool matches(const std::string& address) const {
    return ::fnmatch(pattern.c_str(), (pattern.starts_with("*.") ? '.' + address : address).c_str(), 0) == 0;
  }
};

std::optional<LifecycleSetting> read_lifecycle_setting(load::FileContext& context, const load::RawBlock& block) {
  const size_t errors = context.diags.error_count();
  const auto refuse = [&](SourceRange range, std::string_view why) {
    context.diags.emit(range, diag::InvalidPlanSetting, "`lifecycle` block", why);
  };
  LifecycleSetting out{std::string(context.names.text(block.labels[0].id)), {}};
  RE2::GlobalReplace(&out.pattern, R"(\[\*\])", "");
  if (out.pattern.find_first_of("[]?\\") != std::string::npos)
    refuse(block.labels[0].range, "it applies to all instances of a resource, so its address has no keys");
  read_settings_body(context, block.body, kLifecycleSettingBody);
  if (context.diags.error_count() == errors) load::decode_lifecycle(context, block, out.lifecycle);
  if (out.lifecycle.prevent_destroy_if)
    refuse(out.lifecycle.prevent_destroy_if.range(), "`prevent_destroy` must be `true` or `false`");
  return context.diags.error_count() == errors ? std::optional(std::move(out)) : std::nullopt;
}

void add_setting(const load::Resource& setting, load::Resource& resource) {
  if (setting.prevent_destroy_set) {
    resource.prevent_destroy = setting.prevent_destroy;
    resource.prevent_destroy_if = {};
  }
  if (setting.prevent_destroy || !resource.lifecycle_range.valid()) resource.lifecycle_range = setting.lifecycle_range;
  if (setting.ignore_all_changes) resource.ignore_all_setting = setting.ignore_changes_range;
  resource.ignore_settings.append_range(setting.ignore_changes);
}

class LifecycleSettings {
 public:
  LifecycleSettings(load::Configuration& configuration, std::vector<LifecycleSetting>& settings, const Names& names)
      : modules_(configuration.modules), settings_(settings), names_(names) {}

  void apply() { rebuild(visit(0, "")); }
  // All that a setting could have matched. Nothing if a module is not loaded.
  const std::optional<std::vector<std::string>>& addresses() const { return addresses_; }

 private:
  static constexpr uint32_t kNotLoaded = UINT32_MAX;
  // A module as some of its callers see it.
  struct Variant {
    uint32_t module = 0;
    std::vector<std::pair<size_t, size_t>> matches{};  // resource and setting
    std::vector<uint32_t> calls{};                     // their variants
    auto operator<=>(const Variant&) const = default;
  };

  uint32_t visit(uint32_t index, const std::string& prefix) {
    Variant variant{index};
    const load::Module& module = modules_[index];
    for (size_t r = 0; r < module.resources.size(); ++r) {
      const load::Resource& resource = module.resources[r];
      if (resource.mode != load::ResourceMode::Managed) continue;
      std::string address =
          fmt::format("{}{}.{}", prefix, names_.text(resource.type.id), names_.text(resource.name.id));
      for (size_t s = 0; s < settings_.size(); ++s)
        if (settings_[s].matches(address)) {
          variant.matches.emplace_back(r, s);
          settings_[s].is_used = true;
        }
      if (addresses_) addresses_->push_back(std::move(address));
    }
    for (const load::ModuleCall& call : module.calls) {
      const bool is_loaded = call.status == load::ModuleStatus::Loaded;
      if (!is_loaded) addresses_.reset();
      variant.calls.push_back(
          is_loaded ? visit(call.target, fmt::format("{}module.{}.", prefix, names_.text(call.name.id))) : kNotLoaded);
    }
    const auto [at, is_new] = indexes_.try_emplace(std::move(variant), static_cast<uint32_t>(variants_.size()));
    if (is_new) variants_.push_back(&at->first);
    return at->second;
  }

  // Breadth first, so that a module still comes after its first caller.
  void rebuild(uint32_t root) {
    std::deque<load::Module> rebuilt;
    std::vector<uint32_t> order{root};
    std::map<uint32_t, uint32_t> positions{{root, 0}};
    for (size_t i = 0; i < order.size(); ++i) {
      const Variant& variant = *variants_[order[i]];
      load::Module& module = rebuilt.emplace_back(modules_[variant.module]);
      for (const auto& [resource, setting] : variant.matches)
        add_setting(settings_[setting].lifecycle, module.resources[resource]);
      for (size_t c = 0; c < variant.calls.size(); ++c) {
        if (variant.calls[c] == kNotLoaded) continue;
        const auto [at, is_new] = positions.try_emplace(variant.calls[c], static_cast<uint32_t>(order.size()));
        if (is_new) order.push_back(variant.calls[c]);
        module.calls[c].target = at->second;
      }
    }
    modules_ = std::move(rebuilt);
  }

  std::deque<load::Module>& modules_;
  std::vector<LifecycleSetting>& settings_;
  const Names& names_;
  std::map<Variant, uint32_t> indexes_;
  std::vector<const Variant*> variants_;
  std::optional<std::vector<std::string>> addresses_{std::in_place};
};

void report_unused_setting(const LifecycleSetting& setting, const std::vector<std::string>& addresses,
                           Diagnostics& diags) {
  const auto is_inside = [&](const std::string& address) { return address.starts_with(setting.pattern + '.'); };
  const std::string meant = std::ranges::any_of(addresses, is_inside)
                                ? setting.pattern + ".*"
                                : std::string(closest_name(setting.pattern, {addresses.begin(), addresses.end()}));
  diags.emit(setting.lifecycle.lifecycle_range, diag::LifecycleUnmatched, "no resource has this address")
      .help(meant.empty() ? "correct the address, or remove the block" : fmt::format("did you mean `{}`?", meant));
}

}  // namespace

void apply_lifecycle_settings(load::Configuration* configuration, const SourceManager& sources, FileId file,
                              bool is_inherited, Names& names, Diagnostics& diags) {
  const size_t errors = diags.error_count();
  auto tree = std::make_unique<hcl::SyntaxTree>(hcl::parse_native(sources, file, diags));
  if (diags.error_count() > errors) return;
  // The readers of the other blocks report their errors.
  Diagnostics of_file;
  load::FileContext whole{sources, names, of_file, *tree};
  load::FileContext context{sources, names, diags, *tree};
  std::vector<LifecycleSetting> settings;
  for (const load::RawBlock& block : read_top_settings(whole).blocks) {
    if (block.row->name != "lifecycle") continue;
    if (configuration == nullptr)
      diags.emit(block.header, diag::InvalidPlanSetting, "`lifecycle` block", "it is for the Terraform language")
          .help("in a specification, unify the resource or its group with `$lifecycle`");
    else if (std::optional<LifecycleSetting> setting = read_lifecycle_setting(context, block))
      settings.push_back(std::move(*setting));
  }
  if (settings.empty()) return;
  LifecycleSettings applied(*configuration, settings, names);
  applied.apply();
  for (const LifecycleSetting& setting : settings) {
    if (!is_inherited && !setting.is_used && applied.addresses())
      report_unused_setting(setting, *applied.addresses(), diags);
    const load::Resource& lifecycle = setting.lifecycle;
    configuration->computed_sources.push_back(
        fmt::format("lifecycle {} {} {} {}", setting.pattern, lifecycle.prevent_destroy_set, lifecycle.prevent_destroy,
                    lifecycle.ignore_changes_range.valid() ? sources.text(lifecycle.ignore_changes_range) : ""));
  }
  configuration->has_static_evaluation = true;
  configuration->settings_trees.push_back(std::move(tree));
  if (!is_inherited) configuration->own_settings = file;
}

}  // namespace pravo::settings
