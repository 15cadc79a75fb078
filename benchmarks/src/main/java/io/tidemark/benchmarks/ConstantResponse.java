package io.tidemark.benchmarks;

/** The response of the baseline servers. It has the same length as a node's response. */
final class ConstantResponse {

  static final String JSON = "{\"id\":\"019aa7c6-1f3e-7bd2-8c41-0a4e1c9d3f5b\"}";

  private ConstantResponse() {}
}
