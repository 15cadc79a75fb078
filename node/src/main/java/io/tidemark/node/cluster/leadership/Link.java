package io.tidemark.node.cluster.leadership;

import io.tidemark.node.cluster.peer.LinkState;
import java.util.Optional;

/** Derives the state of the link to one peer from the times of its responses. Not thread-safe. */
final class Link {

  /** Requests go out every second, so this allows two seconds for a response. */
  private static final long SILENCE_MILLIS = 3_000;

  private long smallMillis;
  private long largeMillis;

  /** On a congested link, large requests are late but don't fail. */
  private boolean largeFailed;

  /** After an outage this lies ahead, because the large requests need time to reconnect. */
  private long largeExpectedFromMillis;

  Link(long nowMillis) {
    smallMillis = nowMillis;
    largeMillis = nowMillis - SILENCE_MILLIS;
    largeExpectedFromMillis = nowMillis + SILENCE_MILLIS;
  }

  void respondedToSmall(long nowMillis) {
    if (smallSilentMillis(nowMillis) >= SILENCE_MILLIS) {
      largeExpectedFromMillis = nowMillis + SILENCE_MILLIS;
    }
    smallMillis = nowMillis;
  }

  void respondedToLarge(long nowMillis) {
    largeMillis = nowMillis;
    largeExpectedFromMillis = nowMillis;
    largeFailed = false;
  }

  void largeFailed() {
    largeFailed = true;
  }

  long smallSilentMillis(long nowMillis) {
    return nowMillis - smallMillis;
  }

  /** Returns nothing while it is too early to tell. */
  Optional<LinkState> state(long nowMillis) {
    if (nowMillis - largeMillis < SILENCE_MILLIS) {
      return Optional.of(LinkState.WORKS);
    }
    if (smallSilentMillis(nowMillis) >= SILENCE_MILLIS) {
      return Optional.of(LinkState.DOWN);
    }
    return largeFailed && smallMillis - largeExpectedFromMillis >= SILENCE_MILLIS
        ? Optional.of(LinkState.LOSES_LARGE_PACKETS)
        : Optional.empty();
  }
}
