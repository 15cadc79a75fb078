package io.tidemark.jepsen.client;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.jepsen.history.Operation;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.MissingNode;

/** Sends commands to one node's Redis port, each on a new connection. Never retries. */
public record RedisClient(String host, int port, ApiKey key) {

  private static final int CONNECT_MILLIS_MAX = 1_000;
  private static final int CALL_MILLIS_MAX = 6_000;

  /** Runs {@code INCRBY}. The body of a successful result is the last number. */
  public CallResult increment(String counter, int by) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(host, port), CONNECT_MILLIS_MAX);
      socket.setSoTimeout(CALL_MILLIS_MAX);
      BufferedReader replies =
          new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
      if (!key.text().isEmpty()) {
        send(socket, replies, "AUTH " + key.text());
      }
      String reply = send(socket, replies, "INCRBY %s %d".formatted(counter, by));
      return reply.startsWith(":")
          ? new CallResult(
              Operation.Type.OK, 200, LongNode.valueOf(Long.parseLong(reply.substring(1))), null)
          : new CallResult(Operation.Type.INFO, 503, MissingNode.getInstance(), reply);
    } catch (IOException e) {
      return new CallResult(Operation.Type.INFO, 0, MissingNode.getInstance(), e.toString());
    }
  }

  private static String send(Socket socket, BufferedReader replies, String command)
      throws IOException {
    socket.getOutputStream().write((command + "\r\n").getBytes(US_ASCII));
    String reply = replies.readLine();
    if (reply == null) {
      throw new IOException("the connection was closed");
    }
    return reply;
  }
}
