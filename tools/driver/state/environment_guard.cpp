#include "tools/driver/state/environment_guard.h"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>
#include <re2/re2.h>

#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/repository.h"
#include "ir/program/target.h"
#include "ir/value/json_codec.h"
#include "runtime/backend/kinds/kinds.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/settings_backend.h"
#include "tools/driver/state/remote_backend.h"

namespace pravo::driver {

namespace {

std::string environment_title(const RootEnvironment& environment) {
  return environment.name.empty() ? "`pravoc.hcl`" : fmt::format("environment `{}`", environment.name);
}

void report_no_selection(const std::vector<RootEnvironment>& all, const std::string& name, Diagnostics& diags) {
  std::vector<std::string> known;
  for (const RootEnvironment& one : all)
    if (!one.name.empty()) known.push_back(one.name);
  diags
      .emit({}, diag::EnvironmentNotSelected,
            name.empty() ? "this root has several environments"
                         : fmt::format("this root has no environment `{}`", printable(name)))
      .help(known.empty() ? "it has none; omit `-environment`, or run `pravoc discover` at the top of the repository"
                          : fmt::format("pass `-environment=NAME` with one of `{}`", fmt::join(known, "`, `")));
}

class EnvironmentGuard {
 public:
  EnvironmentGuard(Compilation& c, const RootEnvironment& selected, Diagnostics& diags)
      : c_(c),
        selected_(selected),
        diags_(diags),
        block_(find_remote_block(c, ignored_)),
        tag_(workspace_tag(c, ignored_)) {}

  void check_alone() {
    const std::string workspace = selected_.fixed_workspace(tag_);
    if (const std::string forced = c_.environment.get("TF_WORKSPACE");
        !forced.empty() && !workspace.empty() && forced != workspace)
      refuse(fmt::format("has the workspace `{}`, but TF_WORKSPACE is `{}`", workspace, printable(forced)),
             "unset TF_WORKSPACE");
    if (!tag_.empty() && !selected_.name.empty() && (workspace.empty() || !selected_.workspace.empty()))
      refuse(fmt::format("must select its workspace with the tag `{}`", tag_), "set it in `tags`, and no `workspace`");
    for (const std::string& own : selected_.tags)
      for (const std::string& given : c_.tags)
        if (given != own && variable_name(given) == variable_name(own))
          refuse(fmt::format("gives the tag `{}` another value", printable(variable_name(own))), "omit this `-t`");
    if (selected_.sets_backend() && !block_ && !ignored_.has_errors() && terraform_backend() == nullptr &&
        !c_.diags.has_errors())
      refuse("has backend settings, but this root has no `backend` block", "add the block, which may be empty");
  }

  void check_against(const RootEnvironment& other, const std::vector<frontend::VarArgument>& variables) {
    for (const frontend::VarArgument& given : variables)
      if (given.is_file && has_file(other, given.text) && !has_file(selected_, given.text))
        refuse(fmt::format("is selected, but `{}` belongs to `{}`", printable(given.text), other.name),
               "omit this `-var-file`");
    // Its variables may select the state.
    if (terraform_backend() != nullptr && !terraform_backend()->computed.empty()) return;
    if (!ignored_.has_errors() && other.fixed_workspace(tag_) == selected_.fixed_workspace(tag_) &&
        place_of(other) == place_of(selected_))
      refuse(fmt::format("would share its state with `{}`", other.name),
             "give each its own `workspace`, or its own state in `backend` or `backend_files` of a `roots` block");
  }

 private:
  const load::Backend* terraform_backend() const {
    if (!has_terraform_blocks(c_)) return nullptr;
    const std::optional<load::Backend>& backend = c_.terraform().root().backend;
    return backend ? &*backend : nullptr;
  }

  // The settings that can tell two states apart. A role, a region or a lock table cannot.
  std::string place_of(const RootEnvironment& environment) {
    static const RE2 kNames(
        "address|bucket|config_(context.*|path.*)|conn_str|container_name|datacenter|.*endpoints?|host|key|"
        "namespace|path|prefix|schema_name|secret_suffix|storage_account_name|table_name|workspace_.*");
    load::BackendBlock block = block_.value_or(load::BackendBlock());
    Diagnostics unreadable;
    add_backend_options(block, environment.backend_arguments(c_.environment.resolve(".")), c_, unreadable);
    const bool is_default = environment.fixed_workspace(tag_) == "default";
    std::erase_if(block.arguments, [&](const load::BackendArgument& one) {
      return !RE2::FullMatch(one.name, kNames) || (is_default && one.name.starts_with("workspace_"));
    });
    const Result<std::string> text = encode_json(block.object());
    return text.ok() && !unreadable.has_errors() ? *text : environment.name;
  }

  bool has_file(const RootEnvironment& environment, const std::string& path) const {
    return std::ranges::any_of(environment.var_files, [&](const std::string& own) {
      std::error_code missing;
      return std::filesystem::equivalent(c_.environment.resolve(own), c_.environment.resolve(path), missing);
    });
  }

  void refuse(std::string_view fact, std::string help) {
    diags_.emit(selected_.header, diag::EnvironmentConflict, fmt::format("{} {}", environment_title(selected_), fact))
        .help(std::move(help));
  }

  Compilation& c_;
  const RootEnvironment& selected_;
  Diagnostics& diags_;
  Diagnostics ignored_;  // find_backend() reports these
  std::optional<load::BackendBlock> block_;
  std::string tag_;  // that selects the workspace
};

}  // namespace

bool check_environment(Compilation& c, const std::vector<frontend::VarArgument>& variables, Diagnostics& diags) {
  const size_t errors = diags.error_count();
  const RootDescription root = describe_root(c.environment.resolve("."), c.sources, c.names, diags);
  if (diags.error_count() > errors) return false;
  const std::string name = c.environment.get(kEnvironmentVariable);
  const std::vector<RootEnvironment>& all = root.choices_for(name);
  if (name.empty() && all.empty()) return true;
  const RootEnvironment* selected = find_environment(root, name);
  if (selected == nullptr) {
    report_no_selection(all, name, diags);
    return false;
  }
  EnvironmentGuard guard(c, *selected, diags);
  guard.check_alone();
  for (const RootEnvironment& other : all)
    if (&other != selected && diags.error_count() == errors) guard.check_against(other, variables);
  return diags.error_count() == errors;
}

void add_backend_options(load::BackendBlock& block, const std::vector<std::string>& arguments, Compilation& c,
                         Diagnostics& diags) {
  const remote::BackendKind* kind = remote::find_backend_kind(block.type);
  const auto is_compound = [&](std::string_view name) {
    return kind != nullptr && std::ranges::any_of(kind->settings, [&](const remote::Setting& setting) {
             return setting.name == name && !setting.type.is_primitive();
           });
  };
  for (const std::string& given : arguments)
    load::add_backend_config(block, given, is_compound, c.sources, c.names, diags);
}

std::vector<std::string> environment_backend_arguments(const Compilation& c) {
  return selected_environment(c.environment).value_or(RootEnvironment()).backend_arguments(c.environment.resolve("."));
}

std::vector<std::string> backend_arguments_of_init(Compilation& c, const std::vector<std::string>& given) {
  std::vector<std::string> out = environment_backend_arguments(c);
  if (out.empty()) return given;
  Diagnostics reported_later;
  load::BackendBlock block;
  add_backend_options(block, out, c, reported_later);
  const Value declared = block.object();
  for (const std::string& argument : given) {
    // A pipe can be read only once. Every run compares the record with the environment, too.
    if (std::error_code ignored; !std::filesystem::is_fifo(argument, ignored))
      add_backend_options(block, {argument}, c, reported_later);
    out.push_back(argument);
  }
  const Value merged = block.object();
  for (size_t i = 0; i < declared.length(); ++i)
    if (!declared.element(i).equals_raw(*merged.find(declared.key(i))))
      c.diags
          .emit({}, diag::EnvironmentConflict,
                fmt::format("`-backend-config` overrides `{}`, which `pravoc.hcl` sets for this root",
                            printable(declared.key(i))))
          .help("omit the option, or select the other state with `-environment`");
  return out;
}

bool check_recorded_environment(Compilation& c, const load::BackendBlock& block, const RemoteRecord& record,
                                Diagnostics& diags) {
  const size_t errors = diags.error_count();
  load::BackendBlock declared{block.type, block.header, {}};
  add_backend_options(declared, environment_backend_arguments(c), c, diags);
  const remote::BackendKind* kind = remote::find_backend_kind(block.type);
  if (declared.arguments.empty() || kind == nullptr) return diags.error_count() == errors;
  const std::optional<Value> now = conform_block(*kind, declared, diags);
  const remote::Outcome<Value> before = remote::conform_settings(kind->settings, record.config);
  if (!now || diags.error_count() > errors) return false;
  const auto is_recorded = [&](const load::BackendArgument& one) {
    const Value* value = now->find(one.name);
    return value == nullptr || value->equals_raw(*before.value.find(one.name));
  };
  if (!before.failure && std::ranges::all_of(declared.arguments, is_recorded)) return true;
  diags.emit(block.header, diag::BackendNotInitialized, block.type, "has other settings in `pravoc.hcl` than at `init`")
      .help(advice_to_initialize(c));
  return false;
}

std::string advice_to_initialize(const Compilation& c) {
  const std::string name = c.environment.get(kEnvironmentVariable);
  return fmt::format("run `pravoc init{}{}`", name.empty() ? "" : " -environment=", name);
}

}  // namespace pravo::driver
