// SPDX-License-Identifier: BSL-1.0
// What a save asks, and which answers it takes.
#include "support/folder_contents.hpp"
#include "support/saved_project.hpp"
#include "support/standard_error.hpp"
#include "support/written.hpp"
#include <tfpp/compare.hpp>
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/variable_values.hpp>

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace question_tests {

using namespace tfpp;
using tfpp_test::answer_to;
using tfpp_test::says;
using Texts = std::vector<std::string>;

Resource database(const std::string& name, int size = 1) {
  return Resource("t_db", name).set("engine", "postgres").set("size", size);
}

template <class... Blocks>
Project prod(const Blocks&... blocks) {
  return Project().add(Root("prod").add(Output("o").value(1), blocks...));
}

Project passwords(const Texts& users) {
  return prod(Resource("random_password", "user").for_each(fn::toset(users)).set("length", 16));
}

Project services(const Texts& names) {
  Project project;
  for (const char* path : {"dev", "prod"}) {
    Root root(path);
    for (const std::string& name : names)
      for (const char* type : {"t_queue", "t_role"})
        for (const char* part : {"", "_dlq", "_alarm"})
          root.add(Resource(type, name + part).set("name", name + part));
    project.add(root);
  }
  return project;
}

struct Folder : tfpp_test::SavedProject {
  [[nodiscard]] int run(const Project& project, std::vector<const char*> arguments) const {
    arguments.insert(arguments.begin(), "generate");
    return save_as_command(Project(project).laid_over(top.path()), {},
                           static_cast<int>(arguments.size()), arguments.data());
  }
};

BOOST_FIXTURE_TEST_SUITE(question, Folder)

BOOST_AUTO_TEST_CASE(a_rename_is_proposed_and_recorded_only_when_accepted) {
  save(prod(database("db")));
  settle(prod(database("orders")),
         {"data and secrets", "prod:t_db.db -> t_db.orders (same content)",
          R"(Moved("t_db.db", "t_db.orders"))", R"(.accepted_moves = {"prod:t_db.db"})"});
  BOOST_TEST(says(moves(), {"t_db.db", "t_db.orders"}));
}

BOOST_AUTO_TEST_CASE(additions_changed_arguments_and_module_versions_need_no_answer) {
  const auto call = [](const char* source, int size) {
    return Module("m").source(source).for_each(var("keys")).set("size", size);
  };
  const Variable keys("keys");
  save(prod(database("db"), keys, call("git::https://example.com/m.git?ref=v1", 1)));
  save(prod(database("db", 2), database("more", 3), keys,
            call("git::https://example.com/m.git?ref=v2", 2)));
  save(prod(database("db", 2).count(1), database("more", 3), keys,
            call("git::https://example.com/m.git?ref=v2", 2)));
  BOOST_TEST(says(asked(prod(database("db", 2).count(1), database("more", 3), keys,
                             call("git::https://example.com/other.git", 2))),
                  {"prod:module.m"}));
}

BOOST_AUTO_TEST_CASE(a_list_that_shifts_under_count_asks) {
  const auto listed = [](const Texts& names) {
    return prod(Locals({{"names", names}}), Resource("t_db", "db")
                                                .count(expr("length(local.names)"))
                                                .set("name", expr("local.names[count.index]")));
  };
  save(listed({"a", "b"}));
  save(listed({"a", "b", "c"}));
  settle(listed({"z", "a", "b", "c"}), {"prod:t_db.db[0]: its address now belongs to another"});
}

BOOST_AUTO_TEST_CASE(a_root_that_keeps_its_state_may_be_renamed) {
  const auto at = [](const char* path, int size) {
    return Project().add(
        Root(path).add(database("db", size)).backend("s3", {{"bucket", "b"}, {"key", "k"}}));
  };
  save(at("old", 1));
  save(at("new", 2));
}

BOOST_AUTO_TEST_CASE(a_changed_trigger_asks) {
  const auto job = [](int version) {
    return prod(Resource("terraform_data", "job").set("triggers_replace", version));
  };
  save(job(1));
  settle(job(2), {"prod:terraform_data.job: its triggers_replace has changed"});
}

BOOST_AUTO_TEST_CASE(only_its_exact_address_gives_up_an_object_that_has_a_move) {
  save(passwords({"leaver", "stayer"}));
  const Project next = passwords({"joiner", "stayer"});
  for (const char* pattern : {"*", "prod", "random_password", "*[*]"})
    BOOST_TEST(says(asked(next, {.accepted_losses = {pattern}}), {"seem to be renamed"}), pattern);
  save(next, {.accepted_moves = {"*"}, .accepted_losses = {R"(random_password.user["leaver"])"}});
  BOOST_TEST(moves() == "");
}

BOOST_AUTO_TEST_CASE(the_move_of_a_whole_block_leaves_a_given_up_instance_behind) {
  const auto named = [](const char* name) { return prod(database(name).for_each(List{"a", "b"})); };
  save(named("old"));
  BOOST_TEST(
      says(asked(named("new"), {.accepted_losses = {"t_db.old"}}), {"t_db.old -> t_db.new"}));
  save(named("new"), {.accepted_moves = {"t_db.old"}, .accepted_losses = {R"(t_db.old["a"])"}});
  BOOST_TEST(says(moves(), {R"(t_db.old[\"b\"])"}));
  BOOST_TEST(!says(moves(), {R"(\"a\")"}));
}

BOOST_AUTO_TEST_CASE(a_star_in_a_quoted_key_is_literal_and_unmatched_entries_are_named) {
  save(passwords({"*", "a", "b"}));
  const ProjectOptions star{.accepted_losses = {R"(random_password.user["*"])", "t_db.typo"}};
  BOOST_TEST(says(asked(passwords({"b"}), star), {R"(user["a"])", "matched nothing: t_db.typo\n"}));
  save(passwords({"a", "b"}), star);
}

BOOST_AUTO_TEST_CASE(a_password_in_a_key_is_not_repeated_in_the_answer) {
  save(passwords({"pg://user:hunter2@host/db", "b"}));
  BOOST_TEST(!says(asked(passwords({"b"})), {"hunter2"}));
  BOOST_TEST(!says(asked(passwords({"b", "c"})), {"hunter2"}));
  settle(passwords({"b"}), {"prod:random_password.user"});
}

BOOST_AUTO_TEST_CASE(objects_that_are_all_alike_follow_the_renames_of_their_relatives) {
  const auto with_passwords = [](const std::map<std::string, int>& ports) {
    Document all;
    for (const auto& [name, port] : ports)
      all.add(Resource("t_service", name).set("port", port),
              Resource("random_password", name + "_password").set("length", 16));
    return Project().add(Root("dev").add(all), Root("prod").add(all));
  };
  save(with_passwords(
      {{"adservice", 1}, {"cartservice", 2}, {"grafana", 3}, {"kafka", 4}, {"loki", 5}}));
  settle(with_passwords({{"ad", 1}, {"cart", 2}}),
         {"adservice_password -> random_password.ad_password",
          "cartservice_password -> random_password.cart_password"});
  BOOST_TEST(!says(moves(), {"grafana"}));
}

BOOST_AUTO_TEST_CASE(an_earlier_version_that_does_not_load_hides_no_loss) {
  top.write({{"prod/x_override.tf", "resource t_db db { size = 2 }"}});
  save(prod(database("db"), Resource("t_queue", "q")));
  top.write({{"prod/x_override.tf", "resource t_db orders { size = 2 }"}});
  settle(prod(database("orders")), {"prod:t_db.db", "prod:t_queue.q"});
}

BOOST_AUTO_TEST_CASE(a_root_with_errors_is_asked_about_only_if_its_own_files_change) {
  const auto version = [](int count, int size) {
    return Project().add(
        Root("prod").add(Variable("n"), database("db").count(var("n"))).values({{"n", count}}),
        Root("dev").add(database("db", size)).file("notes.txt", std::to_string(size)));
  };
  save(version(3, 1));
  top.write({{"prod/hand.tf", "locals {"}});
  save(version(3, 2));
  BOOST_TEST(says(asked(version(1, 2)), {"prod: it has errors", "hand.tf:1"}));
}

BOOST_AUTO_TEST_CASE(a_trigger_that_is_partly_unknown_asks_if_the_rest_changes) {
  const auto job = [](const std::string& trigger, const char* script, int size) {
    return Project().add(
        Root("prod")
            .file("a.sh", script)
            .add(Variable("v"), database("db", size),
                 Resource("terraform_data", "job").set("triggers_replace", expr(trigger))));
  };
  for (const std::string part : {"t_db.db.id", "var.v"}) {
    const Folder own;
    own.save(job('[' + part + ", 1]", "", 1));
    own.save(job('[' + part + ", 1]", "", 2));
    BOOST_TEST(says(own.asked(job('[' + part + ", 2]", "", 2)), {"prod:terraform_data.job"}));
  }
  save(job(R"(filesha256("a.sh"))", "one", 1));
  settle(job(R"(filesha256("a.sh"))", "two", 1), {"prod:terraform_data.job"});
}

BOOST_AUTO_TEST_CASE(a_remote_module_whose_outputs_decide_instances_may_be_upgraded) {
  const auto at = [](const char* version) {
    return prod(Module("m").source("a/b/aws").version(version),
                database("db").count(expr("length(module.m.ids)")));
  };
  save(at("1.0.0"));
  BOOST_TEST(says(at("1.1.0").save(top.path()).text(), {"t_db.db[*] cannot be compared"}));
}

BOOST_AUTO_TEST_CASE(a_move_names_the_arguments_that_change_too) {
  const auto queue = [](const char* name) { return Resource("t_queue", name).set("name", name); };
  const std::string_view note = "name also changes, which may replace it";
  save(prod(queue("mailer")));
  BOOST_TEST(says(asked(prod(queue("notify"))), {"t_queue.mailer -> t_queue.notify", note}));
  const Project moved = prod(queue("notify"), Moved("t_queue.mailer", "t_queue.notify"));
  BOOST_TEST(says(moved.save(top.path()).text(), {note}));
  BOOST_TEST(!says(moved.save(top.path()).text(), {note}));
}

BOOST_AUTO_TEST_CASE(diff_and_a_save_name_the_same_partner) {
  const auto server = [](const char* name, const char* image, const char* zone, int size) {
    return Resource("t_vm", name).set("image", image).set("zone", zone).set("size", size);
  };
  const Document before =
      Document().add(server("a", "debian", "north", 1), server("b", "alpine", "south", 1));
  const Document after =
      Document().add(server("c", "alpine", "south", 2), server("d", "debian", "north", 2));
  save(prod(before));
  BOOST_TEST(says(asked(prod(after)), {"t_vm.a -> t_vm.d", "t_vm.b -> t_vm.c"}));
  const std::string report = diff(before, after).text();
  for (const char* pair :
       {"t_vm.d (probably renamed from t_vm.a", "t_vm.c (probably renamed from t_vm.b"})
    BOOST_TEST(says(report, {pair}));
}

BOOST_AUTO_TEST_CASE(instances_that_only_a_deployment_knows_are_asked_about) {
  const Variable names("names");
  save(prod(names, database("db").count(fn::length(names))));
  settle(prod(names, database("db").for_each(fn::toset(names))), {"prod:t_db.db[*]"});
}

BOOST_AUTO_TEST_CASE(a_key_that_leaves_a_variable_file_is_asked_about) {
  const auto with = [](const Texts& keys) {
    return Project().add(Root("prod")
                             .add(Variable("keys"), database("db").for_each(fn::toset(var("keys"))))
                             .file("prod.tfvars", VariableValues().set("keys", keys)));
  };
  save(with({"a", "b"}));
  save(with({"a", "b", "c"}));
  settle(with({"a", "c"}), {R"(prod:t_db.db["b"])"});
}

BOOST_AUTO_TEST_CASE(a_hand_written_resource_that_reads_a_generated_value_is_protected) {
  top.write({{"prod/hand.tf", "resource t_user u { for_each = toset(local.users) }"}});
  save(prod(Locals({{"users", List{"a", "b"}}})));
  settle(prod(Locals({{"users", List{"a"}}})), {R"(prod:t_user.u["b"])"});
}

BOOST_AUTO_TEST_CASE(a_state_that_would_be_left_behind_is_asked_about) {
  const auto at = [](const char* path) {
    return Project().add(Root("prod").add(database("db")).backend("local", {{"path", path}}));
  };
  save(at("one.tfstate"));
  settle(at("two.tfstate"), {"prod:state", "left behind"});
  settle(Project().add(Root("other").add(Output("o").value(1))),
         {"prod/main.tf.json", R"(.accepted_losses = {"prod"})"});
}

BOOST_AUTO_TEST_CASE(six_removed_services_fit_on_a_screen_and_the_answer_covers_no_other) {
  save(services({"api", "api_v2", "auth", "billing", "mail", "quota", "search", "web"}));
  const std::string question = asked(services({"api_v2", "web"}));
  BOOST_TEST(std::ranges::count(question, '\n') < 20, question);
  BOOST_TEST(question.size() < 2000U, question);
  for (const char* kept : {"api_v2", "web"}) {
    const std::string rest = asked(services({kept}), answer_to(question));
    BOOST_TEST(says(rest, {kept[0] == 'w' ? "api_v2" : "web"}));
  }
  save(services({"api_v2", "web"}), answer_to(question));
}

BOOST_AUTO_TEST_CASE(the_moves_of_a_renamed_service_share_a_line) {
  save(services({"mail", "web"}));
  settle(services({"notify", "web"}), {"mail -> notify in 12 addresses", "name also changes"});
}

BOOST_AUTO_TEST_CASE(the_two_flags_settle_a_change_that_has_a_move_and_a_loss) {
  save(prod(database("db"), Resource("t_queue", "q")));
  const Project next = prod(database("orders"));
  BOOST_TEST(run(next, {"--accept-loss"}) == 2);
  BOOST_TEST(run(next, {"--accept-moves"}) == 1);
  BOOST_TEST(run(next, {"--accept-losses"}) == 1);
  BOOST_TEST(run(next, {"--accept-moves", "t_vm.*", "--accept-losses"}) == 1);
  BOOST_TEST(run(next, {"--accept-moves", "--accept-losses", "t_vm.a", "prod:t_queue.*"}) == 0);
  BOOST_TEST(says(moves(), {"t_db.orders"}));
}

BOOST_AUTO_TEST_CASE(an_unchanged_block_is_compared_if_anything_that_it_reads_has_changed) {
  const auto version = [](const Texts& keys, std::size_t way) {
    const Texts all{"a", "b"};
    const auto at = [&](std::size_t own) { return Value(way == own ? keys : all); };
    const LocalModule module = LocalModule("m").add(Output("keys").value(at(0)));
    const Root other = Root("other").add(Output("keys").value(at(1)));
    Root root("prod");
    const Expr sources[] = {expr("module.m.keys"),
                            root.read(other).attr("keys"),
                            expr("local.outer"),
                            expr("var.by_default"),
                            expr("var.by_file"),
                            expr(R"(jsondecode(file("keys.json")))"),
                            expr("terraform_data.source.input")};
    root.add(Module("m").source("../m"), Locals({{"outer", expr("local.inner")}, {"inner", at(2)}}),
             Variable("by_default").default_(way == 3 ? keys : all), Variable("by_file"),
             Resource("terraform_data", "source").set("input", at(6)),
             database("db").for_each(fn::toset(sources[way])));
    root.values({{"by_file", at(4)}});
    root.file("keys.json", way == 5 && keys != all ? R"(["a"])" : R"(["a", "b"])");
    return Project().add(module, other, root);
  };
  for (std::size_t way = 0; way < 7; ++way) {
    const Folder own;
    own.save(version({"a", "b"}, way));
    BOOST_TEST(says(own.asked(version({"a"}, way)), {"prod:t_db.db"}), "way " << way);
  }
}

BOOST_AUTO_TEST_CASE(a_save_that_compares_only_changes_records_what_a_first_save_does) {
  const auto digests_in = [](const Folder& folder) {
    const std::string text = tfpp_test::files_in(folder.top.path()).at(".tfpp-manifest.json");
    const std::size_t start = text.find("\"blocks\"");
    return text.substr(start, text.find("\"states\"") - start);
  };
  const Project last = prod(database("same"), database("grows").count(3), database("added"));
  save(prod(database("same"), database("grows").count(2), Resource("t_queue", "gone")));
  save(last, {.accepted_losses = {"t_queue.gone"}});
  const Folder fresh;
  fresh.save(last);
  BOOST_TEST(digests_in(*this) == digests_in(fresh));
}

BOOST_AUTO_TEST_CASE(a_move_has_one_answer_for_a_rename_and_one_for_different_objects) {
  Texts many;
  for (int i = 0; i < 40; ++i) many.push_back("k" + std::to_string(i));
  const auto named = [&](const char* name) { return prod(database(name).for_each(many)); };
  save(named("old"));
  const std::string question = asked(named("new"));
  BOOST_TEST(
      says(question, {"\nIf they are different objects, add", "\nIf they were renamed, add"}));
  BOOST_TEST(!says(question, {"accept all"}));
  save(named("new"), tfpp_test::answer_for_different_objects(question));
  BOOST_TEST(moves() == "");
}

BOOST_AUTO_TEST_CASE(a_question_on_the_command_line_has_no_cpp) {
  const auto job = [](const char* name, int version) {
    return Resource("terraform_data", name).set("triggers_replace", version);
  };
  const auto more = Document().add(Output("more").value(1));
  save(Project().add(
      Root("prod").add(database("db"), job("a", 1), Resource("t_queue", "q")).file("more.tf", more),
      Root("dev").add(more)));
  const Project next = Project().add(Root("prod").add(database("orders"), job("b", 2)),
                                     Root("dev").add(more, Resource("t_queue", "q")));
  const std::string question = tfpp_test::printed_by([&] { BOOST_TEST(run(next, {}) == 1); });
  BOOST_TEST(
      says(question, {"t_db.db -> t_db.orders", "renamed to terraform_data.b", "a removed block",
                      "prod/more.tf", "If they were renamed, run:\n  generate --accept-moves"}));
  for (const char* cpp : {"Moved(", "Removed(", "hand_back", ".accepted_"}) {
    BOOST_TEST(!says(question, {cpp}), question);
    BOOST_TEST(says(asked(next), {cpp}));
  }
}

BOOST_AUTO_TEST_CASE(an_object_that_moves_to_an_optional_instance_is_listed_once_and_moved) {
  const LocalModule module = LocalModule("db").add(database("db"));
  const Variable on = Variable("on").default_(true);
  const Variable names = Variable("names").default_(List{"a"});
  const Expr optional = expr("var.on ? 1 : 0");
  const Module call = Module("db").source("../db");
  const std::vector<std::pair<Project, Project>> changes{
      {prod(on, call).add(module), prod(on, Module(call).count(optional)).add(module)},
      {prod(on, database("db")), prod(on, database("orders").count(optional))},
      {prod(names, database("a")), prod(names, database("all").for_each(fn::toset(names)))}};
  for (const auto& [before, after] : changes) {
    const Folder own;
    own.save(before);
    const std::string question = own.asked(after);
    BOOST_TEST(says(question, {" -> ", "; but other values of the variables"}));
    BOOST_TEST(!says(question, {"would destroy"}), question);
    // Whoever accepts all moves has not seen the doubt.
    BOOST_TEST(own.asked(after, {.accepted_moves = {"*"}}) != "");
    own.save(after, answer_to(question));
    BOOST_TEST(says(own.moves(), {"moved"}), question);
  }
}

BOOST_AUTO_TEST_CASE(an_address_in_both_answers_is_refused) {
  save(prod(database("db")));
  const ProjectOptions both{.accepted_moves = {"t_db.db"}, .accepted_losses = {"prod:t_db.db"}};
  BOOST_TEST(tfpp_test::rejects([&] { prod(database("orders")).save(top.path(), both); },
                                {"prod:t_db.db", "both"}));
}

BOOST_AUTO_TEST_CASE(a_module_call_gains_and_loses_a_count_of_one_without_an_answer) {
  const LocalModule twins = LocalModule("w").add(database("a"), database("b"));
  for (const Module& call : {Module("w").source("../w"), Module("w").source("a/b/aws")}) {
    const Folder own;
    own.save(prod(Module(call).count(1)).add(twins));
    own.save(prod(call).add(twins));
    BOOST_TEST(says(own.moves(), {R"("from": "module.w[0]")", R"("to": "module.w")"}));
    own.save(prod(Module(call).count(1)).add(twins));
    BOOST_TEST(says(own.moves(), {R"("from": "module.w")", R"("to": "module.w[0]")"}));
  }
}

BOOST_AUTO_TEST_CASE(a_written_move_into_a_remote_module_is_only_noted) {
  const Module call = Module("logs").source("acme/bucket/aws").version("4.1.0");
  const Moved moved("t_db.logs", "module.logs.t_db.this[0]");
  save(prod(database("logs")));
  BOOST_TEST(says(prod(call, moved).save(top.path()).text(), {"t_db.logs cannot be compared"}));
  BOOST_TEST(says(asked(prod(call)), {"prod:t_db.logs: its moved block"}));
  const Folder optional;
  optional.save(prod(Variable("n"), database("logs")));
  BOOST_TEST(optional.asked(prod(Variable("n"), Module(call).count(var("n")),
                                 Moved("t_db.logs", "module.logs[0].t_db.this"))) != "");
}

BOOST_AUTO_TEST_CASE(numbered_blocks_that_shift_are_asked_about_and_shared_values_are_not) {
  const auto numbered = [](const Texts& names) {
    Document all;
    for (std::size_t i = 0; i < names.size(); ++i)
      all.add(Resource("t_file", "f_" + std::to_string(i)).set("name", names[i]));
    return prod(all);
  };
  save(numbered({"b", "c"}));
  settle(numbered({"a", "b", "c"}), {"prod:t_file.f_0: its address now", "prod:t_file.f_1"});
  const Folder sizes;
  sizes.save(prod(database("a"), database("b")));
  const Project grown = prod(database("a", 2), database("b"), database("c"));
  BOOST_TEST(grown.save(sizes.top.path()).moves.empty());
}

BOOST_AUTO_TEST_CASE(a_trigger_counts_unless_its_own_changes_are_ignored) {
  const auto job = [](const char* trigger, const char* ignored) {
    return prod(database("a"), database("b", 2),
                Resource("terraform_data", "job")
                    .set("triggers_replace", expr(trigger))
                    .lifecycle(Lifecycle().ignore_changes({ignored})));
  };
  for (const auto& [before, after] : std::map<std::string, std::string>{
           {"1", "2"}, {R"(["v1"])", R"(["v2", t_db.a.id])"}, {"t_db.a.id", "t_db.b.id"}}) {
    const Folder own;
    own.save(job(before.c_str(), "input"));
    BOOST_TEST(says(own.asked(job(after.c_str(), "input")), {"prod:terraform_data.job"}));
    own.save(job(after.c_str(), "triggers_replace"));
  }
}

BOOST_AUTO_TEST_CASE(only_a_dotted_number_before_the_subdirectory_of_a_source_is_a_version) {
  const auto from = [](const std::string& rest) {
    return prod(Module("db").source("git::https://example.com/" + rest));
  };
  save(from("m-1.2.git//pg14?ref=v1"));
  save(from("m-1.10.git//pg14?ref=v2"));
  for (const char* other : {"//pg15", "//mysql5.7", "//mysql8.0"})
    settle(from(std::string("m-1.10.git") + other), {"prod:module.db"});
}

BOOST_AUTO_TEST_CASE(an_object_that_goes_to_another_root_is_told_how_to_keep_it) {
  const auto version = [](const Document& first, const Document& second) {
    return prod(first).add(Root("data").add(Output("o").value(1), second));
  };
  const Document db = Document().add(database("db"));
  save(version(db, {}));
  BOOST_TEST(says(
      asked(version({}, db), {.accepted_losses = {"t_db"}}),
      {"prod:t_db.db: ", "the root module data gains it",
       R"(Removed("t_db.db").destroy(false) to prod)", "Import to data", "terraform state mv"}));
  save(version(Document().add(Removed("t_db.db").destroy(false)), db));
}

BOOST_AUTO_TEST_CASE(a_hand_written_block_that_joins_the_program_under_a_new_name_is_proposed) {
  top.write({{"prod/hand.tf", "resource t_db db {}\nresource t_queue q {}"}});
  save(prod());
  top.write({{"prod/hand.tf", ""}});
  BOOST_TEST(prod().is_current(top.path()));
  const std::string question = asked(prod(database("orders")));
  BOOST_TEST(says(question, {"prod:t_db.db -> t_db.orders"}));
  BOOST_TEST(!says(question, {"t_queue"}));
  for (const Project& answered :
       {prod(database("db")), prod(database("orders"), Moved("t_db.db", "t_db.orders"))})
    BOOST_TEST(answered.save(top.path(), {.dry_run = true}).unaccepted.empty());
  ProjectOptions different = tfpp_test::answer_for_different_objects(question);
  different.dry_run = true;
  const SaveReport lost = prod(database("orders")).save(top.path(), different);
  BOOST_TEST((lost.unaccepted.empty() && lost.moves.at("prod").moves.empty()), lost);
  save(prod(database("orders")), answer_to(question));
  BOOST_TEST(says(moves(), {"t_db.db", "t_db.orders"}));
  BOOST_TEST(prod(database("orders")).is_current(top.path()));
}

BOOST_AUTO_TEST_CASE(a_hand_written_block_is_followed_however_long_its_address_is) {
  const std::string call(450, 'c');
  const auto version = [&](const Document& inside) {
    return prod(Module(call).source("../m"))
        .add(LocalModule("m").add(Variable("v").default_(1), inside));
  };
  top.write({{"m/hand.tf", "resource t_db db {}"}});
  save(version({}));
  top.write({{"m/hand.tf", ""}});
  BOOST_TEST(says(asked(version(Document().add(database("orders")))), {call + ".t_db.db"}));
}

BOOST_AUTO_TEST_CASE(a_hand_written_block_whose_keys_or_root_change_is_asked_about_without_a_move) {
  top.write({{"prod/hand.tf", "resource t_db db {}"}});
  save(prod());
  top.write({{"prod/hand.tf", ""}});
  const std::string question = asked(prod(database("all").for_each(List{"a"})));
  BOOST_TEST((says(question, {"prod:t_db.db: "}) && !says(question, {"accepted_moves"})), question);
  BOOST_TEST(says(asked(prod().add(Root("data").add(database("db")))),
                  {"prod:t_db.db: ", "data gains it"}));
}

BOOST_AUTO_TEST_CASE(the_answer_names_a_module_instance_that_is_lost_as_a_whole) {
  const auto tenants = [](const Texts& keys) {
    return prod(Module("m").source("../m").for_each(keys))
        .add(LocalModule("m").add(database("a"), database("b", 2)));
  };
  save(tenants({"x", "y"}));
  settle(tenants({"x"}),
         {R"(module.m["y"].t_db.a)", R"-(.accepted_losses = {R"(prod:module.m["y"])"})-"});
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace question_tests
