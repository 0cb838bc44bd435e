#include "tools/driver/tftest/run_order.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "ir/base/module_source.h"
#include "ir/diagnostics/testing.h"
#include "tools/driver/tftest/test_references.h"

namespace pravo::driver {

namespace {

std::string state_key_of(const load::TestRun& run) {
  if (run.state_key) return *run.state_key;
  const ModuleSource source = parse_module_source(run.source);
  return source.is_local() ? source.path : run.source;
}

// Its nodes are the runs, followed by the variables of the file.
class TestFileGraph {
 public:
  TestFileGraph(SuiteContext& suite, const load::TestFile& file)
      : suite_(suite), sources_(suite.compilation->sources), file_(file), needs_(file.runs.size()) {
    for (const load::TestRun& run : file.runs) add_node("run", run.name);
    for (const load::Attribute& variable : file.variables) add_node("var", variable.name);
    for (const load::Variable& variable : file.declared) add_node("var", variable.name);
    for (size_t i = 0; i < file.variables.size(); ++i) {
      TestReferences references;
      references.add(sources_, file.variables[i].value);
      add_edges(file.runs.size() + i, references);
    }
    for (size_t i = 0; i < file.runs.size(); ++i) add_edges(i, references_of(file.runs[i]));
    add_sequence();
  }

  std::optional<std::vector<RunNeeds>> order(Diagnostics& diags) {
    if (!propagate_reads()) {
      report_cycle(diags);
      return std::nullopt;
    }
    for (size_t i = 0; i < needs_.size(); ++i) {
      needs_[i].reads = std::move(nodes_[i].reads);
      needs_[i].waits.insert(needs_[i].reads.begin(), needs_[i].reads.end());
      for (const size_t used : nodes_[i].uses)
        if (!is_run(used)) needs_[i].variables.insert(nodes_[used].name.substr(nodes_[used].name.find('.') + 1));
    }
    return std::move(needs_);
  }

 private:
  struct Node {
    std::string name;
    SourceRange range;
    std::set<size_t> uses;
    std::set<size_t> reads;
    bool ordered = false;
  };

  bool is_run(size_t node) const { return node < needs_.size(); }

  void add_node(std::string_view kind, const load::Name& name) {
    Node& node = nodes_.emplace_back();
    node.name = fmt::format("{}.{}", kind, suite_.text(name));
    node.range = name.range;
    by_name_.emplace(node.name, nodes_.size() - 1);
  }

  // A name without a node is reported when it is evaluated.
  void add_edges(size_t from, const TestReferences& references) {
    auto add = [&](const std::string& name) {
      if (const auto to = by_name_.find(name); to != by_name_.end()) nodes_[from].uses.insert(to->second);
    };
    for (const auto& [name, range] : references.variables) add("var." + name);
    for (const auto& [name, range] : references.runs) add("run." + name);
  }

  TestReferences references_of(const load::TestRun& run) {
    const TestedModule& module = TestedModule::of(suite_, run);
    TestReferences out;
    out.add(sources_, run.asserts);
    for (const load::Variable& variable : module.blocks().root().variables)
      if (std::string name(suite_.text(variable.name)); by_name_.contains("var." + name))
        out.variables.try_emplace(std::move(name));
    // The run's own variables hide those of the file from the module and the assertions, but not from each other.
    for (const load::Attribute& variable : run.variables) out.variables.erase(std::string(suite_.text(variable.name)));
    for (const load::Attribute& variable : run.variables) out.add(sources_, variable.value);
    for (const PassedTestProvider& provider : module.run(run).providers) out.add(sources_, *provider.block);
    return out;
  }

  // A run that is not parallel waits for all before it, and all after it wait for it.
  void add_sequence() {
    std::optional<size_t> barrier;
    std::map<std::string, size_t> last_of_state;
    for (size_t i = 0; i < needs_.size(); ++i) {
      RunNeeds& needs = needs_[i];
      needs.state_key = state_key_of(file_.runs[i]);
      needs.parallel = file_.runs[i].parallel.value_or(file_.parallel);
      if (barrier) needs.waits.insert(*barrier);
      if (const auto [last, fresh] = last_of_state.try_emplace(needs.state_key, i); !fresh)
        needs.waits.insert(std::exchange(last->second, i));
      if (needs.parallel) continue;
      for (size_t before = barrier.value_or(0); before < i; ++before) needs.waits.insert(before);
      barrier = i;
    }
  }

  std::set<size_t> predecessors(size_t node) const {
    std::set<size_t> out = nodes_[node].uses;
    if (is_run(node)) out.insert(needs_[node].waits.begin(), needs_[node].waits.end());
    return out;
  }

  // In topological order. False if some nodes are left out of it.
  bool propagate_reads() {
    std::vector<std::vector<size_t>> successors(nodes_.size());
    std::vector<size_t> missing(nodes_.size());
    std::vector<size_t> ready;
    for (size_t i = 0; i < nodes_.size(); ++i) {
      for (const size_t before : predecessors(i)) {
        successors[before].push_back(i);
        ++missing[i];
      }
      if (missing[i] == 0) ready.push_back(i);
    }
    for (size_t next = 0; next < ready.size(); ++next) {
      Node& node = nodes_[ready[next]];
      node.ordered = true;
      for (const size_t used : node.uses) {
        if (is_run(used))
          node.reads.insert(used);
        else
          node.reads.insert(nodes_[used].reads.begin(), nodes_[used].reads.end());
      }
      for (const size_t after : successors[ready[next]])
        if (--missing[after] == 0) ready.push_back(after);
    }
    return ready.size() == nodes_.size();
  }

  // Every node that is left out has a predecessor that is left out too.
  void report_cycle(Diagnostics& diags) const {
    std::vector<size_t> path;
    auto at = static_cast<size_t>(std::ranges::find(nodes_, false, &Node::ordered) - nodes_.begin());
    while (std::ranges::find(path, at) == path.end()) {
      path.push_back(at);
      const std::set<size_t> before = predecessors(at);
      at = *std::ranges::find_if(before, [&](size_t node) { return !nodes_[node].ordered; });
    }
    std::string text;
    for (auto step = std::ranges::find(path, at); step != path.end(); ++step)
      text += fmt::format("`{}` needs ", nodes_[*step].name);
    diags.emit(nodes_[at].range, diag::TestCycle, fmt::format("{}`{}`", text, nodes_[at].name));
  }

  SuiteContext& suite_;
  const SourceManager& sources_;
  const load::TestFile& file_;
  std::vector<RunNeeds> needs_;
  std::vector<Node> nodes_;
  std::map<std::string, size_t> by_name_;
};

}  // namespace

std::optional<std::vector<RunNeeds>> order_runs(SuiteContext& suite, const load::TestFile& file, Diagnostics& diags) {
  return TestFileGraph(suite, file).order(diags);
}

}  // namespace pravo::driver
