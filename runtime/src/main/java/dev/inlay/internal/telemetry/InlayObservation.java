package dev.inlay.internal.telemetry;

import io.micrometer.common.docs.KeyName;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;

/**
 * The observations of service invocation, of actors and of the API: the names of their timers and the keys on them. Those of the other
 * building blocks are {@link ComponentObservation}s. The reference page in the user guide is generated from both.
 *
 * <p>Low-cardinality keys are on the timer and on the span, high-cardinality keys on the span only.
 */
public enum InlayObservation implements DescribedObservation {
    /** A call of another application, as seen by the caller. */
    INVOKE_CLIENT(
            "inlay.invoke.client",
            "CallLocal/<app id>/<method>",
            "A call of another application, as seen by the caller: includes retries, until the response starts.",
            InvokeClientConvention.class,
            InvokeKeys.values(),
            InvokeSpanKeys.values()),
    /** A call from another application, as seen by the callee. */
    INVOKE_SERVER(
            "inlay.invoke.server",
            "CallLocal/<app id>/<method>",
            "A call from another application, as seen by the callee: until the response starts.",
            InvokeServerConvention.class,
            InvokeKeys.values(),
            InvokeSpanKeys.values()),
    /** A call of an actor, as seen by the caller. */
    ACTOR_CLIENT(
            "inlay.actor.client",
            "CallActor/<actor type>/<method>",
            "A call of an actor, as seen by the caller: includes retries and the time until it is its turn.",
            ActorConvention.Client.class,
            ActorKeys.values(),
            ActorSpanKeys.values()),
    /** A call of an actor that another instance has passed on. */
    ACTOR_SERVER(
            "inlay.actor.server",
            "CallActor/<actor type>/<method>",
            "A call of an actor of this instance by another one: includes the time until it is its turn.",
            ActorConvention.Server.class,
            ActorKeys.values(),
            ActorSpanKeys.values()),
    /** A request to the API, over HTTP or gRPC. */
    API(
            "inlay.api",
            "<path>",
            "A request to Dapr's API: over HTTP until the response starts, over gRPC until the call ends.",
            ApiConvention.class,
            ApiKeys.values(),
            ApiSpanKeys.values()),

    /** The delivery of a reminder or timer. */
    ACTOR_TRIGGER(
            "inlay.actor.trigger",
            "<kind>/<actor type>/<name>",
            "The delivery of a reminder or timer to an actor of this instance: includes the time until it is its turn.",
            ActorTriggerConvention.class,
            new DescribedKey[] {ActorKeys.TYPE, ActorTriggerKeys.KIND},
            new DescribedKey[] {ActorSpanKeys.ACTOR});

    private final String name;
    private final String contextualName;
    private final String description;
    private final Class<? extends ObservationConvention<? extends Observation.Context>> convention;
    private final DescribedKey[] timerKeys;
    private final DescribedKey[] spanKeys;

    InlayObservation(
            String name,
            String contextualName,
            String description,
            Class<? extends ObservationConvention<? extends Observation.Context>> convention,
            DescribedKey[] timerKeys,
            DescribedKey[] spanKeys) {
        this.name = name;
        this.contextualName = contextualName;
        this.description = description;
        this.convention = convention;
        this.timerKeys = timerKeys;
        this.spanKeys = spanKeys;
    }

    /** The name of the timer. */
    @Override
    public String getName() {
        return name;
    }

    /** The pattern of the span's name. */
    @Override
    public String getContextualName() {
        return contextualName;
    }

    @Override
    public String description() {
        return description;
    }

    @Override
    public Class<? extends ObservationConvention<? extends Observation.Context>> getDefaultConvention() {
        return convention;
    }

    @Override
    public DescribedKey[] getLowCardinalityKeyNames() {
        return timerKeys.clone();
    }

    @Override
    public DescribedKey[] getHighCardinalityKeyNames() {
        return spanKeys.clone();
    }

    /** A key with its meaning. */
    public interface DescribedKey extends KeyName {

        /** The meaning of its value. */
        String description();
    }

    /** Keys of operations on a component. */
    public enum ComponentKeys implements DescribedKey {
        /** The component's name. */
        COMPONENT("component", "The component's name."),
        /** The operation. */
        OPERATION(
                "operation", "The operation, as `get`, `bulk_get` or `transaction`; for publish/subscribe the topic.");

        private final String key;
        private final String description;

        ComponentKeys(String key, String description) {
            this.key = key;
            this.description = description;
        }

        @Override
        public String asString() {
            return key;
        }

        @Override
        public String description() {
            return description;
        }
    }

    /** Keys on the spans of operations on a component: Dapr's attributes. */
    public enum ComponentSpanKeys implements DescribedKey {
        /** The building block. */
        SYSTEM("db.system", "The building block, as `state`."),
        /** The component's name. */
        NAME("db.name", "The component's name.");

        private final String key;
        private final String description;

        ComponentSpanKeys(String key, String description) {
            this.key = key;
            this.description = description;
        }

        @Override
        public String asString() {
            return key;
        }

        @Override
        public String description() {
            return description;
        }
    }

    /** Keys of calls between applications. */
    public enum InvokeKeys implements DescribedKey {
        /** The other application. */
        APP_ID(
                "app.id",
                "The other application; `unknown` if the caller is unknown, `OTHER` after the first" + " 200 names."),
        /** The HTTP verb. */
        VERB("method", "The HTTP verb; `OTHER` for one that is not standard."),
        /** The HTTP status of the response. */
        STATUS("status", "The HTTP status of the response; `none` if there was none.");

        private final String key;
        private final String description;

        InvokeKeys(String key, String description) {
            this.key = key;
            this.description = description;
        }

        @Override
        public String asString() {
            return key;
        }

        @Override
        public String description() {
            return description;
        }
    }

    /** Keys on the spans of calls between applications: Dapr's attributes. */
    public enum InvokeSpanKeys implements DescribedKey {
        /** The kind of call. */
        SERVICE("rpc.service", "Always `ServiceInvocation`."),
        /** The path that was called. */
        METHOD("dapr.invoke_method", "The path that was called, without its query."),
        /** The application that was called. */
        PEER("net.peer.name", "The application that was called.");

        private final String key;
        private final String description;

        InvokeSpanKeys(String key, String description) {
            this.key = key;
            this.description = description;
        }

        @Override
        public String asString() {
            return key;
        }

        @Override
        public String description() {
            return description;
        }
    }

    /** Keys of calls of actors. */
    public enum ActorKeys implements DescribedKey {
        /** The actor type. */
        TYPE("actor.type", "The actor type; `OTHER` after the first 200 names."),
        /** The HTTP status of the response. */
        STATUS("status", "The HTTP status of the response; `none` if there was none.");

        private final String key;
        private final String description;

        ActorKeys(String key, String description) {
            this.key = key;
            this.description = description;
        }

        @Override
        public String asString() {
            return key;
        }

        @Override
        public String description() {
            return description;
        }
    }

    /** Keys of deliveries of reminders and timers. */
    public enum ActorTriggerKeys implements DescribedKey {
        /** What is delivered. */
        KIND;

        @Override
        public String asString() {
            return "kind";
        }

        @Override
        public String description() {
            return "`reminder` or `timer`.";
        }
    }

    /** Keys on the spans of calls of actors: Dapr's attributes. */
    public enum ActorSpanKeys implements DescribedKey {
        /** The kind of call. */
        SERVICE("rpc.service", "Always `ServiceInvocation`."),
        /** The actor. */
        ACTOR("dapr.actor", "The actor, as `<actor type>.<actor id>`.");

        private final String key;
        private final String description;

        ActorSpanKeys(String key, String description) {
            this.key = key;
            this.description = description;
        }

        @Override
        public String asString() {
            return key;
        }

        @Override
        public String description() {
            return description;
        }
    }

    /** Keys of requests of the API. */
    public enum ApiKeys implements DescribedKey {
        /** The HTTP verb. */
        VERB("method", "The HTTP verb; `OTHER` for one that is not standard."),
        /** The HTTP status of the response. */
        STATUS("status", "The HTTP status of the response; `none` if there was none.");

        private final String key;
        private final String description;

        ApiKeys(String key, String description) {
            this.key = key;
            this.description = description;
        }

        @Override
        public String asString() {
            return key;
        }

        @Override
        public String description() {
            return description;
        }
    }

    /** Keys on the spans of requests of the API: Dapr's attributes. */
    public enum ApiSpanKeys implements DescribedKey {
        /** The protocol of the API. */
        PROTOCOL("dapr.protocol", "`http` or `grpc`."),
        /** Verb and path. */
        API("dapr.api", "Verb and path, as `GET /v1.0/metadata`, or the full name of the gRPC method."),
        /** The status. */
        STATUS_CODE("dapr.status_code", "The HTTP status of the response; `none` if there was none.");

        private final String key;
        private final String description;

        ApiSpanKeys(String key, String description) {
            this.key = key;
            this.description = description;
        }

        @Override
        public String asString() {
            return key;
        }

        @Override
        public String description() {
            return description;
        }
    }
}
