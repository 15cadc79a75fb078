package io.tidemark.http.capacity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.tidemark.core.value.TenantId;
import io.tidemark.http.capacity.WaitingRequests.Claim;
import io.tidemark.http.capacity.WaitingRequests.Kind;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.RequestContext;
import org.junit.jupiter.api.Test;

final class WaitingRequestsTest {
  private final WaitingRequests waiting =
      new WaitingRequests(new LoadControl(NodeLimits.DEFAULT, System::nanoTime), 9, 9, 9 << 20);

  private static Claim operation(String principal) {
    return new Claim(
        new RequestContext(TenantId.DEFAULT, principal, "").caller(), Kind.BLOCKING, true);
  }

  @Test
  void aScriptThatFloodsOperatorRoutesLeavesRoomToRevokeItsKey() {
    int entered = 0;
    while (waiting.tryEnter(operation("key:script")) != null) {
      entered++;
    }
    assertEquals(8 + 57, entered, "its tenant's share, and its share of the reserve");
    assertNotNull(waiting.tryEnter(operation("key:operator")));
  }

  @Test
  void bodiesStayChargedUntilTheirRequestsEnd() {
    Claim loud = Claim.blocking(RequestContext.ofNode(new TenantId("loud")).caller());
    Claim quiet = Claim.blocking(RequestContext.ofNode(new TenantId("quiet")).caller());
    LoadControl.Place running = waiting.tryEnter(loud.withBody(8 << 20));
    assertNotNull(running);
    assertNull(waiting.tryEnter(loud.withBody(1 << 20)));
    assertNotNull(waiting.tryEnter(quiet.withBody(1 << 20)));
    assertNotNull(waiting.tryEnter(loud.withBody(1 << 10)), "a small body needs only a place");
    running.release();
    assertNotNull(waiting.tryEnter(loud.withBody(8 << 20)));
  }
}
