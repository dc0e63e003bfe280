package dev.inlay.internal.access;

import dev.inlay.component.Fault;
import dev.inlay.internal.component.ConfigurationManifest;
import dev.inlay.internal.identity.SpiffeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides which calls from other applications are allowed: {@code spec.accessControl} of a Configuration. It applies to
 * the internal port only, so an application can always call itself. Thread-safe.
 */
@FunctionalInterface
public interface AccessControl {

    /** The verb of gRPC calls, which have none. */
    String NO_VERB = "NONE";

    /** The trust domain of an application whose Configuration names none; Dapr's default. */
    String DEFAULT_TRUST_DOMAIN = "public";

    /**
     * Whether a call is allowed.
     *
     * @param caller the authenticated caller; null if there is none
     * @param operation the decoded and normalized path, with or without a leading slash; the full method name for gRPC
     *     calls
     * @param verb the HTTP verb, or {@link #NO_VERB}
     */
    boolean isAllowed(@Nullable SpiffeId caller, String operation, String verb);

    /**
     * The same, but if there are policies, it rejects callers without an identity: a policy might have denied their calls.
     */
    default AccessControl requiringIdentity() {
        return this;
    }

    /** The trust domain of this application's own identity. */
    default String trustDomain() {
        return DEFAULT_TRUST_DOMAIN;
    }

    /** The error text for a rejected call; Dapr's text. */
    static String denialMessage(@Nullable SpiffeId caller, String operation, String verb) {
        return "access control policy has denied access to id: " + (caller == null ? "" : caller) + " operation: "
                + operation + " verb: " + verb;
    }

    /** Allows every call. */
    static AccessControl none() {
        return Unrestricted.INSTANCE;
    }

    /**
     * Reads the policies of a Configuration. Without {@code accessControl}, every call is allowed.
     *
     * @param isHttp whether the application is called by HTTP; if so, paths are case-insensitive and verbs are
     *     checked
     * @param faults receives the errors in the policies
     */
    static AccessControl of(ConfigurationManifest configuration, boolean isHttp, List<Fault> faults) {
        return AccessPolicies.read(configuration.fields(faults).child("accessControl"), isHttp);
    }

    /** Allows every call. */
    enum Unrestricted implements AccessControl {
        INSTANCE;

        @Override
        public boolean isAllowed(@Nullable SpiffeId caller, String operation, String verb) {
            return true;
        }
    }
}
