#include "tools/driver/run/member_rules.h"

#include <algorithm>

#include <llvm/ADT/SmallVector.h>
#include <llvm/ADT/StringRef.h>
#include "frontend/files/files.h"
#include "frontend/settings/preflight_settings.h"
#include "runtime/plan/secret_flow.h"
#include "runtime/preflight/subject.h"
#include "runtime/support/digest.h"

namespace pravo::driver {

namespace {

Value value_of_object(const runtime::InstanceObject& object) {
  return object.value ? *object.value : runtime::json_document(object.attributes_json);
}

// An attachment has no ARN, so it is taken to be in the accounts of its provider's other objects.
std::set<std::string> accounts_of_provider(const runtime::State& state, const std::string& provider) {
  std::set<std::string> out;
  state.for_each([&](const runtime::StateResource& resource) {
    for (const runtime::StateInstance& instance : resource.instances)
      if (resource.provider == provider && instance.current)
        out.insert(account_of_object(value_of_object(*instance.current)));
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

std::string Member::digest() const {
  constexpr size_t kDigits = 16;
  return runtime::sha256_hex(name).substr(0, kDigits);
}

void ManagedMembers::add(const ManagedMembers& other) {
  for (const auto& [name, where] : other.accounts) accounts[name].insert(where.begin(), where.end());
}

bool ManagedMembers::covers(const Member& member) const {
  for (std::string_view start = member.name;; start = start.substr(0, start.rfind(' '))) {
    if (const auto found = accounts.find(start);
        found != accounts.end() &&
        (member.account.empty() || found->second.contains("") || found->second.contains(member.account)))
      return true;
    if (start.find(' ') == std::string_view::npos) return false;
  }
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

std::vector<Member> MemberRules::evaluate(PreflightRule::Kind kind, const std::string& type,
                                          llvm::function_ref<Value()> object) const {
  std::vector<Member> out;
  for (const PreflightRule& rule : settings_.rules)
    for (const RuleTarget& target : rule.targets) {
      if (rule.kind != kind || target.type != type || rule.lists_members()) continue;
      const preflight::Subject subject{nullptr, object()};
      for (const preflight::TargetValue& one : preflight::target_values(subject.planned, target)) {
        preflight::Scope scope(subject, one.value);
        for (std::string& name : scope.strings(rule.contents)) out.push_back({target.path[0], std::move(name)});
        // An element that the rule cannot name must not pass for managed.
        if (scope.failed() && kind == PreflightRule::Kind::MustBeManaged)
          out.push_back({target.path[0], std::to_string(one.value.hash())});
      }
    }
  return out;
}

std::vector<Member> MemberRules::gained(const std::string& type, const Value& recorded, const Value& found,
                                        const runtime::StoredDrift& stored) const {
  std::set<std::string> known;
  for (const Member& member : evaluate(PreflightRule::Kind::MustBeManaged, type, [&] { return recorded; }))
    if (!stored.members.contains(member.digest())) known.insert(member.name);
  std::vector<Member> out = evaluate(PreflightRule::Kind::MustBeManaged, type, [&] { return found; });
  std::erase_if(out, [&](const Member& member) { return known.contains(member.name); });
  for (Member& member : out) member.account = account_of_object(found);
  return out;
}

ManagedMembers MemberRules::managed_in(const runtime::State& state) const {
  ManagedMembers out;
  std::map<std::string, std::set<std::string>> by_provider;
  state.for_each([&](const runtime::StateResource& resource) {
    for (const runtime::StateInstance& instance : resource.instances) {
      if (resource.address.mode != ResourceMode::Managed || !instance.current) continue;
      const auto value = [&] { return value_of_object(*instance.current); };
      for (const Member& member : evaluate(PreflightRule::Kind::Manages, resource.address.type, value)) {
        std::set<std::string>& accounts = by_provider[resource.provider];
        if (accounts.empty()) accounts = accounts_of_provider(state, resource.provider);
        out.accounts[member.name].insert(accounts.begin(), accounts.end());
      }
    }
  });
  return out;
}

}  // namespace pravo::driver
