// SPDX-License-Identifier: BSL-1.0
// The public interface of one release, written by tools/release_record/record_api.py. Do not edit.
// Each line compiles as long as programs can use one declaration. `a<T>()` is any value of type T.

#include <tfpp/access.hpp>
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
#include <tfpp/diagnostic.hpp>
#include <tfpp/diff.hpp>
#include <tfpp/document.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/error.hpp>
#include <tfpp/evaluate.hpp>
#include <tfpp/example_values.hpp>
#include <tfpp/expr.hpp>
#include <tfpp/file_kind.hpp>
#include <tfpp/fwd.hpp>
#include <tfpp/grammar.hpp>
#include <tfpp/identifiers.hpp>
#include <tfpp/implied_providers.hpp>
#include <tfpp/json.hpp>
#include <tfpp/load.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/merge.hpp>
#include <tfpp/minimum_version.hpp>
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

#ifndef TFPP_LIFETIMEBOUND
#error TFPP_LIFETIMEBOUND is gone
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
#define GIVES(expression, ...) VALID(expression) static_assert(gives<__VA_ARGS__, decltype(expression)>);

struct Plain { int size; };
enum class Choice { first, second };
struct Visitor { template <class... Arguments> void operator()(const Arguments&...) const {} };

GIVES((tfpp::output(a<std::string_view>())), tfpp::Expr)
GIVES((tfpp::output(a<const tfpp::Output&>())), tfpp::Expr)
GIVES((tfpp::run(a<std::string_view>())), tfpp::Expr)
GIVES((tfpp::var(a<std::string_view>())), tfpp::Expr)
GIVES((tfpp::local(a<std::string_view>())), tfpp::Expr)
GIVES((tfpp::resource(a<std::string_view>(), a<std::string_view>())), tfpp::Expr)
GIVES((tfpp::data(a<std::string_view>(), a<std::string_view>())), tfpp::Expr)
GIVES((tfpp::ephemeral(a<std::string_view>(), a<std::string_view>())), tfpp::Expr)
GIVES((tfpp::module(a<std::string_view>())), tfpp::Expr)
GIVES((tfpp::load_plan(a<const tfpp::PathText&>())), tfpp::Plan)
GIVES((tfpp::parse_plan(a<std::string_view>())), tfpp::Plan)
GIVES((tfpp::load_state(a<const tfpp::PathText&>())), tfpp::State)
GIVES((tfpp::parse_state(a<std::string_view>())), tfpp::State)
NAME(tfpp::ActionEvent)
GIVES((tfpp::ActionEvent::before_create), tfpp::ActionEvent)
GIVES((tfpp::ActionEvent::after_create), tfpp::ActionEvent)
GIVES((tfpp::ActionEvent::before_update), tfpp::ActionEvent)
GIVES((tfpp::ActionEvent::after_update), tfpp::ActionEvent)
GIVES((tfpp::ActionEvent::before_destroy), tfpp::ActionEvent)
GIVES((tfpp::ActionEvent::after_destroy), tfpp::ActionEvent)
NAME(tfpp::ActionFailure)
GIVES((tfpp::ActionFailure::halt), tfpp::ActionFailure)
GIVES((tfpp::ActionFailure::taint), tfpp::ActionFailure)
GIVES((tfpp::ActionFailure::continue_), tfpp::ActionFailure)
NAME(tfpp::Command)
GIVES((tfpp::Command::plan), tfpp::Command)
GIVES((tfpp::Command::apply), tfpp::Command)
NAME(tfpp::When)
GIVES((tfpp::When::create), tfpp::When)
GIVES((tfpp::When::destroy), tfpp::When)
NAME(tfpp::OnFailure)
GIVES((tfpp::OnFailure::fail), tfpp::OnFailure)
GIVES((tfpp::OnFailure::continue_), tfpp::OnFailure)
NAME(tfpp::PlanMode)
GIVES((tfpp::PlanMode::normal), tfpp::PlanMode)
GIVES((tfpp::PlanMode::refresh_only), tfpp::PlanMode)
NAME(tfpp::ChangeKind)
GIVES((tfpp::ChangeKind::added), tfpp::ChangeKind)
GIVES((tfpp::ChangeKind::removed), tfpp::ChangeKind)
GIVES((tfpp::ChangeKind::changed), tfpp::ChangeKind)
NAME(tfpp::Severity)
GIVES((tfpp::Severity::error), tfpp::Severity)
GIVES((tfpp::Severity::warning), tfpp::Severity)
NAME(tfpp::EvaluatedKind)
GIVES((tfpp::EvaluatedKind::dynamic), tfpp::EvaluatedKind)
GIVES((tfpp::EvaluatedKind::boolean), tfpp::EvaluatedKind)
GIVES((tfpp::EvaluatedKind::number), tfpp::EvaluatedKind)
GIVES((tfpp::EvaluatedKind::string), tfpp::EvaluatedKind)
GIVES((tfpp::EvaluatedKind::list), tfpp::EvaluatedKind)
GIVES((tfpp::EvaluatedKind::set), tfpp::EvaluatedKind)
GIVES((tfpp::EvaluatedKind::map), tfpp::EvaluatedKind)
GIVES((tfpp::EvaluatedKind::tuple), tfpp::EvaluatedKind)
GIVES((tfpp::EvaluatedKind::object), tfpp::EvaluatedKind)
NAME(tfpp::EvaluatedMarks)
GIVES((tfpp::EvaluatedMarks::none), tfpp::EvaluatedMarks)
GIVES((tfpp::EvaluatedMarks::sensitive), tfpp::EvaluatedMarks)
GIVES((tfpp::EvaluatedMarks::ephemeral), tfpp::EvaluatedMarks)
NAME(tfpp::Visit)
GIVES((tfpp::Visit::inside), tfpp::Visit)
GIVES((tfpp::Visit::past), tfpp::Visit)
GIVES((tfpp::Visit::stop), tfpp::Visit)
NAME(tfpp::FileKind)
GIVES((tfpp::FileKind::configuration), tfpp::FileKind)
GIVES((tfpp::FileKind::test), tfpp::FileKind)
GIVES((tfpp::FileKind::mock), tfpp::FileKind)
GIVES((tfpp::FileKind::query), tfpp::FileKind)
GIVES((tfpp::FileKind::variables), tfpp::FileKind)
GIVES((tfpp::FileKind::backend), tfpp::FileKind)
NAME(tfpp::Syntax)
GIVES((tfpp::Syntax::json), tfpp::Syntax)
GIVES((tfpp::Syntax::native), tfpp::Syntax)
NAME(tfpp::AddressKind)
GIVES((tfpp::AddressKind::resource), tfpp::AddressKind)
GIVES((tfpp::AddressKind::data), tfpp::AddressKind)
GIVES((tfpp::AddressKind::ephemeral), tfpp::AddressKind)
GIVES((tfpp::AddressKind::action), tfpp::AddressKind)
GIVES((tfpp::AddressKind::variable), tfpp::AddressKind)
GIVES((tfpp::AddressKind::local), tfpp::AddressKind)
GIVES((tfpp::AddressKind::module), tfpp::AddressKind)
GIVES((tfpp::AddressKind::each), tfpp::AddressKind)
GIVES((tfpp::AddressKind::count), tfpp::AddressKind)
GIVES((tfpp::AddressKind::path), tfpp::AddressKind)
GIVES((tfpp::AddressKind::terraform), tfpp::AddressKind)
GIVES((tfpp::AddressKind::self_), tfpp::AddressKind)
GIVES((tfpp::AddressKind::unknown), tfpp::AddressKind)
NAME(tfpp::ChangeAction)
GIVES((tfpp::ChangeAction::no_op), tfpp::ChangeAction)
GIVES((tfpp::ChangeAction::create), tfpp::ChangeAction)
GIVES((tfpp::ChangeAction::read), tfpp::ChangeAction)
GIVES((tfpp::ChangeAction::update), tfpp::ChangeAction)
GIVES((tfpp::ChangeAction::destroy), tfpp::ChangeAction)
GIVES((tfpp::ChangeAction::replace), tfpp::ChangeAction)
GIVES((tfpp::ChangeAction::forget), tfpp::ChangeAction)
GIVES((tfpp::ChangeAction::other), tfpp::ChangeAction)
NAME(tfpp::RuleLevel)
GIVES((tfpp::RuleLevel::language), tfpp::RuleLevel)
GIVES((tfpp::RuleLevel::tool), tfpp::RuleLevel)
GIVES((tfpp::RuleLevel::lint), tfpp::RuleLevel)
GIVES((tfpp::RuleLevel::custom), tfpp::RuleLevel)
NAME(tfpp::RuleStage)
GIVES((tfpp::RuleStage::load), tfpp::RuleStage)
GIVES((tfpp::RuleStage::check), tfpp::RuleStage)
GIVES((tfpp::RuleStage::evaluation), tfpp::RuleStage)
NAME(tfpp::NestingMode)
GIVES((tfpp::NestingMode::single), tfpp::NestingMode)
GIVES((tfpp::NestingMode::group), tfpp::NestingMode)
GIVES((tfpp::NestingMode::list), tfpp::NestingMode)
GIVES((tfpp::NestingMode::set), tfpp::NestingMode)
GIVES((tfpp::NestingMode::map), tfpp::NestingMode)
NAME(tfpp::SchemaKind)
GIVES((tfpp::SchemaKind::resource), tfpp::SchemaKind)
GIVES((tfpp::SchemaKind::data_source), tfpp::SchemaKind)
GIVES((tfpp::SchemaKind::ephemeral), tfpp::SchemaKind)
GIVES((tfpp::SchemaKind::list), tfpp::SchemaKind)
GIVES((tfpp::SchemaKind::action), tfpp::SchemaKind)
GIVES((tfpp::SchemaKind::state_store), tfpp::SchemaKind)
GIVES((tfpp::SchemaKind::identity), tfpp::SchemaKind)
GIVES((tfpp::SchemaKind::function), tfpp::SchemaKind)
NAME(tfpp::Precedence)
GIVES((tfpp::Precedence::conditional), tfpp::Precedence)
GIVES((tfpp::Precedence::logical_or), tfpp::Precedence)
GIVES((tfpp::Precedence::logical_and), tfpp::Precedence)
GIVES((tfpp::Precedence::equality), tfpp::Precedence)
GIVES((tfpp::Precedence::comparison), tfpp::Precedence)
GIVES((tfpp::Precedence::additive), tfpp::Precedence)
GIVES((tfpp::Precedence::multiplicative), tfpp::Precedence)
GIVES((tfpp::Precedence::unary), tfpp::Precedence)
GIVES((tfpp::Precedence::primary), tfpp::Precedence)
NAME(tfpp::SyntaxKind)
GIVES((tfpp::SyntaxKind::null), tfpp::SyntaxKind)
GIVES((tfpp::SyntaxKind::boolean), tfpp::SyntaxKind)
GIVES((tfpp::SyntaxKind::number), tfpp::SyntaxKind)
GIVES((tfpp::SyntaxKind::text), tfpp::SyntaxKind)
GIVES((tfpp::SyntaxKind::reference), tfpp::SyntaxKind)
GIVES((tfpp::SyntaxKind::postfix), tfpp::SyntaxKind)
GIVES((tfpp::SyntaxKind::attribute), tfpp::SyntaxKind)
GIVES((tfpp::SyntaxKind::index), tfpp::SyntaxKind)
GIVES((tfpp::SyntaxKind::splat), tfpp::SyntaxKind)
GIVES((tfpp::SyntaxKind::unary), tfpp::SyntaxKind)
GIVES((tfpp::SyntaxKind::binary), tfpp::SyntaxKind)
GIVES((tfpp::SyntaxKind::conditional), tfpp::SyntaxKind)
GIVES((tfpp::SyntaxKind::call), tfpp::SyntaxKind)
GIVES((tfpp::SyntaxKind::tuple), tfpp::SyntaxKind)
GIVES((tfpp::SyntaxKind::object), tfpp::SyntaxKind)
GIVES((tfpp::SyntaxKind::for_tuple), tfpp::SyntaxKind)
GIVES((tfpp::SyntaxKind::for_object), tfpp::SyntaxKind)
GIVES((tfpp::SyntaxKind::name), tfpp::SyntaxKind)
GIVES((tfpp::SyntaxKind::template_text), tfpp::SyntaxKind)
GIVES((tfpp::SyntaxKind::template_if), tfpp::SyntaxKind)
GIVES((tfpp::SyntaxKind::template_for), tfpp::SyntaxKind)
NAME(tfpp::SyntaxOperator)
GIVES((tfpp::SyntaxOperator::none), tfpp::SyntaxOperator)
GIVES((tfpp::SyntaxOperator::logical_or), tfpp::SyntaxOperator)
GIVES((tfpp::SyntaxOperator::logical_and), tfpp::SyntaxOperator)
GIVES((tfpp::SyntaxOperator::equal), tfpp::SyntaxOperator)
GIVES((tfpp::SyntaxOperator::not_equal), tfpp::SyntaxOperator)
GIVES((tfpp::SyntaxOperator::less), tfpp::SyntaxOperator)
GIVES((tfpp::SyntaxOperator::less_equal), tfpp::SyntaxOperator)
GIVES((tfpp::SyntaxOperator::greater), tfpp::SyntaxOperator)
GIVES((tfpp::SyntaxOperator::greater_equal), tfpp::SyntaxOperator)
GIVES((tfpp::SyntaxOperator::add), tfpp::SyntaxOperator)
GIVES((tfpp::SyntaxOperator::subtract), tfpp::SyntaxOperator)
GIVES((tfpp::SyntaxOperator::multiply), tfpp::SyntaxOperator)
GIVES((tfpp::SyntaxOperator::divide), tfpp::SyntaxOperator)
GIVES((tfpp::SyntaxOperator::remainder), tfpp::SyntaxOperator)
GIVES((tfpp::SyntaxOperator::negate), tfpp::SyntaxOperator)
GIVES((tfpp::SyntaxOperator::logical_not), tfpp::SyntaxOperator)
NAME(tfpp::TerraformFailure)
GIVES((tfpp::TerraformFailure::not_found), tfpp::TerraformFailure)
GIVES((tfpp::TerraformFailure::cannot_start), tfpp::TerraformFailure)
GIVES((tfpp::TerraformFailure::timed_out), tfpp::TerraformFailure)
GIVES((tfpp::TerraformFailure::canceled), tfpp::TerraformFailure)
GIVES((tfpp::TerraformFailure::killed), tfpp::TerraformFailure)
GIVES((tfpp::TerraformFailure::rejected), tfpp::TerraformFailure)
GIVES((tfpp::TerraformFailure::unreadable), tfpp::TerraformFailure)
NAME(tfpp::TestStatus)
GIVES((tfpp::TestStatus::pending), tfpp::TestStatus)
GIVES((tfpp::TestStatus::skipped), tfpp::TestStatus)
GIVES((tfpp::TestStatus::passed), tfpp::TestStatus)
GIVES((tfpp::TestStatus::failed), tfpp::TestStatus)
GIVES((tfpp::TestStatus::errored), tfpp::TestStatus)
NAME(tfpp::ValueKind)
GIVES((tfpp::ValueKind::null), tfpp::ValueKind)
GIVES((tfpp::ValueKind::boolean), tfpp::ValueKind)
GIVES((tfpp::ValueKind::number), tfpp::ValueKind)
GIVES((tfpp::ValueKind::text), tfpp::ValueKind)
GIVES((tfpp::ValueKind::expression), tfpp::ValueKind)
GIVES((tfpp::ValueKind::list), tfpp::ValueKind)
GIVES((tfpp::ValueKind::object), tfpp::ValueKind)
NAME(tfpp::Order)
GIVES((tfpp::Order::insertion), tfpp::Order)
GIVES((tfpp::Order::sorted), tfpp::Order)
GIVES((tfpp::Order::canonical), tfpp::Order)
NAME(tfpp::Form)
GIVES((tfpp::Form::concise), tfpp::Form)
GIVES((tfpp::Form::general), tfpp::Form)
NAME(tfpp::DiffOptions)
NAME(tfpp::MemberView)
static_assert(std::is_copy_constructible_v<tfpp::MemberView>);
static_assert(std::is_move_constructible_v<tfpp::MemberView>);
GIVES((a<tfpp::MemberView&>().key), tfpp::BasicKey<true>&)
GIVES((a<tfpp::MemberView&>().value), tfpp::BasicView<true>&)
VALID(tfpp::MemberView{.key = a<decltype(tfpp::MemberView::key)>(), .value = a<decltype(tfpp::MemberView::value)>()})
NAME(tfpp::LiteralMember)
static_assert(std::is_copy_constructible_v<tfpp::LiteralMember>);
static_assert(std::is_move_constructible_v<tfpp::LiteralMember>);
GIVES((a<tfpp::LiteralMember&>().key), tfpp::BasicKey<false>&)
GIVES((a<tfpp::LiteralMember&>().value), tfpp::BasicView<false>&)
VALID(tfpp::LiteralMember{.key = a<decltype(tfpp::LiteralMember::key)>(), .value = a<decltype(tfpp::LiteralMember::value)>()})
NAME(tfpp::ValueView)
static_assert(std::is_copy_constructible_v<tfpp::ValueView>);
static_assert(std::is_move_constructible_v<tfpp::ValueView>);
VALID(pass<tfpp::ValueView>(a<const tfpp::ValueView&>()))
VALID(pass<tfpp::ValueView>(a<std::nullptr_t>()))
VALID(pass<tfpp::ValueView>(a<std::nullopt_t>()))
VALID(pass<tfpp::ValueView>(a<const char*>()))
VALID(pass<tfpp::ValueView>(a<std::initializer_list<tfpp::BasicMember<true>>>()))
VALID(pass<tfpp::ValueView>(a<const int&>()))
GIVES((a<const tfpp::ValueView&>().is_absent()), bool)
VALID(a<const tfpp::ValueView&>().emit(a<tfpp::ValueSink&>()))
GIVES((a<const tfpp::ValueView&>().emit_single(a<tfpp::ValueSink&>())), bool)
GIVES((a<const tfpp::ValueView&>().as_members()), const std::initializer_list<tfpp::BasicMember<true>>*)
GIVES((a<const tfpp::ValueView&>().as_stored()), const char*)
GIVES((a<const tfpp::ValueView&>().as_text()), const std::string_view*)
GIVES((a<const tfpp::ValueView&>().as_expr()), const tfpp::Expr*)
GIVES((a<const tfpp::ValueView&>().as_boolean()), const bool*)
GIVES((a<const tfpp::ValueView&>().as_natural()), const unsigned long long*)
GIVES((a<const tfpp::ValueView&>().as_emitter<std::map<std::string, int>>()), const std::map<std::string, int>*)
NAME(tfpp::LiteralView)
static_assert(std::is_copy_constructible_v<tfpp::LiteralView>);
static_assert(std::is_move_constructible_v<tfpp::LiteralView>);
VALID(pass<tfpp::LiteralView>(a<const tfpp::LiteralView&>()))
VALID(pass<tfpp::LiteralView>(a<std::nullptr_t>()))
VALID(pass<tfpp::LiteralView>(a<std::nullopt_t>()))
VALID(pass<tfpp::LiteralView>(a<const char*>()))
VALID(pass<tfpp::LiteralView>(a<std::initializer_list<tfpp::BasicMember<false>>>()))
VALID(pass<tfpp::LiteralView>(a<const int&>()))
GIVES((a<const tfpp::LiteralView&>().is_absent()), bool)
VALID(a<const tfpp::LiteralView&>().emit(a<tfpp::ValueSink&>()))
GIVES((a<const tfpp::LiteralView&>().emit_single(a<tfpp::ValueSink&>())), bool)
GIVES((a<const tfpp::LiteralView&>().as_members()), const std::initializer_list<tfpp::BasicMember<false>>*)
GIVES((a<const tfpp::LiteralView&>().as_stored()), const char*)
GIVES((a<const tfpp::LiteralView&>().as_text()), const std::string_view*)
GIVES((a<const tfpp::LiteralView&>().as_expr()), const tfpp::Expr*)
GIVES((a<const tfpp::LiteralView&>().as_boolean()), const bool*)
GIVES((a<const tfpp::LiteralView&>().as_natural()), const unsigned long long*)
GIVES((a<const tfpp::LiteralView&>().as_emitter<std::map<std::string, int>>()), const std::map<std::string, int>*)
NAME(tfpp::OutputValues)
GIVES((tfpp::no_changes), tfpp::NoChanges)
VALID(tfpp::grouped)
GIVES((tfpp::self), tfpp::Expr)
VALID(tfpp::all_rules)
GIVES((tfpp::packed_schemas_suffix), std::string_view)
VALID(tfpp::schema_kinds)
GIVES((tfpp::source_map_suffix), std::string_view)
GIVES((tfpp::version), std::string_view)
GIVES((tfpp::terraform), tfpp::Product)
GIVES((tfpp::opentofu), tfpp::Product)
GIVES((tfpp::check(a<const tfpp::Document&>())), tfpp::Diagnostics)
GIVES((tfpp::check(a<const tfpp::Document&>(), a<const tfpp::CheckOptions&>())), tfpp::Diagnostics)
GIVES((tfpp::check(a<const tfpp::Loaded&>())), tfpp::Diagnostics)
GIVES((tfpp::check(a<const tfpp::Loaded&>(), a<const tfpp::CheckOptions&>())), tfpp::Diagnostics)
GIVES((tfpp::check(a<const tfpp::LoadedDirectory&>())), tfpp::Diagnostics)
GIVES((tfpp::check(a<const tfpp::LoadedDirectory&>(), a<const tfpp::CheckOptions&>())), tfpp::Diagnostics)
GIVES((tfpp::check(a<const tfpp::ModuleFiles&>())), tfpp::Diagnostics)
GIVES((tfpp::check(a<const tfpp::ModuleFiles&>(), a<const tfpp::CheckOptions&>())), tfpp::Diagnostics)
GIVES((tfpp::equal(a<const tfpp::Document&>(), a<const tfpp::Document&>())), bool)
GIVES((tfpp::equal(a<const tfpp::Document&>(), a<const tfpp::Document&>(), a<const tfpp::CompareOptions&>())), bool)
GIVES((tfpp::equal(a<const tfpp::Resource&>(), a<const tfpp::Resource&>())), bool)
GIVES((tfpp::equal(a<const tfpp::Resource&>(), a<const tfpp::Resource&>(), a<const tfpp::CompareOptions&>())), bool)
GIVES((tfpp::equal(a<const tfpp::Value&>(), a<const tfpp::Value&>())), bool)
GIVES((a<std::ostream&>() << a<tfpp::ChangeKind>()), std::ostream&)
GIVES((a<std::ostream&>() << a<const tfpp::Change&>()), std::ostream&)
GIVES((tfpp::assumptions(a<const tfpp::Document&>(), a<tfpp::Syntax>())), tfpp::Diagnostics)
GIVES((tfpp::assumptions(a<const tfpp::Document&>(), a<tfpp::Syntax>(), a<const tfpp::Schemas*>())), tfpp::Diagnostics)
GIVES((tfpp::to_cpp(a<const tfpp::Document&>())), std::string)
GIVES((tfpp::to_cpp(a<const tfpp::Document&>(), a<const tfpp::CppOptions&>())), std::string)
GIVES((tfpp::to_cpp(a<const tfpp::LoadedDirectory&>())), std::string)
GIVES((tfpp::to_cpp(a<const tfpp::LoadedDirectory&>(), a<const tfpp::CppOptions&>())), std::string)
GIVES((a<std::ostream&>() << a<tfpp::Severity>()), std::ostream&)
GIVES((a<std::ostream&>() << a<const tfpp::SourcePosition&>()), std::ostream&)
GIVES((a<std::ostream&>() << a<const tfpp::SourceRange&>()), std::ostream&)
GIVES((a<std::ostream&>() << a<const tfpp::Diagnostic&>()), std::ostream&)
GIVES((a<std::ostream&>() << a<const tfpp::Diagnostics&>()), std::ostream&)
GIVES((tfpp::diff(a<const tfpp::Document&>(), a<const tfpp::Document&>())), tfpp::Difference)
GIVES((tfpp::diff(a<const tfpp::Document&>(), a<const tfpp::Document&>(), a<const tfpp::DiffOptions&>())), tfpp::Difference)
VALID(tfpp::move_block(a<tfpp::Document&>(), a<std::string_view>(), a<tfpp::Document&>()))
GIVES((tfpp::apply_override(a<tfpp::Document&>(), a<const tfpp::Document&>())), std::vector<tfpp::OverrideProblem>)
GIVES((tfpp::evaluate(a<const tfpp::SyntaxTree&>(), a<std::string_view>(), a<tfpp::EvaluationScope&>(), a<tfpp::EvaluationBudget&>())), tfpp::Evaluated)
GIVES((tfpp::evaluate(a<const tfpp::SyntaxTree&>(), a<std::string_view>(), a<tfpp::EvaluationScope&>())), tfpp::Evaluated)
GIVES((a<const tfpp::EvaluatedType&>() == a<const tfpp::EvaluatedType&>()), bool)
GIVES((a<tfpp::EvaluatedMarks>() | a<tfpp::EvaluatedMarks>()), tfpp::EvaluatedMarks)
GIVES((tfpp::has_mark(a<tfpp::EvaluatedMarks>(), a<tfpp::EvaluatedMarks>())), bool)
GIVES((tfpp::without_mark(a<tfpp::EvaluatedMarks>(), a<tfpp::EvaluatedMarks>())), tfpp::EvaluatedMarks)
GIVES((tfpp::equal(a<const tfpp::EvaluatedValue&>(), a<const tfpp::EvaluatedValue&>())), std::optional<bool>)
GIVES((tfpp::example_values(a<const tfpp::Document&>())), tfpp::VariableValues)
GIVES((tfpp::expand(a<const tfpp::ValueView&>())), tfpp::Expansion)
GIVES((tfpp::call(a<std::string_view>(), a<const tfpp::Expr&>())), tfpp::Expr)
GIVES((tfpp::same(a<const tfpp::SyntaxTree&>(), a<const tfpp::SyntaxTree&>())), bool)
GIVES((tfpp::same(a<const tfpp::Expr&>(), a<const tfpp::Expr&>())), bool)
GIVES((tfpp::hash(a<const tfpp::Expr&>())), std::size_t)
GIVES((tfpp::template_if(a<const tfpp::ValueView&>(), a<const tfpp::ValueView&>())), tfpp::Expr)
GIVES((tfpp::template_if(a<const tfpp::ValueView&>(), a<const tfpp::ValueView&>(), a<const tfpp::ValueView&>())), tfpp::Expr)
GIVES((tfpp::template_for(a<const tfpp::ValueView&>(), a<std::function<tfpp::Expr(tfpp::Expr)>&&>())), tfpp::Expr)
GIVES((tfpp::to_native(a<const tfpp::Expr&>())), std::string)
GIVES((tfpp::entry(a<const tfpp::ValueView&>(), a<const tfpp::ValueView&>())), tfpp::MapEntry)
GIVES((tfpp::where(a<std::function<tfpp::Expr(tfpp::Expr)>&&>())), tfpp::Where<std::decay_t<std::function<tfpp::Expr(tfpp::Expr)>>>)
GIVES((tfpp::for_list(a<const tfpp::ValueView&>(), a<std::function<tfpp::Expr(tfpp::Expr)>&&>(), a<decltype(tfpp::where(std::function<tfpp::Expr(tfpp::Expr)>()))>())), tfpp::Expr)
GIVES((tfpp::for_map(a<const tfpp::ValueView&>(), a<std::function<tfpp::MapEntry(tfpp::Expr)>&&>(), a<decltype(tfpp::where(std::function<tfpp::Expr(tfpp::Expr)>()))>())), tfpp::Expr)
NAME(tfpp::operator""_tf)
GIVES((tfpp::parse_expression(a<std::string_view>())), tfpp::ParsedSyntax)
GIVES((tfpp::parse_template(a<std::string_view>())), tfpp::ParsedSyntax)
GIVES((tfpp::expr(a<std::string_view>())), tfpp::Expr)
GIVES((tfpp::template_expr(a<std::string_view>())), tfpp::Expr)
GIVES((tfpp::cond(a<const tfpp::ValueView&>(), a<const tfpp::ValueView&>(), a<const tfpp::ValueView&>())), tfpp::Expr)
GIVES((tfpp::to_native(a<const tfpp::ValueView&>())), std::string)
GIVES((tfpp::to_expr(a<const tfpp::ValueView&>())), tfpp::Expr)
GIVES((tfpp::references(a<const tfpp::Expr&>())), std::vector<tfpp::Reference>)
GIVES((tfpp::references(a<const tfpp::Expr&>(), a<std::span<const std::string_view>>())), std::vector<tfpp::Reference>)
GIVES((tfpp::rename(a<const tfpp::Expr&>(), a<const tfpp::Address&>(), a<const tfpp::Address&>())), tfpp::Expr)
GIVES((tfpp::substitute(a<const tfpp::Expr&>(), a<const tfpp::Address&>(), a<const tfpp::Expr&>())), tfpp::Expr)
GIVES((tfpp::tmpl("{}", a<const tfpp::Expr&>())), tfpp::Expr)
GIVES((tfpp::var<tfpp::types::string>(a<std::string_view>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::local<tfpp::types::string>(a<std::string_view>())), tfpp::Ref<tfpp::types::string>)
VALID(tfpp::cond(a<const tfpp::Expr&>(), a<const tfpp::ValueView&>(), a<const tfpp::ValueView&>()))
GIVES((tfpp::syntax(a<const tfpp::Expr&>())), tfpp::SyntaxTree)
VALID(tfpp::visit(a<const tfpp::SyntaxNode&>(), a<Visitor&&>()))
GIVES((tfpp::file_kind(a<std::string_view>())), tfpp::FileKind)
GIVES((tfpp::file_syntax(a<std::string_view>())), tfpp::Syntax)
GIVES((tfpp::identifier(a<std::string_view>())), std::string)
GIVES((tfpp::implied_providers(a<const tfpp::Document&>())), tfpp::Body)
VALID(tfpp::emit_value(a<tfpp::ValueSink&>(), a<const boost::json::value&>()))
GIVES((tfpp::to_boost_json(a<const tfpp::ValueView&>())), boost::json::value)
GIVES((tfpp::load(a<std::string>())), tfpp::Loaded)
GIVES((tfpp::load(a<std::string>(), a<const tfpp::LoadOptions&>())), tfpp::Loaded)
GIVES((tfpp::load_file(a<const tfpp::PathText&>())), tfpp::Loaded)
GIVES((tfpp::load_file(a<const tfpp::PathText&>(), a<tfpp::LoadOptions>())), tfpp::Loaded)
GIVES((tfpp::load_directory(a<const tfpp::PathText&>())), tfpp::LoadedDirectory)
GIVES((tfpp::load_directory(a<const tfpp::PathText&>(), a<const tfpp::LoadOptions&>())), tfpp::LoadedDirectory)
GIVES((a<std::ostream&>() << a<const tfpp::MergeConflict&>()), std::ostream&)
GIVES((tfpp::merge(a<tfpp::Document&>(), a<const tfpp::Document&>())), std::vector<tfpp::MergeConflict>)
GIVES((tfpp::minimum_version(a<const tfpp::Document&>())), std::string)
GIVES((tfpp::minimum_version(a<const tfpp::Document&>(), a<tfpp::Product>())), std::string)
GIVES((tfpp::minimum_version(a<const tfpp::ModuleFiles&>())), std::string)
GIVES((tfpp::minimum_version(a<const tfpp::ModuleFiles&>(), a<tfpp::Product>())), std::string)
GIVES((a<std::ostream&>() << a<tfpp::ValueKind>()), std::ostream&)
GIVES((a<std::ostream&>() << a<tfpp::FileKind>()), std::ostream&)
GIVES((a<std::ostream&>() << a<const tfpp::Address&>()), std::ostream&)
GIVES((a<std::ostream&>() << a<const tfpp::BlockReference&>()), std::ostream&)
GIVES((tfpp::parse_outputs(a<std::string_view>())), tfpp::State)
GIVES((tfpp::plan_offline(a<const tfpp::LoadedDirectory&>())), tfpp::Plan)
GIVES((tfpp::plan_offline(a<const tfpp::LoadedDirectory&>(), a<const tfpp::OfflineOptions&>())), tfpp::Plan)
GIVES((tfpp::plan_offline(a<const tfpp::Document&>())), tfpp::Plan)
GIVES((tfpp::plan_offline(a<const tfpp::Document&>(), a<const tfpp::OfflineOptions&>())), tfpp::Plan)
GIVES((a<std::ostream&>() << a<tfpp::ChangeAction>()), std::ostream&)
GIVES((a<std::ostream&>() << a<const tfpp::ResourceChange&>()), std::ostream&)
GIVES((a<std::ostream&>() << a<const tfpp::OutputChange&>()), std::ostream&)
GIVES((a<std::ostream&>() << a<const tfpp::OutputValue&>()), std::ostream&)
GIVES((a<std::ostream&>() << a<const tfpp::StateResource&>()), std::ostream&)
GIVES((a<std::ostream&>() << a<const tfpp::State&>()), std::ostream&)
GIVES((a<std::ostream&>() << a<const tfpp::Plan&>()), std::ostream&)
GIVES((tfpp::check(a<const tfpp::Project&>())), tfpp::Diagnostics)
GIVES((tfpp::check(a<const tfpp::Project&>(), a<const tfpp::CheckOptions&>())), tfpp::Diagnostics)
GIVES((tfpp::plan_offline(a<const tfpp::Project&>())), std::map<std::string, tfpp::Plan>)
GIVES((tfpp::plan_offline(a<const tfpp::Project&>(), a<const tfpp::OfflineOptions&>())), std::map<std::string, tfpp::Plan>)
GIVES((tfpp::suggest_moves(a<const tfpp::testing::Subject&>(), a<const tfpp::testing::Subject&>())), tfpp::MoveSuggestions)
GIVES((tfpp::suggest_moves(a<const tfpp::testing::Subject&>(), a<const tfpp::testing::Subject&>(), a<const std::optional<tfpp::Target>&>())), tfpp::MoveSuggestions)
VALID(tfpp::require_used_providers(a<tfpp::Document&>(), a<std::initializer_list<tfpp::KnownProvider>>()))
VALID(tfpp::require_used_providers(a<tfpp::Document&>(), a<std::initializer_list<tfpp::KnownProvider>>(), a<std::source_location>()))
GIVES((tfpp::rewrite(a<std::string_view>(), a<const tfpp::Document&>())), std::string)
GIVES((tfpp::rewrite(a<std::string_view>(), a<const tfpp::Document&>(), a<const tfpp::LoadOptions&>())), std::string)
GIVES((tfpp::format_hcl(a<std::string_view>())), tfpp::Formatted)
GIVES((tfpp::format_hcl(a<std::string_view>(), a<const std::string&>())), tfpp::Formatted)
GIVES((tfpp::find_rule(a<std::string_view>())), const tfpp::Rule*)
GIVES((tfpp::parse_schemas(a<std::string_view>())), tfpp::LoadedSchemas)
GIVES((tfpp::parse_schemas(a<std::string_view>(), a<const std::string&>())), tfpp::LoadedSchemas)
GIVES((tfpp::load_packed(a<const tfpp::PathText&>())), tfpp::LoadedSchemas)
GIVES((tfpp::load_schemas(a<const tfpp::PathText&>())), tfpp::LoadedSchemas)
GIVES((tfpp::conform(a<const tfpp::Document&>(), a<const tfpp::Schemas&>())), tfpp::Document)
GIVES((tfpp::built_in_schema()), const tfpp::ProviderSchema&)
GIVES((tfpp::built_in_schema(a<const tfpp::Target&>())), const tfpp::ProviderSchema&)
GIVES((tfpp::schema_address(a<tfpp::SchemaKind>(), a<std::string_view>())), std::string)
GIVES((tfpp::diff(a<const tfpp::Schemas&>(), a<const tfpp::Schemas&>())), tfpp::SchemaDifference)
GIVES((tfpp::diff(a<const tfpp::Schemas&>(), a<const tfpp::Schemas&>(), a<const tfpp::SchemaDiffOptions&>())), tfpp::SchemaDifference)
GIVES((tfpp::with_source_lines(a<const tfpp::Diagnostics&>(), a<const tfpp::PathText&>())), tfpp::Diagnostics)
VALID(tfpp::emit_value(a<tfpp::ValueSink&>(), a<const Choice&>()))
GIVES((tfpp::read_value(a<const tfpp::ValueReader&>(), a<std::type_identity<std::filesystem::path>>())), std::filesystem::path)
GIVES((tfpp::variables_of<Plain>()), std::vector<tfpp::Variable>)
GIVES((tfpp::variables_of<Plain>(a<const std::source_location&>())), std::vector<tfpp::Variable>)
GIVES((tfpp::spelling(a<tfpp::SyntaxOperator>())), std::string_view)
GIVES((tfpp::precedence(a<tfpp::SyntaxOperator>())), tfpp::Precedence)
GIVES((a<std::ostream&>() << a<tfpp::TerraformFailure>()), std::ostream&)
GIVES((tfpp::find_terraform()), std::optional<tfpp::TerraformProgram>)
GIVES((a<std::ostream&>() << a<const tfpp::ProjectApplyResult&>()), std::ostream&)
GIVES((a<std::ostream&>() << a<const tfpp::TerraformVersion&>()), std::ostream&)
GIVES((a<std::ostream&>() << a<const tfpp::InitResult&>()), std::ostream&)
GIVES((a<std::ostream&>() << a<const tfpp::ValidateResult&>()), std::ostream&)
GIVES((a<std::ostream&>() << a<const tfpp::ApplyResult&>()), std::ostream&)
GIVES((a<std::ostream&>() << a<tfpp::TestStatus>()), std::ostream&)
GIVES((a<std::ostream&>() << a<const tfpp::TestRunResult&>()), std::ostream&)
GIVES((a<std::ostream&>() << a<const tfpp::TestFileResult&>()), std::ostream&)
GIVES((a<std::ostream&>() << a<const tfpp::TestResult&>()), std::ostream&)
GIVES((a<std::ostream&>() << a<const tfpp::FormatResult&>()), std::ostream&)
GIVES((tfpp::number(a<std::string_view>())), tfpp::Number)
GIVES((tfpp::parse_type(a<std::string_view>())), tfpp::ParsedType)
GIVES((tfpp::type(a<std::string_view>())), tfpp::Type)
GIVES((tfpp::dynamic_blocks(a<const tfpp::ValueView&>(), a<std::function<void(tfpp::Resource&)>>())), tfpp::DynamicBlocks<std::function<void(tfpp::Resource&)>>)
GIVES((tfpp::dynamic_blocks(a<const tfpp::ValueView&>(), a<std::function<void(tfpp::Resource&)>>(), a<std::string_view>())), tfpp::DynamicBlocks<std::function<void(tfpp::Resource&)>>)
GIVES((tfpp::raw(a<const tfpp::ValueView&>())), tfpp::Value)
GIVES((tfpp::verify(a<const tfpp::Document&>())), tfpp::Verification)
GIVES((tfpp::verify(a<const tfpp::Document&>(), a<const tfpp::WriteOptions&>())), tfpp::Verification)
GIVES((tfpp::to_json(a<const tfpp::Document&>())), std::string)
GIVES((tfpp::to_json(a<const tfpp::Document&>(), a<const tfpp::WriteOptions&>())), std::string)
VALID(tfpp::write_chunks(a<const tfpp::Document&>(), a<std::function<void(const char*, std::size_t)>&&>()))
VALID(tfpp::write_chunks(a<const tfpp::Document&>(), a<std::function<void(const char*, std::size_t)>&&>(), a<const tfpp::WriteOptions&>()))
VALID(tfpp::write(a<std::ostream&>(), a<const tfpp::Document&>()))
VALID(tfpp::write(a<std::ostream&>(), a<const tfpp::Document&>(), a<const tfpp::WriteOptions&>()))
GIVES((tfpp::to_hcl(a<const tfpp::Document&>())), std::string)
GIVES((tfpp::to_hcl(a<const tfpp::Document&>(), a<const tfpp::WriteOptions&>())), std::string)
GIVES((tfpp::target(a<tfpp::Product>(), a<std::string_view>())), tfpp::Target)
NAME(tfpp::Action)
static_assert(std::is_copy_constructible_v<tfpp::Action>);
static_assert(std::is_move_constructible_v<tfpp::Action>);
static_assert(std::is_copy_assignable_v<tfpp::Action>);
static_assert(std::is_move_assignable_v<tfpp::Action>);
static_assert(std::equality_comparable<tfpp::Action>);
VALID(a<std::ostream&>() << a<const tfpp::Action&>())
VALID(pass<tfpp::Action>({a<std::string_view>(), a<std::string_view>()}))
VALID(pass<tfpp::Action>({a<std::string_view>(), a<std::string_view>(), a<const std::source_location&>()}))
GIVES((a<tfpp::Action>().config(a<std::initializer_list<tfpp::MemberView>>())), tfpp::Action&)
GIVES((a<tfpp::Action>().config(a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().config(a<const tfpp::Body&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().config(a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Action&)
GIVES((a<const tfpp::Action&>().ref()), tfpp::Expr)
GIVES((a<const tfpp::Action&>()[a<const tfpp::ValueView&>()]), tfpp::Expr)
GIVES((a<tfpp::Action>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Action&)
GIVES((a<tfpp::Action>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Action&)
GIVES((a<tfpp::Action>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Action&)
GIVES((a<tfpp::Action>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Action&)
GIVES((a<tfpp::Action>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().block(a<const tfpp::Resource&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().erase(a<const tfpp::Name&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().erase_blocks(a<std::string_view>())), tfpp::Action&)
GIVES((a<tfpp::Action>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().comment(a<std::string_view>())), tfpp::Action&)
GIVES((a<tfpp::Action>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().count(a<const tfpp::ValueView&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().count(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Action&)
GIVES((a<tfpp::Action>().for_each(a<const tfpp::ValueView&>())), tfpp::Action&)
GIVES((a<tfpp::Action>().for_each(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Action&)
GIVES((a<tfpp::Action>().provider(a<const tfpp::Provider&>())), tfpp::Action&)
NAME(tfpp::ActionTrigger)
static_assert(std::is_default_constructible_v<tfpp::ActionTrigger>);
static_assert(std::is_copy_constructible_v<tfpp::ActionTrigger>);
static_assert(std::is_move_constructible_v<tfpp::ActionTrigger>);
static_assert(std::is_copy_assignable_v<tfpp::ActionTrigger>);
static_assert(std::is_move_assignable_v<tfpp::ActionTrigger>);
static_assert(std::equality_comparable<tfpp::ActionTrigger>);
VALID(a<std::ostream&>() << a<const tfpp::ActionTrigger&>())
VALID(tfpp::ActionTrigger())
VALID(tfpp::ActionTrigger(a<const std::source_location&>()))
GIVES((a<tfpp::ActionTrigger>().events(a<tfpp::ActionEvent>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().actions(a<const tfpp::Action&>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().condition(a<const tfpp::ValueView&>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().condition(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().on_failure(a<tfpp::ActionFailure>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().block(a<const tfpp::Resource&>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().dynamic(a<const tfpp::Dynamic&>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().erase(a<const tfpp::Name&>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().erase_blocks(a<std::string_view>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().comment(a<std::string_view>())), tfpp::ActionTrigger&)
GIVES((a<tfpp::ActionTrigger>().comment_value(a<const tfpp::LiteralView&>())), tfpp::ActionTrigger&)
NAME(tfpp::Address)
static_assert(std::is_default_constructible_v<tfpp::Address>);
static_assert(std::is_copy_constructible_v<tfpp::Address>);
static_assert(std::is_move_constructible_v<tfpp::Address>);
static_assert(std::is_copy_assignable_v<tfpp::Address>);
static_assert(std::is_move_assignable_v<tfpp::Address>);
static_assert(std::equality_comparable<tfpp::Address>);
VALID(a<std::ostream&>() << a<const tfpp::Address&>())
GIVES((a<tfpp::Address&>().kind), tfpp::AddressKind&)
GIVES((a<tfpp::Address&>().type), std::string&)
GIVES((a<tfpp::Address&>().name), std::string&)
GIVES((a<const tfpp::Address&>().text()), std::string)
VALID(a<const tfpp::Address&>() <=> a<const tfpp::Address&>())
VALID(tfpp::Address{.kind = a<decltype(tfpp::Address::kind)>(), .type = a<decltype(tfpp::Address::type)>(), .name = a<decltype(tfpp::Address::name)>()})
NAME(tfpp::ApplyOptions)
static_assert(std::is_default_constructible_v<tfpp::ApplyOptions>);
static_assert(std::is_copy_constructible_v<tfpp::ApplyOptions>);
static_assert(std::is_move_constructible_v<tfpp::ApplyOptions>);
static_assert(std::is_copy_assignable_v<tfpp::ApplyOptions>);
static_assert(std::is_move_assignable_v<tfpp::ApplyOptions>);
GIVES((a<tfpp::ApplyOptions&>().plan_file), std::filesystem::path&)
GIVES((a<tfpp::ApplyOptions&>().variables), tfpp::Object&)
GIVES((a<tfpp::ApplyOptions&>().variable_files), std::vector<std::filesystem::path>&)
GIVES((a<tfpp::ApplyOptions&>().targets), std::vector<std::string>&)
GIVES((a<tfpp::ApplyOptions&>().exclude), std::vector<std::string>&)
GIVES((a<tfpp::ApplyOptions&>().replace), std::vector<std::string>&)
GIVES((a<tfpp::ApplyOptions&>().destroy), bool&)
GIVES((a<tfpp::ApplyOptions&>().refresh), bool&)
GIVES((a<tfpp::ApplyOptions&>().refresh_only), bool&)
GIVES((a<tfpp::ApplyOptions&>().run), tfpp::RunOptions&)
VALID(tfpp::ApplyOptions{.plan_file = a<decltype(tfpp::ApplyOptions::plan_file)>(), .variables = a<decltype(tfpp::ApplyOptions::variables)>(), .variable_files = a<decltype(tfpp::ApplyOptions::variable_files)>(), .targets = a<decltype(tfpp::ApplyOptions::targets)>(), .exclude = a<decltype(tfpp::ApplyOptions::exclude)>(), .replace = a<decltype(tfpp::ApplyOptions::replace)>(), .destroy = a<decltype(tfpp::ApplyOptions::destroy)>(), .refresh = a<decltype(tfpp::ApplyOptions::refresh)>(), .refresh_only = a<decltype(tfpp::ApplyOptions::refresh_only)>(), .run = a<decltype(tfpp::ApplyOptions::run)>()})
NAME(tfpp::ApplyResult)
static_assert(std::is_default_constructible_v<tfpp::ApplyResult>);
static_assert(std::is_copy_constructible_v<tfpp::ApplyResult>);
static_assert(std::is_move_constructible_v<tfpp::ApplyResult>);
static_assert(std::is_copy_assignable_v<tfpp::ApplyResult>);
static_assert(std::is_move_assignable_v<tfpp::ApplyResult>);
VALID(a<std::ostream&>() << a<const tfpp::ApplyResult&>())
GIVES((a<tfpp::ApplyResult&>().ok), bool&)
GIVES((a<tfpp::ApplyResult&>().added), std::size_t&)
GIVES((a<tfpp::ApplyResult&>().changed), std::size_t&)
GIVES((a<tfpp::ApplyResult&>().destroyed), std::size_t&)
GIVES((a<tfpp::ApplyResult&>().imported), std::size_t&)
GIVES((a<tfpp::ApplyResult&>().diagnostics), tfpp::Diagnostics&)
VALID(static_cast<bool>(a<const tfpp::ApplyResult&>()))
VALID(tfpp::ApplyResult{.ok = a<decltype(tfpp::ApplyResult::ok)>(), .added = a<decltype(tfpp::ApplyResult::added)>(), .changed = a<decltype(tfpp::ApplyResult::changed)>(), .destroyed = a<decltype(tfpp::ApplyResult::destroyed)>(), .imported = a<decltype(tfpp::ApplyResult::imported)>(), .diagnostics = a<decltype(tfpp::ApplyResult::diagnostics)>()})
NAME(tfpp::Argument)
NAME(tfpp::ArgumentView)
static_assert(std::is_default_constructible_v<tfpp::ArgumentView>);
static_assert(std::is_copy_constructible_v<tfpp::ArgumentView>);
static_assert(std::is_move_constructible_v<tfpp::ArgumentView>);
static_assert(std::is_copy_assignable_v<tfpp::ArgumentView>);
static_assert(std::is_move_assignable_v<tfpp::ArgumentView>);
GIVES((a<tfpp::ArgumentView&>().name), std::string_view&)
GIVES((a<tfpp::ArgumentView&>().value), tfpp::ValueReader&)
VALID(tfpp::ArgumentView{.name = a<decltype(tfpp::ArgumentView::name)>(), .value = a<decltype(tfpp::ArgumentView::value)>()})
NAME(tfpp::BackendConfig)
static_assert(std::is_default_constructible_v<tfpp::BackendConfig>);
static_assert(std::is_copy_constructible_v<tfpp::BackendConfig>);
static_assert(std::is_move_constructible_v<tfpp::BackendConfig>);
static_assert(std::is_copy_assignable_v<tfpp::BackendConfig>);
static_assert(std::is_move_assignable_v<tfpp::BackendConfig>);
static_assert(std::equality_comparable<tfpp::BackendConfig>);
VALID(a<std::ostream&>() << a<const tfpp::BackendConfig&>())
VALID(pass<tfpp::BackendConfig>({}))
VALID(pass<tfpp::BackendConfig>(a<std::initializer_list<tfpp::LiteralMember>>()))
VALID(tfpp::BackendConfig(a<tfpp::Document>()))
GIVES((a<tfpp::BackendConfig>().set(a<const tfpp::Name&>(), a<const tfpp::LiteralView&>())), tfpp::BackendConfig&)
GIVES((a<tfpp::BackendConfig>().erase(a<const tfpp::Name&>())), tfpp::BackendConfig&)
GIVES((a<tfpp::BackendConfig>().comment(a<std::string_view>())), tfpp::BackendConfig&)
GIVES((a<const tfpp::BackendConfig&>().get(a<std::string_view>())), tfpp::ValueReader)
GIVES((a<const tfpp::BackendConfig&>().values()), std::vector<tfpp::ArgumentView>)
static_assert(std::is_convertible_v<tfpp::BackendConfig&, const tfpp::Document&>);
GIVES((a<const tfpp::BackendConfig&>().blocks()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::BackendConfig&>().blocks(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::BackendConfig&>().resources()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::BackendConfig&>().resources(a<std::string_view>(), a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::BackendConfig&>().data_sources()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::BackendConfig&>().data_sources(a<std::string_view>(), a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::BackendConfig&>().ephemerals()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::BackendConfig&>().ephemerals(a<std::string_view>(), a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::BackendConfig&>().variables()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::BackendConfig&>().variables(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::BackendConfig&>().outputs()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::BackendConfig&>().outputs(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::BackendConfig&>().modules()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::BackendConfig&>().modules(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::BackendConfig&>().providers()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::BackendConfig&>().providers(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::BackendConfig&>().locals()), std::vector<tfpp::ArgumentView>)
GIVES((a<const tfpp::BackendConfig&>().local(a<std::string_view>())), tfpp::ValueReader)
GIVES((a<const tfpp::BackendConfig&>().find(a<std::string_view>())), tfpp::BlockView)
GIVES((a<const tfpp::BackendConfig&>().find_resource(a<std::string_view>(), a<std::string_view>())), tfpp::BlockView)
GIVES((a<const tfpp::BackendConfig&>().find_data_source(a<std::string_view>(), a<std::string_view>())), tfpp::BlockView)
GIVES((a<const tfpp::BackendConfig&>().at(a<std::string_view>())), tfpp::BlockView)
GIVES((a<const tfpp::BackendConfig&>().comments()), std::vector<std::string>)
VALID(a<const tfpp::BackendConfig&>().for_each_value(a<Visitor&&>()))
VALID(a<const tfpp::BackendConfig&>().for_each_expression(a<Visitor&&>()))
GIVES((a<const tfpp::BackendConfig&>().references()), std::vector<tfpp::BlockReference>)
GIVES((a<const tfpp::BackendConfig&>().references_to(a<std::string_view>())), std::vector<tfpp::BlockReference>)
GIVES((a<tfpp::BackendConfig>().edit<tfpp::Resource>(a<std::string_view>(), a<std::function<void(tfpp::Resource&)>&&>())), tfpp::Document&)
GIVES((a<tfpp::BackendConfig>().for_each<tfpp::Resource>(a<std::string_view>(), a<std::function<void(tfpp::Resource&)>&&>())), std::size_t)
GIVES((a<tfpp::BackendConfig>().erase(a<std::string_view>())), tfpp::Document&)
GIVES((a<tfpp::BackendConfig>().erase_if(a<std::function<bool(tfpp::BlockView)>&&>())), std::size_t)
GIVES((a<tfpp::BackendConfig>().rename(a<std::string_view>(), a<std::string_view>(), a<const tfpp::RenameOptions&>())), tfpp::Document&)
GIVES((a<tfpp::BackendConfig>().rename(a<std::string_view>(), a<std::string_view>())), tfpp::Document&)
GIVES((a<tfpp::BackendConfig>().add_or_replace(a<const tfpp::Resource&>())), tfpp::Document&)
MEMBER(add, tfpp::BackendConfig)
GIVES((a<tfpp::BackendConfig>().comment(a<std::string_view>())), tfpp::Document&)
GIVES((a<tfpp::BackendConfig>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Document&)
GIVES((a<const tfpp::BackendConfig&>().kind()), tfpp::FileKind)
GIVES((a<const tfpp::BackendConfig&>().size()), std::size_t)
GIVES((a<const tfpp::BackendConfig&>().empty()), bool)
GIVES((a<const tfpp::BackendConfig&>().save(a<const tfpp::PathText&>())), bool)
GIVES((a<const tfpp::BackendConfig&>().save(a<const tfpp::PathText&>(), a<const tfpp::SaveOptions&>())), bool)
GIVES((a<const tfpp::Document&>() == a<const tfpp::Document&>()), bool)
NAME(tfpp::BasicKey)
NAME(tfpp::BasicMember)
NAME(tfpp::BasicView)
NAME(tfpp::Block)
static_assert(std::is_copy_constructible_v<tfpp::Block>);
static_assert(std::is_move_constructible_v<tfpp::Block>);
static_assert(std::is_copy_assignable_v<tfpp::Block>);
static_assert(std::is_move_assignable_v<tfpp::Block>);
static_assert(std::equality_comparable<tfpp::Block>);
VALID(a<std::ostream&>() << a<const tfpp::Block&>())
VALID(pass<tfpp::Block>({a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>()}))
VALID(pass<tfpp::Block>({a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>()}))
GIVES((a<tfpp::Block>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Block&)
GIVES((a<tfpp::Block>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Block&)
GIVES((a<tfpp::Block>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Block&)
GIVES((a<tfpp::Block>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Block&)
GIVES((a<tfpp::Block>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Block&)
GIVES((a<tfpp::Block>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Block&)
GIVES((a<tfpp::Block>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Block&)
GIVES((a<tfpp::Block>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Block&)
GIVES((a<tfpp::Block>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::Block&)
GIVES((a<tfpp::Block>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Block&)
GIVES((a<tfpp::Block>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Block&)
GIVES((a<tfpp::Block>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Block&)
GIVES((a<tfpp::Block>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Block&)
GIVES((a<tfpp::Block>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Block&)
GIVES((a<tfpp::Block>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Block&)
GIVES((a<tfpp::Block>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::Block&)
GIVES((a<tfpp::Block>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Block&)
GIVES((a<tfpp::Block>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Block&)
GIVES((a<tfpp::Block>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Block&)
GIVES((a<tfpp::Block>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::Block&)
GIVES((a<tfpp::Block>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Block&)
GIVES((a<tfpp::Block>().block(a<const tfpp::Resource&>())), tfpp::Block&)
GIVES((a<tfpp::Block>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Block&)
GIVES((a<tfpp::Block>().erase(a<const tfpp::Name&>())), tfpp::Block&)
GIVES((a<tfpp::Block>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Block&)
GIVES((a<tfpp::Block>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Block&)
GIVES((a<tfpp::Block>().erase_blocks(a<std::string_view>())), tfpp::Block&)
GIVES((a<tfpp::Block>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Block&)
GIVES((a<tfpp::Block>().comment(a<std::string_view>())), tfpp::Block&)
GIVES((a<tfpp::Block>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Block&)
NAME(tfpp::BlockReference)
static_assert(std::is_default_constructible_v<tfpp::BlockReference>);
static_assert(std::is_copy_constructible_v<tfpp::BlockReference>);
static_assert(std::is_move_constructible_v<tfpp::BlockReference>);
static_assert(std::is_copy_assignable_v<tfpp::BlockReference>);
static_assert(std::is_move_assignable_v<tfpp::BlockReference>);
static_assert(std::equality_comparable<tfpp::BlockReference>);
VALID(a<std::ostream&>() << a<const tfpp::BlockReference&>())
GIVES((a<tfpp::BlockReference&>().from), std::string&)
GIVES((a<tfpp::BlockReference&>().path), std::string&)
GIVES((a<tfpp::BlockReference&>().to), std::string&)
GIVES((a<tfpp::BlockReference&>().where), std::source_location&)
GIVES((a<const tfpp::BlockReference&>() == a<const tfpp::BlockReference&>()), bool)
VALID(tfpp::BlockReference{.from = a<decltype(tfpp::BlockReference::from)>(), .path = a<decltype(tfpp::BlockReference::path)>(), .to = a<decltype(tfpp::BlockReference::to)>(), .where = a<decltype(tfpp::BlockReference::where)>()})
NAME(tfpp::BlockView)
static_assert(std::is_default_constructible_v<tfpp::BlockView>);
static_assert(std::is_copy_constructible_v<tfpp::BlockView>);
static_assert(std::is_move_constructible_v<tfpp::BlockView>);
static_assert(std::is_copy_assignable_v<tfpp::BlockView>);
static_assert(std::is_move_assignable_v<tfpp::BlockView>);
VALID(pass<tfpp::BlockView>({}))
VALID(tfpp::BlockView(a<const char*>()))
GIVES((a<const tfpp::BlockView&>().exists()), bool)
VALID(static_cast<bool>(a<const tfpp::BlockView&>()))
GIVES((a<const tfpp::BlockView&>().type()), std::string_view)
GIVES((a<const tfpp::BlockView&>().labels()), std::vector<std::string_view>)
GIVES((a<const tfpp::BlockView&>().label_count()), std::size_t)
GIVES((a<const tfpp::BlockView&>().label(a<std::size_t>())), std::string_view)
GIVES((a<const tfpp::BlockView&>().address()), std::string)
GIVES((a<const tfpp::BlockView&>().row()), const tfpp::grammar::BlockType&)
GIVES((a<const tfpp::BlockView&>().where()), std::source_location)
GIVES((a<const tfpp::BlockView&>().get(a<std::string_view>())), tfpp::ValueReader)
GIVES((a<const tfpp::BlockView&>().at(a<std::string_view>())), tfpp::ValueReader)
GIVES((a<const tfpp::BlockView&>().arguments()), std::vector<tfpp::ArgumentView>)
GIVES((a<const tfpp::BlockView&>().blocks()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::BlockView&>().blocks(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::BlockView&>().block(a<std::string_view>())), tfpp::BlockView)
GIVES((a<const tfpp::BlockView&>().comments()), std::vector<std::string>)
GIVES((a<const tfpp::BlockView&>().copy<tfpp::Resource>()), tfpp::Resource)
NAME(tfpp::Body)
static_assert(std::is_default_constructible_v<tfpp::Body>);
static_assert(std::is_copy_constructible_v<tfpp::Body>);
static_assert(std::is_move_constructible_v<tfpp::Body>);
static_assert(std::is_copy_assignable_v<tfpp::Body>);
static_assert(std::is_move_assignable_v<tfpp::Body>);
static_assert(std::equality_comparable<tfpp::Body>);
VALID(a<std::ostream&>() << a<const tfpp::Body&>())
VALID(pass<tfpp::Body>({}))
VALID(pass<tfpp::Body>(a<std::initializer_list<tfpp::MemberView>>()))
GIVES((a<tfpp::Body>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::Body>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Body&)
GIVES((a<tfpp::Body>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Body&)
GIVES((a<tfpp::Body>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Body&)
GIVES((a<tfpp::Body>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Body&)
GIVES((a<tfpp::Body>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Body&)
GIVES((a<tfpp::Body>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::Body>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Body&)
GIVES((a<tfpp::Body>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::Body&)
GIVES((a<tfpp::Body>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Body&)
GIVES((a<tfpp::Body>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Body&)
GIVES((a<tfpp::Body>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Body&)
GIVES((a<tfpp::Body>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::Body>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Body&)
GIVES((a<tfpp::Body>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Body&)
GIVES((a<tfpp::Body>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::Body&)
GIVES((a<tfpp::Body>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Body&)
GIVES((a<tfpp::Body>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::Body>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Body&)
GIVES((a<tfpp::Body>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::Body&)
GIVES((a<tfpp::Body>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Body&)
GIVES((a<tfpp::Body>().block(a<const tfpp::Resource&>())), tfpp::Body&)
GIVES((a<tfpp::Body>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Body&)
GIVES((a<tfpp::Body>().erase(a<const tfpp::Name&>())), tfpp::Body&)
GIVES((a<tfpp::Body>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::Body>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::Body>().erase_blocks(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::Body>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::Body>().comment(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::Body>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Body&)
NAME(tfpp::Change)
static_assert(std::is_default_constructible_v<tfpp::Change>);
static_assert(std::is_copy_constructible_v<tfpp::Change>);
static_assert(std::is_move_constructible_v<tfpp::Change>);
static_assert(std::is_copy_assignable_v<tfpp::Change>);
static_assert(std::is_move_assignable_v<tfpp::Change>);
static_assert(std::equality_comparable<tfpp::Change>);
VALID(a<std::ostream&>() << a<const tfpp::Change&>())
GIVES((a<tfpp::Change&>().kind), tfpp::ChangeKind&)
GIVES((a<tfpp::Change&>().address), std::string&)
GIVES((a<tfpp::Change&>().path), std::string&)
GIVES((a<tfpp::Change&>().before), std::string&)
GIVES((a<tfpp::Change&>().after), std::string&)
GIVES((a<const tfpp::Change&>() == a<const tfpp::Change&>()), bool)
VALID(tfpp::Change{.kind = a<decltype(tfpp::Change::kind)>(), .address = a<decltype(tfpp::Change::address)>(), .path = a<decltype(tfpp::Change::path)>(), .before = a<decltype(tfpp::Change::before)>(), .after = a<decltype(tfpp::Change::after)>()})
NAME(tfpp::Check)
static_assert(std::is_copy_constructible_v<tfpp::Check>);
static_assert(std::is_move_constructible_v<tfpp::Check>);
static_assert(std::is_copy_assignable_v<tfpp::Check>);
static_assert(std::is_move_assignable_v<tfpp::Check>);
static_assert(std::equality_comparable<tfpp::Check>);
VALID(a<std::ostream&>() << a<const tfpp::Check&>())
VALID(tfpp::Check(a<std::string_view>()))
VALID(tfpp::Check(a<std::string_view>(), a<const std::source_location&>()))
GIVES((a<tfpp::Check>().data(a<const tfpp::Data&>())), tfpp::Check&)
GIVES((a<tfpp::Check>().assert_(a<const tfpp::ValueView&>(), a<const tfpp::ValueView&>())), tfpp::Check&)
GIVES((a<tfpp::Check>().assert_(a<const tfpp::ValueView&>(), a<const tfpp::ValueView&>(), a<const std::source_location&>())), tfpp::Check&)
GIVES((a<tfpp::Check>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Check&)
GIVES((a<tfpp::Check>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Check&)
GIVES((a<tfpp::Check>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Check&)
GIVES((a<tfpp::Check>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Check&)
GIVES((a<tfpp::Check>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Check&)
GIVES((a<tfpp::Check>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Check&)
GIVES((a<tfpp::Check>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Check&)
GIVES((a<tfpp::Check>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Check&)
GIVES((a<tfpp::Check>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::Check&)
GIVES((a<tfpp::Check>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Check&)
GIVES((a<tfpp::Check>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Check&)
GIVES((a<tfpp::Check>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Check&)
GIVES((a<tfpp::Check>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Check&)
GIVES((a<tfpp::Check>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Check&)
GIVES((a<tfpp::Check>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Check&)
GIVES((a<tfpp::Check>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::Check&)
GIVES((a<tfpp::Check>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Check&)
GIVES((a<tfpp::Check>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Check&)
GIVES((a<tfpp::Check>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Check&)
GIVES((a<tfpp::Check>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::Check&)
GIVES((a<tfpp::Check>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Check&)
GIVES((a<tfpp::Check>().block(a<const tfpp::Resource&>())), tfpp::Check&)
GIVES((a<tfpp::Check>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Check&)
GIVES((a<tfpp::Check>().erase(a<const tfpp::Name&>())), tfpp::Check&)
GIVES((a<tfpp::Check>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Check&)
GIVES((a<tfpp::Check>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Check&)
GIVES((a<tfpp::Check>().erase_blocks(a<std::string_view>())), tfpp::Check&)
GIVES((a<tfpp::Check>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Check&)
GIVES((a<tfpp::Check>().comment(a<std::string_view>())), tfpp::Check&)
GIVES((a<tfpp::Check>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Check&)
NAME(tfpp::CheckOptions)
static_assert(std::is_default_constructible_v<tfpp::CheckOptions>);
static_assert(std::is_copy_constructible_v<tfpp::CheckOptions>);
static_assert(std::is_move_constructible_v<tfpp::CheckOptions>);
static_assert(std::is_copy_assignable_v<tfpp::CheckOptions>);
static_assert(std::is_move_assignable_v<tfpp::CheckOptions>);
GIVES((a<tfpp::CheckOptions&>().target), std::optional<tfpp::Target>&)
GIVES((a<tfpp::CheckOptions&>().schemas), const tfpp::Schemas*&)
GIVES((a<tfpp::CheckOptions&>().rules), std::vector<tfpp::CheckRule>&)
GIVES((a<tfpp::CheckOptions&>().directory), std::string&)
GIVES((a<tfpp::CheckOptions&>().lint), bool&)
GIVES((a<tfpp::CheckOptions&>().disabled), std::vector<std::string>&)
GIVES((a<tfpp::CheckOptions&>().errors), std::vector<std::string>&)
VALID(tfpp::CheckOptions{.target = a<decltype(tfpp::CheckOptions::target)>(), .schemas = a<decltype(tfpp::CheckOptions::schemas)>(), .rules = a<decltype(tfpp::CheckOptions::rules)>(), .directory = a<decltype(tfpp::CheckOptions::directory)>(), .lint = a<decltype(tfpp::CheckOptions::lint)>(), .disabled = a<decltype(tfpp::CheckOptions::disabled)>(), .errors = a<decltype(tfpp::CheckOptions::errors)>()})
NAME(tfpp::CheckResult)
static_assert(std::is_default_constructible_v<tfpp::CheckResult>);
static_assert(std::is_copy_constructible_v<tfpp::CheckResult>);
static_assert(std::is_move_constructible_v<tfpp::CheckResult>);
static_assert(std::is_copy_assignable_v<tfpp::CheckResult>);
static_assert(std::is_move_assignable_v<tfpp::CheckResult>);
GIVES((a<tfpp::CheckResult&>().address), std::string&)
GIVES((a<tfpp::CheckResult&>().status), std::string&)
GIVES((a<tfpp::CheckResult&>().problems), std::vector<std::string>&)
VALID(tfpp::CheckResult{.address = a<decltype(tfpp::CheckResult::address)>(), .status = a<decltype(tfpp::CheckResult::status)>(), .problems = a<decltype(tfpp::CheckResult::problems)>()})
NAME(tfpp::CheckRule)
static_assert(std::is_default_constructible_v<tfpp::CheckRule>);
static_assert(std::is_copy_constructible_v<tfpp::CheckRule>);
static_assert(std::is_move_constructible_v<tfpp::CheckRule>);
static_assert(std::is_copy_assignable_v<tfpp::CheckRule>);
static_assert(std::is_move_assignable_v<tfpp::CheckRule>);
GIVES((a<tfpp::CheckRule&>().id), std::string&)
GIVES((a<tfpp::CheckRule&>().check), std::function<void(const tfpp::Document&, tfpp::RuleReport&)>&)
VALID(tfpp::CheckRule{.id = a<decltype(tfpp::CheckRule::id)>(), .check = a<decltype(tfpp::CheckRule::check)>()})
NAME(tfpp::Cloud)
static_assert(std::is_default_constructible_v<tfpp::Cloud>);
static_assert(std::is_copy_constructible_v<tfpp::Cloud>);
static_assert(std::is_move_constructible_v<tfpp::Cloud>);
static_assert(std::is_copy_assignable_v<tfpp::Cloud>);
static_assert(std::is_move_assignable_v<tfpp::Cloud>);
static_assert(std::equality_comparable<tfpp::Cloud>);
VALID(a<std::ostream&>() << a<const tfpp::Cloud&>())
VALID(tfpp::Cloud())
VALID(tfpp::Cloud(a<const std::source_location&>()))
GIVES((a<tfpp::Cloud>().organization(a<const tfpp::ValueView&>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().organization(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().hostname(a<const tfpp::ValueView&>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().hostname(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().token(a<const tfpp::ValueView&>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().token(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().workspaces(a<std::initializer_list<tfpp::MemberView>>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().workspaces(a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().block(a<const tfpp::Resource&>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().erase(a<const tfpp::Name&>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().erase_blocks(a<std::string_view>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().comment(a<std::string_view>())), tfpp::Cloud&)
GIVES((a<tfpp::Cloud>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Cloud&)
NAME(tfpp::CommandOutput)
static_assert(std::is_default_constructible_v<tfpp::CommandOutput>);
static_assert(std::is_copy_constructible_v<tfpp::CommandOutput>);
static_assert(std::is_move_constructible_v<tfpp::CommandOutput>);
static_assert(std::is_copy_assignable_v<tfpp::CommandOutput>);
static_assert(std::is_move_assignable_v<tfpp::CommandOutput>);
GIVES((a<tfpp::CommandOutput&>().status), int&)
GIVES((a<tfpp::CommandOutput&>().out), std::string&)
GIVES((a<tfpp::CommandOutput&>().err), std::string&)
VALID(tfpp::CommandOutput{.status = a<decltype(tfpp::CommandOutput::status)>(), .out = a<decltype(tfpp::CommandOutput::out)>(), .err = a<decltype(tfpp::CommandOutput::err)>()})
NAME(tfpp::CompareOptions)
static_assert(std::is_default_constructible_v<tfpp::CompareOptions>);
static_assert(std::is_copy_constructible_v<tfpp::CompareOptions>);
static_assert(std::is_move_constructible_v<tfpp::CompareOptions>);
static_assert(std::is_copy_assignable_v<tfpp::CompareOptions>);
static_assert(std::is_move_assignable_v<tfpp::CompareOptions>);
GIVES((a<tfpp::CompareOptions&>().comments), bool&)
GIVES((a<tfpp::CompareOptions&>().schemas), tfpp::SchemasOption&)
VALID(tfpp::CompareOptions{.comments = a<decltype(tfpp::CompareOptions::comments)>(), .schemas = a<decltype(tfpp::CompareOptions::schemas)>()})
NAME(tfpp::Connection)
static_assert(std::is_default_constructible_v<tfpp::Connection>);
static_assert(std::is_copy_constructible_v<tfpp::Connection>);
static_assert(std::is_move_constructible_v<tfpp::Connection>);
static_assert(std::is_copy_assignable_v<tfpp::Connection>);
static_assert(std::is_move_assignable_v<tfpp::Connection>);
static_assert(std::equality_comparable<tfpp::Connection>);
VALID(a<std::ostream&>() << a<const tfpp::Connection&>())
VALID(tfpp::Connection())
VALID(tfpp::Connection(a<const std::source_location&>()))
GIVES((a<tfpp::Connection>().type(a<const tfpp::ValueView&>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().type(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().host(a<const tfpp::ValueView&>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().host(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().block(a<const tfpp::Resource&>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().erase(a<const tfpp::Name&>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().erase_blocks(a<std::string_view>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().comment(a<std::string_view>())), tfpp::Connection&)
GIVES((a<tfpp::Connection>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Connection&)
NAME(tfpp::CppOptions)
static_assert(std::is_default_constructible_v<tfpp::CppOptions>);
static_assert(std::is_copy_constructible_v<tfpp::CppOptions>);
static_assert(std::is_move_constructible_v<tfpp::CppOptions>);
static_assert(std::is_copy_assignable_v<tfpp::CppOptions>);
static_assert(std::is_move_assignable_v<tfpp::CppOptions>);
GIVES((a<tfpp::CppOptions&>().scope), std::string&)
GIVES((a<tfpp::CppOptions&>().schemas), const tfpp::Schemas*&)
GIVES((a<tfpp::CppOptions&>().classes), std::string&)
VALID(tfpp::CppOptions{.scope = a<decltype(tfpp::CppOptions::scope)>(), .schemas = a<decltype(tfpp::CppOptions::schemas)>(), .classes = a<decltype(tfpp::CppOptions::classes)>()})
NAME(tfpp::Data)
static_assert(std::is_copy_constructible_v<tfpp::Data>);
static_assert(std::is_move_constructible_v<tfpp::Data>);
static_assert(std::is_copy_assignable_v<tfpp::Data>);
static_assert(std::is_move_assignable_v<tfpp::Data>);
static_assert(std::equality_comparable<tfpp::Data>);
VALID(a<std::ostream&>() << a<const tfpp::Data&>())
VALID(pass<tfpp::Data>({a<std::string_view>(), a<std::string_view>()}))
VALID(pass<tfpp::Data>({a<std::string_view>(), a<std::string_view>(), a<const std::source_location&>()}))
GIVES((tfpp::Data::reference(a<std::string_view>(), a<std::string_view>())), tfpp::Expr)
GIVES((a<const tfpp::Data&>().ref()), tfpp::Expr)
GIVES((a<const tfpp::Data&>().attr(a<std::string_view>())), tfpp::Expr)
GIVES((a<const tfpp::Data&>()[a<const tfpp::ValueView&>()]), tfpp::Expr)
GIVES((a<tfpp::Data>().lifecycle(a<const tfpp::Lifecycle&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().escape(a<std::initializer_list<tfpp::MemberView>>())), tfpp::Data&)
GIVES((a<tfpp::Data>().escape(a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().escape(a<const tfpp::Body&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().escape(a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Data&)
GIVES((a<tfpp::Data>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Data&)
GIVES((a<tfpp::Data>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Data&)
GIVES((a<tfpp::Data>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Data&)
GIVES((a<tfpp::Data>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().block(a<const tfpp::Resource&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().erase(a<const tfpp::Name&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().erase_blocks(a<std::string_view>())), tfpp::Data&)
GIVES((a<tfpp::Data>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().comment(a<std::string_view>())), tfpp::Data&)
GIVES((a<tfpp::Data>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().count(a<const tfpp::ValueView&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().count(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Data&)
GIVES((a<tfpp::Data>().for_each(a<const tfpp::ValueView&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().for_each(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Data&)
GIVES((a<tfpp::Data>().depends_on(a<const tfpp::Resource&>())), tfpp::Data&)
GIVES((a<tfpp::Data>().depends_on(a<std::initializer_list<tfpp::ValueView>>())), tfpp::Data&)
GIVES((a<tfpp::Data>().provider(a<const tfpp::Provider&>())), tfpp::Data&)
NAME(tfpp::Diagnostic)
static_assert(std::is_default_constructible_v<tfpp::Diagnostic>);
static_assert(std::is_copy_constructible_v<tfpp::Diagnostic>);
static_assert(std::is_move_constructible_v<tfpp::Diagnostic>);
static_assert(std::is_copy_assignable_v<tfpp::Diagnostic>);
static_assert(std::is_move_assignable_v<tfpp::Diagnostic>);
static_assert(std::equality_comparable<tfpp::Diagnostic>);
VALID(a<std::ostream&>() << a<const tfpp::Diagnostic&>())
GIVES((a<tfpp::Diagnostic&>().severity), tfpp::Severity&)
GIVES((a<tfpp::Diagnostic&>().rule), std::string&)
GIVES((a<tfpp::Diagnostic&>().summary), std::string&)
GIVES((a<tfpp::Diagnostic&>().address), std::string&)
GIVES((a<tfpp::Diagnostic&>().path), std::string&)
GIVES((a<tfpp::Diagnostic&>().range), tfpp::SourceRange&)
GIVES((a<tfpp::Diagnostic&>().built_at), std::optional<tfpp::SourceRange>&)
GIVES((a<tfpp::Diagnostic&>().related), std::optional<tfpp::SourceRange>&)
GIVES((a<tfpp::Diagnostic&>().related_note), std::string&)
GIVES((a<tfpp::Diagnostic&>().snippet), std::string&)
GIVES((a<tfpp::Diagnostic&>().snippet_offset), std::size_t&)
GIVES((a<const tfpp::Diagnostic&>().violates(a<const tfpp::Rule&>())), bool)
GIVES((a<const tfpp::Diagnostic&>().text()), std::string)
GIVES((a<const tfpp::Diagnostic&>() == a<const tfpp::Diagnostic&>()), bool)
VALID(tfpp::Diagnostic{.severity = a<decltype(tfpp::Diagnostic::severity)>(), .rule = a<decltype(tfpp::Diagnostic::rule)>(), .summary = a<decltype(tfpp::Diagnostic::summary)>(), .address = a<decltype(tfpp::Diagnostic::address)>(), .path = a<decltype(tfpp::Diagnostic::path)>(), .range = a<decltype(tfpp::Diagnostic::range)>(), .built_at = a<decltype(tfpp::Diagnostic::built_at)>(), .related = a<decltype(tfpp::Diagnostic::related)>(), .related_note = a<decltype(tfpp::Diagnostic::related_note)>(), .snippet = a<decltype(tfpp::Diagnostic::snippet)>(), .snippet_offset = a<decltype(tfpp::Diagnostic::snippet_offset)>()})
NAME(tfpp::Diagnostics)
static_assert(std::is_default_constructible_v<tfpp::Diagnostics>);
static_assert(std::is_copy_constructible_v<tfpp::Diagnostics>);
static_assert(std::is_move_constructible_v<tfpp::Diagnostics>);
static_assert(std::is_copy_assignable_v<tfpp::Diagnostics>);
static_assert(std::is_move_assignable_v<tfpp::Diagnostics>);
static_assert(std::equality_comparable<tfpp::Diagnostics>);
VALID(a<std::ostream&>() << a<const tfpp::Diagnostics&>())
MEMBER(value_type, tfpp::Diagnostics)
MEMBER(const_iterator, tfpp::Diagnostics)
VALID(pass<tfpp::Diagnostics>({}))
VALID(a<tfpp::Diagnostics>().add(a<tfpp::Diagnostic>()))
VALID(a<tfpp::Diagnostics>().add(a<tfpp::Diagnostics>()))
GIVES((a<const tfpp::Diagnostics&>().begin()), tfpp::Diagnostics::const_iterator)
GIVES((a<const tfpp::Diagnostics&>().end()), tfpp::Diagnostics::const_iterator)
GIVES((a<const tfpp::Diagnostics&>().size()), std::size_t)
GIVES((a<const tfpp::Diagnostics&>().empty()), bool)
GIVES((a<const tfpp::Diagnostics&>()[a<std::size_t>()]), const tfpp::Diagnostic&)
GIVES((a<const tfpp::Diagnostics&>().has_errors()), bool)
GIVES((a<const tfpp::Diagnostics&>().error_count()), std::size_t)
GIVES((a<const tfpp::Diagnostics&>().warning_count()), std::size_t)
VALID(a<tfpp::Diagnostics>().sort())
GIVES((a<const tfpp::Diagnostics&>().text()), std::string)
GIVES((a<const tfpp::Diagnostics&>().json()), std::string)
GIVES((a<const tfpp::Diagnostics&>() == a<const tfpp::Diagnostics&>()), bool)
NAME(tfpp::Difference)
static_assert(std::is_copy_constructible_v<tfpp::Difference>);
static_assert(std::is_move_constructible_v<tfpp::Difference>);
static_assert(std::is_copy_assignable_v<tfpp::Difference>);
static_assert(std::is_move_assignable_v<tfpp::Difference>);
static_assert(std::equality_comparable<tfpp::Difference>);
VALID(a<std::ostream&>() << a<const tfpp::Difference&>())
VALID(tfpp::Difference(a<std::vector<tfpp::Change>>()))
GIVES((a<const tfpp::Difference&>().begin()), std::vector<tfpp::Change>::const_iterator)
GIVES((a<const tfpp::Difference&>().end()), std::vector<tfpp::Change>::const_iterator)
GIVES((a<const tfpp::Difference&>()[a<std::size_t>()]), const tfpp::Change&)
GIVES((a<const tfpp::Difference&>().empty()), bool)
GIVES((a<const tfpp::Difference&>().size()), std::size_t)
GIVES((a<const tfpp::Difference&>().text()), std::string)
GIVES((a<const tfpp::Difference&>() == a<const tfpp::Difference&>()), bool)
GIVES((a<const tfpp::Difference&>() == a<tfpp::NoChanges>()), bool)
GIVES((a<std::ostream&>() << a<const tfpp::Difference&>()), std::ostream&)
NAME(tfpp::Document)
static_assert(std::is_default_constructible_v<tfpp::Document>);
static_assert(std::is_copy_constructible_v<tfpp::Document>);
static_assert(std::is_move_constructible_v<tfpp::Document>);
static_assert(std::is_copy_assignable_v<tfpp::Document>);
static_assert(std::is_move_assignable_v<tfpp::Document>);
static_assert(std::equality_comparable<tfpp::Document>);
VALID(a<std::ostream&>() << a<const tfpp::Document&>())
GIVES((a<const tfpp::Document&>().blocks()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::Document&>().blocks(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::Document&>().resources()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::Document&>().resources(a<std::string_view>(), a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::Document&>().data_sources()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::Document&>().data_sources(a<std::string_view>(), a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::Document&>().ephemerals()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::Document&>().ephemerals(a<std::string_view>(), a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::Document&>().variables()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::Document&>().variables(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::Document&>().outputs()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::Document&>().outputs(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::Document&>().modules()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::Document&>().modules(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::Document&>().providers()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::Document&>().providers(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::Document&>().locals()), std::vector<tfpp::ArgumentView>)
GIVES((a<const tfpp::Document&>().local(a<std::string_view>())), tfpp::ValueReader)
GIVES((a<const tfpp::Document&>().find(a<std::string_view>())), tfpp::BlockView)
GIVES((a<const tfpp::Document&>().find_resource(a<std::string_view>(), a<std::string_view>())), tfpp::BlockView)
GIVES((a<const tfpp::Document&>().find_data_source(a<std::string_view>(), a<std::string_view>())), tfpp::BlockView)
GIVES((a<const tfpp::Document&>().at(a<std::string_view>())), tfpp::BlockView)
GIVES((a<const tfpp::Document&>().comments()), std::vector<std::string>)
VALID(a<const tfpp::Document&>().for_each_value(a<Visitor&&>()))
VALID(a<const tfpp::Document&>().for_each_expression(a<Visitor&&>()))
GIVES((a<const tfpp::Document&>().references()), std::vector<tfpp::BlockReference>)
GIVES((a<const tfpp::Document&>().references_to(a<std::string_view>())), std::vector<tfpp::BlockReference>)
GIVES((a<tfpp::Document>().edit<tfpp::Resource>(a<std::string_view>(), a<std::function<void(tfpp::Resource&)>&&>())), tfpp::Document&)
GIVES((a<tfpp::Document>().for_each<tfpp::Resource>(a<std::string_view>(), a<std::function<void(tfpp::Resource&)>&&>())), std::size_t)
GIVES((a<tfpp::Document>().erase(a<std::string_view>())), tfpp::Document&)
GIVES((a<tfpp::Document>().erase_if(a<std::function<bool(tfpp::BlockView)>&&>())), std::size_t)
GIVES((a<tfpp::Document>().rename(a<std::string_view>(), a<std::string_view>(), a<const tfpp::RenameOptions&>())), tfpp::Document&)
GIVES((a<tfpp::Document>().rename(a<std::string_view>(), a<std::string_view>())), tfpp::Document&)
GIVES((a<tfpp::Document>().add_or_replace(a<const tfpp::Resource&>())), tfpp::Document&)
VALID(pass<tfpp::Document>({}))
GIVES((a<tfpp::Document>().add(a<const tfpp::Resource&>())), tfpp::Document&)
GIVES((a<tfpp::Document>().add(a<const std::vector<tfpp::Resource>&>())), tfpp::Document&)
GIVES((a<tfpp::Document>().comment(a<std::string_view>())), tfpp::Document&)
GIVES((a<tfpp::Document>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Document&)
GIVES((a<const tfpp::Document&>().kind()), tfpp::FileKind)
GIVES((a<const tfpp::Document&>().size()), std::size_t)
GIVES((a<const tfpp::Document&>().empty()), bool)
GIVES((a<const tfpp::Document&>().save(a<const tfpp::PathText&>())), bool)
GIVES((a<const tfpp::Document&>().save(a<const tfpp::PathText&>(), a<const tfpp::SaveOptions&>())), bool)
NAME(tfpp::Dynamic)
static_assert(std::is_copy_constructible_v<tfpp::Dynamic>);
static_assert(std::is_move_constructible_v<tfpp::Dynamic>);
static_assert(std::is_copy_assignable_v<tfpp::Dynamic>);
static_assert(std::is_move_assignable_v<tfpp::Dynamic>);
static_assert(std::equality_comparable<tfpp::Dynamic>);
VALID(a<std::ostream&>() << a<const tfpp::Dynamic&>())
VALID(tfpp::Dynamic(a<std::string_view>()))
VALID(tfpp::Dynamic(a<std::string_view>(), a<const std::source_location&>()))
GIVES((a<tfpp::Dynamic>().for_each(a<const tfpp::ValueView&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().for_each(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().iterator(a<std::string_view>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().labels(a<const tfpp::ValueView&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().labels(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().content(a<std::initializer_list<tfpp::MemberView>>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().content(a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().content(a<const tfpp::Body&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().content(a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().content(a<const std::function<void(tfpp::Body&, const tfpp::Iterator&)>&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().content(a<const std::function<void(tfpp::Body&, const tfpp::Iterator&)>&>(), a<const std::source_location&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().block(a<const tfpp::Resource&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().erase(a<const tfpp::Name&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().erase_blocks(a<std::string_view>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().comment(a<std::string_view>())), tfpp::Dynamic&)
GIVES((a<tfpp::Dynamic>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Dynamic&)
NAME(tfpp::DynamicBlocks)
NAME(tfpp::Encryption)
static_assert(std::is_default_constructible_v<tfpp::Encryption>);
static_assert(std::is_copy_constructible_v<tfpp::Encryption>);
static_assert(std::is_move_constructible_v<tfpp::Encryption>);
static_assert(std::is_copy_assignable_v<tfpp::Encryption>);
static_assert(std::is_move_assignable_v<tfpp::Encryption>);
static_assert(std::equality_comparable<tfpp::Encryption>);
VALID(a<std::ostream&>() << a<const tfpp::Encryption&>())
VALID(tfpp::Encryption())
VALID(tfpp::Encryption(a<const std::source_location&>()))
GIVES((a<tfpp::Encryption>().key_provider(a<const tfpp::KeyProvider&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().method(a<const tfpp::EncryptionMethod&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().state(a<const tfpp::EncryptionTarget&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().state(a<const tfpp::EncryptionTarget&>(), a<const std::source_location&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().plan(a<const tfpp::EncryptionTarget&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().plan(a<const tfpp::EncryptionTarget&>(), a<const std::source_location&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().remote_states(a<const tfpp::EncryptionTarget&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().remote_states(a<const tfpp::EncryptionTarget&>(), a<std::initializer_list<tfpp::NamedEncryptionTarget>>(), a<const std::source_location&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().block(a<const tfpp::Resource&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().erase(a<const tfpp::Name&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().erase_blocks(a<std::string_view>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().comment(a<std::string_view>())), tfpp::Encryption&)
GIVES((a<tfpp::Encryption>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Encryption&)
NAME(tfpp::EncryptionMethod)
static_assert(std::is_copy_constructible_v<tfpp::EncryptionMethod>);
static_assert(std::is_move_constructible_v<tfpp::EncryptionMethod>);
static_assert(std::is_copy_assignable_v<tfpp::EncryptionMethod>);
static_assert(std::is_move_assignable_v<tfpp::EncryptionMethod>);
static_assert(std::equality_comparable<tfpp::EncryptionMethod>);
VALID(a<std::ostream&>() << a<const tfpp::EncryptionMethod&>())
VALID(pass<tfpp::EncryptionMethod>({a<std::string_view>(), a<std::string_view>()}))
VALID(pass<tfpp::EncryptionMethod>({a<std::string_view>(), a<std::string_view>(), a<const std::source_location&>()}))
GIVES((a<const tfpp::EncryptionMethod&>().ref()), tfpp::Expr)
GIVES((a<tfpp::EncryptionMethod>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().block(a<const tfpp::Resource&>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().dynamic(a<const tfpp::Dynamic&>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().erase(a<const tfpp::Name&>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().erase_blocks(a<std::string_view>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().comment(a<std::string_view>())), tfpp::EncryptionMethod&)
GIVES((a<tfpp::EncryptionMethod>().comment_value(a<const tfpp::LiteralView&>())), tfpp::EncryptionMethod&)
NAME(tfpp::EncryptionTarget)
static_assert(std::is_default_constructible_v<tfpp::EncryptionTarget>);
static_assert(std::is_copy_constructible_v<tfpp::EncryptionTarget>);
static_assert(std::is_move_constructible_v<tfpp::EncryptionTarget>);
static_assert(std::is_copy_assignable_v<tfpp::EncryptionTarget>);
static_assert(std::is_move_assignable_v<tfpp::EncryptionTarget>);
VALID(pass<tfpp::EncryptionTarget>({}))
VALID(tfpp::EncryptionTarget(a<const tfpp::ValueView&>()))
GIVES((a<tfpp::EncryptionTarget>().enforced(a<bool>())), tfpp::EncryptionTarget&)
GIVES((a<tfpp::EncryptionTarget>().fallback(a<const tfpp::EncryptionTarget&>())), tfpp::EncryptionTarget&)
GIVES((a<tfpp::EncryptionTarget>().fallback(a<const tfpp::EncryptionTarget&>(), a<const std::source_location&>())), tfpp::EncryptionTarget&)
GIVES((a<const tfpp::EncryptionTarget&>().body()), const tfpp::Body&)
NAME(tfpp::EnvironmentVariable)
static_assert(std::is_default_constructible_v<tfpp::EnvironmentVariable>);
static_assert(std::is_copy_constructible_v<tfpp::EnvironmentVariable>);
static_assert(std::is_move_constructible_v<tfpp::EnvironmentVariable>);
static_assert(std::is_copy_assignable_v<tfpp::EnvironmentVariable>);
static_assert(std::is_move_assignable_v<tfpp::EnvironmentVariable>);
GIVES((a<tfpp::EnvironmentVariable&>().name), std::string&)
GIVES((a<tfpp::EnvironmentVariable&>().value), std::optional<std::string>&)
VALID(tfpp::EnvironmentVariable{.name = a<decltype(tfpp::EnvironmentVariable::name)>(), .value = a<decltype(tfpp::EnvironmentVariable::value)>()})
NAME(tfpp::Ephemeral)
static_assert(std::is_copy_constructible_v<tfpp::Ephemeral>);
static_assert(std::is_move_constructible_v<tfpp::Ephemeral>);
static_assert(std::is_copy_assignable_v<tfpp::Ephemeral>);
static_assert(std::is_move_assignable_v<tfpp::Ephemeral>);
static_assert(std::equality_comparable<tfpp::Ephemeral>);
VALID(a<std::ostream&>() << a<const tfpp::Ephemeral&>())
VALID(pass<tfpp::Ephemeral>({a<std::string_view>(), a<std::string_view>()}))
VALID(pass<tfpp::Ephemeral>({a<std::string_view>(), a<std::string_view>(), a<const std::source_location&>()}))
GIVES((tfpp::Ephemeral::reference(a<std::string_view>(), a<std::string_view>())), tfpp::Expr)
GIVES((a<const tfpp::Ephemeral&>().ref()), tfpp::Expr)
GIVES((a<const tfpp::Ephemeral&>().attr(a<std::string_view>())), tfpp::Expr)
GIVES((a<const tfpp::Ephemeral&>()[a<const tfpp::ValueView&>()]), tfpp::Expr)
GIVES((a<tfpp::Ephemeral>().lifecycle(a<const tfpp::Lifecycle&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().escape(a<std::initializer_list<tfpp::MemberView>>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().escape(a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().escape(a<const tfpp::Body&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().escape(a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().block(a<const tfpp::Resource&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().erase(a<const tfpp::Name&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().erase_blocks(a<std::string_view>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().comment(a<std::string_view>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().count(a<const tfpp::ValueView&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().count(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().for_each(a<const tfpp::ValueView&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().for_each(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().depends_on(a<const tfpp::Resource&>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().depends_on(a<std::initializer_list<tfpp::ValueView>>())), tfpp::Ephemeral&)
GIVES((a<tfpp::Ephemeral>().provider(a<const tfpp::Provider&>())), tfpp::Ephemeral&)
NAME(tfpp::Error)
static_assert(std::is_copy_constructible_v<tfpp::Error>);
static_assert(std::is_move_constructible_v<tfpp::Error>);
static_assert(std::is_copy_assignable_v<tfpp::Error>);
static_assert(std::is_move_assignable_v<tfpp::Error>);
VALID(tfpp::Error(a<const std::string&>()))
static_assert(std::is_convertible_v<tfpp::Error&, const std::runtime_error&>);
NAME(tfpp::Evaluated)
static_assert(std::is_default_constructible_v<tfpp::Evaluated>);
static_assert(std::is_copy_constructible_v<tfpp::Evaluated>);
static_assert(std::is_move_constructible_v<tfpp::Evaluated>);
static_assert(std::is_copy_assignable_v<tfpp::Evaluated>);
static_assert(std::is_move_assignable_v<tfpp::Evaluated>);
GIVES((a<tfpp::Evaluated&>().value), tfpp::EvaluatedValue&)
GIVES((a<tfpp::Evaluated&>().problems), std::vector<tfpp::EvaluationProblem>&)
GIVES((a<const tfpp::Evaluated&>().ok()), bool)
VALID(tfpp::Evaluated{.value = a<decltype(tfpp::Evaluated::value)>(), .problems = a<decltype(tfpp::Evaluated::problems)>()})
NAME(tfpp::EvaluatedNumber)
static_assert(std::is_default_constructible_v<tfpp::EvaluatedNumber>);
static_assert(std::is_copy_constructible_v<tfpp::EvaluatedNumber>);
static_assert(std::is_move_constructible_v<tfpp::EvaluatedNumber>);
static_assert(std::is_copy_assignable_v<tfpp::EvaluatedNumber>);
static_assert(std::is_move_assignable_v<tfpp::EvaluatedNumber>);
static_assert(std::equality_comparable<tfpp::EvaluatedNumber>);
VALID(pass<tfpp::EvaluatedNumber>({}))
VALID(tfpp::EvaluatedNumber(a<std::int32_t>()))
GIVES((a<const tfpp::EvaluatedNumber&>().text()), std::string)
GIVES((a<const tfpp::EvaluatedNumber&>().is_zero()), bool)
GIVES((a<const tfpp::EvaluatedNumber&>().is_negative()), bool)
GIVES((a<const tfpp::EvaluatedNumber&>().is_integer()), bool)
GIVES((a<const tfpp::EvaluatedNumber&>().integer()), std::optional<std::int64_t>)
GIVES((a<const tfpp::EvaluatedNumber&>().negated()), std::optional<tfpp::EvaluatedNumber>)
GIVES((tfpp::EvaluatedNumber::parse(a<std::string_view>())), std::optional<tfpp::EvaluatedNumber>)
GIVES((a<const tfpp::EvaluatedNumber&>() == a<const tfpp::EvaluatedNumber&>()), bool)
GIVES((a<const tfpp::EvaluatedNumber&>() <=> a<const tfpp::EvaluatedNumber&>()), std::strong_ordering)
GIVES((add(a<const tfpp::EvaluatedNumber&>(), a<const tfpp::EvaluatedNumber&>())), std::optional<tfpp::EvaluatedNumber>)
GIVES((subtract(a<const tfpp::EvaluatedNumber&>(), a<const tfpp::EvaluatedNumber&>())), std::optional<tfpp::EvaluatedNumber>)
GIVES((multiply(a<const tfpp::EvaluatedNumber&>(), a<const tfpp::EvaluatedNumber&>())), std::optional<tfpp::EvaluatedNumber>)
GIVES((divide(a<const tfpp::EvaluatedNumber&>(), a<const tfpp::EvaluatedNumber&>())), std::optional<tfpp::EvaluatedNumber>)
GIVES((remainder(a<const tfpp::EvaluatedNumber&>(), a<const tfpp::EvaluatedNumber&>())), std::optional<tfpp::EvaluatedNumber>)
NAME(tfpp::EvaluatedType)
static_assert(std::is_default_constructible_v<tfpp::EvaluatedType>);
static_assert(std::is_copy_constructible_v<tfpp::EvaluatedType>);
static_assert(std::is_move_constructible_v<tfpp::EvaluatedType>);
static_assert(std::is_copy_assignable_v<tfpp::EvaluatedType>);
static_assert(std::is_move_assignable_v<tfpp::EvaluatedType>);
static_assert(std::equality_comparable<tfpp::EvaluatedType>);
VALID(pass<tfpp::EvaluatedType>({}))
GIVES((a<const tfpp::EvaluatedType&>().kind()), tfpp::EvaluatedKind)
GIVES((a<const tfpp::EvaluatedType&>().is(a<tfpp::EvaluatedKind>())), bool)
GIVES((a<const tfpp::EvaluatedType&>().is_dynamic()), bool)
GIVES((a<const tfpp::EvaluatedType&>().is_primitive()), bool)
GIVES((a<const tfpp::EvaluatedType&>().is_collection()), bool)
GIVES((a<const tfpp::EvaluatedType&>().is_sequence()), bool)
GIVES((a<const tfpp::EvaluatedType&>().element()), const tfpp::EvaluatedType&)
GIVES((a<const tfpp::EvaluatedType&>().shared_element()), tfpp::EvaluatedType)
GIVES((a<const tfpp::EvaluatedType&>().elements()), const std::vector<tfpp::EvaluatedType>&)
GIVES((a<const tfpp::EvaluatedType&>().attributes()), const std::vector<tfpp::EvaluatedType::Attribute>&)
GIVES((a<const tfpp::EvaluatedType&>().find(a<std::string_view>())), std::size_t)
GIVES((a<const tfpp::EvaluatedType&>().has_dynamic()), bool)
GIVES((a<const tfpp::EvaluatedType&>().without_optional()), tfpp::EvaluatedType)
GIVES((a<const tfpp::EvaluatedType&>().weight()), std::size_t)
GIVES((a<const tfpp::EvaluatedType&>().depth()), std::size_t)
GIVES((a<const tfpp::EvaluatedType&>().name()), std::string)
GIVES((a<const tfpp::EvaluatedType&>().constraint_name()), std::string)
GIVES((tfpp::EvaluatedType::boolean()), tfpp::EvaluatedType)
GIVES((tfpp::EvaluatedType::number()), tfpp::EvaluatedType)
GIVES((tfpp::EvaluatedType::string()), tfpp::EvaluatedType)
GIVES((tfpp::EvaluatedType::list(a<tfpp::EvaluatedType>())), tfpp::EvaluatedType)
GIVES((tfpp::EvaluatedType::set(a<tfpp::EvaluatedType>())), tfpp::EvaluatedType)
GIVES((tfpp::EvaluatedType::map(a<tfpp::EvaluatedType>())), tfpp::EvaluatedType)
GIVES((tfpp::EvaluatedType::collection(a<tfpp::EvaluatedKind>(), a<tfpp::EvaluatedType>())), tfpp::EvaluatedType)
GIVES((tfpp::EvaluatedType::tuple(a<std::vector<tfpp::EvaluatedType>>())), tfpp::EvaluatedType)
GIVES((tfpp::EvaluatedType::object(a<std::vector<tfpp::EvaluatedType::Attribute>>())), tfpp::EvaluatedType)
MEMBER(Attribute, tfpp::EvaluatedType)
static_assert(std::is_default_constructible_v<tfpp::EvaluatedType::Attribute>);
static_assert(std::is_copy_constructible_v<tfpp::EvaluatedType::Attribute>);
static_assert(std::is_move_constructible_v<tfpp::EvaluatedType::Attribute>);
static_assert(std::is_copy_assignable_v<tfpp::EvaluatedType::Attribute>);
static_assert(std::is_move_assignable_v<tfpp::EvaluatedType::Attribute>);
static_assert(std::equality_comparable<tfpp::EvaluatedType::Attribute>);
GIVES((a<tfpp::EvaluatedType::Attribute&>().name), std::string&)
GIVES((a<tfpp::EvaluatedType::Attribute&>().type), tfpp::EvaluatedType&)
GIVES((a<tfpp::EvaluatedType::Attribute&>().is_optional), bool&)
GIVES((a<const tfpp::EvaluatedType::Attribute&>() == a<const tfpp::EvaluatedType::Attribute&>()), bool)
VALID(tfpp::EvaluatedType::Attribute{.name = a<decltype(tfpp::EvaluatedType::Attribute::name)>(), .type = a<decltype(tfpp::EvaluatedType::Attribute::type)>(), .is_optional = a<decltype(tfpp::EvaluatedType::Attribute::is_optional)>()})
NAME(tfpp::EvaluatedValue)
static_assert(std::is_default_constructible_v<tfpp::EvaluatedValue>);
static_assert(std::is_copy_constructible_v<tfpp::EvaluatedValue>);
static_assert(std::is_move_constructible_v<tfpp::EvaluatedValue>);
static_assert(std::is_copy_assignable_v<tfpp::EvaluatedValue>);
static_assert(std::is_move_assignable_v<tfpp::EvaluatedValue>);
GIVES((tfpp::EvaluatedValue::max_depth), std::size_t)
GIVES((tfpp::EvaluatedValue::max_weight), std::size_t)
VALID(pass<tfpp::EvaluatedValue>({}))
GIVES((a<const tfpp::EvaluatedValue&>().type()), const tfpp::EvaluatedType&)
GIVES((a<const tfpp::EvaluatedValue&>().kind()), tfpp::EvaluatedKind)
GIVES((a<const tfpp::EvaluatedValue&>().is_known()), bool)
GIVES((a<const tfpp::EvaluatedValue&>().is_null()), bool)
GIVES((a<const tfpp::EvaluatedValue&>().has_content()), bool)
GIVES((a<const tfpp::EvaluatedValue&>().is_wholly_known()), bool)
GIVES((a<const tfpp::EvaluatedValue&>().as_bool()), bool)
GIVES((a<const tfpp::EvaluatedValue&>().as_number()), const tfpp::EvaluatedNumber&)
GIVES((a<const tfpp::EvaluatedValue&>().as_string()), const std::string&)
GIVES((a<const tfpp::EvaluatedValue&>().size()), std::size_t)
GIVES((a<const tfpp::EvaluatedValue&>().elements()), const std::vector<tfpp::EvaluatedValue>&)
GIVES((a<const tfpp::EvaluatedValue&>().key(a<std::size_t>())), const std::string&)
GIVES((a<const tfpp::EvaluatedValue&>().find(a<std::string_view>())), std::size_t)
GIVES((a<const tfpp::EvaluatedValue&>().has_known_order()), bool)
GIVES((a<const tfpp::EvaluatedValue&>().marks()), tfpp::EvaluatedMarks)
GIVES((a<const tfpp::EvaluatedValue&>().deep_marks()), tfpp::EvaluatedMarks)
GIVES((a<const tfpp::EvaluatedValue&>().with_marks(a<tfpp::EvaluatedMarks>())), tfpp::EvaluatedValue)
GIVES((a<const tfpp::EvaluatedValue&>().unmarked()), tfpp::EvaluatedValue)
GIVES((a<const tfpp::EvaluatedValue&>().weight()), std::size_t)
GIVES((a<const tfpp::EvaluatedValue&>().depth()), std::size_t)
GIVES((tfpp::EvaluatedValue::unknown()), tfpp::EvaluatedValue)
GIVES((tfpp::EvaluatedValue::unknown(a<tfpp::EvaluatedType>())), tfpp::EvaluatedValue)
GIVES((tfpp::EvaluatedValue::null()), tfpp::EvaluatedValue)
GIVES((tfpp::EvaluatedValue::null(a<tfpp::EvaluatedType>())), tfpp::EvaluatedValue)
GIVES((tfpp::EvaluatedValue::boolean(a<bool>())), tfpp::EvaluatedValue)
GIVES((tfpp::EvaluatedValue::number(a<tfpp::EvaluatedNumber>())), tfpp::EvaluatedValue)
GIVES((tfpp::EvaluatedValue::count(a<std::size_t>())), tfpp::EvaluatedValue)
GIVES((tfpp::EvaluatedValue::string(a<std::string_view>())), tfpp::EvaluatedValue)
GIVES((tfpp::EvaluatedValue::tuple(a<std::vector<tfpp::EvaluatedValue>>())), tfpp::EvaluatedValue)
GIVES((tfpp::EvaluatedValue::object(a<std::vector<tfpp::EvaluatedValue::Member>>())), tfpp::EvaluatedValue)
GIVES((tfpp::EvaluatedValue::list(a<tfpp::EvaluatedType>(), a<std::vector<tfpp::EvaluatedValue>>())), tfpp::EvaluatedValue)
GIVES((tfpp::EvaluatedValue::map(a<tfpp::EvaluatedType>(), a<std::vector<tfpp::EvaluatedValue::Member>>())), tfpp::EvaluatedValue)
GIVES((tfpp::EvaluatedValue::set(a<tfpp::EvaluatedType>(), a<std::vector<tfpp::EvaluatedValue>>())), tfpp::EvaluatedValue)
MEMBER(Member, tfpp::EvaluatedValue)
static_assert(std::is_default_constructible_v<tfpp::EvaluatedValue::Member>);
static_assert(std::is_copy_constructible_v<tfpp::EvaluatedValue::Member>);
static_assert(std::is_move_constructible_v<tfpp::EvaluatedValue::Member>);
static_assert(std::is_copy_assignable_v<tfpp::EvaluatedValue::Member>);
static_assert(std::is_move_assignable_v<tfpp::EvaluatedValue::Member>);
GIVES((a<tfpp::EvaluatedValue::Member&>().name), std::string&)
GIVES((a<tfpp::EvaluatedValue::Member&>().value), tfpp::EvaluatedValue&)
VALID(tfpp::EvaluatedValue::Member{.name = a<decltype(tfpp::EvaluatedValue::Member::name)>(), .value = a<decltype(tfpp::EvaluatedValue::Member::value)>()})
NAME(tfpp::EvaluationBudget)
static_assert(std::is_default_constructible_v<tfpp::EvaluationBudget>);
static_assert(std::is_copy_constructible_v<tfpp::EvaluationBudget>);
static_assert(std::is_move_constructible_v<tfpp::EvaluationBudget>);
static_assert(std::is_copy_assignable_v<tfpp::EvaluationBudget>);
static_assert(std::is_move_assignable_v<tfpp::EvaluationBudget>);
GIVES((tfpp::EvaluationBudget::default_steps), std::size_t)
VALID(tfpp::EvaluationBudget())
VALID(tfpp::EvaluationBudget(a<std::size_t>()))
GIVES((a<tfpp::EvaluationBudget>().spend()), bool)
GIVES((a<tfpp::EvaluationBudget>().spend(a<std::size_t>())), bool)
GIVES((a<const tfpp::EvaluationBudget&>().is_exhausted()), bool)
NAME(tfpp::EvaluationProblem)
static_assert(std::is_copy_constructible_v<tfpp::EvaluationProblem>);
static_assert(std::is_move_constructible_v<tfpp::EvaluationProblem>);
static_assert(std::is_copy_assignable_v<tfpp::EvaluationProblem>);
static_assert(std::is_move_assignable_v<tfpp::EvaluationProblem>);
static_assert(std::equality_comparable<tfpp::EvaluationProblem>);
GIVES((a<tfpp::EvaluationProblem&>().begin), std::size_t&)
GIVES((a<tfpp::EvaluationProblem&>().end), std::size_t&)
GIVES((a<const tfpp::EvaluationProblem&>() == a<const tfpp::EvaluationProblem&>()), bool)
static_assert(std::is_convertible_v<tfpp::EvaluationProblem&, const tfpp::Finding&>);
GIVES((a<tfpp::EvaluationProblem&>().rule), const tfpp::Rule*&)
GIVES((a<tfpp::EvaluationProblem&>().summary), std::string&)
GIVES((a<tfpp::EvaluationProblem&>().severity), tfpp::Severity&)
GIVES((a<const tfpp::EvaluationProblem&>().finding()), const tfpp::Finding&)
GIVES((a<const tfpp::EvaluationProblem&>().violates(a<const tfpp::Rule&>())), bool)
GIVES((a<const tfpp::Finding&>() == a<const tfpp::Finding&>()), bool)
NAME(tfpp::EvaluationScope)
static_assert(std::is_default_constructible_v<tfpp::EvaluationScope>);
VALID(pass<tfpp::EvaluationScope>({}))
GIVES((a<tfpp::EvaluationScope>().value_of(a<const tfpp::SyntaxNode&>())), tfpp::ReferencedValue)
GIVES((a<tfpp::EvaluationScope>().may_have_function(a<std::string_view>())), bool)
GIVES((a<tfpp::EvaluationScope>().may_short_circuit()), bool)
GIVES((a<tfpp::EvaluationScope>().may_have_provider(a<std::string_view>())), bool)
GIVES((a<tfpp::EvaluationScope>().file_at(a<std::string_view>())), tfpp::ReferencedFile)
GIVES((a<tfpp::EvaluationScope>().may_render_templates()), bool)
VALID(a<tfpp::EvaluationScope>().functions_of(a<std::string_view>()))
GIVES((a<tfpp::EvaluationScope>().is_provider_object(a<const tfpp::EvaluatedType&>())), bool)
NAME(tfpp::Expansion)
static_assert(std::is_copy_constructible_v<tfpp::Expansion>);
static_assert(std::is_move_constructible_v<tfpp::Expansion>);
static_assert(std::is_copy_assignable_v<tfpp::Expansion>);
static_assert(std::is_move_assignable_v<tfpp::Expansion>);
GIVES((a<tfpp::Expansion&>().list), tfpp::Expr&)
VALID(tfpp::Expansion{.list = a<decltype(tfpp::Expansion::list)>()})
NAME(tfpp::Expr)
static_assert(std::is_copy_constructible_v<tfpp::Expr>);
static_assert(std::is_move_constructible_v<tfpp::Expr>);
static_assert(std::is_copy_assignable_v<tfpp::Expr>);
static_assert(std::is_move_assignable_v<tfpp::Expr>);
VALID(a<std::ostream&>() << a<const tfpp::Expr&>())
MEMBER(from_native, tfpp::Expr)
MEMBER(from_template, tfpp::Expr)
VALID(tfpp::Expr(a<tfpp::ExprView>()))
GIVES((a<const tfpp::Expr&>().view()), tfpp::ExprView)
GIVES((a<const tfpp::Expr&>().attr(a<std::string_view>())), tfpp::Expr)
GIVES((a<const tfpp::Expr&>()[a<const tfpp::ValueView&>()]), tfpp::Expr)
GIVES((a<const tfpp::Expr&>().splat()), tfpp::Expr)
GIVES((a<const tfpp::Expr&>().splat(a<std::string_view>())), tfpp::Expr)
GIVES((a<const tfpp::Expr&>().as<tfpp::types::string>()), tfpp::Ref<tfpp::types::string>)
GIVES((!a<const tfpp::Expr&>()), tfpp::Expr)
GIVES((-a<const tfpp::Expr&>()), tfpp::Expr)
VALID(a<const tfpp::Expr&>() + a<const tfpp::Expr&>())
VALID(a<const tfpp::Expr&>() - a<const tfpp::Expr&>())
VALID(a<const tfpp::Expr&>() * a<const tfpp::Expr&>())
VALID(a<const tfpp::Expr&>() / a<const tfpp::Expr&>())
VALID(a<const tfpp::Expr&>() % a<const tfpp::Expr&>())
VALID(a<const tfpp::Expr&>() == a<const tfpp::Expr&>())
VALID(a<const tfpp::Expr&>() != a<const tfpp::Expr&>())
VALID(a<const tfpp::Expr&>() < a<const tfpp::Expr&>())
VALID(a<const tfpp::Expr&>() <= a<const tfpp::Expr&>())
VALID(a<const tfpp::Expr&>() > a<const tfpp::Expr&>())
VALID(a<const tfpp::Expr&>() >= a<const tfpp::Expr&>())
VALID(a<const tfpp::Expr&>() && a<const tfpp::Expr&>())
VALID(a<const tfpp::Expr&>() || a<const tfpp::Expr&>())
VALID(!a<const tfpp::Resource&>())
VALID(-a<const tfpp::Resource&>())
NAME(tfpp::ExprEqual)
static_assert(std::is_default_constructible_v<tfpp::ExprEqual>);
static_assert(std::is_copy_constructible_v<tfpp::ExprEqual>);
static_assert(std::is_move_constructible_v<tfpp::ExprEqual>);
static_assert(std::is_copy_assignable_v<tfpp::ExprEqual>);
static_assert(std::is_move_assignable_v<tfpp::ExprEqual>);
GIVES((a<const tfpp::ExprEqual&>()(a<const tfpp::Expr&>(), a<const tfpp::Expr&>())), bool)
NAME(tfpp::ExprHash)
static_assert(std::is_default_constructible_v<tfpp::ExprHash>);
static_assert(std::is_copy_constructible_v<tfpp::ExprHash>);
static_assert(std::is_move_constructible_v<tfpp::ExprHash>);
static_assert(std::is_copy_assignable_v<tfpp::ExprHash>);
static_assert(std::is_move_assignable_v<tfpp::ExprHash>);
GIVES((a<const tfpp::ExprHash&>()(a<const tfpp::Expr&>())), std::size_t)
NAME(tfpp::ExprView)
static_assert(std::is_default_constructible_v<tfpp::ExprView>);
static_assert(std::is_copy_constructible_v<tfpp::ExprView>);
static_assert(std::is_move_constructible_v<tfpp::ExprView>);
static_assert(std::is_copy_assignable_v<tfpp::ExprView>);
static_assert(std::is_move_assignable_v<tfpp::ExprView>);
GIVES((a<tfpp::ExprView&>().text), std::string_view&)
GIVES((a<tfpp::ExprView&>().precedence), tfpp::Precedence&)
GIVES((a<tfpp::ExprView&>().is_template), bool&)
VALID(tfpp::ExprView{.text = a<decltype(tfpp::ExprView::text)>(), .precedence = a<decltype(tfpp::ExprView::precedence)>(), .is_template = a<decltype(tfpp::ExprView::is_template)>()})
NAME(tfpp::ExpressionPosition)
static_assert(std::is_copy_constructible_v<tfpp::ExpressionPosition>);
static_assert(std::is_move_constructible_v<tfpp::ExpressionPosition>);
static_assert(std::is_copy_assignable_v<tfpp::ExpressionPosition>);
static_assert(std::is_move_assignable_v<tfpp::ExpressionPosition>);
GIVES((a<tfpp::ExpressionPosition&>().position), tfpp::ValuePosition&)
GIVES((a<tfpp::ExpressionPosition&>().expression), tfpp::Expr&)
VALID(tfpp::ExpressionPosition{.position = a<decltype(tfpp::ExpressionPosition::position)>(), .expression = a<decltype(tfpp::ExpressionPosition::expression)>()})
NAME(tfpp::Finding)
static_assert(std::is_copy_constructible_v<tfpp::Finding>);
static_assert(std::is_move_constructible_v<tfpp::Finding>);
static_assert(std::is_copy_assignable_v<tfpp::Finding>);
static_assert(std::is_move_assignable_v<tfpp::Finding>);
static_assert(std::equality_comparable<tfpp::Finding>);
GIVES((a<tfpp::Finding&>().rule), const tfpp::Rule*&)
GIVES((a<tfpp::Finding&>().summary), std::string&)
GIVES((a<tfpp::Finding&>().severity), tfpp::Severity&)
VALID(pass<tfpp::Finding>({a<const tfpp::Rule&>(), a<std::string>()}))
VALID(pass<tfpp::Finding>({a<const tfpp::Rule&>(), a<std::string_view>(), a<std::string>()}))
GIVES((a<const tfpp::Finding&>().finding()), const tfpp::Finding&)
GIVES((a<const tfpp::Finding&>().violates(a<const tfpp::Rule&>())), bool)
NAME(tfpp::FluentBody)
NAME(tfpp::FormatOptions)
static_assert(std::is_default_constructible_v<tfpp::FormatOptions>);
static_assert(std::is_copy_constructible_v<tfpp::FormatOptions>);
static_assert(std::is_move_constructible_v<tfpp::FormatOptions>);
static_assert(std::is_copy_assignable_v<tfpp::FormatOptions>);
static_assert(std::is_move_assignable_v<tfpp::FormatOptions>);
GIVES((a<tfpp::FormatOptions&>().paths), std::vector<std::filesystem::path>&)
GIVES((a<tfpp::FormatOptions&>().write), bool&)
GIVES((a<tfpp::FormatOptions&>().recursive), bool&)
GIVES((a<tfpp::FormatOptions&>().run), tfpp::RunOptions&)
VALID(tfpp::FormatOptions{.paths = a<decltype(tfpp::FormatOptions::paths)>(), .write = a<decltype(tfpp::FormatOptions::write)>(), .recursive = a<decltype(tfpp::FormatOptions::recursive)>(), .run = a<decltype(tfpp::FormatOptions::run)>()})
NAME(tfpp::FormatResult)
static_assert(std::is_default_constructible_v<tfpp::FormatResult>);
static_assert(std::is_copy_constructible_v<tfpp::FormatResult>);
static_assert(std::is_move_constructible_v<tfpp::FormatResult>);
static_assert(std::is_copy_assignable_v<tfpp::FormatResult>);
static_assert(std::is_move_assignable_v<tfpp::FormatResult>);
VALID(a<std::ostream&>() << a<const tfpp::FormatResult&>())
GIVES((a<tfpp::FormatResult&>().ok), bool&)
GIVES((a<tfpp::FormatResult&>().files), std::vector<std::string>&)
GIVES((a<tfpp::FormatResult&>().diagnostics), tfpp::Diagnostics&)
VALID(static_cast<bool>(a<const tfpp::FormatResult&>()))
VALID(tfpp::FormatResult{.ok = a<decltype(tfpp::FormatResult::ok)>(), .files = a<decltype(tfpp::FormatResult::files)>(), .diagnostics = a<decltype(tfpp::FormatResult::diagnostics)>()})
NAME(tfpp::Formatted)
static_assert(std::is_default_constructible_v<tfpp::Formatted>);
static_assert(std::is_copy_constructible_v<tfpp::Formatted>);
static_assert(std::is_move_constructible_v<tfpp::Formatted>);
static_assert(std::is_copy_assignable_v<tfpp::Formatted>);
static_assert(std::is_move_assignable_v<tfpp::Formatted>);
GIVES((a<tfpp::Formatted&>().text), std::string&)
GIVES((a<tfpp::Formatted&>().diagnostics), tfpp::Diagnostics&)
VALID(tfpp::Formatted{.text = a<decltype(tfpp::Formatted::text)>(), .diagnostics = a<decltype(tfpp::Formatted::diagnostics)>()})
NAME(tfpp::Identifiers)
static_assert(std::is_default_constructible_v<tfpp::Identifiers>);
static_assert(std::is_copy_constructible_v<tfpp::Identifiers>);
static_assert(std::is_move_constructible_v<tfpp::Identifiers>);
static_assert(std::is_copy_assignable_v<tfpp::Identifiers>);
static_assert(std::is_move_assignable_v<tfpp::Identifiers>);
GIVES((a<tfpp::Identifiers>()(a<std::string_view>())), const std::string&)
NAME(tfpp::Import)
static_assert(std::is_copy_constructible_v<tfpp::Import>);
static_assert(std::is_move_constructible_v<tfpp::Import>);
static_assert(std::is_copy_assignable_v<tfpp::Import>);
static_assert(std::is_move_assignable_v<tfpp::Import>);
static_assert(std::equality_comparable<tfpp::Import>);
VALID(a<std::ostream&>() << a<const tfpp::Import&>())
VALID(tfpp::Import(a<const tfpp::ValueView&>()))
VALID(tfpp::Import(a<const tfpp::ValueView&>(), a<const std::source_location&>()))
GIVES((a<tfpp::Import>().id(a<const tfpp::ValueView&>())), tfpp::Import&)
GIVES((a<tfpp::Import>().id(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Import&)
GIVES((a<tfpp::Import>().identity(a<const tfpp::ValueView&>())), tfpp::Import&)
GIVES((a<tfpp::Import>().identity(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Import&)
GIVES((a<tfpp::Import>().for_each(a<const tfpp::ValueView&>())), tfpp::Import&)
GIVES((a<tfpp::Import>().for_each(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Import&)
GIVES((a<tfpp::Import>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Import&)
GIVES((a<tfpp::Import>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Import&)
GIVES((a<tfpp::Import>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Import&)
GIVES((a<tfpp::Import>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Import&)
GIVES((a<tfpp::Import>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Import&)
GIVES((a<tfpp::Import>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Import&)
GIVES((a<tfpp::Import>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Import&)
GIVES((a<tfpp::Import>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Import&)
GIVES((a<tfpp::Import>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::Import&)
GIVES((a<tfpp::Import>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Import&)
GIVES((a<tfpp::Import>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Import&)
GIVES((a<tfpp::Import>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Import&)
GIVES((a<tfpp::Import>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Import&)
GIVES((a<tfpp::Import>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Import&)
GIVES((a<tfpp::Import>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Import&)
GIVES((a<tfpp::Import>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::Import&)
GIVES((a<tfpp::Import>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Import&)
GIVES((a<tfpp::Import>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Import&)
GIVES((a<tfpp::Import>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Import&)
GIVES((a<tfpp::Import>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::Import&)
GIVES((a<tfpp::Import>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Import&)
GIVES((a<tfpp::Import>().block(a<const tfpp::Resource&>())), tfpp::Import&)
GIVES((a<tfpp::Import>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Import&)
GIVES((a<tfpp::Import>().erase(a<const tfpp::Name&>())), tfpp::Import&)
GIVES((a<tfpp::Import>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Import&)
GIVES((a<tfpp::Import>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Import&)
GIVES((a<tfpp::Import>().erase_blocks(a<std::string_view>())), tfpp::Import&)
GIVES((a<tfpp::Import>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Import&)
GIVES((a<tfpp::Import>().comment(a<std::string_view>())), tfpp::Import&)
GIVES((a<tfpp::Import>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Import&)
GIVES((a<tfpp::Import>().provider(a<const tfpp::Provider&>())), tfpp::Import&)
NAME(tfpp::InitOptions)
static_assert(std::is_default_constructible_v<tfpp::InitOptions>);
static_assert(std::is_copy_constructible_v<tfpp::InitOptions>);
static_assert(std::is_move_constructible_v<tfpp::InitOptions>);
static_assert(std::is_copy_assignable_v<tfpp::InitOptions>);
static_assert(std::is_move_assignable_v<tfpp::InitOptions>);
GIVES((a<tfpp::InitOptions&>().backend), bool&)
GIVES((a<tfpp::InitOptions&>().backend_config_files), std::vector<std::filesystem::path>&)
GIVES((a<tfpp::InitOptions&>().backend_config), std::vector<std::pair<std::string, std::string>>&)
GIVES((a<tfpp::InitOptions&>().upgrade), bool&)
GIVES((a<tfpp::InitOptions&>().reconfigure), bool&)
GIVES((a<tfpp::InitOptions&>().plugin_directories), std::vector<std::filesystem::path>&)
GIVES((a<tfpp::InitOptions&>().run), tfpp::RunOptions&)
VALID(tfpp::InitOptions{.backend = a<decltype(tfpp::InitOptions::backend)>(), .backend_config_files = a<decltype(tfpp::InitOptions::backend_config_files)>(), .backend_config = a<decltype(tfpp::InitOptions::backend_config)>(), .upgrade = a<decltype(tfpp::InitOptions::upgrade)>(), .reconfigure = a<decltype(tfpp::InitOptions::reconfigure)>(), .plugin_directories = a<decltype(tfpp::InitOptions::plugin_directories)>(), .run = a<decltype(tfpp::InitOptions::run)>()})
NAME(tfpp::InitResult)
static_assert(std::is_default_constructible_v<tfpp::InitResult>);
static_assert(std::is_copy_constructible_v<tfpp::InitResult>);
static_assert(std::is_move_constructible_v<tfpp::InitResult>);
static_assert(std::is_copy_assignable_v<tfpp::InitResult>);
static_assert(std::is_move_assignable_v<tfpp::InitResult>);
VALID(a<std::ostream&>() << a<const tfpp::InitResult&>())
GIVES((a<tfpp::InitResult&>().ok), bool&)
GIVES((a<tfpp::InitResult&>().diagnostics), tfpp::Diagnostics&)
VALID(static_cast<bool>(a<const tfpp::InitResult&>()))
VALID(tfpp::InitResult{.ok = a<decltype(tfpp::InitResult::ok)>(), .diagnostics = a<decltype(tfpp::InitResult::diagnostics)>()})
NAME(tfpp::Iterator)
static_assert(std::is_copy_constructible_v<tfpp::Iterator>);
static_assert(std::is_move_constructible_v<tfpp::Iterator>);
static_assert(std::is_copy_assignable_v<tfpp::Iterator>);
static_assert(std::is_move_assignable_v<tfpp::Iterator>);
GIVES((a<tfpp::Iterator&>().key), tfpp::Expr&)
GIVES((a<tfpp::Iterator&>().value), tfpp::Expr&)
VALID(tfpp::Iterator(a<std::string_view>()))
VALID(pass<tfpp::Iterator>({a<tfpp::Expr>(), a<tfpp::Expr>()}))
NAME(tfpp::JsonValue)
static_assert(std::is_default_constructible_v<tfpp::JsonValue>);
static_assert(std::is_copy_constructible_v<tfpp::JsonValue>);
static_assert(std::is_move_constructible_v<tfpp::JsonValue>);
static_assert(std::is_copy_assignable_v<tfpp::JsonValue>);
static_assert(std::is_move_assignable_v<tfpp::JsonValue>);
VALID(a<std::ostream&>() << a<const tfpp::JsonValue&>())
VALID(pass<tfpp::JsonValue>({}))
VALID(tfpp::JsonValue(a<const tfpp::LiteralView&>()))
GIVES((a<const tfpp::JsonValue&>().share(a<const tfpp::ValueReader&>())), tfpp::JsonValue)
GIVES((a<const tfpp::JsonValue&>().share(a<const tfpp::ValueReader&>(), a<std::string_view>())), tfpp::JsonValue)
static_assert(std::is_convertible_v<tfpp::JsonValue&, const tfpp::ValueReader&>);
GIVES((a<const tfpp::JsonValue&>().exists()), bool)
VALID(static_cast<bool>(a<const tfpp::JsonValue&>()))
GIVES((a<const tfpp::JsonValue&>().kind()), tfpp::ValueKind)
GIVES((a<const tfpp::JsonValue&>().is_null()), bool)
GIVES((a<const tfpp::JsonValue&>().is_string()), bool)
GIVES((a<const tfpp::JsonValue&>().is_expr()), bool)
GIVES((a<const tfpp::JsonValue&>().is_list()), bool)
GIVES((a<const tfpp::JsonValue&>().is_object()), bool)
GIVES((a<const tfpp::JsonValue&>().as_string()), std::string)
GIVES((a<const tfpp::JsonValue&>().as_bool()), bool)
GIVES((a<const tfpp::JsonValue&>().as_number_text()), std::string_view)
GIVES((a<const tfpp::JsonValue&>().as_int()), std::int64_t)
GIVES((a<const tfpp::JsonValue&>().as_double()), double)
GIVES((a<const tfpp::JsonValue&>().as_expr()), tfpp::Expr)
GIVES((a<const tfpp::JsonValue&>().as_type()), tfpp::Type)
GIVES((a<const tfpp::JsonValue&>().as<int>()), int)
GIVES((a<const tfpp::JsonValue&>().try_as<int>()), std::optional<int>)
GIVES((a<const tfpp::JsonValue&>().value_or(a<int>())), int)
GIVES((a<const tfpp::JsonValue&>().value_or(a<const char*>())), std::string)
GIVES((a<const tfpp::JsonValue&>().size()), std::size_t)
GIVES((a<const tfpp::JsonValue&>().empty()), bool)
GIVES((a<const tfpp::JsonValue&>().begin()), tfpp::JsonValue::Iterator)
GIVES((a<const tfpp::JsonValue&>().end()), tfpp::JsonValue::Iterator)
GIVES((a<const tfpp::JsonValue&>().members()), std::vector<tfpp::ObjectMember>)
GIVES((a<const tfpp::JsonValue&>()[a<std::size_t>()]), tfpp::ValueReader)
GIVES((a<const tfpp::JsonValue&>()[a<std::string_view>()]), tfpp::ValueReader)
GIVES((a<const tfpp::JsonValue&>()[a<const char*>()]), tfpp::ValueReader)
GIVES((a<const tfpp::JsonValue&>()[a<int>()]), tfpp::ValueReader)
GIVES((a<const tfpp::JsonValue&>().to_value()), tfpp::Value)
GIVES((a<const tfpp::JsonValue&>().json()), std::string)
GIVES((a<const tfpp::JsonValue&>().json(a<tfpp::Layout>())), std::string)
VALID(a<const tfpp::JsonValue&>().fail(a<std::initializer_list<std::string_view>>()))
VALID(emit_value(a<tfpp::ValueSink&>(), a<const tfpp::ValueReader&>()))
GIVES((a<std::ostream&>() << a<const tfpp::ValueReader&>()), std::ostream&)
NAME(tfpp::KeyProvider)
static_assert(std::is_copy_constructible_v<tfpp::KeyProvider>);
static_assert(std::is_move_constructible_v<tfpp::KeyProvider>);
static_assert(std::is_copy_assignable_v<tfpp::KeyProvider>);
static_assert(std::is_move_assignable_v<tfpp::KeyProvider>);
static_assert(std::equality_comparable<tfpp::KeyProvider>);
VALID(a<std::ostream&>() << a<const tfpp::KeyProvider&>())
VALID(pass<tfpp::KeyProvider>({a<std::string_view>(), a<std::string_view>()}))
VALID(pass<tfpp::KeyProvider>({a<std::string_view>(), a<std::string_view>(), a<const std::source_location&>()}))
GIVES((a<tfpp::KeyProvider>().encrypted_metadata_alias(a<std::string_view>())), tfpp::KeyProvider&)
GIVES((a<const tfpp::KeyProvider&>().ref()), tfpp::Expr)
GIVES((a<tfpp::KeyProvider>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().block(a<const tfpp::Resource&>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().dynamic(a<const tfpp::Dynamic&>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().erase(a<const tfpp::Name&>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().erase_blocks(a<std::string_view>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().comment(a<std::string_view>())), tfpp::KeyProvider&)
GIVES((a<tfpp::KeyProvider>().comment_value(a<const tfpp::LiteralView&>())), tfpp::KeyProvider&)
NAME(tfpp::KnownProvider)
static_assert(std::is_default_constructible_v<tfpp::KnownProvider>);
static_assert(std::is_copy_constructible_v<tfpp::KnownProvider>);
static_assert(std::is_move_constructible_v<tfpp::KnownProvider>);
static_assert(std::is_copy_assignable_v<tfpp::KnownProvider>);
static_assert(std::is_move_assignable_v<tfpp::KnownProvider>);
GIVES((a<tfpp::KnownProvider&>().local_name), std::string_view&)
GIVES((a<tfpp::KnownProvider&>().source), std::string_view&)
GIVES((a<tfpp::KnownProvider&>().version), std::string_view&)
VALID(tfpp::KnownProvider{.local_name = a<decltype(tfpp::KnownProvider::local_name)>(), .source = a<decltype(tfpp::KnownProvider::source)>(), .version = a<decltype(tfpp::KnownProvider::version)>()})
NAME(tfpp::KnownType)
static_assert(std::is_default_constructible_v<tfpp::KnownType>);
static_assert(std::is_copy_constructible_v<tfpp::KnownType>);
static_assert(std::is_move_constructible_v<tfpp::KnownType>);
static_assert(std::is_copy_assignable_v<tfpp::KnownType>);
static_assert(std::is_move_assignable_v<tfpp::KnownType>);
static_assert(std::equality_comparable<tfpp::KnownType>);
GIVES((tfpp::KnownType::capacity), std::size_t)
VALID(a<tfpp::KnownType&>().spelling)
GIVES((a<const tfpp::KnownType&>() == a<const tfpp::KnownType&>()), bool)
GIVES((a<const tfpp::KnownType&>().text()), std::string_view)
GIVES((a<const tfpp::KnownType&>().word()), tfpp::types::Word)
GIVES((a<const tfpp::KnownType&>().is(a<tfpp::types::Word>())), bool)
GIVES((a<const tfpp::KnownType&>().is_scalar()), bool)
GIVES((a<const tfpp::KnownType&>().element()), tfpp::KnownType)
GIVES((a<const tfpp::KnownType&>().inside(a<std::string_view>())), tfpp::KnownType)
NAME(tfpp::Language)
static_assert(std::is_default_constructible_v<tfpp::Language>);
static_assert(std::is_copy_constructible_v<tfpp::Language>);
static_assert(std::is_move_constructible_v<tfpp::Language>);
static_assert(std::is_copy_assignable_v<tfpp::Language>);
static_assert(std::is_move_assignable_v<tfpp::Language>);
static_assert(std::equality_comparable<tfpp::Language>);
VALID(a<std::ostream&>() << a<const tfpp::Language&>())
VALID(tfpp::Language())
VALID(tfpp::Language(a<const std::source_location&>()))
GIVES((a<tfpp::Language>().compatible_with(a<std::string_view>())), tfpp::Language&)
GIVES((a<tfpp::Language>().compatible_with(a<std::string_view>(), a<const std::source_location&>())), tfpp::Language&)
GIVES((a<tfpp::Language>().edition(a<std::string_view>())), tfpp::Language&)
GIVES((a<tfpp::Language>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Language&)
GIVES((a<tfpp::Language>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Language&)
GIVES((a<tfpp::Language>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Language&)
GIVES((a<tfpp::Language>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Language&)
GIVES((a<tfpp::Language>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Language&)
GIVES((a<tfpp::Language>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Language&)
GIVES((a<tfpp::Language>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Language&)
GIVES((a<tfpp::Language>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Language&)
GIVES((a<tfpp::Language>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::Language&)
GIVES((a<tfpp::Language>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Language&)
GIVES((a<tfpp::Language>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Language&)
GIVES((a<tfpp::Language>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Language&)
GIVES((a<tfpp::Language>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Language&)
GIVES((a<tfpp::Language>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Language&)
GIVES((a<tfpp::Language>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Language&)
GIVES((a<tfpp::Language>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::Language&)
GIVES((a<tfpp::Language>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Language&)
GIVES((a<tfpp::Language>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Language&)
GIVES((a<tfpp::Language>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Language&)
GIVES((a<tfpp::Language>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::Language&)
GIVES((a<tfpp::Language>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Language&)
GIVES((a<tfpp::Language>().block(a<const tfpp::Resource&>())), tfpp::Language&)
GIVES((a<tfpp::Language>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Language&)
GIVES((a<tfpp::Language>().erase(a<const tfpp::Name&>())), tfpp::Language&)
GIVES((a<tfpp::Language>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Language&)
GIVES((a<tfpp::Language>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Language&)
GIVES((a<tfpp::Language>().erase_blocks(a<std::string_view>())), tfpp::Language&)
GIVES((a<tfpp::Language>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Language&)
GIVES((a<tfpp::Language>().comment(a<std::string_view>())), tfpp::Language&)
GIVES((a<tfpp::Language>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Language&)
NAME(tfpp::Layout)
static_assert(std::is_default_constructible_v<tfpp::Layout>);
static_assert(std::is_copy_constructible_v<tfpp::Layout>);
static_assert(std::is_move_constructible_v<tfpp::Layout>);
static_assert(std::is_copy_assignable_v<tfpp::Layout>);
static_assert(std::is_move_assignable_v<tfpp::Layout>);
static_assert(std::equality_comparable<tfpp::Layout>);
GIVES((tfpp::Layout::pretty), const tfpp::Layout)
GIVES((tfpp::Layout::compact), const tfpp::Layout)
VALID(tfpp::Layout::as_loaded)
VALID(pass<tfpp::Layout>({}))
GIVES((a<const tfpp::Layout&>() == a<const tfpp::Layout&>()), bool)
NAME(tfpp::Lifecycle)
static_assert(std::is_default_constructible_v<tfpp::Lifecycle>);
static_assert(std::is_copy_constructible_v<tfpp::Lifecycle>);
static_assert(std::is_move_constructible_v<tfpp::Lifecycle>);
static_assert(std::is_copy_assignable_v<tfpp::Lifecycle>);
static_assert(std::is_move_assignable_v<tfpp::Lifecycle>);
static_assert(std::equality_comparable<tfpp::Lifecycle>);
VALID(a<std::ostream&>() << a<const tfpp::Lifecycle&>())
VALID(tfpp::Lifecycle())
VALID(tfpp::Lifecycle(a<const std::source_location&>()))
GIVES((a<tfpp::Lifecycle>().create_before_destroy(a<bool>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().prevent_destroy(a<const tfpp::ValueView&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().prevent_destroy(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().destroy(a<const tfpp::ValueView&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().destroy(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().enabled(a<const tfpp::ValueView&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().enabled(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().ignore_changes(a<std::initializer_list<tfpp::ValueView>>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().ignore_changes(a<std::initializer_list<tfpp::ValueView>>(), a<std::source_location>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().ignore_changes(a<const tfpp::ValueView&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().ignore_changes(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().ignore_all_changes()), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().replace_triggered_by(a<const tfpp::Resource&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().action_trigger(a<const tfpp::ActionTrigger&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().postcondition(a<const tfpp::ValueView&>(), a<const tfpp::ValueView&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().postcondition(a<const tfpp::ValueView&>(), a<const tfpp::ValueView&>(), a<const std::source_location&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().block(a<const tfpp::Resource&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().erase(a<const tfpp::Name&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().erase_blocks(a<std::string_view>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().comment(a<std::string_view>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().precondition(a<const tfpp::ValueView&>(), a<const tfpp::ValueView&>())), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().precondition(a<const tfpp::ValueView&>(), a<const tfpp::ValueView&>(), a<const std::source_location&>())), tfpp::Lifecycle&)
NAME(tfpp::List)
NAME(tfpp::ListResource)
static_assert(std::is_copy_constructible_v<tfpp::ListResource>);
static_assert(std::is_move_constructible_v<tfpp::ListResource>);
static_assert(std::is_copy_assignable_v<tfpp::ListResource>);
static_assert(std::is_move_assignable_v<tfpp::ListResource>);
static_assert(std::equality_comparable<tfpp::ListResource>);
VALID(a<std::ostream&>() << a<const tfpp::ListResource&>())
VALID(pass<tfpp::ListResource>({a<std::string_view>(), a<std::string_view>()}))
VALID(pass<tfpp::ListResource>({a<std::string_view>(), a<std::string_view>(), a<const std::source_location&>()}))
GIVES((a<tfpp::ListResource>().include_resource(a<const tfpp::ValueView&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().include_resource(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().limit(a<const tfpp::ValueView&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().limit(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().config(a<std::initializer_list<tfpp::MemberView>>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().config(a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().config(a<const tfpp::Body&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().config(a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::ListResource&)
GIVES((a<const tfpp::ListResource&>().ref()), tfpp::Expr)
GIVES((a<const tfpp::ListResource&>().attr(a<std::string_view>())), tfpp::Expr)
GIVES((a<const tfpp::ListResource&>()[a<const tfpp::ValueView&>()]), tfpp::Expr)
GIVES((a<tfpp::ListResource>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().block(a<const tfpp::Resource&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().dynamic(a<const tfpp::Dynamic&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().erase(a<const tfpp::Name&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().erase_blocks(a<std::string_view>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().comment(a<std::string_view>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().comment_value(a<const tfpp::LiteralView&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().count(a<const tfpp::ValueView&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().count(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().for_each(a<const tfpp::ValueView&>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().for_each(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::ListResource&)
GIVES((a<tfpp::ListResource>().provider(a<const tfpp::Provider&>())), tfpp::ListResource&)
NAME(tfpp::Literal)
static_assert(std::is_copy_constructible_v<tfpp::Literal>);
static_assert(std::is_move_constructible_v<tfpp::Literal>);
static_assert(std::is_copy_assignable_v<tfpp::Literal>);
static_assert(std::is_move_assignable_v<tfpp::Literal>);
static_assert(std::equality_comparable<tfpp::Literal>);
VALID(a<std::ostream&>() << a<const tfpp::Literal&>())
VALID(pass<tfpp::Literal>(a<const int&>()))
VALID(pass<tfpp::Literal>(a<std::initializer_list<tfpp::LiteralMember>>()))
GIVES((a<const tfpp::Literal&>().kind()), tfpp::ValueKind)
GIVES((a<const tfpp::Literal&>().holds_expression()), bool)
GIVES((a<const tfpp::Literal&>().text()), std::string_view)
GIVES((a<const tfpp::Literal&>().size()), std::size_t)
GIVES((a<const tfpp::Value&>() == a<const tfpp::Value&>()), bool)
NAME(tfpp::LoadOptions)
static_assert(std::is_default_constructible_v<tfpp::LoadOptions>);
static_assert(std::is_copy_constructible_v<tfpp::LoadOptions>);
static_assert(std::is_move_constructible_v<tfpp::LoadOptions>);
static_assert(std::is_copy_assignable_v<tfpp::LoadOptions>);
static_assert(std::is_move_assignable_v<tfpp::LoadOptions>);
GIVES((a<tfpp::LoadOptions&>().name), std::string&)
GIVES((a<tfpp::LoadOptions&>().kind), std::optional<tfpp::FileKind>&)
GIVES((a<tfpp::LoadOptions&>().target), std::optional<tfpp::Target>&)
GIVES((a<tfpp::LoadOptions&>().override_file), std::optional<bool>&)
GIVES((a<tfpp::LoadOptions&>().schemas), const tfpp::Schemas*&)
GIVES((a<tfpp::LoadOptions&>().syntax), std::optional<tfpp::Syntax>&)
VALID(tfpp::LoadOptions{.name = a<decltype(tfpp::LoadOptions::name)>(), .kind = a<decltype(tfpp::LoadOptions::kind)>(), .target = a<decltype(tfpp::LoadOptions::target)>(), .override_file = a<decltype(tfpp::LoadOptions::override_file)>(), .schemas = a<decltype(tfpp::LoadOptions::schemas)>(), .syntax = a<decltype(tfpp::LoadOptions::syntax)>()})
NAME(tfpp::Loaded)
static_assert(std::is_copy_constructible_v<tfpp::Loaded>);
static_assert(std::is_move_constructible_v<tfpp::Loaded>);
static_assert(std::is_copy_assignable_v<tfpp::Loaded>);
static_assert(std::is_move_assignable_v<tfpp::Loaded>);
VALID(a<std::ostream&>() << a<const tfpp::Loaded&>())
VALID(pass<tfpp::Loaded>({a<tfpp::Document>(), a<tfpp::Diagnostics>()}))
VALID(static_cast<bool>(a<const tfpp::Loaded&>()))
GIVES((a<const tfpp::Loaded&>().diagnostics()), const tfpp::Diagnostics&)
GIVES((a<tfpp::Loaded>().diagnostics()), tfpp::Diagnostics)
GIVES((*a<tfpp::Loaded&>()), tfpp::Document&)
GIVES((*a<const tfpp::Loaded&>()), const tfpp::Document&)
GIVES((*a<tfpp::Loaded>()), tfpp::Document)
GIVES((a<tfpp::Loaded>().operator->()), tfpp::Document*)
GIVES((a<const tfpp::Loaded&>().operator->()), const tfpp::Document*)
GIVES((a<std::ostream&>() << a<const tfpp::Loaded&>()), std::ostream&)
NAME(tfpp::LoadedDirectory)
static_assert(std::is_copy_constructible_v<tfpp::LoadedDirectory>);
static_assert(std::is_move_constructible_v<tfpp::LoadedDirectory>);
static_assert(std::is_copy_assignable_v<tfpp::LoadedDirectory>);
static_assert(std::is_move_assignable_v<tfpp::LoadedDirectory>);
VALID(a<std::ostream&>() << a<const tfpp::LoadedDirectory&>())
VALID(pass<tfpp::LoadedDirectory>({a<std::string>(), a<tfpp::Document>(), a<std::vector<tfpp::LoadedFile>>(), a<tfpp::Diagnostics>()}))
VALID(static_cast<bool>(a<const tfpp::LoadedDirectory&>()))
GIVES((a<const tfpp::LoadedDirectory&>().diagnostics()), const tfpp::Diagnostics&)
GIVES((a<tfpp::LoadedDirectory>().diagnostics()), tfpp::Diagnostics)
GIVES((*a<const tfpp::LoadedDirectory&>()), const tfpp::Document&)
GIVES((*a<tfpp::LoadedDirectory>()), tfpp::Document)
GIVES((a<const tfpp::LoadedDirectory&>().operator->()), const tfpp::Document*)
GIVES((a<const tfpp::LoadedDirectory&>().path()), const std::string&)
GIVES((a<const tfpp::LoadedDirectory&>().files()), const std::vector<tfpp::LoadedFile>&)
GIVES((a<std::ostream&>() << a<const tfpp::LoadedDirectory&>()), std::ostream&)
NAME(tfpp::LoadedFile)
static_assert(std::is_default_constructible_v<tfpp::LoadedFile>);
static_assert(std::is_copy_constructible_v<tfpp::LoadedFile>);
static_assert(std::is_move_constructible_v<tfpp::LoadedFile>);
static_assert(std::is_copy_assignable_v<tfpp::LoadedFile>);
static_assert(std::is_move_assignable_v<tfpp::LoadedFile>);
GIVES((a<tfpp::LoadedFile&>().path), std::string&)
GIVES((a<tfpp::LoadedFile&>().is_override), bool&)
GIVES((a<tfpp::LoadedFile&>().document), tfpp::Document&)
VALID(tfpp::LoadedFile{.path = a<decltype(tfpp::LoadedFile::path)>(), .is_override = a<decltype(tfpp::LoadedFile::is_override)>(), .document = a<decltype(tfpp::LoadedFile::document)>()})
NAME(tfpp::LoadedSchemas)
static_assert(std::is_copy_constructible_v<tfpp::LoadedSchemas>);
static_assert(std::is_move_constructible_v<tfpp::LoadedSchemas>);
static_assert(std::is_copy_assignable_v<tfpp::LoadedSchemas>);
static_assert(std::is_move_assignable_v<tfpp::LoadedSchemas>);
VALID(a<std::ostream&>() << a<const tfpp::LoadedSchemas&>())
VALID(pass<tfpp::LoadedSchemas>({a<tfpp::Schemas>(), a<tfpp::Diagnostics>()}))
VALID(static_cast<bool>(a<const tfpp::LoadedSchemas&>()))
GIVES((a<const tfpp::LoadedSchemas&>().diagnostics()), const tfpp::Diagnostics&)
GIVES((a<tfpp::LoadedSchemas>().diagnostics()), tfpp::Diagnostics)
GIVES((*a<const tfpp::LoadedSchemas&>()), const tfpp::Schemas&)
GIVES((*a<tfpp::LoadedSchemas>()), tfpp::Schemas)
GIVES((a<const tfpp::LoadedSchemas&>().operator->()), const tfpp::Schemas*)
GIVES((a<std::ostream&>() << a<const tfpp::LoadedSchemas&>()), std::ostream&)
NAME(tfpp::LocalModule)
static_assert(std::is_copy_constructible_v<tfpp::LocalModule>);
static_assert(std::is_move_constructible_v<tfpp::LocalModule>);
static_assert(std::is_copy_assignable_v<tfpp::LocalModule>);
static_assert(std::is_move_assignable_v<tfpp::LocalModule>);
VALID(tfpp::LocalModule(a<std::string_view>()))
VALID(tfpp::LocalModule(a<std::string_view>(), a<const std::source_location&>()))
VALID(pass<tfpp::LocalModule>({a<std::string_view>(), a<tfpp::Document>()}))
VALID(pass<tfpp::LocalModule>({a<std::string_view>(), a<tfpp::Document>(), a<const std::source_location&>()}))
GIVES((a<const tfpp::LocalModule&>().path()), const std::string&)
GIVES((a<tfpp::LocalModule>().add(a<const tfpp::Resource&>())), tfpp::LocalModule&)
GIVES((a<tfpp::LocalModule>().document()), tfpp::Document&)
GIVES((a<tfpp::LocalModule>().document(a<std::string_view>())), tfpp::Document&)
GIVES((a<tfpp::LocalModule>().file(a<std::string_view>(), a<tfpp::Document>())), tfpp::LocalModule&)
GIVES((a<tfpp::LocalModule>().file(a<std::string_view>(), a<std::string_view>())), tfpp::LocalModule&)
GIVES((a<tfpp::LocalModule>().copy(a<std::string_view>(), a<const tfpp::PathText&>())), tfpp::LocalModule&)
GIVES((a<tfpp::LocalModule>().call(a<std::string_view>(), a<const tfpp::LocalModule&>())), tfpp::Module)
GIVES((a<tfpp::LocalModule>().call(a<std::string_view>(), a<const tfpp::LocalModule&>(), a<const std::source_location&>())), tfpp::Module)
NAME(tfpp::Locals)
static_assert(std::is_default_constructible_v<tfpp::Locals>);
static_assert(std::is_copy_constructible_v<tfpp::Locals>);
static_assert(std::is_move_constructible_v<tfpp::Locals>);
static_assert(std::is_copy_assignable_v<tfpp::Locals>);
static_assert(std::is_move_assignable_v<tfpp::Locals>);
static_assert(std::equality_comparable<tfpp::Locals>);
VALID(a<std::ostream&>() << a<const tfpp::Locals&>())
VALID(tfpp::Locals())
VALID(tfpp::Locals(a<const std::source_location&>()))
VALID(pass<tfpp::Locals>(a<std::initializer_list<tfpp::MemberView>>()))
VALID(pass<tfpp::Locals>({a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>()}))
GIVES((tfpp::Locals::ref(a<std::string_view>())), tfpp::Expr)
GIVES((a<tfpp::Locals>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().block(a<const tfpp::Resource&>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().erase(a<const tfpp::Name&>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().erase_blocks(a<std::string_view>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().comment(a<std::string_view>())), tfpp::Locals&)
GIVES((a<tfpp::Locals>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Locals&)
NAME(tfpp::MapEntry)
static_assert(std::is_copy_constructible_v<tfpp::MapEntry>);
static_assert(std::is_move_constructible_v<tfpp::MapEntry>);
static_assert(std::is_copy_assignable_v<tfpp::MapEntry>);
static_assert(std::is_move_assignable_v<tfpp::MapEntry>);
GIVES((a<tfpp::MapEntry&>().key), tfpp::Expr&)
GIVES((a<tfpp::MapEntry&>().value), tfpp::Expr&)
VALID(tfpp::MapEntry{.key = a<decltype(tfpp::MapEntry::key)>(), .value = a<decltype(tfpp::MapEntry::value)>()})
NAME(tfpp::MergeConflict)
static_assert(std::is_default_constructible_v<tfpp::MergeConflict>);
static_assert(std::is_copy_constructible_v<tfpp::MergeConflict>);
static_assert(std::is_move_constructible_v<tfpp::MergeConflict>);
static_assert(std::is_copy_assignable_v<tfpp::MergeConflict>);
static_assert(std::is_move_assignable_v<tfpp::MergeConflict>);
VALID(a<std::ostream&>() << a<const tfpp::MergeConflict&>())
GIVES((a<tfpp::MergeConflict&>().declaration), std::string&)
GIVES((a<tfpp::MergeConflict&>().conflicts_with), std::string&)
GIVES((a<tfpp::MergeConflict&>().address), std::string&)
GIVES((a<tfpp::MergeConflict&>().existing), std::source_location&)
GIVES((a<tfpp::MergeConflict&>().incoming), std::source_location&)
GIVES((a<tfpp::MergeConflict&>().identical), bool&)
GIVES((a<const tfpp::MergeConflict&>().message()), std::string)
VALID(tfpp::MergeConflict{.declaration = a<decltype(tfpp::MergeConflict::declaration)>(), .conflicts_with = a<decltype(tfpp::MergeConflict::conflicts_with)>(), .address = a<decltype(tfpp::MergeConflict::address)>(), .existing = a<decltype(tfpp::MergeConflict::existing)>(), .incoming = a<decltype(tfpp::MergeConflict::incoming)>(), .identical = a<decltype(tfpp::MergeConflict::identical)>()})
NAME(tfpp::MockData)
static_assert(std::is_copy_constructible_v<tfpp::MockData>);
static_assert(std::is_move_constructible_v<tfpp::MockData>);
static_assert(std::is_copy_assignable_v<tfpp::MockData>);
static_assert(std::is_move_assignable_v<tfpp::MockData>);
static_assert(std::equality_comparable<tfpp::MockData>);
VALID(a<std::ostream&>() << a<const tfpp::MockData&>())
VALID(tfpp::MockData(a<std::string_view>()))
VALID(tfpp::MockData(a<std::string_view>(), a<const std::source_location&>()))
GIVES((a<tfpp::MockData>().defaults(a<const tfpp::ValueView&>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().defaults(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().block(a<const tfpp::Resource&>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().dynamic(a<const tfpp::Dynamic&>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().erase(a<const tfpp::Name&>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().erase_blocks(a<std::string_view>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().comment(a<std::string_view>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().comment_value(a<const tfpp::LiteralView&>())), tfpp::MockData&)
GIVES((a<tfpp::MockData>().override_during(a<tfpp::Command>())), tfpp::MockData&)
NAME(tfpp::MockEphemeral)
static_assert(std::is_copy_constructible_v<tfpp::MockEphemeral>);
static_assert(std::is_move_constructible_v<tfpp::MockEphemeral>);
static_assert(std::is_copy_assignable_v<tfpp::MockEphemeral>);
static_assert(std::is_move_assignable_v<tfpp::MockEphemeral>);
static_assert(std::equality_comparable<tfpp::MockEphemeral>);
VALID(a<std::ostream&>() << a<const tfpp::MockEphemeral&>())
VALID(tfpp::MockEphemeral(a<std::string_view>()))
VALID(tfpp::MockEphemeral(a<std::string_view>(), a<const std::source_location&>()))
GIVES((a<tfpp::MockEphemeral>().defaults(a<const tfpp::ValueView&>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().defaults(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().block(a<const tfpp::Resource&>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().dynamic(a<const tfpp::Dynamic&>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().erase(a<const tfpp::Name&>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().erase_blocks(a<std::string_view>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().comment(a<std::string_view>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().comment_value(a<const tfpp::LiteralView&>())), tfpp::MockEphemeral&)
GIVES((a<tfpp::MockEphemeral>().override_during(a<tfpp::Command>())), tfpp::MockEphemeral&)
NAME(tfpp::MockFile)
static_assert(std::is_default_constructible_v<tfpp::MockFile>);
static_assert(std::is_copy_constructible_v<tfpp::MockFile>);
static_assert(std::is_move_constructible_v<tfpp::MockFile>);
static_assert(std::is_copy_assignable_v<tfpp::MockFile>);
static_assert(std::is_move_assignable_v<tfpp::MockFile>);
static_assert(std::equality_comparable<tfpp::MockFile>);
VALID(a<std::ostream&>() << a<const tfpp::MockFile&>())
VALID(pass<tfpp::MockFile>({}))
GIVES((a<tfpp::MockFile>().add(a<const tfpp::MockResource&>())), tfpp::MockFile&)
static_assert(std::is_convertible_v<tfpp::MockFile&, const tfpp::Document&>);
GIVES((a<const tfpp::MockFile&>().blocks()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::MockFile&>().blocks(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::MockFile&>().resources()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::MockFile&>().resources(a<std::string_view>(), a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::MockFile&>().data_sources()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::MockFile&>().data_sources(a<std::string_view>(), a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::MockFile&>().ephemerals()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::MockFile&>().ephemerals(a<std::string_view>(), a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::MockFile&>().variables()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::MockFile&>().variables(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::MockFile&>().outputs()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::MockFile&>().outputs(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::MockFile&>().modules()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::MockFile&>().modules(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::MockFile&>().providers()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::MockFile&>().providers(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::MockFile&>().locals()), std::vector<tfpp::ArgumentView>)
GIVES((a<const tfpp::MockFile&>().local(a<std::string_view>())), tfpp::ValueReader)
GIVES((a<const tfpp::MockFile&>().find(a<std::string_view>())), tfpp::BlockView)
GIVES((a<const tfpp::MockFile&>().find_resource(a<std::string_view>(), a<std::string_view>())), tfpp::BlockView)
GIVES((a<const tfpp::MockFile&>().find_data_source(a<std::string_view>(), a<std::string_view>())), tfpp::BlockView)
GIVES((a<const tfpp::MockFile&>().at(a<std::string_view>())), tfpp::BlockView)
GIVES((a<const tfpp::MockFile&>().comments()), std::vector<std::string>)
VALID(a<const tfpp::MockFile&>().for_each_value(a<Visitor&&>()))
VALID(a<const tfpp::MockFile&>().for_each_expression(a<Visitor&&>()))
GIVES((a<const tfpp::MockFile&>().references()), std::vector<tfpp::BlockReference>)
GIVES((a<const tfpp::MockFile&>().references_to(a<std::string_view>())), std::vector<tfpp::BlockReference>)
GIVES((a<tfpp::MockFile>().edit<tfpp::Resource>(a<std::string_view>(), a<std::function<void(tfpp::Resource&)>&&>())), tfpp::Document&)
GIVES((a<tfpp::MockFile>().for_each<tfpp::Resource>(a<std::string_view>(), a<std::function<void(tfpp::Resource&)>&&>())), std::size_t)
GIVES((a<tfpp::MockFile>().erase(a<std::string_view>())), tfpp::Document&)
GIVES((a<tfpp::MockFile>().erase_if(a<std::function<bool(tfpp::BlockView)>&&>())), std::size_t)
GIVES((a<tfpp::MockFile>().rename(a<std::string_view>(), a<std::string_view>(), a<const tfpp::RenameOptions&>())), tfpp::Document&)
GIVES((a<tfpp::MockFile>().rename(a<std::string_view>(), a<std::string_view>())), tfpp::Document&)
GIVES((a<tfpp::MockFile>().add_or_replace(a<const tfpp::Resource&>())), tfpp::Document&)
GIVES((a<tfpp::MockFile>().add(a<const tfpp::MockResource&>())), tfpp::Document&)
MEMBER(add, tfpp::MockFile)
GIVES((a<tfpp::MockFile>().comment(a<std::string_view>())), tfpp::Document&)
GIVES((a<tfpp::MockFile>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Document&)
GIVES((a<const tfpp::MockFile&>().kind()), tfpp::FileKind)
GIVES((a<const tfpp::MockFile&>().size()), std::size_t)
GIVES((a<const tfpp::MockFile&>().empty()), bool)
GIVES((a<const tfpp::MockFile&>().save(a<const tfpp::PathText&>())), bool)
GIVES((a<const tfpp::MockFile&>().save(a<const tfpp::PathText&>(), a<const tfpp::SaveOptions&>())), bool)
NAME(tfpp::MockFileBlock)
NAME(tfpp::MockProvider)
static_assert(std::is_copy_constructible_v<tfpp::MockProvider>);
static_assert(std::is_move_constructible_v<tfpp::MockProvider>);
static_assert(std::is_copy_assignable_v<tfpp::MockProvider>);
static_assert(std::is_move_assignable_v<tfpp::MockProvider>);
static_assert(std::equality_comparable<tfpp::MockProvider>);
VALID(a<std::ostream&>() << a<const tfpp::MockProvider&>())
VALID(tfpp::MockProvider(a<std::string_view>()))
VALID(tfpp::MockProvider(a<std::string_view>(), a<const std::source_location&>()))
GIVES((a<tfpp::MockProvider>().alias(a<std::string_view>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().source(a<std::string_view>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().for_each(a<const tfpp::ValueView&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().for_each(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().mock_resource(a<const tfpp::MockResource&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().mock_data(a<const tfpp::MockData&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().mock_ephemeral(a<const tfpp::MockEphemeral&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().override_ephemeral(a<const tfpp::OverrideEphemeral&>())), tfpp::MockProvider&)
GIVES((a<const tfpp::MockProvider&>().ref()), tfpp::ProviderReference)
GIVES((a<const tfpp::MockProvider&>()[a<const tfpp::ValueView&>()]), tfpp::ProviderReference)
GIVES((a<tfpp::MockProvider>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().block(a<const tfpp::Resource&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().dynamic(a<const tfpp::Dynamic&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().erase(a<const tfpp::Name&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().erase_blocks(a<std::string_view>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().comment(a<std::string_view>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().comment_value(a<const tfpp::LiteralView&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().override_during(a<tfpp::Command>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().override_resource(a<const tfpp::OverrideResource&>())), tfpp::MockProvider&)
GIVES((a<tfpp::MockProvider>().override_data(a<const tfpp::OverrideData&>())), tfpp::MockProvider&)
NAME(tfpp::MockResource)
static_assert(std::is_copy_constructible_v<tfpp::MockResource>);
static_assert(std::is_move_constructible_v<tfpp::MockResource>);
static_assert(std::is_copy_assignable_v<tfpp::MockResource>);
static_assert(std::is_move_assignable_v<tfpp::MockResource>);
static_assert(std::equality_comparable<tfpp::MockResource>);
VALID(a<std::ostream&>() << a<const tfpp::MockResource&>())
VALID(tfpp::MockResource(a<std::string_view>()))
VALID(tfpp::MockResource(a<std::string_view>(), a<const std::source_location&>()))
GIVES((a<tfpp::MockResource>().defaults(a<const tfpp::ValueView&>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().defaults(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().block(a<const tfpp::Resource&>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().dynamic(a<const tfpp::Dynamic&>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().erase(a<const tfpp::Name&>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().erase_blocks(a<std::string_view>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().comment(a<std::string_view>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().comment_value(a<const tfpp::LiteralView&>())), tfpp::MockResource&)
GIVES((a<tfpp::MockResource>().override_during(a<tfpp::Command>())), tfpp::MockResource&)
NAME(tfpp::Module)
static_assert(std::is_copy_constructible_v<tfpp::Module>);
static_assert(std::is_move_constructible_v<tfpp::Module>);
static_assert(std::is_copy_assignable_v<tfpp::Module>);
static_assert(std::is_move_assignable_v<tfpp::Module>);
static_assert(std::equality_comparable<tfpp::Module>);
VALID(a<std::ostream&>() << a<const tfpp::Module&>())
VALID(tfpp::Module(a<std::string_view>()))
VALID(tfpp::Module(a<std::string_view>(), a<const std::source_location&>()))
GIVES((a<tfpp::Module>().source(a<const tfpp::ValueView&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().source(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Module&)
GIVES((a<tfpp::Module>().version(a<const tfpp::ValueView&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().version(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Module&)
GIVES((a<tfpp::Module>().providers(a<std::initializer_list<tfpp::ProviderMapping>>())), tfpp::Module&)
GIVES((a<tfpp::Module>().escape(a<const tfpp::Body&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().escape(a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Module&)
GIVES((a<const tfpp::Module&>().ref()), tfpp::Expr)
GIVES((a<const tfpp::Module&>().attr(a<std::string_view>())), tfpp::Expr)
GIVES((a<const tfpp::Module&>()[a<const tfpp::ValueView&>()]), tfpp::Expr)
GIVES((a<tfpp::Module>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Module&)
GIVES((a<tfpp::Module>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Module&)
GIVES((a<tfpp::Module>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Module&)
GIVES((a<tfpp::Module>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Module&)
GIVES((a<tfpp::Module>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().block(a<const tfpp::Resource&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().erase(a<const tfpp::Name&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().erase_blocks(a<std::string_view>())), tfpp::Module&)
GIVES((a<tfpp::Module>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().comment(a<std::string_view>())), tfpp::Module&)
GIVES((a<tfpp::Module>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().count(a<const tfpp::ValueView&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().count(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Module&)
GIVES((a<tfpp::Module>().for_each(a<const tfpp::ValueView&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().for_each(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Module&)
GIVES((a<tfpp::Module>().depends_on(a<const tfpp::Resource&>())), tfpp::Module&)
GIVES((a<tfpp::Module>().depends_on(a<std::initializer_list<tfpp::ValueView>>())), tfpp::Module&)
NAME(tfpp::ModuleFile)
static_assert(std::is_default_constructible_v<tfpp::ModuleFile>);
static_assert(std::is_copy_constructible_v<tfpp::ModuleFile>);
static_assert(std::is_move_constructible_v<tfpp::ModuleFile>);
static_assert(std::is_copy_assignable_v<tfpp::ModuleFile>);
static_assert(std::is_move_assignable_v<tfpp::ModuleFile>);
GIVES((a<tfpp::ModuleFile&>().name), std::string&)
GIVES((a<tfpp::ModuleFile&>().document), const tfpp::Document*&)
VALID(tfpp::ModuleFile{.name = a<decltype(tfpp::ModuleFile::name)>(), .document = a<decltype(tfpp::ModuleFile::document)>()})
NAME(tfpp::ModuleFiles)
static_assert(std::is_copy_constructible_v<tfpp::ModuleFiles>);
static_assert(std::is_move_constructible_v<tfpp::ModuleFiles>);
static_assert(std::is_copy_assignable_v<tfpp::ModuleFiles>);
static_assert(std::is_move_assignable_v<tfpp::ModuleFiles>);
VALID(pass<tfpp::ModuleFiles>(a<std::initializer_list<const tfpp::Document*>>()))
VALID(pass<tfpp::ModuleFiles>(a<std::initializer_list<tfpp::ModuleFile>>()))
VALID(pass<tfpp::ModuleFiles>(a<const std::map<std::string, tfpp::Document>&>()))
GIVES((a<const tfpp::ModuleFiles&>().files()), const std::vector<tfpp::ModuleFile>&)
NAME(tfpp::MoveHistory)
static_assert(std::is_default_constructible_v<tfpp::MoveHistory>);
static_assert(std::is_copy_constructible_v<tfpp::MoveHistory>);
static_assert(std::is_move_constructible_v<tfpp::MoveHistory>);
static_assert(std::is_copy_assignable_v<tfpp::MoveHistory>);
static_assert(std::is_move_assignable_v<tfpp::MoveHistory>);
GIVES((a<tfpp::MoveHistory&>().version), unsigned&)
GIVES((a<tfpp::MoveHistory&>().drop_before), unsigned&)
VALID(tfpp::MoveHistory{.version = a<decltype(tfpp::MoveHistory::version)>(), .drop_before = a<decltype(tfpp::MoveHistory::drop_before)>()})
NAME(tfpp::MoveSuggestions)
static_assert(std::is_default_constructible_v<tfpp::MoveSuggestions>);
static_assert(std::is_copy_constructible_v<tfpp::MoveSuggestions>);
static_assert(std::is_move_constructible_v<tfpp::MoveSuggestions>);
static_assert(std::is_copy_assignable_v<tfpp::MoveSuggestions>);
static_assert(std::is_move_assignable_v<tfpp::MoveSuggestions>);
VALID(a<std::ostream&>() << a<const tfpp::MoveSuggestions&>())
GIVES((a<tfpp::MoveSuggestions&>().moves), std::vector<tfpp::SuggestedMove>&)
GIVES((a<tfpp::MoveSuggestions&>().refused), std::vector<tfpp::RefusedMove>&)
GIVES((a<tfpp::MoveSuggestions&>().diagnostics), tfpp::Diagnostics&)
GIVES((a<const tfpp::MoveSuggestions&>().blocks()), std::vector<tfpp::Moved>)
GIVES((a<const tfpp::MoveSuggestions&>().blocks(a<const std::source_location&>())), std::vector<tfpp::Moved>)
GIVES((a<const tfpp::MoveSuggestions&>().text()), std::string)
GIVES((a<std::ostream&>() << a<const tfpp::MoveSuggestions&>()), std::ostream&)
VALID(tfpp::MoveSuggestions{.moves = a<decltype(tfpp::MoveSuggestions::moves)>(), .refused = a<decltype(tfpp::MoveSuggestions::refused)>(), .diagnostics = a<decltype(tfpp::MoveSuggestions::diagnostics)>()})
NAME(tfpp::Moved)
static_assert(std::is_copy_constructible_v<tfpp::Moved>);
static_assert(std::is_move_constructible_v<tfpp::Moved>);
static_assert(std::is_copy_assignable_v<tfpp::Moved>);
static_assert(std::is_move_assignable_v<tfpp::Moved>);
static_assert(std::equality_comparable<tfpp::Moved>);
VALID(a<std::ostream&>() << a<const tfpp::Moved&>())
VALID(pass<tfpp::Moved>({a<const tfpp::ValueView&>(), a<const tfpp::ValueView&>()}))
VALID(pass<tfpp::Moved>({a<const tfpp::ValueView&>(), a<const tfpp::ValueView&>(), a<const std::source_location&>()}))
GIVES((a<tfpp::Moved>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().block(a<const tfpp::Resource&>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().erase(a<const tfpp::Name&>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().erase_blocks(a<std::string_view>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().comment(a<std::string_view>())), tfpp::Moved&)
GIVES((a<tfpp::Moved>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Moved&)
NAME(tfpp::Name)
static_assert(std::is_copy_constructible_v<tfpp::Name>);
static_assert(std::is_move_constructible_v<tfpp::Name>);
static_assert(std::is_copy_assignable_v<tfpp::Name>);
static_assert(std::is_move_assignable_v<tfpp::Name>);
VALID(pass<tfpp::Name>("a"))
VALID(pass<tfpp::Name>(a<const std::string&>()))
VALID(pass<tfpp::Name>(a<std::string_view>()))
VALID(pass<tfpp::Name>(a<std::string>()))
GIVES((a<const tfpp::Name&>().view()), std::string_view)
GIVES((a<const tfpp::Name&>().is_listed()), bool)
GIVES((tfpp::Name::is_listed(a<std::uint32_t>())), bool)
NAME(tfpp::NamedEncryptionTarget)
static_assert(std::is_default_constructible_v<tfpp::NamedEncryptionTarget>);
static_assert(std::is_copy_constructible_v<tfpp::NamedEncryptionTarget>);
static_assert(std::is_move_constructible_v<tfpp::NamedEncryptionTarget>);
static_assert(std::is_copy_assignable_v<tfpp::NamedEncryptionTarget>);
static_assert(std::is_move_assignable_v<tfpp::NamedEncryptionTarget>);
GIVES((a<tfpp::NamedEncryptionTarget&>().data_source), std::string_view&)
GIVES((a<tfpp::NamedEncryptionTarget&>().target), tfpp::EncryptionTarget&)
VALID(tfpp::NamedEncryptionTarget{.data_source = a<decltype(tfpp::NamedEncryptionTarget::data_source)>(), .target = a<decltype(tfpp::NamedEncryptionTarget::target)>()})
NAME(tfpp::NoChanges)
static_assert(std::is_default_constructible_v<tfpp::NoChanges>);
static_assert(std::is_copy_constructible_v<tfpp::NoChanges>);
static_assert(std::is_move_constructible_v<tfpp::NoChanges>);
static_assert(std::is_copy_assignable_v<tfpp::NoChanges>);
static_assert(std::is_move_assignable_v<tfpp::NoChanges>);
VALID(a<std::ostream&>() << a<const tfpp::NoChanges&>())
GIVES((a<std::ostream&>() << a<const tfpp::NoChanges&>()), std::ostream&)
NAME(tfpp::Number)
static_assert(std::is_copy_constructible_v<tfpp::Number>);
static_assert(std::is_move_constructible_v<tfpp::Number>);
static_assert(std::is_copy_assignable_v<tfpp::Number>);
static_assert(std::is_move_assignable_v<tfpp::Number>);
static_assert(std::equality_comparable<tfpp::Number>);
GIVES((a<const tfpp::Number&>().text()), std::string_view)
GIVES((a<const tfpp::Number&>() == a<const tfpp::Number&>()), bool)
NAME(tfpp::Object)
static_assert(std::is_default_constructible_v<tfpp::Object>);
static_assert(std::is_copy_constructible_v<tfpp::Object>);
static_assert(std::is_move_constructible_v<tfpp::Object>);
static_assert(std::is_copy_assignable_v<tfpp::Object>);
static_assert(std::is_move_assignable_v<tfpp::Object>);
static_assert(std::equality_comparable<tfpp::Object>);
VALID(a<std::ostream&>() << a<const tfpp::Object&>())
GIVES((tfpp::Object::known_type), tfpp::KnownType)
VALID(pass<tfpp::Object>({}))
VALID(pass<tfpp::Object>(a<std::initializer_list<tfpp::MemberView>>()))
VALID(tfpp::Object(a<const std::map<std::string, int>&>()))
GIVES((a<tfpp::Object>().set(a<const tfpp::BasicKey<true>&>(), a<const tfpp::ValueView&>())), tfpp::Object&)
GIVES((a<const tfpp::Object&>().kind()), tfpp::ValueKind)
GIVES((a<const tfpp::Object&>().holds_expression()), bool)
GIVES((a<const tfpp::Object&>().text()), std::string_view)
GIVES((a<const tfpp::Object&>().size()), std::size_t)
NAME(tfpp::ObjectMember)
static_assert(std::is_default_constructible_v<tfpp::ObjectMember>);
static_assert(std::is_copy_constructible_v<tfpp::ObjectMember>);
static_assert(std::is_move_constructible_v<tfpp::ObjectMember>);
static_assert(std::is_copy_assignable_v<tfpp::ObjectMember>);
static_assert(std::is_move_assignable_v<tfpp::ObjectMember>);
GIVES((a<tfpp::ObjectMember&>().name), std::string_view&)
GIVES((a<tfpp::ObjectMember&>().key), tfpp::ValueReader&)
GIVES((a<tfpp::ObjectMember&>().value), tfpp::ValueReader&)
VALID(tfpp::ObjectMember{.name = a<decltype(tfpp::ObjectMember::name)>(), .key = a<decltype(tfpp::ObjectMember::key)>(), .value = a<decltype(tfpp::ObjectMember::value)>()})
NAME(tfpp::OfflineOptions)
static_assert(std::is_default_constructible_v<tfpp::OfflineOptions>);
static_assert(std::is_copy_constructible_v<tfpp::OfflineOptions>);
static_assert(std::is_move_constructible_v<tfpp::OfflineOptions>);
static_assert(std::is_copy_assignable_v<tfpp::OfflineOptions>);
static_assert(std::is_move_assignable_v<tfpp::OfflineOptions>);
GIVES((a<tfpp::OfflineOptions&>().schemas), const tfpp::Schemas*&)
GIVES((a<tfpp::OfflineOptions&>().variables), tfpp::Object&)
GIVES((a<tfpp::OfflineOptions&>().target), std::optional<tfpp::Target>&)
VALID(tfpp::OfflineOptions{.schemas = a<decltype(tfpp::OfflineOptions::schemas)>(), .variables = a<decltype(tfpp::OfflineOptions::variables)>(), .target = a<decltype(tfpp::OfflineOptions::target)>()})
NAME(tfpp::Output)
static_assert(std::is_copy_constructible_v<tfpp::Output>);
static_assert(std::is_move_constructible_v<tfpp::Output>);
static_assert(std::is_copy_assignable_v<tfpp::Output>);
static_assert(std::is_move_assignable_v<tfpp::Output>);
static_assert(std::equality_comparable<tfpp::Output>);
VALID(a<std::ostream&>() << a<const tfpp::Output&>())
VALID(tfpp::Output(a<std::string_view>()))
VALID(tfpp::Output(a<std::string_view>(), a<const std::source_location&>()))
GIVES((a<tfpp::Output>().value(a<const tfpp::ValueView&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().value(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Output&)
GIVES((a<tfpp::Output>().description(a<std::string_view>())), tfpp::Output&)
GIVES((a<tfpp::Output>().sensitive()), tfpp::Output&)
GIVES((a<tfpp::Output>().sensitive(a<bool>())), tfpp::Output&)
GIVES((a<tfpp::Output>().ephemeral()), tfpp::Output&)
GIVES((a<tfpp::Output>().ephemeral(a<bool>())), tfpp::Output&)
GIVES((a<tfpp::Output>().type(a<const tfpp::Type&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().deprecated(a<std::string_view>())), tfpp::Output&)
GIVES((a<tfpp::Output>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Output&)
GIVES((a<tfpp::Output>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Output&)
GIVES((a<tfpp::Output>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Output&)
GIVES((a<tfpp::Output>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Output&)
GIVES((a<tfpp::Output>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().block(a<const tfpp::Resource&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().erase(a<const tfpp::Name&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().erase_blocks(a<std::string_view>())), tfpp::Output&)
GIVES((a<tfpp::Output>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().comment(a<std::string_view>())), tfpp::Output&)
GIVES((a<tfpp::Output>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().precondition(a<const tfpp::ValueView&>(), a<const tfpp::ValueView&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().precondition(a<const tfpp::ValueView&>(), a<const tfpp::ValueView&>(), a<const std::source_location&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().depends_on(a<const tfpp::Resource&>())), tfpp::Output&)
GIVES((a<tfpp::Output>().depends_on(a<std::initializer_list<tfpp::ValueView>>())), tfpp::Output&)
NAME(tfpp::OutputChange)
static_assert(std::is_default_constructible_v<tfpp::OutputChange>);
static_assert(std::is_copy_constructible_v<tfpp::OutputChange>);
static_assert(std::is_move_constructible_v<tfpp::OutputChange>);
static_assert(std::is_copy_assignable_v<tfpp::OutputChange>);
static_assert(std::is_move_assignable_v<tfpp::OutputChange>);
VALID(a<std::ostream&>() << a<const tfpp::OutputChange&>())
GIVES((a<tfpp::OutputChange&>().name), std::string&)
GIVES((a<tfpp::OutputChange&>().action), tfpp::ChangeAction&)
GIVES((a<tfpp::OutputChange&>().sensitive), bool&)
GIVES((a<tfpp::OutputChange&>().before), tfpp::JsonValue&)
GIVES((a<tfpp::OutputChange&>().after), tfpp::JsonValue&)
GIVES((a<tfpp::OutputChange&>().after_unknown), tfpp::JsonValue&)
VALID(tfpp::OutputChange{.name = a<decltype(tfpp::OutputChange::name)>(), .action = a<decltype(tfpp::OutputChange::action)>(), .sensitive = a<decltype(tfpp::OutputChange::sensitive)>(), .before = a<decltype(tfpp::OutputChange::before)>(), .after = a<decltype(tfpp::OutputChange::after)>(), .after_unknown = a<decltype(tfpp::OutputChange::after_unknown)>()})
NAME(tfpp::OutputValue)
static_assert(std::is_default_constructible_v<tfpp::OutputValue>);
static_assert(std::is_copy_constructible_v<tfpp::OutputValue>);
static_assert(std::is_move_constructible_v<tfpp::OutputValue>);
static_assert(std::is_copy_assignable_v<tfpp::OutputValue>);
static_assert(std::is_move_assignable_v<tfpp::OutputValue>);
VALID(a<std::ostream&>() << a<const tfpp::OutputValue&>())
GIVES((a<tfpp::OutputValue&>().value), tfpp::JsonValue&)
GIVES((a<tfpp::OutputValue&>().type), tfpp::JsonValue&)
GIVES((a<tfpp::OutputValue&>().sensitive), bool&)
VALID(tfpp::OutputValue{.value = a<decltype(tfpp::OutputValue::value)>(), .type = a<decltype(tfpp::OutputValue::type)>(), .sensitive = a<decltype(tfpp::OutputValue::sensitive)>()})
NAME(tfpp::OverrideData)
static_assert(std::is_copy_constructible_v<tfpp::OverrideData>);
static_assert(std::is_move_constructible_v<tfpp::OverrideData>);
static_assert(std::is_copy_assignable_v<tfpp::OverrideData>);
static_assert(std::is_move_assignable_v<tfpp::OverrideData>);
static_assert(std::equality_comparable<tfpp::OverrideData>);
VALID(a<std::ostream&>() << a<const tfpp::OverrideData&>())
VALID(tfpp::OverrideData(a<const tfpp::ValueView&>()))
VALID(tfpp::OverrideData(a<const tfpp::ValueView&>(), a<const std::source_location&>()))
GIVES((a<tfpp::OverrideData>().values(a<const tfpp::ValueView&>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().values(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().block(a<const tfpp::Resource&>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().dynamic(a<const tfpp::Dynamic&>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().erase(a<const tfpp::Name&>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().erase_blocks(a<std::string_view>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().comment(a<std::string_view>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().comment_value(a<const tfpp::LiteralView&>())), tfpp::OverrideData&)
GIVES((a<tfpp::OverrideData>().override_during(a<tfpp::Command>())), tfpp::OverrideData&)
NAME(tfpp::OverrideEphemeral)
static_assert(std::is_copy_constructible_v<tfpp::OverrideEphemeral>);
static_assert(std::is_move_constructible_v<tfpp::OverrideEphemeral>);
static_assert(std::is_copy_assignable_v<tfpp::OverrideEphemeral>);
static_assert(std::is_move_assignable_v<tfpp::OverrideEphemeral>);
static_assert(std::equality_comparable<tfpp::OverrideEphemeral>);
VALID(a<std::ostream&>() << a<const tfpp::OverrideEphemeral&>())
VALID(tfpp::OverrideEphemeral(a<const tfpp::ValueView&>()))
VALID(tfpp::OverrideEphemeral(a<const tfpp::ValueView&>(), a<const std::source_location&>()))
GIVES((a<tfpp::OverrideEphemeral>().values(a<const tfpp::ValueView&>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().values(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().block(a<const tfpp::Resource&>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().dynamic(a<const tfpp::Dynamic&>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().erase(a<const tfpp::Name&>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().erase_blocks(a<std::string_view>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().comment(a<std::string_view>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().comment_value(a<const tfpp::LiteralView&>())), tfpp::OverrideEphemeral&)
GIVES((a<tfpp::OverrideEphemeral>().override_during(a<tfpp::Command>())), tfpp::OverrideEphemeral&)
NAME(tfpp::OverrideModule)
static_assert(std::is_copy_constructible_v<tfpp::OverrideModule>);
static_assert(std::is_move_constructible_v<tfpp::OverrideModule>);
static_assert(std::is_copy_assignable_v<tfpp::OverrideModule>);
static_assert(std::is_move_assignable_v<tfpp::OverrideModule>);
static_assert(std::equality_comparable<tfpp::OverrideModule>);
VALID(a<std::ostream&>() << a<const tfpp::OverrideModule&>())
VALID(tfpp::OverrideModule(a<const tfpp::ValueView&>()))
VALID(tfpp::OverrideModule(a<const tfpp::ValueView&>(), a<const std::source_location&>()))
GIVES((a<tfpp::OverrideModule>().outputs(a<const tfpp::ValueView&>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().outputs(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().block(a<const tfpp::Resource&>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().dynamic(a<const tfpp::Dynamic&>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().erase(a<const tfpp::Name&>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().erase_blocks(a<std::string_view>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().comment(a<std::string_view>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().comment_value(a<const tfpp::LiteralView&>())), tfpp::OverrideModule&)
GIVES((a<tfpp::OverrideModule>().override_during(a<tfpp::Command>())), tfpp::OverrideModule&)
NAME(tfpp::OverrideProblem)
static_assert(std::is_copy_constructible_v<tfpp::OverrideProblem>);
static_assert(std::is_move_constructible_v<tfpp::OverrideProblem>);
static_assert(std::is_copy_assignable_v<tfpp::OverrideProblem>);
static_assert(std::is_move_assignable_v<tfpp::OverrideProblem>);
static_assert(std::equality_comparable<tfpp::OverrideProblem>);
GIVES((a<tfpp::OverrideProblem&>().address), std::string&)
GIVES((a<tfpp::OverrideProblem&>().where), std::source_location&)
GIVES((a<tfpp::OverrideProblem&>().item), std::string&)
static_assert(std::is_convertible_v<tfpp::OverrideProblem&, const tfpp::Finding&>);
GIVES((a<tfpp::OverrideProblem&>().rule), const tfpp::Rule*&)
GIVES((a<tfpp::OverrideProblem&>().summary), std::string&)
GIVES((a<tfpp::OverrideProblem&>().severity), tfpp::Severity&)
GIVES((a<const tfpp::OverrideProblem&>().finding()), const tfpp::Finding&)
GIVES((a<const tfpp::OverrideProblem&>().violates(a<const tfpp::Rule&>())), bool)
NAME(tfpp::OverrideResource)
static_assert(std::is_copy_constructible_v<tfpp::OverrideResource>);
static_assert(std::is_move_constructible_v<tfpp::OverrideResource>);
static_assert(std::is_copy_assignable_v<tfpp::OverrideResource>);
static_assert(std::is_move_assignable_v<tfpp::OverrideResource>);
static_assert(std::equality_comparable<tfpp::OverrideResource>);
VALID(a<std::ostream&>() << a<const tfpp::OverrideResource&>())
VALID(tfpp::OverrideResource(a<const tfpp::ValueView&>()))
VALID(tfpp::OverrideResource(a<const tfpp::ValueView&>(), a<const std::source_location&>()))
GIVES((a<tfpp::OverrideResource>().values(a<const tfpp::ValueView&>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().values(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().block(a<const tfpp::Resource&>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().dynamic(a<const tfpp::Dynamic&>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().erase(a<const tfpp::Name&>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().erase_blocks(a<std::string_view>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().comment(a<std::string_view>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().comment_value(a<const tfpp::LiteralView&>())), tfpp::OverrideResource&)
GIVES((a<tfpp::OverrideResource>().override_during(a<tfpp::Command>())), tfpp::OverrideResource&)
NAME(tfpp::ParsedSyntax)
static_assert(std::is_copy_constructible_v<tfpp::ParsedSyntax>);
static_assert(std::is_move_constructible_v<tfpp::ParsedSyntax>);
static_assert(std::is_copy_assignable_v<tfpp::ParsedSyntax>);
static_assert(std::is_move_assignable_v<tfpp::ParsedSyntax>);
VALID(pass<tfpp::ParsedSyntax>({a<tfpp::SyntaxTree>(), a<std::vector<tfpp::SyntaxProblem>>()}))
GIVES((a<const tfpp::ParsedSyntax&>().ok()), bool)
GIVES((a<const tfpp::ParsedSyntax&>().problems()), const std::vector<tfpp::SyntaxProblem>&)
GIVES((a<const tfpp::ParsedSyntax&>().tree()), const tfpp::SyntaxTree&)
GIVES((a<tfpp::ParsedSyntax>().tree()), tfpp::SyntaxTree)
NAME(tfpp::ParsedType)
static_assert(std::is_copy_constructible_v<tfpp::ParsedType>);
static_assert(std::is_move_constructible_v<tfpp::ParsedType>);
static_assert(std::is_copy_assignable_v<tfpp::ParsedType>);
static_assert(std::is_move_assignable_v<tfpp::ParsedType>);
VALID(pass<tfpp::ParsedType>({a<tfpp::Type>(), a<std::vector<tfpp::SyntaxProblem>>()}))
GIVES((a<const tfpp::ParsedType&>().ok()), bool)
GIVES((a<const tfpp::ParsedType&>().problems()), const std::vector<tfpp::SyntaxProblem>&)
GIVES((a<const tfpp::ParsedType&>().type()), const tfpp::Type&)
NAME(tfpp::PathText)
static_assert(std::is_copy_constructible_v<tfpp::PathText>);
static_assert(std::is_move_constructible_v<tfpp::PathText>);
static_assert(std::is_copy_assignable_v<tfpp::PathText>);
static_assert(std::is_move_assignable_v<tfpp::PathText>);
static_assert(std::equality_comparable<tfpp::PathText>);
VALID(a<std::ostream&>() << a<const tfpp::PathText&>())
VALID(pass<tfpp::PathText>(a<std::string>()))
VALID(pass<tfpp::PathText>(a<std::string_view>()))
VALID(pass<tfpp::PathText>(a<const char*>()))
VALID(pass<tfpp::PathText>(a<const std::string&>()))
static_assert(std::is_convertible_v<tfpp::PathText&, const std::string&>);
NAME(tfpp::Plan)
static_assert(std::is_default_constructible_v<tfpp::Plan>);
static_assert(std::is_copy_constructible_v<tfpp::Plan>);
static_assert(std::is_move_constructible_v<tfpp::Plan>);
static_assert(std::is_copy_assignable_v<tfpp::Plan>);
static_assert(std::is_move_assignable_v<tfpp::Plan>);
VALID(a<std::ostream&>() << a<const tfpp::Plan&>())
GIVES((a<tfpp::Plan&>().ok), bool&)
GIVES((a<tfpp::Plan&>().has_changes), bool&)
GIVES((a<tfpp::Plan&>().is_complete), bool&)
GIVES((a<tfpp::Plan&>().changes), std::vector<tfpp::ResourceChange>&)
GIVES((a<tfpp::Plan&>().drift), std::vector<tfpp::ResourceChange>&)
GIVES((a<tfpp::Plan&>().outputs), std::vector<tfpp::OutputChange>&)
GIVES((a<tfpp::Plan&>().checks), std::vector<tfpp::CheckResult>&)
GIVES((a<tfpp::Plan&>().prior_state), tfpp::State&)
GIVES((a<tfpp::Plan&>().diagnostics), tfpp::Diagnostics&)
GIVES((a<tfpp::Plan&>().json), tfpp::JsonValue&)
VALID(static_cast<bool>(a<const tfpp::Plan&>()))
GIVES((a<const tfpp::Plan&>().find(a<std::string_view>())), const tfpp::ResourceChange*)
VALID(tfpp::Plan{.ok = a<decltype(tfpp::Plan::ok)>(), .has_changes = a<decltype(tfpp::Plan::has_changes)>(), .is_complete = a<decltype(tfpp::Plan::is_complete)>(), .changes = a<decltype(tfpp::Plan::changes)>(), .drift = a<decltype(tfpp::Plan::drift)>(), .outputs = a<decltype(tfpp::Plan::outputs)>(), .checks = a<decltype(tfpp::Plan::checks)>(), .prior_state = a<decltype(tfpp::Plan::prior_state)>(), .diagnostics = a<decltype(tfpp::Plan::diagnostics)>(), .json = a<decltype(tfpp::Plan::json)>()})
NAME(tfpp::PlanOptions)
static_assert(std::is_default_constructible_v<tfpp::PlanOptions>);
static_assert(std::is_copy_constructible_v<tfpp::PlanOptions>);
static_assert(std::is_move_constructible_v<tfpp::PlanOptions>);
static_assert(std::is_copy_assignable_v<tfpp::PlanOptions>);
static_assert(std::is_move_assignable_v<tfpp::PlanOptions>);
GIVES((a<tfpp::PlanOptions&>().variables), tfpp::Object&)
GIVES((a<tfpp::PlanOptions&>().variable_files), std::vector<std::filesystem::path>&)
GIVES((a<tfpp::PlanOptions&>().targets), std::vector<std::string>&)
GIVES((a<tfpp::PlanOptions&>().exclude), std::vector<std::string>&)
GIVES((a<tfpp::PlanOptions&>().replace), std::vector<std::string>&)
GIVES((a<tfpp::PlanOptions&>().destroy), bool&)
GIVES((a<tfpp::PlanOptions&>().refresh), bool&)
GIVES((a<tfpp::PlanOptions&>().refresh_only), bool&)
GIVES((a<tfpp::PlanOptions&>().out), std::filesystem::path&)
GIVES((a<tfpp::PlanOptions&>().generate_config_out), std::filesystem::path&)
GIVES((a<tfpp::PlanOptions&>().run), tfpp::RunOptions&)
VALID(tfpp::PlanOptions{.variables = a<decltype(tfpp::PlanOptions::variables)>(), .variable_files = a<decltype(tfpp::PlanOptions::variable_files)>(), .targets = a<decltype(tfpp::PlanOptions::targets)>(), .exclude = a<decltype(tfpp::PlanOptions::exclude)>(), .replace = a<decltype(tfpp::PlanOptions::replace)>(), .destroy = a<decltype(tfpp::PlanOptions::destroy)>(), .refresh = a<decltype(tfpp::PlanOptions::refresh)>(), .refresh_only = a<decltype(tfpp::PlanOptions::refresh_only)>(), .out = a<decltype(tfpp::PlanOptions::out)>(), .generate_config_out = a<decltype(tfpp::PlanOptions::generate_config_out)>(), .run = a<decltype(tfpp::PlanOptions::run)>()})
NAME(tfpp::ProgressEvent)
static_assert(std::is_copy_constructible_v<tfpp::ProgressEvent>);
static_assert(std::is_move_constructible_v<tfpp::ProgressEvent>);
GIVES((a<tfpp::ProgressEvent&>().line), std::string_view&)
GIVES((a<tfpp::ProgressEvent&>().is_error_stream), bool&)
GIVES((a<tfpp::ProgressEvent&>().type), std::string_view&)
GIVES((a<tfpp::ProgressEvent&>().message), std::string_view&)
VALID(a<tfpp::ProgressEvent&>().json)
VALID(tfpp::ProgressEvent{.line = a<decltype(tfpp::ProgressEvent::line)>(), .is_error_stream = a<decltype(tfpp::ProgressEvent::is_error_stream)>(), .type = a<decltype(tfpp::ProgressEvent::type)>(), .message = a<decltype(tfpp::ProgressEvent::message)>(), .json = a<decltype(tfpp::ProgressEvent::json)>()})
NAME(tfpp::Project)
static_assert(std::is_default_constructible_v<tfpp::Project>);
static_assert(std::is_copy_constructible_v<tfpp::Project>);
static_assert(std::is_move_constructible_v<tfpp::Project>);
static_assert(std::is_copy_assignable_v<tfpp::Project>);
static_assert(std::is_move_assignable_v<tfpp::Project>);
GIVES((a<const tfpp::Project&>().working_directory(a<const tfpp::TerraformProgram&>(), a<const tfpp::PathText&>(), a<std::string_view>())), tfpp::WorkingDirectory)
GIVES((a<const tfpp::Project&>().apply_in_order(a<const tfpp::TerraformProgram&>(), a<const tfpp::PathText&>(), a<const tfpp::ProjectApplyOptions&>())), tfpp::ProjectApplyResult)
GIVES((a<const tfpp::Project&>().apply_in_order(a<const tfpp::TerraformProgram&>(), a<const tfpp::PathText&>())), tfpp::ProjectApplyResult)
GIVES((a<tfpp::Project>().add(a<const tfpp::Root&>())), tfpp::Project&)
GIVES((a<tfpp::Project>().file(a<std::string_view>(), a<std::string_view>())), tfpp::Project&)
GIVES((a<tfpp::Project>().copy(a<std::string_view>(), a<const tfpp::PathText&>())), tfpp::Project&)
GIVES((a<const tfpp::Project&>().roots()), const std::vector<tfpp::Root>&)
GIVES((a<const tfpp::Project&>().modules()), const std::vector<tfpp::LocalModule>&)
GIVES((a<const tfpp::Project&>().in_order()), std::vector<std::string>)
GIVES((a<const tfpp::Project&>().documents()), std::map<std::string, tfpp::Document, std::less<>>)
GIVES((a<const tfpp::Project&>().save(a<const tfpp::PathText&>())), tfpp::SaveReport)
GIVES((a<const tfpp::Project&>().save(a<const tfpp::PathText&>(), a<const tfpp::ProjectOptions&>())), tfpp::SaveReport)
GIVES((a<const tfpp::Project&>().is_current(a<const tfpp::PathText&>())), tfpp::testing::Verdict)
GIVES((a<const tfpp::Project&>().is_current(a<const tfpp::PathText&>(), a<tfpp::ProjectOptions>())), tfpp::testing::Verdict)
NAME(tfpp::ProjectApplyOptions)
static_assert(std::is_default_constructible_v<tfpp::ProjectApplyOptions>);
static_assert(std::is_copy_constructible_v<tfpp::ProjectApplyOptions>);
static_assert(std::is_move_constructible_v<tfpp::ProjectApplyOptions>);
static_assert(std::is_copy_assignable_v<tfpp::ProjectApplyOptions>);
static_assert(std::is_move_assignable_v<tfpp::ProjectApplyOptions>);
GIVES((a<tfpp::ProjectApplyOptions&>().init), tfpp::InitOptions&)
GIVES((a<tfpp::ProjectApplyOptions&>().apply), tfpp::ApplyOptions&)
VALID(a<tfpp::ProjectApplyOptions&>().on_root)
VALID(tfpp::ProjectApplyOptions{.init = a<decltype(tfpp::ProjectApplyOptions::init)>(), .apply = a<decltype(tfpp::ProjectApplyOptions::apply)>(), .on_root = a<decltype(tfpp::ProjectApplyOptions::on_root)>()})
NAME(tfpp::ProjectApplyResult)
static_assert(std::is_default_constructible_v<tfpp::ProjectApplyResult>);
static_assert(std::is_copy_constructible_v<tfpp::ProjectApplyResult>);
static_assert(std::is_move_constructible_v<tfpp::ProjectApplyResult>);
static_assert(std::is_copy_assignable_v<tfpp::ProjectApplyResult>);
static_assert(std::is_move_assignable_v<tfpp::ProjectApplyResult>);
VALID(a<std::ostream&>() << a<const tfpp::ProjectApplyResult&>())
GIVES((a<tfpp::ProjectApplyResult&>().roots), std::vector<std::pair<std::string, tfpp::ApplyResult>>&)
GIVES((a<tfpp::ProjectApplyResult&>().skipped), std::vector<std::string>&)
VALID(static_cast<bool>(a<const tfpp::ProjectApplyResult&>()))
VALID(tfpp::ProjectApplyResult{.roots = a<decltype(tfpp::ProjectApplyResult::roots)>(), .skipped = a<decltype(tfpp::ProjectApplyResult::skipped)>()})
NAME(tfpp::ProjectFolder)
NAME(tfpp::ProjectOptions)
static_assert(std::is_default_constructible_v<tfpp::ProjectOptions>);
static_assert(std::is_copy_constructible_v<tfpp::ProjectOptions>);
static_assert(std::is_move_constructible_v<tfpp::ProjectOptions>);
static_assert(std::is_copy_assignable_v<tfpp::ProjectOptions>);
static_assert(std::is_move_assignable_v<tfpp::ProjectOptions>);
GIVES((a<tfpp::ProjectOptions&>().write), tfpp::WriteOptions&)
GIVES((a<tfpp::ProjectOptions&>().dry_run), bool&)
GIVES((a<tfpp::ProjectOptions&>().overwrite_edits), bool&)
GIVES((a<tfpp::ProjectOptions&>().source_map), bool&)
GIVES((a<tfpp::ProjectOptions&>().moves), std::optional<tfpp::MoveHistory>&)
VALID(tfpp::ProjectOptions{.write = a<decltype(tfpp::ProjectOptions::write)>(), .dry_run = a<decltype(tfpp::ProjectOptions::dry_run)>(), .overwrite_edits = a<decltype(tfpp::ProjectOptions::overwrite_edits)>(), .source_map = a<decltype(tfpp::ProjectOptions::source_map)>(), .moves = a<decltype(tfpp::ProjectOptions::moves)>()})
NAME(tfpp::Provider)
static_assert(std::is_copy_constructible_v<tfpp::Provider>);
static_assert(std::is_move_constructible_v<tfpp::Provider>);
static_assert(std::is_copy_assignable_v<tfpp::Provider>);
static_assert(std::is_move_assignable_v<tfpp::Provider>);
static_assert(std::equality_comparable<tfpp::Provider>);
VALID(a<std::ostream&>() << a<const tfpp::Provider&>())
VALID(tfpp::Provider(a<std::string_view>()))
VALID(tfpp::Provider(a<std::string_view>(), a<const std::source_location&>()))
GIVES((a<tfpp::Provider>().alias(a<std::string_view>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().for_each(a<const tfpp::ValueView&>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().for_each(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().escape(a<const tfpp::Body&>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().escape(a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Provider&)
GIVES((a<const tfpp::Provider&>().ref()), tfpp::ProviderReference)
GIVES((a<const tfpp::Provider&>()[a<const tfpp::ValueView&>()]), tfpp::ProviderReference)
GIVES((a<tfpp::Provider>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().block(a<const tfpp::Resource&>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().erase(a<const tfpp::Name&>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().erase_blocks(a<std::string_view>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().comment(a<std::string_view>())), tfpp::Provider&)
GIVES((a<tfpp::Provider>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Provider&)
NAME(tfpp::ProviderLike)
NAME(tfpp::ProviderMapping)
static_assert(std::is_copy_constructible_v<tfpp::ProviderMapping>);
static_assert(std::is_move_constructible_v<tfpp::ProviderMapping>);
static_assert(std::is_copy_assignable_v<tfpp::ProviderMapping>);
static_assert(std::is_move_assignable_v<tfpp::ProviderMapping>);
GIVES((a<tfpp::ProviderMapping&>().name), std::string_view&)
GIVES((a<tfpp::ProviderMapping&>().configuration), tfpp::ProviderReference&)
VALID(pass<tfpp::ProviderMapping>({a<std::string_view>(), a<const tfpp::Provider&>()}))
NAME(tfpp::ProviderObject)
NAME(tfpp::ProviderReference)
static_assert(std::is_copy_constructible_v<tfpp::ProviderReference>);
static_assert(std::is_move_constructible_v<tfpp::ProviderReference>);
static_assert(std::is_copy_assignable_v<tfpp::ProviderReference>);
static_assert(std::is_move_assignable_v<tfpp::ProviderReference>);
VALID(tfpp::ProviderReference(a<std::string_view>()))
VALID(tfpp::ProviderReference(a<std::string_view>(), a<std::string_view>()))
GIVES((a<const tfpp::ProviderReference&>().text()), std::string_view)
GIVES((a<const tfpp::ProviderReference&>()[a<const tfpp::ValueView&>()]), tfpp::ProviderReference)
NAME(tfpp::ProviderSchema)
static_assert(std::is_copy_constructible_v<tfpp::ProviderSchema>);
static_assert(std::is_move_constructible_v<tfpp::ProviderSchema>);
static_assert(std::is_copy_assignable_v<tfpp::ProviderSchema>);
static_assert(std::is_move_assignable_v<tfpp::ProviderSchema>);
GIVES((a<const tfpp::ProviderSchema&>().source()), std::string_view)
GIVES((a<const tfpp::ProviderSchema&>().name()), std::string_view)
GIVES((a<const tfpp::ProviderSchema&>().version()), const std::string&)
GIVES((a<const tfpp::ProviderSchema&>().configuration()), tfpp::SchemaItem)
GIVES((a<const tfpp::ProviderSchema&>().all(a<tfpp::SchemaKind>())), tfpp::SchemaRange<tfpp::SchemaItem>)
GIVES((a<const tfpp::ProviderSchema&>().find(a<tfpp::SchemaKind>(), a<std::string_view>())), tfpp::SchemaItem)
NAME(tfpp::Provisioner)
static_assert(std::is_copy_constructible_v<tfpp::Provisioner>);
static_assert(std::is_move_constructible_v<tfpp::Provisioner>);
static_assert(std::is_copy_assignable_v<tfpp::Provisioner>);
static_assert(std::is_move_assignable_v<tfpp::Provisioner>);
static_assert(std::equality_comparable<tfpp::Provisioner>);
VALID(a<std::ostream&>() << a<const tfpp::Provisioner&>())
VALID(tfpp::Provisioner(a<std::string_view>()))
VALID(tfpp::Provisioner(a<std::string_view>(), a<const std::source_location&>()))
GIVES((a<tfpp::Provisioner>().when(a<tfpp::When>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().on_failure(a<tfpp::OnFailure>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().connection(a<const tfpp::Connection&>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().block(a<const tfpp::Resource&>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().erase(a<const tfpp::Name&>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().erase_blocks(a<std::string_view>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().comment(a<std::string_view>())), tfpp::Provisioner&)
GIVES((a<tfpp::Provisioner>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Provisioner&)
NAME(tfpp::QueryFile)
static_assert(std::is_default_constructible_v<tfpp::QueryFile>);
static_assert(std::is_copy_constructible_v<tfpp::QueryFile>);
static_assert(std::is_move_constructible_v<tfpp::QueryFile>);
static_assert(std::is_copy_assignable_v<tfpp::QueryFile>);
static_assert(std::is_move_assignable_v<tfpp::QueryFile>);
static_assert(std::equality_comparable<tfpp::QueryFile>);
VALID(a<std::ostream&>() << a<const tfpp::QueryFile&>())
VALID(pass<tfpp::QueryFile>({}))
GIVES((a<tfpp::QueryFile>().add(a<const tfpp::ListResource&>())), tfpp::QueryFile&)
static_assert(std::is_convertible_v<tfpp::QueryFile&, const tfpp::Document&>);
GIVES((a<const tfpp::QueryFile&>().blocks()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::QueryFile&>().blocks(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::QueryFile&>().resources()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::QueryFile&>().resources(a<std::string_view>(), a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::QueryFile&>().data_sources()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::QueryFile&>().data_sources(a<std::string_view>(), a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::QueryFile&>().ephemerals()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::QueryFile&>().ephemerals(a<std::string_view>(), a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::QueryFile&>().variables()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::QueryFile&>().variables(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::QueryFile&>().outputs()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::QueryFile&>().outputs(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::QueryFile&>().modules()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::QueryFile&>().modules(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::QueryFile&>().providers()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::QueryFile&>().providers(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::QueryFile&>().locals()), std::vector<tfpp::ArgumentView>)
GIVES((a<const tfpp::QueryFile&>().local(a<std::string_view>())), tfpp::ValueReader)
GIVES((a<const tfpp::QueryFile&>().find(a<std::string_view>())), tfpp::BlockView)
GIVES((a<const tfpp::QueryFile&>().find_resource(a<std::string_view>(), a<std::string_view>())), tfpp::BlockView)
GIVES((a<const tfpp::QueryFile&>().find_data_source(a<std::string_view>(), a<std::string_view>())), tfpp::BlockView)
GIVES((a<const tfpp::QueryFile&>().at(a<std::string_view>())), tfpp::BlockView)
GIVES((a<const tfpp::QueryFile&>().comments()), std::vector<std::string>)
VALID(a<const tfpp::QueryFile&>().for_each_value(a<Visitor&&>()))
VALID(a<const tfpp::QueryFile&>().for_each_expression(a<Visitor&&>()))
GIVES((a<const tfpp::QueryFile&>().references()), std::vector<tfpp::BlockReference>)
GIVES((a<const tfpp::QueryFile&>().references_to(a<std::string_view>())), std::vector<tfpp::BlockReference>)
GIVES((a<tfpp::QueryFile>().edit<tfpp::Resource>(a<std::string_view>(), a<std::function<void(tfpp::Resource&)>&&>())), tfpp::Document&)
GIVES((a<tfpp::QueryFile>().for_each<tfpp::Resource>(a<std::string_view>(), a<std::function<void(tfpp::Resource&)>&&>())), std::size_t)
GIVES((a<tfpp::QueryFile>().erase(a<std::string_view>())), tfpp::Document&)
GIVES((a<tfpp::QueryFile>().erase_if(a<std::function<bool(tfpp::BlockView)>&&>())), std::size_t)
GIVES((a<tfpp::QueryFile>().rename(a<std::string_view>(), a<std::string_view>(), a<const tfpp::RenameOptions&>())), tfpp::Document&)
GIVES((a<tfpp::QueryFile>().rename(a<std::string_view>(), a<std::string_view>())), tfpp::Document&)
GIVES((a<tfpp::QueryFile>().add_or_replace(a<const tfpp::Resource&>())), tfpp::Document&)
GIVES((a<tfpp::QueryFile>().add(a<const tfpp::ListResource&>())), tfpp::Document&)
MEMBER(add, tfpp::QueryFile)
GIVES((a<tfpp::QueryFile>().comment(a<std::string_view>())), tfpp::Document&)
GIVES((a<tfpp::QueryFile>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Document&)
GIVES((a<const tfpp::QueryFile&>().kind()), tfpp::FileKind)
GIVES((a<const tfpp::QueryFile&>().size()), std::size_t)
GIVES((a<const tfpp::QueryFile&>().empty()), bool)
GIVES((a<const tfpp::QueryFile&>().save(a<const tfpp::PathText&>())), bool)
GIVES((a<const tfpp::QueryFile&>().save(a<const tfpp::PathText&>(), a<const tfpp::SaveOptions&>())), bool)
NAME(tfpp::QueryFileBlock)
NAME(tfpp::Ref)
NAME(tfpp::Reference)
static_assert(std::is_default_constructible_v<tfpp::Reference>);
static_assert(std::is_copy_constructible_v<tfpp::Reference>);
static_assert(std::is_move_constructible_v<tfpp::Reference>);
static_assert(std::is_copy_assignable_v<tfpp::Reference>);
static_assert(std::is_move_assignable_v<tfpp::Reference>);
GIVES((a<tfpp::Reference&>().address), tfpp::Address&)
GIVES((a<tfpp::Reference&>().begin), std::size_t&)
GIVES((a<tfpp::Reference&>().end), std::size_t&)
GIVES((a<tfpp::Reference&>().variables), std::vector<std::string>&)
VALID(tfpp::Reference{.address = a<decltype(tfpp::Reference::address)>(), .begin = a<decltype(tfpp::Reference::begin)>(), .end = a<decltype(tfpp::Reference::end)>(), .variables = a<decltype(tfpp::Reference::variables)>()})
NAME(tfpp::ReferencedFile)
static_assert(std::is_default_constructible_v<tfpp::ReferencedFile>);
static_assert(std::is_copy_constructible_v<tfpp::ReferencedFile>);
static_assert(std::is_move_constructible_v<tfpp::ReferencedFile>);
static_assert(std::is_copy_assignable_v<tfpp::ReferencedFile>);
static_assert(std::is_move_assignable_v<tfpp::ReferencedFile>);
MEMBER(Kind, tfpp::ReferencedFile)
GIVES((tfpp::ReferencedFile::Kind::unknown), tfpp::ReferencedFile::Kind)
GIVES((tfpp::ReferencedFile::Kind::missing), tfpp::ReferencedFile::Kind)
GIVES((tfpp::ReferencedFile::Kind::directory), tfpp::ReferencedFile::Kind)
GIVES((tfpp::ReferencedFile::Kind::file), tfpp::ReferencedFile::Kind)
GIVES((a<tfpp::ReferencedFile&>().kind), tfpp::ReferencedFile::Kind&)
GIVES((a<tfpp::ReferencedFile&>().content), std::optional<std::string>&)
VALID(tfpp::ReferencedFile{.kind = a<decltype(tfpp::ReferencedFile::kind)>(), .content = a<decltype(tfpp::ReferencedFile::content)>()})
NAME(tfpp::ReferencedValue)
static_assert(std::is_default_constructible_v<tfpp::ReferencedValue>);
static_assert(std::is_copy_constructible_v<tfpp::ReferencedValue>);
static_assert(std::is_move_constructible_v<tfpp::ReferencedValue>);
static_assert(std::is_copy_assignable_v<tfpp::ReferencedValue>);
static_assert(std::is_move_assignable_v<tfpp::ReferencedValue>);
GIVES((a<tfpp::ReferencedValue&>().value), tfpp::EvaluatedValue&)
GIVES((a<tfpp::ReferencedValue&>().steps), std::size_t&)
VALID(tfpp::ReferencedValue{.value = a<decltype(tfpp::ReferencedValue::value)>(), .steps = a<decltype(tfpp::ReferencedValue::steps)>()})
NAME(tfpp::RefusedMove)
static_assert(std::is_default_constructible_v<tfpp::RefusedMove>);
static_assert(std::is_copy_constructible_v<tfpp::RefusedMove>);
static_assert(std::is_move_constructible_v<tfpp::RefusedMove>);
static_assert(std::is_copy_assignable_v<tfpp::RefusedMove>);
static_assert(std::is_move_assignable_v<tfpp::RefusedMove>);
GIVES((a<tfpp::RefusedMove&>().from), std::string&)
GIVES((a<tfpp::RefusedMove&>().candidates), std::vector<std::string>&)
GIVES((a<tfpp::RefusedMove&>().reason), std::string&)
VALID(tfpp::RefusedMove{.from = a<decltype(tfpp::RefusedMove::from)>(), .candidates = a<decltype(tfpp::RefusedMove::candidates)>(), .reason = a<decltype(tfpp::RefusedMove::reason)>()})
NAME(tfpp::Removed)
static_assert(std::is_copy_constructible_v<tfpp::Removed>);
static_assert(std::is_move_constructible_v<tfpp::Removed>);
static_assert(std::is_copy_assignable_v<tfpp::Removed>);
static_assert(std::is_move_assignable_v<tfpp::Removed>);
static_assert(std::equality_comparable<tfpp::Removed>);
VALID(a<std::ostream&>() << a<const tfpp::Removed&>())
VALID(tfpp::Removed(a<const tfpp::ValueView&>()))
VALID(tfpp::Removed(a<const tfpp::ValueView&>(), a<const std::source_location&>()))
GIVES((a<tfpp::Removed>().destroy(a<bool>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().destroy(a<bool>(), a<const std::source_location&>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().provisioner(a<const tfpp::Provisioner&>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().connection(a<const tfpp::Connection&>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().block(a<const tfpp::Resource&>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().erase(a<const tfpp::Name&>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().erase_blocks(a<std::string_view>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().comment(a<std::string_view>())), tfpp::Removed&)
GIVES((a<tfpp::Removed>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Removed&)
NAME(tfpp::RenameOptions)
static_assert(std::is_default_constructible_v<tfpp::RenameOptions>);
static_assert(std::is_copy_constructible_v<tfpp::RenameOptions>);
static_assert(std::is_move_constructible_v<tfpp::RenameOptions>);
static_assert(std::is_copy_assignable_v<tfpp::RenameOptions>);
static_assert(std::is_move_assignable_v<tfpp::RenameOptions>);
GIVES((a<tfpp::RenameOptions&>().moved), bool&)
GIVES((a<tfpp::RenameOptions&>().where), std::source_location&)
VALID(tfpp::RenameOptions{.moved = a<decltype(tfpp::RenameOptions::moved)>(), .where = a<decltype(tfpp::RenameOptions::where)>()})
NAME(tfpp::RequiredProvider)
static_assert(std::is_default_constructible_v<tfpp::RequiredProvider>);
static_assert(std::is_copy_constructible_v<tfpp::RequiredProvider>);
static_assert(std::is_move_constructible_v<tfpp::RequiredProvider>);
static_assert(std::is_copy_assignable_v<tfpp::RequiredProvider>);
static_assert(std::is_move_assignable_v<tfpp::RequiredProvider>);
GIVES((a<tfpp::RequiredProvider&>().source), std::string_view&)
GIVES((a<tfpp::RequiredProvider&>().version), std::string_view&)
GIVES((a<tfpp::RequiredProvider&>().configuration_aliases), std::initializer_list<std::string_view>&)
VALID(tfpp::RequiredProvider{.source = a<decltype(tfpp::RequiredProvider::source)>(), .version = a<decltype(tfpp::RequiredProvider::version)>(), .configuration_aliases = a<decltype(tfpp::RequiredProvider::configuration_aliases)>()})
NAME(tfpp::Resource)
static_assert(std::is_copy_constructible_v<tfpp::Resource>);
static_assert(std::is_move_constructible_v<tfpp::Resource>);
static_assert(std::is_copy_assignable_v<tfpp::Resource>);
static_assert(std::is_move_assignable_v<tfpp::Resource>);
static_assert(std::equality_comparable<tfpp::Resource>);
VALID(a<std::ostream&>() << a<const tfpp::Resource&>())
VALID(pass<tfpp::Resource>({a<std::string_view>(), a<std::string_view>()}))
VALID(pass<tfpp::Resource>({a<std::string_view>(), a<std::string_view>(), a<const std::source_location&>()}))
GIVES((a<tfpp::Resource>().connection(a<const tfpp::Connection&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().provisioner(a<const tfpp::Provisioner&>())), tfpp::Resource&)
GIVES((tfpp::Resource::reference(a<std::string_view>(), a<std::string_view>())), tfpp::Expr)
GIVES((a<const tfpp::Resource&>().ref()), tfpp::Expr)
GIVES((a<const tfpp::Resource&>().attr(a<std::string_view>())), tfpp::Expr)
GIVES((a<const tfpp::Resource&>()[a<const tfpp::ValueView&>()]), tfpp::Expr)
GIVES((a<tfpp::Resource>().lifecycle(a<const tfpp::Lifecycle&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().escape(a<std::initializer_list<tfpp::MemberView>>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().escape(a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().escape(a<const tfpp::Body&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().escape(a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().block(a<const tfpp::Resource&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().erase(a<const tfpp::Name&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().erase_blocks(a<std::string_view>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().comment(a<std::string_view>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().count(a<const tfpp::ValueView&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().count(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().for_each(a<const tfpp::ValueView&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().for_each(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().depends_on(a<const tfpp::Resource&>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().depends_on(a<std::initializer_list<tfpp::ValueView>>())), tfpp::Resource&)
GIVES((a<tfpp::Resource>().provider(a<const tfpp::Provider&>())), tfpp::Resource&)
NAME(tfpp::ResourceChange)
static_assert(std::is_default_constructible_v<tfpp::ResourceChange>);
static_assert(std::is_copy_constructible_v<tfpp::ResourceChange>);
static_assert(std::is_move_constructible_v<tfpp::ResourceChange>);
static_assert(std::is_copy_assignable_v<tfpp::ResourceChange>);
static_assert(std::is_move_assignable_v<tfpp::ResourceChange>);
VALID(a<std::ostream&>() << a<const tfpp::ResourceChange&>())
GIVES((a<tfpp::ResourceChange&>().address), std::string&)
GIVES((a<tfpp::ResourceChange&>().previous_address), std::string&)
GIVES((a<tfpp::ResourceChange&>().module_address), std::string&)
GIVES((a<tfpp::ResourceChange&>().is_data), bool&)
GIVES((a<tfpp::ResourceChange&>().type), std::string&)
GIVES((a<tfpp::ResourceChange&>().name), std::string&)
GIVES((a<tfpp::ResourceChange&>().index), tfpp::JsonValue&)
GIVES((a<tfpp::ResourceChange&>().action), tfpp::ChangeAction&)
GIVES((a<tfpp::ResourceChange&>().reason), std::string&)
GIVES((a<tfpp::ResourceChange&>().before), tfpp::JsonValue&)
GIVES((a<tfpp::ResourceChange&>().after), tfpp::JsonValue&)
GIVES((a<tfpp::ResourceChange&>().after_unknown), tfpp::JsonValue&)
GIVES((a<tfpp::ResourceChange&>().before_sensitive), tfpp::JsonValue&)
GIVES((a<tfpp::ResourceChange&>().after_sensitive), tfpp::JsonValue&)
GIVES((a<tfpp::ResourceChange&>().replace_paths), tfpp::JsonValue&)
GIVES((a<tfpp::ResourceChange&>().import_id), std::string&)
GIVES((a<tfpp::ResourceChange&>().json), tfpp::JsonValue&)
VALID(tfpp::ResourceChange{.address = a<decltype(tfpp::ResourceChange::address)>(), .previous_address = a<decltype(tfpp::ResourceChange::previous_address)>(), .module_address = a<decltype(tfpp::ResourceChange::module_address)>(), .is_data = a<decltype(tfpp::ResourceChange::is_data)>(), .type = a<decltype(tfpp::ResourceChange::type)>(), .name = a<decltype(tfpp::ResourceChange::name)>(), .index = a<decltype(tfpp::ResourceChange::index)>(), .action = a<decltype(tfpp::ResourceChange::action)>(), .reason = a<decltype(tfpp::ResourceChange::reason)>(), .before = a<decltype(tfpp::ResourceChange::before)>(), .after = a<decltype(tfpp::ResourceChange::after)>(), .after_unknown = a<decltype(tfpp::ResourceChange::after_unknown)>(), .before_sensitive = a<decltype(tfpp::ResourceChange::before_sensitive)>(), .after_sensitive = a<decltype(tfpp::ResourceChange::after_sensitive)>(), .replace_paths = a<decltype(tfpp::ResourceChange::replace_paths)>(), .import_id = a<decltype(tfpp::ResourceChange::import_id)>(), .json = a<decltype(tfpp::ResourceChange::json)>()})
NAME(tfpp::Root)
static_assert(std::is_copy_constructible_v<tfpp::Root>);
static_assert(std::is_move_constructible_v<tfpp::Root>);
static_assert(std::is_copy_assignable_v<tfpp::Root>);
static_assert(std::is_move_assignable_v<tfpp::Root>);
VALID(tfpp::Root(a<std::string_view>()))
VALID(tfpp::Root(a<std::string_view>(), a<const std::source_location&>()))
GIVES((a<tfpp::Root>().backend(a<std::string_view>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Root&)
GIVES((a<tfpp::Root>().backend(a<std::string_view>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Root&)
GIVES((a<tfpp::Root>().values(a<tfpp::VariableValues>())), tfpp::Root&)
GIVES((a<tfpp::Root>().test(a<std::string_view>(), a<tfpp::TestFile>())), tfpp::Root&)
GIVES((a<tfpp::Root>().read(a<const tfpp::Root&>())), tfpp::Expr)
GIVES((a<tfpp::Root>().read(a<const tfpp::Root&>(), a<const std::source_location&>())), tfpp::Expr)
GIVES((a<tfpp::Root>().read(a<const tfpp::Root&>(), a<const tfpp::Output&>())), tfpp::Expr)
GIVES((a<tfpp::Root>().read(a<const tfpp::Root&>(), a<const tfpp::Output&>(), a<const std::source_location&>())), tfpp::Expr)
GIVES((a<const tfpp::Root&>().path()), const std::string&)
GIVES((a<tfpp::Root>().add(a<const tfpp::Resource&>())), tfpp::Root&)
GIVES((a<tfpp::Root>().document()), tfpp::Document&)
GIVES((a<tfpp::Root>().document(a<std::string_view>())), tfpp::Document&)
GIVES((a<tfpp::Root>().file(a<std::string_view>(), a<tfpp::Document>())), tfpp::Root&)
GIVES((a<tfpp::Root>().file(a<std::string_view>(), a<std::string_view>())), tfpp::Root&)
GIVES((a<tfpp::Root>().copy(a<std::string_view>(), a<const tfpp::PathText&>())), tfpp::Root&)
GIVES((a<tfpp::Root>().call(a<std::string_view>(), a<const tfpp::LocalModule&>())), tfpp::Module)
GIVES((a<tfpp::Root>().call(a<std::string_view>(), a<const tfpp::LocalModule&>(), a<const std::source_location&>())), tfpp::Module)
NAME(tfpp::Rule)
static_assert(std::is_default_constructible_v<tfpp::Rule>);
static_assert(std::is_copy_constructible_v<tfpp::Rule>);
static_assert(std::is_move_constructible_v<tfpp::Rule>);
static_assert(std::is_copy_assignable_v<tfpp::Rule>);
static_assert(std::is_move_assignable_v<tfpp::Rule>);
static_assert(std::equality_comparable<tfpp::Rule>);
GIVES((a<tfpp::Rule&>().id), std::string_view&)
GIVES((a<tfpp::Rule&>().summary), std::string_view&)
GIVES((a<tfpp::Rule&>().level), tfpp::RuleLevel&)
GIVES((a<tfpp::Rule&>().stage), tfpp::RuleStage&)
GIVES((a<const tfpp::Rule&>().page()), std::string)
GIVES((a<const tfpp::Rule&>() == a<const tfpp::Rule&>()), bool)
VALID(tfpp::Rule{.id = a<decltype(tfpp::Rule::id)>(), .summary = a<decltype(tfpp::Rule::summary)>(), .level = a<decltype(tfpp::Rule::level)>(), .stage = a<decltype(tfpp::Rule::stage)>()})
NAME(tfpp::RuleReport)
static_assert(std::is_copy_constructible_v<tfpp::RuleReport>);
static_assert(std::is_move_constructible_v<tfpp::RuleReport>);
GIVES((a<const tfpp::RuleReport&>().module()), const tfpp::Document&)
VALID(a<tfpp::RuleReport>().error(a<const tfpp::BlockView&>(), a<std::string_view>()))
VALID(a<tfpp::RuleReport>().error(a<const tfpp::BlockView&>(), a<std::string_view>(), a<std::string_view>()))
VALID(a<tfpp::RuleReport>().warning(a<const tfpp::BlockView&>(), a<std::string_view>()))
VALID(a<tfpp::RuleReport>().warning(a<const tfpp::BlockView&>(), a<std::string_view>(), a<std::string_view>()))
NAME(tfpp::Run)
static_assert(std::is_copy_constructible_v<tfpp::Run>);
static_assert(std::is_move_constructible_v<tfpp::Run>);
static_assert(std::is_copy_assignable_v<tfpp::Run>);
static_assert(std::is_move_assignable_v<tfpp::Run>);
static_assert(std::equality_comparable<tfpp::Run>);
VALID(a<std::ostream&>() << a<const tfpp::Run&>())
VALID(tfpp::Run(a<std::string_view>()))
VALID(tfpp::Run(a<std::string_view>(), a<const std::source_location&>()))
GIVES((a<tfpp::Run>().command(a<tfpp::Command>())), tfpp::Run&)
GIVES((a<tfpp::Run>().variables(a<std::initializer_list<tfpp::MemberView>>())), tfpp::Run&)
GIVES((a<tfpp::Run>().variables(a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().variables(a<const tfpp::Variables&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().assert_(a<const tfpp::ValueView&>(), a<const tfpp::ValueView&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().assert_(a<const tfpp::ValueView&>(), a<const tfpp::ValueView&>(), a<const std::source_location&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().expect_failures(a<const tfpp::Resource&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().module(a<std::string_view>())), tfpp::Run&)
GIVES((a<tfpp::Run>().module(a<std::string_view>(), a<std::string_view>(), a<const std::source_location&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().providers(a<std::initializer_list<tfpp::ProviderMapping>>())), tfpp::Run&)
GIVES((a<tfpp::Run>().plan_options(a<const tfpp::RunPlanOptions&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().override_module(a<const tfpp::OverrideModule&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().state_key(a<std::string_view>())), tfpp::Run&)
GIVES((a<tfpp::Run>().parallel()), tfpp::Run&)
GIVES((a<tfpp::Run>().parallel(a<bool>())), tfpp::Run&)
GIVES((a<tfpp::Run>().skip_cleanup()), tfpp::Run&)
GIVES((a<tfpp::Run>().skip_cleanup(a<bool>())), tfpp::Run&)
GIVES((a<tfpp::Run>().backend(a<std::string_view>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Run&)
GIVES((a<tfpp::Run>().backend(a<std::string_view>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Run&)
GIVES((a<const tfpp::Run&>().ref()), tfpp::Expr)
GIVES((a<const tfpp::Run&>().attr(a<std::string_view>())), tfpp::Expr)
GIVES((a<tfpp::Run>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Run&)
GIVES((a<tfpp::Run>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Run&)
GIVES((a<tfpp::Run>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Run&)
GIVES((a<tfpp::Run>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Run&)
GIVES((a<tfpp::Run>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().block(a<const tfpp::Resource&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().erase(a<const tfpp::Name&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().erase_blocks(a<std::string_view>())), tfpp::Run&)
GIVES((a<tfpp::Run>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().comment(a<std::string_view>())), tfpp::Run&)
GIVES((a<tfpp::Run>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().override_resource(a<const tfpp::OverrideResource&>())), tfpp::Run&)
GIVES((a<tfpp::Run>().override_data(a<const tfpp::OverrideData&>())), tfpp::Run&)
NAME(tfpp::RunOptions)
static_assert(std::is_default_constructible_v<tfpp::RunOptions>);
static_assert(std::is_copy_constructible_v<tfpp::RunOptions>);
static_assert(std::is_move_constructible_v<tfpp::RunOptions>);
static_assert(std::is_copy_assignable_v<tfpp::RunOptions>);
static_assert(std::is_move_assignable_v<tfpp::RunOptions>);
GIVES((a<tfpp::RunOptions&>().timeout), std::optional<std::chrono::milliseconds>&)
GIVES((a<tfpp::RunOptions&>().stop), std::stop_token&)
GIVES((a<tfpp::RunOptions&>().grace), std::chrono::milliseconds&)
GIVES((a<tfpp::RunOptions&>().environment), std::vector<tfpp::EnvironmentVariable>&)
GIVES((a<tfpp::RunOptions&>().inherit_environment), bool&)
GIVES((a<tfpp::RunOptions&>().on_progress), std::function<void(const tfpp::ProgressEvent&)>&)
GIVES((a<tfpp::RunOptions&>().arguments), std::vector<std::string>&)
VALID(tfpp::RunOptions{.timeout = a<decltype(tfpp::RunOptions::timeout)>(), .stop = a<decltype(tfpp::RunOptions::stop)>(), .grace = a<decltype(tfpp::RunOptions::grace)>(), .environment = a<decltype(tfpp::RunOptions::environment)>(), .inherit_environment = a<decltype(tfpp::RunOptions::inherit_environment)>(), .on_progress = a<decltype(tfpp::RunOptions::on_progress)>(), .arguments = a<decltype(tfpp::RunOptions::arguments)>()})
NAME(tfpp::RunPlanOptions)
static_assert(std::is_default_constructible_v<tfpp::RunPlanOptions>);
static_assert(std::is_copy_constructible_v<tfpp::RunPlanOptions>);
static_assert(std::is_move_constructible_v<tfpp::RunPlanOptions>);
static_assert(std::is_copy_assignable_v<tfpp::RunPlanOptions>);
static_assert(std::is_move_assignable_v<tfpp::RunPlanOptions>);
static_assert(std::equality_comparable<tfpp::RunPlanOptions>);
VALID(a<std::ostream&>() << a<const tfpp::RunPlanOptions&>())
VALID(tfpp::RunPlanOptions())
VALID(tfpp::RunPlanOptions(a<const std::source_location&>()))
GIVES((a<tfpp::RunPlanOptions>().mode(a<tfpp::PlanMode>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().refresh(a<bool>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().replace(a<const tfpp::Resource&>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().target(a<const tfpp::Resource&>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().block(a<const tfpp::Resource&>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().dynamic(a<const tfpp::Dynamic&>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().erase(a<const tfpp::Name&>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().erase_blocks(a<std::string_view>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().comment(a<std::string_view>())), tfpp::RunPlanOptions&)
GIVES((a<tfpp::RunPlanOptions>().comment_value(a<const tfpp::LiteralView&>())), tfpp::RunPlanOptions&)
NAME(tfpp::SaveOptions)
static_assert(std::is_default_constructible_v<tfpp::SaveOptions>);
static_assert(std::is_copy_constructible_v<tfpp::SaveOptions>);
static_assert(std::is_move_constructible_v<tfpp::SaveOptions>);
static_assert(std::is_copy_assignable_v<tfpp::SaveOptions>);
static_assert(std::is_move_assignable_v<tfpp::SaveOptions>);
GIVES((a<tfpp::SaveOptions&>().write), tfpp::WriteOptions&)
GIVES((a<tfpp::SaveOptions&>().override_file), bool&)
GIVES((a<tfpp::SaveOptions&>().any_name), bool&)
GIVES((a<tfpp::SaveOptions&>().source_map), tfpp::SourceMapOption&)
VALID(tfpp::SaveOptions{.write = a<decltype(tfpp::SaveOptions::write)>(), .override_file = a<decltype(tfpp::SaveOptions::override_file)>(), .any_name = a<decltype(tfpp::SaveOptions::any_name)>(), .source_map = a<decltype(tfpp::SaveOptions::source_map)>()})
NAME(tfpp::SaveReport)
static_assert(std::is_default_constructible_v<tfpp::SaveReport>);
static_assert(std::is_copy_constructible_v<tfpp::SaveReport>);
static_assert(std::is_move_constructible_v<tfpp::SaveReport>);
static_assert(std::is_copy_assignable_v<tfpp::SaveReport>);
static_assert(std::is_move_assignable_v<tfpp::SaveReport>);
VALID(a<std::ostream&>() << a<const tfpp::SaveReport&>())
GIVES((a<tfpp::SaveReport&>().written), std::vector<std::string>&)
GIVES((a<tfpp::SaveReport&>().unchanged), std::vector<std::string>&)
GIVES((a<tfpp::SaveReport&>().removed), std::vector<std::string>&)
GIVES((a<tfpp::SaveReport&>().edited), std::vector<std::string>&)
GIVES((a<tfpp::SaveReport&>().moves), std::map<std::string, tfpp::MoveSuggestions>&)
GIVES((a<tfpp::SaveReport&>().diff), std::string&)
GIVES((a<const tfpp::SaveReport&>().has_changes()), bool)
GIVES((a<const tfpp::SaveReport&>().text()), std::string)
GIVES((a<std::ostream&>() << a<const tfpp::SaveReport&>()), std::ostream&)
VALID(tfpp::SaveReport{.written = a<decltype(tfpp::SaveReport::written)>(), .unchanged = a<decltype(tfpp::SaveReport::unchanged)>(), .removed = a<decltype(tfpp::SaveReport::removed)>(), .edited = a<decltype(tfpp::SaveReport::edited)>(), .moves = a<decltype(tfpp::SaveReport::moves)>(), .diff = a<decltype(tfpp::SaveReport::diff)>()})
NAME(tfpp::SchemaChange)
static_assert(std::is_default_constructible_v<tfpp::SchemaChange>);
static_assert(std::is_copy_constructible_v<tfpp::SchemaChange>);
static_assert(std::is_move_constructible_v<tfpp::SchemaChange>);
static_assert(std::is_copy_assignable_v<tfpp::SchemaChange>);
static_assert(std::is_move_assignable_v<tfpp::SchemaChange>);
static_assert(std::equality_comparable<tfpp::SchemaChange>);
MEMBER(Aspect, tfpp::SchemaChange)
GIVES((tfpp::SchemaChange::Aspect::added), tfpp::SchemaChange::Aspect)
GIVES((tfpp::SchemaChange::Aspect::removed), tfpp::SchemaChange::Aspect)
GIVES((tfpp::SchemaChange::Aspect::form), tfpp::SchemaChange::Aspect)
GIVES((tfpp::SchemaChange::Aspect::type), tfpp::SchemaChange::Aspect)
GIVES((tfpp::SchemaChange::Aspect::required), tfpp::SchemaChange::Aspect)
GIVES((tfpp::SchemaChange::Aspect::read_only), tfpp::SchemaChange::Aspect)
GIVES((tfpp::SchemaChange::Aspect::optional), tfpp::SchemaChange::Aspect)
GIVES((tfpp::SchemaChange::Aspect::min_items), tfpp::SchemaChange::Aspect)
GIVES((tfpp::SchemaChange::Aspect::max_items), tfpp::SchemaChange::Aspect)
GIVES((tfpp::SchemaChange::Aspect::sensitive), tfpp::SchemaChange::Aspect)
GIVES((tfpp::SchemaChange::Aspect::write_only), tfpp::SchemaChange::Aspect)
GIVES((tfpp::SchemaChange::Aspect::deprecated), tfpp::SchemaChange::Aspect)
GIVES((tfpp::SchemaChange::Aspect::state_version), tfpp::SchemaChange::Aspect)
GIVES((a<tfpp::SchemaChange&>().provider), std::string&)
GIVES((a<tfpp::SchemaChange&>().kind), std::optional<tfpp::SchemaKind>&)
GIVES((a<tfpp::SchemaChange&>().name), std::string&)
GIVES((a<tfpp::SchemaChange&>().path), std::vector<std::string>&)
GIVES((a<tfpp::SchemaChange&>().aspect), tfpp::SchemaChange::Aspect&)
GIVES((a<tfpp::SchemaChange&>().is_breaking), bool&)
GIVES((a<tfpp::SchemaChange&>().used_by), std::vector<std::string>&)
GIVES((a<const tfpp::SchemaChange&>().address()), std::string)
GIVES((a<const tfpp::SchemaChange&>().text()), std::string)
GIVES((a<const tfpp::SchemaChange&>() == a<const tfpp::SchemaChange&>()), bool)
VALID(tfpp::SchemaChange{.provider = a<decltype(tfpp::SchemaChange::provider)>(), .kind = a<decltype(tfpp::SchemaChange::kind)>(), .name = a<decltype(tfpp::SchemaChange::name)>(), .path = a<decltype(tfpp::SchemaChange::path)>(), .aspect = a<decltype(tfpp::SchemaChange::aspect)>(), .is_breaking = a<decltype(tfpp::SchemaChange::is_breaking)>(), .used_by = a<decltype(tfpp::SchemaChange::used_by)>()})
NAME(tfpp::SchemaDiffOptions)
static_assert(std::is_default_constructible_v<tfpp::SchemaDiffOptions>);
static_assert(std::is_copy_constructible_v<tfpp::SchemaDiffOptions>);
static_assert(std::is_move_constructible_v<tfpp::SchemaDiffOptions>);
static_assert(std::is_copy_assignable_v<tfpp::SchemaDiffOptions>);
static_assert(std::is_move_assignable_v<tfpp::SchemaDiffOptions>);
GIVES((a<tfpp::SchemaDiffOptions&>().used_by), const tfpp::Document*&)
VALID(tfpp::SchemaDiffOptions{.used_by = a<decltype(tfpp::SchemaDiffOptions::used_by)>()})
NAME(tfpp::SchemaDifference)
static_assert(std::is_copy_constructible_v<tfpp::SchemaDifference>);
static_assert(std::is_move_constructible_v<tfpp::SchemaDifference>);
static_assert(std::is_copy_assignable_v<tfpp::SchemaDifference>);
static_assert(std::is_move_assignable_v<tfpp::SchemaDifference>);
VALID(a<std::ostream&>() << a<const tfpp::SchemaDifference&>())
VALID(tfpp::SchemaDifference(a<std::vector<tfpp::SchemaChange>>()))
GIVES((a<const tfpp::SchemaDifference&>().empty()), bool)
GIVES((a<const tfpp::SchemaDifference&>().size()), std::size_t)
VALID(a<const tfpp::SchemaDifference&>().begin())
VALID(a<const tfpp::SchemaDifference&>().end())
GIVES((a<const tfpp::SchemaDifference&>()[a<std::size_t>()]), const tfpp::SchemaChange&)
GIVES((a<const tfpp::SchemaDifference&>().has_breaking_changes()), bool)
GIVES((a<const tfpp::SchemaDifference&>().text()), std::string)
GIVES((a<std::ostream&>() << a<const tfpp::SchemaDifference&>()), std::ostream&)
NAME(tfpp::SchemaItem)
static_assert(std::is_default_constructible_v<tfpp::SchemaItem>);
static_assert(std::is_copy_constructible_v<tfpp::SchemaItem>);
static_assert(std::is_move_constructible_v<tfpp::SchemaItem>);
static_assert(std::is_copy_assignable_v<tfpp::SchemaItem>);
static_assert(std::is_move_assignable_v<tfpp::SchemaItem>);
GIVES((a<const tfpp::SchemaItem&>().items()), tfpp::SchemaRange<tfpp::SchemaItem>)
GIVES((a<const tfpp::SchemaItem&>()[a<std::string_view>()]), tfpp::SchemaItem)
GIVES((a<const tfpp::SchemaItem&>().is_block()), bool)
GIVES((a<const tfpp::SchemaItem&>().is_nested_attribute()), bool)
GIVES((a<const tfpp::SchemaItem&>().is_attribute_as_blocks()), bool)
GIVES((a<const tfpp::SchemaItem&>().nesting()), tfpp::NestingMode)
GIVES((a<const tfpp::SchemaItem&>().min_items()), std::size_t)
GIVES((a<const tfpp::SchemaItem&>().max_items()), std::size_t)
GIVES((a<const tfpp::SchemaItem&>().version()), std::size_t)
GIVES((a<const tfpp::SchemaItem&>().is_required()), bool)
GIVES((a<const tfpp::SchemaItem&>().is_optional()), bool)
GIVES((a<const tfpp::SchemaItem&>().is_computed()), bool)
GIVES((a<const tfpp::SchemaItem&>().is_read_only()), bool)
GIVES((a<const tfpp::SchemaItem&>().is_sensitive()), bool)
GIVES((a<const tfpp::SchemaItem&>().is_write_only()), bool)
GIVES((a<const tfpp::SchemaItem&>().is_deprecated()), bool)
GIVES((a<const tfpp::SchemaItem&>().description()), std::string_view)
GIVES((a<const tfpp::SchemaItem&>().is_markdown()), bool)
GIVES((a<const tfpp::SchemaItem&>().deprecation_message()), std::string_view)
GIVES((a<const tfpp::SchemaItem&>().summary()), std::string_view)
GIVES((a<const tfpp::SchemaItem&>().parameters()), tfpp::SchemaRange<tfpp::SchemaItem>)
GIVES((a<const tfpp::SchemaItem&>().return_type()), tfpp::SchemaType)
GIVES((a<const tfpp::SchemaItem&>().is_variadic()), bool)
GIVES((a<const tfpp::SchemaItem&>().is_nullable()), bool)
VALID(pass<tfpp::SchemaItem>({}))
VALID(static_cast<bool>(a<const tfpp::SchemaItem&>()))
GIVES((a<const tfpp::SchemaItem&>().name()), std::string_view)
GIVES((a<const tfpp::SchemaItem&>().type()), tfpp::SchemaType)
NAME(tfpp::SchemaRange)
NAME(tfpp::SchemaType)
static_assert(std::is_default_constructible_v<tfpp::SchemaType>);
static_assert(std::is_copy_constructible_v<tfpp::SchemaType>);
static_assert(std::is_move_constructible_v<tfpp::SchemaType>);
static_assert(std::is_copy_assignable_v<tfpp::SchemaType>);
static_assert(std::is_move_assignable_v<tfpp::SchemaType>);
MEMBER(Kind, tfpp::SchemaType)
VALID(pass<tfpp::SchemaType>({}))
GIVES((a<const tfpp::SchemaType&>().kind()), tfpp::SchemaType::Kind)
GIVES((a<const tfpp::SchemaType&>().is_collection()), bool)
GIVES((a<const tfpp::SchemaType&>().element()), tfpp::SchemaType)
GIVES((a<const tfpp::SchemaType&>().elements()), tfpp::SchemaRange<tfpp::SchemaType>)
GIVES((a<const tfpp::SchemaType&>().attributes()), tfpp::SchemaRange<tfpp::SchemaItem>)
GIVES((a<const tfpp::SchemaType&>()[a<std::string_view>()]), tfpp::SchemaItem)
GIVES((a<const tfpp::SchemaType&>().text()), std::string)
GIVES((a<const tfpp::SchemaType&>().brief_text()), std::string)
NAME(tfpp::Schemas)
static_assert(std::is_default_constructible_v<tfpp::Schemas>);
static_assert(std::is_copy_constructible_v<tfpp::Schemas>);
static_assert(std::is_move_constructible_v<tfpp::Schemas>);
static_assert(std::is_copy_assignable_v<tfpp::Schemas>);
static_assert(std::is_move_assignable_v<tfpp::Schemas>);
GIVES((a<const tfpp::Schemas&>().providers()), const std::vector<tfpp::ProviderSchema>&)
GIVES((a<const tfpp::Schemas&>().find_provider(a<std::string_view>())), const tfpp::ProviderSchema*)
GIVES((a<const tfpp::Schemas&>().find(a<tfpp::SchemaKind>(), a<std::string_view>())), tfpp::SchemaItem)
GIVES((a<const tfpp::Schemas&>().resource(a<std::string_view>())), tfpp::SchemaItem)
GIVES((a<const tfpp::Schemas&>().data_source(a<std::string_view>())), tfpp::SchemaItem)
GIVES((a<tfpp::Schemas>().add(a<const tfpp::ProviderSchema&>())), tfpp::Schemas&)
GIVES((a<tfpp::Schemas>().add(a<const tfpp::Schemas&>())), tfpp::Schemas&)
GIVES((a<tfpp::Schemas>().set_version(a<std::string_view>(), a<std::string_view>())), tfpp::Schemas&)
GIVES((a<const tfpp::Schemas&>().save_packed(a<const tfpp::PathText&>())), bool)
NAME(tfpp::SchemasOption)
static_assert(std::is_default_constructible_v<tfpp::SchemasOption>);
static_assert(std::is_copy_constructible_v<tfpp::SchemasOption>);
static_assert(std::is_move_constructible_v<tfpp::SchemasOption>);
static_assert(std::is_copy_assignable_v<tfpp::SchemasOption>);
static_assert(std::is_move_assignable_v<tfpp::SchemasOption>);
VALID(pass<tfpp::SchemasOption>({}))
VALID(pass<tfpp::SchemasOption>(a<const tfpp::Schemas*>()))
GIVES((a<const tfpp::SchemasOption&>().get()), const tfpp::Schemas*)
NAME(tfpp::Scope)
VALID(pass<tfpp::Scope>({a<tfpp::Document&>(), a<std::string_view>()}))
VALID(pass<tfpp::Scope>({a<tfpp::Scope&>(), a<std::string_view>()}))
GIVES((a<tfpp::Scope>().add(a<const tfpp::Resource&>())), tfpp::Resource)
VALID(a<tfpp::Scope>().add(a<const tfpp::Resource&>()))
GIVES((a<const tfpp::Scope&>().name(a<std::string_view>())), std::string)
GIVES((a<const tfpp::Scope&>().resolve(a<const tfpp::Expr&>())), tfpp::Expr)
NAME(tfpp::SourceMapOption)
static_assert(std::is_default_constructible_v<tfpp::SourceMapOption>);
static_assert(std::is_copy_constructible_v<tfpp::SourceMapOption>);
static_assert(std::is_move_constructible_v<tfpp::SourceMapOption>);
static_assert(std::is_copy_assignable_v<tfpp::SourceMapOption>);
static_assert(std::is_move_assignable_v<tfpp::SourceMapOption>);
VALID(pass<tfpp::SourceMapOption>({}))
VALID(pass<tfpp::SourceMapOption>(a<bool>()))
NAME(tfpp::SourcePosition)
static_assert(std::is_default_constructible_v<tfpp::SourcePosition>);
static_assert(std::is_copy_constructible_v<tfpp::SourcePosition>);
static_assert(std::is_move_constructible_v<tfpp::SourcePosition>);
static_assert(std::is_copy_assignable_v<tfpp::SourcePosition>);
static_assert(std::is_move_assignable_v<tfpp::SourcePosition>);
static_assert(std::equality_comparable<tfpp::SourcePosition>);
VALID(a<std::ostream&>() << a<const tfpp::SourcePosition&>())
GIVES((a<tfpp::SourcePosition&>().offset), std::size_t&)
GIVES((a<tfpp::SourcePosition&>().line), std::size_t&)
GIVES((a<tfpp::SourcePosition&>().column), std::size_t&)
GIVES((a<const tfpp::SourcePosition&>() == a<const tfpp::SourcePosition&>()), bool)
VALID(tfpp::SourcePosition{.offset = a<decltype(tfpp::SourcePosition::offset)>(), .line = a<decltype(tfpp::SourcePosition::line)>(), .column = a<decltype(tfpp::SourcePosition::column)>()})
NAME(tfpp::SourceRange)
static_assert(std::is_default_constructible_v<tfpp::SourceRange>);
static_assert(std::is_copy_constructible_v<tfpp::SourceRange>);
static_assert(std::is_move_constructible_v<tfpp::SourceRange>);
static_assert(std::is_copy_assignable_v<tfpp::SourceRange>);
static_assert(std::is_move_assignable_v<tfpp::SourceRange>);
static_assert(std::equality_comparable<tfpp::SourceRange>);
VALID(a<std::ostream&>() << a<const tfpp::SourceRange&>())
GIVES((a<tfpp::SourceRange&>().file), std::string&)
GIVES((a<tfpp::SourceRange&>().start), tfpp::SourcePosition&)
GIVES((a<tfpp::SourceRange&>().end), tfpp::SourcePosition&)
GIVES((a<const tfpp::SourceRange&>() == a<const tfpp::SourceRange&>()), bool)
VALID(tfpp::SourceRange{.file = a<decltype(tfpp::SourceRange::file)>(), .start = a<decltype(tfpp::SourceRange::start)>(), .end = a<decltype(tfpp::SourceRange::end)>()})
NAME(tfpp::State)
static_assert(std::is_default_constructible_v<tfpp::State>);
static_assert(std::is_copy_constructible_v<tfpp::State>);
static_assert(std::is_move_constructible_v<tfpp::State>);
static_assert(std::is_copy_assignable_v<tfpp::State>);
static_assert(std::is_move_assignable_v<tfpp::State>);
VALID(a<std::ostream&>() << a<const tfpp::State&>())
GIVES((a<tfpp::State&>().resources), std::vector<tfpp::StateResource>&)
GIVES((a<tfpp::State&>().outputs), tfpp::OutputValues&)
GIVES((a<tfpp::State&>().checks), std::vector<tfpp::CheckResult>&)
GIVES((a<tfpp::State&>().diagnostics), tfpp::Diagnostics&)
GIVES((a<tfpp::State&>().json), tfpp::JsonValue&)
VALID(static_cast<bool>(a<const tfpp::State&>()))
GIVES((a<const tfpp::State&>().find(a<std::string_view>())), const tfpp::StateResource*)
VALID(tfpp::State{.resources = a<decltype(tfpp::State::resources)>(), .outputs = a<decltype(tfpp::State::outputs)>(), .checks = a<decltype(tfpp::State::checks)>(), .diagnostics = a<decltype(tfpp::State::diagnostics)>(), .json = a<decltype(tfpp::State::json)>()})
NAME(tfpp::StateResource)
static_assert(std::is_default_constructible_v<tfpp::StateResource>);
static_assert(std::is_copy_constructible_v<tfpp::StateResource>);
static_assert(std::is_move_constructible_v<tfpp::StateResource>);
static_assert(std::is_copy_assignable_v<tfpp::StateResource>);
static_assert(std::is_move_assignable_v<tfpp::StateResource>);
VALID(a<std::ostream&>() << a<const tfpp::StateResource&>())
GIVES((a<tfpp::StateResource&>().address), std::string&)
GIVES((a<tfpp::StateResource&>().module_address), std::string&)
GIVES((a<tfpp::StateResource&>().is_data), bool&)
GIVES((a<tfpp::StateResource&>().type), std::string&)
GIVES((a<tfpp::StateResource&>().name), std::string&)
GIVES((a<tfpp::StateResource&>().values), tfpp::JsonValue&)
GIVES((a<tfpp::StateResource&>().sensitive_values), tfpp::JsonValue&)
VALID(tfpp::StateResource{.address = a<decltype(tfpp::StateResource::address)>(), .module_address = a<decltype(tfpp::StateResource::module_address)>(), .is_data = a<decltype(tfpp::StateResource::is_data)>(), .type = a<decltype(tfpp::StateResource::type)>(), .name = a<decltype(tfpp::StateResource::name)>(), .values = a<decltype(tfpp::StateResource::values)>(), .sensitive_values = a<decltype(tfpp::StateResource::sensitive_values)>()})
NAME(tfpp::StreamWriter)
NAME(tfpp::SuggestedMove)
static_assert(std::is_default_constructible_v<tfpp::SuggestedMove>);
static_assert(std::is_copy_constructible_v<tfpp::SuggestedMove>);
static_assert(std::is_move_constructible_v<tfpp::SuggestedMove>);
static_assert(std::is_copy_assignable_v<tfpp::SuggestedMove>);
static_assert(std::is_move_assignable_v<tfpp::SuggestedMove>);
static_assert(std::equality_comparable<tfpp::SuggestedMove>);
GIVES((a<tfpp::SuggestedMove&>().from), std::string&)
GIVES((a<tfpp::SuggestedMove&>().to), std::string&)
GIVES((a<tfpp::SuggestedMove&>().reason), std::string&)
GIVES((a<const tfpp::SuggestedMove&>() == a<const tfpp::SuggestedMove&>()), bool)
VALID(tfpp::SuggestedMove{.from = a<decltype(tfpp::SuggestedMove::from)>(), .to = a<decltype(tfpp::SuggestedMove::to)>(), .reason = a<decltype(tfpp::SuggestedMove::reason)>()})
NAME(tfpp::SyntaxNode)
static_assert(std::is_copy_constructible_v<tfpp::SyntaxNode>);
static_assert(std::is_move_constructible_v<tfpp::SyntaxNode>);
static_assert(std::is_copy_assignable_v<tfpp::SyntaxNode>);
static_assert(std::is_move_assignable_v<tfpp::SyntaxNode>);
GIVES((a<const tfpp::SyntaxNode&>().kind()), tfpp::SyntaxKind)
GIVES((a<const tfpp::SyntaxNode&>().op()), tfpp::SyntaxOperator)
GIVES((a<const tfpp::SyntaxNode&>().text()), std::string_view)
GIVES((a<const tfpp::SyntaxNode&>().expands()), bool)
GIVES((a<const tfpp::SyntaxNode&>().groups()), bool)
GIVES((a<const tfpp::SyntaxNode&>().has_condition()), bool)
GIVES((a<const tfpp::SyntaxNode&>().is_attribute_only()), bool)
GIVES((a<const tfpp::SyntaxNode&>().begin_offset()), std::size_t)
GIVES((a<const tfpp::SyntaxNode&>().end_offset()), std::size_t)
GIVES((a<const tfpp::SyntaxNode&>().begin()), tfpp::SyntaxNode::Iterator)
GIVES((a<const tfpp::SyntaxNode&>().end()), tfpp::SyntaxNode::Iterator)
GIVES((a<const tfpp::SyntaxNode&>().empty()), bool)
GIVES((a<const tfpp::SyntaxNode&>().flags()), std::uint8_t)
VALID(a<const tfpp::SyntaxNode&>().index())
MEMBER(Iterator, tfpp::SyntaxNode)
static_assert(std::is_default_constructible_v<tfpp::SyntaxNode::Iterator>);
static_assert(std::is_copy_constructible_v<tfpp::SyntaxNode::Iterator>);
static_assert(std::is_move_constructible_v<tfpp::SyntaxNode::Iterator>);
static_assert(std::is_copy_assignable_v<tfpp::SyntaxNode::Iterator>);
static_assert(std::is_move_assignable_v<tfpp::SyntaxNode::Iterator>);
static_assert(std::equality_comparable<tfpp::SyntaxNode::Iterator>);
VALID(pass<tfpp::SyntaxNode::Iterator>({}))
GIVES((*a<const tfpp::SyntaxNode::Iterator&>()), tfpp::SyntaxNode)
GIVES((++a<tfpp::SyntaxNode::Iterator>()), tfpp::SyntaxNode::Iterator&)
GIVES((a<const tfpp::SyntaxNode::Iterator&>() == a<const tfpp::SyntaxNode::Iterator&>()), bool)
NAME(tfpp::SyntaxProblem)
static_assert(std::is_default_constructible_v<tfpp::SyntaxProblem>);
static_assert(std::is_copy_constructible_v<tfpp::SyntaxProblem>);
static_assert(std::is_move_constructible_v<tfpp::SyntaxProblem>);
static_assert(std::is_copy_assignable_v<tfpp::SyntaxProblem>);
static_assert(std::is_move_assignable_v<tfpp::SyntaxProblem>);
GIVES((a<tfpp::SyntaxProblem&>().offset), std::size_t&)
GIVES((a<tfpp::SyntaxProblem&>().line), std::size_t&)
GIVES((a<tfpp::SyntaxProblem&>().column), std::size_t&)
GIVES((a<tfpp::SyntaxProblem&>().length), std::size_t&)
GIVES((a<tfpp::SyntaxProblem&>().summary), std::string_view&)
GIVES((a<tfpp::SyntaxProblem&>().is_too_deep), bool&)
VALID(tfpp::SyntaxProblem{.offset = a<decltype(tfpp::SyntaxProblem::offset)>(), .line = a<decltype(tfpp::SyntaxProblem::line)>(), .column = a<decltype(tfpp::SyntaxProblem::column)>(), .length = a<decltype(tfpp::SyntaxProblem::length)>(), .summary = a<decltype(tfpp::SyntaxProblem::summary)>(), .is_too_deep = a<decltype(tfpp::SyntaxProblem::is_too_deep)>()})
NAME(tfpp::SyntaxTree)
static_assert(std::is_default_constructible_v<tfpp::SyntaxTree>);
static_assert(std::is_copy_constructible_v<tfpp::SyntaxTree>);
static_assert(std::is_move_constructible_v<tfpp::SyntaxTree>);
static_assert(std::is_copy_assignable_v<tfpp::SyntaxTree>);
static_assert(std::is_move_assignable_v<tfpp::SyntaxTree>);
VALID(pass<tfpp::SyntaxTree>({}))
GIVES((a<const tfpp::SyntaxTree&>().root()), tfpp::SyntaxNode)
NAME(tfpp::Template)
static_assert(std::is_default_constructible_v<tfpp::Template>);
static_assert(std::is_copy_constructible_v<tfpp::Template>);
static_assert(std::is_move_constructible_v<tfpp::Template>);
static_assert(std::is_copy_assignable_v<tfpp::Template>);
static_assert(std::is_move_assignable_v<tfpp::Template>);
GIVES((a<tfpp::Template>().literal(a<std::string_view>())), tfpp::Template&)
GIVES((a<tfpp::Template>().plain(a<std::string_view>())), tfpp::Template&)
GIVES((a<tfpp::Template>().interpolate(a<const tfpp::ValueView&>())), tfpp::Template&)
GIVES((a<tfpp::Template>().interpolate(a<const int&>())), tfpp::Template&)
GIVES((a<const tfpp::Template&>().expr()), tfpp::Expr)
GIVES((a<tfpp::Template>().expr()), tfpp::Expr)
NAME(tfpp::TemporaryDirectory)
static_assert(std::is_default_constructible_v<tfpp::TemporaryDirectory>);
static_assert(std::is_move_constructible_v<tfpp::TemporaryDirectory>);
static_assert(std::is_move_assignable_v<tfpp::TemporaryDirectory>);
VALID(pass<tfpp::TemporaryDirectory>({}))
VALID(pass<tfpp::TemporaryDirectory>(a<tfpp::TemporaryDirectory&&>()))
GIVES((a<tfpp::TemporaryDirectory>() = a<tfpp::TemporaryDirectory&&>()), tfpp::TemporaryDirectory&)
GIVES((a<const tfpp::TemporaryDirectory&>().path()), const std::filesystem::path&)
NAME(tfpp::Terraform)
static_assert(std::is_default_constructible_v<tfpp::Terraform>);
static_assert(std::is_copy_constructible_v<tfpp::Terraform>);
static_assert(std::is_move_constructible_v<tfpp::Terraform>);
static_assert(std::is_copy_assignable_v<tfpp::Terraform>);
static_assert(std::is_move_assignable_v<tfpp::Terraform>);
static_assert(std::equality_comparable<tfpp::Terraform>);
VALID(a<std::ostream&>() << a<const tfpp::Terraform&>())
VALID(tfpp::Terraform())
VALID(tfpp::Terraform(a<const std::source_location&>()))
GIVES((a<tfpp::Terraform>().required_version(a<std::string_view>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().required_provider(a<std::string_view>(), a<const tfpp::RequiredProvider&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().required_provider(a<std::string_view>(), a<const tfpp::RequiredProvider&>(), a<const std::source_location&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().backend(a<std::string_view>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().backend(a<std::string_view>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().backend(a<std::string_view>(), a<const tfpp::Body&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().backend(a<std::string_view>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().backend(a<const tfpp::built_in::backend::S3&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().backend(a<const tfpp::built_in::backend::S3&>(), a<const std::source_location&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().cloud(a<const tfpp::Cloud&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().provider_meta(a<std::string_view>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().provider_meta(a<std::string_view>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().experiments(a<const tfpp::ValueView&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().experiments(a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().encryption(a<const tfpp::Resource&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().encryption(a<const tfpp::Body&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().encryption(a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().block(a<const tfpp::Resource&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().erase(a<const tfpp::Name&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().erase_blocks(a<std::string_view>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().comment(a<std::string_view>())), tfpp::Terraform&)
GIVES((a<tfpp::Terraform>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Terraform&)
NAME(tfpp::TerraformError)
static_assert(std::is_copy_constructible_v<tfpp::TerraformError>);
static_assert(std::is_move_constructible_v<tfpp::TerraformError>);
static_assert(std::is_copy_assignable_v<tfpp::TerraformError>);
static_assert(std::is_move_assignable_v<tfpp::TerraformError>);
VALID(pass<tfpp::TerraformError>({a<tfpp::TerraformFailure>(), a<const std::string&>()}))
VALID(pass<tfpp::TerraformError>({a<tfpp::TerraformFailure>(), a<const std::string&>(), a<std::string>(), a<std::string>()}))
GIVES((a<const tfpp::TerraformError&>().failure()), tfpp::TerraformFailure)
GIVES((a<const tfpp::TerraformError&>().out()), const std::string&)
GIVES((a<const tfpp::TerraformError&>().err()), const std::string&)
static_assert(std::is_convertible_v<tfpp::TerraformError&, const tfpp::Error&>);
static_assert(std::is_convertible_v<tfpp::TerraformError&, const std::runtime_error&>);
NAME(tfpp::TerraformProgram)
static_assert(std::is_default_constructible_v<tfpp::TerraformProgram>);
static_assert(std::is_copy_constructible_v<tfpp::TerraformProgram>);
static_assert(std::is_move_constructible_v<tfpp::TerraformProgram>);
static_assert(std::is_copy_assignable_v<tfpp::TerraformProgram>);
static_assert(std::is_move_assignable_v<tfpp::TerraformProgram>);
VALID(pass<tfpp::TerraformProgram>({}))
VALID(tfpp::TerraformProgram(a<const std::filesystem::path&>()))
VALID(tfpp::TerraformProgram(a<const std::filesystem::path&>(), a<std::vector<std::string>>()))
GIVES((a<const tfpp::TerraformProgram&>().path()), const std::filesystem::path&)
GIVES((a<const tfpp::TerraformProgram&>().version()), tfpp::TerraformVersion)
GIVES((a<const tfpp::TerraformProgram&>().version(a<const tfpp::RunOptions&>())), tfpp::TerraformVersion)
GIVES((a<const tfpp::TerraformProgram&>().run(a<const std::vector<std::string>&>())), tfpp::CommandOutput)
GIVES((a<const tfpp::TerraformProgram&>().run(a<const std::vector<std::string>&>(), a<const std::filesystem::path&>(), a<const tfpp::RunOptions&>())), tfpp::CommandOutput)
GIVES((a<const tfpp::TerraformProgram&>().name_of(a<std::string_view>())), std::string)
NAME(tfpp::TerraformVersion)
static_assert(std::is_default_constructible_v<tfpp::TerraformVersion>);
static_assert(std::is_copy_constructible_v<tfpp::TerraformVersion>);
static_assert(std::is_move_constructible_v<tfpp::TerraformVersion>);
static_assert(std::is_copy_assignable_v<tfpp::TerraformVersion>);
static_assert(std::is_move_assignable_v<tfpp::TerraformVersion>);
VALID(a<std::ostream&>() << a<const tfpp::TerraformVersion&>())
GIVES((a<tfpp::TerraformVersion&>().product), tfpp::grammar::Product&)
GIVES((a<tfpp::TerraformVersion&>().version), std::string&)
GIVES((a<tfpp::TerraformVersion&>().platform), std::string&)
GIVES((a<tfpp::TerraformVersion&>().json), boost::json::value&)
VALID(tfpp::TerraformVersion{.product = a<decltype(tfpp::TerraformVersion::product)>(), .version = a<decltype(tfpp::TerraformVersion::version)>(), .platform = a<decltype(tfpp::TerraformVersion::platform)>(), .json = a<decltype(tfpp::TerraformVersion::json)>()})
NAME(tfpp::Test)
static_assert(std::is_default_constructible_v<tfpp::Test>);
static_assert(std::is_copy_constructible_v<tfpp::Test>);
static_assert(std::is_move_constructible_v<tfpp::Test>);
static_assert(std::is_copy_assignable_v<tfpp::Test>);
static_assert(std::is_move_assignable_v<tfpp::Test>);
static_assert(std::equality_comparable<tfpp::Test>);
VALID(a<std::ostream&>() << a<const tfpp::Test&>())
VALID(tfpp::Test())
VALID(tfpp::Test(a<const std::source_location&>()))
GIVES((a<tfpp::Test>().parallel()), tfpp::Test&)
GIVES((a<tfpp::Test>().parallel(a<bool>())), tfpp::Test&)
GIVES((a<tfpp::Test>().skip_cleanup()), tfpp::Test&)
GIVES((a<tfpp::Test>().skip_cleanup(a<bool>())), tfpp::Test&)
GIVES((a<tfpp::Test>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Test&)
GIVES((a<tfpp::Test>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Test&)
GIVES((a<tfpp::Test>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Test&)
GIVES((a<tfpp::Test>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Test&)
GIVES((a<tfpp::Test>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Test&)
GIVES((a<tfpp::Test>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Test&)
GIVES((a<tfpp::Test>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Test&)
GIVES((a<tfpp::Test>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Test&)
GIVES((a<tfpp::Test>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::Test&)
GIVES((a<tfpp::Test>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Test&)
GIVES((a<tfpp::Test>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Test&)
GIVES((a<tfpp::Test>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Test&)
GIVES((a<tfpp::Test>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Test&)
GIVES((a<tfpp::Test>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Test&)
GIVES((a<tfpp::Test>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Test&)
GIVES((a<tfpp::Test>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::Test&)
GIVES((a<tfpp::Test>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Test&)
GIVES((a<tfpp::Test>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Test&)
GIVES((a<tfpp::Test>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Test&)
GIVES((a<tfpp::Test>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::Test&)
GIVES((a<tfpp::Test>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Test&)
GIVES((a<tfpp::Test>().block(a<const tfpp::Resource&>())), tfpp::Test&)
GIVES((a<tfpp::Test>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Test&)
GIVES((a<tfpp::Test>().erase(a<const tfpp::Name&>())), tfpp::Test&)
GIVES((a<tfpp::Test>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Test&)
GIVES((a<tfpp::Test>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Test&)
GIVES((a<tfpp::Test>().erase_blocks(a<std::string_view>())), tfpp::Test&)
GIVES((a<tfpp::Test>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Test&)
GIVES((a<tfpp::Test>().comment(a<std::string_view>())), tfpp::Test&)
GIVES((a<tfpp::Test>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Test&)
NAME(tfpp::TestFile)
static_assert(std::is_default_constructible_v<tfpp::TestFile>);
static_assert(std::is_copy_constructible_v<tfpp::TestFile>);
static_assert(std::is_move_constructible_v<tfpp::TestFile>);
static_assert(std::is_copy_assignable_v<tfpp::TestFile>);
static_assert(std::is_move_assignable_v<tfpp::TestFile>);
static_assert(std::equality_comparable<tfpp::TestFile>);
VALID(a<std::ostream&>() << a<const tfpp::TestFile&>())
VALID(pass<tfpp::TestFile>({}))
GIVES((a<tfpp::TestFile>().add(a<const tfpp::Run&>())), tfpp::TestFile&)
static_assert(std::is_convertible_v<tfpp::TestFile&, const tfpp::Document&>);
GIVES((a<const tfpp::TestFile&>().blocks()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::TestFile&>().blocks(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::TestFile&>().resources()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::TestFile&>().resources(a<std::string_view>(), a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::TestFile&>().data_sources()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::TestFile&>().data_sources(a<std::string_view>(), a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::TestFile&>().ephemerals()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::TestFile&>().ephemerals(a<std::string_view>(), a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::TestFile&>().variables()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::TestFile&>().variables(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::TestFile&>().outputs()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::TestFile&>().outputs(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::TestFile&>().modules()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::TestFile&>().modules(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::TestFile&>().providers()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::TestFile&>().providers(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::TestFile&>().locals()), std::vector<tfpp::ArgumentView>)
GIVES((a<const tfpp::TestFile&>().local(a<std::string_view>())), tfpp::ValueReader)
GIVES((a<const tfpp::TestFile&>().find(a<std::string_view>())), tfpp::BlockView)
GIVES((a<const tfpp::TestFile&>().find_resource(a<std::string_view>(), a<std::string_view>())), tfpp::BlockView)
GIVES((a<const tfpp::TestFile&>().find_data_source(a<std::string_view>(), a<std::string_view>())), tfpp::BlockView)
GIVES((a<const tfpp::TestFile&>().at(a<std::string_view>())), tfpp::BlockView)
GIVES((a<const tfpp::TestFile&>().comments()), std::vector<std::string>)
VALID(a<const tfpp::TestFile&>().for_each_value(a<Visitor&&>()))
VALID(a<const tfpp::TestFile&>().for_each_expression(a<Visitor&&>()))
GIVES((a<const tfpp::TestFile&>().references()), std::vector<tfpp::BlockReference>)
GIVES((a<const tfpp::TestFile&>().references_to(a<std::string_view>())), std::vector<tfpp::BlockReference>)
GIVES((a<tfpp::TestFile>().edit<tfpp::Resource>(a<std::string_view>(), a<std::function<void(tfpp::Resource&)>&&>())), tfpp::Document&)
GIVES((a<tfpp::TestFile>().for_each<tfpp::Resource>(a<std::string_view>(), a<std::function<void(tfpp::Resource&)>&&>())), std::size_t)
GIVES((a<tfpp::TestFile>().erase(a<std::string_view>())), tfpp::Document&)
GIVES((a<tfpp::TestFile>().erase_if(a<std::function<bool(tfpp::BlockView)>&&>())), std::size_t)
GIVES((a<tfpp::TestFile>().rename(a<std::string_view>(), a<std::string_view>(), a<const tfpp::RenameOptions&>())), tfpp::Document&)
GIVES((a<tfpp::TestFile>().rename(a<std::string_view>(), a<std::string_view>())), tfpp::Document&)
GIVES((a<tfpp::TestFile>().add_or_replace(a<const tfpp::Resource&>())), tfpp::Document&)
GIVES((a<tfpp::TestFile>().add(a<const tfpp::Run&>())), tfpp::Document&)
MEMBER(add, tfpp::TestFile)
GIVES((a<tfpp::TestFile>().comment(a<std::string_view>())), tfpp::Document&)
GIVES((a<tfpp::TestFile>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Document&)
GIVES((a<const tfpp::TestFile&>().kind()), tfpp::FileKind)
GIVES((a<const tfpp::TestFile&>().size()), std::size_t)
GIVES((a<const tfpp::TestFile&>().empty()), bool)
GIVES((a<const tfpp::TestFile&>().save(a<const tfpp::PathText&>())), bool)
GIVES((a<const tfpp::TestFile&>().save(a<const tfpp::PathText&>(), a<const tfpp::SaveOptions&>())), bool)
NAME(tfpp::TestFileBlock)
NAME(tfpp::TestFileResult)
static_assert(std::is_default_constructible_v<tfpp::TestFileResult>);
static_assert(std::is_copy_constructible_v<tfpp::TestFileResult>);
static_assert(std::is_move_constructible_v<tfpp::TestFileResult>);
static_assert(std::is_copy_assignable_v<tfpp::TestFileResult>);
static_assert(std::is_move_assignable_v<tfpp::TestFileResult>);
VALID(a<std::ostream&>() << a<const tfpp::TestFileResult&>())
GIVES((a<tfpp::TestFileResult&>().path), std::string&)
GIVES((a<tfpp::TestFileResult&>().status), tfpp::TestStatus&)
GIVES((a<tfpp::TestFileResult&>().runs), std::vector<tfpp::TestRunResult>&)
VALID(tfpp::TestFileResult{.path = a<decltype(tfpp::TestFileResult::path)>(), .status = a<decltype(tfpp::TestFileResult::status)>(), .runs = a<decltype(tfpp::TestFileResult::runs)>()})
NAME(tfpp::TestOptions)
static_assert(std::is_default_constructible_v<tfpp::TestOptions>);
static_assert(std::is_copy_constructible_v<tfpp::TestOptions>);
static_assert(std::is_move_constructible_v<tfpp::TestOptions>);
static_assert(std::is_copy_assignable_v<tfpp::TestOptions>);
static_assert(std::is_move_assignable_v<tfpp::TestOptions>);
GIVES((a<tfpp::TestOptions&>().variables), tfpp::Object&)
GIVES((a<tfpp::TestOptions&>().variable_files), std::vector<std::filesystem::path>&)
GIVES((a<tfpp::TestOptions&>().filter), std::vector<std::string>&)
GIVES((a<tfpp::TestOptions&>().test_directory), std::filesystem::path&)
GIVES((a<tfpp::TestOptions&>().run), tfpp::RunOptions&)
VALID(tfpp::TestOptions{.variables = a<decltype(tfpp::TestOptions::variables)>(), .variable_files = a<decltype(tfpp::TestOptions::variable_files)>(), .filter = a<decltype(tfpp::TestOptions::filter)>(), .test_directory = a<decltype(tfpp::TestOptions::test_directory)>(), .run = a<decltype(tfpp::TestOptions::run)>()})
NAME(tfpp::TestResult)
static_assert(std::is_default_constructible_v<tfpp::TestResult>);
static_assert(std::is_copy_constructible_v<tfpp::TestResult>);
static_assert(std::is_move_constructible_v<tfpp::TestResult>);
static_assert(std::is_copy_assignable_v<tfpp::TestResult>);
static_assert(std::is_move_assignable_v<tfpp::TestResult>);
VALID(a<std::ostream&>() << a<const tfpp::TestResult&>())
GIVES((a<tfpp::TestResult&>().ok), bool&)
GIVES((a<tfpp::TestResult&>().passed), std::size_t&)
GIVES((a<tfpp::TestResult&>().failed), std::size_t&)
GIVES((a<tfpp::TestResult&>().errored), std::size_t&)
GIVES((a<tfpp::TestResult&>().skipped), std::size_t&)
GIVES((a<tfpp::TestResult&>().files), std::vector<tfpp::TestFileResult>&)
GIVES((a<tfpp::TestResult&>().diagnostics), tfpp::Diagnostics&)
VALID(static_cast<bool>(a<const tfpp::TestResult&>()))
VALID(tfpp::TestResult{.ok = a<decltype(tfpp::TestResult::ok)>(), .passed = a<decltype(tfpp::TestResult::passed)>(), .failed = a<decltype(tfpp::TestResult::failed)>(), .errored = a<decltype(tfpp::TestResult::errored)>(), .skipped = a<decltype(tfpp::TestResult::skipped)>(), .files = a<decltype(tfpp::TestResult::files)>(), .diagnostics = a<decltype(tfpp::TestResult::diagnostics)>()})
NAME(tfpp::TestRunResult)
static_assert(std::is_default_constructible_v<tfpp::TestRunResult>);
static_assert(std::is_copy_constructible_v<tfpp::TestRunResult>);
static_assert(std::is_move_constructible_v<tfpp::TestRunResult>);
static_assert(std::is_copy_assignable_v<tfpp::TestRunResult>);
static_assert(std::is_move_assignable_v<tfpp::TestRunResult>);
VALID(a<std::ostream&>() << a<const tfpp::TestRunResult&>())
GIVES((a<tfpp::TestRunResult&>().name), std::string&)
GIVES((a<tfpp::TestRunResult&>().status), tfpp::TestStatus&)
GIVES((a<tfpp::TestRunResult&>().diagnostics), tfpp::Diagnostics&)
VALID(tfpp::TestRunResult{.name = a<decltype(tfpp::TestRunResult::name)>(), .status = a<decltype(tfpp::TestRunResult::status)>(), .diagnostics = a<decltype(tfpp::TestRunResult::diagnostics)>()})
NAME(tfpp::Type)
static_assert(std::is_copy_constructible_v<tfpp::Type>);
static_assert(std::is_move_constructible_v<tfpp::Type>);
static_assert(std::is_copy_assignable_v<tfpp::Type>);
static_assert(std::is_move_assignable_v<tfpp::Type>);
static_assert(std::equality_comparable<tfpp::Type>);
VALID(a<std::ostream&>() << a<const tfpp::Type&>())
VALID(pass<tfpp::Type>(a<const tfpp::KnownType&>()))
VALID(pass<tfpp::Type>(a<const tfpp::Type&>()))
GIVES((a<const tfpp::Type&>().text()), std::string_view)
GIVES((a<const tfpp::Type&>().hash()), std::size_t)
GIVES((a<const tfpp::Type&>() == a<const tfpp::Type&>()), bool)
NAME(tfpp::ValidateOptions)
static_assert(std::is_default_constructible_v<tfpp::ValidateOptions>);
static_assert(std::is_copy_constructible_v<tfpp::ValidateOptions>);
static_assert(std::is_move_constructible_v<tfpp::ValidateOptions>);
static_assert(std::is_copy_assignable_v<tfpp::ValidateOptions>);
static_assert(std::is_move_assignable_v<tfpp::ValidateOptions>);
GIVES((a<tfpp::ValidateOptions&>().run), tfpp::RunOptions&)
VALID(tfpp::ValidateOptions{.run = a<decltype(tfpp::ValidateOptions::run)>()})
NAME(tfpp::ValidateResult)
static_assert(std::is_default_constructible_v<tfpp::ValidateResult>);
static_assert(std::is_copy_constructible_v<tfpp::ValidateResult>);
static_assert(std::is_move_constructible_v<tfpp::ValidateResult>);
static_assert(std::is_copy_assignable_v<tfpp::ValidateResult>);
static_assert(std::is_move_assignable_v<tfpp::ValidateResult>);
VALID(a<std::ostream&>() << a<const tfpp::ValidateResult&>())
GIVES((a<tfpp::ValidateResult&>().valid), bool&)
GIVES((a<tfpp::ValidateResult&>().diagnostics), tfpp::Diagnostics&)
GIVES((a<tfpp::ValidateResult&>().json), boost::json::value&)
VALID(static_cast<bool>(a<const tfpp::ValidateResult&>()))
VALID(tfpp::ValidateResult{.valid = a<decltype(tfpp::ValidateResult::valid)>(), .diagnostics = a<decltype(tfpp::ValidateResult::diagnostics)>(), .json = a<decltype(tfpp::ValidateResult::json)>()})
NAME(tfpp::Value)
static_assert(std::is_copy_constructible_v<tfpp::Value>);
static_assert(std::is_move_constructible_v<tfpp::Value>);
static_assert(std::is_copy_assignable_v<tfpp::Value>);
static_assert(std::is_move_assignable_v<tfpp::Value>);
static_assert(std::equality_comparable<tfpp::Value>);
VALID(a<std::ostream&>() << a<const tfpp::Value&>())
VALID(pass<tfpp::Value>(a<const int&>()))
VALID(pass<tfpp::Value>(a<std::initializer_list<tfpp::MemberView>>()))
GIVES((a<const tfpp::Value&>().kind()), tfpp::ValueKind)
GIVES((a<const tfpp::Value&>().holds_expression()), bool)
GIVES((a<const tfpp::Value&>().text()), std::string_view)
GIVES((a<const tfpp::Value&>().size()), std::size_t)
NAME(tfpp::ValuePosition)
static_assert(std::is_default_constructible_v<tfpp::ValuePosition>);
static_assert(std::is_copy_constructible_v<tfpp::ValuePosition>);
static_assert(std::is_move_constructible_v<tfpp::ValuePosition>);
static_assert(std::is_copy_assignable_v<tfpp::ValuePosition>);
static_assert(std::is_move_assignable_v<tfpp::ValuePosition>);
GIVES((a<tfpp::ValuePosition&>().block), tfpp::BlockView&)
GIVES((a<tfpp::ValuePosition&>().path), std::string_view&)
GIVES((a<tfpp::ValuePosition&>().value), tfpp::ValueReader&)
GIVES((a<tfpp::ValuePosition&>().is_key), bool&)
GIVES((a<tfpp::ValuePosition&>().local_names), std::span<const std::string_view>&)
GIVES((a<tfpp::ValuePosition&>().nested), std::span<const tfpp::BlockView>&)
VALID(tfpp::ValuePosition{.block = a<decltype(tfpp::ValuePosition::block)>(), .path = a<decltype(tfpp::ValuePosition::path)>(), .value = a<decltype(tfpp::ValuePosition::value)>(), .is_key = a<decltype(tfpp::ValuePosition::is_key)>(), .local_names = a<decltype(tfpp::ValuePosition::local_names)>(), .nested = a<decltype(tfpp::ValuePosition::nested)>()})
NAME(tfpp::ValueReader)
static_assert(std::is_default_constructible_v<tfpp::ValueReader>);
static_assert(std::is_copy_constructible_v<tfpp::ValueReader>);
static_assert(std::is_move_constructible_v<tfpp::ValueReader>);
static_assert(std::is_copy_assignable_v<tfpp::ValueReader>);
static_assert(std::is_move_assignable_v<tfpp::ValueReader>);
VALID(a<std::ostream&>() << a<const tfpp::ValueReader&>())
VALID(pass<tfpp::ValueReader>({}))
GIVES((a<const tfpp::ValueReader&>().exists()), bool)
VALID(static_cast<bool>(a<const tfpp::ValueReader&>()))
GIVES((a<const tfpp::ValueReader&>().kind()), tfpp::ValueKind)
GIVES((a<const tfpp::ValueReader&>().is_null()), bool)
GIVES((a<const tfpp::ValueReader&>().is_string()), bool)
GIVES((a<const tfpp::ValueReader&>().is_expr()), bool)
GIVES((a<const tfpp::ValueReader&>().is_list()), bool)
GIVES((a<const tfpp::ValueReader&>().is_object()), bool)
GIVES((a<const tfpp::ValueReader&>().as_string()), std::string)
GIVES((a<const tfpp::ValueReader&>().as_bool()), bool)
GIVES((a<const tfpp::ValueReader&>().as_number_text()), std::string_view)
GIVES((a<const tfpp::ValueReader&>().as_int()), std::int64_t)
GIVES((a<const tfpp::ValueReader&>().as_double()), double)
GIVES((a<const tfpp::ValueReader&>().as_expr()), tfpp::Expr)
GIVES((a<const tfpp::ValueReader&>().as_type()), tfpp::Type)
GIVES((a<const tfpp::ValueReader&>().as<int>()), int)
GIVES((a<const tfpp::ValueReader&>().try_as<int>()), std::optional<int>)
GIVES((a<const tfpp::ValueReader&>().value_or(a<int>())), int)
GIVES((a<const tfpp::ValueReader&>().value_or(a<const char*>())), std::string)
GIVES((a<const tfpp::ValueReader&>().size()), std::size_t)
GIVES((a<const tfpp::ValueReader&>().empty()), bool)
GIVES((a<const tfpp::ValueReader&>().begin()), tfpp::ValueReader::Iterator)
GIVES((a<const tfpp::ValueReader&>().end()), tfpp::ValueReader::Iterator)
GIVES((a<const tfpp::ValueReader&>().members()), std::vector<tfpp::ObjectMember>)
GIVES((a<const tfpp::ValueReader&>()[a<std::size_t>()]), tfpp::ValueReader)
GIVES((a<const tfpp::ValueReader&>()[a<std::string_view>()]), tfpp::ValueReader)
GIVES((a<const tfpp::ValueReader&>()[a<const char*>()]), tfpp::ValueReader)
GIVES((a<const tfpp::ValueReader&>()[a<int>()]), tfpp::ValueReader)
GIVES((a<const tfpp::ValueReader&>().to_value()), tfpp::Value)
GIVES((a<const tfpp::ValueReader&>().json()), std::string)
GIVES((a<const tfpp::ValueReader&>().json(a<tfpp::Layout>())), std::string)
VALID(a<const tfpp::ValueReader&>().fail(a<std::initializer_list<std::string_view>>()))
MEMBER(Iterator, tfpp::ValueReader)
static_assert(std::is_default_constructible_v<tfpp::ValueReader::Iterator>);
static_assert(std::is_copy_constructible_v<tfpp::ValueReader::Iterator>);
static_assert(std::is_move_constructible_v<tfpp::ValueReader::Iterator>);
static_assert(std::is_copy_assignable_v<tfpp::ValueReader::Iterator>);
static_assert(std::is_move_assignable_v<tfpp::ValueReader::Iterator>);
static_assert(std::equality_comparable<tfpp::ValueReader::Iterator>);
MEMBER(value_type, tfpp::ValueReader::Iterator)
MEMBER(difference_type, tfpp::ValueReader::Iterator)
MEMBER(reference, tfpp::ValueReader::Iterator)
MEMBER(pointer, tfpp::ValueReader::Iterator)
MEMBER(iterator_category, tfpp::ValueReader::Iterator)
VALID(pass<tfpp::ValueReader::Iterator>({}))
GIVES((*a<const tfpp::ValueReader::Iterator&>()), tfpp::ValueReader)
GIVES((++a<tfpp::ValueReader::Iterator>()), tfpp::ValueReader::Iterator&)
GIVES((a<tfpp::ValueReader::Iterator>()++), tfpp::ValueReader::Iterator)
GIVES((a<const tfpp::ValueReader::Iterator&>() == a<const tfpp::ValueReader::Iterator&>()), bool)
NAME(tfpp::ValueSink)
VALID(a<tfpp::ValueSink>().null())
VALID(a<tfpp::ValueSink>().boolean(a<bool>()))
VALID(a<tfpp::ValueSink>().number(a<std::string_view>()))
VALID(a<tfpp::ValueSink>().text(a<std::string_view>(), a<bool>()))
VALID(a<tfpp::ValueSink>().expression(a<tfpp::ExprView>()))
VALID(a<tfpp::ValueSink>().begin_list())
VALID(a<tfpp::ValueSink>().end_list())
VALID(a<tfpp::ValueSink>().begin_object())
VALID(a<tfpp::ValueSink>().key(a<std::string_view>(), a<bool>()))
MEMBER(key, tfpp::ValueSink)
VALID(a<tfpp::ValueSink>().key(a<tfpp::ExprView>()))
VALID(a<tfpp::ValueSink>().end_object())
GIVES((a<tfpp::ValueSink>().stored_node(a<const char*>())), bool)
VALID(a<tfpp::ValueSink>().key(a<std::string_view>()))
VALID(a<tfpp::ValueSink>().key(a<const char*>()))
VALID(a<tfpp::ValueSink>().value(a<const tfpp::ValueView&>()))
NAME(tfpp::Variable)
static_assert(std::is_copy_constructible_v<tfpp::Variable>);
static_assert(std::is_move_constructible_v<tfpp::Variable>);
static_assert(std::is_copy_assignable_v<tfpp::Variable>);
static_assert(std::is_move_assignable_v<tfpp::Variable>);
static_assert(std::equality_comparable<tfpp::Variable>);
VALID(a<std::ostream&>() << a<const tfpp::Variable&>())
VALID(tfpp::Variable(a<std::string_view>()))
VALID(tfpp::Variable(a<std::string_view>(), a<const std::source_location&>()))
GIVES((a<tfpp::Variable>().type(a<const tfpp::Type&>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().default_(a<const tfpp::LiteralView&>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().default_value(a<const tfpp::LiteralView&>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().description(a<std::string_view>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().sensitive()), tfpp::Variable&)
GIVES((a<tfpp::Variable>().sensitive(a<bool>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().nullable(a<bool>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().ephemeral()), tfpp::Variable&)
GIVES((a<tfpp::Variable>().ephemeral(a<bool>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().deprecated(a<std::string_view>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().const_()), tfpp::Variable&)
GIVES((a<tfpp::Variable>().const_(a<bool>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().validation(a<const tfpp::ValueView&>(), a<const tfpp::ValueView&>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().validation(a<const tfpp::ValueView&>(), a<const tfpp::ValueView&>(), a<const std::source_location&>())), tfpp::Variable&)
GIVES((a<const tfpp::Variable&>().ref()), tfpp::Expr)
GIVES((a<const tfpp::Variable&>().attr(a<std::string_view>())), tfpp::Expr)
GIVES((a<const tfpp::Variable&>()[a<const tfpp::ValueView&>()]), tfpp::Expr)
GIVES((a<tfpp::Variable>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().block(a<const tfpp::Resource&>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().erase(a<const tfpp::Name&>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().erase_blocks(a<std::string_view>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().comment(a<std::string_view>())), tfpp::Variable&)
GIVES((a<tfpp::Variable>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Variable&)
NAME(tfpp::VariableValues)
static_assert(std::is_default_constructible_v<tfpp::VariableValues>);
static_assert(std::is_copy_constructible_v<tfpp::VariableValues>);
static_assert(std::is_move_constructible_v<tfpp::VariableValues>);
static_assert(std::is_copy_assignable_v<tfpp::VariableValues>);
static_assert(std::is_move_assignable_v<tfpp::VariableValues>);
static_assert(std::equality_comparable<tfpp::VariableValues>);
VALID(a<std::ostream&>() << a<const tfpp::VariableValues&>())
VALID(pass<tfpp::VariableValues>({}))
VALID(pass<tfpp::VariableValues>(a<std::initializer_list<tfpp::LiteralMember>>()))
VALID(tfpp::VariableValues(a<tfpp::Document>()))
GIVES((tfpp::VariableValues::from(a<const tfpp::LiteralView&>())), tfpp::VariableValues)
GIVES((a<tfpp::VariableValues>().set(a<const tfpp::Name&>(), a<const tfpp::LiteralView&>())), tfpp::VariableValues&)
GIVES((a<tfpp::VariableValues>().erase(a<const tfpp::Name&>())), tfpp::VariableValues&)
GIVES((a<tfpp::VariableValues>().comment(a<std::string_view>())), tfpp::VariableValues&)
GIVES((a<const tfpp::VariableValues&>().get(a<std::string_view>())), tfpp::ValueReader)
GIVES((a<const tfpp::VariableValues&>().values()), std::vector<tfpp::ArgumentView>)
static_assert(std::is_convertible_v<tfpp::VariableValues&, const tfpp::Document&>);
GIVES((a<const tfpp::VariableValues&>().blocks()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::VariableValues&>().blocks(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::VariableValues&>().resources()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::VariableValues&>().resources(a<std::string_view>(), a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::VariableValues&>().data_sources()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::VariableValues&>().data_sources(a<std::string_view>(), a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::VariableValues&>().ephemerals()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::VariableValues&>().ephemerals(a<std::string_view>(), a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::VariableValues&>().variables()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::VariableValues&>().variables(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::VariableValues&>().outputs()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::VariableValues&>().outputs(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::VariableValues&>().modules()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::VariableValues&>().modules(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::VariableValues&>().providers()), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::VariableValues&>().providers(a<std::string_view>())), std::vector<tfpp::BlockView>)
GIVES((a<const tfpp::VariableValues&>().locals()), std::vector<tfpp::ArgumentView>)
GIVES((a<const tfpp::VariableValues&>().local(a<std::string_view>())), tfpp::ValueReader)
GIVES((a<const tfpp::VariableValues&>().find(a<std::string_view>())), tfpp::BlockView)
GIVES((a<const tfpp::VariableValues&>().find_resource(a<std::string_view>(), a<std::string_view>())), tfpp::BlockView)
GIVES((a<const tfpp::VariableValues&>().find_data_source(a<std::string_view>(), a<std::string_view>())), tfpp::BlockView)
GIVES((a<const tfpp::VariableValues&>().at(a<std::string_view>())), tfpp::BlockView)
GIVES((a<const tfpp::VariableValues&>().comments()), std::vector<std::string>)
VALID(a<const tfpp::VariableValues&>().for_each_value(a<Visitor&&>()))
VALID(a<const tfpp::VariableValues&>().for_each_expression(a<Visitor&&>()))
GIVES((a<const tfpp::VariableValues&>().references()), std::vector<tfpp::BlockReference>)
GIVES((a<const tfpp::VariableValues&>().references_to(a<std::string_view>())), std::vector<tfpp::BlockReference>)
GIVES((a<tfpp::VariableValues>().edit<tfpp::Resource>(a<std::string_view>(), a<std::function<void(tfpp::Resource&)>&&>())), tfpp::Document&)
GIVES((a<tfpp::VariableValues>().for_each<tfpp::Resource>(a<std::string_view>(), a<std::function<void(tfpp::Resource&)>&&>())), std::size_t)
GIVES((a<tfpp::VariableValues>().erase(a<std::string_view>())), tfpp::Document&)
GIVES((a<tfpp::VariableValues>().erase_if(a<std::function<bool(tfpp::BlockView)>&&>())), std::size_t)
GIVES((a<tfpp::VariableValues>().rename(a<std::string_view>(), a<std::string_view>(), a<const tfpp::RenameOptions&>())), tfpp::Document&)
GIVES((a<tfpp::VariableValues>().rename(a<std::string_view>(), a<std::string_view>())), tfpp::Document&)
GIVES((a<tfpp::VariableValues>().add_or_replace(a<const tfpp::Resource&>())), tfpp::Document&)
MEMBER(add, tfpp::VariableValues)
GIVES((a<tfpp::VariableValues>().comment(a<std::string_view>())), tfpp::Document&)
GIVES((a<tfpp::VariableValues>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Document&)
GIVES((a<const tfpp::VariableValues&>().kind()), tfpp::FileKind)
GIVES((a<const tfpp::VariableValues&>().size()), std::size_t)
GIVES((a<const tfpp::VariableValues&>().empty()), bool)
GIVES((a<const tfpp::VariableValues&>().save(a<const tfpp::PathText&>())), bool)
GIVES((a<const tfpp::VariableValues&>().save(a<const tfpp::PathText&>(), a<const tfpp::SaveOptions&>())), bool)
NAME(tfpp::Variables)
static_assert(std::is_default_constructible_v<tfpp::Variables>);
static_assert(std::is_copy_constructible_v<tfpp::Variables>);
static_assert(std::is_move_constructible_v<tfpp::Variables>);
static_assert(std::is_copy_assignable_v<tfpp::Variables>);
static_assert(std::is_move_assignable_v<tfpp::Variables>);
static_assert(std::equality_comparable<tfpp::Variables>);
VALID(a<std::ostream&>() << a<const tfpp::Variables&>())
VALID(pass<tfpp::Variables>({}))
VALID(pass<tfpp::Variables>({a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>()}))
GIVES((a<tfpp::Variables>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().block(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().block(a<const tfpp::Name&>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::function<void(tfpp::Body&)>&>(), a<const std::source_location&>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().block(a<const tfpp::Name&>(), a<std::initializer_list<std::string_view>>(), a<const std::vector<tfpp::Body>&>(), a<const std::source_location&>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().block(a<const tfpp::Resource&>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().erase(a<const tfpp::Name&>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().erase_blocks(a<std::string_view>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().comment(a<std::string_view>())), tfpp::Variables&)
GIVES((a<tfpp::Variables>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Variables&)
NAME(tfpp::Verification)
static_assert(std::is_copy_constructible_v<tfpp::Verification>);
static_assert(std::is_move_constructible_v<tfpp::Verification>);
static_assert(std::is_copy_assignable_v<tfpp::Verification>);
static_assert(std::is_move_assignable_v<tfpp::Verification>);
VALID(a<std::ostream&>() << a<const tfpp::Verification&>())
VALID(pass<tfpp::Verification>({a<tfpp::Diagnostics>(), a<tfpp::Difference>()}))
VALID(static_cast<bool>(a<const tfpp::Verification&>()))
GIVES((a<const tfpp::Verification&>().diagnostics()), const tfpp::Diagnostics&)
GIVES((a<tfpp::Verification>().diagnostics()), tfpp::Diagnostics)
GIVES((a<const tfpp::Verification&>().differences()), const tfpp::Difference&)
GIVES((a<tfpp::Verification>().differences()), tfpp::Difference)
GIVES((a<const tfpp::Verification&>().text()), std::string)
GIVES((a<std::ostream&>() << a<const tfpp::Verification&>()), std::ostream&)
NAME(tfpp::Where)
NAME(tfpp::WithCountAndForEach)
NAME(tfpp::WithDependsOn)
NAME(tfpp::WithOverrideDuring)
NAME(tfpp::WithOverrides)
NAME(tfpp::WithPreconditions)
NAME(tfpp::WithProvider)
NAME(tfpp::WorkingDirectory)
static_assert(std::is_copy_constructible_v<tfpp::WorkingDirectory>);
static_assert(std::is_move_constructible_v<tfpp::WorkingDirectory>);
static_assert(std::is_copy_assignable_v<tfpp::WorkingDirectory>);
static_assert(std::is_move_assignable_v<tfpp::WorkingDirectory>);
VALID(pass<tfpp::WorkingDirectory>({a<tfpp::TerraformProgram>(), a<const std::filesystem::path&>()}))
GIVES((a<const tfpp::WorkingDirectory&>().program()), const tfpp::TerraformProgram&)
GIVES((a<const tfpp::WorkingDirectory&>().path()), const std::filesystem::path&)
GIVES((a<tfpp::WorkingDirectory>().save(a<const std::string&>(), a<const tfpp::Document&>())), bool)
GIVES((a<tfpp::WorkingDirectory>().save(a<const std::string&>(), a<const tfpp::Document&>(), a<const tfpp::SaveOptions&>())), bool)
VALID(a<tfpp::WorkingDirectory>().track(a<const std::string&>(), a<tfpp::Document>()))
GIVES((a<const tfpp::WorkingDirectory&>().init()), tfpp::InitResult)
GIVES((a<const tfpp::WorkingDirectory&>().init(a<const tfpp::InitOptions&>())), tfpp::InitResult)
GIVES((a<const tfpp::WorkingDirectory&>().validate()), tfpp::ValidateResult)
GIVES((a<const tfpp::WorkingDirectory&>().validate(a<const tfpp::ValidateOptions&>())), tfpp::ValidateResult)
GIVES((a<const tfpp::WorkingDirectory&>().schemas()), tfpp::Schemas)
GIVES((a<const tfpp::WorkingDirectory&>().schemas(a<const tfpp::RunOptions&>())), tfpp::Schemas)
GIVES((a<const tfpp::WorkingDirectory&>().plan()), tfpp::Plan)
GIVES((a<const tfpp::WorkingDirectory&>().plan(a<const tfpp::PlanOptions&>())), tfpp::Plan)
GIVES((a<const tfpp::WorkingDirectory&>().show_plan(a<const std::filesystem::path&>())), tfpp::Plan)
GIVES((a<const tfpp::WorkingDirectory&>().show_plan(a<const std::filesystem::path&>(), a<const tfpp::RunOptions&>())), tfpp::Plan)
GIVES((a<const tfpp::WorkingDirectory&>().apply()), tfpp::ApplyResult)
GIVES((a<const tfpp::WorkingDirectory&>().apply(a<const tfpp::ApplyOptions&>())), tfpp::ApplyResult)
GIVES((a<const tfpp::WorkingDirectory&>().destroy()), tfpp::ApplyResult)
GIVES((a<const tfpp::WorkingDirectory&>().destroy(a<tfpp::ApplyOptions>())), tfpp::ApplyResult)
GIVES((a<const tfpp::WorkingDirectory&>().output()), tfpp::OutputValues)
GIVES((a<const tfpp::WorkingDirectory&>().output(a<const tfpp::RunOptions&>())), tfpp::OutputValues)
GIVES((a<const tfpp::WorkingDirectory&>().show()), tfpp::State)
GIVES((a<const tfpp::WorkingDirectory&>().show(a<const tfpp::RunOptions&>())), tfpp::State)
GIVES((a<const tfpp::WorkingDirectory&>().test()), tfpp::TestResult)
GIVES((a<const tfpp::WorkingDirectory&>().test(a<const tfpp::TestOptions&>())), tfpp::TestResult)
GIVES((a<const tfpp::WorkingDirectory&>().fmt()), tfpp::FormatResult)
GIVES((a<const tfpp::WorkingDirectory&>().fmt(a<const tfpp::FormatOptions&>())), tfpp::FormatResult)
NAME(tfpp::WriteOptions)
static_assert(std::is_default_constructible_v<tfpp::WriteOptions>);
static_assert(std::is_copy_constructible_v<tfpp::WriteOptions>);
static_assert(std::is_move_constructible_v<tfpp::WriteOptions>);
static_assert(std::is_copy_assignable_v<tfpp::WriteOptions>);
static_assert(std::is_move_assignable_v<tfpp::WriteOptions>);
GIVES((a<tfpp::WriteOptions&>().layout), tfpp::Layout&)
GIVES((a<tfpp::WriteOptions&>().order), tfpp::Order&)
GIVES((a<tfpp::WriteOptions&>().target), std::optional<tfpp::Target>&)
GIVES((a<tfpp::WriteOptions&>().override_file), bool&)
GIVES((a<tfpp::WriteOptions&>().schemas), tfpp::SchemasOption&)
GIVES((a<tfpp::WriteOptions&>().form), tfpp::Form&)
VALID(tfpp::WriteOptions{.layout = a<decltype(tfpp::WriteOptions::layout)>(), .order = a<decltype(tfpp::WriteOptions::order)>(), .target = a<decltype(tfpp::WriteOptions::target)>(), .override_file = a<decltype(tfpp::WriteOptions::override_file)>(), .schemas = a<decltype(tfpp::WriteOptions::schemas)>(), .form = a<decltype(tfpp::WriteOptions::form)>()})
NAME(tfpp::built_in::Data)
static_assert(std::is_copy_constructible_v<tfpp::built_in::Data>);
static_assert(std::is_move_constructible_v<tfpp::built_in::Data>);
static_assert(std::is_copy_assignable_v<tfpp::built_in::Data>);
static_assert(std::is_move_assignable_v<tfpp::built_in::Data>);
static_assert(std::equality_comparable<tfpp::built_in::Data>);
VALID(a<std::ostream&>() << a<const tfpp::built_in::Data&>())
MEMBER(Base, tfpp::built_in::Data)
MEMBER(Store, tfpp::built_in::Data)
VALID(tfpp::built_in::Data(a<std::string_view>()))
VALID(tfpp::built_in::Data(a<std::string_view>(), a<tfpp::typed::Location>()))
VALID(pass<tfpp::built_in::Data>({a<tfpp::typed::Blank>(), a<std::string_view>()}))
MEMBER(id, tfpp::built_in::Data)
GIVES((a<tfpp::built_in::Data>().input(a<tfpp::Expr>())), tfpp::built_in::Data&)
MEMBER(output, tfpp::built_in::Data)
GIVES((a<tfpp::built_in::Data>().store(a<Visitor>())), tfpp::built_in::Data&)
GIVES((a<tfpp::built_in::Data>().triggers_replace(a<tfpp::Expr>())), tfpp::built_in::Data&)
VALID(a<const tfpp::built_in::Data&>().id())
VALID(a<const tfpp::built_in::Data&>().input())
VALID(a<const tfpp::built_in::Data&>().output())
VALID(a<const tfpp::built_in::Data&>().store())
VALID(a<const tfpp::built_in::Data&>().triggers_replace())
VALID(a<const tfpp::built_in::Data&>().attr(a<std::string_view>()))
VALID(a<const tfpp::built_in::Data&>()[a<const int&>()])
VALID(a<const tfpp::built_in::Data&>().splat())
MEMBER(splat, tfpp::built_in::Data)
NAME(tfpp::built_in::Provider)
static_assert(std::is_default_constructible_v<tfpp::built_in::Provider>);
static_assert(std::is_copy_constructible_v<tfpp::built_in::Provider>);
static_assert(std::is_move_constructible_v<tfpp::built_in::Provider>);
static_assert(std::is_copy_assignable_v<tfpp::built_in::Provider>);
static_assert(std::is_move_assignable_v<tfpp::built_in::Provider>);
static_assert(std::equality_comparable<tfpp::built_in::Provider>);
VALID(a<std::ostream&>() << a<const tfpp::built_in::Provider&>())
MEMBER(Base, tfpp::built_in::Provider)
VALID(tfpp::built_in::Provider())
VALID(tfpp::built_in::Provider(a<tfpp::typed::Location>()))
VALID(pass<tfpp::built_in::Provider>({a<tfpp::typed::Blank>(), a<std::string_view>()}))
GIVES((a<tfpp::built_in::Provider>().alias(a<std::string_view>())), tfpp::built_in::Provider&)
GIVES((a<tfpp::built_in::Provider>().for_each(a<const tfpp::ValueView&>())), tfpp::built_in::Provider&)
GIVES((a<tfpp::built_in::Provider>().for_each(a<const tfpp::ValueView&>(), a<tfpp::typed::Location>())), tfpp::built_in::Provider&)
GIVES((a<tfpp::built_in::Provider>().untyped()), tfpp::Provider&)
GIVES((a<const tfpp::built_in::Provider&>().untyped()), const tfpp::Provider&)
GIVES((a<tfpp::built_in::Provider>().comment(a<std::string_view>())), tfpp::built_in::Provider&)
GIVES((a<tfpp::built_in::Provider>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::built_in::Provider&)
GIVES((a<tfpp::built_in::Provider>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<tfpp::typed::Location>())), tfpp::built_in::Provider&)
GIVES((a<tfpp::built_in::Provider>().erase(a<const tfpp::Name&>())), tfpp::built_in::Provider&)
GIVES((a<tfpp::built_in::Provider>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::built_in::Provider&)
GIVES((a<tfpp::built_in::Provider>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<tfpp::typed::Location>())), tfpp::built_in::Provider&)
GIVES((a<tfpp::built_in::Provider>().dynamic(a<const tfpp::Dynamic&>())), tfpp::built_in::Provider&)
VALID(a<tfpp::built_in::Provider>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>()))
VALID(a<tfpp::built_in::Provider>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>()))
VALID(a<tfpp::built_in::Provider>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>()))
VALID(a<tfpp::built_in::Provider>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>()))
VALID(a<tfpp::built_in::Provider>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>()))
VALID(a<tfpp::built_in::Provider>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>()))
MEMBER(block, tfpp::built_in::Provider)
VALID(a<tfpp::built_in::Provider>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>()))
VALID(a<tfpp::built_in::Provider>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>()))
VALID(a<tfpp::built_in::Provider>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>()))
VALID(a<tfpp::built_in::Provider>().dynamic(a<const tfpp::Dynamic&>()))
VALID(a<tfpp::built_in::Provider>().erase(a<const tfpp::Name&>()))
VALID(a<tfpp::built_in::Provider>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>()))
VALID(a<tfpp::built_in::Provider>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>()))
VALID(a<tfpp::built_in::Provider>().erase_blocks(a<std::string_view>()))
VALID(a<tfpp::built_in::Provider>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>()))
VALID(a<tfpp::built_in::Provider>().comment(a<std::string_view>()))
VALID(a<tfpp::built_in::Provider>().comment_value(a<const tfpp::LiteralView&>()))
GIVES((tfpp::built_in::remote_state(a<std::string_view>(), a<const tfpp::built_in::backend::S3&>())), tfpp::built_in::data::RemoteState)
GIVES((tfpp::built_in::remote_state(a<std::string_view>(), a<const tfpp::built_in::backend::S3&>(), a<std::source_location>())), tfpp::built_in::data::RemoteState)
NAME(tfpp::built_in::backend::Azurerm)
static_assert(std::is_default_constructible_v<tfpp::built_in::backend::Azurerm>);
static_assert(std::is_copy_constructible_v<tfpp::built_in::backend::Azurerm>);
static_assert(std::is_move_constructible_v<tfpp::built_in::backend::Azurerm>);
static_assert(std::is_copy_assignable_v<tfpp::built_in::backend::Azurerm>);
static_assert(std::is_move_assignable_v<tfpp::built_in::backend::Azurerm>);
static_assert(std::equality_comparable<tfpp::built_in::backend::Azurerm>);
VALID(a<std::ostream&>() << a<const tfpp::built_in::backend::Azurerm&>())
GIVES((a<tfpp::built_in::backend::Azurerm>().access_key(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().ado_pipeline_service_connection_id(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().client_certificate(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().client_certificate_password(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().client_certificate_path(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().client_id(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().client_id_file_path(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().client_secret(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().client_secret_file_path(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().container_name(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().endpoint(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().environment(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().key(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().lookup_blob_endpoint(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().metadata_host(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().msi_endpoint(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().oidc_request_token(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().oidc_request_url(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().oidc_token(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().oidc_token_file_path(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().resource_group_name(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().sas_token(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().snapshot(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().storage_account_name(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().subscription_id(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().tenant_id(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().use_aks_workload_identity(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().use_azuread_auth(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().use_cli(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().use_msi(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().use_oidc(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().untyped()), tfpp::Body&)
GIVES((a<const tfpp::built_in::backend::Azurerm&>().untyped()), const tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Azurerm>().comment(a<std::string_view>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().erase(a<const tfpp::Name&>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Azurerm>().dynamic(a<const tfpp::Dynamic&>())), tfpp::built_in::backend::Azurerm&)
static_assert(std::is_convertible_v<tfpp::built_in::backend::Azurerm&, const tfpp::Body&>);
GIVES((a<tfpp::built_in::backend::Azurerm>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Azurerm>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Azurerm>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Azurerm>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Azurerm>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Azurerm>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Body&)
MEMBER(block, tfpp::built_in::backend::Azurerm)
GIVES((a<tfpp::built_in::backend::Azurerm>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Azurerm>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Azurerm>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Azurerm>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Azurerm>().erase(a<const tfpp::Name&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Azurerm>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Azurerm>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Azurerm>().erase_blocks(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Azurerm>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Azurerm>().comment(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Azurerm>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Body&)
NAME(tfpp::built_in::backend::Consul)
static_assert(std::is_default_constructible_v<tfpp::built_in::backend::Consul>);
static_assert(std::is_copy_constructible_v<tfpp::built_in::backend::Consul>);
static_assert(std::is_move_constructible_v<tfpp::built_in::backend::Consul>);
static_assert(std::is_copy_assignable_v<tfpp::built_in::backend::Consul>);
static_assert(std::is_move_assignable_v<tfpp::built_in::backend::Consul>);
static_assert(std::equality_comparable<tfpp::built_in::backend::Consul>);
VALID(a<std::ostream&>() << a<const tfpp::built_in::backend::Consul&>())
GIVES((a<tfpp::built_in::backend::Consul>().access_token(a<tfpp::Expr>())), tfpp::built_in::backend::Consul&)
GIVES((a<tfpp::built_in::backend::Consul>().address(a<tfpp::Expr>())), tfpp::built_in::backend::Consul&)
GIVES((a<tfpp::built_in::backend::Consul>().ca_file(a<tfpp::Expr>())), tfpp::built_in::backend::Consul&)
GIVES((a<tfpp::built_in::backend::Consul>().cert_file(a<tfpp::Expr>())), tfpp::built_in::backend::Consul&)
GIVES((a<tfpp::built_in::backend::Consul>().datacenter(a<tfpp::Expr>())), tfpp::built_in::backend::Consul&)
GIVES((a<tfpp::built_in::backend::Consul>().gzip(a<tfpp::Expr>())), tfpp::built_in::backend::Consul&)
GIVES((a<tfpp::built_in::backend::Consul>().http_auth(a<tfpp::Expr>())), tfpp::built_in::backend::Consul&)
GIVES((a<tfpp::built_in::backend::Consul>().key_file(a<tfpp::Expr>())), tfpp::built_in::backend::Consul&)
GIVES((a<tfpp::built_in::backend::Consul>().lock(a<tfpp::Expr>())), tfpp::built_in::backend::Consul&)
GIVES((a<tfpp::built_in::backend::Consul>().path(a<tfpp::Expr>())), tfpp::built_in::backend::Consul&)
GIVES((a<tfpp::built_in::backend::Consul>().scheme(a<tfpp::Expr>())), tfpp::built_in::backend::Consul&)
GIVES((a<tfpp::built_in::backend::Consul>().untyped()), tfpp::Body&)
GIVES((a<const tfpp::built_in::backend::Consul&>().untyped()), const tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Consul>().comment(a<std::string_view>())), tfpp::built_in::backend::Consul&)
GIVES((a<tfpp::built_in::backend::Consul>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::built_in::backend::Consul&)
GIVES((a<tfpp::built_in::backend::Consul>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::Consul&)
GIVES((a<tfpp::built_in::backend::Consul>().erase(a<const tfpp::Name&>())), tfpp::built_in::backend::Consul&)
GIVES((a<tfpp::built_in::backend::Consul>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::built_in::backend::Consul&)
GIVES((a<tfpp::built_in::backend::Consul>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::Consul&)
GIVES((a<tfpp::built_in::backend::Consul>().dynamic(a<const tfpp::Dynamic&>())), tfpp::built_in::backend::Consul&)
static_assert(std::is_convertible_v<tfpp::built_in::backend::Consul&, const tfpp::Body&>);
GIVES((a<tfpp::built_in::backend::Consul>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Consul>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Consul>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Consul>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Consul>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Consul>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Body&)
MEMBER(block, tfpp::built_in::backend::Consul)
GIVES((a<tfpp::built_in::backend::Consul>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Consul>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Consul>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Consul>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Consul>().erase(a<const tfpp::Name&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Consul>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Consul>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Consul>().erase_blocks(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Consul>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Consul>().comment(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Consul>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Body&)
NAME(tfpp::built_in::backend::Cos)
static_assert(std::is_default_constructible_v<tfpp::built_in::backend::Cos>);
static_assert(std::is_copy_constructible_v<tfpp::built_in::backend::Cos>);
static_assert(std::is_move_constructible_v<tfpp::built_in::backend::Cos>);
static_assert(std::is_copy_assignable_v<tfpp::built_in::backend::Cos>);
static_assert(std::is_move_assignable_v<tfpp::built_in::backend::Cos>);
static_assert(std::equality_comparable<tfpp::built_in::backend::Cos>);
VALID(a<std::ostream&>() << a<const tfpp::built_in::backend::Cos&>())
MEMBER(AssumeRole, tfpp::built_in::backend::Cos)
GIVES((a<tfpp::built_in::backend::Cos>().accelerate(a<tfpp::Expr>())), tfpp::built_in::backend::Cos&)
GIVES((a<tfpp::built_in::backend::Cos>().acl(a<tfpp::Expr>())), tfpp::built_in::backend::Cos&)
GIVES((a<tfpp::built_in::backend::Cos>().assume_role(a<tfpp::Expr>())), tfpp::built_in::backend::Cos&)
GIVES((a<tfpp::built_in::backend::Cos>().bucket(a<tfpp::Expr>())), tfpp::built_in::backend::Cos&)
GIVES((a<tfpp::built_in::backend::Cos>().cam_role_name(a<tfpp::Expr>())), tfpp::built_in::backend::Cos&)
GIVES((a<tfpp::built_in::backend::Cos>().domain(a<tfpp::Expr>())), tfpp::built_in::backend::Cos&)
GIVES((a<tfpp::built_in::backend::Cos>().encrypt(a<tfpp::Expr>())), tfpp::built_in::backend::Cos&)
GIVES((a<tfpp::built_in::backend::Cos>().endpoint(a<tfpp::Expr>())), tfpp::built_in::backend::Cos&)
GIVES((a<tfpp::built_in::backend::Cos>().key(a<tfpp::Expr>())), tfpp::built_in::backend::Cos&)
GIVES((a<tfpp::built_in::backend::Cos>().prefix(a<tfpp::Expr>())), tfpp::built_in::backend::Cos&)
GIVES((a<tfpp::built_in::backend::Cos>().profile(a<tfpp::Expr>())), tfpp::built_in::backend::Cos&)
GIVES((a<tfpp::built_in::backend::Cos>().region(a<tfpp::Expr>())), tfpp::built_in::backend::Cos&)
GIVES((a<tfpp::built_in::backend::Cos>().secret_id(a<tfpp::Expr>())), tfpp::built_in::backend::Cos&)
GIVES((a<tfpp::built_in::backend::Cos>().secret_key(a<tfpp::Expr>())), tfpp::built_in::backend::Cos&)
GIVES((a<tfpp::built_in::backend::Cos>().security_token(a<tfpp::Expr>())), tfpp::built_in::backend::Cos&)
GIVES((a<tfpp::built_in::backend::Cos>().shared_credentials_dir(a<tfpp::Expr>())), tfpp::built_in::backend::Cos&)
GIVES((a<tfpp::built_in::backend::Cos>().untyped()), tfpp::Body&)
GIVES((a<const tfpp::built_in::backend::Cos&>().untyped()), const tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Cos>().comment(a<std::string_view>())), tfpp::built_in::backend::Cos&)
GIVES((a<tfpp::built_in::backend::Cos>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::built_in::backend::Cos&)
GIVES((a<tfpp::built_in::backend::Cos>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::Cos&)
GIVES((a<tfpp::built_in::backend::Cos>().erase(a<const tfpp::Name&>())), tfpp::built_in::backend::Cos&)
GIVES((a<tfpp::built_in::backend::Cos>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::built_in::backend::Cos&)
GIVES((a<tfpp::built_in::backend::Cos>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::Cos&)
GIVES((a<tfpp::built_in::backend::Cos>().dynamic(a<const tfpp::Dynamic&>())), tfpp::built_in::backend::Cos&)
static_assert(std::is_convertible_v<tfpp::built_in::backend::Cos&, const tfpp::Body&>);
GIVES((a<tfpp::built_in::backend::Cos>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Cos>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Cos>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Cos>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Cos>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Cos>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Body&)
MEMBER(block, tfpp::built_in::backend::Cos)
GIVES((a<tfpp::built_in::backend::Cos>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Cos>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Cos>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Cos>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Cos>().erase(a<const tfpp::Name&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Cos>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Cos>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Cos>().erase_blocks(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Cos>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Cos>().comment(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Cos>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Body&)
NAME(tfpp::built_in::backend::Gcs)
static_assert(std::is_default_constructible_v<tfpp::built_in::backend::Gcs>);
static_assert(std::is_copy_constructible_v<tfpp::built_in::backend::Gcs>);
static_assert(std::is_move_constructible_v<tfpp::built_in::backend::Gcs>);
static_assert(std::is_copy_assignable_v<tfpp::built_in::backend::Gcs>);
static_assert(std::is_move_assignable_v<tfpp::built_in::backend::Gcs>);
static_assert(std::equality_comparable<tfpp::built_in::backend::Gcs>);
VALID(a<std::ostream&>() << a<const tfpp::built_in::backend::Gcs&>())
GIVES((a<tfpp::built_in::backend::Gcs>().access_token(a<tfpp::Expr>())), tfpp::built_in::backend::Gcs&)
GIVES((a<tfpp::built_in::backend::Gcs>().bucket(a<tfpp::Expr>())), tfpp::built_in::backend::Gcs&)
GIVES((a<tfpp::built_in::backend::Gcs>().credentials(a<tfpp::Expr>())), tfpp::built_in::backend::Gcs&)
GIVES((a<tfpp::built_in::backend::Gcs>().encryption_key(a<tfpp::Expr>())), tfpp::built_in::backend::Gcs&)
GIVES((a<tfpp::built_in::backend::Gcs>().impersonate_service_account(a<tfpp::Expr>())), tfpp::built_in::backend::Gcs&)
GIVES((a<tfpp::built_in::backend::Gcs>().impersonate_service_account_delegates(a<tfpp::Expr>())), tfpp::built_in::backend::Gcs&)
GIVES((a<tfpp::built_in::backend::Gcs>().kms_encryption_key(a<tfpp::Expr>())), tfpp::built_in::backend::Gcs&)
GIVES((a<tfpp::built_in::backend::Gcs>().prefix(a<tfpp::Expr>())), tfpp::built_in::backend::Gcs&)
GIVES((a<tfpp::built_in::backend::Gcs>().storage_custom_endpoint(a<tfpp::Expr>())), tfpp::built_in::backend::Gcs&)
GIVES((a<tfpp::built_in::backend::Gcs>().untyped()), tfpp::Body&)
GIVES((a<const tfpp::built_in::backend::Gcs&>().untyped()), const tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Gcs>().comment(a<std::string_view>())), tfpp::built_in::backend::Gcs&)
GIVES((a<tfpp::built_in::backend::Gcs>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::built_in::backend::Gcs&)
GIVES((a<tfpp::built_in::backend::Gcs>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::Gcs&)
GIVES((a<tfpp::built_in::backend::Gcs>().erase(a<const tfpp::Name&>())), tfpp::built_in::backend::Gcs&)
GIVES((a<tfpp::built_in::backend::Gcs>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::built_in::backend::Gcs&)
GIVES((a<tfpp::built_in::backend::Gcs>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::Gcs&)
GIVES((a<tfpp::built_in::backend::Gcs>().dynamic(a<const tfpp::Dynamic&>())), tfpp::built_in::backend::Gcs&)
static_assert(std::is_convertible_v<tfpp::built_in::backend::Gcs&, const tfpp::Body&>);
GIVES((a<tfpp::built_in::backend::Gcs>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Gcs>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Gcs>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Gcs>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Gcs>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Gcs>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Body&)
MEMBER(block, tfpp::built_in::backend::Gcs)
GIVES((a<tfpp::built_in::backend::Gcs>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Gcs>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Gcs>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Gcs>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Gcs>().erase(a<const tfpp::Name&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Gcs>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Gcs>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Gcs>().erase_blocks(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Gcs>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Gcs>().comment(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Gcs>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Body&)
NAME(tfpp::built_in::backend::Http)
static_assert(std::is_default_constructible_v<tfpp::built_in::backend::Http>);
static_assert(std::is_copy_constructible_v<tfpp::built_in::backend::Http>);
static_assert(std::is_move_constructible_v<tfpp::built_in::backend::Http>);
static_assert(std::is_copy_assignable_v<tfpp::built_in::backend::Http>);
static_assert(std::is_move_assignable_v<tfpp::built_in::backend::Http>);
static_assert(std::equality_comparable<tfpp::built_in::backend::Http>);
VALID(a<std::ostream&>() << a<const tfpp::built_in::backend::Http&>())
GIVES((a<tfpp::built_in::backend::Http>().address(a<tfpp::Expr>())), tfpp::built_in::backend::Http&)
GIVES((a<tfpp::built_in::backend::Http>().client_ca_certificate_pem(a<tfpp::Expr>())), tfpp::built_in::backend::Http&)
GIVES((a<tfpp::built_in::backend::Http>().client_certificate_pem(a<tfpp::Expr>())), tfpp::built_in::backend::Http&)
GIVES((a<tfpp::built_in::backend::Http>().client_private_key_pem(a<tfpp::Expr>())), tfpp::built_in::backend::Http&)
GIVES((a<tfpp::built_in::backend::Http>().lock_address(a<tfpp::Expr>())), tfpp::built_in::backend::Http&)
GIVES((a<tfpp::built_in::backend::Http>().lock_method(a<tfpp::Expr>())), tfpp::built_in::backend::Http&)
GIVES((a<tfpp::built_in::backend::Http>().password(a<tfpp::Expr>())), tfpp::built_in::backend::Http&)
GIVES((a<tfpp::built_in::backend::Http>().retry_max(a<tfpp::Expr>())), tfpp::built_in::backend::Http&)
GIVES((a<tfpp::built_in::backend::Http>().retry_wait_max(a<tfpp::Expr>())), tfpp::built_in::backend::Http&)
GIVES((a<tfpp::built_in::backend::Http>().retry_wait_min(a<tfpp::Expr>())), tfpp::built_in::backend::Http&)
GIVES((a<tfpp::built_in::backend::Http>().skip_cert_verification(a<tfpp::Expr>())), tfpp::built_in::backend::Http&)
GIVES((a<tfpp::built_in::backend::Http>().unlock_address(a<tfpp::Expr>())), tfpp::built_in::backend::Http&)
GIVES((a<tfpp::built_in::backend::Http>().unlock_method(a<tfpp::Expr>())), tfpp::built_in::backend::Http&)
GIVES((a<tfpp::built_in::backend::Http>().update_method(a<tfpp::Expr>())), tfpp::built_in::backend::Http&)
GIVES((a<tfpp::built_in::backend::Http>().username(a<tfpp::Expr>())), tfpp::built_in::backend::Http&)
GIVES((a<tfpp::built_in::backend::Http>().untyped()), tfpp::Body&)
GIVES((a<const tfpp::built_in::backend::Http&>().untyped()), const tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Http>().comment(a<std::string_view>())), tfpp::built_in::backend::Http&)
GIVES((a<tfpp::built_in::backend::Http>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::built_in::backend::Http&)
GIVES((a<tfpp::built_in::backend::Http>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::Http&)
GIVES((a<tfpp::built_in::backend::Http>().erase(a<const tfpp::Name&>())), tfpp::built_in::backend::Http&)
GIVES((a<tfpp::built_in::backend::Http>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::built_in::backend::Http&)
GIVES((a<tfpp::built_in::backend::Http>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::Http&)
GIVES((a<tfpp::built_in::backend::Http>().dynamic(a<const tfpp::Dynamic&>())), tfpp::built_in::backend::Http&)
static_assert(std::is_convertible_v<tfpp::built_in::backend::Http&, const tfpp::Body&>);
GIVES((a<tfpp::built_in::backend::Http>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Http>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Http>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Http>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Http>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Http>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Body&)
MEMBER(block, tfpp::built_in::backend::Http)
GIVES((a<tfpp::built_in::backend::Http>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Http>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Http>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Http>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Http>().erase(a<const tfpp::Name&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Http>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Http>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Http>().erase_blocks(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Http>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Http>().comment(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Http>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Body&)
NAME(tfpp::built_in::backend::Kubernetes)
static_assert(std::is_default_constructible_v<tfpp::built_in::backend::Kubernetes>);
static_assert(std::is_copy_constructible_v<tfpp::built_in::backend::Kubernetes>);
static_assert(std::is_move_constructible_v<tfpp::built_in::backend::Kubernetes>);
static_assert(std::is_copy_assignable_v<tfpp::built_in::backend::Kubernetes>);
static_assert(std::is_move_assignable_v<tfpp::built_in::backend::Kubernetes>);
static_assert(std::equality_comparable<tfpp::built_in::backend::Kubernetes>);
VALID(a<std::ostream&>() << a<const tfpp::built_in::backend::Kubernetes&>())
MEMBER(Exec, tfpp::built_in::backend::Kubernetes)
GIVES((a<tfpp::built_in::backend::Kubernetes>().client_certificate(a<tfpp::Expr>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().client_key(a<tfpp::Expr>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().cluster_ca_certificate(a<tfpp::Expr>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().config_context(a<tfpp::Expr>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().config_context_auth_info(a<tfpp::Expr>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().config_context_cluster(a<tfpp::Expr>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().config_path(a<tfpp::Expr>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().config_paths(a<tfpp::Expr>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().exec(a<tfpp::Expr>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().host(a<tfpp::Expr>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().in_cluster_config(a<tfpp::Expr>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().insecure(a<tfpp::Expr>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().labels(a<tfpp::Expr>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().load_config_file(a<tfpp::Expr>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().namespace_(a<tfpp::Expr>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().password(a<tfpp::Expr>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().proxy_url(a<tfpp::Expr>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().secret_suffix(a<tfpp::Expr>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().token(a<tfpp::Expr>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().username(a<tfpp::Expr>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().untyped()), tfpp::Body&)
GIVES((a<const tfpp::built_in::backend::Kubernetes&>().untyped()), const tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().comment(a<std::string_view>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().erase(a<const tfpp::Name&>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().dynamic(a<const tfpp::Dynamic&>())), tfpp::built_in::backend::Kubernetes&)
static_assert(std::is_convertible_v<tfpp::built_in::backend::Kubernetes&, const tfpp::Body&>);
GIVES((a<tfpp::built_in::backend::Kubernetes>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Body&)
MEMBER(block, tfpp::built_in::backend::Kubernetes)
GIVES((a<tfpp::built_in::backend::Kubernetes>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().erase(a<const tfpp::Name&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().erase_blocks(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().comment(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Body&)
NAME(tfpp::built_in::backend::Local)
static_assert(std::is_default_constructible_v<tfpp::built_in::backend::Local>);
static_assert(std::is_copy_constructible_v<tfpp::built_in::backend::Local>);
static_assert(std::is_move_constructible_v<tfpp::built_in::backend::Local>);
static_assert(std::is_copy_assignable_v<tfpp::built_in::backend::Local>);
static_assert(std::is_move_assignable_v<tfpp::built_in::backend::Local>);
static_assert(std::equality_comparable<tfpp::built_in::backend::Local>);
VALID(a<std::ostream&>() << a<const tfpp::built_in::backend::Local&>())
GIVES((a<tfpp::built_in::backend::Local>().path(a<tfpp::Expr>())), tfpp::built_in::backend::Local&)
GIVES((a<tfpp::built_in::backend::Local>().workspace_dir(a<tfpp::Expr>())), tfpp::built_in::backend::Local&)
GIVES((a<tfpp::built_in::backend::Local>().untyped()), tfpp::Body&)
GIVES((a<const tfpp::built_in::backend::Local&>().untyped()), const tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Local>().comment(a<std::string_view>())), tfpp::built_in::backend::Local&)
GIVES((a<tfpp::built_in::backend::Local>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::built_in::backend::Local&)
GIVES((a<tfpp::built_in::backend::Local>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::Local&)
GIVES((a<tfpp::built_in::backend::Local>().erase(a<const tfpp::Name&>())), tfpp::built_in::backend::Local&)
GIVES((a<tfpp::built_in::backend::Local>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::built_in::backend::Local&)
GIVES((a<tfpp::built_in::backend::Local>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::Local&)
GIVES((a<tfpp::built_in::backend::Local>().dynamic(a<const tfpp::Dynamic&>())), tfpp::built_in::backend::Local&)
static_assert(std::is_convertible_v<tfpp::built_in::backend::Local&, const tfpp::Body&>);
GIVES((a<tfpp::built_in::backend::Local>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Local>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Local>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Local>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Local>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Local>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Body&)
MEMBER(block, tfpp::built_in::backend::Local)
GIVES((a<tfpp::built_in::backend::Local>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Local>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Local>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Local>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Local>().erase(a<const tfpp::Name&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Local>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Local>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Local>().erase_blocks(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Local>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Local>().comment(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Local>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Body&)
NAME(tfpp::built_in::backend::Oci)
static_assert(std::is_default_constructible_v<tfpp::built_in::backend::Oci>);
static_assert(std::is_copy_constructible_v<tfpp::built_in::backend::Oci>);
static_assert(std::is_move_constructible_v<tfpp::built_in::backend::Oci>);
static_assert(std::is_copy_assignable_v<tfpp::built_in::backend::Oci>);
static_assert(std::is_move_assignable_v<tfpp::built_in::backend::Oci>);
static_assert(std::equality_comparable<tfpp::built_in::backend::Oci>);
VALID(a<std::ostream&>() << a<const tfpp::built_in::backend::Oci&>())
GIVES((a<tfpp::built_in::backend::Oci>().auth(a<tfpp::Expr>())), tfpp::built_in::backend::Oci&)
GIVES((a<tfpp::built_in::backend::Oci>().bucket(a<tfpp::Expr>())), tfpp::built_in::backend::Oci&)
GIVES((a<tfpp::built_in::backend::Oci>().config_file_profile(a<tfpp::Expr>())), tfpp::built_in::backend::Oci&)
GIVES((a<tfpp::built_in::backend::Oci>().fingerprint(a<tfpp::Expr>())), tfpp::built_in::backend::Oci&)
GIVES((a<tfpp::built_in::backend::Oci>().key(a<tfpp::Expr>())), tfpp::built_in::backend::Oci&)
GIVES((a<tfpp::built_in::backend::Oci>().kms_key_id(a<tfpp::Expr>())), tfpp::built_in::backend::Oci&)
GIVES((a<tfpp::built_in::backend::Oci>().namespace_(a<tfpp::Expr>())), tfpp::built_in::backend::Oci&)
GIVES((a<tfpp::built_in::backend::Oci>().private_key(a<tfpp::Expr>())), tfpp::built_in::backend::Oci&)
GIVES((a<tfpp::built_in::backend::Oci>().private_key_password(a<tfpp::Expr>())), tfpp::built_in::backend::Oci&)
GIVES((a<tfpp::built_in::backend::Oci>().private_key_path(a<tfpp::Expr>())), tfpp::built_in::backend::Oci&)
GIVES((a<tfpp::built_in::backend::Oci>().region(a<tfpp::Expr>())), tfpp::built_in::backend::Oci&)
GIVES((a<tfpp::built_in::backend::Oci>().sse_customer_algorithm(a<tfpp::Expr>())), tfpp::built_in::backend::Oci&)
GIVES((a<tfpp::built_in::backend::Oci>().sse_customer_key(a<tfpp::Expr>())), tfpp::built_in::backend::Oci&)
GIVES((a<tfpp::built_in::backend::Oci>().sse_customer_key_sha256(a<tfpp::Expr>())), tfpp::built_in::backend::Oci&)
GIVES((a<tfpp::built_in::backend::Oci>().tenancy_ocid(a<tfpp::Expr>())), tfpp::built_in::backend::Oci&)
GIVES((a<tfpp::built_in::backend::Oci>().user_ocid(a<tfpp::Expr>())), tfpp::built_in::backend::Oci&)
GIVES((a<tfpp::built_in::backend::Oci>().workspace_key_prefix(a<tfpp::Expr>())), tfpp::built_in::backend::Oci&)
GIVES((a<tfpp::built_in::backend::Oci>().untyped()), tfpp::Body&)
GIVES((a<const tfpp::built_in::backend::Oci&>().untyped()), const tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oci>().comment(a<std::string_view>())), tfpp::built_in::backend::Oci&)
GIVES((a<tfpp::built_in::backend::Oci>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::built_in::backend::Oci&)
GIVES((a<tfpp::built_in::backend::Oci>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::Oci&)
GIVES((a<tfpp::built_in::backend::Oci>().erase(a<const tfpp::Name&>())), tfpp::built_in::backend::Oci&)
GIVES((a<tfpp::built_in::backend::Oci>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::built_in::backend::Oci&)
GIVES((a<tfpp::built_in::backend::Oci>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::Oci&)
GIVES((a<tfpp::built_in::backend::Oci>().dynamic(a<const tfpp::Dynamic&>())), tfpp::built_in::backend::Oci&)
static_assert(std::is_convertible_v<tfpp::built_in::backend::Oci&, const tfpp::Body&>);
GIVES((a<tfpp::built_in::backend::Oci>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oci>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oci>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oci>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oci>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oci>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Body&)
MEMBER(block, tfpp::built_in::backend::Oci)
GIVES((a<tfpp::built_in::backend::Oci>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oci>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oci>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oci>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oci>().erase(a<const tfpp::Name&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oci>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oci>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oci>().erase_blocks(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oci>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oci>().comment(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oci>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Body&)
NAME(tfpp::built_in::backend::Oss)
static_assert(std::is_default_constructible_v<tfpp::built_in::backend::Oss>);
static_assert(std::is_copy_constructible_v<tfpp::built_in::backend::Oss>);
static_assert(std::is_move_constructible_v<tfpp::built_in::backend::Oss>);
static_assert(std::is_copy_assignable_v<tfpp::built_in::backend::Oss>);
static_assert(std::is_move_assignable_v<tfpp::built_in::backend::Oss>);
static_assert(std::equality_comparable<tfpp::built_in::backend::Oss>);
VALID(a<std::ostream&>() << a<const tfpp::built_in::backend::Oss&>())
MEMBER(AssumeRole, tfpp::built_in::backend::Oss)
GIVES((a<tfpp::built_in::backend::Oss>().access_key(a<tfpp::Expr>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().acl(a<tfpp::Expr>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().assume_role(a<tfpp::Expr>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().assume_role_policy(a<tfpp::Expr>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().assume_role_role_arn(a<tfpp::Expr>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().assume_role_session_expiration(a<tfpp::Expr>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().assume_role_session_name(a<tfpp::Expr>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().bucket(a<tfpp::Expr>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().ecs_role_name(a<tfpp::Expr>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().encrypt(a<tfpp::Expr>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().endpoint(a<tfpp::Expr>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().key(a<tfpp::Expr>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().prefix(a<tfpp::Expr>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().profile(a<tfpp::Expr>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().region(a<tfpp::Expr>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().secret_key(a<tfpp::Expr>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().security_token(a<tfpp::Expr>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().shared_credentials_file(a<tfpp::Expr>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().sts_endpoint(a<tfpp::Expr>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().tablestore_endpoint(a<tfpp::Expr>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().tablestore_instance_name(a<tfpp::Expr>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().tablestore_table(a<tfpp::Expr>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().untyped()), tfpp::Body&)
GIVES((a<const tfpp::built_in::backend::Oss&>().untyped()), const tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oss>().comment(a<std::string_view>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().erase(a<const tfpp::Name&>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::Oss&)
GIVES((a<tfpp::built_in::backend::Oss>().dynamic(a<const tfpp::Dynamic&>())), tfpp::built_in::backend::Oss&)
static_assert(std::is_convertible_v<tfpp::built_in::backend::Oss&, const tfpp::Body&>);
GIVES((a<tfpp::built_in::backend::Oss>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oss>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oss>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oss>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oss>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oss>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Body&)
MEMBER(block, tfpp::built_in::backend::Oss)
GIVES((a<tfpp::built_in::backend::Oss>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oss>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oss>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oss>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oss>().erase(a<const tfpp::Name&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oss>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oss>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oss>().erase_blocks(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oss>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oss>().comment(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oss>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Body&)
NAME(tfpp::built_in::backend::Pg)
static_assert(std::is_default_constructible_v<tfpp::built_in::backend::Pg>);
static_assert(std::is_copy_constructible_v<tfpp::built_in::backend::Pg>);
static_assert(std::is_move_constructible_v<tfpp::built_in::backend::Pg>);
static_assert(std::is_copy_assignable_v<tfpp::built_in::backend::Pg>);
static_assert(std::is_move_assignable_v<tfpp::built_in::backend::Pg>);
static_assert(std::equality_comparable<tfpp::built_in::backend::Pg>);
VALID(a<std::ostream&>() << a<const tfpp::built_in::backend::Pg&>())
GIVES((a<tfpp::built_in::backend::Pg>().conn_str(a<tfpp::Expr>())), tfpp::built_in::backend::Pg&)
GIVES((a<tfpp::built_in::backend::Pg>().schema_name(a<tfpp::Expr>())), tfpp::built_in::backend::Pg&)
GIVES((a<tfpp::built_in::backend::Pg>().skip_index_creation(a<tfpp::Expr>())), tfpp::built_in::backend::Pg&)
GIVES((a<tfpp::built_in::backend::Pg>().skip_schema_creation(a<tfpp::Expr>())), tfpp::built_in::backend::Pg&)
GIVES((a<tfpp::built_in::backend::Pg>().skip_table_creation(a<tfpp::Expr>())), tfpp::built_in::backend::Pg&)
GIVES((a<tfpp::built_in::backend::Pg>().untyped()), tfpp::Body&)
GIVES((a<const tfpp::built_in::backend::Pg&>().untyped()), const tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Pg>().comment(a<std::string_view>())), tfpp::built_in::backend::Pg&)
GIVES((a<tfpp::built_in::backend::Pg>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::built_in::backend::Pg&)
GIVES((a<tfpp::built_in::backend::Pg>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::Pg&)
GIVES((a<tfpp::built_in::backend::Pg>().erase(a<const tfpp::Name&>())), tfpp::built_in::backend::Pg&)
GIVES((a<tfpp::built_in::backend::Pg>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::built_in::backend::Pg&)
GIVES((a<tfpp::built_in::backend::Pg>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::Pg&)
GIVES((a<tfpp::built_in::backend::Pg>().dynamic(a<const tfpp::Dynamic&>())), tfpp::built_in::backend::Pg&)
static_assert(std::is_convertible_v<tfpp::built_in::backend::Pg&, const tfpp::Body&>);
GIVES((a<tfpp::built_in::backend::Pg>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Pg>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Pg>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Pg>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Pg>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Pg>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Body&)
MEMBER(block, tfpp::built_in::backend::Pg)
GIVES((a<tfpp::built_in::backend::Pg>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Pg>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Pg>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Pg>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Pg>().erase(a<const tfpp::Name&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Pg>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Pg>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Pg>().erase_blocks(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Pg>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Pg>().comment(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Pg>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Body&)
NAME(tfpp::built_in::backend::Remote)
static_assert(std::is_default_constructible_v<tfpp::built_in::backend::Remote>);
static_assert(std::is_copy_constructible_v<tfpp::built_in::backend::Remote>);
static_assert(std::is_move_constructible_v<tfpp::built_in::backend::Remote>);
static_assert(std::is_copy_assignable_v<tfpp::built_in::backend::Remote>);
static_assert(std::is_move_assignable_v<tfpp::built_in::backend::Remote>);
static_assert(std::equality_comparable<tfpp::built_in::backend::Remote>);
VALID(a<std::ostream&>() << a<const tfpp::built_in::backend::Remote&>())
MEMBER(Workspaces, tfpp::built_in::backend::Remote)
GIVES((a<tfpp::built_in::backend::Remote>().hostname(a<tfpp::Expr>())), tfpp::built_in::backend::Remote&)
GIVES((a<tfpp::built_in::backend::Remote>().organization(a<tfpp::Expr>())), tfpp::built_in::backend::Remote&)
GIVES((a<tfpp::built_in::backend::Remote>().token(a<tfpp::Expr>())), tfpp::built_in::backend::Remote&)
GIVES((a<tfpp::built_in::backend::Remote>().workspaces(a<tfpp::Expr>())), tfpp::built_in::backend::Remote&)
GIVES((a<tfpp::built_in::backend::Remote>().untyped()), tfpp::Body&)
GIVES((a<const tfpp::built_in::backend::Remote&>().untyped()), const tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Remote>().comment(a<std::string_view>())), tfpp::built_in::backend::Remote&)
GIVES((a<tfpp::built_in::backend::Remote>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::built_in::backend::Remote&)
GIVES((a<tfpp::built_in::backend::Remote>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::Remote&)
GIVES((a<tfpp::built_in::backend::Remote>().erase(a<const tfpp::Name&>())), tfpp::built_in::backend::Remote&)
GIVES((a<tfpp::built_in::backend::Remote>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::built_in::backend::Remote&)
GIVES((a<tfpp::built_in::backend::Remote>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::Remote&)
GIVES((a<tfpp::built_in::backend::Remote>().dynamic(a<const tfpp::Dynamic&>())), tfpp::built_in::backend::Remote&)
static_assert(std::is_convertible_v<tfpp::built_in::backend::Remote&, const tfpp::Body&>);
GIVES((a<tfpp::built_in::backend::Remote>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Remote>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Remote>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Remote>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Remote>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Remote>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Body&)
MEMBER(block, tfpp::built_in::backend::Remote)
GIVES((a<tfpp::built_in::backend::Remote>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Remote>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Remote>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Remote>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Remote>().erase(a<const tfpp::Name&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Remote>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Remote>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Remote>().erase_blocks(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Remote>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Remote>().comment(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Remote>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Body&)
NAME(tfpp::built_in::backend::S3)
static_assert(std::is_default_constructible_v<tfpp::built_in::backend::S3>);
static_assert(std::is_copy_constructible_v<tfpp::built_in::backend::S3>);
static_assert(std::is_move_constructible_v<tfpp::built_in::backend::S3>);
static_assert(std::is_copy_assignable_v<tfpp::built_in::backend::S3>);
static_assert(std::is_move_assignable_v<tfpp::built_in::backend::S3>);
static_assert(std::equality_comparable<tfpp::built_in::backend::S3>);
VALID(a<std::ostream&>() << a<const tfpp::built_in::backend::S3&>())
MEMBER(AssumeRole, tfpp::built_in::backend::S3)
MEMBER(AssumeRoleWithWebIdentity, tfpp::built_in::backend::S3)
MEMBER(Endpoints, tfpp::built_in::backend::S3)
GIVES((a<tfpp::built_in::backend::S3>().access_key(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().acl(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().allowed_account_ids(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().assume_role(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().assume_role_with_web_identity(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().bucket(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().custom_ca_bundle(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().dynamodb_endpoint(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().dynamodb_table(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().ec2_metadata_service_endpoint(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().ec2_metadata_service_endpoint_mode(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().encrypt(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().endpoint(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().endpoints(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().forbidden_account_ids(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().force_path_style(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().http_proxy(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().https_proxy(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().iam_endpoint(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().insecure(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().key(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().kms_key_id(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().max_retries(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().no_proxy(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().profile(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().region(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().retry_mode(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().secret_key(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().shared_config_files(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().shared_credentials_file(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().shared_credentials_files(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().skip_credentials_validation(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().skip_metadata_api_check(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().skip_region_validation(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().skip_requesting_account_id(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().skip_s3_checksum(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().sse_customer_key(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().sts_endpoint(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().sts_region(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().token(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().use_dualstack_endpoint(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().use_fips_endpoint(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().use_lockfile(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().use_path_style(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().workspace_key_prefix(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().untyped()), tfpp::Body&)
GIVES((a<const tfpp::built_in::backend::S3&>().untyped()), const tfpp::Body&)
GIVES((a<tfpp::built_in::backend::S3>().comment(a<std::string_view>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().erase(a<const tfpp::Name&>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().dynamic(a<const tfpp::Dynamic&>())), tfpp::built_in::backend::S3&)
static_assert(std::is_convertible_v<tfpp::built_in::backend::S3&, const tfpp::Body&>);
GIVES((a<tfpp::built_in::backend::S3>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::S3>().set(a<const tfpp::Name&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::S3>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::S3>().block(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>(), a<const std::source_location&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::S3>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::S3>().block(a<const tfpp::Name&>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Body&)
MEMBER(block, tfpp::built_in::backend::S3)
GIVES((a<tfpp::built_in::backend::S3>().block_in_list(a<const tfpp::Name&>(), a<std::initializer_list<tfpp::MemberView>>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::S3>().block_in_list(a<const tfpp::Name&>(), a<const tfpp::Body&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::S3>().block_in_list(a<const tfpp::Name&>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::S3>().dynamic(a<const tfpp::Dynamic&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::S3>().erase(a<const tfpp::Name&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::S3>().set_in(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::S3>().merge(a<const tfpp::Name&>(), a<const tfpp::ValueView&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::S3>().erase_blocks(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::S3>().edit_blocks(a<std::string_view>(), a<const std::function<void(tfpp::Body&)>&>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::S3>().comment(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::S3>().comment_value(a<const tfpp::LiteralView&>())), tfpp::Body&)
NAME(tfpp::built_in::data::RemoteState)
static_assert(std::is_copy_constructible_v<tfpp::built_in::data::RemoteState>);
static_assert(std::is_move_constructible_v<tfpp::built_in::data::RemoteState>);
static_assert(std::is_copy_assignable_v<tfpp::built_in::data::RemoteState>);
static_assert(std::is_move_assignable_v<tfpp::built_in::data::RemoteState>);
static_assert(std::equality_comparable<tfpp::built_in::data::RemoteState>);
VALID(a<std::ostream&>() << a<const tfpp::built_in::data::RemoteState&>())
MEMBER(Base, tfpp::built_in::data::RemoteState)
VALID(tfpp::built_in::data::RemoteState(a<std::string_view>(), a<const tfpp::built_in::data::RemoteState::Required&>()))
VALID(tfpp::built_in::data::RemoteState(a<std::string_view>(), a<const tfpp::built_in::data::RemoteState::Required&>(), a<tfpp::typed::Location>()))
VALID(pass<tfpp::built_in::data::RemoteState>({a<tfpp::typed::Blank>(), a<std::string_view>()}))
GIVES((a<tfpp::built_in::data::RemoteState>().backend(a<tfpp::Expr>())), tfpp::built_in::data::RemoteState&)
GIVES((a<tfpp::built_in::data::RemoteState>().config(a<tfpp::Expr>())), tfpp::built_in::data::RemoteState&)
GIVES((a<tfpp::built_in::data::RemoteState>().defaults(a<tfpp::Expr>())), tfpp::built_in::data::RemoteState&)
MEMBER(outputs, tfpp::built_in::data::RemoteState)
GIVES((a<tfpp::built_in::data::RemoteState>().workspace(a<tfpp::Expr>())), tfpp::built_in::data::RemoteState&)
VALID(a<const tfpp::built_in::data::RemoteState&>().backend())
VALID(a<const tfpp::built_in::data::RemoteState&>().config())
VALID(a<const tfpp::built_in::data::RemoteState&>().defaults())
VALID(a<const tfpp::built_in::data::RemoteState&>().outputs())
VALID(a<const tfpp::built_in::data::RemoteState&>().workspace())
static_assert(std::is_default_constructible_v<tfpp::built_in::data::RemoteState::Required>);
static_assert(std::is_copy_constructible_v<tfpp::built_in::data::RemoteState::Required>);
static_assert(std::is_move_constructible_v<tfpp::built_in::data::RemoteState::Required>);
static_assert(std::is_copy_assignable_v<tfpp::built_in::data::RemoteState::Required>);
static_assert(std::is_move_assignable_v<tfpp::built_in::data::RemoteState::Required>);
VALID(a<tfpp::built_in::data::RemoteState::Required&>().backend)
VALID(tfpp::built_in::data::RemoteState::Required{.backend = a<decltype(tfpp::built_in::data::RemoteState::Required::backend)>()})
VALID(a<const tfpp::built_in::data::RemoteState&>().attr(a<std::string_view>()))
VALID(a<const tfpp::built_in::data::RemoteState&>()[a<const int&>()])
VALID(a<const tfpp::built_in::data::RemoteState&>().splat())
MEMBER(splat, tfpp::built_in::data::RemoteState)
GIVES((tfpp::count::index), tfpp::Expr)
GIVES((tfpp::each::key), tfpp::Expr)
GIVES((tfpp::each::value), tfpp::Expr)
GIVES((tfpp::fn::abs(a<const tfpp::Argument<tfpp::types::number>&>())), tfpp::Ref<tfpp::types::number>)
GIVES((tfpp::fn::abspath(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::alltrue(a<const tfpp::Argument<tfpp::types::list(tfpp::types::bool_)>&>())), tfpp::Ref<tfpp::types::bool_>)
GIVES((tfpp::fn::anytrue(a<const tfpp::Argument<tfpp::types::list(tfpp::types::bool_)>&>())), tfpp::Ref<tfpp::types::bool_>)
GIVES((tfpp::fn::base64decode(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::base64encode(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::base64gzip(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::base64sha256(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::base64sha512(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::basename(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::bcrypt(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Expr&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::can(a<const tfpp::ValueView&>())), tfpp::Ref<tfpp::types::bool_>)
GIVES((tfpp::fn::ceil(a<const tfpp::Argument<tfpp::types::number>&>())), tfpp::Ref<tfpp::types::number>)
GIVES((tfpp::fn::chomp(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::chunklist(a<const tfpp::Argument<tfpp::types::list(tfpp::types::any)>&>(), a<const tfpp::Argument<tfpp::types::number>&>())), tfpp::Ref<tfpp::types::list(tfpp::types::list(tfpp::types::any))>)
GIVES((tfpp::fn::cidrhost(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Argument<tfpp::types::number>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::cidrnetmask(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::cidrsubnet(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Argument<tfpp::types::number>&>(), a<const tfpp::Argument<tfpp::types::number>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::cidrsubnets(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Expr&>())), tfpp::Ref<tfpp::types::list(tfpp::types::string)>)
GIVES((tfpp::fn::coalesce(a<const tfpp::Expr&>())), tfpp::Expr)
GIVES((tfpp::fn::coalescelist(a<const tfpp::Expr&>())), tfpp::Expr)
GIVES((tfpp::fn::compact(a<const tfpp::Argument<tfpp::types::list(tfpp::types::string)>&>())), tfpp::Ref<tfpp::types::list(tfpp::types::string)>)
GIVES((tfpp::fn::concat(a<const tfpp::Expr&>())), tfpp::Expr)
GIVES((tfpp::fn::contains(a<const tfpp::ValueView&>(), a<const tfpp::ValueView&>())), tfpp::Expr)
GIVES((tfpp::fn::csvdecode(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Expr)
GIVES((tfpp::fn::dirname(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::distinct(a<const tfpp::Argument<tfpp::types::list(tfpp::types::any)>&>())), tfpp::Ref<tfpp::types::list(tfpp::types::any)>)
GIVES((tfpp::fn::element(a<const tfpp::ValueView&>(), a<const tfpp::Argument<tfpp::types::number>&>())), tfpp::Expr)
GIVES((tfpp::fn::endswith(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::bool_>)
GIVES((tfpp::fn::ephemeralasnull(a<const tfpp::ValueView&>())), tfpp::Expr)
GIVES((tfpp::fn::file(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::filebase64(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::filebase64sha256(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::filebase64sha512(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::fileexists(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::bool_>)
GIVES((tfpp::fn::filemd5(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::fileset(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::set(tfpp::types::string)>)
GIVES((tfpp::fn::filesha1(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::filesha256(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::filesha512(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::flatten(a<const tfpp::ValueView&>())), tfpp::Expr)
GIVES((tfpp::fn::floor(a<const tfpp::Argument<tfpp::types::number>&>())), tfpp::Ref<tfpp::types::number>)
GIVES((tfpp::fn::format(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Expr&>())), tfpp::Expr)
GIVES((tfpp::fn::formatdate(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::formatlist(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Expr&>())), tfpp::Expr)
GIVES((tfpp::fn::indent(a<const tfpp::Argument<tfpp::types::number>&>(), a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::index(a<const tfpp::ValueView&>(), a<const tfpp::ValueView&>())), tfpp::Expr)
GIVES((tfpp::fn::issensitive(a<const tfpp::ValueView&>())), tfpp::Ref<tfpp::types::bool_>)
GIVES((tfpp::fn::join(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Expr&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::jsondecode(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Expr)
GIVES((tfpp::fn::jsonencode(a<const tfpp::ValueView&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::keys(a<const tfpp::ValueView&>())), tfpp::Expr)
GIVES((tfpp::fn::length(a<const tfpp::ValueView&>())), tfpp::Ref<tfpp::types::number>)
GIVES((tfpp::fn::log(a<const tfpp::Argument<tfpp::types::number>&>(), a<const tfpp::Argument<tfpp::types::number>&>())), tfpp::Ref<tfpp::types::number>)
GIVES((tfpp::fn::lookup(a<const tfpp::ValueView&>(), a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Expr&>())), tfpp::Expr)
GIVES((tfpp::fn::lower(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::matchkeys(a<const tfpp::Argument<tfpp::types::list(tfpp::types::any)>&>(), a<const tfpp::Argument<tfpp::types::list(tfpp::types::any)>&>(), a<const tfpp::Argument<tfpp::types::list(tfpp::types::any)>&>())), tfpp::Ref<tfpp::types::list(tfpp::types::any)>)
GIVES((tfpp::fn::max(a<const tfpp::Expr&>())), tfpp::Ref<tfpp::types::number>)
GIVES((tfpp::fn::md5(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::merge(a<const tfpp::Expr&>())), tfpp::Expr)
GIVES((tfpp::fn::min(a<const tfpp::Expr&>())), tfpp::Ref<tfpp::types::number>)
GIVES((tfpp::fn::nonsensitive(a<const tfpp::ValueView&>())), tfpp::Expr)
GIVES((tfpp::fn::one(a<const tfpp::ValueView&>())), tfpp::Expr)
GIVES((tfpp::fn::parseint(a<const tfpp::ValueView&>(), a<const tfpp::Argument<tfpp::types::number>&>())), tfpp::Expr)
GIVES((tfpp::fn::pathexpand(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::plantimestamp()), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::pow(a<const tfpp::Argument<tfpp::types::number>&>(), a<const tfpp::Argument<tfpp::types::number>&>())), tfpp::Ref<tfpp::types::number>)
GIVES((tfpp::fn::range(a<const tfpp::Expr&>())), tfpp::Ref<tfpp::types::list(tfpp::types::number)>)
GIVES((tfpp::fn::regex(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Expr)
GIVES((tfpp::fn::regexall(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::list(tfpp::types::any)>)
GIVES((tfpp::fn::replace(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::reverse(a<const tfpp::ValueView&>())), tfpp::Expr)
GIVES((tfpp::fn::rsadecrypt(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::sensitive(a<const tfpp::ValueView&>())), tfpp::Expr)
GIVES((tfpp::fn::setintersection(a<const tfpp::Argument<tfpp::types::set(tfpp::types::any)>&>(), a<const tfpp::Expr&>())), tfpp::Ref<tfpp::types::set(tfpp::types::any)>)
GIVES((tfpp::fn::setproduct(a<const tfpp::Expr&>())), tfpp::Expr)
GIVES((tfpp::fn::setsubtract(a<const tfpp::Argument<tfpp::types::set(tfpp::types::any)>&>(), a<const tfpp::Argument<tfpp::types::set(tfpp::types::any)>&>())), tfpp::Ref<tfpp::types::set(tfpp::types::any)>)
GIVES((tfpp::fn::setunion(a<const tfpp::Argument<tfpp::types::set(tfpp::types::any)>&>(), a<const tfpp::Expr&>())), tfpp::Ref<tfpp::types::set(tfpp::types::any)>)
GIVES((tfpp::fn::sha1(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::sha256(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::sha512(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::signum(a<const tfpp::Argument<tfpp::types::number>&>())), tfpp::Ref<tfpp::types::number>)
GIVES((tfpp::fn::slice(a<const tfpp::ValueView&>(), a<const tfpp::Argument<tfpp::types::number>&>(), a<const tfpp::Argument<tfpp::types::number>&>())), tfpp::Expr)
GIVES((tfpp::fn::sort(a<const tfpp::Argument<tfpp::types::list(tfpp::types::string)>&>())), tfpp::Ref<tfpp::types::list(tfpp::types::string)>)
GIVES((tfpp::fn::split(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::list(tfpp::types::string)>)
GIVES((tfpp::fn::startswith(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::bool_>)
GIVES((tfpp::fn::strcontains(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::bool_>)
GIVES((tfpp::fn::strrev(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::substr(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Argument<tfpp::types::number>&>(), a<const tfpp::Argument<tfpp::types::number>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::sum(a<const tfpp::ValueView&>())), tfpp::Expr)
GIVES((tfpp::fn::templatefile(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::ValueView&>())), tfpp::Expr)
GIVES((tfpp::fn::templatestring(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::ValueView&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::textdecodebase64(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::textencodebase64(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::timeadd(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::timecmp(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::number>)
GIVES((tfpp::fn::timestamp()), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::title(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::tobool(a<const tfpp::ValueView&>())), tfpp::Ref<tfpp::types::bool_>)
GIVES((tfpp::fn::tolist(a<const tfpp::ValueView&>())), tfpp::Ref<tfpp::types::list(tfpp::types::any)>)
GIVES((tfpp::fn::tomap(a<const tfpp::ValueView&>())), tfpp::Ref<tfpp::types::map(tfpp::types::any)>)
GIVES((tfpp::fn::tonumber(a<const tfpp::ValueView&>())), tfpp::Ref<tfpp::types::number>)
GIVES((tfpp::fn::toset(a<const tfpp::ValueView&>())), tfpp::Ref<tfpp::types::set(tfpp::types::any)>)
GIVES((tfpp::fn::tostring(a<const tfpp::ValueView&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::transpose(a<const tfpp::Argument<tfpp::types::map(tfpp::types::list(tfpp::types::string))>&>())), tfpp::Ref<tfpp::types::map(tfpp::types::list(tfpp::types::string))>)
GIVES((tfpp::fn::trim(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::trimprefix(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::trimspace(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::trimsuffix(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::try_(a<const tfpp::Expr&>())), tfpp::Expr)
GIVES((tfpp::fn::upper(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::urlencode(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::uuid()), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::uuidv5(a<const tfpp::Argument<tfpp::types::string>&>(), a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::values(a<const tfpp::ValueView&>())), tfpp::Expr)
GIVES((tfpp::fn::yamldecode(a<const tfpp::Argument<tfpp::types::string>&>())), tfpp::Expr)
GIVES((tfpp::fn::yamlencode(a<const tfpp::ValueView&>())), tfpp::Ref<tfpp::types::string>)
GIVES((tfpp::fn::zipmap(a<const tfpp::Argument<tfpp::types::list(tfpp::types::string)>&>(), a<const tfpp::ValueView&>())), tfpp::Expr)
NAME(tfpp::grammar::OverrideEffect)
GIVES((tfpp::grammar::OverrideEffect::replaces), tfpp::grammar::OverrideEffect)
GIVES((tfpp::grammar::OverrideEffect::replaces_unless_empty), tfpp::grammar::OverrideEffect)
GIVES((tfpp::grammar::OverrideEffect::merges), tfpp::grammar::OverrideEffect)
GIVES((tfpp::grammar::OverrideEffect::ignored), tfpp::grammar::OverrideEffect)
GIVES((tfpp::grammar::OverrideEffect::rejected), tfpp::grammar::OverrideEffect)
NAME(tfpp::grammar::TypeKeyword)
GIVES((tfpp::grammar::TypeKeyword::none), tfpp::grammar::TypeKeyword)
GIVES((tfpp::grammar::TypeKeyword::string), tfpp::grammar::TypeKeyword)
GIVES((tfpp::grammar::TypeKeyword::number), tfpp::grammar::TypeKeyword)
GIVES((tfpp::grammar::TypeKeyword::boolean), tfpp::grammar::TypeKeyword)
GIVES((tfpp::grammar::TypeKeyword::any), tfpp::grammar::TypeKeyword)
GIVES((tfpp::grammar::TypeKeyword::list), tfpp::grammar::TypeKeyword)
GIVES((tfpp::grammar::TypeKeyword::set), tfpp::grammar::TypeKeyword)
GIVES((tfpp::grammar::TypeKeyword::map), tfpp::grammar::TypeKeyword)
GIVES((tfpp::grammar::TypeKeyword::tuple), tfpp::grammar::TypeKeyword)
GIVES((tfpp::grammar::TypeKeyword::object), tfpp::grammar::TypeKeyword)
GIVES((tfpp::grammar::TypeKeyword::optional), tfpp::grammar::TypeKeyword)
NAME(tfpp::grammar::Product)
GIVES((tfpp::grammar::Product::terraform), tfpp::grammar::Product)
GIVES((tfpp::grammar::Product::opentofu), tfpp::grammar::Product)
NAME(tfpp::grammar::Reading)
GIVES((tfpp::grammar::Reading::expression), tfpp::grammar::Reading)
GIVES((tfpp::grammar::Reading::literal_string), tfpp::grammar::Reading)
GIVES((tfpp::grammar::Reading::literal_bool), tfpp::grammar::Reading)
GIVES((tfpp::grammar::Reading::literal_identifier), tfpp::grammar::Reading)
GIVES((tfpp::grammar::Reading::literal_data), tfpp::grammar::Reading)
GIVES((tfpp::grammar::Reading::version_constraint), tfpp::grammar::Reading)
GIVES((tfpp::grammar::Reading::traversal), tfpp::grammar::Reading)
GIVES((tfpp::grammar::Reading::traversal_list), tfpp::grammar::Reading)
GIVES((tfpp::grammar::Reading::keyword), tfpp::grammar::Reading)
GIVES((tfpp::grammar::Reading::keyword_list), tfpp::grammar::Reading)
GIVES((tfpp::grammar::Reading::all_or_relative_traversals), tfpp::grammar::Reading)
GIVES((tfpp::grammar::Reading::native_expression), tfpp::grammar::Reading)
GIVES((tfpp::grammar::Reading::native_expression_list), tfpp::grammar::Reading)
GIVES((tfpp::grammar::Reading::type_expression), tfpp::grammar::Reading)
GIVES((tfpp::grammar::Reading::provider_reference), tfpp::grammar::Reading)
GIVES((tfpp::grammar::Reading::provider_references), tfpp::grammar::Reading)
GIVES((tfpp::grammar::Reading::provider_requirement), tfpp::grammar::Reading)
GIVES((tfpp::grammar::Reading::module_address), tfpp::grammar::Reading)
GIVES((tfpp::grammar::Reading::module_version), tfpp::grammar::Reading)
GIVES((tfpp::grammar::Reading::backend_argument), tfpp::grammar::Reading)
GIVES((tfpp::grammar::Reading::lifecycle_bool), tfpp::grammar::Reading)
GIVES((tfpp::grammar::Reading::mock_data), tfpp::grammar::Reading)
NAME(tfpp::grammar::Role)
GIVES((tfpp::grammar::Role::none), tfpp::grammar::Role)
GIVES((tfpp::grammar::Role::count), tfpp::grammar::Role)
GIVES((tfpp::grammar::Role::for_each), tfpp::grammar::Role)
GIVES((tfpp::grammar::Role::dynamic_for_each), tfpp::grammar::Role)
GIVES((tfpp::grammar::Role::import_for_each), tfpp::grammar::Role)
GIVES((tfpp::grammar::Role::enabled), tfpp::grammar::Role)
GIVES((tfpp::grammar::Role::dependencies), tfpp::grammar::Role)
GIVES((tfpp::grammar::Role::condition), tfpp::grammar::Role)
GIVES((tfpp::grammar::Role::error_message), tfpp::grammar::Role)
GIVES((tfpp::grammar::Role::generated_labels), tfpp::grammar::Role)
GIVES((tfpp::grammar::Role::import_id), tfpp::grammar::Role)
GIVES((tfpp::grammar::Role::replace_triggers), tfpp::grammar::Role)
GIVES((tfpp::grammar::Role::triggered_actions), tfpp::grammar::Role)
GIVES((tfpp::grammar::Role::expected_failures), tfpp::grammar::Role)
NAME(tfpp::grammar::NameKind)
GIVES((tfpp::grammar::NameKind::identifier), tfpp::grammar::NameKind)
GIVES((tfpp::grammar::NameKind::provider_local_name), tfpp::grammar::NameKind)
GIVES((tfpp::grammar::NameKind::text), tfpp::grammar::NameKind)
NAME(tfpp::grammar::Occurrence)
GIVES((tfpp::grammar::Occurrence::optional_once), tfpp::grammar::Occurrence)
GIVES((tfpp::grammar::Occurrence::exactly_once), tfpp::grammar::Occurrence)
GIVES((tfpp::grammar::Occurrence::any_number), tfpp::grammar::Occurrence)
GIVES((tfpp::grammar::Occurrence::at_least_once), tfpp::grammar::Occurrence)
NAME(tfpp::grammar::Content)
GIVES((tfpp::grammar::Content::closed), tfpp::grammar::Content)
GIVES((tfpp::grammar::Content::free_form), tfpp::grammar::Content)
GIVES((tfpp::grammar::Content::declared_arguments), tfpp::grammar::Content)
GIVES((tfpp::grammar::Content::open), tfpp::grammar::Content)
GIVES((tfpp::grammar::Content::provider_schema), tfpp::grammar::Content)
NAME(tfpp::grammar::Uniqueness)
GIVES((tfpp::grammar::Uniqueness::none), tfpp::grammar::Uniqueness)
GIVES((tfpp::grammar::Uniqueness::labels), tfpp::grammar::Uniqueness)
GIVES((tfpp::grammar::Uniqueness::labels_and_identity), tfpp::grammar::Uniqueness)
GIVES((tfpp::grammar::Uniqueness::arguments), tfpp::grammar::Uniqueness)
GIVES((tfpp::grammar::Uniqueness::identity), tfpp::grammar::Uniqueness)
GIVES((tfpp::grammar::Uniqueness::module), tfpp::grammar::Uniqueness)
GIVES((tfpp::grammar::Uniqueness::labels_in_module), tfpp::grammar::Uniqueness)
GIVES((tfpp::grammar::built_in_host), std::string_view)
GIVES((tfpp::grammar::built_in_namespace), std::string_view)
GIVES((tfpp::grammar::built_in_provider), std::string_view)
VALID(tfpp::grammar::built_in_resources)
GIVES((tfpp::grammar::removed_functions_since), tfpp::grammar::Since)
GIVES((tfpp::grammar::optional_attributes_since), tfpp::grammar::Since)
GIVES((tfpp::grammar::terraform_data_since), tfpp::grammar::Since)
GIVES((tfpp::grammar::import_id_expression_since), tfpp::grammar::Since)
GIVES((tfpp::grammar::scoped_functions_since), tfpp::grammar::Since)
GIVES((tfpp::grammar::cross_object_validation_since), tfpp::grammar::Since)
GIVES((tfpp::grammar::applying_since), tfpp::grammar::Since)
GIVES((tfpp::grammar::write_only_since), tfpp::grammar::Since)
GIVES((tfpp::grammar::any_ephemeral_output_value_since), tfpp::grammar::Since)
GIVES((tfpp::grammar::checked_triggers_since), tfpp::grammar::Since)
GIVES((tfpp::grammar::data_store_since), tfpp::grammar::Since)
GIVES((tfpp::grammar::short_circuit_since), tfpp::grammar::Since)
GIVES((tfpp::grammar::nested_imports_since), tfpp::grammar::Since)
GIVES((tfpp::grammar::caller_since), tfpp::grammar::Since)
GIVES((tfpp::grammar::provider_requirement_expressions_since), tfpp::grammar::Since)
GIVES((tfpp::grammar::bare_chain_since), tfpp::grammar::Since)
GIVES((tfpp::grammar::experiments_ignored_since), tfpp::grammar::Since)
VALID(tfpp::grammar::block_overrides)
VALID(tfpp::grammar::nested_block_overrides)
VALID(tfpp::grammar::argument_overrides)
VALID(tfpp::grammar::moved_arguments)
GIVES((tfpp::grammar::moved_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::removed_lifecycle_arguments)
GIVES((tfpp::grammar::removed_lifecycle_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::removed_arguments)
VALID(tfpp::grammar::removed_blocks)
GIVES((tfpp::grammar::removed_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::import_arguments)
GIVES((tfpp::grammar::import_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::scoped_data_arguments)
VALID(tfpp::grammar::scoped_data_blocks)
GIVES((tfpp::grammar::scoped_data_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::check_blocks)
GIVES((tfpp::grammar::check_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::module_file_blocks)
GIVES((tfpp::grammar::module_file), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::tfvars_file), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::tfbackend_file), tfpp::grammar::BlockType)
VALID(tfpp::grammar::query_file_blocks)
GIVES((tfpp::grammar::query_file), tfpp::grammar::BlockType)
VALID(tfpp::grammar::name_label)
VALID(tfpp::grammar::type_label)
VALID(tfpp::grammar::type_and_name_labels)
VALID(tfpp::grammar::provider_label)
VALID(tfpp::grammar::condition_arguments)
GIVES((tfpp::grammar::validation_block), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::precondition_block), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::postcondition_block), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::assert_block), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::schema_escape_block), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::argument_escape_block), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::provider_nested_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::key_label)
GIVES((tfpp::grammar::provider_map_block), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::unplaced_body), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::dynamic_content_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::dynamic_labels)
VALID(tfpp::grammar::dynamic_arguments)
VALID(tfpp::grammar::dynamic_blocks)
GIVES((tfpp::grammar::dynamic_block), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::config_block), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::backend_nested_block), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::encryption_nested_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::backend_label)
VALID(tfpp::grammar::action_events)
VALID(tfpp::grammar::action_failures)
VALID(tfpp::grammar::action_trigger_arguments)
GIVES((tfpp::grammar::action_trigger_block), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::enabled_since), tfpp::grammar::Since)
VALID(tfpp::grammar::resource_lifecycle_arguments)
VALID(tfpp::grammar::resource_lifecycle_blocks)
GIVES((tfpp::grammar::resource_lifecycle_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::reading_lifecycle_arguments)
VALID(tfpp::grammar::reading_lifecycle_blocks)
GIVES((tfpp::grammar::managed_lifecycle_names), std::string_view)
GIVES((tfpp::grammar::data_lifecycle_block), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::ephemeral_lifecycle_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::connection_arguments)
GIVES((tfpp::grammar::connection_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::provisioner_times)
VALID(tfpp::grammar::provisioner_failures)
GIVES((tfpp::grammar::provisioner_when), tfpp::grammar::Argument)
GIVES((tfpp::grammar::provisioner_on_failure), tfpp::grammar::Argument)
VALID(tfpp::grammar::provisioner_blocks)
VALID(tfpp::grammar::rejected_provisioners)
VALID(tfpp::grammar::provisioner_label)
VALID(tfpp::grammar::provisioner_arguments)
GIVES((tfpp::grammar::provisioner_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::local_exec_arguments)
GIVES((tfpp::grammar::local_exec_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::remote_exec_arguments)
GIVES((tfpp::grammar::remote_exec_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::file_provisioner_arguments)
GIVES((tfpp::grammar::file_provisioner_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::resource_arguments)
VALID(tfpp::grammar::resource_blocks)
GIVES((tfpp::grammar::resource_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::data_blocks)
GIVES((tfpp::grammar::data_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::ephemeral_blocks)
GIVES((tfpp::grammar::ephemeral_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::config_blocks)
VALID(tfpp::grammar::list_arguments)
GIVES((tfpp::grammar::list_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::action_arguments)
GIVES((tfpp::grammar::action_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::provider_requirement_arguments)
GIVES((tfpp::grammar::required_providers_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::workspaces_arguments)
GIVES((tfpp::grammar::workspaces_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::cloud_arguments)
VALID(tfpp::grammar::cloud_blocks)
GIVES((tfpp::grammar::cloud_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::provider_meta_label)
GIVES((tfpp::grammar::provider_meta_block), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::backend_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::state_store_provider_label)
GIVES((tfpp::grammar::state_store_provider_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::state_store_blocks)
GIVES((tfpp::grammar::state_store_block), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::encryption_since), tfpp::grammar::Since)
VALID(tfpp::grammar::key_provider_arguments)
GIVES((tfpp::grammar::key_provider_block), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::encryption_method_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::encryption_target_arguments)
GIVES((tfpp::grammar::encryption_fallback_block), const tfpp::grammar::BlockType)
VALID(tfpp::grammar::encryption_target_blocks)
VALID(tfpp::grammar::enforceable_target_arguments)
GIVES((tfpp::grammar::encryption_state_block), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::encryption_plan_block), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::encryption_default_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::remote_state_data_source_label)
GIVES((tfpp::grammar::remote_state_data_source_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::remote_state_data_sources_blocks)
GIVES((tfpp::grammar::remote_state_data_sources_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::encryption_blocks)
GIVES((tfpp::grammar::encryption_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::terraform_editions)
VALID(tfpp::grammar::terraform_arguments)
VALID(tfpp::grammar::terraform_blocks)
GIVES((tfpp::grammar::terraform_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::compatible_with_arguments)
GIVES((tfpp::grammar::compatible_with_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::opentofu_editions)
VALID(tfpp::grammar::language_arguments)
VALID(tfpp::grammar::language_blocks)
GIVES((tfpp::grammar::language_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::provider_arguments)
VALID(tfpp::grammar::provider_blocks)
GIVES((tfpp::grammar::provider_block), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::mocks_since), tfpp::grammar::Since)
GIVES((tfpp::grammar::ephemeral_mocks_since), tfpp::grammar::Since)
VALID(tfpp::grammar::test_commands)
GIVES((tfpp::grammar::override_during), tfpp::grammar::Argument)
GIVES((tfpp::grammar::override_during_ephemeral), tfpp::grammar::Argument)
VALID(tfpp::grammar::override_resource_arguments)
GIVES((tfpp::grammar::override_resource_block), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::override_data_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::override_ephemeral_arguments)
GIVES((tfpp::grammar::override_ephemeral_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::override_module_arguments)
GIVES((tfpp::grammar::override_module_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::mock_resource_arguments)
GIVES((tfpp::grammar::mock_resource_block), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::mock_data_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::mock_ephemeral_arguments)
GIVES((tfpp::grammar::mock_ephemeral_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::mock_provider_arguments)
VALID(tfpp::grammar::mock_blocks)
GIVES((tfpp::grammar::mock_provider_block), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::variables_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::run_module_arguments)
GIVES((tfpp::grammar::run_module_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::plan_modes)
VALID(tfpp::grammar::plan_options_arguments)
GIVES((tfpp::grammar::plan_options_block), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::run_backend_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::run_arguments)
VALID(tfpp::grammar::run_blocks)
GIVES((tfpp::grammar::run_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::test_arguments)
GIVES((tfpp::grammar::test_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::test_provider_arguments)
GIVES((tfpp::grammar::test_provider_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::test_file_blocks)
GIVES((tfpp::grammar::test_file), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::mock_file), tfpp::grammar::BlockType)
VALID(tfpp::grammar::rejected_variable_names)
VALID(tfpp::grammar::variable_label)
VALID(tfpp::grammar::variable_arguments)
VALID(tfpp::grammar::variable_blocks)
GIVES((tfpp::grammar::variable_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::output_arguments)
VALID(tfpp::grammar::output_blocks)
GIVES((tfpp::grammar::output_block), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::locals_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::module_lifecycle_arguments)
GIVES((tfpp::grammar::module_lifecycle_block), tfpp::grammar::BlockType)
VALID(tfpp::grammar::module_arguments)
VALID(tfpp::grammar::module_blocks)
GIVES((tfpp::grammar::module_block), tfpp::grammar::BlockType)
GIVES((tfpp::grammar::never), tfpp::grammar::Version)
GIVES((tfpp::grammar::latest), tfpp::grammar::Version)
GIVES((tfpp::grammar::experimental), tfpp::grammar::Since)
GIVES((tfpp::grammar::available(a<tfpp::grammar::Since>(), a<tfpp::grammar::Product>(), a<tfpp::grammar::Version>())), bool)
GIVES((tfpp::grammar::available(a<tfpp::grammar::Since>(), a<tfpp::grammar::Target>())), bool)
GIVES((tfpp::grammar::later(a<tfpp::grammar::Since>(), a<tfpp::grammar::Since>())), tfpp::grammar::Since)
GIVES((tfpp::grammar::since_of(a<const tfpp::grammar::NestedBlock&>())), tfpp::grammar::Since)
GIVES((tfpp::grammar::is_same_name(a<std::string_view>(), a<std::string_view>())), bool)
GIVES((tfpp::grammar::has_word(a<std::string_view>(), a<std::string_view>())), bool)
GIVES((tfpp::grammar::find_argument(a<tfpp::grammar::List<tfpp::grammar::Argument>>(), a<std::string_view>())), const tfpp::grammar::Argument*)
GIVES((tfpp::grammar::find_argument(a<const tfpp::grammar::BlockType&>(), a<std::string_view>())), const tfpp::grammar::Argument*)
GIVES((tfpp::grammar::find_nested_block(a<const tfpp::grammar::BlockType&>(), a<std::string_view>())), const tfpp::grammar::NestedBlock*)
GIVES((tfpp::grammar::find_block(a<const tfpp::grammar::BlockType&>(), a<std::string_view>())), const tfpp::grammar::BlockType*)
GIVES((tfpp::grammar::unlisted_block(a<const tfpp::grammar::BlockType&>())), const tfpp::grammar::BlockType*)
GIVES((tfpp::grammar::is_top_level(a<const tfpp::grammar::BlockType&>())), bool)
GIVES((tfpp::grammar::provisioner_block_of(a<std::string_view>())), const tfpp::grammar::BlockType&)
GIVES((tfpp::grammar::accepts_argument(a<const tfpp::grammar::BlockType&>(), a<std::string_view>())), bool)
GIVES((tfpp::grammar::is_reserved(a<const tfpp::grammar::BlockType&>(), a<std::string_view>())), bool)
GIVES((tfpp::grammar::is_rejected(a<const tfpp::grammar::Label&>(), a<std::string_view>(), a<tfpp::grammar::Target>())), bool)
GIVES((tfpp::grammar::has_keyword(a<const tfpp::grammar::Argument&>(), a<std::string_view>())), bool)
GIVES((tfpp::grammar::has_keyword(a<const tfpp::grammar::Argument&>(), a<std::string_view>(), a<tfpp::grammar::Target>())), bool)
GIVES((tfpp::grammar::role_of(a<const tfpp::grammar::BlockType&>(), a<std::string_view>())), tfpp::grammar::Role)
GIVES((tfpp::grammar::reading_of(a<const tfpp::grammar::BlockType&>(), a<std::string_view>())), tfpp::grammar::Reading)
GIVES((tfpp::grammar::expression_since(a<tfpp::grammar::Reading>())), tfpp::grammar::Since)
GIVES((tfpp::grammar::provider_instance_since(a<bool>())), tfpp::grammar::Since)
GIVES((tfpp::grammar::reading_for(a<tfpp::grammar::Reading>(), a<tfpp::grammar::Target>())), tfpp::grammar::Reading)
GIVES((tfpp::grammar::nearest_name(a<const tfpp::grammar::BlockType&>(), a<std::string_view>())), std::string_view)
GIVES((tfpp::grammar::implied_local_name(a<std::string_view>())), std::string_view)
GIVES((tfpp::grammar::find_built_in_resource(a<const tfpp::grammar::BlockType&>(), a<std::string_view>())), const tfpp::grammar::BuiltInResource*)
GIVES((tfpp::grammar::has_built_in_block(a<std::string_view>(), a<std::string_view>())), bool)
GIVES((tfpp::grammar::is_impure_function(a<std::string_view>())), bool)
GIVES((tfpp::grammar::catches_errors(a<std::string_view>())), bool)
GIVES((tfpp::grammar::is_removed_function(a<std::string_view>())), bool)
GIVES((tfpp::grammar::block_override(a<const tfpp::grammar::BlockType&>())), tfpp::grammar::BlockOverride)
GIVES((tfpp::grammar::nested_block_override(a<const tfpp::grammar::BlockType&>())), tfpp::grammar::OverrideEffect)
GIVES((tfpp::grammar::argument_override(a<const tfpp::grammar::BlockType&>(), a<std::string_view>())), tfpp::grammar::ArgumentOverride)
GIVES((tfpp::grammar::type_keyword(a<std::string_view>())), tfpp::grammar::TypeKeyword)
GIVES((tfpp::grammar::is_complete_type(a<tfpp::grammar::TypeKeyword>())), bool)
GIVES((tfpp::grammar::is_collection(a<tfpp::grammar::TypeKeyword>())), bool)
GIVES((tfpp::grammar::converts_to_true(a<std::string_view>())), bool)
GIVES((tfpp::grammar::converts_to_false(a<std::string_view>())), bool)
GIVES((tfpp::grammar::converts_to_bool(a<std::string_view>())), bool)
GIVES((tfpp::grammar::is_required(a<const tfpp::grammar::NestedBlock&>())), bool)
GIVES((tfpp::grammar::take_word(a<std::string_view&>())), std::string_view)
GIVES((tfpp::grammar::any_required(a<tfpp::grammar::List<tfpp::grammar::Argument>>(), a<tfpp::grammar::List<tfpp::grammar::NestedBlock>>())), bool)
GIVES((tfpp::grammar::version_text(a<tfpp::grammar::Version>())), std::string)
GIVES((tfpp::grammar::product_name(a<tfpp::grammar::Product>())), std::string_view)
GIVES((tfpp::grammar::target_text(a<tfpp::grammar::Target>())), std::string)
GIVES((tfpp::grammar::since_text(a<tfpp::grammar::Since>())), std::string)
GIVES((tfpp::grammar::unavailable_text(a<std::string_view>(), a<tfpp::grammar::Since>(), a<tfpp::grammar::Target>())), std::string)
NAME(tfpp::grammar::Argument)
static_assert(std::is_default_constructible_v<tfpp::grammar::Argument>);
static_assert(std::is_copy_constructible_v<tfpp::grammar::Argument>);
static_assert(std::is_move_constructible_v<tfpp::grammar::Argument>);
static_assert(std::is_copy_assignable_v<tfpp::grammar::Argument>);
static_assert(std::is_move_assignable_v<tfpp::grammar::Argument>);
GIVES((a<tfpp::grammar::Argument&>().name), std::string_view&)
GIVES((a<tfpp::grammar::Argument&>().reading), tfpp::grammar::Reading&)
GIVES((a<tfpp::grammar::Argument&>().required), bool&)
GIVES((a<tfpp::grammar::Argument&>().since), tfpp::grammar::Since&)
GIVES((a<tfpp::grammar::Argument&>().keywords), tfpp::grammar::List<tfpp::grammar::Word>&)
GIVES((a<tfpp::grammar::Argument&>().excludes), std::string_view&)
GIVES((a<tfpp::grammar::Argument&>().needs), std::string_view&)
GIVES((a<tfpp::grammar::Argument&>().role), tfpp::grammar::Role&)
GIVES((a<tfpp::grammar::Argument&>().ordered), bool&)
VALID(tfpp::grammar::Argument{.name = a<decltype(tfpp::grammar::Argument::name)>(), .reading = a<decltype(tfpp::grammar::Argument::reading)>(), .required = a<decltype(tfpp::grammar::Argument::required)>(), .since = a<decltype(tfpp::grammar::Argument::since)>(), .keywords = a<decltype(tfpp::grammar::Argument::keywords)>(), .excludes = a<decltype(tfpp::grammar::Argument::excludes)>(), .needs = a<decltype(tfpp::grammar::Argument::needs)>(), .role = a<decltype(tfpp::grammar::Argument::role)>(), .ordered = a<decltype(tfpp::grammar::Argument::ordered)>()})
NAME(tfpp::grammar::ArgumentOverride)
static_assert(std::is_default_constructible_v<tfpp::grammar::ArgumentOverride>);
static_assert(std::is_copy_constructible_v<tfpp::grammar::ArgumentOverride>);
static_assert(std::is_move_constructible_v<tfpp::grammar::ArgumentOverride>);
static_assert(std::is_copy_assignable_v<tfpp::grammar::ArgumentOverride>);
static_assert(std::is_move_assignable_v<tfpp::grammar::ArgumentOverride>);
GIVES((a<tfpp::grammar::ArgumentOverride&>().block), const tfpp::grammar::BlockType*&)
GIVES((a<tfpp::grammar::ArgumentOverride&>().name), std::string_view&)
GIVES((a<tfpp::grammar::ArgumentOverride&>().effect), tfpp::grammar::OverrideEffect&)
GIVES((a<tfpp::grammar::ArgumentOverride&>().loses_to), std::string_view&)
GIVES((a<tfpp::grammar::ArgumentOverride&>().wins_over), std::string_view&)
VALID(tfpp::grammar::ArgumentOverride{.block = a<decltype(tfpp::grammar::ArgumentOverride::block)>(), .name = a<decltype(tfpp::grammar::ArgumentOverride::name)>(), .effect = a<decltype(tfpp::grammar::ArgumentOverride::effect)>(), .loses_to = a<decltype(tfpp::grammar::ArgumentOverride::loses_to)>(), .wins_over = a<decltype(tfpp::grammar::ArgumentOverride::wins_over)>()})
NAME(tfpp::grammar::BlockOverride)
static_assert(std::is_default_constructible_v<tfpp::grammar::BlockOverride>);
static_assert(std::is_copy_constructible_v<tfpp::grammar::BlockOverride>);
static_assert(std::is_move_constructible_v<tfpp::grammar::BlockOverride>);
static_assert(std::is_copy_assignable_v<tfpp::grammar::BlockOverride>);
static_assert(std::is_move_assignable_v<tfpp::grammar::BlockOverride>);
GIVES((a<tfpp::grammar::BlockOverride&>().block), const tfpp::grammar::BlockType*&)
GIVES((a<tfpp::grammar::BlockOverride&>().effect), tfpp::grammar::OverrideEffect&)
GIVES((a<tfpp::grammar::BlockOverride&>().missing_base), std::string_view&)
VALID(tfpp::grammar::BlockOverride{.block = a<decltype(tfpp::grammar::BlockOverride::block)>(), .effect = a<decltype(tfpp::grammar::BlockOverride::effect)>(), .missing_base = a<decltype(tfpp::grammar::BlockOverride::missing_base)>()})
NAME(tfpp::grammar::BlockType)
static_assert(std::is_default_constructible_v<tfpp::grammar::BlockType>);
static_assert(std::is_copy_constructible_v<tfpp::grammar::BlockType>);
static_assert(std::is_move_constructible_v<tfpp::grammar::BlockType>);
static_assert(std::is_copy_assignable_v<tfpp::grammar::BlockType>);
static_assert(std::is_move_assignable_v<tfpp::grammar::BlockType>);
GIVES((a<tfpp::grammar::BlockType&>().name), std::string_view&)
GIVES((a<tfpp::grammar::BlockType&>().labels), tfpp::grammar::List<tfpp::grammar::Label>&)
GIVES((a<tfpp::grammar::BlockType&>().content), tfpp::grammar::Content&)
GIVES((a<tfpp::grammar::BlockType&>().rest), tfpp::grammar::Reading&)
GIVES((a<tfpp::grammar::BlockType&>().rest_name), tfpp::grammar::NameKind&)
GIVES((a<tfpp::grammar::BlockType&>().arguments), tfpp::grammar::List<tfpp::grammar::Argument>&)
GIVES((a<tfpp::grammar::BlockType&>().blocks), tfpp::grammar::List<tfpp::grammar::NestedBlock>&)
GIVES((a<tfpp::grammar::BlockType&>().reserved), std::string_view&)
GIVES((a<tfpp::grammar::BlockType&>().uniqueness), tfpp::grammar::Uniqueness&)
GIVES((a<tfpp::grammar::BlockType&>().identity), std::string_view&)
GIVES((a<tfpp::grammar::BlockType&>().multiplied_by), std::string_view&)
GIVES((a<tfpp::grammar::BlockType&>().ordered), bool&)
GIVES((a<tfpp::grammar::BlockType&>().escape_may_hold_required), bool&)
GIVES((a<tfpp::grammar::BlockType&>().merges), bool&)
GIVES((a<tfpp::grammar::BlockType&>().since), tfpp::grammar::Since&)
GIVES((a<tfpp::grammar::BlockType&>().has_required_items), bool&)
VALID(tfpp::grammar::BlockType{.name = a<decltype(tfpp::grammar::BlockType::name)>(), .labels = a<decltype(tfpp::grammar::BlockType::labels)>(), .content = a<decltype(tfpp::grammar::BlockType::content)>(), .rest = a<decltype(tfpp::grammar::BlockType::rest)>(), .rest_name = a<decltype(tfpp::grammar::BlockType::rest_name)>(), .arguments = a<decltype(tfpp::grammar::BlockType::arguments)>(), .blocks = a<decltype(tfpp::grammar::BlockType::blocks)>(), .reserved = a<decltype(tfpp::grammar::BlockType::reserved)>(), .uniqueness = a<decltype(tfpp::grammar::BlockType::uniqueness)>(), .identity = a<decltype(tfpp::grammar::BlockType::identity)>(), .multiplied_by = a<decltype(tfpp::grammar::BlockType::multiplied_by)>(), .ordered = a<decltype(tfpp::grammar::BlockType::ordered)>(), .escape_may_hold_required = a<decltype(tfpp::grammar::BlockType::escape_may_hold_required)>(), .merges = a<decltype(tfpp::grammar::BlockType::merges)>(), .since = a<decltype(tfpp::grammar::BlockType::since)>(), .has_required_items = a<decltype(tfpp::grammar::BlockType::has_required_items)>()})
NAME(tfpp::grammar::BuiltInResource)
static_assert(std::is_default_constructible_v<tfpp::grammar::BuiltInResource>);
static_assert(std::is_copy_constructible_v<tfpp::grammar::BuiltInResource>);
static_assert(std::is_move_constructible_v<tfpp::grammar::BuiltInResource>);
static_assert(std::is_copy_assignable_v<tfpp::grammar::BuiltInResource>);
static_assert(std::is_move_assignable_v<tfpp::grammar::BuiltInResource>);
GIVES((a<tfpp::grammar::BuiltInResource&>().block), const tfpp::grammar::BlockType*&)
GIVES((a<tfpp::grammar::BuiltInResource&>().type), std::string_view&)
GIVES((a<tfpp::grammar::BuiltInResource&>().since), tfpp::grammar::Since&)
VALID(tfpp::grammar::BuiltInResource{.block = a<decltype(tfpp::grammar::BuiltInResource::block)>(), .type = a<decltype(tfpp::grammar::BuiltInResource::type)>(), .since = a<decltype(tfpp::grammar::BuiltInResource::since)>()})
NAME(tfpp::grammar::Label)
static_assert(std::is_default_constructible_v<tfpp::grammar::Label>);
static_assert(std::is_copy_constructible_v<tfpp::grammar::Label>);
static_assert(std::is_move_constructible_v<tfpp::grammar::Label>);
static_assert(std::is_copy_assignable_v<tfpp::grammar::Label>);
static_assert(std::is_move_assignable_v<tfpp::grammar::Label>);
GIVES((a<tfpp::grammar::Label&>().name), std::string_view&)
GIVES((a<tfpp::grammar::Label&>().kind), tfpp::grammar::NameKind&)
GIVES((a<tfpp::grammar::Label&>().rejected), tfpp::grammar::List<tfpp::grammar::Word>&)
VALID(tfpp::grammar::Label{.name = a<decltype(tfpp::grammar::Label::name)>(), .kind = a<decltype(tfpp::grammar::Label::kind)>(), .rejected = a<decltype(tfpp::grammar::Label::rejected)>()})
NAME(tfpp::grammar::List)
NAME(tfpp::grammar::NestedBlock)
static_assert(std::is_default_constructible_v<tfpp::grammar::NestedBlock>);
static_assert(std::is_copy_constructible_v<tfpp::grammar::NestedBlock>);
static_assert(std::is_move_constructible_v<tfpp::grammar::NestedBlock>);
static_assert(std::is_copy_assignable_v<tfpp::grammar::NestedBlock>);
static_assert(std::is_move_assignable_v<tfpp::grammar::NestedBlock>);
GIVES((a<tfpp::grammar::NestedBlock&>().type), const tfpp::grammar::BlockType*&)
GIVES((a<tfpp::grammar::NestedBlock&>().occurrence), tfpp::grammar::Occurrence&)
GIVES((a<tfpp::grammar::NestedBlock&>().since), tfpp::grammar::Since&)
GIVES((a<tfpp::grammar::NestedBlock&>().excludes), std::string_view&)
VALID(tfpp::grammar::NestedBlock{.type = a<decltype(tfpp::grammar::NestedBlock::type)>(), .occurrence = a<decltype(tfpp::grammar::NestedBlock::occurrence)>(), .since = a<decltype(tfpp::grammar::NestedBlock::since)>(), .excludes = a<decltype(tfpp::grammar::NestedBlock::excludes)>()})
NAME(tfpp::grammar::NestedBlockOverride)
static_assert(std::is_default_constructible_v<tfpp::grammar::NestedBlockOverride>);
static_assert(std::is_copy_constructible_v<tfpp::grammar::NestedBlockOverride>);
static_assert(std::is_move_constructible_v<tfpp::grammar::NestedBlockOverride>);
static_assert(std::is_copy_assignable_v<tfpp::grammar::NestedBlockOverride>);
static_assert(std::is_move_assignable_v<tfpp::grammar::NestedBlockOverride>);
GIVES((a<tfpp::grammar::NestedBlockOverride&>().type), std::string_view&)
GIVES((a<tfpp::grammar::NestedBlockOverride&>().effect), tfpp::grammar::OverrideEffect&)
VALID(tfpp::grammar::NestedBlockOverride{.type = a<decltype(tfpp::grammar::NestedBlockOverride::type)>(), .effect = a<decltype(tfpp::grammar::NestedBlockOverride::effect)>()})
NAME(tfpp::grammar::Since)
static_assert(std::is_default_constructible_v<tfpp::grammar::Since>);
static_assert(std::is_copy_constructible_v<tfpp::grammar::Since>);
static_assert(std::is_move_constructible_v<tfpp::grammar::Since>);
static_assert(std::is_copy_assignable_v<tfpp::grammar::Since>);
static_assert(std::is_move_assignable_v<tfpp::grammar::Since>);
static_assert(std::equality_comparable<tfpp::grammar::Since>);
GIVES((a<tfpp::grammar::Since&>().terraform), tfpp::grammar::Version&)
GIVES((a<tfpp::grammar::Since&>().opentofu), tfpp::grammar::Version&)
GIVES((a<tfpp::grammar::Since>() == a<tfpp::grammar::Since>()), bool)
VALID(tfpp::grammar::Since{.terraform = a<decltype(tfpp::grammar::Since::terraform)>(), .opentofu = a<decltype(tfpp::grammar::Since::opentofu)>()})
NAME(tfpp::grammar::Target)
static_assert(std::is_default_constructible_v<tfpp::grammar::Target>);
static_assert(std::is_copy_constructible_v<tfpp::grammar::Target>);
static_assert(std::is_move_constructible_v<tfpp::grammar::Target>);
static_assert(std::is_copy_assignable_v<tfpp::grammar::Target>);
static_assert(std::is_move_assignable_v<tfpp::grammar::Target>);
GIVES((a<tfpp::grammar::Target&>().product), tfpp::grammar::Product&)
GIVES((a<tfpp::grammar::Target&>().version), tfpp::grammar::Version&)
VALID(tfpp::grammar::Target{.product = a<decltype(tfpp::grammar::Target::product)>(), .version = a<decltype(tfpp::grammar::Target::version)>()})
NAME(tfpp::grammar::Version)
static_assert(std::is_default_constructible_v<tfpp::grammar::Version>);
static_assert(std::is_copy_constructible_v<tfpp::grammar::Version>);
static_assert(std::is_move_constructible_v<tfpp::grammar::Version>);
static_assert(std::is_copy_assignable_v<tfpp::grammar::Version>);
static_assert(std::is_move_assignable_v<tfpp::grammar::Version>);
static_assert(std::equality_comparable<tfpp::grammar::Version>);
GIVES((a<tfpp::grammar::Version&>().major), std::uint8_t&)
GIVES((a<tfpp::grammar::Version&>().minor), std::uint8_t&)
VALID(a<tfpp::grammar::Version>() <=> a<tfpp::grammar::Version>())
VALID(tfpp::grammar::Version{.major = a<decltype(tfpp::grammar::Version::major)>(), .minor = a<decltype(tfpp::grammar::Version::minor)>()})
NAME(tfpp::grammar::Word)
static_assert(std::is_default_constructible_v<tfpp::grammar::Word>);
static_assert(std::is_copy_constructible_v<tfpp::grammar::Word>);
static_assert(std::is_move_constructible_v<tfpp::grammar::Word>);
static_assert(std::is_copy_assignable_v<tfpp::grammar::Word>);
static_assert(std::is_move_assignable_v<tfpp::grammar::Word>);
GIVES((a<tfpp::grammar::Word&>().text), std::string_view&)
GIVES((a<tfpp::grammar::Word&>().since), tfpp::grammar::Since&)
VALID(tfpp::grammar::Word{.text = a<decltype(tfpp::grammar::Word::text)>(), .since = a<decltype(tfpp::grammar::Word::since)>()})
NAME(tfpp::literals::operator""_tf)
GIVES((tfpp::path::module), tfpp::Expr)
GIVES((tfpp::path::root), tfpp::Expr)
GIVES((tfpp::path::cwd), tfpp::Expr)
NAME(tfpp::terraform)
GIVES((tfpp::terraform::workspace), tfpp::Expr)
GIVES((tfpp::terraform::applying), tfpp::Expr)
GIVES((tfpp::testing::creates()), tfpp::testing::ChangeSelector)
GIVES((tfpp::testing::creates(a<std::string_view>())), tfpp::testing::ChangeSelector)
GIVES((tfpp::testing::updates()), tfpp::testing::ChangeSelector)
GIVES((tfpp::testing::updates(a<std::string_view>())), tfpp::testing::ChangeSelector)
GIVES((tfpp::testing::replaces()), tfpp::testing::ChangeSelector)
GIVES((tfpp::testing::replaces(a<std::string_view>())), tfpp::testing::ChangeSelector)
GIVES((tfpp::testing::destroys()), tfpp::testing::ChangeSelector)
GIVES((tfpp::testing::destroys(a<std::string_view>())), tfpp::testing::ChangeSelector)
GIVES((tfpp::testing::creates(a<const tfpp::Plan&>(), a<std::string_view>(), a<const tfpp::testing::Expectation&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::updates(a<const tfpp::Plan&>(), a<std::string_view>(), a<const tfpp::testing::Expectation&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::replaces(a<const tfpp::Plan&>(), a<std::string_view>(), a<const tfpp::testing::Expectation&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::destroys(a<const tfpp::Plan&>(), a<std::string_view>(), a<const tfpp::testing::Expectation&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::has_resource(a<const tfpp::testing::Subject&>(), a<std::string_view>(), a<const tfpp::testing::Expectation&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::has_data_source(a<const tfpp::testing::Subject&>(), a<std::string_view>(), a<const tfpp::testing::Expectation&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::has_output(a<const tfpp::testing::Subject&>(), a<std::string_view>(), a<const tfpp::testing::Expectation&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::has_variable(a<const tfpp::testing::Subject&>(), a<std::string_view>(), a<const tfpp::testing::Expectation&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::has_module(a<const tfpp::testing::Subject&>(), a<std::string_view>(), a<const tfpp::testing::Expectation&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::has_provider(a<const tfpp::testing::Subject&>(), a<std::string_view>(), a<const tfpp::testing::Expectation&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::has_resource<tfpp::built_in::Data>(a<const tfpp::testing::Subject&>(), a<std::string_view>(), a<const tfpp::testing::Expectation&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::has_data_source<tfpp::built_in::data::RemoteState>(a<const tfpp::testing::Subject&>(), a<std::string_view>(), a<const tfpp::testing::Expectation&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::resources()), tfpp::testing::Selector)
GIVES((tfpp::testing::resources(a<std::string_view>())), tfpp::testing::Selector)
GIVES((tfpp::testing::data_sources()), tfpp::testing::Selector)
GIVES((tfpp::testing::data_sources(a<std::string_view>())), tfpp::testing::Selector)
GIVES((tfpp::testing::ephemerals()), tfpp::testing::Selector)
GIVES((tfpp::testing::ephemerals(a<std::string_view>())), tfpp::testing::Selector)
GIVES((tfpp::testing::variables()), tfpp::testing::Selector)
GIVES((tfpp::testing::variables(a<std::string_view>())), tfpp::testing::Selector)
GIVES((tfpp::testing::outputs()), tfpp::testing::Selector)
GIVES((tfpp::testing::outputs(a<std::string_view>())), tfpp::testing::Selector)
GIVES((tfpp::testing::modules()), tfpp::testing::Selector)
GIVES((tfpp::testing::modules(a<std::string_view>())), tfpp::testing::Selector)
GIVES((tfpp::testing::providers()), tfpp::testing::Selector)
GIVES((tfpp::testing::providers(a<std::string_view>())), tfpp::testing::Selector)
GIVES((tfpp::testing::locals()), tfpp::testing::Selector)
GIVES((tfpp::testing::locals(a<std::string_view>())), tfpp::testing::Selector)
GIVES((tfpp::testing::blocks(a<std::string_view>())), tfpp::testing::Selector)
GIVES((tfpp::testing::blocks(a<std::string_view>(), a<std::string_view>())), tfpp::testing::Selector)
VALID(tfpp::testing::terraform_is_available)
GIVES((tfpp::testing::unknown()), tfpp::testing::Matcher)
GIVES((tfpp::testing::has(a<const tfpp::Plan&>(), a<const tfpp::testing::ChangeSelector&>(), a<const tfpp::testing::Expectation&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::none(a<const tfpp::Plan&>(), a<const tfpp::testing::ChangeSelector&>(), a<const tfpp::testing::Expectation&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::all(a<const tfpp::Plan&>(), a<const tfpp::testing::ChangeSelector&>(), a<const tfpp::testing::Expectation&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::count_is(a<const tfpp::Plan&>(), a<const tfpp::testing::ChangeSelector&>(), a<std::size_t>(), a<const tfpp::testing::Expectation&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::is_no_op(a<const tfpp::Plan&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::keeps_addresses(a<const tfpp::testing::Subject&>(), a<const tfpp::testing::Subject&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::keeps_addresses(a<const tfpp::testing::Subject&>(), a<const tfpp::testing::Subject&>(), a<const tfpp::testing::Selector&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::accepted_by_terraform(a<const tfpp::Document&>())), tfpp::testing::TerraformVerdict)
GIVES((tfpp::testing::accepted_by_terraform(a<const tfpp::Document&>(), a<const tfpp::testing::AcceptOptions&>())), tfpp::testing::TerraformVerdict)
GIVES((tfpp::testing::plans_in_terraform(a<const tfpp::Document&>())), tfpp::testing::TerraformVerdict)
GIVES((tfpp::testing::plans_in_terraform(a<const tfpp::Document&>(), a<const tfpp::testing::AcceptOptions&>())), tfpp::testing::TerraformVerdict)
GIVES((tfpp::testing::has(a<const tfpp::testing::Subject&>(), a<const tfpp::testing::Selector&>(), a<const tfpp::testing::Expectation&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::count_is(a<const tfpp::testing::Subject&>(), a<const tfpp::testing::Selector&>(), a<std::size_t>(), a<const tfpp::testing::Expectation&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::all(a<const tfpp::testing::Subject&>(), a<const tfpp::testing::Selector&>(), a<const tfpp::testing::Expectation&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::none(a<const tfpp::testing::Subject&>(), a<const tfpp::testing::Selector&>(), a<const tfpp::testing::Expectation&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::checks_clean(a<const tfpp::testing::Subject&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::checks_clean(a<const tfpp::testing::Subject&>(), a<const tfpp::CheckOptions&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::checks_clean(a<const tfpp::ModuleFiles&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::checks_clean(a<const tfpp::ModuleFiles&>(), a<const tfpp::CheckOptions&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::has_diagnostic(a<const tfpp::testing::Subject&>(), a<std::string_view>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::has_diagnostic(a<const tfpp::testing::Subject&>(), a<std::string_view>(), a<std::string_view>(), a<const tfpp::CheckOptions&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::has_diagnostic(a<const tfpp::ModuleFiles&>(), a<std::string_view>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::has_diagnostic(a<const tfpp::ModuleFiles&>(), a<std::string_view>(), a<std::string_view>(), a<const tfpp::CheckOptions&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::with(a<std::string_view>(), a<const tfpp::testing::Matcher&>())), tfpp::testing::Expectation)
GIVES((tfpp::testing::with(a<std::string_view>())), tfpp::testing::Expectation)
GIVES((tfpp::testing::without(a<std::string_view>())), tfpp::testing::Expectation)
GIVES((tfpp::testing::matches_golden(a<const tfpp::testing::Subject&>(), a<const std::filesystem::path&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::matches_golden(a<const tfpp::testing::Subject&>(), a<const std::filesystem::path&>(), a<const tfpp::WriteOptions&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::anything()), tfpp::testing::Matcher)
GIVES((tfpp::testing::absent()), tfpp::testing::Matcher)
GIVES((tfpp::testing::literal(a<std::string_view>())), tfpp::testing::Matcher)
GIVES((tfpp::testing::expr_equal(a<std::string_view>())), tfpp::testing::Matcher)
GIVES((tfpp::testing::superset(a<std::initializer_list<tfpp::testing::MemberMatcher>>())), tfpp::testing::Matcher)
GIVES((tfpp::testing::superset(a<const tfpp::testing::Matcher&>())), tfpp::testing::Matcher)
GIVES((tfpp::testing::exactly(a<std::initializer_list<tfpp::testing::MemberMatcher>>())), tfpp::testing::Matcher)
GIVES((tfpp::testing::exactly(a<const tfpp::testing::Matcher&>())), tfpp::testing::Matcher)
GIVES((tfpp::testing::elements(a<const tfpp::testing::Matcher&>(), a<const tfpp::testing::Matcher&>())), tfpp::testing::Matcher)
GIVES((tfpp::testing::contains(a<const tfpp::testing::Matcher&>(), a<const tfpp::testing::Matcher&>())), tfpp::testing::Matcher)
GIVES((tfpp::testing::contains_in_order(a<const tfpp::testing::Matcher&>(), a<const tfpp::testing::Matcher&>())), tfpp::testing::Matcher)
GIVES((tfpp::testing::regex(a<const std::string&>())), tfpp::testing::Matcher)
GIVES((tfpp::testing::close_to(a<double>(), a<double>())), tfpp::testing::Matcher)
GIVES((tfpp::testing::json_text(a<const tfpp::testing::Matcher&>())), tfpp::testing::Matcher)
GIVES((tfpp::testing::capture(a<int&>())), tfpp::testing::Matcher)
GIVES((tfpp::testing::references(a<const tfpp::testing::Subject&>(), a<std::string_view>(), a<std::string_view>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::round_trips(a<const tfpp::testing::Subject&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::round_trips(a<const tfpp::testing::Subject&>(), a<const tfpp::WriteOptions&>())), tfpp::testing::Verdict)
NAME(tfpp::testing::AcceptOptions)
static_assert(std::is_default_constructible_v<tfpp::testing::AcceptOptions>);
static_assert(std::is_copy_constructible_v<tfpp::testing::AcceptOptions>);
static_assert(std::is_move_constructible_v<tfpp::testing::AcceptOptions>);
static_assert(std::is_copy_assignable_v<tfpp::testing::AcceptOptions>);
static_assert(std::is_move_assignable_v<tfpp::testing::AcceptOptions>);
GIVES((a<tfpp::testing::AcceptOptions&>().program), std::optional<tfpp::TerraformProgram>&)
GIVES((a<tfpp::testing::AcceptOptions&>().file), std::string&)
GIVES((a<tfpp::testing::AcceptOptions&>().save), tfpp::SaveOptions&)
GIVES((a<tfpp::testing::AcceptOptions&>().variables), tfpp::Object&)
GIVES((a<tfpp::testing::AcceptOptions&>().run), tfpp::RunOptions&)
VALID(tfpp::testing::AcceptOptions{.program = a<decltype(tfpp::testing::AcceptOptions::program)>(), .file = a<decltype(tfpp::testing::AcceptOptions::file)>(), .save = a<decltype(tfpp::testing::AcceptOptions::save)>(), .variables = a<decltype(tfpp::testing::AcceptOptions::variables)>(), .run = a<decltype(tfpp::testing::AcceptOptions::run)>()})
NAME(tfpp::testing::ChangeSelector)
static_assert(std::is_default_constructible_v<tfpp::testing::ChangeSelector>);
static_assert(std::is_copy_constructible_v<tfpp::testing::ChangeSelector>);
static_assert(std::is_move_constructible_v<tfpp::testing::ChangeSelector>);
static_assert(std::is_copy_assignable_v<tfpp::testing::ChangeSelector>);
static_assert(std::is_move_assignable_v<tfpp::testing::ChangeSelector>);
GIVES((a<tfpp::testing::ChangeSelector&>().action), tfpp::ChangeAction&)
GIVES((a<tfpp::testing::ChangeSelector&>().pattern), std::string&)
VALID(tfpp::testing::ChangeSelector{.action = a<decltype(tfpp::testing::ChangeSelector::action)>(), .pattern = a<decltype(tfpp::testing::ChangeSelector::pattern)>()})
NAME(tfpp::testing::Expectation)
static_assert(std::is_copy_constructible_v<tfpp::testing::Expectation>);
static_assert(std::is_move_constructible_v<tfpp::testing::Expectation>);
static_assert(std::is_copy_assignable_v<tfpp::testing::Expectation>);
static_assert(std::is_move_assignable_v<tfpp::testing::Expectation>);
VALID(pass<tfpp::testing::Expectation>({a<std::string_view>(), a<tfpp::testing::Matcher>()}))
GIVES((a<const tfpp::testing::Expectation&>().error()), const std::string&)
NAME(tfpp::testing::Matcher)
static_assert(std::is_copy_constructible_v<tfpp::testing::Matcher>);
static_assert(std::is_move_constructible_v<tfpp::testing::Matcher>);
static_assert(std::is_copy_assignable_v<tfpp::testing::Matcher>);
static_assert(std::is_move_assignable_v<tfpp::testing::Matcher>);
VALID(pass<tfpp::testing::Matcher>(a<const int&>()))
VALID(pass<tfpp::testing::Matcher>(a<std::initializer_list<tfpp::testing::MemberMatcher>>()))
GIVES((a<const tfpp::testing::Matcher&>().error()), const std::string&)
GIVES((a<const tfpp::testing::Matcher&>().description()), std::string)
NAME(tfpp::testing::MemberMatcher)
static_assert(std::is_copy_constructible_v<tfpp::testing::MemberMatcher>);
static_assert(std::is_move_constructible_v<tfpp::testing::MemberMatcher>);
static_assert(std::is_copy_assignable_v<tfpp::testing::MemberMatcher>);
static_assert(std::is_move_assignable_v<tfpp::testing::MemberMatcher>);
GIVES((a<tfpp::testing::MemberMatcher&>().name), std::string&)
GIVES((a<tfpp::testing::MemberMatcher&>().matcher), tfpp::testing::Matcher&)
VALID(pass<tfpp::testing::MemberMatcher>({a<std::string_view>(), a<tfpp::testing::Matcher>()}))
NAME(tfpp::testing::Selector)
static_assert(std::is_copy_constructible_v<tfpp::testing::Selector>);
static_assert(std::is_move_constructible_v<tfpp::testing::Selector>);
static_assert(std::is_copy_assignable_v<tfpp::testing::Selector>);
static_assert(std::is_move_assignable_v<tfpp::testing::Selector>);
VALID(pass<tfpp::testing::Selector>({a<std::string_view>(), a<std::string_view>(), a<std::string_view>(), a<std::string_view>()}))
GIVES((a<const tfpp::testing::Selector&>().description()), std::string)
NAME(tfpp::testing::Subject)
VALID(pass<tfpp::testing::Subject>(a<const tfpp::Document&>()))
VALID(pass<tfpp::testing::Subject>(a<const tfpp::Loaded&>()))
VALID(pass<tfpp::testing::Subject>(a<const tfpp::LoadedDirectory&>()))
VALID(pass<tfpp::testing::Subject>(a<const std::filesystem::path&>()))
GIVES((a<const tfpp::testing::Subject&>().problem()), const std::string&)
GIVES((a<const tfpp::testing::Subject&>().document()), const tfpp::Document&)
VALID(a<const tfpp::testing::Subject&>().visit(a<const Visitor&>()))
NAME(tfpp::testing::TerraformVerdict)
static_assert(std::is_copy_constructible_v<tfpp::testing::TerraformVerdict>);
static_assert(std::is_move_constructible_v<tfpp::testing::TerraformVerdict>);
static_assert(std::is_copy_assignable_v<tfpp::testing::TerraformVerdict>);
static_assert(std::is_move_assignable_v<tfpp::testing::TerraformVerdict>);
VALID(a<std::ostream&>() << a<const tfpp::testing::TerraformVerdict&>())
VALID(pass<tfpp::testing::TerraformVerdict>({a<bool>(), a<std::string>()}))
VALID(pass<tfpp::testing::TerraformVerdict>({a<bool>(), a<std::string>(), a<bool>()}))
GIVES((a<const tfpp::testing::TerraformVerdict&>().skipped()), bool)
static_assert(std::is_convertible_v<tfpp::testing::TerraformVerdict&, const tfpp::testing::Verdict&>);
VALID(static_cast<bool>(a<const tfpp::testing::TerraformVerdict&>()))
GIVES((a<const tfpp::testing::TerraformVerdict&>().message()), const std::string&)
GIVES((a<std::ostream&>() << a<const tfpp::testing::Verdict&>()), std::ostream&)
NAME(tfpp::testing::Verdict)
static_assert(std::is_copy_constructible_v<tfpp::testing::Verdict>);
static_assert(std::is_move_constructible_v<tfpp::testing::Verdict>);
static_assert(std::is_copy_assignable_v<tfpp::testing::Verdict>);
static_assert(std::is_move_assignable_v<tfpp::testing::Verdict>);
VALID(a<std::ostream&>() << a<const tfpp::testing::Verdict&>())
VALID(pass<tfpp::testing::Verdict>({a<bool>(), a<std::string>()}))
VALID(static_cast<bool>(a<const tfpp::testing::Verdict&>()))
GIVES((a<const tfpp::testing::Verdict&>().message()), const std::string&)
NAME(tfpp::typed::Flag)
GIVES((tfpp::typed::Flag::required), tfpp::typed::Flag)
GIVES((tfpp::typed::Flag::nullable), tfpp::typed::Flag)
GIVES((tfpp::typed::Flag::single), tfpp::typed::Flag)
GIVES((tfpp::typed::Flag::labeled), tfpp::typed::Flag)
NAME(tfpp::typed::RefTo)
NAME(tfpp::typed::Location)
NAME(tfpp::typed::store)
NAME(tfpp::typed::variadic)
NAME(tfpp::typed::refer)
NAME(tfpp::typed::look_up)
NAME(tfpp::typed::Any)
static_assert(std::is_default_constructible_v<tfpp::typed::Any>);
static_assert(std::is_copy_constructible_v<tfpp::typed::Any>);
static_assert(std::is_move_constructible_v<tfpp::typed::Any>);
static_assert(std::is_copy_assignable_v<tfpp::typed::Any>);
static_assert(std::is_move_assignable_v<tfpp::typed::Any>);
GIVES((tfpp::typed::Any::type), tfpp::KnownType)
NAME(tfpp::typed::Argument)
NAME(tfpp::typed::Attributes)
NAME(tfpp::typed::Blocks)
NAME(tfpp::typed::Bool)
static_assert(std::is_default_constructible_v<tfpp::typed::Bool>);
static_assert(std::is_copy_constructible_v<tfpp::typed::Bool>);
static_assert(std::is_move_constructible_v<tfpp::typed::Bool>);
static_assert(std::is_copy_assignable_v<tfpp::typed::Bool>);
static_assert(std::is_move_assignable_v<tfpp::typed::Bool>);
GIVES((tfpp::typed::Bool::type), tfpp::KnownType)
NAME(tfpp::typed::CollectionRef)
NAME(tfpp::typed::List)
NAME(tfpp::typed::Map)
NAME(tfpp::typed::ModuleBlock)
NAME(tfpp::typed::NestedObject)
NAME(tfpp::typed::Number)
static_assert(std::is_default_constructible_v<tfpp::typed::Number>);
static_assert(std::is_copy_constructible_v<tfpp::typed::Number>);
static_assert(std::is_move_constructible_v<tfpp::typed::Number>);
static_assert(std::is_copy_assignable_v<tfpp::typed::Number>);
static_assert(std::is_move_assignable_v<tfpp::typed::Number>);
GIVES((tfpp::typed::Number::type), tfpp::KnownType)
NAME(tfpp::typed::Object)
NAME(tfpp::typed::ObjectBlock)
NAME(tfpp::typed::ObjectRef)
NAME(tfpp::typed::ProviderBlock)
NAME(tfpp::typed::QueryBlock)
NAME(tfpp::typed::ReadOnly)
NAME(tfpp::typed::ReferableBlock)
NAME(tfpp::typed::RepeatedBlock)
NAME(tfpp::typed::Set)
NAME(tfpp::typed::String)
static_assert(std::is_default_constructible_v<tfpp::typed::String>);
static_assert(std::is_copy_constructible_v<tfpp::typed::String>);
static_assert(std::is_move_constructible_v<tfpp::typed::String>);
static_assert(std::is_copy_assignable_v<tfpp::typed::String>);
static_assert(std::is_move_assignable_v<tfpp::typed::String>);
GIVES((tfpp::typed::String::type), tfpp::KnownType)
NAME(tfpp::typed::Tuple)
static_assert(std::is_default_constructible_v<tfpp::typed::Tuple>);
static_assert(std::is_copy_constructible_v<tfpp::typed::Tuple>);
static_assert(std::is_move_constructible_v<tfpp::typed::Tuple>);
static_assert(std::is_copy_assignable_v<tfpp::typed::Tuple>);
static_assert(std::is_move_assignable_v<tfpp::typed::Tuple>);
GIVES((tfpp::typed::Tuple::type), tfpp::KnownType)
NAME(tfpp::typed::TypedBody)
NAME(tfpp::types::Word)
GIVES((tfpp::types::Word::string), tfpp::types::Word)
GIVES((tfpp::types::Word::number), tfpp::types::Word)
GIVES((tfpp::types::Word::bool_), tfpp::types::Word)
GIVES((tfpp::types::Word::any), tfpp::types::Word)
GIVES((tfpp::types::Word::list), tfpp::types::Word)
GIVES((tfpp::types::Word::set), tfpp::types::Word)
GIVES((tfpp::types::Word::map), tfpp::types::Word)
GIVES((tfpp::types::Word::object), tfpp::types::Word)
GIVES((tfpp::types::Word::tuple), tfpp::types::Word)
GIVES((tfpp::types::Word::splat), tfpp::types::Word)
GIVES((tfpp::types::Word::null), tfpp::types::Word)
GIVES((tfpp::types::string), tfpp::KnownType)
GIVES((tfpp::types::number), tfpp::KnownType)
GIVES((tfpp::types::bool_), tfpp::KnownType)
GIVES((tfpp::types::any), tfpp::KnownType)
GIVES((tfpp::types::any_object), tfpp::KnownType)
GIVES((tfpp::types::any_tuple), tfpp::KnownType)
GIVES((tfpp::types::null), tfpp::KnownType)
GIVES((tfpp::types::list(a<const tfpp::KnownType&>())), tfpp::KnownType)
GIVES((tfpp::types::set(a<const tfpp::KnownType&>())), tfpp::KnownType)
GIVES((tfpp::types::map(a<const tfpp::KnownType&>())), tfpp::KnownType)
GIVES((tfpp::types::of<int>()), tfpp::Type)
GIVES((tfpp::types::list(a<const tfpp::Type&>())), tfpp::Type)
GIVES((tfpp::types::set(a<const tfpp::Type&>())), tfpp::Type)
GIVES((tfpp::types::map(a<const tfpp::Type&>())), tfpp::Type)
GIVES((tfpp::types::tuple(a<std::initializer_list<tfpp::Type>>())), tfpp::Type)
GIVES((tfpp::types::optional(a<const tfpp::Type&>())), tfpp::types::Attribute)
GIVES((tfpp::types::optional(a<const tfpp::Type&>(), a<const tfpp::LiteralView&>())), tfpp::types::Attribute)
GIVES((tfpp::types::object(a<std::initializer_list<tfpp::types::NamedAttribute>>())), tfpp::Type)
NAME(tfpp::types::Attribute)
static_assert(std::is_copy_constructible_v<tfpp::types::Attribute>);
static_assert(std::is_move_constructible_v<tfpp::types::Attribute>);
static_assert(std::is_copy_assignable_v<tfpp::types::Attribute>);
static_assert(std::is_move_assignable_v<tfpp::types::Attribute>);
VALID(pass<tfpp::types::Attribute>(a<const tfpp::Type&>()))
VALID(pass<tfpp::types::Attribute>(a<const tfpp::KnownType&>()))
GIVES((a<const tfpp::types::Attribute&>().text()), std::string_view)
NAME(tfpp::types::NamedAttribute)
static_assert(std::is_copy_constructible_v<tfpp::types::NamedAttribute>);
static_assert(std::is_move_constructible_v<tfpp::types::NamedAttribute>);
static_assert(std::is_copy_assignable_v<tfpp::types::NamedAttribute>);
static_assert(std::is_move_assignable_v<tfpp::types::NamedAttribute>);
GIVES((a<tfpp::types::NamedAttribute&>().name), std::string_view&)
GIVES((a<tfpp::types::NamedAttribute&>().attribute), tfpp::types::Attribute&)
VALID(tfpp::types::NamedAttribute{.name = a<decltype(tfpp::types::NamedAttribute::name)>(), .attribute = a<decltype(tfpp::types::NamedAttribute::attribute)>()})
NAME(tfpp::Product)
NAME(tfpp::Target)
static_assert(std::is_copy_constructible_v<tfpp::Argument<tfpp::types::string>>);
static_assert(std::is_move_constructible_v<tfpp::Argument<tfpp::types::string>>);
VALID(pass<tfpp::Argument<tfpp::types::string>>(a<const std::string&>()))
GIVES((a<const tfpp::Argument<tfpp::types::string>&>().is_absent()), bool)
VALID(a<const tfpp::Argument<tfpp::types::string>&>().emit(a<tfpp::ValueSink&>()))
GIVES((a<const tfpp::Argument<tfpp::types::string>&>().emit_single(a<tfpp::ValueSink&>())), bool)
GIVES((a<const tfpp::Argument<tfpp::types::string>&>().as_members()), const std::initializer_list<tfpp::BasicMember<true>>*)
GIVES((a<const tfpp::Argument<tfpp::types::string>&>().as_stored()), const char*)
GIVES((a<const tfpp::Argument<tfpp::types::string>&>().as_text()), const std::string_view*)
GIVES((a<const tfpp::Argument<tfpp::types::string>&>().as_expr()), const tfpp::Expr*)
GIVES((a<const tfpp::Argument<tfpp::types::string>&>().as_boolean()), const bool*)
GIVES((a<const tfpp::Argument<tfpp::types::string>&>().as_natural()), const unsigned long long*)
GIVES((a<const tfpp::Argument<tfpp::types::string>&>().as_emitter<std::map<std::string, int>>()), const std::map<std::string, int>*)
static_assert(std::is_default_constructible_v<tfpp::List<1>>);
static_assert(std::is_copy_constructible_v<tfpp::List<1>>);
static_assert(std::is_move_constructible_v<tfpp::List<1>>);
static_assert(std::is_copy_assignable_v<tfpp::List<1>>);
static_assert(std::is_move_assignable_v<tfpp::List<1>>);
static_assert(std::equality_comparable<tfpp::List<1>>);
VALID(a<std::ostream&>() << a<const tfpp::List<1>&>())
VALID(pass<tfpp::List<1>>({}))
VALID(pass<tfpp::List<1>>(a<std::initializer_list<tfpp::ValueView>>()))
VALID(tfpp::List<1>(a<const std::vector<int>&>()))
GIVES((tfpp::List<1>::known_type), tfpp::KnownType)
VALID(a<tfpp::List<1>>().add(a<const tfpp::ValueView&>()))
GIVES((a<const tfpp::List<1>&>().kind()), tfpp::ValueKind)
GIVES((a<const tfpp::List<1>&>().holds_expression()), bool)
GIVES((a<const tfpp::List<1>&>().text()), std::string_view)
GIVES((a<const tfpp::List<1>&>().size()), std::size_t)
static_assert(std::is_copy_constructible_v<tfpp::Ref<tfpp::types::any>>);
static_assert(std::is_move_constructible_v<tfpp::Ref<tfpp::types::any>>);
static_assert(std::is_copy_assignable_v<tfpp::Ref<tfpp::types::any>>);
static_assert(std::is_move_assignable_v<tfpp::Ref<tfpp::types::any>>);
VALID(a<std::ostream&>() << a<const tfpp::Ref<tfpp::types::any>&>())
GIVES((tfpp::Ref<tfpp::types::any>::known_type), tfpp::KnownType)
VALID(tfpp::Ref<tfpp::types::any>(a<tfpp::Expr>()))
VALID(pass<tfpp::Ref<tfpp::types::any>>(a<const tfpp::Ref<tfpp::types::string>&>()))
VALID(a<const tfpp::Ref<tfpp::types::any>&>().attr(a<std::string_view>()))
VALID(a<const tfpp::Ref<tfpp::types::any>&>()[a<const int&>()])
VALID(a<const tfpp::Ref<tfpp::types::any>&>().splat())
VALID(a<const tfpp::Ref<tfpp::types::any>&>().splat(a<std::string_view>()))
static_assert(std::is_default_constructible_v<tfpp::SchemaRange<tfpp::SchemaItem>>);
static_assert(std::is_copy_constructible_v<tfpp::SchemaRange<tfpp::SchemaItem>>);
static_assert(std::is_move_constructible_v<tfpp::SchemaRange<tfpp::SchemaItem>>);
static_assert(std::is_copy_assignable_v<tfpp::SchemaRange<tfpp::SchemaItem>>);
static_assert(std::is_move_assignable_v<tfpp::SchemaRange<tfpp::SchemaItem>>);
VALID(pass<tfpp::SchemaRange<tfpp::SchemaItem>>({}))
GIVES((a<const tfpp::SchemaRange<tfpp::SchemaItem>&>().begin()), tfpp::SchemaRange<tfpp::SchemaItem>::Iterator)
GIVES((a<const tfpp::SchemaRange<tfpp::SchemaItem>&>().end()), tfpp::SchemaRange<tfpp::SchemaItem>::Iterator)
GIVES((a<const tfpp::SchemaRange<tfpp::SchemaItem>&>().size()), std::size_t)
GIVES((a<const tfpp::SchemaRange<tfpp::SchemaItem>&>().empty()), bool)
GIVES((a<const tfpp::SchemaRange<tfpp::SchemaItem>&>()[a<std::size_t>()]), tfpp::SchemaItem)
static_assert(std::is_default_constructible_v<tfpp::SchemaRange<tfpp::SchemaItem>::Iterator>);
static_assert(std::is_copy_constructible_v<tfpp::SchemaRange<tfpp::SchemaItem>::Iterator>);
static_assert(std::is_move_constructible_v<tfpp::SchemaRange<tfpp::SchemaItem>::Iterator>);
static_assert(std::is_copy_assignable_v<tfpp::SchemaRange<tfpp::SchemaItem>::Iterator>);
static_assert(std::is_move_assignable_v<tfpp::SchemaRange<tfpp::SchemaItem>::Iterator>);
static_assert(std::equality_comparable<tfpp::SchemaRange<tfpp::SchemaItem>::Iterator>);
MEMBER(iterator_category, tfpp::SchemaRange<tfpp::SchemaItem>::Iterator)
MEMBER(value_type, tfpp::SchemaRange<tfpp::SchemaItem>::Iterator)
MEMBER(difference_type, tfpp::SchemaRange<tfpp::SchemaItem>::Iterator)
VALID(pass<tfpp::SchemaRange<tfpp::SchemaItem>::Iterator>({}))
VALID(*a<const tfpp::SchemaRange<tfpp::SchemaItem>::Iterator&>())
VALID(++a<tfpp::SchemaRange<tfpp::SchemaItem>::Iterator>())
VALID(a<tfpp::SchemaRange<tfpp::SchemaItem>::Iterator>()++)
MEMBER(operator==, tfpp::SchemaRange<tfpp::SchemaItem>::Iterator)
VALID(tfpp::StreamWriter<std::function<void(const char*, std::size_t)>>(a<std::function<void(const char*, std::size_t)>>()))
VALID(tfpp::StreamWriter<std::function<void(const char*, std::size_t)>>(a<std::function<void(const char*, std::size_t)>>(), a<const tfpp::WriteOptions&>()))
GIVES((a<tfpp::StreamWriter<std::function<void(const char*, std::size_t)>>>().add(a<const tfpp::Resource&>())), tfpp::StreamWriter<std::function<void(const char*, std::size_t)>>&)
VALID(a<tfpp::StreamWriter<std::function<void(const char*, std::size_t)>>>().finish())
static_assert(std::is_default_constructible_v<tfpp::grammar::List<int>>);
static_assert(std::is_copy_constructible_v<tfpp::grammar::List<int>>);
static_assert(std::is_move_constructible_v<tfpp::grammar::List<int>>);
static_assert(std::is_copy_assignable_v<tfpp::grammar::List<int>>);
static_assert(std::is_move_assignable_v<tfpp::grammar::List<int>>);
VALID(pass<tfpp::grammar::List<int>>({}))
VALID(pass<tfpp::grammar::List<int>>(a<const int(&)[2]>()))
VALID(pass<tfpp::grammar::List<int>>({a<const int*>(), a<std::size_t>()}))
GIVES((a<const tfpp::grammar::List<int>&>().begin()), const int*)
GIVES((a<const tfpp::grammar::List<int>&>().end()), const int*)
GIVES((a<const tfpp::grammar::List<int>&>().size()), std::size_t)
GIVES((a<const tfpp::grammar::List<int>&>().empty()), bool)
GIVES((a<const tfpp::grammar::List<int>&>()[a<std::size_t>()]), const int&)
static_assert(tfpp::find_rule("assumed-spelling") && tfpp::rules::assumed_spelling.id == "assumed-spelling");
static_assert(tfpp::find_rule("duplicate-argument") && tfpp::rules::duplicate_argument.id == "duplicate-argument");
static_assert(tfpp::find_rule("duplicate-attribute") && tfpp::rules::duplicate_attribute.id == "duplicate-attribute");
static_assert(tfpp::find_rule("duplicate-declaration") && tfpp::rules::duplicate_declaration.id == "duplicate-declaration");
static_assert(tfpp::find_rule("duplicate-object-attribute") && tfpp::rules::duplicate_object_attribute.id == "duplicate-object-attribute");
static_assert(tfpp::find_rule("duplicate-provider-address") && tfpp::rules::duplicate_provider_address.id == "duplicate-provider-address");
static_assert(tfpp::find_rule("excluded-argument") && tfpp::rules::excluded_argument.id == "excluded-argument");
static_assert(tfpp::find_rule("excluded-block") && tfpp::rules::excluded_block.id == "excluded-block");
static_assert(tfpp::find_rule("expression-syntax") && tfpp::rules::expression_syntax.id == "expression-syntax");
static_assert(tfpp::find_rule("ignore-changes-wildcard") && tfpp::rules::ignore_changes_wildcard.id == "ignore-changes-wildcard");
static_assert(tfpp::find_rule("invalid-alias") && tfpp::rules::invalid_alias.id == "invalid-alias");
static_assert(tfpp::find_rule("invalid-configuration-alias") && tfpp::rules::invalid_configuration_alias.id == "invalid-configuration-alias");
static_assert(tfpp::find_rule("invalid-expression") && tfpp::rules::invalid_expression.id == "invalid-expression");
static_assert(tfpp::find_rule("invalid-iterator") && tfpp::rules::invalid_iterator.id == "invalid-iterator");
static_assert(tfpp::find_rule("invalid-keyword") && tfpp::rules::invalid_keyword.id == "invalid-keyword");
static_assert(tfpp::find_rule("invalid-name") && tfpp::rules::invalid_name.id == "invalid-name");
static_assert(tfpp::find_rule("invalid-provider-local-name") && tfpp::rules::invalid_provider_local_name.id == "invalid-provider-local-name");
static_assert(tfpp::find_rule("invalid-provider-reference") && tfpp::rules::invalid_provider_reference.id == "invalid-provider-reference");
static_assert(tfpp::find_rule("invalid-reference-expression") && tfpp::rules::invalid_reference_expression.id == "invalid-reference-expression");
static_assert(tfpp::find_rule("invalid-required-provider") && tfpp::rules::invalid_required_provider.id == "invalid-required-provider");
static_assert(tfpp::find_rule("invalid-schemas") && tfpp::rules::invalid_schemas.id == "invalid-schemas");
static_assert(tfpp::find_rule("invalid-source") && tfpp::rules::invalid_source.id == "invalid-source");
static_assert(tfpp::find_rule("invalid-type") && tfpp::rules::invalid_type.id == "invalid-type");
static_assert(tfpp::find_rule("invalid-version-constraint") && tfpp::rules::invalid_version_constraint.id == "invalid-version-constraint");
static_assert(tfpp::find_rule("json-limit") && tfpp::rules::json_limit.id == "json-limit");
static_assert(tfpp::find_rule("json-syntax") && tfpp::rules::json_syntax.id == "json-syntax");
static_assert(tfpp::find_rule("label-count") && tfpp::rules::label_count.id == "label-count");
static_assert(tfpp::find_rule("missing-argument") && tfpp::rules::missing_argument.id == "missing-argument");
static_assert(tfpp::find_rule("missing-block") && tfpp::rules::missing_block.id == "missing-block");
static_assert(tfpp::find_rule("missing-label") && tfpp::rules::missing_label.id == "missing-label");
static_assert(tfpp::find_rule("native-syntax") && tfpp::rules::native_syntax.id == "native-syntax");
static_assert(tfpp::find_rule("not-a-configuration") && tfpp::rules::not_a_configuration.id == "not-a-configuration");
static_assert(tfpp::find_rule("not-constant") && tfpp::rules::not_constant.id == "not-constant");
static_assert(tfpp::find_rule("override") && tfpp::rules::override.id == "override");
static_assert(tfpp::find_rule("quoted-reference") && tfpp::rules::quoted_reference.id == "quoted-reference");
static_assert(tfpp::find_rule("redefined-argument") && tfpp::rules::redefined_argument.id == "redefined-argument");
static_assert(tfpp::find_rule("repeated-block") && tfpp::rules::repeated_block.id == "repeated-block");
static_assert(tfpp::find_rule("reserved-name") && tfpp::rules::reserved_name.id == "reserved-name");
static_assert(tfpp::find_rule("root-not-object") && tfpp::rules::root_not_object.id == "root-not-object");
static_assert(tfpp::find_rule("template-syntax") && tfpp::rules::template_syntax.id == "template-syntax");
static_assert(tfpp::find_rule("too-deep") && tfpp::rules::too_deep.id == "too-deep");
static_assert(tfpp::find_rule("too-many-problems") && tfpp::rules::too_many_problems.id == "too-many-problems");
static_assert(tfpp::find_rule("unknown-property") && tfpp::rules::unknown_property.id == "unknown-property");
static_assert(tfpp::find_rule("unreadable-file") && tfpp::rules::unreadable_file.id == "unreadable-file");
static_assert(tfpp::find_rule("unreadable-folder") && tfpp::rules::unreadable_folder.id == "unreadable-folder");
static_assert(tfpp::find_rule("unsuitable-value-type") && tfpp::rules::unsuitable_value_type.id == "unsuitable-value-type");
static_assert(tfpp::find_rule("wrong-json-type") && tfpp::rules::wrong_json_type.id == "wrong-json-type");
static_assert(tfpp::find_rule("action-trigger") && tfpp::rules::action_trigger.id == "action-trigger");
static_assert(tfpp::find_rule("ambiguous-move") && tfpp::rules::ambiguous_move.id == "ambiguous-move");
static_assert(tfpp::find_rule("argument-type") && tfpp::rules::argument_type.id == "argument-type");
static_assert(tfpp::find_rule("attribute-path") && tfpp::rules::attribute_path.id == "attribute-path");
static_assert(tfpp::find_rule("backend-in-child-module") && tfpp::rules::backend_in_child_module.id == "backend-in-child-module");
static_assert(tfpp::find_rule("block-count") && tfpp::rules::block_count.id == "block-count");
static_assert(tfpp::find_rule("built-in-provider") && tfpp::rules::built_in_provider.id == "built-in-provider");
static_assert(tfpp::find_rule("caller-out-of-place") && tfpp::rules::caller_out_of_place.id == "caller-out-of-place");
static_assert(tfpp::find_rule("check-out-of-place") && tfpp::rules::check_out_of_place.id == "check-out-of-place");
static_assert(tfpp::find_rule("computed-for-each-key") && tfpp::rules::computed_for_each_key.id == "computed-for-each-key");
static_assert(tfpp::find_rule("condition-self-reference") && tfpp::rules::condition_self_reference.id == "condition-self-reference");
static_assert(tfpp::find_rule("constant-condition") && tfpp::rules::constant_condition.id == "constant-condition");
static_assert(tfpp::find_rule("count-out-of-place") && tfpp::rules::count_out_of_place.id == "count-out-of-place");
static_assert(tfpp::find_rule("cycle") && tfpp::rules::cycle.id == "cycle");
static_assert(tfpp::find_rule("depends-on-action") && tfpp::rules::depends_on_action.id == "depends-on-action");
static_assert(tfpp::find_rule("depends-on-attribute") && tfpp::rules::depends_on_attribute.id == "depends-on-attribute");
static_assert(tfpp::find_rule("deprecated") && tfpp::rules::deprecated.id == "deprecated");
static_assert(tfpp::find_rule("destroy-reference") && tfpp::rules::destroy_reference.id == "destroy-reference");
static_assert(tfpp::find_rule("duplicate-module-argument") && tfpp::rules::duplicate_module_argument.id == "duplicate-module-argument");
static_assert(tfpp::find_rule("duplicate-required-provider") && tfpp::rules::duplicate_required_provider.id == "duplicate-required-provider");
static_assert(tfpp::find_rule("dynamic-labels") && tfpp::rules::dynamic_labels.id == "dynamic-labels");
static_assert(tfpp::find_rule("each-out-of-place") && tfpp::rules::each_out_of_place.id == "each-out-of-place");
static_assert(tfpp::find_rule("encryption-reference") && tfpp::rules::encryption_reference.id == "encryption-reference");
static_assert(tfpp::find_rule("enforced-encryption") && tfpp::rules::enforced_encryption.id == "enforced-encryption");
static_assert(tfpp::find_rule("ephemeral-output-without-ephemeral-value") && tfpp::rules::ephemeral_output_without_ephemeral_value.id == "ephemeral-output-without-ephemeral-value");
static_assert(tfpp::find_rule("ephemeral-root-output") && tfpp::rules::ephemeral_root_output.id == "ephemeral-root-output");
static_assert(tfpp::find_rule("ephemeral-value") && tfpp::rules::ephemeral_value.id == "ephemeral-value");
static_assert(tfpp::find_rule("experiments") && tfpp::rules::experiments.id == "experiments");
static_assert(tfpp::find_rule("failed-precondition") && tfpp::rules::failed_precondition.id == "failed-precondition");
static_assert(tfpp::find_rule("failed-validation") && tfpp::rules::failed_validation.id == "failed-validation");
static_assert(tfpp::find_rule("ignored-attribute") && tfpp::rules::ignored_attribute.id == "ignored-attribute");
static_assert(tfpp::find_rule("implied-provider") && tfpp::rules::implied_provider.id == "implied-provider");
static_assert(tfpp::find_rule("import-address") && tfpp::rules::import_address.id == "import-address");
static_assert(tfpp::find_rule("import-identity") && tfpp::rules::import_identity.id == "import-identity");
static_assert(tfpp::find_rule("import-in-child-module") && tfpp::rules::import_in_child_module.id == "import-in-child-module");
static_assert(tfpp::find_rule("import-index") && tfpp::rules::import_index.id == "import-index");
static_assert(tfpp::find_rule("import-instance") && tfpp::rules::import_instance.id == "import-instance");
static_assert(tfpp::find_rule("import-provider") && tfpp::rules::import_provider.id == "import-provider");
static_assert(tfpp::find_rule("import-target") && tfpp::rules::import_target.id == "import-target");
static_assert(tfpp::find_rule("interpolation-only") && tfpp::rules::interpolation_only.id == "interpolation-only");
static_assert(tfpp::find_rule("invalid-address") && tfpp::rules::invalid_address.id == "invalid-address");
static_assert(tfpp::find_rule("invalid-address-operator") && tfpp::rules::invalid_address_operator.id == "invalid-address-operator");
static_assert(tfpp::find_rule("invalid-count") && tfpp::rules::invalid_count.id == "invalid-count");
static_assert(tfpp::find_rule("invalid-each") && tfpp::rules::invalid_each.id == "invalid-each");
static_assert(tfpp::find_rule("invalid-expected-failure") && tfpp::rules::invalid_expected_failure.id == "invalid-expected-failure");
static_assert(tfpp::find_rule("invalid-instance-key") && tfpp::rules::invalid_instance_key.id == "invalid-instance-key");
static_assert(tfpp::find_rule("invalid-override-target") && tfpp::rules::invalid_override_target.id == "invalid-override-target");
static_assert(tfpp::find_rule("invalid-path") && tfpp::rules::invalid_path.id == "invalid-path");
static_assert(tfpp::find_rule("invalid-reference") && tfpp::rules::invalid_reference.id == "invalid-reference");
static_assert(tfpp::find_rule("invalid-target-address") && tfpp::rules::invalid_target_address.id == "invalid-target-address");
static_assert(tfpp::find_rule("invalid-terraform") && tfpp::rules::invalid_terraform.id == "invalid-terraform");
static_assert(tfpp::find_rule("invalid-variable-value") && tfpp::rules::invalid_variable_value.id == "invalid-variable-value");
static_assert(tfpp::find_rule("later-run") && tfpp::rules::later_run.id == "later-run");
static_assert(tfpp::find_rule("mismatching-provider") && tfpp::rules::mismatching_provider.id == "mismatching-provider");
static_assert(tfpp::find_rule("missing-instance-key") && tfpp::rules::missing_instance_key.id == "missing-instance-key");
static_assert(tfpp::find_rule("missing-module-argument") && tfpp::rules::missing_module_argument.id == "missing-module-argument");
static_assert(tfpp::find_rule("missing-provider-configuration") && tfpp::rules::missing_provider_configuration.id == "missing-provider-configuration");
static_assert(tfpp::find_rule("missing-schema") && tfpp::rules::missing_schema.id == "missing-schema");
static_assert(tfpp::find_rule("missing-trigger") && tfpp::rules::missing_trigger.id == "missing-trigger");
static_assert(tfpp::find_rule("module-cycle") && tfpp::rules::module_cycle.id == "module-cycle");
static_assert(tfpp::find_rule("module-source") && tfpp::rules::module_source.id == "module-source");
static_assert(tfpp::find_rule("module-source-reference") && tfpp::rules::module_source_reference.id == "module-source-reference");
static_assert(tfpp::find_rule("move-cycle") && tfpp::rules::move_cycle.id == "move-cycle");
static_assert(tfpp::find_rule("moved-kinds") && tfpp::rules::moved_kinds.id == "moved-kinds");
static_assert(tfpp::find_rule("moved-object-exists") && tfpp::rules::moved_object_exists.id == "moved-object-exists");
static_assert(tfpp::find_rule("near-meta-argument") && tfpp::rules::near_meta_argument.id == "near-meta-argument");
static_assert(tfpp::find_rule("newer-feature") && tfpp::rules::newer_feature.id == "newer-feature");
static_assert(tfpp::find_rule("not-writable") && tfpp::rules::not_writable.id == "not-writable");
static_assert(tfpp::find_rule("null-module-argument") && tfpp::rules::null_module_argument.id == "null-module-argument");
static_assert(tfpp::find_rule("overridden-provider-configuration") && tfpp::rules::overridden_provider_configuration.id == "overridden-provider-configuration");
static_assert(tfpp::find_rule("plan-type-mismatch") && tfpp::rules::plan_type_mismatch.id == "plan-type-mismatch");
static_assert(tfpp::find_rule("planned-value") && tfpp::rules::planned_value.id == "planned-value");
static_assert(tfpp::find_rule("provider-source") && tfpp::rules::provider_source.id == "provider-source");
static_assert(tfpp::find_rule("read-only-attribute") && tfpp::rules::read_only_attribute.id == "read-only-attribute");
static_assert(tfpp::find_rule("redundant-ignore-changes") && tfpp::rules::redundant_ignore_changes.id == "redundant-ignore-changes");
static_assert(tfpp::find_rule("redundant-move") && tfpp::rules::redundant_move.id == "redundant-move");
static_assert(tfpp::find_rule("reference-in-test-variables") && tfpp::rules::reference_in_test_variables.id == "reference-in-test-variables");
static_assert(tfpp::find_rule("reference-in-text") && tfpp::rules::reference_in_text.id == "reference-in-text");
static_assert(tfpp::find_rule("registry-source") && tfpp::rules::registry_source.id == "registry-source");
static_assert(tfpp::find_rule("remote-state") && tfpp::rules::remote_state.id == "remote-state");
static_assert(tfpp::find_rule("removed-connection") && tfpp::rules::removed_connection.id == "removed-connection");
static_assert(tfpp::find_rule("removed-data") && tfpp::rules::removed_data.id == "removed-data");
static_assert(tfpp::find_rule("removed-instance") && tfpp::rules::removed_instance.id == "removed-instance");
static_assert(tfpp::find_rule("removed-module-instance") && tfpp::rules::removed_module_instance.id == "removed-module-instance");
static_assert(tfpp::find_rule("removed-object-exists") && tfpp::rules::removed_object_exists.id == "removed-object-exists");
static_assert(tfpp::find_rule("removed-provisioner") && tfpp::rules::removed_provisioner.id == "removed-provisioner");
static_assert(tfpp::find_rule("repeated-provider-configuration") && tfpp::rules::repeated_provider_configuration.id == "repeated-provider-configuration");
static_assert(tfpp::find_rule("replace-triggered-by-reference") && tfpp::rules::replace_triggered_by_reference.id == "replace-triggered-by-reference");
static_assert(tfpp::find_rule("replace-triggered-by-target") && tfpp::rules::replace_triggered_by_target.id == "replace-triggered-by-target");
static_assert(tfpp::find_rule("required-prerelease") && tfpp::rules::required_prerelease.id == "required-prerelease");
static_assert(tfpp::find_rule("required-version") && tfpp::rules::required_version.id == "required-version");
static_assert(tfpp::find_rule("reserved-symbol") && tfpp::rules::reserved_symbol.id == "reserved-symbol");
static_assert(tfpp::find_rule("schema-version") && tfpp::rules::schema_version.id == "schema-version");
static_assert(tfpp::find_rule("scoped-resource") && tfpp::rules::scoped_resource.id == "scoped-resource");
static_assert(tfpp::find_rule("self-out-of-place") && tfpp::rules::self_out_of_place.id == "self-out-of-place");
static_assert(tfpp::find_rule("self-referencing-local") && tfpp::rules::self_referencing_local.id == "self-referencing-local");
static_assert(tfpp::find_rule("self-referential-block") && tfpp::rules::self_referential_block.id == "self-referential-block");
static_assert(tfpp::find_rule("sensitive-argument") && tfpp::rules::sensitive_argument.id == "sensitive-argument");
static_assert(tfpp::find_rule("sensitive-literal") && tfpp::rules::sensitive_literal.id == "sensitive-literal");
static_assert(tfpp::find_rule("sensitive-output") && tfpp::rules::sensitive_output.id == "sensitive-output");
static_assert(tfpp::find_rule("stored-ephemeral-value") && tfpp::rules::stored_ephemeral_value.id == "stored-ephemeral-value");
static_assert(tfpp::find_rule("swapped-labels") && tfpp::rules::swapped_labels.id == "swapped-labels");
static_assert(tfpp::find_rule("undeclared-action") && tfpp::rules::undeclared_action.id == "undeclared-action");
static_assert(tfpp::find_rule("undeclared-encryption") && tfpp::rules::undeclared_encryption.id == "undeclared-encryption");
static_assert(tfpp::find_rule("undeclared-local") && tfpp::rules::undeclared_local.id == "undeclared-local");
static_assert(tfpp::find_rule("undeclared-module") && tfpp::rules::undeclared_module.id == "undeclared-module");
static_assert(tfpp::find_rule("undeclared-output") && tfpp::rules::undeclared_output.id == "undeclared-output");
static_assert(tfpp::find_rule("undeclared-provider") && tfpp::rules::undeclared_provider.id == "undeclared-provider");
static_assert(tfpp::find_rule("undeclared-provider-configuration") && tfpp::rules::undeclared_provider_configuration.id == "undeclared-provider-configuration");
static_assert(tfpp::find_rule("undeclared-resource") && tfpp::rules::undeclared_resource.id == "undeclared-resource");
static_assert(tfpp::find_rule("undeclared-run") && tfpp::rules::undeclared_run.id == "undeclared-run");
static_assert(tfpp::find_rule("undeclared-test-provider") && tfpp::rules::undeclared_test_provider.id == "undeclared-test-provider");
static_assert(tfpp::find_rule("undeclared-variable") && tfpp::rules::undeclared_variable.id == "undeclared-variable");
static_assert(tfpp::find_rule("undeclared-variable-value") && tfpp::rules::undeclared_variable_value.id == "undeclared-variable-value");
static_assert(tfpp::find_rule("unexpected-instance-key") && tfpp::rules::unexpected_instance_key.id == "unexpected-instance-key");
static_assert(tfpp::find_rule("unknown-expected-failure") && tfpp::rules::unknown_expected_failure.id == "unknown-expected-failure");
static_assert(tfpp::find_rule("unknown-module-argument") && tfpp::rules::unknown_module_argument.id == "unknown-module-argument");
static_assert(tfpp::find_rule("unknown-module-source") && tfpp::rules::unknown_module_source.id == "unknown-module-source");
static_assert(tfpp::find_rule("unknown-output") && tfpp::rules::unknown_output.id == "unknown-output");
static_assert(tfpp::find_rule("unknown-override-target") && tfpp::rules::unknown_override_target.id == "unknown-override-target");
static_assert(tfpp::find_rule("unknown-type") && tfpp::rules::unknown_type.id == "unknown-type");
static_assert(tfpp::find_rule("unplanned") && tfpp::rules::unplanned.id == "unplanned");
static_assert(tfpp::find_rule("unreadable-module") && tfpp::rules::unreadable_module.id == "unreadable-module");
static_assert(tfpp::find_rule("unsupported-argument") && tfpp::rules::unsupported_argument.id == "unsupported-argument");
static_assert(tfpp::find_rule("unsupported-block") && tfpp::rules::unsupported_block.id == "unsupported-block");
static_assert(tfpp::find_rule("unused-data") && tfpp::rules::unused_data.id == "unused-data");
static_assert(tfpp::find_rule("unused-local") && tfpp::rules::unused_local.id == "unused-local");
static_assert(tfpp::find_rule("unused-variable") && tfpp::rules::unused_variable.id == "unused-variable");
static_assert(tfpp::find_rule("validation-reference") && tfpp::rules::validation_reference.id == "validation-reference");
static_assert(tfpp::find_rule("validation-without-variable") && tfpp::rules::validation_without_variable.id == "validation-without-variable");
static_assert(tfpp::find_rule("variable-declaration-in-values") && tfpp::rules::variable_declaration_in_values.id == "variable-declaration-in-values");
static_assert(tfpp::find_rule("whole-object") && tfpp::rules::whole_object.id == "whole-object");
static_assert(tfpp::find_rule("condition-type") && tfpp::rules::condition_type.id == "condition-type");
static_assert(tfpp::find_rule("duplicate-object-key") && tfpp::rules::duplicate_object_key.id == "duplicate-object-key");
static_assert(tfpp::find_rule("function-error") && tfpp::rules::function_error.id == "function-error");
static_assert(tfpp::find_rule("inconsistent-conditional") && tfpp::rules::inconsistent_conditional.id == "inconsistent-conditional");
static_assert(tfpp::find_rule("invalid-condition-result") && tfpp::rules::invalid_condition_result.id == "invalid-condition-result");
static_assert(tfpp::find_rule("invalid-count-argument") && tfpp::rules::invalid_count_argument.id == "invalid-count-argument");
static_assert(tfpp::find_rule("invalid-default") && tfpp::rules::invalid_default.id == "invalid-default");
static_assert(tfpp::find_rule("invalid-dynamic-for-each") && tfpp::rules::invalid_dynamic_for_each.id == "invalid-dynamic-for-each");
static_assert(tfpp::find_rule("invalid-enabled-argument") && tfpp::rules::invalid_enabled_argument.id == "invalid-enabled-argument");
static_assert(tfpp::find_rule("invalid-error-message") && tfpp::rules::invalid_error_message.id == "invalid-error-message");
static_assert(tfpp::find_rule("invalid-expansion") && tfpp::rules::invalid_expansion.id == "invalid-expansion");
static_assert(tfpp::find_rule("invalid-for-condition") && tfpp::rules::invalid_for_condition.id == "invalid-for-condition");
static_assert(tfpp::find_rule("invalid-for-each-argument") && tfpp::rules::invalid_for_each_argument.id == "invalid-for-each-argument");
static_assert(tfpp::find_rule("invalid-for-each-set") && tfpp::rules::invalid_for_each_set.id == "invalid-for-each-set");
static_assert(tfpp::find_rule("invalid-function-argument") && tfpp::rules::invalid_function_argument.id == "invalid-function-argument");
static_assert(tfpp::find_rule("invalid-import-id") && tfpp::rules::invalid_import_id.id == "invalid-import-id");
static_assert(tfpp::find_rule("invalid-index") && tfpp::rules::invalid_index.id == "invalid-index");
static_assert(tfpp::find_rule("invalid-interpolation") && tfpp::rules::invalid_interpolation.id == "invalid-interpolation");
static_assert(tfpp::find_rule("invalid-object-key") && tfpp::rules::invalid_object_key.id == "invalid-object-key");
static_assert(tfpp::find_rule("invalid-object-key-expression") && tfpp::rules::invalid_object_key_expression.id == "invalid-object-key-expression");
static_assert(tfpp::find_rule("invalid-operand") && tfpp::rules::invalid_operand.id == "invalid-operand");
static_assert(tfpp::find_rule("invalid-validation-result") && tfpp::rules::invalid_validation_result.id == "invalid-validation-result");
static_assert(tfpp::find_rule("key-type") && tfpp::rules::key_type.id == "key-type");
static_assert(tfpp::find_rule("missing-map-element") && tfpp::rules::missing_map_element.id == "missing-map-element");
static_assert(tfpp::find_rule("not-iterable") && tfpp::rules::not_iterable.id == "not-iterable");
static_assert(tfpp::find_rule("null-attribute") && tfpp::rules::null_attribute.id == "null-attribute");
static_assert(tfpp::find_rule("null-condition") && tfpp::rules::null_condition.id == "null-condition");
static_assert(tfpp::find_rule("null-for-condition") && tfpp::rules::null_for_condition.id == "null-for-condition");
static_assert(tfpp::find_rule("null-index") && tfpp::rules::null_index.id == "null-index");
static_assert(tfpp::find_rule("null-iteration") && tfpp::rules::null_iteration.id == "null-iteration");
static_assert(tfpp::find_rule("null-key") && tfpp::rules::null_key.id == "null-key");
static_assert(tfpp::find_rule("null-splat") && tfpp::rules::null_splat.id == "null-splat");
static_assert(tfpp::find_rule("operation-failed") && tfpp::rules::operation_failed.id == "operation-failed");
static_assert(tfpp::find_rule("too-few-arguments") && tfpp::rules::too_few_arguments.id == "too-few-arguments");
static_assert(tfpp::find_rule("too-many-arguments") && tfpp::rules::too_many_arguments.id == "too-many-arguments");
static_assert(tfpp::find_rule("unknown-function") && tfpp::rules::unknown_function.id == "unknown-function");
static_assert(tfpp::find_rule("unknown-provider-function") && tfpp::rules::unknown_provider_function.id == "unknown-provider-function");
static_assert(tfpp::find_rule("unsupported-attribute") && tfpp::rules::unsupported_attribute.id == "unsupported-attribute");
static_assert(tfpp::find_rule("value-type") && tfpp::rules::value_type.id == "value-type");
