#include "frontend/terraform/lower/index_check.h"

#include <algorithm>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "frontend/terraform/lower/index_mismatches.h"
#include "frontend/terraform/lower/suggestions.h"
#include "ir/base/isolation.h"
#include "ir/base/slips.h"
#include "ir/diagnostics/index.h"
#include "ir/schema/index_verdict.h"

namespace pravo::lower {

namespace {

class IndexCheck {
 public:
  IndexCheck(Shared& shared, UninstalledSchemas& releases) : shared_(shared), releases_(releases) {}

  void run() {
    for (uint32_t m = 0; m < shared_.configuration.modules.size(); ++m) {
      cancellation_point();
      const load::Module& module = shared_.configuration.modules[m];
      const ModuleBody& body = shared_.program.body(ModuleId(m));
      for (size_t i = 0; i < module.providers.size(); ++i)
        check(body.providers[i].address, nullptr,
              [&](const IndexedNames& index) { return compare_provider(shared_, module.providers[i], index); });
      const std::vector<ObjectReads> reads = find_object_reads(shared_.program, body);
      for (size_t i = 0; i < module.resources.size(); ++i)
        check(body.resources[i].provider_address, &module.resources[i], [&](const IndexedNames& index) {
          return compare_resource(shared_, {module.resources[i], body, body.resources[i], reads[i]}, index);
        });
    }
  }

 private:
  using Subject = IndexMismatch::Subject;
  using Compare = llvm::function_ref<std::vector<IndexMismatch>(const IndexedNames&)>;

  // `resource` is null for a provider block.
  void check(const std::string& address, const load::Resource* resource, Compare compare) {
    const IndexMatch* match = shared_.provider_schema(address) == nullptr ? releases_.index_match(address) : nullptr;
    if (match == nullptr) return;
    std::vector<IndexMismatch> mismatches = compare(match->names);
    if (mismatches.empty()) return;
    std::vector<std::vector<IndexMismatch>> of_others;
    for (const IndexMatch::Other& other : match->others) of_others.push_back(compare(other.names));
    for (IndexMismatch& mismatch : mismatches) {
      if (!match->is_proof && resource != nullptr && is_builtin_argument(address, *resource, mismatch)) continue;
      if (resource != nullptr && mismatch.subject == Subject::Type)
        mismatch.meant = remembered_type(mismatch.name, resource->mode, *match);
      std::vector<const IndexMatch::Other*> accepting;
      for (size_t i = 0; i < of_others.size(); ++i)
        if (std::ranges::none_of(of_others[i], [&](const IndexMismatch& one) { return one.covers(mismatch); }))
          accepting.push_back(&match->others[i]);
      report(mismatch, *match, accepting);
    }
  }

  // A mismatch is a mistake if the root's release is proved to have it, or if it is a slip of a name that no release
  // has. Otherwise it is a note. `accepting` are the other releases that lack it.
  void report(const IndexMismatch& mismatch, const IndexMatch& match,
              const std::vector<const IndexMatch::Other*>& accepting) {
    const bool is_proved = match.is_proof && std::ranges::none_of(accepting, &IndexMatch::Other::may_apply);
    // Providers do add the plural of a name.
    const bool is_slip = accepting.empty() && !mismatch.meant.empty() && !is_plural_of(mismatch.name, mismatch.meant);
    if (is_proved || is_slip) return suggest(add_mistake(mismatch, match.names.title()), mismatch);
    // The root's release lies between the two, and may well be like the later one.
    if (match.is_distant || std::ranges::any_of(accepting, &IndexMatch::Other::is_later)) return;
    const std::string doubt = doubt_about(match, accepting);
    suggest(shared_.diags.emit(mismatch.range, diag::PossibleMismatch, match.names.title(), mismatch.text, doubt),
            mismatch);
  }

  Diagnostics::Builder add_mistake(const IndexMismatch& mismatch, const std::string& release) {
    const auto emit = [&](auto row) { return shared_.diags.emit(mismatch.range, row, release, mismatch.text); };
    if (!mismatch.meant.empty() && mismatch.subject == Subject::Type) return emit(diag::MisspeltType);
    if (mismatch.subject != Subject::Argument) return emit(diag::SchemaMismatch);
    if (!mismatch.meant.empty()) return emit(diag::MisspeltArgument);
    return mismatch.name.ends_with("_wo") ? emit(diag::UnknownWriteOnly) : emit(diag::SchemaMismatch);
  }

  void suggest(Diagnostics::Builder builder, const IndexMismatch& mismatch) {
    suggest_name(builder, shared_.sources, mismatch.range, mismatch.name, mismatch.meant);
  }

  const std::string& remembered_type(std::string_view type, load::ResourceMode mode, const IndexMatch& match) {
    const auto [meant, fresh] = meant_types_.try_emplace({&match, mode, type});
    if (fresh) meant->second = meant_type(type, mode, match.names);
    return meant->second;
  }

  // The built-in tls has the write-only keys that were added after the indexed release.
  bool is_builtin_argument(const std::string& address, const load::Resource& resource, const IndexMismatch& mismatch) {
    const bool is_argument = mismatch.subject == Subject::Argument && resource.mode == load::ResourceMode::Managed;
    const ProviderSchema* builtin = is_argument ? releases_.find(address) : nullptr;
    const Schema* type = builtin == nullptr ? nullptr : builtin->resources.find(shared_.names.text(resource.type.id));
    return type != nullptr && std::ranges::count(type->block.attributes, mismatch.name, &SchemaAttribute::name) > 0;
  }

  Shared& shared_;
  UninstalledSchemas& releases_;
  std::map<std::tuple<const IndexMatch*, load::ResourceMode, std::string_view>, std::string> meant_types_;
};

}  // namespace

void check_against_index(Shared& shared, UninstalledSchemas& releases) { IndexCheck(shared, releases).run(); }

}  // namespace pravo::lower
