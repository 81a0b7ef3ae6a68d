// SPDX-License-Identifier: BSL-1.0
// Each case uses a reference to a destroyed object. That is undefined behavior, so no sanitizer may
// build this program. finished_chains.sh builds it in all the ways that users do.
#define BOOST_TEST_MODULE finished_chains
#include <tfpp/access.hpp>
#include <tfpp/built_in.hpp>
#include <tfpp/stream_writer.hpp>
#include <tfpp/tfpp.hpp>
// Header-only, the larger headers would take minutes to compile.
#ifdef TFPP_SEPARATE_COMPILATION
#include <tfpp/check.hpp>
#include <tfpp/diff.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/ostream.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/project.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/verify.hpp>
#include <tfpp/write_hcl.hpp>
#endif

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <sstream>
#include <string_view>

#ifdef __clang__
#pragma clang diagnostic ignored "-Wdangling"
#else
#pragma GCC diagnostic ignored "-Wpragmas"
#pragma GCC diagnostic ignored "-Wdangling-pointer"
#pragma GCC diagnostic ignored "-Wdangling-reference"
#pragma GCC diagnostic ignored "-Wuninitialized"
#pragma GCC diagnostic ignored "-Wmaybe-uninitialized"
#endif

namespace {

using namespace tfpp;

bool has_advice(const Error& error) {
  return std::string_view(error.what()).contains("has already been destroyed");
}

/// Returns a reference to a temporary, as a setter of the user's own can.
template <class T>
T& dangle(T&& temporary) {
  return static_cast<T&>(temporary);  // NOLINT(readability-redundant-casting): else it moves.
}

template <class T, class Use>
[[gnu::noinline]] void call_apart(T& dead, const Use& use) {
  use(dead);
}

// The use has a stack frame of its own. Otherwise the optimizer may put one of its objects where
// the destroyed one was, and nothing can tell the two apart.
#define TFPP_REJECTS(chain, ...)                                                               \
  BOOST_CHECK_EXCEPTION(                                                                       \
      ([] {                                                                                    \
        auto& finished = dangle(chain);                                                        \
        call_apart(finished, [](decltype(finished) dead) { static_cast<void>(__VA_ARGS__); }); \
      }()),                                                                                    \
      Error, has_advice)

Resource web() { return Resource("aws_instance", "web"); }

}  // namespace

// NOLINTBEGIN(clang-analyzer-*,performance-*): the mistakes are the point.

BOOST_AUTO_TEST_CASE(a_block_does_not_take_the_name_of_the_next_one) {
  const auto mistake = [] {
    const auto& admin = dangle(Resource("random_password", "admin").set("length", 32));
    const auto& guest = dangle(Resource("random_password", "guest").set("length", 8));
    return Locals({{"a", admin.attr("result")}, {"b", guest.attr("result")}});
  };
  BOOST_CHECK_EXCEPTION(mistake(), Error, has_advice);
}

BOOST_AUTO_TEST_CASE(each_use_of_a_block_throws) {
  TFPP_REJECTS(web().set("a", 1), dead.ref());
  TFPP_REJECTS(web().set("a", 1), Document().add(dead));
  TFPP_REJECTS(web().set("a", 1), web().set("b", dead));
  TFPP_REJECTS(web().set("a", 1), web().depends_on(dead));
  TFPP_REJECTS(web().set("a", 1), Resource(dead));
  TFPP_REJECTS(web().set("a", 1), Block(dead));
  TFPP_REJECTS(web().set("a", 1), dead.set("b", 2));
  TFPP_REJECTS(web().set("a", 1), dead.erase("a"));
  TFPP_REJECTS(web().set("a", 1), dead.comment("Why."));
  TFPP_REJECTS(web().set("a", 1), dead.block("disk", {{"size", 1}}));
  TFPP_REJECTS(web().set("a", 1), dead.get("a"));
  TFPP_REJECTS(web().set("a", 1), dead.has("a"));
  TFPP_REJECTS(web().set("a", 1), dead.blocks("disk"));
  TFPP_REJECTS(web().set("a", 1), dead.arguments());
  TFPP_REJECTS(Variable("a").description("x"), dead.ref());
  TFPP_REJECTS(Output("a").value(1), Document().add(dead));
  TFPP_REJECTS(Module("a").source("./a"), dead.attr("id"));
  TFPP_REJECTS(Provider("aws").alias("a"), web().provider(dead));
  TFPP_REJECTS(Lifecycle().prevent_destroy(true), web().lifecycle(dead));
  TFPP_REJECTS(Dynamic("disk").for_each(List{1}).content({}), web().dynamic(dead));
  TFPP_REJECTS(EncryptionTarget().enforced(true), Encryption().state(dead));
}

BOOST_AUTO_TEST_CASE(each_use_of_a_typed_class_throws) {
  TFPP_REJECTS(built_in::Data("a").input(1), dead.output());
  TFPP_REJECTS(built_in::Data("a").input(1), Document().add(dead));
  TFPP_REJECTS(built_in::backend::S3().bucket("b"), Terraform().backend(dead));
}

BOOST_AUTO_TEST_CASE(each_use_of_a_body_throws) {
  TFPP_REJECTS(Body().set("a", 1), web().block("disk", dead));
  TFPP_REJECTS(Body().set("a", 1), web().block_in_list("disk", dead));
  TFPP_REJECTS(Body().set("a", 1), Dynamic("disk").content(dead));
  TFPP_REJECTS(Body().set("a", 1), Terraform().backend("s3", dead));
  TFPP_REJECTS(Body().set("a", 1), dead.set("b", 2));
}

BOOST_AUTO_TEST_CASE(each_use_of_a_value_throws) {
  TFPP_REJECTS(Object().set("a", 1), web().set("tags", dead));
  TFPP_REJECTS(Object().set("a", 1), web().block("disk", dead));
  TFPP_REJECTS(Object().set("a", 1), Object(dead));
  TFPP_REJECTS(Object().set("a", 1), dead.set("b", 2));
  TFPP_REJECTS(Object().set("a", 1), fn::jsonencode(dead));
  TFPP_REJECTS(List<>().add(1), web().set("ports", dead));
  TFPP_REJECTS(List<>().add(1), dead.add(2));
  TFPP_REJECTS(Template().literal("a"), dead.expr());
  TFPP_REJECTS(Template().literal("a"), dead.interpolate(var("b")));
}

BOOST_AUTO_TEST_CASE(each_use_of_a_document_throws) {
  TFPP_REJECTS(Document().add(web()), to_json(dead));
  TFPP_REJECTS(Document().add(web()), dead.save("/nonexistent/main.tf.json"));
  TFPP_REJECTS(Document().add(web()), dead.add(Variable("a")));
  TFPP_REJECTS(Document().add(web()), dead.comment("Why."));
  TFPP_REJECTS(Document().add(web()), Document().add(dead));
  TFPP_REJECTS(Document().add(web()), Document(dead));
  TFPP_REJECTS(Document().add(web()), dead.blocks());
  TFPP_REJECTS(Document().add(web()), dead.resources());
  TFPP_REJECTS(Document().add(web()), dead.find("aws_instance.web"));
  TFPP_REJECTS(StreamWriter([](const char*, std::size_t) {}), dead.finish());
}

#ifdef TFPP_SEPARATE_COMPILATION

namespace {
Document stack() { return Document().add(web()); }
}  // namespace

BOOST_AUTO_TEST_CASE(the_tools_reject_such_a_document) {
  TFPP_REJECTS(Document().add(web()), to_hcl(dead));
  TFPP_REJECTS(Document().add(web()), dead == stack());
  TFPP_REJECTS(Document().add(web()), diff(stack(), dead));
  TFPP_REJECTS(Document().add(web()), dead.erase("aws_instance.web"));
  TFPP_REJECTS(Document().add(web()), check(dead));
  TFPP_REJECTS(Document().add(web()), plan_offline(dead));
  TFPP_REJECTS(Document().add(web()), testing::none(dead, testing::resources()));
  TFPP_REJECTS(Document().add(web()), dead.edit<Block>("aws_instance.web", [](Block&) {}));
  TFPP_REJECTS(Document().add(web()), dead.for_each<Resource>("*", [](Resource&) {}));
  TFPP_REJECTS(Document().add(web()),
               dead.rename("aws_instance.web", "aws_instance.app", {.moved = false}));
  TFPP_REJECTS(Document().add(web()), dead.add_or_replace(web()));
  TFPP_REJECTS(Document().add(web()), dead.references());
  TFPP_REJECTS(Document().add(web()), verify(dead));
  TFPP_REJECTS(Document().add(web()), conform(dead, Schemas()));
  TFPP_REJECTS(Document().add(web()), testing::checks_clean(dead));
  TFPP_REJECTS(Document().add(web()), Scope(dead, "a").add(web()));
  TFPP_REJECTS(Document().add(web()), Root("app").add(dead));
  TFPP_REJECTS(Document().add(web()), std::ostringstream() << dead);
  TFPP_REJECTS(web().set("a", 1), std::ostringstream() << dead);
  TFPP_REJECTS(web().set("a", 1), stack().add_or_replace(dead));
  TFPP_REJECTS(web().set("a", 1), dead.merge("tags", {{"a", 1}}));
  TFPP_REJECTS(web().set("a", 1), dead.edit_blocks("disk", [](Body&) {}));
  TFPP_REJECTS(Object().set("a", 1), std::ostringstream() << dead);
  TFPP_REJECTS(web().set("a", 1), dead == web());
  TFPP_REJECTS(web().set("a", 1), dead.set_in("b.c", 1));
  TFPP_REJECTS(Object().set("a", 1), dead == Object());
}

BOOST_AUTO_TEST_CASE(each_use_of_a_project_or_its_parts_throws) {
  TFPP_REJECTS(Root("app").add(web()), Project().add(dead));
  TFPP_REJECTS(Root("app").add(web()), dead.document());
  TFPP_REJECTS(Root("app").add(web()), Root("other").read(dead));
  TFPP_REJECTS(Root("app").add(web()), check(dead));
  TFPP_REJECTS(LocalModule("m").add(web()), Root("app").call("m", dead));
  TFPP_REJECTS(Project().add(Root("app")), dead.save("/nonexistent", {.dry_run = true}));
  TFPP_REJECTS(Project().add(Root("app")), dead.documents());
  TFPP_REJECTS(Project().add(Root("app")), dead.add(Root("other")));
  TFPP_REJECTS(Project().add(Root("app")), check(dead));
  TFPP_REJECTS(Project().add(Root("app")), testing::none(dead, testing::resources()));
  TFPP_REJECTS(Project().add(Root("app")), plan_offline(dead));
  TFPP_REJECTS(Mocks().data("*", {}), plan_offline(stack(), {.mocks = dead}));
  TFPP_REJECTS(Schemas().add(Schemas()), conform(stack(), dead));
}

#endif

// NOLINTEND(clang-analyzer-*,performance-*)
