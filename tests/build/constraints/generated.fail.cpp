// SPDX-License-Identifier: BSL-1.0
// What generated classes reject. The first line of each error must name the argument, or show the
// whole call.
#include <tfpp/built_in.hpp>
#include <tfpp/edit.hpp>

#include <fixtures/needs.hpp>
#include <fixtures/odd.hpp>
#include <fixtures/shapes.hpp>
#include <network/module.hpp>

#include <map>
#include <optional>
#include <string>
#include <vector>

using namespace tfpp;
using namespace fixtures;
using needs::Site;
using shapes::Cluster;
using shapes::Gateway;
using shapes::Server;

#ifdef CASE_list_for_string
// expect-first-error: names::name[^a-z_].*cannot convert
void f(Server& s) { s.name(List{"a"}); }
#endif

#ifdef CASE_object_for_string
// expect-first-error: names::name[^a-z_].*cannot convert
void f(Server& s) { s.name({{"a", 1}}); }
#endif

#ifdef CASE_empty_braces_for_number
// expect-first-error: names::size[^a-z_].*cannot convert
void f(Server& s) { s.size({}); }
#endif

#ifdef CASE_bool_for_number
// expect-first-error: names::size[^a-z_].*cannot convert
void f(Server& s) { s.size(true); }
#endif

#ifdef CASE_commented_bool_for_number
// expect-first-error: names::size[^a-z_].*cannot convert
void f(Server& s) { s.size(comment_next_to("why", true)); }
#endif

#ifdef CASE_number_for_bool
// expect-first-error: names::public_[^a-z_].*cannot convert
void f(Server& s) { s.public_(1); }
#endif

#ifdef CASE_string_for_list
// expect-first-error: names::zones[^a-z_].*cannot convert
void f(Server& s) { s.zones("a"); }
#endif

#ifdef CASE_list_for_map
// expect-first-error: names::tags[^a-z_].*cannot convert
void f(Server& s) { s.tags(List{1}); }
#endif

#ifdef CASE_map_for_set
// expect-first-error: names::groups[^a-z_].*cannot convert
void f(Server& s) { s.groups(s.tags()); }
#endif

#ifdef CASE_string_for_tuple
// expect-first-error: names::pair[^a-z_].*cannot convert
void f(Gateway& g) { g.pair("a"); }
#endif

#ifdef CASE_string_for_object
// expect-first-error: names::main[^a-z_].*cannot convert
void f(Gateway& g) { g.main("a"); }
#endif

#ifdef CASE_wrong_elements
// expect-first-error: names::zones[^a-z_].*cannot convert
void f(Server& s) { s.zones(std::vector<std::vector<int>>()); }
#endif

#ifdef CASE_wrong_mapped_values
// expect-first-error: names::tags[^a-z_].*cannot convert
void f(Server& s) { s.tags(std::map<std::string, Object>()); }
#endif

#ifdef CASE_wrong_optional
// expect-first-error: names::size[^a-z_].*cannot convert
void f(Server& s) { s.size(std::optional(true)); }
#endif

#ifdef CASE_reference_of_wrong_type
// expect-first-error: names::size[^a-z_].*cannot convert
void f(Server& s) { s.size(s.public_()); }
#endif

#ifdef CASE_splat_for_string
// expect-first-error: names::name[^a-z_].*cannot convert
void f(Server& s) { s.name(s.splat().id()); }
#endif

#ifdef CASE_resource_for_its_id
// expect-first-error: names::name[^a-z_].*cannot convert
void f(Server& s) { s.name(s); }
#endif

#ifdef CASE_other_nested_attribute
// expect-first-error: names::main[^a-z_].*cannot convert
void f(Gateway& g) { g.main(Gateway::Point()); }
#endif

#ifdef CASE_elements_of_another_class
// expect-first-error: names::listeners[^a-z_].*cannot convert
void f(Gateway& g) { g.listeners(std::vector{Gateway::Point()}); }
#endif

#ifdef CASE_block_for_attribute
// expect-first-error: names::main[^a-z_].*cannot convert
void f(Gateway& g) { g.main(Server::Boot()); }
#endif

#ifdef CASE_dynamic_for_plain_list
// expect-first-error: names::zones[^a-z_].*cannot convert
void f(Server& s) {
  s.zones(dynamic_blocks(var("z"), [](auto&, auto&) {}));
}
#endif

#ifdef CASE_wrong_type_in_constructor
// expect-first-error: names::name[^a-z_].*cannot convert
void f() { Server("a", {.name = List{1}}); }
#endif

#ifdef CASE_wrong_type_in_function
// expect-first-error: names::size[^a-z_].*cannot convert
void f(Server& s) {
  s.boot([](auto& boot) { boot.size(true); });
}
#endif

#ifdef CASE_function_argument
// expect-first-error: names::address[^a-z_].*cannot convert
void f() { (void)shapes::fn::parse(List{1}); }
#endif

#ifdef CASE_variadic_argument
// expect-first-error: names::more[^a-z_].*cannot convert
void f() { (void)shapes::fn::upper(true, 1, false); }
#endif

#ifdef CASE_module_input
// expect-first-error: names::max_size[^a-z_].*cannot convert
void f(network::Module& m) { m.max_size(true); }
#endif

#ifdef CASE_backend_setting
// expect-first-error: names::encrypt[^a-z_].*cannot convert
void f() { built_in::backend::S3().encrypt(1); }
#endif

#ifdef CASE_no_required_arguments
// expect-first-error: write Server\(.*\.name =
void f() { Server("a"); }
#endif

#ifdef CASE_one_required_argument_omitted
// expect-first-error: write Module\(.*\.owner =
void f() { network::Module("a", {.cidr = "c"}); }
#endif

#ifdef CASE_required_block_omitted
// expect-first-error: write Cluster\(.*\.node =
void f() { Cluster("a", {.leader = Cluster::Leader()}); }
#endif

#ifdef CASE_required_in_nested_block
// expect-first-error: write Disk\(.*\.size =
void f() { Server::Disk(); }
#endif

#ifdef CASE_required_in_nested_attribute
// expect-first-error: write Main\(.*\.port =
void f() { Gateway::Main(); }
#endif

#ifdef CASE_required_in_provider
// expect-first-error: write Provider\(.*\.region =
void f() { shapes::Provider(); }
#endif

#ifdef CASE_required_in_action
// expect-first-error: write Restart\(.*\.server =
void f() { shapes::action::Restart("a"); }
#endif

#ifdef CASE_required_is_null
// expect-first-error: names::name[^a-z_].*cannot be null
void f(Server& s) { s.name(nullptr); }
#endif

#ifdef CASE_required_is_optional
// expect-first-error: names::name[^a-z_].*cannot be null
void f(Server& s) { s.name(std::optional(1)); }
#endif

#ifdef CASE_input_is_not_nullable
// expect-first-error: names::cidr[^a-z_].*cannot be null
void f(network::Module& m) { m.cidr(nullptr); }
#endif

#ifdef CASE_read_only
// expect-first-error: names::id[^a-z_].*read-only
void f(Server& s) { s.id("x"); }
#endif

#ifdef CASE_read_only_in_block
// expect-first-error: names::serial[^a-z_].*read-only
void f(Server& s) {
  s.disk([](auto& disk) { disk.serial(1); });
}
#endif

#ifdef CASE_read_only_in_attribute
// expect-first-error: names::state[^a-z_].*read-only
void f(Gateway& g) {
  g.main([](auto& main) { main.state(1); });
}
#endif

#ifdef CASE_read_only_comment
// expect-first-error: names::comment[^a-z_].*read-only
void f() { odd::Rule("a").comment("x"); }
#endif

#ifdef CASE_nested_read_only_comment
// expect-first-error: names::comment[^a-z_].*read-only
void f() { odd::Meta::Outer().comment("x"); }
#endif

#ifdef CASE_expression_for_block
// expect-first-error: boot has only optional arguments.*pass its class or
void f(Server& s) { s.boot(var("b")); }
#endif

#ifdef CASE_other_block
// expect-first-error: boot has only optional arguments.*pass its class or
void f(Server& s) { s.boot(Server::Limits()); }
#endif

#ifdef CASE_many_for_single
// expect-first-error: names::boot[^a-z_].*at most one
void f(Server& s) { s.boot(std::vector{Server::Boot()}); }
#endif

#ifdef CASE_block_without_key
// expect-first-error: names::setting[^a-z_].*pass a key
void f(Server& s) { s.setting(Server::Setting()); }
#endif

#ifdef CASE_object_without_key
// expect-first-error: names::named[^a-z_].*pass a key
void f(Gateway& g) { g.named(Gateway::Named({.port = 1})); }
#endif

#ifdef CASE_function_takes_a_copy
// expect-first-error: names::boot[^a-z_].*by reference
void f(Server& s) {
  s.boot([](auto boot) { boot.size(1); });
}
#endif

#ifdef CASE_unknown_argument
// expect-first-error: no member named .sise
void f(Server& s) { s.sise(1); }
#endif

#ifdef CASE_unknown_attribute
// expect-first-error: no member named .sise
void f(Server& s) { s.disk()[0].sise(); }
#endif

#ifdef CASE_attribute_of_a_list
// expect-first-error: no member named .serial
void f(Server& s) { s.disk().serial(); }
#endif

#ifdef CASE_comment_in_an_object
// expect-first-error: no member named .comment
void f() { Gateway::Point().comment("x"); }
#endif

#ifdef CASE_bool_index
// expect-first-error: index_type_mismatch
void f(Server& s) { (void)s.disk()[true]; }
#endif

#ifdef CASE_set_index_after_splat
// expect-first-error: a set cannot be indexed
void f(Server& s) { (void)s.splat().network()[0]; }
#endif

#ifdef CASE_provisioner_on_data
// expect-first-error: provisioner
void f() { shapes::ephemeral::Token("a").provisioner(Provisioner("file")); }
#endif

#ifdef CASE_deprecated_argument
// expect-first-error: flavor.* is deprecated: Use size
void f(Server& s) { s.flavor("x"); }
#endif

#ifdef CASE_deprecated_resource
// expect-first-error: Legacy.* is deprecated
void f() { shapes::Legacy("a", {.rules = List{}}); }
#endif

#ifdef CASE_optional_in_constructor
// expect-first-error: (argument is optional.*names::flavor\)|names::flavor[,>].*argument is optional)
void f() { Server("a", {.flavor = "x", .name = "n"}); }
#endif

#ifdef CASE_optional_after_required
// expect-first-error: (argument is optional.*names::flavor\)|names::flavor[,>].*argument is optional)
void f() { Server("a", {.name = "n", .flavor = "x"}); }
#endif

#ifdef CASE_optional_alone
// expect-first-error: (argument is optional.*names::size\)|names::size[,>].*argument is optional)
void f() { Server("a", {.size = 1}); }
#endif

#ifdef CASE_optional_map_in_constructor
// expect-first-error: (argument is optional.*names::tags\)|names::tags[,>].*argument is optional)
void f() { Server("a", {.name = "n", .tags = {{"a", "b"}}}); }
#endif

#ifdef CASE_nothing_is_required
// expect-first-error: (argument is optional.*names::main\)|names::main[,>].*argument is optional)
void f() { Gateway("a", {.main = nullptr}); }
#endif

#ifdef CASE_optional_in_provider
// expect-first-error: (argument is optional.*names::token\)|names::token[,>].*argument is optional)
void f() { shapes::Provider({.region = "r", .token = "t"}); }
#endif

#ifdef CASE_optional_in_module
// expect-first-error: (argument is optional.*names::max_size\)|names::max_size[,>].*argument is optional)
void f() { network::Module("a", {.cidr = "c", .max_size = 1, .owner = "o"}); }
#endif

#ifdef CASE_optional_in_nested_constructor
// expect-first-error: (argument is optional.*names::label\)|names::label[,>].*argument is optional)
void f() { Gateway::Main({.label = "x", .port = 1}); }
#endif

#ifdef CASE_optional_in_setter
// expect-first-error: (argument is optional.*names::label\)|names::label[,>].*argument is optional)
void f() { Gateway("a").main({.label = "x", .port = 1}); }
#endif

// Newer compilers reject these designators themselves, in their own words.
#ifdef CASE_designator_for_text
// expect-first-error: pass the nested class|non-aggregate|no matching|cannot convert|could not convert
void f(Server& s) { s.name({.name = "x"}); }
#endif

#ifdef CASE_designator_for_number
// expect-first-error: pass the nested class|non-aggregate|no matching|cannot convert|could not convert
void f(Server& s) { s.size({.size = 1}); }
#endif

#ifdef CASE_designators_for_map
// expect-first-error: pass the nested class|non-aggregate|no matching|cannot convert|could not convert
void f(Server& s) { s.tags({.a = "x", .b = "y"}); }
#endif

#ifdef CASE_designator_with_braces
// expect-first-error: pass the nested class|non-aggregate|no matching|cannot convert|could not convert|ambiguous
void f(Server& s) { s.tags({.a = {{"k", "v"}}}); }
#endif

#ifdef CASE_misspelled_designator_in_attribute
// expect-first-error: write main\(\{\.port = \.\.\.}\)
void f(Gateway& g) { g.main({.prot = var("p")}); }
#endif

#ifdef CASE_misspelled_designator
// expect-first-error: names::disk[^a-z_].*the nested class|write disk\(\{\.size =
void f(Server& s) { s.disk({.sise = 1}); }
#endif

#ifdef CASE_designator_in_constructor
// expect-first-error: pass the nested class|non-aggregate|no matching|cannot convert|could not convert
void f(Server& s) { s = Server("a", {.name = {.text = "x"}}); }
#endif

#ifdef CASE_designator_in_required_block
// expect-first-error: leader has only optional.*it\.size\(|no matching
void f(Server& s) { s.depends_on(Cluster("a", {.leader = {.size = 1}, .node = Cluster::Node()})); }
#endif

#ifdef CASE_designator_for_backend
// expect-first-error: pass the nested class|non-aggregate|no matching|cannot convert|could not convert
void f() { built_in::backend::S3().bucket({.name = "x"}); }
#endif

#ifdef CASE_designator_for_module
// expect-first-error: pass the nested class|non-aggregate|no matching|cannot convert|could not convert
void f() { network::Module("a", {.cidr = {.a = "c"}, .owner = "o"}); }
#endif

#ifdef CASE_reference_as_string
// expect-first-error: tmpl
void f(Server& s) { const std::string id = s.id(); }
#endif

#ifdef CASE_element_of_wrong_type
// expect-first-error: names::zones[^a-z_].*cannot convert
void f(Server& s) { s.zones({s.splat().id()}); }
#endif

#ifdef CASE_elements_for_string
// expect-first-error: names::name[^a-z_].*omit the braces
void f(Server& s) { s.name({"a"}); }
#endif

#ifdef CASE_elements_for_map
// expect-first-error: names::tags[^a-z_].*key, value
void f(Server& s) { s.tags({"a", "b"}); }
#endif

#ifdef CASE_designator_for_list
// expect-first-error: pass the nested class|non-aggregate|no matching|cannot convert|could not convert
void f(Server& s) { s.zones({.a = "x"}); }
#endif

#ifdef __clang__
#pragma clang diagnostic error "-Wreorder-init-list"
#endif

#ifdef CASE_wrong_order
// expect-short-error: write Module\("name", \{.cidr = \.\.\., .owner = \.\.\.}\)|declaration order
void f() { (void)network::Module("a", {.owner = "o", .cidr = "c"}); }
#endif

#ifdef CASE_required_block_in_its_setter
// expect-short-error: write Site\("name", \{.limits = \{.region = \{.mode = \.\.\.}}, .methods = \.\.\., .origin
void f() {
  (void)Site("a", {.limits = {.region = {.mode = "m"}}, .methods = {"a"}}).origin({.host = "h"});
}
#endif

#ifdef CASE_optional_in_bare_block
// expect-first-error: (argument is optional.*names::path\)|names::path[,>].*argument is optional)
void f() {
  (void)Site("a", {.limits = {.region = {.mode = "m"}},
                   .methods = {"a"},
                   .origin = {.host = "h", .path = "/"},
                   .note = 1});
}
#endif

#ifdef CASE_optional_in_optional_block
// expect-first-error: (argument is optional.*names::key\)|names::key[,>].*argument is optional)
void f(Server& s) { s.boot({.key = "k", .size = 1}); }
#endif

#ifdef CASE_empty_optional_block_in_braces
// expect-first-error: (argument is optional.*names::filter\)|names::filter[,>].*argument is optional)
void f(Site& s) { s.origin({.host = "h", .filter = {}}); }
#endif

#ifdef CASE_optional_has_a_short_error
// expect-short-error: pass each optional one to its setter
void f(Site& s) { s.origin({.host = "h", .path = "/"}); }
#endif

#ifdef CASE_optional_in_list_of_blocks
// expect-first-error: (argument is optional.*names::path\)|names::path[,>].*argument is optional)
void f(Site& s) { s.origin({{.host = "h"}, {.host = "i", .path = "/"}}); }
#endif

#ifdef CASE_optional_in_list_of_objects
// expect-first-error: (argument is optional.*names::note\)|names::note[,>].*argument is optional)
void f(network::Module& m) { m.rules({{.cidrs = {"a"}, .port = 1, .note = "n"}}); }
#endif

#ifdef CASE_optional_with_designators
// expect-error: (argument is optional.*names::backup\)|names::backup[,>].*argument is optional)|exactly these arguments|no matching function
void f(Server& s) { s.disk({.size = 1, .backup = {.days = 1}}); }
#endif

#ifdef CASE_inner_block_requires_nothing
// expect-first-error: backup has only optional.*it\.days\(|no matching|cannot convert|non-aggregate
void f(Server::Disk& d) { d.backup({.days = 1}); }
#endif

#ifdef CASE_object_requires_nothing
// expect-first-error: tuning has only optional.*it\.labels\(\.\.\.\)\.mtu\(|no matching|cannot convert|non-aggregate
void f(network::Module& m) { m.tuning({.mtu = 1, .labels = {{"a", "b"}}}); }
#endif

#ifdef CASE_elements_require_nothing
// expect-first-error: probes has only optional.*it\.path\(|no matching|cannot convert|non-aggregate|only required|variadic constructor
void f(network::Module& m) { m.probes({{.path = "a"}, {.path = "b"}}); }
#endif

#ifdef CASE_misspelled_designator_in_module
// expect-first-error: write storage\(\{\.tier = \.\.\., \.zone = \.\.\.}\)
void f(network::Module& m) { m.storage({.teir = "t", .zone = "z"}); }
#endif

#ifdef CASE_misspelled_designator_in_list
// expect-first-error: write rules\(\{\.cidrs =
void f(network::Module& m) { m.rules({{.cidr = {"a"}, .port = 1}, {.cidrs = {"b"}, .port = 2}}); }
#endif

#ifdef CASE_misspelled_designator_in_entry
// expect-first-error: write subnets\(key, \{\.bits =
void f(network::Module& m) { m.subnets("a", {.bitz = 1}); }
#endif

#ifdef CASE_designators_in_map_of_objects
// expect-error: names::subnets|no matching|cannot convert|non-aggregate
void f(network::Module& m) { m.subnets({{"a", {.bits = 1}}}); }
#endif

#ifdef CASE_wrong_type_in_nested_braces
// expect-first-error: names::pairs[^a-z_].*key, value
void f(network::Module& m) { m.pairs({{"a", "b"}}); }
#endif

#ifdef CASE_braces_in_list_of_any
// expect-error: Object\{\{key, value}} inside a list
void f(network::Module& m) { m.extras({{{"a", 1}}, {{"a", 2}}}); }
#endif

#ifdef CASE_optional_with_several_designators
// expect-error: (argument is optional.*names::boot\)|names::boot[,>].*argument is optional)|exactly these arguments|no matching (function|constructor)
void f() { (void)Server("a", {.name = "n", .boot = {.key = "k", .size = 1}}); }
#endif

#ifdef CASE_designator_with_a_temporary_string
// expect-first-error: no matching (member )?function|required arguments go in braces
void f(Server& s) { s.name({.text = std::string("a")}); }
#endif

#ifdef CASE_inner_braces_around_one_expression
// expect-first-error: omit the inner braces
void f(network::Module& m) { m.grid({{var("a")}}); }
#endif

#ifdef CASE_inner_braces_around_a_whole_element
// expect-first-error: omit the inner braces
void f(network::Module& m, const std::vector<std::string>& row) { m.grid({{"a"}, {row}}); }
#endif
