#include "tools/driver/state/state_edits.h"

#include <filesystem>

#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/runtime.h"
#include "ir/program/cue_addresses.h"
#include "ir/program/language_traits.h"
#include "runtime/plan/plan_file.h"
#include "runtime/state/cue/specification_state.h"
#include "runtime/state/state_text.h"
#include "runtime/support/visible.h"
#include "tools/driver/state/address_help.h"

namespace pravo::driver {

namespace {

void refuse_address(const std::string& text, const AddressSyntax& syntax, std::string_view wanted, Diagnostics& diags) {
  auto report =
      diags.emit({}, diag::NotAnAddress, printable(text), traits_of(syntax).path_addresses ? "a resource" : wanted);
  if (std::string help = quoting_help(text, syntax); !help.empty())
    report.help(std::move(help));
  else if (traits_of(syntax).path_addresses)
    report.help(R"(an address is a CUE path, such as `site.token`, `pool[0]` or `zones."south-1"`)");
}

bool is_same_state(const std::string& a, const std::string& b) {
  std::error_code error;
  return a == b || std::filesystem::equivalent(a, b, error);
}

// A directory that is not empty and has no state, such as that of a specification's sources.
bool holds_other_files(const std::filesystem::path& path) {
  std::error_code ignored;
  return std::filesystem::is_directory(path, ignored) && !std::filesystem::is_empty(path, ignored) &&
         !std::filesystem::exists(path / "manifest", ignored);
}

}  // namespace

std::optional<StateAddress> parse_target(const std::string& text, const AddressSyntax& syntax, Diagnostics& diags) {
  std::optional<StateAddress> address = StateAddress::parse(text, syntax);
  if (!address) refuse_address(text, syntax, "a module, a resource or a resource instance", diags);
  return address;
}

std::optional<InstanceAddress> parse_instance(const std::string& text, const AddressSyntax& syntax,
                                              Diagnostics& diags) {
  std::optional<InstanceAddress> address = syntax.parse_instance(text);
  if (!address) refuse_address(text, syntax, "a resource instance", diags);
  return address;
}

std::optional<std::vector<runtime::MovedObject>> move_in_state(const StateHost& host, const MoveRequest& options) {
  MoveRequest from_options = options;
  from_options.state_out_path.clear();
  std::optional<StatePlace> place = find_place(host, options.state_path, PlaceUse::Edit);
  const std::optional<std::string> workspace = place ? find_workspace(host, options.state_path) : std::nullopt;
  if (!workspace) return std::nullopt;
  std::unique_ptr<StateSession> from =
      StateSession::open(host, from_options, *place, *workspace, "state-mv", StateAccess::Edit);
  if (!from || !from->require_found()) return std::nullopt;
  std::unique_ptr<StateSession> other;
  if (!options.state_out_path.empty() &&
      !is_same_state(host.environment.resolve(options.state_out_path), from->file().read_path())) {
    MoveRequest to_options = from_options;
    to_options.state_path = options.state_out_path;
    to_options.backup_path = options.backup_out_path;
    place->remote = nullptr;
    if (place->specification && holds_other_files(host.environment.resolve(to_options.state_path))) {
      from->diags.emit({}, diag::OutputPathRefused, printable(to_options.state_path),
                       "is not the state of a specification; name its `pravo.state`");
      from->flush();
      return std::nullopt;
    }
    other = StateSession::open(host, to_options, *place, "default", "state-mv", StateAccess::Edit);
    if (!other) return std::nullopt;
  }
  StateSession& to = other ? *other : *from;
  std::optional<StateAddress> source = parse_target(options.from, *from->state.addresses, from->diags);
  std::optional<StateAddress> destination = parse_target(options.to, *from->state.addresses, from->diags);
  std::optional<std::vector<runtime::MovedObject>> moved;
  if (source && destination) moved = runtime::move_objects(from->state, to.state, *source, *destination, from->diags);
  if (from->flush() || !moved) return std::nullopt;
  // The destination is written first: after a failure, an object in both states is easier to repair than one in
  // neither.
  if (!options.dry_run && (!to.save() || (other && !from->save()))) return std::nullopt;
  return moved;
}

bool push_state(const StateHost& host, const StateOptions& options, std::string stored, const std::string& name,
                bool force) {
  const std::optional<StatePlace> place = find_place(host, "", PlaceUse::Edit);
  const std::optional<std::string> workspace = place ? find_workspace(host) : std::nullopt;
  if (!workspace) return false;
  Diagnostics diags;
  std::optional<std::string> text = std::move(stored);
  if (runtime::looks_encrypted(*text)) text = runtime::decrypted(std::move(*text), name, place->cipher.get(), diags);
  const runtime::StateCodec& codec =
      place->specification ? runtime::specification_state_codec() : runtime::state_v4_codec();
  std::optional<runtime::State> pushed = text ? codec.decode(*text, name, diags) : std::nullopt;
  host.report(diags);
  if (!pushed) return false;
  // A local state has its usual backup.
  const auto access = place->remote ? StateAccess::Edit : StateAccess::Write;
  std::unique_ptr<StateSession> current =
      StateSession::open(host, options, *place, *workspace, "state-push", access, &*pushed);
  if (!current) return false;
  const bool same = current->file().same_contents(*pushed, current->schemas());
  if (!force && !runtime::check_push(current->state, *pushed, same, name, current->diags)) {
    current->flush();
    return false;
  }
  if (same && current->state.lineage == pushed->lineage && current->state.serial == pushed->serial) return true;
  return current->replace(*pushed);
}

TaintResult set_tainted(const StateHost& host, const TaintRequest& options, bool tainted) {
  Diagnostics diags;
  const bool specification = is_specification_directory(host.environment.resolve(".")) ||
                             is_state_directory(host.environment.resolve(options.state_path));
  std::optional<InstanceAddress> address =
      parse_instance(options.address, specification ? cue_addresses() : terraform_addresses(), diags);
  auto refuse_unmanaged = [&](Diagnostics& into) {
    into.emit({}, diag::NotAnAddress, printable(options.address), "an instance of a managed resource")
        .help("only managed resources can be tainted");
  };
  if (address && tainted && address->resource.mode != ResourceMode::Managed) refuse_unmanaged(diags);
  if (!host.report(diags) || !address) return {};
  std::unique_ptr<StateSession> state =
      StateSession::open(host, options, tainted ? "taint" : "untaint", StateAccess::Write);
  if (!state) return {};
  runtime::StateResource* resource = state->state.find(address->resource);
  runtime::StateInstance* instance = resource == nullptr ? nullptr : resource->find(address->key);
  if (instance == nullptr || !instance->current) {
    if (options.allow_missing) return {true};
    runtime::report_missing(state->state, printable(options.address), state->diags);
    state->flush();
    return {};
  }
  // A path does not tell the mode.
  if (tainted && resource->address.mode != ResourceMode::Managed) {
    refuse_unmanaged(state->diags);
    state->flush();
    return {};
  }
  runtime::InstanceObject& object = *instance->current;
  if (!tainted && !object.tainted) {
    state->diags.emit({}, diag::NotTainted, address->to_string());
    state->flush();
    return {};
  }
  bool changed = object.tainted != tainted || state->file().write_path() != state->file().read_path();
  object.tainted = tainted;
  return {state->save(changed), address};
}

}  // namespace pravo::driver
