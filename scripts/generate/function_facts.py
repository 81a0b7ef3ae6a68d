# SPDX-License-Identifier: BSL-1.0
"""The facts about built-in functions that `terraform metadata functions` does not give.

generate_functions.py joins the two into the rows of function_table.def. A function without an entry is ordinary and has
existed since Terraform 0.12.
"""
from typing import Any

NEVER = "never"

CONVERT = {
    "parameters": [{"name": "value", "type": "dynamic", "is_nullable": True}, {"name": "type", "type": "dynamic"}],
    "return_type": "dynamic",
}


def of_strings(result: str, *parameters: str) -> dict[str, Any]:
    """Returns the signature of a function whose parameters are strings."""
    return {"parameters": [{"name": name, "type": "string"} for name in parameters], "return_type": result}


# terraform, opentofu: the version that introduced the function.
# signature: for a function that the Terraform on PATH lacks, in the format of its metadata.
# The other keys are members of FunctionTraits in function_table.hpp, in their order there.
FACTS: dict[str, dict[str, Any]] = {
    "abs": dict(marks="known"),
    "alltrue": dict(terraform=(0, 14)),
    "anytrue": dict(terraform=(0, 14)),
    "assumeequal": dict(terraform=NEVER, opentofu=(1, 13)),
    "assumelistlength": dict(terraform=NEVER, opentofu=(1, 13)),
    "assumelistlengthmax": dict(terraform=NEVER, opentofu=(1, 13)),
    "assumelistlengthmin": dict(terraform=NEVER, opentofu=(1, 13)),
    "assumemaplength": dict(terraform=NEVER, opentofu=(1, 13)),
    "assumemaplengthmax": dict(terraform=NEVER, opentofu=(1, 13)),
    "assumemaplengthmin": dict(terraform=NEVER, opentofu=(1, 13)),
    "assumenotnull": dict(terraform=NEVER, opentofu=(1, 13)),
    "assumesetlength": dict(terraform=NEVER, opentofu=(1, 13)),
    "assumesetlengthmax": dict(terraform=NEVER, opentofu=(1, 13)),
    "assumesetlengthmin": dict(terraform=NEVER, opentofu=(1, 13)),
    "assumestringprefix": dict(terraform=NEVER, opentofu=(1, 13)),
    "base64gunzip": dict(terraform=NEVER, opentofu=(1, 7), signature=of_strings("string", "str")),
    "bcrypt": dict(is_impure=True),
    "can": dict(catches_errors=True),
    "chunklist": dict(marks="none"),
    "cidrcontains": dict(terraform=NEVER, opentofu=(1, 7),
                         signature=of_strings("bool", "containing_prefix", "contained_ip_or_prefix"), may_be_null=True),
    "coalesce": dict(takes_unknown_type=True),
    "coalescelist": dict(takes_unknown_type=True),
    "concat": dict(checks_each_argument=True, marks="none"),
    "convert": dict(terraform=(1, 15), opentofu=(1, 13), takes_type=True, signature=CONVERT),
    "element": dict(marks="rest", may_be_null=True),
    "endswith": dict(terraform=(1, 3)),
    "ephemeralasnull": dict(terraform=(1, 10), opentofu=(1, 11), takes_unknown_type=True, may_be_null=True),
    "file": dict(reads_file=True),
    "filebase64": dict(reads_file=True),
    "filebase64sha256": dict(reads_file=True),
    "filebase64sha512": dict(reads_file=True),
    "fileexists": dict(reads_file=True),
    "filemd5": dict(reads_file=True),
    "filesha1": dict(reads_file=True),
    "filesha256": dict(reads_file=True),
    "filesha512": dict(reads_file=True),
    "flatten": dict(marks="none"),
    "format": dict(is_strict=True, takes_unknown_type=True),
    "formatlist": dict(takes_unknown_type=True),
    "issensitive": dict(terraform=(1, 8), opentofu=(1, 7), takes_unknown_type=True, may_be_null=True),
    "join": dict(is_strict=True),
    "jsondecode": dict(may_be_null=True),
    "jsonencode": dict(takes_unknown_type=True),
    "keys": dict(marks="none"),
    "length": dict(takes_unknown_type=True),
    "lookup": dict(takes_unknown_type=True, marks="none", may_be_null=True),
    "lower": dict(is_strict=True),
    "merge": dict(takes_unknown_type=True, checks_each_argument=True, marks="none"),
    "nonsensitive": dict(terraform=(0, 15), takes_unknown_type=True, may_be_null=True),
    "one": dict(terraform=(0, 15), may_be_null=True),
    "plantimestamp": dict(terraform=(1, 5), may_be_null=True),
    "replace": dict(is_strict=True),
    "reverse": dict(marks="none"),
    "sensitive": dict(terraform=(0, 15), takes_unknown_type=True, may_be_null=True),
    "setintersection": dict(takes_unknown_type=True),
    "setproduct": dict(marks="none"),
    "setsubtract": dict(takes_unknown_type=True),
    "setunion": dict(takes_unknown_type=True),
    "slice": dict(marks="rest"),
    "split": dict(is_strict=True),
    "startswith": dict(terraform=(1, 3)),
    "strcontains": dict(terraform=(1, 5), may_be_null=True),
    "sum": dict(terraform=(0, 13)),
    "templatefile": dict(reads_file=True, renders_template=True, may_be_null=True),
    "templatestring": dict(terraform=(1, 9), opentofu=(1, 7), renders_template=True),
    "textdecodebase64": dict(terraform=(0, 14)),
    "textencodebase64": dict(terraform=(0, 14)),
    "timeadd": dict(may_be_null=True),
    "timecmp": dict(terraform=(1, 3)),
    "timestamp": dict(is_impure=True),
    "tobool": dict(takes_unknown_type=True, may_be_null=True),
    "tolist": dict(takes_unknown_type=True, may_be_null=True),
    "tomap": dict(takes_unknown_type=True, may_be_null=True),
    "tonumber": dict(takes_unknown_type=True, may_be_null=True),
    "toset": dict(takes_unknown_type=True, may_be_null=True),
    "tostring": dict(is_strict=True, takes_unknown_type=True, may_be_null=True),
    "trimspace": dict(is_strict=True),
    "try": dict(catches_errors=True),
    "upper": dict(is_strict=True),
    "urldecode": dict(terraform=NEVER, opentofu=(1, 7), signature=of_strings("string", "str")),
    "uuid": dict(is_impure=True),
    "values": dict(marks="none"),
    "yamldecode": dict(may_be_null=True),
    "yamlencode": dict(takes_unknown_type=True, may_be_null=True),
    "zipmap": dict(marks="none"),
}
