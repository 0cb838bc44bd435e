#include "runtime/preflight/policy_grammar.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>
#include <re2/re2.h>

#include "ir/diagnostics/diagnostics.h"
#include "ir/value/json_codec.h"
#include "ir/value/json_reader.h"
#include "runtime/support/visible.h"

namespace pravo::preflight {

namespace {

// A single value may stand for a list.
std::span<const Value> listed_values(const Value* value) {
  if (value == nullptr) return {};
  return value->is_compound() && !value->is_keyed() ? value->elements() : std::span(value, 1);
}

std::optional<std::string_view> known_text(const Value* value) {
  if (value == nullptr || value->kind() != ValueKind::String) return std::nullopt;
  return value->as_string();
}

class PolicyGrammar {
 public:
  PolicyGrammar(PolicyUse use, bool is_marked) : use_(use), is_marked_(is_marked) {}

  std::vector<std::string> faults_of(const Value& document) && {
    if (!has_valid_keys(document, "the document", {"Id", "Statement", "Version"})) return std::move(faults_);
    if (const auto version = known_text(document.find("Version"));
        version && version != "2012-10-17" && version != "2008-10-17")
      add("`Version` must be `2012-10-17`, not " + quoted(*version));
    const std::span<const Value> statements = listed_values(document.find("Statement"));
    if (statements.empty()) add("it has no statement");
    for (size_t i = 0; i < statements.size(); ++i) check_statement(statements[i], i);
    return std::move(faults_);
  }

 private:
  void add(std::string fault) {
    if (std::ranges::count(faults_, fault) == 0) faults_.push_back(std::move(fault));
  }

  std::string quoted(std::string_view text) const {
    return is_marked_ ? "(sensitive value)" : fmt::format("`{}`", runtime::visible_line(std::string(text)));
  }

  // A misspelt element would also be reported as missing, so the caller stops after one.
  bool has_valid_keys(const Value& object, const std::string& owner, const std::vector<std::string_view>& allowed) {
    if (object.is_known() && !object.is_null() && !object.is_keyed()) add(owner + " is not a JSON object");
    if (!object.is_keyed()) return false;
    const size_t before = faults_.size();
    for (size_t i = 0; i < object.length(); ++i) {
      const std::string_view key = object.key(i).view();
      if (std::ranges::count(allowed, key) > 0) continue;
      const std::string_view meant = is_marked_ ? "" : closest_name(key, allowed);
      add(fmt::format("{} has the unknown element {}{}", owner, quoted(key),
                      meant.empty() ? "" : fmt::format(" instead of `{}`", meant)));
    }
    return faults_.size() == before;
  }

  void check_statement(const Value& statement, size_t index) {
    const std::string name = fmt::format("statement {}", index + 1);
    if (!has_valid_keys(statement, name,
                        {"Action", "Condition", "Effect", "NotAction", "NotPrincipal", "NotResource", "Principal",
                         "Resource", "Sid"}))
      return;
    if (statement.find("Effect") == nullptr) add(name + " has no `Effect`");
    if (const auto effect = known_text(statement.find("Effect")); effect && !is_effect(*effect))
      add("`Effect` must be `Allow` or `Deny`, not " + quoted(*effect));
    check_presence(statement, name, "Action", true);
    check_presence(statement, name, "Resource", use_ != PolicyUse::Trust);
    check_presence(statement, name, "Principal", use_ != PolicyUse::Identity);
    for (const char* element : {"Action", "NotAction"})
      for (const Value& action : listed_values(statement.find(element))) check_action(action);
    for (const char* element : {"Resource", "NotResource"})
      for (const Value& resource : listed_values(statement.find(element))) check_resource(resource);
    if (use_ != PolicyUse::Resource) check_id(known_text(statement.find("Sid")).value_or(""));
    if (const Value* condition = statement.find("Condition"); condition != nullptr && condition->is_keyed())
      for (size_t i = 0; i < condition->length(); ++i) check_operator(condition->key(i).view());
  }

  // AWS accepts `allow` in a trust policy. Only for identity policies is the opposite established.
  bool is_effect(llvm::StringRef text) const {
    if (use_ == PolicyUse::Identity) return text == "Allow" || text == "Deny";
    return text.equals_insensitive("allow") || text.equals_insensitive("deny");
  }

  void check_presence(const Value& statement, const std::string& name, const std::string& element, bool is_required) {
    int possible = 0;
    int certain = 0;
    for (const Value* value : {statement.find(element), statement.find("Not" + element)}) {
      if (listed_values(value).empty()) continue;
      ++possible;
      if (value->is_known() && !value->is_null()) ++certain;
    }
    if (is_required && possible == 0) add(fmt::format("{} has no `{}`", name, element));
    if (is_required && certain > 1) add(fmt::format("{0} has both `{1}` and `Not{1}`", name, element));
    if (!is_required && certain > 0)
      add(fmt::format("{} has a `{}`, which {} policy cannot have", name, element,
                      use_ == PolicyUse::Trust ? "a trust" : "an identity"));
  }

  void check_action(const Value& action) {
    if (action.is_compound()) add("an action is a list or an object, not a string");
    if (const auto text = known_text(&action); text && text != "*" && std::ranges::count(*text, ':') != 1)
      add(fmt::format("the action {} does not have the form `SERVICE:NAME`", quoted(*text)));
  }

  void check_resource(const Value& resource) {
    if (resource.is_compound()) return add("a resource is a list or an object, not a string");
    const std::string start(resource.is_unknown() ? resource.refinements().prefix.view()
                                                  : known_text(&resource).value_or("*"));
    // The last two start a policy variable.
    for (const std::string_view valid : {"arn:", "*", "${", "&{"})
      if (start.starts_with(valid) || (resource.is_unknown() && valid.starts_with(start))) return;
    add(fmt::format("the resource {} is neither an ARN nor `*`",
                    quoted(resource.is_unknown() ? start + "..." : start)));
  }

  void check_id(std::string_view id) {
    if (!std::ranges::all_of(id, llvm::isAlnum))
      add(fmt::format("the `Sid` {} may have only letters and digits", quoted(id)));
    if (use_ == PolicyUse::Identity && !id.empty() && !ids_.insert(id).second)
      add(fmt::format("the `Sid` {} is repeated", quoted(id)));
  }

  void check_operator(std::string_view name) {
    static const RE2 kOperator(
        "(?i)(ForAllValues:|ForAnyValue:)?((String|Arn)(Not)?(Equals|Like)(IgnoreCase)?|Bool|Binary(Not)?Equals|Null|"
        "(Numeric|Date)((Not)?Equals|(Less|Greater)Than(Equals)?)|(Not)?IpAddress)(IfExists)?");
    if (!RE2::FullMatch(std::string(name), kOperator)) add(fmt::format("{} is not a condition operator", quoted(name)));
  }

  const PolicyUse use_;
  const bool is_marked_;
  std::set<std::string_view> ids_;
  std::vector<std::string> faults_;
};

}  // namespace

std::vector<std::string> policy_faults(const Value& document, PolicyUse use) {
  const Result<Value> decoded = document.kind() == ValueKind::String ? decode_json(document.as_string()) : document;
  if (!decoded.ok()) {
    // The decoder also refuses a repeated key, which the provider accepts.
    JsonReader reader(document.as_string());
    if (reader.skip_value() && reader.peek() == JsonReader::Token::End) return {};
    const std::string_view read = document.as_string().substr(0, reader.offset());
    return {any(document.marks()) ? "it is not JSON"
                                  : fmt::format("it is not JSON, from line {}", std::ranges::count(read, '\n') + 1)};
  }
  return PolicyGrammar(use, any(document.deep_marks())).faults_of(*decoded);
}

}  // namespace pravo::preflight
