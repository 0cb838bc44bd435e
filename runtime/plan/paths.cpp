// Rules about parts of objects: what is ignored, what forces a replacement.
#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "ir/base/sizes.h"
#include "runtime/plan/rules.h"

namespace pravo::runtime {

const Value* follow_path(const Value& value, std::span<const PathStep> path) {
  const Value* at = &value;
  for (const PathStep& step : path) {
    if (!at->is_compound()) return nullptr;
    bool keyed = at->is_keyed();
    if (step.kind == PathStep::Kind::Index) {
      if (keyed || at->kind() == ValueKind::Set || step.index >= at->length()) return nullptr;
      at = &at->element(to_size(step.index));
      continue;
    }
    if (!keyed) return nullptr;
    at = at->find(step.name.view());
    if (at == nullptr) return nullptr;
  }
  return at;
}

namespace {

// An element that was added or removed against the will of the configuration stays so. Either map may be null.
Value keep_prior_element(const Value& prior, const Value& config, const Str& key) {
  const Type element = config.type().element();
  const Value* kept = prior.is_compound() ? prior.find(key.view()) : nullptr;
  if (kept != nullptr ? !(kept->type() == element) : config.is_null()) return config;
  std::vector<std::pair<Str, Value>> entries;
  for (size_t i = 0; !config.is_null() && i < config.length(); ++i)
    if (!(config.key(i) == key)) entries.emplace_back(config.key(i), config.element(i));
  if (kept != nullptr) entries.emplace_back(key, *kept);
  return Value::map(element, std::move(entries));
}

// To Terraform, a final `["key"]` selects only in a map, and otherwise stands for the whole value before it. That holds
// if the other steps are spelt as their types require: `.name` in an object, and `["key"]` in a map.
std::span<const PathStep> ignored_part(const Value& config, std::span<const PathStep> path) {
  if (path.empty() || path.back().kind != PathStep::Kind::Key) return path;
  const std::span<const PathStep> parent = path.first(path.size() - 1);
  const Value* at = &config;
  for (const PathStep& step : parent) {
    if ((step.kind == PathStep::Kind::Key) != at->has_type(TypeKind::Map)) return path;
    at = follow_path(*at, {&step, 1});
    if (at == nullptr) return path;
  }
  return at->has_type(TypeKind::Map) ? path : parent;
}

// `config` with what is at `path` taken from `prior`. Only maps gain or lose elements by that.
Value keep_prior(const Value& prior, const Value& config, std::span<const PathStep> path) {
  if (path.empty()) return prior;
  const PathStep& step = path.front();
  if (path.size() == 1 && step.kind != PathStep::Kind::Index && config.has_type(TypeKind::Map) &&
      !config.is_unknown() && prior.has_type(TypeKind::Map))
    return keep_prior_element(prior, config, step.name);
  if (!prior.is_compound() || !config.is_compound()) return config;
  std::span<const PathStep> rest = path.subspan(1);
  if (step.kind == PathStep::Kind::Index) {
    bool sequence = config.kind() == ValueKind::List || config.kind() == ValueKind::Tuple;
    if (!sequence || step.index >= config.length() || step.index >= prior.length() || prior.kind() == ValueKind::Set)
      return config;
    std::vector<Value> values(config.elements().begin(), config.elements().end());
    values[to_size(step.index)] = keep_prior(prior.element(to_size(step.index)), values[to_size(step.index)], rest);
    if (config.kind() == ValueKind::Tuple) return Value::tuple(std::move(values));
    Type element = config.type().element();
    if (!(values[to_size(step.index)].type() == element)) return config;
    return Value::list(element, std::move(values));
  }
  bool keyed = config.is_keyed();
  if (!keyed || !prior.is_keyed()) return config;
  const Value* p = prior.find(step.name.view());
  const Value* c = config.find(step.name.view());
  bool map = config.kind() == ValueKind::Map;
  if (p == nullptr || c == nullptr) return config;
  std::vector<Value> values(config.elements().begin(), config.elements().end());
  size_t at = config.keys().find(step.name.view());
  values[at] = keep_prior(*p, *c, rest);
  if (!map) return Value::object(config.keys(), std::move(values));
  if (!(values[at].type() == config.type().element())) return config;
  return Value::map(config.type().element(), config.keys(), std::move(values));
}

// Whether `path` leads into an unknown value, which may turn out to have anything there. No path leads into a set.
bool leads_into_unknown(const Value& value, std::span<const PathStep> path) {
  const Value* at = &value;
  for (const PathStep& step : path) {
    if (at->is_unknown()) return !at->has_type(TypeKind::Set);
    at = follow_path(*at, {&step, 1});
    if (at == nullptr) break;
  }
  return false;
}

using AttributeTest = bool (*)(const SchemaAttribute&);

// Whether a path ends at, or passes through, an attribute that satisfies `test`.
bool passes_through(const SchemaBlock& schema, std::span<const PathStep> path, AttributeTest test) {
  const SchemaBlock* block = &schema;
  NestingMode nesting = NestingMode::Single;
  for (const PathStep& step : path) {
    // Blocks with values of any type form an object, whose keys are attribute steps too.
    if (std::exchange(nesting, NestingMode::Single) == NestingMode::Map) continue;
    if (step.kind != PathStep::Kind::Attribute || block == nullptr) continue;
    if (const SchemaAttribute* attribute = block->attribute(step.name.view())) {
      if (test(*attribute)) return true;
      block = attribute->nested == nullptr ? nullptr : &attribute->nested->block;
      if (block != nullptr) nesting = attribute->nested->nesting;
    } else {
      const SchemaNestedBlock* nested = block->block(step.name.view());
      block = nested == nullptr ? nullptr : &nested->block;
      if (block != nullptr) nesting = nested->nesting;
    }
  }
  return false;
}

Value without_attributes(const SchemaBlock& schema, const Value& value, AttributeTest test) {
  return value.transform([&](std::span<const PathStep> path, const Value& part) {
    return passes_through(schema, path, test) ? Value::null(part.type()) : part;
  });
}

}  // namespace

bool is_edited(const Value& prior, const Value& config) {
  if (config.is_null() || config.equals_raw(prior)) return false;
  if (config.kind() != ValueKind::Object || prior.kind() != ValueKind::Object || config.length() != prior.length())
    return true;
  for (size_t i = 0; i < config.length(); ++i)
    if (!(config.key(i) == prior.key(i)) || is_edited(prior.element(i), config.element(i))) return true;
  return false;
}

Value without_write_only(const SchemaBlock& schema, const Value& value) {
  if (!schema.any_write_only) return value;
  return without_attributes(schema, value, [](const SchemaAttribute& attribute) { return attribute.write_only; });
}

Value ignore_changes(const Value& prior, const Value& config, std::span<const Path> paths) {
  if (prior.is_null() || config.is_null()) return config;
  Value out = config;
  for (const Path& path : paths) out = keep_prior(prior, out, ignored_part(config, path));
  return out;
}

std::span<const PathStep> ignored_by_accident(const Value& prior, const Value& config, std::span<const Path> paths) {
  for (const Path& path : paths) {
    const std::span<const PathStep> part = ignored_part(config, path);
    if (part.size() == path.size()) continue;
    Value as_named = config.without_deep_marks();
    // Without an object, every known scalar is taken for edited.
    const Value before = !prior.is_null()
                             ? prior.without_deep_marks()
                             : as_named.transform([](std::span<const PathStep> /*path*/, const Value& value) {
                                 return value.is_scalar() ? Value::null(value.type()) : value;
                               });
    for (const Path& named : paths) as_named = keep_prior(before, as_named, named);
    const Value* kept = follow_path(before, part);
    const Value* wanted = follow_path(as_named, part);
    if (kept != nullptr && wanted != nullptr && is_edited(*kept, *wanted)) return part;
  }
  return {};
}

Value ignore_all_changes(const SchemaBlock& schema, const Value& prior) {
  return without_attributes(schema, prior, [](const SchemaAttribute& attribute) { return attribute.computed_only(); });
}

std::vector<Path> effective_replace_paths(const SchemaBlock& schema, std::span<const Path> requires_replace,
                                          const Value& prior, const Value& planned, std::vector<std::string>& faults) {
  std::vector<Path> out;
  if (prior.is_null()) return out;
  for (const Path& path : requires_replace) {
    if (leads_into_unknown(planned, path) ||
        passes_through(schema, path, [](const SchemaAttribute& attribute) { return attribute.write_only; })) {
      out.push_back(path);
      continue;
    }
    const Value* before = follow_path(prior, path);
    const Value* after = follow_path(planned, path);
    if (before == nullptr && after == nullptr) {
      faults.push_back(
          fmt::format("`{}` is reported to force replacement, but the object has no such path", path_to_string(path)));
      continue;
    }
    // What is not there is as good as null, of whatever type.
    auto is_none = [](const Value* part) { return part == nullptr || part->is_null(); };
    const bool same = is_none(before) || is_none(after)
                          ? is_none(before) && is_none(after)
                          : before->is_wholly_known() && after->is_wholly_known() && before->equals_raw(*after);
    if (!same) out.push_back(path);
  }
  return out;
}

}  // namespace pravo::runtime
