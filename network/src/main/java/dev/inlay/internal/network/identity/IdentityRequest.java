package dev.inlay.internal.network.identity;

import java.util.List;

/**
 * A request for an identity, which sentry issues.
 *
 * @param appId the app id that the program claims
 * @param namespace the namespace that the program claims
 * @param trustDomain the requested trust domain; empty to let sentry decide, as all programs except the control plane
 *     do
 * @param keys provides a new key pair for each request
 * @param jwtAudiences the audiences of additional JSON web tokens
 */
public record IdentityRequest(
        String appId, String namespace, String trustDomain, KeyPairs keys, List<String> jwtAudiences) {

    public IdentityRequest {
        jwtAudiences = List.copyOf(jwtAudiences);
    }
}
