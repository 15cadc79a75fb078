package io.tidemark.tools.demo;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the sample shop does with an order. Every step can be repeated.
 *
 * @param api presents the shop's own key
 * @param webhooks the URL below which the shop's services undo their steps
 */
record Checkout(DemoApi api, String webhooks) {

  static final List<String> STORES = List.of("LIS", "OSL", "VIE");

  static String ref(long order) {
    return "order-" + order;
  }

  /** Numbers the invoice of an order that was paid at once. */
  void invoice(long order) throws IOException {
    api.post("/generate", Map.of("namespace", "invoices", "ref", ref(order)));
  }

  void cancelInvoice(long order, String reason) throws IOException {
    api.post(
        "/v1/namespaces/invoices/refs/%s/cancel".formatted(ref(order)), Map.of("reason", reason));
  }

  /** Numbers a credit note for the invoice of an order. */
  void creditNote(long order) throws IOException {
    String invoice = api.get("/v1/namespaces/invoices/refs/" + ref(order)).path("id").asString();
    api.post(
        "/generate",
        Map.of(
            "namespace",
            "credit-notes",
            "ref",
            "return-" + order,
            "corrects",
            invoice,
            "corrects_namespace",
            "invoices"));
  }

  void receipt(long order) throws IOException {
    api.post(
        "/generate",
        Map.of(
            "namespace",
            "receipts",
            "ref",
            ref(order),
            "series",
            STORES.get(Math.floorMod(order, STORES.size()))));
  }

  /**
   * Opens an order's transaction.
   *
   * @param numberAt {@code commit}, or {@code reserve}, which leaves a gap if the order fails
   * @param services those whose steps must be undone if the order fails
   */
  void open(long order, String numberAt, String ttl, String... services) throws IOException {
    api.put(
        path(order),
        Map.of(
            "ref",
            "Web order " + order,
            "ttl",
            ttl,
            "reserve",
            List.of(
                Map.of("namespace", "invoices", "number_at", numberAt),
                Map.of("namespace", "payments")),
            "compensations",
            Stream.of(services)
                .map(service ->
                    Map.of("url", webhooks + "/" + service, "body", Map.of("order", order)))
                .toList()));
  }

  void commit(long order) throws IOException {
    api.post(path(order) + "/commit", Map.of());
  }

  void abort(long order, String reason) throws IOException {
    api.post(path(order) + "/void", Map.of("reason", reason));
  }

  private static String path(long order) {
    return "/v1/transactions/" + ref(order);
  }
}
