#include "tools/driver/editor/cue/cue_rename.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "frontend/cue/gen/schema_writer.h"
#include "frontend/cue/syntax/lexer.h"
#include "frontend/files/file_system.h"
#include "ir/program/cue_addresses.h"
#include "tools/driver/compile/documents.h"
#include "tools/driver/editor/cue/cue_objects.h"
#include "tools/driver/secrets/cue_values.h"

namespace pravo::driver::editor {

namespace {

std::vector<const CueName*> cue_occurrences(const CueIndex& index, const CueName& name) {
  std::vector<const CueName*> out;
  for (const CueName& other : index.names())
    if (index.same_symbol(name, other)) out.push_back(&other);
  return out;
}

// `#`, `_` and `_#` decide whether a field declares objects.
std::string_view cue_name_prefix(std::string_view name) {
  return name.substr(0, name.starts_with("_#") ? 2 : name.starts_with('_') || name.starts_with('#') ? 1 : 0);
}

bool is_schema_field(cue::Context& cx, const CueName& name) {
  return name.role == CueName::Role::Field &&
         llvm::any_of(cue_definitions(cx, *name.container), [&](const cue::SpecDefinition* definition) {
           return definition->member(name.value->label) != nullptr;
         });
}

// Only the specification without `-t` is evaluated. No comprehension can read the label of a top-level field, and a
// value without fields has the same objects under every tag.
bool is_independent_of_tags(CueModel& model, const CueName& name) {
  if (name.role != CueName::Role::Field || !name.value->label.is_regular()) return true;
  const cue::Vertex& value = cue_view(model.context(), *name.value);
  const bool is_top_level = name.env->up == nullptr && name.container->identity() == model.context().root;
  const bool has_no_fields = (value.kinds & (cue::kStruct | cue::kList)) == 0;
  const auto binds_label = [](const cue::Pattern& pattern) { return pattern.form == cue::Pattern::Form::Label; };
  return is_top_level && (value.is_object || has_no_fields) &&
         llvm::none_of(name.container->details().patterns, binds_label);
}

std::string tag_refusal(const CueCursor& cursor, const std::vector<const CueName*>& occurrences) {
  CueModel& model = *cursor.model;
  const SourceManager& sources = model.sources();
  const std::string_view name = sources.text(cursor.name->range);
  const auto has_tags = [&](FileId file) {
    return cue::mentions(sources.text(file), "@tag(") || cue::mentions(sources.text(file), "@if(");
  };
  if (llvm::none_of(model.packages().sources, has_tags)) return {};
  const auto is_field = [](const CueName* one) { return one->role == CueName::Role::Field; };
  if (llvm::none_of(occurrences, is_field)) return {};
  for (const FileId file : model.packages().sources) {
    const bool is_loaded =
        llvm::any_of(cursor.index->names(), [&](const CueName& one) { return one.range.file == file; });
    if (!is_loaded && has_tags(file) && cue::mentions(sources.text(file), name))
      return fmt::format("{} may use `{}`, but is only read with a tag", sources.name(file), name);
  }
  const bool has_unknown_use = llvm::any_of(cursor.index->names(), [&](const CueName& one) {
    return one.role == CueName::Role::Selector && one.value == nullptr && sources.text(one.range) == name;
  });
  if (!has_unknown_use &&
      llvm::all_of(occurrences, [&](const CueName* one) { return is_independent_of_tags(model, *one); }))
    return {};
  return fmt::format("with other tags, `{}` may be part of the address or the arguments of a resource", name);
}

void sort_cue_edits(std::vector<TextEdit>& edits) {
  const auto key = [](const TextEdit& edit) {
    return std::tie(edit.location.path, edit.location.span.begin, edit.location.span.end, edit.replacement);
  };
  std::sort(edits.begin(), edits.end(), [&](const TextEdit& a, const TextEdit& b) { return key(a) < key(b); });
  edits.erase(
      std::unique(edits.begin(), edits.end(), [&](const TextEdit& a, const TextEdit& b) { return key(a) == key(b); }),
      edits.end());
}

// `edits` are sorted.
CueTexts edited_cue_texts(Workspace& workspace, const std::vector<TextEdit>& edits) {
  CueTexts texts;
  for (const TextEdit& edit : llvm::reverse(edits)) {
    const auto [text, is_new] = texts.try_emplace(edit.location.path);
    if (const auto current = is_new ? workspace.text(edit.location.path) : nullptr) text->second = *current;
    const Span span = edit.location.span;
    if (span.end <= text->second.size()) text->second.replace(span.begin, span.end - span.begin, edit.replacement);
  }
  return texts;
}

// `a."b c"` as `a: "b c": `; empty for a path with an index.
std::string labels_of_address(std::string_view rest) {
  std::string out;
  while (!rest.empty() && !rest.starts_with('[')) {
    if (rest.starts_with('.')) rest.remove_prefix(1);
    const std::string_view start = rest;
    if (!rest.starts_with('"') || !take_cue_string(rest))
      rest.remove_prefix(std::min(rest.find_first_of(".["), rest.size()));
    out += fmt::format("{}: ", start.substr(0, start.size() - rest.size()));
  }
  return rest.empty() ? out : std::string();
}

std::string from_field(const CueObject& old) {
  std::string field = "$from: ";
  append_cue_string(field, old.address);
  return field;
}

// The rename in one specification.
class CueRenameCheck {
 public:
  CueRenameCheck(Workspace& workspace, const CueCursor& cursor) : workspace_(workspace), cursor_(cursor) {}

  // Adds the `$from` fields to `edits`. Each of these returns a refusal, or nothing.
  std::string add_moves(const std::vector<TextEdit>& renames, std::vector<TextEdit>& edits) {
    // The index has added vertices to the model of the cursor.
    CueModel original(workspace_, cursor_.model->root());
    const std::optional<std::vector<CueObject>> before = cue_objects(original);
    if (!before)
      return fmt::format("fix the errors in {} first: without its objects, a rename is not known to be safe",
                         original.root());
    before_ = *before;
    if (std::string refusal = compare(renames); !refusal.empty()) return refusal;
    renamed_ = after_;
    if (std::string refusal = check_bindings(renames); !refusal.empty()) return refusal;
    if (std::string refusal = check_importers(); !refusal.empty()) return refusal;
    if (std::string refusal = check_output_readers(); !refusal.empty()) return refusal;
    std::map<std::string_view, std::string_view> moved_from;
    for (const CueObject& object : before_)
      for (const std::string& path : object.from) moved_from[path] = object.address;
    std::vector<size_t> moved;
    for (size_t i = 0; i < before_.size(); ++i) {
      if (!before_[i].is_managed || before_[i].address == after_[i].address) continue;
      if (is_cue_pattern(before_[i].address))
        return fmt::format(
            "`{}` stands for several objects: rename it by hand, with `$from` on a group around it or with `pravoc "
            "state mv`",
            before_[i].address);
      // The state has one of the two old addresses, and the source does not tell which.
      if (!before_[i].from.empty())
        return fmt::format("`{}` has a `$from` already: apply that move and remove the field first",
                           before_[i].address);
      if (const auto other = moved_from.find(after_[i].address); other != moved_from.end())
        return fmt::format("the `$from` of `{}` names `{}`", other->second, other->first);
      moved.push_back(i);
    }
    if (moved.empty()) return {};
    for (const bool in_literals : {true, false}) {
      std::vector<TextEdit> all = moves(moved, in_literals);
      const std::vector<TextEdit> added = all;
      llvm::append_range(all, renames);
      sort_cue_edits(all);
      if (!verify(all).empty()) continue;
      llvm::append_range(edits, added);
      return {};
    }
    return missing_move(before_[moved.front()]);
  }

  std::string verify(const std::vector<TextEdit>& edits) {
    if (std::string refusal = compare(edits); !refusal.empty()) return refusal;
    for (size_t i = 0; i < before_.size(); ++i) {
      const bool moves = before_[i].is_managed && before_[i].address != after_[i].address;
      if (after_[i].from != (moves ? std::vector{before_[i].address} : before_[i].from))
        return missing_move(before_[i]);
    }
    return {};
  }

 private:
  static std::string missing_move(const CueObject& object) {
    return fmt::format("the plan would replace `{}`, since there is no place for its `$from`", object.address);
  }

  std::string compare(const std::vector<TextEdit>& edits) {
    CueModel edited(workspace_, cursor_.model->root(), edited_cue_texts(workspace_, edits));
    std::optional<std::vector<CueObject>> after = cue_objects(edited, renamed_);
    if (!after)
      return "the specification would have errors: the new name is taken, or the old one is also used in a string";
    after_ = std::move(*after);
    if (after_.size() != before_.size()) return "the rename would add or remove objects";
    for (size_t i = 0; i < before_.size(); ++i)
      if (before_[i].content != after_[i].content)
        return fmt::format("the rename would change the arguments of `{}`, which can replace it", before_[i].address);
    return {};
  }

  // The resources of a specification outside the workspace would move without a `$from`.
  std::string check_importers() const {
    const std::string& root = cursor_.model->root();
    const auto is_shared = [&](const CueName* name) {
      return name->role == CueName::Role::Field &&
             (before_.empty() || parent_directory(cursor_.model->location(name->range).path) != root);
    };
    if (llvm::none_of(cue_occurrences(*cursor_.index, *cursor_.name), is_shared)) return {};
    std::string module = root;
    for (; load::file_kind(module + "/cue.mod") != load::FileKind::Directory; module = parent_directory(module))
      if (module == "/") return {};
    const auto covers = [&](const std::string& folder) { return is_at_or_below(module, folder); };
    if (llvm::any_of(workspace_.folders(), covers)) return {};
    return fmt::format("other specifications may use this field: open {} as a workspace folder", module);
  }

  // Another root reads an output from the state, so its edit would have to wait for the next apply of this one.
  std::string check_output_readers() const {
    size_t output = 0;
    while (output < before_.size() &&
           !(before_[output].is_output && before_[output].address != renamed_[output].address))
      ++output;
    if (output == before_.size()) return {};
    const std::string_view name = cursor_.model->sources().text(cursor_.name->range);
    std::set<std::string> read_states;
    std::set<std::string> mention_name;
    for (const std::string& path : workspace_.source_files()) {
      const std::shared_ptr<const std::string> text = workspace_.text(path);
      if (text == nullptr || path.find("/cue.mod/") != std::string::npos) continue;
      if (cue::mentions(*text, "#RemoteOutputs") || cue::mentions(*text, "terraform_remote_state"))
        read_states.insert(parent_directory(path));
      if (text->find(name) != std::string::npos) mention_name.insert(parent_directory(path));
    }
    for (const std::string& directory : read_states)
      if (directory != cursor_.model->root() && mention_name.contains(directory))
        return fmt::format("{} may read the output `{}` from the state", directory, before_[output].address);
    return {};
  }

  // The new name must neither capture a reference nor be unified with a field that has it already.
  std::string check_bindings(const std::vector<TextEdit>& renames) {
    CueModel edited(workspace_, cursor_.model->root(), edited_cue_texts(workspace_, renames));
    const size_t position = cursor_.name - cursor_.index->names().data();
    bool same = false;
    edited.evaluate([&] {
      const CueIndex index(edited);
      const std::vector<CueName>& old_names = cursor_.index->names();
      same = index.names().size() == old_names.size();
      for (size_t i = 0; same && i < old_names.size(); ++i)
        same = index.same_symbol(index.names()[position], index.names()[i]) ==
               cursor_.index->same_symbol(*cursor_.name, old_names[i]);
    });
    return same ? std::string() : "the new name is taken in a scope where the old one is used";
  }

  // In each resource's own struct, or else as declarations at the end of a file.
  std::vector<TextEdit> moves(const std::vector<size_t>& moved, bool in_literals) const {
    std::vector<TextEdit> edits;
    std::string appended;
    std::map<std::pair<std::string_view, uint32_t>, int> users;
    for (const CueObject& object : before_)
      if (object.literal) ++users[{object.literal->path, object.literal->span.begin}];
    for (const size_t i : moved) {
      const std::optional<Location>& literal = before_[i].literal;
      if (in_literals && literal && users[{literal->path, literal->span.begin}] == 1)
        edits.push_back(last_field(*literal, from_field(before_[i])));
      else if (const std::string labels = labels_of_address(renamed_[i].address); !labels.empty())
        appended += fmt::format("{}{}\n", labels, from_field(before_[i]));
    }
    if (!appended.empty()) edits.push_back(at_end_of_file(appended));
    return edits;
  }

  static std::string with_line_endings(std::string_view file, std::string_view lines) {
    const bool crlf = file.find("\r\n") != std::string_view::npos;
    std::string out;
    for (const char c : lines) out += c == '\n' && crlf ? std::string("\r\n") : std::string{c};
    return out;
  }

  std::string_view source_text(const std::string& path) const {
    return cursor_.model->sources().text(*cursor_.model->find(path));
  }

  // On a line of its own if the closing brace has one.
  TextEdit last_field(const Location& literal, const std::string& field) const {
    const std::string_view text = source_text(literal.path);
    const uint32_t close = literal.span.end - 1;
    const auto line = static_cast<uint32_t>(text.rfind('\n', close) + 1);
    const std::string_view indent = text.substr(line, close - line);
    if (indent.find_first_not_of(" \t") == std::string_view::npos)
      return {{literal.path, {line, line}}, with_line_endings(text, fmt::format("{}\t{}\n", indent, field))};
    const char last = text[text.find_last_not_of(" \t", close - 1)];
    return {{literal.path, {close, close}}, (last == '{' ? "" : last == ',' ? " " : ", ") + field};
  }

  // That of the cursor, if it is in the root package itself: an ancestor's file belongs to other specifications too.
  TextEdit at_end_of_file(const std::string& lines) const {
    const CueModel& model = *cursor_.model;
    FileId chosen = model.packages().root().files.back().id;
    for (const cue::File& file : model.packages().root().files)
      if (file.id == cursor_.name->range.file && !model.sources().name(file.id).starts_with("../")) chosen = file.id;
    const std::string_view text = model.sources().text(chosen);
    const auto end = static_cast<uint32_t>(text.size());
    return {model.location({chosen, end, end}),
            with_line_endings(text, (text.ends_with('\n') ? "\n" : "\n\n") + lines)};
  }

  Workspace& workspace_;
  const CueCursor& cursor_;
  std::vector<CueObject> before_;
  std::vector<CueObject> renamed_;  // before any `$from` is added, which can change the order
  std::vector<CueObject> after_;    // of the last comparison
};

}  // namespace

std::string cue_rename_refusal(const CueCursor& cursor) {
  CueModel& model = *cursor.model;
  const std::string_view text = model.sources().text(cursor.name->range);
  const std::vector<const CueName*> occurrences = cue_occurrences(*cursor.index, *cursor.name);
  if (llvm::none_of(occurrences, [](const CueName* name) { return name->declares(); }))
    return fmt::format("`{}` is not declared in the specification", text);
  std::string refusal;
  const bool evaluated = model.evaluate([&] {
    for (const CueName* name : occurrences) {
      if (name->role == CueName::Role::Import) refusal = "an import cannot be renamed";
      if (is_schema_field(model.context(), *name)) refusal = fmt::format("`{}` is defined by a schema", text);
      if (model.location(name->range).path.find("/cue.mod/") != std::string::npos)
        refusal = fmt::format("`{}` is part of a dependency in cue.mod", text);
    }
    if (refusal.empty()) refusal = tag_refusal(cursor, occurrences);
  });
  return evaluated ? refusal : "the specification cannot be evaluated";
}

RenameResult rename_in_cue(Workspace& workspace, std::span<const CueCursor> cursors, std::string_view new_name) {
  const std::string_view old_name = cursors.front().model->sources().text(cursors.front().name->range);
  if (!cue::is_identifier(new_name) || cue::gen::is_keyword(new_name))
    return {{}, fmt::format("`{}` is not an identifier", new_name)};
  std::vector<TextEdit> renames;
  for (const CueCursor& cursor : cursors) {
    if (std::string refusal = cue_rename_refusal(cursor); !refusal.empty()) return {{}, std::move(refusal)};
    for (const CueName* name : cue_occurrences(*cursor.index, *cursor.name)) {
      if (name->role == CueName::Role::Field && cue_name_prefix(new_name) != cue_name_prefix(old_name))
        return {{}, "a rename cannot add or remove `_` or `#`: that decides whether a field declares objects"};
      renames.push_back({cursor.model->location(name->range), std::string(new_name)});
    }
  }
  if (new_name == old_name) return {};
  sort_cue_edits(renames);
  std::vector<TextEdit> edits = renames;
  std::vector<CueRenameCheck> checks;
  for (const CueCursor& cursor : cursors)
    if (std::string refusal = checks.emplace_back(workspace, cursor).add_moves(renames, edits); !refusal.empty())
      return {{}, std::move(refusal)};
  sort_cue_edits(edits);
  // A `$from` for one specification can be in a file that another has too.
  for (CueRenameCheck& check : checks)
    if (std::string refusal = check.verify(edits); !refusal.empty()) return {{}, std::move(refusal)};
  return {std::move(edits), {}};
}

}  // namespace pravo::driver::editor
