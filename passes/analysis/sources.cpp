#include "passes/analysis/sources.h"

#include <map>
#include <set>

#include "ir/functions/functions.h"
#include "ir/program/walk.h"
#include "passes/analysis/module_index.h"

namespace pravo::passes {

namespace {

class SourceSearch {
 public:
  explicit SourceSearch(const StaticModules& modules) : modules_(modules), program_(modules.program()) {}

  void run(uint32_t module, InstId start, llvm::function_ref<bool(uint32_t, InstId)> visit) {
    for (add(module, start, {}); !pending_.empty();) {
      const Part part = std::move(pending_.back());
      pending_.pop_back();
      if (visit(part.module, part.id)) add_sources(part, modules_.body(part.module));
    }
  }

 private:
  using Keys = std::vector<std::string_view>;  // the first key last; an empty one stands for all
  struct Part {
    uint32_t module;
    InstId id;
    Keys path;

    Keys in_element() const { return path.empty() ? path : Keys(path.begin(), path.end() - 1); }
    Keys under(std::string_view key) const {
      Keys out = path;
      out.push_back(key);
      return out;
    }
  };

  void add(uint32_t module, InstId id, Keys path) {
    constexpr size_t kMaxPaths = 64;
    if (!id.valid()) return;
    std::set<Keys>& known = seen_[{module, id}];
    if (known.size() >= kMaxPaths) path.clear();
    if (known.insert(path).second) pending_.push_back({module, id, std::move(path)});
  }

  void add_operands(const Part& part, const Keys& path, uint32_t first = 0) {
    const ModuleBody& body = modules_.body(part.module);
    for (uint32_t i = first; i < body.inst(part.id).operand_count; ++i)
      add(part.module, body.operand(part.id, i), path);
  }

  void add_yielded(const Part& part, const ModuleBody& body, const Keys& path) {
    const RegionRange regions = regions_of(body, part.id);
    const uint32_t value = body.inst(part.id).kind == OpKind::ForObject ? 1 : 0;
    for (uint32_t i = 0; i < regions.count; ++i) {
      const InstId yield = body.region(regions[i]).yield;
      add(part.module, body.operand(yield, value), path);
      if (part.path.empty()) add(part.module, body.operand(yield, 0), {});
    }
  }

  void add_indexed(const Part& part, const ModuleBody& body) {
    const InstId key = body.operand(part.id, 1);
    const bool is_name = body.inst(key).kind == OpKind::Const && body.constant(key).kind() == ValueKind::String;
    add(part.module, body.operand(part.id, 0), part.under(is_name ? body.constant(key).as_string() : ""));
  }

  void add_fields(const Part& part, const ModuleBody& body) {
    const std::string_view wanted = part.path.empty() ? "" : part.path.back();
    for (uint32_t i = 0; i < body.inst(part.id).operand_count; ++i)
      if (wanted.empty() || wanted == program_.text(body.fields(part.id)[i]))
        add(part.module, body.operand(part.id, i), part.in_element());
  }

  void add_given(const Part& part, NameId variable) {
    if (const StaticModule& callee = modules_[part.module]; part.module != 0)
      add(callee.parent, find_argument(modules_.body(callee.parent).calls[callee.call], variable), part.path);
  }

  void add_returned(const Part& part, uint32_t call, NameId name) {
    const uint32_t child = modules_[part.module].children[call];
    if (child == UINT32_MAX) return;
    for (const OutputInfo& output : modules_.body(child).outputs)
      if (output.name == name) add(child, output.inst, part.path);
  }

  void add_arguments(const Part& part, const ModuleBody& body) {
    const std::optional<FunctionId> function = find_function(program_.text(NameId(body.inst(part.id).payload)));
    switch (function ? function_info(*function).marks : MarkTransfer::Union) {
      case MarkTransfer::Clean:
      case MarkTransfer::Own:
        return;
      case MarkTransfer::Element:
      case MarkTransfer::Lookup:
        if (body.inst(part.id).operand_count > 1) add_indexed(part, body);
        return add_operands(part, part.path, 2);
      case MarkTransfer::Convert:
      case MarkTransfer::Merge:
      case MarkTransfer::Concat:
      case MarkTransfer::Values:
      case MarkTransfer::Second:
      case MarkTransfer::Try:
      case MarkTransfer::AddSensitive:
      case MarkTransfer::RemoveSensitive:
      case MarkTransfer::RemoveEphemeral:
        return add_operands(part, part.path);
      case MarkTransfer::Union:
      case MarkTransfer::Elements:
      case MarkTransfer::Zipmap:
      case MarkTransfer::Flatten:
      case MarkTransfer::Product:
        return add_operands(part, {});
    }
  }

  void add_sources(const Part& part, const ModuleBody& body) {
    const Inst& inst = body.inst(part.id);
    const InstId first = inst.operand_count > 0 ? body.operand(part.id, 0) : InstId();
    switch (inst.kind) {
      case OpKind::Variable:
        return add_given(part, NameId(inst.payload));
      case OpKind::ModuleOut:
        return add_returned(part, body.inst(first).payload, NameId(inst.payload));
      case OpKind::Attr:
        return add(part.module, first, part.under(program_.text(NameId(inst.payload))));
      case OpKind::Index:
        return add_indexed(part, body);
      case OpKind::Each:
        return add(part.module, body.operand(first, 0), part.under(""));
      case OpKind::Object:
        return add_fields(part, body);
      case OpKind::Call:
        return add_arguments(part, body);
      case OpKind::Cond:
        return add_yielded(part, body, part.path);
      case OpKind::ForList:
      case OpKind::ForObject:
      case OpKind::Splat:
        return add_yielded(part, body, part.in_element());
      case OpKind::ObjectKeyed:
      case OpKind::Tuple:
      case OpKind::Collect:
        return add_operands(part, part.in_element());
      // An object has the attributes that its configuration gives it.
      case OpKind::Resource:
      case OpKind::Data:
      case OpKind::Ephemeral:
      case OpKind::Local:
      case OpKind::Output:
      case OpKind::ModuleArg:
      case OpKind::Convert:
      case OpKind::At:
      case OpKind::MarkAdd:
      case OpKind::MarkRemove:
        return add(part.module, first, part.path);
      case OpKind::Binary:
      case OpKind::Unary:
      case OpKind::Template:
      case OpKind::TemplateJoin:
      case OpKind::Cue:
      case OpKind::Blocks:
      case OpKind::ProviderCall:
        return add_operands(part, {});
      case OpKind::Const:
      case OpKind::Env:
      case OpKind::Meta:
      case OpKind::Unknown:
      case OpKind::Yield:
      case OpKind::ExpandCount:
      case OpKind::ExpandForEach:
      case OpKind::Key:
      case OpKind::ModuleInstance:
      case OpKind::Provider:
      case OpKind::Action:
      case OpKind::Check:
      case OpKind::Condition:
      case OpKind::Use:
        return;
    }
  }

  const StaticModules& modules_;
  const Program& program_;
  std::map<std::pair<uint32_t, InstId>, std::set<Keys>> seen_;
  std::vector<Part> pending_;
};

}  // namespace

void visit_sources(const StaticModules& modules, uint32_t module, InstId start,
                   llvm::function_ref<bool(uint32_t module, InstId id)> visit) {
  SourceSearch(modules).run(module, start, visit);
}

}  // namespace pravo::passes
