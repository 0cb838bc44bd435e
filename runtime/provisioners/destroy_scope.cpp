#include "runtime/provisioners/destroy_scope.h"

#include <algorithm>

#include <fmt/format.h>

namespace pravo::runtime {

namespace {

// The module of an object, which need not be the one with its `removed` block. Null if it is no longer called.
const ModuleBody* body_at(const Program& program, const ModulePath& path) {
  const ModuleBody* body = &program.body(ModuleId(0));
  for (const auto& step : path.steps()) {
    const auto call = std::ranges::find_if(
        body->calls, [&](const ModuleCallInfo& one) { return program.text(one.name) == step.name; });
    if (call == body->calls.end() || !call->target.valid()) return nullptr;
    body = &program.body(call->target);
  }
  return body;
}

}  // namespace

void DestroyScope::enter(ModuleId module, const ResourceInfo& info, const InstanceAddress& address, const Value& self) {
  module_ = &interpreter_.detached_module(module, address.resource.module);
  module_->home = body_at(interpreter_.program(), *address.resource.module);
  self_ = &self;
  row_ = 0;
  if (!info.expand.valid()) return;
  // The instance has a row of its own, whatever the expansion says today.
  Domain domain;
  switch (address.key.kind) {
    case InstanceKey::Kind::None:
      break;
    case InstanceKey::Kind::Number:
      domain.kind = Domain::Kind::Count;
      row_ = static_cast<uint32_t>(address.key.number);
      domain.rows = row_ + 1;
      break;
    case InstanceKey::Kind::String:
      domain.kind = Domain::Kind::ForEach;
      domain.keys = KeySet({address.key.text});
      break;
  }
  interpreter_.assume_domain(*module_, info.expand, std::move(domain));
}

Result<Value> DestroyScope::call_provider_function(std::string_view name, std::span<const Value>) {
  return fail(
      EvalErrorKind::Value,
      fmt::format("cannot call `{}` in a destroy-time provisioner: its provider may no longer be available", name));
}

}  // namespace pravo::runtime
