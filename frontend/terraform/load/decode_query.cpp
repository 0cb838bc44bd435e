// Query files and their `list` blocks.
#include <utility>

#include "frontend/terraform/load/decode.h"

namespace pravo::load {

namespace {

void decode_list(FileContext& context, const RawBlock& block, Declarations& out) {
  const Content content = read_body(context, block.body, schema::kList);
  Resource list = decode_with_config_block(context, block, content, ResourceMode::List);
  list.include_resource = content.value("include_resource");
  list.limit = content.value("limit");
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
