// SPDX-License-Identifier: BSL-1.0
// Built with release 0.1 and run in this folder, it wrote 0.1/. That release wrote only JSON.
#include "configuration.hpp"

int main() { stored_data::configuration().save("0.1/main.tf.json"); }
