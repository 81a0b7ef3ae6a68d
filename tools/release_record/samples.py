# SPDX-License-Identifier: BSL-1.0
"""The types with which the record uses templates. The first one that the release accepts is recorded."""
from __future__ import annotations

import re

from declarations import TemplateParameter

# The members of class templates are recorded for these, and for the aliases that the library declares.
INSTANCES = [
    "tfpp::Argument<tfpp::types::string>",
    "tfpp::List<1>",
    "tfpp::Ref<tfpp::types::any>",
    "tfpp::SchemaRange<tfpp::SchemaItem>",
    "tfpp::StreamWriter<std::function<void(const char*, std::size_t)>>",
    "tfpp::grammar::List<int>",
]

BLOCKS = [f"tfpp::{name}" for name in (
    "Resource", "Run", "ListResource", "MockResource", "Encryption", "Lifecycle", "Block", "Root",
    "built_in::Data", "built_in::data::RemoteState")]
VALUES = ["int", "std::string", "std::map<std::string, int>", "tfpp::Expr", "tfpp::Resource", "tfpp::Type",
          "std::filesystem::path", "boost::json::value", "Plain", "Choice", "tfpp::built_in::backend::S3"]

BY_KIND = {
    "BlockOperand": ["tfpp::Resource"],
    "KnownType": ["tfpp::types::string"],
    "ProviderLike": ["tfpp::Provider"],
    "detail::BlockValues": ["std::vector<tfpp::Body>", "std::vector<Plain>", "Plain"],
    "detail::BodyFunction": ["std::function<void(tfpp::Body&)>"],
    "detail::BodySource": ["std::map<std::string, int>"],
    "detail::Holder": ["tfpp::Root"],
    "detail::LabelRange": ["std::vector<std::string>"],
    "detail::TextStream": ["std::ostream"],
    "std::size_t": ["2"],
}

BY_NAME: dict[str, list[str]] = {
    "A": BLOCKS, "B": BLOCKS, "Blocks": BLOCKS, "Folder": BLOCKS, "Folders": BLOCKS,
    "Actions": ["tfpp::Action"],
    "Arguments": ["tfpp::Expr"],
    "Block": ["tfpp::built_in::Data"],
    "Condition": ["std::function<bool(tfpp::BlockView)>", "tfpp::Expr"],
    "Derived": ["tfpp::Root"],
    "E": ["Choice"],
    "F": ["std::function<void(tfpp::Resource&)>", "std::function<void(tfpp::Body&, const tfpp::Iterator&)>",
          "std::function<tfpp::Object(const tfpp::MockedInstance&)>"],
    "Files": ["std::map<std::string, tfpp::Document>"],
    "L": ["tfpp::Expr"],
    "Lambda": ["std::function<tfpp::Expr(tfpp::Expr)>", "std::function<tfpp::MapEntry(tfpp::Expr)>"],
    "More": ["tfpp::Expr", "int"],
    "Objects": ["tfpp::Resource"],
    "Options": ["decltype(tfpp::where(std::function<tfpp::Expr(tfpp::Expr)>()))"],
    "Owner": [],  # Only generated classes call these functions, and the frozen ones cover them.
    "Paths": ["std::vector<std::string>"],
    "Predicate": ["std::function<tfpp::Expr(tfpp::Expr)>"],
    "R": ["tfpp::Expr", "std::vector<int>", "std::vector<tfpp::Resource>"],
    "References": ["tfpp::Resource"],
    "Rules": ["tfpp::Rule"],
    "Sink": ["tfpp::ValueSink"],
    "V": ["std::string"],
    "Visitor": ["Visitor"],
    "Where": ["tfpp::BlockView"],
    "Write": ["std::function<void(const char*, std::size_t)>"],
    "X": ["std::map<std::string, int>"],
}

# The samples above that the library and the standard library do not define.
DEFINITIONS = """\
struct Plain { int size; };
enum class Choice { first, second };
struct Visitor { template <class... Arguments> void operator()(const Arguments&...) const {} };
"""


def samples_of(parameter: TemplateParameter) -> list[str]:
    if parameter.default:
        return [parameter.default]
    kind = parameter.kind.replace("...", "").strip()
    named = re.fullmatch(r"std::(?:same_as|derived_from|convertible_to)< ([\w:]+) >", kind)
    if named and not named[1].startswith("detail::"):
        return ["tfpp::Value" if named[1] == "StoredValue" else named[1]]
    return BY_KIND[kind] if kind in BY_KIND else BY_NAME.get(parameter.name, VALUES)


def arguments_of(parameter_type: str) -> list[str]:
    """Returns expressions to pass. Programs never name a private type; they pass what converts to it."""
    if "detail::TemplateFormat" in parameter_type:
        return ['"{}"']
    if "detail::TestedPlans" in parameter_type:
        return ["a<tfpp::Plan>()"]
    if "detail::SoughtName" in parameter_type:
        return ["a<tfpp::Name>()"]
    if "detail::ArrayView" in parameter_type:
        return ["a<std::vector<tfpp::Type>>()", "a<std::vector<tfpp::types::NamedAttribute>>()"]
    if parameter_type.startswith("const char(&)"):
        return ['"a"']
    if re.search(r"typed::(Argument|Blocks)<", parameter_type):
        return ["a<tfpp::Expr>()", "a<Visitor>()"]
    return [] if re.search("detail::|::names::", parameter_type) else [f"a<{parameter_type}>()"]
