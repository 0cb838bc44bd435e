#include "tools/driver/approval/approved_changes.h"

#include <algorithm>
#include <deque>
#include <map>

#include "ir/program/address_syntax.h"
#include "runtime/diff/diff.h"
#include "runtime/plan/equivalence.h"
#include "runtime/redact/secret_filter.h"
#include "runtime/show/invocations.h"
#include "tools/driver/run/stored_drift.h"

namespace pravo::driver {

namespace {

using runtime::Action;

struct Sides {
  Value before;  // objects of attributes, or null
  Value after;
};

// These tell an object from one that was created again under the same name.
bool tells_objects_apart(std::string_view attribute) {
  return attribute == "id" || attribute == "arn" || attribute == "accessor" || attribute.ends_with("_id") ||
         attribute.ends_with("uid") || attribute.starts_with("creat");
}

// A change of an object, an output or an invocation, in one form.
struct ComparedChange {
  std::string address;
  Action action;
  Sides real;
  Sides shown;
  const runtime::InstanceChange* object = nullptr;
  const SchemaBlock* schema = nullptr;

  bool is_deposed() const { return object != nullptr && !object->deposed.empty(); }
  std::string subject() const {
    return is_deposed() ? fmt::format("{} (deposed object {})", address, object->deposed) : address;
  }
  std::span<const Str> attributes() const {
    const Value& side = real.after.is_compound() ? real.after : real.before;
    return side.is_compound() ? side.keys().all() : std::span<const Str>();
  }
  // Whether the change discards what the provider has computed, such as a size, which may differ at each read.
  bool discards(std::string_view name) const {
    const SchemaAttribute* attribute = schema == nullptr ? nullptr : schema->attribute(name);
    return !tells_objects_apart(name) && attribute != nullptr && attribute->computed &&
           (real.after.is_null() || member_of(real.after, name).is_unknown());
  }
};

Sides sides_of_output(const runtime::OutputChange& change) {
  const auto side = [&](const Value& value) {
    return Value::object({{Str("value"), value.with_marks(change.sensitive ? MarkSet::Sensitive : MarkSet::None)}});
  };
  return {side(change.before), side(change.after)};
}

std::vector<ComparedChange> compared_changes(const runtime::PublishedPlan& published,
                                             runtime::RegistrySchemas& schemas) {
  const runtime::Plan& plan = published.whole();
  std::vector<ComparedChange> out;
  for (const runtime::InstanceChange& change : plan.changes) {
    if (!change.is_news() || change.address.resource.mode != ResourceMode::Managed) continue;
    const runtime::InstanceChange shown = published.shown(change);
    const Schema* schema =
        schemas.schema(change.provider, change.address.resource, change.after.is_null() ? change.before : change.after);
    out.push_back({change.address.to_string(),
                   change.action,
                   {change.before, change.after},
                   {shown.before, shown.after},
                   &change,
                   schema == nullptr ? nullptr : &schema->block});
    if (change.action == Action::Forget || change.action == Action::NoOp) out.back().real = out.back().shown = {};
  }
  for (const runtime::OutputChange& change : plan.outputs)
    if (change.action != Action::NoOp)
      out.push_back({plan.addresses().named(NameKind::Output, change.name), Action::Update, sides_of_output(change),
                     sides_of_output(published.shown(change))});
  for (const runtime::ActionInvocation& invocation : plan.invocations)
    out.push_back({fmt::format("{} ({})", invocation.address.to_string(), runtime::invocation_reason(invocation)),
                   Action::Create,
                   {{}, invocation.config},
                   {{}, published.config_of(invocation)}});
  return out;
}

bool creates_object(Action action) { return action == Action::Create || runtime::is_replace(action); }

Value published_import_id(const runtime::PublishedPlan& plan, const runtime::InstanceChange& change) {
  if (!change.is_import()) return {};
  const std::string id = change.import.text();
  const bool is_hidden = plan.redactions().texts.contains(id) ||
                         std::ranges::count(runtime::secret_texts({&change.before, 1}), id, &Str::view) > 0;
  return is_hidden ? Value::unknown() : Value::string(id);
}

// What a create or an update must give if it completes the repair of an earlier attempt.
ApprovedChange approve_repair(const runtime::PublishedPlan& plan, const runtime::InstanceChange& kept,
                              runtime::RegistrySchemas& schemas, const Outliner& outliner) {
  const runtime::InstanceChange shown = plan.shown(kept);
  const Value after = runtime::hide_alike(shown.before, shown.after).second;
  const Schema* schema = schemas.schema(kept.provider, kept.address.resource, kept.after);
  std::vector<std::pair<Str, Value>> arguments;
  for (const Str& name : kept.after.keys().all()) {
    const SchemaAttribute* attribute = schema == nullptr ? nullptr : schema->block.attribute(name.view());
    const bool is_fixed = attribute != nullptr && !attribute->computed;
    arguments.emplace_back(name, is_fixed ? member_of(after, name.view()) : Value::unknown());
  }
  return {plan.without_keys(kept.address.to_string()),
          Action::Read,
          {},
          {},
          outliner.outline(Value::object(std::move(arguments))),
          {}};
}

class ApprovalJudge {
 public:
  ApprovalJudge(const runtime::PublishedPlan& plan, const Outliner& outliner, const EarlierAttempt& attempt)
      : plan_(plan), outliner_(outliner), attempt_(attempt) {}

  // Empty if the change is within the approved one.
  std::string difference(const ComparedChange& now, const ApprovedChange& approved) const {
    // A new clone lacks the files that the earlier attempt has generated.
    if (now.object != nullptr && !now.is_deposed() && attempt_.finished.contains(now.address) &&
        !(now.action == Action::Create && is_local_file(*now.object)))
      return "changes it again, although this change set has already done so";
    const bool completes = completes_create(now, approved);
    const bool is_smaller =
        now.action == Action::NoOp ||
        (runtime::is_replace(approved.action) && (now.action == Action::Update || now.action == Action::Create));
    if (now.action != approved.action && !is_smaller && !completes)
      return fmt::format("is `{}`, but `{}` was approved", action_text(now.action), action_text(approved.action));
    if (const runtime::InstanceChange* object = now.object; object != nullptr && !completes) {
      if (object->has_moved() && object->previous_address != approved.moved_from &&
          plan_.without_keys(object->previous_address) != approved.moved_from)
        return "has a move that was not approved";
      if (object->is_import() && !outliner_.matches(approved.import_id, Value::string(object->import.text())))
        return "has an import that was not approved";
    }
    std::vector<std::string> names;
    // A text with a secret inside matches only in its published form.
    for (const Str& name : now.attributes())
      if (!is_within(now, now.real, name.view(), approved) && !is_within(now, now.shown, name.view(), approved))
        names.emplace_back(name.view());
    return names.empty() ? "" : fmt::format("differs from the approved one in `{}`", fmt::join(names, "`, `"));
  }

 private:
  // Whether the earlier attempt has left the new object tainted, or was killed and the object has been adopted.
  bool completes_create(const ComparedChange& now, const ApprovedChange& approved) const {
    if (!attempt_.exists || now.object == nullptr || !creates_object(approved.action)) return false;
    if (runtime::is_replace(now.action)) return now.object->reason == runtime::ActionReason::ReplaceBecauseTainted;
    return (now.action == Action::Update || now.action == Action::NoOp) &&
           (now.object->is_import() || approved.action == Action::Create);
  }

  bool is_within(const ComparedChange& now, const Sides& sides, std::string_view name,
                 const ApprovedChange& approved) const {
    const Value before = member_of(sides.before, name).without_deep_marks();
    const Value after = member_of(sides.after, name).without_deep_marks();
    const auto is_as_created = [&] { return outliner_.matches(member_of(approved.created, name), after); };
    if (creates_object(now.action) && !is_as_created()) return false;
    if (completes_create(now, approved)) return runtime::equivalent(before, after) || is_as_created();
    if (now.action == Action::Create || (now.action != Action::Update && now.discards(name))) return true;
    // A failed update may have left any value.
    const bool compares_before = !now.discards(name) && (!attempt_.exists || now.action != Action::Update);
    return outliner_.is_within(approved.diff, std::string(name), before, after, compares_before);
  }

  const runtime::PublishedPlan& plan_;
  const Outliner& outliner_;
  const EarlierAttempt& attempt_;
};

}  // namespace

std::vector<ApprovedChange> approve_changes(const runtime::PublishedPlan& plan, runtime::RegistrySchemas& schemas,
                                            const Outliner& outliner) {
  std::vector<ApprovedChange> out;
  for (const ComparedChange& change : compared_changes(plan, schemas)) {
    ApprovedChange& approved = out.emplace_back();
    approved.subject = plan.without_keys(change.subject());
    approved.action = change.action;
    if (change.object != nullptr) {
      approved.moved_from = plan.without_keys(change.object->previous_address);
      approved.import_id = outliner.outline(published_import_id(plan, *change.object));
    }
    const auto [before, after] = runtime::hide_alike(change.shown.before, change.shown.after);
    if (creates_object(change.action)) approved.created = outliner.outline(after);
    for (const Str& name : change.attributes())
      if (change.action != Action::Create && (change.action != Action::Delete || !change.discards(name.view())))
        outliner.add_diff(std::string(name.view()), member_of(before, name.view()), member_of(after, name.view()),
                          approved.diff);
  }
  for (const runtime::InstanceChange& change : plan.whole().changes)
    if (!change.reread.empty() && !change.reread.holds_data)
      out.push_back(approve_repair(plan, change, schemas, outliner));
  return out;
}

std::vector<UnapprovedChange> find_unapproved(const runtime::PublishedPlan& plan, runtime::RegistrySchemas& schemas,
                                              const std::vector<ApprovedChange>& approved, const Outliner& outliner,
                                              const EarlierAttempt& attempt) {
  std::multimap<std::string, const ApprovedChange*> unused;
  std::set<std::string> created;
  std::deque<ApprovedChange> repairs;
  for (const ApprovedChange& change : approved) {
    if (change.action == Action::Read) {
      if (!attempt.exists) continue;
      repairs.emplace_back(change).action = Action::Create;
      unused.emplace(change.subject, &repairs.back());
      continue;
    }
    unused.emplace(change.subject, &change);
    if (creates_object(change.action)) created.insert(change.subject);
  }
  const ApprovalJudge judge(plan, outliner, attempt);
  std::vector<UnapprovedChange> out;
  for (const ComparedChange& change : compared_changes(plan, schemas)) {
    // The second half of a replacement that was created first.
    if (attempt.exists && change.is_deposed() && created.contains(plan.without_keys(change.address))) continue;
    // A refresh gives an empty value for what was null.
    if (change.object == nullptr && change.action == Action::Update &&
        runtime::equivalent(change.real.before, change.real.after))
      continue;
    const std::string subject = plan.without_keys(change.subject());
    std::string difference = fmt::format("is `{}`, but no change of it was approved", action_text(change.action));
    for (auto [at, end] = unused.equal_range(unused.contains(subject) ? subject : change.subject()); at != end; ++at) {
      difference = judge.difference(change, *at->second);
      if (!difference.empty()) continue;
      unused.erase(at);
      break;
    }
    if (!difference.empty()) out.push_back({subject, std::move(difference)});
  }
  return out;
}

}  // namespace pravo::driver
