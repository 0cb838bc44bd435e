#include "ir/functions/unicode_classes.h"

#include <cstdint>
#include <utility>

#include <fmt/format.h>
#include <re2/re2.h>

#include "ir/base/unicode.h"

namespace pravo::functions {

namespace {

// The aliases of general categories in Unicode's PropertyValueAliases.txt, as canonical_class_name() spells them.
constexpr std::pair<std::string_view, std::string_view> kCategoryAliases[] = {
    {"Casedletter", "Lc"},
    {"Closepunctuation", "Pe"},
    {"Cntrl", "Cc"},
    {"Combiningmark", "M"},
    {"Connectorpunctuation", "Pc"},
    {"Control", "Cc"},
    {"Currencysymbol", "Sc"},
    {"Dashpunctuation", "Pd"},
    {"Decimalnumber", "Nd"},
    {"Digit", "Nd"},
    {"Enclosingmark", "Me"},
    {"Finalpunctuation", "Pf"},
    {"Format", "Cf"},
    {"Initialpunctuation", "Pi"},
    {"Letter", "L"},
    {"Letternumber", "Nl"},
    {"Lineseparator", "Zl"},
    {"Lowercaseletter", "Ll"},
    {"Mark", "M"},
    {"Mathsymbol", "Sm"},
    {"Modifierletter", "Lm"},
    {"Modifiersymbol", "Sk"},
    {"Nonspacingmark", "Mn"},
    {"Number", "N"},
    {"Openpunctuation", "Ps"},
    {"Other", "C"},
    {"Otherletter", "Lo"},
    {"Othernumber", "No"},
    {"Otherpunctuation", "Po"},
    {"Othersymbol", "So"},
    {"Paragraphseparator", "Zp"},
    {"Privateuse", "Co"},
    {"Punct", "P"},
    {"Punctuation", "P"},
    {"Separator", "Z"},
    {"Spaceseparator", "Zs"},
    {"Spacingmark", "Mc"},
    {"Surrogate", "Cs"},
    {"Symbol", "S"},
    {"Titlecaseletter", "Lt"},
    {"Unassigned", "Cn"},
    {"Uppercaseletter", "Lu"},
};

// One capital, then lower case, without separators.
std::string canonical_class_name(std::string_view name) {
  std::string out;
  for (const char c : name) {
    if (c == '_' || c == '-' || c == ' ') continue;
    const auto code = static_cast<unsigned char>(c);
    out += code >= 0x80 ? c : static_cast<char>(out.empty() ? to_upper(code) : to_lower(code));
  }
  for (const auto& [alias, category] : kCategoryAliases)
    if (alias == out) return std::string(category);
  return out;
}

// RE2 has no class for unassigned code points, and cannot complement a union inside brackets. Its own tables decide,
// so that the classes do not overlap.
std::string find_unassigned_ranges() {
  constexpr uint32_t kLastCodePoint = 0x10FFFF;
  constexpr uint32_t kFirstSurrogate = 0xD800;
  constexpr uint32_t kLastSurrogate = 0xDFFF;
  StrBuilder builder;
  for (uint32_t code = 0; code <= kLastCodePoint; ++code)
    if (code < kFirstSurrogate || code > kLastSurrogate) append_utf8(builder, code);
  re2::StringPiece rest(builder.view().data(), builder.view().size());
  const re2::RE2 unassigned(R"(([^\pL\pM\pN\pP\pS\pZ\pC]+))");
  std::string ranges;
  for (re2::StringPiece found; re2::RE2::FindAndConsume(&rest, unassigned, &found);) {
    const std::string_view run(found.data(), found.size());
    size_t last = run.size() - 1;
    while ((static_cast<unsigned char>(run[last]) & 0xC0U) == 0x80U) --last;
    ranges += fmt::format("\\x{{{:X}}}-\\x{{{:X}}}", decode_utf8(run, 0).value, decode_utf8(run, last).value);
  }
  return ranges;
}

const std::string& unassigned_ranges() {
  static const std::string ranges = find_unassigned_ranges();
  return ranges;
}

}  // namespace

std::string unicode_class_members(std::string_view name, bool negated) {
  if (name.starts_with('^')) {
    name.remove_prefix(1);
    negated = !negated;
  }
  const std::string canonical = canonical_class_name(name);
  const std::string not_letters = R"(\pM\pN\pP\pS\pZ)";
  if (canonical == "Ascii") return negated ? "[:^ascii:]" : "[:ascii:]";
  if (canonical == "Assigned" || canonical == "Cn")
    return negated == (canonical == "Cn") ? R"(\pL\pC)" + not_letters : unassigned_ranges();
  if (canonical == "C") return negated ? R"(\pL)" + not_letters : R"(\pC)" + unassigned_ranges();
  if (canonical == "Lc")
    return negated ? R"(\p{Lm}\p{Lo}\pC)" + not_letters + unassigned_ranges() : R"(\p{Lu}\p{Ll}\p{Lt})";
  // RE2 knows scripts such as `Old_Italic` only with their underscores.
  const bool is_script = canonical.size() > 3 && name.find('_') != std::string_view::npos;
  return fmt::format("\\{}{{{}}}", negated ? 'P' : 'p', is_script ? name : std::string_view(canonical));
}

}  // namespace pravo::functions
