// `provider` blocks, and references to provider configurations.
#include "frontend/terraform/load/address.h"
#include "frontend/terraform/load/decode.h"
#include "frontend/terraform/load/literal.h"
#include "frontend/terraform/load/static_expr.h"
#include "ir/diagnostics/load.h"

#include <llvm/ADT/DenseMap.h>

namespace pravo::load {

void decode_provider(FileContext& context, const RawBlock& block, Declarations& out) {
  Content content = read_body(context, block.body, schema::kProvider);
  ProviderConfig provider;
  provider.local_name = block.labels[0];
  provider.header = block.header;
  provider.config = std::move(content.rest);

  SourceRange escaped;
  for (const RawBlock& nested : content.blocks) {
    if (escaped.valid()) {
      report_repeated_block(context, nested, escaped, "a `provider` block");
      continue;
    }
    escaped = nested.header;
    merge_escaped(context, nested, provider.config);
  }

  std::string_view name = context.names.text(provider.local_name.id);
  auto fault = provider_name_fault(name);
  if (fault) context.diags.emit(block.header, diag::InvalidProviderName, name, *fault);

  if (const Attribute* alias = content.find("alias")) {
    provider.alias_range = alias->range;
    if (auto text = constant_string(context.sources, alias->value, context.diags)) {
      provider.alias = {context.names.intern(*text), alias->value.range()};
      check_identifier(context, provider.alias, "a provider alias");
    }
  }
  if (const Attribute* for_each = content.find("for_each")) {
    if (provider.alias_range.valid())
      provider.for_each = for_each->value;
    else
      context.diags.emit(for_each->name.range, diag::ProviderForEachAlias);
  }
  if (const Attribute* version = content.find("version")) {
    provider.version_range = version->range;
    if (context.test_file)
      context.diags.emit(version->value.range(), diag::TestProviderVersion);
    else
      context.diags.emit(version->value.range(), diag::ProviderVersionArgument);
    auto text = constant_string(context.sources, version->value, context.diags);
    if (text && check_version_constraint(context, *text, version->value.range())) provider.version = std::move(*text);
  }
  if (!fault) out.module.providers.push_back(std::move(provider));
}

std::optional<ProviderRef> decode_provider_ref(FileContext& context, Expr expr, std::string_view argument) {
  Expr view = reference_element(context, expr, RefersTo::Provider);
  if (!view) return std::nullopt;
  Expr key;
  if (context.tree.kind(view.node) == hcl::NodeKind::Index && !context.test_file) {
    key = context.expr(context.tree.child(view.node, 1));
    view = context.expr(context.tree.child(view.node, 0));
  }
  auto reference = as_reference(context.sources, view);
  auto invalid = [&](SourceRange range) {
    context.diags.emit(range, diag::InvalidProviderReference, argument);
    return std::nullopt;
  };
  if (!reference) return invalid(expr.range());
  if (auto fault = provider_name_fault(reference->root)) {
    context.diags.emit(reference->root_range, diag::InvalidProviderName, reference->root, *fault);
    return std::nullopt;
  }
  if (reference->steps.size() > 1 || (key && reference->steps.empty())) return invalid(expr.range());
  ProviderRef ref{{context.names.intern(reference->root), reference->root_range}, {}, reference->range, key};
  if (reference->steps.empty()) return ref;
  const ReferenceStep& step = reference->steps[0];
  if (step.kind != ReferenceStep::Kind::Attribute) return invalid(step.range);
  ref.alias = {context.names.intern(step.text), step.range};
  return ref;
}

std::vector<std::pair<ProviderRef, ProviderRef>> decode_provider_map(FileContext& context, Expr map) {
  std::vector<std::pair<ProviderRef, ProviderRef>> out;
  if (context.tree.kind(map.node) == hcl::NodeKind::Error) return out;
  if (context.tree.kind(map.node) != hcl::NodeKind::Object) {
    context.diags.emit(map.range(), diag::StaticMapNeeded);
    return out;
  }
  llvm::DenseMap<std::pair<uint32_t, uint32_t>, SourceRange> seen;
  for (uint32_t i = 0; i < context.tree.child_count(map.node); ++i) {
    hcl::NodeId item = context.tree.child(map.node, i);
    if (context.tree.kind(item) != hcl::NodeKind::ObjectItem) continue;
    auto inner = decode_provider_ref(context, context.expr(context.tree.child(item, 0)), "providers");
    auto outer = decode_provider_ref(context, context.expr(context.tree.child(item, 1)), "providers");
    if (!inner || !outer) continue;
    if (inner->key) {
      context.diags.emit(inner->key.range(), diag::InvalidProviderReference, "providers")
          .help("a called module gets one instance, under a name without a key");
      continue;
    }
    auto [first, fresh] = seen.try_emplace(std::pair(inner->local_name.id.index, inner->alias.id.index), inner->range);
    if (!fresh) {
      context.diags.emit(outer->range, diag::DuplicateArgument, context.sources.text(inner->range))
          .note(first->second, "first set here");
      continue;
    }
    out.emplace_back(std::move(*inner), std::move(*outer));
  }
  return out;
}

}  // namespace pravo::load
