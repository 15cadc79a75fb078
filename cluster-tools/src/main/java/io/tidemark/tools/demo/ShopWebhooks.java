package io.tidemark.tools.demo;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** Receives the sample shop's compensations on loopback. The courier is always down. */
final class ShopWebhooks implements AutoCloseable {

  private static final String PATH = "/undo";

  private final HttpServer server;

  ShopWebhooks(int port) throws IOException {
    server =
        HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral(DemoNode.HOST), port), 0);
    server.createContext(PATH, exchange -> respond(exchange, HttpURLConnection.HTTP_NO_CONTENT));
    server.createContext(
        PATH + "/courier", exchange -> respond(exchange, HttpURLConnection.HTTP_UNAVAILABLE));
    server.start();
  }

  private static void respond(HttpExchange exchange, int status) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(status, -1);
    }
  }

  String url() {
    return "http://%s:%d%s".formatted(DemoNode.HOST, server.getAddress().getPort(), PATH);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
