#include "runtime/backend/local/directory_backend.h"

#include <atomic>
#include <filesystem>
#include <fstream>
#include <thread>

#include <doctest/doctest.h>
#include <sys/stat.h>

#include "runtime/backend/state_manager.h"
#include "runtime/backend/state_writer.h"
#include "runtime/state/cue_file_names.h"
#include "runtime/testing/random_specification_state.h"
#include "runtime/testing/temp_directory.h"

namespace pravo::runtime {
namespace {

namespace fs = std::filesystem;

struct DirectoryClient {
  explicit DirectoryClient(const fs::path& directory, WriteStepHook before_step = {})
      : manager(directory_backend({directory.string(), "", "-", true}, std::move(before_step))) {}

  // Without lineage and serial; or the id of the error.
  std::string read(Recovery recovery = Recovery::None) {
    std::optional<State> state = manager.read(diags, recovery);
    return state ? contents_of(*state) : std::string(diagnostic_id(diags.all().back().kind));
  }
  bool replace_with(const State& contents) {
    const std::optional<State> stored = manager.read(diags);
    if (!stored) return false;
    State state = contents.clone();
    state.lineage = stored->lineage;
    state.serial = stored->serial;
    return manager.write(state, schemas, true, diags);
  }
  static std::string contents_of(const State& state) {
    State copy = state.clone();
    copy.lineage.clear();
    copy.serial = 0;
    return testing::state_as_v4(copy);
  }

  Diagnostics diags;
  testing::NoStateSchemas schemas;
  StateManager manager;
};

void put_test_record(State& state, std::string_view path, std::string_view type, size_t value) {
  ResourceAddress address = path_address(path);
  address.type = type;
  state.addresses = &cue_addresses();
  state.get(address, R"(provider["example.test/a/t"].$t)").get({}).current.emplace().attributes_json =
      fmt::format(R"({{"value":{}}})", value);
}

// The records r(first) to r(first + count - 1), all with one value.
State numbered_records(size_t first, size_t count, size_t value) {
  State state;
  for (size_t i = first; i < first + count; ++i) put_test_record(state, fmt::format("r{}", i), "t_thing", value);
  return state;
}

ino_t inode_of(const fs::path& path) {
  struct stat status {};
  return ::stat(path.c_str(), &status) == 0 ? status.st_ino : 0;
}

// What a kill before each step of a write would leave.
std::vector<fs::path> snapshots_of_write(const fs::path& directory, const State& next) {
  std::vector<fs::path> snapshots;
  DirectoryClient writer(directory, [&] {
    snapshots.emplace_back(fmt::format("{}-{}", directory.string(), snapshots.size()));
    fs::copy(directory, snapshots.back(), fs::copy_options::recursive);
  });
  REQUIRE(writer.replace_with(next));
  return snapshots;
}

void check_every_kill(const State& before, const State& after) {
  const testing::TempDirectory temporary;
  const fs::path directory = temporary.path / "state";
  if (!before.empty()) REQUIRE(DirectoryClient(directory).replace_with(before));
  bool committed = false;
  for (const fs::path& snapshot : snapshots_of_write(directory, after)) {
    CAPTURE(snapshot);
    committed = committed || fs::exists(snapshot / kCommitFile);
    const std::string expected = DirectoryClient::contents_of(committed ? after : before);
    CHECK(DirectoryClient(snapshot).read() == expected);
    // The next run completes the write, and may be killed at each step of that, too.
    DirectoryClient next(snapshot, [&] { CHECK(DirectoryClient(snapshot).read() == expected); });
    REQUIRE(next.manager.lock("test", {}, next.diags));
    CHECK(next.read() == expected);
    CHECK_FALSE(fs::exists(snapshot / kCommitFile));
    CHECK_FALSE(fs::exists(snapshot / ".new"));
    CHECK(DirectoryClient(snapshot).read() == expected);
  }
  CHECK(committed);
}

TEST_CASE("state directory: a kill at any step leaves the old state or the new one") {
  check_every_kill(State(), numbered_records(0, 3, 1));
  check_every_kill(numbered_records(0, 3, 1), numbered_records(1, 3, 2));
  check_every_kill(numbered_records(0, 3, 1), State());
  check_every_kill(testing::RandomSpecificationState(1).make(4), testing::RandomSpecificationState(2).make(4));
}

TEST_CASE("state directory: a write without the lock completes a killed one first") {
  const testing::TempDirectory temporary;
  REQUIRE(DirectoryClient(temporary.path / "state").replace_with(numbered_records(0, 2, 1)));
  for (const fs::path& snapshot : snapshots_of_write(temporary.path / "state", numbered_records(1, 2, 2))) {
    REQUIRE(DirectoryClient(snapshot).replace_with(numbered_records(2, 2, 2)));
    CHECK(DirectoryClient(snapshot).read() == DirectoryClient::contents_of(numbered_records(2, 2, 2)));
  }
}

TEST_CASE("state directory: a concurrent reader sees only whole states") {
  constexpr size_t kRecords = 20;
  constexpr size_t kWrites = 25;
  const testing::TempDirectory temporary;
  REQUIRE(DirectoryClient(temporary.path).replace_with(numbered_records(0, kRecords, 0)));
  std::atomic<bool> done = false;
  std::thread writer([&] {
    for (size_t i = 1; i <= kWrites; ++i)
      DirectoryClient(temporary.path).replace_with(numbered_records(i, kRecords, i));
    done = true;
  });
  while (!done) {
    DirectoryClient reader(temporary.path);
    const State state = reader.manager.read(reader.diags).value_or(State());
    const size_t round = state.serial - 1;
    CHECK(DirectoryClient::contents_of(state) ==
          DirectoryClient::contents_of(numbered_records(round, kRecords, round)));
  }
  writer.join();
}

TEST_CASE("state directory: only changed records are written") {
  constexpr size_t kRecords = 200;
  const testing::TempDirectory temporary;
  State state = numbered_records(0, kRecords, 1);
  REQUIRE(DirectoryClient(temporary.path).replace_with(state));
  const ino_t untouched = inode_of(temporary.path / "resources/r0.cue");
  put_test_record(state, "r1", "t_thing", 2);
  size_t steps = 0;
  REQUIRE(DirectoryClient(temporary.path, [&] { ++steps; }).replace_with(state));
  CHECK(steps < kRecords / 8);
  CHECK(inode_of(temporary.path / "resources/r0.cue") == untouched);
  CHECK(DirectoryClient(temporary.path).read() == DirectoryClient::contents_of(state));
}

TEST_CASE("state directory: a missing, damaged or unlisted file is an error") {
  const testing::TempDirectory temporary;
  const auto read_after = [&](const auto& damage) {
    const fs::path directory = temporary.path / "state";
    fs::remove_all(directory);
    REQUIRE(DirectoryClient(directory).replace_with(numbered_records(0, 2, 1)));
    damage(directory);
    return DirectoryClient(directory).read();
  };
  for (const char* name : {"manifest", "meta.cue", "outputs.json", "transactions.cue", "resources/r1.cue"}) {
    CAPTURE(name);
    CHECK(read_after([&](const fs::path& directory) { fs::remove(directory / name); }) == "state-damaged");
    for (const double share : {0.0, 0.5})
      CHECK(read_after([&](const fs::path& directory) {
              fs::resize_file(directory / name,
                              static_cast<size_t>(static_cast<double>(fs::file_size(directory / name)) * share));
            }) == "state-damaged");
  }
  CHECK(read_after([](const fs::path& directory) { fs::remove_all(directory / "resources"); }) == "state-damaged");
  CHECK(read_after([](const fs::path& directory) {
          fs::copy(directory / "resources/r0.cue", directory / "resources/r9.cue");
        }) == "state-damaged");
  CHECK(read_after([](const fs::path& directory) {
          std::ofstream(directory / "manifest") << "pravo state format 3\nanything\n";
        }) == "state-version");
}

TEST_CASE("state directory: a new state is private, and one that was opened to a group stays open") {
  const testing::TempDirectory temporary;
  const auto mode_of = [&](const char* name) {
    return static_cast<mode_t>(fs::status(temporary.path / name).permissions());
  };
  CHECK(DirectoryClient(temporary.path).replace_with(numbered_records(0, 1, 1)));
  CHECK(mode_of("resources/r0.cue") == 0600);
  fs::permissions(temporary.path / "manifest", fs::perms::group_read, fs::perm_options::add);
  CHECK(DirectoryClient(temporary.path).replace_with(numbered_records(0, 2, 1)));
  CHECK(mode_of("resources/r1.cue") == 0640);
}

TEST_CASE("state directory: recovery restores a record with its type, as a transaction") {
  const testing::TempDirectory temporary;
  State after;
  put_test_record(after, "web", "t_new", 2);
  {
    DirectoryClient killed(temporary.path);
    State state = killed.manager.read(killed.diags).value();
    put_test_record(state, "web@t_old", "t_old", 1);
    const auto writer = make_state_writer(killed.manager, killed.schemas, Environment());
    writer->begin_transaction();
    REQUIRE((writer->start(true, killed.diags) && writer->write_now(state, killed.diags)));
    REQUIRE(writer->result({path_address("web@t_old"), {}}, {}, Action::Delete, after, killed.diags));
    REQUIRE(writer->result({path_address("web"), {}}, {}, Action::Create, after, killed.diags));
  }
  CHECK(DirectoryClient(temporary.path).read(Recovery::Written) == DirectoryClient::contents_of(after));
  DirectoryClient next(temporary.path);
  const State state = next.manager.read(next.diags).value();
  CHECK(next.diags.empty());
  REQUIRE(state.transactions.size() == 2);
  CHECK(state.transactions[0].status == "running");
  CHECK(state.transactions[1].operation == "recovery");
}

}  // namespace
}  // namespace pravo::runtime
