// main.cpp
#include "stack.hpp"
int main() { stack().save("main.tf.json"); }
