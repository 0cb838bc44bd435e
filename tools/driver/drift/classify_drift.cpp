#include "tools/driver/drift/classify_drift.h"

#include <filesystem>
#include <map>

#include "ir/value/with_elements.h"
#include "runtime/diff/diff.h"
#include "runtime/exec/core/declared_block.h"
#include "runtime/plan/equivalence.h"
#include "runtime/plan/object_parts.h"
#include "runtime/plan/secret_flow.h"
#include "runtime/show/published_plan.h"
#include "runtime/support/visible.h"
#include "tools/driver/drift/read_attributes.h"
#include "tools/driver/run/stored_drift.h"

namespace pravo::driver {

namespace {

// `stored` is the JSON of `before`. It lacks the attributes that a newer provider has added.
bool differs_where_stored(const Value& stored, const Value& before, const Value& after) {
  if (runtime::equivalent(before, after)) return false;
  if (!stored.is_compound() || !before.is_compound() || before.kind() != after.kind() ||
      before.kind() == ValueKind::Map || before.length() != after.length() || stored.length() == 0 ||
      stored.is_keyed() != before.is_keyed())
    return true;
  // A value of any type is stored beside its type, and has no schema that could grow.
  if (stored.is_keyed() && stored.find("type") != nullptr && stored.find("value") != nullptr) return true;
  for (size_t i = 0; i < before.length(); ++i) {
    const Value* part =
        before.is_keyed() ? stored.find(before.key(i)) : &stored.element(std::min(i, stored.length() - 1));
    if (part != nullptr && differs_where_stored(*part, before.element(i), after.element(i))) return true;
  }
  return false;
}

class DriftJudge {
 public:
  DriftJudge(const runtime::Plan& plan, const runtime::Order& order, const DriftContext& context)
      : plan_(plan), order_(order), context_(context), reads_(order, plan) {
    for (const runtime::InstanceChange& change : plan.changes)
      if (change.deposed.empty() && change.after.kind() == ValueKind::Object)
        planned_.emplace(change.address, &change.after);
  }

  // The provider's plan knows the defaults, the equal spellings and `ignore_changes`, which the configuration's text
  // does not.
  bool is_drift(const runtime::InstanceChange& change, size_t attribute) const {
    const std::string_view name = change.after.key(attribute).view();
    if (is_excluded(change, name) || comes_from_upgrade(change, attribute)) return false;
    if (reads_.has(change, name)) return true;
    const auto object = planned_.find(change.address);
    // After an error, or for a deferred object, there is no plan to ask.
    if (object == planned_.end()) return is_set(change, name);
    const Value& planned = *object->second->find(name);
    return (!planned.is_wholly_known() && is_set(change, name)) ||
           runtime::overwrites_drift(change.before.element(attribute), change.after.element(attribute), planned);
  }

  // `object` is what the state had, or what the plan creates in its place.
  bool is_missed(const runtime::InstanceChange& change, const Value& object) const {
    const Value* file = is_local_file(change) ? object.find("filename") : nullptr;
    // The provider also reports a file with other contents as deleted.
    std::error_code ignored;
    return !is_excluded(change, "") &&
           (file == nullptr || context_.has_own_files ||
            std::filesystem::exists(std::filesystem::path(context_.directory) / runtime::scalar_text(*file), ignored));
  }

  bool is_excluded(const runtime::InstanceChange& change, std::string_view attribute) const {
    return is_excluded_from_drift(context_, change, attribute);
  }

  // By attribute. Where the configuration sets the attribute, its plan decides instead.
  std::map<std::string, std::vector<Member>> unmanaged_members(const DriftedObject& object) const {
    const runtime::InstanceChange& change = *object.planned;
    std::map<std::string, std::vector<Member>> out;
    for (Member& member : context_.rules.gained(PreflightRule::Kind::MustBeManaged, change.address.resource.type,
                                                object.recorded(), change.before, object.stored))
      if (!context_.managed.covers(member) && !is_excluded(change, member.attribute) &&
          !is_ignored(change, member.attribute) && !is_set(change, member.attribute, /*counts_empty=*/false))
        out[member.attribute].push_back(std::move(member));
    return out;
  }

 private:
  bool is_set(const runtime::InstanceChange& change, std::string_view name, bool counts_empty = true) const {
    const auto config = plan_.secret_flow->configs.find(change.address.to_string());
    if (config == plan_.secret_flow->configs.end() || config->second.kind() != ValueKind::Object) return false;
    const Value* argument = config->second.find(name);
    if (argument == nullptr) return false;
    // The trace has null for a declared secret.
    return argument->is_null() ? any(change.after.find(name)->deep_marks())
                               : counts_empty || !runtime::is_unset(*argument);
  }

  bool is_ignored(const runtime::InstanceChange& change, std::string_view name) const {
    const auto block = runtime::declared_block(order_.graph, change.address.resource);
    return block != passes::kNoNode && runtime::has_ignored_changes(order_.graph.info(block), name);
  }

  bool comes_from_upgrade(const runtime::InstanceChange& change, size_t attribute) const {
    const runtime::StateInstance* instance = context_.stored.find(change.address);
    // A migration of the schema may have renamed the attribute.
    if (instance == nullptr || !instance->current || instance->current->schema_version != change.schema_version)
      return instance != nullptr && change.before.element(attribute).is_null();
    const Value stored = runtime::json_document(instance->current->attributes_json);
    if (!stored.is_keyed()) return false;
    const Value* part = stored.find(change.after.key(attribute));
    return part == nullptr ||
           !differs_where_stored(*part, change.before.element(attribute), change.after.element(attribute));
  }

  const runtime::Plan& plan_;
  const runtime::Order& order_;
  const DriftContext& context_;
  ReadAttributes reads_;
  std::map<InstanceAddress, const Value*> planned_;
};

// The part of an update that changes these attributes; nothing if none of them differs.
std::optional<runtime::InstanceChange> part_of_drift(runtime::InstanceChange change,
                                                     llvm::function_ref<bool(size_t)> keeps) {
  std::vector<Value> attributes(change.before.elements().begin(), change.before.elements().end());
  bool has_any = false;
  for (size_t i = 0; i < attributes.size(); ++i) {
    if (runtime::equivalent(attributes[i], change.after.element(i)) || !keeps(i)) continue;
    attributes[i] = change.after.element(i);
    has_any = true;
  }
  change.after = with_elements(change.after, std::move(attributes));
  return has_any ? std::optional(std::move(change)) : std::nullopt;
}

// The state no longer has the former value, so there is no diff.
ReviewChange stored_drift_row(const runtime::Plan& plan, const InstanceAddress& address, const std::string& attribute) {
  return drift_row(plan, address, attribute, "  # an apply has stored this outside change, but has not undone it");
}

}  // namespace

ReviewChange drift_row(const runtime::Plan& plan, const InstanceAddress& address, const std::string& attribute,
                       std::string line) {
  ReviewChange row;
  row.kind = runtime::RowKind::Drift;
  row.address = runtime::without_keys(runtime::visible_line(address.to_string()), plan.review.redactions.keys);
  row.is_gone = attribute.empty();
  row.attributes = runtime::visible_line(attribute);
  if (!row.is_gone) row.drifted = {row.attributes};
  row.diff = {{.text = std::move(line)}};
  return row;
}

void add_drift_row(std::vector<ReviewChange>& rows, ReviewChange row, bool adds_lines) {
  const auto same = std::ranges::find(rows, row.address, &ReviewChange::address);
  if (same == rows.end()) return rows.push_back(std::move(row));
  const bool is_new = !row.is_gone && std::ranges::count(same->drifted, row.drifted.front()) == 0;
  if (!is_new && !adds_lines) return;
  if (is_new) {
    same->attributes += ", " + row.attributes;
    same->drifted.push_back(row.drifted.front());
  }
  same->diff.insert(same->diff.end(), row.diff.begin(), row.diff.end());
}

bool is_excluded_from_drift(const DriftContext& context, const runtime::InstanceChange& change,
                            std::string_view attribute) {
  for (const std::string& address : {change.address.to_string(), change.address.resource.static_text()})
    for (const std::string& exclusion : context.exclusions)
      if (const std::string path = fmt::format("{}.{}.", address, attribute);
          path.starts_with(exclusion + '.') || path.starts_with(exclusion + '['))
        return true;
  return !change.deposed.empty();
}

ClassifiedDrift classify_drift(const runtime::Plan& plan, const runtime::Order& order,
                               runtime::RegistrySchemas& schemas, const DriftContext& context) {
  const DriftJudge judge(plan, order, context);
  const std::vector<DriftedObject> objects = drifted_objects(plan);
  ClassifiedDrift out;
  std::set<std::pair<const runtime::InstanceChange*, std::string>> undecided;
  for (const DriftedObject& object : objects)
    for (auto& entry : judge.unmanaged_members(object)) {
      const auto is_it = [&](size_t i) { return object.drift->after.key(i).view() == entry.first; };
      const auto part = object.drift == nullptr ? std::nullopt : part_of_drift(*object.drift, is_it);
      out.gained.push_back(
          {std::move(entry.second), part ? review_drift({plan, runtime::View::Review}, {*part}, schemas).at(0)
                                         : stored_drift_row(plan, object.planned->address, entry.first)});
      undecided.emplace(object.drift, entry.first);
    }
  for (const bool of_drift : {true, false}) {
    std::vector<runtime::InstanceChange> parts;
    for (const runtime::InstanceChange& read : plan.drift) {
      runtime::InstanceChange change = read;
      change.after = runtime::without_former_default_tags(read.before, read.after);
      if (change.action == runtime::Action::Delete && judge.is_missed(change, change.before) == of_drift)
        parts.push_back(change);
      const auto belongs = [&](size_t i) {
        return judge.is_drift(change, i) == of_drift &&
               (of_drift || !undecided.contains({&read, std::string(change.after.key(i).view())}));
      };
      if (auto part = change.action == runtime::Action::Update ? part_of_drift(change, belongs) : std::nullopt)
        parts.push_back(std::move(*part));
    }
    (of_drift ? out.drift : out.others) = review_drift({plan, runtime::View::Review}, parts, schemas);
  }
  for (const DriftedObject& object : objects)
    for (const std::string& name : object.stored.attributes)
      if (name.empty() ? judge.is_missed(*object.planned, object.planned->after)
                       : !judge.is_excluded(*object.planned, name))
        add_drift_row(out.drift, stored_drift_row(plan, object.planned->address, name));
  for (const runtime::InstanceChange& change : plan.changes)
    for (const runtime::HiddenDifference& one : change.hidden_differences)
      add_drift_row(out.others, drift_row(plan, change.address, one.argument, "  # " + one.text()),
                    /*adds_lines=*/true);
  return out;
}

}  // namespace pravo::driver
