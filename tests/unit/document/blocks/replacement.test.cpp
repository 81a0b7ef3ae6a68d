// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/built_in.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <optional>
#include <string>

namespace replacement_tests {

using namespace tfpp;
using tfpp_test::line_of;
using tfpp_test::rejects;
using tfpp_test::this_file;
using tfpp_test::written;

BOOST_AUTO_TEST_SUITE(replacement)

BOOST_AUTO_TEST_CASE(a_setter_that_would_drop_elements_throws_and_changes_nothing) {
  Lifecycle tags = Lifecycle().ignore_changes({"tags"});
  const std::string before = written(Resource("t_r", "a").lifecycle(Lifecycle(tags)));
  BOOST_TEST(rejects([&] { tags.ignore_changes({"ami"}); },
                     {"lifecycle", line_of(tags), this_file(), "erase(\"ignore_changes\")"}));
  BOOST_TEST(written(Resource("t_r", "a").lifecycle(tags)) == before);
  BOOST_TEST(
      rejects([] { return Lifecycle().ignore_all_changes().ignore_changes({"ami"}); }, {"drop"}));

  const ProviderReference west("aws", "west");
  Module call = Module("m").source("a/b/c").providers({{"aws", west}});
  BOOST_TEST(rejects([&] { call.providers({{"google", west}}); }, {"module \"m\"", "providers"}));
  BOOST_CHECK_NO_THROW(call.providers({{"aws", ProviderReference("aws", "east")}}));
}

BOOST_AUTO_TEST_CASE(a_setter_may_keep_all_elements_or_follow_erase) {
  const auto tags = [] { return Lifecycle().ignore_changes({"tags"}); };
  BOOST_CHECK_NO_THROW(static_cast<void>(tags().ignore_changes({"ami", "tags"})));
  BOOST_CHECK_NO_THROW(static_cast<void>(tags().ignore_all_changes()));
  BOOST_CHECK_NO_THROW(static_cast<void>(tags().erase("ignore_changes").ignore_changes({"ami"})));
}

BOOST_AUTO_TEST_CASE(a_required_provider_keeps_its_version) {
  Terraform settings = Terraform().required_provider("aws", {.source = "a/aws", .version = "1"});
  BOOST_TEST(
      rejects([&] { settings.required_provider("aws", {.source = "b/aws"}); },
              {"terraform", this_file(), "set_in(\"required_providers.aws\", std::nullopt)"}));
  settings.set_in("required_providers.aws", std::nullopt);
  BOOST_CHECK_NO_THROW(settings.required_provider("aws", {.source = "b/aws"}));
}

BOOST_AUTO_TEST_CASE(a_setter_replaces_the_elements_of_a_loaded_block) {
  const ProviderReference west("aws", "west");
  Document loaded = load(written(Module("m").source("a/b/c").providers({{"aws", west}}),
                                 built_in::Data("a").input(List{1})))
                        .value();
  BOOST_CHECK_NO_THROW(
      loaded.edit<Module>("module.m", [&](Module& m) { m.providers({{"google", west}}); }));
  BOOST_CHECK_NO_THROW(
      loaded.edit<built_in::Data>("terraform_data.a", [](built_in::Data& d) { d.input(List{2}); }));
}

BOOST_AUTO_TEST_CASE(a_typed_setter_that_would_drop_elements_throws) {
  using Store = built_in::Data::Store;
  built_in::Data data = built_in::Data("a").input(List{"one"}).store(Store().input(1));
  const std::string before = written(built_in::Data(data));
  BOOST_TEST(rejects([&] { data.input(List{"two"}); }, {"\"a\"", this_file(), "erase(\"input\")"}));
  BOOST_TEST(rejects([&] { data.input(var("more")); }, {"drop"}));
  BOOST_TEST(rejects([&] { data.store(Store().version(1)); }, {"erase(\"store\")"}));
  BOOST_TEST(written(built_in::Data(data)) == before);
  BOOST_CHECK_NO_THROW(data.input(fn::concat(List{"one"}, var("more"))).store(Store().input(2)));
  BOOST_CHECK_NO_THROW(data.erase("input").input(1).input(2));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace replacement_tests
