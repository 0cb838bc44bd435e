#include "runtime/backend/journal_store.h"

#include <algorithm>
#include <cerrno>
#include <filesystem>

#include <fmt/format.h>
#include <unistd.h>

#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

class LocalJournals final : public JournalStore {
 public:
  explicit LocalJournals(const StateStore& store) : store_(store) {}

  std::expected<std::vector<LeftJournal>, FileError> find(bool /*whole*/) override {
    bool alive = false;
    auto text = read_dead_journal(journal_path(), alive);
    if (!text && text.error().code != EACCES) return std::unexpected(text.error());
    if (!text) note_unreadable(text.error().what);
    if (!text || (!*text && !alive)) return {};
    return std::vector<LeftJournal>{{journal_path(), alive, std::move(*text).value_or("")}};
  }

  std::string pending() override { return ::access(journal_path().c_str(), F_OK) == 0 ? journal_path() : ""; }

  std::expected<std::unique_ptr<Journal>, FileError> create(const JournalHeader& header,
                                                            Diagnostics& /*diags*/) override {
    std::error_code ignored;  // Journal::create() reports it
    std::filesystem::create_directories(directory_of(journal_path()), ignored);
    return Journal::create(journal_path(), header, files().mode);
  }

  std::expected<std::unique_ptr<Journal>, FileError> reopen(const LeftJournal& journal, size_t length) override {
    remove_unfinished(unconfirmed_name());
    return Journal::reopen(journal.name, length);
  }

  std::string how_to_discard(const LeftJournal& journal) const override {
    return fmt::format("run `mv {0} {0}.old`", shell_word(journal.name));
  }

  std::string unconfirmed_name() const override { return files().prefix + ".unconfirmed"; }
  std::expected<std::vector<UnconfirmedObject>, FileError> unconfirmed() override {
    return read_unconfirmed(unconfirmed_name());
  }
  std::expected<void, FileError> set_unconfirmed(const std::vector<UnconfirmedObject>& objects) override {
    return write_unconfirmed(unconfirmed_name(), objects, files().mode);
  }

 private:
  StateStore::LocalFiles files() const { return store_.local_files().value_or(StateStore::LocalFiles()); }
  std::string journal_path() const { return files().prefix + ".journal"; }

  const StateStore& store_;
};

}  // namespace

std::unique_ptr<JournalStore> local_journals(const StateStore& store) { return std::make_unique<LocalJournals>(store); }

std::expected<void, FileError> add_unconfirmed(JournalStore& store, const std::vector<UnconfirmedObject>& objects) {
  auto known = store.unconfirmed();
  if (!known) return std::unexpected(known.error());
  const size_t before = known->size();
  for (const UnconfirmedObject& object : objects)
    if (!std::ranges::contains(*known, object.key(), &UnconfirmedObject::key)) known->push_back(object);
  if (known->size() == before) return {};
  return store.set_unconfirmed(*known);
}

}  // namespace pravo::runtime
