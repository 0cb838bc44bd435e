#include "runtime/provider/schema_store.h"

#include <doctest/doctest.h>

#include <cstdio>
#include <filesystem>
#include <fstream>

#include "runtime/testing/temp_directory.h"

using namespace pravo::provider;

namespace {

std::shared_ptr<const SchemaStore> sample() {
  SchemaFacts facts;
  facts.protocol = 5;
  facts.capabilities.plan_destroy = true;
  return SchemaStore::make(facts, {{SchemaKind::Resource, "b", "second"},
                                   {SchemaKind::Provider, "", "provider"},
                                   {SchemaKind::DataSource, "a", "data"},
                                   {SchemaKind::Resource, "a", "first"}});
}

void check_sample(const SchemaStore& store) {
  CHECK(store.facts().protocol == 5);
  CHECK(store.facts().capabilities.plan_destroy);
  CHECK_FALSE(store.facts().schema_optional);
  CHECK(store.find(SchemaKind::Provider, "") == "provider");
  CHECK(store.find(SchemaKind::Resource, "a") == "first");
  CHECK(store.find(SchemaKind::Resource, "b") == "second");
  CHECK(store.find(SchemaKind::DataSource, "a") == "data");
  CHECK_FALSE(store.find(SchemaKind::DataSource, "b").has_value());
  CHECK(store.names(SchemaKind::Resource) == std::vector<std::string>{"a", "b"});
}

}  // namespace

TEST_CASE("schemas are found by kind and name, also in a file") {
  pravo::runtime::testing::TempDirectory directory;
  std::string path = directory.file("schemas");
  auto store = sample();
  check_sample(*store);
  REQUIRE(store->write(path, "key"));
  auto read = SchemaStore::read(path, "key");
  REQUIRE(read != nullptr);
  check_sample(*read);
  // Once more from there, under another key.
  REQUIRE(read->write(path, "a longer key"));
  CHECK(SchemaStore::read(path, "key") == nullptr);
  REQUIRE(SchemaStore::read(path, "a longer key") != nullptr);
  check_sample(*SchemaStore::read(path, "a longer key"));
}

TEST_CASE("a damaged file is as good as none") {
  pravo::runtime::testing::TempDirectory directory;
  std::string path = directory.file("schemas");
  CHECK(SchemaStore::read(path, "key") == nullptr);
  REQUIRE(sample()->write(path, "key"));
  std::ifstream in(path, std::ios::binary);
  std::string whole(std::istreambuf_iterator<char>(in), {});
  for (size_t size = 0; size < whole.size(); size += 7) {
    std::ofstream(path, std::ios::binary) << whole.substr(0, size);
    CHECK(SchemaStore::read(path, "key") == nullptr);
  }
  std::ofstream(path, std::ios::binary) << whole.substr(0, whole.size() - 2) << std::string(2, '\0');
  CHECK(SchemaStore::read(path, "key") == nullptr);
  // Offsets that lead out of it.
  for (size_t at = 0; at < whole.size(); ++at) {
    std::string other = whole;
    other[at] = static_cast<char>(other[at] ^ 0x5A);
    std::ofstream(path, std::ios::binary) << other;
    auto read = SchemaStore::read(path, "key");
    if (read == nullptr) continue;
    read->names(SchemaKind::Resource);
    read->find(SchemaKind::Resource, "a");
  }
}
