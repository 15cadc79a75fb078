package io.tidemark.node.cluster.buffer;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/**
 * Counts the bytes that connections hold, and chooses which to close when they hold too many.
 * Thread-safe.
 *
 * <ol>
 *   <li>Members have one share and all other connections another. Neither affects the other.
 *   <li>A connection that takes bytes beyond the size of its share is closed.
 *   <li>Above three quarters of a share, the connections that have held bytes for the longest are
 *       closed. The last quarter serves the others until those have released theirs.
 * </ol>
 */
final class BufferBudget {

  private final Share members;
  private final Share others;

  /** Leaves a quarter of the direct memory for files and for outgoing connections. */
  BufferBudget(long directBytesMax) {
    members = new Share(directBytesMax / 2);
    others = new Share(directBytesMax / 4);
  }

  /**
   * Opens the account of a connection.
   *
   * @param close closes the connection. It runs at most once, on any thread, and must not wait
   */
  Account open(Runnable close) {
    return new Account(close);
  }

  private static final class Share {
    final long bytesMax;

    /** The open accounts that hold bytes, in the order in which they began to. */
    final SequencedSet<Account> holders = new LinkedHashSet<>();

    long bytes;

    /** The part of {@link #bytes} whose connections are closing. */
    long closingBytes;

    Share(long bytesMax) {
      this.bytesMax = bytesMax;
    }

    boolean isCrowded() {
      return bytes - closingBytes > bytesMax / 4 * 3;
    }
  }

  private enum State {
    OPEN,
    CLOSING,
    ENDED
  }

  /** The bytes of one connection. The budget's lock guards changes of its fields. */
  final class Account {
    private final Runnable close;
    private volatile Share share = others;
    private volatile State state = State.OPEN;
    private long bytes;

    private Account(Runnable close) {
      this.close = close;
    }

    /** Returns false once the connection is closing. It must then stop filling buffers. */
    boolean isOpen() {
      return state == State.OPEN;
    }

    boolean isMember() {
      return share == members;
    }

    void take(int count) {
      List<Account> closed = new ArrayList<>(0);
      synchronized (BufferBudget.this) {
        add(count);
        if (isOpen() && share.bytes > share.bytesMax) {
          closed.add(beginClosing());
        }
        while (share.isCrowded()) {
          closed.add(share.holders.getFirst().beginClosing());
        }
      }
      for (Account account : closed) {
        account.close.run();
      }
    }

    void release(int count) {
      synchronized (BufferBudget.this) {
        add(-count);
      }
    }

    /** Moves the connection to the members' share. */
    void countAsMember() {
      synchronized (BufferBudget.this) {
        if (isOpen() && share == others) {
          long held = bytes;
          add(-held);
          share = members;
          add(held);
        }
      }
    }

    /** Stops counting a closed connection. The garbage collector frees what gRPC has leaked. */
    void end() {
      synchronized (BufferBudget.this) {
        add(-bytes);
        state = State.ENDED;
      }
    }

    private void add(long count) {
      if (state == State.ENDED) {
        return;
      }
      bytes += count;
      share.bytes += count;
      if (state == State.CLOSING) {
        share.closingBytes += count;
      } else if (bytes == 0) {
        share.holders.remove(this);
      } else {
        share.holders.add(this);
      }
    }

    private Account beginClosing() {
      state = State.CLOSING;
      share.holders.remove(this);
      share.closingBytes += bytes;
      return this;
    }
  }
}
