// The provider of docs/writing_a_provider.md, which has its code from here, with a board to pin notes on.
#include <chrono>
#include <map>
#include <optional>
#include <string>

#include <fmt/format.h>

#include "runtime/provider/serve.h"
#include "runtime/testing/providers/driver.h"

#include "runtime/builtin/sdk/definition.h"

using namespace pravo;
using namespace pravo::sdk;

namespace {

using pravo::testing::Driver;
using Clock = std::chrono::system_clock;

struct Pass {
  std::string id;
  std::string code;
  Clock::time_point ends;
};

class Board {
 public:
  std::optional<std::string> pin(const std::string& title, const std::string& text) {
    if (notes_.size() == 3) return std::nullopt;
    const std::string id = std::to_string(++last_);
    notes_[id] = {title, text};
    return id;
  }
  void write(const std::string& id, const std::string& text) { notes_[id].second = text; }
  void take_off(const std::string& id) { notes_.erase(id); }
  bool has(const std::string& id) const { return notes_.contains(id); }
  bool has_title(const std::string& title) const {
    return std::any_of(notes_.begin(), notes_.end(), [&](const auto& note) { return note.second.first == title; });
  }
  std::string time() const { return fmt::format("moment {}", last_); }

  Pass lend_pass(const std::string& holder) {
    passes_ = 1;
    return {"p", holder + "-0000", Clock::now() + std::chrono::minutes(10)};
  }
  Clock::time_point prolong(const std::string&) { return Clock::now() + std::chrono::minutes(10); }
  void take_back(const std::string& id) { passes_ -= id == "p" ? 1 : 0; }
  int passes() const { return passes_; }

 private:
  std::map<std::string, std::pair<std::string, std::string>> notes_;
  int last_ = 0;
  int passes_ = 0;
};

Board& board() {
  static Board one;
  return one;
}

Resource note() {
  Resource r;
  r.type = "notes_note";
  r.body.description = "A note on the board.";
  r.body.attributes = {
      required("title", Type::string(), "What the note is found by").replaces(),
      optional("text", Type::string(), "What it says"),
      optional("color", Type::string(), "Of the paper").one_of({"yellow", "pink"}).defaults_to(Value::string("yellow")),
      computed("id", Type::string(), "The number of the note").constant(),
      computed("changed_at", Type::string(), "When it was last written"),
  };
  r.create = [](Change& change) {
    std::optional<std::string> id = board().pin(change.state.text("title"), change.state.text("text"));
    if (!id) return change.error(at("title"), "the board is full", "take a note off first");
    change.state.set("id", Value::string(*id));
    change.state.set("changed_at", Value::string(board().time()));
  };
  r.update = [](Change& change) {
    board().write(change.prior.text("id"), change.state.text("text"));
    change.state.set("changed_at", Value::string(board().time()));
  };
  r.remove = [](Change& change) { board().take_off(change.prior.text("id")); };
  r.read = [](Reading& reading) { reading.gone = !board().has(reading.state.text("id")); };
  return r;
}

Resource planned_note() {
  Resource r = note();
  r.body.attributes.push_back(computed("heading", Type::string(), "The title as it is shown").constant());
  r.plan = [](Planning& planning) {
    if (planning.planned.has("title"))
      planning.planned.set("heading", Value::string("# " + planning.planned.text("title")));
  };
  return r;
}

Resource checked_note() {
  Resource r = note();
  r.check_create = [](CreateCheck& check) {
    if (!check.recorded.find("title", check.planned["title"]).empty()) return;
    const std::string title = check.planned.text("title");  // empty where it is not known yet
    if (!title.empty() && board().has_title(title))
      check.error(at("title"), fmt::format("there is a note `{}` already", title),
                  "import it, or choose another title");
  };
  return r;
}

Resource identified_note() {
  Resource r = note();
  r.identity.attributes = {required("id", Type::string(), "The number of the note")};
  return r;
}

Ephemeral pass() {
  Ephemeral e;
  e.type = "notes_pass";
  e.body.attributes = {
      optional("holder", Type::string(), "Who gets the pass"),
      computed("code", Type::string(), "Opens the door to the board").sensitive(),
  };
  e.open = [](Opening& opening) {
    Pass pass = board().lend_pass(opening.config.text("holder", "guest"));
    opening.result.set("code", Value::string(pass.code));
    opening.private_data.set("pass", pass.id);
    opening.renew_at = pass.ends - std::chrono::minutes(2);
  };
  e.renew = [](Renewal& renewal) {
    renewal.renew_at = board().prolong(renewal.private_data.get("pass")) - std::chrono::minutes(2);
  };
  e.close = [](Call&, const PrivateData& data) { board().take_back(data.get("pass")); };
  return e;
}

Definition define_notes() {
  Definition out;
  out.name = "notes";
  out.resources = {note()};
  return out;
}

// What a plugin's main() is.
[[maybe_unused]] int serve_notes() {
  std::string fault;
  return provider::serve([] { return sdk::make_provider(define_notes()); }, nullptr, fault);
}

}  // namespace

TEST_CASE("the provider that the documentation shows") {
  Driver notes(define_notes());
  Value note = notes.create("notes_note", R"({"title":"milk"})");
  CHECK(notes.messages == "");
  notes.change("notes_note", note, R"({"title":"bread"})");
  CHECK(notes.replaced);

  Definition more = define_notes();
  more.resources = {checked_note()};
  more.ephemerals = {pass()};
  Driver checked(std::move(more));
  checked.create("notes_note", R"({"title":"bread"})");
  CHECK(checked.messages == "error .title: there is a note `bread` already");
  provider::OpenResponse opened = checked.open("notes_pass", "{}");
  CHECK(opened.renew_at.has_value());
  CHECK(pravo::testing::attribute_text(opened.result, "code") == "guest-0000");
  opened = checked.open("notes_pass", R"({"holder":"ci"})");
  CHECK(pravo::testing::attribute_text(opened.result, "code") == "ci-0000");
  provider::RenewResponse renewed = checked->renew_ephemeral("notes_pass", opened.private_data);
  CHECK(checked->close_ephemeral("notes_pass", renewed.private_data).empty());
  CHECK(board().passes() == 0);
}

TEST_CASE("the identity that the documentation shows") {
  Definition definition = define_notes();
  definition.resources = {identified_note()};
  Driver notes(std::move(definition));
  const Value note = notes.create("notes_note", R"({"title":"tea"})");
  const Value identity = notes->read_resource({"notes_note", note, ""}).identity;
  REQUIRE(identity.is_compound());
  const provider::ImportResponse imported = notes->import_resource_state({"notes_note", "", identity});
  REQUIRE(imported.objects.size() == 1);
  CHECK(imported.objects[0].state.find("id")->equals_raw(*note.find("id")));
  CHECK(notes.remove("notes_note", note).is_null());
}

TEST_CASE("the plan callback that the documentation shows") {
  Definition definition = define_notes();
  definition.resources = {planned_note()};
  Driver notes(std::move(definition));
  const Value note = notes.create("notes_note", R"({"title":"jam"})");
  REQUIRE(notes.planned.find("heading")->is_known());
  CHECK(pravo::testing::attribute_text(notes.planned, "heading") == "# jam");
  CHECK(notes.remove("notes_note", note).is_null());
}
