#!/usr/bin/env perl
# SPDX-License-Identifier: BSL-1.0
# Prints a header as Doxygen should read it. Every line keeps its number.
use strict;
use warnings;

local $/;
$_ = <>;
# The header comment describes the file, not the namespace that follows it.
s{\A((?:(?!namespace ).*\n)*?)\n((?:///.*\n)+)(?=\n|namespace )}{$1/// \@file\n$2};
# In prose, "Terraform" is the program. The % keeps Doxygen from linking it to the class.
s{^( *///<? (?! {4}).*)}{$1 =~ s/(?:`[^`]*`|"[^"]*")(*SKIP)(*FAIL)|(?<=[ (])(?=Terraform\b(?!::))/%/gr}mge;
# The object of a setter is not among the arguments of a call.
s{this Self&& me(?:, ?)?}{}g;
s{detail::Bool\b}{bool}g;
# Doxygen takes a conditional `explicit` for the name of a function.
s{\bexplicit\([^()]*\)}{}g;
# Users call the members that public classes inherit from these bases, so they leave `detail`.
s{^namespace tfpp::detail \{}{namespace tfpp \{ namespace detail \{}mg;
s{^\}(?=  // namespace tfpp::detail$)}{\}\}}mg;
my $bases = qr/ExpressionOperators|StoredList|StoredValue|ValuesFile/;
s{^\n((?:(?:///|template ).*\n)*class (?:$bases) (?:.*\n)*?\};)}{\}\n$1 namespace detail \{}mg;
s{detail::(?=(?:$bases)\b)}{}g;
print;
