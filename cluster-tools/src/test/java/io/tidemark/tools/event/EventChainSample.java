package io.tidemark.tools.event;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.tidemark.core.event.EventChain;
import io.tidemark.core.state.EventHead;
import java.util.ArrayList;
import java.util.List;

/** A sample chain of events, with the responses that sign it. */
public final class EventChainSample {

  private static final String CLUSTER = "7c9e6679-7425-40de-944b-e07fc1f90ae7";

  private final List<String> lines = new ArrayList<>();
  private final ECKey key;

  /** Creates one event for each time. */
  public EventChainSample(String... times) throws JOSEException {
    this.key =
        new ECKeyGenerator(Curve.P_256)
            .keyID("k1")
            .keyUse(KeyUse.SIGNATURE)
            .algorithm(JWSAlgorithm.ES256)
            .generate();
    String hash = EventHead.NOTHING.hash();
    for (String time : times) {
      String line =
          "{\"id\":\"%s\",\"prev\":\"%s\",\"time\":\"%s\",\"tenant\":\"default\",\"principal\":\"key:cxwk7qccmf3984eq\",\"action\":\"namespace.created\",\"object\":\"n%d\",\"outcome\":\"done\",\"request_id\":\"84f9bb11c929014a-1\",\"generation\":\"1\"}"
              .formatted(id(lines.size()), hash, time, lines.size());
      lines.add(line);
      hash = EventChain.hash(line);
    }
  }

  public int size() {
    return lines.size();
  }

  /** Returns the id of the event at a zero-based index. */
  public String id(int place) {
    return EventChain.id(CLUSTER, place + 1);
  }

  /** Returns a range of events as newline-terminated lines. */
  public String lines(int from, int to) {
    return String.join("\n", lines.subList(from, to)) + "\n";
  }

  /** Returns the key set as a cluster publishes it. */
  public String keys() {
    return "{\"keys\":[%s]}".formatted(key.toPublicJWK().toJSONString());
  }

  /** Returns the checkpoint response for an event. */
  public String checkpoint(int place) throws JOSEException {
    SignedJWT signed =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("k1").build(),
            new JWTClaimsSet.Builder()
                .issuer("urn:tidemark:cluster:" + CLUSTER)
                .claim("event", id(place))
                .claim("hash", EventChain.hash(lines.get(place)))
                .build());
    signed.sign(new ECDSASigner(key));
    return "{\"signature\":\"%s\"}".formatted(signed.serialize());
  }
}
