// SPDX-License-Identifier: BSL-1.0
// Law S4: no message holds a secret. Each place that can be sensitive gets a marked string. Then
// the files are changed or damaged, and everything that the library and the command say is
// searched.
#include "command/sandbox.hpp"
#include "support/answers.hpp"
#include "support/hostile_text.hpp"
#include "support/sample.hpp"
#include <tfpp/edit.hpp>
#include <tfpp/impl/language/grammar/function_table.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/project.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>

namespace laws_secrets_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_command_test::has;
using tfpp_test::Files;

constexpr const char* mark = "hunter";

/// Files in which `#` stands for the secret.
constexpr std::pair<const char*, const char*> places[] = {
    {"terraform.tfvars", "pw = \"#\"\n"},
    {"a.auto.tfvars", "pw = {\n  # = [\"#\"]\n}\n"},
    {"terraform.tfvars.json", R"({"pw": "#"})"},
    {"a.tf", "variable v {\n  default = \"#\"\n  ephemeral = true\n}\n"},
    {"a.tf.json", R"({"variable": {"v": {"default": {"k": "#"}, "sensitive": true}}})"},
    {"a.tf", "output o {\n  value = \"#${var.none}\"\n  sensitive = true\n}\n"},
    {"a.tf.json", R"({"output": {"o": {"value": "#", "sensitive": true, "x": 1}}})"},
    {"a.tf", "locals {\n  l = sensitive(\"#\") + 1\n}\n"},
    {"a.tf.json", R"j({"locals": {"l": "${sensitive(\"#\") + 1}"}})j"},
    {"a.tf", "terraform {\n  backend pg {\n    conn_str = \"host=h password=#\"\n  }\n}\n"},
    {"a.tf.json", R"({"terraform": {"backend": {"s3": {"secret_key": "#", "x": 1}}}})"},
    {"a.tf", "terraform {\n  backend http {\n    address = \"https://u:#@h.test\"\n  }\n}\n"},
    {"a.tf", "provider p {\n  token = \"#${var.none}\"\n}\n"},
    {"a.tf", "module m {\n  source = \"./m\"\n  pin = \"#\"\n}\n"},
    {"a.tf", "module m {\n  source = \"./m\"\n  pin = [\n\"#\", var.none]\n}\n"},
    {"terraform.tfvars", "pwd = \"#\"\n"},
    {"a.tf", "terraform {\n  backend s3 {\n    secretkey = \"#\"\n  }\n}\n"},
    {"a.tf", "module m {\n  source = \"./m\"\n  db_password = \"#\"\n}\n"},
    {"a.tf", "provider p {\n  tokne = \"#\"\n}\n"},
    {"a.tf", "provider p {\n  app_key = \"#${var.none}\"\n}\n"},
    {"a.tf", "module g {\n  source = \"git::https://#@h.test/x.git\"\n}\n"},
    {"a.tf",
     "variable v {\n  type = object({ p = optional(string, \"#\") })\n  sensitive = true\n}\n"},
    {"a.tf", "locals {\n  c = { secret_key = \"#\", x = var.none }\n}\n"},
    {"a.tf", "locals {\n  c = { \"secret_key\" = \"#\", x = var.none }\n}\n"},
    {"a.tf", "resource t r {\n  for_each = toset([\"https://u:#@h.test\"])\n}\n"},
    {"a.tf", "resource t r {\n  for_each = toset([\"pg://u:a/#@h/db\"])\n}\n"},
    {"a.tf.json", R"({"resource": {"t": {"r": {"c": "pg:\/\/u:#@h.test${var.none}"}}}})"},
    {"a.tf",
     "terraform {\n  encryption {\n    key_provider pbkdf2 k {\n      passphrase = \"#\"\n    }\n  "
     "}\n}\n"},
    {"override.tf", "variable pw {\n  default = \"#\"\n}\n"},
    {"a.tf.bak", "variable v {\n  default = \"#\"\n  sensitive = true\n}\n"},
    {".env", "TF_VAR_pw=\"#\"\n"},
    {"env.sh", "export AWS_SECRET_ACCESS_KEY=\"#\"\n"},
    {"credentials", "aws_secret_access_key=\"#\"\n"},
    {"a.tf", "resource t r {\n  connection {\n    password = \"#${var.none}\"\n  }\n}\n"},
    {"a.tf", "module g {\n  source = \"git::ssh://git@h.test/x.git?sshkey=#\"\n}\n"},
    {"a.tf", "resource t r {\n  variables = { DB_PASSWORD = \"#${var.none}\" }\n}\n"},
    {"a.tf.json", R"({"resource": {"t": {"r": {"adminPassword": "#${var.none}"}}}})"},
    {"backend.hcl", "secret_key = \"#\"\n"},
    {"a.tf", "resource t r {\n  c = \"u:#@tcp(h)/db${var.none}\"\n}\n"},
    {"a.tf", "module g {\n  version = \"1.0\"\n  source = \"git::https://u:#@h.test/x.git\"\n}\n"},
    {"a.tf", "resource t r {\n  master_password = \"#${var.none}\"\n}\n"},
    {"a.tf", "resource t r {\n  c = \"Server=${var.none}; Password=#;\"\n}\n"},
    {"a.tf", "module m {\n  source = \"./m\"\n  pin = \"#\"\n  pin = \"#\"\n}\n"},
    {"a.tf", "resource t r {\n  for_each = toset([sensitive(\"#\")])\n}\n"},
    {"tests/b.tftest.hcl",
     "run r {\n  module {\n    source = \"./m\"\n  }\n  variables {\n    pin = \"#\"\n  }\n}\n"},
    {"a.tf", "resource t r {\n  c = <<E\n[{\"value\": \"#\",\n\"name\": \"TOKEN\"}]\nE\n}\n"},
    {"a.tf", "resource t r {\n  c = <<E\na: \"1\"\npassword: |\n  b\n  #\nE\n}\n"},
    {"a.tf", "provider p {\n  exec {\n    args = [\"--client-secret\", \"#\"]\n  }\n}\n"},
    {"a.tf",
     "variable db_pass {\n  default = \"#\"\n}\nresource t r {\n  c = "
     "\"${var.db_pass}${timestamp()}\"\n}\n"},
    {"a.tftest.hcl", "run r {\n  variables {\n    pw = \"#\"\n  }\n}\n"}};

std::string with_secret(std::string_view pattern, const std::string& secret) {
  std::string out;
  for (const char c : pattern) out += c == '#' ? secret : std::string(1, c);
  return out;
}

Files module_with(const std::string& name, const std::string& text) {
  return {{"main.tf", "variable pw {\n  sensitive = true\n  type = number\n}\n"},
          {"m/main.tf", "variable pin {\n  sensitive = true\n  type = number\n}\n"},
          {name, text}};
}

Project project_of(const Files& files) {
  Root root("r");
  for (const auto& [name, text] : files) root.file(name, text);
  return Project().add(root);
}

std::string messages_about(const Files& before, const Files& after) {
  const tfpp_test::ScratchDirectory out;
  project_of(before).save(out.path());
  const Project project = project_of(after);
  const Diagnostics found = check(project, {.lint = true});
  std::string all = found.text() + found.json() + project.is_current(out.path()).message() +
                    project.is_current(out.path(), tfpp_test::accepting_all()).message() +
                    plan_offline(project).at("r").diagnostics.text() +
                    checks_clean(project).message();
  // A matcher that fits nothing shows each whole block.
  const Expectation wrong = with("", "x");
  const Plan plan = plan_offline(project);
  for (const Selector& selector :
       {resources(), providers(), modules(), variables(), outputs(), locals()})
    all += has(project, selector, wrong).message();
  all += has(plan, creates(), with("c", "x")).message() + has(plan, providers(), wrong).message();
  all += project.save(out.path(), tfpp_test::accepting_all()).text();
  Files both;
  for (const auto& [name, text] : before) both["old/" + name] = text;
  for (const auto& [name, text] : after) both["new/" + name] = text;
  const tfpp_test::ProcessResult run = tfpp_command_test::Sandbox(both).run(
      "tfpp diff old new; tfpp check --format sarif new; tfpp graph new; tfpp cpp new >/dev/null; "
      "tfpp fmt --check new; tfpp fmt --diff new");
  return all + run.out + run.err;
}

BOOST_AUTO_TEST_SUITE(laws_secrets)

BOOST_AUTO_TEST_CASE(no_message_about_a_changed_or_damaged_file_holds_a_secret,
                     *tfpp_test::random_test()) {
  tfpp_test::Random random(4005);
  tfpp_test::Sample sample;
  for (const auto& [name, pattern] : places) {
    const std::string text = with_secret(pattern, "hunter2");
    const auto expect_none = [&, file = name](const std::string& old_text,
                                              const std::string& next) {
      if (sample.skips()) return;
      const std::string all = messages_about(module_with(file, old_text), module_with(file, next));
      BOOST_TEST((has(all, "out of date") && !has(all, mark)), next << '\n' << all);
    };
    expect_none(with_secret(pattern, "hunter1"), text);
    expect_none(text[0] == '{' ? "{}" : "", text);
    expect_none(text, ' ' + text);
    if (const std::size_t at = text.rfind('=', text.find(mark));
        at != std::string::npos && text[at + 1] == ' ') {
      for (const char* slip : {":", ""}) expect_none(text, std::string(text).replace(at, 1, slip));
    }
    expect_none(text, std::string(text).erase(text.rfind('"', text.rfind(mark)), 1));
    if (const std::size_t at = text.find("\"hunter2\""); at != std::string::npos)
      expect_none(text, std::string(text).replace(at, 9, "hunter2"));
    for (std::size_t round = 0; round < tfpp_test::test_rounds(); ++round) {
      const std::size_t at =
          text.find_last_of("\"{}[]=,", random.between(text.find(mark), text.size()));
      // Without this sign, nothing tells the parameter of a URL from a name.
      if (text.compare(at, 7, "=hunter") != 0) expect_none(text, std::string(text).erase(at, 1));
    }
  }
}

BOOST_AUTO_TEST_CASE(a_secret_that_is_commented_out_stays_one) {
  tfpp_test::Sample sample;
  for (const auto& [name, pattern] : places) {
    if (!std::string_view(name).ends_with(".tf") && !std::string_view(name).ends_with(".tfvars"))
      continue;
    const std::string text = with_secret(pattern, "hunter2");
    const std::string old = with_secret(pattern, "hunter1");
    const std::size_t start = old.rfind('\n', old.find(mark)) + 1;
    const std::string line = old.substr(start, old.find('\n', start) + 1 - start);
    for (const std::string& next : {std::string(text).insert(start, "# " + line),
                                    std::string(text).replace(start, line.size(), "  # " + line),
                                    std::string("/*").append(old).append("*/\n").append(text)}) {
      if (sample.skips()) continue;
      const std::string all = messages_about(module_with(name, old), module_with(name, next));
      BOOST_TEST((has(all, "out of date") && !has(all, mark)), next << '\n' << all);
    }
  }
  for (const auto& [name, pattern] :
       Files{{"terraform.tfvars", "pw = 1 // was #\n"},
             {"a.tf", "provider p {\n token = 1 // was #\n}\n"},
             {"c.tf", "locals {\n password = 1 // was #\n}\n"},
             {"b.tf", "variable v {\n sensitive = true\n default = 1 // was #\n}\n"}}) {
    const std::string all = messages_about(module_with(name, with_secret(pattern, "")),
                                           module_with(name, with_secret(pattern, "hunter1")));
    BOOST_TEST((has(all, "out of date") && !has(all, mark)), all);
  }
}

BOOST_AUTO_TEST_CASE(a_literal_that_is_passed_on_to_a_secret_is_one) {
  tfpp_test::Sample sample;
  for (const char* receiver :
       {"module m {\n source = \"./m\"\n pin = local.b\n}\n",
        "resource t r { c = sensitive(upper(local.b)) }",
        "provider p { api_key = local.b }",
        "resource t r { c = \"Server=h;Password=${local.b};\" }",
        "resource t r { c = \"host=h password=${local.b}\" }",
        "resource t r { c = \"u:${local.b}@tcp(h)/db\" }",
        "resource t r { c = \"pg://u:${local.b}@h\" }",
        "module m {\n source = \"./m\"\n for_each = local.b\n pin = each.value\n}\n",
        "resource t r {\n for_each = local.b\n c = sensitive(each.value)\n}\n",
        "resource t r { c = format(\"pg://u:%s@h\", local.b) }",
        "output o { value = local.b }\nprovider p { token = "
        "data.terraform_remote_state.s.outputs.o }",
        "resource t r { c = [for k, v in local.b : sensitive(v)] }",
        "provider p {\n dynamic auth {\n for_each = local.b\n content { password = auth.value "
        "}\n}\n}\n",
        "resource terraform_data r { input = local.b }\n"
        "output o {\n value = terraform_data.r.output\n sensitive = true\n}\n",
        "output o {\n value = \"${local.b}-x\"\n sensitive = true\n}\n",
        "output o {\n value = { k = local.b }\n sensitive = true\n}\n",
        R"(resource t r { c = join("", ["pg://u:", local.b, "@h"]) })",
        "locals { f = \"pg://u:%s@h\" }\nresource t r { c = format(local.f, local.b) }",
        "resource t_u r { c = local.b }\noutput o {\n value = t_u.r.c\n sensitive = true\n}\n",
        "data t_u r {\n for_each = local.b\n c = each.value\n}\n"
        "provider p { token = data.t_u.r[\"k\"].c }",
        "resource t_u r {\n n { c = local.b }\n}\nlocals { s = sensitive(t_u.r.n[0].c) }",
        "resource t_u r { c = local.b }\noutput o {\n value = t_u.r\n sensitive = true\n}\n",
        "resource t r {\n count = 1\n c = local.b\n}\nlocals { s = sensitive(t.r[0]) }",
        "resource t r {\n for_each = {}\n c = local.b\n}\nlocals { s = sensitive(t.r.k.c) }",
        "resource t r {\n c = local.b\n connection { password = self.c }\n}\n",
        "data external r { query = local.b }\nprovider p { token = data.external.r.query.k }",
        "ephemeral t r { c = local.b }\nprovider p { token = ephemeral.t.r.c }",
        "output o { value = local.b }\nlocals { s = data.terraform_remote_state.s }\nprovider p { "
        "token = local.s.outputs.o }",
        "provider p { cluster = { token = local.b } }",
        "data terraform_remote_state s {\n backend = \"s3\"\n config = { secret_key = local.b "
        "}\n}\n",
        "provider p { token = (\nlocal\n. b) }",
        "module g {\n source = \"a/b/c\"\n db_password = local.b\n}\n",
        "variable f { default = \"pg://u:PW@h\" }\nprovider p { c = replace(var.f, \"PW\", "
        "local.b) }",
        "output o {\n value = local.b\n sensitive = true\n}\n"}) {
    for (const char* source : {"locals {\n a = \"#${var.none}\"\n b = [local.a]\n}\n",
                               "variable a { default = \"#\" }\nlocals { b = var.a }\n",
                               "locals { b = { k = \"#\" } }\n"}) {
      const auto files = [&](const std::string& text) {
        Files out = module_with("a.tf", text);
        out["b.tf"] = receiver;
        return out;
      };
      const std::string text = with_secret(source, "hunter2");
      for (const std::string& old : {with_secret(source, "hunter1"), std::string(), ' ' + text}) {
        if (sample.skips()) continue;
        const std::string all = messages_about(files(old), files(text));
        BOOST_TEST((has(all, "out of date") && !has(all, mark)), text << receiver << '\n' << all);
      }
    }
  }
}

BOOST_AUTO_TEST_CASE(an_argument_that_is_passed_on_to_a_secret_is_one) {
  for (const char* value :
       {"terraform_data.r.output", "terraform_data.r.input", "t_u.s[0].c", "t_u.s[*].c",
        "\"${t_u.s[0].c}-x\"", "one(t_u.s[*].c)", "t_u.s.*.c", "t_u.s.0.c", "t_u.s[var.i].c",
        "[for s in t_u.s : s.c]", "{ for k, s in t_u.s : k => s.c }"}) {
    const auto files = [&](const std::string& secret, const std::string& other) {
      const bool is_built_in = std::string_view(value).starts_with("terraform_data");
      const std::string start =
          is_built_in ? "resource terraform_data r {\ninput" : "resource t_u s {\ncount = 1\nc";
      Files out = module_with("a.tf", start + with_secret(" = \"#\"\n", secret) +
                                          with_secret("triggers_replace = \"#\"\n}\n", other));
      out["b.tf"] = with_secret("output o {\n value = #\n sensitive = true\n}\n", value);
      return out;
    };
    const std::string all = messages_about(files("hunter1", "old"), files("hunter2", "shown"));
    BOOST_TEST((has(all, "\"shown\"") && !has(all, mark)), value << '\n' << all);
  }
}

BOOST_AUTO_TEST_CASE(no_excerpt_shows_an_argument_that_is_passed_on_to_a_secret) {
  for (const char* text : {"resource t_u s { c = \"#${var.none}\" }",
                           "resource t_u s {\n c = [\n\"#\", var.none]\n}\n",
                           "resource t_u s {\n c {\n d = \"#${var.none}\"\n}\n}\n",
                           "data t_u s { c = \"#\" }\nlocals { s = sensitive(data.t_u.s.c) }"}) {
    const auto files = [&](const std::string& secret) {
      Files out = module_with("a.tf", with_secret(text, secret));
      out["b.tf"] = "output o {\n value = t_u.s.c\n sensitive = true\n}\n";
      return out;
    };
    const std::string all = messages_about(files("hunter1"), files("hunter2"));
    BOOST_TEST((has(all, "a.tf:") && !has(all, mark)), text << '\n' << all);
  }
}

BOOST_AUTO_TEST_CASE(all_arguments_of_a_block_that_is_passed_on_whole_are_secrets) {
  const std::string far = "[for s in t_u.s : [" + std::string(500, ' ') + "s.c]]";
  for (const std::string& value :
       {std::string("t_u.s"), std::string("one(t_u.s).c"), far, std::string("t_u.s[0]"),
        std::string("[for s in t_u.s : s]"), std::string("[for s in t_u.s : [for s in [s] : s.c]]"),
        std::string("t_u.s[0][var.k]")}) {
    const auto files = [&](const std::string& secret) {
      Files out =
          module_with("a.tf", with_secret("resource t_u s {\ncount = 1\nc = \"#\"\n}\n", secret));
      out["b.tf"] = with_secret("output o {\n value = #\n sensitive = true\n}\n", value);
      return out;
    };
    const std::string all = messages_about(files("hunter1"), files("hunter2"));
    BOOST_TEST((has(all, "out of date") && !has(all, mark)), value << '\n' << all);
  }
}

BOOST_AUTO_TEST_CASE(what_is_put_into_a_url_that_is_stored_elsewhere_is_a_secret) {
  for (const char* use : {"locals { g = local.f }\nresource t r { c = format(local.g, \"#\") }",
                          "resource t r { c = formatlist(local.f, [\"#\"]) }",
                          "resource terraform_data f { input = local.f }\nlocals { u = "
                          "format(terraform_data.f.output, \"#\") }",
                          "module n {\n source = \"./n\"\n f = trimspace(local.f)\n}\nlocals { u = "
                          "format(module.n.f, \"#\") }"}) {
    const auto files = [&](const std::string& secret, const std::string& other) {
      Files out = module_with("a.tf", with_secret(use, secret));
      out["b.tf"] = "locals {\n f = \"pg://u:%s@h\"\n other = \"" + other + "\"\n}\n";
      out["n/main.tf"] = "variable f {}\noutput f { value = var.f }";
      return out;
    };
    const std::string all = messages_about(files("hunter1", "old"), files("hunter2", "shown"));
    BOOST_TEST((has(all, "\"shown\"") && !has(all, mark)), use << '\n' << all);
  }
}

BOOST_AUTO_TEST_CASE(a_file_that_is_passed_on_to_a_secret_is_one) {
  for (const char* reader :
       {R"(provider p { token = file("${path.module}/t.txt") })",
        "output o {\n value = file(\"t.txt\")\n sensitive = true\n}\n",
        "data local_file f { filename = \"t.txt\" }\nprovider p { token = "
        "data.local_file.f.content }",
        R"(data local_sensitive_file f { filename = "t.txt" })",
        R"(provider p { token = filebase64("t.txt") })",
        "output o {\n value = templatefile(\"t.txt\", {})\n sensitive = true\n}\n",
        "locals { t = trimspace(file(\"t.txt\")) }\nmodule m {\n source = "
        "\"./m\"\n pin = local.t\n}\n"}) {
    const auto files = [&](const std::string& text) {
      Files out = module_with("t.txt", text);
      out["b.tf"] = reader;
      return out;
    };
    const std::string all = messages_about(files("hunter1"), files("hunter2"));
    BOOST_TEST((has(all, "out of date") && !has(all, mark)), reader << '\n' << all);
  }
}

BOOST_AUTO_TEST_CASE(a_literal_that_a_template_marks_is_a_secret) {
  for (const char* call :
       {"locals { t = templatefile(\"${path.module}/t.tpl\", { p = \"#\" }) }",
        "locals {\n a = \"#\"\n t = templatefile(\n\"t.tpl\", {\n p = local.a\n})\n}",
        "locals { t = templatefile(\"${lower(\"T\")}.tpl\", { p = \"#\" }) }",
        "locals { t = templatefile(\"url.tpl\", { q = \"#\" }) }",
        "locals { t = templatefile(\"outer.tpl\", { q = \"#\" }) }",
        "locals {\n s = file(\"t.tpl\")\n t = templatestring(local.s, { p = \"#\" })\n}"}) {
    const auto files = [&](const std::string& secret) {
      Files out = module_with("a.tf", with_secret(call, secret));
      out["t.tpl"] = "${sensitive(p)}";
      out["url.tpl"] = "pg://u:${q}@h";
      out["outer.tpl"] = "${templatefile(\"t.tpl\", { p = q })}";
      return out;
    };
    const std::string all = messages_about(files("hunter1"), files("hunter2"));
    BOOST_TEST((has(all, "out of date") && !has(all, mark)), call << '\n' << all);
  }
}

constexpr const char* secret_schemas = R"({"format_version": "1.0",
  "provider_schemas": {"registry.terraform.io/hashicorp/t": {
    "provider": {"block": {"attributes": {
      "login": {"type": "string", "optional": true, "sensitive": true}}}},
    "data_source_schemas": {"t_d": {"block": {"attributes": {
      "body": {"type": "string", "optional": true, "sensitive": true}}}}},
    "resource_schemas": {"t_thing": {"block": {
      "attributes": {
        "size": {"type": "string", "optional": true},
        "content": {"type": "dynamic", "optional": true, "sensitive": true},
        "once": {"type": "string", "optional": true, "write_only": true},
        "users": {"optional": true, "nested_type": {"nesting_mode": "map", "attributes": {
          "name": {"type": "string", "optional": true},
          "code": {"type": "string", "optional": true, "sensitive": true}}}}},
      "block_types": {"gate": {"nesting_mode": "list", "block": {"attributes": {
        "code": {"type": "dynamic", "optional": true, "sensitive": true}}}}}}}}}}})";

/// Returns what is said about a change from `before` to `after` by all that takes schemas.
std::string messages_with_schemas(const Files& before, const Files& after) {
  const Schemas schemas = *parse_schemas(secret_schemas);
  Files both{{"t.json", secret_schemas}};
  for (const auto& [name, text] : before) both["old/" + name] = text;
  for (const auto& [name, text] : after) both["new/" + name] = text;
  const tfpp_test::ScratchDirectory top;
  top.write(both);
  project_of(before).save(top.path() / "out");
  const Project project = project_of(after);
  std::string all = project
                        .is_current(top.path() / "out",
                                    tfpp_test::accepting_all({.write = {.schemas = &schemas}}))
                        .message();
  all +=
      project.save(top.path() / "out", tfpp_test::accepting_all({.write = {.schemas = &schemas}}))
          .text();
  all += check(project, {.schemas = &schemas}).text();
  all += plan_offline(project, {.schemas = &schemas}).at("r").diagnostics.text();
  const LoadedDirectory old_module = load_directory(top.path() / "old");
  all += diff(old_module.partial(), load_directory(top.path() / "new").partial(),
              {.schemas = &schemas})
             .text();
  all += diff(old_module.partial(),
              load_directory(top.path() / "new", {.schemas = &schemas}).partial())
             .text();
  if (old_module)
    all += matches_golden(old_module.partial(), top.path() / "new" / after.begin()->first,
                          {.schemas = &schemas})
               .message();
  const tfpp_test::ProcessResult run = tfpp_command_test::Sandbox(both).run(
      "tfpp diff --schemas t.json old new; tfpp check --schemas t.json new");
  return all + run.out + run.err;
}

BOOST_AUTO_TEST_CASE(an_argument_that_its_schema_calls_sensitive_is_a_secret) {
  tfpp_test::Sample sample;
  for (
      const std::string_view pattern :
      {"resource t_thing a { content = \"#${var.none}\" }",
       "resource t_thing a { contnet = \"#\" }",
       "resource t_thing a { once = \"#\" }",
       "resource t_thing a { content = { # = 1 } }",
       "resource t_thing a { users = { name = { code = \"#\" } } }",
       "resource t_thing a {\n gate {\n code = [\n\"#\", var.none]\n}\n}\n",
       "resource t_thing a {\n for_each = { k = \"#\" }\n content = each.value\n}\n",
       "resource t_thing a {\n dynamic gate {\n for_each = [\"#\"]\n content { code = gate.value "
       "}\n}\n}\n",
       "locals { u = { a = { code = \"#\" } } }\nresource t_thing a { users = local.u }",
       "variable v { default = \"#\" }\nresource t_thing a { content = var.v }",
       "provider t { login = \"#\" }",
       "variable v {\n default = \"#${var.none}\"\n}\nresource t_thing a { content = var.v }",
       "variable v {\n default = #\n}\nresource t_thing a { content = var.v }",
       "locals {\n v = '#'\n}\nresource t_thing a { content = local.v }",
       "resource t_thing a { onc = \"#\" }",
       "resource t_thing a {\n gate { once = \"#\" }\n}\n",
       "resource t_thnig a { content = \"#${var.none}\" }",
       "resource t_thing a {\n content = \"#\",\n}\n",
       "resource t_thing a {\n content = \"#\"\n content = \"#\"\n}\n",
       "resource t_thing a { content = file(\"#\") }",
       "resource t_thing a { content = parseint(\"#\", 10) }",
       "resource t_thing a {\n content = var.none // was #\n}\n",
       "resource t_thing a {\n content {\n k = \"#\"\n}\n}\n",
       R"({"resource": {"t_thing": {"a": {"//": "was #", "content": "${var.none}"}}}})",
       R"({"outputs": {}, "resource": {"t_thing": {"a": {"content": "#"}}}})",
       "check c {\n data t_d d { body = \"#\" }\n assert {\n condition = data.t_d.d.body != null\n "
       "error_message = \"m\"\n}\n}\n",
       R"({"resource": {"t_thing": {"a": {"gate": [{"code": "#"}], "size": "${var.none}"}}}})",
       R"({"resource": {"t_thing": {"a": {"dynamic": {"gate": {"for_each": ["#"], "content": {"code": "${gate.value}"}}}}}}})"}) {
    const bool is_json = pattern.starts_with('{');
    const auto files = [&](const std::string& text) {
      return Files{{is_json ? "a.tf.json" : "a.tf", text}};
    };
    const std::string text = with_secret(pattern, "hunter2");
    for (const std::string& old :
         {with_secret(pattern, "hunter1"), std::string(is_json ? "{}" : ""), ' ' + text}) {
      if (sample.skips()) continue;
      const std::string all = messages_with_schemas(files(old), files(text));
      BOOST_TEST((has(all, "out of date") && !has(all, mark)), text << '\n' << all);
    }
  }
  const auto files = [](const std::string& secret, const std::string& size) {
    return Files{{"a.tf", with_secret("resource t_thing a {\ncontent = \"#\"\n", secret) +
                              with_secret("size = \"#\"\n}\n", size)}};
  };
  BOOST_TEST(
      has(messages_with_schemas(files("hunter1", "old"), files("hunter2", "shown")), "\"shown\""));
}

BOOST_AUTO_TEST_CASE(a_conversion_names_no_missing_file_that_a_sensitive_argument_reads) {
  const tfpp_command_test::Sandbox sandbox(
      Files{{"t.json", secret_schemas},
            {"m/a.tf", with_secret("resource t_thing a { content = file(\"#\") }", "hunter1")}});
  for (const char* command : {"tfpp cpp --schemas t.json m", "tfpp json --schemas t.json m/a.tf"}) {
    const std::string notes = sandbox.run(command).err;
    BOOST_TEST((has(notes, "a computed path") && !has(notes, mark)), command << '\n' << notes);
  }
}

BOOST_AUTO_TEST_CASE(the_elements_of_for_each_may_be_secrets) {
  for (const char* text :
       {"resource t r {\n for_each = { a = \"#\" }\n c = sensitive(each.value)\n}\n",
        "resource t r { for_each = toset([\"pg://h/db?user=u&password=#\"]) }"}) {
    const std::string all = messages_about(module_with("a.tf", with_secret(text, "hunter1")),
                                           module_with("a.tf", with_secret(text, "hunter2")));
    BOOST_TEST((has(all, "out of date") && !has(all, mark)), all);
  }
}

BOOST_AUTO_TEST_CASE(the_variables_of_a_template_without_marks_are_shown) {
  const auto files = [](const std::string& value) {
    Files out = module_with("t.tpl", "${p}");
    out["a.tf"] = "locals { t = templatefile(\"t.tpl\", { p = \"" + value + "\" }) }";
    return out;
  };
  BOOST_TEST(has(messages_about(files("plain1"), files("plain2")), "plain2"));
}

BOOST_AUTO_TEST_CASE(an_output_that_is_passed_on_to_a_secret_is_one) {
  const auto files = [&](const std::string& text) {
    Files out = module_with("m/o.tf", "output o { value = \"" + text + "\" }");
    out["b.tf"] =
        "module m {\n source = \"./m\"\n count = 1\n}\nlocals { l = sensitive(module.m[0].o) }";
    return out;
  };
  const std::string all = messages_about(files("hunter1"), files("hunter2"));
  BOOST_TEST((has(all, "out of date") && !has(all, mark)), all);
}

BOOST_AUTO_TEST_CASE(a_secret_stays_one_under_a_new_name) {
  const auto files = [](const std::string& name) {
    return module_with(
        "a.tf",
        "locals { " + name + " = \"hunter\" }\noutput o {\n value = local.a\n sensitive = true\n}");
  };
  const tfpp_test::ScratchDirectory out;
  project_of(files("a")).save(out.path());
  const std::string message = project_of(files("b")).is_current(out.path()).message();
  BOOST_TEST((has(message, "local.b") && !has(message, mark)), message);
}

BOOST_AUTO_TEST_CASE(a_slip_beside_a_value_that_is_passed_on_to_a_secret_shows_nothing) {
  const auto files = [](const std::string& name, const std::string& text) {
    Files out = module_with(name, text);
    out["b.tf"] = "provider p { token = coalesce(local.a, var.a) }";
    return out;
  };
  const Files before = files("a.tf", "locals { a = \"hunter1\" }");
  constexpr std::pair<const char*, const char*> slips[] = {
      {"a.tf", "locals {\n b = \"hunter2\"\n}\n"},
      {"a.tf", "locals {\n a = \"hunter2\n}\n"},
      {"a.tf", "locals {\n a = \"a${hunter2\"\n}\n"},
      {"a.tf", "variable a {\n defautl = \"hunter2\"\n}\n"},
      {"a.tf", "locals {\n a = \"\\qhunter2\"\n}\n"},
      {"a.tf", "locals {\n a sensitive(\"hunter2\")\n}\n"},
      {"a.tf", "variable a {\n default = \"hunter2\n}\n"},
      {"a.tf", "resource t r {\n passwodr = \"hunter2\"\n}\n"},
      {"override.tf", "variable pw {\n defautl = \"hunter2\"\n}\n"},
      {"a.tf.json", R"({"module": {"m": {"source": "./m", "pin": "a${hunter2"}}})"}};
  for (const auto& [name, text] : slips) {
    const std::string all =
        messages_about(before, files(name, text)) + messages_about(files(name, text), before);
    BOOST_TEST((has(all, "out of date") && !has(all, mark)), text << '\n' << all);
  }
}

BOOST_AUTO_TEST_CASE(the_command_knows_the_secrets_of_a_module_above_a_file) {
  Files files = module_with("b.tf", "provider p { token = module.m.o }");
  files["m/o.tf"] = "output o {\nvalue = \"hunter\"\n}\n";
  files["env/a.tfvars"] = " pw = \"hunter1\"\n";
  files["env/eu/b.tfvars"] = " pw = \"hunter2\"\n";
  files["env/eu/c.tfvars"] = " pw = \"hunter3\"\n";
  files["tests/a.tftest.hcl"] = "variables {\npw = \"hunter\"\n}\n";
  for (const char* command :
       {"tfpp fmt --diff -r .", "tfpp fmt --diff env/a.tfvars", "tfpp fmt --diff env/eu/b.tfvars",
        "tfpp fmt --diff tests", "tfpp diff env/a.tfvars env/eu/b.tfvars",
        "tfpp diff env/eu/b.tfvars env/eu/c.tfvars"}) {
    const tfpp_test::ProcessResult run = tfpp_command_test::Sandbox(files).run(command);
    BOOST_TEST((has(run.out, "sensitive value") && !has(run.out + run.err, mark)),
               command << '\n'
                       << run.out << run.err);
  }
}

BOOST_AUTO_TEST_CASE(the_command_shows_secrets_on_request) {
  const tfpp_command_test::Sandbox folder(Files{{"old/a.tf", "locals { token = \"hunter1\" }"},
                                                {"new/a.tf", "locals { token = \"hunter2\" }"}});
  BOOST_TEST(!has(folder.run("tfpp diff old new").out, mark));
  BOOST_TEST(
      has(folder.run("tfpp diff --show-sensitive old new").out, R"("hunter1" -> "hunter2")"));
}

BOOST_AUTO_TEST_CASE(no_function_or_operator_quotes_a_secret) {
  std::string text = "variable pw { sensitive = true }\nlocals {\n";
  std::size_t count = 0;
  const auto add = [&](const std::string& use) {
    // A loop takes the mark off its keys and elements.
    text += 'l' + std::to_string(count++) + " = [for k, v in var.pw : " + use + "]\n";
  };
  for (const auto& function : detail::function_table) {
    for (const char* arguments : {"k", "v", "k, k", "k, v", "v, k", "k, 10", "k, 1, 1", "k, k, k"})
      add(std::string(function.name) + '(' + arguments + ')');
  }
  for (const char* use :
       {"k + 1", "{}[k]", "true ? v : { a = {} }", "{ for i in [1, 2] : k => i }"})
    add(use);
  const Loaded module = load(text + "}\n", {.name = "main.tf"});
  // `check` stops the plan for calls that are wrong with any values.
  Document doc = *module;
  for (const Diagnostic& wrong : check(module)) {
    if (doc.local(wrong.path)) doc.erase("local." + wrong.path);
  }
  const Value secret = Object{{"(%hunter", Object{{"1hunter", List{}}, {"hunter", "hunter"}}}};
  const Plan plan = plan_offline(doc, {.variables = {{"pw", secret}}});
  BOOST_TEST(tfpp_command_test::count_of(plan.diagnostics.json(), "(sensitive value)") > 15U);
  for (const Diagnostic& one : plan.diagnostics) BOOST_TEST(!has(one.text(), mark), one.text());
}

BOOST_AUTO_TEST_CASE(a_sensitive_output_stays_secret_in_the_root_that_reads_it) {
  const Root source = Root("source").add(Output("pw").value("hunter2-long").sensitive(true));
  Root reader("reader");
  const Expr read = reader.read(source).attr("pw");
  reader.add(Resource("terraform_data", "a").set("input", read));
  const Verdict verdict = creates(plan_offline(Project().add(source, Root(reader))).at("reader"),
                                  "terraform_data.a", with("input", "x"));
  BOOST_TEST((!verdict.passed() && !has(verdict.message(), mark)), verdict);
  reader.add(Output("o").value(fn::cidrnetmask(read)));
  const Plan failed = plan_offline(Project().add(source, reader)).at("reader");
  BOOST_TEST((!failed && !has(failed.diagnostics.text(), mark)), failed.diagnostics);
}

BOOST_AUTO_TEST_CASE(a_failed_test_shows_no_password_of_a_url_or_a_connection_string) {
  for (const char* value : {"postgres://app:hunter2@db/shop", "https://ci/run?token=hunter2&a=1",
                            "Server=db;Password=hunter2;", "app:hunter2@tcp(db:3306)/shop"}) {
    const Document doc = Document()
                             .add(Resource("terraform_data", "a").set("input", {{"url", value}}))
                             .add(Output("url").value(value));
    const Plan plan = plan_offline(doc);
    for (const Verdict& verdict : {has_resource(doc, "terraform_data.a", with("input", "x")),
                                   has_resource(doc, "terraform_data.a", with("input.url", "x")),
                                   creates(plan, "terraform_data.a", with("input.url", "x")),
                                   has_output(plan, "url", with("value", 1)),
                                   creates(plan, "terraform_data.a", with("input", value))}) {
      BOOST_TEST((!verdict.passed() && has(verdict.message(), "(sensitive")), verdict);
      BOOST_TEST(!has(verdict.message(), mark), verdict);
    }
  }
}

BOOST_AUTO_TEST_CASE(lint_does_not_quote_the_password_that_it_warns_about) {
  const Diagnostics found =
      check(Document().add(Resource("t_db", "a").set("password", "hunter2")), {.lint = true});
  BOOST_TEST(has_diagnostic(found, "sensitive-literal"));
  BOOST_TEST(!has(found.text(), mark), found);
}

BOOST_AUTO_TEST_CASE(a_module_outside_the_folder_says_which_inputs_are_secret) {
  const auto call = [](const std::string& pin) {
    return Files{{"a.tf", "module m {\n source = \"../../m\"\n pin = \"" + pin + "\"\n}\n"}};
  };
  const tfpp_test::ScratchDirectory top;
  top.write({{"m/main.tf", "variable pin { sensitive = true }"}});
  project_of(call("hunter1")).save(top.path() / "out");
  for (const bool is_missing : {false, true}) {
    if (is_missing) std::filesystem::remove_all(top.path() / "m");
    const std::string message = project_of(call("hunter2"))
                                    .is_current(top.path() / "out", tfpp_test::accepting_all())
                                    .message();
    BOOST_TEST((has(message, "pin") && !has(message, mark)), message);
  }
}

BOOST_AUTO_TEST_CASE(a_mistake_in_another_file_shows_no_secret) {
  const auto files = [](const std::string& pin, const Files& others) {
    Files out = module_with("a.tf", "locals {\n p = \"" + pin + "\"\n}\n");
    out["b.tf"] = "module m {\n source = \"./m\"\n pin = local.p\n}\n";
    for (const auto& [name, text] : others) out[name] = text;
    return out;
  };
  for (const Files& others :
       {Files{{"0.tf", "locals {\n p = \"hunter3\"\n}\n"}},
        Files{{"z.tf", "locals {\n p = \"hunter3\"\n}\n"}},
        Files{{"m/main.tf", "<<<<<<< HEAD\nvariable pin { sensitive = true }"}}}) {
    const std::string all = messages_about(files("hunter1", others), files("hunter2", others));
    BOOST_TEST((has(all, "out of date") && !has(all, mark)), all);
  }
}

BOOST_AUTO_TEST_CASE(a_value_that_nothing_in_the_folder_declares_may_be_secret) {
  const tfpp_test::ScratchDirectory out;
  Project().file("p.tfvars", "pw = \"hunter1\"").save(out.path());
  const std::string message =
      Project().file("p.tfvars", "pw = \"hunter2\"").is_current(out.path()).message();
  BOOST_TEST((has(message, "pw") && !has(message, mark)), message);
}

BOOST_AUTO_TEST_CASE(a_literal_that_moves_into_a_secret_or_out_of_one_is_hidden) {
  const Files secret =
      module_with("a.tf", "variable p {\n sensitive = true\n default = \"hunter\"\n}\n");
  for (const char* text : {"locals { p = \"hunter\" }", "resource t r { c = [\"hunter\"] }"}) {
    const Files plain = module_with("a.tf", text);
    for (const auto& [before, after] : {std::pair(plain, secret), std::pair(secret, plain)}) {
      const tfpp_test::ScratchDirectory out;
      project_of(before).save(out.path());
      const std::string message =
          project_of(after).is_current(out.path(), tfpp_test::accepting_all()).message();
      BOOST_TEST((has(message, "var.p") && !has(message, mark)), message);
    }
  }
}

BOOST_AUTO_TEST_CASE(a_key_that_is_mistaken_for_its_path_is_not_quoted) {
  const Files files = module_with(
      "a.tf", "locals { k = \"BEGIN\\nhunter\" }\nprovider p {\n private_key = file(local.k)\n}\n");
  const std::string all = messages_about(module_with("a.tf", ""), files);
  BOOST_TEST((has(all, "looks like the contents") && !has(all, mark)), all);
}

BOOST_AUTO_TEST_CASE(an_error_keeps_its_reason_and_quotes_only_a_value_that_is_no_secret) {
  constexpr std::pair<const char*, const char*> cases[] = {
      {R"(parseint("hunter", 10))", "is not a whole number in this base"},
      {R"(cidrsubnet("hunter: \"\n", 1, 1))", "10.0.0.0/16"},
      {R"({ for k in ["hunter", "hunter"] : k => 1 })", "Make the keys unique"},
      {R"({ a = 1 }[lower("hunter")])", "There is no"},
      {R"(true ? { hunter = [] } : { a = 1 })", "no type in common"},
      {R"(transpose({ hunter = 1 }))", "is invalid"},
      {R"(templatefile("t.txt", { v = "hunter" }))", "is not a whole number in this base"}};
  for (const auto& [value, reason] : cases) {
    for (const std::string name : {"password", "size"}) {
      const Files files{{"a.tf", "locals {\n " + name + " = " + value + "\n}\n"},
                        {"t.txt", "${parseint(v, 10)}"}};
      const std::string found = check(project_of(files)).text();
      BOOST_TEST((has(found, reason) && has(found, mark) == (name == "size")), found);
    }
  }
}

BOOST_AUTO_TEST_CASE(a_failed_validation_does_not_repeat_a_secret) {
  const std::string found =
      check(project_of({{"a.tf", "module m {\n source = \"./m\"\n url = \"pg://u:hunter@h\"\n}\n"},
                        {"m/a.tf",
                         "variable url {\n validation {\n condition = var.url == \"\"\n"
                         " error_message = \"Not ${var.url}.\"\n}\n}\n"}}))
          .text();
  BOOST_TEST((has(found, "fails a validation") && !has(found, mark)), found);
}

BOOST_AUTO_TEST_CASE(a_comment_does_not_name_a_key_of_a_secret) {
  const auto variable = [](const std::string& comment) {
    return load("variable v {\n sensitive = true\n default = {\n" + comment +
                    " hunter2 = 1\n }\n}\n",
                {.name = "main.tf"})
        .value();
  };
  for (const Document& before : {variable(""), variable(" # Old.\n"), Document()}) {
    std::ostringstream report;
    report << diff(before, variable(" # Rotated yearly.\n"));
    BOOST_TEST((has(report.str(), "comment on default:") && !has(report.str(), mark)),
               report.str());
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace laws_secrets_tests
