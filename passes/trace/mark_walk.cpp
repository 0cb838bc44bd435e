#include "passes/trace/mark_walk.h"
#include "ir/program/null_comparison.h"
#include "passes/trace/cue_steps.h"

#include <algorithm>

#include <fmt/format.h>
#include "ir/program/language_traits.h"

namespace pravo::passes {

size_t MarkWalk::SeenHash::operator()(const Seen& seen) const noexcept {
  uint64_t hash = uint64_t{seen.context.index} << 42 ^ uint64_t { seen.module.index } << 32 ^ seen.inst.index;
  for (const std::optional<FieldKey>& key : seen.demand.path)
    hash = hash * 0x9e3779b97f4a7c15ULL + (key ? key->raw() : 0x7fffffff);
  hash = hash * 0x9e3779b97f4a7c15ULL + seen.demand.skip * 2 + (seen.demand.deep ? 1 : 0);
  hash = hash * 0x9e3779b97f4a7c15ULL + seen.bound;
  return static_cast<size_t>(hash ^ (hash >> 31));
}

std::vector<SecretSource> MarkWalk::run(ContextId context, ModuleId module, InstId inst, const Demand& demand,
                                        size_t limit) {
  current_.module = module;
  current_.bound = kNoRow;
  index_ = kNoRow;
  follow_in(context, module, inst, demand, {});
  for (uint32_t i = 0; i < steps_.size() && found_.size() < limit && explainer_.steps_left_ > 0; ++i) {
    --explainer_.steps_left_;
    expand(i);
  }
  return std::move(found_);
}

bool MarkWalk::follow_in(ContextId context, ModuleId module, InstId inst, Demand demand, Via via, uint32_t bound) {
  MarkTreeId tree = explainer_.concrete(context, facts_.at(module, inst));
  if (!carries(facts_.trees, tree, demand, mark_)) return false;
  explained_ = true;
  auto add = [&](uint32_t row) {
    if (seen_.insert({context, module, inst, demand, row}).second)
      steps_.push_back({context, module, inst, demand, row, index_, via});
  };
  const std::vector<uint32_t>* instances = bound == kNoRow ? instances_around(module, inst) : nullptr;
  if (instances == nullptr) {
    add(bound);
    return true;
  }
  for (uint32_t row : *instances) add(row);
  return true;
}

bool MarkWalk::follow(InstId operand, Demand demand, Via via) {
  uint32_t bound = bound_around(operand, current_.bound);
  return follow_in(current_.context, current_.module, operand, std::move(demand), std::move(via), bound);
}

void MarkWalk::follow_choice(InstId operand, Via via) {
  if (tracing_ != Tracing::Values) follow(operand, Demand::anywhere(), std::move(via));
}

bool MarkWalk::loses_value() {
  const Inst& inst = body().inst(current_.inst);
  if (inst.kind == OpKind::Binary || inst.kind == OpKind::Unary) return true;
  if (inst.kind == OpKind::Variable || facts_.is_assumed(current_.module, current_.inst)) {
    const Value* value = explainer_.constant(current_.context, current_.module, current_.inst);
    if (value != nullptr && (value->is_null() || value->kind() == ValueKind::Bool ||
                             (value->kind() == ValueKind::String && value->as_string().empty())))
      return true;
  }
  if (inst.kind == OpKind::Resource || inst.kind == OpKind::Data)
    return explainer_.has_no_instance(current_.context, current_.module, body().resources[inst.payload].expand);
  if (inst.kind != OpKind::Call && inst.kind != OpKind::Cue) return false;
  if (inst.type.valid() && program_.type(inst.type).kind() == TypeKind::Bool) return true;
  return is_one_way_function(program_.text(NameId(inst.payload)));
}

bool MarkWalk::follow_converted(InstId operand, const Demand& demand, const Via& via) {
  if (follow(operand, demand, via)) return true;
  for (size_t length = demand.path.size() + 1; length-- > 0;) {
    Demand swallowed{
        {demand.path.begin(), demand.path.begin() + static_cast<std::ptrdiff_t>(length)}, demand.skip, true};
    if (follow(operand, std::move(swallowed), via)) return true;
  }
  return false;
}

void MarkWalk::source(std::string name, SourceRange range, std::string what, bool possible, std::string attribute,
                      bool read_back) {
  explained_ = true;
  std::string member = tracing_ == Tracing::Values ? selected_member() : "";
  for (const SecretSource& known : found_)
    if (known.module == current_.module && known.inst == current_.inst &&
        (tracing_ == Tracing::Marks ||
         (known.attribute == attribute && known.read_back == read_back && known.member == member)))
      return;
  SecretSource found;
  found.member = std::move(member);
  found.attribute = std::move(attribute);
  found.read_back = read_back;
  found.module = current_.module;
  found.inst = current_.inst;
  found.name = std::move(name);
  found.variable = body().inst(current_.inst).kind == OpKind::Variable;
  found.output = body().inst(current_.inst).kind == OpKind::ModuleOut;
  found.possible = possible;
  // Nothing shows these, and in a chain of resources each has one for every resource before it.
  if (!read_back) found.trace = trace(index_, range, std::move(what));
  found_.push_back(std::move(found));
}

// Once the value has become a part of another one, a selection no longer says anything about it.
std::string MarkWalk::selected_member() const {
  std::string_view member;
  for (uint32_t i = steps_[index_].next; i != kNoRow; i = steps_[i].next) {
    const ModuleBody& user = program_.body(steps_[i].module);
    const OpKind kind = user.inst(steps_[i].inst).kind;
    if (op_info(kind).group == OpGroup::Structure || kind == OpKind::ForObject || kind == OpKind::Template) break;
    if (const std::string_view name = selected_name(program_, user, steps_[i].inst); !name.empty()) member = name;
  }
  return std::string(member);
}

std::vector<TraceStep> MarkWalk::trace(uint32_t index, SourceRange range, std::string what) const {
  // Of a longer way the middle is left out.
  constexpr size_t kMaxTrace = 64;
  std::vector<TraceStep> out{{range, std::move(what)}};
  std::string path;
  SourceRange path_range;
  auto finish_path = [&] {
    if (path.empty()) return;
    bool attribute = path[0] == '.';
    out.push_back({path_range, attribute ? fmt::format("into attribute `{}`", path.substr(1))
                                         : fmt::format("into element `{}`", path)});
    path.clear();
  };
  for (uint32_t i = index; i != kNoRow; i = steps_[i].next) {
    const Via& via = steps_[i].via;
    switch (via.kind) {
      case Via::Kind::Silent:
        break;
      case Via::Kind::Field:
        if (path.empty()) path_range = via.range;
        path = key_text(via.key, *program_.names) + path;
        break;
      case Via::Kind::Text:
        finish_path();
        out.push_back({via.range, via.text});
        break;
    }
  }
  finish_path();
  if (out.size() > kMaxTrace) {
    size_t cut = out.size() - kMaxTrace + 1;
    auto middle = out.begin() + kMaxTrace / 2;
    middle->message = fmt::format("... and {} more steps", cut);
    out.erase(middle + 1, middle + static_cast<std::ptrdiff_t>(cut));
  }
  return out;
}

void MarkWalk::all_operands(InstId id, const Via& via) {
  for (uint32_t operand : body().operand_indexes(id)) follow(InstId(operand), Demand::anywhere(), via);
}

namespace {

// The step of a trace through an operator or a plain op.
std::string operand_role(const Inst& inst) {
  if (inst.kind == OpKind::TemplateJoin) return "repeated in a string";
  const std::string_view op = inst.kind == OpKind::Binary  ? operator_text(static_cast<BinaryOp>(inst.payload))
                              : inst.kind == OpKind::Unary ? operator_text(static_cast<UnaryOp>(inst.payload))
                                                           : op_info(inst.kind).text;
  const bool compares = op == "==" || op == "!=" || op.starts_with('<') || op.starts_with('>');
  return fmt::format("{} `{}`", compares ? "compared by" : "an operand of", op);
}

}  // namespace

void MarkWalk::expand(uint32_t index) {
  index_ = index;
  current_ = steps_[index];
  const InstId id = current_.inst;
  const Demand demand = current_.demand;
  if (tracing_ == Tracing::Values && loses_value()) return;
  explained_ = false;
  follow_operands(id, demand);
  if (explained_ || !demand.wants_own() || !facts_.is_assumed(current_.module, id)) return;
  std::string name = node_name(program_, current_.module, id);
  if (name.empty()) name = selected_name(program_, body(), id);
  source(name, body().range(id), fmt::format("`{}` is taken for a secret", name));
}

void MarkWalk::follow_operands(InstId id, const Demand& demand) {
  const ModuleBody& body = this->body();
  const Inst& inst = body.inst(id);
  switch (inst.kind) {
    case OpKind::Const:
    case OpKind::Unknown:
    case OpKind::Key:
    case OpKind::Yield:
    case OpKind::ExpandCount:
    case OpKind::ExpandForEach:
    case OpKind::ModuleInstance:
    case OpKind::Provider:
    case OpKind::Check:
    case OpKind::Condition:
    case OpKind::Use:
      return;
    case OpKind::Variable:
      variable(id, demand);
      return;
    case OpKind::Env:
      source(node_name(program_, current_.module, id), body.range(id), "read from the environment");
      return;
    case OpKind::Meta: {
      std::string name = node_name(program_, current_.module, id);
      for (uint32_t object : body.operand_indexes(id))
        follow(InstId(object), demand, here(fmt::format("as `{}`", name)));
      if (inst.operand_count == 0) source(name, body.range(id), fmt::format("`{}` is ephemeral", name));
      return;
    }
    case OpKind::Local:
      follow(body.operand(id, 0), demand,
             here("through " + fmt::format(fmt::runtime(traits_of(program_).words.local_value),
                                           program_.text(NameId(inst.payload)))));
      return;
    case OpKind::Output:
      follow(body.operand(id, 0), demand, {});
      return;
    case OpKind::ModuleArg:
      follow(body.operand(id, 0), demand, {});
      return;
    case OpKind::Call:
      call(id, demand);
      return;
    case OpKind::Binary:
    case PRAVO_OPS_IN(Plain):
      if (!demand.wants_own()) return;
      if (inst.kind == OpKind::Cue) {
        std::string role = cue_operand_role(program_.text(NameId(inst.payload)));
        return all_operands(id, role.empty() ? Via() : here(std::move(role)));
      }
      if (const auto tested = shallow_null_operand(program_, body, id)) {
        follow(body.operand(id, *tested), Demand::own(), here(operand_role(inst)));
        return;
      }
      if (inst.kind != OpKind::Template) return all_operands(id, here(operand_role(inst)));
      for (uint32_t i = 0; i < inst.operand_count; ++i)
        follow(body.operand(id, i), Demand::anywhere(), text("interpolated into a string", body.use_range(id, i)));
      return;
    case OpKind::ProviderCall:
      if (demand.wants_own())
        all_operands(id, here(fmt::format("passed through `{}`", program_.text(NameId(inst.payload)))));
      return;
    case OpKind::Index: {
      InstId key = body.operand(id, 1);
      follow(body.operand(id, 0), demand.of_parent(chosen(key)), {});
      if (demand.wants_own()) follow_choice(key, here("selected by the key"));
      return;
    }
    case OpKind::Attr:
      follow(body.operand(id, 0), demand.of_parent(field_key(*program_.names, NameId(inst.payload))), {});
      return;
    case OpKind::Convert:
      follow_converted(body.operand(id, 0), demand, {});
      return;
    case OpKind::Object:
      object(id, demand);
      return;
    case OpKind::ObjectKeyed:
      object_keyed(id, demand);
      return;
    case OpKind::Tuple:
      if (demand.path.empty() || !demand.path[0]) {
        if (demand.path.empty() && !demand.deep) return;
        Demand child = demand.path.empty() ? Demand::anywhere() : demand.of_child();
        for (uint32_t i = 0; i < inst.operand_count; ++i)
          follow(body.operand(id, i), child, field(index_key(i), body.use_range(id, i)));
      } else if (demand.path[0]->is_index() && demand.path[0]->index() < inst.operand_count) {
        uint32_t i = demand.path[0]->index();
        follow(body.operand(id, i), demand.of_child(), field(index_key(i), body.use_range(id, i)));
      }
      return;
    case OpKind::Blocks:
      blocks(id, demand);
      return;
    case OpKind::Cond:
      conditional(id, demand);
      return;
    case OpKind::Splat:
    case OpKind::ForList:
    case OpKind::ForObject:
      loop(id, demand);
      return;
    case OpKind::Each:
      bound(id, demand);
      return;
    case OpKind::At:
    case OpKind::Collect:
      instances(id, demand);
      return;
    case OpKind::ModuleOut:
      module_out(id, demand);
      return;
    case OpKind::Resource:
    case OpKind::Data:
    case OpKind::Ephemeral:
    case OpKind::Action:
      resource(id, demand);
      return;
    case OpKind::MarkAdd:
      follow(body.operand(id, 0), demand, {});
      if (demand.wants_own() && any(inst.marks & mark_)) source("", body.range(id), "marked by `sensitive` here");
      return;
    case OpKind::MarkRemove:
      follow(body.operand(id, 0), any(inst.marks & mark_) ? demand.without_own() : demand, {});
      return;
  }
  PRAVOC_UNREACHABLE();
}

void MarkWalk::object(InstId id, const Demand& demand) {
  std::span<const NameId> names = body().fields(id);
  if (demand.path.empty() && !demand.deep) return;
  for (uint32_t i = 0; i < names.size(); ++i) {
    FieldKey key = field_key(*program_.names, names[i]);
    if (!demand.path.empty() && demand.path[0] && *demand.path[0] != key) continue;
    follow(body().operand(id, i), demand.path.empty() ? Demand::anywhere() : demand.of_child(),
           field(key, body().use_range(id, i)));
  }
}

void MarkWalk::object_keyed(InstId id, const Demand& demand) {
  const Inst& inst = body().inst(id);
  for (uint32_t i = 0; i + 1 < inst.operand_count; i += 2) {
    InstId key = body().operand(id, i);
    if (demand.wants_own()) follow(key, Demand::anywhere(), text("as a key of an object", body().use_range(id, i)));
    if (demand.path.empty() && !demand.deep) continue;
    std::optional<FieldKey> field;
    if (body().inst(key).kind == OpKind::Const) field = constant_key(*program_.names, body().constant(key));
    if (!demand.path.empty() && demand.path[0] && field && *demand.path[0] != *field) continue;
    SourceRange range = body().use_range(id, i + 1);
    follow(body().operand(id, i + 1), demand.path.empty() ? Demand::anywhere() : demand.of_child(),
           field ? this->field(*field, range) : text("into an attribute with a computed name", range));
  }
}

void MarkWalk::blocks(InstId id, const Demand& demand) {
  std::span<const NameId> spread = body().fields(id);
  for (uint32_t i = 0; i < spread.size(); ++i) {
    InstId block = body().operand(id, i);
    if (spread[i].valid()) {
      Demand of_list = demand;
      if (!of_list.path.empty()) of_list.path[0] = std::nullopt;
      follow(block, std::move(of_list), {});
      continue;
    }
    if (demand.path.empty() && !demand.deep) continue;
    if (!demand.path.empty() && demand.path[0] && *demand.path[0] != index_key(i)) continue;
    follow(block, demand.path.empty() ? Demand::anywhere() : demand.of_child(), {});
  }
}

void MarkWalk::conditional(InstId id, const Demand& demand) {
  if (demand.wants_own()) follow_choice(body().operand(id, 0), here("selected by the condition"));
  const Value* decided = tracing_ == Tracing::Values
                             ? explainer_.constant(current_.context, current_.module, body().operand(id, 0))
                             : nullptr;
  for (uint32_t arm = 0; arm < 2; ++arm) {
    if (decided != nullptr && decided->kind() == ValueKind::Bool && decided->as_bool() != (arm == 0)) continue;
    InstId yield = body().region(RegionId(body().inst(id).payload + arm)).yield;
    follow_converted(body().operand(yield, 0), demand,
                     text("as a result of the conditional", body().use_range(yield, 0)));
  }
}

}  // namespace pravo::passes
