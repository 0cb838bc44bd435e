#include "runtime/exec/guards/guards.h"

#include <doctest/doctest.h>

#include "ir/diagnostics/runtime.h"
#include "runtime/exec/guards/renames.h"
#include "runtime/testing/plan_fixture.h"

namespace pravo::runtime {

namespace {

using enum Action;
using Rows = std::vector<testing::ChangeRow>;

struct Guarded : testing::PlanFixture {
  using PlanFixture::PlanFixture;
  std::string findings() {
    const std::vector<Rename> renames = find_renames(finished());
    record_renames(renames, plan.review);
    plan.review.hazards = find_hazards(finished(renames));
    Diagnostics found = judge_hazards(plan.review.hazards, plan.policy);
    found.append(run_guards(finished(renames)));
    return summary(found);
  }
  FinishedPlan finished(std::span<const Rename> renames = {}) {
    return {plan, context, options, providers, {}, of_walk, renames};
  }
  Diagnostics of_walk;
};

}  // namespace

TEST_CASE("each guard reports its harm, and nothing beside it") {
  const testing::ChangeRow import{NoOp, "t.a", "id=1 name=x", "id=1 name=x", "import"};
  const std::vector<std::pair<Rows, std::string>> table = {
      {{{Delete, "t.old", "id=1", "", "protected"}}, "error protected-destroy"},
      {{{Delete, "t.old", "id=1"}}, ""},
      {{{DeleteThenCreate, "t.a", "id=1", "id=?", "protected"}}, "error protected-destroy"},
      {{{Delete, "u.old", "id=m"}, {NoOp, "t.kept", "id=m/s", "", "unplanned needs=u.old"}}, "error protected-destroy"},
      {{{Delete, "u.old", "id=m"}, {NoOp, "t.kept", "id=mm/s", "", "unplanned needs=u.old"}}, ""},
      {{{Delete, "u.old", "id=m"}, {NoOp, "t.kept", "id=m/s", "", "unplanned"}}, ""},
      {{{Delete, "u.old", "id=m"}, {NoOp, "t.b", "id=m/s", "", "unplanned needs=u.old"}}, ""},
      {{{Forget, "t.old", "id=1", "", "protected"}}, "warning objects-forgotten"},
      {{{Delete, "t.old", "id=1 name=x"}, {Create, "t.kept", "", "id=? name=x"}}, "error protected-destroy"},
      {{{Delete, "t.old", "id=1 name=x"}, {Create, "t.kept", "", "id=? name=y"}}, ""},
      {{import, {Delete, "t.old", "id=1 name=x"}}, "error import-id-invalid"},
      {{import, {DeleteThenCreate, "t.c", "id=1 name=x", "id=? name=y"}}, "error import-id-invalid"},
      {{import, {Delete, "t.old", "id=2 name=x"}}, ""},
      {{import, {Delete, "t.old", "id=1 name=y"}}, ""},
      {{import, {Delete, "u.old", "id=1"}}, "warning import-destroyed"},
      {{import, {Delete, "u.old", "id=2"}}, ""},
      {{{NoOp, "s.key", "id=1", "id=1", "import"}, {Delete, "s.old", "id=1"}}, ""},
      {{{DeleteThenCreate, "t.a", "id=1", "id=?", "import"}}, "warning import-destroyed"},
      {{{DeleteThenCreate, "t.a", "id=1", "id=?", "import reason=replace_by_request"}}, ""},
      {{{Update, "t.a", "id=1 name=x", "id=1 name=y", "import"}}, "warning import-renames"},
      {{{Update, "t.a", "id=1 name=x", "id=1 name=x parent=p", "import"}}, ""},
      {{{Update, "t.a", "id=1 name=x", "id=1 name=y"}}, ""}};
  for (size_t row = 0; row < table.size(); ++row) {
    CAPTURE(row);
    CHECK(Guarded(table[row].first).findings() == table[row].second);
  }
}

TEST_CASE("strict makes likely harm an error, unless its destroy is allowed") {
  for (const auto& [allowed, findings] : std::map<std::string, std::string>{
           {"t.old", "warning objects-forgotten"},
           {"t.other", "error protected-destroy, warning allow-destroy-unused, warning objects-forgotten"}}) {
    Guarded t({{Delete, "t.old[1]", "id=1", "", "protected"}, {Forget, "t.gone", "id=2"}});
    t.plan.policy.is_strict = true;
    t.plan.policy.allowed = {TargetAddress::parse(allowed, t.plan.addresses()).value_or(TargetAddress())};
    const std::string expected = findings;
    CHECK(t.findings() == expected);
  }
}

TEST_CASE("a name counts only within a parent that is renamed too") {
  for (const std::string name : {"north", "south"}) {
    Guarded t({{Delete, "u.old", "id=1 name=north"},
               {Create, "u.new", "", "id=? name=" + name},
               {Delete, "t.old", "id=2 name=x parent=1"},
               {Create, "t.a", "", "id=? name=x parent=?"}});
    t.findings();
    CHECK(t.plan.review.renames.contains("t.old") == (name == "north"));
    CHECK(t.plan.review.proved_renames.empty());
  }
}

TEST_CASE("a round must change something") {
  for (const Action action : {NoOp, Update}) {
    Guarded t({{action, "t.a", "id=1", "id=1"}});
    t.plan.deferrals.blocks = {"t.b"};
    CHECK(t.findings() == (action == NoOp ? "error deferral-stalled" : ""));
  }
}

TEST_CASE("nothing is built on an object whose refresh was ignored") {
  for (const std::string address : {"t.b", "t.c"}) {
    Guarded t({{NoOp, "t.a", "id=1", "id=1"}, {Create, address, "", "id=?"}});
    t.of_walk.emit({}, diag::RefreshIgnored, "t.a").address("t.a");
    CHECK(t.findings() == (address == "t.b" ? "error refresh-needed" : ""));
  }
}

TEST_CASE("a neighbour tells apart the objects that have equal arguments") {
  const Rows with_parent = {
      {Delete, "t.child", "id=4 parent=1"}, {Delete, "t.other", "id=5 parent=7"}, {Create, "t.b", "", "id=? parent=?"}};
  const Rows with_user = {{Delete, "s.used", "id=2"}, {Delete, "s.unused", "id=3"}, {Create, "s.key", "", "id=?"}};
  for (auto [rows, renamed] : {std::pair(with_parent, "t.child"), std::pair(with_user, "s.used")}) {
    rows.insert(rows.end(), {{Delete, "t.old", "id=1 name=x parent=2", "", "needs=s.used"},
                             {Create, "t.a", "", "id=? name=x parent=?"}});
    Guarded t(rows);
    t.findings();
    CHECK(t.plan.review.renames.size() == 2);
    CHECK(t.plan.review.renames.contains(renamed));
  }
}

TEST_CASE("equal arguments are a resemblance, and a move only if they fit no other object") {
  struct Row {
    Rows changes;
    const char* findings;
    size_t moves;
  };
  for (const Row& row : std::vector<Row>{
           {{{Delete, "t.old", "id=1 parent=x"}, {Create, "t.a", "", "id=? parent=x"}}, "", 1},
           {{{Delete, "t.old", "id=1 parent=x"}, {Create, "t.a", "", "id=? parent=y"}}, "", 0},
           {{{Delete, "t.old", "id=1"}, {NoOp, "t.b", "id=2", "id=2"}, {Create, "t.a", "", "id=?"}}, "", 1},
           {{{Delete, "t.old[0]", "id=1"},
             {Delete, "t.old[1]", "id=2"},
             {Create, "t.a[0]", "", "id=?"},
             {Create, "t.a[1]", "", "id=?"}},
            "",
            2},
           {{{Delete, "t.old", "id=1"}, {Create, "t.a", "", "id=?"}, {Create, "t.b", "", "id=?"}},
            "warning move-missing",
            0},
           {{{Delete, "t.a[\"leaver\"]", "id=1"}, {Create, "t.a[\"joiner\"]", "", "id=?"}},
            "warning move-missing",
            0}}) {
    Guarded t(row.changes);
    CHECK(t.findings() == row.findings);
    CHECK(t.plan.review.renames.size() == row.moves);
  }
}

TEST_CASE("a move is unmatched only if the plan destroys what it may have meant") {
  const testing::ChangeRow create{Create, "t.a[0]", "", "id=? name=x"};
  const testing::ChangeRow lost{Delete, "t.a[1]", "id=1 name=x", "", "from=t.old[1]"};
  const std::vector<std::pair<Rows, bool>> table = {{{create}, false},
                                                    {{create, lost}, true},
                                                    {{{NoOp, "t.a[0]", "id=2", "id=2", "from=t.old[0]"}, lost}, false},
                                                    {{create, {Delete, "t.odl", "id=1 name=x"}}, true},
                                                    {{create, {Delete, "t.other", "id=1 name=y"}}, false}};
  Refactorings blocks;
  blocks.modules.emplace_back().moved.push_back({"t.old", "t.a", {}});
  for (size_t row = 0; row < table.size(); ++row) {
    Guarded t(table[row].first);
    t.context.refactorings = &blocks;
    CAPTURE(row);
    CHECK(t.findings() == (table[row].second ? "warning move-unmatched" : ""));
  }
}

TEST_CASE("an object moves as its siblings do, unless their list is reordered") {
  Rows rows = {{Delete, "t.web_a[0]", "id=1 name=x"},
               {Create, "module.app.t.web_a[0]", "", "id=? name=x"},
               {Delete, "s.web_key[1]", "id=2"},
               {Create, "module.app[\"web\"].s.key[1]", "", "id=?"},
               {Delete, "s.red", "id=3"},
               {Create, "module.app.s.green", "", "id=?"},
               {Create, "module.app.s.blue", "", "id=?"}};
  for (const bool is_kept : {true, false}) {
    Guarded t(rows);
    t.findings();
    CHECK(t.plan.review.renames.contains("s.web_key[1]") == is_kept);
    CHECK(!t.plan.review.renames.contains("s.red"));
    rows.insert(rows.end(),
                {{Delete, "t.web_a[1]", "id=4 name=y"}, {Create, "module.app.t.web_a[2]", "", "id=? name=y"}});
  }
}

}  // namespace pravo::runtime
