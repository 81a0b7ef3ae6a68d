// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/document/expr/rejected_value.hpp>
#include <tfpp/impl/features/settings/shapes.hpp>
#include <tfpp/impl/features/settings/struct_reader.hpp>

#include <boost/mp11/algorithm.hpp>

#include <charconv>
#include <concepts>
#include <cstddef>
#include <iterator>
#include <limits>
#include <optional>
#include <stdexcept>
#include <string>
#include <type_traits>
#include <utility>

/// Chooses how a C++ type is read.
namespace tfpp::detail {

/// A container such as `std::array`.
template <class T>
concept FixedList = Range<T> && TupleLike<T>;

/// A type that has a `read_value` of its own, or needs one because it has its own `tag_invoke`.
template <class T>
concept ReadByProgram = !is_std_optional<T> && (own_json::Reads<T> || has_own_reader<T>());

/// Returns whether reading a `T` takes more than `ValueReader::as` can do on its own.
template <class T>
consteval bool needs_struct_reader() {
  if constexpr (ReadByProgram<T>) {  // NOLINT(bugprone-branch-clone): the order matters.
    return false;
  } else if constexpr (PlainStruct<T> || std::is_enum_v<T> || is_std_optional<T> || FixedList<T> ||
                       IntegerKeyed<T> || EnumKeyed<T> || PathLike<T> || std::same_as<T, Number>) {
    return true;
  } else if constexpr (KeyedRange<T>) {
    return needs_struct_reader<MappedOf<T>>();
  } else if constexpr (Range<T> && !OnlyIterable<T>) {
    return needs_struct_reader<ElementOf<T>>();
  } else {
    return false;
  }
}

template <class T>
T read_as(StructReader& reader, const ValueReader& value);

template <class M>
void read_member(StructReader& reader, const ValueReader& value, void* member) {
  *static_cast<M*>(member) = read_as<M>(reader, value);
}

/// Lets C++ initialize the members of `object` anew, except for the `Kept` ones at its start.
template <class T, class Types, std::size_t... Kept>
void initialize_after(T& object, [[maybe_unused]] const void* const* members,
                      std::index_sequence<Kept...> /*kept*/) {
  TFPP_SAVE_WARNINGS
  TFPP_IGNORE_WARNING("-Wmissing-field-initializers")
  object = T{std::move(
      *static_cast<boost::mp11::mp_at_c<Types, Kept>*>(const_cast<void*>(members[Kept])))...};
  TFPP_RESTORE_WARNINGS
}

template <class T, class... M>
T read_struct(StructReader& reader, const ValueReader& object,
              [[maybe_unused]] boost::mp11::mp_list<M...> types) {
  static constexpr StructReader::ReadMember readers[] = {read_member<M>..., nullptr};
  T out{};
  MembersOf<T> table(out);
  const InitialMembers members = table.for_reading();
  reader.read_struct(object, members, readers, [&]([[maybe_unused]] std::size_t first) {
    // A described struct may list its members in any order.
    if constexpr (!boost::describe::has_describe_members<T>::value &&
                  std::is_move_assignable_v<T> && !std::is_trivially_default_constructible_v<T>) {
      boost::mp11::mp_with_index<sizeof...(M)>(first, [&](auto count) {
        initialize_after<T, decltype(types)>(out, members.addresses,
                                             std::make_index_sequence<count>());
      });
    }
  });
  return out;
}

template <class T>
auto read_key(StructReader& reader, const ValueReader& key) {
  std::string text = reader.placed(key).as_string();
  if constexpr (IntegerKeyed<T>) {
    typename T::key_type number{};
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (error != std::errc() || end != text.data() + text.size())
      reader.fail_at({"the key is not an integer of the map's key type"});
    return number;
  } else if constexpr (EnumKeyed<T>) {
    return read_as<typename T::key_type>(reader, key);
  } else {
    return text;
  }
}

template <class T>
T read_map(StructReader& reader, const ValueReader& object) {
  T out;
  reader.read_map(object, [&](const ValueReader& key, const ValueReader& value) {
    const auto size = std::size(out);
    out.insert(out.end(), {read_key<T>(reader, key), read_as<MappedOf<T>>(reader, value)});
    return !IntegerKeyed<T> || std::size(out) != size;
  });
  return out;
}

template <class T>
T read_list(StructReader& reader, const ValueReader& list) {
  using Element = T::value_type;
  T out{};
  std::size_t size = StructReader::any_size;
  if constexpr (FixedList<T>) size = out.size();
  reader.read_list(list, size, [&](const ValueReader& value, [[maybe_unused]] std::size_t index) {
    if constexpr (FixedList<T>) {
      out[index] = read_as<Element>(reader, value);
    } else if constexpr (requires { out.push_back(std::declval<Element>()); }) {
      // It compiles faster than `insert`.
      out.push_back(read_as<Element>(reader, value));
    } else {
      out.insert(out.end(), read_as<Element>(reader, value));
    }
  });
  return out;
}

template <class T>
T read_as(StructReader& reader, const ValueReader& value) {
  // NOLINTNEXTLINE(bugprone-branch-clone): the order of the conditions matters.
  if constexpr (ReadByProgram<T>) {
    std::optional<T> out;
    reader.read_own(value, [&](const ValueReader& own) { out.emplace(own.as<T>()); });
    return std::move(
        *out);  // NOLINT(bugprone-unchecked-optional-access): it is set, or has thrown.
  } else if constexpr (is_std_optional<T>) {
    if constexpr (PlainStruct<typename T::value_type>) reader.check_left_out(value);
    return value.is_null() ? T() : T(read_as<typename T::value_type>(reader, value));
  } else if constexpr (std::is_enum_v<T>) {
    return static_cast<T>(
        static_cast<std::underlying_type_t<T>>(reader.read_enum(value, enumerators<T>())));
  } else if constexpr (PlainStruct<T>) {
    return read_struct<T>(reader, value, MemberTypes<T>());
  } else if constexpr (std::same_as<T, bool>) {
    return reader.read_bool(value);
  } else if constexpr (std::same_as<T, std::string>) {
    return reader.read_string(value);
  } else if constexpr (PathLike<T>) {
    const std::string text = reader.read_string(value);
    return T(std::u8string(text.begin(), text.end()));
  } else if constexpr (std::same_as<T, Number>) {
    return reader.read_number(value);
  } else if constexpr (text::Integer<T> && sizeof(T) <= sizeof(long long)) {
    using Limits = std::numeric_limits<T>;
    using Wide = std::conditional_t<Limits::is_signed, long long, unsigned long long>;
    constexpr Wide low = (Limits::min)();
    constexpr Wide high = (Limits::max)();
    return static_cast<T>(reader.read_integer(value, low, high));
  } else if constexpr (std::floating_point<T>) {
    return static_cast<T>(reader.read_real(value, std::same_as<T, float>));
  } else if constexpr (KeyedRange<T>) {
    return read_map<T>(reader, value);
  } else if constexpr (Range<T> && !OnlyIterable<T>) {
    return read_list<T>(reader, value);
  } else {
    return reader.placed(value).template as<T>();
  }
}

class OpenData;

template <class T>
inline constexpr bool has_named_members = PlainStruct<T>;
template <class T>
inline constexpr bool has_named_members<std::optional<T>> = has_named_members<T>;

template <class T>
struct DataTarget {
  using File = OpenData;
  /// An `Object` takes the place of a struct for the values of a template.
  static constexpr bool is_struct = PlainStruct<T> || std::same_as<T, Object>;
  /// A struct may have a member with the name of a key such as `x-base`.
  static constexpr bool is_map = !has_named_members<T>;

  /// Returns the names that the header of a table is compared with.
  TFPP_HIDDEN static const MemberNames* columns() {
    if constexpr (Range<T> && !KeyedRange<T>) {
      if constexpr (PlainStruct<ElementOf<T>>) {
        static const MemberNames names = member_names<ElementOf<T>>();
        return &names;
      }
    }
    return nullptr;
  }

  /// Returns the value of the whole file. It is valid only if the file has no problems.
  static T read(DataFile& file) {
    StructReader reader(file);
    try {
      if constexpr (std::derived_from<T, StoredValue>) {
        T whole = read_as<T>(reader, reader.root());
        reader.keep_dropped_keys(whole);
        return whole;
      } else {
        return read_as<T>(reader, reader.root());
      }
    } catch (const std::runtime_error& error) {
      reader.fail_root(error);
    } catch (const std::logic_error& error) {
      reader.fail_root(error);
    }
  }
};

}  // namespace tfpp::detail
