// The parts of a review that need the configuration: its graph, and the paths and lifetimes of its secrets.
#include <algorithm>
#include <map>
#include <memory>
#include <tuple>

#include <fmt/format.h>

#include "passes/leaks/prove.h"
#include "runtime/exec/core/order.h"
#include "runtime/exec/graph/lifetimes.h"
#include "runtime/exec/providers/provider_schemas.h"
#include "runtime/show/published_plan.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/compile.h"
#include "tools/driver/compile/encryption_facts.h"
#include "tools/driver/compile/template_compiler.h"
#include "tools/driver/review/review.h"
#include "tools/driver/review/review_graph.h"
#include "tools/driver/run/planned_variables.h"
#include "tools/driver/run/run.h"

namespace pravo::driver {

namespace {

using DeclarationKey = std::pair<uint32_t, uint32_t>;
using LifetimesByDeclaration = std::map<DeclarationKey, std::vector<std::string>>;

DeclarationKey declaration_key(SourceRange range) { return {range.file.index, range.begin}; }

std::string review_location(const SourceManager& sources, SourceRange range) {
  if (!range.valid()) return {};
  const LineColumn position = sources.position(range.file, range.begin);
  return runtime::visible_line(fmt::format("{}:{}:{}", sources.name(range.file), position.line, position.column));
}

std::string operation_list(const runtime::OperationGraph& graph, const std::vector<uint32_t>& operations) {
  constexpr size_t kMostNames = 5;
  std::string out;
  for (size_t i = 0; i < std::min(operations.size(), kMostNames); ++i) {
    const runtime::OperationNode& node = graph.nodes[operations[i]];
    out += fmt::format("{}`{} {}`", i > 0 ? ", " : "", runtime::operation_kind_text(node.kind), node.address);
  }
  if (operations.size() > kMostNames) out += fmt::format(" and {} more", operations.size() - kMostNames);
  return out;
}

// Has an entry for each ephemeral resource. The calls of a module share it.
LifetimesByDeclaration ephemeral_lifetimes(const runtime::RunContext& context, provider::Registry& providers,
                                           const runtime::Plan& plan) {
  const passes::DependencyGraph& dependencies = context.order->graph;
  std::map<std::string, DeclarationKey> declarations;
  LifetimesByDeclaration out;
  for (passes::NodeIndex n = 0; n < dependencies.size(); ++n) {
    if (!dependencies[n].is_resource() || dependencies.info(n).mode != ResourceMode::Ephemeral) continue;
    out[declarations[dependencies.address(n)] = declaration_key(dependencies.info(n).range)];
  }
  if (out.empty()) return out;
  if (!plan.errored) {
    const runtime::OperationGraph graph = runtime::applying_graph(context, providers, plan);
    for (const runtime::Lifetime& lifetime : runtime::lifetimes(graph)) {
      const auto declaration = declarations.find(lifetime.address);
      if (declaration == declarations.end() || lifetime.first.empty()) continue;
      const std::string first = operation_list(graph, lifetime.first);
      const std::string span =
          lifetime.first == lifetime.last
              ? "open only during " + first
              : fmt::format("opened before {}, and closed after {}", first, operation_list(graph, lifetime.last));
      out[declaration->second].push_back(runtime::visible_line(
          runtime::without_keys(fmt::format("`{}` is {}.", lifetime.address, span), plan.review.redactions.keys)));
    }
  }
  for (auto& [declaration, sentences] : out)
    if (sentences.empty())
      sentences.emplace_back(plan.errored ? "This plan cannot be applied." : "No operation of this plan needs it.");
  return out;
}

std::vector<std::string> secret_lifetime(const passes::Secret& secret, const LifetimesByDeclaration& lifetimes,
                                         const Review& review) {
  auto reaches = [&](passes::PlaceKind kind) {
    return std::ranges::count(secret.places, kind, &passes::SecretPlace::kind) > 0;
  };
  if (secret.mark == MarkSet::Ephemeral && reaches(passes::PlaceKind::Recorded))
    return {"A `store` block keeps it in the state, and it stays in older states."};
  if (const auto found = lifetimes.find(declaration_key(secret.range)); found != lifetimes.end()) {
    std::vector<std::string> sentences = found->second;
    sentences.emplace_back("It is never stored.");
    return sentences;
  }
  if (secret.mark == MarkSet::Ephemeral) return {"It is in memory for one run, and never stored."};
  std::vector<std::string> sentences;
  if (reaches(passes::PlaceKind::Recorded))
    sentences.emplace_back(
        "It is stored in plans and in the state while its destinations exist, and stays in older states.");
  else if (!review.specification && secret.name.starts_with("var."))
    sentences.emplace_back("Saved plans store the values of root variables. No stored argument or output receives it.");
  else
    sentences.emplace_back(
        "If it is an attribute, it is stored as long as its resource. No stored argument or output receives it.");
  if (reaches(passes::PlaceKind::Removed)) sentences.emplace_back("Its declassified values are not tracked.");
  return sentences;
}

void add_review_secrets(Review& review, Compilation& compilation, const LifetimesByDeclaration& lifetimes) {
  using RouteKey = std::tuple<std::string, DeclarationKey, std::string, DeclarationKey>;
  auto key = [](const passes::Secret& secret, const passes::SecretPlace& place) {
    return RouteKey(secret.name, declaration_key(secret.range), place.name, declaration_key(place.range));
  };
  auto step = [&](SourceRange range, std::string_view message) {
    return ReviewStep{review_location(compilation.sources, range), runtime::visible_line(message)};
  };
  std::map<RouteKey, std::vector<ReviewStep>> paths;
  const passes::Proof proof = passes::prove_with_paths(
      *compilation.program, compilation.facts->marks, compilation.schemas, compilation.diags,
      key_recipients(compilation),
      [&](const passes::Secret& secret, const passes::SecretPlace& place, const std::vector<TraceStep>& trace) {
        std::vector<ReviewStep> path;
        path.reserve(trace.size() + 1);
        for (const TraceStep& traced : trace) path.push_back(step(traced.range, traced.message));
        path.push_back(step(place.range, "into " + place.name));
        paths.emplace(key(secret, place), std::move(path));
      });
  review.all_paths = proof.complete;
  for (const passes::Secret& secret : proof.secrets) {
    ReviewSecret& out = review.secrets.emplace_back();
    out.name = runtime::visible_line(secret.name);
    out.location = review_location(compilation.sources, secret.range);
    out.ephemeral = secret.mark == MarkSet::Ephemeral;
    out.lifetime = secret_lifetime(secret, lifetimes, review);
    for (const passes::SecretPlace& place : secret.places)
      out.destinations.push_back({passes::place_kind_text(place.kind), runtime::visible_line(place.name),
                                  runtime::visible_line(place.trusted), paths[key(secret, place)]});
  }
}

}  // namespace

void add_review_sources(Review& review, const runtime::PublishedPlan& published, provider::Registry& providers) {
  const runtime::Plan& plan = published.whole();
  // The run has failed before it could plan anything.
  if (plan.source_digest.empty()) return;
  const std::unique_ptr<SchemaSource> schemas = runtime::live_schemas(providers);
  CompileOptions options;
  options.schemas = schemas.get();
  options.tags = plan.tags;
  options.saved_plan = &plan;
  options.read_variables = false;
  options.lenient = true;
  const std::unique_ptr<Compilation> compilation = load_sources(options);
  const bool same = compilation->configuration->readable() && source_digest(*compilation) == plan.source_digest;
  if (same) compile_loaded(*compilation, options);
  if (!same || !compilation->facts || compilation->diags.has_errors()) {
    review.missing_sources =
        fmt::format("the paths of secrets are omitted and the graph has only the dependencies in the state, because {}",
                    same ? "the configuration has errors here; run `pravoc check`"
                         : "the working directory does not have the planned configuration");
    review.nodes = review_graph(plan, {});
    return;
  }
  TemplateCompiler templates;
  runtime::RunContext context = make_context(*compilation, plan.workspace, {});
  context.compiler = &templates;
  use_planned_variables(plan, *compilation, context);
  review.nodes = review_graph(plan, runtime::configuration_graph(*context.order));
  add_review_secrets(review, *compilation, ephemeral_lifetimes(context, providers, plan));
}

}  // namespace pravo::driver
