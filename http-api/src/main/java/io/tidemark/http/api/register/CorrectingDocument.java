package io.tidemark.http.api.register;

import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.http.json.ApiNames;
import io.tidemark.node.register.document.DocumentService;
import java.util.List;

/**
 * A document that corrects another.
 *
 * @param id its formatted ID
 * @param namespace its namespace
 * @param state whether it was cancelled
 */
public record CorrectingDocument(
    String id, String namespace, @Schema(oneOf = DocumentService.State.class) String state) {

  static CorrectingDocument of(DocumentService.Correction correction) {
    return new CorrectingDocument(
        correction.id(), correction.namespace().value(), ApiNames.of(correction.state()));
  }

  /** Returns the IDs as people read them, with a mark after each cancelled one. */
  public static List<String> marked(List<CorrectingDocument> corrections) {
    String cancelled = ApiNames.of(DocumentService.State.CANCELLED);
    return corrections.stream()
        .map(each -> cancelled.equals(each.state) ? each.id + " (cancelled)" : each.id)
        .toList();
  }
}
