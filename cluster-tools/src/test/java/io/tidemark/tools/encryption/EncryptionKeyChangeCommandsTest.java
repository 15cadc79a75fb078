package io.tidemark.tools.encryption;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import java.util.List;
import org.junit.jupiter.api.Test;

final class EncryptionKeyChangeCommandsTest {

  private static final String OFF =
      """
      {"enabled":false,"complete":false,"clear_data":true,"destroyable_master_keys":[],"nodes":[]}
      """;
  private static final String HALFWAY =
      """
      {"enabled":true,"complete":false,"clear_data":true,"master_key_id":"m1","data_key_id":"d1",
       "destroyable_master_keys":[],"nodes":[
        {"name":"n1","reachable":true,"clear_data":true,"master_keys_in_use":["m1"],
         "data_keys_in_use":["d1"],"master_keys_available":["m1"],"pending":"rewriting its store"},
        {"name":"n2","reachable":false,"master_keys_in_use":[],"data_keys_in_use":[],
         "master_keys_available":[]}]}
      """;
  private static final String DONE =
      """
      {"enabled":true,"complete":true,"clear_data":false,"master_key_id":"m2","data_key_id":"d1",
       "destroyable_master_keys":["m1"],"nodes":[
        {"name":"n1","reachable":true,"clear_data":false,"master_keys_in_use":["m2"],
         "data_keys_in_use":["d1"],"master_keys_available":["m2","m1"],"pending":""}]}
      """;

  @Test
  void theStatusSaysWhereClearDataRemainsOrMayRemain() {
    try (FakeNode node = FakeNode.answering(200, HALFWAY)) {
      String expected =
          """
          NODE  CLEAR DATA  MASTER KEYS IN USE  DATA KEYS IN USE  AVAILABLE  STATE
          n1    yes         m1                  d1                m1         rewriting its store
          n2    unknown     -                   -                 -          not reachable

          Encryption is on, with master key m1 and data key d1.
          Unencrypted data remains on n1.
          Unencrypted data or former keys may remain on n2.
          Keep all master keys until every member is done.
          """;
      assertEquals(new CommandRun(0, expected, ""), run(node, "encryption status"));
    }
  }

  @Test
  void theStatusSaysThatBackupsStillNeedAFormerMasterKey() {
    try (FakeNode node = FakeNode.answering(200, DONE)) {
      String out = run(node, "encryption status").out();
      assertTrue(out.contains("master key m1. You can destroy it once you keep no backup"), out);
    }
  }

  @Test
  void theStatusSaysWhyAnUnusedMasterKeyIsNotDestroyable() {
    try (FakeNode node = FakeNode.answering(200, DONE.replace("[\"m1\"]", "[]"))) {
      String out = run(node, "encryption status").out();
      assertEquals(
          List.of(
              "No member needs master key m1, but keep a copy: the archive may need it, even if"
                  + " disabled."),
          out.lines().filter(line -> line.startsWith("No member")).toList());
    }
  }

  @Test
  void theStatusCountsTheArchive() {
    String archive = "\"archive\":{\"clear_data\":true,\"master_keys_in_use\":[\"m2\"]},";
    try (FakeNode node = FakeNode.answering(200, "{" + archive + DONE.substring(1))) {
      String out = run(node, "encryption status").out();
      assertTrue(out.contains("is known to need: m2. It has unencrypted objects"), out);
    }
  }

  @Test
  void theWaitOutlastsAnElectionAndPrintsOnlyTheFinalStatus() {
    try (FakeNode node = FakeNode.answering(200, DONE).first(HALFWAY).first(503, "{}")) {
      assertEquals(
          new CommandRun(0, DONE, "waiting for n1: rewriting its store; n2: not reachable\n"),
          run(node, "encryption enable --wait -o json"));
    }
  }

  @Test
  void aWaitThatTimesOutSaysThatTheKeyHasChanged() {
    try (FakeNode node = FakeNode.answering(200, HALFWAY)) {
      CommandRun run = run(node, "encryption enable --wait --timeout 0");
      assertEquals(5, run.exit());
      assertTrue(run.err().contains("the key has changed, but the wait has timed out"), run::err);
    }
  }

  @Test
  void aRotationNamesTheKeyAndRecognizesThatAnEarlierAttemptReplacedIt() {
    try (FakeNode node = FakeNode.answering(200, DONE).first(HALFWAY).first(412, "{}")) {
      assertEquals(new CommandRun(0, DONE, ""), run(node, "encryption rotate -o json"));
      assertTrue(node.calls().get(1).endsWith("{\"key\":\"master\",\"replaces\":\"m1\"}"));
    }
  }

  @Test
  void aRefusedRotationFails() {
    try (FakeNode node = FakeNode.answering(200, DONE).first(HALFWAY).first(409, "{}")) {
      assertEquals(6, run(node, "encryption rotate data").exit());
    }
  }

  @Test
  void wrongArgumentsSendNothing() {
    try (FakeNode node = FakeNode.answering(200, DONE)) {
      assertEquals(2, run(node, "encryption rotate both").exit());
      assertEquals(2, run(node, "encryption enable --wait --timeout -1").exit());
      assertEquals(List.of(), node.calls());
    }
  }

  @Test
  void theCheckIsCriticalWithoutEncryptionAndWarnsUntilItIsComplete() {
    try (FakeNode node = FakeNode.answering(200, DONE).first(OFF).first(HALFWAY)) {
      assertEquals(2, run(node, "check encryption").exit());
      assertEquals(1, run(node, "check encryption").exit());
      assertEquals(0, run(node, "check encryption").exit());
    }
  }

  private static CommandRun run(FakeNode node, String command) {
    return CommandRun.run((command + " --endpoints " + node.url()).split(" "));
  }
}
