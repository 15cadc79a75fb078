package io.tidemark.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.ObservedNode;
import io.tidemark.http.api.cluster.LoggedRequest;
import io.tidemark.http.edge.RecentRequests;
import io.tidemark.redis.keyspace.MemberKeyspace;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CommandLogTest {
  @ParameterizedTest
  @CsvSource({"INCR,slow-counter,''", "HINCRBY,slow-hash,' secret-field 1'"})
  void onlySlowIncrementsAreKeptAndSayWhereTheyWaited(String verb, String key, String rest) {
    AtomicLong nanos = new AtomicLong();
    AtomicLong step = new AtomicLong(100_000_000);
    String command = verb + " " + key + rest;
    try (ObservedNode node = new ObservedNode();
        TestConnection connection =
            new TestConnection(
                node, () -> 0, new MemberKeyspace(node), () -> nanos.addAndGet(step.get()))) {
      connection.expect(command + " => :1");
      connection.expect(command + " => :2");
      step.set(0);
      connection.expect(command + " => :3");
    }

    List<LoggedRequest> kept =
        RecentRequests.PROCESS
            .latest(request -> request.isFor(new NamespaceName(key)) && request.status() == 200, 9)
            .stream()
            .map(RecentRequests.Request::logged)
            .toList();
    assertEquals(List.of(verb, verb), kept.stream().map(LoggedRequest::method).toList());
    for (LoggedRequest request : kept) {
      assertEquals("redis:" + key, request.path());
      assertTrue(request.waitMicros().containsKey("log"), request::toString);
    }
  }
}
