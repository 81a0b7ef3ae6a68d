// SPDX-License-Identifier: BSL-1.0
// A plugin that only links `tfpp::functions`.
extern "C" void run() {}
