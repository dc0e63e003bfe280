package dev.inlay.internal.network.identity;

import com.google.protobuf.ByteString;
import com.google.protobuf.StringValue;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.identity.Svid;
import dev.inlay.internal.network.grpc.ReactiveCalls;
import dev.inlay.internal.network.identity.SentryTokens.Token;
import dev.inlay.protocol.sentry.v1.CAGrpc;
import dev.inlay.protocol.sentry.v1.SignCertificateRequest;
import dev.inlay.protocol.sentry.v1.SignCertificateResponse;
import dev.inlay.time.TimeSource;
import io.grpc.ChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.io.UncheckedIOException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.retry.Retry;

/**
 * Requests certificates from sentry, as Dapr's programs do: with a new key pair and an empty signing request, because
 * sentry decides on the identity; without a client certificate; with up to five attempts of three seconds. Sentry must
 * have the identity {@code dapr-sentry} in the namespace and trust domain of the control plane.
 *
 * <p>Thread-safe and non-blocking.
 */
public final class SentryClient {

    private static final int MAX_ATTEMPTS = 5;
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(3);
    /**
     * Doubled for each retry up to {@link #ATTEMPT_TIMEOUT}, which gives a sentry that is still starting seven seconds.
     */
    private static final Duration MIN_RETRY_DELAY = Duration.ofMillis(600);

    private static final Set<Status.Code> RETRYABLE =
            Set.of(Status.Code.UNAVAILABLE, Status.Code.RESOURCE_EXHAUSTED, Status.Code.DEADLINE_EXCEEDED);

    private final String address;
    private final SpiffeId sentry;
    private final ChannelCredentials credentials;
    private final SentryTokens tokens;
    private final TimeSource time;

    /**
     * @param address host and port
     * @param sentry the identity that it must have; see {@link #sentryId}
     * @param anchors the trust anchors to verify it
     */
    public SentryClient(String address, SpiffeId sentry, TrustAnchors anchors, SentryTokens tokens, TimeSource time) {
        this.address = address;
        this.sentry = sentry;
        this.credentials = IdentityTls.anonymousClient(anchors, PeerMatchers.exactly(sentry), time);
        this.tokens = tokens;
        this.time = time;
    }

    /** The identity of sentry in a control plane. */
    public static SpiffeId sentryId(String trustDomain, String namespace) {
        return new SpiffeId(trustDomain, namespace, "dapr-sentry");
    }

    /** Requests a certificate. Fails with {@link IdentityUnavailableException} after the last attempt. */
    public Mono<IssuedIdentity> request(IdentityRequest request) {
        return Mono.using(
                        () -> NettyChannelBuilder.forTarget(ServiceNameResolverProvider.target(address), credentials)
                                .disableRetry()
                                .build(),
                        channel -> requestWithRetries(channel, request),
                        ManagedChannel::shutdownNow)
                .onErrorMap(error -> !(error instanceof IdentityUnavailableException), this::unavailable);
    }

    private Mono<IssuedIdentity> requestWithRetries(ManagedChannel channel, IdentityRequest request) {
        return Mono.fromCallable(request.keys()::next)
                .subscribeOn(Schedulers.boundedElastic())
                .flatMap(keys -> requestWithRetries(channel, request, keys));
    }

    private Mono<IssuedIdentity> requestWithRetries(ManagedChannel channel, IdentityRequest request, KeyPair keys) {
        return Mono.fromCallable(() -> message(request, keys))
                .subscribeOn(Schedulers.boundedElastic())
                .flatMap(message -> call(channel, message).timeout(ATTEMPT_TIMEOUT, time.scheduler()))
                .publishOn(Schedulers.boundedElastic())
                .map(response -> read(response, keys))
                .retryWhen(Retry.backoff(MAX_ATTEMPTS - 1, MIN_RETRY_DELAY)
                        .maxBackoff(ATTEMPT_TIMEOUT)
                        .scheduler(time.scheduler())
                        .filter(SentryClient::isRetryable)
                        .doBeforeRetry(last -> channel.resetConnectBackoff())
                        .onRetryExhaustedThrow((spec, last) -> last.failure()));
    }

    private static boolean isRetryable(Throwable error) {
        return error instanceof TimeoutException
                || error instanceof StatusRuntimeException failure
                        && RETRYABLE.contains(failure.getStatus().getCode());
    }

    private SignCertificateRequest message(IdentityRequest request, KeyPair keys) {
        Token token = tokens.read();
        return SignCertificateRequest.newBuilder()
                .setId(request.appId())
                .setNamespace(request.namespace())
                .setTrustDomain(request.trustDomain())
                .setToken(token.text())
                .setTokenValidator(token.validator())
                .setCertificateSigningRequest(ByteString.copyFromUtf8(Pem.block(
                        "CERTIFICATE REQUEST",
                        SigningRequest.of(keys, request.keys().algorithm()))))
                .addAllJwtAudiences(request.jwtAudiences())
                .build();
    }

    private static Mono<SignCertificateResponse> call(ManagedChannel channel, SignCertificateRequest message) {
        return ReactiveCalls.unary(channel, CAGrpc.getSignCertificateMethod(), message);
    }

    private static IssuedIdentity read(SignCertificateResponse response, KeyPair keys) {
        List<X509Certificate> chain =
                Pem.certificates(response.getWorkloadCertificate().toStringUtf8());
        SpiffeId id = chain.isEmpty() ? null : PeerIdentity.of(chain.get(0));
        if (id == null || !chain.get(0).getPublicKey().equals(keys.getPublic())) {
            throw new IllegalStateException("its response contains no certificate for the key of the request with an"
                    + " identity (expected: the sentry of Inlay or Dapr)");
        }
        String anchors = response.getTrustChainCertificatesList().stream()
                .map(ByteString::toStringUtf8)
                .collect(Collectors.joining("\n"));
        Map<String, String> tokens = new HashMap<>();
        response.getPerAudienceJwtsMap().forEach((audience, token) -> tokens.put(audience, token.getValue()));
        StringValue jwt = response.hasJwt() ? response.getJwt() : StringValue.getDefaultInstance();
        boolean any = !jwt.getValue().isEmpty();
        return new IssuedIdentity(
                new Svid(id, keys.getPrivate(), chain),
                anchors,
                any ? jwt.getValue() : null,
                tokens,
                any ? JwtExpiry.of(jwt.getValue()) : null);
    }

    private IdentityUnavailableException unavailable(Throwable error) {
        String reason;
        if (error instanceof StatusRuntimeException failure) {
            reason = reasonOf(failure);
        } else if (error instanceof TimeoutException) {
            reason = "no response within " + ATTEMPT_TIMEOUT.toSeconds() + " s";
        } else if (error instanceof UncheckedIOException unreadable) {
            return new IdentityUnavailableException(String.valueOf(unreadable.getMessage()), false, error);
        } else {
            reason = String.valueOf(error.getMessage());
        }
        return new IdentityUnavailableException(
                "sentry at " + address + " has issued no certificate: " + reason + " (expected: '" + sentry
                        + "' at this address, signed by one of the configured trust anchors, and a program that it"
                        + " may certify; see the log of sentry)",
                isRetryable(error),
                error);
    }

    /** The message of the underlying TLS or network error, if there is one. gRPC alone reports "io exception". */
    private static String reasonOf(StatusRuntimeException failure) {
        Throwable cause = failure;
        while (cause.getCause() != null && !(cause instanceof SSLException)) {
            cause = cause.getCause();
        }
        String status = failure.getStatus().getCode()
                + (failure.getStatus().getDescription() == null
                        ? ""
                        : ": "
                                + failure.getStatus()
                                        .getDescription()
                                        .lines()
                                        .findFirst()
                                        .orElse(""));
        return cause == failure || cause.getMessage() == null ? status : status + ": " + cause.getMessage();
    }
}
