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

  static TidemarkException unsupported(Object what) {
    return of(
        400, "unsupported", "the fake doesn't support " + what + "; test this against a node");
  }
}
