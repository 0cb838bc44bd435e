// text/template: runs a Go template on CUE data.
#include <fmt/format.h>
#include <algorithm>

#include "ir/base/sizes.h"
#include "ir/cue/library/format_packages.h"
#include "ir/cue/library/template_parser.h"
#include "ir/value/limits.h"

namespace pravo::cue {

namespace template_package {
namespace {

using go_template::Command;
using go_template::Datum;
using go_template::Node;
using go_template::Nodes;
using go_template::Pipeline;
using go_template::template_fault;
using go_template::Term;

// A step is a node, a term, a turn of a loop, or 16 bytes that a function reads or makes. It takes far longer than an
// instruction of the IR.
constexpr uint64_t kMaxTemplateSteps = kMaxSteps / 10;
constexpr uint64_t kBytesPerStep = 16;
// Comparing names is fast.
constexpr uint64_t kNamesPerStep = 64;

enum class Flow : uint8_t { Next, Break, Continue };

class Executor {
 public:
  Executor(std::string_view source, const go_template::Templates& templates) : source_(source), templates_(templates) {}

  Result<Data> run(const Data& data) {
    Result<Flow> flow = run_template("", data.is(kNull) ? Datum::absent() : Datum{data});
    if (!flow) return go_template::located(flow.take_error(), source_, offset_);
    return repaired_string(out_);
  }

 private:
  struct Variable {
    std::string_view name;
    Datum value;
  };

  // Counts a level of recursion while it lives.
  class Level {
   public:
    explicit Level(unsigned& depth) : depth_(++depth) {}
    Level(const Level&) = delete;
    Level& operator=(const Level&) = delete;
    ~Level() { --depth_; }

   private:
    unsigned& depth_;
  };

  std::unique_ptr<EvalError> spend(uint64_t steps) {
    steps_ += steps;
    if (depth_ > kMaxDepth)
      return fail(EvalErrorKind::Limit, fmt::format("templates and actions nest more than {} levels deep", kMaxDepth),
                  0);
    if (steps_ > kMaxTemplateSteps)
      return fail(EvalErrorKind::Limit, fmt::format("it takes more than {} steps", kMaxTemplateSteps), 0);
    return nullptr;
  }

  Result<Flow> write(std::string_view text) {
    if (out_.size() + text.size() > kMaxText) return too_large_text();
    out_ += text;
    return Flow::Next;
  }

  Result<Flow> run_template(const std::string& name, const Datum& dot) {
    const auto found = templates_.find(name);
    if (found == templates_.end()) return template_fault("the template `" + name + "` is not defined");
    std::vector<Variable> outer = {{"$", dot}};
    variables_.swap(outer);
    Result<Flow> flow = run_nodes(found->second, dot);
    variables_.swap(outer);
    return flow;
  }

  Result<Flow> run_nodes(const Nodes& nodes, const Datum& dot) {
    const Level level(depth_);
    for (const Node& node : nodes) {
      offset_ = node.offset;
      if (auto error = spend(1 + node.text.size() / kBytesPerStep)) return error;
      Result<Flow> flow = run_node(node, dot);
      if (!flow || *flow != Flow::Next) return flow;
    }
    return Flow::Next;
  }

  Result<Flow> run_node(const Node& node, const Datum& dot) {
    if (node.kind == Node::Kind::Text) return write(node.text);
    if (node.kind == Node::Kind::Break) return Flow::Break;
    if (node.kind == Node::Kind::Continue) return Flow::Continue;
    const size_t scope = variables_.size();
    PRAVO_TRY(value, evaluate(node.pipeline, dot));
    if (node.kind == Node::Kind::Template) return run_template(node.text, value);
    if (node.kind == Node::Kind::Action) return node.pipeline.variables.empty() ? write_value(value) : Flow::Next;
    Result<Flow> flow = node.kind == Node::Kind::Range ? run_range(node, value, dot)
                        : value.is_true() ? run_nodes(node.body, node.kind == Node::Kind::With ? value : dot)
                                          : run_nodes(node.otherwise, dot);
    variables_.resize(scope);
    return flow;
  }

  Result<Flow> write_value(const Datum& value) {
    if (value.data.is(kNull)) return write("<no value>");
    PRAVO_TRY(text, go_template::print({&value, 1}));
    if (auto error = spend(value.data.is(kString) ? 0 : text.size() / 2)) return error;
    return write(text);
  }

  static Result<int64_t> count_turns(const Node& node, const Datum& range) {
    const Data& data = range.data;
    if (data.is(kList)) return std::ssize(data.elements());
    if (data.is(kStruct)) return std::ssize(data.fields());
    if (data.is(kBytes)) return std::ssize(data.text());
    if (data.is(kNull)) return 0;
    if (!range.is_integer())
      return template_fault("cannot range over a value of kind `" + kinds_text(data.kind()) + "`");
    if (node.pipeline.variables.size() > 1) return template_fault("cannot range over an integer with two variables");
    return range.integer();
  }

  Result<Flow> run_range(const Node& node, const Datum& range, const Datum& dot) {
    PRAVO_TRY(turns, count_turns(node, range));
    if (turns <= 0) {
      PRAVO_TRY(flow, run_nodes(node.otherwise, dot));
      // As in Go, a `break` here ends this loop and not the one around it.
      return flow == Flow::Break ? Flow::Next : flow;
    }
    const Data& data = range.data;
    std::vector<const Data::Fields::value_type*> fields;
    if (data.is(kStruct)) fields = go_template::sorted_fields(data);
    steps_ += fields.size();
    const std::vector<std::string_view>& names = node.pipeline.variables;
    const size_t scope = variables_.size();
    for (int64_t i = 0; i < turns; ++i) {
      if (auto error = spend(1 + (data.is(kStruct) ? fields[to_size(i)]->first.size() / kBytesPerStep : 0)))
        return error;
      const Datum element =
          data.is(kList)     ? Datum{data.elements()[to_size(i)]}
          : data.is(kStruct) ? Datum{fields[to_size(i)]->second}
          : data.is(kBytes)  ? Datum{Data::integer(static_cast<uint8_t>(data.text()[to_size(i)])), Datum::Origin::Byte}
                             : Datum{Data::integer(i), range.origin};
      // The pipeline has declared or assigned them, so they exist.
      if (!names.empty()) *find_variable(names.back()) = element;
      if (names.size() > 1)
        *find_variable(names[0]) = {data.is(kStruct) ? Data::string(fields[to_size(i)]->first) : Data::integer(i),
                                    Datum::Origin::Template};
      PRAVO_TRY(flow, run_nodes(node.body, element));
      variables_.resize(scope);
      if (flow == Flow::Break) break;
    }
    return Flow::Next;
  }

  // Null if the action that declares it has not run.
  Datum* find_variable(std::string_view name) {
    steps_ += variables_.size() / kNamesPerStep;
    const auto found = std::find_if(variables_.rbegin(), variables_.rend(),
                                    [&](const Variable& variable) { return variable.name == name; });
    return found == variables_.rend() ? nullptr : &found->value;
  }

  static std::unique_ptr<EvalError> undefined(std::string_view variable) {
    return template_fault(fmt::format("the variable `{}` is not defined", variable));
  }

  Result<Datum> evaluate(const Pipeline& pipeline, const Datum& dot) {
    const Level level(depth_);
    Datum value = Datum::absent();
    for (const Command& command : pipeline.commands) {
      const Term& head = command[0];
      if (head.kind == Term::Kind::Constant && head.constant.data.is(kNull))
        return template_fault("`nil` can only be an operand");
      const Datum* piped = &command == pipeline.commands.data() ? nullptr : &value;
      PRAVO_TRY(result, evaluate(head, std::span(command).subspan(1), piped, dot));
      value = result.data.is(kNull) ? Datum::absent() : std::move(result);
    }
    for (const std::string_view name : pipeline.variables) {
      if (!pipeline.assigns) variables_.push_back({name, {}});
      Datum* variable = find_variable(name);
      if (variable == nullptr) return undefined(name);
      *variable = value;
    }
    return value;
  }

  // `piped` is the result of the command before, if there is one.
  Result<Datum> evaluate(const Term& term, std::span<const Term> operands, const Datum* piped, const Datum& dot) {
    if (auto error = spend(1 + term.fields.size())) return error;
    if (term.kind == Term::Kind::Call && term.fields.empty()) return call(*term.function, operands, piped, dot);
    PRAVO_TRY(value, evaluate_primary(term, dot));
    for (const std::string_view name : term.fields) {
      if (value.origin == Datum::Origin::Absent) return value;
      if (!value.data.is(kStruct))
        return template_fault(
            fmt::format("cannot select `.{}` from a value of kind `{}`", name, kinds_text(value.data.kind())));
      steps_ += value.data.fields().size() / kNamesPerStep;
      const Data* field = value.data.find(name);
      value = field != nullptr ? Datum{*field} : Datum::absent();
    }
    if (!operands.empty() || piped != nullptr) return template_fault("only a function can take operands");
    return value;
  }

  Result<Datum> evaluate_primary(const Term& term, const Datum& dot) {
    switch (term.kind) {
      case Term::Kind::Constant:
        return term.constant;
      case Term::Kind::Dot:
        return dot;
      case Term::Kind::Variable:
        if (const Datum* variable = find_variable(term.variable)) return *variable;
        return undefined(term.variable);
      case Term::Kind::Call:
        return call(*term.function, {}, nullptr, dot);
      case Term::Kind::Group:
        return evaluate(term.group, dot);
    }
    PRAVOC_UNREACHABLE();
  }

  Result<Datum> call(const go_template::Function& function, std::span<const Term> terms, const Datum* piped,
                     const Datum& dot) {
    const size_t count = terms.size() + (piped != nullptr ? 1 : 0);
    if (count < function.least_operands || count > function.most_operands)
      return template_fault(
          fmt::format("`{}` has too {} operands", function.name, count < function.least_operands ? "few" : "many"));
    std::vector<Datum> operands;
    for (const Term& term : terms) {
      PRAVO_TRY(operand, evaluate(term, {}, nullptr, dot));
      if (function.run == nullptr && operand.is_true() == (function.name == "or")) return operand;
      operands.push_back(std::move(operand));
    }
    if (piped != nullptr) operands.push_back(*piped);
    if (function.run == nullptr) return operands.back();
    PRAVO_TRY(result, function.run(operands));
    if (auto error = spend(steps_of_call(function.name, operands, result.data))) return error;
    return result;
  }

  static uint64_t steps_of_call(std::string_view function, go_template::Operands operands, const Data& result) {
    if (function == "len" || function == "not") return 0;
    if (function == "index") return operands[0].data.is(kStruct) ? operands[0].data.fields().size() / kNamesPerStep : 0;
    uint64_t bytes = result.is(kText)   ? result.text().size()
                     : result.is(kList) ? result.elements().size() * sizeof(Data)
                                        : 0;
    if (function == "slice") return bytes / kBytesPerStep;
    for (const Datum& operand : operands) {
      // Printing a list or a struct takes a step for every few bytes.
      if (operand.data.is(kList | kStruct) && result.is(kText)) return bytes / 2;
      if (operand.data.is(kText)) bytes += operand.data.text().size();
    }
    return bytes / kBytesPerStep;
  }

  std::string_view source_;
  const go_template::Templates& templates_;
  std::vector<Variable> variables_;
  std::string out_;
  size_t offset_ = 0;  // of the node that is running
  uint64_t steps_ = 0;
  unsigned depth_ = 0;
};

Result<Data> execute(Arguments arguments) {
  const std::string& source = arguments[0].text();
  PRAVO_TRY(templates, go_template::parse_templates(source));
  if (auto error = over_encoding_limits(arguments[1])) return error;
  return Executor(source, templates).run(arguments[1]);
}

Result<Data> html_escape(Arguments arguments) { return Data::string(go_template::html_escaped(arguments[0].text())); }

Result<Data> js_escape(Arguments arguments) { return Data::string(go_template::js_escaped(arguments[0].text())); }

}  // namespace
}  // namespace template_package

LibraryPackage make_template_package() {
  LibraryPackage package;
  package.functions = {
      {"Execute", {kString, kAnyKind}, kString, template_package::execute},
      {"HTMLEscape", {kString}, kString, template_package::html_escape},
      {"JSEscape", {kString}, kString, template_package::js_escape},
  };
  return package;
}

}  // namespace pravo::cue
