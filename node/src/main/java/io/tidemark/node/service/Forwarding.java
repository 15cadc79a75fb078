package io.tidemark.node.service;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.service.request.Result;
import java.util.concurrent.CompletableFuture;

/** Where an issuer sends the requests that it can't serve itself. Thread-safe; never blocks. */
public interface Forwarding {
  /** Completes with a voter that is serving, or with a failure within the request timeout. */
  CompletableFuture<Result<Target>> target();

  /** Reports that a voter is unreachable or not serving, so that another one is chosen. */
  void failed(Target target);

  /** A voter, and its HTTP address as {@code HOST:PORT}. */
  record Target(NodeName name, String httpAddress) {}
}
