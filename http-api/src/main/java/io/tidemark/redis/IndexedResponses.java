package io.tidemark.redis;

/** The responses to commands that ran together. */
interface IndexedResponses {
  /** Writes the response to one of them. Call it for each in order, on the event loop. */
  void write(int index, RespWriter out);
}
