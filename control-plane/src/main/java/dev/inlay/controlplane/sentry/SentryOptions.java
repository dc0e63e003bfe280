package dev.inlay.controlplane.sentry;

import dev.inlay.controlplane.flag.CommandLine;
import dev.inlay.controlplane.flag.Role;
import dev.inlay.controlplane.kubernetes.KubernetesClients;
import dev.inlay.controlplane.process.EnvironmentVariables;
import dev.inlay.controlplane.process.RoleStartException;
import dev.inlay.controlplane.sentry.StoredBundle.Part;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.network.identity.SentryClient;
import dev.inlay.process.internal.flag.ParsedFlags;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The validated command line options of sentry.
 *
 * @param self the SPIFFE id of this sentry
 */
record SentryOptions(ParsedFlags flags, InetSocketAddress listen, boolean kubernetes, SpiffeId self) {

    /** @throws RoleStartException if the flags are invalid or contradict each other */
    static SentryOptions of(CommandLine line, EnvironmentVariables environment) {
        ParsedFlags flags = line.flags(Role.SENTRY);
        String mode = flags.text("mode");
        if (!mode.equals("kubernetes") && !mode.equals("standalone")) {
            throw invalid("invalid mode: " + mode);
        }
        if (flags.isEnabled("oidc-enabled")) {
            if (!flags.isEnabled("jwt-enabled")) {
                throw invalid("OIDC HTTP server requires JWT to be enabled (expected: --jwt-enabled)");
            }
            if (flags.isEnabled("oidc-server-tls-enabled")
                    && (flags.text("oidc-server-tls-cert-file").isEmpty()
                            || flags.text("oidc-server-tls-key-file").isEmpty())) {
                throw invalid("OIDC TLS is enabled but no TLS certificate or key file is provided (expected:"
                        + " --oidc-server-tls-cert-file and --oidc-server-tls-key-file, or"
                        + " --oidc-server-tls-enabled=false)");
            }
        }
        return new SentryOptions(
                flags,
                line.localAddress(Role.SENTRY, environment),
                mode.equals("kubernetes"),
                SentryClient.sentryId(flags.text("trust-domain"), KubernetesClients.namespace(environment)));
    }

    private static RoleStartException invalid(String reason) {
        return new RoleStartException(SentryLogScopes.SENTRY, "Invalid options: " + reason);
    }

    boolean issuesJwts() {
        return flags.isEnabled("jwt-enabled");
    }

    /** The folder of the issuer credentials. */
    Path folder() {
        return Path.of(flags.text("issuer-credentials"));
    }

    /** The names of the files that store the bundle. */
    Map<Part, String> fileNames() {
        Map<Part, String> names = new EnumMap<>(Part.class);
        names.put(Part.ANCHORS, flags.text("issuer-ca-filename"));
        names.put(Part.ISSUER, flags.text("issuer-certificate-filename"));
        names.put(Part.ISSUER_KEY, flags.text("issuer-key-filename"));
        if (issuesJwts()) {
            names.put(Part.JWT_KEY, flags.text("jwt-key-filename"));
            names.put(Part.JWKS, flags.text("jwks-filename"));
        }
        names.put(Part.NEXT_ISSUER, "next-issuer.crt");
        names.put(Part.NEXT_ISSUER_KEY, "next-issuer.key");
        names.put(Part.ROTATION, "rotation.json");
        return names;
    }

    /** The keys of the Secret: the file names without folders. */
    Map<Part, String> keyNames() {
        Map<Part, String> names = new EnumMap<>(Part.class);
        fileNames()
                .forEach((part, file) ->
                        names.put(part, String.valueOf(Path.of(file).getFileName())));
        return names;
    }

    /** The settings of OpenID Connect discovery. */
    OidcServer.Settings oidc() {
        boolean tls = flags.isEnabled("oidc-server-tls-enabled");
        String prefix = flags.text("oidc-path-prefix");
        String trimmed = prefix.replaceAll("^/+|/+$", "");
        return new OidcServer.Settings(
                new InetSocketAddress(
                        flags.text("oidc-server-listen-address"), flags.number("oidc-server-listen-port")),
                tls ? flags.text("oidc-server-tls-cert-file") : "",
                tls ? flags.text("oidc-server-tls-key-file") : "",
                flags.text("jwt-issuer"),
                flags.text("oidc-jwks-uri"),
                trimmed.isEmpty() ? "" : "/" + trimmed,
                List.copyOf(flags.texts("oidc-allowed-hosts")),
                flags.text("jwt-signing-algorithm"));
    }
}
