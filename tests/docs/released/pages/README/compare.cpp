#include "stack.hpp"
#include <tfpp/diff.hpp>
#include <tfpp/load.hpp>
#include <iostream>
int main() { std::cout << diff(tfpp::load_file("main.tf.json").value(), stack()); }
