package dev.inlay.internal.pubsub;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.ComponentStatus;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.time.TimeSource;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** A broker that a test plays itself, as the only component. */
interface BrokerUnderTest extends ComponentLookup, MessageBroker {

    /** Whether the component is there. */
    default boolean exists() {
        return true;
    }

    @Override
    default <C extends Component> @Nullable ComponentHandle<C> find(Class<C> kind, String name) {
        return all(kind).stream().findFirst().orElse(null);
    }

    @Override
    @SuppressWarnings("unchecked") // the only kind is that of brokers
    default <C extends Component> List<ComponentHandle<C>> all(Class<C> kind) {
        return exists() && kind == MessageBroker.class ? List.of((ComponentHandle<C>) new Handle(this)) : List.of();
    }

    /** The component, which is always ready. */
    record Handle(MessageBroker broker) implements ComponentHandle<MessageBroker> {

        @Override
        public ComponentContext context() {
            return new ComponentContext(
                    "pubsub",
                    "pubsub.test",
                    "v1",
                    ComponentMetadata.of(List.of(), Map.of()),
                    new AppIdentity("app", ""),
                    TimeSource.system(),
                    JsonCodec.standard());
        }

        @Override
        public MessageBroker ifReady() {
            return broker;
        }

        @Override
        public Mono<MessageBroker> whenReady() {
            return Mono.just(broker);
        }

        @Override
        public ComponentStatus status() {
            throw new UnsupportedOperationException();
        }
    }
}
