#include "passes/leaks/prove.h"

#include <algorithm>
#include <optional>
#include <set>
#include <tuple>

#include <fmt/format.h>

#include "ir/functions/functions.h"
#include "ir/program/language_traits.h"
#include "ir/schema/builtin_schemas.h"
#include "ir/schema/schema_index.h"
#include "passes/analysis/config_walk.h"
#include "passes/analysis/resource_schemas.h"
#include "passes/trace/mark_explain.h"

namespace pravo::passes {

std::string_view place_kind_text(PlaceKind kind) {
  switch (kind) {
    case PlaceKind::Provider:
      return "provider";
    case PlaceKind::Ephemeral:
      return "ephemeral";
    case PlaceKind::WriteOnly:
      return "write-only";
    case PlaceKind::Provisioner:
      return "provisioner";
    case PlaceKind::Connection:
      return "connection";
    case PlaceKind::Condition:
      return "condition";
    case PlaceKind::Removed:
      return "declassified";
    case PlaceKind::Recorded:
      return "recorded";
    case PlaceKind::KeyProvider:
      return "key-provider";
    case PlaceKind::Unseen:
      return "unseen";
  }
  PRAVOC_UNREACHABLE();
}

namespace {

// Nobody reads on beyond so many secrets of one place, or calls of one module.
constexpr size_t kMaxSources = 1000;
constexpr size_t kMaxContexts = 1000;

class Prover {
 public:
  Prover(const Program& program, MarkFacts& facts, SchemaSource* schemas, std::span<const OutsideRecipient> outside)
      : program_(program), facts_(facts), schemas_(schemas), outside_(outside), explainer_(program, facts, schemas) {}

  Proof run(const Diagnostics& diags, const PathVisitor& visit = {}) {
    visit_ = visit;
    for (ModuleId module : facts_.modules.bottom_up) {
      declared(module);
      const std::vector<ContextId> contexts = explainer_.contexts(module, kMaxContexts);
      complete_ &= contexts.size() < kMaxContexts;
      for (ContextId context : contexts) {
        context_ = context;
        for (uint32_t i = 0; i < program_.body(module).insts.size(); ++i) place(module, InstId(i));
      }
    }
    for (Secret& secret : proof_.secrets) {
      secret.leaks = std::any_of(diags.all().begin(), diags.all().end(), [&](const Diagnostic& d) {
        return d.severity == Severity::Error && !d.trace.empty() && d.trace.front().range == secret.range;
      });
      std::stable_sort(secret.places.begin(), secret.places.end(), [](const SecretPlace& a, const SecretPlace& b) {
        return std::tuple(a.range.file.index, a.range.begin) < std::tuple(b.range.file.index, b.range.begin);
      });
    }
    std::stable_sort(proof_.secrets.begin(), proof_.secrets.end(), [](const Secret& a, const Secret& b) {
      return std::tuple(a.mark != MarkSet::Ephemeral, a.range.file.index, a.range.begin) <
             std::tuple(b.mark != MarkSet::Ephemeral, b.range.file.index, b.range.begin);
    });
    proof_.complete = complete_ && !explainer_.exhausted();
    return std::move(proof_);
  }

 private:
  bool marked(ModuleId module, InstId inst, MarkSet mark) {
    return facts_.trees.has(explainer_.concrete(context_, facts_.at(module, inst)), mark);
  }

  Secret& secret(const std::string& name, MarkSet mark, SourceRange range) {
    for (Secret& known : proof_.secrets)
      if (known.mark == mark && known.range == range && known.name == name) return known;
    proof_.secrets.push_back({name, mark, range, false, {}});
    return proof_.secrets.back();
  }

  // Secrets that are declared are listed even where nothing uses them. In called modules a variable is but a station.
  void declared(ModuleId module) {
    const ModuleBody& body = program_.body(module);
    for (const VariableInfo& variable : body.variables) {
      MarkSet marks = body.inst(variable.inst).marks;
      if (module.index != 0 || !any(marks)) continue;
      secret(node_name(program_, module, variable.inst),
             contains(marks, MarkSet::Ephemeral) ? MarkSet::Ephemeral : MarkSet::Sensitive, variable.range);
    }
    for (const ResourceInfo& info : body.resources)
      if (info.mode == ResourceMode::Ephemeral)
        secret(resource_address(program_, info), MarkSet::Ephemeral, info.range);
  }

  // The value `inst` arrives at a place.
  void arrives(ModuleId module, InstId inst, MarkSet mark, const SecretPlace& place) {
    if (!marked(module, inst, mark)) return;
    std::vector<SecretSource> sources =
        explainer_.sources(context_, module, inst, Demand::anywhere(), mark, kMaxSources);
    complete_ &= sources.size() < kMaxSources;
    for (const SecretSource& source : sources) {
      const ModuleBody& body = program_.body(source.module);
      if (body.inst(source.inst).kind == OpKind::Meta) continue;  // terraform.applying is ephemeral, but no secret
      SourceRange range = source.trace.front().range;
      std::string name = source.name.empty() ? "a value marked by `sensitive`" : source.name;
      // An ephemeral variable that is sensitive too is one secret, and what holds for ephemeral ones is the stronger.
      if (mark == MarkSet::Sensitive && source.variable && contains(body.inst(source.inst).marks, MarkSet::Ephemeral))
        continue;
      if (mark == MarkSet::Sensitive && body.inst(source.inst).kind == OpKind::Ephemeral) continue;
      Secret& found = secret(name, mark, range);
      bool known = std::any_of(found.places.begin(), found.places.end(), [&](const SecretPlace& other) {
        return other.kind == place.kind && other.range == place.range && other.name == place.name;
      });
      if (!known) found.places.push_back(place);
      if (!known && visit_) visit_(found, place, source.trace);
    }
  }
  void takes(ModuleId module, InstId inst, const SecretPlace& place) {
    arrives(module, inst, MarkSet::Ephemeral, place);
    arrives(module, inst, MarkSet::Sensitive, place);
  }

  std::string address(ModuleId module, std::string_view inner) const {
    return fmt::format("`{}{}`", explainer_.address_prefix(context_, module), inner);
  }

  void place(ModuleId module, InstId id) {
    const ModuleBody& body = program_.body(module);
    const Inst& inst = body.inst(id);
    if (module.index == 0 && (inst.kind == OpKind::Variable || inst.kind == OpKind::Local))
      for (const OutsideRecipient& recipient : outside_)
        if (recipient.names.contains(node_name(program_, module, id))) takes(module, id, recipient.place);
    switch (inst.kind) {
      case OpKind::Provider:
        provider(module, id);
        return;
      case OpKind::Resource:
      case OpKind::Data:
      case OpKind::Ephemeral:
      case OpKind::Action:
        resource(module, body.resources[inst.payload]);
        return;
      case OpKind::Use:
        use(module, id);
        return;
      case OpKind::Condition:
        takes(module, body.operand(id, 0),
              {PlaceKind::Condition, "the result of a condition", "", body.use_range(id, 0)});
        return;
      case OpKind::Output:
        if (module.index != 0) return;
        arrives(module, body.operand(id, 0), MarkSet::Sensitive,
                {PlaceKind::Recorded, fmt::format("output `{}`", program_.text(NameId(inst.payload))), "",
                 body.use_range(id, 0), false, SecretPlace::Holder::Output});
        return;
      case OpKind::Call:
        removed(module, id);
        return;
      case OpKind::MarkRemove:
        arrives(module, body.operand(id, 0), inst.marks, {PlaceKind::Removed, "`nonsensitive`", "", body.range(id)});
        return;
      case OpKind::ProviderCall:
        provider_function(module, id);
        return;
      case OpKind::ModuleArg:
        module_argument(module, id);
        return;
      case PRAVO_OPS_IN(Data):
      case OpKind::Local:
      case OpKind::Binary:
      case PRAVO_OPS_IN(Plain):
      case OpKind::Index:
      case OpKind::Attr:
      case OpKind::Splat:
      case OpKind::Convert:
      case PRAVO_OPS_IN(Structure):
      case PRAVO_OPS_IN(Region):
      case PRAVO_OPS_IN(Repeat):
      case OpKind::ModuleInstance:
      case OpKind::ModuleOut:
      case OpKind::Check:
      case OpKind::MarkAdd:
        return;
    }
    PRAVOC_UNREACHABLE();
  }

  void module_argument(ModuleId module, InstId id) {
    const ModuleBody& body = program_.body(module);
    const ModuleCallInfo& call = body.calls[body.inst(body.operand(id, 1)).payload];
    if (call.target.valid()) return;
    const std::string callee = address(module, address_of(program_, NameKind::ModuleCall, call.name));
    const std::string name = fmt::format("argument `{}` of {}", program_.text(NameId(body.inst(id).payload)), callee);
    takes(module, body.operand(id, 0), {PlaceKind::Unseen, name, callee, body.use_range(id, 0)});
  }

  void provider(ModuleId module, InstId id) {
    const ModuleBody& body = program_.body(module);
    auto info = std::find_if(body.providers.begin(), body.providers.end(), [&](const auto& p) { return p.inst == id; });
    if (info == body.providers.end()) return;
    std::string name(program_.text(info->local_name));
    if (info->alias.valid()) name += fmt::format(".{}", program_.text(info->alias));
    if (info->alias.valid() && traits_of(program_).path_providers) name = program_.text(info->alias);
    name = fmt::format("provider {}", address(module, name));
    takes(module, body.operand(id, 0), {PlaceKind::Provider, name, name, body.range(id)});
  }

  void resource(ModuleId module, const ResourceInfo& info) {
    const ModuleBody& body = program_.body(module);
    std::string name = resource_address(program_, info);
    std::string provider = fmt::format("provider `{}`", program_.text(info.provider_local_name));
    InstId config = body.operand(info.inst, 0);
    if (info.mode == ResourceMode::List) {
      const SecretPlace place{PlaceKind::Provider, fmt::format("the arguments of {}", address(module, name)), provider,
                              info.range};
      for (InstId value : {info.inst, info.include_resource, info.limit})
        if (value.valid()) takes(module, body.operand(value, 0), place);
      return;
    }
    if (info.mode == ResourceMode::Ephemeral) {
      takes(
          module, config,
          {PlaceKind::Ephemeral, fmt::format("the configuration of {}", address(module, name)), provider, info.range});
      return;
    }
    auto wanted = [&](InstId value) {
      return marked(module, value, MarkSet::Ephemeral) || marked(module, value, MarkSet::Sensitive);
    };
    for_each_argument(
        program_, body, config, find_schema(program_, info, schemas_), wanted,
        [&](InstId object, uint32_t field, const SchemaBlock* schema, const std::string& path) {
          std::string_view argument = program_.text(body.fields(object)[field]);
          const SchemaAttribute* attribute = schema == nullptr ? nullptr : schema->attribute(argument);
          InstId value = body.operand(object, field);
          SecretPlace place{PlaceKind::Recorded, address(module, fmt::format("{}.{}{}", name, path, argument)),
                            provider, body.use_range(object, field)};
          if (info.mode == ResourceMode::Action) place.holder = SecretPlace::Holder::Action;
          if (is_store_input(info, path, argument)) {
            takes(module, value, place);
            return arrives(module, value, MarkSet::Ephemeral, {PlaceKind::Removed, "`store`", "", place.range});
          }
          bool write_only = is_write_only(schema, argument) || (attribute != nullptr && holds_write_only(*attribute));
          if (!write_only) {
            arrives(module, value, MarkSet::Sensitive, place);
            return;
          }
          place.kind = PlaceKind::WriteOnly;
          place.assumed = attribute == nullptr;
          takes(module, value, place);
        });
  }

  static bool holds_write_only(const SchemaAttribute& attribute) {
    return attribute.nested != nullptr && attribute.nested->block.any_write_only;
  }

  void use(ModuleId module, InstId id) {
    const ModuleBody& body = program_.body(module);
    const Inst& inst = body.inst(id);
    const auto kind = static_cast<UseKind>(inst.flags);
    if (kind != UseKind::Provisioner && kind != UseKind::Connection) return;
    InstId value = body.operand(id, 0);
    InstId owner(inst.payload);
    std::string of = owner.valid() ? address(module, node_name(program_, module, owner)) : "a resource";
    if (kind == UseKind::Connection) {
      std::string name = fmt::format("the connection to {}", of);
      takes(module, value,
            {PlaceKind::Connection, name, fmt::format("the remote host of {}", name), body.range(value)});
      return;
    }
    std::string type = "a provisioner";
    for (const ResourceInfo& info : body.resources)
      for (const ProvisionerInfo& provisioner : info.provisioners)
        if (provisioner.config == value) type = fmt::format("provisioner `{}`", program_.text(provisioner.type));
    std::string name = fmt::format("{} of {}", type, of);
    takes(module, value,
          {PlaceKind::Provisioner, name, fmt::format("the commands run by {}", name), body.range(value)});
  }

  void removed(ModuleId module, InstId id) {
    const ModuleBody& body = program_.body(module);
    std::string_view name = program_.text(NameId(body.inst(id).payload));
    std::optional<FunctionId> function = find_function(name);
    if (!function || body.inst(id).operand_count == 0) return;
    const SecretPlace place{PlaceKind::Removed, fmt::format("`{}`", name), "", body.range(id)};
    // Whether an expression fails can tell a secret bit by bit.
    if (*function == FunctionId::Can) return takes(module, body.operand(id, 0), place);
    if (function_info(*function).marks == MarkTransfer::RemoveEphemeral)
      arrives(module, body.operand(id, 0), MarkSet::Ephemeral, place);
  }

  void provider_function(ModuleId module, InstId id) {
    const ModuleBody& body = program_.body(module);
    const std::string name = fmt::format("function `{}`", program_.text(NameId(body.inst(id).payload)));
    for (uint32_t operand : body.operand_indexes(id))
      takes(module, InstId(operand),
            {PlaceKind::Provider, name, fmt::format("the provider of {}", name), body.range(id)});
  }

  const Program& program_;
  MarkFacts& facts_;
  SchemaSource* schemas_;
  std::span<const OutsideRecipient> outside_;
  Explainer explainer_;
  ContextId context_ = kAnyCall;  // in which call of its module a body is looked at
  bool complete_ = true;
  Proof proof_;
  PathVisitor visit_;
};

std::vector<ProofGap> find_gaps(const Program& program, IndexedSchemas& schemas) {
  std::set<ProofGap> gaps;
  for (const auto& body : program.bodies) {
    for (const ModuleCallInfo& call : body->calls)
      if (!call.target.valid())
        gaps.insert({ProofGap::Kind::Module, address_of(program, NameKind::ModuleCall, call.name), ""});
    for (const ResourceInfo& info : body->resources) {
      const std::string& provider = info.provider_address;
      if (provider.empty() || find_builtin_provider(provider) != nullptr) continue;
      if (schemas.find(provider) == nullptr) {
        gaps.insert({ProofGap::Kind::Provider, provider, ""});
        continue;
      }
      if (std::string release = schemas.release(provider); !release.empty())
        gaps.insert({ProofGap::Kind::Indexed, provider, std::move(release)});
      if (find_schema(program, info, &schemas) == nullptr)
        gaps.insert({ProofGap::Kind::Type, std::string(program.text(info.type)), ""});
    }
  }
  return {gaps.begin(), gaps.end()};
}

}  // namespace

Proof prove(const Program& program, MarkFacts& facts, SchemaSource* schemas, const Diagnostics& diags,
            std::span<const OutsideRecipient> outside) {
  IndexedSchemas indexed(schemas);
  std::vector<ProofGap> gaps = find_gaps(program, indexed);
  // The marks that decide errors know nothing of the index.
  std::optional<MarkFacts> indexed_facts;
  if (std::any_of(gaps.begin(), gaps.end(), [](const ProofGap& gap) { return gap.kind == ProofGap::Kind::Indexed; }))
    indexed_facts.emplace(propagate_marks(program, &indexed, facts.made_blocks));
  Proof proof = Prover(program, indexed_facts ? *indexed_facts : facts, &indexed, outside).run(diags);
  proof.gaps = std::move(gaps);
  return proof;
}

Proof prove_with_paths(const Program& program, MarkFacts& facts, SchemaSource* schemas, const Diagnostics& diags,
                       std::span<const OutsideRecipient> outside, const PathVisitor& visit) {
  return Prover(program, facts, schemas, outside).run(diags, visit);
}

}  // namespace pravo::passes
