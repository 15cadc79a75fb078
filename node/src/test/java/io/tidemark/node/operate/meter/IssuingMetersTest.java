package io.tidemark.node.operate.meter;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.cluster.peer.TrafficCounts;
import io.tidemark.node.issue.IssuingService;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class IssuingMetersTest {

  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final IssuingMeters meters = new IssuingMeters(registry);

  private Map<String, Long> buckets() {
    return meters.traffic(0).waits().stream()
        .collect(
            Collectors.toMap(
                each -> String.valueOf(each.microsMax()), TrafficCounts.Bucket::count));
  }

  @Test
  void idsAndRequestsAreCountedBeyondWhatTheirSharedSumHolds() {
    for (int i = 0; i < 1_000; i++) {
      meters.issued(Kind.ULID, Integer.MAX_VALUE);
      meters.collect();
    }
    meters.issued(Kind.SEQUENCE, 7);

    assertEquals(1_001, meters.traffic(0).requests());
    assertEquals(1_000L * Integer.MAX_VALUE + 7, meters.traffic(0).ids());
    assertEquals(
        7, registry.get("tidemark.issued").tag("kind", "sequence").functionCounter().count());
  }

  @Test
  void bucketsAreCumulativeAndBeginWithTheRequestsThatDidNotWait() {
    for (int i = 0; i < 5; i++) {
      meters.issued(Kind.SEQUENCE, 1);
    }
    meters.waited(Kind.SEQUENCE, 1_000_000);
    meters.committed(Kind.SEQUENCE, 1_000_001, false);
    meters.committed(Kind.SEQUENCE, 60_000_000_000L, false);

    assertEquals(
        List.of(2L, 2L, 3L, 4L, 4L, 5L),
        Stream.of("0", "500", "1000", "2500", "2500000", "null").map(buckets()::get).toList());

    meters.committed(Kind.SEQUENCE, 1, false);
    assertEquals(2, buckets().get("0"), "a counter must not decrease");
  }

  @Test
  void onlyFailuresOfTheServerCountAsErrors() {
    TestingNode node = new TestingNode();
    IssuingService service = new IssuingService(node.load, node.leaderTracker, node.log);
    IdIssuing metered = new MeteredIssuing(service, meters);
    IssueRequest request =
        new IssueRequest(
            new RequestContext(Caller.ANYONE, ""),
            new IssueRequest.Source.OfNamespace(new NamespaceName("orders")),
            1);

    for (Problem.Code code : List.of(Problem.Code.NO_QUORUM, Problem.Code.NOT_ALLOWED)) {
      Problem problem = Problem.refused(code, "no");
      service.close(problem);
      assertEquals(Result.failure(problem), metered.tryIssue(request, new IdText()));
      assertEquals(
          Result.failure(problem),
          metered.issue(request, IdIssuing.BlockingRunner.CALLING_THREAD).join());
      assertEquals(2L, meters.traffic(0).errors());
    }
  }
}
