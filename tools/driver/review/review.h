// A saved plan as reviewers read it, independently of the output format. It holds no marked value, and its strings hold
// no control characters.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/plan/plan.h"
#include "runtime/show/change_list.h"
#include "runtime/state/registry_schemas.h"

namespace pravo::driver {

struct ReviewLine {
  char mark = ' ';    // `+`, `-`, `~` or a space
  size_t column = 0;  // of the mark in `text`
  std::string text;
};

struct ReviewChange : runtime::ChangeRow {
  std::vector<ReviewLine> diff;
  std::vector<std::string> drifted{};  // the names of attributes, from review_drift()
};

struct ReviewWarning {
  std::string sentence;  // our own words
  std::string detail;    // may hold the user's
  std::string help{};    // so may this
};

// A resource block with all its instances.
struct ReviewNode {
  std::string address;
  std::string type;
  std::vector<std::string> modules;  // that contain it, outermost first; in a specification, structs and lists
  std::vector<uint32_t> needs;
};

struct ReviewStep {
  std::string location;
  std::string message;
};

struct ReviewDestination {
  std::string_view kind;  // passes::place_kind_text()
  std::string name;
  std::string trusted;
  std::vector<ReviewStep> path;
};

struct ReviewSecret {
  std::string name;
  std::string location;
  bool ephemeral = false;
  std::vector<std::string> lifetime;
  std::vector<ReviewDestination> destinations;
};

// A secret that the saved plan or the state holds in plain text.
struct ReviewStoredSecret {
  std::string address;
  std::string reason;
  bool is_new = false;  // the state does not hold one there yet
};

struct Review {
  std::string summary;  // "Plan: 1 to add, 0 to change, 0 to destroy.", or that planning failed
  std::string root;
  std::string workspace;
  std::string created;
  bool specification = false;
  bool failed = false;   // planning did not finish, so a missing change means nothing
  bool partial = false;  // limited by -target, -exclude or deferral
  size_t unchanged = 0;
  size_t withheld_secrets = 0;  // as in runtime::Redactions
  size_t withheld_old_values = 0;
  std::set<std::string> guesses;
  std::vector<ReviewWarning> errors;
  std::vector<ReviewWarning> warnings;
  std::vector<ReviewChange> changes;    // by kind, then address
  runtime::PreflightResults preflight;  // findings first
  std::vector<ReviewStoredSecret> stored;
  std::string moves;  // the proposed ones, as lines of text

  // From add_review_sources().
  std::vector<ReviewNode> nodes;
  std::vector<ReviewSecret> secrets;
  bool all_paths = true;        // false: the analysis did not follow every path of the secrets
  std::string missing_sources;  // why there are no secrets and the graph comes from the state

  bool is_about_drift = false;  // a comment then does not fold it
  std::string footer;           // of a comment about several roots, in place of the workspace and the time

  size_t count(runtime::RowKind kind) const;
  // Empty if nothing is withheld.
  std::string withheld_note() const;
};

// Names them, and says how to correct one.
std::string guesses_note(std::span<const std::string> guesses);

void add_review_findings(Review& review, const std::vector<runtime::PlanFinding>& findings);
Review review_plan(const runtime::PublishedPlan& published, runtime::RegistrySchemas& schemas);
// The rows of some objects of the plan's drift, in which some attributes may have their old values again.
std::vector<ReviewChange> review_drift(const runtime::PublishedPlan& plan,
                                       const std::vector<runtime::InstanceChange>& drift,
                                       runtime::RegistrySchemas& schemas);

// Compiles the working directory, since a saved plan holds no source.
void add_review_sources(Review& review, const runtime::PublishedPlan& published, provider::Registry& providers);

std::string review_html(const Review& review);
std::string review_markdown(const Review& review);

}  // namespace pravo::driver
