#include "runtime/exec/apply/stale_users.h"

#include <map>
#include <set>

#include <fmt/format.h>

#include "ir/diagnostics/guards.h"
#include "runtime/plan/equivalence.h"
#include "runtime/plan/object_parts.h"

namespace pravo::runtime {

namespace {

bool has_changed(const RestoredObject& object, std::string_view attribute) {
  const Value* before = object.planned->before.find(attribute);
  const Value* now = object.now.find(attribute);
  return before != nullptr && now != nullptr && !equivalent(*before, *now);
}

}  // namespace

void refuse_stale_users(Interpreter& interpreter, const DependencyGraph& graph, const Plan& plan,
                        std::span<const RestoredObject> restored, Diagnostics& diags) {
  constexpr size_t kMostSteps = 2000;
  std::map<ValueRef::Key, const RestoredObject*> sources;
  std::set<std::string> settled;  // the addresses that have the new values, or an error
  for (const RestoredObject& object : restored) {
    const ValueRef instance = find_in_walk(interpreter, graph, object.planned->address).instance;
    if (instance.module != nullptr) sources.emplace(instance.key(), &object);
    settled.insert(object.planned->address.to_string());
  }
  for (const Diagnostic& d : diags.all())
    if (d.severity == Severity::Error) settled.insert(d.address);
  for (const InstanceChange& user : plan.changes) {
    if (user.action != Action::NoOp || user.address.resource.mode != ResourceMode::Managed) continue;
    const ValueRef instance = find_in_walk(interpreter, graph, user.address).instance;
    if (instance.module == nullptr) continue;
    const uint32_t resource = instance.instruction().payload;
    const ResourceInfo& info = instance.module->body().resources[resource];
    const std::string name = user.address.to_string();
    ValueTracer tracer(interpreter, kMostSteps);
    for (size_t i = 0; user.after.is_keyed() && i < user.after.length(); ++i) {
      const std::string argument(user.after.key(i).view());
      if (has_ignored_changes(info, argument)) continue;
      tracer.trace(config_of_instance(*instance.module, resource, instance.row), {{argument}},
                   [&](const ValueTracer::Step& step) {
                     const auto source = sources.find(step.value.key());
                     if (source == sources.end() || !has_changed(*source->second, step.part.attribute()) ||
                         !settled.insert(name).second)
                       return;
                     const InstanceChange& origin = *source->second->planned;
                     auto error = diags.emit(info.range, diag::NotRestored, name, origin.reread.after.front(),
                                             fmt::format("its `{}` comes from the former `{}` of `{}`", argument,
                                                         step.part.attribute(), origin.address.to_string()));
                     error.address(name);
                     if (user.after.element(i).is_null())
                       error.help("no plan shows this for a write-only argument: raise its version, and apply again");
                   });
    }
  }
}

}  // namespace pravo::runtime
