package io.tidemark.importer.table;

import io.tidemark.http.api.file.SuggestedOption;
import java.util.List;

/** The file as a whole can't be read. */
public final class UnreadableFileException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final transient List<SuggestedOption> remedy;

  /**
   * @param message names the cause and the remedy, and follows the file's name
   * @param remedy the options that may help
   */
  public UnreadableFileException(String message, SuggestedOption... remedy) {
    super(message);
    this.remedy = List.of(remedy);
  }

  public List<SuggestedOption> remedy() {
    return remedy;
  }
}
