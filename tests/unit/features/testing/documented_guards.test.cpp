// SPDX-License-Identifier: BSL-1.0
// Runs each guard of the guides and examples on a configuration that it must reject.
#include "support/offline_plans.hpp"
#include <tfpp/refactor.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <cctype>
#include <cstddef>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace documented_guards_tests {

using namespace tfpp;
using namespace tfpp::testing;

/// Returns the text of the README, the guides and the examples.
std::string documentation() {
  const std::filesystem::path top = std::filesystem::path(TFPP_TESTS) / "..";
  std::vector<std::filesystem::path> files{top / "README.md"};
  for (const char* folder : {"docs", "docs/reference"})
    for (const auto& entry : std::filesystem::directory_iterator(top / folder))
      files.push_back(entry.path());
  for (const auto& entry : std::filesystem::recursive_directory_iterator(top / "examples"))
    files.push_back(entry.path());
  std::string out;
  for (const std::filesystem::path& file : files) {
    if (file.extension() != ".md" && file.extension() != ".cpp") continue;
    std::ifstream in(file);
    out.append(std::istreambuf_iterator<char>(in), {});
  }
  return out;
}

std::string without_spaces(std::string text) {
  std::erase_if(text, [](char c) { return c == ' ' || c == '\n'; });
  return text;
}

/// Returns each call of a guard in `text`, without its subjects: `none:resources("a")`.
std::set<std::string> guards_in(const std::string& text) {
  std::set<std::string> out;
  for (const std::string name : {"none", "all", "keeps_addresses"}) {
    for (std::size_t at = 0; (at = text.find(name + "(", at)) != std::string::npos; ++at) {
      const char before = at == 0 ? ' ' : text[at - 1];
      if (std::isalnum(static_cast<unsigned char>(before)) != 0 || before == '_' || before == '.')
        continue;
      int subjects = name == "keeps_addresses" ? 2 : 1;
      std::string rest;
      std::size_t next = at + name.size() + 1;
      for (int depth = 0; next < text.size() && (depth != 0 || text[next] != ')'); ++next) {
        const char c = text[next];
        depth += static_cast<int>(c == '(' || c == '{') - static_cast<int>(c == ')' || c == '}');
        if (subjects == 0) rest += c;
        if (c == ',' && depth == 0 && subjects != 0) --subjects;
      }
      // The tables of predicates have only the names of parameters.
      if (rest.contains('(')) out.insert(without_spaces(name + ":" += rest));
    }
  }
  return out;
}

BOOST_AUTO_TEST_CASE(each_documented_guard_rejects_what_it_forbids) {
  const Loaded doc = load(R"(
    resource "aws_internet_gateway" "main" {}
    resource "aws_db_instance" "main" { publicly_accessible = true }
    resource "aws_s3_bucket" "logs" { acl = "public" }
    resource "aws_iam_policy" "admin" {
      policy = jsonencode({ Statement = [{ Effect = "Allow", Action = ["s3:Get", "*"], Resource = "*" }] })
    }
    provider "aws" {}
    resource "aws_instance" "web" { vpc_security_group_ids = ["sg-ssh"] }
    resource "aws_subnet" "a" {
      cidr_block = "10.0.1.0/24"
      tags       = { Name = "a" }

      map_public_ip_on_launch = true
    }
    data "aws_iam_policy_document" "admin" {
      statement { actions = ["s3:*"] }
    }
    resource "terraform_data" "web" { input = { image = "shop/web:latest", replicas = 1 } }
    output "api_key" { value = "k" })",
                          {.name = "main.tf"});
  const Plan plan = plan_offline(*doc);
  const Plan removal =
      parse_plan(R"({"resource_changes": [{"address": "module.db.aws_db_instance.main",
    "type": "aws_db_instance", "change": {"actions": ["delete"]}}]})");
  const Matcher allows_all =
      superset({{"Effect", "Allow"}, {"Action", is_or_contains(regex(R"(\*$)"))}});
  const Matcher too_wide = json_text(superset({{"Statement", is_or_contains(allows_all)}}));
  const Matcher for_everything =
      json_text(superset({{"Statement", contains(superset({{"Resource", "*"}}))}}));
  const std::string text = documentation();
  for (
      const char* definition :
      {R"x(allows_all=superset({{"Effect","Allow"},{"Action",is_or_contains(regex(R"(\*$)"))}});)x",
       R"(too_wide=json_text(superset({{"Statement",is_or_contains(allows_all)}}));)"})
    BOOST_TEST(without_spaces(text).find(definition) != std::string::npos, definition);

  std::string tried;
  const auto rejects = [&](const Verdict& verdict, const char* call) {
    BOOST_TEST((!verdict && !verdict.undecided()), call << ": " << verdict);
    (tried += call) += '\n';
  };
#define TFPP_REJECTS(...) rejects(__VA_ARGS__, #__VA_ARGS__)
  TFPP_REJECTS(none(doc, resources("aws_internet_gateway")));
  TFPP_REJECTS(none(doc, resources(), with("acl", "public")));
  TFPP_REJECTS(none(doc, resources(), with("input.image", substring(":latest"))));
  TFPP_REJECTS(all(doc, resources("terraform_data.web"), with("input.replicas", at_least(2))));
  TFPP_REJECTS(all(doc, resources("aws_*"), with("tags.network", "lab")));
  TFPP_REJECTS(all(plan, planned_outputs("*_key"), with("sensitive", true)));
  TFPP_REJECTS(none(plan, creates("aws_iam_policy"), with("policy", too_wide)));
  TFPP_REJECTS(all(doc, resources("aws_*"), with("tags.Owner")));
  TFPP_REJECTS(none(doc, resources("aws_internet_gateway").without_modules()));
  TFPP_REJECTS(none(doc, resources(), with("vpc_security_group_ids", contains("sg-ssh"))));
  TFPP_REJECTS(
      none(plan, creates("aws_db_instance"), with("storage_encrypted", one_of(absent(), false))));
  TFPP_REJECTS(none(plan, creates("aws_db_instance"),
                    with("publicly_accessible", all_of(anything(), true))));
  TFPP_REJECTS(
      all(plan, creates("aws_db_instance"), with("storage_encrypted", all_of(anything(), true))));
  TFPP_REJECTS(
      all(plan, creates("aws_db_instance"), with("publicly_accessible", one_of(absent(), false))));
  TFPP_REJECTS(none(plan, data_sources("aws_iam_policy_document"),
                    with("statement", contains(superset({{"actions", contains("s3:*")}})))));
  TFPP_REJECTS(all(plan, creates("aws_*").having("tags"), with("tags.Owner")));
  const auto without_default =
      creates("aws_*").having("tags").where_provider(without("default_tags.tags.Owner"));
  TFPP_REJECTS(none(plan, without_default, without("tags.Owner")));
  TFPP_REJECTS(none(plan, creates("aws_iam_policy"), with("policy", for_everything)));
  TFPP_REJECTS(none(plan, creates("aws_subnet"), with("map_public_ip_on_launch", true)));
  TFPP_REJECTS(none(removal, destroys("aws_db_*")));
  TFPP_REJECTS(keeps_addresses(doc, Document(), resources("aws_db_*")));
#undef TFPP_REJECTS
  BOOST_TEST(!none(removal, destroys()));

  std::set<std::string> documented = guards_in(text);
  BOOST_TEST(documented.erase(R"(none:resources("aws_subnet"),with("public",true))") == 1U,
             "the guide shows the verdict of this mistaken guard");
  const Document bucket = Document().add(Resource("aws_s3_bucket", "a"));
  BOOST_TEST(none(bucket, resources("aws_s3_buckt")).undecided());
  BOOST_TEST(documented.erase(R"(none:resources("aws_s3_buckt"))") == 1U,
             "the guide shows that this typo is noticed");
  BOOST_TEST(documented == guards_in(tried), boost::test_tools::per_element());
}

}  // namespace documented_guards_tests
