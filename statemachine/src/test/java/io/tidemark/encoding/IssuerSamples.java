package io.tidemark.encoding;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.issuer.IssuerCommand;
import io.tidemark.core.issuer.IssuerOutcome;
import io.tidemark.core.issuer.IssuerRecord;
import io.tidemark.core.issuer.RegistrationPace;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NodeName;
import java.util.List;
import java.util.Map;

final class IssuerSamples {
  static final IncarnationNumber NUMBER = new IncarnationNumber(77);
  static final IssuerRecord RECORD =
      new IssuerRecord(
          new NodeName("issuer-a"),
          "nonce",
          "10.0.0.7:8080",
          "eu-west-1a",
          "1.2.3",
          2,
          1_800_000_000_000L,
          1_800_000_300_000L);
  static final RegistrationPace PACE = new RegistrationPace(1_800_000_000_200L);
  static final Map<String, Command> COMMANDS =
      Map.of(
          "register",
          new IssuerCommand.Register("nonce", "10.0.0.7:8080", "eu-west-1a", "1.2.3"),
          "renew",
          new IssuerCommand.Renew(),
          "leave",
          new IssuerCommand.Leave());
  static final List<Outcome> OUTCOMES =
      List.of(new IssuerOutcome.Leased(NUMBER), new IssuerOutcome.Left());

  private IssuerSamples() {}
}
