#include "tools/driver/editor/analysis/workspace.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <string>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "runtime/testing/temp_directory.h"

namespace pravo::driver {

namespace {

using FileTexts = std::map<std::string, std::string>;
using Ids = std::vector<std::string_view>;

class EditorSession {
 public:
  explicit EditorSession(const FileTexts& files) {
    for (const auto& [name, text] : files) {
      std::filesystem::create_directories(std::filesystem::path(path(name)).parent_path());
      std::ofstream(path(name)) << text;
    }
    workspace.add_folder(directory_.path);
  }

  std::string path(const std::string& name) const { return directory_.path / name; }

  void open(const std::string& name) {
    workspace.open(path(name), *workspace.text(path(name)));
    workspace.analyze();
  }

  void type(const std::string& name, std::string_view old_text, std::string_view new_text) {
    if (!workspace.is_open(path(name))) open(name);
    std::string text = *workspace.text(path(name));
    REQUIRE(text.find(old_text) != std::string::npos);
    workspace.change(path(name), text.replace(text.find(old_text), old_text.size(), new_text));
  }

  // Returns whether a slice sufficed. A new workspace must have the same findings.
  bool replace(const std::string& name, std::string_view old_text, std::string_view new_text) {
    type(name, old_text, new_text);
    const CheckCounts before = workspace.check_counts();
    CHECK(workspace.analyze(nullptr, Pace::Keystroke).failures.empty());
    if (workspace.check_counts().previewed != before.previewed) CHECK(workspace.analyze().failures.empty());

    Workspace fresh;
    fresh.add_folder(directory_.path);
    const std::vector<std::string> files = workspace.source_files();
    for (const std::string& file : files) fresh.open(file, *workspace.text(file));
    fresh.analyze();
    for (const std::string& file : files) {
      const std::vector<Finding>& found = workspace.findings(file);
      const std::vector<Finding>& expected = fresh.findings(file);
      CHECK_MESSAGE(std::is_permutation(found.begin(), found.end(), expected.begin(), expected.end()), file);
    }
    return workspace.check_counts().full == before.full;
  }

  Ids ids(const std::string& name) {
    workspace.analyze(nullptr, Pace::Keystroke);
    Ids out;
    for (const Finding& finding : workspace.findings(path(name))) out.push_back(diagnostic_id(finding.kind));
    return out;
  }

  Workspace workspace;

 private:
  runtime::testing::TempDirectory directory_;
};

constexpr const char* kCallsShared = "module \"m\" {\n  source = \"../shared\"\n  v = 1\n}\n";

TEST_CASE("a module is checked through the roots that call it") {
  EditorSession editor(
      {{"a/main.tf", kCallsShared}, {"b/main.tf", kCallsShared}, {"shared/main.tf", "variable \"v\" {}\n"}});
  CHECK(editor.workspace.roots_of(editor.path("shared/main.tf")) == std::vector{editor.path("a"), editor.path("b")});
  editor.open("shared/main.tf");
  CHECK(editor.ids("shared/main.tf") == Ids{"unused-variable"});
  CHECK(editor.replace("shared/main.tf", "\"v\" {}", "\"w\" { default = 1 }"));
  CHECK(editor.ids("b/main.tf") == Ids{"unknown-module-argument"});
  editor.workspace.close(editor.path("shared/main.tf"));
  CHECK(editor.ids("b/main.tf").empty());
}

TEST_CASE("an excluded root is no caller") {
  EditorSession editor({{"a/main.tf", kCallsShared}, {"b/main.tf", kCallsShared}, {"shared/main.tf", ""}});
  editor.workspace.open(editor.path("pravoc.hcl"), "check {\n  exclude = [\"b\"]\n}\n");
  CHECK(editor.workspace.roots_of(editor.path("shared/main.tf")) == std::vector{editor.path("a")});
}

TEST_CASE("documents need not exist on disk") {
  EditorSession editor(
      FileTexts{{"main.tf", "module \"m\" {\n  source = \"./new\"\n}\nvariable \"n\" {\n  type = number\n}\n"}});
  editor.open("main.tf");
  CHECK(editor.ids("main.tf") == Ids{"module-directory-missing"});
  editor.workspace.open(editor.path("new/main.tf"), "");
  CHECK(editor.ids("main.tf") == Ids{"unused-variable"});
  const FileTexts faulty = {{"terraform.tfvars", "n = \"x\"\n"},
                            {"x.auto.tfvars", "other = 1\n"},
                            {"env/prod.tfvars", "n = []\n"},
                            {"tests/a.tftest.hcl", "walk {}\n"},
                            {"pravoc.hcl", "nonsense {}\n"}};
  for (const auto& file : faulty) {
    const std::string& name = file.first;
    editor.workspace.open(editor.path(name), file.second);
    CHECK_MESSAGE(editor.ids(name).size() == 1, name);
    editor.workspace.close(editor.path(name));
    CHECK_MESSAGE(editor.ids(name).empty(), name);
  }
}

TEST_CASE("a test or a variable file belongs to a module at most four directories above it") {
  EditorSession editor(FileTexts{{"main.tf", "variable \"n\" {\n  type = number\n}\n"}});
  for (const std::string name : {"x.tfvars", "x.tftest.hcl"}) {
    editor.workspace.open(editor.path("a/b/c/d/" + name), "");
    CHECK(editor.workspace.roots_of(editor.path("a/b/c/d/" + name)) == editor.workspace.roots());
    editor.workspace.open(editor.path("a/b/c/d/e/" + name), "");
    CHECK(editor.workspace.roots_of(editor.path("a/b/c/d/e/" + name)).empty());
  }
  editor.workspace.change(editor.path("a/b/c/d/x.tfvars"), "n = []\n");
  CHECK(editor.ids("a/b/c/d/x.tfvars").size() == 1);
}

TEST_CASE("a test in `tests` is checked with the module above, and with one beside it") {
  EditorSession editor({{"a/main.tf", ""}, {"a/tests/main.tf", ""}, {"a/tests/x.tftest.hcl", ""}});
  CHECK(editor.workspace.roots_of(editor.path("a/tests/x.tftest.hcl")) ==
        std::vector{editor.path("a"), editor.path("a/tests")});
}

TEST_CASE("a module in TF_DATA_DIR is checked through the root that installed it") {
  EditorSession editor(
      {{"a/main.tf", ""}, {"a/.cache/tf/modules/modules.json", "{}"}, {"a/.cache/tf/modules/m/main.tf", ""}});
  const std::string installed = editor.path("a/.cache/tf/modules/m/main.tf");
  editor.open("a/.cache/tf/modules/m/main.tf");
  setenv("TF_DATA_DIR", ".cache/tf", 1);
  CHECK(editor.workspace.roots_of(installed) == std::vector{editor.path("a")});
  unsetenv("TF_DATA_DIR");
  CHECK(editor.workspace.roots_of(installed) == std::vector{editor.path("a/.cache/tf/modules/m")});
}

TEST_CASE("a link sees the unsaved text of its target") {
  EditorSession editor(
      {{"common/shared.tf", "locals {\n  a = 1\n}\n"}, {"root/main.tf", "output \"o\" {\n  value = local.a\n}\n"}});
  std::filesystem::create_symlink("../common/shared.tf", editor.path("root/shared.tf"));
  editor.replace("common/shared.tf", "a =", "b =");
  CHECK(editor.ids("root/main.tf") == Ids{"undeclared-local"});
}

TEST_CASE("a cancelled analysis is continued") {
  EditorSession editor(FileTexts{{"main.tf", "locals {\n  a = 1\n}\n"}});
  editor.open("main.tf");
  editor.workspace.change(editor.path("main.tf"), "locals {\n  a = var.none\n}\n");
  const CancelFlag cancel = true;
  const WorkspaceAnalysis cancelled = editor.workspace.analyze(&cancel);
  CHECK(cancelled.cancelled);
  CHECK(cancelled.changed.empty());
  CHECK(editor.ids("main.tf") == Ids{"undeclared-variable"});
}

TEST_CASE("a variable file reaches the validations of called modules") {
  EditorSession editor({{"main.tf", "variable \"v\" {}\nmodule \"m\" {\n  source = \"./m\"\n  n = var.v\n}\n"},
                        {"m/main.tf",
                         "variable \"n\" {\n  validation {\n    condition = var.n < 5\n"
                         "    error_message = \"small\"\n  }\n}\n"},
                        {"terraform.tfvars", "v = 1\n"}});
  CHECK(editor.replace("terraform.tfvars", "1", "9"));
  CHECK(editor.ids("main.tf") == Ids{"argument-refused"});
}

TEST_CASE("fixes come from the whole root") {
  EditorSession editor(
      {{"a.tf", "locals {\n  a = 1\n  b = 2\n}\n"}, {"b.tf", "output \"o\" {\n  value = local.b\n}\n"}});
  CHECK(editor.replace("a.tf", "a = 1", "a = 3"));
  const std::vector<Finding> findings = editor.workspace.findings_with_fixes(editor.path("a.tf"), 0, UINT32_MAX);
  REQUIRE(findings.size() == 1);
  REQUIRE(findings[0].fixes.size() == 1);
  CHECK(findings[0].fixes[0].location.begin.line == 2);
  CHECK(findings[0].fixes[0].location.end.line == 3);
}

// Too long for a slice to hold all of it.
FileTexts long_chain() {
  FileTexts files{{"main.tf",
                   "variable \"spare\" {}\nlocals {\n  tags = { team = \"a\" }\n}\n"
                   "resource \"terraform_data\" \"r0\" {\n  input = { n = 0 }\n}\n"}};
  for (int i = 1; i < 600; ++i)
    files[fmt::format("f{}.tf", i / 20)] += fmt::format(
        "resource \"terraform_data\" \"r{}\" {{\n  input = {{ n = terraform_data.r{}.output.n, tags = local.tags "
        "}}\n}}\n",
        i, i - 1);
  files["output.tf"] = "output \"last\" {\n  value = terraform_data.r599.output\n}\n";
  return files;
}

TEST_CASE("most edits of a large root are sliced") {
  EditorSession editor(long_chain());
  CHECK(editor.replace("f10.tf", "tags = local.tags", "tags = var.spare"));
  CHECK(editor.ids("main.tf").empty());
  CHECK(editor.replace("f10.tf", "var.spare", "(local.tags"));
  CHECK(editor.replace("f10.tf", "(local.tags", "terraform_data.r31x.id"));
  CHECK(editor.ids("f10.tf") == Ids{"undeclared-resource"});
  CHECK(editor.replace("f10.tf", "r31x", "r31"));
  CHECK(editor.ids("main.tf") == Ids{"unused-variable"});
  CHECK(editor.replace("f10.tf", "{ n = terraform_data.r218", "{ m = terraform_data.r218"));
  CHECK(editor.ids("f11.tf") == Ids{"no-such-attribute"});
}

TEST_CASE("edits with distant effects check the whole root") {
  EditorSession editor(long_chain());
  CHECK(!editor.replace("main.tf", "n = 0", "n = sensitive(0)"));
  CHECK(editor.ids("output.tf") == Ids{"sensitive-in-output"});
  CHECK(!editor.replace("main.tf", "sensitive(0)", "terraform_data.r599.id"));
  CHECK(editor.ids("f0.tf") == Ids{"reference-cycle"});
}

TEST_CASE("no keystroke checks all of a large root") {
  EditorSession editor(long_chain());
  editor.type("main.tf", "team = \"a\"", "team = (");
  CHECK(std::ranges::count(editor.ids("main.tf"), "unclosed-bracket") == 1);
  const CancelFlag cancel = true;
  CHECK(editor.workspace.analyze(&cancel, Pace::Pause).cancelled);
  editor.workspace.changed_on_disk(editor.path("main.tf"));
  editor.workspace.open(editor.path("f1.tf"), *editor.workspace.text(editor.path("f1.tf")));
  editor.type("main.tf", "team = (", "team = var.spar");
  CHECK(editor.ids("main.tf") == Ids{"unused-variable", "undeclared-variable"});
  editor.type("main.tf", "var.spar", "sensitive(var.spare)");
  CHECK(editor.ids("main.tf") == Ids{"unused-variable"});
  CHECK(editor.workspace.check_counts().full == 1);

  CHECK(!editor.workspace.analyze(nullptr, Pace::Pause).partial);
  CHECK(editor.ids("main.tf").empty());
  CHECK(editor.ids("output.tf") == Ids{"sensitive-in-output"});
}

TEST_CASE("a warning about the whole root comes and goes in a pause") {
  EditorSession editor({{"a.tf", "resource \"terraform_data\" \"a\" {}\nlocals {\n  key = \"k\"\n}\n"},
                        {"b.tf", "resource \"terraform_data\" \"b\" {\n  for_each = toset([local.key])\n}\n"}});
  editor.type("a.tf", "\"k\"", "terraform_data.a.id");
  CHECK(editor.ids("b.tf").empty());
  editor.workspace.analyze(nullptr, Pace::Pause);
  CHECK(editor.replace("b.tf", "resource", "\nresource"));
  CHECK(editor.ids("b.tf") == Ids{"instances-unknown"});
  editor.type("a.tf", "terraform_data.a.id", "\"k\"");
  editor.workspace.analyze(nullptr, Pace::Pause);
  CHECK(editor.ids("b.tf").empty());
}

TEST_CASE("the snapshot of a large root stays recent until it is renewed") {
  EditorSession editor(long_chain());
  const std::string root = editor.workspace.roots().front();
  const std::shared_ptr<const Snapshot> first = editor.workspace.snapshot(root);
  editor.type("main.tf", "n = 0", "n = 1");
  CHECK(editor.workspace.snapshot(root, Freshness::Recent).get() == first.get());
  CHECK(editor.workspace.renew_snapshot(nullptr));
  CHECK(editor.workspace.snapshot(root, Freshness::Recent).get() != first.get());
  CHECK(!editor.workspace.renew_snapshot(nullptr));
}

}  // namespace

}  // namespace pravo::driver
