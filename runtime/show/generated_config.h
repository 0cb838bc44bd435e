// Configuration for objects that exist and have none yet.
#pragma once

#include <string>
#include <string_view>

#include "ir/program/address.h"
#include "ir/schema/schema.h"

namespace pravo::runtime {

// A resource block that describes an object as it is: what its schema lets a configuration say, without what the
// provider makes up. Sensitive values are left out, as null with a comment. `id` is what the object was imported by,
// empty for an identity; `provider` the argument of that name (`aws.west`), empty where the default configuration is
// meant.
std::string generate_config(const ResourceAddress& address, const SchemaBlock& schema, const Value& object,
                            std::string_view id, std::string_view provider);

// The block alone, without the comment and the last line break. `chosen`: the provider has made `object` a
// configuration, so computed attributes that it left null are omitted.
std::string generate_resource_block(const ResourceAddress& address, const SchemaBlock& schema, const Value& object,
                                    std::string_view provider, bool chosen);
// An `import` block for an object with this identity, without the last line break.
std::string generate_import_block(const ResourceAddress& address, const Value& identity, std::string_view provider);

// What stands at the top of a file of such blocks. Tools look for its first line.
std::string_view generated_header();

}  // namespace pravo::runtime
