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
    return run("INCRBY %s %d".formatted(counter, by));
  }

  /** Runs {@code HINCRBY}. The body of a successful result is the last number. */
  public CallResult increment(String hash, String field, int by) {
    return run("HINCRBY %s %s %d".formatted(hash, field, by));
  }

  /** Runs {@code GET}. The body of a successful result is the last number. */
  public CallResult get(String counter) {
    return run("GET " + counter);
  }

  /** Runs {@code SET}, after which the next number is above the value. */
  public CallResult set(String counter, long value) {
    return run("SET %s %d".formatted(counter, value));
  }

  private CallResult run(String command) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(host, port), CONNECT_MILLIS_MAX);
      socket.setSoTimeout(CALL_MILLIS_MAX);
      BufferedReader replies =
          new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
      if (!key.text().isEmpty()) {
        send(socket, replies, "AUTH " + key.text());
      }
      String reply = send(socket, replies, command);
      if (reply.equals("+OK")) {
        return new CallResult(Operation.Type.OK, 200, MissingNode.getInstance(), null);
      } else if (reply.startsWith(":")) {
        return number(reply.substring(1));
      } else if (reply.startsWith("$") && !reply.equals("$-1")) {
        return number(readLine(replies));
      }
      return new CallResult(Operation.Type.INFO, 503, MissingNode.getInstance(), reply);
    } catch (IOException e) {
      return new CallResult(Operation.Type.INFO, 0, MissingNode.getInstance(), e.toString());
    }
  }

  private static CallResult number(String digits) {
    return new CallResult(Operation.Type.OK, 200, LongNode.valueOf(Long.parseLong(digits)), null);
  }

  private static String send(Socket socket, BufferedReader replies, String command)
      throws IOException {
    socket.getOutputStream().write((command + "\r\n").getBytes(US_ASCII));
    return readLine(replies);
  }

  private static String readLine(BufferedReader replies) throws IOException {
    String reply = replies.readLine();
    if (reply == null) {
      throw new IOException("the connection was closed");
    }
    return reply;
  }
}
