#include "tools/driver/editor/cue/cue_library.h"

#include <algorithm>

#include <fmt/format.h>
#include <llvm/ADT/SmallVector.h>
#include <llvm/ADT/StringRef.h>

#include "frontend/cue/syntax/lexer.h"
#include "frontend/cue/syntax/parse.h"
#include "frontend/cue/syntax/resolve.h"
#include "ir/cue/library/library.h"

namespace pravo::driver::editor {

namespace {

// These take schemas, so the evaluator implements them and the library's tables lack them.
struct EvaluatorMember {
  std::string_view path;
  std::string_view name;
  std::string_view parameters;  // empty: it is no function
  std::string_view result;
};
constexpr EvaluatorMember kEvaluatorMembers[] = {
    {"", "and", "list", "_"},
    {"", "or", "list", "_"},
    {"", "close", "struct", "struct"},
    {"", "error", "string", "_|_"},
    {"", "matchN", "count,schemas", "constraint"},
    {"", "matchIf", "if,then,else", "constraint"},
    {"list", "MatchN", "count,schema", "constraint"},
    {"list", "Sort", "list,comparer", "list"},
    {"list", "SortStable", "list,comparer", "list"},
    {"list", "IsSorted", "list,comparer", "bool"},
    {"list", "Ascending", "", "comparer"},
    {"list", "Descending", "", "comparer"},
    {"list", "Comparer", "", "comparer"},
    {"encoding/json", "Validate", "schema", "constraint"},
    {"encoding/yaml", "Validate", "schema", "constraint"},
    {"encoding/yaml", "ValidatePartial", "schema", "constraint"},
};

// The path of the package that the file imports under this name.
std::optional<std::string> imported_library(const SourceManager& sources, FileId file, std::string_view name) {
  Diagnostics unused;
  if (const std::optional<cue::File> header = cue::parse_header(sources, file, unused))
    for (const cue::Import& import : header->imports)
      if (name == (import.alias.text.empty() ? cue::imported_package_name(import) : import.alias.text))
        return import.path;
  return std::nullopt;
}

}  // namespace

SignatureHelp CueLibraryMember::signature() const {
  SignatureHelp out;
  out.label = fmt::format("{}{}", name, is_function ? "(" : ":");
  for (const std::string& parameter : parameters) {
    if (!out.parameters.empty()) out.label += ", ";
    const auto begin = static_cast<uint32_t>(out.label.size());
    out.label += parameter;
    out.parameters.push_back({begin, static_cast<uint32_t>(out.label.size())});
  }
  out.label += fmt::format("{} {}", is_function ? ")" : "", result);
  if (is_validator) out.documentation = "Without its first argument, it is a constraint on a value.";
  return out;
}

std::vector<CueLibraryMember> cue_library_members(std::string_view path) {
  std::vector<CueLibraryMember> out;
  const cue::LibraryPackage* package = cue::find_library_package(path);
  if (package == nullptr) return out;
  for (const cue::Builtin& function : package->functions) {
    out.push_back({function.name, true, {}, cue::kinds_text(function.result), function.validator});
    for (size_t i = 0; i < function.parameters.size(); ++i)
      out.back().parameters.push_back(cue::kinds_text(function.parameters[i]) +
                                      (i < function.required_parameters() ? "" : "?"));
  }
  for (const cue::LibraryConstant& constant : package->constants)
    out.push_back({constant.name, false, {}, cue::kinds_text(constant.value.kind())});
  for (const EvaluatorMember& row : kEvaluatorMembers) {
    if (row.path != path || package->function(row.name) != nullptr) continue;
    llvm::SmallVector<llvm::StringRef, 3> parameters;
    llvm::StringRef(row.parameters).split(parameters, ',', -1, false);
    out.push_back({row.name, !parameters.empty(), {}, std::string(row.result)});
    for (const llvm::StringRef parameter : parameters) out.back().parameters.push_back(parameter.str());
  }
  std::sort(out.begin(), out.end(), [](const auto& a, const auto& b) { return a.name < b.name; });
  return out;
}

std::optional<CueLibraryMember> find_cue_library_member(std::string_view path, std::string_view name) {
  for (CueLibraryMember& member : cue_library_members(path))
    if (member.name == name) return std::move(member);
  return std::nullopt;
}

std::optional<SignatureHelp> cue_signature_help(std::string_view text) {
  using Kind = cue::TokenKind;
  SourceManager sources;
  const FileId file = sources.add("", std::string(text));
  Diagnostics unused;
  const std::vector<cue::Token> tokens = cue::tokenize(sources, file, cue::Extent::Whole, unused);
  struct OpenBracket {
    size_t token;
    uint32_t commas = 0;
  };
  std::vector<OpenBracket> open;
  for (size_t i = 0; i < tokens.size(); ++i) {
    if (cue::opens_bracket(tokens[i].kind)) open.push_back({i});
    if (cue::closes_bracket(tokens[i].kind)) open.pop_back();
    if (tokens[i].kind == Kind::Comma && !open.empty()) ++open.back().commas;
  }
  for (; !open.empty(); open.pop_back()) {
    const size_t at = open.back().token;
    if (tokens[at].kind != Kind::OpenParen || at == 0 || tokens[at - 1].kind != Kind::Identifier) continue;
    const bool qualified = at >= 3 && tokens[at - 2].kind == Kind::Dot;
    const std::optional<std::string> path =
        qualified ? imported_library(sources, file, tokens[at - 3].text(text)) : std::string();
    const auto function = path ? find_cue_library_member(*path, tokens[at - 1].text(text)) : std::nullopt;
    if (!function || !function->is_function) return std::nullopt;
    SignatureHelp help = function->signature();
    help.active_parameter = open.back().commas;
    return help;
  }
  return std::nullopt;
}

}  // namespace pravo::driver::editor
