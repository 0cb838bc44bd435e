#include "tools/pravoc/report/proof.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/schema/builtin_schemas.h"
#include "tools/driver/compile/installed_providers.h"
#include "tools/pravoc/report/check_limits.h"
#include "tools/pravoc/report/render_json.h"
#include "tools/pravoc/report/render_text.h"

namespace pravo::cli {

namespace {

using passes::PlaceKind;
using passes::ProofGap;
using passes::Secret;
using passes::SecretPlace;

std::string_view mark_word(const Secret& secret) {
  return secret.mark == MarkSet::Ephemeral ? "ephemeral" : "sensitive";
}

// What follows the name of a place.
std::string_view explanation(const SecretPlace& place) {
  if (place.assumed) return ", assumed write-only from its name";
  switch (place.kind) {
    case PlaceKind::WriteOnly:
      return ", write-only";
    case PlaceKind::Condition:
      return ", of which only pass or fail is stored";
    case PlaceKind::Removed:
      return ": the result is explicitly declassified";
    case PlaceKind::Recorded:
      if (place.holder == passes::SecretPlace::Holder::Output)
        return ", stored in state, from which `terraform_remote_state` reads it without its mark";
      return place.holder == passes::SecretPlace::Holder::Action ? ", stored in saved plans" : ", stored in state";
    case PlaceKind::Unseen:
      return ", which is not installed";
    case PlaceKind::Provider:
    case PlaceKind::Ephemeral:
    case PlaceKind::Provisioner:
    case PlaceKind::Connection:
    case PlaceKind::KeyProvider:
      return "";
  }
  PRAVOC_UNREACHABLE();
}

bool reaches_unseen_module(const Secret& secret) {
  return std::any_of(secret.places.begin(), secret.places.end(),
                     [](const SecretPlace& place) { return place.kind == PlaceKind::Unseen; });
}

struct GapText {
  std::string_view kind;
  std::string description;
};

GapText describe_gap(const ProofGap& gap) {
  switch (gap.kind) {
    case ProofGap::Kind::Provider:
      return {"provider", fmt::format("provider `{}`: no schema, so its sensitive attributes are unknown",
                                      provider_shorthand(gap.name))};
    case ProofGap::Kind::Indexed:
      return {"indexed", fmt::format("provider `{}`: no schema; the index of {} was used", provider_shorthand(gap.name),
                                     gap.release)};
    case ProofGap::Kind::Type:
      return {"type", fmt::format("type `{}`: not in the known release of its provider", gap.name)};
    case ProofGap::Kind::Module:
      return {"module", fmt::format("`{}`: not installed", gap.name)};
  }
  PRAVOC_UNREACHABLE();
}

std::string gaps_text(const passes::Proof& proof) {
  if (proof.gaps.empty()) return {};
  std::string out =
      fmt::format("The proof could not see the following. To include it, run {}:\n", commands_for_schemas());
  for (const ProofGap& gap : proof.gaps) out += fmt::format("  - {}\n", printable(describe_gap(gap).description));
  return out + '\n';
}

std::string unchecked_text(const driver::CheckedRoot& root) {
  if (root.unchecked.empty()) return {};
  std::string out = "Nothing is proved, because the following was not checked:\n";
  for (const std::string& part : root.unchecked) out += fmt::format("  - {}\n", printable(part));
  return out + '\n';
}

std::string verdict(const Secret& secret, bool complete) {
  if (secret.leaks) return "is not proved safe: it reaches a location that does not allow it; see the errors";
  if (secret.places.empty()) return complete ? "reaches nothing" : "reaches no location that was analyzed";
  if (!complete || reaches_unseen_module(secret)) return "reaches, among others:";
  return "reaches only:";
}

}  // namespace

std::string proof_text(const driver::CheckedRoot& root, const Terminal& terminal) {
  const driver::Compilation& compilation = *root.compilation;
  if (!compilation.proof) return {};
  const passes::Proof& proof = *compilation.proof;
  const std::string limits = unchecked_text(root) + gaps_text(proof);
  if (proof.secrets.empty() && limits.empty()) return "This configuration has no ephemeral or sensitive values.\n\n";
  if (proof.secrets.empty()) return "No ephemeral or sensitive values were found.\n\n" + limits;
  RenderContext context{compilation.sources, compilation.prefix, terminal};
  std::string out;
  for (const Secret& secret : proof.secrets) {
    std::string name = secret.name.find(' ') == std::string::npos ? fmt::format("`{}`", secret.name) : secret.name;
    out += fmt::format("{} ({}, {}) {}\n", terminal.paint(Style::Bold, printable(name)), mark_word(secret),
                       place_text(context, secret.range), verdict(secret, proof.complete && root.unchecked.empty()));
    std::vector<std::string> trusted;
    for (const SecretPlace& place : secret.places) {
      out +=
          fmt::format("  - {}{}  ({})\n", printable(place.name), explanation(place), place_text(context, place.range));
      if (!place.trusted.empty() && std::find(trusted.begin(), trusted.end(), place.trusted) == trusted.end())
        trusted.push_back(place.trusted);
    }
    if (!trusted.empty())
      out += fmt::format("  {}\n", wrap_text(fmt::format("trusted parties: {}",
                                                         printable(fmt::format("{}", fmt::join(trusted, ", ")))),
                                             4, terminal.width()));
    out += '\n';
  }
  if (!proof.complete) out += "The configuration has too many paths to analyze; secrets may reach other locations.\n\n";
  return out + limits;
}

nlohmann::ordered_json proof_json(const driver::CheckedRoot& root) {
  const driver::Compilation& compilation = *root.compilation;
  auto secrets = nlohmann::ordered_json::array();
  JsonContext context{compilation.sources, compilation.prefix, {}};
  for (const Secret& secret : compilation.proof->secrets) {
    auto places = nlohmann::ordered_json::array();
    for (const SecretPlace& place : secret.places) {
      nlohmann::ordered_json item{{"kind", passes::place_kind_text(place.kind)}, {"name", place.name}};
      if (!place.trusted.empty()) item["trusted"] = place.trusted;
      if (place.assumed) item["assumed"] = true;
      item["range"] = range_to_json(context, place.range);
      places.push_back(std::move(item));
    }
    secrets.push_back({{"name", secret.name},
                       {"mark", mark_word(secret)},
                       {"range", range_to_json(context, secret.range)},
                       {"proved", !secret.leaks && compilation.proof->complete && root.unchecked.empty() &&
                                      !reaches_unseen_module(secret)},
                       {"places", std::move(places)}});
  }
  auto gaps = nlohmann::ordered_json::array();
  for (const ProofGap& gap : compilation.proof->gaps) {
    nlohmann::ordered_json item{{"kind", describe_gap(gap).kind}, {"name", gap.name}};
    if (!gap.release.empty()) item["release"] = gap.release;
    gaps.push_back(std::move(item));
  }
  for (const std::string& part : root.unchecked) gaps.push_back({{"kind", "unchecked"}, {"name", part}});
  return {{"secrets", std::move(secrets)}, {"unseen", std::move(gaps)}};
}

}  // namespace pravo::cli
