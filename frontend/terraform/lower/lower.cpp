#include "frontend/terraform/lower/lower.h"

#include <string>
#include <string_view>
#include <unordered_map>

#include "frontend/terraform/lower/body.h"
#include "frontend/terraform/lower/cycles.h"
#include "frontend/terraform/lower/index_check.h"
#include "frontend/terraform/lower/misspelt_lookups.h"
#include "frontend/terraform/lower/static_uses.h"

namespace pravo::lower {

namespace {

// Called modules before their callers, so that a call knows the types of its outputs.
std::vector<uint32_t> bottom_up(const load::Configuration& configuration) {
  const auto count = static_cast<uint32_t>(configuration.modules.size());
  std::vector<uint32_t> order;
  order.reserve(count);
  std::vector<uint8_t> seen(count, 0);
  struct Frame {
    uint32_t module;
    uint32_t next_call;
  };
  std::vector<Frame> stack;
  for (uint32_t root = 0; root < count; ++root) {
    if (seen[root] != 0) continue;
    seen[root] = 1;
    stack.push_back({root, 0});
    while (!stack.empty()) {
      Frame& frame = stack.back();
      const load::Module& module = configuration.modules[frame.module];
      if (frame.next_call == module.calls.size()) {
        order.push_back(frame.module);
        stack.pop_back();
        continue;
      }
      const load::ModuleCall& call = module.calls[frame.next_call++];
      if (call.status != load::ModuleStatus::Loaded || seen[call.target] != 0) continue;
      seen[call.target] = 1;
      stack.push_back({call.target, 0});
    }
  }
  return order;
}

// The root, and what is called from such a module without `count`, `for_each` or `enabled`.
std::vector<bool> modules_with_instance(const load::Configuration& configuration, const std::vector<uint32_t>& order) {
  std::vector<bool> certain(order.size());
  for (size_t i = order.size(); i-- > 0;) {
    if (order[i] == 0) certain[0] = true;
    if (!certain[order[i]]) continue;
    for (const load::ModuleCall& call : configuration.modules[order[i]].calls)
      if (call.status == load::ModuleStatus::Loaded && !call.count && !call.for_each && !call.enabled)
        certain[call.target] = true;
  }
  return certain;
}

// The nodes of each file, in words.
std::vector<size_t> syntax_sizes(const load::Configuration& configuration, const SourceManager& sources) {
  std::vector<size_t> sizes(sources.size());
  for (const hcl::SyntaxTree& tree : configuration.trees)
    if (tree.file.valid()) sizes[tree.file.index] = tree.words.size();
  return sizes;
}

// Growing by doubling copies the longest lists of a body, and leaves holes as large as they are.
void reserve(ModuleBody& body, size_t words) {
  constexpr size_t kWordsPerInst = 6;  // 6 to 15
  body.ranges.reserve(words / kWordsPerInst);
  body.operand_pool.reserve(words / kWordsPerInst);
}

}  // namespace

std::unique_ptr<BodyLowering> lower_modules(Shared& shared, uint32_t kept) {
  const load::Configuration& configuration = shared.configuration;
  std::unordered_map<std::string_view, unsigned> copies;  // of a module whose computed calls differ
  for (const load::Module& module : configuration.modules) {
    auto body = std::make_unique<ModuleBody>();
    body->root = shared.program.bodies.empty();
    body->label = body->root ? "root" : module.directory;
    if (const unsigned copy = ++copies[module.directory]; copy > 1) body->label += "#" + std::to_string(copy);
    body->directory = module.directory;
    shared.program.bodies.push_back(std::move(body));
  }
  shared.bodies.resize(configuration.modules.size());
  shared.refactorings.modules.resize(configuration.modules.size());
  const std::vector<size_t> sizes = syntax_sizes(configuration, shared.sources);
  std::unique_ptr<BodyLowering> result;
  const std::vector<uint32_t> order = bottom_up(configuration);
  shared.has_instance = modules_with_instance(configuration, order);
  for (uint32_t module : order) {
    size_t words = 0;
    for (FileId file : configuration.modules[module].files) words += sizes[file.index];
    reserve(shared.program.body(ModuleId(module)), words);
    auto lowering = std::make_unique<BodyLowering>(shared, module);
    lowering->run();
    report_cycles(shared, module);
    if (module == kept) result = std::move(lowering);
  }
  lower_removed(shared);
  return result;
}

Program lower(const load::Configuration& configuration, const SourceManager& sources, Names& names, Diagnostics& diags,
              const LowerOptions& options) {
  Shared shared(configuration, sources, names, diags, options);
  lower_modules(shared);
  report_unmatched_ignore_settings(shared);
  if (auto* releases = dynamic_cast<UninstalledSchemas*>(options.assumed); releases != nullptr && !options.runs_next)
    check_against_index(shared, *releases);
  if (!options.runs_next) report_misspelt_lookups(shared);
  add_static_uses(configuration, sources, shared.program);
  if (options.refactorings != nullptr) *options.refactorings = std::move(shared.refactorings);
  return std::move(shared.program);
}

}  // namespace pravo::lower
