package io.tidemark.client;

/** The error responses of {@link FakeTidemark}. */
final class FakeProblem {
  private FakeProblem() {}

  static TidemarkException of(int status, String code, String detail) {
    return new TidemarkException(code, status, detail, 0, false);
  }

  static TidemarkException invalid(String detail) {
    return of(422, "request_invalid", detail);
  }

  static TidemarkException unsupported(Object feature) {
    return of(
        400,
        "unsupported",
        "the fake doesn't support %s; test this against a real node, which `tidemark demo --nodes 1` starts (docs/guides/testing.md)"
            .formatted(feature));
  }
}
