#include "tools/driver/editor/terraform/facts.h"

#include <algorithm>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

#include <fmt/format.h>
#include <llvm/ADT/DenseMap.h>
#include <re2/re2.h>

#include "ir/program/object_reads.h"
#include "ir/program/walk.h"
#include "passes/trace/mark_explain.h"
#include "tools/driver/check/schemas.h"
#include "tools/driver/compile/assumed_schemas.h"
#include "tools/driver/compile/compile.h"
#include "tools/driver/editor/known_schemas.h"
#include "tools/driver/editor/terraform/linked_roots.h"
#include "tools/driver/editor/terraform/root_values.h"

namespace pravo::driver::editor::terraform {

namespace {

// Each root costs a compilation, and each chain of calls a substitution.
constexpr size_t kMaxRoots = 12;
constexpr size_t kMaxRootsWhileTyping = 4;
constexpr size_t kMaxCallChains = 64;
constexpr size_t kMaxOrigins = 8;

template <class T>
void add_origin(std::vector<T>& list, T entry) {
  if (list.size() < kMaxOrigins && std::ranges::count(list, entry) == 0) list.push_back(std::move(entry));
}

// These have the range of an operand without being its value.
bool borrows_range(OpKind kind) {
  return kind == OpKind::Yield || kind == OpKind::ExpandCount || kind == OpKind::ExpandForEach || kind == OpKind::Use ||
         kind == OpKind::Condition || kind == OpKind::ModuleInstance || kind == OpKind::ModuleOut;
}

// Most attributes of a whole object are unknown, or even missing without a schema.
InstId shown_value(const ModuleBody& body, InstId id) {
  const OpKind kind = body.inst(id).kind;
  const bool has_none =
      kind == OpKind::Provider || kind == OpKind::Check || (borrows_range(kind) && kind != OpKind::ModuleOut);
  return has_none || held_objects(body, id).resource != nullptr ? InstId() : id;
}

InstId expansion_of_block(const ModuleBody& body, InstId id) {
  const auto call = std::ranges::find(body.calls, id, &ModuleCallInfo::object);
  const ResourceInfo* resource = held_objects(body, id).resource;
  return call != body.calls.end() ? call->expand : resource != nullptr ? resource->expand : InstId();
}

// Of the block whose instances evaluate the expression. Empty if there is none.
Span header_around(const Document& document, Span expression) {
  const Item* block = tfindex::item_at(document.items, expression.begin);
  const Item* part = block != nullptr ? tfindex::item_at(block->items, expression.begin) : nullptr;
  return part == nullptr || part->name.text == "count" || part->name.text == "for_each" ||
                 part->argument("enabled") != nullptr
             ? Span()
             : block->header;
}

// The expression inside parentheses or `"${...}"`, which have no instruction of their own.
std::optional<Span> unwrapped(const Document& document, Span span) {
  const std::string_view text = document.text(span);
  const uint32_t open = text.starts_with('(') && text.ends_with(')') ? 1 : 3;
  if (open == 3 && !(text.starts_with("\"${") && text.ends_with("}\""))) return std::nullopt;
  const size_t first = text.find_first_not_of(" \t\r\n", open);
  const size_t last = text.find_last_not_of(" \t\r\n", text.size() - (open == 1 ? 2 : 3));
  if (first > last) return std::nullopt;
  return Span{span.begin + static_cast<uint32_t>(first), span.begin + static_cast<uint32_t>(last) + 1};
}

// `part` is given the index and the type of each element or attribute, and returns its new type.
template <class Part>
Type with_parts(const Type& type, const Part& part) {
  // Types share their parts, so a walk can take far longer than the source suggests.
  constexpr uint32_t kMaxWeight = 100'000;
  if (type.is_dynamic() || type.is_primitive()) return type;
  if (type.node()->weight > kMaxWeight) return {};
  if (type.kind() == TypeKind::List) return Type::list(part(0, type.element()));
  if (type.kind() == TypeKind::Set) return Type::set(part(0, type.element()));
  if (type.kind() == TypeKind::Map) return Type::map(part(0, type.element()));
  std::vector<Type> parts;
  parts.reserve(type.elements().size());
  for (const Type& element : type.elements()) parts.push_back(part(parts.size(), element));
  return type.kind() == TypeKind::Tuple ? Type::tuple(std::move(parts)) : Type::object(type.keys(), std::move(parts));
}

Type without_marked_names(const Type& type, passes::MarkTrees& trees, MarkTreeId tree, const Names& names) {
  if (!trees.has(tree, MarkSet::Both)) return type;
  if (trees.has_own(tree, MarkSet::Both)) return without_attribute_names(type);
  return with_parts(type, [&](size_t index, const Type& part) {
    if (type.is_collection()) return without_marked_names(part, trees, trees.any_child(tree), names);
    const auto key = type.kind() == TypeKind::Tuple ? std::optional(passes::index_key(index))
                                                    : passes::known_key(names, type.keys()[index]);
    return without_marked_names(part, trees, key ? trees.child(tree, *key) : trees[tree].each, names);
  });
}

// The path ends at the first value that has either mark, since the keys below it are data.
passes::Demand without_marked_keys(passes::Demand place, passes::MarkTrees& trees, MarkTreeId tree) {
  size_t length = 0;
  for (; length < place.path.size() && !trees.has_own(tree, MarkSet::Both); ++length) {
    const auto& key = place.path[length];
    tree = key ? trees.child(tree, *key) : trees[tree].each;
  }
  place.path.resize(length);
  return place;
}

}  // namespace

Type without_attribute_names(const Type& type) {
  if (type.kind() == TypeKind::Object) return {};
  return with_parts(type, [](size_t, const Type& part) { return without_attribute_names(part); });
}

struct Facts::Found {
  ModuleId module;
  InstId inst;
};

// Kept in its snapshot, so that the queries of many keystrokes share it.
class Facts::Root {
 public:
  explicit Root(const Snapshot& compiled) : snapshot(&compiled) {
    index_ranges();
    Compilation& compilation = *snapshot->compilation;
    // The marks were inferred with these.
    if (compilation.schemas != nullptr)
      schemas = with_builtin_schemas(*compilation.schemas, compilation, snapshot->root);
    if (compilation.facts) explainer.emplace(program(), compilation.facts->marks, schemas.get());
  }

  const Program& program() const { return *snapshot->compilation->program; }
  passes::MarkFacts& marks() const { return snapshot->compilation->facts->marks; }

  std::optional<Found> find(SourceRange range) const {
    const auto at = by_range_.find(key(range));
    return at == by_range_.end() ? std::nullopt : std::optional(at->second);
  }

  // The chains of calls that lead from the root to a module.
  const std::vector<passes::ContextId>& chains(ModuleId module) {
    auto [at, fresh] = chains_.try_emplace(module.index);
    if (!fresh) return at->second;
    std::vector<passes::ContextId> result;
    for (const auto& [caller, call] : marks().modules[module].callers)
      for (const passes::ContextId outer : chains(caller))
        if (result.size() < kMaxCallChains) result.push_back(explainer->context(outer, caller, call));
    if (result.empty()) result.push_back(passes::kAnyCall);
    return at->second = std::move(result);
  }

  MarkTreeId tree(passes::ContextId chain, Found value) {
    return explainer->concrete(chain, marks().at(value.module, value.inst));
  }

  const std::vector<passes::SecretSource>& sources(passes::ContextId chain, Found value, MarkSet mark) {
    const SourcesKey wanted{chain, value.module.index, value.inst.index, mark};
    if (const auto known = sources_.find(wanted); known != sources_.end()) return known->second;
    return sources_[wanted] =
               explainer->sources(chain, value.module, value.inst, passes::Demand::anywhere(), mark, kMaxOrigins);
  }

  const RootValues& values() { return values_ ? *values_ : values_.emplace(*snapshot, schemas.get()); }

  const Snapshot* snapshot;
  std::unique_ptr<SchemaSource> schemas;
  std::optional<passes::Explainer> explainer;

 private:
  using SourcesKey = std::tuple<passes::ContextId, uint32_t, uint32_t, MarkSet>;
  using Key = std::pair<uint32_t, uint64_t>;
  static Key key(SourceRange range) { return {range.file.index, uint64_t{range.begin} << 32 | range.end}; }

  void index_ranges() {
    for (uint32_t m = 0; m < program().bodies.size(); ++m) {
      const ModuleBody& body = *program().bodies[m];
      auto add = [&](SourceRange range, InstId inst) {
        if (range.valid() && inst.valid()) by_range_.try_emplace(key(range), Found{ModuleId(m), inst});
      };
      for (const OperandUse& use : body.operand_uses) add(use.range, InstId(body.operand_pool[use.operand]));
      for (const ModuleCallInfo& call : body.calls) add(call.range, call.object);
      for (uint32_t i = 0; i < body.ranges.size(); ++i)
        if (!borrows_range(body.inst(InstId(i)).kind)) add(body.ranges[i], InstId(i));
    }
  }

  std::optional<RootValues> values_;
  llvm::DenseMap<Key, Found> by_range_;
  std::map<uint32_t, std::vector<passes::ContextId>> chains_;
  std::map<SourcesKey, std::vector<passes::SecretSource>> sources_;
};

Facts::Facts(Project& project, std::string path, Freshness freshness)
    : project_(project),
      path_(std::move(path)),
      freshness_(freshness),
      links_(std::make_unique<LinkedRoots>(project.workspace())) {}
Facts::~Facts() = default;

const std::vector<std::string>& Facts::directories() {
  if (directories_) return *directories_;
  const Module& owner = project_.owner(project_.document(path_));
  directories_.emplace();
  // A linked file also belongs to the roots of other modules.
  const auto own = std::ranges::min_element(
      owner.files, {}, [&](const auto& file) { return std::ranges::count(owner.links, file->path); });
  if (own != owner.files.end()) *directories_ = project_.workspace().roots_of((*own)->path);
  const size_t limit = freshness_ == Freshness::Current ? kMaxRoots : kMaxRootsWhileTyping;
  has_more_roots_ = directories_->size() > limit;
  if (!has_more_roots_) return *directories_;
  // Production matters most, and comes late in the alphabet.
  static const RE2 kProduction("(^|[^a-z])(prd|prod|production)([^a-z]|$)");
  std::stable_partition(directories_->begin(), directories_->end(), [&](const std::string& path) {
    return RE2::PartialMatch(project_.relative(path), kProduction);
  });
  directories_->resize(limit);
  std::ranges::sort(*directories_);
  return *directories_;
}

// Null if it has no program.
Facts::Root* Facts::root(size_t index) {
  while (snapshots_.size() <= index)
    snapshots_.push_back(project_.workspace().snapshot(directories()[snapshots_.size()], freshness_));
  const Snapshot* snapshot = snapshots_[index].get();
  if (snapshot == nullptr || !snapshot->compilation->program) return nullptr;
  if (!snapshot->query_cache.has_value()) snapshot->query_cache = std::make_shared<Root>(*snapshot);
  return std::any_cast<std::shared_ptr<Root>&>(snapshot->query_cache).get();
}

// Nothing if the span was edited after the root was compiled. An invalid range if the root lacks the file.
std::optional<SourceRange> Facts::compiled_range(const Root& compiled, const Document& document, Span span) {
  const std::optional<FileId> file = compiled.snapshot->find(document.path);
  if (!file) return SourceRange();
  const uint32_t shift = document.inserted.end - document.inserted.begin;
  const auto original = [&](uint32_t offset) { return offset >= document.inserted.end ? offset - shift : offset; };
  const auto [at, fresh] = differences_.try_emplace({&compiled, *file});
  if (fresh && freshness_ == Freshness::Recent) {
    const std::string_view now = project_.document(document.path).text();
    if (const std::string_view then = compiled.snapshot->compilation->sources.text(*file); now != then)
      at->second.emplace(now, then);
  }
  const SourceRange range{*file, original(span.begin), original(span.end)};
  return at->second ? at->second->moved(*file, range.begin, range.end) : range;
}

std::optional<Facts::Found> Facts::find(const Root& compiled, const Document& document, Span span) {
  for (std::optional<Span> at = span; at; at = unwrapped(document, *at))
    if (const std::optional<SourceRange> range = compiled_range(compiled, document, *at); range && range->valid())
      if (const std::optional<Found> found = compiled.find(*range)) return found;
  return std::nullopt;
}

const ProviderSchema* Facts::provider(const std::string& address, const std::string& constraints) {
  if (schemas_.empty()) {
    for (const std::string& directory : directories()) schemas_.push_back(root_schemas(directory, Environment()));
    // A module may have been initialised on its own.
    schemas_.push_back(root_schemas(project_.owner(project_.document(path_)).directory, Environment()));
  }
  for (const auto& source : schemas_)
    if (source->find(address) != nullptr) return provider_schema_for_queries(source.get(), address);
  return provider_schema_for_queries(nullptr, address, release(address, constraints));
}

const ReleaseChoice& Facts::release(const std::string& address, const std::string& constraints) {
  const auto [known, fresh] = releases_.try_emplace({address, constraints});
  if (fresh) known->second = release_choice(directories(), address, constraints);
  return known->second;
}

Type Facts::type(const Document& document, Span span) {
  Root* first = directories().empty() ? nullptr : root(0);
  const auto value = first ? find(*first, document, span) : std::nullopt;
  if (!value) return {};
  const TypeId id = first->program().body(value->module).inst(value->inst).type;
  Type result = id.valid() ? first->program().type(id) : Type();
  if (!first->explainer) return without_attribute_names(result);
  for (size_t i = 0; i < directories().size() && !result.is_dynamic() && !result.is_primitive(); ++i) {
    Root* compiled = root(i);
    const auto same = compiled && compiled->explainer ? find(*compiled, document, span) : std::nullopt;
    if (!same) continue;
    for (const passes::ContextId chain : compiled->chains(same->module))
      result = without_marked_names(result, compiled->marks().trees, compiled->tree(chain, *same),
                                    compiled->snapshot->compilation->names);
  }
  return result;
}

ValueMarks Facts::marks(const Document& document, Span span) {
  ValueMarks result;
  for (size_t i = 0; i < directories().size(); ++i) {
    Root* compiled = root(i);
    const auto value = compiled && compiled->explainer ? find(*compiled, document, span) : std::nullopt;
    result.pending |= !value && compiled != nullptr && !compiled_range(*compiled, document, span);
    if (!value) continue;
    for (const passes::ContextId chain : compiled->chains(value->module)) {
      const passes::MarkNode& node = compiled->marks().trees[compiled->tree(chain, *value)];
      result.whole |= node.whole;
      result.anywhere |= node.deep;
    }
  }
  return result;
}

MarkOrigins Facts::origins(const Document& document, Span span, MarkSet mark) {
  MarkOrigins result;
  for (size_t i = 0; i < directories().size(); ++i) {
    Root* compiled = root(i);
    const auto value = compiled && compiled->explainer ? find(*compiled, document, span) : std::nullopt;
    if (!value) continue;
    const Compilation& compilation = *compiled->snapshot->compilation;
    for (const passes::ContextId chain : compiled->chains(value->module)) {
      const MarkTreeId tree = compiled->tree(chain, *value);
      if (!compiled->marks().trees.has(tree, mark)) continue;
      for (const passes::Demand& part : passes::find_places(compiled->marks().trees, tree, mark, kMaxOrigins))
        if (const passes::Demand shown = without_marked_keys(part, compiled->marks().trees, tree); !shown.path.empty())
          add_origin(result.parts, passes::place_text(shown, compilation.names));
      for (const passes::SecretSource& source : compiled->sources(chain, *value, mark)) {
        const SourceRange range =
            source.trace.empty() ? compiled->program().body(source.module).range(source.inst) : source.trace[0].range;
        if (!range.valid()) continue;
        add_origin(result.sources,
                   {source.name, fmt::format("{}:{}", project_.relative(compiled->snapshot->path(range.file)),
                                             compilation.sources.position(range.file, range.begin).line)});
      }
    }
  }
  return result;
}

ValueTable Facts::values(const Document& document, Span span, std::string_view name) {
  return std::move(evaluate(document, {&span, 1}, name, shown_value).front());
}

std::vector<ValueTable> Facts::counts(const Document& document, std::span<const Span> headers) {
  return evaluate(document, headers, "", expansion_of_block);
}

const Module* Facts::state_writer(const Document& document, Span header) {
  const auto [at, is_new] = writers_.try_emplace({&document, header.begin});
  Root* first = !is_new || directories().empty() ? nullptr : root(0);
  const std::optional<Found> found = first != nullptr ? find(*first, document, header) : std::nullopt;
  if (const ResourceInfo* reader =
          found ? held_objects(first->program().body(found->module), found->inst).resource : nullptr)
    if (const std::string writer = first->values().writer_of(found->module, reader->inst, project_, *links_);
        !writer.empty())
      at->second = &project_.module(writer);
  return at->second;
}

std::vector<ValueTable> Facts::evaluate(const Document& document, std::span<const Span> spans, std::string_view name,
                                        InstId (*subject)(const ModuleBody&, InstId)) {
  std::vector<ValueTable> out(spans.size());
  for (size_t i = 0; i < directories().size() && !spans.empty(); ++i) {
    Root* compiled = root(i);
    if (compiled == nullptr) continue;
    if (compiled->snapshot->is_outdated) return std::vector<ValueTable>(spans.size());
    std::vector<ValueQuestion> questions;
    for (size_t n = 0; n < spans.size(); ++n)
      if (const std::optional<Found> found = find(*compiled, document, spans[n]))
        if (const InstId id = subject(compiled->program().body(found->module), found->inst); id.valid()) {
          const std::optional<Found> block = find(*compiled, document, header_around(document, spans[n]));
          questions.push_back(
              {found->module, id,
               block ? expansion_of_block(compiled->program().body(block->module), block->inst) : InstId(), name,
               &out[n]});
          out[n].is_complete &= !has_more_roots_;
        }
    if (questions.empty()) continue;
    compiled->values().answer(questions, directories().size() > 1 ? project_.relative(directories()[i]) : "", project_,
                              freshness_ == Freshness::Current ? links_.get() : nullptr);
  }
  return out;
}

}  // namespace pravo::driver::editor::terraform
