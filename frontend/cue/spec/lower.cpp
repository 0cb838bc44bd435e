#include "frontend/cue/spec/lower.h"

#include "frontend/cue/eval/export.h"
#include "frontend/cue/eval/fields.h"
#include "frontend/cue/eval/guards.h"
#include "frontend/cue/eval/pending.h"
#include "frontend/cue/spec/arguments.h"
#include "frontend/cue/spec/cycles.h"
#include "frontend/cue/spec/emitter.h"
#include "frontend/cue/spec/incomplete.h"
#include "frontend/cue/spec/lost_values.h"
#include "frontend/cue/spec/lower_conditions.h"
#include "frontend/cue/spec/settings.h"
#include "frontend/cue/spec/sites.h"
#include "frontend/cue/spec/terraform_habits.h"
#include "frontend/cue/spec/unused_data.h"
#include "ir/diagnostics/cue_eval.h"
#include "ir/program/import_use.h"
#include "ir/schema/builtin_schemas.h"

namespace pravo::cue {

namespace {

class SpecLowering {
 public:
  SpecLowering(Evaluator& evaluator, Objects& objects, Program& program, Refactorings& refactorings, bool lenient,
               Diagnostics& diags)
      : evaluator_(evaluator),
        cx_(evaluator.context()),
        objects_(objects),
        builder_(program, ModuleId(0)),
        body_(builder_.body()),
        emitter_(cx_, objects, builder_, diags),
        settings_(evaluator, objects, emitter_, builder_, refactorings.modules[0], diags),
        refactorings_(refactorings),
        lenient_(lenient),
        diags_(diags) {}

  std::vector<EnvironmentVariable> lower() {
    for (Object& object : objects_.all())
      if (!object.is_second_name()) declare(object);
    for (Object& object : objects_.all())
      if (!object.is_second_name()) declare_instances(object);
    for (Object& object : objects_.all()) {
      if (object.is_second_name())
        check_second_name(cx_, objects_, object, diags_);
      else
        define(object);
    }
    lower_conditions(evaluator_, objects_, emitter_, builder_, lenient_, diags_);
    settings_.check_groups();
    report_object_cycles(body_, objects_, diags_);
    return std::move(variables_);
  }

 private:
  InstId reserve(const Object& object, OpKind kind, TypeId type, uint32_t payload) {
    builder_.set_range(object.range);
    return builder_.reserve(kind, type, payload);
  }

  void declare(Object& object) {
    const NameId name = builder_.name(object.address);
    const SpecDefinition& definition = *object.definition;
    switch (object.kind()) {
      case ObjectKind::Provider: {
        const NameId type = builder_.name(definition.provider.substr(definition.provider.rfind('/') + 1));
        object.inst = reserve(object, OpKind::Provider, emitter_.any(), type.index);
        body_.providers.push_back({type, name, definition.provider, object.inst, {}});
        return;
      }
      case ObjectKind::Call: {
        const std::string function =
            fmt::format("provider::{}::{}", provider_shorthand(definition.provider), definition.type);
        object.inst = reserve(object, OpKind::ProviderCall, emitter_.any(), builder_.name(function).index);
        return;
      }
      case ObjectKind::Output:
        object.inst = reserve(object, OpKind::Output, emitter_.any(), name.index);
        body_.outputs.push_back({name, object.inst, {}, {}, object.range, {}, {}});
        if (const std::optional<Data> sensitive = constant_setting(evaluator_, *object.vertex, "sensitive", diags_))
          body_.inst(object.inst).marks = sensitive->as_bool() ? MarkSet::Sensitive : MarkSet::None;
        return;
      case ObjectKind::Env:
      case ObjectKind::SecretEnv:
        return declare_variable(object, name);
      default:
        return declare_resource(object, name);
    }
  }

  void declare_variable(Object& object, NameId name) {
    const bool secret = object.kind() == ObjectKind::SecretEnv;
    object.inst = reserve(object, OpKind::Variable, builder_.type(Type::string()), name.index);
    const auto is_set = [&](std::string_view flag) {
      const std::optional<Data> setting = constant_setting(evaluator_, *object.vertex, flag, diags_);
      return setting && setting->as_bool();
    };
    const MarkSet marks = secret ? MarkSet::Ephemeral : is_set("sensitive") ? MarkSet::Sensitive : MarkSet::None;
    body_.inst(object.inst).marks = marks;
    VariableInfo& info = body_.variables.emplace_back();
    info.name = name;
    info.inst = object.inst;
    info.type.type = Type::string();
    info.range = object.range;
    const std::optional<Data> variable = constant_setting(evaluator_, *object.vertex, "name", diags_);
    const std::optional<Data> fallback = constant_setting(evaluator_, *object.vertex, "default", diags_);
    if (!variable) return;
    info.environment_name = variable->text();
    if (variable->text().empty() || variable->text().find_first_of(std::string_view("=\0", 2)) != std::string::npos)
      diags_.emit(object.range, diag::SpecInvalidObject, object.address, "does not name an environment variable");
    variables_.push_back({object.address, variable->text(), fallback ? std::optional(fallback->text()) : std::nullopt,
                          secret, object.range, marks, secret && is_set("optional")});
  }

  void declare_resource(Object& object, NameId name) {
    const SpecDefinition& definition = *object.definition;
    ResourceInfo info;
    info.mode = object.kind() == ObjectKind::Resource    ? ResourceMode::Managed
                : object.kind() == ObjectKind::Ephemeral ? ResourceMode::Ephemeral
                                                         : ResourceMode::Data;
    info.type = builder_.name(definition.type);
    info.name = name;
    info.provider_address = definition.provider;
    info.provider_local_name =
        builder_.name(std::string_view(definition.provider).substr(definition.provider.rfind('/') + 1));
    if (object.provider != nullptr) info.provider_alias = builder_.name(object.provider->address);
    info.range = object.range;
    body_.resources.push_back(std::move(info));
    const auto [type, is_new] = resource_types_.try_emplace(&definition, emitter_.any());
    if (is_new && definition.schema != nullptr) type->second = builder_.type(definition.schema->type);
    const ResourceMode mode = body_.resources.back().mode;
    const OpKind kind = mode == ResourceMode::Managed ? OpKind::Resource
                        : mode == ResourceMode::Data  ? OpKind::Data
                                                      : OpKind::Ephemeral;
    object.inst = reserve(object, kind, type->second, static_cast<uint32_t>(body_.resources.size() - 1));
    body_.resources.back().inst = object.inst;
  }

  // These instructions follow those of all objects, so that a dependency cycle starts at an object.
  void declare_instances(Object& object) {
    object.all = object.inst;
    if (object.site == nullptr) return;
    ResourceInfo& info = resource_info(object);
    const bool has_keys = member_of(object.site) != nullptr;
    info.expand = reserve(object, has_keys ? OpKind::ExpandForEach : OpKind::ExpandCount, emitter_.any(), UINT32_MAX);
    if (!has_keys) body_.inst(info.expand).flags |= kEnabled;
    body_.inst(object.inst).domain = info.expand;
    object.all = info.collect = emitter_.add(OpKind::Collect, object.range, std::array{object.inst});
  }

  ResourceInfo& resource_info(const Object& object) { return body_.resources[body_.inst(object.inst).payload]; }

  InstId emit(const Operand& value, const Vertex& place, const Object* owner) {
    if (value.fault == nullptr) return emitter_.emit(*value.term, owner);
    report_dropped_value(evaluator_, *value.fault, lenient_, diags_);
    return emitter_.add(OpKind::Unknown, position_of(place), {});
  }

  InstId emit(Vertex& place, const Object& owner) { return emit(term_of(cx_, place, *owner.vertex), place, &owner); }

  // A value that is computed in another field has the position of that field. A diagnostic about operand `n` of
  // `user` should point to where `place` refers to it.
  void note_use(InstId user, uint32_t n, const Vertex& place) {
    const SourceRange value = body_.range(body_.operand(user, n));
    SourceRange use;
    for (const Conjunct& conjunct : place.conjuncts) {
      const SourceRange range = conjunct.expression->range;
      if (range.file == value.file && range.begin <= value.begin && value.end <= range.end) return;
      if (range.valid() && !conjunct.from_schema) use = range;
    }
    if (use.valid()) body_.operand_uses.push_back({body_.inst(user).operand_begin + n, use});
  }

  InstId configuration(const Object& object) {
    if (is_pending(*object.vertex))
      diags_.emit(object.range, diag::CuePendingValue,
                  fmt::format("the names of the arguments of `{}` must be known before the run", object.address));
    check_unset_arguments(cx_, object, diags_);
    return object_of(object, arguments_of(cx_, object));
  }

  InstId object_of(const Object& object, const std::vector<Argument>& arguments) {
    std::vector<NameId> names;
    std::vector<InstId> values;
    for (const Argument& argument : arguments) {
      names.push_back(builder_.name(argument.name));
      values.push_back(emit(argument.value, *argument.vertex, &object));
    }
    builder_.set_range(object.range);
    const InstId config = builder_.object(emitter_.any(), names, values);
    for (uint32_t i = 0; i < arguments.size(); ++i) note_use(config, i, *arguments[i].vertex);
    return config;
  }

  // Null after an error.
  Vertex* required(const Object& object, Vertex& parent, std::string_view name) {
    Vertex* arc = setting_of(cx_, parent, name);
    Vertex* value = arc != nullptr && field_guard(cx_, *arc) == nullptr ? settled(cx_, *arc) : nullptr;
    if (value != nullptr && !is_pending(*value)) return value;
    // check_complete() has reported one that is missing or incomplete.
    if (!lenient_ || (arc != nullptr && settled(cx_, *arc) != nullptr))
      diags_.emit(object.range, diag::CuePendingValue,
                  fmt::format("the structure of `{}.{}` must be known before the run", object.address, name));
    return nullptr;
  }

  InstId argument(const Object& object, const std::vector<Argument>& arguments, std::string_view name) {
    const auto found = std::ranges::find(arguments, name, &Argument::name);
    return found != arguments.end() ? emit(found->value, *found->vertex, &object)
                                    : emitter_.add(OpKind::Unknown, object.range, {});
  }

  void define(Object& object) {
    emitter_.enter(nullptr);
    if (object.site != nullptr)
      builder_.set_operands(resource_info(object).expand, std::array{emitter_.instances(object)});
    emitter_.enter(&object);
    switch (object.kind()) {
      case ObjectKind::Provider:
        return builder_.set_operands(object.inst, std::array{configuration(object)});
      case ObjectKind::Call:
        return define_call(object);
      case ObjectKind::Output: {
        builder_.set_operands(object.inst, std::array{argument(object, arguments_of(cx_, object), "value")});
        if (const Vertex* value = setting_of(cx_, *object.vertex, "value")) note_use(object.inst, 0, *value);
        return;
      }
      case ObjectKind::Env:
      case ObjectKind::SecretEnv:
        return;
      case ObjectKind::RemoteOutputs:
        return define_remote_outputs(object);
      default:
        return define_resource(object);
    }
  }

  void define_call(const Object& object) {
    std::vector<InstId> operands;
    Vertex* arguments = required(object, *object.vertex, "args");
    const std::vector<Vertex*> elements = arguments != nullptr ? members_of(cx_, *arguments) : std::vector<Vertex*>();
    operands.reserve(elements.size());
    for (Vertex* element : elements) operands.push_back(emit(*element, object));
    builder_.set_operands(object.inst, operands);
    for (uint32_t i = 0; i < elements.size(); ++i) note_use(object.inst, i, *elements[i]);
    // The run makes the call even if nothing uses its result.
    emitter_.add(OpKind::Local, object.range, std::array{object.inst}, builder_.name(object.address).index);
  }

  void define_remote_outputs(const Object& object) {
    Vertex* state = required(object, *object.vertex, "state");
    const std::vector<Argument> arguments =
        state != nullptr ? arguments_in(cx_, object, *state) : std::vector<Argument>();
    const auto has = [&](std::string_view name) { return std::ranges::count(arguments, name, &Argument::name) > 0; };
    if (has("path") ? arguments.size() > 1 : state != nullptr && !has("backend") && !lenient_)
      diags_.emit(object.range, diag::SpecInvalidObject, object.address,
                  "needs either `state.path` alone, or `state.backend`");
    const InstId config = object_of(object, arguments);
    if (!pravo_provider_.valid()) {
      const NameId name = builder_.name("pravo");
      const InstId empty = builder_.object(emitter_.any(), {}, {});
      pravo_provider_ = emitter_.add(OpKind::Provider, object.range, std::array{empty}, name.index);
      body_.providers.push_back({name, {}, std::string(kPravoProvider), pravo_provider_, {}});
    }
    set_configuration(object, config, pravo_provider_);
    settings_.apply(object, resource_info(object));
  }

  void set_configuration(const Object& object, InstId config, InstId provider) {
    if (provider.valid()) body_.inst(object.inst).flags |= kHasProvider;
    builder_.set_operands(object.inst,
                          std::span<const InstId>(std::array{config, provider}.data(), provider.valid() ? 2 : 1));
  }

  void define_resource(const Object& object) {
    set_configuration(object, configuration(object), object.provider != nullptr ? object.provider->inst : InstId());
    ResourceInfo& info = resource_info(object);
    // What decided which arguments it has.
    info.after = emitter_.dependencies(object.vertex->reads, &object);
    settings_.apply(object, info);
    Vertex* id = setting_of(cx_, *object.vertex, "$import");
    if (id == nullptr) return;
    const Vertex* value = settled(cx_, *id);
    if (value != nullptr && (field_guard(cx_, *id) != nullptr || object.site != nullptr)) {
      diags_
          .emit(position_of(*id), diag::SpecInvalidObject, object.address,
                "cannot be imported under a pending condition or comprehension")
          .help("use `pravoc import`");
      return;
    }
    const InstId use = emitter_.add(OpKind::Use, position_of(*id), std::array{emit(*id, object)});
    if (value != nullptr && value->is_struct) body_.inst(use).type = builder_.type(identity_use_type());
    body_.inst(use).flags = static_cast<uint16_t>(UseKind::ImportId);
    body_.imports.push_back({use, {}, object.address, position_of(*id)});
    if (refactorings_.modules.empty()) refactorings_.modules.emplace_back();
    refactorings_.modules[0].imports.push_back({object.address, {}, {}, {}, {}, {}, position_of(*id)});
  }

  Evaluator& evaluator_;
  Context& cx_;
  Objects& objects_;
  Builder builder_;
  ModuleBody& body_;
  Emitter emitter_;
  Settings settings_;
  Refactorings& refactorings_;
  const bool lenient_;  // a missing schema may be why a value is incomplete
  Diagnostics& diags_;
  std::vector<EnvironmentVariable> variables_;
  llvm::DenseMap<const SpecDefinition*, TypeId> resource_types_;
  InstId pravo_provider_;
};

}  // namespace

std::vector<EnvironmentVariable> lower_specification(Packages& packages, const SourceManager& sources,
                                                     const frontend::LowerOptions& options, Program& program,
                                                     Diagnostics& diags) {
  Evaluator evaluator(packages);
  Definitions definitions(evaluator.context(), options.schemas, options.assumed);
  evaluator.context().native_package = [&](const Package& package) { return &definitions.package(package); };
  Refactorings unused;
  Refactorings& refactorings = options.refactorings != nullptr ? *options.refactorings : unused;
  refactorings.modules.resize(1);
  std::vector<EnvironmentVariable> variables;
  const bool finished = evaluator.run(diags, [&] {
    if (!evaluator.validate(evaluator.root(), Completeness::Any, diags)) return;
    // Such a field is often incomplete too, which says less.
    if (!check_self_references(packages, diags)) return;
    const bool lenient = definitions.lacks_schemas() && !options.runs_next;
    if (!check_complete(evaluator, evaluator.root(), lenient, diags)) return;
    Objects objects(evaluator, diags);
    const auto is_valid = [&](Vertex* member) {
      return evaluator.validate(*member, Completeness::Any, diags) &&
             check_complete(evaluator, *member, lenient, diags);
    };
    if (!llvm::all_of(objects.table_members(), is_valid) || !check_sites(evaluator.context(), objects, diags)) return;
    variables = SpecLowering(evaluator, objects, program, refactorings, lenient, diags).lower();
    definitions.ignored_arguments().check_early_reads(diags);
    if (diags.has_errors()) return;
    check_unused_data(evaluator, packages, sources, objects, !options.runs_next, diags);
    check_dollar_interpolations(packages, sources, objects, diags);
    check_provider_inputs(evaluator.context(), objects, diags);
  });
  if (finished) return variables;
  // Instructions may lack their operands.
  program.bodies[0] = make_root_body();
  refactorings = {{ModuleRefactorings()}};
  return {};
}

std::unique_ptr<ModuleBody> make_root_body() {
  auto body = std::make_unique<ModuleBody>();
  body->label = "root";
  body->directory = ".";
  body->root = true;
  return body;
}

Survey survey_specification(Packages& packages) {
  Evaluator evaluator(packages);
  Definitions definitions(evaluator.context(), nullptr);
  evaluator.context().native_package = [&](const Package& package) { return &definitions.package(package); };
  Diagnostics ignored;
  Survey survey;
  evaluator.run(ignored, [&] {
    Objects objects(evaluator, ignored);
    for (const Object& object : objects.all()) {
      if (object.kind() == ObjectKind::SecretEnv) {
        if (const std::optional<Data> name = constant_setting(evaluator, *object.vertex, "name", ignored))
          survey.secret_variables.push_back(name->text());
      } else if (const std::optional<Data> version = constant_setting(evaluator, *object.vertex, "$version", ignored)) {
        if (object.kind() == ObjectKind::Provider)
          survey.versions.push_back({object.definition->provider, version->text(), object.range});
      }
    }
  });
  return survey;
}

}  // namespace pravo::cue
