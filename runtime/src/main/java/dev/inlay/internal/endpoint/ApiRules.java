package dev.inlay.internal.endpoint;

import dev.inlay.component.Fault;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.internal.component.ConfigurationManifest;
import dev.inlay.internal.component.ManifestFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Enables and disables parts of the API: {@code spec.api} of a Configuration. If there are allowed routes for a
 * protocol, all others are disabled. Denied routes are always disabled.
 *
 * <p>A rule applies to all routes whose names start with its name, as {@code state} for {@code state/{storeName}}. A
 * rule without protocol applies to both; Dapr silently ignores such a rule.
 *
 * @param allowed the allowed routes; empty for all
 * @param denied the denied routes
 */
public record ApiRules(List<Rule> allowed, List<Rule> denied) {

    /** Everything is enabled. */
    public static final ApiRules ALL = new ApiRules(List.of(), List.of());

    public enum Protocol {
        HTTP,
        GRPC
    }

    /**
     * A rule.
     *
     * @param name the start of the route names that it applies to, as {@code publish}
     * @param version as {@code v1.0} or {@code v1.0-alpha1}
     * @param protocol null for both
     */
    public record Rule(
            String name, String version, @Nullable Protocol protocol) {

        private boolean isOf(Protocol asked) {
            return protocol == null || protocol == asked;
        }

        private boolean matches(Protocol asked, String askedVersion, String askedName) {
            return isOf(asked) && version.equals(askedVersion) && askedName.startsWith(name);
        }
    }

    /**
     * Reads the rules of a Configuration.
     *
     * @throws InvalidManifestException with all faults in {@code spec.api}
     */
    public static ApiRules of(ConfigurationManifest configuration) {
        List<Fault> faults = new ArrayList<>();
        ManifestFields api = configuration.fields(faults).child("api");
        ApiRules rules = new ApiRules(rules(api, "allowed"), rules(api, "denied"));
        if (!faults.isEmpty()) {
            throw new InvalidManifestException(faults);
        }
        return rules;
    }

    private static List<Rule> rules(ManifestFields api, String list) {
        List<Rule> rules = new ArrayList<>();
        for (ManifestFields item : api.items(list)) {
            rules.add(new Rule(
                    item.requiredText("name", "state"),
                    canonicalVersion(item.requiredText("version", "v1.0")),
                    protocol(item)));
        }
        return List.copyOf(rules);
    }

    private static @Nullable Protocol protocol(ManifestFields item) {
        String text = item.text("protocol");
        switch (text.toLowerCase(Locale.ROOT)) {
            case "":
                return null;
            case "http":
                return Protocol.HTTP;
            case "grpc":
                return Protocol.GRPC;
            default:
                item.fault("protocol", "is '" + text + "' (expected: http or grpc)");
                return null;
        }
    }

    /** Dapr also accepts the versions of its gRPC API, such as {@code v1} and {@code v1alpha1}. */
    private static String canonicalVersion(String version) {
        if (version.equals("v1")) {
            return "v1.0";
        }
        return version.startsWith("v1alpha") || version.startsWith("v1beta") ? "v1.0-" + version.substring(2) : version;
    }

    /**
     * Whether a route is enabled.
     *
     * @param version as {@code v1.0} or {@code v1.0-alpha1}
     * @param name the route without version, as {@code state/{storeName}/{key}}
     */
    public boolean allows(Protocol protocol, String version, String name) {
        boolean restricted = allowed.stream().anyMatch(rule -> rule.isOf(protocol));
        boolean listed = !restricted || allowed.stream().anyMatch(rule -> rule.matches(protocol, version, name));
        return listed && denied.stream().noneMatch(rule -> rule.matches(protocol, version, name));
    }
}
