#include "tools/driver/run/member_rules.h"

#include <algorithm>

#include <llvm/ADT/SmallVector.h>
#include <llvm/ADT/StringRef.h>
#include "frontend/files/files.h"
#include "frontend/settings/preflight_settings.h"
#include "runtime/plan/secret_flow.h"

namespace pravo::driver {

namespace {

// An attachment has no ARN, so it is taken to be in the accounts of its provider's other objects.
std::set<std::string> accounts_of_provider(const runtime::State& state, const std::string& provider) {
  std::set<std::string> out;
  state.for_each([&](const runtime::StateResource& resource) {
    for (const runtime::StateInstance& instance : resource.instances)
      if (resource.provider == provider && instance.current)
        out.insert(account_of_object(preflight::value_of_record(*instance.current)));
  });
  out.erase("");
  return out.empty() ? std::set<std::string>{""} : out;
}

}  // namespace

std::string account_of_object(const Value& object) {
  const Value* arn = object.kind() == ValueKind::Object ? object.find("arn") : nullptr;
  const std::string text = arn == nullptr ? "" : runtime::scalar_text(*arn);
  llvm::SmallVector<llvm::StringRef, 6> fields;
  llvm::StringRef(text).split(fields, ':', 5);
  return fields.size() == 6 && fields[4] != "aws" ? fields[4].str() : "";
}

void ManagedMembers::add(const ManagedMembers& other) {
  for (const auto& [name, where] : other.accounts) accounts[name].insert(where.begin(), where.end());
}

bool ManagedMembers::covers(const Member& member) const {
  return std::ranges::any_of(preflight::covering_names(member.name), [&](std::string_view name) {
    const auto found = accounts.find(name);
    return found != accounts.end() &&
           (member.account.empty() || found->second.contains("") || found->second.contains(member.account));
  });
}

MemberRules::MemberRules(const std::string& directory, const runtime::State& state) {
  std::set<std::string_view> types;
  state.for_each([&](const runtime::StateResource& resource) { types.insert(resource.address.type); });
  const FileId file = sources_.add(std::string(settings::kSettingsFileName),
                                   load::read_file(load::join_path(directory, settings::kSettingsFileName)).text);
  settings_ =
      settings::load_preflight_settings(sources_, file, types, settings::CataloguePart::Members, names_, diags_);
  if (diags_.has_errors()) settings_ = {};
  settings_.mode = PreflightMode::Warn;
}

std::string MemberRules::error() const {
  for (const Diagnostic& d : diags_.all())
    if (d.severity == Severity::Error)
      return fmt::format("{}:{}: this setting is invalid; run `pravoc check` [{}]", settings::kSettingsFileName,
                         d.range.valid() ? sources_.position(d.range.file, d.range.begin).line : 1,
                         diagnostic_id(d.kind));
  return {};
}

std::vector<Member> MemberRules::gained(PreflightRule::Kind kind, const std::string& type, const Value& recorded,
                                        const Value& found, const runtime::StoredDrift& stored) const {
  std::vector<Member> out = gained_members(book_.of(nullptr, type), kind, recorded, found, stored);
  for (Member& member : out) member.account = account_of_object(found);
  return out;
}

ManagedMembers MemberRules::managed_in(const runtime::State& state) const {
  ManagedMembers out;
  std::map<std::string, std::set<std::string>> by_provider;
  state.for_each([&](const runtime::StateResource& resource) {
    for (const runtime::StateInstance& instance : resource.instances) {
      if (resource.address.mode != ResourceMode::Managed || !instance.current) continue;
      for (const preflight::BoundRule& rule : book_.of(nullptr, resource.address.type).member_rules)
        for (const Member& member : rule->kind == PreflightRule::Kind::MustBeManaged
                                        ? std::vector<Member>()
                                        : members_of(rule, preflight::value_of_record(*instance.current))) {
          std::set<std::string>& accounts = by_provider[resource.provider];
          if (accounts.empty()) accounts = accounts_of_provider(state, resource.provider);
          out.accounts[member.name].insert(accounts.begin(), accounts.end());
        }
    }
  });
  return out;
}

}  // namespace pravo::driver
