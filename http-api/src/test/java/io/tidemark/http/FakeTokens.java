package io.tidemark.http;

import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.Tokens;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.time.Duration;
import java.util.List;

/** Makes tokens that tell what they were made of. */
final class FakeTokens implements Tokens {

  static final String PUBLIC_KEY = "{\"kty\":\"EC\",\"crv\":\"P-256\",\"kid\":\"k1\"}";

  @Override
  public Result<Token> create(Credential shown, Duration life) {
    return shown.text() == null
        ? Result.failure(Problem.refused(Problem.Code.CREDENTIALS_REQUIRED, "show a key"))
        : Result.of(
            new Token("token of " + shown.text(), FakeAccess.NOW.plus(life), TenantId.DEFAULT));
  }

  @Override
  public List<String> publicKeys() {
    return List.of(PUBLIC_KEY);
  }
}
