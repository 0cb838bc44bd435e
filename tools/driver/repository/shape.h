// All that a value may be, in any run and any instance, as far as its texts go. Constant folding gives up at the first
// unknown part, but a path such as "${path.module}/keys/${each.key}.pem" still says much.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "ir/value/value.h"

namespace pravo::repository {

// Immutable, and cheap to copy. A default one allows no value but null.
class Shape {
 public:
  using Texts = std::set<std::string>;  // patterns
  using Fields = std::map<std::string, Shape>;

  Shape() = default;
  static Shape unknown();
  static Shape text(std::string pattern);
  static Shape one_of(Texts patterns);
  // Marked parts are unknown, so that nothing that is derived from a shape can disclose them.
  static Shape of(const Value& value);
  static Shape object(Fields fields);
  static Shape tuple(const std::vector<Shape>& elements);
  // Of any length.
  static Shape collection(const Shape& keys, const Shape& elements);
  // A list or a set. Its keys are both, since a variable's type may convert one to the other.
  static Shape sequence(const Shape& elements);

  // This or the other.
  Shape operator|(const Shape& other) const;
  Shape& operator|=(const Shape& other) { return *this = *this | other; }
  // The same, but attributes that it lacks are unknown: at the top, or at any depth.
  Shape opened(bool deeply) const;

  bool is_unknown() const;
  bool is_compound() const;
  // What it may be as a string.
  Texts texts() const;
  // Null unless it is certainly this one text.
  const std::string* exact() const;
  // Of a tuple, by the text of their indexes.
  const Fields& fields() const;
  // The elements that are not among fields().
  Shape rest() const;
  // The elements of a tuple, if it is certainly one of this length; else none.
  std::vector<Shape> in_order() const;

  Shape at(const std::string& key) const;
  Shape at(const Shape& key) const;
  Shape keys() const;
  Shape elements() const;

  // The text of this one, followed by that of the other.
  Shape followed_by(const Shape& other) const;

 private:
  struct Data;
  explicit Shape(Data data);
  const Data& data() const;

  std::shared_ptr<const Data> data_;
};

}  // namespace pravo::repository
