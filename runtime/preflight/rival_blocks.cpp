#include "runtime/preflight/rival_blocks.h"

#include <algorithm>
#include <ranges>

#include "ir/diagnostics/mistakes.h"
#include "runtime/plan/object_parts.h"
#include "runtime/support/digest.h"

namespace pravo::preflight {

namespace {

// `ingress = []` claims all rules, but a `dynamic` block without elements claims none.
bool claims_members(const runtime::EvaluatedInstance& instance, const BoundRule& rule) {
  const std::string& name = rule.target->path.front();
  const Value* value = instance.config.find(name);
  if (value == nullptr || value->is_null() || runtime::has_ignored_changes(*instance.info, name)) return false;
  if (rule->kind == PreflightRule::Kind::Owns) return true;
  return value->is_compound() &&
         (value->length() > 0 || find_origin(instance.place->attribute(name)).inst().kind != OpKind::Blocks);
}

}  // namespace

RivalBlocks::RivalBlocks(RuleBook& book, const Program& program, Owners which)
    : book_(book), program_(program), which_(which) {
  for (const auto& body : program.bodies)
    for (const ResourceInfo& info : body->resources)
      if (const InstId config = body->operand(info.inst, 0);
          info.mode == ResourceMode::Managed && body->inst(config).kind == OpKind::Object)
        for (const BoundRule& rule : book.of(nullptr, program.text(info.type)).member_rules)
          has_owners_ |=
              counts_as_owner(rule) && std::ranges::contains(body->fields(config), rule.target->path.front(),
                                                             [&](NameId field) { return program.text(field); });
}

bool RivalBlocks::counts_as_owner(const BoundRule& rule) const {
  return rule->scope && (which_ == Owners::All || (rule->kind == PreflightRule::Kind::Owns && !rule->reads_planned));
}

// The argument that is also the id, as `bucket` of a bucket; empty if there is none.
std::string_view RivalBlocks::id_argument(const runtime::ValuePlace& resource) {
  const ResourceInfo& info = resource.module->body().resources[resource.inst().payload];
  const BoundRule* rule = book_.of(nullptr, program_.text(info.type)).unique();
  if (rule == nullptr || !(*rule)->import_id || rule->target->path.size() != 1) return {};
  const auto [is_id, fresh] = gives_id_.try_emplace(rule);
  if (fresh) {
    const Value name = Value::string("name");
    const Subject subject{nullptr, Value::object(unset_arguments(*rule->rule))};
    is_id->second = Scope(subject, name).string((*rule)->import_id).equals_raw(name);
  }
  return is_id->second ? rule->target->path.front() : std::string_view();
}

// A word for an unknown value, equal for values of one origin. Two resources never have the same id or ARN.
Value RivalBlocks::word_for_origin(runtime::ValuePlace origin) {
  const auto is_attribute = [&](std::string_view name) {
    return origin.inst().kind == OpKind::Resource && origin.selected == std::vector{InstanceKey::named(Str(name))};
  };
  bool is_unique = is_attribute("id") || is_attribute("arn");
  if (const std::string_view name = origin.inst().kind == OpKind::Resource ? id_argument(origin) : "";
      !name.empty() && (is_attribute("id") || is_attribute(name))) {
    const Value config = origin.operand(0);
    if (const Value* given = config.is_keyed() ? config.find(name) : nullptr;
        given != nullptr && given->kind() == ValueKind::String)
      return *given;
    origin.selected = {InstanceKey::named(Str(name))};
    is_unique = true;
  }
  std::string text = fmt::format("{} {} {}", origin.module->index, origin.id.index, origin.row);
  for (const InstanceKey& key : origin.selected) text += key.to_string();
  return Value::string(fmt::format("{}{}", is_unique ? "" : kOpenWord, runtime::sha256_hex(text)));
}

Value RivalBlocks::with_words_for_origins(const runtime::EvaluatedInstance& instance) {
  std::vector<std::pair<Str, Value>> arguments;
  runtime::ValuePlace own = *instance.place;
  own.id = instance.info->inst;
  for (const char* name : {"arn", "id", "name"})
    arguments.emplace_back(Str(name), word_for_origin(own.attribute(name)));
  for (size_t i = 0; i < instance.config.length(); ++i) {
    const Str& name = instance.config.key(i);
    const Value& value = instance.config.element(i);
    if (runtime::has_ignored_changes(*instance.info, name.view()))
      arguments.emplace_back(name, Value::unknown());
    else if (value.is_unknown())
      arguments.emplace_back(name, word_for_origin(find_origin(instance.place->attribute(name.view()))));
    else if (!value.is_null())
      arguments.emplace_back(name, value);
  }
  return Value::object(std::move(arguments));
}

void RivalBlocks::add(const runtime::EvaluatedInstance& instance) {
  if (!has_owners_ || instance.info == nullptr || instance.info->mode != ResourceMode::Managed ||
      instance.provider == passes::kNoConfig || instance.config.kind() != ValueKind::Object)
    return;
  const TypeRules& rules = book_.of(nullptr, program_.text(instance.info->type));
  if (rules.member_rules.empty()) return;
  const Value config = with_words_for_origins(instance);
  const std::vector<const BoundRule*> declaring = declaring_rules(rules);
  for (const BoundRule& rule : rules.member_rules) {
    const bool claims = counts_as_owner(rule) && claims_members(instance, rule);
    const bool declares = std::ranges::contains(declaring, &rule);
    if (!claims && !declares) continue;
    const Value object = with_open_words(*rule.rule, config);
    const Block block{instance.address.to_string(), instance.info->range, instance.provider, members_of(rule, object)};
    if (claims) add_owner(rule, object, block);
    if (declares) adders_.push_back(block);
  }
}

void RivalBlocks::add_owner(const BoundRule& rule, const Value& object, Block block) {
  if (!std::ranges::all_of(block.members, &Member::is_named)) return;
  const Subject subject{nullptr, object};
  const std::vector<TargetValue> values = target_values(object, *rule.target);
  for (const std::string& scope :
       Scope(subject, values.empty() ? Value() : values.front().value).strings(rule->scope)) {
    Claim claim;
    const std::vector<std::string_view> words = words_of(scope);
    for (size_t i = 0; i < words.size(); ++i)
      if (words[i] != "*") claim.emplace_back(i, words[i]);
    // Without a digest after it, the word stands for any unknown value.
    if (std::ranges::none_of(words, [](std::string_view word) { return word.ends_with(kOpenWord); }))
      owners_[claim | std::views::keys | std::ranges::to<std::vector>()].emplace(claim, block);
  }
}

const RivalBlocks::Block* RivalBlocks::rival_of(const Block& adder, const Member& member) const {
  const std::vector<std::string_view> words = words_of(member.name);
  for (const auto& [positions, owners] : owners_) {
    if (positions.empty() || positions.back() >= words.size()) continue;
    Claim claim;
    for (const size_t i : positions) claim.emplace_back(i, words[i]);
    const auto may_be_it = [&](const Member& listed) {
      const std::vector<std::string_view> others = words_of(listed.name);
      for (size_t i = 0; i < std::min(words.size(), others.size()); ++i)
        if (!std::ranges::contains(positions, i) && words[i] != others[i] && !words[i].contains(kOpenWord) &&
            !others[i].contains(kOpenWord))
          return false;
      return true;
    };
    for (auto [at, end] = owners.equal_range(claim); at != end; ++at)
      if (const Block& owner = at->second; owner.address != adder.address && owner.provider == adder.provider &&
                                           std::ranges::none_of(owner.members, may_be_it))
        return &owner;
  }
  return nullptr;
}

std::vector<Diagnostic> RivalBlocks::take_findings() {
  Diagnostics found;
  for (const Block& adder : std::exchange(adders_, {}))
    for (const Member& member : adder.members)
      if (const Block* owner = member.is_named ? rival_of(adder, member) : nullptr) {
        if (which_ == Owners::Overwriting)
          found.add(rivalry(owner->range, owner->address, adder.address));
        else
          found.emit(adder.range, diag::RivalBlocks, adder.address, owner->address)
              .address(adder.address)
              .note(owner->range, "this block removes every member that it does not list");
        break;
      }
  owners_.clear();
  return found.all() | std::ranges::to<std::vector>();
}

}  // namespace pravo::preflight
