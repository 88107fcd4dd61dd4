package io.myriad.apiserver.authentication;

import java.security.KeyPair;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.apiserver.TestKeys;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.certificates.KeyPairs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ServiceAccountTokensTest {
    private static final List<String> AUDIENCES = List.of("https://cluster");

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final InstantSource clock = () -> now;
    private final KeyPair keys = KeyPairs.generate();
    private static final ServiceAccountTokens.Lifetimes NO_LIMIT = new ServiceAccountTokens.Lifetimes(Duration.ZERO,
            false);

    private final Objects objects = new Objects();
    private final ServiceAccountTokens tokens = tokens(keys);
    private final ObjectNode account = objects.put("serviceaccounts", "ns", "robot", """
            {"metadata": {"name": "robot", "namespace": "ns", "uid": "u-1"}}""");

    @Test
    void aTokenNamesItsAccountUntilItExpires() {
        String token = issue("{\"spec\": {\"audiences\": [\"https://cluster\"], \"expirationSeconds\": 600}}");
        User user = tokens.review(token, AUDIENCES);
        assertThat(user).isNotNull();
        assertThat(user.name()).isEqualTo("system:serviceaccount:ns:robot");
        assertThat(user.uid()).isEqualTo("u-1");
        assertThat(user.groups()).containsExactly("system:serviceaccounts", "system:serviceaccounts:ns");
        now = now.plusSeconds(601);
        assertThat(tokens.review(token, AUDIENCES)).isNull();
    }

    @Test
    void aTokenForAnotherAudienceOrOfAnotherKeyIsRefused() {
        String token = issue("{\"spec\": {\"audiences\": [\"elsewhere\"], \"expirationSeconds\": 600}}");
        assertThat(tokens.review(token, AUDIENCES)).isNull();
        assertThat(tokens.review(token, List.of("elsewhere"))).isNotNull();
        assertThat(tokens(KeyPairs.generate()).review(token, List.of("elsewhere"))).isNull();
        assertThat(tokens.review(token.substring(0, token.length() - 4) + "AAAA", List.of("elsewhere"))).isNull();
        assertThat(tokens.review("a.b.c", AUDIENCES)).isNull();
    }

    @Test
    void aSignatureIsVerifiedOnceAndVouchesForNoOtherToken() {
        CountingKey key = new CountingKey((ECPublicKey) keys.getPublic(), new AtomicInteger());
        ServiceAccountTokens counted = tokens(new KeyPair(key, keys.getPrivate()));
        String token = issue("{\"spec\": {\"audiences\": [\"https://cluster\"], \"expirationSeconds\": 600}}");
        String other = issue("{\"spec\": {\"audiences\": [\"https://cluster\"], \"expirationSeconds\": 900}}");
        key.uses().set(0);
        assertThat(counted.review(token, AUDIENCES)).isNotNull();
        assertThat(key.uses().getAndSet(0)).isPositive();
        assertThat(counted.review(token, AUDIENCES)).isNotNull();
        assertThat(key.uses()).hasValue(0);
        int claimsEnd = token.lastIndexOf('.');
        int otherClaimsEnd = other.lastIndexOf('.');
        assertThat(counted.review(other.substring(0, otherClaimsEnd) + token.substring(claimsEnd), AUDIENCES)).isNull();
        assertThat(counted.review(token.substring(0, claimsEnd) + other.substring(otherClaimsEnd), AUDIENCES)).isNull();
    }

    private record CountingKey(ECPublicKey key, AtomicInteger uses) implements ECPublicKey {
        @Override
        public ECPoint getW() {
            uses.incrementAndGet();
            return key.getW();
        }

        @Override
        public ECParameterSpec getParams() { return key.getParams(); }

        @Override
        public String getAlgorithm() { return key.getAlgorithm(); }

        @Override
        public String getFormat() { return key.getFormat(); }

        @Override
        public byte[] getEncoded() { return key.getEncoded(); }
    }

    @Test
    void othersGetThePublicKeysAlone() {
        assertThat(tokens.keys().getKeys()).hasSize(1).allMatch(key -> !key.isPrivate() && key.getKeyID() != null);
        assertThat(tokens.algorithms()).containsExactly("ES256");
    }

    @Test
    void aTokenEndsWithItsAccount() {
        String token = issue("{\"spec\": {\"audiences\": [\"https://cluster\"], \"expirationSeconds\": 600}}");
        objects.put("serviceaccounts", "ns", "robot", """
                {"metadata": {"name": "robot", "namespace": "ns", "uid": "u-2"}}""");
        assertThat(tokens.review(token, AUDIENCES)).isNull();
    }

    @Test
    void aTokenEndsWithThePodItIsBoundTo() {
        objects.put("pods", "ns", "p", """
                {"metadata": {"name": "p", "uid": "p-1"}, "spec": {"serviceAccountName": "robot", "nodeName": "n"}}""");
        String token = issue("""
                {"spec": {"audiences": ["https://cluster"], "expirationSeconds": 600,
                  "boundObjectRef": {"apiVersion": "v1", "kind": "Pod", "name": "p"}}}""");
        User user = tokens.review(token, AUDIENCES);
        assertThat(user).isNotNull();
        assertThat(user.extra()).containsEntry("authentication.kubernetes.io/pod-name", List.of("p"))
                .containsEntry("authentication.kubernetes.io/node-name", List.of("n"));
        objects.remove("pods", "ns", "p");
        assertThat(tokens.review(token, AUDIENCES)).isNull();
    }

    /** As long as a finalizer holds it, an object is there; its tokens end a minute after it was deleted. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({"serviceaccounts,ns,robot,''", "pods,ns,p,Pod", "secrets,ns,s,Secret", "nodes,'',n,Node"})
    void aTokenEndsThoughAFinalizerHoldsWhatItIsBoundTo(String resource, String namespace, String name, String kind) {
        String json = """
                {"metadata": {"name": "%s", "namespace": "%s", "uid": "u-1"%s}, "spec": {"serviceAccountName": "robot"}}""";
        objects.put(resource, namespace, name, json.formatted(name, namespace, ""));
        String token = issue("{\"spec\": {\"audiences\": [\"https://cluster\"], \"expirationSeconds\": 600"
                + (kind.isEmpty()
                        ? "}}"
                        : """
                                , "boundObjectRef": {"apiVersion": "v1", "kind": "%s", "name": "%s"}}}"""
                                .formatted(kind, name)));
        objects.put(resource, namespace, name, json.formatted(name, namespace,
                ", \"finalizers\": [\"a/b\"], \"deletionTimestamp\": \"" + now.truncatedTo(ChronoUnit.SECONDS) + "\""));
        now = now.plusSeconds(59);
        assertThat(tokens.review(token, AUDIENCES)).isNotNull();
        now = now.plusSeconds(2);
        assertThat(tokens.review(token, AUDIENCES)).isNull();
    }

    @Test
    void nothingIsIssuedForAPodOfAnotherAccountOrAnUnknownKind() {
        objects.put("pods", "ns", "p", """
                {"metadata": {"name": "p", "uid": "p-1"}, "spec": {"serviceAccountName": "other"}}""");
        assertThatThrownBy(() -> issue("""
                {"spec": {"boundObjectRef": {"apiVersion": "v1", "kind": "Pod", "name": "p"}}}"""))
                .isInstanceOf(StatusException.class);
        assertThatThrownBy(() -> issue("""
                {"spec": {"boundObjectRef": {"apiVersion": "v1", "kind": "ConfigMap", "name": "c"}}}"""))
                .isInstanceOf(StatusException.class);
    }

    @Test
    void aTokenIsNotValidForLongerThanItMayBe() {
        List<String> warnings = new ArrayList<>();
        ObjectNode request = json(
                "{\"spec\": {\"audiences\": [\"https://cluster\"], \"expirationSeconds\": 4294967296}}");
        ServiceAccountTokens limited = tokens(keys, new ServiceAccountTokens.Lifetimes(Duration.ofHours(2), true),
                "https://issuer");
        limited.issue(request, account, warnings::add);
        assertThat(warnings).containsExactly("requested expiration of 4294967296 seconds shortened to 7200 seconds");
        assertThat(request.path("spec").path("expirationSeconds").longValue()).isEqualTo(7200);
        String token = request.path("status").path("token").stringValue();
        assertThat(limited.review(token, AUDIENCES)).isNotNull();
        now = now.plusSeconds(7201);
        assertThat(limited.review(token, AUDIENCES)).isNull();
    }

    /** Clients of pods that read their token once survive for a year, but are told to renew it after an hour. */
    @ParameterizedTest(name = "extended {0}, {1} seconds for {2}: {3} days")
    @CsvSource({"true,3607,https://cluster,364", "false,3607,https://cluster,0", "true,3600,https://cluster,0",
            "true,3607,elsewhere,0"})
    void tokensThatPodsMountByDefaultAreExtended(boolean extended, int seconds, String audience, int days) {
        objects.put("pods", "ns", "p", """
                {"metadata": {"name": "p", "uid": "p-1"}, "spec": {"serviceAccountName": "robot"}}""");
        ObjectNode request = json("""
                {"spec": {"audiences": ["%s"], "expirationSeconds": %d,
                  "boundObjectRef": {"apiVersion": "v1", "kind": "Pod", "name": "p"}}}""".formatted(audience, seconds));
        ServiceAccountTokens issuing = tokens(keys, new ServiceAccountTokens.Lifetimes(Duration.ZERO, extended),
                "https://issuer");
        issuing.issue(request, account, warning -> {});
        assertThat(request.path("status").path("expirationTimestamp").stringValue())
                .isEqualTo(now.plusSeconds(seconds).truncatedTo(ChronoUnit.SECONDS).toString());
        String token = request.path("status").path("token").stringValue();
        now = now.plus(Duration.ofDays(days)).plusSeconds(60);
        assertThat(issuing.review(token, List.of(audience))).isNotNull();
        now = now.plus(Duration.ofDays(1)).plusSeconds(60);
        assertThat(issuing.review(token, List.of(audience))).isNull();
    }

    @Test
    void tokensOfAnEarlierIssuerStayGood() {
        String token = issue("{\"spec\": {\"audiences\": [\"https://cluster\"], \"expirationSeconds\": 600}}");
        assertThat(tokens(keys, NO_LIMIT, "https://new", "https://issuer").review(token, AUDIENCES)).isNotNull();
        assertThat(tokens(keys, NO_LIMIT, "https://new").review(token, AUDIENCES)).isNull();
    }

    @Test
    void rsaKeysSignToo() throws Exception {
        ServiceAccountTokens rsa = tokens(TestKeys.RSA);
        ObjectNode request = json("{\"spec\": {\"audiences\": [\"https://cluster\"], \"expirationSeconds\": 600}}");
        rsa.issue(request, account, warning -> {});
        assertThat(rsa.review(request.path("status").path("token").stringValue(), AUDIENCES)).isNotNull();
    }

    @Test
    void aSigningKeyThatNobodyCouldCheckIsRefused() {
        assertThatThrownBy(() -> new ServiceAccountTokens(List.of("iss"), AUDIENCES, NO_LIMIT, keys.getPrivate(),
                List.of(KeyPairs.generate().getPublic()), objects, clock)).isInstanceOf(IllegalArgumentException.class);
    }

    private String issue(String json) {
        ObjectNode request = json(json);
        tokens.issue(request, account, warning -> {});
        return request.path("status").path("token").stringValue();
    }

    private ServiceAccountTokens tokens(KeyPair pair) {
        return tokens(pair, NO_LIMIT, "https://issuer");
    }

    private ServiceAccountTokens tokens(KeyPair pair, ServiceAccountTokens.Lifetimes lifetimes, String... issuers) {
        return new ServiceAccountTokens(List.of(issuers), AUDIENCES, lifetimes, pair.getPrivate(),
                List.of(pair.getPublic()),
                objects, clock);
    }

    private static ObjectNode json(String text) {
        return (ObjectNode) JsonMapper.shared().readTree(text);
    }

    /** Objects by hand. */
    static final class Objects implements ObjectLookup {
        private final Map<String, ObjectNode> map = new HashMap<>();

        ObjectNode put(String resource, String namespace, String name, String text) {
            ObjectNode object = json(text);
            map.put(resource + "/" + namespace + "/" + name, object);
            return object;
        }

        void remove(String resource, String namespace, String name) {
            map.remove(resource + "/" + namespace + "/" + name);
        }

        @Override
        public @Nullable ObjectNode cached(GroupVersionResource resource, String namespace, String name) {
            return map.get(resource.resource() + "/" + namespace + "/" + name);
        }

        @Override
        public @Nullable ObjectNode current(GroupVersionResource resource, String namespace, String name) {
            return cached(resource, namespace, name);
        }

        @Override
        public List<ObjectNode> select(GroupVersionResource resource, String namespace, String field, String value) {
            return List.of();
        }
    }
}
