#include "tools/pravoc/console/expressions.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "frontend/hcl/parse.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/lower.h"
#include "ir/diagnostics/runtime.h"
#include "ir/diagnostics/syntax.h"
#include "ir/functions/functions.h"
#include "ir/value/type_shape.h"
#include "runtime/backend/state_manager.h"
#include "runtime/plan/planned_state.h"
#include "tools/driver/compile/follow_ups.h"
#include "tools/driver/compile/required_provider.h"
#include "tools/driver/compile/selected_environment.h"
#include "tools/driver/compile/workspaces.h"
#include "tools/driver/install/chosen_providers.h"
#include "tools/driver/install/start_providers.h"
#include "tools/driver/state/state_place.h"
#include "tools/pravoc/console/missing_part.h"

namespace pravo::cli {

namespace {

// The name in the first call of `plantimestamp` that is written in the expression.
SourceRange find_plan_time(const hcl::SyntaxTree& tree, hcl::NodeId root, const SourceManager& sources) {
  std::vector<hcl::NodeId> todo{root};
  while (!todo.empty()) {
    hcl::NodeId node = todo.back();
    todo.pop_back();
    if (tree.kind(node) == hcl::NodeKind::Call) {
      SourceRange name = tree.range(tree.child(node, 0));
      if (sources.text(name) == "plantimestamp" || sources.text(name) == "core::plantimestamp") return name;
    }
    for (uint32_t i = tree.child_count(node); i > 0; --i) todo.push_back(tree.child(node, i - 1));
  }
  return {};
}

// Whether a module's instructions from `first` on ask providers for anything. Most expressions need none, and no
// `init`.
bool calls_provider(const ModuleBody& body, uint32_t first) {
  for (uint32_t i = first; i < body.insts.size(); ++i)
    if (body.inst(InstId(i)).kind == OpKind::ProviderCall) return true;
  return false;
}

// A template may call a provider too, but a missing provider is an error only if it does.
bool renders_template(const Program& program, const ModuleBody& body, uint32_t first) {
  for (uint32_t i = first; i < body.insts.size(); ++i) {
    const Inst& inst = body.inst(InstId(i));
    const auto function = inst.kind == OpKind::Call ? find_function(program.text(NameId(inst.payload))) : std::nullopt;
    if (function && function_info(*function).purity == Purity::Template) return true;
  }
  return false;
}

bool is_of_syntax(DiagnosticKind kind) {
  static constexpr DiagnosticKind kKinds[] = {
#define PRAVO_DIAG(Name, ...) diag::Name.kind,
#include "ir/diagnostics/syntax.def"
#undef PRAVO_DIAG
  };
  return std::find(std::begin(kKinds), std::end(kKinds), kind) != std::end(kKinds);
}

// Whether no expression can be trusted after this error. Where the syntax is wrong, anything may be missing; and who
// has misspelt an option meant another answer.
bool leaves_nothing(const Diagnostic& d, const load::Configuration& configuration) {
  if (d.severity != Severity::Error || d.kind == diag::InvalidVariableValue.kind) return false;
  return is_of_syntax(d.kind) ||
         std::none_of(configuration.trees.begin(), configuration.trees.end(),
                      [&](const hcl::SyntaxTree& tree) { return d.range.valid() && tree.file == d.range.file; });
}

std::optional<ModuleId> find_module(const load::Configuration& configuration, const Names& names,
                                    const ModulePath& path) {
  uint32_t module = 0;
  for (const ModulePath::Step& step : path.steps()) {
    const std::vector<load::ModuleCall>& calls = configuration.modules[module].calls;
    const auto call =
        std::ranges::find_if(calls, [&](const load::ModuleCall& one) { return names.text(one.name.id) == step.name; });
    if (call == calls.end() || call->target == UINT32_MAX) return std::nullopt;
    module = call->target;
  }
  return ModuleId(module);
}

}  // namespace

std::string Answer::text() const {
  if (!of_type) return format_value(value);
  if (secret_type) return any(value.deep_marks() & MarkSet::Ephemeral) ? "(ephemeral value)" : "(sensitive value)";
  return console_type(value);
}

std::string Answer::type_json() const { return (secret_type ? Type::dynamic() : value.type()).to_json(); }

std::unique_ptr<ExpressionSession> ExpressionSession::open(const ExpressionOptions& options, Diagnostics& problems,
                                                           std::unique_ptr<driver::Compilation>& compilation) {
  driver::CompileOptions compile_options;
  compile_options.variables = options.variables;
  driver::add_environment_inputs(Environment(), compile_options.variables, compile_options.tags);
  compile_options.run_lowering = false;
  std::unique_ptr<ExpressionSession> session(new ExpressionSession(driver::compile(compile_options)));
  if (session->prepare(options, problems)) return session;
  compilation = std::move(session->compilation_);
  return nullptr;
}

bool ExpressionSession::prepare(const ExpressionOptions& options, Diagnostics& problems) {
  driver::Compilation& c = *compilation_;
  if (!c.is_terraform()) {
    if (c.is_specification())
      problems.emit({}, diag::NotForSpecification, "this command",
                    "it evaluates Terraform's expressions; use `pravoc cue eval -e EXPRESSION`");
    else
      problems.append(std::exchange(c.diags, {}));
    return false;
  }
  stop_ = options.stop;
  providers_.emplace(driver::start_providers(c, {.compiler = &templates_, .stop = stop_}));
  refused_ = std::exchange(c.diags, {});
  const bool hopeless = c.terraform().modules.empty() ||
                        std::any_of(refused_.all().begin(), refused_.all().end(),
                                    [&](const Diagnostic& d) { return leaves_nothing(d, c.terraform()); });
  path_ = options.scope;
  const std::optional<ModuleId> module = hopeless ? std::nullopt : find_module(c.terraform(), c.names, path_);
  if (module) scope_.emplace(c.terraform(), c.sources, c.names, refused_, lower::LowerOptions{}, module_ = *module);
  Diagnostics shown = refused_;
  driver::drop_follow_ups(shown, c.sources);
  problems.append(std::move(shown));
  if (!hopeless && !module) problems.emit({}, diag::NoSuchScope, path_.text());
  if (!module) return false;

  workspace_ = driver::current_workspace(Environment());
  context_.emplace(context(scope_->program()));
  if (!read_scope_state(options, problems)) return false;
  // Who needs no function of a provider needs no provider.
  const auto& bodies = scope_->program().bodies;
  if (std::any_of(bodies.begin(), bodies.end(), [](const auto& body) { return calls_provider(*body, 0); }))
    accept_providers(problems);
  else if (Diagnostics ignored;
           std::ranges::any_of(bodies, [&](const auto& body) { return renders_template(program(), *body, 0); }))
    accept_providers(ignored);
  return start(problems);
}

bool ExpressionSession::read_scope_state(const ExpressionOptions& options, Diagnostics& problems) {
  if (!options.planner) {
    driver::StateOptions state_options;
    state_options.state_path = options.state_path;
    std::optional<runtime::State> state = driver::read_current_state(*compilation_, state_options, problems);
    if (state) state_ = std::move(*state);
    return state.has_value();
  }
  if (refused_.has_errors() && compilation_->configuration->has_files()) return false;
  std::map<std::string, runtime::RootVariable> inputs;
  for (const runtime::RootVariable& input : context_->variables)
    inputs.emplace(compilation_->names.text(input.name), input);
  // As without a plan, a required variable that has no value is unknown.
  for (const load::Variable& variable : compilation_->terraform().root().variables)
    if (!variable.default_value)
      inputs.try_emplace(
          std::string(compilation_->names.text(variable.name.id)),
          runtime::RootVariable{variable.name.id, Value::unknown(variable.type.type.without_optional()), std::nullopt});
  plan_ = options.planner(std::move(inputs));
  if (plan_) state_ = runtime::planned_state(*plan_);
  return plan_ != nullptr;
}

bool ExpressionSession::start(Diagnostics& diags) {
  expressions_.emplace(*context_, *providers_, state_, refused_, plan_.get());
  if (!has_accepted_providers_) expressions_->refuse_provider_functions();
  return expressions_->enter(path_, diags);
}

bool ExpressionSession::accept_providers(Diagnostics& diags) {
  if (has_accepted_providers_) return true;
  driver::check_chosen_providers(*compilation_, *providers_, print_note);
  Diagnostics found = std::exchange(compilation_->diags, {});
  has_accepted_providers_ = !found.has_errors();
  diags.append(std::move(found));
  return has_accepted_providers_ && (!expressions_ || start(diags));
}

runtime::RunContext ExpressionSession::context(const Program& program) {
  runtime::RunContext out(program);
  for (const auto& [name, input] : compilation_->inputs) out.variables.push_back({name, input.value, std::nullopt});
  // Instead of a value that does not fit there is none, also where there is a default.
  for (const load::Variable& variable : compilation_->terraform().root().variables) {
    auto is_about = [&](const Diagnostic& d) {
      return d.kind == diag::InvalidVariableValue.kind && !d.notes.empty() && d.notes[0].range == variable.header;
    };
    if (std::any_of(refused_.all().begin(), refused_.all().end(), is_about))
      out.variables.push_back({variable.name.id, Value::unknown(variable.type.type.without_optional()), std::nullopt});
  }
  out.workspace = workspace_;
  out.compiler = &templates_;
  out.required_provider = driver::required_provider_lookup(compilation_->terraform(), compilation_->names);
  out.stop = stop_;
  return out;
}

std::optional<ExpressionSession::Parsed> ExpressionSession::parse(std::string text, Diagnostics& diags) {
  Parsed out;
  // The line that closes a heredoc ends with its line break.
  if (text.find('\n') != std::string::npos) text += '\n';
  FileId file = compilation_->sources.add(std::string(kConsoleInput), std::move(text));
  Diagnostics found;
  out.tree = hcl::parse_expression(compilation_->sources, file, found);
  out.root = out.tree.root;
  bool failed = found.has_errors();
  diags.append(std::move(found));
  if (failed || !out.root.valid()) return std::nullopt;
  // Terraform's console has no such function, either.
  if (SourceRange called = find_plan_time(out.tree, out.root, compilation_->sources); called.valid()) {
    diags.emit(called, diag::UnknownFunction, "plantimestamp")
        .help("`plantimestamp()` is only available in a plan or apply; use `timestamp()` for the current time");
    return std::nullopt;
  }
  hcl::NodeId whole = out.root;
  while (out.tree.kind(whole) == hcl::NodeKind::Paren) whole = out.tree.child(whole, 0);
  if (out.tree.kind(whole) == hcl::NodeKind::Call && out.tree.child_count(whole) == 2 &&
      !out.tree.has(whole, hcl::kExpand) &&
      compilation_->sources.text(out.tree.range(out.tree.child(whole, 0))) == "type") {
    out.of_type = true;
    out.root = out.tree.child(whole, 1);
  }
  return out;
}

std::optional<Answer> ExpressionSession::evaluate(std::string text, Diagnostics& diags) {
  std::optional<Parsed> parsed = parse(std::move(text), diags);
  if (!parsed) return std::nullopt;
  InstId inst;
  std::optional<Value> value = evaluate(*parsed, inst, diags);
  if (!value) return std::nullopt;
  return answer(program(), inst, std::move(*value), parsed->of_type, module_);
}

std::optional<Outline> ExpressionSession::outline(std::string_view reference) {
  Diagnostics ignored;
  std::optional<Parsed> parsed = parse(std::string(reference), ignored);
  if (!parsed) return std::nullopt;
  InstId inst;
  std::optional<Value> value = evaluate(*parsed, inst, ignored);
  if (!inst.valid()) return std::nullopt;
  return Outline{program().type(program().body(module_).inst(inst).type), std::move(value)};
}

// `inst` is invalid where the expression means nothing.
std::optional<Value> ExpressionSession::evaluate(const Parsed& parsed, InstId& inst, Diagnostics& diags) {
  InstId first(static_cast<uint32_t>(program().body(module_).insts.size()));
  Diagnostics found;
  InstId added = scope_->add(load::Expr{&parsed.tree, parsed.root}, found);
  bool failed = found.has_errors();
  diags.append(std::move(found));
  if (failed) return std::nullopt;
  inst = added;
  if (calls_provider(program().body(module_), first.index) && !accept_providers(diags)) return std::nullopt;
  if (Diagnostics ignored; renders_template(program(), program().body(module_), first.index)) accept_providers(ignored);
  Diagnostics faults;
  std::optional<Value> value = expressions_->evaluate(inst, first, faults);
  if (is_stopped()) {
    // What it had computed by then may be wrong.
    start(faults);
    return std::nullopt;
  }
  auto value_of = [&](InstId part) {
    Diagnostics ignored;
    return expressions_->evaluate(part, first, ignored);
  };
  for (Diagnostic fault : faults.all()) {
    if (!value) explain_missing_part(program(), program().body(module_), first, value_of, fault);
    diags.add(std::move(fault));
  }
  return value;
}

Answer ExpressionSession::answer(const Program& program, InstId inst, Value value, bool of_type, ModuleId module) {
  // A type that is declared is no secret, whatever the value is.
  const Type& known = program.type(program.body(module).inst(inst).type);
  const bool secret = has_marked_shape(value) && known.without_optional() != value.type();
  return {std::move(value), of_type, secret};
}

}  // namespace pravo::cli
