package io.tidemark.node.cluster.formation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.Sighting;
import io.tidemark.node.config.identity.Identity;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Single disks. {@link RollbackEnumerationTest} has whole clusters. */
final class SightingsTest {

  private static final NodeName N1 = new NodeName("n1");
  private static final Identity FOUNDER =
      Identity.prepared("cluster", N1, new TreeMap<>(), null).formed();
  private static final Optional<String> NOTHING = Optional.empty();

  private long nonce;
  private final Sightings first = start(Sightings.Saved.NOTHING, FOUNDER, -1);

  @Test
  void aPowerLossWithAnUnflushedLogIsNoRollback() {
    Sightings.Saved before = first.saved();
    Sighting seen = first.advance(0, 100); // The log went on to 120, in memory.

    assertEquals(NOTHING, start(before, FOUNDER, 100).judge("n2", seen));
  }

  @Test
  void aTruncatedTailThatWasNeverCommittedIsNoRollback() {
    Sighting early = first.advance(0, 100);
    Sightings second = start(first.saved(), FOUNDER, 150);
    Sighting late = second.advance(0, 105);

    Sightings third = start(second.saved(), FOUNDER, 105);

    assertEquals(NOTHING, third.judge("n2", early));
    assertEquals(NOTHING, third.judge("n3", late));
  }

  @Test
  void aNodeThatRejoinsOwesNothingToTheMemberThatWasRemoved() {
    Sighting removed = first.advance(0, 210); // It ran past its removal, at 200.
    Identity joining = Identity.joining("cluster", N1, new TreeMap<>(), Set.of(), 200);

    Sightings joiner = start(Sightings.Saved.NOTHING, joining, -1);
    assertEquals(NOTHING, joiner.judge("n2", removed));
    Sighting added = joiner.advance(220, 220);
    Sightings restarted = start(joiner.saved(), joining.formed(), 220);

    assertEquals(NOTHING, restarted.judge("n2", removed));
    assertEquals(NOTHING, restarted.judge("n3", added));
    assertTrue(start(Sightings.Saved.NOTHING, joining, 205).judge("n2", added).isPresent());
  }

  @Test
  void aRollbackToTheLastReleaseAndASecondUpgradeIsNoRollback() {
    Sighting seen = first.advance(0, 100);

    // That release has run on without writing the file, and perhaps rejoined without it.
    assertEquals(NOTHING, start(first.saved(), FOUNDER, 500).judge("n2", seen));
    assertEquals(NOTHING, start(Sightings.Saved.NOTHING, FOUNDER, 500).judge("n2", seen));
  }

  @Test
  void aPeerThatWasDownForMoreStartsThanAreKeptRaisesNoAlarm() {
    Sighting seen = first.advance(0, 100);
    Sightings latest = first;
    for (int i = 0; i < 2 * Sighting.STARTS_MAX; i++) {
      latest = start(latest.saved(), FOUNDER, 100);
      assertEquals(NOTHING, latest.judge("n2", seen));
    }
    assertEquals(Sighting.STARTS_MAX, latest.advance(0, 100).starts().size());
  }

  @Test
  void aSuspendedProcessIsNotBehindItself() {
    Sighting seen = first.advance(0, 100);

    assertEquals(NOTHING, first.judge("n2", seen));
  }

  @Test
  void aProcessThatWasResumedFromItsMemoryIsFoundEvenIfItsLogHasCaughtUp() {
    nonce = 0;
    Sightings image = start(Sightings.Saved.NOTHING, FOUNDER, -1);
    first.advance(0, 100);
    Sighting seen = first.advance(0, 100);

    image.advance(0, 200);

    assertTrue(image.judge("n2", seen).orElseThrow().contains("image of its memory"));
  }

  @Test
  void theEvidenceStaysWithTheOlderCopy() {
    first.advance(0, 50);
    Sightings copy = start(first.saved(), FOUNDER, 50);
    copy.advance(0, 300);
    assertTrue(copy.judge("n2", first.advance(0, 100)).isPresent());

    assertEquals(
        Optional.of(
            "node n2 has seen it hold log index 100, but the log ended at 50 at its next start"),
        new Sightings(copy.saved()).begin(FOUNDER, ++nonce, 300));
  }

  private Sightings start(Sightings.Saved saved, Identity identity, long lastIndex) {
    Sightings process = new Sightings(saved);
    assertEquals(NOTHING, process.begin(identity, ++nonce, lastIndex));
    process.run();
    return process;
  }
}
