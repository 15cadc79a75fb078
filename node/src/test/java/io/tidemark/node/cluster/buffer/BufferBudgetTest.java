package io.tidemark.node.cluster.buffer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.node.cluster.buffer.BufferBudget.Account;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.buffer.UnpooledByteBufAllocator;
import org.junit.jupiter.api.Test;

final class BufferBudgetTest {
  /** Members get 200 bytes, and all others 100. */
  private final BufferBudget budget = new BufferBudget(400);

  private final List<String> closed = new ArrayList<>();

  private Account holding(String name, int bytes) {
    Account account = budget.open(() -> closed.add(name));
    account.take(bytes);
    return account;
  }

  @Test
  void theConnectionThatHasHeldBytesForTheLongestIsClosed() {
    Account busy = holding("busy", 10);
    Account stalled = holding("stalled", 20);
    busy.release(10);
    busy.take(55);
    assertEquals(List.of(), closed);

    holding("new", 1);

    assertEquals(List.of("stalled"), closed);
    assertFalse(stalled.isOpen());
    stalled.take(1);
    assertEquals(List.of("stalled"), closed);
  }

  @Test
  void theBytesOfAClosingConnectionCountUntilItHasEnded() {
    Account first = holding("first", 70);
    holding("second", 30);
    holding("third", 1).release(1);
    assertEquals(List.of("first", "third"), closed);

    first.end();
    first.release(70);

    holding("fourth", 45);
    assertEquals(List.of("first", "third"), closed);
    holding("fifth", 1);
    assertEquals(List.of("first", "third", "second"), closed);
  }

  @Test
  void otherConnectionsCannotUseUpTheShareOfMembers() {
    Account member = holding("member", 10);
    member.countAsMember();
    holding("other", 100);

    member.take(140);
    assertEquals(List.of("other"), closed);
    member.take(1);
    assertFalse(member.isOpen());
  }

  @Test
  void aBufferCountsWholeUntilItsLastSliceIsReleased() {
    CountingAllocator allocator =
        new CountingAllocator(holding("reader", 0), UnpooledByteBufAllocator.DEFAULT);
    allocator.directBuffer(10).capacity(60).release();
    ByteBuf buffer = allocator.directBuffer(60);
    ByteBuf slice = buffer.retainedSlice(0, 1);
    buffer.release();
    assertEquals(List.of(), closed);

    allocator.directBuffer(16).release();
    assertEquals(List.of("reader"), closed);
    assertFalse(allocator.buffer(1, 1).isDirect(), "responses of a closing connection");
    assertTrue(slice.release());
  }
}
