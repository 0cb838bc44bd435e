#include "runtime/exec/guards/renames.h"

#include <algorithm>
#include <deque>
#include <functional>
#include <ranges>
#include <set>

#include <llvm/ADT/STLExtras.h>
#include <llvm/ADT/StringExtras.h>

#include "runtime/exec/guards/generated_values.h"
#include "runtime/exec/guards/rename_index.h"
#include "runtime/plan/equivalence.h"
#include "runtime/plan/object_name.h"
#include "runtime/plan/rename.h"
#include "runtime/plan/secret_flow.h"

namespace pravo::runtime {

namespace {

using preflight::Sameness;
using renaming::CandidateIndex;
using renaming::Clause;
using renaming::Clauses;
using renaming::End;
using Ends = std::pair<const End*, const End*>;  // old, new
using Next = CandidateIndex::Next;

// The graph has no instances. These two must go with the instances of the other pair, or with all of its block.
bool have_parallel_keys(const Ends& pair, const Ends& other) {
  return pair.first->place == pair.second->place ||
         (pair.first->place == other.first->place && pair.second->place == other.second->place);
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
  return old.place != create.place && old.key_kinds == create.key_kinds;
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

// Whether two objects that differ in this text may be one all the same.
bool is_incidental_text(std::string_view name) {
  return name == "description" || name == "comment" || name.ends_with("version");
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

// The wanted blocks that one depends on, however indirectly.
std::vector<NodeIndex> blocks_behind(const DependencyGraph& graph, NodeIndex block,
                                     llvm::function_ref<bool(NodeIndex)> is_wanted) {
  std::vector<NodeIndex> out;
  std::set<NodeIndex> seen{kNoNode};
  for (std::vector<NodeIndex> todo{block}; !todo.empty();) {
    const NodeIndex n = todo.back();
    todo.pop_back();
    if (!seen.insert(n).second) continue;
    if (n != block && is_wanted(n)) out.push_back(n);
    todo.append_range(graph[n].needs);
  }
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
      ends_.emplace_back(change,
                         change.action == Action::Create ? identifier.after(change) : identifier.before(change));
      key_kinds_.insert(ends_.back().key_kinds);
      if (change.action == Action::Create) ends_.back().block = declared_block(with.graph, change.address.resource);
      if (is_kept_by_move) add_anchor({&ends_.back(), &ends_.back()});
    }
    bool has_generated = false;
    for (size_t i = 0; i < ends_.size(); ++i)
      if (is_generated(ends_[i]) && can_move(*ends_[i].change)) {
        generated_.add(ends_[i].keys, i);
        has_generated = true;
      }
    if (has_generated) add_users_with_unknown_names();
    for (const InstanceChange& change : with.plan.changes) {
      if (change.action == Action::Delete || change.action == Action::NoOp) {
        for (const std::string_view text : handles_of(change.before, own_name(change.before)))
          held_.emplace(text, &change);
      } else if (has_generated && (change.action == Action::Update || is_replace(change.action))) {
        const End& user = staying_.emplace_back(change, identifier.before(change));
        if (!have_other_names(user.keys, identifier.after(change))) add_holder({&user, &user});
      }
    }
  }

  std::vector<Rename> find() {
    const Match is_same{
        [](const End& old, const End& create) { return sameness(old.keys, create.keys) == Sameness::Certain; },
        [](const End& /*create*/) { return Clauses(); }};
    pair_by([](const End& end) { return end.keys.claim.empty() ? "" : end.keys.claim + end.keys.location; }, is_same);
    for (Rename& rename : found_) rename.evidence = Rename::Evidence::Proof;
    // One of the two lies where its provider says, which may be elsewhere.
    pair_by([](const End& end) { return end.keys.claim; }, is_same);
    const auto name_of = [](const End& end) { return end.keys.name; };
    const Match is_linked{[this](const End& old, const End& create) {
                            return can_move(*old.change) && fits(old, create) &&
                                   (has_same_parent({&old, &create}) || has_same_user({&old, &create}) ||
                                    has_switched_user({&old, &create}));
                          },
                          std::bind_front(&RenameSearch::clauses_of_link, this)};
    const Match has_texts{[this](const End& old, const End& create) {
                            return old.keys.is_remote && may_be_same(old, create) &&
                                   has_same_texts(old.keys, create.keys);
                          },
                          clauses_of_required_texts};
    // A pair may be the parent or the user of the next.
    for (size_t known = SIZE_MAX; known != found_.size();) {
      known = found_.size();
      pair_by(name_of, fitting_);
      find_switches();
      pair_by([](const End& end) { return end.change->action == Action::NoOp ? "" : end.keys.type; }, is_linked);
      pair_by([](const End& end) { return end.resource().name; }, is_linked);
      if (known == found_.size()) pair_like_siblings();
      if (known == found_.size()) pair_by(name_of, has_texts);
      if (known == found_.size()) pair_equal_arguments();
    }
    add_unpaired_switches();
    add_unpaired_lookalikes();
    return std::move(found_);
  }

 private:
  struct Match {
    std::function<bool(const End& old, const End& create)> holds;
    std::function<Clauses(const End& create)> clauses;  // that each object meets for which it holds
  };
  // An object that held a generated value, and what becomes of it.
  struct Holder {
    Ends user;
    const End* old;
    Switch how;
  };

  Clauses clauses_of_fit(const End& create) const {
    return clauses_of_arguments(create, [&](std::string_view name, const Value&) { return !is_ignored(create, name); });
  }

  static Clauses clauses_of_required_texts(const End& create) {
    return clauses_of_arguments(create, [&](std::string_view name, const Value& value) {
      const SchemaAttribute* attribute = create.keys.schema == nullptr ? nullptr : create.keys.schema->attribute(name);
      return attribute != nullptr && attribute->required && value.kind() == ValueKind::String &&
             !is_incidental_text(name);
    });
  }

  Clauses clauses_of_link(const End& create) const {
    Clauses out = clauses_of_fit(create);
    Clause& link = out.emplace_back(Clause{renaming::has_place(create.place)});
    if (const auto former = former_places_.find(create.place); former != former_places_.end())
      for (const std::string_view place : former->second) link.push_back(renaming::has_place(place));
    if (const auto switches = switches_.find(&create); switches != switches_.end())
      for (const auto& [old, how] : switches->second) link.push_back(is_end(*old));
    return out;
  }

  // Of a fit without other keys.
  Clauses clauses_of_same_tenant(const End& create) const {
    Clauses out = clauses_of_fit(create);
    Clause& keys = out.emplace_back(Clause{renaming::has_place(create.place)});
    for (const std::string_view kinds : key_kinds_)
      if (kinds != create.key_kinds) keys.push_back(renaming::has_key_kinds(kinds));
    return out;
  }

  bool fits(const End& old, const End& create) const {
    const Value& planned = create.keys.value;
    for (size_t i = 0; planned.is_keyed() && i < planned.length(); ++i) {
      const std::string_view name = planned.key(i).view();
      const Value* stored = old.keys.value.find(name);
      if (stored == nullptr ||
          !(renaming::fits_argument(name, *stored, planned.element(i)) || is_ignored(create, name)))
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
  void pair_by(llvm::function_ref<std::string(const End&)> key_of, const Match& match) {
    std::map<std::pair<NameScope, std::string>, std::pair<std::vector<End*>, std::vector<End*>>> groups;
    for (End& end : ends_) {
      std::string key = end.is_paired ? "" : key_of(end);
      if (key.empty()) continue;
      auto& [objects, creates] = groups[{name_scope(*end.change), std::move(key)}];
      (end.change->action == Action::Create ? creates : objects).push_back(&end);
    }
    for (const auto& [key, group] : groups) add_unique_pairs(group.first, group.second, match);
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
    const Match equal{
        [this](const End& old, const End& create) { return !have_other_keys(old, create) && fits(old, create); },
        std::bind_front(&RenameSearch::clauses_of_same_tenant, this)};
    const auto texts = [](const End& end) { return fmt::format("{}.", fmt::join(required_texts(end.keys), "\n")); };
    const auto is_unique = [&](llvm::function_ref<std::string(const End&)> key_of) {
      pair_by([&](const End& end) { return end.keys.is_remote && may_be_lost(end) ? key_of(end) : ""; }, equal);
      return known != found_.size();
    };
    const auto keys = [](const End& end) { return '.' + end.place; };
    if (!is_unique([](const End& end) { return end.keys.type; }) && !is_unique(texts)) is_unique(keys);
  }

  void add_unpaired_lookalikes() {
    std::set<const InstanceChange*> reported;
    for (const Rename& rename : found_) reported.insert(rename.destroy);
    const auto add = [&](llvm::function_ref<bool(const End&)> is_wanted) {
      std::map<NameScope, std::pair<std::vector<End*>, std::vector<const End*>>> groups;
      for (End& end : ends_) {
        if (can_move(*end.change) && !reported.contains(end.change) && is_wanted(end))
          groups[name_scope(*end.change)].first.push_back(&end);
        if (!end.is_paired && end.change->action == Action::Create)
          groups[name_scope(*end.change)].second.push_back(&end);
      }
      for (auto& [scope, group] : groups) add_lookalikes(group.first, group.second, reported);
    };
    add([](const End& old) { return old.keys.is_remote; });
    add([&, renamed = reported](const End& old) { return is_generated(old) && !goes_with_users(old, renamed); });
  }

  void add_lookalikes(const std::vector<End*>& objects, std::vector<const End*>& creates,
                      std::set<const InstanceChange*>& reported) {
    std::ranges::stable_partition(creates, [](const End* create) { return !create->keys.name.empty(); });
    CandidateIndex index(objects, creates.size());
    for (const End* create : creates)
      index.visit([&] { return is_generated(*create) ? clauses_of_same_tenant(*create) : clauses_of_fit(*create); },
                  [&](const End& old) {
                    if (reported.contains(old.change)) return Next::Drop;
                    if ((!create->keys.name.empty() && create->keys.name != old.keys.name) ||
                        (is_generated(old) && have_other_keys(old, *create)) || !fits(old, *create))
                      return Next::Keep;
                    found_.push_back({old.change, create->change, Rename::Evidence::Several});
                    reported.insert(old.change);
                    return Next::Drop;
                  });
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
          fitting_);
  }

  // An object that stays and matches too shows that the key identifies nothing.
  void add_unique_pairs(const std::vector<End*>& objects, const std::vector<End*>& creates, const Match& match) {
    if (objects.empty() || creates.empty()) return;
    std::vector<std::pair<End*, End*>> pairs;
    std::map<const End*, size_t> counts;
    std::vector<const End*> ambiguous;
    CandidateIndex index(objects, creates.size());
    for (End* create : creates) {
      End* only = nullptr;
      index.visit([&] { return match.clauses(*create); },
                  [&](End& old) {
                    if (&old == only || !match.holds(old, *create)) return Next::Keep;
                    if (std::exchange(only, &old) == nullptr) return Next::Keep;
                    only = nullptr;
                    ambiguous.push_back(create);
                    return Next::Stop;
                  });
      if (only != nullptr && ++counts[only] == 1) pairs.emplace_back(only, create);
    }
    // The search for an ambiguous create has stopped early, and it may match the object of another create too.
    CandidateIndex taken(std::views::keys(pairs) | std::ranges::to<std::vector>(), ambiguous.size());
    for (const End* create : ambiguous)
      taken.visit([&] { return match.clauses(*create); },
                  [&](const End& old) {
                    return counts[&old] > 1 || (match.holds(old, *create) && ++counts[&old] > 1) ? Next::Drop
                                                                                                 : Next::Keep;
                  });
    for (const auto& [old, create] : pairs) {
      if (!can_move(*old->change) || counts[old] > 1) continue;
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
    if (pair.first->place != pair.second->place) former_places_[pair.second->place].insert(pair.first->place);
    for (const Str& dependency : recorded_dependencies(*pair.first))
      users_.emplace(std::pair(dependency.view(), std::string_view(pair.first->place)), pair);
  }

  std::span<const Str> recorded_dependencies(const End& old) const {
    const InstanceObject* record = prior_object(with_.plan, *old.change);
    return record != nullptr && record->dependencies ? *record->dependencies : std::span<const Str>();
  }

  void add_holder(const Ends& user) {
    const std::span<const Str> dependencies = recorded_dependencies(*user.first);
    if (dependencies.empty()) return;
    for (const auto& [index, how] : generated_.left_by(user.first->keys.value, user.second->change->after))
      if (std::ranges::contains(dependencies, ends_[index].resource().static_text(), &Str::view))
        holders_.push_back({user, &ends_[index], user.first == user.second ? how : Switch::InDocument});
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
    const std::string block = pair.first->resource().static_text();
    const std::string_view place = pair.first->place;
    for (auto at = users_.lower_bound({block, place});
         at != users_.end() && at->first.first == block && (place.empty() || at->first.second == place); ++at) {
      const Ends& user = at->second;
      if (!have_parallel_keys(pair, user) || !depends_on(*user.second, *pair.second)) return false;
      has_one |= pair.first->resource().name == pair.second->resource().name || fills_same_argument(*pair.first, user);
    }
    return has_one;
  }

  // An object that keeps its address held the old value, and takes the new one in its place.
  bool has_switched_user(const Ends& pair) const {
    const auto found = switches_.find(pair.second);
    return found != switches_.end() && found->second.contains(pair.first) &&
           found->second.at(pair.first) == Switch::InPlace;
  }

  // First the blocks that a holder depends on now, and then the keys in each.
  void find_switches() {
    switches_.clear();
    if (holders_.empty()) return;
    std::map<NodeIndex, std::multimap<std::string_view, const End*>> creates;  // by block and place
    for (const End& end : ends_)
      if (!end.is_paired && end.block != kNoNode && is_generated(end)) creates[end.block].emplace(end.place, &end);
    std::map<NodeIndex, std::vector<NodeIndex>> used;  // by the block of a holder
    for (const Holder& holder : holders_) {
      const NodeIndex user =
          holder.old->is_paired ? kNoNode : declared_block(with_.graph, holder.user.second->resource());
      if (user == kNoNode) continue;
      const auto [blocks, is_new] = used.try_emplace(user);
      if (is_new) blocks->second = blocks_behind(with_.graph, user, [&](NodeIndex n) { return creates.contains(n); });
      for (const NodeIndex block : blocks->second) add_switches(holder, creates[block]);
    }
  }

  void add_switches(const Holder& holder, const std::multimap<std::string_view, const End*>& creates) {
    const End& old = *holder.old;
    if (creates.begin()->second->keys.type != old.keys.type) return;
    const std::string_view place = holder.user.first->place;
    auto [at, end] = creates.equal_range(place);
    if (at == end || (holder.how != Switch::InPlace && have_other_keys(old, *at->second)))
      std::tie(at, end) = creates.equal_range(old.place);
    if (at == end && (holder.how == Switch::InPlace || old.key_kinds != creates.begin()->second->key_kinds))
      std::tie(at, end) = std::pair(creates.begin(), creates.end());
    // Two show that it is ambiguous.
    for (size_t count = 0; at != end && count < 2; ++at) {
      const End& create = *at->second;
      if (name_scope(*create.change) != name_scope(*old.change) || !fits(old, create)) continue;
      // A document under the key of both is that tenant's own.
      const bool is_own =
          holder.user.first == holder.user.second && !place.empty() && place == old.place && place == create.place;
      Switch& how = switches_[&create][&old];
      how = std::max(how, is_own ? Switch::InPlace : holder.how);
      ++count;
    }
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
          if (fits_plan(old.keys.value, create->keys.value)) add_holder({&old, create});
  }

  void add_unpaired_switches() {
    std::map<const End*, size_t> counts;
    for (const auto& [create, olds] : switches_)
      for (const auto& [old, how] : olds) ++counts[old];
    for (const End& create : ends_)
      if (const auto olds = switches_.find(&create); olds != switches_.end())
        for (const auto& [old, how] : olds->second)
          found_.push_back(
              {old->change, create.change,
               counts[old] + olds->second.size() > 2 ? Rename::Evidence::Ambiguous : Rename::Evidence::InDocument});
  }

  const FinishedPlan& with_;
  std::deque<End> ends_;
  std::deque<End> staying_;                                      // changed at their addresses
  std::multimap<std::string_view, const InstanceChange*> held_;  // deleted and unchanged objects, by handles_of()
  std::map<std::string_view, bool, std::less<>> all_users_;      // by recorded dependency: whether one of them stays
  const Match fitting_{std::bind_front(&RenameSearch::fits, this),
                       std::bind_front(&RenameSearch::clauses_of_fit, this)};
  std::set<std::string_view> key_kinds_;  // of all ends
  GeneratedValues generated_;             // by their index in `ends_`
  std::vector<Holder> holders_;
  std::map<const End*, std::map<const End*, Switch>> switches_;  // among the unpaired, by create and object
  std::vector<Rename> found_;
  std::set<Words> added_words_;  // by renames that drop none, and not yet tried
  Words dropped_words_;
  // Of those, and of the objects that `moved` blocks keep.
  std::multimap<std::string_view, Ends> parents_;                             // by id and name
  std::multimap<std::pair<std::string_view, std::string_view>, Ends> users_;  // by recorded dependency and place
  std::map<std::string_view, std::set<std::string_view>> former_places_;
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
      if (other == nullptr || is_incidental_text(name)) continue;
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
