// What walks look at in the objects of resources.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "ir/program/program.h"
#include "ir/schema/schema.h"
#include "ir/value/value.h"

namespace pravo::runtime {

// Where the configuration (or the state) says that a value is sensitive, the same place of another is, too. Null stays
// as it is.
Value with_sensitive_of(const Value& value, const Value& marked);

// A `store` block that becomes sensitive moves its value to another attribute. This marks the one that it leaves.
Value with_former_store_marked(const Value& before, const Value& planned);

// What `ignore_changes` keeps of the object `before` stays as sensitive as it was there.
Value with_ignored_marks(Value value, const Value& before, const ResourceInfo& info);
// Whether `ignore_changes` covers an argument, so that the state decides its value.
bool has_ignored_changes(const ResourceInfo& info, std::string_view name);

// Whether all that a configuration says at a path goes into write-only attributes: the path leads to or into one, or to
// nested blocks with nothing else.
bool is_all_write_only(const SchemaBlock& block, const Value& config, std::span<const PathStep> path);

// An object without what its configuration says in clear and nobody would call a secret: the name of a server.
Value without_open_parts(const Value& object, const Value& config);

// The object of a configuration with marks on all that its provider gets in confidence, whatever the configuration says
// of it: what the schema calls sensitive, and write-only attributes.
Value with_private_marks(const SchemaBlock& block, const Value& config);

// An object whose write-only attributes, which are null, are sensitive where its configuration now is.
Value with_write_only_marks(const SchemaBlock& block, const Value& object, const Value& config);

// A planned object as others see it: an attribute that repeats another one and is not known yet has the parts of that
// one, each unknown with its own marks. As a whole it would be as secret as the most secret of them.
Value with_open_echoes(const SchemaBlock& block, Value value);

// A data source or ephemeral resource as far as its configuration says: the rest is not known yet.
Value not_read_yet(const SchemaBlock& block, const Value& config);

// The attributes that are null in a configuration and not in the object that was planned of it. Nothing, unless the
// configuration is known and the two differ in nothing else, marks included.
std::optional<std::vector<Str>> computed_attributes(const SchemaBlock& block, const Value& config,
                                                    const Value& planned);
// That configuration again.
Value config_of_planned(const SchemaBlock& block, const Value& planned, std::span<const Str> computed);

// The object's `id`, for messages; empty where there is none, or it is marked. Valid as long as the object.
std::string_view id_of(const Value& object);

}  // namespace pravo::runtime
