// For tables of tests: a finished plan that is written down, and not walked.
#pragma once

#include <string>
#include <vector>

#include <llvm/ADT/StringExtras.h>

#include "runtime/exec/core/run_context.h"
#include "runtime/testing/fake_provider.h"
#include "runtime/testing/walk_fixture.h"

namespace pravo::runtime::testing {

// key <- a <- b and kept; c <- d
inline constexpr std::string_view kBlocks = R"(
module @root {
  %none = object {}
  %p = provider "t" (%none) {address = "test/test/t"}
  %q = provider "s" (%none) {address = "test/test/s"}
  %key = resource "s.key" using %q (%none)
  %a = resource "t.a" using %p (%none) after(%key)
  %b = resource "t.b" using %p (%none) after(%a)
  %kept = resource "t.kept" using %p (%none) after(%a) {prevent_destroy}
  %c = resource "t.c" using %p (%none)
  %d = resource "t.d" using %p (%none) after(%c)
})";

struct ChangeRow {
  Action action;
  std::string address;
  std::string before{};  // "name=x id=1 parent=?", where `?` is unknown
  std::string after{};
  // "import", "protected", "from=ADDRESS", "needs=ADDRESS" and "reason=REASON". With "unplanned" it is only recorded.
  std::string facts{};
};

// The types `t` and `u` are remote, and `s` exists only in the state.
class PlanFixture {
 public:
  explicit PlanFixture(const std::vector<ChangeRow>& rows) : parsed_(kBlocks) {
    if (!parsed_.ok) throw std::invalid_argument(parsed_.messages());
    context.order = passes::compute_order(parsed_.program, nullptr);
    using pravo::testing::attribute;
    remote_.immediate = false;
    for (const char* type : {"t", "u", "s"})
      (*type == 's' ? local_ : remote_)
          .schema.resources.add(
              type, pravo::testing::schema({attribute("id:c"), attribute("name:o"), attribute("parent:o")}));
    providers.add("test/test/t", [this] { return make_fake_provider(remote_, log_); });
    providers.add("test/test/s", [this] { return make_fake_provider(local_, log_); });
    for (const ChangeRow& row : rows) add(row);
    std::ranges::sort(plan.changes, {}, &InstanceChange::address);
  }

  // "error ID, warning ID"
  static std::string summary(const Diagnostics& diags) {
    std::vector<std::string> parts;
    for (const Diagnostic& d : diags.all())
      parts.push_back((d.severity == Severity::Error ? "error " : "warning ") + std::string(diagnostic_id(d.kind)));
    return llvm::join(parts, ", ");
  }

 private:
  static std::map<std::string, std::string> words(const std::string& text) {
    std::map<std::string, std::string> out;
    for (const llvm::StringRef word : llvm::split(text, ' '))
      out.emplace(word.split('=').first.str(), word.split('=').second.str());
    return out;
  }

  static Value object(const std::string& text) {
    if (text.empty()) return {};
    std::vector<std::pair<Str, Value>> entries;
    for (const char* name : {"id", "name", "parent"}) {
      const std::string given = words(text)[name];
      entries.emplace_back(Str(name), given.empty()  ? Value::null(Type::string())
                                      : given == "?" ? Value::unknown(Type::string())
                                                     : Value::string(given));
    }
    return Value::object(std::move(entries));
  }

  void add(const ChangeRow& row) {
    std::map<std::string, std::string> facts = words(row.facts);
    InstanceChange change;
    change.address = InstanceAddress::parse(row.address).value_or(InstanceAddress());
    change.provider = change.address.resource.type == "s" ? R"(provider["test/test/s"])" : R"(provider["test/test/t"])";
    change.action = row.action;
    change.reason = find_action_reason(facts["reason"]).value_or(ActionReason::None);
    change.before = object(row.before);
    change.after = object(row.after);
    change.previous_address = facts["from"];
    if (facts.contains("import")) change.import.id = words(row.before)["id"];
    if (!row.before.empty()) {
      InstanceObject& record =
          plan.prior.get(change.address.resource, change.provider).get(change.address.key).current.emplace();
      record.value = change.before;
      record.prevent_destroy = facts.contains("protected");
      if (facts.contains("needs")) record.dependencies = std::make_shared<std::vector<Str>>(1, Str(facts["needs"]));
    }
    if (!facts.contains("unplanned")) plan.changes.push_back(std::move(change));
  }

  pravo::testing::Parsed parsed_;
  pravo::testing::FakeBehaviour remote_;
  pravo::testing::FakeBehaviour local_;
  pravo::testing::FakeLog log_;

 public:
  RunContext context{parsed_.program};
  PlanOptions options;
  provider::Registry providers;
  Plan plan;
};

}  // namespace pravo::runtime::testing
