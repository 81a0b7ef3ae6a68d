// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/view/value_path.hpp>
#include <tfpp/impl/meaning/structs/shapes.hpp>
#include <tfpp/view/value_reader.hpp>

#include <charconv>
#include <concepts>
#include <cstddef>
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

/// Reads a value into C++ objects, and keeps track of the path for error messages.
class StructReader {
 public:
  explicit StructReader(const ValuePlace& place) : place_(place) {
    if (!place.name.empty()) path_.append_name(place.name);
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
      return placed(value).template as<T>();
    }
  }

 private:
  template <class E>
  E read_enum(const ValueReader& value) {
    const std::string wanted = placed(value).as_string();
    std::string names;
    for (const auto& [enumerator, name] : enumerators<E>()) {
      if (name == wanted) return enumerator;
      names += joined({names.empty() ? "" : ", ", name});
    }
    fail_at({"expected one of ", names, ", but found \"", wanted, "\""});
  }

  template <class T>
  T read_struct(const ValueReader& object) {
    require(ValueKind::object, object);
    T out{};
    for_each_field<T>([&](std::string_view name, const auto& get) {
      auto& member = get(out);
      using Member = std::remove_cvref_t<decltype(member)>;
      const ValueReader value = object[name];
      // Terraform too replaces null with the default.
      if (value.is_null() && (is_std_optional<Member> ? !value : default_of(member).has_value()))
        return;
      if (!value) fail_at({"the required attribute \"", name, "\" is missing"});
      member = within(name, [&] { return read<Member>(value); });
    });
    return out;
  }

  template <class T>
  T read_map(const ValueReader& object) {
    require(ValueKind::object, object);
    T out;
    for (const ObjectMember& member : object.members()) {
      within(member.name, [&] {
        return out.insert(out.end(), {read_key<T>(member.key), read<MappedOf<T>>(member.value)});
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
      auto element = within(index, [&] { return read<typename T::value_type>(value); });
      if constexpr (FixedList<T>) {
        out[index] = std::move(element);
      } else {
        out.insert(out.end(), std::move(element));
      }
      ++index;
    }
    return out;
  }

  /// Returns `f()`, which runs with a name or an index appended to the path.
  template <class Step, class F>
  auto within(Step step, const F& f) {
    const std::size_t size = path_.text().size();
    if constexpr (std::integral<Step>) {
      path_.append_index(step);
    } else {
      path_.append_name(step);
    }
    auto result = f();
    path_.cut(size);
    return result;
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
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
