#include "tools/driver/editor/terraform/functions.h"

#include <algorithm>

#include <fmt/format.h>

#include "frontend/hcl/lexer.h"
#include "frontend/hcl/syntax_errors.h"
#include "ir/functions/functions.h"
#include "tools/driver/editor/terraform/markdown.h"

namespace pravo::driver::editor::terraform {

namespace {

using hcl::TokenKind;

constexpr std::string_view kProviderPrefix = "provider::";

template <class Function>
SignatureHelp format_signature(const std::string& name, const Function& function) {
  SignatureHelp help;
  help.label = name + "(";
  auto add = [&](const auto& parameter, std::string_view suffix) {
    if (!help.parameters.empty()) help.label += ", ";
    const auto begin = static_cast<uint32_t>(help.label.size());
    help.label += fmt::format("{} {}{}", parameter.name, parameter.type.to_string(), suffix);
    help.parameters.push_back({begin, static_cast<uint32_t>(help.label.size())});
  };
  for (const auto& parameter : function.parameters) add(parameter, "");
  if (function.variadic) add(*function.variadic, "...");
  help.label += ") " + short_type(function.result);
  return help;
}

struct OpenBracket {
  std::string function;  // empty if it is not a call
  uint32_t commas = 0;
};

// By tokens, because the tree has no node for a call that is too incomplete.
std::vector<OpenBracket> open_brackets(const Document& document, uint32_t offset) {
  uint32_t begin = 0;
  for (const Item& item : document.items)
    if (item.span.begin <= offset) begin = item.span.begin;
  SourceManager sources;
  const FileId file = sources.add("", std::string(document.text({begin, offset})), true);
  const std::string_view text = sources.text(file);
  Diagnostics ignored;
  hcl::SyntaxErrors errors(sources, file, ignored, nullptr);
  hcl::TokenList tokens;
  hcl::Lexer().run(text, hcl::TextKind::Body, tokens, errors);

  // The lexer closes what is open with empty tokens.
  size_t end = tokens.size();
  while (end > 0 &&
         (tokens.span(end - 1).begin == tokens.span(end - 1).end || tokens.kind(end - 1) == TokenKind::Newline))
    --end;
  std::vector<OpenBracket> open;
  std::string name;
  for (size_t i = 0; i < end; ++i) {
    const TokenKind kind = tokens.kind(i);
    if (kind == TokenKind::LeftParen)
      open.push_back({name});
    else if (kind == TokenKind::LeftBracket || kind == TokenKind::LeftBrace || kind == TokenKind::QuoteOpen ||
             kind == TokenKind::HeredocOpen)
      open.emplace_back();
    else if (!open.empty() && kind == TokenKind::Comma)
      ++open.back().commas;
    else if (!open.empty() && kind != TokenKind::Ident && kind != TokenKind::Number && hcl::ends_operand(kind))
      open.pop_back();
    if (kind != TokenKind::ColonColon && !(kind == TokenKind::Ident && name.ends_with(':'))) name.clear();
    if (kind == TokenKind::ColonColon || kind == TokenKind::Ident)
      name += text.substr(tokens.span(i).begin, tokens.span(i).end - tokens.span(i).begin);
  }
  return open;
}

}  // namespace

std::vector<std::string> function_names(Resolver& resolver, const Module* module) {
  std::vector<std::string> names;
  for (const FunctionInfo& function : all_functions()) names.emplace_back(function.name);
  if (module == nullptr) return names;
  // Only a required provider's functions can be called.
  for (const auto& required : module->provider_addresses)
    if (const ProviderSchema* provider = resolver.provider(module, required.first))
      for (const auto& function : provider->functions)
        names.push_back(fmt::format("{}{}::{}", kProviderPrefix, required.first, function.first));
  return names;
}

std::optional<SignatureHelp> function_signature(Resolver& resolver, const Module* module, const std::string& name) {
  if (const auto id = find_function(name)) {
    const FunctionInfo& function = function_info(*id);
    SignatureHelp help = format_signature(name, function);
    help.documentation = plain_text(function.doc);
    if (function.since.starts_with("OpenTofu")) help.documentation += fmt::format(" From {}.", function.since);
    return help;
  }
  const size_t last = name.rfind("::");
  if (!name.starts_with(kProviderPrefix) || last < kProviderPrefix.size()) return std::nullopt;
  const ProviderSchema* provider =
      resolver.provider(module, name.substr(kProviderPrefix.size(), last - kProviderPrefix.size()));
  if (provider == nullptr) return std::nullopt;
  const auto found = provider->functions.find(name.substr(last + 2));
  if (found == provider->functions.end()) return std::nullopt;
  SignatureHelp help = format_signature(name, found->second);
  help.documentation =
      plain_text(found->second.description.empty() ? found->second.summary : found->second.description);
  return help;
}

std::optional<SignatureHelp> signature_help(Resolver& resolver, const Document& document, uint32_t offset) {
  if (document.tree.json) return std::nullopt;
  const std::vector<OpenBracket> open = open_brackets(document, offset);
  for (auto at = open.rbegin(); at != open.rend(); ++at) {
    if (at->function.empty()) continue;
    auto help = function_signature(resolver, &resolver.project().owner(document), at->function);
    if (!help) return std::nullopt;
    help->active_parameter = at->commas;
    if (!help->parameters.empty() && help->label[help->parameters.back().end - 1] == '.')
      help->active_parameter = std::min(at->commas, static_cast<uint32_t>(help->parameters.size()) - 1);
    return help;
  }
  return std::nullopt;
}

}  // namespace pravo::driver::editor::terraform
