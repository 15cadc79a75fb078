import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.Transaction;
import io.tidemark.client.TransactionRequest;
import java.util.Map;

/** usage: java -cp tidemark-client.jar Payments.java ORDER */
final class Payments {
  public static void main(String[] arguments) {
    String order = arguments[0];
    Map<String, String> environment = System.getenv();
    String refundUrl = environment.getOrDefault("REFUND_URL", "http://127.0.0.1:9000/refund");
    String urls = environment.getOrDefault("TIDEMARK_ENDPOINTS", "http://127.0.0.1:8080");
    String key = environment.getOrDefault("TIDEMARK_API_KEY", "");

    try (var client = TidemarkClient.builder().urls(urls.split(",")).apiKey(key).build()) {
      Transaction paid =
          client.inTransaction(
              TransactionRequest.named(order).numbers("invoices", 1),
              opened -> {
                client.addCompensation(opened, refundUrl, "{\"order\":\"" + order + "\"}");
                System.out.println("charged " + order); // Call your payment provider here.
              });
      System.out.println(paid.ids("invoices").getFirst());
    } catch (TidemarkException e) {
      System.err.println(e.isOutcomeUnknown() ? "Don't refund; run this again." : e.getMessage());
      System.exit(1);
    }
  }
}
