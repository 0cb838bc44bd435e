#include "tools/driver/editor/provider_docs.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <re2/re2.h>

#include "tools/driver/compile/assumed_schemas.h"
#include "tools/driver/compile/compile.h"
#include "tools/driver/compile/markdown_text.h"

namespace pravo::driver::editor {

namespace {

// Most providers name a page after its type, without their prefix. Empty where the name cannot be derived.
std::string documentation_page(std::string_view provider, std::string_view type) {
  static const RE2 kIrregular(
      R"(google_(.*_iam_.*|)"
      R"((billing_subaccount|folder|organization|project|service_account|service_networking_peered|tags)(_.*)?))");
  if (provider.ends_with("/postgresql")) return std::string(type);
  return RE2::FullMatch(std::string(type), kIrregular) ? "" : std::string(type.substr(type.find('_') + 1));
}

}  // namespace

std::string provider_description(const std::string& text, bool is_markdown) {
  if (is_markdown) return text;
  static const RE2 kKept(R"(((?s).*?)(\s*)(`[^`\n]+`|\[[\w .-]+\]\(https://[\w./#?=%-]+\))(\s*))");
  std::string out;
  re2::StringPiece rest(text);
  for (std::string plain, before, kept, after; RE2::Consume(&rest, kKept, &plain, &before, &kept, &after);) {
    out.append(plain_text(plain)).append(before);
    // Side by side they would be an image, or another fence.
    if (out.ends_with('!') || out.ends_with('`')) out += ' ';
    out.append(kept).append(after);
  }
  return out + plain_text({rest.data(), rest.size()});
}

std::string documentation_link(const std::string& root, const std::string& provider, ResourceMode mode,
                               std::string_view type, std::string_view argument) {
  static const RE2 kPublic(R"(registry\.(?:terraform\.io|opentofu\.org)/([\w-]+/[\w-]+))");
  static const RE2 kWords(R"(\w+)");
  std::string name;
  if (!RE2::FullMatch(provider, kPublic, &name) || !RE2::FullMatch(fmt::format("{}{}", type, argument), kWords))
    return "";
  const std::optional<Version> locked = locked_version(Compilation(), root, provider);
  const char* section = mode == ResourceMode::Data        ? "data-sources"
                        : mode == ResourceMode::Ephemeral ? "ephemeral-resources"
                                                          : "resources";
  const std::string page = documentation_page(name, type);
  const std::string path =
      page.empty() ? ""
                   : fmt::format("/{}/{}{}", section, page, argument.empty() ? "" : fmt::format("#{}-1", argument));
  return fmt::format("[Documentation](https://registry.terraform.io/providers/{}/{}/docs{})", name,
                     locked ? fmt::format("{}", fmt::join(locked->segments, ".")) : "latest", path);
}

}  // namespace pravo::driver::editor
