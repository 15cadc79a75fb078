package io.tidemark.node.cluster.buffer;

import java.nio.ByteBuffer;
import org.apache.ratis.thirdparty.io.netty.buffer.AbstractByteBufAllocator;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBufAllocator;
import org.apache.ratis.thirdparty.io.netty.buffer.Unpooled;
import org.apache.ratis.thirdparty.io.netty.buffer.UnpooledDirectByteBuf;

/**
 * Allocates the buffers of one connection, and charges the direct ones to its account. They aren't
 * pooled, because a pool doesn't report releases, and one small buffer can retain a whole chunk.
 */
final class CountingAllocator extends AbstractByteBufAllocator {

  private final BufferBudget.Account account;
  private final ByteBufAllocator heap;

  CountingAllocator(BufferBudget.Account account, ByteBufAllocator heap) {
    super(/* preferDirect= */ true);
    this.account = account;
    this.heap = heap;
  }

  /** gRPC calls this for responses. An exception instead would be logged for each of them. */
  @Override
  public ByteBuf buffer(int initialCapacity, int maxCapacity) {
    return account.isOpen()
        ? directBuffer(initialCapacity, maxCapacity)
        : Unpooled.buffer(initialCapacity, maxCapacity);
  }

  @Override
  protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
    return heap.heapBuffer(initialCapacity, maxCapacity);
  }

  @Override
  protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
    return new CountedBuffer(initialCapacity, maxCapacity);
  }

  @Override
  public boolean isDirectBufferPooled() {
    return false;
  }

  /** Netty calls these methods also when the buffer grows. */
  private final class CountedBuffer extends UnpooledDirectByteBuf {

    CountedBuffer(int initialCapacity, int maxCapacity) {
      super(CountingAllocator.this, initialCapacity, maxCapacity);
    }

    @Override
    protected ByteBuffer allocateDirect(int capacity) {
      account.take(capacity);
      return super.allocateDirect(capacity);
    }

    @Override
    protected void freeDirect(ByteBuffer buffer) {
      int capacity = buffer.capacity();
      super.freeDirect(buffer);
      account.release(capacity);
    }
  }
}
