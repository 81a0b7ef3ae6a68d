// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/lifecycle.hpp>
#include <tfpp/blocks/meta_arguments.hpp>
#include <tfpp/impl/document/blocks/replacement.hpp>

#include <initializer_list>
#include <source_location>
#include <string_view>

/// The `module` block and the provider configurations that it passes to the child module.
namespace tfpp {

/// One entry of `providers`: a name in the child module and the configuration passed under that
/// name.
///
///     ProviderMapping("aws.replica", west)  // "aws.replica": "aws.west"
struct ProviderMapping {
  /// Passes the configuration `in_caller` to the child module, which knows it as `in_child`.
  template <ProviderLike P>
  ProviderMapping(std::string_view in_child, const P& in_caller)
      : name(in_child), configuration(detail::provider_reference(in_caller)) {}
  std::string_view name;
  ProviderReference configuration;
};

namespace detail {

/// Emits provider mappings as an object. Valid for the duration of one call.
struct ProviderMappings {
  std::initializer_list<ProviderMapping> mappings;
  friend void emit_value(ValueSink& sink, const ProviderMappings& value) {
    sink.begin_object();
    for (const ProviderMapping& mapping : value.mappings) {
      sink.key(mapping.name);
      sink.text(mapping.configuration.text(), false);
    }
    sink.end_object();
  }
};

/// Accepts whatever a mistaken call passes.
struct AnyArgument {
  template <class T>
  AnyArgument(const T& /*value*/) noexcept {}  // NOLINT(google-explicit-constructor)
};

}  // namespace detail

/// A `module` block, which calls a child module. Use `set` for the child's input variables.
///
///     Module("net").source("./net").set("cidr", "10.0.0.0/16")
///     // "module": {"net": {"source": "./net", "cidr": "10.0.0.0/16"}}
///
/// @see https://developer.hashicorp.com/terraform/language/block/module
class Module : public FluentBody<Module>,  // Write ::Module for a type of your own.
               public WithCountAndForEach<Module>,
               public WithDependsOn<Module> {
 public:
  /// @throws Error if `name` is not an identifier.
  explicit Module(std::string_view name,
                  const std::source_location& where = std::source_location::current())
      : FluentBody(grammar::module_block, "module", {&name, 1}, where) {}
  /// @cond
  TFPP_MISTAKE("refer to an output with attr(name)", void output(std::string_view) const);
  TFPP_MISTAKE("call set_arguments(object), or set(name, value) for each input",
               void values(detail::AnyArgument));
  /// @endcond

  /// Sets the location of the module: a local path, a registry address or a URL. Required.
  ///
  ///     .source("hashicorp/consul/aws")  // "source": "hashicorp/consul/aws"
  ///
  /// Terraform 1.15 and OpenTofu 1.8 accept an expression that is known before planning; earlier
  /// versions read a literal. Writing an expression, or a string with `${` or `%{`, therefore
  /// throws `Error` unless `WriteOptions::target` is set.
  Module& source(
      const ValueView& address,
      std::source_location where = std::source_location::current()) & TFPP_LIFETIMEBOUND {
    return set("source", address, where);
  }

  /// Constrains the version of a registry module.
  ///
  ///     .version("~> 5.0")  // "version": "~> 5.0"
  ///
  /// @throws Error if a literal `constraint` is not a valid version constraint.
  Module& version(
      const ValueView& constraint,
      std::source_location where = std::source_location::current()) & TFPP_LIFETIMEBOUND {
    return set("version", constraint, where);
  }

  /// Passes provider configurations to the child module, in place of any that were passed before.
  /// To add one, call `provider`.
  ///
  ///     .providers({{"aws", west}})  // "providers": {"aws": "aws.west"}
  ///
  /// @throws Error if a name is repeated.
  Module& providers(std::initializer_list<ProviderMapping> mappings) & TFPP_LIFETIMEBOUND {
    return detail::with_collection(*this, "providers", detail::ProviderMappings{mappings},
                                   detail::no_location);
  }

  /// Passes the configuration `in_caller` to the child module, which knows it as `in_child`. The
  /// other entries of `providers` stay, so a loop can call this.
  ///
  ///     .provider("aws.replica", west)  // "providers": {"aws.replica": "aws.west"}
  ///
  /// @throws Error if `in_child` is not the name of a provider configuration.
  template <ProviderLike P>
  Module& provider(std::string_view in_child, const P& in_caller) & TFPP_LIFETIMEBOUND {
    detail::set_entry(*this, "providers", in_child, detail::provider_reference(in_caller).text());
    return *this;
  }

  /// Adds the `lifecycle` block. A module call accepts only `enabled` there, and only in OpenTofu
  /// 1.11 and later.
  ///
  ///     .lifecycle(Lifecycle().enabled(var("on")))  // "lifecycle": {"enabled": "${var.on}"}
  ///
  /// @throws Error if there is already a `lifecycle` block, or if it has another setting.
  Module& lifecycle(const Lifecycle& settings) & TFPP_LIFETIMEBOUND { return block(settings); }

  /// Adds the escape block `_`, whose arguments are always input variables. `set` is enough for
  /// today's Terraform, which does not let a variable have the name of a meta-argument.
  ///
  ///     .escape({{"size", 3}})  // "_": {"size": 3}
  ///
  /// @throws Error if there is already an escape block.
  Module& escape(const Body& body, const std::source_location& where =
                                       std::source_location::current()) & TFPP_LIFETIMEBOUND {
    return block("_", body, where);
  }

  /// Returns a reference to this module call.
  ///
  ///     net.ref()  // module.net
  [[nodiscard]] Expr ref() const { return module(referred_label(0)); }

  /// Returns a reference to an output of the module.
  ///
  ///     net.attr("vpc_id")  // module.net.vpc_id
  [[nodiscard]] Expr attr(std::string_view name) const { return ref().attr(name); }

  /// Returns a reference to one instance of a module that uses `count` or `for_each`.
  ///
  ///     net["blue"]  // module.net["blue"]
  [[nodiscard]] Expr operator[](const ValueView& key) const { return ref()[key]; }

  /// Returns a reference to all instances. Set `for_each` before calling this.
  ///
  ///     net.splat()  // module.net[*]; with for_each, values(module.net)[*]
  [[nodiscard]] Expr splat() const { return detail::all_instances(*this, ref()); }

  /// Returns a reference to the output `name` of all instances.
  ///
  ///     net.splat("vpc_id")  // module.net[*].vpc_id
  ///
  /// @throws Error if `name` is not an identifier.
  [[nodiscard]] Expr splat(std::string_view name) const { return splat().attr(name); }

  /// @cond
  // Generated by scripts/generate/twins.py from the setters above. Do not edit.
  // clang-format off
  TFPP_BY_VALUE Module source(const ValueView& address, TFPP_WHERE) &&
    { return static_cast<Module&&>(this->source(address, where)); }
  TFPP_USAGE("expected source(ValueView address), on an object that is not const")
  Module& source(...) const TFPP_REFUSED;
  TFPP_BY_VALUE Module version(const ValueView& constraint, TFPP_WHERE) &&
    { return static_cast<Module&&>(this->version(constraint, where)); }
  TFPP_USAGE("expected version(ValueView constraint), on an object that is not const")
  Module& version(...) const TFPP_REFUSED;
  TFPP_BY_VALUE Module providers(std::initializer_list<ProviderMapping> mappings) &&
    { return static_cast<Module&&>(this->providers(mappings)); }
  TFPP_USAGE("expected providers({mappings}), on an object that is not const")
  Module& providers(...) const TFPP_REFUSED;
  template <ProviderLike P>
  TFPP_BY_VALUE Module provider(std::string_view in_child, const P& in_caller) &&
    { return static_cast<Module&&>(this->provider(in_child, in_caller)); }
  TFPP_USAGE("expected provider(string_view in_child, in_caller), on an object that is not const")
  Module& provider(...) const TFPP_REFUSED;
  TFPP_BY_VALUE Module lifecycle(const Lifecycle& settings) &&
    { return static_cast<Module&&>(this->lifecycle(settings)); }
  template <detail::MarkableAs<Lifecycle> Given>
  Module& lifecycle(Given& settings) &
    { return detail::with_marked(this->lifecycle(static_cast<const Given&>(settings)), settings,
      "lifecycle"); }
  template <detail::MarkableAs<Lifecycle> Given>
  TFPP_BY_VALUE Module lifecycle(Given& settings) &&
    { return static_cast<Module&&>(this->lifecycle(settings)); }
  TFPP_USAGE("expected lifecycle(Lifecycle settings), on an object that is not const")
  Module& lifecycle(...) const TFPP_REFUSED;
  TFPP_BY_VALUE Module escape(const Body& body, TFPP_WHERE) &&
    { return static_cast<Module&&>(this->escape(body, where)); }
  template <detail::MarkableAs<Body> Given>
  Module& escape(Given& body, TFPP_WHERE) &
    { return detail::with_marked(this->escape(static_cast<const Given&>(body), where), body,
      "escape", where); }
  template <detail::MarkableAs<Body> Given>
  TFPP_BY_VALUE Module escape(Given& body, TFPP_WHERE) &&
    { return static_cast<Module&&>(this->escape(body, where)); }
  TFPP_USAGE("expected escape(Body body), on an object that is not const")
  Module& escape(...) const TFPP_REFUSED;
  // clang-format on
  /// @endcond
};

}  // namespace tfpp
