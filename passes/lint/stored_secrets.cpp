#include "passes/lint/stored_secrets.h"

#include <algorithm>
#include <deque>
#include <initializer_list>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "ir/base/isolation.h"
#include "ir/base/secret_names.h"
#include "ir/program/walk.h"
#include "passes/analysis/slice.h"
#include "passes/lint/likely_secrets.h"
#include "passes/lint/secret_origins.h"
#include "passes/lint/secret_sinks.h"
#include "passes/trace/mark_explain.h"

namespace pravo::passes {

namespace {

// Of the origins of one value, and of the chains of calls to one module.
constexpr size_t kMaxTraced = 1000;

auto source_order(SourceRange range) { return std::tuple(range.file.index, range.begin, range.end); }

bool names_password(std::string_view text) { return text.find("password") != std::string_view::npos; }

bool ends_with_word(std::string_view name, std::initializer_list<std::string_view> words) {
  const std::string_view last = name.substr(name.find_last_of("._-") + 1);
  return std::find(words.begin(), words.end(), last) != words.end();
}

// For a value that comes from a secret store anyway, a hint is enough.
bool hints_at_credential(std::string_view name) {
  return names_credential(name) || names_password(name) || ends_with_word(name, {"auth", "key", "pem", "secret"});
}

// A version is a number or a digest, and a module's variable with such a name leads to a write-only argument.
bool is_write_only_part(std::string_view name) {
  return name.ends_with("_wo") || name.ends_with("_wo_version") || name.ends_with("_wo_revision");
}

bool names_identifier(std::string_view name) {
  return ends_with_word(name, {"arn", "arns", "id", "ids", "name", "names", "region"});
}

class StoredSecretSearch {
 public:
  StoredSecretSearch(const Program& program, IndexedSchemas& schemas, SecretOrigins& origins)
      : program_(program),
        schemas_(schemas),
        origins_(origins),
        facts_(propagate_marks(program, &origins, true, origins.assumed())),
        explainer_(program, facts_, &origins),
        tracked_(origins.all().size()) {
    result_.origins = origins.all();
    for (const auto& body : program.bodies)
      if (!is_own_code(*body))
        for (SourceRange range : body->ranges) foreign_files_.insert(range.file.index);
  }

  StoredSecrets run() {
    for (uint32_t m = 0; m < program_.bodies.size(); ++m) add_sinks(ModuleId(m));
    // What has a remedy comes first, since the steps are limited.
    for (const auto& [context, sink] : reached_)
      if (can_be_remedied(*sink)) trace_remedy(context, *sink);
    if (!flows_.empty() || std::ranges::any_of(tracked_, [](const Tracked& t) { return !t.trace.empty(); }))
      for (const auto& [context, sink] : reached_) trace_uses(context, *sink);
    for (uint32_t row = 0; row < tracked_.size(); ++row) finish_origin(row);
    for (const Flow& flow : flows_) add_argument(flow);
    for (uint32_t row = 0; row < tracked_.size(); ++row) add_block(row);
    for (const auto& [context, sink] : reached_)
      if (sink->use.kind == SecretUseKind::Stored || sink->use.kind == SecretUseKind::Exported || sink->uninstalled)
        trace_staying(context, *sink);
    for (const SecretSink& sink : origins_.credential_arguments()) add_credential_argument(sink);
    for (uint32_t m = 0; m < program_.bodies.size(); ++m)
      for (const ResourceInfo& info : program_.bodies[m]->resources) add_staying_block(ModuleId(m), info);
    for (const auto& [module, inst] : origins_.assumed()) add_staying_attribute(module, inst);
    if (!program_.bodies.empty()) add_reached_outputs(ModuleId(0));
    std::stable_sort(result_.findings.begin(), result_.findings.end(),
                     [](const auto& a, const auto& b) { return source_order(a.range) < source_order(b.range); });
    return std::move(result_);
  }

 private:
  // A secret itself arrives at an argument that has a write-only alternative.
  struct Flow {
    uint32_t origin;  // kNoRow: it has another source
    std::string secret;
    ReplaceableArgument argument;
    std::string address;
    std::vector<TraceStep> trace;
  };

  struct Tracked {
    bool is_secret = false;    // some use shows that it is
    bool is_reported = false;  // by a warning
    bool needs_stable_value = false;
    std::vector<TraceStep> trace;  // to the first use that could take an ephemeral value
    std::set<std::tuple<uint32_t, uint32_t, uint32_t, std::string, std::string>> uses;
  };

  static bool can_be_remedied(const SecretSink& sink) {
    return sink.argument || sink.use.kind == SecretUseKind::WriteOnly || sink.use.kind == SecretUseKind::Transient;
  }

  void add_sinks(ModuleId module) {
    auto marked = [&](InstId id) { return !facts_.trees.is_clean(facts_.at(module, id)); };
    const std::vector<SecretSink>& sinks =
        sinks_.emplace_back(find_secret_sinks(program_, facts_.modules, module, schemas_, marked));
    if (sinks.empty()) return;
    const std::vector<ContextId> contexts = explainer_.contexts(module, kMaxTraced + 1);
    if (contexts.size() > kMaxTraced && !result_.limit)
      result_.limit = {sinks.front().use.range, fmt::format("this module is called more than {} times", kMaxTraced)};
    // A map of secrets that is passed to many calls of one module is one use of each secret, not one for each call.
    constexpr size_t kMostRepeated = 8;
    std::map<std::tuple<InstId, FileId, uint32_t>, size_t> passed;
    for (const SecretSink& sink : sinks) {
      const SourceRange to = sink.use.declaration;
      if (sink.use.kind == SecretUseKind::Variable && ++passed[{sink.value, to.file, to.begin}] > kMostRepeated)
        continue;
      for (ContextId context : contexts)
        if (is_marked(context, sink)) reached_.emplace_back(context, &sink);
    }
  }

  void add_reached_outputs(ModuleId module) {
    const ModuleBody& body = program_.body(module);
    for (const OutputInfo& output : body.outputs)
      if (facts_.trees.has(facts_.at(module, body.operand(output.inst, 0)), MarkSet::Sensitive))
        result_.reached_outputs.push_back(&output);
  }

  bool is_marked(ContextId context, const SecretSink& sink) {
    return facts_.trees.has(explainer_.concrete(context, facts_.at(sink.use.module, sink.value)), MarkSet::Sensitive);
  }

  std::vector<SecretSource> sources(ContextId context, const SecretSink& sink, Tracing tracing) {
    cancellation_point();
    std::vector<SecretSource> found = explainer_.sources(context, sink.use.module, sink.value, sink.demand,
                                                         MarkSet::Sensitive, kMaxTraced + 1, tracing);
    if (result_.limit) return found;
    if (found.size() > kMaxTraced)
      result_.limit = {sink.use.range, fmt::format("more than {} secrets reach this value", kMaxTraced)};
    else if (explainer_.exhausted())
      result_.limit = {sink.use.range, "it ran out of steps at this value"};
    return found;
  }

  void trace_uses(ContextId context, const SecretSink& sink) {
    for (const SecretSource& source : sources(context, sink, Tracing::Uses)) {
      if (source.read_back) read_back_.emplace(source.module, source.inst, source.attribute);
      const uint32_t row = origins_.row(source.module, source.inst);
      if (row == kNoRow || source.read_back) continue;
      const SourceRange range = sink.use.range;
      if (!tracked_[row].uses.emplace(range.file.index, range.begin, range.end, sink.use.name, source.attribute).second)
        continue;
      tracked_[row].needs_stable_value |= sink.needs_stable_value;
      SecretOrigin& origin = result_.origins[row];
      origin.uses.emplace_back(sink.use).attribute = source.attribute;
      if (!origins_.is_supported(row, source.attribute)) origin.unsupported.push_back(source.attribute);
    }
  }

  bool has_no_instance(ContextId context, const SecretSink& sink) {
    return explainer_.has_no_instance(context, sink.use.module,
                                      sink.resource == nullptr ? InstId() : sink.resource->expand);
  }

  // The secrets whose values arrive at a sink, each with its whole path.
  std::vector<SecretSource> secrets_at(ContextId context, const SecretSink& sink) {
    if (has_no_instance(context, sink)) return {};
    std::vector<SecretSource> found = sources(context, sink, Tracing::Values);
    std::erase_if(found, [&](const SecretSource& source) { return source.read_back || !looks_secret(sink, source); });
    for (SecretSource& source : found) {
      if (const SecretOrigin* origin = origin_of(source);
          origin != nullptr && origin->kind != SecretOriginKind::Variable) {
        tracked_[origins_.row(source.module, source.inst)].is_secret = true;
        source.trace.front().message = fmt::format("`{}` is {} here and stored in state", source.name,
                                                   origin->kind == SecretOriginKind::Generated ? "generated" : "read");
      }
      source.trace.push_back({sink.use.range, fmt::format("into {}", sink.use.name)});
    }
    return found;
  }

  const SecretOrigin* origin_of(const SecretSource& source) const {
    const uint32_t row = origins_.row(source.module, source.inst);
    return row == kNoRow ? nullptr : &result_.origins[row];
  }

  std::string phrase(const SecretSource& source) const {
    if (const SecretOrigin* origin = origin_of(source)) return origin_phrase(*origin);
    return source.name.empty() ? "a sensitive value" : fmt::format("the secret `{}`", source.name);
  }

  std::string address(ContextId context, const SecretSink& sink) const {
    if (sink.resource == nullptr) return {};
    return explainer_.address_prefix(context, sink.use.module) + resource_address(program_, *sink.resource);
  }

  void trace_remedy(ContextId context, const SecretSink& sink) {
    for (SecretSource& source : secrets_at(context, sink)) {
      const uint32_t row = origins_.row(source.module, source.inst);
      if (sink.argument)
        flows_.push_back({row, phrase(source), *sink.argument, address(context, sink), std::move(source.trace)});
      else if (row != kNoRow && tracked_[row].trace.empty() &&
               !(sink.needs_stable_value && result_.origins[row].kind == SecretOriginKind::Generated))
        tracked_[row].trace = std::move(source.trace);
    }
  }

  std::string_view type_of(const SecretSource& source) const {
    const ModuleBody& body = program_.body(source.module);
    const ResourceInfo* info = resource_of(body, source.inst);
    return info == nullptr ? std::string_view() : program_.text(info->type);
  }

  // Many sources give names and settings as often as secrets. There the names on the way have to say which it is.
  bool looks_secret(const SecretSink& sink, const SecretSource& source) const {
    const SecretOrigin* origin = origin_of(source);
    const std::string_view type = type_of(source);
    const std::string_view label = std::string_view(source.name).substr(source.name.find('.') + 1);
    const bool is_wanted = names_credential(sink.argument_name);
    if (origin == nullptr || origin->kind == SecretOriginKind::Variable) {
      if (type == "aws_ssm_parameter") return is_wanted && !source.name.starts_with("data.");
      if (sink.argument && (is_wanted || (origin != nullptr && !origin->is_assumed))) return true;
      if (!type.empty() && (source.attribute.empty() || type == "azurerm_application_insights")) return false;
      return !names_setting(source.member.empty() ? label : source.member) && !names_identifier(sink.argument_name);
    }
    if (!origins_.is_secret(origins_.row(source.module, source.inst), source.attribute)) return false;
    const ModuleBody& body = program_.body(source.module);
    const bool is_issued = issued_secret(program_, body, *resource_of(body, source.inst), &schemas_).has_value();
    if (type == "random_string" || type == "random_id")
      return is_wanted || (is_issued && !names_identifier(sink.argument_name)) || names_password(sink.argument_name) ||
             std::ranges::any_of(source.trace, [](const TraceStep& step) { return names_password(step.message); });
    if (origin->kind != SecretOriginKind::DataSource) return true;
    if (!can_be_remedied(sink))
      return is_wanted || (is_issued && !names_setting(source.member) && !names_identifier(sink.argument_name));
    if (sink.resource == nullptr) {
      if (names_identifier(sink.argument_name)) return false;
      return type != "aws_ssm_parameter" || hints_at_credential(sink.argument_name) ||
             hints_at_credential(origin->name);
    }
    if (type != "aws_ssm_parameter" || program_.text(sink.resource->type) != type) return true;
    return !literal_prefix(program_, program_.body(sink.use.module), *sink.resource, "type").starts_with("String");
  }

  void finish_origin(uint32_t row) {
    SecretOrigin& origin = result_.origins[row];
    std::stable_sort(origin.uses.begin(), origin.uses.end(),
                     [](const auto& a, const auto& b) { return source_order(a.range) < source_order(b.range); });
    std::sort(origin.unsupported.begin(), origin.unsupported.end());
    origin.unsupported.erase(std::unique(origin.unsupported.begin(), origin.unsupported.end()),
                             origin.unsupported.end());
    const bool has_form = origin.kind == SecretOriginKind::Variable || !origin.ephemeral_type.empty();
    origin.can_be_ephemeral = !result_.limit && origin.unsupported.empty() && origin.missing.empty() && has_form &&
                              is_own_code(program_.body(origin.module)) &&
                              !(origin.kind == SecretOriginKind::Generated && tracked_[row].needs_stable_value) &&
                              std::none_of(origin.uses.begin(), origin.uses.end(), refuses_ephemeral);
  }

  bool is_read_back(const ReplaceableArgument& argument) const {
    const InstId resource = program_.body(argument.module).resources[argument.resource].inst;
    const std::string first = argument.path.empty() ? argument.name : argument.path.substr(0, argument.path.find('.'));
    return read_back_.contains({argument.module, resource, first}) ||
           read_back_.contains({argument.module, resource, ""});
  }

  // In an installed module there is nothing to edit: a finding is where the secret leaves the user's code.
  SourceRange last_own_place(const std::vector<TraceStep>& trace) const {
    const auto own = std::find_if(trace.rbegin(), trace.rend(), [&](const TraceStep& step) {
      return !foreign_files_.contains(step.range.file.index);
    });
    return own == trace.rend() ? SourceRange() : own->range;
  }

  void add_argument(const Flow& flow) {
    // A module that offers both arguments leaves the choice to its caller.
    if (flow.argument.already_written && flow.argument.module.index == 0 &&
        (flow.origin == kNoRow || result_.origins[flow.origin].kind == SecretOriginKind::Variable))
      return;
    const SourceRange place = flow.trace.empty() ? flow.argument.range : last_own_place(flow.trace);
    if (!place.valid()) return;
    const auto [at, fresh] = finding_rows_.try_emplace(source_order(place), result_.findings.size());
    if (fresh) result_.findings.emplace_back().range = place;
    StoredSecret& finding = result_.findings[at->second];
    if (fresh || (finding.origins.empty() && flow.origin != kNoRow)) {
      finding = {place, flow.address, flow.argument, {}, flow.secret, flow.trace};
      finding.argument->read_back = is_read_back(flow.argument);
    }
    if (flow.origin == kNoRow) return;
    tracked_[flow.origin].is_reported = true;
    if (listed_origins_.emplace(at->second, flow.origin).second) finding.origins.push_back(flow.origin);
  }

  // A variable is in no state by itself; `could-be-ephemeral` reports that case.
  void add_block(uint32_t row) {
    const SecretOrigin& origin = result_.origins[row];
    Tracked& tracked = tracked_[row];
    if (origin.ephemeral_type.empty() || tracked.is_reported || tracked.trace.empty() ||
        !is_own_code(program_.body(origin.module)))
      return;
    tracked.is_reported = true;
    result_.findings.push_back({origin.range,
                                explainer_.address_prefix(kAnyCall, origin.module) + origin.name,
                                std::nullopt,
                                {row},
                                "",
                                std::move(tracked.trace)});
  }

  static std::string keeper(const SecretSink& sink) {
    return sink.uninstalled ? fmt::format("{}, if that module passes it to a resource", sink.use.name) : sink.use.name;
  }

  void add_staying(StayingSecret secret) {
    if (secret.range.valid() && finding_rows_.try_emplace(source_order(secret.range), SIZE_MAX).second)
      result_.staying.push_back(std::move(secret));
  }

  void trace_staying(ContextId context, const SecretSink& sink) {
    if (finding_rows_.contains(source_order(sink.use.range)) || is_write_only_part(sink.argument_name)) return;
    for (SecretSource& source : secrets_at(context, sink)) {
      // The block that has the secret is reported, and so is a sensitive value in an output that is not.
      if (sink.use.kind == SecretUseKind::Exported &&
          (selected_from(program_.body(source.module), source.inst) != nullptr ||
           (!sink.is_sensitive_output && !facts_.is_assumed(source.module, source.inst))))
        continue;
      add_staying({last_own_place(source.trace), address(context, sink), phrase(source), keeper(sink),
                   std::move(source.trace), sink.use.kind == SecretUseKind::Exported});
    }
  }

  // Whatever the source, the provider takes it for a secret. Where a marked value arrives, its trace has decided.
  void add_credential_argument(const SecretSink& sink) {
    if (finding_rows_.contains(source_order(sink.use.range))) return;
    for (const ContextId context : explainer_.contexts(sink.use.module, kMaxTraced)) {
      if (is_marked(context, sink) || has_no_instance(context, sink)) continue;
      const Value* constant = explainer_.constant(context, sink.use.module, sink.value);
      if (constant != nullptr && constant->is_wholly_known()) continue;
      if (!sink.argument) return add_staying({sink.use.range, address(context, sink), "a secret", keeper(sink), {}});
      Flow flow{kNoRow, "a secret", *sink.argument, address(context, sink), {}};
      return add_argument(flow);
    }
  }

  // Returns the address, or nothing if the block has no instance.
  std::optional<std::string> live_address(ModuleId module, const ResourceInfo& info) {
    for (const ContextId context : explainer_.contexts(module, kMaxTraced))
      if (!explainer_.has_no_instance(context, module, info.expand))
        return explainer_.address_prefix(context, module) + resource_address(program_, info);
    return std::nullopt;
  }

  void add_staying_block(ModuleId module, const ResourceInfo& info) {
    const uint32_t row = origins_.row(module, info.inst);
    if (row != kNoRow && tracked_[row].is_reported) return;
    const std::optional<std::string_view> attribute = issued_secret(program_, program_.body(module), info, &schemas_);
    if (!attribute && (row == kNoRow || !tracked_[row].is_secret)) return;
    const bool is_read = info.mode == ResourceMode::Data;
    if (std::optional<std::string> live = live_address(module, info))
      add_staying(
          {info.range,
           std::move(*live),
           fmt::format("the secret {} by `{}`", is_read ? "read" : "generated", resource_address(program_, info)),
           !attribute.value_or("").empty() ? fmt::format("its attribute `{}`", *attribute)
           : is_read                       ? "that data source"
                                           : "that resource",
           {}});
  }

  // An attribute that is named like a secret, such as an output of another state, is stored with its object.
  void add_staying_attribute(ModuleId module, InstId inst) {
    const ModuleBody& body = program_.body(module);
    const ResourceInfo* info = selected_from(body, inst);
    const std::string_view name = selected_name(program_, body, inst);
    if (info == nullptr || info->in_check || origins_.row(module, info->inst) != kNoRow ||
        finding_rows_.contains(source_order(info->range)) || find_block_argument(program_, body, *info, name).valid())
      return;
    if (std::optional<std::string> live = live_address(module, *info))
      add_staying({body.range(inst),
                   std::move(*live),
                   fmt::format("the secret `{}`", name),
                   fmt::format("`{}`", resource_address(program_, *info)),
                   {}});
  }

  const Program& program_;
  IndexedSchemas& schemas_;
  SecretOrigins& origins_;
  MarkFacts facts_;
  Explainer explainer_;
  StoredSecrets result_;
  std::vector<Tracked> tracked_;                                  // by origin
  std::deque<std::vector<SecretSink>> sinks_;                     // by module
  std::vector<std::pair<ContextId, const SecretSink*>> reached_;  // by a sensitive value
  std::vector<Flow> flows_;
  std::set<std::tuple<ModuleId, InstId, std::string>> read_back_;            // resource, attribute
  std::set<uint32_t> foreign_files_;                                         // of installed modules
  std::map<std::tuple<uint32_t, uint32_t, uint32_t>, size_t> finding_rows_;  // SIZE_MAX for a secret that stays
  std::set<std::pair<size_t, uint32_t>> listed_origins_;                     // finding, origin
};

}  // namespace

StoredSecrets find_stored_secrets(const Program& program, SchemaSource* schemas) {
  IndexedSchemas indexed(schemas);
  SecretOrigins origins(program, indexed);
  return StoredSecretSearch(program, indexed, origins).run();
}

}  // namespace pravo::passes
