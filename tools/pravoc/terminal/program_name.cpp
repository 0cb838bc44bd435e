#include "tools/pravoc/terminal/program_name.h"

namespace pravo::cli {

namespace {

Dialect linked_product = Dialect::NotChosen;

}  // namespace

void set_program_name(std::string_view path) {
  std::string_view name = path.substr(path.rfind('/') + 1);
  // Atlantis and version managers append the version: `terraform1.15.5`, `tofu-1.11`.
  name = name.substr(0, name.find_last_not_of("0123456789.-_") + 1);
  linked_product = parse_dialect(name).value_or(Dialect::NotChosen);
}

Dialect stands_in_for() { return linked_product; }

}  // namespace pravo::cli
