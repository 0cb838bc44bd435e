#include "frontend/terraform/query/expression_json.h"

#include <map>

#include "frontend/hcl/parse.h"
#include "frontend/terraform/load/json_blocks.h"
#include "frontend/terraform/load/literal.h"
#include "frontend/terraform/load/static_expr.h"
#include "frontend/terraform/query/find_secrets.h"
#include "ir/base/secret_literals.h"
#include "ir/schema/builtin_schemas.h"
#include "ir/value/json_codec.h"

namespace pravo::query {

using load::Reference;
using load::ReferenceStep;

namespace {

void append_step(std::string& out, const ReferenceStep& step) {
  switch (step.kind) {
    case ReferenceStep::Kind::Attribute:
      out += '.';
      out += step.text;
      return;
    case ReferenceStep::Kind::StringKey:
      out += '[';
      append_json_string(out, step.text, false);
      out += ']';
      return;
    case ReferenceStep::Kind::NumberKey:
    case ReferenceStep::Kind::OtherKey:
      out += '[' + step.text + ']';
      return;
    case ReferenceStep::Kind::Computed:
      return;
  }
}

bool is_key(const Reference& reference, size_t step) {
  return step < reference.steps.size() && reference.steps[step].kind != ReferenceStep::Kind::Attribute;
}

// How much of a reference is the address of something.
struct Subject {
  size_t first = 0;        // steps that are not shown: `resource.` in front of a type
  size_t end = 0;          // the shortest prefix that names an object
  size_t also = SIZE_MAX;  // one more prefix that does: the same without its key, or the module of an output
};

Subject subject_of(const Reference& reference) {
  const size_t count = reference.steps.size();
  std::string_view root = reference.root;
  Subject out;
  if (root == "self") return out;
  if (root == "module") {
    // module.m["k"].output
    const size_t call = is_key(reference, 1) ? 2 : 1;
    const bool output = count > call && reference.steps[call].kind == ReferenceStep::Kind::Attribute;
    out.end = std::min(count, call + (output ? 1 : 0));
    if (output)
      out.also = call;
    else if (call == 2)
      out.also = 1;
    return out;
  }
  if (root == "var" || root == "local" || root == "path" || root == "terraform" || root == "tofu" || root == "count" ||
      root == "each") {
    out.end = std::min<size_t>(count, 1);
    return out;
  }
  const bool mode = root == "data" || root == "ephemeral" || root == "resource";
  const size_t name = mode ? 2 : 1;
  out.first = root == "resource" ? 1 : 0;
  out.end = std::min(count, name);
  if (is_key(reference, name)) {
    out.also = out.end;
    ++out.end;
  }
  return out;
}

std::string prefix(const Reference& reference, size_t first, size_t end) {
  std::string out(first == 0 ? reference.root : std::string_view());
  for (size_t i = 0; i < end; ++i) {
    if (i + 1 == first) {
      out += reference.steps[i].text;  // of `resource.a.b` the type is the first that is shown
      continue;
    }
    append_step(out, reference.steps[i]);
  }
  return out;
}

void add_reference(const Reference& reference, std::vector<std::string>& out) {
  const Subject subject = subject_of(reference);
  for (size_t end = reference.steps.size(); end > subject.end; --end)
    out.push_back(prefix(reference, subject.first, end));
  out.push_back(prefix(reference, subject.first, subject.end));
  if (subject.also != SIZE_MAX) out.push_back(prefix(reference, subject.first, subject.also));
}

bool is_remote_state_schema(const SchemaBlock& schema) {
  return &schema == &find_builtin_provider(kBuiltinProvider)->data_sources.find("terraform_remote_state")->block;
}

// Like those of a provider, these secrets are nowhere else in a plan.
Value without_backend_secrets(const Value& config) {
  return config.transform([](std::span<const PathStep> path, const Value& part) {
    if (path.empty() || part.kind() != ValueKind::String) return part;
    return names_backend_place(path.back().name.view(), part.as_string()) ? part : Value::null(Type::string());
  });
}

}  // namespace

ExpressionText describe_expression(const SourceManager& sources, load::Expr expr) {
  ExpressionText out;
  if (!expr) return out;
  load::each_reference(sources, expr, [&](const Reference& reference) { add_reference(reference, out.references); });
  // What refers to something has no value of its own. In JSON there is always one: the text as it stands.
  if (out.references.empty() || expr.tree->json) {
    Diagnostics ignored;
    out.constant = load::evaluate_constant(sources, expr, ignored);
    if (out.constant && !out.constant->is_wholly_known()) out.constant.reset();
  }
  return out;
}

void write_expression(JsonWriter& w, const ExpressionText& expression) {
  w.open('{');
  if (expression.constant) {
    w.key("constant_value");
    write_plain(w, *expression.constant);
  }
  if (!expression.references.empty()) {
    w.key("references");
    w.open('[');
    for (const std::string& reference : expression.references) w.text(reference);
    w.close(']');
  }
  w.close('}');
}

std::string describe_dependency(const SourceManager& sources, load::Expr expr) {
  std::string out;
  load::each_reference(sources, expr, [&](const Reference& reference) {
    const Subject subject = subject_of(reference);
    if (out.empty()) out = prefix(reference, subject.first, subject.end);
  });
  return out;
}

struct BodyExpressions::Nested {
  const SchemaNestedBlock* schema = nullptr;
  std::vector<std::pair<std::string, const load::Body*>> bodies;  // with their labels
};

// Some attributes may be written as blocks, as older versions of the language had them.
ExpressionText BodyExpressions::blocks_as_attribute(const std::vector<const load::Body*>& bodies,
                                                    const SchemaAttribute& attribute) {
  ExpressionText out;
  const Type& type = attribute.type;
  const bool objects =
      (type.kind() == TypeKind::List || type.kind() == TypeKind::Set) && type.element().kind() == TypeKind::Object;
  std::vector<Value> values;
  bool constant = objects;
  for (const load::Body* body : bodies) {
    std::vector<std::pair<Str, Value>> fields;
    for (const load::Attribute& argument : body->attributes) {
      ExpressionText inner = describe_expression(sources_, argument.value);
      out.references.insert(out.references.end(), inner.references.begin(), inner.references.end());
      constant = constant && inner.constant;
      if (constant) fields.emplace_back(Str(names_.text(argument.name.id)), *inner.constant);
    }
    if (!constant) continue;
    const KeySet& keys = type.element().keys();
    for (size_t i = 0; i < keys.size(); ++i)
      if (body->find(names_.intern(keys[i])) == nullptr) fields.emplace_back(keys.str(i), Value());
    values.push_back(Value::object(std::move(fields)));
  }
  if (constant && out.references.empty()) out.constant = Value::tuple(std::move(values));
  return out;
}

void BodyExpressions::write_nested(JsonWriter& w, const Nested& nested) {
  const SchemaBlock& schema = nested.schema->block;
  switch (nested.schema->nesting) {
    case NestingMode::Single:
    case NestingMode::Group:
      write(w, *nested.bodies.back().second, schema);
      return;
    case NestingMode::List:
    case NestingMode::Set:
      w.open('[');
      for (const auto& [label, body] : nested.bodies) write(w, *body, schema);
      w.close(']');
      return;
    case NestingMode::Map: {
      std::map<std::string_view, const load::Body*> by_label;
      for (const auto& [label, body] : nested.bodies) by_label[label] = body;
      w.open('{');
      for (const auto& [label, body] : by_label) {
        w.key(label);
        write(w, *body, schema);
      }
      w.close('}');
      return;
    }
  }
}

void BodyExpressions::write(JsonWriter& w, const load::Body& written, const SchemaBlock& schema) {
  Diagnostics reported;  // by lowering
  const load::Body resolved =
      written.json ? load::resolve_json_blocks(written, &schema, sources_, names_, reported) : load::Body();
  const load::Body& body = written.json ? resolved : written;
  std::map<std::string_view, ExpressionText> attributes;
  std::map<std::string_view, std::vector<const load::Body*>> old_style;
  std::map<std::string_view, Nested> blocks;
  for (const load::Attribute& attribute : body.attributes) {
    std::string_view name = names_.text(attribute.name.id);
    if (const SchemaAttribute* known = schema.attribute(name)) {
      attributes[name] = describe_expression(sources_, attribute.value);
      const bool write_only = known->write_only || (known->nested != nullptr && known->nested->block.any_write_only);
      std::optional<Value>& constant = attributes[name].constant;
      const bool secret = known->sensitive || (constant && constant->kind() == ValueKind::String &&
                                               looks_secret(name, constant->as_string()));
      if (write_only || (secret && sensitive_ == Sensitive::LeftOut)) constant.reset();
      if (constant && name == "config" && is_remote_state_schema(schema)) constant = without_backend_secrets(*constant);
    }
  }
  for (const load::Block& block : body.blocks) {
    std::string_view name = names_.text(block.type.id);
    if (const SchemaNestedBlock* known = schema.block(name)) {
      Nested& nested = blocks[name];
      nested.schema = known;
      nested.bodies.emplace_back(block.labels.empty() ? "" : names_.text(block.labels.front().id), &block.body);
    } else if (schema.attribute(name) != nullptr) {
      old_style[name].push_back(&block.body);
    }
  }
  for (const auto& [name, bodies] : old_style) attributes[name] = blocks_as_attribute(bodies, *schema.attribute(name));
  w.open('{');
  // Both by name, in one order.
  auto attribute = attributes.begin();
  auto block = blocks.begin();
  while (attribute != attributes.end() || block != blocks.end()) {
    const bool first = block == blocks.end() || (attribute != attributes.end() && attribute->first < block->first);
    if (first) {
      w.key(attribute->first);
      write_expression(w, attribute->second);
      ++attribute;
      continue;
    }
    if (!block->second.bodies.empty()) {
      w.key(block->first);
      write_nested(w, block->second);
    }
    ++block;
  }
  w.close('}');
}

void BodyExpressions::write_member(JsonWriter& w, const load::Body& body, const SchemaBlock& schema) {
  std::string text;
  JsonWriter inner(text);
  write(inner, body, schema);
  if (text == "{}") return;
  w.key("expressions");
  w.raw(text);
}

}  // namespace pravo::query
