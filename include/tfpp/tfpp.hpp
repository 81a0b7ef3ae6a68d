// SPDX-License-Identifier: BSL-1.0
#pragma once

/// Everything needed to write a configuration: blocks, values, expressions, documents and writers.
///
///     tfpp::Document doc;
///     doc.add(tfpp::Resource("aws_instance", "web").set("ami", "ami-1"));
///     doc.save("main.tf.json");
///
/// To keep compilation fast, this header includes neither Boost nor `<iostream>`. Loading,
/// checking, editing, comparing and native syntax have their own headers.
///
/// @see https://developer.hashicorp.com/terraform/language/syntax/json

#include <tfpp/api/document/expr/compare.hpp>
#include <tfpp/api/document/expr/directives.hpp>
#include <tfpp/api/document/expr/functions.hpp>
#include <tfpp/api/document/expr/iteration.hpp>
#include <tfpp/api/document/expr/literal.hpp>
#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/api/document/expr/reference.hpp>
#include <tfpp/api/document/expr/template.hpp>
#include <tfpp/api/document/expr/typed.hpp>
#include <tfpp/blocks/action.hpp>
#include <tfpp/blocks/block.hpp>
#include <tfpp/blocks/changes.hpp>
#include <tfpp/blocks/check.hpp>
#include <tfpp/blocks/encryption.hpp>
#include <tfpp/blocks/language.hpp>
#include <tfpp/blocks/locals.hpp>
#include <tfpp/blocks/module.hpp>
#include <tfpp/blocks/output.hpp>
#include <tfpp/blocks/provider.hpp>
#include <tfpp/blocks/resource.hpp>
#include <tfpp/blocks/terraform.hpp>
#include <tfpp/blocks/variable.hpp>
#include <tfpp/document.hpp>
#include <tfpp/save.hpp>
#include <tfpp/stream_writer.hpp>
#include <tfpp/type.hpp>
#include <tfpp/value.hpp>
#include <tfpp/version.hpp>
#include <tfpp/write.hpp>
