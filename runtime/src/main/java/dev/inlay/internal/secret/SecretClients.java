package dev.inlay.internal.secret;

import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.secret.SecretClient;

/** Creates the clients of the secrets building block. */
public final class SecretClients {

    private SecretClients() {}

    /**
     * Creates a client for the secret stores among these components.
     *
     * @param scopes which secrets the application may read
     */
    public static SecretClient of(
            ComponentLookup components, SecretScopes scopes, ResiliencyPolicies policies, Telemetry telemetry) {
        return new DefaultSecretClient(components, scopes, policies, telemetry);
    }
}
