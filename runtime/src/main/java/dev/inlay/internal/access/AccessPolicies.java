package dev.inlay.internal.access;

import dev.inlay.internal.component.ManifestFields;
import dev.inlay.internal.identity.SpiffeId;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Access control by policies. The first of these that exists decides: the rule for the operation (and verb), the
 * default of the caller's policy, the global default. If several rules match the same operation and verb, deny wins.
 *
 * <p>A policy applies to a caller if app id, namespace and trust domain are equal. An unauthenticated caller has no
 * policy.
 */
final class AccessPolicies implements AccessControl {

    private static final Logger LOG = LoggerFactory.getLogger(AccessControl.class);

    private static final String ALLOW = "allow";
    private static final String DENY = "deny";

    private final boolean isHttp;
    private final boolean allowsByDefault;
    private final Map<SpiffeId, Policy> policies;
    private final String trustDomain;
    private final AtomicBoolean hasWarnedOfAnonymous = new AtomicBoolean();

    /**
     * The policy for one caller.
     *
     * @param allowsByDefault applies to operations without a rule; null for the global default
     */
    private record Policy(@Nullable Boolean allowsByDefault, OperationTree operations) {}

    private AccessPolicies(
            boolean isHttp, boolean allowsByDefault, Map<SpiffeId, Policy> policies, String trustDomain) {
        this.trustDomain = trustDomain.isEmpty() ? DEFAULT_TRUST_DOMAIN : trustDomain;
        this.isHttp = isHttp;
        this.allowsByDefault = allowsByDefault;
        this.policies = Map.copyOf(policies);
    }

    /** Reads the section {@code accessControl}. */
    static AccessControl read(ManifestFields fields, boolean isHttp) {
        Boolean allowsByDefault = action(fields, "defaultAction");
        Map<SpiffeId, Policy> policies = new HashMap<>();
        for (ManifestFields policy : fields.items("policies")) {
            SpiffeId caller = new SpiffeId(
                    policy.requiredText("trustDomain", "public"),
                    policy.requiredText("namespace", "default"),
                    policy.requiredText("appId", "order-service"));
            if (policies.put(caller, policy(policy, isHttp)) != null) {
                policy.fault("appId", "has two policies for " + caller + " (expected: one for each caller)");
            }
        }
        boolean isEmpty = policies.isEmpty()
                && allowsByDefault == null
                && fields.text("trustDomain").isEmpty();
        if (isEmpty) {
            return AccessControl.none();
        }
        if (allowsByDefault == null && !policies.isEmpty()) {
            LOG.warn("accessControl has no defaultAction, so calls that no policy allows are denied");
        }
        return new AccessPolicies(
                isHttp,
                allowsByDefault == null ? policies.isEmpty() : allowsByDefault,
                policies,
                fields.text("trustDomain"));
    }

    private static Policy policy(ManifestFields fields, boolean isHttp) {
        OperationTree operations = new OperationTree();
        for (ManifestFields operation : fields.items("operations")) {
            String path = operation.requiredText("name", "/orders/*");
            if (!operation.has("action")) {
                operation.fault("action", "is missing (expected: allow or deny)");
            }
            Boolean action = action(operation, "action");
            Set<String> verbs = operation.texts("httpVerb").stream()
                    .map(verb -> verb.toUpperCase(Locale.ROOT))
                    .collect(Collectors.toUnmodifiableSet());
            if (OperationTree.hasIneffectiveWildcard(path)) {
                LOG.warn(
                        "the rule for operation '{}' matches no operation: the segment * is supported at the end of a path only"
                                + " (use ** in its place, as /orders/**/items)",
                        path);
            }
            if (isHttp && verbs.isEmpty()) {
                LOG.warn(
                        "the rule for operation '{}' matches no HTTP call, because it has no httpVerb"
                                + " (cure: httpVerb: [\"*\"] for all methods)",
                        path);
            }
            operations.add(isHttp ? lower(path) : path, new OperationRule(verbs, Boolean.TRUE.equals(action)));
        }
        return new Policy(action(fields, "defaultAction"), operations);
    }

    private static @Nullable Boolean action(ManifestFields fields, String name) {
        String action = lower(fields.text(name));
        if (!action.isEmpty() && !action.equals(ALLOW) && !action.equals(DENY)) {
            fields.fault(name, "is '" + fields.text(name) + "' (expected: allow or deny)");
        }
        return action.isEmpty() ? null : Boolean.valueOf(action.equals(ALLOW));
    }

    @Override
    public boolean isAllowed(@Nullable SpiffeId caller, String operation, String verb) {
        if (caller == null && !policies.isEmpty() && !hasWarnedOfAnonymous.getAndSet(true)) {
            LOG.warn(
                    "no policy of accessControl applies to a caller without a certificate, so defaultAction {} its calls"
                            + " (cure: mutual TLS, which a cluster and the control plane provide)",
                    allowsByDefault ? "allows" : "denies");
        }
        Policy policy = caller == null ? null : policies.get(caller);
        if (policy == null) {
            return allowsByDefault;
        }
        List<Boolean> decisions = policy.operations().find(isHttp ? lower(operation) : operation).stream()
                .filter(rule -> !isHttp || rule.appliesTo(verb))
                .map(OperationRule::allow)
                .toList();
        Boolean decision = decisions.isEmpty() ? null : Boolean.valueOf(!decisions.contains(false));
        if (decision == null) {
            decision = policy.allowsByDefault();
        }
        return decision == null ? allowsByDefault : decision;
    }

    @Override
    public AccessControl requiringIdentity() {
        return policies.isEmpty()
                ? this
                : (caller, operation, verb) -> caller != null && isAllowed(caller, operation, verb);
    }

    @Override
    public String trustDomain() {
        return trustDomain;
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
