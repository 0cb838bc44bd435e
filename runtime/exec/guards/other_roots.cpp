#include "runtime/exec/guards/other_roots.h"

#include <map>

#include "ir/diagnostics/guards.h"
#include "ir/diagnostics/preflight.h"
#include "runtime/exec/guards/contents.h"
#include "runtime/exec/guards/import_ids.h"
#include "runtime/exec/guards/read_objects.h"
#include "runtime/exec/guards/rename_index.h"
#include "runtime/exec/guards/stakes.h"
#include "runtime/exec/guards/verdict_text.h"
#include "runtime/plan/equivalence.h"
#include "runtime/plan/secret_flow.h"
#include "runtime/preflight/claim.h"
#include "runtime/show/published_plan.h"

namespace pravo::runtime {

namespace {

using preflight::ObjectKeys;
using preflight::Sameness;

constexpr std::string_view kLeaveValue =
    "to keep the value, leave it in this root, and give it to the other one as an output";

// For an object that stays, these are enough to tell which one it is, and where it lies.
Value string_attributes(const Value& object) {
  std::vector<std::pair<Str, Value>> out;
  for (size_t i = 0; object.is_compound() && i < object.length(); ++i)
    if (object.element(i).kind() == ValueKind::String || object.key(i).view() == "metadata")
      out.emplace_back(object.key(i), object.element(i));
  return Value::object(std::move(out));
}

// These tell an object without a name from all others.
Value global_ids(const Value& object) {
  std::vector<std::pair<Str, Value>> out;
  for (const std::string_view name : {"arn", "self_link"})
    if (const Value* id = object.is_keyed() ? object.find(name) : nullptr; id != nullptr && !id->is_null())
      out.emplace_back(Str(name), *id);
  return Value::object(std::move(out));
}

using AttributeTest = bool (*)(const SchemaAttribute&, const Value&);

bool is_open_argument(const SchemaAttribute& attribute, const Value& value) {
  return !attribute.computed && value.is_unknown();
}

bool is_computed_secret(const SchemaAttribute& attribute, const Value& value) {
  return attribute.computed && !attribute.optional && attribute.sensitive && value.kind() == ValueKind::String &&
         !value.as_string().empty();
}

std::vector<std::string> attributes_where(const ObjectKeys& object, AttributeTest holds) {
  std::vector<std::string> out;
  if (object.schema == nullptr || !object.value.is_keyed()) return out;
  for (const SchemaAttribute& attribute : object.schema->attributes)
    if (const Value* value = object.value.find(attribute.name); value != nullptr && holds(attribute, *value))
      out.emplace_back(attribute.name);
  return out;
}

// The provider's own identity is the surest, and the catalogue knows where an import takes another text than the id.
void add_import(const FinishedPlan& with, preflight::RuleBook& book, const InstanceChange& change, RootObject& out) {
  const ProviderSchema* schema = with.providers.schema(out.keys.source);
  const preflight::TypeRules& rules = book.of(schema, out.keys.type);
  const std::optional<preflight::Claim> claim = preflight::claim_of_existing(rules, change.before);
  if (!change.before_identity.is_null())
    out.import_identity = change.before_identity;
  else if (claim && !claim->lacks_setting)
    out.import_id = preflight::import_id_of(*rules.naming(), {&rules, change.before}, *claim, change.before);
  if (out.import_identity.is_null() && out.import_id.is_null())
    out.import_id = usual_import_id(out.keys.type, change.before);
  const Value both = Value::tuple({out.import_id, out.import_identity});
  bool is_hidden = any(both.deep_marks());
  both.walk([&](std::span<const PathStep>, const Value& part) {
    is_hidden |= with.plan.review.redactions.texts.contains(scalar_text(part));
    return true;
  });
  if (is_hidden) out.import_id = out.import_identity = {};
}

bool report_wanted_elsewhere(const ObjectOfRoot& destroy, const ObjectOfRoot& wanted, std::vector<Hazard>& out) {
  return report_wanted_as('`' + wanted.object->address + '`', sameness_of_roots(destroy, wanted), destroy, wanted, out);
}

bool report_contents_elsewhere(const ObjectOfRoot& destroy, const ObjectOfRoot& kept, std::vector<Hazard>& out) {
  const RootObject& outer = *destroy.object;
  const RootObject& inner = *kept.object;
  if (outer.keys.source != inner.keys.source || outer.keys.provider != inner.keys.provider ||
      outer.keys.type == inner.keys.type || !lies_inside(inner.keys.value, outer.keys.type, outer.keys.value))
    return false;
  const std::string what = fmt::format("seems to contain {}`{}` of the root `{}`",
                                       inner.is_protected ? "the protected " : "", inner.address, kept.root->label);
  Diagnostics found;
  (inner.is_protected ? found.emit({}, diag::ProtectedDestroy, outer.address, what)
                      : found.emit({}, diag::DestroyStillUsed, outer.address, what))
      .address(outer.address);
  Hazard& hazard = add_hazard_of_root(outer, found, "to destroy it with its contents", out);
  if (inner.is_protected) hazard.sign = Hazard::Sign::Protection;
  return true;
}

// An API returns some secrets only once. After the move no state would have them, and their users would get null.
// An import also lacks the version of a write-only value, so the next update overwrites that.
bool report_lost_secret(const ObjectOfRoot& forget, const ObjectOfRoot& other, std::vector<Hazard>& out) {
  const Value& imported = other.object->keys.value;
  const auto lost = std::ranges::find_if(forget.object->secrets, [&](const std::string& name) {
    const Value* value = imported.is_keyed() ? imported.find(name) : nullptr;
    return value == nullptr || is_unset(*value);
  });
  const bool is_lost = lost != forget.object->secrets.end();
  if (other.object->use != RootObject::Use::Import || (!is_lost && other.object->write_only.empty()) ||
      forget.object->keys.type != other.object->keys.type || sameness_of_roots(forget, other) < Sameness::Possible)
    return false;
  Diagnostics found;
  found
      .emit({}, diag::ImportMissing, forget.object->address, other.root->label,
            fmt::format("imports it as `{}` {} its `{}`", other.object->address, is_lost ? "without" : "and overwrites",
                        is_lost ? *lost : other.object->write_only.front()))
      .address(forget.object->address)
      .help(std::string(kLeaveValue));
  add_hazard_of_root(*forget.object, found, "if nothing needs the present value", out).stake = Stake::Secret;
  return true;
}

// One finding is enough: two roots with one state would have one for each object.
bool report_managed_twice(const ObjectOfRoot& first, const ObjectOfRoot& second, std::vector<Hazard>& out) {
  // Without a name, only an import counts: several roots may each declare a default VPC.
  const bool is_managed = second.object->use == RootObject::Use::Import ||
                          (second.object->use == RootObject::Use::Keep && !first.object->keys.claim.empty());
  if (!is_managed || !preflight::is_second_address(first.object->keys, second.object->keys)) return false;
  Diagnostics found;
  found
      .emit({}, diag::ManagedTwice, first.object->address,
            fmt::format("`{}` of the root `{}`", second.object->address, second.root->label))
      .address(first.object->address);
  out.push_back({.finding = found.all().front(), .sign = Hazard::Sign::Doubt, .group = "managed twice"});
  return true;
}

bool report_created_twice(const ObjectOfRoot& first, const ObjectOfRoot& second, std::vector<Hazard>& out) {
  if (second.object->use != RootObject::Use::Create || first.object->keys.claim.empty() ||
      sameness(first.object->keys, second.object->keys) != Sameness::Certain)
    return false;
  Diagnostics found;
  found
      .emit({}, diag::DuplicateIdentity, first.object->address, second.root->label + ": " + second.object->address,
            "one name")
      .address(first.object->address);
  out.push_back({found.all().front()});
  return true;
}

}  // namespace

bool report_wanted_as(std::string_view as, Sameness same, const ObjectOfRoot& destroy, const ObjectOfRoot& wanted,
                      std::vector<Hazard>& out) {
  using enum RootObject::Use;
  const RootObject& lost = *destroy.object;
  const RootObject::Use use = wanted.object->use;
  // That another server has an object of this name is ordinary, unless it appears just now.
  const bool is_near =
      use == Import || use == Create || (use == Read && lost.keys.provider == wanted.object->keys.provider);
  if (same < (is_near ? Sameness::Possible : Sameness::Certain) || (lost.comes_back && use == Read)) return false;
  const std::string_view verb = use == Import ? "import" : use == Create ? "create" : use == Read ? "read" : "manage";
  const std::string who =
      fmt::format("the root `{}` {}", wanted.root->label,
                  same == Sameness::Certain ? fmt::format("{}s", verb) : fmt::format("seems to {}", verb));
  Diagnostics found;
  (use == Create ? found.emit({}, diag::MoveMissing, lost.address, fmt::format("{} it again as {}", who, as))
                 : found.emit({}, diag::DestroyStillUsed, lost.address, fmt::format("{} as {}", who, as)))
      .address(lost.address)
      .help(lost.advice + (use == Create && lost.can_be_imported ? ", and import it in the other root" : ""));
  Hazard& hazard = add_hazard_of_root(lost, found, "to destroy it with its contents", out);
  // A create that comes first may take over the object, which the destroy then deletes.
  const bool may_take_over = use == Create && !std::ranges::contains(wanted.root->earlier, destroy.root->label);
  if ((use == Import || may_take_over) && same == Sameness::Certain) hazard.sign = Hazard::Sign::Contradiction;
  return true;
}

Hazard& add_hazard_of_root(const RootObject& object, const Diagnostics& found, std::string purpose,
                           std::vector<Hazard>& out) {
  Hazard& hazard = out.emplace_back(hazard_of(object.object, object.stake, found.all().front(), std::move(purpose)));
  if (hazard.address != object.address) hazard.confirmations = {hazard.address = object.address};
  return hazard;
}

std::vector<std::string> search_keys(const RootObject& object) {
  const ObjectKeys& keys = object.keys;
  std::vector<std::string> out;
  if (!object.block.empty()) out.push_back(object.block);
  if (!keys.is_remote) return out;
  if (!keys.claim.empty()) out.push_back(keys.claim);
  for (const std::string* text : {&keys.id, &keys.name})
    if (!text->empty())
      out.push_back(
          fmt::format("{} {}", preflight::without_first_version(keys.type), llvm::StringRef(*text).trim('/').str()));
  return out;
}

bool are_other_environments(const RootObjects& a, const RootObjects& b) {
  return a.environment != b.environment && !a.environment.empty() && !b.environment.empty();
}

bool has_planned_arguments(const RootObject& old, const RootObject& create) {
  const Value& object = old.keys.value;
  const Value& planned = create.keys.value;
  for (size_t i = 0; planned.is_keyed() && i < planned.length(); ++i) {
    const std::string_view name = planned.key(i).view();
    const Value* stored = object.is_keyed() ? object.find(name) : nullptr;
    if (!renaming::is_tags(name) && (stored == nullptr || !renaming::fits_argument(name, *stored, planned.element(i))))
      return false;
  }
  return planned.is_keyed();
}

Sameness sameness_of_roots(const ObjectOfRoot& a, const ObjectOfRoot& b) {
  const ObjectKeys& one = a.object->keys;
  const ObjectKeys& other = b.object->keys;
  const Sameness same = sameness(one, other);
  if (same == Sameness::Certain || same == Sameness::Different) return same;
  if (are_other_environments(*a.root, *b.root)) return Sameness::Unknown;
  const bool has_its_name = one.claim.empty() || other.claim.empty()
                                ? one.provider == other.provider && !one.name.empty() && one.name == other.name
                                : one.claim == other.claim;
  // A key or a password has no name, but its block may have moved to the other root.
  const bool has_its_block = a.object->use <= RootObject::Use::Forget && b.object->use == RootObject::Use::Create &&
                             !a.object->block.empty() && a.object->block == b.object->block &&
                             has_planned_arguments(*a.object, *b.object);
  return has_its_name || has_its_block ? Sameness::Possible : same;
}

RootObjects list_root_objects(const FinishedPlan& with, const std::string& label) {
  using enum RootObject::Use;
  const Plan& plan = with.plan;
  RootObjects out{label, plan.environment, plan.policy};
  Stakes stakes(with);
  preflight::ObjectIdentifier identifier = with.identifier();
  const PreflightSettings no_rules;
  preflight::RuleBook book(with.context.preflight == nullptr ? no_rules : *with.context.preflight);
  const auto shown = [&](std::string text) { return without_keys(std::move(text), plan.review.redactions.keys); };
  const auto add = [&](RootObject::Use use, const InstanceChange& change) {
    ObjectKeys keys = use == Create || use == Read ? identifier.after(change) : identifier.before(change);
    // The path of a local file starts at its root.
    const bool may_move = change.action == Action::Create || change.action == Action::Delete || use == Forget;
    if (!(keys.is_remote || (may_move && keys.is_generated())) || keys.source.ends_with("/hashicorp/local")) return;
    if (use == Keep && keys.claim.empty() && enclosing_ids(keys.id).empty()) {
      keys.value = global_ids(keys.value);
      if (keys.value.length() == 0) return;
    }
    std::vector<std::string> open = attributes_where(keys, is_open_argument);
    std::vector<std::string> secrets = attributes_where(keys, is_computed_secret);
    const Stake of_type = secrets.empty() ? Stake::None : stakes.of_type(change.provider, keys.type);
    const bool can_be_imported =
        keys.is_remote && !is_never_read(keys.value) && of_type != Stake::Secret && of_type != Stake::Expiring;
    const InstanceObject* record = prior_object(plan, change);
    const NodeIndex node = declared_block(with.graph, change.address.resource);
    const std::string block = may_move ? change.address.resource.local_text() + change.address.key.to_string() : "";
    const bool comes_back =
        use == Destroy && is_replace(change.action) && !have_other_names(keys, identifier.after(change));
    if (use == Read) keys.claim.clear();
    const auto server = plan.servers.find(keys.provider);
    keys.provider = server == plan.servers.end() ? label : std::to_string(server->second);
    keys.schema = nullptr;
    if (!may_move) keys.value = string_attributes(keys.value);
    // Most generated values cannot be imported.
    const std::string advice = use > Forget      ? ""
                               : can_be_imported ? (use == Forget ? "" : shown(how_to_forget(with, change)))
                                                 : std::string(kLeaveValue);
    out.objects.push_back(
        {use, shown(change.address.to_string()), std::move(keys), comes_back, advice, block,
         (record != nullptr && record->prevent_destroy) || (node != kNoNode && with.graph.info(node).prevent_destroy),
         change.address, use == Destroy ? stakes.of_destroy(change) : Stake::None});
    RootObject& added = out.objects.back();
    added.is_undeclared = node == kNoNode;
    added.open_arguments = std::move(open);
    added.secrets = std::move(secrets);
    if (change.action != Action::NoOp) added.write_only = change.write_only;
    added.can_be_imported = can_be_imported;
    if (may_move && use != Create && can_be_imported && change.deposed.empty() &&
        !plan.review.renames.contains(change.address.to_string()))
      add_import(with, book, change, added);
  };
  for (const InstanceChange& change : plan.changes) {
    if (is_destroy(change.action)) add(Destroy, change);
    if (change.action == Action::Forget) add(Forget, change);
    if (change.is_import())
      add(Import, change);
    else if (change.action == Action::Create || is_replace(change.action))
      add(Create, change);
    else if (change.action == Action::NoOp || change.action == Action::Update)
      add(Keep, change);
  }
  for_each_read(plan, [&](const InstanceChange& read) { add(Read, read); });
  return out;
}

std::vector<std::vector<Hazard>> find_hazards_between(std::span<const RootObjects> roots) {
  using enum RootObject::Use;
  std::multimap<std::string, ObjectOfRoot> wanted;
  // An object gets one finding, so the surest signs come first.
  for (const RootObject::Use use : {Import, Create, Keep, Read})
    for (const RootObjects& root : roots)
      for (const RootObject& object : root.objects)
        if (object.use == use)
          for (std::string& key : search_keys(object)) wanted.emplace(std::move(key), ObjectOfRoot{&root, &object});
  std::multimap<std::string_view, ObjectOfRoot> contents;  // by the id of a possible container
  for (const bool is_protected : {true, false})
    for (const RootObjects& root : roots)
      for (const RootObject& object : root.objects)
        if (object.use == Keep && object.is_protected == is_protected)
          for (const std::string_view id : enclosing_ids(object.keys.id))
            contents.emplace(id, ObjectOfRoot{&root, &object});
  const auto judge = [&](const ObjectOfRoot& own, std::vector<Hazard>& hazards) {
    const auto report = own.object->use == Destroy  ? report_wanted_elsewhere
                        : own.object->use == Forget ? report_lost_secret
                        : own.object->use == Keep   ? report_managed_twice
                                                    : report_created_twice;
    for (const std::string& key : search_keys(*own.object))
      for (auto [at, end] = wanted.equal_range(key); at != end; ++at)
        if (at->second.root != own.root && report(own, at->second, hazards)) return;
    for (auto [at, end] = contents.equal_range(own.object->keys.id); own.object->use == Destroy && at != end; ++at)
      if (at->second.root != own.root && report_contents_elsewhere(own, at->second, hazards)) return;
  };
  std::vector<std::vector<Hazard>> out(roots.size());
  for (size_t i = 0; i < roots.size(); ++i)
    for (const RootObject& object : roots[i].objects)
      if (object.use != Import && object.use != Read) judge({&roots[i], &object}, out[i]);
  return out;
}

}  // namespace pravo::runtime
