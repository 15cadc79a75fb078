package io.tidemark.tools.demo;

import java.io.IOException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * Fills a cluster with a made-up shop through the public API. An interrupted fill can be repeated.
 */
final class SampleShop {

  /** Created last, so it also marks a complete fill. */
  private static final String TENANT = "outlet";

  private static final String SHOP_KEY = "Web shop";

  private final DemoApi root;
  private final String webhooks;

  /**
   * @param root presents a root key
   */
  SampleShop(DemoApi root, String webhooks) {
    this.root = root;
    this.webhooks = webhooks;
  }

  /** Adds the data unless the cluster has it, and returns the shop's checkout. */
  Checkout open(LocalDate today) throws IOException {
    root.put("/v1/destinations/shop-services", Map.of("url", webhooks));
    Checkout checkout = new Checkout(root.withKey(shopKey()), webhooks);
    if (!root.canGet("/v1/namespaces/orders?tenant=" + TENANT)) {
      createNamespaces();
      importInvoices(today.withDayOfYear(1).minusDays(1), 7_000, 140);
      importInvoices(today, 8_000, 220);
      takeOrders(checkout);
      checkout
          .api()
          .call(
              DemoApi.request(
                      "POST", "/generate", Map.of("namespace", "gift-cards", "count", 9_400))
                  .withHeader("Idempotency-Key", "printed-gift-cards"));
      createKeysAndTenant();
    }
    return checkout;
  }

  private void createNamespaces() throws IOException {
    namespace("orders", "sequence", "Order numbers of the web shop", Map.of("start", "10000"));
    namespace("payments", "uuid7", "Card and wallet payments", Map.of());
    namespace("page-views", "snowflake", "Events for the analytics pipeline", Map.of());
    namespace("customers", "typeid", "Customer accounts", Map.of("prefix", "cus"));
    namespace(
        "invoices",
        "sequence",
        "Invoices, numbered by calendar year",
        Map.of(
            "mode",
            "gapless",
            "template",
            "INV-{date:yyyy}-{seq:6}",
            "reset",
            "yearly",
            "labels",
            Map.of("team", "finance")));
    namespace(
        "credit-notes",
        "sequence",
        "Credit notes, each of which corrects an invoice",
        Map.of("mode", "gapless", "template", "CN-{date:yyyy}-{seq:4}", "reset", "yearly"));
    namespace(
        "receipts",
        "sequence",
        "Till receipts, one series for each store",
        Map.of(
            "mode",
            "gapless",
            "template",
            "R-{series}-{seq:6}",
            "labels",
            Map.of("team", "retail")));
    namespace(
        "gift-cards",
        "sequence",
        "Printed gift cards; the four digits are running out",
        Map.of("mode", "monotonic", "template", "GIFT-{seq:4}", "max", "9999"));
  }

  private void namespace(String name, String kind, String description, Map<String, ?> fields)
      throws IOException {
    Map<String, Object> rule = new HashMap<>(fields);
    rule.put("kind", kind);
    rule.put("description", description);
    root.put("/v1/namespaces/" + name, rule);
  }

  /** Imports a year of the shop's previous system, up to a day. Its export lacks three numbers. */
  private void importInvoices(LocalDate last, int firstOrder, int count) throws IOException {
    if (root.canGet("/v1/namespaces/invoices/refs/" + Checkout.ref(firstOrder + 1))) {
      return; // An interrupted fill imported them, perhaps on another day and so with other dates.
    }
    List<Map<String, String>> rows =
        IntStream.rangeClosed(1, count)
            .filter(number -> number != 57 && number != 113 && number != 114)
            .mapToObj(number ->
                Map.of(
                    "id", String.format(Locale.ROOT, "INV-%d-%06d", last.getYear(), number),
                    "ref", Checkout.ref(firstOrder + number),
                    "date",
                        last.withDayOfYear(Math.ceilDiv(number * last.getDayOfYear(), count))
                            .toString()))
            .toList();
    root.post("/v1/namespaces/invoices/documents/import", Map.of("documents", rows));
  }

  private static void takeOrders(Checkout checkout) throws IOException {
    for (long order = 9_001; order <= 9_012; order++) {
      checkout.invoice(order);
      checkout.receipt(order + 500);
    }
    // Only invoices that should never have existed are cancelled. Returns get credit notes.
    checkout.cancelInvoice(8_031, "A test order, never sent");
    checkout.cancelInvoice(8_168, "Entered twice, never sent");
    checkout.cancelInvoice(9_004, "The customer ordered twice by mistake");
    checkout.creditNote(9_007);
    checkout.creditNote(8_205);

    failOrder(checkout, 9_020, "Card declined", "payment", "stock");
    for (long order = 9_021; order <= 9_026; order++) {
      checkout.open(order, "commit", "15m", "payment", "stock");
      checkout.commit(order);
    }
    failOrder(
        checkout,
        9_027,
        "The last item was damaged in the warehouse",
        "payment",
        "stock",
        "courier");
    checkout.invoice(9_028);
    failOrder(checkout, 9_029, "The address is outside the delivery area", "payment", "courier");
    checkout.open(9_030, "reserve", "14d", "stock");
    checkout.open(9_031, "commit", "2d", "payment", "stock");
    checkout.invoice(9_032);
  }

  /** Reserves an invoice number and voids it, which leaves an explained gap. */
  private static void failOrder(Checkout checkout, long order, String reason, String... services)
      throws IOException {
    checkout.open(order, "reserve", "15m", services);
    checkout.abort(order, reason);
  }

  private void createKeysAndTenant() throws IOException {
    for (Map.Entry<String, String> key :
        List.of(
            Map.entry("Support desk", "reader"),
            Map.entry("Tax adviser", "auditor"),
            Map.entry("Prometheus", "monitor"))) {
      if (keyId(key.getKey()).isEmpty()) {
        createKey(key.getKey(), key.getValue());
      }
    }
    root.put(
        "/v1/tenants/" + TENANT, Map.of("limits", Map.of("ids_per_second", 500, "namespaces", 10)));
    root.put(
        "/v1/namespaces/orders?tenant=" + TENANT,
        Map.of("kind", "sequence", "template", "OUT-{seq:6}"));
  }

  /** A secret is shown only once, so a later run rotates it. */
  private String shopKey() throws IOException {
    Optional<String> id = keyId(SHOP_KEY);
    JsonNode key =
        id.isPresent()
            ? root.post("/v1/keys/%s/rotate".formatted(id.get()), Map.of())
            : createKey(SHOP_KEY, "issuer");
    return key.path("key").asString();
  }

  private JsonNode createKey(String description, String role) throws IOException {
    return root.post(
        "/v1/keys", Map.of("description", description, "grants", List.of(Map.of("role", role))));
  }

  private Optional<String> keyId(String description) throws IOException {
    return root.get("/v1/keys")
        .path("keys")
        .valueStream()
        .filter(key -> key.path("description").asString().equals(description))
        .map(key -> key.path("id").asString())
        .findFirst();
  }
}
