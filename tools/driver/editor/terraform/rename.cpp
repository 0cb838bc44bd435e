#include "tools/driver/editor/terraform/rename.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "frontend/hcl/json_text.h"
#include "frontend/terraform/edit/parsed_files.h"
#include "frontend/terraform/load/address.h"
#include "frontend/terraform/load/file_names.h"
#include "ir/base/unicode.h"
#include "tools/driver/compile/documents.h"
#include "tools/driver/editor/terraform/moved_blocks.h"
#include "tools/driver/editor/terraform/navigation.h"
#include "tools/driver/editor/terraform/variable_files.h"

namespace pravo::driver::editor::terraform {

namespace {

using Kind = Shape::Kind;

bool mentions(const Document& file, std::string_view word) {
  return edit::has_word(file.text(), word) || (file.tree.json && !file.first_error &&
                                               edit::has_word(normalize_nfc(hcl::decode_json_text(file.text())), word));
}

bool mentions(const Module& module, std::string_view word) {
  return std::ranges::any_of(module.files, [&](const auto& file) { return mentions(*file, word); });
}

std::string syntax_error(const Project& project, const Document& file) {
  if (file.text().empty()) return fmt::format("{} cannot be read", project.relative(file.path));
  return fmt::format("{} has a syntax error, which may hide a use", project.place(file, *file.first_error));
}

// Why the name cannot be renamed to anything, or empty.
std::string target_refusal(Project& project, const Occurrence& at) {
  const Symbol& symbol = at.member.symbol;
  if (at.document->first_error) return syntax_error(project, *at.document);
  if (symbol.kind == Declared::None) return "this name is not declared by the configuration";
  if (symbol.kind == Declared::Provider)
    return "provider configurations cannot be renamed: states refer to them by name";
  if (project.owner(*at.document).is_installed() || (symbol.module && symbol.module->is_installed()))
    return fmt::format("`{}` belongs to an installed module", symbol.address());
  if (symbol.kind == Declared::Binding) return "";
  if (symbol.module == nullptr)
    return fmt::format("`{}` belongs to a module that is not in the workspace", symbol.address());
  const auto* declarations = symbol.declarations();
  if (declarations == nullptr || declarations->front().document->is_override())
    return fmt::format("`{}` is not declared", symbol.address());
  if (declarations->size() > 1 && !(*declarations)[1].document->is_override())
    return fmt::format("`{}` is declared more than once", symbol.address());
  if (symbol.name.find('.') != symbol.name.rfind('.') || !load::is_identifier(own_name(symbol)))
    return fmt::format("`{}` is not a valid name", symbol.address());
  if (symbol.kind != Declared::Local && !project.in_folders(symbol.module->directory))
    return fmt::format("{} is outside the workspace, so its callers are not known", symbol.module->directory);
  return "";
}

std::string name_refusal(const Symbol& symbol, const std::string& name) {
  if (!load::is_identifier(name))
    return "a name must start with a letter or `_`, and may contain only letters, digits, `_` and `-`";
  constexpr std::string_view kKeywords[] = {"true", "false", "null", "for", "in", "if"};
  const load::BodySchema& call = load::schema::kModule;
  const bool is_reserved =
      symbol.kind == Declared::Variable
          ? find_block_row(&call, name) != nullptr || tfindex::find_argument_row(&call, name) != nullptr
          : symbol.kind == Declared::Binding && std::ranges::count(kKeywords, name) > 0;
  return is_reserved ? fmt::format("`{}` is a reserved name", name) : "";
}

// Of a loop variable, an iterator or a run: all its uses are in one file.
RenameResult rename_binding(Resolver& resolver, const Occurrence& at, const std::string& name) {
  RenameResult result;
  bool is_declared = false;
  each_occurrence(resolver, *at.document, [&](const Occurrence& occurrence) {
    if (occurrence.member.symbol == at.member.symbol) {
      result.edits.push_back({{at.document->path, occurrence.span}, name});
      is_declared |= occurrence.role == Role::Declaration;
    } else if (occurrence.member.name == name && occurrence.owner.kind == at.owner.kind &&
               occurrence.role != Role::Function &&
               (at.owner.kind == Kind::Runs || &occurrence.item->top() == &at.item->top())) {
      result.refusal = fmt::format("`{}` already has a meaning at {}", name,
                                   resolver.project().place(*at.document, occurrence.span.begin));
    }
  });
  if (!is_declared) result.refusal = "the iterator is named after its block; set `iterator` to give it another name";
  return result;
}

class Renamer {
 public:
  Renamer(Resolver& resolver, const Symbol& symbol, const std::string& name)
      : resolver_(resolver),
        project_(resolver.project()),
        old_(symbol),
        new_{symbol.kind, symbol.module, symbol.name.substr(0, symbol.name.find('.') + 1) + name},
        old_name_(own_name(symbol)),
        new_name_(name),
        moves_(project_, old_, new_) {}

  RenameResult run() {
    if (const auto* taken = new_.declarations())
      refuse("`{}` is already declared at {}", new_.address(),
             project_.place(*taken->front().document, taken->front().name.begin));
    for (const Document* file : files_in_reach(project_, old_)) visit_file(*file);
    if (old_.kind != Declared::Local) check_other_files();
    if (old_.kind == Declared::Variable) check_variable_files();
    if (is_moved() && result_.refusal.empty())
      result_.refusal = moves_.rewrite(old_.declarations()->front(), result_.edits);
    check_links();
    return std::move(result_);
  }

 private:
  bool is_moved() const { return old_.kind == Declared::Resource || old_.kind == Declared::Call; }

  // The first reason counts.
  template <class... Args>
  void refuse(fmt::format_string<Args...> format, Args&&... args) {
    if (result_.refusal.empty()) result_.refusal = fmt::format(format, std::forward<Args>(args)...);
  }
  std::string place(const Occurrence& at) const { return project_.place(*at.document, at.span.begin); }

  void refuse_if_mentioned(const Document& file, std::string_view why) {
    for (const std::string& name : {old_name_, new_name_})
      if (mentions(file, name)) refuse("{} mentions `{}`, and {}", project_.relative(file.path), name, why);
  }

  void visit_file(const Document& file) {
    if (file.first_error) return refuse("{}", syntax_error(project_, file));
    if (file.kind == FileKind::Foreign) return refuse_if_mentioned(file, "pravoc does not read such files");
    if (project_.is_ignored_twin(file)) return refuse_if_mentioned(file, "only the other dialect reads it");
    if (file.tree.json && file.kind != FileKind::Variables)
      refuse_if_mentioned(file, "configuration in JSON is not edited");
    each_occurrence(resolver_, file, [&](const Occurrence& at) { visit(at); });
  }

  void visit(const Occurrence& at) {
    if (at.role == Role::Escape && old_.kind == Declared::Output && at.member.shape.module == old_.module)
      refuse("{} passes on all outputs of the module as one value, whose uses cannot be followed", place(at));
    if (is_moved() && moves_.record(at)) return;
    if (old_.kind == Declared::Variable) check_shared_variable(at);
    if (at.member.symbol == new_) refuse("`{}` is already used at {}", new_.address(), place(at));
    if (at.member.symbol != old_) return;
    if (at.ambiguous) refuse("{} also applies to another module that the file tests", place(at));
    result_.edits.push_back({{at.document->path, at.span}, new_name_});
  }

  // A variable file, or a test's `variables` block, may give one value to the variables of several modules.
  void check_shared_variable(const Occurrence& at) {
    const Modules* sharers = at.owner.shared_with;
    const std::string& name = at.member.name;
    if (sharers == nullptr || (name != old_name_ && name != new_name_) ||
        std::ranges::count(*sharers, old_.module) == 0)
      return;
    if (at.owner.module != nullptr && at.owner.module->find(Declared::Variable, name) != nullptr) return;
    if (name == new_name_) refuse("`{}` is already used at {}", new_.address(), place(at));
    for (const Module* other : *sharers)
      if (other != old_.module && other->find(Declared::Variable, name) != nullptr)
        refuse("{} also sets `var.{}` of {}, which a test runs", place(at), name, project_.relative(other->directory));
  }

  // Files that may use the module although nothing in them shows it for certain.
  void check_other_files() {
    const bool is_interface = old_.kind == Declared::Variable || old_.kind == Declared::Output;
    const bool is_root = is_interface && VariableFiles(project_).is_root(*old_.module);
    for (const Module* module : project_.all_modules()) {
      if (module == old_.module || module->is_installed()) continue;
      check_hidden_calls(*module);
      if (is_root && old_.kind == Declared::Output) check_remote_states(*module);
      for (const std::string& path : module->other_files)
        if (is_root && file_name(path).ends_with(load::kUnitFile))
          refuse_if_mentioned(project_.document(path), "pravoc does not read such files");
    }
    // These tests belong to the directory above, but could as well be run here.
    for (const std::string& path : old_.module->other_files)
      if (const Document& file = project_.document(path); &project_.owner(file) != old_.module)
        refuse_if_mentioned(file, "it is not clear which module it tests");
  }

  void check_hidden_calls(const Module& module) {
    for (const auto& file : module.files)
      if (file->first_error && (file->text().empty() || (mentions(*file, "source") && mentions(module, old_name_))))
        refuse("{}", syntax_error(project_, *file));
    for (const std::string& call : module.names(Declared::Call))
      if (const Declaration source = module.argument(Declared::Call, call, "source");
          source.item != nullptr && !module.literal(Declared::Call, call, "source") && mentions(module, old_name_))
        refuse("the source at {} is not a literal, so it may be this module",
               project_.place(*source.document, source.name.begin));
    for (const std::string& path : module.other_files) {
      const Document& file = project_.document(path);
      const bool is_opaque = file.kind == FileKind::Foreign || file.kind == FileKind::Configuration ||
                             (file.kind == FileKind::Test && file.first_error);
      if (is_opaque && mentions(file, file_name(old_.module->directory)) &&
          (mentions(file, old_name_) || mentions(module, old_name_)))
        refuse("{} may call the module, and pravoc does not read it", project_.relative(path));
    }
  }

  void check_remote_states(const Module& module) {
    if (module.names(Declared::Data, "terraform_remote_state.").empty() || !mentions(module, old_name_)) return;
    for (const auto& file : module.files)
      each_occurrence(resolver_, *file, [&](const Occurrence& at) {
        const bool escapes = at.role == Role::Escape && at.member.shape.kind != Kind::Instance;
        if (escapes || (at.member.symbol.kind == Declared::RemoteOutput && at.member.name == old_name_))
          refuse("{} may read this output through `terraform_remote_state`", place(at));
      });
  }

  // A root that loses a value falls back to the default without an error, and its next plan may replace resources.
  void check_variable_files() {
    const VariableFiles files(project_);
    const bool is_root = files.is_root(*old_.module);
    for (const Document* file : files.all()) {
      if (std::ranges::count(project_.consumers(*file), old_.module) > 0)
        check_edited_variables(files, *file);
      else if (is_root)
        check_unedited_variables(files, *file);
    }
    if (is_root && old_.module->argument(old_.kind, old_.name, "default").item != nullptr)
      result_.warning = fmt::format(
          "Rename `{0}` to `{1}` also in `-var` options, `TF_VAR_{0}`, remote workspaces, and variable files that are "
          "outside the workspace or not named *.tfvars. Otherwise the variable silently takes its default, and the "
          "next plan may replace resources.",
          old_name_, new_name_);
  }

  void check_edited_variables(const VariableFiles& files, const Document& file) {
    const Item* item = assignment(file, old_name_);
    if (item == nullptr) return;
    for (const Module* root : files.roots())
      for (const std::string& name : {old_name_, new_name_})
        if (root != old_.module && root->find(Declared::Variable, name) && files.may_borrow(*root, file, name))
          refuse("{} would be edited, but {} declares `{}` and may read it with `-var-file`; rename by hand",
                 project_.place(file, item->span.begin), project_.relative(root->files.front()->path), name);
  }

  void check_unedited_variables(const VariableFiles& files, const Document& file) {
    const auto is_declared_in = [](const Modules& modules, const std::string& name) {
      return std::ranges::any_of(modules, [&](const Module* m) { return m->find(Declared::Variable, name); });
    };
    for (const std::string& name : {old_name_, new_name_}) {
      if (!mentions(file, name)) continue;
      const bool has_use = is_declared_in(project_.consumers(file), name);
      if (has_use && !files.may_borrow(*old_.module, file, name)) continue;
      // The user has changed it there first.
      if (name == new_name_ && !has_use && !is_declared_in(files.roots(), name)) continue;
      if (file.first_error) refuse("{}", syntax_error(project_, file));
      if (const Item* item = assignment(file, name))
        refuse("{} sets `{}`, and it is not clear for which module, since any may read it with `-var-file`; {}",
               project_.place(file, item->span.begin), name,
               has_use || name == new_name_ ? "rename by hand" : "change it there first");
    }
  }

  // Editing a file that is linked into several directories would change several modules.
  void check_links() {
    for (const Module* module : project_.all_modules()) {
      for (const std::string& link : module->links) {
        const std::string target = resolved_path(link);
        for (const TextEdit& edit : result_.edits)
          if (file_name(edit.location.path) == file_name(link) || file_name(edit.location.path) == file_name(target))
            if (resolved_path(edit.location.path) == target)
              return refuse("{} is a symbolic link, so other modules may share the file", project_.relative(link));
      }
    }
  }

  Resolver& resolver_;
  Project& project_;
  Symbol old_;
  Symbol new_;
  std::string old_name_;
  std::string new_name_;
  MovedBlocks moves_;
  RenameResult result_;
};

// Some names are keywords in some places, such as `for` as the first key of an object. The edits must be sorted.
std::string parse_refusal(Project& project, const std::vector<TextEdit>& edits) {
  for (size_t i = 0; i < edits.size();) {
    const Document& file = project.document(edits[i].location.path);
    std::string text;
    uint32_t copied = 0;
    for (; i < edits.size() && edits[i].location.path == file.path; ++i) {
      text.append(file.text({copied, edits[i].location.span.begin})).append(edits[i].replacement);
      copied = edits[i].location.span.end;
    }
    text += file.text().substr(copied);
    if (Document(file.path, std::move(text)).first_error)
      return fmt::format("the new name would be a syntax error in {}", project.relative(file.path));
  }
  return "";
}

}  // namespace

std::optional<RenameTarget> prepare_rename(Project& project, const Document& document, uint32_t offset) {
  Resolver resolver(project);
  const std::optional<Occurrence> at = occurrence_at(resolver, document, offset);
  if (!at || at->role == Role::Source) return std::nullopt;
  return RenameTarget{at->span, at->member.name, target_refusal(project, *at)};
}

RenameResult rename(Project& project, const Document& document, uint32_t offset, std::string_view new_name) {
  Resolver resolver(project);
  const std::optional<Occurrence> at = occurrence_at(resolver, document, offset);
  if (!at) return {{}, document.first_error ? syntax_error(project, document) : "there is no name to rename here"};
  const Symbol& symbol = at->member.symbol;
  const std::string name = normalize_nfc(new_name);
  for (const std::string& refusal : {target_refusal(project, *at), name_refusal(symbol, name)})
    if (!refusal.empty()) return {{}, refusal};
  if (name == at->member.name) return {};

  RenameResult result =
      symbol.kind == Declared::Binding ? rename_binding(resolver, *at, name) : Renamer(resolver, symbol, name).run();
  std::vector<TextEdit>& edits = result.edits;
  std::sort(edits.begin(), edits.end(), [](const TextEdit& a, const TextEdit& b) {
    return std::tie(a.location.path, a.location.span.begin) < std::tie(b.location.path, b.location.span.begin);
  });
  auto same_place = [](const TextEdit& a, const TextEdit& b) { return a.location == b.location; };
  edits.erase(std::unique(edits.begin(), edits.end(), same_place), edits.end());
  if (result.refusal.empty()) result.refusal = parse_refusal(project, edits);
  if (!result.refusal.empty()) return {{}, std::move(result.refusal)};
  return result;
}

}  // namespace pravo::driver::editor::terraform
