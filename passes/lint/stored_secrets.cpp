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
#include "passes/analysis/slice.h"
#include "passes/lint/secret_origins.h"
#include "passes/lint/secret_sinks.h"
#include "passes/marks/mark_reach.h"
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

bool names_credential(std::string_view name) {
  return names_password(name) ||
         ends_with_word(name, {"auth", "credentials", "key", "pass", "passphrase", "pem", "pwd", "secret", "token"});
}

bool names_identifier(std::string_view name) { return ends_with_word(name, {"arn", "id", "name", "region"}); }

ProgramInsts origin_insts(const SecretOrigins& origins) {
  ProgramInsts insts;
  for (const SecretOrigin& origin : origins.all()) insts.emplace_back(origin.module, origin.inst);
  return insts;
}

class StoredSecretSearch {
 public:
  StoredSecretSearch(const Program& program, IndexedSchemas& schemas, SecretOrigins& origins)
      : program_(program),
        schemas_(schemas),
        origins_(origins),
        facts_(propagate_marks(program, &origins)),
        from_origins_(find_mark_reach(program, facts_.modules, &origins, origin_insts(origins))),
        explainer_(program, facts_, &origins),
        tracked_(origins.all().size()) {
    result_.origins = origins.all();
    for (const auto& body : program.bodies)
      if (!is_own_code(*body))
        for (SourceRange range : body->ranges) foreign_files_.insert(range.file.index);
  }

  StoredSecrets run() {
    for (uint32_t m = 0; m < program_.bodies.size(); ++m) add_sinks(ModuleId(m));
    // Few sinks can be part of a remedy, so most programs are done after these.
    for (const auto& [context, sink] : reached_)
      if (sink->argument || sink->use.kind == SecretUseKind::WriteOnly || sink->use.kind == SecretUseKind::Transient)
        trace_values(context, *sink);
    if (flows_.empty() &&
        std::all_of(tracked_.begin(), tracked_.end(), [](const Tracked& t) { return t.trace.empty(); }))
      return {{}, {}, result_.limit};
    for (const auto& [context, sink] : reached_)
      if (trace_uses(context, *sink) && sink->use.kind == SecretUseKind::Stored) trace_values(context, *sink);
    for (uint32_t row = 0; row < tracked_.size(); ++row) finish_origin(row);
    for (const Flow& flow : flows_)
      if (!tracked_[flow.origin].stays) add_argument(flow);
    for (uint32_t row = 0; row < tracked_.size(); ++row) add_block(row);
    std::stable_sort(result_.findings.begin(), result_.findings.end(),
                     [](const auto& a, const auto& b) { return source_order(a.range) < source_order(b.range); });
    return std::move(result_);
  }

 private:
  // A secret itself arrives at an argument that has a write-only alternative.
  struct Flow {
    uint32_t origin;
    ReplaceableArgument argument;
    std::string address;
    std::vector<TraceStep> trace;
  };

  struct Tracked {
    bool stays = false;  // in the state, whatever is done with the arguments that can be replaced
    bool needs_stable_value = false;
    bool uses_allow_ephemeral = false;
    std::vector<TraceStep> trace;  // to the first use that could take an ephemeral value
    std::set<std::tuple<uint32_t, uint32_t, uint32_t, std::string, std::string>> uses;
  };

  // A finding is made of the uses of origins, and of the reads of arguments that they reach. Other sinks add nothing.
  void add_sinks(ModuleId module) {
    auto marked = [&](InstId id) {
      return from_origins_[module.index][id.index] && !facts_.trees.is_clean(facts_.at(module, id));
    };
    const std::vector<SecretSink>& sinks =
        sinks_.emplace_back(find_secret_sinks(program_, facts_.modules, module, schemas_, marked));
    if (sinks.empty()) return;
    const std::vector<ContextId> contexts = explainer_.contexts(module, kMaxTraced + 1);
    if (contexts.size() > kMaxTraced && !result_.limit)
      result_.limit = {sinks.front().use.range, fmt::format("this module is called more than {} times", kMaxTraced)};
    for (ContextId context : contexts)
      for (const SecretSink& sink : sinks)
        if (facts_.trees.has(explainer_.concrete(context, facts_.at(module, sink.value)), MarkSet::Sensitive))
          reached_.emplace_back(context, &sink);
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

  // Returns whether an origin reaches the sink.
  bool trace_uses(ContextId context, const SecretSink& sink) {
    bool reached = false;
    for (const SecretSource& source : sources(context, sink, Tracing::Uses)) {
      if (source.read_back) read_back_.emplace(source.module, source.inst, source.attribute);
      const uint32_t row = origins_.row(source.module, source.inst);
      if (row == kNoRow || source.read_back) continue;
      reached = true;
      const SourceRange range = sink.use.range;
      if (!tracked_[row].uses.emplace(range.file.index, range.begin, range.end, sink.use.name, source.attribute).second)
        continue;
      tracked_[row].needs_stable_value |= sink.needs_stable_value;
      SecretOrigin& origin = result_.origins[row];
      origin.uses.emplace_back(sink.use).attribute = source.attribute;
      if (!origins_.is_supported(row, source.attribute)) origin.unsupported.push_back(source.attribute);
    }
    return reached;
  }

  void trace_values(ContextId context, const SecretSink& sink) {
    if (explainer_.has_no_instance(context, sink.use.module,
                                   sink.resource == nullptr ? InstId() : sink.resource->expand))
      return;
    for (SecretSource& source : sources(context, sink, Tracing::Values)) {
      const uint32_t row = origins_.row(source.module, source.inst);
      if (row == kNoRow || source.read_back) continue;
      const SecretOrigin& origin = result_.origins[row];
      Tracked& tracked = tracked_[row];
      const bool secret = origins_.is_secret(row, source.attribute);
      if (sink.use.kind == SecretUseKind::Stored) {
        // The provider has no other way to take this secret, or the public half of a key has to be kept.
        tracked.stays |= secret ? sink.sensitive : type_of(origin) == "tls_private_key";
        continue;
      }
      if (!secret || !looks_secret(origin, sink, source)) continue;
      if (origin.kind != SecretOriginKind::Variable)
        source.trace.front().message = fmt::format("`{}` is {} here and stored in state", source.name,
                                                   origin.kind == SecretOriginKind::Generated ? "generated" : "read");
      source.trace.push_back({sink.use.range, fmt::format("into {}", sink.use.name)});
      if (sink.argument) {
        flows_.push_back(
            {row, *sink.argument,
             explainer_.address_prefix(context, sink.use.module) + resource_address(program_, *sink.resource),
             std::move(source.trace)});
      } else if (tracked.trace.empty()) {
        tracked.trace = std::move(source.trace);
      }
    }
  }

  std::string_view type_of(const SecretOrigin& origin) const {
    if (origin.kind == SecretOriginKind::Variable) return {};
    const ModuleBody& body = program_.body(origin.module);
    return program_.text(body.resources[body.inst(origin.inst).payload].type);
  }

  // Some types produce names and settings as often as secrets. There the names on the way have to say which it is.
  bool looks_secret(const SecretOrigin& origin, const SecretSink& sink, const SecretSource& source) const {
    const std::string_view type = type_of(origin);
    if (type == "random_string" || type == "random_id")
      return names_password(sink.argument_name) ||
             std::any_of(source.trace.begin(), source.trace.end(),
                         [](const TraceStep& step) { return names_password(step.message); });
    if (origin.kind != SecretOriginKind::DataSource) return true;
    if (sink.resource == nullptr) {
      if (names_identifier(sink.argument_name)) return false;
      return type != "aws_ssm_parameter" || names_credential(sink.argument_name) || names_credential(origin.name);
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
    tracked_[row].uses_allow_ephemeral =
        !result_.limit && has_form && is_own_code(program_.body(origin.module)) &&
        !(origin.kind == SecretOriginKind::Generated && tracked_[row].needs_stable_value) &&
        std::none_of(origin.uses.begin(), origin.uses.end(), refuses_ephemeral);
    origin.can_be_ephemeral = tracked_[row].uses_allow_ephemeral && origin.unsupported.empty();
  }

  bool is_read_back(const ReplaceableArgument& argument) const {
    const InstId resource = program_.body(argument.module).resources[argument.resource].inst;
    const std::string first = argument.path.empty() ? argument.name : argument.path.substr(0, argument.path.find('.'));
    return read_back_.contains({argument.module, resource, first}) ||
           read_back_.contains({argument.module, resource, ""});
  }

  void add_argument(const Flow& flow) {
    const SecretOrigin& origin = result_.origins[flow.origin];
    // A module that offers both arguments leaves the choice to its caller.
    if (flow.argument.already_written && origin.kind == SecretOriginKind::Variable &&
        origin.module == flow.argument.module && origin.module.index == 0)
      return;
    // In an installed module there is nothing to edit: the finding is where the secret leaves the user's code.
    const auto own = std::find_if(flow.trace.rbegin(), flow.trace.rend(), [&](const TraceStep& step) {
      return !foreign_files_.contains(step.range.file.index);
    });
    if (own == flow.trace.rend()) return;
    const auto [at, fresh] = finding_rows_.try_emplace(source_order(own->range), result_.findings.size());
    if (fresh) {
      result_.findings.push_back({own->range, flow.address, flow.argument, {}, flow.trace});
      result_.findings.back().argument->read_back = is_read_back(flow.argument);
    }
    std::vector<uint32_t>& rows = result_.findings[at->second].origins;
    if (std::find(rows.begin(), rows.end(), flow.origin) == rows.end()) rows.push_back(flow.origin);
  }

  // A variable is in no state by itself; `could-be-ephemeral` reports that case.
  void add_block(uint32_t row) {
    const SecretOrigin& origin = result_.origins[row];
    if (origin.kind == SecretOriginKind::Variable || !tracked_[row].uses_allow_ephemeral || tracked_[row].trace.empty())
      return;
    if (std::any_of(origin.uses.begin(), origin.uses.end(),
                    [](const SecretUse& use) { return use.kind == SecretUseKind::Replaceable; }))
      return;
    result_.findings.push_back({origin.range,
                                explainer_.address_prefix(kAnyCall, origin.module) + origin.name,
                                std::nullopt,
                                {row},
                                std::move(tracked_[row].trace)});
  }

  const Program& program_;
  IndexedSchemas& schemas_;
  SecretOrigins& origins_;
  MarkFacts facts_;
  const InstSets from_origins_;
  Explainer explainer_;
  StoredSecrets result_;
  std::vector<Tracked> tracked_;                                  // by origin
  std::deque<std::vector<SecretSink>> sinks_;                     // by module
  std::vector<std::pair<ContextId, const SecretSink*>> reached_;  // by a sensitive value
  std::vector<Flow> flows_;
  std::set<std::tuple<ModuleId, InstId, std::string>> read_back_;  // resource, attribute
  std::set<uint32_t> foreign_files_;                               // of installed modules
  std::map<std::tuple<uint32_t, uint32_t, uint32_t>, size_t> finding_rows_;
};

// A variable needs a write-only argument; a block may only need to become ephemeral.
bool may_have_remedy(const Program& program, IndexedSchemas& schemas, const SecretOrigins& origins) {
  const std::vector<SecretOrigin>& all = origins.all();
  if (all.empty()) return false;
  if (std::any_of(all.begin(), all.end(), [](const auto& origin) { return origin.kind != SecretOriginKind::Variable; }))
    return true;
  for (const auto& body : program.bodies)
    for (const ResourceInfo& info : body->resources)
      if (const SchemaBlock* schema = find_schema(program, info, &schemas); schema != nullptr && schema->any_write_only)
        return true;
  return false;
}

}  // namespace

StoredSecrets find_stored_secrets(const Program& program, SchemaSource* schemas) {
  IndexedSchemas indexed(schemas);
  SecretOrigins origins(program, indexed);
  if (!may_have_remedy(program, indexed, origins)) return {};
  return StoredSecretSearch(program, indexed, origins).run();
}

}  // namespace pravo::passes
