package dev.inlay.internal.resiliency;

/**
 * Is notified of what resiliency policies do, for metrics. Called on the threads of the operations, so it must be fast.
 */
public interface PolicyListener {

    /** A Resiliency manifest was loaded. */
    void loaded(String name, String namespace);

    /**
     * The listener for the policies of one target.
     *
     * @param target as {@code app_orders} or {@code Statestore_statestore}
     * @param flowDirection {@code outbound} or {@code inbound}
     */
    Target target(String target, String flowDirection);

    /** The listener for the policies of one target. */
    interface Target {

        /**
         * An operation runs under a policy.
         *
         * @param status the state of a circuit breaker, as {@code half-open}; otherwise empty
         */
        void applied(Kind kind, String status);

        /** A policy acted: the first retry, a timeout, or a change of a circuit breaker's state. */
        void activated(Kind kind, String status);
    }

    /** The kinds of policies. */
    enum Kind {
        TIMEOUT("timeout"),
        RETRY("retry"),
        CIRCUIT_BREAKER("circuitbreaker");

        private final String text;

        Kind(String text) {
            this.text = text;
        }

        /** The name in Dapr's metrics. */
        public String text() {
            return text;
        }
    }

    /** A no-op listener. */
    static PolicyListener none() {
        return NoPolicyListener.INSTANCE;
    }
}
