import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives each paid order one invoice number, despite failures. Just run it again after a crash.
 *
 * <p>usage: java Invoices.java BOOKS &lt; ORDERS (one order id a line; TIDEMARK_ENDPOINTS names
 * other nodes)
 *
 * <p>Exits with 1 if an order is left for the next run, or if the cluster refuses to go on.
 */
final class Invoices {

  private static final Map<String, String> SETTINGS = System.getenv();
  private static final String KEY = SETTINGS.getOrDefault("TIDEMARK_API_KEY", "");
  private static final List<String> NODES =
      List.of(
          SETTINGS
              .getOrDefault("TIDEMARK_ENDPOINTS", "http://127.0.0.1:8080,http://127.0.0.1:8081")
              .split(","));

  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  /** The transaction was voided or has expired. */
  private static final class TransactionEnded extends Exception {
    TransactionEnded(String detail) {
      super(detail);
    }
  }

  /** Returns a field's value, or the first of a list. Use a JSON library in real code. */
  private static Optional<String> field(String json, String name) {
    Matcher value =
        Pattern.compile("\"" + name + "\":\\[?(?:\"((?:[^\"\\\\]|\\\\.)*+)\"|(true|false))")
            .matcher(json);
    return value.find()
        ? Optional.of(value.group(1) != null ? value.group(1) : value.group(2))
        : Optional.empty();
  }

  private static HttpResponse<String> send(String node, String method, String path, String body)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(node + path))
            .timeout(Duration.ofSeconds(10))
            .method(method, BodyPublishers.ofString(body));
    if (!KEY.isEmpty()) {
      request.header("Authorization", "Bearer " + KEY);
    }
    return CLIENT.send(request.build(), BodyHandlers.ofString());
  }

  /** Tries each node until one responds. Every request here is safe to repeat. */
  private static String call(String method, String path, String body)
      throws InterruptedException, TransactionEnded {
    while (true) {
      long pauseMillis = 200;
      for (String node : NODES) {
        HttpResponse<String> response;
        try {
          response = send(node, method, path, body);
        } catch (IOException e) {
          continue; // No response, so the outcome is unknown. A retry gives the same result.
        }
        int status = response.statusCode();
        String text = response.body();
        if (status < 300) {
          return text;
        }
        String detail = field(text, "detail").orElse(text);
        if (field(text, "code").orElse("").equals("transaction_ended")) {
          throw new TransactionEnded(detail);
        }
        // A proxy's errors have only a status.
        boolean retryable = field(text, "retryable").map(Boolean::valueOf).orElse(status == 429);
        // These statuses may mean an unknown outcome, which a repeated request resolves.
        if (!Set.of(502, 503, 504).contains(status) && !retryable) {
          System.err.printf("stopped at %s %s: %d %s%n", method, path, status, detail);
          System.exit(1);
        }
        String seconds = response.headers().firstValue("Retry-After").orElse("");
        if (seconds.matches("\\d+")) {
          pauseMillis = Math.max(pauseMillis, Long.parseLong(seconds) * 1000);
        }
        if (status == 429) {
          break; // Wait for the quota instead of trying the next node.
        }
      }
      System.err.printf("retrying %s %s in %d ms%n", method, path, pauseMillis);
      Thread.sleep(pauseMillis);
    }
  }

  /** A stand-in for your payment provider, which also identifies the order by its id. */
  private static boolean charge(String order) {
    System.out.println("charging " + order);
    return !order.endsWith("-declined");
  }

  /** Returns the order's invoice number, "-" if it gets none, or empty if that isn't decided yet. */
  private static Optional<String> settle(String order)
      throws InterruptedException, TransactionEnded {
    String path = "/v1/transactions/" + order;
    String transaction;
    try {
      transaction = call("PUT", path, "{\"reserve\":[{\"namespace\":\"invoices\"}],\"ttl\":\"1d\"}");
    } catch (TransactionEnded e) {
      transaction = call("GET", path, "");
    }
    // An earlier run or another program may have ended it. Charge only while it is open.
    if (field(transaction, "state").orElseThrow().equals("open")) {
      // If we stall until it expires and another worker opens it again, our attempt is refused.
      StringJoiner body = new StringJoiner(",", "{", "}");
      field(transaction, "attempt").ifPresent(ours -> body.add("\"attempt\":\"" + ours + "\""));
      try {
        if (charge(order)) {
          transaction = call("POST", path + "/commit", body.toString());
        } else {
          body.add("\"reason\":\"the card was declined\"");
          transaction = call("POST", path + "/void", body.toString());
        }
      } catch (TransactionEnded e) {
        System.err.printf(
            "%s ended while it was being charged; check its payment: %s%n", order, e.getMessage());
        return Optional.empty();
      }
    }
    String state = field(transaction, "state").orElseThrow();
    return switch (state) {
      case "committed", "cancelled" -> field(transaction, "ids");
      case "voided" -> Optional.of("-");
      default -> {
        System.err.printf("%s is left for the next run: its state is %s%n", order, state);
        yield Optional.empty();
      }
    };
  }

  public static void main(String[] arguments) throws Exception {
    Path books = Path.of(arguments[0]);
    Set<String> done = new HashSet<>();
    if (Files.exists(books)) {
      Files.readAllLines(books).forEach(line -> done.add(line.split("\t")[0]));
    }
    int exitCode = 0;
    Scanner orders = new Scanner(System.in);
    while (orders.hasNext()) {
      String order = orders.next();
      if (done.contains(order)) {
        continue;
      }
      Optional<String> invoice = settle(order);
      if (invoice.isEmpty()) {
        exitCode = 1;
        continue;
      }
      Files.writeString(
          books,
          order + "\t" + invoice.get() + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
      done.add(order);
    }
    System.exit(exitCode);
  }
}
