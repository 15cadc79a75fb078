package io.tidemark.client;

import java.util.List;

public final class FakeTidemark {
  public FakeTidemark() {}

  public native TidemarkClient client();

  public native List<FakeTidemark.Compensation> compensations(String a);

  public native FakeTidemark withUnprintedSeries(String a);

  public native FakeTidemark withTimestamps(String a);

  public record Compensation(String url, String body) {}
}
