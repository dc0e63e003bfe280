package dev.inlay.sidecar;

import dev.inlay.internal.network.operator.ControlPlaneOptions;
import dev.inlay.process.internal.flag.ParsedFlags;
import dev.inlay.process.internal.user.ContainerUser;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the options for the connection to the control plane from flags and environment variables. */
final class ControlPlaneOptionsReader {

    private static final Logger SECURITY = LoggerFactory.getLogger("dapr.runtime.security");

    private static final String KUBERNETES = "kubernetes";
    private static final List<String> MODES = List.of("standalone", KUBERNETES);

    private final ParsedFlags flags;
    private final UnaryOperator<@Nullable String> environment;

    ControlPlaneOptionsReader(ParsedFlags flags, UnaryOperator<@Nullable String> environment) {
        this.flags = flags;
        this.environment = environment;
    }

    /**
     * Reads the options; null if the sidecar has no control plane.
     *
     * @throws InvalidOptionException for the first invalid option
     */
    @Nullable ControlPlaneOptions read() {
        String mode = flags.text("mode");
        if (!MODES.contains(mode)) {
            throw new InvalidOptionException(
                    "invalid mode: " + mode + " (expected: " + String.join(" or ", MODES) + ")");
        }
        boolean inKubernetes = mode.equals(KUBERNETES);
        if (!inKubernetes && !flags.isEnabled("enable-mtls")) {
            return null;
        }
        if (inKubernetes) {
            checkUser();
        }
        String anchors = environment.apply("DAPR_TRUST_ANCHORS");
        if (anchors == null || anchors.isBlank()) {
            throw new InvalidOptionException(
                    "trust anchors are required (expected: the roots of the control plane as PEM in"
                            + " the environment variable DAPR_TRUST_ANCHORS)");
        }
        return new ControlPlaneOptions(
                inKubernetes,
                flags.isEnabled("enable-mtls"),
                inKubernetes ? address("control-plane-address", "the operator") : "",
                address("sentry-address", "sentry"),
                flagOrVariable("control-plane-namespace", "DAPR_CONTROLPLANE_NAMESPACE"),
                flagOrVariable("control-plane-trust-domain", "DAPR_CONTROLPLANE_TRUST_DOMAIN"),
                anchors,
                inKubernetes ? flags.texts("config").stream().findFirst().orElse(null) : null,
                !flags.isEnabled("disable-builtin-k8s-secret-store"),
                flags.texts("sentry-request-jwt-audiences"));
    }

    private void checkUser() {
        Integer user = ContainerUser.id();
        String error = ContainerUser.checkNotRoot(user, environment);
        if (error != null) {
            throw new InvalidOptionException(error);
        }
        SECURITY.info("Running in Kubernetes environment as user {}", user);
    }

    private String address(String flag, String what) {
        String address = flags.text(flag);
        if (address.isEmpty()) {
            throw new InvalidOptionException("--" + flag + " is empty (expected: host and port of " + what + ")");
        }
        return address;
    }

    private String flagOrVariable(String flag, String variable) {
        String value = environment.apply(variable);
        return flags.isSet(flag) || value == null || value.isEmpty() ? flags.text(flag) : value;
    }
}
