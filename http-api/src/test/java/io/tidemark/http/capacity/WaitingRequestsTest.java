package io.tidemark.http.capacity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.tidemark.core.value.TenantId;
import io.tidemark.http.capacity.WaitingRequests.Claim;
import io.tidemark.http.capacity.WaitingRequests.Kind;
import io.tidemark.node.service.request.RequestContext;
import org.junit.jupiter.api.Test;

final class WaitingRequestsTest {
  private final WaitingRequests waiting = new WaitingRequests(9, 9);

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
}
