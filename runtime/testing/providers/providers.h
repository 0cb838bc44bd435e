// Providers that only tests use, written like those of runtime/builtin.
#pragma once

#include "runtime/builtin/sdk/definition.h"

namespace pravo::testing {

// Copies the argument `data` of its configuration, which may be ephemeral, into each new `echo` resource. As the
// provider of that name in the test framework for plugins, an object stays as it is once it is made.
sdk::Definition define_echo();

// Lends tokens for a short time; the service behind it is runtime/testing/providers/lease_server.h.
//
//   provider "lease"        directory: of the service (else the variable LEASE_DIR, else `leases`)
//                           token: every call about objects needs it to be valid, when it is set
//   ephemeral "lease_token" ttl_ms: how long a token lives unless it is renewed (1000); renewable (true)
//                           -> token, lease_id
//   resource "lease_object" name: unique in the service, which a plan finds out; takes_ms: how long a change takes;
//                           token_wo, token_wo_version: a token that has to be valid from its beginning to its end
sdk::Definition define_lease();

// Hands out secrets that a test knows, so that it can look for them everywhere else, and tells them to everybody when
// something goes wrong: providers do.
//
//   provider "safe"         password, options; refuses
//   ephemeral "safe_secret" name, renew_ms, fails_at -> value, fields, list: what the variable SAFE_SECRET holds; its
//                           private data have that of SAFE_PRIVATE
//   resource "safe_item"    label, tags, entry blocks; secret_wo, secret_wo_version; takes_ms, goes_wrong
//   data "safe_lookup"      query -> answer, always the same
sdk::Definition define_safe();

// Keeps each `ledger_object` as a JSON file in `objects/` and logs changes to `ledger.log`, so that a test can compare
// the state with what exists and check the order of operations. LEDGER_FAIL="ACTION LABEL" makes a `create`, `update`
// or `delete` fail; `taint` fails a create after the object exists. `ledger_account` is the same with an identity.
// With LEDGER_IDS=TEXT, an id is not random: it follows from that text and the label. With LEDGER_STALL=N, a create
// takes three steps, and the N-th of the run lasts until it is cancelled. The data source `ledger_objects` finds ids.
sdk::Definition define_ledger();

// All of `ledger`: the above, and the resources and data sources `ledger_tree` and `ledger_blocks`, which add the
// values of nested_values.h to the attributes of `ledger_object`. REPLY_SCHEDULE=NUMBER seeds a ReplySchedule.
// With the provider's prefix, that variable would enter the keys of incremental plans, through a slow hash.
std::unique_ptr<provider::Provider> make_ledger();

// Has objects with unique names, as files in `depot/ZONE/TYPE/`, and logs each read to `depot.log`.
//
//   provider "depot"       zone ("main")
//   resource "depot_item"  name: unique, ignoring case; zone; kinds; size; generation. Imported by `NAME[@ZONE]`
//   resource "depot_blob"  name: its identity; a create overwrites
//   resource "depot_kind"  name
//   resource "depot_key"   name: its identity; contents: sensitive. A `list` block finds them by prefix and zone
//   data "depot_kind"      name -> secret: the text of its file
//
// A read of a name that starts with `denied`, `throttled`, `foreign` or `broken` fails in that way; with `slow` it
// takes a tenth of a second, with `hung` a minute, and with `crash` it ends the process. So does a create of
// `unanswered`. An absent `hollow` is read as an empty object, and an absent `mistaken` as one named `neighbour`.
sdk::Definition define_depot();

}  // namespace pravo::testing
