// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/document/view/value_path.hpp>
#include <tfpp/impl/meaning/structs/data_file.hpp>
#include <tfpp/impl/meaning/structs/shapes.hpp>
#include <tfpp/view/value_reader.hpp>

#include <charconv>
#include <concepts>
#include <cstddef>
#include <iterator>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// A container such as `std::array`.
template <class T>
concept FixedList = Range<T> && requires {
  std::tuple_size<T>::value;
};

/// Returns whether reading a `T` takes more than `ValueReader::as` can do on its own.
template <class T>
consteval bool needs_struct_reader() {
  if constexpr (PlainStruct<T> || std::is_enum_v<T> || is_std_optional<T> || FixedList<T> ||
                IntegerKeyed<T> || PathLike<T> || std::same_as<T, Number>) {
    return true;
  } else if constexpr (KeyedRange<T>) {
    return needs_struct_reader<MappedOf<T>>();
  } else if constexpr (Range<T>) {
    return needs_struct_reader<ElementOf<T>>();
  } else {
    return false;
  }
}

/// Reads a value into C++ objects. It throws the first problem with its path. For a `DataFile`, it
/// reports all problems to the file instead, and quotes no values.
class StructReader {
 public:
  explicit StructReader(const ValuePlace& place) : place_(place) {
    if (!place.name.empty()) path_.append_name(place.name);
  }
  explicit StructReader(DataFile& file)
      : place_{{}, {}, grammar::Reading::literal_data}, file_(&file) {}

  /// Returns the value of the whole file. It is valid only if the file has no problems.
  template <class T>
  std::optional<T> read_file() {
    const ValueReader root(file_->root(), place_);
    std::optional<T> out;
    attempt(root, [&] { out.emplace(read<T>(root)); });
    return out;
  }

  template <class T>
  T read(const ValueReader& value) {
    if constexpr (is_std_optional<T>) {
      return value.is_null() ? T() : T(read<typename T::value_type>(value));
    } else if constexpr (std::is_enum_v<T>) {
      return read_enum<T>(value);
    } else if constexpr (PlainStruct<T>) {
      return read_struct<T>(value);
    } else if constexpr (PathLike<T>) {
      const std::string text = placed(value).as_string();
      return T(std::u8string(text.begin(), text.end()));
    } else if constexpr (std::same_as<T, Number>) {
      return number(placed(value).as_number_text());
    } else if constexpr (KeyedRange<T>) {
      return read_map<T>(value);
    } else if constexpr (Range<T>) {
      return read_list<T>(value);
    } else {
      if constexpr (text::Integer<T> || std::floating_point<T>) {
        if (file_ != nullptr) check_range<T>(value);
      }
      return placed(value).template as<T>();
    }
  }

 private:
  template <class T>
  void check_range(const ValueReader& value) const {
    using Limits = std::numeric_limits<T>;
    require(ValueKind::number, value);
    if constexpr (std::floating_point<T>) {
      const std::optional<double> real = value.try_as<double>();
      if (!real || *real > (Limits::max)() || *real < Limits::lowest() ||
          (*real != 0 && static_cast<T>(*real) == 0))
        fail_at({"the number is out of range for its floating-point type"});
    } else if (!value.try_as<T>()) {
      fail_at({"expected an integer from ", std::to_string((Limits::min)()), " to ",
               std::to_string((Limits::max)())});
    }
  }

  template <class E>
  E read_enum(const ValueReader& value) {
    const std::string wanted = placed(value).as_string();
    MemberNames known;
    for (const auto& [enumerator, name] : enumerators<E>()) {
      if (name == wanted) return enumerator;
      known.push_back(name);
    }
    if (file_ != nullptr) fail_at({file_->expected_one_of(known, wanted)});
    std::string names;
    for (const std::string_view name : known) names += joined({names.empty() ? "" : ", ", name});
    // A reader does not know whether its value is sensitive.
    fail_at({"expected one of ", names, ", but found another string"});
  }

  template <class T>
  T read_struct(const ValueReader& object) {
    require(ValueKind::object, object);
    const MemberNames& optional_names = listed_as_optional<T>();
    if (file_ != nullptr) file_->check_keys(object.node(), member_names<T>());
    T out{};
    for_each_field<T>([&](std::string_view name, const auto& get) {
      auto& member = get(out);
      using Member = std::remove_cvref_t<decltype(member)>;
      const ValueReader value = object[name];
      // Terraform too replaces null with the default.
      if (value.is_null() &&
          (is_std_optional<Member> ? !value : default_of<T>(name, member).has_value()))
        return;
      if (!value) return report_missing(object, name, optional_names);
      within(name, value, [&] { member = read<Member>(value); });
    });
    return out;
  }

  void report_missing(const ValueReader& object, std::string_view name,
                      const MemberNames& optional_names) const {
    const std::string problem = joined({"the required attribute \"", name, "\" is missing"});
    if (file_ == nullptr) fail_at({problem});
    std::string list;
    for (const std::string_view each : optional_names) list += joined({"\"", each, "\", "});
    file_->report(object.node(),
                  joined({problem, "; add it, or make it optional in the struct: ",
                          "static constexpr auto optional_members = {", list, "\"", name, "\"};"}));
  }

  template <class T>
  T read_map(const ValueReader& object) {
    require(ValueKind::object, object);
    T out;
    for (const ObjectMember& member : object.members()) {
      within(member.name, member.value, [&] {
        [[maybe_unused]] const auto size = std::size(out);
        out.insert(out.end(), {read_key<T>(member.key), read<MappedOf<T>>(member.value)});
        if constexpr (IntegerKeyed<T>) {
          if (file_ != nullptr && std::size(out) == size)
            fail_at({"an earlier key is the same number; keep only one"});
        }
      });
    }
    return out;
  }

  template <class T>
  auto read_key(const ValueReader& key) {
    const std::string text = placed(key).as_string();
    if constexpr (IntegerKeyed<T>) {
      typename T::key_type number{};
      const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
      if (error != std::errc() || end != text.data() + text.size())
        fail_at({"the key is not an integer of the map's key type"});
      return number;
    } else {
      return text;
    }
  }

  template <class T>
  T read_list(const ValueReader& list) {
    require(ValueKind::list, list);
    T out{};
    if constexpr (FixedList<T>) {
      if (list.size() != out.size()) {
        fail_at({"expected ", std::to_string(out.size()), " elements, but found ",
                 std::to_string(list.size())});
      }
    }
    std::size_t index = 0;
    for (const ValueReader value : list) {
      within(index, value, [&] {
        if constexpr (FixedList<T>) {
          out[index] = read<typename T::value_type>(value);
        } else {
          out.insert(out.end(), read<typename T::value_type>(value));
        }
      });
      ++index;
    }
    return out;
  }

  /// Calls `f`, and reports its error as a problem of `value`.
  void attempt(const ValueReader& value, FunctionRef<void()> f) const {
    if (file_->is_full()) return;
    try {
      f();
    } catch (const Error& error) {
      file_->report(value.node(), error.what());
    }
  }

  /// Calls `f`, which reads `value`, with a name or an index appended to the path.
  template <class Step>
  void within(Step step, const ValueReader& value, FunctionRef<void()> f) {
    if (file_ != nullptr) return attempt(value, f);
    const std::size_t size = path_.text().size();
    if constexpr (std::integral<Step>) {
      path_.append_index(step);
    } else {
      path_.append_name(step);
    }
    f();
    path_.cut(size);
  }

  /// Returns a reader whose errors name the current path.
  [[nodiscard]] ValueReader placed(const ValueReader& value) const noexcept {
    return {value.node(), {place_.block, path_.text(), place_.reading}};
  }

  void require(ValueKind kind, const ValueReader& value) const {
    if (value.kind() != kind)
      fail_at(
          {"expected ", name_of(kind), ", but found ", value ? name_of(value.kind()) : "nothing"});
  }

  [[noreturn]] void fail_at(std::initializer_list<std::string_view> problem) const {
    placed({}).fail(problem);
  }

  ValuePlace place_;
  ValuePath path_{};
  DataFile* file_ = nullptr;
};

template <class T>
struct DataTarget {
  void operator()(DataFile& file) {
    if (std::optional<T> read = StructReader(file).read_file<T>()) value.emplace(std::move(*read));
  }

  std::optional<T> value{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
