#include "ir/diagnostics/diagnostics.h"

#include <doctest/doctest.h>

#include "ir/diagnostics/passes.h"

using namespace pravo;

TEST_CASE("the closest name is near for its length, with swapped letters as one edit") {
  CHECK(closest_name("nmae", {"size", "name", "same"}) == "name");
  CHECK(closest_name("tpye", {"default", "type"}) == "type");
  CHECK(closest_name("lifecyle", {"provisioner", "lifecycle"}) == "lifecycle");
  CHECK(closest_name("vra", {"local", "var"}) == "var");
  CHECK(closest_name("regoin", {"religion", "region"}) == "region");
  CHECK(closest_name("depends_onn", {"depends_on"}) == "depends_on");
  // The nearest one, and of equally near ones the first.
  CHECK(closest_name("abcd", {"abce", "abcd"}) == "abcd");
  CHECK(closest_name("abcd", {"abce", "abcf"}) == "abce");
  // Too far, or too short to tell.
  CHECK(closest_name("b", {"a", "ab"}) == "");
  CHECK(closest_name("bc", {"b", "ad"}) == "");
  CHECK(closest_name("id", {"ip", "xy"}) == "ip");
  CHECK(closest_name("name", {"eman", "nickname"}) == "");
  CHECK(closest_name("", {"", "a"}) == "");
  CHECK(closest_name("abcdefgh", {"badcfehg"}) == "");
}

TEST_CASE("a change of severity is counted") {
  Diagnostics diags;
  diags.emit({}, diag::UnusedLocal, "a");
  diags.emit({}, diag::MissingFile, "b");
  diags.set_severity(Severity::Warning, [](const Diagnostic& d) { return d.kind.has(diag::kWarningInCheck); });
  CHECK(!diags.has_errors());
  CHECK(diags.warning_count() == 2);
  diags.set_severity(Severity::Error, [](const Diagnostic& d) { return is_lint(d.kind); });
  CHECK(diags.all()[0].severity == Severity::Error);
  CHECK(diags.all()[1].severity == Severity::Warning);
  diags.set_severity(Severity::Error);
  CHECK(diags.error_count() == 2);
  CHECK(diags.warning_count() == 0);
}

TEST_CASE("a row found by its id has its flags") {
  const DiagnosticRow* row = find_diagnostic("could-be-ephemeral");
  REQUIRE(row != nullptr);
  CHECK(row->flags == diag::CouldBeEphemeral.row.flags);
  CHECK(row->has(diag::kFixById));
  CHECK(!row->has(diag::kSafeFix | diag::kPlanOnly));
  CHECK(!row->fix_caveat.empty());
}
