#include "tools/driver/migration/version.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "frontend/hcl/char_class.h"
#include "tools/driver/migration/reads.h"

namespace pravo::driver {

namespace {

using hcl::NodeId;
using hcl::NodeKind;
using tfindex::Declared;
using tfindex::find_item;
using tfindex::Item;

// Bounds the steps that a cycle of locals could pile up.
constexpr size_t kMaxValueSteps = 16;

// Where the value of one read comes from.
struct Provenance {
  bool is_ephemeral = false;
  bool has_secret = false;  // that the state will not hold
  std::string input;        // something else that can change, in words
  std::string unknown;      // something that cannot be followed, in words

  bool hides() const { return is_ephemeral || has_secret; }
};

bool is_true(const Item* argument) {
  return argument != nullptr && !argument->is_block() && argument->document->text(argument->value) != "false";
}

bool has_secret_attribute(const Item* type) {
  const std::string_view text = type == nullptr ? "" : type->document->text(type->span);
  for (size_t begin = 0, end = 0; begin < text.size(); begin = ++end) {
    while (end < text.size() && hcl::is_identifier_byte(text[end])) ++end;
    if (may_name_secret(text.substr(begin, end - begin))) return true;
  }
  return false;
}

// A sensitive object often has a host or a port beside the password.
bool may_hold_settings(const Item& variable, const ValueSteps& steps) {
  const std::string last = steps.empty() ? "" : steps.back();
  if (may_name_secret(last)) return false;
  const Item* type = variable.argument("type");
  if (type != nullptr && type->document->text(type->span).find("object") != std::string_view::npos) return true;
  return !last.empty() && !may_name_secret(variable.label(0));
}

// These never change for an instance.
bool is_instance_key(const tfindex::Reference& reference) {
  const std::string address = reference.address();
  if (address != "each.value") return address == "each.key" || address == "count.index";
  const Item* collection = reference.argument->top().argument("for_each");
  if (collection == nullptr) return false;
  const tfindex::Document& file = *collection->document;
  return file.tree.kind(collection->value) == NodeKind::Call &&
         file.text(file.tree.child(collection->value, 0)) == "toset";
}

std::string literals_in(const Item& argument) { return fmt::format("the literals in `{}`", argument.name.text); }

// The reads of one argument often lead to the same large tables.
using KnownReads = std::map<std::tuple<const Item*, Secrecy, ValueSteps>, ExpressionReads>;

class ProvenanceSearch {
 public:
  ProvenanceSearch(ProgramSyntax& modules, const SecretBlocks& blocks, KnownReads& known)
      : modules_(modules), blocks_(blocks), known_(known) {}

  Provenance run(ModuleId start, const ExpressionRead& first) {
    follow(start, first);
    while (!waiting_.empty()) {
      const auto [module, argument, secrecy, steps] = waiting_.back();
      waiting_.pop_back();
      const auto [entry, is_new] = known_.try_emplace({argument, secrecy, steps});
      if (is_new) entry->second = find_reads(*argument, argument->value, {secrecy, steps});
      const ExpressionReads& found = entry->second;
      out_.has_secret |= found.has_secret_literal;
      if (found.has_literal_setting) out_.input = literals_in(*argument);
      if (found.has_secret_literal) out_.input = "a literal secret";
      if (!found.impure_function.empty()) out_.unknown = fmt::format("the result of `{}`", found.impure_function);
      for (const ExpressionRead& read : found.reads) follow(module, read);
    }
    // A condition on a secret is no other input.
    for (const auto& [variable, is_secret] : root_variables_)
      if (!is_secret) out_.input = fmt::format("`{}`", variable.first);
    return std::move(out_);
  }

 private:
  using Pending = std::tuple<ModuleId, const Item*, Secrecy, ValueSteps>;

  void add(ModuleId module, const Item* argument, ValueDemand demand) {
    if (argument == nullptr || argument->is_block()) return;
    if (demand.steps.size() > kMaxValueSteps) demand.steps.clear();
    Pending pending(module, argument, demand.secrecy, std::move(demand.steps));
    if (seen_.insert(pending).second) waiting_.push_back(std::move(pending));
  }

  void follow(ModuleId module, const ExpressionRead& read) {
    const tfindex::Reference& reference = read.reference;
    if (is_instance_key(reference)) return;
    const std::string address = reference.address();
    const std::string quoted = fmt::format("`{}`", address);
    ValueDemand demand = read.demand;
    if (address == "each.value") {
      demand.steps.emplace(demand.steps.begin());
      return add(module, reference.argument->top().argument("for_each"), std::move(demand));
    }
    if (reference.kind == Declared::None) {
      out_.input = quoted;
      return;
    }
    const edit::ModuleSyntax& syntax = modules_.at(reference.root);
    const Item* declared = syntax.declaration(reference.kind, reference.name);
    if (declared == nullptr ||
        (reference.kind == Declared::Local && syntax.is_named_elsewhere("locals", reference.name))) {
      out_.unknown = quoted;
      return;
    }
    const bool is_ephemeral = blocks_.ephemeral.contains(declared);
    out_.is_ephemeral |= is_ephemeral;
    if (reference.kind == Declared::Local) return add(module, declared, std::move(demand));
    if (reference.kind == Declared::Variable) return variable(module, *declared, std::move(demand));
    if (reference.kind == Declared::Call) return call(module, *declared, std::move(demand));
    out_.has_secret |= is_ephemeral;
    if (is_ephemeral) return;
    out_.input = quoted;
  }

  void variable(ModuleId module, const Item& declared, ValueDemand demand) {
    const bool is_whole = std::ranges::all_of(demand.steps, &std::string::empty);
    if (is_true(declared.argument("sensitive")) || (is_whole && blocks_.variables.contains(&declared)))
      demand.secrecy = Secrecy::Whole;
    for (const ModuleCaller& caller : modules_.callers(module)) {
      const Item* block = modules_.block_at(caller.call->range);
      if (block == nullptr || modules_.at(caller.call->range).is_named_elsewhere(block->label(0), declared.label(0)))
        out_.unknown = fmt::format("`var.{}`", declared.label(0));
      else if (const Item* given = block->argument(declared.label(0)))
        add(caller.module, given, demand);
      else
        add(module, declared.argument("default"), demand);
    }
    if (!modules_.callers(module).empty()) return;
    if ((is_whole || demand.steps.back().empty()) && has_secret_attribute(declared.argument("type")))
      demand.secrecy = std::max(demand.secrecy, Secrecy::Part);
    out_.has_secret |= demand.secrecy != Secrecy::Unknown;
    root_variables_[{fmt::format("var.{}", declared.label(0)), demand.steps}] |=
        demand.secrecy == Secrecy::Whole && blocks_.ephemeral.contains(&declared) &&
        !may_hold_settings(declared, demand.steps);
  }

  void call(ModuleId module, const Item& block, ValueDemand demand) {
    const ModuleId target = modules_.target_of(module, block.label(0));
    if (!target.valid()) {
      // A module that is not installed may return any of its arguments.
      for (const Item& argument : block.items)
        if (!edit::has_word("depends_on providers", argument.name.text))
          add(module, &argument, {may_name_secret(argument.name.text) ? Secrecy::Whole : Secrecy::Unknown, {}});
      out_.input = fmt::format("`module.{}`", block.label(0));
      return;
    }
    auto take_step = [&] {
      std::string step;
      if (demand.steps.empty()) return step;
      step = std::move(demand.steps.front());
      demand.steps.erase(demand.steps.begin());
      return step;
    };
    if (block.argument("count") != nullptr || block.argument("for_each") != nullptr) take_step();
    const std::string selected = take_step();
    for (const OutputInfo& output : modules_.program().body(target).outputs) {
      if (!selected.empty() && modules_.program().text(output.name) != selected) continue;
      const Item* declared = modules_.block_at(output.range);
      if (declared == nullptr) out_.unknown = fmt::format("`module.{}`", block.label(0));
      out_.is_ephemeral |= blocks_.ephemeral.contains(declared);
      add(target, find_item(declared, "value"),
          {is_true(find_item(declared, "sensitive")) ? Secrecy::Whole : demand.secrecy, demand.steps});
    }
  }

  ProgramSyntax& modules_;
  const SecretBlocks& blocks_;
  KnownReads& known_;
  std::set<Pending> seen_;
  std::vector<Pending> waiting_;
  std::map<std::pair<std::string, ValueSteps>, bool> root_variables_;  // whether it is the migrated secret
  Provenance out_;
};

// Outside of conditions and keys, where it may be a secret.
bool has_string(const hcl::SyntaxTree& tree, NodeId node) {
  const NodeKind kind = tree.kind(node);
  if (kind == NodeKind::StringPart) return true;
  const uint32_t end = kind == NodeKind::Index ? 1 : tree.child_count(node);
  for (uint32_t i = kind == NodeKind::Conditional ? 1 : 0; i < end; ++i)
    if (has_string(tree, tree.child(node, i))) return true;
  return false;
}

class VersionPlanner {
 public:
  VersionPlanner(ProgramSyntax& modules, const SecretBlocks& blocks, const VersionRequest& request,
                 MigrationDraft& draft)
      : modules_(modules),
        blocks_(blocks),
        request_(request),
        draft_(draft),
        argument_(*request.argument),
        file_(*argument_.document) {}

  VersionPlan run() {
    const NodeId value = guard_against_null();
    add_reads(argument_, value, {Secrecy::Whole, {}});
    std::vector<std::string> inputs;
    for (const std::string& text : digested_) {
      // As `var.user` has `var.user.password`.
      if (const auto secret = hidden_.lower_bound(text); secret != hidden_.end() && contains(text, *secret))
        refuse_input(fmt::format("other parts of `{}`", text.substr(0, text.find('['))));
      inputs.push_back(certain_.contains(text) ? text : fmt::format("try({}, null)", text));
    }
    out_.has_digest = !inputs.empty();
    if (out_.has_digest && (request_.is_generated || request_.is_shared))
      draft_.refuse("{} also depends on `{}`, whose change would {}", request_.name, first_digested_,
                    request_.is_generated ? "rotate the secret" : "write the secret to only some of its consumers");
    // Seven digits fit any provider's integers, and the counter keeps the sum above zero.
    const std::string number = inputs.empty() ? request_.counter
                                              : fmt::format("{} + parseint(substr(sha256(jsonencode([{}])), 0, 7), 16)",
                                                            request_.counter, fmt::join(inputs, ", "));
    out_.expression = before_ + number + after_;
    return std::move(out_);
  }

 private:
  static bool contains(std::string_view outer, std::string_view inner) {
    return inner.starts_with(outer) && (inner.size() == outer.size() || !hcl::is_identifier_byte(inner[outer.size()]));
  }

  void refuse_input(std::string_view input) {
    draft_.refuse("{} also depends on {}, whose changes would no longer be applied", request_.name, input);
  }

  // Providers want the argument and its version to be null together. Returns the part of the value that is written.
  NodeId guard_against_null() {
    const hcl::SyntaxTree& tree = file_.tree;
    NodeId value = argument_.value;
    if (!may_be_null(modules_, request_.module, argument_, value)) return value;
    NodeId copied = value;
    for (const uint32_t arm : {1U, 2U}) {
      if (tree.kind(argument_.value) != NodeKind::Conditional) break;
      const NodeId other = tree.child(argument_.value, 3 - arm);
      if (tree.kind(tree.child(argument_.value, arm)) != NodeKind::Null ||
          may_be_null(modules_, request_.module, argument_, other))
        continue;
      copied = tree.child(argument_.value, 0);
      before_ = fmt::format("{} ? {}", file_.text(copied), arm == 1 ? "null : " : "");
      after_ = arm == 1 ? "" : " : null";
      value = other;
    }
    const bool is_whole = copied == argument_.value;
    if (is_whole) {
      const bool needs_parentheses = tree.kind(copied) == NodeKind::Conditional;
      before_ = fmt::format("{}{}{} == null ? null : ", needs_parentheses ? "(" : "", file_.text(copied),
                            needs_parentheses ? ")" : "");
    }
    auto is_ephemeral = [&](const ExpressionRead& read) { return provenance(read).is_ephemeral; };
    const ExpressionReads condition = find_reads(argument_, copied, {});
    if (is_whole && request_.is_map)
      draft_.refuse("{} or one of its elements may be null, which the write-only argument cannot be", request_.name);
    else if (before_.find('\n') != std::string::npos || (is_whole && has_string(tree, copied)) ||
             !condition.impure_function.empty() || std::ranges::any_of(condition.reads, is_ephemeral))
      draft_.refuse("{} may be null, which a write-only argument with a version cannot be", request_.name);
    return value;
  }

  Provenance provenance(const ExpressionRead& read) {
    return ProvenanceSearch(modules_, blocks_, known_reads_).run(request_.module, read);
  }

  void add_reads(const Item& argument, NodeId value, const ValueDemand& demand) {
    ExpressionReads found = find_reads(argument, value, demand);
    if (!found.impure_function.empty()) refuse_input(fmt::format("the result of `{}`", found.impure_function));
    // Whoever edits them does not see the version.
    if (found.has_literal_setting && &argument != &argument_) refuse_input(literals_in(argument));
    std::set<std::pair<std::string_view, ValueSteps>> secrets;
    for (const ExpressionRead& read : found.reads)
      if (read.demand.secrecy == Secrecy::Whole) secrets.emplace(read.text, read.demand.steps);
    for (ExpressionRead& read : found.reads) {
      // The argument as a whole is a secret by definition, which says nothing about its parts.
      read.demand.secrecy = secrets.contains({read.text, read.demand.steps}) ? Secrecy::Whole : Secrecy::Unknown;
      if (!is_instance_key(read.reference)) add_read(read);
    }
  }

  void add_read(const ExpressionRead& read) {
    if (draft_.is_abandoned()) return;
    const Provenance from = provenance(read);
    if (!from.unknown.empty()) return refuse_input(from.unknown);
    const std::string text(read.text);
    // Its other consumers would follow a change, and a digest of it could be used to test guesses.
    if (from.has_secret && !from.is_ephemeral)
      return refuse_input(fmt::format("the secret `{}`", read.reference.address()));
    if (from.is_ephemeral && from.input.empty() && read.reference.kind != Declared::Local) {
      hidden_.insert(text);
      return;
    }
    bool can_digest = !from.hides();
    if (can_digest && read.demand.steps.size() > read.steps_in_text) {
      // The digest would be of more than the argument reads.
      ExpressionRead whole = read;
      whole.demand = {Secrecy::Unknown, read.demand.steps};
      whole.demand.steps.resize(read.steps_in_text);
      const Provenance more = provenance(whole);
      can_digest = !more.hides() && more.unknown.empty();
    }
    if (can_digest) {
      if (digested_.empty()) first_digested_ = read.reference.address();
      digested_.insert(text);
      if (!read.demand.may_fail) certain_.insert(text);
    } else if (read.reference.kind == Declared::Local && read.demand.steps.size() <= kMaxValueSteps) {
      // Its parts can be told apart, and mean the same in the resource.
      const Item& local = *modules_.at(read.reference.root).declaration(Declared::Local, read.reference.name);
      if (expanded_.emplace(&local, read.demand.steps).second) add_reads(local, local.value, read.demand);
    } else if (!from.input.empty()) {
      refuse_input(from.input);
    }
  }

  ProgramSyntax& modules_;
  const SecretBlocks& blocks_;
  const VersionRequest& request_;
  MigrationDraft& draft_;
  const Item& argument_;
  const tfindex::Document& file_;
  std::string before_;  // and after the number, to make it null
  std::string after_;
  Sentences digested_;
  std::set<std::string> certain_;  // of those, the ones that cannot fail
  std::string first_digested_;     // as an address, since a key may be a secret
  std::set<std::string> hidden_;
  std::set<std::pair<const Item*, ValueSteps>> expanded_;
  KnownReads known_reads_;
  VersionPlan out_;
};

}  // namespace

VersionPlan plan_version(ProgramSyntax& modules, const SecretBlocks& blocks, const VersionRequest& request,
                         MigrationDraft& draft) {
  return VersionPlanner(modules, blocks, request, draft).run();
}

}  // namespace pravo::driver
