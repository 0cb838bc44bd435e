#include "tools/driver/migration/readable.h"

#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tools/driver/migration/table.h"

namespace pravo::driver {

namespace {

using hcl::NodeKind;

constexpr std::string_view kReversibleFunctions = "base64encode jsonencode sensitive urlencode yamlencode";
// Not `bcrypt_hash`, or a public key.
constexpr std::string_view kWholeSecrets =
    "base64 hex private_key_openssh private_key_pem private_key_pem_pkcs8 result";

// The operands that can be recovered from the value of an expression.
std::vector<hcl::NodeId> recoverable_operands(const tfindex::Document& file, hcl::NodeId node) {
  const NodeKind kind = file.tree.kind(node);
  std::vector<hcl::NodeId> out;
  for (const auto& pair : file.pairs(node)) out.push_back(pair.second);
  if (kind == NodeKind::Template || kind == NodeKind::Interpolation || kind == NodeKind::Paren ||
      kind == NodeKind::Tuple ||
      (kind == NodeKind::Call && edit::has_word(kReversibleFunctions, file.text(file.tree.child(node, 0)))))
    for (uint32_t i = 0; i < file.tree.child_count(node); ++i) out.push_back(file.tree.child(node, i));
  return out;
}

bool holds_whole_secret(const edit::ModuleSyntax& syntax, const tfindex::Item& stored, std::string_view generator) {
  std::set<const tfindex::Item*> seen;
  for (std::vector waiting = {std::pair(&stored, stored.value)}; !waiting.empty();) {
    const auto [argument, node] = waiting.back();
    waiting.pop_back();
    const tfindex::Document& file = *argument->document;
    for (const hcl::NodeId operand : recoverable_operands(file, node)) waiting.emplace_back(argument, operand);
    if (file.tree.kind(node) != NodeKind::GetAttr) continue;
    const std::string_view object = file.text(file.tree.child(node, 0));
    const std::string_view name = file.text(file.tree.child(node, 1));
    if (object == generator && edit::has_word(kWholeSecrets, name)) return true;
    const tfindex::Item* local =
        object == "local" ? syntax.declaration(tfindex::Declared::Local, std::string(name)) : nullptr;
    if (local != nullptr && seen.insert(local).second) waiting.emplace_back(local, local->value);
  }
  return false;
}

}  // namespace

bool keeps_readable(ProgramSyntax& modules, const passes::ReplaceableArgument& argument,
                    const passes::SecretOrigin& generator) {
  const ResourceInfo& info = modules.program().body(argument.module).resources[argument.resource];
  const tfindex::Item* stored = tfindex::find_item(modules.block_at(info.range), argument.name);
  // A repeated store may have no instance.
  return argument.module == generator.module && !info.expand.valid() && stored != nullptr && !stored->is_block() &&
         is_secret_store(modules.program().text(info.type)) &&
         holds_whole_secret(modules.at(info.range), *stored, generator.name);
}

}  // namespace pravo::driver
