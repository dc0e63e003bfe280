package dev.inlay.controlplane.sentry;

import com.google.protobuf.ByteString;
import com.google.protobuf.StringValue;
import com.google.protobuf.Timestamp;
import com.nimbusds.jwt.JWTClaimsSet;
import dev.inlay.controlplane.sentry.RequestValidator.RejectedException;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.network.metrics.ProgramMetrics;
import dev.inlay.protocol.sentry.v1.CAGrpc.CAImplBase;
import dev.inlay.protocol.sentry.v1.SignCertificateRequest;
import dev.inlay.protocol.sentry.v1.SignCertificateRequest.TokenValidator;
import dev.inlay.protocol.sentry.v1.SignCertificateResponse;
import dev.inlay.time.TimeSource;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Implements {@code dapr.proto.sentry.v1.CA}: issues certificates for requests that a validator accepts. Thread-safe.
 */
final class SignCertificateService extends CAImplBase {

    private static final Logger LOG = LoggerFactory.getLogger(SentryLogScopes.SERVER);

    /** After a restart all programs request certificates at the same time, while the JVM is still slow. */
    private static final int THREADS = 8;

    private static final int QUEUE_PER_THREAD = 32;
    private static final int MAX_NAME_LENGTH = 64;
    private static final int MAX_REASON_LENGTH = 500;
    private static final StatusException BUSY = error(
            Status.UNAVAILABLE,
            "sentry has " + THREADS * (QUEUE_PER_THREAD + 1) + " pending requests (expected: a retry)");

    private final Scheduler workers = Schedulers.newBoundedElastic(THREADS, QUEUE_PER_THREAD, "sign", 60, true);
    private final CertificateAuthority ca;
    private final Map<TokenValidator, RequestValidator> validators;
    private final TokenValidator defaultValidator;
    private final Rules rules;
    private final TimeSource time;
    private final ProgramMetrics.Count received;
    private final ProgramMetrics.Count succeeded;
    private final ProgramMetrics.Count failed;

    /**
     * The contents of certificates and tokens.
     *
     * @param hosts the host names of programs
     * @param jwt the settings of tokens; null if sentry issues none
     */
    record Rules(
            SentrySettings settings,
            ServiceHostNames hosts,
            @Nullable JwtRules jwt) {}

    /**
     * The settings of tokens.
     *
     * @param issuer the issuer claim; empty for none
     */
    record JwtRules(String issuer, java.time.Duration ttl) {}

    /** @param defaultValidator validates requests that name no validator; UNKNOWN for none */
    SignCertificateService(
            CertificateAuthority ca,
            Map<TokenValidator, RequestValidator> validators,
            TokenValidator defaultValidator,
            Rules rules,
            ProgramMetrics metrics,
            TimeSource time) {
        this.ca = ca;
        this.validators = Map.copyOf(validators);
        this.defaultValidator = defaultValidator;
        this.rules = rules;
        this.time = time;
        this.received = metrics.counter("dapr_sentry_cert_sign_request_received_total", "Requests for a certificate.");
        this.succeeded = metrics.counter("dapr_sentry_cert_sign_success_total", "Certificates that were issued.");
        this.failed = metrics.counter(
                "dapr_sentry_cert_sign_failure_total", "Requests for a certificate that failed, by reason.", "reason");
    }

    @Override
    public void signCertificate(
            SignCertificateRequest request, StreamObserver<SignCertificateResponse> responseObserver) {
        received.increment();
        var unused = Mono.fromCallable(() -> sign(request))
                .subscribeOn(workers)
                .onErrorMap(RejectedExecutionException.class, full -> BUSY)
                .subscribe(
                        response -> {
                            succeeded.increment();
                            responseObserver.onNext(response);
                            responseObserver.onCompleted();
                        },
                        error -> {
                            failed.increment("sign");
                            responseObserver.onError(error);
                        });
    }

    private SignCertificateResponse sign(SignCertificateRequest request) throws StatusException {
        RequestValidator validator = validator(request.getTokenValidator());
        String trustDomain;
        try {
            trustDomain = validator.validate(request);
        } catch (RejectedException e) {
            String reason = truncate(String.valueOf(e.getMessage()), MAX_REASON_LENGTH);
            LOG.error(
                    "Validation failed for {}/{}: {}",
                    truncate(request.getNamespace(), MAX_NAME_LENGTH),
                    truncate(request.getId(), MAX_NAME_LENGTH),
                    reason);
            throw error(e.isTransient() ? Status.UNAVAILABLE : Status.PERMISSION_DENIED, reason);
        }
        PublicKey key;
        try {
            key = SigningRequestParser.publicKey(
                    request.getCertificateSigningRequest().toStringUtf8());
        } catch (IllegalArgumentException e) {
            LOG.debug("Rejected the certificate signing request of {}: {}", request.getId(), e.getMessage());
            throw error(Status.INVALID_ARGUMENT, String.valueOf(e.getMessage()));
        }
        SpiffeId id = new SpiffeId(trustDomain, request.getNamespace(), request.getId());
        try {
            return response(request, id, key);
        } catch (RuntimeException e) {
            LOG.error("The certificate of {} cannot be signed: {}", id, e.getMessage());
            throw error(Status.INTERNAL, "failed to sign certificate");
        }
    }

    private RequestValidator validator(TokenValidator requested) throws StatusException {
        TokenValidator name = requested == TokenValidator.UNKNOWN ? defaultValidator : requested;
        if (name == TokenValidator.UNKNOWN) {
            throw error(Status.INVALID_ARGUMENT, "a validator name must be specified in this environment");
        }
        RequestValidator validator = validators.get(name);
        if (validator == null) {
            throw error(Status.INVALID_ARGUMENT, "the requested validator is not enabled");
        }
        return validator;
    }

    private SignCertificateResponse response(SignCertificateRequest request, SpiffeId id, PublicKey key) {
        Instant now = time.now();
        Certificates.Validity validity = new Certificates.Validity(
                now.minus(rules.settings.clockSkew()), now.plus(rules.settings.workloadTtl()));
        List<X509Certificate> chain = ca.credentials().issue(id, key, rules.hosts.of(id), validity);
        SignCertificateResponse.Builder response = SignCertificateResponse.newBuilder()
                .setWorkloadCertificate(ByteString.copyFromUtf8(Pem.of(chain)))
                .addTrustChainCertificates(ByteString.copyFromUtf8(ca.pem()))
                .setValidUntil(Timestamp.newBuilder()
                        .setSeconds(chain.get(0).getNotAfter().toInstant().getEpochSecond()));
        JwtSigner signer = ca.jwt();
        if (signer != null && rules.jwt != null) {
            List<String> audiences = new ArrayList<>(List.of(id.trustDomain()));
            audiences.addAll(request.getJwtAudiencesList());
            response.setJwt(StringValue.of(signer.sign(claims(rules.jwt, id, audiences, now))));
            for (String audience : audiences) {
                response.putPerAudienceJwts(
                        audience, StringValue.of(signer.sign(claims(rules.jwt, id, List.of(audience), now))));
            }
        }
        return response.build();
    }

    private JWTClaimsSet claims(JwtRules jwt, SpiffeId id, List<String> audiences, Instant now) {
        JWTClaimsSet.Builder claims = new JWTClaimsSet.Builder()
                .subject(id.toString())
                .audience(audiences)
                .issueTime(Date.from(now))
                .notBeforeTime(Date.from(now.minus(rules.settings.clockSkew())))
                .expirationTime(Date.from(now.plus(jwt.ttl())))
                .claim("use", "sig");
        return (jwt.issuer().isEmpty() ? claims : claims.issuer(jwt.issuer())).build();
    }

    /** Limits text of unauthenticated callers in log lines and responses. */
    private static String truncate(String text, int maxLength) {
        return text.length() <= maxLength
                ? text
                : text.substring(0, maxLength) + "… (" + text.length() + " characters)";
    }

    /** Stops to accept requests. */
    void close() {
        workers.dispose();
    }

    private static StatusException error(Status status, String message) {
        return status.withDescription(message).asException();
    }
}
