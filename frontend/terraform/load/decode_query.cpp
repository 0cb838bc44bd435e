// Query files and their `list` blocks.
#include <utility>

#include "frontend/terraform/load/decode.h"

namespace pravo::load {

namespace {

void decode_list(FileContext& context, const RawBlock& block, Declarations& out) {
  Resource list;
  list.mode = ResourceMode::List;
  list.type = block.labels[0];
  list.name = block.labels[1];
  list.header = block.header;
  check_resource_names(context, list);
  const Content content = read_body(context, block.body, schema::kList);
  decode_repetition(context, content, list.count, list.for_each);
  if (const Expr provider = content.value("provider"))
    list.provider = decode_provider_ref(context, provider, "provider");
  list.include_resource = content.value("include_resource");
  list.limit = content.value("limit");
  list.config.range = block.body.missing;
  SourceRange first;
  for (const RawBlock& config : content.blocks) {
    if (first.valid()) {
      report_repeated_block(context, config, first, "a `list` block");
      continue;
    }
    first = config.header;
    list.config = read_open_body(context, config.body);
  }
  out.module.resources.push_back(std::move(list));
}

}  // namespace

void decode_query_file(FileContext& context, Declarations& out) {
  for (const RawBlock& block : read_body(context, file_body(context), schema::kQueryFile).blocks) {
    const std::string_view type = block.row->name;
    if (type == "list")
      decode_list(context, block, out);
    else if (type == "provider")
      decode_provider(context, block, out);
    else if (type == "variable")
      decode_variable(context, block, out);
    else
      decode_locals(context, block, out);
  }
}

}  // namespace pravo::load
