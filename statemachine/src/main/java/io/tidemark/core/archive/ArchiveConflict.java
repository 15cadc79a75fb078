package io.tidemark.core.archive;

/**
 * Evidence that another cluster has taken over the archive. This cluster must never run again.
 *
 * @param fenced whether the object is a fence, rather than a segment of another history
 * @param segment the object's number
 */
public record ArchiveConflict(boolean fenced, long segment) {

  /** Says what happened, and what to do. */
  public String detail() {
    String found =
        fenced
            ? "'tidemark archive restore' has fenced this cluster at segment %d of its archive"
                .formatted(segment)
            : "segment %d of the archive holds another history: this cluster was rolled back or cloned, or a restored cluster has replaced it"
                .formatted(segment);
    return found
        + ". It could issue IDs twice, so it can't run again. Use the cluster that replaced it, or"
        + " create one with 'tidemark archive restore' and 'tidemark snapshot restore'"
        + (fenced
            ? ". If the fence was a mistake, this node may have documents that the archive lacks:"
                + " restore from 'tidemark snapshot save FILE --data-dir DIR' instead"
            : "");
  }
}
