// Each hazard in each mode and view. tests/e2e/run/guards/run_modes.py has the views of the commands.
#include <doctest/doctest.h>

#include "ir/diagnostics/repository.h"
#include "runtime/exec/core/data_types.h"
#include "runtime/exec/guards/guards.h"
#include "runtime/exec/guards/renames.h"
#include "runtime/show/losses.h"
#include "runtime/show/show.h"
#include "runtime/show/summary_text.h"
#include "runtime/testing/plan_fixture.h"

namespace pravo::runtime {

namespace {

struct HazardRow {
  std::string name;
  std::vector<testing::ChangeRow> changes;
  std::string id;  // of its finding
  // For each of kHazardModes: Refused, Warned, or quiet.
  std::string of_data;
  std::string of_others;
  std::function<void(testing::PlanFixture&)> prepare = nullptr;
  std::optional<Hazard::Sign> of_root = std::nullopt;
};

TargetAddress whole_root() {
  TargetAddress out;
  out.whole_module = true;
  return out;
}

const std::vector<DestroyPolicy> kHazardModes = {{},
                                                 {.is_strict = true},
                                                 {.protects_data = true},
                                                 {.stops_losses = false},
                                                 {.is_strict = true, .protects_data = true, .allowed = {whole_root()}}};

std::vector<HazardRow> hazard_rows() {
  using enum Action;
  const std::string forced = "reason=replace_because_cannot_update";
  const testing::ChangeRow deleted{Delete, "t.old", "id=1 name=x"};
  const testing::ChangeRow replaced{DeleteThenCreate, "t.a", "id=1 name=x", "id=? name=y", forced};
  const testing::ChangeRow dropped{Delete, "t.a[0]", "id=1 name=x", "", "reason=delete_because_count_index"};
  const auto falls_back = [](testing::PlanFixture& t) {
    t.plan.origins[t.plan.changes[0].address].unset = {"`var.on`"};
  };
  static const Refactorings moves = [] {
    Refactorings out;
    out.modules.emplace_back().moved.push_back({"t.old", "t.a", {}});
    return out;
  }();
  const auto has_move = [](testing::PlanFixture& t) { t.context.refactorings = &moves; };
  const auto asked = [&](const char* name, std::vector<testing::ChangeRow> changes,
                         std::function<void(testing::PlanFixture&)> prepare = nullptr) {
    return HazardRow{name, std::move(changes), "data-destroyed", "--R--", "-----", std::move(prepare)};
  };
  const auto side_effect = [&](const char* name, std::vector<testing::ChangeRow> changes,
                               std::function<void(testing::PlanFixture&)> prepare = nullptr) {
    return HazardRow{name, std::move(changes), "data-destroyed", "RRR--", "-----", std::move(prepare)};
  };
  return {
      asked("a deleted block", {deleted}),
      asked("a deleted block beside a new one", {deleted, {Create, "t.a", "", "id=? name=y"}}),
      asked("a deleted key", {dropped}),
      asked("-replace", {{DeleteThenCreate, "t.a", "id=1", "id=?", "reason=replace_by_request"}}),
      asked("a taint", {{DeleteThenCreate, "t.a", "id=1", "id=?", "reason=replace_because_tainted"}}),
      asked("a trigger", {{DeleteThenCreate, "t.a", "id=1", "id=?", "reason=replace_by_triggers"}}),
      asked("keepers", {replaced},
            [](auto& t) { t.plan.changes[0].replace_paths = {Path{PathStep::attribute(Str("keepers"))}}; }),
      asked("destroy", {deleted}, [](auto& t) { t.plan.mode = PlanMode::Destroy; }),
      asked("an edited default", {dropped},
            [=](testing::PlanFixture& t) {
              falls_back(t);
              t.plan.prior.applies.defaulted = {"on"};
            }),
      side_effect("a forced replacement", {replaced}),
      side_effect("a variable that fell back", {dropped}, falls_back),
      side_effect("a dropped tag", {deleted}, [](auto& t) { t.options.dropped_tag = "on"; }),
      side_effect("another repetition", {{Delete, "t.a", "id=1", "", "reason=delete_because_wrong_repetition"}}),
      side_effect("a rename with an edit", {{Delete, "t.old", "id=1 parent=p"}, {Create, "t.a", "", "id=? parent=q"}}),
      side_effect("the state of another root", {deleted, {Delete, "u.old", "id=2"}, {Create, "s.key", "", "id=?"}}),
      {"a proposed move", {deleted, {Create, "t.a", "", "id=? name=x"}}, "move-missing", "RRR--", "-R---"},
      {"a shifted list",
       {{Delete, "t.old", "id=1"}, {Create, "t.a", "", "id=?"}, {Create, "t.b", "", "id=?"}},
       "move-missing",
       "RRRW-",
       "WRWW-"},
      {"a mistyped move",
       {{Delete, "t.a[1]", "id=1", "", "from=t.old[1]"}},
       "move-unmatched",
       "RRRW-",
       "WRWW-",
       has_move},
      {"a replaced move",
       {{DeleteThenCreate, "t.a", "id=1", "id=?", "from=t.old " + forced}},
       "move-replaced",
       "RRRW-",
       "WRWW-",
       has_move},
      {"a replaced import",
       {{DeleteThenCreate, "t.a", "id=1", "id=?", "import"}},
       "import-destroyed",
       "RRRW-",
       "WRWW-"},
      {"a destroyed import",
       {deleted, {NoOp, "t.a", "id=1 name=x", "id=1 name=x", "import"}},
       "import-id-invalid",
       "RRRR-",
       "RRRR-"},
      {"a deferred read",
       {replaced},
       "replaced-by-deferred-read",
       "RRRW-",
       "-----",
       [](auto& t) { t.plan.origins[t.plan.changes[0].address].deferred_read = "data.t.x"; }},
      {"protection", {{Delete, "t.old", "id=1", "", "protected"}}, "protected-destroy", "RRRW-", "RRRW-"},
      {"a shared state", {deleted}, "shared-state", "RRRW-", "WRWW-", nullptr, Hazard::Sign::Objection},
      {"a state that may be shared", {deleted}, "shared-state", "WWWW-", "WWWW-", nullptr, Hazard::Sign::Doubt},
  };
}

Diagnostics judge_row(const HazardRow& row, testing::PlanFixture& t) {
  const Diagnostics of_walk;
  const std::vector<Rename> renames = find_renames({t.plan, t.context, t.options, t.providers, {}, of_walk});
  record_renames(renames, t.plan.review);
  std::vector<Hazard>& hazards = t.plan.review.hazards;
  hazards = find_hazards({t.plan, t.context, t.options, t.providers, {}, of_walk, renames});
  if (row.of_root)
    std::ranges::move(hazards_of_destroys(t.plan, Diagnostic(diag::SharedState.kind, {}), *row.of_root),
                      std::back_inserter(hazards));
  Diagnostics found = judge_hazards(hazards, t.plan.policy);
  t.plan.errored = found.has_errors();
  return found;
}

void check_hazard_views(const HazardRow& row, testing::PlanFixture& t, char expected, bool holds_data) {
  const auto has = [](const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; };
  RegistrySchemas schemas(t.providers);
  const std::string json = plan_json(t.plan, schemas, {"{}", {}});
  CHECK(has(json, fmt::format(R"("code":"{}","severity":"error")", row.id)) == (expected == 'R'));
  CHECK(has(json, fmt::format(R"("code":"{}","severity":"warning")", row.id)) == (expected == 'W'));
  CHECK(has(json, R"("holds_data":true)") == holds_data);
  const PublishedPlan published(t.plan, View::Review);
  for (const auto render : {render_plan, render_summary}) {
    std::string text;
    render(published, {}, [&](std::string_view part) { text += part; });
    CHECK(has(text, kPlanRefused) == t.plan.errored);
    CHECK(has(text, kDestroysData) == holds_data);
  }
  CHECK(has(destroy_reminder(published, false), kDestroysData) == holds_data);
  CHECK(has(destroy_reminder(published, false), "  t."));
}

}  // namespace

TEST_CASE("each hazard has one decision in each mode, and every view shows it") {
  for (const HazardRow& row : hazard_rows())
    for (const bool holds_data : {true, false})
      for (size_t mode = 0; mode < kHazardModes.size(); ++mode) {
        INFO(row.name, ", mode ", mode, holds_data ? ", with data" : "");
        testing::PlanFixture t(row.changes);
        t.plan.policy = kHazardModes[mode];
        if (holds_data) t.plan.policy.data_types = {"t"};
        if (row.prepare) row.prepare(t);
        const Diagnostics found = judge_row(row, t);
        const char expected = (holds_data ? row.of_data : row.of_others)[mode];
        const auto finding =
            std::ranges::find_if(found.all(), [&](const Diagnostic& d) { return diagnostic_id(d.kind) == row.id; });
        CHECK((finding == found.all().end() ? '-' : finding->severity == Severity::Error ? 'R' : 'W') == expected);
        // `-protect-data` refuses each destroy of data.
        CHECK(found.has_errors() == (expected == 'R' || (holds_data && mode == 2)));
        check_hazard_views(row, t, expected, holds_data);

        std::string saved;
        append_review_record(saved, t.plan.review);
        JsonReader reader(saved);
        KnownShapes shapes;
        t.plan.review = read_review_record(reader, shapes);
        check_hazard_views(row, t, expected, holds_data);
      }
}

TEST_CASE("a finding for several objects names those that stop the plan") {
  testing::PlanFixture t(
      {{Action::Delete, "t.a", "id=1"}, {Action::Delete, "t.b", "id=2"}, {Action::Delete, "u.c", "id=3"}});
  t.plan.policy.data_types = {"t"};
  const Diagnostics found = judge_row(
      {.name = "", .changes = {}, .id = "", .of_data = "", .of_others = "", .of_root = Hazard::Sign::Objection}, t);
  REQUIRE(found.all().size() == 1);
  CHECK(found.all()[0].help.find("pass `-allow-destroy=t.a -allow-destroy=t.b`") != std::string::npos);
}

TEST_CASE("a schema tells which types hold data, and users have the last word") {
  using pravo::testing::attribute;
  const auto stake = [](std::string_view type, const char* name, const DestroyPolicy& policy = {}) {
    SchemaAttribute one = attribute(name);
    one.sensitive = one.name == "value";
    const Schema schema = pravo::testing::schema({one});
    return stake_of_type(type, &schema.block, policy);
  };
  for (const char* sign : {"deletion_protection:o", "force_destroy:o", "skip_final_snapshot:o"})
    CHECK(stake("other_store", sign) == Stake::Data);
  CHECK(stake("other_store", "name:o") == Stake::None);
  CHECK(stake("other_api_key", "value:c") == Stake::Secret);
  CHECK(stake("other_api_key", "value:o") == Stake::None);
  CHECK(stake("aws_iam_user", "force_destroy:o") == Stake::None);
  CHECK(stake("aws_sqs_queue", "name:o") == Stake::Expiring);
  CHECK(stake("aws_sqs_queue", "name:o", {.data_types = {"aws_sqs_queue"}}) == Stake::Data);
  CHECK(stake("aws_s3_bucket", "force_destroy:o", {.data_types = {"!aws_s3_bucket", "aws_s3_bucket"}}) == Stake::None);
  CHECK(decide({Diagnostic(diag::SharedState.kind, {}), Hazard::Sign::Objection, Stake::Expiring}, {}) ==
        Hazard::Decision::Warn);
}

}  // namespace pravo::runtime
