// SPDX-License-Identifier: BSL-1.0
// The public interface of one release, written by tools/release_record/record_api.py. Do not edit.
// Each line compiles as long as programs can use one declaration. `a<T>()` is any value of type T.

#include <tfpp/access.hpp>
#include <tfpp/all.hpp>
#include <tfpp/backend_config.hpp>
#include <tfpp/blocks/action.hpp>
#include <tfpp/blocks/block.hpp>
#include <tfpp/blocks/changes.hpp>
#include <tfpp/blocks/check.hpp>
#include <tfpp/blocks/encryption.hpp>
#include <tfpp/blocks/language.hpp>
#include <tfpp/blocks/lifecycle.hpp>
#include <tfpp/blocks/list_resource.hpp>
#include <tfpp/blocks/locals.hpp>
#include <tfpp/blocks/meta_arguments.hpp>
#include <tfpp/blocks/mock_provider.hpp>
#include <tfpp/blocks/module.hpp>
#include <tfpp/blocks/output.hpp>
#include <tfpp/blocks/overrides.hpp>
#include <tfpp/blocks/provider.hpp>
#include <tfpp/blocks/provisioner.hpp>
#include <tfpp/blocks/resource.hpp>
#include <tfpp/blocks/run.hpp>
#include <tfpp/blocks/terraform.hpp>
#include <tfpp/blocks/variable.hpp>
#include <tfpp/body.hpp>
#include <tfpp/built_in.hpp>
#include <tfpp/check.hpp>
#include <tfpp/compare.hpp>
#include <tfpp/convert.hpp>
#include <tfpp/debug.hpp>
#include <tfpp/diagnostic.hpp>
#include <tfpp/diff.hpp>
#include <tfpp/document.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/error.hpp>
#include <tfpp/evaluate.hpp>
#include <tfpp/example_values.hpp>
#include <tfpp/expr.hpp>
#include <tfpp/file_kind.hpp>
#include <tfpp/fill.hpp>
#include <tfpp/fwd.hpp>
#include <tfpp/grammar.hpp>
#include <tfpp/identifiers.hpp>
#include <tfpp/implied_providers.hpp>
#include <tfpp/json.hpp>
#include <tfpp/load.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/merge.hpp>
#include <tfpp/minimum_version.hpp>
#include <tfpp/name.hpp>
#include <tfpp/ostream.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/project.hpp>
#include <tfpp/query_file.hpp>
#include <tfpp/refactor.hpp>
#include <tfpp/required_providers.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/rules.hpp>
#include <tfpp/save.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/schema_diff.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/source_map.hpp>
#include <tfpp/stream_writer.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/temporary_directory.hpp>
#include <tfpp/terraform.hpp>
#include <tfpp/test_file.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/type.hpp>
#include <tfpp/typed.hpp>
#include <tfpp/value.hpp>
#include <tfpp/variable_values.hpp>
#include <tfpp/verify.hpp>
#include <tfpp/version.hpp>
#include <tfpp/write.hpp>
#include <tfpp/write_hcl.hpp>
#include <tfpp/write_options.hpp>
#include <boost/json/value.hpp>
#include <concepts>
#include <filesystem>
#include <functional>
#include <map>
#include <ostream>
#include <type_traits>

#ifndef TFPP_HAS_STRUCTS
#error TFPP_HAS_STRUCTS is gone
#endif
#ifndef TFPP_VERSION_MAJOR
#error TFPP_VERSION_MAJOR is gone
#endif
#ifndef TFPP_VERSION_MINOR
#error TFPP_VERSION_MINOR is gone
#endif
#ifndef TFPP_VERSION_PATCH
#error TFPP_VERSION_PATCH is gone
#endif

#if !__has_include(<tfpp/src.hpp>)
#error tfpp/src.hpp is gone
#endif

template <class T> T&& a();
template <class T> void pass(const T&);
template <class Recorded, class Actual>
concept gives = (std::is_same_v<std::remove_cvref_t<Recorded>, std::remove_cvref_t<Actual>> ||
                 std::derived_from<std::remove_cvref_t<Actual>, std::remove_cvref_t<Recorded>>) &&
                (!std::is_reference_v<Recorded> || std::is_convertible_v<Actual, Recorded>);
#define JOIN(x, y) x##y
#define AT_LINE(line) JOIN(line_, line)
#define NAME(name) namespace AT_LINE(__LINE__) { using name; }
#define MEMBER(name, ...) struct AT_LINE(__LINE__) : __VA_ARGS__ { using __VA_ARGS__::name; };
#define VALID(...) void AT_LINE(__LINE__)() { (void)(__VA_ARGS__); }
#define ADDRESS(...) void AT_LINE(__LINE__)() { auto pointer = &__VA_ARGS__; }
#define GIVES(expression, ...) VALID(expression) static_assert(gives<__VA_ARGS__, decltype(expression)>);
#define UNPACK(value, ...) void AT_LINE(__LINE__)() { auto&& [__VA_ARGS__] = value; }

struct Plain { int size; };
enum class Choice { first, second };
struct Visitor { template <class... Arguments> void operator()(const Arguments&...) const {} };

GIVES((tfpp::render_template(a<const tfpp::Document&>(), a<const tfpp::ValueView&>())), tfpp::Document)
ADDRESS(tfpp::render_template)
GIVES((a<std::ostream&>() << a<const tfpp::BlockView&>()), std::ostream&)
static_assert(std::equality_comparable<tfpp::BlockView>);
VALID(a<std::ostream&>() << a<const tfpp::BlockView&>())
GIVES((a<const tfpp::BlockView&>() == a<const tfpp::BlockView&>()), bool)
GIVES((a<tfpp::MergeConflict&>().existing_file), std::string&)
GIVES((a<tfpp::MergeConflict&>().incoming_file), std::string&)
VALID(tfpp::MergeConflict{.declaration = a<decltype(tfpp::MergeConflict::declaration)>(), .conflicts_with = a<decltype(tfpp::MergeConflict::conflicts_with)>(), .address = a<decltype(tfpp::MergeConflict::address)>(), .existing = a<decltype(tfpp::MergeConflict::existing)>(), .incoming = a<decltype(tfpp::MergeConflict::incoming)>(), .identical = a<decltype(tfpp::MergeConflict::identical)>(), .existing_file = a<decltype(tfpp::MergeConflict::existing_file)>(), .incoming_file = a<decltype(tfpp::MergeConflict::incoming_file)>()})
UNPACK((a<tfpp::Address>()), m1, m2, m3)
UNPACK((a<tfpp::ApplyResult>()), m1, m2, m3, m4, m5, m6)
UNPACK((a<tfpp::ArgumentView>()), m1, m2)
UNPACK((a<tfpp::LiteralMember>()), m1, m2)
UNPACK((a<tfpp::BlockReference>()), m1, m2, m3, m4)
UNPACK((a<tfpp::Change>()), m1, m2, m3, m4, m5)
UNPACK((a<tfpp::CheckResult>()), m1, m2, m3)
UNPACK((a<tfpp::CommandOutput>()), m1, m2, m3)
UNPACK((a<tfpp::Diagnostic>()), m1, m2, m3, m4, m5, m6, m7, m8, m9, m10, m11, m12, m13, m14)
UNPACK((a<tfpp::DirectoryEntry>()), m1, m2)
UNPACK((a<tfpp::DynamicBlocks<std::function<void(tfpp::Resource&)>>>()), m1, m2, m3)
UNPACK((a<tfpp::Evaluated>()), m1, m2)
UNPACK((a<tfpp::EvaluatedType::Attribute>()), m1, m2, m3)
UNPACK((a<tfpp::EvaluatedValue::Bounds>()), m1, m2)
UNPACK((a<tfpp::Expansion>()), m1)
UNPACK((a<tfpp::ExprView>()), m1, m2, m3)
UNPACK((a<tfpp::FormatResult>()), m1, m2, m3)
UNPACK((a<tfpp::Formatted>()), m1, m2)
UNPACK((a<tfpp::InitResult>()), m1, m2)
UNPACK((a<tfpp::KnownType>()), m1)
UNPACK((a<tfpp::LoadedFile>()), m1, m2, m3)
UNPACK((a<tfpp::MapEntry>()), m1, m2)
UNPACK((a<tfpp::MergeConflict>()), m1, m2, m3, m4, m5, m6, m7, m8)
UNPACK((a<tfpp::ModuleFile>()), m1, m2)
UNPACK((a<tfpp::MoveSuggestions>()), m1, m2, m3, m4, m5)
UNPACK((a<tfpp::MoveWarning>()), m1, m2)
UNPACK((a<tfpp::ObjectMember>()), m1, m2, m3)
UNPACK((a<tfpp::OutputChange>()), m1, m2, m3, m4, m5, m6, m7, m8, m9)
UNPACK((a<tfpp::OutputValue>()), m1, m2, m3)
UNPACK((a<tfpp::Plan>()), m1, m2, m3, m4, m5, m6, m7, m8, m9, m10, m11, m12, m13, m14, m15, m16, m17, m18, m19)
UNPACK((a<tfpp::ProjectApplyResult>()), m1, m2)
UNPACK((a<tfpp::Reference>()), m1, m2, m3, m4)
UNPACK((a<tfpp::ReferencedFile>()), m1, m2)
UNPACK((a<tfpp::ReferencedValue>()), m1, m2)
UNPACK((a<tfpp::RefusedMove>()), m1, m2, m3, m4)
UNPACK((a<tfpp::ResourceChange>()), m1, m2, m3, m4, m5, m6, m7, m8, m9, m10, m11, m12, m13, m14, m15, m16, m17, m18, m19, m20, m21, m22, m23)
UNPACK((a<tfpp::Rule>()), m1, m2, m3, m4)
UNPACK((a<tfpp::SaveReport>()), m1, m2, m3, m4, m5, m6, m7, m8, m9, m10, m11)
UNPACK((a<tfpp::SchemaChange>()), m1, m2, m3, m4, m5, m6, m7, m8, m9)
UNPACK((a<tfpp::SourcePosition>()), m1, m2, m3)
UNPACK((a<tfpp::SourceRange>()), m1, m2, m3)
UNPACK((a<tfpp::State>()), m1, m2, m3, m4, m5)
UNPACK((a<tfpp::StateResource>()), m1, m2, m3, m4, m5, m6, m7, m8)
UNPACK((a<tfpp::SuggestedMove>()), m1, m2, m3)
UNPACK((a<tfpp::SyntaxProblem>()), m1, m2, m3, m4, m5, m6, m7)
UNPACK((a<tfpp::TerraformVersion>()), m1, m2, m3, m4)
UNPACK((a<tfpp::TestFileResult>()), m1, m2, m3)
UNPACK((a<tfpp::TestResult>()), m1, m2, m3, m4, m5, m6, m7)
UNPACK((a<tfpp::TestRunResult>()), m1, m2, m3)
UNPACK((a<tfpp::ValidateResult>()), m1, m2, m3)
UNPACK((a<tfpp::Where<std::function<tfpp::Expr(tfpp::Expr)>>>()), m1)
UNPACK((a<tfpp::grammar::Argument>()), m1, m2, m3, m4, m5, m6, m7, m8, m9)
UNPACK((a<tfpp::grammar::ArgumentOverride>()), m1, m2, m3, m4, m5)
UNPACK((a<tfpp::grammar::BlockOverride>()), m1, m2, m3)
UNPACK((a<tfpp::grammar::BlockType>()), m1, m2, m3, m4, m5, m6, m7, m8, m9, m10, m11, m12, m13, m14, m15, m16, m17, m18)
UNPACK((a<tfpp::grammar::BuiltInResource>()), m1, m2, m3)
UNPACK((a<tfpp::grammar::Label>()), m1, m2, m3)
UNPACK((a<tfpp::grammar::NestedBlock>()), m1, m2, m3, m4)
UNPACK((a<tfpp::grammar::Since>()), m1, m2)
UNPACK((a<tfpp::grammar::Target>()), m1, m2)
UNPACK((a<tfpp::grammar::Version>()), m1, m2)
UNPACK((a<tfpp::grammar::Word>()), m1, m2)
UNPACK((a<tfpp::testing::ChangeSelector>()), m1, m2, m3, m4, m5, m6)
