#include "frontend/cue/spec/ignored_changes.h"

#include <charconv>

#include "frontend/cue/eval/fields.h"
#include "frontend/cue/eval/schedule.h"
#include "frontend/cue/eval/term.h"
#include "frontend/cue/spec/arguments.h"
#include "frontend/cue/spec/objects.h"
#include "frontend/cue/spec/origins.h"
#include "ir/base/sizes.h"
#include "ir/diagnostics/cue_eval.h"
#include "ir/program/cue_addresses.h"

namespace pravo::cue {

namespace {

// `tags.Name`, `rule[0].port`, `tags."a b"`
std::optional<Path> parse_attribute_path(std::string_view text) {
  const std::optional<std::string> normal = normalize_cue_path(text);
  if (!normal) return std::nullopt;
  Path path;
  for (std::string_view rest = *normal; !rest.empty();) {
    if (rest.starts_with('.')) rest.remove_prefix(1);
    if (rest.starts_with('"')) {
      const std::optional<std::string> key = take_cue_string(rest);
      if (!key) return std::nullopt;
      path.push_back(PathStep::attribute(Str(*key)));
      continue;
    }
    const size_t end = rest.starts_with('[') ? rest.find(']') + 1 : std::min(rest.find_first_of(".["), rest.size());
    uint64_t index = 0;
    std::from_chars(rest.data() + 1, rest.data() + end, index);
    path.push_back(rest.starts_with('[') ? PathStep::at(index) : PathStep::attribute(Str(rest.substr(0, end))));
    rest.remove_prefix(end);
  }
  return path;
}

// Nothing if no value of the type has that part.
std::optional<Type> type_of_part(const Type& type, const PathStep& step) {
  if (type.is_dynamic()) return type;
  const bool is_index = step.kind == PathStep::Kind::Index;
  if (type.kind() == (is_index ? TypeKind::List : TypeKind::Map)) return type.element();
  if (type.kind() != (is_index ? TypeKind::Tuple : TypeKind::Object)) return std::nullopt;
  const size_t position = is_index ? to_size(step.index) : type.find(step.name.view());
  return position < type.elements().size() ? std::optional(type.elements()[position]) : std::nullopt;
}

std::string help_for_step(const Type& type, std::span<const PathStep> before, const PathStep& step) {
  const std::string parent = before.empty() ? "" : path_to_string(before).substr(1);
  if (type.kind() == TypeKind::List) return fmt::format("name an element, as in `{}[0].{}`", parent, step.name.view());
  if (type.kind() == TypeKind::Set) return fmt::format("the elements of a set have no key; ignore all of `{}`", parent);
  if (type.kind() != TypeKind::Object || step.kind == PathStep::Kind::Index)
    return fmt::format("`{}` is of type {}", parent, type.friendly_name());
  std::vector<std::string_view> names;
  for (const Str& key : type.keys().all()) names.push_back(key.view());
  const std::string_view closest = closest_name(step.name.view(), names);
  return closest.empty() ? "" : fmt::format("did you mean `{}`?", closest);
}

Path path_in_object(Context& cx, const Vertex& place) {
  Path path = place.parent->is_object ? Path() : path_in_object(cx, *place.parent);
  path.push_back(place.label.is_index() ? PathStep::at(place.label.id)
                                        : PathStep::attribute(Str(cx.syntax.name(place.label))));
  return path;
}

// An object does not keep its settings and its write-only arguments.
bool is_stored(std::string_view name, const SchemaBlock* schema) {
  const SchemaAttribute* attribute = schema != nullptr ? schema->attribute(name) : nullptr;
  return !name.starts_with('$') && (attribute == nullptr || !attribute->write_only);
}

}  // namespace

IgnoredPath check_ignored_path(std::string_view text, const SchemaBlock* schema) {
  if (text == "*" || (text == "all" && (schema == nullptr || schema->keys.find(text) == KeySet::npos)))
    return {{}, true, {}};
  std::optional<Path> path = parse_attribute_path(text);
  if (!path) return {{}, false, R"(write a path such as `tags.Name` or `rule[0].port`, or "*" for all arguments)"};
  Type type = schema != nullptr ? schema->type : Type();
  for (size_t i = 0; i < path->size(); ++i) {
    const std::optional<Type> part = type_of_part(type, (*path)[i]);
    if (!part) return {{}, false, help_for_step(type, {path->data(), i}, (*path)[i])};
    type = *part;
  }
  return {std::move(*path), true, {}};
}

IgnoredArguments::IgnoredArguments(Context& cx) : cx_(cx) {
  cx.kept_value = [this](Vertex& place, const Vertex& reader, SourceRange range, bool as_whole) {
    return kept_value(place, reader, range, as_whole);
  };
}

Vertex* IgnoredArguments::ready(Vertex* place) {
  if (place == nullptr) return nullptr;
  Vertex* value = place->state != Vertex::State::Running ? settled(cx_, *place) : nullptr;
  if (may_grow(*place)) ++unfinished_;
  return value;
}

void IgnoredArguments::add_entries(Vertex& holder, std::vector<std::string_view>& entries) {
  if (may_grow(holder)) ++unfinished_;
  Vertex* lifecycle = ready(setting_of(cx_, holder, "$lifecycle"));
  Vertex* list = lifecycle != nullptr ? ready(setting_of(cx_, *lifecycle, "ignore_changes")) : nullptr;
  if (list == nullptr) return;
  for (Vertex* element : members_of(cx_, *list))
    if (const Vertex* entry = ready(element);
        entry != nullptr && entry->scalar != nullptr && entry->scalar->is(kString))
      entries.emplace_back(entry->scalar->text());
}

Vertex* IgnoredArguments::ignoring_object(const Vertex& place, bool as_whole) {
  Vertex& object = *enclosing_object(place);
  const SpecDefinition& definition = object_definition(object);
  if (definition.kind != ObjectKind::Resource || ignoring_nothing_.contains(&object)) return nullptr;
  const Path path = path_in_object(cx_, place);
  if (!is_stored(path.front().name.view(), definition.schema)) return nullptr;
  Vertex* declared = declaration_of(cx_, object);
  if (declared == nullptr) return nullptr;
  const uint64_t unfinished = unfinished_;
  std::vector<std::string_view> entries;
  for (Vertex* holder = declared; holder != nullptr; holder = holder->parent) add_entries(*holder, entries);
  for (const SourceGroup& source : source_groups(cx_, *declared)) add_entries(*source.group, entries);
  if (entries.empty() && unfinished == unfinished_) ignoring_nothing_.insert(&object);
  const auto covers = [&](std::string_view entry) {
    const IgnoredPath ignored = check_ignored_path(entry, definition.schema);
    const auto rest = std::ranges::mismatch(ignored.path, path);
    return ignored.is_valid && (rest.in1 == ignored.path.end() || (as_whole && rest.in2 == path.end()));
  };
  return llvm::any_of(entries, covers) ? declared : nullptr;
}

const Term* IgnoredArguments::kept_value(Vertex& place, const Vertex& reader, SourceRange range, bool as_whole) {
  const Vertex* object = enclosing_object(place);
  if (object == nullptr || place.is_result || place.computed == Computed::Always || is_within(reader, *object))
    return nullptr;
  const uint64_t unfinished = unfinished_;
  const Vertex* declared = ignoring_object(place, as_whole);
  if (declared == nullptr) {
    if (as_whole && unfinished != unfinished_) early_reads_.insert({&place, range});
    return nullptr;
  }
  // A second name must compute the same arguments as its object.
  for (Vertex* outer = reader.parent; outer != nullptr; outer = outer->parent)
    if (outer->is_object && declaration_of(cx_, *outer) == declared) return nullptr;
  // What the provider computes is pending already, and has the checks of its constraints.
  if (place.computed != Computed::Never) expand(cx_, place);
  if (place.is_result) return nullptr;
  const SchemaBlock* schema = object_definition(*object).schema;
  Type type = schema != nullptr ? schema->type : Type();
  for (const PathStep& step : path_in_object(cx_, place)) type = type_of_part(type, step).value_or(Type());
  Term* term = TermBuilder(cx_, range).make(Term::Form::Result, kinds_of(type) | kNull, {});
  term->vertex = &place;
  if (!type.is_dynamic()) term->type = cx_.keep(type);
  return term;
}

void IgnoredArguments::check_early_reads(Diagnostics& diags) {
  for (const auto& [place, range] : early_reads_.takeVector())
    if (!place->is_result && ignoring_object(*place, true) != nullptr)
      diags
          .emit(range, diag::SpecInvalidObject, cx_.path(*place),
                "is needed before it is known that its changes are ignored")
          .help(
              "write `ignore_changes` outside of comprehensions, or read the value from a field outside the resource");
}

}  // namespace pravo::cue
