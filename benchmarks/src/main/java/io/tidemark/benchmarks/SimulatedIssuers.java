package io.tidemark.benchmarks;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.IssuerNode;
import io.tidemark.node.config.ClientPorts;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.IssuerConfig;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.config.PeerTls;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runs many issuers in one process, without their HTTP servers. Each has its own connections and
 * lease, and issues one {@code uuid7} and one value of a sequence per second.
 *
 * <p>Once all are ready, it prints the total numbers of issued IDs and failed requests every
 * second. On SIGTERM the issuers end their leases.
 */
public final class SimulatedIssuers {
  private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long READY_POLL_MILLIS = 100;

  private final List<IssuerNode> issuers = new ArrayList<>();
  private final AtomicLong issued = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();

  private SimulatedIssuers(int count, SortedMap<NodeName, HostPort> voters) {
    HostPort unused = HostPort.parse("127.0.0.1:1");
    for (int i = 1; i <= count; i++) {
      IssuerConfig config =
          new IssuerConfig(
              new NodeName("simulated-" + i),
              ClientPorts.of(unused),
              unused,
              voters,
              "",
              NodeLimits.DEFAULT,
              PeerTls.OFF,
              null);
      issuers.add(
          new IssuerNode(
              config,
              new SimpleMeterRegistry(),
              SimulatedIssuers::halt,
              InstantSource.system(),
              System::nanoTime));
    }
  }

  /** The arguments are the number of issuers, the voters as for {@code --peers}, and a sequence. */
  public static void main(String[] arguments) throws InterruptedException {
    SortedMap<NodeName, HostPort> voters = new TreeMap<>();
    for (String peer : arguments[1].split(",", -1)) {
      String[] parts = peer.split("=", 2);
      voters.put(new NodeName(parts[0]), HostPort.parse(parts[1]));
    }
    new SimulatedIssuers(Integer.parseInt(arguments[0]), voters)
        .run(new NamespaceName(arguments[2]));
  }

  private static void halt(Fault fault) {
    System.err.println(fault);
    Runtime.getRuntime().halt(1);
  }

  private void run(NamespaceName sequence) throws InterruptedException {
    Runtime.getRuntime().addShutdownHook(new Thread(this::drain));
    issuers.forEach(IssuerNode::start);
    while (!issuers.stream().allMatch(issuer -> issuer.health().ready())) {
      Thread.sleep(READY_POLL_MILLIS);
    }
    long dueNanos = System.nanoTime();
    while (true) {
      System.out.printf("totals %d %d%n", issued.get(), failed.get());
      for (IssuerNode issuer : issuers) {
        request(issuer, new IssueRequest.Source.OfKind(Kind.UUID7));
        request(issuer, new IssueRequest.Source.OfNamespace(sequence));
        dueNanos += PERIOD_NANOS / issuers.size();
        TimeUnit.NANOSECONDS.sleep(dueNanos - System.nanoTime());
      }
    }
  }

  private void request(IssuerNode issuer, IssueRequest.Source source) {
    var _ =
        issuer
            .issue(
                new IssueRequest(RequestContext.ofNode(), source, 1),
                task -> CompletableFuture.supplyAsync(task, Thread::startVirtualThread))
            .whenComplete((result, thrown) -> {
              if (result instanceof Result.Success<?>) {
                issued.incrementAndGet();
              } else {
                failed.incrementAndGet();
                System.err.printf("%s: %s%n", issuer.self(), thrown == null ? result : thrown);
              }
            });
  }

  private void drain() {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      issuers.forEach(issuer -> threads.execute(issuer::drain));
    }
  }
}
