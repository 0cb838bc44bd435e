// `module` blocks.
#include "frontend/terraform/load/decode.h"
#include "frontend/terraform/load/literal.h"
#include "frontend/terraform/load/static_expr.h"
#include "frontend/terraform/load/static_scope.h"
#include "ir/base/module_source.h"
#include "ir/diagnostics/load.h"
#include "ir/value/convert.h"

namespace pravo::load {

namespace {

class ModuleDecoder {
 public:
  ModuleDecoder(FileContext& context, const RawBlock& block) : context_(context), block_(block) {
    call_.name = block.labels[0];
    call_.header = block.header;
    call_.complaint_range = block.body.missing;
  }

  ModuleCall decode() {
    check_identifier(context_, call_.name, "a module call");
    Content content = read_body(context_, block_.body, schema::kModule, context_.override_file);
    call_.arguments = std::move(content.rest);
    decode_version(content.find("version"));
    decode_source(content.find("source"), !call_.version.empty());
    decode_repetition(context_, content, call_.count, call_.for_each);
    if (const Attribute* depends_on = content.find("depends_on")) {
      call_.depends_on_range = depends_on->range;
      call_.depends_on = decode_depends_on(context_, *depends_on);
    }
    call_.ignore_nested_deprecations =
        decode_bool(context_, content, "ignore_nested_deprecations", &call_.ignore_nested_deprecations_range)
            .value_or(false);
    if (const Attribute* providers = content.find("providers")) {
      call_.providers_range = providers->range;
      call_.providers = decode_provider_map(context_, providers->value);
    }
    SourceRange escaped;
    SourceRange lifecycle;
    for (const RawBlock& nested : content.blocks) {
      if (nested.row->name == "lifecycle") {
        decode_lifecycle_block(nested, lifecycle);
        continue;
      }
      if (escaped.valid()) {
        report_repeated_block(context_, nested, escaped, "a `module` block");
        continue;
      }
      escaped = nested.header;
      merge_escaped(context_, nested, call_.arguments, schema::kModule.dynamic_blocks);
    }
    return std::move(call_);
  }

 private:
  void decode_lifecycle_block(const RawBlock& block, SourceRange& first) {
    if (first.valid()) return report_repeated_block(context_, block, first, "a `module` block");
    first = block.header;
    call_.enabled = read_body(context_, block.body, schema::kModuleLifecycle).value("enabled");
    check_enabled(context_.diags, call_.enabled, call_.count, call_.for_each);
  }

  void decode_source(const Attribute* attribute, bool versioned) {
    if (attribute == nullptr) {
      call_.source_broken = !context_.override_file;
      return;
    }
    call_.source_range = attribute->value.range();
    if (is_computed(context_.sources, attribute->value)) {
      call_.computed_source = attribute->value;
      return;
    }
    auto text = constant_string(context_.sources, attribute->value, context_.diags);
    if (!text) {
      call_.source_broken = true;
      return;
    }
    call_.source_broken = !check_module_source(*text, versioned, call_.source_range, context_.diags);
    call_.source = std::move(*text);
  }

  void decode_version(const Attribute* attribute) {
    if (attribute == nullptr) return;
    call_.version_range = attribute->value.range();
    if (is_computed(context_.sources, attribute->value)) {
      call_.computed_version = attribute->value;
      return;
    }
    auto value = evaluate_constant(context_.sources, attribute->value, context_.diags);
    if (!value || value->is_null()) return;
    SourceRange range = attribute->value.range();
    auto text = convert(*value, Type::string());
    if (!text.ok() || text->is_null()) {
      context_.diags.emit(range, diag::UnsuitableValue, "a string");
      return;
    }
    std::string version(text->as_string());
    if (check_version_constraint(context_, version, range)) call_.version = std::move(version);
  }

  FileContext& context_;
  const RawBlock& block_;
  ModuleCall call_;
};

}  // namespace

bool check_module_source(std::string_view text, bool versioned, SourceRange range, Diagnostics& diags) {
  const ModuleSource source = versioned ? parse_versioned_source(text) : parse_module_source(text);
  if (source.kind != ModuleSource::Kind::Invalid) return true;
  auto built = diags.emit(range, diag::InvalidModuleSource, load::quoted(text), source.fault);
  if (versioned && parse_module_source(text).kind != ModuleSource::Kind::Invalid)
    built.help("remove `version`, which applies only to registry modules");
  else if (!versioned && !text.empty())
    built.help(fmt::format("for a local directory, write `./{}`", text));
  return false;
}

void decode_module_call(FileContext& context, const RawBlock& block, Declarations& out) {
  out.module.calls.push_back(ModuleDecoder(context, block).decode());
}

}  // namespace pravo::load
