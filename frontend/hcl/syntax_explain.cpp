#include "frontend/hcl/syntax_explain.h"

#include <algorithm>
#include <string>

#include <fmt/format.h>

#include "frontend/hcl/char_class.h"
#include "frontend/hcl/syntax_errors.h"
#include "ir/base/check.h"
#include "ir/diagnostics/syntax.h"

namespace pravo::hcl {

namespace {

std::string_view kind_text(TokenKind kind) {
  switch (kind) {
    case TokenKind::EndOfFile:
      return "the end of the file";
    case TokenKind::None:
      return "something else";
#define PRAVO_HCL_TOKEN(grammar, kind, text) \
  case TokenKind::kind:                      \
    return text;
      PRAVO_HCL_TOKENS(PRAVO_HCL_TOKEN)
#undef PRAVO_HCL_TOKEN
  }
  PRAVOC_UNREACHABLE();
}

bool starts_expression(TokenKind kind) {
  switch (kind) {
    case TokenKind::Ident:
    case TokenKind::Number:
    case TokenKind::QuoteOpen:
    case TokenKind::HeredocOpen:
    case TokenKind::LeftParen:
    case TokenKind::LeftBracket:
    case TokenKind::LeftBrace:
    case TokenKind::Not:
    case TokenKind::Minus:
      return true;
    default:
      return false;
  }
}

// What stands between operands.
bool continues_expression(TokenKind kind) {
  return kind == TokenKind::Question || kind == TokenKind::Colon || kind == TokenKind::Dot ||
         (kind >= TokenKind::Or && kind <= TokenKind::Percent);
}

bool is_identifier(std::string_view text) {
  return !text.empty() && char_class(text[0]) == CharClass::Letter &&
         std::all_of(text.begin(), text.end(), is_identifier_byte);
}

class Explainer {
 public:
  Explainer(const FaultSite& site, SyntaxErrors& errors) : s_(site), errors_(errors) {}

  void run() {
    switch (s_.construct) {
      case Construct::File:
      case Construct::Body:
        return item_start();
      case Construct::Item:
        return after_name();
      case Construct::ItemEnd:
        return item_end();
      case Construct::Label:
        return label();
      case Construct::Expression:
        return expression();
      case Construct::Conditional:
        return conditional();
      case Construct::Call:
        return call();
      case Construct::Parentheses:
        return parentheses();
      case Construct::Postfix:
        return postfix();
      case Construct::Tuple:
        return tuple();
      case Construct::Object:
        return object();
      case Construct::ObjectItem:
        return object_item();
      case Construct::ForTuple:
      case Construct::ForObject:
      case Construct::ForNames:
      case Construct::ForCollection:
        return for_expression();
      case Construct::Quoted:
      case Construct::Heredoc:
      case Construct::TemplateFile:
      case Construct::Directive:
        return directive();
      case Construct::Sequence:
        return sequence();
      case Construct::LoneExpression:
        return lone_expression();
    }
  }

 private:
  // --- words

  std::string found() const { return describe(s_.at); }
  std::string describe(size_t token) const {
    TokenKind kind = s_.kind(token);
    std::string_view text = s_.text_of(token);
    if (kind == TokenKind::Ident || (kind == TokenKind::Number && text.size() < 40))
      return errors_.quoted(text, kind_text(kind));
    return std::string(kind_text(kind));
  }
  std::string name_of(size_t token) const { return errors_.quoted(s_.text_of(token), "the name"); }
  std::string start_name() const { return name_of(s_.start); }

  uint32_t begin(size_t token) const { return s_.spans[token].begin; }
  uint32_t end(size_t token) const { return s_.spans[token].end; }
  SourceRange range(size_t token) const { return errors_.range(begin(token), end(token)); }

  template <class Row, class... Args>
  Diagnostics::Builder at_fault(Row row, const Args&... args) {
    return errors_.emit(begin(s_.at), end(s_.at), row, args...);
  }
  Diagnostics::Builder unexpected(std::string_view wanted) {
    return at_fault(diag::UnexpectedToken, wanted, found()).subject(std::string(wanted));
  }
  template <class Builder>
  void note_start(Builder report, std::string_view what) {
    report.note(range(s_.start), std::string(what));
  }

  // The token behind the string that starts at `token`.
  size_t behind_string(size_t token) const {
    size_t depth = 0;
    for (;; ++token) {
      if (s_.kind(token) == TokenKind::QuoteOpen) ++depth;
      if (s_.kind(token) == TokenKind::QuoteClose && --depth == 0) return token + 1;
      if (s_.kind(token) == TokenKind::EndOfFile) return token;
    }
  }
  // The name of the block whose body starts at `brace`, or of the argument before `= {`.
  size_t header_of(size_t brace) const {
    size_t i = brace;
    while (i > 0 && s_.kind(i - 1) != TokenKind::Newline && s_.kind(i - 1) != TokenKind::LeftBrace) --i;
    return i;
  }
  // For a body that is written like an object: `tags { a = 1, b = 2 }`.
  template <class Builder>
  void suggest_object(Builder report, size_t brace) {
    size_t header = header_of(brace);
    if (header + 1 != brace || s_.kind(header) != TokenKind::Ident) return;
    // At the margin there are blocks only.
    if (begin(header) == 0 || s_.text[begin(header) - 1] == '\n') return;
    report.note(range(header), fmt::format("to assign an object, use `=`: {} = {{ ... }}", s_.text_of(header)));
  }

  // Operators that other languages write as words.
  template <class Builder>
  void hint_at_words(Builder report) {
    auto is = [&](size_t token, std::string_view word) {
      return s_.kind(token) == TokenKind::Ident && s_.text_of(token) == word;
    };
    if (is(s_.at, "and")) report.help("the logical AND operator is `&&`");
    if (is(s_.at, "or")) report.help("the logical OR operator is `||`");
    if (s_.at == 0) return;
    if (is(s_.at - 1, "not")) report.help("the logical NOT operator is `!`");
    if (is(s_.at - 1, "if")) report.help("write a conditional as `condition ? yes : no`");
    if (is(s_.at - 1, "for"))
      report.help("put a `for` expression in brackets, as in `[for x in y : z]`, or in braces for an object");
    if (is(s_.at, "if")) report.help("write a conditional as `condition ? yes : no`");
  }

  // --- structure

  void item_start() {
    if (s_.found() == TokenKind::QuoteOpen) {
      size_t behind = behind_string(s_.at);
      if (s_.kind(behind) == TokenKind::Assign || s_.kind(behind) == TokenKind::Colon) {
        auto report = errors_.emit(begin(s_.at), end(behind - 1), diag::QuotedArgumentName);
        std::string_view name = behind == s_.at + 3 ? s_.text_of(s_.at + 1) : std::string_view();
        if (is_identifier(name) && s_.kind(behind) == TokenKind::Assign)
          report.fix(errors_.range(begin(s_.at), end(behind - 1)), std::string(name), "remove the quotes");
        if (s_.construct == Construct::Body) suggest_object(report, s_.start);
        return;
      }
    }
    auto report = at_fault(diag::ExpectedItem, found());
    if (s_.at == 0 && s_.found() == TokenKind::LeftBrace)
      report.help("a JSON configuration file must have the extension `.tf.json`");
    else if (continues_expression(s_.found()))
      report.help("an expression can continue on the next line only inside parentheses or brackets");
  }

  void after_name() {
    std::string name = start_name();
    switch (s_.found()) {
      case TokenKind::Newline:
      case TokenKind::RightBrace:
      case TokenKind::EndOfFile:
        errors_.emit(begin(s_.start), end(s_.start), diag::IncompleteItem, name);
        return;
      case TokenKind::Colon:
      case TokenKind::FatArrow:
      case TokenKind::Equal: {
        // `:=` is two tokens.
        size_t last = s_.kind(s_.at + 1) == TokenKind::Assign && begin(s_.at + 1) == end(s_.at) ? s_.at + 1 : s_.at;
        std::string_view sign = s_.text.substr(begin(s_.at), end(last) - begin(s_.at));
        errors_.emit(begin(s_.at), end(last), diag::WrongAssignmentSign, sign)
            .fix(errors_.range(begin(s_.at), end(last)), "=", "write `=`");
        return;
      }
      case TokenKind::Dot: {
        size_t last = s_.at;
        while (s_.kind(last) == TokenKind::Dot && s_.kind(last + 1) == TokenKind::Ident) last += 2;
        if (last > s_.at) --last;
        auto report = errors_.emit(begin(s_.start), end(last), diag::DottedArgumentName);
        if (s_.kind(last + 1) == TokenKind::LeftBrace)
          report.help("the parts of a block header are separated by spaces, and labels are quoted");
        return;
      }
      default:
        unexpected(fmt::format("`=` or `{{` after {}", name));
        return;
    }
  }

  void label() {
    std::string name = start_name();
    if ((s_.found() == TokenKind::Assign || s_.found() == TokenKind::Colon) &&
        s_.kind(s_.at + 1) == TokenKind::LeftBrace) {
      std::string remove = fmt::format("remove the {}", found());
      at_fault(diag::BlockHeader, fmt::format("{} in a block header", found()))
          .help(remove)
          .fix(errors_.range(end(s_.at - 1), end(s_.at)), "", remove);
      return;
    }
    switch (s_.found()) {
      case TokenKind::Assign:
        at_fault(diag::BlockHeader, "`=` in a block header")
            .help("write a block as `name \"label\" { ... }`; an argument has a single name and no labels");
        return;
      case TokenKind::Newline:
        if (s_.kind(s_.at + 1) == TokenKind::LeftBrace) {
          errors_.emit(begin(s_.at + 1), end(s_.at + 1), diag::BlockHeader, "`{` on its own line")
              .help("put the `{` on the same line as the block header")
              .note(range(s_.start), "the header starts here");
          return;
        }
        errors_.emit(begin(s_.start), end(s_.at - 1), diag::BlockHeader, fmt::format("no `{{` after {}", name))
            .help("write a block as `name \"label\" { ... }` and an argument as `name = value`");
        return;
      case TokenKind::Interpolation:
        errors_.emit(begin(s_.at), begin(s_.at) + 2, diag::TemplateInLabel);
        return;
      case TokenKind::ControlIf:
      case TokenKind::ControlElse:
      case TokenKind::ControlEndif:
      case TokenKind::ControlFor:
      case TokenKind::ControlEndfor:
        errors_.emit(begin(s_.at), begin(s_.at) + 2, diag::TemplateInLabel);
        return;
      default:
        at_fault(diag::BlockHeader, fmt::format("{} in a block header", found()))
            .help("a label that is not an identifier must be quoted");
        return;
    }
  }

  void item_end() {
    bool block = s_.previous() == TokenKind::RightBrace && is_block_end(s_.at - 1);
    std::string_view what = block ? "block" : "argument";
    if (s_.found() == TokenKind::Comma) {
      auto report = at_fault(diag::MissingNewline, what, "`,`");
      report.help("arguments are separated by newlines, not by commas");
      if (size_t brace = enclosing_brace(); brace != s_.at) suggest_object(report, brace);
      return;
    }
    auto report = at_fault(diag::MissingNewline, what, found());
    if (s_.found() == TokenKind::RightBrace)
      report.help(fmt::format("put the `}}` on its own line, after the {}", what));
    else if (s_.found() == TokenKind::Ident && s_.previous() == TokenKind::Number && end(s_.at - 1) == begin(s_.at))
      report.help("write numbers in decimal, without underscores, and strings in double quotes");
    else if (s_.found() == TokenKind::Ident && s_.previous() == TokenKind::QuoteClose && end(s_.at - 1) == begin(s_.at))
      report.help("write a double quote inside a string as `\\\"`");
    else if (s_.found() == TokenKind::Ident && s_.kind(s_.at + 1) == TokenKind::Assign)
      report.help("put each argument on its own line");
    else if (s_.found() == TokenKind::Colon || s_.found() == TokenKind::Assign)
      report.help("write an object with keys and values in braces");
    else
      hint_at_words(report);
  }

  // Whether this `}` closes the body of a block rather than an object.
  bool is_block_end(size_t brace) const {
    size_t depth = 0;
    for (size_t i = brace + 1; i-- > 0;) {
      if (s_.kind(i) == TokenKind::RightBrace) ++depth;
      if (s_.kind(i) == TokenKind::LeftBrace && --depth == 0)
        return i > 0 && (s_.kind(i - 1) == TokenKind::Ident || s_.kind(i - 1) == TokenKind::QuoteClose);
    }
    return false;
  }
  // The `{` that is open around the fault, when it is near; else the fault itself.
  size_t enclosing_brace() const {
    constexpr size_t kNear = 200;
    size_t depth = 0;
    for (size_t i = s_.at, steps = 0; i-- > 0 && steps < kNear; ++steps) {
      if (s_.kind(i) == TokenKind::RightBrace) ++depth;
      if (s_.kind(i) == TokenKind::LeftBrace && depth-- == 0) return i;
    }
    return s_.at;
  }

  // --- expressions

  void expression() {
    auto report = at_fault(diag::ExpectedExpression, found());
    if (s_.found() == TokenKind::Newline && s_.previous() != TokenKind::Comma && s_.at > 0)
      report.help(fmt::format(
          "the expression after {} must start on the same line, unless the whole expression is in parentheses",
          describe(s_.at - 1)));
    else if (s_.found() == TokenKind::Dot && s_.kind(s_.at + 1) == TokenKind::Number)
      report.help("a number must start with a digit, as in `0.5`");
    else if (s_.found() == TokenKind::Star && s_.previous() == TokenKind::Star)
      report.help("for exponentiation, use `pow(x, y)`");
    else if (s_.found() == TokenKind::Question && s_.previous() == TokenKind::Question)
      report.help(
          "use `coalesce(a, b)` for the first value that is neither null nor empty, or `a != null ? a : b` to test "
          "only for null");
    else if ((s_.found() == TokenKind::Plus || s_.found() == TokenKind::Minus) && s_.previous() == s_.found())
      report.help("values are immutable, so there is no increment or decrement operator");
    else if (s_.found() == TokenKind::Equal || s_.found() == TokenKind::Assign)
      report.help("use `==` to compare and `=` to set an argument");
  }

  void conditional() { note_start(at_fault(diag::MissingElse, found()), "the condition starts here"); }

  void call() {
    if (s_.wanted == TokenKind::LeftParen) {
      errors_.emit(begin(s_.start), end(s_.at - 1), diag::UncalledFunction);
      return;
    }
    if (s_.wanted == TokenKind::Ident) {
      unexpected("a name after `::`");
      return;
    }
    if (s_.previous() == TokenKind::Ellipsis) {
      at_fault(diag::ExpansionNotLast, found()).note(range(s_.start), "the call starts here");
      return;
    }
    if (s_.previous() == TokenKind::LeftParen) {
      at_fault(diag::ExpectedExpression, found());
      return;
    }
    auto report = missing_separator("`,` or `)`", "arguments");
    if (s_.found() == TokenKind::Assign || s_.found() == TokenKind::Colon)
      report.help("function arguments are positional and cannot be named");
    report.note(range(s_.start), "the call starts here");
  }

  void parentheses() {
    auto report = unexpected("an operator or `)`");
    hint_at_words(report);
    if (s_.found() == TokenKind::Comma) report.help("write a list in brackets: `[a, b]`");
    report.note(range(s_.start), "opened here");
  }

  void postfix() {
    if (s_.previous() == TokenKind::Dot) {
      auto report = at_fault(diag::ExpectedAttributeName, found());
      if (s_.found() == TokenKind::QuoteOpen) report.help("use index syntax for a quoted name: `a[\"name\"]`");
      if (s_.found() == TokenKind::LeftBracket) report.help("write an index without a dot: `a[0]`");
      return;
    }
    if (s_.wanted == TokenKind::RightBracket) {
      unexpected("`]` after the index").note(range(s_.start), "the index starts here");
      return;
    }
    at_fault(diag::ExpectedExpression, found()).help("write an index as `[0]`, `[\"name\"]` or `[*]`");
  }

  Diagnostics::Builder missing_separator(std::string_view wanted, std::string_view between) {
    auto report = at_fault(diag::MissingSeparator, wanted, between, found());
    if (starts_expression(s_.found()) && ends_operand(s_.previous())) {
      SourceRange gap = errors_.range(end(s_.at - 1), end(s_.at - 1));
      report.fix(gap, ",", "insert `,`");
    }
    return report;
  }

  void tuple() {
    if (s_.previous() == TokenKind::LeftBracket) {
      at_fault(diag::ExpectedExpression, found());
      return;
    }
    auto report = missing_separator("`,` or `]`", "list elements");
    if (s_.found() == TokenKind::Assign || s_.found() == TokenKind::Colon || s_.found() == TokenKind::FatArrow)
      report.help("list elements have no keys; for keys and values, write an object in braces");
    report.note(range(s_.start), "the list starts here");
  }

  void object() {
    if (s_.previous() == TokenKind::LeftBrace || s_.previous() == TokenKind::Comma ||
        s_.previous() == TokenKind::Newline) {
      if (s_.found() == TokenKind::Comma) {
        at_fault(diag::EmptyElement);
        return;
      }
      unexpected("an object key or `}`").note(range(s_.start), "the object starts here");
      return;
    }
    missing_separator("`,`, a new line or `}`", "object attributes").note(range(s_.start), "the object starts here");
  }

  void object_item() {
    if (s_.found() == TokenKind::FatArrow) {
      at_fault(diag::WrongAssignmentSign, "=>").fix(range(s_.at), "=", "write `=`");
      return;
    }
    bool compares = false;
    for (size_t i = s_.start; i < s_.at; ++i) compares |= s_.kind(i) == TokenKind::Equal;
    auto report = at_fault(diag::MissingValue, found());
    if (compares) {
      report.help("use `==` to compare and `=` to assign");
      return;
    }
    size_t next = s_.at;
    while (s_.kind(next) == TokenKind::QuoteOpen) next = behind_string(next);
    if (s_.kind(s_.start) == TokenKind::LeftBrace)
      report.help("an object cannot be a key; did you mean `}` instead of this `{`?");
    else if (s_.kind(next) == TokenKind::LeftBrace && s_.kind(s_.start) == TokenKind::Ident)
      report.help("an object cannot contain blocks; to write nested blocks, remove the `=` before the enclosing `{`");
    else if (s_.found() == TokenKind::Comma || s_.found() == TokenKind::RightBrace || s_.found() == TokenKind::Newline)
      report.help("write a list in brackets: `[a, b]`");
  }

  void for_expression() {
    std::string_view wanted;
    std::string_view help;
    switch (s_.construct) {
      case Construct::ForNames:
        if (s_.wanted == TokenKind::Ident) {
          wanted = "a variable name";
          if (s_.previous() == TokenKind::For && s_.found() != TokenKind::QuoteOpen)
            help = "to use `for` as an object key, quote it: `\"for\"`";
        } else {
          wanted = "`in`";
          if (s_.found() == TokenKind::Comma)
            help = "at most two variables are allowed: one for the key and one for the value";
        }
        break;
      case Construct::ForCollection:
        wanted = "`:` after the collection";
        break;
      case Construct::ForObject:
        if (s_.wanted == TokenKind::FatArrow) {
          wanted = "`=>` and the value";
          help = "an object needs keys and values, as in `{ for k, v in m : k => v }`; for a list, use brackets";
          break;
        }
        wanted = "`if`, `...` or `}`";
        if (s_.found() == TokenKind::Ellipsis) help = "put the `...` before the `if`";
        break;
      default:
        wanted = "`if` or `]`";
        if (s_.found() == TokenKind::FatArrow) help = "to produce an object with keys and values, use braces";
        if (s_.found() == TokenKind::Ellipsis) help = "grouping with `...` is only valid when the result is an object";
        break;
    }
    auto report = at_fault(diag::InvalidFor, wanted, found()).subject(std::string(wanted));
    if (!help.empty()) report.help(std::string(help));
  }

  void lone_expression() { unexpected("an operator or the end of the expression"); }

  // --- templates

  void sequence() {
    auto report = unexpected("`}` to end the template sequence");
    if (s_.kind(s_.start) == TokenKind::ControlElse && s_.found() == TokenKind::Ident && s_.text_of(s_.at) == "if")
      report.help(
          "for another condition, nest an `if` inside the `else`: `%{ else }%{ if ... }...%{ endif }%{ endif }`");
    note_start(report, "it starts here");
  }

  void directive() {
    const TokenKind found_kind = s_.found();
    bool is_directive = found_kind == TokenKind::ControlElse || found_kind == TokenKind::ControlEndif ||
                        found_kind == TokenKind::ControlEndfor;
    if (s_.construct == Construct::Directive) {
      bool loop = s_.kind(s_.start) == TokenKind::ControlFor;
      std::string wanted = fmt::format("`%{{ {} }}` to end the `{}` that starts at {}", loop ? "endfor" : "endif",
                                       loop ? "for" : "if", errors_.place(begin(s_.start)));
      if (!loop && found_kind == TokenKind::ControlElse) {
        at_fault(diag::UnbalancedDirective, "a second `%{ else }`").note(range(s_.start), "the `if` starts here");
        return;
      }
      unexpected(wanted).note(range(s_.start), "it starts here");
      return;
    }
    if (is_directive)
      at_fault(diag::UnbalancedDirective, fmt::format("{} without `%{{ {} }}`", kind_text(found_kind),
                                                      found_kind == TokenKind::ControlEndfor ? "for" : "if"));
    else
      unexpected("text or a template sequence");
  }

  const FaultSite& s_;
  SyntaxErrors& errors_;
};

}  // namespace

void explain_fault(const FaultSite& site, SyntaxErrors& errors) { Explainer(site, errors).run(); }

void explain_tree_fault(TreeFault fault, const FaultSite& site, SyntaxErrors& errors) {
  TokenSpan span = site.spans[site.at];
  switch (fault) {
    case TreeFault::EmptyElement:
      errors.emit(span.begin, span.end, diag::EmptyElement).fix(errors.range(span.begin, span.end), "", "remove it");
      return;
    case TreeFault::EmptyExpansion:
      errors.emit(span.begin, span.end, diag::ExpectedExpression, "`...`")
          .help("put `...` after the argument that it expands");
      return;
    case TreeFault::OneLineBody: {
      auto report = errors.emit(span.begin, span.end, diag::OneLineBlock);
      if (site.found() == TokenKind::Comma) report.help("put each argument on its own line, without commas");
      return;
    }
    case TreeFault::NestedSplat:
      errors.emit(span.begin, span.end, diag::NestedSplat).help("`[*]` can be nested: `a[*].b[*].c`");
      return;
    case TreeFault::LegacyIndexChain:
      errors.emit(span.begin, span.end, diag::LegacyIndexChain);
      return;
    case TreeFault::NumberWithDots:
      errors.emit(site.at < 2 ? span.begin : site.spans[site.at - 2].begin, span.end, diag::NumberWithDots);
      return;
  }
}

}  // namespace pravo::hcl
