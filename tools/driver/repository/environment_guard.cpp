#include "tools/driver/repository/environment_guard.h"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>
#include <re2/re2.h>

#include "frontend/files/file_system.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/repository.h"
#include "ir/program/target.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/settings_backend.h"

namespace pravo::driver {

namespace {

std::string environment_title(const RootEnvironment& environment) {
  return environment.name.empty() ? "`pravoc.hcl`" : fmt::format("environment `{}`", environment.name);
}

void report_no_selection(const RootDescription& root, const std::string& name, const std::string& workspace,
                         Diagnostics& diags) {
  std::vector<std::string> known;
  for (const RootEnvironment& one : root.choices_for(name))
    if (!one.name.empty()) known.push_back(one.name);
  known.insert(known.end(), root.patterns.begin(), root.patterns.end());
  std::string message = "no environment of this root is selected";
  if (!name.empty())
    message = fmt::format("this root has no environment `{}`", printable(name));
  else if (!workspace.empty() && workspace != "default")
    message = fmt::format("no single environment of this root has the workspace `{}`", printable(workspace));
  diags.emit({}, diag::EnvironmentNotSelected, message)
      .help(known.empty()
                ? "it has none; `pravoc check` finds a misspelt pattern in `pravoc.hcl`, and `pravoc discover` "
                  "drafts one. If it needs none, omit `-environment` and PRAVO_ENVIRONMENT"
                : fmt::format("pass `-environment=NAME` with one of `{}`{}", fmt::join(known, "`, `"),
                              name.empty() ? "" : "; to destroy a removed environment, declare it again"));
}

class EnvironmentGuard {
 public:
  EnvironmentGuard(Compilation& c, const RootDescription& root, const repository::RootStates& states,
                   const RootEnvironment& selected, Diagnostics& diags)
      : c_(c), root_(root), states_(states), selected_(selected), diags_(diags), tag_(states.backend.workspace_tag) {}

  void check_declaration() {
    const std::string workspace = selected_.fixed_workspace(tag_);
    if (!tag_.empty() && !selected_.name.empty() && (workspace.empty() || !selected_.workspace.empty()))
      return refuse(fmt::format("must select its workspace with the tag `{}`", tag_),
                    "set it in `tags`, and no `workspace`");
    // The block may be in the part of a file that has an error.
    if (!states_.backend.has_block && c_.diags.has_errors() && selected_.sets_backend()) return;
    if (selected_.sets_backend() && !states_.backend.has_block)
      return refuse("has backend settings, but there is no `backend` block", "add the block, which may be empty");
    if (const auto twin = states_.twins.find(selected_.name); twin != states_.twins.end())
      refuse(
          fmt::format("would share its state with `{}`", twin->second),
          selected_.workspace.empty()
              ? "give each its own state in `backend` or `backend_files` of a `roots` block, or its own `workspace` "
                "if the backend can have several"
              : "give each its own `workspace`; if it has one, this backend names a single state, so use `backend` or "
                "`backend_files` instead, or let a hosted one select by `tags` or `prefix`");
  }

  void check_options(const std::vector<RootEnvironment>& all, const std::vector<frontend::VarArgument>& variables) {
    const std::string workspace = selected_.fixed_workspace(tag_);
    if (const std::string forced = c_.environment.get("TF_WORKSPACE");
        !forced.empty() && !workspace.empty() && forced != workspace)
      refuse(fmt::format("has the workspace `{}`, but TF_WORKSPACE is `{}`", workspace, printable(forced)),
             "unset TF_WORKSPACE");
    for (const std::string& own : selected_.tags)
      for (const std::string& given : c_.tags)
        if (given != own && variable_name(given) == variable_name(own))
          refuse(fmt::format("gives the tag `{}` another value", printable(variable_name(own))), "omit this `-t`");
    for (const frontend::VarArgument& given : variables)
      if (given.is_file && !selected_.name.empty() && !has_file(selected_, given.text))
        check_added_file(all, given.text);
  }

 private:
  void check_added_file(const std::vector<RootEnvironment>& all, const std::string& path) {
    const auto is_named_after = [&](const RootEnvironment& one) {
      return RE2::PartialMatch(std::filesystem::path(path).filename().string(),
                               "(^|[._-])" + RE2::QuoteMeta(one.name) + "[._-]");
    };
    for (const RootEnvironment& other : all)
      if (has_file(other, path) || (is_named_after(other) && !is_named_after(selected_)))
        return refuse(fmt::format("is selected, but `{}` belongs to `{}`", printable(path), other.name),
                      "omit this `-var-file`");
    // It may be that of an environment which is not declared, or of another root.
    std::vector<std::string> declared = selected_.var_files;
    for (std::string& own : declared) own = c_.environment.resolve(own);
    declared.insert(declared.end(), selected_.variables.begin(), selected_.variables.end());
    if (const std::string name = overridden_name(declared, {c_.environment.resolve(path)}); !name.empty())
      refuse(fmt::format("sets `{}`, which `{}` overrides", name, printable(path)),
             "omit this `-var-file`; if you mean it, add it to `var_files`, or use `-var`");
  }

  bool has_file(const RootEnvironment& environment, const std::string& path) const {
    return std::ranges::any_of(environment.var_files, [&](const std::string& own) {
      std::error_code missing;
      return std::filesystem::equivalent(c_.environment.resolve(own), c_.environment.resolve(path), missing);
    });
  }

  void refuse(std::string_view fact, std::string help) {
    diags_
        .emit(root_.range_in(c_.sources, selected_.header), diag::EnvironmentConflict,
              fmt::format("{}{} {}", c_.prefix.empty() ? "" : fmt::format("in `{}`, ", c_.prefix),
                          environment_title(selected_), fact))
        .help(std::move(help));
  }

  Compilation& c_;
  const RootDescription& root_;
  const repository::RootStates& states_;
  const RootEnvironment& selected_;
  Diagnostics& diags_;
  const std::string& tag_;  // that selects the workspace
};

}  // namespace

std::string overridden_name(const std::vector<std::string>& declared, std::vector<std::string> given) {
  // A pipe can be read only once.
  std::erase_if(given, [](const std::string& path) {
    std::error_code ignored;
    return std::filesystem::is_other(path, ignored);
  });
  Compilation files;
  load::BackendBlock values;
  add_backend_options(values, declared, files, files.diags);
  const Value before = values.object();
  add_backend_options(values, given, files, files.diags);
  const Value after = values.object();
  for (size_t i = 0; i < before.length(); ++i)
    if (!before.element(i).equals_raw(*after.find(before.key(i)))) return printable(before.key(i));
  return {};
}

bool check_environment(Compilation& c, const std::vector<frontend::VarArgument>& variables, Diagnostics& diags,
                       bool needs_state) {
  const size_t errors = diags.error_count();
  const std::string directory = load::real_path(c.environment.resolve(".")).value_or("");
  const std::string name = selected_name(c.environment);
  const std::shared_ptr<const RootDescription> root = description_of(directory, name);
  if (root->has_diagnostics) describe_root(directory, c.sources, c.names, diags, name);
  if (diags.error_count() > errors) return false;
  const std::vector<RootEnvironment>& all = root->choices_for(name);
  if (name.empty() && all.empty() && !root->has_names()) return true;
  const RootEnvironment* selected = find_environment(*root, name);
  if (selected == nullptr || (selected->is_only_backend && needs_state)) {
    report_no_selection(*root, name, c.environment.get("TF_WORKSPACE"), diags);
    return false;
  }
  const std::shared_ptr<const repository::RootStates> states = repository::states_of(directory, name);
  EnvironmentGuard guard(c, *root, *states, *selected, diags);
  guard.check_declaration();
  guard.check_options(all, variables);
  return diags.error_count() == errors;
}

void check_declaration(Compilation& c, const RootDescription& root, const repository::RootStates& states,
                       const RootEnvironment& environment) {
  EnvironmentGuard(c, root, states, environment, c.diags).check_declaration();
}

}  // namespace pravo::driver
