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
 */
final class Invoices {

  private static final Map<String, String> SETTINGS = System.getenv();
  private static final String KEY = SETTINGS.getOrDefault("TIDEMARK_API_KEY", "");
  private static final List<String> NODES =
      List.of(
          SETTINGS
              .getOrDefault("TIDEMARK_ENDPOINTS", "http://127.0.0.1:8080,http://127.0.0.1:8081")
              .split(","));

  /**
   * Use a JSON library in real code.
   */
  private static final Pattern FIRST_ID = Pattern.compile("\"ids\":\\[\"([^\"]+)\"");

  private static final Pattern ATTEMPT = Pattern.compile("\"attempt\":\"[^\"]+\"");

  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  /**
   * Tries each node until one responds. Every request here is safe to retry.
   */
  private static String call(String method, String path, String body) throws InterruptedException {
    while (true) {
      for (String node : NODES) {
        HttpRequest.Builder request =
            HttpRequest.newBuilder(URI.create(node + path))
                .timeout(Duration.ofSeconds(10))
                .method(method, BodyPublishers.ofString(body));
        if (!KEY.isEmpty()) {
          request.header("Authorization", "Bearer " + KEY);
        }
        try {
          HttpResponse<String> answer = CLIENT.send(request.build(), BodyHandlers.ofString());
          if (answer.statusCode() < 300) {
            return answer.body();
          }
          if (answer.statusCode() < 500) {
            throw new IllegalStateException(answer.body());
          }
        } catch (IOException e) {
          // No response, so the outcome is unknown. A retry gives the same result.
        }
      }
      Thread.sleep(200);
    }
  }

  /**
   * A stand-in for your payment provider, which also identifies the order by its id.
   */
  private static boolean charge(String order) {
    return !order.endsWith("-declined");
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path books = Path.of(arguments[0]);
    Set<String> done = new HashSet<>();
    if (Files.exists(books)) {
      Files.readAllLines(books).forEach(line -> done.add(line.split("\t")[0]));
    }
    Scanner orders = new Scanner(System.in);
    while (orders.hasNext()) {
      String order = orders.next();
      if (done.contains(order)) {
        continue;
      }
      String transaction = "/v1/transactions/" + order;
      String reserve = "{\"reserve\":[{\"namespace\":\"invoices\"}],\"ttl\":\"1d\"}";
      // If we stall until it expires and another worker opens it again, our attempt is refused.
      Matcher attempt = ATTEMPT.matcher(call("PUT", transaction, reserve));
      StringJoiner body = new StringJoiner(",", "{", "}");
      if (attempt.find()) {
        body.add(attempt.group());
      }
      String invoice = "-";
      if (charge(order)) {
        Matcher id = FIRST_ID.matcher(call("POST", transaction + "/commit", body.toString()));
        invoice = id.find() ? id.group(1) : "";
      } else {
        body.add("\"reason\":\"the card was declined\"");
        call("POST", transaction + "/void", body.toString());
      }
      Files.writeString(
          books,
          order + "\t" + invoice + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    }
  }
}
