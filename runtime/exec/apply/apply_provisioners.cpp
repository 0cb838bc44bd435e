#include "runtime/exec/apply/apply_provisioners.h"

#include <algorithm>
#include <array>
#include <unordered_set>
#include <utility>

#include <fmt/format.h>

#include "ir/diagnostics/runtime.h"
#include "ir/program/walk.h"
#include "ir/schema/builtin_schemas.h"
#include "runtime/exec/core/declared_block.h"
#include "runtime/plan/object_parts.h"

namespace pravo::runtime {

namespace {

std::vector<const ProvisionerInfo*> provisioners_of(const ResourceInfo& info, bool on_destroy) {
  std::vector<const ProvisionerInfo*> found;
  for (const ProvisionerInfo& provisioner : info.provisioners)
    if (provisioner.on_destroy == on_destroy) found.push_back(&provisioner);
  return found;
}

}  // namespace

Provisioners::Provisioners(const Collaborators& with) : with_(with) {
  const RunContext& context = with.context;
  world_.stop = context.stop;
  world_.stop_was_sent = context.stop_was_sent;
  world_.left_behind = context.left_behind;
  world_.standing = [&state = with.state] { return state.standing(); };
  const ModuleBody& root = context.program.body(ModuleId(0));
  std::vector<std::string> hidden{std::string(kWriteOnlyKeyVariable)};
  for (const VariableInfo& variable : root.variables)
    if (any(root.inst(variable.inst).marks & MarkSet::Ephemeral))
      hidden.push_back("TF_VAR_" + std::string(context.program.text(variable.name)));
  world_.environment = context.environment.without(hidden);
}

// Collects lines on the threads of provisioners, for the one on which the observer is told.
class Provisioners::OutputQueue : public ProvisionerOutput {
 public:
  OutputQueue(Provisioners& owner, InstanceAddress address, const ProvisionerCall& call)
      : owner_(owner), address_(std::move(address)), provisioner_(call.type), hidden_(call.holds_secrets) {}

  void line(std::string_view text) override {
    if (hidden_ && std::exchange(told_, true)) return;
    status(hidden_ ? "(output hidden because the provisioner's configuration contains sensitive or ephemeral values)"
                   : text);
  }

  void status(std::string_view text) override {
    // One that puts out faster than anyone can read is slowed down by nobody, so something has to give.
    constexpr size_t kMostWaiting = 100'000;
    std::lock_guard lock(owner_.output_mutex_);
    if (owner_.output_.size() >= kMostWaiting) return;
    owner_.output_.push_back({address_, provisioner_, std::string(text)});
  }

 private:
  Provisioners& owner_;
  InstanceAddress address_;
  std::string provisioner_;
  bool hidden_;
  bool told_ = false;
};

void Provisioners::tell_output() {
  std::vector<OutputLine> lines;
  {
    std::lock_guard lock(output_mutex_);
    lines.swap(output_);
  }
  if (with_.context.observer == nullptr) return;
  if (lines.empty()) return;
  // A command may find what others were told: in a file, in a process list.
  for (OutputLine& line : lines) {
    with_.reporter.redact_output(line.address, line.text);
    with_.context.observer->provisioner_said({line.address, line.provisioner, line.text});
  }
}

// Whether this apply creates the object, or one that it depends on, outside of the state and the local machine.
bool Provisioners::follows_create(const InstanceAddress& address) const {
  const DependencyGraph& graph = with_.context.order->graph;
  const NodeIndex own = declared_block(graph, address.resource);
  return std::ranges::any_of(with_.plan.changes, [&](const InstanceChange& change) {
    const auto has_prefix = [&](std::string_view prefix) { return change.address.resource.type.starts_with(prefix); };
    if ((change.action != Action::Create && !is_replace(change.action)) ||
        std::ranges::any_of(std::array{"terraform_", "null_", "random_", "local_", "time_", "tls_"}, has_prefix))
      return false;
    const NodeIndex other = declared_block(graph, change.address.resource);
    return own != kNoNode && other != kNoNode && (own == other || graph.depends_on(own, other));
  });
}

// Goes on with the next one. It comes back here after each, and when what a configuration waited for is there.
void Provisioners::provision(TaskId task) {
  Provisioning& provisioning = running_.at(task);
  auto end = [this, task](bool good) { running_.extract(task).mapped().done(good); };
  if (provisioning.next == provisioning.todo.size()) return end(true);
  const ProvisionerInfo& info = *provisioning.todo[provisioning.next];
  const std::string where = provisioning.address.to_string();
  auto call = std::make_shared<ProvisionerCall>();
  call->type = with_.context.program.text(info.type);
  const bool remote = call->type != "local-exec";
  call->has_new_host = remote && !info.on_destroy && follows_create(provisioning.address);
  for (bool connection : {false, true}) {
    InstId inst = connection ? info.connection : info.config;
    if (connection && (!remote || !inst.valid())) continue;
    Step<Value> step = provisioning.evaluate(inst);
    if (step.failed()) end(false);
    if (!step.ready()) return;
    const Value value = step.take();
    const SchemaBlock& schema = connection ? connection_schema() : *find_provisioner_schema(call->type);
    provider::Messages messages;
    Value config = coerce_config(schema, value, messages);
    if (with_.reporter.report(messages, *provisioning.body, inst, info.range, where, {&value, 1})) return end(false);
    if (!config.is_wholly_known()) {
      with_.diags.emit(info.range, diag::ConfigUnknown, where).address(where);
      return end(false);
    }
    if (with_.withheld.refuse(config, info.range)) return end(false);
    if (!connection)
      call->holds_secrets =
          any(config.deep_marks()) ||
          (!with_.context.shows_sensitive &&
           std::ranges::count(with_.plan.review.secret_provisioners, where + ' ' + std::to_string(inst.index)) > 0);
    if (!connection && !call->holds_secrets) with_.reporter.add_provisioner(provisioning.address, config);
    with_.reporter.secrets().add(config);
    (connection ? call->connection : call->config) = config.without_deep_marks();
  }
  if (!with_.state.holds_lock()) return end(false);
  if (!remote) with_.state.checkpoint_for_command();
  if (with_.context.observer != nullptr) with_.context.observer->provisioning({provisioning.address, call->type, {}});
  auto output = std::make_shared<OutputQueue>(*this, provisioning.address, *call);
  auto result = std::make_shared<ProvisionerResult>();
  with_.scheduler.offload(
      traced(where, "provision", [this, call, output, result] { *result = run_provisioner(*call, world_, *output); }),
      [this, task, call, result, &provisioning, &info, where, end] {
        tell_output();
        if (with_.context.observer != nullptr)
          with_.context.observer->provisioned({provisioning.address, call->type, {}}, result->ok);
        // Who interrupts does not want the rest, whatever `on_failure` says.
        const bool goes_on = result->ok || (info.continue_on_failure && !result->interrupted);
        if (!goes_on) {
          auto message = with_.diags.emit(info.range, diag::ProvisionerFailed, call->type, result->fault);
          message.address(where);
          if (info.on_destroy)
            message.help(
                "the object was not destroyed; fix the provisioner or set `on_failure = continue`, then "
                "destroy it again");
          if (!result->help.empty()) message.help(result->help);
          return end(false);
        }
        ++provisioning.next;
        provision(task);
      });
}

bool Provisioners::resume(TaskId task) {
  if (!running_.contains(task)) return false;
  provision(task);
  return true;
}

// Until they are done the object is recorded as tainted, so that one whose run dies on the way is made anew.
void Provisioners::run_created(TaskId task, const Value& self, const Done& done) {
  const InstanceAddress where = with_.walk.address(task);
  with_.withheld.add_object(self);
  const auto evaluate = [this, task, self](InstId inst) { return with_.walk.evaluate_with_self(task, inst, self); };
  const auto finish = [this, where, done](bool good) {
    if (good) with_.state.set_tainted(where, false);
    done(good);
  };
  with_.state.set_tainted(where, true);
  with_.state.after_operation(where, {}, Action::Create);
  const Order& order = *with_.context.order;
  running_[task] = {where, &order.modules.body(order.graph[with_.walk.node(task)].module),
                    provisioners_of(with_.walk.info_of(task), false), evaluate, finish};
  provision(task);
}

bool Provisioners::run_destroyed(TaskId task, const InstanceChange& change, const Done& done) {
  // A tainted object may never have been what they expect.
  if (const InstanceObject* object = with_.state.object(change.address); object == nullptr || object->tainted)
    return false;
  const Order& order = *with_.context.order;
  const std::string resource = change.address.resource.static_text();
  const NodeIndex n = order.graph.find(resource);
  // Those of a `removed` block are in a body with its resource alone.
  const RemovedBlock* removed = n == kNoNode ? with_.walk.removed_block(resource) : nullptr;
  if (n == kNoNode && (removed == nullptr || !removed->provisioners.valid())) return false;
  const ModuleId module = n == kNoNode ? removed->provisioners : order.modules[order.graph[n].module].body;
  const ModuleBody& body = with_.context.program.body(module);
  const ResourceInfo& info = n == kNoNode ? body.resources.front() : order.graph.info(n);
  std::vector<const ProvisionerInfo*> todo = provisioners_of(info, true);
  if (todo.empty()) return false;
  if (!destroy_scope_)
    destroy_scope_ =
        std::make_unique<DestroyScope>(with_.context.program, with_.host, interpreter_options(with_.context, true));
  const auto evaluate = [this, module, &info, &change](InstId inst) -> Step<Value> {
    destroy_scope_->enter(module, info, change.address, change.before);
    Evaluated result = destroy_scope_->evaluate(inst);
    if (result.ready()) return std::move(result.value);
    destroy_scope_->report(result.fault, with_.diags);
    return Halt::Failed;
  };
  running_[task] = {change.address, &body, std::move(todo), evaluate, done};
  provision(task);
  return true;
}

}  // namespace pravo::runtime
