package dev.inlay.controlplane.sentry;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.inlay.controlplane.process.RoleStartException;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.protocol.sentry.v1.SignCertificateRequest;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Map;

/**
 * Accepts tokens signed by a key of a JWKS. The audience of the token must be sentry ({@code aud}), and its subject
 * ({@code sub}) the requested SPIFFE id.
 */
final class JwksValidator implements RequestValidator {

    private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

    private final JwksSource source;
    private final SpiffeId sentry;
    private final TimeSource time;

    /**
     * @param options {@code source} and the other options of {@link JwksSource}
     * @throws RoleStartException if they are invalid
     */
    JwksValidator(Map<String, String> options, SpiffeId sentry, TimeSource time) {
        this.source = JwksSource.of(options, time);
        this.sentry = sentry;
        this.time = time;
    }

    @Override
    public String validate(SignCertificateRequest request) throws RejectedException {
        RequestChecks.check(request);
        String trustDomain = RequestChecks.trustDomain(request);
        SpiffeId id = new SpiffeId(trustDomain, request.getNamespace(), request.getId());
        if (request.getToken().isEmpty()) {
            throw new RejectedException("token validation failed: the request does not contain a token");
        }
        try {
            SignedJWT token = SignedJWT.parse(request.getToken());
            if (!isSigned(token)) {
                throw rejected("could not verify message: no key of the JWKS has signed the token");
            }
            check(token.getJWTClaimsSet(), id);
        } catch (ParseException e) {
            throw rejected("the token cannot be read: " + e.getMessage());
        } catch (IOException e) {
            throw rejected("the JWKS cannot be read: " + e.getMessage());
        }
        return trustDomain;
    }

    private boolean isSigned(SignedJWT token) throws IOException, ParseException {
        String keyId = token.getHeader().getKeyID();
        return source.keys(keyId).getKeys().stream()
                .filter(key -> JwksSource.matches(key, keyId))
                .anyMatch(key -> TokenSignatures.isSignedBy(key, token));
    }

    private void check(JWTClaimsSet claims, SpiffeId id) throws RejectedException {
        Instant now = time.now();
        if (!claims.getAudience().contains(sentry.toString())) {
            throw rejected("\"aud\" not satisfied");
        }
        if (!id.toString().equals(claims.getSubject())) {
            throw rejected("\"sub\" not satisfied: values do not match");
        }
        Date end = claims.getExpirationTime();
        if (end != null && now.isAfter(end.toInstant().plus(CLOCK_SKEW))) {
            throw rejected("\"exp\" not satisfied: token is expired");
        }
        Date begin = claims.getNotBeforeTime();
        if (begin != null && now.isBefore(begin.toInstant().minus(CLOCK_SKEW))) {
            throw rejected("\"nbf\" not satisfied");
        }
        Date issued = claims.getIssueTime();
        if (issued != null && now.isBefore(issued.toInstant().minus(CLOCK_SKEW))) {
            throw rejected("\"iat\" not satisfied");
        }
    }

    private static RejectedException rejected(String reason) {
        return new RejectedException("token validation failed: " + reason);
    }
}
