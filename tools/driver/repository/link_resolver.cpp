#include "tools/driver/repository/link_resolver.h"

#include <algorithm>
#include <optional>

#include <fmt/format.h>

#include "tools/driver/repository/pattern.h"

namespace pravo::repository {

namespace {

bool may_be_same(const StateAddress::Settings& a, const StateAddress::Settings& b) {
  return std::ranges::all_of(a, [&](const auto& setting) {
    const auto other = b.find(setting.first);
    return other == b.end() || std::ranges::any_of(setting.second, [&](const std::string& text) {
             return std::ranges::any_of(other->second, [&](const std::string& t) { return overlap(text, t); });
           });
  });
}

bool is_surely_written(const StateAddress::Settings& read, const StateAddress::Settings& written) {
  return !read.empty() && std::ranges::all_of(read, [&](const auto& setting) {
    const auto other = written.find(setting.first);
    return other != written.end() && setting.second.size() == 1 && is_exact(*setting.second.begin()) &&
           other->second.contains(*setting.second.begin());
  });
}

// Whether both name the same, apart from the workspace.
bool is_spelt_out(const Shape::Texts& read, const Shape::Texts& written) {
  if (read.size() != 1 || read.begin()->find(kAnyText) != std::string::npos) return false;
  const std::string& name = *read.begin();
  return written.contains(name) || (is_exact(name) && std::ranges::any_of(written, [&](const std::string& text) {
                                      return text.find(kAnyText) == std::string::npos && overlap(name, text);
                                    }));
}

// The place that holds the state, such as a bucket, often comes from a variable or from `-backend-config`. The name of
// the state is then enough, unless it is one that everybody uses.
bool is_evidently_written(const StateAddress::Settings& read, const StateAddress::Settings& written) {
  constexpr std::string_view kPlaces[] = {"bucket", "container_name", "organization", "storage_account_name"};
  constexpr std::string_view kCommonNames[] = {"state", "terraform", "terraform.tfstate", "terraform/state", "tfstate"};
  if (read.empty()) return false;
  bool same_place = true;
  bool common_name = false;
  for (const auto& [name, texts] : read) {
    const auto other = written.find(name);
    const bool same = other != written.end() && is_spelt_out(texts, other->second);
    if (std::ranges::count(kPlaces, name) > 0)
      same_place &= same;
    else if (!same)
      return false;
    else
      common_name |= std::ranges::count(kCommonNames, *texts.begin()) > 0;
  }
  return (same_place || !common_name) && may_be_same(read, written);
}

std::optional<Evidence> evidence_of(const StateAddress& reader, const StateAddress& writer) {
  if (reader.backend.empty() || writer.backend.empty()) return Evidence::Possible;
  const bool knows_workspaces = !reader.stored.empty() && !writer.stored.empty();
  const StateAddress::Settings& read = knows_workspaces ? reader.stored : reader.settings;
  const StateAddress::Settings& written = knows_workspaces ? writer.stored : writer.settings;
  if (reader.backend != writer.backend || !may_be_same(read, written)) return std::nullopt;
  if (is_surely_written(read, written)) return Evidence::Certain;
  const auto is_evident = [&](const StateAddress::Settings& one) { return is_evidently_written(read, one); };
  return is_evident(written) || std::ranges::any_of(writer.guesses, is_evident) ? Evidence::Likely : Evidence::Possible;
}

}  // namespace

std::vector<StateLink> resolve_link(const StateAddress& read, const std::vector<StateAddress>& written) {
  std::vector<StateLink> out;
  for (size_t i = 0; i < written.size(); ++i)
    if (const std::optional<Evidence> evidence = evidence_of(read, written[i])) out.push_back({i, *evidence});
  // Two roots do not share a state, so one whose backend is partial has another.
  if (std::ranges::count(out, Evidence::Certain, &StateLink::evidence) > 0)
    std::erase_if(out, [](const StateLink& link) { return link.evidence != Evidence::Certain; });
  return out;
}

bool is_same_address(const StateAddress& a, const StateAddress& b) {
  return a.backend == b.backend && a.server == b.server &&
         (a.stored.empty() ? a.settings : a.stored) == (b.stored.empty() ? b.settings : b.stored);
}

bool is_same_state(const StateAddress& a, const StateAddress& b) {
  constexpr std::string_view kGlobal[] = {"azurerm", "gcs", "http", "local", "s3"};
  const auto is_named = [](const auto& setting) { return std::ranges::any_of(setting.second, is_exact); };
  return is_same_address(a, b) && std::ranges::count(kGlobal, a.backend) > 0 &&
         std::ranges::all_of(a.stored.empty() ? a.settings : a.stored, is_named);
}

std::string shared_state_text(const std::string& a, const std::string& b) {
  return fmt::format("`{}` and `{}` have the same state, so each would destroy the objects of the other", a, b);
}

}  // namespace pravo::repository
