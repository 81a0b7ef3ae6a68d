// stack.hpp
#include <tfpp/tfpp.hpp>
inline tfpp::Document stack() {
  const auto jobs = tfpp::Resource("aws_sqs_queue", "jobs").set("name", "jobs");
  return tfpp::Document().add(jobs);
}
