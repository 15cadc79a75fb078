package io.tidemark.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;

/** Sends any bytes to a Redis port, and parses the replies. An interrupt ends its waits. */
final class RawClient implements AutoCloseable {

  /**
   * A reply, with one character for each byte.
   *
   * @param text its first line, or the content of a bulk string after a {@code $}
   */
  record Reply(String text, List<Reply> elements) {

    static final Reply CLOSED = new Reply("no reply", List.of());

    boolean isError() {
      return text.startsWith("-");
    }

    @Override
    public String toString() {
      return elements.isEmpty() ? text : elements.toString();
    }
  }

  private final SocketChannel channel;
  private final InputStream in;

  RawClient(SocketAddress address) throws IOException {
    channel = SocketChannel.open(address);
    if (channel.supportedOptions().contains(StandardSocketOptions.TCP_NODELAY)) {
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
    }
    in = new BufferedInputStream(Channels.newInputStream(channel));
  }

  Reply call(String... words) throws IOException {
    channel.write(ByteBuffer.wrap(CommandReaderTest.array(List.of(words))));
    return read();
  }

  /**
   * Sends each piece with its own write.
   *
   * @param last whether to close the sending side afterwards
   */
  void send(List<String> pieces, boolean last) throws IOException {
    try {
      for (String piece : pieces) {
        channel.write(ByteBuffer.wrap(piece.getBytes(ISO_8859_1)));
      }
      if (last) {
        channel.shutdownOutput();
      }
    } catch (IOException e) {
      requireClosedByServer(e);
    }
  }

  Reply read() throws IOException {
    StringBuilder line = new StringBuilder();
    try {
      for (int next = in.read(); next != '\n'; next = in.read()) {
        if (next < 0) {
          return Reply.CLOSED;
        }
        line.append((char) next);
      }
    } catch (IOException e) {
      requireClosedByServer(e);
      return Reply.CLOSED;
    }
    char type = line.charAt(0);
    String text = line.substring(0, line.length() - 1);
    int size = "$*%".indexOf(type) < 0 ? -1 : Integer.parseInt(text.substring(1));
    if (type == '$' && size >= 0) {
      return new Reply("$" + new String(in.readNBytes(size + 2), 0, size, ISO_8859_1), List.of());
    }
    List<Reply> elements = new ArrayList<>();
    while (elements.size() < (type == '%' ? 2 * size : size)) {
      elements.add(read());
    }
    return new Reply(text, elements);
  }

  /** A server resets a connection that it closes with unread input. */
  private void requireClosedByServer(IOException failure) throws IOException {
    if (!channel.isOpen()) {
      throw failure;
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
