// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstdint>
#include <string_view>

namespace laws_modules_tests {

/// What one must know to tell the instances. Each includes those before it.
enum class Knowledge : std::uint8_t { constants, root_variables, attributes };

/// A few blocks that are valid in any module, and the ways to get them wrong. In a pattern:
///
///     @             a prefix that makes names unique
///     KEYS          a list of "a", and perhaps "b" and "c"
///     COUNT, EACH   a value for `count` or `for_each` with as many instances as such a list
///     <<x|y>>       any of these
///     <!x|y|z!>     x, which is right, or one of the mistakes
///     --- name      starts another file
struct Part {
  std::string_view name{};
  std::string_view pattern{};
  /// A pattern that later parts may use for KEYS.
  std::string_view keys{};
  Knowledge needs = Knowledge::constants;
  bool needs_root = false;
  /// Whether the mistakes are about instances, moves or names, so that `check` can find them.
  bool is_structural = false;
  bool needs_opentofu = false;
};

/// What every `terraform_remote_state` reads.
inline constexpr std::string_view remote_state = R"({"version": 4, "outputs": {
"keys": {"value": ["a", "b"], "type": ["tuple", ["string", "string"]]}}})";

inline constexpr Part parts[] = {
    // Names and instances.
    {.name = "local value",
     .pattern = R"(
        locals {
          @a = KEYS
          @b = [for k in <!local.@a|local.@b|local.@c|var.@a|module.@a.keys!> : k]
        })",
     .keys = "local.@b",
     .is_structural = true},
    {.name = "count",
     .pattern = R"(
        resource terraform_data @a { count = <!COUNT|COUNT - 4|COUNT / 4|KEYS|null!> })",
     .keys = R"(slice(["a", "b", "c"], 0, length(terraform_data.@a)))",
     .is_structural = true},
    {.name = "for_each",
     .pattern = R"(
        resource terraform_data @a { for_each = <!EACH|KEYS|toset([COUNT])|toset(["a", null])!> }
        resource terraform_data @b { for_each = terraform_data.@a })",
     .keys = "keys(terraform_data.@b)",
     .is_structural = true},
    {.name = "index",
     .pattern = R"(
        resource terraform_data @a { count = COUNT }
        resource terraform_data @b {
          count = length(terraform_data.@a)
          input = terraform_data.@a[<!<<0|count.index>>|3|count.index + 1|each.key!>].id
        })",
     .is_structural = true},
    {.name = "key",
     .pattern = R"(
        resource terraform_data @a { for_each = EACH }
        output @o { value = terraform_data.@a<!["a"]|["z"]|[0]|!>.id })",
     .is_structural = true},
    {.name = "guarded index",
     .pattern = R"(
        resource terraform_data @a {
          count = COUNT - 1
          input = count.index
        }
        output @tried { value = try(terraform_data.@a[0].input, "none") }
        output @tested {
          value = length(terraform_data.@a) <!>|<=!> 2 ? terraform_data.@a[2].input : -1
        })",
     .is_structural = true},
    {.name = "index of a call",
     .pattern = R"(
        module @m {
          source = "./@m"
          count = COUNT
        }
        output @o { value = module.@m<![0].o|[3].o|[0].other|.o!> }
        --- @m/main.tf
        output o { value = 1 })",
     .is_structural = true},
    {.name = "whole module for a call without instances",
     .pattern = R"(
        module @m { source = "./@m" }
        module @n {
          source = "./@m"
          count = 0
          v = <!module.@m.o|module.@m|[module.@m.o]!>
        }
        --- @m/main.tf
        variable v {
          type = string
          default = "x"
        }
        output o { value = var.v })",
     .is_structural = true},
    {.name = "output without a type beside a list",
     .pattern = R"(
        module @m { source = "./@m" }
        output @o { value = length(tolist([<!["a"]|module.@m.o!>, ["b"]])) }
        --- @m/main.tf
        output o { value = ["a"] })",
     .is_structural = true},
    {.name = "result of a function without a type beside a list",
     .pattern = R"(
        variable @v { default = ["a"] }
        output @o { value = length(tolist([flatten([<!["a"]|var.@v!>]), ["b"]])) })",
     .is_structural = true},
    {.name = "set that takes its type from one element",
     .pattern = R"(
        variable @v { default = "a" }
        output @o { value = length(tolist([toset([<!"1"|1!>, var.@v]), ["b"]])) })",
     .is_structural = true},
    {.name = "output as an operand",
     .pattern = R"(
        module @m { source = "./@m" }
        resource terraform_data @a { <<input|count>> = module.@m.o + 1 }
        --- @m/main.tf
        output o { value = <!"1"|"x"|[]!> })",
     .is_structural = true},
    {.name = "replace_triggered_by",
     .pattern = R"(
        resource terraform_data @a { count = COUNT }
        resource terraform_data @b {
          count = length(terraform_data.@a)<!| + 1!>
          lifecycle { replace_triggered_by = [terraform_data.@a[count.index]<<|.id>>] }
        })",
     .is_structural = true},
    {.name = "precondition", .pattern = R"(
        resource terraform_data @a {
          count = COUNT
          lifecycle {
            precondition {
              condition = count.index <!<|>!> COUNT + 2
              error_message = "Out of range."
            }
          }
        })"},

    // Variables.
    {.name = "optional attribute",
     .pattern = R"(
        module @m {
          source = "./@m"
          v = { <!n = <<1|"2">>|n = "x"|m = 1!><<|, keys = null|, keys = KEYS|, extra = 1>> }
        }
        --- @m/main.tf
        variable v { type = object({ n = number, keys = optional(set(string), ["c", "a"]) }) }
        resource terraform_data a { count = var.v.n }
        output keys { value = sort(var.v.keys) })",
     .keys = "module.@m.keys"},
    {.name = "nullable",
     .pattern = R"(
        module @m {
          source = "./@m"
          n = <<null|COUNT == 0 ? 1 : null>>
        }
        --- @m/main.tf
        variable n {
          default = 2
          <!nullable = false|nullable = true|!>
        }
        resource terraform_data a { count = var.n })",
     .is_structural = true},
    {.name = "sensitive keys",
     .pattern = R"(
        module @m {
          source = "./@m"
          v = KEYS
        }
        --- @m/main.tf
        variable v { sensitive = true }
        resource terraform_data a { for_each = toset(<!nonsensitive(var.v)|var.v!>) }
        resource terraform_data b { count = length(var.v) })",
     .is_structural = true},
    {.name = "validation", .pattern = R"(
        module @m {
          source = "./@m"
          for_each = EACH
          v = each.key
        }
        --- @m/main.tf
        variable v {
          validation {
            condition = var.v != <!"z"|"a"!>
            error_message = "Reserved."
          }
        })"},
    {.name = "root variable",
     .pattern = R"(
        variable @v {
          type = object({ keys = optional(list(string), ["a", "c"]) })
          default = { keys = ["a"] }
          nullable = false
          validation {
            condition = contains(var.@v.keys, "a")
            error_message = "Incomplete."
          }
        }
        --- terraform.tfvars
        @v = <!<<null|{}|{ keys = ["a", "b"] }>>|{ keys = ["b"] }|{ keys = "a" }!>)",
     .keys = "var.@v.keys",
     .needs = Knowledge::root_variables,
     .needs_root = true},
    {.name = "order of variable files",
     .pattern = R"(
        variable @v { type = list(string) }
        --- <<terraform|a.auto|Z.auto>>.tfvars
        @v = <<["z"]|["a"]|"z"|var.other>>
        --- <<b|z>>.auto.tfvars
        @v = <!["a", "b"]|"a"|var.other!>
        --- unused.tfvars
        @v = [])",
     .keys = "var.@v",
     .needs = Knowledge::root_variables,
     .needs_root = true},
    {.name = "sensitive output",
     .pattern = R"(
        variable @v {
          default = "x"
          sensitive = true
        }
        output @o {
          value = <<var.@v|[for k in KEYS : "${k}${var.@v}"]>>
          sensitive = <!true|false!>
        })",
     .needs = Knowledge::root_variables,
     .needs_root = true},

    // Values that only the apply knows.
    {.name = "new id in a set",
     .pattern = R"(
        resource terraform_data @a {
          for_each = EACH
          input = each.key
        }
        locals { @all = values(terraform_data.@a)[*].<!input|id|output!> }
        resource terraform_data @b { for_each = toset(<<|sort|compact|flatten>>(local.@all)) })",
     .keys = "local.@all",
     .needs = Knowledge::attributes},
    {.name = "new id as a key", .pattern = R"(
        resource terraform_data @a { <<count = COUNT|for_each = EACH>> }
        resource terraform_data @b {
          for_each = {
            for k, v in terraform_data.@a : <!k => v.id|v.id => v|k => v if v.id != ""!>
          }
        })"},
    {.name = "new id in a variable",
     .pattern = R"(
        resource terraform_data @a { count = COUNT }
        module @m {
          source = "./@m"
          v = { ids = terraform_data.@a[*].id }
        }
        --- @m/main.tf
        variable v { type = <<any|object({ ids = list(string) })|map(list(string))>> }
        resource terraform_data a { <!count = length(var.v.ids)|for_each = toset(var.v.ids)!> })",
     .needs = Knowledge::attributes},
    {.name = "new value as a switch",
     .pattern = R"(
        resource terraform_data @a { input = "x" }
        module @m {
          source = "./@m"
          v = terraform_data.@a.<!input|output!>
        }
        --- @m/main.tf
        variable v { type = <<any|string>> }
        resource terraform_data a { count = var.v != <<null|"">> ? 1 : 0 })",
     .needs = Knowledge::attributes},
    {.name = "new value as the key of a call", .pattern = R"(
        module @a { source = "./@m" }
        module @b {
          source = "./@m"
          for_each = toset([<!module.@a.o.name|module.@a.o.id|timestamp()|uuid()!>])
        }
        --- @m/main.tf
        resource terraform_data a {}
        output o { value = { name = "a", id = terraform_data.a.id } })"},
    {.name = "data source",
     .pattern = R"(
        resource terraform_data @a { input = "x" }
        data terraform_remote_state @d {
          backend = "local"
          config = { path = "net.tfstate" }
          <!|depends_on = [terraform_data.@a]|defaults = { x = terraform_data.@a.<<id|input>> }!>
        }
        resource terraform_data @b {
          count = length(data.terraform_remote_state.@d.outputs.keys)
        })",
     .keys = "data.terraform_remote_state.@d.outputs.keys",
     .needs = Knowledge::attributes},
    {.name = "arguments of a remote state",
     .pattern = R"(
        variable @v { default = { good = { x = 1 }, bad = ["a"] } }
        data terraform_remote_state @d {
          backend = <!"local"|"locall"!>
          config = { path = "net.tfstate" }
          defaults = var.@v.<!good|bad!>
        })",
     .needs_root = true},
    {.name = "data source in a call that waits",
     .pattern = R"(
        resource terraform_data @a { count = <!0|COUNT!> }
        module @m {
          source = "./@m"
          depends_on = [terraform_data.@a]
        }
        --- @m/main.tf
        data terraform_remote_state d {
          backend = "local"
          config = { path = "net.tfstate" }
        }
        resource terraform_data a {
          for_each = toset(data.terraform_remote_state.d.outputs.keys)
        })",
     .needs = Knowledge::attributes},
    {.name = "data source that waits through a call",
     .pattern = R"(
        resource terraform_data @a { count = <!0|COUNT!> }
        module @m {
          source = "./@m"
          <<depends_on = [terraform_data.@a]|v = terraform_data.@a[*].id>>
        }
        data terraform_remote_state @d {
          backend = "local"
          config = { path = "net.tfstate" }
          depends_on = [module.@m]
        }
        resource terraform_data @b {
          count = length(data.terraform_remote_state.@d.outputs.keys)
        }
        --- @m/main.tf
        variable v { default = [] }
        output o { value = var.v })",
     .needs = Knowledge::attributes},
    {.name = "instances of a data source", .pattern = R"(
        resource terraform_data @a { input = "x" }
        data terraform_remote_state @d {
          for_each = <!EACH|toset([terraform_data.@a.<<id|output>>])!>
          backend = "local"
          config = { path = "net.tfstate" }
          <<|depends_on = [terraform_data.@a]>>
        }
        output @o { value = [for d in data.terraform_remote_state.@d : d.outputs.keys] })"},

    // Moves.
    {.name = "move from an index",
     .pattern = R"(
        resource terraform_data @a { count = COUNT }
        moved {
          from = terraform_data.@a<!<<[3]|["a"]|>>|[0]!>
          to = terraform_data.@a[1]
        })",
     .is_structural = true},
    {.name = "move from a key",
     .pattern = R"(
        resource terraform_data @a { for_each = EACH }
        resource terraform_data @b {}
        moved {
          from = terraform_data.@a<!<<["z"]|[0]>>|["a"]|!>
          to = terraform_data.@b
        })",
     .is_structural = true},
    {.name = "move of a call",
     .pattern = R"(
        module @m {
          source = "./@m"
          for_each = EACH
        }
        moved {
          from = module.<!<<@m["z"]|@old>>|@m["a"]!>
          to = module.@m["b"]
        }
        --- @m/main.tf
        resource terraform_data a {})",
     .is_structural = true},
    {.name = "move out of a call",
     .pattern = R"(
        module @m {
          source = "./@m"
          count = COUNT
          n = count.index + 1
        }
        resource terraform_data @a {}
        moved {
          from = module.@m[0].terraform_data.a[<!1|0!>]
          to = terraform_data.@a
        }
        --- @m/main.tf
        variable n {}
        resource terraform_data a { count = var.n })",
     .is_structural = true},
    {.name = "ambiguous moves",
     .pattern = R"(
        module @m { source = "./@m" }
        moved {
          from = module.@m.terraform_data.<!a|b!>
          to = module.@m.terraform_data.d
        }
        --- @m/main.tf
        resource terraform_data c {}
        moved {
          from = terraform_data.b
          to = terraform_data.c
        })",
     .is_structural = true},
    {.name = "chain of moves",
     .pattern = R"(
        resource terraform_data @d { <<|count = COUNT>> }
        moved {
          from = terraform_data.@a
          to = terraform_data.@b
        }
        moved {
          from = terraform_data.@b
          to = terraform_data.@c
        }
        moved {
          from = terraform_data.@c
          to = terraform_data.<!@d|@a|@b!>
        })",
     .is_structural = true},

    // Imports and override files.
    {.name = "import of a missing instance",
     .pattern = R"(
        resource terraform_data @a { for_each = EACH }
        import {
          for_each = toset(COUNT <!>|<=!> 3 ? ["z"] : [])
          to = terraform_data.@a[each.key]
          id = "old"
        })",
     .needs_root = true,
     .is_structural = true},
    {.name = "id of an import",
     .pattern = R"(
        locals { @ids = { for k in KEYS : k => "old" } }
        resource terraform_data @a {}
        import {
          for_each = <!{}|{ z = 1 }!>
          to = terraform_data.@a
          id = local.@ids[each.key]
        })",
     .needs_root = true},
    {.name = "repeated import",
     .pattern = R"(
        resource terraform_data @a { count = 2 }
        import {
          for_each = []
          to = terraform_data.@a[0]
          id = "old"
        }
        import {
          for_each = []
          to = terraform_data.@a[<!1|0!>]
          id = "other"
        })",
     .needs_root = true,
     .is_structural = true},
    {.name = "argument of an imported object",
     .pattern = R"(
        resource terraform_data @a { input = { k = 1 } }
        import {
          to = terraform_data.@a
          id = "old"
        }
        output @o { value = terraform_data.@a.input.<!k|other!> })",
     .needs_root = true},
    {.name = "overridden instances",
     .pattern = R"(
        locals { @keys = [] }
        resource terraform_data @a { count = <<0|4>> }
        output @o { value = terraform_data.@a[<!0|3!>].id }
        --- <<|@>>override.tf
        locals { @keys = KEYS }
        resource terraform_data @a { count = COUNT })",
     .keys = "local.@keys",
     .is_structural = true},
    {.name = "overridden call",
     .pattern = R"(
        module @m {
          source = "./@m"
          <!n|other|unknown!> = 0
        }
        --- override.tf
        module @m { <<n|other>> = COUNT }
        --- @m/main.tf
        variable n {}
        variable other { default = 0 }
        resource terraform_data a { <<count|input>> = var.n + var.other }
        --- @m/override.tf
        variable other { default = 1 })",
     .is_structural = true},

    // Provider configurations.
    {.name = "inherited provider",
     .pattern = R"(
        module @m { source = "./@m" }
        --- @m/main.tf
        terraform {
          required_providers { own = { source = "terraform.io/builtin/terraform" } }
        }
        <<|provider own {}>>
        provider own { alias = "b" }
        module inner {
          source = "./inner"
          <<||providers = { terraform = own.b }>>
        }
        --- @m/inner/main.tf
        terraform {
          required_providers { terraform = { source = "terraform.io/builtin/terraform" } }
        }
        <<|provider terraform {}>>
        resource terraform_data a { <!|provider = terraform.b!> })",
     .needs_root = true,
     .is_structural = true},
    {.name = "provider with for_each",
     .pattern = R"(
        module @m { source = "./@m" }
        --- @m/main.tf
        <<|provider terraform {}>>
        provider terraform {
          alias    = "by"
          for_each = { a = 1 }
        }
        resource terraform_data a { provider = <!terraform.by["a"]|terraform.by|terraform.other["a"]!> }
        resource terraform_data b {})",
     .needs_root = true,
     .is_structural = true,
     .needs_opentofu = true},
};

}  // namespace laws_modules_tests
