package dev.inlay.internal.resiliency;

/** Finds the policy for a target. Called for every operation, so it must be fast. */
public interface ResiliencyPolicies {

    /** The policy for calls to a method of an application. */
    Policy forApp(String appId, String method);

    /**
     * The policy for calls of an actor, wherever it is: retries and circuit breaker. They apply before the call waits for the
     * actor's other calls.
     */
    Policy forActor(String type, String id);

    /** The policy for a call that has reached its actor: the timeout. */
    Policy forActiveActor(String type);

    /** The policy for calls from the runtime to a component. */
    Policy forComponentOutbound(String component, ComponentKind kind);

    /** The policy for deliveries from a component to the application. */
    Policy forComponentInbound(String component, ComponentKind kind);

    /** The component types that have their own default policies. */
    enum ComponentKind {
        BINDING("Binding"),
        CONFIGURATION("Configuration"),
        LOCK("Lock"),
        PUBSUB("Pubsub"),
        CRYPTO("Crypto"),
        CONVERSATION("Conversation"),
        SECRET_STORE("Secretstore"),
        STATE_STORE("Statestore");

        /** The part of the name in {@code DefaultStatestoreComponentOutboundRetryPolicy}. */
        private final String policyName;

        ComponentKind(String policyName) {
            this.policyName = policyName;
        }

        /** The name's part in {@code DefaultStatestoreComponentOutboundRetryPolicy}. */
        public String policyName() {
            return policyName;
        }
    }

    /** No policies for any target. */
    static ResiliencyPolicies none() {
        return NoPolicies.INSTANCE;
    }
}
