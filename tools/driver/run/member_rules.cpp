#include "tools/driver/run/member_rules.h"

#include <algorithm>

#include "frontend/settings/preflight_settings.h"
#include "frontend/terraform/load/files.h"
#include "runtime/plan/secret_flow.h"
#include "runtime/preflight/subject.h"
#include "runtime/support/digest.h"

namespace pravo::driver {

std::string Member::digest() const {
  constexpr size_t kDigits = 16;
  return runtime::sha256_hex(name).substr(0, kDigits);
}

bool ManagedMembers::covers(const Member& member) const {
  for (std::string_view start = member.name;; start = start.substr(0, start.rfind(' '))) {
    if (names.contains(start)) return true;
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
      if (rule.kind != kind || target.type != type) continue;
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
  return out;
}

ManagedMembers MemberRules::managed_in(const runtime::State& state) const {
  ManagedMembers out;
  state.for_each([&](const runtime::StateResource& resource) {
    for (const runtime::StateInstance& instance : resource.instances) {
      if (resource.address.mode != ResourceMode::Managed || !instance.current) continue;
      const runtime::InstanceObject& object = *instance.current;
      const auto value = [&] { return object.value ? *object.value : runtime::json_document(object.attributes_json); };
      for (Member& member : evaluate(PreflightRule::Kind::Manages, resource.address.type, value))
        out.names.insert(std::move(member.name));
    }
  });
  return out;
}

}  // namespace pravo::driver
