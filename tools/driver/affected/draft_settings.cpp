#include "tools/driver/affected/draft_settings.h"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <re2/re2.h>

#include "ir/diagnostics/load.h"
#include "ir/functions/glob.h"
#include "ir/value/quoted.h"
#include "runtime/support/visible.h"
#include "tools/driver/repository/discovery.h"

namespace pravo::affected {

namespace {

using DraftTexts = std::vector<std::string>;

// With a reference for each occurrence of the name as a whole word.
std::string draft_list(DraftTexts texts, const std::string& name = {}) {
  const RE2 word("([^[:alnum:]{])" + RE2::QuoteMeta(name) + "([^[:alnum:]])");
  for (std::string& text : texts) {
    text = hcl_string(text);
    // Twice, since two matches may share a separator.
    for (int pass = 0; pass < 2 && !name.empty(); ++pass) RE2::GlobalReplace(&text, word, R"(\1${environment}\2)");
  }
  return fmt::format("[{}]", fmt::join(texts, ", "));
}

// The body of one block for each layout among the environments of a root.
DraftTexts draft_blocks(const repository::Discovery& found) {
  using Arguments = std::vector<std::pair<std::string, std::string>>;
  std::map<Arguments, std::vector<driver::RootEnvironment>> layouts;
  for (const driver::RootEnvironment& one : found.environments) {
    Arguments arguments;
    if (one.sets_backend()) arguments.emplace_back("backend_files", draft_list(one.backend_files, one.name));
    if (!one.var_files.empty()) arguments.emplace_back("var_files", draft_list(one.var_files, one.name));
    if (!one.workspace.empty()) arguments.emplace_back("workspace", "environment");
    layouts[arguments].push_back(one);
  }
  DraftTexts out;
  for (const auto& [layout, group] : layouts) {
    Arguments arguments = layout;
    DraftTexts names;
    for (const driver::RootEnvironment& one : group) names.push_back(one.name);
    std::string& body = out.emplace_back();
    if (!names.front().empty()) arguments.emplace(arguments.begin(), "environments", draft_list(names));
    size_t width = 0;
    for (const auto& [name, value] : arguments) width = std::max(width, name.size());
    for (const auto& [name, value] : arguments) body += fmt::format("  {:<{}} = {}\n", name, width, value);
    if (!group.front().name.empty() && !group.front().sets_backend() && group.front().workspace.empty())
      body += "  # What selects the state? Add `workspace = environment`, or `backend = { ... }`.\n";
  }
  return out;
}

// With a `*` for as many of its last names as it can have, so that it matches more of `roots` and none of `others`.
std::string widened_pattern(std::string root, const DraftTexts& roots, const DraftTexts& others) {
  RE2::GlobalReplace(&root, R"([*?\[\]{},\\])", R"(\\\0)");
  const auto count = [](const DraftTexts& paths, const std::string& pattern) {
    return std::ranges::count_if(paths, [&](const std::string& path) {
      return functions::glob_match(pattern, path) == functions::GlobMatch::Yes;
    });
  };
  std::string best = root;
  for (std::string stars = "*"; !root.empty(); stars += "/*") {
    root.pop_back();
    root.erase(root.rfind('/') + 1);
    if (count(others, root + stars) > 0) break;
    if (count(roots, root + stars) > count(roots, best)) best = root + stars;
  }
  return best;
}

std::string draft_pattern(const DraftTexts& roots, const DraftTexts& others) {
  std::set<std::string> patterns;
  for (const std::string& root : roots) patterns.insert(widened_pattern(root, roots, others));
  if (patterns.size() == 1) return *patterns.begin();
  std::string start = *patterns.begin();
  start.erase(std::ranges::mismatch(start, *patterns.rbegin()).in1, start.end());
  start.erase(start.rfind('/') + 1);
  DraftTexts rests(patterns.begin(), patterns.end());
  for (std::string& rest : rests) rest.erase(0, start.size());
  return fmt::format("{}{{{}}}", start, fmt::join(rests, ","));
}

DraftTexts discovery_remarks(const repository::Discovery& found) {
  DraftTexts out;
  const auto add = [&](const std::string& text, const auto& names) {
    if (!names.empty()) out.push_back(text + draft_list({names.begin(), names.end()}));
  };
  add("no environment has ", found.unassigned);
  add("a run must first decrypt or fill in ", found.unreadable);
  add("no environment has the possible workspaces ", found.doubtful_workspaces);
  if (found.has_unnamed_workspaces) out.emplace_back("its tables have fallbacks; add the workspaces that use them");
  std::map<std::set<std::string>, DraftTexts> lacking;
  for (const auto& [environment, variables] : found.unset) lacking[variables].push_back(environment);
  for (const auto& [variables, names] : lacking)
    add(fmt::format("no file{} sets the required variables ", names.front().empty() ? "" : " of " + draft_list(names)),
        variables);
  return out;
}

}  // namespace

std::string draft_settings(const AffectedRoots& listing) {
  std::set<std::string> all;
  for (const AffectedRoot& root : listing.roots)
    if (root.kind != "terragrunt") all.insert(root.directory);
  std::map<DraftTexts, DraftTexts> layouts;
  std::string out =
      "# Guessed from the names of files and keys. Compare it with the options that your pipeline passes.\n";
  const auto remark = [&](const std::string& directory, const std::string& text) {
    out += runtime::visible_line(fmt::format("# {}: {}", directory, text)) + '\n';
  };
  for (const std::string& directory : all) {
    if (const auto root = driver::description_of(directory); !root->environments.empty() || root->has_names()) continue;
    driver::CompileOptions options;
    options.directory = directory;
    options.sources = driver::CompileOptions::Sources::Optional;
    options.run_passes = false;
    options.read_variables = false;
    const std::unique_ptr<driver::Compilation> c = driver::load_sources(options);
    if (!c->configuration->readable() || !c->is_terraform()) continue;
    // A version pin says nothing about the environments.
    c->diags.set_severity(Severity::Warning,
                          [](const Diagnostic& d) { return d.kind == diag::UnsupportedVersion.kind; });
    driver::compile_loaded(*c, options);
    const repository::Discovery found = repository::discover_environments(*c);
    for (const std::string& text : discovery_remarks(found)) remark(directory, text);
    const load::Module& root = c->terraform().root();
    const auto reads_workspace = [&](FileId file) {
      return c->sources.text(file).find("terraform.workspace") != std::string_view::npos;
    };
    if (!found.environments.empty())
      layouts[draft_blocks(found)].push_back(directory);
    else if (root.backend && root.backend->config.attributes.empty() && root.backend->type != "local")
      remark(directory, "no file has the settings of its backend");
    if (std::ranges::any_of(root.files, reads_workspace) &&
        std::ranges::all_of(found.environments, &std::string::empty, &driver::RootEnvironment::workspace))
      remark(directory, "it uses workspaces; declare each `workspace`");
  }
  if (layouts.empty()) out += "# No undeclared root has files of an environment.\n";
  for (auto& [blocks, roots] : layouts) {
    DraftTexts patterns;
    DraftTexts others;
    std::ranges::set_difference(all, roots, std::back_inserter(others));
    // No other pattern matches the directory of the file.
    if (std::erase(roots, ".") > 0) patterns.emplace_back(".");
    if (!roots.empty()) patterns.push_back(draft_pattern(roots, others));
    for (const std::string& pattern : patterns)
      for (const std::string& body : blocks) out += fmt::format("\nroots {} {{\n{}}}\n", hcl_string(pattern), body);
  }
  return out;
}

}  // namespace pravo::affected
