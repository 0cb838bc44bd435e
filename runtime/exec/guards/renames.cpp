#include "runtime/exec/guards/renames.h"

#include <algorithm>
#include <deque>
#include <functional>
#include <set>

#include <llvm/ADT/STLExtras.h>
#include <llvm/ADT/StringExtras.h>

#include "runtime/exec/guards/generated_values.h"
#include "runtime/plan/equivalence.h"
#include "runtime/plan/object_name.h"
#include "runtime/plan/rename.h"
#include "runtime/plan/secret_flow.h"

namespace pravo::runtime {

namespace {

using preflight::Sameness;

// An object before the plan, or the result of a create.
struct End {
  const InstanceChange* change;
  preflight::ObjectKeys keys;
  NodeIndex block = kNoNode;  // of a create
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

// A provider may store a document in another form, and a rename often comes with the first tags.
bool fits_argument(std::string_view name, const Value& stored, const Value& planned) {
  if (fits_plan(stored, planned)) return true;
  if (name.starts_with("tags") || name.ends_with("labels")) return is_unset(stored) || is_unset(planned);
  const Value document = json_document(scalar_text(stored));
  return document.is_compound() &&
         (planned.is_null() ? is_unset(document) : equivalent(document, json_document(scalar_text(planned))));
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

bool is_generated(const End& end) { return end.keys.is_generated(); }

// Under other keys, one tenant has left and another has joined.
bool have_other_keys(const End& old, const End& create) {
  const auto before = instance_keys(old);
  const auto after = instance_keys(create);
  return before != after && std::ranges::equal(before, after, {}, &InstanceKey::kind, &InstanceKey::kind);
}

// Whether it is an end of a rename that would lose something.
bool may_be_lost(const End& end) {
  return (can_move(*end.change) || end.change->action == Action::Create) && !preflight::is_trigger_type(end.keys.type);
}

// By which other objects refer to it.
std::set<std::string_view> handles_of(const Value& object, std::string_view name) {
  std::set<std::string_view> out{name};
  for (const std::string_view attribute : {"id", "arn", "accessor"})
    if (const Value* text = object.is_compound() ? object.find(attribute) : nullptr;
        text != nullptr && text->kind() == ValueKind::String)
      out.insert(text->as_string());
  out.erase("");
  return out;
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
      if (change.action == Action::Create) ends_.back().block = declared_block(with.graph, change.address.resource);
      if (is_kept_by_move) add_anchor({&ends_.back(), &ends_.back()});
    }
    const bool has_generated = std::ranges::any_of(ends_, is_generated);
    if (has_generated) add_users_with_unknown_names();
    for (const InstanceChange& change : with.plan.changes) {
      if (change.action == Action::Delete || change.action == Action::NoOp) {
        for (const std::string_view text : handles_of(change.before, own_name(change.before)))
          held_.emplace(text, &change);
      } else if (has_generated && (change.action == Action::Update || is_replace(change.action))) {
        const End& user = staying_.emplace_back(End{&change, identifier.before(change)});
        if (!have_other_names(user.keys, identifier.after(change))) add_user({&user, &user}, staying_users_);
      }
    }
  }

  std::vector<Rename> find() {
    const auto is_same = [](const End& old, const End& create) {
      return sameness(old.keys, create.keys) == Sameness::Certain;
    };
    pair_by([](const End& end) { return end.keys.claim.empty() ? "" : end.keys.claim + end.keys.location; }, is_same);
    for (Rename& rename : found_) rename.evidence = Rename::Evidence::Proof;
    // One of the two lies where its provider says, which may be elsewhere.
    pair_by([](const End& end) { return end.keys.claim; }, is_same);
    const auto name_of = [](const End& end) { return end.keys.name; };
    const auto is_linked = [this](const End& old, const End& create) {
      return can_move(*old.change) && fits(old, create) &&
             (has_same_parent({&old, &create}) || has_same_user({&old, &create}) || has_switched_user({&old, &create}));
    };
    // A pair may be the parent or the user of the next.
    for (size_t known = SIZE_MAX; known != found_.size();) {
      known = found_.size();
      pair_by(name_of, std::bind_front(&RenameSearch::fits, this));
      pair_by([](const End& end) { return end.change->action == Action::NoOp ? "" : end.keys.type; }, is_linked);
      pair_by([](const End& end) { return end.resource().name; }, is_linked);
      if (known == found_.size()) pair_like_siblings();
      if (known == found_.size())
        pair_by(name_of, [this](const End& old, const End& create) {
          return old.keys.is_remote && may_be_same(old, create) && has_same_texts(old.keys, create.keys);
        });
      if (known == found_.size()) pair_equal_arguments();
    }
    add_unpaired_switches();
    add_unpaired_lookalikes();
    return std::move(found_);
  }

 private:
  static constexpr size_t kMostLookalikes = 1000;  // that one destroy is compared with
  using Matches = llvm::function_ref<bool(const End&, const End&)>;

  bool fits(const End& old, const End& create) const {
    const Value& planned = create.keys.value;
    for (size_t i = 0; planned.is_keyed() && i < planned.length(); ++i) {
      const std::string_view name = planned.key(i).view();
      const Value* stored = old.keys.value.find(name);
      if (stored == nullptr || !(fits_argument(name, *stored, planned.element(i)) || is_ignored(create, name)))
        return false;
    }
    return may_be_same(old, create);
  }

  bool is_ignored(const End& create, std::string_view name) const {
    if (create.block == kNoNode) return false;
    const ResourceInfo& info = with_.graph.info(create.block);
    return std::ranges::any_of(info.ignore_changes,
                               [&](const Path& path) { return !path.empty() && path[0].name.view() == name; });
  }

  // A name counts only within one parent. If an argument has named an object that is not renamed, and is now unknown,
  // it will name another one.
  bool may_be_same(const End& old, const End& create) const {
    if (sameness(old.keys, create.keys) == Sameness::Different) return false;
    if (old.keys.schema == nullptr || !old.keys.is_remote) return true;
    return std::ranges::none_of(old.keys.schema->attributes, [&](const SchemaAttribute& attribute) {
      const Value* before = old.keys.value.find(attribute.name);
      const Value* after = create.keys.value.find(attribute.name);
      if (attribute.computed || before == nullptr || after == nullptr || before->kind() != ValueKind::String ||
          !after->is_unknown() || parents_.contains(before->as_string()))
        return false;
      const auto [first, last] = held_.equal_range(before->as_string());
      return std::any_of(first, last, [&](const auto& holder) {
        return holder.second != old.change && holder.second->provider == old.change->provider;
      });
    });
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

  // A value that goes with all of its users is not lost. Their own renames have been looked for.
  bool goes_with_users(const End& old, const std::set<const InstanceChange*>& renamed) {
    if (all_users_.empty())
      for (const InstanceChange& change : with_.plan.changes)
        if (const InstanceObject* record = prior_object(with_.plan, change); record != nullptr && record->dependencies)
          for (const Str& dependency : *record->dependencies) {
            bool& has_staying = all_users_[dependency.view()];
            has_staying |= change.action != Action::Delete || renamed.contains(&change);
          }
    const auto found = all_users_.find(old.resource().static_text());
    return found != all_users_.end() && !found->second;
  }

  // Whatever the arguments are called. The instances of a block are often alike, and then their keys tell them apart.
  void pair_equal_arguments() {
    const size_t known = found_.size();
    // All passwords of one length are alike, and a move must not give a joiner the object of a leaver.
    const auto equal = [this](const End& old, const End& create) {
      return old.keys.is_remote && !have_other_keys(old, create) && fits(old, create);
    };
    const auto texts = [](const End& end) { return fmt::format("{}.", fmt::join(required_texts(end.keys), "\n")); };
    const auto is_unique = [&](llvm::function_ref<std::string(const End&)> key_of) {
      pair_by([&](const End& end) { return may_be_lost(end) ? key_of(end) : ""; }, equal);
      return known != found_.size();
    };
    const auto keys = [](const End& end) {
      std::string out = ".";
      for (const InstanceKey& key : instance_keys(end)) out += key.to_string();
      return out;
    };
    if (!is_unique([](const End& end) { return end.keys.type; }) && !is_unique(texts)) is_unique(keys);
  }

  void add_unpaired_lookalikes() {
    std::set<const InstanceChange*> reported;
    for (const Rename& rename : found_) reported.insert(rename.destroy);
    std::multimap<std::pair<NameScope, std::string_view>, const End*> creates;  // by name
    for (const End& end : ends_)
      if (!end.is_paired && end.change->action == Action::Create)
        creates.emplace(std::pair(name_scope(*end.change), std::string_view(end.keys.name)), &end);
    const auto add = [&](const End& old) {
      for (const std::string_view name : {std::string_view(old.keys.name), std::string_view()}) {
        auto [at, end] = creates.equal_range({name_scope(*old.change), name});
        for (size_t tried = 0; at != end && tried < kMostLookalikes && !reported.contains(old.change); ++at, ++tried)
          if (fits(old, *at->second) && !(is_generated(old) && have_other_keys(old, *at->second))) {
            found_.push_back({old.change, at->second->change, Rename::Evidence::Several});
            reported.insert(old.change);
          }
      }
    };
    for (const End& old : ends_)
      if (can_move(*old.change) && old.keys.is_remote) add(old);
    for (const End& old : ends_)
      if (can_move(*old.change) && is_generated(old) && !goes_with_users(old, reported)) add(old);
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
          std::bind_front(&RenameSearch::fits, this));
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
      found_.push_back({old->change, create->change, Rename::Evidence::Resemblance});
      add_anchor({old, create});
      Words dropped = without(words_of(*old), words_of(*create));
      if (dropped.empty()) added_words_.insert(without(words_of(*create), words_of(*old)));
      dropped_words_.merge(dropped);
    }
  }

  void add_anchor(const Ends& pair) {
    const preflight::ObjectKeys& keys = pair.first->keys;
    for (const std::string_view text : handles_of(keys.value, keys.name)) parents_.emplace(text, pair);
    add_user(pair, users_);
  }

  void add_user(const Ends& pair, std::multimap<std::string_view, Ends>& users) const {
    if (const InstanceObject* record = prior_object(with_.plan, *pair.first->change);
        record != nullptr && record->dependencies)
      for (const Str& dependency : *record->dependencies) users.emplace(dependency.view(), pair);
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

  // An object that keeps its address held the old value, and takes the new one in its place.
  bool has_switched_user(const Ends& pair) {
    if (!is_generated(*pair.first)) return false;
    const std::vector<Str> values = generated_values(pair.first->keys);
    Switch found = Switch::None;
    for (auto [at, end] = staying_users_.equal_range(pair.first->resource().static_text()); at != end; ++at)
      if (const auto [user, next] = at->second; found != Switch::InPlace && depends_on(*next, *pair.second))
        found = std::max(found, std::min(user == next ? Switch::InPlace : Switch::InDocument,
                                         switch_from(values, user->keys.value, next->change->after)));
    if (found == Switch::InPlace || (found == Switch::InDocument && !have_other_keys(*pair.first, *pair.second)))
      switched_.insert(pair);
    return found == Switch::InPlace;
  }

  // A name with a random suffix is unknown in the create, so nothing else links such an object to its successor.
  void add_users_with_unknown_names() {
    std::map<NameScope, std::map<std::string, const End*>> creates;  // one for each block
    for (const End& end : ends_)
      if (end.change->action == Action::Create && end.keys.is_remote && end.keys.name.empty())
        creates[name_scope(*end.change)].emplace(end.resource().static_text(), &end);
    for (const End& old : ends_)
      if (can_move(*old.change) && !old.keys.name.empty())
        for (const auto& [block, create] : creates[name_scope(*old.change)])
          if (fits_plan(old.keys.value, create->keys.value)) add_user({&old, create}, staying_users_);
  }

  void add_unpaired_switches() {
    std::erase_if(switched_, [](const Ends& pair) { return pair.first->is_paired || pair.second->is_paired; });
    std::map<const End*, size_t> counts;
    for (const auto& [old, create] : switched_) {
      ++counts[old];
      ++counts[create];
    }
    for (const auto& [old, create] : switched_)
      found_.push_back({old->change, create->change,
                        counts[old] + counts[create] > 2 ? Rename::Evidence::Ambiguous : Rename::Evidence::InDocument});
  }

  const FinishedPlan& with_;
  std::deque<End> ends_;
  std::deque<End> staying_;                                      // changed at their addresses
  std::multimap<std::string_view, Ends> staying_users_;          // by recorded dependency
  std::multimap<std::string_view, const InstanceChange*> held_;  // deleted and unchanged objects, by handles_of()
  std::map<std::string_view, bool, std::less<>> all_users_;      // by recorded dependency: whether one of them stays
  std::set<Ends> switched_;
  std::vector<Rename> found_;
  std::set<Words> added_words_;  // by renames that drop none, and not yet tried
  Words dropped_words_;
  // Of those, and of the objects that `moved` blocks keep.
  std::multimap<std::string_view, Ends> parents_;  // by id and name
  std::multimap<std::string_view, Ends> users_;    // by recorded dependency
  std::map<std::pair<NodeIndex, NodeIndex>, bool> depends_;
};

}  // namespace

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

bool has_same_texts(const preflight::ObjectKeys& old, const preflight::ObjectKeys& planned) {
  const auto agree = [](const Value& a, const Value& b) {
    for (size_t i = 0; a.is_compound() && b.is_compound() && i < a.length(); ++i) {
      const std::string_view name = a.key(i);
      const Value* other = b.find(name);
      if (other == nullptr || name == "description" || name == "comment" || name.ends_with("version")) continue;
      if (a.element(i).kind() == ValueKind::String && !fits_plan(a.element(i), *other)) return false;
    }
    return true;
  };
  const auto metadata = [](const Value& object) {
    const Value* list = object.is_compound() ? object.find("metadata") : nullptr;
    const bool is_block = list != nullptr && list->kind() == ValueKind::List && list->length() == 1 &&
                          list->element(0).kind() == ValueKind::Object;
    return is_block ? list->element(0) : Value();
  };
  return agree(old.value, planned.value) && agree(metadata(old.value), metadata(planned.value));
}

void record_renames(std::span<const Rename> renames, ReviewRecord& review) {
  for (const Rename& rename : renames) {
    const std::string from = rename.destroy->address.to_string();
    if (rename.evidence <= Rename::Evidence::Resemblance)
      review.renames.emplace(from, rename.create->address.to_string());
    if (rename.evidence == Rename::Evidence::Proof) review.proved_renames.insert(from);
  }
}

std::vector<Rename> find_renames(const FinishedPlan& with) {
  const auto& changes = with.plan.changes;
  if (std::ranges::none_of(changes, can_move) ||
      std::ranges::count(changes, Action::Create, &InstanceChange::action) == 0)
    return {};
  return RenameSearch(with).find();
}

}  // namespace pravo::runtime
