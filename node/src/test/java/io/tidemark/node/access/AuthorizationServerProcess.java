package io.tidemark.node.access;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A real authorization server on loopback, which stops when this object is closed. */
final class AuthorizationServerProcess implements AutoCloseable {

  /** Written by the build; see the module's {@code pom.xml}. */
  static final Path JARS = Path.of("target", "authorization-server.classpath");

  /** Longer than any test takes. */
  static final Duration TOKEN_LIFE = Duration.ofHours(1);

  private static final Path SOURCE = Path.of("src", "test", "issuer", "AuthorizationServer.java");

  private final HttpClient client = HttpClient.newHttpClient();
  private final Process process;
  private final BufferedReader out;
  private final Writer in;
  private final URI address;

  /**
   * Starts the server.
   *
   * @param clients the registered clients; each id is the subject and audience of its tokens
   */
  AuthorizationServerProcess(String... clients) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                Files.readString(JARS),
                SOURCE.toString(),
                "--server.address=127.0.0.1",
                "--server.port=0"));
    for (String id : clients) {
      String client = "--spring.security.oauth2.authorizationserver.client." + id;
      String registration = client + ".registration.";
      command.add(registration + "client-id=" + id);
      command.add(registration + "client-secret={noop}" + secretOf(id));
      command.add(registration + "client-authentication-methods=client_secret_basic");
      command.add(registration + "authorization-grant-types=client_credentials");
      command.add(client + ".token.access-token-time-to-live=" + TOKEN_LIFE);
    }
    process = new ProcessBuilder(command).redirectErrorStream(true).start();
    out = process.inputReader(StandardCharsets.UTF_8);
    in = process.outputWriter(StandardCharsets.UTF_8);
    address = URI.create("http://127.0.0.1:" + await("port ") + "/");
  }

  /** The server requires a different secret for each client. */
  private static String secretOf(String id) {
    return "secret-" + id;
  }

  /** Returns the rest of the process's next output line that starts with this prefix. */
  private String await(String words) throws IOException {
    List<String> before = new ArrayList<>();
    for (String line = out.readLine(); line != null; line = out.readLine()) {
      if (line.startsWith(words)) {
        return line.substring(words.length());
      }
      before.add(line);
    }
    throw new IOException("the authorization server ended:\n" + String.join("\n", before));
  }

  /** The server's discovery document. */
  JsonNode discovery() throws IOException, InterruptedException {
    return json(HttpRequest.newBuilder(address.resolve(".well-known/openid-configuration")));
  }

  /** Requests a new token for a client with the {@code client_credentials} grant. */
  String token(String id) throws IOException, InterruptedException {
    String credentials =
        Base64.getEncoder()
            .encodeToString((id + ":" + secretOf(id)).getBytes(StandardCharsets.US_ASCII));
    return json(HttpRequest.newBuilder(URI.create(discovery().path("token_endpoint").asString()))
            .header("Authorization", "Basic " + credentials)
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString("grant_type=client_credentials")))
        .path("access_token")
        .asString();
  }

  /** Switches to a new signing key and stops publishing the old one. */
  void rotateKey() throws IOException {
    in.write("\n");
    in.flush();
    await("new key");
  }

  private JsonNode json(HttpRequest.Builder request) throws IOException, InterruptedException {
    return new JsonMapper().readTree(client.send(request.build(), BodyHandlers.ofString()).body());
  }

  @Override
  public void close() {
    client.close();
    process.destroyForcibly();
  }
}
