package io.tidemark.tools.ship;

import static io.tidemark.tools.CommandRun.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what Prometheus and a liveness probe see of a shipper. */
final class MetricsServerTest {

  private final AtomicLong nanos = new AtomicLong();
  private final ShippingProgress progress = new ShippingProgress(nanos::get);
  @AutoClose private final HttpClient http = HttpClient.newHttpClient();
  @AutoClose private final MetricsServer server;

  MetricsServerTest() throws IOException {
    server =
        new MetricsServer(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), progress);
  }

  private HttpResponse<String> get(String path) throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + server.port() + path);
    return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
  }

  @Test
  void aRetryingShipperLagsButOnlyAHungOneFailsTheProbe() throws IOException, InterruptedException {
    assertTrue(get("/metrics").body().contains("\ntidemark_ship_lag_seconds +Inf\n"));
    progress.caughtUp();
    nanos.addAndGet(ShippingProgress.STEP_MAX.plusSeconds(1).toNanos());
    assertEquals(503, get("/health/liveness").statusCode());
    progress.stepped();
    assertEquals(200, get("/health/liveness").statusCode());
    assertTrue(get("/metrics").body().contains("\ntidemark_ship_lag_seconds 901\n"));
    progress.lost();
    assertTrue(get("/metrics").body().contains("\ntidemark_ship_loss_age_seconds 0\n"));
  }

  @Test
  void anUnusableAddressIsReported(@TempDir Path folder) {
    String taken = "127.0.0.1:" + server.port();
    String endpoints = "--endpoints=http://" + taken;
    assertTrue(
        run("ship", "--once", "--to=" + folder, endpoints, "--metrics=" + taken)
            .err()
            .contains("can't listen"));
    assertTrue(
        run("ship", "--once", "--to=" + folder, endpoints, "--metrics=9464")
            .err()
            .contains("is not HOST:PORT"));
  }
}
