// `list` blocks. Each is a data source whose configuration is its `config` block, and whose value is its results.
#include <algorithm>

#include "frontend/terraform/lower/body.h"

namespace pravo::lower {

bool BodyLowering::has_lists() const {
  return std::ranges::count(module_.resources, load::ResourceMode::List, &load::Resource::mode) > 0;
}

void BodyLowering::lower_list_arguments(uint32_t index, const Context& context) {
  const InstId list = body_.resources[index].inst;
  body_.inst(list).flags |= kListBlock;
  auto argument = [&](load::Expr expr, TypeId type, std::string_view what) {
    if (!expr) return InstId();
    const Ref value = lower(expr, context);
    const Context* outer = std::exchange(context_, &context);
    want(value, type, what);
    context_ = outer;
    const InstId use = add(OpKind::Use, types_.any, {value}, value.range, list.index);
    body_.inst(use).flags = static_cast<uint16_t>(UseKind::ListArgument);
    return use;
  };
  const load::Resource& block = module_.resources[index];
  body_.resources[index].include_resource = argument(block.include_resource, types_.boolean, "`include_resource`");
  body_.resources[index].limit = argument(block.limit, types_.number, "`limit`");
}

}  // namespace pravo::lower
