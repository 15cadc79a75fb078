package io.tidemark.node.service;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Where an issuer sends the requests that it can't serve itself. Thread-safe; never blocks. */
public interface Forwarding {
  /**
   * Completes within the request timeout, with a voter that is serving, or else with one that at
   * least responds, or else with a failure.
   */
  CompletableFuture<Result<Target>> target();

  /**
   * Registers a request, so that a graceful shutdown waits for it.
   *
   * @param done completes when the shutdown need no longer wait
   * @return why the request must be refused, or null
   */
  @Nullable Problem admit(CompletableFuture<?> done);

  /** Reports that a voter is unreachable or not serving, so that another one is chosen. */
  void failed(Target target);

  /** Returns whether a voter has stopped responding, so that waiting for it is pointless. */
  boolean isSilent(Target target);

  /**
   * A voter's HTTP port.
   *
   * @param address resolved, so that connecting never blocks
   * @param certificates the SHA-256 fingerprints, in hexadecimal, of the certificates that it may
   *     present; empty if it serves plain HTTP
   */
  record Target(
      NodeName name, InetSocketAddress address, List<String> certificates, ForwardingKey key) {}
}
