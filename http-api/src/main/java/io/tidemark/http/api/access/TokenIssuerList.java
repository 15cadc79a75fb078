package io.tidemark.http.api.access;

import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.http.api.Page;
import java.util.List;

/**
 * The trusted token issuers.
 *
 * @param tokenIssuers all trusted issuers
 */
@Schema(name = "TokenIssuers")
public record TokenIssuerList(List<TokenIssuerResponse> tokenIssuers)
    implements Page<TokenIssuerResponse> {
  @Override
  public List<TokenIssuerResponse> items() {
    return tokenIssuers;
  }
}
