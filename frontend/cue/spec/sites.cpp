#include "frontend/cue/spec/sites.h"

#include "frontend/cue/eval/tables.h"
#include "ir/diagnostics/cue_eval.h"
#include "ir/diagnostics/flow.h"

#include <llvm/ADT/DenseSet.h>

namespace pravo::cue {

namespace {

class SiteChecker {
 public:
  SiteChecker(Context& cx, Diagnostics& diags) : cx_(cx), diags_(diags) {}

  bool check(const Object& object) {
    for (const Vertex* outer = object.vertex->parent; outer != nullptr; outer = outer->parent)
      if (const Table* table = outer->rare().table; table != nullptr && table->lookup != nullptr)
        if (!check_cause(object, *table->pending_rows)) return false;
    size_t members = 0;
    for (const Site* site = object.site; site != nullptr; site = site->outer) {
      if (site->guard != nullptr && !check_cause(object, *site->guard)) return false;
      members += site->member != nullptr;
    }
    if (members > 1)
      return refuse(object, "has more than one label or index that is not known until the run",
                    R"text(use one comprehension with several `for` clauses, and one label such as "\(a)-\(b)")text");
    const ObjectKind kind = object.kind();
    if (object.site == nullptr || (kind >= ObjectKind::Resource && kind <= ObjectKind::Ephemeral) ||
        kind == ObjectKind::RemoteOutputs)
      return true;
    return refuse(object, "lies in a `for` or an `if` over a value that is not known until the run",
                  "only resources and data sources can; declare this object outside of it");
  }

 private:
  bool refuse(const Object& object, std::string_view fact, std::string help) {
    diags_.emit(object.range, diag::SpecInvalidObject, object.address, fact).help(std::move(help));
    return false;
  }

  bool check_cause(const Object& object, const Term& term) {
    const Term* cause = unsuitable_in(term, object);
    if (cause == nullptr) return true;
    if (reported_.insert(cause).second)
      diags_.emit(cause->range, diag::SpecPendingObject)
          .note(object.range, fmt::format("it decides this {}", object_kind_text(object.kind())));
    return false;
  }

  void advise_deferral(const Term& result, const Object& object) {
    const std::string attribute = cx_.path(*result.vertex);
    // What may also be set can have a default that the plan knows.
    const bool is_unknown = result.vertex->computed == Computed::Always || attribute.ends_with(".id");
    if (!is_unknown || !advised_.insert({result.range.file.index, result.range.begin}).second) return;
    diags_
        .emit(result.range, diag::InstancesUnknown,
              object.site != nullptr && object.site->member == nullptr ? "if" : "for", object.address, attribute)
        .help("decide by a value that the specification states, or apply with `-allow-deferral`");
  }

  // A forgotten variable, or drift in an ignored argument, would destroy objects.
  const Term* unsuitable_in(const Term& term, const Object& object) {
    if (const auto known = causes_.find(&term); known != causes_.end()) return known->second;
    const Term* cause = nullptr;
    if (term.form == Term::Form::Result) {
      const Vertex* holder = enclosing_object(*term.vertex);
      const ObjectKind kind = holder != nullptr ? object_definition(*holder).kind : ObjectKind::None;
      if (kind == ObjectKind::Resource && term.vertex->is_result)
        advise_deferral(term, object);
      else if (kind != ObjectKind::Data && kind != ObjectKind::RemoteOutputs && kind != ObjectKind::Call)
        cause = &term;
    }
    for (size_t i = 0; i < term.operands.size() && cause == nullptr; ++i)
      cause = unsuitable_in(*term.operands[i], object);
    return causes_[&term] = cause;
  }

  Context& cx_;
  Diagnostics& diags_;
  llvm::DenseMap<const Term*, const Term*> causes_;
  llvm::DenseSet<const Term*> reported_;
  llvm::DenseSet<std::pair<uint32_t, uint32_t>> advised_;  // file and offset
};

}  // namespace

bool check_sites(Context& cx, Objects& objects, Diagnostics& diags) {
  SiteChecker checker(cx, diags);
  bool good = true;
  for (const Object& object : objects.all()) good &= object.is_second_name() || checker.check(object);
  return good;
}

const Term* concat_at_site(Context& cx, const Site* site,
                           llvm::function_ref<const Term*(const Term* key, const Term* row)> list_of) {
  if (site == nullptr) return list_of(nullptr, nullptr);
  return concat_at_site(cx, site->outer, [&](const Term* key, const Term* row) {
    if (site->member != nullptr) return concat_rows(cx, *site->member, list_of);
    const TermBuilder terms(cx, site->guard->range);
    return terms.choose(site->guard, list_of(key, row), terms.make(Term::Form::List, kList, {}));
  });
}

}  // namespace pravo::cue
