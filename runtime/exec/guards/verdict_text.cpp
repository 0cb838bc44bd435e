#include "runtime/exec/guards/verdict_text.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <llvm/Support/ErrorHandling.h>

#include "ir/diagnostics/guards.h"
#include "ir/diagnostics/runtime.h"
#include "ir/program/language_traits.h"
#include "runtime/exec/plan/objects/destroy_rules.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

bool has_managed_object(const Plan& plan, const std::string& address) {
  return std::ranges::any_of(plan.changes, [&](const InstanceChange& change) {
    return change.address.resource.mode == ResourceMode::Managed && !change.before.is_null() && !change.is_import() &&
           change.address.to_string() == address;
  });
}

class VerdictText {
 public:
  VerdictText(const FinishedPlan& with, const Verdict& verdict, const Objection& objection, size_t alike)
      : with_(with), destroy_(*verdict.destroy), stake_(verdict.stake), objection_(objection), alike_(alike) {}

  Hazard report() {
    using enum Objection::Kind;
    const SourceRange range = objection_.range;
    switch (objection_.kind) {
      case Import:
        return report_import();
      case ReplacedImport:
        return advise(diags_.emit(range, diag::ImportDestroyed, address_, "destroys it to replace it"),
                      "check the id, and match or ignore the arguments that force the replacement", "to accept it");
      case Protection:
        return report_protection(address_, "had `prevent_destroy` at the last apply");
      case ProtectionInBase:
        return report_protection(address_, "has `prevent_destroy` in the revision of `-since`");
      case ProtectedSuccessor:
        return report_protection(address_, "looks like the object of a new block with `prevent_destroy`");
      case ProtectedContent:
        return report_protection(other_, fmt::format("seems to contain the protected `{}`", other_));
      case MoveWithoutSource:
      case MoveWithoutDestination:
        return report_unmatched_move();
      case ModuleKey:
        return report_module_key();
      case DeferredRead:
        return advise(diags_.emit(range, diag::ReplacedByDeferredRead, address_, other_).note({}, destroy_.cause),
                      "the value may not change at all, so apply the dependency first, or narrow the `depends_on`",
                      "to lose the contents");
      case ReplacedMove:
        return advise(diags_.emit(range, diag::MoveReplaced, destroy_.previous_address, address_),
                      std::string(kAvoidReplacement));
      case SecondAddress:
        return report_second_address();
      case Create:
        return report_create();
      case Read:
        return report_use(fmt::format("`{}` {}", other_, objection_.is_proved ? "reads" : "seems to read"));
      case Content:
        return report_use(fmt::format("seems to contain `{}`", other_));
    }
    llvm_unreachable("each kind has a case");
  }

 private:
  static constexpr std::string_view kAvoidReplacement =
      "to keep the object, match or ignore the arguments that force the replacement";
  static constexpr std::string_view kToDestroy = "to destroy it with its contents";

  // Of the diagnostic that has been emitted.
  Hazard hazard(std::string_view purpose, Hazard::Sign sign = Hazard::Sign::Objection) const {
    Hazard out = hazard_of(destroy_.address, stake_, diags_.all().front(), std::string(purpose));
    out.sign = sign;
    return out;
  }

  Hazard advise(Diagnostics::Builder report, std::string to_keep, std::string_view purpose = kToDestroy) const {
    report.address(objection_.kind == Objection::Kind::Import ? other_ : address_).help(std::move(to_keep));
    return hazard(purpose);
  }

  Hazard report_unmatched_move() {
    const SourceRange range = objection_.range;
    const bool lacks_source = objection_.kind == Objection::Kind::MoveWithoutSource;
    diags_.emit(range, diag::MoveUnmatched, lacks_source ? "source" : "destination", address_).address(address_);
    Hazard out = hazard("to destroy the object");
    if (!lacks_source) out.group = fmt::format("move {} {}", range.file.index, range.begin);
    return out;
  }

  Hazard report_module_key() {
    diags_.emit(objection_.range, diag::ModuleKeyChanged, objection_.old_module, other_).address(objection_.old_module);
    Hazard out = hazard("to destroy them");
    out.confirmations = {out.group = objection_.old_module};
    return out;
  }

  std::string how_to_keep_import() const {
    if (destroy_.action != Action::Delete || !destroy_.deposed.empty()) return "manage the object at one address only";
    if (objection_.change->address.resource.type != destroy_.address.resource.type)
      return how_to_forget(with_, destroy_);
    return is_specification_ ? "to keep the object, add `$from` with that address"
                             : "to keep the object, use a `moved` block from that address";
  }

  Hazard report_import() {
    if (!objection_.is_proved)
      return advise(diags_.emit(objection_.range, diag::ImportDestroyed, other_,
                                fmt::format("destroys `{}`, which has the same id", address_)),
                    how_to_keep_import(), "if they are two objects");
    diags_
        .emit(objection_.range, diag::ImportIdInvalid, other_,
              fmt::format("names the object that this plan destroys at `{}`", address_))
        .address(other_)
        .help(how_to_keep_import());
    return hazard("", Hazard::Sign::Contradiction);
  }

  Hazard report_protection(const std::string& protected_address, const std::string& why) {
    const bool is_undeclared = destroy_.action == Action::Delete && with_.plan.mode == PlanMode::Normal;
    diags_.emit(objection_.range, diag::ProtectedDestroy, address_, why)
        .address(protected_address)
        .help(is_undeclared ? how_to_keep_undeclared(destroy_.address) : "");
    return hazard(is_undeclared ? "to destroy it" : "if that is intended", Hazard::Sign::Protection);
  }

  std::string how_to_keep_created(bool is_proposed) const {
    const InstanceChange& create = *objection_.change;
    const std::string_view move = traits_of(destroy_.address.resource).words.move_advice;
    if (is_proposed) return "to keep the object, declare the proposed move";
    if (create.address.resource.type != destroy_.address.resource.type)
      return fmt::format("{}, and import it as `{}`", how_to_forget(with_, destroy_), other_);
    if (destroy_.action == Action::Delete && create.action == Action::Create)
      return fmt::format("to keep the object, {}", move);
    return fmt::format(
        "to keep the object, leave it at its address, or give both resources unused addresses (such as "
        "keys in place of indexes) and {}",
        move);
  }

  Hazard report_create() {
    if (other_.empty())
      return advise(diags_.emit(with_.range_of(destroy_), diag::MoveMissing, address_, "gives its user a new value"),
                    fmt::format("to keep the value, look up which address that user reads now, and {}",
                                traits_of(destroy_.address.resource).words.move_advice),
                    "for a rotation");
    const auto rename = with_.plan.review.renames.find(address_);
    const bool is_proposed = rename != with_.plan.review.renames.end() && rename->second == other_;
    const std::string what = !objection_.is_proved ? fmt::format("creates `{}`, which resembles it{}", other_,
                                                                 objection_.is_one_of_several ? ", as others may" : "")
                             : objection_.change->action == Action::Update
                                 ? fmt::format("gives its name to `{}`", other_)
                                 : fmt::format("creates the same object as `{}`", other_);
    Hazard out =
        advise(diags_.emit(with_.range_of(destroy_), diag::MoveMissing, address_,
                           alike_ == 0 ? what : fmt::format("{}; likewise for {} more of its instances", what, alike_)),
               how_to_keep_created(is_proposed),
               objection_.is_proved ? kToDestroy : "if the new one is another object or a rotation");
    if (is_proposed && !objection_.is_proved) out.sign = Hazard::Sign::Resemblance;
    return out;
  }

  // No option confirms it, since the apply would delete an object that is still declared.
  Hazard report_second_address() {
    diags_.emit(with_.range_of(destroy_), diag::DestroyStillUsed, address_, fmt::format("`{}` manages too", other_))
        .address(address_)
        .help(how_to_forget(with_, destroy_));
    Hazard out = hazard("", Hazard::Sign::Contradiction);
    out.object.reset();
    out.confirmations.clear();
    return out;
  }

  Hazard report_use(const std::string& use) {
    return advise(diags_.emit(with_.range_of(destroy_), diag::DestroyStillUsed, address_, use),
                  destroy_.action == Action::Delete ? how_to_forget(with_, destroy_) : std::string(kAvoidReplacement));
  }

  const FinishedPlan& with_;
  const InstanceChange& destroy_;
  const Stake stake_;
  const Objection& objection_;
  Diagnostics diags_;
  const size_t alike_;  // the other instances that this finding stands for
  const std::string address_ = destroy_.address.to_string();
  const std::string& other_ = objection_.address;
  const bool is_specification_ = traits_of(destroy_.address.resource).path_addresses;
};

}  // namespace

std::string how_to_forget(const FinishedPlan& with, const InstanceChange& destroy) {
  const std::string address = destroy.address.to_string();
  const bool is_specification = traits_of(destroy.address.resource).path_addresses;
  // The stored state has the object where the last run left it.
  std::string stored = destroy.has_moved() ? destroy.previous_address : address;
  if (const std::string path(superseded_path(stored));
      is_specification && !path.empty() && !has_managed_object(with.plan, path))
    stored = path;
  // A `removed` block takes neither one instance, nor a block that is still declared.
  if (is_specification || declared_block(with.graph, destroy.address.resource) != kNoNode)
    return fmt::format("to keep the object, first run `pravoc state rm {}`", shell_word(stored));
  return fmt::format(
      "to keep the object, forget that address with a `removed` block that has `lifecycle {{ destroy = false }}`{}",
      address.find('[') == std::string::npos ? "" : " and no instance keys");
}

void add_objections(const FinishedPlan& with, std::span<const Verdict> verdicts, std::vector<Hazard>& out) {
  // When a list shifts, each of its later elements is created again at its neighbour's address.
  const auto shifted_block = [](const Verdict& verdict) {
    const InstanceChange* create = verdict.objections.empty() ? nullptr : verdict.objections.front().change;
    const bool is_shift = create != nullptr && verdict.objections.front().kind == Objection::Kind::Create &&
                          create->action != Action::Create &&
                          create->address.resource == verdict.destroy->address.resource;
    return is_shift ? create->address.resource.to_string() : "";
  };
  std::map<std::string, size_t> shifted;
  for (const Verdict& verdict : verdicts) ++shifted[shifted_block(verdict)];
  for (const Verdict& verdict : verdicts) {
    const std::string block = shifted_block(verdict);
    const size_t alike = block.empty() ? 0 : shifted[block] - 1;
    for (const Objection& objection : verdict.objections) {
      if (objection.kind >= Objection::Kind::ReplacedMove && &objection != verdict.objections.data()) break;
      Hazard& hazard = out.emplace_back(VerdictText(with, verdict, objection, alike).report());
      if (alike > 0) hazard.confirmations = {hazard.group = block};
    }
  }
}

}  // namespace pravo::runtime
