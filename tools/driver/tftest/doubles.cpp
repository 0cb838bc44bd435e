#include "tools/driver/tftest/doubles.h"

#include <algorithm>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "frontend/terraform/load/checks.h"
#include "ir/diagnostics/load.h"
#include "runtime/mocks/object_origin.h"
#include "runtime/mocks/test_doubles.h"

namespace pravo::driver {

namespace {

using MockEvaluator = std::function<std::optional<Value>(load::Expr, Diagnostics&)>;

// Evaluates the blocks that declare mocks and overrides.
class DoubleReader {
 public:
  DoubleReader(const Compilation& compilation, const MockEvaluator& evaluate, Diagnostics& diags)
      : compilation_(compilation), evaluate_(evaluate), diags_(diags), opentofu_(compilation.dialect.is_opentofu()) {}

  bool failed() const { return failed_; }

  // A block of the provider replaces one of its `source` for the same type or address.
  void read_defaults(const load::TestProvider& provider, runtime::MockedProvider& out) {
    out.fallback.during_plan = opentofu_;
    for (const load::TestMockData* data : {&provider.shared, &provider.data})
      for (const load::TestMock& mock : data->mocks) {
        const ResourceMode mode = mock.mode == load::ResourceMode::Data        ? ResourceMode::Data
                                  : mock.mode == load::ResourceMode::Ephemeral ? ResourceMode::Ephemeral
                                                                               : ResourceMode::Managed;
        out.defaults[{mode, std::string(compilation_.names.text(mock.type.id))}] =
            values(mock.defaults, mock.header, mock.during_plan ? mock.during_plan : provider.during_plan);
      }
  }

  void read_keys(load::Expr for_each, runtime::MockedProvider& out) {
    if (!for_each) return;
    const std::optional<Value> value = evaluate_(for_each, diags_);
    failed_ |= !value;
    if (!value) return;
    const bool is_set = value->kind() == ValueKind::Set;
    const auto is_string = [](const Value& element) { return element.kind() == ValueKind::String; };
    if (any(value->marks()) || !(is_set ? std::ranges::all_of(value->elements(), is_string) : value->is_keyed())) {
      diags_.emit(for_each.range(), diag::UnsuitableValue, "a map or a set of strings that is not sensitive");
      failed_ = true;
      return;
    }
    for (size_t i = 0; i < value->length(); ++i)
      out.keys.emplace(is_set ? value->element(i).as_string() : value->key(i).view());
  }

  // Later calls take precedence. `during_plan` is the setting of the enclosing provider.
  void read_overrides(const std::vector<load::TestOverride>& blocks, std::optional<bool> during_plan,
                      runtime::ObjectOverrides& objects, runtime::DoubleDeclarations& all) {
    for (const load::TestOverride& block : blocks) {
      runtime::MockValues read =
          values(block.values, block.header, block.during_plan ? block.during_plan : during_plan);
      // A last `[*]` means the same as no key, so either spelling in a run replaces the other in its file.
      std::string address = block.address;
      if (address.ends_with("[*]")) address.resize(address.rfind('['));
      if (read.values.kind() != ValueKind::Object) {
        diags_.emit(block.values.range(), diag::UnsuitableValue, "an object");
        failed_ = true;
      } else if (block.kind == load::TestOverride::Kind::Module) {
        all.modules[address] = std::move(read.values);
      } else {
        objects[address] = std::move(read);
      }
    }
  }

 private:
  runtime::MockValues values(load::Expr expr, SourceRange header, std::optional<bool> during_plan) {
    runtime::MockValues out;
    out.during_plan = during_plan.value_or(opentofu_);
    out.strict = opentofu_;
    out.origin = fmt::format("{}:{}", compilation_.sources.name(header.file),
                             compilation_.sources.position(header.file, header.begin).line);
    if (!expr) return out;
    std::optional<Value> value = has_references(expr) ? std::nullopt : evaluate_(expr, diags_);
    if (value) out.values = std::move(*value);
    failed_ |= !value;
    return out;
  }

  // Reports the first. Functions may be called, but Terraform has neither variables nor results of runs here.
  bool has_references(load::Expr expr) {
    const hcl::SyntaxTree& tree = *expr.tree;
    for (std::vector<hcl::NodeId> todo{expr.node}; !todo.empty();) {
      const hcl::NodeId node = todo.back();
      todo.pop_back();
      const hcl::NodeKind kind = tree.kind(node);
      if (kind == hcl::NodeKind::Variable && is_scope_name(tree, node)) {
        diags_.emit(tree.range(node), diag::NotConstant, "reference")
            .help("the values of mocks and overrides may consist of literals and function calls only");
        return true;
      }
      // A `for` that declares such a name hides it.
      const bool loop =
          kind == hcl::NodeKind::ForTuple || kind == hcl::NodeKind::ForObject || kind == hcl::NodeKind::TemplateFor;
      if (loop && (is_scope_name(tree, tree.child(node, 0)) || is_scope_name(tree, tree.child(node, 1)))) continue;
      for (uint32_t i = tree.child_count(node); i-- > 0;) todo.push_back(tree.child(node, i));
    }
    return false;
  }

  bool is_scope_name(const hcl::SyntaxTree& tree, hcl::NodeId node) const {
    const std::string_view name = compilation_.sources.text(tree.range(node));
    return name == "var" || name == "run";
  }

  const Compilation& compilation_;
  const MockEvaluator& evaluate_;
  Diagnostics& diags_;
  const bool opentofu_;  // its mocks have their values in a plan already
  bool failed_ = false;
};

}  // namespace

std::shared_ptr<runtime::TestDoubles> make_doubles(const DoublesRequest& request, Diagnostics& diags) {
  DoubleReader reader(request.compilation, request.evaluate, diags);
  runtime::DoubleDeclarations all;
  all.seed = fmt::format("{}\n{}", request.file.name, request.compilation.names.text(request.run.name.id));
  all.covers_module_instances = request.compilation.dialect.is_opentofu();
  if (request.compilation.dialect.is_opentofu() &&
      !load::require_override_targets(request.tested, request.file, request.run, request.compilation.sources,
                                      request.compilation.names, diags))
    return nullptr;
  for (const PassedTestProvider& passed : request.providers) {
    if (passed.block == nullptr || !passed.block->mocked) continue;
    runtime::MockedProvider& mocked = all.providers[passed.config];
    reader.read_defaults(*passed.block, mocked);
    reader.read_keys(passed.block->for_each, mocked);
    for (const load::TestMockData* data : {&passed.block->shared, &passed.block->data})
      reader.read_overrides(data->overrides, passed.block->during_plan, mocked.overrides, all);
  }
  reader.read_overrides(request.file.overrides, std::nullopt, all.overrides, all);
  reader.read_overrides(request.run.overrides, std::nullopt, all.overrides, all);
  if (reader.failed()) return nullptr;
  return std::make_shared<runtime::TestDoubles>(std::move(all), request.validator);
}

bool check_mock_defaults(const Compilation& compilation, const load::TestFile& file, const MockEvaluator& evaluate,
                         Diagnostics& diags) {
  DoubleReader reader(compilation, evaluate, diags);
  runtime::MockedProvider ignored;
  for (const load::TestProvider& provider : file.providers)
    if (provider.mocked) reader.read_defaults(provider, ignored);
  return !reader.failed();
}

bool check_override_keys(const runtime::TestDoubles& doubles, const runtime::Plan& plan, Diagnostics& diags) {
  if (plan.partial()) return true;
  const size_t errors = diags.error_count();
  for (const std::string& text : doubles.unused_overrides()) {
    const std::optional<TargetAddress> target = TargetAddress::parse(text);
    if (!target || !target->has_keys()) continue;
    const auto real = std::ranges::find_if(plan.changes, [&](const runtime::InstanceChange& change) {
      return change.action == runtime::Action::Create && target->touches(change.address.resource.static_text()) &&
             runtime::object_origin(change.planned_private) != runtime::ObjectOrigin::Mocked;
    });
    if (real == plan.changes.end()) continue;
    Diagnostics found;
    found.emit({}, diag::OverrideTargetMissing, text)
        .note({}, fmt::format("this run would create a real object as `{}`", real->address.to_string()))
        .help("correct the key, or move the override into the runs that have this instance");
    found.set_severity(Severity::Error);
    diags.append(std::move(found));
  }
  return diags.error_count() == errors;
}

bool is_double(const runtime::InstanceObject& object) {
  return runtime::object_origin(object.private_data) == runtime::ObjectOrigin::Mocked;
}

}  // namespace pravo::driver
