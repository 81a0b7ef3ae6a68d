// SPDX-License-Identifier: BSL-1.0
#include "support/answers.hpp"
#include "support/scratch_directory.hpp"
#include "support/written.hpp"
#include <tfpp/impl/load/schema/module_schemas.hpp>
#include <tfpp/project.hpp>
#include <tfpp/refactor.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

namespace refactor_move_finder_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::Files;
using tfpp_test::says;
using tfpp_test::ScratchDirectory;

std::string thing(const std::string& name, const std::string& trigger,
                  const std::string& more = "") {
  return R"(resource "terraform_data" ")" + name + "\" {\n  triggers_replace = " + trigger +
         "\n  " + more + "\n}\n";
}
std::string call(const std::string& name, const std::string& source, const std::string& more = "") {
  return "module \"" + name + "\" {\n  source = \"" + source + "\"\n  " + more + "\n}\n";
}
std::string moved(const std::string& from, const std::string& to) {
  return "moved {\n  from = " + from + "\n  to = " + to + "\n}\n";
}

/// Removes the resource type, to keep the expected texts short.
std::string brief(std::string text) {
  const std::string_view type = "terraform_data.";
  for (std::size_t at = 0; (at = text.find(type, at)) != std::string::npos;)
    text.erase(at, type.size());
  return text;
}

struct Versions {
  Versions(const Files& old_files, const Files& new_files) {
    before.write(old_files);
    after.write(new_files);
  }
  [[nodiscard]] std::string moves() const {
    return brief(suggest_moves(before.path(), after.path()).text());
  }
  /// Returns the message of the guard if it fails.
  [[nodiscard]] std::string complaint(const Selector& selector = resources()) const {
    const Verdict verdict = keeps_addresses(before.path(), after.path(), selector);
    return verdict.passed() ? "" : brief(verdict.message());
  }
  ScratchDirectory before{};
  ScratchDirectory after{};
};
Versions roots(const std::string& before, const std::string& after) {
  return {{{"main.tf", before}}, {{"main.tf", after}}};
}

/// A project that is saved again and again.
struct History {
  /// Returns the report for the root.
  std::string save(const Files& files) const {
    Root root("app");
    for (const auto& [path, text] : files) root.file(path, text);
    SaveReport report = tfpp_test::save_with_answers(Project().add(root), out.path());
    BOOST_TEST(Project().add(root).is_current(out.path(), tfpp_test::accepting_all()));
    return brief(report.moves["app"].text());
  }
  [[nodiscard]] std::string recorded() const {
    std::string text;
    const Loaded file = load_file(out.path() / "app/moved.tf.json");
    for (const BlockView& block : file->blocks())
      text.append(detail::text_in(block.get("from")))
          .append(" > ")
          .append(detail::text_in(block.get("to")))
          .append("; ");
    return brief(text);
  }
  ScratchDirectory out{};
};

BOOST_AUTO_TEST_SUITE(refactor_move_finder)

BOOST_AUTO_TEST_CASE(a_document_shares_the_variable_files_and_modules_of_a_directory) {
  const auto config = [](std::string_view name) {
    return Document().add(Variable("env").default_("dev"), Module(name).source("./m"),
                          Resource("terraform_data", name).set("input", var("env")));
  };
  const ScratchDirectory folder;
  folder.write({{"a.auto.tfvars", "env = \"prod\""}, {"m/main.tf", thing("x", "1")}});
  config("old").save(folder.path() / "main.tf.json");
  BOOST_TEST(says(brief(suggest_moves(folder.path(), config("new")).text()),
                  {"module.old -> module.new", "old -> new"}));
  BOOST_TEST(suggest_moves(config("new"), folder.path()).moves.size() == 2U);
}

BOOST_AUTO_TEST_CASE(variable_files_on_one_side_count_for_both_only_with_a_warning) {
  const std::string env = "variable \"env\" { default = 1 }\n";
  const Versions renamed(
      {{"main.tf", env + thing("a", "var.env")}, {"terraform.tfvars", "env = 2"}},
      {{"main.tf", env + thing("b", "var.env")}});
  BOOST_TEST(says(renamed.moves(), {"a -> b", "has no variable files"}));
  const std::string counted = env + thing("a", "1", "count = var.env");
  const Versions shrunk({{"main.tf", counted}, {"terraform.tfvars", "env = 2"}},
                        {{"main.tf", counted}});
  BOOST_TEST(says(shrunk.moves(), {"a[1] would be destroyed"}));
  BOOST_TEST(shrunk.complaint().starts_with("a[1] would be destroyed\ncannot tell whether a[0]"));
}

BOOST_AUTO_TEST_CASE(providers_are_followed_through_module_calls) {
  const std::string west = "provider \"terraform\" { alias = \"west\" }\n";
  const Versions versions(
      {{"main.tf", west + thing("home", "1") + thing("west", "1", "provider = terraform.west")}},
      {{"main.tf", west + call("m", "./m", "providers = { terraform = terraform.west }")},
       {"m/main.tf", call("n", "../n")},
       {"n/main.tf", thing("this", "1", "provider = terraform")}});
  BOOST_TEST(versions.moves() ==
             "west -> module.m.module.n.this (same content)\n"
             "home would be destroyed: its address is no longer declared\n");
}

BOOST_AUTO_TEST_CASE(attributes_are_read_from_outputs_that_are_whole_resources) {
  const std::string each = "for_each = toset([\"a\"])";
  const auto users = [&](const std::string& suffix, const std::string& all) {
    return thing("one" + suffix, "\"x-${" + all + "[\"a\"].id}\"") +
           thing("each" + suffix, all + "[each.key].output.x", each) +
           thing("loop" + suffix, "[for lb in " + all + " : lb.id]") +
           thing("tried" + suffix, "try(" + all + "[lower(\"A\")].input, 0)");
  };
  const Versions versions(
      {{"main.tf", thing("lb", "1", each) + users("", "terraform_data.lb")}},
      {{"main.tf", call("m", "./m") + users("2", "module.m.lb")},
       {"m/main.tf", thing("this", "1", each) + "output \"lb\" { value = terraform_data.this }"}});
  BOOST_TEST(says(versions.moves(), {"lb -> module.m.this", "one -> one2", "each -> each2",
                                     "loop -> loop2", "tried -> tried2"}));
}

BOOST_AUTO_TEST_CASE(moves_fit_the_moves_of_a_module) {
  const std::string inner =
      thing("this", "1", "count = 1") + moved("terraform_data.this", "terraform_data.this[0]");
  const Files old_files{{"main.tf", call("foo", "./m")}, {"m/main.tf", thing("this", "1")}};
  const std::string counted = call("foo", "./m", "count = 1");
  BOOST_TEST(Versions(old_files, {{"main.tf", counted}, {"m/main.tf", inner}}).moves() ==
             "module.foo -> module.foo[0] (same content)\n");
  BOOST_TEST(Versions({{"main.tf", thing("a", "1")}},
                      {{"main.tf", call("foo", "./m")}, {"m/main.tf", inner}})
                 .moves() == "a -> module.foo.this (same content)\n");
  const std::string clash =
      moved("module.foo.terraform_data.this", "module.foo[0].terraform_data.this[0]");
  BOOST_TEST(
      says(Versions(old_files, {{"main.tf", counted + clash}, {"m/main.tf", inner}}).complaint(),
           {"Terraform rejects"}));
}

BOOST_AUTO_TEST_CASE(a_move_that_names_a_resource_turns_off_its_implied_move) {
  const std::string pair = thing("a", "count.index", "count = 2");
  BOOST_TEST(roots(thing("a", "0"), pair).complaint() == "");
  BOOST_TEST(roots(thing("a", "0") + thing("b", "1"), pair).moves() ==
             "a -> a[0] (same object)\nb -> a[1] (same content)\n");
  BOOST_TEST(
      says(roots(thing("b", "0"), pair + moved("terraform_data.b", "terraform_data.a")).complaint(),
           {"b would be destroyed: it is moved to a, which is not declared"}));
}

/// A root that calls `./m`, which has renamed its call of `../n`. `inner` is the text of `../n`.
Files nested(const std::string& root, const std::string& inner) {
  return {{"main.tf", root},
          {"m/main.tf", call("in", "../n") + moved("module.old", "module.in")},
          {"n/main.tf", inner}};
}

BOOST_AUTO_TEST_CASE(an_implied_move_can_close_a_cycle) {
  const std::string root = call("m", "./m");
  const std::string by_hand = call("m", "./m", "count = 1") + moved("module.m", "module.m[0]");
  const std::string single = thing("a", "1");
  const std::string counted = thing("a", "1", "count = 1");
  const std::string single_data = single + "data x_y a {}";
  const std::string counted_data = single + "data x_y a { count = 1 }";
  for (const auto& [was, is] : {std::pair(single, counted), std::pair(counted, single),
                                std::pair(single_data, counted_data)}) {
    const Versions both(nested(root, was), nested(by_hand, is));
    BOOST_TEST(says(both.complaint(), {"module.m: Terraform rejects", "write a moved block"}));
    BOOST_TEST(says(both.moves(), {"Terraform rejects its move to module.m[0]"}));
    BOOST_TEST(Versions(nested(root, was), nested(by_hand, was)).complaint() == "");
  }
  const std::string advised = counted + moved("terraform_data.a", "terraform_data.a[0]");
  BOOST_TEST(Versions(nested(root, single), nested(by_hand, advised)).complaint() == "");
}

BOOST_AUTO_TEST_CASE(the_keys_of_a_variable_file_can_close_a_cycle) {
  const std::string root = "variable keys {}\n" + call("m", "./m", "for_each = toset(var.keys)");
  Files before = nested(root, thing("a", "1"));
  Files after =
      nested(root + moved(R"(module.m["x"])", R"(module.m["y"])"), thing("a", "1", "count = 1"));
  before["prod.tfvars"] = R"(keys = ["x"])";
  after["prod.tfvars"] = R"(keys = ["y"])";
  BOOST_TEST(says(Versions(before, after).complaint(), {"with prod.tfvars", "forms a cycle"}));
}

BOOST_AUTO_TEST_CASE(a_proposed_move_is_narrow_enough_to_avoid_a_cycle) {
  const Files first = nested(call("m", "./m"), thing("a", "1"));
  const Files second = nested(call("m", "./m", "count = 1"), thing("a", "1"));
  const Files third = nested(call("m", "./m", "count = 1"), thing("a", "1", "count = 1"));
  BOOST_TEST(Versions(first, third).moves() ==
             "module.m.module.in.a -> module.m[0].module.in.a[0] (same content)\n");
  BOOST_TEST(Versions(third, first).moves() ==
             "module.m[0].module.in.a[0] -> module.m.module.in.a (same content)\n");
  const History history;
  for (const Files& version : {first, second}) history.save(version);
  BOOST_TEST(history.recorded() == "module.m > module.m[0]; ");
  history.save(third);
  BOOST_TEST(history.recorded() ==
             "module.m.module.in.a > module.m[0].module.in.a; "
             "module.m[0].module.in.a > module.m[0].module.in.a[0]; ");
}

BOOST_AUTO_TEST_CASE(an_address_that_passes_to_another_object_is_not_kept) {
  const Versions reused = roots(thing("db", "1"), thing("db_old", "1") + thing("db", "2"));
  BOOST_TEST(says(reused.complaint(), {"db would be destroyed", "moved to db_old"}));
  BOOST_TEST(says(reused.moves(), {"db is not moved to db_old", "db would be destroyed"}));
  const auto two = [](const std::string& a, const std::string& b) {
    return thing("a", "0", "input = " + a) + thing("b", "0", "input = " + b);
  };
  BOOST_TEST(says(roots(two("1", "2"), two("2", "1")).complaint(), {"a would be", "b would be"}));
  BOOST_TEST(roots(two("1", "2"), two("3", "4")).complaint() == "");
}

BOOST_AUTO_TEST_CASE(a_block_without_instances_holds_no_object) {
  const std::string other = thing("z", "9");
  BOOST_TEST(roots(thing("a", "1", "count = 1"), thing("a", "1", "count = 0")).complaint() ==
             "a[0] would be destroyed");
  BOOST_TEST(roots(other + thing("a", "1", "count = 0"), other).complaint() == "");
  BOOST_TEST(roots(thing("a", "1", "count = 0"), thing("b", "1", "count = 0")).moves() ==
             "a -> b (same content)\n");
}

BOOST_AUTO_TEST_CASE(unknown_instances_fail_the_guard_if_they_may_have_changed) {
  const std::string base = "variable \"v\" {}\n" + thing("z", "9", "count = 2");
  for (const std::string repetition :
       {"count = length(var.v)", "count = var.v == \"x\" ? 0 : 1", "for_each = var.v",
        "for_each = try(toset(var.v), [])", "count = can(var.v.x) ? 1 : 0",
        "count = terraform_data.z[0].output != null ? 1 : 0",
        "for_each = { for k in [\"a\"] : k => k if k != var.v }"}) {
    BOOST_TEST_INFO_SCOPE(repetition);
    const std::string unknown = base + thing("a", "1", repetition);
    const Versions versions = roots(base + thing("a", "1", "count = 1"), unknown);
    BOOST_TEST(says(versions.complaint(), {"cannot tell whether a[0] is kept"}));
    BOOST_TEST(says(versions.moves(), {"a[0] cannot be compared"}));
    BOOST_TEST(versions.complaint(resources("terraform_data.z")) == "");
    BOOST_TEST(roots(unknown, unknown).complaint() == "");
    BOOST_TEST(roots(unknown, unknown).moves() == "");
    BOOST_TEST(roots(unknown, base + thing("b", "1", repetition)).moves() ==
               "a -> b (same content)\n");
  }
}

BOOST_AUTO_TEST_CASE(instances_stay_unknown_behind_a_typed_variable) {
  for (const std::string argument : {"n = length(var.v)", "s = [var.v == 1 ? \"a\" : \"b\"]"}) {
    const Files files{{"main.tf", "variable \"v\" {}\n" + call("m", "./m", argument)},
                      {"m/main.tf",
                       "variable \"n\" {\n type = number\n default = 1\n}\n"
                       "variable \"s\" {\n type = set(string)\n default = []\n}\n" +
                           thing("a", "1", "count = var.n") + thing("b", "2", "for_each = var.s")}};
    Files changed = files;
    changed["main.tf"].insert(changed["main.tf"].rfind("var.v") + 5, ".part");
    BOOST_TEST(Versions(files, files).complaint() == "");
    BOOST_TEST(says(Versions(files, changed).complaint(), {"[*] is kept"}));
  }
}

BOOST_AUTO_TEST_CASE(the_instances_of_other_resources_are_known) {
  const std::string base = thing("y", "8", "for_each = { a = 1 }") + thing("z", "9", "count = 2");
  for (const std::string repetition :
       {"count = length(terraform_data.z)", "count = length(terraform_data.z[*].id)",
        "for_each = terraform_data.y", "for_each = toset(keys(terraform_data.y))",
        "for_each = { for k, v in terraform_data.y : k => v.id }"}) {
    const std::string text = base + thing("a", "1", repetition);
    BOOST_TEST(roots(text, text).complaint() == "", repetition);
  }
}

BOOST_AUTO_TEST_CASE(what_was_not_read_fails_the_guard) {
  const std::string kept = thing("a", "1");
  for (const std::string source : {"./missing", "./broken", "acme/db/aws"}) {
    const Files files{{"main.tf", kept + call("db", source)}, {"broken/main.tf", "resource {"}};
    BOOST_TEST(says(Versions(files, files).complaint(), {"cannot tell what module.db holds"}));
    BOOST_TEST(
        says(Versions(files, {{"main.tf", kept}}).moves(), {"module.db would be destroyed"}));
  }
  const auto remote = [](const std::string& version) {
    return call("db", "acme/db/aws", "version = \"" + version + '"');
  };
  BOOST_TEST(roots(remote("1.0.0"), remote("1.0.0")).complaint(modules()) == "");
  BOOST_TEST(roots(remote("1.0.0"), remote("1.0.0")).moves() == "");
  BOOST_TEST(
      says(roots(remote("1.0.0"), remote("2.0.0")).moves(), {"module.db cannot be compared"}));
}

BOOST_AUTO_TEST_CASE(tofu_files_are_read_or_named) {
  const std::string root = thing("a", "1") + call("m", "./m");
  const Versions versions({{"main.tf", root}, {"m/db.tofu", thing("db", "2")}},
                          {{"main.tf", root}, {"m/db.tofu", ""}});
  BOOST_TEST(says(versions.complaint(), {"db.tofu in module.m"}));
  BOOST_TEST(says(versions.moves(), {"db.tofu in module.m cannot be compared"}));
  const LoadOptions tofu{.target = Target{Product::opentofu, {1, 9}}};
  BOOST_TEST(keeps_addresses(load_directory(versions.before.path(), tofu),
                             load_directory(versions.after.path(), tofu))
                 .message() == "module.m.terraform_data.db would be destroyed");
}

BOOST_AUTO_TEST_CASE(saving_sees_the_files_that_users_keep_in_a_root) {
  const History history;
  history.out.write({{"app/terraform.tfvars.json", R"({"env": "prod"})"},
                     {"app/own.tf", "variable \"env\" {}\n" + thing("own", "1")},
                     {"shared/main.tf", thing("x", "2")}});
  history.save({{"main.tf", thing("a", "var.env") + call("m", "../shared")}});
  BOOST_TEST(history.save({{"main.tf", thing("b", "var.env") + call("n", "../shared")}}) ==
             "a -> b (same content)\nmodule.m -> module.n (same content)\n");
  BOOST_TEST(says(history.save({{"main.tf", call("n", "../shared")}}), {"b would be destroyed"}));
}

BOOST_AUTO_TEST_CASE(a_recorded_move_is_narrowed_when_its_module_name_is_used_again) {
  const History history;
  const auto save = [&](const std::string& root) {
    return history.save({{"main.tf", root},
                         {"m/main.tf", thing("a", "1") + thing("b", "2")},
                         {"n/main.tf", thing("other", "3")}});
  };
  save(call("foo", "./m"));
  BOOST_TEST(save(call("bar", "./m")) == "module.foo -> module.bar (same content)\n");
  BOOST_TEST(save(call("bar", "./m") + call("foo", "./n")) == "");
  BOOST_TEST(history.recorded() == "module.foo.a > module.bar.a; module.foo.b > module.bar.b; ");
}

BOOST_AUTO_TEST_CASE(a_recorded_move_that_cannot_stay_is_reported) {
  const History history;
  history.save({{"main.tf", thing("a", "1")}});
  history.save({{"main.tf", thing("b", "1")}});
  history.save({{"main.tf", thing("c", "1")}});
  BOOST_TEST(says(history.save({{"main.tf", thing("c", "1") + thing("b", "2")}}),
                  {"b is not moved to c", "declared again"}));
  BOOST_TEST(history.recorded() == "a > c; ");
}

BOOST_AUTO_TEST_CASE(
    an_object_that_an_older_state_has_in_the_way_is_reported_with_the_blocked_one) {
  const History history;
  const std::string by_hand = moved("terraform_data.a", "terraform_data.b");
  const auto counted = [](const std::string& name, const std::string& trigger) {
    return thing(name, trigger, "count = 1");
  };
  const std::string keyed = "for_each = { k = 1 }";
  history.save({{"main.tf", counted("a", "1") + counted("x", "2")}});
  history.save({{"main.tf", by_hand + counted("c", "1") + counted("x", "2")}});
  history.save({{"main.tf", by_hand + counted("c", "1") + thing("x", "2", keyed)}});
  BOOST_TEST(says(history.save({{"main.tf", by_hand + counted("x", "1") + thing("y", "2", keyed)}}),
                  {"c[0] is not moved", "x[0] is not moved", "a[0] is not moved"}));
}

BOOST_AUTO_TEST_CASE(the_files_of_an_earlier_save_do_not_count_as_the_users) {
  const History history;
  history.save({{"old.tf", thing("a", "1")}});
  const Project next = Project().add(Root("app").file("new.tf", thing("b", "1")));
  BOOST_TEST(says(next.save(history.out.path() / "app/../", tfpp_test::accepting_all()).text(),
                  {"terraform_data.a -> terraform_data.b"}));
}

BOOST_AUTO_TEST_CASE(implied_moves_are_recorded_for_older_states) {
  const History history;
  history.save({{"main.tf", thing("a", "1")}});
  history.save({{"main.tf", thing("a", "1", "count = 1")}});
  history.save({{"main.tf", thing("b", "1", "count = 1")}});
  BOOST_TEST(history.recorded() == "a > a[0]; a > b; ");
}

BOOST_AUTO_TEST_CASE(the_moves_of_a_root_outlive_its_files) {
  const History history;
  history.save({{"main.tf", thing("a", "1")}});
  history.save({{"main.tf", thing("b", "1")}});
  BOOST_TEST(says(Project().save(history.out.path(), tfpp_test::accepting_all()).text(),
                  {"no longer in the project"}));
  history.save({{"main.tf", thing("b", "1")}});
  BOOST_TEST(history.recorded() == "a > b; ");
}

BOOST_AUTO_TEST_CASE(a_new_automatic_value_may_replace_one_from_the_environment) {
  const tfpp_test::ScratchDirectory folder;
  const std::string text = "variable n {}\nresource terraform_data a { count = var.n }";
  folder.write({{"a/main.tf", text}, {"b/main.tf", text}, {"b/z.auto.tfvars", "n = 1"}});
  const LoadedDirectory without = load_directory(folder.path() / "a");
  const LoadedDirectory with_value = load_directory(folder.path() / "b");
  BOOST_TEST(testing::keeps_addresses(without, with_value).undecided());
  BOOST_TEST(testing::keeps_addresses(with_value, without).undecided());
  BOOST_TEST(suggest_moves(without, with_value).unknown.size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_pinned_and_unchanged_module_leaves_the_verdict_to_the_rest) {
  const std::string kept = thing("a", "1");
  const std::string exact = call("db", "acme/db/aws", "version = \"1.2.3\"");
  const auto git = [](const std::string& ref) {
    return call("db", "git::https://example.test/db.git?ref=" + ref);
  };
  for (const std::string& pinned :
       {exact, git("v1.2"), git("tags/db-10.20.3"), git("0a1b2c3d&depth=1")}) {
    const Loaded both = load(kept + pinned, {.name = "main.tf"});
    const Verdict verdict = keeps_addresses(*both, *both);
    BOOST_TEST(verdict);
    BOOST_TEST(says(verdict.message(), {"pinned and unchanged: module.db"}));
    BOOST_TEST(says(roots(kept + pinned, pinned).complaint(), {"would be destroyed"}));
    BOOST_TEST(says(roots(pinned, pinned).complaint(), {"nothing outside it", "modules(\"db\")"}));
  }
  for (const std::string& open : {git("main"), git("release-1.2"), git("1.2.x"),
                                  call("db", "acme/db/aws", "version = \"~> 1.2\"")})
    BOOST_TEST(says(roots(kept + open, kept + open).complaint(), {"what module.db holds"}));
  for (const std::string& changed :
       {call("db", "acme/db/aws", "version = \"1.2.4\""),
        call("db", "acme/db/aws", "version = \"1.2.3\"\nsize = 0"), std::string()})
    BOOST_TEST(roots(kept + exact, kept + changed).complaint() != "");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace refactor_move_finder_tests
