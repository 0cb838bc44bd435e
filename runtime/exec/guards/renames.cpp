#include "runtime/exec/guards/renames.h"

#include <algorithm>
#include <deque>
#include <set>

#include <llvm/ADT/STLExtras.h>
#include <llvm/ADT/StringExtras.h>

#include "runtime/plan/rename.h"

namespace pravo::runtime {

namespace {

using preflight::Sameness;

// An object before the plan, or the result of a create.
struct End {
  const InstanceChange* change;
  preflight::ObjectKeys keys;
  bool is_paired = false;

  const ResourceAddress& resource() const { return change->address.resource; }
};
using Ends = std::pair<const End*, const End*>;  // old, new

std::vector<InstanceKey> instance_keys(const End& end) {
  std::vector<InstanceKey> out;
  for (const ModulePath::Step& step : end.resource().module->steps()) out.push_back(step.key);
  out.push_back(end.change->address.key);
  std::erase_if(out, [](const InstanceKey& key) { return key.is_none(); });
  return out;
}

// The graph has no instances. These two must go with the instances of the other pair, or with all of its block.
bool have_parallel_keys(const Ends& pair, const Ends& other) {
  const auto before = instance_keys(*pair.first);
  const auto after = instance_keys(*pair.second);
  return before == after || (before == instance_keys(*other.first) && after == instance_keys(*other.second));
}

std::vector<std::string_view> required_texts(const preflight::ObjectKeys& keys) {
  std::vector<std::string_view> out;
  if (keys.schema == nullptr || !keys.is_remote) return out;
  for (const SchemaAttribute& attribute : keys.schema->attributes) {
    const Value* part = attribute.required ? keys.value.find(attribute.name) : nullptr;
    if (part != nullptr && part->is_unknown()) return {};
    if (part != nullptr && part->kind() == ValueKind::String && !part->as_string().empty())
      out.push_back(part->as_string());
  }
  return out;
}

// As that of a grant or an attachment is. A volume has required arguments too, but they do not identify it.
bool has_id_from_arguments(const End& old) {
  return std::ranges::any_of(required_texts(old.keys),
                             [&](std::string_view text) { return old.keys.id.find(text) != std::string::npos; });
}

// A part of an argument is not enough: one document may hold the passwords of several teams.
bool fills_same_argument(const End& old, const Ends& user) {
  const Value& before = user.first->keys.value;
  for (size_t i = 0; before.is_compound() && i < before.length(); ++i) {
    const Value& held = before.element(i);
    const Value* after = user.second->change->after.find(before.key(i).view());
    if (held.kind() == ValueKind::String && !held.as_string().empty() && after != nullptr && after->is_unknown() &&
        std::ranges::any_of(old.keys.value.elements(), [&](const Value& own) { return own.equals_raw(held); }))
      return true;
  }
  return false;
}

using Words = std::multiset<std::string>;

Words words_of(const End& end) {
  const std::string address = end.change->address.to_string();
  llvm::SmallVector<llvm::StringRef> parts;
  llvm::SplitString(address, parts, "._-[]\"");
  return {parts.begin(), parts.end()};
}

Words without(const Words& all, const Words& some) {
  Words out;
  std::ranges::set_difference(all, some, std::inserter(out, out.end()));
  return out;
}

class RenameSearch {
 public:
  explicit RenameSearch(const FinishedPlan& with) : with_(with) {
    std::set<NameScope> left;
    for (const InstanceChange& change : with.plan.changes)
      if (can_move(change)) left.insert(name_scope(change));
    preflight::ObjectIdentifier identifier = with.identifier();
    for (const InstanceChange& change : with.plan.changes) {
      const bool is_kept_by_move = change.has_moved() && !change.after.is_null();
      if (change.address.resource.mode != ResourceMode::Managed ||
          !(is_kept_by_move || left.contains(name_scope(change))))
        continue;
      ends_.push_back(
          {&change, change.action == Action::Create ? identifier.after(change) : identifier.before(change)});
      if (is_kept_by_move) add_anchor({&ends_.back(), &ends_.back()});
    }
  }

  std::map<std::string, std::string> find() {
    pair_by([](const End& end) { return end.keys.claim; },
            [](const End& old, const End& create) { return sameness(old.keys, create.keys) == Sameness::Certain; });
    pair_by([](const End& end) { return end.keys.name; }, fits);
    pair_by([](const End& end) { return fmt::format("{}", fmt::join(required_texts(end.keys), "\n")); },
            [](const End& old, const End& create) { return has_id_from_arguments(old) && fits(old, create); });
    const auto is_linked = [this](const End& old, const End& create) {
      return can_move(*old.change) && fits(old, create) &&
             (has_same_parent({&old, &create}) || has_same_user({&old, &create}));
    };
    for (size_t known = SIZE_MAX; known != found_.size();) {
      known = found_.size();
      pair_by([](const End& end) { return end.change->action == Action::NoOp ? "" : end.keys.type; }, is_linked);
      pair_by([](const End& end) { return end.resource().name; }, is_linked);
      if (known == found_.size()) pair_like_siblings();
    }
    return std::move(found_);
  }

 private:
  using Matches = llvm::function_ref<bool(const End&, const End&)>;

  static bool fits(const End& old, const End& create) {
    return sameness(old.keys, create.keys) != Sameness::Different && fits_plan(old.keys.value, create.keys.value);
  }

  // Within the groups of one key, unless that is empty.
  void pair_by(llvm::function_ref<std::string(const End&)> key_of, Matches matches) {
    std::map<std::pair<NameScope, std::string>, std::pair<std::vector<End*>, std::vector<End*>>> groups;
    for (End& end : ends_) {
      std::string key = end.is_paired ? "" : key_of(end);
      if (key.empty()) continue;
      auto& [objects, creates] = groups[{name_scope(*end.change), std::move(key)}];
      (end.change->action == Action::Create ? creates : objects).push_back(&end);
    }
    for (const auto& [key, group] : groups) add_unique_pairs(group.first, group.second, matches);
  }

  // If `web_role` becomes `app.web.role`, then `web_key` becomes `app.web.key`. A word that a rename drops, such as the
  // index of a reordered list, identifies nothing.
  void pair_like_siblings() {
    for (const Words& added : std::exchange(added_words_, {}))
      pair_by(
          [&](const End& end) {
            Words words = end.change->action == Action::NoOp ? Words() : words_of(end);
            if (words.empty() ||
                std::ranges::any_of(words, [&](const auto& word) { return dropped_words_.contains(word); }))
              return std::string();
            if (end.change->action != Action::Create) words.insert(added.begin(), added.end());
            return llvm::join(words, " ");
          },
          fits);
  }

  // An object that stays and matches too shows that the key identifies nothing.
  void add_unique_pairs(const std::vector<End*>& objects, const std::vector<End*>& creates, Matches matches) {
    constexpr size_t kMostComparisons = 40'000;
    if (objects.size() * creates.size() > kMostComparisons) return;
    std::vector<std::pair<End*, End*>> pairs;
    std::map<const End*, size_t> counts;
    for (End* old : objects)
      for (End* create : creates)
        if (matches(*old, *create)) {
          pairs.emplace_back(old, create);
          ++counts[old];
          ++counts[create];
        }
    for (const auto& [old, create] : pairs) {
      if (!can_move(*old->change) || counts[old] > 1 || counts[create] > 1) continue;
      old->is_paired = create->is_paired = true;
      found_.emplace(old->change->address.to_string(), create->change->address.to_string());
      add_anchor({old, create});
      Words dropped = without(words_of(*old), words_of(*create));
      if (dropped.empty()) added_words_.insert(without(words_of(*create), words_of(*old)));
      dropped_words_.merge(dropped);
    }
  }

  void add_anchor(const Ends& pair) {
    const preflight::ObjectKeys& keys = pair.first->keys;
    const Value* arn = keys.value.is_compound() ? keys.value.find("arn") : nullptr;
    for (const std::string_view text : std::set<std::string_view>{
             keys.id, keys.name, arn != nullptr && arn->kind() == ValueKind::String ? arn->as_string() : ""})
      if (!text.empty()) parents_.emplace(text, pair);
    if (const InstanceObject* record = prior_object(with_.plan, *pair.first->change);
        record != nullptr && record->dependencies)
      for (const Str& dependency : *record->dependencies) users_.emplace(dependency.view(), pair);
  }

  bool depends_on(const End& user, const End& used) {
    const std::pair blocks(declared_block(with_.graph, user.resource()), declared_block(with_.graph, used.resource()));
    const auto [entry, is_new] = depends_.try_emplace(blocks, false);
    if (is_new && blocks.first != kNoNode && blocks.second != kNoNode && blocks.first != blocks.second)
      entry->second = with_.graph.depends_on(blocks.first, blocks.second);
    return entry->second;
  }

  // The old object holds the id of one that is renamed, and the create depends on that one's successor. No renamed
  // object that it names is left behind.
  bool has_same_parent(const Ends& pair) {
    bool has_one = false;
    for (const Value& attribute : pair.first->keys.value.elements()) {
      if (attribute.kind() != ValueKind::String) continue;
      const auto [first, last] = parents_.equal_range(attribute.as_string());
      const auto is_kept = [&](const auto& parent) {
        return have_parallel_keys(pair, parent.second) && depends_on(*pair.second, *parent.second.second);
      };
      if (first != last && std::none_of(first, last, is_kept)) return false;
      has_one |= first != last;
    }
    return has_one;
  }

  // As a password has. The users of the old object that are renamed all use the new one.
  bool has_same_user(const Ends& pair) {
    bool has_one = false;
    for (auto [at, end] = users_.equal_range(pair.first->resource().static_text()); at != end; ++at) {
      const Ends& user = at->second;
      if (instance_keys(*pair.first) != instance_keys(*user.first) && !instance_keys(*pair.first).empty()) continue;
      if (!have_parallel_keys(pair, user) || !depends_on(*user.second, *pair.second)) return false;
      has_one |= pair.first->resource().name == pair.second->resource().name || fills_same_argument(*pair.first, user);
    }
    return has_one;
  }

  const FinishedPlan& with_;
  std::deque<End> ends_;
  std::map<std::string, std::string> found_;
  std::set<Words> added_words_;  // by renames that drop none, and not yet tried
  Words dropped_words_;
  // Of those, and of the objects that `moved` blocks keep.
  std::multimap<std::string_view, Ends> parents_;  // by id and name
  std::multimap<std::string_view, Ends> users_;    // by recorded dependency
  std::map<std::pair<NodeIndex, NodeIndex>, bool> depends_;
};

}  // namespace

std::map<std::string, std::string> find_renames(const FinishedPlan& with) {
  const auto& changes = with.plan.changes;
  if (std::ranges::none_of(changes, can_move) ||
      std::ranges::count(changes, Action::Create, &InstanceChange::action) == 0)
    return {};
  return RenameSearch(with).find();
}

}  // namespace pravo::runtime
