// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/tape/data_keys.hpp>
#include <tfpp/impl/document/tape/value_comments.hpp>
#include <tfpp/impl/features/settings/struct_reader.hpp>
#include <tfpp/impl/load/data/data_file.hpp>
#include <tfpp/impl/load/data/lent_value.hpp>

#include <limits>
#include <optional>
#include <stdexcept>
#include <type_traits>
#include <utility>

namespace tfpp::detail {

/// A scalar as its member's type reads it.
class StructReader::Scalar {
 public:
  Scalar(const StructReader& reader, const ValueReader& value, ScalarKind wanted)
      : own_(reader.file_ != nullptr ? reader.file_->reread(value, wanted) : std::nullopt),
        value_(reader.placed(own_ ? ValueReader(node_of(*own_), {}) : value)) {
    if (reader.file_ != nullptr && (wanted == ScalarKind::integer || wanted == ScalarKind::number))
      reader.require(ValueKind::number, value_);
  }
  Scalar(const Scalar&) = delete;
  Scalar& operator=(const Scalar&) = delete;
  ~Scalar() = default;

  const ValueReader* operator->() const noexcept { return &value_; }

 private:
  std::optional<Value> own_;
  ValueReader value_;
};

TFPP_INLINE StructReader::StructReader(const ValueReader& value) : place_(place_of(value)) {
  if (lent_value.value && node_of(value) && lent_value.value.contains(node_of(value))) {
    file_ = lent_value.file;
  } else if (!place_.name.empty()) {
    path_.append_name(place_.name);
  }
}

TFPP_INLINE void StructReader::read_own(const ValueReader& value,
                                        FunctionRef<void(const ValueReader&)> read) const {
  if (file_ == nullptr) return read(placed(value));
  const struct Loan {
    LentValue outer;
    ~Loan() { lent_value = outer; }
  } loan{std::exchange(lent_value, {file_, node_of(value)})};
  // Where the format leaves the type of a scalar open, only the function knows which it needs.
  for (const ScalarKind kind : {ScalarKind::string, ScalarKind::number, ScalarKind::boolean}) {
    if (node_of(value).is_compound() || value.is_null()) break;
    try {
      const std::optional<Value> other = file_->reread(value, kind);
      return read(placed(other ? ValueReader(node_of(*other), {}) : value));
    } catch (const Error& error) {
      if (!std::string_view(error.what()).contains(", but found ")) throw;
    }
  }
  read(placed(value));
}

TFPP_INLINE StructReader::StructReader(DataFile& file)
    : place_{{}, {}, grammar::Reading::literal_data}, file_(&file) {}

TFPP_INLINE StructReader::~StructReader() = default;

TFPP_INLINE ValueReader StructReader::root() const { return {file_->root(), place_}; }

TFPP_INLINE void StructReader::fail_root(const std::exception& error) const {
  file_->report(file_->root(), error.what(), {});
  file_->throw_problems();
  throw Error(error.what());
}

TFPP_INLINE bool StructReader::read_bool(const ValueReader& value) const {
  return Scalar(*this, value, ScalarKind::boolean)->as_bool();
}

TFPP_INLINE std::string StructReader::read_string(const ValueReader& value) const {
  return Scalar(*this, value, ScalarKind::string)->as_string();
}

TFPP_INLINE Number StructReader::read_number(const ValueReader& value) const {
  return number(Scalar(*this, value, ScalarKind::number)->as_number_text());
}

template <class T>
T StructReader::integer(const ValueReader& value, T low, T high) const {
  const Scalar scalar(*this, value, ScalarKind::integer);
  static_cast<void>(scalar->as_number_text());
  const std::optional<T> found = scalar->try_as<T>();
  if (found && *found >= low && *found <= high) return *found;
  const std::string range =
      joined({"an integer from ", std::to_string(low), " to ", std::to_string(high)});
  if (file_ != nullptr) fail_at({"expected ", range});
  fail_at({"the number is not ", range, "; read it with as_number_text()"});
}

TFPP_INLINE long long StructReader::read_integer(const ValueReader& value, long long low,
                                                 long long high) const {
  return integer(value, low, high);
}

TFPP_INLINE unsigned long long StructReader::read_integer(const ValueReader& value,
                                                          unsigned long long low,
                                                          unsigned long long high) const {
  return integer(value, low, high);
}

TFPP_INLINE double StructReader::read_real(const ValueReader& value, bool is_float) const {
  const Scalar scalar(*this, value, ScalarKind::number);
  if (file_ == nullptr) return scalar->as_double();
  const std::optional<double> real = scalar->try_as<double>();
  constexpr auto most = static_cast<double>((std::numeric_limits<float>::max)());
  if (!real || (is_float &&
                (*real > most || *real < -most || (*real != 0 && static_cast<float>(*real) == 0))))
    fail_at({"the number is out of range for its floating-point type"});
  return *real;
}

TFPP_INLINE unsigned long long StructReader::read_enum(const ValueReader& value,
                                                       const Enumerators& all) const {
  const std::string wanted = Scalar(*this, value, ScalarKind::enumerator)->as_string();
  for (std::size_t i = 0; i < all.names.size && !wanted.empty(); ++i)
    if (all.names.first[i] == wanted) return all.values[i];
  // A reader does not know whether its value is sensitive.
  fail_at({"expected one of ", list_of_names(all.names),
           file_ != nullptr ? file_->suggestion(all.names, wanted) : ", but found another string"});
}

/// Calls `f`, which reads `value`, with a name or an index appended to the path.
template <class Step>
void StructReader::within(Step step, const ValueReader& value, FunctionRef<void()> f) {
  if (file_ != nullptr) {
    try {
      if (!file_->is_full()) f();
    } catch (const std::runtime_error& error) {
      file_->report(node_of(value), error.what(), member_);
    } catch (const std::logic_error& error) {
      file_->report(node_of(value), error.what(), member_);
    }
    return;
  }
  const std::size_t size = path_.text().size();
  if constexpr (std::is_integral_v<Step>) {
    path_.append_index(step);
  } else {
    path_.append_name(step);
  }
  f();
  path_.cut(size);
}

TFPP_INLINE void StructReader::read_struct(const ValueReader& object, const InitialMembers& members,
                                           const ReadMember* readers,
                                           FunctionRef<void(std::size_t)> initialize) {
  check_blank(object, BlankEffect::fills_struct);
  require(ValueKind::object, object);
  if (file_ != nullptr) file_->check_keys(node_of(object), members.names);
  // A member keeps its default even if the values of the others make that blank.
  for (std::size_t i = 0; i < members.names.size; ++i)
    members.defaults[i].has_initial_value = members.has_default(i);
  bool are_defaults_stale = false;
  for (std::size_t i = 0; i < members.names.size; ++i) {
    const std::string_view name = members.names.first[i];
    const ValueReader value =
        file_ == nullptr ? object[name]
                         : ValueReader(file_->member(node_of(object), name), place_of(object));
    // A default may depend on the members before it.
    if (value.is_null() && std::exchange(are_defaults_stale, false)) initialize(i);
    const MemberDefault& facts = members.defaults[i];
    // Terraform too replaces null with the default.
    if (value.is_null() &&
        (facts.is_std_optional ? !value.exists()
                               : facts.has_initial_value || members.has_default(i))) {
      if (value.exists() && !facts.is_empty(members.addresses[i])) report_blank(value, name);
      continue;
    }
    if (value.exists()) {
      are_defaults_stale = true;
      const std::string_view outer = std::exchange(member_, name);
      within(name, value,
             [&] { readers[i](*this, value, const_cast<void*>(members.addresses[i])); });
      member_ = outer;
    } else {
      report_missing(object, members, i);
    }
  }
}

TFPP_INLINE void StructReader::check_blank(const ValueReader& value, BlankEffect effect) const {
  if (file_ != nullptr && is_blank_key(node_of(value))) fail_at({problem_of_blank(effect)});
}

TFPP_INLINE void StructReader::report_blank(const ValueReader& value, std::string_view name) const {
  if (file_ != nullptr && is_blank_key(node_of(value)))
    file_->report(node_of(value), problem_of_blank(BlankEffect::takes_default), name);
}

TFPP_INLINE void StructReader::keep_dropped_keys(StoredValue& whole) const {
  if (const ValueRef dropped = file_->dropped_keys())
    const_cast<Opaque&>(comments_of(whole)).ensure<ValueComments>().dropped_keys.append(dropped);
}

TFPP_INLINE void StructReader::report_missing(const ValueReader& object,
                                              const InitialMembers& members,
                                              std::size_t index) const {
  const std::string_view name = members.names.first[index];
  if (file_ == nullptr) fail_at({"the required attribute \"", name, "\" is missing"});
  report_misspelled_entry(object);
  if (members.defaults[index].is_required)
    return file_->report_missing(node_of(object), name, nullptr);
  std::string& list = file_->optional_list(members.names);
  const auto suggest = [&](std::string_view member) {
    const std::string entry = joined({"\"", member, "\""});
    if (!list.contains(entry)) list += joined({list.empty() ? "" : ", ", entry});
  };
  for (std::size_t i = 0; i < members.names.size; ++i)
    if (members.defaults[i].is_listed) suggest(members.names.first[i]);
  suggest(name);
  file_->report_missing(node_of(object), name, &list);
}

TFPP_INLINE void StructReader::read_list(const ValueReader& list, std::size_t size,
                                         FunctionRef<void(const ValueReader&, std::size_t)> add) {
  require(ValueKind::list, list);
  if (size != any_size && list.size() != size)
    fail_at(
        {"expected ", std::to_string(size), " elements, but found ", std::to_string(list.size())});
  std::size_t index = 0;
  for (const ValueReader value : list) {
    within(index, value, [&] { add(value, index); });
    ++index;
  }
}

TFPP_INLINE void StructReader::read_map(
    const ValueReader& object, FunctionRef<bool(const ValueReader&, const ValueReader&)> add) {
  require(ValueKind::object, object);
  const Entry outer = entry_;
  for_each_object_member(object, [&](const ObjectMember& member) {
    entry_ = {node_of(object), node_of(member.key), node_of(member.value)};
    if (file_ != nullptr && fate_of(node_of(member.key), KeyTarget::map) == KeyFate::rejected)
      return file_->report(node_of(member.key), holder_in_map(member.name), {});
    within(member.name, member.value, [&] {
      if (!add(member.key, member.value) && file_ != nullptr)
        fail_at({"an earlier key is the same number; keep only one"});
    });
  });
  entry_ = outer;
}

TFPP_INLINE void StructReader::check_left_out(const ValueReader& value) const {
  check_blank(value, BlankEffect::leaves_out_struct);
  if (value.is_null()) report_misspelled_entry(value);
}

TFPP_INLINE void StructReader::report_misspelled_entry(const ValueReader& value) const {
  if (file_ == nullptr || node_of(value) != entry_.value || searches_left_ == 0) return;
  --searches_left_;
  if (const std::string key = file_->earlier_key_like(entry_.map, entry_.key); !key.empty())
    file_->report(entry_.key,
                  joined({"no earlier file has this entry; did you mean \"", key, "\"?"}), {});
  entry_.value = {};
}

TFPP_INLINE ValueReader StructReader::placed(const ValueReader& value) const noexcept {
  return {node_of(value), {place_.block, path_.text(), place_.reading}};
}

TFPP_INLINE void StructReader::require(ValueKind kind, const ValueReader& value) const {
  if (value.kind() != kind)
    fail_at({"expected ", name_of(kind), ", but found ",
             value.exists() ? name_of(value.kind()) : "nothing"});
}

TFPP_INLINE void StructReader::fail_at(std::initializer_list<std::string_view> problem) const {
  placed({}).fail(problem);
}

}  // namespace tfpp::detail
