#include "tools/driver/affected/affected.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>
#include <variant>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "frontend/files/disk_cache.h"
#include "frontend/files/files.h"
#include "frontend/terraform/load/syntax_cache.h"
#include "runtime/support/visible.h"
#include "tools/driver/affected/change_index.h"
#include "tools/driver/affected/deleted.h"
#include "tools/driver/affected/former_environments.h"
#include "tools/driver/affected/levels.h"
#include "tools/driver/affected/links.h"
#include "tools/driver/affected/lookups.h"
#include "tools/driver/affected/roles.h"
#include "tools/driver/affected/selection.h"
#include "tools/driver/affected/shared_settings.h"
#include "tools/driver/affected/survey.h"
#include "tools/driver/compile/language.h"
#include "tools/driver/compile/selected_environment.h"
#include "tools/driver/repository/directories.h"
#include "tools/driver/repository/ignored_roots.h"
#include "tools/driver/repository/link_resolver.h"
#include "tools/driver/repository/pattern.h"

namespace pravo::affected {

namespace {

constexpr size_t kMostReasons = 10;
// Where no backend names its state, each reader may depend on every root, and the output would be quadratic.
constexpr size_t kMostUncertainDependencies = 10;
// Enough for the modules that neighbouring roots share.
constexpr size_t kSharedSyntaxBytes = size_t{6} << 20;

struct Root {
  Survey survey;
  bool selected = false;
  bool deleted = false;
  bool is_probably_part = false;
  std::optional<OmittedRoot::Kind> omission = {};
  std::vector<Reason> reasons = {};
  size_t reason_count = 0;
  bool is_reached = false;  // by a change, and not only by a root that does not load

  std::string environment() const { return survey.environment ? survey.environment->name : ""; }
  bool is_affected() const { return deleted || reason_count > 0; }
  bool is_listed() const { return selected && !deleted && is_affected(); }
  bool was_broken() const { return !survey.failure.empty() && !is_reached; }
  void affect() {
    reason_count = std::max<size_t>(reason_count, 1);
    is_reached = true;
  }
  bool counts_another() { return ++reason_count <= kMostReasons; }
};

std::vector<Survey> survey_all(const Selection& selection, const Repository& repository,
                               const std::string& environment) {
  std::vector<std::vector<Survey>> found;
  for (const auto& [directory, candidate] : selection.candidates) found.emplace_back(1).front().directory = directory;
  load::DiskCache disk;
  load::SyntaxCache syntax(kSharedSyntaxBytes);
  load::parallel_for(found.size(), 0, [&](size_t i) {
    const load::ScopedDiskCache scoped_disk(&disk);
    const load::ScopedSyntaxCache scoped_syntax(&syntax);
    found[i] = survey_directory(found[i].front().directory, repository, environment);
  });
  std::vector<Survey> out;
  for (std::vector<Survey>& surveys : found) std::ranges::move(surveys, std::back_inserter(out));
  return out;
}

std::optional<OmittedRoot::Kind> omission_of(const Candidate& candidate, Role role) {
  if (!candidate.covered) return std::nullopt;
  if (!candidate.selected) return OmittedRoot::Kind::Hidden;
  if (role == Role::Root) return std::nullopt;
  return role == Role::Library ? OmittedRoot::Kind::Library : OmittedRoot::Kind::Module;
}

class Reach {
 public:
  Reach(const Repository& repository, const DeletedDirectories& deleted)
      : repository_(repository), index_(repository, deleted.all), renames_(deleted.renames) {}

  void add_roots(const Selection& selection, const RootQuery& query) {
    std::vector<Survey> surveys = survey_all(selection, repository_, query.environment);
    const std::string environment = query.keeps_others ? "" : query.environment;
    const std::map<std::string, Role> roles = find_roles(surveys, selection);
    std::vector<Survey> abandoned = compare_with_former_environments(surveys, repository_);
    for (Survey& survey : surveys) {
      const Candidate& candidate = selection.candidates.at(survey.directory);
      const Role role = roles.at(survey.directory);
      if (role == Role::Part || (survey.is_excluded && !candidate.named)) continue;
      // Until `-environment` names a match, such a root has no state.
      const bool awaits_name = !survey.environment && !survey.patterns.empty();
      if (awaits_name) survey.written = {.possible = {}};
      const bool is_chosen = survey.environment ? survey.environment->is_selected_by(environment) : !awaits_name;
      std::optional<OmittedRoot::Kind> omission = omission_of(candidate, role);
      if (!omission && awaits_name && candidate.selected && environment.empty()) omission = OmittedRoot::Kind::Pattern;
      const bool is_example = candidate.selected && role == Role::Root && !candidate.named &&
                              !survey.facts.has_own_state && !survey.environment && survey.kind == "terraform" &&
                              driver::description_of(survey.directory)->is_unchecked;
      if (is_example) omission = OmittedRoot::Kind::Example;
      for (const std::string& link : candidate.links) survey.inputs.insert({Input::Kind::Read, link, ""});
      // Templates and archived code need not load.
      if (role != Role::Root || candidate.hidden) survey.failure.clear();
      roots_.push_back({.survey = std::move(survey),
                        .selected = candidate.selected && role == Role::Root && is_chosen && !is_example,
                        .is_probably_part = role != Role::Root,
                        .omission = omission});
    }
    settings_ = find_shared_settings(repository_, index_, all_surveys());
    for (Root& root : roots_) add_own_reasons(root);
    for (Survey& survey : abandoned) {
      if (roles.at(survey.directory) != Role::Root || !survey.environment) continue;
      const bool is_selected =
          selection.candidates.at(survey.directory).selected && survey.environment->is_selected_by(environment);
      survey.reads.clear();
      roots_.push_back({std::move(survey), is_selected, true});
    }
  }

  // Empty if the roots can be listed.
  std::string error(const std::string& environment) const {
    std::set<std::string> known;
    for (const Root& root : roots_) {
      if (root.selected && !root.survey.settings_error.empty()) return root.survey.settings_error;
      if (!root.environment().empty()) known.insert(root.environment());
    }
    if (environment.empty() || known.contains(environment)) return {};
    for (const Root& root : roots_) known.insert(root.survey.patterns.begin(), root.survey.patterns.end());
    return driver::unknown_environment_text(environment, known);
  }

  // Its backend is gone with it, so it may have written any state that no other root surely writes.
  void add_deleted(const std::string& directory, bool selected) {
    Survey survey;
    survey.directory = directory;
    roots_.push_back({std::move(survey), selected, true});
  }

  void affect_all() {
    for (Root& root : roots_) root.affect();
  }

  // Returns an error, or nothing.
  std::string select_only(const std::vector<std::string>& directories) {
    std::set<std::string> wanted;
    for (const std::string& directory : directories) {
      const std::string real = load::real_path(directory).value_or("");
      if (std::ranges::none_of(roots_,
                               [&](const Root& root) { return root.selected && root.survey.directory == real; }))
        return fmt::format("`{}` of `-only` is not among the roots", printable(directory));
      wanted.insert(real);
    }
    for (Root& root : roots_)
      if (wanted.contains(root.survey.directory))
        root.affect();
      else if (!root.deleted && !wanted.empty())
        root.selected = false;
    return {};
  }

  AffectedRoots finish() {
    for (const Root& root : roots_) writers_.add(root.survey.written);
    std::vector<Link> links = find_links(all_surveys(), writers_);
    std::erase_if(links, [&](const Link& link) {
      return link.dependency.evidence != repository::Evidence::Certain &&
             roots_[link.dependency.producer].is_probably_part;
    });
    std::vector<const Survey*> real = all_surveys();
    for (size_t i = 0; i < real.size(); ++i)
      if (roots_[i].is_probably_part || roots_[i].omission || (roots_[i].deleted && real[i]->environment))
        real[i] = nullptr;
    const std::vector<Lookup> lookups = find_lookups(real, links);
    spread(links, lookups);
    for (const Lookup& lookup : lookups)
      if (lookup.orders)
        links.push_back({{lookup.consumer, lookup.producer, repository::Evidence::Certain}, lookup.block});
    std::vector<bool> listed;
    for (const Root& root : roots_) listed.push_back(root.is_listed());
    std::vector<Dependency> dependencies;
    std::vector<std::vector<Dependency>> after(roots_.size());
    for (const Link& link : links) {
      if (!roots_[link.dependency.producer].is_affected()) continue;
      dependencies.push_back(link.dependency);
      if (listed[link.dependency.producer]) after[link.dependency.consumer].push_back(link.dependency);
    }
    const Levels levels = find_levels(listed, dependencies);

    AffectedRoots out;
    out.merge_base = repository_.merge_base;
    out.unreadable_base = repository_.unreadable_base;
    for (uint32_t i = 0; i < roots_.size(); ++i) {
      const Root& root = roots_[i];
      if (root.deleted && root.selected) (root.survey.environment ? out.abandoned : out.deleted).push_back(label_of(i));
      if (root.omission && root.is_affected() && (out.omitted.empty() || out.omitted.back().directory != name_of(i)))
        out.omitted.push_back({name_of(i), *root.omission});
      if (listed[i]) out.roots.push_back(describe(i, levels, after[i], lookups));
      // Its links may be in the part that does not load.
      out.is_order_proved &=
          !listed[i] || root.was_broken() || (root.survey.failure.empty() && out.roots.back().shared_state.empty());
    }
    std::ranges::stable_sort(out.roots, [](const AffectedRoot& a, const AffectedRoot& b) {
      return std::tie(a.level, a.directory) < std::tie(b.level, b.directory);
    });
    for (const Levels::Loop& loop : levels.loops) {
      if (std::ranges::none_of(loop.nodes, [&](uint32_t node) -> bool { return listed[node]; })) continue;
      Cycle& cycle = out.cycles.emplace_back();
      cycle.certain = loop.certain;
      for (const uint32_t node : loop.nodes) cycle.roots.push_back(label_of(node));
      std::ranges::sort(cycle.roots);
    }
    out.is_order_proved &= out.cycles.empty();
    return out;
  }

 private:
  std::string name_of(uint32_t root) const { return repository_.shown(roots_[root].survey.directory); }

  std::string label_of(uint32_t root) const {
    return driver::with_environment(name_of(root), roots_[root].environment());
  }

  // A `key` without `${root}` makes each root destroy the objects of the others.
  std::string shared_state(uint32_t index) const {
    const Survey& own = roots_[index].survey;
    if (!own.environment) return {};
    for (const size_t i : writers_.writers_of(own.written.usual))
      if (const Root& other = roots_[i]; !other.deleted && !other.is_probably_part && other.survey.environment &&
                                         other.survey.directory != own.directory)
        return repository::shared_state_text(label_of(index), label_of(static_cast<uint32_t>(i)));
    return {};
  }

  AffectedRoot describe(uint32_t index, const Levels& levels, const std::vector<Dependency>& after,
                        const std::vector<Lookup>& lookups) const {
    const Root& root = roots_[index];
    AffectedRoot out{name_of(index), root.survey.kind, levels.of_node[index], {}, root.reasons};
    // Programs order their runs by `after`, so it keeps every dependency that decides the order.
    const auto orders_nothing = [&](const Dependency& one) {
      return one.evidence != repository::Evidence::Certain && levels.of_node[one.producer] >= out.level;
    };
    const auto uncertain = static_cast<size_t>(std::ranges::count_if(after, orders_nothing));
    if (uncertain > kMostUncertainDependencies) {
      out.more_after = uncertain;
      // The reasons of its own files come first. The others would all say the same.
      while (out.reasons.size() > 1 && !out.reasons.back().root.empty()) out.reasons.pop_back();
    }
    out.more_reasons = root.reason_count - out.reasons.size();
    out.shared_state = shared_state(index);
    out.environment = root.environment();
    out.has_own_state = root.survey.facts.has_own_state || root.survey.environment;
    out.has_backend = root.survey.has_backend;
    out.was_broken = root.was_broken();
    if (const auto old = renames_.find(root.survey.directory); old != renames_.end())
      out.renamed_from = repository_.shown(old->second);
    std::set<std::string> directories;
    for (const Dependency& dependency : after) {
      if (!orders_nothing(dependency) || out.more_after == 0) directories.insert(name_of(dependency.producer));
      std::string label = label_of(dependency.producer);
      if (dependency.evidence != repository::Evidence::Possible) out.needs.push_back(label);
      if (levels.of_node[dependency.producer] < out.level && !std::ranges::contains(out.earlier, label))
        out.earlier.push_back(std::move(label));
    }
    for (const Lookup& lookup : lookups) {
      if (lookup.consumer != index || !roots_[lookup.producer].is_listed()) continue;
      if (!lookup.orders) out.needs.push_back(label_of(lookup.producer));
      if (root.survey.objects.has_data_sources) out.lookups.push_back(label_of(lookup.producer));
    }
    out.after.assign(directories.begin(), directories.end());
    return out;
  }

  void add_own_reasons(Root& root) {
    Survey& survey = root.survey;
    if (!repository_.unreadable_base.empty() && root.counts_another())
      root.reasons.push_back({"error", "this partial clone cannot tell which files changed"});
    if (!survey.failure.empty() && root.counts_another())
      root.reasons.push_back({"error", "it does not load: " + survey.failure});
    std::set<std::string_view> seen;
    const auto add = [&](const std::string& path, std::string_view kind, std::string_view how) {
      if (!seen.insert(path).second || !root.counts_another()) return;
      const std::string file = repository_.shown(path);
      root.reasons.push_back({kind, fmt::format("`{}` changed{}", file, how), file});
    };
    // A file gets one reason, and its own directory is the plainest.
    for (const bool directories : {true, false})
      for (const Input& input : survey.inputs)
        if ((input.kind == Input::Kind::Directory) == directories)
          for (const std::string& path : index_.changes_of(input))
            if (!directories || !survey.environment_files->contains(path))
              add(path, directories || input.how.empty() ? "file" : "read", input.how);
    for (const SharedSettings& file : settings_)
      if (!root.is_probably_part && file.may_reach(survey))
        add(file.path, "read", ", and a command line may pass it to any root");
    root.is_reached = !seen.empty() || !repository_.unreadable_base.empty();
    // The edit may have broken the very file that has the backend.
    if (!survey.failure.empty() && !survey.has_backend && !seen.empty()) survey.written = {};
  }

  std::vector<const Survey*> all_surveys() const {
    std::vector<const Survey*> out;
    out.reserve(roots_.size());
    for (const Root& root : roots_) out.push_back(&root.survey);
    return out;
  }

  void spread(const std::vector<Link>& links, const std::vector<Lookup>& lookups) {
    std::vector<std::map<uint32_t, std::variant<const Link*, const Lookup*>>> consumers(roots_.size());
    for (const Link& link : links) consumers[link.dependency.producer].emplace(link.dependency.consumer, &link);
    for (const Lookup& lookup : lookups) consumers[lookup.producer].emplace(lookup.consumer, &lookup);
    std::vector<uint32_t> reached;
    for (uint32_t i = 0; i < roots_.size(); ++i)
      if (roots_[i].is_affected()) reached.push_back(i);
    for (size_t next = 0; next < reached.size(); ++next) {
      for (const auto& [index, link] : consumers[reached[next]]) {
        Root& consumer = roots_[index];
        if (!consumer.is_affected()) reached.push_back(index);
        if (consumer.counts_another())
          consumer.reasons.push_back(std::visit([this](const auto* one) { return reason_of(*one); }, link));
        consumer.is_reached |= !roots_[reached[next]].was_broken();
      }
    }
  }

  std::string affected_text(uint32_t root) const {
    return fmt::format("`{}`, which {}", label_of(root), roots_[root].deleted ? "was deleted" : "is affected");
  }

  Reason reason_of(const Lookup& lookup) const {
    const std::string subject = affected_text(lookup.producer);
    return {"object",
            lookup.block.empty() ? "its `reads` names " + subject
                                 : fmt::format("`{}` names an object of {}", lookup.block, subject),
            {},
            name_of(lookup.producer)};
  }

  Reason reason_of(const Link& link) const {
    const std::string producer = name_of(link.dependency.producer);
    const std::string subject = affected_text(link.dependency.producer);
    const bool certain = link.dependency.evidence == repository::Evidence::Certain;
    if (link.block.empty())
      return {"dependency", fmt::format("it {} on {}", certain ? "depends" : "may depend", subject), {}, producer};
    return {"state",
            fmt::format("`{}` {} the state of {}", link.block, certain ? "reads" : "may read", subject),
            {},
            producer};
  }

  const Repository& repository_;
  ChangeIndex index_;
  const std::map<std::string, std::string>& renames_;
  std::vector<SharedSettings> settings_;
  std::vector<Root> roots_;
  repository::StateWriters writers_;  // of `roots_`
};

AffectedRoots refusal(std::string error) {
  AffectedRoots out;
  out.error = std::move(error);
  return out;
}

Repository changes_since(const std::vector<std::string>& commits, std::string start, bool is_reversed) {
  Repository out;
  if (commits.empty()) {
    out.top = "/";
    out.working_directory = load::real_path(".").value_or("/");
    return out;
  }
  // The change may have deleted the directory.
  while (start != "/" && load::file_kind(start) != load::FileKind::Directory) start = repository::parent_of(start);
  out = read_repository(start, commits.front(), is_reversed);
  for (size_t i = 1; i < commits.size() && out.error.empty(); ++i) {
    Repository other = read_repository(start, commits[i], is_reversed);
    if (!other.error.empty() || !other.unreadable_base.empty()) return other;
    out.changes.merge(other.changes);
  }
  return out;
}

}  // namespace

std::string AffectedRoot::label() const { return driver::with_environment(directory, environment); }

AffectedRoots find_affected(const RootQuery& query) {
  const std::vector<Scope> scopes(query.arguments.begin(), query.arguments.end());
  const Repository repository = changes_since(query.since, scopes.front().directory, query.is_reversed);
  if (!repository.error.empty()) return refusal(repository.error);
  if (query.is_reversed && repository.changes.empty()) return {};
  const DeletedDirectories deleted = find_deleted(repository);
  const Selection selection = select_directories(scopes, repository, deleted.all);
  if (!selection.error.empty()) return refusal(selection.error);
  Reach reach(repository, deleted);
  reach.add_roots(selection, query);
  if (std::string error = reach.error(query.environment); !error.empty()) return refusal(std::move(error));
  if (query.since.empty()) reach.affect_all();
  if (std::string error = reach.select_only(query.only); !error.empty()) return refusal(std::move(error));
  for (const std::string& directory : deleted.roots)
    reach.add_deleted(directory,
                      !selection.absent.contains(directory) &&
                          std::ranges::any_of(scopes, [&](const Scope& scope) { return scope.covers(directory); }));
  AffectedRoots out = reach.finish();
  for (const std::string& directory : selection.absent)
    out.omitted.push_back({repository.shown(directory), OmittedRoot::Kind::Absent});
  const repository::RootCandidates found = repository::find_source_directories(query.arguments);
  if (query.only.empty())
    for (const std::string& directory : repository::find_ignored_roots(found))
      out.omitted.push_back({repository.shown(Scope(directory).directory), OmittedRoot::Kind::Ignored});
  // With changes, Git has listed the hidden directories.
  if (query.only.empty() && query.since.empty())
    for (const std::string& directory : repository::find_hidden_units(found))
      out.omitted.push_back({repository.shown(Scope(directory).directory), OmittedRoot::Kind::Hidden});
  return out;
}

}  // namespace pravo::affected
