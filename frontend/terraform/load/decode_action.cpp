// `action` blocks, and the `action_trigger` blocks of resources.
#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "frontend/terraform/load/decode.h"
#include "frontend/terraform/load/static_expr.h"
#include "ir/diagnostics/actions.h"
#include "ir/diagnostics/load.h"

namespace pravo::load {

namespace {

constexpr std::pair<std::string_view, bool ActionTrigger::*> kTriggerEvents[] = {
    {"before_create", &ActionTrigger::before_create},   {"after_create", &ActionTrigger::after_create},
    {"before_update", &ActionTrigger::before_update},   {"after_update", &ActionTrigger::after_update},
    {"before_destroy", &ActionTrigger::before_destroy}, {"after_destroy", &ActionTrigger::after_destroy},
};

// The elements of a list argument that must not be empty. In JSON each is a string that holds an expression.
std::vector<Expr> trigger_elements(FileContext& context, const Content& content, std::string_view argument) {
  const Expr list = content.value(argument);
  const std::optional<std::vector<Expr>> elements = list ? static_list(context, list) : std::nullopt;
  if (!elements) return {};
  if (context.tree.child_count(list.node) == 0)
    context.diags.emit(list.range(), diag::InvalidActionTrigger, fmt::format("`{}` is empty", argument));
  std::vector<Expr> views;
  for (const Expr element : *elements)
    if (const Expr view = context.tree.json ? static_view(context, element) : element) views.push_back(view);
  return views;
}

void decode_trigger_event(FileContext& context, Expr expr, ActionTrigger& trigger) {
  const std::string_view word = as_keyword(context.sources, expr).value_or("");
  const auto* event =
      std::find_if(std::begin(kTriggerEvents), std::end(kTriggerEvents), [&](auto row) { return row.first == word; });
  if (event == std::end(kTriggerEvents))
    context.diags.emit(expr.range(), diag::InvalidActionTrigger, "this is not an event")
        .help("an event is `before_` or `after_`, and `create`, `update` or `destroy`, without quotes");
  else if (std::exchange(trigger.*event->second, true))
    context.diags.emit(expr.range(), diag::InvalidActionTrigger, fmt::format("`{}` is listed twice", word));
}

void decode_on_failure(FileContext& context, Expr expr, ActionTrigger& trigger) {
  const Expr view = context.tree.json ? static_view(context, expr) : expr;
  if (!view) return;
  const std::string_view word = as_keyword(context.sources, view).value_or("");
  trigger.continue_on_failure = word == "continue";
  trigger.taint_on_failure = word == "taint";
  if (word != "halt" && word != "continue" && word != "taint")
    context.diags.emit(expr.range(), diag::InvalidActionTrigger, "`on_failure` is not `halt`, `continue` or `taint`")
        .help("write one of these, without quotes");
}

void decode_action_reference(FileContext& context, Expr expr, ActionTrigger& trigger) {
  const std::optional<Reference> reference = as_reference(context.sources, expr, true);
  const size_t steps = reference && reference->root == "action" ? reference->steps.size() : 0;
  const auto is_name = [&](size_t step) { return reference->steps[step].kind == ReferenceStep::Kind::Attribute; };
  const hcl::NodeKind kind = context.tree.kind(expr.node);
  const bool keyed = steps == 3 && (kind == hcl::NodeKind::Index || kind == hcl::NodeKind::LegacyIndex);
  if ((steps != 2 && !keyed) || !is_name(0) || !is_name(1)) {
    context.diags.emit(expr.range(), diag::InvalidActionTrigger, "this is not a reference to an action")
        .help("write `action.TYPE.NAME`, or `action.TYPE.NAME[KEY]`, for an action of this module");
    return;
  }
  const auto name = [&](size_t step) {
    return Name{context.names.intern(reference->steps[step].text), reference->steps[step].range};
  };
  trigger.actions.push_back(
      {name(0), name(1), keyed ? context.expr(context.tree.child(expr.node, 1)) : Expr(), expr.range()});
}

}  // namespace

void decode_action(FileContext& context, const RawBlock& block, Declarations& out) {
  const Content content = read_body(context, block.body, schema::kAction);
  out.module.resources.push_back(decode_with_config_block(context, block, content, ResourceMode::Action));
}

void decode_action_trigger(FileContext& context, const RawBlock& block, Resource& resource) {
  if (resource.mode != ResourceMode::Managed) {
    context.diags.emit(block.header, diag::LifecycleArgument, "action_trigger",
                       resource.mode == ResourceMode::Data ? "a data source" : "an ephemeral resource");
    return;
  }
  const Content content = read_body(context, block.body, schema::kActionTrigger);
  ActionTrigger& trigger = resource.action_triggers.emplace_back();
  trigger.header = block.header;
  trigger.condition = content.value("condition");
  if (const Expr mode = content.value("on_failure")) decode_on_failure(context, mode, trigger);
  for (const Expr event : trigger_elements(context, content, "events")) decode_trigger_event(context, event, trigger);
  for (const Expr action : trigger_elements(context, content, "actions"))
    decode_action_reference(context, action, trigger);
}

}  // namespace pravo::load
