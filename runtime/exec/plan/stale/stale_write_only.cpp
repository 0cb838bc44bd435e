#include "runtime/exec/plan/stale/stale_write_only.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <llvm/ADT/STLExtras.h>
#include <llvm/Support/SaveAndRestore.h>

#include "ir/diagnostics/runtime.h"
#include "ir/program/walk.h"
#include "runtime/exec/core/declared_block.h"
#include "runtime/exec/core/provider_words.h"
#include "runtime/exec/plan/causes/value_causes.h"
#include "runtime/exec/plan/secrets/shared_secrets.h"
#include "runtime/exec/plan/secrets/write_only_arguments.h"
#include "runtime/exec/plan/stale/changed_variables.h"
#include "runtime/exec/plan/stale/left_out_values.h"
#include "runtime/exec/plan/stale/removed_instances.h"

namespace pravo::runtime {

namespace {

// From a changed source to its user.
struct ChangePath {
  std::vector<TraceStep> steps{};  // empty if there is none
  bool is_proved = false;          // the source certainly changes, and its user with it
  bool is_written = false;         // the source is the content of a secret, which a reader passes on

  bool is_generated = false;  // it is a new secret, which no later plan could tell from the old one

  bool empty() const { return steps.empty(); }
};

// Whether another operand gives another result. The trace of a loop or of other functions may name too many sources.
bool passes_change_on(const Program& program, const Inst& inst) {
  if (inst.kind == OpKind::Call)
    return llvm::is_contained(
        std::array<std::string_view, 9>{"base64encode", "format", "join", "jsondecode", "jsonencode", "tostring",
                                        "trimspace", "urlencode", "yamlencode"},
        program.text(NameId(inst.payload)));
  return !llvm::is_contained(
      std::array{OpKind::Binary, OpKind::ForList, OpKind::ForObject, OpKind::Splat, OpKind::ProviderCall}, inst.kind);
}

class ChangedSourceSearch {
 public:
  // A value that is known does not come from one that is not, whatever a trace through a loop suggests.
  ChangedSourceSearch(const PlanParts& parts, Interpreter& interpreter, const RemovedInstances& removed,
                      const std::map<InstId, ChangedVariable>* variables, bool is_known)
      : with_(parts), interpreter_(interpreter), removed_(removed), variables_(variables), is_known_(is_known) {}

  // `reader` is the data source or the ephemeral resource whose configuration `value` is.
  ChangePath find(ValueRef value, const ValuePart& part, const ResourceInfo* reader = nullptr) {
    ChangePath path;
    const llvm::SaveAndRestore<bool> outer(is_known_);
    if (&interpreter_ != &with_.interpreter) {
      const Evaluated left_out = interpreter_.evaluate(*value.module, value.inst, value.row);
      is_known_ = left_out.ready() && left_out.value.is_wholly_known();
    }
    ValueTracer tracer(interpreter_);
    tracer.trace(value, part, [&](const ValueTracer::Step& step) {
      const ResourceInfo* info = resource_of(step.value.module->body(), step.value.inst);
      if (path.is_proved) return;
      ChangePath found = info == nullptr                       ? from_variable(step.value, reader)
                         : info->mode == ResourceMode::Managed ? from_object(step, *info, reader)
                                                               : from_reader(step, *info);
      if (found.empty()) return;
      // A reader finds the written secret whatever expression names it.
      const bool is_proved = found.is_proved;
      add_users(tracer, step, found);
      if (found.is_written && reader != nullptr) found.is_proved = is_proved;
      if (path.empty() || found.is_proved) path = std::move(found);
    });
    return path.empty() && !removed_.empty() ? from_removed(value, part) : path;
  }

 private:
  void add_users(const ValueTracer& tracer, const ValueTracer::Step& step, ChangePath& path) const {
    for (uint32_t at = step.user; at != ValueTracer::kNoUser; at = tracer.step(at).user) {
      const ValueRef user = tracer.step(at).value;
      path.is_proved &= passes_change_on(with_.context.program, user.instruction());
      if (std::string text = passage(with_.context.program, user); !text.empty())
        path.steps.push_back({user.module->body().range(user.inst), std::move(text)});
    }
  }

  ChangePath from_variable(ValueRef value, const ResourceInfo* reader) const {
    if (variables_ == nullptr || reader != nullptr || value.instruction().kind != OpKind::Variable) return {};
    const auto found = variables_->find(value.inst);
    if (found == variables_->end() || found->second.message.empty()) return {};
    return {{{value.module->body().range(value.inst), found->second.message}}, found->second.is_proved};
  }

  ChangePath from_removed(ValueRef value, const ValuePart& part) const {
    ValueTracer tracer(interpreter_);
    // `var.create ? db[0].address : var.external` stops reading the instance as it goes.
    tracer.follow_all_branches();
    tracer.trace(value, part, [](const ValueTracer::Step&) {});
    for (const ValueTracer::Step& step : tracer.steps()) {
      const InstanceAddress* gone = removed_.read_by(tracer, step);
      if (gone == nullptr) continue;
      ChangePath path{
          {{step.value.module->body().range(step.value.inst), fmt::format("`{}` is destroyed", gone->to_string())}}};
      add_users(tracer, step, path);
      return path;
    }
    return {};
  }

  InstanceAddress address_of(ValueRef instance) const {
    return instance_address(interpreter_, *instance.module, instance.instruction().payload, instance.row);
  }

  ChangePath from_object(const ValueTracer::Step& step, const ResourceInfo& info, const ResourceInfo* reader) {
    const InstanceChange* change = find_change(with_.plan.changes, address_of(step.value));
    if (change == nullptr || change->action == Action::NoOp) return {};
    ChangePath path = from_difference(step, info, change->before, change->after);
    // The type generates the secret that is read.
    const SchemaAttribute* read = with_.walk.schema(info)->block.attribute(step.part.attribute());
    path.is_generated = !path.empty() && change->action != Action::Update && read != nullptr && read->sensitive &&
                        read->computed &&
                        ephemeral_origin(with_.registry.schema(info.provider_address), change->address.resource.type) ==
                            EphemeralOrigin::Generated;
    path.is_proved |= path.is_generated;
    if (reader == nullptr) return path;
    // Another argument need not give a reader another result.
    path.is_proved = false;
    ChangePath written = from_contents(*change, info, *reader);
    return written.is_proved || path.empty() ? written : path;
  }

  ChangePath from_difference(const ValueTracer::Step& step, const ResourceInfo& info, const Value& before,
                             const Value& after) const {
    const Value now = part_that_is_read(after, step.part);
    if ((is_known_ && now.is_unknown()) || !differs_in(part_that_is_read(before, step.part), now, {})) return {};
    // A key that the schema lacks is computed, and may be a secret.
    const std::string attribute = step.part.attribute();
    const bool is_named = with_.walk.schema(info)->block.keys.find(attribute) != KeySet::npos;
    return {{{info.range,
              fmt::format("{}`{}` {}", is_named ? "`" + attribute + "` of " : "", address_of(step.value).to_string(),
                          now.is_wholly_known() ? "changes" : "may change")}},
            now.is_wholly_known() && !part_that_is_read(before, step.part).is_null()};
  }

  // A reader finds something new under the same name if the object is replaced, or gets another secret.
  ChangePath from_contents(const InstanceChange& change, const ResourceInfo& info, const ResourceInfo& reader) const {
    if (info.type != reader.type) return {};
    const SchemaBlock& schema = with_.walk.schema(info)->block;
    const auto is_raised = [&](const WriteOnlyArgument& one) { return !one.version.empty() && sends(change, one); };
    const auto is_new_secret = [&](const SchemaAttribute& one) {
      return one.sensitive && change.after.find(one.name)->is_wholly_known() &&
             differs_in(change.before, change.after, one.name);
    };
    const bool is_rewritten = change.action == Action::Update &&
                              (std::ranges::any_of(write_only_arguments(schema, change.after), is_raised) ||
                               std::ranges::any_of(schema.attributes, is_new_secret));
    if (!is_rewritten && !is_replace(change.action) && change.action != Action::Create) return {};
    const auto inputs = with_.plan.ephemeral_inputs.find(change.address);
    const auto is_given = [&](NodeIndex source) {
      return inputs != with_.plan.ephemeral_inputs.end() && inputs->second.contains(source);
    };
    const NodeIndex block = declared_block(with_.graph, change.address.resource);
    const bool is_generated = std::ranges::any_of(generators_of(block, with_.order, with_.registry, &change), is_given);
    return {
        {{info.range, fmt::format("`{}` is written", change.address.to_string())}}, is_generated, true, is_generated};
  }

  ChangePath from_reader(const ValueTracer::Step& step, const ResourceInfo& info) {
    const InstanceAddress address = address_of(step.value);
    if (with_.walk.reads_other_state(info)) return from_other_state(step, info, address);
    if (!seen_readers_.insert(address).second) return {};
    ModuleInstance& module = *step.value.module;
    ChangePath path = find(config_of_instance(module, step.value.instruction().payload, step.value.row), {}, &info);
    for (const InstId named : info.after)
      if (const ResourceInfo* object = resource_of(module.body(), named);
          path.empty() && object != nullptr && object->mode == ResourceMode::Managed)
        path = from_dependency(address, *object, info);
    path.is_proved &= path.is_written;
    if (!path.empty()) path.steps.push_back({info.range, fmt::format("through `{}`", address.to_string())});
    return path;
  }

  // `depends_on` names all instances. A repeated reader is taken to read the one with its own key.
  ChangePath from_dependency(const InstanceAddress& address, const ResourceInfo& object,
                             const ResourceInfo& reader) const {
    if (object.type != reader.type) return {};
    InstanceAddress named{address.resource, InstanceKey::none()};
    named.resource.mode = ResourceMode::Managed;
    named.resource.name = with_.context.program.text(object.name);
    for (auto change = std::ranges::lower_bound(with_.plan.changes, named, {}, &InstanceChange::address);
         change != with_.plan.changes.end() && change->address.resource == named.resource; ++change) {
      if (!change->address.key.is_none() && !address.key.is_none() && change->address.key != address.key) continue;
      if (ChangePath path = from_contents(*change, object, reader); !path.empty()) return path;
    }
    return {};
  }

  // Another root's output changes only in its plans. Other data sources may have a new result in each run.
  ChangePath from_other_state(const ValueTracer::Step& step, const ResourceInfo& info,
                              const InstanceAddress& address) const {
    const StateInstance* recorded = with_.plan.prior.find(address);
    const ValueRef read = find_in_walk(with_.interpreter, with_.graph, address).instance;
    if (recorded == nullptr || !recorded->current || find_change(with_.plan.changes, address) != nullptr ||
        read.module == nullptr || !with_.instances.has_module(read.module->index))
      return {};
    const std::vector<Row>& rows = with_.instances.group(*read.module, read.instruction().payload).rows;
    const Result<Value> earlier = decode_object(*recorded->current, with_.walk.schema(info)->block);
    return earlier.ok() && read.row < rows.size() && !rows[read.row].value.is_null()
               ? from_difference(step, info, *earlier, rows[read.row].value)
               : ChangePath();
  }

  const PlanParts& with_;
  Interpreter& interpreter_;
  const RemovedInstances& removed_;
  const std::map<InstId, ChangedVariable>* variables_;  // null if a digest shows that none has changed
  bool is_known_;
  std::set<InstanceAddress> seen_readers_;
};

bool is_ignored(const ResourceInfo& info, const Path& argument) {
  const std::string name = argument_name(argument) + '.';
  return std::ranges::any_of(info.ignore_changes,
                             [&](const Path& ignored) { return name.starts_with(argument_name(ignored) + '.'); });
}

class StaleCheck {
 public:
  StaleCheck(const PlanParts& parts, bool has_news) : with_(parts), has_news_(has_news) {}
  void check(const InstanceAddress& address, const ResourceInfo& info, const InstanceObject& record,
             const WriteOnlyFacts& facts);
  void note_uncompared();

 private:
  void fix_variables(ValueRef config, const Path& unsent) const;

  const PlanParts& with_;
  const RemovedInstances removed_{with_};
  const bool has_news_;  // without, there is no change to trace
  const std::map<InstId, ChangedVariable> variables_ = find_changed_variables(with_);
  std::optional<LeftOutValues> left_out_;
  std::map<DigestComparison, std::vector<std::string>> uncompared_;
};

// The apply of a saved plan takes ephemeral variables anew, and would send another value to only some recipients.
void StaleCheck::fix_variables(ValueRef config, const Path& unsent) const {
  for (const auto& [variable, value] : secret_variables_of(with_.interpreter, config, unsent))
    for (const RootVariable& given : with_.context.variables)
      if (const Inst& inst = variable.instruction(); given.name == NameId(inst.payload) &&
                                                     any(inst.marks & MarkSet::Ephemeral) &&
                                                     variables_.contains(variable.inst))
        with_.builder.add_partly_sent(std::string(with_.context.program.text(given.name)),
                                      variable_digest(with_.context, given));
}

void StaleCheck::check(const InstanceAddress& address, const ResourceInfo& info, const InstanceObject& record,
                       const WriteOnlyFacts& facts) {
  const bool traces = !variables_.empty() || (has_news_ && with_.graph.involves_resources(with_.graph.needs_of(
                                                               declared_block(with_.graph, address.resource))));
  if (!traces && facts.digests.empty()) return;
  const SchemaBlock& schema = with_.walk.schema(info)->block;
  // An instance that `-target` leaves out, or that is deferred, has no change.
  const InstanceChange* change = find_change(with_.plan.changes, address);
  if (change == nullptr && !left_out_) left_out_.emplace(with_);
  Interpreter& interpreter = change != nullptr ? with_.interpreter : left_out_->interpreter();
  const Result<Value> object = change != nullptr ? Result<Value>(change->after) : decode_object(record, schema);
  const ValueRef instance = find_in_walk(interpreter, with_.graph, address).instance;
  if (!object.ok() || instance.module == nullptr) return;
  const ValueRef config = config_of_instance(*instance.module, instance.instruction().payload, instance.row);
  const std::vector<WriteOnlyArgument> arguments = write_only_arguments(schema, *object);
  for (size_t i = 0; i < arguments.size(); ++i) {
    const WriteOnlyArgument& argument = arguments[i];
    const auto digest = facts.digests.find(name_in_record(arguments, i));
    const bool is_sent = change != nullptr && sends(*change, argument);
    // Sending it without the key would drop the keyed digest.
    if (is_ignored(info, argument.path)) continue;
    if (is_sent && (digest == facts.digests.end() || digest->second != DigestComparison::OtherKey)) continue;
    const bool is_equal = digest != facts.digests.end() && digest->second == DigestComparison::Equal;
    if (is_equal && change != nullptr && !variables_.empty()) fix_variables(config, argument.path);
    const ChangePath path = traces && !is_sent ? ChangedSourceSearch(with_, interpreter, removed_,
                                                                     is_equal ? nullptr : &variables_, facts.is_known)
                                                     .find(config, part_at(argument.path))
                                               : ChangePath();
    const std::string name = argument_name(argument.path);
    const bool differs = digest != facts.digests.end() && digest->second == DigestComparison::Differs;
    if (path.empty() && !differs) {
      if (digest == facts.digests.end() || is_equal) continue;
      if (digest->second != DigestComparison::MayDiffer) {
        uncompared_[digest->second].push_back(fmt::format("`{}` of `{}`", name, address.to_string()));
        continue;
      }
    }
    const SourceRange range =
        range_of(with_.context.program, config.module->body(), config.inst, argument.path, info.range);
    const std::string remedy = argument.version.empty()
                                   ? "the object is updated or replaced"
                                   : fmt::format("`{}` is raised", argument_name(argument.version));
    Diagnostics found;
    auto report =
        found.emit(range, diag::WriteOnlyStale, name, address.to_string(), remedy,
                   path.empty() ? "its value has changed since it was last sent" : path.steps.front().message);
    report.address(address.to_string());
    for (const TraceStep& step : path.steps) report.step(step.range.valid() ? step.range : range, step.message);
    if (!path.empty()) report.step(range, fmt::format("into the write-only argument `{}`", name));
    if (change == nullptr) report.note({}, "this plan leaves the object out, so a raised version alone sends nothing");
    // An object that is left out can wait for the next plan, unless the secret is generated only in this one.
    const bool is_half_sent = path.is_proved && path.is_generated && with_.plan.deferrals.empty();
    found.set_severity(severity_of_unsent(with_.plan, change != nullptr ? differs || path.is_proved : is_half_sent));
    with_.diags.append(std::move(found));
  }
}

void StaleCheck::note_uncompared() {
  std::vector<std::string> parts;
  for (const auto& [reason, names] : uncompared_)
    parts.push_back(fmt::format("{} for {}{}",
                                reason == DigestComparison::NoRecord
                                    ? "no digest is recorded"
                                    : "PRAVO_WRITE_ONLY_KEY is unset, or is not the key that was used",
                                names.front(), names.size() == 1 ? "" : fmt::format(" and {} more", names.size() - 1)));
  if (!parts.empty()) with_.diags.emit({}, diag::WriteOnlyUncompared, fmt::format("{}", fmt::join(parts, "; ")));
}

}  // namespace

void report_stale_write_only(const PlanParts& parts, const std::map<InstanceAddress, WriteOnlyFacts>& facts) {
  if (parts.plan.mode != PlanMode::Normal) return;
  bool has_recipients = false;
  bool has_news =
      std::ranges::any_of(parts.plan.changes, [](const InstanceChange& one) { return one.action != Action::NoOp; });
  const auto is_recipient = [&](NodeIndex n) {
    const ResourceInfo& info = parts.graph.info(n);
    const Schema* schema = info.mode == ResourceMode::Managed ? parts.walk.schema(info) : nullptr;
    return schema != nullptr && schema->block.any_write_only && !info.ignore_all_changes;
  };
  for (NodeIndex n = 0; n < parts.graph.size() && parts.graph[n].is_resource(); ++n) {
    has_recipients |= is_recipient(n);
    has_news |= parts.walk.reads_other_state(parts.graph.info(n));
  }
  if (!has_recipients) return;
  StaleCheck stale(parts, has_news);
  for (const StateResource* resource : parts.plan.prior.address_order()) {
    const NodeIndex n = declared_block(parts.graph, resource->address);
    if (n == kNoNode || !is_recipient(n)) continue;
    for (const StateInstance& instance : resource->instances)
      if (const InstanceAddress address{resource->address, instance.key}; instance.current) {
        const auto found = facts.find(address);
        stale.check(address, parts.graph.info(n), *instance.current,
                    found == facts.end() ? WriteOnlyFacts() : found->second);
      }
  }
  stale.note_uncompared();
}

}  // namespace pravo::runtime
