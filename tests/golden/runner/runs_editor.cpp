// The editor's queries, asked at the cursors in the files of a test: `<|>`, or `<|NAME>` for one that a run can select.
#include <algorithm>
#include <cstdlib>

#include <fmt/format.h>

#include "ir/base/trim.h"
#include "tests/golden/runner/run_functions.h"
#include "tests/golden/runner/test_file.h"
#include "tools/driver/editor/analysis/workspace.h"
#include "tools/driver/editor/cue/cue_queries.h"
#include "tools/driver/editor/terraform_queries.h"

namespace pravo::testing {

namespace {

namespace editor = driver::editor;

struct Cursor {
  std::string name;
  std::string file;
  uint32_t offset = 0;
};

// The first run takes them out of the files.
const std::vector<Cursor>& cursors_of(RunContext& c) {
  if (const auto* known = std::any_cast<std::vector<Cursor>>(&c.state)) return *known;
  auto& cursors = c.state.emplace<std::vector<Cursor>>();
  for (RunContext::File& file : c.files) {
    for (size_t at = file.text.find("<|"); at != std::string::npos; at = file.text.find("<|", at)) {
      const size_t length = std::min(file.text.find('>', at), file.text.size()) - at;
      cursors.push_back({file.text.substr(at + 2, length - 2), file.name, static_cast<uint32_t>(at)});
      file.text.erase(at, length + 1);
    }
  }
  return cursors;
}

// A workspace with the files of the test, for one run.
class EditorRun {
 public:
  explicit EditorRun(RunContext& c) : c_(c), cursors_(cursors_of(c)), out_(c.outputs["answers"]) {
    setenv("TF_DATA_DIR", c.option_value("TF_DATA_DIR").c_str(), 1);
    workspace_.add_folder(c.directory());
  }
  EditorRun(const EditorRun&) = delete;
  EditorRun& operator=(const EditorRun&) = delete;
  ~EditorRun() { unsetenv("TF_DATA_DIR"); }

  // At the cursors that the options name, or at all if they name none.
  template <class Ask>
  void at_cursors(const Ask& ask) {
    const auto is_name = [](const std::string& option) { return option.find('=') == std::string::npos; };
    const auto terraform = editor::terraform_queries(workspace_);
    const auto cue = editor::cue_queries(workspace_);
    for (const Cursor& cursor : cursors_) {
      if (std::ranges::any_of(c_.options, is_name) && !c_.option(cursor.name)) continue;
      const std::string path = c_.directory() + "/" + cursor.file;
      workspace_.open(path, *workspace_.text(path));
      out_ += place({path, {cursor.offset, cursor.offset}}, "<|>") + "\n";
      const size_t before = out_.size();
      ask(cue->handles(path) ? *cue : *terraform, path, cursor.offset);
      if (out_.size() == before) answer("(nothing)");
    }
    if (out_.empty()) c_.problems.emplace_back("the run has no cursor");
  }

  void answer(std::string_view text) {
    for (const std::string_view line : split_lines(text))
      if (!line.empty()) out_ += fmt::format("  {}\n", line);
  }

  std::string text(const editor::Location& at) const {
    return workspace_.text(at.path)->substr(at.span.begin, at.span.end - at.span.begin);
  }

  // `FILE:LINE: ` and that line, with `mark` in place of the span.
  std::string place(const editor::Location& at, std::string_view mark) const {
    const auto file = workspace_.text(at.path);
    const std::string_view before = std::string_view(*file).substr(0, at.span.begin);
    const std::string_view after = std::string_view(*file).substr(at.span.end);
    const std::string line =
        fmt::format("{}{}{}", before.substr(before.rfind('\n') + 1), mark, after.substr(0, after.find('\n')));
    return fmt::format("{}:{}: {}", at.path.substr(c_.directory().size() + 1), std::ranges::count(before, '\n') + 1,
                       trim(line));
  }

  void answer(const std::vector<editor::Location>& locations) {
    for (const editor::Location& at : locations) answer(place(at, fmt::format("[{}]", text(at))));
  }

 private:
  RunContext& c_;
  const std::vector<Cursor>& cursors_;
  std::string& out_;
  driver::Workspace workspace_;
};

}  // namespace

void run_hover(RunContext& c) {
  EditorRun run(c);
  run.at_cursors([&](editor::Queries& queries, const std::string& path, uint32_t offset) {
    if (const auto hover = queries.hover(path, offset))
      run.answer(fmt::format("[{}]\n{}", run.text({path, hover->span}), hover->markdown));
  });
}

void run_definition(RunContext& c) {
  EditorRun run(c);
  run.at_cursors([&](editor::Queries& queries, const std::string& path, uint32_t offset) {
    run.answer(queries.definition(path, offset));
  });
}

void run_references(RunContext& c) {
  EditorRun run(c);
  run.at_cursors([&](editor::Queries& queries, const std::string& path, uint32_t offset) {
    run.answer(queries.references(path, offset, true));
  });
}

// Like a client, it keeps the items that start with what is typed.
void run_completion(RunContext& c) {
  EditorRun run(c);
  run.at_cursors([&](editor::Queries& queries, const std::string& path, uint32_t offset) {
    const editor::Completions found = queries.complete(path, offset);
    for (const editor::CompletionItem& item : found.items)
      if (item.label.starts_with(run.text({path, {found.replace.begin, offset}})))
        run.answer(item.detail.empty() ? item.label : fmt::format("{}: {}", item.label, item.detail));
  });
}

void run_rename(RunContext& c) {
  EditorRun run(c);
  run.at_cursors([&](editor::Queries& queries, const std::string& path, uint32_t offset) {
    const editor::RenameResult result = queries.rename(path, offset, c.option_value("to"));
    for (const editor::TextEdit& edit : result.edits)
      run.answer(run.place(edit.location, fmt::format("[{} -> {}]", run.text(edit.location), edit.replacement)));
    if (!result.refusal.empty()) run.answer("refused: " + result.refusal);
    if (!result.warning.empty()) run.answer("warning: " + result.warning);
  });
}

}  // namespace pravo::testing
