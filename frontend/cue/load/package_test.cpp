#include "frontend/cue/load/package.h"

#include <doctest/doctest.h>

#include "frontend/cue/syntax/testing.h"
#include "frontend/terraform/load/testing.h"

namespace pravo::cue::package_test {
namespace {

struct Project {
  load::testing::Folder folder;
  PackageRequest request;
  SourceManager sources;
  std::unique_ptr<Packages> packages;

  Project(std::initializer_list<std::pair<std::string, std::string>> files) {
    folder.write("cue.mod/module.cue", "module: \"a.test/m@v1\"\nlanguage: version: \"v0.16.0\"");
    for (const auto& [name, text] : files) folder.write(name, text);
    request.environment = Environment({}, folder.path());
  }

  // The names of the files of each package, or the errors.
  std::string load() {
    Diagnostics diags;
    packages = load_packages(request, sources, diags);
    if (!diags.empty()) return testing::diagnostics_text(diags, sources);
    std::string out;
    for (const Package& package : packages->all) {
      out += fmt::format("{}{}:", out.empty() ? "" : "; ", package.name);
      for (const File& file : package.files) out += fmt::format(" {}", sources.name(file.id));
    }
    return out;
  }

  void refused(std::string_view part) {
    const std::string result = load();
    CHECK_MESSAGE(result.find(part) != std::string::npos, result, " lacks ", std::string(part));
  }

  std::string tree(const File& file) const { return testing::tree_text(*file.body, packages->arena); }
};

TEST_CASE("cue loader: the files of a package") {
  Project project{{"z.cue", "package p\nz: 1"},  {"other.cue", "package q\n]"},       {"d/b.cue", "package p\nb: z"},
                  {"d/a.cue", "package p"},      {"d/_a.cue", "package x"},           {"d/a_test.cue", "package x"},
                  {"d/a_tool.cue", "package x"}, {"d/c.cue", "@ignore()\npackage x"}, {"d/plain.cue", "a: 1"}};
  project.request.directory = "d/";
  CHECK(project.load() == "p: ../z.cue a.cue b.cue");
  CHECK(project.packages->root().path == "a.test/m/d");

  project.request.directory = ".";
  project.refused("found packages `q` and `p`, but only one can be loaded [cue-package]");
  project.request.package = "p";
  CHECK(project.load() == "p: z.cue");
  project.request.package = "r";
  project.refused("directory `.` has no package `r`");
  project.request.directory = "missing";
  project.refused("[directory-unreadable]");
}

TEST_CASE("cue loader: named files") {
  Project project{{"a.cue", "a: 1"}, {"b.json", "{\"b\": [-1]}"}, {"c.yaml", "c: x\n---\n[1]"}, {"d.json", "{a: 1}"}};
  project.request.files = {"b.json", "a.cue", "c.yaml"};
  CHECK(project.load() == ": b.json a.cue c.yaml c.yaml");
  CHECK(project.tree(project.packages->root().files[0]) == "(struct (struct (b: (list (- 1)))))");
  project.request.separate_data = true;
  CHECK(project.load() == ": a.cue");
  CHECK(project.tree(project.packages->documents.at(1)) == "(struct (struct (c: \"x\")))");
  for (const char* name : {"d.json", "missing.cue"}) {
    project.request.files = {name};
    project.refused("[file-unreadable]");
  }
  project.request.files = {"a.toml"};
  project.refused("the file type of `a.toml`");
}

TEST_CASE("cue loader: imports") {
  Project project{{"a.cue", "package p\nimport (\"a.test/m/b@v1:c\", \"b.test/v\", \"list\")\nx: [c, v, list]"},
                  {"b/b.cue", "package c\nimport \"b.test/v\"\nx: v"},
                  {"cue.mod/gen/b.test/v/g.cue", "package v"},
                  {"cue.mod/usr/b.test/v/u.cue", "package v"}};
  CHECK(project.load() == "p: a.cue; c: b/b.cue; v: cue.mod/gen/b.test/v/g.cue cue.mod/usr/b.test/v/u.cue; list:");

  const auto refused_import = [&](std::string_view path, std::string_view part) {
    project.folder.write("a.cue", fmt::format("package p\nimport i \"{}\"\nx: i", path));
    project.refused(part);
  };
  refused_import("tool/exec", "a.cue:2:8: cannot import `tool/exec`: it is not among the standard packages");
  refused_import("cue.dev/x/k8s", "does not fetch modules from registries");
  refused_import("a.test/m/b@v2:c", "[cue-import]");
  refused_import("a.test/m/b", "write `\"a.test/m/b:c\"`");
  refused_import("a.test/m/../b", "an element of the path");
  refused_import("./b", "not with a directory");
  project.folder.write("b/b.cue", "package c\nimport \"a.test/m:p\"\nx: p");
  refused_import("a.test/m/b:c", "import cycle: `a.test/m` -> `a.test/m/b` -> `a.test/m`");
}

TEST_CASE("cue loader: specifications") {
  Project project{{"a.cue", "package p\nimport \"a.test/m/b\"\nx: b"},
                  {"b/b.cue",
                   "package b\nimport (\"pravo.dev/pravo\", \"pravo.dev/providers/hashicorp/null:null_\")\n"
                   "x: [pravo, null_]"},
                  {"c/c.cue", "package c\n// pravo.dev/pravo\nimport \"a.test/m/c\""},
                  {"d/d.cue", "package d\nimport (\"pravo.dev/pravo\""},
                  {"e/e.cue", "package e\nimport \"pravo.dev/providers/aws\"\nx: aws"}};
  CHECK(holds_specification(project.request.environment, "."));
  CHECK(holds_specification(project.request.environment, "d"));
  CHECK_FALSE(holds_specification(project.request.environment, "c"));
  CHECK_FALSE(holds_specification(project.request.environment, "missing"));

  project.refused("run `pravoc init`");
  project.request.specification = true;
  REQUIRE(project.load() == "p: a.cue; b: b/b.cue; pravo:; null_:");
  CHECK(project.packages->all[2].origin == Package::Origin::Pravo);
  CHECK(project.packages->all[3].provider == "registry.terraform.io/hashicorp/null");
  project.request.directory = "e";
  project.refused("pravo.dev has no such package");
}

TEST_CASE("cue loader: tags") {
  Project project{{"a.cue", "package p\ns: string @tag(stage,short=dev|live)\nn: int @tag(n,type=int)"},
                  {"b.cue", "@if(debug && !(live || x))\npackage p"}};
  CHECK(project.load() == "p: a.cue");
  project.request.tags = {"debug", "dev", "n=-1K"};
  REQUIRE(project.load() == "p: a.cue b.cue");
  CHECK(project.tree(project.packages->root().files[0]) ==
        "(struct (s: @tag(stage,short=dev|live) (& string \"dev\")) (n: @tag(n,type=int) (& int -1000)))");
  project.request.tags = {"stag=a"};
  CHECK(project.load() == "tag `stag` is not used in any file [cue-tag] did you mean `stage`?");
  project.request.tags = {"stage"};
  project.refused("give it a value");
  project.request.tags = {"n=1.5"};
  project.refused("not a valid `int`");

  Project{{"a.cue", "package p\na: [{b: _ @tag(b)}]"}}.refused("not allowed in a list");
  Project{{"a.cue", "@if(a +)\npackage p"}}.refused("`@if` takes only");
  Project{{"a.cue", "@extern(embed)\npackage p\na: _ @embed(file=a.json)"}}.refused("there is no such file");
}

TEST_CASE("cue loader: expressions") {
  Project project{{"a.cue", "package p\nlist: 1\n_h: 2"}};
  project.load();
  Diagnostics diags;
  const syntax::Struct* scope = load_expression(*project.packages, "[list, _h, json, other]", project.sources, diags);
  REQUIRE(scope != nullptr);
  const auto reference = [&](size_t i) -> const syntax::Reference& {
    return scope->declarations.at(0)->as<syntax::List>().elements.at(i)->as<syntax::Reference>();
  };
  CHECK(reference(0).scope == scope);
  CHECK(reference(1).label == project.packages->root().files[0].body->declarations[1]->as<syntax::Field>().label);
  CHECK(reference(2).import->package->path == "encoding/json");
  CHECK(reference(3).binding == syntax::Binding::Field);
  CHECK(load_expression(*project.packages, "a: 1", project.sources, diags) == nullptr);
}

}  // namespace
}  // namespace pravo::cue::package_test
