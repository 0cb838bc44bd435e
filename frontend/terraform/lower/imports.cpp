// `import`, `moved` and `removed` blocks.
#include "frontend/terraform/load/target.h"
#include "frontend/terraform/lower/body.h"
#include "ir/program/import_use.h"

namespace pravo::lower {

// The address that an argument says, as text. The loader has reported what is none.
std::optional<std::string> BodyLowering::object_address(load::Expr expr) const {
  const std::optional<load::Target> target = load::target_of(shared_.sources, expr);
  if (!target) return std::nullopt;
  return target->text();
}

// The resource of this module that an import is for; invalid where there is none.
InstId BodyLowering::imported_resource(load::Expr to) const {
  const std::optional<load::Target> target = load::target_of(shared_.sources, to);
  if (!target || !target->resource || !target->modules.empty()) return {};
  auto index =
      declarations_.resource(target->mode, shared_.names.find(target->type), shared_.names.find(target->name.name));
  return index ? body_.resources[*index].inst : InstId();
}

void BodyLowering::lower_imports() {
  for (const load::Import& import : module_.imports) {
    ImportInfo info;
    info.range = import.header;
    info.to = import.to ? std::string(text(import.to.range())) : std::string();
    ImportTarget target;
    target.to = object_address(import.to).value_or("");
    target.range = import.to.range();
    if (import.provider_name.valid()) target.provider_address = provider_address(import.provider_name);
    if (import.provider) target.provider = text(import.provider->range);
    Context context;
    if (import.for_each) {
      context.kind = Context::Kind::Block;
      context.each = reserve(OpKind::ExpandForEach, types_.any, import.for_each.range());
      Context repetition;
      repetition.kind = Context::Kind::Repetition;
      lower_expansion(context.each, {}, import.for_each, repetition, /*lists=*/true);
      Ref value{body_.operand(context.each, 0), import.for_each.range()};
      target.expand = context.each;
      info.for_each = add(OpKind::Use, types_.any, {value}, value.range);
      body_.inst(info.for_each).flags = static_cast<uint16_t>(UseKind::ImportForEach);
      if (InstId resource = imported_resource(import.to); resource.valid())
        shared_.bodies[module_index_].imports.emplace_back(resource, context.each);
    }
    if (load::Expr id = import.id ? import.id : import.identity) {
      Ref value = lower(id, context);
      if (import.id) {
        const Context* outer = std::exchange(context_, &context);
        want(value, types_.string, "`id`");
        context_ = outer;
      }
      info.id = add(OpKind::Use, import.id ? types_.any : types_.intern(identity_use_type()), {value}, value.range);
      body_.inst(info.id).flags = static_cast<uint16_t>(UseKind::ImportId);
    }
    if (import.provider) target.provider_key = lower_provider_key(*import.provider, context, InstId());
    // Keys of `to` may be computed from `each`.
    if (import.for_each && import.to) {
      const hcl::SyntaxTree* outer = std::exchange(tree_, import.to.tree);
      Steps steps;
      take_apart(import.to.node, &steps);
      tree_ = outer;
      auto reference = load::as_reference(shared_.sources, import.to, /*computed=*/true);
      for (size_t i = 0; reference && i < steps.size(); ++i)
        if (reference->steps[i].kind == load::ReferenceStep::Kind::Computed)
          target.keys.push_back(lower({import.to.tree, steps[i].operand}, context).id);
    }
    body_.imports.push_back(std::move(info));
    shared_.refactorings.modules[module_index_].imports.push_back(std::move(target));
  }
}

void BodyLowering::lower_refactorings() {
  ModuleRefactorings& out = shared_.refactorings.modules[module_index_];
  for (const load::Moved& moved : module_.moved) {
    auto from = object_address(moved.from);
    auto to = object_address(moved.to);
    if (from && to) out.moved.push_back({std::move(*from), std::move(*to), moved.header});
  }
  for (const load::Removed& removed : module_.removed) {
    auto from = object_address(removed.from);
    if (!from) continue;
    if (!removed.provisioners.empty()) shared_.removed.push_back({&removed, module_index_, out.removed.size()});
    out.removed.push_back({std::move(*from), !removed.destroy, removed.header, {}});
  }
}

}  // namespace pravo::lower
