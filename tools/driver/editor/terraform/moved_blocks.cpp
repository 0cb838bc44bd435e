#include "tools/driver/editor/terraform/moved_blocks.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/base/trim.h"

namespace pravo::driver::editor::terraform {

namespace {

TextEdit new_block(const Declaration& declaration, const Symbol& from, const Symbol& to) {
  const std::string_view text = declaration.document->text();
  uint32_t offset = declaration.item->span.end;
  const auto line_end = static_cast<uint32_t>(std::min(text.find_first_of("\r\n", offset), text.size()));
  // A comment stays beside its brace.
  const std::string_view rest = trim(text.substr(offset, line_end - offset));
  if (rest.empty() || rest.starts_with('#') || rest.starts_with("//")) offset = line_end;
  const std::string_view newline = text.find("\r\n") == std::string_view::npos ? "\n" : "\r\n";
  return {{declaration.document->path, {offset, offset}},
          fmt::format("{0}{0}moved {{{0}  from = {1}{0}  to   = {2}{0}}}", newline, from.address(), to.address())};
}

}  // namespace

std::string own_name(const Symbol& symbol) { return symbol.name.substr(symbol.name.find('.') + 1); }

bool MovedBlocks::record(const Occurrence& occurrence) {
  const Item* block = &occurrence.item->top();
  if (!block->is_block("moved") || occurrence.document->kind != FileKind::Configuration) return false;
  const std::string& argument = occurrence.item->name.text;
  if (occurrence.member.symbol.kind == Declared::None || (argument != "from" && argument != "to")) return false;
  if (moves_.empty() || moves_.back().block != block) moves_.push_back({block, {}, {}});
  (argument == "from" ? moves_.back().from : moves_.back().to).push_back({occurrence.member.symbol, occurrence.span});
  return true;
}

bool MovedBlocks::names(const Address& address, const Symbol& symbol) {
  return std::ranges::any_of(address, [&](const Step& step) { return step.symbol == symbol; });
}

// Whether the rename goes back on exactly this move.
bool MovedBlocks::is_undone(const Move& move) const {
  auto is_whole = [&](const Address& address, const Symbol& symbol, std::string_view argument) {
    return address.size() == 1 && address[0].symbol == symbol &&
           move.block->document->span(move.block->argument(argument)->value).end == address[0].span.end;
  };
  return is_whole(move.from, new_, "from") && is_whole(move.to, old_, "to");
}

// A move out of the renamed object from which other moves may lead back into it. The former must follow the new move
// and the latter precede it, which would be a cycle.
const MovedBlocks::Move* MovedBlocks::find_round_trip() const {
  auto overlaps = [](const Address& a, const Address& b) {
    return !a.empty() && !b.empty() && (names(a, b.back().symbol) || names(b, a.back().symbol));
  };
  for (const Move& start : moves_) {
    if (!names(start.from, old_) || names(start.to, old_)) continue;
    std::vector<const Move*> reached = {&start};
    for (size_t i = 0; i < reached.size(); ++i) {
      for (const Move& next : moves_) {
        if (names(next.from, old_) || !overlaps(reached[i]->to, next.from) || std::ranges::count(reached, &next) > 0)
          continue;
        if (names(next.to, old_)) return &start;
        reached.push_back(&next);
      }
    }
  }
  return nullptr;
}

void MovedBlocks::rename_in(const Move& move, const Address& address, const Symbol& from, const Symbol& to,
                            std::vector<TextEdit>& edits) const {
  for (const Step& step : address)
    if (step.symbol == from) edits.push_back({{move.block->document->path, step.span}, own_name(to)});
}

std::string MovedBlocks::rewrite(const Declaration& declaration, std::vector<TextEdit>& edits) const {
  if (const Move* start = find_round_trip())
    return fmt::format(
        "the `moved` block at {} and others move objects out of `{}` and back; another move would form a cycle",
        project_.place(*start->block->document, start->block->span.begin), old_.address());
  bool is_reversed = false;
  for (const Move& move : moves_) {
    if (!is_reversed && is_undone(move)) {
      rename_in(move, move.from, new_, old_, edits);
      rename_in(move, move.to, old_, new_, edits);
      is_reversed = true;
    } else if (names(move.from, new_) || names(move.to, new_)) {
      return fmt::format("`{}` is an address in the `moved` block at {}, so a state may hold other objects there",
                         new_.address(), project_.place(*move.block->document, move.block->span.begin));
    } else if (names(move.from, old_)) {
      // Moves into the object keep the old name and so precede the new move. These get the new name and follow it.
      rename_in(move, move.from, old_, new_, edits);
      rename_in(move, move.to, old_, new_, edits);
    }
  }
  if (!is_reversed) edits.push_back(new_block(declaration, old_, new_));
  return "";
}

}  // namespace pravo::driver::editor::terraform
